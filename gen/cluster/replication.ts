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
 * delivery of its own message does not prove that any other node has delivered it. Changes of the configuration need quorum.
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
 * them. (spec/cluster/replication.mu:36)
 */
export type Stored = Rec & { readonly current: Configuration; readonly discarded: List<Configuration> }

/** From the store, at startup. (spec/cluster/replication.mu:40) */
export type CibLoaded = Rec & { readonly kind: 'CibLoaded'; readonly stored: Stored | null }

/** To the store. (spec/cluster/replication.mu:42) */
export type SaveCib = Rec & { readonly kind: 'SaveCib'; readonly stored: Stored }

/**
 * To the runtime, on each new ring: make this losing configuration available to the operator.
 * (spec/cluster/replication.mu:44)
 */
export type Discarded = Rec & { readonly kind: 'Discarded'; readonly configuration: Configuration }

/**
 * Comes before the `RequestAnswered` to an edit whose base is not the cluster's revision. The edit will never take effect.
 * (spec/cluster/replication.mu:47)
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
 * (spec/cluster/replication.mu:69)
 */
export type Pending = Rec & {
  readonly order: Order
  readonly base: number
  readonly waiting: SortedSet<NodeId> | null
  readonly revision: Revision | null
  readonly repeated: boolean
  readonly refused: boolean
}

/** The contents of a member's `RevisionOffer`. (spec/cluster/replication.mu:78) */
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
const Loaded$ = maker<Loaded>('kind', 'cluster')
const Revision$ = maker<Revision>('ring', 'epoch')
const Configuration$ = maker<Configuration>('cluster', 'lineage', 'standby', 'defined', 'imported', 'edits')
const HasDigest$ = maker<CibWord>('kind', 'ring', 'digest')
const Announce$ = maker<Announce>('kind', 'word')
const Offers$ = maker<CibWord>('kind', 'ring', 'revision', 'served', 'protocol')
const Offer$ = maker<Offer>('revision', 'served', 'protocol')
const Hands$ = maker<CibWord>('kind', 'ring', 'configuration')
const Asked$ = maker<CibWord>('kind', 'id', 'order', 'base')
const InForce$ = maker<InForce>('kind', 'ring', 'revision')
const Answer$ = maker<Answer>('kind', 'id', 'done')
const Pending$ = maker<Pending>('order', 'base', 'waiting', 'revision', 'repeated', 'refused')
const Seating$ = maker<Seating>('nodes', 'hosts')
const Stored$ = maker<Stored>('current', 'discarded')
const SaveCib$ = maker<SaveCib>('kind', 'stored')
const Superseded$ = maker<Superseded>('kind', 'old', 'new', 'preserved')
const Discarded$ = maker<Discarded>('kind', 'configuration')
const KeepsAside$ = maker<CibWord>('kind', 'revisions')
const Synchronized$ = maker<Synchronized>('kind', 'cluster', 'changed')
const Obey$ = maker<Obey>('kind', 'order', 'from')
const Applied$ = maker<CibWord>('kind', 'asker', 'id')
const Unchanged$ = maker<Content>('kind')
const Revised$ = maker<Revised>('kind', 'revision', 'parent')
const Stale$ = maker<Stale>('kind', 'id')
const Acknowledged$ = maker<Acknowledged>('kind', 'revision')
const Reconfigured$ = maker<Reconfigured>('kind', 'cluster', 'changed')

export const mostDiscarded: number = 8

/**
 * Applies a `Delta`. The list is empty if the delta was made from a different CIB.
 * (spec/cluster/replication.mu:50)
 */
export function patched(cluster: Cluster, source: string, compiled: string): List<Cluster> {
  return external('cluster/replication.patched', cluster, source, compiled)
}

/** spec/cluster/replication.mu:51 */
export function digestOf(source: string): string {
  return external('cluster/replication.digestOf', source)
}

/** The CIB with the standby settings from `SetStandby` applied. (spec/cluster/replication.mu:81) */
export function effective(configuration2: Configuration): Cluster {
  let cluster: Cluster = configuration2.cluster
  for (const [n, on] of pairs(keepKeys(configuration2.standby, keysOf(cluster.hosts)))) {
    const h = valueAt(cluster.hosts, n, '84:13')
    cluster = alter(cluster, {
      cib: alter(cluster.cib, {
        nodes: replaceAt(
          cluster.cib.nodes,
          h,
          alter(itemAt(cluster.cib.nodes, h, '85:5'), {
            permanent: concat(
              List.of<Block>(
                Block$({
                  rule: Known$({ kind: 'Known', holds: true }),
                  values: mapOf<string, Value>([['standby', booleanValue(on)]]),
                }),
              ),
              itemAt(cluster.cib.nodes, h, '86:84').permanent,
            ),
          }),
          '85:5',
        ),
      }),
    })
  }
  return cluster
}

