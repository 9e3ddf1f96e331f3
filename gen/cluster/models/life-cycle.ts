// Written by `npm run gen` from spec/cluster/models/life-cycle.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../../src/core/machine.ts'
import {
  alter,
  among,
  dropKeys,
  emptyMap,
  emptySet,
  get,
  given,
  has,
  indices,
  keysOf,
  merge,
  pairs,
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
import { List, type Rec, type SortedMap, type SortedSet, maker, mapOf, setOf } from '../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../src/core/work.ts'
import { noEdits } from '../../cluster/edits.ts'
import type { Call } from '../../cluster/fence-levels.ts'
import { type FencingOver, FencingOverShape, type FencingWanted, FencingWantedShape } from '../../cluster/fencer.ts'
import type { NodeName, NodelistFile } from '../../cluster/identity.ts'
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
  type ClusterRequest,
  type Configuration,
  type FirstCib,
  FirstCibShape,
  type Planned,
  PlannedShape,
  type RunAgent,
  RunAgentShape,
  type SubmitRequest,
  SubmitRequestShape,
  type Synchronized,
  SynchronizedShape,
} from '../../cluster/messages.ts'
import { trial, value, withOption } from '../../cluster/models/cibs.ts'
import { type ChangeCib, ChangeCibShape, type CibChange } from '../../cluster/models/editor.ts'
import {
  type Carried,
  type Deliver,
  DeliverShape,
  type Multicast,
  MulticastShape,
  type View,
  ViewShape,
} from '../../cluster/models/nodelist.ts'
import { type Listing, type Relisted, RelistedShape } from '../../cluster/nodelist.ts'
import type { AgentResult } from '../../cluster/outcomes.ts'
import { type Home, HomeShape } from '../../cluster/provenance.ts'
import {
  type CibLoaded,
  CibLoadedShape,
  type SaveCib,
  SaveCibShape,
  type Stored,
  StoredShape,
} from '../../cluster/replication.ts'
import {
  type Described,
  DescribedShape,
  type Description,
  type HomeLoaded,
  HomeLoadedShape,
  type KeptNamesLoaded,
  KeptNamesLoadedShape,
  type SaveHome,
  SaveHomeShape,
  type SaveKeptNames,
  SaveKeptNamesShape,
  type SupplyCib,
  SupplyCibShape,
  type TurnedAway,
  TurnedAwayShape,
} from '../../cluster/replication/introductions.ts'
import type { Revision } from '../../cluster/revisions.ts'
import { $hashes } from '../../hashes.ts'
import type { Cib, Constraint, Location } from '../../policy/cib.ts'
import { exitNotRunning, exitOk, statusDone, taskMonitor, taskStart, taskStop } from '../../policy/ocf.ts'
import { unknown_ } from '../../policy/state.ts'
import type { Rule } from '../../policy/values.ts'
import { type Regular, RegularShape, type Ring, type SyncDone, SyncDoneShape } from '../../totem/types.ts'
import { type QuorumChanged, QuorumChangedShape } from '../../votequorum/messages.ts'

/**
 * The life cycle of nodes, with the real controller. Here a node of the model is only an id: the machine behind it can be renamed or
 * replaced, and can have the state folder of another cluster. The fence device knows machines by name alone.
 *
 * The models named `…Before` use protocol 8, which takes the CIB's names and every folder as given, and show the faults.
 */

const file = 'spec/cluster/models/life-cycle.mu'
const { int, itemAt, min, nested, replaceAt, valueAt } = partialOps(file)

/**
 * What happens to a node before its next start. `Renamed`: its machine is called `z`. `Replaced`: a new machine `z` takes its id, and
 * the old one runs on. `Misnamed`: its file swaps its name with that of node 1. `Rekeyed`: it gets a new key. The other cases are its
 * state folder: that of a cluster with another key, that of one with the very same files, a damaged one, an empty one, or one of
 * release 0.4.2.
 */
export type Overhaul =
  | 'Renamed'
  | 'Replaced'
  | 'ThirdReplaced'
  | 'Misnamed'
  | 'Rekeyed'
  | 'ForeignFolder'
  | 'TwinFolder'
  | 'DamagedFolder'
  | 'EmptyFolder'
  | 'EarlierFolder'

export type Prepare = Rec & { readonly kind: 'Prepare'; readonly overhaul: Overhaul }

/**
 * An export whose nodes are right, have other ids, include a retired machine, or lack a member. The last sets `maintenance-mode`.
 */
export type Export = 'Current' | 'OtherIds' | 'OldName' | 'Fewer' | 'InMaintenance'

export type LoadExport = Rec & { readonly kind: 'LoadExport'; readonly export: Export }

/** A reload of a newer file, which gives id 3 to `z` or lacks it. */
export type ReloadFile = Rec & { readonly kind: 'ReloadFile'; readonly reuses: boolean }

/** A reload of a file that calls node 3 as the CIB of release 0.4.2 does. */
export type ListStoredName = Rec & { readonly kind: 'ListStoredName' }

export type StopNode = Rec & { readonly kind: 'StopNode' }

/**
 * The ground truth: a machine has booted as the emitting node, has started or stopped the resource, or was switched off as `node`.
 */
export type MachineBooted = Rec & { readonly kind: 'MachineBooted'; readonly name: string; readonly formerly: string }

export type MachineRuns = Rec & { readonly kind: 'MachineRuns'; readonly name: string; readonly active: boolean }

export type MachineFenced = Rec & { readonly kind: 'MachineFenced'; readonly name: string; readonly node: NodeId }

export const OverhaulShape: EnumShape = {
  kind: 'enum',
  name: 'Overhaul',
  cases: [
    { name: 'Renamed', fields: [] },
    { name: 'Replaced', fields: [] },
    { name: 'ThirdReplaced', fields: [] },
    { name: 'Misnamed', fields: [] },
    { name: 'Rekeyed', fields: [] },
    { name: 'ForeignFolder', fields: [] },
    { name: 'TwinFolder', fields: [] },
    { name: 'DamagedFolder', fields: [] },
    { name: 'EmptyFolder', fields: [] },
    { name: 'EarlierFolder', fields: [] },
  ],
}

