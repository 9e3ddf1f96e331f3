import { type Event, faultsAt } from '../../../../gen/survival/faults.ts'
import type { ReactionResult } from '../../../../gen/survival/properties.ts'
import { tags } from '../../../../gen/tags.ts'
import { setOf } from '../../../core/value.ts'
import { eventText } from '../event-text.ts'
import { partsOf } from '../search/parts.ts'
import { newTally, Reactor } from '../search/reactor.ts'
import type { Scope } from '../search/scope.ts'
import type { Subject } from '../subject.ts'

/** A cluster that has finished reacting. */
export interface Settled {
  readonly subject: Subject
  readonly scope: Scope
  readonly reactor: Reactor
  readonly scene: ReactionResult
}

/** The damage done by a fault. Each list names resources, except `unfenced`, which names the nodes that cannot be fenced. */
export type Harm = Readonly<Record<'stopped' | 'unpromoted' | 'activeTwice' | 'unfenced', readonly string[]>>

export interface Exposure {
  /** The single faults that do more damage after the change than before, each with the additional damage. */
  readonly faults: readonly (Harm & { readonly fault: string })[]
  readonly faultsTried: number
  /** False if the search ran out of time, or the cluster would not become idle. */
  readonly complete: boolean
}

/** Tries the loss of each node, and a failure of each monitored instance. */
export function exposureOf(before: Settled, after: Settled, over: () => boolean): Exposure {
  const faults: (Harm & { fault: string })[] = []
  let faultsTried = 0
  if (after.scene.finish.kind !== tags.BecomesQuiescent) return { faults, faultsTried, complete: false }
  const earlier = before.scene.finish.kind === tags.BecomesQuiescent ? faultsOf(before) : []
  for (const [cluster, event] of trialsOf(after)) {
    if (over()) return { faults, faultsTried, complete: false }
    faultsTried++
    const harm = harmOf(cluster, event)
    if (isHarmless(harm)) continue
    const fault = eventText(event, after.subject)
    // The failure of a resource is the same fault after the resource has moved.
    const same =
      earlier.find(one => eventText(one, before.subject) === fault) ??
      earlier.find(one => one.kind === event.kind && 'name' in one && 'name' in event && one.name === event.name)
    const added = same ? additionalHarm(harm, harmOf(before, same)) : harm
    if (!isHarmless(added)) faults.push({ fault, ...added })
  }
  return { faults, faultsTried, complete: true }
}

/** Yields the faults to try. In a large CIB, a resource failure is simulated only within its independent part of the cluster. */
function* trialsOf(whole: Settled): Generator<readonly [Settled, Event]> {
  for (const event of faultsOf(whole)) if (event.kind === 'NodeLost') yield [whole, event]
  const parts = whole.scope.start.cib.resources.size <= fewResources ? [whole.scope] : partsOf(whole.scope)
  for (const scope of parts) {
    const reactor = new Reactor(scope.site, newTally())
    const part = { ...whole, scope, reactor, scene: reactor.settle(scope.start) }
    for (const event of faultsOf(part)) if (event.kind === 'Fails') yield [part, event]
  }
}

const fewResources = 30

function faultsOf({ scene: { at, survey }, scope }: Settled): readonly Event[] {
  const all = faultsAt(at, survey, setOf(at.cib.nodes.items.keys()), scope.failing, setOf([]))
  return all.items.filter(one => one.kind === 'NodeLost' || one.kind === 'Fails')
}

function harmOf({ reactor, scene: start, subject }: Settled, event: Event): Harm {
  const { scene, violations } = reactor.step(start, start, event)
  const { services, lacks } = scene.survey
  const serving = [...start.survey.services].filter(([, one]) => !one.auxiliary && one.hosts.size > 0)
  const blocked = new Set(lacks.items.flatMap(one => (one.cause.kind === 'Blocked' ? one.goal.name : [])))
  const isDown = (name: string): boolean => !services.get(name)?.hosts.size || blocked.has(name)
  return {
    stopped: serving.flatMap(([name]) => (isDown(name) ? name : [])),
    unpromoted: serving.flatMap(([name, was]) =>
      was.leaders.size > 0 && !isDown(name) && !services.get(name)?.leaders.size ? name : [],
    ),
    activeTwice: violations.flatMap(one => (one.kind === 'SplitBrain' || one.kind === 'Overlaps' ? one.name : [])),
    unfenced: violations.flatMap(one => (one.kind === 'Unfenceable' ? subject.node(one.host) : [])),
  }
}

function additionalHarm(harm: Harm, known: Harm): Harm {
  const added = (kind: keyof Harm): readonly string[] => harm[kind].filter(name => !known[kind].includes(name))
  return {
    stopped: added('stopped'),
    unpromoted: added('unpromoted').filter(name => !known.stopped.includes(name)),
    activeTwice: added('activeTwice'),
    unfenced: added('unfenced'),
  }
}

function isHarmless(harm: Harm): boolean {
  return Object.values(harm).every(names => names.length === 0)
}
