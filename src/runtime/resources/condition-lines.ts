import type { Work_ } from '../../../gen/policy/state.ts'

/** What keeps the cluster from running or managing resources, and may change without any action. */
export interface Conditions {
  readonly switches: ReadonlyMap<string, boolean>
  /** The resources that have a fail count, for each node that is online. */
  readonly failed: ReadonlyMap<string, ReadonlySet<string>>
}

export function conditionsOf({ options, hosts, cib }: Work_): Conditions {
  const online = hosts.items.filter(host => host.online)
  const names = new Set(online.map(({ name }) => name))
  const entries = cib.nodes.items.filter(({ name }) => names.has(name))
  return {
    switches: new Map([
      ['maintenance-mode', options.maintenance],
      ['stop-all-resources', options.stopAll],
      ...online.map(({ name, maintenance }) => [`maintenance of ${name}`, maintenance] as const),
    ]),
    failed: new Map(entries.map(({ name, failures }) => [name, new Set(failures.items.map(one => one.name))])),
  }
}

/** Log lines for the changes between two transitions. A fail count is cleared by a cleanup or by its failure-timeout. */
export function conditionLines(before: Conditions, now: Conditions): string[] {
  const switched = [...now.switches].filter(([name, isOn]) => before.switches.get(name) === !isOn)
  const cleared = [...now.failed].flatMap(([node, failed]) =>
    [...(before.failed.get(node) ?? [])].flatMap(name => (failed.has(name) ? [] : `${name} on ${node}`)),
  )
  return [
    ...switched.map(([name, isOn]) => `${name} is now ${isOn ? 'on' : 'off'}`),
    ...cleared.map(one => `the fail count of ${one} was cleared`),
  ]
}
