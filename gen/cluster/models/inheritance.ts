// Written by `npm run gen` from spec/cluster/models/inheritance.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, Site } from '../../../src/core/machine.ts'
import {
  dropKeys,
  emptyMap,
  emptySet,
  get,
  has,
  intersect,
  keepKeys,
  keysOf,
  merge,
  put,
  union,
} from '../../../src/core/ops.ts'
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
import { type Rec, type SortedMap, type SortedSet, maker, mapOf, same, setOf } from '../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../src/core/work.ts'
import { type ActiveSinceBoot, ActiveSinceBootShape } from '../../cluster/gate/roles.ts'
import {
  type ActiveRecord,
  type RecordedBoot,
  type RecordsFound,
  RecordsFoundShape,
  type StateMayBeOutdated,
  StateMayBeOutdatedShape,
} from '../../cluster/inheritance.ts'
import { type Inherited, InheritedShape } from '../../cluster/messages.ts'
import { probe } from '../../cluster/models/world.ts'
import type { Instance } from '../../cluster/outcomes.ts'
import { type ResetUnproven, ResetUnprovenShape } from '../../cluster/rejoining.ts'
import { $hashes } from '../../hashes.ts'

/**
 * A machine whose daemon ends at any moment, and whose files are lost or replaced by older copies (see `cluster/inheritance`).
 */

const file = 'spec/cluster/models/inheritance.mu'
const { int } = partialOps(file)

export type RecordFile = 'LastBootFile' | 'ActiveFile' | 'RememberedFile' | 'FinishedFile' | 'StateFile'

/** The daemon starts a resource, or learns from the ring that one is active here. */
export type BeginResource = Rec & { readonly kind: 'BeginResource'; readonly learnt: boolean }

export type EndResource = Rec & { readonly kind: 'EndResource' }

/** A step changes the durable state. */
export type ChangeState = Rec & { readonly kind: 'ChangeState' }

/** The disk takes the latest version of a file. A sick disk never does. */
export type WriteFile = Rec & { readonly kind: 'WriteFile'; readonly file: RecordFile }

/** The daemon ends, in order or not, and the next one starts. The machine may be `reset` between the two. */
export type ReplaceDaemon = Rec & { readonly kind: 'ReplaceDaemon'; readonly orderly: boolean; readonly reset: boolean }

/** These take effect just before the next start. */
export type LoseFile = Rec & { readonly kind: 'LoseFile'; readonly file: RecordFile }

export type AgeFile = Rec & { readonly kind: 'AgeFile'; readonly file: RecordFile }

export const RecordFileShape: EnumShape = {
  kind: 'enum',
  name: 'RecordFile',
  cases: [
    { name: 'LastBootFile', fields: [] },
    { name: 'ActiveFile', fields: [] },
    { name: 'RememberedFile', fields: [] },
    { name: 'FinishedFile', fields: [] },
    { name: 'StateFile', fields: [] },
  ],
}

export const BeginResourceShape: RecordShape = {
  kind: 'record',
  name: 'BeginResource',
  tag: true,
  fields: [{ name: 'learnt', shape: { kind: 'bool' } }],
}

export const EndResourceShape: RecordShape = { kind: 'record', name: 'EndResource', tag: true, fields: [] }

export const ChangeStateShape: RecordShape = { kind: 'record', name: 'ChangeState', tag: true, fields: [] }

export const WriteFileShape: RecordShape = {
  kind: 'record',
  name: 'WriteFile',
  tag: true,
  fields: [{ name: 'file', shape: RecordFileShape }],
}

export const ReplaceDaemonShape: RecordShape = {
  kind: 'record',
  name: 'ReplaceDaemon',
  tag: true,
  fields: [{ name: 'orderly', shape: { kind: 'bool' } }, { name: 'reset', shape: { kind: 'bool' } }],
}

export const LoseFileShape: RecordShape = {
  kind: 'record',
  name: 'LoseFile',
  tag: true,
  fields: [{ name: 'file', shape: RecordFileShape }],
}

export const AgeFileShape: RecordShape = {
  kind: 'record',
  name: 'AgeFile',
  tag: true,
  fields: [{ name: 'file', shape: RecordFileShape }],
}

