// Written by `npm run gen` from spec/cluster/models/abstract-ring.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../../src/core/machine.ts'
import {
  alter,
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
  meets,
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
import type { RecordShape } from '../../../src/core/shape.ts'
import { List, type Rec, type SortedMap, type SortedSet, maker, mapOf, same, setOf } from '../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../src/core/work.ts'
import { type Released, ReleasedShape } from '../../cluster/controller.ts'
import { type ContactLost, ContactLostShape } from '../../cluster/disruptions.ts'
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
import {
  type Announce,
  AnnounceShape,
  type Announced,
  AnnouncedShape,
  type CibWord,
  CibWordShape,
} from '../../cluster/messages.ts'
import {
  type PoweredOff,
  PoweredOffShape,
  type PoweredOn,
  PoweredOnShape,
  type QuorumsIntersect,
  QuorumsIntersectShape,
} from '../../cluster/properties.ts'
import {
  type Regular,
  RegularShape,
  type Ring,
  RingShape,
  type SyncDone,
  SyncDoneShape,
  type Transitional,
  TransitionalShape,
} from '../../totem/types.ts'
import { type QuorumChanged, QuorumChangedShape } from '../../votequorum/messages.ts'

/**
 * The abstract ring of the controller's models. One additional node, `Room`, provides membership and total order as extended virtual
 * synchrony does, and holds the power switches. `RoomPort` connects each member to it, and simulates the fence devices.
 * `cluster/models/ring-refinement` checks that EVS and votequorum refine it.
 *
 * A member receives a new ring in two steps. `Formed` brings the transitional and the regular configuration, with the old quorum. Once
 * every member is `Ready`, `Synced` brings the new quorum. Messages that the old ring had not ordered are delivered after that.
 */

const file = 'spec/cluster/models/abstract-ring.mu'
const { int, itemAt, min, round, valueAt } = partialOps(file)

/** spec/cluster/models/abstract-ring.mu:17 */
export type Said = Rec & { readonly word: CibWord; readonly from: NodeId }

/** spec/cluster/models/abstract-ring.mu:19 */
export type Carry = Rec & { readonly kind: 'Carry'; readonly word: CibWord }

/**
 * With `transitional`, the messages are delivered in the transitional configuration.
 * (spec/cluster/models/abstract-ring.mu:21)
 */
export type Ordered = Rec & { readonly kind: 'Ordered'; readonly words: List<Said>; readonly transitional: boolean }

/** spec/cluster/models/abstract-ring.mu:22 */
export type Formed = Rec & { readonly kind: 'Formed'; readonly ring: Ring; readonly members: SortedSet<NodeId> }

/** spec/cluster/models/abstract-ring.mu:23 */
export type Ready = Rec & { readonly kind: 'Ready'; readonly ring: Ring }

/** spec/cluster/models/abstract-ring.mu:24 */
export type Synced = Rec & { readonly kind: 'Synced'; readonly members: SortedSet<NodeId> }

/** spec/cluster/models/abstract-ring.mu:25 */
export type Here = Rec & { readonly kind: 'Here' }

/**
 * `boots` counts the machine's boots, so a daemon can tell whether the machine was off since the last daemon ran.
 * (spec/cluster/models/abstract-ring.mu:27)
 */
export type Welcome = Rec & { readonly kind: 'Welcome'; readonly boots: number }

/** spec/cluster/models/abstract-ring.mu:28 */
export type Switch = Rec & { readonly kind: 'Switch'; readonly node: NodeId }

/** spec/cluster/models/abstract-ring.mu:29 */
export type Switched = Rec & { readonly kind: 'Switched'; readonly node: NodeId }

/** spec/cluster/models/abstract-ring.mu:30 */
export type KillDaemon = Rec & { readonly kind: 'KillDaemon' }

/** spec/cluster/models/abstract-ring.mu:32 */
export type Gone = Rec & { readonly kind: 'Gone'; readonly peer: NodeId }

/** spec/cluster/models/abstract-ring.mu:33 */
export type Booted = Rec & { readonly kind: 'Booted'; readonly boots: number }

/** The daemon of this node ends. (spec/cluster/models/abstract-ring.mu:35) */
export type Dark = Rec & { readonly kind: 'Dark' }

/**
 * Faults at the ring. `Part`: a node is cut off. `Tear`: it is cut off when its next message has reached only itself. `Straddle`:
 * the others do receive that message, in the transitional configuration. `Overhear`: it is cut off when it has received the
 * next message of another member, which the rest receive only in the transitional configuration. `LoseToken`: a node's ring forms again, with the same members.
 * `BootAlone`: the next daemon to start forms a ring of its own. `BootTogether`: it forms none until another has started.
 * `Mend`: the network heals. `Unplug`: a machine loses its power. `KillAll`: all daemons are killed.
 * (spec/cluster/models/abstract-ring.mu:42)
 */
export type Part = Rec & { readonly kind: 'Part'; readonly alone: NodeId }

/** spec/cluster/models/abstract-ring.mu:43 */
export type Tear = Rec & { readonly kind: 'Tear'; readonly alone: NodeId }

/** spec/cluster/models/abstract-ring.mu:44 */
export type Straddle = Rec & { readonly kind: 'Straddle'; readonly alone: NodeId }

/** spec/cluster/models/abstract-ring.mu:45 */
export type Overhear = Rec & { readonly kind: 'Overhear'; readonly alone: NodeId }

/** spec/cluster/models/abstract-ring.mu:46 */
export type LoseToken = Rec & { readonly kind: 'LoseToken'; readonly node: NodeId }

/** spec/cluster/models/abstract-ring.mu:47 */
export type BootAlone = Rec & { readonly kind: 'BootAlone' }

/** spec/cluster/models/abstract-ring.mu:48 */
export type BootTogether = Rec & { readonly kind: 'BootTogether' }

/** spec/cluster/models/abstract-ring.mu:49 */
export type Mend = Rec & { readonly kind: 'Mend' }

/** spec/cluster/models/abstract-ring.mu:50 */
export type Unplug = Rec & { readonly kind: 'Unplug'; readonly node: NodeId }

/** spec/cluster/models/abstract-ring.mu:51 */
export type KillAll = Rec & { readonly kind: 'KillAll' }

/** The daemon of this node is killed. (spec/cluster/models/abstract-ring.mu:53) */
export type Kill = Rec & { readonly kind: 'Kill' }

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
  fields: [{ name: 'word', shape: CibWordShape }],
}

