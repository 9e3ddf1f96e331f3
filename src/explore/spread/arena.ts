/** In words: a block has a quarter of what is in use, within these bounds. */
const block = { least: 2 ** 14, most: 2 ** 21 } as const
const maxSpare = 2

/** Room for arrays that are given back in the order in which they came. An array each would keep the garbage collector running. */
export class Arena {
  bytes = 0
  readonly #blocks: Int32Array[] = []
  readonly #spare: Int32Array[] = []
  /** Of the last block. */
  #used = 0

  copy(words: Int32Array): Int32Array {
    const last = this.#blocks.at(-1)
    const into = last && this.#used + words.length <= last.length ? last : this.#open(words.length)
    into.set(words, this.#used)
    this.#used += words.length
    return into.subarray(this.#used - words.length, this.#used)
  }

  /** All arrays before this one are given back; without one, all. */
  keepFrom(oldest: Int32Array | undefined): void {
    while (this.#blocks[0] && this.#blocks[0].buffer !== oldest?.buffer) {
      const free = this.#blocks.shift() as Int32Array
      this.bytes -= free.byteLength
      if (this.#spare.length < maxSpare) this.#spare.push(free)
    }
  }

  #open(least: number): Int32Array {
    const spare = this.#spare.pop()
    const size = Math.max(2 * least, block.least, Math.min(block.most, Math.floor(this.bytes / 16)))
    const opened = spare && spare.length >= least ? spare : new Int32Array(size)
    this.#blocks.push(opened)
    this.bytes += opened.byteLength
    this.#used = 0
    return opened
  }
}
