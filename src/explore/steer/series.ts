/*
 * Steered walks look for bugs that lie too deep for a search, and are too rare for a plain walk. `features` describes each step, and
 * `rare-states` keeps a state for each feature. Most walks begin at a rare one, some after a shallow search around it. `swarm` gives
 * each walk its own odds. All steps are actions of `Space`, so each counterexample is a run of the model.
 *
 * A feature is a condition, a change of a field or a combination of phases. From a rare state, a walk may first try all sequences
 * of two actions of the node concerned, and aim faults at that node. Each walk leaves out half of the kinds of fault and signal,
 * and may hold messages back, so that the walks differ from each other.
 */

import type { Random } from '../../core/random.ts'
import type { ClosedModel } from '../model/closed.ts'
import type { Sites } from '../state/sites.ts'
import { SafetyChecker } from '../walk/safety-checker.ts'
import { kindOf } from '../world/actions.ts'
import { Space } from '../world/space.ts'
import { Features } from './features.ts'
import { RareStates } from './rare-states.ts'
import { type Point, type Step, Stepper } from './stepper.ts'
import { ofNetwork, type Stage, Swarm } from './swarm.ts'

/** The share of the walks that begin at the initial state, and the share of the steps that searches may take. */
const [freshShare, searchShare] = [0.05, 0.25]
/** A search ends early in a model with very many actions. */
const mostSearched = 1000

/** Walks that learn from each other, in one space. */
export class Series {
  readonly stepper: Stepper
  steps = 0
  /** The end of the first run that has violated a property. */
  failed: Point | undefined
  #searched = 0
  /** The number of distinct features so far. */
  #found = 0
  readonly #features = new Features()
  readonly #centres = new WeakSet<Point>()
  readonly #rare: RareStates
  readonly #chance: Random
  readonly #depth: number

  constructor(model: ClosedModel, sites: Sites, chance: Random, depth: number) {
    const space = new Space(model, (machine, site, held) => {
      sites(machine, site, held)
      this.#features.sites(machine, site, held)
    })
    this.stepper = new Stepper(space, new SafetyChecker(space))
    this.#rare = new RareStates(chance)
    this.#chance = chance
    this.#depth = depth
    if (this.stepper.start.failure) this.failed = this.stepper.start
  }

  walk(): void {
    const [chance, { start, checker }] = [this.#chance, this.stepper]
    if (this.failed || !checker.within(start.state)) return
    const kept = chance.chance(freshShare) ? undefined : this.#rare.pick()
    const swarm = kept && chance.chance(0.3) ? kept.swarm : new Swarm(this.stepper, chance)
    let at = kept?.point ?? start
    // A fault often has to come shortly before the rare step.
    for (let back = chance.pick([0, 0, 0, 1, 1, 1, 3, 10]); back > 0; back--) at = at.last?.from ?? at
    const aim = kept?.point.last?.move.node
    if (aim !== undefined) {
      if (this.#searched < searchShare * this.steps && !this.#centres.has(at)) this.#search(at, aim, swarm)
      at = this.#advance(at, swarm, { aim }, chance.pick([0, 0, 1, 1, 2, 3]))
    }
    at = this.#advance(at, swarm, 'stormy', chance.pick(kept ? [0, 10, 30, 100] : [0, 150]))
    // The walk continues while it finds something new.
    for (let round = 0; round < 4; round++) {
      const known = this.#found
      at = this.#advance(at, swarm, 'calm', chance.pick([20, 60, 120]))
      if (this.#found === known) return
    }
  }

  #advance(from: Point, swarm: Swarm, stage: Stage, steps: number): Point {
    let at = from
    while (!this.failed && at.depth < Math.min(from.depth + steps, this.#depth)) {
      const next = this.#first(swarm.successors(at, stage), swarm)
      if (!next) break
      at = next
    }
    return at
  }

  #first(successors: Iterable<Point>, swarm: Swarm): Point | undefined {
    for (const one of successors) if (this.#visit(one, swarm) || this.failed) return one
    return undefined
  }

  /** Tries all sequences of two moves of one node. A crash and the restart count as one. */
  #search(centre: Point, node: number, swarm: Swarm): void {
    const { stepper } = this
    const end = this.#searched + mostSearched
    const queue = [{ at: centre, left: 2 }]
    this.#centres.add(centre)
    for (const { at, left } of queue) {
      if (at.depth >= this.#depth) return
      for (const move of stepper.moves(at).filter(one => one.node === node && !ofNetwork.has(one.kind)))
        for (const next of stepper.take(at, move)) {
          const rest = move.kind === kindOf.crash && at === centre ? left : left - 1
          // After a move that leaves the node as it was, a second one shows nothing new.
          if (this.#visit(next, swarm) && rest > 0 && next.state[node] !== at.state[node])
            queue.push({ at: next, left: rest })
          if (this.failed || ++this.#searched >= end) return
        }
    }
  }

  /** Checks a step and counts its features. Returns whether a run can continue from it. */
  #visit(point: Point, swarm: Swarm): boolean {
    const { stepper } = this
    this.steps++
    if (stepper.violation(point)) this.failed = point
    const continues = !this.failed && stepper.checker.within(point.state)
    this.#features.of(stepper.space.parts, point, stepper.name((point.last as Step).move), (family, feature) => {
      if (continues && this.#rare.note(family, feature, point, swarm)) this.#found++
    })
    return continues
  }
}
