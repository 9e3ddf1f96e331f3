// Written by `npm run gen` from spec/groups/view-filter-messages.mu. Do not edit.

import type { NodeId } from '../../src/core/machine.ts'
import type { EnumShape, RecordShape } from '../../src/core/shape.ts'
import type { List, Rec, SortedMap, SortedSet } from '../../src/core/value.ts'
import {
  type GroupMessage,
  GroupMessageShape,
  type Ring,
  RingShape,
  type Stamp,
  StampShape,
  type View,
  type ViewId,
  ViewIdShape,
  ViewShape,
} from '../totem/types.ts'

/**
 * The types and signals of `ViewFilter`. The messages that filters exchange are declared in `totem/types`.
 * `groups/view-filter` describes the *exchange* of reports, and defines *dirty* (having state), *part* and *lineage*.
 * A signal without a `group` concerns the filter's *first* group, whose key is the empty text.
 */

/** Why no view is installed. */
export type Reason = 'NoQuorum' | 'SeveralDirty' | 'Behind' | 'Unfenced' | 'Nobody' | 'Superseded'

export type Outcome =
  | Rec & { readonly kind: 'Waits'; readonly reason: Reason }
  | Rec & { readonly kind: 'Goes'; readonly view: View }

/** Why a dirty process is evicted. */
export type Cause = 'WasBehind' | 'WasNotSteady' | 'WasNotNamed'

/** Why a process is no longer a member. Only after `NodeLost` may it still act without knowing that. */
export type Departure = 'AskedToLeave' | 'ProcessEnded' | 'WasEvicted' | 'NodeLost'

/**
 * `FilterSend` multicasts a message on the ring, and `FilterDeliver` delivers it. It is not `stable` if the ring has ended before
 * every member was known to have it.
 */
export type FilterSend = Rec & { readonly kind: 'Cast'; readonly message: GroupMessage; readonly group: string }

export type FilterDeliver = Rec & {
  readonly kind: 'Heard'
  readonly message: GroupMessage
  readonly from: NodeId
  readonly group: string
  readonly stable: boolean
}

/** From the ring, in order with deliveries: the transitional configuration, and then the regular one. */
export type FilterTransitional = Rec & {
  readonly kind: 'CameAlong'
  readonly ring: Ring
  readonly members: SortedSet<NodeId>
}

export type RingInstalled = Rec & {
  readonly kind: 'RingInstalled'
  readonly ring: Ring
  readonly members: SortedSet<NodeId>
}

/** From votequorum: whether a ring is quorate. It may arrive before or after the other events of that ring. */
export type Quorum = Rec & { readonly kind: 'Quorum'; readonly ring: Ring; readonly quorate: boolean }

/** From the process: send this to the group. */
export type ToGroup = Rec & { readonly kind: 'ToGroup'; readonly body: string; readonly group: string }

/**
 * From the process: `LeaveGroup` leaves, `RejoinWithState` joins with the state of a view, and `Restarted` joins without state.
 */
export type LeaveGroup = Rec & { readonly kind: 'LeaveGroup'; readonly group: string; readonly asked: boolean }

export type RejoinWithState = Rec & { readonly kind: 'Returns'; readonly known: ViewId; readonly group: string }

export type Restarted = Rec & { readonly kind: 'Restarted'; readonly group: string }

/** To the service that represents the process: the process has left the group. */
export type Gone = Rec & { readonly kind: 'Gone'; readonly group: string }

/** From the administrator: the part that contains this node continues. */
export type NameWinner = Rec & { readonly kind: 'Name'; readonly winner: NodeId; readonly group: string }

/**
 * From the controller: these absent nodes were fenced or have shut down, since they were last in a ring with this node.
 */
export type NodesDown = Rec & { readonly kind: 'NodesDown'; readonly nodes: SortedSet<NodeId> }

/**
 * From the controller, once it has the status of a ring and after each change of the CIB: these absent nodes have yet to be fenced.
 */
export type FencingDue = Rec & { readonly kind: 'FencingDue'; readonly ring: Ring; readonly nodes: SortedSet<NodeId> }

/** To the process: a message of the view that is installed. */
export type Received = Rec & {
  readonly kind: 'Received'
  readonly view: ViewId
  readonly body: string
  readonly from: NodeId
  readonly group: string
}

/**
 * To the process: these messages will not be delivered to it. Other processes may have received the first `doubtful` of them.
 */
export type Dropped = Rec & {
  readonly kind: 'Dropped'
  readonly bodies: List<string>
  readonly group: string
  readonly doubtful: number
}

