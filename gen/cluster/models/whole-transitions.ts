// Written by `npm run gen` from spec/cluster/models/whole-transitions.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../../src/core/machine.ts'
import { dropKeys, emptySet, union, without } from '../../../src/core/ops.ts'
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
import { type SortedSet, maker, setOf } from '../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../src/core/work.ts'
import { type RoleChange, RoleChangeShape, changesRole } from '../../cluster/dry-runs.ts'
import { type Execute, ExecuteShape, type Planned, PlannedShape } from '../../cluster/messages.ts'
import type { Features } from '../../cluster/models/pairwise/features.ts'
import { type Disturbed, DisturbedShape } from '../../cluster/models/pairwise/world.ts'
import { stepsIn } from '../../cluster/steps.ts'
import { $hashes } from '../../hashes.ts'

/**
 * Without a fault or a command, a transition runs to its end, even if another one has to follow. A plan that is made halfway differs
 * from the dry run: a resource that has stopped for a restart has lost its stickiness, and may move.
 */

const file = 'spec/cluster/models/whole-transitions.mu'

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
const RoleChange$ = maker<RoleChange>('node', 'resource', 'task')

export const demoting: Features = Features$({
  promotion: 'score',
  migration: false,
  notification: true,
  group: false,
  ticket: 'none',
  unfencing: false,
  quorumPolicy: 'stop',
  onFail: 'default',
  failureTimeout: false,
  change: 'reload',
  failing: 'none',
  everywhere: false,
  slowNode: 1,
})

export const migrating: Features = Features$({
  promotion: 'none',
  migration: true,
  notification: false,
  group: true,
  ticket: 'none',
  unfencing: false,
  quorumPolicy: 'stop',
  onFail: 'default',
  failureTimeout: false,
  change: 'reload',
  failing: 'none',
  everywhere: false,
  slowNode: 1,
})

export interface WholeTransitionsConfig {}

export interface WholeTransitionsState {
  /** The actions that each node has planned for itself since the last errand, and has not begun. */
  readonly outstanding: SortedSet<RoleChange>
  readonly armed: SortedSet<Named>
}

type WholeTransitionsGiven = Given<WholeTransitionsConfig>
type WholeTransitionsReading = Reading<WholeTransitionsConfig, WholeTransitionsState>
type WholeTransitionsWork = Work<WholeTransitionsConfig, WholeTransitionsState>

/** The state before `start`. */
function fresh(): WholeTransitionsState {
  return {
    outstanding: emptySet<RoleChange>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: WholeTransitionsState): Open<WholeTransitionsState> {
  return {
    outstanding: state.outstanding,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<WholeTransitionsWork> {
  return match<string, Reaction<WholeTransitionsWork>>(name)
    .with('start', () => () => {})
    .with('Disturbed', () => (x, { at }) => onDisturbed(x, at))
    .with('Planned', () => (x, { body, at }) => onPlanned(x, body as Planned, at))
    .with('Execute', () => (x, { body, at }) => onExecute(x, body as Execute, at))
    .otherwise(() => ignoring('not handled here'))
}

function onDisturbed(x: WholeTransitionsWork, node: NodeId): void {
  const { state } = x
  state.outstanding = x.wrote(0, emptySet<RoleChange>())
}

function onPlanned(x: WholeTransitionsWork, { transition, host, deferred }: Planned, node: NodeId): void {
  const { state } = x
  x.assert(1, 'runsToItsEnd', !state.outstanding.items.some(action => action.node === node))
  for (const s of dropKeys(stepsIn(transition), deferred).values) {
    const it = s.deed
    matched: {
      if (it.kind === 'Runs') {
        const { host: h, job } = it
        if (x.asked(2, h === host && changesRole(job.task))) {
          state.outstanding = x.wrote(
            3,
            union(state.outstanding, setOf<RoleChange>([RoleChange$({ node, resource: job.name, task: job.task })])),
          )
          break matched
        }
      }
      {
        break matched
      }
    }
  }
}

function onExecute(x: WholeTransitionsWork, { job }: Execute, node: NodeId): void {
  const { state } = x
  state.outstanding = x.wrote(
    4,
    without(state.outstanding, setOf<RoleChange>([RoleChange$({ node, resource: job.name, task: job.task })])),
  )
}

const settings: Settings<WholeTransitionsConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 16, column: 26, text: 'outstanding := {}', field: 'outstanding' },
  /* 1 */ { kind: 'assert', file, line: 18, column: 26, text: 'no action in outstanding: action.node == node' },
  /* 2 */ { kind: 'where', file, line: 20, column: 48, text: 'h == host and changesRole(job.task)' },
  /* 3 */ { kind: 'assign', file, line: 21, column: 9, text: 'outstanding := outstanding + { RoleChange(node: node, resource: job.name, task: job.task) }', field: 'outstanding' },
  /* 4 */ { kind: 'assign', file, line: 26, column: 5, text: 'outstanding := outstanding - { RoleChange(node: node, resource: job.name, task: job.task) }', field: 'outstanding' },
]

const rules: Rules<WholeTransitionsConfig, WholeTransitionsState> = {
  state: [
    { name: 'outstanding', shape: { kind: 'set', of: RoleChangeShape }, durable: false },
  ],
  fresh,
  react,
  draft: (before, write) => produce<WholeTransitionsState, Open<WholeTransitionsState>>(before, write),
}

export const WholeTransitions: Machine<WholeTransitionsConfig, WholeTransitionsState> = {
  kind: 'monitor',
  name: 'WholeTransitions',
  module: 'cluster/models/whole-transitions',
  hash: $hashes['cluster/models/whole-transitions.WholeTransitions'],
  imports: '48958ea72d04f556',
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [],
  receives: [],
  hears: [DisturbedShape, PlannedShape, ExecuteShape],
  sends: [],
  emits: [],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
