// Written by `npm run gen` from spec/cluster/nodelist.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../src/core/machine.ts'
import {
  alter,
  dropKeys,
  emptyMap,
  emptySet,
  get,
  has,
  intersect,
  keysOf,
  mapValues,
  meets,
  merge,
  only,
  pairs,
  put,
  size,
  subset,
  toSet,
  union,
  valuesOf,
  without,
} from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import { quickStep } from '../../src/core/quick.ts'
import {
  type Reaction,
  type Rules,
  type Settings,
  configure,
  firstState,
  ignoring,
  takeStep,
} from '../../src/core/reduce.ts'
import type { EnumShape, RecordShape } from '../../src/core/shape.ts'
import { type Rec, type SortedMap, type SortedSet, maker, mapOf, same, setOf } from '../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../src/core/work.ts'
import { $hashes } from '../hashes.ts'
import { type NodeEntry, NodeEntryShape } from '../policy/cib.ts'
import { type Regular, RegularShape, type Ring, RingShape, type SyncDone, SyncDoneShape } from '../totem/types.ts'

/**
 * Keeps the CIB's node list equal to the nodelist of corosync.conf, if that file sets `dynamic: 1`.
 *
 * Each node reads its own file, and multicasts the contents (`ShareNodelist`) on each new ring and after each reload. All members then
 * make the same decision at the same point of the total order (`AmendNodes`). No node acts for the others, so a crash cannot leave a
 * change half done. A node is added when it is listed and has joined the ring. It is removed when a reload has delisted it and it is
 * known to run no resources, and never merely because it is down. A cluster's first CIB has all nodes that are listed then (see
 * `cluster/replication/introductions`).
 *
 * `NodelistEdits` and `NodelistRestarts` (cluster/models/nodelist) check the conditions for adding (`listedAndSeen`) and removing a
 * node (`onlyByDelisting`, `offlineAndClean`), and that all members decide alike (`decideAlike`).
 */

const file = 'spec/cluster/nodelist.mu'
const { valueAt } = partialOps(file)

/**
 * The nodelist of one corosync.conf. `version` is `totem.config_version`. `ids` is empty if the file has no nodelist.
 */
export type Listing = Rec & { readonly dynamic: boolean; readonly version: number; readonly ids: SortedSet<NodeId> }

/**
 * A member's multicast report. `delisted` holds the nodes that a reload has removed from its list since its daemon started. `entry` is
 * the member's own node entry for the CIB.
 */
export type Snapshot = Rec & {
  readonly ring: Ring
  readonly listing: Listing
  readonly delisted: SortedSet<NodeId>
  readonly entry: NodeEntry | null
}

/**
 * The CIB's view of the nodes. `names` maps their ids to their names. `gone` holds the absent nodes that are known to run no
 * resources. `active` holds the nodes that were seen and may run some, even unmanaged ones. `started`: the startup wait is over.
 * `awake` is as in `cluster/authority`, and a ring with rivals does not count as `quorate`.
 */
export type Roster = Rec & {
  readonly quorate: boolean
  readonly started: boolean
  readonly names: SortedMap<NodeId, string>
  readonly gone: SortedSet<NodeId>
  readonly active: SortedSet<NodeId>
  readonly awake: SortedSet<NodeId>
}

/**
 * The reason why a node cannot be added to the CIB or removed from it yet. `Mismatch`: the members' files disagree about it.
 * `Unlisted`, `NameTaken`: it has joined, but is not listed or has another node's name. `StillOnline`, `Unclean`: it is delisted, but is
 * a member or may run resources. `NotDynamic`: it is a member that has not reported a file with `dynamic: 1`.
 */
export type Obstacle = 'Mismatch' | 'Unlisted' | 'NameTaken' | 'StillOnline' | 'Unclean' | 'NotDynamic'

/** From the runtime: corosync.conf was reloaded. */
export type Relisted = Rec & { readonly kind: 'Relisted'; readonly listing: Listing; readonly succeeded: boolean }

/** Multicasts a snapshot in the ring's total order. `NodelistShared` delivers it. */
export type ShareNodelist = Rec & { readonly kind: 'ShareNodelist'; readonly snapshot: Snapshot }

export type NodelistShared = Rec & {
  readonly kind: 'NodelistShared'
  readonly snapshot: Snapshot
  readonly from: NodeId
}

