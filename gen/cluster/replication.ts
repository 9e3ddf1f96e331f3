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
  flag,
} from '../cluster.ts'
import { type Revision, RevisionShape, descends, extended, older } from '../cluster/revisions.ts'
import { type Seating, reseated } from '../cluster/roster.ts'
import { type Amend, AmendShape } from '../nodelist.ts'
import { type Block, type Rule, type Value, merged, nobody, truth } from '../policy/values.ts'
import {
  type Acknowledged,
  AcknowledgedShape,
  type InForce,
  InForceShape,
  type Revised,
  RevisedShape,
  type Superseded,
  SupersededShape,
} from '../promises.ts'
import {
  type Regular,
  RegularShape,
  type Ring,
  RingShape,
  type SyncDone,
  SyncDoneShape,
  type Transitional,
  TransitionalShape,
} from '../types.ts'

/**
 * Replication of the configuration, and the operator's requests.
 *
 * On a new ring each member offers its revision, and the one with the newest sends its configuration to all. Requests are applied in
 * the ring's order, and acknowledged when every member of a quorate ring has applied and stored them: that a node delivers its own
 * message does not show that any other has. A node whose configuration is no ancestor of the newest keeps it aside, and reports that.
 */

const file = 'spec/cluster/replication.mu'
const { int, itemAt, min, replaceAt, valueAt } = partialOps(file)

/** `discarded`: the losers of conflicts, until the operator replaces the CIB. (spec/cluster/replication.mu:30) */
export type Stored = Rec & { readonly current: Configuration; readonly discarded: List<Configuration> }

/** spec/cluster/replication.mu:33 */
export type CibLoaded = Rec & { readonly kind: 'CibLoaded'; readonly stored: Stored | null }

/** spec/cluster/replication.mu:34 */
export type SaveCib = Rec & { readonly kind: 'SaveCib'; readonly stored: Stored }

/**
 * To the host, on each ring: make this configuration available to the operator.
 * (spec/cluster/replication.mu:36)
 */
export type Discarded = Rec & { readonly kind: 'Discarded'; readonly configuration: Configuration }

/**
 * A request of this node. `base`: the epoch that it was made for. `waiting`: members that have not applied it, once this one has.
 * (spec/cluster/replication.mu:48)
 */
export type Pending = Rec & {
  readonly order: Order
  readonly base: number
  readonly waiting: SortedSet<NodeId> | null
  readonly revision: Revision | null
}

/** spec/cluster/replication.mu:49 */
export type Offer = Rec & { readonly revision: Revision; readonly served: boolean }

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

export const PendingShape: RecordShape = {
  kind: 'record',
  name: 'Pending',
  tag: false,
  fields: [
    { name: 'order', shape: OrderShape },
    { name: 'base', shape: { kind: 'int' } },
    { name: 'waiting', shape: { kind: 'option', of: { kind: 'set', of: { kind: 'node' } } } },
    { name: 'revision', shape: { kind: 'option', of: RevisionShape } },
  ],
}

export const OfferShape: RecordShape = {
  kind: 'record',
  name: 'Offer',
  tag: false,
  fields: [{ name: 'revision', shape: RevisionShape }, { name: 'served', shape: { kind: 'bool' } }],
}

