// Written by `npm run gen` from spec/cluster/leases.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../src/core/machine.ts'
import {
  alter,
  dropKeys,
  emptyMap,
  emptySet,
  has,
  intersect,
  keepKeys,
  keepPairs,
  keysOf,
  mapValues,
  merge,
  pairs,
  put,
  size,
  subset,
  union,
  without,
} from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import { quickStep } from '../../src/core/quick.ts'
import {
  type Reaction,
  type Rules,
  type Settings,
  configure,
  firstState,
  ignoring,
  onlyFor,
  takeStep,
} from '../../src/core/reduce.ts'
import type { RecordShape } from '../../src/core/shape.ts'
import { type Rec, type SortedMap, type SortedSet, maker, mapOf, same, setOf } from '../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../src/core/work.ts'
import {
  type Announce,
  AnnounceShape,
  type Announced,
  AnnouncedShape,
  type ApplyRequest,
  ApplyRequestShape,
  type ClusterRequest,
  type ControllerMessage,
  type Grant,
  GrantShape,
  type MessageQueued,
  MessageQueuedShape,
  type ProtocolAgreed,
  ProtocolAgreedShape,
  type SequenceNumber,
  SequenceNumberShape,
  type StateSetAside,
  StateSetAsideShape,
  type SubmitRequest,
  SubmitRequestShape,
  type Synchronized,
  SynchronizedShape,
  type TicketsChanged,
  TicketsChangedShape,
  precedes,
} from '../cluster/messages.ts'
import {
  type AnswerCall,
  AnswerCallShape,
  type CallMember,
  CallMemberShape,
  type MemberAnswered,
  MemberAnsweredShape,
  type MemberCalled,
  MemberCalledShape,
  type MemberIntroduced,
  MemberIntroducedShape,
  type UnmanageTicket,
  UnmanageTicketShape,
} from '../cluster/ticket-members.ts'
import { $hashes } from '../hashes.ts'
import { type ClockStepped, ClockSteppedShape } from '../totem/clock.ts'
import { type LookAhead, LookAheadShape, type TakeDeliveries, TakeDeliveriesShape } from '../totem/delivery-queue.ts'
import { type Regular, RegularShape, type Ring } from '../totem/types.ts'

/**
 * The tickets of a site. A grant is usually a lease that each member times for itself, so it expires even if the ticket daemon (booth)
 * has died. Grants are never stored, and so end with the last daemon that knows them. Revocations are stored, so that a node that missed
 * one cannot bring the grant back.
 *
 * Grants and revocations arrive as requests (`ApplyRequest`), and are ordered by their `SequenceNumber`. On a new ring, the members
 * multicast those that they know (`TicketReport`), and the latest wins for each ticket. The first member whose timer fires multicasts
 * `Expired`, which revokes that grant on all members. The node that received the request times the lease from then. The others time it
 * from its arrival, which is on the same ring, and so at most one token timeout later.
 *
 * After a step of its clock, a node cannot tell how much of a lease is left. It multicasts `LeasesDoubted`, and the site starts and
 * promotes nothing that depends on those tickets until their member has given the lease again.
 *
 * cluster/models/leases checks that dependent resources stop when a lease ends (`stops`, in `PairLease`), and that a reboot does not
 * restore a grant (`notRestored`, in `GrantAfterReboot`).
 */

const file = 'spec/cluster/leases.mu'
const { delay, int, valueAt } = partialOps(file)

/** To the runtime: a lease has expired on this node. */
export type LeaseExpired = Rec & { readonly kind: 'LeaseExpired'; readonly ticket: string }

/** To the controller, before the ring learns of it: these leases have expired on this node, or may have. */
export type LeasesLapsed = Rec & { readonly kind: 'LeasesLapsed'; readonly tickets: SortedSet<string> }

/**
 * From the controller, whose plan holds up the ring's messages. `GrantInDoubt` answers if they may hold the end of a grant.
 */
export type WatchGrants = Rec & { readonly kind: 'WatchGrants' }

export type GrantInDoubt = Rec & { readonly kind: 'GrantInDoubt' }

export const LeaseExpiredShape: RecordShape = {
  kind: 'record',
  name: 'LeaseExpired',
  tag: true,
  fields: [{ name: 'ticket', shape: { kind: 'text' } }],
}

export const LeasesLapsedShape: RecordShape = {
  kind: 'record',
  name: 'LeasesLapsed',
  tag: true,
  fields: [{ name: 'tickets', shape: { kind: 'set', of: { kind: 'text' } } }],
}

export const WatchGrantsShape: RecordShape = { kind: 'record', name: 'WatchGrants', tag: true, fields: [] }

export const GrantInDoubtShape: RecordShape = { kind: 'record', name: 'GrantInDoubt', tag: true, fields: [] }

