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
import { type Regular, RegularShape, type Ring, RingShape, type SyncDone, SyncDoneShape } from '../../totem/types.ts'
import { type QuorumChanged, QuorumChangedShape } from '../../votequorum/messages.ts'

/**
 * The abstract ring of the controller's models. One additional node, `Room`, provides membership and total order as extended virtual
 * synchrony does, and holds the power switches. `RoomPort` connects each member to it, and simulates the fence devices.
 * `cluster/models/ring-refinement` compares it with Totem.
 */

const file = 'spec/cluster/models/abstract-ring.mu'
const { int, itemAt, min, round, valueAt } = partialOps(file)

/** spec/cluster/models/abstract-ring.mu:14 */
export type Said = Rec & { readonly word: CibWord; readonly from: NodeId }

/** spec/cluster/models/abstract-ring.mu:16 */
export type Carry = Rec & { readonly kind: 'Carry'; readonly ring: Ring; readonly word: CibWord }

/** spec/cluster/models/abstract-ring.mu:17 */
export type Ordered = Rec & { readonly kind: 'Ordered'; readonly words: List<Said> }

/** spec/cluster/models/abstract-ring.mu:18 */
export type Formed = Rec & { readonly kind: 'Formed'; readonly ring: Ring; readonly members: SortedSet<NodeId> }

/** spec/cluster/models/abstract-ring.mu:19 */
export type Here = Rec & { readonly kind: 'Here' }

/**
 * `boots` counts the machine's boots, so a daemon can tell whether the machine was off since the last daemon ran.
 * (spec/cluster/models/abstract-ring.mu:21)
 */
export type Welcome = Rec & { readonly kind: 'Welcome'; readonly boots: number }

/** spec/cluster/models/abstract-ring.mu:22 */
export type Switch = Rec & { readonly kind: 'Switch'; readonly node: NodeId }

/** spec/cluster/models/abstract-ring.mu:23 */
export type Switched = Rec & { readonly kind: 'Switched'; readonly node: NodeId }

/** spec/cluster/models/abstract-ring.mu:24 */
export type KillDaemon = Rec & { readonly kind: 'KillDaemon' }

/** spec/cluster/models/abstract-ring.mu:26 */
export type Gone = Rec & { readonly kind: 'Gone'; readonly peer: NodeId }

/** spec/cluster/models/abstract-ring.mu:27 */
export type Booted = Rec & { readonly kind: 'Booted'; readonly boots: number }

/** The daemon of this node ends. (spec/cluster/models/abstract-ring.mu:29) */
export type Dark = Rec & { readonly kind: 'Dark' }

/**
 * Faults at the ring. `Part`: a node is cut off. `Tear`: it is cut off when its next message has reached only itself. `Mend`: the
 * network heals. `Unplug`: a machine loses its power. `KillAll`: all daemons are killed.
 * (spec/cluster/models/abstract-ring.mu:33)
 */
export type Part = Rec & { readonly kind: 'Part'; readonly alone: NodeId }

/** spec/cluster/models/abstract-ring.mu:34 */
export type Tear = Rec & { readonly kind: 'Tear'; readonly alone: NodeId }

/** spec/cluster/models/abstract-ring.mu:35 */
export type Mend = Rec & { readonly kind: 'Mend' }

/** spec/cluster/models/abstract-ring.mu:36 */
export type Unplug = Rec & { readonly kind: 'Unplug'; readonly node: NodeId }

/** spec/cluster/models/abstract-ring.mu:37 */
export type KillAll = Rec & { readonly kind: 'KillAll' }

/** The daemon of this node is killed. (spec/cluster/models/abstract-ring.mu:39) */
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

const Device$ = maker<Device>('name', 'check', 'listed', 'actions', 'elsewhere', 'unfences')
const Level$ = maker<Level>('index', 'selector', 'byName', 'devices')
const Topology$ = maker<Topology>('levels', 'devices')
const PoweredOn$ = maker<PoweredOn>('kind', 'machine')
const Welcome$ = maker<Welcome>('kind', 'boots')
const ContactLost$ = maker<ContactLost>('kind', 'machines')
const KillDaemon$ = maker<KillDaemon>('kind')
const Said$ = maker<Said>('word', 'from')
const Ordered$ = maker<Ordered>('kind', 'words')
const PoweredOff$ = maker<PoweredOff>('kind', 'machine')
const Switched$ = maker<Switched>('kind', 'node')
const Ring$ = maker<Ring>('rep', 'seq')
const Formed$ = maker<Formed>('kind', 'ring', 'members')
const switches$ = maker<Switches>('kind', 'node')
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