const Known$ = maker<Rule>('kind', 'holds')
const Block$ = maker<Block>('rule', 'values')
const Retire$ = maker<Order>('kind')
const Barrier$ = maker<Order>('kind')
const CibLoaded$ = maker<CibLoaded>('kind', 'stored')
const Ring$ = maker<Ring>('rep', 'seq')
const Loaded$ = maker<Loaded>('kind', 'cluster')
const Revision$ = maker<Revision>('ring', 'epoch')
const Configuration$ = maker<Configuration>('cluster', 'lineage', 'standby', 'defined', 'imported')
const Offers$ = maker<CibWord>('kind', 'ring', 'revision', 'served')
const Announce$ = maker<Announce>('kind', 'word')
const Offer$ = maker<Offer>('revision', 'served')
const Hands$ = maker<CibWord>('kind', 'ring', 'configuration')
const Asked$ = maker<CibWord>('kind', 'id', 'order', 'base')
const InForce$ = maker<InForce>('kind', 'ring', 'revision')
const Pending$ = maker<Pending>('order', 'base', 'waiting', 'revision')
const Seating$ = maker<Seating>('nodes', 'hosts')
const Stored$ = maker<Stored>('current', 'discarded')
const SaveCib$ = maker<SaveCib>('kind', 'stored')
const Superseded$ = maker<Superseded>('kind', 'old', 'new', 'preserved')
const Discarded$ = maker<Discarded>('kind', 'configuration')
const KeepsAside$ = maker<CibWord>('kind', 'revisions')
const Synchronized$ = maker<Synchronized>('kind', 'cluster', 'changed')
const Obey$ = maker<Obey>('kind', 'order', 'from')
const Applied$ = maker<CibWord>('kind', 'asker', 'id')
const Acknowledged$ = maker<Acknowledged>('kind', 'revision')
const Answer$ = maker<Answer>('kind', 'id', 'done')
const Revised$ = maker<Revised>('kind', 'revision', 'parent')
const Reconfigured$ = maker<Reconfigured>('kind', 'cluster', 'changed')

export const mostDiscarded: number = 8

/** With the standby that was set by command. (spec/cluster/replication.mu:52) */
export function effective(configuration2: Configuration): Cluster {
  let cluster: Cluster = configuration2.cluster
  for (const [n, on] of pairs(keepKeys(configuration2.standby, keysOf(cluster.hosts)))) {
    const h = valueAt(cluster.hosts, n, '55:13')
    cluster = alter(cluster, {
      cib: alter(cluster.cib, {
        nodes: replaceAt(
          cluster.cib.nodes,
          h,
          alter(itemAt(cluster.cib.nodes, h, '56:5'), {
            permanent: concat(
              List.of<Block>(
                Block$({
                  rule: Known$({ kind: 'Known', holds: true }),
                  values: mapOf<string, Value>([['standby', flag(on)]]),
                }),
              ),
              itemAt(cluster.cib.nodes, h, '57:69').permanent,
            ),
          }),
          '56:5',
        ),
      }),
    })
  }
  return cluster
}

/** spec/cluster/replication.mu:62 */
export function standbyIn(cluster: Cluster): SortedSet<NodeId> {
  return setOf<NodeId>(
    pairs(cluster.hosts).filter(
      ([n, h]) => truth(merged(itemAt(cluster.cib.nodes, h, '67:22').permanent, nobody), 'standby', false)
    ).map(([n, h]) => n),
  )
}

/** Resources whose parameters differ between the two. (spec/cluster/replication.mu:71) */
export function redefined(before2: Configuration, after: Configuration): SortedSet<string> {
  return only(
    union(keysOf(before2.defined), keysOf(after.defined)),
    name2 => !same(get(before2.defined, name2), get(after.defined, name2)),
  )
}

/** What was true when it was asked need not be on another ring. (spec/cluster/replication.mu:81) */
export function isPerishable(order: Order): boolean {
  return order.kind === 'LeaseTicket' || order.kind === 'ConfirmFenced'
}

/** spec/cluster/replication.mu:83 */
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

/** spec/cluster/replication.mu:43 */
function onStart(x: CibStoreWork): void {
  const { state } = x
  x.emit(CibLoaded$({ kind: 'CibLoaded', stored: state.stored }))
}

/** spec/cluster/replication.mu:44 */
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
  /* 0 */ { kind: 'assign', file, line: 44, column: 29, text: 'stored := Some(now)', field: 'stored' },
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
 * The disk. It is a machine of its own so that models can put one in its place that fails.
 * (spec/cluster/replication.mu:39)
 */
