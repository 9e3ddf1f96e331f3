// Written by `npm run gen` from spec/groups/models/view-filter.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../../src/core/machine.ts'
import { emptyMap, emptySet, keysOf, pairs, put, size, subset, valuesOf } from '../../../src/core/ops.ts'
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
import { type Rec, type SortedMap, type SortedSet, maker, same, setOf } from '../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../src/core/work.ts'
import {
  type FilterDeliver,
  FilterDeliverShape,
  type FilterSend,
  FilterSendShape,
  type FilterTransitional,
  FilterTransitionalShape,
  type Gone,
  GoneShape,
  type Published,
  PublishedShape,
  type Quorum,
  QuorumShape,
  type RejoinWithState,
  RejoinWithStateShape,
  type Restarted,
  RestartedShape,
  type RingInstalled,
  RingInstalledShape,
  type ToGroup,
  ToGroupShape,
} from '../../groups/view-filter-messages.ts'
import { $hashes } from '../../hashes.ts'
import {
  type GroupMessage,
  GroupMessageShape,
  type Ring,
  RingShape,
  type ViewId,
  ViewIdShape,
} from '../../totem/types.ts'

/**
 * The virtual-synchrony filter over an abstract membership that splits, merges and loses nodes. Each exchange completes in one step.
 * groups/models/view-filter-delayed interleaves exchanges with faults.
 *
 * The models check the monitors of groups/properties, the invariant `someoneStays` and the liveness property `together`.
 */

const file = 'spec/groups/models/view-filter.mu'
const { int, maxOf, min } = partialOps(file)

/** The payloads of the abstract membership: each node's previous ring, and the filters' own messages. */
export type Greeting = Rec & { readonly ring: Ring | null; readonly highest: number }

export type Wire =
  | Rec & { readonly kind: 'Hello'; readonly ring: Ring | null; readonly highest: number }
  | Rec & { readonly kind: 'Group'; readonly message: GroupMessage }
  | Rec & { readonly kind: 'Further'; readonly group: string; readonly message: GroupMessage }

export type Installed = Rec & { readonly kind: 'Installed'; readonly ring: Ring; readonly members: SortedSet<NodeId> }

export type Multicast = Rec & { readonly kind: 'Multicast'; readonly payload: Wire }

export type Deliver = Rec & { readonly kind: 'Deliver'; readonly payload: Wire; readonly from: NodeId }

/** Inputs from the environment: the process sends a message, or restarts. */
export type Say = Rec & { readonly kind: 'Say'; readonly body: string }

export type Reset = Rec & { readonly kind: 'Reset' }

/** Makes a process that left rejoin with its state. */
export type Back = Rec & { readonly kind: 'Back' }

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
    {
      name: 'Further',
      fields: [{ name: 'group', shape: { kind: 'text' } }, { name: 'message', shape: GroupMessageShape }],
    },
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

const Hello$ = maker<Wire>('kind', 'ring', 'highest')
const Multicast$ = maker<Multicast>('kind', 'payload')
const Greeting$ = maker<Greeting>('ring', 'highest')
const FilterDeliver$ = maker<FilterDeliver>('kind', 'message', 'from', 'group', 'stable')
const Group$ = maker<Wire>('kind', 'message')
const Further$ = maker<Wire>('kind', 'group', 'message')
const Ring$ = maker<Ring>('rep', 'seq')
const FilterTransitional$ = maker<FilterTransitional>('kind', 'ring', 'members')
const RingInstalled$ = maker<RingInstalled>('kind', 'ring', 'members')
const Quorum$ = maker<Quorum>('kind', 'ring', 'quorate')
const ToGroup$ = maker<ToGroup>('kind', 'body', 'group')
const Restarted$ = maker<Restarted>('kind', 'group')
const RejoinWithState$ = maker<RejoinWithState>('kind', 'known', 'group')
const power$ = maker<Named>('kind')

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
    .with('Cast', () => (x, { body }) => onFilterSend(x, body as FilterSend))
    .otherwise(() => ignoring('not handled here'))
}

function onInstalled(x: RingsWork, { members }: Installed): void {
  const { state } = x
  state.gathered = x.wrote(4, members)
  state.hellos = x.wrote(5, emptyMap<NodeId, Greeting>())
  x.emit(Multicast$({
    kind: 'Multicast',
    payload: Hello$({ kind: 'Hello', ring: state.current, highest: state.highest }),
  }))
}

function onDeliver(x: RingsWork, { payload, from: peer }: Deliver): void {
  const { state } = x
  if (payload.kind === 'Hello') {
    const { ring, highest: seq } = payload
    state.hellos = x.wrote(6, put(state.hellos, peer, Greeting$({ ring, highest: seq })))
    if (x.asked(7, subset(state.gathered, keysOf(state.hellos)))) {
      install(x)
    }
  } else if (payload.kind === 'Group') {
    const { message } = payload
    x.emit(FilterDeliver$({ kind: 'Heard', message, from: peer, group: '', stable: true }))
  } else {
    const { group, message: message2 } = payload
    x.emit(FilterDeliver$({ kind: 'Heard', message: message2, from: peer, group, stable: true }))
  }
}

