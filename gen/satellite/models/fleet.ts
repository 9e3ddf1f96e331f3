// Written by `npm run gen` from spec/satellite/models/fleet.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../../src/core/machine.ts'
import { dropKeys, emptyMap, emptySet, get, has, intersect, put, union, without } from '../../../src/core/ops.ts'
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
import { List, type Rec, type SortedMap, type SortedSet, maker, mapOf, setOf } from '../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../src/core/work.ts'
import { $hashes } from '../../hashes.ts'
import {
  type Detached,
  DetachedShape,
  type Missed,
  MissedShape,
  type NumberedMessage,
  type ParentLeft,
  ParentLeftShape,
  type Release,
  ReleaseShape,
  type SatelliteCommand,
  type SatellitesReloaded,
  SatellitesReloadedShape,
  type SteerSatellites,
  SteerSatellitesShape,
  type Upstream,
  UpstreamShape,
} from '../../satellite/satellite.ts'
import { type Deliver, DeliverShape, type Multicast, MulticastShape, type Payload } from '../../totem/types.ts'

/**
 * Models of satellites with processes in groups: capacities, operator commands, reloads, shutdown, and messages from peers without a
 * session.
 */

const file = 'spec/satellite/models/fleet.mu'
const { int } = partialOps(file)

/** Inputs from the environment: operator commands, a reload, and messages from a peer without a session. */
export type AskMove = Rec & { readonly kind: 'AskMove'; readonly parent: NodeId }

export type AskDrain = Rec & { readonly kind: 'AskDrain' }

export type AskRebalance = Rec & { readonly kind: 'AskRebalance' }

export type AskReload = Rec & { readonly kind: 'AskReload'; readonly listed: boolean }

export type Intrude = Rec & { readonly kind: 'Intrude' }

export const AskMoveShape: RecordShape = {
  kind: 'record',
  name: 'AskMove',
  tag: true,
  fields: [{ name: 'parent', shape: { kind: 'node' } }],
}

export const AskDrainShape: RecordShape = { kind: 'record', name: 'AskDrain', tag: true, fields: [] }

export const AskRebalanceShape: RecordShape = { kind: 'record', name: 'AskRebalance', tag: true, fields: [] }

export const AskReloadShape: RecordShape = {
  kind: 'record',
  name: 'AskReload',
  tag: true,
  fields: [{ name: 'listed', shape: { kind: 'bool' } }],
}

export const IntrudeShape: RecordShape = { kind: 'record', name: 'Intrude', tag: true, fields: [] }

const MoveSatellite$ = maker<SatelliteCommand>('kind', 'satellite', 'parent')
const SteerSatellites$ = maker<SteerSatellites>('kind', 'request', 'steering')
const DrainParent$ = maker<SatelliteCommand>('kind', 'parent')
const Rebalance$ = maker<SatelliteCommand>('kind')
const SatellitesReloaded$ = maker<SatellitesReloaded>('kind', 'satellites')
const ProcJoin$ = maker<Payload>('kind', 'group', 'pid')
const Multicast$ = maker<Multicast>('kind', 'payload')
const Note$ = maker<Payload>('kind', 'id')
const NumberedMessage$ = maker<NumberedMessage>('number', 'payload')
const Upstream$ = maker<Upstream>('kind', 'saying')
const Release$ = maker<Release>('kind')

export interface SatelliteOperatorConfig {}

export interface SatelliteOperatorState {
  readonly armed: SortedSet<Named>
}

type SatelliteOperatorGiven = Given<SatelliteOperatorConfig>
type SatelliteOperatorReading = Reading<SatelliteOperatorConfig, SatelliteOperatorState>
type SatelliteOperatorWork = Work<SatelliteOperatorConfig, SatelliteOperatorState>