export const PrepareShape: RecordShape = {
  kind: 'record',
  name: 'Prepare',
  tag: true,
  fields: [{ name: 'overhaul', shape: OverhaulShape }],
}

export const ExportShape: EnumShape = {
  kind: 'enum',
  name: 'Export',
  cases: [
    { name: 'Current', fields: [] },
    { name: 'OtherIds', fields: [] },
    { name: 'OldName', fields: [] },
    { name: 'Fewer', fields: [] },
    { name: 'InMaintenance', fields: [] },
  ],
}

export const LoadExportShape: RecordShape = {
  kind: 'record',
  name: 'LoadExport',
  tag: true,
  fields: [{ name: 'export', shape: ExportShape }],
}

export const ReloadFileShape: RecordShape = {
  kind: 'record',
  name: 'ReloadFile',
  tag: true,
  fields: [{ name: 'reuses', shape: { kind: 'bool' } }],
}

export const ListStoredNameShape: RecordShape = { kind: 'record', name: 'ListStoredName', tag: true, fields: [] }

export const StopNodeShape: RecordShape = { kind: 'record', name: 'StopNode', tag: true, fields: [] }

export const MachineBootedShape: RecordShape = {
  kind: 'record',
  name: 'MachineBooted',
  tag: true,
  fields: [{ name: 'name', shape: { kind: 'text' } }, { name: 'formerly', shape: { kind: 'text' } }],
}

export const MachineRunsShape: RecordShape = {
  kind: 'record',
  name: 'MachineRuns',
  tag: true,
  fields: [{ name: 'name', shape: { kind: 'text' } }, { name: 'active', shape: { kind: 'bool' } }],
}

export const MachineFencedShape: RecordShape = {
  kind: 'record',
  name: 'MachineFenced',
  tag: true,
  fields: [{ name: 'name', shape: { kind: 'text' } }, { name: 'node', shape: { kind: 'node' } }],
}

const Home$ = maker<Home>('name', 'keys', 'nodes', 'firstCib')
const Listing$ = maker<Listing>('dynamic', 'version', 'ids')
const Known$ = maker<Rule>('kind', 'holds')
const Location$ = maker<Location>('name', 'resource', 'role', 'rule', 'score', 'attribute', 'discovery')
const RscLocation$ = maker<Constraint>('kind', '_1')
const Cluster$ = maker<Cluster>('source', 'cib', 'hosts')
const Ring$ = maker<Ring>('rep', 'seq')
const Revision$ = maker<Revision>('ring', 'epoch')
const Configuration$ = maker<Configuration>('cluster', 'lineage', 'standby', 'defined', 'imported', 'edits')
const Stored$ = maker<Stored>('current', 'discarded')
const fences$ = maker<Named>('kind')
const MachineBooted$ = maker<MachineBooted>('kind', 'name', 'formerly')
const CibLoaded$ = maker<CibLoaded>('kind', 'stored')
const HomeLoaded$ = maker<HomeLoaded>('kind', 'home')
const KeptNamesLoaded$ = maker<KeptNamesLoaded>('kind', 'kept')
const Relisted$ = maker<Relisted>('kind', 'listing', 'succeeded')
const RequestShutdown$ = maker<ClusterRequest>('kind')
const SubmitRequest$ = maker<SubmitRequest>('kind', 'id', 'order')
const SupplyCib$ = maker<SupplyCib>('kind', 'cluster')
const Whole$ = maker<CibChange>('kind', 'cluster', 'changed')
const ChangeCib$ = maker<ChangeCib>('kind', 'id', 'change')
const Highest$ = maker<Carried>('kind', 'seq')
const Multicast$ = maker<Multicast>('kind', 'payload')
const Word$ = maker<Carried>('kind', 'word')
const Announced$ = maker<Announced>('kind', 'word', 'from')
const Regular$ = maker<Regular>('kind', 'ring', 'members')
const QuorumChanged$ = maker<QuorumChanged>('kind', 'quorate', 'members', 'total', 'quorum', 'expected')
const SyncDone$ = maker<SyncDone>('kind', 'ring')
const CallDue$ = maker<CallDue>('kind', 'job')
const MachineRuns$ = maker<MachineRuns>('kind', 'name', 'active')
const AgentResult$ = maker<AgentResult>('status', 'code', 'at', 'reason')
const AgentExited$ = maker<AgentExited>('kind', 'job', 'ending')
const MachineFenced$ = maker<MachineFenced>('kind', 'name', 'node')
const FencingOver$ = maker<FencingOver>('kind', 'node', 'action', 'done', 'succeeded')
const NodeName$ = maker<NodeName>('name', 'key', 'id', 'unnamed', 'satellite')
const NodelistFile$ = maker<NodelistFile>('version', 'dynamic', 'names')
const Description$ = maker<Description>('file', 'home', 'cluster', 'named', 'damaged')
const Described$ = maker<Described>('kind', 'description')

const Overhaul$Renamed$Replaced = setOf<Overhaul>(['Renamed', 'Replaced'])
const Overhaul$ForeignFolder$TwinFolder = setOf<Overhaul>(['ForeignFolder', 'TwinFolder'])
const Overhaul$Replaced$DamagedFolder$EmptyFolder = setOf<Overhaul>(['Replaced', 'DamagedFolder', 'EmptyFolder'])

export const machines: SortedMap<NodeId, string> = mapOf<NodeId, string>([[1, 'a'], [2, 'b'], [3, 'c']])

export const shopHome: Home = Home$({ name: 'shop', keys: setOf<string>(['key']), nodes: '', firstCib: 'web' })

export const dynamicList: Listing = Listing$({ dynamic: true, version: 0, ids: setOf<NodeId>([1, 2, 3]) })

