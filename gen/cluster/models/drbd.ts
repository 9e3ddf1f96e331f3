// Written by `npm run gen` from spec/cluster/models/drbd.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../../src/core/machine.ts'
import { alter, among, emptySet, negate, size, subset } from '../../../src/core/ops.ts'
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
import { List, type Rec, type SortedSet, maker, setOf } from '../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../src/core/work.ts'
import {
  type Cluster,
  type ClusterRequest,
  ClusterShape,
  type Planned,
  PlannedShape,
  type Reconfigured,
  ReconfiguredShape,
  type RequestAnswered,
  RequestAnsweredShape,
  type SubmitRequest,
  SubmitRequestShape,
  type Synchronized,
  SynchronizedShape,
} from '../../cluster/messages.ts'
import { value } from '../../cluster/models/cibs.ts'
import { type ChangeCib, ChangeCibShape, type CibChange } from '../../cluster/models/editor.ts'
import { isClean, isOnline } from '../../cluster/peers.ts'
import { type Activated, ActivatedShape, type Deactivated, DeactivatedShape } from '../../cluster/properties.ts'
import { $hashes } from '../../hashes.ts'
import type { Constraint, Location } from '../../policy/cib.ts'
import { infinity } from '../../policy/scores.ts'
import { promoted } from '../../policy/state.ts'
import type { Rule } from '../../policy/values.ts'
import { type Regular, RegularShape } from '../../totem/types.ts'

/**
 * DRBD with `fencing resource-and-stonith` and its fence-peer handler, under the controller.
 *
 * A primary that loses its replication link suspends its writes, and calls the handler. The handler waits until the peer either answers
 * as a member or has been fenced, and then bans the promoted role from the peer. Writes resume once the cluster has acknowledged that
 * ban. A node that is promoted without a link calls the handler in the same way. The models check that no copy is promoted that lacks an
 * acknowledged write (`current`). A ban waits until the other node of a pair is a member or is down (see `cluster/authority`).
 * So that also holds where Pacemaker has a window: if the handler gives up waiting for the fencing, if the ring breaks during the ban,
 * and if a node is quorate alone after a boot.
 */

const file = 'spec/cluster/models/drbd.mu'
const { itemAt, valueAt } = partialOps(file)

/** This node notices that its replication link is gone. */
export type LinkLost = Rec & { readonly kind: 'LinkLost' }

/** The primary has acknowledged a write that its peer does not have. */
export type WroteAlone = Rec & { readonly kind: 'WroteAlone' }

export const LinkLostShape: RecordShape = { kind: 'record', name: 'LinkLost', tag: true, fields: [] }

export const WroteAloneShape: RecordShape = { kind: 'record', name: 'WroteAlone', tag: true, fields: [] }

const Attribute$ = maker<Rule>('kind', 'name', 'test', 'than', 'as')
const Location$ = maker<Location>('name', 'resource', 'role', 'rule', 'score', 'attribute', 'discovery')
const RscLocation$ = maker<Constraint>('kind', '_1')
const WroteAlone$ = maker<WroteAlone>('kind')
const Barrier$ = maker<ClusterRequest>('kind')
const SubmitRequest$ = maker<SubmitRequest>('kind', 'id', 'order')
const Whole$ = maker<CibChange>('kind', 'cluster', 'changed')
const ChangeCib$ = maker<ChangeCib>('kind', 'id', 'change')

/** The ids of the handler's requests, which no command of the `Console` has. */
export const pingId: number = -1

export const banId: number = -2