const expires$ = maker<Expires>('kind', 'ticket')
const memberSilence$ = maker<MemberSilence>('kind', 'ticket')
const Ring$ = maker<Ring>('rep', 'seq')
const SequenceNumber$ = maker<SequenceNumber>('ring', 'index')
const TicketUnmanaged$ = maker<ControllerMessage>('kind', 'ticket')
const Announce$ = maker<Announce>('kind', 'word')
const MemberCall$ = maker<ControllerMessage>('kind', 'ring', 'id', 'host', 'request')
const MemberReply$ = maker<ControllerMessage>('kind', 'ring', 'id', 'caller', 'answer')
const GrantInDoubt$ = maker<GrantInDoubt>('kind')
const LookAhead$ = maker<LookAhead>('kind')
const TicketReport$ = maker<ControllerMessage>('kind', 'ring', 'grants', 'revoked')
const LeasesLapsed$ = maker<LeasesLapsed>('kind', 'tickets')
const SetTicket$ = maker<ClusterRequest>('kind', 'ticket', 'granted', 'standby')
const ApplyRequest$ = maker<ApplyRequest>('kind', 'order', 'from')
const TicketMembers$ = maker<ControllerMessage>('kind', 'ring', 'hosted', 'managed')
const MemberCalled$ = maker<MemberCalled>('kind', 'id', 'caller', 'request')
const MemberAnswered$ = maker<MemberAnswered>('kind', 'id', 'answer')
const LeasesDoubted$ = maker<ControllerMessage>('kind', 'ring', 'tickets')
const TicketsChanged$ = maker<TicketsChanged>('kind', 'tickets', 'timed', 'doubted')
const Grant$ = maker<Grant>('place', 'standby', 'leased')
const LeaseExpired$ = maker<LeaseExpired>('kind', 'ticket')
const Expired$ = maker<ControllerMessage>('kind', 'ring', 'ticket', 'place')

export function withLater(
  some: SortedMap<string, SequenceNumber>,
  others: SortedMap<string, SequenceNumber>,
): SortedMap<string, SequenceNumber> {
  return merge(some, keepPairs(others, (t, p) => !has(some, t) || precedes(valueAt(some, t, '31:68'), p)))
}

export interface LeasesConfig {}

export interface LeasesState {
  /** For each ticket, the sequence number of its last stored revocation. */
  readonly revoked: SortedMap<string, SequenceNumber>
  /** The tickets that a member of this site has managed. */
  readonly managedTickets: SortedSet<string>
  /**
   * The grants that this node reports on a new ring: the leases that it times itself, and the grants without expiry.
   */
  readonly held: SortedMap<string, Grant>
  /** The valid grants, which are the same on all members of the ring. */
  readonly grants: SortedMap<string, Grant>
  /** The latest revocation or expiry of each ticket, likewise. */
  readonly revocations: SortedMap<string, SequenceNumber>
  /**
   * The expiries on this node that have not been delivered. If the ring ends first, the next `TicketReport` has them as revocations.
   */
  readonly expiries: SortedMap<string, SequenceNumber>
  /** The current ring, and the number of grants made on it. */
  readonly position: SequenceNumber
  /** How long the messages that are being delivered have waited in this node's queue. */
  readonly lag: number
  /**
   * The leases that this node has held since before a step of its clock, and those that any member of the ring has reported so.
   */
  readonly unrenewed: SortedSet<string>
  readonly doubtedLeases: SortedSet<string>
  /** The tickets of the members on this machine. */
  readonly hostedTickets: SortedSet<string>
  /** The same for each node of the ring that has reported any. */
  readonly memberHosts: SortedMap<NodeId, SortedSet<string>>
  readonly armed: SortedSet<Named>
}

type LeasesGiven = Given<LeasesConfig>
type LeasesReading = Reading<LeasesConfig, LeasesState>
type LeasesWork = Work<LeasesConfig, LeasesState>

type Expires = Rec & { readonly kind: 'expires'; readonly ticket: string }
const expires = (ticket: string): Expires => expires$({ kind: 'expires', ticket })

type MemberSilence = Rec & { readonly kind: 'memberSilence'; readonly ticket: string }
const memberSilence = (ticket: string): MemberSilence => memberSilence$({ kind: 'memberSilence', ticket })

