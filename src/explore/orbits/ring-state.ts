import type { RingOrder } from '../state/views/order-text.ts'
import { equalNumbers, packed } from '../tables/packing.ts'
import { canonicalOrder, encode, type Group, mergeGroups } from './counter-state.ts'
import { ownTurn, type Senders, type Sequence } from './delivery-orders.ts'

/**
 * A group of members during the deliveries of a ring. Here `block` is the index of the group that they belonged to when
 * the deliveries began, and `nodes` holds their positions, which number the members group by group (not in token order).
 */
export interface RingGroup extends Group {
  /** The payloads that each of these nodes has multicast and that are not delivered yet, oldest first. */
  readonly queue: readonly number[]
  /** These nodes have not taken their turn yet. */
  readonly awaitsTurn: boolean
  /** Maps each bucket of the initial template to the bucket that its nodes outside the ring are in now, or to -1 if there are none. */
  readonly outsiders: readonly number[]
  /**
   * All remaining delivery orders give these nodes the same result, and `template` already is that result. Later
   * deliveries skip the group.
   */
  readonly resolved: boolean
}

/**
 * A ring between its installation and its last delivery. `relation` is as in `CounterState`, and `order` lists the
 * turns and deliveries so far.
 */
export interface RingState {
  readonly groups: readonly RingGroup[]
  readonly relation: readonly (readonly number[])[]
  readonly monitors: number
  readonly order: RingOrder
}

/**
 * Adds an entry to `senders`, merging it with one of equal bucket and queue. Returns its index, or -1 if its queue is
 * empty.
 */
function addSenders(senders: Senders[], entry: Senders): number {
  if (entry.queue.length === 0) return -1
  const index = senders.findIndex(({ bucket, queue }) => bucket === entry.bucket && equalNumbers(queue, entry.queue))
  if (index < 0) return senders.push(entry) - 1
  const existing = senders[index] as Senders
  senders[index] = { ...existing, count: existing.count + entry.count }
  return index
}

type RingGroups = Pick<RingState, 'groups' | 'relation'>

/**
 * Returns the peers from which a node of group `index` has yet to receive, counted by bucket and queue. `sequences`
 * holds the pending messages of each group. `senderIndex` maps each group to its entry in `senders`, or to -1.
 */
function peerSenders(
  { groups, relation }: RingGroups,
  index: number,
  sequences: readonly Sequence[],
): { readonly senders: Senders[]; readonly senderIndex: readonly number[] } {
  const senders: Senders[] = []
  const row = relation[index] as readonly number[]
  const senderIndex = groups.map((other, j) => {
    const count = other.nodes.length - (index === j ? 1 : 0)
    return count > 0 ? addSenders(senders, { bucket: row[j] as number, queue: sequences[j] as Sequence, count }) : -1
  })
  return { senders, senderIndex }
}

/**
 * Extends `peerSenders` with the node's own messages. If its turn is pending, the turn is a separate sender, so it may
 * come before or after the delivery of the messages that the node has already queued.
 */
export function allSenders(
  state: RingGroups,
  index: number,
  sequences: readonly Sequence[],
): ReturnType<typeof peerSenders> {
  const { awaitsTurn, queue } = state.groups[index] as RingGroup
  const own = sequences[index] as Sequence
  const found = awaitsTurn ? sendersBeforeTurn(state, index, sequences) : peerSenders(state, index, sequences)
  addSenders(found.senders, { bucket: 0, queue: awaitsTurn ? [ownTurn, ...own.slice(queue.length)] : own, count: 1 })
  return found
}

/** Returns the senders whose messages a node can receive before its turn: its peers, and its own queue. */
export function sendersBeforeTurn(
  state: RingGroups,
  index: number,
  sequences: readonly Sequence[],
): ReturnType<typeof peerSenders> {
  const found = peerSenders(state, index, sequences)
  addSenders(found.senders, { bucket: 0, queue: (state.groups[index] as RingGroup).queue, count: 1 })
  return found
}

/** Splits the first node of a group off into a group of its own, whose index is `sender`. */
export function isolateFirst(
  { groups, relation }: RingState,
  index: number,
): { groups: readonly RingGroup[]; relation: readonly (readonly number[])[]; sender: number } {
  const group = groups[index] as RingGroup
  if (group.nodes.length === 1) return { groups, relation, sender: index }
  const split = splitOff(groups, relation, index, 1)
  return { ...split, sender: groups.length }
}

/** Moves the first `count` nodes of a group into a new group, which is appended to the others. */
export function splitOff<G extends Group>(
  groups: readonly G[],
  relation: readonly (readonly number[])[],
  index: number,
  count: number,
): { groups: readonly G[]; relation: readonly (readonly number[])[] } {
  const group = groups[index] as G
  const [taken, remaining] = [group.nodes.slice(0, count), group.nodes.slice(count)]
  const inner = (relation[index] as readonly number[])[index] as number
  const rows = relation.map((row, i) => [
    ...(i === index ? row.with(index, remaining.length > 1 ? inner : -1) : row),
    row[index] as number,
  ])
  const lastRow = [...(relation[index] as readonly number[]), count > 1 ? inner : -1]
  return {
    groups: [...groups.with(index, { ...group, nodes: remaining }), { ...group, nodes: taken }],
    relation: [...rows, lastRow],
  }
}

/** Merges interchangeable groups and sorts the groups, so that symmetric ring states get the same key. */
export function canonical({ groups, relation, monitors, order }: RingState): RingState {
  const merged = mergeGroups(groups, relation, (a, b) => {
    if (a.template !== b.template || a.block !== b.block || a.resolved !== b.resolved || a.awaitsTurn !== b.awaitsTurn)
      return false
    return equalNumbers(a.queue, b.queue) && equalNumbers(a.outsiders, b.outsiders)
  })
  const sorted = canonicalOrder({ groups: merged.groups.map(coloured), relation: merged.relation })
  return {
    groups: sorted.map(i => merged.groups[i] as RingGroup),
    relation: sorted.map(i => sorted.map(j => (merged.relation[i] as readonly number[])[j] as number)),
    monitors,
    order,
  }
}

/**
 * Hashes the ring-specific fields of a group into its `template`, so that `canonicalOrder` takes them into account. A
 * collision can only make the order less canonical, because `keyOf` uses the real fields.
 */
function coloured(group: RingGroup): Group {
  let colour = group.template
  for (const value of [group.block, flagsOf(group), ...group.queue, -1, ...group.outsiders])
    colour = (Math.imul(colour, 31) + value + 2) | 0
  return { ...group, template: colour }
}

function flagsOf({ resolved, awaitsTurn }: RingGroup): number {
  return (resolved ? 1 : 0) + (awaitsTurn ? 2 : 0)
}

/** Returns the key of a ring state in a visited set. It omits the positions of the nodes and the order so far. */
export function keyOf({ groups, relation, monitors }: RingState): string {
  const details = groups.flatMap(group => [flagsOf(group), group.queue.length, ...group.queue, ...group.outsiders])
  return packed([monitors, ...encode({ groups, relation }), ...details])
}
