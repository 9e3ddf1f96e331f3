// Written by `npm run gen` from spec/votequorum/models/conf-uncounted.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../../src/core/machine.ts'
import { emptySet } from '../../../src/core/ops.ts'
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
import type { SortedSet } from '../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../src/core/work.ts'
import { $hashes } from '../../hashes.ts'
import { type Regular, RegularShape } from '../../totem/types.ts'

/**
 * The model for a corosync.conf without a quorum provider. corosync starts, counts no votes, and treats every partition as quorate.
 * `muster check FILE.conf` shows this with two nodes of the file.
 */

const file = 'spec/votequorum/models/conf-uncounted.mu'

export interface UncountedConfig {}

export interface UncountedState {
  readonly current: SortedSet<NodeId>
  readonly quorate: boolean
  readonly armed: SortedSet<Named>
}

type UncountedGiven = Given<UncountedConfig>
type UncountedReading = Reading<UncountedConfig, UncountedState>
type UncountedWork = Work<UncountedConfig, UncountedState>

/** The state before `start`. */
function fresh(): UncountedState {
  return {
    current: emptySet<NodeId>(),
    quorate: false,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: UncountedState): Open<UncountedState> {
  return {
    current: state.current,
    quorate: state.quorate,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<UncountedWork> {
  return match<string, Reaction<UncountedWork>>(name)
    .with('start', () => x => onStart(x))
    .with('Regular', () => (x, { body }) => onRegular(x, body as Regular))
    .otherwise(() => ignoring('not handled here'))
}

function onStart(x: UncountedWork): void {
  const { state } = x
  state.quorate = x.wrote(0, true)
}

function onRegular(x: UncountedWork, { members: view }: Regular): void {
  const { state } = x
  state.current = x.wrote(1, view)
}

const settings: Settings<UncountedConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 12, column: 14, text: 'quorate := true', field: 'quorate' },
  /* 1 */ { kind: 'assign', file, line: 13, column: 31, text: 'current := view', field: 'current' },
]

const rules: Rules<UncountedConfig, UncountedState> = {
  state: [
    { name: 'current', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'quorate', shape: { kind: 'bool' }, durable: false },
  ],
  fresh,
  react,
  draft: (before, write) => produce<UncountedState, Open<UncountedState>>(before, write),
}

/** Corosync's quorum service by itself. */
export const Uncounted: Machine<UncountedConfig, UncountedState, { hears: Regular, emits: never, messages: never }> = {
  kind: 'machine',
  name: 'Uncounted',
  module: 'votequorum/models/conf-uncounted',
  hash: $hashes['votequorum/models/conf-uncounted.Uncounted'],
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [],
  receives: [],
  hears: [RegularShape],
  sends: [],
  emits: [],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