/** The state before `start`. */
function freshOfSatelliteOperator(): SatelliteOperatorState {
  return {
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfSatelliteOperator(state: SatelliteOperatorState): Open<SatelliteOperatorState> {
  return {
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfSatelliteOperator(name: string): Reaction<SatelliteOperatorWork> {
  return match<string, Reaction<SatelliteOperatorWork>>(name)
    .with('start', () => () => {})
    .with('AskMove', () => (x, { body }) => onAskMove(x, body as AskMove))
    .with('AskDrain', () => x => onAskDrain(x))
    .with('AskRebalance', () => x => onAskRebalance(x))
    .with('AskReload', () => (x, { body }) => onAskReload(x, body as AskReload))
    .otherwise(() => ignoring('not handled here'))
}

function onAskMove(x: SatelliteOperatorWork, { parent }: AskMove): void {
  x.emit(SteerSatellites$({
    kind: 'SteerSatellites',
    request: 1,
    steering: MoveSatellite$({ kind: 'MoveSatellite', satellite: 3, parent }),
  }))
}

function onAskDrain(x: SatelliteOperatorWork): void {
  const { self } = x
  x.emit(SteerSatellites$({
    kind: 'SteerSatellites',
    request: 2,
    steering: DrainParent$({ kind: 'DrainParent', parent: self }),
  }))
}

function onAskRebalance(x: SatelliteOperatorWork): void {
  x.emit(SteerSatellites$({ kind: 'SteerSatellites', request: 3, steering: Rebalance$({ kind: 'Rebalance' }) }))
}

function onAskReload(x: SatelliteOperatorWork, { listed }: AskReload): void {
  x.emit(SatellitesReloaded$({
    kind: 'SatellitesReloaded',
    satellites: listed ? mapOf<NodeId, List<NodeId>>([[3, List.of<NodeId>()]]) : emptyMap<NodeId, List<NodeId>>(),
  }))
}

const settingsOfSatelliteOperator: Settings<SatelliteOperatorConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfSatelliteOperator: readonly Site[] = []

const rulesOfSatelliteOperator: Rules<SatelliteOperatorConfig, SatelliteOperatorState> = {
  state: [],
  fresh: freshOfSatelliteOperator,
  react: reactOfSatelliteOperator,
  draft: (before, write) => produce<SatelliteOperatorState, Open<SatelliteOperatorState>>(before, write),
}

export const SatelliteOperator: Machine<SatelliteOperatorConfig, SatelliteOperatorState, {
  hears: AskMove | AskDrain | AskRebalance | AskReload,
  emits: SteerSatellites | SatellitesReloaded,
  messages: never,
}> = {
  kind: 'machine',
  name: 'SatelliteOperator',
  module: 'satellite/models/fleet',
  hash: $hashes['satellite/models/fleet.SatelliteOperator'],
  imports: '8962882229bc0994',
  config: settingsOfSatelliteOperator.fields,
  phases: [],
  state: rulesOfSatelliteOperator.state,
  timers: [],
  receives: [],
  hears: [AskMoveShape, AskDrainShape, AskRebalanceShape, AskReloadShape],
  sends: [],
  emits: [SteerSatellitesShape, SatellitesReloadedShape],
  sites: sitesOfSatelliteOperator,
  rules: rulesOfSatelliteOperator,
  configure: (self, given) => configure(settingsOfSatelliteOperator, self, given),
  initial: (context, kept) => firstState(rulesOfSatelliteOperator, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfSatelliteOperator, context, state, input, watch),
  quick: quickStep(rulesOfSatelliteOperator, copyOfSatelliteOperator),
}

export interface SatelliteMemberConfig {}

export interface SatelliteMemberState {
  readonly armed: SortedSet<Named>
}

type SatelliteMemberGiven = Given<SatelliteMemberConfig>
type SatelliteMemberReading = Reading<SatelliteMemberConfig, SatelliteMemberState>
type SatelliteMemberWork = Work<SatelliteMemberConfig, SatelliteMemberState>

/** The state before `start`. */
function freshOfSatelliteMember(): SatelliteMemberState {
  return {
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfSatelliteMember(state: SatelliteMemberState): Open<SatelliteMemberState> {
  return {
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfSatelliteMember(name: string): Reaction<SatelliteMemberWork> {
  return match<string, Reaction<SatelliteMemberWork>>(name)
    .with('start', () => x => onStart(x))
    .otherwise(() => ignoring('not handled here'))
}

function onStart(x: SatelliteMemberWork): void {
  x.emit(Multicast$({ kind: 'Multicast', payload: ProcJoin$({ kind: 'ProcJoin', group: 'g', pid: 1 }) }))
}

const settingsOfSatelliteMember: Settings<SatelliteMemberConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfSatelliteMember: readonly Site[] = []

const rulesOfSatelliteMember: Rules<SatelliteMemberConfig, SatelliteMemberState> = {
  state: [],
  fresh: freshOfSatelliteMember,
  react: reactOfSatelliteMember,
  draft: (before, write) => produce<SatelliteMemberState, Open<SatelliteMemberState>>(before, write),
}

/** A process that is in a group from the start. */
export const SatelliteMember: Machine<SatelliteMemberConfig, SatelliteMemberState, {
  hears: never,
  emits: Multicast,
  messages: never,
}> = {
  kind: 'machine',
  name: 'SatelliteMember',
  module: 'satellite/models/fleet',
  hash: $hashes['satellite/models/fleet.SatelliteMember'],
  imports: '8962882229bc0994',
  config: settingsOfSatelliteMember.fields,
  phases: [],
  state: rulesOfSatelliteMember.state,
  timers: [],
  receives: [],
  hears: [],
  sends: [],
  emits: [MulticastShape],
  sites: sitesOfSatelliteMember,
  rules: rulesOfSatelliteMember,
  configure: (self, given) => configure(settingsOfSatelliteMember, self, given),
  initial: (context, kept) => firstState(rulesOfSatelliteMember, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfSatelliteMember, context, state, input, watch),
  quick: quickStep(rulesOfSatelliteMember, copyOfSatelliteMember),
}

export interface SatelliteStrangerConfig {}

export interface SatelliteStrangerState {
  readonly armed: SortedSet<Named>
}

type SatelliteStrangerGiven = Given<SatelliteStrangerConfig>
type SatelliteStrangerReading = Reading<SatelliteStrangerConfig, SatelliteStrangerState>
type SatelliteStrangerWork = Work<SatelliteStrangerConfig, SatelliteStrangerState>

/** The state before `start`. */
function freshOfSatelliteStranger(): SatelliteStrangerState {
  return {
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfSatelliteStranger(state: SatelliteStrangerState): Open<SatelliteStrangerState> {
  return {
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfSatelliteStranger(name: string): Reaction<SatelliteStrangerWork> {
  return match<string, Reaction<SatelliteStrangerWork>>(name)
    .with('start', () => () => {})
    .with('Intrude', () => x => onIntrude(x))
    .otherwise(() => ignoring('not handled here'))
}

function onIntrude(x: SatelliteStrangerWork): void {
  x.send(Upstream$({ kind: 'Up', saying: NumberedMessage$({ number: 2, payload: Note$({ kind: 'Note', id: 9 }) }) }), 1)
  x.send(Release$({ kind: 'Release' }), 3)
}

const settingsOfSatelliteStranger: Settings<SatelliteStrangerConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfSatelliteStranger: readonly Site[] = []

const rulesOfSatelliteStranger: Rules<SatelliteStrangerConfig, SatelliteStrangerState> = {
  state: [],
  fresh: freshOfSatelliteStranger,
  react: reactOfSatelliteStranger,
  draft: (before, write) => produce<SatelliteStrangerState, Open<SatelliteStrangerState>>(before, write),
}

/** A peer that sends messages without having a session. */
export const SatelliteStranger: Machine<SatelliteStrangerConfig, SatelliteStrangerState, {
  hears: Intrude,
  emits: never,
  messages: Upstream | Release,
}> = {
  kind: 'machine',
  name: 'SatelliteStranger',
  module: 'satellite/models/fleet',
  hash: $hashes['satellite/models/fleet.SatelliteStranger'],
  imports: '8962882229bc0994',
  config: settingsOfSatelliteStranger.fields,
  phases: [],
  state: rulesOfSatelliteStranger.state,
  timers: [],
  receives: [],
  hears: [IntrudeShape],
  sends: [UpstreamShape, ReleaseShape],
  emits: [],
  sites: sitesOfSatelliteStranger,
  rules: rulesOfSatelliteStranger,
  configure: (self, given) => configure(settingsOfSatelliteStranger, self, given),
  initial: (context, kept) => firstState(rulesOfSatelliteStranger, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfSatelliteStranger, context, state, input, watch),
  quick: quickStep(rulesOfSatelliteStranger, copyOfSatelliteStranger),
}

export interface PresenceConfig {}

export interface PresenceState {
  readonly members: SortedMap<NodeId, SortedSet<NodeId>>
  /** The satellites that have left a group on any node, that have been without a parent, and that have shut down. */
  readonly departed: SortedSet<NodeId>
  readonly detached: SortedSet<NodeId>
  readonly stopped: SortedSet<NodeId>
  readonly armed: SortedSet<Named>
}

type PresenceGiven = Given<PresenceConfig>
type PresenceReading = Reading<PresenceConfig, PresenceState>
type PresenceWork = Work<PresenceConfig, PresenceState>

/** The state before `start`. */
function freshOfPresence(): PresenceState {
  return {
    members: emptyMap<NodeId, SortedSet<NodeId>>(),
    departed: emptySet<NodeId>(),
    detached: emptySet<NodeId>(),
    stopped: emptySet<NodeId>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfPresence(state: PresenceState): Open<PresenceState> {
  return {
    members: state.members,
    departed: state.departed,
    detached: state.detached,
    stopped: state.stopped,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfPresence(name: string): Reaction<PresenceWork> {
  return match<string, Reaction<PresenceWork>>(name)
    .with('start', () => () => {})
    .with('Deliver', () => (x, { body, at }) => onDeliver(x, body as Deliver, at))
    .with('Missed', () => (x, { at }) => onMissed(x, at))
    .with('Detached', () => (x, { at }) => onDetached(x, at))
    .with('ParentLeft', () => (x, { at }) => onParentLeft(x, at))
    .with('crash', () => (x, { at }) => onCrash(x, at))
    .otherwise(() => ignoring('not handled here'))
}

function onDeliver(x: PresenceWork, { payload, from: from2 }: Deliver, node: NodeId): void {
  const { state } = x
  const before2 = get(state.members, node) ?? emptySet<NodeId>()
  if (payload.kind === 'ProcJoin') {
    x.assert(0, 'joinsOnce', !has(before2, from2))
    state.members = x.wrote(1, put(state.members, node, union(before2, setOf<NodeId>([from2]))))
  } else if (payload.kind === 'ProcLeave') {
    x.assert(2, 'leavesOnce', has(before2, from2))
    state.members = x.wrote(3, put(state.members, node, without(before2, setOf<NodeId>([from2]))))
    state.departed = x.wrote(4, union(state.departed, setOf<NodeId>([from2])))
  } else if (payload.kind === 'JoinList') {
    state.members = x.wrote(5, put(state.members, node, union(before2, setOf<NodeId>([from2]))))
  } else {
    x.ignore('the payload is no join or leave')
  }
}

/** After a gap, the lists of a snapshot replace what the satellite knew of the others, as they do in `Cpg`. */
function onMissed(x: PresenceWork, node: NodeId): void {
  const { state } = x
  if (!x.asked(6, get(state.members, node) !== null)) return x.refuse(6) // the satellite knows no member
  const known = get(state.members, node)
  if (known !== null) {
    state.members = x.wrote(7, put(state.members, node, intersect(known, setOf<NodeId>([node]))))
  } else {}
}

function onDetached(x: PresenceWork, node: NodeId): void {
  const { state } = x
  state.detached = x.wrote(8, union(state.detached, setOf<NodeId>([node])))
}

function onParentLeft(x: PresenceWork, node: NodeId): void {
  const { state } = x
  state.stopped = x.wrote(9, union(state.stopped, setOf<NodeId>([node])))
}

function onCrash(x: PresenceWork, node: NodeId): void {
  const { state } = x
  state.members = x.wrote(10, dropKeys(state.members, setOf<NodeId>([node])))
}

const settingsOfPresence: Settings<PresenceConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfPresence: readonly Site[] = [
  /* 0 */ { kind: 'assert', file, line: 58, column: 27, text: 'from not in before' },
  /* 1 */ { kind: 'assign', file, line: 59, column: 9, text: 'members[node] := before + { from }', field: 'members' },
  /* 2 */ { kind: 'assert', file, line: 62, column: 28, text: 'from in before' },
  /* 3 */ { kind: 'assign', file, line: 63, column: 9, text: 'members[node] := before - { from }', field: 'members' },
  /* 4 */ { kind: 'assign', file, line: 64, column: 9, text: 'departed := departed + { from }', field: 'departed' },
  /* 5 */ { kind: 'assign', file, line: 66, column: 22, text: 'members[node] := before + { from }', field: 'members' },
  /* 6 */ { kind: 'when', file, line: 72, column: 10, text: 'get(members, node) is Some(known)', reason: 'the satellite knows no member' },
  /* 7 */ { kind: 'assign', file, line: 73, column: 5, text: 'members[node] := known & { node }', field: 'members' },
  /* 8 */ { kind: 'assign', file, line: 75, column: 25, text: 'detached := detached + { node }', field: 'detached' },
  /* 9 */ { kind: 'assign', file, line: 76, column: 27, text: 'stopped := stopped + { node }', field: 'stopped' },
  /* 10 */ { kind: 'assign', file, line: 77, column: 22, text: 'members := members - { node }', field: 'members' },
]

const rulesOfPresence: Rules<PresenceConfig, PresenceState> = {
  state: [
    {
      name: 'members',
      shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'set', of: { kind: 'node' } } },
      durable: false,
    },
    { name: 'departed', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'detached', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'stopped', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
  ],
  fresh: freshOfPresence,
  react: reactOfPresence,
  draft: (before, write) => produce<PresenceState, Open<PresenceState>>(before, write),
}

/** Records the satellites that each node regards as group members, and checks that joins and leaves alternate. */
export const Presence: Machine<PresenceConfig, PresenceState> = {
  kind: 'monitor',
  name: 'Presence',
  module: 'satellite/models/fleet',
  hash: $hashes['satellite/models/fleet.Presence'],
  imports: '8962882229bc0994',
  config: settingsOfPresence.fields,
  phases: [],
  state: rulesOfPresence.state,
  timers: [],
  receives: [],
  hears: [
    DeliverShape,
    MissedShape,
    DetachedShape,
    ParentLeftShape,
    { kind: 'record', name: 'crash', tag: true, fields: [] },
  ],
  sends: [],
  emits: [],
  sites: sitesOfPresence,
  rules: rulesOfPresence,
  configure: (self, given) => configure(settingsOfPresence, self, given),
  initial: (context, kept) => firstState(rulesOfPresence, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfPresence, context, state, input, watch),
  quick: quickStep(rulesOfPresence, copyOfPresence),
}

export interface UnskippedConfig {}

export interface UnskippedState {
  /** By parent, the last note of satellite 3; none after it has left. */
  readonly latest: SortedMap<NodeId, number>
  readonly armed: SortedSet<Named>
}

type UnskippedGiven = Given<UnskippedConfig>
type UnskippedReading = Reading<UnskippedConfig, UnskippedState>
type UnskippedWork = Work<UnskippedConfig, UnskippedState>

/** The state before `start`. */
function freshOfUnskipped(): UnskippedState {
  return {
    latest: mapOf<NodeId, number>([[1, 0], [2, 0]]),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfUnskipped(state: UnskippedState): Open<UnskippedState> {
  return {
    latest: state.latest,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfUnskipped(name: string): Reaction<UnskippedWork> {
  return match<string, Reaction<UnskippedWork>>(name)
    .with('start', () => () => {})
    .with('Deliver', () => (x, { body, at }) => onDeliverOfUnskipped(x, body as Deliver, at))
    .otherwise(() => ignoring('not handled here'))
}

function onDeliverOfUnskipped(x: UnskippedWork, { payload, from: from2 }: Deliver, node: NodeId): void {
  const { state } = x
  // the delivery is not from the satellite, or not at a parent
  if (!x.asked(0, from2 === 3 && node !== 3)) return x.refuse(0)
  if (payload.kind === 'Note') {
    const { id } = payload
    x.assert(1, 'noHiddenGap', id === int((get(state.latest, node) ?? int(id - 1, '90:57')) + 1, '90:35'))
    state.latest = x.wrote(2, put(state.latest, node, id))
  } else if (payload.kind === 'ProcLeave') {
    state.latest = x.wrote(3, dropKeys(state.latest, setOf<NodeId>([node])))
  } else {
    x.ignore('the payload is no note or leave')
  }
}

const settingsOfUnskipped: Settings<UnskippedConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfUnskipped: readonly Site[] = [
  /* 0 */ { kind: 'when', file, line: 87, column: 10, text: 'from == 3 and node != 3', reason: 'the delivery is not from the satellite, or not at a parent' },
  /* 1 */ { kind: 'assert', file, line: 90, column: 29, text: 'id == (get(latest, node) ?? id - 1) + 1' },
  /* 2 */ { kind: 'assign', file, line: 91, column: 9, text: 'latest[node] := id', field: 'latest' },
  /* 3 */ { kind: 'assign', file, line: 93, column: 29, text: 'latest := latest - { node }', field: 'latest' },
]

const rulesOfUnskipped: Rules<UnskippedConfig, UnskippedState> = {
  state: [
    { name: 'latest', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'int' } }, durable: false },
  ],
  fresh: freshOfUnskipped,
  react: reactOfUnskipped,
  draft: (before, write) => produce<UnskippedState, Open<UnskippedState>>(before, write),
}

/** The groups on a parent miss a satellite's message only if they have seen the satellite leave. */
export const Unskipped: Machine<UnskippedConfig, UnskippedState> = {
  kind: 'monitor',
  name: 'Unskipped',
  module: 'satellite/models/fleet',
  hash: $hashes['satellite/models/fleet.Unskipped'],
  imports: '8962882229bc0994',
  config: settingsOfUnskipped.fields,
  phases: [],
  state: rulesOfUnskipped.state,
  timers: [],
  receives: [],
  hears: [DeliverShape],
  sends: [],
  emits: [],
  sites: sitesOfUnskipped,
  rules: rulesOfUnskipped,
  configure: (self, given) => configure(settingsOfUnskipped, self, given),
  initial: (context, kept) => firstState(rulesOfUnskipped, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfUnskipped, context, state, input, watch),
  quick: quickStep(rulesOfUnskipped, copyOfUnskipped),
}
