// Written by `npm run gen` from spec/groups/models/view-filter-operations.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../../src/core/machine.ts'
import { emptySet, without } from '../../../src/core/ops.ts'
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
import { type Rec, type SortedSet, maker, setOf } from '../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../src/core/work.ts'
import {
  type NodesDown,
  NodesDownShape,
  type RingInstalled,
  RingInstalledShape,
} from '../../groups/view-filter-messages.ts'
import { $hashes } from '../../hashes.ts'

/**
 * What operators and applications do to the virtual-synchrony filter: they restart all nodes, fence a node, and open further groups.
 */

const file = 'spec/groups/models/view-filter-operations.mu'

/** The fence device begins to work. */
export type Shoot = Rec & { readonly kind: 'Shoot' }

export const ShootShape: RecordShape = { kind: 'record', name: 'Shoot', tag: true, fields: [] }

const step$ = maker<Named>('kind')
const NodesDown$ = maker<NodesDown>('kind', 'nodes')

export type ShooterPhase = 'Idle' | 'Shooting' | 'Shot' | 'Reported'

export interface ShooterConfig {
  readonly all: SortedSet<NodeId>
}

export interface ShooterState {
  readonly phase: ShooterPhase
  readonly armed: SortedSet<Named>
}

type ShooterGiven = Given<ShooterConfig>
type ShooterReading = Reading<ShooterConfig, ShooterState>
type ShooterWork = Work<ShooterConfig, ShooterState>

const step: Named = step$({ kind: 'step' })

/** The state before `start`. */
function fresh(): ShooterState {
  return {
    phase: 'Idle',
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: ShooterState): Open<ShooterState> {
  return {
    phase: state.phase,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string, phase: ShooterPhase): Reaction<ShooterWork> {
  return match<string, Reaction<ShooterWork>>(name)
    .with('start', () => () => {})
    .with('Shoot', () => match<ShooterPhase, Reaction<ShooterWork>>(phase)
      .with('Idle', () => x => onShoot(x))
      .with('Shooting', 'Shot', 'Reported', () => ignoring('it is not the next step'))
      .exhaustive())
    .with('step', () => match<ShooterPhase, Reaction<ShooterWork>>(phase)
      .with('Shooting', () => x => onStepInShooting(x))
      .with('Shot', () => x => onStepInShot(x))
      .with('Idle', 'Reported', () => ignoring('it is not the next step'))
      .exhaustive())
    .with('RingInstalled', () => x => onRingInstalled(x))
    .otherwise(() => ignoring('not handled here'))
}

function onShoot(x: ShooterWork): void {
  x.become(0, 'Shooting')
  x.arm(step, 1000)
}

function onStepInShooting(x: ShooterWork): void {
  x.become(1, 'Shot')
  x.arm(step, 1000)
}

function onStepInShot(x: ShooterWork): void {
  const { config, self } = x
  x.become(2, 'Reported')
  x.emit(NodesDown$({ kind: 'NodesDown', nodes: without(config.all, setOf<NodeId>([self])) }))
}

function onRingInstalled(x: ShooterWork): void {
  x.become(3, 'Idle')
  x.cancel(step)
}

const settings: Settings<ShooterConfig> = {
  fields: [
    { name: 'all', shape: { kind: 'set', of: { kind: 'node' } }, optional: false },
  ],
  defaults: {},
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 36, column: 5, text: 'become Shooting', field: 'phase' },
  /* 1 */ { kind: 'assign', file, line: 40, column: 5, text: 'become Shot', field: 'phase' },
  /* 2 */ { kind: 'assign', file, line: 44, column: 5, text: 'become Reported', field: 'phase' },
  /* 3 */ { kind: 'assign', file, line: 48, column: 5, text: 'become Idle', field: 'phase' },
]

const rules: Rules<ShooterConfig, ShooterState> = {
  state: [],
  fresh,
  react,
  draft: (before, write) => produce<ShooterState, Open<ShooterState>>(before, write),
}

/** Reports a fencing some time after the device has worked. A new ring withdraws the attempt. */
export const Shooter: Machine<ShooterConfig, ShooterState, {
  hears: Shoot | RingInstalled,
  emits: NodesDown,
  messages: never,
}> = {
  kind: 'machine',
  name: 'Shooter',
  module: 'groups/models/view-filter-operations',
  hash: $hashes['groups/models/view-filter-operations.Shooter'],
  imports: '4ed7f911778df992',
  config: settings.fields,
  phases: ['Idle', 'Shooting', 'Shot', 'Reported'],
  state: rules.state,
  timers: [{ kind: 'record', name: 'step', tag: true, fields: [] }],
  receives: [],
  hears: [ShootShape, RingInstalledShape],
  sends: [],
  emits: [NodesDownShape],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
