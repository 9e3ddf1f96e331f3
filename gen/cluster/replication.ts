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
  intersect,
  keepKeys,
  keepPairs,
  keysOf,
  mapValues,
  merge,
  only,
  pairs,
  put,
  size,
  subset,
  take,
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
  onlyFor,
  takeStep,
} from '../../src/core/reduce.ts'
import type { RecordShape } from '../../src/core/shape.ts'
import { List, type Rec, type SortedMap, type SortedSet, maker, mapOf, same, setOf } from '../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../src/core/work.ts'
import { type Content, type Edit, type HistoryEntry, noEdits, tookEffect, withEditLogged } from '../cluster/edits.ts'
import {
  type Naming,
  NamingShape,
  type NodeName,
  NodeNameShape,
  type NodelistFile,
  type Rejection,
  agreedNames,
  allWitnessed,
  reconciled,
  rejections,
} from '../cluster/identity.ts'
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
  type Drain,
  DrainShape,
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
  type StateSetAside,
  StateSetAsideShape,
  type Synchronized,
  SynchronizedShape,
  type Withdraw,
  WithdrawShape,
  booleanValue,
  mappingOf,
  ringNodesOf,
  satellitesOf,
  withMapping,
} from '../cluster/messages.ts'
import { type Amend, AmendShape, type RosterIs, RosterIsShape } from '../cluster/nodelist.ts'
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
  type Home,
  HomeShape,
  type Provenance,
  ProvenanceShape,
  fitOf,
  hasCib,
  hasMoved,
  related,
  rightful,
} from '../cluster/provenance.ts'
import {
  type CibWanted,
  CibWantedShape,
  type Described,
  DescribedShape,
  type Description,
  DescriptionShape,
  type HomeLoaded,
  HomeLoadedShape,
  type NodesCorrected,
  NodesCorrectedShape,
  type SaveHome,
  SaveHomeShape,
  type SupplyCib,
  SupplyCibShape,
  type TurnedAway,
  TurnedAwayShape,
  namesIn,
} from '../cluster/replication/introductions.ts'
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
import { type Revision, RevisionShape, descends, extended, older, unused } from '../cluster/revisions.ts'
import { withNodesChanged } from '../cluster/roster.ts'
import { identityProtocol, oldestProtocol, protocolVersion } from '../cluster/versions.ts'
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
import { type QuorumChanged, QuorumChangedShape } from '../votequorum/messages.ts'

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
 * `cluster/replication/introductions` first excludes the configurations of other clusters, and corrects the nodes of every CIB.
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
const { int, itemAt, max, min, replaceAt, valueAt } = partialOps(file)

/**
 * The contents of the disk. `discarded` holds the configurations that lost a conflict, until the operator replaces the CIB or resolves
 * them. (spec/cluster/replication.mu:42)
 */
export type Stored = Rec & { readonly current: Configuration; readonly discarded: List<Configuration> }

/** From the store, at startup. (spec/cluster/replication.mu:46) */
export type CibLoaded = Rec & { readonly kind: 'CibLoaded'; readonly stored: Stored | null }

/** To the store. (spec/cluster/replication.mu:48) */
export type SaveCib = Rec & { readonly kind: 'SaveCib'; readonly stored: Stored }

/**
 * To the runtime, on each new ring: make this losing configuration available to the operator.
 * (spec/cluster/replication.mu:50)
 */
export type Discarded = Rec & { readonly kind: 'Discarded'; readonly configuration: Configuration }

/**
 * Comes before the `RequestAnswered` to an edit whose base is not the cluster's revision. The edit will never take effect.
 * (spec/cluster/replication.mu:53)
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
 * - `unchecked`: the members whose `SpaceReport` is outstanding. (spec/cluster/replication.mu:81)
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

/** The contents of a member's `RevisionOffer`. (spec/cluster/replication.mu:91) */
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
const HomeLoaded$ = maker<HomeLoaded>('kind', 'home')
const Ring$ = maker<Ring>('rep', 'seq')
const SpaceReport$ = maker<CibWord>('kind', 'ring', 'asker', 'id', 'enough')
const Announce$ = maker<Announce>('kind', 'word')
const Applied$ = maker<CibWord>('kind', 'asker', 'id')
const NotStored$ = maker<CibWord>('kind', 'ring', 'asker', 'id')
const Configuration$ = maker<Configuration>('cluster', 'lineage', 'standby', 'defined', 'imported', 'edits')
const CibSupplied$ = maker<CibWord>('kind', 'ring', 'configuration')
const Loaded$ = maker<Loaded>('kind', 'cluster')
const Revision$ = maker<Revision>('ring', 'epoch')
const HasDigest$ = maker<CibWord>('kind', 'ring', 'digest')
const Offers$ = maker<CibWord>('kind', 'ring', 'revision', 'served', 'protocol')
const Offer$ = maker<Offer>('revision', 'served', 'protocol')
const ProtocolAgreed$ = maker<ProtocolAgreed>('kind', 'protocol')
const Hands$ = maker<CibWord>('kind', 'ring', 'configuration')
const RequestKey$ = maker<RequestKey>('ring', 'asker', 'id')
const CheckSpace$ = maker<CheckSpace>('kind', 'request', 'bytes')
const InForce$ = maker<InForce>('kind', 'ring', 'revision')
const Drain$ = maker<Drain>('kind')
const Answer$ = maker<Answer>('kind', 'id', 'done')
const Pending$ = maker<Pending>('order', 'base', 'waiting', 'revision', 'unchecked', 'repeated', 'refused')
const DiskReport$ = maker<CibWord>('kind', 'ring', 'full')
const SpaceWanted$ = maker<CibWord>('kind', 'ring', 'id', 'bytes')
const CheckStored$ = maker<CheckStored>('kind', 'request')
const NoSpace$ = maker<NoSpace>('kind', 'id', 'node', 'refused')
const SaveHome$ = maker<SaveHome>('kind', 'home')
const Naming$ = maker<Naming>('file', 'witnessed', 'established')
const Introduction$ = maker<CibWord>('kind', 'ring', 'naming', 'folder', 'revision')
const TurnedAway$ = maker<TurnedAway>('kind', 'node', 'why')
const CibWanted$ = maker<CibWanted>('kind')
const StateSetAside$ = maker<StateSetAside>('kind', 'revision', 'established')
const NodesCorrected$ = maker<NodesCorrected>('kind', 'before', 'after', 'dropped')
const Revised$ = maker<Revised>('kind', 'revision', 'parent')
const Stored$ = maker<Stored>('current', 'discarded')
const SaveCib$ = maker<SaveCib>('kind', 'stored')
const Superseded$ = maker<Superseded>('kind', 'old', 'new', 'preserved')
const Discarded$ = maker<Discarded>('kind', 'configuration')
const KeepsAside$ = maker<CibWord>('kind', 'revisions')
const Synchronized$ = maker<Synchronized>('kind', 'cluster', 'changed')
const Asked$ = maker<CibWord>('kind', 'id', 'order', 'base')
const Obey$ = maker<Obey>('kind', 'order', 'from')
const Unchanged$ = maker<Content>('kind')
const Stale$ = maker<Stale>('kind', 'id')
const Acknowledged$ = maker<Acknowledged>('kind', 'revision')
const Reconfigured$ = maker<Reconfigured>('kind', 'cluster', 'changed')
const Provenance$ = maker<Provenance>('cluster', 'holding', 'fit', 'firstCib', 'nodes')

export const mostDiscarded: number = 8

/**
 * Applies a `Delta`. The list is empty if the delta was made from a different CIB.
 * (spec/cluster/replication.mu:56)
 */
export function patched(cluster: Cluster, source: string, compiled: string): List<Cluster> {
  return external('cluster/replication.patched', cluster, source, compiled)
}

/** spec/cluster/replication.mu:57 */
export function digestOf(source: string): string {
  return external('cluster/replication.digestOf', source)
}

/** The CIB with the standby settings from `SetStandby` applied. (spec/cluster/replication.mu:94) */
export function effective(configuration2: Configuration): Cluster {
  let cluster: Cluster = configuration2.cluster
  for (const [n, on] of pairs(keepKeys(configuration2.standby, keysOf(cluster.hosts)))) {
    const h = valueAt(cluster.hosts, n, '97:13')
    cluster = alter(cluster, {
      cib: alter(cluster.cib, {
        nodes: replaceAt(
          cluster.cib.nodes,
          h,
          alter(itemAt(cluster.cib.nodes, h, '98:5'), {
            permanent: concat(
              List.of<Block>(
                Block$({
                  rule: Known$({ kind: 'Known', holds: true }),
                  values: mapOf<string, Value>([['standby', booleanValue(on)]]),
                }),
              ),
              itemAt(cluster.cib.nodes, h, '99:84').permanent,
            ),
          }),
          '98:5',
        ),
      }),
    })
  }
  return cluster
}

/** The nodes that the CIB itself puts in standby. (spec/cluster/replication.mu:105) */
export function standbyIn(cluster: Cluster): SortedSet<NodeId> {
  return setOf<NodeId>(
    pairs(cluster.hosts).filter(
      ([n, h]) => boolValue(merged(itemAt(cluster.cib.nodes, h, '109:28').permanent, emptyContext), 'standby', false)
    ).map(([n, h]) => n),
  )
}

