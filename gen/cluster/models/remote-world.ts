// Written by `npm run gen` from spec/cluster/models/remote-world.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../../src/core/machine.ts'
import { alter, concat, emptySet, keepPairs, negate, take } from '../../../src/core/ops.ts'
import { partialOps } from '../../../src/core/partial.ts'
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
import { List, type Rec, type SortedMap, type SortedSet, maker, mapOf } from '../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../src/core/work.ts'
import { type ReadyToExit, ReadyToExitShape } from '../../cluster/controller.ts'
import { type CallFenceAgent, CallFenceAgentShape } from '../../cluster/fencer.ts'
import { type Cluster, type RunAgent, RunAgentShape } from '../../cluster/messages.ts'
import {
  type Booted,
  BootedShape,
  type DaemonExited,
  DaemonExitedShape,
  type Gone,
  GoneShape,
  type Here,
  HereShape,
  type Kill,
  type KillDaemon,
  KillDaemonShape,
  KillShape,
  type Welcome,
  WelcomeShape,
} from '../../cluster/models/abstract-ring.ts'
import { set, trial, value } from '../../cluster/models/cibs.ts'
import { type OperationsOverlap, OperationsOverlapShape } from '../../cluster/models/world.ts'
import {
  type Activated,
  ActivatedShape,
  type Deactivated,
  DeactivatedShape,
  type PoweredOff,
  PoweredOffShape,
} from '../../cluster/properties.ts'
import { type Prepare, PrepareShape, type Prepared, PreparedShape } from '../../cluster/remote-nodes.ts'
import { $hashes } from '../../hashes.ts'
import type { Cib, Constraint, Location } from '../../policy/cib.ts'
import { taskStart, taskStop } from '../../policy/ocf.ts'
import { infinity } from '../../policy/scores.ts'
import { unknown_ } from '../../policy/state.ts'
import type { Rule, Value } from '../../policy/values.ts'
import {
  type Attached,
  AttachedShape,
  type Detached,
  DetachedShape,
  type Linked,
  LinkedShape,
  type SequenceNumber,
  type Unlinked,
  UnlinkedShape,
} from '../../satellite/satellite.ts'
import { type Regular, RegularShape, type Ring, RingShape } from '../../totem/types.ts'
import {
  type AuthorityChanged,
  AuthorityChangedShape,
  type QuorumChanged,
  QuorumChangedShape,
} from '../../votequorum/messages.ts'

/**
 * The controller's environment with one satellite. Adoption is reduced to the guarantees of `satellite/satellite`: the first member of
 * a quorate ring connects, and the satellite refuses a parent from an earlier ring than that of its last parent.
 */

const file = 'spec/cluster/models/remote-world.mu'
const { int, itemAt, min, replaceAt, within } = partialOps(file)

export type Knock = Rec & { readonly kind: 'Knock'; readonly ring: Ring }

export type Opened = Rec & { readonly kind: 'Opened'; readonly ring: Ring }

/** The satellite has started, or has seen its connection break. */
export type Listening = Rec & { readonly kind: 'Listening' }

export type Closed = Rec & { readonly kind: 'Closed' }

/** The satellite has accepted another parent. */
export type Replaced = Rec & { readonly kind: 'Replaced' }

/**
 * Faults at the satellite. `Snap`: its connection breaks. `Isolate`: it also stays unreachable. `Reconnect`: it is reachable again.
 */
export type Snap = Rec & { readonly kind: 'Snap' }

export type Isolate = Rec & { readonly kind: 'Isolate' }

export type Reconnect = Rec & { readonly kind: 'Reconnect' }

export const KnockShape: RecordShape = {
  kind: 'record',
  name: 'Knock',
  tag: true,
  fields: [{ name: 'ring', shape: RingShape }],
}

export const OpenedShape: RecordShape = {
  kind: 'record',
  name: 'Opened',
  tag: true,
  fields: [{ name: 'ring', shape: RingShape }],
}

export const ListeningShape: RecordShape = { kind: 'record', name: 'Listening', tag: true, fields: [] }

export const ClosedShape: RecordShape = { kind: 'record', name: 'Closed', tag: true, fields: [] }

export const ReplacedShape: RecordShape = { kind: 'record', name: 'Replaced', tag: true, fields: [] }

export const SnapShape: RecordShape = { kind: 'record', name: 'Snap', tag: true, fields: [] }

