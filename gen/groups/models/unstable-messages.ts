// Written by `npm run gen` from spec/groups/models/unstable-messages.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../../src/core/machine.ts'
import {
  dropKeys,
  emptyMap,
  emptySet,
  get,
  has,
  merge,
  only,
  pairs,
  put,
  size,
  subset,
  union,
  without,
} from '../../../src/core/ops.ts'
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
import { type Rec, type SortedMap, type SortedSet, maker, mapOf, same, setOf } from '../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../src/core/work.ts'
import {
  type Break,
  BreakShape,
  type Carry,
  CarryShape,
  type Mend,
  MendShape,
  type RingFormed,
  RingFormedShape,
  type Sequenced,
  SequencedShape,
} from '../../groups/models/cpg.ts'
import { type Published, PublishedShape, type Received, ReceivedShape } from '../../groups/view-filter-messages.ts'
import { $hashes } from '../../hashes.ts'
import {
  type AwaitStability,
  AwaitStabilityShape,
  type Deliver,
  DeliverShape,
  type MessagesStable,
  MessagesStableShape,
  type Multicast,
  MulticastShape,
  type Regular,
  RegularShape,
  type Ring,
  RingShape,
  type SyncDone,
  SyncDoneShape,
  type Transitional,
  TransitionalShape,
  type ViewId,
  ViewIdShape,
} from '../../totem/types.ts'
import { type QuorumChanged, QuorumChangedShape } from '../../votequorum/messages.ts'

/**
 * A link fails while a message of a view is in flight. `Views` and the filter are the real machines. The ring is a sequencer that lets
 * a partition go unnoticed for a while, and whose token confirms that all members have the messages so far.
 */

const file = 'spec/groups/models/unstable-messages.mu'
const { int, min, valueAt } = partialOps(file)

export type TokenWanted = Rec & { readonly kind: 'TokenWanted'; readonly ring: Ring }

export type TokenReturned = Rec & { readonly kind: 'TokenReturned'; readonly ring: Ring }

export const TokenWantedShape: RecordShape = {
  kind: 'record',
  name: 'TokenWanted',
  tag: true,
  fields: [{ name: 'ring', shape: RingShape }],
}

export const TokenReturnedShape: RecordShape = {
  kind: 'record',
  name: 'TokenReturned',
  tag: true,
  fields: [{ name: 'ring', shape: RingShape }],
}

const notice$ = maker<Named>('kind')
const Sequenced$ = maker<Sequenced>('kind', 'payload', 'from')
const TokenReturned$ = maker<TokenReturned>('kind', 'ring')
const Ring$ = maker<Ring>('rep', 'seq')
const RingFormed$ = maker<RingFormed>('kind', 'ring', 'along', 'members')
const Carry$ = maker<Carry>('kind', 'ring', 'payload')
const Deliver$ = maker<Deliver>('kind', 'payload', 'from')
const TokenWanted$ = maker<TokenWanted>('kind', 'ring')
const MessagesStable$ = maker<MessagesStable>('kind', 'ring')
const Transitional$ = maker<Transitional>('kind', 'ring', 'members')
const Regular$ = maker<Regular>('kind', 'ring', 'members')
const QuorumChanged$ = maker<QuorumChanged>('kind', 'quorate', 'members', 'total', 'quorum', 'expected')
const SyncDone$ = maker<SyncDone>('kind', 'ring')

export interface LossySequencerConfig {
  readonly all: SortedSet<NodeId>
}

export interface LossySequencerState {
  readonly rings: SortedMap<NodeId, Ring>
  readonly highest: number
  readonly apart: SortedSet<NodeId>
  readonly armed: SortedSet<Named>
}

type LossySequencerGiven = Given<LossySequencerConfig>
type LossySequencerReading = Reading<LossySequencerConfig, LossySequencerState>
type LossySequencerWork = Work<LossySequencerConfig, LossySequencerState>

/** The time until the ring detects a partition. */
const notice: Named = notice$({ kind: 'notice' })