export const OrderedShape: RecordShape = {
  kind: 'record',
  name: 'Ordered',
  tag: true,
  fields: [
    { name: 'words', shape: { kind: 'list', of: SaidShape } },
    { name: 'transitional', shape: { kind: 'bool' } },
  ],
}

export const FormedShape: RecordShape = {
  kind: 'record',
  name: 'Formed',
  tag: true,
  fields: [{ name: 'ring', shape: RingShape }, { name: 'members', shape: { kind: 'set', of: { kind: 'node' } } }],
}

export const ReadyShape: RecordShape = {
  kind: 'record',
  name: 'Ready',
  tag: true,
  fields: [{ name: 'ring', shape: RingShape }],
}

export const SyncedShape: RecordShape = {
  kind: 'record',
  name: 'Synced',
  tag: true,
  fields: [{ name: 'members', shape: { kind: 'set', of: { kind: 'node' } } }],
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

export const StraddleShape: RecordShape = {
  kind: 'record',
  name: 'Straddle',
  tag: true,
  fields: [{ name: 'alone', shape: { kind: 'node' } }],
}

export const OverhearShape: RecordShape = {
  kind: 'record',
  name: 'Overhear',
  tag: true,
  fields: [{ name: 'alone', shape: { kind: 'node' } }],
}

export const LoseTokenShape: RecordShape = {
  kind: 'record',
  name: 'LoseToken',
  tag: true,
  fields: [{ name: 'node', shape: { kind: 'node' } }],
}

export const BootAloneShape: RecordShape = { kind: 'record', name: 'BootAlone', tag: true, fields: [] }

export const BootTogetherShape: RecordShape = { kind: 'record', name: 'BootTogether', tag: true, fields: [] }

export const MendShape: RecordShape = { kind: 'record', name: 'Mend', tag: true, fields: [] }

export const UnplugShape: RecordShape = {
  kind: 'record',
  name: 'Unplug',
  tag: true,
  fields: [{ name: 'node', shape: { kind: 'node' } }],
}

export const KillAllShape: RecordShape = { kind: 'record', name: 'KillAll', tag: true, fields: [] }

export const KillShape: RecordShape = { kind: 'record', name: 'Kill', tag: true, fields: [] }

const Device$ = maker<Device>(
  'name',
  'check',
  'listed',
  'actions',
  'elsewhere',
  'unfences',
  'automatic',
  'onTarget',
  'remapped',
  'onTimeout',
)
const Level$ = maker<Level>('index', 'selector', 'byName', 'devices')
const Topology$ = maker<Topology>('levels', 'devices')
const PoweredOn$ = maker<PoweredOn>('kind', 'machine')
const Welcome$ = maker<Welcome>('kind', 'boots')
const ContactLost$ = maker<ContactLost>('kind', 'machines')
const KillDaemon$ = maker<KillDaemon>('kind')
const Synced$ = maker<Synced>('kind', 'members')
const Said$ = maker<Said>('word', 'from')
const Ordered$ = maker<Ordered>('kind', 'words', 'transitional')
const PoweredOff$ = maker<PoweredOff>('kind', 'machine')
const Switched$ = maker<Switched>('kind', 'node')
const Ring$ = maker<Ring>('rep', 'seq')
const Formed$ = maker<Formed>('kind', 'ring', 'members')
const switches$ = maker<Switches>('kind', 'node')
const tells$ = maker<Tells>('kind', 'node')
const Here$ = maker<Here>('kind')
const Booted$ = maker<Booted>('kind', 'boots')
const Carry$ = maker<Carry>('kind', 'word')
const Transitional$ = maker<Transitional>('kind', 'ring', 'members')
const Announced$ = maker<Announced>('kind', 'word', 'from')
const Regular$ = maker<Regular>('kind', 'ring', 'members')
const Ready$ = maker<Ready>('kind', 'ring')
const QuorumsIntersect$ = maker<QuorumsIntersect>('kind', 'always')
const QuorumChanged$ = maker<QuorumChanged>('kind', 'quorate', 'members', 'total', 'quorum', 'expected')
const SyncDone$ = maker<SyncDone>('kind', 'ring')
const Surveyed$ = maker<Surveyed>('kind', 'node', 'topology')
const Switch$ = maker<Switch>('kind', 'node')
const Shot$ = maker<Shot>('kind', 'device', 'node', 'done', 'inconclusive')
const Dark$ = maker<Dark>('kind')

/**
 * The device `switch` works. `broken` always fails. `foreign` has no host list and is wired to another machine, which it reboots with
 * success.
 */
export const working: Device = Device$({
  name: 'switch',
  check: null,
  listed: true,
  actions: setOf<string>(['off', 'on', 'reboot']),
  elsewhere: false,
  unfences: false,
  automatic: false,
  onTarget: null,
  remapped: null,
  onTimeout: null,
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

/**
 * Whether all members send this kind of message in a round. Their order does not matter, so a whole round is delivered in one step.
 * (spec/cluster/models/abstract-ring.mu:56)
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
  /** The members that have not sent `Ready` for their ring. */
  readonly unready: SortedSet<NodeId>
  /** For each sender, the messages that its last ring had not ordered. */
  readonly carried: SortedMap<NodeId, List<CibWord>>
  readonly torn: SortedSet<NodeId>
  readonly straddled: boolean
  readonly overhears: boolean
  readonly bootsAlone: boolean
  readonly bootsTogether: boolean
  /** The daemons that have started, and have no ring yet. */
  readonly gathering: SortedSet<NodeId>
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
    unready: emptySet<NodeId>(),
    carried: emptyMap<NodeId, List<CibWord>>(),
    torn: emptySet<NodeId>(),
    straddled: false,
    overhears: false,
    bootsAlone: false,
    bootsTogether: false,
    gathering: emptySet<NodeId>(),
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
    unready: state.unready,
    carried: state.carried,
    torn: state.torn,
    straddled: state.straddled,
    overhears: state.overhears,
    bootsAlone: state.bootsAlone,
    bootsTogether: state.bootsTogether,
    gathering: state.gathering,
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
    .with('Straddle', () => (x, { body }) => onStraddle(x, body as Straddle))
    .with('Overhear', () => (x, { body }) => onOverhear(x, body as Overhear))
    .with('LoseToken', () => (x, { body }) => onLoseToken(x, body as LoseToken))
    .with('BootAlone', () => x => onBootAlone(x))
    .with('BootTogether', () => x => onBootTogether(x))
    .with('Mend', () => x => onMend(x))
    .with('KillAll', () => x => onKillAll(x))
    .with('Switch', () => (x, { body, from }) => onSwitch(x, body as Switch, from))
    .with('Unplug', () => (x, { body }) => onUnplug(x, body as Unplug))
    .with('Ready', () => (x, { body, from }) => onReady(x, body as Ready, from))
    .with('Carry', () => (x, { body, from }) => onCarry(x, body as Carry, from))
    .otherwise(() => ignoring('not handled here'))
}

/** spec/cluster/models/abstract-ring.mu:97 */
function onHere(x: RoomWork, peer: NodeId): void {
  const { config, state } = x
  if (x.asked(18, has(state.off, peer))) {
    state.off = x.wrote(19, without(state.off, setOf<NodeId>([peer])))
    state.boots = x.wrote(20, put(state.boots, peer, int((get(state.boots, peer) ?? 0) + 1, '100:22')))
    x.emit(PoweredOn$({ kind: 'PoweredOn', machine: peer }))
  }
  x.send(Welcome$({ kind: 'Welcome', boots: get(state.boots, peer) ?? 0 }), peer)
  if (x.asked(21, has(config.outside, peer))) {
    state.present = x.wrote(22, union(state.present, setOf<NodeId>([peer])))
  } else if (x.asked(23, state.bootsAlone)) {
    state.bootsAlone = x.wrote(24, false)
    x.emit(ContactLost$({ kind: 'ContactLost', machines: union(keysOf(state.rings), setOf<NodeId>([peer])) }))
    form(x, setOf<NodeId>([peer]))
  } else if (x.asked(25, state.bootsTogether)) {
    state.bootsTogether = x.wrote(26, false)
    state.gathering = x.wrote(27, union(state.gathering, setOf<NodeId>([peer])))
  } else {
    form(x, union(union(keysOf(state.rings), state.gathering), setOf<NodeId>([peer])))
    state.gathering = x.wrote(28, emptySet<NodeId>())
  }
}

/** spec/cluster/models/abstract-ring.mu:118 */
function onGone(x: RoomWork, { peer }: Gone): void {
  const { state } = x
  state.dying = x.wrote(29, without(state.dying, setOf<NodeId>([peer])))
  state.present = x.wrote(30, without(state.present, setOf<NodeId>([peer])))
  state.gathering = x.wrote(31, without(state.gathering, setOf<NodeId>([peer])))
  if (x.asked(32, has(keysOf(state.switched), peer))) {
    powerOff(x, peer)
  }
  if (x.asked(33, has(keysOf(state.rings), peer))) {
    withoutOfRoom(x, peer)
  }
}

/** spec/cluster/models/abstract-ring.mu:125 */
function onPart(x: RoomWork, { alone }: Part): void {
  part(x, alone)
}

/** spec/cluster/models/abstract-ring.mu:126 */
function onTear(x: RoomWork, { alone }: Tear): void {
  const { state } = x
  state.torn = x.wrote(34, setOf<NodeId>([alone]))
}

/** spec/cluster/models/abstract-ring.mu:127 */
function onStraddle(x: RoomWork, { alone }: Straddle): void {
  const { state } = x
  state.torn = x.wrote(35, setOf<NodeId>([alone]))
  state.straddled = x.wrote(36, true)
}

/** spec/cluster/models/abstract-ring.mu:131 */
function onOverhear(x: RoomWork, { alone }: Overhear): void {
  const { state } = x
  state.torn = x.wrote(37, setOf<NodeId>([alone]))
  state.overhears = x.wrote(38, true)
}

/** spec/cluster/models/abstract-ring.mu:135 */
function onLoseToken(x: RoomWork, { node }: LoseToken): void {
  const { state } = x
  if (x.asked(39, has(keysOf(state.rings), node))) {
    form(x, peersOf(x, node))
  }
}

/** spec/cluster/models/abstract-ring.mu:138 */
function onBootAlone(x: RoomWork): void {
  const { state } = x
  state.bootsAlone = x.wrote(40, true)
}

/** spec/cluster/models/abstract-ring.mu:139 */
function onBootTogether(x: RoomWork): void {
  const { state } = x
  state.bootsTogether = x.wrote(41, true)
}

/** spec/cluster/models/abstract-ring.mu:140 */
function onMend(x: RoomWork): void {
  const { state } = x
  // the network is not partitioned
  if (!x.asked(
    42,
    keysOf(state.rings).items.some(
      a => keysOf(state.rings).items.some(
        b => !same(valueAt(state.rings, a, '141:38'), valueAt(state.rings, b, '141:50'))
      )
    ),
  )) return x.refuse(42)
  form(x, keysOf(state.rings))
}

/** spec/cluster/models/abstract-ring.mu:144 */
function onKillAll(x: RoomWork): void {
  const { state } = x
  // one ring at a time
  if (!x.asked(
    43,
    keysOf(state.rings).items.every(
      a => keysOf(state.rings).items.every(
        b => same(valueAt(state.rings, a, '145:38'), valueAt(state.rings, b, '145:50'))
      )
    ),
  )) return x.refuse(43)
  x.emit(ContactLost$({ kind: 'ContactLost', machines: keysOf(state.rings) }))
  x.send(KillDaemon$({ kind: 'KillDaemon' }), keysOf(state.rings))
  state.dying = x.wrote(44, keysOf(state.rings))
  state.rings = x.wrote(45, emptyMap<NodeId, Ring>())
  state.rounds = x.wrote(46, emptyMap<NodeId, List<CibWord>>())
  state.unready = x.wrote(47, emptySet<NodeId>())
  state.carried = x.wrote(48, emptyMap<NodeId, List<CibWord>>())
}

/** spec/cluster/models/abstract-ring.mu:154 */
function onSwitch(x: RoomWork, { node }: Switch, peer: NodeId): void {
  switchOfRoom(x, node, setOf<NodeId>([peer]))
}

/** spec/cluster/models/abstract-ring.mu:155 */
function onUnplug(x: RoomWork, { node }: Unplug): void {
  x.emit(ContactLost$({ kind: 'ContactLost', machines: setOf<NodeId>([node]) }))
  switchOfRoom(x, node, emptySet<NodeId>())
}

/** spec/cluster/models/abstract-ring.mu:202 */
function onReady(x: RoomWork, { ring }: Ready, peer: NodeId): void {
  const { state } = x
  // the next ring has interrupted the synchronisation
  if (!x.asked(49, same(get(state.rings, peer), ring))) return x.refuse(49)
  state.unready = x.wrote(50, without(state.unready, setOf<NodeId>([peer])))
  const view = peersOf(x, peer)
  if (!x.asked(51, !meets(state.unready, view))) return x.refuse(51) // other members are not ready
  x.send(Synced$({ kind: 'Synced', members: view }), view)
  let words: List<Said> = List.of<Said>()
  for (const [n, queue] of pairs(keepKeys(state.carried, view))) {
    words = concat(words, new List<Said>(queue.items.map(msg => Said$({ word: msg, from: n }))))
  }
  if (x.asked(52, size(words) !== 0)) {
    x.send(Ordered$({ kind: 'Ordered', words, transitional: false }), view)
  }
  state.carried = x.wrote(53, dropKeys(state.carried, view))
}

/** spec/cluster/models/abstract-ring.mu:216 */
function onCarry(x: RoomWork, { word: msg }: Carry, peer: NodeId): void {
  const { state } = x
  if (!x.asked(54, has(keysOf(state.rings), peer))) return x.refuse(54) // its daemon is being killed
  if (x.asked(55, has(state.unready, peer))) {
    state.carried = x.wrote(56, put(state.carried, peer, append(get(state.carried, peer) ?? List.of<CibWord>(), msg)))
    return
  }
  const view = peersOf(x, peer)
  state.rounds = x.wrote(57, put(state.rounds, peer, append(get(state.rounds, peer) ?? List.of<CibWord>(), msg)))
  let words: List<Said> = List.of<Said>()
  for (let turn = 0; x.asked(58, size(due(x, view)) !== 0); turn++) {
    round(turn, 100, '225:5')
    const senders = due(x, view)
    words = concat(
      words,
      new List<Said>(
        senders.items.map(n => Said$({ word: itemAt(valueAt(state.rounds, n, '227:45'), 0, '227:45'), from: n })),
      ),
    )
    state.rounds = x.wrote(
      59,
      merge(
        dropKeys(state.rounds, senders),
        mapOf<NodeId, List<CibWord>>(
          senders.items.filter(n2 => size(valueAt(state.rounds, n2, '228:88')) > 1).map(
            n2 => [n2, drop(valueAt(state.rounds, n2, '228:46'), 1)] as const
          ),
        ),
      ),
    )
  }
  if (!x.asked(60, size(words) !== 0)) return x.refuse(60) // the round is not complete
  if (x.asked(61, state.overhears && subset(state.torn, without(view, setOf<NodeId>([peer]))))) {
    x.send(Ordered$({ kind: 'Ordered', words, transitional: false }), state.torn)
    x.send(Ordered$({ kind: 'Ordered', words, transitional: true }), without(view, state.torn))
    part(x, min(state.torn, '234:12'))
    state.torn = x.wrote(62, emptySet<NodeId>())
    state.overhears = x.wrote(63, false)
  } else if (x.asked(64, has(state.torn, peer) && !state.overhears)) {
    x.send(Ordered$({ kind: 'Ordered', words, transitional: false }), peer)
    if (x.asked(65, state.straddled)) {
      x.send(Ordered$({ kind: 'Ordered', words, transitional: true }), without(view, setOf<NodeId>([peer])))
    }
    state.torn = x.wrote(66, emptySet<NodeId>())
    state.straddled = x.wrote(67, false)
    part(x, peer)
  } else {
    x.send(Ordered$({ kind: 'Ordered', words, transitional: false }), view)
  }
}

/** spec/cluster/models/abstract-ring.mu:160 */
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
    powerOff(x, node)
  }
}