/** The nodes that the CIB itself puts in standby. (spec/cluster/replication.mu:92) */
export function standbyIn(cluster: Cluster): SortedSet<NodeId> {
  return setOf<NodeId>(
    pairs(cluster.hosts).filter(
      ([n, h]) => boolValue(merged(itemAt(cluster.cib.nodes, h, '96:28').permanent, emptyContext), 'standby', false)
    ).map(([n, h]) => n),
  )
}

/** The resources whose parameters differ between two configurations. (spec/cluster/replication.mu:100) */
export function redefined(before2: Configuration, after: Configuration): SortedSet<string> {
  return only(
    union(keysOf(before2.defined), keysOf(after.defined)),
    name2 => !same(get(before2.defined, name2), get(after.defined, name2)),
  )
}

/** The CIB after an edit, or an empty list if the edit does not apply. (spec/cluster/replication.mu:108) */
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
 * (spec/cluster/replication.mu:115)
 */
export function isPerishable(order: Order): boolean {
  return order.kind === 'LeaseTicket' || order.kind === 'ConfirmFenced' || order.kind === 'Fence'
}

/** spec/cluster/replication.mu:118 */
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

/** spec/cluster/replication.mu:58 */
function onStart(x: CibStoreWork): void {
  const { state } = x
  x.emit(CibLoaded$({ kind: 'CibLoaded', stored: state.stored }))
}

/** spec/cluster/replication.mu:59 */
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
  /* 0 */ { kind: 'assign', file, line: 59, column: 29, text: 'stored := Some(now)', field: 'stored' },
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
 * (spec/cluster/replication.mu:54)
 */
export const CibStore: Machine<CibStoreConfig, CibStoreState, { hears: SaveCib, emits: CibLoaded, messages: never }> = {
  kind: 'machine',
  name: 'CibStore',
  module: 'cluster/replication',
  hash: 'c1c11ddd32cf4493b616c3927fdd15c5fe18f54597a43b12f0355561a2261229',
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
    .with('CibLoaded', () => (x, { body }) => onCibLoaded(x, body as CibLoaded))
    .with('FirstCib', () => (x, { body }) => onFirstCib(x, body as FirstCib))
    .with('Transitional', () => x => onTransitional(x))
    .with('Regular', () => (x, { body }) => onRegular(x, body as Regular))
    .with('SyncDone', () => (x, { body }) => onSyncDone(x, body as SyncDone))
    .with('Announced', () => onlyFor(
      'word',
      ['HasDigest', 'Offers', 'Hands', 'KeepsAside', 'Asked', 'Applied'],
      'the message is for another machine, or from an earlier ring',
      (x, { body }) => onAnnounced(x, body as Announced),
    ))
    .with('Serving', () => (x, { body }) => onServing(x, body as Serving))
    .with('Ask', () => (x, { body }) => onAsk(x, body as Ask))
    .with('Withdraw', () => (x, { body }) => onWithdraw(x, body as Withdraw))
    .with('Amend', () => (x, { body }) => onAmend(x, body as Amend))
    .otherwise(() => ignoring('not handled here'))
}

/** spec/cluster/replication.mu:160 */
function onCibLoaded(x: ReplicatorWork, { stored }: CibLoaded): void {
  const { state } = x
  if (!x.asked(34, stored !== null)) return x.refuse(34) // no CIB is stored, so the initial one applies
  if (stored !== null) {
    state.loaded = x.wrote(35, List.of<Configuration>(stored.current))
    state.discarded = x.wrote(36, stored.discarded)
    x.emit(Loaded$({ kind: 'Loaded', cluster: effective(stored.current) }))
  } else {}
}

