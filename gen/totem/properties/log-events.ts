// Written by `npm run gen` from spec/totem/properties/log-events.mu. Do not edit.

import type { NodeId } from '../../../src/core/machine.ts'
import type { EnumShape, RecordShape } from '../../../src/core/shape.ts'
import type { Rec, SortedMap, SortedSet } from '../../../src/core/value.ts'
import { type Cause, CauseShape } from '../../totem/evs/messages.ts'
import { type Ring, RingShape } from '../../totem/types.ts'
import { type Device, DeviceShape, type TieBreaker, TieBreakerShape } from '../../votequorum/messages.ts'

/** The signals that corosync's log lines are parsed into. The monitor in `totem/properties/logs` checks them. */

/** The options of the cluster's corosync.conf. If they are known, this signal precedes all log lines. */
export type LogOptions = Rec & {
  readonly kind: 'LogOptions'
  readonly votes: SortedMap<NodeId, number>
  readonly expectedVotes: number | null
  readonly twoNode: boolean
  readonly device: Device | null
  readonly waitForAll: boolean | null
  readonly tieBreaker: TieBreaker
  readonly lastManStanding: boolean
  readonly allowDownscale: boolean
  readonly expectedVotesTracking: boolean
}

/** A daemon starts. Only the ring sequence number survives from the node's previous incarnation. */
export type LogStart = Rec & { readonly kind: 'LogStart' }

/** Lines are missing here: the log begins in the middle of a run, or reports that it dropped lines. */
export type LogGap = Rec & { readonly kind: 'LogGap' }

/** Votes, or options, change while the cluster runs. */
export type LogVotesChange = Rec & { readonly kind: 'LogVotesChange' }

/**
 * The node has loaded its stored ring sequence number, and logs it as the id of its initial ring. `LogStored` writes a new number.
 */
export type LogLoaded = Rec & { readonly kind: 'LogLoaded'; readonly ring: Ring }

export type LogStored = Rec & { readonly kind: 'LogStored'; readonly seq: number }

/** A phase of ring formation begins. A cause that has no name here is None. */
export type LogGather = Rec & { readonly kind: 'LogGather'; readonly cause: Cause | null }

export type LogCommit = Rec & { readonly kind: 'LogCommit' }

export type LogRecovery = Rec & { readonly kind: 'LogRecovery' }

export type LogOperational = Rec & { readonly kind: 'LogOperational' }

/** The token, or consensus, was lost in this phase. */
export type LogLost = Rec & { readonly kind: 'LogLost'; readonly place: LogPhase }

/**
 * The contents of the commit token. The log lists the transitional members first, and then each member followed by its old ring.
 * `place` is the member's index in its list, from 0.
 */
export type LogTransitional = Rec & {
  readonly kind: 'LogTransitional'
  readonly place: number
  readonly member: NodeId
}

export type LogPosition = Rec & { readonly kind: 'LogPosition'; readonly place: number; readonly member: NodeId }

export type LogPrevious = Rec & { readonly kind: 'LogPrevious'; readonly ring: Ring }

/** A ring is installed. Lists that the log has cut off are None. */
export type LogFormed = Rec & {
  readonly kind: 'LogFormed'
  readonly ring: Ring
  readonly joined: SortedSet<NodeId> | null
  readonly left: SortedSet<NodeId> | null
}

/**
 * A ring is installed by corosync 2, which names rings by an address. `rep` is then no node id, but all members log the same value.
 */
export type LogFormedByAddress = Rec & {
  readonly kind: 'LogFormedByAddress'
  readonly ring: Ring
  readonly joined: SortedSet<NodeId> | null
  readonly left: SortedSet<NodeId> | null
}

/** A member's leave message arrived (`LogLeaveHeard`), or members left the ring without one (`LogLeaveMissed`). */
export type LogLeaveHeard = Rec & { readonly kind: 'LogLeaveHeard'; readonly member: NodeId }

