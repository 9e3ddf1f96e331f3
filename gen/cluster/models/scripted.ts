// Written by `npm run gen` from spec/cluster/models/scripted.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, Site } from '../../../src/core/machine.ts'
import { emptySet } from '../../../src/core/ops.ts'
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
import { type DateEvent, DateEventShape, type EventDated, EventDatedShape } from '../../cluster/fence-history.ts'
import {
  type Announce,
  AnnounceShape,
  type Announced,
  AnnouncedShape,
  type ClusterRequest,
  ClusterRequestShape,
} from '../../cluster/messages.ts'
import { type Carry, CarryShape } from '../../cluster/models/abstract-ring.ts'
import { answersStopped, ticketOrder } from '../../cluster/ticket-requests.ts'
import { $hashes } from '../../hashes.ts'
import type { Ring } from '../../totem/types.ts'

/** Single machines for scenarios that play their host and the other members. Node 1 is the one under test. */

const file = 'spec/cluster/models/scripted.mu'

/** A ticket member's request, and what the node's control socket makes of it. */
export type TicketWritten = Rec & {
  readonly kind: 'TicketWritten'
  readonly granted: boolean
  readonly standby: boolean
  readonly validFor: number | null
}

export type TicketOrdered = Rec & {
  readonly kind: 'TicketOrdered'
  readonly order: ClusterRequest
  readonly stopped: boolean | null
}

export const TicketWrittenShape: RecordShape = {
  kind: 'record',
  name: 'TicketWritten',
  tag: true,
  fields: [
    { name: 'granted', shape: { kind: 'bool' } },
    { name: 'standby', shape: { kind: 'bool' } },
    { name: 'validFor', shape: { kind: 'option', of: { kind: 'duration' } } },
  ],
}

export const TicketOrderedShape: RecordShape = {
  kind: 'record',
  name: 'TicketOrdered',
  tag: true,
  fields: [
    { name: 'order', shape: ClusterRequestShape },
    { name: 'stopped', shape: { kind: 'option', of: { kind: 'bool' } } },
  ],
}

const Ring$ = maker<Ring>('rep', 'seq')
const Carry$ = maker<Carry>('kind', 'word')
const Announced$ = maker<Announced>('kind', 'word', 'from')
const EventDated$ = maker<EventDated>('kind', 'event')
const TicketOrdered$ = maker<TicketOrdered>('kind', 'order', 'stopped')

export const firstRing: Ring = Ring$({ rep: 1, seq: 4 })

export const nextRing: Ring = Ring$({ rep: 1, seq: 8 })

export interface LoopbackConfig {}

export interface LoopbackState {
  readonly armed: SortedSet<Named>
}

type LoopbackGiven = Given<LoopbackConfig>
type LoopbackReading = Reading<LoopbackConfig, LoopbackState>
type LoopbackWork = Work<LoopbackConfig, LoopbackState>

