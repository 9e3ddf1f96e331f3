// Written by `npm run gen` from spec/cluster/models/world.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../../src/core/machine.ts'
import {
  alter,
  among,
  append,
  concat,
  drop,
  dropKeys,
  emptyMap,
  emptySet,
  get,
  has,
  intersect,
  keepKeys,
  keysOf,
  merge,
  pairs,
  put,
  size,
  subset,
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
  CibWordShape,
  type Cluster,
  ClusterShape,
  type CompareParameters,
  CompareParametersShape,
  type Ended,
  EndedShape,
  type Inherited,
  InheritedShape,
  type Order,
  type ParametersCompared,
  ParametersComparedShape,
  type Reconfigured,
  ReconfiguredShape,
  type Released,
  ReleasedShape,
  type Run,
  RunShape,
} from '../../cluster/controller.ts'
import { type Device, type Level, type Topology, TopologyShape } from '../../cluster/fence-levels.ts'
import {
  type Shoot,
  ShootShape,
  type Shot,
  ShotShape,
  type Survey,
  SurveyShape,
  type Surveyed,
  SurveyedShape,
} from '../../cluster/fencer.ts'
import { cluster, withOption } from '../../cluster/models/cibs.ts'
import { type Ending, type Job, JobShape } from '../../cluster/outcomes.ts'
import {
  type Activated,
  ActivatedShape,
  type Deactivated,
  DeactivatedShape,
  type PoweredOff,
  PoweredOffShape,
  type PoweredOn,
  PoweredOnShape,
  type QuorumsIntersect,
  QuorumsIntersectShape,
  type Role,
} from '../../cluster/properties.ts'
import {
  type CibLoaded,
  CibLoadedShape,
  type SaveCib,
  SaveCibShape,
  type Stored,
  StoredShape,
} from '../../cluster/replication.ts'
import { type Regular, RegularShape, type Ring, RingShape, type SyncDone, SyncDoneShape } from '../../totem/types.ts'
import { type QuorumChanged, QuorumChangedShape } from '../../votequorum/messages.ts'

/**
 * The environment of the controller's models: machines whose resources outlive the daemon, agents, disks and an operator.
 * `cluster/models/abstract-ring` has the ring and the fence devices.
 */

const file = 'spec/cluster/models/world.mu'
const { int, itemAt, min, round, valueAt } = partialOps(file)

/** spec/cluster/models/world.mu:18 */
export type Said = Rec & { readonly word: CibWord; readonly from: NodeId }

/** spec/cluster/models/world.mu:20 */
export type Carry = Rec & { readonly kind: 'Carry'; readonly ring: Ring; readonly word: CibWord }

/** spec/cluster/models/world.mu:21 */
export type Ordered = Rec & { readonly kind: 'Ordered'; readonly words: List<Said> }

/** spec/cluster/models/world.mu:22 */
export type Formed = Rec & { readonly kind: 'Formed'; readonly ring: Ring; readonly members: SortedSet<NodeId> }

/** spec/cluster/models/world.mu:23 */
export type Here = Rec & { readonly kind: 'Here' }

/**
 * `boots` counts the machine's boots, so a daemon can tell whether the machine was off since the last daemon ran.
 * (spec/cluster/models/world.mu:25)
 */
export type Welcome = Rec & { readonly kind: 'Welcome'; readonly boots: number }

/** spec/cluster/models/world.mu:26 */
export type Switch = Rec & { readonly kind: 'Switch'; readonly node: NodeId }

/** spec/cluster/models/world.mu:27 */
export type Switched = Rec & { readonly kind: 'Switched'; readonly node: NodeId }

/** spec/cluster/models/world.mu:28 */
export type KillDaemon = Rec & { readonly kind: 'KillDaemon' }

/** spec/cluster/models/world.mu:30 */
export type Gone = Rec & { readonly kind: 'Gone'; readonly peer: NodeId }

/** spec/cluster/models/world.mu:31 */
export type Booted = Rec & { readonly kind: 'Booted'; readonly boots: number }

/** The daemon of this node ends. (spec/cluster/models/world.mu:33) */
export type Dark = Rec & { readonly kind: 'Dark' }

/**
 * Faults at the ring. `Part`: a node is cut off. `Tear`: it is cut off when its next message has reached only itself. `Mend`: the
 * network heals. `Unplug`: a machine loses its power. `KillAll`: all daemons are killed.
 * (spec/cluster/models/world.mu:37)
 */
export type Part = Rec & { readonly kind: 'Part'; readonly alone: NodeId }

/** spec/cluster/models/world.mu:38 */
export type Tear = Rec & { readonly kind: 'Tear'; readonly alone: NodeId }

/** spec/cluster/models/world.mu:39 */
export type Mend = Rec & { readonly kind: 'Mend' }

/** spec/cluster/models/world.mu:40 */
export type Unplug = Rec & { readonly kind: 'Unplug'; readonly node: NodeId }

/** spec/cluster/models/world.mu:41 */
export type KillAll = Rec & { readonly kind: 'KillAll' }

/** The daemon of this node is killed. (spec/cluster/models/world.mu:43) */
export type Kill = Rec & { readonly kind: 'Kill' }

/**
 * Faults at a node. `LoseDisk`: the daemon is killed, and its disk is blank or has the previous configuration. `Die`: the resource
 * dies. `Fail`: the next operation fails. `Break`: the operation in flight fails now.
 * (spec/cluster/models/world.mu:47)
 */
export type LoseDisk = Rec & { readonly kind: 'LoseDisk'; readonly blank: boolean }

/** spec/cluster/models/world.mu:48 */
export type Die = Rec & { readonly kind: 'Die' }

/** spec/cluster/models/world.mu:49 */
export type Fail = Rec & { readonly kind: 'Fail' }

/** spec/cluster/models/world.mu:50 */
export type Break = Rec & { readonly kind: 'Break' }

/**
 * A request that an operator can make on a node. `Redefine` changes the parameters of `web`, and `Lenient` turns
 * `start-failure-is-fatal` off. (spec/cluster/models/world.mu:54)
 */
export type Wish =
  | 'Replace'
  | 'Redefine'
  | 'Lenient'
  | 'Maintain'
  | 'Resume'
  | 'Standby'
  | 'Shutdown'
  | 'Cleanup'
  | 'Grant'
  | 'Lease'
  | 'Revoke'

/** spec/cluster/models/world.mu:55 */
export type Command = Rec & { readonly kind: 'Command'; readonly wish: Wish }

/** Two operations of one resource are running at once. (spec/cluster/models/world.mu:409) */
export type Twice = Rec & { readonly kind: 'Twice' }

export const SaidShape: RecordShape = {
  kind: 'record',
  name: 'Said',
  tag: false,
  fields: [{ name: 'word', shape: CibWordShape }, { name: 'from', shape: { kind: 'node' } }],
}

export const CarryShape: RecordShape = {
  kind: 'record',
  name: 'Carry',
  tag: true,
  fields: [{ name: 'ring', shape: RingShape }, { name: 'word', shape: CibWordShape }],
}

export const OrderedShape: RecordShape = {
  kind: 'record',
  name: 'Ordered',
  tag: true,
  fields: [{ name: 'words', shape: { kind: 'list', of: SaidShape } }],
}

export const FormedShape: RecordShape = {
  kind: 'record',
  name: 'Formed',
  tag: true,
  fields: [{ name: 'ring', shape: RingShape }, { name: 'members', shape: { kind: 'set', of: { kind: 'node' } } }],
}

export const HereShape: RecordShape = { kind: 'record', name: 'Here', tag: true, fields: [] }

export const WelcomeShape: RecordShape = {
  kind: 'record',
  name: 'Welcome',
  tag: true,
  fields: [{ name: 'boots', shape: { kind: 'int' } }],
}

export const SwitchShape: RecordShape = {
  kind: 'record',
  name: 'Switch',
  tag: true,
  fields: [{ name: 'node', shape: { kind: 'node' } }],
}

export const SwitchedShape: RecordShape = {
  kind: 'record',
  name: 'Switched',
  tag: true,
  fields: [{ name: 'node', shape: { kind: 'node' } }],
}

export const KillDaemonShape: RecordShape = { kind: 'record', name: 'KillDaemon', tag: true, fields: [] }

export const GoneShape: RecordShape = {
  kind: 'record',
  name: 'Gone',
  tag: true,
  fields: [{ name: 'peer', shape: { kind: 'node' } }],
}

export const BootedShape: RecordShape = {
  kind: 'record',
  name: 'Booted',
  tag: true,
  fields: [{ name: 'boots', shape: { kind: 'int' } }],
}

export const DarkShape: RecordShape = { kind: 'record', name: 'Dark', tag: true, fields: [] }

export const PartShape: RecordShape = {
  kind: 'record',
  name: 'Part',
  tag: true,
  fields: [{ name: 'alone', shape: { kind: 'node' } }],
}

export const TearShape: RecordShape = {
  kind: 'record',
  name: 'Tear',
  tag: true,
  fields: [{ name: 'alone', shape: { kind: 'node' } }],
}

