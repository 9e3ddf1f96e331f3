// Written by `npm run gen` from spec/cluster/models/fencer.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../../src/core/machine.ts'
import { alter, concat, emptySet, has, subset, union, without } from '../../../src/core/ops.ts'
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
import { List, type Rec, type SortedSet, maker, mapOf, same, setOf } from '../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../src/core/work.ts'
import { type Call, type Device, DeviceShape, type Level, type Topology } from '../../cluster/fence-levels.ts'
import {
  type CallFenceAgent,
  CallFenceAgentShape,
  type CallRevoked,
  CallRevokedShape,
  type FenceAgentResult,
  FenceAgentResultShape,
  type FencingOver,
  FencingOverShape,
  type FencingWanted,
  FencingWantedShape,
  type QueryTopology,
  QueryTopologyShape,
  type RebootBegan,
  RebootBeganShape,
  type RebootSettled,
  RebootSettledShape,
  type Rejoined,
  RejoinedShape,
  type Request,
  type SwitchedOffLate,
  SwitchedOffLateShape,
  type TargetRuns,
  TargetRunsShape,
  type TopologyResult,
  TopologyResultShape,
} from '../../cluster/fencer.ts'
import { working } from '../../cluster/models/abstract-ring.ts'
import {
  type Isolated,
  IsolatedShape,
  type PoweredOff,
  PoweredOffShape,
  type PoweredOn,
  PoweredOnShape,
  type Reconnected,
  ReconnectedShape,
} from '../../cluster/properties.ts'
import { $hashes } from '../../hashes.ts'
import { type Regular, RegularShape, type Ring } from '../../totem/types.ts'

/**
 * Node 1 fences node 2, which leaves and rejoins the ring. Level 1 is the target's management board, and level 2 its two power
 * supplies.
 */

const file = 'spec/cluster/models/fencer.mu'

/**
 * Environment inputs. `Flap`: the target leaves the ring or rejoins it. `Refuse`: the device call in progress fails.
 */
export type Flap = Rec & { readonly kind: 'Flap' }

export type Refuse = Rec & { readonly kind: 'Refuse' }

/** A call of a power switch, and its answer. */
export type SwitchSupply = Rec & { readonly kind: 'SwitchSupply'; readonly device: string; readonly action: string }

export type SupplySwitched = Rec & { readonly kind: 'SupplySwitched'; readonly device: string }

/**
 * Environment inputs. `TakeTurn`: this fencer gets its turn. `Merge`: a new ring that includes the target makes its attempt void.
 */
export type TakeTurn = Rec & { readonly kind: 'TakeTurn' }

export type Merge = Rec & { readonly kind: 'Merge' }

/**
 * `Supply` is a power switch. The others are storage switches, each of which shows in another way that it must stay off.
 */
export type Ability = 'Supply' | 'Provides' | 'Automatic' | 'OnTarget' | 'LacksOn' | 'RebootsByOff' | 'NoMetadata'

/**
 * Environment input: node 2 has two paths to its storage, and its level may also have a switch for one of its two power supplies.
 */
export type Wire = Rec & {
  readonly kind: 'Wire'
  readonly left: Ability
  readonly right: Ability
  readonly supply: boolean
}

export const FlapShape: RecordShape = { kind: 'record', name: 'Flap', tag: true, fields: [] }

export const RefuseShape: RecordShape = { kind: 'record', name: 'Refuse', tag: true, fields: [] }

export const SwitchSupplyShape: RecordShape = {
  kind: 'record',
  name: 'SwitchSupply',
  tag: true,
  fields: [{ name: 'device', shape: { kind: 'text' } }, { name: 'action', shape: { kind: 'text' } }],
}

export const SupplySwitchedShape: RecordShape = {
  kind: 'record',
  name: 'SupplySwitched',
  tag: true,
  fields: [{ name: 'device', shape: { kind: 'text' } }],
}

export const TakeTurnShape: RecordShape = { kind: 'record', name: 'TakeTurn', tag: true, fields: [] }

export const MergeShape: RecordShape = { kind: 'record', name: 'Merge', tag: true, fields: [] }

export const AbilityShape: EnumShape = {
  kind: 'enum',
  name: 'Ability',
  cases: [
    { name: 'Supply', fields: [] },
    { name: 'Provides', fields: [] },
    { name: 'Automatic', fields: [] },
    { name: 'OnTarget', fields: [] },
    { name: 'LacksOn', fields: [] },
    { name: 'RebootsByOff', fields: [] },
    { name: 'NoMetadata', fields: [] },
  ],
}

export const WireShape: RecordShape = {
  kind: 'record',
  name: 'Wire',
  tag: true,
  fields: [
    { name: 'left', shape: AbilityShape },
    { name: 'right', shape: AbilityShape },
    { name: 'supply', shape: { kind: 'bool' } },
  ],
}

