// Written by `npm run gen` from spec/votequorum/messages.mu. Do not edit.

import type { NodeId } from '../../src/core/machine.ts'
import { given, keepPairs, size } from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import type { EnumShape, RecordShape } from '../../src/core/shape.ts'
import { type List, type Rec, type SortedMap, type SortedSet, setOf } from '../../src/core/value.ts'
import { type Flag, FlagShape, type Ring, RingShape } from '../totem/types.ts'

/**
 * The types and signals of `Votequorum`, and the functions that derive vote counts from its settings. The multicast payloads are
 * declared in `totem/types`.
 */

const file = 'spec/votequorum/messages.mu'
const { div, int, sum } = partialOps(file)

/** auto_tie_breaker and auto_tie_breaker_node. */
export type TieBreaker =
  | Rec & { readonly kind: 'Off' }
  | Rec & { readonly kind: 'Lowest' }
  | Rec & { readonly kind: 'Highest' }
  | Rec & { readonly kind: 'Listed'; readonly _1: List<NodeId> }

/**
 * The settings of quorum.device. A node counts the device's votes while the device's polls on that node cast them. The device must poll
 * within `timeout`, and within `syncTimeout` after a new ring. If `votes` is absent, each of the N nodes must have one vote, and the
 * device has N - 1.
 */
export type Device = Rec & { readonly votes: number | null; readonly timeout: number; readonly syncTimeout: number }

/** The settings that a reload may change. `votes` is by node, and is empty without a nodelist. */
export type Settings_ = Rec & {
  readonly votes: SortedMap<NodeId, number>
  readonly expectedVotes: number | null
  readonly twoNode: boolean
  readonly device: Device | null
}

/**
 * Selects the behaviour that the manual page votequorum(5) describes, or the actual behaviour of corosync 3.1. corosync truncates the
 * number of votes needed for quorum to eight bits, lets allow_downscale go below the configured expected votes, and never persists
 * expected_votes_tracking. When wait_for_all is cancelled, it also resets the votes that operators have set.
 */
export type Promises = 'Manual' | 'Corosync31'

/** A node's record of another node or of itself. Only the votes of members count. */
export type NodeRecord = Rec & {
  readonly votes: number
  readonly expected: number
  readonly flags: SortedSet<Flag>
  readonly member: boolean
}

/**
 * The state of a node in query results. A `Departing` node has announced that it leaves, but is still in the ring.
 */
export type NodeState = 'Member' | 'Dead' | 'Departing'

/** A quorum state, with the ring on which it was decided. */
export type RingQuorum = Rec & { readonly ring: Ring; readonly members: SortedSet<NodeId>; readonly quorate: boolean }

export type VoteCount = Rec & {
  readonly total: number
  readonly quorum: number
  readonly expected: number
  readonly highestExpected: number
}

export type Request =
  | 'SetExpected'
  | 'SetVotes'
  | 'ReadConfig'
  | 'Register'
  | 'Unregister'
  | 'Rename'
  | 'Poll'
  | 'AllowMasterWins'

/** The result of a request. The variants correspond to libvotequorum's cs_error_t. */
export type Answer =
  | 'Ok'
  | 'InvalidParameter'
  | 'Access'
  | 'NotExist'
  | 'NameNotFound'
  | 'Exists'
  | 'TryAgain'
  | 'WrongRing'

/**
 * The quorum state. It is emitted after each synchronisation of services, and whenever `quorate` changes outside one.
 */
export type QuorumChanged = Rec & {
  readonly kind: 'QuorumChanged'
  readonly quorate: boolean
  readonly members: SortedSet<NodeId>
  readonly total: number
  readonly quorum: number
  readonly expected: number
}

/**
 * The votes of a ring. `total` includes those of a quorum device. Half of the `expected` votes suffice if they include the
 * member that the `tieBreaker` selects. A tally does not name that member, because passing on its id would break the symmetry of nodes.
 * All nodes together have the `listed` votes, and no partition can be quorate unless its nodes have at least the `fewest`.
 */
export type Tally = Rec & {
  readonly votes: SortedMap<NodeId, number>
  readonly total: number
  readonly quorum: number
  readonly expected: number
  readonly tieBreaker: TieBreaker
  readonly listed: number
  readonly fewest: number
}

/** It precedes each `QuorumChanged`, and also follows each recount between two synchronisations. */
export type VotesCounted = Rec & { readonly kind: 'VotesCounted'; readonly tally: Tally }

/**
 * The quorum state for clients. It is emitted at each new ring, with each `QuorumChanged`, and in answer to `GetQuorum`. During a
 * synchronisation it still describes the previous ring.
 */
