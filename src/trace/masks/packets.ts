import type { Input, Named, NodeId } from '../../core/machine.ts'
import type { NodeState, NodeStep } from '../../core/stack.ts'
import { type List, SortedMap, type SortedSet } from '../../core/value.ts'
import { clearLength } from './bodies.ts'

/* The parts of `spec/totem/types.mu` that matter here. */
interface Packet {
  readonly kind: 'Packet'
  readonly pieces: List<unknown>
  readonly goesOn: number
  readonly continues: number
}
type Body = Packet | { readonly kind: 'Old'; readonly of: SequencedMessage } | { readonly kind: 'Plain' }
interface SequencedMessage {
  readonly ring: { readonly rep: NodeId; readonly seq: number }
  readonly seq: number
  readonly from: NodeId
  readonly body: Body
}
type Installed = Named & { readonly members: SortedSet<NodeId> }

/** What precedes a fragment: the number of clear bytes that are still to come, or the message so far if that is undecided. */
export type Prefix = number | string

/** The number of clear bytes in a piece. */
export function clearIn(prefix: Prefix, piece: string): number | undefined {
  if (typeof prefix === 'number') return prefix
  const clear = clearLength(prefix + piece)
  return clear === undefined ? undefined : Math.max(0, clear - prefix.length)
}

/** What precedes the fragment after this piece. */
export function prefixAfter(prefix: Prefix, piece: string): Prefix {
  const clear = clearIn(prefix, piece)
  return clear === undefined ? prefix + piece : Math.max(0, clear - piece.length)
}

/** Fragment numbers repeat after so many packets. */
const period = 255
/** The ring holds at most 16,384 packets. */
const keptEnds = Math.ceil(16_384 / period) + 1

type Position = Pick<SequencedMessage, 'ring' | 'seq'>

/** A packet that ends within a message. */
interface OpenEnd {
  readonly of: Position
  readonly prefix: Prefix
  /** The packet that continues it. No other does, whatever its number. */
  next?: Position
}

/** A received packet that continues an unknown message. `outer` has carried it during a recovery, or is the same. */
interface Undecided {
  readonly of: SequencedMessage
  readonly outer: SequencedMessage
}

/**
 * Follows the fragments that one node sends and receives, since only the first of a message shows whose it is. A packet that overtakes
 * its predecessor stays undecided until that arrives, or until the ring has discarded the packet.
 */
export class Fragments {
  /** The position of `Evs` in the stack. */
  readonly #evs: number
  /** By the pieces of each packet that continues a message. */
  readonly #prefixes = new WeakMap<List<unknown>, Prefix>()
  /** By sender and fragment number: the last few, since a node may receive packets far ahead of a lost one. */
  readonly #ends = new Map<string, readonly OpenEnd[]>()
  #own: Prefix = 0
  #undecided: readonly Undecided[] = []

  constructor(evs: number) {
    this.#evs = evs
  }

  get isDecided(): boolean {
    return this.#undecided.length === 0
  }

  /** An unknown fragment counts as an application's. */
  readonly prefixOf = (pieces: List<unknown>): Prefix => this.#prefixes.get(pieces) ?? 0

  observe(input: Input, { parts, state }: NodeStep): void {
    if (this.#evs < 0) return
    if (input.kind === 'message' && input.message.kind === 'Mcast') this.#receive(carried(input.message))
    for (const { effects } of parts) for (const effect of effects) if (effect.kind === 'emit') this.#note(effect.signal)
    this.#undecided = this.#undecided.filter(one => this.#isHeld(one, state))
  }

  abandon(): void {
    this.#undecided = []
  }

  #note(signal: Named): void {
    const { body, before, both } = signal as unknown as Record<'body' | 'before' | 'both', Body>
    if (signal.kind === 'Send' && body.kind === 'Packet') {
      if (body.continues !== 0) this.#prefixes.set(body.pieces, this.#own)
      if (body.goesOn !== 0) this.#own = this.#prefixAfter(body) ?? 0
    } else if (signal.kind === 'SendTogether' && before.kind === 'Packet' && both.kind === 'Packet')
      this.#prefixes.set(both.pieces, this.prefixOf(before.pieces))
    else if (signal.kind === 'Sequenced') this.#noteOwn(innermost(carried(signal)))
    else if (signal.kind === 'Installed') this.#keepOnly((signal as Installed).members)
    // All earlier packets have arrived by now, so the latest end with that number is the predecessor, however distant.
    else if (signal.kind === 'Delivered' && !this.isDecided) {
      const of = carried(signal)
      if (!this.#undecided.some(one => one.of.body === of.body)) return
      this.#decide(of, this.#endBefore(of))
      this.#retry()
    }
  }

  #receive(outer: SequencedMessage): void {
    const of = innermost(outer)
    if (of.body.kind !== 'Packet') return
    this.#noteEnd(of)
    if (of.body.continues !== 0) this.#undecided = [...this.#undecided, { of, outer }].sort((a, b) => order(a.of, b.of))
    this.#retry()
  }

