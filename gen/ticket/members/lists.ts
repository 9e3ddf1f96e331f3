// Written by `npm run gen` from spec/ticket/members/lists.mu. Do not edit.

import type { NodeId } from '../../../src/core/machine.ts'
import {
  alter,
  dropKeys,
  emptySet,
  first,
  has,
  intersect,
  keepKeys,
  keysOf,
  last,
  mapValues,
  merge,
  pairs,
  size,
  sortBy,
  take,
  toList,
  toSet,
  union,
  without,
} from '../../../src/core/ops.ts'
import { partialOps } from '../../../src/core/partial.ts'
import type { EnumShape, RecordShape } from '../../../src/core/shape.ts'
import { List, type Rec, type SortedMap, type SortedSet, maker, mapOf, same, setOf } from '../../../src/core/value.ts'

/** Lists of members, the steps from one to another, and the settings that members compare. */

const file = 'spec/ticket/members/lists.mu'
const { min } = partialOps(file)

/** A `Joining` site votes, but may not own the ticket until all other sites know of it. */
export type SeatRole = 'Owning' | 'Joining' | 'Voting'

export type Seat = Rec & { readonly address: string; readonly role: SeatRole }

/**
 * What safety depends on in a member's booth.conf and options. A statement has the site's time to stop as its `acquireAfter`.
 * `tickets` is a checksum of the tickets' names, and with `fractions`
 * the wire has milliseconds instead of seconds.
 */
export type MemberSettings = Rec & {
  readonly members: SortedMap<NodeId, Seat>
  readonly expire: number
  readonly acquireAfter: number
  readonly tickets: number
  readonly registry: boolean
  readonly manual: boolean
  readonly fractions: boolean
}

/** A proposal for the next list. Ballots are ordered by number, and then by list. */
export type Ballot = Rec & { readonly number: number; readonly members: SortedMap<NodeId, Seat> }

/** The list in force, and this member's part in the choice of the next. */
export type Agreement = Rec & {
  readonly version: number
  readonly members: SortedMap<NodeId, Seat>
  readonly promised: Ballot | null
  readonly accepted: Ballot | null
}

/**
 * What a member says about itself. `steady`: its agreement would outlast it, and its site needs no hold. `settled`: it has no lease
 * from the majority of an earlier list, and no promise to a former owner. `ownedTerm`: it has a lease in this term.
 */
export type Statement = Rec & {
  readonly settings: MemberSettings
  readonly agreement: Agreement
  /** steady */ readonly stored: boolean
  readonly settled: boolean
  readonly ownedTerm: number | null
}

/** `AgreedMembers`: the two have stored lists of which neither follows from the other. */
export type Setting = 'Members' | 'AgreedMembers' | 'TicketNames' | 'RegistryMode' | 'TicketMode' | 'Expire'

/**
 * Why a reload is refused. `NewMajority`: the new members could elect an owner without ever hearing of the present one.
 * `SeveralAtOnce`: booth's protocol takes a file at once, so only a change of one member keeps the majorities overlapping.
 */
export type UnsafeStep =
  | Rec & { readonly kind: 'RetiresOwner'; readonly site: NodeId }
  | Rec & { readonly kind: 'NewMajority'; readonly added: SortedSet<NodeId> }
  | Rec & { readonly kind: 'SeveralAtOnce'; readonly changed: SortedSet<NodeId> }

export const SeatRoleShape: EnumShape = {
  kind: 'enum',
  name: 'SeatRole',
  cases: [{ name: 'Owning', fields: [] }, { name: 'Joining', fields: [] }, { name: 'Voting', fields: [] }],
}

export const SeatShape: RecordShape = {
  kind: 'record',
  name: 'Seat',
  tag: false,
  fields: [{ name: 'address', shape: { kind: 'text' } }, { name: 'role', shape: SeatRoleShape }],
}

export const MemberSettingsShape: RecordShape = {
  kind: 'record',
  name: 'MemberSettings',
  tag: false,
  fields: [
    { name: 'members', shape: { kind: 'map', key: { kind: 'node' }, of: SeatShape } },
    { name: 'expire', shape: { kind: 'duration' } },
    { name: 'acquireAfter', shape: { kind: 'duration' } },
    { name: 'tickets', shape: { kind: 'int' } },
    { name: 'registry', shape: { kind: 'bool' } },
    { name: 'manual', shape: { kind: 'bool' } },
    { name: 'fractions', shape: { kind: 'bool' } },
  ],
}