/** The resources whose parameters differ between two configurations. (spec/cluster/replication.mu:113) */
export function redefined(before2: Configuration, after: Configuration): SortedSet<string> {
  return only(
    union(keysOf(before2.defined), keysOf(after.defined)),
    name2 => !same(get(before2.defined, name2), get(after.defined, name2)),
  )
}

/** The CIB after an edit, or an empty list if the edit does not apply. (spec/cluster/replication.mu:121) */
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
 * (spec/cluster/replication.mu:128)
 */
export function isPerishable(order: Order): boolean {
  return order.kind === 'LeaseTicket' ||
    order.kind === 'ConfirmFenced' ||
    order.kind === 'Fence' ||
    order.kind === 'FenceAtOnce'
}

/** spec/cluster/replication.mu:131 */
export function needsQuorum(order: Order): boolean {
  return !(same(order, Retire$({ kind: 'Retire' })) ||
    same(order, Barrier$({ kind: 'Barrier' })) ||
    order.kind === 'CleanUp')
}

export interface CibStoreConfig {}

export interface CibStoreState {
  readonly stored: Stored | null
  readonly recordedHome: Home | null
  readonly armed: SortedSet<Named>
}

type CibStoreGiven = Given<CibStoreConfig>
type CibStoreReading = Reading<CibStoreConfig, CibStoreState>
type CibStoreWork = Work<CibStoreConfig, CibStoreState>

