// Written by `npm run gen` from spec/cluster/models/returns.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../../src/core/machine.ts'
import { emptySet, has, union, without } from '../../../src/core/ops.ts'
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
import { type SortedSet, setOf } from '../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../src/core/work.ts'
import { type CallFenceAgent, CallFenceAgentShape, type FencingOver, FencingOverShape } from '../../cluster/fencer.ts'
import { type PoweredOn, PoweredOnShape } from '../../cluster/properties.ts'
import { $hashes } from '../../hashes.ts'

/** Nodes that return after their fencing, with what they have stored before it. */

const file = 'spec/cluster/models/returns.mu'

export interface FencedOnceConfig {}

export interface FencedOnceState {
  readonly fenced: SortedSet<NodeId>
  readonly armed: SortedSet<Named>
}

type FencedOnceGiven = Given<FencedOnceConfig>
type FencedOnceReading = Reading<FencedOnceConfig, FencedOnceState>
type FencedOnceWork = Work<FencedOnceConfig, FencedOnceState>

/** The state before `start`. */
function fresh(): FencedOnceState {
  return {
    fenced: emptySet<NodeId>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: FencedOnceState): Open<FencedOnceState> {
  return {
    fenced: state.fenced,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<FencedOnceWork> {
  return match<string, Reaction<FencedOnceWork>>(name)
    .with('start', () => () => {})
    .with('FencingOver', () => (x, { body, at }) => onFencingOver(x, body as FencingOver, at))
    .with('PoweredOn', () => (x, { body, at }) => onPoweredOn(x, body as PoweredOn, at))
    .with('Shoot', () => (x, { body, at }) => onCallFenceAgent(x, body as CallFenceAgent, at))
    .otherwise(() => ignoring('not handled here'))
}

function onFencingOver(x: FencedOnceWork, { node: target, done: done2 }: FencingOver, node: NodeId): void {
  const { state } = x
  if (x.asked(0, done2)) {
    state.fenced = x.wrote(1, union(state.fenced, setOf<NodeId>([target])))
  }
}

function onPoweredOn(x: FencedOnceWork, { machine }: PoweredOn, node: NodeId): void {
  const { state } = x
  state.fenced = x.wrote(2, without(state.fenced, setOf<NodeId>([machine])))
}

function onCallFenceAgent(x: FencedOnceWork, { node: target, action }: CallFenceAgent, node: NodeId): void {
  const { state } = x
  x.assert(3, 'oneFencingPerLoss', action !== 'reboot' || !has(state.fenced, target))
}

const settings: Settings<FencedOnceConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'if', file, line: 15, column: 8, text: 'done' },
  /* 1 */ { kind: 'assign', file, line: 15, column: 15, text: 'fenced := fenced + { target }', field: 'fenced' },
  /* 2 */ { kind: 'assign', file, line: 17, column: 35, text: 'fenced := fenced - { machine }', field: 'fenced' },
  /* 3 */ { kind: 'assert', file, line: 19, column: 31, text: 'action != "reboot" or target not in fenced' },
]

const rules: Rules<FencedOnceConfig, FencedOnceState> = {
  state: [
    { name: 'fenced', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
  ],
  fresh,
  react,
  draft: (before, write) => produce<FencedOnceState, Open<FencedOnceState>>(before, write),
}

/** A machine that has been fenced, and has not booted since, is not fenced again. */
export const FencedOnce: Machine<FencedOnceConfig, FencedOnceState> = {
  kind: 'monitor',
  name: 'FencedOnce',
  module: 'cluster/models/returns',
  hash: $hashes['cluster/models/returns.FencedOnce'],
  imports: '46084b3483c922af',
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [],
  receives: [],
  hears: [FencingOverShape, PoweredOnShape, CallFenceAgentShape],
  sends: [],
  emits: [],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