export const CibStore: Machine<CibStoreConfig, CibStoreState, { hears: SaveCib, emits: CibLoaded, messages: never }> = {
  kind: 'machine',
  name: 'CibStore',
  module: 'cluster/replication',
  hash: '748b05329a0b7f7bcf278b3cffa7b4c6889445a402fec835de558644d0064fad',
  config: settingsOfCibStore.fields,
  phases: [],
  state: rulesOfCibStore.state,
  timers: [],
  receives: [],
  hears: [SaveCibShape],
  sends: [],
  emits: [CibLoadedShape],
  sites: sitesOfCibStore,
  configure: (self, given) => configure(settingsOfCibStore, self, given),
  initial: (context, kept) => firstState(rulesOfCibStore, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfCibStore, context, state, input, watch),
  quick: quickStep(rulesOfCibStore, copyOfCibStore),
}

export type ReplicatorPhase = 'Syncing' | 'Accepting'

export interface ReplicatorConfig {}

export interface ReplicatorState {
  readonly phase: ReplicatorPhase
  /** The configuration; none only within the first step. */
  readonly loaded: List<Configuration>
  readonly discarded: List<Configuration>
  readonly synced: Ring
  readonly replicas: SortedSet<NodeId>
  readonly offers: SortedMap<NodeId, Offer>
  /** It has been in a quorate ring since it started. */
  readonly served: boolean
  readonly pending: SortedMap<number, Pending>
  /** What members of this ring keep aside. */
  readonly conflicts: SortedMap<NodeId, List<Revision>>
  readonly writable: boolean
  readonly armed: SortedSet<Named>
}

type ReplicatorGiven = Given<ReplicatorConfig>
type ReplicatorReading = Reading<ReplicatorConfig, ReplicatorState>
type ReplicatorWork = Work<ReplicatorConfig, ReplicatorState>

/** The state before `start`. */
function freshOfReplicator({ self }: ReplicatorGiven): ReplicatorState {
  return {
    phase: 'Syncing',
    loaded: List.of<Configuration>(),
    discarded: List.of<Configuration>(),
    synced: Ring$({ rep: self, seq: 0 }),
    replicas: emptySet<NodeId>(),
    offers: emptyMap<NodeId, Offer>(),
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
      ['Offers', 'Hands', 'KeepsAside', 'Asked', 'Applied'],
      'it is for another machine, or of an earlier ring',
      (x, { body }) => onAnnounced(x, body as Announced),
    ))
    .with('Serving', () => (x, { body }) => onServing(x, body as Serving))
    .with('Ask', () => (x, { body }) => onAsk(x, body as Ask))
    .with('Withdraw', () => (x, { body }) => onWithdraw(x, body as Withdraw))
    .with('Amend', () => (x, { body }) => onAmend(x, body as Amend))
    .otherwise(() => ignoring('not handled here'))
}

/** spec/cluster/replication.mu:107 */
function onCibLoaded(x: ReplicatorWork, { stored }: CibLoaded): void {
  const { state } = x
  if (stored === null) {
    x.ignore('the CIB of the command line counts')
  } else {
    state.loaded = x.wrote(22, List.of<Configuration>(stored.current))
    state.discarded = x.wrote(23, stored.discarded)
    x.emit(Loaded$({ kind: 'Loaded', cluster: effective(stored.current) }))
  }
}

/** spec/cluster/replication.mu:117 */
function onFirstCib(x: ReplicatorWork, { cluster }: FirstCib): void {
  const { state } = x
  if (!x.asked(24, size(state.loaded) === 0)) return x.refuse(24) // the cluster has its own
  state.loaded = x.wrote(
    25,
    List.of<Configuration>(
      Configuration$({
        cluster,
        lineage: List.of<Revision>(Revision$({ ring: state.synced, epoch: 0 })),
        standby: emptyMap<NodeId, boolean>(),
        defined: emptyMap<string, Revision>(),
        imported: null,
      }),
    ),
  )
}

/** spec/cluster/replication.mu:137 */
function onTransitional(x: ReplicatorWork): void {
  x.become(26, 'Syncing')
}

