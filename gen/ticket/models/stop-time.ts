// Written by `npm run gen` from spec/ticket/models/stop-time.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, Site } from '../../../src/core/machine.ts'
import { emptySet, has } from '../../../src/core/ops.ts'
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
import { type Rec, type SortedSet, maker, same } from '../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../src/core/work.ts'
import { $hashes } from '../../hashes.ts'
import {
  type AskConsent,
  AskConsentShape,
  type ConsentAnswered,
  ConsentAnsweredShape,
  type DrainTicket,
  DrainTicketShape,
  type SiteMeasured,
  SiteMeasuredShape,
  type SiteReported,
  SiteReportedShape,
  type StopNeed,
  StopNeedShape,
  type WriteTicket,
  WriteTicketShape,
  covers,
} from '../../ticket/messages.ts'

/**
 * Sites whose CIBs need more time to stop than booth.conf says, or leave the service unmanaged. The operator changes the owner's CIB at
 * any time, and the change waits for the member's consent.
 */

const file = 'spec/ticket/models/stop-time.mu'
const { delay, int } = partialOps(file)

/** From an operator: a change of the CIB after which the site has this need. */
export type ChangeNeed = Rec & { readonly kind: 'ChangeNeed'; readonly need: StopNeed }

export const ChangeNeedShape: RecordShape = {
  kind: 'record',
  name: 'ChangeNeed',
  tag: true,
  fields: [{ name: 'need', shape: StopNeedShape }],
}

const StopNeed$ = maker<StopNeed>('time', 'holds')
const grantEnds$ = maker<Named>('kind')
const stopEnds$ = maker<Named>('kind')
const SiteMeasured$ = maker<SiteMeasured>('kind', 'need', 'epoch', 'isIdle', 'outlivesMember')
const SiteReported$ = maker<SiteReported>('kind', 'status')
const AskConsent$ = maker<AskConsent>('kind', 'need', 'epoch')

export const quickStop: StopNeed = StopNeed$({ time: 2000, holds: false })

export const slowStop: StopNeed = StopNeed$({ time: 6000, holds: false })

export const unmanagedStop: StopNeed = StopNeed$({ time: 2000, holds: true })

export interface TimedClusterConfig {
  readonly first: StopNeed
}

export interface TimedClusterState {
  readonly cib: StopNeed
  readonly epoch: number
  readonly running: boolean
  readonly waiting: StopNeed | null
  readonly armed: SortedSet<Named>
}

type TimedClusterGiven = Given<TimedClusterConfig>
type TimedClusterReading = Reading<TimedClusterConfig, TimedClusterState>
type TimedClusterWork = Work<TimedClusterConfig, TimedClusterState>

const grantEnds: Named = grantEnds$({ kind: 'grantEnds' })

const stopEnds: Named = stopEnds$({ kind: 'stopEnds' })

