// Written by `npm run gen` from spec/totem/evs/messages.mu. Do not edit.

import type { NodeId } from '../../../src/core/machine.ts'
import { first } from '../../../src/core/ops.ts'
import { partialOps } from '../../../src/core/partial.ts'
import type { EnumShape, RecordShape } from '../../../src/core/shape.ts'
import { List, type Rec, type SortedSet } from '../../../src/core/value.ts'
import { type Ring, RingShape, type SequencedMessage, SequencedMessageShape } from '../../totem/types.ts'

/**
 * The messages of the Totem single-ring protocol, and the types and signals that the parts of `Evs` share. See `totem/evs`.
 */

const file = 'spec/totem/evs/messages.mu'
const { itemAt } = partialOps(file)

/** The reason for entering Gather, in the order of corosync's numbers. */
export type Cause =
  | 'ConsensusTimeout'
  | 'TokenLostInOperational'
  | 'TokenLostInGather'
  | 'TokenLostInCommit'
  | 'TokenLostInRecovery'
  | 'FailedToReceive'
  | 'ForeignInOperational'
  | 'ForeignInGather'
  | 'MergeInOperational'
  | 'MergeInGather'
  | 'MergeDuringJoin'
  | 'JoinInOperational'
  | 'JoinInCommit'
  | 'JoinInRecovery'
  | 'InterfaceUp'

/** A retransmission request for one multicast. */
export type RetransmitRequest = Rec & { readonly ring: Ring; readonly seq: number }

/**
 * One member's entry in the commit token: its old ring, its aru and last delivered message there, and whether it has received all of
 * that ring's messages.
 */
export type Entry = Rec & {
  readonly oldRing: Ring
  readonly aru: number
  readonly delivered: number
  readonly received: boolean
}

/**
 * The regular token. `seq` is the highest sequence number assigned. `aru` starts at -1, below every sequence number, and `aruBy` is
 * the member that set it below `seq`. `missing` lists the retransmission requests. `fcc` (flow control count) counts the messages
 * sent in the last rotation, and `backlog` those still queued. `moreOld` is corosync's `retrans_flg`: a member still has messages of
 * an old ring to retransmit. `hop` is corosync's `token_seq`, which rises each time that the token is forwarded.
 */
export type Token = Rec & {
  readonly kind: 'Token'
  readonly ring: Ring
  readonly seq: number
  readonly hop: number
  readonly aru: number
  readonly aruBy: NodeId | null
  readonly missing: List<RetransmitRequest>
  readonly fcc: number
  readonly backlog: number
  readonly moreOld: boolean
}

/** A numbered message. A retransmission is identical to the original. */
export type Mcast = Rec & { readonly kind: 'Mcast'; readonly of: SequencedMessage }

/**
 * A proposed membership: the nodes that the sender knows (`proc`), and those among them that it considers failed.
 */
export type Join = Rec & {
  readonly kind: 'Join'
  readonly proc: SortedSet<NodeId>
  readonly failed: SortedSet<NodeId>
  readonly ringSeq: number
  readonly leaving: boolean
}

/** Travels twice around the new ring. `index` counts the members that have added their entry. */
export type CommitToken = Rec & {
  readonly kind: 'CommitToken'
  readonly ring: Ring
  readonly hop: number
  readonly moreOld: boolean
  readonly members: List<NodeId>
  readonly entries: List<Entry>
  readonly index: number
}

export type MergeDetect = Rec & { readonly kind: 'MergeDetect'; readonly ring: Ring }

export type HoldCancel = Rec & { readonly kind: 'HoldCancel'; readonly ring: Ring }

/** The last token that this node forwarded, regular or commit, which it keeps for retransmission. */
export type SavedToken =
  | Rec & { readonly kind: 'Nothing' }
  | Rec & { readonly kind: 'Ringing'; readonly token: Token }
  | Rec & { readonly kind: 'Forming'; readonly token: CommitToken; readonly next: NodeId }

/** Output: the node has entered Gather. corosync logs the same event. */
export type GatherEntered = Rec & { readonly kind: 'GatherEntered'; readonly cause: Cause }

/** Output: a counter of this ring has reached `renewAt`, so the node forms a new one. */
export type RingExhausted = Rec & { readonly kind: 'RingExhausted'; readonly ring: Ring }

/** Output: a message has received its sequence number. Monitors treat this as the send event. */
export type Sequenced = Rec & { readonly kind: 'Sequenced'; readonly of: SequencedMessage }