/**
 * Whether all members send this kind of message in a round. Their order does not matter, so a whole round is delivered in one step.
 * (spec/cluster/models/abstract-ring.mu:42)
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

/** spec/cluster/models/abstract-ring.mu:73 */
function onHere(x: RoomWork, peer: NodeId): void {
  const { config, state } = x
  if (x.asked(14, has(state.off, peer))) {
    state.off = x.wrote(15, without(state.off, setOf<NodeId>([peer])))
    state.boots = x.wrote(16, put(state.boots, peer, int((get(state.boots, peer) ?? 0) + 1, '76:22')))
    x.emit(PoweredOn$({ kind: 'PoweredOn', machine: peer }))
  }
  x.send(Welcome$({ kind: 'Welcome', boots: get(state.boots, peer) ?? 0 }), peer)
  if (x.asked(17, has(config.outside, peer))) {
    state.present = x.wrote(18, union(state.present, setOf<NodeId>([peer])))
  } else {
    form(x, union(keysOf(state.rings), setOf<NodeId>([peer])))
  }
}

/** spec/cluster/models/abstract-ring.mu:86 */
function onGone(x: RoomWork, { peer }: Gone): void {
  const { state } = x
  state.dying = x.wrote(19, without(state.dying, setOf<NodeId>([peer])))
  state.present = x.wrote(20, without(state.present, setOf<NodeId>([peer])))
  if (x.asked(21, has(keysOf(state.switched), peer))) {
    powerOff(x, peer)
  }
  if (x.asked(22, has(keysOf(state.rings), peer))) {
    withoutOfRoom(x, peer)
  }
}

/** spec/cluster/models/abstract-ring.mu:92 */
function onPart(x: RoomWork, { alone }: Part): void {
  part(x, alone)
}

/** spec/cluster/models/abstract-ring.mu:93 */
function onTear(x: RoomWork, { alone }: Tear): void {
  const { state } = x
  state.torn = x.wrote(23, setOf<NodeId>([alone]))
}

/** spec/cluster/models/abstract-ring.mu:94 */
function onMend(x: RoomWork): void {
  const { state } = x
  // the network is not partitioned
  if (!x.asked(
    24,
    keysOf(state.rings).items.some(
      a => keysOf(state.rings).items.some(
        b => !same(valueAt(state.rings, a, '95:38'), valueAt(state.rings, b, '95:50'))
      )
    ),
  )) return x.refuse(24)
  form(x, keysOf(state.rings))
}

/** spec/cluster/models/abstract-ring.mu:98 */
function onKillAll(x: RoomWork): void {
  const { state } = x
  // one ring at a time
  if (!x.asked(
    25,
    keysOf(state.rings).items.every(
      a => keysOf(state.rings).items.every(
        b => same(valueAt(state.rings, a, '99:38'), valueAt(state.rings, b, '99:50'))
      )
    ),
  )) return x.refuse(25)
  x.emit(ContactLost$({ kind: 'ContactLost', machines: keysOf(state.rings) }))
  x.send(KillDaemon$({ kind: 'KillDaemon' }), keysOf(state.rings))
  state.dying = x.wrote(26, keysOf(state.rings))
  state.rings = x.wrote(27, emptyMap<NodeId, Ring>())
  state.rounds = x.wrote(28, emptyMap<NodeId, List<CibWord>>())
}

/** spec/cluster/models/abstract-ring.mu:106 */
function onSwitch(x: RoomWork, { node }: Switch, peer: NodeId): void {
  switchOfRoom(x, node, setOf<NodeId>([peer]))
}

/** spec/cluster/models/abstract-ring.mu:107 */
function onUnplug(x: RoomWork, { node }: Unplug): void {
  x.emit(ContactLost$({ kind: 'ContactLost', machines: setOf<NodeId>([node]) }))
  switchOfRoom(x, node, emptySet<NodeId>())
}

