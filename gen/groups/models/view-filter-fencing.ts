// Written by `npm run gen` from spec/groups/models/view-filter-fencing.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../../src/core/machine.ts'
import { emptyMap, emptySet, has, put, size, subset, union, without } from '../../../src/core/ops.ts'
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
import { type SortedMap, type SortedSet, maker, setOf } from '../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../src/core/work.ts'
import { type Reset, ResetShape } from '../../groups/models/view-filter.ts'
import {
  type FencingDue,
  FencingDueShape,
  type NodesDown,
  NodesDownShape,
  type Published,
  PublishedShape,
  type Restarted,
  RestartedShape,
  type RingInstalled,
  RingInstalledShape,
} from '../../groups/view-filter-messages.ts'
import { $hashes } from '../../hashes.ts'
import { type Ring, RingShape } from '../../totem/types.ts'
import { type AuthorityChanged, AuthorityChangedShape } from '../../votequorum/messages.ts'

/** The virtual-synchrony filter on nodes with a CIB, whose controllers grant authority and fence at any time. */

const file = 'spec/groups/models/view-filter-fencing.mu'
const { valueAt } = partialOps(file)

const decision$ = maker<Named>('kind')
const device$ = maker<Named>('kind')
const Ring$ = maker<Ring>('rep', 'seq')
const FencingDue$ = maker<FencingDue>('kind', 'ring', 'nodes')
const AuthorityChanged$ = maker<AuthorityChanged>('kind', 'ring', 'mayAct')
const NodesDown$ = maker<NodesDown>('kind', 'nodes')
const Restarted$ = maker<Restarted>('kind', 'group')

export interface GovernorConfig {
  readonly all: SortedSet<NodeId>
}

export interface GovernorState {
  readonly current: Ring
  readonly absent: SortedSet<NodeId>
  readonly authorised: boolean
  readonly armed: SortedSet<Named>
}

type GovernorGiven = Given<GovernorConfig>
type GovernorReading = Reading<GovernorConfig, GovernorState>
type GovernorWork = Work<GovernorConfig, GovernorState>

const decision: Named = decision$({ kind: 'decision' })

const device: Named = device$({ kind: 'device' })

