// Written by `npm run gen` from spec/cluster/models/contracts/disk.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../../../src/core/machine.ts'
import {
  alter,
  append,
  before,
  concat,
  drop,
  emptyMap,
  emptySet,
  given,
  has,
  indices,
  size,
  take,
  toSet,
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
import type { EnumShape, RecordShape } from '../../../../src/core/shape.ts'
import { List, type Rec, type SortedMap, type SortedSet, maker, same } from '../../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../../src/core/work.ts'
import { type ReadyToExit, ReadyToExitShape } from '../../../cluster/controller.ts'
import { type Announced, AnnouncedShape } from '../../../cluster/messages.ts'
import { type Kill, type KillDaemon, KillDaemonShape, KillShape } from '../../../cluster/models/abstract-ring.ts'
import { type Home, HomeShape } from '../../../cluster/provenance.ts'
import {
  type CibLoaded,
  CibLoadedShape,
  type SaveCib,
  SaveCibShape,
  type Stored,
  StoredShape,
} from '../../../cluster/replication.ts'
import {
  type CommitStateLoaded,
  CommitStateLoadedShape,
  type SaveCommitState,
  SaveCommitStateShape,
} from '../../../cluster/replication/commits.ts'
import {
  type HomeLoaded,
  HomeLoadedShape,
  type KeptNamesLoaded,
  KeptNamesLoadedShape,
  type SaveHome,
  SaveHomeShape,
  type SaveKeptNames,
  SaveKeptNamesShape,
} from '../../../cluster/replication/introductions.ts'
import {
  type CheckStored,
  CheckStoredShape,
  type RequestKey,
  RequestKeyShape,
  type StoredChecked,
  StoredCheckedShape,
} from '../../../cluster/replication/storage.ts'
import { type CommitState, CommitStateShape } from '../../../cluster/revisions.ts'
import { $hashes } from '../../../hashes.ts'
import { type AwaitSave, AwaitSaveShape, type SaveEnded, SaveEndedShape } from '../../../totem/saves.ts'
import { type Regular, RegularShape } from '../../../totem/types.ts'

/**
 * The contract of the disk, as the most general behaviour of the runtime's saves (see `totem/saves`).
 *
 * Each question gets one answer, at any later time, and those of one owner come in order. Any answer may be negative. A positive one
 * means that no restart finds an earlier state than that of the question. Otherwise a restart finds the state after any step.
 *
 * It omits one thing: only the contents of `CibStore` are lost, since the checker saves the other durable variables with each step.
 */

const file = 'spec/cluster/models/contracts/disk.mu'
const { $oneOf, int, itemAt } = partialOps(file)

export type DiskContents = Rec & {
  readonly stored: Stored | null
  readonly commit: CommitState | null
  readonly home: Home | null
  readonly names: SortedMap<NodeId, string>
}

export type DiskQuestion =
  | Rec & { readonly kind: 'IsSaved'; readonly owner: string; readonly number: number }
  | Rec & { readonly kind: 'IsStored'; readonly request: RequestKey }

/** `version` is an index into `AnyDisk.versions`. */
export type OpenQuestion = Rec & { readonly question: DiskQuestion; readonly version: number }

/**
 * From the environment: any one question is answered now. Without it, all get a positive answer when the timer fires.
 */
export type AnswerDisk = Rec & { readonly kind: 'AnswerDisk'; readonly positive: boolean }

export const DiskContentsShape: RecordShape = {
  kind: 'record',
  name: 'DiskContents',
  tag: false,
  fields: [
    { name: 'stored', shape: { kind: 'option', of: StoredShape } },
    { name: 'commit', shape: { kind: 'option', of: CommitStateShape } },
    { name: 'home', shape: { kind: 'option', of: HomeShape } },
    { name: 'names', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'text' } } },
  ],
}

export const DiskQuestionShape: EnumShape = {
  kind: 'enum',
  name: 'DiskQuestion',
  cases: [
    {
      name: 'IsSaved',
      fields: [{ name: 'owner', shape: { kind: 'text' } }, { name: 'number', shape: { kind: 'int' } }],
    },
    { name: 'IsStored', fields: [{ name: 'request', shape: RequestKeyShape }] },
  ],
}

