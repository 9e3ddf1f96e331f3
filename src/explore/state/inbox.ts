import { keepsOrder } from '../../lang/typed.ts'
import { getOrCompute, PairTable } from '../tables/pairs.ts'
import { Sequences } from '../tables/sequences.ts'

export type Transport = 'datagram' | 'soup' | 'fifo' | 'stream'

/** The sender of each input, and a total order of inputs. */
interface Inputs {
  readonly sender: (input: number) => number
  readonly order: (a: number, b: number) => number
}

/** The minimum and maximum message delay, in ticks. */
interface Delay {
  readonly least: number
  readonly most: number
}

/** How a connection broke: its sender went down (`ended`), or the link was cut, possibly after the sender went down. */
export type Breakage = 'ended' | 'cut' | 'cut after its end'
const breakages: readonly Breakage[] = ['ended', 'cut', 'cut after its end']

/**
 * Interns the messages in flight to one node; id 0 is the empty inbox. An inbox is a multiset for `datagram`, a set for `soup`, and a
 * FIFO queue per sender for `fifo` and `stream`. Its elements are letters: integers that encode an input id and its remaining delay.
 */
export class Inboxes {
  readonly #transport: Transport
  readonly #inputs: Inputs
  readonly #delay: Delay
  readonly #bounded: boolean
  readonly #known = new Sequences()
  readonly #choices: (readonly number[] | undefined)[] = []
  readonly #order = new PairTable()
  readonly #added = new PairTable()
  readonly #removed = new PairTable()
  readonly #broken = new PairTable()
  readonly #aged = new PairTable()

  constructor(transport: Transport, inputs: Inputs, delay?: Delay) {
    this.#transport = transport
    this.#inputs = inputs
    this.#delay = delay ?? { least: 0, most: 0 }
    this.#bounded = delay !== undefined
    this.#id([])
  }

  get size(): number {
    return this.#known.all.length
  }

