import { maxNotes } from '../packed/macros.ts'
import { nextRound, round } from '../packed/rounds.ts'

/** Rounds that are expanded together. */
export interface Batch {
  readonly from: number
  readonly to: number
  readonly rounds: number
}

/** The successors of more rounds per rank would not fit in the CPU cache. */
const roundsPerRank = 2

/**
 * Chooses the batches. Ranks must follow exactly the rounds of a single process, because ids depend on them. One round is too little
 * work for many ranks, so several are expanded speculatively as one batch. That is equivalent unless a round has a cache miss, an
 * event to report or reaches the state limit. The batch is then abandoned, and that round is found by bisection.
 */
export class Batches {
  readonly #maxRounds: number
  /** The number of states in the next round, and of rounds in the next batch. */
  #size: number = round.least
  #rounds = 1
  /** Some round before this state has to be expanded on its own. */
  #suspect = 0

  constructor(ranks: number) {
    this.#maxRounds = roundsPerRank * ranks
  }

  next(from: number, end: number): Batch {
    let [to, rounds] = [from, 0]
    for (let size = this.#size; rounds < this.#rounds && to < end; size = nextRound(size, false, to)) {
      to = Math.min(end, to + size)
      rounds++
    }
    return { from, to, rounds }
  }

  giveUp({ to, rounds }: Batch): void {
    this.#suspect = to
    this.#rounds = Math.floor(rounds / 2)
  }

  /** `mostMisses` is the largest number of cache misses in one pass. */
  done({ from, to, rounds }: Batch, mostMisses: number): void {
    for (let expanded = from; expanded < to;) {
      expanded = Math.min(to, expanded + this.#size)
      this.#size = nextRound(this.#size, mostMisses >= maxNotes, expanded)
    }
    if (mostMisses > 0) [this.#rounds, this.#suspect] = [1, 0]
    else this.#rounds = to < this.#suspect ? Math.ceil(rounds / 2) : Math.min(this.#maxRounds, 2 * this.#rounds)
  }
}