/**
 * From the controller, after each event that may have changed the roster. `AmendNodes` asks replication to add and remove nodes.
 */
export type RosterChanged = Rec & { readonly kind: 'RosterIs'; readonly roster: Roster }

export type AmendNodes = Rec & {
  readonly kind: 'Amend'
  readonly added: SortedMap<NodeId, NodeEntry>
  readonly removed: SortedSet<NodeId>
}

/** To the runtime: exchange datagrams with these nodes from now on. */
export type PeersChanged = Rec & { readonly kind: 'PeersAre'; readonly peers: SortedSet<NodeId> }

/** Reports an obstacle to the operator, once each time that it arises. */
export type Deferred = Rec & { readonly kind: 'Deferred'; readonly node: NodeId; readonly obstacle: Obstacle }

/** Why a nodelist must not follow another one. `Unjoined` names an added node that is not in the CIB yet. */
export type UnsafeStep =
  | Rec & { readonly kind: 'SeveralNodes' }
  | Rec & { readonly kind: 'Unjoined'; readonly nodes: SortedSet<NodeId> }

export const ListingShape: RecordShape = {
  kind: 'record',
  name: 'Listing',
  tag: false,
  fields: [
    { name: 'dynamic', shape: { kind: 'bool' } },
    { name: 'version', shape: { kind: 'int' } },
    { name: 'ids', shape: { kind: 'set', of: { kind: 'node' } } },
  ],
}

export const SnapshotShape: RecordShape = {
  kind: 'record',
  name: 'Snapshot',
  tag: false,
  fields: [
    { name: 'ring', shape: RingShape },
    { name: 'listing', shape: ListingShape },
    { name: 'delisted', shape: { kind: 'set', of: { kind: 'node' } } },
    { name: 'entry', shape: { kind: 'option', of: NodeEntryShape } },
  ],
}

export const RosterShape: RecordShape = {
  kind: 'record',
  name: 'Roster',
  tag: false,
  fields: [
    { name: 'quorate', shape: { kind: 'bool' } },
    { name: 'started', shape: { kind: 'bool' } },
    { name: 'names', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'text' } } },
    { name: 'gone', shape: { kind: 'set', of: { kind: 'node' } } },
    { name: 'active', shape: { kind: 'set', of: { kind: 'node' } } },
    { name: 'awake', shape: { kind: 'set', of: { kind: 'node' } } },
  ],
}

export const ObstacleShape: EnumShape = {
  kind: 'enum',
  name: 'Obstacle',
  cases: [
    { name: 'Mismatch', fields: [] },
    { name: 'Unlisted', fields: [] },
    { name: 'NameTaken', fields: [] },
    { name: 'StillOnline', fields: [] },
    { name: 'Unclean', fields: [] },
    { name: 'NotDynamic', fields: [] },
  ],
}

export const RelistedShape: RecordShape = {
  kind: 'record',
  name: 'Relisted',
  tag: true,
  fields: [{ name: 'listing', shape: ListingShape }, { name: 'succeeded', shape: { kind: 'bool' } }],
}

export const ShareNodelistShape: RecordShape = {
  kind: 'record',
  name: 'ShareNodelist',
  tag: true,
  fields: [{ name: 'snapshot', shape: SnapshotShape }],
}

export const NodelistSharedShape: RecordShape = {
  kind: 'record',
  name: 'NodelistShared',
  tag: true,
  fields: [{ name: 'snapshot', shape: SnapshotShape }, { name: 'from', shape: { kind: 'node' } }],
}

export const RosterChangedShape: RecordShape = {
  kind: 'record',
  name: 'RosterIs',
  source: 'RosterChanged',
  tag: true,
  fields: [{ name: 'roster', shape: RosterShape }],
}

export const AmendNodesShape: RecordShape = {
  kind: 'record',
  name: 'Amend',
  source: 'AmendNodes',
  tag: true,
  fields: [
    { name: 'added', shape: { kind: 'map', key: { kind: 'node' }, of: NodeEntryShape } },
    { name: 'removed', shape: { kind: 'set', of: { kind: 'node' } } },
  ],
}

export const PeersChangedShape: RecordShape = {
  kind: 'record',
  name: 'PeersAre',
  source: 'PeersChanged',
  tag: true,
  fields: [{ name: 'peers', shape: { kind: 'set', of: { kind: 'node' } } }],
}

