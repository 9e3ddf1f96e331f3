// Written by `npm run gen` from spec/groups/models/view-filter.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../../src/core/machine.ts'
import {
  append,
  drop,
  dropKeys,
  emptyMap,
  emptySet,
  first,
  get,
  given,
  has,
  intersect,
  keysOf,
  pairs,
  put,
  size,
  subset,
  union,
  valuesOf,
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
  onlyFor,
  takeStep,
} from '../../../src/core/reduce.ts'
import type { EnumShape, RecordShape } from '../../../src/core/shape.ts'
import { List, type Rec, type SortedMap, type SortedSet, maker, mapOf, same, setOf } from '../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../src/core/work.ts'
import {
  type CameAlong,
  CameAlongShape,
  type Cast,
  CastShape,
  type Dropped,
  DroppedShape,
  type Gone,
  GoneShape,
  type Heard,
  HeardShape,
  type Judged,
  JudgedShape,
  type Position,
  PositionShape,
  type Published,
  PublishedShape,
  type Quorum,
  QuorumShape,
  type Received,
  ReceivedShape,
  type Restarted,
  RestartedShape,
  type Returns,
  ReturnsShape,
  type RingInstalled,
  RingInstalledShape,
  type ToGroup,
  ToGroupShape,
} from '../../groups/view-filter.ts'
import {
  type GroupMessage,
  GroupMessageShape,
  type Ring,
  RingShape,
  type Stamp,
  StampShape,
  type View,
  type ViewId,
  ViewIdShape,
  ViewShape,
} from '../../totem/types.ts'

/**
 * The virtual-synchrony filter over an abstract membership that splits, merges and loses nodes. Each exchange completes in one step.
 * groups/models/view-filter-delayed interleaves exchanges with faults.
 *
 * The models check the monitors of groups/properties, the invariant `someoneStays` and the liveness property `together`.
 */

const file = 'spec/groups/models/view-filter.mu'
const { int, maxOf, min, valueAt } = partialOps(file)

/**
 * The payloads of the abstract membership: each node's previous ring, and the filters' own messages.
 * (spec/groups/models/view-filter.mu:13)
 */
export type Greeting = Rec & { readonly ring: Ring | null; readonly highest: number }

/** spec/groups/models/view-filter.mu:14 */
export type Wire =
  | Rec & { readonly kind: 'Hello'; readonly ring: Ring | null; readonly highest: number }
  | Rec & { readonly kind: 'Group'; readonly message: GroupMessage }

/** spec/groups/models/view-filter.mu:16 */
export type Installed = Rec & { readonly kind: 'Installed'; readonly ring: Ring; readonly members: SortedSet<NodeId> }

/** spec/groups/models/view-filter.mu:17 */
export type Multicast = Rec & { readonly kind: 'Multicast'; readonly payload: Wire }

/** spec/groups/models/view-filter.mu:18 */
export type Deliver = Rec & { readonly kind: 'Deliver'; readonly payload: Wire; readonly from: NodeId }

/**
 * Inputs from the environment: the process sends a message, or restarts.
 * (spec/groups/models/view-filter.mu:72)
 */
export type Say = Rec & { readonly kind: 'Say'; readonly body: string }

/** spec/groups/models/view-filter.mu:73 */
export type Reset = Rec & { readonly kind: 'Reset' }

/** Makes a process that left rejoin with its state. (spec/groups/models/view-filter.mu:82) */
export type Back = Rec & { readonly kind: 'Back' }

/** spec/groups/models/view-filter.mu:132 */
export type Member = Rec & { readonly node: NodeId; readonly incarnation: number }

/** spec/groups/models/view-filter.mu:133 */
export type Message = Rec & { readonly from: NodeId; readonly body: string }

/**
 * The view and the company with which a node continues into a new view.
 * (spec/groups/models/view-filter.mu:135)
 */
export type Origin = Rec & { readonly view: ViewId; readonly along: SortedSet<NodeId> }

/** spec/groups/models/view-filter.mu:136 */
export type Step = Rec & { readonly old: ViewId; readonly new: ViewId }

export const GreetingShape: RecordShape = {
  kind: 'record',
  name: 'Greeting',
  tag: false,
  fields: [{ name: 'ring', shape: { kind: 'option', of: RingShape } }, { name: 'highest', shape: { kind: 'int' } }],
}

export const WireShape: EnumShape = {
  kind: 'enum',
  name: 'Wire',
  cases: [
    {
      name: 'Hello',
      fields: [{ name: 'ring', shape: { kind: 'option', of: RingShape } }, { name: 'highest', shape: { kind: 'int' } }],
    },
    { name: 'Group', fields: [{ name: 'message', shape: GroupMessageShape }] },
  ],
}

export const InstalledShape: RecordShape = {
  kind: 'record',
  name: 'Installed',
  tag: true,
  fields: [{ name: 'ring', shape: RingShape }, { name: 'members', shape: { kind: 'set', of: { kind: 'node' } } }],
}

export const MulticastShape: RecordShape = {
  kind: 'record',
  name: 'Multicast',
  tag: true,
  fields: [{ name: 'payload', shape: WireShape }],
}

export const DeliverShape: RecordShape = {
  kind: 'record',
  name: 'Deliver',
  tag: true,
  fields: [{ name: 'payload', shape: WireShape }, { name: 'from', shape: { kind: 'node' } }],
}

export const SayShape: RecordShape = {
  kind: 'record',
  name: 'Say',
  tag: true,
  fields: [{ name: 'body', shape: { kind: 'text' } }],
}

export const ResetShape: RecordShape = { kind: 'record', name: 'Reset', tag: true, fields: [] }

export const BackShape: RecordShape = { kind: 'record', name: 'Back', tag: true, fields: [] }

export const MemberShape: RecordShape = {
  kind: 'record',
  name: 'Member',
  tag: false,
  fields: [{ name: 'node', shape: { kind: 'node' } }, { name: 'incarnation', shape: { kind: 'int' } }],
}

export const MessageShape: RecordShape = {
  kind: 'record',
  name: 'Message',
  tag: false,
  fields: [{ name: 'from', shape: { kind: 'node' } }, { name: 'body', shape: { kind: 'text' } }],
}

export const OriginShape: RecordShape = {
  kind: 'record',
  name: 'Origin',
  tag: false,
  fields: [{ name: 'view', shape: ViewIdShape }, { name: 'along', shape: { kind: 'set', of: { kind: 'node' } } }],
}

export const StepShape: RecordShape = {
  kind: 'record',
  name: 'Step',
  tag: false,
  fields: [{ name: 'old', shape: ViewIdShape }, { name: 'new', shape: ViewIdShape }],
}

const Hello$ = maker<Wire>('kind', 'ring', 'highest')
const Multicast$ = maker<Multicast>('kind', 'payload')
const Greeting$ = maker<Greeting>('ring', 'highest')
const Heard$ = maker<Heard>('kind', 'message', 'from')
const Group$ = maker<Wire>('kind', 'message')
const Ring$ = maker<Ring>('rep', 'seq')
const CameAlong$ = maker<CameAlong>('kind', 'ring', 'members')
const RingInstalled$ = maker<RingInstalled>('kind', 'ring', 'members')
const Quorum$ = maker<Quorum>('kind', 'ring', 'quorate')
const ToGroup$ = maker<ToGroup>('kind', 'body')
const Restarted$ = maker<Restarted>('kind')
const Returns$ = maker<Returns>('kind', 'known')
const Member$ = maker<Member>('node', 'incarnation')
const Message$ = maker<Message>('from', 'body')
const View$ = maker<View>('id', 'members', 'joined', 'left')
const Origin$ = maker<Origin>('view', 'along')
const Step$ = maker<Step>('old', 'new')
const power$ = maker<Named>('kind')

/** spec/groups/models/view-filter.mu:138 */
export function isLater(a: ViewId, b: ViewId): boolean {
  return a.lineage.ring.seq > b.lineage.ring.seq ||
    same(a.lineage.ring, b.lineage.ring) &&
      (a.lineage.round > b.lineage.round || a.lineage.round === b.lineage.round && a.generation > b.generation)
}