/** A CIB whose resource avoids `a` and `b`. Its text names its cluster. */
export function cibWith(source: string, names: List<string>, hosts: SortedMap<NodeId, number>): Cluster {
  let cib: Cib = trial(names, true, List.of<number>())
  for (const h of indices(names).items) {
    if (!among<string>(itemAt(names, h, '70:8'), 'a', 'b')) {
      cib = alter(cib, {
        nodes: replaceAt(
          cib.nodes,
          h,
          alter(itemAt(cib.nodes, h, '71:7'), {
            permanent: replaceAt(
              itemAt(cib.nodes, h, '71:7').permanent,
              0,
              alter(itemAt(itemAt(cib.nodes, h, '71:7').permanent, 0, '71:7'), {
                values: put(
                  itemAt(itemAt(cib.nodes, h, '71:7').permanent, 0, '71:7').values,
                  'liked',
                  alter(value('', null, null), { score: 9 }),
                ),
              }),
              '71:7',
            ),
          }),
          '71:7',
        ),
      })
    }
  }
  cib = alter(cib, {
    constraints: List.of<Constraint>(
      RscLocation$({
        kind: 'Places',
        _1: Location$({
          name: '',
          resource: 0,
          role: unknown_,
          rule: Known$({ kind: 'Known', holds: true }),
          score: 0,
          attribute: 'liked',
          discovery: 'always',
        }),
      }),
    ),
  })
  return Cluster$({ source, cib, hosts })
}

/** The exports as release 0.4.2 compiled and stored them. */
export function exported(export2: Export): Cluster {
  return nested(
    () => {
      if (export2 === 'Current') return cibWith(
        'shop',
        List.of<string>('a', 'b', 'c'),
        mapOf<NodeId, number>([[1, 0], [2, 1], [3, 2]]),
      )
      if (export2 === 'OtherIds') return cibWith(
        'shop',
        List.of<string>('a', 'c'),
        mapOf<NodeId, number>([[1, 0], [2, 1], [3, 1]]),
      )
      if (export2 === 'OldName') return cibWith(
        'shop',
        List.of<string>('a', 'b', 'y'),
        mapOf<NodeId, number>([[1, 0], [2, 1], [3, 2]]),
      )
      if (export2 === 'InMaintenance') return withOption(exported('Current'), 'maintenance-mode', true)
      return cibWith('shop', List.of<string>('a', 'b'), mapOf<NodeId, number>([[1, 0], [2, 1]]))
    },
    '91:1',
  )
}

export function storedAs(cluster: Cluster, seq: number): Stored {
  const lineage = List.of<Revision>(Revision$({ ring: Ring$({ rep: 1, seq }), epoch: 1 }))
  return Stored$({
    current: Configuration$({
      cluster,
      lineage,
      standby: emptyMap<NodeId, boolean>(),
      defined: emptyMap<string, Revision>(),
      imported: null,
      edits: noEdits,
    }),
    discarded: List.of<Configuration>(),
  })
}

export function firstCib(): Cluster {
  return alter(exported('Current'), { source: 'first' })
}

export interface InstallationConfig {
  /** Otherwise the node's own file has dropped it, so the members ignore its `Introduction`. */
  readonly listsItself: boolean
  readonly export: Export
  /** The overhaul before the first start. */
  readonly first: Overhaul | null
  readonly dynamic: boolean
  /** No configuration fits on the disk. */
  readonly full: boolean
}

export interface InstallationState {
  readonly name: string
  readonly listed: SortedMap<NodeId, string>
  readonly version: number
  readonly key: string
  readonly disk: Stored | null
  readonly diskHome: Home | null
  readonly diskNames: SortedMap<NodeId, string>
  readonly damaged: boolean
  readonly planned: Overhaul | null
  readonly highest: number
  readonly view: SortedSet<NodeId>
  readonly silent: SortedSet<NodeId>
  readonly targets: SortedMap<NodeId, string>
  readonly active: boolean
  readonly armed: SortedSet<Named>
}

type InstallationGiven = Given<InstallationConfig>
type InstallationReading = Reading<InstallationConfig, InstallationState>
type InstallationWork = Work<InstallationConfig, InstallationState>

const fences: Named = fences$({ kind: 'fences' })

