// Written by `npm run gen` from spec/votequorum/models/invariants.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../../src/core/machine.ts'
import { dropKeys, emptyMap, emptySet, get, has, meets, put, size, union, without } from '../../../src/core/ops.ts'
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
import { type SortedMap, type SortedSet, setOf } from '../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../src/core/work.ts'
import { $hashes } from '../../hashes.ts'
import {
  type NodeListChanged,
  NodeListChangedShape,
  type QuorumChanged,
  QuorumChangedShape,
} from '../../votequorum/messages.ts'

/**
 * The invariants of votequorum, and the options under which they hold.
 *
 * - VQ1 `oneQuorate`: at most one partition is quorate. This needs a plain majority or wait_for_all, equal expected votes on all
 * nodes, and no more live votes than expected.
 * - VQ2 `agreed`: the members of a partition agree on quorum.
 * - VQ3 `neverFalls`: the votes needed for quorum fall only for a documented cause.
 * - VQ4 `quiet`: a node that waits for all is not quorate.
 * - VQ5 `enough`: a quorate node has the votes, a tie-breaker or a master (`byMaster` in votequorum/models/options).
 * - VQ6 `covers`: the expected votes are at least the votes present.
 * - VQ7 `onlyNews`: no change is announced between the installation of a ring and its activation.
 * - VQ8 `onlyMembers`: only the votes of members count.
 * - VQ9 `castOnThisRing`: a device's vote counts only on the ring that it polled on (in votequorum/models/options).
 * - VQ10 `continuous`: consecutive quorate views share a member.
 * - VQ11 `decidedOnItsRing`: no ring is reported with the quorum of its predecessor.
 */

const file = 'spec/votequorum/models/invariants.mu'

export interface SteadyConfig {}

export interface SteadyState {
  readonly last: SortedMap<NodeId, number>
  readonly armed: SortedSet<Named>
}

type SteadyGiven = Given<SteadyConfig>
type SteadyReading = Reading<SteadyConfig, SteadyState>
type SteadyWork = Work<SteadyConfig, SteadyState>

