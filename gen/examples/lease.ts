// Written by `npm run gen` from spec/examples/lease.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../src/core/machine.ts'
import { emptySet } from '../../src/core/ops.ts'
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
import { type Rec, type SortedSet, maker } from '../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../src/core/work.ts'
import { $hashes } from '../hashes.ts'

/**
 * Leases under clocks that drift (Gray and Cheriton, "Leases", 1989). A lender grants the lease to one borrower at a time, and grants
 * it again when it has expired by the lender's clock. A borrower uses it until it expires by its own clock. The borrower's term starts
 * with its request, since the delay of the answer is unknown, and must be shorter by more than the possible drift.
 */

const file = 'spec/examples/lease.mu'

export type Ask = Rec & { readonly kind: 'Ask' }

export type Lease = Rec & { readonly kind: 'Lease' }

/** An input from the environment: a borrower needs the lease. */
export type Want = Rec & { readonly kind: 'Want' }

export const AskShape: RecordShape = { kind: 'record', name: 'Ask', tag: true, fields: [] }

export const LeaseShape: RecordShape = { kind: 'record', name: 'Lease', tag: true, fields: [] }

export const WantShape: RecordShape = { kind: 'record', name: 'Want', tag: true, fields: [] }

const ends$ = maker<Named>('kind')
const Lease$ = maker<Lease>('kind')
const Ask$ = maker<Ask>('kind')

export type LenderPhase = 'Free' | 'Lent'

export interface LenderConfig {
  readonly term: number
}

export interface LenderState {
  readonly phase: LenderPhase
  readonly armed: SortedSet<Named>
}

type LenderGiven = Given<LenderConfig>
type LenderReading = Reading<LenderConfig, LenderState>
type LenderWork = Work<LenderConfig, LenderState>

const ends: Named = ends$({ kind: 'ends' })