export const MendShape: RecordShape = { kind: 'record', name: 'Mend', tag: true, fields: [] }

export const UnplugShape: RecordShape = {
  kind: 'record',
  name: 'Unplug',
  tag: true,
  fields: [{ name: 'node', shape: { kind: 'node' } }],
}

export const KillAllShape: RecordShape = { kind: 'record', name: 'KillAll', tag: true, fields: [] }

export const KillShape: RecordShape = { kind: 'record', name: 'Kill', tag: true, fields: [] }

export const LoseDiskShape: RecordShape = {
  kind: 'record',
  name: 'LoseDisk',
  tag: true,
  fields: [{ name: 'blank', shape: { kind: 'bool' } }],
}

export const DieShape: RecordShape = { kind: 'record', name: 'Die', tag: true, fields: [] }

export const FailShape: RecordShape = { kind: 'record', name: 'Fail', tag: true, fields: [] }

export const BreakShape: RecordShape = { kind: 'record', name: 'Break', tag: true, fields: [] }

export const WishShape: EnumShape = {
  kind: 'enum',
  name: 'Wish',
  cases: [
    { name: 'Replace', fields: [] },
    { name: 'Redefine', fields: [] },
    { name: 'Lenient', fields: [] },
    { name: 'Maintain', fields: [] },
    { name: 'Resume', fields: [] },
    { name: 'Standby', fields: [] },
    { name: 'Shutdown', fields: [] },
    { name: 'Cleanup', fields: [] },
    { name: 'Grant', fields: [] },
    { name: 'Lease', fields: [] },
    { name: 'Revoke', fields: [] },
  ],
}

export const CommandShape: RecordShape = {
  kind: 'record',
  name: 'Command',
  tag: true,
  fields: [{ name: 'wish', shape: WishShape }],
}

export const TwiceShape: RecordShape = { kind: 'record', name: 'Twice', tag: true, fields: [] }

const Device$ = maker<Device>('name', 'check', 'listed', 'actions', 'elsewhere', 'unfences')
const Level$ = maker<Level>('index', 'selector', 'byName', 'devices')
const Topology$ = maker<Topology>('levels', 'devices')
const Role$ = maker<Role>('resource', 'promoted')
const Job$ = maker<Job>(
  'name',
  'number',
  'class',
  'provider',
  'type',
  'task',
  'interval',
  'timeout',
  'expected',
  'notifies',
)
const PoweredOn$ = maker<PoweredOn>('kind', 'machine')
const Welcome$ = maker<Welcome>('kind', 'boots')
const KillDaemon$ = maker<KillDaemon>('kind')
const Said$ = maker<Said>('word', 'from')
const Ordered$ = maker<Ordered>('kind', 'words')
const PoweredOff$ = maker<PoweredOff>('kind', 'machine')
const Switched$ = maker<Switched>('kind', 'node')
const Ring$ = maker<Ring>('rep', 'seq')
const Formed$ = maker<Formed>('kind', 'ring', 'members')
const tells$ = maker<Tells>('kind', 'node')
const Here$ = maker<Here>('kind')
const Booted$ = maker<Booted>('kind', 'boots')
const Carry$ = maker<Carry>('kind', 'ring', 'word')
const Announced$ = maker<Announced>('kind', 'word', 'from')
const Regular$ = maker<Regular>('kind', 'ring', 'members')
const QuorumsIntersect$ = maker<QuorumsIntersect>('kind', 'always')
const QuorumChanged$ = maker<QuorumChanged>('kind', 'quorate', 'members', 'total', 'quorum', 'expected')
const SyncDone$ = maker<SyncDone>('kind', 'ring')
const Surveyed$ = maker<Surveyed>('kind', 'node', 'topology')
const Switch$ = maker<Switch>('kind', 'node')
const Shot$ = maker<Shot>('kind', 'device', 'node', 'done')
const Dark$ = maker<Dark>('kind')
const CibLoaded$ = maker<CibLoaded>('kind', 'stored')
const Kill$ = maker<Kill>('kind')
const takes$ = maker<Named>('kind')
const Inherited$ = maker<Inherited>('kind', 'probes')
const Ending$ = maker<Ending>('status', 'code', 'at', 'reason')
const Ended$ = maker<Ended>('kind', 'job', 'ending')
const Twice$ = maker<Twice>('kind')
const ParametersCompared$ = maker<ParametersCompared>('kind', 'place', 'reloadable')
const Activated$ = maker<Activated>('kind', 'role', 'most')
const Deactivated$ = maker<Deactivated>('kind', 'role')
const Configure$ = maker<Order>('kind', 'cluster', 'changed')
const Ask$ = maker<Ask>('kind', 'id', 'order')
const SetStandby$ = maker<Order>('kind', 'node', 'on')
const Retire$ = maker<Order>('kind')
const CleanUp$ = maker<Order>('kind', 'resource')
const SetTicket$ = maker<Order>('kind', 'ticket', 'granted', 'standby')
const LeaseTicket$ = maker<Order>('kind', 'ticket', 'validFor', 'standby')

/**
 * The device `switch` works. `broken` always fails. `foreign` has no host list and is wired to another machine, which it reboots with
 * success.
 */
export const working: Device = Device$({
  name: 'switch',
  check: null,
  listed: true,
  actions: null,
  elsewhere: false,
  unfences: false,
})

export const devices: List<Device> = List.of<Device>(
  alter(working, { name: 'broken' }),
  alter(working, { name: 'foreign', listed: null, actions: setOf<string>(['list']) }),
  working,
)

export const twoSupplies: Topology = Topology$({
  levels: List.of<Level>(Level$({ index: 1, selector: '', byName: true, devices: List.of<string>('spare', 'switch') })),
  devices: List.of<Device>(alter(working, { name: 'spare' }), working),
})

export const outdatedList: Topology = Topology$({
  levels: List.of<Level>(),
  devices: List.of<Device>(alter(working, { name: 'foreign' }), working),
})

export const web: Role = Role$({ resource: 'web', promoted: false })

export const primary: Role = alter(web, { promoted: true })

export const probe: Job = Job$({
  name: 'web',
  number: null,
  class: 'ocf',
  provider: 'muster',
  type: 'Trial',
  task: 'monitor',
  interval: 0,
  timeout: 20000,
  expected: 7,
  notifies: null,
})

/**
 * Whether all members send this kind of message in a round. Their order does not matter, so a whole round is delivered in one step.
 * (spec/cluster/models/world.mu:58)
 */
export function isRound(msg: CibWord): boolean {
  return msg.kind === 'Offers' ||
    msg.kind === 'Brings' ||
    msg.kind === 'Applied' ||
    msg.kind === 'Misses' ||
    msg.kind === 'Noted'
}

export interface RoomConfig {
  /** Machines that have a power switch, and are in no ring. */
  readonly outside: SortedSet<NodeId>
}

export interface RoomState {
  readonly highest: number
  readonly rings: SortedMap<NodeId, Ring>
  /** For each sender, a message that waits for the rest of its round, and the messages queued behind it. */
  readonly rounds: SortedMap<NodeId, List<CibWord>>
  readonly dying: SortedSet<NodeId>
  /** The machines in `config.outside` whose daemon runs. */
  readonly present: SortedSet<NodeId>
  readonly torn: SortedSet<NodeId>
  /** Machines that are losing their power, and the fencers that wait for it. */
  readonly switched: SortedMap<NodeId, SortedSet<NodeId>>
  readonly off: SortedSet<NodeId>
  readonly boots: SortedMap<NodeId, number>
  readonly armed: SortedSet<Named>
}

type RoomGiven = Given<RoomConfig>
type RoomReading = Reading<RoomConfig, RoomState>
type RoomWork = Work<RoomConfig, RoomState>

