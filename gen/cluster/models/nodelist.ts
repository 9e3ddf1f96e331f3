// Written by `npm run gen` from spec/cluster/models/nodelist.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../../src/core/machine.ts'
import {
  alter,
  dropKeys,
  emptyMap,
  emptySet,
  get,
  has,
  keysOf,
  meets,
  put,
  size,
  union,
  without,
} from '../../../src/core/ops.ts'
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
import type { EnumShape, RecordShape } from '../../../src/core/shape.ts'
import { List, type Rec, type SortedMap, type SortedSet, maker, mapOf, same, setOf } from '../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../src/core/work.ts'
import type { Call } from '../../cluster/fence-levels.ts'
import { type FencingOver, FencingOverShape, type FencingWanted, FencingWantedShape } from '../../cluster/fencer.ts'
import {
  type AgentExited,
  AgentExitedShape,
  type Announce,
  AnnounceShape,
  type Announced,
  AnnouncedShape,
  type CallDue,
  CallDueShape,
  type Cluster,
  type ControllerMessage,
  ControllerMessageShape,
  type RunAgent,
  RunAgentShape,
} from '../../cluster/messages.ts'
import { trial } from '../../cluster/models/cibs.ts'
import {
  type AmendNodes,
  AmendNodesShape,
  type Deferred,
  DeferredShape,
  type Listing,
  ListingShape,
  type PeersChanged,
  PeersChangedShape,
  type Relisted,
  RelistedShape,
  type ShareNodelist,
  ShareNodelistShape,
} from '../../cluster/nodelist.ts'
import type { AgentResult } from '../../cluster/outcomes.ts'
import { $hashes } from '../../hashes.ts'
import { statusDone } from '../../policy/ocf.ts'
import { type Regular, RegularShape, type Ring, RingShape, type SyncDone, SyncDoneShape } from '../../totem/types.ts'
import { type QuorumChanged, QuorumChangedShape } from '../../votequorum/messages.ts'

/**
 * The nodelist and the real controller on three nodes, whose operator edits their files one by one. Node 3 is listed and
 * delisted. Node 4 is in the CIB and node 5 is not; both are listed, and never start.
 */

const file = 'spec/cluster/models/nodelist.mu'
const { int, min, valueAt } = partialOps(file)

/**
 * The payload of a multicast. Abstract views have no sequence numbers, which controllers need, so the members first agree on one.
 */
export type Carried =
  | Rec & { readonly kind: 'Highest'; readonly seq: number }
  | Rec & { readonly kind: 'Word'; /** msg */ readonly word: ControllerMessage }

export type View = Rec & { readonly kind: 'View'; readonly ring: Ring; readonly members: SortedSet<NodeId> }

export type Multicast = Rec & { readonly kind: 'Multicast'; readonly payload: Carried }

export type Deliver = Rec & { readonly kind: 'Deliver'; readonly payload: Carried; readonly from: NodeId }

/**
 * The new contents of a reloaded file. `With` and `Without`: it lists node 3, or does not. `Newer`: it lacks node 3 and has a higher
 * version. `Blank`: it has no nodelist. `Broken`: it lacks node 3 and has an error, so the reload fails.
 */
export type Edit = 'With' | 'Without' | 'Newer' | 'Blank' | 'Broken'

export type Edited = Rec & { readonly kind: 'Edited'; readonly edit: Edit }

export const CarriedShape: EnumShape = {
  kind: 'enum',
  name: 'Carried',
  cases: [
    { name: 'Highest', fields: [{ name: 'seq', shape: { kind: 'int' } }] },
    { name: 'Word', fields: [{ name: 'word', source: 'msg', shape: ControllerMessageShape }] },
  ],
}

export const ViewShape: RecordShape = {
  kind: 'record',
  name: 'View',
  tag: true,
  fields: [{ name: 'ring', shape: RingShape }, { name: 'members', shape: { kind: 'set', of: { kind: 'node' } } }],
}

export const MulticastShape: RecordShape = {
  kind: 'record',
  name: 'Multicast',
  tag: true,
  fields: [{ name: 'payload', shape: CarriedShape }],
}