/** The state before `start`. */
function freshOfSteady(): SteadyState {
  return {
    last: emptyMap<NodeId, number>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfSteady(state: SteadyState): Open<SteadyState> {
  return {
    last: state.last,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfSteady(name: string): Reaction<SteadyWork> {
  return match<string, Reaction<SteadyWork>>(name)
    .with('start', () => () => {})
    .with('QuorumChanged', () => (x, { body, at }) => onQuorumChanged(x, body as QuorumChanged, at))
    .with('crash', () => (x, { at }) => onCrash(x, at))
    .otherwise(() => ignoring('not handled here'))
}

function onQuorumChanged(x: SteadyWork, { quorum }: QuorumChanged, node: NodeId): void {
  const { state } = x
  x.assert(0, 'neverFalls', (get(state.last, node) ?? 0) <= quorum)
  state.last = x.wrote(1, put(state.last, node, quorum))
}

function onCrash(x: SteadyWork, node: NodeId): void {
  const { state } = x
  state.last = x.wrote(2, dropKeys(state.last, setOf<NodeId>([node])))
}

const settingsOfSteady: Settings<SteadyConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfSteady: readonly Site[] = [
  /* 0 */ { kind: 'assert', file, line: 30, column: 24, text: 'get(last, node) ?? 0 <= quorum' },
  /* 1 */ { kind: 'assign', file, line: 31, column: 5, text: 'last[node] := quorum', field: 'last' },
  /* 2 */ { kind: 'assign', file, line: 33, column: 22, text: 'last := last - { node }', field: 'last' },
]

const rulesOfSteady: Rules<SteadyConfig, SteadyState> = {
  state: [
    { name: 'last', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'int' } }, durable: false },
  ],
  fresh: freshOfSteady,
  react: reactOfSteady,
  draft: (before, write) => produce<SteadyState, Open<SteadyState>>(before, write),
}

/** VQ3 */
export const Steady: Machine<SteadyConfig, SteadyState> = {
  kind: 'monitor',
  name: 'Steady',
  module: 'votequorum/models/invariants',
  hash: $hashes['votequorum/models/invariants.Steady'],
  imports: '32f53955c7ee1998',
  config: settingsOfSteady.fields,
  phases: [],
  state: rulesOfSteady.state,
  timers: [],
  receives: [],
  hears: [QuorumChangedShape, { kind: 'record', name: 'crash', tag: true, fields: [] }],
  sends: [],
  emits: [],
  sites: sitesOfSteady,
  rules: rulesOfSteady,
  configure: (self, given) => configure(settingsOfSteady, self, given),
  initial: (context, kept) => firstState(rulesOfSteady, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfSteady, context, state, input, watch),
  quick: quickStep(rulesOfSteady, copyOfSteady),
}

export interface AnnouncedConfig {}

export interface AnnouncedState {
  readonly syncing: SortedSet<NodeId>
  readonly last: SortedMap<NodeId, boolean>
  readonly armed: SortedSet<Named>
}

type AnnouncedGiven = Given<AnnouncedConfig>
type AnnouncedReading = Reading<AnnouncedConfig, AnnouncedState>
type AnnouncedWork = Work<AnnouncedConfig, AnnouncedState>

/** The state before `start`. */
function freshOfAnnounced(): AnnouncedState {
  return {
    syncing: emptySet<NodeId>(),
    last: emptyMap<NodeId, boolean>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfAnnounced(state: AnnouncedState): Open<AnnouncedState> {
  return {
    syncing: state.syncing,
    last: state.last,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfAnnounced(name: string): Reaction<AnnouncedWork> {
  return match<string, Reaction<AnnouncedWork>>(name)
    .with('start', () => () => {})
    .with('NodeListChanged', () => (x, { at }) => onNodeListChanged(x, at))
    .with('QuorumChanged', () => (x, { body, at }) => onQuorumChangedOfAnnounced(x, body as QuorumChanged, at))
    .with('crash', () => (x, { at }) => onCrashOfAnnounced(x, at))
    .otherwise(() => ignoring('not handled here'))
}

function onNodeListChanged(x: AnnouncedWork, node: NodeId): void {
  const { state } = x
  state.syncing = x.wrote(0, union(state.syncing, setOf<NodeId>([node])))
}

function onQuorumChangedOfAnnounced(x: AnnouncedWork, { quorate }: QuorumChanged, node: NodeId): void {
  const { state } = x
  x.assert(1, 'onlyNews', has(state.syncing, node) || get(state.last, node) !== quorate)
  state.syncing = x.wrote(2, without(state.syncing, setOf<NodeId>([node])))
  state.last = x.wrote(3, put(state.last, node, quorate))
}

function onCrashOfAnnounced(x: AnnouncedWork, node: NodeId): void {
  const { state } = x
  state.syncing = x.wrote(4, without(state.syncing, setOf<NodeId>([node])))
  state.last = x.wrote(5, dropKeys(state.last, setOf<NodeId>([node])))
}

const settingsOfAnnounced: Settings<AnnouncedConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfAnnounced: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 42, column: 32, text: 'syncing := syncing + { node }', field: 'syncing' },
  /* 1 */ { kind: 'assert', file, line: 44, column: 22, text: 'node in syncing or get(last, node) != Some(quorate)' },
  /* 2 */ { kind: 'assign', file, line: 45, column: 5, text: 'syncing := syncing - { node }', field: 'syncing' },
  /* 3 */ { kind: 'assign', file, line: 46, column: 5, text: 'last[node] := quorate', field: 'last' },
  /* 4 */ { kind: 'assign', file, line: 49, column: 5, text: 'syncing := syncing - { node }', field: 'syncing' },
  /* 5 */ { kind: 'assign', file, line: 50, column: 5, text: 'last := last - { node }', field: 'last' },
]

const rulesOfAnnounced: Rules<AnnouncedConfig, AnnouncedState> = {
  state: [
    { name: 'syncing', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'last', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'bool' } }, durable: false },
  ],
  fresh: freshOfAnnounced,
  react: reactOfAnnounced,
  draft: (before, write) => produce<AnnouncedState, Open<AnnouncedState>>(before, write),
}

/** VQ7: a node announces its quorum state once when a ring is activated, and afterwards only when it changes. */
export const Announced: Machine<AnnouncedConfig, AnnouncedState> = {
  kind: 'monitor',
  name: 'Announced',
  module: 'votequorum/models/invariants',
  hash: $hashes['votequorum/models/invariants.Announced'],
  imports: '32f53955c7ee1998',
  config: settingsOfAnnounced.fields,
  phases: [],
  state: rulesOfAnnounced.state,
  timers: [],
  receives: [],
  hears: [NodeListChangedShape, QuorumChangedShape, { kind: 'record', name: 'crash', tag: true, fields: [] }],
  sends: [],
  emits: [],
  sites: sitesOfAnnounced,
  rules: rulesOfAnnounced,
  configure: (self, given) => configure(settingsOfAnnounced, self, given),
  initial: (context, kept) => firstState(rulesOfAnnounced, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfAnnounced, context, state, input, watch),
  quick: quickStep(rulesOfAnnounced, copyOfAnnounced),
}

export interface ContinuityConfig {}

export interface ContinuityState {
  readonly last: SortedSet<NodeId>
  readonly armed: SortedSet<Named>
}

type ContinuityGiven = Given<ContinuityConfig>
type ContinuityReading = Reading<ContinuityConfig, ContinuityState>
type ContinuityWork = Work<ContinuityConfig, ContinuityState>

/** The state before `start`. */
function freshOfContinuity(): ContinuityState {
  return {
    last: emptySet<NodeId>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfContinuity(state: ContinuityState): Open<ContinuityState> {
  return {
    last: state.last,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfContinuity(name: string): Reaction<ContinuityWork> {
  return match<string, Reaction<ContinuityWork>>(name)
    .with('start', () => () => {})
    .with('QuorumChanged', () => (x, { body, at }) => onQuorumChangedOfContinuity(x, body as QuorumChanged, at))
    .otherwise(() => ignoring('not handled here'))
}

function onQuorumChangedOfContinuity(x: ContinuityWork, { quorate, members }: QuorumChanged, node: NodeId): void {
  const { state } = x
  if (x.asked(0, quorate)) {
    x.assert(1, 'continuous', size(state.last) === 0 || meets(state.last, members))
    state.last = x.wrote(2, members)
  }
}

const settingsOfContinuity: Settings<ContinuityConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfContinuity: readonly Site[] = [
  /* 0 */ { kind: 'if', file, line: 60, column: 8, text: 'quorate' },
  /* 1 */ { kind: 'assert', file, line: 61, column: 26, text: 'last == {} or last meets members' },
  /* 2 */ { kind: 'assign', file, line: 62, column: 7, text: 'last := members', field: 'last' },
]

const rulesOfContinuity: Rules<ContinuityConfig, ContinuityState> = {
  state: [
    { name: 'last', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
  ],
  fresh: freshOfContinuity,
  react: reactOfContinuity,
  draft: (before, write) => produce<ContinuityState, Open<ContinuityState>>(before, write),
}

/** VQ10 */
export const Continuity: Machine<ContinuityConfig, ContinuityState> = {
  kind: 'monitor',
  name: 'Continuity',
  module: 'votequorum/models/invariants',
  hash: $hashes['votequorum/models/invariants.Continuity'],
  imports: '32f53955c7ee1998',
  config: settingsOfContinuity.fields,
  phases: [],
  state: rulesOfContinuity.state,
  timers: [],
  receives: [],
  hears: [QuorumChangedShape],
  sends: [],
  emits: [],
  sites: sitesOfContinuity,
  rules: rulesOfContinuity,
  configure: (self, given) => configure(settingsOfContinuity, self, given),
  initial: (context, kept) => firstState(rulesOfContinuity, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfContinuity, context, state, input, watch),
  quick: quickStep(rulesOfContinuity, copyOfContinuity),
}