export const BallotShape: RecordShape = {
  kind: 'record',
  name: 'Ballot',
  tag: false,
  fields: [
    { name: 'number', shape: { kind: 'int' } },
    { name: 'members', shape: { kind: 'map', key: { kind: 'node' }, of: SeatShape } },
  ],
}

export const AgreementShape: RecordShape = {
  kind: 'record',
  name: 'Agreement',
  tag: false,
  fields: [
    { name: 'version', shape: { kind: 'int' } },
    { name: 'members', shape: { kind: 'map', key: { kind: 'node' }, of: SeatShape } },
    { name: 'promised', shape: { kind: 'option', of: BallotShape } },
    { name: 'accepted', shape: { kind: 'option', of: BallotShape } },
  ],
}

export const StatementShape: RecordShape = {
  kind: 'record',
  name: 'Statement',
  tag: false,
  fields: [
    { name: 'settings', shape: MemberSettingsShape },
    { name: 'agreement', shape: AgreementShape },
    { name: 'stored', source: 'steady', shape: { kind: 'bool' } },
    { name: 'settled', shape: { kind: 'bool' } },
    { name: 'ownedTerm', shape: { kind: 'option', of: { kind: 'int' } } },
  ],
}

export const SettingShape: EnumShape = {
  kind: 'enum',
  name: 'Setting',
  cases: [
    { name: 'Members', fields: [] },
    { name: 'AgreedMembers', fields: [] },
    { name: 'TicketNames', fields: [] },
    { name: 'RegistryMode', fields: [] },
    { name: 'TicketMode', fields: [] },
    { name: 'Expire', fields: [] },
  ],
}

export const UnsafeStepShape: EnumShape = {
  kind: 'enum',
  name: 'UnsafeStep',
  cases: [
    { name: 'RetiresOwner', fields: [{ name: 'site', shape: { kind: 'node' } }] },
    { name: 'NewMajority', fields: [{ name: 'added', shape: { kind: 'set', of: { kind: 'node' } } }] },
    { name: 'SeveralAtOnce', fields: [{ name: 'changed', shape: { kind: 'set', of: { kind: 'node' } } }] },
  ],
}

const RetiresOwner$ = maker<UnsafeStep>('kind', 'site')
const NewMajority$ = maker<UnsafeStep>('kind', 'added')
const SeveralAtOnce$ = maker<UnsafeStep>('kind', 'changed')

/** The list is only that of this member's file. */
export const noVersion: number = 0

/** The list is that of the first election, or of the member's other tickets. Not all members have confirmed it. */
export const tentativeVersion: number = 1

export const firstVersion: number = 2

export function sitesOf(members: SortedMap<NodeId, Seat>): SortedSet<NodeId> {
  return setOf<NodeId>(pairs(members).filter(([n, seat]) => seat.role !== 'Voting').map(([n, seat]) => n))
}

export function ownersOf(members: SortedMap<NodeId, Seat>): SortedSet<NodeId> {
  return setOf<NodeId>(pairs(members).filter(([n, seat]) => seat.role === 'Owning').map(([n, seat]) => n))
}

/** Only the members of a registry agree on a list, and only for tickets with a lease. */
export function agreesOnList(settings: MemberSettings): boolean {
  return settings.registry && !settings.manual
}

/**
 * The list after `current` on the way to `wanted`. It differs by at most one voter, so a majority of either meets every majority of
 * the other. Members are added first, since those that leave may be dead. All sites that leave lose the right to own at once.
 */
export function nextList(current: SortedMap<NodeId, Seat>, wanted: SortedMap<NodeId, Seat>): SortedMap<NodeId, Seat> {
  const added = take(toList(without(keysOf(wanted), keysOf(current))), 1)
  const removed = size(added) === 0 ? take(toList(without(keysOf(current), keysOf(wanted))), 1) : List.of<NodeId>()
  const seats = merge(dropKeys(current, toSet(removed)), keepKeys(wanted, toSet(added)))
  return mapValues(
    seats,
    (seat, n) => alter(seat, {
      role: !has(sitesOf(wanted), n) ? 'Voting' : has(sitesOf(current), n) ? 'Owning' : 'Joining',
    }),
  )
}

