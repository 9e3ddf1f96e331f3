// Written by `npm run gen` from spec/examples/two-phase.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../src/core/machine.ts'
import { emptySet, union } from '../../src/core/ops.ts'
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
import { type Rec, type SortedSet, maker, same, setOf } from '../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../src/core/work.ts'
import { $hashes } from '../hashes.ts'

/**
 * Two-phase commit as in "Consensus on Transaction Commit" (Gray and Lamport) and in TLA+'s and Stateright's examples:
 * messages are never taken away. The counts are the same in those tools.
 */

const file = 'spec/examples/two-phase.mu'

export type Prepared = Rec & { readonly kind: 'Prepared' }

export type Commit = Rec & { readonly kind: 'Commit' }

export type Abort = Rec & { readonly kind: 'Abort' }

/** Inputs from the environment: the manager may decide, and a resource may prepare or abort by itself. */
export type DecideCommit = Rec & { readonly kind: 'DecideCommit' }

export type DecideAbort = Rec & { readonly kind: 'DecideAbort' }

export type Prepare = Rec & { readonly kind: 'Prepare' }

export type GiveUp = Rec & { readonly kind: 'GiveUp' }

export const PreparedShape: RecordShape = { kind: 'record', name: 'Prepared', tag: true, fields: [] }

export const CommitShape: RecordShape = { kind: 'record', name: 'Commit', tag: true, fields: [] }

export const AbortShape: RecordShape = { kind: 'record', name: 'Abort', tag: true, fields: [] }

export const DecideCommitShape: RecordShape = { kind: 'record', name: 'DecideCommit', tag: true, fields: [] }

export const DecideAbortShape: RecordShape = { kind: 'record', name: 'DecideAbort', tag: true, fields: [] }

export const PrepareShape: RecordShape = { kind: 'record', name: 'Prepare', tag: true, fields: [] }

export const GiveUpShape: RecordShape = { kind: 'record', name: 'GiveUp', tag: true, fields: [] }

const Commit$ = maker<Commit>('kind')
const Abort$ = maker<Abort>('kind')
const Prepared$ = maker<Prepared>('kind')

export type ManagerPhase = 'Deciding' | 'Decided' | 'CalledOff'

export interface ManagerConfig {
  readonly resources: SortedSet<NodeId>
}

export interface ManagerState {
  readonly phase: ManagerPhase
  readonly prepared: SortedSet<NodeId>
  readonly armed: SortedSet<Named>
}

type ManagerGiven = Given<ManagerConfig>
type ManagerReading = Reading<ManagerConfig, ManagerState>
type ManagerWork = Work<ManagerConfig, ManagerState>

