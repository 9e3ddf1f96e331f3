import { element, pairs, witness } from '../services/cib.ts'
import type { Scenario } from '../services/scenario.ts'
import { undisturbed } from './expectations.ts'

const since2020 = element(
  'rule',
  { id: 'since', score: 0 },
  element('date_expression', { id: 'after', operation: 'gt', start: '2020-01-01' }),
)
const datedLabel = pairs('instance_attributes', 'dated', { label: 'recent' }).replace('<nvpair', `${since2020}<nvpair`)
/** Its parameter differs from that of 1970, the time as of which a CIB is stored. */
const recent = witness('recent').replace('<operations>', `${datedLabel}<operations>`)

/** A parameter that depends on the date does not restart its resource when the daemons restart. */
export const datesAfterRestart: Scenario = {
  name: 'dates_after_restart',
  nodes: [2],
  service: 'recent',
  async run(c) {
    await c.up({ resources: [recent], prefers: { recent: 2 } })
    await c.active('recent', c.last)
    c.expect('it starts with the parameter of today', /^recent\tstart\t.*label=recent/m.test(c.last.log('agent-calls')))
    const check = undisturbed(c)
    await c.first.shell('muster maintenance on --wait')
    await Promise.all(c.hosts.map(host => c.stop(host)))
    await c.start(...c.hosts)
    await c.idle()
    await c.first.shell('muster maintenance off --wait')
    await c.idle()
    check()
    return { fenced: [] }
  },
}
