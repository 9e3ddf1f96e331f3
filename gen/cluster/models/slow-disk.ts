// Written by `npm run gen` from spec/cluster/models/slow-disk.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, Site } from '../../../src/core/machine.ts'
import { append, emptySet, size } from '../../../src/core/ops.ts'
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
import { List, type Rec, type SortedSet, maker } from '../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../src/core/work.ts'
import {
  type CibLoaded,
  CibLoadedShape,
  type SaveCib,
  SaveCibShape,
  type Stored,
  StoredShape,
} from '../../cluster/replication.ts'
import {
  type CommitStateLoaded,
  CommitStateLoadedShape,
  type SaveCommitState,
  SaveCommitStateShape,
} from '../../cluster/replication/commits.ts'
import {
  type CheckStored,
  CheckStoredShape,
  type RequestKey,
  RequestKeyShape,
  type StoredChecked,
  StoredCheckedShape,
} from '../../cluster/replication/storage.ts'
import { type CommitState, CommitStateShape } from '../../cluster/revisions.ts'
import { $hashes } from '../../hashes.ts'
import { type AwaitSave, AwaitSaveShape, type SaveEnded, SaveEndedShape } from '../../totem/saves.ts'

/**
 * Changes of the configuration on disks whose saves end late, fail, or are cut short (see `cluster/replication/slow-saves`).
 */

const file = 'spec/cluster/models/slow-disk.mu'
const { itemAt } = partialOps(file)

export type EndSave = Rec & { readonly kind: 'EndSave'; readonly succeeds: boolean }

export const EndSaveShape: RecordShape = {
  kind: 'record',
  name: 'EndSave',
  tag: true,
  fields: [{ name: 'succeeds', shape: { kind: 'bool' } }],
}

const CibLoaded$ = maker<CibLoaded>('kind', 'stored')
const CommitStateLoaded$ = maker<CommitStateLoaded>('kind', 'commit')
const SaveEnded$ = maker<SaveEnded>('kind', 'owner', 'number', 'stored')
const StoredChecked$ = maker<StoredChecked>('kind', 'request', 'stored')

export interface LateDiskConfig {}

export interface LateDiskState {
  readonly savedCib: Stored | null
  readonly savedCommit: CommitState | null
  readonly newCib: Stored | null
  readonly newCommit: CommitState | null
  readonly awaited: List<AwaitSave>
  readonly checks: List<RequestKey>
  readonly armed: SortedSet<Named>
}

type LateDiskGiven = Given<LateDiskConfig>
type LateDiskReading = Reading<LateDiskConfig, LateDiskState>
type LateDiskWork = Work<LateDiskConfig, LateDiskState>

