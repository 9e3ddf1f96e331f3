// Written by `npm run gen` from spec/cluster/models/ring-refinement.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../../src/core/machine.ts'
import { alter, append, emptySet, size } from '../../../src/core/ops.ts'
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
import { List, type Rec, type SortedSet, maker, same } from '../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../src/core/work.ts'
import {
  type Announce,
  AnnounceShape,
  type Announced,
  AnnouncedShape,
  type ControllerMessage,
} from '../../cluster/messages.ts'
import { $hashes } from '../../hashes.ts'
import { type Regular, RegularShape, type Ring, RingShape, type SyncDone, SyncDoneShape } from '../../totem/types.ts'
import { type QuorumChanged, QuorumChangedShape } from '../../votequorum/messages.ts'

/** Checks that EVS and votequorum on two nodes refine `Room`, the abstract ring of the controller's models. */

const file = 'spec/cluster/models/ring-refinement.mu'

export type SendOneMessage = Rec & { readonly kind: 'Utter' }

/**
 * A ring as the controller sees it: its members, its quorum, and the senders of the messages delivered on it, in order.
 */
export type Seen = Rec & {
  readonly members: SortedSet<NodeId>
  readonly quorate: boolean
  readonly heard: List<NodeId>
}

export type Observed = Rec & {
  readonly latest: Seen
  readonly syncing: boolean
  readonly carried: boolean
  readonly repeated: boolean
}

export const SendOneMessageShape: RecordShape = {
  kind: 'record',
  name: 'Utter',
  source: 'SendOneMessage',
  tag: true,
  fields: [],
}

export const SeenShape: RecordShape = {
  kind: 'record',
  name: 'Seen',
  tag: false,
  fields: [
    { name: 'members', shape: { kind: 'set', of: { kind: 'node' } } },
    { name: 'quorate', shape: { kind: 'bool' } },
    { name: 'heard', shape: { kind: 'list', of: { kind: 'node' } } },
  ],
}

export const ObservedShape: RecordShape = {
  kind: 'record',
  name: 'Observed',
  tag: false,
  fields: [
    { name: 'latest', shape: SeenShape },
    { name: 'syncing', shape: { kind: 'bool' } },
    { name: 'carried', shape: { kind: 'bool' } },
    { name: 'repeated', shape: { kind: 'bool' } },
  ],
}

const Ring$ = maker<Ring>('rep', 'seq')
const Seen$ = maker<Seen>('members', 'quorate', 'heard')
const ResumeWithoutSatellites$ = maker<ControllerMessage>('kind', 'ring')
const Announce$ = maker<Announce>('kind', 'word')
const Observed$ = maker<Observed>('latest', 'syncing', 'carried', 'repeated')

export interface OnlookerConfig {}

export interface OnlookerState {
  readonly ring: Ring
  /** The ring as of the last signal. */
  readonly latest: Seen
  /** The same, but a new ring shows only once it is synchronised. */
  readonly synced: Seen
  readonly syncing: boolean
  readonly uttered: boolean
  /** A message was delivered on a later ring than the one on which it was sent. */
  readonly carried: boolean
  /** The latest ring has the members of the one before. */
  readonly repeated: boolean
  readonly armed: SortedSet<Named>
}

type OnlookerGiven = Given<OnlookerConfig>
type OnlookerReading = Reading<OnlookerConfig, OnlookerState>
type OnlookerWork = Work<OnlookerConfig, OnlookerState>