export type QuorumReported = Rec & { readonly kind: 'QuorumReported'; readonly verdict: RingQuorum }

export type GetQuorum = Rec & { readonly kind: 'GetQuorum' }

/**
 * The second answer to `GetQuorum`: the votes on the reported ring, and the state of every known node. `undecided` is the ring that is
 * being synchronised, if any. It is reported as inquorate, because its quorum is not decided yet.
 */
export type VotesReported = Rec & {
  readonly kind: 'VotesReported'
  readonly votes: VoteCount
  readonly nodes: SortedMap<NodeId, NodeState>
  readonly undecided: RingQuorum | null
}

/** Notifies the quorum device of a new ring. Its polls must name that ring. */
export type NodeListChanged = Rec & {
  readonly kind: 'NodeListChanged'
  readonly ring: Ring
  readonly members: SortedSet<NodeId>
}

export type ExpectedVotesChanged = Rec & { readonly kind: 'ExpectedVotesChanged'; readonly expected: number }

export type Answered = Rec & { readonly kind: 'Answered'; readonly request: Request; readonly answer: Answer }

/**
 * votequorum_getinfo(3) for a node, by default this one. `total` in the answer includes the device if that node has its vote.
 */
export type GetInfo = Rec & { readonly kind: 'GetInfo'; readonly about: NodeId | null }

export type Info = Rec & {
  readonly kind: 'Info'
  readonly node: NodeId
  readonly state: NodeState
  readonly votes: number
  readonly expected: number
  readonly highestExpected: number
  readonly total: number
  readonly quorum: number
  readonly quorate: boolean
  readonly twoNode: boolean
  readonly waitForAll: boolean
  readonly lastManStanding: boolean
  readonly autoTieBreaker: boolean
  readonly allowDownscale: boolean
  readonly flags: SortedSet<Flag>
  readonly deviceName: string | null
  readonly deviceVotes: number
}

/** The answer to `GetInfo` for an unknown node. */
export type NoInfo = Rec & { readonly kind: 'NoInfo'; readonly node: NodeId }

/** votequorum_setexpected(3) and votequorum_setvotes(3). */
export type SetExpectedVotes = Rec & { readonly kind: 'SetExpectedVotes'; readonly expected: number }

export type SetNodeVotes = Rec & { readonly kind: 'SetNodeVotes'; readonly node: NodeId; readonly votes: number }

/** votequorum_setvotes(3) for node 0, the quorum device. */
export type SetDeviceVotes = Rec & { readonly kind: 'SetDeviceVotes'; readonly votes: number }

/** quorum.cancel_wait_for_all. */
export type CancelWaitForAll = Rec & { readonly kind: 'CancelWaitForAll' }

/** This node has read its configuration again. corosync-cfgtool -R causes this on every member. */
export type Reload = Rec & { readonly kind: 'Reload'; readonly settings: Settings_; readonly succeeded: boolean }

/**
 * Requests a clean shutdown. `Leave` follows at once or, with allow_downscale, when the announcement is delivered.
 */
export type ShutDown = Rec & { readonly kind: 'ShutDown' }

/** This signal and the following four are requests from this node's quorum device. */
export type RegisterDevice = Rec & { readonly kind: 'RegisterDevice'; readonly name: string }

export type UnregisterDevice = Rec & { readonly kind: 'UnregisterDevice'; readonly name: string }

export type RenameDevice = Rec & { readonly kind: 'RenameDevice'; readonly old: string; readonly new: string }

export type PollDevice = Rec & {
  readonly kind: 'PollDevice'
  readonly name: string
  readonly castsVote: boolean
  readonly ring: Ring
}

export type SetMasterWins = Rec & { readonly kind: 'SetMasterWins'; readonly name: string; readonly allowed: boolean }

/**
 * Selects when a member of a new ring multicasts its `NodeInfo`.
 *
 * - `AtOnce`: it does so as soon as the ring is installed.
 * - `InTurn`: it waits for `SyncTurn` from a model's abstract membership (`views`), and may receive other members' `NodeInfo` first.
 * - `Synchronised`: it waits until `Sync` (totem/sync) synchronises the votequorum service. `Sync` also signals the end of the exchange.
 */
export type Speaking = 'AtOnce' | 'InTurn' | 'Synchronised'

/**
 * From `cluster/replication`, on a node with a CIB: the partition has gained or lost the right to act (see `cluster/authority`). No ring
 * has that right at first.
 */
export type AuthorityChanged = Rec & {
  readonly kind: 'AuthorityChanged'
  readonly ring: Ring
  readonly mayAct: boolean
}

