// Written by `npm run gen` from spec/totem/types.mu. Do not edit.

import type { NodeId } from '../../src/core/machine.ts'
import type { EnumShape, RecordShape, Shape } from '../../src/core/shape.ts'
import type { List, Rec, SortedMap, SortedSet } from '../../src/core/value.ts'

/**
 * The types and signals that the machines of a corosync node share: ring ids, configurations and the payloads of multicasts.
 */

/** A ring's identity: its representative, and a sequence number that only rises. */
export type Ring = Rec & { readonly rep: NodeId; readonly seq: number }

/**
 * Flags of a votequorum nodeinfo message. The device flags describe the sender's own connection to the quorum device.
 * `First` means that the sender has not shared a ring with another node since it started.
 */
export type Flag =
  | 'Quorate'
  | 'Leaving'
  | 'WaitingForAll'
  | 'First'
  | 'DeviceRegistered'
  | 'DeviceAlive'
  | 'DeviceCastsVote'
  | 'DeviceMasterWins'
  | 'DeviceInfoSet'

/**
 * A cluster-wide change to votequorum: the expected votes, the votes of one node, or the cancellation of `wait_for_all`.
 */
export type Change =
  | Rec & { readonly kind: 'ExpectedVotes'; readonly votes: number }
  | Rec & { readonly kind: 'NodeVotes'; readonly votes: number }
  | Rec & { readonly kind: 'WaitForAllCancelled' }

/** Why a process joined or left a group (cpg_join(3)): it asked to, its node went down or came up, or it ended. */
export type CpgReason = 'ByJoin' | 'ByLeave' | 'NodeDown' | 'NodeUp' | 'ProcDown'

/**
 * A process of the sender's node. Names of groups and bodies of messages are bytes, one character below U+0100 for each.
 */
export type GroupPid = Rec & { readonly group: string; readonly pid: number }

export type FragmentPosition = 'FirstFragment' | 'NextFragment' | 'LastFragment'

/**
 * A position in the total order of membership events: the ring, and the state exchange within it. A process may join or leave without
 * a new ring.
 */
export type Stamp = Rec & { readonly ring: Ring; readonly round: number }

/**
 * Identifies a view uniquely. `lineage` is the stamp of the first view with this state, and `generation` counts the views from there.
 */
export type ViewId = Rec & { readonly lineage: Stamp; readonly generation: number }

/**
 * A view lists its members with their incarnations. A node that left and returned between two views is in both `joined` and `left`.
 */
export type View = Rec & {
  readonly id: ViewId
  readonly members: SortedMap<NodeId, number>
  readonly joined: SortedSet<NodeId>
  readonly left: SortedSet<NodeId>
}

/**
 * The status of a node's process. `Clean`: it has no state yet. `Active`: it has state. `Evicted`: it is excluded until it restarts.
 * `Left`: it left voluntarily or never joined.
 */
export type Standing = 'Clean' | 'Active' | 'Evicted' | 'Left'

/** The latest view that a node was asked to store, and whether that view included the node. */
export type Memory = Rec & { readonly view: ViewId; readonly members: SortedSet<NodeId>; readonly included: boolean }

/**
 * A node's report in a state exchange. The outcome of the exchange depends on these reports alone. `company` holds the nodes that were
 * with it in every ring since its view was installed, and `steady` means that all those rings were quorate.
 */
export type Report = Rec & {
  readonly at: Stamp
  readonly incarnation: number
  readonly standing: Standing
  readonly view: View | null
  readonly company: SortedSet<NodeId>
  readonly memory: Memory | null
  readonly quorate: boolean
  readonly steady: boolean
}

/**
 * The messages that view filters exchange in the ring's order. The body of an application's message is bytes, one character below
 * U+0100 for each. `Ready` confirms that the next view is stored, `Named` chooses the part that continues, and `Enters` adds a process.
 * `Down` names absent nodes that were fenced or have shut down. It is `witnessed` if the sender's daemon has run since the last view.
 */
export type GroupMessage =
  | Rec & { readonly kind: 'State'; readonly report: Report }
  | Rec & { readonly kind: 'Ready'; readonly at: Stamp }
  | Rec & { readonly kind: 'Named'; readonly at: Stamp; readonly winner: NodeId }
  | Rec & { readonly kind: 'Enters' }
  | Rec & { readonly kind: 'Leaves'; readonly incarnation: number }
  | Rec & { readonly kind: 'App'; readonly view: ViewId; readonly body: string }
  | Rec & { readonly kind: 'Down'; readonly at: Stamp; readonly nodes: SortedSet<NodeId>; readonly witnessed: boolean }
  | Rec & { readonly kind: 'Resigns'; readonly incarnation: number }

