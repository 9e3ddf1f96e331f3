import { longestTicketWait } from '../../../gen/cluster/controller/overdue-plans.ts'
import { renewalDelay } from '../../../gen/cluster/controller/plan-digests.ts'
import { withoutFencing } from '../../../gen/cluster/planner/dead-man.ts'
import { type Action, promoted, type SchedulerState, topOf } from '../../../gen/policy/state.ts'
import { emptyContext, merged } from '../../../gen/policy/values.ts'
import { applyEvent, asRecorded, bringAllUp } from '../../../gen/survival/faults.ts'
import { tags } from '../../../gen/tags.ts'
import { rec } from '../../core/value.ts'
import { readMs } from '../../formats/cib/data-types.ts'
import { type Decision, decideOn } from '../../policy/decide.ts'
import { settingsOf, type Values } from '../../policy/graph/configuration.ts'
import type { PolicyInput } from '../../policy/input.ts'
import { hostAt, resourceAt } from '../../policy/lookup.ts'
import { nameAction } from '../../policy/names.ts'
import { newTally, Reactor } from '../cib/search/reactor.ts'
import { siteOf } from '../cib/search/site.ts'
import { fenceTimes, unfenceableNodes } from './fence-time.ts'
import { longest, type Term, total } from './terms.ts'

/** How long the resources of a ticket can stay active after a site has lost it. */
export interface StopTime {
  readonly terms: readonly Term[]
  /** Resources that the cluster leaves running. */
  readonly unstopped: readonly string[]
  /** Resources that stay active if their stop fails. */
  readonly unfenced: readonly string[]
  /** Nodes that `loss-policy=fence` may fail to fence. The sum includes the stops that they make instead. */
  readonly unfenceable: readonly string[]
  /** Resources that do not run even with the ticket, and so are missing from the sum. */
  readonly inactive: readonly string[]
}

/**
 * Returns a function that computes a ticket's stop time from the transition that follows its loss, with all nodes up. The result is
 * undefined if no resource depends on the ticket.
 */
export function stopTimes(input: PolicyInput): (ticket: string) => StopTime | undefined {
  const site = siteOf(input.document, input)
  const { at, survey } = new Reactor(site, newTally()).settle(bringAllUp(asRecorded(input.cib), site))
  return ticket => {
    const { cib } = applyEvent(at, survey, site, rec({ kind: 'TicketLost' as const, ticket }))
    const decision = decideOn({ ...input, cib })
    const dependents = dependentsOf(decision.work, ticket)
    if (dependents.length === 0) return undefined
    const time = stopTime(decision, dependents, fenceTimes(decision, site))
    const terms = [slowPlans(decision), ...beforeTransition(decision), ...time.terms].filter(one => one.ms > 0)
    const unfenceable = unfenceableNodes(decision, site)
    if (unfenceable.length === 0) return { ...time, terms, unfenceable }
    const stopping = decideOn({ ...input, cib: withoutFencing(cib) })
    const stops = stopTime(
      stopping,
      dependentsOf(stopping.work, ticket),
      input.nodes.map(() => []),
    )
    const instead = stops.terms.map(one => ({ ...one, what: `${one.what}, since the fencing fails` }))
    return { ...stops, terms: [...terms, ...instead], unfenceable }
  }
}

/** Each member may wait for its plans in turn. If only some abandon theirs, the members form a new ring. */
function slowPlans({ work }: Decision): Term {
  const members = work.hosts.items.filter(one => one.reach === tags.ClusterMember).length
  return { what: 'plans that are slow or hang', ms: members * longestTicketWait + (members > 1 ? renewalDelay : 0) }
}

/** A primitive, and the action after which it no longer needs the ticket. */
interface Dependent {
  readonly resource: number
  readonly task: 'Stop' | 'Demote'
  readonly active: boolean
}

function dependentsOf(work: SchedulerState, ticket: string): Dependent[] {
  const leaves = (resource: number, task: Dependent['task']): Dependent[] => {
    const { members, active, role } = resourceAt(work, resource)
    if (members.size > 0) return members.items.flatMap(one => leaves(one, task))
    return [{ resource, task, active: active.size > 0 && (task === 'Stop' || role === promoted) }]
  }
  return work.tickets.items
    .filter(one => one.ticket === ticket)
    .flatMap(one => leaves(one.resource, one.role === promoted ? 'Demote' : 'Stop'))
}