export const TieBreakerShape: EnumShape = {
  kind: 'enum',
  name: 'TieBreaker',
  cases: [
    { name: 'Off', fields: [] },
    { name: 'Lowest', fields: [] },
    { name: 'Highest', fields: [] },
    { name: 'Listed', fields: [{ name: '_1', shape: { kind: 'list', of: { kind: 'node' } } }] },
  ],
}

export const DeviceShape: RecordShape = {
  kind: 'record',
  name: 'Device',
  tag: false,
  fields: [
    { name: 'votes', shape: { kind: 'option', of: { kind: 'int' } } },
    { name: 'timeout', shape: { kind: 'duration' } },
    { name: 'syncTimeout', shape: { kind: 'duration' } },
  ],
}

export const SettingsShape: RecordShape = {
  kind: 'record',
  name: 'Settings',
  tag: false,
  fields: [
    { name: 'votes', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'int' } } },
    { name: 'expectedVotes', shape: { kind: 'option', of: { kind: 'int' } } },
    { name: 'twoNode', shape: { kind: 'bool' } },
    { name: 'device', shape: { kind: 'option', of: DeviceShape } },
  ],
}

export const PromisesShape: EnumShape = {
  kind: 'enum',
  name: 'Promises',
  cases: [{ name: 'Manual', fields: [] }, { name: 'Corosync31', fields: [] }],
}

export const NodeRecordShape: RecordShape = {
  kind: 'record',
  name: 'Standing',
  source: 'NodeRecord',
  tag: false,
  fields: [
    { name: 'votes', shape: { kind: 'int' } },
    { name: 'expected', shape: { kind: 'int' } },
    { name: 'flags', shape: { kind: 'set', of: FlagShape } },
    { name: 'member', shape: { kind: 'bool' } },
  ],
}

export const NodeStateShape: EnumShape = {
  kind: 'enum',
  name: 'NodeState',
  cases: [{ name: 'Member', fields: [] }, { name: 'Dead', fields: [] }, { name: 'Departing', fields: [] }],
}

export const RingQuorumShape: RecordShape = {
  kind: 'record',
  name: 'RingQuorum',
  tag: false,
  fields: [
    { name: 'ring', shape: RingShape },
    { name: 'members', shape: { kind: 'set', of: { kind: 'node' } } },
    { name: 'quorate', shape: { kind: 'bool' } },
  ],
}

export const VoteCountShape: RecordShape = {
  kind: 'record',
  name: 'VoteCount',
  tag: false,
  fields: [
    { name: 'total', shape: { kind: 'int' } },
    { name: 'quorum', shape: { kind: 'int' } },
    { name: 'expected', shape: { kind: 'int' } },
    { name: 'highestExpected', shape: { kind: 'int' } },
  ],
}

export const RequestShape: EnumShape = {
  kind: 'enum',
  name: 'Request',
  cases: [
    { name: 'SetExpected', fields: [] },
    { name: 'SetVotes', fields: [] },
    { name: 'ReadConfig', fields: [] },
    { name: 'Register', fields: [] },
    { name: 'Unregister', fields: [] },
    { name: 'Rename', fields: [] },
    { name: 'Poll', fields: [] },
    { name: 'AllowMasterWins', fields: [] },
  ],
}

export const AnswerShape: EnumShape = {
  kind: 'enum',
  name: 'Answer',
  cases: [
    { name: 'Ok', fields: [] },
    { name: 'InvalidParameter', fields: [] },
    { name: 'Access', fields: [] },
    { name: 'NotExist', fields: [] },
    { name: 'NameNotFound', fields: [] },
    { name: 'Exists', fields: [] },
    { name: 'TryAgain', fields: [] },
    { name: 'WrongRing', fields: [] },
  ],
}

export const QuorumChangedShape: RecordShape = {
  kind: 'record',
  name: 'QuorumChanged',
  tag: true,
  fields: [
    { name: 'quorate', shape: { kind: 'bool' } },
    { name: 'members', shape: { kind: 'set', of: { kind: 'node' } } },
    { name: 'total', shape: { kind: 'int' } },
    { name: 'quorum', shape: { kind: 'int' } },
    { name: 'expected', shape: { kind: 'int' } },
  ],
}

export const TallyShape: RecordShape = {
  kind: 'record',
  name: 'Tally',
  tag: false,
  fields: [
    { name: 'votes', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'int' } } },
    { name: 'total', shape: { kind: 'int' } },
    { name: 'quorum', shape: { kind: 'int' } },
    { name: 'expected', shape: { kind: 'int' } },
    { name: 'tieBreaker', shape: TieBreakerShape },
    { name: 'listed', shape: { kind: 'int' } },
    { name: 'fewest', shape: { kind: 'int' } },
  ],
}