/** spec/cluster/replication.mu:166 */
function onFirstCib(x: ReplicatorWork, { cluster }: FirstCib): void {
  const { state } = x
  if (!x.asked(37, size(state.loaded) === 0)) return x.refuse(37) // a stored CIB was loaded
  state.loaded = x.wrote(
    38,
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

/** spec/cluster/replication.mu:188 */
function onTransitional(x: ReplicatorWork): void {
  x.become(39, 'Syncing')
}

/** spec/cluster/replication.mu:189 */
function onRegular(x: ReplicatorWork, { ring, members }: Regular): void {
  const { state } = x
  x.become(40, 'Syncing')
  state.synced = x.wrote(41, ring)
  state.replicas = x.wrote(42, members)
  state.offers = x.wrote(43, emptyMap<NodeId, Offer>())
  state.digests = x.wrote(44, emptyMap<NodeId, string>())
  state.conflicts = x.wrote(45, emptyMap<NodeId, List<Revision>>())
  for (const [id, p] of pairs(state.pending)) {
    if (x.asked(46, isPerishable(p.order))) {
      answer(x, id, false)
    } else {
      state.pending = x.wrote(
        47,
        put(state.pending, id, alter(p, { waiting: null, repeated: p.order.kind === 'Revise' })),
      )
    }
  }
}

/** spec/cluster/replication.mu:204 */
function onSyncDone(x: ReplicatorWork, { ring }: SyncDone): void {
  const { config, state } = x
  if (!x.asked(48, same(ring, state.synced))) return x.refuse(48) // the input is from an earlier ring
  if (x.asked(49, config.comparesDigests)) {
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

/** spec/cluster/replication.mu:212 */
function onAnnounced(x: ReplicatorWork, { word: msg, from: from2 }: Announced): void {
  const { self, state } = x
  matched: {
    if (msg.kind === 'HasDigest') {
      const { ring, digest } = msg
      if (x.asked(50, same(ring, state.synced))) {
        state.digests = x.wrote(51, put(state.digests, from2, digest))
        break matched
      }
    }
    if (msg.kind === 'Offers') {
      const { ring: ring2, revision: theirs, served: running, protocol: version } = msg
      if (x.asked(52, same(ring2, state.synced))) {
        state.offers = x.wrote(
          53,
          put(state.offers, from2, Offer$({ revision: theirs, served: running, protocol: version })),
        )
        // some members have not offered their revision yet
        if (!x.asked(54, subset(state.replicas, keysOf(state.offers)))) return x.refuse(54)
        state.protocol = x.wrote(55, min(new List<number>(state.offers.values.map(offer => offer.protocol)), '218:21'))
        if (x.asked(56, allHaveIt(x))) {
          adopt(x, configuration(x))
        } else if (x.asked(57, self === newest(x))) {
          x.emit(Announce$({
            kind: 'Announce',
            word: Hands$({ kind: 'Hands', ring: ring2, configuration: configuration(x) }),
          }))
        }
        state.offers = x.wrote(58, emptyMap<NodeId, Offer>())
        break matched
      }
    }
    if (msg.kind === 'Hands') {
      const { ring: ring3, configuration: given2 } = msg
      if (x.asked(59, same(ring3, state.synced))) {
        adopt(x, given2)
        break matched
      }
    }
    if (msg.kind === 'KeepsAside') {
      const { revisions } = msg
      state.conflicts = x.wrote(60, put(state.conflicts, from2, revisions))
      break matched
    }
    if (msg.kind === 'Asked') {
      const { id, order, base } = msg
      if (x.asked(61, state.phase === 'Accepting')) {
        apply(x, id, order, base, from2)
        break matched
      }
    }
    if (msg.kind === 'Applied') {
      const { asker, id: id2 } = msg
      if (x.asked(62, asker === self && has(keysOf(state.pending), id2))) {
        confirm(x, id2, from2)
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
 * (spec/cluster/replication.mu:270)
 */
function onServing(x: ReplicatorWork, { quorate }: Serving): void {
  const { state } = x
  if (x.asked(63, state.phase === 'Syncing')) {
    for (const [id, p] of pairs(state.pending)) {
      x.emit(Announce$({ kind: 'Announce', word: Asked$({ kind: 'Asked', id, order: p.order, base: p.base }) }))
    }
  }
  x.become(64, 'Accepting')
  state.writable = x.wrote(65, quorate)
  if (!x.asked(66, quorate)) return x.refuse(66) // nothing changes without quorum
  state.served = x.wrote(67, true)
  if (x.asked(68, revision(x).ring.seq === 0)) {
    store(x, alter(configuration(x), { lineage: List.of<Revision>(Revision$({ ring: state.synced, epoch: 0 })) }))
  }
  x.emit(InForce$({ kind: 'InForce', ring: state.synced, revision: revision(x) }))
}

/** spec/cluster/replication.mu:289 */
function onAsk(x: ReplicatorWork, { id, order }: Ask): void {
  const { state } = x
  if (!x.asked(69, !has(keysOf(state.pending), id))) return x.refuse(69) // the request is already pending
  if (x.asked(70, order.kind === 'Revise' && state.pending.values.some(p => p.order.kind === 'Revise'))) {
    x.emit(Answer$({ kind: 'Answer', id, done: false }))
    return
  }
  state.pending = x.wrote(
    71,
    put(
      state.pending,
      id,
      Pending$({ order, base: revision(x).epoch, waiting: null, revision: null, repeated: false, refused: false }),
    ),
  )
  if (x.asked(72, state.phase === 'Accepting')) {
    x.emit(Announce$({ kind: 'Announce', word: Asked$({ kind: 'Asked', id, order, base: revision(x).epoch }) }))
  } else if (x.asked(73, isPerishable(order))) {
    answer(x, id, false)
  }
}

/** spec/cluster/replication.mu:303 */
function onWithdraw(x: ReplicatorWork, { id }: Withdraw): void {
  const { state } = x
  state.pending = x.wrote(74, dropKeys(state.pending, setOf<number>([id])))
}

/** Adds and removes nodes, as `cluster/nodelist` has decided. (spec/cluster/replication.mu:429) */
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

/** Makes a configuration current, and writes it to disk. (spec/cluster/replication.mu:181) */
function store(x: ReplicatorWork, now: Configuration): void {
  const { state } = x
  state.loaded = x.wrote(0, List.of<Configuration>(now))
  x.emit(SaveCib$({ kind: 'SaveCib', stored: Stored$({ current: now, discarded: state.discarded }) }))
}

/**
 * Installs the configuration that the ring has chosen, and preserves the local one if it conflicts. A configuration is *imported* if it
 * was stored by an earlier release that kept no lineage. Two of these cannot be compared, and do not count as a conflict.
 * (spec/cluster/replication.mu:253)
 */
function adopt(x: ReplicatorWork, given2: Configuration): void {
  const { state } = x
  const before2 = configuration(x)
  if (x.asked(1, !same(given2, before2))) {
    const untraced = same(before2.imported, revision(x)) && given2.imported !== null
    const conflict = !untraced && !descends(given2.lineage, revision(x))
    if (x.asked(2, conflict)) {
      state.discarded = x.wrote(3, take(concat(List.of<Configuration>(before2), state.discarded), mostDiscarded))
    }
    x.emit(Superseded$({
      kind: 'Superseded',
      old: revision(x),
      new: itemAt(given2.lineage, 0, '259:45'),
      preserved: includes(state.discarded, before2),
    }))
    store(x, given2)
  }
  for (const one of state.discarded.items) {
    x.emit(Discarded$({ kind: 'Discarded', configuration: one }))
  }
  if (x.asked(4, size(state.discarded) !== 0)) {
    x.emit(Announce$({
      kind: 'Announce',
      word: KeepsAside$({
        kind: 'KeepsAside',
        revisions: new List<Revision>(state.discarded.items.map(d => itemAt(d.lineage, 0, '264:53'))),
      }),
    }))
  }
  x.emit(Synchronized$({ kind: 'Synchronized', cluster: effective(given2), changed: redefined(before2, given2) }))
}

/**
 * Applies a delivered request on every member. The sender then waits for all members' confirmations.
 * (spec/cluster/replication.mu:306)
 */
function apply(x: ReplicatorWork, id: number, order: Order, base: number, from2: NodeId): void {
  const { self, state } = x
  const allowed = state.writable || !needsQuorum(order)
  const before2 = revision(x)
  let accepted: boolean = true as boolean
  matched: {
    if (order.kind === 'Revise') {
      const { edit } = order
      if (x.asked(5, allowed)) {
        accepted = applyEdit(x, edit, from2)
        break matched
      }
    }
    if (order.kind === 'Configure') {
      const { cluster, changed } = order
      if (x.asked(6, allowed)) {
        replace(x, cluster, changed, base)
        break matched
      }
    }
    if (order.kind === 'SetStandby') {
      const { node, on } = order
      if (x.asked(7, allowed)) {
        revise(
          x,
          alter(configuration(x), { standby: merge(configuration(x).standby, mapOf<NodeId, boolean>([[node, on]])) }),
        )
        break matched
      }
    }
    if (order.kind === 'SetTicket') {
      const { granted } = order
      if (x.asked(8, !granted)) {
        x.emit(Obey$({ kind: 'Obey', order, from: from2 }))
        break matched
      }
    }
    {
      if (x.asked(9, allowed)) {
        x.emit(Obey$({ kind: 'Obey', order, from: from2 }))
      }
      break matched
    }
  }
  if (x.asked(10, allowed)) {
    x.emit(Announce$({ kind: 'Announce', word: Applied$({ kind: 'Applied', asker: from2, id }) }))
  }
  // the request is from another node, or was withdrawn
  if (!x.asked(11, from2 === self && has(keysOf(state.pending), id))) return
  state.pending = x.wrote(
    12,
    put(state.pending, id, alter(valueAt(state.pending, id, '322:5'), { waiting: state.replicas })),
  )
  if (x.asked(13, !same(revision(x), before2))) {
    state.pending = x.wrote(
      14,
      put(state.pending, id, alter(valueAt(state.pending, id, '323:31'), { revision: revision(x) })),
    )
  }
  if (x.asked(15, order.kind === 'Revise')) {
    state.pending = x.wrote(
      16,
      put(state.pending, id, alter(valueAt(state.pending, id, '324:29'), { revision: revision(x) })),
    )
  }
  state.pending = x.wrote(
    17,
    put(state.pending, id, alter(valueAt(state.pending, id, '325:5'), { refused: !accepted })),
  )
  if (x.asked(18, !accepted && !valueAt(state.pending, id, '328:29').repeated)) {
    answer(x, id, true)
    return
  }
  if (x.asked(19, !allowed)) {
    answer(x, id, false)
  }
}

/**
 * Applies an edit unless it has been applied already or its base is stale. Returns whether the configuration now includes it.
 * (spec/cluster/replication.mu:336)
 */
function applyEdit(x: ReplicatorWork, edit: Edit, origin: NodeId): boolean {
  const { state } = x
  const before2 = configuration(x)
  if (x.asked(20, tookEffect(before2.edits, origin, edit))) {
    confirmEpoch(x)
    return true
  }
  const results = isCurrent(x, edit.base) ? edited(before2.cluster, edit) : List.of<Cluster>()
  if (x.asked(21, size(results) === 0)) {
    confirmEpoch(x)
    return false
  }
  if (x.asked(22, same(edit.content, Unchanged$({ kind: 'Unchanged' })))) {
    if (x.asked(23, 2 * size(state.replicas) > size(ringNodesOf(before2.cluster)))) {
      confirmEpoch(x)
    }
    return true
  }
  if (x.asked(24, edit.resolves)) {
    forgetConflicts(x)
  }
  revise(
    x,
    alter(redefining(x, itemAt(results, 0, '356:9'), edit.changed), {
      standby: emptyMap<NodeId, boolean>(),
      edits: withEditLogged(before2.edits, origin, edit, next(x).epoch),
    }),
  )
  return true
}

/**
 * Stores the current epoch again as a revision of this ring. An answer may rely only on such a revision, just as Raft commits only
 * entries of the current term. A revision of an earlier ring could still lose to an unacknowledged change that an absent node
 * stored on a ring between that one and this one. (spec/cluster/replication.mu:369)
 */
function confirmEpoch(x: ReplicatorWork): void {
  const { state } = x
  // the revision is from this ring, or is the initial CIB
  if (!x.asked(25, !same(revision(x).ring, state.synced) && revision(x).epoch > 0)) return
  const confirmed = alter(revision(x), { ring: state.synced })
  x.emit(Revised$({ kind: 'Revised', revision: confirmed, parent: revision(x) }))
  store(x, alter(configuration(x), { lineage: extended(configuration(x).lineage, confirmed) }))
}

/** Counts a member's `Applied`, and answers the request after the last one. (spec/cluster/replication.mu:377) */
function confirm(x: ReplicatorWork, id: number, member: NodeId): void {
  const { state } = x
  // the input is from an earlier ring
  if (!x.asked(26, valueAt(state.pending, id, '378:10').waiting !== null)) return
  const waiting = without(valueAt(state.pending, id, '379:20').waiting ?? emptySet<NodeId>(), setOf<NodeId>([member]))
  state.pending = x.wrote(27, put(state.pending, id, alter(valueAt(state.pending, id, '380:5'), { waiting })))
  if (x.asked(28, size(waiting) === 0)) {
    answer(x, id, true)
  }
}

/**
 * Answers a request. `decided`: its outcome is final, whether it succeeded or was refused as stale.
 * (spec/cluster/replication.mu:385)
 */
function answer(x: ReplicatorWork, id: number, decided: boolean): void {
  const { state } = x
  const done2 = decided && !valueAt(state.pending, id, '386:32').refused
  if (x.asked(29, decided && !done2)) {
    x.emit(Stale$({ kind: 'Stale', id }))
  }
  const made = valueAt(state.pending, id, '388:11').revision
  matched: {
    if (made !== null) {
      if (x.asked(30, done2 && made.epoch > 0)) {
        x.emit(Acknowledged$({ kind: 'Acknowledged', revision: made }))
        break matched
      }
    }
    {
      // it acknowledges no change
      break matched
    }
  }
  state.pending = x.wrote(31, dropKeys(state.pending, setOf<number>([id])))
  x.emit(Answer$({ kind: 'Answer', id, done: done2 }))
}

/**
 * Applies `Configure`. `changed` was computed against epoch `base`, so resources that other requests have redefined since then count
 * as changed too. A node's `SetStandby` setting is kept unless the old or the new CIB puts the node in standby.
 * (spec/cluster/replication.mu:400)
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

/** spec/cluster/replication.mu:423 */
function forgetConflicts(x: ReplicatorWork): void {
  const { state } = x
  state.discarded = x.wrote(32, List.of<Configuration>())
  state.conflicts = x.wrote(33, emptyMap<NodeId, List<Revision>>())
}

/**
 * Stores a configuration as the next revision, and passes it to the controller.
 * (spec/cluster/replication.mu:441)
 */
function revise(x: ReplicatorWork, now: Configuration): void {
  const changed = redefined(configuration(x), now)
  x.emit(Revised$({ kind: 'Revised', revision: next(x), parent: revision(x) }))
  store(x, alter(now, { lineage: extended(now.lineage, next(x)) }))
  x.emit(Reconfigured$({ kind: 'Reconfigured', cluster: effective(now), changed }))
}

/** spec/cluster/replication.mu:157 */
function configuration({ state }: ReplicatorReading): Configuration {
  return itemAt(state.loaded, 0, '157:39')
}

/** spec/cluster/replication.mu:158 */
function revision({ state }: ReplicatorReading): Revision {
  return itemAt(itemAt(state.loaded, 0, '158:29').lineage, 0, '158:29')
}

/** spec/cluster/replication.mu:234 */
function allHaveIt({ self, state }: ReplicatorReading): boolean {
  return pairs(state.offers).every(
    ([n, offer]) => same(offer.revision, valueAt(state.offers, self, '235:50').revision) &&
      get(state.digests, n) === get(state.digests, self)
  )
}

/**
 * The member with the newest revision. In a tie, a member that has `served` wins: after a split, that is the side that was not
 * fenced. (spec/cluster/replication.mu:239)
 */
function newest({ state }: ReplicatorReading): NodeId {
  let best: NodeId = min(state.replicas, '240:16')
  for (const [n, offer] of pairs(state.offers)) {
    const other = valueAt(state.offers, best, '242:19')
    if (older(other.revision, offer.revision) ||
      !older(offer.revision, other.revision) && offer.served && !other.served) {
      best = n
    }
  }
  return best
}

/**
 * Whether `base` is the current revision, possibly from before a later ring confirmed its epoch.
 * (spec/cluster/replication.mu:364)
 */
function isCurrent(x: ReplicatorReading, base: Revision): boolean {
  return base.epoch === revision(x).epoch && includes(configuration(x).lineage, base)
}

/** spec/cluster/replication.mu:396 */
function next(x: ReplicatorReading): Revision {
  const { state } = x
  return Revision$({ ring: state.synced, epoch: int(revision(x).epoch + 1, '396:55') })
}

/**
 * The configuration with a new CIB, in which the `changed` resources are marked as redefined by the next revision.
 * (spec/cluster/replication.mu:416)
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
    { name: 'protocol', shape: { kind: 'int' }, optional: true },
  ],
  defaults: {
    comparesDigests: () => false,
    protocol: () => protocolVersion,
  },
  requires: [],
}

const sitesOfReplicator: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 182, column: 5, text: 'loaded := [now]', field: 'loaded' },
  /* 1 */ { kind: 'if', file, line: 255, column: 8, text: 'given != before' },
  /* 2 */ { kind: 'if', file, line: 258, column: 10, text: 'conflict' },
  /* 3 */ { kind: 'assign', file, line: 258, column: 21, text: 'discarded := take([before] + discarded, mostDiscarded)', field: 'discarded' },
  /* 4 */ { kind: 'if', file, line: 263, column: 8, text: 'discarded != []' },
  /* 5 */ { kind: 'where', file, line: 311, column: 26, text: 'allowed' },
  /* 6 */ { kind: 'where', file, line: 312, column: 41, text: 'allowed' },
  /* 7 */ { kind: 'where', file, line: 313, column: 34, text: 'allowed' },
  /* 8 */ { kind: 'where', file, line: 317, column: 38, text: 'not granted' },
  /* 9 */ { kind: 'if', file, line: 318, column: 15, text: 'allowed' },
  /* 10 */ { kind: 'if', file, line: 320, column: 8, text: 'allowed' },
  /* 11 */ { kind: 'when', file, line: 321, column: 10, text: 'from == self and id in keys(pending)', reason: 'the request is from another node, or was withdrawn' },
  /* 12 */ { kind: 'assign', file, line: 322, column: 5, text: 'pending[id].waiting := Some(replicas)', field: 'pending' },
  /* 13 */ { kind: 'if', file, line: 323, column: 8, text: 'revision() != before' },
  /* 14 */ { kind: 'assign', file, line: 323, column: 31, text: 'pending[id].revision := Some(revision())', field: 'pending' },
  /* 15 */ { kind: 'if', file, line: 324, column: 8, text: 'order is Revise(_)' },
  /* 16 */ { kind: 'assign', file, line: 324, column: 29, text: 'pending[id].revision := Some(revision())', field: 'pending' },
  /* 17 */ { kind: 'assign', file, line: 325, column: 5, text: 'pending[id].refused := not accepted', field: 'pending' },
  /* 18 */ { kind: 'if', file, line: 328, column: 8, text: 'not accepted and not pending[id].repeated' },
  /* 19 */ { kind: 'if', file, line: 332, column: 8, text: 'not allowed' },
  /* 20 */ { kind: 'if', file, line: 338, column: 8, text: 'tookEffect(before.edits, origin, edit)' },
  /* 21 */ { kind: 'if', file, line: 343, column: 8, text: 'results == []' },
  /* 22 */ { kind: 'if', file, line: 347, column: 8, text: 'edit.content == Unchanged' },
  /* 23 */ { kind: 'if', file, line: 350, column: 10, text: '2 * size(replicas) > size(ringNodesOf(before.cluster))' },
  /* 24 */ { kind: 'if', file, line: 353, column: 8, text: 'edit.resolves' },
  /* 25 */ { kind: 'when', file, line: 370, column: 10, text: 'revision().ring != synced and revision().epoch > 0', reason: 'the revision is from this ring, or is the initial CIB' },
  /* 26 */ { kind: 'when', file, line: 378, column: 10, text: 'pending[id].waiting != None', reason: 'the input is from an earlier ring' },
  /* 27 */ { kind: 'assign', file, line: 380, column: 5, text: 'pending[id].waiting := Some(waiting)', field: 'pending' },
  /* 28 */ { kind: 'if', file, line: 381, column: 8, text: 'waiting == {}' },
  /* 29 */ { kind: 'if', file, line: 387, column: 8, text: 'decided and not done' },
  /* 30 */ { kind: 'where', file, line: 389, column: 24, text: 'done and made.epoch > 0' },
  /* 31 */ { kind: 'assign', file, line: 392, column: 5, text: 'pending := pending - { id }', field: 'pending' },
  /* 32 */ { kind: 'assign', file, line: 424, column: 5, text: 'discarded := []', field: 'discarded' },
  /* 33 */ { kind: 'assign', file, line: 425, column: 5, text: 'conflicts := {}', field: 'conflicts' },
  /* 34 */ { kind: 'when', file, line: 161, column: 10, text: 'stored is Some(s)', reason: 'no CIB is stored, so the initial one applies' },
  /* 35 */ { kind: 'assign', file, line: 162, column: 5, text: 'loaded := [s.current]', field: 'loaded' },
  /* 36 */ { kind: 'assign', file, line: 163, column: 5, text: 'discarded := s.discarded', field: 'discarded' },
  /* 37 */ { kind: 'when', file, line: 167, column: 10, text: 'loaded == []', reason: 'a stored CIB was loaded' },
  /* 38 */ { kind: 'assign', file, line: 168, column: 5, text: 'loaded := [ Configuration( cluster: cluster, lineage: [Revision(ring: synced, epoch: 0)], standby: {}, defined: {}, imported: None, edits: noEdits ) ]', field: 'loaded' },
  /* 39 */ { kind: 'assign', file, line: 188, column: 21, text: 'become Syncing', field: 'phase' },
  /* 40 */ { kind: 'assign', file, line: 190, column: 5, text: 'become Syncing', field: 'phase' },
  /* 41 */ { kind: 'assign', file, line: 191, column: 5, text: 'synced := ring', field: 'synced' },
  /* 42 */ { kind: 'assign', file, line: 192, column: 5, text: 'replicas := members', field: 'replicas' },
  /* 43 */ { kind: 'assign', file, line: 193, column: 5, text: 'offers := {}', field: 'offers' },
  /* 44 */ { kind: 'assign', file, line: 194, column: 5, text: 'digests := {}', field: 'digests' },
  /* 45 */ { kind: 'assign', file, line: 195, column: 5, text: 'conflicts := {}', field: 'conflicts' },
  /* 46 */ { kind: 'if', file, line: 197, column: 10, text: 'isPerishable(p.order)' },
  /* 47 */ { kind: 'assign', file, line: 200, column: 9, text: 'pending[id] := p with { waiting: None, repeated: p.order is Revise(_) }', field: 'pending' },
  /* 48 */ { kind: 'when', file, line: 205, column: 10, text: 'ring == synced', reason: 'the input is from an earlier ring' },
  /* 49 */ { kind: 'if', file, line: 206, column: 8, text: 'config.comparesDigests' },
  /* 50 */ { kind: 'where', file, line: 214, column: 37, text: 'ring == synced' },
  /* 51 */ { kind: 'assign', file, line: 214, column: 55, text: 'digests[from] := digest', field: 'digests' },
  /* 52 */ { kind: 'where', file, line: 215, column: 59, text: 'ring == synced' },
  /* 53 */ { kind: 'assign', file, line: 216, column: 9, text: 'offers[from] := Offer(revision: theirs, served: running, protocol: version)', field: 'offers' },
  /* 54 */ { kind: 'when', file, line: 217, column: 14, text: 'replicas subset keys(offers)', reason: 'some members have not offered their revision yet' },
  /* 55 */ { kind: 'assign', file, line: 218, column: 9, text: 'protocol := min([offer.protocol for _, offer in offers])', field: 'protocol' },
  /* 56 */ { kind: 'if', file, line: 219, column: 12, text: 'allHaveIt()' },
  /* 57 */ { kind: 'if', file, line: 221, column: 19, text: 'self == newest()' },
  /* 58 */ { kind: 'assign', file, line: 224, column: 9, text: 'offers := {}', field: 'offers' },
  /* 59 */ { kind: 'where', file, line: 226, column: 34, text: 'ring == synced' },
  /* 60 */ { kind: 'assign', file, line: 227, column: 36, text: 'conflicts[from] := revisions', field: 'conflicts' },
  /* 61 */ { kind: 'where', file, line: 228, column: 47, text: 'phase == Accepting' },
  /* 62 */ { kind: 'where', file, line: 229, column: 32, text: 'asker == self and id in keys(pending)' },
  /* 63 */ { kind: 'if', file, line: 271, column: 8, text: 'phase == Syncing' },
  /* 64 */ { kind: 'assign', file, line: 276, column: 5, text: 'become Accepting', field: 'phase' },
  /* 65 */ { kind: 'assign', file, line: 277, column: 5, text: 'writable := quorate', field: 'writable' },
  /* 66 */ { kind: 'when', file, line: 278, column: 10, text: 'quorate', reason: 'nothing changes without quorum' },
  /* 67 */ { kind: 'assign', file, line: 279, column: 5, text: 'served := true', field: 'served' },
  /* 68 */ { kind: 'if', file, line: 281, column: 8, text: 'revision().ring.seq == 0' },
  /* 69 */ { kind: 'when', file, line: 290, column: 10, text: 'id not in keys(pending)', reason: 'the request is already pending' },
  /* 70 */ { kind: 'if', file, line: 291, column: 8, text: 'order is Revise(_) and exists _, p in pending: p.order is Revise(_)' },
  /* 71 */ { kind: 'assign', file, line: 296, column: 5, text: 'pending[id] := Pending(order: order, base: revision().epoch, waiting: None, revision: None)', field: 'pending' },
  /* 72 */ { kind: 'if', file, line: 297, column: 8, text: 'phase == Accepting' },
  /* 73 */ { kind: 'if', file, line: 299, column: 15, text: 'isPerishable(order)' },
  /* 74 */ { kind: 'assign', file, line: 303, column: 21, text: 'pending := pending - { id }', field: 'pending' },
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
  ],
  fresh: freshOfReplicator,
  react: reactOfReplicator,
  draft: (before, write) => produce<ReplicatorState, Open<ReplicatorState>>(before, write),
}

/** spec/cluster/replication.mu:120 */
export const Replicator: Machine<ReplicatorConfig, ReplicatorState, {
  hears: CibLoaded | FirstCib | Transitional | Regular | SyncDone | Announced | Serving | Ask | Withdraw | Amend,
  emits: SaveCib
    | Superseded
    | Discarded
    | Announce
    | Synchronized
    | Obey
    | Revised
    | Stale
    | Acknowledged
    | Answer
    | Reconfigured
    | Loaded
    | InForce,
  messages: never,
}> = {
  kind: 'machine',
  name: 'Replicator',
  module: 'cluster/replication',
  hash: '4505dc86fa50e2bf8fc2b0a5da2d0f0356def892c377c2b6a6470fef55e331dc',
  config: settingsOfReplicator.fields,
  phases: ['Syncing', 'Accepting'],
  state: rulesOfReplicator.state,
  timers: [],
  receives: [],
  hears: [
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
    SaveCibShape,
    SupersededShape,
    DiscardedShape,
    AnnounceShape,
    SynchronizedShape,
    ObeyShape,
    RevisedShape,
    StaleShape,
    AcknowledgedShape,
    AnswerShape,
    ReconfiguredShape,
    LoadedShape,
    InForceShape,
  ],
  sites: sitesOfReplicator,
  rules: rulesOfReplicator,
  configure: (self, given) => configure(settingsOfReplicator, self, given),
  initial: (context, kept) => firstState(rulesOfReplicator, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfReplicator, context, state, input, watch),
  quick: quickStep(rulesOfReplicator, copyOfReplicator, settleOfReplicator),
}