/** The state before `start`. */
function freshOfManager(): ManagerState {
  return {
    phase: 'Deciding',
    prepared: emptySet<NodeId>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfManager(state: ManagerState): Open<ManagerState> {
  return {
    phase: state.phase,
    prepared: state.prepared,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfManager(name: string, phase: ManagerPhase): Reaction<ManagerWork> {
  return match<string, Reaction<ManagerWork>>(name)
    .with('start', () => () => {})
    .with('Prepared', () => match<ManagerPhase, Reaction<ManagerWork>>(phase)
      .with('Deciding', () => (x, { from }) => onPrepared(x, from))
      .with('Decided', 'CalledOff', () => ignoring('the decision has been made'))
      .exhaustive())
    .with('DecideCommit', () => match<ManagerPhase, Reaction<ManagerWork>>(phase)
      .with('Deciding', () => x => onDecideCommit(x))
      .with('Decided', 'CalledOff', () => ignoring('the decision has been made'))
      .exhaustive())
    .with('DecideAbort', () => match<ManagerPhase, Reaction<ManagerWork>>(phase)
      .with('Deciding', () => x => onDecideAbort(x))
      .with('Decided', 'CalledOff', () => ignoring('the decision has been made'))
      .exhaustive())
    .otherwise(() => ignoring('not handled here'))
}

function onPrepared(x: ManagerWork, resource: NodeId): void {
  const { state } = x
  state.prepared = x.wrote(0, union(state.prepared, setOf<NodeId>([resource])))
}

function onDecideCommit(x: ManagerWork): void {
  const { config, state } = x
  if (!x.asked(1, same(state.prepared, config.resources))) return x.refuse(1) // not all have prepared
  x.become(2, 'Decided')
  x.send(Commit$({ kind: 'Commit' }), config.resources)
}

function onDecideAbort(x: ManagerWork): void {
  const { config } = x
  x.become(3, 'CalledOff')
  x.send(Abort$({ kind: 'Abort' }), config.resources)
}

const settingsOfManager: Settings<ManagerConfig> = {
  fields: [
    { name: 'resources', shape: { kind: 'set', of: { kind: 'node' } }, optional: false },
  ],
  defaults: {},
  requires: [],
}

const sitesOfManager: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 22, column: 43, text: 'prepared := prepared + { resource }', field: 'prepared' },
  /* 1 */ { kind: 'when', file, line: 26, column: 10, text: 'prepared == config.resources', reason: 'not all have prepared' },
  /* 2 */ { kind: 'assign', file, line: 27, column: 5, text: 'become Decided', field: 'phase' },
  /* 3 */ { kind: 'assign', file, line: 31, column: 5, text: 'become CalledOff', field: 'phase' },
]

const rulesOfManager: Rules<ManagerConfig, ManagerState> = {
  state: [
    { name: 'prepared', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
  ],
  fresh: freshOfManager,
  react: reactOfManager,
  draft: (before, write) => produce<ManagerState, Open<ManagerState>>(before, write),
}

export const Manager: Machine<ManagerConfig, ManagerState, {
  hears: DecideCommit | DecideAbort,
  emits: never,
  messages: Prepared | Commit | Abort,
}> = {
  kind: 'machine',
  name: 'Manager',
  module: 'examples/two-phase',
  hash: $hashes['examples/two-phase.Manager'],
  config: settingsOfManager.fields,
  phases: ['Deciding', 'Decided', 'CalledOff'],
  state: rulesOfManager.state,
  timers: [],
  receives: [PreparedShape],
  hears: [DecideCommitShape, DecideAbortShape],
  sends: [CommitShape, AbortShape],
  emits: [],
  sites: sitesOfManager,
  rules: rulesOfManager,
  configure: (self, given) => configure(settingsOfManager, self, given),
  initial: (context, kept) => firstState(rulesOfManager, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfManager, context, state, input, watch),
  quick: quickStep(rulesOfManager, copyOfManager),
}

export type ResourcePhase = 'Working' | 'Ready' | 'Committed' | 'Aborted'

export interface ResourceConfig {
  readonly manager: NodeId
}

export interface ResourceState {
  readonly phase: ResourcePhase
  readonly armed: SortedSet<Named>
}

type ResourceGiven = Given<ResourceConfig>
type ResourceReading = Reading<ResourceConfig, ResourceState>
type ResourceWork = Work<ResourceConfig, ResourceState>

/** The state before `start`. */
function freshOfResource(): ResourceState {
  return {
    phase: 'Working',
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfResource(state: ResourceState): Open<ResourceState> {
  return {
    phase: state.phase,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfResource(name: string, phase: ResourcePhase): Reaction<ResourceWork> {
  return match<string, Reaction<ResourceWork>>(name)
    .with('start', () => () => {})
    .with('Prepare', () => match<ResourcePhase, Reaction<ResourceWork>>(phase)
      .with('Working', () => x => onPrepare(x))
      .with('Ready', 'Committed', 'Aborted', () => ignoring('no longer working'))
      .exhaustive())
    .with('GiveUp', () => match<ResourcePhase, Reaction<ResourceWork>>(phase)
      .with('Working', () => x => onGiveUp(x))
      .with('Ready', 'Committed', 'Aborted', () => ignoring('no longer working'))
      .exhaustive())
    .with('Commit', () => x => onCommit(x))
    .with('Abort', () => x => onAbort(x))
    .otherwise(() => ignoring('not handled here'))
}

function onPrepare(x: ResourceWork): void {
  const { config } = x
  x.become(0, 'Ready')
  x.send(Prepared$({ kind: 'Prepared' }), config.manager)
}

function onGiveUp(x: ResourceWork): void {
  x.become(1, 'Aborted')
}

function onCommit(x: ResourceWork): void {
  x.become(2, 'Committed')
}

function onAbort(x: ResourceWork): void {
  x.become(3, 'Aborted')
}

const settingsOfResource: Settings<ResourceConfig> = {
  fields: [
    { name: 'manager', shape: { kind: 'node' }, optional: false },
  ],
  defaults: {},
  requires: [],
}

const sitesOfResource: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 44, column: 5, text: 'become Ready', field: 'phase' },
  /* 1 */ { kind: 'assign', file, line: 47, column: 26, text: 'become Aborted', field: 'phase' },
  /* 2 */ { kind: 'assign', file, line: 49, column: 15, text: 'become Committed', field: 'phase' },
  /* 3 */ { kind: 'assign', file, line: 50, column: 14, text: 'become Aborted', field: 'phase' },
]

const rulesOfResource: Rules<ResourceConfig, ResourceState> = {
  state: [],
  fresh: freshOfResource,
  react: reactOfResource,
  draft: (before, write) => produce<ResourceState, Open<ResourceState>>(before, write),
}

export const Resource: Machine<ResourceConfig, ResourceState, {
  hears: Prepare | GiveUp,
  emits: never,
  messages: Commit | Abort | Prepared,
}> = {
  kind: 'machine',
  name: 'Resource',
  module: 'examples/two-phase',
  hash: $hashes['examples/two-phase.Resource'],
  config: settingsOfResource.fields,
  phases: ['Working', 'Ready', 'Committed', 'Aborted'],
  state: rulesOfResource.state,
  timers: [],
  receives: [CommitShape, AbortShape],
  hears: [PrepareShape, GiveUpShape],
  sends: [PreparedShape],
  emits: [],
  sites: sitesOfResource,
  rules: rulesOfResource,
  configure: (self, given) => configure(settingsOfResource, self, given),
  initial: (context, kept) => firstState(rulesOfResource, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfResource, context, state, input, watch),
  quick: quickStep(rulesOfResource, copyOfResource),
}