export type LogLeaveMissed = Rec & { readonly kind: 'LogLeaveMissed'; readonly failed: SortedSet<NodeId> }

/** The membership that the services synchronise with, and its difference from the last synchronised one. */
export type LogSyncMembers = Rec & { readonly kind: 'LogSyncMembers'; readonly members: SortedSet<NodeId> }

export type LogSyncJoined = Rec & { readonly kind: 'LogSyncJoined'; readonly members: SortedSet<NodeId> }

export type LogSyncLeft = Rec & { readonly kind: 'LogSyncLeft'; readonly members: SortedSet<NodeId> }

/**
 * Synchronisation begins, the quorum service commits, and all services are done. Only detailed logs have the first two.
 */
export type LogSyncBegins = Rec & { readonly kind: 'LogSyncBegins' }

export type LogSyncCommitted = Rec & { readonly kind: 'LogSyncCommitted' }

export type LogSynced = Rec & { readonly kind: 'LogSynced' }

/**
 * The node gains or loses quorum (`LogPrimary`), and reports the members that its quorum decision applies to (`LogMembers`).
 */
export type LogPrimary = Rec & { readonly kind: 'LogPrimary'; readonly primary: boolean }

export type LogMembers = Rec & { readonly kind: 'LogMembers'; readonly members: SortedSet<NodeId> }

/** A node's phase, as far as its log shows. */
export type LogPhase = 'Unsure' | 'Booting' | 'Gathering' | 'Committing' | 'Recovering' | 'Operating'

export const LogOptionsShape: RecordShape = {
  kind: 'record',
  name: 'LogOptions',
  tag: true,
  fields: [
    { name: 'votes', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'int' } } },
    { name: 'expectedVotes', shape: { kind: 'option', of: { kind: 'int' } } },
    { name: 'twoNode', shape: { kind: 'bool' } },
    { name: 'device', shape: { kind: 'option', of: DeviceShape } },
    { name: 'waitForAll', shape: { kind: 'option', of: { kind: 'bool' } } },
    { name: 'tieBreaker', shape: TieBreakerShape },
    { name: 'lastManStanding', shape: { kind: 'bool' } },
    { name: 'allowDownscale', shape: { kind: 'bool' } },
    { name: 'expectedVotesTracking', shape: { kind: 'bool' } },
  ],
}

export const LogStartShape: RecordShape = { kind: 'record', name: 'LogStart', tag: true, fields: [] }

export const LogGapShape: RecordShape = { kind: 'record', name: 'LogGap', tag: true, fields: [] }

export const LogVotesChangeShape: RecordShape = { kind: 'record', name: 'LogVotesChange', tag: true, fields: [] }

export const LogLoadedShape: RecordShape = {
  kind: 'record',
  name: 'LogLoaded',
  tag: true,
  fields: [{ name: 'ring', shape: RingShape }],
}

export const LogStoredShape: RecordShape = {
  kind: 'record',
  name: 'LogStored',
  tag: true,
  fields: [{ name: 'seq', shape: { kind: 'int' } }],
}

export const LogGatherShape: RecordShape = {
  kind: 'record',
  name: 'LogGather',
  tag: true,
  fields: [{ name: 'cause', shape: { kind: 'option', of: CauseShape } }],
}

export const LogCommitShape: RecordShape = { kind: 'record', name: 'LogCommit', tag: true, fields: [] }

export const LogRecoveryShape: RecordShape = { kind: 'record', name: 'LogRecovery', tag: true, fields: [] }

export const LogOperationalShape: RecordShape = { kind: 'record', name: 'LogOperational', tag: true, fields: [] }

export const LogPhaseShape: EnumShape = {
  kind: 'enum',
  name: 'LogPlace',
  source: 'LogPhase',
  cases: [
    { name: 'Unsure', fields: [] },
    { name: 'Booting', fields: [] },
    { name: 'Gathering', fields: [] },
    { name: 'Committing', fields: [] },
    { name: 'Recovering', fields: [] },
    { name: 'Operating', fields: [] },
  ],
}