const acts$ = maker<Acts>('kind', 'action')
const answers$ = maker<Named>('kind')
const replies$ = maker<Named>('kind')
const Rejoined$ = maker<Rejoined>('kind', 'node', 'restarted')
const Level$ = maker<Level>('index', 'selector', 'byName', 'devices')
const Topology$ = maker<Topology>('levels', 'devices')
const TopologyResult$ = maker<TopologyResult>('kind', 'node', 'topology')
const FenceAgentResult$ = maker<FenceAgentResult>('kind', 'device', 'node', 'done', 'inconclusive')
const TargetRuns$ = maker<TargetRuns>('kind', 'node')
const Ring$ = maker<Ring>('rep', 'seq')
const Regular$ = maker<Regular>('kind', 'ring', 'members')
const Request$ = maker<Request>(
  'name',
  'action',
  'timeout',
  'delay',
  'barred',
  'succeeded',
  'undelayed',
  'restoring',
  'othersTried',
  'needsConsent',
)
const FencingWanted$ = maker<FencingWanted>('kind', 'node', 'request')
const Refuse$ = maker<Refuse>('kind')
const PoweredOff$ = maker<PoweredOff>('kind', 'machine')
const PoweredOn$ = maker<PoweredOn>('kind', 'machine')
const SupplySwitched$ = maker<SupplySwitched>('kind', 'device')
const SwitchSupply$ = maker<SwitchSupply>('kind', 'device', 'action')
const switches$ = maker<SwitchesTimer>('kind', 'device', 'action')
const Isolated$ = maker<Isolated>('kind', 'machine')
const Reconnected$ = maker<Reconnected>('kind', 'machine', 'clean')

export const fabricAbilities: SortedSet<Ability> = setOf<Ability>(
  ['Provides', 'Automatic', 'OnTarget', 'LacksOn', 'RebootsByOff', 'NoMetadata'],
)

export function deviceWith(name2: string, ability: Ability): Device {
  const device = alter(working, { name: name2 })
  if (ability === 'Supply') return device
  if (ability === 'Provides') return alter(device, { unfences: true })
  if (ability === 'Automatic') return alter(device, { automatic: true })
  if (ability === 'OnTarget') return alter(device, { onTarget: setOf<string>(['on']) })
  if (ability === 'LacksOn') return alter(device, { actions: setOf<string>(['off']) })
  if (ability === 'RebootsByOff') return alter(device, { remapped: mapOf<string, string>([['reboot', 'off']]) })
  return alter(device, { actions: null })
}

export interface SwitchesConfig {}

export interface SwitchesState {
  readonly away: boolean
  /** The target has lost its power since it could last start a resource. */
  readonly dead: boolean
  /** The controller starts nothing on a target that has restarted. */
  readonly held: boolean
  readonly returned: boolean
  readonly off: SortedSet<string>
  /** The device that was called last. `worked` records whether that call succeeds. */
  readonly called: string
  readonly worked: boolean
  readonly believed: boolean
  readonly armed: SortedSet<Named>
}

type SwitchesGiven = Given<SwitchesConfig>
type SwitchesReading = Reading<SwitchesConfig, SwitchesState>
type SwitchesWork = Work<SwitchesConfig, SwitchesState>

type Acts = Rec & { readonly kind: 'acts'; readonly action: string }
const acts = (action: string): Acts => acts$({ kind: 'acts', action })

const answers: Named = answers$({ kind: 'answers' })

const replies: Named = replies$({ kind: 'replies' })

