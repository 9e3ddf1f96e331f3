/** The bounds on the size of a new block, in words. Within them, it is a quarter of the memory in use. */
const block = { least: 2 ** 14, most: 2 ** 21 } as const
const maxSpare = 2

/** An allocator for arrays that are freed in the order of allocation. Separate arrays would keep the garbage collector busy. */
export class Arena {
  bytes = 0
  readonly #blocks: Int32Array[] = []
  readonly #spare: Int32Array[] = []
  /** The number of used words in the last block. */
  #used = 0

  copy(words: Int32Array): Int32Array {
    const last = this.#blocks.at(-1)
    const into = last && this.#used + words.length <= last.length ? last : this.#open(words.length)
    into.set(words, this.#used)
    this.#used += words.length
    return into.subarray(this.#used - words.length, this.#used)
  }

  /** Frees the blocks before the one that contains `oldest`, or all blocks if it is undefined. */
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