const ActiveRecord$ = maker<ActiveRecord>('probe', 'changed', 'boot')
const Instance$ = maker<Instance>('name', 'number')
const RecordsFound$ = maker<RecordsFound>(
  'kind',
  'lastStart',
  'active',
  'remembered',
  'rememberedIn',
  'starts',
  'finishedStart',
)

const RecordFile$ActiveFile$RememberedFile = setOf<RecordFile>(['ActiveFile', 'RememberedFile'])
const RecordFile$StateFile$FinishedFile = setOf<RecordFile>(['StateFile', 'FinishedFile'])
const RecordFile$FinishedFile = setOf<RecordFile>(['FinishedFile'])

export interface RecordKeeperConfig {}

export interface RecordKeeperState {
  readonly boot: number
  readonly starts: number
  /**
   * What the daemon has written, what is in memory-backed storage, and what is on the disk now and was there at the last start.
   */
  readonly written: SortedMap<RecordFile, number>
  readonly inMemory: SortedMap<RecordFile, number>
  readonly onDisk: SortedMap<RecordFile, number>
  readonly olderCopies: SortedMap<RecordFile, number>
  readonly lostFiles: SortedSet<RecordFile>
  readonly agedFiles: SortedSet<RecordFile>
  /** The truth. */
  readonly isActive: boolean
  readonly isSaved: boolean
  /** At the last start: the truth, and what the daemon has concluded. */
  readonly wasActive: boolean
  readonly wasSaved: boolean
  readonly wasReset: boolean
  readonly hasMark: boolean
  readonly wasReplaced: boolean
  readonly leftNothing: boolean
  readonly probes: boolean
  readonly holdsRole: boolean
  readonly believesReset: boolean
  readonly trustsState: boolean
  readonly armed: SortedSet<Named>
}

type RecordKeeperGiven = Given<RecordKeeperConfig>
type RecordKeeperReading = Reading<RecordKeeperConfig, RecordKeeperState>
type RecordKeeperWork = Work<RecordKeeperConfig, RecordKeeperState>