/** The state before `start`. */
function freshOfInstallation({ config, self }: InstallationGiven): InstallationState {
  return {
    name: valueAt(machines, self, '127:18'),
    listed: machines,
    version: 0,
    key: 'key',
    disk: storedAs(exported(config.export), 1),
    diskHome: shopHome,
    diskNames: emptyMap<NodeId, string>(),
    damaged: false,
    planned: config.first,
    highest: 1,
    view: emptySet<NodeId>(),
    silent: emptySet<NodeId>(),
    targets: emptyMap<NodeId, string>(),
    active: false,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfInstallation(state: InstallationState): Open<InstallationState> {
  return {
    name: state.name,
    listed: state.listed,
    version: state.version,
    key: state.key,
    disk: state.disk,
    diskHome: state.diskHome,
    diskNames: state.diskNames,
    damaged: state.damaged,
    planned: state.planned,
    highest: state.highest,
    view: state.view,
    silent: state.silent,
    targets: state.targets,
    active: state.active,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfInstallation(name: string): Reaction<InstallationWork> {
  return match<string, Reaction<InstallationWork>>(name)
    .with('Prepare', () => (x, { body }) => onPrepare(x, body as Prepare))
    .with('start', () => x => onStart(x))
    .with('SaveCib', () => (x, { body }) => onSaveCib(x, body as SaveCib))
    .with('SaveHome', () => (x, { body }) => onSaveHome(x, body as SaveHome))
    .with('SaveKeptNames', () => (x, { body }) => onSaveKeptNames(x, body as SaveKeptNames))
    .with('FirstCib', () => x => onFirstCib(x))
    .with('Synchronized', () => x => onSynchronized(x))
    .with('ReloadFile', () => (x, { body }) => onReloadFile(x, body as ReloadFile))
    .with('ListStoredName', () => x => onListStoredName(x))
    .with('StopNode', () => x => onStopNode(x))
    .with('LoadExport', () => (x, { body }) => onLoadExport(x, body as LoadExport))
    .with('View', () => (x, { body }) => onView(x, body as View))
    .with('Announce', () => (x, { body }) => onAnnounce(x, body as Announce))
    .with('Deliver', () => (x, { body }) => onDeliver(x, body as Deliver))
    .with('Run', () => (x, { body }) => onRunAgent(x, body as RunAgent))
    .with('FencingWanted', () => (x, { body }) => onFencingWanted(x, body as FencingWanted))
    .with('fences', () => x => onFences(x))
    .otherwise(() => ignoring('not handled here'))
}

function onPrepare(x: InstallationWork, { overhaul }: Prepare): void {
  const { state } = x
  state.planned = x.wrote(22, overhaul)
}

function onStart(x: InstallationWork): void {
  const { state } = x
  const formerly: string = state.planned === 'Replaced' ? 'z' : state.name
  const overhaul = state.planned
  if (overhaul !== null) {
    carryOut(x, overhaul)
  } else {}
  state.planned = x.wrote(23, null)
  x.emit(MachineBooted$({ kind: 'MachineBooted', name: state.name, formerly }))
  x.emit(CibLoaded$({ kind: 'CibLoaded', stored: state.disk }))
  const home = state.diskHome
  if (home !== null) {
    x.emit(HomeLoaded$({ kind: 'HomeLoaded', home }))
  } else {}
  if (x.asked(24, size(state.diskNames) !== 0)) {
    x.emit(KeptNamesLoaded$({ kind: 'KeptNamesLoaded', kept: state.diskNames }))
  }
}

function onSaveCib(x: InstallationWork, { stored }: SaveCib): void {
  const { config, state } = x
  if (x.asked(25, !config.full)) {
    state.disk = x.wrote(26, stored)
  }
}

function onSaveHome(x: InstallationWork, { home }: SaveHome): void {
  const { state } = x
  state.diskHome = x.wrote(27, home)
}

function onSaveKeptNames(x: InstallationWork, { kept }: SaveKeptNames): void {
  const { state } = x
  state.diskNames = x.wrote(28, kept)
}

function onFirstCib(x: InstallationWork): void {
  describe(x)
}

function onSynchronized(x: InstallationWork): void {
  describe(x)
}

function onReloadFile(x: InstallationWork, { reuses }: ReloadFile): void {
  const { config, state } = x
  state.listed = x.wrote(
    29,
    reuses ? merge(state.listed, mapOf<NodeId, string>([[3, 'z']])) : dropKeys(state.listed, setOf<NodeId>([3])),
  )
  state.version = x.wrote(30, int(state.version + 1, '208:16'))
  x.emit(Relisted$({
    kind: 'Relisted',
    listing: Listing$({ dynamic: config.dynamic, version: state.version, ids: keysOf(state.listed) }),
    succeeded: true,
  }))
  describe(x)
}

function onListStoredName(x: InstallationWork): void {
  const { state } = x
  state.listed = x.wrote(31, put(state.listed, 3, 'y'))
  describe(x)
}

function onStopNode(x: InstallationWork): void {
  x.emit(SubmitRequest$({ kind: 'Ask', id: 2, order: RequestShutdown$({ kind: 'Retire' }) }))
}

function onLoadExport(x: InstallationWork, { export: export2 }: LoadExport): void {
  x.emit(SupplyCib$({ kind: 'SupplyCib', cluster: exported(export2) }))
  x.emit(ChangeCib$({
    kind: 'ChangeCib',
    id: 1,
    change: Whole$({ kind: 'Whole', cluster: exported(export2), changed: emptySet<string>() }),
  }))
}

function onView(x: InstallationWork, { members }: View): void {
  const { state } = x
  state.view = x.wrote(32, members)
  state.silent = x.wrote(33, members)
  state.targets = x.wrote(34, emptyMap<NodeId, string>())
  x.cancel(fences)
  x.emit(Multicast$({ kind: 'Multicast', payload: Highest$({ kind: 'Highest', seq: state.highest }) }))
}

function onAnnounce(x: InstallationWork, { word: msg }: Announce): void {
  x.emit(Multicast$({ kind: 'Multicast', payload: Word$({ kind: 'Word', word: msg }) }))
}

function onDeliver(x: InstallationWork, { payload, from: from2 }: Deliver): void {
  const { state } = x
  if (payload.kind === 'Word') {
    const { word: msg } = payload
    x.emit(Announced$({ kind: 'Announced', word: msg, from: from2 }))
  } else {
    const { seq } = payload
    state.highest = x.wrote(35, Math.max(state.highest, int(seq + 1, '234:33')))
    state.silent = x.wrote(36, without(state.silent, setOf<NodeId>([from2])))
    if (!x.asked(37, size(state.silent) === 0)) return x.refuse(37) // some members have not proposed a number yet
    const ring = Ring$({ rep: min(state.view, '237:30'), seq: state.highest })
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

function onRunAgent(x: InstallationWork, { job }: RunAgent): void {
  const { state } = x
  x.emit(CallDue$({ kind: 'CallDue', job }))
  if (x.asked(38, job.task !== taskMonitor)) {
    state.active = x.wrote(39, job.task === taskStart)
    x.emit(MachineRuns$({ kind: 'MachineRuns', name: state.name, active: state.active }))
  }
  x.emit(AgentExited$({
    kind: 'Ended',
    job,
    ending: AgentResult$({
      status: statusDone,
      code: state.active || job.task === taskStop ? exitOk : exitNotRunning,
      at: 0,
      reason: '',
    }),
  }))
}

function onFencingWanted(x: InstallationWork, { node, request }: FencingWanted): void {
  const { state } = x
  state.targets = x.wrote(40, put(state.targets, node, request.name))
  x.arm(fences, 5000)
}

function onFences(x: InstallationWork): void {
  const { state } = x
  for (const [node, target] of pairs(state.targets)) {
    x.emit(MachineFenced$({ kind: 'MachineFenced', name: target, node }))
    x.emit(FencingOver$({ kind: 'FencingOver', node, action: 'reboot', done: true, succeeded: emptySet<Call>() }))
  }
  state.targets = x.wrote(41, emptyMap<NodeId, string>())
}

function carryOut(x: InstallationWork, overhaul: Overhaul): void {
  const { self, state } = x
  if (x.asked(0, among<Overhaul>(overhaul, 'Renamed', 'Replaced'))) {
    state.name = x.wrote(1, 'z')
    state.listed = x.wrote(2, put(state.listed, self, state.name))
    state.version = x.wrote(3, 1)
  }
  if (x.asked(4, overhaul === 'ThirdReplaced')) {
    state.listed = x.wrote(5, put(state.listed, 3, 'z'))
    state.version = x.wrote(6, 1)
  }
  if (x.asked(7, overhaul === 'Misnamed')) {
    state.listed = x.wrote(8, merge(state.listed, mapOf<NodeId, string>([[1, state.name], [self, 'a']])))
  }
  if (x.asked(9, overhaul === 'EarlierFolder')) {
    state.diskHome = x.wrote(10, null)
  }
  if (x.asked(11, overhaul === 'Rekeyed')) {
    state.key = x.wrote(12, 'new key')
  }
  if (x.asked(13, among<Overhaul>(overhaul, 'ForeignFolder', 'TwinFolder'))) {
    state.highest = x.wrote(14, int(state.highest + 2, '170:18'))
    state.disk = x.wrote(15, storedAs(alter(exported('Current'), { source: 'staging' }), state.highest))
    state.diskHome = x.wrote(
      16,
      overhaul === 'TwinFolder' ? shopHome : alter(shopHome, { keys: setOf<string>(['other key']) }),
    )
  }
  if (x.asked(17, among<Overhaul>(overhaul, 'Replaced', 'DamagedFolder', 'EmptyFolder'))) {
    state.disk = x.wrote(18, null)
    state.diskHome = x.wrote(19, null)
    state.diskNames = x.wrote(20, emptyMap<NodeId, string>())
    state.damaged = x.wrote(21, overhaul === 'DamagedFolder')
  }
}

function describe(x: InstallationWork): void {
  const { config, self, state } = x
  const names = mapOf<NodeId, NodeName>(
    pairs(state.listed).filter(([n, one]) => config.listsItself || n !== self).map(
      ([n, one]) => [
        n,
        NodeName$({ name: one, key: one, id: value('', null, null), unnamed: false, satellite: false }),
      ] as const
    ),
  )
  const file2 = NodelistFile$({ version: state.version, dynamic: config.dynamic, names })
  const cluster: string = given(state.disk, it => it !== null ? it.current.cluster.source : 'first')
  x.emit(Described$({
    kind: 'Described',
    description: Description$({
      file: file2,
      home: alter(shopHome, {
        keys: setOf<string>([state.key]),
        nodes: get(state.listed, 3) === 'z' ? 'with z' : shopHome.nodes,
      }),
      cluster,
      named: '',
      damaged: state.damaged,
    }),
  }))
}

const settingsOfInstallation: Settings<InstallationConfig> = {
  fields: [
    { name: 'listsItself', shape: { kind: 'bool' }, optional: true },
    { name: 'export', shape: ExportShape, optional: true },
    { name: 'first', shape: { kind: 'option', of: OverhaulShape }, optional: true },
    { name: 'dynamic', shape: { kind: 'bool' }, optional: true },
    { name: 'full', shape: { kind: 'bool' }, optional: true },
  ],
  defaults: {
    listsItself: () => true,
    export: () => 'Current',
    first: () => null,
    dynamic: () => false,
    full: () => false,
  },
  requires: [],
}

const sitesOfInstallation: readonly Site[] = [
  /* 0 */ { kind: 'if', file, line: 157, column: 8, text: 'overhaul in { Renamed, Replaced }' },
  /* 1 */ { kind: 'assign', file, line: 158, column: 7, text: 'name := "z"', field: 'name' },
  /* 2 */ { kind: 'assign', file, line: 159, column: 7, text: 'listed[self] := name', field: 'listed' },
  /* 3 */ { kind: 'assign', file, line: 160, column: 7, text: 'version := 1', field: 'version' },
  /* 4 */ { kind: 'if', file, line: 162, column: 8, text: 'overhaul == ThirdReplaced' },
  /* 5 */ { kind: 'assign', file, line: 163, column: 7, text: 'listed[3] := "z"', field: 'listed' },
  /* 6 */ { kind: 'assign', file, line: 164, column: 7, text: 'version := 1', field: 'version' },
  /* 7 */ { kind: 'if', file, line: 166, column: 8, text: 'overhaul == Misnamed' },
  /* 8 */ { kind: 'assign', file, line: 166, column: 31, text: 'listed := listed + { 1: name, self: "a" }', field: 'listed' },
  /* 9 */ { kind: 'if', file, line: 167, column: 8, text: 'overhaul == EarlierFolder' },
  /* 10 */ { kind: 'assign', file, line: 167, column: 36, text: 'diskHome := None', field: 'diskHome' },
  /* 11 */ { kind: 'if', file, line: 168, column: 8, text: 'overhaul == Rekeyed' },
  /* 12 */ { kind: 'assign', file, line: 168, column: 30, text: 'key := "new key"', field: 'key' },
  /* 13 */ { kind: 'if', file, line: 169, column: 8, text: 'overhaul in { ForeignFolder, TwinFolder }' },
  /* 14 */ { kind: 'assign', file, line: 170, column: 7, text: 'highest := highest + 2', field: 'highest' },
  /* 15 */ { kind: 'assign', file, line: 171, column: 7, text: 'disk := Some(storedAs(exported(Current) with { source: "staging" }, highest))', field: 'disk' },
  /* 16 */ { kind: 'assign', file, line: 172, column: 7, text: 'diskHome := Some(if overhaul == TwinFolder then shopHome else shopHome with { keys: { "other key" } })', field: 'diskHome' },
  /* 17 */ { kind: 'if', file, line: 174, column: 8, text: 'overhaul in { Replaced, DamagedFolder, EmptyFolder }' },
  /* 18 */ { kind: 'assign', file, line: 175, column: 7, text: 'disk := None', field: 'disk' },
  /* 19 */ { kind: 'assign', file, line: 176, column: 7, text: 'diskHome := None', field: 'diskHome' },
  /* 20 */ { kind: 'assign', file, line: 177, column: 7, text: 'diskNames := {}', field: 'diskNames' },
  /* 21 */ { kind: 'assign', file, line: 178, column: 7, text: 'damaged := overhaul == DamagedFolder', field: 'damaged' },
  /* 22 */ { kind: 'assign', file, line: 146, column: 26, text: 'planned := Some(overhaul)', field: 'planned' },
  /* 23 */ { kind: 'assign', file, line: 150, column: 5, text: 'planned := None', field: 'planned' },
  /* 24 */ { kind: 'if', file, line: 154, column: 8, text: 'diskNames != {}' },
  /* 25 */ { kind: 'if', file, line: 182, column: 8, text: 'not config.full' },
  /* 26 */ { kind: 'assign', file, line: 182, column: 26, text: 'disk := Some(stored)', field: 'disk' },
  /* 27 */ { kind: 'assign', file, line: 184, column: 23, text: 'diskHome := Some(home)', field: 'diskHome' },
  /* 28 */ { kind: 'assign', file, line: 185, column: 28, text: 'diskNames := kept', field: 'diskNames' },
  /* 29 */ { kind: 'assign', file, line: 207, column: 5, text: 'listed := if reuses then listed + { 3: "z" } else listed - { 3 }', field: 'listed' },
  /* 30 */ { kind: 'assign', file, line: 208, column: 5, text: 'version := version + 1', field: 'version' },
  /* 31 */ { kind: 'assign', file, line: 213, column: 5, text: 'listed[3] := "y"', field: 'listed' },
  /* 32 */ { kind: 'assign', file, line: 223, column: 5, text: 'view := members', field: 'view' },
  /* 33 */ { kind: 'assign', file, line: 224, column: 5, text: 'silent := members', field: 'silent' },
  /* 34 */ { kind: 'assign', file, line: 225, column: 5, text: 'targets := {}', field: 'targets' },
  /* 35 */ { kind: 'assign', file, line: 234, column: 9, text: 'highest := max(highest, seq + 1)', field: 'highest' },
  /* 36 */ { kind: 'assign', file, line: 235, column: 9, text: 'silent := silent - { from }', field: 'silent' },
  /* 37 */ { kind: 'when', file, line: 236, column: 14, text: 'silent == {}', reason: 'some members have not proposed a number yet' },
  /* 38 */ { kind: 'if', file, line: 246, column: 8, text: 'job.task != taskMonitor' },
  /* 39 */ { kind: 'assign', file, line: 247, column: 7, text: 'active := job.task == taskStart', field: 'active' },
  /* 40 */ { kind: 'assign', file, line: 260, column: 5, text: 'targets[node] := request.name', field: 'targets' },
  /* 41 */ { kind: 'assign', file, line: 268, column: 5, text: 'targets := {}', field: 'targets' },
]

const rulesOfInstallation: Rules<InstallationConfig, InstallationState> = {
  state: [
    { name: 'name', shape: { kind: 'text' }, durable: true },
    { name: 'listed', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'text' } }, durable: true },
    { name: 'version', shape: { kind: 'int' }, durable: true },
    { name: 'key', shape: { kind: 'text' }, durable: true },
    { name: 'disk', shape: { kind: 'option', of: StoredShape }, durable: true },
    { name: 'diskHome', shape: { kind: 'option', of: HomeShape }, durable: true },
    { name: 'diskNames', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'text' } }, durable: true },
    { name: 'damaged', shape: { kind: 'bool' }, durable: true },
    { name: 'planned', shape: { kind: 'option', of: OverhaulShape }, durable: true },
    { name: 'highest', shape: { kind: 'int' }, durable: true },
    { name: 'view', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'silent', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'targets', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'text' } }, durable: false },
    { name: 'active', shape: { kind: 'bool' }, durable: false },
  ],
  fresh: freshOfInstallation,
  react: reactOfInstallation,
  draft: (before, write) => produce<InstallationState, Open<InstallationState>>(before, write),
}

