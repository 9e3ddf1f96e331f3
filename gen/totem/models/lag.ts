// Written by `npm run gen` from spec/totem/models/lag.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../../src/core/machine.ts'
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
import { $hashes } from '../../hashes.ts'
import {
  type DeliveriesStalled,
  DeliveriesStalledShape,
  type TakeDeliveries,
  TakeDeliveriesShape,
} from '../../totem/delivery-queue.ts'
import { type AwaitSave, AwaitSaveShape, type SaveEnded, SaveEndedShape } from '../../totem/saves.ts'
import {
  type Delivered,
  DeliveredShape,
  type Installed,
  InstalledShape,
  type Regular,
  RegularShape,
} from '../../totem/types.ts'

/**
 * Nodes whose disks and controllers lag behind their ring (see `totem/evs/reservation` and `totem/delivery-queue`).
 */

const file = 'spec/totem/models/lag.mu'

export type Flush = Rec & { readonly kind: 'Flush' }

export type PlanBegins = Rec & { readonly kind: 'PlanBegins' }

export type PlanEnds = Rec & { readonly kind: 'PlanEnds' }

export const FlushShape: RecordShape = { kind: 'record', name: 'Flush', tag: true, fields: [] }

export const PlanBeginsShape: RecordShape = { kind: 'record', name: 'PlanBegins', tag: true, fields: [] }

export const PlanEndsShape: RecordShape = { kind: 'record', name: 'PlanEnds', tag: true, fields: [] }

const SaveEnded$ = maker<SaveEnded>('kind', 'owner', 'number', 'stored')
const allowance$ = maker<Named>('kind')
const TakeDeliveries$ = maker<TakeDeliveries>('kind', 'count', 'waited')

export interface ReservationDiskConfig {}

export interface ReservationDiskState {
  readonly asked: number | null
  readonly flushed: number
  readonly armed: SortedSet<Named>
}

type ReservationDiskGiven = Given<ReservationDiskConfig>
type ReservationDiskReading = Reading<ReservationDiskConfig, ReservationDiskState>
type ReservationDiskWork = Work<ReservationDiskConfig, ReservationDiskState>

