// Written by `npm run gen` from spec/totem/sync.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../src/core/machine.ts'
import { drop, emptyMap, emptySet, has, keysOf, put, size, subset, toList, union, without } from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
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
import { List, type Rec, type SortedMap, type SortedSet, maker, same, setOf } from '../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../src/core/work.ts'
import { $hashes } from '../hashes.ts'
import {
  type Deliver,
  DeliverShape,
  type Multicast,
  MulticastShape,
  type Payload,
  type Regular,
  RegularShape,
  type Ring,
  RingShape,
  type SyncDone,
  SyncDoneShape,
} from '../totem/types.ts'

/**
 * Synchronises the services after each new ring, as corosync's sync.c does. Members exchange two payloads: `ServiceBuild` and
 * `Barrier`.
 *
 * A normal run:
 *
 * 1. On `Regular`, each member multicasts the ids of its services in `ServiceBuild`.
 * 2. The members take the union of these ids in ascending order. `Turn` lets the current service multicast its state, and a `Barrier`
 * follows. A member sends the barrier even for a service that it lacks.
 * 3. When all members' barriers are delivered, the machine emits `Activate` and starts the next turn. `SyncDone` follows the last.
 *
 * A new ring restarts the synchronisation.
 *
 * Invariant: a service is activated only after the messages of every member's turn are delivered. The model `SyncTurns` checks
 * that, and the mutant `BarrierFirst` breaks it.
 */

const file = 'spec/totem/sync.mu'
const { itemAt } = partialOps(file)

/** Up: this service must now multicast its state. */
export type Turn = Rec & { readonly kind: 'Turn'; readonly service: number }

/**
 * Up: replaces `Turn` in an abstract membership that has no list of services. This member must now multicast its state.
 */
export type SyncTurn = Rec & { readonly kind: 'Speak' }

/** Up: every member has finished this service's turn, so the service applies the state that it received. */
export type Activate = Rec & { readonly kind: 'Activate'; readonly service: number }

/**
 * Down: on this ring, the service's turn must not end before its `Release`. It has effect only until the service has handled `Turn`.
 */
export type Hold = Rec & { readonly kind: 'Hold'; readonly service: number }

export type Release = Rec & { readonly kind: 'Release'; readonly service: number }

/** Internal: the service has queued the messages of its turn. */
export type TurnQueued = Rec & { readonly kind: 'Said' }

export const TurnShape: RecordShape = {
  kind: 'record',
  name: 'Turn',
  tag: true,
  fields: [{ name: 'service', shape: { kind: 'int' } }],
}

export const SyncTurnShape: RecordShape = { kind: 'record', name: 'Speak', source: 'SyncTurn', tag: true, fields: [] }

export const ActivateShape: RecordShape = {
  kind: 'record',
  name: 'Activate',
  tag: true,
  fields: [{ name: 'service', shape: { kind: 'int' } }],
}

export const HoldShape: RecordShape = {
  kind: 'record',
  name: 'Hold',
  tag: true,
  fields: [{ name: 'service', shape: { kind: 'int' } }],
}

export const ReleaseShape: RecordShape = {
  kind: 'record',
  name: 'Release',
  tag: true,
  fields: [{ name: 'service', shape: { kind: 'int' } }],
}

export const TurnQueuedShape: RecordShape = {
  kind: 'record',
  name: 'Said',
  source: 'TurnQueued',
  tag: true,
  fields: [],
}

const Ring$ = maker<Ring>('rep', 'seq')
const ServiceBuild$ = maker<Payload>('kind', 'ring', 'services')
const Multicast$ = maker<Multicast>('kind', 'payload')
const Activate$ = maker<Activate>('kind', 'service')
const Barrier$ = maker<Payload>('kind', 'ring')
const TurnQueued$ = maker<TurnQueued>('kind')
const SyncDone$ = maker<SyncDone>('kind', 'ring')
const Turn$ = maker<Turn>('kind', 'service')