/** The state before `start`. */
function freshOfCibStore(): CibStoreState {
  return {
    stored: null,
    recordedHome: null,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfCibStore(state: CibStoreState): Open<CibStoreState> {
  return {
    stored: state.stored,
    recordedHome: state.recordedHome,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfCibStore(name: string): Reaction<CibStoreWork> {
  return match<string, Reaction<CibStoreWork>>(name)
    .with('start', () => x => onStart(x))
    .with('SaveHome', () => (x, { body }) => onSaveHome(x, body as SaveHome))
    .with('SaveCib', () => (x, { body }) => onSaveCib(x, body as SaveCib))
    .otherwise(() => ignoring('not handled here'))
}

/** spec/cluster/replication.mu:65 */
function onStart(x: CibStoreWork): void {
  const { state } = x
  x.emit(CibLoaded$({ kind: 'CibLoaded', stored: state.stored }))
  const home = state.recordedHome
  if (home !== null) {
    x.emit(HomeLoaded$({ kind: 'HomeLoaded', home }))
  } else {}
}

/** spec/cluster/replication.mu:69 */
function onSaveHome(x: CibStoreWork, { home }: SaveHome): void {
  const { state } = x
  state.recordedHome = x.wrote(0, home)
}

/** spec/cluster/replication.mu:70 */
function onSaveCib(x: CibStoreWork, { stored: now }: SaveCib): void {
  const { state } = x
  state.stored = x.wrote(1, now)
}

const settingsOfCibStore: Settings<CibStoreConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfCibStore: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 69, column: 23, text: 'recordedHome := Some(home)', field: 'recordedHome' },
  /* 1 */ { kind: 'assign', file, line: 70, column: 29, text: 'stored := Some(now)', field: 'stored' },
]

const rulesOfCibStore: Rules<CibStoreConfig, CibStoreState> = {
  state: [
    { name: 'stored', shape: { kind: 'option', of: StoredShape }, durable: true },
    { name: 'recordedHome', shape: { kind: 'option', of: HomeShape }, durable: true },
  ],
  fresh: freshOfCibStore,
  react: reactOfCibStore,
  draft: (before, write) => produce<CibStoreState, Open<CibStoreState>>(before, write),
}

/**
 * The disk. It is a separate machine so that models can replace it with one that fails.
 * (spec/cluster/replication.mu:60)
 */
export const CibStore: Machine<CibStoreConfig, CibStoreState, {
  hears: SaveHome | SaveCib,
  emits: CibLoaded | HomeLoaded,
  messages: never,
}> = {
  kind: 'machine',
  name: 'CibStore',
  module: 'cluster/replication',
  hash: 'ed87aef2351c407592767139948c9bd0d462ec0ea778c99f8bb1119cee7f6e1f',
  config: settingsOfCibStore.fields,
  phases: [],
  state: rulesOfCibStore.state,
  timers: [],
  receives: [],
  hears: [SaveHomeShape, SaveCibShape],
  sends: [],
  emits: [CibLoadedShape, HomeLoadedShape],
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
  readonly description: Description | null
  readonly home: Home | null
  /** These two are as in `Naming`. While a ring acts, all its members have witnessed the same. */
  readonly established: boolean
  readonly witnessed: SortedMap<NodeId, NodeName>
  /** The members' introductions on this ring. */
  readonly namings: SortedMap<NodeId, Naming>
  readonly folders: SortedMap<NodeId, Provenance>
  readonly revisions: SortedMap<NodeId, Revision>
  /** The agreed names. There are none on a ring of an earlier protocol. */
  readonly names: SortedMap<NodeId, NodeName>
  /** The members that the CIB must have. With a dynamic nodelist, `cluster/nodelist` adds them instead. */
  readonly joining: SortedSet<NodeId>
  /** The members whose revisions do not count. */
  readonly outsiders: SortedSet<NodeId>
  /** The ring waits for `SupplyCib`, and has the quorum for it. */
  readonly wantsCib: boolean
  readonly hasQuorum: boolean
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
    description: null,
    home: null,
    established: false,
    witnessed: emptyMap<NodeId, NodeName>(),
    namings: emptyMap<NodeId, Naming>(),
    folders: emptyMap<NodeId, Provenance>(),
    revisions: emptyMap<NodeId, Revision>(),
    names: emptyMap<NodeId, NodeName>(),
    joining: emptySet<NodeId>(),
    outsiders: emptySet<NodeId>(),
    wantsCib: false,
    hasQuorum: false,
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
    description: state.description,
    home: state.home,
    established: state.established,
    witnessed: state.witnessed,
    namings: state.namings,
    folders: state.folders,
    revisions: state.revisions,
    names: state.names,
    joining: state.joining,
    outsiders: state.outsiders,
    wantsCib: state.wantsCib,
    hasQuorum: state.hasQuorum,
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
    .with('HomeLoaded', () => (x, { body }) => onHomeLoaded(x, body as HomeLoaded))
    .with('QuorumChanged', () => (x, { body }) => onQuorumChanged(x, body as QuorumChanged))
    .with('Described', () => (x, { body }) => onDescribed(x, body as Described))
    .with('RosterIs', () => (x, { body }) => onRosterIs(x, body as RosterIs))
    .with('SupplyCib', () => (x, { body }) => onSupplyCib(x, body as SupplyCib))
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
        'Introduction',
        'Hands',
        'CibSupplied',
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
  if (!x.asked(73, full !== state.diskFull)) return x.refuse(73) // the value is unchanged
  state.diskFull = x.wrote(74, full)
  if (x.asked(75, size(state.replicas) !== 0)) {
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
  if (!x.asked(76, same(request.ring, state.synced))) return x.refuse(76) // the input is from an earlier ring
  if (x.asked(77, stored)) {
    x.emit(Announce$({ kind: 'Announce', word: Applied$({ kind: 'Applied', asker: request.asker, id: request.id }) }))
  } else {
    x.emit(Announce$({
      kind: 'Announce',
      word: NotStored$({ kind: 'NotStored', ring: state.synced, asker: request.asker, id: request.id }),
    }))
  }
}

/** spec/cluster/replication/introductions.mu:61 */
function onHomeLoaded(x: ReplicatorWork, { home: stored }: HomeLoaded): void {
  const { state } = x
  state.home = x.wrote(78, stored)
}

/** spec/cluster/replication/introductions.mu:62 */
function onQuorumChanged(x: ReplicatorWork, { quorate }: QuorumChanged): void {
  const { state } = x
  if (x.asked(79, state.description !== null)) {
    state.hasQuorum = x.wrote(80, quorate)
  }
}

/** spec/cluster/replication/introductions.mu:65 */
function onDescribed(x: ReplicatorWork, { description: now }: Described): void {
  const { self, state } = x
  state.description = x.wrote(81, now)
  if (x.asked(82, state.established)) {
    recordHome(x)
  }
  if (x.asked(
    83,
    has(state.namings, self) &&
      !same(valueAt(state.namings, self, 'spec/cluster/replication/introductions.mu:68:28').file, ownFile(x, now)),
  )) {
    introduce(x)
  }
}

/** spec/cluster/replication/introductions.mu:70 */
function onRosterIs(x: ReplicatorWork, { roster }: RosterIs): void {
  const { state } = x
  if (!x.asked(84, state.description !== null)) return x.refuse(84) // names are taken as given
  state.witnessed = x.wrote(85, keepKeys(state.witnessed, roster.active))
  // the cluster is starting, or its home is recorded
  if (!x.asked(86, roster.quorate && roster.started && !state.established)) return x.refuse(86)
  state.established = x.wrote(87, true)
  recordHome(x)
}

/** spec/cluster/replication/introductions.mu:163 */
function onSupplyCib(x: ReplicatorWork, { cluster }: SupplyCib): void {
  const { state } = x
  // the ring has a CIB, or cannot change it
  if (!x.asked(88, state.wantsCib && state.hasQuorum && identifies(x))) return x.refuse(88)
  const supplied = Configuration$({
    cluster,
    lineage: List.of<Revision>(next(x)),
    standby: emptyMap<NodeId, boolean>(),
    defined: emptyMap<string, Revision>(),
    imported: null,
    edits: noEdits,
  })
  x.emit(Announce$({
    kind: 'Announce',
    word: CibSupplied$({ kind: 'CibSupplied', ring: state.synced, configuration: supplied }),
  }))
}

/** spec/cluster/replication.mu:179 */
function onCibLoaded(x: ReplicatorWork, { stored }: CibLoaded): void {
  const { state } = x
  if (!x.asked(89, stored !== null)) return x.refuse(89) // no CIB is stored, so the initial one applies
  if (stored !== null) {
    state.loaded = x.wrote(90, List.of<Configuration>(stored.current))
    state.discarded = x.wrote(91, stored.discarded)
    x.emit(Loaded$({ kind: 'Loaded', cluster: effective(stored.current) }))
  } else {}
}

/** spec/cluster/replication.mu:185 */
function onFirstCib(x: ReplicatorWork, { cluster }: FirstCib): void {
  const { state } = x
  if (!x.asked(92, size(state.loaded) === 0)) return x.refuse(92) // a stored CIB was loaded
  state.loaded = x.wrote(
    93,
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

/** spec/cluster/replication.mu:207 */
function onTransitional(x: ReplicatorWork): void {
  x.become(94, 'Syncing')
}

/** spec/cluster/replication.mu:208 */
function onRegular(x: ReplicatorWork, { ring, members }: Regular): void {
  const { state } = x
  x.become(95, 'Syncing')
  state.synced = x.wrote(96, ring)
  state.replicas = x.wrote(97, members)
  state.offers = x.wrote(98, emptyMap<NodeId, Offer>())
  state.digests = x.wrote(99, emptyMap<NodeId, string>())
  state.conflicts = x.wrote(100, emptyMap<NodeId, List<Revision>>())
  state.fullDisks = x.wrote(101, emptySet<NodeId>())
  forgetIntroductions(x)
  for (const [id, p] of pairs(state.pending)) {
    if (x.asked(102, isPerishable(p.order))) {
      answer(x, id, false)
    } else {
      state.pending = x.wrote(
        103,
        put(
          state.pending,
          id,
          alter(p, { waiting: null, unchecked: emptySet<NodeId>(), repeated: p.order.kind === 'Revise' }),
        ),
      )
    }
  }
}

/** spec/cluster/replication.mu:225 */
function onSyncDone(x: ReplicatorWork, { ring }: SyncDone): void {
  const { config, state } = x
  if (!x.asked(104, same(ring, state.synced))) return x.refuse(104) // the input is from an earlier ring
  if (x.asked(105, state.diskFull)) {
    reportDisk(x)
  }
  if (x.asked(106, config.comparesDigests)) {
    x.emit(Announce$({
      kind: 'Announce',
      word: HasDigest$({ kind: 'HasDigest', ring, digest: digestOf(configuration(x).cluster.source) }),
    }))
  }
  introduce(x)
  x.emit(Announce$({
    kind: 'Announce',
    word: Offers$({
      kind: 'Offers',
      ring,
      revision: offeredRevision(x),
      served: state.served,
      protocol: config.protocol,
    }),
  }))
}

/** spec/cluster/replication.mu:235 */
function onAnnounced(x: ReplicatorWork, { word: msg, from: from2 }: Announced): void {
  const { self, state } = x
  matched: {
    if (msg.kind === 'HasDigest') {
      const { ring, digest } = msg
      if (x.asked(107, same(ring, state.synced))) {
        state.digests = x.wrote(108, put(state.digests, from2, digest))
        break matched
      }
    }
    if (msg.kind === 'Offers') {
      const { ring: ring2, revision: theirs, served: running, protocol: version } = msg
      if (x.asked(109, same(ring2, state.synced))) {
        state.offers = x.wrote(
          110,
          put(state.offers, from2, Offer$({ revision: theirs, served: running, protocol: version })),
        )
        // some members have not offered their revision yet
        if (!x.asked(111, subset(state.replicas, keysOf(state.offers)))) return x.refuse(111)
        state.protocol = x.wrote(112, min(new List<number>(state.offers.values.map(offer => offer.protocol)), '241:21'))
        // a member's release is too old, as `cluster/versions` reports
        if (!x.asked(113, state.protocol >= oldestProtocol)) return x.refuse(113)
        x.emit(ProtocolAgreed$({ kind: 'ProtocolAgreed', protocol: state.protocol }))
        const admitted = admitMembers(x)
        if (x.asked(114, admitted && allHaveIt(x))) {
          adopt(x, configuration(x), false)
        } else if (x.asked(115, admitted && self === newest(x))) {
          x.emit(Announce$({
            kind: 'Announce',
            word: Hands$({ kind: 'Hands', ring: ring2, configuration: configuration(x) }),
          }))
        }
        state.offers = x.wrote(116, emptyMap<NodeId, Offer>())
        break matched
      }
    }
    if (msg.kind === 'Introduction') {
      const { ring: ring3, naming, folder, revision: theirs2 } = msg
      if (x.asked(117, same(ring3, state.synced) && has(naming.file.names, from2))) {
        noteIntroduction(x, from2, naming, folder, theirs2)
        break matched
      }
    }
    if (msg.kind === 'Hands') {
      const { ring: ring4, configuration: given2 } = msg
      if (x.asked(118, same(ring4, state.synced) && !state.wantsCib && state.protocol >= oldestProtocol)) {
        adopt(x, given2, isForeignTo(x, from2))
        break matched
      }
    }
    if (msg.kind === 'CibSupplied') {
      const { ring: ring5, configuration: given3 } = msg
      if (x.asked(119, same(ring5, state.synced) && state.wantsCib)) {
        state.wantsCib = x.wrote(120, false)
        const complete = correct(x, given3, listedRingNodes(x))
        adopt(x, complete, isForeignTo(x, from2))
        break matched
      }
    }
    if (msg.kind === 'KeepsAside') {
      const { revisions } = msg
      state.conflicts = x.wrote(121, put(state.conflicts, from2, revisions))
      break matched
    }
    if (msg.kind === 'Asked') {
      const { id, order, base } = msg
      if (x.asked(122, state.phase === 'Accepting')) {
        apply(x, id, order, base, from2)
        break matched
      }
    }
    if (msg.kind === 'Applied') {
      const { asker, id: id2 } = msg
      if (x.asked(123, asker === self && has(keysOf(state.pending), id2))) {
        confirm(x, id2, from2)
        break matched
      }
    }
    if (msg.kind === 'NotStored') {
      const { ring: ring6, asker: asker2, id: id3 } = msg
      if (x.asked(124, isOwnRequest(x, ring6, asker2, id3))) {
        failForSpace(x, id3, from2, false)
        break matched
      }
    }
    if (msg.kind === 'DiskReport') {
      const { ring: ring7, full } = msg
      if (x.asked(125, same(ring7, state.synced))) {
        state.fullDisks = x.wrote(
          126,
          full ? union(state.fullDisks, setOf<NodeId>([from2])) : without(state.fullDisks, setOf<NodeId>([from2])),
        )
        break matched
      }
    }
    if (msg.kind === 'SpaceWanted') {
      const { ring: ring8, id: id4, bytes } = msg
      if (x.asked(127, same(ring8, state.synced))) {
        x.emit(CheckSpace$({ kind: 'CheckSpace', request: RequestKey$({ ring: ring8, asker: from2, id: id4 }), bytes }))
        break matched
      }
    }
    if (msg.kind === 'SpaceReport') {
      const { ring: ring9, asker: asker3, id: id5, enough } = msg
      if (x.asked(128, isOwnRequest(x, ring9, asker3, id5))) {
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
 * (spec/cluster/replication.mu:327)
 */
function onServing(x: ReplicatorWork, { quorate }: Serving): void {
  const { state } = x
  if (x.asked(129, state.phase === 'Syncing')) {
    for (const id of keysOf(state.pending).items) {
      submit(x, id)
    }
  }
  x.become(130, 'Accepting')
  state.writable = x.wrote(131, quorate)
  if (!x.asked(132, quorate)) return x.refuse(132) // nothing changes without quorum
  state.served = x.wrote(133, true)
  if (x.asked(134, revision(x).ring.seq === 0)) {
    store(x, alter(configuration(x), { lineage: List.of<Revision>(Revision$({ ring: state.synced, epoch: 0 })) }))
  }
  storeCorrection(x)
  x.emit(InForce$({ kind: 'InForce', ring: state.synced, revision: revision(x) }))
}

/** spec/cluster/replication.mu:345 */
function onAsk(x: ReplicatorWork, { id, order }: Ask): void {
  const { state } = x
  if (!x.asked(135, !has(keysOf(state.pending), id))) return x.refuse(135) // the request is already pending
  if (x.asked(136, state.wantsCib && same(order, Retire$({ kind: 'Retire' })))) {
    x.emit(Drain$({ kind: 'Drain' }))
  }
  if (x.asked(137, order.kind === 'Revise' && state.pending.values.some(p => p.order.kind === 'Revise'))) {
    x.emit(Answer$({ kind: 'Answer', id, done: false }))
    return
  }
  state.pending = x.wrote(
    138,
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
  if (x.asked(139, state.phase === 'Accepting')) {
    submit(x, id)
  } else if (x.asked(140, isPerishable(order))) {
    answer(x, id, false)
  }
}

/** spec/cluster/replication.mu:359 */
function onWithdraw(x: ReplicatorWork, { id }: Withdraw): void {
  const { state } = x
  state.pending = x.wrote(141, dropKeys(state.pending, setOf<number>([id])))
}

/** Adds and removes nodes, as `cluster/nodelist` has decided. (spec/cluster/replication.mu:485) */
function onAmend(x: ReplicatorWork, { added, removed }: Amend): void {
  const before2 = configuration(x)
  const cluster = withMapping(before2.cluster, withNodesChanged(mappingOf(before2.cluster), added, removed))
  const now = correct(x, alter(before2, { cluster, standby: dropKeys(before2.standby, removed) }), emptySet<NodeId>())
  revise(x, now)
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

/** spec/cluster/replication/introductions.mu:77 */
function recordHome(x: ReplicatorWork): void {
  const { state } = x
  if (!x.asked(7, state.description !== null)) return // the value is unchanged
  const own = state.description
  if (own !== null) {
    if (!x.asked(8, !same(state.home, own.home))) return // the value is unchanged
    state.home = x.wrote(9, own.home)
    x.emit(SaveHome$({ kind: 'SaveHome', home: own.home }))
  } else {}
}

/** spec/cluster/replication/introductions.mu:103 */
function forgetIntroductions(x: ReplicatorWork): void {
  const { state } = x
  state.namings = x.wrote(10, emptyMap<NodeId, Naming>())
  state.folders = x.wrote(11, emptyMap<NodeId, Provenance>())
  state.revisions = x.wrote(12, emptyMap<NodeId, Revision>())
  state.names = x.wrote(13, emptyMap<NodeId, NodeName>())
  state.outsiders = x.wrote(14, emptySet<NodeId>())
  state.wantsCib = x.wrote(15, false)
}

/** spec/cluster/replication/introductions.mu:111 */
function introduce(x: ReplicatorWork): void {
  const { state } = x
  if (!x.asked(16, state.description !== null)) return // names are taken as given
  const own = state.description
  if (own !== null) {
    const naming = Naming$({ file: ownFile(x, own), witnessed: state.witnessed, established: state.established })
    x.emit(Announce$({
      kind: 'Announce',
      word: Introduction$({
        kind: 'Introduction',
        ring: state.synced,
        naming,
        folder: ownFolder(x, own),
        revision: revision(x),
      }),
    }))
  } else {}
}

/**
 * A later introduction on the same ring follows a reload. One that arrives during the exchange of status counts from the next change.
 * (spec/cluster/replication/introductions.mu:119)
 */
function noteIntroduction(
  x: ReplicatorWork,
  member: NodeId,
  naming: Naming,
  folder: Provenance,
  theirs: Revision,
): void {
  const { state } = x
  state.namings = x.wrote(17, put(state.namings, member, naming))
  if (x.asked(18, !has(state.folders, member))) {
    state.folders = x.wrote(19, put(state.folders, member, folder))
    state.revisions = x.wrote(20, put(state.revisions, member, theirs))
  }
  // the CIB cannot change now
  if (!x.asked(21, state.phase === 'Accepting' && state.writable && identifies(x))) return
  agreeOnNames(x, configuration(x).cluster)
  if (x.asked(22, !same(corrected(x, configuration(x), emptySet<NodeId>()), configuration(x)))) {
    reviseCorrected(x, configuration(x))
  }
}

/**
 * Applies the rules to the complete round. Returns whether the members can go on to choose a configuration.
 * (spec/cluster/replication/introductions.mu:131)
 */
function admitMembers(x: ReplicatorWork): boolean {
  const { self, state } = x
  if (x.asked(23, !identifies(x))) {
    state.witnessed = x.wrote(24, dropKeys(state.witnessed, state.replicas))
    state.wantsCib = x.wrote(
      25,
      state.folders.values.some(one => one.holding === 'LostCib' || hasMoved(one)) &&
        state.offers.values.every(offer => offer.revision.ring.seq === 0),
    )
  } else {
    const rejected = rejections(state.namings)
    for (const [node, why] of pairs(rejected)) {
      x.emit(TurnedAway$({ kind: 'TurnedAway', node, why }))
    }
    if (x.asked(26, has(rejected, self))) {
      x.emit(Drain$({ kind: 'Drain' }))
    }
    if (x.asked(27, size(rejected) !== 0)) {
      return false
    }
    state.witnessed = x.wrote(28, allWitnessed(state.namings))
    const listed = max(
      new List<number>(
        state.namings.values.map(
          m => size(new List<NodeId>(pairs(m.file.names).filter(([n, one2]) => !one2.satellite).map(([n, one2]) => n)))
        ),
      ),
      'spec/cluster/replication/introductions.mu:143:20',
    )
    state.outsiders = x.wrote(
      29,
      without(
        state.replicas,
        rightful(
          state.folders,
          setOf<NodeId>(pairs(state.namings).filter(([n2, m2]) => m2.established).map(([n2, m2]) => n2)),
          listed,
        ),
      ),
    )
    state.offers = x.wrote(
      30,
      mapValues(
        state.offers,
        (offer2, n3) => alter(offer2, {
          revision: valueAt(state.revisions, n3, 'spec/cluster/replication/introductions.mu:145:45'),
        }),
      ),
    )
    state.wantsCib = x.wrote(31, same(state.outsiders, state.replicas))
  }
  if (x.asked(32, state.wantsCib)) {
    x.emit(CibWanted$({ kind: 'CibWanted' }))
  }
  return !state.wantsCib
}

/**
 * Preserves this node's configuration for the operator, and has the other machines forget what they stored with it.
 * (spec/cluster/replication/introductions.mu:157)
 */
function setAside(x: ReplicatorWork): void {
  const { state } = x
  preserve(x, configuration(x))
  x.emit(StateSetAside$({ kind: 'StateSetAside', revision: revision(x), established: state.established }))
  recordHome(x)
}

/** spec/cluster/replication/introductions.mu:185 */
function agreeOnNames(x: ReplicatorWork, cluster: Cluster): void {
  const { state } = x
  if (!x.asked(33, identifies(x))) return // the ring takes the CIB's names as given
  state.names = x.wrote(
    34,
    agreedNames(state.witnessed, new List<NodelistFile>(state.namings.values.map(m => m.file)), mappingOf(cluster)),
  )
  state.joining = x.wrote(35, state.namings.values.some(m2 => m2.file.dynamic) ? emptySet<NodeId>() : state.replicas)
}

/** Corrects a configuration, and reports what was wrong. (spec/cluster/replication/introductions.mu:199) */
function correct(x: ReplicatorWork, given2: Configuration, kept: SortedSet<NodeId>): Configuration {
  agreeOnNames(x, given2.cluster)
  const now = corrected(x, given2, kept)
  if (x.asked(36, !same(now, given2))) {
    const before2 = namesIn(given2.cluster)
    const after = namesIn(now.cluster)
    x.emit(NodesCorrected$({
      kind: 'NodesCorrected',
      before: before2,
      after,
      dropped: without(
        setOf<string>(given2.cluster.cib.nodes.items.map(one => one.name)),
        toSet(concat(valuesOf(before2), valuesOf(after))),
      ),
    }))
  }
  return now
}

/**
 * Stores a new CIB as the next revision. It cannot remove a node that may run resources.
 * (spec/cluster/replication/introductions.mu:214)
 */
function reviseCorrected(x: ReplicatorWork, given2: Configuration): void {
  const { state } = x
  const now = correct(x, given2, intersect(keysOf(state.witnessed), keysOf(configuration(x).cluster.hosts)))
  revise(x, now)
}

/**
 * Stores the correction that the controller has used since the ring began.
 * (spec/cluster/replication/introductions.mu:220)
 */
function storeCorrection(x: ReplicatorWork): void {
  const now = corrected(x, configuration(x), emptySet<NodeId>())
  if (!x.asked(37, !same(now, configuration(x)))) return // the stored CIB is right
  x.emit(Revised$({ kind: 'Revised', revision: next(x), parent: revision(x) }))
  store(x, alter(now, { lineage: extended(now.lineage, next(x)) }))
}

/** Makes a configuration current, and writes it to disk. (spec/cluster/replication.mu:200) */
function store(x: ReplicatorWork, now: Configuration): void {
  const { state } = x
  state.loaded = x.wrote(38, List.of<Configuration>(now))
  x.emit(SaveCib$({ kind: 'SaveCib', stored: Stored$({ current: now, discarded: state.discarded }) }))
}

/**
 * Installs the configuration that the ring has chosen, and preserves the local one if it conflicts. A configuration is *imported* if it
 * was stored by an earlier release that kept no lineage. Two of these cannot be compared, and do not count as a conflict.
 * (spec/cluster/replication.mu:304)
 */
function adopt(x: ReplicatorWork, given2: Configuration, foreign: boolean): void {
  const { state } = x
  const before2 = configuration(x)
  if (x.asked(39, foreign)) {
    setAside(x)
    store(x, given2)
  } else if (x.asked(40, !same(given2, before2))) {
    const untraced = same(before2.imported, revision(x)) && given2.imported !== null
    const conflict = !untraced && !descends(given2.lineage, revision(x))
    if (x.asked(41, conflict)) {
      preserve(x, before2)
    }
    x.emit(Superseded$({
      kind: 'Superseded',
      old: revision(x),
      new: itemAt(given2.lineage, 0, '313:45'),
      preserved: includes(state.discarded, before2),
    }))
    store(x, given2)
  }
  for (const one of state.discarded.items) {
    x.emit(Discarded$({ kind: 'Discarded', configuration: one }))
  }
  if (x.asked(42, size(state.discarded) !== 0)) {
    x.emit(Announce$({
      kind: 'Announce',
      word: KeepsAside$({
        kind: 'KeepsAside',
        revisions: new List<Revision>(state.discarded.items.map(d => itemAt(d.lineage, 0, '318:53'))),
      }),
    }))
  }
  const now = correct(x, given2, emptySet<NodeId>())
  const changed = foreign
    ? setOf<string>(before2.cluster.cib.resources.items.map(r => r.name))
    : redefined(before2, given2)
  x.emit(Synchronized$({ kind: 'Synchronized', cluster: effective(now), changed }))
}

/** spec/cluster/replication.mu:324 */
function preserve(x: ReplicatorWork, loser: Configuration): void {
  const { state } = x
  state.discarded = x.wrote(43, take(concat(List.of<Configuration>(loser), state.discarded), mostDiscarded))
}

/** spec/cluster/replication.mu:356 */
function multicastRequest(x: ReplicatorWork, id: number): void {
  const { state } = x
  x.emit(Announce$({
    kind: 'Announce',
    word: Asked$({
      kind: 'Asked',
      id,
      order: valueAt(state.pending, id, '357:52').order,
      base: valueAt(state.pending, id, '357:77').base,
    }),
  }))
}

/**
 * Applies a delivered request on every member. The sender then waits for all members' confirmations.
 * (spec/cluster/replication.mu:362)
 */
function apply(x: ReplicatorWork, id: number, order: Order, base: number, from2: NodeId): void {
  const { self, state } = x
  const allowed = state.writable || !needsQuorum(order)
  const before2 = revision(x)
  let accepted: boolean = true as boolean
  matched: {
    if (order.kind === 'Revise') {
      const { edit } = order
      if (x.asked(44, allowed)) {
        accepted = applyEdit(x, edit, from2)
        break matched
      }
    }
    if (order.kind === 'Configure') {
      const { cluster, changed } = order
      if (x.asked(45, allowed)) {
        replace(x, cluster, changed, base)
        break matched
      }
    }
    if (order.kind === 'SetStandby') {
      const { node, on } = order
      if (x.asked(46, allowed)) {
        revise(
          x,
          alter(configuration(x), { standby: merge(configuration(x).standby, mapOf<NodeId, boolean>([[node, on]])) }),
        )
        break matched
      }
    }
    if (order.kind === 'SetTicket') {
      const { granted } = order
      if (x.asked(47, !granted)) {
        x.emit(Obey$({ kind: 'Obey', order, from: from2 }))
        break matched
      }
    }
    {
      if (x.asked(48, allowed)) {
        x.emit(Obey$({ kind: 'Obey', order, from: from2 }))
      }
      break matched
    }
  }
  if (x.asked(49, allowed)) {
    reportApplied(x, id, order, from2)
  }
  // the request is from another node, or was withdrawn
  if (!x.asked(50, from2 === self && has(keysOf(state.pending), id))) return
  state.pending = x.wrote(
    51,
    put(state.pending, id, alter(valueAt(state.pending, id, '378:5'), { waiting: state.replicas })),
  )
  if (x.asked(52, !same(revision(x), before2))) {
    state.pending = x.wrote(
      53,
      put(state.pending, id, alter(valueAt(state.pending, id, '379:31'), { revision: revision(x) })),
    )
  }
  if (x.asked(54, order.kind === 'Revise')) {
    state.pending = x.wrote(
      55,
      put(state.pending, id, alter(valueAt(state.pending, id, '380:29'), { revision: revision(x) })),
    )
  }
  state.pending = x.wrote(
    56,
    put(state.pending, id, alter(valueAt(state.pending, id, '381:5'), { refused: !accepted })),
  )
  if (x.asked(57, !accepted && !valueAt(state.pending, id, '384:29').repeated)) {
    answer(x, id, true)
    return
  }
  if (x.asked(58, !allowed)) {
    answer(x, id, false)
  }
}

/**
 * Applies an edit unless it has been applied already or its base is stale. Returns whether the configuration now includes it.
 * (spec/cluster/replication.mu:392)
 */
function applyEdit(x: ReplicatorWork, edit: Edit, origin: NodeId): boolean {
  const { state } = x
  const before2 = configuration(x)
  if (x.asked(59, tookEffect(before2.edits, origin, edit))) {
    confirmEpoch(x)
    return true
  }
  const results = isCurrent(x, edit.base) ? edited(before2.cluster, edit) : List.of<Cluster>()
  if (x.asked(60, size(results) === 0)) {
    confirmEpoch(x)
    return false
  }
  if (x.asked(61, same(edit.content, Unchanged$({ kind: 'Unchanged' })))) {
    if (x.asked(62, 2 * size(state.replicas) > size(ringNodesOf(before2.cluster)))) {
      confirmEpoch(x)
    }
    return true
  }
  if (x.asked(63, edit.resolves)) {
    forgetConflicts(x)
  }
  reviseCorrected(
    x,
    alter(redefining(x, itemAt(results, 0, '412:9'), edit.changed), {
      standby: emptyMap<NodeId, boolean>(),
      edits: withEditLogged(before2.edits, origin, edit, next(x).epoch),
    }),
  )
  return true
}

/**
 * Stores the current epoch again as a revision of this ring. An answer may rely only on such a revision, just as Raft commits only
 * entries of the current term. A revision of an earlier ring could still lose to an unacknowledged change that an absent node
 * stored on a ring between that one and this one. (spec/cluster/replication.mu:425)
 */
function confirmEpoch(x: ReplicatorWork): void {
  const { state } = x
  // the revision is from this ring, or is the initial CIB
  if (!x.asked(64, !same(revision(x).ring, state.synced) && revision(x).epoch > 0)) return
  const confirmed = alter(revision(x), { ring: state.synced })
  x.emit(Revised$({ kind: 'Revised', revision: confirmed, parent: revision(x) }))
  store(x, alter(configuration(x), { lineage: extended(configuration(x).lineage, confirmed) }))
}

/** Counts a member's `Applied`, and answers the request after the last one. (spec/cluster/replication.mu:433) */
function confirm(x: ReplicatorWork, id: number, member: NodeId): void {
  const { state } = x
  // the input is from an earlier ring
  if (!x.asked(65, valueAt(state.pending, id, '434:10').waiting !== null)) return
  const waiting = without(valueAt(state.pending, id, '435:20').waiting ?? emptySet<NodeId>(), setOf<NodeId>([member]))
  state.pending = x.wrote(66, put(state.pending, id, alter(valueAt(state.pending, id, '436:5'), { waiting })))
  if (x.asked(67, size(waiting) === 0)) {
    answer(x, id, true)
  }
}

/**
 * Answers a request. `decided`: its outcome is final, whether it succeeded or was refused as stale.
 * (spec/cluster/replication.mu:441)
 */
function answer(x: ReplicatorWork, id: number, decided: boolean): void {
  const { state } = x
  const done2 = decided && !valueAt(state.pending, id, '442:32').refused
  if (x.asked(68, decided && !done2)) {
    x.emit(Stale$({ kind: 'Stale', id }))
  }
  const made = valueAt(state.pending, id, '444:11').revision
  matched: {
    if (made !== null) {
      if (x.asked(69, done2 && made.epoch > 0)) {
        x.emit(Acknowledged$({ kind: 'Acknowledged', revision: made }))
        break matched
      }
    }
    {
      // it acknowledges no change
      break matched
    }
  }
  state.pending = x.wrote(70, dropKeys(state.pending, setOf<number>([id])))
  x.emit(Answer$({ kind: 'Answer', id, done: done2 }))
}

/**
 * Applies `Configure`. `changed` was computed against epoch `base`, so resources that other requests have redefined since then count
 * as changed too. A node's `SetStandby` setting is kept unless the old or the new CIB puts the node in standby.
 * (spec/cluster/replication.mu:456)
 */
function replace(x: ReplicatorWork, cluster: Cluster, changed: SortedSet<string>, base: number): void {
  const before2 = configuration(x)
  const touched = union(
    changed,
    setOf<string>(pairs(before2.defined).filter(([name2, at2]) => at2.epoch > base).map(([name2, at2]) => name2)),
  )
  forgetConflicts(x)
  reviseCorrected(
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

/** spec/cluster/replication.mu:479 */
function forgetConflicts(x: ReplicatorWork): void {
  const { state } = x
  state.discarded = x.wrote(71, List.of<Configuration>())
  state.conflicts = x.wrote(72, emptyMap<NodeId, List<Revision>>())
}

/**
 * Stores a configuration as the next revision, and passes it to the controller.
 * (spec/cluster/replication.mu:493)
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

/**
 * Omits the satellites that run no resources, of which there may be thousands.
 * (spec/cluster/replication/introductions.mu:84)
 */
function ownFile(x: ReplicatorReading, own: Description): NodelistFile {
  const needed = satellitesOf(configuration(x).cluster)
  return alter(own.file, { names: keepPairs(own.file.names, (n, one) => !one.satellite || has(needed, n)) })
}

/** spec/cluster/replication/introductions.mu:88 */
function ownFolder(x: ReplicatorReading, own: Description): Provenance {
  const { state } = x
  return Provenance$({
    cluster: own.cluster,
    holding: revision(x).epoch > 0
      ? 'ChangedCib'
      : revision(x).ring.seq > 0 ? 'FirstCibUsed' : own.damaged ? 'LostCib' : 'NoCib',
    fit: fitOf(state.home, own.home, revision(x).ring.seq > 0 && !state.served ? own.named : ''),
    firstCib: (state.home ?? own.home).firstCib,
    nodes: ringNodesOf(configuration(x).cluster),
  })
}

/**
 * A ring of an earlier protocol compares only the offers, so a folder that has moved offers nothing.
 * (spec/cluster/replication/introductions.mu:100)
 */
function offeredRevision(x: ReplicatorReading): Revision {
  const { self, state } = x
  const own = state.description
  if (own !== null) {
    if (hasMoved(ownFolder(x, own))) {
      return unused(self)
    }
  }
  {
    return revision(x)
  }
}

/** spec/cluster/replication/introductions.mu:116 */
function identifies({ state }: ReplicatorReading): boolean {
  return state.protocol >= identityProtocol && subset(state.replicas, keysOf(state.namings))
}

/**
 * Whether this node's configuration is of another cluster than that of `sender`.
 * (spec/cluster/replication/introductions.mu:153)
 */
function isForeignTo(x: ReplicatorReading, sender: NodeId): boolean {
  const { self, state } = x
  return identifies(x) &&
    hasCib(valueAt(state.folders, self, 'spec/cluster/replication/introductions.mu:154:29')) &&
    (same(state.outsiders, state.replicas) ||
      !related(
        valueAt(state.folders, self, 'spec/cluster/replication/introductions.mu:154:86'),
        valueAt(state.folders, sender, 'spec/cluster/replication/introductions.mu:154:101'),
      ))
}

/**
 * A supplied CIB must have these even with a dynamic nodelist, because no member remembers which of them have joined.
 * (spec/cluster/replication/introductions.mu:177)
 */
function listedRingNodes({ state }: ReplicatorReading): SortedSet<NodeId> {
  let listed: SortedSet<NodeId> = emptySet<NodeId>()
  for (const m of state.namings.values) {
    listed = union(listed, setOf<NodeId>(pairs(m.file.names).filter(([n, one]) => !one.satellite).map(([n, one]) => n)))
  }
  return listed
}

/**
 * A configuration with the agreed names, and with the `kept` nodes.
 * (spec/cluster/replication/introductions.mu:192)
 */
function corrected({ state }: ReplicatorReading, given2: Configuration, kept: SortedSet<NodeId>): Configuration {
  if (size(state.names) === 0) {
    return given2
  }
  return alter(given2, {
    cluster: withMapping(
      given2.cluster,
      reconciled(mappingOf(given2.cluster), state.names, union(kept, state.joining)),
    ),
  })
}

/** spec/cluster/replication.mu:176 */
function configuration({ state }: ReplicatorReading): Configuration {
  return itemAt(state.loaded, 0, '176:39')
}

/** spec/cluster/replication.mu:177 */
function revision({ state }: ReplicatorReading): Revision {
  return itemAt(itemAt(state.loaded, 0, '177:29').lineage, 0, '177:29')
}

/** spec/cluster/replication.mu:282 */
function isOwnRequest({ self, state }: ReplicatorReading, ring: Ring, asker: NodeId, id: number): boolean {
  return same(ring, state.synced) && asker === self && has(keysOf(state.pending), id)
}

/** spec/cluster/replication.mu:284 */
function allHaveIt({ self, state }: ReplicatorReading): boolean {
  return size(state.outsiders) === 0 &&
    pairs(state.offers).every(
      ([n, offer]) => same(offer.revision, valueAt(state.offers, self, '286:56').revision) &&
        get(state.digests, n) === get(state.digests, self)
    )
}

/**
 * The member with the newest revision. In a tie, a member that has `served` wins: after a split, that is the side that was not
 * fenced. (spec/cluster/replication.mu:290)
 */
function newest({ state }: ReplicatorReading): NodeId {
  let best: NodeId = min(without(state.replicas, state.outsiders), '291:16')
  for (const [n, offer] of pairs(dropKeys(state.offers, state.outsiders))) {
    const other = valueAt(state.offers, best, '293:19')
    if (older(other.revision, offer.revision) ||
      !older(offer.revision, other.revision) && offer.served && !other.served) {
      best = n
    }
  }
  return best
}

/**
 * Whether `base` is the current revision, possibly from before a later ring confirmed its epoch.
 * (spec/cluster/replication.mu:420)
 */
function isCurrent(x: ReplicatorReading, base: Revision): boolean {
  return base.epoch === revision(x).epoch && includes(configuration(x).lineage, base)
}

/** spec/cluster/replication.mu:452 */
function next(x: ReplicatorReading): Revision {
  const { state } = x
  return Revision$({ ring: state.synced, epoch: int(revision(x).epoch + 1, '452:55') })
}

/**
 * The configuration with a new CIB, in which the `changed` resources are marked as redefined by the next revision.
 * (spec/cluster/replication.mu:472)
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
  /* 7 */ { kind: 'when', file: 'spec/cluster/replication/introductions.mu', line: 78, column: 10, text: 'description is Some(own) and home != Some(own.home)', reason: 'the value is unchanged' },
  /* 8 */ { kind: 'when', file: 'spec/cluster/replication/introductions.mu', line: 78, column: 39, text: 'home != Some(own.home)', reason: 'the value is unchanged' },
  /* 9 */ { kind: 'assign', file: 'spec/cluster/replication/introductions.mu', line: 79, column: 5, text: 'home := Some(own.home)', field: 'home' },
  /* 10 */ { kind: 'assign', file: 'spec/cluster/replication/introductions.mu', line: 104, column: 5, text: 'namings := {}', field: 'namings' },
  /* 11 */ { kind: 'assign', file: 'spec/cluster/replication/introductions.mu', line: 105, column: 5, text: 'folders := {}', field: 'folders' },
  /* 12 */ { kind: 'assign', file: 'spec/cluster/replication/introductions.mu', line: 106, column: 5, text: 'revisions := {}', field: 'revisions' },
  /* 13 */ { kind: 'assign', file: 'spec/cluster/replication/introductions.mu', line: 107, column: 5, text: 'names := {}', field: 'names' },
  /* 14 */ { kind: 'assign', file: 'spec/cluster/replication/introductions.mu', line: 108, column: 5, text: 'outsiders := {}', field: 'outsiders' },
  /* 15 */ { kind: 'assign', file: 'spec/cluster/replication/introductions.mu', line: 109, column: 5, text: 'wantsCib := false', field: 'wantsCib' },
  /* 16 */ { kind: 'when', file: 'spec/cluster/replication/introductions.mu', line: 112, column: 10, text: 'description is Some(own)', reason: 'names are taken as given' },
  /* 17 */ { kind: 'assign', file: 'spec/cluster/replication/introductions.mu', line: 120, column: 5, text: 'namings[member] := naming', field: 'namings' },
  /* 18 */ { kind: 'if', file: 'spec/cluster/replication/introductions.mu', line: 121, column: 8, text: 'member not in folders' },
  /* 19 */ { kind: 'assign', file: 'spec/cluster/replication/introductions.mu', line: 122, column: 7, text: 'folders[member] := folder', field: 'folders' },
  /* 20 */ { kind: 'assign', file: 'spec/cluster/replication/introductions.mu', line: 123, column: 7, text: 'revisions[member] := theirs', field: 'revisions' },
  /* 21 */ { kind: 'when', file: 'spec/cluster/replication/introductions.mu', line: 125, column: 10, text: 'phase == Accepting and writable and identifies()', reason: 'the CIB cannot change now' },
  /* 22 */ { kind: 'if', file: 'spec/cluster/replication/introductions.mu', line: 127, column: 8, text: 'corrected(configuration(), {}) != configuration()' },
  /* 23 */ { kind: 'if', file: 'spec/cluster/replication/introductions.mu', line: 132, column: 8, text: 'not identifies()' },
  /* 24 */ { kind: 'assign', file: 'spec/cluster/replication/introductions.mu', line: 133, column: 7, text: 'witnessed := witnessed - replicas', field: 'witnessed' },
  /* 25 */ { kind: 'assign', file: 'spec/cluster/replication/introductions.mu', line: 134, column: 7, text: 'wantsCib := (exists _, one in folders: one.holding == LostCib or hasMoved(one)) and forall _, offer in offers: offer.revision.ring.seq == 0', field: 'wantsCib' },
  /* 26 */ { kind: 'if', file: 'spec/cluster/replication/introductions.mu', line: 140, column: 10, text: 'self in rejected' },
  /* 27 */ { kind: 'if', file: 'spec/cluster/replication/introductions.mu', line: 141, column: 10, text: 'rejected != {}' },
  /* 28 */ { kind: 'assign', file: 'spec/cluster/replication/introductions.mu', line: 142, column: 7, text: 'witnessed := allWitnessed(namings)', field: 'witnessed' },
  /* 29 */ { kind: 'assign', file: 'spec/cluster/replication/introductions.mu', line: 144, column: 7, text: 'outsiders := replicas - rightful(folders, { n for n, m in namings where m.established }, listed)', field: 'outsiders' },
  /* 30 */ { kind: 'assign', file: 'spec/cluster/replication/introductions.mu', line: 145, column: 7, text: 'offers := { n: offer with { revision: revisions[n] } for n, offer in offers }', field: 'offers' },
  /* 31 */ { kind: 'assign', file: 'spec/cluster/replication/introductions.mu', line: 146, column: 7, text: 'wantsCib := outsiders == replicas', field: 'wantsCib' },
  /* 32 */ { kind: 'if', file: 'spec/cluster/replication/introductions.mu', line: 148, column: 8, text: 'wantsCib' },
  /* 33 */ { kind: 'when', file: 'spec/cluster/replication/introductions.mu', line: 186, column: 10, text: 'identifies()', reason: 'the ring takes the CIB\'s names as given' },
  /* 34 */ { kind: 'assign', file: 'spec/cluster/replication/introductions.mu', line: 187, column: 5, text: 'names := agreedNames(witnessed, [m.file for _, m in namings], mappingOf(cluster))', field: 'names' },
  /* 35 */ { kind: 'assign', file: 'spec/cluster/replication/introductions.mu', line: 188, column: 5, text: 'joining := if exists _, m in namings: m.file.dynamic then {} else replicas', field: 'joining' },
  /* 36 */ { kind: 'if', file: 'spec/cluster/replication/introductions.mu', line: 202, column: 8, text: 'now != given' },
  /* 37 */ { kind: 'when', file: 'spec/cluster/replication/introductions.mu', line: 222, column: 10, text: 'now != configuration()', reason: 'the stored CIB is right' },
  /* 38 */ { kind: 'assign', file, line: 201, column: 5, text: 'loaded := [now]', field: 'loaded' },
  /* 39 */ { kind: 'if', file, line: 306, column: 8, text: 'foreign' },
  /* 40 */ { kind: 'if', file, line: 309, column: 15, text: 'given != before' },
  /* 41 */ { kind: 'if', file, line: 312, column: 10, text: 'conflict' },
  /* 42 */ { kind: 'if', file, line: 317, column: 8, text: 'discarded != []' },
  /* 43 */ { kind: 'assign', file, line: 324, column: 44, text: 'discarded := take([loser] + discarded, mostDiscarded)', field: 'discarded' },
  /* 44 */ { kind: 'where', file, line: 367, column: 26, text: 'allowed' },
  /* 45 */ { kind: 'where', file, line: 368, column: 41, text: 'allowed' },
  /* 46 */ { kind: 'where', file, line: 369, column: 34, text: 'allowed' },
  /* 47 */ { kind: 'where', file, line: 373, column: 38, text: 'not granted' },
  /* 48 */ { kind: 'if', file, line: 374, column: 15, text: 'allowed' },
  /* 49 */ { kind: 'if', file, line: 376, column: 8, text: 'allowed' },
  /* 50 */ { kind: 'when', file, line: 377, column: 10, text: 'from == self and id in keys(pending)', reason: 'the request is from another node, or was withdrawn' },
  /* 51 */ { kind: 'assign', file, line: 378, column: 5, text: 'pending[id].waiting := Some(replicas)', field: 'pending' },
  /* 52 */ { kind: 'if', file, line: 379, column: 8, text: 'revision() != before' },
  /* 53 */ { kind: 'assign', file, line: 379, column: 31, text: 'pending[id].revision := Some(revision())', field: 'pending' },
  /* 54 */ { kind: 'if', file, line: 380, column: 8, text: 'order is Revise(_)' },
  /* 55 */ { kind: 'assign', file, line: 380, column: 29, text: 'pending[id].revision := Some(revision())', field: 'pending' },
  /* 56 */ { kind: 'assign', file, line: 381, column: 5, text: 'pending[id].refused := not accepted', field: 'pending' },
  /* 57 */ { kind: 'if', file, line: 384, column: 8, text: 'not accepted and not pending[id].repeated' },
  /* 58 */ { kind: 'if', file, line: 388, column: 8, text: 'not allowed' },
  /* 59 */ { kind: 'if', file, line: 394, column: 8, text: 'tookEffect(before.edits, origin, edit)' },
  /* 60 */ { kind: 'if', file, line: 399, column: 8, text: 'results == []' },
  /* 61 */ { kind: 'if', file, line: 403, column: 8, text: 'edit.content == Unchanged' },
  /* 62 */ { kind: 'if', file, line: 406, column: 10, text: '2 * size(replicas) > size(ringNodesOf(before.cluster))' },
  /* 63 */ { kind: 'if', file, line: 409, column: 8, text: 'edit.resolves' },
  /* 64 */ { kind: 'when', file, line: 426, column: 10, text: 'revision().ring != synced and revision().epoch > 0', reason: 'the revision is from this ring, or is the initial CIB' },
  /* 65 */ { kind: 'when', file, line: 434, column: 10, text: 'pending[id].waiting != None', reason: 'the input is from an earlier ring' },
  /* 66 */ { kind: 'assign', file, line: 436, column: 5, text: 'pending[id].waiting := Some(waiting)', field: 'pending' },
  /* 67 */ { kind: 'if', file, line: 437, column: 8, text: 'waiting == {}' },
  /* 68 */ { kind: 'if', file, line: 443, column: 8, text: 'decided and not done' },
  /* 69 */ { kind: 'where', file, line: 445, column: 24, text: 'done and made.epoch > 0' },
  /* 70 */ { kind: 'assign', file, line: 448, column: 5, text: 'pending := pending - { id }', field: 'pending' },
  /* 71 */ { kind: 'assign', file, line: 480, column: 5, text: 'discarded := []', field: 'discarded' },
  /* 72 */ { kind: 'assign', file, line: 481, column: 5, text: 'conflicts := {}', field: 'conflicts' },
  /* 73 */ { kind: 'when', file: 'spec/cluster/replication/storage.mu', line: 46, column: 10, text: 'full != diskFull', reason: 'the value is unchanged' },
  /* 74 */ { kind: 'assign', file: 'spec/cluster/replication/storage.mu', line: 47, column: 5, text: 'diskFull := full', field: 'diskFull' },
  /* 75 */ { kind: 'if', file: 'spec/cluster/replication/storage.mu', line: 48, column: 8, text: 'replicas != {}' },
  /* 76 */ { kind: 'when', file: 'spec/cluster/replication/storage.mu', line: 89, column: 10, text: 'request.ring == synced', reason: 'the input is from an earlier ring' },
  /* 77 */ { kind: 'if', file: 'spec/cluster/replication/storage.mu', line: 90, column: 8, text: 'stored' },
  /* 78 */ { kind: 'assign', file: 'spec/cluster/replication/introductions.mu', line: 61, column: 33, text: 'home := Some(stored)', field: 'home' },
  /* 79 */ { kind: 'if', file: 'spec/cluster/replication/introductions.mu', line: 63, column: 8, text: 'description != None' },
  /* 80 */ { kind: 'assign', file: 'spec/cluster/replication/introductions.mu', line: 63, column: 30, text: 'hasQuorum := quorate', field: 'hasQuorum' },
  /* 81 */ { kind: 'assign', file: 'spec/cluster/replication/introductions.mu', line: 66, column: 5, text: 'description := Some(now)', field: 'description' },
  /* 82 */ { kind: 'if', file: 'spec/cluster/replication/introductions.mu', line: 67, column: 8, text: 'established' },
  /* 83 */ { kind: 'if', file: 'spec/cluster/replication/introductions.mu', line: 68, column: 8, text: 'self in namings and namings[self].file != ownFile(now)' },
  /* 84 */ { kind: 'when', file: 'spec/cluster/replication/introductions.mu', line: 71, column: 10, text: 'description != None', reason: 'names are taken as given' },
  /* 85 */ { kind: 'assign', file: 'spec/cluster/replication/introductions.mu', line: 72, column: 5, text: 'witnessed := witnessed & roster.active', field: 'witnessed' },
  /* 86 */ { kind: 'when', file: 'spec/cluster/replication/introductions.mu', line: 73, column: 10, text: 'roster.quorate and roster.started and not established', reason: 'the cluster is starting, or its home is recorded' },
  /* 87 */ { kind: 'assign', file: 'spec/cluster/replication/introductions.mu', line: 74, column: 5, text: 'established := true', field: 'established' },
  /* 88 */ { kind: 'when', file: 'spec/cluster/replication/introductions.mu', line: 164, column: 10, text: 'wantsCib and hasQuorum and identifies()', reason: 'the ring has a CIB, or cannot change it' },
  /* 89 */ { kind: 'when', file, line: 180, column: 10, text: 'stored is Some(s)', reason: 'no CIB is stored, so the initial one applies' },
  /* 90 */ { kind: 'assign', file, line: 181, column: 5, text: 'loaded := [s.current]', field: 'loaded' },
  /* 91 */ { kind: 'assign', file, line: 182, column: 5, text: 'discarded := s.discarded', field: 'discarded' },
  /* 92 */ { kind: 'when', file, line: 186, column: 10, text: 'loaded == []', reason: 'a stored CIB was loaded' },
  /* 93 */ { kind: 'assign', file, line: 187, column: 5, text: 'loaded := [ Configuration( cluster: cluster, lineage: [Revision(ring: synced, epoch: 0)], standby: {}, defined: {}, imported: None, edits: noEdits ) ]', field: 'loaded' },
  /* 94 */ { kind: 'assign', file, line: 207, column: 21, text: 'become Syncing', field: 'phase' },
  /* 95 */ { kind: 'assign', file, line: 209, column: 5, text: 'become Syncing', field: 'phase' },
  /* 96 */ { kind: 'assign', file, line: 210, column: 5, text: 'synced := ring', field: 'synced' },
  /* 97 */ { kind: 'assign', file, line: 211, column: 5, text: 'replicas := members', field: 'replicas' },
  /* 98 */ { kind: 'assign', file, line: 212, column: 5, text: 'offers := {}', field: 'offers' },
  /* 99 */ { kind: 'assign', file, line: 213, column: 5, text: 'digests := {}', field: 'digests' },
  /* 100 */ { kind: 'assign', file, line: 214, column: 5, text: 'conflicts := {}', field: 'conflicts' },
  /* 101 */ { kind: 'assign', file, line: 215, column: 5, text: 'fullDisks := {}', field: 'fullDisks' },
  /* 102 */ { kind: 'if', file, line: 218, column: 10, text: 'isPerishable(p.order)' },
  /* 103 */ { kind: 'assign', file, line: 221, column: 9, text: 'pending[id] := p with { waiting: None, unchecked: {}, repeated: p.order is Revise(_) }', field: 'pending' },
  /* 104 */ { kind: 'when', file, line: 226, column: 10, text: 'ring == synced', reason: 'the input is from an earlier ring' },
  /* 105 */ { kind: 'if', file, line: 227, column: 8, text: 'diskFull' },
  /* 106 */ { kind: 'if', file, line: 228, column: 8, text: 'config.comparesDigests' },
  /* 107 */ { kind: 'where', file, line: 237, column: 37, text: 'ring == synced' },
  /* 108 */ { kind: 'assign', file, line: 237, column: 55, text: 'digests[from] := digest', field: 'digests' },
  /* 109 */ { kind: 'where', file, line: 238, column: 59, text: 'ring == synced' },
  /* 110 */ { kind: 'assign', file, line: 239, column: 9, text: 'offers[from] := Offer(revision: theirs, served: running, protocol: version)', field: 'offers' },
  /* 111 */ { kind: 'when', file, line: 240, column: 14, text: 'replicas subset keys(offers)', reason: 'some members have not offered their revision yet' },
  /* 112 */ { kind: 'assign', file, line: 241, column: 9, text: 'protocol := min([offer.protocol for _, offer in offers])', field: 'protocol' },
  /* 113 */ { kind: 'when', file, line: 242, column: 14, text: 'protocol >= oldestProtocol', reason: 'a member\'s release is too old, as `cluster/versions` reports' },
  /* 114 */ { kind: 'if', file, line: 245, column: 12, text: 'admitted and allHaveIt()' },
  /* 115 */ { kind: 'if', file, line: 247, column: 19, text: 'admitted and self == newest()' },
  /* 116 */ { kind: 'assign', file, line: 250, column: 9, text: 'offers := {}', field: 'offers' },
  /* 117 */ { kind: 'where', file, line: 252, column: 56, text: 'ring == synced and from in naming.file.names' },
  /* 118 */ { kind: 'where', file, line: 258, column: 34, text: 'ring == synced and not wantsCib and protocol >= oldestProtocol' },
  /* 119 */ { kind: 'where', file, line: 262, column: 38, text: 'ring == synced and wantsCib' },
  /* 120 */ { kind: 'assign', file, line: 263, column: 9, text: 'wantsCib := false', field: 'wantsCib' },
  /* 121 */ { kind: 'assign', file, line: 267, column: 36, text: 'conflicts[from] := revisions', field: 'conflicts' },
  /* 122 */ { kind: 'where', file, line: 268, column: 47, text: 'phase == Accepting' },
  /* 123 */ { kind: 'where', file, line: 269, column: 32, text: 'asker == self and id in keys(pending)' },
  /* 124 */ { kind: 'where', file, line: 270, column: 40, text: 'isOwnRequest(ring, asker, id)' },
  /* 125 */ { kind: 'where', file, line: 271, column: 36, text: 'ring == synced' },
  /* 126 */ { kind: 'assign', file, line: 271, column: 54, text: 'fullDisks := if full then fullDisks + { from } else fullDisks - { from }', field: 'fullDisks' },
  /* 127 */ { kind: 'where', file, line: 273, column: 42, text: 'ring == synced' },
  /* 128 */ { kind: 'where', file, line: 277, column: 50, text: 'isOwnRequest(ring, asker, id)' },
  /* 129 */ { kind: 'if', file, line: 328, column: 8, text: 'phase == Syncing' },
  /* 130 */ { kind: 'assign', file, line: 331, column: 5, text: 'become Accepting', field: 'phase' },
  /* 131 */ { kind: 'assign', file, line: 332, column: 5, text: 'writable := quorate', field: 'writable' },
  /* 132 */ { kind: 'when', file, line: 333, column: 10, text: 'quorate', reason: 'nothing changes without quorum' },
  /* 133 */ { kind: 'assign', file, line: 334, column: 5, text: 'served := true', field: 'served' },
  /* 134 */ { kind: 'if', file, line: 336, column: 8, text: 'revision().ring.seq == 0' },
  /* 135 */ { kind: 'when', file, line: 346, column: 10, text: 'id not in keys(pending)', reason: 'the request is already pending' },
  /* 136 */ { kind: 'if', file, line: 347, column: 8, text: 'wantsCib and order == RequestShutdown' },
  /* 137 */ { kind: 'if', file, line: 348, column: 8, text: 'order is Revise(_) and exists _, p in pending: p.order is Revise(_)' },
  /* 138 */ { kind: 'assign', file, line: 353, column: 5, text: 'pending[id] := Pending(order: order, base: revision().epoch, waiting: None, revision: None, unchecked: {})', field: 'pending' },
  /* 139 */ { kind: 'if', file, line: 354, column: 8, text: 'phase == Accepting' },
  /* 140 */ { kind: 'if', file, line: 354, column: 50, text: 'isPerishable(order)' },
  /* 141 */ { kind: 'assign', file, line: 359, column: 21, text: 'pending := pending - { id }', field: 'pending' },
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
    { name: 'description', shape: { kind: 'option', of: DescriptionShape }, durable: false },
    { name: 'home', shape: { kind: 'option', of: HomeShape }, durable: false },
    { name: 'established', shape: { kind: 'bool' }, durable: false },
    { name: 'witnessed', shape: { kind: 'map', key: { kind: 'node' }, of: NodeNameShape }, durable: false },
    { name: 'namings', shape: { kind: 'map', key: { kind: 'node' }, of: NamingShape }, durable: false },
    { name: 'folders', shape: { kind: 'map', key: { kind: 'node' }, of: ProvenanceShape }, durable: false },
    { name: 'revisions', shape: { kind: 'map', key: { kind: 'node' }, of: RevisionShape }, durable: false },
    { name: 'names', shape: { kind: 'map', key: { kind: 'node' }, of: NodeNameShape }, durable: false },
    { name: 'joining', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'outsiders', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'wantsCib', shape: { kind: 'bool' }, durable: false },
    { name: 'hasQuorum', shape: { kind: 'bool' }, durable: false },
  ],
  fresh: freshOfReplicator,
  react: reactOfReplicator,
  draft: (before, write) => produce<ReplicatorState, Open<ReplicatorState>>(before, write),
}

/** spec/cluster/replication.mu:133 */
export const Replicator: Machine<ReplicatorConfig, ReplicatorState, {
  hears: DiskChanged
    | SpaceChecked
    | StoredChecked
    | HomeLoaded
    | QuorumChanged
    | Described
    | RosterIs
    | SupplyCib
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
    | SaveHome
    | TurnedAway
    | Drain
    | CibWanted
    | StateSetAside
    | NodesCorrected
    | Revised
    | SaveCib
    | Superseded
    | Discarded
    | Synchronized
    | Obey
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
  hash: 'cc2cb5a3e0fe07f3fb7a8486bf20bf55c09efdb684887682e1a7637505a24ef9',
  config: settingsOfReplicator.fields,
  phases: ['Syncing', 'Accepting'],
  state: rulesOfReplicator.state,
  timers: [],
  receives: [],
  hears: [
    DiskChangedShape,
    SpaceCheckedShape,
    StoredCheckedShape,
    HomeLoadedShape,
    QuorumChangedShape,
    DescribedShape,
    RosterIsShape,
    SupplyCibShape,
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
    SaveHomeShape,
    TurnedAwayShape,
    DrainShape,
    CibWantedShape,
    StateSetAsideShape,
    NodesCorrectedShape,
    RevisedShape,
    SaveCibShape,
    SupersededShape,
    DiscardedShape,
    SynchronizedShape,
    ObeyShape,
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
