import type { Pieces } from '../formats/input/decompressed.ts'

/** The size limit of the cache, for all logs together. */
const mostBytes = 32 * 2 ** 20

/** Wraps sources so that they are read once and then served from memory. A source that does not fit is read again each time. */
export function keeper(): (source: () => Pieces) => () => Pieces {
  let room = mostBytes
  return source => {
    let whole: readonly Uint8Array[] | undefined
    let tried = false
    return async function* () {
      if (whole || tried) return yield* whole ?? source()
      tried = true
      let kept: Uint8Array[] | undefined = []
      let size = 0
      for await (const piece of source()) {
        size += piece.length + 200
        if (size > room) kept = undefined
        // The chunk is copied, because a small one is a view that would keep its whole buffer pool in memory.
        kept?.push(new Uint8Array(piece))
        yield piece
      }
      if (kept) room -= size
      whole = kept
    }
  }
}
