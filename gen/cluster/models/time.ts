// Written by `npm run gen` from spec/cluster/models/time.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../../src/core/machine.ts'
import { alter, concat, emptySet, has, union, without } from '../../../src/core/ops.ts'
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
import { List, type Rec, type SortedSet, maker, mapOf, same, setOf } from '../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../src/core/work.ts'
import { calendarOf, timeOfCompilation } from '../../cluster/calendar.ts'
import type { CleanupRequest } from '../../cluster/cleanup.ts'
import {
  type Announce,
  AnnounceShape,
  type Clock,
  type ClockRead,
  ClockReadShape,
  ClockShape,
  type Cluster,
  type ClusterRequest,
  type Planned,
  PlannedShape,
  type ReadClock,
  ReadClockShape,
  type RunAgent,
  RunAgentShape,
  type SubmitRequest,
  SubmitRequestShape,
} from '../../cluster/messages.ts'
import { set, sized, value, withOption } from '../../cluster/models/cibs.ts'
import { failed } from '../../cluster/outcomes.ts'
import { $hashes } from '../../hashes.ts'
import type { Calendar, Constraint, Location } from '../../policy/cib.ts'
import { type DateExpression, type Instant, type LocalTime, holdsAt } from '../../policy/dates.ts'
import { unknown_ } from '../../policy/state.ts'
import type { Rule, Value } from '../../policy/values.ts'

/**
 * Date rules, shutdown locks and `failure-timeout` (`cluster/controller/time`), on nodes whose clocks differ and advance independently.
 */

const file = 'spec/cluster/models/time.mu'
const { int } = partialOps(file)

/** Ten seconds pass on the clock of one node. */
export type Elapse = Rec & { readonly kind: 'Elapse' }

/** The clock of one node is set a day ahead, or is corrected. */
export type StepClock = Rec & { readonly kind: 'StepClock' }

/** The runtime's periodic tick. */
export type Tick = Rec & { readonly kind: 'Tick' }

/** An operator refreshes `web` on node 1. */
export type RefreshFirst = Rec & { readonly kind: 'RefreshFirst' }

export const ElapseShape: RecordShape = { kind: 'record', name: 'Elapse', tag: true, fields: [] }

export const StepClockShape: RecordShape = { kind: 'record', name: 'StepClock', tag: true, fields: [] }

export const TickShape: RecordShape = { kind: 'record', name: 'Tick', tag: true, fields: [] }

export const RefreshFirstShape: RecordShape = { kind: 'record', name: 'RefreshFirst', tag: true, fields: [] }

const Instant$ = maker<Instant>('seconds', 'local')
const Period$ = maker<DateExpression>('kind', 'since', 'until')
const Attribute$ = maker<Rule>('kind', 'name', 'test', 'than', 'as')
const Location$ = maker<Location>('name', 'resource', 'role', 'rule', 'score', 'attribute', 'discovery')
const Dated$ = maker<Rule>('kind', 'expression', 'holds')
const All$ = maker<Rule>('kind', 'parts')
const RscLocation$ = maker<Constraint>('kind', '_1')
const Calendar$ = maker<Calendar>('dates', 'parameters', 'time')
const DateRules$ = maker<Constraint>('kind', '_1')
const Clock$ = maker<Clock>('kind', 'now')
const LocalTime$ = maker<LocalTime>('utc', 'offset')
const ClockRead$ = maker<ClockRead>('kind', 'reading')
const CleanupRequest$ = maker<CleanupRequest>('resource', 'node', 'alone', 'refresh', 'task', 'interval')
const CleanUp$ = maker<ClusterRequest>('kind', 'cleanup')
const SubmitRequest$ = maker<SubmitRequest>('kind', 'id', 'order')

export const lifetime: DateExpression = Period$({
  kind: 'Period',
  since: Instant$({ seconds: 500, local: false }),
  until: Instant$({ seconds: 1005, local: false }),
})

