// Written by `npm run gen` from spec/ticket/models/members.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../../src/core/machine.ts'
import { emptySet, get, has, size, union, without } from '../../../src/core/ops.ts'
import { quickStep } from '../../../src/core/quick.ts'
import {
  type Reaction,
  type Rules,
  type Settings,
  configure,
  firstState,
  ignoring,
  takeStep,
} from '../../../src/core/reduce.ts'
import type { RecordShape } from '../../../src/core/shape.ts'
import { type Rec, type SortedSet, maker, setOf } from '../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../src/core/work.ts'
import { $hashes } from '../../hashes.ts'
import {
  type CheckLease,
  CheckLeaseShape,
  type Electorate,
  type ElectorateChanged,
  ElectorateChangedShape,
  ElectorateShape,
  type LeaseChecked,
  LeaseCheckedShape,
  type LeaseFacts,
} from '../../ticket/members/signals.ts'

/**
 * Changes of a registry's members, over a lease that is reduced to its promises. It never expires, and is renewed at any time or never.
 * `ticket/models/member-storms` has the same changes with the real `Ticket`.
 */

const file = 'spec/ticket/models/members.mu'

/** From the environment: a site asks for a lease, or renews it. */
export type SeekLease = Rec & { readonly kind: 'SeekLease' }

export type AskPromise = Rec & { readonly kind: 'AskPromise'; readonly version: number }

export type GivePromise = Rec & { readonly kind: 'GivePromise'; readonly version: number }

export const SeekLeaseShape: RecordShape = { kind: 'record', name: 'SeekLease', tag: true, fields: [] }

export const AskPromiseShape: RecordShape = {
  kind: 'record',
  name: 'AskPromise',
  tag: true,
  fields: [{ name: 'version', shape: { kind: 'int' } }],
}

export const GivePromiseShape: RecordShape = {
  kind: 'record',
  name: 'GivePromise',
  tag: true,
  fields: [{ name: 'version', shape: { kind: 'int' } }],
}

const LeaseChecked$ = maker<LeaseChecked>('kind', 'facts')
const AskPromise$ = maker<AskPromise>('kind', 'version')
const GivePromise$ = maker<GivePromise>('kind', 'version')
const LeaseFacts$ = maker<LeaseFacts>('promisee', 'blank', 'ownedTerm', 'version', 'stopTime', 'mayLinger')

export interface BareLeaseConfig {}

export interface BareLeaseState {
  readonly boundTo: NodeId | null
  /** The version of the list whose majority gave this site its lease. */
  readonly leasedBy: number | null
  readonly view: Electorate | null
  readonly backers: SortedSet<NodeId>
  readonly armed: SortedSet<Named>
}

type BareLeaseGiven = Given<BareLeaseConfig>
type BareLeaseReading = Reading<BareLeaseConfig, BareLeaseState>
type BareLeaseWork = Work<BareLeaseConfig, BareLeaseState>

