// Written by `npm run gen` from spec/cluster/models/sbd.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, Site } from '../../../src/core/machine.ts'
import { emptySet, has } from '../../../src/core/ops.ts'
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
import { type Rec, type SortedSet, maker } from '../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../src/core/work.ts'

/**
 * The timing of fencing by a message on sbd's disk. One node holds the target's sbd, its watchdog and the fencer's wait, so all share a clock.
 *
 * `fence_sbd` writes the message, and reports success after `msgwait`. The target's sbd reads its slot once a second, and resets the machine
 * if it finds the message. It feeds the watchdog for as long as its last read is younger than its I/O timeout plus that second. A target
 * that has lost its disk therefore lasts up to 4 s longer than the watchdog's timeout, and `msgwait` has to cover both.
 *
 * The models check that the target has been reset when the fencer reports success (`wasReset`). They assume that a read takes no time or
 * fails, that the watchdog works as `cluster/watchdog` assumes, and that sbd runs on the target (`SbdNotRunning`).
 */

const file = 'spec/cluster/models/sbd.mu'

/**
 * Faults at the target: its sbd hangs or is killed, or its reads of the disk fail from now on.
 * (spec/cluster/models/sbd.mu:11)
 */
export type SbdHangs = Rec & { readonly kind: 'SbdHangs' }

/** spec/cluster/models/sbd.mu:12 */
export type DiskLost = Rec & { readonly kind: 'DiskLost' }

/** The fencer writes the message. (spec/cluster/models/sbd.mu:14) */
export type WriteMessage = Rec & { readonly kind: 'WriteMessage' }

export const SbdHangsShape: RecordShape = { kind: 'record', name: 'SbdHangs', tag: true, fields: [] }

export const DiskLostShape: RecordShape = { kind: 'record', name: 'DiskLost', tag: true, fields: [] }

export const WriteMessageShape: RecordShape = { kind: 'record', name: 'WriteMessage', tag: true, fields: [] }

const nextRead$ = maker<Named>('kind')
const lastRead$ = maker<Named>('kind')
const bite$ = maker<Named>('kind')
const fencerWaits$ = maker<Named>('kind')

export interface SbdTargetConfig {
  readonly watchdog: number
  readonly msgwait: number
  readonly runs: boolean
}

export interface SbdTargetState {
  readonly hasMessage: boolean
  readonly hasDisk: boolean
  readonly isReset: boolean
  readonly countsAsFenced: boolean
  readonly armed: SortedSet<Named>
}

type SbdTargetGiven = Given<SbdTargetConfig>
type SbdTargetReading = Reading<SbdTargetConfig, SbdTargetState>
type SbdTargetWork = Work<SbdTargetConfig, SbdTargetState>

const nextRead: Named = nextRead$({ kind: 'nextRead' })

/** How long a read counts as recent: the default I/O timeout of 3 s, and one round of the loop. */
const lastRead: Named = lastRead$({ kind: 'lastRead' })

const bite: Named = bite$({ kind: 'bite' })

const fencerWaits: Named = fencerWaits$({ kind: 'fencerWaits' })

