import type { Random } from '../../core/random.ts'
import type { Point } from './stepper.ts'
import type { Swarm } from './swarm.ts'

/** A state that represents a feature, with the odds of the walk that has reached it. */
export interface Kept {
  point: Point
  swarm: Swarm
  /** How often steps have had the feature, and how often walks have begun here. */
  seen: number
  picked: number
}

/** The rarest of this many random features is picked. */
const tournament = 20

/** Counts features, and keeps one state for each. */
export class RareStates {
  readonly #families: { readonly byFeature: Map<number, Kept>; readonly all: Kept[] }[] = []
  readonly #chance: Random

  constructor(chance: Random) {
    this.#chance = chance
  }

  /** Returns whether the feature is new. */
  note(family: number, feature: number, point: Point, swarm: Swarm): boolean {
    this.#families[family] ??= { byFeature: new Map(), all: [] }
    const { byFeature, all } = this.#families[family]
    const known = byFeature.get(feature)
    if (!known) {
      all.push({ point, swarm, seen: 1, picked: 0 })
      byFeature.set(feature, all.at(-1) as Kept)
    } else if (++known.seen < 1000 && this.#chance.chance(point.depth < known.point.depth ? 0.5 : 0.5 / known.seen)) {
      // A shorter run has more steps and more of its budgets left.
      known.point = point
      known.swarm = swarm
    }
    return !known
  }

  pick(): Kept | undefined {
    const families = this.#families.filter(Boolean)
    if (families.length === 0) return undefined
    const { all } = this.#chance.pick(families)
    const best = Array.from({ length: tournament }, () => this.#chance.pick(all)).reduce((a, b) =>
      b.seen + b.picked < a.seen + a.picked ? b : a,
    )
    best.picked++
    return best
  }
}
