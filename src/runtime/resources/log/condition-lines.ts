import type { Resource, SchedulerNode, SchedulerState } from '../../../../gen/policy/state.ts'
import { boolValue } from '../../../../gen/policy/values.ts'
import { resourceAt } from '../../../policy/lookup.ts'

/** What keeps the cluster from running or managing resources, and may change without any action. */
export interface Conditions {
  /** The settings that are on. */
  readonly switches: ReadonlySet<string>
  readonly devices: ReadonlySet<string>
  /** The resources that have a fail count, for each node that is online. */
  readonly failed: ReadonlyMap<string, ReadonlySet<string>>
  /** The health attributes that were red when each node was last online. */
  readonly unhealthy: ReadonlyMap<string, ReadonlySet<string>>
}

export interface ConditionLine {
  readonly text: string
  /** One of the `switches`, with its new value. */
  readonly setting?: { readonly name: string; readonly isOn: boolean }
  /** It reports no event, and only helps to read the log. */
  readonly isContext?: boolean
}

/** Limits the lines of one transition, since the token waits while they are written. */
const mostLines = 50

export function conditionsOf(work: SchedulerState, before: Conditions | undefined): Conditions {
  const online = work.hosts.items.filter(host => host.online)
  const names = new Set(online.map(({ name }) => name))
  const entries = work.cib.nodes.items.filter(({ name }) => names.has(name))
  const redOn = ({ attributes }: SchedulerNode): string[] =>
    [...attributes].flatMap(([name, { text }]) => (name.startsWith('#health') && text === 'red' ? name : []))
  return {
    switches: new Set(switchesOf(work)),
    devices: new Set(work.resources.items.flatMap(({ device, name }) => (device ? name : []))),
    failed: new Map(entries.map(({ name, failures }) => [name, new Set(failures.items.map(one => one.name))])),
    unhealthy: new Map([
      ...(before?.unhealthy ?? []),
      ...online.map(host => [host.name, new Set(redOn(host))] as const),
    ]),
  }
}

function switchesOf(work: SchedulerState): string[] {
  const { options, hosts, resources } = work
  const isMaintained = ({ meta }: Resource): boolean => boolValue(meta, 'maintenance', false)
  const inherits = ({ parent }: Resource): boolean => parent !== null && isMaintained(resourceAt(work, parent))
  return [
    ...(options.maintenance ? ['maintenance-mode'] : []),
    ...(options.stopAll ? ['stop-all-resources'] : []),
    ...hosts.items.flatMap(({ name, attributes }) =>
      ['maintenance', 'standby'].flatMap(one => (boolValue(attributes, one, false) ? `${one} of ${name}` : [])),
    ),
    ...resources.items.flatMap(one =>
      isMaintained(one) && !inherits(one) ? `maintenance of resource ${one.name}` : [],
    ),
  ]
}

/**
 * Log lines for the changes between two transitions. A fail count is cleared by a cleanup or by its failure-timeout. The first
 * transition lists what is on, since that may have changed while the node was away.
 */
export function conditionLines(before: Conditions | undefined, now: Conditions): ConditionLine[] {
  const lacking = (some: Iterable<string> = [], others?: ReadonlySet<string>) =>
    [...some].filter(one => !others?.has(one))
  const switched = (name: string, isOn: boolean): ConditionLine => ({
    text: `${name} is ${before ? 'now ' : ''}${isOn ? 'on' : 'off'}`,
    setting: { name, isOn },
  })
  const lines: ConditionLine[] = [
    ...lacking(now.switches, before?.switches).map(name => switched(name, true)),
    ...lacking(before?.switches, now.switches).map(name => switched(name, false)),
    ...[...now.unhealthy].flatMap(([node, red]) => [
      ...lacking(red, before?.unhealthy.get(node)).map(name => ({ text: `${name} of ${node} is red` })),
      ...lacking(before?.unhealthy.get(node), red).map(name => ({ text: `${name} of ${node} is no longer red` })),
    ]),
    ...[...now.failed].flatMap(([node, failed]) =>
      lacking(before?.failed.get(node), failed).map(name => ({
        text: `the fail count of ${name} on ${node} was cleared`,
      })),
    ),
    ...lacking(now.devices, before?.devices).map(name => ({ text: `${name} is a fence device`, isContext: true })),
  ]
  if (lines.length > mostLines)
    return [...lines.slice(0, mostLines), { text: `${lines.length - mostLines} more such changes are not logged` }]
  const text = `nothing ${now.switches.size > 0 ? 'else ' : ''}is in maintenance or standby`
  return before ? lines : [...lines, { text, isContext: true }]
}
