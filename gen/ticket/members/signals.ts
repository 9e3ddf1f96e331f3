// Written by `npm run gen` from spec/ticket/members/signals.mu. Do not edit.

import type { NodeId } from '../../../src/core/machine.ts'
import type { EnumShape, RecordShape } from '../../../src/core/shape.ts'
import type { Rec, SortedMap, SortedSet } from '../../../src/core/value.ts'
import {
  type Agreement,
  AgreementShape,
  type MemberSettings,
  MemberSettingsShape,
  type Seat,
  SeatShape,
} from '../../ticket/members/lists.ts'

/** The signals between `RegistryMembers`, `Ticket` and their host. */

/**
 * From the host, directly after the start. `incarnation` is a number above 0 that no earlier process of this member had. `restored`
 * replaces the stored agreement, for a floating member. `wasInUse`: an earlier release has left state, but no agreement. `sibling` is
 * the list of another ticket. `isAdded`: a reload has added this one, so a list that it has stored may have missed any number of changes.
 */
export type MemberStarted = Rec & {
  readonly kind: 'MemberStarted'
  readonly settings: MemberSettings
  readonly incarnation: number
  readonly restored: Agreement | null
  readonly wasInUse: boolean
  readonly sibling: SortedMap<NodeId, Seat> | null
  readonly isAdded: boolean
}

export type SettingsReloaded = Rec & { readonly kind: 'SettingsReloaded'; readonly settings: MemberSettings }

/** From the host of a floating member: its successor would find this agreement in the cluster. */
export type AgreementStored = Rec & { readonly kind: 'AgreementStored'; readonly agreement: Agreement }

/**
 * An operator asserts that the members which the file does not list are stopped, and that their sites run nothing.
 */
export type ForceMembers = Rec & { readonly kind: 'ForceMembers' }

/**
 * The answer. The file is in force unless some of its sites are `missing`: they are not known to have it too. `wasDue` is false if
 * there was nothing to change.
 */
export type MembersForced = Rec & {
  readonly kind: 'MembersForced'
  readonly missing: SortedSet<NodeId>
  readonly wasDue: boolean
}

/** To the host: the members with which messages are exchanged, and their addresses. */
export type ContactsChanged = Rec & { readonly kind: 'ContactsChanged'; readonly addresses: SortedMap<NodeId, string> }

/** The answer to a grant at a site that is not in the agreed list. */
export type MembersUnsettled = Rec & { readonly kind: 'MembersUnsettled' }

/**
 * `hasList`: the peer has this member's list, or a later one. `hasOtherUnit`: its times on the wire have another unit, which
 * is milliseconds if it `hasFractions`. `steady` is from its statement.
 */
export type KnownPeer = Rec & {
  readonly incarnation: number
  readonly hasList: boolean
  readonly expire: number
  readonly acquireAfter: number
  readonly hasOtherUnit: boolean
  readonly ownedTerm: number | null
  readonly hasFractions: boolean
  readonly steady: boolean
}

/**
 * Why a list is believed. `Shared`: other members have it too. `OwnFile` and `Doubtful`: it is only this member's file.
 */
export type Basis = 'Shared' | 'OwnFile' | 'Doubtful'

/**
 * Only `candidates` may obtain a lease. Any of the `sites` may have one. While this member is blank, it must take the `unheard` members
 * for those of a registry that has an owner. It is `contradicted` while one of them still answers with `Unlisted`.
 */
export type Electorate = Rec & {
  readonly version: number
  readonly voters: SortedSet<NodeId>
  readonly sites: SortedSet<NodeId>
  readonly candidates: SortedSet<NodeId>
  readonly basis: Basis
  readonly incarnation: number
  readonly peers: SortedMap<NodeId, KnownPeer>
  readonly unheard: SortedSet<NodeId>
  readonly contradicted: boolean
}

export type ElectorateChanged = Rec & { readonly kind: 'ElectorateChanged'; readonly electorate: Electorate }

/**
 * `version` is present while this site has a lease or may be stopping after one. It is that of the list whose majority gave it, or 0.
 * `stopTime` is the site's measured need. With `mayLinger`, its resources may stay active for any time.
 */
export type LeaseFacts = Rec & {
  readonly promisee: NodeId | null
  readonly blank: boolean
  readonly ownedTerm: number | null
  readonly version: number | null
  readonly stopTime: number | null
  readonly mayLinger: boolean
}

/**
 * `Ticket` answers with `LeaseChecked` in the same step. It also emits that when a new list has confirmed its lease.
 */
export type CheckLease = Rec & { readonly kind: 'CheckLease' }

export type LeaseChecked = Rec & { readonly kind: 'LeaseChecked'; readonly facts: LeaseFacts }

