// Written by `npm run gen` from spec/examples/snapshot.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../src/core/machine.ts'
import { emptySet, has, size, without } from '../../src/core/ops.ts'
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
import type { RecordShape } from '../../src/core/shape.ts'
import { type Rec, type SortedSet, maker, setOf } from '../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../src/core/work.ts'
import { $hashes } from '../hashes.ts'

/**
 * Distributed snapshots (Chandy and Lamport, 1985). Banks pay each other coins over FIFO channels, and any bank may start a snapshot.
 * The recorded balances and channel contents add up to all the money, although payments never pause.
 */

const file = 'spec/examples/snapshot.mu'
const { int } = partialOps(file)

export type Coin = Rec & { readonly kind: 'Coin' }

export type Marker = Rec & { readonly kind: 'Marker' }

/** Inputs from the environment. */
export type Pay = Rec & { readonly kind: 'Pay'; readonly payee: NodeId }

export type TakeSnapshot = Rec & { readonly kind: 'TakeSnapshot' }

export const CoinShape: RecordShape = { kind: 'record', name: 'Coin', tag: true, fields: [] }

export const MarkerShape: RecordShape = { kind: 'record', name: 'Marker', tag: true, fields: [] }

export const PayShape: RecordShape = {
  kind: 'record',
  name: 'Pay',
  tag: true,
  fields: [{ name: 'payee', shape: { kind: 'node' } }],
}

export const TakeSnapshotShape: RecordShape = { kind: 'record', name: 'TakeSnapshot', tag: true, fields: [] }

const Coin$ = maker<Coin>('kind')
const Marker$ = maker<Marker>('kind')

export interface BankConfig {
  readonly banks: SortedSet<NodeId>
}

export interface BankState {
  readonly coins: number
  readonly recorded: number | null
  /** The incoming channels whose marker has not come yet, and the coins that were recorded on all channels. */
  readonly recording: SortedSet<NodeId>
  readonly inTransit: number
  readonly armed: SortedSet<Named>
}

type BankGiven = Given<BankConfig>
type BankReading = Reading<BankConfig, BankState>
type BankWork = Work<BankConfig, BankState>

/** The state before `start`. */
function fresh(): BankState {
  return {
    coins: 1,
    recorded: null,
    recording: emptySet<NodeId>(),
    inTransit: 0,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: BankState): Open<BankState> {
  return {
    coins: state.coins,
    recorded: state.recorded,
    recording: state.recording,
    inTransit: state.inTransit,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<BankWork> {
  return match<string, Reaction<BankWork>>(name)
    .with('start', () => () => {})
    .with('Pay', () => (x, { body }) => onPay(x, body as Pay))
    .with('Coin', () => (x, { from }) => onCoin(x, from))
    .with('TakeSnapshot', () => x => onTakeSnapshot(x))
    .with('Marker', () => (x, { from }) => onMarker(x, from))
    .otherwise(() => ignoring('not handled here'))
}

function onPay(x: BankWork, { payee }: Pay): void {
  const { self, state } = x
  if (!x.asked(2, state.coins > 0 && payee !== self)) return x.refuse(2) // nothing to pay
  state.coins = x.wrote(3, int(state.coins - 1, '33:14'))
  x.send(Coin$({ kind: 'Coin' }), payee)
}

function onCoin(x: BankWork, payer: NodeId): void {
  const { state } = x
  state.coins = x.wrote(4, int(state.coins + 1, '37:14'))
  if (x.asked(5, has(state.recording, payer))) {
    state.inTransit = x.wrote(6, int(state.inTransit + 1, '38:42'))
  }
}

function onTakeSnapshot(x: BankWork): void {
  const { state } = x
  if (!x.asked(7, state.recorded === null)) return x.refuse(7) // it has recorded its state
  record(x)
}

function onMarker(x: BankWork, peer: NodeId): void {
  const { state } = x
  if (x.asked(8, state.recorded === null)) {
    record(x)
  }
  state.recording = x.wrote(9, without(state.recording, setOf<NodeId>([peer])))
}

function record(x: BankWork): void {
  const { config, self, state } = x
  state.recorded = x.wrote(0, state.coins)
  state.recording = x.wrote(1, without(config.banks, setOf<NodeId>([self])))
  x.send(Marker$({ kind: 'Marker' }), state.recording)
}

function finished({ state }: BankReading): boolean {
  return state.recorded !== null && size(state.recording) === 0
}

function counted({ state }: BankReading): number {
  return int((state.recorded ?? 0) + state.inTransit, '23:23')
}

const settings: Settings<BankConfig> = {
  fields: [
    { name: 'banks', shape: { kind: 'set', of: { kind: 'node' } }, optional: false },
  ],
  defaults: {},
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 26, column: 5, text: 'recorded := Some(coins)', field: 'recorded' },
  /* 1 */ { kind: 'assign', file, line: 27, column: 5, text: 'recording := config.banks - { self }', field: 'recording' },
  /* 2 */ { kind: 'when', file, line: 32, column: 10, text: 'coins > 0 and payee != self', reason: 'nothing to pay' },
  /* 3 */ { kind: 'assign', file, line: 33, column: 5, text: 'coins := coins - 1', field: 'coins' },
  /* 4 */ { kind: 'assign', file, line: 37, column: 5, text: 'coins := coins + 1', field: 'coins' },
  /* 5 */ { kind: 'if', file, line: 38, column: 8, text: 'payer in recording' },
  /* 6 */ { kind: 'assign', file, line: 38, column: 29, text: 'inTransit := inTransit + 1', field: 'inTransit' },
  /* 7 */ { kind: 'when', file, line: 41, column: 10, text: 'recorded == None', reason: 'it has recorded its state' },
  /* 8 */ { kind: 'if', file, line: 45, column: 8, text: 'recorded == None' },
  /* 9 */ { kind: 'assign', file, line: 46, column: 5, text: 'recording := recording - { peer }', field: 'recording' },
]

const rules: Rules<BankConfig, BankState> = {
  state: [
    { name: 'coins', shape: { kind: 'int' }, durable: false },
    { name: 'recorded', shape: { kind: 'option', of: { kind: 'int' } }, durable: false },
    { name: 'recording', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'inTransit', shape: { kind: 'int' }, durable: false },
  ],
  fresh,
  react,
  draft: (before, write) => produce<BankState, Open<BankState>>(before, write),
}

export const Bank: Machine<BankConfig, BankState, {
  hears: Pay | TakeSnapshot,
  emits: never,
  messages: Coin | Marker,
}> = {
  kind: 'machine',
  name: 'Bank',
  module: 'examples/snapshot',
  hash: $hashes['examples/snapshot.Bank'],
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [],
  receives: [CoinShape, MarkerShape],
  hears: [PayShape, TakeSnapshotShape],
  sends: [MarkerShape, CoinShape],
  emits: [],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