/** The state before `start`. */
function fresh({ self }: OnlookerGiven): OnlookerState {
  return {
    ring: Ring$({ rep: self, seq: 0 }),
    latest: Seen$({ members: emptySet<NodeId>(), quorate: false, heard: List.of<NodeId>() }),
    synced: Seen$({ members: emptySet<NodeId>(), quorate: false, heard: List.of<NodeId>() }),
    syncing: false,
    uttered: false,
    carried: false,
    repeated: false,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: OnlookerState): Open<OnlookerState> {
  return {
    ring: state.ring,
    latest: state.latest,
    synced: state.synced,
    syncing: state.syncing,
    uttered: state.uttered,
    carried: state.carried,
    repeated: state.repeated,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<OnlookerWork> {
  return match<string, Reaction<OnlookerWork>>(name)
    .with('start', () => () => {})
    .with('Utter', () => x => onSendOneMessage(x))
    .with('Regular', () => (x, { body }) => onRegular(x, body as Regular))
    .with('QuorumChanged', () => (x, { body }) => onQuorumChanged(x, body as QuorumChanged))
    .with('Announced', () => (x, { body }) => onAnnounced(x, body as Announced))
    .with('SyncDone', () => (x, { body }) => onSyncDone(x, body as SyncDone))
    .otherwise(() => ignoring('not handled here'))
}

function onSendOneMessage(x: OnlookerWork): void {
  const { state } = x
  // each node sends one message, on a synchronised ring of both
  if (!x.asked(3, !state.uttered && !state.syncing && size(state.synced.members) === 2)) return x.refuse(3)
  state.uttered = x.wrote(4, true)
  x.emit(Announce$({ kind: 'Announce', word: ResumeWithoutSatellites$({ kind: 'GoesOn', ring: state.ring }) }))
}

function onRegular(x: OnlookerWork, { members }: Regular): void {
  const { state } = x
  state.syncing = x.wrote(5, true)
  state.repeated = x.wrote(6, same(members, state.latest.members))
  state.latest = x.wrote(7, alter(state.latest, { members, heard: List.of<NodeId>() }))
}

function onQuorumChanged(x: OnlookerWork, { quorate }: QuorumChanged): void {
  const { state } = x
  see(x, alter(state.latest, { quorate }))
}

function onAnnounced(x: OnlookerWork, { word: msg, from: from2 }: Announced): void {
  const { state } = x
  if (x.asked(8, same(msg, ResumeWithoutSatellites$({ kind: 'GoesOn', ring: state.ring })) && !state.syncing)) {
    see(x, alter(state.latest, { heard: append(state.latest.heard, from2) }))
  } else {
    state.carried = x.wrote(9, true)
  }
}

function onSyncDone(x: OnlookerWork, { ring: done2 }: SyncDone): void {
  const { state } = x
  state.ring = x.wrote(10, done2)
  state.syncing = x.wrote(11, false)
  see(x, state.latest)
}

function see(x: OnlookerWork, now: Seen): void {
  const { state } = x
  state.latest = x.wrote(0, now)
  if (x.asked(1, !state.syncing)) {
    state.synced = x.wrote(2, now)
  }
}

/** Everything that the controller can observe of the ring. */
function observed({ state }: OnlookerReading): Observed {
  return Observed$({ latest: state.latest, syncing: state.syncing, carried: state.carried, repeated: state.repeated })
}

const settings: Settings<OnlookerConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 63, column: 5, text: 'latest := now', field: 'latest' },
  /* 1 */ { kind: 'if', file, line: 64, column: 8, text: 'not syncing' },
  /* 2 */ { kind: 'assign', file, line: 64, column: 22, text: 'synced := now', field: 'synced' },
  /* 3 */ { kind: 'when', file, line: 39, column: 10, text: 'not uttered and not syncing and size(synced.members) == 2', reason: 'each node sends one message, on a synchronised ring of both' },
  /* 4 */ { kind: 'assign', file, line: 41, column: 5, text: 'uttered := true', field: 'uttered' },
  /* 5 */ { kind: 'assign', file, line: 45, column: 5, text: 'syncing := true', field: 'syncing' },
  /* 6 */ { kind: 'assign', file, line: 46, column: 5, text: 'repeated := members == latest.members', field: 'repeated' },
  /* 7 */ { kind: 'assign', file, line: 47, column: 5, text: 'latest := latest with { members: members, heard: [] }', field: 'latest' },
  /* 8 */ { kind: 'if', file, line: 51, column: 8, text: 'msg == ResumeWithoutSatellites(ring) and not syncing' },
  /* 9 */ { kind: 'assign', file, line: 54, column: 7, text: 'carried := true', field: 'carried' },
  /* 10 */ { kind: 'assign', file, line: 58, column: 5, text: 'ring := done', field: 'ring' },
  /* 11 */ { kind: 'assign', file, line: 59, column: 5, text: 'syncing := false', field: 'syncing' },
]

const rules: Rules<OnlookerConfig, OnlookerState> = {
  state: [
    { name: 'ring', shape: RingShape, durable: false },
    { name: 'latest', shape: SeenShape, durable: false },
    { name: 'synced', shape: SeenShape, durable: false },
    { name: 'syncing', shape: { kind: 'bool' }, durable: false },
    { name: 'uttered', shape: { kind: 'bool' }, durable: false },
    { name: 'carried', shape: { kind: 'bool' }, durable: false },
    { name: 'repeated', shape: { kind: 'bool' }, durable: false },
  ],
  fresh,
  react,
  draft: (before, write) => produce<OnlookerState, Open<OnlookerState>>(before, write),
}

/** Stands in for the controller, above the abstract or the real ring. */
export const Onlooker: Machine<OnlookerConfig, OnlookerState, {
  hears: SendOneMessage | Regular | QuorumChanged | Announced | SyncDone,
  emits: Announce,
  messages: never,
}> = {
  kind: 'machine',
  name: 'Onlooker',
  module: 'cluster/models/ring-refinement',
  hash: $hashes['cluster/models/ring-refinement.Onlooker'],
  imports: 'a5d1008b0a6f3f39',
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [],
  receives: [],
  hears: [SendOneMessageShape, RegularShape, QuorumChangedShape, AnnouncedShape, SyncDoneShape],
  sends: [],
  emits: [AnnounceShape],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