export const OpenQuestionShape: RecordShape = {
  kind: 'record',
  name: 'OpenQuestion',
  tag: false,
  fields: [{ name: 'question', shape: DiskQuestionShape }, { name: 'version', shape: { kind: 'int' } }],
}

export const AnswerDiskShape: RecordShape = {
  kind: 'record',
  name: 'AnswerDisk',
  tag: true,
  fields: [{ name: 'positive', shape: { kind: 'bool' } }],
}

const answers$ = maker<Named>('kind')
const DiskContents$ = maker<DiskContents>('stored', 'commit', 'home', 'names')
const CibLoaded$ = maker<CibLoaded>('kind', 'stored')
const HomeLoaded$ = maker<HomeLoaded>('kind', 'home')
const CommitStateLoaded$ = maker<CommitStateLoaded>('kind', 'commit')
const KeptNamesLoaded$ = maker<KeptNamesLoaded>('kind', 'kept')
const IsSaved$ = maker<DiskQuestion>('kind', 'owner', 'number')
const IsStored$ = maker<DiskQuestion>('kind', 'request')
const OpenQuestion$ = maker<OpenQuestion>('question', 'version')
const SaveEnded$ = maker<SaveEnded>('kind', 'owner', 'number', 'stored')
const StoredChecked$ = maker<StoredChecked>('kind', 'request', 'stored')

export function mayBeNext(open: List<OpenQuestion>, one: OpenQuestion): boolean {
  const it = one.question
  if (it.kind === 'IsSaved') {
    const { owner } = it
    return !before(open, one).items.some(
      earlier => given(earlier.question, it2 => it2.kind === 'IsSaved' ? it2.owner === owner : false)
    )
  }
  return true
}

export interface AnyDiskConfig {
  /** These disks give no answer of their own once they have been given a change. */
  readonly hangsAt: SortedSet<NodeId>
}

export interface AnyDiskState {
  /** What a restart may find, oldest first. */
  readonly versions: List<DiskContents>
  /** The one that the next start finds. It is chosen when the daemon ends. */
  readonly survivor: number
  readonly questions: List<OpenQuestion>
  /** The last version belongs to the present step, whose changes are saved together. */
  readonly isWriting: boolean
  /** Within a step: the index that was chosen. */
  readonly chosen: number
  readonly armed: SortedSet<Named>
}

type AnyDiskGiven = Given<AnyDiskConfig>
type AnyDiskReading = Reading<AnyDiskConfig, AnyDiskState>
type AnyDiskWork = Work<AnyDiskConfig, AnyDiskState>

const answers: Named = answers$({ kind: 'answers' })