export const DeliverShape: RecordShape = {
  kind: 'record',
  name: 'Deliver',
  tag: true,
  fields: [{ name: 'payload', shape: CarriedShape }, { name: 'from', shape: { kind: 'node' } }],
}

export const EditShape: EnumShape = {
  kind: 'enum',
  name: 'Edit',
  cases: [
    { name: 'With', fields: [] },
    { name: 'Without', fields: [] },
    { name: 'Newer', fields: [] },
    { name: 'Blank', fields: [] },
    { name: 'Broken', fields: [] },
  ],
}

export const EditedShape: RecordShape = {
  kind: 'record',
  name: 'Edited',
  tag: true,
  fields: [{ name: 'edit', shape: EditShape }],
}

const Listing$ = maker<Listing>('dynamic', 'version', 'ids')
const Cluster$ = maker<Cluster>('source', 'cib', 'hosts')
const fences$ = maker<Named>('kind')
const Highest$ = maker<Carried>('kind', 'seq')
const Multicast$ = maker<Multicast>('kind', 'payload')
const Word$ = maker<Carried>('kind', 'word')
const Announced$ = maker<Announced>('kind', 'word', 'from')
const Ring$ = maker<Ring>('rep', 'seq')
const Regular$ = maker<Regular>('kind', 'ring', 'members')
const QuorumChanged$ = maker<QuorumChanged>('kind', 'quorate', 'members', 'total', 'quorum', 'expected')
const SyncDone$ = maker<SyncDone>('kind', 'ring')
const CallDue$ = maker<CallDue>('kind', 'job')
const AgentResult$ = maker<AgentResult>('status', 'code', 'at', 'reason')
const AgentExited$ = maker<AgentExited>('kind', 'job', 'ending')
const FencingOver$ = maker<FencingOver>('kind', 'node', 'action', 'done', 'succeeded')
const Relisted$ = maker<Relisted>('kind', 'listing', 'succeeded')

export const everybody: SortedSet<NodeId> = setOf<NodeId>([1, 2, 3, 4, 5])

export const original: Listing = Listing$({ dynamic: true, version: 0, ids: everybody })

export const static_: Listing = alter(original, { dynamic: false })

export function founders(): Cluster {
  return Cluster$({
    source: '',
    cib: trial(List.of<string>('a', 'b', 'd'), true, List.of<number>()),
    hosts: mapOf<NodeId, number>([[1, 0], [2, 1], [4, 2]]),
  })
}

export interface SurroundingsConfig {
  readonly file: Listing
}

export interface SurroundingsState {
  readonly highest: number
  readonly view: SortedSet<NodeId>
  readonly silent: SortedSet<NodeId>
  readonly lost: SortedSet<NodeId>
  readonly armed: SortedSet<Named>
}

type SurroundingsGiven = Given<SurroundingsConfig>
type SurroundingsReading = Reading<SurroundingsConfig, SurroundingsState>
type SurroundingsWork = Work<SurroundingsConfig, SurroundingsState>

const fences: Named = fences$({ kind: 'fences' })

