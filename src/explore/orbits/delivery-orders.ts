import { equalNumbers, packed } from '../tables/packing.ts'
import { Interner } from '../tables/pairs.ts'
import type { Bisimulation } from './bisimulation.ts'
import type { LocalStep } from './template.ts'
import type { Templates } from './templates.ts'
import type { ChargeWork } from './work.ts'

/** Marks the receiver's own turn in a queue. The next entry holds the alternatives for what it sends in that turn. */
export const ownTurn = -1

/** `count` members that are in the same bucket of the receiver and have the same pending messages. */
export interface Senders {
  readonly bucket: number
  /**
   * Payload ids, oldest first. An entry below -1 comes from `DeliveryOrders.alternatives`, and stands for any one of
   * several sequences.
   */
  readonly queue: readonly number[]
  readonly count: number
}

/** A sequence of payload ids. */
export type Sequence = readonly number[]

/** One step of the receiver, with the sender's bucket after it and the sender's remaining queue. */
interface Delivery {
  readonly step: LocalStep
  readonly to: number
  readonly remaining: Sequence
}

/** The state of a member after all pending messages, which is the same for every delivery order. */
interface ConfluentResult {
  readonly template: number
  /** Maps each initial bucket to the final bucket of its nodes that sent nothing, or to -1. */
  readonly silentBuckets: readonly number[]
  /** The final bucket of each entry of the given senders. */
  readonly senderBuckets: readonly number[]
  /**
   * The state that the monitors reach from their initial state on this member's emissions. It is a key of
   * `DeliveryOrders.emittingSteps`.
   */
  readonly monitors: number
}

/**
 * Tests one member of a ring for confluence: whether all orders of its pending messages, and of its own turn, lead to
 * the same local state and have the same effect on the monitors.
 *
 * Each total order of the ring induces one of these orders at each member. So if all members are confluent and none
 * replies (multicasts on a delivery), the ring has one outcome, and its interleavings need not be explored. The test is cheap,
 * because senders with equal bucket and queue are only counted, and its memoised results are shared between rings.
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

  /** With a `bisimulation`, which is for final rings only, bisimilar results count as equal. */
  constructor(templates: Templates, charge: ChargeWork, bisimulation?: Bisimulation) {
    this.#templates = templates
    this.#charge = charge
    this.#bisimulation = bisimulation
  }

  /**
   * Returns steps whose emissions take the monitors from their initial state to `monitors`. Applying them to another
   * monitor state is exact, because `symmetryOf` admits only monitors that ignore the order and number of signals.
   */
  emittingSteps(monitors: number): readonly LocalStep[] {
    return this.#emittingSteps.get(monitors) ?? []
  }

  /**
   * Returns the result that all delivery orders share. Returns `undefined` if two orders differ, or if the member may
   * reply or fail, or a sender's turn may send nothing. No two entries of `senders` may have the same bucket and queue.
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

  /** Interns a set of sequences, and returns the queue entry that stands for any one of them. */
  alternatives(sequences: readonly Sequence[]): number {
    const sorted = [...new Map(sequences.map(sequence => [packed(sequence), sequence]))].sort(([a], [b]) =>
      a < b ? -1 : 1,
    )
    const unique = sorted.map(([, sequence]) => sequence)
    return -2 - this.#alternatives.id(sorted.map(([key]) => `${key.length} ${key}`).join(), () => unique)
  }

  /** Returns the sequence that an entry of `alternatives` stands for, or `undefined` if it stands for several. */
  onlySequence([first = 0]: Sequence): Sequence | undefined {
    const [sequence, ...others] = first < 0 ? this.#alternatives.at(-2 - first) : []
    return others.length > 0 ? undefined : sequence
  }

  /**
   * Returns, as an entry of `alternatives`, every sequence that a member may send in its turn after receiving any part
   * of the senders' messages. Returns `undefined` if it may reply or fail, or a sender's turn may send nothing.
   */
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

  /** Abstracts a template as at the end of a ring, so that results which differ only in abstracted data are equal. */
  #atRingEnd(template: number): Pick<ConfluentResult, 'template' | 'silentBuckets'> {
    const { next, to } = this.#templates.betweenRings(template)
    return { template: next, silentBuckets: to }
  }

  /**
   * Returns the possible steps for the first entry of a sender's queue. Returns `undefined` if the receiver replies or
   * fails, or if one of the alternatives is empty.
   */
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

  /**
   * Returns the result if `delivery`, from the entry `first` of `senders`, happens first. The result is indexed by the
   * buckets and senders before that delivery.
   */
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
      // The senders of one entry must end in equivalent buckets, or else it matters which of them came first.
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

  /** Tests whether `bucket` of template `a` and `other` of template `b` are equal or, in a final ring, bisimilar. */
  #equivalent(a: number, bucket: number, b: number, other: number): boolean {
    if (a === b && bucket === other) return true
    const [classA, classB] = [this.#bisimulation?.classOf(a), this.#bisimulation?.classOf(b)]
    // A negative bucket has no nodes, and its signature is `undefined`.
    return classA !== undefined && classA.id === classB?.id && classA.signatures[bucket] === classB.signatures[other]
  }

  #recordEmission(monitors: number, step: LocalStep): number {
    const after = this.#templates.monitorsAfter(monitors, step)
    if (after !== monitors && !this.#emittingSteps.has(after))
      this.#emittingSteps.set(after, [...this.emittingSteps(monitors), step])
    return after
  }
}

/** Returns the senders that remain after one node of the entry `first` has had a message delivered. */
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

/** Returns the new bucket of senders that a step did not name. The receiver itself always stays in bucket 0. */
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
