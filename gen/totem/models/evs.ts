// Written by `npm run gen` from spec/totem/models/evs.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../../src/core/machine.ts'
import { concat, dropKeys, emptyMap, emptySet, get, keepPairs, keysOf, put, union } from '../../../src/core/ops.ts'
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
import { List, type Rec, type SortedMap, type SortedSet, same, setOf } from '../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../src/core/work.ts'
import { $hashes } from '../../hashes.ts'
import { type GatherEntered, GatherEnteredShape } from '../../totem/evs/messages.ts'
import { type Unrecorded, UnrecordedShape } from '../../totem/recording.ts'
import { type Installed, InstalledShape, type Ring, RingShape } from '../../totem/types.ts'

/** The membership protocol over a network that loses, delays and cuts. */

const file = 'spec/totem/models/evs.mu'
const { max } = partialOps(file)

/** From `muster conform`: the node starts without its persistent state, or with an older copy of it. */
export type StateLost = Rec & { readonly kind: 'StateLost' }

/**
 * From `muster conform`: the node may have started without the last changes of its state, which it was still saving.
 */
export type SaveLost = Rec & { readonly kind: 'SaveLost' }

export const StateLostShape: RecordShape = { kind: 'record', name: 'StateLost', tag: true, fields: [] }

export const SaveLostShape: RecordShape = { kind: 'record', name: 'SaveLost', tag: true, fields: [] }

export interface RingIdsConfig {}

export interface RingIdsState {
  readonly members: SortedMap<Ring, SortedSet<NodeId>>
  readonly last: SortedMap<NodeId, number>
  readonly armed: SortedSet<Named>
}

type RingIdsGiven = Given<RingIdsConfig>
type RingIdsReading = Reading<RingIdsConfig, RingIdsState>
type RingIdsWork = Work<RingIdsConfig, RingIdsState>

