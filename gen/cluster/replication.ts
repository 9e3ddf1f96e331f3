// Written by `npm run gen` from spec/cluster/replication.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../src/core/machine.ts'
import {
  alter,
  concat,
  dropKeys,
  emptyMap,
  emptySet,
  external,
  get,
  has,
  includes,
  keepKeys,
  keysOf,
  merge,
  only,
  pairs,
  put,
  size,
  subset,
  take,
  union,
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
  onlyFor,
  takeStep,
} from '../../src/core/reduce.ts'
import type { RecordShape } from '../../src/core/shape.ts'
import { List, type Rec, type SortedMap, type SortedSet, maker, mapOf, same, setOf } from '../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../src/core/work.ts'
import { type Content, type Edit, type HistoryEntry, noEdits, tookEffect, withEditLogged } from '../cluster/edits.ts'
import {
  type Announce,
  AnnounceShape,
  type Announced,
  AnnouncedShape,
  type Answer,
  AnswerShape,
  type Ask,
  AskShape,
  type CibWord,
  type Cluster,
  type Configuration,
  ConfigurationShape,
  type FirstCib,
  FirstCibShape,
  type Loaded,
  LoadedShape,
  type Obey,
  ObeyShape,
  type Order,
  OrderShape,
  type ProtocolAgreed,
  ProtocolAgreedShape,
  type Reconfigured,
  ReconfiguredShape,
  type Serving,
  ServingShape,
  type Synchronized,
  SynchronizedShape,
  type Withdraw,
  WithdrawShape,
  booleanValue,
  ringNodesOf,
} from '../cluster/messages.ts'
import { type Amend, AmendShape } from '../cluster/nodelist.ts'
import {
  type Acknowledged,
  AcknowledgedShape,
  type InForce,
  InForceShape,
  type Revised,
  RevisedShape,
  type Superseded,
  SupersededShape,
} from '../cluster/properties.ts'
import {
  type CheckSpace,
  CheckSpaceShape,
  type CheckStored,
  CheckStoredShape,
  type DiskChanged,
  DiskChangedShape,
  type NoSpace,
  NoSpaceShape,
  type RequestKey,
  type SpaceChecked,
  SpaceCheckedShape,
  type StoredChecked,
  StoredCheckedShape,
  changesConfiguration,
  largestUncheckedEdit,
} from '../cluster/replication/storage.ts'
import { type Revision, RevisionShape, descends, extended, older } from '../cluster/revisions.ts'
import { type Seating, withNodesChanged } from '../cluster/roster.ts'
import { protocolVersion } from '../cluster/versions.ts'
import { type Block, type Rule, type Value, boolValue, emptyContext, merged } from '../policy/values.ts'
import {
  type Regular,
  RegularShape,
  type Ring,
  RingShape,
  type SyncDone,
  SyncDoneShape,
  type Transitional,
  TransitionalShape,
} from '../totem/types.ts'

/**
 * Replicates the configuration and orders requests, in the role of pacemaker-based.
 *
 * A *revision* is a ring id and an *epoch*, which counts the changes. Revisions are compared by ring first and then by epoch, like
 * Raft's term and index (see `cluster/revisions`). A configuration's *lineage* lists its revision and then that revision's ancestors.
 * An *edit* (`Revise`) is a compare-and-swap on one revision, whereas `Configure` replaces the CIB unconditionally.
 *
 * On a new ring, each member multicasts its revision (`RevisionOffer`). Unless all have the same, the member with the newest sends its
 * configuration (`CibSync`), and all adopt it and emit `Synchronized`. If a member's own configuration is not an ancestor of the newest,
 * there is a conflict: the member preserves the loser on disk and reports it (`ConflictReport`).
 *
 * A request (`SubmitRequest`) is multicast as `RequestSubmitted`. Every member applies it in the ring's total order, stores the result
 * and multicasts `Applied`. The request is acknowledged (`RequestAnswered`) only when all members have confirmed it, because a node's
 * delivery of its own message does not prove that any other node has delivered it. Changes of the configuration need quorum,
 * and space on every member's disk (see `cluster/replication/storage`).
 *
 * Invariants, from the monitor `ChangesKept` in `cluster/properties` and from cluster/models/edits:
 *
 * - An acknowledged change is never replaced by an ancestor (`neverReverted`), and the loser of a conflict is preserved (`loserKept`).
 * See `PairChanges` and `ClusterLostDisk` (cluster/models/configuration-changes).
 * - If quorums intersect, every later quorate ring has each acknowledged change (`neverMissed`). See `ClusterTornChange`.
 * - Of two edits of the same revision at most one succeeds (`oneWinner`), none is applied twice (`appliedOnce`), and one that is
 * reported as stale has no effect (`staleHadNoEffect`). See `TwoWriters`.
 */

const file = 'spec/cluster/replication.mu'
const { int, itemAt, min, replaceAt, valueAt } = partialOps(file)

/**
 * The contents of the disk. `discarded` holds the configurations that lost a conflict, until the operator replaces the CIB or resolves
 * them. (spec/cluster/replication.mu:39)
 */
export type Stored = Rec & { readonly current: Configuration; readonly discarded: List<Configuration> }

/** From the store, at startup. (spec/cluster/replication.mu:43) */
export type CibLoaded = Rec & { readonly kind: 'CibLoaded'; readonly stored: Stored | null }

/** To the store. (spec/cluster/replication.mu:45) */
export type SaveCib = Rec & { readonly kind: 'SaveCib'; readonly stored: Stored }

/**
 * To the runtime, on each new ring: make this losing configuration available to the operator.
 * (spec/cluster/replication.mu:47)
 */
export type Discarded = Rec & { readonly kind: 'Discarded'; readonly configuration: Configuration }

/**
 * Comes before the `RequestAnswered` to an edit whose base is not the cluster's revision. The edit will never take effect.
 * (spec/cluster/replication.mu:50)
 */
export type Stale = Rec & { readonly kind: 'Stale'; readonly id: number }

/**
 * An unanswered request of this node.
 *
 * - `order`: the request itself.
 * - `base`: the epoch of the configuration when the request was made.
 * - `waiting`: the members whose `Applied` is outstanding; `None` until this node has applied the request on this ring.
 * - `revision`: the revision that the answer acknowledges.
 * - `repeated`: it is an edit that may have been sent on an earlier ring. `refused`: it is an edit whose base is stale.
 * - `unchecked`: the members whose `SpaceReport` is outstanding. (spec/cluster/replication.mu:73)
 */
export type Pending = Rec & {
  readonly order: Order
  readonly base: number
  readonly waiting: SortedSet<NodeId> | null
  readonly revision: Revision | null
  readonly unchecked: SortedSet<NodeId>
  readonly repeated: boolean
  readonly refused: boolean
}

/** The contents of a member's `RevisionOffer`. (spec/cluster/replication.mu:83) */
export type Offer = Rec & { readonly revision: Revision; readonly served: boolean; readonly protocol: number }

export const StoredShape: RecordShape = {
  kind: 'record',
  name: 'Stored',
  tag: false,
  fields: [
    { name: 'current', shape: ConfigurationShape },
    { name: 'discarded', shape: { kind: 'list', of: ConfigurationShape } },
  ],
}

export const CibLoadedShape: RecordShape = {
  kind: 'record',
  name: 'CibLoaded',
  tag: true,
  fields: [{ name: 'stored', shape: { kind: 'option', of: StoredShape } }],
}

export const SaveCibShape: RecordShape = {
  kind: 'record',
  name: 'SaveCib',
  tag: true,
  fields: [{ name: 'stored', shape: StoredShape }],
}

export const DiscardedShape: RecordShape = {
  kind: 'record',
  name: 'Discarded',
  tag: true,
  fields: [{ name: 'configuration', shape: ConfigurationShape }],
}

export const StaleShape: RecordShape = {
  kind: 'record',
  name: 'Stale',
  tag: true,
  fields: [{ name: 'id', shape: { kind: 'int' } }],
}

export const PendingShape: RecordShape = {
  kind: 'record',
  name: 'Pending',
  tag: false,
  fields: [
    { name: 'order', shape: OrderShape },
    { name: 'base', shape: { kind: 'int' } },
    { name: 'waiting', shape: { kind: 'option', of: { kind: 'set', of: { kind: 'node' } } } },
    { name: 'revision', shape: { kind: 'option', of: RevisionShape } },
    { name: 'unchecked', shape: { kind: 'set', of: { kind: 'node' } } },
    { name: 'repeated', shape: { kind: 'bool' } },
    { name: 'refused', shape: { kind: 'bool' } },
  ],
}