export const VotesCountedShape: RecordShape = {
  kind: 'record',
  name: 'VotesCounted',
  tag: true,
  fields: [{ name: 'tally', shape: TallyShape }],
}

export const QuorumReportedShape: RecordShape = {
  kind: 'record',
  name: 'QuorumReported',
  tag: true,
  fields: [{ name: 'verdict', shape: RingQuorumShape }],
}

export const GetQuorumShape: RecordShape = { kind: 'record', name: 'GetQuorum', tag: true, fields: [] }

export const VotesReportedShape: RecordShape = {
  kind: 'record',
  name: 'VotesReported',
  tag: true,
  fields: [
    { name: 'votes', shape: VoteCountShape },
    { name: 'nodes', shape: { kind: 'map', key: { kind: 'node' }, of: NodeStateShape } },
    { name: 'undecided', shape: { kind: 'option', of: RingQuorumShape } },
  ],
}

export const NodeListChangedShape: RecordShape = {
  kind: 'record',
  name: 'NodeListChanged',
  tag: true,
  fields: [{ name: 'ring', shape: RingShape }, { name: 'members', shape: { kind: 'set', of: { kind: 'node' } } }],
}

export const ExpectedVotesChangedShape: RecordShape = {
  kind: 'record',
  name: 'ExpectedVotesChanged',
  tag: true,
  fields: [{ name: 'expected', shape: { kind: 'int' } }],
}

export const AnsweredShape: RecordShape = {
  kind: 'record',
  name: 'Answered',
  tag: true,
  fields: [{ name: 'request', shape: RequestShape }, { name: 'answer', shape: AnswerShape }],
}

export const GetInfoShape: RecordShape = {
  kind: 'record',
  name: 'GetInfo',
  tag: true,
  fields: [{ name: 'about', shape: { kind: 'option', of: { kind: 'node' } } }],
}

export const InfoShape: RecordShape = {
  kind: 'record',
  name: 'Info',
  tag: true,
  fields: [
    { name: 'node', shape: { kind: 'node' } },
    { name: 'state', shape: NodeStateShape },
    { name: 'votes', shape: { kind: 'int' } },
    { name: 'expected', shape: { kind: 'int' } },
    { name: 'highestExpected', shape: { kind: 'int' } },
    { name: 'total', shape: { kind: 'int' } },
    { name: 'quorum', shape: { kind: 'int' } },
    { name: 'quorate', shape: { kind: 'bool' } },
    { name: 'twoNode', shape: { kind: 'bool' } },
    { name: 'waitForAll', shape: { kind: 'bool' } },
    { name: 'lastManStanding', shape: { kind: 'bool' } },
    { name: 'autoTieBreaker', shape: { kind: 'bool' } },
    { name: 'allowDownscale', shape: { kind: 'bool' } },
    { name: 'flags', shape: { kind: 'set', of: FlagShape } },
    { name: 'deviceName', shape: { kind: 'option', of: { kind: 'text' } } },
    { name: 'deviceVotes', shape: { kind: 'int' } },
  ],
}

export const NoInfoShape: RecordShape = {
  kind: 'record',
  name: 'NoInfo',
  tag: true,
  fields: [{ name: 'node', shape: { kind: 'node' } }],
}

export const SetExpectedVotesShape: RecordShape = {
  kind: 'record',
  name: 'SetExpectedVotes',
  tag: true,
  fields: [{ name: 'expected', shape: { kind: 'int' } }],
}

export const SetNodeVotesShape: RecordShape = {
  kind: 'record',
  name: 'SetNodeVotes',
  tag: true,
  fields: [{ name: 'node', shape: { kind: 'node' } }, { name: 'votes', shape: { kind: 'int' } }],
}

export const SetDeviceVotesShape: RecordShape = {
  kind: 'record',
  name: 'SetDeviceVotes',
  tag: true,
  fields: [{ name: 'votes', shape: { kind: 'int' } }],
}

export const CancelWaitForAllShape: RecordShape = { kind: 'record', name: 'CancelWaitForAll', tag: true, fields: [] }

export const ReloadShape: RecordShape = {
  kind: 'record',
  name: 'Reload',
  tag: true,
  fields: [{ name: 'settings', shape: SettingsShape }, { name: 'succeeded', shape: { kind: 'bool' } }],
}

export const ShutDownShape: RecordShape = { kind: 'record', name: 'ShutDown', tag: true, fields: [] }