/** spec/cluster/replication.mu:138 */
function onRegular(x: ReplicatorWork, { ring, members }: Regular): void {
  const { state } = x
  x.become(27, 'Syncing')
  state.synced = x.wrote(28, ring)
  state.replicas = x.wrote(29, members)
  state.offers = x.wrote(30, emptyMap<NodeId, Offer>())
  state.conflicts = x.wrote(31, emptyMap<NodeId, List<Revision>>())
  for (const [id, p] of pairs(state.pending)) {
    if (x.asked(32, isPerishable(p.order))) {
      answer(x, id, false)
    } else {
      state.pending = x.wrote(
        33,
        put(state.pending, id, alter(valueAt(state.pending, id, '145:61'), { waiting: null })),
      )
    }
  }
}

/** spec/cluster/replication.mu:148 */
function onSyncDone(x: ReplicatorWork, { ring }: SyncDone): void {
  const { state } = x
  if (!x.asked(34, same(ring, state.synced))) return x.refuse(34) // of an earlier ring
  x.emit(Announce$({
    kind: 'Announce',
    word: Offers$({ kind: 'Offers', ring, revision: revision(x), served: state.served }),
  }))
}

/** spec/cluster/replication.mu:153 */
function onAnnounced(x: ReplicatorWork, { word, from: from2 }: Announced): void {
  const { self, state } = x
  matched: {
    if (word.kind === 'Offers') {
      const { ring, revision: theirs, served: running } = word
      if (x.asked(35, same(ring, state.synced))) {
        state.offers = x.wrote(36, put(state.offers, from2, Offer$({ revision: theirs, served: running })))
        // not all have made their offer
        if (!x.asked(37, subset(state.replicas, keysOf(state.offers)))) return x.refuse(37)
        if (x.asked(38, self === newest(x))) {
          x.emit(Announce$({
            kind: 'Announce',
            word: Hands$({ kind: 'Hands', ring, configuration: configuration(x) }),
          }))
        }
        state.offers = x.wrote(39, emptyMap<NodeId, Offer>())
        break matched
      }
    }
    if (word.kind === 'Hands') {
      const { ring: ring2, configuration: given2 } = word
      if (x.asked(40, same(ring2, state.synced))) {
        adopt(x, given2)
        break matched
      }
    }
    if (word.kind === 'KeepsAside') {
      const { revisions } = word
      state.conflicts = x.wrote(41, put(state.conflicts, from2, revisions))
      break matched
    }
    if (word.kind === 'Asked') {
      const { id, order, base } = word
      if (x.asked(42, state.phase === 'Accepting')) {
        apply(x, id, order, base, from2)
        break matched
      }
    }
    if (word.kind === 'Applied') {
      const { asker, id: id2 } = word
      if (x.asked(43, asker === self && has(keysOf(state.pending), id2))) {
        confirm(x, id2, from2)
        break matched
      }
    }
    {
      x.ignore('it is for another machine, or of an earlier ring')
      break matched
    }
  }
}

/** spec/cluster/replication.mu:198 */
function onServing(x: ReplicatorWork, { quorate }: Serving): void {
  const { state } = x
  if (x.asked(44, state.phase === 'Syncing')) {
    for (const [id, p] of pairs(state.pending)) {
      x.emit(Announce$({ kind: 'Announce', word: Asked$({ kind: 'Asked', id, order: p.order, base: p.base }) }))
    }
  }
  x.become(45, 'Accepting')
  state.writable = x.wrote(46, quorate)
  if (!x.asked(47, quorate)) return x.refuse(47) // nothing changes without quorum
  state.served = x.wrote(48, true)
  if (x.asked(49, revision(x).ring.seq === 0)) {
    store(x, alter(configuration(x), { lineage: List.of<Revision>(Revision$({ ring: state.synced, epoch: 0 })) }))
  }
  x.emit(InForce$({ kind: 'InForce', ring: state.synced, revision: revision(x) }))
}

/** spec/cluster/replication.mu:215 */
function onAsk(x: ReplicatorWork, { id, order }: Ask): void {
  const { state } = x
  if (!x.asked(50, !has(keysOf(state.pending), id))) return x.refuse(50) // it is on its way
  state.pending = x.wrote(
    51,
    put(state.pending, id, Pending$({ order, base: revision(x).epoch, waiting: null, revision: null })),
  )
  if (x.asked(52, state.phase === 'Accepting')) {
    x.emit(Announce$({ kind: 'Announce', word: Asked$({ kind: 'Asked', id, order, base: revision(x).epoch }) }))
  } else if (x.asked(53, isPerishable(order))) {
    answer(x, id, false)
  }
}