/** The state before `start`. */
function freshOfLoopback(): LoopbackState {
  return {
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfLoopback(state: LoopbackState): Open<LoopbackState> {
  return {
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfLoopback(name: string): Reaction<LoopbackWork> {
  return match<string, Reaction<LoopbackWork>>(name)
    .with('start', () => () => {})
    .with('Announce', () => (x, { body }) => onAnnounce(x, body as Announce))
    .with('Carry', () => (x, { body }) => onCarry(x, body as Carry))
    .with('DateEvent', () => (x, { body }) => onDateEvent(x, body as DateEvent))
    .otherwise(() => ignoring('not handled here'))
}

function onAnnounce(x: LoopbackWork, { word: msg }: Announce): void {
  const { self } = x
  x.send(Carry$({ kind: 'Carry', word: msg }), self)
}

function onCarry(x: LoopbackWork, { word: msg }: Carry): void {
  const { self } = x
  x.emit(Announced$({ kind: 'Announced', word: msg, from: self }))
}

function onDateEvent(x: LoopbackWork, { event }: DateEvent): void {
  x.emit(EventDated$({ kind: 'EventDated', event }))
}

const settingsOfLoopback: Settings<LoopbackConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfLoopback: readonly Site[] = []

const rulesOfLoopback: Rules<LoopbackConfig, LoopbackState> = {
  state: [],
  fresh: freshOfLoopback,
  react: reactOfLoopback,
  draft: (before, write) => produce<LoopbackState, Open<LoopbackState>>(before, write),
}

/** Delivers a node's own multicasts a millisecond later. */
export const Loopback: Machine<LoopbackConfig, LoopbackState, {
  hears: Announce | DateEvent,
  emits: Announced | EventDated,
  messages: Carry,
}> = {
  kind: 'machine',
  name: 'Loopback',
  module: 'cluster/models/scripted',
  hash: $hashes['cluster/models/scripted.Loopback'],
  imports: 'acc1583502bfc764',
  config: settingsOfLoopback.fields,
  phases: [],
  state: rulesOfLoopback.state,
  timers: [],
  receives: [CarryShape],
  hears: [AnnounceShape, DateEventShape],
  sends: [CarryShape],
  emits: [AnnouncedShape, EventDatedShape],
  sites: sitesOfLoopback,
  rules: rulesOfLoopback,
  configure: (self, given) => configure(settingsOfLoopback, self, given),
  initial: (context, kept) => firstState(rulesOfLoopback, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfLoopback, context, state, input, watch),
  quick: quickStep(rulesOfLoopback, copyOfLoopback),
}

export interface TicketSocketConfig {}

export interface TicketSocketState {
  readonly armed: SortedSet<Named>
}

type TicketSocketGiven = Given<TicketSocketConfig>
type TicketSocketReading = Reading<TicketSocketConfig, TicketSocketState>
type TicketSocketWork = Work<TicketSocketConfig, TicketSocketState>

/** The state before `start`. */
function freshOfTicketSocket(): TicketSocketState {
  return {
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfTicketSocket(state: TicketSocketState): Open<TicketSocketState> {
  return {
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfTicketSocket(name: string): Reaction<TicketSocketWork> {
  return match<string, Reaction<TicketSocketWork>>(name)
    .with('start', () => () => {})
    .with('TicketWritten', () => (x, { body }) => onTicketWritten(x, body as TicketWritten))
    .otherwise(() => ignoring('not handled here'))
}

function onTicketWritten(x: TicketSocketWork, { granted, standby, validFor }: TicketWritten): void {
  const order = ticketOrder('shop', granted, standby, validFor)
  x.emit(TicketOrdered$({ kind: 'TicketOrdered', order, stopped: answersStopped(order, true) }))
}

const settingsOfTicketSocket: Settings<TicketSocketConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfTicketSocket: readonly Site[] = []

const rulesOfTicketSocket: Rules<TicketSocketConfig, TicketSocketState> = {
  state: [],
  fresh: freshOfTicketSocket,
  react: reactOfTicketSocket,
  draft: (before, write) => produce<TicketSocketState, Open<TicketSocketState>>(before, write),
}

export const TicketSocket: Machine<TicketSocketConfig, TicketSocketState, {
  hears: TicketWritten,
  emits: TicketOrdered,
  messages: never,
}> = {
  kind: 'machine',
  name: 'TicketSocket',
  module: 'cluster/models/scripted',
  hash: $hashes['cluster/models/scripted.TicketSocket'],
  imports: 'acc1583502bfc764',
  config: settingsOfTicketSocket.fields,
  phases: [],
  state: rulesOfTicketSocket.state,
  timers: [],
  receives: [],
  hears: [TicketWrittenShape],
  sends: [],
  emits: [TicketOrderedShape],
  sites: sitesOfTicketSocket,
  rules: rulesOfTicketSocket,
  configure: (self, given) => configure(settingsOfTicketSocket, self, given),
  initial: (context, kept) => firstState(rulesOfTicketSocket, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfTicketSocket, context, state, input, watch),
  quick: quickStep(rulesOfTicketSocket, copyOfTicketSocket),
}