export function highest(ballots: List<Ballot | null>): Ballot | null {
  let present: SortedSet<Ballot> = emptySet<Ballot>()
  for (const ballot of ballots.items) {
    if (ballot !== null) {
      present = union(present, setOf<Ballot>([ballot]))
    } else {}
  }
  return last(new List<Ballot>(sortBy(present.items, it => [it.number, it.members])))
}

/**
 * The members of this member's file that the next step waits for: each must have that file and the list in force, and no earlier lease.
 * The tickets must be the same too, because a new ticket begins with the list of the others.
 */
export function awaitedFor(own: Statement, statements: SortedMap<NodeId, Statement>): SortedSet<NodeId> {
  return without(
    keysOf(own.settings.members),
    setOf<NodeId>(
      pairs(statements).filter(
        ([n, it]) => same(it.settings.members, own.settings.members) &&
          it.settings.tickets === own.settings.tickets &&
          hasSameList(it.agreement, own.agreement) &&
          it.stored &&
          it.settled
      ).map(([n, it]) => n),
    ),
  )
}

/** The list with which a ticket begins, given the agreements of the member's other tickets. */
export function inheritedList(others: List<Agreement>): SortedMap<NodeId, Seat> | null {
  return first(
    new List<SortedMap<NodeId, Seat>>(others.items.filter(it => it.version !== noVersion).map(it => it.members)),
  )
}

export function hasSameList(a: Agreement, b: Agreement): boolean {
  return a.version === b.version && same(a.members, b.members)
}

/**
 * Whether a peer's list can be that of this member's registry, and does not come from the state folder of another one.
 */
export function isRelated(
  theirs: SortedMap<NodeId, Seat>,
  peer: NodeId,
  own: Agreement,
  file2: SortedMap<NodeId, Seat>,
): boolean {
  return size(intersect(keysOf(theirs), union(keysOf(own.members), keysOf(file2)))) > 1 ||
    own.version < firstVersion && has(sitesOf(theirs), peer)
}

export function differences(own: Statement, theirs: Statement, peer: NodeId): SortedSet<Setting> {
  const a = own.settings
  const b = theirs.settings
  const leased = !a.manual && !b.manual
  const bothAgreed = own.agreement.version !== noVersion && theirs.agreement.version !== noVersion
  const rivals = own.agreement.version === theirs.agreement.version ||
    !isRelated(theirs.agreement.members, peer, own.agreement, a.members)
  const differs = mapOf<Setting, boolean>(
    [
      ['Members', !same(a.members, b.members)],
      ['AgreedMembers', bothAgreed && rivals && !same(own.agreement.members, theirs.agreement.members)],
      ['TicketNames', a.tickets !== b.tickets],
      ['RegistryMode', a.registry !== b.registry],
      ['TicketMode', a.manual !== b.manual],
      ['Expire', leased && a.expire !== b.expire],
    ],
  )
  return setOf<Setting>(
    pairs(differs).filter(([setting, isDifferent]) => isDifferent).map(([setting, isDifferent]) => setting),
  )
}

export function whyUnsafe(
  own: Statement,
  wanted: SortedMap<NodeId, Seat>,
  owners: SortedSet<NodeId>,
): UnsafeStep | null {
  const current = keysOf(own.agreement.members)
  const added = without(keysOf(wanted), current)
  const changed = union(added, without(current, keysOf(wanted)))
  const retired = without(intersect(owners, sitesOf(own.settings.members)), sitesOf(wanted))
  return same(wanted, own.settings.members)
    ? null
    : size(retired) !== 0
        ? RetiresOwner$({ kind: 'RetiresOwner', site: min(retired, '127:50') })
        : own.agreement.version !== noVersion && 2 * size(added) > size(wanted)
            ? NewMajority$({ kind: 'NewMajority', added })
            : !own.settings.registry && !own.settings.manual && size(changed) > 1
                ? SeveralAtOnce$({ kind: 'SeveralAtOnce', changed })
                : null
}

/**
 * A reload removes a ticket only if no site has it or will be elected for it. Otherwise its service would stop by the loss policy.
 */
export function mayRemoveTicket(owners: SortedSet<NodeId>, vacant: boolean, revoking: boolean): boolean {
  return size(owners) === 0 && !vacant && !revoking
}
