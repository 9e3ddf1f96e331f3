import { longestTicketWait } from '../../../gen/cluster/controller/overdue-plans.ts'
import { renewalDelay } from '../../../gen/cluster/controller/plan-digests.ts'
import { contextOf, onFailValues } from '../../../gen/cluster/gate/limits.ts'
import {
  isManagedOn,
  isPromotable,
  lostWithTickets,
  type Outline,
  outlineOf,
} from '../../../gen/cluster/planner/fallback.ts'
import { closureOf, inStopOrder, stopOrderOf } from '../../../gen/cluster/planner/stop-order.ts'
import { defaultOperationTimeout } from '../../../gen/cluster/steps.ts'
import { dependencies, dependents } from '../../../gen/cluster/ticket-loss.ts'
import type { Cib, Lowering, ResourceEntry } from '../../../gen/policy/cib.ts'
import { lacksFenceDevice } from '../../../gen/policy/unpack/options.ts'
import { emptyContext, merged } from '../../../gen/policy/values.ts'
import type { StopNeed } from '../../../gen/ticket/messages.ts'
import { mapOf, rec } from '../../core/value.ts'
import { fenceTimes, type SiteInput } from './fence-time.ts'
import { longest, type Term, total } from './terms.ts'

/** How long the resources of a ticket can stay active after a site has lost it. */
export interface StopTime {
  readonly terms: readonly Term[]
  /** Resources that the cluster would not stop, because they are unmanaged, on some node at least. */
  readonly unmanaged: readonly string[]
  /** Resources with `loss-policy=freeze`. */
  readonly frozen: readonly string[]
  /** Resources that stay active if their stop fails. */
  readonly unfenced: readonly string[]
  /** Nodes that `loss-policy=fence` may fail to fence. The sum includes the stops that they make instead. */
  readonly unfenceable: readonly string[]
}

/** The clock of the site may lose a twelfth, while those of the other members gain as much. */
const drift = 13 / 11 - 1

export function needOf(time: StopTime | undefined): StopNeed {
  return rec({ time: Math.ceil(total(time?.terms ?? []) / 1000) * 1000, holds: (time?.unmanaged.length ?? 0) > 0 })
}

export interface Stack {
  /** The time in which the ring notices a lost node and forms again. */
  readonly ringMs: number
  /** Pacemaker begins the stops only when the actions of all resources have ended. Muster waits only for those of the ticket. */
  readonly isPacemaker: boolean
}

/**
 * The stop time of each ticket that a resource depends on. It follows from the configuration alone, with every resource taken for
 * active, so it holds wherever they run.
 */
export function stopTimes(input: SiteInput, { ringMs, isPacemaker }: Stack): ReadonlyMap<string, StopTime> {
  const { cib } = input
  const constraints = dependencies(cib).items
  const tickets = [...new Set(constraints.map(one => one.ticket))]
  if (tickets.length === 0) return new Map()
  const outline = outlineOf(cib)
  const order = stopOrderOf(cib)
  const fences = fenceTimes(input)
  // Resources move, so any node may be the one to fence.
  const fence = longest(fences.map(one => one.terms))
  const isFenceable = fences.every(one => one.terms.length > 0)

  function stopTime(ticket: string): StopTime {
    const own = constraints.filter(one => one.ticket === ticket)
    const others = mapOf(tickets.filter(one => one !== ticket).map(one => [one, false] as const))
    const due = closureOf(order.entails, lostWithTickets(rec({ ...cib, tickets: others }) as Cib))
    const paths = new Map<string, readonly Term[]>()
    const keyOf = ({ name, task }: Lowering): string => `${task} ${name}`
    let workMs = 0
    const awaited = closureOf(order.awaits, due)
    for (const one of inStopOrder(order.awaits, awaited)) {
      const earlier = longest((order.awaits.get(one)?.items ?? []).map(other => paths.get(keyOf(other)) ?? []))
      const cost = due.has(one) ? costOf(outline, one, due.has(rec({ name: one.name, task: 'stop' }))) : []
      paths.set(keyOf(one), [...earlier, ...cost])
      workMs += total(cost)
    }
    const path = longest([...paths.values()])
    const stops = [...path, ...throttled(cib, workMs - total(path))]
    const names = [...new Set(due.items.map(one => one.name))]
    const isDeadMan = fence.length > 0 && own.some(one => one.loss === 'fence')
    const unfenceable = isDeadMan ? fences.flatMap(one => (one.byItself ? [] : [one.node])) : []
    const onlyFences = isDeadMan && own.every(one => one.loss === 'fence')
    const terms = [
      ...beforeStops(outline, isPacemaker ? outline.entries.keys : awaited.items.map(one => one.name), ringMs),
      ...(onlyFences ? fence : [...stops, ...qualified(fence, 'if a stop fails')]),
      ...(onlyFences && unfenceable.length > 0 ? qualified(stops, 'since the fencing fails') : []),
    ].filter(one => one.ms > 0 && names.length > 0)
    const escalates = (name: string): boolean =>
      isFenceable && onFailValues(cib, entryOf(outline, name), 'stop').items.every(one => one === '' || one === 'fence')
    return {
      terms: [...terms, { what: 'clocks that are slewed by a twelfth', ms: Math.ceil(total(terms) * drift) }],
      unmanaged: names.filter(
        name => lacksFenceDevice(outline.options) || cib.nodes.items.some(node => !isManagedOn(outline, node, name)),
      ),
      frozen: own.flatMap(one => (one.loss === 'freeze' ? dependents(cib, one).items : [])),
      unfenced: names.filter(name => !escalates(name)),
      unfenceable,
    }
  }
  return new Map(tickets.map(ticket => [ticket, stopTime(ticket)]))
}

