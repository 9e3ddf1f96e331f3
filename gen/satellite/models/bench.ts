// Written by `npm run gen` from spec/satellite/models/bench.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../../src/core/machine.ts'
import { append, emptyMap, emptySet, get, has, put, size } from '../../../src/core/ops.ts'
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
import type { EnumShape, RecordShape } from '../../../src/core/shape.ts'
import { List, type Rec, type SortedMap, type SortedSet, maker, mapOf, setOf } from '../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../src/core/work.ts'
import { $hashes } from '../../hashes.ts'
import {
  type ParentMessage,
  ParentMessageShape,
  type ParentMulticast,
  ParentMulticastShape,
  type SyncReport,
} from '../../satellite/messages.ts'
import {
  type Adopted,
  AdoptedShape,
  type Attached,
  AttachedShape,
  type Detached,
  DetachedShape,
  type Downstream,
  DownstreamShape,
  type GroupSnapshot,
  GroupSnapshotShape,
  type Hello,
  HelloShape,
  type Leaving,
  LeavingShape,
  type Linked,
  LinkedShape,
  type MessageId,
  MessageIdShape,
  type Missed,
  MissedShape,
  type NumberedMessage,
  NumberedMessageShape,
  type Orphaned,
  OrphanedShape,
  type OutboxReport,
  OutboxReportShape,
  type OutboxState,
  type ParentLeft,
  ParentLeftShape,
  type QuorumForwarded,
  QuorumForwardedShape,
  type Reached,
  ReachedShape,
  type Relayed,
  RelayedShape,
  type Release,
  ReleaseShape,
  type SatelliteIdTaken,
  SatelliteIdTakenShape,
  type SatelliteLeft,
  SatelliteLeftShape,
  type SatelliteLost,
  SatelliteLostShape,
  type SatellitesSteered,
  SatellitesSteeredShape,
  type SequenceNumber,
  SequenceNumberShape,
  type SessionRefused,
  SessionRefusedShape,
  type StaleEpoch,
  StaleEpochShape,
  type Unlinked,
  UnlinkedShape,
  type Upstream,
  UpstreamShape,
  type Watermark,
  WatermarkShape,
  type Welcome,
  WelcomeShape,
} from '../../satellite/satellite.ts'
import { type Activate, ActivateShape } from '../../totem/sync.ts'
import {
  type Deliver,
  DeliverShape,
  type GroupPid,
  GroupPidShape,
  type Multicast,
  MulticastShape,
  type Payload,
  PayloadShape,
  type Regular,
  RegularShape,
  type Ring,
  type SyncDone,
  SyncDoneShape,
  type Transitional,
  TransitionalShape,
} from '../../totem/types.ts'
import { type QuorumChanged, QuorumChangedShape } from '../../votequorum/messages.ts'

/**
 * One parent or one satellite, node 1, among peers that a scenario controls. The scenario gives each input and expects each output:
 * after `settle for 100ms`, `Transcript.recent` has the signals of node 1 and the messages to each peer from that period.
 */

const file = 'spec/satellite/models/bench.mu'

/** The messages of satellite/satellite, and the signals of both ends, in short. */
export type BenchEvent =
  | Rec & { readonly kind: 'Greets'; readonly epoch: SequenceNumber }
  | Rec & {
    readonly kind: 'Forwards'
    readonly sequence: SequenceNumber
    readonly payload: Payload
    readonly sender: NodeId
    readonly number: number
  }
  | Rec & {
    readonly kind: 'Relays'
    readonly sequence: SequenceNumber
    readonly payload: Payload
    readonly sender: NodeId
    readonly id: MessageId
  }
  | Rec & {
    readonly kind: 'Snapshot'
    readonly sequence: SequenceNumber
    readonly processes: SortedMap<NodeId, SortedSet<GroupPid>>
    readonly deliveredUpTo: number
    readonly gap: boolean
  }
  | Rec & { readonly kind: 'Marks'; readonly sequence: SequenceNumber }
  | Rec & { readonly kind: 'Releases' }
  | Rec & {
    readonly kind: 'Outbox'
    readonly firstEpoch: SequenceNumber
    readonly acknowledged: number
    readonly changes: List<NumberedMessage>
  }
  | Rec & {
    readonly kind: 'Welcomes'
    readonly epoch: SequenceNumber
    readonly incarnation: number
    readonly last: SequenceNumber | null
    readonly processes: SortedSet<GroupPid>
  }
  | Rec & { readonly kind: 'Submits'; readonly number: number; readonly payload: Payload }
  | Rec & { readonly kind: 'Refuses'; readonly epoch: SequenceNumber }
  | Rec & { readonly kind: 'IsAhead'; readonly epoch: SequenceNumber; readonly reached: SequenceNumber }
  | Rec & { readonly kind: 'Departs' }
  | Rec & { readonly kind: 'Summarises'; readonly round: number }
  | Rec & { readonly kind: 'SendsTable'; readonly satellites: number; readonly complete: boolean }
  | Rec & { readonly kind: 'CastsBind'; readonly satellite: NodeId }
  | Rec & { readonly kind: 'Casts'; readonly content: ParentMessage }
  | Rec & { readonly kind: 'Delivers'; readonly payload: Payload; readonly sender: NodeId }
  | Rec & { readonly kind: 'Answers'; readonly moving: SortedSet<NodeId>; readonly refusal: string }
  | Rec & { readonly kind: 'About'; readonly name: string; readonly node: NodeId }
  | Rec & { readonly kind: 'Signals'; readonly name: string }

export type Transmit = Rec & { readonly kind: 'Transmit'; readonly event: BenchEvent }