/** The state before `start`. */
function freshOfRoom(): RoomState {
  return {
    highest: 0,
    rings: emptyMap<NodeId, Ring>(),
    rounds: emptyMap<NodeId, List<CibWord>>(),
    dying: emptySet<NodeId>(),
    present: emptySet<NodeId>(),
    torn: emptySet<NodeId>(),
    switched: emptyMap<NodeId, SortedSet<NodeId>>(),
    off: emptySet<NodeId>(),
    boots: emptyMap<NodeId, number>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfRoom(state: RoomState): Open<RoomState> {
  return {
    highest: state.highest,
    rings: state.rings,
    rounds: state.rounds,
    dying: state.dying,
    present: state.present,
    torn: state.torn,
    switched: state.switched,
    off: state.off,
    boots: state.boots,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfRoom(name: string): Reaction<RoomWork> {
  return match<string, Reaction<RoomWork>>(name)
    .with('start', () => () => {})
    .with('Here', () => (x, { from }) => onHere(x, from))
    .with('Gone', () => (x, { body }) => onGone(x, body as Gone))
    .with('Part', () => (x, { body }) => onPart(x, body as Part))
    .with('Tear', () => (x, { body }) => onTear(x, body as Tear))
    .with('Mend', () => x => onMend(x))
    .with('KillAll', () => x => onKillAll(x))
    .with('Switch', () => (x, { body, from }) => onSwitch(x, body as Switch, from))
    .with('Unplug', () => (x, { body }) => onUnplug(x, body as Unplug))
    .with('Carry', () => (x, { body, from }) => onCarry(x, body as Carry, from))
    .otherwise(() => ignoring('not handled here'))
}

/** spec/cluster/models/world.mu:85 */
function onHere(x: RoomWork, peer: NodeId): void {
  const { config, state } = x
  if (x.asked(14, has(state.off, peer))) {
    state.off = x.wrote(15, without(state.off, setOf<NodeId>([peer])))
    state.boots = x.wrote(16, put(state.boots, peer, int((get(state.boots, peer) ?? 0) + 1, '88:22')))
    x.emit(PoweredOn$({ kind: 'PoweredOn', machine: peer }))
  }
  x.send(Welcome$({ kind: 'Welcome', boots: get(state.boots, peer) ?? 0 }), peer)
  if (x.asked(17, has(config.outside, peer))) {
    state.present = x.wrote(18, union(state.present, setOf<NodeId>([peer])))
  } else {
    form(x, union(keysOf(state.rings), setOf<NodeId>([peer])))
  }
}

/** spec/cluster/models/world.mu:98 */
function onGone(x: RoomWork, { peer }: Gone): void {
  const { state } = x
  state.dying = x.wrote(19, without(state.dying, setOf<NodeId>([peer])))
  state.present = x.wrote(20, without(state.present, setOf<NodeId>([peer])))
  if (x.asked(21, has(keysOf(state.switched), peer))) {
    darken(x, peer)
  }
  if (x.asked(22, has(keysOf(state.rings), peer))) {
    withoutOfRoom(x, peer)
  }
}

/** spec/cluster/models/world.mu:104 */
function onPart(x: RoomWork, { alone }: Part): void {
  part(x, alone)
}

/** spec/cluster/models/world.mu:105 */
function onTear(x: RoomWork, { alone }: Tear): void {
  const { state } = x
  state.torn = x.wrote(23, setOf<NodeId>([alone]))
}

/** spec/cluster/models/world.mu:106 */
function onMend(x: RoomWork): void {
  const { state } = x
  // the network is not partitioned
  if (!x.asked(
    24,
    keysOf(state.rings).items.some(
      a => keysOf(state.rings).items.some(
        b => !same(valueAt(state.rings, a, '107:38'), valueAt(state.rings, b, '107:50'))
      )
    ),
  )) return x.refuse(24)
  form(x, keysOf(state.rings))
}

/** spec/cluster/models/world.mu:110 */
function onKillAll(x: RoomWork): void {
  const { state } = x
  // one ring at a time
  if (!x.asked(
    25,
    keysOf(state.rings).items.every(
      a => keysOf(state.rings).items.every(
        b => same(valueAt(state.rings, a, '111:38'), valueAt(state.rings, b, '111:50'))
      )
    ),
  )) return x.refuse(25)
  x.send(KillDaemon$({ kind: 'KillDaemon' }), keysOf(state.rings))
  state.dying = x.wrote(26, keysOf(state.rings))
  state.rings = x.wrote(27, emptyMap<NodeId, Ring>())
  state.rounds = x.wrote(28, emptyMap<NodeId, List<CibWord>>())
}

/** spec/cluster/models/world.mu:117 */
function onSwitch(x: RoomWork, { node }: Switch, peer: NodeId): void {
  switchOfRoom(x, node, setOf<NodeId>([peer]))
}

/** spec/cluster/models/world.mu:118 */
function onUnplug(x: RoomWork, { node }: Unplug): void {
  switchOfRoom(x, node, emptySet<NodeId>())
}

/** spec/cluster/models/world.mu:158 */
function onCarry(x: RoomWork, { ring, word: msg }: Carry, peer: NodeId): void {
  const { state } = x
  // too late: the next ring synchronises again
  if (!x.asked(29, same(get(state.rings, peer), ring))) return x.refuse(29)
  const view = peersOf(x, peer)
  state.rounds = x.wrote(30, put(state.rounds, peer, append(get(state.rounds, peer) ?? List.of<CibWord>(), msg)))
  let words: List<Said> = List.of<Said>()
  for (let turn = 0; x.asked(31, size(due(x, view)) !== 0); turn++) {
    round(turn, 100, '163:5')
    const senders = due(x, view)
    words = concat(
      words,
      new List<Said>(
        senders.items.map(n => Said$({ word: itemAt(valueAt(state.rounds, n, '165:35'), 0, '165:35'), from: n })),
      ),
    )
    state.rounds = x.wrote(
      32,
      merge(
        dropKeys(state.rounds, senders),
        mapOf<NodeId, List<CibWord>>(
          senders.items.filter(n2 => size(valueAt(state.rounds, n2, '166:88')) > 1).map(
            n2 => [n2, drop(valueAt(state.rounds, n2, '166:46'), 1)] as const
          ),
        ),
      ),
    )
  }
  if (!x.asked(33, size(words) !== 0)) return x.refuse(33) // the round is not complete
  if (x.asked(34, has(state.torn, peer))) {
    state.torn = x.wrote(35, emptySet<NodeId>())
    x.send(Ordered$({ kind: 'Ordered', words }), peer)
    part(x, peer)
  } else {
    x.send(Ordered$({ kind: 'Ordered', words }), view)
  }
}

/** spec/cluster/models/world.mu:120 */
function switchOfRoom(x: RoomWork, node: NodeId, fencers: SortedSet<NodeId>): void {
  const { state } = x
  const pending = has(union(keysOf(state.switched), state.dying), node)
  state.switched = x.wrote(
    0,
    put(state.switched, node, union(get(state.switched, node) ?? emptySet<NodeId>(), fencers)),
  )
  if (x.asked(1, has(keysOf(state.rings), node))) {
    x.send(KillDaemon$({ kind: 'KillDaemon' }), node)
    withoutOfRoom(x, node)
  } else if (x.asked(2, has(state.present, node))) {
    if (x.asked(3, !pending)) {
      x.send(KillDaemon$({ kind: 'KillDaemon' }), node)
    }
  } else if (x.asked(4, !pending)) {
    darken(x, node)
  }
}

/** spec/cluster/models/world.mu:132 */
function darken(x: RoomWork, node: NodeId): void {
  const { state } = x
  state.off = x.wrote(5, union(state.off, setOf<NodeId>([node])))
  x.emit(PoweredOff$({ kind: 'PoweredOff', machine: node }))
  x.send(Switched$({ kind: 'Switched', node }), intersect(valueAt(state.switched, node, '135:28'), keysOf(state.rings)))
  state.switched = x.wrote(6, dropKeys(state.switched, setOf<NodeId>([node])))
}

/** spec/cluster/models/world.mu:139 */
function part(x: RoomWork, alone: NodeId): void {
  const { state } = x
  // the node shares a ring with no other node
  if (!x.asked(7, has(keysOf(state.rings), alone) && size(peersOf(x, alone)) > 1)) return
  withoutOfRoom(x, alone)
  form(x, setOf<NodeId>([alone]))
}

/** spec/cluster/models/world.mu:144 */
function withoutOfRoom(x: RoomWork, node: NodeId): void {
  const { state } = x
  const others = without(peersOf(x, node), setOf<NodeId>([node]))
  state.rings = x.wrote(8, dropKeys(state.rings, setOf<NodeId>([node])))
  state.rounds = x.wrote(9, dropKeys(state.rounds, setOf<NodeId>([node])))
  if (x.asked(10, size(others) !== 0)) {
    form(x, others)
  }
}

/** spec/cluster/models/world.mu:150 */
function form(x: RoomWork, view: SortedSet<NodeId>): void {
  const { state } = x
  state.highest = x.wrote(11, int(state.highest + 1, '151:16'))
  const ring = Ring$({ rep: min(view, '152:26'), seq: state.highest })
  x.send(Formed$({ kind: 'Formed', ring, members: view }), view)
  state.rings = x.wrote(12, merge(state.rings, mapOf<NodeId, Ring>(view.items.map(n => [n, ring] as const))))
  state.rounds = x.wrote(13, dropKeys(state.rounds, view))
}

/** spec/cluster/models/world.mu:83 */
function peersOf({ state }: RoomReading, node: NodeId): SortedSet<NodeId> {
  return setOf<NodeId>(
    pairs(state.rings).filter(([n, r]) => same(r, valueAt(state.rings, node, '83:72'))).map(([n, r]) => n),
  )
}

/** spec/cluster/models/world.mu:177 */
function due({ state }: RoomReading, view: SortedSet<NodeId>): SortedSet<NodeId> {
  const free = setOf<NodeId>(
    pairs(keepKeys(state.rounds, view)).filter(([n, queue]) => !isRound(itemAt(queue, 0, '178:68'))).map(
      ([n, queue]) => n
    ),
  )
  return size(free) === 0 && subset(view, keysOf(state.rounds)) ? view : free
}

const settingsOfRoom: Settings<RoomConfig> = {
  fields: [
    { name: 'outside', shape: { kind: 'set', of: { kind: 'node' } }, optional: true },
  ],
  defaults: {
    outside: () => emptySet<NodeId>(),
  },
  requires: [],
}

const sitesOfRoom: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 122, column: 5, text: 'switched[node] := (get(switched, node) ?? {}) + fencers', field: 'switched' },
  /* 1 */ { kind: 'if', file, line: 123, column: 8, text: 'node in keys(rings)' },
  /* 2 */ { kind: 'if', file, line: 126, column: 15, text: 'node in present' },
  /* 3 */ { kind: 'if', file, line: 127, column: 10, text: 'not pending' },
  /* 4 */ { kind: 'if', file, line: 128, column: 15, text: 'not pending' },
  /* 5 */ { kind: 'assign', file, line: 133, column: 5, text: 'off := off + { node }', field: 'off' },
  /* 6 */ { kind: 'assign', file, line: 136, column: 5, text: 'switched := switched - { node }', field: 'switched' },
  /* 7 */ { kind: 'when', file, line: 140, column: 10, text: 'alone in keys(rings) and size(peersOf(alone)) > 1', reason: 'the node shares a ring with no other node' },
  /* 8 */ { kind: 'assign', file, line: 146, column: 5, text: 'rings := rings - { node }', field: 'rings' },
  /* 9 */ { kind: 'assign', file, line: 147, column: 5, text: 'rounds := rounds - { node }', field: 'rounds' },
  /* 10 */ { kind: 'if', file, line: 148, column: 8, text: 'others != {}' },
  /* 11 */ { kind: 'assign', file, line: 151, column: 5, text: 'highest := highest + 1', field: 'highest' },
  /* 12 */ { kind: 'assign', file, line: 154, column: 5, text: 'rings := rings + { n: ring for n in view }', field: 'rings' },
  /* 13 */ { kind: 'assign', file, line: 155, column: 5, text: 'rounds := rounds - view', field: 'rounds' },
  /* 14 */ { kind: 'if', file, line: 86, column: 8, text: 'peer in off' },
  /* 15 */ { kind: 'assign', file, line: 87, column: 7, text: 'off := off - { peer }', field: 'off' },
  /* 16 */ { kind: 'assign', file, line: 88, column: 7, text: 'boots[peer] := (get(boots, peer) ?? 0) + 1', field: 'boots' },
  /* 17 */ { kind: 'if', file, line: 92, column: 8, text: 'peer in config.outside' },
  /* 18 */ { kind: 'assign', file, line: 93, column: 7, text: 'present := present + { peer }', field: 'present' },
  /* 19 */ { kind: 'assign', file, line: 99, column: 5, text: 'dying := dying - { peer }', field: 'dying' },
  /* 20 */ { kind: 'assign', file, line: 100, column: 5, text: 'present := present - { peer }', field: 'present' },
  /* 21 */ { kind: 'if', file, line: 101, column: 8, text: 'peer in keys(switched)' },
  /* 22 */ { kind: 'if', file, line: 102, column: 8, text: 'peer in keys(rings)' },
  /* 23 */ { kind: 'assign', file, line: 105, column: 20, text: 'torn := { alone }', field: 'torn' },
  /* 24 */ { kind: 'when', file, line: 107, column: 10, text: 'exists a, b in keys(rings): rings[a] != rings[b]', reason: 'the network is not partitioned' },
  /* 25 */ { kind: 'when', file, line: 111, column: 10, text: 'forall a, b in keys(rings): rings[a] == rings[b]', reason: 'one ring at a time' },
  /* 26 */ { kind: 'assign', file, line: 113, column: 5, text: 'dying := keys(rings)', field: 'dying' },
  /* 27 */ { kind: 'assign', file, line: 114, column: 5, text: 'rings := {}', field: 'rings' },
  /* 28 */ { kind: 'assign', file, line: 115, column: 5, text: 'rounds := {}', field: 'rounds' },
  /* 29 */ { kind: 'when', file, line: 159, column: 10, text: 'get(rings, peer) == Some(ring)', reason: 'too late: the next ring synchronises again' },
  /* 30 */ { kind: 'assign', file, line: 161, column: 5, text: 'rounds[peer] := append(get(rounds, peer) ?? [], msg)', field: 'rounds' },
  /* 31 */ { kind: 'while', file, line: 163, column: 11, text: 'due(view) != {}' },
  /* 32 */ { kind: 'assign', file, line: 166, column: 7, text: 'rounds := rounds - senders + { n: drop(rounds[n], 1) for n in senders where size(rounds[n]) > 1 }', field: 'rounds' },
  /* 33 */ { kind: 'when', file, line: 168, column: 10, text: 'words != []', reason: 'the round is not complete' },
  /* 34 */ { kind: 'if', file, line: 169, column: 8, text: 'peer in torn' },
  /* 35 */ { kind: 'assign', file, line: 170, column: 7, text: 'torn := {}', field: 'torn' },
]

const rulesOfRoom: Rules<RoomConfig, RoomState> = {
  state: [
    { name: 'highest', shape: { kind: 'int' }, durable: true },
    { name: 'rings', shape: { kind: 'map', key: { kind: 'node' }, of: RingShape }, durable: false },
    {
      name: 'rounds',
      shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'list', of: CibWordShape } },
      durable: false,
    },
    { name: 'dying', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'present', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'torn', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    {
      name: 'switched',
      shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'set', of: { kind: 'node' } } },
      durable: false,
    },
    { name: 'off', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'boots', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'int' } }, durable: false },
  ],
  fresh: freshOfRoom,
  react: reactOfRoom,
  draft: (before, write) => produce<RoomState, Open<RoomState>>(before, write),
}