/** A membership event for the process. */
export type Event =
  | Rec & { readonly kind: 'Nodes'; readonly members: SortedSet<NodeId> }
  | Rec & { readonly kind: 'QuorumIs'; readonly quorate: boolean }
  | Rec & { readonly kind: 'Installs'; readonly view: View }
  | Rec & { readonly kind: 'Blocks'; readonly reason: Reason }
  | Rec & { readonly kind: 'Evicts'; readonly view: View; readonly cause: Cause }

export type Position = Rec & { readonly at: Stamp; readonly position: number }

/**
 * To the process: a membership event, numbered in one order across all sources: from 1 within each exchange. `departures` explains
 * the `left` of an installed view. `down` holds the absent nodes that are known to be fenced or shut down, and `QuorumIs` is repeated
 * when there are more.
 */
export type Published = Rec & {
  readonly kind: 'Published'
  readonly position: Position
  readonly event: Event
  readonly group: string
  readonly departures: SortedMap<NodeId, Departure>
  readonly down: SortedSet<NodeId>
}

/** For logs: an exchange was decided. `foreign` holds the dirty nodes outside this node's part. */
export type ExchangeDecided = Rec & {
  readonly kind: 'Judged'
  readonly at: Stamp
  readonly foreign: SortedSet<NodeId>
  readonly group: string
}

/** A quorum result that is held until its ring is installed. */
export type EarlyQuorum = Rec & { readonly ring: Ring; readonly quorate: boolean }

export const ReasonShape: EnumShape = {
  kind: 'enum',
  name: 'Reason',
  cases: [
    { name: 'NoQuorum', fields: [] },
    { name: 'SeveralDirty', fields: [] },
    { name: 'Behind', fields: [] },
    { name: 'Unfenced', fields: [] },
    { name: 'Nobody', fields: [] },
    { name: 'Superseded', fields: [] },
  ],
}

export const OutcomeShape: EnumShape = {
  kind: 'enum',
  name: 'Outcome',
  cases: [
    { name: 'Waits', fields: [{ name: 'reason', shape: ReasonShape }] },
    { name: 'Goes', fields: [{ name: 'view', shape: ViewShape }] },
  ],
}

export const CauseShape: EnumShape = {
  kind: 'enum',
  name: 'Cause',
  cases: [{ name: 'WasBehind', fields: [] }, { name: 'WasNotSteady', fields: [] }, { name: 'WasNotNamed', fields: [] }],
}

export const DepartureShape: EnumShape = {
  kind: 'enum',
  name: 'Departure',
  cases: [
    { name: 'AskedToLeave', fields: [] },
    { name: 'ProcessEnded', fields: [] },
    { name: 'WasEvicted', fields: [] },
    { name: 'NodeLost', fields: [] },
  ],
}

export const FilterSendShape: RecordShape = {
  kind: 'record',
  name: 'Cast',
  source: 'FilterSend',
  tag: true,
  fields: [{ name: 'message', shape: GroupMessageShape }, { name: 'group', shape: { kind: 'text' } }],
}

export const FilterDeliverShape: RecordShape = {
  kind: 'record',
  name: 'Heard',
  source: 'FilterDeliver',
  tag: true,
  fields: [
    { name: 'message', shape: GroupMessageShape },
    { name: 'from', shape: { kind: 'node' } },
    { name: 'group', shape: { kind: 'text' } },
    { name: 'stable', shape: { kind: 'bool' } },
  ],
}

export const FilterTransitionalShape: RecordShape = {
  kind: 'record',
  name: 'CameAlong',
  source: 'FilterTransitional',
  tag: true,
  fields: [{ name: 'ring', shape: RingShape }, { name: 'members', shape: { kind: 'set', of: { kind: 'node' } } }],
}

export const RingInstalledShape: RecordShape = {
  kind: 'record',
  name: 'RingInstalled',
  tag: true,
  fields: [{ name: 'ring', shape: RingShape }, { name: 'members', shape: { kind: 'set', of: { kind: 'node' } } }],
}

export const QuorumShape: RecordShape = {
  kind: 'record',
  name: 'Quorum',
  tag: true,
  fields: [{ name: 'ring', shape: RingShape }, { name: 'quorate', shape: { kind: 'bool' } }],
}

export const ToGroupShape: RecordShape = {
  kind: 'record',
  name: 'ToGroup',
  tag: true,
  fields: [{ name: 'body', shape: { kind: 'text' } }, { name: 'group', shape: { kind: 'text' } }],
}

export const LeaveGroupShape: RecordShape = {
  kind: 'record',
  name: 'LeaveGroup',
  tag: true,
  fields: [{ name: 'group', shape: { kind: 'text' } }, { name: 'asked', shape: { kind: 'bool' } }],
}

