// Written by `npm run gen` from spec/ticket/models/contracts/lease.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../../../src/core/machine.ts'
import {
  alter,
  emptyMap,
  emptySet,
  get,
  given,
  has,
  intersect,
  only,
  pairs,
  put,
  size,
  subset,
  union,
  without,
} from '../../../../src/core/ops.ts'
import { partialOps } from '../../../../src/core/partial.ts'
import { quickStep } from '../../../../src/core/quick.ts'
import {
  type Reaction,
  type Rules,
  type Settings,
  configure,
  firstState,
  ignoring,
  takeStep,
} from '../../../../src/core/reduce.ts'
import type { RecordShape } from '../../../../src/core/shape.ts'
import { type Rec, type SortedMap, type SortedSet, maker, mapOf, same, setOf } from '../../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../../src/core/work.ts'
import { $hashes } from '../../../hashes.ts'
import {
  type CheckLease,
  CheckLeaseShape,
  type Electorate,
  type ElectorateChanged,
  ElectorateChangedShape,
  ElectorateShape,
  type KnownPeer,
  type LeaseChecked,
  LeaseCheckedShape,
  type LeaseFacts,
  LeaseFactsShape,
} from '../../../ticket/members/signals.ts'
import { type Heartbeat, HeartbeatShape } from '../../../ticket/messages.ts'

/**
 * The contracts between `Ticket` and `RegistryMembers`: the lease, and the member list. Each is one predicate. A model of its provider
 * has it as an invariant. A model of the other machine offers every change, and has the predicate as a bound.
 */

const file = 'spec/ticket/models/contracts/lease.mu'
const { div, int, valueAt } = partialOps(file)

/**
 * What a member has at the boundary. `lease` lists the voters by which it holds a lease. It `backs` the sites whose request it was
 * allowed to answer, for as long as its promise has lasted since.
 */
export type Standing = Rec & {
  readonly promisee: NodeId | null
  readonly blank: boolean
  readonly backs: SortedSet<NodeId>
  readonly lease: SortedSet<NodeId> | null
}

/** From `AnyLease`, in place of a heartbeat. */
export type LeaseAsked = Rec & { readonly kind: 'LeaseAsked'; readonly site: NodeId }

/**
 * From the environment: this member is bound to a site, and may have answered its request; it is free again; it forgets or recalls its
 * promise; it obtains or renews a lease; its lease ends, and its resources may still be stopping.
 */
export type Promise_ = Rec & { readonly kind: 'Promise'; readonly site: NodeId; readonly answers: boolean }

export type Lapse = Rec & { readonly kind: 'Lapse' }

export type ToggleBlank = Rec & { readonly kind: 'ToggleBlank' }

export type Obtain = Rec & { readonly kind: 'Obtain' }

export type Relinquish = Rec & { readonly kind: 'Relinquish'; readonly stopping: boolean }

/**
 * From the environment: the member has these voters, of which all sites but `retiring` may own. Its peers have the list too, or not.
 */
export type Relist = Rec & {
  readonly kind: 'Relist'
  readonly voters: SortedSet<NodeId>
  readonly retiring: SortedSet<NodeId>
  readonly peersHaveIt: boolean
}

export const StandingShape: RecordShape = {
  kind: 'record',
  name: 'BoundaryStanding',
  source: 'Standing',
  tag: false,
  fields: [
    { name: 'promisee', shape: { kind: 'option', of: { kind: 'node' } } },
    { name: 'blank', shape: { kind: 'bool' } },
    { name: 'backs', shape: { kind: 'set', of: { kind: 'node' } } },
    { name: 'lease', shape: { kind: 'option', of: { kind: 'set', of: { kind: 'node' } } } },
  ],
}

export const LeaseAskedShape: RecordShape = {
  kind: 'record',
  name: 'LeaseAsked',
  tag: true,
  fields: [{ name: 'site', shape: { kind: 'node' } }],
}

export const PromiseShape: RecordShape = {
  kind: 'record',
  name: 'Promise',
  tag: true,
  fields: [{ name: 'site', shape: { kind: 'node' } }, { name: 'answers', shape: { kind: 'bool' } }],
}

export const LapseShape: RecordShape = { kind: 'record', name: 'Lapse', tag: true, fields: [] }

export const ToggleBlankShape: RecordShape = { kind: 'record', name: 'ToggleBlank', tag: true, fields: [] }

export const ObtainShape: RecordShape = { kind: 'record', name: 'Obtain', tag: true, fields: [] }