export const LogLostShape: RecordShape = {
  kind: 'record',
  name: 'LogLost',
  tag: true,
  fields: [{ name: 'place', shape: LogPhaseShape }],
}

export const LogTransitionalShape: RecordShape = {
  kind: 'record',
  name: 'LogTransitional',
  tag: true,
  fields: [{ name: 'place', shape: { kind: 'int' } }, { name: 'member', shape: { kind: 'node' } }],
}

export const LogPositionShape: RecordShape = {
  kind: 'record',
  name: 'LogPosition',
  tag: true,
  fields: [{ name: 'place', shape: { kind: 'int' } }, { name: 'member', shape: { kind: 'node' } }],
}

export const LogPreviousShape: RecordShape = {
  kind: 'record',
  name: 'LogPrevious',
  tag: true,
  fields: [{ name: 'ring', shape: RingShape }],
}

export const LogFormedShape: RecordShape = {
  kind: 'record',
  name: 'LogFormed',
  tag: true,
  fields: [
    { name: 'ring', shape: RingShape },
    { name: 'joined', shape: { kind: 'option', of: { kind: 'set', of: { kind: 'node' } } } },
    { name: 'left', shape: { kind: 'option', of: { kind: 'set', of: { kind: 'node' } } } },
  ],
}

export const LogFormedByAddressShape: RecordShape = {
  kind: 'record',
  name: 'LogFormedByAddress',
  tag: true,
  fields: [
    { name: 'ring', shape: RingShape },
    { name: 'joined', shape: { kind: 'option', of: { kind: 'set', of: { kind: 'node' } } } },
    { name: 'left', shape: { kind: 'option', of: { kind: 'set', of: { kind: 'node' } } } },
  ],
}

export const LogLeaveHeardShape: RecordShape = {
  kind: 'record',
  name: 'LogLeaveHeard',
  tag: true,
  fields: [{ name: 'member', shape: { kind: 'node' } }],
}

export const LogLeaveMissedShape: RecordShape = {
  kind: 'record',
  name: 'LogLeaveMissed',
  tag: true,
  fields: [{ name: 'failed', shape: { kind: 'set', of: { kind: 'node' } } }],
}

export const LogSyncMembersShape: RecordShape = {
  kind: 'record',
  name: 'LogSyncMembers',
  tag: true,
  fields: [{ name: 'members', shape: { kind: 'set', of: { kind: 'node' } } }],
}

export const LogSyncJoinedShape: RecordShape = {
  kind: 'record',
  name: 'LogSyncJoined',
  tag: true,
  fields: [{ name: 'members', shape: { kind: 'set', of: { kind: 'node' } } }],
}

export const LogSyncLeftShape: RecordShape = {
  kind: 'record',
  name: 'LogSyncLeft',
  tag: true,
  fields: [{ name: 'members', shape: { kind: 'set', of: { kind: 'node' } } }],
}

export const LogSyncBeginsShape: RecordShape = { kind: 'record', name: 'LogSyncBegins', tag: true, fields: [] }

export const LogSyncCommittedShape: RecordShape = { kind: 'record', name: 'LogSyncCommitted', tag: true, fields: [] }

export const LogSyncedShape: RecordShape = { kind: 'record', name: 'LogSynced', tag: true, fields: [] }

export const LogPrimaryShape: RecordShape = {
  kind: 'record',
  name: 'LogPrimary',
  tag: true,
  fields: [{ name: 'primary', shape: { kind: 'bool' } }],
}

export const LogMembersShape: RecordShape = {
  kind: 'record',
  name: 'LogMembers',
  tag: true,
  fields: [{ name: 'members', shape: { kind: 'set', of: { kind: 'node' } } }],
}