/**
 * The message of a service to all members:
 *
 * - votequorum: `NodeInfo` and `Reconfigure`, about a node or (None) the sender's quorum device; `DeviceRegistration`,
 * `DeviceRename`.
 * - Service synchronisation after a new ring: `ServiceBuild` and `Barrier`.
 * - Process groups: `ProcJoin`, `ProcLeave`, `GroupMcast` and its fragments, whose `size` counts bytes. During synchronisation,
 * `Downlist` names the nodes that the sender lost, and `JoinList` its processes.
 * - View filters: `FilterMcast`, and `OpenedMcast` for a group that an application has opened. It has the sender's list of
 * participants, which is empty if all nodes take part.
 * - cfg: `ReloadConfig`, `ActivateCrypto` (switch to the reloaded key), `KillNode` (that node must exit) and `ShutdownNode` (the
 * sender shuts down).
 * - cmap: `ConfigVersion`, the sender's `totem.config_version`, during synchronisation or after it has `reloaded` its file.
 * - Models: `Note`, a numbered test message.
 *
 * A fragment is sent as `GroupFragmentOf`, with the size of its message, and decoded without it. The protocol of satellites
 * (nodes outside the ring) numbers these cases, so new ones go last.
 */
export type Payload =
  | Rec & {
    readonly kind: 'NodeInfo'
    readonly about: NodeId | null
    readonly votes: number
    readonly expected: number
    readonly flags: SortedSet<Flag>
  }
  | Rec & { readonly kind: 'Reconfigure'; readonly about: NodeId | null; readonly change: Change }
  | Rec & { readonly kind: 'DeviceRegistration'; readonly name: string; readonly registers: boolean }
  | Rec & { readonly kind: 'DeviceRename'; readonly old: string; readonly new: string }
  | Rec & { readonly kind: 'ServiceBuild'; readonly ring: Ring; readonly services: SortedSet<number> }
  | Rec & { readonly kind: 'Barrier'; readonly ring: Ring }
  | Rec & { readonly kind: 'ProcJoin'; readonly group: string; readonly pid: number }
  | Rec & { readonly kind: 'ProcLeave'; readonly group: string; readonly pid: number; readonly reason: CpgReason }
  | Rec & { readonly kind: 'Downlist'; readonly before: number; readonly left: SortedSet<NodeId> }
  | Rec & { readonly kind: 'JoinList'; readonly processes: SortedSet<GroupPid> }
  | Rec & {
    readonly kind: 'GroupMcast'
    readonly group: string
    readonly pid: number
    readonly body: string
    readonly size: number
  }
  | Rec & {
    readonly kind: 'GroupFragment'
    readonly group: string
    readonly pid: number
    readonly place: FragmentPosition
    readonly body: string
    readonly size: number
  }
  | Rec & { readonly kind: 'FilterMcast'; readonly group: string; readonly message: GroupMessage }
  | Rec & { readonly kind: 'ReloadConfig' }
  | Rec & { readonly kind: 'ActivateCrypto' }
  | Rec & { readonly kind: 'Note'; readonly id: number }
  | Rec & {
    readonly kind: 'GroupFragmentOf'
    readonly whole: number
    readonly group: string
    readonly pid: number
    readonly place: FragmentPosition
    readonly body: string
    readonly size: number
  }
  | Rec & { readonly kind: 'KillNode'; readonly node: NodeId; readonly reason: string }
  | Rec & { readonly kind: 'ShutdownNode' }
  | Rec & {
    readonly kind: 'OpenedMcast'
    readonly group: string
    readonly participants: SortedSet<NodeId>
    readonly message: GroupMessage
  }
  | Rec & { readonly kind: 'ConfigVersion'; readonly version: number; readonly reloaded: boolean }

/** Bytes, one character below U+0100 for each. */
export type Bytes = string

/**
 * The body of a multicast: a service's payload, a packet of encoded messages, or an old ring's message encapsulated for recovery.
 *
 * A packet's first and last pieces may be fragments. `goesOn` (corosync's `fragmented`) is non-zero if the last piece continues in
 * the sender's next packet, whose `continues` (corosync's `continuation`) then has the same value.
 */
