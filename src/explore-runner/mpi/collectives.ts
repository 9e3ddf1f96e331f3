import { type Collective, lengthOf, lostRank, putAll, RankLost, type Ranks } from '../../explore/spread/ranks.ts'
import type { Mpi, RankBuffer, Request } from './library.ts'

/** A waiting rank spins at first, because no sleep is that short. Afterwards it sleeps between tests. */
const [spinMs, maxSleepMs] = [0.05, 10]
/** A sleep lasts this fraction of the time waited so far, which bounds the added latency. */
const sleepFraction = 1 / 4
const sleepCell = new Int32Array(new SharedArrayBuffer(4))

/** Implements the collectives over MPI. `timedOut` decides whether to abandon a wait that has lasted so many milliseconds. */
export function collectivesOf(mpi: Mpi, timedOut: (waited: number) => boolean): Ranks {
  const { rank, size } = mpi
  const [outgoing, incoming] = [reusable(), reusable()]
  let sent = 0

  function* completed(done: Request): Collective<void> {
    const begun = performance.now()
    // Test twice, because one call often only advances the operation.
    while (!done() && !done()) {
      const waited = performance.now() - begun
      if (waited < spinMs) continue
      if (timedOut(waited)) throw new RankLost(lostRank)
      Atomics.wait(sleepCell, 0, 0, Math.min(maxSleepMs, waited * sleepFraction))
      yield
    }
  }

  return {
    rank,
    size,
    sent: () => sent,
    *allGather(numbers) {
      const [own, all] = [Float64Array.from(numbers), new Float64Array(numbers.length * size)]
      yield* completed(mpi.allGather(own, all))
      sent += own.byteLength * (size - 1)
      return Array.from({ length: size }, (_, i) => [...all.subarray(i * own.length, (i + 1) * own.length)])
    },
    *allToAll(pieces) {
      const out = outgoing(Int32Array.from(pieces, some => some.length + lengthOf(some)))
      for (const [to, some] of pieces.entries()) pack(some, out.words, out.starts[to] as number)
      const counts = new Int32Array(size)
      yield* completed(mpi.allToAll(out.counts, counts))
      const into = incoming(counts)
      yield* completed(mpi.allToAllV(out, into))
      sent += 4 * out.counts.reduce((all, one, to) => (to === rank ? all : all + one + 1), 0)
      return [...into.starts].map((at, from) => unpacked(into.words.subarray(at, at + (counts[from] as number))))
    },
  }
}

/** Returns a function that divides one growing buffer among the ranks. */
function reusable(): (counts: Int32Array) => RankBuffer {
  let words = new Int32Array(1024)
  return counts => {
    let end = 0
    const starts = counts.map(count => {
      end += count
      return end - count
    })
    if (end > words.length) words = new Int32Array(2 * end)
    return { words, counts, starts }
  }
}

/** Writes each piece, prefixed with its length. */
function pack(pieces: readonly Int32Array[], words: Int32Array, from: number): void {
  let at = from
  for (const piece of pieces) {
    words[at] = piece.length
    at = putAll([piece], words, at + 1)
  }
}

function unpacked(words: Int32Array): Int32Array[] {
  const pieces: Int32Array[] = []
  for (let at = 0; at < words.length; at += (words[at] as number) + 1)
    pieces.push(words.subarray(at + 1, at + 1 + (words[at] as number)))
  return pieces
}