/** spec/cluster/replication.mu:224 */
function onWithdraw(x: ReplicatorWork, { id }: Withdraw): void {
  const { state } = x
  state.pending = x.wrote(54, dropKeys(state.pending, setOf<number>([id])))
}

/** spec/cluster/replication.mu:280 */
function onAmend(x: ReplicatorWork, { added, removed }: Amend): void {
  const before2 = configuration(x)
  const now = reseated(Seating$({ nodes: before2.cluster.cib.nodes, hosts: before2.cluster.hosts }), added, removed)
  const cluster = alter(before2.cluster, { hosts: now.hosts, cib: alter(before2.cluster.cib, { nodes: now.nodes }) })
  revise(x, alter(before2, { cluster, standby: dropKeys(before2.standby, removed) }))
}

/** spec/cluster/replication.mu:130 */
function store(x: ReplicatorWork, now: Configuration): void {
  const { state } = x
  state.loaded = x.wrote(0, List.of<Configuration>(now))
  x.emit(SaveCib$({ kind: 'SaveCib', stored: Stored$({ current: now, discarded: state.discarded }) }))
}

/** spec/cluster/replication.mu:182 */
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
      new: itemAt(given2.lineage, 0, '188:45'),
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
        revisions: new List<Revision>(state.discarded.items.map(d => itemAt(d.lineage, 0, '193:50'))),
      }),
    }))
  }
  x.emit(Synchronized$({ kind: 'Synchronized', cluster: effective(given2), changed: redefined(before2, given2) }))
}

/** spec/cluster/replication.mu:226 */
function apply(x: ReplicatorWork, id: number, order: Order, base: number, from2: NodeId): void {
  const { self, state } = x
  const allowed = state.writable || !needsQuorum(order)
  const before2 = revision(x)
  matched: {
    if (order.kind === 'Configure') {
      const { cluster, changed } = order
      if (x.asked(5, allowed)) {
        replace(x, cluster, changed, base)
        break matched
      }
    }
    if (order.kind === 'SetStandby') {
      const { node, on } = order
      if (x.asked(6, allowed)) {
        revise(
          x,
          alter(configuration(x), { standby: merge(configuration(x).standby, mapOf<NodeId, boolean>([[node, on]])) }),
        )
        break matched
      }
    }
    if (order.kind === 'SetTicket') {
      const { granted } = order
      if (x.asked(7, !granted)) {
        x.emit(Obey$({ kind: 'Obey', order, from: from2 }))
        break matched
      }
    }
    {
      if (x.asked(8, allowed)) {
        x.emit(Obey$({ kind: 'Obey', order, from: from2 }))
      }
      break matched
    }
  }
  if (x.asked(9, allowed)) {
    x.emit(Announce$({ kind: 'Announce', word: Applied$({ kind: 'Applied', asker: from2, id }) }))
  }
  if (!x.asked(10, from2 === self && has(keysOf(state.pending), id))) return // it is not ours, or was withdrawn
  state.pending = x.wrote(
    11,
    put(state.pending, id, alter(valueAt(state.pending, id, '240:5'), { waiting: state.replicas })),
  )
  if (x.asked(12, !same(revision(x), before2))) {
    state.pending = x.wrote(
      13,
      put(state.pending, id, alter(valueAt(state.pending, id, '241:31'), { revision: revision(x) })),
    )
  }
  if (x.asked(14, !allowed)) {
    answer(x, id, false)
  }
}

/** spec/cluster/replication.mu:245 */
function confirm(x: ReplicatorWork, id: number, member: NodeId): void {
  const { state } = x
  if (!x.asked(15, valueAt(state.pending, id, '246:10').waiting !== null)) return // of an earlier ring
  const waiting = without(valueAt(state.pending, id, '247:20').waiting ?? emptySet<NodeId>(), setOf<NodeId>([member]))
  state.pending = x.wrote(16, put(state.pending, id, alter(valueAt(state.pending, id, '248:5'), { waiting })))
  if (x.asked(17, size(waiting) === 0)) {
    answer(x, id, true)
  }
}

