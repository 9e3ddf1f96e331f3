import type { SequencedMessage } from '../../../gen/totem/types.ts'
import type { Named } from '../../../src/core/machine.ts'
import { key } from '../../../src/core/value.ts'
import { valueMask } from '../../../src/trace/masks/values.ts'
import type { Traffic } from './judgement.ts'
import type { Stretch } from './stretch.ts'

/** All messages with one content. Times are on the shared clock. */
interface Copies {
  readonly first: number
  last: number
  /** The stretch that sent the first one. A later one may have another clock. */
  readonly origin: Stretch
  /** The times of the first and the last one by the sender's own clock. */
  readonly firstOwn: number
  lastOwn: number
  /** The position of the first one among the messages of the link. */
  readonly position: number
  /** On an ordered link: the positions of those that have neither arrived nor been overtaken. */
  readonly waiting: number[] | undefined
  sent: number
  received: number
  /** Those that were sent while the receiver was being recorded, and are not counted yet. */
  expected: number
  /** Receipts that count as duplicates, and the time of the last. Only clocks order equal messages, so their sends may yet follow. */
  surplus: number
  surplusAt: number
}

/** The lowest apparent latency within some time. It is the real latency plus the offset between the two clocks. */
interface Latency {
  readonly time: number
  least: number
  samples: number
}

/** A generation of messages has at least this size and age before the one before it is forgotten. */
const generation = { size: 2048, ms: 5 * 60_000 }
/** A message that is younger when its receiver's trace ends does not count as lost. */
export const inFlightMs = 2000
const longestDelayMs = 60_000
const skewMs = 10

/** The messages from one node to another, by their hashes. */
export class Link {
  readonly #traffic: Traffic
  readonly #isOrdered: boolean
  readonly #lateMs: number
  #young = new Map<number, Copies>()
  #old = new Map<number, Copies>()
  #youngSince = -Infinity
  #positions = 0
  #reached = -1
  /** Different messages of the sender's current stretch that have arrived, and when the first and the last of them were sent. */
  #arrived = { count: 0, from: 0, until: 0, position: 0 }
  #firstLatency: Latency | undefined
  #latency: Latency | undefined
  /** Whether a message has compared the clocks of the current stretches of both nodes. */
  isMeasured = false

  /** `isDistant`: the link connects sites, between which a datagram may be delayed for much longer. */
  constructor(traffic: Traffic, isOrdered: boolean, isDistant: boolean) {
    this.#lateMs = isDistant ? longestDelayMs : inFlightMs
    this.#traffic = traffic
    this.#isOrdered = isOrdered
  }