/** The state before `start`. */
function freshOfLender(): LenderState {
  return {
    phase: 'Free',
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfLender(state: LenderState): Open<LenderState> {
  return {
    phase: state.phase,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfLender(name: string, phase: LenderPhase): Reaction<LenderWork> {
  return match<string, Reaction<LenderWork>>(name)
    .with('start', () => () => {})
    .with('Ask', () => match<LenderPhase, Reaction<LenderWork>>(phase)
      .with('Free', () => (x, { from }) => onAsk(x, from))
      .with('Lent', () => ignoring('it is lent'))
      .exhaustive())
    .with('ends', () => match<LenderPhase, Reaction<LenderWork>>(phase)
      .with('Lent', () => x => onEnds(x))
      .with('Free', () => ignoring('nothing is lent'))
      .exhaustive())
    .otherwise(() => ignoring('not handled here'))
}

function onAsk(x: LenderWork, borrower: NodeId): void {
  const { config } = x
  x.become(0, 'Lent')
  x.arm(ends, config.term)
  x.send(Lease$({ kind: 'Lease' }), borrower)
}

function onEnds(x: LenderWork): void {
  x.become(1, 'Free')
}

const settingsOfLender: Settings<LenderConfig> = {
  fields: [
    { name: 'term', shape: { kind: 'duration' }, optional: false },
  ],
  defaults: {},
  requires: [],
}

const sitesOfLender: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 18, column: 5, text: 'become Lent', field: 'phase' },
  /* 1 */ { kind: 'assign', file, line: 23, column: 21, text: 'become Free', field: 'phase' },
]

const rulesOfLender: Rules<LenderConfig, LenderState> = {
  state: [],
  fresh: freshOfLender,
  react: reactOfLender,
  draft: (before, write) => produce<LenderState, Open<LenderState>>(before, write),
}

export const Lender: Machine<LenderConfig, LenderState, { hears: never, emits: never, messages: Ask | Lease }> = {
  kind: 'machine',
  name: 'Lender',
  module: 'examples/lease',
  hash: $hashes['examples/lease.Lender'],
  config: settingsOfLender.fields,
  phases: ['Free', 'Lent'],
  state: rulesOfLender.state,
  timers: [{ kind: 'record', name: 'ends', tag: true, fields: [] }],
  receives: [AskShape],
  hears: [],
  sends: [LeaseShape],
  emits: [],
  sites: sitesOfLender,
  rules: rulesOfLender,
  configure: (self, given) => configure(settingsOfLender, self, given),
  initial: (context, kept) => firstState(rulesOfLender, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfLender, context, state, input, watch),
  quick: quickStep(rulesOfLender, copyOfLender),
}

export type BorrowerPhase = 'Idle' | 'Asking' | 'Acting'

export interface BorrowerConfig {
  readonly lender: NodeId
  readonly term: number
}

export interface BorrowerState {
  readonly phase: BorrowerPhase
  readonly armed: SortedSet<Named>
}

type BorrowerGiven = Given<BorrowerConfig>
type BorrowerReading = Reading<BorrowerConfig, BorrowerState>
type BorrowerWork = Work<BorrowerConfig, BorrowerState>

const endsTimer: Named = ends$({ kind: 'ends' })

/** The state before `start`. */
function freshOfBorrower(): BorrowerState {
  return {
    phase: 'Idle',
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfBorrower(state: BorrowerState): Open<BorrowerState> {
  return {
    phase: state.phase,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfBorrower(name: string, phase: BorrowerPhase): Reaction<BorrowerWork> {
  return match<string, Reaction<BorrowerWork>>(name)
    .with('start', () => () => {})
    .with('Want', () => match<BorrowerPhase, Reaction<BorrowerWork>>(phase)
      .with('Idle', () => x => onWant(x))
      .with('Asking', 'Acting', () => ignoring('it has asked'))
      .exhaustive())
    .with('Lease', () => match<BorrowerPhase, Reaction<BorrowerWork>>(phase)
      .with('Asking', () => x => onLease(x))
      .with('Idle', 'Acting', () => ignoring('it came too late'))
      .exhaustive())
    .with('ends', () => match<BorrowerPhase, Reaction<BorrowerWork>>(phase)
      .with('Asking', 'Acting', () => x => onEndsOfBorrower(x))
      .with('Idle', () => ignoring('nothing was asked'))
      .exhaustive())
    .otherwise(() => ignoring('not handled here'))
}

function onWant(x: BorrowerWork): void {
  const { config } = x
  x.become(0, 'Asking')
  x.arm(endsTimer, config.term)
  x.send(Ask$({ kind: 'Ask' }), config.lender)
}

function onLease(x: BorrowerWork): void {
  x.become(1, 'Acting')
}

function onEndsOfBorrower(x: BorrowerWork): void {
  x.become(2, 'Idle')
}

const settingsOfBorrower: Settings<BorrowerConfig> = {
  fields: [
    { name: 'lender', shape: { kind: 'node' }, optional: false },
    { name: 'term', shape: { kind: 'duration' }, optional: false },
  ],
  defaults: {},
  requires: [],
}

const sitesOfBorrower: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 36, column: 5, text: 'become Asking', field: 'phase' },
  /* 1 */ { kind: 'assign', file, line: 41, column: 24, text: 'become Acting', field: 'phase' },
  /* 2 */ { kind: 'assign', file, line: 43, column: 31, text: 'become Idle', field: 'phase' },
]

const rulesOfBorrower: Rules<BorrowerConfig, BorrowerState> = {
  state: [],
  fresh: freshOfBorrower,
  react: reactOfBorrower,
  draft: (before, write) => produce<BorrowerState, Open<BorrowerState>>(before, write),
}

export const Borrower: Machine<BorrowerConfig, BorrowerState, { hears: Want, emits: never, messages: Lease | Ask }> = {
  kind: 'machine',
  name: 'Borrower',
  module: 'examples/lease',
  hash: $hashes['examples/lease.Borrower'],
  config: settingsOfBorrower.fields,
  phases: ['Idle', 'Asking', 'Acting'],
  state: rulesOfBorrower.state,
  timers: [{ kind: 'record', name: 'ends', tag: true, fields: [] }],
  receives: [LeaseShape],
  hears: [WantShape],
  sends: [AskShape],
  emits: [],
  sites: sitesOfBorrower,
  rules: rulesOfBorrower,
  configure: (self, given) => configure(settingsOfBorrower, self, given),
  initial: (context, kept) => firstState(rulesOfBorrower, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfBorrower, context, state, input, watch),
  quick: quickStep(rulesOfBorrower, copyOfBorrower),
}