/**
 * A machine with its files, its state folder, its agent and its end of the ring. A crash leaves its resource running.
 */
export const Installation: Machine<InstallationConfig, InstallationState, {
  hears: Prepare
    | SaveCib
    | SaveHome
    | SaveKeptNames
    | FirstCib
    | Synchronized
    | ReloadFile
    | ListStoredName
    | StopNode
    | LoadExport
    | View
    | Announce
    | Deliver
    | RunAgent
    | FencingWanted,
  emits: Described
    | MachineBooted
    | CibLoaded
    | HomeLoaded
    | KeptNamesLoaded
    | Relisted
    | SubmitRequest
    | SupplyCib
    | ChangeCib
    | Multicast
    | Announced
    | Regular
    | QuorumChanged
    | SyncDone
    | CallDue
    | MachineRuns
    | AgentExited
    | MachineFenced
    | FencingOver,
  messages: never,
}> = {
  kind: 'machine',
  name: 'Installation',
  module: 'cluster/models/life-cycle',
  hash: $hashes['cluster/models/life-cycle.Installation'],
  imports: '11216e22f9b37dc6',
  config: settingsOfInstallation.fields,
  phases: [],
  state: rulesOfInstallation.state,
  timers: [{ kind: 'record', name: 'fences', tag: true, fields: [] }],
  receives: [],
  hears: [
    PrepareShape,
    SaveCibShape,
    SaveHomeShape,
    SaveKeptNamesShape,
    FirstCibShape,
    SynchronizedShape,
    ReloadFileShape,
    ListStoredNameShape,
    StopNodeShape,
    LoadExportShape,
    ViewShape,
    AnnounceShape,
    DeliverShape,
    RunAgentShape,
    FencingWantedShape,
  ],
  sends: [],
  emits: [
    DescribedShape,
    MachineBootedShape,
    CibLoadedShape,
    HomeLoadedShape,
    KeptNamesLoadedShape,
    RelistedShape,
    SubmitRequestShape,
    SupplyCibShape,
    ChangeCibShape,
    MulticastShape,
    AnnouncedShape,
    RegularShape,
    QuorumChangedShape,
    SyncDoneShape,
    CallDueShape,
    MachineRunsShape,
    AgentExitedShape,
    MachineFencedShape,
    FencingOverShape,
  ],
  sites: sitesOfInstallation,
  rules: rulesOfInstallation,
  configure: (self, given) => configure(settingsOfInstallation, self, given),
  initial: (context, kept) => firstState(rulesOfInstallation, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfInstallation, context, state, input, watch),
  quick: quickStep(rulesOfInstallation, copyOfInstallation),
}