  /** Whether so many of the sender's recorded messages have arrived that none from before its stretch can follow. */
  get isEstablished(): boolean {
    const { count, from, until } = this.#arrived
    return (count >= 8 && until - from >= this.#lateMs) || (count >= 2 && until - from >= longestDelayMs)
  }

  /** Whether receipts are matched with their own sends, and not merely with later ones of the same content. */
  get isMatched(): boolean {
    return this.#arrived.count >= 4
  }

  wasSent(message: number): boolean {
    return this.#find(message) !== undefined
  }

  canArrive(message: number): boolean {
    const copies = this.#find(message)
    return copies !== undefined && (!copies.waiting || (copies.waiting.at(-1) ?? -1) > this.#reached)
  }

  send(message: number, sender: Stretch, isExpected: boolean): void {
    const [time, own] = [sender.time + sender.offset, sender.time]
    const position = this.#positions++
    const waiting = this.#isOrdered ? [] : undefined
    const copies: Copies = this.#find(message) ?? {
      first: time,
      last: time,
      origin: sender,
      firstOwn: own,
      lastOwn: own,
      position,
      waiting,
      sent: 0,
      received: 0,
      expected: 0,
      surplus: 0,
      surplusAt: 0,
    }
    this.#old.delete(message)
    this.#young.set(message, copies)
    copies.waiting?.push(position)
    copies.last = time
    copies.lastOwn = own
    copies.sent++
    if (copies.surplus > 0 && time <= copies.surplusAt + skewMs) {
      copies.surplus--
      copies.received++
      this.#traffic.duplicated = Math.max(0, this.#traffic.duplicated - 1)
    } else if (isExpected) copies.expected++
  }

  /** Returns when the message was sent, if this is its first receipt. `isWhole`: no unrecorded copy can arrive. */
  receive(
    message: number,
    time: number,
    own: number,
    isWhole: boolean,
  ): Pick<Copies, 'first' | 'firstOwn' | 'origin'> | undefined {
    const copies = this.#find(message) as Copies
    if (copies.received >= copies.sent) {
      if (!isWhole) return undefined
      this.#traffic.duplicated++
      copies.surplus++
      copies.surplusAt = time
      return undefined
    }
    this.#traffic.messages++
    copies.expected = Math.max(0, copies.expected - 1)
    this.#advance(copies)
    this.#measure(own, own - copies.lastOwn)
    if (copies.received++ > 0 || copies.position < this.#arrived.position) return undefined
    if (this.#arrived.count++ === 0) this.#arrived.from = copies.first
    this.#arrived.until = copies.first
    return copies
  }

  /** Bounds the memory. `reached` is the time up to which the receiver has read its socket. */
  forgetOld(time: number, reached: number): void {
    if (this.#young.size < generation.size || Math.min(time, reached) - this.#youngSince < generation.ms) return
    for (const copies of this.#old.values()) this.#traffic.lost += copies.expected
    this.#old = this.#young
    this.#young = new Map()
    this.#youngSince = time
  }

  senderBegins(): void {
    this.#arrived = { count: 0, from: 0, until: 0, position: this.#positions }
    this.#firstLatency = this.#latency = undefined
    this.isMeasured = false
  }

  /** Counts as lost what was sent well before this time, and has not arrived. */
  receiverEnds(time: number): void {
    for (const copies of [...this.#old.values(), ...this.#young.values()]) {
      if (copies.last < time - inFlightMs) this.#traffic.lost += copies.expected
      copies.expected = 0
    }
    this.#firstLatency = this.#latency = undefined
    this.isMeasured = false
  }

  #find(message: number): Copies | undefined {
    return this.#young.get(message) ?? this.#old.get(message)
  }

  #advance({ waiting, position, sent }: Copies): void {
    if (waiting)
      this.#reached = waiting.splice(0, waiting.findIndex(one => one > this.#reached) + 1).at(-1) ?? this.#reached
    else if (position > this.#reached) this.#reached = position
    else if (sent === 1) this.#traffic.reordered++
  }

  #measure(time: number, ms: number): void {
    this.#latency ??= { time, least: ms, samples: 0 }
    const latency = this.#latency
    latency.least = Math.min(latency.least, ms)
    if (++latency.samples < 20 || time - latency.time < 10_000) return
    this.#latency = undefined
    this.#firstLatency ??= latency
    const within = Math.round(latency.time - this.#firstLatency.time)
    const change = Math.round(Math.abs(latency.least - this.#firstLatency.least))
    if (within > 0 && change >= (this.#traffic.drift?.ms ?? 0)) this.#traffic.drift = { ms: change, within }
  }
}

/** A node that has lost the first fragment of a message masks the others, even if their sender has recorded them in clear. */
function comparable(message: Named): Named {
  let { of } = message as { readonly of?: SequencedMessage }
  while (of?.body?.kind === 'Old') of = of.body.of
  return message.kind === 'Mcast' && of?.body?.kind === 'Packet' && of.body.continues !== 0 ? mask(message) : message
}
const mask = valueMask()

/** A hash of 53 bits, since runs are long and messages are large. */
export function hashOf(message: Named): number {
  const text = key(comparable(message))
  let a = 0x811c9dc5 | 0
  let b = 0x41c6ce57 ^ text.length
  for (let i = 0; i < text.length; i++) {
    const unit = text.charCodeAt(i)
    a = Math.imul(a ^ unit, 0x01000193)
    b = Math.imul(b ^ unit, 0x5bd1e995)
    b ^= b >>> 15
  }
  return (a >>> 0) * 0x20_0000 + (b >>> 11)
}
