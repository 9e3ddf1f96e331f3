// Written by `npm run gen` from spec/cluster/models/fence-history.mu. Do not edit.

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
import { List, type Rec, type SortedSet, maker } from '../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../src/core/work.ts'
import { type DateEvent, DateEventShape, type EventDated, EventDatedShape } from '../../cluster/fence-history.ts'
import type { Call } from '../../cluster/fence-levels.ts'
import { type FencingFailed, FencingFailedShape } from '../../cluster/fence-scheduler.ts'
import { type FencingOver, FencingOverShape, type Request } from '../../cluster/fencer.ts'
import {
  type Announce,
  AnnounceShape,
  type Announced,
  AnnouncedShape,
  type FencingOrdered,
  FencingOrderedShape,
} from '../../cluster/messages.ts'
import {
  type DeliverMessage,
  DeliverMessageShape,
  type MulticastMessage,
  MulticastMessageShape,
} from '../../cluster/models/watchdog.ts'
import { $hashes } from '../../hashes.ts'
import { type Regular, RegularShape, type SyncDone, SyncDoneShape } from '../../totem/types.ts'

/** The fencing history of three nodes, limited to one success and one failure. */

const file = 'spec/cluster/models/fence-history.mu'

/** An attempt of this node to fence ends, with success or failure. */
export type Conclude = Rec & { readonly kind: 'Conclude'; readonly done: boolean }

/** An operator on this node requests the fencing of node 3. */
export type OrderFencing = Rec & { readonly kind: 'OrderFencing' }

export const ConcludeShape: RecordShape = {
  kind: 'record',
  name: 'Conclude',
  tag: true,
  fields: [{ name: 'done', shape: { kind: 'bool' } }],
}

export const OrderFencingShape: RecordShape = { kind: 'record', name: 'OrderFencing', tag: true, fields: [] }

const SyncDone$ = maker<SyncDone>('kind', 'ring')
const MulticastMessage$ = maker<MulticastMessage>('kind', 'payload')
const Announced$ = maker<Announced>('kind', 'word', 'from')
const FencingOver$ = maker<FencingOver>('kind', 'node', 'action', 'done', 'succeeded')
const FencingFailed$ = maker<FencingFailed>('kind', 'node', 'action', 'fencers', 'retry')
const Request$ = maker<Request>(
  'name',
  'action',
  'timeout',
  'delay',
  'barred',
  'succeeded',
  'undelayed',
  'restoring',
  'othersTried',
  'needsConsent',
)
const FencingOrdered$ = maker<FencingOrdered>('kind', 'node', 'request', 'origin')
const EventDated$ = maker<EventDated>('kind', 'event')

export interface ChroniclerConfig {}

export interface ChroniclerState {
  readonly view: SortedSet<NodeId>
  readonly armed: SortedSet<Named>
}

type ChroniclerGiven = Given<ChroniclerConfig>
type ChroniclerReading = Reading<ChroniclerConfig, ChroniclerState>
type ChroniclerWork = Work<ChroniclerConfig, ChroniclerState>

/** The state before `start`. */
function fresh(): ChroniclerState {
  return {
    view: emptySet<NodeId>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: ChroniclerState): Open<ChroniclerState> {
  return {
    view: state.view,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<ChroniclerWork> {
  return match<string, Reaction<ChroniclerWork>>(name)
    .with('start', () => () => {})
    .with('Regular', () => (x, { body }) => onRegular(x, body as Regular))
    .with('Announce', () => (x, { body }) => onAnnounce(x, body as Announce))
    .with('GotWord', () => (x, { body }) => onDeliverMessage(x, body as DeliverMessage))
    .with('Conclude', () => (x, { body }) => onConclude(x, body as Conclude))
    .with('OrderFencing', () => x => onOrderFencing(x))
    .with('DateEvent', () => (x, { body }) => onDateEvent(x, body as DateEvent))
    .otherwise(() => ignoring('not handled here'))
}

function onRegular(x: ChroniclerWork, { ring, members }: Regular): void {
  const { state } = x
  state.view = x.wrote(0, members)
  x.emit(SyncDone$({ kind: 'SyncDone', ring }))
}

function onAnnounce(x: ChroniclerWork, { word: msg }: Announce): void {
  x.emit(MulticastMessage$({ kind: 'CastWord', payload: msg }))
}

function onDeliverMessage(x: ChroniclerWork, { payload, from: from2 }: DeliverMessage): void {
  x.emit(Announced$({ kind: 'Announced', word: payload, from: from2 }))
}

function onConclude(x: ChroniclerWork, { done: done2 }: Conclude): void {
  const { self } = x
  if (x.asked(1, done2)) {
    x.emit(FencingOver$({ kind: 'FencingOver', node: 1, action: 'reboot', done: true, succeeded: emptySet<Call>() }))
  } else {
    x.emit(FencingFailed$({
      kind: 'FencingFailed',
      node: 1,
      action: 'reboot',
      fencers: List.of<NodeId>(self),
      retry: 0,
    }))
  }
}

function onOrderFencing(x: ChroniclerWork): void {
  const { self, state } = x
  if (!x.asked(2, has(state.view, 3))) return x.refuse(2) // no new ring would end the request
  const request = Request$({
    name: 'c',
    action: 'off',
    timeout: 60000,
    delay: 0,
    barred: emptySet<string>(),
    succeeded: emptySet<Call>(),
    undelayed: false,
    restoring: false,
    othersTried: null,
    needsConsent: false,
  })
  x.emit(FencingOrdered$({ kind: 'FencingOrdered', node: 3, request, origin: self }))
}

function onDateEvent(x: ChroniclerWork, { event }: DateEvent): void {
  x.emit(EventDated$({ kind: 'EventDated', event }))
}

const settings: Settings<ChroniclerConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 20, column: 5, text: 'view := members', field: 'view' },
  /* 1 */ { kind: 'if', file, line: 26, column: 8, text: 'done' },
  /* 2 */ { kind: 'when', file, line: 33, column: 10, text: '3 in view', reason: 'no new ring would end the request' },
]

const rules: Rules<ChroniclerConfig, ChroniclerState> = {
  state: [
    { name: 'view', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
  ],
  fresh,
  react,
  draft: (before, write) => produce<ChroniclerState, Open<ChroniclerState>>(before, write),
}

export const Chronicler: Machine<ChroniclerConfig, ChroniclerState, {
  hears: Regular | Announce | DeliverMessage | Conclude | OrderFencing | DateEvent,
  emits: SyncDone | MulticastMessage | Announced | FencingOver | FencingFailed | FencingOrdered | EventDated,
  messages: never,
}> = {
  kind: 'machine',
  name: 'Chronicler',
  module: 'cluster/models/fence-history',
  hash: $hashes['cluster/models/fence-history.Chronicler'],
  imports: '17a9dd92fb1f19ae',
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [],
  receives: [],
  hears: [RegularShape, AnnounceShape, DeliverMessageShape, ConcludeShape, OrderFencingShape, DateEventShape],
  sends: [],
  emits: [
    SyncDoneShape,
    MulticastMessageShape,
    AnnouncedShape,
    FencingOverShape,
    FencingFailedShape,
    FencingOrderedShape,
    EventDatedShape,
  ],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
