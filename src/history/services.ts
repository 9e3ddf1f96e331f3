import { groupedBy } from '../core/lists.ts'
import { isMissed } from './coverage.ts'
import type { Entry, Key, Period, Resource, Role } from './entries.ts'
import type { History } from './history.ts'
import { overlapping, union, within, without } from './periods.ts'
import { decisionBehind } from './plans.ts'

/** A period in which an instance had one role on one node. */
export interface Stay extends Period {
  readonly node: Key
  readonly role: Exclude<Role, 'stopped'>
  /** When an agent's result has shown the role. An outage between two of these may have left no trace. */
  readonly checks: readonly number[]
  /** The node was silent or stalled, or had restarted and not probed yet, so `role` is only the last one known. */
  readonly isUnknown: boolean
  /** The instance did not outlive that silence: it was fenced, found stopped or started elsewhere, or its node is still lost. */
  readonly isLost: boolean
}

/** A primitive resource over time. One that moves between sites is one service. */
export interface Service extends Omit<Resource, 'recording'> {
  readonly rings: readonly string[]
  /** Sorted by their beginning. */
  readonly stays: readonly Stay[]
  /** The role in which it serves clients. */
  readonly role: 'started' | 'promoted'
}

export function servicesOf(history: History): Service[] {
  const roles = groupedBy(history.all('role'), one => `${history.machine(one.node).recording}/${one.resource}`)
  const perRing = history.resources.map(({ recording, ...resource }): Service => {
    const instances = groupedBy(roles.get(`${recording}/${resource.name}`) ?? [], one => `${one.node} ${one.instance}`)
    const stays = [...instances.values()].flatMap(changes => staysOf(history, changes))
    return {
      ...resource,
      rings: [recording],
      stays,
      role: stays.some(one => one.role === 'promoted') ? 'promoted' : 'started',
    }
  })
  return [...groupedBy(perRing, one => one.name).values()]
    .flatMap(same => (same.length > 1 && !movesBetweenSites(same) ? same : [joined(same)]))
    .map(one => withLosses(history, one))
}

/** The periods in which a service was available, or may have been. */
export function servingOf({ stays, role }: Service): Stay[] {
  return stays.filter(one => !one.isLost && (one.role === role || one.role === 'promoted'))
}

function staysOf(history: History, changes: readonly Entry<'role'>[]): Stay[] {
  return changes.flatMap(({ node, role, at, checks = [at] }, i): Stay[] => {
    if (role === 'stopped') return []
    const next = changes[i + 1]
    const whole = { from: at, until: next?.at ?? history.until }
    const absences = overlapping(history.absencesOf(node), whole)
    // A node that has returned probes its resources at once.
    const hasEnded = next?.role === 'stopped' && next.cause !== 'action'
    const unconfirmed = absences.find(one => one.from >= (next?.since ?? Infinity))
    const fatal = hasEnded
      ? (unconfirmed ?? absences.findLast(one => one.until >= whole.until - probeMs))
      : absences.find(one => !next && one.until === history.until && isMissed(history, node, one))
    const known = { from: at, until: Math.max(at, fatal?.from ?? whole.until) }
    const stay = (period: Period, isUnknown: boolean, isLost = false): Stay => ({
      ...period,
      node,
      role,
      checks: checks.filter(one => one >= period.from && one <= period.until),
      isUnknown,
      isLost,
    })
    // A trace that resumes while its clock is uncertain may have done so later.
    const restarts = within(history.all('traced', node), at + 1, known.until).map(one => ({
      from: one.at,
      until: one.isStart
        ? (checks.find(check => check >= one.at) ?? known.until)
        : one.at + history.slackAt(node, one.at),
    }))
    const stalls = history.all('stall', node).map(one => ({ from: one.at, until: one.until }))
    // Without the node's trace, only the ring shows an action, and it may deliver the result long after the agent began.
    const isReported = next?.cause === 'action' && !history.isTraced(node, next.at)
    const decided = isReported ? decisionBehind(history, node, [next.resource], next.at) : undefined
    const unseen = decided ? [{ from: decided.at, until: whole.until }] : []
    const doubts = union([...absences, ...restarts, ...stalls, ...unseen].filter(one => one.until > one.from))
    const silences = overlapping(doubts, known).map(one => ({
      from: Math.max(at, one.from),
      until: Math.min(known.until, one.until),
    }))
    return [
      ...without(known, doubts).map(one => stay(one, false)),
      ...silences.map(one => stay(one, true)),
      // The node was silent from the first, and this empty period says that the instance had served.
      ...(fatal && known.until === at ? [stay(known, true)] : []),
      ...(fatal ? [stay({ from: known.until, until: whole.until }, true, true)] : []),
    ]
  })
}

const probeMs = 120_000

/** Without fencing, as between sites, only a start elsewhere shows that the cluster has given a silent node up. */
function withLosses(history: History, service: Service): Service {
  const stays = service.stays.toSorted((a, b) => a.from - b.from)
  const starts = stays
    .filter(one => one.role === service.role && !one.isUnknown)
    .map(({ from, node }) => ({ at: from, node }))
  const isSingle = !service.isClone || service.role === 'promoted'
  return {
    ...service,
    stays: stays.map(one => {
      if (!one.isUnknown || one.isLost || !isSingle) return one
      const successor = within(starts, one.from, one.until).find(({ node }) => node !== one.node)
      return successor && !history.isTraced(one.node, successor.at) ? { ...one, isLost: true } : one
    }),
  }
}

/** Sites often have namesakes that are independent. Those run at the same time, and need no ticket. */
function movesBetweenSites(same: readonly Service[]): boolean {
  if (same.some(one => one.needsTicket)) return true
  const active = same.flatMap(({ stays }) => union(stays.filter(one => !one.isUnknown)))
  return !same.some(one => one.isFenceDevice) && union(active).length === active.length
}

function joined(same: readonly Service[]): Service {
  const role = same.some(one => one.role === 'promoted') ? 'promoted' : 'started'
  return { ...(same[0] as Service), role, rings: same.flatMap(one => one.rings), stays: same.flatMap(one => one.stays) }
}