/** The state before `start`. */
function freshOfSwitches(): SwitchesState {
  return {
    away: false,
    dead: false,
    held: false,
    returned: false,
    off: emptySet<string>(),
    called: '',
    worked: false,
    believed: false,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfSwitches(state: SwitchesState): Open<SwitchesState> {
  return {
    away: state.away,
    dead: state.dead,
    held: state.held,
    returned: state.returned,
    off: state.off,
    called: state.called,
    worked: state.worked,
    believed: state.believed,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfSwitches(name: string): Reaction<SwitchesWork> {
  return match<string, Reaction<SwitchesWork>>(name)
    .with('start', () => x => onStart(x))
    .with('Flap', () => x => onFlap(x))
    .with('Survey', () => (x, { body }) => onQueryTopology(x, body as QueryTopology))
    .with('Shoot', () => (x, { body }) => onCallFenceAgent(x, body as CallFenceAgent))
    .with('Refuse', () => x => onRefuse(x))
    .with('acts', () => (x, { body }) => onActs(x, body as Acts))
    .with('answers', () => x => onAnswers(x))
    .with('RebootBegan', () => x => onRebootBegan(x))
    .with('RebootSettled', () => x => onRebootSettled(x))
    .with('SwitchedOffLate', () => x => onSwitchedOffLate(x))
    .with('replies', () => x => onReplies(x))
    .with('FencingOver', () => (x, { body }) => onFencingOver(x, body as FencingOver))
    .otherwise(() => ignoring('not handled here'))
}

function onStart(x: SwitchesWork): void {
  install(x)
}

function onFlap(x: SwitchesWork): void {
  const { state } = x
  const restarted = state.dead
  state.away = x.wrote(1, !state.away)
  state.dead = x.wrote(2, state.dead && (state.away || state.held))
  state.returned = x.wrote(3, restarted && !state.away)
  state.believed = x.wrote(4, false)
  state.off = x.wrote(5, emptySet<string>())
  install(x)
  if (x.asked(6, !state.away)) {
    x.emit(Rejoined$({ kind: 'Rejoined', node: 2, restarted }))
  }
}

function onQueryTopology(x: SwitchesWork, { node }: QueryTopology): void {
  const board = Level$({ index: 1, selector: 'b', byName: true, devices: List.of<string>('board') })
  const levels = List.of<Level>(alter(board, { index: 2, devices: List.of<string>('left', 'right') }), board)
  x.emit(TopologyResult$({
    kind: 'Surveyed',
    node,
    topology: Topology$({
      levels,
      devices: new List<Device>(List.of<string>('left', 'right', 'board').items.map(d => alter(working, { name: d }))),
    }),
  }))
}

function onCallFenceAgent(x: SwitchesWork, { device, action }: CallFenceAgent): void {
  const { state } = x
  state.called = x.wrote(7, device)
  state.worked = x.wrote(8, true)
  x.arm(acts(action), 1000)
}

function onRefuse(x: SwitchesWork): void {
  const { state } = x
  state.worked = x.wrote(9, false)
}

function onActs(x: SwitchesWork, { action }: Acts): void {
  const { state } = x
  if (x.asked(10, state.worked)) {
    state.off = x.wrote(
      11,
      action === 'off'
        ? union(state.off, setOf<string>([state.called]))
        : without(state.off, setOf<string>([state.called])),
    )
    state.dead = x.wrote(
      12,
      state.dead || state.called === 'board' || same(state.off, setOf<string>(['left', 'right'])),
    )
  }
  x.arm(answers, 1000)
}

function onAnswers(x: SwitchesWork): void {
  const { state } = x
  x.emit(FenceAgentResult$({ kind: 'Shot', device: state.called, node: 2, done: state.worked, inconclusive: false }))
}

function onRebootBegan(x: SwitchesWork): void {
  const { state } = x
  state.held = x.wrote(13, true)
}

function onRebootSettled(x: SwitchesWork): void {
  const { state } = x
  state.held = x.wrote(14, false)
  if (x.asked(15, state.returned)) {
    state.dead = x.wrote(16, false)
  }
}

function onSwitchedOffLate(x: SwitchesWork): void {
  x.arm(replies, 1000)
}

function onReplies(x: SwitchesWork): void {
  x.emit(TargetRuns$({ kind: 'TargetRuns', node: 2 }))
}

function onFencingOver(x: SwitchesWork, { done: done2 }: FencingOver): void {
  const { state } = x
  state.believed = x.wrote(17, done2)
}

function install(x: SwitchesWork): void {
  const { self, state } = x
  x.emit(Regular$({
    kind: 'Regular',
    ring: Ring$({ rep: self, seq: 1 }),
    members: state.away ? setOf<NodeId>([1]) : setOf<NodeId>([1, 2]),
  }))
  if (x.asked(0, state.away)) {
    x.emit(FencingWanted$({
      kind: 'FencingWanted',
      node: 2,
      request: Request$({
        name: 'b',
        action: 'reboot',
        timeout: 1000,
        delay: 5000,
        barred: emptySet<string>(),
        succeeded: emptySet<Call>(),
        undelayed: false,
        restoring: false,
        othersTried: null,
        needsConsent: false,
      }),
    }))
  }
}

function aboutToReboot({ state }: SwitchesReading): boolean {
  return has(state.armed, acts('reboot'))
}

const settingsOfSwitches: Settings<SwitchesConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfSwitches: readonly Site[] = [
  /* 0 */ { kind: 'if', file, line: 49, column: 8, text: 'away' },
  /* 1 */ { kind: 'assign', file, line: 39, column: 5, text: 'away := not away', field: 'away' },
  /* 2 */ { kind: 'assign', file, line: 40, column: 5, text: 'dead := dead and (away or held)', field: 'dead' },
  /* 3 */ { kind: 'assign', file, line: 41, column: 5, text: 'returned := restarted and not away', field: 'returned' },
  /* 4 */ { kind: 'assign', file, line: 42, column: 5, text: 'believed := false', field: 'believed' },
  /* 5 */ { kind: 'assign', file, line: 43, column: 5, text: 'off := {}', field: 'off' },
  /* 6 */ { kind: 'if', file, line: 45, column: 8, text: 'not away' },
  /* 7 */ { kind: 'assign', file, line: 66, column: 5, text: 'called := device', field: 'called' },
  /* 8 */ { kind: 'assign', file, line: 67, column: 5, text: 'worked := true', field: 'worked' },
  /* 9 */ { kind: 'assign', file, line: 70, column: 15, text: 'worked := false', field: 'worked' },
  /* 10 */ { kind: 'if', file, line: 72, column: 8, text: 'worked' },
  /* 11 */ { kind: 'assign', file, line: 73, column: 7, text: 'off := if action == "off" then off + { called } else off - { called }', field: 'off' },
  /* 12 */ { kind: 'assign', file, line: 74, column: 7, text: 'dead := dead or called == "board" or off == { "left", "right" }', field: 'dead' },
  /* 13 */ { kind: 'assign', file, line: 79, column: 20, text: 'held := true', field: 'held' },
  /* 14 */ { kind: 'assign', file, line: 81, column: 5, text: 'held := false', field: 'held' },
  /* 15 */ { kind: 'if', file, line: 82, column: 8, text: 'returned' },
  /* 16 */ { kind: 'assign', file, line: 82, column: 19, text: 'dead := false', field: 'dead' },
  /* 17 */ { kind: 'assign', file, line: 86, column: 26, text: 'believed := done', field: 'believed' },
]

const rulesOfSwitches: Rules<SwitchesConfig, SwitchesState> = {
  state: [
    { name: 'away', shape: { kind: 'bool' }, durable: false },
    { name: 'dead', shape: { kind: 'bool' }, durable: false },
    { name: 'held', shape: { kind: 'bool' }, durable: false },
    { name: 'returned', shape: { kind: 'bool' }, durable: false },
    { name: 'off', shape: { kind: 'set', of: { kind: 'text' } }, durable: false },
    { name: 'called', shape: { kind: 'text' }, durable: false },
    { name: 'worked', shape: { kind: 'bool' }, durable: false },
    { name: 'believed', shape: { kind: 'bool' }, durable: false },
  ],
  fresh: freshOfSwitches,
  react: reactOfSwitches,
  draft: (before, write) => produce<SwitchesState, Open<SwitchesState>>(before, write),
}

export const Switches: Machine<SwitchesConfig, SwitchesState, {
  hears: Flap | QueryTopology | CallFenceAgent | Refuse | RebootBegan | RebootSettled | SwitchedOffLate | FencingOver,
  emits: Regular | FencingWanted | Rejoined | TopologyResult | FenceAgentResult | TargetRuns,
  messages: never,
}> = {
  kind: 'machine',
  name: 'Switches',
  module: 'cluster/models/fencer',
  hash: $hashes['cluster/models/fencer.Switches'],
  imports: '7253044846531497',
  config: settingsOfSwitches.fields,
  phases: [],
  state: rulesOfSwitches.state,
  timers: [
    { kind: 'record', name: 'acts', tag: true, fields: [{ name: 'action', shape: { kind: 'text' } }] },
    { kind: 'record', name: 'answers', tag: true, fields: [] },
    { kind: 'record', name: 'replies', tag: true, fields: [] },
  ],
  receives: [],
  hears: [
    FlapShape,
    QueryTopologyShape,
    CallFenceAgentShape,
    RefuseShape,
    RebootBeganShape,
    RebootSettledShape,
    SwitchedOffLateShape,
    FencingOverShape,
  ],
  sends: [],
  emits: [RegularShape, FencingWantedShape, RejoinedShape, TopologyResultShape, FenceAgentResultShape, TargetRunsShape],
  sites: sitesOfSwitches,
  rules: rulesOfSwitches,
  configure: (self, given) => configure(settingsOfSwitches, self, given),
  initial: (context, kept) => firstState(rulesOfSwitches, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfSwitches, context, state, input, watch),
  quick: quickStep(rulesOfSwitches, copyOfSwitches),
}

export interface LevelsConfig {}

export interface LevelsState {
  readonly boardFailed: boolean
  readonly armed: SortedSet<Named>
}

type LevelsGiven = Given<LevelsConfig>
type LevelsReading = Reading<LevelsConfig, LevelsState>
type LevelsWork = Work<LevelsConfig, LevelsState>

/** The state before `start`. */
function freshOfLevels(): LevelsState {
  return {
    boardFailed: false,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfLevels(state: LevelsState): Open<LevelsState> {
  return {
    boardFailed: state.boardFailed,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfLevels(name: string): Reaction<LevelsWork> {
  return match<string, Reaction<LevelsWork>>(name)
    .with('start', () => () => {})
    .with('Shot', () => (x, { body, at }) => onFenceAgentResult(x, body as FenceAgentResult, at))
    .with('Shoot', () => (x, { body, at }) => onCallFenceAgentOfLevels(x, body as CallFenceAgent, at))
    .otherwise(() => ignoring('not handled here'))
}

function onFenceAgentResult(x: LevelsWork, { device, done: done2 }: FenceAgentResult, node: NodeId): void {
  const { state } = x
  if (x.asked(0, device === 'board')) {
    state.boardFailed = x.wrote(1, !done2)
  }
}

function onCallFenceAgentOfLevels(x: LevelsWork, { device }: CallFenceAgent, node: NodeId): void {
  const { state } = x
  x.assert(2, 'lowestFirst', device === 'board' || state.boardFailed)
}

const settingsOfLevels: Settings<LevelsConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfLevels: readonly Site[] = [
  /* 0 */ { kind: 'if', file, line: 96, column: 8, text: 'device == "board"' },
  /* 1 */ { kind: 'assign', file, line: 96, column: 28, text: 'boardFailed := not done', field: 'boardFailed' },
  /* 2 */ { kind: 'assert', file, line: 98, column: 59, text: 'device == "board" or boardFailed' },
]

const rulesOfLevels: Rules<LevelsConfig, LevelsState> = {
  state: [
    { name: 'boardFailed', shape: { kind: 'bool' }, durable: false },
  ],
  fresh: freshOfLevels,
  react: reactOfLevels,
  draft: (before, write) => produce<LevelsState, Open<LevelsState>>(before, write),
}

export const Levels: Machine<LevelsConfig, LevelsState> = {
  kind: 'monitor',
  name: 'Levels',
  module: 'cluster/models/fencer',
  hash: $hashes['cluster/models/fencer.Levels'],
  imports: '7253044846531497',
  config: settingsOfLevels.fields,
  phases: [],
  state: rulesOfLevels.state,
  timers: [],
  receives: [],
  hears: [FenceAgentResultShape, CallFenceAgentShape],
  sends: [],
  emits: [],
  sites: sitesOfLevels,
  rules: rulesOfLevels,
  configure: (self, given) => configure(settingsOfLevels, self, given),
  initial: (context, kept) => firstState(rulesOfLevels, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfLevels, context, state, input, watch),
  quick: quickStep(rulesOfLevels, copyOfLevels),
}

export interface DelayedBoardConfig {}

export interface DelayedBoardState {
  readonly revoked: boolean
  readonly armed: SortedSet<Named>
}

type DelayedBoardGiven = Given<DelayedBoardConfig>
type DelayedBoardReading = Reading<DelayedBoardConfig, DelayedBoardState>
type DelayedBoardWork = Work<DelayedBoardConfig, DelayedBoardState>

/** The state before `start`. */
function freshOfDelayedBoard(): DelayedBoardState {
  return {
    revoked: false,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfDelayedBoard(state: DelayedBoardState): Open<DelayedBoardState> {
  return {
    revoked: state.revoked,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfDelayedBoard(name: string): Reaction<DelayedBoardWork> {
  return match<string, Reaction<DelayedBoardWork>>(name)
    .with('start', () => () => {})
    .with('Shoot', () => x => onCallFenceAgentOfDelayedBoard(x))
    .with('CallRevoked', () => x => onCallRevoked(x))
    .otherwise(() => ignoring('not handled here'))
}

function onCallFenceAgentOfDelayedBoard(x: DelayedBoardWork): void {
  const { state } = x
  state.revoked = x.wrote(0, false)
}

function onCallRevoked(x: DelayedBoardWork): void {
  const { state } = x
  state.revoked = x.wrote(1, true)
  x.emit(Refuse$({ kind: 'Refuse' }))
}

const settingsOfDelayedBoard: Settings<DelayedBoardConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfDelayedBoard: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 120, column: 23, text: 'revoked := false', field: 'revoked' },
  /* 1 */ { kind: 'assign', file, line: 122, column: 5, text: 'revoked := true', field: 'revoked' },
]

const rulesOfDelayedBoard: Rules<DelayedBoardConfig, DelayedBoardState> = {
  state: [
    { name: 'revoked', shape: { kind: 'bool' }, durable: false },
  ],
  fresh: freshOfDelayedBoard,
  react: reactOfDelayedBoard,
  draft: (before, write) => produce<DelayedBoardState, Open<DelayedBoardState>>(before, write),
}

/** A device that waits for its delay before it acts. */
export const DelayedBoard: Machine<DelayedBoardConfig, DelayedBoardState, {
  hears: CallFenceAgent | CallRevoked,
  emits: Refuse,
  messages: never,
}> = {
  kind: 'machine',
  name: 'DelayedBoard',
  module: 'cluster/models/fencer',
  hash: $hashes['cluster/models/fencer.DelayedBoard'],
  imports: '7253044846531497',
  config: settingsOfDelayedBoard.fields,
  phases: [],
  state: rulesOfDelayedBoard.state,
  timers: [],
  receives: [],
  hears: [CallFenceAgentShape, CallRevokedShape],
  sends: [],
  emits: [RefuseShape],
  sites: sitesOfDelayedBoard,
  rules: rulesOfDelayedBoard,
  configure: (self, given) => configure(settingsOfDelayedBoard, self, given),
  initial: (context, kept) => firstState(rulesOfDelayedBoard, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfDelayedBoard, context, state, input, watch),
  quick: quickStep(rulesOfDelayedBoard, copyOfDelayedBoard),
}

export interface SuppliesConfig {}

export interface SuppliesState {
  readonly unpowered: SortedSet<string>
  readonly armed: SortedSet<Named>
}

type SuppliesGiven = Given<SuppliesConfig>
type SuppliesReading = Reading<SuppliesConfig, SuppliesState>
type SuppliesWork = Work<SuppliesConfig, SuppliesState>

/** The state before `start`. */
function freshOfSupplies(): SuppliesState {
  return {
    unpowered: emptySet<string>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfSupplies(state: SuppliesState): Open<SuppliesState> {
  return {
    unpowered: state.unpowered,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfSupplies(name: string): Reaction<SuppliesWork> {
  return match<string, Reaction<SuppliesWork>>(name)
    .with('start', () => () => {})
    .with('SwitchSupply', () => (x, { body, from }) => onSwitchSupply(x, body as SwitchSupply, from))
    .otherwise(() => ignoring('not handled here'))
}

function onSwitchSupply(x: SuppliesWork, { device, action }: SwitchSupply, peer: NodeId): void {
  const { self, state } = x
  state.unpowered = x.wrote(
    0,
    action === 'off'
      ? union(state.unpowered, setOf<string>([device]))
      : without(state.unpowered, setOf<string>([device])),
  )
  if (x.asked(1, same(state.unpowered, setOf<string>(['left', 'right'])))) {
    x.emit(PoweredOff$({ kind: 'PoweredOff', machine: self }))
  } else {
    x.emit(PoweredOn$({ kind: 'PoweredOn', machine: self }))
  }
  x.send(SupplySwitched$({ kind: 'SupplySwitched', device }), peer)
}

const settingsOfSupplies: Settings<SuppliesConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfSupplies: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 153, column: 5, text: 'unpowered := if action == "off" then unpowered + { device } else unpowered - { device }', field: 'unpowered' },
  /* 1 */ { kind: 'if', file, line: 154, column: 8, text: 'unpowered == { "left", "right" }' },
]

const rulesOfSupplies: Rules<SuppliesConfig, SuppliesState> = {
  state: [
    { name: 'unpowered', shape: { kind: 'set', of: { kind: 'text' } }, durable: false },
  ],
  fresh: freshOfSupplies,
  react: reactOfSupplies,
  draft: (before, write) => produce<SuppliesState, Open<SuppliesState>>(before, write),
}

/** Node 3, which runs while at least one of its two supplies has power. */
export const Supplies: Machine<SuppliesConfig, SuppliesState, {
  hears: never,
  emits: PoweredOff | PoweredOn,
  messages: SwitchSupply | SupplySwitched,
}> = {
  kind: 'machine',
  name: 'Supplies',
  module: 'cluster/models/fencer',
  hash: $hashes['cluster/models/fencer.Supplies'],
  imports: '7253044846531497',
  config: settingsOfSupplies.fields,
  phases: [],
  state: rulesOfSupplies.state,
  timers: [],
  receives: [SwitchSupplyShape],
  hears: [],
  sends: [SupplySwitchedShape],
  emits: [PoweredOffShape, PoweredOnShape],
  sites: sitesOfSupplies,
  rules: rulesOfSupplies,
  configure: (self, given) => configure(settingsOfSupplies, self, given),
  initial: (context, kept) => firstState(rulesOfSupplies, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfSupplies, context, state, input, watch),
  quick: quickStep(rulesOfSupplies, copyOfSupplies),
}

export interface SupplyClientConfig {}

export interface SupplyClientState {
  readonly armed: SortedSet<Named>
}

type SupplyClientGiven = Given<SupplyClientConfig>
type SupplyClientReading = Reading<SupplyClientConfig, SupplyClientState>
type SupplyClientWork = Work<SupplyClientConfig, SupplyClientState>

/** The state before `start`. */
function freshOfSupplyClient(): SupplyClientState {
  return {
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfSupplyClient(state: SupplyClientState): Open<SupplyClientState> {
  return {
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfSupplyClient(name: string): Reaction<SupplyClientWork> {
  return match<string, Reaction<SupplyClientWork>>(name)
    .with('start', () => () => {})
    .with('TakeTurn', () => x => onTakeTurn(x))
    .with('Merge', () => x => onMerge(x))
    .with('Survey', () => (x, { body }) => onQueryTopologyOfSupplyClient(x, body as QueryTopology))
    .with('Shoot', () => (x, { body }) => onCallFenceAgentOfSupplyClient(x, body as CallFenceAgent))
    .with('SupplySwitched', () => (x, { body }) => onSupplySwitched(x, body as SupplySwitched))
    .otherwise(() => ignoring('not handled here'))
}

function onTakeTurn(x: SupplyClientWork): void {
  const request = Request$({
    name: 'c',
    action: 'reboot',
    timeout: 1000,
    delay: 0,
    barred: emptySet<string>(),
    succeeded: emptySet<Call>(),
    undelayed: false,
    restoring: false,
    othersTried: null,
    needsConsent: false,
  })
  x.emit(FencingWanted$({ kind: 'FencingWanted', node: 3, request }))
}

function onMerge(x: SupplyClientWork): void {
  x.emit(Regular$({ kind: 'Regular', ring: Ring$({ rep: 1, seq: 1 }), members: setOf<NodeId>([1, 2, 3]) }))
}

function onQueryTopologyOfSupplyClient(x: SupplyClientWork, { node }: QueryTopology): void {
  const level = Level$({ index: 1, selector: 'c', byName: true, devices: List.of<string>('left', 'right') })
  x.emit(TopologyResult$({
    kind: 'Surveyed',
    node,
    topology: Topology$({
      levels: List.of<Level>(level),
      devices: new List<Device>(level.devices.items.map(d => alter(working, { name: d }))),
    }),
  }))
}

function onCallFenceAgentOfSupplyClient(x: SupplyClientWork, { device, action }: CallFenceAgent): void {
  x.send(SwitchSupply$({ kind: 'SwitchSupply', device, action }), 3)
}

function onSupplySwitched(x: SupplyClientWork, { device }: SupplySwitched): void {
  x.emit(FenceAgentResult$({ kind: 'Shot', device, node: 3, done: true, inconclusive: false }))
}

const settingsOfSupplyClient: Settings<SupplyClientConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfSupplyClient: readonly Site[] = []

const rulesOfSupplyClient: Rules<SupplyClientConfig, SupplyClientState> = {
  state: [],
  fresh: freshOfSupplyClient,
  react: reactOfSupplyClient,
  draft: (before, write) => produce<SupplyClientState, Open<SupplyClientState>>(before, write),
}

export const SupplyClient: Machine<SupplyClientConfig, SupplyClientState, {
  hears: TakeTurn | Merge | QueryTopology | CallFenceAgent,
  emits: FencingWanted | Regular | TopologyResult | FenceAgentResult,
  messages: SupplySwitched | SwitchSupply,
}> = {
  kind: 'machine',
  name: 'SupplyClient',
  module: 'cluster/models/fencer',
  hash: $hashes['cluster/models/fencer.SupplyClient'],
  imports: '7253044846531497',
  config: settingsOfSupplyClient.fields,
  phases: [],
  state: rulesOfSupplyClient.state,
  timers: [],
  receives: [SupplySwitchedShape],
  hears: [TakeTurnShape, MergeShape, QueryTopologyShape, CallFenceAgentShape],
  sends: [SwitchSupplyShape],
  emits: [FencingWantedShape, RegularShape, TopologyResultShape, FenceAgentResultShape],
  sites: sitesOfSupplyClient,
  rules: rulesOfSupplyClient,
  configure: (self, given) => configure(settingsOfSupplyClient, self, given),
  initial: (context, kept) => firstState(rulesOfSupplyClient, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfSupplyClient, context, state, input, watch),
  quick: quickStep(rulesOfSupplyClient, copyOfSupplyClient),
}

export interface FabricConfig {}

export interface FabricState {
  readonly level: List<Device>
  readonly closed: SortedSet<string>
  readonly failing: boolean
  readonly armed: SortedSet<Named>
}

type FabricGiven = Given<FabricConfig>
type FabricReading = Reading<FabricConfig, FabricState>
type FabricWork = Work<FabricConfig, FabricState>

type SwitchesTimer = Rec & { readonly kind: 'switches'; readonly device: string; readonly action: string }
const switches = (device: string, action: string): SwitchesTimer => switches$({ kind: 'switches', device, action })

/** The state before `start`. */
function freshOfFabric(): FabricState {
  return {
    level: List.of<Device>(),
    closed: emptySet<string>(),
    failing: false,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfFabric(state: FabricState): Open<FabricState> {
  return {
    level: state.level,
    closed: state.closed,
    failing: state.failing,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfFabric(name: string): Reaction<FabricWork> {
  return match<string, Reaction<FabricWork>>(name)
    .with('start', () => () => {})
    .with('Wire', () => (x, { body }) => onWire(x, body as Wire))
    .with('TakeTurn', () => x => onTakeTurnOfFabric(x))
    .with('Survey', () => (x, { body }) => onQueryTopologyOfFabric(x, body as QueryTopology))
    .with('Shoot', () => (x, { body }) => onCallFenceAgentOfFabric(x, body as CallFenceAgent))
    .with('Refuse', () => x => onRefuseOfFabric(x))
    .with('switches', () => (x, { body }) => onSwitches(x, body as SwitchesTimer))
    .otherwise(() => ignoring('not handled here'))
}

function onWire(x: FabricWork, { left, right, supply }: Wire): void {
  const { state } = x
  state.level = x.wrote(
    0,
    concat(
      List.of<Device>(deviceWith('left', left), deviceWith('right', right)),
      supply ? List.of<Device>(deviceWith('supply', 'Supply')) : List.of<Device>(),
    ),
  )
}

function onTakeTurnOfFabric(x: FabricWork): void {
  x.emit(FencingWanted$({
    kind: 'FencingWanted',
    node: 2,
    request: Request$({
      name: 'b',
      action: 'reboot',
      timeout: 1000,
      delay: 0,
      barred: emptySet<string>(),
      succeeded: emptySet<Call>(),
      undelayed: false,
      restoring: false,
      othersTried: null,
      needsConsent: false,
    }),
  }))
}

function onQueryTopologyOfFabric(x: FabricWork, { node }: QueryTopology): void {
  const { state } = x
  const levels = List.of<Level>(
    Level$({ index: 1, selector: 'b', byName: true, devices: new List<string>(state.level.items.map(d => d.name)) }),
  )
  x.emit(TopologyResult$({ kind: 'Surveyed', node, topology: Topology$({ levels, devices: state.level }) }))
}

function onCallFenceAgentOfFabric(x: FabricWork, { device, action }: CallFenceAgent): void {
  x.arm(switches(device, action), 1000)
}

function onRefuseOfFabric(x: FabricWork): void {
  const { state } = x
  state.failing = x.wrote(1, true)
}

function onSwitches(x: FabricWork, { device, action }: SwitchesTimer): void {
  const { state } = x
  if (x.asked(2, !state.failing)) {
    state.closed = x.wrote(
      3,
      action === 'off' ? union(state.closed, setOf<string>([device])) : without(state.closed, setOf<string>([device])),
    )
  }
  if (x.asked(4, subset(setOf<string>(['left', 'right']), state.closed))) {
    x.emit(Isolated$({ kind: 'Isolated', machine: 2 }))
  } else {
    x.emit(Reconnected$({ kind: 'Reconnected', machine: 2, clean: false }))
  }
  x.emit(FenceAgentResult$({ kind: 'Shot', device, node: 2, done: !state.failing, inconclusive: false }))
  state.failing = x.wrote(5, false)
}

const settingsOfFabric: Settings<FabricConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfFabric: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 234, column: 5, text: 'level := [deviceWith("left", left), deviceWith("right", right)] + (if supply then [deviceWith("supply", Supply)] else [])', field: 'level' },
  /* 1 */ { kind: 'assign', file, line: 248, column: 15, text: 'failing := true', field: 'failing' },
  /* 2 */ { kind: 'if', file, line: 250, column: 8, text: 'not failing' },
  /* 3 */ { kind: 'assign', file, line: 251, column: 7, text: 'closed := if action == "off" then closed + { device } else closed - { device }', field: 'closed' },
  /* 4 */ { kind: 'if', file, line: 253, column: 8, text: '{ "left", "right" } subset closed' },
  /* 5 */ { kind: 'assign', file, line: 259, column: 5, text: 'failing := false', field: 'failing' },
]

const rulesOfFabric: Rules<FabricConfig, FabricState> = {
  state: [
    { name: 'level', shape: { kind: 'list', of: DeviceShape }, durable: false },
    { name: 'closed', shape: { kind: 'set', of: { kind: 'text' } }, durable: false },
    { name: 'failing', shape: { kind: 'bool' }, durable: false },
  ],
  fresh: freshOfFabric,
  react: reactOfFabric,
  draft: (before, write) => produce<FabricState, Open<FabricState>>(before, write),
}

export const Fabric: Machine<FabricConfig, FabricState, {
  hears: Wire | TakeTurn | QueryTopology | CallFenceAgent | Refuse,
  emits: FencingWanted | TopologyResult | Isolated | Reconnected | FenceAgentResult,
  messages: never,
}> = {
  kind: 'machine',
  name: 'Fabric',
  module: 'cluster/models/fencer',
  hash: $hashes['cluster/models/fencer.Fabric'],
  imports: '7253044846531497',
  config: settingsOfFabric.fields,
  phases: [],
  state: rulesOfFabric.state,
  timers: [
    {
      kind: 'record',
      name: 'switches',
      tag: true,
      fields: [{ name: 'device', shape: { kind: 'text' } }, { name: 'action', shape: { kind: 'text' } }],
    },
  ],
  receives: [],
  hears: [WireShape, TakeTurnShape, QueryTopologyShape, CallFenceAgentShape, RefuseShape],
  sends: [],
  emits: [FencingWantedShape, TopologyResultShape, IsolatedShape, ReconnectedShape, FenceAgentResultShape],
  sites: sitesOfFabric,
  rules: rulesOfFabric,
  configure: (self, given) => configure(settingsOfFabric, self, given),
  initial: (context, kept) => firstState(rulesOfFabric, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfFabric, context, state, input, watch),
  quick: quickStep(rulesOfFabric, copyOfFabric),
}