/** The state before `start`. */
function fresh(): BareLeaseState {
  return {
    boundTo: null,
    leasedBy: null,
    view: null,
    backers: emptySet<NodeId>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: BareLeaseState): Open<BareLeaseState> {
  return {
    boundTo: state.boundTo,
    leasedBy: state.leasedBy,
    view: state.view,
    backers: state.backers,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<BareLeaseWork> {
  return match<string, Reaction<BareLeaseWork>>(name)
    .with('start', () => () => {})
    .with('CheckLease', () => x => onCheckLease(x))
    .with('ElectorateChanged', () => (x, { body }) => onElectorateChanged(x, body as ElectorateChanged))
    .with('SeekLease', () => x => onSeekLease(x))
    .with('AskPromise', () => (x, { body, from }) => onAskPromise(x, body as AskPromise, from))
    .with('GivePromise', () => (x, { body, from }) => onGivePromise(x, body as GivePromise, from))
    .otherwise(() => ignoring('not handled here'))
}

function onCheckLease(x: BareLeaseWork): void {
  x.emit(LeaseChecked$({ kind: 'LeaseChecked', facts: facts(x) }))
}

function onElectorateChanged(x: BareLeaseWork, { electorate }: ElectorateChanged): void {
  const { state } = x
  state.view = x.wrote(0, electorate)
}

function onSeekLease(x: BareLeaseWork): void {
  const { self, state } = x
  if (!x.asked(1, state.view !== null)) return x.refuse(1) // this site may not ask, or need not
  const it = state.view
  if (it !== null) {
    // this site may not ask, or need not
    if (!x.asked(
      2,
      it.basis === 'Shared' &&
        has(it.candidates, self) &&
        (state.boundTo ?? self) === self &&
        state.leasedBy !== it.version,
    )) return x.refuse(2)
    state.boundTo = x.wrote(3, self)
    state.backers = x.wrote(4, setOf<NodeId>([self]))
    x.send(AskPromise$({ kind: 'AskPromise', version: it.version }), without(it.voters, setOf<NodeId>([self])))
  } else {}
}

function onAskPromise(x: BareLeaseWork, { version }: AskPromise, site: NodeId): void {
  const { state } = x
  if (!x.asked(5, state.view !== null)) return x.refuse(5) // this member may not promise
  const it = state.view
  if (it !== null) {
    // this member may not promise
    if (!x.asked(6, has(it.candidates, site) && (state.boundTo ?? site) === site)) return x.refuse(6)
    if (!x.asked(7, get(it.peers, site) !== null)) return x.refuse(7) // the site may count another majority
    const peer = get(it.peers, site)
    if (peer !== null) {
      if (!x.asked(8, peer.hasList)) return x.refuse(8) // the site may count another majority
      state.boundTo = x.wrote(9, site)
      x.send(GivePromise$({ kind: 'GivePromise', version }), site)
    } else {}
  } else {}
}

function onGivePromise(x: BareLeaseWork, { version }: GivePromise, voter: NodeId): void {
  const { self, state } = x
  if (!x.asked(10, state.view !== null)) return x.refuse(10) // the request is over
  const it = state.view
  if (it !== null) {
    // the request is over
    if (!x.asked(
      11,
      it.version === version && has(it.candidates, self) && size(state.backers) !== 0,
    )) return x.refuse(11)
    state.backers = x.wrote(12, union(state.backers, setOf<NodeId>([voter])))
    if (!x.asked(13, 2 * size(state.backers) > size(it.voters))) return x.refuse(13) // there is no majority yet
    state.backers = x.wrote(14, emptySet<NodeId>())
    state.leasedBy = x.wrote(15, version)
    x.emit(LeaseChecked$({ kind: 'LeaseChecked', facts: facts(x) }))
  } else {}
}

function facts({ self, state }: BareLeaseReading): LeaseFacts {
  return LeaseFacts$({
    promisee: state.boundTo === self ? null : state.boundTo,
    blank: false,
    ownedTerm: state.leasedBy === null ? null : 0,
    version: state.leasedBy,
    stopTime: null,
    mayLinger: false,
  })
}

const settings: Settings<BareLeaseConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 33, column: 38, text: 'view := Some(electorate)', field: 'view' },
  /* 1 */ { kind: 'when', file, line: 35, column: 10, text: 'view is Some(it) and it.basis == Shared and self in it.candidates and boundTo ?? self == self and leasedBy != Some(it.version)', reason: 'this site may not ask, or need not' },
  /* 2 */ { kind: 'when', file, line: 36, column: 11, text: 'it.basis == Shared and self in it.candidates and boundTo ?? self == self and leasedBy != Some(it.version)', reason: 'this site may not ask, or need not' },
  /* 3 */ { kind: 'assign', file, line: 41, column: 5, text: 'boundTo := Some(self)', field: 'boundTo' },
  /* 4 */ { kind: 'assign', file, line: 42, column: 5, text: 'backers := { self }', field: 'backers' },
  /* 5 */ { kind: 'when', file, line: 46, column: 10, text: 'view is Some(it) and site in it.candidates and boundTo ?? site == site', reason: 'this member may not promise' },
  /* 6 */ { kind: 'when', file, line: 46, column: 31, text: 'site in it.candidates and boundTo ?? site == site', reason: 'this member may not promise' },
  /* 7 */ { kind: 'when', file, line: 47, column: 10, text: 'get(it.peers, site) is Some(peer) and peer.hasList', reason: 'the site may count another majority' },
  /* 8 */ { kind: 'when', file, line: 47, column: 48, text: 'peer.hasList', reason: 'the site may count another majority' },
  /* 9 */ { kind: 'assign', file, line: 48, column: 5, text: 'boundTo := Some(site)', field: 'boundTo' },
  /* 10 */ { kind: 'when', file, line: 52, column: 10, text: 'view is Some(it) and it.version == version and self in it.candidates and backers != {}', reason: 'the request is over' },
  /* 11 */ { kind: 'when', file, line: 52, column: 31, text: 'it.version == version and self in it.candidates and backers != {}', reason: 'the request is over' },
  /* 12 */ { kind: 'assign', file, line: 54, column: 5, text: 'backers := backers + { voter }', field: 'backers' },
  /* 13 */ { kind: 'when', file, line: 55, column: 10, text: '2 * size(backers) > size(it.voters)', reason: 'there is no majority yet' },
  /* 14 */ { kind: 'assign', file, line: 56, column: 5, text: 'backers := {}', field: 'backers' },
  /* 15 */ { kind: 'assign', file, line: 57, column: 5, text: 'leasedBy := Some(version)', field: 'leasedBy' },
]

const rules: Rules<BareLeaseConfig, BareLeaseState> = {
  state: [
    { name: 'boundTo', shape: { kind: 'option', of: { kind: 'node' } }, durable: true },
    { name: 'leasedBy', shape: { kind: 'option', of: { kind: 'int' } }, durable: true },
    { name: 'view', shape: { kind: 'option', of: ElectorateShape }, durable: false },
    { name: 'backers', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
  ],
  fresh,
  react,
  draft: (before, write) => produce<BareLeaseState, Open<BareLeaseState>>(before, write),
}

/**
 * Unlike the contract `AnyLease`, it never expires or forgets a promise. Its models have more members, and races between messages.
 */
export const BareLease: Machine<BareLeaseConfig, BareLeaseState, {
  hears: CheckLease | ElectorateChanged | SeekLease,
  emits: LeaseChecked,
  messages: AskPromise | GivePromise,
}> = {
  kind: 'machine',
  name: 'BareLease',
  module: 'ticket/models/members',
  hash: $hashes['ticket/models/members.BareLease'],
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [],
  receives: [AskPromiseShape, GivePromiseShape],
  hears: [CheckLeaseShape, ElectorateChangedShape, SeekLeaseShape],
  sends: [AskPromiseShape, GivePromiseShape],
  emits: [LeaseCheckedShape],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