/** The constraint that the handler adds: only this node may be promoted. */
export function promotedOnlyOn(given2: Cluster, host: number): Cluster {
  let given3: Cluster = given2
  const rule = Attribute$({
    kind: 'Attribute',
    name: '#uname',
    test: 'Unequal',
    than: value(itemAt(given3.cib.nodes, host, '39:17').name, null, null),
    as: 'Text',
  })
  const ban2 = Location$({
    name: 'fence',
    resource: 0,
    role: promoted,
    rule,
    score: negate(infinity),
    attribute: null,
    discovery: 'always',
  })
  given3 = alter(given3, {
    cib: alter(given3.cib, { constraints: List.of<Constraint>(RscLocation$({ kind: 'Places', _1: ban2 })) }),
  })
  given3 = alter(given3, { source: itemAt(given3.cib.nodes, host, '52:19').name })
  return given3
}

export type FencePeerHandlerPhase = 'Idle' | 'Pinging' | 'Waiting' | 'BanningMember' | 'BanningLostNode' | 'Done'

export interface FencePeerHandlerConfig {
  readonly impatient: boolean
}

export interface FencePeerHandlerState {
  readonly phase: FencePeerHandlerPhase
  readonly primary: boolean
  readonly connected: boolean
  /** The CIB, whether the peer is a member, and whether the latest transition showed it as fenced. */
  readonly cluster: Cluster | null
  readonly peerIsMember: boolean
  readonly peerIsFenced: boolean
  readonly armed: SortedSet<Named>
}

type FencePeerHandlerGiven = Given<FencePeerHandlerConfig>
type FencePeerHandlerReading = Reading<FencePeerHandlerConfig, FencePeerHandlerState>
type FencePeerHandlerWork = Work<FencePeerHandlerConfig, FencePeerHandlerState>