export type PeerReceived = Rec & { readonly kind: 'PeerReceived'; readonly event: BenchEvent }

export type PeriodEnds = Rec & { readonly kind: 'PeriodEnds' }

/** Installs a ring at the parent, and completes the synchronisation of its services. */
export type InstallRing = Rec & {
  readonly kind: 'InstallRing'
  readonly seq: number
  readonly members: SortedSet<NodeId>
  readonly quorate: boolean
}

export type Looped = Rec & { readonly kind: 'Looped'; readonly body: Payload }

export const BenchEventShape: EnumShape = {
  kind: 'enum',
  name: 'BenchEvent',
  cases: [
    { name: 'Greets', fields: [{ name: 'epoch', shape: SequenceNumberShape }] },
    {
      name: 'Forwards',
      fields: [
        { name: 'sequence', shape: SequenceNumberShape },
        { name: 'payload', shape: PayloadShape },
        { name: 'sender', shape: { kind: 'node' } },
        { name: 'number', shape: { kind: 'int' } },
      ],
    },
    {
      name: 'Relays',
      fields: [
        { name: 'sequence', shape: SequenceNumberShape },
        { name: 'payload', shape: PayloadShape },
        { name: 'sender', shape: { kind: 'node' } },
        { name: 'id', shape: MessageIdShape },
      ],
    },
    {
      name: 'Snapshot',
      fields: [
        { name: 'sequence', shape: SequenceNumberShape },
        { name: 'processes', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'set', of: GroupPidShape } } },
        { name: 'deliveredUpTo', shape: { kind: 'int' } },
        { name: 'gap', shape: { kind: 'bool' } },
      ],
    },
    { name: 'Marks', fields: [{ name: 'sequence', shape: SequenceNumberShape }] },
    { name: 'Releases', fields: [] },
    {
      name: 'Outbox',
      fields: [
        { name: 'firstEpoch', shape: SequenceNumberShape },
        { name: 'acknowledged', shape: { kind: 'int' } },
        { name: 'changes', shape: { kind: 'list', of: NumberedMessageShape } },
      ],
    },
    {
      name: 'Welcomes',
      fields: [
        { name: 'epoch', shape: SequenceNumberShape },
        { name: 'incarnation', shape: { kind: 'int' } },
        { name: 'last', shape: { kind: 'option', of: SequenceNumberShape } },
        { name: 'processes', shape: { kind: 'set', of: GroupPidShape } },
      ],
    },
    { name: 'Submits', fields: [{ name: 'number', shape: { kind: 'int' } }, { name: 'payload', shape: PayloadShape }] },
    { name: 'Refuses', fields: [{ name: 'epoch', shape: SequenceNumberShape }] },
    {
      name: 'IsAhead',
      fields: [{ name: 'epoch', shape: SequenceNumberShape }, { name: 'reached', shape: SequenceNumberShape }],
    },
    { name: 'Departs', fields: [] },
    { name: 'Summarises', fields: [{ name: 'round', shape: { kind: 'int' } }] },
    {
      name: 'SendsTable',
      fields: [{ name: 'satellites', shape: { kind: 'int' } }, { name: 'complete', shape: { kind: 'bool' } }],
    },
    { name: 'CastsBind', fields: [{ name: 'satellite', shape: { kind: 'node' } }] },
    { name: 'Casts', fields: [{ name: 'content', shape: ParentMessageShape }] },
    {
      name: 'Delivers',
      fields: [{ name: 'payload', shape: PayloadShape }, { name: 'sender', shape: { kind: 'node' } }],
    },
    {
      name: 'Answers',
      fields: [
        { name: 'moving', shape: { kind: 'set', of: { kind: 'node' } } },
        { name: 'refusal', shape: { kind: 'text' } },
      ],
    },
    { name: 'About', fields: [{ name: 'name', shape: { kind: 'text' } }, { name: 'node', shape: { kind: 'node' } }] },
    { name: 'Signals', fields: [{ name: 'name', shape: { kind: 'text' } }] },
  ],
}

export const TransmitShape: RecordShape = {
  kind: 'record',
  name: 'Transmit',
  tag: true,
  fields: [{ name: 'event', shape: BenchEventShape }],
}

export const PeerReceivedShape: RecordShape = {
  kind: 'record',
  name: 'PeerReceived',
  tag: true,
  fields: [{ name: 'event', shape: BenchEventShape }],
}

export const PeriodEndsShape: RecordShape = { kind: 'record', name: 'PeriodEnds', tag: true, fields: [] }

export const InstallRingShape: RecordShape = {
  kind: 'record',
  name: 'InstallRing',
  tag: true,
  fields: [
    { name: 'seq', shape: { kind: 'int' } },
    { name: 'members', shape: { kind: 'set', of: { kind: 'node' } } },
    { name: 'quorate', shape: { kind: 'bool' } },
  ],
}

export const LoopedShape: RecordShape = {
  kind: 'record',
  name: 'Looped',
  tag: true,
  fields: [{ name: 'body', shape: PayloadShape }],
}

