// Written by `npm run gen` from spec/totem/delivery-queue.mu. Do not edit.

import type { NodeId } from '../../src/core/machine.ts'
import type { EnumShape, RecordShape } from '../../src/core/shape.ts'
import type { Rec, SortedSet } from '../../src/core/value.ts'
import {
  type Payload,
  PayloadShape,
  type Ring,
  RingShape,
  type SequencedMessage,
  SequencedMessageShape,
} from '../totem/types.ts'

/**
 * The queue between the ring and the machines above it, which lets the token circulate while the controller plans.
 *
 * With `config.queues`, messages and configurations wait here in their order until the runtime takes them in a step of its own. The
 * runtime postpones that step while another thread computes its plan. To the machines above, this looks like a slow ring: their timers and
 * other inputs go on, and their multicasts may fall into a later ring.
 *
 * A node whose queue does not advance must not remain a member, because the others would wait for it instead of fencing it. It halts.
 *
 * totem/models/lag checks that lagging nodes still agree on their quorum (`Lagging2`), and that a node has noticed a partition or halted
 * in time (`StalledNode`).
 */

export type RingEvent =
  | Rec & { readonly kind: 'MessageEvent'; readonly message: SequencedMessage }
  | Rec & { readonly kind: 'TransitionalEvent'; readonly ring: Ring; readonly members: SortedSet<NodeId> }
  | Rec & { readonly kind: 'RegularEvent'; readonly ring: Ring; readonly members: SortedSet<NodeId> }

/** From the runtime: pass on this many events, of which the first has `waited` so long. */
export type TakeDeliveries = Rec & { readonly kind: 'TakeDeliveries'; readonly count: number; readonly waited: number }

/** Internal: this event is passed on after all consequences of the previous one. */
export type Dequeued = Rec & { readonly kind: 'Dequeued'; readonly event: RingEvent }

/**
 * From a machine above: until the queue advances, show it each waiting payload that is not fragmented, with `PayloadQueued`.
 */
export type LookAhead = Rec & { readonly kind: 'LookAhead' }

export type PayloadQueued = Rec & { readonly kind: 'PayloadQueued'; readonly payload: Payload }

/** To the runtime: this node must halt, because its queue has not advanced in time or is `full`. */
export type DeliveriesStalled = Rec & { readonly kind: 'DeliveriesStalled'; readonly full: boolean }

export const RingEventShape: EnumShape = {
  kind: 'enum',
  name: 'RingEvent',
  cases: [
    { name: 'MessageEvent', fields: [{ name: 'message', shape: SequencedMessageShape }] },
    {
      name: 'TransitionalEvent',
      fields: [{ name: 'ring', shape: RingShape }, { name: 'members', shape: { kind: 'set', of: { kind: 'node' } } }],
    },
    {
      name: 'RegularEvent',
      fields: [{ name: 'ring', shape: RingShape }, { name: 'members', shape: { kind: 'set', of: { kind: 'node' } } }],
    },
  ],
}

export const TakeDeliveriesShape: RecordShape = {
  kind: 'record',
  name: 'TakeDeliveries',
  tag: true,
  fields: [{ name: 'count', shape: { kind: 'int' } }, { name: 'waited', shape: { kind: 'duration' } }],
}

export const DequeuedShape: RecordShape = {
  kind: 'record',
  name: 'Dequeued',
  tag: true,
  fields: [{ name: 'event', shape: RingEventShape }],
}

export const LookAheadShape: RecordShape = { kind: 'record', name: 'LookAhead', tag: true, fields: [] }

export const PayloadQueuedShape: RecordShape = {
  kind: 'record',
  name: 'PayloadQueued',
  tag: true,
  fields: [{ name: 'payload', shape: PayloadShape }],
}

export const DeliveriesStalledShape: RecordShape = {
  kind: 'record',
  name: 'DeliveriesStalled',
  tag: true,
  fields: [{ name: 'full', shape: { kind: 'bool' } }],
}

/** The longest time for which a node's queue may stand still. No event waits for more than twice as long. */
export const longestStall: number = 60000
