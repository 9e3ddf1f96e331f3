// Written by `npm run gen` from spec/ticket/models/registry.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../../src/core/machine.ts'
import { emptyMap, emptySet, get, has, keepPairs, merge, size, union, without } from '../../../src/core/ops.ts'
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
import { type Rec, type SortedMap, type SortedSet, maker, mapOf, setOf } from '../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../src/core/work.ts'
import { $hashes } from '../../hashes.ts'
import type { Bid } from '../../ticket/bids.ts'
import { type HandlerEnded, HandlerEndedShape, type RunHandler, RunHandlerShape } from '../../ticket/candidacy.ts'
import {
  type CandidacyChanged,
  CandidacyChangedShape,
  type Elected,
  ElectedShape,
  type GrantTicket,
  GrantTicketShape,
  type RevokeCompleted,
  RevokeCompletedShape,
  type WriteTicket,
  WriteTicketShape,
} from '../../ticket/messages.ts'

/**
 * The ticket registry with bids, checked by where the service runs. As in `sites`, nodes 1 to 3 are the members, and 4 and 5 the
 * clusters of sites 1 and 2. Site 1 bids 2, and site 2 bids 1. `registry-floating` has the models with a floating member.
 */

const file = 'spec/ticket/models/registry.mu'
const { int } = partialOps(file)

/** A `before-acquire-handler` that passes until `Break`. It takes no time, or hangs. */
export type Break = Rec & { readonly kind: 'Break'; readonly hangs: boolean }

export const BreakShape: RecordShape = {
  kind: 'record',
  name: 'Break',
  tag: true,
  fields: [{ name: 'hangs', shape: { kind: 'bool' } }],
}

const Bid$ = maker<Bid>('value', 'failback')
const HandlerEnded$ = maker<HandlerEnded>('kind', 'run', 'passed')
const waited$ = maker<Named>('kind')

export const high: Bid = Bid$({ value: 2, failback: false })

export const low: Bid = Bid$({ value: 1, failback: false })

export const withdrawn: Bid | null = Bid$({ value: 0, failback: false })

export const reclaiming: Bid | null = Bid$({ value: 3, failback: true })

export interface OwnershipConfig {}

export interface OwnershipState {
  readonly winners: SortedMap<number, NodeId>
  /** The term of the last grant. */
  readonly latest: number
  readonly unwilling: SortedSet<NodeId>
  readonly restarted: SortedSet<NodeId>
  readonly revoked: boolean
  readonly armed: SortedSet<Named>
}

type OwnershipGiven = Given<OwnershipConfig>
type OwnershipReading = Reading<OwnershipConfig, OwnershipState>
type OwnershipWork = Work<OwnershipConfig, OwnershipState>

