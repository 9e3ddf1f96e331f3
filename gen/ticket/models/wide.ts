// Written by `npm run gen` from spec/ticket/models/wide.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../../src/core/machine.ts'
import { emptySet, has, size } from '../../../src/core/ops.ts'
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
import { type SortedSet, maker, setOf } from '../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../src/core/work.ts'
import { web } from '../../cluster/models/world.ts'
import { type Activated, ActivatedShape, type Deactivated, DeactivatedShape } from '../../cluster/properties.ts'
import { $hashes } from '../../hashes.ts'
import {
  type AskStatement,
  AskStatementShape,
  type MemberStatement,
  MemberStatementShape,
  type Unlisted,
  UnlistedShape,
} from '../../ticket/members/messages.ts'
import { type MembersForced, MembersForcedShape } from '../../ticket/members/signals.ts'
import { type StopNeed, type WriteTicket, WriteTicketShape } from '../../ticket/messages.ts'

/** Three members whose files have unequal times, with a restart, a lost message and the owner cut off. */

const file = 'spec/ticket/models/wide.mu'
const { delay, int } = partialOps(file)

const StopNeed$ = maker<StopNeed>('time', 'holds')
const stopped$ = maker<Named>('kind')
const Activated$ = maker<Activated>('kind', 'role', 'most')
const Deactivated$ = maker<Deactivated>('kind', 'role')

export function needs(): SortedSet<StopNeed> {
  return setOf<StopNeed>(
    [
      StopNeed$({ time: 0, holds: false }),
      StopNeed$({ time: 4000, holds: false }),
      StopNeed$({ time: 2000, holds: true }),
    ],
  )
}

export interface SlowServiceConfig {
  readonly stop: number
}

export interface SlowServiceState {
  readonly isRunning: boolean
  readonly armed: SortedSet<Named>
}

type SlowServiceGiven = Given<SlowServiceConfig>
type SlowServiceReading = Reading<SlowServiceConfig, SlowServiceState>
type SlowServiceWork = Work<SlowServiceConfig, SlowServiceState>

const stopped: Named = stopped$({ kind: 'stopped' })