export const DeferredShape: RecordShape = {
  kind: 'record',
  name: 'Deferred',
  tag: true,
  fields: [{ name: 'node', shape: { kind: 'node' } }, { name: 'obstacle', shape: ObstacleShape }],
}

export const UnsafeStepShape: EnumShape = {
  kind: 'enum',
  name: 'UnsafeStep',
  cases: [
    { name: 'SeveralNodes', fields: [] },
    { name: 'Unjoined', fields: [{ name: 'nodes', shape: { kind: 'set', of: { kind: 'node' } } }] },
  ],
}

const SeveralNodes$ = maker<UnsafeStep>('kind')
const Unjoined$ = maker<UnsafeStep>('kind', 'nodes')
const Ring$ = maker<Ring>('rep', 'seq')
const Snapshot$ = maker<Snapshot>('ring', 'listing', 'delisted', 'entry')
const ShareNodelist$ = maker<ShareNodelist>('kind', 'snapshot')
const PeersChanged$ = maker<PeersChanged>('kind', 'peers')
const AmendNodes$ = maker<AmendNodes>('kind', 'added', 'removed')
const Deferred$ = maker<Deferred>('kind', 'node', 'obstacle')
const Listing$ = maker<Listing>('dynamic', 'version', 'ids')

/**
 * Checks that a nodelist changes one step at a time, so that each majority of the new list meets each majority of the old one. A node
 * that has never `joined` has no CIB, and must not take the place of one that has. A single node may add two at once.
 */
export function unsafeStep(
  before2: SortedSet<NodeId>,
  now: SortedSet<NodeId>,
  joined: SortedSet<NodeId>,
): UnsafeStep | null {
  const removed = without(before2, now)
  const most: number = size(before2) === 1 && size(removed) === 0 ? 2 : 1
  if (size(removed) + size(without(now, before2)) > most) {
    return SeveralNodes$({ kind: 'SeveralNodes' })
  }
  return meets(removed, joined) && !subset(now, joined)
    ? Unjoined$({ kind: 'Unjoined', nodes: without(now, joined) })
    : null
}

export interface NodelistConfig {
  readonly listing: Listing
  readonly entry: NodeEntry | null
}

export interface NodelistState {
  readonly listing: Listing
  readonly delisted: SortedSet<NodeId>
  readonly reached: SortedSet<NodeId>
  readonly installed: Ring
  readonly joined: SortedSet<NodeId>
  readonly snapshots: SortedMap<NodeId, Snapshot>
  /** The latest roster, or `None` until the controller acts on this ring. */
  readonly roster: Roster | null
  readonly obstacles: SortedMap<NodeId, Obstacle>
  readonly armed: SortedSet<Named>
}

type NodelistGiven = Given<NodelistConfig>
type NodelistReading = Reading<NodelistConfig, NodelistState>
type NodelistWork = Work<NodelistConfig, NodelistState>