const Ring$ = maker<Ring>('rep', 'seq')
const SequenceNumber$ = maker<SequenceNumber>('ring', 'index', 'part')
const MessageId$ = maker<MessageId>('born', 'number')
const GroupPid$ = maker<GroupPid>('group', 'pid')
const GroupMcast$ = maker<Payload>('kind', 'group', 'pid', 'body', 'size')
const SyncReport$ = maker<SyncReport>('quorate', 'at', 'intact', 'heard', 'keeps', 'capacity', 'parents', 'lead')
const Greets$ = maker<BenchEvent>('kind', 'epoch')
const PeerReceived$ = maker<PeerReceived>('kind', 'event')
const Outbox$ = maker<BenchEvent>('kind', 'firstEpoch', 'acknowledged', 'changes')
const Welcomes$ = maker<BenchEvent>('kind', 'epoch', 'incarnation', 'last', 'processes')
const Forwards$ = maker<BenchEvent>('kind', 'sequence', 'payload', 'sender', 'number')
const Relays$ = maker<BenchEvent>('kind', 'sequence', 'payload', 'sender', 'id')
const Snapshot$ = maker<BenchEvent>('kind', 'sequence', 'processes', 'deliveredUpTo', 'gap')
const Marks$ = maker<BenchEvent>('kind', 'sequence')
const Releases$ = maker<BenchEvent>('kind')
const Submits$ = maker<BenchEvent>('kind', 'number', 'payload')
const Refuses$ = maker<BenchEvent>('kind', 'epoch')
const IsAhead$ = maker<BenchEvent>('kind', 'epoch', 'reached')
const Departs$ = maker<BenchEvent>('kind')
const Hello$ = maker<Hello>('kind', 'bond')
const Downstream$ = maker<Downstream>('kind', 'place', 'payload', 'from', 'number')
const Relayed$ = maker<Relayed>('kind', 'place', 'payload', 'from', 'stamp')
const GroupSnapshot$ = maker<GroupSnapshot>('kind', 'place', 'ring', 'members', 'processes', 'told', 'gap')
const Watermark$ = maker<Watermark>('kind', 'place')
const Release$ = maker<Release>('kind')
const OutboxState$ = maker<OutboxState>('born', 'settled', 'changes')
const OutboxReport$ = maker<OutboxReport>('kind', 'debt')
const Welcome$ = maker<Welcome>('kind', 'bond', 'life', 'last', 'own')
const NumberedMessage$ = maker<NumberedMessage>('number', 'payload')
const Upstream$ = maker<Upstream>('kind', 'saying')
const SessionRefused$ = maker<SessionRefused>('kind', 'bond')
const StaleEpoch$ = maker<StaleEpoch>('kind', 'bond', 'reached')
const Leaving$ = maker<Leaving>('kind')
const Looped$ = maker<Looped>('kind', 'body')
const Deliver$ = maker<Deliver>('kind', 'payload', 'from')
const Transitional$ = maker<Transitional>('kind', 'ring', 'members')
const Regular$ = maker<Regular>('kind', 'ring', 'members')
const QuorumChanged$ = maker<QuorumChanged>('kind', 'quorate', 'members', 'total', 'quorum', 'expected')
const SyncDone$ = maker<SyncDone>('kind', 'ring')
const period$ = maker<Named>('kind')
const PeriodEnds$ = maker<PeriodEnds>('kind')
const Summarises$ = maker<BenchEvent>('kind', 'round')
const SendsTable$ = maker<BenchEvent>('kind', 'satellites', 'complete')
const CastsBind$ = maker<BenchEvent>('kind', 'satellite')
const Casts$ = maker<BenchEvent>('kind', 'content')
const Delivers$ = maker<BenchEvent>('kind', 'payload', 'sender')
const Answers$ = maker<BenchEvent>('kind', 'moving', 'refusal')
const About$ = maker<BenchEvent>('kind', 'name', 'node')
const Signals$ = maker<BenchEvent>('kind', 'name')

export function ringId(seq: number): Ring {
  return Ring$({ rep: 1, seq })
}

export function pos(seq: number, index: number): SequenceNumber {
  return SequenceNumber$({ ring: ringId(seq), index, part: null })
}

/** The id of a message from a satellite that the first claim has adopted. */
export function messageNumber(number2: number): MessageId {
  return MessageId$({ born: pos(1, 2), number: number2 })
}

export function anyParent(satellites: List<NodeId>): SortedMap<NodeId, List<NodeId>> {
  return mapOf<NodeId, List<NodeId>>(satellites.items.map(s => [s, List.of<NodeId>()] as const))
}

export function inGroup(group: string): SortedSet<GroupPid> {
  return setOf<GroupPid>([GroupPid$({ group, pid: 1 })])
}

export function bytesTo(group: string, bytes: number): Payload {
  return GroupMcast$({ kind: 'GroupMcast', group, pid: 1, body: '', size: bytes })
}

/** The report of parent 2 when it has just started. */
export function newcomer(): SyncReport {
  return SyncReport$({
    quorate: true,
    at: pos(0, 0),
    intact: false,
    heard: pos(0, 0),
    keeps: setOf<NodeId>([2]),
    capacity: 1000000,
    parents: emptySet<NodeId>(),
    lead: 0,
  })
}

export interface BenchPeerConfig {
  /** These peers accept their first `Hello`, like a satellite that has just started. */
  readonly willing: SortedSet<NodeId>
}

export interface BenchPeerState {
  readonly greeted: boolean
  readonly armed: SortedSet<Named>
}

type BenchPeerGiven = Given<BenchPeerConfig>
type BenchPeerReading = Reading<BenchPeerConfig, BenchPeerState>
type BenchPeerWork = Work<BenchPeerConfig, BenchPeerState>

