// Written by `npm run gen` from spec/cluster/models/full-disk.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../../src/core/machine.ts'
import { emptySet, has } from '../../../src/core/ops.ts'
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
import { List, type Rec, type SortedSet, maker, same } from '../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../src/core/work.ts'
import { type CibLoaded, CibLoadedShape, type SaveCib, SaveCibShape } from '../../cluster/replication.ts'
import {
  type CheckSpace,
  CheckSpaceShape,
  type CheckStored,
  CheckStoredShape,
  type DiskChanged,
  DiskChangedShape,
  type SpaceChecked,
  SpaceCheckedShape,
  type StoredChecked,
  StoredCheckedShape,
} from '../../cluster/replication/storage.ts'
import { $hashes } from '../../hashes.ts'

/**
 * An edit that is too large for the reserve of a member whose disk is full, on a ring of protocol 10 (see
 * `cluster/older-protocols/space-checks`).
 */

const file = 'spec/cluster/models/full-disk.mu'

export type Fill = Rec & { readonly kind: 'Fill' }

export const FillShape: RecordShape = { kind: 'record', name: 'Fill', tag: true, fields: [] }

const CibLoaded$ = maker<CibLoaded>('kind', 'stored')
const DiskChanged$ = maker<DiskChanged>('kind', 'full', 'failing', 'slow')
const SpaceChecked$ = maker<SpaceChecked>('kind', 'request', 'enough')
const StoredChecked$ = maker<StoredChecked>('kind', 'request', 'stored')

export interface SmallDiskConfig {
  readonly fullAtStart: SortedSet<NodeId>
}

export interface SmallDiskState {
  readonly isFull: boolean
  /** The nodes that made the edits of the configuration on disk. */
  readonly storedAuthors: List<NodeId>
  /** The current configuration is only in memory. */
  readonly behind: boolean
  readonly armed: SortedSet<Named>
}

type SmallDiskGiven = Given<SmallDiskConfig>
type SmallDiskReading = Reading<SmallDiskConfig, SmallDiskState>
type SmallDiskWork = Work<SmallDiskConfig, SmallDiskState>

/** The state before `start`. */
function fresh({ config, self }: SmallDiskGiven): SmallDiskState {
  return {
    isFull: has(config.fullAtStart, self),
    storedAuthors: List.of<NodeId>(),
    behind: false,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: SmallDiskState): Open<SmallDiskState> {
  return {
    isFull: state.isFull,
    storedAuthors: state.storedAuthors,
    behind: state.behind,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<SmallDiskWork> {
  return match<string, Reaction<SmallDiskWork>>(name)
    .with('start', () => x => onStart(x))
    .with('Fill', () => x => onFill(x))
    .with('SaveCib', () => (x, { body }) => onSaveCib(x, body as SaveCib))
    .with('CheckSpace', () => (x, { body }) => onCheckSpace(x, body as CheckSpace))
    .with('CheckStored', () => (x, { body }) => onCheckStored(x, body as CheckStored))
    .otherwise(() => ignoring('not handled here'))
}

function onStart(x: SmallDiskWork): void {
  x.emit(CibLoaded$({ kind: 'CibLoaded', stored: null }))
}

function onFill(x: SmallDiskWork): void {
  const { state } = x
  state.isFull = x.wrote(0, true)
  x.emit(DiskChanged$({ kind: 'DiskChanged', full: true, failing: false, slow: false }))
}

function onSaveCib(x: SmallDiskWork, { stored }: SaveCib): void {
  const { state } = x
  const now = new List<NodeId>(stored.current.edits.history.items.map(e => e.origin))
  state.behind = x.wrote(1, state.isFull && !same(now, state.storedAuthors))
  if (x.asked(2, !state.behind)) {
    state.storedAuthors = x.wrote(3, now)
  }
}

function onCheckSpace(x: SmallDiskWork, { request }: CheckSpace): void {
  const { state } = x
  x.emit(SpaceChecked$({ kind: 'SpaceChecked', request, enough: !state.isFull }))
}

function onCheckStored(x: SmallDiskWork, { request }: CheckStored): void {
  const { state } = x
  x.emit(StoredChecked$({ kind: 'StoredChecked', request, stored: !state.behind }))
}

const settings: Settings<SmallDiskConfig> = {
  fields: [
    { name: 'fullAtStart', shape: { kind: 'set', of: { kind: 'node' } }, optional: true },
  ],
  defaults: {
    fullAtStart: () => emptySet<NodeId>(),
  },
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 27, column: 5, text: 'isFull := true', field: 'isFull' },
  /* 1 */ { kind: 'assign', file, line: 32, column: 5, text: 'behind := isFull and now != storedAuthors', field: 'behind' },
  /* 2 */ { kind: 'if', file, line: 33, column: 8, text: 'not behind' },
  /* 3 */ { kind: 'assign', file, line: 33, column: 21, text: 'storedAuthors := now', field: 'storedAuthors' },
]

const rules: Rules<SmallDiskConfig, SmallDiskState> = {
  state: [
    { name: 'isFull', shape: { kind: 'bool' }, durable: false },
    { name: 'storedAuthors', shape: { kind: 'list', of: { kind: 'node' } }, durable: false },
    { name: 'behind', shape: { kind: 'bool' }, durable: false },
  ],
  fresh,
  react,
  draft: (before, write) => produce<SmallDiskState, Open<SmallDiskState>>(before, write),
}

/**
 * Stands in for `CibStore` and the runtime's store. When it is full, it has no space for a further edit. Unlike the contract
 * `AnyDisk`, it answers at once.
 */
export const SmallDisk: Machine<SmallDiskConfig, SmallDiskState, {
  hears: Fill | SaveCib | CheckSpace | CheckStored,
  emits: CibLoaded | DiskChanged | SpaceChecked | StoredChecked,
  messages: never,
}> = {
  kind: 'machine',
  name: 'SmallDisk',
  module: 'cluster/models/full-disk',
  hash: $hashes['cluster/models/full-disk.SmallDisk'],
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [],
  receives: [],
  hears: [FillShape, SaveCibShape, CheckSpaceShape, CheckStoredShape],
  sends: [],
  emits: [CibLoadedShape, DiskChangedShape, SpaceCheckedShape, StoredCheckedShape],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
