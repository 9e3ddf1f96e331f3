// Written by `npm run gen` from spec/satellite/models/contracts/connections.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../../../src/core/machine.ts'
import { emptySet, has } from '../../../../src/core/ops.ts'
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
import { type Rec, type SortedSet, maker } from '../../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../../src/core/work.ts'
import { $hashes } from '../../../hashes.ts'
import {
  type Downstream,
  DownstreamShape,
  type GroupSnapshot,
  GroupSnapshotShape,
  type Hello,
  HelloShape,
  type Lost,
  LostShape,
  type Missed,
  MissedShape,
  type Relayed,
  RelayedShape,
  type SequenceNumber,
  type Watermark,
  WatermarkShape,
} from '../../../satellite/satellite.ts'
import { type Multicast, MulticastShape, type Payload } from '../../../totem/types.ts'
import { type QuorumChanged, QuorumChangedShape } from '../../../votequorum/messages.ts'

/**
 * The contract of the connections between parents and satellites, and both machines against it.
 *
 * From a `Hello` on, messages arrive once, in order and without a gap, until the connection breaks. Each end may learn of that late, or
 * give up a connection that works. A satellite may never learn of it, if the same parent connects again first.
 */

const file = 'spec/satellite/models/contracts/connections.mu'

/** From the checker's links, at both ends. */
export type Broke = Rec & { readonly kind: 'Broke'; readonly peer: NodeId }

/** The contract of quorum (see `votequorum/models/contracts/quorum`): the verdict changes within a ring. */
export type ReverseQuorum = Rec & { readonly kind: 'ReverseQuorum' }

/** A process multicasts a message of this size to the group, or leaves it. */
export type Publish = Rec & { readonly kind: 'Publish'; readonly bytes: number }

export type Quit = Rec & { readonly kind: 'Quit' }

export const BrokeShape: RecordShape = {
  kind: 'record',
  name: 'Broke',
  tag: true,
  fields: [{ name: 'peer', shape: { kind: 'node' } }],
}

export const ReverseQuorumShape: RecordShape = { kind: 'record', name: 'ReverseQuorum', tag: true, fields: [] }

export const PublishShape: RecordShape = {
  kind: 'record',
  name: 'Publish',
  tag: true,
  fields: [{ name: 'bytes', shape: { kind: 'int' } }],
}

export const QuitShape: RecordShape = { kind: 'record', name: 'Quit', tag: true, fields: [] }

const notices$ = maker<Notices>('kind', 'peer')
const Lost$ = maker<Lost>('kind', 'peer')
const Missed$ = maker<Missed>('kind', 'place')
const QuorumChanged$ = maker<QuorumChanged>('kind', 'quorate', 'members', 'total', 'quorum', 'expected')
const GroupMcast$ = maker<Payload>('kind', 'group', 'pid', 'body', 'size')
const Multicast$ = maker<Multicast>('kind', 'payload')
const ProcLeave$ = maker<Payload>('kind', 'group', 'pid', 'reason')

export interface AnyConnectionConfig {
  /** The peers whose loss may be noticed late. */
  readonly late: SortedSet<NodeId>
}

export interface AnyConnectionState {
  readonly isBreached: boolean
  readonly armed: SortedSet<Named>
}

type AnyConnectionGiven = Given<AnyConnectionConfig>
type AnyConnectionReading = Reading<AnyConnectionConfig, AnyConnectionState>
type AnyConnectionWork = Work<AnyConnectionConfig, AnyConnectionState>

type Notices = Rec & { readonly kind: 'notices'; readonly peer: NodeId }
const notices = (peer: NodeId): Notices => notices$({ kind: 'notices', peer })