/** The state before `start`. */
function freshOfFencePeerHandler(): FencePeerHandlerState {
  return {
    phase: 'Idle',
    primary: false,
    connected: true,
    cluster: null,
    peerIsMember: false,
    peerIsFenced: false,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfFencePeerHandler(state: FencePeerHandlerState): Open<FencePeerHandlerState> {
  return {
    phase: state.phase,
    primary: state.primary,
    connected: state.connected,
    cluster: state.cluster,
    peerIsMember: state.peerIsMember,
    peerIsFenced: state.peerIsFenced,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfFencePeerHandler(name: string, phase: FencePeerHandlerPhase): Reaction<FencePeerHandlerWork> {
  return match<string, Reaction<FencePeerHandlerWork>>(name)
    .with('start', () => () => {})
    .with('Regular', () => (x, { body }) => onRegular(x, body as Regular))
    .with('Synchronized', () => (x, { body }) => onSynchronized(x, body as Synchronized))
    .with('Reconfigured', () => (x, { body }) => onReconfigured(x, body as Reconfigured))
    .with('Planned', () => (x, { body }) => onPlanned(x, body as Planned))
    .with('Activated', () => (x, { body }) => onActivated(x, body as Activated))
    .with('Deactivated', () => x => onDeactivated(x))
    .with('LinkLost', () => x => onLinkLost(x))
    .with('Answer', () => (x, { body }) => onRequestAnswered(x, body as RequestAnswered))
    .otherwise(() => ignoring('not handled here'))
}

function onRegular(x: FencePeerHandlerWork, { members }: Regular): void {
  const { state } = x
  state.peerIsMember = x.wrote(5, size(members) === 2)
  state.peerIsFenced = x.wrote(6, false)
}

function onSynchronized(x: FencePeerHandlerWork, { cluster: given2 }: Synchronized): void {
  const { state } = x
  state.cluster = x.wrote(7, given2)
}

function onReconfigured(x: FencePeerHandlerWork, { cluster: given2 }: Reconfigured): void {
  const { state } = x
  state.cluster = x.wrote(8, given2)
}

function onPlanned(x: FencePeerHandlerWork, { cluster: given2 }: Planned): void {
  const { state } = x
  state.peerIsFenced = x.wrote(9, given2.cib.nodes.items.some(node => !isOnline(node) && isClean(node)))
  banLostNode(x)
}

function onActivated(x: FencePeerHandlerWork, { role }: Activated): void {
  const { state } = x
  state.primary = x.wrote(10, state.primary || role.promoted)
  ping(x)
}

function onDeactivated(x: FencePeerHandlerWork): void {
  const { state } = x
  state.primary = x.wrote(11, false)
}

function onLinkLost(x: FencePeerHandlerWork): void {
  const { state } = x
  state.connected = x.wrote(12, false)
  ping(x)
}

function onRequestAnswered(x: FencePeerHandlerWork, { id, done: done2 }: RequestAnswered): void {
  const { state } = x
  if (x.asked(13, id === pingId && done2 && state.peerIsMember)) {
    x.become(14, 'BanningMember')
    ban(x)
  } else if (x.asked(15, id === banId && done2)) {
    x.become(16, 'Done')
    if (x.asked(17, state.primary)) {
      x.emit(WroteAlone$({ kind: 'WroteAlone' }))
    }
  } else if (x.asked(18, among<number>(id, pingId, banId))) {
    x.become(19, 'Waiting')
    if (x.asked(20, id === pingId)) {
      banLostNode(x)
    }
  }
}

/** `crmadmin -S` succeeds only if the peer really answers. */
function ping(x: FencePeerHandlerWork): void {
  const { state } = x
  if (!x.asked(0, state.phase === 'Idle' && state.primary && !state.connected)) return // the handler is not called
  x.become(1, 'Pinging')
  x.emit(SubmitRequest$({ kind: 'Ask', id: pingId, order: Barrier$({ kind: 'Barrier' }) }))
}

function banLostNode(x: FencePeerHandlerWork): void {
  const { config, state } = x
  if (!x.asked(2, state.phase === 'Waiting' && (state.peerIsFenced || config.impatient))) return // the handler waits
  x.become(3, 'BanningLostNode')
  ban(x)
}

function ban(x: FencePeerHandlerWork): void {
  const { self, state } = x
  if (!x.asked(4, state.cluster !== null)) return // the node has no CIB yet
  const given2 = state.cluster
  if (given2 !== null) {
    x.emit(ChangeCib$({
      kind: 'ChangeCib',
      id: banId,
      change: Whole$({
        kind: 'Whole',
        cluster: promotedOnlyOn(given2, valueAt(given2.hosts, self, '117:67')),
        changed: emptySet<string>(),
      }),
    }))
  } else {}
}

const settingsOfFencePeerHandler: Settings<FencePeerHandlerConfig> = {
  fields: [
    { name: 'impatient', shape: { kind: 'bool' }, optional: true },
  ],
  defaults: {
    impatient: () => false,
  },
  requires: [],
}

const sitesOfFencePeerHandler: readonly Site[] = [
  /* 0 */ { kind: 'when', file, line: 94, column: 10, text: 'phase == Idle and primary and not connected', reason: 'the handler is not called' },
  /* 1 */ { kind: 'assign', file, line: 95, column: 5, text: 'become Pinging', field: 'phase' },
  /* 2 */ { kind: 'when', file, line: 111, column: 10, text: 'phase == Waiting and (peerIsFenced or config.impatient)', reason: 'the handler waits' },
  /* 3 */ { kind: 'assign', file, line: 112, column: 5, text: 'become BanningLostNode', field: 'phase' },
  /* 4 */ { kind: 'when', file, line: 116, column: 10, text: 'cluster is Some(given)', reason: 'the node has no CIB yet' },
  /* 5 */ { kind: 'assign', file, line: 73, column: 5, text: 'peerIsMember := size(members) == 2', field: 'peerIsMember' },
  /* 6 */ { kind: 'assign', file, line: 74, column: 5, text: 'peerIsFenced := false', field: 'peerIsFenced' },
  /* 7 */ { kind: 'assign', file, line: 76, column: 37, text: 'cluster := Some(given)', field: 'cluster' },
  /* 8 */ { kind: 'assign', file, line: 77, column: 37, text: 'cluster := Some(given)', field: 'cluster' },
  /* 9 */ { kind: 'assign', file, line: 79, column: 5, text: 'peerIsFenced := exists node in given.cib.nodes: not isOnline(node) and isClean(node)', field: 'peerIsFenced' },
  /* 10 */ { kind: 'assign', file, line: 83, column: 5, text: 'primary := primary or role.promoted', field: 'primary' },
  /* 11 */ { kind: 'assign', file, line: 86, column: 20, text: 'primary := false', field: 'primary' },
  /* 12 */ { kind: 'assign', file, line: 88, column: 5, text: 'connected := false', field: 'connected' },
  /* 13 */ { kind: 'if', file, line: 99, column: 8, text: 'id == pingId and done and peerIsMember' },
  /* 14 */ { kind: 'assign', file, line: 100, column: 7, text: 'become BanningMember', field: 'phase' },
  /* 15 */ { kind: 'if', file, line: 102, column: 15, text: 'id == banId and done' },
  /* 16 */ { kind: 'assign', file, line: 103, column: 7, text: 'become Done', field: 'phase' },
  /* 17 */ { kind: 'if', file, line: 104, column: 10, text: 'primary' },
  /* 18 */ { kind: 'if', file, line: 105, column: 15, text: 'id in { pingId, banId }' },
  /* 19 */ { kind: 'assign', file, line: 106, column: 7, text: 'become Waiting', field: 'phase' },
  /* 20 */ { kind: 'if', file, line: 107, column: 10, text: 'id == pingId' },
]

const rulesOfFencePeerHandler: Rules<FencePeerHandlerConfig, FencePeerHandlerState> = {
  state: [
    { name: 'primary', shape: { kind: 'bool' }, durable: false },
    { name: 'connected', shape: { kind: 'bool' }, durable: false },
    { name: 'cluster', shape: { kind: 'option', of: ClusterShape }, durable: false },
    { name: 'peerIsMember', shape: { kind: 'bool' }, durable: false },
    { name: 'peerIsFenced', shape: { kind: 'bool' }, durable: false },
  ],
  fresh: freshOfFencePeerHandler,
  react: reactOfFencePeerHandler,
  draft: (before, write) => produce<FencePeerHandlerState, Open<FencePeerHandlerState>>(before, write),
}

export const FencePeerHandler: Machine<FencePeerHandlerConfig, FencePeerHandlerState, {
  hears: Regular | Synchronized | Reconfigured | Planned | Activated | Deactivated | LinkLost | RequestAnswered,
  emits: SubmitRequest | ChangeCib | WroteAlone,
  messages: never,
}> = {
  kind: 'machine',
  name: 'FencePeerHandler',
  module: 'cluster/models/drbd',
  hash: $hashes['cluster/models/drbd.FencePeerHandler'],
  imports: '93169c27d8118cd1',
  config: settingsOfFencePeerHandler.fields,
  phases: ['Idle', 'Pinging', 'Waiting', 'BanningMember', 'BanningLostNode', 'Done'],
  state: rulesOfFencePeerHandler.state,
  timers: [],
  receives: [],
  hears: [
    RegularShape,
    SynchronizedShape,
    ReconfiguredShape,
    PlannedShape,
    ActivatedShape,
    DeactivatedShape,
    LinkLostShape,
    RequestAnsweredShape,
  ],
  sends: [],
  emits: [SubmitRequestShape, ChangeCibShape, WroteAloneShape],
  sites: sitesOfFencePeerHandler,
  rules: rulesOfFencePeerHandler,
  configure: (self, given) => configure(settingsOfFencePeerHandler, self, given),
  initial: (context, kept) => firstState(rulesOfFencePeerHandler, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfFencePeerHandler, context, state, input, watch),
  quick: quickStep(rulesOfFencePeerHandler, copyOfFencePeerHandler),
}

export interface NoOutdatedPrimaryConfig {}

export interface NoOutdatedPrimaryState {
  readonly writers: SortedSet<NodeId>
  readonly armed: SortedSet<Named>
}

type NoOutdatedPrimaryGiven = Given<NoOutdatedPrimaryConfig>
type NoOutdatedPrimaryReading = Reading<NoOutdatedPrimaryConfig, NoOutdatedPrimaryState>
type NoOutdatedPrimaryWork = Work<NoOutdatedPrimaryConfig, NoOutdatedPrimaryState>

/** The state before `start`. */
function freshOfNoOutdatedPrimary(): NoOutdatedPrimaryState {
  return {
    writers: emptySet<NodeId>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfNoOutdatedPrimary(state: NoOutdatedPrimaryState): Open<NoOutdatedPrimaryState> {
  return {
    writers: state.writers,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfNoOutdatedPrimary(name: string): Reaction<NoOutdatedPrimaryWork> {
  return match<string, Reaction<NoOutdatedPrimaryWork>>(name)
    .with('start', () => () => {})
    .with('WroteAlone', () => (x, { at }) => onWroteAlone(x, at))
    .with('Activated', () => (x, { body, at }) => onActivatedOfNoOutdatedPrimary(x, body as Activated, at))
    .otherwise(() => ignoring('not handled here'))
}

function onWroteAlone(x: NoOutdatedPrimaryWork, node: NodeId): void {
  const { state } = x
  x.assert(0, 'current', subset(state.writers, setOf<NodeId>([node])))
  state.writers = x.wrote(1, setOf<NodeId>([node]))
}

function onActivatedOfNoOutdatedPrimary(x: NoOutdatedPrimaryWork, { role }: Activated, node: NodeId): void {
  const { state } = x
  x.assert(2, 'current', !role.promoted || subset(state.writers, setOf<NodeId>([node])))
}

const settingsOfNoOutdatedPrimary: Settings<NoOutdatedPrimaryConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfNoOutdatedPrimary: readonly Site[] = [
  /* 0 */ { kind: 'assert', file, line: 127, column: 21, text: 'writers subset { node }' },
  /* 1 */ { kind: 'assign', file, line: 128, column: 5, text: 'writers := { node }', field: 'writers' },
  /* 2 */ { kind: 'assert', file, line: 130, column: 48, text: 'not role.promoted or writers subset { node }' },
]

const rulesOfNoOutdatedPrimary: Rules<NoOutdatedPrimaryConfig, NoOutdatedPrimaryState> = {
  state: [
    { name: 'writers', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
  ],
  fresh: freshOfNoOutdatedPrimary,
  react: reactOfNoOutdatedPrimary,
  draft: (before, write) => produce<NoOutdatedPrimaryState, Open<NoOutdatedPrimaryState>>(before, write),
}

/** The copies do not resynchronise in these models, so after such a write only that node's copy is current. */
export const NoOutdatedPrimary: Machine<NoOutdatedPrimaryConfig, NoOutdatedPrimaryState> = {
  kind: 'monitor',
  name: 'NoOutdatedPrimary',
  module: 'cluster/models/drbd',
  hash: $hashes['cluster/models/drbd.NoOutdatedPrimary'],
  imports: '93169c27d8118cd1',
  config: settingsOfNoOutdatedPrimary.fields,
  phases: [],
  state: rulesOfNoOutdatedPrimary.state,
  timers: [],
  receives: [],
  hears: [WroteAloneShape, ActivatedShape],
  sends: [],
  emits: [],
  sites: sitesOfNoOutdatedPrimary,
  rules: rulesOfNoOutdatedPrimary,
  configure: (self, given) => configure(settingsOfNoOutdatedPrimary, self, given),
  initial: (context, kept) => firstState(rulesOfNoOutdatedPrimary, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfNoOutdatedPrimary, context, state, input, watch),
  quick: quickStep(rulesOfNoOutdatedPrimary, copyOfNoOutdatedPrimary),
}
