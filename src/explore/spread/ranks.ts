/** An operation that all ranks perform together. It yields while it waits for the others. */
export type Collective<T> = Generator<undefined, T>

/** The collectives that a search needs. All ranks call them in the same order. */
export interface Ranks {
  readonly rank: number
  readonly size: number
  /** Every rank contributes equally many numbers, and receives those of each rank. */
  readonly allGather: (numbers: readonly number[]) => Collective<readonly (readonly number[])[]>
  /** Sends `pieces[r]` to rank `r`, and returns the pieces from each rank. They are valid until the next `allToAll`. */
  readonly allToAll: (pieces: readonly (readonly Int32Array[])[]) => Collective<readonly (readonly Int32Array[])[]>
  /** Bytes that this rank has sent to others. */
  readonly sent: () => number
}

/** The name under which an unresponsive rank is reported as a limit. */
export const lostRank = 'a lost rank'

/** Thrown by a collective that can never complete. The search reports the message as the limit that ended it. */
export class RankLost extends Error {}

/** The collectives of a single rank, for resuming a distributed checkpoint without MPI. */
export const single: Ranks = {
  rank: 0,
  size: 1,
  *allGather(numbers) {
    yield
    return [numbers]
  },
  *allToAll(pieces) {
    yield
    return pieces.map(some => some.map(one => one.slice()))
  },
  sent: () => 0,
}

/** Concatenates the words of all ranks. */
export function* gatherWords(ranks: Ranks, words: Int32Array): Collective<Int32Array> {
  const all = yield* ranks.allToAll(Array.from({ length: ranks.size }, () => [words]))
  return joined(all.flat())
}

/** Concatenates the items of all ranks in rank order. They are sent as JSON. */
export function* gatherItems<T>(ranks: Ranks, items: readonly T[]): Collective<T[]> {
  const bytes = new TextEncoder().encode(items.map(one => `${JSON.stringify(one)},`).join(''))
  const padded = new Uint8Array(Math.ceil(bytes.length / 4) * 4).fill(' '.charCodeAt(0))
  padded.set(bytes)
  const all = yield* gatherWords(ranks, new Int32Array(padded.buffer))
  return JSON.parse(`[${new TextDecoder().decode(all).trimEnd().slice(0, -1)}]`) as T[]
}

/** Gathers named numbers, and returns each name's values by rank. */
export function* gatherNamed<K extends string>(ranks: Ranks, own: Record<K, number>): Collective<Record<K, number[]>> {
  const all = yield* ranks.allGather(Object.values(own))
  const columns = Object.keys(own).map((name, i) => [name, all.map(one => one[i])])
  return Object.fromEntries(columns)
}

export function joined(pieces: readonly Int32Array[]): Int32Array {
  const all = new Int32Array(lengthOf(pieces))
  putAll(pieces, all, 0)
  return all
}

/** Copies the pieces consecutively into `words` from `at`, and returns the end address. */
export function putAll(pieces: readonly Int32Array[], words: Int32Array, at: number): number {
  let end = at
  for (const piece of pieces) {
    words.set(piece, end)
    end += piece.length
  }
  return end
}

export function lengthOf(pieces: readonly Int32Array[]): number {
  return pieces.reduce((all, one) => all + one.length, 0)
}

export function sum(numbers: readonly number[]): number {
  return numbers.reduce((all, one) => all + one, 0)
}