export type Body =
  | Rec & { readonly kind: 'Plain'; readonly payload: Payload }
  | Rec & { readonly kind: 'Packet'; readonly pieces: List<Bytes>; readonly goesOn: number; readonly continues: number }
  | Rec & { readonly kind: 'Old'; readonly of: SequencedMessage }

/**
 * A message with its ring and sequence number. `ordinal` counts the sender's messages, and only helps in reading captures.
 */
export type SequencedMessage = Rec & {
  readonly ring: Ring
  readonly seq: number
  readonly ordinal: number
  readonly from: NodeId
  readonly safe: boolean
  readonly body: Body
}

/**
 * Down: multicast this body to all members, including this node. `urgent` marks a message of service synchronisation, and all other
 * messages wait for `SyncDone`. The caller sets it, because the ring layer may already be on a later ring.
 */
export type Send = Rec & { readonly kind: 'Send'; readonly body: Body; readonly urgent: boolean }

/** Down: if `before` is still the last queued body, replace it with `both`. Otherwise queue `alone`. */
export type SendTogether = Rec & {
  readonly kind: 'SendTogether'
  readonly before: Body
  readonly alone: Body
  readonly both: Body
  readonly urgent: boolean
}

/** Up: a member's message, in the ring's order. */
export type Delivered = Rec & { readonly kind: 'Delivered'; readonly of: SequencedMessage }

/** Up: the transitional configuration, and the regular one. */
export type TransitionalInstalled = Rec & {
  readonly kind: 'Moved'
  readonly ring: Ring
  readonly members: SortedSet<NodeId>
}

export type Installed = Rec & { readonly kind: 'Installed'; readonly ring: Ring; readonly members: SortedSet<NodeId> }

/**
 * Down: every member has synchronised its services. The signal names the ring, because a later one may be installed by now.
 */
export type SyncDone = Rec & { readonly kind: 'SyncDone'; readonly ring: Ring }

/** Down: the node is about to stop; its peers need not wait for a timeout. */
export type Leave = Rec & { readonly kind: 'Leave' }

/** Down: form a new ring with the same members, so that the services synchronise again. */
export type RenewRing = Rec & { readonly kind: 'RenewRing' }

/**
 * Down: answer with `MessagesStable` once every member of this ring has received all messages that this node has delivered so far. If
 * the ring ends before that is known, there is no answer.
 */
export type AwaitStability = Rec & { readonly kind: 'AwaitStability'; readonly ring: Ring }

export type MessagesStable = Rec & { readonly kind: 'MessagesStable'; readonly ring: Ring }

/** Down: multicast this payload to all members, including this node, in total order. */
export type Multicast = Rec & { readonly kind: 'Multicast'; readonly payload: Payload }

/** Up: a member's payload, in the ring's order. */
export type Deliver = Rec & { readonly kind: 'Deliver'; readonly payload: Payload; readonly from: NodeId }

/**
 * Up: brackets the deliveries from packets that continue a message begun on an earlier ring. Members that lack the beginning of that
 * message discard those packets.
 */
export type Straggling = Rec & { readonly kind: 'Straggling'; readonly now: boolean }

/**
 * Up: the transitional configuration, which holds the members that come from this node's old ring. It precedes each `Regular`.
 */
export type Transitional = Rec & {
  readonly kind: 'Transitional'
  readonly ring: Ring
  readonly members: SortedSet<NodeId>
}

/** Up: a ring is installed; these are its members. */
export type Regular = Rec & { readonly kind: 'Regular'; readonly ring: Ring; readonly members: SortedSet<NodeId> }

export const RingShape: RecordShape = {
  kind: 'record',
  name: 'Ring',
  tag: false,
  fields: [{ name: 'rep', shape: { kind: 'node' } }, { name: 'seq', shape: { kind: 'int' } }],
}

export const FlagShape: EnumShape = {
  kind: 'enum',
  name: 'Flag',
  cases: [
    { name: 'Quorate', fields: [] },
    { name: 'Leaving', fields: [] },
    { name: 'WaitingForAll', fields: [] },
    { name: 'First', fields: [] },
    { name: 'DeviceRegistered', fields: [] },
    { name: 'DeviceAlive', fields: [] },
    { name: 'DeviceCastsVote', fields: [] },
    { name: 'DeviceMasterWins', fields: [] },
    { name: 'DeviceInfoSet', fields: [] },
  ],
}