/** spec/cluster/models/abstract-ring.mu:172 */
function powerOff(x: RoomWork, node: NodeId): void {
  const { state } = x
  state.off = x.wrote(5, union(state.off, setOf<NodeId>([node])))
  x.emit(PoweredOff$({ kind: 'PoweredOff', machine: node }))
  x.send(Switched$({ kind: 'Switched', node }), intersect(valueAt(state.switched, node, '175:28'), keysOf(state.rings)))
  state.switched = x.wrote(6, dropKeys(state.switched, setOf<NodeId>([node])))
}

/** spec/cluster/models/abstract-ring.mu:179 */
function part(x: RoomWork, alone: NodeId): void {
  const { state } = x
  // the node shares a ring with no other node
  if (!x.asked(7, has(keysOf(state.rings), alone) && size(peersOf(x, alone)) > 1)) return
  x.emit(ContactLost$({ kind: 'ContactLost', machines: peersOf(x, alone) }))
  form(x, without(peersOf(x, alone), setOf<NodeId>([alone])))
  form(x, setOf<NodeId>([alone]))
}

/** spec/cluster/models/abstract-ring.mu:185 */
function withoutOfRoom(x: RoomWork, node: NodeId): void {
  const { state } = x
  const others = without(peersOf(x, node), setOf<NodeId>([node]))
  state.rings = x.wrote(8, dropKeys(state.rings, setOf<NodeId>([node])))
  state.rounds = x.wrote(9, dropKeys(state.rounds, setOf<NodeId>([node])))
  state.unready = x.wrote(10, without(state.unready, setOf<NodeId>([node])))
  state.carried = x.wrote(11, dropKeys(state.carried, setOf<NodeId>([node])))
  if (x.asked(12, size(others) !== 0)) {
    form(x, others)
  }
}