/** The state before `start`. */
function freshOfBenchPeer(): BenchPeerState {
  return {
    greeted: false,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfBenchPeer(state: BenchPeerState): Open<BenchPeerState> {
  return {
    greeted: state.greeted,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfBenchPeer(name: string): Reaction<BenchPeerWork> {
  return match<string, Reaction<BenchPeerWork>>(name)
    .with('start', () => () => {})
    .with('Transmit', () => (x, { body }) => onTransmit(x, body as Transmit))
    .with('Hello', () => (x, { body }) => onHello(x, body as Hello))
    .with('Down', () => (x, { body }) => onDownstream(x, body as Downstream))
    .with('Relayed', () => (x, { body }) => onRelayed(x, body as Relayed))
    .with('Roster', () => (x, { body }) => onGroupSnapshot(x, body as GroupSnapshot))
    .with('Mark', () => (x, { body }) => onWatermark(x, body as Watermark))
    .with('Release', () => x => onRelease(x))
    .with('Owes', () => (x, { body }) => onOutboxReport(x, body as OutboxReport))
    .with('Welcome', () => (x, { body }) => onWelcome(x, body as Welcome))
    .with('Up', () => (x, { body }) => onUpstream(x, body as Upstream))
    .with('Taken', () => (x, { body }) => onSessionRefused(x, body as SessionRefused))
    .with('Ahead', () => (x, { body }) => onStaleEpoch(x, body as StaleEpoch))
    .with('Leaving', () => x => onLeaving(x))
    .otherwise(() => ignoring('not handled here'))
}

function onTransmit(x: BenchPeerWork, { event }: Transmit): void {
  transmit(x, event)
}

function onHello(x: BenchPeerWork, { bond: epoch }: Hello): void {
  const { config, self, state } = x
  x.emit(PeerReceived$({ kind: 'PeerReceived', event: Greets$({ kind: 'Greets', epoch }) }))
  if (!x.asked(0, has(config.willing, self) && !state.greeted)) return x.refuse(0) // the scenario answers
  state.greeted = x.wrote(1, true)
  transmit(x, Outbox$({ kind: 'Outbox', firstEpoch: epoch, acknowledged: 0, changes: List.of<NumberedMessage>() }))
  transmit(x, Welcomes$({ kind: 'Welcomes', epoch, incarnation: 1, last: null, processes: emptySet<GroupPid>() }))
}

function onDownstream(x: BenchPeerWork, m: Downstream): void {
  x.emit(PeerReceived$({
    kind: 'PeerReceived',
    event: Forwards$({ kind: 'Forwards', sequence: m.place, payload: m.payload, sender: m.from, number: m.number }),
  }))
}

function onRelayed(x: BenchPeerWork, m: Relayed): void {
  x.emit(PeerReceived$({
    kind: 'PeerReceived',
    event: Relays$({ kind: 'Relays', sequence: m.place, payload: m.payload, sender: m.from, id: m.stamp }),
  }))
}

function onGroupSnapshot(x: BenchPeerWork, m: GroupSnapshot): void {
  x.emit(PeerReceived$({
    kind: 'PeerReceived',
    event: Snapshot$({
      kind: 'Snapshot',
      sequence: m.place,
      processes: m.processes,
      deliveredUpTo: m.told,
      gap: m.gap,
    }),
  }))
}

function onWatermark(x: BenchPeerWork, { place: sequence }: Watermark): void {
  x.emit(PeerReceived$({ kind: 'PeerReceived', event: Marks$({ kind: 'Marks', sequence }) }))
}

function onRelease(x: BenchPeerWork): void {
  x.emit(PeerReceived$({ kind: 'PeerReceived', event: Releases$({ kind: 'Releases' }) }))
}

function onOutboxReport(x: BenchPeerWork, { debt: outbox }: OutboxReport): void {
  x.emit(PeerReceived$({
    kind: 'PeerReceived',
    event: Outbox$({ kind: 'Outbox', firstEpoch: outbox.born, acknowledged: outbox.settled, changes: outbox.changes }),
  }))
}

function onWelcome(x: BenchPeerWork, m: Welcome): void {
  x.emit(PeerReceived$({
    kind: 'PeerReceived',
    event: Welcomes$({ kind: 'Welcomes', epoch: m.bond, incarnation: m.life, last: m.last, processes: m.own }),
  }))
}

function onUpstream(x: BenchPeerWork, { saying: numbered }: Upstream): void {
  x.emit(PeerReceived$({
    kind: 'PeerReceived',
    event: Submits$({ kind: 'Submits', number: numbered.number, payload: numbered.payload }),
  }))
}

function onSessionRefused(x: BenchPeerWork, { bond: epoch }: SessionRefused): void {
  x.emit(PeerReceived$({ kind: 'PeerReceived', event: Refuses$({ kind: 'Refuses', epoch }) }))
}

function onStaleEpoch(x: BenchPeerWork, { bond: epoch, reached }: StaleEpoch): void {
  x.emit(PeerReceived$({ kind: 'PeerReceived', event: IsAhead$({ kind: 'IsAhead', epoch, reached }) }))
}

function onLeaving(x: BenchPeerWork): void {
  x.emit(PeerReceived$({ kind: 'PeerReceived', event: Departs$({ kind: 'Departs' }) }))
}

function transmit(x: BenchPeerWork, event: BenchEvent): void {
  const { self } = x
  if (event.kind === 'Greets') {
    const { epoch } = event
    x.send(Hello$({ kind: 'Hello', bond: epoch }), 1)
  } else if (event.kind === 'Forwards') {
    const { sequence, payload, sender, number: number2 } = event
    x.send(Downstream$({ kind: 'Down', place: sequence, payload, from: sender, number: number2 }), 1)
  } else if (event.kind === 'Relays') {
    const { sequence: sequence2, payload: payload2, sender: sender2, id } = event
    x.send(Relayed$({ kind: 'Relayed', place: sequence2, payload: payload2, from: sender2, stamp: id }), 1)
  } else if (event.kind === 'Snapshot') {
    const { sequence: at2, processes, deliveredUpTo: upTo, gap } = event
    x.send(
      GroupSnapshot$({
        kind: 'Roster',
        place: at2,
        ring: at2.ring,
        members: setOf<NodeId>([self]),
        processes,
        told: upTo,
        gap,
      }),
      1,
    )
  } else if (event.kind === 'Marks') {
    const { sequence: sequence3 } = event
    x.send(Watermark$({ kind: 'Mark', place: sequence3 }), 1)
  } else if (event.kind === 'Releases') {
    x.send(Release$({ kind: 'Release' }), 1)
  } else if (event.kind === 'Outbox') {
    const { firstEpoch: epoch2, acknowledged, changes } = event
    x.send(OutboxReport$({ kind: 'Owes', debt: OutboxState$({ born: epoch2, settled: acknowledged, changes }) }), 1)
  } else if (event.kind === 'Welcomes') {
    const { epoch: epoch3, incarnation, last: last2, processes: processes2 } = event
    x.send(Welcome$({ kind: 'Welcome', bond: epoch3, life: incarnation, last: last2, own: processes2 }), 1)
  } else if (event.kind === 'Submits') {
    const { number: number3, payload: payload3 } = event
    x.send(Upstream$({ kind: 'Up', saying: NumberedMessage$({ number: number3, payload: payload3 }) }), 1)
  } else if (event.kind === 'Refuses') {
    const { epoch: epoch4 } = event
    x.send(SessionRefused$({ kind: 'Taken', bond: epoch4 }), 1)
  } else if (event.kind === 'IsAhead') {
    const { epoch: epoch5, reached } = event
    x.send(StaleEpoch$({ kind: 'Ahead', bond: epoch5, reached }), 1)
  } else if (event.kind === 'Departs') {
    x.send(Leaving$({ kind: 'Leaving' }), 1)
  } else {
    // it is no message
  }
}

const settingsOfBenchPeer: Settings<BenchPeerConfig> = {
  fields: [
    { name: 'willing', shape: { kind: 'set', of: { kind: 'node' } }, optional: true },
  ],
  defaults: {
    willing: () => emptySet<NodeId>(),
  },
  requires: [],
}

const sitesOfBenchPeer: readonly Site[] = [
  /* 0 */ { kind: 'when', file, line: 97, column: 10, text: 'self in config.willing and not greeted', reason: 'the scenario answers' },
  /* 1 */ { kind: 'assign', file, line: 98, column: 5, text: 'greeted := true', field: 'greeted' },
]

const rulesOfBenchPeer: Rules<BenchPeerConfig, BenchPeerState> = {
  state: [
    { name: 'greeted', shape: { kind: 'bool' }, durable: false },
  ],
  fresh: freshOfBenchPeer,
  react: reactOfBenchPeer,
  draft: (before, write) => produce<BenchPeerState, Open<BenchPeerState>>(before, write),
}

export const BenchPeer: Machine<BenchPeerConfig, BenchPeerState, {
  hears: Transmit,
  emits: PeerReceived,
  messages: Hello
    | Downstream
    | Relayed
    | GroupSnapshot
    | Watermark
    | Release
    | OutboxReport
    | Welcome
    | Upstream
    | SessionRefused
    | StaleEpoch
    | Leaving,
}> = {
  kind: 'machine',
  name: 'BenchPeer',
  module: 'satellite/models/bench',
  hash: $hashes['satellite/models/bench.BenchPeer'],
  imports: 'f4483ba0ef35c2ef',
  config: settingsOfBenchPeer.fields,
  phases: [],
  state: rulesOfBenchPeer.state,
  timers: [],
  receives: [
    HelloShape,
    DownstreamShape,
    RelayedShape,
    GroupSnapshotShape,
    WatermarkShape,
    ReleaseShape,
    OutboxReportShape,
    WelcomeShape,
    UpstreamShape,
    SessionRefusedShape,
    StaleEpochShape,
    LeavingShape,
  ],
  hears: [TransmitShape],
  sends: [
    HelloShape,
    DownstreamShape,
    RelayedShape,
    GroupSnapshotShape,
    WatermarkShape,
    ReleaseShape,
    OutboxReportShape,
    WelcomeShape,
    UpstreamShape,
    SessionRefusedShape,
    StaleEpochShape,
    LeavingShape,
  ],
  emits: [PeerReceivedShape],
  sites: sitesOfBenchPeer,
  rules: rulesOfBenchPeer,
  configure: (self, given) => configure(settingsOfBenchPeer, self, given),
  initial: (context, kept) => firstState(rulesOfBenchPeer, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfBenchPeer, context, state, input, watch),
  quick: quickStep(rulesOfBenchPeer, copyOfBenchPeer),
}

export interface BenchRingConfig {}

export interface BenchRingState {
  readonly armed: SortedSet<Named>
}

type BenchRingGiven = Given<BenchRingConfig>
type BenchRingReading = Reading<BenchRingConfig, BenchRingState>
type BenchRingWork = Work<BenchRingConfig, BenchRingState>

/** The state before `start`. */
function freshOfBenchRing(): BenchRingState {
  return {
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfBenchRing(state: BenchRingState): Open<BenchRingState> {
  return {
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfBenchRing(name: string): Reaction<BenchRingWork> {
  return match<string, Reaction<BenchRingWork>>(name)
    .with('start', () => x => onStart(x))
    .with('InstallRing', () => (x, { body }) => onInstallRing(x, body as InstallRing))
    .with('Multicast', () => (x, { body }) => onMulticast(x, body as Multicast))
    .with('Looped', () => (x, { body }) => onLooped(x, body as Looped))
    .otherwise(() => ignoring('not handled here'))
}

function onStart(x: BenchRingWork): void {
  const { self } = x
  install(x, 1, setOf<NodeId>([self]), true)
}

function onInstallRing(x: BenchRingWork, { seq, members, quorate }: InstallRing): void {
  install(x, seq, members, quorate)
}

function onMulticast(x: BenchRingWork, { payload }: Multicast): void {
  const { self } = x
  x.send(Looped$({ kind: 'Looped', body: payload }), self)
}

function onLooped(x: BenchRingWork, { body: body2 }: Looped): void {
  const { self } = x
  x.emit(Deliver$({ kind: 'Deliver', payload: body2, from: self }))
}

function install(x: BenchRingWork, seq: number, members: SortedSet<NodeId>, quorate: boolean): void {
  const { self } = x
  x.emit(Transitional$({ kind: 'Transitional', ring: ringId(seq), members: setOf<NodeId>([self]) }))
  x.emit(Regular$({ kind: 'Regular', ring: ringId(seq), members }))
  x.emit(QuorumChanged$({ kind: 'QuorumChanged', quorate, members, total: 1, quorum: 1, expected: 1 }))
  x.emit(SyncDone$({ kind: 'SyncDone', ring: ringId(seq) }))
}

const settingsOfBenchRing: Settings<BenchRingConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfBenchRing: readonly Site[] = []

const rulesOfBenchRing: Rules<BenchRingConfig, BenchRingState> = {
  state: [],
  fresh: freshOfBenchRing,
  react: reactOfBenchRing,
  draft: (before, write) => produce<BenchRingState, Open<BenchRingState>>(before, write),
}

/**
 * The ring below the parent. It begins with the parent alone and quorate, and delivers the parent's own multicasts to it.
 */
export const BenchRing: Machine<BenchRingConfig, BenchRingState, {
  hears: InstallRing | Multicast,
  emits: Transitional | Regular | QuorumChanged | SyncDone | Deliver,
  messages: Looped,
}> = {
  kind: 'machine',
  name: 'BenchRing',
  module: 'satellite/models/bench',
  hash: $hashes['satellite/models/bench.BenchRing'],
  imports: 'f4483ba0ef35c2ef',
  config: settingsOfBenchRing.fields,
  phases: [],
  state: rulesOfBenchRing.state,
  timers: [],
  receives: [LoopedShape],
  hears: [InstallRingShape, MulticastShape],
  sends: [LoopedShape],
  emits: [TransitionalShape, RegularShape, QuorumChangedShape, SyncDoneShape, DeliverShape],
  sites: sitesOfBenchRing,
  rules: rulesOfBenchRing,
  configure: (self, given) => configure(settingsOfBenchRing, self, given),
  initial: (context, kept) => firstState(rulesOfBenchRing, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfBenchRing, context, state, input, watch),
  quick: quickStep(rulesOfBenchRing, copyOfBenchRing),
}

export interface BenchClockConfig {}

export interface BenchClockState {
  readonly armed: SortedSet<Named>
}

type BenchClockGiven = Given<BenchClockConfig>
type BenchClockReading = Reading<BenchClockConfig, BenchClockState>
type BenchClockWork = Work<BenchClockConfig, BenchClockState>

const period: Named = period$({ kind: 'period' })

/** The state before `start`. */
function freshOfBenchClock(): BenchClockState {
  return {
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfBenchClock(state: BenchClockState): Open<BenchClockState> {
  return {
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfBenchClock(name: string): Reaction<BenchClockWork> {
  return match<string, Reaction<BenchClockWork>>(name)
    .with('start', () => x => onStartOfBenchClock(x))
    .with('period', () => x => onPeriod(x))
    .otherwise(() => ignoring('not handled here'))
}

function onStartOfBenchClock(x: BenchClockWork): void {
  x.arm(period, 99)
}

function onPeriod(x: BenchClockWork): void {
  x.emit(PeriodEnds$({ kind: 'PeriodEnds' }))
  x.arm(period, 100)
}

const settingsOfBenchClock: Settings<BenchClockConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfBenchClock: readonly Site[] = []

const rulesOfBenchClock: Rules<BenchClockConfig, BenchClockState> = {
  state: [],
  fresh: freshOfBenchClock,
  react: reactOfBenchClock,
  draft: (before, write) => produce<BenchClockState, Open<BenchClockState>>(before, write),
}

export const BenchClock: Machine<BenchClockConfig, BenchClockState, {
  hears: never,
  emits: PeriodEnds,
  messages: never,
}> = {
  kind: 'machine',
  name: 'BenchClock',
  module: 'satellite/models/bench',
  hash: $hashes['satellite/models/bench.BenchClock'],
  imports: 'f4483ba0ef35c2ef',
  config: settingsOfBenchClock.fields,
  phases: [],
  state: rulesOfBenchClock.state,
  timers: [{ kind: 'record', name: 'period', tag: true, fields: [] }],
  receives: [],
  hears: [],
  sends: [],
  emits: [PeriodEndsShape],
  sites: sitesOfBenchClock,
  rules: rulesOfBenchClock,
  configure: (self, given) => configure(settingsOfBenchClock, self, given),
  initial: (context, kept) => firstState(rulesOfBenchClock, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfBenchClock, context, state, input, watch),
  quick: quickStep(rulesOfBenchClock, copyOfBenchClock),
}

export interface TranscriptConfig {}

export interface TranscriptState {
  readonly current: SortedMap<NodeId, List<BenchEvent>>
  readonly isSatellite: boolean
  readonly recent: SortedMap<NodeId, List<BenchEvent>>
  readonly armed: SortedSet<Named>
}

type TranscriptGiven = Given<TranscriptConfig>
type TranscriptReading = Reading<TranscriptConfig, TranscriptState>
type TranscriptWork = Work<TranscriptConfig, TranscriptState>

/** The state before `start`. */
function freshOfTranscript(): TranscriptState {
  return {
    current: emptyMap<NodeId, List<BenchEvent>>(),
    isSatellite: false,
    recent: emptyMap<NodeId, List<BenchEvent>>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfTranscript(state: TranscriptState): Open<TranscriptState> {
  return {
    current: state.current,
    isSatellite: state.isSatellite,
    recent: state.recent,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfTranscript(name: string): Reaction<TranscriptWork> {
  return match<string, Reaction<TranscriptWork>>(name)
    .with('start', () => () => {})
    .with('PeriodEnds', () => (x, { at }) => onPeriodEnds(x, at))
    .with('PeerReceived', () => (x, { body, at }) => onPeerReceived(x, body as PeerReceived, at))
    .with('Tell', () => (x, { body, at }) => onParentMulticast(x, body as ParentMulticast, at))
    .with('Deliver', () => (x, { body, at }) => onDeliver(x, body as Deliver, at))
    .with('SatellitesSteered', () => (x, { body, at }) => onSatellitesSteered(x, body as SatellitesSteered, at))
    .with('Adopted', () => (x, { body, at }) => onAdopted(x, body as Adopted, at))
    .with('Orphaned', () => (x, { body, at }) => onOrphaned(x, body as Orphaned, at))
    .with('SatelliteLost', () => (x, { body, at }) => onSatelliteLost(x, body as SatelliteLost, at))
    .with('SatelliteLeft', () => (x, { body, at }) => onSatelliteLeft(x, body as SatelliteLeft, at))
    .with('Linked', () => (x, { body, at }) => onLinked(x, body as Linked, at))
    .with('Unlinked', () => (x, { body, at }) => onUnlinked(x, body as Unlinked, at))
    .with('SatelliteIdTaken', () => (x, { body, at }) => onSatelliteIdTaken(x, body as SatelliteIdTaken, at))
    .with('Attached', () => (x, { body, at }) => onAttached(x, body as Attached, at))
    .with('Detached', () => (x, { at }) => onDetached(x, at))
    .with('QuorumForwarded', () => (x, { body, at }) => onQuorumForwarded(x, body as QuorumForwarded, at))
    .with('Reached', () => (x, { at }) => onReached(x, at))
    .with('Missed', () => (x, { at }) => onMissed(x, at))
    .with('ParentLeft', () => (x, { at }) => onParentLeft(x, at))
    .with('Transitional', () => (x, { at }) => onTransitional(x, at))
    .with('Regular', () => (x, { at }) => onRegular(x, at))
    .with('Activate', () => (x, { body, at }) => onActivate(x, body as Activate, at))
    .with('SyncDone', () => (x, { at }) => onSyncDone(x, at))
    .otherwise(() => ignoring('not handled here'))
}

function onPeriodEnds(x: TranscriptWork, node: NodeId): void {
  const { state } = x
  state.recent = x.wrote(2, state.current)
  state.current = x.wrote(3, emptyMap<NodeId, List<BenchEvent>>())
}

function onPeerReceived(x: TranscriptWork, { event }: PeerReceived, node: NodeId): void {
  note(x, node, event)
}

function onParentMulticast(x: TranscriptWork, { word: content }: ParentMulticast, node: NodeId): void {
  if (content.kind === 'Brings') {
    const { round: round2 } = content
    note(x, node, Summarises$({ kind: 'Summarises', round: round2 }))
  } else if (content.kind === 'Knows') {
    const { part: table, complete } = content
    note(x, node, SendsTable$({ kind: 'SendsTable', satellites: size(table.known), complete }))
  } else if (content.kind === 'Binds') {
    const { satellite } = content
    note(x, node, CastsBind$({ kind: 'CastsBind', satellite }))
  } else {
    note(x, node, Casts$({ kind: 'Casts', content }))
  }
}

function onDeliver(x: TranscriptWork, { payload, from: from2 }: Deliver, node: NodeId): void {
  if (x.asked(4, !(payload.kind === 'GroupMcast' && payload.group === 'muster-satellites'))) {
    note(x, node, Delivers$({ kind: 'Delivers', payload, sender: from2 }))
  }
}

function onSatellitesSteered(x: TranscriptWork, { moving, refusal }: SatellitesSteered, node: NodeId): void {
  note(x, node, Answers$({ kind: 'Answers', moving, refusal: refusal ?? '' }))
}

function onAdopted(x: TranscriptWork, { satellite }: Adopted, node: NodeId): void {
  note(x, node, About$({ kind: 'About', name: 'adopted', node: satellite }))
}

function onOrphaned(x: TranscriptWork, { satellite }: Orphaned, node: NodeId): void {
  note(x, node, About$({ kind: 'About', name: 'orphaned', node: satellite }))
}

function onSatelliteLost(x: TranscriptWork, { satellite }: SatelliteLost, node: NodeId): void {
  note(x, node, About$({ kind: 'About', name: 'lost', node: satellite }))
}

function onSatelliteLeft(x: TranscriptWork, { satellite }: SatelliteLeft, node: NodeId): void {
  note(x, node, About$({ kind: 'About', name: 'left', node: satellite }))
}

function onLinked(x: TranscriptWork, { satellite }: Linked, node: NodeId): void {
  note(x, node, About$({ kind: 'About', name: 'linked', node: satellite }))
}

function onUnlinked(x: TranscriptWork, { satellite }: Unlinked, node: NodeId): void {
  note(x, node, About$({ kind: 'About', name: 'unlinked', node: satellite }))
}

function onSatelliteIdTaken(x: TranscriptWork, { satellite }: SatelliteIdTaken, node: NodeId): void {
  note(x, node, About$({ kind: 'About', name: 'id taken', node: satellite }))
}

function onAttached(x: TranscriptWork, { parent }: Attached, node: NodeId): void {
  const { state } = x
  state.isSatellite = x.wrote(5, true)
  note(x, node, About$({ kind: 'About', name: 'attached', node: parent }))
}

function onDetached(x: TranscriptWork, node: NodeId): void {
  note(x, node, Signals$({ kind: 'Signals', name: 'detached' }))
}

function onQuorumForwarded(x: TranscriptWork, { verdict }: QuorumForwarded, node: NodeId): void {
  note(x, node, Signals$({ kind: 'Signals', name: verdict.quorate ? 'quorate' : 'inquorate' }))
}

function onReached(x: TranscriptWork, node: NodeId): void {
  note(x, node, Signals$({ kind: 'Signals', name: 'reached' }))
}

function onMissed(x: TranscriptWork, node: NodeId): void {
  note(x, node, Signals$({ kind: 'Signals', name: 'missed' }))
}

function onParentLeft(x: TranscriptWork, node: NodeId): void {
  note(x, node, Signals$({ kind: 'Signals', name: 'left' }))
}

function onTransitional(x: TranscriptWork, node: NodeId): void {
  presents(x, node, 'transitional')
}

function onRegular(x: TranscriptWork, node: NodeId): void {
  presents(x, node, 'regular')
}

function onActivate(x: TranscriptWork, { service }: Activate, node: NodeId): void {
  presents(x, node, service === 2 ? 'groups' : 'other')
}

function onSyncDone(x: TranscriptWork, node: NodeId): void {
  presents(x, node, 'synchronised')
}

function note(x: TranscriptWork, node: NodeId, event: BenchEvent): void {
  const { state } = x
  state.current = x.wrote(0, put(state.current, node, append(get(state.current, node) ?? List.of<BenchEvent>(), event)))
}

/** These signals present a snapshot to a satellite's CPG service. At a parent they are inputs. */
function presents(x: TranscriptWork, node: NodeId, name2: string): void {
  const { state } = x
  if (x.asked(1, state.isSatellite)) {
    note(x, node, Signals$({ kind: 'Signals', name: name2 }))
  }
}

const settingsOfTranscript: Settings<TranscriptConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfTranscript: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 151, column: 5, text: 'current[node] := append(get(current, node) ?? [], event)', field: 'current' },
  /* 1 */ { kind: 'if', file, line: 192, column: 8, text: 'isSatellite' },
  /* 2 */ { kind: 'assign', file, line: 154, column: 5, text: 'recent := current', field: 'recent' },
  /* 3 */ { kind: 'assign', file, line: 155, column: 5, text: 'current := {}', field: 'current' },
  /* 4 */ { kind: 'if', file, line: 167, column: 8, text: 'not payload is GroupMcast("muster-satellites", _, _, _)' },
  /* 5 */ { kind: 'assign', file, line: 180, column: 5, text: 'isSatellite := true', field: 'isSatellite' },
]

const rulesOfTranscript: Rules<TranscriptConfig, TranscriptState> = {
  state: [
    {
      name: 'current',
      shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'list', of: BenchEventShape } },
      durable: false,
    },
    { name: 'isSatellite', shape: { kind: 'bool' }, durable: false },
    {
      name: 'recent',
      shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'list', of: BenchEventShape } },
      durable: false,
    },
  ],
  fresh: freshOfTranscript,
  react: reactOfTranscript,
  draft: (before, write) => produce<TranscriptState, Open<TranscriptState>>(before, write),
}

export const Transcript: Machine<TranscriptConfig, TranscriptState> = {
  kind: 'monitor',
  name: 'Transcript',
  module: 'satellite/models/bench',
  hash: $hashes['satellite/models/bench.Transcript'],
  imports: 'f4483ba0ef35c2ef',
  config: settingsOfTranscript.fields,
  phases: [],
  state: rulesOfTranscript.state,
  timers: [],
  receives: [],
  hears: [
    PeriodEndsShape,
    PeerReceivedShape,
    ParentMulticastShape,
    DeliverShape,
    SatellitesSteeredShape,
    AdoptedShape,
    OrphanedShape,
    SatelliteLostShape,
    SatelliteLeftShape,
    LinkedShape,
    UnlinkedShape,
    SatelliteIdTakenShape,
    AttachedShape,
    DetachedShape,
    QuorumForwardedShape,
    ReachedShape,
    MissedShape,
    ParentLeftShape,
    TransitionalShape,
    RegularShape,
    ActivateShape,
    SyncDoneShape,
  ],
  sends: [],
  emits: [],
  sites: sitesOfTranscript,
  rules: rulesOfTranscript,
  configure: (self, given) => configure(settingsOfTranscript, self, given),
  initial: (context, kept) => firstState(rulesOfTranscript, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfTranscript, context, state, input, watch),
  quick: quickStep(rulesOfTranscript, copyOfTranscript),
}
