import { equalNumbers, packed } from '../tables/packing.ts'
import { Interner } from '../tables/pairs.ts'
import type { Bisimulation } from './bisimulation.ts'
import type { LocalStep } from './template.ts'
import type { Templates } from './templates.ts'
import type { ChargeWork } from './work.ts'

/** In the queue of who hears: not a payload, but its turn to speak; behind it stands what it may say then. */
export const ownTurn = -1

/** Members of a ring who are still to be heard with the same: so many of a bucket of whoever hears them. */
export interface Senders {
  readonly bucket: number
  /** Payloads, oldest first; one of `Hearing.options` stands for any of these sequences of payloads. */
  readonly queue: readonly number[]
  readonly count: number
}

/** Payloads, in a row. */
export type Sequence = readonly number[]

/** What comes of a speaker being heard, the bucket in which it is then, and what it is to be heard with next. */
interface Delivery {
  readonly step: LocalStep
  readonly to: number
  readonly remaining: Sequence
}

/** What somebody comes to who has heard them all. */
export interface ConfluentResult {
  readonly template: number
  /** By bucket before, where those of it are who said nothing; -1 for nobody. */
  readonly silentBuckets: readonly number[]
  /** By the speakers that were given, where they are. */
  readonly senderBuckets: readonly number[]
  /** What monitors that had heard nothing come to; of `Hearing.emissions`. */
  readonly monitors: number
}

/**
 * One member of a ring, and what it comes to by hearing the others. In most rings that is the same in whatever order they
 * are heard, and then no order of the ring has to be looked at: each member's end is one of its own. This is found out by
 * going through all orders of what one member hears, which are few, since who is alike is one to it; they are shared by all
 * rings in which a member like it hears the same. Where members have turns to speak, an order also says when its own turn comes.
 */
export class DeliveryOrders {
  readonly #templates: Templates
  readonly #charge: ChargeWork
  readonly #bisimulation: Bisimulation | undefined
  readonly #results = new Map<string, ConfluentResult | undefined>()
  readonly #turnSequences = new Map<string, number | undefined>()
  readonly #alternatives = new Interner<readonly Sequence[]>()
  readonly #emittingSteps = new Map<number, readonly LocalStep[]>()
  #misses = 0

  /** `outlooks`: of a ring that lasts, where members that come to the same of these are one. */
  constructor(templates: Templates, charge: ChargeWork, bisimulation?: Bisimulation) {
    this.#templates = templates
    this.#charge = charge
    this.#bisimulation = bisimulation
  }

  /** Of the steps on the way, enough to tell monitors to which neither order nor number matters. */
  emittingSteps(monitors: number): readonly LocalStep[] {
    return this.#emittingSteps.get(monitors) ?? []
  }

  /**
   * Where hearing all of these leads, when every order leads there, with the same emissions; `undefined` when orders differ,
   * when somebody has something to say to what it hears, or breaches. No two of the speakers are of one bucket with one queue.
   */
  confluentResult(template: number, senders: readonly Senders[]): ConfluentResult | undefined {
    const order = [...senders.keys()].sort((a, b) => compareSenders(senders[a] as Senders, senders[b] as Senders))
    const sorted = order.map(i => senders[i] as Senders)
    const result = this.#cachedResult(template, sorted)
    if (!result) return undefined
    const senderBuckets: number[] = []
    for (const [i, at] of order.entries()) senderBuckets[at] = result.senderBuckets[i] as number
    return { ...result, senderBuckets }
  }

  /** What stands for any of these in the queue of a speaker. */
  alternatives(sequences: readonly Sequence[]): number {
    const sorted = [
      ...new Map(sequences.map(sequence => [packed(sequence), sequence])),
    ].sort(([a], [b]) => (a < b ? -1 : 1))
    const unique = sorted.map(([, sequence]) => sequence)
    return -2 - this.#alternatives.id(sorted.map(([key]) => `${key.length} ${key}`).join(), () => unique)
  }

  /** The one word that it can only be. */
  onlySequence([first = 0]: Sequence): Sequence | undefined {
    const [sequence, ...others] = first < 0 ? this.#alternatives.at(-2 - first) : []
    return others.length > 0 ? undefined : sequence
  }