export const OfferShape: RecordShape = {
  kind: 'record',
  name: 'Offer',
  tag: false,
  fields: [
    { name: 'revision', shape: RevisionShape },
    { name: 'served', shape: { kind: 'bool' } },
    { name: 'protocol', shape: { kind: 'int' } },
  ],
}

const Known$ = maker<Rule>('kind', 'holds')
const Block$ = maker<Block>('rule', 'values')
const Retire$ = maker<Order>('kind')
const Barrier$ = maker<Order>('kind')
const CibLoaded$ = maker<CibLoaded>('kind', 'stored')
const Ring$ = maker<Ring>('rep', 'seq')
const SpaceReport$ = maker<CibWord>('kind', 'ring', 'asker', 'id', 'enough')
const Announce$ = maker<Announce>('kind', 'word')
const Applied$ = maker<CibWord>('kind', 'asker', 'id')
const NotStored$ = maker<CibWord>('kind', 'ring', 'asker', 'id')
const Loaded$ = maker<Loaded>('kind', 'cluster')
const Revision$ = maker<Revision>('ring', 'epoch')
const Configuration$ = maker<Configuration>('cluster', 'lineage', 'standby', 'defined', 'imported', 'edits')
const HasDigest$ = maker<CibWord>('kind', 'ring', 'digest')
const Offers$ = maker<CibWord>('kind', 'ring', 'revision', 'served', 'protocol')
const Offer$ = maker<Offer>('revision', 'served', 'protocol')
const ProtocolAgreed$ = maker<ProtocolAgreed>('kind', 'protocol')
const Hands$ = maker<CibWord>('kind', 'ring', 'configuration')
const RequestKey$ = maker<RequestKey>('ring', 'asker', 'id')
const CheckSpace$ = maker<CheckSpace>('kind', 'request', 'bytes')
const InForce$ = maker<InForce>('kind', 'ring', 'revision')
const Answer$ = maker<Answer>('kind', 'id', 'done')
const Pending$ = maker<Pending>('order', 'base', 'waiting', 'revision', 'unchecked', 'repeated', 'refused')
const Seating$ = maker<Seating>('nodes', 'hosts')
const DiskReport$ = maker<CibWord>('kind', 'ring', 'full')
const SpaceWanted$ = maker<CibWord>('kind', 'ring', 'id', 'bytes')
const CheckStored$ = maker<CheckStored>('kind', 'request')
const NoSpace$ = maker<NoSpace>('kind', 'id', 'node', 'refused')
const Stored$ = maker<Stored>('current', 'discarded')
const SaveCib$ = maker<SaveCib>('kind', 'stored')
const Superseded$ = maker<Superseded>('kind', 'old', 'new', 'preserved')
const Discarded$ = maker<Discarded>('kind', 'configuration')
const KeepsAside$ = maker<CibWord>('kind', 'revisions')
const Synchronized$ = maker<Synchronized>('kind', 'cluster', 'changed')
const Asked$ = maker<CibWord>('kind', 'id', 'order', 'base')
const Obey$ = maker<Obey>('kind', 'order', 'from')
const Unchanged$ = maker<Content>('kind')
const Revised$ = maker<Revised>('kind', 'revision', 'parent')
const Stale$ = maker<Stale>('kind', 'id')
const Acknowledged$ = maker<Acknowledged>('kind', 'revision')
const Reconfigured$ = maker<Reconfigured>('kind', 'cluster', 'changed')

export const mostDiscarded: number = 8

/**
 * Applies a `Delta`. The list is empty if the delta was made from a different CIB.
 * (spec/cluster/replication.mu:53)
 */
export function patched(cluster: Cluster, source: string, compiled: string): List<Cluster> {
  return external('cluster/replication.patched', cluster, source, compiled)
}

/** spec/cluster/replication.mu:54 */
export function digestOf(source: string): string {
  return external('cluster/replication.digestOf', source)
}

/** The CIB with the standby settings from `SetStandby` applied. (spec/cluster/replication.mu:86) */
export function effective(configuration2: Configuration): Cluster {
  let cluster: Cluster = configuration2.cluster
  for (const [n, on] of pairs(keepKeys(configuration2.standby, keysOf(cluster.hosts)))) {
    const h = valueAt(cluster.hosts, n, '89:13')
    cluster = alter(cluster, {
      cib: alter(cluster.cib, {
        nodes: replaceAt(
          cluster.cib.nodes,
          h,
          alter(itemAt(cluster.cib.nodes, h, '90:5'), {
            permanent: concat(
              List.of<Block>(
                Block$({
                  rule: Known$({ kind: 'Known', holds: true }),
                  values: mapOf<string, Value>([['standby', booleanValue(on)]]),
                }),
              ),
              itemAt(cluster.cib.nodes, h, '91:84').permanent,
            ),
          }),
          '90:5',
        ),
      }),
    })
  }
  return cluster
}

/** The nodes that the CIB itself puts in standby. (spec/cluster/replication.mu:97) */
export function standbyIn(cluster: Cluster): SortedSet<NodeId> {
  return setOf<NodeId>(
    pairs(cluster.hosts).filter(
      ([n, h]) => boolValue(merged(itemAt(cluster.cib.nodes, h, '101:28').permanent, emptyContext), 'standby', false)
    ).map(([n, h]) => n),
  )
}

/** The resources whose parameters differ between two configurations. (spec/cluster/replication.mu:105) */
export function redefined(before2: Configuration, after: Configuration): SortedSet<string> {
  return only(
    union(keysOf(before2.defined), keysOf(after.defined)),
    name2 => !same(get(before2.defined, name2), get(after.defined, name2)),
  )
}

/** The CIB after an edit, or an empty list if the edit does not apply. (spec/cluster/replication.mu:113) */
export function edited(cluster: Cluster, edit: Edit): List<Cluster> {
  const it = edit.content
  if (it.kind === 'Unchanged') return List.of<Cluster>(cluster)
  if (it.kind === 'Rewritten') {
    const { source } = it
    return List.of<Cluster>(alter(cluster, { source }))
  }
  const { source: source2, compiled } = it
  return patched(cluster, source2, compiled)
}

/**
 * Requests that fail instead of being repeated on a new ring, because the facts behind them may no longer hold.
 * (spec/cluster/replication.mu:120)
 */
export function isPerishable(order: Order): boolean {
  return order.kind === 'LeaseTicket' || order.kind === 'ConfirmFenced' || order.kind === 'Fence'
}

/** spec/cluster/replication.mu:123 */
export function needsQuorum(order: Order): boolean {
  return !(same(order, Retire$({ kind: 'Retire' })) ||
    same(order, Barrier$({ kind: 'Barrier' })) ||
    order.kind === 'CleanUp')
}

export interface CibStoreConfig {}

export interface CibStoreState {
  readonly stored: Stored | null
  readonly armed: SortedSet<Named>
}

type CibStoreGiven = Given<CibStoreConfig>
type CibStoreReading = Reading<CibStoreConfig, CibStoreState>
type CibStoreWork = Work<CibStoreConfig, CibStoreState>