/** spec/cluster/replication.mu:252 */
function answer(x: ReplicatorWork, id: number, done2: boolean): void {
  const { state } = x
  const made = valueAt(state.pending, id, '253:11').revision
  matched: {
    if (made !== null) {
      if (x.asked(18, done2)) {
        x.emit(Acknowledged$({ kind: 'Acknowledged', revision: made }))
        break matched
      }
    }
    {
      // it acknowledges no change
      break matched
    }
  }
  state.pending = x.wrote(19, dropKeys(state.pending, setOf<number>([id])))
  x.emit(Answer$({ kind: 'Answer', id, done: done2 }))
}

/**
 * `changed` was found against the epoch `base`, so what other requests have changed since may differ, too. Standby that was set by
 * command stays, unless the CIB sets or ends it. (spec/cluster/replication.mu:265)
 */
function replace(x: ReplicatorWork, cluster: Cluster, changed: SortedSet<string>, base: number): void {
  const { state } = x
  const before2 = configuration(x)
  const names = setOf<string>(cluster.cib.resources.items.map(r => r.name))
  const touched = union(
    changed,
    setOf<string>(pairs(before2.defined).filter(([name2, at2]) => at2.epoch > base).map(([name2, at2]) => name2)),
  )
  state.discarded = x.wrote(20, List.of<Configuration>())
  state.conflicts = x.wrote(21, emptyMap<NodeId, List<Revision>>())
  revise(
    x,
    alter(before2, {
      cluster,
      standby: dropKeys(
        dropKeys(keepKeys(before2.standby, keysOf(cluster.hosts)), standbyIn(before2.cluster)),
        standbyIn(cluster),
      ),
      defined: keepKeys(
        merge(before2.defined, mapOf<string, Revision>(touched.items.map(name3 => [name3, next(x)] as const))),
        names,
      ),
    }),
  )
}

/** spec/cluster/replication.mu:287 */
function revise(x: ReplicatorWork, now: Configuration): void {
  const changed = redefined(configuration(x), now)
  x.emit(Revised$({ kind: 'Revised', revision: next(x), parent: revision(x) }))
  store(x, alter(now, { lineage: extended(now.lineage, next(x)) }))
  x.emit(Reconfigured$({ kind: 'Reconfigured', cluster: effective(now), changed }))
}

/** spec/cluster/replication.mu:104 */
function configuration({ state }: ReplicatorReading): Configuration {
  return itemAt(state.loaded, 0, '104:39')
}

/** spec/cluster/replication.mu:105 */
function revision({ state }: ReplicatorReading): Revision {
  return itemAt(itemAt(state.loaded, 0, '105:29').lineage, 0, '105:29')
}

/** Of two halves that got equally far, the one that was not fenced. (spec/cluster/replication.mu:170) */
function newest({ state }: ReplicatorReading): NodeId {
  let best: NodeId = min(state.replicas, '171:16')
  for (const [n, offer] of pairs(state.offers)) {
    const other = valueAt(state.offers, best, '173:19')
    if (older(other.revision, offer.revision) ||
      !older(offer.revision, other.revision) && offer.served && !other.served) {
      best = n
    }
  }
  return best
}

/** spec/cluster/replication.mu:261 */
function next(x: ReplicatorReading): Revision {
  const { state } = x
  return Revision$({ ring: state.synced, epoch: int(revision(x).epoch + 1, '261:55') })
}

