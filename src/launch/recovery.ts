import { calendarOf } from '../../gen/cluster/calendar.ts'
import type { Cluster } from '../../gen/cluster/messages.ts'
import { optionsOf } from '../../gen/policy/unpack/options.ts'
import type { NodeId } from '../core/machine.ts'
import { grouped } from '../policy/lookup.ts'
import type { Status } from '../runtime/control/event-log.ts'
import type { JournalEntry } from '../runtime/resources/agents/trial-journal.ts'
import { nameIn } from '../runtime/resources/cluster.ts'
import type { ResourcesStatus } from '../runtime/resources/status/status.ts'
import { type RunningMachine, runnableOn } from '../simulate/cluster/checks/runnable.ts'
import { resourceOf, unjournalled } from './journal.ts'
import type { Timeout } from './processes.ts'
import { type Verdict, verdictOf } from './verdict.ts'

/** The faults that a script has left in place. */
export interface RemainingFaults {
  /** The nodes that are neither killed nor paused. */
  readonly running: readonly NodeId[]
  /** The partitions. The unlisted nodes form one more. */
  readonly groups: readonly (readonly NodeId[])[]
  readonly oneway: readonly { readonly from: NodeId; readonly to: NodeId }[]
}

/** The answers of the running nodes. */
export interface Observation {
  readonly statuses: readonly Status[]
  readonly resources: ReadonlyMap<NodeId, ResourcesStatus>
  /** Set if a node did not answer. */
  readonly timeout?: Timeout
}

/** The configured resources, and the instances that the agents' journal shows as active. */
interface Resources {
  readonly cluster: Cluster
  readonly active: readonly JournalEntry[]
}

/** Unless it is `final`, the verdict counts only once the time for the recovery is over. */
export interface RecoveryCheck {
  readonly recovery: Verdict
  readonly final: boolean
}

/** Checks that each partition has formed its ring, and that the quorate one runs the resources. */
export function checkRecovery(faults: RemainingFaults, seen: Observation, resources?: Resources): RecoveryCheck {
  const { running, groups, oneway } = faults
  const parts = [...grouped(running.map(id => [groups.findIndex(one => one.includes(id)), id] as const)).values()]
  if (parts.length === 0) return unpredictable(['no node is running'])
  if (oneway.some(({ from, to }) => parts.some(part => part.includes(from) && part.includes(to))))
    return unpredictable(['a one-way cut remains'])
  const broken = parts.flatMap(part => whyNoRing(part, seen.statuses) ?? [])
  if (!resources) return checked(broken)
  const result = broken.length > 0 ? checked(broken) : checkResources(parts, seen, resources)
  const { violations } = result.recovery
  // A fenced node restarts without its cuts, so it may join and be fenced again and again.
  return violations.length > 0 && parts.length > 1 && optionsOf(resources.cluster.cib).fencing
    ? pending(violations.map(one => `${one}, but the remaining cut may cause repeated fencing`))
    : result
}

/** Whether these are the statuses of all members of one ring of that size, and agree on its quorum. */
export function isSettled(statuses: readonly Status[], nodes: number): boolean {
  const [first] = statuses
  const agrees = (one: Status): boolean =>
    one.phase === 'Operational' &&
    one.synchronising === undefined &&
    one.ring === first?.ring &&
    one.quorate === first?.quorate &&
    one.totalVotes === first?.totalVotes &&
    one.members?.length === nodes
  return statuses.length === nodes && statuses.every(agrees)
}

function whyNoRing(part: readonly NodeId[], statuses: readonly Status[]): string | undefined {
  const own = statuses.filter(one => part.includes(one.node))
  if (isSettled(own, part.length)) return undefined
  const states = part.map(id => {
    const status = own.find(one => one.node === id)
    return `${id} is ${status ? `${status.phase} with ${status.members?.join(' ') ?? 'no members'}` : 'down'}`
  })
  return `the ring of ${part.join(' ')} has not formed: ${states.join(', ')}`
}

function checkResources(parts: readonly (readonly NodeId[])[], seen: Observation, resources: Resources): RecoveryCheck {
  const { cib } = resources.cluster
  const [part, other] = parts.filter(ids => seen.statuses.some(one => one.quorate && ids.includes(one.node)))
  if (!part) return unpredictable(['no partition has quorum, so the resources need not run'])
  if (other) return unpredictable(['several partitions have quorum'])
  const views = part.flatMap(id => seen.resources.get(id) ?? [])
  const [view] = views as [ResourcesStatus]
  const reasons = [
    ...unjournalled(resources.active, cib),
    ...(calendarOf(cib) ? ['the placement depends on date rules'] : []),
    ...view.resources.filter(one => one.failures.length > 0).map(one => `an action of ${one.name} has failed`),
  ]
  if (reasons.length > 0) return unpredictable(reasons)
  const actions = view.resources.flatMap(({ name, doing }) => doing.map(one => `${name} still waits for its ${one}`))
  if (actions.length > 0) return pending(actions)
  const wrong = misplaced(part, view, resources)
  if (wrong.length > 0) return checked([...wrong, ...view.notes])
  return views.every(one => one.settled) ? checked([]) : pending(['a transition is still in progress'])
}

/** Compares the journal with the status, and with the number of instances that the scheduler would run on these nodes. */
function misplaced(part: readonly NodeId[], view: ResourcesStatus, { cluster, active }: Resources): string[] {
  const names = part.map(id => nameIn(cluster, id))
  const here = active.filter(one => names.includes(one.node))
  const primitives = view.resources.filter(one => !one.agent.startsWith('stonith:'))
  const listed = (nodes: readonly string[]): string => names.filter(one => nodes.includes(one)).join(' ') || 'no node'
  const differences = primitives.flatMap(({ name, on }) => {
    const actual = listed(here.filter(one => resourceOf(one) === name).map(one => one.node))
    return actual === listed(on) ? [] : `${name} is active on ${actual}, but the status has it on ${listed(on)}`
  })
  if (differences.length > 0) return differences
  const machines: RunningMachine[] = part.map((nodeid, i) => ({
    nodeid,
    resources: new Map(here.filter(one => one.node === names[i]).map(one => [one.instance, { promoted: false }])),
  }))
  const expected = runnableOn(machines, cluster, new Set(primitives.map(one => one.name)))
  return expected.flatMap(({ resource, promoted, count }) => {
    const found = here.filter(one => one.instance === resource).length
    return promoted || found >= count ? [] : `${resource} has ${found} of ${count} instances active`
  })
}

function checked(violations: readonly string[]): RecoveryCheck {
  return { recovery: verdictOf(violations, []), final: violations.length === 0 }
}

function unpredictable(reasons: readonly string[]): RecoveryCheck {
  return { recovery: verdictOf([], reasons), final: true }
}

function pending(reasons: readonly string[]): RecoveryCheck {
  return { recovery: verdictOf([], reasons), final: false }
}
