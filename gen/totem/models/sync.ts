// Written by `npm run gen` from spec/totem/models/sync.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../../src/core/machine.ts'
import { append, emptyMap, emptySet, get, put, union } from '../../../src/core/ops.ts'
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
import { List, type SortedMap, type SortedSet, maker, same, setOf } from '../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../src/core/work.ts'
import { $hashes } from '../../hashes.ts'
import { type Activate, ActivateShape, type Turn, TurnShape } from '../../totem/sync.ts'
import {
  type Deliver,
  DeliverShape,
  type Multicast,
  MulticastShape,
  type Payload,
  type Regular,
  RegularShape,
  type SyncDone,
  SyncDoneShape,
} from '../../totem/types.ts'

/** The synchronisation of services, over an abstract membership. */

const file = 'spec/totem/models/sync.mu'

const Note$ = maker<Payload>('kind', 'id')
const Multicast$ = maker<Multicast>('kind', 'payload')

export interface SyncedServicesConfig {}

export interface SyncedServicesState {
  readonly view: SortedSet<NodeId>
  readonly reported: SortedMap<number, SortedSet<NodeId>>
  readonly activated: List<number>
  readonly early: boolean
  readonly finished: boolean
  readonly armed: SortedSet<Named>
}

type SyncedServicesGiven = Given<SyncedServicesConfig>
type SyncedServicesReading = Reading<SyncedServicesConfig, SyncedServicesState>
type SyncedServicesWork = Work<SyncedServicesConfig, SyncedServicesState>

/** The state before `start`. */
function fresh(): SyncedServicesState {
  return {
    view: emptySet<NodeId>(),
    reported: emptyMap<number, SortedSet<NodeId>>(),
    activated: List.of<number>(),
    early: false,
    finished: false,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: SyncedServicesState): Open<SyncedServicesState> {
  return {
    view: state.view,
    reported: state.reported,
    activated: state.activated,
    early: state.early,
    finished: state.finished,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<SyncedServicesWork> {
  return match<string, Reaction<SyncedServicesWork>>(name)
    .with('start', () => () => {})
    .with('Regular', () => (x, { body }) => onRegular(x, body as Regular))
    .with('Turn', () => (x, { body }) => onTurn(x, body as Turn))
    .with('Deliver', () => (x, { body }) => onDeliver(x, body as Deliver))
    .with('Activate', () => (x, { body }) => onActivate(x, body as Activate))
    .with('SyncDone', () => x => onSyncDone(x))
    .otherwise(() => ignoring('not handled here'))
}

function onRegular(x: SyncedServicesWork, { members }: Regular): void {
  const { state } = x
  state.view = x.wrote(0, members)
  state.reported = x.wrote(1, emptyMap<number, SortedSet<NodeId>>())
  state.activated = x.wrote(2, List.of<number>())
  state.finished = x.wrote(3, false)
}

function onTurn(x: SyncedServicesWork, { service }: Turn): void {
  x.emit(Multicast$({ kind: 'Multicast', payload: Note$({ kind: 'Note', id: service }) }))
}

function onDeliver(x: SyncedServicesWork, { payload, from: from2 }: Deliver): void {
  const { state } = x
  if (!x.asked(4, payload.kind === 'Note')) return x.refuse(4) // it is for Sync
  if (payload.kind === 'Note') {
    const { id: service } = payload
    state.reported = x.wrote(
      5,
      put(state.reported, service, union(get(state.reported, service) ?? emptySet<NodeId>(), setOf<NodeId>([from2]))),
    )
  } else {}
}

function onActivate(x: SyncedServicesWork, { service }: Activate): void {
  const { state } = x
  state.activated = x.wrote(6, append(state.activated, service))
  state.early = x.wrote(7, state.early || !same(get(state.reported, service), state.view))
}

function onSyncDone(x: SyncedServicesWork): void {
  const { state } = x
  state.finished = x.wrote(8, true)
}

const settings: Settings<SyncedServicesConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 16, column: 5, text: 'view := members', field: 'view' },
  /* 1 */ { kind: 'assign', file, line: 17, column: 5, text: 'reported := {}', field: 'reported' },
  /* 2 */ { kind: 'assign', file, line: 18, column: 5, text: 'activated := []', field: 'activated' },
  /* 3 */ { kind: 'assign', file, line: 19, column: 5, text: 'finished := false', field: 'finished' },
  /* 4 */ { kind: 'when', file, line: 23, column: 10, text: 'payload is Note(service)', reason: 'it is for Sync' },
  /* 5 */ { kind: 'assign', file, line: 24, column: 5, text: 'reported[service] := (get(reported, service) ?? {}) + { from }', field: 'reported' },
  /* 6 */ { kind: 'assign', file, line: 27, column: 5, text: 'activated := append(activated, service)', field: 'activated' },
  /* 7 */ { kind: 'assign', file, line: 28, column: 5, text: 'early := early or get(reported, service) != Some(view)', field: 'early' },
  /* 8 */ { kind: 'assign', file, line: 30, column: 17, text: 'finished := true', field: 'finished' },
]

const rules: Rules<SyncedServicesConfig, SyncedServicesState> = {
  state: [
    { name: 'view', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    {
      name: 'reported',
      shape: { kind: 'map', key: { kind: 'int' }, of: { kind: 'set', of: { kind: 'node' } } },
      durable: false,
    },
    { name: 'activated', shape: { kind: 'list', of: { kind: 'int' } }, durable: false },
    { name: 'early', shape: { kind: 'bool' }, durable: false },
    { name: 'finished', shape: { kind: 'bool' }, durable: false },
  ],
  fresh,
  react,
  draft: (before, write) => produce<SyncedServicesState, Open<SyncedServicesState>>(before, write),
}

/** Each service multicasts its id in its turn. */
export const SyncedServices: Machine<SyncedServicesConfig, SyncedServicesState, {
  hears: Regular | Turn | Deliver | Activate | SyncDone,
  emits: Multicast,
  messages: never,
}> = {
  kind: 'machine',
  name: 'SyncedServices',
  module: 'totem/models/sync',
  hash: $hashes['totem/models/sync.SyncedServices'],
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [],
  receives: [],
  hears: [RegularShape, TurnShape, DeliverShape, ActivateShape, SyncDoneShape],
  sends: [],
  emits: [MulticastShape],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
