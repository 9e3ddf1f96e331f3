import { nextRound, round } from '../packed/rounds.ts'

/** Rounds that are expanded together. */
export interface Batch {
  readonly from: number
  readonly to: number
  readonly rounds: number
}

/** At most so many rounds for each rank: the successors of more would not stay in the cache. */
const roundsPerRank = 2
/** A rank's part of a full batch. */
export const statesEach = roundsPerRank * round.most

/**
 * Ranks go through the very rounds of a single process, since ids depend on them. One round is too little work for many
 * ranks, so several are tried as one batch. That comes to the same unless something happens between them: then the batch is
 * given up, and the round is found by bisection.
 */
export class Batches {
  readonly #maxRounds: number
  /** How many states the next round has, and how many rounds the next batch. */
  #size: number = round.least
  #rounds = 1
  /** Before this state lies a round that has to be taken alone. */
  #suspect = 0

  constructor(ranks: number) {
    this.#maxRounds = roundsPerRank * ranks
  }

  next(from: number, end: number): Batch {
    let [to, rounds] = [from, 0]
    for (let size = this.#size; rounds < this.#rounds && to < end; size = nextRound(size, false)) {
      to = Math.min(end, to + size)
      rounds++
    }
    return { from, to, rounds }
  }

  giveUp({ to, rounds }: Batch): void {
    this.#suspect = to
    this.#rounds = Math.floor(rounds / 2)
  }

  done({ to, rounds }: Batch, missed: boolean): void {
    for (let i = 0; i < rounds; i++) this.#size = nextRound(this.#size, missed)
    if (missed) [this.#rounds, this.#suspect] = [1, 0]
    else this.#rounds = to < this.#suspect ? Math.ceil(rounds / 2) : Math.min(this.#maxRounds, 2 * this.#rounds)
  }
}
