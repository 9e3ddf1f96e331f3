// Written by `npm run gen` from spec/votequorum/models/conf-device.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../../src/core/machine.ts'
import { emptySet, has, size, without } from '../../../src/core/ops.ts'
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
import { type Rec, type SortedSet, maker, same, setOf } from '../../../src/core/value.ts'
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
import {
  type NodeListChanged,
  NodeListChangedShape,
  type PollDevice,
  PollDeviceShape,
  type RegisterDevice,
  RegisterDeviceShape,
} from '../../votequorum/messages.ts'

/**
 * The properties that a corosync.conf with a quorum device is checked against, over the abstract membership of votequorum/models/conf.
 *
 * The arbiter (corosync-qnetd) is in the network like a node, but is a member of no ring. It votes for the nodes in its own partition,
 * and so for at most one partition. The algorithms ffsplit and lms of corosync-qdevice(8) guarantee this, and it is assumed here, not
 * checked. The models explore every choice of partition, the loss of the arbiter, and the loss of one node's connection to it. All
 * nodes receive the arbiter's answer in one step. In corosync, members may disagree while the answer is in transit, and that is not a
 * finding.
 */

const file = 'spec/votequorum/models/conf-device.mu'

/** A partition of the network, which may include the arbiter. */
export type Met = Rec & { readonly kind: 'Met'; readonly ring: Ring; readonly members: SortedSet<NodeId> }

export type Say = Rec & { readonly kind: 'Say'; readonly payload: Payload }

export type Hear = Rec & { readonly kind: 'Hear'; readonly payload: Payload; readonly from: NodeId }

/** The client signals to itself that votequorum has the device's vote for the next ring. */
export type Polled = Rec & { readonly kind: 'Polled' }

/** All nodes are in one ring. */
export type AllMet = Rec & { readonly kind: 'AllMet' }

/** An input from the environment: this node loses its connection to the arbiter. */
export type LoseArbiter = Rec & { readonly kind: 'LoseArbiter' }

export const MetShape: RecordShape = {
  kind: 'record',
  name: 'Met',
  tag: true,
  fields: [{ name: 'ring', shape: RingShape }, { name: 'members', shape: { kind: 'set', of: { kind: 'node' } } }],
}

export const SayShape: RecordShape = {
  kind: 'record',
  name: 'Say',
  tag: true,
  fields: [{ name: 'payload', shape: PayloadShape }],
}

export const HearShape: RecordShape = {
  kind: 'record',
  name: 'Hear',
  tag: true,
  fields: [{ name: 'payload', shape: PayloadShape }, { name: 'from', shape: { kind: 'node' } }],
}

export const PolledShape: RecordShape = { kind: 'record', name: 'Polled', tag: true, fields: [] }

export const AllMetShape: RecordShape = { kind: 'record', name: 'AllMet', tag: true, fields: [] }

export const LoseArbiterShape: RecordShape = { kind: 'record', name: 'LoseArbiter', tag: true, fields: [] }

const RegisterDevice$ = maker<RegisterDevice>('kind', 'name')
const Deliver$ = maker<Deliver>('kind', 'payload', 'from')
const Say$ = maker<Say>('kind', 'payload')
const AllMet$ = maker<AllMet>('kind')
const Polled$ = maker<Polled>('kind')
const Regular$ = maker<Regular>('kind', 'ring', 'members')
const PollDevice$ = maker<PollDevice>('kind', 'name', 'castsVote', 'ring')
const Ring$ = maker<Ring>('rep', 'seq')

export interface DeviceClientConfig {
  readonly arbiter: NodeId
  /** Models the algorithm "test", which guarantees nothing: the arbiter votes for every connected node. */
  readonly everywhere: boolean
  /** The number of nodes, for models that need `AllMet`. */
  readonly all: number
}

export interface DeviceClientState {
  readonly members: SortedSet<NodeId>
  /** Whether the arbiter votes for this ring. The vote reaches this node only while it is `connected`. */
  readonly votes: boolean
  readonly connected: boolean
  /** A new ring has formed, and votequorum has not been notified yet. */
  readonly joining: boolean
  readonly armed: SortedSet<Named>
}