export const IsolateShape: RecordShape = { kind: 'record', name: 'Isolate', tag: true, fields: [] }

export const ReconnectShape: RecordShape = { kind: 'record', name: 'Reconnect', tag: true, fields: [] }

const Cluster$ = maker<Cluster>('source', 'cib', 'hosts')
const Attribute$ = maker<Rule>('kind', 'name', 'test', 'than', 'as')
const Location$ = maker<Location>('name', 'resource', 'role', 'rule', 'score', 'attribute', 'discovery')
const RscLocation$ = maker<Constraint>('kind', '_1')
const Ring$ = maker<Ring>('rep', 'seq')
const Closed$ = maker<Closed>('kind')
const Linked$ = maker<Linked>('kind', 'satellite')
const Prepared$ = maker<Prepared>('kind', 'satellite', 'tenure', 'directive', 'notice', 'call')
const Knock$ = maker<Knock>('kind', 'ring')
const Unlinked$ = maker<Unlinked>('kind', 'satellite')
const Here$ = maker<Here>('kind')
const Booted$ = maker<Booted>('kind', 'boots')
const Listening$ = maker<Listening>('kind')
const Replaced$ = maker<Replaced>('kind')
const Opened$ = maker<Opened>('kind', 'ring')
const SequenceNumber$ = maker<SequenceNumber>('ring', 'index', 'part')
const Attached$ = maker<Attached>('kind', 'parent', 'bond')
const Detached$ = maker<Detached>('kind')
const DaemonExited$ = maker<DaemonExited>('kind')

export const outpost: NodeId = 1

export const seats: SortedMap<NodeId, number> = mapOf<NodeId, number>([[1, 0], [3, 1], [4, 2], [5, 3]])

/** The satellite is `a`, and so the first choice for `web`. */
export function withSatellite(members: number): Cluster {
  let cib: Cib = trial(take(List.of<string>('a', 'b', 'c', 'd'), int(members + 1, '32:46')), true, List.of<number>())
  cib = alter(cib, {
    nodes: replaceAt(
      cib.nodes,
      0,
      alter(itemAt(cib.nodes, 0, '33:3'), {
        permanent: concat(
          itemAt(cib.nodes, 0, '33:29').permanent,
          set(mapOf<string, Value>([['#satellite', value('true', null, null)]])),
        ),
      }),
      '33:3',
    ),
  })
  return Cluster$({ source: '', cib, hosts: keepPairs(seats, (n, h) => h <= members) })
}

/** `web` is banned from the satellite. */
export function besideSatellite(members: number): Cluster {
  let cluster: Cluster = withSatellite(members)
  const there = Attribute$({
    kind: 'Attribute',
    name: '#satellite',
    test: 'Defined',
    than: value('', null, null),
    as: 'Text',
  })
  const ban = Location$({
    name: '',
    resource: 0,
    role: unknown_,
    rule: there,
    score: negate(infinity),
    attribute: null,
    discovery: '',
  })
  cluster = alter(cluster, {
    cib: alter(cluster.cib, { constraints: List.of<Constraint>(RscLocation$({ kind: 'Places', _1: ban })) }),
  })
  return cluster
}

export interface AdopterConfig {
  /** Whether it adopts the satellite only with authority, as `Parent` does after release 0.7.0. */
  readonly awaitsAuthority: boolean
}

export interface AdopterState {
  readonly lacksAuthority: boolean
  readonly formed: Ring
  readonly chosen: boolean
  readonly open: boolean
  readonly armed: SortedSet<Named>
}

type AdopterGiven = Given<AdopterConfig>
type AdopterReading = Reading<AdopterConfig, AdopterState>
type AdopterWork = Work<AdopterConfig, AdopterState>