/** The state before `start`. */
function fresh({ self }: LeasesGiven): LeasesState {
  return {
    revoked: emptyMap<string, SequenceNumber>(),
    managedTickets: emptySet<string>(),
    held: emptyMap<string, Grant>(),
    grants: emptyMap<string, Grant>(),
    revocations: emptyMap<string, SequenceNumber>(),
    expiries: emptyMap<string, SequenceNumber>(),
    position: SequenceNumber$({ ring: Ring$({ rep: self, seq: 0 }), index: 0 }),
    lag: 0,
    unrenewed: emptySet<string>(),
    doubtedLeases: emptySet<string>(),
    hostedTickets: emptySet<string>(),
    memberHosts: emptyMap<NodeId, SortedSet<string>>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: LeasesState): Open<LeasesState> {
  return {
    revoked: state.revoked,
    managedTickets: state.managedTickets,
    held: state.held,
    grants: state.grants,
    revocations: state.revocations,
    expiries: state.expiries,
    position: state.position,
    lag: state.lag,
    unrenewed: state.unrenewed,
    doubtedLeases: state.doubtedLeases,
    hostedTickets: state.hostedTickets,
    memberHosts: state.memberHosts,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<LeasesWork> {
  return match<string, Reaction<LeasesWork>>(name)
    .with('start', () => () => {})
    .with('ProtocolAgreed', () => x => onProtocolAgreed(x))
    .with('MemberIntroduced', () => (x, { body }) => onMemberIntroduced(x, body as MemberIntroduced))
    .with('memberSilence', () => (x, { body }) => onMemberSilence(x, body as MemberSilence))
    .with('UnmanageTicket', () => (x, { body }) => onUnmanageTicket(x, body as UnmanageTicket))
    .with('CallMember', () => (x, { body }) => onCallMember(x, body as CallMember))
    .with('AnswerCall', () => (x, { body }) => onAnswerCall(x, body as AnswerCall))
    .with('Regular', () => (x, { body }) => onRegular(x, body as Regular))
    .with('TakeDeliveries', () => (x, { body }) => onTakeDeliveries(x, body as TakeDeliveries))
    .with('WatchGrants', () => x => onWatchGrants(x))
    .with('MessageQueued', () => (x, { body }) => onMessageQueued(x, body as MessageQueued))
    .with('StateSetAside', () => (x, { body }) => onStateSetAside(x, body as StateSetAside))
    .with('Synchronized', () => x => onSynchronized(x))
    .with('ClockStepped', () => x => onClockStepped(x))
    .with('Announced', () => (x, { body }) => onAnnounced(x, body as Announced))
    .with('Ask', () => (x, { body }) => onSubmitRequest(x, body as SubmitRequest))
    .with('Obey', () => onlyFor(
      'order',
      ['LeaseTicket', 'SetTicket', 'SetTicketStandby'],
      'the request does not concern a ticket',
      (x, { body }) => onApplyRequest(x, body as ApplyRequest),
    ))
    .with('expires', () => (x, { body }) => onExpires(x, body as Expires))
    .otherwise(() => ignoring('not handled here'))
}

/** spec/cluster/ticket-members.mu */
function onProtocolAgreed(x: LeasesWork): void {
  reportMembers(x)
}

/** spec/cluster/ticket-members.mu */
function onMemberIntroduced(x: LeasesWork, { tickets }: MemberIntroduced): void {
  const { state } = x
  for (const ticket of tickets.items) {
    x.arm(memberSilence(ticket), 7000)
  }
  if (!x.asked(26, !subset(tickets, state.hostedTickets))) return x.refuse(26) // they are known
  state.hostedTickets = x.wrote(27, union(state.hostedTickets, tickets))
  state.managedTickets = x.wrote(28, union(state.managedTickets, tickets))
  reportMembers(x)
}

/** spec/cluster/ticket-members.mu */
function onMemberSilence(x: LeasesWork, { ticket }: MemberSilence): void {
  const { state } = x
  state.hostedTickets = x.wrote(29, without(state.hostedTickets, setOf<string>([ticket])))
  reportMembers(x)
}

/** spec/cluster/ticket-members.mu */
function onUnmanageTicket(x: LeasesWork, { ticket }: UnmanageTicket): void {
  x.emit(Announce$({ kind: 'Announce', word: TicketUnmanaged$({ kind: 'TicketUnmanaged', ticket }) }))
}

/** spec/cluster/ticket-members.mu */
function onCallMember(x: LeasesWork, { id, host, request }: CallMember): void {
  const { state } = x
  x.emit(Announce$({
    kind: 'Announce',
    word: MemberCall$({ kind: 'MemberCall', ring: state.position.ring, id, host, request }),
  }))
}

/** spec/cluster/ticket-members.mu */
function onAnswerCall(x: LeasesWork, { id, caller, answer }: AnswerCall): void {
  const { state } = x
  x.emit(Announce$({
    kind: 'Announce',
    word: MemberReply$({ kind: 'MemberReply', ring: state.position.ring, id, caller, answer }),
  }))
}

function onRegular(x: LeasesWork, { ring }: Regular): void {
  const { state } = x
  state.position = x.wrote(30, SequenceNumber$({ ring, index: 0 }))
  state.memberHosts = x.wrote(31, emptyMap<NodeId, SortedSet<string>>())
}

function onTakeDeliveries(x: LeasesWork, { waited }: TakeDeliveries): void {
  const { state } = x
  state.lag = x.wrote(32, waited)
}

/** A lease that this node times ends with `LeaseExpired`. A grant without a lease ends only with a message. */
function onWatchGrants(x: LeasesWork): void {
  const { state } = x
  if (x.asked(33, !subset(keysOf(state.grants), keysOf(state.held)))) {
    x.emit(GrantInDoubt$({ kind: 'GrantInDoubt' }))
  } else if (x.asked(34, state.grants.values.some(g => !g.leased))) {
    x.emit(LookAhead$({ kind: 'LookAhead' }))
  }
}

function onMessageQueued(x: LeasesWork, { msg }: MessageQueued): void {
  const { state } = x
  if (!x.asked(35, msg.kind === 'Asked')) return x.refuse(35) // it is no revocation
  if (msg.kind === 'Asked') {
    const { order } = msg
    if (!x.asked(36, order.kind === 'SetTicket')) return x.refuse(36) // it is no revocation
    if (order.kind === 'SetTicket') {
      const { ticket, granted } = order
      if (x.asked(37, !granted && has(keysOf(state.grants), ticket))) {
        x.emit(GrantInDoubt$({ kind: 'GrantInDoubt' }))
      }
    } else {}
  } else {}
}

function onStateSetAside(x: LeasesWork, { established }: StateSetAside): void {
  const { state } = x
  if (!x.asked(38, !established)) return x.refuse(38) // the state belongs to this cluster
  state.revoked = x.wrote(39, emptyMap<string, SequenceNumber>())
  state.managedTickets = x.wrote(40, state.hostedTickets)
}

/** `TicketReport` is sent before the controller's report, so the tickets are known before the first transition. */
function onSynchronized(x: LeasesWork): void {
  const { state } = x
  state.grants = x.wrote(41, emptyMap<string, Grant>())
  state.revocations = x.wrote(42, emptyMap<string, SequenceNumber>())
  state.doubtedLeases = x.wrote(43, emptySet<string>())
  publish(x)
  const ended = withLater(state.revoked, state.expiries)
  if (x.asked(44, size(state.held) !== 0 || size(ended) !== 0)) {
    x.emit(Announce$({
      kind: 'Announce',
      word: TicketReport$({ kind: 'Holds', ring: state.position.ring, grants: state.held, revoked: ended }),
    }))
  }
  reportDoubts(x)
}

function onClockStepped(x: LeasesWork): void {
  const { state } = x
  state.unrenewed = x.wrote(45, setOf<string>(pairs(state.held).filter(([t, g]) => g.leased).map(([t, g]) => t)))
  if (x.asked(46, size(state.unrenewed) !== 0)) {
    x.emit(LeasesLapsed$({ kind: 'LeasesLapsed', tickets: state.unrenewed }))
  }
  reportDoubts(x)
}

function onAnnounced(x: LeasesWork, { word: msg, from: from2 }: Announced): void {
  const { state } = x
  matched: {
    if (msg.kind === 'Holds') {
      const { ring, grants: theirs, revoked: theirRevocations } = msg
      if (x.asked(47, same(ring, state.position.ring))) {
        mergeOfLeases(x, theirs, theirRevocations)
        break matched
      }
    }
    if (msg.kind === 'Expired') {
      const { ring: ring2, ticket, place } = msg
      if (x.asked(48, same(ring2, state.position.ring))) {
        mergeOfLeases(x, emptyMap<string, Grant>(), mapOf<string, SequenceNumber>([[ticket, place]]))
        break matched
      }
    }
    if (msg.kind === 'LeasesDoubted') {
      const { ring: ring3, tickets } = msg
      if (x.asked(49, same(ring3, state.position.ring))) {
        state.doubtedLeases = x.wrote(50, union(state.doubtedLeases, tickets))
        mergeOfLeases(x, emptyMap<string, Grant>(), emptyMap<string, SequenceNumber>())
        break matched
      }
    }
    {
      receiveOfMembers(x, msg, from2)
      break matched
    }
  }
}

function onSubmitRequest(x: LeasesWork, { order }: SubmitRequest): void {
  if (!x.asked(51, order.kind === 'LeaseTicket')) return x.refuse(51) // the request is not for a lease
  if (order.kind === 'LeaseTicket') {
    const { ticket, validFor } = order
    x.arm(expires(ticket), delay(validFor, '147:5'))
  } else {}
}

function onApplyRequest(x: LeasesWork, { order, from: from2 }: ApplyRequest): void {
  const { self, state } = x
  matched: {
    if (order.kind === 'LeaseTicket') {
      const { ticket, validFor, standby } = order
      grant(x, ticket, standby, true)
      if (x.asked(52, from2 !== self)) {
        x.arm(expires(ticket), delay(Math.max(0, int(validFor - state.lag, '154:59')), '154:27'))
      }
      if (x.asked(53, !has(state.armed, expires(ticket)))) {
        expire(x, ticket)
      }
      break matched
    }
    if (order.kind === 'SetTicket') {
      const { ticket: ticket2, granted, standby: standby2 } = order
      if (x.asked(54, granted)) {
        grant(x, ticket2, standby2, false)
      } else {
        revoke(x, ticket2)
      }
      break matched
    }
    if (order.kind === 'SetTicketStandby') {
      const { ticket: ticket3, on } = order
      if (x.asked(55, has(state.grants, ticket3) && !valueAt(state.grants, ticket3, '162:67').leased)) {
        x.emit(ApplyRequest$({
          kind: 'Obey',
          order: SetTicket$({ kind: 'SetTicket', ticket: ticket3, granted: true, standby: on }),
          from: from2,
        }))
        break matched
      }
    }
    {
      x.ignore('the request does not concern a ticket')
      break matched
    }
  }
}

function onExpires(x: LeasesWork, { ticket }: Expires): void {
  expire(x, ticket)
}

/** spec/cluster/ticket-members.mu */
function reportMembers(x: LeasesWork): void {
  const { state } = x
  if (!x.asked(0, size(state.managedTickets) !== 0)) return // there is nothing to report
  x.emit(Announce$({
    kind: 'Announce',
    word: TicketMembers$({
      kind: 'TicketMembers',
      ring: state.position.ring,
      hosted: state.hostedTickets,
      managed: state.managedTickets,
    }),
  }))
}

/** spec/cluster/ticket-members.mu */
function receiveOfMembers(x: LeasesWork, msg: ControllerMessage, from2: NodeId): void {
  const { self, state } = x
  matched: {
    if (msg.kind === 'TicketMembers') {
      const { ring, hosted, managed } = msg
      if (x.asked(1, same(ring, state.position.ring))) {
        state.memberHosts = x.wrote(
          2,
          size(hosted) === 0
            ? dropKeys(state.memberHosts, setOf<NodeId>([from2]))
            : merge(state.memberHosts, mapOf<NodeId, SortedSet<string>>([[from2, hosted]])),
        )
        if (x.asked(3, !subset(managed, state.managedTickets))) {
          state.managedTickets = x.wrote(4, union(state.managedTickets, managed))
        }
        break matched
      }
    }
    if (msg.kind === 'TicketUnmanaged') {
      const { ticket } = msg
      if (x.asked(5, !isHosted(x, ticket))) {
        state.managedTickets = x.wrote(6, without(state.managedTickets, setOf<string>([ticket])))
        break matched
      }
    }
    if (msg.kind === 'MemberCall') {
      const { ring: ring2, id, host, request } = msg
      if (x.asked(7, same(ring2, state.position.ring) && host === self)) {
        x.emit(MemberCalled$({ kind: 'MemberCalled', id, caller: from2, request }))
        break matched
      }
    }
    if (msg.kind === 'MemberReply') {
      const { ring: ring3, id: id2, caller, answer } = msg
      if (x.asked(8, same(ring3, state.position.ring) && caller === self)) {
        x.emit(MemberAnswered$({ kind: 'MemberAnswered', id: id2, answer }))
        break matched
      }
    }
    {
      // the message is for another machine or node, or from an earlier ring
      break matched
    }
  }
}

function reportDoubts(x: LeasesWork): void {
  const { state } = x
  if (!x.asked(9, size(state.unrenewed) !== 0)) return // there is no doubt
  x.emit(Announce$({
    kind: 'Announce',
    word: LeasesDoubted$({ kind: 'LeasesDoubted', ring: state.position.ring, tickets: state.unrenewed }),
  }))
}

/** Merges grants and revocations into the agreed state. The later one wins, and a revocation wins a tie. */
function mergeOfLeases(
  x: LeasesWork,
  theirs: SortedMap<string, Grant>,
  theirRevocations: SortedMap<string, SequenceNumber>,
): void {
  const { state } = x
  state.revocations = x.wrote(10, withLater(state.revocations, theirRevocations))
  state.expiries = x.wrote(
    11,
    keepPairs(
      state.expiries,
      (t, p) => !has(state.revocations, t) || precedes(valueAt(state.revocations, t, '123:84'), p),
    ),
  )
  state.grants = x.wrote(
    12,
    valid(
      x,
      merge(
        state.grants,
        keepPairs(
          theirs,
          (t2, g) => !has(keysOf(state.grants), t2) || precedes(valueAt(state.grants, t2, '125:82').place, g.place),
        ),
      ),
    ),
  )
  state.held = x.wrote(
    13,
    valid(
      x,
      keepPairs(
        state.held,
        (t3, g2) => !has(keysOf(state.grants), t3) || !precedes(g2.place, valueAt(state.grants, t3, '128:96').place),
      ),
    ),
  )
  state.held = x.wrote(14, valid(x, merge(keepPairs(state.grants, (t4, g3) => !g3.leased), state.held)))
  state.unrenewed = x.wrote(15, intersect(state.unrenewed, keysOf(state.held)))
  state.doubtedLeases = x.wrote(16, intersect(state.doubtedLeases, keysOf(state.grants)))
  publish(x)
}

function publish(x: LeasesWork): void {
  const { state } = x
  x.emit(TicketsChanged$({
    kind: 'TicketsAre',
    tickets: mapValues(state.grants, g => g.standby),
    timed: subset(keysOf(state.grants), keysOf(state.held)),
    doubted: state.doubtedLeases,
  }))
}

function grant(x: LeasesWork, ticket: string, standby: boolean, leased: boolean): void {
  const { state } = x
  state.position = x.wrote(17, alter(state.position, { index: int(state.position.index + 1, '171:23') }))
  state.held = x.wrote(18, put(state.held, ticket, Grant$({ place: state.position, standby, leased })))
  state.unrenewed = x.wrote(19, without(state.unrenewed, setOf<string>([ticket])))
  state.doubtedLeases = x.wrote(20, without(state.doubtedLeases, setOf<string>([ticket])))
  mergeOfLeases(x, keepKeys(state.held, setOf<string>([ticket])), emptyMap<string, SequenceNumber>())
}

function revoke(x: LeasesWork, ticket: string): void {
  const { state } = x
  if (x.asked(
    21,
    has(keysOf(state.grants), ticket) ||
      !has(keysOf(state.revoked), ticket) ||
      !same(valueAt(state.revoked, ticket, '180:65').ring, state.position.ring),
  )) {
    state.revoked = x.wrote(22, put(state.revoked, ticket, state.position))
  }
  mergeOfLeases(x, emptyMap<string, Grant>(), mapOf<string, SequenceNumber>([[ticket, state.position]]))
}

function expire(x: LeasesWork, ticket: string): void {
  const { state } = x
  // the ticket was revoked, or granted without expiry
  if (!x.asked(23, has(keysOf(state.held), ticket) && valueAt(state.held, ticket, '188:35').leased)) return
  x.emit(LeaseExpired$({ kind: 'LeaseExpired', ticket }))
  x.emit(Announce$({
    kind: 'Announce',
    word: Expired$({
      kind: 'Expired',
      ring: state.position.ring,
      ticket,
      place: valueAt(state.held, ticket, '190:76').place,
    }),
  }))
  state.expiries = x.wrote(24, put(state.expiries, ticket, valueAt(state.held, ticket, '191:25').place))
  state.held = x.wrote(25, dropKeys(state.held, setOf<string>([ticket])))
  x.emit(LeasesLapsed$({ kind: 'LeasesLapsed', tickets: setOf<string>([ticket]) }))
}

/** spec/cluster/ticket-members.mu */
function isHosted({ state }: LeasesReading, ticket: string): boolean {
  return has(state.hostedTickets, ticket) || state.memberHosts.values.some(tickets => has(tickets, ticket))
}

/** The grants that are later than their ticket's last revocation. */
function valid({ state }: LeasesReading, some: SortedMap<string, Grant>): SortedMap<string, Grant> {
  return keepPairs(
    some,
    (t, g) => !has(keysOf(state.revocations), t) || precedes(valueAt(state.revocations, t, '136:74'), g.place),
  )
}

const settings: Settings<LeasesConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'when', file: 'spec/cluster/ticket-members.mu', line: 39, column: 10, text: 'managedTickets != {}', reason: 'there is nothing to report' },
  /* 1 */ { kind: 'where', file: 'spec/cluster/ticket-members.mu', line: 65, column: 50, text: 'ring == position.ring' },
  /* 2 */ { kind: 'assign', file: 'spec/cluster/ticket-members.mu', line: 66, column: 9, text: 'memberHosts := if hosted == {} then memberHosts - { from } else memberHosts + { from: hosted }', field: 'memberHosts' },
  /* 3 */ { kind: 'if', file: 'spec/cluster/ticket-members.mu', line: 67, column: 12, text: 'not managed subset managedTickets' },
  /* 4 */ { kind: 'assign', file: 'spec/cluster/ticket-members.mu', line: 67, column: 48, text: 'managedTickets := managedTickets + managed', field: 'managedTickets' },
  /* 5 */ { kind: 'where', file: 'spec/cluster/ticket-members.mu', line: 69, column: 37, text: 'not isHosted(ticket)' },
  /* 6 */ { kind: 'assign', file: 'spec/cluster/ticket-members.mu', line: 69, column: 61, text: 'managedTickets := managedTickets - { ticket }', field: 'managedTickets' },
  /* 7 */ { kind: 'where', file: 'spec/cluster/ticket-members.mu', line: 70, column: 49, text: 'ring == position.ring and host == self' },
  /* 8 */ { kind: 'where', file: 'spec/cluster/ticket-members.mu', line: 75, column: 51, text: 'ring == position.ring and caller == self' },
  /* 9 */ { kind: 'when', file, line: 104, column: 10, text: 'unrenewed != {}', reason: 'there is no doubt' },
  /* 10 */ { kind: 'assign', file, line: 122, column: 5, text: 'revocations := withLater(revocations, theirRevocations)', field: 'revocations' },
  /* 11 */ { kind: 'assign', file, line: 123, column: 5, text: 'expiries := { t: p for t, p in expiries where t not in revocations or precedes(revocations[t], p) }', field: 'expiries' },
  /* 12 */ { kind: 'assign', file, line: 124, column: 5, text: 'grants := valid( grants + { t: g for t, g in theirs where t not in keys(grants) or precedes(grants[t].place, g.place) } )', field: 'grants' },
  /* 13 */ { kind: 'assign', file, line: 128, column: 5, text: 'held := valid({ t: g for t, g in held where t not in keys(grants) or not precedes(g.place, grants[t].place) })', field: 'held' },
  /* 14 */ { kind: 'assign', file, line: 129, column: 5, text: 'held := valid({ t: g for t, g in grants where not g.leased } + held)', field: 'held' },
  /* 15 */ { kind: 'assign', file, line: 130, column: 5, text: 'unrenewed := unrenewed & keys(held)', field: 'unrenewed' },
  /* 16 */ { kind: 'assign', file, line: 131, column: 5, text: 'doubtedLeases := doubtedLeases & keys(grants)', field: 'doubtedLeases' },
  /* 17 */ { kind: 'assign', file, line: 171, column: 5, text: 'position.index := position.index + 1', field: 'position' },
  /* 18 */ { kind: 'assign', file, line: 172, column: 5, text: 'held[ticket] := Grant(place: position, standby: standby, leased: leased)', field: 'held' },
  /* 19 */ { kind: 'assign', file, line: 173, column: 5, text: 'unrenewed := unrenewed - { ticket }', field: 'unrenewed' },
  /* 20 */ { kind: 'assign', file, line: 174, column: 5, text: 'doubtedLeases := doubtedLeases - { ticket }', field: 'doubtedLeases' },
  /* 21 */ { kind: 'if', file, line: 180, column: 8, text: 'ticket in keys(grants) or ticket not in keys(revoked) or revoked[ticket].ring != position.ring' },
  /* 22 */ { kind: 'assign', file, line: 181, column: 7, text: 'revoked[ticket] := position', field: 'revoked' },
  /* 23 */ { kind: 'when', file, line: 188, column: 10, text: 'ticket in keys(held) and held[ticket].leased', reason: 'the ticket was revoked, or granted without expiry' },
  /* 24 */ { kind: 'assign', file, line: 191, column: 5, text: 'expiries[ticket] := held[ticket].place', field: 'expiries' },
  /* 25 */ { kind: 'assign', file, line: 192, column: 5, text: 'held := held - { ticket }', field: 'held' },
  /* 26 */ { kind: 'when', file: 'spec/cluster/ticket-members.mu', line: 45, column: 10, text: 'not tickets subset hostedTickets', reason: 'they are known' },
  /* 27 */ { kind: 'assign', file: 'spec/cluster/ticket-members.mu', line: 46, column: 5, text: 'hostedTickets := hostedTickets + tickets', field: 'hostedTickets' },
  /* 28 */ { kind: 'assign', file: 'spec/cluster/ticket-members.mu', line: 47, column: 5, text: 'managedTickets := managedTickets + tickets', field: 'managedTickets' },
  /* 29 */ { kind: 'assign', file: 'spec/cluster/ticket-members.mu', line: 51, column: 5, text: 'hostedTickets := hostedTickets - { ticket }', field: 'hostedTickets' },
  /* 30 */ { kind: 'assign', file, line: 60, column: 5, text: 'position := SequenceNumber(ring: ring, index: 0)', field: 'position' },
  /* 31 */ { kind: 'assign', file, line: 61, column: 5, text: 'memberHosts := {}', field: 'memberHosts' },
  /* 32 */ { kind: 'assign', file, line: 64, column: 31, text: 'lag := waited', field: 'lag' },
  /* 33 */ { kind: 'if', file, line: 68, column: 8, text: 'not keys(grants) subset keys(held)' },
  /* 34 */ { kind: 'if', file, line: 70, column: 15, text: 'exists _, g in grants: not g.leased' },
  /* 35 */ { kind: 'when', file, line: 75, column: 10, text: 'msg is RequestSubmitted(_, order, _) and order is SetTicket(ticket, granted, _)', reason: 'it is no revocation' },
  /* 36 */ { kind: 'when', file, line: 75, column: 51, text: 'order is SetTicket(ticket, granted, _)', reason: 'it is no revocation' },
  /* 37 */ { kind: 'if', file, line: 76, column: 8, text: 'not granted and ticket in keys(grants)' },
  /* 38 */ { kind: 'when', file, line: 80, column: 10, text: 'not established', reason: 'the state belongs to this cluster' },
  /* 39 */ { kind: 'assign', file, line: 81, column: 5, text: 'revoked := {}', field: 'revoked' },
  /* 40 */ { kind: 'assign', file, line: 82, column: 5, text: 'managedTickets := hostedTickets', field: 'managedTickets' },
  /* 41 */ { kind: 'assign', file, line: 87, column: 5, text: 'grants := {}', field: 'grants' },
  /* 42 */ { kind: 'assign', file, line: 88, column: 5, text: 'revocations := {}', field: 'revocations' },
  /* 43 */ { kind: 'assign', file, line: 89, column: 5, text: 'doubtedLeases := {}', field: 'doubtedLeases' },
  /* 44 */ { kind: 'if', file, line: 92, column: 8, text: 'held != {} or ended != {}' },
  /* 45 */ { kind: 'assign', file, line: 99, column: 5, text: 'unrenewed := { t for t, g in held where g.leased }', field: 'unrenewed' },
  /* 46 */ { kind: 'if', file, line: 100, column: 8, text: 'unrenewed != {}' },
  /* 47 */ { kind: 'where', file, line: 110, column: 58, text: 'ring == position.ring' },
  /* 48 */ { kind: 'where', file, line: 111, column: 42, text: 'ring == position.ring' },
  /* 49 */ { kind: 'where', file, line: 112, column: 42, text: 'ring == position.ring' },
  /* 50 */ { kind: 'assign', file, line: 113, column: 9, text: 'doubtedLeases := doubtedLeases + tickets', field: 'doubtedLeases' },
  /* 51 */ { kind: 'when', file, line: 146, column: 10, text: 'order is LeaseTicket(ticket, validFor, _)', reason: 'the request is not for a lease' },
  /* 52 */ { kind: 'if', file, line: 154, column: 12, text: 'from != self' },
  /* 53 */ { kind: 'if', file, line: 155, column: 12, text: 'not armed(expires(ticket))' },
  /* 54 */ { kind: 'if', file, line: 157, column: 49, text: 'granted' },
  /* 55 */ { kind: 'where', file, line: 162, column: 42, text: 'ticket in grants and not grants[ticket].leased' },
]

const rules: Rules<LeasesConfig, LeasesState> = {
  state: [
    { name: 'revoked', shape: { kind: 'map', key: { kind: 'text' }, of: SequenceNumberShape }, durable: true },
    { name: 'managedTickets', shape: { kind: 'set', of: { kind: 'text' } }, durable: true },
    { name: 'held', shape: { kind: 'map', key: { kind: 'text' }, of: GrantShape }, durable: false },
    { name: 'grants', shape: { kind: 'map', key: { kind: 'text' }, of: GrantShape }, durable: false },
    { name: 'revocations', shape: { kind: 'map', key: { kind: 'text' }, of: SequenceNumberShape }, durable: false },
    { name: 'expiries', shape: { kind: 'map', key: { kind: 'text' }, of: SequenceNumberShape }, durable: false },
    { name: 'position', shape: SequenceNumberShape, durable: false },
    { name: 'lag', shape: { kind: 'duration' }, durable: false },
    { name: 'unrenewed', shape: { kind: 'set', of: { kind: 'text' } }, durable: false },
    { name: 'doubtedLeases', shape: { kind: 'set', of: { kind: 'text' } }, durable: false },
    { name: 'hostedTickets', shape: { kind: 'set', of: { kind: 'text' } }, durable: false },
    {
      name: 'memberHosts',
      shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'set', of: { kind: 'text' } } },
      durable: false,
    },
  ],
  fresh,
  react,
  draft: (before, write) => produce<LeasesState, Open<LeasesState>>(before, write),
}