export const CauseShape: EnumShape = {
  kind: 'enum',
  name: 'Cause',
  cases: [
    { name: 'ConsensusTimeout', fields: [] },
    { name: 'TokenLostInOperational', fields: [] },
    { name: 'TokenLostInGather', fields: [] },
    { name: 'TokenLostInCommit', fields: [] },
    { name: 'TokenLostInRecovery', fields: [] },
    { name: 'FailedToReceive', fields: [] },
    { name: 'ForeignInOperational', fields: [] },
    { name: 'ForeignInGather', fields: [] },
    { name: 'MergeInOperational', fields: [] },
    { name: 'MergeInGather', fields: [] },
    { name: 'MergeDuringJoin', fields: [] },
    { name: 'JoinInOperational', fields: [] },
    { name: 'JoinInCommit', fields: [] },
    { name: 'JoinInRecovery', fields: [] },
    { name: 'InterfaceUp', fields: [] },
  ],
}

export const RetransmitRequestShape: RecordShape = {
  kind: 'record',
  name: 'Missing',
  source: 'RetransmitRequest',
  tag: false,
  fields: [{ name: 'ring', shape: RingShape }, { name: 'seq', shape: { kind: 'int' } }],
}

export const EntryShape: RecordShape = {
  kind: 'record',
  name: 'Entry',
  tag: false,
  fields: [
    { name: 'oldRing', shape: RingShape },
    { name: 'aru', shape: { kind: 'int' } },
    { name: 'delivered', shape: { kind: 'int' } },
    { name: 'received', shape: { kind: 'bool' } },
  ],
}

export const TokenShape: RecordShape = {
  kind: 'record',
  name: 'Token',
  tag: true,
  fields: [
    { name: 'ring', shape: RingShape },
    { name: 'seq', shape: { kind: 'int' } },
    { name: 'hop', shape: { kind: 'int' } },
    { name: 'aru', shape: { kind: 'int' } },
    { name: 'aruBy', shape: { kind: 'option', of: { kind: 'node' } } },
    { name: 'missing', shape: { kind: 'list', of: RetransmitRequestShape } },
    { name: 'fcc', shape: { kind: 'int' } },
    { name: 'backlog', shape: { kind: 'int' } },
    { name: 'moreOld', shape: { kind: 'bool' } },
  ],
}

export const McastShape: RecordShape = {
  kind: 'record',
  name: 'Mcast',
  tag: true,
  fields: [{ name: 'of', shape: SequencedMessageShape }],
}

export const JoinShape: RecordShape = {
  kind: 'record',
  name: 'Join',
  tag: true,
  fields: [
    { name: 'proc', shape: { kind: 'set', of: { kind: 'node' } } },
    { name: 'failed', shape: { kind: 'set', of: { kind: 'node' } } },
    { name: 'ringSeq', shape: { kind: 'int' } },
    { name: 'leaving', shape: { kind: 'bool' } },
  ],
}

export const CommitTokenShape: RecordShape = {
  kind: 'record',
  name: 'CommitToken',
  tag: true,
  fields: [
    { name: 'ring', shape: RingShape },
    { name: 'hop', shape: { kind: 'int' } },
    { name: 'moreOld', shape: { kind: 'bool' } },
    { name: 'members', shape: { kind: 'list', of: { kind: 'node' } } },
    { name: 'entries', shape: { kind: 'list', of: EntryShape } },
    { name: 'index', shape: { kind: 'int' } },
  ],
}

export const MergeDetectShape: RecordShape = {
  kind: 'record',
  name: 'MergeDetect',
  tag: true,
  fields: [{ name: 'ring', shape: RingShape }],
}

export const HoldCancelShape: RecordShape = {
  kind: 'record',
  name: 'HoldCancel',
  tag: true,
  fields: [{ name: 'ring', shape: RingShape }],
}

export const SavedTokenShape: EnumShape = {
  kind: 'enum',
  name: 'Saved',
  source: 'SavedToken',
  cases: [
    { name: 'Nothing', fields: [] },
    { name: 'Ringing', fields: [{ name: 'token', shape: TokenShape }] },
    {
      name: 'Forming',
      fields: [{ name: 'token', shape: CommitTokenShape }, { name: 'next', shape: { kind: 'node' } }],
    },
  ],
}

export const GatherEnteredShape: RecordShape = {
  kind: 'record',
  name: 'GatherEntered',
  tag: true,
  fields: [{ name: 'cause', shape: CauseShape }],
}

export const RingExhaustedShape: RecordShape = {
  kind: 'record',
  name: 'RingExhausted',
  tag: true,
  fields: [{ name: 'ring', shape: RingShape }],
}

export const SequencedShape: RecordShape = {
  kind: 'record',
  name: 'Sequenced',
  tag: true,
  fields: [{ name: 'of', shape: SequencedMessageShape }],
}

/** Returns the member that follows `n` on the ring. */
export function ringSuccessor(ring: List<NodeId>, n: NodeId): NodeId {
  return first(new List<NodeId>(ring.items.filter(m => m > n))) ?? itemAt(ring, 0, '64:93')
}