/** The state before `start`. */
function freshOfSlowService(): SlowServiceState {
  return {
    isRunning: false,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfSlowService(state: SlowServiceState): Open<SlowServiceState> {
  return {
    isRunning: state.isRunning,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfSlowService(name: string): Reaction<SlowServiceWork> {
  return match<string, Reaction<SlowServiceWork>>(name)
    .with('start', () => x => onStart(x))
    .with('WriteTicket', () => (x, { body }) => onWriteTicket(x, body as WriteTicket))
    .with('stopped', () => x => onStopped(x))
    .otherwise(() => ignoring('not handled here'))
}

function onStart(x: SlowServiceWork): void {
  end(x)
}

function onWriteTicket(x: SlowServiceWork, { granted, validFor }: WriteTicket): void {
  const { config, state } = x
  if (x.asked(1, granted)) {
    state.isRunning = x.wrote(2, true)
    x.emit(Activated$({ kind: 'Activated', role: web, most: 1 }))
    x.arm(stopped, delay(int(validFor + config.stop, '31:23'), '31:7'))
  } else if (x.asked(
    3,
    state.isRunning &&
      (!has(state.armed, stopped) || x.left('spec/ticket/models/wide.mu:32:52', stopped) > config.stop),
  )) {
    x.arm(stopped, config.stop)
  }
}

function onStopped(x: SlowServiceWork): void {
  end(x)
}

function end(x: SlowServiceWork): void {
  const { state } = x
  state.isRunning = x.wrote(0, false)
  x.emit(Deactivated$({ kind: 'Deactivated', role: web }))
}

const settingsOfSlowService: Settings<SlowServiceConfig> = {
  fields: [
    { name: 'stop', shape: { kind: 'duration' }, optional: true },
  ],
  defaults: {
    stop: () => 0,
  },
  requires: [],
}

const sitesOfSlowService: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 38, column: 5, text: 'isRunning := false', field: 'isRunning' },
  /* 1 */ { kind: 'if', file, line: 28, column: 8, text: 'granted' },
  /* 2 */ { kind: 'assign', file, line: 29, column: 7, text: 'isRunning := true', field: 'isRunning' },
  /* 3 */ { kind: 'if', file, line: 32, column: 15, text: 'isRunning and (not armed(stopped) or left(stopped) > config.stop)' },
]

const rulesOfSlowService: Rules<SlowServiceConfig, SlowServiceState> = {
  state: [
    { name: 'isRunning', shape: { kind: 'bool' }, durable: true },
  ],
  fresh: freshOfSlowService,
  react: reactOfSlowService,
  draft: (before, write) => produce<SlowServiceState, Open<SlowServiceState>>(before, write),
}

/**
 * A site's service, which ends when its grant has ended and it has had the time to stop. A restart is that of the whole machine.
 * `SitesKill` has a service that outlives its member.
 */
export const SlowService: Machine<SlowServiceConfig, SlowServiceState, {
  hears: WriteTicket,
  emits: Deactivated | Activated,
  messages: never,
}> = {
  kind: 'machine',
  name: 'SlowService',
  module: 'ticket/models/wide',
  hash: $hashes['ticket/models/wide.SlowService'],
  imports: '1b3229d5a4c51b20',
  config: settingsOfSlowService.fields,
  phases: [],
  state: rulesOfSlowService.state,
  timers: [{ kind: 'record', name: 'stopped', tag: true, fields: [] }],
  receives: [],
  hears: [WriteTicketShape],
  sends: [],
  emits: [DeactivatedShape, ActivatedShape],
  sites: sitesOfSlowService,
  rules: rulesOfSlowService,
  configure: (self, given) => configure(settingsOfSlowService, self, given),
  initial: (context, kept) => firstState(rulesOfSlowService, context, kept),
  step: (context, state, input, watch, left) => takeStep(rulesOfSlowService, context, state, input, watch, left),
  quick: quickStep(rulesOfSlowService, copyOfSlowService),
}

export interface ForceRecordConfig {}

export interface ForceRecordState {
  readonly isForced: boolean
  readonly armed: SortedSet<Named>
}

type ForceRecordGiven = Given<ForceRecordConfig>
type ForceRecordReading = Reading<ForceRecordConfig, ForceRecordState>
type ForceRecordWork = Work<ForceRecordConfig, ForceRecordState>

/** The state before `start`. */
function freshOfForceRecord(): ForceRecordState {
  return {
    isForced: false,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfForceRecord(state: ForceRecordState): Open<ForceRecordState> {
  return {
    isForced: state.isForced,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfForceRecord(name: string): Reaction<ForceRecordWork> {
  return match<string, Reaction<ForceRecordWork>>(name)
    .with('start', () => () => {})
    .with('MembersForced', () => (x, { body }) => onMembersForced(x, body as MembersForced))
    .otherwise(() => ignoring('not handled here'))
}

function onMembersForced(x: ForceRecordWork, { missing, wasDue }: MembersForced): void {
  const { state } = x
  state.isForced = x.wrote(0, state.isForced || wasDue && size(missing) === 0)
}

const settingsOfForceRecord: Settings<ForceRecordConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfForceRecord: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 134, column: 39, text: 'isForced := isForced or wasDue and missing == {}', field: 'isForced' },
]

const rulesOfForceRecord: Rules<ForceRecordConfig, ForceRecordState> = {
  state: [
    { name: 'isForced', shape: { kind: 'bool' }, durable: true },
  ],
  fresh: freshOfForceRecord,
  react: reactOfForceRecord,
  draft: (before, write) => produce<ForceRecordState, Open<ForceRecordState>>(before, write),
}

/** Remembers that an operator has declared the members outside this file to be stopped. */
export const ForceRecord: Machine<ForceRecordConfig, ForceRecordState, {
  hears: MembersForced,
  emits: never,
  messages: never,
}> = {
  kind: 'machine',
  name: 'ForceRecord',
  module: 'ticket/models/wide',
  hash: $hashes['ticket/models/wide.ForceRecord'],
  imports: '1b3229d5a4c51b20',
  config: settingsOfForceRecord.fields,
  phases: [],
  state: rulesOfForceRecord.state,
  timers: [],
  receives: [],
  hears: [MembersForcedShape],
  sends: [],
  emits: [],
  sites: sitesOfForceRecord,
  rules: rulesOfForceRecord,
  configure: (self, given) => configure(settingsOfForceRecord, self, given),
  initial: (context, kept) => firstState(rulesOfForceRecord, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfForceRecord, context, state, input, watch),
  quick: quickStep(rulesOfForceRecord, copyOfForceRecord),
}

export interface EarlierReleaseConfig {}

export interface EarlierReleaseState {
  readonly armed: SortedSet<Named>
}

type EarlierReleaseGiven = Given<EarlierReleaseConfig>
type EarlierReleaseReading = Reading<EarlierReleaseConfig, EarlierReleaseState>
type EarlierReleaseWork = Work<EarlierReleaseConfig, EarlierReleaseState>

/** The state before `start`. */
function freshOfEarlierRelease(): EarlierReleaseState {
  return {
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfEarlierRelease(state: EarlierReleaseState): Open<EarlierReleaseState> {
  return {
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfEarlierRelease(name: string): Reaction<EarlierReleaseWork> {
  return match<string, Reaction<EarlierReleaseWork>>(name)
    .with('start', () => () => {})
    .with('AskStatement', () => ignoring('it does not know these messages'))
    .with('MemberStatement', () => ignoring('it does not know these messages'))
    .with('Unlisted', () => ignoring('it does not know these messages'))
    .otherwise(() => ignoring('not handled here'))
}

const settingsOfEarlierRelease: Settings<EarlierReleaseConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfEarlierRelease: readonly Site[] = []

const rulesOfEarlierRelease: Rules<EarlierReleaseConfig, EarlierReleaseState> = {
  state: [],
  fresh: freshOfEarlierRelease,
  react: reactOfEarlierRelease,
  draft: (before, write) => produce<EarlierReleaseState, Open<EarlierReleaseState>>(before, write),
}

export const EarlierRelease: Machine<EarlierReleaseConfig, EarlierReleaseState, {
  hears: never,
  emits: never,
  messages: AskStatement | MemberStatement | Unlisted,
}> = {
  kind: 'machine',
  name: 'EarlierRelease',
  module: 'ticket/models/wide',
  hash: $hashes['ticket/models/wide.EarlierRelease'],
  imports: '1b3229d5a4c51b20',
  config: settingsOfEarlierRelease.fields,
  phases: [],
  state: rulesOfEarlierRelease.state,
  timers: [],
  receives: [AskStatementShape, MemberStatementShape, UnlistedShape],
  hears: [],
  sends: [],
  emits: [],
  sites: sitesOfEarlierRelease,
  rules: rulesOfEarlierRelease,
  configure: (self, given) => configure(settingsOfEarlierRelease, self, given),
  initial: (context, kept) => firstState(rulesOfEarlierRelease, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfEarlierRelease, context, state, input, watch),
  quick: quickStep(rulesOfEarlierRelease, copyOfEarlierRelease),
}
