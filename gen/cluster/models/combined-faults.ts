// Written by `npm run gen` from spec/cluster/models/combined-faults.mu. Do not edit.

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
import { type CallFenceAgent, CallFenceAgentShape } from '../../cluster/fencer.ts'
import { type Announce, AnnounceShape, type Serving, ServingShape } from '../../cluster/messages.ts'
import { $hashes } from '../../hashes.ts'

/**
 * Checks the guarantees of `cluster/properties` on one, two (`two_node`) and three nodes, with faults and operator commands combined.
 * `cluster/models/configuration-changes` and `cluster/models/leases` derive further models from `ClusterGuarantees`.
 *
 * Models with restarts bound the number of rings, because a node that always returns before the fence device acts is fenced for ever.
 */

const file = 'spec/cluster/models/combined-faults.mu'

export interface StartupWaitConfig {}

export interface StartupWaitState {
  readonly quorate: SortedSet<NodeId>
  readonly hasWaited: boolean
  readonly armed: SortedSet<Named>
}

type StartupWaitGiven = Given<StartupWaitConfig>
type StartupWaitReading = Reading<StartupWaitConfig, StartupWaitState>
type StartupWaitWork = Work<StartupWaitConfig, StartupWaitState>

/** The state before `start`. */
function fresh(): StartupWaitState {
  return {
    quorate: emptySet<NodeId>(),
    hasWaited: false,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: StartupWaitState): Open<StartupWaitState> {
  return {
    quorate: state.quorate,
    hasWaited: state.hasWaited,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<StartupWaitWork> {
  return match<string, Reaction<StartupWaitWork>>(name)
    .with('start', () => () => {})
    .with('Serving', () => (x, { body, at }) => onServing(x, body as Serving, at))
    .with('Announce', () => (x, { body, at }) => onAnnounce(x, body as Announce, at))
    .with('Shoot', () => (x, { at }) => onCallFenceAgent(x, at))
    .otherwise(() => ignoring('not handled here'))
}

function onServing(x: StartupWaitWork, { quorate: now }: Serving, node: NodeId): void {
  const { state } = x
  state.quorate = x.wrote(
    0,
    now ? union(state.quorate, setOf<NodeId>([node])) : without(state.quorate, setOf<NodeId>([node])),
  )
}

function onAnnounce(x: StartupWaitWork, { word: msg }: Announce, node: NodeId): void {
  const { state } = x
  if (x.asked(1, msg.kind === 'Enough' && has(state.quorate, node))) {
    state.hasWaited = x.wrote(2, true)
  }
}

function onCallFenceAgent(x: StartupWaitWork, node: NodeId): void {
  const { state } = x
  x.assert(3, 'waitsWithQuorum', state.hasWaited)
}

const settings: Settings<StartupWaitConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 341, column: 5, text: 'quorate := if now then quorate + { node } else quorate - { node }', field: 'quorate' },
  /* 1 */ { kind: 'if', file, line: 344, column: 8, text: 'msg is StartupTimeout and node in quorate' },
  /* 2 */ { kind: 'assign', file, line: 344, column: 52, text: 'hasWaited := true', field: 'hasWaited' },
  /* 3 */ { kind: 'assert', file, line: 346, column: 55, text: 'hasWaited' },
]

const rules: Rules<StartupWaitConfig, StartupWaitState> = {
  state: [
    { name: 'quorate', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'hasWaited', shape: { kind: 'bool' }, durable: false },
  ],
  fresh,
  react,
  draft: (before, write) => produce<StartupWaitState, Open<StartupWaitState>>(before, write),
}

/** A starting cluster fences an absent node only after it has waited for it with quorum. */
export const StartupWait: Machine<StartupWaitConfig, StartupWaitState> = {
  kind: 'monitor',
  name: 'StartupWait',
  module: 'cluster/models/combined-faults',
  hash: $hashes['cluster/models/combined-faults.StartupWait'],
  imports: '7750faf35a5622ae',
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [],
  receives: [],
  hears: [ServingShape, AnnounceShape, CallFenceAgentShape],
  sends: [],
  emits: [],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