function qualified(terms: readonly Term[], condition: string): Term[] {
  return terms.map(one => ({ ...one, what: `${one.what}, ${condition}` }))
}

/** A new transition waits for its plans, and for the actions of these resources in the one that it aborts. */
function beforeStops(outline: Outline, names: readonly string[], ringMs: number): Term[] {
  const { cib } = outline
  const members = cib.nodes.size
  const inProgress = [...new Set(names)].flatMap(name => {
    const tasks = ['start', 'stop', ...(isPromotable(outline, name) ? ['promote', 'demote'] : [])]
    const configured = entryOf(outline, name).operations.items.map(one => one.name)
    return [...new Set([...tasks, ...configured])].map(task => [
      ...qualified([operation(outline, name, task)], 'if it is in progress'),
      ...(tasks.includes(task) ? qualified(notification(outline, name), 'after that action') : []),
    ])
  })
  return [
    { what: 'token and consensus, if a node is lost', ms: members > 1 ? ringMs : 0 },
    // Each member may wait for its plans in turn. If only some abandon theirs, the members form a new ring.
    { what: 'plans that are slow or hang', ms: members * longestTicketWait + (members > 1 ? renewalDelay : 0) },
    ...longest(inProgress),
    { what: 'transition-delay', ms: merged(cib.settings, emptyContext).get('transition-delay')?.ms ?? 0 },
  ]
}

/** One stop or demotion of all instances of a resource. */
function costOf(outline: Outline, { name, task }: Lowering, isStopped: boolean): Term[] {
  if (task === 'demote' && !isPromotable(outline, name)) return []
  const meta = outline.meta.get(name)
  const inTurn = meta?.get('ordered')?.truth ? (meta.get('clone-max')?.number ?? outline.cib.nodes.size) : 1
  const notified = (action: string): Term[] => {
    const { what, ms } = operation(outline, name, action)
    return [...notification(outline, name), { what, ms: ms * inTurn }, ...notification(outline, name)]
  }
  return [...notified(task), ...(isStopped ? [] : qualified(notified('stop'), 'if the demote fails'))]
}

/** Graham's bound for list scheduling: the longest path, plus the other work divided by the number of slots. */
function throttled(cib: Cib, otherMs: number): readonly Term[] {
  const options = merged(cib.settings, emptyContext)
  const limited = (name: string, limit: number): Term[] =>
    limit > 0 ? [{ what: `other stops, with ${name}=${limit}`, ms: Math.ceil(otherMs / limit) }] : []
  // By default a node runs two actions for each processor, of which it may have only one.
  const [batch, perNode] = ['batch-limit', 'node-action-limit'].map(name => options.get(name)?.number)
  return longest([limited('batch-limit', batch ?? 0), limited('node-action-limit', perNode || 2)])
}

function notification(outline: Outline, name: string): readonly Term[] {
  return outline.meta.get(name)?.get('notify')?.truth ? [operation(outline, name, 'notify')] : []
}

/** The longest of a resource's operations of one name, with its `start-delay` unless it recurs. */
function operation(outline: Outline, name: string, task: string): Term {
  const entry = entryOf(outline, name)
  const configured = entry.operations.items.filter(one => one.name === task)
  const times = (configured.length > 0 ? configured : [undefined]).map(one => {
    const interval = one?.interval ?? 0
    const context = rec({ ...contextOf(entry), operation: task, interval })
    const sources = [one?.values, one && merged(one.blocks, context), merged(outline.cib.operationDefaults, context)]
    const ms = (key: string): number => sources.map(values => values?.get(key)?.ms).find(Boolean) ?? 0
    return (ms('timeout') || defaultOperationTimeout) + (interval === 0 ? ms('start-delay') : 0)
  })
  return { what: `${task} ${name}`, ms: Math.max(...times) }
}

function entryOf({ cib, entries }: Outline, name: string): ResourceEntry {
  return cib.resources.at(entries.get(name) as number) as ResourceEntry
}
