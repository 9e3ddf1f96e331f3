// Written by `npm run gen` from spec/models/fencer.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../src/core/machine.ts'
import { alter, emptySet, union, without } from '../../src/core/ops.ts'
import { quickStep } from '../../src/core/quick.ts'
import {
  type Reaction,
  type Rules,
  type Settings,
  configure,
  firstState,
  ignoring,
  takeStep,
} from '../../src/core/reduce.ts'
import type { RecordShape } from '../../src/core/shape.ts'
import { List, type Rec, type SortedSet, maker, same, setOf } from '../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../src/core/work.ts'
import type { Call, Device, Level, Topology } from '../cluster/fence-levels.ts'
import {
  type FencingOver,
  FencingOverShape,
  type FencingWanted,
  FencingWantedShape,
  type Rejoined,
  RejoinedShape,
  type Request,
  type Shoot,
  ShootShape,
  type Shot,
  ShotShape,
  type Survey,
  SurveyShape,
  type Surveyed,
  SurveyedShape,
} from '../cluster/fencer.ts'
import { working } from '../models/cluster-world.ts'
import { type Regular, RegularShape, type Ring } from '../types.ts'

/**
 * The fencer of node 1, and node 2, which leaves and returns. Level 1 is its management board, level 2 its two power supplies.
 */

const file = 'spec/models/fencer.mu'

/**
 * Choices of the world: the node leaves the ring or is back; the call that is under way fails.
 * (spec/models/fencer.mu:9)
 */
export type Flap = Rec & { readonly kind: 'Flap' }

/** spec/models/fencer.mu:10 */
export type Refuse = Rec & { readonly kind: 'Refuse' }

export const FlapShape: RecordShape = { kind: 'record', name: 'Flap', tag: true, fields: [] }

export const RefuseShape: RecordShape = { kind: 'record', name: 'Refuse', tag: true, fields: [] }

const acts$ = maker<Acts>('kind', 'action')
const answers$ = maker<Named>('kind')
const Rejoined$ = maker<Rejoined>('kind', 'node', 'restarted')
const Level$ = maker<Level>('index', 'selector', 'byName', 'devices')
const Topology$ = maker<Topology>('levels', 'devices')
const Surveyed$ = maker<Surveyed>('kind', 'node', 'topology')
const Shot$ = maker<Shot>('kind', 'device', 'node', 'done')
const Ring$ = maker<Ring>('rep', 'seq')
const Regular$ = maker<Regular>('kind', 'ring', 'members')
const Request$ = maker<Request>('name', 'action', 'timeout', 'delay', 'barred', 'succeeded')
const FencingWanted$ = maker<FencingWanted>('kind', 'node', 'request')

export interface SwitchesConfig {}