/** `web` is banned from the first node during `lifetime`, and runs there otherwise. */
export function bannedForAWhile(given2: Cluster): Cluster {
  let given3: Cluster = given2
  const onFirst = Attribute$({
    kind: 'Attribute',
    name: '#uname',
    test: 'Equal',
    than: value('a', null, null),
    as: 'Text',
  })
  const preference = Location$({
    name: 'a',
    resource: 0,
    role: unknown_,
    rule: onFirst,
    score: 100,
    attribute: null,
    discovery: 'always',
  })
  const during = All$({
    kind: 'All',
    parts: List.of<Rule>(onFirst, Dated$({ kind: 'Dated', expression: lifetime, holds: false })),
  })
  given3 = alter(given3, {
    cib: alter(given3.cib, {
      constraints: List.of<Constraint>(
        RscLocation$({ kind: 'Places', _1: preference }),
        RscLocation$({ kind: 'Places', _1: alter(preference, { name: 'ban', rule: during, score: -1000000 }) }),
        DateRules$({
          kind: 'DateRules',
          _1: Calendar$({
            dates: setOf<DateExpression>([lifetime]),
            parameters: emptySet<string>(),
            time: timeOfCompilation,
          }),
        }),
      ),
    }),
  })
  return given3
}

export function locking(count: number, limitMs: number): Cluster {
  let cluster: Cluster = withOption(sized(count), 'shutdown-lock', true)
  cluster = alter(cluster, {
    cib: alter(cluster.cib, {
      settings: concat(
        set(mapOf<string, Value>([['shutdown-lock-limit', value('', null, limitMs)]])),
        cluster.cib.settings,
      ),
    }),
  })
  return cluster
}

export interface WallClockConfig {
  /** By how many seconds the clock is set back at each start of the daemon but the first. */
  readonly setBack: number
}

export interface WallClockState {
  readonly elapsed: number
  readonly started: boolean
  readonly isAhead: boolean
  readonly armed: SortedSet<Named>
}

type WallClockGiven = Given<WallClockConfig>
type WallClockReading = Reading<WallClockConfig, WallClockState>
type WallClockWork = Work<WallClockConfig, WallClockState>

