import type { Named, NodeId } from '../../../src/core/machine.ts'
import type { NodeStep } from '../../../src/core/stack.ts'
import { inWholeSeconds, isMember } from '../booth/traces.ts'
import { Connections } from './connections.ts'
import type { Traffic } from './judgement.ts'
import { hashOf, inFlightMs, Link } from './link.ts'
import type { Follower } from './selection.ts'
import { isBuffered, isFloating, isNextStart, type Stretch } from './stretch.ts'

/**
 * How a pass treats a receipt whose send may be unrecorded.
 * - `first` assumes that trace files lack nothing before a start, and that clocks agree.
 * - `aligning` ignores the clocks as far as it can, to learn their offsets from the messages.
 * - `aligned` relies on those offsets.
 */
export type Mode = 'first' | 'aligning' | 'aligned'

/** How long such a receipt waits for its send, in milliseconds. */
const patience: Readonly<Record<Mode, number>> = { first: 5, aligning: 1e12, aligned: 1 }
/** An offset is one number for a whole stretch. Clocks drift, so a running sender may still be this far behind in an aligned pass. */
const driftMs = 2000
/** Nodes that wait for each other take turns at giving up, whatever their clocks say. This exceeds any offset between those. */
const turnMs = 1e10

export interface CausalityOptions {
  readonly mode: Mode
  readonly mixed: boolean
  /** The latest stretch of each node. */
  readonly stretches: ReadonlyMap<NodeId, Stretch>
  readonly isOrdered: (from: Stretch, to: NodeId) => boolean
  readonly onArrival?: Follower['arrived']
}

/** Matches receipts with sends. Where a message would arrive before it was sent, the receiver's clock is put forward. */
export class Causality {
  readonly traffic: Traffic = { messages: 0, lost: 0, duplicated: 0, reordered: 0 }
  /** Whether the order so far rests on clocks or on an assumption, so that another pass might find another. */
  isInDoubt = false
  /** Receipts that were let through although their sender was being recorded. Many of them show that the clocks differ. */
  unmatched = 0
  readonly #options: CausalityOptions
  readonly #connections = new Connections()
  /** The latest arrival has broken the contract of a satellite's connection. */
  hasGap = false
  readonly #links = new Map<NodeId, Map<NodeId, Link>>()
  /** When each node last received a message of another or sent an unverified one, and when any node last received an unverified one. */
  readonly #heardAt = new Map<NodeId, number>()
  #unverifiedAt = -Infinity
  /** The latest period in which each node took steps without a long break. A node that was paused still has old messages to read. */
  readonly #steady = new Map<NodeId, { since: number; last: number }>()
  /** How many receipts in a row each node has taken without a recorded send, from a sender that was running. */
  readonly #misses = new Map<NodeId, number>()

  /** The ended stretches before which nothing is missing. A gap counts however long ago it was, since a receiver's clock may stand still. */
  readonly #wholeToTheEnd = new WeakSet<Stretch>()

  constructor(options: CausalityOptions) {
    this.#options = options
  }