export interface MachinesConfig {}

export interface MachinesState {
  /**
   * The machine that last booted as each node, and the one that last took part in a quorate transition as that node.
   */
  readonly booted: SortedMap<NodeId, string>
  readonly serving: SortedMap<NodeId, string>
  readonly running: SortedSet<string>
  readonly turnedAway: boolean
  readonly armed: SortedSet<Named>
}

type MachinesGiven = Given<MachinesConfig>
type MachinesReading = Reading<MachinesConfig, MachinesState>
type MachinesWork = Work<MachinesConfig, MachinesState>

/** The state before `start`. */
function freshOfMachines(): MachinesState {
  return {
    booted: machines,
    serving: emptyMap<NodeId, string>(),
    running: emptySet<string>(),
    turnedAway: false,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfMachines(state: MachinesState): Open<MachinesState> {
  return {
    booted: state.booted,
    serving: state.serving,
    running: state.running,
    turnedAway: state.turnedAway,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfMachines(name: string): Reaction<MachinesWork> {
  return match<string, Reaction<MachinesWork>>(name)
    .with('start', () => () => {})
    .with('MachineBooted', () => (x, { body, at }) => onMachineBooted(x, body as MachineBooted, at))
    .with('MachineRuns', () => (x, { body, at }) => onMachineRuns(x, body as MachineRuns, at))
    .with('MachineFenced', () => (x, { body, at }) => onMachineFenced(x, body as MachineFenced, at))
    .with('Planned', () => (x, { body, at }) => onPlanned(x, body as Planned, at))
    .with('TurnedAway', () => (x, { at }) => onTurnedAway(x, at))
    .otherwise(() => ignoring('not handled here'))
}

function onMachineBooted(x: MachinesWork, { name: name2, formerly }: MachineBooted, node: NodeId): void {
  const { state } = x
  state.booted = x.wrote(0, put(state.booted, node, name2))
  state.running = x.wrote(1, without(state.running, setOf<string>([formerly])))
}

function onMachineRuns(x: MachinesWork, { name: name2, active }: MachineRuns, node: NodeId): void {
  const { state } = x
  state.running = x.wrote(
    2,
    active ? union(state.running, setOf<string>([name2])) : without(state.running, setOf<string>([name2])),
  )
  x.assert(3, 'once', size(state.running) <= 1)
}

function onMachineFenced(x: MachinesWork, { name: name2, node: target }: MachineFenced, node: NodeId): void {
  const { state } = x
  x.assert(
    4,
    'fencesThatMachine',
    has(state.serving, target)
      ? name2 === valueAt(state.serving, target, '291:65')
      : among<string>(name2, valueAt(machines, target, '291:96'), 'z'),
  )
  state.running = x.wrote(5, without(state.running, setOf<string>([name2])))
}

function onPlanned(x: MachinesWork, { host, cluster }: Planned, node: NodeId): void {
  const { state } = x
  if (!x.asked(6, cluster.cib.quorate)) return x.refuse(6) // nothing starts without quorum
  state.serving = x.wrote(7, put(state.serving, node, valueAt(state.booted, node, '296:22')))
  x.assert(
    8,
    'oneNodeEach',
    itemAt(cluster.cib.nodes, host, '297:25').name === valueAt(state.booted, node, '297:57') &&
      size(cluster.cib.nodes) === size(cluster.hosts),
  )
}

function onTurnedAway(x: MachinesWork, node: NodeId): void {
  const { state } = x
  state.turnedAway = x.wrote(9, true)
}

const settingsOfMachines: Settings<MachinesConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfMachines: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 283, column: 5, text: 'booted[node] := name', field: 'booted' },
  /* 1 */ { kind: 'assign', file, line: 284, column: 5, text: 'running := running - { formerly }', field: 'running' },
  /* 2 */ { kind: 'assign', file, line: 287, column: 5, text: 'running := if active then running + { name } else running - { name }', field: 'running' },
  /* 3 */ { kind: 'assert', file, line: 288, column: 18, text: 'size(running) <= 1' },
  /* 4 */ { kind: 'assert', file, line: 291, column: 31, text: 'if target in serving then name == serving[target] else name in { machines[target], "z" }' },
  /* 5 */ { kind: 'assign', file, line: 292, column: 5, text: 'running := running - { name }', field: 'running' },
  /* 6 */ { kind: 'when', file, line: 295, column: 10, text: 'cluster.cib.quorate', reason: 'nothing starts without quorum' },
  /* 7 */ { kind: 'assign', file, line: 296, column: 5, text: 'serving[node] := booted[node]', field: 'serving' },
  /* 8 */ { kind: 'assert', file, line: 297, column: 25, text: 'cluster.cib.nodes[host].name == booted[node] and size(cluster.cib.nodes) == size(cluster.hosts)' },
  /* 9 */ { kind: 'assign', file, line: 299, column: 27, text: 'turnedAway := true', field: 'turnedAway' },
]

const rulesOfMachines: Rules<MachinesConfig, MachinesState> = {
  state: [
    { name: 'booted', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'text' } }, durable: false },
    { name: 'serving', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'text' } }, durable: false },
    { name: 'running', shape: { kind: 'set', of: { kind: 'text' } }, durable: false },
    { name: 'turnedAway', shape: { kind: 'bool' }, durable: false },
  ],
  fresh: freshOfMachines,
  react: reactOfMachines,
  draft: (before, write) => produce<MachinesState, Open<MachinesState>>(before, write),
}