const settingsOfReplicator: Settings<ReplicatorConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfReplicator: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 131, column: 5, text: 'loaded := [now]', field: 'loaded' },
  /* 1 */ { kind: 'if', file, line: 184, column: 8, text: 'given != before' },
  /* 2 */ { kind: 'if', file, line: 187, column: 10, text: 'conflict' },
  /* 3 */ { kind: 'assign', file, line: 187, column: 21, text: 'discarded := take([before] + discarded, mostDiscarded)', field: 'discarded' },
  /* 4 */ { kind: 'if', file, line: 192, column: 8, text: 'discarded != []' },
  /* 5 */ { kind: 'where', file, line: 230, column: 41, text: 'allowed' },
  /* 6 */ { kind: 'where', file, line: 231, column: 34, text: 'allowed' },
  /* 7 */ { kind: 'where', file, line: 235, column: 38, text: 'not granted' },
  /* 8 */ { kind: 'if', file, line: 236, column: 15, text: 'allowed' },
  /* 9 */ { kind: 'if', file, line: 238, column: 8, text: 'allowed' },
  /* 10 */ { kind: 'when', file, line: 239, column: 10, text: 'from == self and id in keys(pending)', reason: 'it is not ours, or was withdrawn' },
  /* 11 */ { kind: 'assign', file, line: 240, column: 5, text: 'pending[id].waiting := Some(replicas)', field: 'pending' },
  /* 12 */ { kind: 'if', file, line: 241, column: 8, text: 'revision() != before' },
  /* 13 */ { kind: 'assign', file, line: 241, column: 31, text: 'pending[id].revision := Some(revision())', field: 'pending' },
  /* 14 */ { kind: 'if', file, line: 242, column: 8, text: 'not allowed' },
  /* 15 */ { kind: 'when', file, line: 246, column: 10, text: 'pending[id].waiting != None', reason: 'of an earlier ring' },
  /* 16 */ { kind: 'assign', file, line: 248, column: 5, text: 'pending[id].waiting := Some(waiting)', field: 'pending' },
  /* 17 */ { kind: 'if', file, line: 249, column: 8, text: 'waiting == {}' },
  /* 18 */ { kind: 'where', file, line: 254, column: 24, text: 'done' },
  /* 19 */ { kind: 'assign', file, line: 257, column: 5, text: 'pending := pending - { id }', field: 'pending' },
  /* 20 */ { kind: 'assign', file, line: 269, column: 5, text: 'discarded := []', field: 'discarded' },
  /* 21 */ { kind: 'assign', file, line: 270, column: 5, text: 'conflicts := {}', field: 'conflicts' },
  /* 22 */ { kind: 'assign', file, line: 111, column: 9, text: 'loaded := [s.current]', field: 'loaded' },
  /* 23 */ { kind: 'assign', file, line: 112, column: 9, text: 'discarded := s.discarded', field: 'discarded' },
  /* 24 */ { kind: 'when', file, line: 118, column: 10, text: 'loaded == []', reason: 'the cluster has its own' },
  /* 25 */ { kind: 'assign', file, line: 119, column: 5, text: 'loaded := [ Configuration( cluster: cluster, lineage: [Revision(ring: synced, epoch: 0)], standby: {}, defined: {}, imported: None ) ]', field: 'loaded' },
  /* 26 */ { kind: 'assign', file, line: 137, column: 21, text: 'become Syncing', field: 'phase' },
  /* 27 */ { kind: 'assign', file, line: 139, column: 5, text: 'become Syncing', field: 'phase' },
  /* 28 */ { kind: 'assign', file, line: 140, column: 5, text: 'synced := ring', field: 'synced' },
  /* 29 */ { kind: 'assign', file, line: 141, column: 5, text: 'replicas := members', field: 'replicas' },
  /* 30 */ { kind: 'assign', file, line: 142, column: 5, text: 'offers := {}', field: 'offers' },
  /* 31 */ { kind: 'assign', file, line: 143, column: 5, text: 'conflicts := {}', field: 'conflicts' },
  /* 32 */ { kind: 'if', file, line: 145, column: 10, text: 'isPerishable(p.order)' },
  /* 33 */ { kind: 'assign', file, line: 145, column: 61, text: 'pending[id].waiting := None', field: 'pending' },
  /* 34 */ { kind: 'when', file, line: 149, column: 10, text: 'ring == synced', reason: 'of an earlier ring' },
  /* 35 */ { kind: 'where', file, line: 155, column: 43, text: 'ring == synced' },
  /* 36 */ { kind: 'assign', file, line: 156, column: 9, text: 'offers[from] := Offer(revision: theirs, served: running)', field: 'offers' },
  /* 37 */ { kind: 'when', file, line: 157, column: 14, text: 'replicas subset keys(offers)', reason: 'not all have made their offer' },
  /* 38 */ { kind: 'if', file, line: 158, column: 12, text: 'self == newest()' },
  /* 39 */ { kind: 'assign', file, line: 159, column: 9, text: 'offers := {}', field: 'offers' },
  /* 40 */ { kind: 'where', file, line: 161, column: 32, text: 'ring == synced' },
  /* 41 */ { kind: 'assign', file, line: 162, column: 32, text: 'conflicts[from] := revisions', field: 'conflicts' },
  /* 42 */ { kind: 'where', file, line: 163, column: 36, text: 'phase == Accepting' },
  /* 43 */ { kind: 'where', file, line: 164, column: 32, text: 'asker == self and id in keys(pending)' },
  /* 44 */ { kind: 'if', file, line: 199, column: 8, text: 'phase == Syncing' },
  /* 45 */ { kind: 'assign', file, line: 202, column: 5, text: 'become Accepting', field: 'phase' },
  /* 46 */ { kind: 'assign', file, line: 203, column: 5, text: 'writable := quorate', field: 'writable' },
  /* 47 */ { kind: 'when', file, line: 204, column: 10, text: 'quorate', reason: 'nothing changes without quorum' },
  /* 48 */ { kind: 'assign', file, line: 205, column: 5, text: 'served := true', field: 'served' },
  /* 49 */ { kind: 'if', file, line: 207, column: 8, text: 'revision().ring.seq == 0' },
  /* 50 */ { kind: 'when', file, line: 216, column: 10, text: 'id not in keys(pending)', reason: 'it is on its way' },
  /* 51 */ { kind: 'assign', file, line: 217, column: 5, text: 'pending[id] := Pending(order: order, base: revision().epoch, waiting: None, revision: None)', field: 'pending' },
  /* 52 */ { kind: 'if', file, line: 218, column: 8, text: 'phase == Accepting' },
  /* 53 */ { kind: 'if', file, line: 220, column: 15, text: 'isPerishable(order)' },
  /* 54 */ { kind: 'assign', file, line: 224, column: 21, text: 'pending := pending - { id }', field: 'pending' },
]