  get bytes(): number {
    const tables = [this.#added, this.#removed, this.#broken, this.#aged, this.#order]
    return tables.reduce((sum, one) => sum + one.bytes, 2 * this.#known.bytes)
  }

  /** The distinct letters that can be removed next, in an order that does not depend on the search so far. */
  choices(inbox: number): readonly number[] {
    return this.#choices[inbox] ?? this.#findChoices(inbox)
  }

  #findChoices(inbox: number): readonly number[] {
    const contents = this.contents(inbox)
    const isQueue = keepsOrder(this.#transport)
    const choices = contents.filter((letter, i) => {
      if (i === 0) return true
      const before = contents[i - 1] as number
      return isQueue ? this.#sender(before) !== this.#sender(letter) : before !== letter
    })
    this.#choices[inbox] = choices.length === contents.length ? contents : choices.slice()
    return choices
  }

  /** The letters in canonical order. In a queue they are ordered by sender, and then in the order sent. */
  contents(inbox: number): readonly number[] {
    return this.#known.all[inbox] as readonly number[]
  }

  /** The input id of a letter. */
  input(letter: number): number {
    return Math.floor(letter / (this.#delay.most + 1))
  }

  /** Whether the minimum delay of a letter has passed. */
  arrived(letter: number): boolean {
    return letter % (this.#delay.most + 1) <= this.#delay.most - this.#delay.least
  }

  /** The number of ticks for which a letter may still be in flight. */
  rest(letter: number): number {
    return letter % (this.#delay.most + 1)
  }
  letter(input: number, rest: number): number {
    return input * (this.#delay.most + 1) + rest
  }

  /** The id of the inbox with these letters in canonical order. It sorts the array, and keeps it. In a queue, each sender's letters keep their order. */
  arranged(letters: number[]): number {
    for (let i = 1; i < letters.length; i++) {
      const letter = letters[i] as number
      let place = i
      for (; place > 0 && this.#follows(letters[place - 1] as number, letter); place--)
        letters[place] = letters[place - 1] as number
      letters[place] = letter
    }
    return this.#id(letters)
  }

  /** The contents of all interned inboxes, by id. */
  get all(): (readonly number[])[] {
    return [...this.#known.all]
  }
  /** The id of these contents. */
  adopt(contents: readonly number[]): number {
    return this.#id(contents)
  }

  add(inbox: number, input: number): number {
    const known = this.#added.get(inbox, input)
    if (known >= 0) return known
    const letter = this.letter(input, this.#delay.most)
    const now = this.contents(inbox)
    const next = this.#transport === 'soup' && now.includes(letter) ? inbox : this.#id(this.#with(now, letter))
    this.#added.set(inbox, input, next)
    return next
  }

  /** The inbox without one letter, which is one of its choices. */
  remove(inbox: number, letter: number): number {
    const known = this.#removed.get(inbox, letter)
    if (known >= 0) return known
    const now = this.contents(inbox)
    const next = this.#id(now.toSpliced(now.indexOf(letter), 1))
    this.#removed.set(inbox, letter, next)
    return next
  }

  /**
   * Breaks the connection from a sender. A cut loses the sender's messages in flight. The input `notice` (-1 if the node handles none)
   * is queued behind the remaining ones, but never twice in a row, and not for a sender that had already gone down.
   */
  break(inbox: number, sender: number, notice: number, how: Breakage): number {
    return getOrCompute(this.#broken, inbox, breakages.length * sender + breakages.indexOf(how), () => {
      const isNotice = (letter: number) => notice >= 0 && this.input(letter) === notice
      const now = this.contents(inbox)
      const first = now.findIndex(isNotice)
      const left = how === 'ended' ? now : now.filter((one, i) => i === first || this.#sender(one) !== sender)
      const last = left.findLast(one => this.#sender(one) === sender)
      const next = this.#id(left)
      return notice < 0 || how === 'cut after its end' || (last !== undefined && isNotice(last))
        ? next
        : this.add(next, notice)
    })
  }

  /**
   * Advances an inbox by one tick. An overdue letter is dropped if `lost` is true of it, and waits if the node is paused. Otherwise it
   * must be delivered before time passes, and the result is -1. `shape` identifies the connectivity, as a cache key.
   */
  age(inbox: number, shape: number, paused: boolean, lost: (input: number) => boolean): number {
    if (!this.#bounded) return inbox
    const aged = getOrCompute(this.#aged, inbox, 2 * shape + Number(paused), () => {
      const next: number[] = []
      for (const letter of this.contents(inbox)) {
        const due = letter % (this.#delay.most + 1) === 0
        if (!due) next.push(letter - 1)
        else if (lost(this.input(letter))) continue
        else if (paused) next.push(letter)
        else return 0
      }
      return 1 + this.#id(this.#transport === 'soup' ? next.filter((one, i) => next.indexOf(one) === i) : next)
    })
    return aged - 1
  }

  #sender(letter: number): number {
    return this.#inputs.sender(this.input(letter))
  }

  /** Inserts a letter at its canonical position, behind equal ones. */
  #with(now: readonly number[], letter: number): number[] {
    let place = now.length
    while (place > 0 && this.#follows(now[place - 1] as number, letter)) place--
    return now.toSpliced(place, 0, letter)
  }

  /** Whether one letter stands behind another in the canonical order. In a queue only the senders are compared. */
  #follows(letter: number, other: number): boolean {
    const known = this.#order.get(letter, other)
    if (known >= 0) return known === 1
    const order = keepsOrder(this.#transport)
      ? this.#sender(letter) - this.#sender(other)
      : this.#inputs.order(this.input(letter), this.input(other)) || letter - other
    this.#order.set(letter, other, order > 0 ? 1 : 0)
    return order > 0
  }

  #id(contents: readonly number[]): number {
    const id = this.#known.id(contents)
    if (id === this.#choices.length) this.#choices.push(undefined)
    return id
  }
}
