// Written by `npm run gen` from spec/cluster/leases.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, Site } from '../../src/core/machine.ts'
import {
  alter,
  dropKeys,
  emptyMap,
  emptySet,
  has,
  keepKeys,
  keepPairs,
  keysOf,
  mapValues,
  merge,
  put,
  size,
  subset,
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
  type Ask,
  AskShape,
  type CibWord,
  type Grant,
  GrantShape,
  type MessageQueued,
  MessageQueuedShape,
  type Obey,
  ObeyShape,
  type Place,
  PlaceShape,
  type StateSetAside,
  StateSetAsideShape,
  type Synchronized,
  SynchronizedShape,
  type TicketsAre,
  TicketsAreShape,
  precedes,
} from '../cluster/messages.ts'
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
 * cluster/models/leases checks that dependent resources stop when a lease ends (`stops`, in `PairLease`), and that a reboot does not
 * restore a grant (`notRestored`, in `GrantAfterReboot`).
 */

const file = 'spec/cluster/leases.mu'
const { delay, int, valueAt } = partialOps(file)

/** To the runtime: a lease has expired on this node. (spec/cluster/leases.mu:19) */
export type LeaseExpired = Rec & { readonly kind: 'LeaseExpired'; readonly ticket: string }

/**
 * From the controller, whose plan holds up the ring's messages. `GrantInDoubt` answers if they may hold the end of a grant.
 * (spec/cluster/leases.mu:21)
 */
export type WatchGrants = Rec & { readonly kind: 'WatchGrants' }

/** spec/cluster/leases.mu:22 */
export type GrantInDoubt = Rec & { readonly kind: 'GrantInDoubt' }

export const LeaseExpiredShape: RecordShape = {
  kind: 'record',
  name: 'LeaseExpired',
  tag: true,
  fields: [{ name: 'ticket', shape: { kind: 'text' } }],
}

export const WatchGrantsShape: RecordShape = { kind: 'record', name: 'WatchGrants', tag: true, fields: [] }

export const GrantInDoubtShape: RecordShape = { kind: 'record', name: 'GrantInDoubt', tag: true, fields: [] }

const expires$ = maker<Expires>('kind', 'ticket')
const Ring$ = maker<Ring>('rep', 'seq')
const Place$ = maker<Place>('ring', 'index')
const GrantInDoubt$ = maker<GrantInDoubt>('kind')
const LookAhead$ = maker<LookAhead>('kind')
const Holds$ = maker<CibWord>('kind', 'ring', 'grants', 'revoked')
const Announce$ = maker<Announce>('kind', 'word')
const TicketsAre$ = maker<TicketsAre>('kind', 'tickets')
const Grant$ = maker<Grant>('place', 'standby', 'leased')
const LeaseExpired$ = maker<LeaseExpired>('kind', 'ticket')
const Expired$ = maker<CibWord>('kind', 'ring', 'ticket', 'place')

export interface LeasesConfig {}

export interface LeasesState {
  /** For each ticket, the sequence number of its last stored revocation. */
  readonly revoked: SortedMap<string, Place>
  /**
   * The grants that this node reports on a new ring: the leases that it times itself, and the grants without expiry.
   */
  readonly held: SortedMap<string, Grant>
  /** The valid grants, which are the same on all members of the ring. */
  readonly grants: SortedMap<string, Grant>
  /** The latest revocation or expiry of each ticket, likewise. */
  readonly revocations: SortedMap<string, Place>
  /** The current ring, and the number of grants made on it. */
  readonly position: Place
  /** How long the messages that are being delivered have waited in this node's queue. */
  readonly lag: number
  readonly armed: SortedSet<Named>
}

type LeasesGiven = Given<LeasesConfig>
type LeasesReading = Reading<LeasesConfig, LeasesState>
type LeasesWork = Work<LeasesConfig, LeasesState>

type Expires = Rec & { readonly kind: 'expires'; readonly ticket: string }
const expires = (ticket: string): Expires => expires$({ kind: 'expires', ticket })