export const ChangeShape: EnumShape = {
  kind: 'enum',
  name: 'Change',
  cases: [
    { name: 'ExpectedVotes', fields: [{ name: 'votes', shape: { kind: 'int' } }] },
    { name: 'NodeVotes', fields: [{ name: 'votes', shape: { kind: 'int' } }] },
    { name: 'WaitForAllCancelled', fields: [] },
  ],
}

export const CpgReasonShape: EnumShape = {
  kind: 'enum',
  name: 'CpgReason',
  cases: [
    { name: 'ByJoin', fields: [] },
    { name: 'ByLeave', fields: [] },
    { name: 'NodeDown', fields: [] },
    { name: 'NodeUp', fields: [] },
    { name: 'ProcDown', fields: [] },
  ],
}

export const GroupPidShape: RecordShape = {
  kind: 'record',
  name: 'GroupPid',
  tag: false,
  fields: [{ name: 'group', shape: { kind: 'text' } }, { name: 'pid', shape: { kind: 'int' } }],
}

export const FragmentPositionShape: EnumShape = {
  kind: 'enum',
  name: 'FragmentPlace',
  source: 'FragmentPosition',
  cases: [
    { name: 'FirstFragment', fields: [] },
    { name: 'NextFragment', fields: [] },
    { name: 'LastFragment', fields: [] },
  ],
}

export const StampShape: RecordShape = {
  kind: 'record',
  name: 'Stamp',
  tag: false,
  fields: [{ name: 'ring', shape: RingShape }, { name: 'round', shape: { kind: 'int' } }],
}

export const ViewIdShape: RecordShape = {
  kind: 'record',
  name: 'ViewId',
  tag: false,
  fields: [{ name: 'lineage', shape: StampShape }, { name: 'generation', shape: { kind: 'int' } }],
}

export const ViewShape: RecordShape = {
  kind: 'record',
  name: 'View',
  tag: false,
  fields: [
    { name: 'id', shape: ViewIdShape },
    { name: 'members', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'int' } } },
    { name: 'joined', shape: { kind: 'set', of: { kind: 'node' } } },
    { name: 'left', shape: { kind: 'set', of: { kind: 'node' } } },
  ],
}

export const StandingShape: EnumShape = {
  kind: 'enum',
  name: 'Standing',
  cases: [
    { name: 'Clean', fields: [] },
    { name: 'Active', fields: [] },
    { name: 'Evicted', fields: [] },
    { name: 'Left', fields: [] },
  ],
}

export const MemoryShape: RecordShape = {
  kind: 'record',
  name: 'Memory',
  tag: false,
  fields: [
    { name: 'view', shape: ViewIdShape },
    { name: 'members', shape: { kind: 'set', of: { kind: 'node' } } },
    { name: 'included', shape: { kind: 'bool' } },
  ],
}

export const ReportShape: RecordShape = {
  kind: 'record',
  name: 'Report',
  tag: false,
  fields: [
    { name: 'at', shape: StampShape },
    { name: 'incarnation', shape: { kind: 'int' } },
    { name: 'standing', shape: StandingShape },
    { name: 'view', shape: { kind: 'option', of: ViewShape } },
    { name: 'company', shape: { kind: 'set', of: { kind: 'node' } } },
    { name: 'memory', shape: { kind: 'option', of: MemoryShape } },
    { name: 'quorate', shape: { kind: 'bool' } },
    { name: 'steady', shape: { kind: 'bool' } },
  ],
}

export const GroupMessageShape: EnumShape = {
  kind: 'enum',
  name: 'GroupMessage',
  cases: [
    { name: 'State', fields: [{ name: 'report', shape: ReportShape }] },
    { name: 'Ready', fields: [{ name: 'at', shape: StampShape }] },
    { name: 'Named', fields: [{ name: 'at', shape: StampShape }, { name: 'winner', shape: { kind: 'node' } }] },
    { name: 'Enters', fields: [] },
    { name: 'Leaves', fields: [{ name: 'incarnation', shape: { kind: 'int' } }] },
    { name: 'App', fields: [{ name: 'view', shape: ViewIdShape }, { name: 'body', shape: { kind: 'text' } }] },
    {
      name: 'Down',
      fields: [
        { name: 'at', shape: StampShape },
        { name: 'nodes', shape: { kind: 'set', of: { kind: 'node' } } },
        { name: 'witnessed', shape: { kind: 'bool' } },
      ],
    },
    { name: 'Resigns', fields: [{ name: 'incarnation', shape: { kind: 'int' } }] },
  ],
}