function stopTime(
  decision: Decision,
  all: readonly Dependent[],
  fences: readonly (readonly Term[])[],
): Omit<StopTime, 'unfenceable'> {
  const { work, synapses } = decision
  const actionAt = (id: number): Action => work.actions.at(id) as Action
  const idsOf = (task: string, resource: number): number[] =>
    synapses.items.map(one => one.action).filter(id => actionAt(id).task === task && actionAt(id).resource === resource)
  const active = all.filter(one => one.active)
  // Resources move, so any node may be the one to fence.
  const fence = longest(fences)

  function cost(id: number): readonly Term[] {
    const { task, pseudo, resource, key } = actionAt(id)
    if (task === 'Fence' && !pseudo) return fence
    if (pseudo || resource === null || task === 'Cancel') return []
    const own = operation(decision, resource, nameAction(id, work, decision.input).operation, key.interval)
    if (task !== 'Demote' || stopped.has(resource)) return [own]
    // The instances are notified after the demotion, and again before the stop.
    const notify = notification(decision, resource)
    const recovery = [...notify, ...notify, operation(decision, resource, 'stop')]
    return [own, ...recovery.map(one => ({ ...one, what: `${one.what}, if the demote fails` }))]
  }

  const inputs = new Map(synapses.items.map(one => [one.action, one.inputs.items]))
  const ends = active.flatMap(one => idsOf(one.task, one.resource))
  const awaited = topologicalOrder(ends, inputs)
  const real = awaited.map(actionAt).filter(one => !one.pseudo && (one.task === 'Stop' || one.task === 'Demote'))
  const stopped = new Set(real.filter(one => one.task === 'Stop').map(one => one.resource))
  const paths = new Map<number, readonly Term[]>()
  const longestOf = (ids: readonly number[]): readonly Term[] => longest(ids.map(id => paths.get(id) ?? []))
  for (const id of awaited) paths.set(id, [...longestOf(inputs.get(id) ?? []), ...cost(id)])
  const path = longestOf(ends)
  const fenceable = fences.every((one, host) => one.length > 0 || hostAt(work, host).reach === 'Guest')
  const escalates = (resource: number): boolean =>
    fenceable && (settings(decision, resource, 'stop')['on-fail'] ?? 'fence') === 'fence'
  const afterStop = longest(real.map(one => notification(decision, one.resource as number)))
  const otherMs = total(synapses.items.flatMap(one => cost(one.action))) - total(path)
  const terms = [
    ...path,
    ...throttled(work, otherMs),
    ...(real.length > 0 && fence.length > 0
      ? [...afterStop, ...fence].map(one => ({ ...one, what: `${one.what}, if a stop fails` }))
      : []),
  ]
  const names = (some: readonly { readonly resource: number | null }[]): string[] => [
    ...new Set(some.map(one => resourceAt(work, one.resource as number).name)),
  ]
  const running = new Set(names(active))
  return {
    terms: terms.filter(one => one.ms > 0),
    unstopped: names([
      ...all.filter(one => !resourceAt(work, one.resource).managed),
      ...active.filter(one => idsOf(one.task, one.resource).length === 0),
    ]),
    unfenced: names(real.filter(one => !escalates(one.resource as number))),
    inactive: names(all).filter(name => !running.has(name)),
  }
}

/** These actions and their transitive inputs, in topological order. */
function topologicalOrder(ends: readonly number[], inputs: ReadonlyMap<number, readonly number[]>): number[] {
  const [entered, done, stack] = [new Set<number>(), new Set<number>(), [...ends]]
  for (let id = stack.pop(); id !== undefined; id = stack.pop()) {
    if (entered.has(id)) done.add(id)
    else stack.push(id, ...(inputs.get(id) ?? []).filter(one => !entered.has(one)))
    entered.add(id)
  }
  return [...done]
}

/** A new transition waits for the actions of the one that it aborts, whichever resource they belong to, and for their notifications. */
function beforeTransition(decision: Decision): Term[] {
  const { work } = decision
  const possible = work.resources.items.flatMap(({ sort, entry }, id) => {
    if (sort !== 'Primitive') return []
    const ops = decision.input.resources[entry]?.element.children.find(one => one.name === 'operations')?.children ?? []
    const standardTasks = [
      'start',
      'stop',
      ...(resourceAt(work, topOf(work, id)).promotable ? ['promote', 'demote'] : []),
    ]
    const notify = notification(decision, id).map(one => ({ ...one, what: `${one.what}, after that action` }))
    const inProgress = (name: string, interval = 0): Term => {
      const { what, ms } = operation(decision, id, name, interval)
      return { what: `${what}, if it is in progress`, ms }
    }
    return [
      ...standardTasks.map(name => [inProgress(name), ...notify]),
      ...ops.map(({ attributes: { name = '', interval = '' } }) => [inProgress(name, readMs(interval) ?? 0)]),
    ]
  })
  return [
    ...longest(possible),
    { what: 'transition-delay', ms: merged(work.cib.settings, emptyContext).get('transition-delay')?.ms ?? 0 },
  ]
}

/** Graham's bound for list scheduling: the longest path, plus the other work divided by the number of slots. */
function throttled(work: SchedulerState, otherMs: number): readonly Term[] {
  const options = merged(work.cib.settings, emptyContext)
  return longest(
    ['batch-limit', 'node-action-limit'].map(name => {
      const limit = options.get(name)?.number ?? 0
      return limit > 0 ? [{ what: `other actions, with ${name}=${limit}`, ms: Math.ceil(otherMs / limit) }] : []
    }),
  )
}

/** One round of notifications, if the resource is in a clone that has them. The members of a cloned group are notified together. */
function notification(decision: Decision, resource: number): readonly Term[] {
  const { work } = decision
  const clone = topOf(work, resource)
  if (!resourceAt(work, clone).notify) return []
  const rounds = (id: number): (readonly Term[])[] => {
    const { members, sort } = resourceAt(work, id)
    if (sort === 'Primitive') return [[operation(decision, id, 'notify')]]
    return (id === clone ? members.items.slice(0, 1) : members.items).flatMap(rounds)
  }
  return longest(rounds(clone))
}

function operation(decision: Decision, resource: number, name: string, interval = 0): Term {
  const { timeout, 'start-delay': delay = 0 } = settings(decision, resource, name, interval)
  const ms = Number(timeout) + (interval === 0 ? Number(delay) : 0)
  return { what: `${name} ${resourceAt(decision.work, resource).name}`, ms }
}

function settings(decision: Decision, resource: number, name: string, interval = 0): Values {
  return settingsOf(decision, { resource, host: null, key: { interval } }, name, {})
}