/** The state before `start`. */
function fresh(): RecordKeeperState {
  return {
    boot: 1,
    starts: 0,
    written: emptyMap<RecordFile, number>(),
    inMemory: emptyMap<RecordFile, number>(),
    onDisk: emptyMap<RecordFile, number>(),
    olderCopies: emptyMap<RecordFile, number>(),
    lostFiles: emptySet<RecordFile>(),
    agedFiles: emptySet<RecordFile>(),
    isActive: false,
    isSaved: true,
    wasActive: false,
    wasSaved: true,
    wasReset: true,
    hasMark: false,
    wasReplaced: false,
    leftNothing: true,
    probes: false,
    holdsRole: false,
    believesReset: false,
    trustsState: true,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: RecordKeeperState): Open<RecordKeeperState> {
  return {
    boot: state.boot,
    starts: state.starts,
    written: state.written,
    inMemory: state.inMemory,
    onDisk: state.onDisk,
    olderCopies: state.olderCopies,
    lostFiles: state.lostFiles,
    agedFiles: state.agedFiles,
    isActive: state.isActive,
    isSaved: state.isSaved,
    wasActive: state.wasActive,
    wasSaved: state.wasSaved,
    wasReset: state.wasReset,
    hasMark: state.hasMark,
    wasReplaced: state.wasReplaced,
    leftNothing: state.leftNothing,
    probes: state.probes,
    holdsRole: state.holdsRole,
    believesReset: state.believesReset,
    trustsState: state.trustsState,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<RecordKeeperWork> {
  return match<string, Reaction<RecordKeeperWork>>(name)
    .with('start', () => x => onStart(x))
    .with('BeginResource', () => (x, { body }) => onBeginResource(x, body as BeginResource))
    .with('EndResource', () => x => onEndResource(x))
    .with('ChangeState', () => x => onChangeState(x))
    .with('WriteFile', () => (x, { body }) => onWriteFile(x, body as WriteFile))
    .with('LoseFile', () => (x, { body }) => onLoseFile(x, body as LoseFile))
    .with('AgeFile', () => (x, { body }) => onAgeFile(x, body as AgeFile))
    .with('ReplaceDaemon', () => (x, { body }) => onReplaceDaemon(x, body as ReplaceDaemon))
    .with('Inherited', () => x => onInherited(x))
    .with('ActiveSinceBoot', () => x => onActiveSinceBoot(x))
    .with('ResetUnproven', () => x => onResetUnproven(x))
    .with('StateMayBeOutdated', () => x => onStateMayBeOutdated(x))
    .otherwise(() => ignoring('not handled here'))
}

function onStart(x: RecordKeeperWork): void {
  begin(x)
}

function onBeginResource(x: RecordKeeperWork, { learnt }: BeginResource): void {
  const { state } = x
  record(x, learnt ? 'RememberedFile' : 'ActiveFile', state.boot)
  state.isActive = x.wrote(13, true)
}

function onEndResource(x: RecordKeeperWork): void {
  const { state } = x
  state.isActive = x.wrote(14, false)
  state.written = x.wrote(15, dropKeys(state.written, RecordFile$ActiveFile$RememberedFile))
  state.inMemory = x.wrote(16, dropKeys(state.inMemory, RecordFile$ActiveFile$RememberedFile))
}

function onChangeState(x: RecordKeeperWork): void {
  const { state } = x
  state.isSaved = x.wrote(17, false)
}

function onWriteFile(x: RecordKeeperWork, { file: file2 }: WriteFile): void {
  const { state } = x
  if (x.asked(18, file2 === 'StateFile')) {
    state.isSaved = x.wrote(19, true)
  } else {
    state.onDisk = x.wrote(
      20,
      merge(dropKeys(state.onDisk, setOf<RecordFile>([file2])), keepKeys(state.written, setOf<RecordFile>([file2]))),
    )
  }
}

function onLoseFile(x: RecordKeeperWork, { file: file2 }: LoseFile): void {
  const { state } = x
  state.lostFiles = x.wrote(21, union(state.lostFiles, setOf<RecordFile>([file2])))
}

function onAgeFile(x: RecordKeeperWork, { file: file2 }: AgeFile): void {
  const { state } = x
  state.agedFiles = x.wrote(22, union(state.agedFiles, setOf<RecordFile>([file2])))
}

function onReplaceDaemon(x: RecordKeeperWork, { orderly, reset }: ReplaceDaemon): void {
  const { state } = x
  if (x.asked(23, orderly && state.isSaved)) {
    state.onDisk = x.wrote(24, put(state.onDisk, 'FinishedFile', state.starts))
  }
  state.leftNothing = x.wrote(
    25,
    orderly && !state.isActive && same(keepKeys(state.onDisk, keysOf(state.written)), state.written),
  )
  if (x.asked(26, state.leftNothing || reset)) {
    state.inMemory = x.wrote(27, emptyMap<RecordFile, number>())
  }
  if (x.asked(28, reset)) {
    state.boot = x.wrote(29, int(state.boot + 1, '87:15'))
    state.isActive = x.wrote(30, false)
  }
  state.wasReset = x.wrote(31, reset)
  state.wasSaved = x.wrote(32, state.isSaved)
  state.hasMark = x.wrote(33, orderly && state.isSaved && !has(union(state.lostFiles, state.agedFiles), 'FinishedFile'))
  state.wasReplaced = x.wrote(
    34,
    has(state.lostFiles, 'StateFile') ||
      intersect(state.agedFiles, RecordFile$StateFile$FinishedFile).items.some(
        file2 => get(state.olderCopies, file2) !== get(state.onDisk, file2)
      ),
  )
  state.onDisk = x.wrote(
    35,
    merge(
      dropKeys(dropKeys(state.onDisk, state.lostFiles), state.agedFiles),
      keepKeys(state.olderCopies, state.agedFiles),
    ),
  )
  state.lostFiles = x.wrote(36, emptySet<RecordFile>())
  state.agedFiles = x.wrote(37, emptySet<RecordFile>())
  begin(x)
}

function onInherited(x: RecordKeeperWork): void {
  const { state } = x
  state.probes = x.wrote(38, true)
}

function onActiveSinceBoot(x: RecordKeeperWork): void {
  const { state } = x
  state.holdsRole = x.wrote(39, true)
}

function onResetUnproven(x: RecordKeeperWork): void {
  const { state } = x
  state.believesReset = x.wrote(40, false)
}

function onStateMayBeOutdated(x: RecordKeeperWork): void {
  const { state } = x
  state.trustsState = x.wrote(41, false)
}

function record(x: RecordKeeperWork, file2: RecordFile, value: number): void {
  const { state } = x
  state.written = x.wrote(0, put(state.written, file2, value))
  state.inMemory = x.wrote(1, put(state.inMemory, file2, value))
}

function begin(x: RecordKeeperWork): void {
  const { state } = x
  state.wasActive = x.wrote(2, state.isActive)
  state.probes = x.wrote(3, false)
  state.holdsRole = x.wrote(4, false)
  state.believesReset = x.wrote(5, true)
  state.trustsState = x.wrote(6, true)
  const active = found(x, 'ActiveFile') === null
    ? emptySet<ActiveRecord>()
    : setOf<ActiveRecord>([ActiveRecord$({ probe, changed: false, boot: bootOf(x, 'ActiveFile') })])
  x.emit(RecordsFound$({
    kind: 'RecordsFound',
    lastStart: bootOf(x, 'LastBootFile'),
    active,
    remembered: found(x, 'RememberedFile') === null
      ? emptySet<Instance>()
      : setOf<Instance>([Instance$({ name: probe.name, number: null })]),
    rememberedIn: bootOf(x, 'RememberedFile'),
    starts: get(state.onDisk, 'StateFile') ?? 0,
    finishedStart: get(state.onDisk, 'FinishedFile') ?? 0,
  }))
  state.olderCopies = x.wrote(7, state.onDisk)
  state.onDisk = x.wrote(8, dropKeys(state.onDisk, RecordFile$FinishedFile))
  state.written = x.wrote(
    9,
    mapOf<RecordFile, number>(
      RecordFile$ActiveFile$RememberedFile.items.filter(file2 => found(x, file2) !== null).map(
        file2 => [file2, found(x, file2) ?? 0] as const
      ),
    ),
  )
  record(x, 'LastBootFile', state.boot)
  state.starts = x.wrote(10, int((get(state.onDisk, 'StateFile') ?? 0) + 1, '123:15'))
  state.onDisk = x.wrote(11, put(state.onDisk, 'StateFile', state.starts))
  state.isSaved = x.wrote(12, true)
}

function found({ state }: RecordKeeperReading, file2: RecordFile): number | null {
  return has(state.inMemory, file2) ? get(state.inMemory, file2) : get(state.onDisk, file2)
}

function bootOf(x: RecordKeeperReading, file2: RecordFile): RecordedBoot {
  const { state } = x
  const recorded = found(x, file2)
  if (recorded !== null) return recorded === state.boot ? 'ThisBoot' : 'EarlierBoot'
  return 'UnknownBoot'
}

const settings: Settings<RecordKeeperConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 54, column: 5, text: 'written[file] := value', field: 'written' },
  /* 1 */ { kind: 'assign', file, line: 55, column: 5, text: 'inMemory[file] := value', field: 'inMemory' },
  /* 2 */ { kind: 'assign', file, line: 103, column: 5, text: 'wasActive := isActive', field: 'wasActive' },
  /* 3 */ { kind: 'assign', file, line: 104, column: 5, text: 'probes := false', field: 'probes' },
  /* 4 */ { kind: 'assign', file, line: 105, column: 5, text: 'holdsRole := false', field: 'holdsRole' },
  /* 5 */ { kind: 'assign', file, line: 106, column: 5, text: 'believesReset := true', field: 'believesReset' },
  /* 6 */ { kind: 'assign', file, line: 107, column: 5, text: 'trustsState := true', field: 'trustsState' },
  /* 7 */ { kind: 'assign', file, line: 118, column: 5, text: 'olderCopies := onDisk', field: 'olderCopies' },
  /* 8 */ { kind: 'assign', file, line: 119, column: 5, text: 'onDisk := onDisk - { FinishedFile }', field: 'onDisk' },
  /* 9 */ { kind: 'assign', file, line: 120, column: 5, text: 'written := { file: found(file) ?? 0 for file in { ActiveFile, RememberedFile } where found(file) != None }', field: 'written' },
  /* 10 */ { kind: 'assign', file, line: 123, column: 5, text: 'starts := (get(onDisk, StateFile) ?? 0) + 1', field: 'starts' },
  /* 11 */ { kind: 'assign', file, line: 124, column: 5, text: 'onDisk[StateFile] := starts', field: 'onDisk' },
  /* 12 */ { kind: 'assign', file, line: 125, column: 5, text: 'isSaved := true', field: 'isSaved' },
  /* 13 */ { kind: 'assign', file, line: 64, column: 5, text: 'isActive := true', field: 'isActive' },
  /* 14 */ { kind: 'assign', file, line: 67, column: 5, text: 'isActive := false', field: 'isActive' },
  /* 15 */ { kind: 'assign', file, line: 68, column: 5, text: 'written := written - { ActiveFile, RememberedFile }', field: 'written' },
  /* 16 */ { kind: 'assign', file, line: 69, column: 5, text: 'inMemory := inMemory - { ActiveFile, RememberedFile }', field: 'inMemory' },
  /* 17 */ { kind: 'assign', file, line: 71, column: 20, text: 'isSaved := false', field: 'isSaved' },
  /* 18 */ { kind: 'if', file, line: 73, column: 8, text: 'file == StateFile' },
  /* 19 */ { kind: 'assign', file, line: 74, column: 7, text: 'isSaved := true', field: 'isSaved' },
  /* 20 */ { kind: 'assign', file, line: 76, column: 7, text: 'onDisk := onDisk - { file } + written & { file }', field: 'onDisk' },
  /* 21 */ { kind: 'assign', file, line: 79, column: 23, text: 'lostFiles := lostFiles + { file }', field: 'lostFiles' },
  /* 22 */ { kind: 'assign', file, line: 80, column: 22, text: 'agedFiles := agedFiles + { file }', field: 'agedFiles' },
  /* 23 */ { kind: 'if', file, line: 83, column: 8, text: 'orderly and isSaved' },
  /* 24 */ { kind: 'assign', file, line: 83, column: 30, text: 'onDisk[FinishedFile] := starts', field: 'onDisk' },
  /* 25 */ { kind: 'assign', file, line: 84, column: 5, text: 'leftNothing := orderly and not isActive and onDisk & keys(written) == written', field: 'leftNothing' },
  /* 26 */ { kind: 'if', file, line: 85, column: 8, text: 'leftNothing or reset' },
  /* 27 */ { kind: 'assign', file, line: 85, column: 31, text: 'inMemory := {}', field: 'inMemory' },
  /* 28 */ { kind: 'if', file, line: 86, column: 8, text: 'reset' },
  /* 29 */ { kind: 'assign', file, line: 87, column: 7, text: 'boot := boot + 1', field: 'boot' },
  /* 30 */ { kind: 'assign', file, line: 88, column: 7, text: 'isActive := false', field: 'isActive' },
  /* 31 */ { kind: 'assign', file, line: 90, column: 5, text: 'wasReset := reset', field: 'wasReset' },
  /* 32 */ { kind: 'assign', file, line: 91, column: 5, text: 'wasSaved := isSaved', field: 'wasSaved' },
  /* 33 */ { kind: 'assign', file, line: 92, column: 5, text: 'hasMark := orderly and isSaved and FinishedFile not in lostFiles + agedFiles', field: 'hasMark' },
  /* 34 */ { kind: 'assign', file, line: 93, column: 5, text: 'wasReplaced := StateFile in lostFiles or exists file in agedFiles & { StateFile, FinishedFile }: get(olderCopies, file) != get(onDisk, file)', field: 'wasReplaced' },
  /* 35 */ { kind: 'assign', file, line: 96, column: 5, text: 'onDisk := onDisk - lostFiles - agedFiles + olderCopies & agedFiles', field: 'onDisk' },
  /* 36 */ { kind: 'assign', file, line: 97, column: 5, text: 'lostFiles := {}', field: 'lostFiles' },
  /* 37 */ { kind: 'assign', file, line: 98, column: 5, text: 'agedFiles := {}', field: 'agedFiles' },
  /* 38 */ { kind: 'assign', file, line: 127, column: 18, text: 'probes := true', field: 'probes' },
  /* 39 */ { kind: 'assign', file, line: 128, column: 24, text: 'holdsRole := true', field: 'holdsRole' },
  /* 40 */ { kind: 'assign', file, line: 129, column: 22, text: 'believesReset := false', field: 'believesReset' },
  /* 41 */ { kind: 'assign', file, line: 130, column: 27, text: 'trustsState := false', field: 'trustsState' },
]

const rules: Rules<RecordKeeperConfig, RecordKeeperState> = {
  state: [
    { name: 'boot', shape: { kind: 'int' }, durable: false },
    { name: 'starts', shape: { kind: 'int' }, durable: false },
    { name: 'written', shape: { kind: 'map', key: RecordFileShape, of: { kind: 'int' } }, durable: false },
    { name: 'inMemory', shape: { kind: 'map', key: RecordFileShape, of: { kind: 'int' } }, durable: false },
    { name: 'onDisk', shape: { kind: 'map', key: RecordFileShape, of: { kind: 'int' } }, durable: false },
    { name: 'olderCopies', shape: { kind: 'map', key: RecordFileShape, of: { kind: 'int' } }, durable: false },
    { name: 'lostFiles', shape: { kind: 'set', of: RecordFileShape }, durable: false },
    { name: 'agedFiles', shape: { kind: 'set', of: RecordFileShape }, durable: false },
    { name: 'isActive', shape: { kind: 'bool' }, durable: false },
    { name: 'isSaved', shape: { kind: 'bool' }, durable: false },
    { name: 'wasActive', shape: { kind: 'bool' }, durable: false },
    { name: 'wasSaved', shape: { kind: 'bool' }, durable: false },
    { name: 'wasReset', shape: { kind: 'bool' }, durable: false },
    { name: 'hasMark', shape: { kind: 'bool' }, durable: false },
    { name: 'wasReplaced', shape: { kind: 'bool' }, durable: false },
    { name: 'leftNothing', shape: { kind: 'bool' }, durable: false },
    { name: 'probes', shape: { kind: 'bool' }, durable: false },
    { name: 'holdsRole', shape: { kind: 'bool' }, durable: false },
    { name: 'believesReset', shape: { kind: 'bool' }, durable: false },
    { name: 'trustsState', shape: { kind: 'bool' }, durable: false },
  ],
  fresh,
  react,
  draft: (before, write) => produce<RecordKeeperState, Open<RecordKeeperState>>(before, write),
}

/** Plays the runtime and the machine. Each record is a number: a boot, or a count of starts. */
export const RecordKeeper: Machine<RecordKeeperConfig, RecordKeeperState, {
  hears: BeginResource
    | EndResource
    | ChangeState
    | WriteFile
    | LoseFile
    | AgeFile
    | ReplaceDaemon
    | Inherited
    | ActiveSinceBoot
    | ResetUnproven
    | StateMayBeOutdated,
  emits: RecordsFound,
  messages: never,
}> = {
  kind: 'machine',
  name: 'RecordKeeper',
  module: 'cluster/models/inheritance',
  hash: $hashes['cluster/models/inheritance.RecordKeeper'],
  imports: '811c557a08fd44df',
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [],
  receives: [],
  hears: [
    BeginResourceShape,
    EndResourceShape,
    ChangeStateShape,
    WriteFileShape,
    LoseFileShape,
    AgeFileShape,
    ReplaceDaemonShape,
    InheritedShape,
    ActiveSinceBootShape,
    ResetUnprovenShape,
    StateMayBeOutdatedShape,
  ],
  sends: [],
  emits: [RecordsFoundShape],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
