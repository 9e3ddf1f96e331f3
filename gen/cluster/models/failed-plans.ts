// Written by `npm run gen` from spec/cluster/models/failed-plans.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, Site } from '../../../src/core/machine.ts'
import { alter, append, emptySet, size } from '../../../src/core/ops.ts'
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
  type AbandonPlan,
  AbandonPlanShape,
  type PlanDelayed,
  PlanDelayedShape,
} from '../../cluster/controller/overdue-plans.ts'
import {
  type Announce,
  AnnounceShape,
  type Cluster,
  ClusterShape,
  type Reconfigured,
  ReconfiguredShape,
  type Synchronized,
  SynchronizedShape,
} from '../../cluster/messages.ts'
import { type ChangeCib, ChangeCibShape, type CibChange } from '../../cluster/models/editor.ts'
import { $hashes } from '../../hashes.ts'
import type { Constraint, Location, Ticket } from '../../policy/cib.ts'
import { promoted, unknown_ } from '../../policy/state.ts'
import type { Rule } from '../../policy/values.ts'

/** A planner that fails, on all members or on one (`cluster/controller/failed-plans`). */

const file = 'spec/cluster/models/failed-plans.mu'
const { int, itemAt } = partialOps(file)

/** An operator makes the CIB `unplannable`, or undoes that. */
export type ToggleCib = Rec & { readonly kind: 'ToggleCib' }

/** This member's copy alone becomes `unplannable`, until the next change of the CIB. */
export type SpoilCopy = Rec & { readonly kind: 'SpoilCopy' }

export const ToggleCibShape: RecordShape = { kind: 'record', name: 'ToggleCib', tag: true, fields: [] }

export const SpoilCopyShape: RecordShape = { kind: 'record', name: 'SpoilCopy', tag: true, fields: [] }

const Known$ = maker<Rule>('kind', 'holds')
const Location$ = maker<Location>('name', 'resource', 'role', 'rule', 'score', 'attribute', 'discovery')
const RscLocation$ = maker<Constraint>('kind', '_1')
const Ticket$ = maker<Ticket>('ticket', 'resource', 'role', 'loss')
const RscTicket$ = maker<Constraint>('kind', '_1')
const Reconfigured$ = maker<Reconfigured>('kind', 'cluster', 'changed')
const Whole$ = maker<CibChange>('kind', 'cluster', 'changed')
const ChangeCib$ = maker<ChangeCib>('kind', 'id', 'change')
const PlanDelayed$ = maker<PlanDelayed>('kind', 'waited', 'vacating', 'afterHalt')

/** A location for a resource that does not exist is a runtime error in the scheduler. */
export function unplannable(given2: Cluster): Cluster {
  let given3: Cluster = given2
  const location = Location$({
    name: 'l',
    resource: 99,
    role: unknown_,
    rule: Known$({ kind: 'Known', holds: true }),
    score: 1,
    attribute: null,
    discovery: 'always',
  })
  given3 = alter(given3, {
    cib: alter(given3.cib, {
      constraints: append(given3.cib.constraints, RscLocation$({ kind: 'Places', _1: location })),
    }),
  })
  return given3
}

export function demotingAtLoss(given2: Cluster): Cluster {
  let given3: Cluster = given2
  given3 = alter(given3, {
    cib: alter(given3.cib, {
      constraints: append(
        given3.cib.constraints,
        RscTicket$({ kind: 'Needs', _1: Ticket$({ ticket: 'shop', resource: 0, role: promoted, loss: 'demote' }) }),
      ),
    }),
  })
  return given3
}

export interface SpoilerConfig {}

export interface SpoilerState {
  readonly original: List<Cluster>
  readonly toggles: number
  readonly isSpoilt: boolean
  readonly armed: SortedSet<Named>
}

type SpoilerGiven = Given<SpoilerConfig>
type SpoilerReading = Reading<SpoilerConfig, SpoilerState>
type SpoilerWork = Work<SpoilerConfig, SpoilerState>