/** The state before `start`. */
function freshOfAnyConnection(): AnyConnectionState {
  return {
    isBreached: false,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfAnyConnection(state: AnyConnectionState): Open<AnyConnectionState> {
  return {
    isBreached: state.isBreached,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfAnyConnection(name: string): Reaction<AnyConnectionWork> {
  return match<string, Reaction<AnyConnectionWork>>(name)
    .with('start', () => () => {})
    .with('Broke', () => (x, { body }) => onBroke(x, body as Broke))
    .with('notices', () => (x, { body }) => onNotices(x, body as Notices))
    .with('Hello', () => (x, { from }) => onHello(x, from))
    .with('Down', () => (x, { body, from }) => onDownstream(x, body as Downstream, from))
    .with('Relayed', () => (x, { body, from }) => onRelayed(x, body as Relayed, from))
    .with('Mark', () => (x, { body, from }) => onWatermark(x, body as Watermark, from))
    .with('Roster', () => (x, { body, from }) => onGroupSnapshot(x, body as GroupSnapshot, from))
    .otherwise(() => ignoring('not handled here'))
}

function onBroke(x: AnyConnectionWork, { peer }: Broke): void {
  const { config } = x
  if (x.asked(2, has(config.late, peer))) {
    x.arm(notices(peer), 1000)
  } else {
    x.emit(Lost$({ kind: 'Lost', peer }))
  }
}

function onNotices(x: AnyConnectionWork, { peer }: Notices): void {
  x.emit(Lost$({ kind: 'Lost', peer }))
}

function onHello(x: AnyConnectionWork, peer: NodeId): void {
  x.cancel(notices(peer))
}

function onDownstream(x: AnyConnectionWork, { place: sequence }: Downstream, peer: NodeId): void {
  notice(x, peer, sequence)
}

function onRelayed(x: AnyConnectionWork, { place: sequence }: Relayed, peer: NodeId): void {
  notice(x, peer, sequence)
}

function onWatermark(x: AnyConnectionWork, { place: sequence }: Watermark, peer: NodeId): void {
  notice(x, peer, sequence)
}

function onGroupSnapshot(x: AnyConnectionWork, { place: sequence }: GroupSnapshot, peer: NodeId): void {
  notice(x, peer, sequence)
}

/** Only a `Hello` opens a connection, so no event can come before the notice. The models end such a run. */
function notice(x: AnyConnectionWork, peer: NodeId, sequence: SequenceNumber): void {
  const { state } = x
  if (!x.asked(0, has(state.armed, notices(peer)))) return // the connection is whole
  state.isBreached = x.wrote(1, true)
  x.emit(Missed$({ kind: 'Missed', place: sequence }))
}

const settingsOfAnyConnection: Settings<AnyConnectionConfig> = {
  fields: [
    { name: 'late', shape: { kind: 'set', of: { kind: 'node' } }, optional: true },
  ],
  defaults: {
    late: () => emptySet<NodeId>(),
  },
  requires: [],
}

const sitesOfAnyConnection: readonly Site[] = [
  /* 0 */ { kind: 'when', file, line: 40, column: 10, text: 'armed(notices(peer))', reason: 'the connection is whole' },
  /* 1 */ { kind: 'assign', file, line: 41, column: 5, text: 'isBreached := true', field: 'isBreached' },
  /* 2 */ { kind: 'if', file, line: 30, column: 8, text: 'peer in config.late' },
]

const rulesOfAnyConnection: Rules<AnyConnectionConfig, AnyConnectionState> = {
  state: [
    { name: 'isBreached', shape: { kind: 'bool' }, durable: false },
  ],
  fresh: freshOfAnyConnection,
  react: reactOfAnyConnection,
  draft: (before, write) => produce<AnyConnectionState, Open<AnyConnectionState>>(before, write),
}

export const AnyConnection: Machine<AnyConnectionConfig, AnyConnectionState, {
  hears: Broke,
  emits: Missed | Lost,
  messages: Hello | Downstream | Relayed | Watermark | GroupSnapshot,
}> = {
  kind: 'machine',
  name: 'AnyConnection',
  module: 'satellite/models/contracts/connections',
  hash: $hashes['satellite/models/contracts/connections.AnyConnection'],
  imports: '0972c313d0f30a2a',
  config: settingsOfAnyConnection.fields,
  phases: [],
  state: rulesOfAnyConnection.state,
  timers: [{ kind: 'record', name: 'notices', tag: true, fields: [{ name: 'peer', shape: { kind: 'node' } }] }],
  receives: [HelloShape, DownstreamShape, RelayedShape, WatermarkShape, GroupSnapshotShape],
  hears: [BrokeShape],
  sends: [],
  emits: [MissedShape, LostShape],
  sites: sitesOfAnyConnection,
  rules: rulesOfAnyConnection,
  configure: (self, given) => configure(settingsOfAnyConnection, self, given),
  initial: (context, kept) => firstState(rulesOfAnyConnection, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfAnyConnection, context, state, input, watch),
  quick: quickStep(rulesOfAnyConnection, copyOfAnyConnection),
}

export interface AnyVerdictConfig {}

export interface AnyVerdictState {
  readonly told: QuorumChanged | null
  readonly armed: SortedSet<Named>
}

type AnyVerdictGiven = Given<AnyVerdictConfig>
type AnyVerdictReading = Reading<AnyVerdictConfig, AnyVerdictState>
type AnyVerdictWork = Work<AnyVerdictConfig, AnyVerdictState>

/** The state before `start`. */
function freshOfAnyVerdict(): AnyVerdictState {
  return {
    told: null,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfAnyVerdict(state: AnyVerdictState): Open<AnyVerdictState> {
  return {
    told: state.told,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfAnyVerdict(name: string): Reaction<AnyVerdictWork> {
  return match<string, Reaction<AnyVerdictWork>>(name)
    .with('start', () => () => {})
    .with('QuorumChanged', () => (x, { body }) => onQuorumChanged(x, body as QuorumChanged))
    .with('ReverseQuorum', () => x => onReverseQuorum(x))
    .otherwise(() => ignoring('not handled here'))
}

function onQuorumChanged(x: AnyVerdictWork, now: QuorumChanged): void {
  const { state } = x
  state.told = x.wrote(0, now)
}

function onReverseQuorum(x: AnyVerdictWork): void {
  const { state } = x
  if (!x.asked(1, state.told !== null)) return x.refuse(1) // the ring has no verdict yet
  const it = state.told
  if (it !== null) {
    x.emit(QuorumChanged$({
      kind: 'QuorumChanged',
      quorate: !it.quorate,
      members: it.members,
      total: it.total,
      quorum: it.quorum,
      expected: it.expected,
    }))
  } else {}
}

const settingsOfAnyVerdict: Settings<AnyVerdictConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfAnyVerdict: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 53, column: 29, text: 'told := Some(now)', field: 'told' },
  /* 1 */ { kind: 'when', file, line: 55, column: 10, text: 'told is Some(it)', reason: 'the ring has no verdict yet' },
]

const rulesOfAnyVerdict: Rules<AnyVerdictConfig, AnyVerdictState> = {
  state: [
    { name: 'told', shape: { kind: 'option', of: QuorumChangedShape }, durable: false },
  ],
  fresh: freshOfAnyVerdict,
  react: reactOfAnyVerdict,
  draft: (before, write) => produce<AnyVerdictState, Open<AnyVerdictState>>(before, write),
}

export const AnyVerdict: Machine<AnyVerdictConfig, AnyVerdictState, {
  hears: QuorumChanged | ReverseQuorum,
  emits: QuorumChanged,
  messages: never,
}> = {
  kind: 'machine',
  name: 'AnyVerdict',
  module: 'satellite/models/contracts/connections',
  hash: $hashes['satellite/models/contracts/connections.AnyVerdict'],
  imports: '0972c313d0f30a2a',
  config: settingsOfAnyVerdict.fields,
  phases: [],
  state: rulesOfAnyVerdict.state,
  timers: [],
  receives: [],
  hears: [QuorumChangedShape, ReverseQuorumShape],
  sends: [],
  emits: [QuorumChangedShape],
  sites: sitesOfAnyVerdict,
  rules: rulesOfAnyVerdict,
  configure: (self, given) => configure(settingsOfAnyVerdict, self, given),
  initial: (context, kept) => firstState(rulesOfAnyVerdict, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfAnyVerdict, context, state, input, watch),
  quick: quickStep(rulesOfAnyVerdict, copyOfAnyVerdict),
}

export interface GroupUserConfig {}

export interface GroupUserState {
  readonly armed: SortedSet<Named>
}

type GroupUserGiven = Given<GroupUserConfig>
type GroupUserReading = Reading<GroupUserConfig, GroupUserState>
type GroupUserWork = Work<GroupUserConfig, GroupUserState>

/** The state before `start`. */
function freshOfGroupUser(): GroupUserState {
  return {
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfGroupUser(state: GroupUserState): Open<GroupUserState> {
  return {
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfGroupUser(name: string): Reaction<GroupUserWork> {
  return match<string, Reaction<GroupUserWork>>(name)
    .with('start', () => () => {})
    .with('Publish', () => (x, { body }) => onPublish(x, body as Publish))
    .with('Quit', () => x => onQuit(x))
    .otherwise(() => ignoring('not handled here'))
}

function onPublish(x: GroupUserWork, { bytes }: Publish): void {
  x.emit(Multicast$({
    kind: 'Multicast',
    payload: GroupMcast$({ kind: 'GroupMcast', group: 'g', pid: 1, body: '', size: bytes }),
  }))
}

function onQuit(x: GroupUserWork): void {
  x.emit(Multicast$({
    kind: 'Multicast',
    payload: ProcLeave$({ kind: 'ProcLeave', group: 'g', pid: 1, reason: 'NodeDown' }),
  }))
}

const settingsOfGroupUser: Settings<GroupUserConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfGroupUser: readonly Site[] = []

const rulesOfGroupUser: Rules<GroupUserConfig, GroupUserState> = {
  state: [],
  fresh: freshOfGroupUser,
  react: reactOfGroupUser,
  draft: (before, write) => produce<GroupUserState, Open<GroupUserState>>(before, write),
}

export const GroupUser: Machine<GroupUserConfig, GroupUserState, {
  hears: Publish | Quit,
  emits: Multicast,
  messages: never,
}> = {
  kind: 'machine',
  name: 'GroupUser',
  module: 'satellite/models/contracts/connections',
  hash: $hashes['satellite/models/contracts/connections.GroupUser'],
  imports: '0972c313d0f30a2a',
  config: settingsOfGroupUser.fields,
  phases: [],
  state: rulesOfGroupUser.state,
  timers: [],
  receives: [],
  hears: [PublishShape, QuitShape],
  sends: [],
  emits: [MulticastShape],
  sites: sitesOfGroupUser,
  rules: rulesOfGroupUser,
  configure: (self, given) => configure(settingsOfGroupUser, self, given),
  initial: (context, kept) => firstState(rulesOfGroupUser, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfGroupUser, context, state, input, watch),
  quick: quickStep(rulesOfGroupUser, copyOfGroupUser),
}