  /** See `Order.waitOf`. With `isExcused`, the receipt is never stuck. */
  waitOf(from: NodeId, receiver: Stretch, hash: number, time: number, isExcused: boolean): number {
    const { mode, stretches } = this.#options
    const link = this.#links.get(from)?.get(receiver.header.node)
    if (link?.canArrive(hash)) return 0
    const sender = stretches.get(from)
    if (mode === 'aligning') {
      const misses = this.#misses.get(receiver.header.node) ?? 0
      return !sender || sender.phase === 'ended' ? 0 : patience.aligning + misses * turnMs
    }
    if (!sender || isExcused || sender.release !== receiver.release) return patience[mode]
    if (this.#isRecordedAt(sender, link, time + receiver.offset)) return Infinity
    if (mode === 'aligned' && sender.phase === 'running') return driftMs
    if (
      mode !== 'first' ||
      this.#options.mixed ||
      sender.phase === 'ended' ||
      isBuffered(sender) ||
      sender.header.resumes
    )
      return patience[mode]
    this.isInDoubt = true
    return Infinity
  }

  wasSent(from: NodeId, to: NodeId, hash: number): boolean {
    return this.#links.get(from)?.get(to)?.wasSent(hash) ?? false
  }

  begins(stretch: Stretch): void {
    if (stretch.header.resumes) this.isInDoubt = true
    this.#connections.forget(stretch.header.node)
    for (const link of this.#links.get(stretch.header.node)?.values() ?? []) link.senderBegins()
  }

  ends(stretch: Stretch): void {
    const { header, time, offset } = stretch
    if (this.#hasWholePast(stretch)) this.#wholeToTheEnd.add(stretch)
    this.#connections.forget(header.node)
    for (const links of this.#links.values()) links.get(header.node)?.receiverEnds(time + offset)
  }

  /** Returns whether the send is recorded. */
  receive(from: NodeId, receiver: Stretch, message: Named, hash: number): boolean {
    const { node } = receiver.header
    const [sender, link] = [this.#options.stretches.get(from), this.#links.get(from)?.get(node)]
    this.hasGap = !this.#connections.receive(from, node, hash)
    if (from !== node) this.#heardAt.set(node, receiver.time + receiver.offset)
    if (!sender || !link?.canArrive(hash)) {
      this.isInDoubt = true
      this.#unverifiedAt = receiver.time + receiver.offset
      this.#heardAt.set(from, this.#unverifiedAt)
      if (sender?.phase === 'running') this.#misses.set(node, (this.#misses.get(node) ?? 0) + 1)
      // A clock may be so far ahead that the first start of its node seems to follow all that the others have heard of it.
      const isFirstStart = sender?.phase === 'pending' && !sender.previous && isNextStart(sender)
      if (
        (sender?.phase === 'running' || (isFirstStart && !this.#options.mixed)) &&
        sender !== receiver &&
        sender.release === receiver.release
      )
        this.unmatched++
      return false
    }
    if (from !== node) this.#misses.delete(node)
    const isWhole = sender.phase === 'running' && (this.#hasWholePast(sender) || link.isEstablished)
    const rounded = inWholeSeconds(receiver.node, message)
    const sent = link.receive(rounded ? hashOf(rounded) : hash, receiver.time + receiver.offset, receiver.time, isWhole)
    if (sent && (link.isMatched || (isWhole && this.#options.mode !== 'aligning'))) {
      receiver.offset = Math.max(receiver.offset, sent.first - receiver.time)
      link.isMeasured = true
      this.#options.onArrival?.(sent.origin, sent.firstOwn, receiver)
    }
    return true
  }

  /** `isCounted`: the step lies in the window. */
  send(sender: Stretch, { effects }: NodeStep, isCounted: boolean): void {
    const time = sender.time + sender.offset
    this.#noteProgress(sender.header.node, time)
    for (const { effect } of effects) {
      if (effect.kind !== 'send') continue
      const exact = hashOf(effect.message)
      const rounded = inWholeSeconds(sender.node, effect.message)
      const counted = rounded ? hashOf(rounded) : exact
      for (const to of effect.to.items) {
        const receiver = this.#options.stretches.get(to)
        const isRunning = receiver?.phase === 'running'
        const stack = isRunning && receiver.release === sender.release ? receiver.node.stack : undefined
        this.#connections.send(sender.header.node, to, stack, effect.message, exact)
        const link = this.#linkOf(sender, to)
        // A user's machine may `await` a message for any time.
        if (sender.header.model === undefined) link.forgetOld(time, isRunning ? this.#readUntil(to) : Infinity)
        link.send(counted, sender, isRunning && isCounted)
        if (exact !== counted) link.send(exact, sender, false)
      }
    }
  }

  /** Two running nodes that may influence each other through unrecorded ones, and whose clocks no messages compare in both directions. */
  unorderedAt(time: number): readonly [NodeId, NodeId] | undefined {
    if (time - this.#unverifiedAt > inFlightMs) return undefined
    const active = [...this.#heardAt]
      .filter(([node, at]) => time - at <= inFlightMs && this.#options.stretches.get(node)?.phase === 'running')
      .map(([node]) => node)
    for (const node of active) {
      const reached = new Set([node])
      for (const from of reached)
        for (const [to, link] of this.#links.get(from) ?? []) if (link.isMeasured) reached.add(to)
      const other = active.find(one => !reached.has(one))
      if (other !== undefined) return [node, other]
    }
    return undefined
  }

  /** Whether the sender's trace has every message that can arrive at this time. */
  #isRecordedAt(sender: Stretch, link: Link | undefined, time: number): boolean {
    if (sender.phase === 'running') return this.#hasWholePast(sender) || link?.isEstablished === true
    // The sender may have run to its end while the receipt waited.
    const ended = sender.phase === 'ended' ? sender : sender.previous
    if (!ended?.life || (!link?.isEstablished && !this.#hasWholePast(ended))) return false
    this.isInDoubt ||= !link?.isMatched
    return time < ended.time + ended.offset - (ended.life.stopped() ? 0 : inFlightMs)
  }

  #hasWholePast(stretch: Stretch): boolean {
    const { previous, hasLostPast } = stretch
    // A floating member may have run on a host whose store is missing.
    if (hasLostPast || !isNextStart(stretch) || isFloating(stretch)) return false
    return !previous || (previous.life?.stopped() === true && this.#wholeToTheEnd.has(previous) && !this.#options.mixed)
  }

  #noteProgress(node: NodeId, time: number): void {
    const steady = this.#steady.get(node)
    if (steady && time - steady.last < 60_000) steady.last = time
    else this.#steady.set(node, { since: time, last: time })
  }

  #readUntil(node: NodeId): number {
    const steady = this.#steady.get(node)
    return steady && steady.last - steady.since > 60_000 ? steady.last : -Infinity
  }

  #linkOf(sender: Stretch, to: NodeId): Link {
    const { node } = sender.header
    const known = this.#links.get(node)?.get(to)
    if (known) return known
    const link = new Link(this.traffic, this.#options.isOrdered(sender, to), isMember(sender.node.stack))
    this.#links.set(node, (this.#links.get(node) ?? new Map()).set(to, link))
    return link
  }
}
