import { limitsEarlyTimers } from '../../lang/typed.ts'
import type { Parts } from '../state/parts.ts'
import type { Heap } from './heap.ts'

/**
 * The slots of the heap regions that the `expand` kernel reads, and the other constants on which its text depends. `Heap` has a diagram.
 *
 * Most regions cache a function of interned ids. There, 0 means "not computed yet", which is why results are stored with an offset.
 * - The surroundings are the environment's part of a state: the remaining fault budgets, the partitions, the cuts and the pauses.
 * - A shape is a connectivity relation between the nodes. Many surroundings have the same shape.
 * - An entry is one cached step of a node. A list is a count followed by its items.
 * - A parcel is all that one step sends to one node.
 */
export interface Regions {
  readonly surroundingsAt: number
  readonly monitorAt: number
  readonly inboxAt: number
  /** Per worker, in consecutive slots: the cache of recent successors, the notes of cache misses, and the events to report. */
  readonly recent: readonly number[]
  readonly missing: readonly number[]
  readonly events: readonly number[]
  /** The states of the round that are still to be expanded. Each worker has a section. */
  readonly todo: number
  /** The entries and the lists. Offset 0 is unused in both. */
  readonly entries: number
  readonly lists: number
  /** Maps surroundings and a budget to 1 if that budget is exhausted, or else to the id + 2 of the surroundings with one fault less. */
  readonly spend: number
  /** The number of budgets, and which of them are unlimited. */
  readonly budgets: number
  readonly unlimited: readonly boolean[]
  /** Whether a finite budget can disable an action. */
  readonly hasBudgets: boolean
  /** Maps surroundings to the id + 1 of their shape. */
  readonly shapes: number
  /** Per shape: masks of deliverable and, per sender, sendable messages; without message bits, 0 or 1 per sender and receiver. */
  readonly reach: number
  /** Maps surroundings to the bit set of their paused nodes, + 1. */
  readonly paused: number
  /** Maps surroundings to the list of those that one network fault or pause leads to. */
  readonly changes: number
  /** Per node, the entry for each local state and delivered input, as a dense table or hashed. */
  readonly memo: readonly number[]
  /** Per node, the number of bits of an input in the dense table, or -1 if it is hashed. */
  readonly denseBits: readonly number[]
  /** Per node and local state, the mask of messages whose delivery does not change the node. */
  readonly noOp: readonly number[]
  /** Per node and local state, the list of spontaneous actions. */
  readonly own: readonly number[]
  /** Per node and local state, 1 if the node is up. */
  readonly up: readonly number[]
  /** Per worker, each node's address in `memo` (with message bits) and then in `own`, for the state being expanded. */
  readonly rows: readonly number[]
  /** The receiver of each message bit, and the mask of the messages to each node. */
  readonly destinations: number
  readonly inboxMask: number
  /** For sleep sets: the sender of each message bit; per node and local state, the messages that any step sends. */
  readonly senders: number
  readonly sends: readonly number[]
  /** Per node, without message bits: the list of choices of each inbox, and the hashed result of adding a parcel to an inbox. */
  readonly choices: readonly number[]
  readonly added: readonly number[]
  /** Maps a monitor state and signals to the next monitor state + 1, which is negated if an assertion failed. */
  readonly monitorSteps: number
}

export function regionsOf(parts: Parts, heap: Heap, denseBits: readonly number[], workers: number): Regions {
  const perNode = (name: string) => parts.locals.map((_, i) => heap.region(`${name} ${i}`))
  const perWorker = (name: string) => {
    const all = [...Array(workers).keys()].map(i => heap.region(`${name} of worker ${i}`))
    // A kernel finds a worker's slot by adding the worker's number to the first slot.
    if (all.some((slot, i) => slot !== (all[0] as number) + i)) throw new Error(`${name}: slots apart`)
    return all
  }
  const one = (name: string) => heap.region(name)
  const { left } = parts.world.at(0)
  return {
    surroundingsAt: parts.surroundingsAt,
    monitorAt: parts.monitorAt,
    inboxAt: parts.inboxAt,
    recent: perWorker('recent'),
    missing: perWorker('missing'),
    events: perWorker('events'),
    todo: one('todo'),
    entries: one('entries'),
    lists: one('lists'),
    spend: one('spend'),
    shapes: one('shapes'),
    paused: one('paused'),
    reach: one('reach'),
    changes: one('changes'),
    rows: perWorker('rows'),
    destinations: one('destinations'),
    inboxMask: one('masks of nodes'),
    monitorSteps: one('monitor steps'),
    senders: one('senders'),
    memo: perNode('memo'),
    noOp: perNode('no-ops'),
    own: perNode('own'),
    up: perNode('up'),
    sends: perNode('sends'),
    choices: perNode('choices'),
    added: perNode('added'),
    budgets: left.length,
    unlimited: left.map(amount => amount < 0),
    hasBudgets: left.some(amount => amount > 0) || limitsEarlyTimers(parts.model.world),
    denseBits,
  }
}