/** The state before `start`. */
function freshOfWallClock(): WallClockState {
  return {
    elapsed: 0,
    started: false,
    isAhead: false,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfWallClock(state: WallClockState): Open<WallClockState> {
  return {
    elapsed: state.elapsed,
    started: state.started,
    isAhead: state.isAhead,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfWallClock(name: string): Reaction<WallClockWork> {
  return match<string, Reaction<WallClockWork>>(name)
    .with('start', () => x => onStart(x))
    .with('Elapse', () => x => onElapse(x))
    .with('StepClock', () => x => onStepClock(x))
    .with('Tick', () => x => onTick(x))
    .with('ReadClock', () => x => onReadClock(x))
    .with('RefreshFirst', () => x => onRefreshFirst(x))
    .otherwise(() => ignoring('not handled here'))
}

function onStart(x: WallClockWork): void {
  const { config, state } = x
  if (x.asked(0, state.started)) {
    state.elapsed = x.wrote(1, int(state.elapsed - config.setBack, '47:29'))
  }
  state.started = x.wrote(2, true)
}

function onElapse(x: WallClockWork): void {
  const { state } = x
  state.elapsed = x.wrote(3, int(state.elapsed + 10, '50:26'))
}

function onStepClock(x: WallClockWork): void {
  const { state } = x
  state.isAhead = x.wrote(4, !state.isAhead)
}

function onTick(x: WallClockWork): void {
  x.emit(Clock$({ kind: 'Clock', now: shown(x) }))
}

function onReadClock(x: WallClockWork): void {
  x.emit(ClockRead$({ kind: 'ClockRead', reading: LocalTime$({ utc: shown(x), offset: 0 }) }))
}

function onRefreshFirst(x: WallClockWork): void {
  x.emit(SubmitRequest$({
    kind: 'Ask',
    id: -1,
    order: CleanUp$({
      kind: 'CleanUp',
      cleanup: CleanupRequest$({ resource: 'web', node: 1, alone: false, refresh: true, task: null, interval: null }),
    }),
  }))
}

function shown({ state }: WallClockReading): number {
  return int(int(1000 + state.elapsed, '45:21') + (state.isAhead ? 86400 : 0), '45:21')
}

const settingsOfWallClock: Settings<WallClockConfig> = {
  fields: [
    { name: 'setBack', shape: { kind: 'int' }, optional: true },
  ],
  defaults: {
    setBack: () => 0,
  },
  requires: [],
}

const sitesOfWallClock: readonly Site[] = [
  /* 0 */ { kind: 'if', file, line: 47, column: 8, text: 'started' },
  /* 1 */ { kind: 'assign', file, line: 47, column: 18, text: 'elapsed := elapsed - config.setBack', field: 'elapsed' },
  /* 2 */ { kind: 'assign', file, line: 48, column: 5, text: 'started := true', field: 'started' },
  /* 3 */ { kind: 'assign', file, line: 50, column: 15, text: 'elapsed := elapsed + 10', field: 'elapsed' },
  /* 4 */ { kind: 'assign', file, line: 51, column: 18, text: 'isAhead := not isAhead', field: 'isAhead' },
]

const rulesOfWallClock: Rules<WallClockConfig, WallClockState> = {
  state: [
    { name: 'elapsed', shape: { kind: 'int' }, durable: true },
    { name: 'started', shape: { kind: 'bool' }, durable: true },
    { name: 'isAhead', shape: { kind: 'bool' }, durable: true },
  ],
  fresh: freshOfWallClock,
  react: reactOfWallClock,
  draft: (before, write) => produce<WallClockState, Open<WallClockState>>(before, write),
}

export const WallClock: Machine<WallClockConfig, WallClockState, {
  hears: Elapse | StepClock | Tick | ReadClock | RefreshFirst,
  emits: Clock | ClockRead | SubmitRequest,
  messages: never,
}> = {
  kind: 'machine',
  name: 'WallClock',
  module: 'cluster/models/time',
  hash: $hashes['cluster/models/time.WallClock'],
  imports: '7eba14360dfa8472',
  config: settingsOfWallClock.fields,
  phases: [],
  state: rulesOfWallClock.state,
  timers: [],
  receives: [],
  hears: [ElapseShape, StepClockShape, TickShape, ReadClockShape, RefreshFirstShape],
  sends: [],
  emits: [ClockShape, ClockReadShape, SubmitRequestShape],
  sites: sitesOfWallClock,
  rules: rulesOfWallClock,
  configure: (self, given) => configure(settingsOfWallClock, self, given),
  initial: (context, kept) => firstState(rulesOfWallClock, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfWallClock, context, state, input, watch),
  quick: quickStep(rulesOfWallClock, copyOfWallClock),
}

export interface RuleTimesConfig {}

export interface RuleTimesState {
  /** The nodes that have computed a transition after the end of `lifetime`, since their daemon started. */
  readonly past: SortedSet<NodeId>
  readonly armed: SortedSet<Named>
}

type RuleTimesGiven = Given<RuleTimesConfig>
type RuleTimesReading = Reading<RuleTimesConfig, RuleTimesState>
type RuleTimesWork = Work<RuleTimesConfig, RuleTimesState>

/** The state before `start`. */
function freshOfRuleTimes(): RuleTimesState {
  return {
    past: emptySet<NodeId>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfRuleTimes(state: RuleTimesState): Open<RuleTimesState> {
  return {
    past: state.past,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfRuleTimes(name: string): Reaction<RuleTimesWork> {
  return match<string, Reaction<RuleTimesWork>>(name)
    .with('start', () => () => {})
    .with('Planned', () => (x, { body, at }) => onPlanned(x, body as Planned, at))
    .with('crash', () => (x, { at }) => onCrash(x, at))
    .otherwise(() => ignoring('not handled here'))
}

function onPlanned(x: RuleTimesWork, { cluster }: Planned, node: NodeId): void {
  const { state } = x
  if (!x.asked(0, calendarOf(cluster.cib) !== null)) return x.refuse(0) // the CIB has no date rules
  const calendar = calendarOf(cluster.cib)
  if (calendar !== null) {
    x.assert(1, 'clockWasRead', !same(calendar.time, timeOfCompilation))
    x.assert(2, 'staysExpired', !has(state.past, node) || !holdsAt(lifetime, calendar.time))
    if (x.asked(3, !holdsAt(lifetime, calendar.time))) {
      state.past = x.wrote(4, union(state.past, setOf<NodeId>([node])))
    }
  } else {}
}

function onCrash(x: RuleTimesWork, node: NodeId): void {
  const { state } = x
  state.past = x.wrote(5, without(state.past, setOf<NodeId>([node])))
}

const settingsOfRuleTimes: Settings<RuleTimesConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfRuleTimes: readonly Site[] = [
  /* 0 */ { kind: 'when', file, line: 96, column: 10, text: 'calendarOf(cluster.cib) is Some(calendar)', reason: 'the CIB has no date rules' },
  /* 1 */ { kind: 'assert', file, line: 97, column: 26, text: 'calendar.time != timeOfCompilation' },
  /* 2 */ { kind: 'assert', file, line: 98, column: 26, text: 'node not in past or not holdsAt(lifetime, calendar.time)' },
  /* 3 */ { kind: 'if', file, line: 99, column: 8, text: 'not holdsAt(lifetime, calendar.time)' },
  /* 4 */ { kind: 'assign', file, line: 99, column: 47, text: 'past := past + { node }', field: 'past' },
  /* 5 */ { kind: 'assign', file, line: 101, column: 22, text: 'past := past - { node }', field: 'past' },
]

const rulesOfRuleTimes: Rules<RuleTimesConfig, RuleTimesState> = {
  state: [
    { name: 'past', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
  ],
  fresh: freshOfRuleTimes,
  react: reactOfRuleTimes,
  draft: (before, write) => produce<RuleTimesState, Open<RuleTimesState>>(before, write),
}

/** Watches the time as of which transitions are computed. */
export const RuleTimes: Machine<RuleTimesConfig, RuleTimesState> = {
  kind: 'monitor',
  name: 'RuleTimes',
  module: 'cluster/models/time',
  hash: $hashes['cluster/models/time.RuleTimes'],
  imports: '7eba14360dfa8472',
  config: settingsOfRuleTimes.fields,
  phases: [],
  state: rulesOfRuleTimes.state,
  timers: [],
  receives: [],
  hears: [PlannedShape, { kind: 'record', name: 'crash', tag: true, fields: [] }],
  sends: [],
  emits: [],
  sites: sitesOfRuleTimes,
  rules: rulesOfRuleTimes,
  configure: (self, given) => configure(settingsOfRuleTimes, self, given),
  initial: (context, kept) => firstState(rulesOfRuleTimes, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfRuleTimes, context, state, input, watch),
  quick: quickStep(rulesOfRuleTimes, copyOfRuleTimes),
}

export interface RepeatedFailuresConfig {}

export interface RepeatedFailuresState {
  readonly allowed: number
  readonly armed: SortedSet<Named>
}

type RepeatedFailuresGiven = Given<RepeatedFailuresConfig>
type RepeatedFailuresReading = Reading<RepeatedFailuresConfig, RepeatedFailuresState>
type RepeatedFailuresWork = Work<RepeatedFailuresConfig, RepeatedFailuresState>

/** The state before `start`. */
function freshOfRepeatedFailures(): RepeatedFailuresState {
  return {
    allowed: 2,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfRepeatedFailures(state: RepeatedFailuresState): Open<RepeatedFailuresState> {
  return {
    allowed: state.allowed,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfRepeatedFailures(name: string): Reaction<RepeatedFailuresWork> {
  return match<string, Reaction<RepeatedFailuresWork>>(name)
    .with('start', () => () => {})
    .with('Clock', () => (x, { at }) => onClock(x, at))
    .with('Announce', () => (x, { body, at }) => onAnnounce(x, body as Announce, at))
    .with('Run', () => (x, { at }) => onRunAgent(x, at))
    .otherwise(() => ignoring('not handled here'))
}

function onClock(x: RepeatedFailuresWork, node: NodeId): void {
  const { state } = x
  state.allowed = x.wrote(0, int(state.allowed + 2, '275:33'))
}

function onAnnounce(x: RepeatedFailuresWork, { word: msg }: Announce, node: NodeId): void {
  const { state } = x
  if (!x.asked(1, msg.kind === 'Ran')) return x.refuse(1) // it reports no failure
  if (msg.kind === 'Ran') {
    const { job, ending } = msg
    if (!x.asked(2, failed(job, ending))) return x.refuse(2) // it reports no failure
    x.assert(3, 'actsOnFailure', state.allowed > 0)
    state.allowed = x.wrote(4, int(state.allowed - 1, '279:16'))
  } else {}
}

function onRunAgent(x: RepeatedFailuresWork, node: NodeId): void {
  const { state } = x
  x.assert(5, 'awaitsFencing', node !== 1 || state.allowed > 0)
}

const settingsOfRepeatedFailures: Settings<RepeatedFailuresConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfRepeatedFailures: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 275, column: 22, text: 'allowed := allowed + 2', field: 'allowed' },
  /* 1 */ { kind: 'when', file, line: 277, column: 10, text: 'msg is OperationResult(job, ending) and failed(job, ending)', reason: 'it reports no failure' },
  /* 2 */ { kind: 'when', file, line: 277, column: 50, text: 'failed(job, ending)', reason: 'it reports no failure' },
  /* 3 */ { kind: 'assert', file, line: 278, column: 27, text: 'allowed > 0' },
  /* 4 */ { kind: 'assign', file, line: 279, column: 5, text: 'allowed := allowed - 1', field: 'allowed' },
  /* 5 */ { kind: 'assert', file, line: 281, column: 47, text: 'node != 1 or allowed > 0' },
]

const rulesOfRepeatedFailures: Rules<RepeatedFailuresConfig, RepeatedFailuresState> = {
  state: [
    { name: 'allowed', shape: { kind: 'int' }, durable: false },
  ],
  fresh: freshOfRepeatedFailures,
  react: reactOfRepeatedFailures,
  draft: (before, write) => produce<RepeatedFailuresState, Open<RepeatedFailuresState>>(before, write),
}

/** A monitor and a stop may fail. Node 1 then acts again only if a periodic tick has let their failures expire. */
export const RepeatedFailures: Machine<RepeatedFailuresConfig, RepeatedFailuresState> = {
  kind: 'monitor',
  name: 'RepeatedFailures',
  module: 'cluster/models/time',
  hash: $hashes['cluster/models/time.RepeatedFailures'],
  imports: '7eba14360dfa8472',
  config: settingsOfRepeatedFailures.fields,
  phases: [],
  state: rulesOfRepeatedFailures.state,
  timers: [],
  receives: [],
  hears: [ClockShape, AnnounceShape, RunAgentShape],
  sends: [],
  emits: [],
  sites: sitesOfRepeatedFailures,
  rules: rulesOfRepeatedFailures,
  configure: (self, given) => configure(settingsOfRepeatedFailures, self, given),
  initial: (context, kept) => firstState(rulesOfRepeatedFailures, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfRepeatedFailures, context, state, input, watch),
  quick: quickStep(rulesOfRepeatedFailures, copyOfRepeatedFailures),
}
