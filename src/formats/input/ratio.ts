import { maxCompressionRatio } from '../packed.ts'

/** Bytes that may be decompressed at any ratio: a log that repeats one line shrinks ten thousand times. */
export const ratioAllowance: number = 256 * 2 ** 20

/** A shorter line takes about as long to read as one of this length. */
const minLineBytes = 64

/** The cost of reading some data, in bytes: its length, or more if its lines are very short. */
export function costOf(piece: Uint8Array): number {
  const bytes = Buffer.from(piece.buffer, piece.byteOffset, piece.byteLength)
  return Math.max(bytes.length, minLineBytes * Math.max(countOf(10, bytes), countOf(13, bytes)))
}

function countOf(byte: number, bytes: Buffer): number {
  let count = 0
  for (let at = bytes.indexOf(byte); at >= 0; at = bytes.indexOf(byte, at + 1)) count++
  return count
}

/** Keeps decompressed data in proportion to the files on disk. All levels of a nested archive share one limit. */
export class RatioLimit {
  #left: number

  constructor(allowance: number) {
    this.#left = allowance
  }

  /** Raises the limit for a file of this size on disk. */
  credit(bytes: number): void {
    this.#left += bytes * maxCompressionRatio
  }

  /** Throws at the limit. No debt remains, so the next file is read on its own credit. */
  charge(cost: number): void {
    this.#left -= cost
    if (this.#left >= 0) return
    this.#left = 0
    throw new Error(`the limit of the compression ratio, ${maxCompressionRatio} to 1, is reached: decompress it first`)
  }

  async *charging(pieces: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
    for await (const piece of pieces) {
      this.charge(costOf(piece))
      yield piece
    }
  }
}
