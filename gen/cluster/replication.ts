// Written by `npm run gen` from spec/cluster/replication.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../src/core/machine.ts'
import {
  alter,
  among,
  append,
  concat,
  drop,
  dropKeys,
  emptyMap,
  emptySet,
  external,
  first,
  get,
  given,
  has,
  includes,
  intersect,
  keepKeys,
  keepPairs,
  keysOf,
  last,
  mapValues,
  merge,
  only,
  pairs,
  put,
  size,
  sortBy,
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
  keptIn,
  reconciled,
  rejections,
  renamable,
  withKept,
} from '../cluster/identity.ts'
import {
  type Announce,
  AnnounceShape,
  type Announced,
  AnnouncedShape,
  type ApplyRequest,
  ApplyRequestShape,
  type Cluster,
  type ClusterRequest,
  ClusterRequestShape,
  type Configuration,
  ConfigurationShape,
  type ControllerMessage,
  type DiskCondition,
  DiskConditionShape,
  type Drain,
  DrainShape,
  type FirstCib,
  FirstCibShape,
  type Loaded,
  LoadedShape,
  type ProtocolAgreed,
  ProtocolAgreedShape,
  type Reconfigured,
  ReconfiguredShape,
  type RequestAnswered,
  RequestAnsweredShape,
  type Serving,
  ServingShape,
  type StateSetAside,
  StateSetAsideShape,
  type SubmitRequest,
  SubmitRequestShape,
  type Synchronized,
  SynchronizedShape,
  type Withdraw,
  WithdrawShape,
  booleanValue,
  isPerishable,
  mappingOf,
  ringNodesOf,
  satellitesOf,
  withMapping,
} from '../cluster/messages.ts'
import { type AmendNodes, AmendNodesShape, type RosterChanged, RosterChangedShape } from '../cluster/nodelist.ts'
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
  type CommitStateLoaded,
  CommitStateLoadedShape,
  type SaveCommitState,
  SaveCommitStateShape,
  type Uncommitted,
  UncommittedShape,
  presumedCommitted,
  upToDate,
} from '../cluster/replication/commits.ts'
import {
  type CibWanted,
  CibWantedShape,
  type Described,
  DescribedShape,
  type Description,
  DescriptionShape,
  type HomeLoaded,
  HomeLoadedShape,
  type KeptNamesLoaded,
  KeptNamesLoadedShape,
  type NodesCorrected,
  NodesCorrectedShape,
  type SaveHome,
  SaveHomeShape,
  type SaveKeptNames,
  SaveKeptNamesShape,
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
  RequestKeyShape,
  type SpaceChecked,
  SpaceCheckedShape,
  type StoredChecked,
  StoredCheckedShape,
  changesConfiguration,
  isQuorumOf,
  largestUncheckedEdit,
  votesIn,
} from '../cluster/replication/storage.ts'
import {
  type CommitState,
  CommitStateShape,
  type Revision,
  RevisionShape,
  descends,
  extended,
  older,
  unused,
} from '../cluster/revisions.ts'
import { withNodesChanged } from '../cluster/roster.ts'
import {
  commitProtocol,
  diskQuorumProtocol,
  foundingProtocol,
  identityProtocol,
  keptNamesProtocol,
  oldestProtocol,
  protocolVersion,
} from '../cluster/versions.ts'
import { $hashes } from '../hashes.ts'
import { type NameValueSet, type Rule, type Value, boolValue, emptyContext, merged } from '../policy/values.ts'
import { type AwaitSave, AwaitSaveShape, type SaveEnded, SaveEndedShape } from '../totem/saves.ts'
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
import {
  type QuorumChanged,
  QuorumChangedShape,
  type Tally,
  TallyShape,
  type VotesCounted,
  VotesCountedShape,
} from '../votequorum/messages.ts'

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
 * `cluster/replication/commits` excludes the unacknowledged changes that the cluster has since done without.
 *
 * A request (`SubmitRequest`) is multicast as `RequestSubmitted`. Every member applies it in the ring's total order, and multicasts
 * `Applied`. The request is acknowledged (`RequestAnswered`) only when all members have confirmed it, because a node's delivery of its
 * own message does not prove that any other node has delivered it. Changes of the configuration need quorum, and also wait for a
 * quorum of disks (see `cluster/replication/storage`).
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
const { int, itemAt, max, maxOf, min, replaceAt, valueAt } = partialOps(file)

/**
 * The contents of the disk. `discarded` holds the configurations that lost a conflict, until the operator replaces the CIB or resolves
 * them.
 */
export type Stored = Rec & { readonly current: Configuration; readonly discarded: List<Configuration> }

/** From the store, at startup. */
export type CibLoaded = Rec & { readonly kind: 'CibLoaded'; readonly stored: Stored | null }

/** To the store. */
export type SaveCib = Rec & { readonly kind: 'SaveCib'; readonly stored: Stored }

/** To the runtime, on each new ring: make this losing configuration available to the operator. */
export type Discarded = Rec & { readonly kind: 'Discarded'; readonly configuration: Configuration }

/**
 * Comes before the `RequestAnswered` to an edit whose base is not the cluster's revision. The edit will never take effect.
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
 * - `needsDisks`: the answer also waits for `RequestStored`. `storedBy` have sent that, and `unable` have sent `NotStored`.
 * - `unchecked`: the members whose `SpaceReport` is outstanding, in an older protocol.
 */
export type Pending = Rec & {
  readonly order: ClusterRequest
  readonly base: number
  readonly waiting: SortedSet<NodeId> | null
  readonly revision: Revision | null
  readonly unchecked: SortedSet<NodeId>
  readonly repeated: boolean
  readonly refused: boolean
  readonly needsDisks: boolean
  readonly storedBy: SortedSet<NodeId>
  readonly unable: SortedSet<NodeId>
}

/** The contents of a member's `RevisionOffer`. */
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
    { name: 'order', shape: ClusterRequestShape },
    { name: 'base', shape: { kind: 'int' } },
    { name: 'waiting', shape: { kind: 'option', of: { kind: 'set', of: { kind: 'node' } } } },
    { name: 'revision', shape: { kind: 'option', of: RevisionShape } },
    { name: 'unchecked', shape: { kind: 'set', of: { kind: 'node' } } },
    { name: 'repeated', shape: { kind: 'bool' } },
    { name: 'refused', shape: { kind: 'bool' } },
    { name: 'needsDisks', shape: { kind: 'bool' } },
    { name: 'storedBy', shape: { kind: 'set', of: { kind: 'node' } } },
    { name: 'unable', shape: { kind: 'set', of: { kind: 'node' } } },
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
const NameValueSet$ = maker<NameValueSet>('rule', 'values')
const RequestShutdown$ = maker<ClusterRequest>('kind')
const Barrier$ = maker<ClusterRequest>('kind')
const CibLoaded$ = maker<CibLoaded>('kind', 'stored')
const HomeLoaded$ = maker<HomeLoaded>('kind', 'home')
const CommitStateLoaded$ = maker<CommitStateLoaded>('kind', 'commit')
const KeptNamesLoaded$ = maker<KeptNamesLoaded>('kind', 'kept')
const Ring$ = maker<Ring>('rep', 'seq')
const Configuration$ = maker<Configuration>('cluster', 'lineage', 'standby', 'defined', 'imported', 'edits')
const CibSupplied$ = maker<ControllerMessage>('kind', 'ring', 'configuration')
const Announce$ = maker<Announce>('kind', 'word')
const SpaceReport$ = maker<ControllerMessage>('kind', 'ring', 'asker', 'id', 'enough')
const Loaded$ = maker<Loaded>('kind', 'cluster')
const Revision$ = maker<Revision>('ring', 'epoch')
const HasDigest$ = maker<ControllerMessage>('kind', 'ring', 'digest')
const RevisionOffer$ = maker<ControllerMessage>('kind', 'ring', 'revision', 'served', 'protocol')
const Offer$ = maker<Offer>('revision', 'served', 'protocol')
const ProtocolAgreed$ = maker<ProtocolAgreed>('kind', 'protocol')
const CibSync$ = maker<ControllerMessage>('kind', 'ring', 'configuration')
const InForce$ = maker<InForce>('kind', 'ring', 'revision')
const Drain$ = maker<Drain>('kind')
const RequestAnswered$ = maker<RequestAnswered>('kind', 'id', 'done')
const Pending$ = maker<Pending>(
  'order',
  'base',
  'waiting',
  'revision',
  'unchecked',
  'repeated',
  'refused',
  'needsDisks',
  'storedBy',
  'unable',
)
const DiskState$ = maker<ControllerMessage>('kind', 'ring', 'condition')
const Unchanged$ = maker<Content>('kind')
const NoSpace$ = maker<NoSpace>('kind', 'id', 'node', 'refused')
const CheckStored$ = maker<CheckStored>('kind', 'request')
const NotStored$ = maker<ControllerMessage>('kind', 'ring', 'asker', 'id')
const RequestStored$ = maker<ControllerMessage>('kind', 'ring', 'asker', 'id')
const Applied$ = maker<ControllerMessage>('kind', 'asker', 'id')
const SaveHome$ = maker<SaveHome>('kind', 'home')
const SaveKeptNames$ = maker<SaveKeptNames>('kind', 'kept')
const Naming$ = maker<Naming>('file', 'witnessed', 'established')
const Introduction$ = maker<ControllerMessage>('kind', 'ring', 'naming', 'folder', 'revision')
const TurnedAway$ = maker<TurnedAway>('kind', 'node', 'why')
const CibWanted$ = maker<CibWanted>('kind')
const StateSetAside$ = maker<StateSetAside>('kind', 'revision', 'established')
const NodesCorrected$ = maker<NodesCorrected>('kind', 'before', 'after', 'dropped')
const Revised$ = maker<Revised>('kind', 'revision', 'parent')
const SaveCommitState$ = maker<SaveCommitState>('kind', 'commit')
const UncommittedInUse$ = maker<ControllerMessage>('kind', 'ring')
const CommitOffer$ = maker<ControllerMessage>('kind', 'ring', 'commit')
const RevisionStored$ = maker<ControllerMessage>('kind', 'ring', 'revision')
const Uncommitted$ = maker<Uncommitted>('request', 'revision')
const AwaitSave$ = maker<AwaitSave>('kind', 'owner', 'number')
const Superseded$ = maker<Superseded>('kind', 'old', 'new', 'preserved')
const Discarded$ = maker<Discarded>('kind', 'configuration')
const ConflictReport$ = maker<ControllerMessage>('kind', 'revisions')
const Synchronized$ = maker<Synchronized>('kind', 'cluster', 'changed')
const DiskReport$ = maker<ControllerMessage>('kind', 'ring', 'full')
const SpaceWanted$ = maker<ControllerMessage>('kind', 'ring', 'id', 'bytes')
const RequestKey$ = maker<RequestKey>('ring', 'asker', 'id')
const CheckSpace$ = maker<CheckSpace>('kind', 'request', 'bytes')
const Stored$ = maker<Stored>('current', 'discarded')
const SaveCib$ = maker<SaveCib>('kind', 'stored')
const RequestSubmitted$ = maker<ControllerMessage>('kind', 'id', 'order', 'base')
const ApplyRequest$ = maker<ApplyRequest>('kind', 'order', 'from')
const Stale$ = maker<Stale>('kind', 'id')
const Acknowledged$ = maker<Acknowledged>('kind', 'revision', 'unstored')
const Reconfigured$ = maker<Reconfigured>('kind', 'cluster', 'changed')
const Provenance$ = maker<Provenance>('cluster', 'holding', 'fit', 'firstCib', 'nodes')

const DiskCondition$Full$Failing = setOf<DiskCondition>(['Full', 'Failing'])

export { isPerishable } from '../cluster/messages.ts'

export const mostDiscarded: number = 8

/** Applies a `Delta`. The list is empty if the delta was made from a different CIB. */
export function patched(cluster: Cluster, source: string, compiled: string): List<Cluster> {
  return external('cluster/replication.patched', cluster, source, compiled)
}

export function digestOf(source: string): string {
  return external('cluster/replication.digestOf', source)
}

/** The CIB with the standby settings from `SetStandby` applied. */
export function effective(configuration2: Configuration): Cluster {
  let cluster: Cluster = configuration2.cluster
  for (const [n, on] of pairs(keepKeys(configuration2.standby, keysOf(cluster.hosts)))) {
    const h = valueAt(cluster.hosts, n, '111:13')
    cluster = alter(cluster, {
      cib: alter(cluster.cib, {
        nodes: replaceAt(
          cluster.cib.nodes,
          h,
          alter(itemAt(cluster.cib.nodes, h, '112:5'), {
            permanent: concat(
              List.of<NameValueSet>(
                NameValueSet$({
                  rule: Known$({ kind: 'Known', holds: true }),
                  values: mapOf<string, Value>([['standby', booleanValue(on)]]),
                }),
              ),
              itemAt(cluster.cib.nodes, h, '113:84').permanent,
            ),
          }),
          '112:5',
        ),
      }),
    })
  }
  return cluster
}

/** The nodes that the CIB itself puts in standby. */
export function standbyIn(cluster: Cluster): SortedSet<NodeId> {
  return setOf<NodeId>(
    pairs(cluster.hosts).filter(
      ([n, h]) => boolValue(merged(itemAt(cluster.cib.nodes, h, '123:28').permanent, emptyContext), 'standby', false)
    ).map(([n, h]) => n),
  )
}

/** The resources whose parameters differ between two configurations. */
export function redefined(before2: Configuration, after: Configuration): SortedSet<string> {
  return only(
    union(keysOf(before2.defined), keysOf(after.defined)),
    name2 => !same(get(before2.defined, name2), get(after.defined, name2)),
  )
}

/** The CIB after an edit, or an empty list if the edit does not apply. */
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

export function needsQuorum(order: ClusterRequest): boolean {
  return !(same(order, RequestShutdown$({ kind: 'Retire' })) ||
    same(order, Barrier$({ kind: 'Barrier' })) ||
    order.kind === 'CleanUp')
}

export interface CibStoreConfig {}