/** The state before `start`. */
function fresh(): LateDiskState {
  return {
    savedCib: null,
    savedCommit: null,
    newCib: null,
    newCommit: null,
    awaited: List.of<AwaitSave>(),
    checks: List.of<RequestKey>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: LateDiskState): Open<LateDiskState> {
  return {
    savedCib: state.savedCib,
    savedCommit: state.savedCommit,
    newCib: state.newCib,
    newCommit: state.newCommit,
    awaited: state.awaited,
    checks: state.checks,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<LateDiskWork> {
  return match<string, Reaction<LateDiskWork>>(name)
    .with('start', () => x => onStart(x))
    .with('SaveCib', () => (x, { body }) => onSaveCib(x, body as SaveCib))
    .with('SaveCommitState', () => (x, { body }) => onSaveCommitState(x, body as SaveCommitState))
    .with('AwaitSave', () => (x, { body }) => onAwaitSave(x, body as AwaitSave))
    .with('CheckStored', () => (x, { body }) => onCheckStored(x, body as CheckStored))
    .with('EndSave', () => (x, { body }) => onEndSave(x, body as EndSave))
    .otherwise(() => ignoring('not handled here'))
}

function onStart(x: LateDiskWork): void {
  const { state } = x
  state.newCib = x.wrote(5, state.savedCib)
  state.newCommit = x.wrote(6, state.savedCommit)
  x.emit(CibLoaded$({ kind: 'CibLoaded', stored: state.savedCib }))
  const commit = state.savedCommit
  if (commit !== null) {
    x.emit(CommitStateLoaded$({ kind: 'CommitStateLoaded', commit }))
  } else {}
}

function onSaveCib(x: LateDiskWork, { stored }: SaveCib): void {
  const { state } = x
  state.newCib = x.wrote(7, stored)
}

function onSaveCommitState(x: LateDiskWork, { commit }: SaveCommitState): void {
  const { state } = x
  state.newCommit = x.wrote(8, commit)
}

function onAwaitSave(x: LateDiskWork, question: AwaitSave): void {
  const { state } = x
  state.awaited = x.wrote(9, append(state.awaited, question))
  const it = state.newCib
  matched: {
    if (it !== null) {
      if (x.asked(10, itemAt(it.current.lineage, 0, '39:31').epoch === 0)) {
        endSave(x, true)
        break matched
      }
    }
    {
      break matched
    }
  }
}

function onCheckStored(x: LateDiskWork, { request }: CheckStored): void {
  const { state } = x
  state.checks = x.wrote(11, append(state.checks, request))
}

function onEndSave(x: LateDiskWork, { succeeds }: EndSave): void {
  const { state } = x
  // nothing waits for a save
  if (!x.asked(12, size(state.awaited) !== 0 || size(state.checks) !== 0)) return x.refuse(12)
  endSave(x, succeeds)
}

function endSave(x: LateDiskWork, succeeds: boolean): void {
  const { state } = x
  if (x.asked(0, succeeds)) {
    state.savedCib = x.wrote(1, state.newCib)
    state.savedCommit = x.wrote(2, state.newCommit)
  }
  for (const one of state.awaited.items) {
    x.emit(SaveEnded$({ kind: 'SaveEnded', owner: one.owner, number: one.number, stored: succeeds }))
  }
  for (const request of state.checks.items) {
    x.emit(StoredChecked$({ kind: 'StoredChecked', request, stored: succeeds }))
  }
  state.awaited = x.wrote(3, List.of<AwaitSave>())
  state.checks = x.wrote(4, List.of<RequestKey>())
}

function savedEpoch({ state }: LateDiskReading): number {
  const it = state.savedCib
  if (it !== null) return itemAt(it.current.lineage, 0, '25:55').epoch
  return 0
}

function savedCommitted({ state }: LateDiskReading): number {
  const it = state.savedCommit
  if (it !== null) return it.committed.epoch
  return 0
}

const settings: Settings<LateDiskConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'if', file, line: 47, column: 8, text: 'succeeds' },
  /* 1 */ { kind: 'assign', file, line: 48, column: 7, text: 'savedCib := newCib', field: 'savedCib' },
  /* 2 */ { kind: 'assign', file, line: 49, column: 7, text: 'savedCommit := newCommit', field: 'savedCommit' },
  /* 3 */ { kind: 'assign', file, line: 53, column: 5, text: 'awaited := []', field: 'awaited' },
  /* 4 */ { kind: 'assign', file, line: 54, column: 5, text: 'checks := []', field: 'checks' },
  /* 5 */ { kind: 'assign', file, line: 29, column: 5, text: 'newCib := savedCib', field: 'newCib' },
  /* 6 */ { kind: 'assign', file, line: 30, column: 5, text: 'newCommit := savedCommit', field: 'newCommit' },
  /* 7 */ { kind: 'assign', file, line: 34, column: 24, text: 'newCib := Some(stored)', field: 'newCib' },
  /* 8 */ { kind: 'assign', file, line: 35, column: 32, text: 'newCommit := Some(commit)', field: 'newCommit' },
  /* 9 */ { kind: 'assign', file, line: 37, column: 5, text: 'awaited := append(awaited, question)', field: 'awaited' },
  /* 10 */ { kind: 'where', file, line: 39, column: 31, text: 'it.current.lineage[0].epoch == 0' },
  /* 11 */ { kind: 'assign', file, line: 41, column: 29, text: 'checks := append(checks, request)', field: 'checks' },
  /* 12 */ { kind: 'when', file, line: 43, column: 10, text: 'awaited != [] or checks != []', reason: 'nothing waits for a save' },
]

const rules: Rules<LateDiskConfig, LateDiskState> = {
  state: [
    { name: 'savedCib', shape: { kind: 'option', of: StoredShape }, durable: true },
    { name: 'savedCommit', shape: { kind: 'option', of: CommitStateShape }, durable: true },
    { name: 'newCib', shape: { kind: 'option', of: StoredShape }, durable: false },
    { name: 'newCommit', shape: { kind: 'option', of: CommitStateShape }, durable: false },
    { name: 'awaited', shape: { kind: 'list', of: AwaitSaveShape }, durable: false },
    { name: 'checks', shape: { kind: 'list', of: RequestKeyShape }, durable: false },
  ],
  fresh,
  react,
  draft: (before, write) => produce<LateDiskState, Open<LateDiskState>>(before, write),
}

/**
 * Stands in for `CibStore` and the runtime's saves. Unlike the contract `AnyDisk`, it answers all open questions alike.
 */
export const LateDisk: Machine<LateDiskConfig, LateDiskState, {
  hears: SaveCib | SaveCommitState | AwaitSave | CheckStored | EndSave,
  emits: SaveEnded | StoredChecked | CibLoaded | CommitStateLoaded,
  messages: never,
}> = {
  kind: 'machine',
  name: 'LateDisk',
  module: 'cluster/models/slow-disk',
  hash: $hashes['cluster/models/slow-disk.LateDisk'],
  imports: '8c73679b5eb56b40',
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [],
  receives: [],
  hears: [SaveCibShape, SaveCommitStateShape, AwaitSaveShape, CheckStoredShape, EndSaveShape],
  sends: [],
  emits: [SaveEndedShape, StoredCheckedShape, CibLoadedShape, CommitStateLoadedShape],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
