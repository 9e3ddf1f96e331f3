// Written by `npm run gen` from spec/cluster/models/gate.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../../src/core/machine.ts'
import { alter, emptySet } from '../../../src/core/ops.ts'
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
import { type Rec, type SortedSet, maker } from '../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../src/core/work.ts'
import { type ActivationRefused, ActivationRefusedShape } from '../../cluster/gate.ts'
import { type Announced, AnnouncedShape, type ControllerMessage } from '../../cluster/messages.ts'
import type { Features } from '../../cluster/models/pairwise/features.ts'
import { probe } from '../../cluster/models/world.ts'
import type { AgentResult, Job } from '../../cluster/outcomes.ts'
import { $hashes } from '../../hashes.ts'
import {
  exitError,
  exitOk,
  statusDone,
  taskAsyncmon,
  taskDemote,
  taskMigrateTo,
  taskPromote,
  taskStart,
  taskStop,
} from '../../policy/ocf.ts'

/** Checks `cluster/gate` against a faulty scheduler, and the comparison of plans against a faulty replica. */

const file = 'spec/cluster/models/gate.mu'

/** One member alone records a failure of the resource on node 1. */
export type Mislead = Rec & { readonly kind: 'Mislead' }

export const MisleadShape: RecordShape = { kind: 'record', name: 'Mislead', tag: true, fields: [] }

const Features$ = maker<Features>(
  'promotion',
  'migration',
  'notification',
  'group',
  'ticket',
  'unfencing',
  'quorumPolicy',
  'onFail',
  'failureTimeout',
  'change',
  'failing',
  'everywhere',
  'slowNode',
)
const AgentResult$ = maker<AgentResult>('status', 'code', 'at', 'reason')
const OperationResult$ = maker<ControllerMessage>('kind', 'job', 'ending')
const Announced$ = maker<Announced>('kind', 'word', 'from')

export const failingStop: Features = Features$({
  promotion: 'none',
  migration: false,
  notification: false,
  group: false,
  ticket: 'none',
  unfencing: false,
  quorumPolicy: 'freeze',
  onFail: 'default',
  failureTimeout: false,
  change: 'none',
  failing: taskStop,
  everywhere: false,
  slowNode: 1,
})

export const failingDemotion: Features = Features$({
  promotion: 'score',
  migration: false,
  notification: false,
  group: false,
  ticket: 'none',
  unfencing: false,
  quorumPolicy: 'stop',
  onFail: 'default',
  failureTimeout: false,
  change: 'none',
  failing: taskDemote,
  everywhere: false,
  slowNode: 1,
})

export const failingMigration: Features = Features$({
  promotion: 'none',
  migration: true,
  notification: false,
  group: false,
  ticket: 'none',
  unfencing: false,
  quorumPolicy: 'stop',
  onFail: 'default',
  failureTimeout: false,
  change: 'none',
  failing: taskMigrateTo,
  everywhere: false,
  slowNode: 2,
})

export const opposites: Features = Features$({
  promotion: 'none',
  migration: false,
  notification: false,
  group: false,
  ticket: 'opposite',
  unfencing: false,
  quorumPolicy: 'stop',
  onFail: 'default',
  failureTimeout: false,
  change: 'none',
  failing: 'none',
  everywhere: false,
  slowNode: 1,
})

export function startWeb(): Job {
  return alter(probe, { task: taskStart, expected: exitOk })
}

export function promoteWeb(): Job {
  return alter(startWeb(), { task: taskPromote })
}

export interface RefusalsConfig {}

export interface RefusalsState {
  readonly any: boolean
  readonly armed: SortedSet<Named>
}

type RefusalsGiven = Given<RefusalsConfig>
type RefusalsReading = Reading<RefusalsConfig, RefusalsState>
type RefusalsWork = Work<RefusalsConfig, RefusalsState>

