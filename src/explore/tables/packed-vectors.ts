/** The position of each field in the words of a state. No field straddles two words. */
interface Layout {
  readonly words: number
  readonly word: Int32Array
  readonly shift: Int32Array
  readonly mask: Int32Array
}

/** States are stored in chunks of 2^14, so that growth copies none of them. */
const chunkBits = 14
const inChunk = (1 << chunkBits) - 1

/** A numbered set of vectors of small ids, each with its parent. A field has as many bits as its ids need, and widens on demand. */
export class PackedVectors {
  count = 0
  readonly #bits: number[]
  #layout: Layout
  /** Holds each state's words, then its parent's index + 1, whose sign bit means that the state is not to be expanded. */
  #chunks: Int32Array[] = []
  /** A hash table with open addressing that holds state indices + 1. */
  #slots = new Int32Array(1 << 10)
  #packed: Int32Array

  constructor(width: number) {
    this.#bits = new Array(width).fill(2)
    this.#layout = layoutOf(this.#bits)
    this.#packed = new Int32Array(this.#layout.words)
  }

  get bytes(): number {
    return this.#slots.byteLength + this.#chunks.length * (this.#chunks[0]?.byteLength ?? 0)
  }

  /** Starts a new vector as a copy of a stored one. */
  load(index: number): void {
    const { words } = this.#layout
    const chunk = this.#chunk(index)
    const from = (index & inChunk) * (words + 1)
    for (let i = 0; i < words; i++) this.#packed[i] = chunk[from + i] as number
  }

  /** Sets a field of the new vector. */
  set(field: number, id: number): void {
    if (id > (this.#layout.mask[field] as number)) this.#widen(field, id)
    const { word, shift, mask } = this.#layout
    const at = word[field] as number
    const by = shift[field] as number
    this.#packed[at] = ((this.#packed[at] as number) & ~((mask[field] as number) << by)) | (id << by)
  }

  /** Returns the index of the new vector, and stores it if it is not present. */
  add(parent: number): number {
    const packed = this.#packed
    const slots = this.#slots
    const { words } = this.#layout
    const mask = slots.length - 1
    let at = hashOf(packed, 0, words) & mask
    for (let stored = slots[at] as number; stored !== 0; stored = slots[at] as number) {
      const chunk = this.#chunks[(stored - 1) >>> chunkBits] as Int32Array
      const from = ((stored - 1) & inChunk) * (words + 1)
      let i = 0
      while (i < words && chunk[from + i] === packed[i]) i++
      if (i === words) return stored - 1
      at = (at + 1) & mask
    }
    const index = this.count++
    if ((index & inChunk) === 0) this.#chunks.push(new Int32Array((words + 1) << chunkBits))
    const chunk = this.#chunks[index >>> chunkBits] as Int32Array
    const from = (index & inChunk) * (words + 1)
    for (let i = 0; i < words; i++) chunk[from + i] = packed[i] as number
    chunk[from + words] = parent + 1
    slots[at] = index + 1
    if (2 * this.count > slots.length) this.#index(2 * slots.length)
    return index
  }

  read(index: number, into: Int32Array): Int32Array {
    const layout = this.#layout
    return unpack(layout, this.#chunk(index), (index & inChunk) * (layout.words + 1), into)
  }

  parent(index: number): number {
    return ((this.#chunk(index)[this.#last(index)] as number) & 0x7fff_ffff) - 1
  }

  ended(index: number): boolean {
    return (this.#chunk(index)[this.#last(index)] as number) < 0
  }

  end(index: number): void {
    this.#chunk(index)[this.#last(index)] = (this.parent(index) + 1) | (1 << 31)
  }

  #chunk(index: number): Int32Array {
    return this.#chunks[index >>> chunkBits] as Int32Array
  }

  #last(index: number): number {
    const { words } = this.#layout
    return (index & inChunk) * (words + 1) + words
  }

  /** Widens a field to hold `id`. A field with many values is likely to grow further, so it gets two spare bits. */
  #widen(field: number, id: number): void {
    const old = this.#layout
    this.#bits[field] = Math.min(31, 32 - Math.clz32(id) + (id < 8 ? 0 : 2))
    const layout = layoutOf(this.#bits)
    const one = new Int32Array(this.#bits.length)
    for (const [c, chunk] of this.#chunks.entries()) {
      const wider = layout.words === old.words ? chunk : new Int32Array((layout.words + 1) << chunkBits)
      const stored = Math.min(inChunk + 1, this.count - (c << chunkBits))
      for (let i = 0; i < stored; i++) {
        const [from, to] = [i * (old.words + 1), i * (layout.words + 1)]
        pack(layout, unpack(old, chunk, from, one), wider, to)
        wider[to + layout.words] = chunk[from + old.words] as number
      }
      this.#chunks[c] = wider
    }
    this.#layout = layout
    this.#index(this.#slots.length)
    unpack(old, this.#packed, 0, one)
    this.#packed = new Int32Array(layout.words)
    pack(layout, one, this.#packed, 0)
  }

  #index(size: number): void {
    const slots = new Int32Array(size)
    const { words } = this.#layout
    for (let index = 0; index < this.count; index++) {
      let at = hashOf(this.#chunk(index), (index & inChunk) * (words + 1), words) & (size - 1)
      while (slots[at] !== 0) at = (at + 1) & (size - 1)
      slots[at] = index + 1
    }
    this.#slots = slots
  }
}

function layoutOf(bits: readonly number[]): Layout {
  const [word, shift] = [new Int32Array(bits.length), new Int32Array(bits.length)]
  let [at, used] = [0, 0]
  for (const [i, size] of bits.entries()) {
    if (used + size > 32) [at, used] = [at + 1, 0]
    word[i] = at
    shift[i] = used
    used += size
  }
  return { words: at + 1, word, shift, mask: Int32Array.from(bits, size => 2 ** size - 1) }
}

function pack({ word, shift }: Layout, vector: Int32Array, into: Int32Array, at: number): void {
  let sum = 0
  for (let i = 0; i < vector.length; i++) {
    const id = vector[i] as number
    const by = shift[i] as number
    sum = by === 0 ? id : sum | (id << by)
    into[at + (word[i] as number)] = sum
  }
}

function unpack({ word, shift, mask }: Layout, words: Int32Array, at: number, into: Int32Array): Int32Array {
  for (let i = 0; i < into.length; i++)
    into[i] = ((words[at + (word[i] as number)] as number) >>> (shift[i] as number)) & (mask[i] as number)
  return into
}

function hashOf(words: Int32Array, from: number, count: number): number {
  let h = 0
  for (let i = 0; i < count; i++) {
    h = Math.imul(h ^ (words[from + i] as number), 0x9e3779b1)
    h ^= h >>> 15
  }
  h = Math.imul(h, 0x2c1b3c6d)
  return h ^ (h >>> 16)
}