export const MemberStartedShape: RecordShape = {
  kind: 'record',
  name: 'MemberStarted',
  tag: true,
  fields: [
    { name: 'settings', shape: MemberSettingsShape },
    { name: 'incarnation', shape: { kind: 'int' } },
    { name: 'restored', shape: { kind: 'option', of: AgreementShape } },
    { name: 'wasInUse', shape: { kind: 'bool' } },
    { name: 'sibling', shape: { kind: 'option', of: { kind: 'map', key: { kind: 'node' }, of: SeatShape } } },
    { name: 'isAdded', shape: { kind: 'bool' } },
  ],
}

export const SettingsReloadedShape: RecordShape = {
  kind: 'record',
  name: 'SettingsReloaded',
  tag: true,
  fields: [{ name: 'settings', shape: MemberSettingsShape }],
}

export const AgreementStoredShape: RecordShape = {
  kind: 'record',
  name: 'AgreementStored',
  tag: true,
  fields: [{ name: 'agreement', shape: AgreementShape }],
}

export const ForceMembersShape: RecordShape = { kind: 'record', name: 'ForceMembers', tag: true, fields: [] }

export const MembersForcedShape: RecordShape = {
  kind: 'record',
  name: 'MembersForced',
  tag: true,
  fields: [
    { name: 'missing', shape: { kind: 'set', of: { kind: 'node' } } },
    { name: 'wasDue', shape: { kind: 'bool' } },
  ],
}

export const ContactsChangedShape: RecordShape = {
  kind: 'record',
  name: 'ContactsChanged',
  tag: true,
  fields: [{ name: 'addresses', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'text' } } }],
}

export const MembersUnsettledShape: RecordShape = { kind: 'record', name: 'MembersUnsettled', tag: true, fields: [] }

export const KnownPeerShape: RecordShape = {
  kind: 'record',
  name: 'KnownPeer',
  tag: false,
  fields: [
    { name: 'incarnation', shape: { kind: 'int' } },
    { name: 'hasList', shape: { kind: 'bool' } },
    { name: 'expire', shape: { kind: 'duration' } },
    { name: 'acquireAfter', shape: { kind: 'duration' } },
    { name: 'hasOtherUnit', shape: { kind: 'bool' } },
    { name: 'ownedTerm', shape: { kind: 'option', of: { kind: 'int' } } },
    { name: 'hasFractions', shape: { kind: 'bool' } },
    { name: 'steady', shape: { kind: 'bool' } },
  ],
}

export const BasisShape: EnumShape = {
  kind: 'enum',
  name: 'Basis',
  cases: [{ name: 'Shared', fields: [] }, { name: 'OwnFile', fields: [] }, { name: 'Doubtful', fields: [] }],
}

export const ElectorateShape: RecordShape = {
  kind: 'record',
  name: 'Electorate',
  tag: false,
  fields: [
    { name: 'version', shape: { kind: 'int' } },
    { name: 'voters', shape: { kind: 'set', of: { kind: 'node' } } },
    { name: 'sites', shape: { kind: 'set', of: { kind: 'node' } } },
    { name: 'candidates', shape: { kind: 'set', of: { kind: 'node' } } },
    { name: 'basis', shape: BasisShape },
    { name: 'incarnation', shape: { kind: 'int' } },
    { name: 'peers', shape: { kind: 'map', key: { kind: 'node' }, of: KnownPeerShape } },
    { name: 'unheard', shape: { kind: 'set', of: { kind: 'node' } } },
    { name: 'contradicted', shape: { kind: 'bool' } },
  ],
}

export const ElectorateChangedShape: RecordShape = {
  kind: 'record',
  name: 'ElectorateChanged',
  tag: true,
  fields: [{ name: 'electorate', shape: ElectorateShape }],
}

export const LeaseFactsShape: RecordShape = {
  kind: 'record',
  name: 'LeaseFacts',
  tag: false,
  fields: [
    { name: 'promisee', shape: { kind: 'option', of: { kind: 'node' } } },
    { name: 'blank', shape: { kind: 'bool' } },
    { name: 'ownedTerm', shape: { kind: 'option', of: { kind: 'int' } } },
    { name: 'version', shape: { kind: 'option', of: { kind: 'int' } } },
    { name: 'stopTime', shape: { kind: 'option', of: { kind: 'duration' } } },
    { name: 'mayLinger', shape: { kind: 'bool' } },
  ],
}

export const CheckLeaseShape: RecordShape = { kind: 'record', name: 'CheckLease', tag: true, fields: [] }

export const LeaseCheckedShape: RecordShape = {
  kind: 'record',
  name: 'LeaseChecked',
  tag: true,
  fields: [{ name: 'facts', shape: LeaseFactsShape }],
}