export interface CibStoreState {
  readonly stored: Stored | null
  readonly recordedHome: Home | null
  readonly recordedCommit: CommitState | null
  readonly recordedNames: SortedMap<NodeId, string>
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
    recordedCommit: null,
    recordedNames: emptyMap<NodeId, string>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfCibStore(state: CibStoreState): Open<CibStoreState> {
  return {
    stored: state.stored,
    recordedHome: state.recordedHome,
    recordedCommit: state.recordedCommit,
    recordedNames: state.recordedNames,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfCibStore(name: string): Reaction<CibStoreWork> {
  return match<string, Reaction<CibStoreWork>>(name)
    .with('start', () => x => onStart(x))
    .with('SaveKeptNames', () => (x, { body }) => onSaveKeptNames(x, body as SaveKeptNames))
    .with('SaveCommitState', () => (x, { body }) => onSaveCommitState(x, body as SaveCommitState))
    .with('SaveHome', () => (x, { body }) => onSaveHome(x, body as SaveHome))
    .with('SaveCib', () => (x, { body }) => onSaveCib(x, body as SaveCib))
    .otherwise(() => ignoring('not handled here'))
}

function onStart(x: CibStoreWork): void {
  const { state } = x
  x.emit(CibLoaded$({ kind: 'CibLoaded', stored: state.stored }))
  const home = state.recordedHome
  if (home !== null) {
    x.emit(HomeLoaded$({ kind: 'HomeLoaded', home }))
  } else {}
  const commit = state.recordedCommit
  if (commit !== null) {
    x.emit(CommitStateLoaded$({ kind: 'CommitStateLoaded', commit }))
  } else {}
  if (x.asked(0, size(state.recordedNames) !== 0)) {
    x.emit(KeptNamesLoaded$({ kind: 'KeptNamesLoaded', kept: state.recordedNames }))
  }
}

function onSaveKeptNames(x: CibStoreWork, { kept }: SaveKeptNames): void {
  const { state } = x
  state.recordedNames = x.wrote(1, kept)
}

function onSaveCommitState(x: CibStoreWork, { commit }: SaveCommitState): void {
  const { state } = x
  state.recordedCommit = x.wrote(2, commit)
}

function onSaveHome(x: CibStoreWork, { home }: SaveHome): void {
  const { state } = x
  state.recordedHome = x.wrote(3, home)
}

function onSaveCib(x: CibStoreWork, { stored: now }: SaveCib): void {
  const { state } = x
  state.stored = x.wrote(4, now)
}

const settingsOfCibStore: Settings<CibStoreConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfCibStore: readonly Site[] = [
  /* 0 */ { kind: 'if', file, line: 75, column: 8, text: 'recordedNames != {}' },
  /* 1 */ { kind: 'assign', file, line: 77, column: 28, text: 'recordedNames := kept', field: 'recordedNames' },
  /* 2 */ { kind: 'assign', file, line: 78, column: 32, text: 'recordedCommit := commit', field: 'recordedCommit' },
  /* 3 */ { kind: 'assign', file, line: 79, column: 23, text: 'recordedHome := Some(home)', field: 'recordedHome' },
  /* 4 */ { kind: 'assign', file, line: 80, column: 29, text: 'stored := Some(now)', field: 'stored' },
]

const rulesOfCibStore: Rules<CibStoreConfig, CibStoreState> = {
  state: [
    { name: 'stored', shape: { kind: 'option', of: StoredShape }, durable: true },
    { name: 'recordedHome', shape: { kind: 'option', of: HomeShape }, durable: true },
    { name: 'recordedCommit', shape: { kind: 'option', of: CommitStateShape }, durable: true },
    { name: 'recordedNames', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'text' } }, durable: true },
  ],
  fresh: freshOfCibStore,
  react: reactOfCibStore,
  draft: (before, write) => produce<CibStoreState, Open<CibStoreState>>(before, write),
}

/** The disk. It is a separate machine so that models can replace it with one that fails. */
export const CibStore: Machine<CibStoreConfig, CibStoreState, {
  hears: SaveKeptNames | SaveCommitState | SaveHome | SaveCib,
  emits: CibLoaded | HomeLoaded | CommitStateLoaded | KeptNamesLoaded,
  messages: never,
}> = {
  kind: 'machine',
  name: 'CibStore',
  module: 'cluster/replication',
  hash: $hashes['cluster/replication.CibStore'],
  config: settingsOfCibStore.fields,
  phases: [],
  state: rulesOfCibStore.state,
  timers: [],
  receives: [],
  hears: [SaveKeptNamesShape, SaveCommitStateShape, SaveHomeShape, SaveCibShape],
  sends: [],
  emits: [CibLoadedShape, HomeLoadedShape, CommitStateLoadedShape, KeptNamesLoadedShape],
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
  /** Whether `cluster/replication/commits` applies. Without it, every stored change counts as committed. */
  readonly tracksCommits: boolean
  /** Whether `cluster/replication/slow-saves` applies. */
  readonly awaitsSaves: boolean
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
  /** This node's disk. */
  readonly diskCondition: DiskCondition
  /** The members that have reported on this ring that their disks are not healthy. */
  readonly sickDisks: SortedMap<NodeId, DiskCondition>
  readonly ringVotes: Tally | null
  readonly description: Description | null
  readonly home: Home | null
  /** These two are as in `Naming`. While a ring acts, all its members have witnessed the same. */
  readonly established: boolean
  readonly witnessed: SortedMap<NodeId, NodeName>
  readonly keptNames: SortedMap<NodeId, string>
  /** The members' introductions on this ring. */
  readonly namings: SortedMap<NodeId, Naming>
  readonly folders: SortedMap<NodeId, Provenance>
  readonly revisions: SortedMap<NodeId, Revision>
  /** The agreed names. There are none on a ring of an earlier protocol. */
  readonly names: SortedMap<NodeId, NodeName>
  /** The members that the CIB must have. With a dynamic nodelist, `cluster/nodelist` adds them instead. */
  readonly joining: SortedSet<NodeId>
  /** The result of `foundingNodes` when the ring chose its configuration. */
  readonly founders: SortedSet<NodeId>
  /** The members whose revisions do not count. */
  readonly outsiders: SortedSet<NodeId>
  /** The ring waits for `SupplyCib`, and has the quorum for it. */
  readonly wantsCib: boolean
  readonly hasQuorum: boolean
  readonly commitState: CommitState | null
  /** The members' states when this ring formed. */
  readonly commitOffers: SortedMap<NodeId, CommitState>
  /** The members that have sent `UncommittedInUse`. */
  readonly inUse: SortedSet<NodeId>
  /** This ring has chosen its configuration, and all its members track commits. */
  readonly committing: boolean
  /** The revision that this node has last multicast on this ring, and those that have been delivered. */
  readonly reportedRevision: Revision | null
  readonly storedRevisions: SortedMap<NodeId, Revision>
  readonly uncommitted: List<Uncommitted>
  /** What waits for a save on this ring, oldest first. */
  readonly unsavedRevisions: List<Revision>
  readonly unsavedRevocations: List<RequestKey>
  /** What this node has last reported by `DiskReport`. */
  readonly diskFull: boolean
  /** The members that have reported a full or failing disk on this ring. */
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
    diskCondition: 'Healthy',
    sickDisks: emptyMap<NodeId, DiskCondition>(),
    ringVotes: null,
    description: null,
    home: null,
    established: false,
    witnessed: emptyMap<NodeId, NodeName>(),
    keptNames: emptyMap<NodeId, string>(),
    namings: emptyMap<NodeId, Naming>(),
    folders: emptyMap<NodeId, Provenance>(),
    revisions: emptyMap<NodeId, Revision>(),
    names: emptyMap<NodeId, NodeName>(),
    joining: emptySet<NodeId>(),
    founders: emptySet<NodeId>(),
    outsiders: emptySet<NodeId>(),
    wantsCib: false,
    hasQuorum: false,
    commitState: null,
    commitOffers: emptyMap<NodeId, CommitState>(),
    inUse: emptySet<NodeId>(),
    committing: false,
    reportedRevision: null,
    storedRevisions: emptyMap<NodeId, Revision>(),
    uncommitted: List.of<Uncommitted>(),
    unsavedRevisions: List.of<Revision>(),
    unsavedRevocations: List.of<RequestKey>(),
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
    diskCondition: state.diskCondition,
    sickDisks: state.sickDisks,
    ringVotes: state.ringVotes,
    description: state.description,
    home: state.home,
    established: state.established,
    witnessed: state.witnessed,
    keptNames: state.keptNames,
    namings: state.namings,
    folders: state.folders,
    revisions: state.revisions,
    names: state.names,
    joining: state.joining,
    founders: state.founders,
    outsiders: state.outsiders,
    wantsCib: state.wantsCib,
    hasQuorum: state.hasQuorum,
    commitState: state.commitState,
    commitOffers: state.commitOffers,
    inUse: state.inUse,
    committing: state.committing,
    reportedRevision: state.reportedRevision,
    storedRevisions: state.storedRevisions,
    uncommitted: state.uncommitted,
    unsavedRevisions: state.unsavedRevisions,
    unsavedRevocations: state.unsavedRevocations,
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
    .with('VotesCounted', () => (x, { body }) => onVotesCounted(x, body as VotesCounted))
    .with('DiskChanged', () => (x, { body }) => onDiskChanged(x, body as DiskChanged))
    .with('StoredChecked', () => (x, { body }) => onStoredChecked(x, body as StoredChecked))
    .with('HomeLoaded', () => (x, { body }) => onHomeLoaded(x, body as HomeLoaded))
    .with('KeptNamesLoaded', () => (x, { body }) => onKeptNamesLoaded(x, body as KeptNamesLoaded))
    .with('QuorumChanged', () => (x, { body }) => onQuorumChanged(x, body as QuorumChanged))
    .with('Described', () => (x, { body }) => onDescribed(x, body as Described))
    .with('RosterIs', () => (x, { body }) => onRosterChanged(x, body as RosterChanged))
    .with('SupplyCib', () => (x, { body }) => onSupplyCib(x, body as SupplyCib))
    .with('CommitStateLoaded', () => (x, { body }) => onCommitStateLoaded(x, body as CommitStateLoaded))
    .with('SaveEnded', () => (x, { body }) => onSaveEnded(x, body as SaveEnded))
    .with('SpaceChecked', () => (x, { body }) => onSpaceChecked(x, body as SpaceChecked))
    .with('CibLoaded', () => (x, { body }) => onCibLoaded(x, body as CibLoaded))
    .with('FirstCib', () => (x, { body }) => onFirstCib(x, body as FirstCib))
    .with('Transitional', () => x => onTransitional(x))
    .with('Regular', () => (x, { body }) => onRegular(x, body as Regular))
    .with('SyncDone', () => (x, { body }) => onSyncDone(x, body as SyncDone))
    .with('Announced', () => (x, { body }) => onAnnounced(x, body as Announced))
    .with('Serving', () => (x, { body }) => onServing(x, body as Serving))
    .with('Ask', () => (x, { body }) => onSubmitRequest(x, body as SubmitRequest))
    .with('Withdraw', () => (x, { body }) => onWithdraw(x, body as Withdraw))
    .with('Amend', () => (x, { body }) => onAmendNodes(x, body as AmendNodes))
    .otherwise(() => ignoring('not handled here'))
}

/** spec/cluster/replication/storage.mu */
function onVotesCounted(x: ReplicatorWork, { tally }: VotesCounted): void {
  const { config, state } = x
  // no request depends on it
  if (!x.asked(130, config.tracksCommits && !same(tally, state.ringVotes))) return x.refuse(130)
  state.ringVotes = x.wrote(131, tally)
  recountDisks(x)
}

/** spec/cluster/replication/storage.mu */
function onDiskChanged(x: ReplicatorWork, { full, failing, slow }: DiskChanged): void {
  const { config, state } = x
  const now: DiskCondition = (failing ? 'Failing' : full ? 'Full' : slow ? 'Slow' : 'Healthy') as DiskCondition
  if (!x.asked(132, now !== state.diskCondition)) return x.refuse(132) // the value is unchanged
  state.diskCondition = x.wrote(133, now)
  if (x.asked(134, size(state.replicas) !== 0)) {
    reportDisk(x)
  }
  if (x.asked(135, config.awaitsSaves && !full && state.phase === 'Accepting')) {
    reportRevision(x)
  }
}

/** spec/cluster/replication/storage.mu */
function onStoredChecked(x: ReplicatorWork, { request, stored }: StoredChecked): void {
  const { state } = x
  if (!x.asked(136, same(request.ring, state.synced))) return x.refuse(136) // the input is from an earlier ring
  reportStored(x, request, stored)
}

/** spec/cluster/replication/introductions.mu */
function onHomeLoaded(x: ReplicatorWork, { home: stored }: HomeLoaded): void {
  const { state } = x
  state.home = x.wrote(137, stored)
}

/** spec/cluster/replication/introductions.mu */
function onKeptNamesLoaded(x: ReplicatorWork, { kept }: KeptNamesLoaded): void {
  const { state } = x
  state.keptNames = x.wrote(138, kept)
}

/** spec/cluster/replication/introductions.mu */
function onQuorumChanged(x: ReplicatorWork, { quorate }: QuorumChanged): void {
  const { config, state } = x
  if (x.asked(139, state.description !== null || config.tracksCommits)) {
    state.hasQuorum = x.wrote(140, quorate)
  }
  recordUse(x)
}

/** spec/cluster/replication/introductions.mu */
function onDescribed(x: ReplicatorWork, { description: now }: Described): void {
  const { self, state } = x
  if (x.asked(
    141,
    state.description === null &&
      state.home === null &&
      state.commitState === null &&
      size(state.loaded) !== 0 &&
      revision(x).ring.seq > 0,
  )) {
    keepNames(x, renamable(mappingOf(configuration(x).cluster), now.file.names))
  }
  state.description = x.wrote(142, now)
  keepNames(
    x,
    keepPairs(
      keepKeys(state.keptNames, keysOf(now.file.names)),
      (n, name2) => valueAt(now.file.names, n, 'spec/cluster/replication/introductions.mu:79:79').name === name2,
    ),
  )
  if (x.asked(143, state.established)) {
    recordHome(x)
  }
  if (x.asked(
    144,
    has(state.namings, self) &&
      !same(valueAt(state.namings, self, 'spec/cluster/replication/introductions.mu:81:28').file, ownFile(x, now)),
  )) {
    introduce(x)
  }
}

/** spec/cluster/replication/introductions.mu */
function onRosterChanged(x: ReplicatorWork, { roster }: RosterChanged): void {
  const { state } = x
  if (!x.asked(145, state.description !== null)) return x.refuse(145) // names are taken as given
  state.witnessed = x.wrote(146, keepKeys(state.witnessed, roster.active))
  // the cluster is starting, or its home is recorded
  if (!x.asked(147, roster.quorate && roster.started && !state.established)) return x.refuse(147)
  state.established = x.wrote(148, true)
  recordHome(x)
}

/** spec/cluster/replication/introductions.mu */
function onSupplyCib(x: ReplicatorWork, { cluster }: SupplyCib): void {
  const { state } = x
  // the ring has a CIB, or cannot change it
  if (!x.asked(149, state.wantsCib && state.hasQuorum && identifies(x))) return x.refuse(149)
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

/**
 * An earlier release may have changed the CIB since the state was stored.
 * (spec/cluster/replication/commits.mu)
 */
function onCommitStateLoaded(x: ReplicatorWork, { commit }: CommitStateLoaded): void {
  const { config, state } = x
  if (x.asked(150, size(state.loaded) !== 0 && same(commit.revision, revision(x)))) {
    state.commitState = x.wrote(151, alter(commit, { restored: config.awaitsSaves }))
  }
}

/** spec/cluster/replication/slow-saves.mu */
function onSaveEnded(x: ReplicatorWork, { owner, number: number2, stored }: SaveEnded): void {
  const { state } = x
  // its ring has ended
  if (!x.asked(152, number2 === state.synced.seq && state.phase === 'Accepting')) return x.refuse(152)
  const request = first(state.unsavedRevocations)
  matched: {
    if (request !== null) {
      if (x.asked(153, owner === 'Leases')) {
        state.unsavedRevocations = x.wrote(154, drop(state.unsavedRevocations, 1))
        reportStored(x, request, stored)
        break matched
      }
    }
    {
      break matched
    }
  }
  const saved = first(state.unsavedRevisions)
  matched2: {
    if (saved !== null) {
      if (x.asked(155, owner === 'CibStore')) {
        state.unsavedRevisions = x.wrote(156, drop(state.unsavedRevisions, 1))
        if (x.asked(157, stored)) {
          announceStored(x, saved)
        } else {
          failUncommitted(x)
        }
        break matched2
      }
    }
    {
      break matched2
    }
  }
}

/** spec/cluster/older-protocols/space-checks.mu */
function onSpaceChecked(x: ReplicatorWork, { request, enough }: SpaceChecked): void {
  x.emit(Announce$({
    kind: 'Announce',
    word: SpaceReport$({ kind: 'SpaceReport', ring: request.ring, asker: request.asker, id: request.id, enough }),
  }))
}

function onCibLoaded(x: ReplicatorWork, { stored }: CibLoaded): void {
  const { state } = x
  if (!x.asked(158, stored !== null)) return x.refuse(158) // no CIB is stored, so the initial one applies
  if (stored !== null) {
    state.loaded = x.wrote(159, List.of<Configuration>(stored.current))
    state.discarded = x.wrote(160, stored.discarded)
    x.emit(Loaded$({ kind: 'Loaded', cluster: effective(stored.current) }))
  } else {}
}

function onFirstCib(x: ReplicatorWork, { cluster }: FirstCib): void {
  const { state } = x
  if (!x.asked(161, size(state.loaded) === 0)) return x.refuse(161) // a stored CIB was loaded
  state.loaded = x.wrote(
    162,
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

function onTransitional(x: ReplicatorWork): void {
  x.become(163, 'Syncing')
}

function onRegular(x: ReplicatorWork, { ring, members }: Regular): void {
  const { state } = x
  x.become(164, 'Syncing')
  state.synced = x.wrote(165, ring)
  state.replicas = x.wrote(166, members)
  state.offers = x.wrote(167, emptyMap<NodeId, Offer>())
  state.digests = x.wrote(168, emptyMap<NodeId, string>())
  state.conflicts = x.wrote(169, emptyMap<NodeId, List<Revision>>())
  state.sickDisks = x.wrote(170, emptyMap<NodeId, DiskCondition>())
  state.fullDisks = x.wrote(171, emptySet<NodeId>())
  forgetIntroductions(x)
  forgetCommitRound(x)
  for (const [id, p] of pairs(state.pending)) {
    if (x.asked(172, isPerishable(p.order))) {
      answer(x, id, false)
    } else {
      state.pending = x.wrote(
        173,
        put(
          state.pending,
          id,
          alter(p, {
            waiting: null,
            unchecked: emptySet<NodeId>(),
            repeated: p.order.kind === 'Revise',
            storedBy: emptySet<NodeId>(),
            unable: emptySet<NodeId>(),
          }),
        ),
      )
    }
  }
}

function onSyncDone(x: ReplicatorWork, { ring }: SyncDone): void {
  const { config, state } = x
  if (!x.asked(174, same(ring, state.synced))) return x.refuse(174) // the input is from an earlier ring
  if (x.asked(175, state.diskCondition !== 'Healthy')) {
    reportDisk(x)
  }
  if (x.asked(176, config.comparesDigests)) {
    x.emit(Announce$({
      kind: 'Announce',
      word: HasDigest$({ kind: 'HasDigest', ring, digest: digestOf(configuration(x).cluster.source) }),
    }))
  }
  introduce(x)
  offerCommitState(x)
  x.emit(Announce$({
    kind: 'Announce',
    word: RevisionOffer$({
      kind: 'Offers',
      ring,
      revision: offeredRevision(x),
      served: state.served,
      protocol: config.protocol,
    }),
  }))
}

function onAnnounced(x: ReplicatorWork, { word: msg, from: from2 }: Announced): void {
  const { self, state } = x
  matched: {
    if (msg.kind === 'HasDigest') {
      const { ring, digest } = msg
      if (x.asked(177, same(ring, state.synced))) {
        state.digests = x.wrote(178, put(state.digests, from2, digest))
        break matched
      }
    }
    if (msg.kind === 'Offers') {
      const { ring: ring2, revision: theirs, served: running, protocol: version } = msg
      if (x.asked(179, same(ring2, state.synced))) {
        state.offers = x.wrote(
          180,
          put(state.offers, from2, Offer$({ revision: theirs, served: running, protocol: version })),
        )
        // some members have not offered their revision yet
        if (!x.asked(181, subset(state.replicas, keysOf(state.offers)))) return x.refuse(181)
        state.protocol = x.wrote(182, min(new List<number>(state.offers.values.map(offer => offer.protocol)), '267:21'))
        // a member's release is too old, as `cluster/versions` reports
        if (!x.asked(183, state.protocol >= oldestProtocol)) return x.refuse(183)
        x.emit(ProtocolAgreed$({ kind: 'ProtocolAgreed', protocol: state.protocol }))
        const admitted = admitMembers(x)
        if (x.asked(184, admitted && allHaveIt(x))) {
          adopt(x, configuration(x), false)
        } else if (x.asked(185, admitted && self === newest(x))) {
          x.emit(Announce$({
            kind: 'Announce',
            word: CibSync$({ kind: 'Hands', ring: ring2, configuration: configuration(x) }),
          }))
        }
        state.offers = x.wrote(186, emptyMap<NodeId, Offer>())
        break matched
      }
    }
    if (msg.kind === 'Introduction') {
      const { ring: ring3, naming, folder, revision: theirs2 } = msg
      if (x.asked(187, same(ring3, state.synced) && has(naming.file.names, from2))) {
        noteIntroduction(x, from2, naming, folder, theirs2)
        break matched
      }
    }
    if (msg.kind === 'Hands') {
      const { ring: ring4, configuration: given2 } = msg
      if (x.asked(188, same(ring4, state.synced) && !state.wantsCib && state.protocol >= oldestProtocol)) {
        adopt(x, given2, isForeignTo(x, from2))
        break matched
      }
    }
    if (msg.kind === 'CibSupplied') {
      const { ring: ring5, configuration: given3 } = msg
      if (x.asked(189, same(ring5, state.synced) && state.wantsCib)) {
        state.wantsCib = x.wrote(190, false)
        const complete = correct(x, given3, listedRingNodes(x))
        adopt(x, complete, isForeignTo(x, from2))
        break matched
      }
    }
    if (msg.kind === 'CommitOffer') {
      const { ring: ring6, commit: theirs3 } = msg
      if (x.asked(191, same(ring6, state.synced))) {
        state.commitOffers = x.wrote(192, put(state.commitOffers, from2, theirs3))
        break matched
      }
    }
    if (msg.kind === 'UncommittedInUse') {
      const { ring: ring7 } = msg
      if (x.asked(193, same(ring7, state.synced))) {
        state.inUse = x.wrote(194, union(state.inUse, setOf<NodeId>([from2])))
        break matched
      }
    }
    if (msg.kind === 'RevisionStored') {
      const { ring: ring8, revision: theirs4 } = msg
      if (x.asked(195, same(ring8, state.synced) && state.phase === 'Accepting')) {
        countStored(x, from2, theirs4)
        break matched
      }
    }
    if (msg.kind === 'KeepsAside') {
      const { revisions } = msg
      state.conflicts = x.wrote(196, put(state.conflicts, from2, revisions))
      break matched
    }
    if (msg.kind === 'Asked') {
      const { id, order, base } = msg
      if (x.asked(197, state.phase === 'Accepting')) {
        apply(x, id, order, base, from2)
        break matched
      }
    }
    if (msg.kind === 'Applied') {
      const { asker, id: id2 } = msg
      if (x.asked(198, asker === self && has(keysOf(state.pending), id2))) {
        confirm(x, id2, from2)
        break matched
      }
    }
    if (msg.kind === 'RequestStored') {
      const { ring: ring9, asker: asker2, id: id3 } = msg
      if (x.asked(199, isOwnRequest(x, ring9, asker2, id3))) {
        countDisk(x, id3, from2, true)
        break matched
      }
    }
    if (msg.kind === 'NotStored') {
      const { ring: ring10, asker: asker3, id: id4 } = msg
      if (x.asked(200, isOwnRequest(x, ring10, asker3, id4))) {
        countDisk(x, id4, from2, false)
        break matched
      }
    }
    if (msg.kind === 'DiskState') {
      const { ring: ring11, condition } = msg
      if (x.asked(201, same(ring11, state.synced))) {
        noteDisk(x, from2, condition)
        break matched
      }
    }
    {
      receiveOfSpace(x, msg, from2)
      break matched
    }
  }
}

/** Sends the pending requests on the new ring, and starts to accept requests. */
function onServing(x: ReplicatorWork, { quorate }: Serving): void {
  const { state } = x
  if (x.asked(202, state.phase === 'Syncing')) {
    for (const id of keysOf(state.pending).items) {
      submit(x, id)
    }
  }
  x.become(203, 'Accepting')
  state.writable = x.wrote(204, quorate)
  if (!x.asked(205, quorate)) return x.refuse(205) // nothing changes without quorum
  state.served = x.wrote(206, true)
  if (x.asked(207, revision(x).ring.seq === 0)) {
    store(
      x,
      alter(foundingConfiguration(x), { lineage: List.of<Revision>(Revision$({ ring: state.synced, epoch: 0 })) }),
    )
  }
  storeCorrection(x)
  reportRevision(x)
  recountDisks(x)
  x.emit(InForce$({ kind: 'InForce', ring: state.synced, revision: revision(x) }))
}

function onSubmitRequest(x: ReplicatorWork, { id, order }: SubmitRequest): void {
  const { state } = x
  if (!x.asked(208, !has(keysOf(state.pending), id))) return x.refuse(208) // the request is already pending
  if (x.asked(209, state.wantsCib && same(order, RequestShutdown$({ kind: 'Retire' })))) {
    x.emit(Drain$({ kind: 'Drain' }))
  }
  if (x.asked(210, order.kind === 'Revise' && state.pending.values.some(p => p.order.kind === 'Revise'))) {
    x.emit(RequestAnswered$({ kind: 'Answer', id, done: false }))
    return
  }
  state.pending = x.wrote(
    211,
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
        needsDisks: false,
        storedBy: emptySet<NodeId>(),
        unable: emptySet<NodeId>(),
      }),
    ),
  )
  if (x.asked(212, state.phase === 'Accepting')) {
    submit(x, id)
  } else if (x.asked(213, isPerishable(order))) {
    answer(x, id, false)
  }
}

function onWithdraw(x: ReplicatorWork, { id }: Withdraw): void {
  const { state } = x
  state.pending = x.wrote(214, dropKeys(state.pending, setOf<number>([id])))
}

/** Adds and removes nodes, as `cluster/nodelist` has decided. */
function onAmendNodes(x: ReplicatorWork, { added, removed }: AmendNodes): void {
  const before2 = configuration(x)
  const cluster = withMapping(before2.cluster, withNodesChanged(mappingOf(before2.cluster), added, removed))
  const now = correct(x, alter(before2, { cluster, standby: dropKeys(before2.standby, removed) }), emptySet<NodeId>())
  revise(x, now)
}

/** spec/cluster/replication/storage.mu */
function reportDisk(x: ReplicatorWork): void {
  const { state } = x
  x.emit(Announce$({
    kind: 'Announce',
    word: DiskState$({ kind: 'DiskState', ring: state.synced, condition: state.diskCondition }),
  }))
  reportFullDisk(x)
}

/** spec/cluster/replication/storage.mu */
function noteDisk(x: ReplicatorWork, member: NodeId, condition: DiskCondition): void {
  const { state } = x
  state.sickDisks = x.wrote(
    0,
    condition === 'Healthy'
      ? dropKeys(state.sickDisks, setOf<NodeId>([member]))
      : merge(state.sickDisks, mapOf<NodeId, DiskCondition>([[member, condition]])),
  )
  recountDisks(x)
}

/** spec/cluster/replication/storage.mu */
function recountDisks(x: ReplicatorWork): void {
  const { state } = x
  if (!x.asked(1, state.phase === 'Accepting' && countsDisks(x))) return // no request waits for a quorum of disks
  commitStored(x)
  for (const id of keysOf(state.pending).items) {
    answerIfDone(x, id)
  }
}

/** Multicasts a pending request, unless too few disks could store it. (spec/cluster/replication/storage.mu) */
function submit(x: ReplicatorWork, id: number): void {
  const { state } = x
  const failing = setOf<NodeId>(
    pairs(state.sickDisks).filter(([n, condition]) => condition === 'Failing').map(([n, condition]) => n),
  )
  const it = valueAt(state.pending, id, 'spec/cluster/replication/storage.mu:108:11').order
  matched: {
    if (it.kind === 'Revise') {
      const { edit } = it
      if (x.asked(2, !same(edit.content, Unchanged$({ kind: 'Unchanged' })) && !countsDisks(x))) {
        askForSpace(x, id, edit)
        break matched
      }
    }
    if (it.kind === 'Revise') {
      const { edit: edit2 } = it
      if (x.asked(
        3,
        !same(edit2.content, Unchanged$({ kind: 'Unchanged' })) && !isQuorum(x, without(state.replicas, failing)),
      )) {
        refuseForSpace(x, id, min(failing, 'spec/cluster/replication/storage.mu:112:9'))
        break matched
      }
    }
    {
      multicastRequest(x, id)
      break matched
    }
  }
}

/** An earlier ring may have applied a repeated edit. (spec/cluster/replication/storage.mu) */
function refuseForSpace(x: ReplicatorWork, id: number, node: NodeId): void {
  const { state } = x
  failForSpace(x, id, node, !valueAt(state.pending, id, 'spec/cluster/replication/storage.mu:118:76').repeated)
}

/** spec/cluster/replication/storage.mu */
function failForSpace(x: ReplicatorWork, id: number, node: NodeId, refused: boolean): void {
  x.emit(NoSpace$({ kind: 'NoSpace', id, node, refused }))
  answer(x, id, false)
}

/**
 * Confirms a change to its sender when the present configuration is on disk.
 * (spec/cluster/replication/storage.mu)
 */
function reportWhenStored(x: ReplicatorWork, request: RequestKey): void {
  const { config } = x
  if (x.asked(4, config.checksStorage)) {
    x.emit(CheckStored$({ kind: 'CheckStored', request }))
  } else {
    reportStored(x, request, true)
  }
}

/** spec/cluster/replication/storage.mu */
function reportStored(x: ReplicatorWork, request: RequestKey, stored: boolean): void {
  const { state } = x
  x.emit(Announce$({
    kind: 'Announce',
    word: !stored
      ? NotStored$({ kind: 'NotStored', ring: state.synced, asker: request.asker, id: request.id })
      : countsDisks(x)
          ? RequestStored$({ kind: 'RequestStored', ring: state.synced, asker: request.asker, id: request.id })
          : Applied$({ kind: 'Applied', asker: request.asker, id: request.id }),
  }))
}

/** Counts a member's `RequestStored` or `NotStored`. (spec/cluster/replication/storage.mu) */
function countDisk(x: ReplicatorWork, id: number, member: NodeId, stored: boolean): void {
  const { state } = x
  if (x.asked(5, stored)) {
    state.pending = x.wrote(
      6,
      put(
        state.pending,
        id,
        alter(valueAt(state.pending, id, 'spec/cluster/replication/storage.mu:143:7'), {
          storedBy: union(
            valueAt(state.pending, id, 'spec/cluster/replication/storage.mu:143:31').storedBy,
            setOf<NodeId>([member]),
          ),
        }),
      ),
    )
  } else {
    state.pending = x.wrote(
      7,
      put(
        state.pending,
        id,
        alter(valueAt(state.pending, id, 'spec/cluster/replication/storage.mu:145:7'), {
          unable: union(
            valueAt(state.pending, id, 'spec/cluster/replication/storage.mu:145:29').unable,
            setOf<NodeId>([member]),
          ),
        }),
      ),
    )
  }
  if (x.asked(
    8,
    isQuorum(
      x,
      without(state.replicas, valueAt(state.pending, id, 'spec/cluster/replication/storage.mu:147:28').unable),
    ),
  )) {
    answerIfDone(x, id)
  } else {
    failForSpace(x, id, member, false)
  }
}

/** spec/cluster/replication/introductions.mu */
function recordHome(x: ReplicatorWork): void {
  const { state } = x
  if (!x.asked(9, state.description !== null)) return // the value is unchanged
  const own = state.description
  if (own !== null) {
    if (!x.asked(10, !same(state.home, own.home))) return // the value is unchanged
    state.home = x.wrote(11, own.home)
    x.emit(SaveHome$({ kind: 'SaveHome', home: own.home }))
  } else {}
}

/** spec/cluster/replication/introductions.mu */
function keepNames(x: ReplicatorWork, now: SortedMap<NodeId, string>): void {
  const { state } = x
  if (!x.asked(12, !same(now, state.keptNames))) return // the value is unchanged
  state.keptNames = x.wrote(13, now)
  x.emit(SaveKeptNames$({ kind: 'SaveKeptNames', kept: now }))
}

/**
 * A ring of an earlier protocol keeps every name of its CIB. A later one keeps only those that its members have brought.
 * (spec/cluster/replication/introductions.mu)
 */
function noteKeptNames(x: ReplicatorWork, cluster: Cluster): void {
  const { state } = x
  if (!x.asked(14, state.description !== null)) return // names are taken as given
  const own = state.description
  if (own !== null) {
    const differing = renamable(mappingOf(cluster), own.file.names)
    keepNames(
      x,
      !identifies(x)
        ? differing
        : keepPairs(
            keepKeys(differing, keysOf(state.names)),
            (n, name2) => valueAt(state.names, n, 'spec/cluster/replication/introductions.mu:106:67').unnamed &&
              valueAt(state.names, n, 'spec/cluster/replication/introductions.mu:106:88').name === name2,
          ),
    )
  } else {}
}

/** spec/cluster/replication/introductions.mu */
function forgetIntroductions(x: ReplicatorWork): void {
  const { state } = x
  state.namings = x.wrote(15, emptyMap<NodeId, Naming>())
  state.folders = x.wrote(16, emptyMap<NodeId, Provenance>())
  state.revisions = x.wrote(17, emptyMap<NodeId, Revision>())
  state.names = x.wrote(18, emptyMap<NodeId, NodeName>())
  state.outsiders = x.wrote(19, emptySet<NodeId>())
  state.wantsCib = x.wrote(20, false)
}

/** spec/cluster/replication/introductions.mu */
function introduce(x: ReplicatorWork): void {
  const { state } = x
  if (!x.asked(21, state.description !== null)) return // names are taken as given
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
 * (spec/cluster/replication/introductions.mu)
 */
function noteIntroduction(
  x: ReplicatorWork,
  member: NodeId,
  naming: Naming,
  folder: Provenance,
  theirs: Revision,
): void {
  const { state } = x
  state.namings = x.wrote(22, put(state.namings, member, naming))
  if (x.asked(23, !has(state.folders, member))) {
    state.folders = x.wrote(24, put(state.folders, member, folder))
    state.revisions = x.wrote(25, put(state.revisions, member, theirs))
  }
  // the CIB cannot change now
  if (!x.asked(26, state.phase === 'Accepting' && state.writable && identifies(x))) return
  agreeOnNames(x, configuration(x).cluster)
  if (x.asked(27, !same(corrected(x, configuration(x), emptySet<NodeId>()), configuration(x)))) {
    reviseCorrected(x, configuration(x))
  }
}

/**
 * Applies the rules to the complete round. Returns whether the members can go on to choose a configuration.
 * (spec/cluster/replication/introductions.mu)
 */
function admitMembers(x: ReplicatorWork): boolean {
  const { self, state } = x
  if (x.asked(28, !identifies(x))) {
    state.witnessed = x.wrote(29, dropKeys(state.witnessed, state.replicas))
    state.wantsCib = x.wrote(
      30,
      state.folders.values.some(one => one.holding === 'LostCib' || hasMoved(one)) &&
        state.offers.values.every(offer => offer.revision.ring.seq === 0),
    )
  } else {
    const rejected = rejections(state.namings)
    for (const [node, why] of pairs(rejected)) {
      x.emit(TurnedAway$({ kind: 'TurnedAway', node, why }))
    }
    if (x.asked(31, has(rejected, self))) {
      x.emit(Drain$({ kind: 'Drain' }))
    }
    if (x.asked(32, size(rejected) !== 0)) {
      return false
    }
    state.witnessed = x.wrote(33, withAllKept(x, allWitnessed(state.namings)))
    const listed = max(
      new List<number>(
        state.namings.values.map(
          m => size(new List<NodeId>(pairs(m.file.names).filter(([n, one2]) => !one2.satellite).map(([n, one2]) => n)))
        ),
      ),
      'spec/cluster/replication/introductions.mu:171:20',
    )
    state.outsiders = x.wrote(
      34,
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
      35,
      mapValues(
        state.offers,
        (offer2, n3) => alter(offer2, {
          revision: valueAt(state.revisions, n3, 'spec/cluster/replication/introductions.mu:173:45'),
        }),
      ),
    )
    state.wantsCib = x.wrote(36, same(state.outsiders, state.replicas))
  }
  if (x.asked(37, state.wantsCib)) {
    x.emit(CibWanted$({ kind: 'CibWanted' }))
  }
  return !state.wantsCib
}

/**
 * Preserves this node's configuration for the operator, and has the other machines forget what they stored with it.
 * (spec/cluster/replication/introductions.mu)
 */
function setAside(x: ReplicatorWork): void {
  const { state } = x
  preserve(x, configuration(x))
  x.emit(StateSetAside$({ kind: 'StateSetAside', revision: revision(x), established: state.established }))
  recordHome(x)
}

/** spec/cluster/replication/introductions.mu */
function agreeOnNames(x: ReplicatorWork, cluster: Cluster): void {
  const { state } = x
  if (!x.asked(38, identifies(x))) return // the ring takes the CIB's names as given
  state.names = x.wrote(
    39,
    withAllKept(
      x,
      agreedNames(state.witnessed, new List<NodelistFile>(state.namings.values.map(m => m.file)), mappingOf(cluster)),
    ),
  )
  state.joining = x.wrote(40, state.namings.values.some(m2 => m2.file.dynamic) ? emptySet<NodeId>() : state.replicas)
}

/** Corrects a configuration, and reports what was wrong. (spec/cluster/replication/introductions.mu) */
function correct(x: ReplicatorWork, given2: Configuration, kept: SortedSet<NodeId>): Configuration {
  agreeOnNames(x, given2.cluster)
  const now = corrected(x, given2, kept)
  noteKeptNames(x, now.cluster)
  if (x.asked(41, !same(now, given2))) {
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
 * (spec/cluster/replication/introductions.mu)
 */
function reviseCorrected(x: ReplicatorWork, given2: Configuration): void {
  const { state } = x
  const now = correct(x, given2, intersect(keysOf(state.witnessed), keysOf(configuration(x).cluster.hosts)))
  revise(x, now)
}

/**
 * Stores the correction that the controller has used since the ring began.
 * (spec/cluster/replication/introductions.mu)
 */
function storeCorrection(x: ReplicatorWork): void {
  const now = corrected(x, configuration(x), emptySet<NodeId>())
  if (!x.asked(42, !same(now, configuration(x)))) return // the stored CIB is right
  x.emit(Revised$({ kind: 'Revised', revision: next(x), parent: revision(x) }))
  store(x, alter(now, { lineage: extended(now.lineage, next(x)) }))
}

/** spec/cluster/replication/commits.mu */
function storeCommitState(x: ReplicatorWork, now: CommitState | null): void {
  const { state } = x
  if (!x.asked(43, !same(now, state.commitState))) return // the value is unchanged
  state.commitState = x.wrote(44, now)
  x.emit(SaveCommitState$({ kind: 'SaveCommitState', commit: now }))
}

/** spec/cluster/replication/commits.mu */
function forgetCommitRound(x: ReplicatorWork): void {
  const { state } = x
  state.commitOffers = x.wrote(45, emptyMap<NodeId, CommitState>())
  state.inUse = x.wrote(46, emptySet<NodeId>())
  state.committing = x.wrote(47, false)
  state.reportedRevision = x.wrote(48, null)
  state.storedRevisions = x.wrote(49, emptyMap<NodeId, Revision>())
  state.uncommitted = x.wrote(50, List.of<Uncommitted>())
  state.unsavedRevisions = x.wrote(51, List.of<Revision>())
  state.unsavedRevocations = x.wrote(52, List.of<RequestKey>())
}

/** Earlier releases cannot decode these messages, and drop them. (spec/cluster/replication/commits.mu) */
function offerCommitState(x: ReplicatorWork): void {
  const { config, state } = x
  if (!x.asked(53, config.tracksCommits)) return // every stored change counts as committed
  const own = ownCommitState(x)
  if (x.asked(
    54,
    own.revision.epoch > 0 &&
      configuration(x).lineage.items.some(r => older(own.committed, r) && r.ring.seq < own.usedOn),
  )) {
    x.emit(Announce$({ kind: 'Announce', word: UncommittedInUse$({ kind: 'UncommittedInUse', ring: state.synced }) }))
  }
  x.emit(Announce$({ kind: 'Announce', word: CommitOffer$({ kind: 'CommitOffer', ring: state.synced, commit: own }) }))
}

/**
 * Merges the members' knowledge of the configuration that the ring has chosen.
 * (spec/cluster/replication/commits.mu)
 */
function adoptCommitState(x: ReplicatorWork): void {
  const { state } = x
  state.committing = x.wrote(55, allTrackCommits(x))
  const states = valuesOf(dropKeys(state.commitOffers, state.outsiders))
  const holders = new List<CommitState>(states.items.filter(one => same(one.revision, revision(x))))
  if (x.asked(56, !state.committing)) {
    storeCommitState(x, null)
  } else if (x.asked(57, size(holders) === 0)) {
    storeCommitState(x, presumedCommitted(revision(x)))
  } else {
    let merged: CommitState = alter(itemAt(holders, 0, 'spec/cluster/replication/commits.mu:129:20'), {
      usedOn: maxOf(holders.items, one2 => one2.usedOn, [], 'spec/cluster/replication/commits.mu:130:17'),
      restored: states.items.some(one3 => one3.restored),
    })
    for (const one4 of dropKeys(dropKeys(state.commitOffers, state.outsiders), fencedRivals(x)).values) {
      if (x.asked(58, older(merged.committed, one4.committed))) {
        merged = alter(merged, { committed: one4.committed })
      }
    }
    storeCommitState(x, merged)
  }
  recordUse(x)
}

/**
 * A failover must not wait for this save, which is why `restored` exists. Only a ring of all nodes clears it: after a crash, a
 * ring's number may be below that of an earlier one, on which an absent node has stored a change (see `totem/evs/reservation`).
 * (spec/cluster/replication/commits.mu)
 */
function recordUse(x: ReplicatorWork): void {
  const { state } = x
  if (x.asked(59, state.committing && state.hasQuorum)) {
    const restored = ownCommitState(x).restored && !subset(ringNodesOf(configuration(x).cluster), state.replicas)
    storeCommitState(x, alter(ownCommitState(x), { usedOn: state.synced.seq, restored }))
  }
}

/** spec/cluster/replication/commits.mu */
function reportRevision(x: ReplicatorWork): void {
  const { config, state } = x
  // the revision is committed or reported
  if (!x.asked(60, awaitsCommit(x) && !same(state.reportedRevision, revision(x)))) return
  if (!x.asked(61, state.writable)) return // nothing is committed without quorum
  storeCommitState(x, alter(ownCommitState(x), { revision: revision(x) }))
  state.reportedRevision = x.wrote(62, revision(x))
  if (x.asked(63, config.awaitsSaves)) {
    awaitRevision(x)
  } else {
    announceStored(x, revision(x))
  }
}

/** spec/cluster/replication/commits.mu */
function announceStored(x: ReplicatorWork, saved: Revision): void {
  const { self, state } = x
  if (x.asked(64, same(state.replicas, setOf<NodeId>([self])))) {
    countStored(x, self, saved)
  } else {
    x.emit(Announce$({
      kind: 'Announce',
      word: RevisionStored$({ kind: 'RevisionStored', ring: state.synced, revision: saved }),
    }))
  }
}

/** spec/cluster/replication/commits.mu */
function reportWhenCommitted(x: ReplicatorWork, request: RequestKey, order: ClusterRequest): void {
  const { config, state } = x
  if (x.asked(65, countsDisks(x) || !mustBeStored(x, order))) {
    x.emit(Announce$({ kind: 'Announce', word: Applied$({ kind: 'Applied', asker: request.asker, id: request.id }) }))
  }
  if (x.asked(66, changesConfiguration(order) && awaitsCommit(x))) {
    state.uncommitted = x.wrote(67, append(state.uncommitted, Uncommitted$({ request, revision: revision(x) })))
    if (x.asked(68, config.awaitsSaves)) {
      reportRevision(x)
    }
  } else if (x.asked(69, changesConfiguration(order))) {
    reportWhenStored(x, request)
  } else if (x.asked(70, revocationNeedsSave(x, order))) {
    awaitRevocation(x, request)
  }
}

/** spec/cluster/replication/commits.mu */
function countStored(x: ReplicatorWork, member: NodeId, theirs: Revision): void {
  const { state } = x
  state.storedRevisions = x.wrote(71, put(state.storedRevisions, member, theirs))
  commitStored(x)
}

/** Commits the newest revision that enough disks have. (spec/cluster/replication/commits.mu) */
function commitStored(x: ReplicatorWork): void {
  const { state } = x
  const candidates = new List<Revision>(
    sortBy(
      state.storedRevisions.values.filter(r => areEnoughDisks(x, holdersOf(x, r), emptySet<NodeId>())),
      r => [r.epoch, r.ring.seq],
    ),
  )
  if (!x.asked(72, last(candidates) !== null)) return // too few disks have a new revision
  const stored = last(candidates)
  if (stored !== null) {
    // too few disks have a new revision
    if (!x.asked(73, state.writable && !older(stored, ownCommitState(x).committed))) return
    storeCommitState(x, alter(ownCommitState(x), { committed: stored }))
    for (const one of state.uncommitted.items) {
      if (x.asked(74, !older(stored, one.revision))) {
        reportWhenStored(x, one.request)
      }
    }
    state.uncommitted = x.wrote(
      75,
      new List<Uncommitted>(state.uncommitted.items.filter(one2 => older(stored, one2.revision))),
    )
  } else {}
}

/** spec/cluster/replication/slow-saves.mu */
function awaitRevision(x: ReplicatorWork): void {
  const { state } = x
  state.unsavedRevisions = x.wrote(76, append(state.unsavedRevisions, revision(x)))
  x.emit(AwaitSave$({ kind: 'AwaitSave', owner: 'CibStore', number: state.synced.seq }))
}

/** spec/cluster/replication/slow-saves.mu */
function awaitRevocation(x: ReplicatorWork, request: RequestKey): void {
  const { state } = x
  state.unsavedRevocations = x.wrote(77, append(state.unsavedRevocations, request))
  x.emit(AwaitSave$({ kind: 'AwaitSave', owner: 'Leases', number: state.synced.seq }))
}

/**
 * The revision is reported again with the next change, or when the disk has recovered.
 * (spec/cluster/replication/slow-saves.mu)
 */
function failUncommitted(x: ReplicatorWork): void {
  const { state } = x
  for (const one of state.uncommitted.items) {
    reportStored(x, one.request, false)
  }
  state.uncommitted = x.wrote(78, List.of<Uncommitted>())
  state.reportedRevision = x.wrote(79, null)
}

/**
 * Installs the configuration that the ring has chosen, and preserves the local one if it conflicts. A configuration is *imported* if it
 * was stored by an earlier release that kept no lineage. Two of these cannot be compared, and do not count as a conflict.
 * (spec/cluster/replication/adoption.mu)
 */
function adopt(x: ReplicatorWork, given2: Configuration, foreign: boolean): void {
  const { state } = x
  const before2 = configuration(x)
  if (x.asked(80, foreign)) {
    setAside(x)
    store(x, given2)
  } else if (x.asked(81, !same(given2, before2))) {
    const untraced = same(before2.imported, revision(x)) && given2.imported !== null
    const conflict = !untraced && !descends(given2.lineage, revision(x)) && !onlyUndoesAbandoned(x, given2)
    if (x.asked(82, conflict)) {
      preserve(x, before2)
    }
    x.emit(Superseded$({
      kind: 'Superseded',
      old: revision(x),
      new: itemAt(given2.lineage, 0, 'spec/cluster/replication/adoption.mu:39:45'),
      preserved: includes(state.discarded, before2),
    }))
    store(x, given2)
  }
  adoptCommitState(x)
  for (const one of state.discarded.items) {
    x.emit(Discarded$({ kind: 'Discarded', configuration: one }))
  }
  if (x.asked(83, size(state.discarded) !== 0)) {
    x.emit(Announce$({
      kind: 'Announce',
      word: ConflictReport$({
        kind: 'KeepsAside',
        revisions: new List<Revision>(
          state.discarded.items.map(d => itemAt(d.lineage, 0, 'spec/cluster/replication/adoption.mu:45:53')),
        ),
      }),
    }))
  }
  state.founders = x.wrote(84, foundingNodes(x))
  const now = correct(x, given2, state.founders)
  const changed = foreign
    ? setOf<string>(before2.cluster.cib.resources.items.map(r => r.name))
    : redefined(before2, given2)
  x.emit(Synchronized$({ kind: 'Synchronized', cluster: effective(now), changed }))
}

/** spec/cluster/replication/adoption.mu */
function preserve(x: ReplicatorWork, loser: Configuration): void {
  const { state } = x
  state.discarded = x.wrote(85, take(concat(List.of<Configuration>(loser), state.discarded), mostDiscarded))
}

/**
 * The protocol of a new ring is not known yet when this is due.
 * (spec/cluster/older-protocols/space-checks.mu)
 */
function reportFullDisk(x: ReplicatorWork): void {
  const { state } = x
  const wasFull = state.diskFull
  state.diskFull = x.wrote(86, among<DiskCondition>(state.diskCondition, 'Full', 'Failing'))
  if (x.asked(87, (state.diskFull || wasFull) && (state.phase === 'Syncing' || !countsDisks(x)))) {
    x.emit(Announce$({
      kind: 'Announce',
      word: DiskReport$({ kind: 'DiskReport', ring: state.synced, full: state.diskFull }),
    }))
  }
}

/** spec/cluster/older-protocols/space-checks.mu */
function askForSpace(x: ReplicatorWork, id: number, edit: Edit): void {
  const { config, state } = x
  if (x.asked(88, config.checksStorage && (size(state.fullDisks) !== 0 || edit.bytes > largestUncheckedEdit))) {
    state.pending = x.wrote(
      89,
      put(
        state.pending,
        id,
        alter(valueAt(state.pending, id, 'spec/cluster/older-protocols/space-checks.mu:33:7'), {
          unchecked: state.replicas,
        }),
      ),
    )
    x.emit(Announce$({
      kind: 'Announce',
      word: SpaceWanted$({ kind: 'SpaceWanted', ring: state.synced, id, bytes: edit.bytes }),
    }))
  } else {
    multicastRequest(x, id)
  }
}

/** spec/cluster/older-protocols/space-checks.mu */
function receiveOfSpace(x: ReplicatorWork, msg: ControllerMessage, from2: NodeId): void {
  const { state } = x
  matched: {
    if (msg.kind === 'DiskReport') {
      const { ring, full } = msg
      if (x.asked(90, same(ring, state.synced))) {
        state.fullDisks = x.wrote(
          91,
          full ? union(state.fullDisks, setOf<NodeId>([from2])) : without(state.fullDisks, setOf<NodeId>([from2])),
        )
        break matched
      }
    }
    if (msg.kind === 'SpaceWanted') {
      const { ring: ring2, id, bytes } = msg
      if (x.asked(92, same(ring2, state.synced))) {
        x.emit(CheckSpace$({ kind: 'CheckSpace', request: RequestKey$({ ring: ring2, asker: from2, id }), bytes }))
        break matched
      }
    }
    if (msg.kind === 'SpaceReport') {
      const { ring: ring3, asker, id: id2, enough } = msg
      if (x.asked(93, isOwnRequest(x, ring3, asker, id2))) {
        countSpace(x, id2, from2, enough)
        break matched
      }
    }
    {
      // the message is for another machine, or from an earlier ring
      break matched
    }
  }
}

/**
 * Counts a member's `SpaceReport`, and sends the edit after the last one.
 * (spec/cluster/older-protocols/space-checks.mu)
 */
function countSpace(x: ReplicatorWork, id: number, member: NodeId, enough: boolean): void {
  const { state } = x
  // the ring is ending, so the check will be repeated
  if (!x.asked(
    94,
    state.phase === 'Accepting' &&
      has(valueAt(state.pending, id, 'spec/cluster/older-protocols/space-checks.mu:59:43').unchecked, member),
  )) return
  state.pending = x.wrote(
    95,
    put(
      state.pending,
      id,
      alter(valueAt(state.pending, id, 'spec/cluster/older-protocols/space-checks.mu:60:5'), {
        unchecked: without(
          valueAt(state.pending, id, 'spec/cluster/older-protocols/space-checks.mu:60:30').unchecked,
          setOf<NodeId>([member]),
        ),
      }),
    ),
  )
  if (x.asked(96, !enough)) {
    refuseForSpace(x, id, member)
  } else if (x.asked(
    97,
    size(valueAt(state.pending, id, 'spec/cluster/older-protocols/space-checks.mu:63:15').unchecked) === 0,
  )) {
    multicastRequest(x, id)
  }
}

/** Makes a configuration current, and writes it to disk. */
function store(x: ReplicatorWork, now: Configuration): void {
  const { state } = x
  state.loaded = x.wrote(98, List.of<Configuration>(now))
  x.emit(SaveCib$({ kind: 'SaveCib', stored: Stored$({ current: now, discarded: state.discarded }) }))
  if (x.asked(99, state.phase === 'Accepting')) {
    reportRevision(x)
  }
}

function multicastRequest(x: ReplicatorWork, id: number): void {
  const { state } = x
  x.emit(Announce$({
    kind: 'Announce',
    word: RequestSubmitted$({
      kind: 'Asked',
      id,
      order: valueAt(state.pending, id, '341:52').order,
      base: valueAt(state.pending, id, '341:77').base,
    }),
  }))
}

/** Applies a delivered request on every member. The sender then waits for all members' confirmations. */
function apply(x: ReplicatorWork, id: number, order: ClusterRequest, base: number, from2: NodeId): void {
  const { self, state } = x
  const allowed = state.writable || !needsQuorum(order)
  const before2 = revision(x)
  let accepted: boolean = true as boolean
  matched: {
    if (order.kind === 'Revise') {
      const { edit } = order
      if (x.asked(100, allowed)) {
        accepted = applyEdit(x, edit, from2)
        break matched
      }
    }
    if (order.kind === 'Configure') {
      const { cluster, changed } = order
      if (x.asked(101, allowed)) {
        replace(x, cluster, changed, base)
        break matched
      }
    }
    if (order.kind === 'SetStandby') {
      const { node, on } = order
      if (x.asked(102, allowed)) {
        revise(
          x,
          alter(configuration(x), { standby: merge(configuration(x).standby, mapOf<NodeId, boolean>([[node, on]])) }),
        )
        break matched
      }
    }
    if (order.kind === 'SetTicket') {
      const { granted } = order
      if (x.asked(103, !granted)) {
        x.emit(ApplyRequest$({ kind: 'Obey', order, from: from2 }))
        break matched
      }
    }
    {
      if (x.asked(104, allowed)) {
        x.emit(ApplyRequest$({ kind: 'Obey', order, from: from2 }))
      }
      break matched
    }
  }
  if (x.asked(105, allowed)) {
    reportWhenCommitted(x, RequestKey$({ ring: state.synced, asker: from2, id }), order)
  }
  // the request is from another node, or was withdrawn
  if (!x.asked(106, from2 === self && has(keysOf(state.pending), id))) return
  state.pending = x.wrote(
    107,
    put(state.pending, id, alter(valueAt(state.pending, id, '362:5'), { waiting: state.replicas })),
  )
  state.pending = x.wrote(
    108,
    put(
      state.pending,
      id,
      alter(valueAt(state.pending, id, '363:5'), { needsDisks: countsDisks(x) && mustBeStored(x, order) }),
    ),
  )
  if (x.asked(109, !same(revision(x), before2))) {
    state.pending = x.wrote(
      110,
      put(state.pending, id, alter(valueAt(state.pending, id, '364:31'), { revision: revision(x) })),
    )
  }
  if (x.asked(111, order.kind === 'Revise')) {
    state.pending = x.wrote(
      112,
      put(state.pending, id, alter(valueAt(state.pending, id, '365:29'), { revision: revision(x) })),
    )
  }
  state.pending = x.wrote(
    113,
    put(state.pending, id, alter(valueAt(state.pending, id, '366:5'), { refused: !accepted })),
  )
  if (x.asked(114, !accepted && !valueAt(state.pending, id, '369:29').repeated)) {
    answer(x, id, true)
    return
  }
  if (x.asked(115, !allowed)) {
    answer(x, id, false)
  }
}

/**
 * Applies an edit unless it has been applied already or its base is stale. Returns whether the configuration now includes it.
 */
function applyEdit(x: ReplicatorWork, edit: Edit, origin: NodeId): boolean {
  const { state } = x
  const before2 = configuration(x)
  if (x.asked(116, tookEffect(before2.edits, origin, edit))) {
    confirmEpoch(x)
    return true
  }
  const results = isCurrent(x, edit.base) ? edited(before2.cluster, edit) : List.of<Cluster>()
  if (x.asked(117, size(results) === 0)) {
    confirmEpoch(x)
    return false
  }
  if (x.asked(118, same(edit.content, Unchanged$({ kind: 'Unchanged' })))) {
    if (x.asked(119, 2 * size(state.replicas) > size(ringNodesOf(before2.cluster)))) {
      confirmEpoch(x)
    }
    return true
  }
  if (x.asked(120, edit.resolves)) {
    forgetConflicts(x)
  }
  reviseCorrected(
    x,
    alter(redefining(x, itemAt(results, 0, '397:9'), edit.changed), {
      standby: emptyMap<NodeId, boolean>(),
      edits: withEditLogged(before2.edits, origin, edit, next(x).epoch),
    }),
  )
  return true
}

/**
 * Stores the current epoch again as a revision of this ring. An answer may rely only on such a revision, just as Raft commits only
 * entries of the current term. A revision of an earlier ring could still lose to an unacknowledged change that an absent node
 * stored on a ring between that one and this one.
 */
function confirmEpoch(x: ReplicatorWork): void {
  const { state } = x
  // the revision is from this ring, or is the initial CIB
  if (!x.asked(121, !same(revision(x).ring, state.synced) && revision(x).epoch > 0)) return
  const confirmed = alter(revision(x), { ring: state.synced })
  x.emit(Revised$({ kind: 'Revised', revision: confirmed, parent: revision(x) }))
  store(x, alter(configuration(x), { lineage: extended(configuration(x).lineage, confirmed) }))
}

/** Counts a member's `Applied`. */
function confirm(x: ReplicatorWork, id: number, member: NodeId): void {
  const { state } = x
  // the input is from an earlier ring
  if (!x.asked(122, valueAt(state.pending, id, '419:10').waiting !== null)) return
  state.pending = x.wrote(
    123,
    put(
      state.pending,
      id,
      alter(valueAt(state.pending, id, '420:5'), {
        waiting: without(valueAt(state.pending, id, '420:34').waiting ?? emptySet<NodeId>(), setOf<NodeId>([member])),
      }),
    ),
  )
  answerIfDone(x, id)
}

function answerIfDone(x: ReplicatorWork, id: number): void {
  const { state } = x
  const one = valueAt(state.pending, id, '424:15')
  if (x.asked(
    124,
    same(one.waiting, emptySet<NodeId>()) && (!one.needsDisks || areEnoughDisks(x, one.storedBy, one.unable)),
  )) {
    answer(x, id, true)
  }
}

/** Answers a request. `decided`: its outcome is final, whether it succeeded or was refused as stale. */
function answer(x: ReplicatorWork, id: number, decided: boolean): void {
  const { state } = x
  const done2 = decided && !valueAt(state.pending, id, '432:32').refused
  if (x.asked(125, decided && !done2)) {
    x.emit(Stale$({ kind: 'Stale', id }))
  }
  const made = valueAt(state.pending, id, '434:11').revision
  matched: {
    if (made !== null) {
      if (x.asked(126, done2 && made.epoch > 0)) {
        x.emit(Acknowledged$({
          kind: 'Acknowledged',
          revision: made,
          unstored: valueAt(state.pending, id, '437:22').needsDisks
            ? without(state.replicas, valueAt(state.pending, id, '437:61').storedBy)
            : emptySet<NodeId>(),
        }))
        break matched
      }
    }
    {
      // it acknowledges no change
      break matched
    }
  }
  state.pending = x.wrote(127, dropKeys(state.pending, setOf<number>([id])))
  x.emit(RequestAnswered$({ kind: 'Answer', id, done: done2 }))
}

/**
 * Applies `Configure`. `changed` was computed against epoch `base`, so resources that other requests have redefined since then count
 * as changed too. A node's `SetStandby` setting is kept unless the old or the new CIB puts the node in standby.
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

function forgetConflicts(x: ReplicatorWork): void {
  const { state } = x
  state.discarded = x.wrote(128, List.of<Configuration>())
  state.conflicts = x.wrote(129, emptyMap<NodeId, List<Revision>>())
}

/** Stores a configuration as the next revision, and passes it to the controller. */
function revise(x: ReplicatorWork, now: Configuration): void {
  const changed = redefined(configuration(x), now)
  x.emit(Revised$({ kind: 'Revised', revision: next(x), parent: revision(x) }))
  store(x, alter(now, { lineage: extended(now.lineage, next(x)) }))
  x.emit(Reconfigured$({ kind: 'Reconfigured', cluster: effective(now), changed }))
}

/**
 * Whether the rule of this file applies. Otherwise a request waits for every member's disk.
 * (spec/cluster/replication/storage.mu)
 */
function countsDisks({ state }: ReplicatorReading): boolean {
  return state.committing && state.protocol >= diskQuorumProtocol
}

/** spec/cluster/replication/storage.mu */
function isQuorum(x: ReplicatorReading, some: SortedSet<NodeId>): boolean {
  const { state } = x
  return subset(state.replicas, some) ||
    countsDisks(x) && given(state.ringVotes, it => it !== null ? isQuorumOf(it, some) : false)
}

/** spec/cluster/replication/storage.mu */
function isMajority({ state }: ReplicatorReading, some: SortedSet<NodeId>): boolean {
  return size(some) > 1 &&
    given(
      state.ringVotes,
      it => it !== null ? int(2 * votesIn(it, some), 'spec/cluster/replication/storage.mu:73:57') > it.expected : false,
    )
}

/**
 * Whether the disks of `stored` are enough, although those of `unable` will not follow.
 * (spec/cluster/replication/storage.mu)
 */
function areEnoughDisks(x: ReplicatorReading, stored: SortedSet<NodeId>, unable: SortedSet<NodeId>): boolean {
  const { state } = x
  return isQuorum(x, stored) &&
    (isMajority(x, stored) || subset(state.replicas, union(union(stored, unable), keysOf(state.sickDisks))))
}

/**
 * Omits the satellites that run no resources, of which there may be thousands.
 * (spec/cluster/replication/introductions.mu)
 */
function ownFile(x: ReplicatorReading, own: Description): NodelistFile {
  const { state } = x
  const needed = satellitesOf(configuration(x).cluster)
  const listed = keepPairs(own.file.names, (n, one) => !one.satellite || has(needed, n))
  return alter(own.file, { names: withKept(listed, state.keptNames) })
}

/** spec/cluster/replication/introductions.mu */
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
 * (spec/cluster/replication/introductions.mu)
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

/** spec/cluster/replication/introductions.mu */
function identifies({ state }: ReplicatorReading): boolean {
  return state.protocol >= identityProtocol && subset(state.replicas, keysOf(state.namings))
}

/**
 * Whether this node's configuration is of another cluster than that of `sender`.
 * (spec/cluster/replication/introductions.mu)
 */
function isForeignTo(x: ReplicatorReading, sender: NodeId): boolean {
  const { self, state } = x
  return identifies(x) &&
    hasCib(valueAt(state.folders, self, 'spec/cluster/replication/introductions.mu:182:29')) &&
    (same(state.outsiders, state.replicas) ||
      !related(
        valueAt(state.folders, self, 'spec/cluster/replication/introductions.mu:182:86'),
        valueAt(state.folders, sender, 'spec/cluster/replication/introductions.mu:182:101'),
      ))
}

/**
 * A supplied CIB must have these even with a dynamic nodelist, because no member remembers which of them have joined.
 * (spec/cluster/replication/introductions.mu)
 */
function listedRingNodes({ state }: ReplicatorReading): SortedSet<NodeId> {
  let listed: SortedSet<NodeId> = emptySet<NodeId>()
  for (const m of state.namings.values) {
    listed = union(listed, setOf<NodeId>(pairs(m.file.names).filter(([n, one]) => !one.satellite).map(([n, one]) => n)))
  }
  return listed
}

/**
 * The nodes that a first CIB must have: a listed machine may still run resources of a cluster whose other nodes were installed again.
 * (spec/cluster/replication/introductions.mu)
 */
function foundingNodes(x: ReplicatorReading): SortedSet<NodeId> {
  const { state } = x
  return state.protocol >= foundingProtocol && revision(x).ring.seq === 0 ? listedRingNodes(x) : emptySet<NodeId>()
}

/**
 * They do not count as a change, so that this CIB still yields to the one that such a machine has stored (see `cluster/provenance`).
 * (spec/cluster/replication/introductions.mu)
 */
function foundingConfiguration(x: ReplicatorReading): Configuration {
  const { state } = x
  return size(state.founders) === 0 ? configuration(x) : corrected(x, configuration(x), state.founders)
}

/**
 * Marks the names that any member keeps, since one that has lost its folder does not know of them.
 * (spec/cluster/replication/introductions.mu)
 */
function withAllKept({ state }: ReplicatorReading, given2: SortedMap<NodeId, NodeName>): SortedMap<NodeId, NodeName> {
  let marked: SortedMap<NodeId, NodeName> = given2
  if (state.protocol >= keptNamesProtocol) {
    for (const m of state.namings.values) {
      marked = withKept(marked, keptIn(m.file))
    }
  }
  return marked
}

/**
 * A configuration with the agreed names, and with the `kept` nodes.
 * (spec/cluster/replication/introductions.mu)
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

/** spec/cluster/replication/commits.mu */
function ownCommitState(x: ReplicatorReading): CommitState {
  const { state } = x
  return state.commitState ?? presumedCommitted(revision(x))
}

/** spec/cluster/replication/commits.mu */
function allTrackCommits({ state }: ReplicatorReading): boolean {
  return state.protocol >= commitProtocol && subset(state.replicas, keysOf(state.commitOffers))
}

/**
 * Whether a member may have forgotten a later ring that did without the uncommitted revision of `holder`. That is no reason to undo
 * a change which a later ring is known to have used, unless it lacks a committed one.
 * (spec/cluster/replication/commits.mu)
 */
function mayHaveReplaced({ state }: ReplicatorReading, other: CommitState, holder: NodeId): boolean {
  return other.restored &&
    older(other.revision, valueAt(state.commitOffers, holder, 'spec/cluster/replication/commits.mu:89:33').revision) &&
    !(has(state.inUse, holder) &&
      state.protocol >= diskQuorumProtocol &&
      same(other.revision, valueAt(state.commitOffers, holder, 'spec/cluster/replication/commits.mu:90:89').committed))
}

/** spec/cluster/replication/commits.mu */
function withAbandonedChanges(x: ReplicatorReading): SortedSet<NodeId> {
  const { state } = x
  if (!allTrackCommits(x)) {
    return emptySet<NodeId>()
  }
  const states = dropKeys(state.commitOffers, state.outsiders)
  const open = keepPairs(states, (n, one) => states.values.every(other => older(other.committed, one.revision)))
  const doubtful = only(keysOf(open), n2 => upToDate(states).values.some(other2 => mayHaveReplaced(x, other2, n2)))
  return union(
    doubtful,
    setOf<NodeId>(
      pairs(open).filter(
        ([n3, one2]) => dropKeys(upToDate(states), doubtful).values.some(other3 => other3.usedOn > one2.usedOn)
      ).map(([n3, one2]) => n3),
    ),
  )
}

/**
 * Where quorums do not intersect, the sides of a split form rings with the same number, and both may change the CIB until one has
 * fenced the other. The survivor has acted on its own changes, so these members yield to it however many they have made.
 * (spec/cluster/replication/commits.mu)
 */
function fencedRivals(x: ReplicatorReading): SortedSet<NodeId> {
  const { state } = x
  if (!allTrackCommits(x) || state.protocol < diskQuorumProtocol) {
    return emptySet<NodeId>()
  }
  const states = keepPairs(
    dropKeys(dropKeys(state.commitOffers, state.outsiders), withAbandonedChanges(x)),
    (n, one) => one.revision.epoch > 0,
  )
  const survivors = setOf<Ring>(states.values.filter(one2 => !one2.restored).map(one2 => one2.revision.ring))
  return setOf<NodeId>(
    pairs(states).filter(
      ([n2, one3]) => !has(survivors, one3.revision.ring) &&
        survivors.items.some(ring => ring.seq === one3.revision.ring.seq)
    ).map(([n2, one3]) => n2),
  )
}

/**
 * Whether the chosen configuration is this node's own without its abandoned changes, which is no conflict.
 * (spec/cluster/replication/commits.mu)
 */
function onlyUndoesAbandoned(x: ReplicatorReading, chosen: Configuration): boolean {
  const { self } = x
  return has(withAbandonedChanges(x), self) &&
    same(itemAt(chosen.lineage, 0, 'spec/cluster/replication/commits.mu:116:11'), ownCommitState(x).committed) &&
    descends(configuration(x).lineage, itemAt(chosen.lineage, 0, 'spec/cluster/replication/commits.mu:117:45'))
}

/** spec/cluster/replication/commits.mu */
function awaitsCommit(x: ReplicatorReading): boolean {
  const { state } = x
  return state.committing && !same(ownCommitState(x).committed, revision(x))
}

/** spec/cluster/replication/commits.mu */
function mustBeStored(x: ReplicatorReading, order: ClusterRequest): boolean {
  return changesConfiguration(order) || revocationNeedsSave(x, order)
}

/** spec/cluster/replication/commits.mu */
function holdersOf({ state }: ReplicatorReading, wanted: Revision): SortedSet<NodeId> {
  return setOf<NodeId>(
    pairs(state.storedRevisions).filter(([n, stored]) => !older(stored, wanted)).map(([n, stored]) => n),
  )
}

/**
 * `Leases` stores a revocation against nodes that have missed it. If none has, the grant is gone for good.
 * (spec/cluster/replication/slow-saves.mu)
 */
function revocationNeedsSave(x: ReplicatorReading, order: ClusterRequest): boolean {
  const { config, state } = x
  return config.awaitsSaves &&
    order.kind === 'SetTicket' && order.granted === false &&
    !subset(ringNodesOf(configuration(x).cluster), state.replicas)
}

/** spec/cluster/replication/adoption.mu */
function allHaveIt({ self, state }: ReplicatorReading): boolean {
  return size(state.outsiders) === 0 &&
    pairs(state.offers).every(
      ([n, offer]) => same(
        offer.revision,
        valueAt(state.offers, self, 'spec/cluster/replication/adoption.mu:11:56').revision,
      ) &&
        get(state.digests, n) === get(state.digests, self)
    )
}

/**
 * The member with the newest revision. In a tie, a member that has `served` wins: after a split, that is the side that was not
 * fenced. (spec/cluster/replication/adoption.mu)
 */
function newest(x: ReplicatorReading): NodeId {
  const { state } = x
  const excluded = union(union(state.outsiders, withAbandonedChanges(x)), fencedRivals(x))
  let best: NodeId = min(without(state.replicas, excluded), 'spec/cluster/replication/adoption.mu:17:16')
  for (const [n, offer] of pairs(dropKeys(state.offers, excluded))) {
    const other = valueAt(state.offers, best, 'spec/cluster/replication/adoption.mu:19:19')
    if (older(other.revision, offer.revision) ||
      !older(offer.revision, other.revision) && offer.served && !other.served) {
      best = n
    }
  }
  return best
}

function configuration({ state }: ReplicatorReading): Configuration {
  return itemAt(state.loaded, 0, '198:39')
}

function revision({ state }: ReplicatorReading): Revision {
  return itemAt(itemAt(state.loaded, 0, '199:29').lineage, 0, '199:29')
}

function isOwnRequest({ self, state }: ReplicatorReading, ring: Ring, asker: NodeId, id: number): boolean {
  return same(ring, state.synced) && asker === self && has(keysOf(state.pending), id)
}

/** Whether `base` is the current revision, possibly from before a later ring confirmed its epoch. */
function isCurrent(x: ReplicatorReading, base: Revision): boolean {
  return base.epoch === revision(x).epoch && includes(configuration(x).lineage, base)
}

function next(x: ReplicatorReading): Revision {
  const { state } = x
  return Revision$({ ring: state.synced, epoch: int(revision(x).epoch + 1, '445:55') })
}

/**
 * The configuration with a new CIB, in which the `changed` resources are marked as redefined by the next revision.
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
    { name: 'comparesDigests', shape: { kind: 'bool' }, optional: true, deployed: true },
    { name: 'checksStorage', shape: { kind: 'bool' }, optional: true, deployed: true },
    { name: 'tracksCommits', shape: { kind: 'bool' }, optional: true, deployed: true },
    { name: 'awaitsSaves', shape: { kind: 'bool' }, optional: true, deployed: true },
    { name: 'protocol', shape: { kind: 'int' }, optional: true },
  ],
  defaults: {
    comparesDigests: () => false,
    checksStorage: () => false,
    tracksCommits: () => false,
    awaitsSaves: () => false,
    protocol: () => protocolVersion,
  },
  deployed: {
    comparesDigests: () => true,
    checksStorage: () => true,
    tracksCommits: () => true,
    awaitsSaves: () => true,
  },
  requires: [],
}

const sitesOfReplicator: readonly Site[] = [
  /* 0 */ { kind: 'assign', file: 'spec/cluster/replication/storage.mu', line: 96, column: 5, text: 'sickDisks := if condition == Healthy then sickDisks - { member } else sickDisks + { member: condition }', field: 'sickDisks' },
  /* 1 */ { kind: 'when', file: 'spec/cluster/replication/storage.mu', line: 100, column: 10, text: 'phase == Accepting and countsDisks()', reason: 'no request waits for a quorum of disks' },
  /* 2 */ { kind: 'where', file: 'spec/cluster/replication/storage.mu', line: 109, column: 26, text: 'edit.content != Unchanged and not countsDisks()' },
  /* 3 */ { kind: 'where', file: 'spec/cluster/replication/storage.mu', line: 110, column: 26, text: 'edit.content != Unchanged and not isQuorum(replicas - failing)' },
  /* 4 */ { kind: 'if', file: 'spec/cluster/replication/storage.mu', line: 126, column: 8, text: 'config.checksStorage' },
  /* 5 */ { kind: 'if', file: 'spec/cluster/replication/storage.mu', line: 142, column: 8, text: 'stored' },
  /* 6 */ { kind: 'assign', file: 'spec/cluster/replication/storage.mu', line: 143, column: 7, text: 'pending[id].storedBy := pending[id].storedBy + { member }', field: 'pending' },
  /* 7 */ { kind: 'assign', file: 'spec/cluster/replication/storage.mu', line: 145, column: 7, text: 'pending[id].unable := pending[id].unable + { member }', field: 'pending' },
  /* 8 */ { kind: 'if', file: 'spec/cluster/replication/storage.mu', line: 147, column: 8, text: 'isQuorum(replicas - pending[id].unable)' },
  /* 9 */ { kind: 'when', file: 'spec/cluster/replication/introductions.mu', line: 91, column: 10, text: 'description is Some(own) and home != Some(own.home)', reason: 'the value is unchanged' },
  /* 10 */ { kind: 'when', file: 'spec/cluster/replication/introductions.mu', line: 91, column: 39, text: 'home != Some(own.home)', reason: 'the value is unchanged' },
  /* 11 */ { kind: 'assign', file: 'spec/cluster/replication/introductions.mu', line: 92, column: 5, text: 'home := Some(own.home)', field: 'home' },
  /* 12 */ { kind: 'when', file: 'spec/cluster/replication/introductions.mu', line: 96, column: 10, text: 'now != keptNames', reason: 'the value is unchanged' },
  /* 13 */ { kind: 'assign', file: 'spec/cluster/replication/introductions.mu', line: 97, column: 5, text: 'keptNames := now', field: 'keptNames' },
  /* 14 */ { kind: 'when', file: 'spec/cluster/replication/introductions.mu', line: 102, column: 10, text: 'description is Some(own)', reason: 'names are taken as given' },
  /* 15 */ { kind: 'assign', file: 'spec/cluster/replication/introductions.mu', line: 132, column: 5, text: 'namings := {}', field: 'namings' },
  /* 16 */ { kind: 'assign', file: 'spec/cluster/replication/introductions.mu', line: 133, column: 5, text: 'folders := {}', field: 'folders' },
  /* 17 */ { kind: 'assign', file: 'spec/cluster/replication/introductions.mu', line: 134, column: 5, text: 'revisions := {}', field: 'revisions' },
  /* 18 */ { kind: 'assign', file: 'spec/cluster/replication/introductions.mu', line: 135, column: 5, text: 'names := {}', field: 'names' },
  /* 19 */ { kind: 'assign', file: 'spec/cluster/replication/introductions.mu', line: 136, column: 5, text: 'outsiders := {}', field: 'outsiders' },
  /* 20 */ { kind: 'assign', file: 'spec/cluster/replication/introductions.mu', line: 137, column: 5, text: 'wantsCib := false', field: 'wantsCib' },
  /* 21 */ { kind: 'when', file: 'spec/cluster/replication/introductions.mu', line: 140, column: 10, text: 'description is Some(own)', reason: 'names are taken as given' },
  /* 22 */ { kind: 'assign', file: 'spec/cluster/replication/introductions.mu', line: 148, column: 5, text: 'namings[member] := naming', field: 'namings' },
  /* 23 */ { kind: 'if', file: 'spec/cluster/replication/introductions.mu', line: 149, column: 8, text: 'member not in folders' },
  /* 24 */ { kind: 'assign', file: 'spec/cluster/replication/introductions.mu', line: 150, column: 7, text: 'folders[member] := folder', field: 'folders' },
  /* 25 */ { kind: 'assign', file: 'spec/cluster/replication/introductions.mu', line: 151, column: 7, text: 'revisions[member] := theirs', field: 'revisions' },
  /* 26 */ { kind: 'when', file: 'spec/cluster/replication/introductions.mu', line: 153, column: 10, text: 'phase == Accepting and writable and identifies()', reason: 'the CIB cannot change now' },
  /* 27 */ { kind: 'if', file: 'spec/cluster/replication/introductions.mu', line: 155, column: 8, text: 'corrected(configuration(), {}) != configuration()' },
  /* 28 */ { kind: 'if', file: 'spec/cluster/replication/introductions.mu', line: 160, column: 8, text: 'not identifies()' },
  /* 29 */ { kind: 'assign', file: 'spec/cluster/replication/introductions.mu', line: 161, column: 7, text: 'witnessed := witnessed - replicas', field: 'witnessed' },
  /* 30 */ { kind: 'assign', file: 'spec/cluster/replication/introductions.mu', line: 162, column: 7, text: 'wantsCib := (exists _, one in folders: one.holding == LostCib or hasMoved(one)) and forall _, offer in offers: offer.revision.ring.seq == 0', field: 'wantsCib' },
  /* 31 */ { kind: 'if', file: 'spec/cluster/replication/introductions.mu', line: 168, column: 10, text: 'self in rejected' },
  /* 32 */ { kind: 'if', file: 'spec/cluster/replication/introductions.mu', line: 169, column: 10, text: 'rejected != {}' },
  /* 33 */ { kind: 'assign', file: 'spec/cluster/replication/introductions.mu', line: 170, column: 7, text: 'witnessed := withAllKept(allWitnessed(namings))', field: 'witnessed' },
  /* 34 */ { kind: 'assign', file: 'spec/cluster/replication/introductions.mu', line: 172, column: 7, text: 'outsiders := replicas - rightful(folders, { n for n, m in namings where m.established }, listed)', field: 'outsiders' },
  /* 35 */ { kind: 'assign', file: 'spec/cluster/replication/introductions.mu', line: 173, column: 7, text: 'offers := { n: offer with { revision: revisions[n] } for n, offer in offers }', field: 'offers' },
  /* 36 */ { kind: 'assign', file: 'spec/cluster/replication/introductions.mu', line: 174, column: 7, text: 'wantsCib := outsiders == replicas', field: 'wantsCib' },
  /* 37 */ { kind: 'if', file: 'spec/cluster/replication/introductions.mu', line: 176, column: 8, text: 'wantsCib' },
  /* 38 */ { kind: 'when', file: 'spec/cluster/replication/introductions.mu', line: 230, column: 10, text: 'identifies()', reason: 'the ring takes the CIB\'s names as given' },
  /* 39 */ { kind: 'assign', file: 'spec/cluster/replication/introductions.mu', line: 231, column: 5, text: 'names := withAllKept(agreedNames(witnessed, [m.file for _, m in namings], mappingOf(cluster)))', field: 'names' },
  /* 40 */ { kind: 'assign', file: 'spec/cluster/replication/introductions.mu', line: 232, column: 5, text: 'joining := if exists _, m in namings: m.file.dynamic then {} else replicas', field: 'joining' },
  /* 41 */ { kind: 'if', file: 'spec/cluster/replication/introductions.mu', line: 247, column: 8, text: 'now != given' },
  /* 42 */ { kind: 'when', file: 'spec/cluster/replication/introductions.mu', line: 267, column: 10, text: 'now != configuration()', reason: 'the stored CIB is right' },
  /* 43 */ { kind: 'when', file: 'spec/cluster/replication/commits.mu', line: 56, column: 10, text: 'now != commitState', reason: 'the value is unchanged' },
  /* 44 */ { kind: 'assign', file: 'spec/cluster/replication/commits.mu', line: 57, column: 5, text: 'commitState := now', field: 'commitState' },
  /* 45 */ { kind: 'assign', file: 'spec/cluster/replication/commits.mu', line: 64, column: 5, text: 'commitOffers := {}', field: 'commitOffers' },
  /* 46 */ { kind: 'assign', file: 'spec/cluster/replication/commits.mu', line: 65, column: 5, text: 'inUse := {}', field: 'inUse' },
  /* 47 */ { kind: 'assign', file: 'spec/cluster/replication/commits.mu', line: 66, column: 5, text: 'committing := false', field: 'committing' },
  /* 48 */ { kind: 'assign', file: 'spec/cluster/replication/commits.mu', line: 67, column: 5, text: 'reportedRevision := None', field: 'reportedRevision' },
  /* 49 */ { kind: 'assign', file: 'spec/cluster/replication/commits.mu', line: 68, column: 5, text: 'storedRevisions := {}', field: 'storedRevisions' },
  /* 50 */ { kind: 'assign', file: 'spec/cluster/replication/commits.mu', line: 69, column: 5, text: 'uncommitted := []', field: 'uncommitted' },
  /* 51 */ { kind: 'assign', file: 'spec/cluster/replication/commits.mu', line: 70, column: 5, text: 'unsavedRevisions := []', field: 'unsavedRevisions' },
  /* 52 */ { kind: 'assign', file: 'spec/cluster/replication/commits.mu', line: 71, column: 5, text: 'unsavedRevocations := []', field: 'unsavedRevocations' },
  /* 53 */ { kind: 'when', file: 'spec/cluster/replication/commits.mu', line: 75, column: 10, text: 'config.tracksCommits', reason: 'every stored change counts as committed' },
  /* 54 */ { kind: 'if', file: 'spec/cluster/replication/commits.mu', line: 77, column: 8, text: 'own.revision.epoch > 0 and exists r in configuration().lineage: older(own.committed, r) and r.ring.seq < own.usedOn' },
  /* 55 */ { kind: 'assign', file: 'spec/cluster/replication/commits.mu', line: 121, column: 5, text: 'committing := allTrackCommits()', field: 'committing' },
  /* 56 */ { kind: 'if', file: 'spec/cluster/replication/commits.mu', line: 124, column: 8, text: 'not committing' },
  /* 57 */ { kind: 'if', file: 'spec/cluster/replication/commits.mu', line: 126, column: 15, text: 'holders == []' },
  /* 58 */ { kind: 'if', file: 'spec/cluster/replication/commits.mu', line: 134, column: 12, text: 'older(merged.committed, one.committed)' },
  /* 59 */ { kind: 'if', file: 'spec/cluster/replication/commits.mu', line: 143, column: 8, text: 'committing and hasQuorum' },
  /* 60 */ { kind: 'when', file: 'spec/cluster/replication/commits.mu', line: 154, column: 10, text: 'awaitsCommit() and reportedRevision != Some(revision())', reason: 'the revision is committed or reported' },
  /* 61 */ { kind: 'when', file: 'spec/cluster/replication/commits.mu', line: 155, column: 10, text: 'writable', reason: 'nothing is committed without quorum' },
  /* 62 */ { kind: 'assign', file: 'spec/cluster/replication/commits.mu', line: 157, column: 5, text: 'reportedRevision := Some(revision())', field: 'reportedRevision' },
  /* 63 */ { kind: 'if', file: 'spec/cluster/replication/commits.mu', line: 158, column: 8, text: 'config.awaitsSaves' },
  /* 64 */ { kind: 'if', file: 'spec/cluster/replication/commits.mu', line: 161, column: 8, text: 'replicas == { self }' },
  /* 65 */ { kind: 'if', file: 'spec/cluster/replication/commits.mu', line: 171, column: 8, text: 'countsDisks() or not mustBeStored(order)' },
  /* 66 */ { kind: 'if', file: 'spec/cluster/replication/commits.mu', line: 174, column: 8, text: 'changesConfiguration(order) and awaitsCommit()' },
  /* 67 */ { kind: 'assign', file: 'spec/cluster/replication/commits.mu', line: 175, column: 7, text: 'uncommitted := append(uncommitted, Uncommitted(request: request, revision: revision()))', field: 'uncommitted' },
  /* 68 */ { kind: 'if', file: 'spec/cluster/replication/commits.mu', line: 176, column: 10, text: 'config.awaitsSaves' },
  /* 69 */ { kind: 'if', file: 'spec/cluster/replication/commits.mu', line: 177, column: 15, text: 'changesConfiguration(order)' },
  /* 70 */ { kind: 'if', file: 'spec/cluster/replication/commits.mu', line: 179, column: 15, text: 'revocationNeedsSave(order)' },
  /* 71 */ { kind: 'assign', file: 'spec/cluster/replication/commits.mu', line: 185, column: 5, text: 'storedRevisions[member] := theirs', field: 'storedRevisions' },
  /* 72 */ { kind: 'when', file: 'spec/cluster/replication/commits.mu', line: 193, column: 10, text: 'last(candidates) is Some(stored) and writable and not older(stored, ownCommitState().committed)', reason: 'too few disks have a new revision' },
  /* 73 */ { kind: 'when', file: 'spec/cluster/replication/commits.mu', line: 193, column: 47, text: 'writable and not older(stored, ownCommitState().committed)', reason: 'too few disks have a new revision' },
  /* 74 */ { kind: 'if', file: 'spec/cluster/replication/commits.mu', line: 197, column: 10, text: 'not older(stored, one.revision)' },
  /* 75 */ { kind: 'assign', file: 'spec/cluster/replication/commits.mu', line: 199, column: 5, text: 'uncommitted := [one for one in uncommitted where older(stored, one.revision)]', field: 'uncommitted' },
  /* 76 */ { kind: 'assign', file: 'spec/cluster/replication/slow-saves.mu', line: 19, column: 5, text: 'unsavedRevisions := append(unsavedRevisions, revision())', field: 'unsavedRevisions' },
  /* 77 */ { kind: 'assign', file: 'spec/cluster/replication/slow-saves.mu', line: 27, column: 5, text: 'unsavedRevocations := append(unsavedRevocations, request)', field: 'unsavedRevocations' },
  /* 78 */ { kind: 'assign', file: 'spec/cluster/replication/slow-saves.mu', line: 46, column: 5, text: 'uncommitted := []', field: 'uncommitted' },
  /* 79 */ { kind: 'assign', file: 'spec/cluster/replication/slow-saves.mu', line: 47, column: 5, text: 'reportedRevision := None', field: 'reportedRevision' },
  /* 80 */ { kind: 'if', file: 'spec/cluster/replication/adoption.mu', line: 32, column: 8, text: 'foreign' },
  /* 81 */ { kind: 'if', file: 'spec/cluster/replication/adoption.mu', line: 35, column: 15, text: 'given != before' },
  /* 82 */ { kind: 'if', file: 'spec/cluster/replication/adoption.mu', line: 38, column: 10, text: 'conflict' },
  /* 83 */ { kind: 'if', file: 'spec/cluster/replication/adoption.mu', line: 44, column: 8, text: 'discarded != []' },
  /* 84 */ { kind: 'assign', file: 'spec/cluster/replication/adoption.mu', line: 47, column: 5, text: 'founders := foundingNodes()', field: 'founders' },
  /* 85 */ { kind: 'assign', file: 'spec/cluster/replication/adoption.mu', line: 52, column: 44, text: 'discarded := take([loser] + discarded, mostDiscarded)', field: 'discarded' },
  /* 86 */ { kind: 'assign', file: 'spec/cluster/older-protocols/space-checks.mu', line: 25, column: 5, text: 'diskFull := diskCondition in { Full, Failing }', field: 'diskFull' },
  /* 87 */ { kind: 'if', file: 'spec/cluster/older-protocols/space-checks.mu', line: 26, column: 8, text: '(diskFull or wasFull) and (phase == Syncing or not countsDisks())' },
  /* 88 */ { kind: 'if', file: 'spec/cluster/older-protocols/space-checks.mu', line: 32, column: 8, text: 'config.checksStorage and (fullDisks != {} or edit.bytes > largestUncheckedEdit)' },
  /* 89 */ { kind: 'assign', file: 'spec/cluster/older-protocols/space-checks.mu', line: 33, column: 7, text: 'pending[id].unchecked := replicas', field: 'pending' },
  /* 90 */ { kind: 'where', file: 'spec/cluster/older-protocols/space-checks.mu', line: 42, column: 36, text: 'ring == synced' },
  /* 91 */ { kind: 'assign', file: 'spec/cluster/older-protocols/space-checks.mu', line: 42, column: 54, text: 'fullDisks := if full then fullDisks + { from } else fullDisks - { from }', field: 'fullDisks' },
  /* 92 */ { kind: 'where', file: 'spec/cluster/older-protocols/space-checks.mu', line: 44, column: 42, text: 'ring == synced' },
  /* 93 */ { kind: 'where', file: 'spec/cluster/older-protocols/space-checks.mu', line: 48, column: 50, text: 'isOwnRequest(ring, asker, id)' },
  /* 94 */ { kind: 'when', file: 'spec/cluster/older-protocols/space-checks.mu', line: 59, column: 10, text: 'phase == Accepting and member in pending[id].unchecked', reason: 'the ring is ending, so the check will be repeated' },
  /* 95 */ { kind: 'assign', file: 'spec/cluster/older-protocols/space-checks.mu', line: 60, column: 5, text: 'pending[id].unchecked := pending[id].unchecked - { member }', field: 'pending' },
  /* 96 */ { kind: 'if', file: 'spec/cluster/older-protocols/space-checks.mu', line: 61, column: 8, text: 'not enough' },
  /* 97 */ { kind: 'if', file: 'spec/cluster/older-protocols/space-checks.mu', line: 63, column: 15, text: 'pending[id].unchecked == {}' },
  /* 98 */ { kind: 'assign', file, line: 223, column: 5, text: 'loaded := [now]', field: 'loaded' },
  /* 99 */ { kind: 'if', file, line: 225, column: 8, text: 'phase == Accepting' },
  /* 100 */ { kind: 'where', file, line: 351, column: 26, text: 'allowed' },
  /* 101 */ { kind: 'where', file, line: 352, column: 41, text: 'allowed' },
  /* 102 */ { kind: 'where', file, line: 353, column: 34, text: 'allowed' },
  /* 103 */ { kind: 'where', file, line: 357, column: 38, text: 'not granted' },
  /* 104 */ { kind: 'if', file, line: 358, column: 15, text: 'allowed' },
  /* 105 */ { kind: 'if', file, line: 360, column: 8, text: 'allowed' },
  /* 106 */ { kind: 'when', file, line: 361, column: 10, text: 'from == self and id in keys(pending)', reason: 'the request is from another node, or was withdrawn' },
  /* 107 */ { kind: 'assign', file, line: 362, column: 5, text: 'pending[id].waiting := Some(replicas)', field: 'pending' },
  /* 108 */ { kind: 'assign', file, line: 363, column: 5, text: 'pending[id].needsDisks := countsDisks() and mustBeStored(order)', field: 'pending' },
  /* 109 */ { kind: 'if', file, line: 364, column: 8, text: 'revision() != before' },
  /* 110 */ { kind: 'assign', file, line: 364, column: 31, text: 'pending[id].revision := Some(revision())', field: 'pending' },
  /* 111 */ { kind: 'if', file, line: 365, column: 8, text: 'order is Revise(_)' },
  /* 112 */ { kind: 'assign', file, line: 365, column: 29, text: 'pending[id].revision := Some(revision())', field: 'pending' },
  /* 113 */ { kind: 'assign', file, line: 366, column: 5, text: 'pending[id].refused := not accepted', field: 'pending' },
  /* 114 */ { kind: 'if', file, line: 369, column: 8, text: 'not accepted and not pending[id].repeated' },
  /* 115 */ { kind: 'if', file, line: 373, column: 8, text: 'not allowed' },
  /* 116 */ { kind: 'if', file, line: 379, column: 8, text: 'tookEffect(before.edits, origin, edit)' },
  /* 117 */ { kind: 'if', file, line: 384, column: 8, text: 'results == []' },
  /* 118 */ { kind: 'if', file, line: 388, column: 8, text: 'edit.content == Unchanged' },
  /* 119 */ { kind: 'if', file, line: 391, column: 10, text: '2 * size(replicas) > size(ringNodesOf(before.cluster))' },
  /* 120 */ { kind: 'if', file, line: 394, column: 8, text: 'edit.resolves' },
  /* 121 */ { kind: 'when', file, line: 411, column: 10, text: 'revision().ring != synced and revision().epoch > 0', reason: 'the revision is from this ring, or is the initial CIB' },
  /* 122 */ { kind: 'when', file, line: 419, column: 10, text: 'pending[id].waiting != None', reason: 'the input is from an earlier ring' },
  /* 123 */ { kind: 'assign', file, line: 420, column: 5, text: 'pending[id].waiting := Some((pending[id].waiting ?? {}) - { member })', field: 'pending' },
  /* 124 */ { kind: 'if', file, line: 425, column: 8, text: 'one.waiting == Some({}) and (not one.needsDisks or areEnoughDisks(one.storedBy, one.unable))' },
  /* 125 */ { kind: 'if', file, line: 433, column: 8, text: 'decided and not done' },
  /* 126 */ { kind: 'where', file, line: 435, column: 24, text: 'done and made.epoch > 0' },
  /* 127 */ { kind: 'assign', file, line: 441, column: 5, text: 'pending := pending - { id }', field: 'pending' },
  /* 128 */ { kind: 'assign', file, line: 473, column: 5, text: 'discarded := []', field: 'discarded' },
  /* 129 */ { kind: 'assign', file, line: 474, column: 5, text: 'conflicts := {}', field: 'conflicts' },
  /* 130 */ { kind: 'when', file: 'spec/cluster/replication/storage.mu', line: 79, column: 10, text: 'config.tracksCommits and Some(tally) != ringVotes', reason: 'no request depends on it' },
  /* 131 */ { kind: 'assign', file: 'spec/cluster/replication/storage.mu', line: 80, column: 5, text: 'ringVotes := Some(tally)', field: 'ringVotes' },
  /* 132 */ { kind: 'when', file: 'spec/cluster/replication/storage.mu', line: 86, column: 10, text: 'now != diskCondition', reason: 'the value is unchanged' },
  /* 133 */ { kind: 'assign', file: 'spec/cluster/replication/storage.mu', line: 87, column: 5, text: 'diskCondition := now', field: 'diskCondition' },
  /* 134 */ { kind: 'if', file: 'spec/cluster/replication/storage.mu', line: 88, column: 8, text: 'replicas != {}' },
  /* 135 */ { kind: 'if', file: 'spec/cluster/replication/storage.mu', line: 89, column: 8, text: 'config.awaitsSaves and not full and phase == Accepting' },
  /* 136 */ { kind: 'when', file: 'spec/cluster/replication/storage.mu', line: 129, column: 10, text: 'request.ring == synced', reason: 'the input is from an earlier ring' },
  /* 137 */ { kind: 'assign', file: 'spec/cluster/replication/introductions.mu', line: 67, column: 33, text: 'home := Some(stored)', field: 'home' },
  /* 138 */ { kind: 'assign', file: 'spec/cluster/replication/introductions.mu', line: 68, column: 30, text: 'keptNames := kept', field: 'keptNames' },
  /* 139 */ { kind: 'if', file: 'spec/cluster/replication/introductions.mu', line: 70, column: 8, text: 'description != None or config.tracksCommits' },
  /* 140 */ { kind: 'assign', file: 'spec/cluster/replication/introductions.mu', line: 70, column: 54, text: 'hasQuorum := quorate', field: 'hasQuorum' },
  /* 141 */ { kind: 'if', file: 'spec/cluster/replication/introductions.mu', line: 75, column: 8, text: 'description == None and home == None and commitState == None and loaded != [] and revision().ring.seq > 0' },
  /* 142 */ { kind: 'assign', file: 'spec/cluster/replication/introductions.mu', line: 78, column: 5, text: 'description := Some(now)', field: 'description' },
  /* 143 */ { kind: 'if', file: 'spec/cluster/replication/introductions.mu', line: 80, column: 8, text: 'established' },
  /* 144 */ { kind: 'if', file: 'spec/cluster/replication/introductions.mu', line: 81, column: 8, text: 'self in namings and namings[self].file != ownFile(now)' },
  /* 145 */ { kind: 'when', file: 'spec/cluster/replication/introductions.mu', line: 84, column: 10, text: 'description != None', reason: 'names are taken as given' },
  /* 146 */ { kind: 'assign', file: 'spec/cluster/replication/introductions.mu', line: 85, column: 5, text: 'witnessed := witnessed & roster.active', field: 'witnessed' },
  /* 147 */ { kind: 'when', file: 'spec/cluster/replication/introductions.mu', line: 86, column: 10, text: 'roster.quorate and roster.started and not established', reason: 'the cluster is starting, or its home is recorded' },
  /* 148 */ { kind: 'assign', file: 'spec/cluster/replication/introductions.mu', line: 87, column: 5, text: 'established := true', field: 'established' },
  /* 149 */ { kind: 'when', file: 'spec/cluster/replication/introductions.mu', line: 192, column: 10, text: 'wantsCib and hasQuorum and identifies()', reason: 'the ring has a CIB, or cannot change it' },
  /* 150 */ { kind: 'if', file: 'spec/cluster/replication/commits.mu', line: 50, column: 8, text: 'loaded != [] and commit.revision == revision()' },
  /* 151 */ { kind: 'assign', file: 'spec/cluster/replication/commits.mu', line: 51, column: 7, text: 'commitState := Some(commit with { restored: config.awaitsSaves })', field: 'commitState' },
  /* 152 */ { kind: 'when', file: 'spec/cluster/replication/slow-saves.mu', line: 32, column: 10, text: 'number == synced.seq and phase == Accepting', reason: 'its ring has ended' },
  /* 153 */ { kind: 'where', file: 'spec/cluster/replication/slow-saves.mu', line: 33, column: 55, text: 'owner == "Leases"' },
  /* 154 */ { kind: 'assign', file: 'spec/cluster/replication/slow-saves.mu', line: 34, column: 7, text: 'unsavedRevocations := drop(unsavedRevocations, 1)', field: 'unsavedRevocations' },
  /* 155 */ { kind: 'where', file: 'spec/cluster/replication/slow-saves.mu', line: 37, column: 51, text: 'owner == "CibStore"' },
  /* 156 */ { kind: 'assign', file: 'spec/cluster/replication/slow-saves.mu', line: 38, column: 7, text: 'unsavedRevisions := drop(unsavedRevisions, 1)', field: 'unsavedRevisions' },
  /* 157 */ { kind: 'if', file: 'spec/cluster/replication/slow-saves.mu', line: 39, column: 10, text: 'stored' },
  /* 158 */ { kind: 'when', file, line: 202, column: 10, text: 'stored is Some(s)', reason: 'no CIB is stored, so the initial one applies' },
  /* 159 */ { kind: 'assign', file, line: 203, column: 5, text: 'loaded := [s.current]', field: 'loaded' },
  /* 160 */ { kind: 'assign', file, line: 204, column: 5, text: 'discarded := s.discarded', field: 'discarded' },
  /* 161 */ { kind: 'when', file, line: 208, column: 10, text: 'loaded == []', reason: 'a stored CIB was loaded' },
  /* 162 */ { kind: 'assign', file, line: 209, column: 5, text: 'loaded := [ Configuration( cluster: cluster, lineage: [Revision(ring: synced, epoch: 0)], standby: {}, defined: {}, imported: None, edits: noEdits ) ]', field: 'loaded' },
  /* 163 */ { kind: 'assign', file, line: 230, column: 21, text: 'become Syncing', field: 'phase' },
  /* 164 */ { kind: 'assign', file, line: 232, column: 5, text: 'become Syncing', field: 'phase' },
  /* 165 */ { kind: 'assign', file, line: 233, column: 5, text: 'synced := ring', field: 'synced' },
  /* 166 */ { kind: 'assign', file, line: 234, column: 5, text: 'replicas := members', field: 'replicas' },
  /* 167 */ { kind: 'assign', file, line: 235, column: 5, text: 'offers := {}', field: 'offers' },
  /* 168 */ { kind: 'assign', file, line: 236, column: 5, text: 'digests := {}', field: 'digests' },
  /* 169 */ { kind: 'assign', file, line: 237, column: 5, text: 'conflicts := {}', field: 'conflicts' },
  /* 170 */ { kind: 'assign', file, line: 238, column: 5, text: 'sickDisks := {}', field: 'sickDisks' },
  /* 171 */ { kind: 'assign', file, line: 239, column: 5, text: 'fullDisks := {}', field: 'fullDisks' },
  /* 172 */ { kind: 'if', file, line: 243, column: 10, text: 'isPerishable(p.order)' },
  /* 173 */ { kind: 'assign', file, line: 246, column: 9, text: 'pending[id] := p with { waiting: None, unchecked: {}, repeated: p.order is Revise(_), storedBy: {}, unable: {} }', field: 'pending' },
  /* 174 */ { kind: 'when', file, line: 251, column: 10, text: 'ring == synced', reason: 'the input is from an earlier ring' },
  /* 175 */ { kind: 'if', file, line: 252, column: 8, text: 'diskCondition != Healthy' },
  /* 176 */ { kind: 'if', file, line: 253, column: 8, text: 'config.comparesDigests' },
  /* 177 */ { kind: 'where', file, line: 263, column: 37, text: 'ring == synced' },
  /* 178 */ { kind: 'assign', file, line: 263, column: 55, text: 'digests[from] := digest', field: 'digests' },
  /* 179 */ { kind: 'where', file, line: 264, column: 59, text: 'ring == synced' },
  /* 180 */ { kind: 'assign', file, line: 265, column: 9, text: 'offers[from] := Offer(revision: theirs, served: running, protocol: version)', field: 'offers' },
  /* 181 */ { kind: 'when', file, line: 266, column: 14, text: 'replicas subset keys(offers)', reason: 'some members have not offered their revision yet' },
  /* 182 */ { kind: 'assign', file, line: 267, column: 9, text: 'protocol := min([offer.protocol for _, offer in offers])', field: 'protocol' },
  /* 183 */ { kind: 'when', file, line: 268, column: 14, text: 'protocol >= oldestProtocol', reason: 'a member\'s release is too old, as `cluster/versions` reports' },
  /* 184 */ { kind: 'if', file, line: 271, column: 12, text: 'admitted and allHaveIt()' },
  /* 185 */ { kind: 'if', file, line: 273, column: 19, text: 'admitted and self == newest()' },
  /* 186 */ { kind: 'assign', file, line: 276, column: 9, text: 'offers := {}', field: 'offers' },
  /* 187 */ { kind: 'where', file, line: 278, column: 56, text: 'ring == synced and from in naming.file.names' },
  /* 188 */ { kind: 'where', file, line: 284, column: 34, text: 'ring == synced and not wantsCib and protocol >= oldestProtocol' },
  /* 189 */ { kind: 'where', file, line: 288, column: 38, text: 'ring == synced and wantsCib' },
  /* 190 */ { kind: 'assign', file, line: 289, column: 9, text: 'wantsCib := false', field: 'wantsCib' },
  /* 191 */ { kind: 'where', file, line: 293, column: 39, text: 'ring == synced' },
  /* 192 */ { kind: 'assign', file, line: 293, column: 57, text: 'commitOffers[from] := theirs', field: 'commitOffers' },
  /* 193 */ { kind: 'where', file, line: 294, column: 36, text: 'ring == synced' },
  /* 194 */ { kind: 'assign', file, line: 294, column: 54, text: 'inUse := inUse + { from }', field: 'inUse' },
  /* 195 */ { kind: 'where', file, line: 295, column: 42, text: 'ring == synced and phase == Accepting' },
  /* 196 */ { kind: 'assign', file, line: 296, column: 36, text: 'conflicts[from] := revisions', field: 'conflicts' },
  /* 197 */ { kind: 'where', file, line: 297, column: 47, text: 'phase == Accepting' },
  /* 198 */ { kind: 'where', file, line: 298, column: 32, text: 'asker == self and id in keys(pending)' },
  /* 199 */ { kind: 'where', file, line: 299, column: 44, text: 'isOwnRequest(ring, asker, id)' },
  /* 200 */ { kind: 'where', file, line: 300, column: 40, text: 'isOwnRequest(ring, asker, id)' },
  /* 201 */ { kind: 'where', file, line: 301, column: 40, text: 'ring == synced' },
  /* 202 */ { kind: 'if', file, line: 310, column: 8, text: 'phase == Syncing' },
  /* 203 */ { kind: 'assign', file, line: 313, column: 5, text: 'become Accepting', field: 'phase' },
  /* 204 */ { kind: 'assign', file, line: 314, column: 5, text: 'writable := quorate', field: 'writable' },
  /* 205 */ { kind: 'when', file, line: 315, column: 10, text: 'quorate', reason: 'nothing changes without quorum' },
  /* 206 */ { kind: 'assign', file, line: 316, column: 5, text: 'served := true', field: 'served' },
  /* 207 */ { kind: 'if', file, line: 318, column: 8, text: 'revision().ring.seq == 0' },
  /* 208 */ { kind: 'when', file, line: 330, column: 10, text: 'id not in keys(pending)', reason: 'the request is already pending' },
  /* 209 */ { kind: 'if', file, line: 331, column: 8, text: 'wantsCib and order == RequestShutdown' },
  /* 210 */ { kind: 'if', file, line: 332, column: 8, text: 'order is Revise(_) and exists _, p in pending: p.order is Revise(_)' },
  /* 211 */ { kind: 'assign', file, line: 337, column: 5, text: 'pending[id] := Pending(order: order, base: revision().epoch, waiting: None, revision: None, unchecked: {})', field: 'pending' },
  /* 212 */ { kind: 'if', file, line: 338, column: 8, text: 'phase == Accepting' },
  /* 213 */ { kind: 'if', file, line: 338, column: 50, text: 'isPerishable(order)' },
  /* 214 */ { kind: 'assign', file, line: 343, column: 21, text: 'pending := pending - { id }', field: 'pending' },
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
    { name: 'diskCondition', shape: DiskConditionShape, durable: false },
    { name: 'sickDisks', shape: { kind: 'map', key: { kind: 'node' }, of: DiskConditionShape }, durable: false },
    { name: 'ringVotes', shape: { kind: 'option', of: TallyShape }, durable: false },
    { name: 'description', shape: { kind: 'option', of: DescriptionShape }, durable: false },
    { name: 'home', shape: { kind: 'option', of: HomeShape }, durable: false },
    { name: 'established', shape: { kind: 'bool' }, durable: false },
    { name: 'witnessed', shape: { kind: 'map', key: { kind: 'node' }, of: NodeNameShape }, durable: false },
    { name: 'keptNames', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'text' } }, durable: false },
    { name: 'namings', shape: { kind: 'map', key: { kind: 'node' }, of: NamingShape }, durable: false },
    { name: 'folders', shape: { kind: 'map', key: { kind: 'node' }, of: ProvenanceShape }, durable: false },
    { name: 'revisions', shape: { kind: 'map', key: { kind: 'node' }, of: RevisionShape }, durable: false },
    { name: 'names', shape: { kind: 'map', key: { kind: 'node' }, of: NodeNameShape }, durable: false },
    { name: 'joining', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'founders', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'outsiders', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'wantsCib', shape: { kind: 'bool' }, durable: false },
    { name: 'hasQuorum', shape: { kind: 'bool' }, durable: false },
    { name: 'commitState', shape: { kind: 'option', of: CommitStateShape }, durable: false },
    { name: 'commitOffers', shape: { kind: 'map', key: { kind: 'node' }, of: CommitStateShape }, durable: false },
    { name: 'inUse', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'committing', shape: { kind: 'bool' }, durable: false },
    { name: 'reportedRevision', shape: { kind: 'option', of: RevisionShape }, durable: false },
    { name: 'storedRevisions', shape: { kind: 'map', key: { kind: 'node' }, of: RevisionShape }, durable: false },
    { name: 'uncommitted', shape: { kind: 'list', of: UncommittedShape }, durable: false },
    { name: 'unsavedRevisions', shape: { kind: 'list', of: RevisionShape }, durable: false },
    { name: 'unsavedRevocations', shape: { kind: 'list', of: RequestKeyShape }, durable: false },
    { name: 'diskFull', shape: { kind: 'bool' }, durable: false },
    { name: 'fullDisks', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
  ],
  fresh: freshOfReplicator,
  react: reactOfReplicator,
  draft: (before, write) => produce<ReplicatorState, Open<ReplicatorState>>(before, write),
}

export const Replicator: Machine<ReplicatorConfig, ReplicatorState, {
  hears: VotesCounted
    | DiskChanged
    | StoredChecked
    | HomeLoaded
    | KeptNamesLoaded
    | QuorumChanged
    | Described
    | RosterChanged
    | SupplyCib
    | CommitStateLoaded
    | SaveEnded
    | SpaceChecked
    | CibLoaded
    | FirstCib
    | Transitional
    | Regular
    | SyncDone
    | Announced
    | Serving
    | SubmitRequest
    | Withdraw
    | AmendNodes,
  emits: Announce
    | NoSpace
    | CheckStored
    | SaveHome
    | SaveKeptNames
    | TurnedAway
    | Drain
    | CibWanted
    | StateSetAside
    | NodesCorrected
    | Revised
    | SaveCommitState
    | AwaitSave
    | Superseded
    | Discarded
    | Synchronized
    | CheckSpace
    | SaveCib
    | ApplyRequest
    | Stale
    | Acknowledged
    | RequestAnswered
    | Reconfigured
    | Loaded
    | ProtocolAgreed
    | InForce,
  messages: never,
}> = {
  kind: 'machine',
  name: 'Replicator',
  module: 'cluster/replication',
  hash: $hashes['cluster/replication.Replicator'],
  config: settingsOfReplicator.fields,
  phases: ['Syncing', 'Accepting'],
  state: rulesOfReplicator.state,
  timers: [],
  receives: [],
  hears: [
    VotesCountedShape,
    DiskChangedShape,
    StoredCheckedShape,
    HomeLoadedShape,
    KeptNamesLoadedShape,
    QuorumChangedShape,
    DescribedShape,
    RosterChangedShape,
    SupplyCibShape,
    CommitStateLoadedShape,
    SaveEndedShape,
    SpaceCheckedShape,
    CibLoadedShape,
    FirstCibShape,
    TransitionalShape,
    RegularShape,
    SyncDoneShape,
    AnnouncedShape,
    ServingShape,
    SubmitRequestShape,
    WithdrawShape,
    AmendNodesShape,
  ],
  sends: [],
  emits: [
    AnnounceShape,
    NoSpaceShape,
    CheckStoredShape,
    SaveHomeShape,
    SaveKeptNamesShape,
    TurnedAwayShape,
    DrainShape,
    CibWantedShape,
    StateSetAsideShape,
    NodesCorrectedShape,
    RevisedShape,
    SaveCommitStateShape,
    AwaitSaveShape,
    SupersededShape,
    DiscardedShape,
    SynchronizedShape,
    CheckSpaceShape,
    SaveCibShape,
    ApplyRequestShape,
    StaleShape,
    AcknowledgedShape,
    RequestAnsweredShape,
    ReconfiguredShape,
    LoadedShape,
    ProtocolAgreedShape,
    InForceShape,
  ],
  sites: sitesOfReplicator,
  rules: rulesOfReplicator,
  configure: (self, given, deployed) => configure(settingsOfReplicator, self, given, deployed),
  initial: (context, kept) => firstState(rulesOfReplicator, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfReplicator, context, state, input, watch),
  quick: quickStep(rulesOfReplicator, copyOfReplicator, settleOfReplicator),
}
