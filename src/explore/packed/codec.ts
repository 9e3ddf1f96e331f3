import type { Inboxes } from '../state/inbox.ts'
import type { Parts } from '../state/parts.ts'
import { type Layout, Overflow } from './layout.ts'
import { netWords } from './macros.ts'

/** The meaning of a message bit: the receiving node, and the id of the message among that node's inputs. */
export interface Message {
  readonly to: number
  readonly input: number
}

/** Converts global states between packed words and tuples of ids (`Parts`). */
export class Codec {
  readonly layout: Layout
  readonly #parts: Parts
  /** Indexed by bit position in the state. */
  readonly messages: (Message | undefined)[] = []
  readonly #bits: Map<number, number>[]
  #free: number[] = []
  /** Called whenever a message is assigned a bit. */
  onMessage: (bit: number, message: Message) => void = () => {}
  /** The word, shift and mask of each field. Reading them from the layout's records would take most of the time of `encode`. */
  readonly #places: Int32Array
  readonly #inboxBits = new Map<number, readonly number[]>()

  constructor(parts: Parts, layout: Layout) {
    this.#parts = parts
    this.layout = layout
    this.#places = Int32Array.from(layout.fields.flatMap(({ word, shift, mask }) => [word, shift, mask]))
    this.#bits = parts.locals.map(() => new Map())
    this.#free = netWords(layout).flatMap(word =>
      [...Array(32).keys()].filter(bit => (((layout.net?.[word] ?? 0) >>> bit) & 1) === 1).map(bit => word * 32 + bit),
    )
  }

  /** The number of messages that have a bit. */
  get used(): number {
    return this.#bits.reduce((sum, one) => sum + one.size, 0)
  }

  /** Returns the bit of a message, and assigns one on first use. */
  bit(to: number, input: number): number {
    const own = this.#bits[to] as Map<number, number>
    const known = own.get(input)
    if (known !== undefined) return known
    const bit = this.#free.shift()
    if (bit === undefined) throw new Overflow('messages')
    own.set(input, bit)
    this.messages[bit] = { to, input }
    this.onMessage(bit, { to, input })
    return bit
  }

  /** Restores the codec of a saved search. `messages` is indexed by bit. */
  static restored(parts: Parts, layout: Layout, messages: readonly (Message | null)[]): Codec {
    const codec = new Codec(parts, layout)
    for (const [bit, message] of messages.entries()) if (message) codec.#adopt(bit, message)
    return codec
  }

  /** Assigns a bit to every known message, in an order that does not depend on the stored states. */
  assignAll(): void {
    for (const [to, { inputs }] of this.#parts.locals.entries())
      for (let input = 0; input < inputs.size; input++)
        if (inputs.at(input).input.kind === 'message') this.bit(to, input)
  }

  #adopt(bit: number, { to, input }: Message): void {
    this.#bits[to]?.set(input, bit)
    this.messages[bit] = { to, input }
    this.#free = this.#free.filter(one => one !== bit)
  }

  /** Packs a tuple into `words`, starting at `at`. */
  encode(state: Int32Array, words: Int32Array, at: number): void {
    const { layout } = this
    const places = this.#places
    words[at] = 1
    for (let k = 1; k < layout.words; k++) words[at + k] = 0
    const { inboxAt, inboxes } = this.#parts
    for (let i = 0; i < state.length; i++) {
      const value = state[i] as number
      const to = at + (places[3 * i] as number)
      if ((value & ~(places[3 * i + 2] as number)) === 0)
        words[to] = (words[to] as number) | (value << (places[3 * i + 1] as number))
      else if (!layout.net || i < inboxAt || i >= inboxAt + inboxes.length) throw new Overflow(`field ${i}`)
    }
    if (!layout.net) return
    for (let to = 0; to < inboxes.length; to++)
      for (const bit of this.#bitsOf(to, state[inboxAt + to] as number))
        words[at + (bit >>> 5)] = (words[at + (bit >>> 5)] as number) | (1 << (bit & 31))
  }

  /** Decodes the fields only, and ignores message bits. */
  decodeFields(words: Int32Array, at: number, state: Int32Array): Int32Array {
    for (let i = 0; i < state.length; i++) state[i] = this.field(words, at, i)
    return state
  }

  decode(words: Int32Array, at: number, state: Int32Array): Int32Array {
    const { layout } = this
    const { inboxAt, inboxes } = this.#parts
    this.decodeFields(words, at, state)
    if (!layout.net) return state
    for (let to = 0; to < inboxes.length; to++) state[inboxAt + to] = 0
    for (let word = 0; word < layout.words; word++)
      for (let left = (words[at + word] as number) & (layout.net[word] as number); left !== 0; left &= left - 1) {
        const bit = word * 32 + (31 - Math.clz32(left & -left))
        const { to, input } = this.messages[bit] as Message
        state[inboxAt + to] = (inboxes[to] as Inboxes).add(state[inboxAt + to] as number, input)
      }
    return state
  }

  field(words: Int32Array, at: number, i: number): number {
    const places = this.#places
    const word = words[at + (places[3 * i] as number)] as number
    return (word >>> (places[3 * i + 1] as number)) & (places[3 * i + 2] as number)
  }

  #bitsOf(to: number, inbox: number): readonly number[] {
    const key = to * 2 ** 32 + inbox
    const known = this.#inboxBits.get(key)
    if (known) return known
    const bits = (this.#parts.inboxes[to] as Inboxes).contents(inbox).map(input => this.bit(to, input))
    this.#inboxBits.set(key, bits)
    return bits
  }
}
