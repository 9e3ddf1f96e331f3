import { type Call, callsIn, compareCalls, withoutRepeats } from '../calls.ts'
import { type Configuration, clone, group, monitor, power, primitive, roleMonitors, witness } from '../cib.ts'
import type { Cluster } from '../cluster.ts'
import { type Compared, compared, type Scenario } from '../scenario.ts'

/** Takes each kind of resource from start to stop, and records the agent calls by step, host and resource. */
export function agentCalls(record: Map<string, Call[]>): Scenario {
  return {
    name: 'agent_calls',
    nodes: [3],
    clones: ['copy', 'db'],
    async run(c) {
      const step = stepRecorder(c, record)
      // The resources are added to a complete cluster, so that the order in which nodes join does not matter.
      await c.up({ ...configuration(1, 'old'), resources: [], prefers: { power: 1 } })
      await step('boot')
      await c.replace(configuration(1, 'old'))
      await c.active('db.promoted', c.first)
      await step('start')
      await c.host(2).shell('rm /run/witness/lower')
      await c.reports(c.first, 'the failure', ({ failed }) => failed.includes('lower'))
      await step('recovery')
      await c.replace(configuration(2, 'new'))
      await c.active('db.promoted', c.host(2))
      await step('change')
      await c.powerOff(c.last)
      await c.fenced(c.last)
      await step('fencing')
      await c.replace({ ...configuration(2, 'new'), options: { 'stop-all-resources': true } })
      await c.until('all resources stop', () => ['db', 'copy', 'lower', 'single'].every(name => !c.isActive(name)))
      await step('stop')
      return { fenced: [c.last] }
    },
  }
}

/** Each step waits until the cluster is idle, and records the calls since the step before. */
export function stepRecorder(c: Cluster, record: Map<string, Call[]>): (name: string) => Promise<void> {
  const read = new Map<string, number>()
  return async name => {
    await c.idle()
    for (const host of c.hosts) {
      const calls = withoutRepeats(callsIn(host.log('agent-calls')))
      for (const call of calls.slice(read.get(host.name))) {
        // Any node may be the one that fences.
        const key = `${name}: ${call.resource}${call.action === 'reboot' ? '' : ` on ${host.name}`}`
        record.set(key, [...(record.get(key) ?? []), call])
      }
      read.set(host.name, calls.length)
    }
  }
}

export function comparedCalls(scenarioOf: typeof agentCalls): Compared {
  return compared(scenarioOf, (ours, theirs) => {
    const { calls, variables, differences } = compareCalls(ours, theirs)
    return { differences, looks: variables, summary: `${calls} agent calls with ${variables} variables` }
  })
}

function configuration(promoted: number, label: string): Configuration {
  const operations = [
    { ...monitor, depth: 10, 'on-fail': 'restart' },
    { name: 'start', timeout: '30s' },
  ]
  return {
    devices: [power(3, { login: 'admin' })],
    resources: [
      primitive('single', 'ocf:lab:Witness', { label }, operations, { colour: 'red', 'migration-threshold': 3 }),
      group('both', witness('lower'), witness('upper')),
      clone('copy-clone', witness('copy')),
      clone('db-clone', witness('db', roleMonitors), { promotable: true, notify: true }),
    ],
    prefers: { power: 1, single: 1, both: 2 },
    attributes: { [promoted]: { 'master-db': 10 } },
  }
}