/** The state before `start`. */
function fresh({ self }: LeasesGiven): LeasesState {
  return {
    revoked: emptyMap<string, Place>(),
    held: emptyMap<string, Grant>(),
    grants: emptyMap<string, Grant>(),
    revocations: emptyMap<string, Place>(),
    position: Place$({ ring: Ring$({ rep: self, seq: 0 }), index: 0 }),
    lag: 0,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: LeasesState): Open<LeasesState> {
  return {
    revoked: state.revoked,
    held: state.held,
    grants: state.grants,
    revocations: state.revocations,
    position: state.position,
    lag: state.lag,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<LeasesWork> {
  return match<string, Reaction<LeasesWork>>(name)
    .with('start', () => () => {})
    .with('Regular', () => (x, { body }) => onRegular(x, body as Regular))
    .with('TakeDeliveries', () => (x, { body }) => onTakeDeliveries(x, body as TakeDeliveries))
    .with('WatchGrants', () => x => onWatchGrants(x))
    .with('MessageQueued', () => (x, { body }) => onMessageQueued(x, body as MessageQueued))
    .with('StateSetAside', () => (x, { body }) => onStateSetAside(x, body as StateSetAside))
    .with('Synchronized', () => x => onSynchronized(x))
    .with('Announced', () => onlyFor(
      'word',
      ['Holds', 'Expired'],
      'the message is for another machine, or from an earlier ring',
      (x, { body }) => onAnnounced(x, body as Announced),
    ))
    .with('Ask', () => (x, { body }) => onAsk(x, body as Ask))
    .with('Obey', () => onlyFor(
      'order',
      ['LeaseTicket', 'SetTicket'],
      'the request does not concern a ticket',
      (x, { body }) => onObey(x, body as Obey),
    ))
    .with('expires', () => (x, { body }) => onExpires(x, body as Expires))
    .otherwise(() => ignoring('not handled here'))
}

/** spec/cluster/leases.mu:43 */
function onRegular(x: LeasesWork, { ring }: Regular): void {
  const { state } = x
  state.position = x.wrote(10, Place$({ ring, index: 0 }))
}

/** spec/cluster/leases.mu:45 */
function onTakeDeliveries(x: LeasesWork, { waited }: TakeDeliveries): void {
  const { state } = x
  state.lag = x.wrote(11, waited)
}

/**
 * A lease that this node times ends with `LeaseExpired`. A grant without a lease ends only with a message.
 * (spec/cluster/leases.mu:48)
 */
function onWatchGrants(x: LeasesWork): void {
  const { state } = x
  if (x.asked(12, !subset(keysOf(state.grants), keysOf(state.held)))) {
    x.emit(GrantInDoubt$({ kind: 'GrantInDoubt' }))
  } else if (x.asked(13, state.grants.values.some(g => !g.leased))) {
    x.emit(LookAhead$({ kind: 'LookAhead' }))
  }
}

/** spec/cluster/leases.mu:55 */
function onMessageQueued(x: LeasesWork, { msg }: MessageQueued): void {
  const { state } = x
  if (!x.asked(14, msg.kind === 'Asked')) return x.refuse(14) // it is no revocation
  if (msg.kind === 'Asked') {
    const { order } = msg
    if (!x.asked(15, order.kind === 'SetTicket')) return x.refuse(15) // it is no revocation
    if (order.kind === 'SetTicket') {
      const { ticket, granted } = order
      if (x.asked(16, !granted && has(keysOf(state.grants), ticket))) {
        x.emit(GrantInDoubt$({ kind: 'GrantInDoubt' }))
      }
    } else {}
  } else {}
}

/** spec/cluster/leases.mu:60 */
function onStateSetAside(x: LeasesWork, { established }: StateSetAside): void {
  const { state } = x
  if (x.asked(17, !established)) {
    state.revoked = x.wrote(18, emptyMap<string, Place>())
  }
}

/**
 * `TicketReport` is sent before the controller's report, so the tickets are known before the first transition.
 * (spec/cluster/leases.mu:65)
 */
function onSynchronized(x: LeasesWork): void {
  const { state } = x
  state.grants = x.wrote(19, emptyMap<string, Grant>())
  state.revocations = x.wrote(20, emptyMap<string, Place>())
  publish(x)
  if (x.asked(21, size(state.held) !== 0 || size(state.revoked) !== 0)) {
    x.emit(Announce$({
      kind: 'Announce',
      word: Holds$({ kind: 'Holds', ring: state.position.ring, grants: state.held, revoked: state.revoked }),
    }))
  }
}

/** spec/cluster/leases.mu:74 */
function onAnnounced(x: LeasesWork, { word: msg }: Announced): void {
  const { state } = x
  matched: {
    if (msg.kind === 'Holds') {
      const { ring, grants: theirs, revoked: theirRevocations } = msg
      if (x.asked(22, same(ring, state.position.ring))) {
        mergeOfLeases(x, theirs, theirRevocations)
        break matched
      }
    }
    if (msg.kind === 'Expired') {
      const { ring: ring2, ticket, place } = msg
      if (x.asked(23, same(ring2, state.position.ring))) {
        mergeOfLeases(x, emptyMap<string, Grant>(), mapOf<string, Place>([[ticket, place]]))
        break matched
      }
    }
    {
      x.ignore('the message is for another machine, or from an earlier ring')
      break matched
    }
  }
}

/** spec/cluster/leases.mu:100 */
function onAsk(x: LeasesWork, { order }: Ask): void {
  if (!x.asked(24, order.kind === 'LeaseTicket')) return x.refuse(24) // the request is not for a lease
  if (order.kind === 'LeaseTicket') {
    const { ticket, validFor } = order
    x.arm(expires(ticket), delay(validFor, '102:5'))
  } else {}
}

/** spec/cluster/leases.mu:105 */
function onObey(x: LeasesWork, { order, from: from2 }: Obey): void {
  const { self, state } = x
  if (order.kind === 'LeaseTicket') {
    const { ticket, validFor, standby } = order
    grant(x, ticket, standby, true)
    if (x.asked(25, from2 !== self)) {
      x.arm(expires(ticket), delay(Math.max(0, int(validFor - state.lag, '109:59')), '109:27'))
    }
    if (x.asked(26, !has(state.armed, expires(ticket)))) {
      expire(x, ticket)
    }
  } else if (order.kind === 'SetTicket') {
    const { ticket: ticket2, granted, standby: standby2 } = order
    if (x.asked(27, granted)) {
      grant(x, ticket2, standby2, false)
    } else {
      revoke(x, ticket2)
    }
  } else {
    x.ignore('the request does not concern a ticket')
  }
}

/** spec/cluster/leases.mu:135 */
function onExpires(x: LeasesWork, { ticket }: Expires): void {
  expire(x, ticket)
}

/**
 * Merges grants and revocations into the agreed state. The later one wins, and a revocation wins a tie.
 * (spec/cluster/leases.mu:83)
 */
function mergeOfLeases(
  x: LeasesWork,
  theirs: SortedMap<string, Grant>,
  theirRevocations: SortedMap<string, Place>,
): void {
  const { state } = x
  state.revocations = x.wrote(
    0,
    merge(
      state.revocations,
      keepPairs(
        theirRevocations,
        (t, p) => !has(keysOf(state.revocations), t) || precedes(valueAt(state.revocations, t, '86:92'), p),
      ),
    ),
  )
  state.grants = x.wrote(
    1,
    valid(
      x,
      merge(
        state.grants,
        keepPairs(
          theirs,
          (t2, g) => !has(keysOf(state.grants), t2) || precedes(valueAt(state.grants, t2, '88:82').place, g.place),
        ),
      ),
    ),
  )
  state.held = x.wrote(
    2,
    valid(
      x,
      keepPairs(
        state.held,
        (t3, g2) => !has(keysOf(state.grants), t3) || !precedes(g2.place, valueAt(state.grants, t3, '91:96').place),
      ),
    ),
  )
  state.held = x.wrote(3, valid(x, merge(keepPairs(state.grants, (t4, g3) => !g3.leased), state.held)))
  publish(x)
}

/** spec/cluster/leases.mu:98 */
function publish(x: LeasesWork): void {
  const { state } = x
  x.emit(TicketsAre$({ kind: 'TicketsAre', tickets: mapValues(state.grants, g => g.standby) }))
}

/** spec/cluster/leases.mu:121 */
function grant(x: LeasesWork, ticket: string, standby: boolean, leased: boolean): void {
  const { state } = x
  state.position = x.wrote(4, alter(state.position, { index: int(state.position.index + 1, '122:23') }))
  state.held = x.wrote(5, put(state.held, ticket, Grant$({ place: state.position, standby, leased })))
  mergeOfLeases(x, keepKeys(state.held, setOf<string>([ticket])), emptyMap<string, Place>())
}

/** spec/cluster/leases.mu:127 */
function revoke(x: LeasesWork, ticket: string): void {
  const { state } = x
  if (x.asked(
    6,
    has(keysOf(state.grants), ticket) ||
      !has(keysOf(state.revoked), ticket) ||
      !same(valueAt(state.revoked, ticket, '129:65').ring, state.position.ring),
  )) {
    state.revoked = x.wrote(7, put(state.revoked, ticket, state.position))
  }
  mergeOfLeases(x, emptyMap<string, Grant>(), mapOf<string, Place>([[ticket, state.position]]))
}

/** spec/cluster/leases.mu:136 */
function expire(x: LeasesWork, ticket: string): void {
  const { state } = x
  // the ticket was revoked, or granted without expiry
  if (!x.asked(8, has(keysOf(state.held), ticket) && valueAt(state.held, ticket, '137:35').leased)) return
  x.emit(LeaseExpired$({ kind: 'LeaseExpired', ticket }))
  x.emit(Announce$({
    kind: 'Announce',
    word: Expired$({
      kind: 'Expired',
      ring: state.position.ring,
      ticket,
      place: valueAt(state.held, ticket, '139:76').place,
    }),
  }))
  state.held = x.wrote(9, dropKeys(state.held, setOf<string>([ticket])))
}

/** The grants that are later than their ticket's last revocation. (spec/cluster/leases.mu:96) */
function valid({ state }: LeasesReading, some: SortedMap<string, Grant>): SortedMap<string, Grant> {
  return keepPairs(
    some,
    (t, g) => !has(keysOf(state.revocations), t) || precedes(valueAt(state.revocations, t, '97:74'), g.place),
  )
}

const settings: Settings<LeasesConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 84, column: 5, text: 'revocations := revocations + { t: p for t, p in theirRevocations where t not in keys(revocations) or precedes(revocations[t], p) }', field: 'revocations' },
  /* 1 */ { kind: 'assign', file, line: 87, column: 5, text: 'grants := valid( grants + { t: g for t, g in theirs where t not in keys(grants) or precedes(grants[t].place, g.place) } )', field: 'grants' },
  /* 2 */ { kind: 'assign', file, line: 91, column: 5, text: 'held := valid({ t: g for t, g in held where t not in keys(grants) or not precedes(g.place, grants[t].place) })', field: 'held' },
  /* 3 */ { kind: 'assign', file, line: 92, column: 5, text: 'held := valid({ t: g for t, g in grants where not g.leased } + held)', field: 'held' },
  /* 4 */ { kind: 'assign', file, line: 122, column: 5, text: 'position.index := position.index + 1', field: 'position' },
  /* 5 */ { kind: 'assign', file, line: 123, column: 5, text: 'held[ticket] := Grant(place: position, standby: standby, leased: leased)', field: 'held' },
  /* 6 */ { kind: 'if', file, line: 129, column: 8, text: 'ticket in keys(grants) or ticket not in keys(revoked) or revoked[ticket].ring != position.ring' },
  /* 7 */ { kind: 'assign', file, line: 130, column: 7, text: 'revoked[ticket] := position', field: 'revoked' },
  /* 8 */ { kind: 'when', file, line: 137, column: 10, text: 'ticket in keys(held) and held[ticket].leased', reason: 'the ticket was revoked, or granted without expiry' },
  /* 9 */ { kind: 'assign', file, line: 140, column: 5, text: 'held := held - { ticket }', field: 'held' },
  /* 10 */ { kind: 'assign', file, line: 43, column: 22, text: 'position := SequenceNumber(ring: ring, index: 0)', field: 'position' },
  /* 11 */ { kind: 'assign', file, line: 45, column: 31, text: 'lag := waited', field: 'lag' },
  /* 12 */ { kind: 'if', file, line: 49, column: 8, text: 'not keys(grants) subset keys(held)' },
  /* 13 */ { kind: 'if', file, line: 51, column: 15, text: 'exists _, g in grants: not g.leased' },
  /* 14 */ { kind: 'when', file, line: 56, column: 10, text: 'msg is RequestSubmitted(_, order, _) and order is SetTicket(ticket, granted, _)', reason: 'it is no revocation' },
  /* 15 */ { kind: 'when', file, line: 56, column: 51, text: 'order is SetTicket(ticket, granted, _)', reason: 'it is no revocation' },
  /* 16 */ { kind: 'if', file, line: 57, column: 8, text: 'not granted and ticket in keys(grants)' },
  /* 17 */ { kind: 'if', file, line: 61, column: 8, text: 'not established' },
  /* 18 */ { kind: 'assign', file, line: 61, column: 26, text: 'revoked := {}', field: 'revoked' },
  /* 19 */ { kind: 'assign', file, line: 66, column: 5, text: 'grants := {}', field: 'grants' },
  /* 20 */ { kind: 'assign', file, line: 67, column: 5, text: 'revocations := {}', field: 'revocations' },
  /* 21 */ { kind: 'if', file, line: 69, column: 8, text: 'held != {} or revoked != {}' },
  /* 22 */ { kind: 'where', file, line: 76, column: 58, text: 'ring == position.ring' },
  /* 23 */ { kind: 'where', file, line: 77, column: 42, text: 'ring == position.ring' },
  /* 24 */ { kind: 'when', file, line: 101, column: 10, text: 'order is LeaseTicket(ticket, validFor, _)', reason: 'the request is not for a lease' },
  /* 25 */ { kind: 'if', file, line: 109, column: 12, text: 'from != self' },
  /* 26 */ { kind: 'if', file, line: 110, column: 12, text: 'not armed(expires(ticket))' },
  /* 27 */ { kind: 'if', file, line: 112, column: 49, text: 'granted' },
]

const rules: Rules<LeasesConfig, LeasesState> = {
  state: [
    { name: 'revoked', shape: { kind: 'map', key: { kind: 'text' }, of: PlaceShape }, durable: true },
    { name: 'held', shape: { kind: 'map', key: { kind: 'text' }, of: GrantShape }, durable: false },
    { name: 'grants', shape: { kind: 'map', key: { kind: 'text' }, of: GrantShape }, durable: false },
    { name: 'revocations', shape: { kind: 'map', key: { kind: 'text' }, of: PlaceShape }, durable: false },
    { name: 'position', shape: PlaceShape, durable: false },
    { name: 'lag', shape: { kind: 'duration' }, durable: false },
  ],
  fresh,
  react,
  draft: (before, write) => produce<LeasesState, Open<LeasesState>>(before, write),
}

/** spec/cluster/leases.mu:24 */
export const Leases: Machine<LeasesConfig, LeasesState, {
  hears: Regular | TakeDeliveries | WatchGrants | MessageQueued | StateSetAside | Synchronized | Announced | Ask | Obey,
  emits: TicketsAre | LeaseExpired | Announce | GrantInDoubt | LookAhead,
  messages: never,
}> = {
  kind: 'machine',
  name: 'Leases',
  module: 'cluster/leases',
  hash: '33f330a8f7aa5e3f9a8fdd13a07d2791caf10d7c52ea8bf6c8f77ccf0cf03a5a',
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [{ kind: 'record', name: 'expires', tag: true, fields: [{ name: 'ticket', shape: { kind: 'text' } }] }],
  receives: [],
  hears: [
    RegularShape,
    TakeDeliveriesShape,
    WatchGrantsShape,
    MessageQueuedShape,
    StateSetAsideShape,
    SynchronizedShape,
    AnnouncedShape,
    AskShape,
    ObeyShape,
  ],
  sends: [],
  emits: [TicketsAreShape, LeaseExpiredShape, AnnounceShape, GrantInDoubtShape, LookAheadShape],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
