import { hash } from 'node:crypto'
import type { Cib, NodeEntry } from '../../../../gen/policy/cib.ts'
import { predictTransition } from '../../../../gen/survival/dry-run.ts'
import { applyEvent, type Event, type FixedSetup, isolatedView } from '../../../../gen/survival/faults.ts'
import {
  disturbances,
  mayKeepRunning,
  type ReactionEnd,
  type ReactionResult,
  splitViolations,
  type Violation,
  violationsIn,
} from '../../../../gen/survival/properties.ts'
import {
  executePlan,
  maxTransitions,
  type Plan,
  planOf,
  type TransitionResult,
} from '../../../../gen/survival/reaction.ts'
import type { ClusterState } from '../../../../gen/survival/situation.ts'
import { tags } from '../../../../gen/tags.ts'
import { List, rec, setOf } from '../../../core/value.ts'

/** Counts the work of all reactors of one check. */
export interface Tally {
  /** The distinct scenes reached, and the events tried. */
  distinct: number
  generated: number
  /** Runs of the scheduler, and cache hits that replaced a run. */
  runs: number
  remembered: number
  /** The runs weighted by the size of their CIBs, as a machine-independent measure of time. */
  effort: number
}

export function newTally(): Tally {
  return { distinct: 1, generated: 0, runs: 0, remembered: 0, effort: 0 }
}

/** The plan cache is cleared when it holds more than this many steps and services. */
const maxCacheSize = 500_000

/** Simulates how a cluster with one configuration reacts until it is idle. The scheduler's plans are cached by status. */
export class Reactor {
  readonly #plans = new Map<string, Plan>()
  readonly #site: FixedSetup
  readonly #tally: Tally
  #cacheSize = 0

  constructor(site: FixedSetup, tally: Tally) {
    this.#site = site
    this.#tally = tally
  }

  /** Applies an event, and returns the resulting scene with its violations. */
  step(
    start: ReactionResult,
    was: ReactionResult,
    event: Event,
  ): { readonly scene: ReactionResult; readonly violations: readonly Violation[] } {
    const { fencer } = this.#site
    const afterEvent = applyEvent(was.at, was.survey, this.#site, event)
    const scene = this.settle(afterEvent)
    const violations = [...violationsIn(scene, start.survey), ...disturbances(was, event, scene)]
    if (event.kind === 'NodeLost' && mayKeepRunning(fencer, afterEvent, event.host)) {
      const alone = this.settle(isolatedView(was.at, event.host))
      violations.push(...splitViolations(fencer, was, event.host, scene, alone))
    }
    return { scene, violations }
  }

  /** Executes transitions until one is empty, a CIB repeats, or `maxTransitions` is reached. */
  settle(from: ClusterState): ReactionResult {
    return this.#run(from, false)
  }

  /** The same with the plans of Muster's controller, and only for as long as that continues by itself. */
  react(from: ClusterState): ReactionResult {
    return this.#run(from, true)
  }

  /** The scene in which no transition is computed. */
  rest(at: ClusterState): ReactionResult {
    return rec({ at, survey: this.plan(at.cib).survey, finish: rests, done: actionsOf([]) })
  }

  #run(from: ClusterState, asController: boolean): ReactionResult {
    const keys: string[] = []
    const rounds: TransitionResult[] = []
    for (let at = from; ;) {
      const key = keyOf(at.cib)
      const predicted = asController ? predictTransition(at, this.#site.fencer) : undefined
      const plan = predicted?.plan ?? this.plan(at.cib, key)
      const cycle = rounds.length < maxTransitions(at.cib) ? keys.indexOf(key) : rounds.length - 2
      if (plan.steps.size === 0 || cycle >= 0) {
        const finish = plan.steps.size === 0 ? rests : finishOf(rounds.slice(cycle))
        return rec({ at, survey: plan.survey, finish, done: actionsOf(rounds) })
      }
      const round = predicted?.result ?? executePlan(at, plan, this.#site.fencer)
      keys.push(key)
      rounds.push(round)
      if (predicted?.continues === false) return rec({ ...this.rest(round.at), done: actionsOf(rounds) })
      at = round.at
    }
  }

  plan(cib: Cib, key = keyOf(cib)): Plan {
    const known = this.#plans.get(key)
    if (known) {
      this.#tally.remembered++
      return known
    }
    const plan = planOf(cib)
    this.#tally.runs++
    this.#tally.effort += sizeOf(cib)
    this.#cacheSize += 1 + plan.steps.size + plan.survey.services.size
    if (this.#cacheSize > maxCacheSize) {
      this.#plans.clear()
      this.#cacheSize = 0
    }
    this.#plans.set(key, plan)
    return plan
  }
}

export function sizeOf({ nodes, resources }: Cib): number {
  return nodes.size * resources.size
}

const rests: ReactionEnd = rec({ kind: tags.BecomesQuiescent })

function actionsOf(rounds: readonly TransitionResult[]): TransitionResult['done'] {
  return new List(rounds.flatMap(one => one.done.items))
}

function finishOf(cycle: readonly TransitionResult[]): ReactionEnd {
  const unanswered = setOf(cycle.flatMap(one => one.unanswered.items))
  if (unanswered.size > 0) return rec({ kind: tags.AwaitsFencing, unanswered })
  return rec({ kind: 'Loops' as const, again: actionsOf(cycle), failed: setOf(cycle.flatMap(one => one.failed.items)) })
}

/** An event changes few nodes, so each node is digested once. */
const digests = new WeakMap<NodeEntry, string>()

export function digest(text: string): string {
  return hash('sha1', text, 'base64')
}

/** The cache key: a digest of the parts of a CIB that events and transitions change. */
function keyOf({ nodes, quorate, panics, coordinator, tickets }: Cib): string {
  const each = nodes.items.map(node => {
    if (!digests.has(node)) digests.set(node, digest(node.canonical))
    return digests.get(node)
  })
  return digest([quorate, panics, coordinator, tickets.canonical, ...each].join())
}
