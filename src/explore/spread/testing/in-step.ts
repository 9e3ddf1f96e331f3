import { range } from '../../packed/macros.ts'
import { type Collective, lengthOf, RankLost, type Ranks } from '../ranks.ts'

/** Runs `size` ranks in turn in one thread, and returns their results. A rank that ends is lost to those that wait for it. */
export function runRanksInTurn<T>(size: number, work: (ranks: Ranks) => Generator<unknown, T>): T[] {
  const results = new Map<number, T>()
  let open = { kind: '', given: new Map<number, unknown>() }
  function* meet<V>(rank: number, kind: string, value: V): Collective<V[]> {
    const { given } = open
    open.kind ||= kind
    if (open.kind !== kind) throw new Error(`rank ${rank} calls ${kind}, others ${open.kind}`)
    given.set(rank, value)
    if (given.size === size) open = { kind: '', given: new Map() }
    while (given.size < size) {
      if (results.size > 0) throw new RankLost('a lost rank')
      yield
    }
    return range(size).map(from => given.get(from) as V)
  }
  const ranksOf = (rank: number): Ranks => {
    let sent = 0
    let received: Int32Array[][] = []
    return {
      rank,
      size,
      sent: () => sent,
      allGather: numbers => meet(rank, `allGather of ${numbers.length}`, numbers),
      *allToAll(pieces) {
        sent += 4 * lengthOf(pieces.filter((_, to) => to !== rank).flat())
        const copies = pieces.map(some => some.map(one => one.slice()))
        // Overwrite the previous result, as MPI's reused buffer would.
        for (const piece of received.flat()) piece.fill(-1)
        received = (yield* meet(rank, 'allToAll', copies)).map(from => from[rank] as Int32Array[])
        return received
      },
    }
  }
  const running = range(size).map(rank => work(ranksOf(rank)))
  while (results.size < size)
    for (const [rank, one] of running.entries()) {
      const next = results.has(rank) ? undefined : one.next()
      if (next?.done) results.set(rank, next.value)
    }
  return range(size).map(rank => results.get(rank) as T)
}
