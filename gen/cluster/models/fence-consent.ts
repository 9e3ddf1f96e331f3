// Written by `npm run gen` from spec/cluster/models/fence-consent.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../../src/core/machine.ts'
import {
  alter,
  append,
  drop,
  emptyMap,
  emptySet,
  has,
  intersect,
  pairs,
  put,
  size,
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
import { List, type Rec, type SortedMap, type SortedSet, maker, mapOf, setOf } from '../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../src/core/work.ts'
import type { Call, Device, Level, Topology } from '../../cluster/fence-levels.ts'
import {
  type FencingFailed,
  FencingFailedShape,
  type SwitchOnTimedOut,
  SwitchOnTimedOutShape,
} from '../../cluster/fence-scheduler.ts'
import {
  type CallFenceAgent,
  CallFenceAgentShape,
  type FenceAgentResult,
  FenceAgentResultShape,
  type FencingOver,
  FencingOverShape,
  type QueryTopology,
  QueryTopologyShape,
  type Request,
  type TopologyResult,
  TopologyResultShape,
} from '../../cluster/fencer.ts'
import {
  type Announce,
  AnnounceShape,
  type Announced,
  AnnouncedShape,
  type ClusterRequest,
  type ControllerMessage,
  ControllerMessageShape,
  type FencingOrdered,
  FencingOrderedShape,
  type ProtocolAgreed,
  ProtocolAgreedShape,
  type Serving,
  ServingShape,
} from '../../cluster/messages.ts'
import { working } from '../../cluster/models/abstract-ring.ts'
import {
  type DeliverMessage,
  DeliverMessageShape,
  type MulticastMessage,
  MulticastMessageShape,
} from '../../cluster/models/watchdog.ts'
import { $hashes } from '../../hashes.ts'
import { type Regular, RegularShape } from '../../totem/types.ts'

/** The fencers of three members switch the two devices of node 4 off and on, while the ring splits and merges. */

const file = 'spec/cluster/models/fence-consent.mu'
const { int, itemAt } = partialOps(file)

/**
 * Environment inputs. `Demand`: the members of this node's ring receive a request. `Bar`: this node may not use these devices.
 */
export type Demand = Rec & { readonly kind: 'Demand'; readonly action: string }

export type Bar = Rec & { readonly kind: 'Bar'; readonly left: boolean; readonly right: boolean }

/** A device has acted. The daemon that made an `orphaned` call has been killed since. */
export type Acted = Rec & {
  readonly kind: 'Acted'
  readonly device: string
  readonly action: string
  readonly orphaned: boolean
}

/**
 * This node's multicasts queue up from now on. They leave one by one at any later time, on whichever ring the node is then.
 */
export type HoldMulticasts = Rec & { readonly kind: 'HoldMulticasts' }

/** The controller takes the target for fenced. It ignores a result that precedes its sender's report. */
export type FencingAccepted = Rec & { readonly kind: 'FencingAccepted' }

export const DemandShape: RecordShape = {
  kind: 'record',
  name: 'Demand',
  tag: true,
  fields: [{ name: 'action', shape: { kind: 'text' } }],
}

export const BarShape: RecordShape = {
  kind: 'record',
  name: 'Bar',
  tag: true,
  fields: [{ name: 'left', shape: { kind: 'bool' } }, { name: 'right', shape: { kind: 'bool' } }],
}

export const ActedShape: RecordShape = {
  kind: 'record',
  name: 'Acted',
  tag: true,
  fields: [
    { name: 'device', shape: { kind: 'text' } },
    { name: 'action', shape: { kind: 'text' } },
    { name: 'orphaned', shape: { kind: 'bool' } },
  ],
}

export const HoldMulticastsShape: RecordShape = { kind: 'record', name: 'HoldMulticasts', tag: true, fields: [] }

export const FencingAcceptedShape: RecordShape = { kind: 'record', name: 'FencingAccepted', tag: true, fields: [] }

const sends$ = maker<Named>('kind')
const acts$ = maker<Acts>('kind', 'device', 'action')
const ProtocolAgreed$ = maker<ProtocolAgreed>('kind')
const HasQuorum$ = maker<ControllerMessage>('kind', 'now')
const Announce$ = maker<Announce>('kind', 'word')
const Fence$ = maker<ClusterRequest>('kind', 'node', 'action')
const RequestSubmitted$ = maker<ControllerMessage>('kind', 'id', 'order', 'base')
const MulticastMessage$ = maker<MulticastMessage>('kind', 'payload')
const FencingAccepted$ = maker<FencingAccepted>('kind')
const Serving$ = maker<Serving>('kind', 'quorate')
const Request$ = maker<Request>(
  'name',
  'action',
  'timeout',
  'delay',
  'barred',
  'succeeded',
  'undelayed',
  'restoring',
  'othersTried',
  'needsConsent',
)
const FencingOrdered$ = maker<FencingOrdered>('kind', 'node', 'request', 'origin')
const Announced$ = maker<Announced>('kind', 'word', 'from')
const Level$ = maker<Level>('index', 'selector', 'byName', 'devices')
const Topology$ = maker<Topology>('levels', 'devices')
const TopologyResult$ = maker<TopologyResult>('kind', 'node', 'topology')
const Acted$ = maker<Acted>('kind', 'device', 'action', 'orphaned')
const FenceAgentResult$ = maker<FenceAgentResult>('kind', 'device', 'node', 'done', 'inconclusive')

export interface FencerHostConfig {
  readonly fabric: boolean
  readonly target: NodeId
  /** The actions of the device `left` that only the target may call. */
  readonly onTarget: SortedSet<string>
}

export interface FencerHostState {
  readonly view: SortedSet<NodeId>
  readonly unreported: SortedSet<NodeId>
  readonly unusable: SortedSet<string>
  readonly demanded: boolean
  readonly holding: boolean
  readonly held: List<ControllerMessage>
  /** The number of held messages that are from earlier rings. */
  readonly outdated: number
  readonly armed: SortedSet<Named>
}

type FencerHostGiven = Given<FencerHostConfig>
type FencerHostReading = Reading<FencerHostConfig, FencerHostState>
type FencerHostWork = Work<FencerHostConfig, FencerHostState>

const sends: Named = sends$({ kind: 'sends' })

type Acts = Rec & { readonly kind: 'acts'; readonly device: string; readonly action: string }
const acts = (device: string, action: string): Acts => acts$({ kind: 'acts', device, action })

/** The state before `start`. */
function freshOfFencerHost(): FencerHostState {
  return {
    view: emptySet<NodeId>(),
    unreported: emptySet<NodeId>(),
    unusable: emptySet<string>(),
    demanded: false,
    holding: false,
    held: List.of<ControllerMessage>(),
    outdated: 0,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfFencerHost(state: FencerHostState): Open<FencerHostState> {
  return {
    view: state.view,
    unreported: state.unreported,
    unusable: state.unusable,
    demanded: state.demanded,
    holding: state.holding,
    held: state.held,
    outdated: state.outdated,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfFencerHost(name: string): Reaction<FencerHostWork> {
  return match<string, Reaction<FencerHostWork>>(name)
    .with('start', () => () => {})
    .with('Bar', () => (x, { body }) => onBar(x, body as Bar))
    .with('Regular', () => (x, { body }) => onRegular(x, body as Regular))
    .with('Demand', () => (x, { body }) => onDemand(x, body as Demand))
    .with('HoldMulticasts', () => x => onHoldMulticasts(x))
    .with('Announce', () => (x, { body }) => onAnnounce(x, body as Announce))
    .with('sends', () => x => onSends(x))
    .with('GotWord', () => (x, { body }) => onDeliverMessage(x, body as DeliverMessage))
    .with('Survey', () => (x, { body }) => onQueryTopology(x, body as QueryTopology))
    .with('Shoot', () => (x, { body }) => onCallFenceAgent(x, body as CallFenceAgent))
    .with('acts', () => (x, { body }) => onActs(x, body as Acts))
    .otherwise(() => ignoring('not handled here'))
}

function onBar(x: FencerHostWork, { left, right }: Bar): void {
  const { state } = x
  if (!x.asked(0, !state.demanded)) return x.refuse(0) // the bans are fixed
  state.unusable = x.wrote(
    1,
    setOf<string>(
      pairs(mapOf<string, boolean>([['left', left], ['right', right]])).filter(([d, barred]) => barred).map(
        ([d, barred]) => d
      ),
    ),
  )
}

function onRegular(x: FencerHostWork, { members }: Regular): void {
  const { state } = x
  state.view = x.wrote(2, members)
  state.unreported = x.wrote(3, members)
  state.outdated = x.wrote(4, size(state.held))
  x.emit(ProtocolAgreed$({ kind: 'ProtocolAgreed' }))
  x.emit(Announce$({ kind: 'Announce', word: HasQuorum$({ kind: 'HasQuorum', now: size(state.view) > 1 }) }))
}

function onDemand(x: FencerHostWork, { action }: Demand): void {
  const { config, state } = x
  // a request needs quorum, and the reports of all members
  if (!x.asked(5, size(state.view) > 1 && size(state.unreported) === 0)) return x.refuse(5)
  x.emit(Announce$({
    kind: 'Announce',
    word: RequestSubmitted$({
      kind: 'Asked',
      id: 0,
      order: Fence$({ kind: 'Fence', node: config.target, action }),
      base: 0,
    }),
  }))
}

function onHoldMulticasts(x: FencerHostWork): void {
  const { state } = x
  state.holding = x.wrote(6, true)
}

function onAnnounce(x: FencerHostWork, { word: msg }: Announce): void {
  const { state } = x
  if (x.asked(7, state.holding)) {
    state.held = x.wrote(8, append(state.held, msg))
    x.arm(sends, 1000)
  } else {
    x.emit(MulticastMessage$({ kind: 'CastWord', payload: msg }))
  }
}

/** The controller recognises the reports and requests of an earlier ring, so they are dropped here. */
function onSends(x: FencerHostWork): void {
  const { state } = x
  const isStale = state.outdated > 0 &&
    (itemAt(state.held, 0, '68:37').kind === 'HasQuorum' || itemAt(state.held, 0, '68:64').kind === 'Asked')
  if (x.asked(9, !isStale)) {
    x.emit(MulticastMessage$({ kind: 'CastWord', payload: itemAt(state.held, 0, '69:53') }))
  }
  state.held = x.wrote(10, drop(state.held, 1))
  state.outdated = x.wrote(11, Math.max(0, int(state.outdated - 1, '71:24')))
  if (x.asked(12, size(state.held) !== 0)) {
    x.arm(sends, 1000)
  }
}

function onDeliverMessage(x: FencerHostWork, { payload, from: from2 }: DeliverMessage): void {
  const { state } = x
  matched: {
    if (payload.kind === 'Fenced') {
      const { done: done2 } = payload
      if (x.asked(13, done2 && !has(state.unreported, from2))) {
        x.emit(FencingAccepted$({ kind: 'FencingAccepted' }))
        break matched
      }
    }
    {
      break matched
    }
  }
  if (payload.kind === 'HasQuorum') {
    const { now } = payload
    state.unreported = x.wrote(14, without(state.unreported, setOf<NodeId>([from2])))
    if (x.asked(15, size(state.unreported) === 0)) {
      x.emit(Serving$({ kind: 'Serving', quorate: now }))
    }
  } else if (payload.kind === 'Asked') {
    const { order } = payload
    if (order.kind === 'Fence') {
      const { node, action } = order
      state.demanded = x.wrote(16, true)
      const request = Request$({
        name: 'd',
        action,
        timeout: 1000,
        delay: 0,
        barred: state.unusable,
        succeeded: emptySet<Call>(),
        undelayed: false,
        restoring: false,
        othersTried: null,
        needsConsent: false,
      })
      x.emit(FencingOrdered$({ kind: 'FencingOrdered', node, request, origin: from2 }))
    } else {}
  } else {
    x.emit(Announced$({ kind: 'Announced', word: payload, from: from2 }))
  }
}

function onQueryTopology(x: FencerHostWork, { node }: QueryTopology): void {
  const { config } = x
  const right = alter(working, { name: 'right', automatic: config.fabric })
  const level = Level$({ index: 1, selector: 'd', byName: true, devices: List.of<string>('left', 'right') })
  x.emit(TopologyResult$({
    kind: 'Surveyed',
    node,
    topology: Topology$({
      levels: List.of<Level>(level),
      devices: List.of<Device>(alter(right, { name: 'left', onTarget: config.onTarget }), right),
    }),
  }))
}

function onCallFenceAgent(x: FencerHostWork, { device, action }: CallFenceAgent): void {
  x.arm(acts(device, action), 1000)
}

function onActs(x: FencerHostWork, { device, action }: Acts): void {
  const { config } = x
  x.emit(Acted$({ kind: 'Acted', device, action, orphaned: false }))
  x.emit(FenceAgentResult$({ kind: 'Shot', device, node: config.target, done: true, inconclusive: false }))
}

const settingsOfFencerHost: Settings<FencerHostConfig> = {
  fields: [
    { name: 'fabric', shape: { kind: 'bool' }, optional: true },
    { name: 'target', shape: { kind: 'node' }, optional: true },
    { name: 'onTarget', shape: { kind: 'set', of: { kind: 'text' } }, optional: true },
  ],
  defaults: {
    fabric: () => false,
    target: () => 4,
    onTarget: () => emptySet<string>(),
  },
  requires: [],
}

const sitesOfFencerHost: readonly Site[] = [
  /* 0 */ { kind: 'when', file, line: 43, column: 10, text: 'not demanded', reason: 'the bans are fixed' },
  /* 1 */ { kind: 'assign', file, line: 44, column: 5, text: 'unusable := { d for d, barred in { "left": left, "right": right } where barred }', field: 'unusable' },
  /* 2 */ { kind: 'assign', file, line: 47, column: 5, text: 'view := members', field: 'view' },
  /* 3 */ { kind: 'assign', file, line: 48, column: 5, text: 'unreported := members', field: 'unreported' },
  /* 4 */ { kind: 'assign', file, line: 49, column: 5, text: 'outdated := size(held)', field: 'outdated' },
  /* 5 */ { kind: 'when', file, line: 54, column: 10, text: 'size(view) > 1 and unreported == {}', reason: 'a request needs quorum, and the reports of all members' },
  /* 6 */ { kind: 'assign', file, line: 57, column: 23, text: 'holding := true', field: 'holding' },
  /* 7 */ { kind: 'if', file, line: 59, column: 8, text: 'holding' },
  /* 8 */ { kind: 'assign', file, line: 60, column: 7, text: 'held := append(held, msg)', field: 'held' },
  /* 9 */ { kind: 'if', file, line: 69, column: 8, text: 'not isStale' },
  /* 10 */ { kind: 'assign', file, line: 70, column: 5, text: 'held := drop(held, 1)', field: 'held' },
  /* 11 */ { kind: 'assign', file, line: 71, column: 5, text: 'outdated := max(0, outdated - 1)', field: 'outdated' },
  /* 12 */ { kind: 'if', file, line: 72, column: 8, text: 'held != []' },
  /* 13 */ { kind: 'where', file, line: 75, column: 42, text: 'done and from not in unreported' },
  /* 14 */ { kind: 'assign', file, line: 78, column: 9, text: 'unreported := unreported - { from }', field: 'unreported' },
  /* 15 */ { kind: 'if', file, line: 79, column: 12, text: 'unreported == {}' },
  /* 16 */ { kind: 'assign', file, line: 82, column: 9, text: 'demanded := true', field: 'demanded' },
]

const rulesOfFencerHost: Rules<FencerHostConfig, FencerHostState> = {
  state: [
    { name: 'view', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'unreported', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'unusable', shape: { kind: 'set', of: { kind: 'text' } }, durable: false },
    { name: 'demanded', shape: { kind: 'bool' }, durable: false },
    { name: 'holding', shape: { kind: 'bool' }, durable: false },
    { name: 'held', shape: { kind: 'list', of: ControllerMessageShape }, durable: false },
    { name: 'outdated', shape: { kind: 'int' }, durable: false },
  ],
  fresh: freshOfFencerHost,
  react: reactOfFencerHost,
  draft: (before, write) => produce<FencerHostState, Open<FencerHostState>>(before, write),
}

/** Stands in for the controller and the agents. */
export const FencerHost: Machine<FencerHostConfig, FencerHostState, {
  hears: Bar | Regular | Demand | HoldMulticasts | Announce | DeliverMessage | QueryTopology | CallFenceAgent,
  emits: ProtocolAgreed
    | Announce
    | MulticastMessage
    | FencingAccepted
    | Serving
    | FencingOrdered
    | Announced
    | TopologyResult
    | Acted
    | FenceAgentResult,
  messages: never,
}> = {
  kind: 'machine',
  name: 'FencerHost',
  module: 'cluster/models/fence-consent',
  hash: $hashes['cluster/models/fence-consent.FencerHost'],
  imports: 'd047047d69cc69f5',
  config: settingsOfFencerHost.fields,
  phases: [],
  state: rulesOfFencerHost.state,
  timers: [
    { kind: 'record', name: 'sends', tag: true, fields: [] },
    {
      kind: 'record',
      name: 'acts',
      tag: true,
      fields: [{ name: 'device', shape: { kind: 'text' } }, { name: 'action', shape: { kind: 'text' } }],
    },
  ],
  receives: [],
  hears: [
    BarShape,
    RegularShape,
    DemandShape,
    HoldMulticastsShape,
    AnnounceShape,
    DeliverMessageShape,
    QueryTopologyShape,
    CallFenceAgentShape,
  ],
  sends: [],
  emits: [
    ProtocolAgreedShape,
    AnnounceShape,
    MulticastMessageShape,
    FencingAcceptedShape,
    ServingShape,
    FencingOrderedShape,
    AnnouncedShape,
    TopologyResultShape,
    ActedShape,
    FenceAgentResultShape,
  ],
  sites: sitesOfFencerHost,
  rules: rulesOfFencerHost,
  configure: (self, given) => configure(settingsOfFencerHost, self, given),
  initial: (context, kept) => firstState(rulesOfFencerHost, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfFencerHost, context, state, input, watch),
  quick: quickStep(rulesOfFencerHost, copyOfFencerHost),
}

export interface WiringConfig {}

export interface WiringState {
  readonly off: SortedSet<string>
  /** The fencers whose attempt has not yet seen both devices off. */
  readonly missing: SortedSet<NodeId>
  /** The fencers with a call of `on` in flight, and whether one has outlasted its timeout. */
  readonly calling: SortedSet<NodeId>
  readonly orphans: SortedSet<NodeId>
  readonly overdue: boolean
  readonly armed: SortedSet<Named>
}

type WiringGiven = Given<WiringConfig>
type WiringReading = Reading<WiringConfig, WiringState>
type WiringWork = Work<WiringConfig, WiringState>

/** The state before `start`. */
function freshOfWiring(): WiringState {
  return {
    off: emptySet<string>(),
    missing: emptySet<NodeId>(),
    calling: emptySet<NodeId>(),
    orphans: emptySet<NodeId>(),
    overdue: false,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfWiring(state: WiringState): Open<WiringState> {
  return {
    off: state.off,
    missing: state.missing,
    calling: state.calling,
    orphans: state.orphans,
    overdue: state.overdue,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfWiring(name: string): Reaction<WiringWork> {
  return match<string, Reaction<WiringWork>>(name)
    .with('start', () => () => {})
    .with('Shoot', () => (x, { body, at }) => onCallFenceAgentOfWiring(x, body as CallFenceAgent, at))
    .with('crash', () => (x, { at }) => onCrash(x, at))
    .with('Acted', () => (x, { body, at }) => onActed(x, body as Acted, at))
    .with('SwitchOnTimedOut', () => (x, { body, at }) => onSwitchOnTimedOut(x, body as SwitchOnTimedOut, at))
    .with('FencingOver', () => (x, { body, at }) => onFencingOver(x, body as FencingOver, at))
    .otherwise(() => ignoring('not handled here'))
}

function onCallFenceAgentOfWiring(x: WiringWork, { device, action }: CallFenceAgent, node: NodeId): void {
  const { state } = x
  if (x.asked(0, action === 'on')) {
    state.calling = x.wrote(1, union(state.calling, setOf<NodeId>([node])))
  } else if (x.asked(2, device === 'left')) {
    state.missing = x.wrote(3, union(state.missing, setOf<NodeId>([node])))
  }
}

function onCrash(x: WiringWork, node: NodeId): void {
  const { state } = x
  state.orphans = x.wrote(4, union(state.orphans, intersect(state.calling, setOf<NodeId>([node]))))
  state.calling = x.wrote(5, without(state.calling, setOf<NodeId>([node])))
  state.missing = x.wrote(6, without(state.missing, setOf<NodeId>([node])))
}

function onActed(x: WiringWork, { device, action, orphaned }: Acted, node: NodeId): void {
  const { state } = x
  if (x.asked(7, orphaned)) {
    state.orphans = x.wrote(8, without(state.orphans, setOf<NodeId>([node])))
  } else {
    state.calling = x.wrote(9, without(state.calling, setOf<NodeId>([node])))
  }
  state.off = x.wrote(
    10,
    action === 'off' ? union(state.off, setOf<string>([device])) : without(state.off, setOf<string>([device])),
  )
  if (x.asked(11, size(state.off) === 2)) {
    state.missing = x.wrote(12, emptySet<NodeId>())
  }
}

function onSwitchOnTimedOut(x: WiringWork, { call }: SwitchOnTimedOut, node: NodeId): void {
  const { state } = x
  state.overdue = x.wrote(13, state.overdue || has(union(state.calling, state.orphans), call.fencer))
}

function onFencingOver(x: WiringWork, { action, done: done2 }: FencingOver, node: NodeId): void {
  const { state } = x
  x.assert(14, 'reallyOff', !done2 || action === 'on' || !has(state.missing, node))
  state.missing = x.wrote(15, without(state.missing, setOf<NodeId>([node])))
}

const settingsOfWiring: Settings<WiringConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfWiring: readonly Site[] = [
  /* 0 */ { kind: 'if', file, line: 122, column: 8, text: 'action == "on"' },
  /* 1 */ { kind: 'assign', file, line: 123, column: 7, text: 'calling := calling + { node }', field: 'calling' },
  /* 2 */ { kind: 'if', file, line: 124, column: 15, text: 'device == "left"' },
  /* 3 */ { kind: 'assign', file, line: 125, column: 7, text: 'missing := missing + { node }', field: 'missing' },
  /* 4 */ { kind: 'assign', file, line: 129, column: 5, text: 'orphans := orphans + calling & { node }', field: 'orphans' },
  /* 5 */ { kind: 'assign', file, line: 130, column: 5, text: 'calling := calling - { node }', field: 'calling' },
  /* 6 */ { kind: 'assign', file, line: 131, column: 5, text: 'missing := missing - { node }', field: 'missing' },
  /* 7 */ { kind: 'if', file, line: 134, column: 8, text: 'orphaned' },
  /* 8 */ { kind: 'assign', file, line: 134, column: 19, text: 'orphans := orphans - { node }', field: 'orphans' },
  /* 9 */ { kind: 'assign', file, line: 134, column: 58, text: 'calling := calling - { node }', field: 'calling' },
  /* 10 */ { kind: 'assign', file, line: 135, column: 5, text: 'off := if action == "off" then off + { device } else off - { device }', field: 'off' },
  /* 11 */ { kind: 'if', file, line: 136, column: 8, text: 'size(off) == 2' },
  /* 12 */ { kind: 'assign', file, line: 136, column: 25, text: 'missing := {}', field: 'missing' },
  /* 13 */ { kind: 'assign', file, line: 138, column: 39, text: 'overdue := overdue or call.fencer in calling + orphans', field: 'overdue' },
  /* 14 */ { kind: 'assert', file, line: 140, column: 23, text: 'not done or action == "on" or node not in missing' },
  /* 15 */ { kind: 'assign', file, line: 141, column: 5, text: 'missing := missing - { node }', field: 'missing' },
]

const rulesOfWiring: Rules<WiringConfig, WiringState> = {
  state: [
    { name: 'off', shape: { kind: 'set', of: { kind: 'text' } }, durable: false },
    { name: 'missing', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'calling', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'orphans', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'overdue', shape: { kind: 'bool' }, durable: false },
  ],
  fresh: freshOfWiring,
  react: reactOfWiring,
  draft: (before, write) => produce<WiringState, Open<WiringState>>(before, write),
}

/**
 * The true state of the two devices. The models' rings have no network over which the target could report it to `FencedIsOff`.
 */
export const Wiring: Machine<WiringConfig, WiringState> = {
  kind: 'monitor',
  name: 'Wiring',
  module: 'cluster/models/fence-consent',
  hash: $hashes['cluster/models/fence-consent.Wiring'],
  imports: 'd047047d69cc69f5',
  config: settingsOfWiring.fields,
  phases: [],
  state: rulesOfWiring.state,
  timers: [],
  receives: [],
  hears: [
    CallFenceAgentShape,
    ActedShape,
    SwitchOnTimedOutShape,
    FencingOverShape,
    { kind: 'record', name: 'crash', tag: true, fields: [] },
  ],
  sends: [],
  emits: [],
  sites: sitesOfWiring,
  rules: rulesOfWiring,
  configure: (self, given) => configure(settingsOfWiring, self, given),
  initial: (context, kept) => firstState(rulesOfWiring, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfWiring, context, state, input, watch),
  quick: quickStep(rulesOfWiring, copyOfWiring),
}

export interface ConfinementConfig {}

export interface ConfinementState {
  readonly confined: boolean
  readonly armed: SortedSet<Named>
}

type ConfinementGiven = Given<ConfinementConfig>
type ConfinementReading = Reading<ConfinementConfig, ConfinementState>
type ConfinementWork = Work<ConfinementConfig, ConfinementState>

/** The state before `start`. */
function freshOfConfinement(): ConfinementState {
  return {
    confined: false,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfConfinement(state: ConfinementState): Open<ConfinementState> {
  return {
    confined: state.confined,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfConfinement(name: string): Reaction<ConfinementWork> {
  return match<string, Reaction<ConfinementWork>>(name)
    .with('start', () => () => {})
    .with('FencingAccepted', () => (x, { at }) => onFencingAccepted(x, at))
    .with('FencingOrdered', () => (x, { body, at }) => onFencingOrdered(x, body as FencingOrdered, at))
    .with('Acted', () => (x, { body, at }) => onActedOfConfinement(x, body as Acted, at))
    .otherwise(() => ignoring('not handled here'))
}

function onFencingAccepted(x: ConfinementWork, node: NodeId): void {
  const { state } = x
  if (x.asked(0, node === 3)) {
    state.confined = x.wrote(1, true)
  }
}

function onFencingOrdered(x: ConfinementWork, { request }: FencingOrdered, node: NodeId): void {
  const { state } = x
  if (x.asked(2, request.action === 'on')) {
    state.confined = x.wrote(3, false)
  }
}

function onActedOfConfinement(x: ConfinementWork, { action }: Acted, node: NodeId): void {
  const { state } = x
  x.assert(4, 'staysIsolated', action !== 'on' || !state.confined)
}

const settingsOfConfinement: Settings<ConfinementConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfConfinement: readonly Site[] = [
  /* 0 */ { kind: 'if', file, line: 167, column: 8, text: 'node == 3' },
  /* 1 */ { kind: 'assign', file, line: 167, column: 20, text: 'confined := true', field: 'confined' },
  /* 2 */ { kind: 'if', file, line: 170, column: 8, text: 'request.action == "on"' },
  /* 3 */ { kind: 'assign', file, line: 170, column: 33, text: 'confined := false', field: 'confined' },
  /* 4 */ { kind: 'assert', file, line: 172, column: 52, text: 'action != "on" or not confined' },
]

const rulesOfConfinement: Rules<ConfinementConfig, ConfinementState> = {
  state: [
    { name: 'confined', shape: { kind: 'bool' }, durable: false },
  ],
  fresh: freshOfConfinement,
  react: reactOfConfinement,
  draft: (before, write) => produce<ConfinementState, Open<ConfinementState>>(before, write),
}

/** A fenced node is reconnected only by an unfencing that is requested afterwards. */
export const Confinement: Machine<ConfinementConfig, ConfinementState> = {
  kind: 'monitor',
  name: 'Confinement',
  module: 'cluster/models/fence-consent',
  hash: $hashes['cluster/models/fence-consent.Confinement'],
  imports: 'd047047d69cc69f5',
  config: settingsOfConfinement.fields,
  phases: [],
  state: rulesOfConfinement.state,
  timers: [],
  receives: [],
  hears: [FencingAcceptedShape, FencingOrderedShape, ActedShape],
  sends: [],
  emits: [],
  sites: sitesOfConfinement,
  rules: rulesOfConfinement,
  configure: (self, given) => configure(settingsOfConfinement, self, given),
  initial: (context, kept) => firstState(rulesOfConfinement, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfConfinement, context, state, input, watch),
  quick: quickStep(rulesOfConfinement, copyOfConfinement),
}

export interface OneRequestConfig {}

export interface OneRequestState {
  readonly callers: SortedMap<string, NodeId>
  readonly result: boolean | null
  readonly armed: SortedSet<Named>
}

type OneRequestGiven = Given<OneRequestConfig>
type OneRequestReading = Reading<OneRequestConfig, OneRequestState>
type OneRequestWork = Work<OneRequestConfig, OneRequestState>

/** The state before `start`. */
function freshOfOneRequest(): OneRequestState {
  return {
    callers: emptyMap<string, NodeId>(),
    result: null,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfOneRequest(state: OneRequestState): Open<OneRequestState> {
  return {
    callers: state.callers,
    result: state.result,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfOneRequest(name: string): Reaction<OneRequestWork> {
  return match<string, Reaction<OneRequestWork>>(name)
    .with('start', () => () => {})
    .with('Acted', () => (x, { body, at }) => onActedOfOneRequest(x, body as Acted, at))
    .with('FencingOver', () => (x, { body, at }) => onFencingOverOfOneRequest(x, body as FencingOver, at))
    .with('FencingFailed', () => (x, { at }) => onFencingFailed(x, at))
    .otherwise(() => ignoring('not handled here'))
}

function onActedOfOneRequest(x: OneRequestWork, { device }: Acted, node: NodeId): void {
  const { state } = x
  state.callers = x.wrote(0, put(state.callers, device, node))
}

function onFencingOverOfOneRequest(x: OneRequestWork, { done: done2 }: FencingOver, node: NodeId): void {
  const { state } = x
  if (x.asked(1, done2)) {
    state.result = x.wrote(2, true)
  }
}

function onFencingFailed(x: OneRequestWork, node: NodeId): void {
  const { state } = x
  state.result = x.wrote(3, false)
}

const settingsOfOneRequest: Settings<OneRequestConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfOneRequest: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 191, column: 30, text: 'callers[device] := node', field: 'callers' },
  /* 1 */ { kind: 'if', file, line: 193, column: 8, text: 'done' },
  /* 2 */ { kind: 'assign', file, line: 193, column: 15, text: 'result := Some(true)', field: 'result' },
  /* 3 */ { kind: 'assign', file, line: 195, column: 30, text: 'result := Some(false)', field: 'result' },
]

const rulesOfOneRequest: Rules<OneRequestConfig, OneRequestState> = {
  state: [
    { name: 'callers', shape: { kind: 'map', key: { kind: 'text' }, of: { kind: 'node' } }, durable: false },
    { name: 'result', shape: { kind: 'option', of: { kind: 'bool' } }, durable: false },
  ],
  fresh: freshOfOneRequest,
  react: reactOfOneRequest,
  draft: (before, write) => produce<OneRequestState, Open<OneRequestState>>(before, write),
}

/** The calls and the result of one request. */
export const OneRequest: Machine<OneRequestConfig, OneRequestState> = {
  kind: 'monitor',
  name: 'OneRequest',
  module: 'cluster/models/fence-consent',
  hash: $hashes['cluster/models/fence-consent.OneRequest'],
  imports: 'd047047d69cc69f5',
  config: settingsOfOneRequest.fields,
  phases: [],
  state: rulesOfOneRequest.state,
  timers: [],
  receives: [],
  hears: [ActedShape, FencingOverShape, FencingFailedShape],
  sends: [],
  emits: [],
  sites: sitesOfOneRequest,
  rules: rulesOfOneRequest,
  configure: (self, given) => configure(settingsOfOneRequest, self, given),
  initial: (context, kept) => firstState(rulesOfOneRequest, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfOneRequest, context, state, input, watch),
  quick: quickStep(rulesOfOneRequest, copyOfOneRequest),
}