/**
 * Forms rings, orders their messages, and holds the power switches of all machines.
 * (spec/cluster/models/world.mu:62)
 */
export const Room: Machine<RoomConfig, RoomState, {
  hears: Gone | Part | Tear | Mend | KillAll | Unplug,
  emits: PoweredOff | PoweredOn,
  messages: Here | Switch | Carry | KillDaemon | Switched | Formed | Welcome | Ordered,
}> = {
  kind: 'machine',
  name: 'Room',
  module: 'cluster/models/world',
  hash: '88e4f1f14465c1a2cd54243e8f318c1d1b65fbaf14fd9b2314d43baeeefa330c',
  config: settingsOfRoom.fields,
  phases: [],
  state: rulesOfRoom.state,
  timers: [],
  receives: [HereShape, SwitchShape, CarryShape],
  hears: [GoneShape, PartShape, TearShape, MendShape, KillAllShape, UnplugShape],
  sends: [KillDaemonShape, SwitchedShape, FormedShape, WelcomeShape, OrderedShape],
  emits: [PoweredOffShape, PoweredOnShape],
  sites: sitesOfRoom,
  rules: rulesOfRoom,
  configure: (self, given) => configure(settingsOfRoom, self, given),
  initial: (context, kept) => firstState(rulesOfRoom, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfRoom, context, state, input, watch),
  quick: quickStep(rulesOfRoom, copyOfRoom),
}

export interface RoomPortConfig {
  readonly room: NodeId
  readonly quorum: number
  /** The number of members that must have been in one ring before there is quorum, as with `wait_for_all`. */
  readonly all: number
  /** The fence device reports its success after a delay. */
  readonly slow: boolean
  /** Nodes from which `spare` works, and `switch` does not. */
  readonly unwired: SortedSet<NodeId>
  readonly topology: Topology
}

export interface RoomPortState {
  readonly welcomed: boolean
  readonly complete: boolean
  readonly current: Ring
  readonly armed: SortedSet<Named>
}

type RoomPortGiven = Given<RoomPortConfig>
type RoomPortReading = Reading<RoomPortConfig, RoomPortState>
type RoomPortWork = Work<RoomPortConfig, RoomPortState>

type Tells = Rec & { readonly kind: 'tells'; readonly node: NodeId }
const tells = (node: NodeId): Tells => tells$({ kind: 'tells', node })