export interface SwitchesState {
  readonly away: boolean
  /** It has been without power since it was last on the ring. */
  readonly dead: boolean
  readonly off: SortedSet<string>
  /** The device that was called last, and whether it did what it was told. */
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

/** The state before `start`. */
function freshOfSwitches(): SwitchesState {
  return {
    away: false,
    dead: false,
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
    .with('Survey', () => (x, { body }) => onSurvey(x, body as Survey))
    .with('Shoot', () => (x, { body }) => onShoot(x, body as Shoot))
    .with('Refuse', () => x => onRefuse(x))
    .with('acts', () => (x, { body }) => onActs(x, body as Acts))
    .with('answers', () => x => onAnswers(x))
    .with('FencingOver', () => (x, { body }) => onFencingOver(x, body as FencingOver))
    .otherwise(() => ignoring('not handled here'))
}

/** spec/models/fencer.mu:26 */
function onStart(x: SwitchesWork): void {
  install(x)
}

/** spec/models/fencer.mu:27 */
function onFlap(x: SwitchesWork): void {
  const { state } = x
  const restarted = state.dead
  state.away = x.wrote(1, !state.away)
  state.dead = x.wrote(2, state.dead && state.away)
  state.believed = x.wrote(3, false)
  state.off = x.wrote(4, emptySet<string>())
  install(x)
  if (x.asked(5, !state.away)) {
    x.emit(Rejoined$({ kind: 'Rejoined', node: 2, restarted }))
  }
}

/** spec/models/fencer.mu:46 */
function onSurvey(x: SwitchesWork, { node }: Survey): void {
  const board = Level$({ index: 1, selector: 'b', byName: true, devices: List.of<string>('board') })
  const levels = List.of<Level>(alter(board, { index: 2, devices: List.of<string>('left', 'right') }), board)
  x.emit(Surveyed$({
    kind: 'Surveyed',
    node,
    topology: Topology$({
      levels,
      devices: new List<Device>(List.of<string>('left', 'right', 'board').items.map(d => alter(working, { name: d }))),
    }),
  }))
}

/** spec/models/fencer.mu:55 */
function onShoot(x: SwitchesWork, { device, action }: Shoot): void {
  const { state } = x
  state.called = x.wrote(6, device)
  state.worked = x.wrote(7, true)
  x.arm(acts(action), 1000)
}

/** spec/models/fencer.mu:60 */
function onRefuse(x: SwitchesWork): void {
  const { state } = x
  state.worked = x.wrote(8, false)
}

/** spec/models/fencer.mu:61 */
function onActs(x: SwitchesWork, { action }: Acts): void {
  const { state } = x
  if (x.asked(9, state.worked)) {
    state.off = x.wrote(
      10,
      action === 'off'
        ? union(state.off, setOf<string>([state.called]))
        : without(state.off, setOf<string>([state.called])),
    )
    state.dead = x.wrote(
      11,
      state.dead || state.called === 'board' || same(state.off, setOf<string>(['left', 'right'])),
    )
  }
  x.arm(answers, 1000)
}

/** spec/models/fencer.mu:68 */
function onAnswers(x: SwitchesWork): void {
  const { state } = x
  x.emit(Shot$({ kind: 'Shot', device: state.called, node: 2, done: state.worked }))
}

/** spec/models/fencer.mu:69 */
function onFencingOver(x: SwitchesWork, { done: done2 }: FencingOver): void {
  const { state } = x
  state.believed = x.wrote(12, done2)
}

/** spec/models/fencer.mu:37 */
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
      }),
    }))
  }
}

const settingsOfSwitches: Settings<SwitchesConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfSwitches: readonly Site[] = [
  /* 0 */ { kind: 'if', file, line: 39, column: 8, text: 'away' },
  /* 1 */ { kind: 'assign', file, line: 30, column: 5, text: 'away := not away', field: 'away' },
  /* 2 */ { kind: 'assign', file, line: 31, column: 5, text: 'dead := dead and away', field: 'dead' },
  /* 3 */ { kind: 'assign', file, line: 32, column: 5, text: 'believed := false', field: 'believed' },
  /* 4 */ { kind: 'assign', file, line: 33, column: 5, text: 'off := {}', field: 'off' },
  /* 5 */ { kind: 'if', file, line: 35, column: 8, text: 'not away' },
  /* 6 */ { kind: 'assign', file, line: 56, column: 5, text: 'called := device', field: 'called' },
  /* 7 */ { kind: 'assign', file, line: 57, column: 5, text: 'worked := true', field: 'worked' },
  /* 8 */ { kind: 'assign', file, line: 60, column: 15, text: 'worked := false', field: 'worked' },
  /* 9 */ { kind: 'if', file, line: 62, column: 8, text: 'worked' },
  /* 10 */ { kind: 'assign', file, line: 63, column: 7, text: 'off := if action == "off" then off + { called } else off - { called }', field: 'off' },
  /* 11 */ { kind: 'assign', file, line: 64, column: 7, text: 'dead := dead or called == "board" or off == { "left", "right" }', field: 'dead' },
  /* 12 */ { kind: 'assign', file, line: 69, column: 26, text: 'believed := done', field: 'believed' },
]