/** The state before `start`. */
function fresh(): AnyDiskState {
  return {
    versions: List.of<DiskContents>(
      DiskContents$({ stored: null, commit: null, home: null, names: emptyMap<NodeId, string>() }),
    ),
    survivor: 0,
    questions: List.of<OpenQuestion>(),
    isWriting: false,
    chosen: 0,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: AnyDiskState): Open<AnyDiskState> {
  return {
    versions: state.versions,
    survivor: state.survivor,
    questions: state.questions,
    isWriting: state.isWriting,
    chosen: state.chosen,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<AnyDiskWork> {
  return match<string, Reaction<AnyDiskWork>>(name)
    .with('Kill', () => x => onKill(x))
    .with('KillDaemon', () => x => onKillDaemon(x))
    .with('Released', () => x => onReadyToExit(x))
    .with('start', () => x => onStart(x))
    .with('Regular', () => x => onRegular(x))
    .with('Announced', () => x => onAnnounced(x))
    .with('SaveCib', () => (x, { body }) => onSaveCib(x, body as SaveCib))
    .with('SaveCommitState', () => (x, { body }) => onSaveCommitState(x, body as SaveCommitState))
    .with('SaveHome', () => (x, { body }) => onSaveHome(x, body as SaveHome))
    .with('SaveKeptNames', () => (x, { body }) => onSaveKeptNames(x, body as SaveKeptNames))
    .with('AwaitSave', () => (x, { body }) => onAwaitSave(x, body as AwaitSave))
    .with('CheckStored', () => (x, { body }) => onCheckStored(x, body as CheckStored))
    .with('AnswerDisk', () => (x, { body }) => onAnswerDisk(x, body as AnswerDisk))
    .with('answers', () => x => onAnswers(x))
    .otherwise(() => ignoring('not handled here'))
}

function onKill(x: AnyDiskWork): void {
  chooseSurvivor(x)
}

function onKillDaemon(x: AnyDiskWork): void {
  chooseSurvivor(x)
}

function onReadyToExit(x: AnyDiskWork): void {
  chooseSurvivor(x)
}

function onStart(x: AnyDiskWork): void {
  const { state } = x
  const found = itemAt(state.versions, Math.min(state.survivor, size(state.versions) - 1), '66:17')
  state.survivor = x.wrote(7, 0)
  state.versions = x.wrote(8, List.of<DiskContents>(found))
  x.emit(CibLoaded$({ kind: 'CibLoaded', stored: found.stored }))
  const home = found.home
  if (home !== null) {
    x.emit(HomeLoaded$({ kind: 'HomeLoaded', home }))
  } else {}
  const commit = found.commit
  if (commit !== null) {
    x.emit(CommitStateLoaded$({ kind: 'CommitStateLoaded', commit }))
  } else {}
  if (x.asked(9, size(found.names) !== 0)) {
    x.emit(KeptNamesLoaded$({ kind: 'KeptNamesLoaded', kept: found.names }))
  }
}

function onRegular(x: AnyDiskWork): void {
  const { state } = x
  state.isWriting = x.wrote(10, false)
}

function onAnnounced(x: AnyDiskWork): void {
  const { state } = x
  state.isWriting = x.wrote(11, false)
}

function onSaveCib(x: AnyDiskWork, { stored }: SaveCib): void {
  write(x, alter(latestContents(x), { stored }))
}

function onSaveCommitState(x: AnyDiskWork, { commit }: SaveCommitState): void {
  write(x, alter(latestContents(x), { commit }))
}

function onSaveHome(x: AnyDiskWork, { home }: SaveHome): void {
  write(x, alter(latestContents(x), { home }))
}

function onSaveKeptNames(x: AnyDiskWork, { kept }: SaveKeptNames): void {
  write(x, alter(latestContents(x), { names: kept }))
}

function onAwaitSave(x: AnyDiskWork, { owner, number: number2 }: AwaitSave): void {
  ask(x, IsSaved$({ kind: 'IsSaved', owner, number: number2 }))
}

function onCheckStored(x: AnyDiskWork, { request }: CheckStored): void {
  ask(x, IsStored$({ kind: 'IsStored', request }))
}

function onAnswerDisk(x: AnyDiskWork, { positive }: AnswerDisk): void {
  const { state } = x
  if (!x.asked(12, size(state.questions) !== 0)) return x.refuse(12) // nothing waits for the disk
  state.chosen = x.wrote(
    13,
    $oneOf(
      toSet(
        new List<number>(
          indices(state.questions).items.filter(i => mayBeNext(state.questions, itemAt(state.questions, i, '97:79'))),
        ),
      ),
      '97:15',
    ),
  )
  const one = itemAt(state.questions, state.chosen, '98:15')
  state.questions = x.wrote(
    14,
    concat(take(state.questions, state.chosen), drop(state.questions, int(state.chosen + 1, '99:60'))),
  )
  state.chosen = x.wrote(15, 0)
  state.isWriting = x.wrote(16, false)
  if (x.asked(17, positive)) {
    forgetBefore(x, one.version)
  }
  answer(x, one.question, positive)
}

function onAnswers(x: AnyDiskWork): void {
  const { config, self, state } = x
  if (!x.asked(18, !has(config.hangsAt, self) || latestEpoch(x) === 0)) return x.refuse(18) // the disk hangs
  const all = state.questions
  state.questions = x.wrote(19, List.of<OpenQuestion>())
  state.isWriting = x.wrote(20, false)
  forgetBefore(x, size(state.versions) - 1)
  for (const one of all.items) {
    answer(x, one.question, true)
  }
}

function chooseSurvivor(x: AnyDiskWork): void {
  const { state } = x
  state.survivor = x.wrote(0, $oneOf(toSet(indices(state.versions)), '64:42'))
}

function write(x: AnyDiskWork, now: DiskContents): void {
  const { state } = x
  if (!x.asked(1, !same(now, latestContents(x)))) return // nothing has changed
  state.versions = x.wrote(
    2,
    append(state.isWriting ? take(state.versions, size(state.versions) - 1) : state.versions, now),
  )
  state.isWriting = x.wrote(3, true)
  x.arm(answers, 1000)
}

function ask(x: AnyDiskWork, question: DiskQuestion): void {
  const { state } = x
  state.questions = x.wrote(4, append(state.questions, OpenQuestion$({ question, version: size(state.versions) - 1 })))
  x.arm(answers, 1000)
}

function forgetBefore(x: AnyDiskWork, version: number): void {
  const { state } = x
  state.versions = x.wrote(5, drop(state.versions, version))
  state.questions = x.wrote(
    6,
    new List<OpenQuestion>(
      state.questions.items.map(one => alter(one, { version: Math.max(0, int(one.version - version, '117:46')) })),
    ),
  )
}

function answer(x: AnyDiskWork, question: DiskQuestion, positive: boolean): void {
  if (question.kind === 'IsSaved') {
    const { owner, number: number2 } = question
    x.emit(SaveEnded$({ kind: 'SaveEnded', owner, number: number2, stored: positive }))
  } else {
    const { request } = question
    x.emit(StoredChecked$({ kind: 'StoredChecked', request, stored: positive }))
  }
}

function latestContents({ state }: AnyDiskReading): DiskContents {
  return itemAt(state.versions, size(state.versions) - 1, '56:39')
}

function latestEpoch(x: AnyDiskReading): number {
  const it = latestContents(x).stored
  if (it !== null) return itemAt(it.current.lineage, 0, '57:71').epoch
  return 0
}

/** The epoch of the committed revision that every restart finds. */
function savedCommitted({ state }: AnyDiskReading): number {
  const it = itemAt(state.versions, 0, '59:33').commit
  if (it !== null) return it.committed.epoch
  return 0
}

const settings: Settings<AnyDiskConfig> = {
  fields: [
    { name: 'hangsAt', shape: { kind: 'set', of: { kind: 'node' } }, optional: true },
  ],
  defaults: {
    hangsAt: () => emptySet<NodeId>(),
  },
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 64, column: 30, text: 'survivor := oneOf(indices(versions))', field: 'survivor' },
  /* 1 */ { kind: 'when', file, line: 78, column: 10, text: 'now != latestContents()', reason: 'nothing has changed' },
  /* 2 */ { kind: 'assign', file, line: 79, column: 5, text: 'versions := append(if isWriting then take(versions, size(versions) - 1) else versions, now)', field: 'versions' },
  /* 3 */ { kind: 'assign', file, line: 80, column: 5, text: 'isWriting := true', field: 'isWriting' },
  /* 4 */ { kind: 'assign', file, line: 89, column: 5, text: 'questions := append(questions, OpenQuestion(question, size(versions) - 1))', field: 'questions' },
  /* 5 */ { kind: 'assign', file, line: 116, column: 5, text: 'versions := drop(versions, version)', field: 'versions' },
  /* 6 */ { kind: 'assign', file, line: 117, column: 5, text: 'questions := [one with { version: max(0, one.version - version) } for one in questions]', field: 'questions' },
  /* 7 */ { kind: 'assign', file, line: 67, column: 5, text: 'survivor := 0', field: 'survivor' },
  /* 8 */ { kind: 'assign', file, line: 68, column: 5, text: 'versions := [found]', field: 'versions' },
  /* 9 */ { kind: 'if', file, line: 72, column: 8, text: 'found.names != {}' },
  /* 10 */ { kind: 'assign', file, line: 75, column: 16, text: 'isWriting := false', field: 'isWriting' },
  /* 11 */ { kind: 'assign', file, line: 76, column: 18, text: 'isWriting := false', field: 'isWriting' },
  /* 12 */ { kind: 'when', file, line: 96, column: 10, text: 'questions != []', reason: 'nothing waits for the disk' },
  /* 13 */ { kind: 'assign', file, line: 97, column: 5, text: 'chosen := oneOf([i for i in indices(questions) where mayBeNext(questions, questions[i])])', field: 'chosen' },
  /* 14 */ { kind: 'assign', file, line: 99, column: 5, text: 'questions := take(questions, chosen) + drop(questions, chosen + 1)', field: 'questions' },
  /* 15 */ { kind: 'assign', file, line: 100, column: 5, text: 'chosen := 0', field: 'chosen' },
  /* 16 */ { kind: 'assign', file, line: 101, column: 5, text: 'isWriting := false', field: 'isWriting' },
  /* 17 */ { kind: 'if', file, line: 103, column: 8, text: 'positive' },
  /* 18 */ { kind: 'when', file, line: 107, column: 10, text: 'self not in config.hangsAt or latestEpoch() == 0', reason: 'the disk hangs' },
  /* 19 */ { kind: 'assign', file, line: 109, column: 5, text: 'questions := []', field: 'questions' },
  /* 20 */ { kind: 'assign', file, line: 110, column: 5, text: 'isWriting := false', field: 'isWriting' },
]

const rules: Rules<AnyDiskConfig, AnyDiskState> = {
  state: [
    { name: 'versions', shape: { kind: 'list', of: DiskContentsShape }, durable: true },
    { name: 'survivor', shape: { kind: 'int' }, durable: true },
    { name: 'questions', shape: { kind: 'list', of: OpenQuestionShape }, durable: false },
    { name: 'isWriting', shape: { kind: 'bool' }, durable: false },
    { name: 'chosen', shape: { kind: 'int' }, durable: false },
  ],
  fresh,
  react,
  draft: (before, write) => produce<AnyDiskState, Open<AnyDiskState>>(before, write),
}

/** Replaces `CibStore` and the runtime's saves. */
export const AnyDisk: Machine<AnyDiskConfig, AnyDiskState, {
  hears: Kill
    | ReadyToExit
    | Regular
    | Announced
    | SaveCib
    | SaveCommitState
    | SaveHome
    | SaveKeptNames
    | AwaitSave
    | CheckStored
    | AnswerDisk,
  emits: SaveEnded | StoredChecked | CibLoaded | HomeLoaded | CommitStateLoaded | KeptNamesLoaded,
  messages: KillDaemon,
}> = {
  kind: 'machine',
  name: 'AnyDisk',
  module: 'cluster/models/contracts/disk',
  hash: $hashes['cluster/models/contracts/disk.AnyDisk'],
  imports: '892d131b47fde7cf',
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [{ kind: 'record', name: 'answers', tag: true, fields: [] }],
  receives: [KillDaemonShape],
  hears: [
    KillShape,
    ReadyToExitShape,
    RegularShape,
    AnnouncedShape,
    SaveCibShape,
    SaveCommitStateShape,
    SaveHomeShape,
    SaveKeptNamesShape,
    AwaitSaveShape,
    CheckStoredShape,
    AnswerDiskShape,
  ],
  sends: [],
  emits: [
    SaveEndedShape,
    StoredCheckedShape,
    CibLoadedShape,
    HomeLoadedShape,
    CommitStateLoadedShape,
    KeptNamesLoadedShape,
  ],
  sites,
  choosesAt: 'spec/cluster/models/contracts/disk.mu:97',
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