/** The state before `start`. */
function freshOfRoomPort({ self }: RoomPortGiven): RoomPortState {
  return {
    welcomed: false,
    complete: false,
    current: Ring$({ rep: self, seq: 0 }),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfRoomPort(state: RoomPortState): Open<RoomPortState> {
  return {
    welcomed: state.welcomed,
    complete: state.complete,
    current: state.current,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfRoomPort(name: string): Reaction<RoomPortWork> {
  return match<string, Reaction<RoomPortWork>>(name)
    .with('start', () => x => onStart(x))
    .with('Welcome', () => (x, { body }) => onWelcome(x, body as Welcome))
    .with('Announce', () => (x, { body }) => onAnnounce(x, body as Announce))
    .with('Ordered', () => (x, { body }) => onOrdered(x, body as Ordered))
    .with('Formed', () => (x, { body }) => onFormed(x, body as Formed))
    .with('Survey', () => (x, { body }) => onSurvey(x, body as Survey))
    .with('Shoot', () => (x, { body }) => onShoot(x, body as Shoot))
    .with('Switched', () => (x, { body }) => onSwitched(x, body as Switched))
    .with('tells', () => (x, { body }) => onTells(x, body as Tells))
    .with('KillDaemon', () => x => onKillDaemon(x))
    .with('Kill', () => x => onKill(x))
    .with('Released', () => x => onReleased(x))
    .otherwise(() => ignoring('not handled here'))
}

/** spec/cluster/models/world.mu:203 */
function onStart(x: RoomPortWork): void {
  const { config } = x
  x.send(Here$({ kind: 'Here' }), config.room)
}

/** spec/cluster/models/world.mu:204 */
function onWelcome(x: RoomPortWork, { boots }: Welcome): void {
  const { state } = x
  state.welcomed = x.wrote(1, true)
  x.emit(Booted$({ kind: 'Booted', boots }))
}

/** spec/cluster/models/world.mu:208 */
function onAnnounce(x: RoomPortWork, { word: msg }: Announce): void {
  const { config, state } = x
  x.send(Carry$({ kind: 'Carry', ring: state.current, word: msg }), config.room)
}

/** spec/cluster/models/world.mu:209 */
function onOrdered(x: RoomPortWork, { words }: Ordered): void {
  const { state } = x
  if (!x.asked(2, state.welcomed)) return x.refuse(2) // the input is for an earlier incarnation
  for (const said of words.items) {
    x.emit(Announced$({ kind: 'Announced', word: said.word, from: said.from }))
  }
}

/** spec/cluster/models/world.mu:213 */
function onFormed(x: RoomPortWork, { ring, members }: Formed): void {
  const { config, state } = x
  if (!x.asked(3, state.welcomed)) return x.refuse(3) // the input is for an earlier incarnation
  state.current = x.wrote(4, ring)
  x.emit(Regular$({ kind: 'Regular', ring, members }))
  const votes = size(members)
  state.complete = x.wrote(5, state.complete || votes >= config.all)
  if (x.asked(6, ring.seq === 1)) {
    x.emit(QuorumsIntersect$({ kind: 'QuorumsIntersect', always: config.quorum > 1 }))
  }
  x.emit(QuorumChanged$({
    kind: 'QuorumChanged',
    quorate: state.complete && votes >= config.quorum,
    members,
    total: votes,
    quorum: config.quorum,
    expected: int(int(2 * config.quorum, '225:17') - 1, '225:17'),
  }))
  x.emit(SyncDone$({ kind: 'SyncDone', ring }))
}

/** spec/cluster/models/world.mu:230 */
function onSurvey(x: RoomPortWork, { node }: Survey): void {
  const { config } = x
  x.emit(Surveyed$({ kind: 'Surveyed', node, topology: config.topology }))
}

/** spec/cluster/models/world.mu:231 */
function onShoot(x: RoomPortWork, { device, node, action }: Shoot): void {
  const { config, self } = x
  if (x.asked(7, device === 'switch' && action !== 'on' && !has(config.unwired, self))) {
    x.send(Switch$({ kind: 'Switch', node }), config.room)
  } else {
    x.emit(Shot$({
      kind: 'Shot',
      device,
      node,
      done: device === 'foreign' && action !== 'list' || device === 'spare' && has(config.unwired, self),
    }))
  }
}

/** spec/cluster/models/world.mu:242 */
function onSwitched(x: RoomPortWork, { node }: Switched): void {
  const { config, state } = x
  if (!x.asked(8, state.welcomed)) return x.refuse(8) // the input is for an earlier incarnation
  if (x.asked(9, config.slow)) {
    x.arm(tells(node), 1000)
  } else {
    x.emit(Shot$({ kind: 'Shot', device: 'switch', node, done: true }))
  }
}

/** spec/cluster/models/world.mu:246 */
function onTells(x: RoomPortWork, { node }: Tells): void {
  x.emit(Shot$({ kind: 'Shot', device: 'switch', node, done: true }))
}

/** spec/cluster/models/world.mu:248 */
function onKillDaemon(x: RoomPortWork): void {
  end(x)
}

/** spec/cluster/models/world.mu:249 */
function onKill(x: RoomPortWork): void {
  end(x)
}

/** spec/cluster/models/world.mu:250 */
function onReleased(x: RoomPortWork): void {
  end(x)
}

/** spec/cluster/models/world.mu:251 */
function end(x: RoomPortWork): void {
  const { state } = x
  if (!x.asked(0, state.welcomed)) return // the input is for an earlier incarnation
  x.emit(Dark$({ kind: 'Dark' }))
}

const settingsOfRoomPort: Settings<RoomPortConfig> = {
  fields: [
    { name: 'room', shape: { kind: 'node' }, optional: false },
    { name: 'quorum', shape: { kind: 'int' }, optional: false },
    { name: 'all', shape: { kind: 'int' }, optional: true },
    { name: 'slow', shape: { kind: 'bool' }, optional: true },
    { name: 'unwired', shape: { kind: 'set', of: { kind: 'node' } }, optional: true },
    { name: 'topology', shape: TopologyShape, optional: true },
  ],
  defaults: {
    all: () => 0,
    slow: () => false,
    unwired: () => emptySet<NodeId>(),
    topology: () => Topology$({ levels: List.of<Level>(), devices }),
  },
  requires: [],
}

const sitesOfRoomPort: readonly Site[] = [
  /* 0 */ { kind: 'when', file, line: 252, column: 10, text: 'welcomed', reason: 'the input is for an earlier incarnation' },
  /* 1 */ { kind: 'assign', file, line: 205, column: 5, text: 'welcomed := true', field: 'welcomed' },
  /* 2 */ { kind: 'when', file, line: 210, column: 10, text: 'welcomed', reason: 'the input is for an earlier incarnation' },
  /* 3 */ { kind: 'when', file, line: 214, column: 10, text: 'welcomed', reason: 'the input is for an earlier incarnation' },
  /* 4 */ { kind: 'assign', file, line: 215, column: 5, text: 'current := ring', field: 'current' },
  /* 5 */ { kind: 'assign', file, line: 218, column: 5, text: 'complete := complete or votes >= config.all', field: 'complete' },
  /* 6 */ { kind: 'if', file, line: 219, column: 8, text: 'ring.seq == 1' },
  /* 7 */ { kind: 'if', file, line: 232, column: 8, text: 'device == "switch" and action != "on" and self not in config.unwired' },
  /* 8 */ { kind: 'when', file, line: 243, column: 10, text: 'welcomed', reason: 'the input is for an earlier incarnation' },
  /* 9 */ { kind: 'if', file, line: 244, column: 8, text: 'config.slow' },
]

const rulesOfRoomPort: Rules<RoomPortConfig, RoomPortState> = {
  state: [
    { name: 'welcomed', shape: { kind: 'bool' }, durable: false },
    { name: 'complete', shape: { kind: 'bool' }, durable: false },
    { name: 'current', shape: RingShape, durable: false },
  ],
  fresh: freshOfRoomPort,
  react: reactOfRoomPort,
  draft: (before, write) => produce<RoomPortState, Open<RoomPortState>>(before, write),
}

/** A node's end of the ring, and its fence devices. (spec/cluster/models/world.mu:184) */
export const RoomPort: Machine<RoomPortConfig, RoomPortState, {
  hears: Announce | Survey | Shoot | Kill | Released,
  emits: Dark | Booted | Announced | Regular | QuorumsIntersect | QuorumChanged | SyncDone | Surveyed | Shot,
  messages: Welcome | Ordered | Formed | Switched | KillDaemon | Here | Carry | Switch,
}> = {
  kind: 'machine',
  name: 'RoomPort',
  module: 'cluster/models/world',
  hash: 'eb97eeac493d6d20750712e084228b9fe969f7bdd2d0658681b85caa6290f4d1',
  config: settingsOfRoomPort.fields,
  phases: [],
  state: rulesOfRoomPort.state,
  timers: [{ kind: 'record', name: 'tells', tag: true, fields: [{ name: 'node', shape: { kind: 'node' } }] }],
  receives: [WelcomeShape, OrderedShape, FormedShape, SwitchedShape, KillDaemonShape],
  hears: [AnnounceShape, SurveyShape, ShootShape, KillShape, ReleasedShape],
  sends: [HereShape, CarryShape, SwitchShape],
  emits: [
    DarkShape,
    BootedShape,
    AnnouncedShape,
    RegularShape,
    QuorumsIntersectShape,
    QuorumChangedShape,
    SyncDoneShape,
    SurveyedShape,
    ShotShape,
  ],
  sites: sitesOfRoomPort,
  rules: rulesOfRoomPort,
  configure: (self, given) => configure(settingsOfRoomPort, self, given),
  initial: (context, kept) => firstState(rulesOfRoomPort, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfRoomPort, context, state, input, watch),
  quick: quickStep(rulesOfRoomPort, copyOfRoomPort),
}

export interface FragileDiskConfig {}

export interface FragileDiskState {
  readonly latest: Stored | null
  readonly previous: Stored | null
  readonly armed: SortedSet<Named>
}

type FragileDiskGiven = Given<FragileDiskConfig>
type FragileDiskReading = Reading<FragileDiskConfig, FragileDiskState>
type FragileDiskWork = Work<FragileDiskConfig, FragileDiskState>

/** The state before `start`. */
function freshOfFragileDisk(): FragileDiskState {
  return {
    latest: null,
    previous: null,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfFragileDisk(state: FragileDiskState): Open<FragileDiskState> {
  return {
    latest: state.latest,
    previous: state.previous,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfFragileDisk(name: string): Reaction<FragileDiskWork> {
  return match<string, Reaction<FragileDiskWork>>(name)
    .with('start', () => x => onStartOfFragileDisk(x))
    .with('SaveCib', () => (x, { body }) => onSaveCib(x, body as SaveCib))
    .with('LoseDisk', () => (x, { body }) => onLoseDisk(x, body as LoseDisk))
    .otherwise(() => ignoring('not handled here'))
}

/** spec/cluster/models/world.mu:285 */
function onStartOfFragileDisk(x: FragileDiskWork): void {
  const { state } = x
  x.emit(CibLoaded$({ kind: 'CibLoaded', stored: state.latest }))
}

/** spec/cluster/models/world.mu:286 */
function onSaveCib(x: FragileDiskWork, { stored }: SaveCib): void {
  const { state } = x
  state.previous = x.wrote(0, state.latest)
  state.latest = x.wrote(1, stored)
}

/** spec/cluster/models/world.mu:290 */
function onLoseDisk(x: FragileDiskWork, { blank }: LoseDisk): void {
  const { state } = x
  state.latest = x.wrote(2, blank ? null : state.previous)
  x.emit(QuorumsIntersect$({ kind: 'QuorumsIntersect', always: false }))
  x.emit(Kill$({ kind: 'Kill' }))
}

const settingsOfFragileDisk: Settings<FragileDiskConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfFragileDisk: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 287, column: 5, text: 'previous := latest', field: 'previous' },
  /* 1 */ { kind: 'assign', file, line: 288, column: 5, text: 'latest := Some(stored)', field: 'latest' },
  /* 2 */ { kind: 'assign', file, line: 291, column: 5, text: 'latest := if blank then None else previous', field: 'latest' },
]

const rulesOfFragileDisk: Rules<FragileDiskConfig, FragileDiskState> = {
  state: [
    { name: 'latest', shape: { kind: 'option', of: StoredShape }, durable: true },
    { name: 'previous', shape: { kind: 'option', of: StoredShape }, durable: true },
  ],
  fresh: freshOfFragileDisk,
  react: reactOfFragileDisk,
  draft: (before, write) => produce<FragileDiskState, Open<FragileDiskState>>(before, write),
}

/** Stands in for `CibStore`. It can lose its contents, or its last write. (spec/cluster/models/world.mu:280) */
export const FragileDisk: Machine<FragileDiskConfig, FragileDiskState, {
  hears: SaveCib | LoseDisk,
  emits: CibLoaded | QuorumsIntersect | Kill,
  messages: never,
}> = {
  kind: 'machine',
  name: 'FragileDisk',
  module: 'cluster/models/world',
  hash: '734d2a0738f936cb32d58c4b9f8d6ea14ea563a3e9864abf5b9e22c9fcaffc7f',
  config: settingsOfFragileDisk.fields,
  phases: [],
  state: rulesOfFragileDisk.state,
  timers: [],
  receives: [],
  hears: [SaveCibShape, LoseDiskShape],
  sends: [],
  emits: [CibLoadedShape, QuorumsIntersectShape, KillShape],
  sites: sitesOfFragileDisk,
  rules: rulesOfFragileDisk,
  configure: (self, given) => configure(settingsOfFragileDisk, self, given),
  initial: (context, kept) => firstState(rulesOfFragileDisk, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfFragileDisk, context, state, input, watch),
  quick: quickStep(rulesOfFragileDisk, copyOfFragileDisk),
}

export interface TrialsConfig {
  /** The number of nodes on which `web` may be active. */
  readonly instances: number
  /** Operations that always fail. */
  readonly broken: SortedSet<string>
  /** Until the parameters change, a start fails as `not configured`, which bans the resource from every node. */
  readonly misconfigured: boolean
  /** The nodes on which `web` is promoted before the cluster starts. */
  readonly primaries: SortedSet<NodeId>
}

export interface TrialsState {
  readonly active: boolean
  readonly promoted: boolean
  readonly boot: number
  readonly doing: Job | null
  readonly fails: boolean
  /** The parameters have changed since the last start was called. */
  readonly redefined: boolean
  readonly misconfigured: boolean
  readonly armed: SortedSet<Named>
}

type TrialsGiven = Given<TrialsConfig>
type TrialsReading = Reading<TrialsConfig, TrialsState>
type TrialsWork = Work<TrialsConfig, TrialsState>

const takes: Named = takes$({ kind: 'takes' })

/** The state before `start`. */
function freshOfTrials({ config }: TrialsGiven): TrialsState {
  return {
    active: false,
    promoted: false,
    boot: -1,
    doing: null,
    fails: false,
    redefined: false,
    misconfigured: config.misconfigured,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfTrials(state: TrialsState): Open<TrialsState> {
  return {
    active: state.active,
    promoted: state.promoted,
    boot: state.boot,
    doing: state.doing,
    fails: state.fails,
    redefined: state.redefined,
    misconfigured: state.misconfigured,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfTrials(name: string): Reaction<TrialsWork> {
  return match<string, Reaction<TrialsWork>>(name)
    .with('Booted', () => (x, { body }) => onBooted(x, body as Booted))
    .with('start', () => x => onStartOfTrials(x))
    .with('Run', () => (x, { body }) => onRun(x, body as Run))
    .with('Reconfigured', () => (x, { body }) => onReconfigured(x, body as Reconfigured))
    .with('CompareParameters', () => (x, { body }) => onCompareParameters(x, body as CompareParameters))
    .with('takes', () => x => onTakes(x))
    .with('Break', () => x => onBreak(x))
    .with('Fail', () => x => onFail(x))
    .with('Die', () => x => onDie(x))
    .otherwise(() => ignoring('not handled here'))
}

/** spec/cluster/models/world.mu:340 */
function onBooted(x: TrialsWork, { boots }: Booted): void {
  const { config, self, state } = x
  if (!x.asked(6, boots !== state.boot)) return x.refuse(6) // only the daemon has restarted
  state.boot = x.wrote(7, boots)
  state.active = x.wrote(8, false)
  state.promoted = x.wrote(9, false)
  if (!x.asked(10, boots === 0 && has(config.primaries, self))) return x.refuse(10) // nothing runs after a boot
  act(x, 'start')
  act(x, 'promote')
}

/** spec/cluster/models/world.mu:349 */
function onStartOfTrials(x: TrialsWork): void {
  const { state } = x
  if (x.asked(11, state.active)) {
    x.emit(Inherited$({ kind: 'Inherited', probes: mapOf<Job, boolean>([[probe, false]]) }))
  }
}

/** spec/cluster/models/world.mu:352 */
function onRun(x: TrialsWork, { job }: Run): void {
  const { state } = x
  if (x.asked(12, job.name !== 'web' && job.task !== 'start')) {
    x.emit(Ended$({ kind: 'Ended', job, ending: Ending$({ status: 0, code: job.expected, at: 0, reason: '' }) }))
  }
  if (!x.asked(13, job.name === 'web')) return x.refuse(13) // it is stuck
  const other = state.doing
  if (other === null) {
    x.ignore('it is idle')
  } else {
    if (x.asked(14, other.interval > 0 && job.task === 'stop')) {
      x.emit(Ended$({ kind: 'Ended', job: other, ending: Ending$({ status: 1, code: 1, at: 0, reason: '' }) }))
    } else {
      x.emit(Twice$({ kind: 'Twice' }))
    }
  }
  state.doing = x.wrote(15, job)
  if (x.asked(16, job.task === 'start' && state.redefined)) {
    state.misconfigured = x.wrote(17, false)
  }
  if (x.asked(18, among<string>(job.task, 'start', 'reload-agent'))) {
    state.redefined = x.wrote(19, false)
  }
  x.arm(takes, 1000)
}

/** spec/cluster/models/world.mu:370 */
function onReconfigured(x: TrialsWork, { changed }: Reconfigured): void {
  const { state } = x
  if (x.asked(20, has(changed, 'web'))) {
    state.redefined = x.wrote(21, true)
  }
}

/** spec/cluster/models/world.mu:373 */
function onCompareParameters(x: TrialsWork, { place, instances }: CompareParameters): void {
  x.emit(ParametersCompared$({ kind: 'ParametersCompared', place, reloadable: instances }))
}

/** spec/cluster/models/world.mu:374 */
function onTakes(x: TrialsWork): void {
  finish(x)
}

/** spec/cluster/models/world.mu:375 */
function onBreak(x: TrialsWork): void {
  const { state } = x
  if (!x.asked(22, state.doing !== null)) return x.refuse(22) // it does nothing
  state.fails = x.wrote(23, true)
  finish(x)
}

/** spec/cluster/models/world.mu:401 */
function onFail(x: TrialsWork): void {
  const { state } = x
  state.fails = x.wrote(24, true)
}

/** spec/cluster/models/world.mu:402 */
function onDie(x: TrialsWork): void {
  const { state } = x
  if (!x.asked(25, state.active)) return x.refuse(25) // it does not run
  act(x, 'stop')
}

/** spec/cluster/models/world.mu:380 */
function finish(x: TrialsWork): void {
  const { config, state } = x
  if (!x.asked(0, state.doing !== null)) return // it was stopped
  const job = state.doing
  if (job !== null) {
    state.doing = x.wrote(1, null)
    const refuses = state.misconfigured && job.task === 'start'
    const failing = refuses || state.fails && job.task !== 'monitor' || has(config.broken, job.task)
    if (x.asked(2, failing)) {
      state.fails = x.wrote(3, false)
    } else {
      act(x, job.task)
    }
    const found: number = state.promoted ? 8 : state.active ? 0 : 7
    const code: number = refuses ? 6 : failing ? 1 : job.task === 'monitor' ? found : 0
    x.emit(Ended$({ kind: 'Ended', job, ending: Ending$({ status: 0, code, at: 0, reason: '' }) }))
  } else {}
}

/** spec/cluster/models/world.mu:390 */
function act(x: TrialsWork, task: string): void {
  const { config, state } = x
  if (task === 'start') {
    x.emit(Activated$({ kind: 'Activated', role: web, most: config.instances }))
  } else if (task === 'promote') {
    x.emit(Activated$({ kind: 'Activated', role: primary, most: 1 }))
  } else if (task === 'demote') {
    x.emit(Deactivated$({ kind: 'Deactivated', role: primary }))
  } else if (task === 'stop') {
    x.emit(Deactivated$({ kind: 'Deactivated', role: web }))
  } else {
    return
  }
  state.active = x.wrote(4, task !== 'stop')
  state.promoted = x.wrote(5, task === 'promote')
}

const settingsOfTrials: Settings<TrialsConfig> = {
  fields: [
    { name: 'instances', shape: { kind: 'int' }, optional: true },
    { name: 'broken', shape: { kind: 'set', of: { kind: 'text' } }, optional: true },
    { name: 'misconfigured', shape: { kind: 'bool' }, optional: true },
    { name: 'primaries', shape: { kind: 'set', of: { kind: 'node' } }, optional: true },
  ],
  defaults: {
    instances: () => 1,
    broken: () => emptySet<string>(),
    misconfigured: () => false,
    primaries: () => emptySet<NodeId>(),
  },
  requires: [],
}

const sitesOfTrials: readonly Site[] = [
  /* 0 */ { kind: 'when', file, line: 381, column: 10, text: 'doing is Some(job)', reason: 'it was stopped' },
  /* 1 */ { kind: 'assign', file, line: 382, column: 5, text: 'doing := None', field: 'doing' },
  /* 2 */ { kind: 'if', file, line: 385, column: 8, text: 'failing' },
  /* 3 */ { kind: 'assign', file, line: 385, column: 18, text: 'fails := false', field: 'fails' },
  /* 4 */ { kind: 'assign', file, line: 398, column: 5, text: 'active := task != "stop"', field: 'active' },
  /* 5 */ { kind: 'assign', file, line: 399, column: 5, text: 'promoted := task == "promote"', field: 'promoted' },
  /* 6 */ { kind: 'when', file, line: 341, column: 10, text: 'boots != boot', reason: 'only the daemon has restarted' },
  /* 7 */ { kind: 'assign', file, line: 342, column: 5, text: 'boot := boots', field: 'boot' },
  /* 8 */ { kind: 'assign', file, line: 343, column: 5, text: 'active := false', field: 'active' },
  /* 9 */ { kind: 'assign', file, line: 344, column: 5, text: 'promoted := false', field: 'promoted' },
  /* 10 */ { kind: 'when', file, line: 345, column: 10, text: 'boots == 0 and self in config.primaries', reason: 'nothing runs after a boot' },
  /* 11 */ { kind: 'if', file, line: 350, column: 8, text: 'active' },
  /* 12 */ { kind: 'if', file, line: 353, column: 8, text: 'job.name != "web" and job.task != "start"' },
  /* 13 */ { kind: 'when', file, line: 356, column: 10, text: 'job.name == "web"', reason: 'it is stuck' },
  /* 14 */ { kind: 'if', file, line: 359, column: 25, text: 'other.interval > 0 and job.task == "stop"' },
  /* 15 */ { kind: 'assign', file, line: 365, column: 5, text: 'doing := Some(job)', field: 'doing' },
  /* 16 */ { kind: 'if', file, line: 366, column: 8, text: 'job.task == "start" and redefined' },
  /* 17 */ { kind: 'assign', file, line: 366, column: 44, text: 'misconfigured := false', field: 'misconfigured' },
  /* 18 */ { kind: 'if', file, line: 367, column: 8, text: 'job.task in { "start", "reload-agent" }' },
  /* 19 */ { kind: 'assign', file, line: 367, column: 50, text: 'redefined := false', field: 'redefined' },
  /* 20 */ { kind: 'if', file, line: 371, column: 8, text: '"web" in changed' },
  /* 21 */ { kind: 'assign', file, line: 371, column: 27, text: 'redefined := true', field: 'redefined' },
  /* 22 */ { kind: 'when', file, line: 376, column: 10, text: 'doing is Some(_)', reason: 'it does nothing' },
  /* 23 */ { kind: 'assign', file, line: 377, column: 5, text: 'fails := true', field: 'fails' },
  /* 24 */ { kind: 'assign', file, line: 401, column: 13, text: 'fails := true', field: 'fails' },
  /* 25 */ { kind: 'when', file, line: 403, column: 10, text: 'active', reason: 'it does not run' },
]

const rulesOfTrials: Rules<TrialsConfig, TrialsState> = {
  state: [
    { name: 'active', shape: { kind: 'bool' }, durable: true },
    { name: 'promoted', shape: { kind: 'bool' }, durable: true },
    { name: 'boot', shape: { kind: 'int' }, durable: true },
    { name: 'doing', shape: { kind: 'option', of: JobShape }, durable: false },
    { name: 'fails', shape: { kind: 'bool' }, durable: false },
    { name: 'redefined', shape: { kind: 'bool' }, durable: false },
    { name: 'misconfigured', shape: { kind: 'bool' }, durable: false },
  ],
  fresh: freshOfTrials,
  react: reactOfTrials,
  draft: (before, write) => produce<TrialsState, Open<TrialsState>>(before, write),
}

/**
 * Simulates the agent of `web`, whose operations take time. The start of any other resource never ends.
 * (spec/cluster/models/world.mu:314)
 */
export const Trials: Machine<TrialsConfig, TrialsState, {
  hears: Booted | Run | Reconfigured | CompareParameters | Break | Fail | Die,
  emits: Ended | Activated | Deactivated | Inherited | Twice | ParametersCompared,
  messages: never,
}> = {
  kind: 'machine',
  name: 'Trials',
  module: 'cluster/models/world',
  hash: 'b90514c8670ba5103dba4aa97b1b8360c0bf96f3d155db463d04b20dbb291062',
  config: settingsOfTrials.fields,
  phases: [],
  state: rulesOfTrials.state,
  timers: [{ kind: 'record', name: 'takes', tag: true, fields: [] }],
  receives: [],
  hears: [BootedShape, RunShape, ReconfiguredShape, CompareParametersShape, BreakShape, FailShape, DieShape],
  sends: [],
  emits: [EndedShape, ActivatedShape, DeactivatedShape, InheritedShape, TwiceShape, ParametersComparedShape],
  sites: sitesOfTrials,
  rules: rulesOfTrials,
  configure: (self, given) => configure(settingsOfTrials, self, given),
  initial: (context, kept) => firstState(rulesOfTrials, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfTrials, context, state, input, watch),
  quick: quickStep(rulesOfTrials, copyOfTrials),
}

export interface ConsoleConfig {
  readonly base: Cluster
}

export interface ConsoleState {
  readonly acknowledged: SortedSet<Wish>
  readonly wishes: List<Wish>
  readonly armed: SortedSet<Named>
}

type ConsoleGiven = Given<ConsoleConfig>
type ConsoleReading = Reading<ConsoleConfig, ConsoleState>
type ConsoleWork = Work<ConsoleConfig, ConsoleState>

/** The state before `start`. */
function freshOfConsole(): ConsoleState {
  return {
    acknowledged: emptySet<Wish>(),
    wishes: List.of<Wish>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfConsole(state: ConsoleState): Open<ConsoleState> {
  return {
    acknowledged: state.acknowledged,
    wishes: state.wishes,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfConsole(name: string): Reaction<ConsoleWork> {
  return match<string, Reaction<ConsoleWork>>(name)
    .with('start', () => () => {})
    .with('Command', () => (x, { body }) => onCommand(x, body as Command))
    .with('Answer', () => (x, { body }) => onAnswer(x, body as Answer))
    .otherwise(() => ignoring('not handled here'))
}

/** spec/cluster/models/world.mu:422 */
function onCommand(x: ConsoleWork, { wish }: Command): void {
  const { config, self, state } = x
  state.wishes = x.wrote(0, append(state.wishes, wish))
  const id = size(state.wishes)
  if (wish === 'Replace') {
    replace(x, alter(config.base, { source: self === 1 ? 'first' : 'second' }))
  } else if (wish === 'Redefine') {
    x.emit(Ask$({
      kind: 'Ask',
      id,
      order: Configure$({ kind: 'Configure', cluster: config.base, changed: setOf<string>(['web']) }),
    }))
  } else if (wish === 'Lenient') {
    replace(x, withOption(config.base, 'start-failure-is-fatal', false))
  } else if (wish === 'Maintain') {
    replace(x, withOption(config.base, 'maintenance-mode', true))
  } else if (wish === 'Resume') {
    replace(x, config.base)
  } else if (wish === 'Standby') {
    x.emit(Ask$({ kind: 'Ask', id, order: SetStandby$({ kind: 'SetStandby', node: self, on: true }) }))
  } else if (wish === 'Shutdown') {
    x.emit(Ask$({ kind: 'Ask', id, order: Retire$({ kind: 'Retire' }) }))
  } else if (wish === 'Cleanup') {
    x.emit(Ask$({ kind: 'Ask', id, order: CleanUp$({ kind: 'CleanUp', resource: 'web' }) }))
  } else if (wish === 'Grant') {
    x.emit(Ask$({
      kind: 'Ask',
      id,
      order: SetTicket$({ kind: 'SetTicket', ticket: 'shop', granted: true, standby: false }),
    }))
  } else if (wish === 'Lease') {
    x.emit(Ask$({
      kind: 'Ask',
      id,
      order: LeaseTicket$({ kind: 'LeaseTicket', ticket: 'shop', validFor: 10000, standby: false }),
    }))
  } else {
    x.emit(Ask$({
      kind: 'Ask',
      id,
      order: SetTicket$({ kind: 'SetTicket', ticket: 'shop', granted: false, standby: false }),
    }))
  }
}

/** spec/cluster/models/world.mu:442 */
function onAnswer(x: ConsoleWork, { id, done: done2 }: Answer): void {
  const { state } = x
  if (x.asked(1, done2 && id > 0)) {
    state.acknowledged = x.wrote(
      2,
      union(state.acknowledged, setOf<Wish>([itemAt(state.wishes, int(id - 1, '443:66'), '443:59')])),
    )
  }
}

/** spec/cluster/models/world.mu:439 */
function replace(x: ConsoleWork, given2: Cluster): void {
  const { state } = x
  x.emit(Ask$({
    kind: 'Ask',
    id: size(state.wishes),
    order: Configure$({ kind: 'Configure', cluster: given2, changed: emptySet<string>() }),
  }))
}

const settingsOfConsole: Settings<ConsoleConfig> = {
  fields: [
    { name: 'base', shape: ClusterShape, optional: true },
  ],
  defaults: {
    base: () => cluster(false, List.of<number>()),
  },
  requires: [],
}

const sitesOfConsole: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 423, column: 5, text: 'wishes := append(wishes, wish)', field: 'wishes' },
  /* 1 */ { kind: 'if', file, line: 443, column: 8, text: 'done and id > 0' },
  /* 2 */ { kind: 'assign', file, line: 443, column: 26, text: 'acknowledged := acknowledged + { wishes[id - 1] }', field: 'acknowledged' },
]

const rulesOfConsole: Rules<ConsoleConfig, ConsoleState> = {
  state: [
    { name: 'acknowledged', shape: { kind: 'set', of: WishShape }, durable: true },
    { name: 'wishes', shape: { kind: 'list', of: WishShape }, durable: false },
  ],
  fresh: freshOfConsole,
  react: reactOfConsole,
  draft: (before, write) => produce<ConsoleState, Open<ConsoleState>>(before, write),
}

/**
 * Submits the operator's requests, and records which of them were acknowledged.
 * (spec/cluster/models/world.mu:412)
 */
export const Console: Machine<ConsoleConfig, ConsoleState, { hears: Command | Answer, emits: Ask, messages: never }> = {
  kind: 'machine',
  name: 'Console',
  module: 'cluster/models/world',
  hash: 'c10f3d69cfbd4099a5797289c3fc5538bee018a2d8b1ae7ad59b74f20b26ff08',
  config: settingsOfConsole.fields,
  phases: [],
  state: rulesOfConsole.state,
  timers: [],
  receives: [],
  hears: [CommandShape, AnswerShape],
  sends: [],
  emits: [AskShape],
  sites: sitesOfConsole,
  rules: rulesOfConsole,
  configure: (self, given) => configure(settingsOfConsole, self, given),
  initial: (context, kept) => firstState(rulesOfConsole, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfConsole, context, state, input, watch),
  quick: quickStep(rulesOfConsole, copyOfConsole),
}

export interface ExecutorRulesConfig {}

export interface ExecutorRulesState {
  readonly quorate: SortedSet<NodeId>
  readonly armed: SortedSet<Named>
}

type ExecutorRulesGiven = Given<ExecutorRulesConfig>
type ExecutorRulesReading = Reading<ExecutorRulesConfig, ExecutorRulesState>
type ExecutorRulesWork = Work<ExecutorRulesConfig, ExecutorRulesState>

/** The state before `start`. */
function freshOfExecutorRules(): ExecutorRulesState {
  return {
    quorate: emptySet<NodeId>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfExecutorRules(state: ExecutorRulesState): Open<ExecutorRulesState> {
  return {
    quorate: state.quorate,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfExecutorRules(name: string): Reaction<ExecutorRulesWork> {
  return match<string, Reaction<ExecutorRulesWork>>(name)
    .with('start', () => () => {})
    .with('QuorumChanged', () => (x, { body, at }) => onQuorumChanged(x, body as QuorumChanged, at))
    .with('Run', () => (x, { body, at }) => onRunOfExecutorRules(x, body as Run, at))
    .with('Twice', () => (x, { at }) => onTwice(x, at))
    .otherwise(() => ignoring('not handled here'))
}

/** spec/cluster/models/world.mu:455 */
function onQuorumChanged(x: ExecutorRulesWork, { quorate: now }: QuorumChanged, node: NodeId): void {
  const { state } = x
  state.quorate = x.wrote(
    0,
    now ? union(state.quorate, setOf<NodeId>([node])) : without(state.quorate, setOf<NodeId>([node])),
  )
}

/** spec/cluster/models/world.mu:458 */
function onRunOfExecutorRules(x: ExecutorRulesWork, { job }: Run, node: NodeId): void {
  const { state } = x
  x.assert(1, 'withQuorum', job.task !== 'start' || has(state.quorate, node))
}

/** spec/cluster/models/world.mu:459 */
function onTwice(x: ExecutorRulesWork, node: NodeId): void {
  x.assert(2, 'oneAtATime', false)
}

const settingsOfExecutorRules: Settings<ExecutorRulesConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfExecutorRules: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 456, column: 5, text: 'quorate := if now then quorate + { node } else quorate - { node }', field: 'quorate' },
  /* 1 */ { kind: 'assert', file, line: 458, column: 44, text: 'job.task != "start" or node in quorate' },
  /* 2 */ { kind: 'assert', file, line: 459, column: 41, text: 'false' },
]

const rulesOfExecutorRules: Rules<ExecutorRulesConfig, ExecutorRulesState> = {
  state: [
    { name: 'quorate', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
  ],
  fresh: freshOfExecutorRules,
  react: reactOfExecutorRules,
  draft: (before, write) => produce<ExecutorRulesState, Open<ExecutorRulesState>>(before, write),
}

/** spec/cluster/models/world.mu:451 */
export const ExecutorRules: Machine<ExecutorRulesConfig, ExecutorRulesState> = {
  kind: 'monitor',
  name: 'ExecutorRules',
  module: 'cluster/models/world',
  hash: '82c82e3897c4778c2045b2cfa72e066245faa953e9edef4af38abf41fc886108',
  config: settingsOfExecutorRules.fields,
  phases: [],
  state: rulesOfExecutorRules.state,
  timers: [],
  receives: [],
  hears: [QuorumChangedShape, RunShape, TwiceShape],
  sends: [],
  emits: [],
  sites: sitesOfExecutorRules,
  rules: rulesOfExecutorRules,
  configure: (self, given) => configure(settingsOfExecutorRules, self, given),
  initial: (context, kept) => firstState(rulesOfExecutorRules, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfExecutorRules, context, state, input, watch),
  quick: quickStep(rulesOfExecutorRules, copyOfExecutorRules),
}