export type SyncPhase = 'Idle' | 'Building' | 'Turning'

export interface SyncConfig {
  /** The ids of this node's services, as in corosync: 0 is cmap, 2 is CPG, and 5 is votequorum. */
  readonly services: SortedSet<number>
}

export interface SyncState {
  readonly phase: SyncPhase
  readonly ring: Ring
  readonly members: SortedSet<NodeId>
  /** The services that have emitted `Hold` and no `Release` yet. */
  readonly held: SortedSet<number>
  /** The services that each member has reported. */
  readonly built: SortedMap<NodeId, SortedSet<number>>
  /** The services still to be synchronised. The first is the current one. */
  readonly turns: List<number>
  /** The members whose barrier for the current service has been delivered. */
  readonly done: SortedSet<NodeId>
  readonly armed: SortedSet<Named>
}

type SyncGiven = Given<SyncConfig>
type SyncReading = Reading<SyncConfig, SyncState>
type SyncWork = Work<SyncConfig, SyncState>

/** The state before `start`. */
function fresh({ self }: SyncGiven): SyncState {
  return {
    phase: 'Idle',
    ring: Ring$({ rep: self, seq: 0 }),
    members: emptySet<NodeId>(),
    held: emptySet<number>(),
    built: emptyMap<NodeId, SortedSet<number>>(),
    turns: List.of<number>(),
    done: emptySet<NodeId>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: SyncState): Open<SyncState> {
  return {
    phase: state.phase,
    ring: state.ring,
    members: state.members,
    held: state.held,
    built: state.built,
    turns: state.turns,
    done: state.done,
    armed: state.armed,
  }
}

/** Fields that are tied to other phases go back to what they were at first; whether any was not there. */
function settle(state: Open<SyncState>, first: SyncState): boolean {
  const { phase } = state
  let settled = false
  if (phase !== 'Building' && !same(state.built, first.built)) {
    state.built = first.built
    settled = true
  }
  if (phase !== 'Turning' && !same(state.turns, first.turns)) {
    state.turns = first.turns
    settled = true
  }
  if (phase !== 'Turning' && !same(state.done, first.done)) {
    state.done = first.done
    settled = true
  }
  return settled
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string, phase: SyncPhase): Reaction<SyncWork> {
  return match<string, Reaction<SyncWork>>(name)
    .with('start', () => () => {})
    .with('Regular', () => (x, { body }) => onRegular(x, body as Regular))
    .with('Deliver', () => match<SyncPhase, Reaction<SyncWork>>(phase)
      .with('Building', () => (x, { body }) => onDeliverInBuilding(x, body as Deliver))
      .with('Turning', () => (x, { body }) => onDeliverInTurning(x, body as Deliver))
      .with('Idle', () => ignoring('the ring is synchronised'))
      .exhaustive())
    .with('Said', () => match<SyncPhase, Reaction<SyncWork>>(phase)
      .with('Turning', () => x => onTurnQueued(x))
      .with('Idle', 'Building', () => ignoring('a new ring came in between'))
      .exhaustive())
    .with('Hold', () => (x, { body }) => onHold(x, body as Hold))
    .with('Release', () => (x, { body }) => onRelease(x, body as Release))
    .otherwise(() => ignoring('not handled here'))
}

function onRegular(x: SyncWork, { ring: installed, members: all }: Regular): void {
  const { config, state } = x
  x.become(3, 'Building')
  state.ring = x.wrote(4, installed)
  state.members = x.wrote(5, all)
  state.built = x.wrote(6, emptyMap<NodeId, SortedSet<number>>())
  state.held = x.wrote(7, emptySet<number>())
  x.emit(Multicast$({
    kind: 'Multicast',
    payload: ServiceBuild$({ kind: 'ServiceBuild', ring: state.ring, services: config.services }),
  }))
}

function onDeliverInBuilding(x: SyncWork, { payload, from: peer }: Deliver): void {
  const { config, state } = x
  if (!x.asked(8, payload.kind === 'ServiceBuild')) return x.refuse(8) // no service has its turn yet
  if (payload.kind === 'ServiceBuild') {
    const { ring: theirs, services } = payload
    if (!x.asked(9, same(theirs, state.ring))) return x.refuse(9) // it belongs to another ring
    state.built = x.wrote(10, put(state.built, peer, services))
    // some members have not reported their services
    if (!x.asked(11, subset(state.members, keysOf(state.built)))) return x.refuse(11)
    let all: SortedSet<number> = config.services
    for (const has2 of state.built.values) {
      all = union(all, has2)
    }
    x.become(12, 'Turning')
    state.turns = x.wrote(13, toList(all))
    next(x)
  } else {}
}

function onDeliverInTurning(x: SyncWork, { payload, from: peer }: Deliver): void {
  const { state } = x
  if (!x.asked(14, payload.kind === 'Barrier')) return x.refuse(14) // of a service
  if (payload.kind === 'Barrier') {
    const { ring: theirs } = payload
    if (!x.asked(15, same(theirs, state.ring))) return x.refuse(15) // it belongs to another ring
    state.done = x.wrote(16, union(state.done, setOf<NodeId>([peer])))
    // some members have not reached the barrier
    if (!x.asked(17, subset(state.members, state.done))) return x.refuse(17)
    x.emit(Activate$({ kind: 'Activate', service: itemAt(state.turns, 0, '78:28') }))
    state.turns = x.wrote(18, drop(state.turns, 1))
    next(x)
  } else {}
}

/** The barrier is queued after the service's own messages. */
function onTurnQueued(x: SyncWork): void {
  const { state } = x
  // the service is not done yet
  if (!x.asked(19, !has(state.held, itemAt(state.turns, 0, '97:10')))) return x.refuse(19)
  x.emit(Multicast$({ kind: 'Multicast', payload: Barrier$({ kind: 'Barrier', ring: state.ring }) }))
}

function onHold(x: SyncWork, { service }: Hold): void {
  const { state } = x
  state.held = x.wrote(20, union(state.held, setOf<number>([service])))
}

function onRelease(x: SyncWork, { service }: Release): void {
  const { state } = x
  if (!x.asked(21, has(state.held, service))) return x.refuse(21) // the service is not held
  state.held = x.wrote(22, without(state.held, setOf<number>([service])))
  if (x.asked(23, size(state.turns) !== 0 && itemAt(state.turns, 0, '107:24') === service)) {
    x.emit(TurnQueued$({ kind: 'Said' }))
  }
}

function next(x: SyncWork): void {
  const { state } = x
  state.done = x.wrote(0, emptySet<NodeId>())
  if (x.asked(1, size(state.turns) === 0)) {
    x.become(2, 'Idle')
    x.emit(SyncDone$({ kind: 'SyncDone', ring: state.ring }))
  } else {
    x.emit(Turn$({ kind: 'Turn', service: itemAt(state.turns, 0, '90:26') }))
    x.emit(TurnQueued$({ kind: 'Said' }))
  }
}

const settings: Settings<SyncConfig> = {
  fields: [
    { name: 'services', shape: { kind: 'set', of: { kind: 'int' } }, optional: true },
  ],
  defaults: {
    services: () => setOf<number>([5]),
  },
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 85, column: 5, text: 'done := {}', field: 'done' },
  /* 1 */ { kind: 'if', file, line: 86, column: 8, text: 'turns == []' },
  /* 2 */ { kind: 'assign', file, line: 87, column: 7, text: 'become Idle', field: 'phase' },
  /* 3 */ { kind: 'assign', file, line: 54, column: 5, text: 'become Building', field: 'phase' },
  /* 4 */ { kind: 'assign', file, line: 55, column: 5, text: 'ring := installed', field: 'ring' },
  /* 5 */ { kind: 'assign', file, line: 56, column: 5, text: 'members := all', field: 'members' },
  /* 6 */ { kind: 'assign', file, line: 57, column: 5, text: 'built := {}', field: 'built' },
  /* 7 */ { kind: 'assign', file, line: 58, column: 5, text: 'held := {}', field: 'held' },
  /* 8 */ { kind: 'when', file, line: 63, column: 10, text: 'payload is ServiceBuild(theirs, services)', reason: 'no service has its turn yet' },
  /* 9 */ { kind: 'when', file, line: 64, column: 10, text: 'theirs == ring', reason: 'it belongs to another ring' },
  /* 10 */ { kind: 'assign', file, line: 65, column: 5, text: 'built[peer] := services', field: 'built' },
  /* 11 */ { kind: 'when', file, line: 66, column: 10, text: 'members subset keys(built)', reason: 'some members have not reported their services' },
  /* 12 */ { kind: 'assign', file, line: 69, column: 5, text: 'become Turning', field: 'phase' },
  /* 13 */ { kind: 'assign', file, line: 70, column: 5, text: 'turns := toList(all)', field: 'turns' },
  /* 14 */ { kind: 'when', file, line: 74, column: 10, text: 'payload is Barrier(theirs)', reason: 'of a service' },
  /* 15 */ { kind: 'when', file, line: 75, column: 10, text: 'theirs == ring', reason: 'it belongs to another ring' },
  /* 16 */ { kind: 'assign', file, line: 76, column: 5, text: 'done := done + { peer }', field: 'done' },
  /* 17 */ { kind: 'when', file, line: 77, column: 10, text: 'members subset done', reason: 'some members have not reached the barrier' },
  /* 18 */ { kind: 'assign', file, line: 79, column: 5, text: 'turns := drop(turns, 1)', field: 'turns' },
  /* 19 */ { kind: 'when', file, line: 97, column: 10, text: 'turns[0] not in held', reason: 'the service is not done yet' },
  /* 20 */ { kind: 'assign', file, line: 102, column: 22, text: 'held := held + { service }', field: 'held' },
  /* 21 */ { kind: 'when', file, line: 104, column: 10, text: 'service in held', reason: 'the service is not held' },
  /* 22 */ { kind: 'assign', file, line: 105, column: 5, text: 'held := held - { service }', field: 'held' },
  /* 23 */ { kind: 'if', file, line: 107, column: 8, text: 'turns != [] and turns[0] == service' },
]

