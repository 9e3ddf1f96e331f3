// Written by `npm run gen` from spec/votequorum/models/kills.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../../src/core/machine.ts'
import { emptyMap, emptySet, get, put, union, without } from '../../../src/core/ops.ts'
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
import { type Rec, type SortedMap, type SortedSet, maker, setOf } from '../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../src/core/work.ts'
import { $hashes } from '../../hashes.ts'
import {
  type Deliver,
  DeliverShape,
  type Multicast,
  MulticastShape,
  type Payload,
  PayloadShape,
  type Regular,
  RegularShape,
  type Ring,
  RingShape,
} from '../../totem/types.ts'
import { type ExpectedVotesChanged, ExpectedVotesChangedShape } from '../../votequorum/messages.ts'

/**
 * Votequorum when a process is killed at any point of a step. A sequencer, which never fails, replaces Totem: it forms a ring of the
 * nodes that are connected to it, and orders their multicasts. Unlike with `views`, each delivery is a step of its own.
 * It omits partitions and transitional configurations, which the ring's contract has.
 */

const file = 'spec/votequorum/models/kills.mu'
const { int } = partialOps(file)

export type VoterJoins = Rec & { readonly kind: 'VoterJoins' }

export type VoterRing = Rec & { readonly kind: 'VoterRing'; readonly ring: Ring; readonly members: SortedSet<NodeId> }

export type VoterSends = Rec & { readonly kind: 'VoterSends'; readonly payload: Payload }

export type VoterReceives = Rec & { readonly kind: 'VoterReceives'; readonly payload: Payload; readonly sender: NodeId }

export type VoterLost = Rec & { readonly kind: 'VoterLost'; readonly peer: NodeId }

export const VoterJoinsShape: RecordShape = { kind: 'record', name: 'VoterJoins', tag: true, fields: [] }

export const VoterRingShape: RecordShape = {
  kind: 'record',
  name: 'VoterRing',
  tag: true,
  fields: [{ name: 'ring', shape: RingShape }, { name: 'members', shape: { kind: 'set', of: { kind: 'node' } } }],
}

export const VoterSendsShape: RecordShape = {
  kind: 'record',
  name: 'VoterSends',
  tag: true,
  fields: [{ name: 'payload', shape: PayloadShape }],
}

export const VoterReceivesShape: RecordShape = {
  kind: 'record',
  name: 'VoterReceives',
  tag: true,
  fields: [{ name: 'payload', shape: PayloadShape }, { name: 'sender', shape: { kind: 'node' } }],
}

export const VoterLostShape: RecordShape = {
  kind: 'record',
  name: 'VoterLost',
  tag: true,
  fields: [{ name: 'peer', shape: { kind: 'node' } }],
}

const VoterReceives$ = maker<VoterReceives>('kind', 'payload', 'sender')
const Ring$ = maker<Ring>('rep', 'seq')
const VoterRing$ = maker<VoterRing>('kind', 'ring', 'members')
const VoterJoins$ = maker<VoterJoins>('kind')
const Regular$ = maker<Regular>('kind', 'ring', 'members')
const VoterSends$ = maker<VoterSends>('kind', 'payload')
const Deliver$ = maker<Deliver>('kind', 'payload', 'from')

export interface VoteSequencerConfig {}

export interface VoteSequencerState {
  readonly seq: number
  readonly joined: SortedSet<NodeId>
  readonly armed: SortedSet<Named>
}

type VoteSequencerGiven = Given<VoteSequencerConfig>
type VoteSequencerReading = Reading<VoteSequencerConfig, VoteSequencerState>
type VoteSequencerWork = Work<VoteSequencerConfig, VoteSequencerState>