function onFilterSend(x: RingsWork, { message, group }: FilterSend): void {
  x.emit(Multicast$({
    kind: 'Multicast',
    payload: group === '' ? Group$({ kind: 'Group', message }) : Further$({ kind: 'Further', group, message }),
  }))
}

function install(x: RingsWork): void {
  const { config, state } = x
  const ring = Ring$({
    rep: min(state.gathered, '63:26'),
    seq: int(1 + maxOf(valuesOf(state.hellos).items, h => h.highest, [], '63:50'), '63:46'),
  })
  const along = setOf<NodeId>(
    pairs(state.hellos).filter(([n, h2]) => state.current !== null && same(h2.ring, state.current)).map(([n, h2]) => n),
  )
  state.hellos = x.wrote(0, emptyMap<NodeId, Greeting>())
  state.highest = x.wrote(1, ring.seq)
  state.current = x.wrote(2, ring)
  x.emit(FilterTransitional$({ kind: 'CameAlong', ring, members: along }))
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
  /* 0 */ { kind: 'assign', file, line: 65, column: 5, text: 'hellos := {}', field: 'hellos' },
  /* 1 */ { kind: 'assign', file, line: 66, column: 5, text: 'highest := ring.seq', field: 'highest' },
  /* 2 */ { kind: 'assign', file, line: 67, column: 5, text: 'current := Some(ring)', field: 'current' },
  /* 3 */ { kind: 'assign', file, line: 70, column: 5, text: 'met := met or size(gathered) >= config.all', field: 'met' },
  /* 4 */ { kind: 'assign', file, line: 46, column: 5, text: 'gathered := members', field: 'gathered' },
  /* 5 */ { kind: 'assign', file, line: 47, column: 5, text: 'hellos := {}', field: 'hellos' },
  /* 6 */ { kind: 'assign', file, line: 54, column: 9, text: 'hellos[peer] := Greeting(ring: ring, highest: seq)', field: 'hellos' },
  /* 7 */ { kind: 'if', file, line: 55, column: 12, text: 'gathered subset keys(hellos)' },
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
 * result based on the number of nodes.
 */
export const Rings: Machine<RingsConfig, RingsState, {
  hears: Installed | Deliver | FilterSend,
  emits: FilterTransitional | RingInstalled | Quorum | Multicast | FilterDeliver,
  messages: never,
}> = {
  kind: 'machine',
  name: 'Rings',
  module: 'groups/models/view-filter',
  hash: $hashes['groups/models/view-filter.Rings'],
  config: settingsOfRings.fields,
  phases: [],
  state: rulesOfRings.state,
  timers: [],
  receives: [],
  hears: [InstalledShape, DeliverShape, FilterSendShape],
  sends: [],
  emits: [FilterTransitionalShape, RingInstalledShape, QuorumShape, MulticastShape, FilterDeliverShape],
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

function onSay(x: SpeakerWork, { body: body2 }: Say): void {
  x.emit(ToGroup$({ kind: 'ToGroup', body: body2, group: '' }))
}

function onReset(x: SpeakerWork): void {
  x.emit(Restarted$({ kind: 'Restarted', group: '' }))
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

/** The process above a filter. */
export const Speaker: Machine<SpeakerConfig, SpeakerState, {
  hears: Say | Reset,
  emits: ToGroup | Restarted,
  messages: never,
}> = {
  kind: 'machine',
  name: 'Speaker',
  module: 'groups/models/view-filter',
  hash: $hashes['groups/models/view-filter.Speaker'],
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

function onGone(x: KeeperWork): void {
  const { state } = x
  state.out = x.wrote(0, true)
}

function onPublished(x: KeeperWork, { event }: Published): void {
  const { state } = x
  if (!x.asked(1, event.kind === 'Installs')) return x.refuse(1) // no view was installed
  if (event.kind === 'Installs') {
    const { view } = event
    state.kept = x.wrote(2, view.id)
  } else {}
}

function onBack(x: KeeperWork): void {
  const { state } = x
  if (!x.asked(3, state.out)) return x.refuse(3) // it is there
  if (!x.asked(4, state.kept !== null)) return x.refuse(4) // the process has no state
  const view = state.kept
  if (view !== null) {
    state.out = x.wrote(5, false)
    x.emit(RejoinWithState$({ kind: 'Returns', known: view, group: '' }))
  } else {}
}

function onResetOfKeeper(x: KeeperWork): void {
  const { state } = x
  state.kept = x.wrote(6, null)
  state.out = x.wrote(7, false)
  x.emit(Restarted$({ kind: 'Restarted', group: '' }))
}

const settingsOfKeeper: Settings<KeeperConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfKeeper: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 97, column: 13, text: 'out := true', field: 'out' },
  /* 1 */ { kind: 'when', file, line: 99, column: 10, text: 'event is Installs(view)', reason: 'no view was installed' },
  /* 2 */ { kind: 'assign', file, line: 100, column: 5, text: 'kept := Some(view.id)', field: 'kept' },
  /* 3 */ { kind: 'when', file, line: 103, column: 10, text: 'out', reason: 'it is there' },
  /* 4 */ { kind: 'when', file, line: 104, column: 10, text: 'kept is Some(view)', reason: 'the process has no state' },
  /* 5 */ { kind: 'assign', file, line: 105, column: 5, text: 'out := false', field: 'out' },
  /* 6 */ { kind: 'assign', file, line: 109, column: 5, text: 'kept := None', field: 'kept' },
  /* 7 */ { kind: 'assign', file, line: 110, column: 5, text: 'out := false', field: 'out' },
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

export const Keeper: Machine<KeeperConfig, KeeperState, {
  hears: Gone | Published | Back | Reset,
  emits: RejoinWithState | Restarted,
  messages: never,
}> = {
  kind: 'machine',
  name: 'Keeper',
  module: 'groups/models/view-filter',
  hash: $hashes['groups/models/view-filter.Keeper'],
  config: settingsOfKeeper.fields,
  phases: [],
  state: rulesOfKeeper.state,
  timers: [],
  receives: [],
  hears: [GoneShape, PublishedShape, BackShape, ResetShape],
  sends: [],
  emits: [RejoinWithStateShape, RestartedShape],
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

function onStart(x: SurvivorWork): void {
  const { state } = x
  const view = state.kept
  if (view === null) {
    x.emit(Restarted$({ kind: 'Restarted', group: '' }))
  } else {
    x.emit(RejoinWithState$({ kind: 'Returns', known: view, group: '' }))
  }
}

function onPublishedOfSurvivor(x: SurvivorWork, { event }: Published): void {
  const { state } = x
  if (!x.asked(0, event.kind === 'Installs')) return x.refuse(0) // no view was installed
  if (event.kind === 'Installs') {
    const { view } = event
    state.kept = x.wrote(1, view.id)
  } else {}
}

function onResetOfSurvivor(x: SurvivorWork): void {
  const { state } = x
  state.kept = x.wrote(2, null)
  x.emit(Restarted$({ kind: 'Restarted', group: '' }))
}

const settingsOfSurvivor: Settings<SurvivorConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfSurvivor: readonly Site[] = [
  /* 0 */ { kind: 'when', file, line: 127, column: 10, text: 'event is Installs(view)', reason: 'no view was installed' },
  /* 1 */ { kind: 'assign', file, line: 128, column: 5, text: 'kept := Some(view.id)', field: 'kept' },
  /* 2 */ { kind: 'assign', file, line: 131, column: 5, text: 'kept := None', field: 'kept' },
]

const rulesOfSurvivor: Rules<SurvivorConfig, SurvivorState> = {
  state: [
    { name: 'kept', shape: { kind: 'option', of: ViewIdShape }, durable: true },
  ],
  fresh: freshOfSurvivor,
  react: reactOfSurvivor,
  draft: (before, write) => produce<SurvivorState, Open<SurvivorState>>(before, write),
}

/** A process that survives a crash of its node, and rejoins with its state when the node restarts. */
export const Survivor: Machine<SurvivorConfig, SurvivorState, {
  hears: Published | Reset,
  emits: Restarted | RejoinWithState,
  messages: never,
}> = {
  kind: 'machine',
  name: 'Survivor',
  module: 'groups/models/view-filter',
  hash: $hashes['groups/models/view-filter.Survivor'],
  config: settingsOfSurvivor.fields,
  phases: [],
  state: rulesOfSurvivor.state,
  timers: [],
  receives: [],
  hears: [PublishedShape, ResetShape],
  sends: [],
  emits: [RestartedShape, RejoinWithStateShape],
  sites: sitesOfSurvivor,
  rules: rulesOfSurvivor,
  configure: (self, given) => configure(settingsOfSurvivor, self, given),
  initial: (context, kept) => firstState(rulesOfSurvivor, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfSurvivor, context, state, input, watch),
  quick: quickStep(rulesOfSurvivor, copyOfSurvivor),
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

function onPublishedOfPowerSwitch(x: PowerSwitchWork, { event }: Published): void {
  if (event.kind === 'Evicts') {
    x.arm(power, 1000)
  } else {
    x.ignore('the process is not evicted')
  }
}

function onPower(x: PowerSwitchWork): void {
  x.emit(Restarted$({ kind: 'Restarted', group: '' }))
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

/** Restarts an evicted process, as a power switch would. */
export const PowerSwitch: Machine<PowerSwitchConfig, PowerSwitchState, {
  hears: Published,
  emits: Restarted,
  messages: never,
}> = {
  kind: 'machine',
  name: 'PowerSwitch',
  module: 'groups/models/view-filter',
  hash: $hashes['groups/models/view-filter.PowerSwitch'],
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