/** The state before `start`. */
function fresh(): SbdTargetState {
  return {
    hasMessage: false,
    hasDisk: true,
    isReset: false,
    countsAsFenced: false,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: SbdTargetState): Open<SbdTargetState> {
  return {
    hasMessage: state.hasMessage,
    hasDisk: state.hasDisk,
    isReset: state.isReset,
    countsAsFenced: state.countsAsFenced,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<SbdTargetWork> {
  return match<string, Reaction<SbdTargetWork>>(name)
    .with('start', () => x => onStart(x))
    .with('nextRead', () => x => onNextRead(x))
    .with('lastRead', () => ignoring('the next round of the loop no longer feeds the watchdog'))
    .with('bite', () => x => onBite(x))
    .with('SbdHangs', () => x => onSbdHangs(x))
    .with('DiskLost', () => x => onDiskLost(x))
    .with('WriteMessage', () => x => onWriteMessage(x))
    .with('fencerWaits', () => x => onFencerWaits(x))
    .otherwise(() => ignoring('not handled here'))
}

/** spec/cluster/models/sbd.mu:34 */
function onStart(x: SbdTargetWork): void {
  const { config } = x
  if (!x.asked(0, config.runs)) return x.refuse(0) // the machine runs no sbd
  x.arm(nextRead, 1000)
  x.arm(lastRead, 4000)
  x.arm(bite, config.watchdog)
}

/** spec/cluster/models/sbd.mu:40 */
function onNextRead(x: SbdTargetWork): void {
  const { config, state } = x
  if (!x.asked(1, !state.isReset)) return x.refuse(1) // the machine is down
  if (x.asked(2, state.hasDisk)) {
    x.arm(lastRead, 4000)
  }
  if (x.asked(3, state.hasDisk && state.hasMessage)) {
    state.isReset = x.wrote(4, true)
  }
  if (x.asked(5, has(state.armed, lastRead))) {
    x.arm(bite, config.watchdog)
  }
  x.arm(nextRead, 1000)
}

/** spec/cluster/models/sbd.mu:48 */
function onBite(x: SbdTargetWork): void {
  const { state } = x
  state.isReset = x.wrote(6, true)
}

/** spec/cluster/models/sbd.mu:49 */
function onSbdHangs(x: SbdTargetWork): void {
  x.cancel(nextRead)
}

/** spec/cluster/models/sbd.mu:50 */
function onDiskLost(x: SbdTargetWork): void {
  const { state } = x
  state.hasDisk = x.wrote(7, false)
}

/** spec/cluster/models/sbd.mu:52 */
function onWriteMessage(x: SbdTargetWork): void {
  const { config, state } = x
  state.hasMessage = x.wrote(8, true)
  x.arm(fencerWaits, config.msgwait)
}

/** spec/cluster/models/sbd.mu:56 */
function onFencerWaits(x: SbdTargetWork): void {
  const { state } = x
  state.countsAsFenced = x.wrote(9, true)
}

const settings: Settings<SbdTargetConfig> = {
  fields: [
    { name: 'watchdog', shape: { kind: 'duration' }, optional: true },
    { name: 'msgwait', shape: { kind: 'duration' }, optional: true },
    { name: 'runs', shape: { kind: 'bool' }, optional: true },
  ],
  defaults: {
    watchdog: () => 5000,
    msgwait: () => 10000,
    runs: () => true,
  },
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'when', file, line: 35, column: 10, text: 'config.runs', reason: 'the machine runs no sbd' },
  /* 1 */ { kind: 'when', file, line: 41, column: 10, text: 'not isReset', reason: 'the machine is down' },
  /* 2 */ { kind: 'if', file, line: 42, column: 8, text: 'hasDisk' },
  /* 3 */ { kind: 'if', file, line: 43, column: 8, text: 'hasDisk and hasMessage' },
  /* 4 */ { kind: 'assign', file, line: 43, column: 33, text: 'isReset := true', field: 'isReset' },
  /* 5 */ { kind: 'if', file, line: 44, column: 8, text: 'armed(lastRead)' },
  /* 6 */ { kind: 'assign', file, line: 48, column: 13, text: 'isReset := true', field: 'isReset' },
  /* 7 */ { kind: 'assign', file, line: 50, column: 17, text: 'hasDisk := false', field: 'hasDisk' },
  /* 8 */ { kind: 'assign', file, line: 53, column: 5, text: 'hasMessage := true', field: 'hasMessage' },
  /* 9 */ { kind: 'assign', file, line: 56, column: 20, text: 'countsAsFenced := true', field: 'countsAsFenced' },
]

const rules: Rules<SbdTargetConfig, SbdTargetState> = {
  state: [
    { name: 'hasMessage', shape: { kind: 'bool' }, durable: false },
    { name: 'hasDisk', shape: { kind: 'bool' }, durable: false },
    { name: 'isReset', shape: { kind: 'bool' }, durable: false },
    { name: 'countsAsFenced', shape: { kind: 'bool' }, durable: false },
  ],
  fresh,
  react,
  draft: (before, write) => produce<SbdTargetState, Open<SbdTargetState>>(before, write),
}

/** spec/cluster/models/sbd.mu:16 */
export const SbdTarget: Machine<SbdTargetConfig, SbdTargetState, {
  hears: SbdHangs | DiskLost | WriteMessage,
  emits: never,
  messages: never,
}> = {
  kind: 'machine',
  name: 'SbdTarget',
  module: 'cluster/models/sbd',
  hash: 'c964432d871beafe87dec0bf8f92dbe4991a95c780cb38ce393d479d96b8c895',
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [
    { kind: 'record', name: 'nextRead', tag: true, fields: [] },
    { kind: 'record', name: 'lastRead', tag: true, fields: [] },
    { kind: 'record', name: 'bite', tag: true, fields: [] },
    { kind: 'record', name: 'fencerWaits', tag: true, fields: [] },
  ],
  receives: [],
  hears: [SbdHangsShape, DiskLostShape, WriteMessageShape],
  sends: [],
  emits: [],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