export const PayloadShape: EnumShape = {
  kind: 'enum',
  name: 'Payload',
  cases: [
    {
      name: 'NodeInfo',
      fields: [
        { name: 'about', shape: { kind: 'option', of: { kind: 'node' } } },
        { name: 'votes', shape: { kind: 'int' } },
        { name: 'expected', shape: { kind: 'int' } },
        { name: 'flags', shape: { kind: 'set', of: FlagShape } },
      ],
    },
    {
      name: 'Reconfigure',
      fields: [
        { name: 'about', shape: { kind: 'option', of: { kind: 'node' } } },
        { name: 'change', shape: ChangeShape },
      ],
    },
    {
      name: 'DeviceRegistration',
      fields: [{ name: 'name', shape: { kind: 'text' } }, { name: 'registers', shape: { kind: 'bool' } }],
    },
    {
      name: 'DeviceRename',
      fields: [{ name: 'old', shape: { kind: 'text' } }, { name: 'new', shape: { kind: 'text' } }],
    },
    {
      name: 'ServiceBuild',
      fields: [{ name: 'ring', shape: RingShape }, { name: 'services', shape: { kind: 'set', of: { kind: 'int' } } }],
    },
    { name: 'Barrier', fields: [{ name: 'ring', shape: RingShape }] },
    { name: 'ProcJoin', fields: [{ name: 'group', shape: { kind: 'text' } }, { name: 'pid', shape: { kind: 'int' } }] },
    {
      name: 'ProcLeave',
      fields: [
        { name: 'group', shape: { kind: 'text' } },
        { name: 'pid', shape: { kind: 'int' } },
        { name: 'reason', shape: CpgReasonShape },
      ],
    },
    {
      name: 'Downlist',
      fields: [
        { name: 'before', shape: { kind: 'int' } },
        { name: 'left', shape: { kind: 'set', of: { kind: 'node' } } },
      ],
    },
    { name: 'JoinList', fields: [{ name: 'processes', shape: { kind: 'set', of: GroupPidShape } }] },
    {
      name: 'GroupMcast',
      fields: [
        { name: 'group', shape: { kind: 'text' } },
        { name: 'pid', shape: { kind: 'int' } },
        { name: 'body', shape: { kind: 'text' } },
        { name: 'size', shape: { kind: 'int' } },
      ],
    },
    {
      name: 'GroupFragment',
      fields: [
        { name: 'group', shape: { kind: 'text' } },
        { name: 'pid', shape: { kind: 'int' } },
        { name: 'place', shape: FragmentPositionShape },
        { name: 'body', shape: { kind: 'text' } },
        { name: 'size', shape: { kind: 'int' } },
      ],
    },
    {
      name: 'FilterMcast',
      fields: [{ name: 'group', shape: { kind: 'text' } }, { name: 'message', shape: GroupMessageShape }],
    },
    { name: 'ReloadConfig', fields: [] },
    { name: 'ActivateCrypto', fields: [] },
    { name: 'Note', fields: [{ name: 'id', shape: { kind: 'int' } }] },
    {
      name: 'GroupFragmentOf',
      fields: [
        { name: 'whole', shape: { kind: 'int' } },
        { name: 'group', shape: { kind: 'text' } },
        { name: 'pid', shape: { kind: 'int' } },
        { name: 'place', shape: FragmentPositionShape },
        { name: 'body', shape: { kind: 'text' } },
        { name: 'size', shape: { kind: 'int' } },
      ],
    },
    {
      name: 'KillNode',
      fields: [{ name: 'node', shape: { kind: 'node' } }, { name: 'reason', shape: { kind: 'text' } }],
    },
    { name: 'ShutdownNode', fields: [] },
    {
      name: 'OpenedMcast',
      fields: [
        { name: 'group', shape: { kind: 'text' } },
        { name: 'participants', shape: { kind: 'set', of: { kind: 'node' } } },
        { name: 'message', shape: GroupMessageShape },
      ],
    },
    {
      name: 'ConfigVersion',
      fields: [{ name: 'version', shape: { kind: 'int' } }, { name: 'reloaded', shape: { kind: 'bool' } }],
    },
  ],
}

export const BytesShape: Shape = { kind: 'opaque', name: 'Bytes' }