/** The state before `start`. */
function fresh({ config }: TimedClusterGiven): TimedClusterState {
  return {
    cib: config.first,
    epoch: 0,
    running: false,
    waiting: null,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: TimedClusterState): Open<TimedClusterState> {
  return {
    cib: state.cib,
    epoch: state.epoch,
    running: state.running,
    waiting: state.waiting,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<TimedClusterWork> {
  return match<string, Reaction<TimedClusterWork>>(name)
    .with('start', () => x => onStart(x))
    .with('WriteTicket', () => (x, { body }) => onWriteTicket(x, body as WriteTicket))
    .with('DrainTicket', () => x => onDrainTicket(x))
    .with('grantEnds', () => x => onGrantEnds(x))
    .with('stopEnds', () => x => onStopEnds(x))
    .with('ChangeNeed', () => (x, { body }) => onChangeNeed(x, body as ChangeNeed))
    .with('ConsentAnswered', () => (x, { body }) => onConsentAnswered(x, body as ConsentAnswered))
    .otherwise(() => ignoring('not handled here'))
}

function onStart(x: TimedClusterWork): void {
  const { state } = x
  if (x.asked(6, !state.cib.holds)) {
    state.running = x.wrote(7, false)
  }
  x.emit(SiteMeasured$({
    kind: 'SiteMeasured',
    need: state.cib,
    epoch: state.epoch,
    isIdle: true,
    outlivesMember: false,
  }))
}

function onWriteTicket(x: TimedClusterWork, { granted, validFor }: WriteTicket): void {
  const { state } = x
  if (x.asked(8, granted)) {
    state.running = x.wrote(9, true)
    x.arm(grantEnds, delay(validFor, '42:7'))
    x.cancel(stopEnds)
  } else {
    beginStop(x)
  }
}

function onDrainTicket(x: TimedClusterWork): void {
  beginStop(x)
}

function onGrantEnds(x: TimedClusterWork): void {
  beginStop(x)
}

function onStopEnds(x: TimedClusterWork): void {
  const { state } = x
  state.running = x.wrote(10, false)
  x.emit(SiteReported$({ kind: 'SiteReported', status: 'AllStopped' }))
}

function onChangeNeed(x: TimedClusterWork, { need }: ChangeNeed): void {
  const { state } = x
  // a change waits, or the CIB has that need
  if (!x.asked(11, state.waiting === null && !same(need, state.cib))) return x.refuse(11)
  state.waiting = x.wrote(12, need)
  if (x.asked(13, covers(state.cib, need))) {
    applyChange(x)
  } else {
    x.emit(AskConsent$({ kind: 'AskConsent', need, epoch: state.epoch }))
  }
}

function onConsentAnswered(x: TimedClusterWork, { isGiven }: ConsentAnswered): void {
  const { state } = x
  if (x.asked(14, isGiven)) {
    applyChange(x)
  } else {
    state.waiting = x.wrote(15, null)
  }
}

function beginStop(x: TimedClusterWork): void {
  const { state } = x
  x.cancel(grantEnds)
  if (x.asked(0, !state.running)) {
    x.emit(SiteReported$({ kind: 'SiteReported', status: 'AllStopped' }))
  }
  if (x.asked(1, state.running && !state.cib.holds && !has(state.armed, stopEnds))) {
    x.arm(stopEnds, delay(int(state.cib.time - 1000, '53:77'), '53:60'))
  }
}

function applyChange(x: TimedClusterWork): void {
  const { state } = x
  state.cib = x.wrote(2, state.waiting ?? state.cib)
  state.waiting = x.wrote(3, null)
  state.epoch = x.wrote(4, int(state.epoch + 1, '71:14'))
  x.emit(SiteMeasured$({
    kind: 'SiteMeasured',
    need: state.cib,
    epoch: state.epoch,
    isIdle: true,
    outlivesMember: false,
  }))
  if (x.asked(5, !has(state.armed, grantEnds) && state.running)) {
    beginStop(x)
  }
}

const settings: Settings<TimedClusterConfig> = {
  fields: [
    { name: 'first', shape: StopNeedShape, optional: true },
  ],
  defaults: {
    first: () => quickStop,
  },
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'if', file, line: 52, column: 8, text: 'not running' },
  /* 1 */ { kind: 'if', file, line: 53, column: 8, text: 'running and not cib.holds and not armed(stopEnds)' },
  /* 2 */ { kind: 'assign', file, line: 69, column: 5, text: 'cib := waiting ?? cib', field: 'cib' },
  /* 3 */ { kind: 'assign', file, line: 70, column: 5, text: 'waiting := None', field: 'waiting' },
  /* 4 */ { kind: 'assign', file, line: 71, column: 5, text: 'epoch := epoch + 1', field: 'epoch' },
  /* 5 */ { kind: 'if', file, line: 73, column: 8, text: 'not armed(grantEnds) and running' },
  /* 6 */ { kind: 'if', file, line: 36, column: 8, text: 'not cib.holds' },
  /* 7 */ { kind: 'assign', file, line: 36, column: 24, text: 'running := false', field: 'running' },
  /* 8 */ { kind: 'if', file, line: 40, column: 8, text: 'granted' },
  /* 9 */ { kind: 'assign', file, line: 41, column: 7, text: 'running := true', field: 'running' },
  /* 10 */ { kind: 'assign', file, line: 56, column: 5, text: 'running := false', field: 'running' },
  /* 11 */ { kind: 'when', file, line: 61, column: 10, text: 'waiting == None and need != cib', reason: 'a change waits, or the CIB has that need' },
  /* 12 */ { kind: 'assign', file, line: 62, column: 5, text: 'waiting := Some(need)', field: 'waiting' },
  /* 13 */ { kind: 'if', file, line: 63, column: 8, text: 'covers(cib, need)' },
  /* 14 */ { kind: 'if', file, line: 66, column: 8, text: 'isGiven' },
  /* 15 */ { kind: 'assign', file, line: 66, column: 41, text: 'waiting := None', field: 'waiting' },
]

const rules: Rules<TimedClusterConfig, TimedClusterState> = {
  state: [
    { name: 'cib', shape: StopNeedShape, durable: true },
    { name: 'epoch', shape: { kind: 'int' }, durable: true },
    { name: 'running', shape: { kind: 'bool' }, durable: true },
    { name: 'waiting', shape: { kind: 'option', of: StopNeedShape }, durable: false },
  ],
  fresh,
  react,
  draft: (before, write) => produce<TimedClusterState, Open<TimedClusterState>>(before, write),
}

/**
 * A cluster whose stop takes all the time that its CIB allows. It loses its power with its member, unless the service is unmanaged.
 */
export const TimedCluster: Machine<TimedClusterConfig, TimedClusterState, {
  hears: WriteTicket | DrainTicket | ChangeNeed | ConsentAnswered,
  emits: SiteReported | SiteMeasured | AskConsent,
  messages: never,
}> = {
  kind: 'machine',
  name: 'TimedCluster',
  module: 'ticket/models/stop-time',
  hash: $hashes['ticket/models/stop-time.TimedCluster'],
  imports: '085987af463300d8',
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [
    { kind: 'record', name: 'grantEnds', tag: true, fields: [] },
    { kind: 'record', name: 'stopEnds', tag: true, fields: [] },
  ],
  receives: [],
  hears: [WriteTicketShape, DrainTicketShape, ChangeNeedShape, ConsentAnsweredShape],
  sends: [],
  emits: [SiteReportedShape, SiteMeasuredShape, AskConsentShape],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