/** The state before `start`. */
function freshOfRingIds(): RingIdsState {
  return {
    members: emptyMap<Ring, SortedSet<NodeId>>(),
    last: emptyMap<NodeId, number>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfRingIds(state: RingIdsState): Open<RingIdsState> {
  return {
    members: state.members,
    last: state.last,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfRingIds(name: string): Reaction<RingIdsWork> {
  return match<string, Reaction<RingIdsWork>>(name)
    .with('start', () => () => {})
    .with('Installed', () => (x, { body, at }) => onInstalled(x, body as Installed, at))
    .with('StateLost', () => (x, { at }) => onStateLost(x, at))
    .with('SaveLost', () => (x, { at }) => onSaveLost(x, at))
    .with('Unrecorded', () => (x, { at }) => onUnrecorded(x, at))
    .otherwise(() => ignoring('not handled here'))
}

function onInstalled(x: RingIdsWork, { ring, members: installed }: Installed, node: NodeId): void {
  const { state } = x
  x.assert(0, 'sameMembers', same(get(state.members, ring) ?? installed, installed))
  x.assert(1, 'rises', (get(state.last, node) ?? 0) < ring.seq)
  state.members = x.wrote(2, put(state.members, ring, installed))
  state.last = x.wrote(3, put(state.last, node, ring.seq))
}

/** Both properties depend on the stored ring sequence number. */
function onStateLost(x: RingIdsWork, node: NodeId): void {
  const { state } = x
  state.last = x.wrote(4, dropKeys(state.last, setOf<NodeId>([node])))
  state.members = x.wrote(5, keepPairs(state.members, (ring, nodes) => ring.rep !== node))
}

/** Only the representative of a ring waits until its number is on disk (see `totem/evs/reservation`). */
function onSaveLost(x: RingIdsWork, node: NodeId): void {
  const { state } = x
  const created = new List<number>(keysOf(state.members).items.filter(ring => ring.rep === node).map(ring => ring.seq))
  state.last = x.wrote(
    6,
    put(state.last, node, Math.min(get(state.last, node) ?? 0, max(concat(List.of<number>(0), created), '33:45'))),
  )
}

function onUnrecorded(x: RingIdsWork, node: NodeId): void {
  x.ignore('both properties hold of any selection of rings')
}

const settingsOfRingIds: Settings<RingIdsConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfRingIds: readonly Site[] = [
  /* 0 */ { kind: 'assert', file, line: 20, column: 25, text: 'get(members, ring) ?? installed == installed' },
  /* 1 */ { kind: 'assert', file, line: 21, column: 19, text: 'get(last, node) ?? 0 < ring.seq' },
  /* 2 */ { kind: 'assign', file, line: 22, column: 5, text: 'members[ring] := installed', field: 'members' },
  /* 3 */ { kind: 'assign', file, line: 23, column: 5, text: 'last[node] := ring.seq', field: 'last' },
  /* 4 */ { kind: 'assign', file, line: 27, column: 5, text: 'last := last - { node }', field: 'last' },
  /* 5 */ { kind: 'assign', file, line: 28, column: 5, text: 'members := { ring: nodes for ring, nodes in members where ring.rep != node }', field: 'members' },
  /* 6 */ { kind: 'assign', file, line: 33, column: 5, text: 'last[node] := min(get(last, node) ?? 0, max([0] + created))', field: 'last' },
]

const rulesOfRingIds: Rules<RingIdsConfig, RingIdsState> = {
  state: [
    {
      name: 'members',
      shape: { kind: 'map', key: RingShape, of: { kind: 'set', of: { kind: 'node' } } },
      durable: false,
    },
    { name: 'last', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'int' } }, durable: false },
  ],
  fresh: freshOfRingIds,
  react: reactOfRingIds,
  draft: (before, write) => produce<RingIdsState, Open<RingIdsState>>(before, write),
}

/**
 * A ring id is created once and has one set of members. A node's ring sequence numbers rise, even across crashes.
 */
export const RingIds: Machine<RingIdsConfig, RingIdsState> = {
  kind: 'monitor',
  name: 'RingIds',
  module: 'totem/models/evs',
  hash: $hashes['totem/models/evs.RingIds'],
  config: settingsOfRingIds.fields,
  phases: [],
  state: rulesOfRingIds.state,
  timers: [],
  receives: [],
  hears: [InstalledShape, StateLostShape, SaveLostShape, UnrecordedShape],
  sends: [],
  emits: [],
  sites: sitesOfRingIds,
  rules: rulesOfRingIds,
  configure: (self, given) => configure(settingsOfRingIds, self, given),
  initial: (context, kept) => firstState(rulesOfRingIds, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfRingIds, context, state, input, watch),
  quick: quickStep(rulesOfRingIds, copyOfRingIds),
}

export interface KeptConfig {}

export interface KeptState {
  readonly all: SortedSet<NodeId>
  readonly rings: SortedMap<NodeId, Ring>
  readonly members: SortedMap<NodeId, SortedSet<NodeId>>
  readonly armed: SortedSet<Named>
}

type KeptGiven = Given<KeptConfig>
type KeptReading = Reading<KeptConfig, KeptState>
type KeptWork = Work<KeptConfig, KeptState>

/** The state before `start`. */
function freshOfKept(): KeptState {
  return {
    all: emptySet<NodeId>(),
    rings: emptyMap<NodeId, Ring>(),
    members: emptyMap<NodeId, SortedSet<NodeId>>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfKept(state: KeptState): Open<KeptState> {
  return {
    all: state.all,
    rings: state.rings,
    members: state.members,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfKept(name: string): Reaction<KeptWork> {
  return match<string, Reaction<KeptWork>>(name)
    .with('start', () => () => {})
    .with('Installed', () => (x, { body, at }) => onInstalledOfKept(x, body as Installed, at))
    .with('GatherEntered', () => (x, { body, at }) => onGatherEntered(x, body as GatherEntered, at))
    .with('crash', () => (x, { at }) => onCrash(x, at))
    .otherwise(() => ignoring('not handled here'))
}

function onInstalledOfKept(x: KeptWork, { ring, members: installed }: Installed, node: NodeId): void {
  const { state } = x
  state.rings = x.wrote(2, put(state.rings, node, ring))
  state.members = x.wrote(3, put(state.members, node, installed))
}

function onGatherEntered(x: KeptWork, { cause }: GatherEntered, node: NodeId): void {
  const { state } = x
  state.all = x.wrote(4, union(state.all, setOf<NodeId>([node])))
  const joined = cause === 'JoinInOperational' || cause === 'MergeDuringJoin'
  x.assert(
    5,
    'kept',
    !(joined &&
      state.all.items.every(
        n => same(get(state.members, n), state.all) && same(get(state.rings, n), get(state.rings, node))
      )),
  )
  forget(x, node)
}

function onCrash(x: KeptWork, node: NodeId): void {
  forget(x, node)
}

function forget(x: KeptWork, node: NodeId): void {
  const { state } = x
  state.rings = x.wrote(0, dropKeys(state.rings, setOf<NodeId>([node])))
  state.members = x.wrote(1, dropKeys(state.members, setOf<NodeId>([node])))
}

const settingsOfKept: Settings<KeptConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfKept: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 114, column: 5, text: 'rings := rings - { node }', field: 'rings' },
  /* 1 */ { kind: 'assign', file, line: 115, column: 5, text: 'members := members - { node }', field: 'members' },
  /* 2 */ { kind: 'assign', file, line: 103, column: 5, text: 'rings[node] := ring', field: 'rings' },
  /* 3 */ { kind: 'assign', file, line: 104, column: 5, text: 'members[node] := installed', field: 'members' },
  /* 4 */ { kind: 'assign', file, line: 107, column: 5, text: 'all := all + { node }', field: 'all' },
  /* 5 */ { kind: 'assert', file, line: 109, column: 18, text: 'not (joined and forall n in all: get(members, n) == Some(all) and get(rings, n) == get(rings, node))' },
]

const rulesOfKept: Rules<KeptConfig, KeptState> = {
  state: [
    { name: 'all', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'rings', shape: { kind: 'map', key: { kind: 'node' }, of: RingShape }, durable: false },
    {
      name: 'members',
      shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'set', of: { kind: 'node' } } },
      durable: false,
    },
  ],
  fresh: freshOfKept,
  react: reactOfKept,
  draft: (before, write) => produce<KeptState, Open<KeptState>>(before, write),
}

/** Once all nodes have installed the same ring, no join makes one leave it, since any such join is stale. */
export const Kept: Machine<KeptConfig, KeptState> = {
  kind: 'monitor',
  name: 'Kept',
  module: 'totem/models/evs',
  hash: $hashes['totem/models/evs.Kept'],
  config: settingsOfKept.fields,
  phases: [],
  state: rulesOfKept.state,
  timers: [],
  receives: [],
  hears: [InstalledShape, GatherEnteredShape, { kind: 'record', name: 'crash', tag: true, fields: [] }],
  sends: [],
  emits: [],
  sites: sitesOfKept,
  rules: rulesOfKept,
  configure: (self, given) => configure(settingsOfKept, self, given),
  initial: (context, kept) => firstState(rulesOfKept, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfKept, context, state, input, watch),
  quick: quickStep(rulesOfKept, copyOfKept),
}
