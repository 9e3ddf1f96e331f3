import type { RingOrder } from '../state/views/order-text.ts'
import { equalNumbers, packed } from '../tables/packing.ts'
import { canonicalOrder, encode, type Group, mergeGroups } from './counter-state.ts'
import { ownTurn, type Senders, type Sequence } from './delivery-orders.ts'

/** Members of a ring on its way. `block` is the group of the ring's beginning that they were in, and `who` their places in it. */
export interface RingGroup extends Group {
  /** What each of them is still to be heard with, oldest first. */
  readonly queue: readonly number[]
  /** Their turn to speak is still to come. */
  readonly awaitsTurn: boolean
  /** By bucket of the template at the beginning, where those of it who are not in the ring are now; -1 for nobody. */
  readonly outsiders: readonly number[]
  /** It does not matter to them any more in which order they hear the rest: they are already what they come to. */
  readonly resolved: boolean
}

/** A ring between its installation and the last delivery. */
export interface RingState {
  readonly groups: readonly RingGroup[]
  readonly relation: readonly (readonly number[])[]
  readonly monitors: number
  readonly order: RingOrder
}

/** These among the speakers, at the place that is given back; -1 for those with nothing to say. */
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
 * Which others a member of a group is still to hear, by the classes that it knows them by; and the place of each group among these.
 * By group, `words` are what each of it is heard with.
 */
export function peerSenders(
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
 * The same with what it says itself; and its turn where that is to come, before or after it is heard with what it has said
 * already.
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

/** Whom a member of a group may have heard before its turn to speak. */
export function sendersBeforeTurn(
  state: RingGroups,
  index: number,
  sequences: readonly Sequence[],
): ReturnType<typeof peerSenders> {
  const found = peerSenders(state, index, sequences)
  addSenders(found.senders, { bucket: 0, queue: (state.groups[index] as RingGroup).queue, count: 1 })
  return found
}

/** The course with the first of a group in a group of its own. */
export function isolateFirst(
  { groups, relation }: RingState,
  index: number,
): { groups: readonly RingGroup[]; relation: readonly (readonly number[])[]; sender: number } {
  const group = groups[index] as RingGroup
  if (group.nodes.length === 1) return { groups, relation, sender: index }
  const split = splitOff(groups, relation, index, 1)
  return { ...split, sender: groups.length }
}

/** The first so many of a group become one of their own, the last of all groups. */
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

/** What tells the groups of a course apart besides their templates goes into the colour. */
function coloured(group: RingGroup): Group {
  let colour = group.template
  for (const value of [group.block, flagsOf(group), ...group.queue, -1, ...group.outsiders])
    colour = (Math.imul(colour, 31) + value + 2) | 0
  return { ...group, template: colour }
}

function flagsOf({ resolved, awaitsTurn }: RingGroup): number {
  return (resolved ? 1 : 0) + (awaitsTurn ? 2 : 0)
}

export function keyOf({ groups, relation, monitors }: RingState): string {
  const details = groups.flatMap(group => [flagsOf(group), group.queue.length, ...group.queue, ...group.outsiders])
  return packed([monitors, ...encode({ groups, relation }), ...details])
}