/** The state before `start`. */
function freshOfLossySequencer(): LossySequencerState {
  return {
    rings: emptyMap<NodeId, Ring>(),
    highest: 0,
    apart: emptySet<NodeId>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfLossySequencer(state: LossySequencerState): Open<LossySequencerState> {
  return {
    rings: state.rings,
    highest: state.highest,
    apart: state.apart,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfLossySequencer(name: string): Reaction<LossySequencerWork> {
  return match<string, Reaction<LossySequencerWork>>(name)
    .with('start', () => x => onStart(x))
    .with('Break', () => (x, { body }) => onBreak(x, body as Break))
    .with('notice', () => x => onNotice(x))
    .with('Mend', () => x => onMend(x))
    .with('Carry', () => (x, { body, from }) => onCarry(x, body as Carry, from))
    .with('TokenWanted', () => (x, { body, from }) => onTokenWanted(x, body as TokenWanted, from))
    .otherwise(() => ignoring('not handled here'))
}

function onStart(x: LossySequencerWork): void {
  const { config } = x
  form(x, config.all)
}

function onBreak(x: LossySequencerWork, { alone }: Break): void {
  const { state } = x
  state.apart = x.wrote(2, setOf<NodeId>([alone]))
  x.arm(notice, 1000)
}

function onNotice(x: LossySequencerWork): void {
  const { config, state } = x
  form(x, without(config.all, state.apart))
  form(x, state.apart)
}

function onMend(x: LossySequencerWork): void {
  const { config, state } = x
  // no partition has been detected
  if (!x.asked(3, size(state.apart) !== 0 && !has(state.armed, notice))) return x.refuse(3)
  state.apart = x.wrote(4, emptySet<NodeId>())
  form(x, config.all)
}

function onCarry(x: LossySequencerWork, { ring, payload }: Carry, peer: NodeId): void {
  const { state } = x
  if (!x.asked(5, same(valueAt(state.rings, peer, '52:10'), ring))) return x.refuse(5) // its ring has ended
  x.send(
    Sequenced$({ kind: 'Sequenced', payload, from: peer }),
    setOf<NodeId>(
      pairs(state.rings).filter(([n, r]) => same(r, ring) && has(state.apart, n) === has(state.apart, peer)).map(
        ([n, r]) => n
      ),
    ),
  )
}

function onTokenWanted(x: LossySequencerWork, { ring }: TokenWanted, peer: NodeId): void {
  const { state } = x
  // the token is lost
  if (!x.asked(6, same(valueAt(state.rings, peer, '56:10'), ring) && !has(state.armed, notice))) return x.refuse(6)
  x.send(TokenReturned$({ kind: 'TokenReturned', ring }), peer)
}

function form(x: LossySequencerWork, view: SortedSet<NodeId>): void {
  const { state } = x
  state.highest = x.wrote(0, int(state.highest + 1, '43:16'))
  const ring = Ring$({ rep: min(view, '44:26'), seq: state.highest })
  for (const n of view.items) {
    x.send(
      RingFormed$({
        kind: 'RingFormed',
        ring,
        along: only(view, m => same(get(state.rings, m), get(state.rings, n))),
        members: view,
      }),
      n,
    )
  }
  state.rings = x.wrote(1, merge(state.rings, mapOf<NodeId, Ring>(view.items.map(n2 => [n2, ring] as const))))
}

const settingsOfLossySequencer: Settings<LossySequencerConfig> = {
  fields: [
    { name: 'all', shape: { kind: 'set', of: { kind: 'node' } }, optional: false },
  ],
  defaults: {},
  requires: [],
}

const sitesOfLossySequencer: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 43, column: 5, text: 'highest := highest + 1', field: 'highest' },
  /* 1 */ { kind: 'assign', file, line: 48, column: 5, text: 'rings := rings + { n: ring for n in view }', field: 'rings' },
  /* 2 */ { kind: 'assign', file, line: 30, column: 5, text: 'apart := { alone }', field: 'apart' },
  /* 3 */ { kind: 'when', file, line: 38, column: 10, text: 'apart != {} and not armed(notice)', reason: 'no partition has been detected' },
  /* 4 */ { kind: 'assign', file, line: 39, column: 5, text: 'apart := {}', field: 'apart' },
  /* 5 */ { kind: 'when', file, line: 52, column: 10, text: 'rings[peer] == ring', reason: 'its ring has ended' },
  /* 6 */ { kind: 'when', file, line: 56, column: 10, text: 'rings[peer] == ring and not armed(notice)', reason: 'the token is lost' },
]

const rulesOfLossySequencer: Rules<LossySequencerConfig, LossySequencerState> = {
  state: [
    { name: 'rings', shape: { kind: 'map', key: { kind: 'node' }, of: RingShape }, durable: false },
    { name: 'highest', shape: { kind: 'int' }, durable: false },
    { name: 'apart', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
  ],
  fresh: freshOfLossySequencer,
  react: reactOfLossySequencer,
  draft: (before, write) => produce<LossySequencerState, Open<LossySequencerState>>(before, write),
}

export const LossySequencer: Machine<LossySequencerConfig, LossySequencerState, {
  hears: Break | Mend,
  emits: never,
  messages: Carry | TokenWanted | RingFormed | Sequenced | TokenReturned,
}> = {
  kind: 'machine',
  name: 'LossySequencer',
  module: 'groups/models/unstable-messages',
  hash: $hashes['groups/models/unstable-messages.LossySequencer'],
  imports: '226dff07a1fe448b',
  config: settingsOfLossySequencer.fields,
  phases: [],
  state: rulesOfLossySequencer.state,
  timers: [{ kind: 'record', name: 'notice', tag: true, fields: [] }],
  receives: [CarryShape, TokenWantedShape],
  hears: [BreakShape, MendShape],
  sends: [RingFormedShape, SequencedShape, TokenReturnedShape],
  emits: [],
  sites: sitesOfLossySequencer,
  rules: rulesOfLossySequencer,
  configure: (self, given) => configure(settingsOfLossySequencer, self, given),
  initial: (context, kept) => firstState(rulesOfLossySequencer, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfLossySequencer, context, state, input, watch),
  quick: quickStep(rulesOfLossySequencer, copyOfLossySequencer),
}

export interface LossyPortConfig {
  readonly sequencer: NodeId
}

export interface LossyPortState {
  readonly current: Ring
  readonly armed: SortedSet<Named>
}

type LossyPortGiven = Given<LossyPortConfig>
type LossyPortReading = Reading<LossyPortConfig, LossyPortState>
type LossyPortWork = Work<LossyPortConfig, LossyPortState>

/** The state before `start`. */
function freshOfLossyPort({ self }: LossyPortGiven): LossyPortState {
  return {
    current: Ring$({ rep: self, seq: 0 }),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfLossyPort(state: LossyPortState): Open<LossyPortState> {
  return {
    current: state.current,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfLossyPort(name: string): Reaction<LossyPortWork> {
  return match<string, Reaction<LossyPortWork>>(name)
    .with('start', () => () => {})
    .with('Multicast', () => (x, { body }) => onMulticast(x, body as Multicast))
    .with('Sequenced', () => (x, { body }) => onSequenced(x, body as Sequenced))
    .with('AwaitStability', () => (x, { body }) => onAwaitStability(x, body as AwaitStability))
    .with('TokenReturned', () => (x, { body }) => onTokenReturned(x, body as TokenReturned))
    .with('RingFormed', () => (x, { body }) => onRingFormed(x, body as RingFormed))
    .otherwise(() => ignoring('not handled here'))
}

function onMulticast(x: LossyPortWork, { payload }: Multicast): void {
  const { config, state } = x
  x.send(Carry$({ kind: 'Carry', ring: state.current, payload }), config.sequencer)
}

function onSequenced(x: LossyPortWork, { payload, from: from2 }: Sequenced): void {
  x.emit(Deliver$({ kind: 'Deliver', payload, from: from2 }))
}

function onAwaitStability(x: LossyPortWork, { ring }: AwaitStability): void {
  const { config } = x
  x.send(TokenWanted$({ kind: 'TokenWanted', ring }), config.sequencer)
}

function onTokenReturned(x: LossyPortWork, { ring }: TokenReturned): void {
  x.emit(MessagesStable$({ kind: 'MessagesStable', ring }))
}

function onRingFormed(x: LossyPortWork, { ring, along, members }: RingFormed): void {
  const { state } = x
  state.current = x.wrote(0, ring)
  x.emit(Transitional$({ kind: 'Transitional', ring, members: along }))
  x.emit(Regular$({ kind: 'Regular', ring, members }))
  x.emit(QuorumChanged$({
    kind: 'QuorumChanged',
    quorate: has(members, 1),
    members,
    total: size(members),
    quorum: 2,
    expected: 3,
  }))
  x.emit(SyncDone$({ kind: 'SyncDone', ring }))
}

const settingsOfLossyPort: Settings<LossyPortConfig> = {
  fields: [
    { name: 'sequencer', shape: { kind: 'node' }, optional: false },
  ],
  defaults: {},
  requires: [],
}

const sitesOfLossyPort: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 74, column: 5, text: 'current := ring', field: 'current' },
]

const rulesOfLossyPort: Rules<LossyPortConfig, LossyPortState> = {
  state: [
    { name: 'current', shape: RingShape, durable: false },
  ],
  fresh: freshOfLossyPort,
  react: reactOfLossyPort,
  draft: (before, write) => produce<LossyPortState, Open<LossyPortState>>(before, write),
}

/** A node's connection to the sequencer. The partition with the first node has quorum. */
export const LossyPort: Machine<LossyPortConfig, LossyPortState, {
  hears: Multicast | AwaitStability,
  emits: Deliver | MessagesStable | Transitional | Regular | QuorumChanged | SyncDone,
  messages: Sequenced | TokenReturned | RingFormed | Carry | TokenWanted,
}> = {
  kind: 'machine',
  name: 'LossyPort',
  module: 'groups/models/unstable-messages',
  hash: $hashes['groups/models/unstable-messages.LossyPort'],
  imports: '226dff07a1fe448b',
  config: settingsOfLossyPort.fields,
  phases: [],
  state: rulesOfLossyPort.state,
  timers: [],
  receives: [SequencedShape, TokenReturnedShape, RingFormedShape],
  hears: [MulticastShape, AwaitStabilityShape],
  sends: [CarryShape, TokenWantedShape],
  emits: [DeliverShape, MessagesStableShape, TransitionalShape, RegularShape, QuorumChangedShape, SyncDoneShape],
  sites: sitesOfLossyPort,
  rules: rulesOfLossyPort,
  configure: (self, given) => configure(settingsOfLossyPort, self, given),
  initial: (context, kept) => firstState(rulesOfLossyPort, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfLossyPort, context, state, input, watch),
  quick: quickStep(rulesOfLossyPort, copyOfLossyPort),
}

export interface UniformDeliveryConfig {}

export interface UniformDeliveryState {
  readonly last: SortedMap<NodeId, ViewId>
  readonly own: SortedMap<NodeId, SortedSet<NodeId>>
  readonly anywhere: SortedMap<ViewId, SortedSet<NodeId>>
  /** For each view, the messages that a process had when it continued from there. */
  readonly final: SortedMap<ViewId, SortedSet<NodeId>>
  readonly armed: SortedSet<Named>
}

type UniformDeliveryGiven = Given<UniformDeliveryConfig>
type UniformDeliveryReading = Reading<UniformDeliveryConfig, UniformDeliveryState>
type UniformDeliveryWork = Work<UniformDeliveryConfig, UniformDeliveryState>

/** The state before `start`. */
function freshOfUniformDelivery(): UniformDeliveryState {
  return {
    last: emptyMap<NodeId, ViewId>(),
    own: emptyMap<NodeId, SortedSet<NodeId>>(),
    anywhere: emptyMap<ViewId, SortedSet<NodeId>>(),
    final: emptyMap<ViewId, SortedSet<NodeId>>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfUniformDelivery(state: UniformDeliveryState): Open<UniformDeliveryState> {
  return {
    last: state.last,
    own: state.own,
    anywhere: state.anywhere,
    final: state.final,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfUniformDelivery(name: string): Reaction<UniformDeliveryWork> {
  return match<string, Reaction<UniformDeliveryWork>>(name)
    .with('start', () => () => {})
    .with('Received', () => (x, { body, at }) => onReceived(x, body as Received, at))
    .with('Published', () => (x, { body, at }) => onPublished(x, body as Published, at))
    .otherwise(() => ignoring('not handled here'))
}

function onReceived(x: UniformDeliveryWork, { view, from: from2 }: Received, node: NodeId): void {
  const { state } = x
  state.own = x.wrote(
    0,
    put(state.own, node, union(get(state.own, node) ?? emptySet<NodeId>(), setOf<NodeId>([from2]))),
  )
  state.anywhere = x.wrote(
    1,
    put(state.anywhere, view, union(get(state.anywhere, view) ?? emptySet<NodeId>(), setOf<NodeId>([from2]))),
  )
  x.assert(2, 'reachesSurvivors', !has(state.final, view) || has(valueAt(state.final, view, '94:59'), from2))
}

function onPublished(x: UniformDeliveryWork, { event }: Published, node: NodeId): void {
  const { state } = x
  if (!x.asked(3, event.kind === 'Installs')) return x.refuse(3) // no view is installed
  if (event.kind === 'Installs') {
    const { view } = event
    if (x.asked(4, !has(view.joined, node))) {
      const key = valueAt(state.last, node, '99:13')
      state.final = x.wrote(5, put(state.final, key, get(state.own, node) ?? emptySet<NodeId>()))
      x.assert(
        6,
        'reachesSurvivors',
        subset(
          get(state.anywhere, valueAt(state.last, node, '100:46')) ?? emptySet<NodeId>(),
          valueAt(state.final, valueAt(state.last, node, '100:77'), '100:71'),
        ),
      )
    }
    state.last = x.wrote(7, put(state.last, node, view.id))
    state.own = x.wrote(8, dropKeys(state.own, setOf<NodeId>([node])))
  } else {}
}

const settingsOfUniformDelivery: Settings<UniformDeliveryConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfUniformDelivery: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 92, column: 5, text: 'own[node] := (get(own, node) ?? {}) + { from }', field: 'own' },
  /* 1 */ { kind: 'assign', file, line: 93, column: 5, text: 'anywhere[view] := (get(anywhere, view) ?? {}) + { from }', field: 'anywhere' },
  /* 2 */ { kind: 'assert', file, line: 94, column: 30, text: 'view not in final or from in final[view]' },
  /* 3 */ { kind: 'when', file, line: 97, column: 10, text: 'event is Installs(view)', reason: 'no view is installed' },
  /* 4 */ { kind: 'if', file, line: 98, column: 8, text: 'node not in view.joined' },
  /* 5 */ { kind: 'assign', file, line: 99, column: 7, text: 'final[last[node]] := get(own, node) ?? {}', field: 'final' },
  /* 6 */ { kind: 'assert', file, line: 100, column: 32, text: 'get(anywhere, last[node]) ?? {} subset final[last[node]]' },
  /* 7 */ { kind: 'assign', file, line: 102, column: 5, text: 'last[node] := view.id', field: 'last' },
  /* 8 */ { kind: 'assign', file, line: 103, column: 5, text: 'own := own - { node }', field: 'own' },
]

const rulesOfUniformDelivery: Rules<UniformDeliveryConfig, UniformDeliveryState> = {
  state: [
    { name: 'last', shape: { kind: 'map', key: { kind: 'node' }, of: ViewIdShape }, durable: false },
    {
      name: 'own',
      shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'set', of: { kind: 'node' } } },
      durable: false,
    },
    {
      name: 'anywhere',
      shape: { kind: 'map', key: ViewIdShape, of: { kind: 'set', of: { kind: 'node' } } },
      durable: false,
    },
    {
      name: 'final',
      shape: { kind: 'map', key: ViewIdShape, of: { kind: 'set', of: { kind: 'node' } } },
      durable: false,
    },
  ],
  fresh: freshOfUniformDelivery,
  react: reactOfUniformDelivery,
  draft: (before, write) => produce<UniformDeliveryState, Open<UniformDeliveryState>>(before, write),
}

/** VS11, by the senders of the messages. Each process sends at most one. */
export const UniformDelivery: Machine<UniformDeliveryConfig, UniformDeliveryState> = {
  kind: 'monitor',
  name: 'UniformDelivery',
  module: 'groups/models/unstable-messages',
  hash: $hashes['groups/models/unstable-messages.UniformDelivery'],
  imports: '226dff07a1fe448b',
  config: settingsOfUniformDelivery.fields,
  phases: [],
  state: rulesOfUniformDelivery.state,
  timers: [],
  receives: [],
  hears: [ReceivedShape, PublishedShape],
  sends: [],
  emits: [],
  sites: sitesOfUniformDelivery,
  rules: rulesOfUniformDelivery,
  configure: (self, given) => configure(settingsOfUniformDelivery, self, given),
  initial: (context, kept) => firstState(rulesOfUniformDelivery, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfUniformDelivery, context, state, input, watch),
  quick: quickStep(rulesOfUniformDelivery, copyOfUniformDelivery),
}
