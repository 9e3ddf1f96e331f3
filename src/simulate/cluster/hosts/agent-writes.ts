/* Agents that write a permanent node attribute from within an action, and so under its timeout, as `ocf:heartbeat:pgsql` does. */

import { connected, type Machine, report, type World } from '../world.ts'
import { request } from './system.ts'

/** The value that each agent has last written successfully, by resource. */
const written = new WeakMap<Machine, Map<string, string>>()

/** A monitor records the machines that its service reaches, whenever they have changed. Another action records its own name. */
export function* writeState(
  world: World,
  machine: Machine,
  resource: string,
  task: string,
): Generator<Promise<unknown>, void> {
  const reached = machine.site?.machines.filter(one => one.on && (one === machine || connected(world, machine, one)))
  const value = task === 'monitor' ? (reached ?? []).map(one => one.name).join(' ') : task
  const values = written.get(machine) ?? new Map<string, string>()
  written.set(machine, values)
  if (values.get(resource) === value) return
  // A write makes the cluster plan again, which a dry run does not know of.
  const interfere = (): void => report(world, machine, { kind: 'Interfered' })
  const pair = { section: 'nodes', name: `${resource.split(':')[0]}-data-status`, value, author: 'agent' }
  interfere()
  yield request(world, machine, 'node', { do: 'cib-attribute', ...pair })
    .then(() => values.set(resource, value))
    .finally(interfere)
}