  /** All that somebody may say in its turn, whatever it has heard of the speakers by then; of `options`. As above `undefined`. */
  turnSequences(template: number, senders: readonly Senders[]): number | undefined {
    const key = keyOf(template, senders)
    if (this.#turnSequences.has(key)) return this.#turnSequences.get(key)
    if (this.#misses++ % 256 === 255) this.#charge(1)
    const result = this.#computeTurnSequences(template, senders)
    this.#turnSequences.set(key, result)
    return result
  }

  #computeTurnSequences(template: number, senders: readonly Senders[]): number | undefined {
    const turn = this.#templates.turn(template)
    if (!turn || turn.outcome.breach !== undefined) return undefined
    const sequences = [turn.sent]
    for (const first of senders.keys()) {
      const deliveries = this.#deliveries(template, senders[first] as Senders)
      if (!deliveries) return undefined
      for (const delivery of deliveries) {
        const later = this.turnSequences(
          delivery.step.next,
          sendersAfter(delivery, senders, first).sort(compareSenders),
        )
        if (later === undefined) return undefined
        sequences.push(...this.#alternatives.at(-2 - later))
      }
    }
    return this.alternatives(sequences)
  }

  #cachedResult(template: number, senders: readonly Senders[]): ConfluentResult | undefined {
    const key = keyOf(template, senders)
    if (this.#results.has(key)) return this.#results.get(key)
    if (this.#misses++ % 256 === 255) this.#charge(1)
    const result = this.#computeResult(template, senders)
    this.#results.set(key, result)
    return result
  }

  #computeResult(template: number, senders: readonly Senders[]): ConfluentResult | undefined {
    const { buckets } = this.#templates.at(template)
    const silentBuckets = buckets.map((members, b) => {
      const sending = senders.reduce((sum, sender) => sum + (sender.bucket === b ? sender.count : 0), 0)
      return members.length > sending ? b : -1
    })
    if (senders.length === 0) return { ...this.#atRingEnd(template), senderBuckets: [], monitors: 0 }
    let found: ConfluentResult | undefined
    for (const first of senders.keys()) {
      const deliveries = this.#deliveries(template, senders[first] as Senders)
      if (!deliveries) return undefined
      for (const delivery of deliveries) {
        const result = this.#resultAfter(delivery, senders, first, silentBuckets)
        if (!result || (found && !this.#sameResult(found, result))) return undefined
        found ??= result
      }
    }
    return found
  }

  /** At the end of the ring, without what is forgotten. */
  #atRingEnd(template: number): Pick<ConfluentResult, 'template' | 'silentBuckets'> {
    const { next, to } = this.#templates.betweenRings(template)
    return { template: next, silentBuckets: to }
  }

  /** What may come of a speaker being heard; `undefined` when it is answered, or something breaches. */
  #deliveries(template: number, sender: Senders): readonly Delivery[] | undefined {
    const [first = 0, ...tail] = sender.queue
    if (first === ownTurn) return this.#takeTurn(template, sender.bucket, tail[0] as number)
    const sequences = first < 0 ? this.#alternatives.at(-2 - first) : [[first]]
    const deliveries: Delivery[] = []
    for (const [payload, ...following] of sequences) {
      if (payload === undefined) return undefined
      for (const step of this.#templates.deliverAll(template, sender.bucket, payload)) {
        if (step.outcome.breach !== undefined || step.sent.length > 0) return undefined
        deliveries.push({ step, to: step.named[sender.bucket] as number, remaining: [...following, ...tail] })
      }
    }
    return deliveries
  }

  #takeTurn(template: number, bucket: number, alternatives: number): readonly Delivery[] | undefined {
    const step = this.#templates.turn(template)
    if (!step || step.outcome.breach !== undefined) return undefined
    if (!this.#alternatives.at(-2 - alternatives).some(sequence => equalNumbers(sequence, step.sent))) return undefined
    return [{ step, to: step.unnamed[bucket] as number, remaining: step.sent }]
  }

  /** The end when one of these is heard first, in the buckets from before. */
  #resultAfter(
    delivery: Delivery,
    senders: readonly Senders[],
    first: number,
    silentBuckets: readonly number[],
  ): ConfluentResult | undefined {
    const { step, to: senderBucket, remaining } = delivery
    const pending = sendersAfter(delivery, senders, first)
    const result = this.confluentResult(step.next, pending)
    if (!result) return undefined
    const finalBucket = (to: number, queue: Sequence) =>
      queue.length === 0
        ? (result.silentBuckets[to] as number)
        : (result.senderBuckets[
            pending.findIndex(sender => sender.bucket === to && equalNumbers(sender.queue, queue))
          ] as number)
    const senderBuckets: number[] = []
    for (const [i, sender] of senders.entries()) {
      const othersEnd =
        i !== first || sender.count > 1 ? finalBucket(bucketAfter(step, sender.bucket), sender.queue) : undefined
      const end = i === first ? finalBucket(senderBucket, remaining) : othersEnd
      // Of those who said the same, one is no other than the others in the end.
      if (
        end === undefined ||
        (othersEnd !== undefined && !this.#equivalent(result.template, othersEnd, result.template, end))
      )
        return undefined
      senderBuckets.push(end)
    }
    return {
      template: result.template,
      silentBuckets: silentBuckets.map(b => (b < 0 ? b : (result.silentBuckets[step.unnamed[b] as number] as number))),
      senderBuckets,
      monitors: this.#recordEmission(result.monitors, step),
    }
  }

  #sameResult(a: ConfluentResult, b: ConfluentResult): boolean {
    if (a.monitors !== b.monitors || !this.#equivalent(a.template, 0, b.template, 0)) return false
    const sameBucket = (bucket: number, i: number, other: readonly number[]) =>
      this.#equivalent(a.template, bucket, b.template, other[i] as number)
    return (
      a.silentBuckets.every((bucket, i) => sameBucket(bucket, i, b.silentBuckets)) &&
      a.senderBuckets.every((bucket, i) => sameBucket(bucket, i, b.senderBuckets))
    )
  }

  /** Whether buckets of two ends are no different, nor these ends themselves. */
  #equivalent(a: number, bucket: number, b: number, other: number): boolean {
    if (a === b && bucket === other) return true
    const [classA, classB] = [this.#bisimulation?.classOf(a), this.#bisimulation?.classOf(b)]
    // Below 0 is nobody, whose mark is `undefined`.
    return classA !== undefined && classA.id === classB?.id && classA.signatures[bucket] === classB.signatures[other]
  }

  #recordEmission(monitors: number, step: LocalStep): number {
    const after = this.#templates.monitorsAfter(monitors, step)
    if (after !== monitors && !this.#emittingSteps.has(after))
      this.#emittingSteps.set(after, [...this.emittingSteps(monitors), step])
    return after
  }
}

/** Who is still to be heard when one of these has been. */
function sendersAfter({ step, to, remaining }: Delivery, senders: readonly Senders[], first: number): Senders[] {
  const pending: Senders[] = []
  const add = (bucket: number, queue: Sequence, count: number) => {
    if (count === 0 || queue.length === 0) return
    const index = pending.findIndex(sender => sender.bucket === bucket && equalNumbers(sender.queue, queue))
    if (index < 0) pending.push({ bucket, queue, count })
    else pending[index] = { bucket, queue, count: (pending[index] as Senders).count + count }
  }
  for (const [i, sender] of senders.entries())
    add(bucketAfter(step, sender.bucket), sender.queue, sender.count - (i === first ? 1 : 0))
  add(to, remaining, 1)
  return pending
}

/** The bucket of those who were not heard; the one who hears is in its own, whomever it hears. */
function bucketAfter({ unnamed }: LocalStep, bucket: number): number {
  return bucket === 0 ? 0 : (unnamed[bucket] as number)
}

function keyOf(template: number, senders: readonly Senders[]): string {
  const numbers = [template]
  for (const { bucket, count, queue } of senders) {
    numbers.push(bucket, count, queue.length)
    for (const payload of queue) numbers.push(payload)
  }
  return packed(numbers)
}

function compareSenders(a: Senders, b: Senders): number {
  if (a.bucket !== b.bucket) return a.bucket - b.bucket
  const [x, y] = [packed(a.queue), packed(b.queue)]
  return x < y ? -1 : x > y ? 1 : 0
}