  #retry(): void {
    this.#undecided = this.#undecided.filter(({ of }) => {
      const end = this.#endBefore(of)
      if (end && isNear(end.of, of)) this.#decide(of, end)
      return !this.#prefixes.has((of.body as Packet).pieces)
    })
  }

  #noteOwn(of: SequencedMessage): void {
    if (of.body.kind === 'Packet' && of.body.continues !== 0) this.#decide(of, this.#endBefore(of))
    else this.#noteEnd(of)
  }

  /** Totempg drops the unfinished messages of a node that has left. */
  #keepOnly(members: SortedSet<NodeId>): void {
    for (const name of this.#ends.keys()) if (!members.has(Number.parseInt(name, 10))) this.#ends.delete(name)
  }

  #decide(of: SequencedMessage, end: OpenEnd | undefined): void {
    if (end) end.next = positionOf(of)
    const { pieces } = of.body as Packet
    if (!this.#prefixes.has(pieces)) this.#prefixes.set(pieces, end?.prefix ?? 0)
    this.#noteEnd(of)
  }

  /** Corosync restarts the numbers of fragments in a synchronisation, so a finished message may lie between two fragments with its numbers. */
  #endBefore(of: SequencedMessage): OpenEnd | undefined {
    return this.#ends
      .get(`${of.from} ${(of.body as Packet).continues}`)
      ?.findLast(one => order(one.of, of) < 0 && (!one.next || order(one.next, of) === 0))
  }

  #noteEnd(of: SequencedMessage): void {
    const prefix = of.body.kind === 'Packet' && of.body.goesOn !== 0 ? this.#prefixAfter(of.body) : undefined
    if (prefix === undefined) return
    const name = `${of.from} ${(of.body as Packet).goesOn}`
    const known = this.#ends.get(name) ?? []
    if (known.some(end => order(end.of, of) === 0)) return
    const all = [...known, { of: positionOf(of), prefix }].sort((a, b) => order(a.of, b.of))
    this.#ends.set(name, all.slice(-keptEnds))
  }

  #prefixAfter({ pieces, continues }: Packet): Prefix | undefined {
    const prefix = continues === 0 || pieces.size > 1 ? '' : this.#prefixes.get(pieces)
    return prefix === undefined ? undefined : prefixAfter(prefix, String(pieces.items.at(-1) ?? ''))
  }

  /** Whether the ring may still deliver the packet. It keeps such packets in maps by their sequence numbers. */
  #isHeld({ of, outer }: Undecided, state: NodeState): boolean {
    return Object.values(state[this.#evs] ?? {}).some(
      field =>
        field instanceof SortedMap &&
        [of, outer].some(one => typeof field.keys[0] === 'number' && field.get(one.seq) === one),
    )
  }
}

const carried = (message: Named): SequencedMessage => (message as unknown as { readonly of: SequencedMessage }).of

function innermost(of: SequencedMessage): SequencedMessage {
  return of.body.kind === 'Old' ? innermost(of.body.of) : of
}

const positionOf = ({ ring, seq }: Position): Position => ({ ring, seq })
const ringOrder = (a: Position, b: Position): number => a.ring.seq - b.ring.seq || a.ring.rep - b.ring.rep
const order = (a: Position, b: Position): number => ringOrder(a, b) || a.seq - b.seq
const isNear = (earlier: Position, later: Position): boolean =>
  ringOrder(earlier, later) === 0 && later.seq - earlier.seq <= period