/** spec/cluster/models/abstract-ring.mu:193 */
function form(x: RoomWork, view: SortedSet<NodeId>): void {
  const { state } = x
  state.highest = x.wrote(13, int(state.highest + 1, '194:16'))
  const ring = Ring$({ rep: min(view, '195:26'), seq: state.highest })
  x.send(Formed$({ kind: 'Formed', ring, members: view }), view)
  state.rings = x.wrote(14, merge(state.rings, mapOf<NodeId, Ring>(view.items.map(n => [n, ring] as const))))
  state.unready = x.wrote(15, union(state.unready, view))
  for (const [n2, queue] of pairs(keepKeys(state.rounds, view))) {
    state.carried = x.wrote(16, put(state.carried, n2, concat(get(state.carried, n2) ?? List.of<CibWord>(), queue)))
  }
  state.rounds = x.wrote(17, dropKeys(state.rounds, view))
}

/** spec/cluster/models/abstract-ring.mu:95 */
function peersOf({ state }: RoomReading, node: NodeId): SortedSet<NodeId> {
  return setOf<NodeId>(
    pairs(state.rings).filter(([n, r]) => same(r, valueAt(state.rings, node, '95:72'))).map(([n, r]) => n),
  )
}

/** spec/cluster/models/abstract-ring.mu:247 */
function due({ state }: RoomReading, view: SortedSet<NodeId>): SortedSet<NodeId> {
  const free = setOf<NodeId>(
    pairs(keepKeys(state.rounds, view)).filter(([n, queue]) => !isRound(itemAt(queue, 0, '248:68'))).map(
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
  /* 0 */ { kind: 'assign', file, line: 162, column: 5, text: 'switched[node] := (get(switched, node) ?? {}) + fencers', field: 'switched' },
  /* 1 */ { kind: 'if', file, line: 163, column: 8, text: 'node in keys(rings)' },
  /* 2 */ { kind: 'if', file, line: 166, column: 15, text: 'node in present' },
  /* 3 */ { kind: 'if', file, line: 167, column: 10, text: 'not pending' },
  /* 4 */ { kind: 'if', file, line: 168, column: 15, text: 'not pending' },
  /* 5 */ { kind: 'assign', file, line: 173, column: 5, text: 'off := off + { node }', field: 'off' },
  /* 6 */ { kind: 'assign', file, line: 176, column: 5, text: 'switched := switched - { node }', field: 'switched' },
  /* 7 */ { kind: 'when', file, line: 180, column: 10, text: 'alone in keys(rings) and size(peersOf(alone)) > 1', reason: 'the node shares a ring with no other node' },
  /* 8 */ { kind: 'assign', file, line: 187, column: 5, text: 'rings := rings - { node }', field: 'rings' },
  /* 9 */ { kind: 'assign', file, line: 188, column: 5, text: 'rounds := rounds - { node }', field: 'rounds' },
  /* 10 */ { kind: 'assign', file, line: 189, column: 5, text: 'unready := unready - { node }', field: 'unready' },
  /* 11 */ { kind: 'assign', file, line: 190, column: 5, text: 'carried := carried - { node }', field: 'carried' },
  /* 12 */ { kind: 'if', file, line: 191, column: 8, text: 'others != {}' },
  /* 13 */ { kind: 'assign', file, line: 194, column: 5, text: 'highest := highest + 1', field: 'highest' },
  /* 14 */ { kind: 'assign', file, line: 197, column: 5, text: 'rings := rings + { n: ring for n in view }', field: 'rings' },
  /* 15 */ { kind: 'assign', file, line: 198, column: 5, text: 'unready := unready + view', field: 'unready' },
  /* 16 */ { kind: 'assign', file, line: 199, column: 37, text: 'carried[n] := (get(carried, n) ?? []) + queue', field: 'carried' },
  /* 17 */ { kind: 'assign', file, line: 200, column: 5, text: 'rounds := rounds - view', field: 'rounds' },
  /* 18 */ { kind: 'if', file, line: 98, column: 8, text: 'peer in off' },
  /* 19 */ { kind: 'assign', file, line: 99, column: 7, text: 'off := off - { peer }', field: 'off' },
  /* 20 */ { kind: 'assign', file, line: 100, column: 7, text: 'boots[peer] := (get(boots, peer) ?? 0) + 1', field: 'boots' },
  /* 21 */ { kind: 'if', file, line: 104, column: 8, text: 'peer in config.outside' },
  /* 22 */ { kind: 'assign', file, line: 105, column: 7, text: 'present := present + { peer }', field: 'present' },
  /* 23 */ { kind: 'if', file, line: 106, column: 15, text: 'bootsAlone' },
  /* 24 */ { kind: 'assign', file, line: 107, column: 7, text: 'bootsAlone := false', field: 'bootsAlone' },
  /* 25 */ { kind: 'if', file, line: 110, column: 15, text: 'bootsTogether' },
  /* 26 */ { kind: 'assign', file, line: 111, column: 7, text: 'bootsTogether := false', field: 'bootsTogether' },
  /* 27 */ { kind: 'assign', file, line: 112, column: 7, text: 'gathering := gathering + { peer }', field: 'gathering' },
  /* 28 */ { kind: 'assign', file, line: 115, column: 7, text: 'gathering := {}', field: 'gathering' },
  /* 29 */ { kind: 'assign', file, line: 119, column: 5, text: 'dying := dying - { peer }', field: 'dying' },
  /* 30 */ { kind: 'assign', file, line: 120, column: 5, text: 'present := present - { peer }', field: 'present' },
  /* 31 */ { kind: 'assign', file, line: 121, column: 5, text: 'gathering := gathering - { peer }', field: 'gathering' },
  /* 32 */ { kind: 'if', file, line: 122, column: 8, text: 'peer in keys(switched)' },
  /* 33 */ { kind: 'if', file, line: 123, column: 8, text: 'peer in keys(rings)' },
  /* 34 */ { kind: 'assign', file, line: 126, column: 20, text: 'torn := { alone }', field: 'torn' },
  /* 35 */ { kind: 'assign', file, line: 128, column: 5, text: 'torn := { alone }', field: 'torn' },
  /* 36 */ { kind: 'assign', file, line: 129, column: 5, text: 'straddled := true', field: 'straddled' },
  /* 37 */ { kind: 'assign', file, line: 132, column: 5, text: 'torn := { alone }', field: 'torn' },
  /* 38 */ { kind: 'assign', file, line: 133, column: 5, text: 'overhears := true', field: 'overhears' },
  /* 39 */ { kind: 'if', file, line: 136, column: 8, text: 'node in keys(rings)' },
  /* 40 */ { kind: 'assign', file, line: 138, column: 18, text: 'bootsAlone := true', field: 'bootsAlone' },
  /* 41 */ { kind: 'assign', file, line: 139, column: 21, text: 'bootsTogether := true', field: 'bootsTogether' },
  /* 42 */ { kind: 'when', file, line: 141, column: 10, text: 'exists a, b in keys(rings): rings[a] != rings[b]', reason: 'the network is not partitioned' },
  /* 43 */ { kind: 'when', file, line: 145, column: 10, text: 'forall a, b in keys(rings): rings[a] == rings[b]', reason: 'one ring at a time' },
  /* 44 */ { kind: 'assign', file, line: 148, column: 5, text: 'dying := keys(rings)', field: 'dying' },
  /* 45 */ { kind: 'assign', file, line: 149, column: 5, text: 'rings := {}', field: 'rings' },
  /* 46 */ { kind: 'assign', file, line: 150, column: 5, text: 'rounds := {}', field: 'rounds' },
  /* 47 */ { kind: 'assign', file, line: 151, column: 5, text: 'unready := {}', field: 'unready' },
  /* 48 */ { kind: 'assign', file, line: 152, column: 5, text: 'carried := {}', field: 'carried' },
  /* 49 */ { kind: 'when', file, line: 203, column: 10, text: 'get(rings, peer) == Some(ring)', reason: 'the next ring has interrupted the synchronisation' },
  /* 50 */ { kind: 'assign', file, line: 204, column: 5, text: 'unready := unready - { peer }', field: 'unready' },
  /* 51 */ { kind: 'when', file, line: 206, column: 10, text: 'not unready meets view', reason: 'other members are not ready' },
  /* 52 */ { kind: 'if', file, line: 212, column: 8, text: 'words != []' },
  /* 53 */ { kind: 'assign', file, line: 213, column: 5, text: 'carried := carried - view', field: 'carried' },
  /* 54 */ { kind: 'when', file, line: 217, column: 10, text: 'peer in keys(rings)', reason: 'its daemon is being killed' },
  /* 55 */ { kind: 'if', file, line: 218, column: 8, text: 'peer in unready' },
  /* 56 */ { kind: 'assign', file, line: 219, column: 7, text: 'carried[peer] := append(get(carried, peer) ?? [], msg)', field: 'carried' },
  /* 57 */ { kind: 'assign', file, line: 223, column: 5, text: 'rounds[peer] := append(get(rounds, peer) ?? [], msg)', field: 'rounds' },
  /* 58 */ { kind: 'while', file, line: 225, column: 11, text: 'due(view) != {}' },
  /* 59 */ { kind: 'assign', file, line: 228, column: 7, text: 'rounds := rounds - senders + { n: drop(rounds[n], 1) for n in senders where size(rounds[n]) > 1 }', field: 'rounds' },
  /* 60 */ { kind: 'when', file, line: 230, column: 10, text: 'words != []', reason: 'the round is not complete' },
  /* 61 */ { kind: 'if', file, line: 231, column: 8, text: 'overhears and torn subset view - { peer }' },
  /* 62 */ { kind: 'assign', file, line: 235, column: 7, text: 'torn := {}', field: 'torn' },
  /* 63 */ { kind: 'assign', file, line: 236, column: 7, text: 'overhears := false', field: 'overhears' },
  /* 64 */ { kind: 'if', file, line: 237, column: 15, text: 'peer in torn and not overhears' },
  /* 65 */ { kind: 'if', file, line: 239, column: 10, text: 'straddled' },
  /* 66 */ { kind: 'assign', file, line: 240, column: 7, text: 'torn := {}', field: 'torn' },
  /* 67 */ { kind: 'assign', file, line: 241, column: 7, text: 'straddled := false', field: 'straddled' },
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
    { name: 'unready', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    {
      name: 'carried',
      shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'list', of: CibWordShape } },
      durable: false,
    },
    { name: 'torn', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'straddled', shape: { kind: 'bool' }, durable: false },
    { name: 'overhears', shape: { kind: 'bool' }, durable: false },
    { name: 'bootsAlone', shape: { kind: 'bool' }, durable: false },
    { name: 'bootsTogether', shape: { kind: 'bool' }, durable: false },
    { name: 'gathering', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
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
 * (spec/cluster/models/abstract-ring.mu:64)
 */
export const Room: Machine<RoomConfig, RoomState, {
  hears: Gone | Part | Tear | Straddle | Overhear | LoseToken | BootAlone | BootTogether | Mend | KillAll | Unplug,
  emits: PoweredOff | ContactLost | PoweredOn,
  messages: Here | Switch | Ready | Carry | KillDaemon | Switched | Formed | Welcome | Synced | Ordered,
}> = {
  kind: 'machine',
  name: 'Room',
  module: 'cluster/models/abstract-ring',
  hash: '7101b13de40804663745a36b5f287d4642c11bf56ba302981a5ece28779b5cc0',
  config: settingsOfRoom.fields,
  phases: [],
  state: rulesOfRoom.state,
  timers: [],
  receives: [HereShape, SwitchShape, ReadyShape, CarryShape],
  hears: [
    GoneShape,
    PartShape,
    TearShape,
    StraddleShape,
    OverhearShape,
    LoseTokenShape,
    BootAloneShape,
    BootTogetherShape,
    MendShape,
    KillAllShape,
    UnplugShape,
  ],
  sends: [KillDaemonShape, SwitchedShape, FormedShape, WelcomeShape, SyncedShape, OrderedShape],
  emits: [PoweredOffShape, ContactLostShape, PoweredOnShape],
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
  /** The fence device acts after a delay. */
  readonly lagging: boolean
  /** Nodes from which `spare` works, and `switch` does not. */
  readonly unwired: SortedSet<NodeId>
  /** `switch` can also unfence a node, which takes time. */
  readonly unfences: boolean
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

type Switches = Rec & { readonly kind: 'switches'; readonly node: NodeId }
const switches = (node: NodeId): Switches => switches$({ kind: 'switches', node })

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
    .with('Synced', () => (x, { body }) => onSynced(x, body as Synced))
    .with('Survey', () => (x, { body }) => onSurvey(x, body as Survey))
    .with('Shoot', () => (x, { body }) => onShoot(x, body as Shoot))
    .with('switches', () => (x, { body }) => onSwitches(x, body as Switches))
    .with('Switched', () => (x, { body }) => onSwitched(x, body as Switched))
    .with('tells', () => (x, { body }) => onTells(x, body as Tells))
    .with('KillDaemon', () => x => onKillDaemon(x))
    .with('Kill', () => x => onKill(x))
    .with('Released', () => x => onReleased(x))
    .otherwise(() => ignoring('not handled here'))
}

/** spec/cluster/models/abstract-ring.mu:278 */
function onStart(x: RoomPortWork): void {
  const { config } = x
  x.send(Here$({ kind: 'Here' }), config.room)
}

/** spec/cluster/models/abstract-ring.mu:279 */
function onWelcome(x: RoomPortWork, { boots }: Welcome): void {
  const { state } = x
  state.welcomed = x.wrote(1, true)
  x.emit(Booted$({ kind: 'Booted', boots }))
}

/** spec/cluster/models/abstract-ring.mu:283 */
function onAnnounce(x: RoomPortWork, { word: msg }: Announce): void {
  const { config } = x
  x.send(Carry$({ kind: 'Carry', word: msg }), config.room)
}

/** spec/cluster/models/abstract-ring.mu:284 */
function onOrdered(x: RoomPortWork, { words, transitional }: Ordered): void {
  const { self, state } = x
  if (!x.asked(2, state.welcomed)) return x.refuse(2) // the input is for an earlier incarnation
  if (x.asked(3, transitional)) {
    x.emit(Transitional$({ kind: 'Transitional', ring: state.current, members: setOf<NodeId>([self]) }))
  }
  for (const said of words.items) {
    x.emit(Announced$({ kind: 'Announced', word: said.word, from: said.from }))
  }
}

/** spec/cluster/models/abstract-ring.mu:289 */
function onFormed(x: RoomPortWork, { ring, members }: Formed): void {
  const { config, self, state } = x
  if (!x.asked(4, state.welcomed)) return x.refuse(4) // the input is for an earlier incarnation
  x.emit(Transitional$({ kind: 'Transitional', ring: state.current, members: setOf<NodeId>([self]) }))
  state.current = x.wrote(5, ring)
  x.emit(Regular$({ kind: 'Regular', ring, members }))
  x.send(Ready$({ kind: 'Ready', ring }), config.room)
  if (x.asked(6, ring.seq === 1)) {
    x.emit(QuorumsIntersect$({ kind: 'QuorumsIntersect', always: config.quorum > 1 }))
  }
}

/** spec/cluster/models/abstract-ring.mu:297 */
function onSynced(x: RoomPortWork, { members }: Synced): void {
  const { config, state } = x
  if (!x.asked(7, state.welcomed)) return x.refuse(7) // the input is for an earlier incarnation
  const votes = size(members)
  state.complete = x.wrote(8, state.complete || votes >= config.all)
  x.emit(QuorumChanged$({
    kind: 'QuorumChanged',
    quorate: state.complete && votes >= config.quorum,
    members,
    total: votes,
    quorum: config.quorum,
    expected: int(int(2 * config.quorum, '306:17') - 1, '306:17'),
  }))
  x.emit(SyncDone$({ kind: 'SyncDone', ring: state.current }))
}

/** spec/cluster/models/abstract-ring.mu:311 */
function onSurvey(x: RoomPortWork, { node }: Survey): void {
  const { config } = x
  x.emit(Surveyed$({ kind: 'Surveyed', node, topology: config.topology }))
}

/** spec/cluster/models/abstract-ring.mu:312 */
function onShoot(x: RoomPortWork, { device, node, action }: Shoot): void {
  const { config, self } = x
  if (x.asked(9, device === 'switch' && action !== 'on' && !has(config.unwired, self))) {
    if (x.asked(10, config.lagging)) {
      x.arm(switches(node), 1000)
    } else {
      x.send(Switch$({ kind: 'Switch', node }), config.room)
    }
  } else if (x.asked(11, device === 'switch' && action === 'on' && config.unfences)) {
    x.arm(tells(node), 1000)
  } else {
    x.emit(Shot$({
      kind: 'Shot',
      device,
      node,
      done: device === 'foreign' && action !== 'list' || device === 'spare' && has(config.unwired, self),
      inconclusive: false,
    }))
  }
}

/** spec/cluster/models/abstract-ring.mu:325 */
function onSwitches(x: RoomPortWork, { node }: Switches): void {
  const { config } = x
  x.send(Switch$({ kind: 'Switch', node }), config.room)
}

/** spec/cluster/models/abstract-ring.mu:326 */
function onSwitched(x: RoomPortWork, { node }: Switched): void {
  const { config, state } = x
  if (!x.asked(12, state.welcomed)) return x.refuse(12) // the input is for an earlier incarnation
  if (x.asked(13, config.slow)) {
    x.arm(tells(node), 1000)
  } else {
    x.emit(Shot$({ kind: 'Shot', device: 'switch', node, done: true, inconclusive: false }))
  }
}

/** spec/cluster/models/abstract-ring.mu:334 */
function onTells(x: RoomPortWork, { node }: Tells): void {
  x.emit(Shot$({ kind: 'Shot', device: 'switch', node, done: true, inconclusive: false }))
}

/** spec/cluster/models/abstract-ring.mu:336 */
function onKillDaemon(x: RoomPortWork): void {
  end(x)
}

/** spec/cluster/models/abstract-ring.mu:337 */
function onKill(x: RoomPortWork): void {
  const { self, state } = x
  if (x.asked(14, state.welcomed)) {
    x.emit(ContactLost$({ kind: 'ContactLost', machines: setOf<NodeId>([self]) }))
  }
  end(x)
}

/** spec/cluster/models/abstract-ring.mu:341 */
function onReleased(x: RoomPortWork): void {
  end(x)
}

/** spec/cluster/models/abstract-ring.mu:342 */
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
    { name: 'lagging', shape: { kind: 'bool' }, optional: true },
    { name: 'unwired', shape: { kind: 'set', of: { kind: 'node' } }, optional: true },
    { name: 'unfences', shape: { kind: 'bool' }, optional: true },
    { name: 'topology', shape: TopologyShape, optional: true },
  ],
  defaults: {
    all: () => 0,
    slow: () => false,
    lagging: () => false,
    unwired: () => emptySet<NodeId>(),
    unfences: () => false,
    topology: () => Topology$({ levels: List.of<Level>(), devices }),
  },
  requires: [],
}

const sitesOfRoomPort: readonly Site[] = [
  /* 0 */ { kind: 'when', file, line: 343, column: 10, text: 'welcomed', reason: 'the input is for an earlier incarnation' },
  /* 1 */ { kind: 'assign', file, line: 280, column: 5, text: 'welcomed := true', field: 'welcomed' },
  /* 2 */ { kind: 'when', file, line: 285, column: 10, text: 'welcomed', reason: 'the input is for an earlier incarnation' },
  /* 3 */ { kind: 'if', file, line: 286, column: 8, text: 'transitional' },
  /* 4 */ { kind: 'when', file, line: 290, column: 10, text: 'welcomed', reason: 'the input is for an earlier incarnation' },
  /* 5 */ { kind: 'assign', file, line: 292, column: 5, text: 'current := ring', field: 'current' },
  /* 6 */ { kind: 'if', file, line: 295, column: 8, text: 'ring.seq == 1' },
  /* 7 */ { kind: 'when', file, line: 298, column: 10, text: 'welcomed', reason: 'the input is for an earlier incarnation' },
  /* 8 */ { kind: 'assign', file, line: 300, column: 5, text: 'complete := complete or votes >= config.all', field: 'complete' },
  /* 9 */ { kind: 'if', file, line: 313, column: 8, text: 'device == "switch" and action != "on" and self not in config.unwired' },
  /* 10 */ { kind: 'if', file, line: 314, column: 10, text: 'config.lagging' },
  /* 11 */ { kind: 'if', file, line: 315, column: 15, text: 'device == "switch" and action == "on" and config.unfences' },
  /* 12 */ { kind: 'when', file, line: 327, column: 10, text: 'welcomed', reason: 'the input is for an earlier incarnation' },
  /* 13 */ { kind: 'if', file, line: 328, column: 8, text: 'config.slow' },
  /* 14 */ { kind: 'if', file, line: 338, column: 8, text: 'welcomed' },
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

/** A node's end of the ring, and its fence devices. (spec/cluster/models/abstract-ring.mu:254) */
export const RoomPort: Machine<RoomPortConfig, RoomPortState, {
  hears: Announce | Survey | Shoot | Kill | Released,
  emits: Dark
    | Booted
    | Transitional
    | Announced
    | Regular
    | QuorumsIntersect
    | QuorumChanged
    | SyncDone
    | Surveyed
    | Shot
    | ContactLost,
  messages: Welcome | Ordered | Formed | Synced | Switched | KillDaemon | Here | Carry | Ready | Switch,
}> = {
  kind: 'machine',
  name: 'RoomPort',
  module: 'cluster/models/abstract-ring',
  hash: '9f1dc63a4aae95c5f2c642cae44ea636960a996750bd98e18c936a0097e85947',
  config: settingsOfRoomPort.fields,
  phases: [],
  state: rulesOfRoomPort.state,
  timers: [
    { kind: 'record', name: 'switches', tag: true, fields: [{ name: 'node', shape: { kind: 'node' } }] },
    { kind: 'record', name: 'tells', tag: true, fields: [{ name: 'node', shape: { kind: 'node' } }] },
  ],
  receives: [WelcomeShape, OrderedShape, FormedShape, SyncedShape, SwitchedShape, KillDaemonShape],
  hears: [AnnounceShape, SurveyShape, ShootShape, KillShape, ReleasedShape],
  sends: [HereShape, CarryShape, ReadyShape, SwitchShape],
  emits: [
    DarkShape,
    BootedShape,
    TransitionalShape,
    AnnouncedShape,
    RegularShape,
    QuorumsIntersectShape,
    QuorumChangedShape,
    SyncDoneShape,
    SurveyedShape,
    ShotShape,
    ContactLostShape,
  ],
  sites: sitesOfRoomPort,
  rules: rulesOfRoomPort,
  configure: (self, given) => configure(settingsOfRoomPort, self, given),
  initial: (context, kept) => firstState(rulesOfRoomPort, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfRoomPort, context, state, input, watch),
  quick: quickStep(rulesOfRoomPort, copyOfRoomPort),
}
