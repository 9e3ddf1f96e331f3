import { getOrCompute, Interner, PairTable } from '../tables/pairs.ts'

export type Transport = 'datagram' | 'soup' | 'stream'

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

interface Inbox {
  /** The letters in canonical order. In a stream they are ordered by sender, and then in the order sent. */
  readonly contents: readonly number[]
  /** The distinct letters that can be removed next. */
  readonly choices: readonly number[]
}

/**
 * Interns the messages in flight to one node; id 0 is the empty inbox. An inbox is a multiset for `datagram`, a set for `soup`, and a
 * FIFO queue per sender for `stream`. Its elements are letters: integers that encode an input id and its remaining delay.
 */
export class Inboxes {
  readonly #transport: Transport
  readonly #inputs: Inputs
  readonly #delay: Delay
  readonly #bounded: boolean
  readonly #known = new Interner<Inbox>()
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
    return this.#known.size
  }

  get bytes(): number {
    const tables = [this.#added, this.#removed, this.#broken, this.#aged]
    return tables.reduce((sum, one) => sum + one.bytes, 2 * this.#known.bytes)
  }

  /** The distinct letters that can be removed next, in an order that does not depend on the search so far. */
  choices(inbox: number): readonly number[] {
    return this.#known.at(inbox).choices
  }

  contents(inbox: number): readonly number[] {
    return this.#known.at(inbox).contents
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

  /** The id of the inbox with these letters in canonical order. In a stream, each sender's letters keep their order. */
  arranged(letters: readonly number[]): number {
    return this.#id(letters.reduce<number[]>((all, one) => this.#with(all, one), []))
  }

  /** The contents of all interned inboxes, by id. */
  get all(): (readonly number[])[] {
    return [...Array(this.#known.size).keys()].map(id => this.contents(id))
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

  /** Inserts a letter at its canonical position, behind equal ones. In a stream only the senders are compared. */
  #with(now: readonly number[], letter: number): number[] {
    const after = (other: number) =>
      this.#transport === 'stream'
        ? this.#sender(other) > this.#sender(letter)
        : (this.#inputs.order(this.input(other), this.input(letter)) || other - letter) > 0
    const place = now.findIndex(after)
    return now.toSpliced(place < 0 ? now.length : place, 0, letter)
  }

  #id(contents: readonly number[]): number {
    const first = (letter: number, i: number): boolean => {
      if (i === 0) return true
      const before = contents[i - 1] as number
      return this.#transport === 'stream' ? this.#sender(before) !== this.#sender(letter) : before !== letter
    }
    return this.#known.id(contents.join(), () => ({ contents, choices: contents.filter(first) }))
  }
}