type DeviceClientGiven = Given<DeviceClientConfig>
type DeviceClientReading = Reading<DeviceClientConfig, DeviceClientState>
type DeviceClientWork = Work<DeviceClientConfig, DeviceClientState>

/** The state before `start`. */
function freshOfDeviceClient(): DeviceClientState {
  return {
    members: emptySet<NodeId>(),
    votes: false,
    connected: true,
    joining: false,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfDeviceClient(state: DeviceClientState): Open<DeviceClientState> {
  return {
    members: state.members,
    votes: state.votes,
    connected: state.connected,
    joining: state.joining,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfDeviceClient(name: string): Reaction<DeviceClientWork> {
  return match<string, Reaction<DeviceClientWork>>(name)
    .with('start', () => x => onStart(x))
    .with('Multicast', () => (x, { body }) => onMulticast(x, body as Multicast))
    .with('Hear', () => (x, { body }) => onHear(x, body as Hear))
    .with('Met', () => (x, { body }) => onMet(x, body as Met))
    .with('Polled', () => x => onPolled(x))
    .with('NodeListChanged', () => x => onNodeListChanged(x))
    .with('LoseArbiter', () => x => onLoseArbiter(x))
    .otherwise(() => ignoring('not handled here'))
}

function onStart(x: DeviceClientWork): void {
  x.emit(RegisterDevice$({ kind: 'RegisterDevice', name: 'device' }))
}

/**
 * Before the first ring, messages are delivered only locally. So are messages about the device, which is the same on all nodes. A
 * `NodeInfo` just before a new ring is dropped, because it is sent again on that ring.
 */
function onMulticast(x: DeviceClientWork, { payload }: Multicast): void {
  const { self, state } = x
  const ofDevice = payload.kind === 'DeviceRegistration' || payload.kind === 'NodeInfo' && payload.about === null
  if (x.asked(0, ofDevice || size(state.members) === 0)) {
    x.emit(Deliver$({ kind: 'Deliver', payload, from: self }))
  } else if (x.asked(1, !state.joining)) {
    x.emit(Say$({ kind: 'Say', payload }))
  }
}

function onHear(x: DeviceClientWork, { payload, from: from2 }: Hear): void {
  x.emit(Deliver$({ kind: 'Deliver', payload, from: from2 }))
}

function onMet(x: DeviceClientWork, { members: all }: Met): void {
  const { config, state } = x
  if (x.asked(2, has(all, config.arbiter) && !state.votes)) {
    state.connected = x.wrote(3, true)
  }
  state.votes = x.wrote(4, config.everywhere || has(all, config.arbiter))
  const ring = without(all, setOf<NodeId>([config.arbiter]))
  const isNew = !same(ring, state.members)
  state.members = x.wrote(5, ring)
  state.joining = x.wrote(6, isNew)
  if (x.asked(7, config.all > 0 && size(ring) === config.all)) {
    x.emit(AllMet$({ kind: 'AllMet' }))
  }
  poll(x)
  if (x.asked(8, isNew)) {
    x.emit(Polled$({ kind: 'Polled' }))
  }
}

function onPolled(x: DeviceClientWork): void {
  const { state } = x
  state.joining = x.wrote(9, false)
  x.emit(Regular$({ kind: 'Regular', ring: own(x), members: state.members }))
}

function onNodeListChanged(x: DeviceClientWork): void {
  poll(x)
}

function onLoseArbiter(x: DeviceClientWork): void {
  const { state } = x
  if (!x.asked(10, state.connected)) return x.refuse(10) // it was lost before
  state.connected = x.wrote(11, false)
  poll(x)
}

function poll(x: DeviceClientWork): void {
  const { state } = x
  x.emit(PollDevice$({ kind: 'PollDevice', name: 'device', castsVote: state.votes && state.connected, ring: own(x) }))
}

function own({ self }: DeviceClientGiven): Ring {
  return Ring$({ rep: self, seq: 0 })
}

const settingsOfDeviceClient: Settings<DeviceClientConfig> = {
  fields: [
    { name: 'arbiter', shape: { kind: 'node' }, optional: false },
    { name: 'everywhere', shape: { kind: 'bool' }, optional: true },
    { name: 'all', shape: { kind: 'int' }, optional: true },
  ],
  defaults: {
    everywhere: () => false,
    all: () => 0,
  },
  requires: [],
}

const sitesOfDeviceClient: readonly Site[] = [
  /* 0 */ { kind: 'if', file, line: 51, column: 8, text: 'ofDevice or members == {}' },
  /* 1 */ { kind: 'if', file, line: 53, column: 15, text: 'not joining' },
  /* 2 */ { kind: 'if', file, line: 61, column: 8, text: 'config.arbiter in all and not votes' },
  /* 3 */ { kind: 'assign', file, line: 61, column: 46, text: 'connected := true', field: 'connected' },
  /* 4 */ { kind: 'assign', file, line: 62, column: 5, text: 'votes := config.everywhere or config.arbiter in all', field: 'votes' },
  /* 5 */ { kind: 'assign', file, line: 65, column: 5, text: 'members := ring', field: 'members' },
  /* 6 */ { kind: 'assign', file, line: 66, column: 5, text: 'joining := isNew', field: 'joining' },
  /* 7 */ { kind: 'if', file, line: 67, column: 8, text: 'config.all > 0 and size(ring) == config.all' },
  /* 8 */ { kind: 'if', file, line: 69, column: 8, text: 'isNew' },
  /* 9 */ { kind: 'assign', file, line: 72, column: 5, text: 'joining := false', field: 'joining' },
  /* 10 */ { kind: 'when', file, line: 77, column: 10, text: 'connected', reason: 'it was lost before' },
  /* 11 */ { kind: 'assign', file, line: 78, column: 5, text: 'connected := false', field: 'connected' },
]

const rulesOfDeviceClient: Rules<DeviceClientConfig, DeviceClientState> = {
  state: [
    { name: 'members', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'votes', shape: { kind: 'bool' }, durable: false },
    { name: 'connected', shape: { kind: 'bool' }, durable: false },
    { name: 'joining', shape: { kind: 'bool' }, durable: false },
  ],
  fresh: freshOfDeviceClient,
  react: reactOfDeviceClient,
  draft: (before, write) => produce<DeviceClientState, Open<DeviceClientState>>(before, write),
}

/**
 * The quorum device's client on a node, between the network and votequorum. The ring is the partition without the arbiter. The client
 * registers before the first ring, and polls before votequorum counts the votes of a new ring, as corosync waits for that poll.
 */
export const DeviceClient: Machine<DeviceClientConfig, DeviceClientState, {
  hears: Multicast | Hear | Met | Polled | NodeListChanged | LoseArbiter,
  emits: PollDevice | RegisterDevice | Deliver | Say | AllMet | Polled | Regular,
  messages: never,
}> = {
  kind: 'machine',
  name: 'DeviceClient',
  module: 'votequorum/models/conf-device',
  hash: $hashes['votequorum/models/conf-device.DeviceClient'],
  imports: '12d89df86e41b0b4',
  config: settingsOfDeviceClient.fields,
  phases: [],
  state: rulesOfDeviceClient.state,
  timers: [],
  receives: [],
  hears: [MulticastShape, HearShape, MetShape, PolledShape, NodeListChangedShape, LoseArbiterShape],
  sends: [],
  emits: [PollDeviceShape, RegisterDeviceShape, DeliverShape, SayShape, AllMetShape, PolledShape, RegularShape],
  sites: sitesOfDeviceClient,
  rules: rulesOfDeviceClient,
  configure: (self, given) => configure(settingsOfDeviceClient, self, given),
  initial: (context, kept) => firstState(rulesOfDeviceClient, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfDeviceClient, context, state, input, watch),
  quick: quickStep(rulesOfDeviceClient, copyOfDeviceClient),
}

export interface ArbiterConfig {}

export interface ArbiterState {
  readonly armed: SortedSet<Named>
}

type ArbiterGiven = Given<ArbiterConfig>
type ArbiterReading = Reading<ArbiterConfig, ArbiterState>
type ArbiterWork = Work<ArbiterConfig, ArbiterState>

/** The state before `start`. */
function freshOfArbiter(): ArbiterState {
  return {
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfArbiter(state: ArbiterState): Open<ArbiterState> {
  return {
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfArbiter(name: string): Reaction<ArbiterWork> {
  return match<string, Reaction<ArbiterWork>>(name)
    .with('start', () => () => {})
    .with('Met', () => x => onMetOfArbiter(x))
    .with('Hear', () => x => onHearOfArbiter(x))
    .otherwise(() => ignoring('not handled here'))
}

function onMetOfArbiter(x: ArbiterWork): void {
  x.ignore('the arbiter votes by being in the partition')
}

function onHearOfArbiter(x: ArbiterWork): void {
  x.ignore('the arbiter ignores messages between nodes')
}

const settingsOfArbiter: Settings<ArbiterConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfArbiter: readonly Site[] = []

const rulesOfArbiter: Rules<ArbiterConfig, ArbiterState> = {
  state: [],
  fresh: freshOfArbiter,
  react: reactOfArbiter,
  draft: (before, write) => produce<ArbiterState, Open<ArbiterState>>(before, write),
}

/** The arbiter has no behaviour: its presence in a partition is its vote. */
export const Arbiter: Machine<ArbiterConfig, ArbiterState, { hears: Met | Hear, emits: never, messages: never }> = {
  kind: 'machine',
  name: 'Arbiter',
  module: 'votequorum/models/conf-device',
  hash: $hashes['votequorum/models/conf-device.Arbiter'],
  imports: '12d89df86e41b0b4',
  config: settingsOfArbiter.fields,
  phases: [],
  state: rulesOfArbiter.state,
  timers: [],
  receives: [],
  hears: [MetShape, HearShape],
  sends: [],
  emits: [],
  sites: sitesOfArbiter,
  rules: rulesOfArbiter,
  configure: (self, given) => configure(settingsOfArbiter, self, given),
  initial: (context, kept) => firstState(rulesOfArbiter, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfArbiter, context, state, input, watch),
  quick: quickStep(rulesOfArbiter, copyOfArbiter),
}

export interface TogetherConfig {}

export interface TogetherState {
  readonly once: boolean
  readonly armed: SortedSet<Named>
}

type TogetherGiven = Given<TogetherConfig>
type TogetherReading = Reading<TogetherConfig, TogetherState>
type TogetherWork = Work<TogetherConfig, TogetherState>

/** The state before `start`. */
function freshOfTogether(): TogetherState {
  return {
    once: false,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfTogether(state: TogetherState): Open<TogetherState> {
  return {
    once: state.once,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfTogether(name: string): Reaction<TogetherWork> {
  return match<string, Reaction<TogetherWork>>(name)
    .with('start', () => () => {})
    .with('AllMet', () => (x, { at }) => onAllMet(x, at))
    .otherwise(() => ignoring('not handled here'))
}

function onAllMet(x: TogetherWork, node: NodeId): void {
  const { state } = x
  state.once = x.wrote(0, true)
}

const settingsOfTogether: Settings<TogetherConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfTogether: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 177, column: 23, text: 'once := true', field: 'once' },
]

const rulesOfTogether: Rules<TogetherConfig, TogetherState> = {
  state: [
    { name: 'once', shape: { kind: 'bool' }, durable: false },
  ],
  fresh: freshOfTogether,
  react: reactOfTogether,
  draft: (before, write) => produce<TogetherState, Open<TogetherState>>(before, write),
}

/** Records whether all nodes were ever in one ring, which is the condition that wait_for_all should wait for. */
export const Together: Machine<TogetherConfig, TogetherState> = {
  kind: 'monitor',
  name: 'Together',
  module: 'votequorum/models/conf-device',
  hash: $hashes['votequorum/models/conf-device.Together'],
  imports: '12d89df86e41b0b4',
  config: settingsOfTogether.fields,
  phases: [],
  state: rulesOfTogether.state,
  timers: [],
  receives: [],
  hears: [AllMetShape],
  sends: [],
  emits: [],
  sites: sitesOfTogether,
  rules: rulesOfTogether,
  configure: (self, given) => configure(settingsOfTogether, self, given),
  initial: (context, kept) => firstState(rulesOfTogether, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfTogether, context, state, input, watch),
  quick: quickStep(rulesOfTogether, copyOfTogether),
}