const rules: Rules<SyncConfig, SyncState> = {
  state: [
    { name: 'ring', shape: RingShape, durable: false },
    { name: 'members', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'held', shape: { kind: 'set', of: { kind: 'int' } }, durable: false },
    {
      name: 'built',
      shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'set', of: { kind: 'int' } } },
      durable: false,
      phases: ['Building'],
    },
    { name: 'turns', shape: { kind: 'list', of: { kind: 'int' } }, durable: false, phases: ['Turning'] },
    { name: 'done', shape: { kind: 'set', of: { kind: 'node' } }, durable: false, phases: ['Turning'] },
  ],
  fresh,
  react,
  draft: (before, write) => produce<SyncState, Open<SyncState>>(before, write),
}

export const Sync: Machine<SyncConfig, SyncState, {
  hears: Regular | Deliver | TurnQueued | Hold | Release,
  emits: SyncDone | Turn | TurnQueued | Multicast | Activate,
  messages: never,
}> = {
  kind: 'machine',
  name: 'Sync',
  module: 'totem/sync',
  hash: $hashes['totem/sync.Sync'],
  config: settings.fields,
  phases: ['Idle', 'Building', 'Turning'],
  state: rules.state,
  timers: [],
  receives: [],
  hears: [RegularShape, DeliverShape, TurnQueuedShape, HoldShape, ReleaseShape],
  sends: [],
  emits: [SyncDoneShape, TurnShape, TurnQueuedShape, MulticastShape, ActivateShape],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy, settle),
}
