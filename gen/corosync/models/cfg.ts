// Written by `npm run gen` from spec/corosync/models/cfg.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../../src/core/machine.ts'
import { dropKeys, emptyMap, emptySet, has, keysOf, put, size, subset, union, without } from '../../../src/core/ops.ts'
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
import type { EnumShape, RecordShape } from '../../../src/core/shape.ts'
import { type Rec, type SortedMap, type SortedSet, maker, setOf } from '../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../src/core/work.ts'
import {
  type AskKill,
  AskKillShape,
  type AskReload,
  AskReloadShape,
  type AskShutdown,
  AskShutdownShape,
  type CfgAnswered,
  CfgAnsweredShape,
  type CfgClientGone,
  CfgClientGoneShape,
  type KillOrdered,
  KillOrderedShape,
  type ReloadOrdered,
  ReloadOrderedShape,
  type ReplyToShutdown,
  ReplyToShutdownShape,
  type ShutdownMode,
  ShutdownModeShape,
  type ShutdownOrdered,
  ShutdownOrderedShape,
  type TrackShutdowns,
  TrackShutdownsShape,
  type UntrackShutdowns,
  UntrackShutdownsShape,
} from '../../corosync/cfg.ts'
import { $hashes } from '../../hashes.ts'
import { type Regular, RegularShape } from '../../totem/types.ts'

/** The cfg service with clients that ask, reply, stay silent and disconnect in any order. */

const file = 'spec/corosync/models/cfg.mu'
const { valueAt } = partialOps(file)

/** A client's next action. Clients are synchronous: one that waits for an answer can only disconnect. */
export type CfgAction = 'Tracks' | 'Untracks' | 'Agrees' | 'Refuses' | 'Disconnects' | 'Proposes' | 'Forces' | 'Reloads'

export type ClientActs = Rec & { readonly kind: 'ClientActs'; readonly client: number; readonly deed: CfgAction }

export type OperatorKills = Rec & { readonly kind: 'OperatorKills'; readonly node: NodeId }

export const CfgActionShape: EnumShape = {
  kind: 'enum',
  name: 'CfgDeed',
  source: 'CfgAction',
  cases: [
    { name: 'Tracks', fields: [] },
    { name: 'Untracks', fields: [] },
    { name: 'Agrees', fields: [] },
    { name: 'Refuses', fields: [] },
    { name: 'Disconnects', fields: [] },
    { name: 'Proposes', fields: [] },
    { name: 'Forces', fields: [] },
    { name: 'Reloads', fields: [] },
  ],
}

export const ClientActsShape: RecordShape = {
  kind: 'record',
  name: 'ClientActs',
  tag: true,
  fields: [{ name: 'client', shape: { kind: 'int' } }, { name: 'deed', shape: CfgActionShape }],
}

export const OperatorKillsShape: RecordShape = {
  kind: 'record',
  name: 'OperatorKills',
  tag: true,
  fields: [{ name: 'node', shape: { kind: 'node' } }],
}

const TrackShutdowns$ = maker<TrackShutdowns>('kind', 'client')
const UntrackShutdowns$ = maker<UntrackShutdowns>('kind', 'client')
const ReplyToShutdown$ = maker<ReplyToShutdown>('kind', 'client', 'agrees')
const CfgClientGone$ = maker<CfgClientGone>('kind', 'client')
const AskReload$ = maker<AskReload>('kind', 'client')
const AskKill$ = maker<AskKill>('kind', 'client', 'node', 'reason')
const AskShutdown$ = maker<AskShutdown>('kind', 'client', 'mode', 'timeout')

export interface CfgClientsConfig {}

export interface CfgClientsState {
  readonly gone: SortedSet<number>
  readonly tracking: SortedSet<number>
  /** The clients that wait for the answer to a shutdown, and those that wait for a reload. */
  readonly proposers: SortedMap<number, ShutdownMode>
  readonly reloading: SortedSet<number>
  /** The clients that have agreed since the current proposal was opened. */
  readonly agreed: SortedSet<number>
  readonly granted: boolean
  readonly overruled: boolean
  readonly vetoed: boolean
  readonly misdirected: boolean
  readonly stopped: boolean
  readonly view: SortedSet<NodeId>
  /** Members that the operator of this node has asked to kill. */
  readonly targets: SortedSet<NodeId>
  readonly killers: SortedSet<NodeId>
  readonly armed: SortedSet<Named>
}