/** spec/cluster/models/abstract-ring.mu:151 */
function onCarry(x: RoomWork, { ring, word: msg }: Carry, peer: NodeId): void {
  const { state } = x
  // too late: the next ring synchronises again
  if (!x.asked(29, same(get(state.rings, peer), ring))) return x.refuse(29)
  const view = peersOf(x, peer)
  state.rounds = x.wrote(30, put(state.rounds, peer, append(get(state.rounds, peer) ?? List.of<CibWord>(), msg)))
  let words: List<Said> = List.of<Said>()
  for (let turn = 0; x.asked(31, size(due(x, view)) !== 0); turn++) {
    round(turn, 100, '156:5')
    const senders = due(x, view)
    words = concat(
      words,
      new List<Said>(
        senders.items.map(n => Said$({ word: itemAt(valueAt(state.rounds, n, '158:45'), 0, '158:45'), from: n })),
      ),
    )
    state.rounds = x.wrote(
      32,
      merge(
        dropKeys(state.rounds, senders),
        mapOf<NodeId, List<CibWord>>(
          senders.items.filter(n2 => size(valueAt(state.rounds, n2, '159:88')) > 1).map(
            n2 => [n2, drop(valueAt(state.rounds, n2, '159:46'), 1)] as const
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

/** spec/cluster/models/abstract-ring.mu:112 */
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

/** spec/cluster/models/abstract-ring.mu:124 */
function powerOff(x: RoomWork, node: NodeId): void {
  const { state } = x
  state.off = x.wrote(5, union(state.off, setOf<NodeId>([node])))
  x.emit(PoweredOff$({ kind: 'PoweredOff', machine: node }))
  x.send(Switched$({ kind: 'Switched', node }), intersect(valueAt(state.switched, node, '127:28'), keysOf(state.rings)))
  state.switched = x.wrote(6, dropKeys(state.switched, setOf<NodeId>([node])))
}

/** spec/cluster/models/abstract-ring.mu:131 */
function part(x: RoomWork, alone: NodeId): void {
  const { state } = x
  // the node shares a ring with no other node
  if (!x.asked(7, has(keysOf(state.rings), alone) && size(peersOf(x, alone)) > 1)) return
  x.emit(ContactLost$({ kind: 'ContactLost', machines: peersOf(x, alone) }))
  withoutOfRoom(x, alone)
  form(x, setOf<NodeId>([alone]))
}

/** spec/cluster/models/abstract-ring.mu:137 */
function withoutOfRoom(x: RoomWork, node: NodeId): void {
  const { state } = x
  const others = without(peersOf(x, node), setOf<NodeId>([node]))
  state.rings = x.wrote(8, dropKeys(state.rings, setOf<NodeId>([node])))
  state.rounds = x.wrote(9, dropKeys(state.rounds, setOf<NodeId>([node])))
  if (x.asked(10, size(others) !== 0)) {
    form(x, others)
  }
}

/** spec/cluster/models/abstract-ring.mu:143 */
function form(x: RoomWork, view: SortedSet<NodeId>): void {
  const { state } = x
  state.highest = x.wrote(11, int(state.highest + 1, '144:16'))
  const ring = Ring$({ rep: min(view, '145:26'), seq: state.highest })
  x.send(Formed$({ kind: 'Formed', ring, members: view }), view)
  state.rings = x.wrote(12, merge(state.rings, mapOf<NodeId, Ring>(view.items.map(n => [n, ring] as const))))
  state.rounds = x.wrote(13, dropKeys(state.rounds, view))
}

/** spec/cluster/models/abstract-ring.mu:71 */
function peersOf({ state }: RoomReading, node: NodeId): SortedSet<NodeId> {
  return setOf<NodeId>(
    pairs(state.rings).filter(([n, r]) => same(r, valueAt(state.rings, node, '71:72'))).map(([n, r]) => n),
  )
}

/** spec/cluster/models/abstract-ring.mu:170 */
function due({ state }: RoomReading, view: SortedSet<NodeId>): SortedSet<NodeId> {
  const free = setOf<NodeId>(
    pairs(keepKeys(state.rounds, view)).filter(([n, queue]) => !isRound(itemAt(queue, 0, '171:68'))).map(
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
  /* 0 */ { kind: 'assign', file, line: 114, column: 5, text: 'switched[node] := (get(switched, node) ?? {}) + fencers', field: 'switched' },
  /* 1 */ { kind: 'if', file, line: 115, column: 8, text: 'node in keys(rings)' },
  /* 2 */ { kind: 'if', file, line: 118, column: 15, text: 'node in present' },
  /* 3 */ { kind: 'if', file, line: 119, column: 10, text: 'not pending' },
  /* 4 */ { kind: 'if', file, line: 120, column: 15, text: 'not pending' },
  /* 5 */ { kind: 'assign', file, line: 125, column: 5, text: 'off := off + { node }', field: 'off' },
  /* 6 */ { kind: 'assign', file, line: 128, column: 5, text: 'switched := switched - { node }', field: 'switched' },
  /* 7 */ { kind: 'when', file, line: 132, column: 10, text: 'alone in keys(rings) and size(peersOf(alone)) > 1', reason: 'the node shares a ring with no other node' },
  /* 8 */ { kind: 'assign', file, line: 139, column: 5, text: 'rings := rings - { node }', field: 'rings' },
  /* 9 */ { kind: 'assign', file, line: 140, column: 5, text: 'rounds := rounds - { node }', field: 'rounds' },
  /* 10 */ { kind: 'if', file, line: 141, column: 8, text: 'others != {}' },
  /* 11 */ { kind: 'assign', file, line: 144, column: 5, text: 'highest := highest + 1', field: 'highest' },
  /* 12 */ { kind: 'assign', file, line: 147, column: 5, text: 'rings := rings + { n: ring for n in view }', field: 'rings' },
  /* 13 */ { kind: 'assign', file, line: 148, column: 5, text: 'rounds := rounds - view', field: 'rounds' },
  /* 14 */ { kind: 'if', file, line: 74, column: 8, text: 'peer in off' },
  /* 15 */ { kind: 'assign', file, line: 75, column: 7, text: 'off := off - { peer }', field: 'off' },
  /* 16 */ { kind: 'assign', file, line: 76, column: 7, text: 'boots[peer] := (get(boots, peer) ?? 0) + 1', field: 'boots' },
  /* 17 */ { kind: 'if', file, line: 80, column: 8, text: 'peer in config.outside' },
  /* 18 */ { kind: 'assign', file, line: 81, column: 7, text: 'present := present + { peer }', field: 'present' },
  /* 19 */ { kind: 'assign', file, line: 87, column: 5, text: 'dying := dying - { peer }', field: 'dying' },
  /* 20 */ { kind: 'assign', file, line: 88, column: 5, text: 'present := present - { peer }', field: 'present' },
  /* 21 */ { kind: 'if', file, line: 89, column: 8, text: 'peer in keys(switched)' },
  /* 22 */ { kind: 'if', file, line: 90, column: 8, text: 'peer in keys(rings)' },
  /* 23 */ { kind: 'assign', file, line: 93, column: 20, text: 'torn := { alone }', field: 'torn' },
  /* 24 */ { kind: 'when', file, line: 95, column: 10, text: 'exists a, b in keys(rings): rings[a] != rings[b]', reason: 'the network is not partitioned' },
  /* 25 */ { kind: 'when', file, line: 99, column: 10, text: 'forall a, b in keys(rings): rings[a] == rings[b]', reason: 'one ring at a time' },
  /* 26 */ { kind: 'assign', file, line: 102, column: 5, text: 'dying := keys(rings)', field: 'dying' },
  /* 27 */ { kind: 'assign', file, line: 103, column: 5, text: 'rings := {}', field: 'rings' },
  /* 28 */ { kind: 'assign', file, line: 104, column: 5, text: 'rounds := {}', field: 'rounds' },
  /* 29 */ { kind: 'when', file, line: 152, column: 10, text: 'get(rings, peer) == Some(ring)', reason: 'too late: the next ring synchronises again' },
  /* 30 */ { kind: 'assign', file, line: 154, column: 5, text: 'rounds[peer] := append(get(rounds, peer) ?? [], msg)', field: 'rounds' },
  /* 31 */ { kind: 'while', file, line: 156, column: 11, text: 'due(view) != {}' },
  /* 32 */ { kind: 'assign', file, line: 159, column: 7, text: 'rounds := rounds - senders + { n: drop(rounds[n], 1) for n in senders where size(rounds[n]) > 1 }', field: 'rounds' },
  /* 33 */ { kind: 'when', file, line: 161, column: 10, text: 'words != []', reason: 'the round is not complete' },
  /* 34 */ { kind: 'if', file, line: 162, column: 8, text: 'peer in torn' },
  /* 35 */ { kind: 'assign', file, line: 163, column: 7, text: 'torn := {}', field: 'torn' },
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
 * (spec/cluster/models/abstract-ring.mu:50)
 */
export const Room: Machine<RoomConfig, RoomState, {
  hears: Gone | Part | Tear | Mend | KillAll | Unplug,
  emits: PoweredOff | ContactLost | PoweredOn,
  messages: Here | Switch | Carry | KillDaemon | Switched | Formed | Welcome | Ordered,
}> = {
  kind: 'machine',
  name: 'Room',
  module: 'cluster/models/abstract-ring',
  hash: '84aaaf1a0cf5e2e8ed16e3875c28b8396560a4eb636e12a58dc0216106b05b1d',
  config: settingsOfRoom.fields,
  phases: [],
  state: rulesOfRoom.state,
  timers: [],
  receives: [HereShape, SwitchShape, CarryShape],
  hears: [GoneShape, PartShape, TearShape, MendShape, KillAllShape, UnplugShape],
  sends: [KillDaemonShape, SwitchedShape, FormedShape, WelcomeShape, OrderedShape],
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

/** spec/cluster/models/abstract-ring.mu:199 */
function onStart(x: RoomPortWork): void {
  const { config } = x
  x.send(Here$({ kind: 'Here' }), config.room)
}

/** spec/cluster/models/abstract-ring.mu:200 */
function onWelcome(x: RoomPortWork, { boots }: Welcome): void {
  const { state } = x
  state.welcomed = x.wrote(1, true)
  x.emit(Booted$({ kind: 'Booted', boots }))
}

/** spec/cluster/models/abstract-ring.mu:204 */
function onAnnounce(x: RoomPortWork, { word: msg }: Announce): void {
  const { config, state } = x
  x.send(Carry$({ kind: 'Carry', ring: state.current, word: msg }), config.room)
}

/** spec/cluster/models/abstract-ring.mu:205 */
function onOrdered(x: RoomPortWork, { words }: Ordered): void {
  const { state } = x
  if (!x.asked(2, state.welcomed)) return x.refuse(2) // the input is for an earlier incarnation
  for (const said of words.items) {
    x.emit(Announced$({ kind: 'Announced', word: said.word, from: said.from }))
  }
}

/** spec/cluster/models/abstract-ring.mu:209 */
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
    expected: int(int(2 * config.quorum, '221:17') - 1, '221:17'),
  }))
  x.emit(SyncDone$({ kind: 'SyncDone', ring }))
}

/** spec/cluster/models/abstract-ring.mu:226 */
function onSurvey(x: RoomPortWork, { node }: Survey): void {
  const { config } = x
  x.emit(Surveyed$({ kind: 'Surveyed', node, topology: config.topology }))
}

/** spec/cluster/models/abstract-ring.mu:227 */
function onShoot(x: RoomPortWork, { device, node, action }: Shoot): void {
  const { config, self } = x
  if (x.asked(7, device === 'switch' && action !== 'on' && !has(config.unwired, self))) {
    if (x.asked(8, config.lagging)) {
      x.arm(switches(node), 1000)
    } else {
      x.send(Switch$({ kind: 'Switch', node }), config.room)
    }
  } else {
    x.emit(Shot$({
      kind: 'Shot',
      device,
      node,
      done: device === 'foreign' && action !== 'list' || device === 'spare' && has(config.unwired, self),
    }))
  }
}

/** spec/cluster/models/abstract-ring.mu:238 */
function onSwitches(x: RoomPortWork, { node }: Switches): void {
  const { config } = x
  x.send(Switch$({ kind: 'Switch', node }), config.room)
}

/** spec/cluster/models/abstract-ring.mu:239 */
function onSwitched(x: RoomPortWork, { node }: Switched): void {
  const { config, state } = x
  if (!x.asked(9, state.welcomed)) return x.refuse(9) // the input is for an earlier incarnation
  if (x.asked(10, config.slow)) {
    x.arm(tells(node), 1000)
  } else {
    x.emit(Shot$({ kind: 'Shot', device: 'switch', node, done: true }))
  }
}

/** spec/cluster/models/abstract-ring.mu:247 */
function onTells(x: RoomPortWork, { node }: Tells): void {
  x.emit(Shot$({ kind: 'Shot', device: 'switch', node, done: true }))
}

/** spec/cluster/models/abstract-ring.mu:249 */
function onKillDaemon(x: RoomPortWork): void {
  end(x)
}

/** spec/cluster/models/abstract-ring.mu:250 */
function onKill(x: RoomPortWork): void {
  const { self, state } = x
  if (x.asked(11, state.welcomed)) {
    x.emit(ContactLost$({ kind: 'ContactLost', machines: setOf<NodeId>([self]) }))
  }
  end(x)
}

/** spec/cluster/models/abstract-ring.mu:254 */
function onReleased(x: RoomPortWork): void {
  end(x)
}

/** spec/cluster/models/abstract-ring.mu:255 */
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
    { name: 'topology', shape: TopologyShape, optional: true },
  ],
  defaults: {
    all: () => 0,
    slow: () => false,
    lagging: () => false,
    unwired: () => emptySet<NodeId>(),
    topology: () => Topology$({ levels: List.of<Level>(), devices }),
  },
  requires: [],
}

const sitesOfRoomPort: readonly Site[] = [
  /* 0 */ { kind: 'when', file, line: 256, column: 10, text: 'welcomed', reason: 'the input is for an earlier incarnation' },
  /* 1 */ { kind: 'assign', file, line: 201, column: 5, text: 'welcomed := true', field: 'welcomed' },
  /* 2 */ { kind: 'when', file, line: 206, column: 10, text: 'welcomed', reason: 'the input is for an earlier incarnation' },
  /* 3 */ { kind: 'when', file, line: 210, column: 10, text: 'welcomed', reason: 'the input is for an earlier incarnation' },
  /* 4 */ { kind: 'assign', file, line: 211, column: 5, text: 'current := ring', field: 'current' },
  /* 5 */ { kind: 'assign', file, line: 214, column: 5, text: 'complete := complete or votes >= config.all', field: 'complete' },
  /* 6 */ { kind: 'if', file, line: 215, column: 8, text: 'ring.seq == 1' },
  /* 7 */ { kind: 'if', file, line: 228, column: 8, text: 'device == "switch" and action != "on" and self not in config.unwired' },
  /* 8 */ { kind: 'if', file, line: 229, column: 10, text: 'config.lagging' },
  /* 9 */ { kind: 'when', file, line: 240, column: 10, text: 'welcomed', reason: 'the input is for an earlier incarnation' },
  /* 10 */ { kind: 'if', file, line: 241, column: 8, text: 'config.slow' },
  /* 11 */ { kind: 'if', file, line: 251, column: 8, text: 'welcomed' },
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

/** A node's end of the ring, and its fence devices. (spec/cluster/models/abstract-ring.mu:177) */
export const RoomPort: Machine<RoomPortConfig, RoomPortState, {
  hears: Announce | Survey | Shoot | Kill | Released,
  emits: Dark
    | Booted
    | Announced
    | Regular
    | QuorumsIntersect
    | QuorumChanged
    | SyncDone
    | Surveyed
    | Shot
    | ContactLost,
  messages: Welcome | Ordered | Formed | Switched | KillDaemon | Here | Carry | Switch,
}> = {
  kind: 'machine',
  name: 'RoomPort',
  module: 'cluster/models/abstract-ring',
  hash: '8cc47025067fbac3b5f79d7162bb544f99af95b1087092c7cb911c48c5ea1a88',
  config: settingsOfRoomPort.fields,
  phases: [],
  state: rulesOfRoomPort.state,
  timers: [
    { kind: 'record', name: 'switches', tag: true, fields: [{ name: 'node', shape: { kind: 'node' } }] },
    { kind: 'record', name: 'tells', tag: true, fields: [{ name: 'node', shape: { kind: 'node' } }] },
  ],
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
    ContactLostShape,
  ],
  sites: sitesOfRoomPort,
  rules: rulesOfRoomPort,
  configure: (self, given) => configure(settingsOfRoomPort, self, given),
  initial: (context, kept) => firstState(rulesOfRoomPort, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfRoomPort, context, state, input, watch),
  quick: quickStep(rulesOfRoomPort, copyOfRoomPort),
}
