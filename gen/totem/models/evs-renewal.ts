// Written by `npm run gen` from spec/totem/models/evs-renewal.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, Site } from '../../../src/core/machine.ts'
import { emptySet } from '../../../src/core/ops.ts'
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
import { type Rec, type SortedSet, maker } from '../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../src/core/work.ts'
import { $hashes } from '../../hashes.ts'
import { type Say, SayShape } from '../../totem/models/evs-order.ts'

/**
 * A ring is renewed before its counters overflow. The counters are tiny here, so every ring begins near their limit.
 */

const file = 'spec/totem/models/evs-renewal.mu'
const { range } = partialOps(file)

/** Input from the environment: this node multicasts more messages than a ring can number. */
export type Flood = Rec & { readonly kind: 'Flood' }

export const FloodShape: RecordShape = { kind: 'record', name: 'Flood', tag: true, fields: [] }

const Say$ = maker<Say>('kind')

export interface FlooderConfig {}

export interface FlooderState {
  readonly armed: SortedSet<Named>
}

type FlooderGiven = Given<FlooderConfig>
type FlooderReading = Reading<FlooderConfig, FlooderState>
type FlooderWork = Work<FlooderConfig, FlooderState>

/** The state before `start`. */
function fresh(): FlooderState {
  return {
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: FlooderState): Open<FlooderState> {
  return {
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<FlooderWork> {
  return match<string, Reaction<FlooderWork>>(name)
    .with('start', () => () => {})
    .with('Flood', () => x => onFlood(x))
    .otherwise(() => ignoring('not handled here'))
}

function onFlood(x: FlooderWork): void {
  for (const _ of range(1, 30, '41:14').items) {
    x.emit(Say$({ kind: 'Say' }))
  }
}

const settings: Settings<FlooderConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sites: readonly Site[] = []

const rules: Rules<FlooderConfig, FlooderState> = {
  state: [],
  fresh,
  react,
  draft: (before, write) => produce<FlooderState, Open<FlooderState>>(before, write),
}

export const Flooder: Machine<FlooderConfig, FlooderState, { hears: Flood, emits: Say, messages: never }> = {
  kind: 'machine',
  name: 'Flooder',
  module: 'totem/models/evs-renewal',
  hash: $hashes['totem/models/evs-renewal.Flooder'],
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [],
  receives: [],
  hears: [FloodShape],
  sends: [],
  emits: [SayShape],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