const rulesOfSwitches: Rules<SwitchesConfig, SwitchesState> = {
  state: [
    { name: 'away', shape: { kind: 'bool' }, durable: false },
    { name: 'dead', shape: { kind: 'bool' }, durable: false },
    { name: 'off', shape: { kind: 'set', of: { kind: 'text' } }, durable: false },
    { name: 'called', shape: { kind: 'text' }, durable: false },
    { name: 'worked', shape: { kind: 'bool' }, durable: false },
    { name: 'believed', shape: { kind: 'bool' }, durable: false },
  ],
  fresh: freshOfSwitches,
  react: reactOfSwitches,
  draft: (before, write) => produce<SwitchesState, Open<SwitchesState>>(before, write),
}

/** spec/models/fencer.mu:12 */
export const Switches: Machine<SwitchesConfig, SwitchesState, {
  hears: Flap | Survey | Shoot | Refuse | FencingOver,
  emits: Regular | FencingWanted | Rejoined | Surveyed | Shot,
  messages: never,
}> = {
  kind: 'machine',
  name: 'Switches',
  module: 'models/fencer',
  hash: '8129f223ac4e6014f47773ddc6887e37c38881514b12115856bb094f7e6d4e55',
  config: settingsOfSwitches.fields,
  phases: [],
  state: rulesOfSwitches.state,
  timers: [
    { kind: 'record', name: 'acts', tag: true, fields: [{ name: 'action', shape: { kind: 'text' } }] },
    { kind: 'record', name: 'answers', tag: true, fields: [] },
  ],
  receives: [],
  hears: [FlapShape, SurveyShape, ShootShape, RefuseShape, FencingOverShape],
  sends: [],
  emits: [RegularShape, FencingWantedShape, RejoinedShape, SurveyedShape, ShotShape],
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
    .with('Shot', () => (x, { body, at }) => onShot(x, body as Shot, at))
    .with('Shoot', () => (x, { body, at }) => onShootOfLevels(x, body as Shoot, at))
    .otherwise(() => ignoring('not handled here'))
}

/** spec/models/fencer.mu:78 */
function onShot(x: LevelsWork, { device, done: done2 }: Shot, node: NodeId): void {
  const { state } = x
  if (x.asked(0, device === 'board')) {
    state.boardFailed = x.wrote(1, !done2)
  }
}

/** spec/models/fencer.mu:81 */
function onShootOfLevels(x: LevelsWork, { device }: Shoot, node: NodeId): void {
  const { state } = x
  x.assert(2, 'lowestFirst', device === 'board' || state.boardFailed)
}

const settingsOfLevels: Settings<LevelsConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfLevels: readonly Site[] = [
  /* 0 */ { kind: 'if', file, line: 79, column: 8, text: 'device == "board"' },
  /* 1 */ { kind: 'assign', file, line: 79, column: 28, text: 'boardFailed := not done', field: 'boardFailed' },
  /* 2 */ { kind: 'assert', file, line: 81, column: 50, text: 'device == "board" or boardFailed' },
]

const rulesOfLevels: Rules<LevelsConfig, LevelsState> = {
  state: [
    { name: 'boardFailed', shape: { kind: 'bool' }, durable: false },
  ],
  fresh: freshOfLevels,
  react: reactOfLevels,
  draft: (before, write) => produce<LevelsState, Open<LevelsState>>(before, write),
}

/** spec/models/fencer.mu:74 */
export const Levels: Machine<LevelsConfig, LevelsState> = {
  kind: 'monitor',
  name: 'Levels',
  module: 'models/fencer',
  hash: '72b78b7bd69b1bcdfc03d4b9e6e923cc9992df7a8cd5d14e09ca23655fc18a7c',
  config: settingsOfLevels.fields,
  phases: [],
  state: rulesOfLevels.state,
  timers: [],
  receives: [],
  hears: [ShotShape, ShootShape],
  sends: [],
  emits: [],
  sites: sitesOfLevels,
  rules: rulesOfLevels,
  configure: (self, given) => configure(settingsOfLevels, self, given),
  initial: (context, kept) => firstState(rulesOfLevels, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfLevels, context, state, input, watch),
  quick: quickStep(rulesOfLevels, copyOfLevels),
}