/** The state before `start`. */
function freshOfAdopter({ self }: AdopterGiven): AdopterState {
  return {
    lacksAuthority: false,
    formed: Ring$({ rep: self, seq: 0 }),
    chosen: false,
    open: false,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfAdopter(state: AdopterState): Open<AdopterState> {
  return {
    lacksAuthority: state.lacksAuthority,
    formed: state.formed,
    chosen: state.chosen,
    open: state.open,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfAdopter(name: string): Reaction<AdopterWork> {
  return match<string, Reaction<AdopterWork>>(name)
    .with('start', () => () => {})
    .with('Regular', () => (x, { body }) => onRegular(x, body as Regular))
    .with('AuthorityChanged', () => (x, { body }) => onAuthorityChanged(x, body as AuthorityChanged))
    .with('QuorumChanged', () => (x, { body }) => onQuorumChanged(x, body as QuorumChanged))
    .with('Opened', () => x => onOpened(x))
    .with('Listening', () => x => onListening(x))
    .with('Replaced', () => x => onReplaced(x))
    .with('Gone', () => (x, { body }) => onGone(x, body as Gone))
    .with('Prepare', () => (x, { body }) => onPrepare(x, body as Prepare))
    .otherwise(() => ignoring('not handled here'))
}

function onRegular(x: AdopterWork, { ring }: Regular): void {
  const { config, state } = x
  state.formed = x.wrote(3, ring)
  state.lacksAuthority = x.wrote(4, config.awaitsAuthority)
}

function onAuthorityChanged(x: AdopterWork, { mayAct }: AuthorityChanged): void {
  const { config, state } = x
  if (!x.asked(5, config.awaitsAuthority)) return x.refuse(5) // quorum alone decides
  state.lacksAuthority = x.wrote(6, !mayAct)
  knock(x)
}

function onQuorumChanged(x: AdopterWork, { quorate, members }: QuorumChanged): void {
  const { self, state } = x
  state.chosen = x.wrote(7, quorate && self === min(members, '91:35'))
  knock(x)
  if (!x.asked(8, state.open && !state.chosen)) return x.refuse(8) // the connection need not be closed
  x.send(Closed$({ kind: 'Closed' }), outpost)
  close(x)
}

function onOpened(x: AdopterWork): void {
  const { state } = x
  close(x)
  state.open = x.wrote(9, state.chosen)
  if (x.asked(10, state.chosen)) {
    x.emit(Linked$({ kind: 'Linked', satellite: outpost }))
  } else {
    x.send(Closed$({ kind: 'Closed' }), outpost)
  }
}

function onListening(x: AdopterWork): void {
  close(x)
  knock(x)
}

function onReplaced(x: AdopterWork): void {
  close(x)
}

function onGone(x: AdopterWork, { peer }: Gone): void {
  if (x.asked(11, peer === outpost)) {
    close(x)
  }
}

function onPrepare(x: AdopterWork, { satellite, tenure: session, directive, notice }: Prepare): void {
  x.emit(Prepared$({ kind: 'Prepared', satellite, tenure: session, directive, notice, call: '' }))
}

function knock(x: AdopterWork): void {
  const { state } = x
  if (x.asked(0, state.chosen && !state.open && !state.lacksAuthority)) {
    x.send(Knock$({ kind: 'Knock', ring: state.formed }), outpost)
  }
}

function close(x: AdopterWork): void {
  const { state } = x
  if (x.asked(1, state.open)) {
    x.emit(Unlinked$({ kind: 'Unlinked', satellite: outpost }))
  }
  state.open = x.wrote(2, false)
}

const settingsOfAdopter: Settings<AdopterConfig> = {
  fields: [
    { name: 'awaitsAuthority', shape: { kind: 'bool' }, optional: true },
  ],
  defaults: {
    awaitsAuthority: () => false,
  },
  requires: [],
}

const sitesOfAdopter: readonly Site[] = [
  /* 0 */ { kind: 'if', file, line: 88, column: 8, text: 'chosen and not open and not lacksAuthority' },
  /* 1 */ { kind: 'if', file, line: 111, column: 8, text: 'open' },
  /* 2 */ { kind: 'assign', file, line: 112, column: 5, text: 'open := false', field: 'open' },
  /* 3 */ { kind: 'assign', file, line: 79, column: 5, text: 'formed := ring', field: 'formed' },
  /* 4 */ { kind: 'assign', file, line: 80, column: 5, text: 'lacksAuthority := config.awaitsAuthority', field: 'lacksAuthority' },
  /* 5 */ { kind: 'when', file, line: 83, column: 10, text: 'config.awaitsAuthority', reason: 'quorum alone decides' },
  /* 6 */ { kind: 'assign', file, line: 84, column: 5, text: 'lacksAuthority := not mayAct', field: 'lacksAuthority' },
  /* 7 */ { kind: 'assign', file, line: 91, column: 5, text: 'chosen := quorate and self == min(members)', field: 'chosen' },
  /* 8 */ { kind: 'when', file, line: 93, column: 10, text: 'open and not chosen', reason: 'the connection need not be closed' },
  /* 9 */ { kind: 'assign', file, line: 99, column: 5, text: 'open := chosen', field: 'open' },
  /* 10 */ { kind: 'if', file, line: 100, column: 8, text: 'chosen' },
  /* 11 */ { kind: 'if', file, line: 108, column: 8, text: 'peer == outpost' },
]

const rulesOfAdopter: Rules<AdopterConfig, AdopterState> = {
  state: [
    { name: 'lacksAuthority', shape: { kind: 'bool' }, durable: false },
    { name: 'formed', shape: RingShape, durable: false },
    { name: 'chosen', shape: { kind: 'bool' }, durable: false },
    { name: 'open', shape: { kind: 'bool' }, durable: false },
  ],
  fresh: freshOfAdopter,
  react: reactOfAdopter,
  draft: (before, write) => produce<AdopterState, Open<AdopterState>>(before, write),
}

export const Adopter: Machine<AdopterConfig, AdopterState, {
  hears: Regular | AuthorityChanged | QuorumChanged | Gone | Prepare,
  emits: Unlinked | Linked | Prepared,
  messages: Opened | Listening | Replaced | Knock | Closed,
}> = {
  kind: 'machine',
  name: 'Adopter',
  module: 'cluster/models/remote-world',
  hash: $hashes['cluster/models/remote-world.Adopter'],
  imports: '8337865f4c8de149',
  config: settingsOfAdopter.fields,
  phases: [],
  state: rulesOfAdopter.state,
  timers: [],
  receives: [OpenedShape, ListeningShape, ReplacedShape],
  hears: [RegularShape, AuthorityChangedShape, QuorumChangedShape, GoneShape, PrepareShape],
  sends: [KnockShape, ClosedShape],
  emits: [UnlinkedShape, LinkedShape, PreparedShape],
  sites: sitesOfAdopter,
  rules: rulesOfAdopter,
  configure: (self, given) => configure(settingsOfAdopter, self, given),
  initial: (context, kept) => firstState(rulesOfAdopter, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfAdopter, context, state, input, watch),
  quick: quickStep(rulesOfAdopter, copyOfAdopter),
}

export interface OutpostConfig {
  readonly room: NodeId
  readonly members: SortedSet<NodeId>
  /** Two partitions may have quorum, so a parent needs to be told that it has lost the satellite. */
  readonly contested: boolean
}

export interface OutpostState {
  readonly latest: number
  readonly welcomed: boolean
  readonly isolated: boolean
  readonly parent: NodeId | null
  readonly armed: SortedSet<Named>
}

type OutpostGiven = Given<OutpostConfig>
type OutpostReading = Reading<OutpostConfig, OutpostState>
type OutpostWork = Work<OutpostConfig, OutpostState>

/** The state before `start`. */
function freshOfOutpost(): OutpostState {
  return {
    latest: 0,
    welcomed: false,
    isolated: false,
    parent: null,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfOutpost(state: OutpostState): Open<OutpostState> {
  return {
    latest: state.latest,
    welcomed: state.welcomed,
    isolated: state.isolated,
    parent: state.parent,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfOutpost(name: string): Reaction<OutpostWork> {
  return match<string, Reaction<OutpostWork>>(name)
    .with('start', () => x => onStart(x))
    .with('Welcome', () => (x, { body }) => onWelcome(x, body as Welcome))
    .with('Knock', () => (x, { body, from }) => onKnock(x, body as Knock, from))
    .with('Closed', () => (x, { from }) => onClosed(x, from))
    .with('Gone', () => (x, { body }) => onGoneOfOutpost(x, body as Gone))
    .with('Snap', () => x => onSnap(x))
    .with('Isolate', () => x => onIsolate(x))
    .with('Reconnect', () => x => onReconnect(x))
    .with('KillDaemon', () => x => onKillDaemon(x))
    .with('Kill', () => x => onKill(x))
    .with('Released', () => x => onReadyToExit(x))
    .otherwise(() => ignoring('not handled here'))
}

function onStart(x: OutpostWork): void {
  const { config } = x
  x.send(Here$({ kind: 'Here' }), config.room)
}

function onWelcome(x: OutpostWork, { boots }: Welcome): void {
  const { config, state } = x
  state.welcomed = x.wrote(4, true)
  x.emit(Booted$({ kind: 'Booted', boots }))
  x.send(Listening$({ kind: 'Listening' }), config.members)
}

function onKnock(x: OutpostWork, { ring }: Knock, peer: NodeId): void {
  const { config, state } = x
  // the satellite is unreachable, or has had a parent from a later ring
  if (!x.asked(5, state.welcomed && !state.isolated && ring.seq >= state.latest)) return x.refuse(5)
  state.latest = x.wrote(6, ring.seq)
  const former = state.parent
  matched: {
    if (former !== null) {
      if (x.asked(7, former !== peer && config.contested)) {
        x.send(Replaced$({ kind: 'Replaced' }), former)
        break matched
      }
    }
    {
      break matched
    }
  }
  state.parent = x.wrote(8, peer)
  x.send(Opened$({ kind: 'Opened', ring }), peer)
  x.emit(Attached$({ kind: 'Attached', parent: peer, bond: SequenceNumber$({ ring, index: 0, part: null }) }))
}

function onClosed(x: OutpostWork, peer: NodeId): void {
  detach(x, peer)
}

function onGoneOfOutpost(x: OutpostWork, { peer }: Gone): void {
  detach(x, peer)
}

function onSnap(x: OutpostWork): void {
  snap(x)
}

function onIsolate(x: OutpostWork): void {
  const { state } = x
  state.isolated = x.wrote(9, true)
  snap(x)
}

function onReconnect(x: OutpostWork): void {
  const { config, state } = x
  if (!x.asked(10, state.isolated)) return x.refuse(10) // it is in reach
  state.isolated = x.wrote(11, false)
  x.send(Listening$({ kind: 'Listening' }), config.members)
}

function onKillDaemon(x: OutpostWork): void {
  end(x)
}

function onKill(x: OutpostWork): void {
  end(x)
}

function onReadyToExit(x: OutpostWork): void {
  end(x)
}

function detach(x: OutpostWork, peer: NodeId): void {
  const { state } = x
  if (!x.asked(0, state.parent === peer)) return // the peer is not the current parent
  state.parent = x.wrote(1, null)
  x.emit(Detached$({ kind: 'Detached' }))
}

function snap(x: OutpostWork): void {
  const { self, state } = x
  if (!x.asked(2, state.parent !== null)) return // it has no connection
  x.send(Listening$({ kind: 'Listening' }), state.parent ?? self)
  detach(x, state.parent ?? self)
}

function end(x: OutpostWork): void {
  const { state } = x
  if (!x.asked(3, state.welcomed)) return // the input is for an earlier incarnation
  x.emit(DaemonExited$({ kind: 'Dark' }))
}

const settingsOfOutpost: Settings<OutpostConfig> = {
  fields: [
    { name: 'room', shape: { kind: 'node' }, optional: false },
    { name: 'members', shape: { kind: 'set', of: { kind: 'node' } }, optional: false },
    { name: 'contested', shape: { kind: 'bool' }, optional: true },
  ],
  defaults: {
    contested: () => false,
  },
  requires: [],
}

const sitesOfOutpost: readonly Site[] = [
  /* 0 */ { kind: 'when', file, line: 152, column: 10, text: 'parent == Some(peer)', reason: 'the peer is not the current parent' },
  /* 1 */ { kind: 'assign', file, line: 153, column: 5, text: 'parent := None', field: 'parent' },
  /* 2 */ { kind: 'when', file, line: 162, column: 10, text: 'parent != None', reason: 'it has no connection' },
  /* 3 */ { kind: 'when', file, line: 175, column: 10, text: 'welcomed', reason: 'the input is for an earlier incarnation' },
  /* 4 */ { kind: 'assign', file, line: 136, column: 5, text: 'welcomed := true', field: 'welcomed' },
  /* 5 */ { kind: 'when', file, line: 141, column: 10, text: 'welcomed and not isolated and ring.seq >= latest', reason: 'the satellite is unreachable, or has had a parent from a later ring' },
  /* 6 */ { kind: 'assign', file, line: 143, column: 5, text: 'latest := ring.seq', field: 'latest' },
  /* 7 */ { kind: 'where', file, line: 144, column: 35, text: 'former != peer and config.contested' },
  /* 8 */ { kind: 'assign', file, line: 145, column: 5, text: 'parent := Some(peer)', field: 'parent' },
  /* 9 */ { kind: 'assign', file, line: 158, column: 5, text: 'isolated := true', field: 'isolated' },
  /* 10 */ { kind: 'when', file, line: 167, column: 10, text: 'isolated', reason: 'it is in reach' },
  /* 11 */ { kind: 'assign', file, line: 168, column: 5, text: 'isolated := false', field: 'isolated' },
]

const rulesOfOutpost: Rules<OutpostConfig, OutpostState> = {
  state: [
    { name: 'latest', shape: { kind: 'int' }, durable: true },
    { name: 'welcomed', shape: { kind: 'bool' }, durable: false },
    { name: 'isolated', shape: { kind: 'bool' }, durable: false },
    { name: 'parent', shape: { kind: 'option', of: { kind: 'node' } }, durable: false },
  ],
  fresh: freshOfOutpost,
  react: reactOfOutpost,
  draft: (before, write) => produce<OutpostState, Open<OutpostState>>(before, write),
}

export const Outpost: Machine<OutpostConfig, OutpostState, {
  hears: Gone | Snap | Isolate | Reconnect | Kill | ReadyToExit,
  emits: Detached | DaemonExited | Booted | Attached,
  messages: Welcome | Knock | Closed | KillDaemon | Listening | Here | Replaced | Opened,
}> = {
  kind: 'machine',
  name: 'Outpost',
  module: 'cluster/models/remote-world',
  hash: $hashes['cluster/models/remote-world.Outpost'],
  imports: '8337865f4c8de149',
  config: settingsOfOutpost.fields,
  phases: [],
  state: rulesOfOutpost.state,
  timers: [],
  receives: [WelcomeShape, KnockShape, ClosedShape, KillDaemonShape],
  hears: [GoneShape, SnapShape, IsolateShape, ReconnectShape, KillShape, ReadyToExitShape],
  sends: [ListeningShape, HereShape, ReplacedShape, OpenedShape],
  emits: [DetachedShape, DaemonExitedShape, BootedShape, AttachedShape],
  sites: sitesOfOutpost,
  rules: rulesOfOutpost,
  configure: (self, given) => configure(settingsOfOutpost, self, given),
  initial: (context, kept) => firstState(rulesOfOutpost, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfOutpost, context, state, input, watch),
  quick: quickStep(rulesOfOutpost, copyOfOutpost),
}

export interface OnSatelliteConfig {}

export interface OnSatelliteState {
  readonly running: boolean
  readonly starts: number
  readonly stopped: boolean
  readonly shot: boolean
  readonly armed: SortedSet<Named>
}

type OnSatelliteGiven = Given<OnSatelliteConfig>
type OnSatelliteReading = Reading<OnSatelliteConfig, OnSatelliteState>
type OnSatelliteWork = Work<OnSatelliteConfig, OnSatelliteState>

/** The state before `start`. */
function freshOfOnSatellite(): OnSatelliteState {
  return {
    running: false,
    starts: 0,
    stopped: false,
    shot: false,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfOnSatellite(state: OnSatelliteState): Open<OnSatelliteState> {
  return {
    running: state.running,
    starts: state.starts,
    stopped: state.stopped,
    shot: state.shot,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfOnSatellite(name: string): Reaction<OnSatelliteWork> {
  return match<string, Reaction<OnSatelliteWork>>(name)
    .with('start', () => () => {})
    .with('Run', () => (x, { body, at }) => onRunAgent(x, body as RunAgent, at))
    .with('Activated', () => (x, { at }) => onActivated(x, at))
    .with('Deactivated', () => (x, { at }) => onDeactivated(x, at))
    .with('PoweredOff', () => (x, { body, at }) => onPoweredOff(x, body as PoweredOff, at))
    .with('Shoot', () => (x, { body, at }) => onCallFenceAgent(x, body as CallFenceAgent, at))
    .with('Twice', () => (x, { at }) => onOperationsOverlap(x, at))
    .otherwise(() => ignoring('not handled here'))
}

function onRunAgent(x: OnSatelliteWork, { job }: RunAgent, node: NodeId): void {
  const { state } = x
  if (!x.asked(0, node === outpost)) return x.refuse(0) // it is a member
  x.assert(1, 'startedOnce', job.task !== taskStart || !state.running)
  if (x.asked(2, job.task === taskStop)) {
    state.stopped = x.wrote(3, true)
  }
}

function onActivated(x: OnSatelliteWork, node: NodeId): void {
  const { state } = x
  if (!x.asked(4, node === outpost)) return x.refuse(4) // it is a member
  state.running = x.wrote(5, true)
  state.starts = x.wrote(6, within(state.starts === 0 ? 1 : 2, 0, 2, '200:5'))
}

function onDeactivated(x: OnSatelliteWork, node: NodeId): void {
  const { state } = x
  if (x.asked(7, node === outpost)) {
    state.running = x.wrote(8, false)
  }
}

function onPoweredOff(x: OnSatelliteWork, { machine }: PoweredOff, node: NodeId): void {
  const { state } = x
  if (x.asked(9, machine === outpost)) {
    state.running = x.wrote(10, false)
  }
}

function onCallFenceAgent(x: OnSatelliteWork, { node: target }: CallFenceAgent, node: NodeId): void {
  const { state } = x
  if (x.asked(11, target === outpost)) {
    state.shot = x.wrote(12, true)
  }
}

function onOperationsOverlap(x: OnSatelliteWork, node: NodeId): void {
  x.assert(13, 'oneAtATime', false)
}

const settingsOfOnSatellite: Settings<OnSatelliteConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfOnSatellite: readonly Site[] = [
  /* 0 */ { kind: 'when', file, line: 193, column: 10, text: 'node == outpost', reason: 'it is a member' },
  /* 1 */ { kind: 'assert', file, line: 194, column: 25, text: 'job.task != taskStart or not running' },
  /* 2 */ { kind: 'if', file, line: 195, column: 8, text: 'job.task == taskStop' },
  /* 3 */ { kind: 'assign', file, line: 195, column: 31, text: 'stopped := true', field: 'stopped' },
  /* 4 */ { kind: 'when', file, line: 198, column: 10, text: 'node == outpost', reason: 'it is a member' },
  /* 5 */ { kind: 'assign', file, line: 199, column: 5, text: 'running := true', field: 'running' },
  /* 6 */ { kind: 'assign', file, line: 200, column: 5, text: 'starts := if starts == 0 then 1 else 2', field: 'starts' },
  /* 7 */ { kind: 'if', file, line: 203, column: 8, text: 'node == outpost' },
  /* 8 */ { kind: 'assign', file, line: 203, column: 26, text: 'running := false', field: 'running' },
  /* 9 */ { kind: 'if', file, line: 206, column: 8, text: 'machine == outpost' },
  /* 10 */ { kind: 'assign', file, line: 206, column: 29, text: 'running := false', field: 'running' },
  /* 11 */ { kind: 'if', file, line: 209, column: 8, text: 'target == outpost' },
  /* 12 */ { kind: 'assign', file, line: 209, column: 28, text: 'shot := true', field: 'shot' },
  /* 13 */ { kind: 'assert', file, line: 211, column: 53, text: 'false' },
]

const rulesOfOnSatellite: Rules<OnSatelliteConfig, OnSatelliteState> = {
  state: [
    { name: 'running', shape: { kind: 'bool' }, durable: false },
    { name: 'starts', shape: { kind: 'int', min: 0, max: 2 }, durable: false },
    { name: 'stopped', shape: { kind: 'bool' }, durable: false },
    { name: 'shot', shape: { kind: 'bool' }, durable: false },
  ],
  fresh: freshOfOnSatellite,
  react: reactOfOnSatellite,
  draft: (before, write) => produce<OnSatelliteState, Open<OnSatelliteState>>(before, write),
}

/**
 * Records the starts and stops of the satellite's resource, and whether a fence device was called for the satellite.
 */
export const OnSatellite: Machine<OnSatelliteConfig, OnSatelliteState> = {
  kind: 'monitor',
  name: 'OnSatellite',
  module: 'cluster/models/remote-world',
  hash: $hashes['cluster/models/remote-world.OnSatellite'],
  imports: '8337865f4c8de149',
  config: settingsOfOnSatellite.fields,
  phases: [],
  state: rulesOfOnSatellite.state,
  timers: [],
  receives: [],
  hears: [
    RunAgentShape,
    ActivatedShape,
    DeactivatedShape,
    PoweredOffShape,
    CallFenceAgentShape,
    OperationsOverlapShape,
  ],
  sends: [],
  emits: [],
  sites: sitesOfOnSatellite,
  rules: rulesOfOnSatellite,
  configure: (self, given) => configure(settingsOfOnSatellite, self, given),
  initial: (context, kept) => firstState(rulesOfOnSatellite, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfOnSatellite, context, state, input, watch),
  quick: quickStep(rulesOfOnSatellite, copyOfOnSatellite),
}