export const RelinquishShape: RecordShape = {
  kind: 'record',
  name: 'Relinquish',
  tag: true,
  fields: [{ name: 'stopping', shape: { kind: 'bool' } }],
}

export const RelistShape: RecordShape = {
  kind: 'record',
  name: 'Relist',
  tag: true,
  fields: [
    { name: 'voters', shape: { kind: 'set', of: { kind: 'node' } } },
    { name: 'retiring', shape: { kind: 'set', of: { kind: 'node' } } },
    { name: 'peersHaveIt', shape: { kind: 'bool' } },
  ],
}

const LeaseAsked$ = maker<LeaseAsked>('kind', 'site')
const LeaseFacts$ = maker<LeaseFacts>('promisee', 'blank', 'ownedTerm', 'version', 'stopTime', 'mayLinger')
const LeaseChecked$ = maker<LeaseChecked>('kind', 'facts')
const Relist$ = maker<Relist>('kind', 'voters', 'retiring', 'peersHaveIt')
const CheckLease$ = maker<CheckLease>('kind')
const KnownPeer$ = maker<KnownPeer>(
  'incarnation',
  'hasList',
  'expire',
  'acquireAfter',
  'hasOtherUnit',
  'ownedTerm',
  'hasFractions',
  'steady',
)
const Electorate$ = maker<Electorate>(
  'version',
  'voters',
  'sites',
  'candidates',
  'basis',
  'incarnation',
  'peers',
  'unheard',
  'contradicted',
)
const ElectorateChanged$ = maker<ElectorateChanged>('kind', 'electorate')

/** Whether every majority of the one list meets every majority of the other. */
export function majoritiesMeet(a: SortedSet<NodeId>, b: SortedSet<NodeId>): boolean {
  return div(size(a), 2, '12:55') + div(size(b), 2, '12:71') + 2 > size(union(a, b))
}

/**
 * The contract of the lease: a majority of its voters backs an owner, and no other site has a lease from a list that meets theirs.
 */
export function keepsLeaseContract(all: SortedMap<NodeId, Standing>): boolean {
  return pairs(all).every(
    ([site, own]) => given(
      own.lease,
      it =>
        it !== null
          ? own.promisee === null &&
              2 * size(only(it, v => v === site || isBacking(valueAt(all, v, '19:71'), site))) > size(it) &&
              !pairs(all).some(
                ([other, theirs]) => other !== site &&
                  theirs.lease !== null &&
                  majoritiesMeet(it, theirs.lease ?? emptySet<NodeId>())
              )
          : true,
    )
  )
}

export function isBacking(voter: Standing, site: NodeId): boolean {
  return has(voter.backs, site) && (voter.blank || voter.promisee === site)
}

/**
 * The contract of the member list: each electorate is well formed, and any two leases are from lists whose majorities meet.
 */
export function keepsListContract(all: SortedMap<NodeId, Standing>): boolean {
  return all.values.every(
    a => all.values.every(
      b => a.lease === null ||
        b.lease === null ||
        majoritiesMeet(a.lease ?? emptySet<NodeId>(), b.lease ?? emptySet<NodeId>())
    )
  )
}

export function mayFollow(before2: Electorate | null, now: Electorate): boolean {
  return subset(now.candidates, now.sites) &&
    subset(now.sites, now.voters) &&
    (before2 !== null && before2.version > 0
      ? before2.version < now.version || before2.version === now.version && same(before2.voters, now.voters)
      : true)
}

export interface BoundaryRecordConfig {}

export interface BoundaryRecordState {
  readonly lists: SortedMap<number, SortedSet<NodeId>>
  readonly backs: SortedSet<NodeId>
  readonly isWellFormed: boolean
  readonly view: Electorate | null
  readonly armed: SortedSet<Named>
}

type BoundaryRecordGiven = Given<BoundaryRecordConfig>
type BoundaryRecordReading = Reading<BoundaryRecordConfig, BoundaryRecordState>
type BoundaryRecordWork = Work<BoundaryRecordConfig, BoundaryRecordState>