export const RejoinWithStateShape: RecordShape = {
  kind: 'record',
  name: 'Returns',
  source: 'RejoinWithState',
  tag: true,
  fields: [{ name: 'known', shape: ViewIdShape }, { name: 'group', shape: { kind: 'text' } }],
}

export const RestartedShape: RecordShape = {
  kind: 'record',
  name: 'Restarted',
  tag: true,
  fields: [{ name: 'group', shape: { kind: 'text' } }],
}

export const GoneShape: RecordShape = {
  kind: 'record',
  name: 'Gone',
  tag: true,
  fields: [{ name: 'group', shape: { kind: 'text' } }],
}

export const NameWinnerShape: RecordShape = {
  kind: 'record',
  name: 'Name',
  source: 'NameWinner',
  tag: true,
  fields: [{ name: 'winner', shape: { kind: 'node' } }, { name: 'group', shape: { kind: 'text' } }],
}

export const NodesDownShape: RecordShape = {
  kind: 'record',
  name: 'NodesDown',
  tag: true,
  fields: [{ name: 'nodes', shape: { kind: 'set', of: { kind: 'node' } } }],
}

export const FencingDueShape: RecordShape = {
  kind: 'record',
  name: 'FencingDue',
  tag: true,
  fields: [{ name: 'ring', shape: RingShape }, { name: 'nodes', shape: { kind: 'set', of: { kind: 'node' } } }],
}

export const ReceivedShape: RecordShape = {
  kind: 'record',
  name: 'Received',
  tag: true,
  fields: [
    { name: 'view', shape: ViewIdShape },
    { name: 'body', shape: { kind: 'text' } },
    { name: 'from', shape: { kind: 'node' } },
    { name: 'group', shape: { kind: 'text' } },
  ],
}

export const DroppedShape: RecordShape = {
  kind: 'record',
  name: 'Dropped',
  tag: true,
  fields: [
    { name: 'bodies', shape: { kind: 'list', of: { kind: 'text' } } },
    { name: 'group', shape: { kind: 'text' } },
    { name: 'doubtful', shape: { kind: 'int' } },
  ],
}

export const EventShape: EnumShape = {
  kind: 'enum',
  name: 'Event',
  cases: [
    { name: 'Nodes', fields: [{ name: 'members', shape: { kind: 'set', of: { kind: 'node' } } }] },
    { name: 'QuorumIs', fields: [{ name: 'quorate', shape: { kind: 'bool' } }] },
    { name: 'Installs', fields: [{ name: 'view', shape: ViewShape }] },
    { name: 'Blocks', fields: [{ name: 'reason', shape: ReasonShape }] },
    { name: 'Evicts', fields: [{ name: 'view', shape: ViewShape }, { name: 'cause', shape: CauseShape }] },
  ],
}

export const PositionShape: RecordShape = {
  kind: 'record',
  name: 'Position',
  tag: false,
  fields: [{ name: 'at', shape: StampShape }, { name: 'position', shape: { kind: 'int' } }],
}

export const PublishedShape: RecordShape = {
  kind: 'record',
  name: 'Published',
  tag: true,
  fields: [
    { name: 'position', shape: PositionShape },
    { name: 'event', shape: EventShape },
    { name: 'group', shape: { kind: 'text' } },
    { name: 'departures', shape: { kind: 'map', key: { kind: 'node' }, of: DepartureShape } },
    { name: 'down', shape: { kind: 'set', of: { kind: 'node' } } },
  ],
}

export const ExchangeDecidedShape: RecordShape = {
  kind: 'record',
  name: 'Judged',
  source: 'ExchangeDecided',
  tag: true,
  fields: [
    { name: 'at', shape: StampShape },
    { name: 'foreign', shape: { kind: 'set', of: { kind: 'node' } } },
    { name: 'group', shape: { kind: 'text' } },
  ],
}

export const EarlyQuorumShape: RecordShape = {
  kind: 'record',
  name: 'Early',
  source: 'EarlyQuorum',
  tag: false,
  fields: [{ name: 'ring', shape: RingShape }, { name: 'quorate', shape: { kind: 'bool' } }],
}

/** The limit on the groups in which a node takes part at one time. */
export const mostViewGroups: number = 1000

/** Whether view `a` is later than `b`. Lineages start in quorate rings, which are totally ordered. */
export function later(a: ViewId, b: ViewId): boolean {
  return a.lineage.ring.seq !== b.lineage.ring.seq
    ? a.lineage.ring.seq > b.lineage.ring.seq
    : a.lineage.round !== b.lineage.round ? a.lineage.round > b.lineage.round : a.generation > b.generation
}