const rulesOfReplicator: Rules<ReplicatorConfig, ReplicatorState> = {
  state: [
    { name: 'loaded', shape: { kind: 'list', of: ConfigurationShape }, durable: false },
    { name: 'discarded', shape: { kind: 'list', of: ConfigurationShape }, durable: false },
    { name: 'synced', shape: RingShape, durable: false },
    { name: 'replicas', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'offers', shape: { kind: 'map', key: { kind: 'node' }, of: OfferShape }, durable: false },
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

/** spec/cluster/replication.mu:85 */
export const Replicator: Machine<ReplicatorConfig, ReplicatorState, {
  hears: CibLoaded | FirstCib | Transitional | Regular | SyncDone | Announced | Serving | Ask | Withdraw | Amend,
  emits: SaveCib
    | Superseded
    | Discarded
    | Announce
    | Synchronized
    | Obey
    | Acknowledged
    | Answer
    | Revised
    | Reconfigured
    | Loaded
    | InForce,
  messages: never,
}> = {
  kind: 'machine',
  name: 'Replicator',
  module: 'cluster/replication',
  hash: '6c5a795dfe43ca1ae9220cf5fb6a4905bbc1b0f9c4e7ddea1bbe3e24fc9839b6',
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
    AcknowledgedShape,
    AnswerShape,
    RevisedShape,
    ReconfiguredShape,
    LoadedShape,
    InForceShape,
  ],
  sites: sitesOfReplicator,
  configure: (self, given) => configure(settingsOfReplicator, self, given),
  initial: (context, kept) => firstState(rulesOfReplicator, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfReplicator, context, state, input, watch),
  quick: quickStep(rulesOfReplicator, copyOfReplicator, settleOfReplicator),
}