/** The state before `start`. */
function freshOfVoteSequencer(): VoteSequencerState {
  return {
    seq: 0,
    joined: emptySet<NodeId>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfVoteSequencer(state: VoteSequencerState): Open<VoteSequencerState> {
  return {
    seq: state.seq,
    joined: state.joined,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfVoteSequencer(name: string): Reaction<VoteSequencerWork> {
  return match<string, Reaction<VoteSequencerWork>>(name)
    .with('start', () => () => {})
    .with('VoterJoins', () => (x, { from }) => onVoterJoins(x, from))
    .with('VoterLost', () => (x, { body }) => onVoterLost(x, body as VoterLost))
    .with('VoterSends', () => (x, { body, from }) => onVoterSends(x, body as VoterSends, from))
    .otherwise(() => ignoring('not handled here'))
}

function onVoterJoins(x: VoteSequencerWork, peer: NodeId): void {
  const { state } = x
  form(x, union(state.joined, setOf<NodeId>([peer])))
}

function onVoterLost(x: VoteSequencerWork, { peer }: VoterLost): void {
  const { state } = x
  form(x, without(state.joined, setOf<NodeId>([peer])))
}

function onVoterSends(x: VoteSequencerWork, { payload }: VoterSends, peer: NodeId): void {
  const { state } = x
  x.send(VoterReceives$({ kind: 'VoterReceives', payload, sender: peer }), state.joined)
}

function form(x: VoteSequencerWork, members: SortedSet<NodeId>): void {
  const { self, state } = x
  state.joined = x.wrote(0, members)
  state.seq = x.wrote(1, int(state.seq + 1, '26:12'))
  x.send(VoterRing$({ kind: 'VoterRing', ring: Ring$({ rep: self, seq: state.seq }), members }), members)
}

const settingsOfVoteSequencer: Settings<VoteSequencerConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfVoteSequencer: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 25, column: 5, text: 'joined := members', field: 'joined' },
  /* 1 */ { kind: 'assign', file, line: 26, column: 5, text: 'seq := seq + 1', field: 'seq' },
]

const rulesOfVoteSequencer: Rules<VoteSequencerConfig, VoteSequencerState> = {
  state: [
    { name: 'seq', shape: { kind: 'int' }, durable: false },
    { name: 'joined', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
  ],
  fresh: freshOfVoteSequencer,
  react: reactOfVoteSequencer,
  draft: (before, write) => produce<VoteSequencerState, Open<VoteSequencerState>>(before, write),
}

export const VoteSequencer: Machine<VoteSequencerConfig, VoteSequencerState, {
  hears: VoterLost,
  emits: never,
  messages: VoterJoins | VoterSends | VoterRing | VoterReceives,
}> = {
  kind: 'machine',
  name: 'VoteSequencer',
  module: 'votequorum/models/kills',
  hash: $hashes['votequorum/models/kills.VoteSequencer'],
  imports: '12d89df86e41b0b4',
  config: settingsOfVoteSequencer.fields,
  phases: [],
  state: rulesOfVoteSequencer.state,
  timers: [],
  receives: [VoterJoinsShape, VoterSendsShape],
  hears: [VoterLostShape],
  sends: [VoterRingShape, VoterReceivesShape],
  emits: [],
  sites: sitesOfVoteSequencer,
  rules: rulesOfVoteSequencer,
  configure: (self, given) => configure(settingsOfVoteSequencer, self, given),
  initial: (context, kept) => firstState(rulesOfVoteSequencer, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfVoteSequencer, context, state, input, watch),
  quick: quickStep(rulesOfVoteSequencer, copyOfVoteSequencer),
}

export interface VoterPortConfig {
  readonly sequencer: NodeId
}

export interface VoterPortState {
  readonly onRing: boolean
  readonly armed: SortedSet<Named>
}

type VoterPortGiven = Given<VoterPortConfig>
type VoterPortReading = Reading<VoterPortConfig, VoterPortState>
type VoterPortWork = Work<VoterPortConfig, VoterPortState>

/** The state before `start`. */
function freshOfVoterPort(): VoterPortState {
  return {
    onRing: false,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfVoterPort(state: VoterPortState): Open<VoterPortState> {
  return {
    onRing: state.onRing,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfVoterPort(name: string): Reaction<VoterPortWork> {
  return match<string, Reaction<VoterPortWork>>(name)
    .with('start', () => x => onStart(x))
    .with('VoterRing', () => (x, { body }) => onVoterRing(x, body as VoterRing))
    .with('Multicast', () => (x, { body }) => onMulticast(x, body as Multicast))
    .with('VoterReceives', () => (x, { body }) => onVoterReceives(x, body as VoterReceives))
    .otherwise(() => ignoring('not handled here'))
}

function onStart(x: VoterPortWork): void {
  const { config } = x
  x.send(VoterJoins$({ kind: 'VoterJoins' }), config.sequencer)
}

function onVoterRing(x: VoterPortWork, { ring, members }: VoterRing): void {
  const { state } = x
  state.onRing = x.wrote(0, true)
  x.emit(Regular$({ kind: 'Regular', ring, members }))
}

function onMulticast(x: VoterPortWork, { payload }: Multicast): void {
  const { config } = x
  x.send(VoterSends$({ kind: 'VoterSends', payload }), config.sequencer)
}

function onVoterReceives(x: VoterPortWork, { payload, sender }: VoterReceives): void {
  const { state } = x
  if (!x.asked(1, state.onRing)) return x.refuse(1) // the message was sent to the previous incarnation
  x.emit(Deliver$({ kind: 'Deliver', payload, from: sender }))
}

const settingsOfVoterPort: Settings<VoterPortConfig> = {
  fields: [
    { name: 'sequencer', shape: { kind: 'node' }, optional: false },
  ],
  defaults: {},
  requires: [],
}

const sitesOfVoterPort: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 41, column: 5, text: 'onRing := true', field: 'onRing' },
  /* 1 */ { kind: 'when', file, line: 46, column: 10, text: 'onRing', reason: 'the message was sent to the previous incarnation' },
]

const rulesOfVoterPort: Rules<VoterPortConfig, VoterPortState> = {
  state: [
    { name: 'onRing', shape: { kind: 'bool' }, durable: false },
  ],
  fresh: freshOfVoterPort,
  react: reactOfVoterPort,
  draft: (before, write) => produce<VoterPortState, Open<VoterPortState>>(before, write),
}

export const VoterPort: Machine<VoterPortConfig, VoterPortState, {
  hears: Multicast,
  emits: Regular | Deliver,
  messages: VoterRing | VoterReceives | VoterJoins | VoterSends,
}> = {
  kind: 'machine',
  name: 'VoterPort',
  module: 'votequorum/models/kills',
  hash: $hashes['votequorum/models/kills.VoterPort'],
  imports: '12d89df86e41b0b4',
  config: settingsOfVoterPort.fields,
  phases: [],
  state: rulesOfVoterPort.state,
  timers: [],
  receives: [VoterRingShape, VoterReceivesShape],
  hears: [MulticastShape],
  sends: [VoterJoinsShape, VoterSendsShape],
  emits: [RegularShape, DeliverShape],
  sites: sitesOfVoterPort,
  rules: rulesOfVoterPort,
  configure: (self, given) => configure(settingsOfVoterPort, self, given),
  initial: (context, kept) => firstState(rulesOfVoterPort, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfVoterPort, context, state, input, watch),
  quick: quickStep(rulesOfVoterPort, copyOfVoterPort),
}

export interface TrackedVotesConfig {}

export interface TrackedVotesState {
  readonly most: SortedMap<NodeId, number>
  readonly armed: SortedSet<Named>
}

type TrackedVotesGiven = Given<TrackedVotesConfig>
type TrackedVotesReading = Reading<TrackedVotesConfig, TrackedVotesState>
type TrackedVotesWork = Work<TrackedVotesConfig, TrackedVotesState>

/** The state before `start`. */
function freshOfTrackedVotes(): TrackedVotesState {
  return {
    most: emptyMap<NodeId, number>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfTrackedVotes(state: TrackedVotesState): Open<TrackedVotesState> {
  return {
    most: state.most,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfTrackedVotes(name: string): Reaction<TrackedVotesWork> {
  return match<string, Reaction<TrackedVotesWork>>(name)
    .with('start', () => () => {})
    .with('ExpectedVotesChanged', () =>
      (x, { body, at }) => onExpectedVotesChanged(x, body as ExpectedVotesChanged, at))
    .otherwise(() => ignoring('not handled here'))
}

function onExpectedVotesChanged(x: TrackedVotesWork, { expected }: ExpectedVotesChanged, node: NodeId): void {
  const { state } = x
  state.most = x.wrote(0, put(state.most, node, Math.max(expected, get(state.most, node) ?? 0)))
}

const settingsOfTrackedVotes: Settings<TrackedVotesConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfTrackedVotes: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 59, column: 47, text: 'most[node] := max(expected, get(most, node) ?? 0)', field: 'most' },
]

const rulesOfTrackedVotes: Rules<TrackedVotesConfig, TrackedVotesState> = {
  state: [
    { name: 'most', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'int' } }, durable: false },
  ],
  fresh: freshOfTrackedVotes,
  react: reactOfTrackedVotes,
  draft: (before, write) => produce<TrackedVotesState, Open<TrackedVotesState>>(before, write),
}

/** Records the most expected votes that each node has announced, in any incarnation. */
export const TrackedVotes: Machine<TrackedVotesConfig, TrackedVotesState> = {
  kind: 'monitor',
  name: 'TrackedVotes',
  module: 'votequorum/models/kills',
  hash: $hashes['votequorum/models/kills.TrackedVotes'],
  imports: '12d89df86e41b0b4',
  config: settingsOfTrackedVotes.fields,
  phases: [],
  state: rulesOfTrackedVotes.state,
  timers: [],
  receives: [],
  hears: [ExpectedVotesChangedShape],
  sends: [],
  emits: [],
  sites: sitesOfTrackedVotes,
  rules: rulesOfTrackedVotes,
  configure: (self, given) => configure(settingsOfTrackedVotes, self, given),
  initial: (context, kept) => firstState(rulesOfTrackedVotes, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfTrackedVotes, context, state, input, watch),
  quick: quickStep(rulesOfTrackedVotes, copyOfTrackedVotes),
}
