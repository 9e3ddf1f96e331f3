// Written by `npm run gen` from spec/examples/transaction-commit.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../src/core/machine.ts'
import { among, emptySet, put } from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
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
import type { EnumShape, RecordShape } from '../../src/core/shape.ts'
import { type Rec, type SortedMap, type SortedSet, mapOf, setOf } from '../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../src/core/work.ts'
import { $hashes } from '../hashes.ts'

/**
 * Transaction commit, the problem that two-phase commit solves, as in "Consensus on Transaction Commit" (Gray and Lamport).
 */

const file = 'spec/examples/transaction-commit.mu'
const { valueAt } = partialOps(file)

export type Outcome = 'Undecided' | 'Willing' | 'Done' | 'Undone'

export type Consent = Rec & { readonly kind: 'Consent'; readonly resource: NodeId }

export type Decide = Rec & { readonly kind: 'Decide'; readonly resource: NodeId; readonly commits: boolean }

export const OutcomeShape: EnumShape = {
  kind: 'enum',
  name: 'Outcome',
  cases: [
    { name: 'Undecided', fields: [] },
    { name: 'Willing', fields: [] },
    { name: 'Done', fields: [] },
    { name: 'Undone', fields: [] },
  ],
}

export const ConsentShape: RecordShape = {
  kind: 'record',
  name: 'Consent',
  tag: true,
  fields: [{ name: 'resource', shape: { kind: 'node' } }],
}

export const DecideShape: RecordShape = {
  kind: 'record',
  name: 'Decide',
  tag: true,
  fields: [{ name: 'resource', shape: { kind: 'node' } }, { name: 'commits', shape: { kind: 'bool' } }],
}

const Outcome$Undecided$Willing = setOf<Outcome>(['Undecided', 'Willing'])
const Outcome$Willing$Done = setOf<Outcome>(['Willing', 'Done'])

export interface TransactionConfig {
  readonly resources: SortedSet<NodeId>
}

export interface TransactionState {
  readonly outcomes: SortedMap<NodeId, Outcome>
  readonly armed: SortedSet<Named>
}

type TransactionGiven = Given<TransactionConfig>
type TransactionReading = Reading<TransactionConfig, TransactionState>
type TransactionWork = Work<TransactionConfig, TransactionState>

/** The state before `start`. */
function fresh({ config }: TransactionGiven): TransactionState {
  return {
    outcomes: mapOf<NodeId, Outcome>(config.resources.items.map(r => [r, 'Undecided'] as const)),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: TransactionState): Open<TransactionState> {
  return {
    outcomes: state.outcomes,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<TransactionWork> {
  return match<string, Reaction<TransactionWork>>(name)
    .with('start', () => () => {})
    .with('Consent', () => (x, { body }) => onConsent(x, body as Consent))
    .with('Decide', () => (x, { body }) => onDecide(x, body as Decide))
    .otherwise(() => ignoring('not handled here'))
}

function onConsent(x: TransactionWork, { resource }: Consent): void {
  const { state } = x
  // no longer working
  if (!x.asked(0, valueAt(state.outcomes, resource, '19:10') === 'Undecided')) return x.refuse(0)
  state.outcomes = x.wrote(1, put(state.outcomes, resource, 'Willing'))
}

function onDecide(x: TransactionWork, { resource, commits }: Decide): void {
  const { state } = x
  // it has decided
  if (!x.asked(
    2,
    among<Outcome>(valueAt(state.outcomes, resource, '23:10'), 'Undecided', 'Willing'),
  )) return x.refuse(2)
  if (x.asked(3, commits)) {
    // not all have prepared
    if (!x.asked(
      4,
      state.outcomes.values.every(outcome => among<Outcome>(outcome, 'Willing', 'Done')),
    )) return x.refuse(4)
    state.outcomes = x.wrote(5, put(state.outcomes, resource, 'Done'))
  } else {
    // another has committed
    if (!x.asked(6, !state.outcomes.values.some(outcome2 => outcome2 === 'Done'))) return x.refuse(6)
    state.outcomes = x.wrote(7, put(state.outcomes, resource, 'Undone'))
  }
}

const settings: Settings<TransactionConfig> = {
  fields: [
    { name: 'resources', shape: { kind: 'set', of: { kind: 'node' } }, optional: false },
  ],
  defaults: {},
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'when', file, line: 19, column: 10, text: 'outcomes[resource] == Undecided', reason: 'no longer working' },
  /* 1 */ { kind: 'assign', file, line: 20, column: 5, text: 'outcomes[resource] := Willing', field: 'outcomes' },
  /* 2 */ { kind: 'when', file, line: 23, column: 10, text: 'outcomes[resource] in { Undecided, Willing }', reason: 'it has decided' },
  /* 3 */ { kind: 'if', file, line: 24, column: 8, text: 'commits' },
  /* 4 */ { kind: 'when', file, line: 25, column: 12, text: 'forall r, outcome in outcomes: outcome in { Willing, Done }', reason: 'not all have prepared' },
  /* 5 */ { kind: 'assign', file, line: 26, column: 7, text: 'outcomes[resource] := Done', field: 'outcomes' },
  /* 6 */ { kind: 'when', file, line: 28, column: 12, text: 'no r, outcome in outcomes: outcome == Done', reason: 'another has committed' },
  /* 7 */ { kind: 'assign', file, line: 29, column: 7, text: 'outcomes[resource] := Undone', field: 'outcomes' },
]

const rules: Rules<TransactionConfig, TransactionState> = {
  state: [
    { name: 'outcomes', shape: { kind: 'map', key: { kind: 'node' }, of: OutcomeShape }, durable: false },
  ],
  fresh,
  react,
  draft: (before, write) => produce<TransactionState, Open<TransactionState>>(before, write),
}

/** Sees all resources at once, and needs no messages. */
export const Transaction: Machine<TransactionConfig, TransactionState, {
  hears: Consent | Decide,
  emits: never,
  messages: never,
}> = {
  kind: 'machine',
  name: 'Transaction',
  module: 'examples/transaction-commit',
  hash: $hashes['examples/transaction-commit.Transaction'],
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [],
  receives: [],
  hears: [ConsentShape, DecideShape],
  sends: [],
  emits: [],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
