import { rmSync, writeFileSync } from 'node:fs'
import type { Host } from '../../lab/hosts/host.ts'
import { type Configuration, element, pairs, witness } from '../services/cib.ts'
import { Cluster } from '../services/cluster.ts'
import type { Scenario } from '../services/scenario.ts'
import { logs, prints, undisturbed } from './expectations.ts'
import { release } from './releases.ts'

/** The last commit with version 4 of the controllers' protocol, which has neither date rules nor shutdown locks. */
const version4 = '057a4d37'

const plain: Configuration = { resources: [witness('db')], prefers: { db: 3 } }

const since2020 = element(
  'rule',
  { id: 'since', score: 0 },
  element('date_expression', { id: 'after', operation: 'gt', start: '2020-01-01' }),
)
const datedLabel = pairs('instance_attributes', 'dated', { label: 'recent' }).replace('<nvpair', `${since2020}<nvpair`)
/** Its parameter differs from that of 1970, the time as of which a CIB is stored. */
const recent = witness('recent').replace('<operations>', `${datedLabel}<operations>`)

/** Date rules and shutdown locks during an upgrade of one node at a time, and through restarts of the daemons. */
export const newerFeatures: readonly Scenario[] = [
  {
    name: 'mixed_dates',
    nodes: [3],
    service: 'db',
    async run(c) {
      const old = new Cluster(c.lab, await release(version4))
      async function upgrade(host: Host, whileDown?: () => Promise<void>): Promise<void> {
        await old.stop(host)
        await whileDown?.()
        await c.stack.install(host)
        rmSync(host.disk('etc/muster/cib.xml'))
        // The messages of a mixed ring come from two texts of the specs, so its traces cannot be checked.
        writeFileSync(host.disk('etc/default/muster'), '')
        await c.start(host)
        await c.idle()
      }
      await old.up(plain)
      await upgrade(c.first)
      await prints(c, c.first, 'muster resources --ban db --lifetime PT1H; echo $?', /upgrade all nodes first\n1$/)
      await c.first.shell('muster resources --property shutdown-lock=true')
      await prints(c, c.first, 'muster resources', /shutdown-lock has no effect until all members are upgraded/)
      await upgrade(c.last)
      await c.active('db', ...c.others)
      await upgrade(c.host(2), () =>
        prints(c, c.first, 'muster resources --ban db --lifetime PT1H', /an absent node may lack/),
      )
      await c.first.shell('muster resources --move db --node op3 --lifetime PT1H --wait')
      await c.active('db', c.last)

      // A node can no longer go back. Without its state it stalls the ring, and the status says why.
      await c.stop(c.first)
      await old.start(c.first)
      await logs(c, c.first, /was stored by another spec/)
      await c.first.shell('rm -r /var/lib/muster/*')
      await old.start(c.first)
      await prints(c, c.last, 'muster resources', /A member has a release that cannot read date rules/)
      await c.signal(c.first, 'KILL')
      await c.fenced(c.first)
      await c.idle()
      c.expect('db has stayed where it was', c.isActive('db', c.last))
      return { fenced: [c.first] }
    },
  },
  {
    name: 'dates_after_restart',
    nodes: [2],
    service: 'recent',
    async run(c) {
      await c.up({ resources: [recent], prefers: { recent: 2 } })
      await c.active('recent', c.last)
      c.expect(
        'it starts with the parameter of today',
        /^recent\tstart\t.*label=recent/m.test(c.last.log('agent-calls')),
      )
      const check = undisturbed(c)
      await c.first.shell('muster resources --maintenance on --wait')
      await Promise.all(c.hosts.map(host => c.stop(host)))
      await c.start(...c.hosts)
      await c.idle()
      await c.first.shell('muster resources --maintenance off --wait')
      await c.idle()
      check()
      return { fenced: [] }
    },
  },
]