/** The state before `start`. */
function freshOfSurroundings(): SurroundingsState {
  return {
    highest: 0,
    view: emptySet<NodeId>(),
    silent: emptySet<NodeId>(),
    lost: emptySet<NodeId>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfSurroundings(state: SurroundingsState): Open<SurroundingsState> {
  return {
    highest: state.highest,
    view: state.view,
    silent: state.silent,
    lost: state.lost,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfSurroundings(name: string): Reaction<SurroundingsWork> {
  return match<string, Reaction<SurroundingsWork>>(name)
    .with('start', () => () => {})
    .with('View', () => (x, { body }) => onView(x, body as View))
    .with('Announce', () => (x, { body }) => onAnnounce(x, body as Announce))
    .with('Deliver', () => (x, { body }) => onDeliver(x, body as Deliver))
    .with('Run', () => (x, { body }) => onRunAgent(x, body as RunAgent))
    .with('FencingWanted', () => (x, { body }) => onFencingWanted(x, body as FencingWanted))
    .with('fences', () => x => onFences(x))
    .with('Edited', () => (x, { body }) => onEdited(x, body as Edited))
    .otherwise(() => ignoring('not handled here'))
}

function onView(x: SurroundingsWork, { members }: View): void {
  const { state } = x
  state.view = x.wrote(0, members)
  state.silent = x.wrote(1, members)
  state.lost = x.wrote(2, emptySet<NodeId>())
  x.cancel(fences)
  x.emit(Multicast$({ kind: 'Multicast', payload: Highest$({ kind: 'Highest', seq: state.highest }) }))
}

function onAnnounce(x: SurroundingsWork, { word: msg }: Announce): void {
  x.emit(Multicast$({ kind: 'Multicast', payload: Word$({ kind: 'Word', word: msg }) }))
}

function onDeliver(x: SurroundingsWork, { payload, from: from2 }: Deliver): void {
  const { state } = x
  if (payload.kind === 'Word') {
    const { word: msg } = payload
    x.emit(Announced$({ kind: 'Announced', word: msg, from: from2 }))
  } else {
    const { seq } = payload
    state.highest = x.wrote(3, Math.max(state.highest, int(seq + 1, '61:33')))
    state.silent = x.wrote(4, without(state.silent, setOf<NodeId>([from2])))
    if (!x.asked(5, size(state.silent) === 0)) return x.refuse(5) // some members have not proposed a number yet
    const ring = Ring$({ rep: min(state.view, '64:30'), seq: state.highest })
    x.emit(Regular$({ kind: 'Regular', ring, members: state.view }))
    x.emit(QuorumChanged$({
      kind: 'QuorumChanged',
      quorate: size(state.view) >= 2,
      members: state.view,
      total: size(state.view),
      quorum: 2,
      expected: 3,
    }))
    x.emit(SyncDone$({ kind: 'SyncDone', ring }))
  }
}

function onRunAgent(x: SurroundingsWork, { job }: RunAgent): void {
  x.emit(CallDue$({ kind: 'CallDue', job }))
  x.emit(AgentExited$({
    kind: 'Ended',
    job,
    ending: AgentResult$({ status: statusDone, code: job.expected, at: 0, reason: '' }),
  }))
}

function onFencingWanted(x: SurroundingsWork, { node }: FencingWanted): void {
  const { state } = x
  state.lost = x.wrote(6, union(state.lost, setOf<NodeId>([node])))
  x.arm(fences, 5000)
}

function onFences(x: SurroundingsWork): void {
  const { state } = x
  for (const node of state.lost.items) {
    x.emit(FencingOver$({ kind: 'FencingOver', node, action: 'reboot', done: true, succeeded: emptySet<Call>() }))
  }
  state.lost = x.wrote(7, emptySet<NodeId>())
}

function onEdited(x: SurroundingsWork, { edit }: Edited): void {
  const { config } = x
  const ids = edit === 'With'
    ? everybody
    : edit === 'Blank' ? emptySet<NodeId>() : without(everybody, setOf<NodeId>([3]))
  x.emit(Relisted$({
    kind: 'Relisted',
    listing: alter(config.file, { ids, version: edit === 'Newer' ? 1 : 0 }),
    succeeded: edit !== 'Broken',
  }))
}

const settingsOfSurroundings: Settings<SurroundingsConfig> = {
  fields: [
    { name: 'file', shape: ListingShape, optional: true },
  ],
  defaults: {
    file: () => original,
  },
  requires: [],
}

const sitesOfSurroundings: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 50, column: 5, text: 'view := members', field: 'view' },
  /* 1 */ { kind: 'assign', file, line: 51, column: 5, text: 'silent := members', field: 'silent' },
  /* 2 */ { kind: 'assign', file, line: 52, column: 5, text: 'lost := {}', field: 'lost' },
  /* 3 */ { kind: 'assign', file, line: 61, column: 9, text: 'highest := max(highest, seq + 1)', field: 'highest' },
  /* 4 */ { kind: 'assign', file, line: 62, column: 9, text: 'silent := silent - { from }', field: 'silent' },
  /* 5 */ { kind: 'when', file, line: 63, column: 14, text: 'silent == {}', reason: 'some members have not proposed a number yet' },
  /* 6 */ { kind: 'assign', file, line: 76, column: 5, text: 'lost := lost + { node }', field: 'lost' },
  /* 7 */ { kind: 'assign', file, line: 81, column: 5, text: 'lost := {}', field: 'lost' },
]

const rulesOfSurroundings: Rules<SurroundingsConfig, SurroundingsState> = {
  state: [
    { name: 'highest', shape: { kind: 'int' }, durable: true },
    { name: 'view', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'silent', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'lost', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
  ],
  fresh: freshOfSurroundings,
  react: reactOfSurroundings,
  draft: (before, write) => produce<SurroundingsState, Open<SurroundingsState>>(before, write),
}

/** Simulates the ring, the agents and the fencer. Agents answer at once, and fencing takes time. */
export const Surroundings: Machine<SurroundingsConfig, SurroundingsState, {
  hears: View | Announce | Deliver | RunAgent | FencingWanted | Edited,
  emits: Multicast | Announced | Regular | QuorumChanged | SyncDone | CallDue | AgentExited | FencingOver | Relisted,
  messages: never,
}> = {
  kind: 'machine',
  name: 'Surroundings',
  module: 'cluster/models/nodelist',
  hash: $hashes['cluster/models/nodelist.Surroundings'],
  imports: 'c8f640a2c87ac678',
  config: settingsOfSurroundings.fields,
  phases: [],
  state: rulesOfSurroundings.state,
  timers: [{ kind: 'record', name: 'fences', tag: true, fields: [] }],
  receives: [],
  hears: [ViewShape, AnnounceShape, DeliverShape, RunAgentShape, FencingWantedShape, EditedShape],
  sends: [],
  emits: [
    MulticastShape,
    AnnouncedShape,
    RegularShape,
    QuorumChangedShape,
    SyncDoneShape,
    CallDueShape,
    AgentExitedShape,
    FencingOverShape,
    RelistedShape,
  ],
  sites: sitesOfSurroundings,
  rules: rulesOfSurroundings,
  configure: (self, given) => configure(settingsOfSurroundings, self, given),
  initial: (context, kept) => firstState(rulesOfSurroundings, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfSurroundings, context, state, input, watch),
  quick: quickStep(rulesOfSurroundings, copyOfSurroundings),
}

export interface NodelistLawsConfig {}

export interface NodelistLawsState {
  readonly files: SortedMap<NodeId, Listing>
  readonly rings: SortedMap<NodeId, SortedSet<NodeId>>
  /** Nodes on which a reload has delisted node 3. */
  readonly edges: SortedSet<NodeId>
  readonly unfenced: SortedSet<NodeId>
  /** Nodes that have had a new ring or a changed file since their last snapshot. */
  readonly prompted: SortedSet<NodeId>
  readonly removals: boolean
  readonly armed: SortedSet<Named>
}

type NodelistLawsGiven = Given<NodelistLawsConfig>
type NodelistLawsReading = Reading<NodelistLawsConfig, NodelistLawsState>
type NodelistLawsWork = Work<NodelistLawsConfig, NodelistLawsState>

/** The state before `start`. */
function freshOfNodelistLaws(): NodelistLawsState {
  return {
    files: emptyMap<NodeId, Listing>(),
    rings: emptyMap<NodeId, SortedSet<NodeId>>(),
    edges: emptySet<NodeId>(),
    unfenced: emptySet<NodeId>(),
    prompted: emptySet<NodeId>(),
    removals: false,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfNodelistLaws(state: NodelistLawsState): Open<NodelistLawsState> {
  return {
    files: state.files,
    rings: state.rings,
    edges: state.edges,
    unfenced: state.unfenced,
    prompted: state.prompted,
    removals: state.removals,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfNodelistLaws(name: string): Reaction<NodelistLawsWork> {
  return match<string, Reaction<NodelistLawsWork>>(name)
    .with('start', () => () => {})
    .with('Regular', () => (x, { body, at }) => onRegular(x, body as Regular, at))
    .with('FencingOver', () => (x, { body, at }) => onFencingOver(x, body as FencingOver, at))
    .with('Relisted', () => (x, { body, at }) => onRelisted(x, body as Relisted, at))
    .with('crash', () => (x, { at }) => onCrash(x, at))
    .with('ShareNodelist', () => (x, { at }) => onShareNodelist(x, at))
    .with('Amend', () => (x, { body, at }) => onAmendNodes(x, body as AmendNodes, at))
    .otherwise(() => ignoring('not handled here'))
}

function onRegular(x: NodelistLawsWork, { members }: Regular, node: NodeId): void {
  const { state } = x
  state.rings = x.wrote(0, put(state.rings, node, members))
  state.prompted = x.wrote(1, union(state.prompted, setOf<NodeId>([node])))
  if (x.asked(2, size(members) >= 2)) {
    state.unfenced = x.wrote(3, union(state.unfenced, members))
  }
}

function onFencingOver(x: NodelistLawsWork, { node: target }: FencingOver, node: NodeId): void {
  const { state } = x
  state.unfenced = x.wrote(4, without(state.unfenced, setOf<NodeId>([target])))
}

function onRelisted(x: NodelistLawsWork, { listing, succeeded }: Relisted, node: NodeId): void {
  const { state } = x
  // nothing has changed
  if (!x.asked(5, succeeded && !same(listing, fileOfNodelistLaws(x, node)))) return x.refuse(5)
  if (x.asked(
    6,
    has(fileOfNodelistLaws(x, node).ids, 3) && same(listing.ids, without(everybody, setOf<NodeId>([3]))),
  )) {
    state.edges = x.wrote(7, union(state.edges, setOf<NodeId>([node])))
  }
  state.files = x.wrote(8, put(state.files, node, listing))
  state.prompted = x.wrote(9, union(state.prompted, setOf<NodeId>([node])))
}

function onCrash(x: NodelistLawsWork, node: NodeId): void {
  const { state } = x
  state.files = x.wrote(10, dropKeys(state.files, setOf<NodeId>([node])))
  state.edges = x.wrote(11, without(state.edges, setOf<NodeId>([node])))
}

function onShareNodelist(x: NodelistLawsWork, node: NodeId): void {
  const { state } = x
  x.assert(12, 'onlyOnChange', has(state.prompted, node))
  state.prompted = x.wrote(13, without(state.prompted, setOf<NodeId>([node])))
}

function onAmendNodes(x: NodelistLawsWork, { added, removed }: AmendNodes, node: NodeId): void {
  const { state } = x
  x.assert(
    14,
    'listedAndSeen',
    keysOf(added).items.every(
      n => has(valueAt(state.rings, node, '134:37'), n) &&
        deciding(x, node).items.every(ids => size(ids) === 0 || has(ids, n))
    ),
  )
  x.assert(
    15,
    'onlyByDelisting',
    size(removed) === 0 ||
      same(removed, setOf<NodeId>([3])) &&
        meets(state.edges, valueAt(state.rings, node, '137:57')) &&
        same(deciding(x, node), setOf<SortedSet<NodeId>>([without(everybody, setOf<NodeId>([3]))])),
  )
  x.assert(16, 'offlineAndClean', !meets(removed, union(valueAt(state.rings, node, '139:47'), state.unfenced)))
  x.assert(17, 'needsQuorum', size(valueAt(state.rings, node, '141:30')) >= 2)
  state.removals = x.wrote(18, state.removals || size(removed) !== 0)
}

function fileOfNodelistLaws({ state }: NodelistLawsReading, node: NodeId): Listing {
  return get(state.files, node) ?? original
}

function deciding(x: NodelistLawsReading, node: NodeId): SortedSet<SortedSet<NodeId>> {
  const { state } = x
  return setOf<SortedSet<NodeId>>(
    valueAt(state.rings, node, '108:28').items.filter(
      n => !valueAt(state.rings, node, '108:54').items.some(
        m => fileOfNodelistLaws(x, m).version > fileOfNodelistLaws(x, n).version
      )
    ).map(n => fileOfNodelistLaws(x, n).ids),
  )
}

const settingsOfNodelistLaws: Settings<NodelistLawsConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfNodelistLaws: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 111, column: 5, text: 'rings[node] := members', field: 'rings' },
  /* 1 */ { kind: 'assign', file, line: 112, column: 5, text: 'prompted := prompted + { node }', field: 'prompted' },
  /* 2 */ { kind: 'if', file, line: 113, column: 8, text: 'size(members) >= 2' },
  /* 3 */ { kind: 'assign', file, line: 113, column: 29, text: 'unfenced := unfenced + members', field: 'unfenced' },
  /* 4 */ { kind: 'assign', file, line: 115, column: 42, text: 'unfenced := unfenced - { target }', field: 'unfenced' },
  /* 5 */ { kind: 'when', file, line: 117, column: 10, text: 'succeeded and listing != file(node)', reason: 'nothing has changed' },
  /* 6 */ { kind: 'if', file, line: 118, column: 8, text: '3 in file(node).ids and listing.ids == everybody - { 3 }' },
  /* 7 */ { kind: 'assign', file, line: 118, column: 67, text: 'edges := edges + { node }', field: 'edges' },
  /* 8 */ { kind: 'assign', file, line: 119, column: 5, text: 'files[node] := listing', field: 'files' },
  /* 9 */ { kind: 'assign', file, line: 120, column: 5, text: 'prompted := prompted + { node }', field: 'prompted' },
  /* 10 */ { kind: 'assign', file, line: 123, column: 5, text: 'files := files - { node }', field: 'files' },
  /* 11 */ { kind: 'assign', file, line: 124, column: 5, text: 'edges := edges - { node }', field: 'edges' },
  /* 12 */ { kind: 'assert', file, line: 128, column: 26, text: 'node in prompted' },
  /* 13 */ { kind: 'assign', file, line: 129, column: 5, text: 'prompted := prompted - { node }', field: 'prompted' },
  /* 14 */ { kind: 'assert', file, line: 134, column: 7, text: 'forall n in keys(added): n in rings[node] and forall ids in deciding(node): ids == {} or n in ids' },
  /* 15 */ { kind: 'assert', file, line: 137, column: 7, text: 'removed == {} or removed == { 3 } and edges meets rings[node] and deciding(node) == { everybody - { 3 } }' },
  /* 16 */ { kind: 'assert', file, line: 139, column: 29, text: 'not removed meets rings[node] + unfenced' },
  /* 17 */ { kind: 'assert', file, line: 141, column: 25, text: 'size(rings[node]) >= 2' },
  /* 18 */ { kind: 'assign', file, line: 142, column: 5, text: 'removals := removals or removed != {}', field: 'removals' },
]

const rulesOfNodelistLaws: Rules<NodelistLawsConfig, NodelistLawsState> = {
  state: [
    { name: 'files', shape: { kind: 'map', key: { kind: 'node' }, of: ListingShape }, durable: false },
    {
      name: 'rings',
      shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'set', of: { kind: 'node' } } },
      durable: false,
    },
    { name: 'edges', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'unfenced', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'prompted', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'removals', shape: { kind: 'bool' }, durable: false },
  ],
  fresh: freshOfNodelistLaws,
  react: reactOfNodelistLaws,
  draft: (before, write) => produce<NodelistLawsState, Open<NodelistLawsState>>(before, write),
}

/** Checks each amendment against an independent record of files, rings and fencing. */
export const NodelistLaws: Machine<NodelistLawsConfig, NodelistLawsState> = {
  kind: 'monitor',
  name: 'NodelistLaws',
  module: 'cluster/models/nodelist',
  hash: $hashes['cluster/models/nodelist.NodelistLaws'],
  imports: 'c8f640a2c87ac678',
  config: settingsOfNodelistLaws.fields,
  phases: [],
  state: rulesOfNodelistLaws.state,
  timers: [],
  receives: [],
  hears: [
    RegularShape,
    FencingOverShape,
    RelistedShape,
    ShareNodelistShape,
    AmendNodesShape,
    { kind: 'record', name: 'crash', tag: true, fields: [] },
  ],
  sends: [],
  emits: [],
  sites: sitesOfNodelistLaws,
  rules: rulesOfNodelistLaws,
  configure: (self, given) => configure(settingsOfNodelistLaws, self, given),
  initial: (context, kept) => firstState(rulesOfNodelistLaws, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfNodelistLaws, context, state, input, watch),
  quick: quickStep(rulesOfNodelistLaws, copyOfNodelistLaws),
}

export interface SilenceConfig {}

export interface SilenceState {
  readonly armed: SortedSet<Named>
}

type SilenceGiven = Given<SilenceConfig>
type SilenceReading = Reading<SilenceConfig, SilenceState>
type SilenceWork = Work<SilenceConfig, SilenceState>

/** The state before `start`. */
function freshOfSilence(): SilenceState {
  return {
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfSilence(state: SilenceState): Open<SilenceState> {
  return {
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfSilence(name: string): Reaction<SilenceWork> {
  return match<string, Reaction<SilenceWork>>(name)
    .with('start', () => () => {})
    .with('ShareNodelist', () => (x, { at }) => onShareNodelistOfSilence(x, at))
    .with('Amend', () => (x, { at }) => onAmendNodesOfSilence(x, at))
    .with('PeersAre', () => (x, { at }) => onPeersChanged(x, at))
    .with('Deferred', () => (x, { at }) => onDeferred(x, at))
    .otherwise(() => ignoring('not handled here'))
}

function onShareNodelistOfSilence(x: SilenceWork, node: NodeId): void {
  x.assert(0, 'sharesNothing', false)
}

function onAmendNodesOfSilence(x: SilenceWork, node: NodeId): void {
  x.assert(1, 'amendsNothing', false)
}

function onPeersChanged(x: SilenceWork, node: NodeId): void {
  x.assert(2, 'keepsPeers', false)
}

function onDeferred(x: SilenceWork, node: NodeId): void {
  x.assert(3, 'warnsOfNothing', false)
}

const settingsOfSilence: Settings<SilenceConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfSilence: readonly Site[] = [
  /* 0 */ { kind: 'assert', file, line: 148, column: 52, text: 'false' },
  /* 1 */ { kind: 'assert', file, line: 149, column: 49, text: 'false' },
  /* 2 */ { kind: 'assert', file, line: 150, column: 48, text: 'false' },
  /* 3 */ { kind: 'assert', file, line: 151, column: 48, text: 'false' },
]

const rulesOfSilence: Rules<SilenceConfig, SilenceState> = {
  state: [],
  fresh: freshOfSilence,
  react: reactOfSilence,
  draft: (before, write) => produce<SilenceState, Open<SilenceState>>(before, write),
}

/** NL10: without `dynamic: 1`, the machine has no effect. */
export const Silence: Machine<SilenceConfig, SilenceState> = {
  kind: 'monitor',
  name: 'Silence',
  module: 'cluster/models/nodelist',
  hash: $hashes['cluster/models/nodelist.Silence'],
  imports: 'c8f640a2c87ac678',
  config: settingsOfSilence.fields,
  phases: [],
  state: rulesOfSilence.state,
  timers: [],
  receives: [],
  hears: [ShareNodelistShape, AmendNodesShape, PeersChangedShape, DeferredShape],
  sends: [],
  emits: [],
  sites: sitesOfSilence,
  rules: rulesOfSilence,
  configure: (self, given) => configure(settingsOfSilence, self, given),
  initial: (context, kept) => firstState(rulesOfSilence, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfSilence, context, state, input, watch),
  quick: quickStep(rulesOfSilence, copyOfSilence),
}