/** The state before `start`. */
function freshOfReservationDisk(): ReservationDiskState {
  return {
    asked: null,
    flushed: 0,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfReservationDisk(state: ReservationDiskState): Open<ReservationDiskState> {
  return {
    asked: state.asked,
    flushed: state.flushed,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfReservationDisk(name: string): Reaction<ReservationDiskWork> {
  return match<string, Reaction<ReservationDiskWork>>(name)
    .with('start', () => () => {})
    .with('AwaitSave', () => (x, { body }) => onAwaitSave(x, body as AwaitSave))
    .with('Flush', () => x => onFlush(x))
    .otherwise(() => ignoring('not handled here'))
}

function onAwaitSave(x: ReservationDiskWork, { number: number2 }: AwaitSave): void {
  const { state } = x
  state.asked = x.wrote(0, number2)
}

function onFlush(x: ReservationDiskWork): void {
  const { state } = x
  if (!x.asked(1, state.asked !== null)) return x.refuse(1) // nothing is unsaved
  const number2 = state.asked
  if (number2 !== null) {
    state.flushed = x.wrote(2, number2)
    state.asked = x.wrote(3, null)
    x.emit(SaveEnded$({ kind: 'SaveEnded', owner: 'Evs', number: number2, stored: true }))
  } else {}
}

const settingsOfReservationDisk: Settings<ReservationDiskConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfReservationDisk: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 21, column: 26, text: 'asked := Some(number)', field: 'asked' },
  /* 1 */ { kind: 'when', file, line: 23, column: 10, text: 'asked is Some(number)', reason: 'nothing is unsaved' },
  /* 2 */ { kind: 'assign', file, line: 24, column: 5, text: 'flushed := number', field: 'flushed' },
  /* 3 */ { kind: 'assign', file, line: 25, column: 5, text: 'asked := None', field: 'asked' },
]

const rulesOfReservationDisk: Rules<ReservationDiskConfig, ReservationDiskState> = {
  state: [
    { name: 'asked', shape: { kind: 'option', of: { kind: 'int' } }, durable: false },
    { name: 'flushed', shape: { kind: 'int' }, durable: false },
  ],
  fresh: freshOfReservationDisk,
  react: reactOfReservationDisk,
  draft: (before, write) => produce<ReservationDiskState, Open<ReservationDiskState>>(before, write),
}

/** Saves the reservations of `Evs` only at a `Flush`. */
export const ReservationDisk: Machine<ReservationDiskConfig, ReservationDiskState, {
  hears: AwaitSave | Flush,
  emits: SaveEnded,
  messages: never,
}> = {
  kind: 'machine',
  name: 'ReservationDisk',
  module: 'totem/models/lag',
  hash: $hashes['totem/models/lag.ReservationDisk'],
  imports: '9ec7c4419cc93a7c',
  config: settingsOfReservationDisk.fields,
  phases: [],
  state: rulesOfReservationDisk.state,
  timers: [],
  receives: [],
  hears: [AwaitSaveShape, FlushShape],
  sends: [],
  emits: [SaveEndedShape],
  sites: sitesOfReservationDisk,
  rules: rulesOfReservationDisk,
  configure: (self, given) => configure(settingsOfReservationDisk, self, given),
  initial: (context, kept) => firstState(rulesOfReservationDisk, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfReservationDisk, context, state, input, watch),
  quick: quickStep(rulesOfReservationDisk, copyOfReservationDisk),
}

export interface RuntimeConfig {
  readonly plansAtStart: SortedSet<NodeId>
}

export interface RuntimeState {
  readonly planning: boolean
  readonly halted: boolean
  /** The members as the machines above the queue know them. */
  readonly told: SortedSet<NodeId>
  readonly armed: SortedSet<Named>
}

type RuntimeGiven = Given<RuntimeConfig>
type RuntimeReading = Reading<RuntimeConfig, RuntimeState>
type RuntimeWork = Work<RuntimeConfig, RuntimeState>

/** Runs for as long as the machines above may lag behind a new ring. */
const allowance: Named = allowance$({ kind: 'allowance' })

/** The state before `start`. */
function freshOfRuntime({ config, self }: RuntimeGiven): RuntimeState {
  return {
    planning: has(config.plansAtStart, self),
    halted: false,
    told: emptySet<NodeId>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfRuntime(state: RuntimeState): Open<RuntimeState> {
  return {
    planning: state.planning,
    halted: state.halted,
    told: state.told,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfRuntime(name: string): Reaction<RuntimeWork> {
  return match<string, Reaction<RuntimeWork>>(name)
    .with('start', () => () => {})
    .with('allowance', () => ignoring('only its being armed matters'))
    .with('Delivered', () => x => onDelivered(x))
    .with('Installed', () => x => onInstalled(x))
    .with('Regular', () => (x, { body }) => onRegular(x, body as Regular))
    .with('PlanBegins', () => x => onPlanBegins(x))
    .with('PlanEnds', () => x => onPlanEnds(x))
    .with('DeliveriesStalled', () => x => onDeliveriesStalled(x))
    .otherwise(() => ignoring('not handled here'))
}

function onDelivered(x: RuntimeWork): void {
  takeAll(x)
}

function onInstalled(x: RuntimeWork): void {
  const { state } = x
  if (x.asked(1, state.planning && !has(state.armed, allowance))) {
    x.arm(allowance, 3000)
  }
  takeAll(x)
}

function onRegular(x: RuntimeWork, { members }: Regular): void {
  const { state } = x
  state.told = x.wrote(2, members)
}

function onPlanBegins(x: RuntimeWork): void {
  const { state } = x
  state.planning = x.wrote(3, true)
}

function onPlanEnds(x: RuntimeWork): void {
  const { state } = x
  if (!x.asked(4, state.planning)) return x.refuse(4) // no plan is being computed
  state.planning = x.wrote(5, false)
  x.cancel(allowance)
  takeAll(x)
}

function onDeliveriesStalled(x: RuntimeWork): void {
  const { state } = x
  state.halted = x.wrote(6, true)
}

function takeAll(x: RuntimeWork): void {
  const { state } = x
  if (x.asked(0, !state.planning)) {
    x.emit(TakeDeliveries$({ kind: 'TakeDeliveries', count: 1000, waited: 0 }))
  }
}

function mayLag({ state }: RuntimeReading): boolean {
  return has(state.armed, allowance)
}

const settingsOfRuntime: Settings<RuntimeConfig> = {
  fields: [
    { name: 'plansAtStart', shape: { kind: 'set', of: { kind: 'node' } }, optional: true },
  ],
  defaults: {
    plansAtStart: () => emptySet<NodeId>(),
  },
  requires: [],
}

const sitesOfRuntime: readonly Site[] = [
  /* 0 */ { kind: 'if', file, line: 95, column: 8, text: 'not planning' },
  /* 1 */ { kind: 'if', file, line: 99, column: 8, text: 'planning and not armed(allowance)' },
  /* 2 */ { kind: 'assign', file, line: 102, column: 25, text: 'told := members', field: 'told' },
  /* 3 */ { kind: 'assign', file, line: 103, column: 19, text: 'planning := true', field: 'planning' },
  /* 4 */ { kind: 'when', file, line: 105, column: 10, text: 'planning', reason: 'no plan is being computed' },
  /* 5 */ { kind: 'assign', file, line: 106, column: 5, text: 'planning := false', field: 'planning' },
  /* 6 */ { kind: 'assign', file, line: 110, column: 26, text: 'halted := true', field: 'halted' },
]

const rulesOfRuntime: Rules<RuntimeConfig, RuntimeState> = {
  state: [
    { name: 'planning', shape: { kind: 'bool' }, durable: false },
    { name: 'halted', shape: { kind: 'bool' }, durable: false },
    { name: 'told', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
  ],
  fresh: freshOfRuntime,
  react: reactOfRuntime,
  draft: (before, write) => produce<RuntimeState, Open<RuntimeState>>(before, write),
}

/** Plays the runtime, which empties the queue unless a plan is being computed. */
export const Runtime: Machine<RuntimeConfig, RuntimeState, {
  hears: Delivered | Installed | Regular | PlanBegins | PlanEnds | DeliveriesStalled,
  emits: TakeDeliveries,
  messages: never,
}> = {
  kind: 'machine',
  name: 'Runtime',
  module: 'totem/models/lag',
  hash: $hashes['totem/models/lag.Runtime'],
  imports: '9ec7c4419cc93a7c',
  config: settingsOfRuntime.fields,
  phases: [],
  state: rulesOfRuntime.state,
  timers: [{ kind: 'record', name: 'allowance', tag: true, fields: [] }],
  receives: [],
  hears: [DeliveredShape, InstalledShape, RegularShape, PlanBeginsShape, PlanEndsShape, DeliveriesStalledShape],
  sends: [],
  emits: [TakeDeliveriesShape],
  sites: sitesOfRuntime,
  rules: rulesOfRuntime,
  configure: (self, given) => configure(settingsOfRuntime, self, given),
  initial: (context, kept) => firstState(rulesOfRuntime, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfRuntime, context, state, input, watch),
  quick: quickStep(rulesOfRuntime, copyOfRuntime),
}
