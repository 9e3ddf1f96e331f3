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
  meets,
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
  onlyFor,
  takeStep,
} from '../../src/core/reduce.ts'
import type { RecordShape } from '../../src/core/shape.ts'
import { List, type Rec, type SortedMap, type SortedSet, maker, mapOf, same, setOf } from '../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../src/core/work.ts'
import {
  type Authority,
  type Claim,
  ClaimShape,
  type Partition,
  type RingVerdict,
  RingVerdictShape,
  authorityOf,
  couldActWithout,
  heedingQuorum,
  ignoresQuorum,
  prevailing,
  unchallenged,
  verdictOn,
  votesIn,
} from '../cluster/authority.ts'
import { type EditDecided, EditDecidedShape, type EpochsDropped, EpochsDroppedShape } from '../cluster/edit-turns.ts'
import { type Content, type Edit, noEdits, tookEffect, withEditLogged } from '../cluster/edits.ts'
import {
  type Naming,
  NamingShape,
  type NodeName,
  NodeNameShape,
  type NodelistFile,
  type Rejection,
  agreedNames,
  allWitnessed,
  displaced,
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
import { isPreviousProtocol } from '../cluster/previous-release.ts'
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
  type HeirsChanged,
  HeirsChangedShape,
  type HeirsFound,
  HeirsFoundShape,
} from '../cluster/replication/claims.ts'
import {
  type CommitStateLoaded,
  CommitStateLoadedShape,
  type SaveCommitState,
  SaveCommitStateShape,
  type Uncommitted,
  UncommittedShape,
  passedOver,
  presumedCommitted,
  upToDate,
  usedBefore,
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
  type CheckStored,
  CheckStoredShape,
  type DiskChanged,
  DiskChangedShape,
  type NoSpace,
  NoSpaceShape,
  type RequestKey,
  RequestKeyShape,
  type StoredChecked,
  StoredCheckedShape,
  isQuorumOf,
} from '../cluster/replication/storage.ts'
import {
  type CommitState,
  CommitStateShape,
  type Revision,
  RevisionShape,
  descends,
  extended,
  older,
  sharedEpoch,
  unused,
} from '../cluster/revisions.ts'
import { withNodesChanged } from '../cluster/roster.ts'
import { oldestProtocol, protocolVersion } from '../cluster/versions.ts'
import { $hashes } from '../hashes.ts'
import { usesUnfencing } from '../policy/unpack/options.ts'
import type { NameValueSet, Rule, Value } from '../policy/values.ts'
import { type AwaitSave, AwaitSaveShape, type SaveEnded, SaveEndedShape } from '../totem/saves.ts'
import {
  type Regular,
  RegularShape,
  type RenewRing,
  RenewRingShape,
  type Ring,
  RingShape,
  type SyncDone,
  SyncDoneShape,
  type Transitional,
  TransitionalShape,
} from '../totem/types.ts'
import {
  type AuthorityChanged,
  AuthorityChangedShape,
  type QuorumChanged,
  QuorumChangedShape,
  type SetExpectedVotes,
  SetExpectedVotesShape,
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
 * An *edit* (`Revise`) is a compare-and-swap on one revision.
 *
 * On a new ring, each member multicasts its revision (`RevisionOffer`). Unless all have the same, the member with the newest sends its
 * configuration (`CibSync`), and all adopt it and emit `Synchronized`. If a member's own configuration is not an ancestor of the newest,
 * there is a conflict: the member preserves the loser on disk and reports it (`ConflictReport`).
 * `cluster/replication/introductions` first excludes the configurations of other clusters, and corrects the nodes of every CIB.
 * `cluster/replication/commits` excludes the unacknowledged changes that the cluster has since done without, and
 * `cluster/replication/claims` decides whether the ring may act on the result.
 *
 * A request (`SubmitRequest`) is multicast as `RequestSubmitted`. Every member applies it in the ring's total order, and multicasts
 * `Applied`. The request is acknowledged (`RequestAnswered`) only when all members have confirmed it, because a node's delivery of its
 * own message does not prove that any other node has delivered it. Changes of the configuration need `cluster/authority`, and also
 * wait for a quorum of disks (see `cluster/replication/storage`).
 *
 * Invariants, from the monitor `ChangesKept` in `cluster/properties` and from cluster/models/edits:
 *
 * - An acknowledged change is never replaced by an ancestor (`neverReverted`), and the loser of a conflict is preserved (`loserKept`).
 * See `PairChanges` and `ClusterLostDisk` (cluster/models/configuration-changes).
 * - Every later ring that acts has each acknowledged change (`neverMissed`). See cluster/models/authority.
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
 * - `waiting`: the members whose `Applied` is outstanding; `None` until this node has applied the request on this ring.
 * - `revision`: the revision that the answer acknowledges.
 * - `repeated`: it is an edit that may have been sent on an earlier ring. `refused`: it is an edit whose base is stale.
 * - `held`: it is an edit that waits until the ring has no rivals.
 * - `needsDisks`: the answer also waits for `RequestStored`. `storedBy` have sent that, and `unable` have sent `NotStored`.
 */
export type Pending = Rec & {
  readonly order: ClusterRequest
  readonly waiting: SortedSet<NodeId> | null
  readonly revision: Revision | null
  readonly repeated: boolean
  readonly refused: boolean
  readonly held: boolean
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
    { name: 'waiting', shape: { kind: 'option', of: { kind: 'set', of: { kind: 'node' } } } },
    { name: 'revision', shape: { kind: 'option', of: RevisionShape } },
    { name: 'repeated', shape: { kind: 'bool' } },
    { name: 'refused', shape: { kind: 'bool' } },
    { name: 'held', shape: { kind: 'bool' } },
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
const WaitOverridden$ = maker<ControllerMessage>('kind', 'ring')
const Loaded$ = maker<Loaded>('kind', 'cluster')
const Revision$ = maker<Revision>('ring', 'epoch')
const HasDigest$ = maker<ControllerMessage>('kind', 'ring', 'digest')
const RevisionOffer$ = maker<ControllerMessage>('kind', 'ring', 'revision', 'served', 'protocol')
const Offer$ = maker<Offer>('revision', 'served', 'protocol')
const ProtocolAgreed$ = maker<ProtocolAgreed>('kind')
const CibSync$ = maker<ControllerMessage>('kind', 'ring', 'configuration')
const Drain$ = maker<Drain>('kind')
const RequestAnswered$ = maker<RequestAnswered>('kind', 'id', 'done')
const Pending$ = maker<Pending>(
  'order',
  'waiting',
  'revision',
  'repeated',
  'refused',
  'held',
  'needsDisks',
  'storedBy',
  'unable',
)
const DiskState$ = maker<ControllerMessage>('kind', 'ring', 'condition')
const Unchanged$ = maker<Content>('kind')
const NoSpace$ = maker<NoSpace>('kind', 'id', 'node', 'refused')
const RequestStored$ = maker<ControllerMessage>('kind', 'ring', 'asker', 'id')
const NotStored$ = maker<ControllerMessage>('kind', 'ring', 'asker', 'id')
const SaveHome$ = maker<SaveHome>('kind', 'home')
const SaveKeptNames$ = maker<SaveKeptNames>('kind', 'kept')
const Naming$ = maker<Naming>('file', 'witnessed', 'established')
const Introduction$ = maker<ControllerMessage>('kind', 'ring', 'naming', 'folder', 'revision')
const TurnedAway$ = maker<TurnedAway>('kind', 'node', 'why')
const CibWanted$ = maker<CibWanted>('kind')
const IdInUse$ = maker<Rejection>('kind', 'name')
const StateSetAside$ = maker<StateSetAside>('kind', 'revision', 'established')
const NodesCorrected$ = maker<NodesCorrected>('kind', 'before', 'after', 'dropped')
const Revised$ = maker<Revised>('kind', 'revision', 'parent')
const SaveCommitState$ = maker<SaveCommitState>('kind', 'commit')
const UncommittedInUse$ = maker<ControllerMessage>('kind', 'ring')
const CommitOffer$ = maker<ControllerMessage>('kind', 'ring', 'commit')
const MayAct$ = maker<Authority>('kind')
const RevisionStored$ = maker<ControllerMessage>('kind', 'ring', 'revision')
const Applied$ = maker<ControllerMessage>('kind', 'asker', 'id')
const Uncommitted$ = maker<Uncommitted>('request', 'revision')
const CheckStored$ = maker<CheckStored>('kind', 'request')
const AwaitSave$ = maker<AwaitSave>('kind', 'owner', 'number')
const EpochsDropped$ = maker<EpochsDropped>('kind', 'after', 'through')
const Superseded$ = maker<Superseded>('kind', 'old', 'new', 'preserved')
const Discarded$ = maker<Discarded>('kind', 'configuration')
const ConflictReport$ = maker<ControllerMessage>('kind', 'revisions')
const Synchronized$ = maker<Synchronized>('kind', 'cluster', 'changed', 'verdict', 'hasPreviousRelease')
const HeirsChanged$ = maker<HeirsChanged>('kind', 'heirs', 'revision')
const Claim$ = maker<Claim>('hasState', 'isWitness', 'heirs', 'tally', 'overriddenOn')
const Claimed$ = maker<ControllerMessage>('kind', 'ring', 'claim')
const Partition$ = maker<Partition>('members', 'nodes', 'ignoresQuorum', 'isFounding', 'claims')
const AuthorityChanged$ = maker<AuthorityChanged>('kind', 'ring', 'mayAct')
const RenewRing$ = maker<RenewRing>('kind')
const Stored$ = maker<Stored>('current', 'discarded')
const SaveCib$ = maker<SaveCib>('kind', 'stored')
const InForce$ = maker<InForce>('kind', 'ring', 'revision')
const RequestSubmitted$ = maker<ControllerMessage>('kind', 'id', 'order', 'base')
const ApplyRequest$ = maker<ApplyRequest>('kind', 'order', 'from')
const EditDecided$ = maker<EditDecided>('kind', 'origin', 'isStale')
const RequestKey$ = maker<RequestKey>('ring', 'asker', 'id')
const Stale$ = maker<Stale>('kind', 'id')
const Acknowledged$ = maker<Acknowledged>('kind', 'revision', 'unstored')
const Reconfigured$ = maker<Reconfigured>('kind', 'cluster', 'changed')
const Provenance$ = maker<Provenance>('cluster', 'holding', 'fit', 'firstCib', 'nodes')

export const mostDiscarded: number = 8

/** Applies a `Delta`. The list is empty if the delta was made from a different CIB. */
export function patched(cluster: Cluster, source: string, compiled: string): List<Cluster> {
  return external('cluster/replication.patched', cluster, source, compiled)
}

export function digestOf(source: string): string {
  return external('cluster/replication.digestOf', source)
}

/** The CIB with the standby settings of `Configuration.standby` applied. */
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
  /* 0 */ { kind: 'if', file, line: 77, column: 8, text: 'recordedNames != {}' },
  /* 1 */ { kind: 'assign', file, line: 79, column: 28, text: 'recordedNames := kept', field: 'recordedNames' },
  /* 2 */ { kind: 'assign', file, line: 80, column: 32, text: 'recordedCommit := Some(commit)', field: 'recordedCommit' },
  /* 3 */ { kind: 'assign', file, line: 81, column: 23, text: 'recordedHome := Some(home)', field: 'recordedHome' },
  /* 4 */ { kind: 'assign', file, line: 82, column: 29, text: 'stored := Some(now)', field: 'stored' },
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
  imports: '0b6e497a26dfd845',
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
  /** The newest version of the controllers' protocol that this node has. */
  readonly protocol: number
}

export interface ReplicatorState {
  readonly phase: ReplicatorPhase
  /** The folder has been empty or damaged, and this node has not been in a quorate ring with the newest CIB since. */
  readonly lacksState: boolean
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
  /** The ring meets the first two conditions of `cluster/authority`. */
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
  /**
   * The machines of the stored CIB whose ids have other names now, while a starting cluster does not know that they are off.
   */
  readonly presumed: SortedMap<NodeId, NodeName>
  readonly keptNames: SortedMap<NodeId, string>
  /** The members' introductions on this ring. */
  readonly namings: SortedMap<NodeId, Naming>
  readonly folders: SortedMap<NodeId, Provenance>
  readonly revisions: SortedMap<NodeId, Revision>
  /** The agreed names. There are none unless all members have introduced themselves. */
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
  /** This ring has chosen its configuration. */
  readonly hasChosen: boolean
  /** The revision that this node has last multicast on this ring, and those that have been delivered. */
  readonly reportedRevision: Revision | null
  readonly storedRevisions: SortedMap<NodeId, Revision>
  readonly uncommitted: List<Uncommitted>
  /** What waits for a save on this ring, oldest first. */
  readonly unsavedRevisions: List<Revision>
  readonly unsavedRevocations: List<RequestKey>
  readonly isWitness: boolean
  /** This node has asked to shut down. The others may have recorded its shutdown, and would then not fence it. */
  readonly isLeaving: boolean
  readonly heirs: SortedSet<NodeId>
  readonly overriddenOn: number | null
  /** The members' claims on this ring, until it has chosen its configuration. */
  readonly claims: SortedMap<NodeId, Claim>
  /** Its `absentHeirs` lose each node that is found to be down. */
  readonly ringVerdict: RingVerdict
  readonly armed: SortedSet<Named>
}

type ReplicatorGiven = Given<ReplicatorConfig>
type ReplicatorReading = Reading<ReplicatorConfig, ReplicatorState>
type ReplicatorWork = Work<ReplicatorConfig, ReplicatorState>

/** The state before `start`. */
function freshOfReplicator({ config, self }: ReplicatorGiven): ReplicatorState {
  return {
    phase: 'Syncing',
    lacksState: false,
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
    presumed: emptyMap<NodeId, NodeName>(),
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
    hasChosen: false,
    reportedRevision: null,
    storedRevisions: emptyMap<NodeId, Revision>(),
    uncommitted: List.of<Uncommitted>(),
    unsavedRevisions: List.of<Revision>(),
    unsavedRevocations: List.of<RequestKey>(),
    isWitness: false,
    isLeaving: false,
    heirs: emptySet<NodeId>(),
    overriddenOn: null,
    claims: emptyMap<NodeId, Claim>(),
    ringVerdict: unchallenged,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfReplicator(state: ReplicatorState): Open<ReplicatorState> {
  return {
    phase: state.phase,
    lacksState: state.lacksState,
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
    presumed: state.presumed,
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
    hasChosen: state.hasChosen,
    reportedRevision: state.reportedRevision,
    storedRevisions: state.storedRevisions,
    uncommitted: state.uncommitted,
    unsavedRevisions: state.unsavedRevisions,
    unsavedRevocations: state.unsavedRevocations,
    isWitness: state.isWitness,
    isLeaving: state.isLeaving,
    heirs: state.heirs,
    overriddenOn: state.overriddenOn,
    claims: state.claims,
    ringVerdict: state.ringVerdict,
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
    .with('HeirsFound', () => (x, { body }) => onHeirsFound(x, body as HeirsFound))
    .with('SetExpectedVotes', () => (x, { body }) => onSetExpectedVotes(x, body as SetExpectedVotes))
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
        'Claimed',
        'WaitOverridden',
        'CommitOffer',
        'UncommittedInUse',
        'RevisionStored',
        'KeepsAside',
        'Asked',
        'Applied',
        'RequestStored',
        'NotStored',
        'DiskState',
      ],
      'the message is for another machine, or from an earlier ring',
      (x, { body }) => onAnnounced(x, body as Announced),
    ))
    .with('Serving', () => (x, { body }) => onServing(x, body as Serving))
    .with('Ask', () => (x, { body }) => onSubmitRequest(x, body as SubmitRequest))
    .with('Withdraw', () => (x, { body }) => onWithdraw(x, body as Withdraw))
    .with('Amend', () => (x, { body }) => onAmendNodes(x, body as AmendNodes))
    .otherwise(() => ignoring('not handled here'))
}

/** spec/cluster/replication/storage.mu */
function onVotesCounted(x: ReplicatorWork, { tally }: VotesCounted): void {
  const { state } = x
  if (!x.asked(157, !same(tally, state.ringVotes))) return x.refuse(157) // no request depends on it
  state.ringVotes = x.wrote(158, tally)
  recountDisks(x)
}

/** spec/cluster/replication/storage.mu */
function onDiskChanged(x: ReplicatorWork, { full, failing, slow }: DiskChanged): void {
  const { state } = x
  const now: DiskCondition = (failing ? 'Failing' : full ? 'Full' : slow ? 'Slow' : 'Healthy') as DiskCondition
  if (!x.asked(159, now !== state.diskCondition)) return x.refuse(159) // the value is unchanged
  state.diskCondition = x.wrote(160, now)
  if (x.asked(161, size(state.replicas) !== 0)) {
    reportDisk(x)
  }
  if (x.asked(162, !full && state.phase === 'Accepting')) {
    reportRevision(x)
  }
}

/**
 * Confirms a change to its sender when the present configuration is on disk.
 * (spec/cluster/replication/storage.mu)
 */
function onStoredChecked(x: ReplicatorWork, { request, stored }: StoredChecked): void {
  const { state } = x
  if (!x.asked(163, same(request.ring, state.synced))) return x.refuse(163) // the input is from an earlier ring
  reportStored(x, request, stored)
}

/** spec/cluster/replication/introductions.mu */
function onHomeLoaded(x: ReplicatorWork, { home: stored }: HomeLoaded): void {
  const { state } = x
  state.home = x.wrote(164, stored)
}

/** spec/cluster/replication/introductions.mu */
function onKeptNamesLoaded(x: ReplicatorWork, { kept }: KeptNamesLoaded): void {
  const { state } = x
  state.keptNames = x.wrote(165, kept)
}

/** spec/cluster/replication/introductions.mu */
function onQuorumChanged(x: ReplicatorWork, { quorate }: QuorumChanged): void {
  const { state } = x
  state.hasQuorum = x.wrote(166, quorate)
  recordUse(x)
}

/** spec/cluster/replication/introductions.mu */
function onDescribed(x: ReplicatorWork, { description: now }: Described): void {
  const { self, state } = x
  if (x.asked(
    167,
    state.description === null &&
      state.home === null &&
      state.commitState === null &&
      size(state.loaded) !== 0 &&
      revision(x).ring.seq > 0,
  )) {
    keepNames(x, renamable(mappingOf(configuration(x).cluster), now.file.names))
  }
  state.description = x.wrote(168, now)
  keepNames(
    x,
    keepPairs(
      keepKeys(state.keptNames, keysOf(now.file.names)),
      (n, name2) => valueAt(now.file.names, n, 'spec/cluster/replication/introductions.mu:80:79').name === name2,
    ),
  )
  confirmHome(x)
  if (x.asked(
    169,
    has(state.namings, self) &&
      !same(valueAt(state.namings, self, 'spec/cluster/replication/introductions.mu:82:28').file, ownFile(x, now)),
  )) {
    introduce(x)
  }
}

/** spec/cluster/replication/introductions.mu */
function onRosterChanged(x: ReplicatorWork, { roster }: RosterChanged): void {
  const { state } = x
  if (x.asked(170, state.phase === 'Accepting')) {
    noteAwake(x, roster.awake)
  }
  if (!x.asked(171, state.description !== null)) return x.refuse(171) // names are taken as given
  state.presumed = x.wrote(172, keepKeys(state.presumed, roster.awake))
  state.witnessed = x.wrote(173, keepKeys(state.witnessed, union(roster.active, roster.awake)))
  if (x.asked(174, roster.quorate && roster.started)) {
    state.established = x.wrote(175, true)
    state.witnessed = x.wrote(176, merge(state.witnessed, state.presumed))
  }
  confirmHome(x)
}

/** spec/cluster/replication/introductions.mu */
function onSupplyCib(x: ReplicatorWork, { cluster }: SupplyCib): void {
  const { state } = x
  // the ring has a CIB, or cannot change it
  if (!x.asked(177, state.wantsCib && state.hasQuorum && identifies(x))) return x.refuse(177)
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
  const { state } = x
  if (x.asked(178, size(state.loaded) !== 0 && same(commit.revision, revision(x)))) {
    state.commitState = x.wrote(179, alter(commit, { restored: true }))
  }
}

/** spec/cluster/replication/slow-saves.mu */
function onSaveEnded(x: ReplicatorWork, { owner, number: number2, stored }: SaveEnded): void {
  const { state } = x
  // its ring has ended
  if (!x.asked(180, number2 === state.synced.seq && state.phase === 'Accepting')) return x.refuse(180)
  const request = first(state.unsavedRevocations)
  matched: {
    if (request !== null) {
      if (x.asked(181, owner === 'Leases')) {
        state.unsavedRevocations = x.wrote(182, drop(state.unsavedRevocations, 1))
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
      if (x.asked(183, owner === 'CibStore')) {
        state.unsavedRevisions = x.wrote(184, drop(state.unsavedRevisions, 1))
        if (x.asked(185, stored)) {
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

/** spec/cluster/replication/claims.mu */
function onHeirsFound(x: ReplicatorWork, { heirs: found, revision: least2 }: HeirsFound): void {
  const { state } = x
  if (x.asked(186, !state.lacksState && !older(revision(x), least2))) {
    setHeirs(x, found)
  }
}

/**
 * By lowering the expected votes until the members have quorum, the operator declares that no absent node matters.
 * (spec/cluster/replication/claims.mu)
 */
function onSetExpectedVotes(x: ReplicatorWork, { expected }: SetExpectedVotes): void {
  const { state } = x
  if (!x.asked(187, state.ringVotes !== null)) return x.refuse(187) // the ring waits for no absent node
  const tally = state.ringVotes
  if (tally !== null) {
    // the ring waits for no absent node
    if (!x.asked(
      188,
      state.hasChosen && (!state.ringVerdict.hasNewest || state.ringVerdict.isContested),
    )) return x.refuse(188)
    // the operator still expects other nodes
    if (!x.asked(
      189,
      expected === tally.total ||
        expected > tally.total &&
          expected < Math.min(int(2 * tally.total, 'spec/cluster/replication/claims.mu:128:79'), tally.expected),
    )) return x.refuse(189)
    x.emit(Announce$({ kind: 'Announce', word: WaitOverridden$({ kind: 'WaitOverridden', ring: state.synced }) }))
  } else {}
}

function onCibLoaded(x: ReplicatorWork, { stored }: CibLoaded): void {
  const { state } = x
  if (!x.asked(190, stored !== null)) return x.refuse(190) // no CIB is stored, so the initial one applies
  if (stored !== null) {
    state.loaded = x.wrote(191, List.of<Configuration>(stored.current))
    state.discarded = x.wrote(192, stored.discarded)
    x.emit(Loaded$({ kind: 'Loaded', cluster: effective(stored.current) }))
  } else {}
}

function onFirstCib(x: ReplicatorWork, { cluster }: FirstCib): void {
  const { state } = x
  if (!x.asked(193, size(state.loaded) === 0)) return x.refuse(193) // a stored CIB was loaded
  state.lacksState = x.wrote(194, true)
  state.loaded = x.wrote(
    195,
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
  x.become(196, 'Syncing')
}

function onRegular(x: ReplicatorWork, { ring, members }: Regular): void {
  const { state } = x
  x.become(197, 'Syncing')
  state.synced = x.wrote(198, ring)
  state.replicas = x.wrote(199, members)
  state.offers = x.wrote(200, emptyMap<NodeId, Offer>())
  state.digests = x.wrote(201, emptyMap<NodeId, string>())
  state.claims = x.wrote(202, emptyMap<NodeId, Claim>())
  state.ringVerdict = x.wrote(203, unchallenged)
  state.conflicts = x.wrote(204, emptyMap<NodeId, List<Revision>>())
  state.sickDisks = x.wrote(205, emptyMap<NodeId, DiskCondition>())
  forgetIntroductions(x)
  forgetCommitRound(x)
  for (const [id, p] of pairs(state.pending)) {
    if (x.asked(206, isPerishable(p.order))) {
      answer(x, id, false)
    } else {
      state.pending = x.wrote(
        207,
        put(
          state.pending,
          id,
          alter(p, {
            waiting: null,
            repeated: p.order.kind === 'Revise',
            held: false,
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
  if (!x.asked(208, same(ring, state.synced))) return x.refuse(208) // the input is from an earlier ring
  if (x.asked(209, state.diskCondition !== 'Healthy')) {
    reportDisk(x)
  }
  if (x.asked(210, config.comparesDigests)) {
    x.emit(Announce$({
      kind: 'Announce',
      word: HasDigest$({ kind: 'HasDigest', ring, digest: digestOf(configuration(x).cluster.source) }),
    }))
  }
  introduce(x)
  offerCommitState(x)
  offerClaim(x)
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
      if (x.asked(211, same(ring, state.synced))) {
        state.digests = x.wrote(212, put(state.digests, from2, digest))
        break matched
      }
    }
    if (msg.kind === 'Offers') {
      const { ring: ring2, revision: theirs, served: running, protocol: version } = msg
      if (x.asked(213, same(ring2, state.synced))) {
        state.offers = x.wrote(
          214,
          put(state.offers, from2, Offer$({ revision: theirs, served: running, protocol: version })),
        )
        // some members have not offered their revision yet
        if (!x.asked(215, subset(state.replicas, keysOf(state.offers)))) return x.refuse(215)
        state.protocol = x.wrote(216, min(new List<number>(state.offers.values.map(offer => offer.protocol)), '256:21'))
        // a member's release is too old, as `cluster/versions` reports
        if (!x.asked(217, state.protocol >= oldestProtocol)) return x.refuse(217)
        x.emit(ProtocolAgreed$({ kind: 'ProtocolAgreed' }))
        const admitted = admitMembers(x)
        if (x.asked(218, admitted && allHaveIt(x))) {
          adopt(x, configuration(x), self)
        } else if (x.asked(219, admitted && self === newest(x))) {
          x.emit(Announce$({
            kind: 'Announce',
            word: CibSync$({ kind: 'Hands', ring: ring2, configuration: configuration(x) }),
          }))
        }
        state.offers = x.wrote(220, emptyMap<NodeId, Offer>())
        break matched
      }
    }
    if (msg.kind === 'Introduction') {
      const { ring: ring3, naming, folder, revision: theirs2 } = msg
      if (x.asked(221, same(ring3, state.synced) && has(naming.file.names, from2))) {
        noteIntroduction(x, from2, naming, folder, theirs2)
        break matched
      }
    }
    if (msg.kind === 'Hands') {
      const { ring: ring4, configuration: given2 } = msg
      if (x.asked(222, same(ring4, state.synced) && !state.wantsCib && state.protocol >= oldestProtocol)) {
        adopt(x, given2, from2)
        break matched
      }
    }
    if (msg.kind === 'CibSupplied') {
      const { ring: ring5, configuration: given3 } = msg
      if (x.asked(223, same(ring5, state.synced) && state.wantsCib)) {
        state.wantsCib = x.wrote(224, false)
        const complete = correct(x, given3, listedRingNodes(x))
        adopt(x, complete, null)
        break matched
      }
    }
    if (msg.kind === 'Claimed') {
      const { ring: ring6, claim } = msg
      if (x.asked(225, same(ring6, state.synced))) {
        state.claims = x.wrote(226, put(state.claims, from2, claim))
        break matched
      }
    }
    if (msg.kind === 'WaitOverridden') {
      const { ring: ring7 } = msg
      if (x.asked(227, same(ring7, state.synced))) {
        overrideWait(x, from2)
        break matched
      }
    }
    if (msg.kind === 'CommitOffer') {
      const { ring: ring8, commit: theirs3 } = msg
      if (x.asked(228, same(ring8, state.synced))) {
        state.commitOffers = x.wrote(229, put(state.commitOffers, from2, theirs3))
        break matched
      }
    }
    if (msg.kind === 'UncommittedInUse') {
      const { ring: ring9 } = msg
      if (x.asked(230, same(ring9, state.synced))) {
        state.inUse = x.wrote(231, union(state.inUse, setOf<NodeId>([from2])))
        break matched
      }
    }
    if (msg.kind === 'RevisionStored') {
      const { ring: ring10, revision: theirs4 } = msg
      if (x.asked(232, same(ring10, state.synced) && state.phase === 'Accepting')) {
        countStored(x, from2, theirs4)
        break matched
      }
    }
    if (msg.kind === 'KeepsAside') {
      const { revisions } = msg
      state.conflicts = x.wrote(233, put(state.conflicts, from2, revisions))
      break matched
    }
    if (msg.kind === 'Asked') {
      const { id, order } = msg
      if (x.asked(234, state.phase === 'Accepting')) {
        apply(x, id, order, from2)
        break matched
      }
    }
    if (msg.kind === 'Applied') {
      const { asker, id: id2 } = msg
      if (x.asked(235, asker === self && has(keysOf(state.pending), id2))) {
        confirm(x, id2, from2)
        break matched
      }
    }
    if (msg.kind === 'RequestStored') {
      const { ring: ring11, asker: asker2, id: id3 } = msg
      if (x.asked(236, isOwnRequest(x, ring11, asker2, id3))) {
        countDisk(x, id3, from2, true)
        break matched
      }
    }
    if (msg.kind === 'NotStored') {
      const { ring: ring12, asker: asker3, id: id4 } = msg
      if (x.asked(237, isOwnRequest(x, ring12, asker3, id4))) {
        countDisk(x, id4, from2, false)
        break matched
      }
    }
    if (msg.kind === 'DiskState') {
      const { ring: ring13, condition } = msg
      if (x.asked(238, same(ring13, state.synced))) {
        noteDisk(x, from2, condition)
        break matched
      }
    }
    {
      x.ignore('the message is for another machine, or from an earlier ring')
      break matched
    }
  }
}

/** Sends the pending requests on the new ring, and starts to accept requests. */
function onServing(x: ReplicatorWork, { quorate }: Serving): void {
  const { state } = x
  if (x.asked(239, state.phase === 'Syncing')) {
    for (const id of keysOf(state.pending).items) {
      submit(x, id)
    }
  }
  const hadAuthority = mayAct(x)
  x.become(240, 'Accepting')
  state.writable = x.wrote(241, quorate || state.ringVerdict.hasNewest && ignores(x))
  if (x.asked(242, state.writable)) {
    state.served = x.wrote(243, true)
  }
  noteAuthority(x, hadAuthority)
}

function onSubmitRequest(x: ReplicatorWork, { id, order }: SubmitRequest): void {
  const { state } = x
  if (!x.asked(244, !has(keysOf(state.pending), id))) return x.refuse(244) // the request is already pending
  if (x.asked(245, same(order, RequestShutdown$({ kind: 'Retire' })))) {
    state.isLeaving = x.wrote(246, true)
    state.isWitness = x.wrote(247, false)
    if (x.asked(248, state.wantsCib)) {
      x.emit(Drain$({ kind: 'Drain' }))
    }
  }
  if (x.asked(249, order.kind === 'Revise' && state.pending.values.some(p => p.order.kind === 'Revise'))) {
    x.emit(RequestAnswered$({ kind: 'Answer', id, done: false }))
    return
  }
  state.pending = x.wrote(
    250,
    put(
      state.pending,
      id,
      Pending$({
        order,
        waiting: null,
        revision: null,
        repeated: false,
        refused: false,
        held: false,
        needsDisks: false,
        storedBy: emptySet<NodeId>(),
        unable: emptySet<NodeId>(),
      }),
    ),
  )
  if (x.asked(251, state.phase === 'Accepting')) {
    submit(x, id)
  } else if (x.asked(252, isPerishable(order))) {
    answer(x, id, false)
  }
}

function onWithdraw(x: ReplicatorWork, { id }: Withdraw): void {
  const { state } = x
  state.pending = x.wrote(253, dropKeys(state.pending, setOf<number>([id])))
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
  if (!x.asked(1, state.phase === 'Accepting')) return // no request waits for a quorum of disks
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
  const it = valueAt(state.pending, id, 'spec/cluster/replication/storage.mu:96:11').order
  matched: {
    if (it.kind === 'Revise') {
      const { edit } = it
      if (x.asked(
        2,
        !same(edit.content, Unchanged$({ kind: 'Unchanged' })) && !isQuorum(x, without(state.replicas, failing)),
      )) {
        refuseForSpace(x, id, min(failing, 'spec/cluster/replication/storage.mu:99:9'))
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
  failForSpace(x, id, node, !valueAt(state.pending, id, 'spec/cluster/replication/storage.mu:105:76').repeated)
}

/** spec/cluster/replication/storage.mu */
function failForSpace(x: ReplicatorWork, id: number, node: NodeId, refused: boolean): void {
  x.emit(NoSpace$({ kind: 'NoSpace', id, node, refused }))
  answer(x, id, false)
}

/** spec/cluster/replication/storage.mu */
function reportStored(x: ReplicatorWork, request: RequestKey, stored: boolean): void {
  const { state } = x
  x.emit(Announce$({
    kind: 'Announce',
    word: stored
      ? RequestStored$({ kind: 'RequestStored', ring: state.synced, asker: request.asker, id: request.id })
      : NotStored$({ kind: 'NotStored', ring: state.synced, asker: request.asker, id: request.id }),
  }))
}

/** Counts a member's `RequestStored` or `NotStored`. (spec/cluster/replication/storage.mu) */
function countDisk(x: ReplicatorWork, id: number, member: NodeId, stored: boolean): void {
  const { state } = x
  if (x.asked(3, stored)) {
    state.pending = x.wrote(
      4,
      put(
        state.pending,
        id,
        alter(valueAt(state.pending, id, 'spec/cluster/replication/storage.mu:126:7'), {
          storedBy: union(
            valueAt(state.pending, id, 'spec/cluster/replication/storage.mu:126:31').storedBy,
            setOf<NodeId>([member]),
          ),
        }),
      ),
    )
  } else {
    state.pending = x.wrote(
      5,
      put(
        state.pending,
        id,
        alter(valueAt(state.pending, id, 'spec/cluster/replication/storage.mu:128:7'), {
          unable: union(
            valueAt(state.pending, id, 'spec/cluster/replication/storage.mu:128:29').unable,
            setOf<NodeId>([member]),
          ),
        }),
      ),
    )
  }
  if (x.asked(
    6,
    isQuorum(
      x,
      without(state.replicas, valueAt(state.pending, id, 'spec/cluster/replication/storage.mu:130:28').unable),
    ),
  )) {
    answerIfDone(x, id)
  } else {
    failForSpace(x, id, member, false)
  }
}

/**
 * A folder that is at home thus shows that no machine which its nodelist has displaced may still run resources.
 * (spec/cluster/replication/introductions.mu)
 */
function confirmHome(x: ReplicatorWork): void {
  const { state } = x
  if (!x.asked(7, state.description !== null)) return // the cluster is starting, or its home is recorded
  const own = state.description
  if (own !== null) {
    // the cluster is starting, or its home is recorded
    if (!x.asked(8, state.established && !same(state.home, own.home))) return
    // such a machine has yet to be fenced
    if (!x.asked(
      9,
      size(state.witnessed) === 0 ||
        !meets(keysOf(state.witnessed), keysOf(displaced(mappingOf(configuration(x).cluster), ownFile(x, own).names))),
    )) return
    recordHome(x)
  } else {}
}

/** spec/cluster/replication/introductions.mu */
function recordHome(x: ReplicatorWork): void {
  const { state } = x
  if (!x.asked(10, state.description !== null)) return // the value is unchanged
  const own = state.description
  if (own !== null) {
    if (!x.asked(11, !same(state.home, own.home))) return // the value is unchanged
    state.home = x.wrote(12, own.home)
    x.emit(SaveHome$({ kind: 'SaveHome', home: own.home }))
  } else {}
}

/** spec/cluster/replication/introductions.mu */
function keepNames(x: ReplicatorWork, now: SortedMap<NodeId, string>): void {
  const { state } = x
  if (!x.asked(13, !same(now, state.keptNames))) return // the value is unchanged
  state.keptNames = x.wrote(14, now)
  x.emit(SaveKeptNames$({ kind: 'SaveKeptNames', kept: now }))
}

/**
 * A ring that agrees on names keeps only those that its members have brought. Any other keeps every name of its CIB.
 * (spec/cluster/replication/introductions.mu)
 */
function noteKeptNames(x: ReplicatorWork, cluster: Cluster): void {
  const { state } = x
  if (!x.asked(15, state.description !== null)) return // names are taken as given
  const own = state.description
  if (own !== null) {
    const differing = renamable(mappingOf(cluster), own.file.names)
    keepNames(
      x,
      !identifies(x)
        ? differing
        : keepPairs(
            keepKeys(differing, keysOf(state.names)),
            (n, name2) => valueAt(state.names, n, 'spec/cluster/replication/introductions.mu:120:67').unnamed &&
              valueAt(state.names, n, 'spec/cluster/replication/introductions.mu:120:88').name === name2,
          ),
    )
  } else {}
}

/** spec/cluster/replication/introductions.mu */
function forgetIntroductions(x: ReplicatorWork): void {
  const { state } = x
  state.namings = x.wrote(16, emptyMap<NodeId, Naming>())
  state.folders = x.wrote(17, emptyMap<NodeId, Provenance>())
  state.revisions = x.wrote(18, emptyMap<NodeId, Revision>())
  state.names = x.wrote(19, emptyMap<NodeId, NodeName>())
  state.presumed = x.wrote(20, emptyMap<NodeId, NodeName>())
  state.outsiders = x.wrote(21, emptySet<NodeId>())
  state.wantsCib = x.wrote(22, false)
}

/** spec/cluster/replication/introductions.mu */
function introduce(x: ReplicatorWork): void {
  const { state } = x
  if (!x.asked(23, state.description !== null)) return // names are taken as given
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
  state.namings = x.wrote(24, put(state.namings, member, naming))
  if (x.asked(25, !has(state.folders, member))) {
    state.folders = x.wrote(26, put(state.folders, member, folder))
    state.revisions = x.wrote(27, put(state.revisions, member, theirs))
  }
  if (!x.asked(28, mayAct(x) && identifies(x))) return // the CIB cannot change now
  agreeOnNames(x, configuration(x).cluster)
  if (x.asked(29, !same(corrected(x, configuration(x), emptySet<NodeId>()), configuration(x)))) {
    reviseCorrected(x, configuration(x))
  }
}

/**
 * Applies the rules to the complete round. Returns whether the members can go on to choose a configuration.
 * (spec/cluster/replication/introductions.mu)
 */
function admitMembers(x: ReplicatorWork): boolean {
  const { self, state } = x
  if (x.asked(30, !identifies(x))) {
    state.witnessed = x.wrote(31, dropKeys(state.witnessed, state.replicas))
    state.wantsCib = x.wrote(
      32,
      state.folders.values.some(one => one.holding === 'LostCib' || hasMoved(one)) &&
        state.offers.values.every(offer => offer.revision.ring.seq === 0),
    )
  } else {
    const rejected = rejections(state.namings)
    for (const [node, why] of pairs(rejected)) {
      x.emit(TurnedAway$({ kind: 'TurnedAway', node, why }))
    }
    if (x.asked(33, has(rejected, self))) {
      x.emit(Drain$({ kind: 'Drain' }))
    }
    if (x.asked(34, size(rejected) !== 0)) {
      return false
    }
    state.witnessed = x.wrote(35, withAllKept(x, allWitnessed(state.namings)))
    const listed = max(
      new List<number>(
        state.namings.values.map(
          m => size(new List<NodeId>(pairs(m.file.names).filter(([n, one2]) => !one2.satellite).map(([n, one2]) => n)))
        ),
      ),
      'spec/cluster/replication/introductions.mu:186:20',
    )
    state.outsiders = x.wrote(
      36,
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
      37,
      mapValues(
        state.offers,
        (offer2, n3) => alter(offer2, {
          revision: valueAt(state.revisions, n3, 'spec/cluster/replication/introductions.mu:188:45'),
        }),
      ),
    )
    state.wantsCib = x.wrote(38, same(state.outsiders, state.replicas))
  }
  if (x.asked(39, state.wantsCib)) {
    x.emit(CibWanted$({ kind: 'CibWanted' }))
  }
  return !state.wantsCib
}

/**
 * If the nodelist has changed while the cluster was down, no member knows whether the machines of its CIB are off. Returns false
 * if a newcomer has taken the id of one. (spec/cluster/replication/introductions.mu)
 */
function presumeActive(x: ReplicatorWork, given2: Configuration, strangers: SortedSet<NodeId>): boolean {
  const { self, state } = x
  const kin = keepPairs(dropKeys(state.folders, strangers), (n, one) => hasCib(one))
  const isKnown = state.namings.values.some(m => m.established)
  if (x.asked(40, !identifies(x) || size(kin) === 0 || isKnown)) {
    return true
  }
  agreeOnNames(x, given2.cluster)
  state.presumed = x.wrote(41, dropKeys(displaced(mappingOf(given2.cluster), state.names), keysOf(kin)))
  for (const [n2, one2] of pairs(kin)) {
    if (x.asked(42, one2.fit === 'AtHome')) {
      state.presumed = x.wrote(
        43,
        dropKeys(
          state.presumed,
          keysOf(
            displaced(
              mappingOf(given2.cluster),
              valueAt(state.namings, n2, 'spec/cluster/replication/introductions.mu:220:73').file.names,
            ),
          ),
        ),
      )
    }
  }
  for (const [node, old] of pairs(keepKeys(state.presumed, state.replicas))) {
    x.emit(TurnedAway$({ kind: 'TurnedAway', node, why: IdInUse$({ kind: 'IdInUse', name: old.name }) }))
  }
  if (x.asked(44, has(state.presumed, self))) {
    x.emit(Drain$({ kind: 'Drain' }))
  }
  state.witnessed = x.wrote(45, dropKeys(state.witnessed, keysOf(state.presumed)))
  return !meets(keysOf(state.presumed), state.replicas)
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
  if (!x.asked(46, identifies(x))) return // the ring takes the CIB's names as given
  state.names = x.wrote(
    47,
    withAllKept(
      x,
      agreedNames(
        merge(state.witnessed, state.presumed),
        new List<NodelistFile>(state.namings.values.map(m => m.file)),
        mappingOf(cluster),
      ),
    ),
  )
  state.joining = x.wrote(48, state.namings.values.some(m2 => m2.file.dynamic) ? emptySet<NodeId>() : state.replicas)
}

/** Corrects a configuration, and reports what was wrong. (spec/cluster/replication/introductions.mu) */
function correct(x: ReplicatorWork, given2: Configuration, kept: SortedSet<NodeId>): Configuration {
  agreeOnNames(x, given2.cluster)
  const now = corrected(x, given2, kept)
  noteKeptNames(x, now.cluster)
  if (x.asked(49, !same(now, given2))) {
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
  if (!x.asked(50, !same(now, configuration(x)))) return // the stored CIB is right
  x.emit(Revised$({ kind: 'Revised', revision: next(x), parent: revision(x) }))
  store(x, alter(now, { lineage: extended(now.lineage, next(x)) }))
}

/** spec/cluster/replication/commits.mu */
function storeCommitState(x: ReplicatorWork, now: CommitState): void {
  const { state } = x
  if (!x.asked(51, !same(now, state.commitState))) return // the value is unchanged
  state.commitState = x.wrote(52, now)
  x.emit(SaveCommitState$({ kind: 'SaveCommitState', commit: now }))
}

/** spec/cluster/replication/commits.mu */
function forgetCommitRound(x: ReplicatorWork): void {
  const { state } = x
  state.commitOffers = x.wrote(53, emptyMap<NodeId, CommitState>())
  state.inUse = x.wrote(54, emptySet<NodeId>())
  state.hasChosen = x.wrote(55, false)
  state.reportedRevision = x.wrote(56, null)
  state.storedRevisions = x.wrote(57, emptyMap<NodeId, Revision>())
  state.uncommitted = x.wrote(58, List.of<Uncommitted>())
  state.unsavedRevisions = x.wrote(59, List.of<Revision>())
  state.unsavedRevocations = x.wrote(60, List.of<RequestKey>())
}

/** spec/cluster/replication/commits.mu */
function offerCommitState(x: ReplicatorWork): void {
  const { state } = x
  const own = ownCommitState(x)
  if (x.asked(
    61,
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
  state.hasChosen = x.wrote(62, true)
  const states = valuesOf(dropKeys(state.commitOffers, state.outsiders))
  const holders = new List<CommitState>(states.items.filter(one => same(one.revision, revision(x))))
  if (x.asked(63, size(holders) === 0)) {
    storeCommitState(x, presumedCommitted(revision(x)))
  } else {
    let merged: CommitState = alter(itemAt(holders, 0, 'spec/cluster/replication/commits.mu:123:20'), {
      usedOn: maxOf(holders.items, one2 => one2.usedOn, [], 'spec/cluster/replication/commits.mu:124:17'),
      restored: states.items.some(one3 => one3.restored),
    })
    for (const one4 of dropKeys(dropKeys(state.commitOffers, state.outsiders), overruled(x)).values) {
      if (x.asked(64, older(merged.committed, one4.committed))) {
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
  const mayIgnore = state.hasChosen && ignores(x)
  if (x.asked(
    65,
    state.hasChosen &&
      same(
        authorityOf(state.hasQuorum, mayIgnore, state.ringVerdict, state.ringVerdict.absentHeirs),
        MayAct$({ kind: 'MayAct' }),
      ),
  )) {
    const restored = ownCommitState(x).restored && !subset(ringNodesOf(configuration(x).cluster), state.replicas)
    storeCommitState(x, alter(ownCommitState(x), { usedOn: state.synced.seq, restored }))
  }
}

/** spec/cluster/replication/commits.mu */
function reportRevision(x: ReplicatorWork): void {
  const { state } = x
  // the revision is committed or reported
  if (!x.asked(66, awaitsCommit(x) && !same(state.reportedRevision, revision(x)))) return
  if (!x.asked(67, state.writable)) return // nothing is committed without quorum
  storeCommitState(x, alter(ownCommitState(x), { revision: revision(x) }))
  state.reportedRevision = x.wrote(68, revision(x))
  awaitRevision(x)
}

/** spec/cluster/replication/commits.mu */
function announceStored(x: ReplicatorWork, saved: Revision): void {
  const { self, state } = x
  if (x.asked(69, same(state.replicas, setOf<NodeId>([self])))) {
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
  const { state } = x
  x.emit(Announce$({ kind: 'Announce', word: Applied$({ kind: 'Applied', asker: request.asker, id: request.id }) }))
  if (x.asked(70, order.kind === 'Revise' && awaitsCommit(x))) {
    state.uncommitted = x.wrote(71, append(state.uncommitted, Uncommitted$({ request, revision: revision(x) })))
    reportRevision(x)
  } else if (x.asked(72, order.kind === 'Revise')) {
    x.emit(CheckStored$({ kind: 'CheckStored', request }))
  } else if (x.asked(73, revocationNeedsSave(x, order))) {
    awaitRevocation(x, request)
  }
}

/** spec/cluster/replication/commits.mu */
function countStored(x: ReplicatorWork, member: NodeId, theirs: Revision): void {
  const { state } = x
  state.storedRevisions = x.wrote(74, put(state.storedRevisions, member, theirs))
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
  if (!x.asked(75, last(candidates) !== null)) return // too few disks have a new revision
  const stored = last(candidates)
  if (stored !== null) {
    // too few disks have a new revision
    if (!x.asked(76, state.writable && !older(stored, ownCommitState(x).committed))) return
    storeCommitState(x, alter(ownCommitState(x), { committed: stored }))
    for (const one of state.uncommitted.items) {
      if (x.asked(77, !older(stored, one.revision))) {
        x.emit(CheckStored$({ kind: 'CheckStored', request: one.request }))
      }
    }
    state.uncommitted = x.wrote(
      78,
      new List<Uncommitted>(state.uncommitted.items.filter(one2 => older(stored, one2.revision))),
    )
  } else {}
}

/** spec/cluster/replication/slow-saves.mu */
function awaitRevision(x: ReplicatorWork): void {
  const { state } = x
  state.unsavedRevisions = x.wrote(79, append(state.unsavedRevisions, revision(x)))
  x.emit(AwaitSave$({ kind: 'AwaitSave', owner: 'CibStore', number: state.synced.seq }))
}

/** spec/cluster/replication/slow-saves.mu */
function awaitRevocation(x: ReplicatorWork, request: RequestKey): void {
  const { state } = x
  state.unsavedRevocations = x.wrote(80, append(state.unsavedRevocations, request))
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
  state.uncommitted = x.wrote(81, List.of<Uncommitted>())
  state.reportedRevision = x.wrote(82, null)
}

/**
 * Installs the configuration that the ring has chosen, and preserves the local one if it conflicts. A configuration is *imported* if it
 * was stored by an earlier release that kept no lineage. Two of these cannot be compared, and do not count as a conflict.
 * `sender` is the member that had it, or `None` if it is the operator's.
 * (spec/cluster/replication/adoption.mu)
 */
function adopt(x: ReplicatorWork, given2: Configuration, sender: NodeId | null): void {
  const { self, state } = x
  const strangers = sender !== null ? strangersTo(x, sender, given2) : state.replicas
  const mayStay = presumeActive(x, given2, strangers)
  if (!x.asked(83, mayStay)) return // a member has to leave first
  const foreign = isForeignTo(x, sender ?? self)
  const before2 = configuration(x)
  const shared: number = foreign ? 0 : sharedEpoch(before2.lineage, given2.lineage)
  if (x.asked(84, shared < revision(x).epoch)) {
    x.emit(EpochsDropped$({ kind: 'EpochsDropped', after: shared, through: revision(x).epoch }))
  }
  if (x.asked(85, foreign)) {
    setAside(x)
    store(x, given2)
  } else if (x.asked(86, !same(given2, before2))) {
    const untraced = same(before2.imported, revision(x)) && given2.imported !== null
    const conflict = !untraced && !descends(given2.lineage, revision(x)) && !onlyUndoesAbandoned(x, given2)
    if (x.asked(87, conflict)) {
      preserve(x, before2)
    }
    x.emit(Superseded$({
      kind: 'Superseded',
      old: revision(x),
      new: itemAt(given2.lineage, 0, 'spec/cluster/replication/adoption.mu:49:45'),
      preserved: includes(state.discarded, before2),
    }))
    store(x, given2)
  }
  judgeRing(x, ringNodesOf(given2.cluster), strangers)
  adoptCommitState(x)
  state.claims = x.wrote(88, emptyMap<NodeId, Claim>())
  for (const one of state.discarded.items) {
    x.emit(Discarded$({ kind: 'Discarded', configuration: one }))
  }
  if (x.asked(89, size(state.discarded) !== 0)) {
    x.emit(Announce$({
      kind: 'Announce',
      word: ConflictReport$({
        kind: 'KeepsAside',
        revisions: new List<Revision>(
          state.discarded.items.map(d => itemAt(d.lineage, 0, 'spec/cluster/replication/adoption.mu:57:53')),
        ),
      }),
    }))
  }
  state.founders = x.wrote(90, foundingNodes(x))
  const now = correct(x, given2, state.founders)
  let cluster: Cluster = effective(now)
  if (x.asked(91, !state.ringVerdict.hasNewest)) {
    cluster = alter(cluster, { cib: heedingQuorum(cluster.cib) })
  }
  const changed = foreign
    ? setOf<string>(before2.cluster.cib.resources.items.map(r => r.name))
    : redefined(before2, given2)
  x.emit(Synchronized$({
    kind: 'Synchronized',
    cluster,
    changed,
    verdict: state.ringVerdict,
    hasPreviousRelease: isPreviousProtocol(state.protocol),
  }))
}

/** spec/cluster/replication/adoption.mu */
function preserve(x: ReplicatorWork, loser: Configuration): void {
  const { state } = x
  state.discarded = x.wrote(92, take(concat(List.of<Configuration>(loser), state.discarded), mostDiscarded))
}

/** spec/cluster/replication/claims.mu */
function setHeirs(x: ReplicatorWork, now: SortedSet<NodeId>): void {
  const { state } = x
  if (!x.asked(93, !same(now, state.heirs))) return // the value is unchanged
  state.heirs = x.wrote(94, now)
  x.emit(HeirsChanged$({ kind: 'HeirsChanged', heirs: state.heirs, revision: revision(x) }))
}

/** spec/cluster/replication/claims.mu */
function forgetStanding(x: ReplicatorWork): void {
  const { state } = x
  state.lacksState = x.wrote(95, true)
  state.isWitness = x.wrote(96, false)
  setHeirs(x, emptySet<NodeId>())
}

/** spec/cluster/replication/claims.mu */
function offerClaim(x: ReplicatorWork): void {
  const { state } = x
  if (!x.asked(97, state.ringVotes !== null)) return // it would change no verdict
  const tally = state.ringVotes
  if (tally !== null) {
    // it would change no verdict
    if (!x.asked(98, !state.isWitness || areDispensable(x, state.replicas) || state.overriddenOn !== null)) return
    x.emit(Announce$({
      kind: 'Announce',
      word: Claimed$({
        kind: 'Claimed',
        ring: state.synced,
        claim: Claim$({
          hasState: !state.lacksState,
          isWitness: state.isWitness,
          heirs: state.heirs,
          tally,
          overriddenOn: state.overriddenOn,
        }),
      }),
    }))
  } else {}
}

/**
 * Runs when the ring has chosen its configuration. The `strangers` have come with a CIB of another origin, so their claims are void.
 * (spec/cluster/replication/claims.mu)
 */
function judgeRing(x: ReplicatorWork, nodes: SortedSet<NodeId>, strangers: SortedSet<NodeId>): void {
  const { self, state } = x
  if (x.asked(99, has(strangers, self))) {
    forgetStanding(x)
  }
  const tally = state.ringVotes
  if (tally !== null) {
    for (const n of strangers.items) {
      const theirs = given(get(state.claims, n), it => it !== null ? it.tally : tally)
      state.claims = x.wrote(
        100,
        put(
          state.claims,
          n,
          Claim$({ hasState: false, isWitness: false, heirs: emptySet<NodeId>(), tally: theirs, overriddenOn: null }),
        ),
      )
    }
  } else {}
  const partition = Partition$({
    members: state.replicas,
    nodes,
    ignoresQuorum: ignores(x),
    isFounding: same(strangers, state.replicas),
    claims: state.claims,
  })
  state.ringVerdict = x.wrote(101, verdictOn(partition))
  state.overriddenOn = x.wrote(
    102,
    subset(nodes, state.replicas) ? null : last(new List<number>(sortBy(overrides(x).items, seq => [seq]))),
  )
  if (x.asked(103, state.ringVerdict.hasNewest && (state.hasQuorum || ignores(x)))) {
    state.lacksState = x.wrote(104, false)
    setHeirs(x, union(state.replicas, state.ringVerdict.absentHeirs))
  } else if (x.asked(105, size(state.heirs) !== 0)) {
    setHeirs(x, union(state.heirs, state.replicas))
  }
}

/**
 * Runs after each event of the controller. Of the members that shut down together, the last remains as the heir.
 * (spec/cluster/replication/claims.mu)
 */
function noteAwake(x: ReplicatorWork, awake: SortedSet<NodeId>): void {
  const { state } = x
  const before2 = authority(x)
  const hasShrunk = !subset(state.ringVerdict.absentHeirs, awake)
  state.ringVerdict = x.wrote(
    106,
    alter(state.ringVerdict, { absentHeirs: intersect(state.ringVerdict.absentHeirs, awake) }),
  )
  const staying = union(intersect(state.replicas, awake), state.ringVerdict.absentHeirs)
  if (x.asked(107, state.writable && size(staying) !== 0)) {
    setHeirs(x, staying)
  }
  if (x.asked(108, !same(authority(x), before2))) {
    noteAuthority(x, same(before2, MayAct$({ kind: 'MayAct' })))
  } else if (x.asked(109, hasShrunk)) {
    recountDisks(x)
  }
}

/** spec/cluster/replication/claims.mu */
function noteAuthority(x: ReplicatorWork, hadIt: boolean): void {
  const { state } = x
  if (x.asked(110, mayAct(x) !== hadIt)) {
    x.emit(AuthorityChanged$({ kind: 'AuthorityChanged', ring: state.synced, mayAct: mayAct(x) }))
  }
  if (x.asked(111, state.writable)) {
    state.lacksState = x.wrote(112, false)
  }
  if (x.asked(113, mayAct(x) && !state.isLeaving)) {
    state.isWitness = x.wrote(114, true)
  }
  if (x.asked(115, !state.writable && usesUnfencing(configuration(x).cluster.cib))) {
    state.isWitness = x.wrote(116, false)
  }
  resumeRequests(x)
}

/** spec/cluster/replication/claims.mu */
function overrideWait(x: ReplicatorWork, from2: NodeId): void {
  const { self, state } = x
  state.lacksState = x.wrote(117, false)
  state.overriddenOn = x.wrote(118, state.synced.seq)
  setHeirs(x, state.replicas)
  state.ringVerdict = x.wrote(119, alter(state.ringVerdict, { absentHeirs: emptySet<NodeId>() }))
  if (x.asked(120, from2 === self)) {
    x.emit(RenewRing$({ kind: 'RenewRing' }))
  }
}

/** Makes a configuration current, and writes it to disk. */
function store(x: ReplicatorWork, now: Configuration): void {
  const { state } = x
  state.loaded = x.wrote(121, List.of<Configuration>(now))
  x.emit(SaveCib$({ kind: 'SaveCib', stored: Stored$({ current: now, discarded: state.discarded }) }))
  if (x.asked(122, state.phase === 'Accepting')) {
    reportRevision(x)
  }
}

/** Runs when the ring's authority has changed. */
function resumeRequests(x: ReplicatorWork): void {
  const { state } = x
  if (!x.asked(123, !hasRivals(x))) return // nothing changes until they are down
  for (const id2 of setOf<number>(pairs(state.pending).filter(([id, p]) => p.held).map(([id, p]) => id)).items) {
    state.pending = x.wrote(124, put(state.pending, id2, alter(valueAt(state.pending, id2, '315:7'), { held: false })))
    submit(x, id2)
  }
  if (!x.asked(125, state.writable)) return // nothing changes without quorum
  if (x.asked(126, revision(x).ring.seq === 0)) {
    store(
      x,
      alter(foundingConfiguration(x), { lineage: List.of<Revision>(Revision$({ ring: state.synced, epoch: 0 })) }),
    )
  }
  recordUse(x)
  storeCorrection(x)
  reportRevision(x)
  recountDisks(x)
  x.emit(InForce$({ kind: 'InForce', ring: state.synced, revision: revision(x) }))
}

function multicastRequest(x: ReplicatorWork, id: number): void {
  const { state } = x
  x.emit(Announce$({
    kind: 'Announce',
    word: RequestSubmitted$({ kind: 'Asked', id, order: valueAt(state.pending, id, '348:52').order, base: 0 }),
  }))
}

/** Applies a delivered request on every member. The sender then waits for all members' confirmations. */
function apply(x: ReplicatorWork, id: number, order: ClusterRequest, from2: NodeId): void {
  const { self, state } = x
  if (x.asked(127, order.kind === 'Revise' && hasRivals(x))) {
    if (x.asked(128, from2 === self && has(keysOf(state.pending), id))) {
      state.pending = x.wrote(129, put(state.pending, id, alter(valueAt(state.pending, id, '355:49'), { held: true })))
    }
    return
  }
  const allowed = state.writable || !needsQuorum(order)
  let accepted: boolean = true as boolean
  matched: {
    if (order.kind === 'Revise') {
      const { edit } = order
      if (x.asked(130, allowed)) {
        accepted = applyEdit(x, edit, from2)
        break matched
      }
    }
    if (order.kind === 'SetTicket') {
      const { granted } = order
      if (x.asked(131, !granted)) {
        x.emit(ApplyRequest$({ kind: 'Obey', order, from: from2 }))
        break matched
      }
    }
    {
      if (x.asked(132, allowed)) {
        x.emit(ApplyRequest$({ kind: 'Obey', order, from: from2 }))
      }
      break matched
    }
  }
  if (x.asked(133, order.kind === 'Revise')) {
    x.emit(EditDecided$({ kind: 'EditDecided', origin: from2, isStale: !accepted }))
  }
  if (x.asked(134, allowed)) {
    reportWhenCommitted(x, RequestKey$({ ring: state.synced, asker: from2, id }), order)
  }
  // the request is from another node, or was withdrawn
  if (!x.asked(135, from2 === self && has(keysOf(state.pending), id))) return
  state.pending = x.wrote(
    136,
    put(state.pending, id, alter(valueAt(state.pending, id, '369:5'), { waiting: state.replicas })),
  )
  state.pending = x.wrote(
    137,
    put(state.pending, id, alter(valueAt(state.pending, id, '370:5'), { needsDisks: mustBeStored(x, order) })),
  )
  if (x.asked(138, order.kind === 'Revise')) {
    state.pending = x.wrote(
      139,
      put(state.pending, id, alter(valueAt(state.pending, id, '371:29'), { revision: revision(x) })),
    )
  }
  state.pending = x.wrote(
    140,
    put(state.pending, id, alter(valueAt(state.pending, id, '372:5'), { refused: !accepted })),
  )
  if (x.asked(141, !accepted && !valueAt(state.pending, id, '375:29').repeated)) {
    answer(x, id, true)
    return
  }
  if (x.asked(142, !allowed)) {
    answer(x, id, false)
  }
}

/**
 * Applies an edit unless it has been applied already or its base is stale. Returns whether the configuration now includes it.
 */
function applyEdit(x: ReplicatorWork, edit: Edit, origin: NodeId): boolean {
  const { state } = x
  const before2 = configuration(x)
  if (x.asked(143, tookEffect(before2.edits, origin, edit))) {
    confirmEpoch(x)
    return true
  }
  const results = isCurrent(x, edit.base) ? edited(before2.cluster, edit) : List.of<Cluster>()
  if (x.asked(144, size(results) === 0)) {
    confirmEpoch(x)
    return false
  }
  if (x.asked(145, same(edit.content, Unchanged$({ kind: 'Unchanged' })))) {
    if (x.asked(146, 2 * size(state.replicas) > size(ringNodesOf(before2.cluster)))) {
      confirmEpoch(x)
    }
    return true
  }
  if (x.asked(147, edit.resolves)) {
    forgetConflicts(x)
  }
  reviseCorrected(
    x,
    alter(redefining(x, itemAt(results, 0, '403:9'), edit.changed), {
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
  if (!x.asked(148, !same(revision(x).ring, state.synced) && revision(x).epoch > 0)) return
  const confirmed = alter(revision(x), { ring: state.synced })
  x.emit(Revised$({ kind: 'Revised', revision: confirmed, parent: revision(x) }))
  store(x, alter(configuration(x), { lineage: extended(configuration(x).lineage, confirmed) }))
}

/** Counts a member's `Applied`. */
function confirm(x: ReplicatorWork, id: number, member: NodeId): void {
  const { state } = x
  // the input is from an earlier ring
  if (!x.asked(149, valueAt(state.pending, id, '425:10').waiting !== null)) return
  state.pending = x.wrote(
    150,
    put(
      state.pending,
      id,
      alter(valueAt(state.pending, id, '426:5'), {
        waiting: without(valueAt(state.pending, id, '426:34').waiting ?? emptySet<NodeId>(), setOf<NodeId>([member])),
      }),
    ),
  )
  answerIfDone(x, id)
}

function answerIfDone(x: ReplicatorWork, id: number): void {
  const { state } = x
  const one = valueAt(state.pending, id, '430:15')
  if (x.asked(
    151,
    same(one.waiting, emptySet<NodeId>()) && (!one.needsDisks || areEnoughDisks(x, one.storedBy, one.unable)),
  )) {
    answer(x, id, true)
  }
}

/** Answers a request. `decided`: its outcome is final, whether it succeeded or was refused as stale. */
function answer(x: ReplicatorWork, id: number, decided: boolean): void {
  const { state } = x
  const done2 = decided && !valueAt(state.pending, id, '438:32').refused
  if (x.asked(152, decided && !done2)) {
    x.emit(Stale$({ kind: 'Stale', id }))
  }
  const made = valueAt(state.pending, id, '440:11').revision
  matched: {
    if (made !== null) {
      if (x.asked(153, done2 && made.epoch > 0)) {
        x.emit(Acknowledged$({
          kind: 'Acknowledged',
          revision: made,
          unstored: valueAt(state.pending, id, '443:22').needsDisks
            ? without(state.replicas, valueAt(state.pending, id, '443:61').storedBy)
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
  state.pending = x.wrote(154, dropKeys(state.pending, setOf<number>([id])))
  x.emit(RequestAnswered$({ kind: 'Answer', id, done: done2 }))
}

function forgetConflicts(x: ReplicatorWork): void {
  const { state } = x
  state.discarded = x.wrote(155, List.of<Configuration>())
  state.conflicts = x.wrote(156, emptyMap<NodeId, List<Revision>>())
}

/** Stores a configuration as the next revision, and passes it to the controller. */
function revise(x: ReplicatorWork, now: Configuration): void {
  const changed = redefined(configuration(x), now)
  x.emit(Revised$({ kind: 'Revised', revision: next(x), parent: revision(x) }))
  store(x, alter(now, { lineage: extended(now.lineage, next(x)) }))
  x.emit(Reconfigured$({ kind: 'Reconfigured', cluster: effective(now), changed }))
}

/** spec/cluster/replication/storage.mu */
function isQuorum({ state }: ReplicatorReading, some: SortedSet<NodeId>): boolean {
  return subset(state.replicas, some) || given(state.ringVotes, it => it !== null ? isQuorumOf(it, some) : false)
}

/** spec/cluster/replication/storage.mu */
function isMajority({ state }: ReplicatorReading, some: SortedSet<NodeId>): boolean {
  return size(some) > 1 &&
    given(
      state.ringVotes,
      it => it !== null ? int(2 * votesIn(it, some), 'spec/cluster/replication/storage.mu:62:57') > it.expected : false,
    )
}

/**
 * Whether the disks of `stored` are enough, although those of `unable` will not follow.
 * (spec/cluster/replication/storage.mu)
 */
function areEnoughDisks(x: ReplicatorReading, stored: SortedSet<NodeId>, unable: SortedSet<NodeId>): boolean {
  const { state } = x
  return isQuorum(x, stored) &&
    (isMajority(x, stored) || subset(state.replicas, union(union(stored, unable), keysOf(state.sickDisks)))) &&
    (size(state.ringVerdict.absentHeirs) === 0 || !areDispensable(x, stored))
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
 * A ring without all introductions compares only the offers, so a folder that has moved offers nothing.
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
  return subset(state.replicas, keysOf(state.namings))
}

/**
 * Whether this node's configuration is of another cluster than that of `sender`.
 * (spec/cluster/replication/introductions.mu)
 */
function isForeignTo(x: ReplicatorReading, sender: NodeId): boolean {
  const { self, state } = x
  return identifies(x) &&
    hasCib(valueAt(state.folders, self, 'spec/cluster/replication/introductions.mu:197:29')) &&
    (same(state.outsiders, state.replicas) ||
      !related(
        valueAt(state.folders, self, 'spec/cluster/replication/introductions.mu:197:86'),
        valueAt(state.folders, sender, 'spec/cluster/replication/introductions.mu:197:101'),
      ))
}

/**
 * The members whose CIB does not have the origin of that of `sender`, such as a first CIB that a lone node has used.
 * If no ring has used that CIB, it has no origin yet. (spec/cluster/replication/introductions.mu)
 */
function strangersTo(x: ReplicatorReading, sender: NodeId, given2: Configuration): SortedSet<NodeId> {
  const { state } = x
  if (itemAt(given2.lineage, 0, 'spec/cluster/replication/introductions.mu:202:8').ring.seq === 0) {
    return state.replicas
  }
  if (!identifies(x)) {
    return emptySet<NodeId>()
  }
  const origin = valueAt(state.folders, sender, 'spec/cluster/replication/introductions.mu:204:18').cluster
  return union(
    state.outsiders,
    setOf<NodeId>(
      pairs(state.folders).filter(([n, one]) => origin !== '' && !among<string>(one.cluster, '', origin)).map(
        ([n, one]) => n
      ),
    ),
  )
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
  return revision(x).ring.seq === 0 ? listedRingNodes(x) : emptySet<NodeId>()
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
  for (const m of state.namings.values) {
    marked = withKept(marked, keptIn(m.file))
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

/**
 * Whether a member may have forgotten a later ring that did without the uncommitted revision of `holder`. That is no reason to undo
 * a change which a later ring is known to have used. (spec/cluster/replication/commits.mu)
 */
function mayHaveReplaced({ state }: ReplicatorReading, other: CommitState, holder: NodeId): boolean {
  return other.restored &&
    older(other.revision, valueAt(state.commitOffers, holder, 'spec/cluster/replication/commits.mu:99:46').revision) &&
    !has(state.inUse, holder)
}

/** spec/cluster/replication/commits.mu */
function withAbandonedChanges(x: ReplicatorReading): SortedSet<NodeId> {
  const { state } = x
  const states = dropKeys(dropKeys(state.commitOffers, state.outsiders), overruled(x))
  const open = keepPairs(states, (n, one) => states.values.every(other => older(other.committed, one.revision)))
  const passed = passedOver(open, states)
  const current = dropKeys(upToDate(states), passed)
  const doubtful = only(keysOf(open), n2 => current.values.some(other2 => mayHaveReplaced(x, other2, n2)))
  return union(union(passed, doubtful), usedBefore(open, dropKeys(current, doubtful)))
}

/**
 * Whether the chosen configuration is this node's own without its abandoned changes, which is no conflict.
 * (spec/cluster/replication/commits.mu)
 */
function onlyUndoesAbandoned(x: ReplicatorReading, chosen: Configuration): boolean {
  const { self } = x
  return has(withAbandonedChanges(x), self) &&
    !older(itemAt(chosen.lineage, 0, 'spec/cluster/replication/commits.mu:112:21'), ownCommitState(x).committed) &&
    descends(configuration(x).lineage, itemAt(chosen.lineage, 0, 'spec/cluster/replication/commits.mu:113:45'))
}

/** spec/cluster/replication/commits.mu */
function awaitsCommit(x: ReplicatorReading): boolean {
  return !same(ownCommitState(x).committed, revision(x))
}

/** spec/cluster/replication/commits.mu */
function mustBeStored(x: ReplicatorReading, order: ClusterRequest): boolean {
  return order.kind === 'Revise' || revocationNeedsSave(x, order)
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
  const { state } = x
  return order.kind === 'SetTicket' && order.granted === false &&
    !subset(ringNodesOf(configuration(x).cluster), state.replicas)
}

/** spec/cluster/replication/adoption.mu */
function allHaveIt({ self, state }: ReplicatorReading): boolean {
  return size(state.outsiders) === 0 &&
    pairs(state.offers).every(
      ([n, offer]) => same(
        offer.revision,
        valueAt(state.offers, self, 'spec/cluster/replication/adoption.mu:14:56').revision,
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
  const excluded = union(union(state.outsiders, withAbandonedChanges(x)), overruled(x))
  let best: NodeId = min(without(state.replicas, excluded), 'spec/cluster/replication/adoption.mu:20:16')
  for (const [n, offer] of pairs(dropKeys(state.offers, excluded))) {
    const other = valueAt(state.offers, best, 'spec/cluster/replication/adoption.mu:22:19')
    if (older(other.revision, offer.revision) ||
      !older(offer.revision, other.revision) && offer.served && !other.served) {
      best = n
    }
  }
  return best
}

/** spec/cluster/replication/claims.mu */
function ignores(x: ReplicatorReading): boolean {
  return ignoresQuorum(configuration(x).cluster.cib)
}

/** spec/cluster/replication/claims.mu */
function authority({ state }: ReplicatorReading): Authority {
  return authorityOf(state.writable, false, state.ringVerdict, state.ringVerdict.absentHeirs)
}

/** spec/cluster/replication/claims.mu */
function mayAct(x: ReplicatorReading): boolean {
  const { state } = x
  return state.phase === 'Accepting' && same(authority(x), MayAct$({ kind: 'MayAct' }))
}

/** spec/cluster/replication/claims.mu */
function hasRivals(x: ReplicatorReading): boolean {
  return authority(x).kind === 'HasRivals'
}

/** Whether the nodes apart from `some` members could be quorate. (spec/cluster/replication/claims.mu) */
function areDispensable(x: ReplicatorReading, some: SortedSet<NodeId>): boolean {
  const { state } = x
  const tally = state.ringVotes
  if (tally !== null) return couldActWithout(some, ringNodesOf(configuration(x).cluster), tally, ignores(x))
  return false
}

/** spec/cluster/replication/claims.mu */
function overrides({ state }: ReplicatorReading): SortedSet<number> {
  return setOf<number>(
    state.claims.values.filter(claim => claim.overriddenOn !== null).map(claim => claim.overriddenOn ?? 0),
  )
}

/** The members whose revisions an override has made void. (spec/cluster/replication/claims.mu) */
function overruled({ state }: ReplicatorReading): SortedSet<NodeId> {
  const madeOn = mapOf<NodeId, number>(
    pairs(dropKeys(state.commitOffers, state.outsiders)).filter(([n, one]) => one.revision.epoch > 0).map(
      ([n, one]) => [n, one.revision.ring.seq] as const
    ),
  )
  const winners = prevailing(state.claims, madeOn)
  return size(winners) === 0 ? emptySet<NodeId>() : without(state.replicas, winners)
}

function configuration({ state }: ReplicatorReading): Configuration {
  return itemAt(state.loaded, 0, '184:39')
}

function revision({ state }: ReplicatorReading): Revision {
  return itemAt(itemAt(state.loaded, 0, '185:29').lineage, 0, '185:29')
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
  return Revision$({ ring: state.synced, epoch: int(revision(x).epoch + 1, '451:55') })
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
    { name: 'protocol', shape: { kind: 'int' }, optional: true },
  ],
  defaults: {
    comparesDigests: () => true,
    protocol: () => protocolVersion,
  },
  requires: [],
}

const sitesOfReplicator: readonly Site[] = [
  /* 0 */ { kind: 'assign', file: 'spec/cluster/replication/storage.mu', line: 84, column: 5, text: 'sickDisks := if condition == Healthy then sickDisks - { member } else sickDisks + { member: condition }', field: 'sickDisks' },
  /* 1 */ { kind: 'when', file: 'spec/cluster/replication/storage.mu', line: 88, column: 10, text: 'phase == Accepting', reason: 'no request waits for a quorum of disks' },
  /* 2 */ { kind: 'where', file: 'spec/cluster/replication/storage.mu', line: 97, column: 26, text: 'edit.content != Unchanged and not isQuorum(replicas - failing)' },
  /* 3 */ { kind: 'if', file: 'spec/cluster/replication/storage.mu', line: 125, column: 8, text: 'stored' },
  /* 4 */ { kind: 'assign', file: 'spec/cluster/replication/storage.mu', line: 126, column: 7, text: 'pending[id].storedBy := pending[id].storedBy + { member }', field: 'pending' },
  /* 5 */ { kind: 'assign', file: 'spec/cluster/replication/storage.mu', line: 128, column: 7, text: 'pending[id].unable := pending[id].unable + { member }', field: 'pending' },
  /* 6 */ { kind: 'if', file: 'spec/cluster/replication/storage.mu', line: 130, column: 8, text: 'isQuorum(replicas - pending[id].unable)' },
  /* 7 */ { kind: 'when', file: 'spec/cluster/replication/introductions.mu', line: 97, column: 10, text: 'description is Some(own) and established and home != Some(own.home)', reason: 'the cluster is starting, or its home is recorded' },
  /* 8 */ { kind: 'when', file: 'spec/cluster/replication/introductions.mu', line: 97, column: 39, text: 'established and home != Some(own.home)', reason: 'the cluster is starting, or its home is recorded' },
  /* 9 */ { kind: 'when', file: 'spec/cluster/replication/introductions.mu', line: 99, column: 10, text: 'witnessed == {} or not keys(witnessed) meets keys(displaced(mappingOf(configuration().cluster), ownFile(own).names))', reason: 'such a machine has yet to be fenced' },
  /* 10 */ { kind: 'when', file: 'spec/cluster/replication/introductions.mu', line: 105, column: 10, text: 'description is Some(own) and home != Some(own.home)', reason: 'the value is unchanged' },
  /* 11 */ { kind: 'when', file: 'spec/cluster/replication/introductions.mu', line: 105, column: 39, text: 'home != Some(own.home)', reason: 'the value is unchanged' },
  /* 12 */ { kind: 'assign', file: 'spec/cluster/replication/introductions.mu', line: 106, column: 5, text: 'home := Some(own.home)', field: 'home' },
  /* 13 */ { kind: 'when', file: 'spec/cluster/replication/introductions.mu', line: 110, column: 10, text: 'now != keptNames', reason: 'the value is unchanged' },
  /* 14 */ { kind: 'assign', file: 'spec/cluster/replication/introductions.mu', line: 111, column: 5, text: 'keptNames := now', field: 'keptNames' },
  /* 15 */ { kind: 'when', file: 'spec/cluster/replication/introductions.mu', line: 116, column: 10, text: 'description is Some(own)', reason: 'names are taken as given' },
  /* 16 */ { kind: 'assign', file: 'spec/cluster/replication/introductions.mu', line: 146, column: 5, text: 'namings := {}', field: 'namings' },
  /* 17 */ { kind: 'assign', file: 'spec/cluster/replication/introductions.mu', line: 147, column: 5, text: 'folders := {}', field: 'folders' },
  /* 18 */ { kind: 'assign', file: 'spec/cluster/replication/introductions.mu', line: 148, column: 5, text: 'revisions := {}', field: 'revisions' },
  /* 19 */ { kind: 'assign', file: 'spec/cluster/replication/introductions.mu', line: 149, column: 5, text: 'names := {}', field: 'names' },
  /* 20 */ { kind: 'assign', file: 'spec/cluster/replication/introductions.mu', line: 150, column: 5, text: 'presumed := {}', field: 'presumed' },
  /* 21 */ { kind: 'assign', file: 'spec/cluster/replication/introductions.mu', line: 151, column: 5, text: 'outsiders := {}', field: 'outsiders' },
  /* 22 */ { kind: 'assign', file: 'spec/cluster/replication/introductions.mu', line: 152, column: 5, text: 'wantsCib := false', field: 'wantsCib' },
  /* 23 */ { kind: 'when', file: 'spec/cluster/replication/introductions.mu', line: 155, column: 10, text: 'description is Some(own)', reason: 'names are taken as given' },
  /* 24 */ { kind: 'assign', file: 'spec/cluster/replication/introductions.mu', line: 163, column: 5, text: 'namings[member] := naming', field: 'namings' },
  /* 25 */ { kind: 'if', file: 'spec/cluster/replication/introductions.mu', line: 164, column: 8, text: 'member not in folders' },
  /* 26 */ { kind: 'assign', file: 'spec/cluster/replication/introductions.mu', line: 165, column: 7, text: 'folders[member] := folder', field: 'folders' },
  /* 27 */ { kind: 'assign', file: 'spec/cluster/replication/introductions.mu', line: 166, column: 7, text: 'revisions[member] := theirs', field: 'revisions' },
  /* 28 */ { kind: 'when', file: 'spec/cluster/replication/introductions.mu', line: 168, column: 10, text: 'mayAct() and identifies()', reason: 'the CIB cannot change now' },
  /* 29 */ { kind: 'if', file: 'spec/cluster/replication/introductions.mu', line: 170, column: 8, text: 'corrected(configuration(), {}) != configuration()' },
  /* 30 */ { kind: 'if', file: 'spec/cluster/replication/introductions.mu', line: 175, column: 8, text: 'not identifies()' },
  /* 31 */ { kind: 'assign', file: 'spec/cluster/replication/introductions.mu', line: 176, column: 7, text: 'witnessed := witnessed - replicas', field: 'witnessed' },
  /* 32 */ { kind: 'assign', file: 'spec/cluster/replication/introductions.mu', line: 177, column: 7, text: 'wantsCib := (exists _, one in folders: one.holding == LostCib or hasMoved(one)) and forall _, offer in offers: offer.revision.ring.seq == 0', field: 'wantsCib' },
  /* 33 */ { kind: 'if', file: 'spec/cluster/replication/introductions.mu', line: 183, column: 10, text: 'self in rejected' },
  /* 34 */ { kind: 'if', file: 'spec/cluster/replication/introductions.mu', line: 184, column: 10, text: 'rejected != {}' },
  /* 35 */ { kind: 'assign', file: 'spec/cluster/replication/introductions.mu', line: 185, column: 7, text: 'witnessed := withAllKept(allWitnessed(namings))', field: 'witnessed' },
  /* 36 */ { kind: 'assign', file: 'spec/cluster/replication/introductions.mu', line: 187, column: 7, text: 'outsiders := replicas - rightful(folders, { n for n, m in namings where m.established }, listed)', field: 'outsiders' },
  /* 37 */ { kind: 'assign', file: 'spec/cluster/replication/introductions.mu', line: 188, column: 7, text: 'offers := { n: offer with { revision: revisions[n] } for n, offer in offers }', field: 'offers' },
  /* 38 */ { kind: 'assign', file: 'spec/cluster/replication/introductions.mu', line: 189, column: 7, text: 'wantsCib := outsiders == replicas', field: 'wantsCib' },
  /* 39 */ { kind: 'if', file: 'spec/cluster/replication/introductions.mu', line: 191, column: 8, text: 'wantsCib' },
  /* 40 */ { kind: 'if', file: 'spec/cluster/replication/introductions.mu', line: 213, column: 8, text: 'not identifies() or kin == {} or isKnown' },
  /* 41 */ { kind: 'assign', file: 'spec/cluster/replication/introductions.mu', line: 216, column: 5, text: 'presumed := displaced(mappingOf(given.cluster), names) - keys(kin)', field: 'presumed' },
  /* 42 */ { kind: 'if', file: 'spec/cluster/replication/introductions.mu', line: 219, column: 10, text: 'one.fit == AtHome' },
  /* 43 */ { kind: 'assign', file: 'spec/cluster/replication/introductions.mu', line: 220, column: 9, text: 'presumed := presumed - keys(displaced(mappingOf(given.cluster), namings[n].file.names))', field: 'presumed' },
  /* 44 */ { kind: 'if', file: 'spec/cluster/replication/introductions.mu', line: 224, column: 8, text: 'self in presumed' },
  /* 45 */ { kind: 'assign', file: 'spec/cluster/replication/introductions.mu', line: 225, column: 5, text: 'witnessed := witnessed - keys(presumed)', field: 'witnessed' },
  /* 46 */ { kind: 'when', file: 'spec/cluster/replication/introductions.mu', line: 272, column: 10, text: 'identifies()', reason: 'the ring takes the CIB\'s names as given' },
  /* 47 */ { kind: 'assign', file: 'spec/cluster/replication/introductions.mu', line: 273, column: 5, text: 'names := withAllKept(agreedNames(witnessed + presumed, [m.file for _, m in namings], mappingOf(cluster)))', field: 'names' },
  /* 48 */ { kind: 'assign', file: 'spec/cluster/replication/introductions.mu', line: 274, column: 5, text: 'joining := if exists _, m in namings: m.file.dynamic then {} else replicas', field: 'joining' },
  /* 49 */ { kind: 'if', file: 'spec/cluster/replication/introductions.mu', line: 289, column: 8, text: 'now != given' },
  /* 50 */ { kind: 'when', file: 'spec/cluster/replication/introductions.mu', line: 309, column: 10, text: 'now != configuration()', reason: 'the stored CIB is right' },
  /* 51 */ { kind: 'when', file: 'spec/cluster/replication/commits.mu', line: 70, column: 10, text: 'Some(now) != commitState', reason: 'the value is unchanged' },
  /* 52 */ { kind: 'assign', file: 'spec/cluster/replication/commits.mu', line: 71, column: 5, text: 'commitState := Some(now)', field: 'commitState' },
  /* 53 */ { kind: 'assign', file: 'spec/cluster/replication/commits.mu', line: 78, column: 5, text: 'commitOffers := {}', field: 'commitOffers' },
  /* 54 */ { kind: 'assign', file: 'spec/cluster/replication/commits.mu', line: 79, column: 5, text: 'inUse := {}', field: 'inUse' },
  /* 55 */ { kind: 'assign', file: 'spec/cluster/replication/commits.mu', line: 80, column: 5, text: 'hasChosen := false', field: 'hasChosen' },
  /* 56 */ { kind: 'assign', file: 'spec/cluster/replication/commits.mu', line: 81, column: 5, text: 'reportedRevision := None', field: 'reportedRevision' },
  /* 57 */ { kind: 'assign', file: 'spec/cluster/replication/commits.mu', line: 82, column: 5, text: 'storedRevisions := {}', field: 'storedRevisions' },
  /* 58 */ { kind: 'assign', file: 'spec/cluster/replication/commits.mu', line: 83, column: 5, text: 'uncommitted := []', field: 'uncommitted' },
  /* 59 */ { kind: 'assign', file: 'spec/cluster/replication/commits.mu', line: 84, column: 5, text: 'unsavedRevisions := []', field: 'unsavedRevisions' },
  /* 60 */ { kind: 'assign', file: 'spec/cluster/replication/commits.mu', line: 85, column: 5, text: 'unsavedRevocations := []', field: 'unsavedRevocations' },
  /* 61 */ { kind: 'if', file: 'spec/cluster/replication/commits.mu', line: 89, column: 8, text: 'own.revision.epoch > 0 and exists r in configuration().lineage: older(own.committed, r) and r.ring.seq < own.usedOn' },
  /* 62 */ { kind: 'assign', file: 'spec/cluster/replication/commits.mu', line: 117, column: 5, text: 'hasChosen := true', field: 'hasChosen' },
  /* 63 */ { kind: 'if', file: 'spec/cluster/replication/commits.mu', line: 120, column: 8, text: 'holders == []' },
  /* 64 */ { kind: 'if', file: 'spec/cluster/replication/commits.mu', line: 128, column: 12, text: 'older(merged.committed, one.committed)' },
  /* 65 */ { kind: 'if', file: 'spec/cluster/replication/commits.mu', line: 138, column: 8, text: 'hasChosen and authorityOf(hasQuorum, mayIgnore, ringVerdict, ringVerdict.absentHeirs) == MayAct' },
  /* 66 */ { kind: 'when', file: 'spec/cluster/replication/commits.mu', line: 149, column: 10, text: 'awaitsCommit() and reportedRevision != Some(revision())', reason: 'the revision is committed or reported' },
  /* 67 */ { kind: 'when', file: 'spec/cluster/replication/commits.mu', line: 150, column: 10, text: 'writable', reason: 'nothing is committed without quorum' },
  /* 68 */ { kind: 'assign', file: 'spec/cluster/replication/commits.mu', line: 152, column: 5, text: 'reportedRevision := Some(revision())', field: 'reportedRevision' },
  /* 69 */ { kind: 'if', file: 'spec/cluster/replication/commits.mu', line: 156, column: 8, text: 'replicas == { self }' },
  /* 70 */ { kind: 'if', file: 'spec/cluster/replication/commits.mu', line: 167, column: 8, text: 'order is Revise(_) and awaitsCommit()' },
  /* 71 */ { kind: 'assign', file: 'spec/cluster/replication/commits.mu', line: 168, column: 7, text: 'uncommitted := append(uncommitted, Uncommitted(request: request, revision: revision()))', field: 'uncommitted' },
  /* 72 */ { kind: 'if', file: 'spec/cluster/replication/commits.mu', line: 170, column: 15, text: 'order is Revise(_)' },
  /* 73 */ { kind: 'if', file: 'spec/cluster/replication/commits.mu', line: 172, column: 15, text: 'revocationNeedsSave(order)' },
  /* 74 */ { kind: 'assign', file: 'spec/cluster/replication/commits.mu', line: 178, column: 5, text: 'storedRevisions[member] := theirs', field: 'storedRevisions' },
  /* 75 */ { kind: 'when', file: 'spec/cluster/replication/commits.mu', line: 186, column: 10, text: 'last(candidates) is Some(stored) and writable and not older(stored, ownCommitState().committed)', reason: 'too few disks have a new revision' },
  /* 76 */ { kind: 'when', file: 'spec/cluster/replication/commits.mu', line: 186, column: 47, text: 'writable and not older(stored, ownCommitState().committed)', reason: 'too few disks have a new revision' },
  /* 77 */ { kind: 'if', file: 'spec/cluster/replication/commits.mu', line: 190, column: 10, text: 'not older(stored, one.revision)' },
  /* 78 */ { kind: 'assign', file: 'spec/cluster/replication/commits.mu', line: 192, column: 5, text: 'uncommitted := [one for one in uncommitted where older(stored, one.revision)]', field: 'uncommitted' },
  /* 79 */ { kind: 'assign', file: 'spec/cluster/replication/slow-saves.mu', line: 19, column: 5, text: 'unsavedRevisions := append(unsavedRevisions, revision())', field: 'unsavedRevisions' },
  /* 80 */ { kind: 'assign', file: 'spec/cluster/replication/slow-saves.mu', line: 27, column: 5, text: 'unsavedRevocations := append(unsavedRevocations, request)', field: 'unsavedRevocations' },
  /* 81 */ { kind: 'assign', file: 'spec/cluster/replication/slow-saves.mu', line: 46, column: 5, text: 'uncommitted := []', field: 'uncommitted' },
  /* 82 */ { kind: 'assign', file: 'spec/cluster/replication/slow-saves.mu', line: 47, column: 5, text: 'reportedRevision := None', field: 'reportedRevision' },
  /* 83 */ { kind: 'when', file: 'spec/cluster/replication/adoption.mu', line: 37, column: 10, text: 'mayStay', reason: 'a member has to leave first' },
  /* 84 */ { kind: 'if', file: 'spec/cluster/replication/adoption.mu', line: 41, column: 8, text: 'shared < revision().epoch' },
  /* 85 */ { kind: 'if', file: 'spec/cluster/replication/adoption.mu', line: 42, column: 8, text: 'foreign' },
  /* 86 */ { kind: 'if', file: 'spec/cluster/replication/adoption.mu', line: 45, column: 15, text: 'given != before' },
  /* 87 */ { kind: 'if', file: 'spec/cluster/replication/adoption.mu', line: 48, column: 10, text: 'conflict' },
  /* 88 */ { kind: 'assign', file: 'spec/cluster/replication/adoption.mu', line: 54, column: 5, text: 'claims := {}', field: 'claims' },
  /* 89 */ { kind: 'if', file: 'spec/cluster/replication/adoption.mu', line: 56, column: 8, text: 'discarded != []' },
  /* 90 */ { kind: 'assign', file: 'spec/cluster/replication/adoption.mu', line: 59, column: 5, text: 'founders := foundingNodes()', field: 'founders' },
  /* 91 */ { kind: 'if', file: 'spec/cluster/replication/adoption.mu', line: 62, column: 8, text: 'not ringVerdict.hasNewest' },
  /* 92 */ { kind: 'assign', file: 'spec/cluster/replication/adoption.mu', line: 66, column: 44, text: 'discarded := take([loser] + discarded, mostDiscarded)', field: 'discarded' },
  /* 93 */ { kind: 'when', file: 'spec/cluster/replication/claims.mu', line: 48, column: 10, text: 'now != heirs', reason: 'the value is unchanged' },
  /* 94 */ { kind: 'assign', file: 'spec/cluster/replication/claims.mu', line: 49, column: 5, text: 'heirs := now', field: 'heirs' },
  /* 95 */ { kind: 'assign', file: 'spec/cluster/replication/claims.mu', line: 53, column: 5, text: 'lacksState := true', field: 'lacksState' },
  /* 96 */ { kind: 'assign', file: 'spec/cluster/replication/claims.mu', line: 54, column: 5, text: 'isWitness := false', field: 'isWitness' },
  /* 97 */ { kind: 'when', file: 'spec/cluster/replication/claims.mu', line: 59, column: 10, text: 'ringVotes is Some(tally) and (not isWitness or areDispensable(replicas) or overriddenOn != None)', reason: 'it would change no verdict' },
  /* 98 */ { kind: 'when', file: 'spec/cluster/replication/claims.mu', line: 59, column: 40, text: 'not isWitness or areDispensable(replicas) or overriddenOn != None', reason: 'it would change no verdict' },
  /* 99 */ { kind: 'if', file: 'spec/cluster/replication/claims.mu', line: 76, column: 8, text: 'self in strangers' },
  /* 100 */ { kind: 'assign', file: 'spec/cluster/replication/claims.mu', line: 80, column: 9, text: 'claims[n] := Claim(hasState: false, isWitness: false, heirs: {}, tally: theirs)', field: 'claims' },
  /* 101 */ { kind: 'assign', file: 'spec/cluster/replication/claims.mu', line: 90, column: 5, text: 'ringVerdict := verdictOn(partition)', field: 'ringVerdict' },
  /* 102 */ { kind: 'assign', file: 'spec/cluster/replication/claims.mu', line: 91, column: 5, text: 'overriddenOn := if nodes subset replicas then None else last([seq for seq in overrides() by seq])', field: 'overriddenOn' },
  /* 103 */ { kind: 'if', file: 'spec/cluster/replication/claims.mu', line: 93, column: 8, text: 'ringVerdict.hasNewest and (hasQuorum or ignores())' },
  /* 104 */ { kind: 'assign', file: 'spec/cluster/replication/claims.mu', line: 94, column: 7, text: 'lacksState := false', field: 'lacksState' },
  /* 105 */ { kind: 'if', file: 'spec/cluster/replication/claims.mu', line: 96, column: 15, text: 'heirs != {}' },
  /* 106 */ { kind: 'assign', file: 'spec/cluster/replication/claims.mu', line: 105, column: 5, text: 'ringVerdict.absentHeirs := ringVerdict.absentHeirs & awake', field: 'ringVerdict' },
  /* 107 */ { kind: 'if', file: 'spec/cluster/replication/claims.mu', line: 107, column: 8, text: 'writable and staying != {}' },
  /* 108 */ { kind: 'if', file: 'spec/cluster/replication/claims.mu', line: 108, column: 8, text: 'authority() != before' },
  /* 109 */ { kind: 'if', file: 'spec/cluster/replication/claims.mu', line: 110, column: 15, text: 'hasShrunk' },
  /* 110 */ { kind: 'if', file: 'spec/cluster/replication/claims.mu', line: 116, column: 8, text: 'mayAct() != hadIt' },
  /* 111 */ { kind: 'if', file: 'spec/cluster/replication/claims.mu', line: 117, column: 8, text: 'writable' },
  /* 112 */ { kind: 'assign', file: 'spec/cluster/replication/claims.mu', line: 117, column: 19, text: 'lacksState := false', field: 'lacksState' },
  /* 113 */ { kind: 'if', file: 'spec/cluster/replication/claims.mu', line: 118, column: 8, text: 'mayAct() and not isLeaving' },
  /* 114 */ { kind: 'assign', file: 'spec/cluster/replication/claims.mu', line: 118, column: 37, text: 'isWitness := true', field: 'isWitness' },
  /* 115 */ { kind: 'if', file: 'spec/cluster/replication/claims.mu', line: 120, column: 8, text: 'not writable and usesUnfencing(configuration().cluster.cib)' },
  /* 116 */ { kind: 'assign', file: 'spec/cluster/replication/claims.mu', line: 120, column: 70, text: 'isWitness := false', field: 'isWitness' },
  /* 117 */ { kind: 'assign', file: 'spec/cluster/replication/claims.mu', line: 133, column: 5, text: 'lacksState := false', field: 'lacksState' },
  /* 118 */ { kind: 'assign', file: 'spec/cluster/replication/claims.mu', line: 134, column: 5, text: 'overriddenOn := Some(synced.seq)', field: 'overriddenOn' },
  /* 119 */ { kind: 'assign', file: 'spec/cluster/replication/claims.mu', line: 136, column: 5, text: 'ringVerdict.absentHeirs := {}', field: 'ringVerdict' },
  /* 120 */ { kind: 'if', file: 'spec/cluster/replication/claims.mu', line: 137, column: 8, text: 'from == self' },
  /* 121 */ { kind: 'assign', file, line: 210, column: 5, text: 'loaded := [now]', field: 'loaded' },
  /* 122 */ { kind: 'if', file, line: 212, column: 8, text: 'phase == Accepting' },
  /* 123 */ { kind: 'when', file, line: 313, column: 10, text: 'not hasRivals()', reason: 'nothing changes until they are down' },
  /* 124 */ { kind: 'assign', file, line: 315, column: 7, text: 'pending[id].held := false', field: 'pending' },
  /* 125 */ { kind: 'when', file, line: 318, column: 10, text: 'writable', reason: 'nothing changes without quorum' },
  /* 126 */ { kind: 'if', file, line: 320, column: 8, text: 'revision().ring.seq == 0' },
  /* 127 */ { kind: 'if', file, line: 354, column: 8, text: 'order is Revise(_) and hasRivals()' },
  /* 128 */ { kind: 'if', file, line: 355, column: 10, text: 'from == self and id in keys(pending)' },
  /* 129 */ { kind: 'assign', file, line: 355, column: 49, text: 'pending[id].held := true', field: 'pending' },
  /* 130 */ { kind: 'where', file, line: 361, column: 26, text: 'allowed' },
  /* 131 */ { kind: 'where', file, line: 363, column: 38, text: 'not granted' },
  /* 132 */ { kind: 'if', file, line: 364, column: 15, text: 'allowed' },
  /* 133 */ { kind: 'if', file, line: 366, column: 8, text: 'order is Revise(_)' },
  /* 134 */ { kind: 'if', file, line: 367, column: 8, text: 'allowed' },
  /* 135 */ { kind: 'when', file, line: 368, column: 10, text: 'from == self and id in keys(pending)', reason: 'the request is from another node, or was withdrawn' },
  /* 136 */ { kind: 'assign', file, line: 369, column: 5, text: 'pending[id].waiting := Some(replicas)', field: 'pending' },
  /* 137 */ { kind: 'assign', file, line: 370, column: 5, text: 'pending[id].needsDisks := mustBeStored(order)', field: 'pending' },
  /* 138 */ { kind: 'if', file, line: 371, column: 8, text: 'order is Revise(_)' },
  /* 139 */ { kind: 'assign', file, line: 371, column: 29, text: 'pending[id].revision := Some(revision())', field: 'pending' },
  /* 140 */ { kind: 'assign', file, line: 372, column: 5, text: 'pending[id].refused := not accepted', field: 'pending' },
  /* 141 */ { kind: 'if', file, line: 375, column: 8, text: 'not accepted and not pending[id].repeated' },
  /* 142 */ { kind: 'if', file, line: 379, column: 8, text: 'not allowed' },
  /* 143 */ { kind: 'if', file, line: 385, column: 8, text: 'tookEffect(before.edits, origin, edit)' },
  /* 144 */ { kind: 'if', file, line: 390, column: 8, text: 'results == []' },
  /* 145 */ { kind: 'if', file, line: 394, column: 8, text: 'edit.content == Unchanged' },
  /* 146 */ { kind: 'if', file, line: 397, column: 10, text: '2 * size(replicas) > size(ringNodesOf(before.cluster))' },
  /* 147 */ { kind: 'if', file, line: 400, column: 8, text: 'edit.resolves' },
  /* 148 */ { kind: 'when', file, line: 417, column: 10, text: 'revision().ring != synced and revision().epoch > 0', reason: 'the revision is from this ring, or is the initial CIB' },
  /* 149 */ { kind: 'when', file, line: 425, column: 10, text: 'pending[id].waiting != None', reason: 'the input is from an earlier ring' },
  /* 150 */ { kind: 'assign', file, line: 426, column: 5, text: 'pending[id].waiting := Some((pending[id].waiting ?? {}) - { member })', field: 'pending' },
  /* 151 */ { kind: 'if', file, line: 431, column: 8, text: 'one.waiting == Some({}) and (not one.needsDisks or areEnoughDisks(one.storedBy, one.unable))' },
  /* 152 */ { kind: 'if', file, line: 439, column: 8, text: 'decided and not done' },
  /* 153 */ { kind: 'where', file, line: 441, column: 24, text: 'done and made.epoch > 0' },
  /* 154 */ { kind: 'assign', file, line: 447, column: 5, text: 'pending := pending - { id }', field: 'pending' },
  /* 155 */ { kind: 'assign', file, line: 462, column: 5, text: 'discarded := []', field: 'discarded' },
  /* 156 */ { kind: 'assign', file, line: 463, column: 5, text: 'conflicts := {}', field: 'conflicts' },
  /* 157 */ { kind: 'when', file: 'spec/cluster/replication/storage.mu', line: 70, column: 10, text: 'Some(tally) != ringVotes', reason: 'no request depends on it' },
  /* 158 */ { kind: 'assign', file: 'spec/cluster/replication/storage.mu', line: 71, column: 5, text: 'ringVotes := Some(tally)', field: 'ringVotes' },
  /* 159 */ { kind: 'when', file: 'spec/cluster/replication/storage.mu', line: 77, column: 10, text: 'now != diskCondition', reason: 'the value is unchanged' },
  /* 160 */ { kind: 'assign', file: 'spec/cluster/replication/storage.mu', line: 78, column: 5, text: 'diskCondition := now', field: 'diskCondition' },
  /* 161 */ { kind: 'if', file: 'spec/cluster/replication/storage.mu', line: 79, column: 8, text: 'replicas != {}' },
  /* 162 */ { kind: 'if', file: 'spec/cluster/replication/storage.mu', line: 80, column: 8, text: 'not full and phase == Accepting' },
  /* 163 */ { kind: 'when', file: 'spec/cluster/replication/storage.mu', line: 113, column: 10, text: 'request.ring == synced', reason: 'the input is from an earlier ring' },
  /* 164 */ { kind: 'assign', file: 'spec/cluster/replication/introductions.mu', line: 68, column: 33, text: 'home := Some(stored)', field: 'home' },
  /* 165 */ { kind: 'assign', file: 'spec/cluster/replication/introductions.mu', line: 69, column: 30, text: 'keptNames := kept', field: 'keptNames' },
  /* 166 */ { kind: 'assign', file: 'spec/cluster/replication/introductions.mu', line: 71, column: 5, text: 'hasQuorum := quorate', field: 'hasQuorum' },
  /* 167 */ { kind: 'if', file: 'spec/cluster/replication/introductions.mu', line: 76, column: 8, text: 'description == None and home == None and commitState == None and loaded != [] and revision().ring.seq > 0' },
  /* 168 */ { kind: 'assign', file: 'spec/cluster/replication/introductions.mu', line: 79, column: 5, text: 'description := Some(now)', field: 'description' },
  /* 169 */ { kind: 'if', file: 'spec/cluster/replication/introductions.mu', line: 82, column: 8, text: 'self in namings and namings[self].file != ownFile(now)' },
  /* 170 */ { kind: 'if', file: 'spec/cluster/replication/introductions.mu', line: 85, column: 8, text: 'phase == Accepting' },
  /* 171 */ { kind: 'when', file: 'spec/cluster/replication/introductions.mu', line: 86, column: 10, text: 'description != None', reason: 'names are taken as given' },
  /* 172 */ { kind: 'assign', file: 'spec/cluster/replication/introductions.mu', line: 87, column: 5, text: 'presumed := presumed & roster.awake', field: 'presumed' },
  /* 173 */ { kind: 'assign', file: 'spec/cluster/replication/introductions.mu', line: 88, column: 5, text: 'witnessed := witnessed & (roster.active + roster.awake)', field: 'witnessed' },
  /* 174 */ { kind: 'if', file: 'spec/cluster/replication/introductions.mu', line: 89, column: 8, text: 'roster.quorate and roster.started' },
  /* 175 */ { kind: 'assign', file: 'spec/cluster/replication/introductions.mu', line: 90, column: 7, text: 'established := true', field: 'established' },
  /* 176 */ { kind: 'assign', file: 'spec/cluster/replication/introductions.mu', line: 91, column: 7, text: 'witnessed := witnessed + presumed', field: 'witnessed' },
  /* 177 */ { kind: 'when', file: 'spec/cluster/replication/introductions.mu', line: 237, column: 10, text: 'wantsCib and hasQuorum and identifies()', reason: 'the ring has a CIB, or cannot change it' },
  /* 178 */ { kind: 'if', file: 'spec/cluster/replication/commits.mu', line: 64, column: 8, text: 'loaded != [] and commit.revision == revision()' },
  /* 179 */ { kind: 'assign', file: 'spec/cluster/replication/commits.mu', line: 65, column: 7, text: 'commitState := Some(commit with { restored: true })', field: 'commitState' },
  /* 180 */ { kind: 'when', file: 'spec/cluster/replication/slow-saves.mu', line: 32, column: 10, text: 'number == synced.seq and phase == Accepting', reason: 'its ring has ended' },
  /* 181 */ { kind: 'where', file: 'spec/cluster/replication/slow-saves.mu', line: 33, column: 55, text: 'owner == "Leases"' },
  /* 182 */ { kind: 'assign', file: 'spec/cluster/replication/slow-saves.mu', line: 34, column: 7, text: 'unsavedRevocations := drop(unsavedRevocations, 1)', field: 'unsavedRevocations' },
  /* 183 */ { kind: 'where', file: 'spec/cluster/replication/slow-saves.mu', line: 37, column: 51, text: 'owner == "CibStore"' },
  /* 184 */ { kind: 'assign', file: 'spec/cluster/replication/slow-saves.mu', line: 38, column: 7, text: 'unsavedRevisions := drop(unsavedRevisions, 1)', field: 'unsavedRevisions' },
  /* 185 */ { kind: 'if', file: 'spec/cluster/replication/slow-saves.mu', line: 39, column: 10, text: 'stored' },
  /* 186 */ { kind: 'if', file: 'spec/cluster/replication/claims.mu', line: 45, column: 8, text: 'not lacksState and not older(revision(), least)' },
  /* 187 */ { kind: 'when', file: 'spec/cluster/replication/claims.mu', line: 126, column: 10, text: 'ringVotes is Some(tally) and hasChosen and (not ringVerdict.hasNewest or ringVerdict.isContested)', reason: 'the ring waits for no absent node' },
  /* 188 */ { kind: 'when', file: 'spec/cluster/replication/claims.mu', line: 126, column: 39, text: 'hasChosen and (not ringVerdict.hasNewest or ringVerdict.isContested)', reason: 'the ring waits for no absent node' },
  /* 189 */ { kind: 'when', file: 'spec/cluster/replication/claims.mu', line: 128, column: 10, text: 'expected == tally.total or expected > tally.total and expected < min(2 * tally.total, tally.expected)', reason: 'the operator still expects other nodes' },
  /* 190 */ { kind: 'when', file, line: 188, column: 10, text: 'stored is Some(s)', reason: 'no CIB is stored, so the initial one applies' },
  /* 191 */ { kind: 'assign', file, line: 189, column: 5, text: 'loaded := [s.current]', field: 'loaded' },
  /* 192 */ { kind: 'assign', file, line: 190, column: 5, text: 'discarded := s.discarded', field: 'discarded' },
  /* 193 */ { kind: 'when', file, line: 194, column: 10, text: 'loaded == []', reason: 'a stored CIB was loaded' },
  /* 194 */ { kind: 'assign', file, line: 195, column: 5, text: 'lacksState := true', field: 'lacksState' },
  /* 195 */ { kind: 'assign', file, line: 196, column: 5, text: 'loaded := [ Configuration( cluster: cluster, lineage: [Revision(ring: synced, epoch: 0)], standby: {}, defined: {}, imported: None, edits: noEdits ) ]', field: 'loaded' },
  /* 196 */ { kind: 'assign', file, line: 217, column: 21, text: 'become Syncing', field: 'phase' },
  /* 197 */ { kind: 'assign', file, line: 219, column: 5, text: 'become Syncing', field: 'phase' },
  /* 198 */ { kind: 'assign', file, line: 220, column: 5, text: 'synced := ring', field: 'synced' },
  /* 199 */ { kind: 'assign', file, line: 221, column: 5, text: 'replicas := members', field: 'replicas' },
  /* 200 */ { kind: 'assign', file, line: 222, column: 5, text: 'offers := {}', field: 'offers' },
  /* 201 */ { kind: 'assign', file, line: 223, column: 5, text: 'digests := {}', field: 'digests' },
  /* 202 */ { kind: 'assign', file, line: 224, column: 5, text: 'claims := {}', field: 'claims' },
  /* 203 */ { kind: 'assign', file, line: 225, column: 5, text: 'ringVerdict := unchallenged', field: 'ringVerdict' },
  /* 204 */ { kind: 'assign', file, line: 226, column: 5, text: 'conflicts := {}', field: 'conflicts' },
  /* 205 */ { kind: 'assign', file, line: 227, column: 5, text: 'sickDisks := {}', field: 'sickDisks' },
  /* 206 */ { kind: 'if', file, line: 231, column: 10, text: 'isPerishable(p.order)' },
  /* 207 */ { kind: 'assign', file, line: 234, column: 9, text: 'pending[id] := p with { waiting: None, repeated: p.order is Revise(_), held: false, storedBy: {}, unable: {} }', field: 'pending' },
  /* 208 */ { kind: 'when', file, line: 239, column: 10, text: 'ring == synced', reason: 'the input is from an earlier ring' },
  /* 209 */ { kind: 'if', file, line: 240, column: 8, text: 'diskCondition != Healthy' },
  /* 210 */ { kind: 'if', file, line: 241, column: 8, text: 'config.comparesDigests' },
  /* 211 */ { kind: 'where', file, line: 252, column: 37, text: 'ring == synced' },
  /* 212 */ { kind: 'assign', file, line: 252, column: 55, text: 'digests[from] := digest', field: 'digests' },
  /* 213 */ { kind: 'where', file, line: 253, column: 59, text: 'ring == synced' },
  /* 214 */ { kind: 'assign', file, line: 254, column: 9, text: 'offers[from] := Offer(revision: theirs, served: running, protocol: version)', field: 'offers' },
  /* 215 */ { kind: 'when', file, line: 255, column: 14, text: 'replicas subset keys(offers)', reason: 'some members have not offered their revision yet' },
  /* 216 */ { kind: 'assign', file, line: 256, column: 9, text: 'protocol := min([offer.protocol for _, offer in offers])', field: 'protocol' },
  /* 217 */ { kind: 'when', file, line: 257, column: 14, text: 'protocol >= oldestProtocol', reason: 'a member\'s release is too old, as `cluster/versions` reports' },
  /* 218 */ { kind: 'if', file, line: 260, column: 12, text: 'admitted and allHaveIt()' },
  /* 219 */ { kind: 'if', file, line: 262, column: 19, text: 'admitted and self == newest()' },
  /* 220 */ { kind: 'assign', file, line: 265, column: 9, text: 'offers := {}', field: 'offers' },
  /* 221 */ { kind: 'where', file, line: 267, column: 56, text: 'ring == synced and from in naming.file.names' },
  /* 222 */ { kind: 'where', file, line: 273, column: 34, text: 'ring == synced and not wantsCib and protocol >= oldestProtocol' },
  /* 223 */ { kind: 'where', file, line: 277, column: 38, text: 'ring == synced and wantsCib' },
  /* 224 */ { kind: 'assign', file, line: 278, column: 9, text: 'wantsCib := false', field: 'wantsCib' },
  /* 225 */ { kind: 'where', file, line: 282, column: 34, text: 'ring == synced' },
  /* 226 */ { kind: 'assign', file, line: 282, column: 52, text: 'claims[from] := claim', field: 'claims' },
  /* 227 */ { kind: 'where', file, line: 283, column: 34, text: 'ring == synced' },
  /* 228 */ { kind: 'where', file, line: 284, column: 39, text: 'ring == synced' },
  /* 229 */ { kind: 'assign', file, line: 284, column: 57, text: 'commitOffers[from] := theirs', field: 'commitOffers' },
  /* 230 */ { kind: 'where', file, line: 285, column: 36, text: 'ring == synced' },
  /* 231 */ { kind: 'assign', file, line: 285, column: 54, text: 'inUse := inUse + { from }', field: 'inUse' },
  /* 232 */ { kind: 'where', file, line: 286, column: 42, text: 'ring == synced and phase == Accepting' },
  /* 233 */ { kind: 'assign', file, line: 287, column: 36, text: 'conflicts[from] := revisions', field: 'conflicts' },
  /* 234 */ { kind: 'where', file, line: 288, column: 44, text: 'phase == Accepting' },
  /* 235 */ { kind: 'where', file, line: 289, column: 32, text: 'asker == self and id in keys(pending)' },
  /* 236 */ { kind: 'where', file, line: 290, column: 44, text: 'isOwnRequest(ring, asker, id)' },
  /* 237 */ { kind: 'where', file, line: 291, column: 40, text: 'isOwnRequest(ring, asker, id)' },
  /* 238 */ { kind: 'where', file, line: 292, column: 40, text: 'ring == synced' },
  /* 239 */ { kind: 'if', file, line: 301, column: 8, text: 'phase == Syncing' },
  /* 240 */ { kind: 'assign', file, line: 305, column: 5, text: 'become Accepting', field: 'phase' },
  /* 241 */ { kind: 'assign', file, line: 306, column: 5, text: 'writable := quorate or ringVerdict.hasNewest and ignores()', field: 'writable' },
  /* 242 */ { kind: 'if', file, line: 307, column: 8, text: 'writable' },
  /* 243 */ { kind: 'assign', file, line: 307, column: 19, text: 'served := true', field: 'served' },
  /* 244 */ { kind: 'when', file, line: 333, column: 10, text: 'id not in keys(pending)', reason: 'the request is already pending' },
  /* 245 */ { kind: 'if', file, line: 334, column: 8, text: 'order == RequestShutdown' },
  /* 246 */ { kind: 'assign', file, line: 335, column: 7, text: 'isLeaving := true', field: 'isLeaving' },
  /* 247 */ { kind: 'assign', file, line: 336, column: 7, text: 'isWitness := false', field: 'isWitness' },
  /* 248 */ { kind: 'if', file, line: 337, column: 10, text: 'wantsCib' },
  /* 249 */ { kind: 'if', file, line: 339, column: 8, text: 'order is Revise(_) and exists _, p in pending: p.order is Revise(_)' },
  /* 250 */ { kind: 'assign', file, line: 344, column: 5, text: 'pending[id] := Pending(order: order, waiting: None, revision: None)', field: 'pending' },
  /* 251 */ { kind: 'if', file, line: 345, column: 8, text: 'phase == Accepting' },
  /* 252 */ { kind: 'if', file, line: 345, column: 50, text: 'isPerishable(order)' },
  /* 253 */ { kind: 'assign', file, line: 350, column: 21, text: 'pending := pending - { id }', field: 'pending' },
]

const rulesOfReplicator: Rules<ReplicatorConfig, ReplicatorState> = {
  state: [
    { name: 'lacksState', shape: { kind: 'bool' }, durable: true },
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
    { name: 'presumed', shape: { kind: 'map', key: { kind: 'node' }, of: NodeNameShape }, durable: false },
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
    { name: 'hasChosen', shape: { kind: 'bool' }, durable: false },
    { name: 'reportedRevision', shape: { kind: 'option', of: RevisionShape }, durable: false },
    { name: 'storedRevisions', shape: { kind: 'map', key: { kind: 'node' }, of: RevisionShape }, durable: false },
    { name: 'uncommitted', shape: { kind: 'list', of: UncommittedShape }, durable: false },
    { name: 'unsavedRevisions', shape: { kind: 'list', of: RevisionShape }, durable: false },
    { name: 'unsavedRevocations', shape: { kind: 'list', of: RequestKeyShape }, durable: false },
    { name: 'isWitness', shape: { kind: 'bool' }, durable: false },
    { name: 'isLeaving', shape: { kind: 'bool' }, durable: false },
    { name: 'heirs', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'overriddenOn', shape: { kind: 'option', of: { kind: 'int' } }, durable: false },
    { name: 'claims', shape: { kind: 'map', key: { kind: 'node' }, of: ClaimShape }, durable: false },
    { name: 'ringVerdict', shape: RingVerdictShape, durable: false },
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
    | HeirsFound
    | SetExpectedVotes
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
    | SaveHome
    | SaveKeptNames
    | TurnedAway
    | Drain
    | CibWanted
    | StateSetAside
    | NodesCorrected
    | Revised
    | SaveCommitState
    | CheckStored
    | AwaitSave
    | EpochsDropped
    | Superseded
    | Discarded
    | Synchronized
    | HeirsChanged
    | AuthorityChanged
    | RenewRing
    | SaveCib
    | InForce
    | ApplyRequest
    | EditDecided
    | Stale
    | Acknowledged
    | RequestAnswered
    | Reconfigured
    | Loaded
    | ProtocolAgreed,
  messages: never,
}> = {
  kind: 'machine',
  name: 'Replicator',
  module: 'cluster/replication',
  hash: $hashes['cluster/replication.Replicator'],
  imports: '8ab76223caf96d99',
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
    HeirsFoundShape,
    SetExpectedVotesShape,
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
    SaveHomeShape,
    SaveKeptNamesShape,
    TurnedAwayShape,
    DrainShape,
    CibWantedShape,
    StateSetAsideShape,
    NodesCorrectedShape,
    RevisedShape,
    SaveCommitStateShape,
    CheckStoredShape,
    AwaitSaveShape,
    EpochsDroppedShape,
    SupersededShape,
    DiscardedShape,
    SynchronizedShape,
    HeirsChangedShape,
    AuthorityChangedShape,
    RenewRingShape,
    SaveCibShape,
    InForceShape,
    ApplyRequestShape,
    EditDecidedShape,
    StaleShape,
    AcknowledgedShape,
    RequestAnsweredShape,
    ReconfiguredShape,
    LoadedShape,
    ProtocolAgreedShape,
  ],
  sites: sitesOfReplicator,
  rules: rulesOfReplicator,
  configure: (self, given) => configure(settingsOfReplicator, self, given),
  initial: (context, kept) => firstState(rulesOfReplicator, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfReplicator, context, state, input, watch),
  quick: quickStep(rulesOfReplicator, copyOfReplicator, settleOfReplicator),
}