export const RegisterDeviceShape: RecordShape = {
  kind: 'record',
  name: 'RegisterDevice',
  tag: true,
  fields: [{ name: 'name', shape: { kind: 'text' } }],
}

export const UnregisterDeviceShape: RecordShape = {
  kind: 'record',
  name: 'UnregisterDevice',
  tag: true,
  fields: [{ name: 'name', shape: { kind: 'text' } }],
}

export const RenameDeviceShape: RecordShape = {
  kind: 'record',
  name: 'RenameDevice',
  tag: true,
  fields: [{ name: 'old', shape: { kind: 'text' } }, { name: 'new', shape: { kind: 'text' } }],
}

export const PollDeviceShape: RecordShape = {
  kind: 'record',
  name: 'PollDevice',
  tag: true,
  fields: [
    { name: 'name', shape: { kind: 'text' } },
    { name: 'castsVote', shape: { kind: 'bool' } },
    { name: 'ring', shape: RingShape },
  ],
}

export const SetMasterWinsShape: RecordShape = {
  kind: 'record',
  name: 'SetMasterWins',
  tag: true,
  fields: [{ name: 'name', shape: { kind: 'text' } }, { name: 'allowed', shape: { kind: 'bool' } }],
}

export const SpeakingShape: EnumShape = {
  kind: 'enum',
  name: 'Speaking',
  cases: [{ name: 'AtOnce', fields: [] }, { name: 'InTurn', fields: [] }, { name: 'Synchronised', fields: [] }],
}

export const AuthorityChangedShape: RecordShape = {
  kind: 'record',
  name: 'AuthorityChanged',
  tag: true,
  fields: [{ name: 'ring', shape: RingShape }, { name: 'mayAct', shape: { kind: 'bool' } }],
}

export const deviceFlags: SortedSet<Flag> = setOf<Flag>(
  ['DeviceRegistered', 'DeviceAlive', 'DeviceCastsVote', 'DeviceMasterWins', 'DeviceInfoSet'],
)

export function nodelistVotes(votes: SortedMap<NodeId, number>): number {
  return sum(votes.values, '106:48')
}

export function allHaveOne(votes: SortedMap<NodeId, number>): boolean {
  return nodelistVotes(votes) === size(votes)
}

export function membersOf(known: SortedMap<NodeId, NodeRecord>): SortedMap<NodeId, NodeRecord> {
  return keepPairs(known, (n, s) => s.member)
}

export function votesOf(known: SortedMap<NodeId, NodeRecord>): number {
  return sum(membersOf(known).values.map(s => s.votes), '110:49')
}

/**
 * The votes of the quorum device: 0 without a device, and `None` if they are not configured and cannot be derived.
 */
export function votesOfDevice(s: Settings_): number | null {
  const d = s.device
  if (d === null) return 0
  const v = d.votes
  if (v !== null) return v
  return s.expectedVotes === null && allHaveOne(s.votes) ? Math.max(0, int(nodelistVotes(s.votes) - 1, '117:81')) : null
}

/**
 * Returns quorum.expected_votes if it is set. Otherwise it sums the nodelist's votes, and those of a device without device.votes.
 */
export function expectedOf(s: Settings_): number {
  return s.expectedVotes ??
    int(
      nodelistVotes(s.votes) + given(s.device, it => it === null ? 0 : it.votes === null ? votesOfDevice(s) ?? 0 : 0),
      '124:8',
    )
}

/** The votes of all nodes, without those of a device. */
export function listedVotes(s: Settings_): number {
  return Math.max(nodelistVotes(s.votes), int(expectedOf(s) - (votesOfDevice(s) ?? 0), '131:64'))
}

/**
 * The votes that a partition's nodes need if the device or the tie-breaker favours it. Its `quorum` may still be the configured one.
 * `mayShrink`: an option can lower the quorum.
 */
export function fewestVotes(s: Settings_, quorum: number, tieBreaker: TieBreaker, mayShrink: boolean): number {
  if (mayShrink) {
    return 1
  }
  const needed = int(
    Math.min(quorum, int(div(expectedOf(s), 2, '137:28') + 1, '137:28')) - (votesOfDevice(s) ?? 0),
    '137:16',
  )
  return Math.max(1, tieBreaker.kind === 'Off' ? needed : Math.min(needed, div(expectedOf(s), 2, '138:67')))
}

/** Whether the device's votes are known, and leave at least two of quorum.expected_votes to the nodes. */
export function deviceFits(s: Settings_): boolean {
  const v = votesOfDevice(s)
  if (v === null) return false
  return v === 0 || given(s.expectedVotes, it => it === null ? true : int(it - v, '148:20') >= 2)
}