export const Leases: Machine<LeasesConfig, LeasesState, {
  hears: ProtocolAgreed
    | MemberIntroduced
    | UnmanageTicket
    | CallMember
    | AnswerCall
    | Regular
    | TakeDeliveries
    | WatchGrants
    | MessageQueued
    | StateSetAside
    | Synchronized
    | ClockStepped
    | Announced
    | SubmitRequest
    | ApplyRequest,
  emits: Announce
    | MemberCalled
    | MemberAnswered
    | TicketsChanged
    | LeaseExpired
    | LeasesLapsed
    | GrantInDoubt
    | LookAhead
    | ApplyRequest,
  messages: never,
}> = {
  kind: 'machine',
  name: 'Leases',
  module: 'cluster/leases',
  hash: $hashes['cluster/leases.Leases'],
  imports: '3a2769ea3474762e',
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [
    { kind: 'record', name: 'expires', tag: true, fields: [{ name: 'ticket', shape: { kind: 'text' } }] },
    { kind: 'record', name: 'memberSilence', tag: true, fields: [{ name: 'ticket', shape: { kind: 'text' } }] },
  ],
  receives: [],
  hears: [
    ProtocolAgreedShape,
    MemberIntroducedShape,
    UnmanageTicketShape,
    CallMemberShape,
    AnswerCallShape,
    RegularShape,
    TakeDeliveriesShape,
    WatchGrantsShape,
    MessageQueuedShape,
    StateSetAsideShape,
    SynchronizedShape,
    ClockSteppedShape,
    AnnouncedShape,
    SubmitRequestShape,
    ApplyRequestShape,
  ],
  sends: [],
  emits: [
    AnnounceShape,
    MemberCalledShape,
    MemberAnsweredShape,
    TicketsChangedShape,
    LeaseExpiredShape,
    LeasesLapsedShape,
    GrantInDoubtShape,
    LookAheadShape,
    ApplyRequestShape,
  ],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