/** The state before `start`. */
function freshOfGovernor({ self }: GovernorGiven): GovernorState {
  return {
    current: Ring$({ rep: self, seq: 0 }),
    absent: emptySet<NodeId>(),
    authorised: false,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfGovernor(state: GovernorState): Open<GovernorState> {
  return {
    current: state.current,
    absent: state.absent,
    authorised: state.authorised,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfGovernor(name: string): Reaction<GovernorWork> {
  return match<string, Reaction<GovernorWork>>(name)
    .with('start', () => () => {})
    .with('RingInstalled', () => (x, { body }) => onRingInstalled(x, body as RingInstalled))
    .with('decision', () => x => onDecision(x))
    .with('device', () => x => onDevice(x))
    .with('Reset', () => x => onReset(x))
    .otherwise(() => ignoring('not handled here'))
}

function onRingInstalled(x: GovernorWork, { ring, members }: RingInstalled): void {
  const { config, state } = x
  state.current = x.wrote(0, ring)
  state.absent = x.wrote(1, without(config.all, members))
  state.authorised = x.wrote(2, false)
  x.cancel(device)
  x.cancel(decision)
  if (x.asked(3, size(state.absent) <= 1)) {
    x.arm(decision, 1000)
  }
  x.emit(FencingDue$({ kind: 'FencingDue', ring, nodes: state.absent }))
}

function onDecision(x: GovernorWork): void {
  const { state } = x
  state.authorised = x.wrote(4, true)
  if (x.asked(5, size(state.absent) !== 0)) {
    x.arm(device, 1000)
  }
  x.emit(AuthorityChanged$({ kind: 'AuthorityChanged', ring: state.current, mayAct: true }))
}

function onDevice(x: GovernorWork): void {
  const { state } = x
  x.emit(NodesDown$({ kind: 'NodesDown', nodes: state.absent }))
  state.absent = x.wrote(6, emptySet<NodeId>())
}

function onReset(x: GovernorWork): void {
  const { state } = x
  if (!x.asked(7, size(state.absent) === 1)) return x.refuse(7) // no view waits for a fencing
  x.emit(Restarted$({ kind: 'Restarted', group: '' }))
}

const settingsOfGovernor: Settings<GovernorConfig> = {
  fields: [
    { name: 'all', shape: { kind: 'set', of: { kind: 'node' } }, optional: false },
  ],
  defaults: {},
  requires: [],
}

const sitesOfGovernor: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 25, column: 5, text: 'current := ring', field: 'current' },
  /* 1 */ { kind: 'assign', file, line: 26, column: 5, text: 'absent := config.all - members', field: 'absent' },
  /* 2 */ { kind: 'assign', file, line: 27, column: 5, text: 'authorised := false', field: 'authorised' },
  /* 3 */ { kind: 'if', file, line: 30, column: 8, text: 'size(absent) <= 1' },
  /* 4 */ { kind: 'assign', file, line: 34, column: 5, text: 'authorised := true', field: 'authorised' },
  /* 5 */ { kind: 'if', file, line: 35, column: 8, text: 'absent != {}' },
  /* 6 */ { kind: 'assign', file, line: 40, column: 5, text: 'absent := {}', field: 'absent' },
  /* 7 */ { kind: 'when', file, line: 43, column: 10, text: 'size(absent) == 1', reason: 'no view waits for a fencing' },
]

const rulesOfGovernor: Rules<GovernorConfig, GovernorState> = {
  state: [
    { name: 'current', shape: RingShape, durable: false },
    { name: 'absent', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'authorised', shape: { kind: 'bool' }, durable: false },
  ],
  fresh: freshOfGovernor,
  react: reactOfGovernor,
  draft: (before, write) => produce<GovernorState, Open<GovernorState>>(before, write),
}

/**
 * Replaces the controller. On each ring it names the absent nodes. A majority gains authority, and then reports their fencing.
 */
export const Governor: Machine<GovernorConfig, GovernorState, {
  hears: RingInstalled | Reset,
  emits: FencingDue | AuthorityChanged | NodesDown | Restarted,
  messages: never,
}> = {
  kind: 'machine',
  name: 'Governor',
  module: 'groups/models/view-filter-fencing',
  hash: $hashes['groups/models/view-filter-fencing.Governor'],
  imports: 'ba1e7c50aa657b93',
  config: settingsOfGovernor.fields,
  phases: [],
  state: rulesOfGovernor.state,
  timers: [
    { kind: 'record', name: 'decision', tag: true, fields: [] },
    { kind: 'record', name: 'device', tag: true, fields: [] },
  ],
  receives: [],
  hears: [RingInstalledShape, ResetShape],
  sends: [],
  emits: [FencingDueShape, AuthorityChangedShape, NodesDownShape, RestartedShape],
  sites: sitesOfGovernor,
  rules: rulesOfGovernor,
  configure: (self, given) => configure(settingsOfGovernor, self, given),
  initial: (context, kept) => firstState(rulesOfGovernor, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfGovernor, context, state, input, watch),
  quick: quickStep(rulesOfGovernor, copyOfGovernor),
}

export interface FencedFirstConfig {}

export interface FencedFirstState {
  readonly authorised: SortedSet<NodeId>
  /** The nodes that have installed a view, and have not been fenced since. */
  readonly acting: SortedSet<NodeId>
  readonly ringOf: SortedMap<NodeId, SortedSet<NodeId>>
  readonly armed: SortedSet<Named>
}

type FencedFirstGiven = Given<FencedFirstConfig>
type FencedFirstReading = Reading<FencedFirstConfig, FencedFirstState>
type FencedFirstWork = Work<FencedFirstConfig, FencedFirstState>

/** The state before `start`. */
function freshOfFencedFirst(): FencedFirstState {
  return {
    authorised: emptySet<NodeId>(),
    acting: emptySet<NodeId>(),
    ringOf: emptyMap<NodeId, SortedSet<NodeId>>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfFencedFirst(state: FencedFirstState): Open<FencedFirstState> {
  return {
    authorised: state.authorised,
    acting: state.acting,
    ringOf: state.ringOf,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfFencedFirst(name: string): Reaction<FencedFirstWork> {
  return match<string, Reaction<FencedFirstWork>>(name)
    .with('start', () => () => {})
    .with('RingInstalled', () => (x, { body, at }) => onRingInstalledOfFencedFirst(x, body as RingInstalled, at))
    .with('AuthorityChanged', () => (x, { at }) => onAuthorityChanged(x, at))
    .with('NodesDown', () => (x, { body, at }) => onNodesDown(x, body as NodesDown, at))
    .with('Published', () => (x, { body, at }) => onPublished(x, body as Published, at))
    .otherwise(() => ignoring('not handled here'))
}

function onRingInstalledOfFencedFirst(x: FencedFirstWork, { members }: RingInstalled, node: NodeId): void {
  const { state } = x
  state.authorised = x.wrote(0, without(state.authorised, setOf<NodeId>([node])))
  state.ringOf = x.wrote(1, put(state.ringOf, node, members))
}

function onAuthorityChanged(x: FencedFirstWork, node: NodeId): void {
  const { state } = x
  state.authorised = x.wrote(2, union(state.authorised, setOf<NodeId>([node])))
}

function onNodesDown(x: FencedFirstWork, { nodes }: NodesDown, node: NodeId): void {
  const { state } = x
  state.acting = x.wrote(3, without(state.acting, nodes))
}

function onPublished(x: FencedFirstWork, { event }: Published, node: NodeId): void {
  const { state } = x
  if (!x.asked(4, event.kind === 'Installs')) return x.refuse(4) // no view is installed
  x.assert(5, 'withAuthority', has(state.authorised, node))
  x.assert(6, 'afterFencing', subset(state.acting, valueAt(state.ringOf, node, '65:40')))
  state.acting = x.wrote(7, union(state.acting, setOf<NodeId>([node])))
}

const settingsOfFencedFirst: Settings<FencedFirstConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfFencedFirst: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 57, column: 5, text: 'authorised := authorised - { node }', field: 'authorised' },
  /* 1 */ { kind: 'assign', file, line: 58, column: 5, text: 'ringOf[node] := members', field: 'ringOf' },
  /* 2 */ { kind: 'assign', file, line: 60, column: 33, text: 'authorised := authorised + { node }', field: 'authorised' },
  /* 3 */ { kind: 'assign', file, line: 61, column: 33, text: 'acting := acting - nodes', field: 'acting' },
  /* 4 */ { kind: 'when', file, line: 63, column: 10, text: 'event is Installs(_)', reason: 'no view is installed' },
  /* 5 */ { kind: 'assert', file, line: 64, column: 27, text: 'node in authorised' },
  /* 6 */ { kind: 'assert', file, line: 65, column: 26, text: 'acting subset ringOf[node]' },
  /* 7 */ { kind: 'assign', file, line: 66, column: 5, text: 'acting := acting + { node }', field: 'acting' },
]

const rulesOfFencedFirst: Rules<FencedFirstConfig, FencedFirstState> = {
  state: [
    { name: 'authorised', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'acting', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    {
      name: 'ringOf',
      shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'set', of: { kind: 'node' } } },
      durable: false,
    },
  ],
  fresh: freshOfFencedFirst,
  react: reactOfFencedFirst,
  draft: (before, write) => produce<FencedFirstState, Open<FencedFirstState>>(before, write),
}

/** A view needs authority on its ring, and no other process that may still be in an earlier view. */
export const FencedFirst: Machine<FencedFirstConfig, FencedFirstState> = {
  kind: 'monitor',
  name: 'FencedFirst',
  module: 'groups/models/view-filter-fencing',
  hash: $hashes['groups/models/view-filter-fencing.FencedFirst'],
  imports: 'ba1e7c50aa657b93',
  config: settingsOfFencedFirst.fields,
  phases: [],
  state: rulesOfFencedFirst.state,
  timers: [],
  receives: [],
  hears: [RingInstalledShape, AuthorityChangedShape, NodesDownShape, PublishedShape],
  sends: [],
  emits: [],
  sites: sitesOfFencedFirst,
  rules: rulesOfFencedFirst,
  configure: (self, given) => configure(settingsOfFencedFirst, self, given),
  initial: (context, kept) => firstState(rulesOfFencedFirst, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfFencedFirst, context, state, input, watch),
  quick: quickStep(rulesOfFencedFirst, copyOfFencedFirst),
}