type CfgClientsGiven = Given<CfgClientsConfig>
type CfgClientsReading = Reading<CfgClientsConfig, CfgClientsState>
type CfgClientsWork = Work<CfgClientsConfig, CfgClientsState>

/** The state before `start`. */
function fresh(): CfgClientsState {
  return {
    gone: emptySet<number>(),
    tracking: emptySet<number>(),
    proposers: emptyMap<number, ShutdownMode>(),
    reloading: emptySet<number>(),
    agreed: emptySet<number>(),
    granted: false,
    overruled: false,
    vetoed: false,
    misdirected: false,
    stopped: false,
    view: emptySet<NodeId>(),
    targets: emptySet<NodeId>(),
    killers: emptySet<NodeId>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: CfgClientsState): Open<CfgClientsState> {
  return {
    gone: state.gone,
    tracking: state.tracking,
    proposers: state.proposers,
    reloading: state.reloading,
    agreed: state.agreed,
    granted: state.granted,
    overruled: state.overruled,
    vetoed: state.vetoed,
    misdirected: state.misdirected,
    stopped: state.stopped,
    view: state.view,
    targets: state.targets,
    killers: state.killers,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<CfgClientsWork> {
  return match<string, Reaction<CfgClientsWork>>(name)
    .with('start', () => () => {})
    .with('ClientActs', () => (x, { body }) => onClientActs(x, body as ClientActs))
    .with('CfgAnswered', () => (x, { body }) => onCfgAnswered(x, body as CfgAnswered))
    .with('ShutdownOrdered', () => x => onShutdownOrdered(x))
    .with('ReloadOrdered', () => (x, { body }) => onReloadOrdered(x, body as ReloadOrdered))
    .with('Regular', () => (x, { body }) => onRegular(x, body as Regular))
    .with('OperatorKills', () => (x, { body }) => onOperatorKills(x, body as OperatorKills))
    .with('KillOrdered', () => (x, { body }) => onKillOrdered(x, body as KillOrdered))
    .otherwise(() => ignoring('not handled here'))
}

function onClientActs(x: CfgClientsWork, { client, deed }: ClientActs): void {
  const { state } = x
  if (!x.asked(3, !has(state.gone, client))) return x.refuse(3) // its number is not used again
  // it waits
  if (!x.asked(
    4,
    deed === 'Disconnects' || !has(union(keysOf(state.proposers), state.reloading), client),
  )) return x.refuse(4)
  if (deed === 'Tracks') {
    state.tracking = x.wrote(5, union(state.tracking, setOf<number>([client])))
    x.emit(TrackShutdowns$({ kind: 'TrackShutdowns', client }))
  } else if (deed === 'Untracks') {
    state.tracking = x.wrote(6, without(state.tracking, setOf<number>([client])))
    x.emit(UntrackShutdowns$({ kind: 'UntrackShutdowns', client }))
  } else if (deed === 'Agrees') {
    state.agreed = x.wrote(7, union(state.agreed, setOf<number>([client])))
    x.emit(ReplyToShutdown$({ kind: 'ReplyToShutdown', client, agrees: true }))
  } else if (deed === 'Refuses') {
    x.emit(ReplyToShutdown$({ kind: 'ReplyToShutdown', client, agrees: false }))
  } else if (deed === 'Disconnects') {
    state.gone = x.wrote(8, union(state.gone, setOf<number>([client])))
    state.tracking = x.wrote(9, without(state.tracking, setOf<number>([client])))
    state.proposers = x.wrote(10, dropKeys(state.proposers, setOf<number>([client])))
    x.emit(CfgClientGone$({ kind: 'CfgClientGone', client }))
  } else if (deed === 'Proposes') {
    propose(x, client, 'Vetoable')
  } else if (deed === 'Forces') {
    propose(x, client, 'Regardless')
  } else {
    state.reloading = x.wrote(11, union(state.reloading, setOf<number>([client])))
    x.emit(AskReload$({ kind: 'AskReload', client }))
  }
}

function onCfgAnswered(x: CfgClientsWork, { client, call, result }: CfgAnswered): void {
  const { state } = x
  if (!x.asked(12, call === 'ShutdownCall')) return x.refuse(12) // only shutdowns are followed
  if (x.asked(13, !has(state.proposers, client))) {
    state.misdirected = x.wrote(14, true)
  } else if (x.asked(15, result === 'CfgOk')) {
    state.granted = x.wrote(16, true)
    if (x.asked(
      17,
      valueAt(state.proposers, client, '76:10') === 'Vetoable' &&
        !subset(without(state.tracking, setOf<number>([client])), state.agreed),
    )) {
      state.overruled = x.wrote(18, true)
    }
  } else if (x.asked(19, result === 'Vetoed')) {
    state.vetoed = x.wrote(20, true)
    if (x.asked(21, valueAt(state.proposers, client, '81:10') === 'Regardless')) {
      state.misdirected = x.wrote(22, true)
    }
  }
  state.proposers = x.wrote(23, dropKeys(state.proposers, setOf<number>([client])))
}

function onShutdownOrdered(x: CfgClientsWork): void {
  const { state } = x
  state.stopped = x.wrote(24, true)
}

function onReloadOrdered(x: CfgClientsWork, { from: from2, client }: ReloadOrdered): void {
  const { self, state } = x
  if (!x.asked(25, client !== null)) return x.refuse(25) // another node asked
  if (client !== null) {
    if (x.asked(26, !has(state.reloading, client) || from2 !== self)) {
      state.misdirected = x.wrote(27, true)
    }
    state.reloading = x.wrote(28, without(state.reloading, setOf<number>([client])))
  } else {}
}

function onRegular(x: CfgClientsWork, { members }: Regular): void {
  const { state } = x
  state.view = x.wrote(29, members)
}

function onOperatorKills(x: CfgClientsWork, { node }: OperatorKills): void {
  const { state } = x
  if (x.asked(30, has(state.view, node))) {
    state.targets = x.wrote(31, union(state.targets, setOf<NodeId>([node])))
  }
  x.emit(AskKill$({ kind: 'AskKill', client: 0, node, reason: '' }))
}

function onKillOrdered(x: CfgClientsWork, { from: from2 }: KillOrdered): void {
  const { state } = x
  state.killers = x.wrote(32, union(state.killers, setOf<NodeId>([from2])))
}

function propose(x: CfgClientsWork, client: number, mode: ShutdownMode): void {
  const { state } = x
  if (x.asked(0, size(state.proposers) === 0)) {
    state.agreed = x.wrote(1, emptySet<number>())
  }
  state.proposers = x.wrote(2, put(state.proposers, client, mode))
  x.emit(AskShutdown$({ kind: 'AskShutdown', client, mode, timeout: 5000 }))
}

const settings: Settings<CfgClientsConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'if', file, line: 65, column: 8, text: 'proposers == {}' },
  /* 1 */ { kind: 'assign', file, line: 65, column: 26, text: 'agreed := {}', field: 'agreed' },
  /* 2 */ { kind: 'assign', file, line: 66, column: 5, text: 'proposers[client] := mode', field: 'proposers' },
  /* 3 */ { kind: 'when', file, line: 34, column: 10, text: 'client not in gone', reason: 'its number is not used again' },
  /* 4 */ { kind: 'when', file, line: 35, column: 10, text: 'deed == Disconnects or client not in keys(proposers) + reloading', reason: 'it waits' },
  /* 5 */ { kind: 'assign', file, line: 38, column: 9, text: 'tracking := tracking + { client }', field: 'tracking' },
  /* 6 */ { kind: 'assign', file, line: 42, column: 9, text: 'tracking := tracking - { client }', field: 'tracking' },
  /* 7 */ { kind: 'assign', file, line: 46, column: 9, text: 'agreed := agreed + { client }', field: 'agreed' },
  /* 8 */ { kind: 'assign', file, line: 51, column: 9, text: 'gone := gone + { client }', field: 'gone' },
  /* 9 */ { kind: 'assign', file, line: 52, column: 9, text: 'tracking := tracking - { client }', field: 'tracking' },
  /* 10 */ { kind: 'assign', file, line: 53, column: 9, text: 'proposers := proposers - { client }', field: 'proposers' },
  /* 11 */ { kind: 'assign', file, line: 59, column: 9, text: 'reloading := reloading + { client }', field: 'reloading' },
  /* 12 */ { kind: 'when', file, line: 71, column: 10, text: 'call == ShutdownCall', reason: 'only shutdowns are followed' },
  /* 13 */ { kind: 'if', file, line: 72, column: 8, text: 'client not in proposers' },
  /* 14 */ { kind: 'assign', file, line: 73, column: 7, text: 'misdirected := true', field: 'misdirected' },
  /* 15 */ { kind: 'if', file, line: 74, column: 15, text: 'result == CfgOk' },
  /* 16 */ { kind: 'assign', file, line: 75, column: 7, text: 'granted := true', field: 'granted' },
  /* 17 */ { kind: 'if', file, line: 76, column: 10, text: 'proposers[client] == Vetoable and not tracking - { client } subset agreed' },
  /* 18 */ { kind: 'assign', file, line: 77, column: 9, text: 'overruled := true', field: 'overruled' },
  /* 19 */ { kind: 'if', file, line: 79, column: 15, text: 'result == Vetoed' },
  /* 20 */ { kind: 'assign', file, line: 80, column: 7, text: 'vetoed := true', field: 'vetoed' },
  /* 21 */ { kind: 'if', file, line: 81, column: 10, text: 'proposers[client] == Regardless' },
  /* 22 */ { kind: 'assign', file, line: 81, column: 44, text: 'misdirected := true', field: 'misdirected' },
  /* 23 */ { kind: 'assign', file, line: 83, column: 5, text: 'proposers := proposers - { client }', field: 'proposers' },
  /* 24 */ { kind: 'assign', file, line: 85, column: 24, text: 'stopped := true', field: 'stopped' },
  /* 25 */ { kind: 'when', file, line: 87, column: 10, text: 'client is Some(one)', reason: 'another node asked' },
  /* 26 */ { kind: 'if', file, line: 88, column: 8, text: 'one not in reloading or from != self' },
  /* 27 */ { kind: 'assign', file, line: 88, column: 47, text: 'misdirected := true', field: 'misdirected' },
  /* 28 */ { kind: 'assign', file, line: 89, column: 5, text: 'reloading := reloading - { one }', field: 'reloading' },
  /* 29 */ { kind: 'assign', file, line: 92, column: 25, text: 'view := members', field: 'view' },
  /* 30 */ { kind: 'if', file, line: 94, column: 8, text: 'node in view' },
  /* 31 */ { kind: 'assign', file, line: 94, column: 23, text: 'targets := targets + { node }', field: 'targets' },
  /* 32 */ { kind: 'assign', file, line: 97, column: 26, text: 'killers := killers + { from }', field: 'killers' },
]

const rules: Rules<CfgClientsConfig, CfgClientsState> = {
  state: [
    { name: 'gone', shape: { kind: 'set', of: { kind: 'int' } }, durable: false },
    { name: 'tracking', shape: { kind: 'set', of: { kind: 'int' } }, durable: false },
    { name: 'proposers', shape: { kind: 'map', key: { kind: 'int' }, of: ShutdownModeShape }, durable: false },
    { name: 'reloading', shape: { kind: 'set', of: { kind: 'int' } }, durable: false },
    { name: 'agreed', shape: { kind: 'set', of: { kind: 'int' } }, durable: false },
    { name: 'granted', shape: { kind: 'bool' }, durable: false },
    { name: 'overruled', shape: { kind: 'bool' }, durable: false },
    { name: 'vetoed', shape: { kind: 'bool' }, durable: false },
    { name: 'misdirected', shape: { kind: 'bool' }, durable: false },
    { name: 'stopped', shape: { kind: 'bool' }, durable: false },
    { name: 'view', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'targets', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'killers', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
  ],
  fresh,
  react,
  draft: (before, write) => produce<CfgClientsState, Open<CfgClientsState>>(before, write),
}

/** The clients of one node and their observations. The properties rely on these, not on the state of `Cfg`. */
export const CfgClients: Machine<CfgClientsConfig, CfgClientsState, {
  hears: ClientActs | CfgAnswered | ShutdownOrdered | ReloadOrdered | Regular | OperatorKills | KillOrdered,
  emits: AskShutdown | TrackShutdowns | UntrackShutdowns | ReplyToShutdown | CfgClientGone | AskReload | AskKill,
  messages: never,
}> = {
  kind: 'machine',
  name: 'CfgClients',
  module: 'corosync/models/cfg',
  hash: $hashes['corosync/models/cfg.CfgClients'],
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [],
  receives: [],
  hears: [
    ClientActsShape,
    CfgAnsweredShape,
    ShutdownOrderedShape,
    ReloadOrderedShape,
    RegularShape,
    OperatorKillsShape,
    KillOrderedShape,
  ],
  sends: [],
  emits: [
    AskShutdownShape,
    TrackShutdownsShape,
    UntrackShutdownsShape,
    ReplyToShutdownShape,
    CfgClientGoneShape,
    AskReloadShape,
    AskKillShape,
  ],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