export const Machines: Machine<MachinesConfig, MachinesState> = {
  kind: 'monitor',
  name: 'Machines',
  module: 'cluster/models/life-cycle',
  hash: $hashes['cluster/models/life-cycle.Machines'],
  imports: '11216e22f9b37dc6',
  config: settingsOfMachines.fields,
  phases: [],
  state: rulesOfMachines.state,
  timers: [],
  receives: [],
  hears: [MachineBootedShape, MachineRunsShape, MachineFencedShape, PlannedShape, TurnedAwayShape],
  sends: [],
  emits: [],
  sites: sitesOfMachines,
  rules: rulesOfMachines,
  configure: (self, given) => configure(settingsOfMachines, self, given),
  initial: (context, kept) => firstState(rulesOfMachines, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfMachines, context, state, input, watch),
  quick: quickStep(rulesOfMachines, copyOfMachines),
}

export interface FoldersConfig {}

export interface FoldersState {
  readonly armed: SortedSet<Named>
}

type FoldersGiven = Given<FoldersConfig>
type FoldersReading = Reading<FoldersConfig, FoldersState>
type FoldersWork = Work<FoldersConfig, FoldersState>

/** The state before `start`. */
function freshOfFolders(): FoldersState {
  return {
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfFolders(state: FoldersState): Open<FoldersState> {
  return {
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfFolders(name: string): Reaction<FoldersWork> {
  return match<string, Reaction<FoldersWork>>(name)
    .with('start', () => () => {})
    .with('Planned', () => (x, { body, at }) => onPlannedOfFolders(x, body as Planned, at))
    .otherwise(() => ignoring('not handled here'))
}

function onPlannedOfFolders(x: FoldersWork, { cluster }: Planned, node: NodeId): void {
  if (!x.asked(0, cluster.cib.quorate)) return x.refuse(0) // nothing starts without quorum
  x.assert(1, 'ownCibOnly', cluster.source !== 'staging')
  x.assert(2, 'neverFirstAgain', cluster.source !== 'first')
}

const settingsOfFolders: Settings<FoldersConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfFolders: readonly Site[] = [
  /* 0 */ { kind: 'when', file, line: 304, column: 10, text: 'cluster.cib.quorate', reason: 'nothing starts without quorum' },
  /* 1 */ { kind: 'assert', file, line: 305, column: 24, text: 'cluster.source != "staging"' },
  /* 2 */ { kind: 'assert', file, line: 306, column: 29, text: 'cluster.source != "first"' },
]

const rulesOfFolders: Rules<FoldersConfig, FoldersState> = {
  state: [],
  fresh: freshOfFolders,
  react: reactOfFolders,
  draft: (before, write) => produce<FoldersState, Open<FoldersState>>(before, write),
}

export const Folders: Machine<FoldersConfig, FoldersState> = {
  kind: 'monitor',
  name: 'Folders',
  module: 'cluster/models/life-cycle',
  hash: $hashes['cluster/models/life-cycle.Folders'],
  imports: '11216e22f9b37dc6',
  config: settingsOfFolders.fields,
  phases: [],
  state: rulesOfFolders.state,
  timers: [],
  receives: [],
  hears: [PlannedShape],
  sends: [],
  emits: [],
  sites: sitesOfFolders,
  rules: rulesOfFolders,
  configure: (self, given) => configure(settingsOfFolders, self, given),
  initial: (context, kept) => firstState(rulesOfFolders, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfFolders, context, state, input, watch),
  quick: quickStep(rulesOfFolders, copyOfFolders),
}

export interface SuppliedConfig {}

export interface SuppliedState {
  readonly armed: SortedSet<Named>
}

type SuppliedGiven = Given<SuppliedConfig>
type SuppliedReading = Reading<SuppliedConfig, SuppliedState>
type SuppliedWork = Work<SuppliedConfig, SuppliedState>

/** The state before `start`. */
function freshOfSupplied(): SuppliedState {
  return {
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfSupplied(state: SuppliedState): Open<SuppliedState> {
  return {
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfSupplied(name: string): Reaction<SuppliedWork> {
  return match<string, Reaction<SuppliedWork>>(name)
    .with('start', () => () => {})
    .with('SaveCib', () => (x, { body, at }) => onSaveCibOfSupplied(x, body as SaveCib, at))
    .otherwise(() => ignoring('not handled here'))
}

function onSaveCibOfSupplied(x: SuppliedWork, { stored }: SaveCib, node: NodeId): void {
  x.assert(
    0,
    'keepsListed',
    itemAt(stored.current.lineage, 0, '451:25').epoch !== 1 || has(stored.current.cluster.hosts, 3),
  )
}

const settingsOfSupplied: Settings<SuppliedConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfSupplied: readonly Site[] = [
  /* 0 */ { kind: 'assert', file, line: 451, column: 25, text: 'stored.current.lineage[0].epoch != 1 or 3 in stored.current.cluster.hosts' },
]

const rulesOfSupplied: Rules<SuppliedConfig, SuppliedState> = {
  state: [],
  fresh: freshOfSupplied,
  react: reactOfSupplied,
  draft: (before, write) => produce<SuppliedState, Open<SuppliedState>>(before, write),
}

export const Supplied: Machine<SuppliedConfig, SuppliedState> = {
  kind: 'monitor',
  name: 'Supplied',
  module: 'cluster/models/life-cycle',
  hash: $hashes['cluster/models/life-cycle.Supplied'],
  imports: '11216e22f9b37dc6',
  config: settingsOfSupplied.fields,
  phases: [],
  state: rulesOfSupplied.state,
  timers: [],
  receives: [],
  hears: [SaveCibShape],
  sends: [],
  emits: [],
  sites: sitesOfSupplied,
  rules: rulesOfSupplied,
  configure: (self, given) => configure(settingsOfSupplied, self, given),
  initial: (context, kept) => firstState(rulesOfSupplied, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfSupplied, context, state, input, watch),
  quick: quickStep(rulesOfSupplied, copyOfSupplied),
}