/** The state before `start`. */
function freshOfCibStore(): CibStoreState {
  return {
    stored: null,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfCibStore(state: CibStoreState): Open<CibStoreState> {
  return {
    stored: state.stored,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfCibStore(name: string): Reaction<CibStoreWork> {
  return match<string, Reaction<CibStoreWork>>(name)
    .with('start', () => x => onStart(x))
    .with('SaveCib', () => (x, { body }) => onSaveCib(x, body as SaveCib))
    .otherwise(() => ignoring('not handled here'))
}

/** spec/cluster/replication.mu:61 */
function onStart(x: CibStoreWork): void {
  const { state } = x
  x.emit(CibLoaded$({ kind: 'CibLoaded', stored: state.stored }))
}

/** spec/cluster/replication.mu:62 */
function onSaveCib(x: CibStoreWork, { stored: now }: SaveCib): void {
  const { state } = x
  state.stored = x.wrote(0, now)
}

const settingsOfCibStore: Settings<CibStoreConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfCibStore: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 62, column: 29, text: 'stored := Some(now)', field: 'stored' },
]

const rulesOfCibStore: Rules<CibStoreConfig, CibStoreState> = {
  state: [
    { name: 'stored', shape: { kind: 'option', of: StoredShape }, durable: true },
  ],
  fresh: freshOfCibStore,
  react: reactOfCibStore,
  draft: (before, write) => produce<CibStoreState, Open<CibStoreState>>(before, write),
}

/**
 * The disk. It is a separate machine so that models can replace it with one that fails.
 * (spec/cluster/replication.mu:57)
 */
export const CibStore: Machine<CibStoreConfig, CibStoreState, { hears: SaveCib, emits: CibLoaded, messages: never }> = {
  kind: 'machine',
  name: 'CibStore',
  module: 'cluster/replication',
  hash: 'ad5b5e6e546aec91a52add332dc229ed7a462379a835230423595dae445408fe',
  config: settingsOfCibStore.fields,
  phases: [],
  state: rulesOfCibStore.state,
  timers: [],
  receives: [],
  hears: [SaveCibShape],
  sends: [],
  emits: [CibLoadedShape],
  sites: sitesOfCibStore,
  rules: rulesOfCibStore,
  configure: (self, given) => configure(settingsOfCibStore, self, given),
  initial: (context, kept) => firstState(rulesOfCibStore, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfCibStore, context, state, input, watch),
  quick: quickStep(rulesOfCibStore, copyOfCibStore),
}

export type ReplicatorPhase = 'Syncing' | 'Accepting'

export interface ReplicatorConfig {
  /**
   * Whether members compare digests as well as revisions. Daemons need this, because a node that loses its disk may reuse a
   * ring id, so that two different configurations have the same revision.
   */
  readonly comparesDigests: boolean
  /** Whether the runtime answers `CheckSpace` and `CheckStored`. Without that, every save succeeds. */
  readonly checksStorage: boolean
  /** The newest version of the controllers' protocol that this node has. */
  readonly protocol: number
}

export interface ReplicatorState {
  readonly phase: ReplicatorPhase
  /** The current configuration, as a list of one. It is empty only during the first step. */
  readonly loaded: List<Configuration>
  /** The configurations of this node that lost a conflict, newest first. */
  readonly discarded: List<Configuration>
  /** The current ring, even before its members have synchronised. */
  readonly synced: Ring
  /** Its members. */
  readonly replicas: SortedSet<NodeId>
  /** The revisions that members have offered on this ring, until all have arrived. */
  readonly offers: SortedMap<NodeId, Offer>
  /** The version that this ring uses: the newest that all its members have. */
  readonly protocol: number
  /** The digests of their CIB texts. */
  readonly digests: SortedMap<NodeId, string>
  /** This node has been in a quorate ring since it started. */
  readonly served: boolean
  /** This node's unanswered requests, by id. */
  readonly pending: SortedMap<number, Pending>
  /** For each member, the losing revisions that it preserves. */
  readonly conflicts: SortedMap<NodeId, List<Revision>>
  /** The ring is quorate. */
  readonly writable: boolean
  readonly diskFull: boolean
  /** The members that have reported a full disk on this ring. */
  readonly fullDisks: SortedSet<NodeId>
  readonly armed: SortedSet<Named>
}

type ReplicatorGiven = Given<ReplicatorConfig>
type ReplicatorReading = Reading<ReplicatorConfig, ReplicatorState>
type ReplicatorWork = Work<ReplicatorConfig, ReplicatorState>

/** The state before `start`. */
function freshOfReplicator({ config, self }: ReplicatorGiven): ReplicatorState {
  return {
    phase: 'Syncing',
    loaded: List.of<Configuration>(),
    discarded: List.of<Configuration>(),
    synced: Ring$({ rep: self, seq: 0 }),
    replicas: emptySet<NodeId>(),
    offers: emptyMap<NodeId, Offer>(),
    protocol: config.protocol,
    digests: emptyMap<NodeId, string>(),
    served: false,
    pending: emptyMap<number, Pending>(),
    conflicts: emptyMap<NodeId, List<Revision>>(),
    writable: false,
    diskFull: false,
    fullDisks: emptySet<NodeId>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfReplicator(state: ReplicatorState): Open<ReplicatorState> {
  return {
    phase: state.phase,
    loaded: state.loaded,
    discarded: state.discarded,
    synced: state.synced,
    replicas: state.replicas,
    offers: state.offers,
    protocol: state.protocol,
    digests: state.digests,
    served: state.served,
    pending: state.pending,
    conflicts: state.conflicts,
    writable: state.writable,
    diskFull: state.diskFull,
    fullDisks: state.fullDisks,
    armed: state.armed,
  }
}

/** Fields that are tied to other phases go back to what they were at first; whether any was not there. */
function settleOfReplicator(state: Open<ReplicatorState>, first: ReplicatorState): boolean {
  const { phase } = state
  let settled = false
  if (phase !== 'Accepting' && !same(state.writable, first.writable)) {
    state.writable = first.writable
    settled = true
  }
  return settled
}

/** Which handler takes an input of this name, or why none does. */
function reactOfReplicator(name: string, phase: ReplicatorPhase): Reaction<ReplicatorWork> {
  return match<string, Reaction<ReplicatorWork>>(name)
    .with('start', () => () => {})
    .with('DiskChanged', () => (x, { body }) => onDiskChanged(x, body as DiskChanged))
    .with('SpaceChecked', () => (x, { body }) => onSpaceChecked(x, body as SpaceChecked))
    .with('StoredChecked', () => (x, { body }) => onStoredChecked(x, body as StoredChecked))
    .with('CibLoaded', () => (x, { body }) => onCibLoaded(x, body as CibLoaded))
    .with('FirstCib', () => (x, { body }) => onFirstCib(x, body as FirstCib))
    .with('Transitional', () => x => onTransitional(x))
    .with('Regular', () => (x, { body }) => onRegular(x, body as Regular))
    .with('SyncDone', () => (x, { body }) => onSyncDone(x, body as SyncDone))
    .with('Announced', () => onlyFor(
      'word',
      [
        'HasDigest',
        'Offers',
        'Hands',
        'KeepsAside',
        'Asked',
        'Applied',
        'NotStored',
        'DiskReport',
        'SpaceWanted',
        'SpaceReport',
      ],
      'the message is for another machine, or from an earlier ring',
      (x, { body }) => onAnnounced(x, body as Announced),
    ))
    .with('Serving', () => (x, { body }) => onServing(x, body as Serving))
    .with('Ask', () => (x, { body }) => onAsk(x, body as Ask))
    .with('Withdraw', () => (x, { body }) => onWithdraw(x, body as Withdraw))
    .with('Amend', () => (x, { body }) => onAmend(x, body as Amend))
    .otherwise(() => ignoring('not handled here'))
}

/** spec/cluster/replication/storage.mu:45 */
function onDiskChanged(x: ReplicatorWork, { full }: DiskChanged): void {
  const { state } = x
  if (!x.asked(41, full !== state.diskFull)) return x.refuse(41) // the value is unchanged
  state.diskFull = x.wrote(42, full)
  if (x.asked(43, size(state.replicas) !== 0)) {
    reportDisk(x)
  }
}

/** spec/cluster/replication/storage.mu:64 */
function onSpaceChecked(x: ReplicatorWork, { request, enough }: SpaceChecked): void {
  x.emit(Announce$({
    kind: 'Announce',
    word: SpaceReport$({ kind: 'SpaceReport', ring: request.ring, asker: request.asker, id: request.id, enough }),
  }))
}

/** spec/cluster/replication/storage.mu:88 */
function onStoredChecked(x: ReplicatorWork, { request, stored }: StoredChecked): void {
  const { state } = x
  if (!x.asked(44, same(request.ring, state.synced))) return x.refuse(44) // the input is from an earlier ring
  if (x.asked(45, stored)) {
    x.emit(Announce$({ kind: 'Announce', word: Applied$({ kind: 'Applied', asker: request.asker, id: request.id }) }))
  } else {
    x.emit(Announce$({
      kind: 'Announce',
      word: NotStored$({ kind: 'NotStored', ring: state.synced, asker: request.asker, id: request.id }),
    }))
  }
}

/** spec/cluster/replication.mu:169 */
function onCibLoaded(x: ReplicatorWork, { stored }: CibLoaded): void {
  const { state } = x
  if (!x.asked(46, stored !== null)) return x.refuse(46) // no CIB is stored, so the initial one applies
  if (stored !== null) {
    state.loaded = x.wrote(47, List.of<Configuration>(stored.current))
    state.discarded = x.wrote(48, stored.discarded)
    x.emit(Loaded$({ kind: 'Loaded', cluster: effective(stored.current) }))
  } else {}
}

/** spec/cluster/replication.mu:175 */
function onFirstCib(x: ReplicatorWork, { cluster }: FirstCib): void {
  const { state } = x
  if (!x.asked(49, size(state.loaded) === 0)) return x.refuse(49) // a stored CIB was loaded
  state.loaded = x.wrote(
    50,
    List.of<Configuration>(
      Configuration$({
        cluster,
        lineage: List.of<Revision>(Revision$({ ring: state.synced, epoch: 0 })),
        standby: emptyMap<NodeId, boolean>(),
        defined: emptyMap<string, Revision>(),
        imported: null,
        edits: noEdits,
      }),
    ),
  )
}

/** spec/cluster/replication.mu:197 */
function onTransitional(x: ReplicatorWork): void {
  x.become(51, 'Syncing')
}

/** spec/cluster/replication.mu:198 */
function onRegular(x: ReplicatorWork, { ring, members }: Regular): void {
  const { state } = x
  x.become(52, 'Syncing')
  state.synced = x.wrote(53, ring)
  state.replicas = x.wrote(54, members)
  state.offers = x.wrote(55, emptyMap<NodeId, Offer>())
  state.digests = x.wrote(56, emptyMap<NodeId, string>())
  state.conflicts = x.wrote(57, emptyMap<NodeId, List<Revision>>())
  state.fullDisks = x.wrote(58, emptySet<NodeId>())
  for (const [id, p] of pairs(state.pending)) {
    if (x.asked(59, isPerishable(p.order))) {
      answer(x, id, false)
    } else {
      state.pending = x.wrote(
        60,
        put(
          state.pending,
          id,
          alter(p, { waiting: null, unchecked: emptySet<NodeId>(), repeated: p.order.kind === 'Revise' }),
        ),
      )
    }
  }
}

/** spec/cluster/replication.mu:214 */
function onSyncDone(x: ReplicatorWork, { ring }: SyncDone): void {
  const { config, state } = x
  if (!x.asked(61, same(ring, state.synced))) return x.refuse(61) // the input is from an earlier ring
  if (x.asked(62, state.diskFull)) {
    reportDisk(x)
  }
  if (x.asked(63, config.comparesDigests)) {
    x.emit(Announce$({
      kind: 'Announce',
      word: HasDigest$({ kind: 'HasDigest', ring, digest: digestOf(configuration(x).cluster.source) }),
    }))
  }
  x.emit(Announce$({
    kind: 'Announce',
    word: Offers$({ kind: 'Offers', ring, revision: revision(x), served: state.served, protocol: config.protocol }),
  }))
}

/** spec/cluster/replication.mu:223 */
function onAnnounced(x: ReplicatorWork, { word: msg, from: from2 }: Announced): void {
  const { self, state } = x
  matched: {
    if (msg.kind === 'HasDigest') {
      const { ring, digest } = msg
      if (x.asked(64, same(ring, state.synced))) {
        state.digests = x.wrote(65, put(state.digests, from2, digest))
        break matched
      }
    }
    if (msg.kind === 'Offers') {
      const { ring: ring2, revision: theirs, served: running, protocol: version } = msg
      if (x.asked(66, same(ring2, state.synced))) {
        state.offers = x.wrote(
          67,
          put(state.offers, from2, Offer$({ revision: theirs, served: running, protocol: version })),
        )
        // some members have not offered their revision yet
        if (!x.asked(68, subset(state.replicas, keysOf(state.offers)))) return x.refuse(68)
        state.protocol = x.wrote(69, min(new List<number>(state.offers.values.map(offer => offer.protocol)), '229:21'))
        x.emit(ProtocolAgreed$({ kind: 'ProtocolAgreed', protocol: state.protocol }))
        if (x.asked(70, allHaveIt(x))) {
          adopt(x, configuration(x))
        } else if (x.asked(71, self === newest(x))) {
          x.emit(Announce$({
            kind: 'Announce',
            word: Hands$({ kind: 'Hands', ring: ring2, configuration: configuration(x) }),
          }))
        }
        state.offers = x.wrote(72, emptyMap<NodeId, Offer>())
        break matched
      }
    }
    if (msg.kind === 'Hands') {
      const { ring: ring3, configuration: given2 } = msg
      if (x.asked(73, same(ring3, state.synced))) {
        adopt(x, given2)
        break matched
      }
    }
    if (msg.kind === 'KeepsAside') {
      const { revisions } = msg
      state.conflicts = x.wrote(74, put(state.conflicts, from2, revisions))
      break matched
    }
    if (msg.kind === 'Asked') {
      const { id, order, base } = msg
      if (x.asked(75, state.phase === 'Accepting')) {
        apply(x, id, order, base, from2)
        break matched
      }
    }
    if (msg.kind === 'Applied') {
      const { asker, id: id2 } = msg
      if (x.asked(76, asker === self && has(keysOf(state.pending), id2))) {
        confirm(x, id2, from2)
        break matched
      }
    }
    if (msg.kind === 'NotStored') {
      const { ring: ring4, asker: asker2, id: id3 } = msg
      if (x.asked(77, isOwnRequest(x, ring4, asker2, id3))) {
        failForSpace(x, id3, from2, false)
        break matched
      }
    }
    if (msg.kind === 'DiskReport') {
      const { ring: ring5, full } = msg
      if (x.asked(78, same(ring5, state.synced))) {
        state.fullDisks = x.wrote(
          79,
          full ? union(state.fullDisks, setOf<NodeId>([from2])) : without(state.fullDisks, setOf<NodeId>([from2])),
        )
        break matched
      }
    }
    if (msg.kind === 'SpaceWanted') {
      const { ring: ring6, id: id4, bytes } = msg
      if (x.asked(80, same(ring6, state.synced))) {
        x.emit(CheckSpace$({ kind: 'CheckSpace', request: RequestKey$({ ring: ring6, asker: from2, id: id4 }), bytes }))
        break matched
      }
    }
    if (msg.kind === 'SpaceReport') {
      const { ring: ring7, asker: asker3, id: id5, enough } = msg
      if (x.asked(81, isOwnRequest(x, ring7, asker3, id5))) {
        countSpace(x, id5, from2, enough)
        break matched
      }
    }
    {
      x.ignore('the message is for another machine, or from an earlier ring')
      break matched
    }
  }
}

/**
 * Sends the pending requests on the new ring, and starts to accept requests.
 * (spec/cluster/replication.mu:292)
 */
function onServing(x: ReplicatorWork, { quorate }: Serving): void {
  const { state } = x
  if (x.asked(82, state.phase === 'Syncing')) {
    for (const id of keysOf(state.pending).items) {
      submit(x, id)
    }
  }
  x.become(83, 'Accepting')
  state.writable = x.wrote(84, quorate)
  if (!x.asked(85, quorate)) return x.refuse(85) // nothing changes without quorum
  state.served = x.wrote(86, true)
  if (x.asked(87, revision(x).ring.seq === 0)) {
    store(x, alter(configuration(x), { lineage: List.of<Revision>(Revision$({ ring: state.synced, epoch: 0 })) }))
  }
  x.emit(InForce$({ kind: 'InForce', ring: state.synced, revision: revision(x) }))
}

/** spec/cluster/replication.mu:309 */
function onAsk(x: ReplicatorWork, { id, order }: Ask): void {
  const { state } = x
  if (!x.asked(88, !has(keysOf(state.pending), id))) return x.refuse(88) // the request is already pending
  if (x.asked(89, order.kind === 'Revise' && state.pending.values.some(p => p.order.kind === 'Revise'))) {
    x.emit(Answer$({ kind: 'Answer', id, done: false }))
    return
  }
  state.pending = x.wrote(
    90,
    put(
      state.pending,
      id,
      Pending$({
        order,
        base: revision(x).epoch,
        waiting: null,
        revision: null,
        unchecked: emptySet<NodeId>(),
        repeated: false,
        refused: false,
      }),
    ),
  )
  if (x.asked(91, state.phase === 'Accepting')) {
    submit(x, id)
  } else if (x.asked(92, isPerishable(order))) {
    answer(x, id, false)
  }
}

/** spec/cluster/replication.mu:322 */
function onWithdraw(x: ReplicatorWork, { id }: Withdraw): void {
  const { state } = x
  state.pending = x.wrote(93, dropKeys(state.pending, setOf<number>([id])))
}

/** Adds and removes nodes, as `cluster/nodelist` has decided. (spec/cluster/replication.mu:448) */
function onAmend(x: ReplicatorWork, { added, removed }: Amend): void {
  const before2 = configuration(x)
  const now = withNodesChanged(
    Seating$({ nodes: before2.cluster.cib.nodes, hosts: before2.cluster.hosts }),
    added,
    removed,
  )
  const cluster = alter(before2.cluster, { hosts: now.hosts, cib: alter(before2.cluster.cib, { nodes: now.nodes }) })
  revise(x, alter(before2, { cluster, standby: dropKeys(before2.standby, removed) }))
}

/** spec/cluster/replication/storage.mu:50 */
function reportDisk(x: ReplicatorWork): void {
  const { state } = x
  x.emit(Announce$({
    kind: 'Announce',
    word: DiskReport$({ kind: 'DiskReport', ring: state.synced, full: state.diskFull }),
  }))
}

/** Multicasts a pending request, or first asks the members for space. (spec/cluster/replication/storage.mu:53) */
function submit(x: ReplicatorWork, id: number): void {
  const { state } = x
  const it = valueAt(state.pending, id, 'spec/cluster/replication/storage.mu:54:8').order
  matched: {
    if (it.kind === 'Revise') {
      const { edit } = it
      if (x.asked(0, needsSpaceCheck(x, edit))) {
        state.pending = x.wrote(
          1,
          put(
            state.pending,
            id,
            alter(valueAt(state.pending, id, 'spec/cluster/replication/storage.mu:55:7'), {
              unchecked: state.replicas,
            }),
          ),
        )
        x.emit(Announce$({
          kind: 'Announce',
          word: SpaceWanted$({ kind: 'SpaceWanted', ring: state.synced, id, bytes: edit.bytes }),
        }))
        break matched
      }
    }
    {
      multicastRequest(x, id)
      break matched
    }
  }
}

/**
 * Counts a member's `SpaceReport`, and sends the edit after the last one.
 * (spec/cluster/replication/storage.mu:69)
 */
function countSpace(x: ReplicatorWork, id: number, member: NodeId, enough: boolean): void {
  const { state } = x
  // the ring is ending, so the check will be repeated
  if (!x.asked(
    2,
    state.phase === 'Accepting' &&
      has(valueAt(state.pending, id, 'spec/cluster/replication/storage.mu:70:43').unchecked, member),
  )) return
  state.pending = x.wrote(
    3,
    put(
      state.pending,
      id,
      alter(valueAt(state.pending, id, 'spec/cluster/replication/storage.mu:71:5'), {
        unchecked: without(
          valueAt(state.pending, id, 'spec/cluster/replication/storage.mu:71:30').unchecked,
          setOf<NodeId>([member]),
        ),
      }),
    ),
  )
  if (x.asked(4, !enough)) {
    failForSpace(x, id, member, !valueAt(state.pending, id, 'spec/cluster/replication/storage.mu:74:36').repeated)
  } else if (x.asked(
    5,
    size(valueAt(state.pending, id, 'spec/cluster/replication/storage.mu:75:15').unchecked) === 0,
  )) {
    multicastRequest(x, id)
  }
}

/**
 * Confirms an applied request to its sender. A change of the configuration must be on disk first.
 * (spec/cluster/replication/storage.mu:81)
 */
function reportApplied(x: ReplicatorWork, id: number, order: Order, asker: NodeId): void {
  const { config, state } = x
  if (x.asked(6, config.checksStorage && changesConfiguration(order))) {
    x.emit(CheckStored$({ kind: 'CheckStored', request: RequestKey$({ ring: state.synced, asker, id }) }))
  } else {
    x.emit(Announce$({ kind: 'Announce', word: Applied$({ kind: 'Applied', asker, id }) }))
  }
}

/** spec/cluster/replication/storage.mu:97 */
function failForSpace(x: ReplicatorWork, id: number, node: NodeId, refused: boolean): void {
  x.emit(NoSpace$({ kind: 'NoSpace', id, node, refused }))
  answer(x, id, false)
}

/** Makes a configuration current, and writes it to disk. (spec/cluster/replication.mu:190) */
function store(x: ReplicatorWork, now: Configuration): void {
  const { state } = x
  state.loaded = x.wrote(7, List.of<Configuration>(now))
  x.emit(SaveCib$({ kind: 'SaveCib', stored: Stored$({ current: now, discarded: state.discarded }) }))
}

/**
 * Installs the configuration that the ring has chosen, and preserves the local one if it conflicts. A configuration is *imported* if it
 * was stored by an earlier release that kept no lineage. Two of these cannot be compared, and do not count as a conflict.
 * (spec/cluster/replication.mu:275)
 */
function adopt(x: ReplicatorWork, given2: Configuration): void {
  const { state } = x
  const before2 = configuration(x)
  if (x.asked(8, !same(given2, before2))) {
    const untraced = same(before2.imported, revision(x)) && given2.imported !== null
    const conflict = !untraced && !descends(given2.lineage, revision(x))
    if (x.asked(9, conflict)) {
      state.discarded = x.wrote(10, take(concat(List.of<Configuration>(before2), state.discarded), mostDiscarded))
    }
    x.emit(Superseded$({
      kind: 'Superseded',
      old: revision(x),
      new: itemAt(given2.lineage, 0, '281:45'),
      preserved: includes(state.discarded, before2),
    }))
    store(x, given2)
  }
  for (const one of state.discarded.items) {
    x.emit(Discarded$({ kind: 'Discarded', configuration: one }))
  }
  if (x.asked(11, size(state.discarded) !== 0)) {
    x.emit(Announce$({
      kind: 'Announce',
      word: KeepsAside$({
        kind: 'KeepsAside',
        revisions: new List<Revision>(state.discarded.items.map(d => itemAt(d.lineage, 0, '286:53'))),
      }),
    }))
  }
  x.emit(Synchronized$({ kind: 'Synchronized', cluster: effective(given2), changed: redefined(before2, given2) }))
}

/** spec/cluster/replication.mu:319 */
function multicastRequest(x: ReplicatorWork, id: number): void {
  const { state } = x
  x.emit(Announce$({
    kind: 'Announce',
    word: Asked$({
      kind: 'Asked',
      id,
      order: valueAt(state.pending, id, '320:52').order,
      base: valueAt(state.pending, id, '320:77').base,
    }),
  }))
}

/**
 * Applies a delivered request on every member. The sender then waits for all members' confirmations.
 * (spec/cluster/replication.mu:325)
 */
function apply(x: ReplicatorWork, id: number, order: Order, base: number, from2: NodeId): void {
  const { self, state } = x
  const allowed = state.writable || !needsQuorum(order)
  const before2 = revision(x)
  let accepted: boolean = true as boolean
  matched: {
    if (order.kind === 'Revise') {
      const { edit } = order
      if (x.asked(12, allowed)) {
        accepted = applyEdit(x, edit, from2)
        break matched
      }
    }
    if (order.kind === 'Configure') {
      const { cluster, changed } = order
      if (x.asked(13, allowed)) {
        replace(x, cluster, changed, base)
        break matched
      }
    }
    if (order.kind === 'SetStandby') {
      const { node, on } = order
      if (x.asked(14, allowed)) {
        revise(
          x,
          alter(configuration(x), { standby: merge(configuration(x).standby, mapOf<NodeId, boolean>([[node, on]])) }),
        )
        break matched
      }
    }
    if (order.kind === 'SetTicket') {
      const { granted } = order
      if (x.asked(15, !granted)) {
        x.emit(Obey$({ kind: 'Obey', order, from: from2 }))
        break matched
      }
    }
    {
      if (x.asked(16, allowed)) {
        x.emit(Obey$({ kind: 'Obey', order, from: from2 }))
      }
      break matched
    }
  }
  if (x.asked(17, allowed)) {
    reportApplied(x, id, order, from2)
  }
  // the request is from another node, or was withdrawn
  if (!x.asked(18, from2 === self && has(keysOf(state.pending), id))) return
  state.pending = x.wrote(
    19,
    put(state.pending, id, alter(valueAt(state.pending, id, '341:5'), { waiting: state.replicas })),
  )
  if (x.asked(20, !same(revision(x), before2))) {
    state.pending = x.wrote(
      21,
      put(state.pending, id, alter(valueAt(state.pending, id, '342:31'), { revision: revision(x) })),
    )
  }
  if (x.asked(22, order.kind === 'Revise')) {
    state.pending = x.wrote(
      23,
      put(state.pending, id, alter(valueAt(state.pending, id, '343:29'), { revision: revision(x) })),
    )
  }
  state.pending = x.wrote(
    24,
    put(state.pending, id, alter(valueAt(state.pending, id, '344:5'), { refused: !accepted })),
  )
  if (x.asked(25, !accepted && !valueAt(state.pending, id, '347:29').repeated)) {
    answer(x, id, true)
    return
  }
  if (x.asked(26, !allowed)) {
    answer(x, id, false)
  }
}

/**
 * Applies an edit unless it has been applied already or its base is stale. Returns whether the configuration now includes it.
 * (spec/cluster/replication.mu:355)
 */
function applyEdit(x: ReplicatorWork, edit: Edit, origin: NodeId): boolean {
  const { state } = x
  const before2 = configuration(x)
  if (x.asked(27, tookEffect(before2.edits, origin, edit))) {
    confirmEpoch(x)
    return true
  }
  const results = isCurrent(x, edit.base) ? edited(before2.cluster, edit) : List.of<Cluster>()
  if (x.asked(28, size(results) === 0)) {
    confirmEpoch(x)
    return false
  }
  if (x.asked(29, same(edit.content, Unchanged$({ kind: 'Unchanged' })))) {
    if (x.asked(30, 2 * size(state.replicas) > size(ringNodesOf(before2.cluster)))) {
      confirmEpoch(x)
    }
    return true
  }
  if (x.asked(31, edit.resolves)) {
    forgetConflicts(x)
  }
  revise(
    x,
    alter(redefining(x, itemAt(results, 0, '375:9'), edit.changed), {
      standby: emptyMap<NodeId, boolean>(),
      edits: withEditLogged(before2.edits, origin, edit, next(x).epoch),
    }),
  )
  return true
}

/**
 * Stores the current epoch again as a revision of this ring. An answer may rely only on such a revision, just as Raft commits only
 * entries of the current term. A revision of an earlier ring could still lose to an unacknowledged change that an absent node
 * stored on a ring between that one and this one. (spec/cluster/replication.mu:388)
 */
function confirmEpoch(x: ReplicatorWork): void {
  const { state } = x
  // the revision is from this ring, or is the initial CIB
  if (!x.asked(32, !same(revision(x).ring, state.synced) && revision(x).epoch > 0)) return
  const confirmed = alter(revision(x), { ring: state.synced })
  x.emit(Revised$({ kind: 'Revised', revision: confirmed, parent: revision(x) }))
  store(x, alter(configuration(x), { lineage: extended(configuration(x).lineage, confirmed) }))
}

/** Counts a member's `Applied`, and answers the request after the last one. (spec/cluster/replication.mu:396) */
function confirm(x: ReplicatorWork, id: number, member: NodeId): void {
  const { state } = x
  // the input is from an earlier ring
  if (!x.asked(33, valueAt(state.pending, id, '397:10').waiting !== null)) return
  const waiting = without(valueAt(state.pending, id, '398:20').waiting ?? emptySet<NodeId>(), setOf<NodeId>([member]))
  state.pending = x.wrote(34, put(state.pending, id, alter(valueAt(state.pending, id, '399:5'), { waiting })))
  if (x.asked(35, size(waiting) === 0)) {
    answer(x, id, true)
  }
}

/**
 * Answers a request. `decided`: its outcome is final, whether it succeeded or was refused as stale.
 * (spec/cluster/replication.mu:404)
 */
function answer(x: ReplicatorWork, id: number, decided: boolean): void {
  const { state } = x
  const done2 = decided && !valueAt(state.pending, id, '405:32').refused
  if (x.asked(36, decided && !done2)) {
    x.emit(Stale$({ kind: 'Stale', id }))
  }
  const made = valueAt(state.pending, id, '407:11').revision
  matched: {
    if (made !== null) {
      if (x.asked(37, done2 && made.epoch > 0)) {
        x.emit(Acknowledged$({ kind: 'Acknowledged', revision: made }))
        break matched
      }
    }
    {
      // it acknowledges no change
      break matched
    }
  }
  state.pending = x.wrote(38, dropKeys(state.pending, setOf<number>([id])))
  x.emit(Answer$({ kind: 'Answer', id, done: done2 }))
}

/**
 * Applies `Configure`. `changed` was computed against epoch `base`, so resources that other requests have redefined since then count
 * as changed too. A node's `SetStandby` setting is kept unless the old or the new CIB puts the node in standby.
 * (spec/cluster/replication.mu:419)
 */
function replace(x: ReplicatorWork, cluster: Cluster, changed: SortedSet<string>, base: number): void {
  const before2 = configuration(x)
  const touched = union(
    changed,
    setOf<string>(pairs(before2.defined).filter(([name2, at2]) => at2.epoch > base).map(([name2, at2]) => name2)),
  )
  forgetConflicts(x)
  revise(
    x,
    alter(redefining(x, cluster, touched), {
      standby: dropKeys(
        dropKeys(keepKeys(before2.standby, keysOf(cluster.hosts)), standbyIn(before2.cluster)),
        standbyIn(cluster),
      ),
      edits: alter(before2.edits, { history: List.of<HistoryEntry>() }),
    }),
  )
}

/** spec/cluster/replication.mu:442 */
function forgetConflicts(x: ReplicatorWork): void {
  const { state } = x
  state.discarded = x.wrote(39, List.of<Configuration>())
  state.conflicts = x.wrote(40, emptyMap<NodeId, List<Revision>>())
}

/**
 * Stores a configuration as the next revision, and passes it to the controller.
 * (spec/cluster/replication.mu:460)
 */
function revise(x: ReplicatorWork, now: Configuration): void {
  const changed = redefined(configuration(x), now)
  x.emit(Revised$({ kind: 'Revised', revision: next(x), parent: revision(x) }))
  store(x, alter(now, { lineage: extended(now.lineage, next(x)) }))
  x.emit(Reconfigured$({ kind: 'Reconfigured', cluster: effective(now), changed }))
}

/** spec/cluster/replication/storage.mu:61 */
function needsSpaceCheck({ config, state }: ReplicatorReading, edit: Edit): boolean {
  return config.checksStorage &&
    !same(edit.content, Unchanged$({ kind: 'Unchanged' })) &&
    (size(state.fullDisks) !== 0 || edit.bytes > largestUncheckedEdit)
}

/** spec/cluster/replication.mu:166 */
function configuration({ state }: ReplicatorReading): Configuration {
  return itemAt(state.loaded, 0, '166:39')
}

/** spec/cluster/replication.mu:167 */
function revision({ state }: ReplicatorReading): Revision {
  return itemAt(itemAt(state.loaded, 0, '167:29').lineage, 0, '167:29')
}

/** spec/cluster/replication.mu:254 */
function isOwnRequest({ self, state }: ReplicatorReading, ring: Ring, asker: NodeId, id: number): boolean {
  return same(ring, state.synced) && asker === self && has(keysOf(state.pending), id)
}

/** spec/cluster/replication.mu:256 */
function allHaveIt({ self, state }: ReplicatorReading): boolean {
  return pairs(state.offers).every(
    ([n, offer]) => same(offer.revision, valueAt(state.offers, self, '257:50').revision) &&
      get(state.digests, n) === get(state.digests, self)
  )
}

/**
 * The member with the newest revision. In a tie, a member that has `served` wins: after a split, that is the side that was not
 * fenced. (spec/cluster/replication.mu:261)
 */
function newest({ state }: ReplicatorReading): NodeId {
  let best: NodeId = min(state.replicas, '262:16')
  for (const [n, offer] of pairs(state.offers)) {
    const other = valueAt(state.offers, best, '264:19')
    if (older(other.revision, offer.revision) ||
      !older(offer.revision, other.revision) && offer.served && !other.served) {
      best = n
    }
  }
  return best
}

/**
 * Whether `base` is the current revision, possibly from before a later ring confirmed its epoch.
 * (spec/cluster/replication.mu:383)
 */
function isCurrent(x: ReplicatorReading, base: Revision): boolean {
  return base.epoch === revision(x).epoch && includes(configuration(x).lineage, base)
}

/** spec/cluster/replication.mu:415 */
function next(x: ReplicatorReading): Revision {
  const { state } = x
  return Revision$({ ring: state.synced, epoch: int(revision(x).epoch + 1, '415:55') })
}

/**
 * The configuration with a new CIB, in which the `changed` resources are marked as redefined by the next revision.
 * (spec/cluster/replication.mu:435)
 */
function redefining(x: ReplicatorReading, cluster: Cluster, changed: SortedSet<string>): Configuration {
  return alter(configuration(x), {
    cluster,
    defined: keepKeys(
      merge(configuration(x).defined, mapOf<string, Revision>(changed.items.map(name2 => [name2, next(x)] as const))),
      setOf<string>(cluster.cib.resources.items.map(r => r.name)),
    ),
  })
}

const settingsOfReplicator: Settings<ReplicatorConfig> = {
  fields: [
    { name: 'comparesDigests', shape: { kind: 'bool' }, optional: true },
    { name: 'checksStorage', shape: { kind: 'bool' }, optional: true },
    { name: 'protocol', shape: { kind: 'int' }, optional: true },
  ],
  defaults: {
    comparesDigests: () => false,
    checksStorage: () => false,
    protocol: () => protocolVersion,
  },
  requires: [],
}

const sitesOfReplicator: readonly Site[] = [
  /* 0 */ { kind: 'where', file: 'spec/cluster/replication/storage.mu', line: 54, column: 46, text: 'needsSpaceCheck(edit)' },
  /* 1 */ { kind: 'assign', file: 'spec/cluster/replication/storage.mu', line: 55, column: 7, text: 'pending[id].unchecked := replicas', field: 'pending' },
  /* 2 */ { kind: 'when', file: 'spec/cluster/replication/storage.mu', line: 70, column: 10, text: 'phase == Accepting and member in pending[id].unchecked', reason: 'the ring is ending, so the check will be repeated' },
  /* 3 */ { kind: 'assign', file: 'spec/cluster/replication/storage.mu', line: 71, column: 5, text: 'pending[id].unchecked := pending[id].unchecked - { member }', field: 'pending' },
  /* 4 */ { kind: 'if', file: 'spec/cluster/replication/storage.mu', line: 72, column: 8, text: 'not enough' },
  /* 5 */ { kind: 'if', file: 'spec/cluster/replication/storage.mu', line: 75, column: 15, text: 'pending[id].unchecked == {}' },
  /* 6 */ { kind: 'if', file: 'spec/cluster/replication/storage.mu', line: 82, column: 8, text: 'config.checksStorage and changesConfiguration(order)' },
  /* 7 */ { kind: 'assign', file, line: 191, column: 5, text: 'loaded := [now]', field: 'loaded' },
  /* 8 */ { kind: 'if', file, line: 277, column: 8, text: 'given != before' },
  /* 9 */ { kind: 'if', file, line: 280, column: 10, text: 'conflict' },
  /* 10 */ { kind: 'assign', file, line: 280, column: 21, text: 'discarded := take([before] + discarded, mostDiscarded)', field: 'discarded' },
  /* 11 */ { kind: 'if', file, line: 285, column: 8, text: 'discarded != []' },
  /* 12 */ { kind: 'where', file, line: 330, column: 26, text: 'allowed' },
  /* 13 */ { kind: 'where', file, line: 331, column: 41, text: 'allowed' },
  /* 14 */ { kind: 'where', file, line: 332, column: 34, text: 'allowed' },
  /* 15 */ { kind: 'where', file, line: 336, column: 38, text: 'not granted' },
  /* 16 */ { kind: 'if', file, line: 337, column: 15, text: 'allowed' },
  /* 17 */ { kind: 'if', file, line: 339, column: 8, text: 'allowed' },
  /* 18 */ { kind: 'when', file, line: 340, column: 10, text: 'from == self and id in keys(pending)', reason: 'the request is from another node, or was withdrawn' },
  /* 19 */ { kind: 'assign', file, line: 341, column: 5, text: 'pending[id].waiting := Some(replicas)', field: 'pending' },
  /* 20 */ { kind: 'if', file, line: 342, column: 8, text: 'revision() != before' },
  /* 21 */ { kind: 'assign', file, line: 342, column: 31, text: 'pending[id].revision := Some(revision())', field: 'pending' },
  /* 22 */ { kind: 'if', file, line: 343, column: 8, text: 'order is Revise(_)' },
  /* 23 */ { kind: 'assign', file, line: 343, column: 29, text: 'pending[id].revision := Some(revision())', field: 'pending' },
  /* 24 */ { kind: 'assign', file, line: 344, column: 5, text: 'pending[id].refused := not accepted', field: 'pending' },
  /* 25 */ { kind: 'if', file, line: 347, column: 8, text: 'not accepted and not pending[id].repeated' },
  /* 26 */ { kind: 'if', file, line: 351, column: 8, text: 'not allowed' },
  /* 27 */ { kind: 'if', file, line: 357, column: 8, text: 'tookEffect(before.edits, origin, edit)' },
  /* 28 */ { kind: 'if', file, line: 362, column: 8, text: 'results == []' },
  /* 29 */ { kind: 'if', file, line: 366, column: 8, text: 'edit.content == Unchanged' },
  /* 30 */ { kind: 'if', file, line: 369, column: 10, text: '2 * size(replicas) > size(ringNodesOf(before.cluster))' },
  /* 31 */ { kind: 'if', file, line: 372, column: 8, text: 'edit.resolves' },
  /* 32 */ { kind: 'when', file, line: 389, column: 10, text: 'revision().ring != synced and revision().epoch > 0', reason: 'the revision is from this ring, or is the initial CIB' },
  /* 33 */ { kind: 'when', file, line: 397, column: 10, text: 'pending[id].waiting != None', reason: 'the input is from an earlier ring' },
  /* 34 */ { kind: 'assign', file, line: 399, column: 5, text: 'pending[id].waiting := Some(waiting)', field: 'pending' },
  /* 35 */ { kind: 'if', file, line: 400, column: 8, text: 'waiting == {}' },
  /* 36 */ { kind: 'if', file, line: 406, column: 8, text: 'decided and not done' },
  /* 37 */ { kind: 'where', file, line: 408, column: 24, text: 'done and made.epoch > 0' },
  /* 38 */ { kind: 'assign', file, line: 411, column: 5, text: 'pending := pending - { id }', field: 'pending' },
  /* 39 */ { kind: 'assign', file, line: 443, column: 5, text: 'discarded := []', field: 'discarded' },
  /* 40 */ { kind: 'assign', file, line: 444, column: 5, text: 'conflicts := {}', field: 'conflicts' },
  /* 41 */ { kind: 'when', file: 'spec/cluster/replication/storage.mu', line: 46, column: 10, text: 'full != diskFull', reason: 'the value is unchanged' },
  /* 42 */ { kind: 'assign', file: 'spec/cluster/replication/storage.mu', line: 47, column: 5, text: 'diskFull := full', field: 'diskFull' },
  /* 43 */ { kind: 'if', file: 'spec/cluster/replication/storage.mu', line: 48, column: 8, text: 'replicas != {}' },
  /* 44 */ { kind: 'when', file: 'spec/cluster/replication/storage.mu', line: 89, column: 10, text: 'request.ring == synced', reason: 'the input is from an earlier ring' },
  /* 45 */ { kind: 'if', file: 'spec/cluster/replication/storage.mu', line: 90, column: 8, text: 'stored' },
  /* 46 */ { kind: 'when', file, line: 170, column: 10, text: 'stored is Some(s)', reason: 'no CIB is stored, so the initial one applies' },
  /* 47 */ { kind: 'assign', file, line: 171, column: 5, text: 'loaded := [s.current]', field: 'loaded' },
  /* 48 */ { kind: 'assign', file, line: 172, column: 5, text: 'discarded := s.discarded', field: 'discarded' },
  /* 49 */ { kind: 'when', file, line: 176, column: 10, text: 'loaded == []', reason: 'a stored CIB was loaded' },
  /* 50 */ { kind: 'assign', file, line: 177, column: 5, text: 'loaded := [ Configuration( cluster: cluster, lineage: [Revision(ring: synced, epoch: 0)], standby: {}, defined: {}, imported: None, edits: noEdits ) ]', field: 'loaded' },
  /* 51 */ { kind: 'assign', file, line: 197, column: 21, text: 'become Syncing', field: 'phase' },
  /* 52 */ { kind: 'assign', file, line: 199, column: 5, text: 'become Syncing', field: 'phase' },
  /* 53 */ { kind: 'assign', file, line: 200, column: 5, text: 'synced := ring', field: 'synced' },
  /* 54 */ { kind: 'assign', file, line: 201, column: 5, text: 'replicas := members', field: 'replicas' },
  /* 55 */ { kind: 'assign', file, line: 202, column: 5, text: 'offers := {}', field: 'offers' },
  /* 56 */ { kind: 'assign', file, line: 203, column: 5, text: 'digests := {}', field: 'digests' },
  /* 57 */ { kind: 'assign', file, line: 204, column: 5, text: 'conflicts := {}', field: 'conflicts' },
  /* 58 */ { kind: 'assign', file, line: 205, column: 5, text: 'fullDisks := {}', field: 'fullDisks' },
  /* 59 */ { kind: 'if', file, line: 207, column: 10, text: 'isPerishable(p.order)' },
  /* 60 */ { kind: 'assign', file, line: 210, column: 9, text: 'pending[id] := p with { waiting: None, unchecked: {}, repeated: p.order is Revise(_) }', field: 'pending' },
  /* 61 */ { kind: 'when', file, line: 215, column: 10, text: 'ring == synced', reason: 'the input is from an earlier ring' },
  /* 62 */ { kind: 'if', file, line: 216, column: 8, text: 'diskFull' },
  /* 63 */ { kind: 'if', file, line: 217, column: 8, text: 'config.comparesDigests' },
  /* 64 */ { kind: 'where', file, line: 225, column: 37, text: 'ring == synced' },
  /* 65 */ { kind: 'assign', file, line: 225, column: 55, text: 'digests[from] := digest', field: 'digests' },
  /* 66 */ { kind: 'where', file, line: 226, column: 59, text: 'ring == synced' },
  /* 67 */ { kind: 'assign', file, line: 227, column: 9, text: 'offers[from] := Offer(revision: theirs, served: running, protocol: version)', field: 'offers' },
  /* 68 */ { kind: 'when', file, line: 228, column: 14, text: 'replicas subset keys(offers)', reason: 'some members have not offered their revision yet' },
  /* 69 */ { kind: 'assign', file, line: 229, column: 9, text: 'protocol := min([offer.protocol for _, offer in offers])', field: 'protocol' },
  /* 70 */ { kind: 'if', file, line: 231, column: 12, text: 'allHaveIt()' },
  /* 71 */ { kind: 'if', file, line: 233, column: 19, text: 'self == newest()' },
  /* 72 */ { kind: 'assign', file, line: 236, column: 9, text: 'offers := {}', field: 'offers' },
  /* 73 */ { kind: 'where', file, line: 238, column: 34, text: 'ring == synced' },
  /* 74 */ { kind: 'assign', file, line: 239, column: 36, text: 'conflicts[from] := revisions', field: 'conflicts' },
  /* 75 */ { kind: 'where', file, line: 240, column: 47, text: 'phase == Accepting' },
  /* 76 */ { kind: 'where', file, line: 241, column: 32, text: 'asker == self and id in keys(pending)' },
  /* 77 */ { kind: 'where', file, line: 242, column: 40, text: 'isOwnRequest(ring, asker, id)' },
  /* 78 */ { kind: 'where', file, line: 243, column: 36, text: 'ring == synced' },
  /* 79 */ { kind: 'assign', file, line: 243, column: 54, text: 'fullDisks := if full then fullDisks + { from } else fullDisks - { from }', field: 'fullDisks' },
  /* 80 */ { kind: 'where', file, line: 245, column: 42, text: 'ring == synced' },
  /* 81 */ { kind: 'where', file, line: 249, column: 50, text: 'isOwnRequest(ring, asker, id)' },
  /* 82 */ { kind: 'if', file, line: 293, column: 8, text: 'phase == Syncing' },
  /* 83 */ { kind: 'assign', file, line: 296, column: 5, text: 'become Accepting', field: 'phase' },
  /* 84 */ { kind: 'assign', file, line: 297, column: 5, text: 'writable := quorate', field: 'writable' },
  /* 85 */ { kind: 'when', file, line: 298, column: 10, text: 'quorate', reason: 'nothing changes without quorum' },
  /* 86 */ { kind: 'assign', file, line: 299, column: 5, text: 'served := true', field: 'served' },
  /* 87 */ { kind: 'if', file, line: 301, column: 8, text: 'revision().ring.seq == 0' },
  /* 88 */ { kind: 'when', file, line: 310, column: 10, text: 'id not in keys(pending)', reason: 'the request is already pending' },
  /* 89 */ { kind: 'if', file, line: 311, column: 8, text: 'order is Revise(_) and exists _, p in pending: p.order is Revise(_)' },
  /* 90 */ { kind: 'assign', file, line: 316, column: 5, text: 'pending[id] := Pending(order: order, base: revision().epoch, waiting: None, revision: None, unchecked: {})', field: 'pending' },
  /* 91 */ { kind: 'if', file, line: 317, column: 8, text: 'phase == Accepting' },
  /* 92 */ { kind: 'if', file, line: 317, column: 50, text: 'isPerishable(order)' },
  /* 93 */ { kind: 'assign', file, line: 322, column: 21, text: 'pending := pending - { id }', field: 'pending' },
]

const rulesOfReplicator: Rules<ReplicatorConfig, ReplicatorState> = {
  state: [
    { name: 'loaded', shape: { kind: 'list', of: ConfigurationShape }, durable: false },
    { name: 'discarded', shape: { kind: 'list', of: ConfigurationShape }, durable: false },
    { name: 'synced', shape: RingShape, durable: false },
    { name: 'replicas', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'offers', shape: { kind: 'map', key: { kind: 'node' }, of: OfferShape }, durable: false },
    { name: 'protocol', shape: { kind: 'int' }, durable: false },
    { name: 'digests', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'text' } }, durable: false },
    { name: 'served', shape: { kind: 'bool' }, durable: false },
    { name: 'pending', shape: { kind: 'map', key: { kind: 'int' }, of: PendingShape }, durable: false },
    {
      name: 'conflicts',
      shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'list', of: RevisionShape } },
      durable: false,
    },
    { name: 'writable', shape: { kind: 'bool' }, durable: false, phases: ['Accepting'] },
    { name: 'diskFull', shape: { kind: 'bool' }, durable: false },
    { name: 'fullDisks', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
  ],
  fresh: freshOfReplicator,
  react: reactOfReplicator,
  draft: (before, write) => produce<ReplicatorState, Open<ReplicatorState>>(before, write),
}

/** spec/cluster/replication.mu:125 */
export const Replicator: Machine<ReplicatorConfig, ReplicatorState, {
  hears: DiskChanged
    | SpaceChecked
    | StoredChecked
    | CibLoaded
    | FirstCib
    | Transitional
    | Regular
    | SyncDone
    | Announced
    | Serving
    | Ask
    | Withdraw
    | Amend,
  emits: Announce
    | CheckStored
    | NoSpace
    | SaveCib
    | Superseded
    | Discarded
    | Synchronized
    | Obey
    | Revised
    | Stale
    | Acknowledged
    | Answer
    | Reconfigured
    | Loaded
    | ProtocolAgreed
    | CheckSpace
    | InForce,
  messages: never,
}> = {
  kind: 'machine',
  name: 'Replicator',
  module: 'cluster/replication',
  hash: '15f5739ddf8d77d14fc93db3cd6e518a9c2f008ca0c5bc2780596acff4daa85c',
  config: settingsOfReplicator.fields,
  phases: ['Syncing', 'Accepting'],
  state: rulesOfReplicator.state,
  timers: [],
  receives: [],
  hears: [
    DiskChangedShape,
    SpaceCheckedShape,
    StoredCheckedShape,
    CibLoadedShape,
    FirstCibShape,
    TransitionalShape,
    RegularShape,
    SyncDoneShape,
    AnnouncedShape,
    ServingShape,
    AskShape,
    WithdrawShape,
    AmendShape,
  ],
  sends: [],
  emits: [
    AnnounceShape,
    CheckStoredShape,
    NoSpaceShape,
    SaveCibShape,
    SupersededShape,
    DiscardedShape,
    SynchronizedShape,
    ObeyShape,
    RevisedShape,
    StaleShape,
    AcknowledgedShape,
    AnswerShape,
    ReconfiguredShape,
    LoadedShape,
    ProtocolAgreedShape,
    CheckSpaceShape,
    InForceShape,
  ],
  sites: sitesOfReplicator,
  rules: rulesOfReplicator,
  configure: (self, given) => configure(settingsOfReplicator, self, given),
  initial: (context, kept) => firstState(rulesOfReplicator, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfReplicator, context, state, input, watch),
  quick: quickStep(rulesOfReplicator, copyOfReplicator, settleOfReplicator),
}