/** The state before `start`. */
function freshOfOwnership(): OwnershipState {
  return {
    winners: emptyMap<number, NodeId>(),
    latest: 0,
    unwilling: emptySet<NodeId>(),
    restarted: emptySet<NodeId>(),
    revoked: false,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfOwnership(state: OwnershipState): Open<OwnershipState> {
  return {
    winners: state.winners,
    latest: state.latest,
    unwilling: state.unwilling,
    restarted: state.restarted,
    revoked: state.revoked,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfOwnership(name: string): Reaction<OwnershipWork> {
  return match<string, Reaction<OwnershipWork>>(name)
    .with('start', () => () => {})
    .with('Elected', () => (x, { body, at }) => onElected(x, body as Elected, at))
    .with('Standing', () => (x, { body, at }) => onCandidacyChanged(x, body as CandidacyChanged, at))
    .with('WriteTicket', () => (x, { body, at }) => onWriteTicket(x, body as WriteTicket, at))
    .with('crash', () => (x, { at }) => onCrash(x, at))
    .with('RevokeCompleted', () => (x, { at }) => onRevokeCompleted(x, at))
    .with('GrantTicket', () => (x, { at }) => onGrantTicket(x, at))
    .otherwise(() => ignoring('not handled here'))
}

function onElected(x: OwnershipWork, { term, voters }: Elected, node: NodeId): void {
  const { state } = x
  x.assert(0, 'electedByMajority', size(voters) >= 2)
  x.assert(1, 'oneWinnerPerTerm', (get(state.winners, term) ?? node) === node)
  x.assert(2, 'arbitratorNeverOwns', node !== 3)
  state.winners = x.wrote(
    3,
    merge(keepPairs(state.winners, (t, n) => t >= int(term - 1, '27:54')), mapOf<number, NodeId>([[term, node]])),
  )
}

function onCandidacyChanged(x: OwnershipWork, { willing }: CandidacyChanged, node: NodeId): void {
  const { state } = x
  state.unwilling = x.wrote(
    4,
    willing ? without(state.unwilling, setOf<NodeId>([node])) : union(state.unwilling, setOf<NodeId>([node])),
  )
}

function onWriteTicket(x: OwnershipWork, { granted, term }: WriteTicket, node: NodeId): void {
  const { state } = x
  if (!x.asked(5, granted)) return x.refuse(5) // the ticket is revoked at that site
  x.assert(6, 'termsNeverDecrease', term >= state.latest)
  x.assert(7, 'neverToBidZero', !has(state.unwilling, node))
  x.assert(8, 'staysRevoked', !state.revoked)
  state.latest = x.wrote(9, term)
}

function onCrash(x: OwnershipWork, node: NodeId): void {
  const { state } = x
  state.restarted = x.wrote(10, union(state.restarted, setOf<NodeId>([node])))
}

function onRevokeCompleted(x: OwnershipWork, node: NodeId): void {
  const { state } = x
  state.revoked = x.wrote(11, true)
}

function onGrantTicket(x: OwnershipWork, node: NodeId): void {
  const { state } = x
  state.revoked = x.wrote(12, false)
}

const settingsOfOwnership: Settings<OwnershipConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfOwnership: readonly Site[] = [
  /* 0 */ { kind: 'assert', file, line: 24, column: 31, text: 'size(voters) >= 2' },
  /* 1 */ { kind: 'assert', file, line: 25, column: 30, text: 'get(winners, term) ?? node == node' },
  /* 2 */ { kind: 'assert', file, line: 26, column: 33, text: 'node != 3' },
  /* 3 */ { kind: 'assign', file, line: 27, column: 5, text: 'winners := { t: n for t, n in winners where t >= term - 1 } + { term: node }', field: 'winners' },
  /* 4 */ { kind: 'assign', file, line: 30, column: 5, text: 'unwilling := if willing then unwilling - { node } else unwilling + { node }', field: 'unwilling' },
  /* 5 */ { kind: 'when', file, line: 33, column: 10, text: 'granted', reason: 'the ticket is revoked at that site' },
  /* 6 */ { kind: 'assert', file, line: 34, column: 32, text: 'term >= latest' },
  /* 7 */ { kind: 'assert', file, line: 35, column: 28, text: 'node not in unwilling' },
  /* 8 */ { kind: 'assert', file, line: 36, column: 26, text: 'not revoked' },
  /* 9 */ { kind: 'assign', file, line: 37, column: 5, text: 'latest := term', field: 'latest' },
  /* 10 */ { kind: 'assign', file, line: 39, column: 22, text: 'restarted := restarted + { node }', field: 'restarted' },
  /* 11 */ { kind: 'assign', file, line: 40, column: 32, text: 'revoked := true', field: 'revoked' },
  /* 12 */ { kind: 'assign', file, line: 41, column: 28, text: 'revoked := false', field: 'revoked' },
]

const rulesOfOwnership: Rules<OwnershipConfig, OwnershipState> = {
  state: [
    { name: 'winners', shape: { kind: 'map', key: { kind: 'int' }, of: { kind: 'node' } }, durable: false },
    { name: 'latest', shape: { kind: 'int' }, durable: false },
    { name: 'unwilling', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'restarted', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'revoked', shape: { kind: 'bool' }, durable: false },
  ],
  fresh: freshOfOwnership,
  react: reactOfOwnership,
  draft: (before, write) => produce<OwnershipState, Open<OwnershipState>>(before, write),
}

export const Ownership: Machine<OwnershipConfig, OwnershipState> = {
  kind: 'monitor',
  name: 'Ownership',
  module: 'ticket/models/registry',
  hash: $hashes['ticket/models/registry.Ownership'],
  imports: 'e0fec77fe9249b3e',
  config: settingsOfOwnership.fields,
  phases: [],
  state: rulesOfOwnership.state,
  timers: [],
  receives: [],
  hears: [
    ElectedShape,
    CandidacyChangedShape,
    WriteTicketShape,
    RevokeCompletedShape,
    GrantTicketShape,
    { kind: 'record', name: 'crash', tag: true, fields: [] },
  ],
  sends: [],
  emits: [],
  sites: sitesOfOwnership,
  rules: rulesOfOwnership,
  configure: (self, given) => configure(settingsOfOwnership, self, given),
  initial: (context, kept) => firstState(rulesOfOwnership, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfOwnership, context, state, input, watch),
  quick: quickStep(rulesOfOwnership, copyOfOwnership),
}

export interface HandlerConfig {}

export interface HandlerState {
  readonly broken: boolean
  readonly hanging: boolean
  readonly armed: SortedSet<Named>
}

type HandlerGiven = Given<HandlerConfig>
type HandlerReading = Reading<HandlerConfig, HandlerState>
type HandlerWork = Work<HandlerConfig, HandlerState>

/** The state before `start`. */
function freshOfHandler(): HandlerState {
  return {
    broken: false,
    hanging: false,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfHandler(state: HandlerState): Open<HandlerState> {
  return {
    broken: state.broken,
    hanging: state.hanging,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfHandler(name: string): Reaction<HandlerWork> {
  return match<string, Reaction<HandlerWork>>(name)
    .with('start', () => () => {})
    .with('Break', () => (x, { body }) => onBreak(x, body as Break))
    .with('RunHandler', () => (x, { body }) => onRunHandler(x, body as RunHandler))
    .otherwise(() => ignoring('not handled here'))
}

function onBreak(x: HandlerWork, { hangs }: Break): void {
  const { state } = x
  state.broken = x.wrote(0, true)
  state.hanging = x.wrote(1, hangs)
}

function onRunHandler(x: HandlerWork, { run }: RunHandler): void {
  const { state } = x
  if (x.asked(2, !state.hanging)) {
    x.emit(HandlerEnded$({ kind: 'HandlerEnded', run, passed: !state.broken }))
  }
}

const settingsOfHandler: Settings<HandlerConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfHandler: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 53, column: 5, text: 'broken := true', field: 'broken' },
  /* 1 */ { kind: 'assign', file, line: 54, column: 5, text: 'hanging := hangs', field: 'hanging' },
  /* 2 */ { kind: 'if', file, line: 57, column: 8, text: 'not hanging' },
]

const rulesOfHandler: Rules<HandlerConfig, HandlerState> = {
  state: [
    { name: 'broken', shape: { kind: 'bool' }, durable: false },
    { name: 'hanging', shape: { kind: 'bool' }, durable: false },
  ],
  fresh: freshOfHandler,
  react: reactOfHandler,
  draft: (before, write) => produce<HandlerState, Open<HandlerState>>(before, write),
}

export const Handler: Machine<HandlerConfig, HandlerState, {
  hears: Break | RunHandler,
  emits: HandlerEnded,
  messages: never,
}> = {
  kind: 'machine',
  name: 'Handler',
  module: 'ticket/models/registry',
  hash: $hashes['ticket/models/registry.Handler'],
  imports: 'e0fec77fe9249b3e',
  config: settingsOfHandler.fields,
  phases: [],
  state: rulesOfHandler.state,
  timers: [],
  receives: [],
  hears: [BreakShape, RunHandlerShape],
  sends: [],
  emits: [HandlerEndedShape],
  sites: sitesOfHandler,
  rules: rulesOfHandler,
  configure: (self, given) => configure(settingsOfHandler, self, given),
  initial: (context, kept) => firstState(rulesOfHandler, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfHandler, context, state, input, watch),
  quick: quickStep(rulesOfHandler, copyOfHandler),
}

export interface StopwatchConfig {}

export interface StopwatchState {
  readonly early: boolean
  readonly armed: SortedSet<Named>
}

type StopwatchGiven = Given<StopwatchConfig>
type StopwatchReading = Reading<StopwatchConfig, StopwatchState>
type StopwatchWork = Work<StopwatchConfig, StopwatchState>

const waited: Named = waited$({ kind: 'waited' })

/** The state before `start`. */
function freshOfStopwatch(): StopwatchState {
  return {
    early: false,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfStopwatch(state: StopwatchState): Open<StopwatchState> {
  return {
    early: state.early,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfStopwatch(name: string): Reaction<StopwatchWork> {
  return match<string, Reaction<StopwatchWork>>(name)
    .with('start', () => () => {})
    .with('GrantTicket', () => (x, { body }) => onGrantTicketOfStopwatch(x, body as GrantTicket))
    .with('WriteTicket', () => (x, { body }) => onWriteTicketOfStopwatch(x, body as WriteTicket))
    .with('waited', () => x => onWaited(x))
    .otherwise(() => ignoring('not handled here'))
}

function onGrantTicketOfStopwatch(x: StopwatchWork, { immediate }: GrantTicket): void {
  if (x.asked(0, !immediate)) {
    x.arm(waited, 5000)
  }
}

function onWriteTicketOfStopwatch(x: StopwatchWork, { granted }: WriteTicket): void {
  const { state } = x
  state.early = x.wrote(1, state.early || granted && has(state.armed, waited))
}

function onWaited(x: StopwatchWork): void {
  x.ignore('the timer only measures time')
}

const settingsOfStopwatch: Settings<StopwatchConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfStopwatch: readonly Site[] = [
  /* 0 */ { kind: 'if', file, line: 68, column: 8, text: 'not immediate' },
  /* 1 */ { kind: 'assign', file, line: 70, column: 29, text: 'early := early or granted and armed(waited)', field: 'early' },
]

const rulesOfStopwatch: Rules<StopwatchConfig, StopwatchState> = {
  state: [
    { name: 'early', shape: { kind: 'bool' }, durable: false },
  ],
  fresh: freshOfStopwatch,
  react: reactOfStopwatch,
  draft: (before, write) => produce<StopwatchState, Open<StopwatchState>>(before, write),
}

/** Records whether a grant is written within 5 s of the operator's request. */
export const Stopwatch: Machine<StopwatchConfig, StopwatchState, {
  hears: GrantTicket | WriteTicket,
  emits: never,
  messages: never,
}> = {
  kind: 'machine',
  name: 'Stopwatch',
  module: 'ticket/models/registry',
  hash: $hashes['ticket/models/registry.Stopwatch'],
  imports: 'e0fec77fe9249b3e',
  config: settingsOfStopwatch.fields,
  phases: [],
  state: rulesOfStopwatch.state,
  timers: [{ kind: 'record', name: 'waited', tag: true, fields: [] }],
  receives: [],
  hears: [GrantTicketShape, WriteTicketShape],
  sends: [],
  emits: [],
  sites: sitesOfStopwatch,
  rules: rulesOfStopwatch,
  configure: (self, given) => configure(settingsOfStopwatch, self, given),
  initial: (context, kept) => firstState(rulesOfStopwatch, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfStopwatch, context, state, input, watch),
  quick: quickStep(rulesOfStopwatch, copyOfStopwatch),
}