export const SequencedMessageShape: RecordShape = {
  kind: 'record',
  name: 'Mcasted',
  source: 'SequencedMessage',
  tag: false,
  get fields(): RecordShape['fields'] { return [
    { name: 'ring', shape: RingShape },
    { name: 'seq', shape: { kind: 'int' } },
    { name: 'ordinal', shape: { kind: 'int' } },
    { name: 'from', shape: { kind: 'node' } },
    { name: 'safe', shape: { kind: 'bool' } },
    { name: 'body', shape: BodyShape },
  ] },
}

export const BodyShape: EnumShape = {
  kind: 'enum',
  name: 'Body',
  get cases(): EnumShape['cases'] { return [
    { name: 'Plain', fields: [{ name: 'payload', shape: PayloadShape }] },
    {
      name: 'Packet',
      fields: [
        { name: 'pieces', shape: { kind: 'list', of: BytesShape } },
        { name: 'goesOn', shape: { kind: 'int' } },
        { name: 'continues', shape: { kind: 'int' } },
      ],
    },
    { name: 'Old', fields: [{ name: 'of', shape: SequencedMessageShape }] },
  ] },
}

export const SendShape: RecordShape = {
  kind: 'record',
  name: 'Send',
  tag: true,
  fields: [{ name: 'body', shape: BodyShape }, { name: 'urgent', shape: { kind: 'bool' } }],
}

export const SendTogetherShape: RecordShape = {
  kind: 'record',
  name: 'SendTogether',
  tag: true,
  fields: [
    { name: 'before', shape: BodyShape },
    { name: 'alone', shape: BodyShape },
    { name: 'both', shape: BodyShape },
    { name: 'urgent', shape: { kind: 'bool' } },
  ],
}

export const DeliveredShape: RecordShape = {
  kind: 'record',
  name: 'Delivered',
  tag: true,
  fields: [{ name: 'of', shape: SequencedMessageShape }],
}

export const TransitionalInstalledShape: RecordShape = {
  kind: 'record',
  name: 'Moved',
  source: 'TransitionalInstalled',
  tag: true,
  fields: [{ name: 'ring', shape: RingShape }, { name: 'members', shape: { kind: 'set', of: { kind: 'node' } } }],
}

export const InstalledShape: RecordShape = {
  kind: 'record',
  name: 'Installed',
  tag: true,
  fields: [{ name: 'ring', shape: RingShape }, { name: 'members', shape: { kind: 'set', of: { kind: 'node' } } }],
}

export const SyncDoneShape: RecordShape = {
  kind: 'record',
  name: 'SyncDone',
  tag: true,
  fields: [{ name: 'ring', shape: RingShape }],
}

export const LeaveShape: RecordShape = { kind: 'record', name: 'Leave', tag: true, fields: [] }

export const RenewRingShape: RecordShape = { kind: 'record', name: 'RenewRing', tag: true, fields: [] }

export const AwaitStabilityShape: RecordShape = {
  kind: 'record',
  name: 'AwaitStability',
  tag: true,
  fields: [{ name: 'ring', shape: RingShape }],
}

export const MessagesStableShape: RecordShape = {
  kind: 'record',
  name: 'MessagesStable',
  tag: true,
  fields: [{ name: 'ring', shape: RingShape }],
}

export const MulticastShape: RecordShape = {
  kind: 'record',
  name: 'Multicast',
  tag: true,
  fields: [{ name: 'payload', shape: PayloadShape }],
}

export const DeliverShape: RecordShape = {
  kind: 'record',
  name: 'Deliver',
  tag: true,
  fields: [{ name: 'payload', shape: PayloadShape }, { name: 'from', shape: { kind: 'node' } }],
}

export const StragglingShape: RecordShape = {
  kind: 'record',
  name: 'Straggling',
  tag: true,
  fields: [{ name: 'now', shape: { kind: 'bool' } }],
}

export const TransitionalShape: RecordShape = {
  kind: 'record',
  name: 'Transitional',
  tag: true,
  fields: [{ name: 'ring', shape: RingShape }, { name: 'members', shape: { kind: 'set', of: { kind: 'node' } } }],
}

export const RegularShape: RecordShape = {
  kind: 'record',
  name: 'Regular',
  tag: true,
  fields: [{ name: 'ring', shape: RingShape }, { name: 'members', shape: { kind: 'set', of: { kind: 'node' } } }],
}
