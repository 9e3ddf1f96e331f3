import type { Call } from '../services/calls.ts'
import { clone, roleMonitors, witness } from '../services/cib.ts'
import type { Scenario } from '../services/scenario.ts'
import { stepRecorder } from '../services/scenarios/agent-calls.ts'

/** The transitions that PAF tells apart by its notification variables. */
export function notifications(record: Map<string, Call[]>): Scenario {
  return {
    name: 'notifications',
    nodes: [3],
    clones: ['db'],
    async run(c) {
      const step = stepRecorder(c, record)
      const base = { resources: [], prefers: { power: 3 }, options: { 'dc-deadtime': '5s' } }
      const score = (node: string, value: number): string => `crm_master -l forever -N ${node} -v ${value}`
      await c.up(base)
      await c.replace({
        ...base,
        resources: [clone('db-clone', witness('db', roleMonitors), { promotable: true, notify: true })],
        attributes: { 1: { 'master-db': 1001 }, 2: { 'master-db': 500 }, 3: { 'master-db': 300 } },
      })
      await c.active('db.promoted', c.first)
      await step('start')

      // Not on op3: Pacemaker takes an old failure of a monitor for a new one after a demotion, and restarts the instance.
      for (const [host, code, name] of [
        [c.host(2), 7, 'recovery of a replica'],
        [c.first, 9, 'recovery of the primary'],
      ] as const) {
        c.inject(`db-monitor-${host.name}`, `[ -e /run/failed ] || { : >/run/failed; exit ${code}; }`)
        await c.until(name, () => host.log('agent-calls').includes('db\tstop'))
        await step(name)
      }

      // As PAF does when another standby has more of the log.
      c.inject('db-promote-op2', `${score('op2', 1)}; ${score('op3', 1000)}; exit 1`)
      await c.powerOff(c.first)
      await c.active('db.promoted', c.last)
      await step('election')

      // A score that changes within a transition aborts it.
      c.inject('db-promote-op2', ':')
      c.inject('db-demote-op3', `${score('op2', 1)}; sleep 2`)
      await c.last.run(`${c.stack.tools}/crm_attribute`, '-N', 'op2', '-n', 'master-db', '-v', '5000')
      await c.until('op3 is demoted', () => c.last.log('agent-calls').includes('db\tdemote'))
      await step('aborted switchover')
      c.expect('op3 is promoted again', c.isActive('db.promoted', c.last))
      return { fenced: [c.first] }
    },
  }
}