/** The state before `start`. */
function freshOfBoundaryRecord(): BoundaryRecordState {
  return {
    lists: emptyMap<number, SortedSet<NodeId>>(),
    backs: emptySet<NodeId>(),
    isWellFormed: true,
    view: null,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfBoundaryRecord(state: BoundaryRecordState): Open<BoundaryRecordState> {
  return {
    lists: state.lists,
    backs: state.backs,
    isWellFormed: state.isWellFormed,
    view: state.view,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfBoundaryRecord(name: string): Reaction<BoundaryRecordWork> {
  return match<string, Reaction<BoundaryRecordWork>>(name)
    .with('start', () => () => {})
    .with('ElectorateChanged', () => (x, { body }) => onElectorateChanged(x, body as ElectorateChanged))
    .with('Heartbeat', () => (x, { from }) => onHeartbeat(x, from))
    .with('LeaseAsked', () => (x, { body }) => onLeaseAsked(x, body as LeaseAsked))
    .with('LeaseChecked', () => (x, { body }) => onLeaseChecked(x, body as LeaseChecked))
    .otherwise(() => ignoring('not handled here'))
}

function onElectorateChanged(x: BoundaryRecordWork, { electorate }: ElectorateChanged): void {
  const { state } = x
  state.isWellFormed = x.wrote(0, state.isWellFormed && mayFollow(state.view, electorate))
  state.view = x.wrote(1, electorate)
  const key = electorate.version
  state.lists = x.wrote(2, put(state.lists, key, electorate.voters))
}

function onHeartbeat(x: BoundaryRecordWork, site: NodeId): void {
  x.emit(LeaseAsked$({ kind: 'LeaseAsked', site }))
}

function onLeaseAsked(x: BoundaryRecordWork, { site }: LeaseAsked): void {
  const { state } = x
  if (!x.asked(3, state.view !== null)) return x.refuse(3) // the site may not own the ticket
  const it = state.view
  if (it !== null) {
    if (!x.asked(4, has(it.candidates, site))) return x.refuse(4) // the site may not own the ticket
    const peer = get(it.peers, site)
    matched: {
      if (peer !== null) {
        if (x.asked(5, peer.hasList)) {
          state.backs = x.wrote(6, union(state.backs, setOf<NodeId>([site])))
          break matched
        }
      }
      {
        break matched
      }
    }
  } else {}
}

function onLeaseChecked(x: BoundaryRecordWork, { facts }: LeaseChecked): void {
  const { state } = x
  if (x.asked(7, !facts.blank)) {
    state.backs = x.wrote(8, only(state.backs, site => facts.promisee === site))
  }
}

const settingsOfBoundaryRecord: Settings<BoundaryRecordConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfBoundaryRecord: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 49, column: 5, text: 'isWellFormed := isWellFormed and mayFollow(view, electorate)', field: 'isWellFormed' },
  /* 1 */ { kind: 'assign', file, line: 50, column: 5, text: 'view := Some(electorate)', field: 'view' },
  /* 2 */ { kind: 'assign', file, line: 51, column: 5, text: 'lists[electorate.version] := electorate.voters', field: 'lists' },
  /* 3 */ { kind: 'when', file, line: 55, column: 10, text: 'view is Some(it) and site in it.candidates', reason: 'the site may not own the ticket' },
  /* 4 */ { kind: 'when', file, line: 55, column: 31, text: 'site in it.candidates', reason: 'the site may not own the ticket' },
  /* 5 */ { kind: 'where', file, line: 56, column: 46, text: 'peer.hasList' },
  /* 6 */ { kind: 'assign', file, line: 56, column: 61, text: 'backs := backs + { site }', field: 'backs' },
  /* 7 */ { kind: 'if', file, line: 59, column: 8, text: 'not facts.blank' },
  /* 8 */ { kind: 'assign', file, line: 59, column: 26, text: 'backs := { site for site in backs where facts.promisee == Some(site) }', field: 'backs' },
]

const rulesOfBoundaryRecord: Rules<BoundaryRecordConfig, BoundaryRecordState> = {
  state: [
    {
      name: 'lists',
      shape: { kind: 'map', key: { kind: 'int' }, of: { kind: 'set', of: { kind: 'node' } } },
      durable: true,
    },
    { name: 'backs', shape: { kind: 'set', of: { kind: 'node' } }, durable: true },
    { name: 'isWellFormed', shape: { kind: 'bool' }, durable: true },
    { name: 'view', shape: { kind: 'option', of: ElectorateShape }, durable: false },
  ],
  fresh: freshOfBoundaryRecord,
  react: reactOfBoundaryRecord,
  draft: (before, write) => produce<BoundaryRecordState, Open<BoundaryRecordState>>(before, write),
}

/** Records the history that the contracts refer to. It has no effect on the other machines. */
export const BoundaryRecord: Machine<BoundaryRecordConfig, BoundaryRecordState, {
  hears: ElectorateChanged | LeaseAsked | LeaseChecked,
  emits: LeaseAsked,
  messages: Heartbeat,
}> = {
  kind: 'machine',
  name: 'BoundaryRecord',
  module: 'ticket/models/contracts/lease',
  hash: $hashes['ticket/models/contracts/lease.BoundaryRecord'],
  config: settingsOfBoundaryRecord.fields,
  phases: [],
  state: rulesOfBoundaryRecord.state,
  timers: [],
  receives: [HeartbeatShape],
  hears: [ElectorateChangedShape, LeaseAskedShape, LeaseCheckedShape],
  sends: [],
  emits: [LeaseAskedShape],
  sites: sitesOfBoundaryRecord,
  rules: rulesOfBoundaryRecord,
  configure: (self, given) => configure(settingsOfBoundaryRecord, self, given),
  initial: (context, kept) => firstState(rulesOfBoundaryRecord, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfBoundaryRecord, context, state, input, watch),
  quick: quickStep(rulesOfBoundaryRecord, copyOfBoundaryRecord),
}

export interface AnyLeaseConfig {}

export interface AnyLeaseState {
  readonly facts: LeaseFacts
  readonly known: Electorate | null
  readonly armed: SortedSet<Named>
}

type AnyLeaseGiven = Given<AnyLeaseConfig>
type AnyLeaseReading = Reading<AnyLeaseConfig, AnyLeaseState>
type AnyLeaseWork = Work<AnyLeaseConfig, AnyLeaseState>

/** The state before `start`. */
function freshOfAnyLease(): AnyLeaseState {
  return {
    facts: LeaseFacts$({
      promisee: null,
      blank: false,
      ownedTerm: null,
      version: null,
      stopTime: null,
      mayLinger: false,
    }),
    known: null,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfAnyLease(state: AnyLeaseState): Open<AnyLeaseState> {
  return {
    facts: state.facts,
    known: state.known,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfAnyLease(name: string): Reaction<AnyLeaseWork> {
  return match<string, Reaction<AnyLeaseWork>>(name)
    .with('start', () => () => {})
    .with('CheckLease', () => x => onCheckLease(x))
    .with('ElectorateChanged', () => (x, { body }) => onElectorateChangedOfAnyLease(x, body as ElectorateChanged))
    .with('Promise', () => (x, { body }) => onPromise(x, body as Promise_))
    .with('Lapse', () => x => onLapse(x))
    .with('ToggleBlank', () => x => onToggleBlank(x))
    .with('Obtain', () => x => onObtain(x))
    .with('Relinquish', () => (x, { body }) => onRelinquish(x, body as Relinquish))
    .otherwise(() => ignoring('not handled here'))
}

function onCheckLease(x: AnyLeaseWork): void {
  const { state } = x
  x.emit(LeaseChecked$({ kind: 'LeaseChecked', facts: state.facts }))
}

function onElectorateChangedOfAnyLease(x: AnyLeaseWork, { electorate }: ElectorateChanged): void {
  const { state } = x
  state.known = x.wrote(0, electorate)
}

function onPromise(x: AnyLeaseWork, { site, answers }: Promise_): void {
  const { self, state } = x
  if (!x.asked(1, site !== self)) return x.refuse(1) // a site promises itself nothing
  state.facts = x.wrote(2, alter(state.facts, { promisee: site }))
  if (x.asked(3, answers)) {
    x.emit(LeaseAsked$({ kind: 'LeaseAsked', site }))
  }
}

function onLapse(x: AnyLeaseWork): void {
  const { state } = x
  state.facts = x.wrote(4, alter(state.facts, { promisee: null }))
}

function onToggleBlank(x: AnyLeaseWork): void {
  const { state } = x
  state.facts = x.wrote(5, alter(state.facts, { blank: !state.facts.blank, promisee: null }))
}

function onObtain(x: AnyLeaseWork): void {
  const { self, state } = x
  if (!x.asked(6, state.known !== null)) return x.refuse(6) // this site may not ask
  const it = state.known
  if (it !== null) {
    if (!x.asked(7, it.basis === 'Shared' && has(it.candidates, self))) return x.refuse(7) // this site may not ask
    state.facts = x.wrote(8, alter(state.facts, { version: it.version }))
    state.facts = x.wrote(9, alter(state.facts, { ownedTerm: 0 }))
    x.emit(LeaseChecked$({ kind: 'LeaseChecked', facts: state.facts }))
  } else {}
}

function onRelinquish(x: AnyLeaseWork, { stopping }: Relinquish): void {
  const { state } = x
  if (!x.asked(10, state.facts.version !== null)) return x.refuse(10) // there is no lease
  state.facts = x.wrote(11, alter(state.facts, { ownedTerm: null }))
  state.facts = x.wrote(12, alter(state.facts, { version: stopping ? 0 : null }))
}

const settingsOfAnyLease: Settings<AnyLeaseConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfAnyLease: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 81, column: 38, text: 'known := Some(electorate)', field: 'known' },
  /* 1 */ { kind: 'when', file, line: 83, column: 10, text: 'site != self', reason: 'a site promises itself nothing' },
  /* 2 */ { kind: 'assign', file, line: 84, column: 5, text: 'facts.promisee := Some(site)', field: 'facts' },
  /* 3 */ { kind: 'if', file, line: 85, column: 8, text: 'answers' },
  /* 4 */ { kind: 'assign', file, line: 87, column: 14, text: 'facts.promisee := None', field: 'facts' },
  /* 5 */ { kind: 'assign', file, line: 88, column: 20, text: 'facts := facts with { blank: not facts.blank, promisee: None }', field: 'facts' },
  /* 6 */ { kind: 'when', file, line: 90, column: 10, text: 'known is Some(it) and it.basis == Shared and self in it.candidates', reason: 'this site may not ask' },
  /* 7 */ { kind: 'when', file, line: 90, column: 32, text: 'it.basis == Shared and self in it.candidates', reason: 'this site may not ask' },
  /* 8 */ { kind: 'assign', file, line: 91, column: 5, text: 'facts.version := Some(it.version)', field: 'facts' },
  /* 9 */ { kind: 'assign', file, line: 92, column: 5, text: 'facts.ownedTerm := Some(0)', field: 'facts' },
  /* 10 */ { kind: 'when', file, line: 96, column: 10, text: 'facts.version != None', reason: 'there is no lease' },
  /* 11 */ { kind: 'assign', file, line: 97, column: 5, text: 'facts.ownedTerm := None', field: 'facts' },
  /* 12 */ { kind: 'assign', file, line: 98, column: 5, text: 'facts.version := if stopping then Some(0) else None', field: 'facts' },
]

const rulesOfAnyLease: Rules<AnyLeaseConfig, AnyLeaseState> = {
  state: [
    { name: 'facts', shape: LeaseFactsShape, durable: true },
    { name: 'known', shape: { kind: 'option', of: ElectorateShape }, durable: false },
  ],
  fresh: freshOfAnyLease,
  react: reactOfAnyLease,
  draft: (before, write) => produce<AnyLeaseState, Open<AnyLeaseState>>(before, write),
}

export const AnyLease: Machine<AnyLeaseConfig, AnyLeaseState, {
  hears: CheckLease | ElectorateChanged | Promise_ | Lapse | ToggleBlank | Obtain | Relinquish,
  emits: LeaseChecked | LeaseAsked,
  messages: never,
}> = {
  kind: 'machine',
  name: 'AnyLease',
  module: 'ticket/models/contracts/lease',
  hash: $hashes['ticket/models/contracts/lease.AnyLease'],
  config: settingsOfAnyLease.fields,
  phases: [],
  state: rulesOfAnyLease.state,
  timers: [],
  receives: [],
  hears: [
    CheckLeaseShape,
    ElectorateChangedShape,
    PromiseShape,
    LapseShape,
    ToggleBlankShape,
    ObtainShape,
    RelinquishShape,
  ],
  sends: [],
  emits: [LeaseCheckedShape, LeaseAskedShape],
  sites: sitesOfAnyLease,
  rules: rulesOfAnyLease,
  configure: (self, given) => configure(settingsOfAnyLease, self, given),
  initial: (context, kept) => firstState(rulesOfAnyLease, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfAnyLease, context, state, input, watch),
  quick: quickStep(rulesOfAnyLease, copyOfAnyLease),
}

export interface AnyListConfig {
  readonly first: SortedSet<NodeId>
  readonly sites: SortedSet<NodeId>
}

export interface AnyListState {
  readonly version: number
  readonly listed: Relist
  readonly armed: SortedSet<Named>
}

type AnyListGiven = Given<AnyListConfig>
type AnyListReading = Reading<AnyListConfig, AnyListState>
type AnyListWork = Work<AnyListConfig, AnyListState>

/** The state before `start`. */
function freshOfAnyList({ config }: AnyListGiven): AnyListState {
  return {
    version: 2,
    listed: Relist$({ kind: 'Relist', voters: config.first, retiring: emptySet<NodeId>(), peersHaveIt: true }),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfAnyList(state: AnyListState): Open<AnyListState> {
  return {
    version: state.version,
    listed: state.listed,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfAnyList(name: string): Reaction<AnyListWork> {
  return match<string, Reaction<AnyListWork>>(name)
    .with('start', () => x => onStart(x))
    .with('Relist', () => (x, { body }) => onRelist(x, body as Relist))
    .otherwise(() => ignoring('not handled here'))
}

function onStart(x: AnyListWork): void {
  publish(x)
}

function onRelist(x: AnyListWork, now: Relist): void {
  const { state } = x
  if (!x.asked(0, !same(now, state.listed))) return x.refuse(0) // nothing changes
  if (x.asked(1, !same(now.voters, state.listed.voters))) {
    state.version = x.wrote(2, int(state.version + 1, '120:49'))
  }
  state.listed = x.wrote(3, now)
  x.emit(CheckLease$({ kind: 'CheckLease' }))
  publish(x)
}

function publish(x: AnyListWork): void {
  const { config, self, state } = x
  const peer = KnownPeer$({
    incarnation: 0,
    hasList: state.listed.peersHaveIt,
    expire: 0,
    acquireAfter: 0,
    hasOtherUnit: false,
    ownedTerm: null,
    hasFractions: false,
    steady: true,
  })
  x.emit(ElectorateChanged$({
    kind: 'ElectorateChanged',
    electorate: Electorate$({
      version: state.version,
      voters: state.listed.voters,
      sites: intersect(state.listed.voters, config.sites),
      candidates: without(intersect(state.listed.voters, config.sites), state.listed.retiring),
      basis: 'Shared',
      incarnation: 0,
      peers: mapOf<NodeId, KnownPeer>(
        without(state.listed.voters, setOf<NodeId>([self])).items.map(n => [n, peer] as const),
      ),
      unheard: emptySet<NodeId>(),
      contradicted: false,
    }),
  }))
}

const settingsOfAnyList: Settings<AnyListConfig> = {
  fields: [
    { name: 'first', shape: { kind: 'set', of: { kind: 'node' } }, optional: false },
    { name: 'sites', shape: { kind: 'set', of: { kind: 'node' } }, optional: false },
  ],
  defaults: {},
  requires: [],
}

const sitesOfAnyList: readonly Site[] = [
  /* 0 */ { kind: 'when', file, line: 119, column: 10, text: 'now != listed', reason: 'nothing changes' },
  /* 1 */ { kind: 'if', file, line: 120, column: 8, text: 'now.voters != listed.voters' },
  /* 2 */ { kind: 'assign', file, line: 120, column: 38, text: 'version := version + 1', field: 'version' },
  /* 3 */ { kind: 'assign', file, line: 121, column: 5, text: 'listed := now', field: 'listed' },
]

const rulesOfAnyList: Rules<AnyListConfig, AnyListState> = {
  state: [
    { name: 'version', shape: { kind: 'int' }, durable: true },
    { name: 'listed', shape: RelistShape, durable: true },
  ],
  fresh: freshOfAnyList,
  react: reactOfAnyList,
  draft: (before, write) => produce<AnyListState, Open<AnyListState>>(before, write),
}

/** It omits two things: no member loses its state folder, and all have the same times in their files. */
export const AnyList: Machine<AnyListConfig, AnyListState, {
  hears: Relist,
  emits: ElectorateChanged | CheckLease,
  messages: never,
}> = {
  kind: 'machine',
  name: 'AnyList',
  module: 'ticket/models/contracts/lease',
  hash: $hashes['ticket/models/contracts/lease.AnyList'],
  config: settingsOfAnyList.fields,
  phases: [],
  state: rulesOfAnyList.state,
  timers: [],
  receives: [],
  hears: [RelistShape],
  sends: [],
  emits: [ElectorateChangedShape, CheckLeaseShape],
  sites: sitesOfAnyList,
  rules: rulesOfAnyList,
  configure: (self, given) => configure(settingsOfAnyList, self, given),
  initial: (context, kept) => firstState(rulesOfAnyList, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfAnyList, context, state, input, watch),
  quick: quickStep(rulesOfAnyList, copyOfAnyList),
}