/** spec/groups/models/view-filter.mu:311 */
export function follows(a: Stamp, b: Stamp): boolean {
  return a.ring.seq > b.ring.seq || same(a.ring, b.ring) && a.round > b.round
}

export interface RingsConfig {
  /** The number of nodes needed for quorum. */
  readonly enough: number
  /** No node is quorate until it has been in a ring of this many nodes (wait_for_all). */
  readonly all: number
}

export interface RingsState {
  /** The sequence of the last ring. */
  readonly highest: number
  readonly current: Ring | null
  readonly met: boolean
  readonly gathered: SortedSet<NodeId>
  readonly hellos: SortedMap<NodeId, Greeting>
  readonly armed: SortedSet<Named>
}

type RingsGiven = Given<RingsConfig>
type RingsReading = Reading<RingsConfig, RingsState>
type RingsWork = Work<RingsConfig, RingsState>

/** The state before `start`. */
function freshOfRings(): RingsState {
  return {
    highest: 0,
    current: null,
    met: false,
    gathered: emptySet<NodeId>(),
    hellos: emptyMap<NodeId, Greeting>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfRings(state: RingsState): Open<RingsState> {
  return {
    highest: state.highest,
    current: state.current,
    met: state.met,
    gathered: state.gathered,
    hellos: state.hellos,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfRings(name: string): Reaction<RingsWork> {
  return match<string, Reaction<RingsWork>>(name)
    .with('start', () => () => {})
    .with('Installed', () => (x, { body }) => onInstalled(x, body as Installed))
    .with('Deliver', () => (x, { body }) => onDeliver(x, body as Deliver))
    .with('Cast', () => (x, { body }) => onCast(x, body as Cast))
    .otherwise(() => ignoring('not handled here'))
}

/** spec/groups/models/view-filter.mu:40 */
function onInstalled(x: RingsWork, { members }: Installed): void {
  const { state } = x
  state.gathered = x.wrote(4, members)
  state.hellos = x.wrote(5, emptyMap<NodeId, Greeting>())
  x.emit(Multicast$({
    kind: 'Multicast',
    payload: Hello$({ kind: 'Hello', ring: state.current, highest: state.highest }),
  }))
}

/** spec/groups/models/view-filter.mu:46 */
function onDeliver(x: RingsWork, { payload, from: peer }: Deliver): void {
  const { state } = x
  if (payload.kind === 'Hello') {
    const { ring, highest: seq } = payload
    state.hellos = x.wrote(6, put(state.hellos, peer, Greeting$({ ring, highest: seq })))
    if (x.asked(7, subset(state.gathered, keysOf(state.hellos)))) {
      install(x)
    }
  } else {
    const { message } = payload
    x.emit(Heard$({ kind: 'Heard', message, from: peer }))
  }
}

/** spec/groups/models/view-filter.mu:68 */
function onCast(x: RingsWork, { message }: Cast): void {
  x.emit(Multicast$({ kind: 'Multicast', payload: Group$({ kind: 'Group', message }) }))
}

/** spec/groups/models/view-filter.mu:56 */
function install(x: RingsWork): void {
  const { config, state } = x
  const ring = Ring$({
    rep: min(state.gathered, '57:26'),
    seq: int(1 + maxOf(valuesOf(state.hellos).items, h => h.highest, [], '57:50'), '57:46'),
  })
  const along = setOf<NodeId>(
    pairs(state.hellos).filter(([n, h2]) => state.current !== null && same(h2.ring, state.current)).map(([n, h2]) => n),
  )
  state.hellos = x.wrote(0, emptyMap<NodeId, Greeting>())
  state.highest = x.wrote(1, ring.seq)
  state.current = x.wrote(2, ring)
  x.emit(CameAlong$({ kind: 'CameAlong', ring, members: along }))
  x.emit(RingInstalled$({ kind: 'RingInstalled', ring, members: state.gathered }))
  state.met = x.wrote(3, state.met || size(state.gathered) >= config.all)
  x.emit(Quorum$({ kind: 'Quorum', ring, quorate: state.met && size(state.gathered) >= config.enough }))
}

const settingsOfRings: Settings<RingsConfig> = {
  fields: [
    { name: 'enough', shape: { kind: 'int' }, optional: false },
    { name: 'all', shape: { kind: 'int' }, optional: true },
  ],
  defaults: {
    all: () => 0,
  },
  requires: [],
}

const sitesOfRings: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 59, column: 5, text: 'hellos := {}', field: 'hellos' },
  /* 1 */ { kind: 'assign', file, line: 60, column: 5, text: 'highest := ring.seq', field: 'highest' },
  /* 2 */ { kind: 'assign', file, line: 61, column: 5, text: 'current := Some(ring)', field: 'current' },
  /* 3 */ { kind: 'assign', file, line: 64, column: 5, text: 'met := met or size(gathered) >= config.all', field: 'met' },
  /* 4 */ { kind: 'assign', file, line: 41, column: 5, text: 'gathered := members', field: 'gathered' },
  /* 5 */ { kind: 'assign', file, line: 42, column: 5, text: 'hellos := {}', field: 'hellos' },
  /* 6 */ { kind: 'assign', file, line: 49, column: 9, text: 'hellos[peer] := Greeting(ring: ring, highest: seq)', field: 'hellos' },
  /* 7 */ { kind: 'if', file, line: 50, column: 12, text: 'gathered subset keys(hellos)' },
]

const rulesOfRings: Rules<RingsConfig, RingsState> = {
  state: [
    { name: 'highest', shape: { kind: 'int' }, durable: true },
    { name: 'current', shape: { kind: 'option', of: RingShape }, durable: false },
    { name: 'met', shape: { kind: 'bool' }, durable: false },
    { name: 'gathered', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'hellos', shape: { kind: 'map', key: { kind: 'node' }, of: GreetingShape }, durable: false },
  ],
  fresh: freshOfRings,
  react: reactOfRings,
  draft: (before, write) => produce<RingsState, Open<RingsState>>(before, write),
}

/**
 * A membership protocol of one exchange. For each installed view it produces a ring id, a transitional configuration, and a quorum
 * result based on the number of nodes. (spec/groups/models/view-filter.mu:22)
 */
export const Rings: Machine<RingsConfig, RingsState, {
  hears: Installed | Deliver | Cast,
  emits: CameAlong | RingInstalled | Quorum | Multicast | Heard,
  messages: never,
}> = {
  kind: 'machine',
  name: 'Rings',
  module: 'groups/models/view-filter',
  hash: 'd2af3cd9cb2086fea7a5ab1063f7260479de65bd6afbfdd0c8456e4dd83dadca',
  config: settingsOfRings.fields,
  phases: [],
  state: rulesOfRings.state,
  timers: [],
  receives: [],
  hears: [InstalledShape, DeliverShape, CastShape],
  sends: [],
  emits: [CameAlongShape, RingInstalledShape, QuorumShape, MulticastShape, HeardShape],
  sites: sitesOfRings,
  rules: rulesOfRings,
  configure: (self, given) => configure(settingsOfRings, self, given),
  initial: (context, kept) => firstState(rulesOfRings, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfRings, context, state, input, watch),
  quick: quickStep(rulesOfRings, copyOfRings),
}

export interface SpeakerConfig {}

export interface SpeakerState {
  readonly armed: SortedSet<Named>
}

type SpeakerGiven = Given<SpeakerConfig>
type SpeakerReading = Reading<SpeakerConfig, SpeakerState>
type SpeakerWork = Work<SpeakerConfig, SpeakerState>

/** The state before `start`. */
function freshOfSpeaker(): SpeakerState {
  return {
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfSpeaker(state: SpeakerState): Open<SpeakerState> {
  return {
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfSpeaker(name: string): Reaction<SpeakerWork> {
  return match<string, Reaction<SpeakerWork>>(name)
    .with('start', () => () => {})
    .with('Say', () => (x, { body }) => onSay(x, body as Say))
    .with('Reset', () => x => onReset(x))
    .otherwise(() => ignoring('not handled here'))
}

/** spec/groups/models/view-filter.mu:77 */
function onSay(x: SpeakerWork, { body: body2 }: Say): void {
  x.emit(ToGroup$({ kind: 'ToGroup', body: body2 }))
}

/** spec/groups/models/view-filter.mu:78 */
function onReset(x: SpeakerWork): void {
  x.emit(Restarted$({ kind: 'Restarted' }))
}

const settingsOfSpeaker: Settings<SpeakerConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfSpeaker: readonly Site[] = []

const rulesOfSpeaker: Rules<SpeakerConfig, SpeakerState> = {
  state: [],
  fresh: freshOfSpeaker,
  react: reactOfSpeaker,
  draft: (before, write) => produce<SpeakerState, Open<SpeakerState>>(before, write),
}

/** The process above a filter. (spec/groups/models/view-filter.mu:76) */
export const Speaker: Machine<SpeakerConfig, SpeakerState, {
  hears: Say | Reset,
  emits: ToGroup | Restarted,
  messages: never,
}> = {
  kind: 'machine',
  name: 'Speaker',
  module: 'groups/models/view-filter',
  hash: 'ad5349a39105680c15b29685fd5fdab5cd8ce6065e905c15ab659532490f5e52',
  config: settingsOfSpeaker.fields,
  phases: [],
  state: rulesOfSpeaker.state,
  timers: [],
  receives: [],
  hears: [SayShape, ResetShape],
  sends: [],
  emits: [ToGroupShape, RestartedShape],
  sites: sitesOfSpeaker,
  rules: rulesOfSpeaker,
  configure: (self, given) => configure(settingsOfSpeaker, self, given),
  initial: (context, kept) => firstState(rulesOfSpeaker, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfSpeaker, context, state, input, watch),
  quick: quickStep(rulesOfSpeaker, copyOfSpeaker),
}

export interface KeeperConfig {}

export interface KeeperState {
  readonly kept: ViewId | null
  readonly out: boolean
  readonly armed: SortedSet<Named>
}

type KeeperGiven = Given<KeeperConfig>
type KeeperReading = Reading<KeeperConfig, KeeperState>
type KeeperWork = Work<KeeperConfig, KeeperState>

/** The state before `start`. */
function freshOfKeeper(): KeeperState {
  return {
    kept: null,
    out: false,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfKeeper(state: KeeperState): Open<KeeperState> {
  return {
    kept: state.kept,
    out: state.out,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfKeeper(name: string): Reaction<KeeperWork> {
  return match<string, Reaction<KeeperWork>>(name)
    .with('start', () => () => {})
    .with('Gone', () => x => onGone(x))
    .with('Published', () => (x, { body }) => onPublished(x, body as Published))
    .with('Back', () => x => onBack(x))
    .with('Reset', () => x => onResetOfKeeper(x))
    .otherwise(() => ignoring('not handled here'))
}

/** spec/groups/models/view-filter.mu:89 */
function onGone(x: KeeperWork): void {
  const { state } = x
  state.out = x.wrote(0, true)
}

/** spec/groups/models/view-filter.mu:90 */
function onPublished(x: KeeperWork, { event }: Published): void {
  const { state } = x
  if (!x.asked(1, event.kind === 'Installs')) return x.refuse(1) // no view was installed
  if (event.kind === 'Installs') {
    const { view } = event
    state.kept = x.wrote(2, view.id)
  } else {}
}

/** spec/groups/models/view-filter.mu:94 */
function onBack(x: KeeperWork): void {
  const { state } = x
  if (!x.asked(3, state.out)) return x.refuse(3) // it is there
  if (!x.asked(4, state.kept !== null)) return x.refuse(4) // the process has no state
  const view = state.kept
  if (view !== null) {
    state.out = x.wrote(5, false)
    x.emit(Returns$({ kind: 'Returns', known: view }))
  } else {}
}

/** spec/groups/models/view-filter.mu:100 */
function onResetOfKeeper(x: KeeperWork): void {
  const { state } = x
  state.kept = x.wrote(6, null)
  state.out = x.wrote(7, false)
  x.emit(Restarted$({ kind: 'Restarted' }))
}

const settingsOfKeeper: Settings<KeeperConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfKeeper: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 89, column: 13, text: 'out := true', field: 'out' },
  /* 1 */ { kind: 'when', file, line: 91, column: 10, text: 'event is Installs(view)', reason: 'no view was installed' },
  /* 2 */ { kind: 'assign', file, line: 92, column: 5, text: 'kept := Some(view.id)', field: 'kept' },
  /* 3 */ { kind: 'when', file, line: 95, column: 10, text: 'out', reason: 'it is there' },
  /* 4 */ { kind: 'when', file, line: 96, column: 10, text: 'kept is Some(view)', reason: 'the process has no state' },
  /* 5 */ { kind: 'assign', file, line: 97, column: 5, text: 'out := false', field: 'out' },
  /* 6 */ { kind: 'assign', file, line: 101, column: 5, text: 'kept := None', field: 'kept' },
  /* 7 */ { kind: 'assign', file, line: 102, column: 5, text: 'out := false', field: 'out' },
]

const rulesOfKeeper: Rules<KeeperConfig, KeeperState> = {
  state: [
    { name: 'kept', shape: { kind: 'option', of: ViewIdShape }, durable: false },
    { name: 'out', shape: { kind: 'bool' }, durable: false },
  ],
  fresh: freshOfKeeper,
  react: reactOfKeeper,
  draft: (before, write) => produce<KeeperState, Open<KeeperState>>(before, write),
}

/** spec/groups/models/view-filter.mu:84 */
export const Keeper: Machine<KeeperConfig, KeeperState, {
  hears: Gone | Published | Back | Reset,
  emits: Returns | Restarted,
  messages: never,
}> = {
  kind: 'machine',
  name: 'Keeper',
  module: 'groups/models/view-filter',
  hash: 'b1d2a9ef164c98a87c07ab8a1f5e4b5e709fc1161a5c60fa9e4937c42b883eec',
  config: settingsOfKeeper.fields,
  phases: [],
  state: rulesOfKeeper.state,
  timers: [],
  receives: [],
  hears: [GoneShape, PublishedShape, BackShape, ResetShape],
  sends: [],
  emits: [ReturnsShape, RestartedShape],
  sites: sitesOfKeeper,
  rules: rulesOfKeeper,
  configure: (self, given) => configure(settingsOfKeeper, self, given),
  initial: (context, kept) => firstState(rulesOfKeeper, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfKeeper, context, state, input, watch),
  quick: quickStep(rulesOfKeeper, copyOfKeeper),
}

export interface SurvivorConfig {}

export interface SurvivorState {
  readonly kept: ViewId | null
  readonly armed: SortedSet<Named>
}

type SurvivorGiven = Given<SurvivorConfig>
type SurvivorReading = Reading<SurvivorConfig, SurvivorState>
type SurvivorWork = Work<SurvivorConfig, SurvivorState>

/** The state before `start`. */
function freshOfSurvivor(): SurvivorState {
  return {
    kept: null,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfSurvivor(state: SurvivorState): Open<SurvivorState> {
  return {
    kept: state.kept,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfSurvivor(name: string): Reaction<SurvivorWork> {
  return match<string, Reaction<SurvivorWork>>(name)
    .with('start', () => x => onStart(x))
    .with('Published', () => (x, { body }) => onPublishedOfSurvivor(x, body as Published))
    .with('Reset', () => x => onResetOfSurvivor(x))
    .otherwise(() => ignoring('not handled here'))
}

/** spec/groups/models/view-filter.mu:112 */
function onStart(x: SurvivorWork): void {
  const { state } = x
  const view = state.kept
  if (view === null) {
    x.emit(Restarted$({ kind: 'Restarted' }))
  } else {
    x.emit(Returns$({ kind: 'Returns', known: view }))
  }
}

/** spec/groups/models/view-filter.mu:118 */
function onPublishedOfSurvivor(x: SurvivorWork, { event }: Published): void {
  const { state } = x
  if (!x.asked(0, event.kind === 'Installs')) return x.refuse(0) // no view was installed
  if (event.kind === 'Installs') {
    const { view } = event
    state.kept = x.wrote(1, view.id)
  } else {}
}

/** spec/groups/models/view-filter.mu:122 */
function onResetOfSurvivor(x: SurvivorWork): void {
  const { state } = x
  state.kept = x.wrote(2, null)
  x.emit(Restarted$({ kind: 'Restarted' }))
}

const settingsOfSurvivor: Settings<SurvivorConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfSurvivor: readonly Site[] = [
  /* 0 */ { kind: 'when', file, line: 119, column: 10, text: 'event is Installs(view)', reason: 'no view was installed' },
  /* 1 */ { kind: 'assign', file, line: 120, column: 5, text: 'kept := Some(view.id)', field: 'kept' },
  /* 2 */ { kind: 'assign', file, line: 123, column: 5, text: 'kept := None', field: 'kept' },
]

const rulesOfSurvivor: Rules<SurvivorConfig, SurvivorState> = {
  state: [
    { name: 'kept', shape: { kind: 'option', of: ViewIdShape }, durable: true },
  ],
  fresh: freshOfSurvivor,
  react: reactOfSurvivor,
  draft: (before, write) => produce<SurvivorState, Open<SurvivorState>>(before, write),
}

/**
 * A process that survives a crash of its node, and rejoins with its state when the node restarts.
 * (spec/groups/models/view-filter.mu:108)
 */
export const Survivor: Machine<SurvivorConfig, SurvivorState, {
  hears: Published | Reset,
  emits: Restarted | Returns,
  messages: never,
}> = {
  kind: 'machine',
  name: 'Survivor',
  module: 'groups/models/view-filter',
  hash: '84009d6f2539a7272b245c8086660599a228e7cc1986def2ac097105cd2fc11f',
  config: settingsOfSurvivor.fields,
  phases: [],
  state: rulesOfSurvivor.state,
  timers: [],
  receives: [],
  hears: [PublishedShape, ResetShape],
  sends: [],
  emits: [RestartedShape, ReturnsShape],
  sites: sitesOfSurvivor,
  rules: rulesOfSurvivor,
  configure: (self, given) => configure(settingsOfSurvivor, self, given),
  initial: (context, kept) => firstState(rulesOfSurvivor, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfSurvivor, context, state, input, watch),
  quick: quickStep(rulesOfSurvivor, copyOfSurvivor),
}

export interface SynchronyConfig {}

export interface SynchronyState {
  readonly views: SortedMap<ViewId, View>
  readonly origins: SortedMap<ViewId, Origin>
  readonly last: SortedMap<NodeId, View>
  readonly along: SortedMap<NodeId, SortedSet<NodeId>>
  readonly open: SortedSet<NodeId>
  readonly quorate: SortedSet<NodeId>
  /** Incarnations that have state, with the first view that gave it to them. */
  readonly dirty: SortedMap<Member, ViewId>
  readonly evicted: SortedMap<Member, ViewId>
  readonly received: SortedMap<NodeId, List<Message>>
  readonly closed: SortedMap<Step, List<Message>>
  readonly armed: SortedSet<Named>
}

type SynchronyGiven = Given<SynchronyConfig>
type SynchronyReading = Reading<SynchronyConfig, SynchronyState>
type SynchronyWork = Work<SynchronyConfig, SynchronyState>

/** The state before `start`. */
function freshOfSynchrony(): SynchronyState {
  return {
    views: emptyMap<ViewId, View>(),
    origins: emptyMap<ViewId, Origin>(),
    last: emptyMap<NodeId, View>(),
    along: emptyMap<NodeId, SortedSet<NodeId>>(),
    open: emptySet<NodeId>(),
    quorate: emptySet<NodeId>(),
    dirty: emptyMap<Member, ViewId>(),
    evicted: emptyMap<Member, ViewId>(),
    received: emptyMap<NodeId, List<Message>>(),
    closed: emptyMap<Step, List<Message>>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfSynchrony(state: SynchronyState): Open<SynchronyState> {
  return {
    views: state.views,
    origins: state.origins,
    last: state.last,
    along: state.along,
    open: state.open,
    quorate: state.quorate,
    dirty: state.dirty,
    evicted: state.evicted,
    received: state.received,
    closed: state.closed,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfSynchrony(name: string): Reaction<SynchronyWork> {
  return match<string, Reaction<SynchronyWork>>(name)
    .with('start', () => () => {})
    .with('CameAlong', () => (x, { body, at }) => onCameAlong(x, body as CameAlong, at))
    .with('Published', () => (x, { body, at }) => onPublishedOfSynchrony(x, body as Published, at))
    .with('Cast', () => onlyFor(
      'message',
      ['App'],
      'the message belongs to the exchange',
      (x, { body, at }) => onCastOfSynchrony(x, body as Cast, at),
    ))
    .with('Received', () => (x, { body, at }) => onReceived(x, body as Received, at))
    .with('crash', () => (x, { at }) => onCrash(x, at))
    .with('Restarted', () => (x, { at }) => onRestarted(x, at))
    .with('Returns', () => (x, { body, at }) => onReturns(x, body as Returns, at))
    .otherwise(() => ignoring('not handled here'))
}

/** spec/groups/models/view-filter.mu:159 */
function onCameAlong(x: SynchronyWork, { members }: CameAlong, node: NodeId): void {
  const { state } = x
  state.along = x.wrote(
    23,
    put(
      state.along,
      node,
      intersect(get(state.along, node) ?? emptySet<NodeId>(), union(members, setOf<NodeId>([node]))),
    ),
  )
}

/** spec/groups/models/view-filter.mu:161 */
function onPublishedOfSynchrony(x: SynchronyWork, { event }: Published, node: NodeId): void {
  const { state } = x
  if (event.kind === 'Nodes') {
    state.open = x.wrote(24, without(state.open, setOf<NodeId>([node])))
    state.quorate = x.wrote(25, without(state.quorate, setOf<NodeId>([node])))
  } else if (event.kind === 'QuorumIs') {
    const { quorate: yes } = event
    state.quorate = x.wrote(
      26,
      yes ? union(state.quorate, setOf<NodeId>([node])) : without(state.quorate, setOf<NodeId>([node])),
    )
  } else if (event.kind === 'Blocks') {
    state.open = x.wrote(27, without(state.open, setOf<NodeId>([node])))
  } else if (event.kind === 'Evicts') {
    const { view: winner } = event
    state.open = x.wrote(28, without(state.open, setOf<NodeId>([node])))
    if (x.asked(29, has(keysOf(state.last), node))) {
      const key = Member$({ node, incarnation: valueAt(valueAt(state.last, node, '172:51').members, node, '172:51') })
      state.evicted = x.wrote(30, put(state.evicted, key, winner.id))
    }
  } else {
    const { view } = event
    installOfSynchrony(x, node, view)
  }
}

/** spec/groups/models/view-filter.mu:225 */
function onCastOfSynchrony(x: SynchronyWork, { message }: Cast, node: NodeId): void {
  const { state } = x
  if (message.kind === 'App') {
    x.assert(31, 'saysWhenOpen', has(state.open, node))
  } else {
    x.ignore('the message belongs to the exchange')
  }
}

/** spec/groups/models/view-filter.mu:235 */
function onReceived(x: SynchronyWork, { view, body: body2, from: from2 }: Received, node: NodeId): void {
  const { state } = x
  x.assert(32, 'receivesWhenOpen', has(state.open, node))
  x.assert(33, 'inItsView', given(get(state.last, node), it => it === null ? false : same(it.id, view)))
  state.received = x.wrote(
    34,
    put(
      state.received,
      node,
      append(get(state.received, node) ?? List.of<Message>(), Message$({ from: from2, body: body2 })),
    ),
  )
}

/** spec/groups/models/view-filter.mu:246 */
function onCrash(x: SynchronyWork, node: NodeId): void {
  const { state } = x
  state.quorate = x.wrote(35, without(state.quorate, setOf<NodeId>([node])))
  forget(x, node)
}

/** spec/groups/models/view-filter.mu:250 */
function onRestarted(x: SynchronyWork, node: NodeId): void {
  forget(x, node)
}

/**
 * A process that rejoins has the state of that view, and only itself as company.
 * (spec/groups/models/view-filter.mu:252)
 */
function onReturns(x: SynchronyWork, { known: view }: Returns, node: NodeId): void {
  const { state } = x
  state.last = x.wrote(
    36,
    put(
      state.last,
      node,
      get(state.views, view) ??
        View$({
          id: view,
          members: mapOf<NodeId, number>([[node, 0]]),
          joined: emptySet<NodeId>(),
          left: emptySet<NodeId>(),
        }),
    ),
  )
  state.along = x.wrote(37, put(state.along, node, setOf<NodeId>([node])))
  state.received = x.wrote(38, put(state.received, node, List.of<Message>()))
}

/** spec/groups/models/view-filter.mu:179 */
function installOfSynchrony(x: SynchronyWork, node: NodeId, view: View): void {
  const { state } = x
  x.assert(0, 'oneView', same(get(state.views, view.id) ?? view, view))
  const key = view.id
  state.views = x.wrote(1, put(state.views, key, view))
  x.assert(2, 'primary', has(state.quorate, node))
  x.assert(
    3,
    'joinedClean',
    view.joined.items.every(
      n => given(
        get(state.dirty, Member$({ node: n, incarnation: valueAt(view.members, n, '188:55') })),
        it => it === null ? true : same(it, view.id) || isLater(it, view.id),
      )
    ),
  )
  x.assert(
    4,
    'evictedForGood',
    !pairs(view.members).some(
      ([n2, i]) => given(
        get(state.evicted, Member$({ node: n2, incarnation: i })),
        it2 => it2 === null ? false : !isLater(it2, view.id),
      )
    ),
  )
  x.assert(5, 'overlaps', view.id.generation === 1 || !subset(keysOf(view.members), view.joined))
  if (x.asked(6, !has(view.joined, node))) {
    goOn(x, node, view)
  }
  const me = Member$({ node, incarnation: valueAt(view.members, node, '201:46') })
  state.dirty = x.wrote(7, put(state.dirty, me, get(state.dirty, me) ?? view.id))
  state.last = x.wrote(8, put(state.last, node, view))
  state.along = x.wrote(9, put(state.along, node, keysOf(view.members)))
  state.received = x.wrote(10, put(state.received, node, List.of<Message>()))
  state.open = x.wrote(11, union(state.open, setOf<NodeId>([node])))
}

/** spec/groups/models/view-filter.mu:209 */
function goOn(x: SynchronyWork, node: NodeId, view: View): void {
  const { state } = x
  x.assert(12, 'comesFromOne', has(keysOf(state.last), node))
  if (!x.asked(13, has(keysOf(state.last), node))) return // the node has no previous view
  const old = valueAt(state.last, node, '212:15').id
  x.assert(14, 'rises', isLater(view.id, old))
  const origin = Origin$({ view: old, along: valueAt(state.along, node, '216:43') })
  x.assert(15, 'oneOrigin', same(get(state.origins, view.id) ?? origin, origin))
  const key = view.id
  state.origins = x.wrote(16, put(state.origins, key, origin))
  const step = Step$({ old, new: view.id })
  x.assert(
    17,
    'sameMessages',
    same(get(state.closed, step) ?? valueAt(state.received, node, '221:47'), valueAt(state.received, node, '221:65')),
  )
  state.closed = x.wrote(18, put(state.closed, step, valueAt(state.received, node, '222:21')))
}

/** spec/groups/models/view-filter.mu:258 */
function forget(x: SynchronyWork, node: NodeId): void {
  const { state } = x
  state.open = x.wrote(19, without(state.open, setOf<NodeId>([node])))
  state.last = x.wrote(20, dropKeys(state.last, setOf<NodeId>([node])))
  state.along = x.wrote(21, dropKeys(state.along, setOf<NodeId>([node])))
  state.received = x.wrote(22, dropKeys(state.received, setOf<NodeId>([node])))
}

const settingsOfSynchrony: Settings<SynchronyConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfSynchrony: readonly Site[] = [
  /* 0 */ { kind: 'assert', file, line: 181, column: 21, text: 'get(views, view.id) ?? view == view' },
  /* 1 */ { kind: 'assign', file, line: 182, column: 5, text: 'views[view.id] := view', field: 'views' },
  /* 2 */ { kind: 'assert', file, line: 184, column: 21, text: 'node in quorate' },
  /* 3 */ { kind: 'assert', file, line: 187, column: 7, text: 'forall n in view.joined: match get(dirty, Member(node: n, incarnation: view.members[n])) { None => true Some(since) => since == view.id or isLater(since, view.id) }' },
  /* 4 */ { kind: 'assert', file, line: 193, column: 7, text: 'no n, i in view.members: match get(evicted, Member(node: n, incarnation: i)) { None => false Some(winner) => not isLater(winner, view.id) }' },
  /* 5 */ { kind: 'assert', file, line: 199, column: 22, text: 'view.id.generation == 1 or not keys(view.members) subset view.joined' },
  /* 6 */ { kind: 'if', file, line: 200, column: 8, text: 'node not in view.joined' },
  /* 7 */ { kind: 'assign', file, line: 202, column: 5, text: 'dirty[me] := get(dirty, me) ?? view.id', field: 'dirty' },
  /* 8 */ { kind: 'assign', file, line: 203, column: 5, text: 'last[node] := view', field: 'last' },
  /* 9 */ { kind: 'assign', file, line: 204, column: 5, text: 'along[node] := keys(view.members)', field: 'along' },
  /* 10 */ { kind: 'assign', file, line: 205, column: 5, text: 'received[node] := []', field: 'received' },
  /* 11 */ { kind: 'assign', file, line: 206, column: 5, text: 'open := open + { node }', field: 'open' },
  /* 12 */ { kind: 'assert', file, line: 210, column: 26, text: 'node in keys(last)' },
  /* 13 */ { kind: 'when', file, line: 211, column: 10, text: 'node in keys(last)', reason: 'the node has no previous view' },
  /* 14 */ { kind: 'assert', file, line: 214, column: 19, text: 'isLater(view.id, old)' },
  /* 15 */ { kind: 'assert', file, line: 217, column: 23, text: 'get(origins, view.id) ?? origin == origin' },
  /* 16 */ { kind: 'assign', file, line: 218, column: 5, text: 'origins[view.id] := origin', field: 'origins' },
  /* 17 */ { kind: 'assert', file, line: 221, column: 26, text: 'get(closed, step) ?? received[node] == received[node]' },
  /* 18 */ { kind: 'assign', file, line: 222, column: 5, text: 'closed[step] := received[node]', field: 'closed' },
  /* 19 */ { kind: 'assign', file, line: 259, column: 5, text: 'open := open - { node }', field: 'open' },
  /* 20 */ { kind: 'assign', file, line: 260, column: 5, text: 'last := last - { node }', field: 'last' },
  /* 21 */ { kind: 'assign', file, line: 261, column: 5, text: 'along := along - { node }', field: 'along' },
  /* 22 */ { kind: 'assign', file, line: 262, column: 5, text: 'received := received - { node }', field: 'received' },
  /* 23 */ { kind: 'assign', file, line: 159, column: 35, text: 'along[node] := (get(along, node) ?? {}) & (members + { node })', field: 'along' },
  /* 24 */ { kind: 'assign', file, line: 164, column: 9, text: 'open := open - { node }', field: 'open' },
  /* 25 */ { kind: 'assign', file, line: 165, column: 9, text: 'quorate := quorate - { node }', field: 'quorate' },
  /* 26 */ { kind: 'assign', file, line: 167, column: 24, text: 'quorate := if yes then quorate + { node } else quorate - { node }', field: 'quorate' },
  /* 27 */ { kind: 'assign', file, line: 168, column: 20, text: 'open := open - { node }', field: 'open' },
  /* 28 */ { kind: 'assign', file, line: 170, column: 9, text: 'open := open - { node }', field: 'open' },
  /* 29 */ { kind: 'if', file, line: 171, column: 12, text: 'node in keys(last)' },
  /* 30 */ { kind: 'assign', file, line: 172, column: 11, text: 'evicted[Member(node: node, incarnation: last[node].members[node])] := winner.id', field: 'evicted' },
  /* 31 */ { kind: 'assert', file, line: 229, column: 30, text: 'node in open' },
  /* 32 */ { kind: 'assert', file, line: 237, column: 30, text: 'node in open' },
  /* 33 */ { kind: 'assert', file, line: 239, column: 23, text: 'match get(last, node) { None => false Some(v) => v.id == view }' },
  /* 34 */ { kind: 'assign', file, line: 243, column: 5, text: 'received[node] := append(get(received, node) ?? [], Message(from: from, body: body))', field: 'received' },
  /* 35 */ { kind: 'assign', file, line: 247, column: 5, text: 'quorate := quorate - { node }', field: 'quorate' },
  /* 36 */ { kind: 'assign', file, line: 253, column: 5, text: 'last[node] := get(views, view) ?? View(view, members: { node: 0 }, joined: {}, left: {})', field: 'last' },
  /* 37 */ { kind: 'assign', file, line: 254, column: 5, text: 'along[node] := { node }', field: 'along' },
  /* 38 */ { kind: 'assign', file, line: 255, column: 5, text: 'received[node] := []', field: 'received' },
]

const rulesOfSynchrony: Rules<SynchronyConfig, SynchronyState> = {
  state: [
    { name: 'views', shape: { kind: 'map', key: ViewIdShape, of: ViewShape }, durable: false },
    { name: 'origins', shape: { kind: 'map', key: ViewIdShape, of: OriginShape }, durable: false },
    { name: 'last', shape: { kind: 'map', key: { kind: 'node' }, of: ViewShape }, durable: false },
    {
      name: 'along',
      shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'set', of: { kind: 'node' } } },
      durable: false,
    },
    { name: 'open', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'quorate', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'dirty', shape: { kind: 'map', key: MemberShape, of: ViewIdShape }, durable: false },
    { name: 'evicted', shape: { kind: 'map', key: MemberShape, of: ViewIdShape }, durable: false },
    {
      name: 'received',
      shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'list', of: MessageShape } },
      durable: false,
    },
    { name: 'closed', shape: { kind: 'map', key: StepShape, of: { kind: 'list', of: MessageShape } }, durable: false },
  ],
  fresh: freshOfSynchrony,
  react: reactOfSynchrony,
  draft: (before, write) => produce<SynchronyState, Open<SynchronyState>>(before, write),
}

/**
 * Checks VS1 to VS4, and the parts of VS5 and VS6 that concern quorum, overlap and open views.
 * (spec/groups/models/view-filter.mu:144)
 */
export const Synchrony: Machine<SynchronyConfig, SynchronyState> = {
  kind: 'monitor',
  name: 'Synchrony',
  module: 'groups/models/view-filter',
  hash: '88eb3662b04bd7be3e89e68a717add06889f6bdf3cb8286a167d90d1cef7e77f',
  config: settingsOfSynchrony.fields,
  phases: [],
  state: rulesOfSynchrony.state,
  timers: [],
  receives: [],
  hears: [
    CameAlongShape,
    PublishedShape,
    CastShape,
    ReceivedShape,
    RestartedShape,
    ReturnsShape,
    { kind: 'record', name: 'crash', tag: true, fields: [] },
  ],
  sends: [],
  emits: [],
  sites: sitesOfSynchrony,
  rules: rulesOfSynchrony,
  configure: (self, given) => configure(settingsOfSynchrony, self, given),
  initial: (context, kept) => firstState(rulesOfSynchrony, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfSynchrony, context, state, input, watch),
  quick: quickStep(rulesOfSynchrony, copyOfSynchrony),
}

export interface LineagesConfig {}

export interface LineagesState {
  readonly top: ViewId | null
  readonly last: SortedMap<NodeId, ViewId>
  /**
   * The exchange of the last installation. `fruitless` holds the exchanges that evicted a process and installed no view.
   */
  readonly installedIn: Stamp | null
  readonly fruitless: SortedSet<Stamp>
  readonly armed: SortedSet<Named>
}

type LineagesGiven = Given<LineagesConfig>
type LineagesReading = Reading<LineagesConfig, LineagesState>
type LineagesWork = Work<LineagesConfig, LineagesState>

/** The state before `start`. */
function freshOfLineages(): LineagesState {
  return {
    top: null,
    last: emptyMap<NodeId, ViewId>(),
    installedIn: null,
    fruitless: emptySet<Stamp>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfLineages(state: LineagesState): Open<LineagesState> {
  return {
    top: state.top,
    last: state.last,
    installedIn: state.installedIn,
    fruitless: state.fruitless,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfLineages(name: string): Reaction<LineagesWork> {
  return match<string, Reaction<LineagesWork>>(name)
    .with('start', () => () => {})
    .with('Published', () => onlyFor(
      'event',
      ['Installs', 'Evicts'],
      'no view',
      (x, { body, at }) => onPublishedOfLineages(x, body as Published, at),
    ))
    .otherwise(() => ignoring('not handled here'))
}

/** spec/groups/models/view-filter.mu:275 */
function onPublishedOfLineages(x: LineagesWork, { position, event }: Published, node: NodeId): void {
  const { state } = x
  matched: {
    if (event.kind === 'Installs') {
      const { view } = event
      x.assert(0, 'advances', given(state.top, it => it === null ? true : same(it, view.id) || isLater(view.id, it)))
      x.assert(
        1,
        'fromTheLast',
        view.id.generation === 1 ||
          has(view.joined, node) ||
          same(state.top, view.id) ||
          same(get(state.last, node), state.top),
      )
      state.top = x.wrote(2, view.id)
      state.last = x.wrote(3, put(state.last, node, view.id))
      state.installedIn = x.wrote(4, position.at)
      state.fruitless = x.wrote(5, without(state.fruitless, setOf<Stamp>([position.at])))
      break matched
    }
    if (event.kind === 'Evicts') {
      if (x.asked(6, !same(state.installedIn, position.at))) {
        state.fruitless = x.wrote(7, union(state.fruitless, setOf<Stamp>([position.at])))
        break matched
      }
    }
    {
      x.ignore('no view')
      break matched
    }
  }
}

const settingsOfLineages: Settings<LineagesConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfLineages: readonly Site[] = [
  /* 0 */ { kind: 'assert', file, line: 278, column: 26, text: 'match top { None => true Some(id) => id == view.id or isLater(view.id, id) }' },
  /* 1 */ { kind: 'assert', file, line: 283, column: 11, text: 'view.id.generation == 1 or node in view.joined or top == Some(view.id) or get(last, node) == top' },
  /* 2 */ { kind: 'assign', file, line: 284, column: 9, text: 'top := Some(view.id)', field: 'top' },
  /* 3 */ { kind: 'assign', file, line: 285, column: 9, text: 'last[node] := view.id', field: 'last' },
  /* 4 */ { kind: 'assign', file, line: 286, column: 9, text: 'installedIn := Some(position.at)', field: 'installedIn' },
  /* 5 */ { kind: 'assign', file, line: 287, column: 9, text: 'fruitless := fruitless - { position.at }', field: 'fruitless' },
  /* 6 */ { kind: 'where', file, line: 289, column: 26, text: 'installedIn != Some(position.at)' },
  /* 7 */ { kind: 'assign', file, line: 289, column: 62, text: 'fruitless := fruitless + { position.at }', field: 'fruitless' },
]

const rulesOfLineages: Rules<LineagesConfig, LineagesState> = {
  state: [
    { name: 'top', shape: { kind: 'option', of: ViewIdShape }, durable: false },
    { name: 'last', shape: { kind: 'map', key: { kind: 'node' }, of: ViewIdShape }, durable: false },
    { name: 'installedIn', shape: { kind: 'option', of: StampShape }, durable: false },
    { name: 'fruitless', shape: { kind: 'set', of: StampShape }, durable: false },
  ],
  fresh: freshOfLineages,
  react: reactOfLineages,
  draft: (before, write) => produce<LineagesState, Open<LineagesState>>(before, write),
}

/**
 * VS5: one lineage continues at a time, always from its latest view. This holds only in models where no node lags behind.
 * (spec/groups/models/view-filter.mu:267)
 */
export const Lineages: Machine<LineagesConfig, LineagesState> = {
  kind: 'monitor',
  name: 'Lineages',
  module: 'groups/models/view-filter',
  hash: 'e945c847b0f85b455241ce14d066df924bda84e956cf443b92521595555d245e',
  config: settingsOfLineages.fields,
  phases: [],
  state: rulesOfLineages.state,
  timers: [],
  receives: [],
  hears: [PublishedShape],
  sends: [],
  emits: [],
  sites: sitesOfLineages,
  rules: rulesOfLineages,
  configure: (self, given) => configure(settingsOfLineages, self, given),
  initial: (context, kept) => firstState(rulesOfLineages, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfLineages, context, state, input, watch),
  quick: quickStep(rulesOfLineages, copyOfLineages),
}

export interface StampOrderConfig {}

export interface StampOrderState {
  readonly last: SortedMap<NodeId, Position>
  readonly armed: SortedSet<Named>
}

type StampOrderGiven = Given<StampOrderConfig>
type StampOrderReading = Reading<StampOrderConfig, StampOrderState>
type StampOrderWork = Work<StampOrderConfig, StampOrderState>

/** The state before `start`. */
function freshOfStampOrder(): StampOrderState {
  return {
    last: emptyMap<NodeId, Position>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfStampOrder(state: StampOrderState): Open<StampOrderState> {
  return {
    last: state.last,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfStampOrder(name: string): Reaction<StampOrderWork> {
  return match<string, Reaction<StampOrderWork>>(name)
    .with('start', () => () => {})
    .with('Published', () => (x, { body, at }) => onPublishedOfStampOrder(x, body as Published, at))
    .otherwise(() => ignoring('not handled here'))
}

/** spec/groups/models/view-filter.mu:300 */
function onPublishedOfStampOrder(x: StampOrderWork, { position }: Published, node: NodeId): void {
  const { state } = x
  x.assert(
    0,
    'inOrder',
    given(
      get(state.last, node),
      it =>
        it === null
          ? true
          : same(it.at, position.at)
              ? position.position === int(it.position + 1, '304:58')
              : position.position === 1 && follows(position.at, it.at),
    ),
  )
  state.last = x.wrote(1, put(state.last, node, position))
}

const settingsOfStampOrder: Settings<StampOrderConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfStampOrder: readonly Site[] = [
  /* 0 */ { kind: 'assert', file, line: 301, column: 21, text: 'match get(last, node) { None => true Some(l) => if l.at == position.at then position.position == l.position + 1 else position.position == 1 and follows(position.at, l.at) }' },
  /* 1 */ { kind: 'assign', file, line: 307, column: 5, text: 'last[node] := position', field: 'last' },
]

const rulesOfStampOrder: Rules<StampOrderConfig, StampOrderState> = {
  state: [
    { name: 'last', shape: { kind: 'map', key: { kind: 'node' }, of: PositionShape }, durable: false },
  ],
  fresh: freshOfStampOrder,
  react: reactOfStampOrder,
  draft: (before, write) => produce<StampOrderState, Open<StampOrderState>>(before, write),
}

/**
 * VS7, VS8: a process receives all membership events in one order, from every source.
 * (spec/groups/models/view-filter.mu:296)
 */
export const StampOrder: Machine<StampOrderConfig, StampOrderState> = {
  kind: 'monitor',
  name: 'StampOrder',
  module: 'groups/models/view-filter',
  hash: 'c5ac79460f8a794fff3022107388adfaed6f54e7575a192b5e271e585e4e1774',
  config: settingsOfStampOrder.fields,
  phases: [],
  state: rulesOfStampOrder.state,
  timers: [],
  receives: [],
  hears: [PublishedShape],
  sends: [],
  emits: [],
  sites: sitesOfStampOrder,
  rules: rulesOfStampOrder,
  configure: (self, given) => configure(settingsOfStampOrder, self, given),
  initial: (context, kept) => firstState(rulesOfStampOrder, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfStampOrder, context, state, input, watch),
  quick: quickStep(rulesOfStampOrder, copyOfStampOrder),
}

export interface SameVerdictConfig {}

export interface SameVerdictState {
  readonly stamp: Stamp | null
  readonly judged: SortedMap<NodeId, SortedSet<NodeId>>
  readonly armed: SortedSet<Named>
}

type SameVerdictGiven = Given<SameVerdictConfig>
type SameVerdictReading = Reading<SameVerdictConfig, SameVerdictState>
type SameVerdictWork = Work<SameVerdictConfig, SameVerdictState>

/** The state before `start`. */
function freshOfSameVerdict(): SameVerdictState {
  return {
    stamp: null,
    judged: emptyMap<NodeId, SortedSet<NodeId>>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfSameVerdict(state: SameVerdictState): Open<SameVerdictState> {
  return {
    stamp: state.stamp,
    judged: state.judged,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfSameVerdict(name: string): Reaction<SameVerdictWork> {
  return match<string, Reaction<SameVerdictWork>>(name)
    .with('start', () => () => {})
    .with('Judged', () => (x, { body, at }) => onJudged(x, body as Judged, at))
    .otherwise(() => ignoring('not handled here'))
}

/** spec/groups/models/view-filter.mu:319 */
function onJudged(x: SameVerdictWork, { at: at2, foreign }: Judged, node: NodeId): void {
  const { state } = x
  if (x.asked(0, !same(state.stamp, at2))) {
    state.judged = x.wrote(1, emptyMap<NodeId, SortedSet<NodeId>>())
  }
  state.stamp = x.wrote(2, at2)
  state.judged = x.wrote(3, put(state.judged, node, foreign))
  x.assert(
    4,
    'symmetric',
    pairs(state.judged).every(
      ([a, theirs]) => pairs(state.judged).every(([b, others]) => has(theirs, b) === has(others, a))
    ),
  )
}

const settingsOfSameVerdict: Settings<SameVerdictConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfSameVerdict: readonly Site[] = [
  /* 0 */ { kind: 'if', file, line: 320, column: 8, text: 'stamp != Some(at)' },
  /* 1 */ { kind: 'assign', file, line: 320, column: 28, text: 'judged := {}', field: 'judged' },
  /* 2 */ { kind: 'assign', file, line: 321, column: 5, text: 'stamp := Some(at)', field: 'stamp' },
  /* 3 */ { kind: 'assign', file, line: 322, column: 5, text: 'judged[node] := foreign', field: 'judged' },
  /* 4 */ { kind: 'assert', file, line: 323, column: 23, text: 'forall a, theirs in judged: forall b, others in judged: (b in theirs) == (a in others)' },
]

const rulesOfSameVerdict: Rules<SameVerdictConfig, SameVerdictState> = {
  state: [
    { name: 'stamp', shape: { kind: 'option', of: StampShape }, durable: false },
    {
      name: 'judged',
      shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'set', of: { kind: 'node' } } },
      durable: false,
    },
  ],
  fresh: freshOfSameVerdict,
  react: reactOfSameVerdict,
  draft: (before, write) => produce<SameVerdictState, Open<SameVerdictState>>(before, write),
}

/** VS9: if one node considers another foreign, the reverse holds too. (spec/groups/models/view-filter.mu:314) */
export const SameVerdict: Machine<SameVerdictConfig, SameVerdictState> = {
  kind: 'monitor',
  name: 'SameVerdict',
  module: 'groups/models/view-filter',
  hash: '05b713514d2ec10a8fd1d1e1ddc0a300116af308ca8facadeca2668591d7d54f',
  config: settingsOfSameVerdict.fields,
  phases: [],
  state: rulesOfSameVerdict.state,
  timers: [],
  receives: [],
  hears: [JudgedShape],
  sends: [],
  emits: [],
  sites: sitesOfSameVerdict,
  rules: rulesOfSameVerdict,
  configure: (self, given) => configure(settingsOfSameVerdict, self, given),
  initial: (context, kept) => firstState(rulesOfSameVerdict, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfSameVerdict, context, state, input, watch),
  quick: quickStep(rulesOfSameVerdict, copyOfSameVerdict),
}

export interface OutstandingConfig {}

export interface OutstandingState {
  readonly outstanding: SortedMap<NodeId, List<string>>
  readonly armed: SortedSet<Named>
}

type OutstandingGiven = Given<OutstandingConfig>
type OutstandingReading = Reading<OutstandingConfig, OutstandingState>
type OutstandingWork = Work<OutstandingConfig, OutstandingState>

/** The state before `start`. */
function freshOfOutstanding(): OutstandingState {
  return {
    outstanding: emptyMap<NodeId, List<string>>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfOutstanding(state: OutstandingState): Open<OutstandingState> {
  return {
    outstanding: state.outstanding,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfOutstanding(name: string): Reaction<OutstandingWork> {
  return match<string, Reaction<OutstandingWork>>(name)
    .with('start', () => () => {})
    .with('ToGroup', () => (x, { body, at }) => onToGroup(x, body as ToGroup, at))
    .with('Received', () => (x, { body, at }) => onReceivedOfOutstanding(x, body as Received, at))
    .with('Dropped', () => (x, { at }) => onDropped(x, at))
    .with('crash', () => (x, { at }) => onCrashOfOutstanding(x, at))
    .otherwise(() => ignoring('not handled here'))
}

/** spec/groups/models/view-filter.mu:332 */
function onToGroup(x: OutstandingWork, { body: body2 }: ToGroup, node: NodeId): void {
  const { state } = x
  state.outstanding = x.wrote(
    0,
    put(state.outstanding, node, append(get(state.outstanding, node) ?? List.of<string>(), body2)),
  )
}

/** spec/groups/models/view-filter.mu:333 */
function onReceivedOfOutstanding(x: OutstandingWork, { from: from2, body: body2 }: Received, node: NodeId): void {
  const { state } = x
  if (!x.asked(1, from2 === node)) return x.refuse(1)
  x.assert(2, 'inTurn', first(get(state.outstanding, node) ?? List.of<string>()) === body2)
  state.outstanding = x.wrote(3, put(state.outstanding, node, drop(valueAt(state.outstanding, node, '336:31'), 1)))
}

/** spec/groups/models/view-filter.mu:338 */
function onDropped(x: OutstandingWork, node: NodeId): void {
  const { state } = x
  state.outstanding = x.wrote(4, dropKeys(state.outstanding, setOf<NodeId>([node])))
}

/** spec/groups/models/view-filter.mu:339 */
function onCrashOfOutstanding(x: OutstandingWork, node: NodeId): void {
  const { state } = x
  state.outstanding = x.wrote(5, dropKeys(state.outstanding, setOf<NodeId>([node])))
}

const settingsOfOutstanding: Settings<OutstandingConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfOutstanding: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 332, column: 30, text: 'outstanding[node] := append(get(outstanding, node) ?? [], body)', field: 'outstanding' },
  /* 1 */ { kind: 'when', file, line: 334, column: 10, text: 'from == node' },
  /* 2 */ { kind: 'assert', file, line: 335, column: 20, text: 'first(get(outstanding, node) ?? []) == Some(body)' },
  /* 3 */ { kind: 'assign', file, line: 336, column: 5, text: 'outstanding[node] := drop(outstanding[node], 1)', field: 'outstanding' },
  /* 4 */ { kind: 'assign', file, line: 338, column: 24, text: 'outstanding := outstanding - { node }', field: 'outstanding' },
  /* 5 */ { kind: 'assign', file, line: 339, column: 22, text: 'outstanding := outstanding - { node }', field: 'outstanding' },
]

const rulesOfOutstanding: Rules<OutstandingConfig, OutstandingState> = {
  state: [
    {
      name: 'outstanding',
      shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'list', of: { kind: 'text' } } },
      durable: false,
    },
  ],
  fresh: freshOfOutstanding,
  react: reactOfOutstanding,
  draft: (before, write) => produce<OutstandingState, Open<OutstandingState>>(before, write),
}

/**
 * VS6: each message that a process sends is delivered, still pending, or reported as dropped.
 * (spec/groups/models/view-filter.mu:328)
 */
export const Outstanding: Machine<OutstandingConfig, OutstandingState> = {
  kind: 'monitor',
  name: 'Outstanding',
  module: 'groups/models/view-filter',
  hash: 'bba547c1d22c41649302a8f5ff42c1baf202b7aa7e7040f09192d574e3002a66',
  config: settingsOfOutstanding.fields,
  phases: [],
  state: rulesOfOutstanding.state,
  timers: [],
  receives: [],
  hears: [ToGroupShape, ReceivedShape, DroppedShape, { kind: 'record', name: 'crash', tag: true, fields: [] }],
  sends: [],
  emits: [],
  sites: sitesOfOutstanding,
  rules: rulesOfOutstanding,
  configure: (self, given) => configure(settingsOfOutstanding, self, given),
  initial: (context, kept) => firstState(rulesOfOutstanding, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfOutstanding, context, state, input, watch),
  quick: quickStep(rulesOfOutstanding, copyOfOutstanding),
}

export interface PowerSwitchConfig {}

export interface PowerSwitchState {
  readonly armed: SortedSet<Named>
}

type PowerSwitchGiven = Given<PowerSwitchConfig>
type PowerSwitchReading = Reading<PowerSwitchConfig, PowerSwitchState>
type PowerSwitchWork = Work<PowerSwitchConfig, PowerSwitchState>

const power: Named = power$({ kind: 'power' })

/** The state before `start`. */
function freshOfPowerSwitch(): PowerSwitchState {
  return {
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfPowerSwitch(state: PowerSwitchState): Open<PowerSwitchState> {
  return {
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfPowerSwitch(name: string): Reaction<PowerSwitchWork> {
  return match<string, Reaction<PowerSwitchWork>>(name)
    .with('start', () => () => {})
    .with('Published', () => onlyFor(
      'event',
      ['Evicts'],
      'the process is not evicted',
      (x, { body }) => onPublishedOfPowerSwitch(x, body as Published),
    ))
    .with('power', () => x => onPower(x))
    .otherwise(() => ignoring('not handled here'))
}

/** spec/groups/models/view-filter.mu:506 */
function onPublishedOfPowerSwitch(x: PowerSwitchWork, { event }: Published): void {
  if (event.kind === 'Evicts') {
    x.arm(power, 1000)
  } else {
    x.ignore('the process is not evicted')
  }
}

/** spec/groups/models/view-filter.mu:512 */
function onPower(x: PowerSwitchWork): void {
  x.emit(Restarted$({ kind: 'Restarted' }))
}

const settingsOfPowerSwitch: Settings<PowerSwitchConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfPowerSwitch: readonly Site[] = []

const rulesOfPowerSwitch: Rules<PowerSwitchConfig, PowerSwitchState> = {
  state: [],
  fresh: freshOfPowerSwitch,
  react: reactOfPowerSwitch,
  draft: (before, write) => produce<PowerSwitchState, Open<PowerSwitchState>>(before, write),
}

/** Restarts an evicted process, as a power switch would. (spec/groups/models/view-filter.mu:504) */
export const PowerSwitch: Machine<PowerSwitchConfig, PowerSwitchState, {
  hears: Published,
  emits: Restarted,
  messages: never,
}> = {
  kind: 'machine',
  name: 'PowerSwitch',
  module: 'groups/models/view-filter',
  hash: '0fe09776c36e51527b014ab38bc4c705da5a9c6466ccc3c67008338a9d979faf',
  config: settingsOfPowerSwitch.fields,
  phases: [],
  state: rulesOfPowerSwitch.state,
  timers: [{ kind: 'record', name: 'power', tag: true, fields: [] }],
  receives: [],
  hears: [PublishedShape],
  sends: [],
  emits: [RestartedShape],
  sites: sitesOfPowerSwitch,
  rules: rulesOfPowerSwitch,
  configure: (self, given) => configure(settingsOfPowerSwitch, self, given),
  initial: (context, kept) => firstState(rulesOfPowerSwitch, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfPowerSwitch, context, state, input, watch),
  quick: quickStep(rulesOfPowerSwitch, copyOfPowerSwitch),
}