/** The state before `start`. */
function freshOfRefusals(): RefusalsState {
  return {
    any: false,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfRefusals(state: RefusalsState): Open<RefusalsState> {
  return {
    any: state.any,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfRefusals(name: string): Reaction<RefusalsWork> {
  return match<string, Reaction<RefusalsWork>>(name)
    .with('start', () => () => {})
    .with('ActivationRefused', () => (x, { at }) => onActivationRefused(x, at))
    .otherwise(() => ignoring('not handled here'))
}

function onActivationRefused(x: RefusalsWork, node: NodeId): void {
  const { state } = x
  state.any = x.wrote(0, true)
}

const settingsOfRefusals: Settings<RefusalsConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfRefusals: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 30, column: 34, text: 'any := true', field: 'any' },
]

const rulesOfRefusals: Rules<RefusalsConfig, RefusalsState> = {
  state: [
    { name: 'any', shape: { kind: 'bool' }, durable: false },
  ],
  fresh: freshOfRefusals,
  react: reactOfRefusals,
  draft: (before, write) => produce<RefusalsState, Open<RefusalsState>>(before, write),
}

export const Refusals: Machine<RefusalsConfig, RefusalsState> = {
  kind: 'monitor',
  name: 'Refusals',
  module: 'cluster/models/gate',
  hash: $hashes['cluster/models/gate.Refusals'],
  imports: 'c753bd463165fc7e',
  config: settingsOfRefusals.fields,
  phases: [],
  state: rulesOfRefusals.state,
  timers: [],
  receives: [],
  hears: [ActivationRefusedShape],
  sends: [],
  emits: [],
  sites: sitesOfRefusals,
  rules: rulesOfRefusals,
  configure: (self, given) => configure(settingsOfRefusals, self, given),
  initial: (context, kept) => firstState(rulesOfRefusals, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfRefusals, context, state, input, watch),
  quick: quickStep(rulesOfRefusals, copyOfRefusals),
}

export interface MisleaderConfig {}

export interface MisleaderState {
  readonly armed: SortedSet<Named>
}

type MisleaderGiven = Given<MisleaderConfig>
type MisleaderReading = Reading<MisleaderConfig, MisleaderState>
type MisleaderWork = Work<MisleaderConfig, MisleaderState>

/** The state before `start`. */
function freshOfMisleader(): MisleaderState {
  return {
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfMisleader(state: MisleaderState): Open<MisleaderState> {
  return {
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfMisleader(name: string): Reaction<MisleaderWork> {
  return match<string, Reaction<MisleaderWork>>(name)
    .with('start', () => () => {})
    .with('Mislead', () => x => onMislead(x))
    .otherwise(() => ignoring('not handled here'))
}

function onMislead(x: MisleaderWork): void {
  x.emit(Announced$({
    kind: 'Announced',
    word: OperationResult$({
      kind: 'Ran',
      job: alter(startWeb(), { task: taskAsyncmon }),
      ending: AgentResult$({ status: statusDone, code: exitError, at: 0, reason: '' }),
    }),
    from: 1,
  }))
}

const settingsOfMisleader: Settings<MisleaderConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfMisleader: readonly Site[] = []

const rulesOfMisleader: Rules<MisleaderConfig, MisleaderState> = {
  state: [],
  fresh: freshOfMisleader,
  react: reactOfMisleader,
  draft: (before, write) => produce<MisleaderState, Open<MisleaderState>>(before, write),
}

export const Misleader: Machine<MisleaderConfig, MisleaderState, {
  hears: Mislead,
  emits: Announced,
  messages: never,
}> = {
  kind: 'machine',
  name: 'Misleader',
  module: 'cluster/models/gate',
  hash: $hashes['cluster/models/gate.Misleader'],
  imports: 'c753bd463165fc7e',
  config: settingsOfMisleader.fields,
  phases: [],
  state: rulesOfMisleader.state,
  timers: [],
  receives: [],
  hears: [MisleadShape],
  sends: [],
  emits: [AnnouncedShape],
  sites: sitesOfMisleader,
  rules: rulesOfMisleader,
  configure: (self, given) => configure(settingsOfMisleader, self, given),
  initial: (context, kept) => firstState(rulesOfMisleader, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfMisleader, context, state, input, watch),
  quick: quickStep(rulesOfMisleader, copyOfMisleader),
}