/** The state before `start`. */
function freshOfSpoiler(): SpoilerState {
  return {
    original: List.of<Cluster>(),
    toggles: 0,
    isSpoilt: false,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfSpoiler(state: SpoilerState): Open<SpoilerState> {
  return {
    original: state.original,
    toggles: state.toggles,
    isSpoilt: state.isSpoilt,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfSpoiler(name: string): Reaction<SpoilerWork> {
  return match<string, Reaction<SpoilerWork>>(name)
    .with('start', () => () => {})
    .with('Synchronized', () => (x, { body }) => onSynchronized(x, body as Synchronized))
    .with('ToggleCib', () => x => onToggleCib(x))
    .with('SpoilCopy', () => x => onSpoilCopy(x))
    .otherwise(() => ignoring('not handled here'))
}

function onSynchronized(x: SpoilerWork, { cluster }: Synchronized): void {
  const { state } = x
  if (x.asked(0, size(state.original) === 0)) {
    state.original = x.wrote(1, List.of<Cluster>(cluster))
  }
  if (x.asked(2, state.isSpoilt)) {
    x.emit(Reconfigured$({ kind: 'Reconfigured', cluster: unplannable(cluster), changed: emptySet<string>() }))
  }
}

function onToggleCib(x: SpoilerWork): void {
  const { state } = x
  if (!x.asked(3, size(state.original) !== 0)) return x.refuse(3) // the daemon has no CIB yet
  state.toggles = x.wrote(4, int(state.toggles + 1, '53:16'))
  const next = state.toggles === 1 && !state.isSpoilt
    ? unplannable(itemAt(state.original, 0, '54:66'))
    : itemAt(state.original, 0, '54:84')
  state.isSpoilt = x.wrote(5, false)
  x.emit(ChangeCib$({
    kind: 'ChangeCib',
    id: int(-10 - state.toggles, '56:24'),
    change: Whole$({ kind: 'Whole', cluster: next, changed: emptySet<string>() }),
  }))
}

function onSpoilCopy(x: SpoilerWork): void {
  const { state } = x
  if (!x.asked(6, state.toggles === 0)) return x.refuse(6) // the operator has acted already
  state.isSpoilt = x.wrote(7, true)
  x.emit(Reconfigured$({
    kind: 'Reconfigured',
    cluster: unplannable(itemAt(state.original, 0, '61:44')),
    changed: emptySet<string>(),
  }))
}

const settingsOfSpoiler: Settings<SpoilerConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfSpoiler: readonly Site[] = [
  /* 0 */ { kind: 'if', file, line: 48, column: 8, text: 'original == []' },
  /* 1 */ { kind: 'assign', file, line: 48, column: 25, text: 'original := [cluster]', field: 'original' },
  /* 2 */ { kind: 'if', file, line: 49, column: 8, text: 'isSpoilt' },
  /* 3 */ { kind: 'when', file, line: 52, column: 10, text: 'original != []', reason: 'the daemon has no CIB yet' },
  /* 4 */ { kind: 'assign', file, line: 53, column: 5, text: 'toggles := toggles + 1', field: 'toggles' },
  /* 5 */ { kind: 'assign', file, line: 55, column: 5, text: 'isSpoilt := false', field: 'isSpoilt' },
  /* 6 */ { kind: 'when', file, line: 59, column: 10, text: 'toggles == 0', reason: 'the operator has acted already' },
  /* 7 */ { kind: 'assign', file, line: 60, column: 5, text: 'isSpoilt := true', field: 'isSpoilt' },
]

const rulesOfSpoiler: Rules<SpoilerConfig, SpoilerState> = {
  state: [
    { name: 'original', shape: { kind: 'list', of: ClusterShape }, durable: false },
    { name: 'toggles', shape: { kind: 'int' }, durable: false },
    { name: 'isSpoilt', shape: { kind: 'bool' }, durable: false },
  ],
  fresh: freshOfSpoiler,
  react: reactOfSpoiler,
  draft: (before, write) => produce<SpoilerState, Open<SpoilerState>>(before, write),
}

export const Spoiler: Machine<SpoilerConfig, SpoilerState, {
  hears: Synchronized | ToggleCib | SpoilCopy,
  emits: Reconfigured | ChangeCib,
  messages: never,
}> = {
  kind: 'machine',
  name: 'Spoiler',
  module: 'cluster/models/failed-plans',
  hash: $hashes['cluster/models/failed-plans.Spoiler'],
  imports: '7192f73f7fd5d90c',
  config: settingsOfSpoiler.fields,
  phases: [],
  state: rulesOfSpoiler.state,
  timers: [],
  receives: [],
  hears: [SynchronizedShape, ToggleCibShape, SpoilCopyShape],
  sends: [],
  emits: [ReconfiguredShape, ChangeCibShape],
  sites: sitesOfSpoiler,
  rules: rulesOfSpoiler,
  configure: (self, given) => configure(settingsOfSpoiler, self, given),
  initial: (context, kept) => firstState(rulesOfSpoiler, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfSpoiler, context, state, input, watch),
  quick: quickStep(rulesOfSpoiler, copyOfSpoiler),
}

export interface RepeaterConfig {}

export interface RepeaterState {
  readonly abandonments: number
  readonly hasResumed: boolean
  readonly armed: SortedSet<Named>
}

type RepeaterGiven = Given<RepeaterConfig>
type RepeaterReading = Reading<RepeaterConfig, RepeaterState>
type RepeaterWork = Work<RepeaterConfig, RepeaterState>

/** The state before `start`. */
function freshOfRepeater(): RepeaterState {
  return {
    abandonments: 0,
    hasResumed: false,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfRepeater(state: RepeaterState): Open<RepeaterState> {
  return {
    abandonments: state.abandonments,
    hasResumed: state.hasResumed,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfRepeater(name: string): Reaction<RepeaterWork> {
  return match<string, Reaction<RepeaterWork>>(name)
    .with('start', () => () => {})
    .with('AbandonPlan', () => x => onAbandonPlan(x))
    .with('Announce', () => (x, { body }) => onAnnounce(x, body as Announce))
    .otherwise(() => ignoring('not handled here'))
}

function onAbandonPlan(x: RepeaterWork): void {
  const { state } = x
  state.abandonments = x.wrote(0, int(state.abandonments + 1, '137:21'))
  if (x.asked(1, state.abandonments === 1)) {
    x.emit(PlanDelayed$({ kind: 'PlanDelayed', waited: 0, vacating: true, afterHalt: false }))
  }
}

function onAnnounce(x: RepeaterWork, { word: msg }: Announce): void {
  const { state } = x
  if (x.asked(2, msg.kind === 'CanPlan')) {
    state.hasResumed = x.wrote(3, true)
  }
}

const settingsOfRepeater: Settings<RepeaterConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfRepeater: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 137, column: 5, text: 'abandonments := abandonments + 1', field: 'abandonments' },
  /* 1 */ { kind: 'if', file, line: 138, column: 8, text: 'abandonments == 1' },
  /* 2 */ { kind: 'if', file, line: 141, column: 8, text: 'msg is CanPlan' },
  /* 3 */ { kind: 'assign', file, line: 141, column: 25, text: 'hasResumed := true', field: 'hasResumed' },
]

const rulesOfRepeater: Rules<RepeaterConfig, RepeaterState> = {
  state: [
    { name: 'abandonments', shape: { kind: 'int' }, durable: false },
    { name: 'hasResumed', shape: { kind: 'bool' }, durable: false },
  ],
  fresh: freshOfRepeater,
  react: reactOfRepeater,
  draft: (before, write) => produce<RepeaterState, Open<RepeaterState>>(before, write),
}

/**
 * A runtime that repeats a step after an abandoned plan, and finds that this step has ended the pause and wants a plan again.
 */
export const Repeater: Machine<RepeaterConfig, RepeaterState, {
  hears: AbandonPlan | Announce,
  emits: PlanDelayed,
  messages: never,
}> = {
  kind: 'machine',
  name: 'Repeater',
  module: 'cluster/models/failed-plans',
  hash: $hashes['cluster/models/failed-plans.Repeater'],
  imports: '7192f73f7fd5d90c',
  config: settingsOfRepeater.fields,
  phases: [],
  state: rulesOfRepeater.state,
  timers: [],
  receives: [],
  hears: [AbandonPlanShape, AnnounceShape],
  sends: [],
  emits: [PlanDelayedShape],
  sites: sitesOfRepeater,
  rules: rulesOfRepeater,
  configure: (self, given) => configure(settingsOfRepeater, self, given),
  initial: (context, kept) => firstState(rulesOfRepeater, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfRepeater, context, state, input, watch),
  quick: quickStep(rulesOfRepeater, copyOfRepeater),
}
