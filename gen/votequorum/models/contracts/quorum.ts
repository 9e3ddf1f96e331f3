// Written by `npm run gen` from spec/votequorum/models/contracts/quorum.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../../../src/core/machine.ts'
import { dropKeys, emptyMap, emptySet, get, has, put, union, without } from '../../../../src/core/ops.ts'
import { quickStep } from '../../../../src/core/quick.ts'
import {
  type Reaction,
  type Rules,
  type Settings,
  configure,
  firstState,
  ignoring,
  takeStep,
} from '../../../../src/core/reduce.ts'
import { type SortedMap, type SortedSet, setOf } from '../../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../../src/core/work.ts'
import { $hashes } from '../../../hashes.ts'
import {
  type NodeListChanged,
  NodeListChangedShape,
  type QuorumChanged,
  QuorumChangedShape,
} from '../../../votequorum/messages.ts'

/**
 * Votequorum with its deployed settings, on one to four members, against the contract of quorum.
 *
 * The contract: each ring gets a verdict before its synchronisation ends, and none earlier. Afterwards the verdict may change at any
 * time, at each member on its own. `RoomPort` plays that on `Revote`, and `TotemRevotes` (cluster/models/ring-refinement) compares the two.
 */

const file = 'spec/votequorum/models/contracts/quorum.mu'

export interface QuorumContractConfig {}

export interface QuorumContractState {
  readonly undecided: SortedSet<NodeId>
  readonly verdicts: SortedMap<NodeId, boolean>
  readonly armed: SortedSet<Named>
}

type QuorumContractGiven = Given<QuorumContractConfig>
type QuorumContractReading = Reading<QuorumContractConfig, QuorumContractState>
type QuorumContractWork = Work<QuorumContractConfig, QuorumContractState>

/** The state before `start`. */
function fresh(): QuorumContractState {
  return {
    undecided: emptySet<NodeId>(),
    verdicts: emptyMap<NodeId, boolean>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: QuorumContractState): Open<QuorumContractState> {
  return {
    undecided: state.undecided,
    verdicts: state.verdicts,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<QuorumContractWork> {
  return match<string, Reaction<QuorumContractWork>>(name)
    .with('start', () => () => {})
    .with('NodeListChanged', () => (x, { at }) => onNodeListChanged(x, at))
    .with('QuorumChanged', () => (x, { body, at }) => onQuorumChanged(x, body as QuorumChanged, at))
    .with('crash', () => (x, { at }) => onCrash(x, at))
    .otherwise(() => ignoring('not handled here'))
}

function onNodeListChanged(x: QuorumContractWork, node: NodeId): void {
  const { state } = x
  state.undecided = x.wrote(0, union(state.undecided, setOf<NodeId>([node])))
}

function onQuorumChanged(x: QuorumContractWork, { quorate }: QuorumChanged, node: NodeId): void {
  const { state } = x
  x.assert(1, 'oneVerdictPerChange', has(state.undecided, node) || get(state.verdicts, node) !== quorate)
  state.undecided = x.wrote(2, without(state.undecided, setOf<NodeId>([node])))
  state.verdicts = x.wrote(3, put(state.verdicts, node, quorate))
}

function onCrash(x: QuorumContractWork, node: NodeId): void {
  const { state } = x
  state.undecided = x.wrote(4, without(state.undecided, setOf<NodeId>([node])))
  state.verdicts = x.wrote(5, dropKeys(state.verdicts, setOf<NodeId>([node])))
}

const settings: Settings<QuorumContractConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 16, column: 32, text: 'undecided := undecided + { node }', field: 'undecided' },
  /* 1 */ { kind: 'assert', file, line: 18, column: 33, text: 'node in undecided or get(verdicts, node) != Some(quorate)' },
  /* 2 */ { kind: 'assign', file, line: 19, column: 5, text: 'undecided := undecided - { node }', field: 'undecided' },
  /* 3 */ { kind: 'assign', file, line: 20, column: 5, text: 'verdicts[node] := quorate', field: 'verdicts' },
  /* 4 */ { kind: 'assign', file, line: 23, column: 5, text: 'undecided := undecided - { node }', field: 'undecided' },
  /* 5 */ { kind: 'assign', file, line: 24, column: 5, text: 'verdicts := verdicts - { node }', field: 'verdicts' },
]

const rules: Rules<QuorumContractConfig, QuorumContractState> = {
  state: [
    { name: 'undecided', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'verdicts', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'bool' } }, durable: false },
  ],
  fresh,
  react,
  draft: (before, write) => produce<QuorumContractState, Open<QuorumContractState>>(before, write),
}

export const QuorumContract: Machine<QuorumContractConfig, QuorumContractState> = {
  kind: 'monitor',
  name: 'QuorumContract',
  module: 'votequorum/models/contracts/quorum',
  hash: $hashes['votequorum/models/contracts/quorum.QuorumContract'],
  imports: 'b745a409a903abae',
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [],
  receives: [],
  hears: [NodeListChangedShape, QuorumChangedShape, { kind: 'record', name: 'crash', tag: true, fields: [] }],
  sends: [],
  emits: [],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