/** The state before `start`. */
function fresh({ config, self }: NodelistGiven): NodelistState {
  return {
    listing: config.listing,
    delisted: emptySet<NodeId>(),
    reached: config.listing.ids,
    installed: Ring$({ rep: self, seq: 0 }),
    joined: emptySet<NodeId>(),
    snapshots: emptyMap<NodeId, Snapshot>(),
    roster: null,
    obstacles: emptyMap<NodeId, Obstacle>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: NodelistState): Open<NodelistState> {
  return {
    listing: state.listing,
    delisted: state.delisted,
    reached: state.reached,
    installed: state.installed,
    joined: state.joined,
    snapshots: state.snapshots,
    roster: state.roster,
    obstacles: state.obstacles,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<NodelistWork> {
  return match<string, Reaction<NodelistWork>>(name)
    .with('start', () => () => {})
    .with('Regular', () => (x, { body }) => onRegular(x, body as Regular))
    .with('SyncDone', () => (x, { body }) => onSyncDone(x, body as SyncDone))
    .with('Relisted', () => (x, { body }) => onRelisted(x, body as Relisted))
    .with('NodelistShared', () => (x, { body }) => onNodelistShared(x, body as NodelistShared))
    .with('RosterIs', () => (x, { body }) => onRosterChanged(x, body as RosterChanged))
    .otherwise(() => ignoring('not handled here'))
}

function onRegular(x: NodelistWork, { ring, members }: Regular): void {
  const { state } = x
  state.installed = x.wrote(11, ring)
  state.joined = x.wrote(12, members)
  state.snapshots = x.wrote(13, emptyMap<NodeId, Snapshot>())
  state.roster = x.wrote(14, null)
  updatePeers(x)
}

function onSyncDone(x: NodelistWork, { ring }: SyncDone): void {
  const { state } = x
  if (!x.asked(15, same(ring, state.installed))) return x.refuse(15) // the input is from an earlier ring
  if (x.asked(16, state.listing.dynamic)) {
    share(x)
  }
}

function onRelisted(x: NodelistWork, { listing: now, succeeded }: Relisted): void {
  const { state } = x
  if (!x.asked(17, succeeded)) return x.refuse(17) // the reload failed, so the previous nodelist still applies
  if (!x.asked(18, !same(now, state.listing))) return x.refuse(18) // the nodelist is unchanged
  const before2 = state.listing
  state.listing = x.wrote(19, now)
  if (!x.asked(20, before2.dynamic || now.dynamic)) return x.refuse(20) // the nodelist is not dynamic
  state.delisted = x.wrote(
    21,
    size(now.ids) === 0 ? emptySet<NodeId>() : without(union(state.delisted, before2.ids), now.ids),
  )
  updatePeers(x)
  share(x)
}

function onNodelistShared(x: NodelistWork, { snapshot, from: from2 }: NodelistShared): void {
  const { state } = x
  if (!x.asked(22, same(snapshot.ring, state.installed))) return x.refuse(22) // the input is from an earlier ring
  state.snapshots = x.wrote(23, put(state.snapshots, from2, snapshot))
  decide(x)
}

function onRosterChanged(x: NodelistWork, { roster: now }: RosterChanged): void {
  const { state } = x
  if (!x.asked(24, !same(state.roster, now))) return x.refuse(24) // the value is unchanged
  state.roster = x.wrote(25, now)
  decide(x)
}

function share(x: NodelistWork): void {
  const { config, state } = x
  x.emit(ShareNodelist$({
    kind: 'ShareNodelist',
    snapshot: Snapshot$({
      ring: state.installed,
      listing: state.listing,
      delisted: state.delisted,
      entry: config.entry,
    }),
  }))
}

/**
 * Updates the transport's peers (`reached`). A delisted member stays one until it leaves, because cutting it off would get it fenced.
 */
function updatePeers(x: NodelistWork): void {
  const { state } = x
  const peers = union(state.listing.ids, intersect(state.reached, state.joined))
  // they stay
  if (!x.asked(0, state.listing.dynamic && size(state.listing.ids) !== 0 && !same(peers, state.reached))) return
  state.reached = x.wrote(1, peers)
  x.emit(PeersChanged$({ kind: 'PeersAre', peers }))
}

function decide(x: NodelistWork): void {
  const { state } = x
  if (!x.asked(2, state.roster !== null)) return // a CIB changes with quorum only
  const cib = state.roster
  if (cib !== null) {
    if (!x.asked(3, cib.quorate)) return // a CIB changes with quorum only
    const off = without(
      state.joined,
      setOf<NodeId>(pairs(state.snapshots).filter(([n, s]) => s.listing.dynamic).map(([n, s]) => n)),
    )
    if (x.asked(4, size(off) === 0)) {
      amend(x, cib)
    } else if (x.asked(5, state.listing.dynamic)) {
      defer(x, mapOf<NodeId, Obstacle>(off.items.map(n2 => [n2, 'NotDynamic'] as const)))
    }
  } else {}
}

function amend(x: NodelistWork, cib: Roster): void {
  const { state } = x
  const known = keysOf(cib.names)
  const leaving = only(known, n => listedByNone(x, n) && state.snapshots.values.some(s => has(s.delisted, n)))
  const removed = intersect(leaving, cib.gone)
  const added = newcomers(x, dropKeys(cib.names, removed))
  purge(x, without(known, removed))
  const disputed = only(union(known, state.joined), n2 => !listedByAll(x, n2) && !listedByNone(x, n2))
  const stale = only(known, n3 => listedByAll(x, n3) && state.snapshots.values.some(s2 => has(s2.delisted, n3)))
  defer(
    x,
    merge(
      merge(
        mapOf<NodeId, Obstacle>(
          without(without(state.joined, known), keysOf(added)).items.map(
            n4 => [n4, listedByAll(x, n4) ? 'NameTaken' : 'Unlisted'] as const
          ),
        ),
        mapOf<NodeId, Obstacle>(
          without(leaving, removed).items.map(n5 => [n5, has(state.joined, n5) ? 'StillOnline' : 'Unclean'] as const),
        ),
      ),
      mapOf<NodeId, Obstacle>(union(disputed, stale).items.map(n6 => [n6, 'Mismatch'] as const)),
    ),
  )
  if (x.asked(6, size(added) !== 0 || size(removed) !== 0)) {
    x.emit(AmendNodes$({ kind: 'Amend', added, removed }))
  }
}

/** Forgets the delistings of the nodes that are no longer in the CIB. */
function purge(x: NodelistWork, kept: SortedSet<NodeId>): void {
  const { self, state } = x
  state.delisted = x.wrote(7, without(state.delisted, without(valueAt(state.snapshots, self, '174:29').delisted, kept)))
  state.snapshots = x.wrote(8, mapValues(state.snapshots, s => alter(s, { delisted: intersect(s.delisted, kept) })))
}

function defer(x: NodelistWork, now: SortedMap<NodeId, Obstacle>): void {
  const { state } = x
  for (const [node, obstacle] of pairs(now)) {
    if (x.asked(9, get(state.obstacles, node) !== obstacle)) {
      x.emit(Deferred$({ kind: 'Deferred', node, obstacle }))
    }
  }
  state.obstacles = x.wrote(10, now)
}

/** The nodelists of the files with the highest version. Older files are ignored. */
function newest({ state }: NodelistReading): SortedSet<SortedSet<NodeId>> {
  return setOf<SortedSet<NodeId>>(
    state.snapshots.values.filter(s => !state.snapshots.values.some(o => o.listing.version > s.listing.version)).map(
      s => s.listing.ids
    ),
  )
}

/** Where there is no nodelist, every node counts as listed. */
function listedByAll(x: NodelistReading, node: NodeId): boolean {
  return newest(x).items.every(ids => size(ids) === 0 || has(ids, node))
}

function listedByNone(x: NodelistReading, node: NodeId): boolean {
  return newest(x).items.every(ids => size(ids) !== 0 && !has(ids, node))
}

/**
 * The nodes to add. Only members of this ring qualify, so a join from before a node's removal does not bring it back.
 */
function newcomers(x: NodelistReading, names: SortedMap<NodeId, string>): SortedMap<NodeId, NodeEntry> {
  const { state } = x
  let added: SortedMap<NodeId, NodeEntry> = emptyMap<NodeId, NodeEntry>()
  for (const [n, snapshot] of pairs(dropKeys(state.snapshots, keysOf(names)))) {
    const taken = union(toSet(valuesOf(names)), setOf<string>(added.values.map(e => e.name)))
    const entry = snapshot.entry
    matched: {
      if (entry !== null) {
        if (listedByAll(x, n) && !has(taken, entry.name)) {
          added = put(added, n, entry)
          break matched
        }
      }
      {
        break matched
      }
    }
  }
  return added
}

const settings: Settings<NodelistConfig> = {
  fields: [
    { name: 'listing', shape: ListingShape, optional: true },
    { name: 'entry', shape: { kind: 'option', of: NodeEntryShape }, optional: true },
  ],
  defaults: {
    listing: () => Listing$({ dynamic: false, version: 0, ids: emptySet<NodeId>() }),
    entry: () => null,
  },
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'when', file, line: 113, column: 10, text: 'listing.dynamic and listing.ids != {} and peers != reached', reason: 'they stay' },
  /* 1 */ { kind: 'assign', file, line: 114, column: 5, text: 'reached := peers', field: 'reached' },
  /* 2 */ { kind: 'when', file, line: 132, column: 10, text: 'roster is Some(cib) and cib.quorate', reason: 'a CIB changes with quorum only' },
  /* 3 */ { kind: 'when', file, line: 132, column: 34, text: 'cib.quorate', reason: 'a CIB changes with quorum only' },
  /* 4 */ { kind: 'if', file, line: 134, column: 8, text: 'off == {}' },
  /* 5 */ { kind: 'if', file, line: 134, column: 41, text: 'listing.dynamic' },
  /* 6 */ { kind: 'if', file, line: 150, column: 8, text: 'added != {} or removed != {}' },
  /* 7 */ { kind: 'assign', file, line: 174, column: 5, text: 'delisted := delisted - (snapshots[self].delisted - kept)', field: 'delisted' },
  /* 8 */ { kind: 'assign', file, line: 175, column: 5, text: 'snapshots := { n: s with { delisted: s.delisted & kept } for n, s in snapshots }', field: 'snapshots' },
  /* 9 */ { kind: 'if', file, line: 180, column: 10, text: 'get(obstacles, node) != Some(obstacle)' },
  /* 10 */ { kind: 'assign', file, line: 182, column: 5, text: 'obstacles := now', field: 'obstacles' },
  /* 11 */ { kind: 'assign', file, line: 84, column: 5, text: 'installed := ring', field: 'installed' },
  /* 12 */ { kind: 'assign', file, line: 85, column: 5, text: 'joined := members', field: 'joined' },
  /* 13 */ { kind: 'assign', file, line: 86, column: 5, text: 'snapshots := {}', field: 'snapshots' },
  /* 14 */ { kind: 'assign', file, line: 87, column: 5, text: 'roster := None', field: 'roster' },
  /* 15 */ { kind: 'when', file, line: 91, column: 10, text: 'ring == installed', reason: 'the input is from an earlier ring' },
  /* 16 */ { kind: 'if', file, line: 92, column: 8, text: 'listing.dynamic' },
  /* 17 */ { kind: 'when', file, line: 96, column: 10, text: 'succeeded', reason: 'the reload failed, so the previous nodelist still applies' },
  /* 18 */ { kind: 'when', file, line: 97, column: 10, text: 'now != listing', reason: 'the nodelist is unchanged' },
  /* 19 */ { kind: 'assign', file, line: 99, column: 5, text: 'listing := now', field: 'listing' },
  /* 20 */ { kind: 'when', file, line: 100, column: 10, text: 'before.dynamic or now.dynamic', reason: 'the nodelist is not dynamic' },
  /* 21 */ { kind: 'assign', file, line: 101, column: 5, text: 'delisted := if now.ids == {} then {} else delisted + before.ids - now.ids', field: 'delisted' },
  /* 22 */ { kind: 'when', file, line: 121, column: 10, text: 'snapshot.ring == installed', reason: 'the input is from an earlier ring' },
  /* 23 */ { kind: 'assign', file, line: 122, column: 5, text: 'snapshots[from] := snapshot', field: 'snapshots' },
  /* 24 */ { kind: 'when', file, line: 126, column: 10, text: 'roster != Some(now)', reason: 'the value is unchanged' },
  /* 25 */ { kind: 'assign', file, line: 127, column: 5, text: 'roster := Some(now)', field: 'roster' },
]

const rules: Rules<NodelistConfig, NodelistState> = {
  state: [
    { name: 'listing', shape: ListingShape, durable: false },
    { name: 'delisted', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'reached', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'installed', shape: RingShape, durable: false },
    { name: 'joined', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'snapshots', shape: { kind: 'map', key: { kind: 'node' }, of: SnapshotShape }, durable: false },
    { name: 'roster', shape: { kind: 'option', of: RosterShape }, durable: false },
    { name: 'obstacles', shape: { kind: 'map', key: { kind: 'node' }, of: ObstacleShape }, durable: false },
  ],
  fresh,
  react,
  draft: (before, write) => produce<NodelistState, Open<NodelistState>>(before, write),
}

export const Nodelist: Machine<NodelistConfig, NodelistState, {
  hears: Regular | SyncDone | Relisted | NodelistShared | RosterChanged,
  emits: ShareNodelist | PeersChanged | AmendNodes | Deferred,
  messages: never,
}> = {
  kind: 'machine',
  name: 'Nodelist',
  module: 'cluster/nodelist',
  hash: $hashes['cluster/nodelist.Nodelist'],
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [],
  receives: [],
  hears: [RegularShape, SyncDoneShape, RelistedShape, NodelistSharedShape, RosterChangedShape],
  sends: [],
  emits: [ShareNodelistShape, PeersChangedShape, AmendNodesShape, DeferredShape],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
