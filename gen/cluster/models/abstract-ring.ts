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
import { type ReadyToExit, ReadyToExitShape } from '../../cluster/controller.ts'
import { type ContactLost, ContactLostShape } from '../../cluster/disruptions.ts'
import { type Device, type Level, type Topology, TopologyShape } from '../../cluster/fence-levels.ts'
import {
  type CallFenceAgent,
  CallFenceAgentShape,
  type FenceAgentResult,
  FenceAgentResultShape,
  type QueryTopology,
  QueryTopologyShape,
  type TopologyResult,
  TopologyResultShape,
} from '../../cluster/fencer.ts'
import {
  type Announce,
  AnnounceShape,
  type Announced,
  AnnouncedShape,
  type ControllerMessage,
  ControllerMessageShape,
} from '../../cluster/messages.ts'
import {
  type ChangesOwed,
  ChangesOwedShape,
  type PoweredOff,
  PoweredOffShape,
  type PoweredOn,
  PoweredOnShape,
} from '../../cluster/properties.ts'
import { read } from '../../cluster/stacks.ts'
import { $hashes } from '../../hashes.ts'
import {
  type Multicast,
  MulticastShape,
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
} from '../../totem/types.ts'
import {
  type QuorumChanged,
  QuorumChangedShape,
  type Tally,
  type TieBreaker,
  type VotesCounted,
  VotesCountedShape,
} from '../../votequorum/messages.ts'

/**
 * The abstract ring of the controller's models. One additional node, `Room`, provides membership and total order as extended virtual
 * synchrony does, and holds the power switches. `RoomPort` connects each member to it, and simulates the fence devices.
 * `cluster/models/ring-refinement` checks that EVS and votequorum refine it.
 *
 * A member receives a new ring in two steps. `Formed` brings the transitional and the regular configuration, with the old quorum. Once
 * every member is `Ready`, `Synced` brings the new quorum. Messages that the old ring had not ordered are delivered after that.
 *
 * With `general`, `tellsCompanions` and `splitsRounds`, these two machines are the contracts of the ring, of quorum and of fence devices.
 * They omit one thing: every member installs every ring that it is in, whereas in Totem the next change may interrupt that.
 */

const file = 'spec/cluster/models/abstract-ring.mu'
const { int, itemAt, min, round, valueAt } = partialOps(file)

export type OrderedMessage = Rec & { /** msg */ readonly word: ControllerMessage; readonly from: NodeId }

export type Carry = Rec & { readonly kind: 'Carry'; /** msg */ readonly word: ControllerMessage }

/** With `transitional`, the messages are delivered in the transitional configuration. */
export type Ordered = Rec & {
  readonly kind: 'Ordered'
  readonly words: List<OrderedMessage>
  readonly transitional: boolean
}

/** `along`: the members that come from the receiver's ring, if the room tells them. */
export type Formed = Rec & {
  readonly kind: 'Formed'
  readonly ring: Ring
  readonly members: SortedSet<NodeId>
  readonly along: SortedSet<NodeId>
}

export type Ready = Rec & { readonly kind: 'Ready'; readonly ring: Ring }

export type Synced = Rec & { readonly kind: 'Synced'; readonly members: SortedSet<NodeId> }

export type Here = Rec & { readonly kind: 'Here' }

/**
 * `boots` counts the machine's boots, so a daemon can tell whether the machine was off since the last daemon ran.
 */
export type Welcome = Rec & { readonly kind: 'Welcome'; readonly boots: number }

export type Switch = Rec & { readonly kind: 'Switch'; readonly node: NodeId }

export type Switched = Rec & { readonly kind: 'Switched'; readonly node: NodeId }

export type KillDaemon = Rec & { readonly kind: 'KillDaemon' }

export type Renew = Rec & { readonly kind: 'Renew' }

export type Gone = Rec & { readonly kind: 'Gone'; readonly peer: NodeId }

export type JoinRing = Rec & { readonly kind: 'JoinRing' }

export type Booted = Rec & { readonly kind: 'Booted'; readonly boots: number }

/** The daemon of this node ends. */
export type DaemonExited = Rec & { readonly kind: 'Dark' }

/**
 * Faults at the ring. `Part`: a node is cut off. `Tear`: it is cut off when its next message has reached only itself. `Straddle`:
 * the others do receive that message, in the transitional configuration. `Overhear`: it is cut off when it has received the
 * next message of another member, which the rest receive only in the transitional configuration. `LoseToken`: a node's ring forms again, with the same members.
 * `BootAlone`: the next daemon to start forms a ring of its own. `BootTogether`: it forms none until another has started.
 * `Mend`: the network heals. `Unplug`: a machine loses its power. `KillAll`: all daemons are killed.
 */
export type Part = Rec & { readonly kind: 'Part'; readonly alone: NodeId }

/** These nodes are cut off together. */
export type Divide = Rec & { readonly kind: 'Divide'; readonly side: SortedSet<NodeId> }

export type Tear = Rec & { readonly kind: 'Tear'; readonly alone: NodeId }

export type Straddle = Rec & { readonly kind: 'Straddle'; readonly alone: NodeId }

export type Overhear = Rec & { readonly kind: 'Overhear'; readonly alone: NodeId }

export type LoseToken = Rec & { readonly kind: 'LoseToken'; readonly node: NodeId }

export type BootAlone = Rec & { readonly kind: 'BootAlone' }

export type BootTogether = Rec & { readonly kind: 'BootTogether' }

export type Mend = Rec & { readonly kind: 'Mend' }

export type Unplug = Rec & { readonly kind: 'Unplug'; readonly node: NodeId }

export type KillAll = Rec & { readonly kind: 'KillAll' }

/** The daemon of this node is killed. */
export type Kill = Rec & { readonly kind: 'Kill' }

/**
 * The contract of quorum: this node's verdict changes, whatever its members. A device, a reload or an operator can cause that.
 */
export type Revote = Rec & { readonly kind: 'Revote' }

/**
 * The contract of fence devices: a call fails now. If it `acts`, the device still cuts the power, at any later time.
 */
export type FailCall = Rec & { readonly kind: 'FailCall'; readonly acts: boolean }

export const OrderedMessageShape: RecordShape = {
  kind: 'record',
  name: 'Said',
  source: 'OrderedMessage',
  tag: false,
  fields: [{ name: 'word', source: 'msg', shape: ControllerMessageShape }, { name: 'from', shape: { kind: 'node' } }],
}

export const CarryShape: RecordShape = {
  kind: 'record',
  name: 'Carry',
  tag: true,
  fields: [{ name: 'word', source: 'msg', shape: ControllerMessageShape }],
}

export const OrderedShape: RecordShape = {
  kind: 'record',
  name: 'Ordered',
  tag: true,
  fields: [
    { name: 'words', shape: { kind: 'list', of: OrderedMessageShape } },
    { name: 'transitional', shape: { kind: 'bool' } },
  ],
}

export const FormedShape: RecordShape = {
  kind: 'record',
  name: 'Formed',
  tag: true,
  fields: [
    { name: 'ring', shape: RingShape },
    { name: 'members', shape: { kind: 'set', of: { kind: 'node' } } },
    { name: 'along', shape: { kind: 'set', of: { kind: 'node' } } },
  ],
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

export const RenewShape: RecordShape = { kind: 'record', name: 'Renew', tag: true, fields: [] }

export const GoneShape: RecordShape = {
  kind: 'record',
  name: 'Gone',
  tag: true,
  fields: [{ name: 'peer', shape: { kind: 'node' } }],
}

export const JoinRingShape: RecordShape = { kind: 'record', name: 'JoinRing', tag: true, fields: [] }

export const BootedShape: RecordShape = {
  kind: 'record',
  name: 'Booted',
  tag: true,
  fields: [{ name: 'boots', shape: { kind: 'int' } }],
}

export const DaemonExitedShape: RecordShape = {
  kind: 'record',
  name: 'Dark',
  source: 'DaemonExited',
  tag: true,
  fields: [],
}

export const PartShape: RecordShape = {
  kind: 'record',
  name: 'Part',
  tag: true,
  fields: [{ name: 'alone', shape: { kind: 'node' } }],
}

export const DivideShape: RecordShape = {
  kind: 'record',
  name: 'Divide',
  tag: true,
  fields: [{ name: 'side', shape: { kind: 'set', of: { kind: 'node' } } }],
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

export const RevoteShape: RecordShape = { kind: 'record', name: 'Revote', tag: true, fields: [] }

export const FailCallShape: RecordShape = {
  kind: 'record',
  name: 'FailCall',
  tag: true,
  fields: [{ name: 'acts', shape: { kind: 'bool' } }],
}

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
const LoseToken$ = maker<LoseToken>('kind', 'node')
const KillDaemon$ = maker<KillDaemon>('kind')
const Synced$ = maker<Synced>('kind', 'members')
const OrderedMessage$ = maker<OrderedMessage>('word', 'from')
const Ordered$ = maker<Ordered>('kind', 'words', 'transitional')
const PoweredOff$ = maker<PoweredOff>('kind', 'machine')
const Switched$ = maker<Switched>('kind', 'node')
const Ring$ = maker<Ring>('rep', 'seq')
const Formed$ = maker<Formed>('kind', 'ring', 'members', 'along')
const surveys$ = maker<Surveys>('kind', 'node')
const switches$ = maker<Switches>('kind', 'node')
const tells$ = maker<Tells>('kind', 'node')
const Here$ = maker<Here>('kind')
const Renew$ = maker<Renew>('kind')
const Booted$ = maker<Booted>('kind', 'boots')
const Carry$ = maker<Carry>('kind', 'word')
const Transitional$ = maker<Transitional>('kind', 'ring', 'members')
const Announced$ = maker<Announced>('kind', 'word', 'from')
const Regular$ = maker<Regular>('kind', 'ring', 'members')
const Ready$ = maker<Ready>('kind', 'ring')
const ChangesOwed$ = maker<ChangesOwed>('kind', 'now')
const QuorumChanged$ = maker<QuorumChanged>('kind', 'quorate', 'members', 'total', 'quorum', 'expected')
const SyncDone$ = maker<SyncDone>('kind', 'ring')
const TopologyResult$ = maker<TopologyResult>('kind', 'node', 'topology')
const FenceAgentResult$ = maker<FenceAgentResult>('kind', 'device', 'node', 'done', 'inconclusive')
const Switch$ = maker<Switch>('kind', 'node')
const Off$ = maker<TieBreaker>('kind')
const Tally$ = maker<Tally>('votes', 'total', 'quorum', 'expected', 'tieBreaker', 'listed', 'fewest')
const VotesCounted$ = maker<VotesCounted>('kind', 'tally')
const DaemonExited$ = maker<DaemonExited>('kind')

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
 */
export function isRound(msg: ControllerMessage): boolean {
  return msg.kind === 'Offers' ||
    msg.kind === 'CommitOffer' ||
    msg.kind === 'RevisionStored' ||
    msg.kind === 'StatusReport' ||
    msg.kind === 'Applied' ||
    msg.kind === 'RequestStored' ||
    msg.kind === 'Misses' ||
    msg.kind === 'Noted'
}

export interface RoomConfig {
  /** Machines that have a power switch, and are in no ring. */
  readonly outside: SortedSet<NodeId>
  /** A starting daemon reaches only the ring of this node, if that has one. */
  readonly neighbour: NodeId | null
  /** Whether members learn who comes with them. Otherwise each transitional configuration has one node. */
  readonly tellsCompanions: boolean
  /**
   * Whether the messages of a round are ordered one by one. Otherwise they arrive together, in the order of their senders.
   */
  readonly splitsRounds: boolean
}

export interface RoomState {
  readonly highest: number
  readonly rings: SortedMap<NodeId, Ring>
  /** For each sender, a message that waits for the rest of its round, and the messages queued behind it. */
  readonly rounds: SortedMap<NodeId, List<ControllerMessage>>
  readonly dying: SortedSet<NodeId>
  /** The machines in `config.outside` whose daemon runs. */
  readonly present: SortedSet<NodeId>
  /** The members that have not sent `Ready` for their ring. */
  readonly unready: SortedSet<NodeId>
  /** For each sender, the messages that its last ring had not ordered. */
  readonly carried: SortedMap<NodeId, List<ControllerMessage>>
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
    rounds: emptyMap<NodeId, List<ControllerMessage>>(),
    dying: emptySet<NodeId>(),
    present: emptySet<NodeId>(),
    unready: emptySet<NodeId>(),
    carried: emptyMap<NodeId, List<ControllerMessage>>(),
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
    .with('Divide', () => (x, { body }) => onDivide(x, body as Divide))
    .with('Tear', () => (x, { body }) => onTear(x, body as Tear))
    .with('Straddle', () => (x, { body }) => onStraddle(x, body as Straddle))
    .with('Overhear', () => (x, { body }) => onOverhear(x, body as Overhear))
    .with('LoseToken', () => (x, { body }) => onLoseToken(x, body as LoseToken))
    .with('Renew', () => (x, { from }) => onRenew(x, from))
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

function onHere(x: RoomWork, peer: NodeId): void {
  const { config, state } = x
  if (x.asked(19, has(state.off, peer))) {
    state.off = x.wrote(20, without(state.off, setOf<NodeId>([peer])))
    state.boots = x.wrote(21, put(state.boots, peer, int((get(state.boots, peer) ?? 0) + 1, '122:22')))
    x.emit(PoweredOn$({ kind: 'PoweredOn', machine: peer }))
  }
  x.send(Welcome$({ kind: 'Welcome', boots: get(state.boots, peer) ?? 0 }), peer)
  if (x.asked(22, has(config.outside, peer))) {
    state.present = x.wrote(23, union(state.present, setOf<NodeId>([peer])))
  } else {
    const other = config.neighbour
    matched: {
      if (other !== null) {
        if (x.asked(24, has(state.rings, other))) {
          form(x, union(peersOf(x, other), setOf<NodeId>([peer])))
          break matched
        }
      }
      {
        if (x.asked(25, state.bootsAlone)) {
          state.bootsAlone = x.wrote(26, false)
          x.emit(ContactLost$({ kind: 'ContactLost', machines: union(keysOf(state.rings), setOf<NodeId>([peer])) }))
          form(x, setOf<NodeId>([peer]))
        } else if (x.asked(27, state.bootsTogether)) {
          state.bootsTogether = x.wrote(28, false)
          state.gathering = x.wrote(29, union(state.gathering, setOf<NodeId>([peer])))
        } else {
          form(x, union(union(keysOf(state.rings), state.gathering), setOf<NodeId>([peer])))
          state.gathering = x.wrote(30, emptySet<NodeId>())
        }
        break matched
      }
    }
  }
}

function onGone(x: RoomWork, { peer }: Gone): void {
  const { state } = x
  state.dying = x.wrote(31, without(state.dying, setOf<NodeId>([peer])))
  state.present = x.wrote(32, without(state.present, setOf<NodeId>([peer])))
  state.gathering = x.wrote(33, without(state.gathering, setOf<NodeId>([peer])))
  if (x.asked(34, has(keysOf(state.switched), peer))) {
    powerOff(x, peer)
  }
  if (x.asked(35, has(keysOf(state.rings), peer))) {
    withoutOfRoom(x, peer)
  }
}

function onPart(x: RoomWork, { alone }: Part): void {
  part(x, alone)
}

function onDivide(x: RoomWork, { side }: Divide): void {
  const { state } = x
  // these nodes share no ring with others
  if (!x.asked(
    36,
    subset(side, keysOf(state.rings)) &&
      subset(side, peersOf(x, min(side, '151:58'))) &&
      !same(side, peersOf(x, min(side, '151:89'))),
  )) return x.refuse(36)
  x.emit(ContactLost$({ kind: 'ContactLost', machines: peersOf(x, min(side, '153:40')) }))
  form(x, without(peersOf(x, min(side, '154:18')), side))
  form(x, side)
}

function onTear(x: RoomWork, { alone }: Tear): void {
  const { state } = x
  state.torn = x.wrote(37, setOf<NodeId>([alone]))
}

function onStraddle(x: RoomWork, { alone }: Straddle): void {
  const { state } = x
  state.torn = x.wrote(38, setOf<NodeId>([alone]))
  state.straddled = x.wrote(39, true)
}

function onOverhear(x: RoomWork, { alone }: Overhear): void {
  const { state } = x
  state.torn = x.wrote(40, setOf<NodeId>([alone]))
  state.overhears = x.wrote(41, true)
}

function onLoseToken(x: RoomWork, { node }: LoseToken): void {
  const { state } = x
  if (x.asked(42, has(keysOf(state.rings), node))) {
    form(x, peersOf(x, node))
  }
}

function onRenew(x: RoomWork, peer: NodeId): void {
  x.emit(LoseToken$({ kind: 'LoseToken', node: peer }))
}

function onBootAlone(x: RoomWork): void {
  const { state } = x
  state.bootsAlone = x.wrote(43, true)
}

function onBootTogether(x: RoomWork): void {
  const { state } = x
  state.bootsTogether = x.wrote(44, true)
}

function onMend(x: RoomWork): void {
  const { state } = x
  // the network is not partitioned
  if (!x.asked(
    45,
    keysOf(state.rings).items.some(
      a => keysOf(state.rings).items.some(
        b => !same(valueAt(state.rings, a, '173:38'), valueAt(state.rings, b, '173:50'))
      )
    ),
  )) return x.refuse(45)
  form(x, keysOf(state.rings))
}

function onKillAll(x: RoomWork): void {
  const { state } = x
  // one ring at a time
  if (!x.asked(
    46,
    keysOf(state.rings).items.every(
      a => keysOf(state.rings).items.every(
        b => same(valueAt(state.rings, a, '177:38'), valueAt(state.rings, b, '177:50'))
      )
    ),
  )) return x.refuse(46)
  x.emit(ContactLost$({ kind: 'ContactLost', machines: keysOf(state.rings) }))
  x.send(KillDaemon$({ kind: 'KillDaemon' }), keysOf(state.rings))
  state.dying = x.wrote(47, keysOf(state.rings))
  state.rings = x.wrote(48, emptyMap<NodeId, Ring>())
  state.rounds = x.wrote(49, emptyMap<NodeId, List<ControllerMessage>>())
  state.unready = x.wrote(50, emptySet<NodeId>())
  state.carried = x.wrote(51, emptyMap<NodeId, List<ControllerMessage>>())
}

function onSwitch(x: RoomWork, { node }: Switch, peer: NodeId): void {
  switchOfRoom(x, node, setOf<NodeId>([peer]))
}

function onUnplug(x: RoomWork, { node }: Unplug): void {
  x.emit(ContactLost$({ kind: 'ContactLost', machines: setOf<NodeId>([node]) }))
  switchOfRoom(x, node, emptySet<NodeId>())
}

function onReady(x: RoomWork, { ring }: Ready, peer: NodeId): void {
  const { state } = x
  // the next ring has interrupted the synchronisation
  if (!x.asked(52, same(get(state.rings, peer), ring))) return x.refuse(52)
  state.unready = x.wrote(53, without(state.unready, setOf<NodeId>([peer])))
  const view = peersOf(x, peer)
  if (!x.asked(54, !meets(state.unready, view))) return x.refuse(54) // other members are not ready
  x.send(Synced$({ kind: 'Synced', members: view }), view)
  let words: List<OrderedMessage> = List.of<OrderedMessage>()
  for (const [n, queue] of pairs(keepKeys(state.carried, view))) {
    words = concat(words, new List<OrderedMessage>(queue.items.map(msg => OrderedMessage$({ word: msg, from: n }))))
  }
  if (x.asked(55, size(words) !== 0)) {
    x.send(Ordered$({ kind: 'Ordered', words, transitional: false }), view)
  }
  state.carried = x.wrote(56, dropKeys(state.carried, view))
}

function onCarry(x: RoomWork, { word: msg }: Carry, peer: NodeId): void {
  const { state } = x
  if (!x.asked(57, has(keysOf(state.rings), peer))) return x.refuse(57) // its daemon is being killed
  if (x.asked(58, has(state.unready, peer))) {
    state.carried = x.wrote(
      59,
      put(state.carried, peer, append(get(state.carried, peer) ?? List.of<ControllerMessage>(), msg)),
    )
    return
  }
  const view = peersOf(x, peer)
  state.rounds = x.wrote(
    60,
    put(state.rounds, peer, append(get(state.rounds, peer) ?? List.of<ControllerMessage>(), msg)),
  )
  let words: List<OrderedMessage> = List.of<OrderedMessage>()
  for (let turn = 0; x.asked(61, size(due(x, view)) !== 0); turn++) {
    round(turn, 100, '263:5')
    const senders = due(x, view)
    words = concat(
      words,
      new List<OrderedMessage>(
        senders.items.map(
          n => OrderedMessage$({ word: itemAt(valueAt(state.rounds, n, '265:45'), 0, '265:45'), from: n })
        ),
      ),
    )
    state.rounds = x.wrote(
      62,
      merge(
        dropKeys(state.rounds, senders),
        mapOf<NodeId, List<ControllerMessage>>(
          senders.items.filter(n2 => size(valueAt(state.rounds, n2, '266:88')) > 1).map(
            n2 => [n2, drop(valueAt(state.rounds, n2, '266:46'), 1)] as const
          ),
        ),
      ),
    )
  }
  if (!x.asked(63, size(words) !== 0)) return x.refuse(63) // the round is not complete
  if (x.asked(64, state.overhears && subset(state.torn, without(view, setOf<NodeId>([peer]))))) {
    x.send(Ordered$({ kind: 'Ordered', words, transitional: false }), state.torn)
    x.send(Ordered$({ kind: 'Ordered', words, transitional: true }), without(view, state.torn))
    part(x, min(state.torn, '272:12'))
    state.torn = x.wrote(65, emptySet<NodeId>())
    state.overhears = x.wrote(66, false)
  } else if (x.asked(67, has(state.torn, peer) && !state.overhears)) {
    x.send(Ordered$({ kind: 'Ordered', words, transitional: false }), peer)
    if (x.asked(68, state.straddled)) {
      x.send(Ordered$({ kind: 'Ordered', words, transitional: true }), without(view, setOf<NodeId>([peer])))
    }
    state.torn = x.wrote(69, emptySet<NodeId>())
    state.straddled = x.wrote(70, false)
    part(x, peer)
  } else {
    x.send(Ordered$({ kind: 'Ordered', words, transitional: false }), view)
  }
}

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

function powerOff(x: RoomWork, node: NodeId): void {
  const { state } = x
  state.off = x.wrote(5, union(state.off, setOf<NodeId>([node])))
  x.emit(PoweredOff$({ kind: 'PoweredOff', machine: node }))
  x.send(Switched$({ kind: 'Switched', node }), intersect(valueAt(state.switched, node, '207:28'), keysOf(state.rings)))
  state.switched = x.wrote(6, dropKeys(state.switched, setOf<NodeId>([node])))
}

function part(x: RoomWork, alone: NodeId): void {
  const { state } = x
  // the node shares a ring with no other node
  if (!x.asked(7, has(keysOf(state.rings), alone) && size(peersOf(x, alone)) > 1)) return
  x.emit(ContactLost$({ kind: 'ContactLost', machines: peersOf(x, alone) }))
  form(x, without(peersOf(x, alone), setOf<NodeId>([alone])))
  form(x, setOf<NodeId>([alone]))
}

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

function form(x: RoomWork, view: SortedSet<NodeId>): void {
  const { config, state } = x
  state.highest = x.wrote(13, int(state.highest + 1, '226:16'))
  const ring = Ring$({ rep: min(view, '227:26'), seq: state.highest })
  if (x.asked(14, config.tellsCompanions)) {
    for (const n of view.items) {
      x.send(
        Formed$({
          kind: 'Formed',
          ring,
          members: view,
          along: has(state.rings, n) ? intersect(peersOf(x, n), view) : emptySet<NodeId>(),
        }),
        n,
      )
    }
  } else {
    x.send(Formed$({ kind: 'Formed', ring, members: view, along: emptySet<NodeId>() }), view)
  }
  state.rings = x.wrote(15, merge(state.rings, mapOf<NodeId, Ring>(view.items.map(n2 => [n2, ring] as const))))
  state.unready = x.wrote(16, union(state.unready, view))
  for (const [n3, queue] of pairs(keepKeys(state.rounds, view))) {
    state.carried = x.wrote(
      17,
      put(state.carried, n3, concat(get(state.carried, n3) ?? List.of<ControllerMessage>(), queue)),
    )
  }
  state.rounds = x.wrote(18, dropKeys(state.rounds, view))
}

function peersOf({ state }: RoomReading, node: NodeId): SortedSet<NodeId> {
  return setOf<NodeId>(
    pairs(state.rings).filter(([n, r]) => same(r, valueAt(state.rings, node, '117:72'))).map(([n, r]) => n),
  )
}

function due({ config, state }: RoomReading, view: SortedSet<NodeId>): SortedSet<NodeId> {
  const free = setOf<NodeId>(
    pairs(keepKeys(state.rounds, view)).filter(
      ([n, queue]) => config.splitsRounds || !isRound(itemAt(queue, 0, '286:91'))
    ).map(([n, queue]) => n),
  )
  return size(free) === 0 && subset(view, keysOf(state.rounds)) ? view : free
}

const settingsOfRoom: Settings<RoomConfig> = {
  fields: [
    { name: 'outside', shape: { kind: 'set', of: { kind: 'node' } }, optional: true },
    { name: 'neighbour', shape: { kind: 'option', of: { kind: 'node' } }, optional: true },
    { name: 'tellsCompanions', shape: { kind: 'bool' }, optional: true },
    { name: 'splitsRounds', shape: { kind: 'bool' }, optional: true },
  ],
  defaults: {
    outside: () => emptySet<NodeId>(),
    neighbour: () => null,
    tellsCompanions: () => false,
    splitsRounds: () => false,
  },
  requires: [],
}

const sitesOfRoom: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 194, column: 5, text: 'switched[node] := (get(switched, node) ?? {}) + fencers', field: 'switched' },
  /* 1 */ { kind: 'if', file, line: 195, column: 8, text: 'node in keys(rings)' },
  /* 2 */ { kind: 'if', file, line: 198, column: 15, text: 'node in present' },
  /* 3 */ { kind: 'if', file, line: 199, column: 10, text: 'not pending' },
  /* 4 */ { kind: 'if', file, line: 200, column: 15, text: 'not pending' },
  /* 5 */ { kind: 'assign', file, line: 205, column: 5, text: 'off := off + { node }', field: 'off' },
  /* 6 */ { kind: 'assign', file, line: 208, column: 5, text: 'switched := switched - { node }', field: 'switched' },
  /* 7 */ { kind: 'when', file, line: 212, column: 10, text: 'alone in keys(rings) and size(peersOf(alone)) > 1', reason: 'the node shares a ring with no other node' },
  /* 8 */ { kind: 'assign', file, line: 219, column: 5, text: 'rings := rings - { node }', field: 'rings' },
  /* 9 */ { kind: 'assign', file, line: 220, column: 5, text: 'rounds := rounds - { node }', field: 'rounds' },
  /* 10 */ { kind: 'assign', file, line: 221, column: 5, text: 'unready := unready - { node }', field: 'unready' },
  /* 11 */ { kind: 'assign', file, line: 222, column: 5, text: 'carried := carried - { node }', field: 'carried' },
  /* 12 */ { kind: 'if', file, line: 223, column: 8, text: 'others != {}' },
  /* 13 */ { kind: 'assign', file, line: 226, column: 5, text: 'highest := highest + 1', field: 'highest' },
  /* 14 */ { kind: 'if', file, line: 228, column: 8, text: 'config.tellsCompanions' },
  /* 15 */ { kind: 'assign', file, line: 235, column: 5, text: 'rings := rings + { n: ring for n in view }', field: 'rings' },
  /* 16 */ { kind: 'assign', file, line: 236, column: 5, text: 'unready := unready + view', field: 'unready' },
  /* 17 */ { kind: 'assign', file, line: 237, column: 37, text: 'carried[n] := (get(carried, n) ?? []) + queue', field: 'carried' },
  /* 18 */ { kind: 'assign', file, line: 238, column: 5, text: 'rounds := rounds - view', field: 'rounds' },
  /* 19 */ { kind: 'if', file, line: 120, column: 8, text: 'peer in off' },
  /* 20 */ { kind: 'assign', file, line: 121, column: 7, text: 'off := off - { peer }', field: 'off' },
  /* 21 */ { kind: 'assign', file, line: 122, column: 7, text: 'boots[peer] := (get(boots, peer) ?? 0) + 1', field: 'boots' },
  /* 22 */ { kind: 'if', file, line: 126, column: 8, text: 'peer in config.outside' },
  /* 23 */ { kind: 'assign', file, line: 127, column: 7, text: 'present := present + { peer }', field: 'present' },
  /* 24 */ { kind: 'where', file, line: 128, column: 51, text: 'other in rings' },
  /* 25 */ { kind: 'if', file, line: 130, column: 15, text: 'bootsAlone' },
  /* 26 */ { kind: 'assign', file, line: 131, column: 7, text: 'bootsAlone := false', field: 'bootsAlone' },
  /* 27 */ { kind: 'if', file, line: 134, column: 15, text: 'bootsTogether' },
  /* 28 */ { kind: 'assign', file, line: 135, column: 7, text: 'bootsTogether := false', field: 'bootsTogether' },
  /* 29 */ { kind: 'assign', file, line: 136, column: 7, text: 'gathering := gathering + { peer }', field: 'gathering' },
  /* 30 */ { kind: 'assign', file, line: 139, column: 7, text: 'gathering := {}', field: 'gathering' },
  /* 31 */ { kind: 'assign', file, line: 143, column: 5, text: 'dying := dying - { peer }', field: 'dying' },
  /* 32 */ { kind: 'assign', file, line: 144, column: 5, text: 'present := present - { peer }', field: 'present' },
  /* 33 */ { kind: 'assign', file, line: 145, column: 5, text: 'gathering := gathering - { peer }', field: 'gathering' },
  /* 34 */ { kind: 'if', file, line: 146, column: 8, text: 'peer in keys(switched)' },
  /* 35 */ { kind: 'if', file, line: 147, column: 8, text: 'peer in keys(rings)' },
  /* 36 */ { kind: 'when', file, line: 151, column: 10, text: 'side subset keys(rings) and side subset peersOf(min(side)) and side != peersOf(min(side))', reason: 'these nodes share no ring with others' },
  /* 37 */ { kind: 'assign', file, line: 157, column: 20, text: 'torn := { alone }', field: 'torn' },
  /* 38 */ { kind: 'assign', file, line: 159, column: 5, text: 'torn := { alone }', field: 'torn' },
  /* 39 */ { kind: 'assign', file, line: 160, column: 5, text: 'straddled := true', field: 'straddled' },
  /* 40 */ { kind: 'assign', file, line: 163, column: 5, text: 'torn := { alone }', field: 'torn' },
  /* 41 */ { kind: 'assign', file, line: 164, column: 5, text: 'overhears := true', field: 'overhears' },
  /* 42 */ { kind: 'if', file, line: 167, column: 8, text: 'node in keys(rings)' },
  /* 43 */ { kind: 'assign', file, line: 170, column: 18, text: 'bootsAlone := true', field: 'bootsAlone' },
  /* 44 */ { kind: 'assign', file, line: 171, column: 21, text: 'bootsTogether := true', field: 'bootsTogether' },
  /* 45 */ { kind: 'when', file, line: 173, column: 10, text: 'exists a, b in keys(rings): rings[a] != rings[b]', reason: 'the network is not partitioned' },
  /* 46 */ { kind: 'when', file, line: 177, column: 10, text: 'forall a, b in keys(rings): rings[a] == rings[b]', reason: 'one ring at a time' },
  /* 47 */ { kind: 'assign', file, line: 180, column: 5, text: 'dying := keys(rings)', field: 'dying' },
  /* 48 */ { kind: 'assign', file, line: 181, column: 5, text: 'rings := {}', field: 'rings' },
  /* 49 */ { kind: 'assign', file, line: 182, column: 5, text: 'rounds := {}', field: 'rounds' },
  /* 50 */ { kind: 'assign', file, line: 183, column: 5, text: 'unready := {}', field: 'unready' },
  /* 51 */ { kind: 'assign', file, line: 184, column: 5, text: 'carried := {}', field: 'carried' },
  /* 52 */ { kind: 'when', file, line: 241, column: 10, text: 'get(rings, peer) == Some(ring)', reason: 'the next ring has interrupted the synchronisation' },
  /* 53 */ { kind: 'assign', file, line: 242, column: 5, text: 'unready := unready - { peer }', field: 'unready' },
  /* 54 */ { kind: 'when', file, line: 244, column: 10, text: 'not unready meets view', reason: 'other members are not ready' },
  /* 55 */ { kind: 'if', file, line: 250, column: 8, text: 'words != []' },
  /* 56 */ { kind: 'assign', file, line: 251, column: 5, text: 'carried := carried - view', field: 'carried' },
  /* 57 */ { kind: 'when', file, line: 255, column: 10, text: 'peer in keys(rings)', reason: 'its daemon is being killed' },
  /* 58 */ { kind: 'if', file, line: 256, column: 8, text: 'peer in unready' },
  /* 59 */ { kind: 'assign', file, line: 257, column: 7, text: 'carried[peer] := append(get(carried, peer) ?? [], msg)', field: 'carried' },
  /* 60 */ { kind: 'assign', file, line: 261, column: 5, text: 'rounds[peer] := append(get(rounds, peer) ?? [], msg)', field: 'rounds' },
  /* 61 */ { kind: 'while', file, line: 263, column: 11, text: 'due(view) != {}' },
  /* 62 */ { kind: 'assign', file, line: 266, column: 7, text: 'rounds := rounds - senders + { n: drop(rounds[n], 1) for n in senders where size(rounds[n]) > 1 }', field: 'rounds' },
  /* 63 */ { kind: 'when', file, line: 268, column: 10, text: 'words != []', reason: 'the round is not complete' },
  /* 64 */ { kind: 'if', file, line: 269, column: 8, text: 'overhears and torn subset view - { peer }' },
  /* 65 */ { kind: 'assign', file, line: 273, column: 7, text: 'torn := {}', field: 'torn' },
  /* 66 */ { kind: 'assign', file, line: 274, column: 7, text: 'overhears := false', field: 'overhears' },
  /* 67 */ { kind: 'if', file, line: 275, column: 15, text: 'peer in torn and not overhears' },
  /* 68 */ { kind: 'if', file, line: 277, column: 10, text: 'straddled' },
  /* 69 */ { kind: 'assign', file, line: 278, column: 7, text: 'torn := {}', field: 'torn' },
  /* 70 */ { kind: 'assign', file, line: 279, column: 7, text: 'straddled := false', field: 'straddled' },
]

const rulesOfRoom: Rules<RoomConfig, RoomState> = {
  state: [
    { name: 'highest', shape: { kind: 'int' }, durable: true },
    { name: 'rings', shape: { kind: 'map', key: { kind: 'node' }, of: RingShape }, durable: false },
    {
      name: 'rounds',
      shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'list', of: ControllerMessageShape } },
      durable: false,
    },
    { name: 'dying', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'present', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'unready', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    {
      name: 'carried',
      shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'list', of: ControllerMessageShape } },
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

/** Forms rings, orders their messages, and holds the power switches of all machines. */
export const Room: Machine<RoomConfig, RoomState, {
  hears: Gone
    | Part
    | Divide
    | Tear
    | Straddle
    | Overhear
    | LoseToken
    | BootAlone
    | BootTogether
    | Mend
    | KillAll
    | Unplug,
  emits: PoweredOff | ContactLost | PoweredOn | LoseToken,
  messages: Here | Renew | Switch | Ready | Carry | KillDaemon | Switched | Formed | Welcome | Synced | Ordered,
}> = {
  kind: 'machine',
  name: 'Room',
  module: 'cluster/models/abstract-ring',
  hash: $hashes['cluster/models/abstract-ring.Room'],
  config: settingsOfRoom.fields,
  phases: [],
  state: rulesOfRoom.state,
  timers: [],
  receives: [HereShape, RenewShape, SwitchShape, ReadyShape, CarryShape],
  hears: [
    GoneShape,
    PartShape,
    DivideShape,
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
  emits: [PoweredOffShape, ContactLostShape, PoweredOnShape, LoseTokenShape],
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
  /** The number of nodes, if it follows from neither of these. */
  readonly nodes: number
  /** A ring with this node has quorum whatever its size. */
  readonly tieBreaker: NodeId | null
  /** Otherwise the daemon waits for `JoinRing`. */
  readonly joinsAtStart: boolean
  /** The fence device reports its success after a delay. */
  readonly slow: boolean
  /** The fence device acts after a delay. */
  readonly lagging: boolean
  /** Nodes from which `spare` works, and `switch` does not. */
  readonly unwired: SortedSet<NodeId>
  /** `switch` can also unfence a node, which takes time. */
  readonly unfences: boolean
  readonly topology: Topology
  /** The stack has `ControllerWords`, quorum may change within a ring, and the topology comes late. */
  readonly general: boolean
}

export interface RoomPortState {
  readonly welcomed: boolean
  readonly complete: boolean
  readonly current: Ring
  /**
   * With `general`: the latest verdict on this ring, whether `Revote` has reversed it, and the targets of the calls in flight.
   */
  readonly ringVerdict: QuorumChanged | null
  readonly isRevoted: boolean
  readonly fenceCalls: SortedSet<NodeId>
  readonly armed: SortedSet<Named>
}

type RoomPortGiven = Given<RoomPortConfig>
type RoomPortReading = Reading<RoomPortConfig, RoomPortState>
type RoomPortWork = Work<RoomPortConfig, RoomPortState>

type Surveys = Rec & { readonly kind: 'surveys'; readonly node: NodeId }
const surveys = (node: NodeId): Surveys => surveys$({ kind: 'surveys', node })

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
    ringVerdict: null,
    isRevoted: false,
    fenceCalls: emptySet<NodeId>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfRoomPort(state: RoomPortState): Open<RoomPortState> {
  return {
    welcomed: state.welcomed,
    complete: state.complete,
    current: state.current,
    ringVerdict: state.ringVerdict,
    isRevoted: state.isRevoted,
    fenceCalls: state.fenceCalls,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfRoomPort(name: string): Reaction<RoomPortWork> {
  return match<string, Reaction<RoomPortWork>>(name)
    .with('start', () => x => onStart(x))
    .with('JoinRing', () => x => onJoinRing(x))
    .with('RenewRing', () => x => onRenewRing(x))
    .with('Welcome', () => (x, { body }) => onWelcome(x, body as Welcome))
    .with('Announce', () => (x, { body }) => onAnnounce(x, body as Announce))
    .with('Multicast', () => (x, { body }) => onMulticast(x, body as Multicast))
    .with('Ordered', () => (x, { body }) => onOrdered(x, body as Ordered))
    .with('Formed', () => (x, { body }) => onFormed(x, body as Formed))
    .with('Synced', () => (x, { body }) => onSynced(x, body as Synced))
    .with('Revote', () => x => onRevote(x))
    .with('Survey', () => (x, { body }) => onQueryTopology(x, body as QueryTopology))
    .with('surveys', () => (x, { body }) => onSurveys(x, body as Surveys))
    .with('FailCall', () => (x, { body }) => onFailCall(x, body as FailCall))
    .with('Shoot', () => (x, { body }) => onCallFenceAgent(x, body as CallFenceAgent))
    .with('switches', () => (x, { body }) => onSwitches(x, body as Switches))
    .with('Switched', () => (x, { body }) => onSwitched(x, body as Switched))
    .with('tells', () => (x, { body }) => onTells(x, body as Tells))
    .with('KillDaemon', () => x => onKillDaemon(x))
    .with('Kill', () => x => onKill(x))
    .with('Released', () => x => onReadyToExit(x))
    .otherwise(() => ignoring('not handled here'))
}

function onStart(x: RoomPortWork): void {
  const { config } = x
  if (x.asked(5, config.joinsAtStart)) {
    x.send(Here$({ kind: 'Here' }), config.room)
  }
}

function onJoinRing(x: RoomPortWork): void {
  const { config } = x
  x.send(Here$({ kind: 'Here' }), config.room)
}

function onRenewRing(x: RoomPortWork): void {
  const { config } = x
  x.send(Renew$({ kind: 'Renew' }), config.room)
}

function onWelcome(x: RoomPortWork, { boots }: Welcome): void {
  const { state } = x
  state.welcomed = x.wrote(6, true)
  x.emit(Booted$({ kind: 'Booted', boots }))
}

function onAnnounce(x: RoomPortWork, { word: msg }: Announce): void {
  const { config } = x
  if (x.asked(7, !config.general)) {
    x.send(Carry$({ kind: 'Carry', word: msg }), config.room)
  }
}

function onMulticast(x: RoomPortWork, { payload }: Multicast): void {
  const { config } = x
  if (!x.asked(8, payload.kind === 'GroupMcast')) return x.refuse(8) // it is no message of a controller
  if (payload.kind === 'GroupMcast') {
    const { body: body2 } = payload
    if (!x.asked(9, config.general)) return x.refuse(9) // it is no message of a controller
    for (const msg of read(body2).items) {
      x.send(Carry$({ kind: 'Carry', word: msg }), config.room)
    }
  } else {}
}

function onOrdered(x: RoomPortWork, { words, transitional }: Ordered): void {
  const { self, state } = x
  if (!x.asked(10, state.welcomed)) return x.refuse(10) // the input is for an earlier incarnation
  if (x.asked(11, transitional)) {
    x.emit(Transitional$({ kind: 'Transitional', ring: state.current, members: setOf<NodeId>([self]) }))
  }
  for (const said of words.items) {
    x.emit(Announced$({ kind: 'Announced', word: said.word, from: said.from }))
  }
}

function onFormed(x: RoomPortWork, { ring, members, along }: Formed): void {
  const { config, self, state } = x
  if (!x.asked(12, state.welcomed)) return x.refuse(12) // the input is for an earlier incarnation
  x.emit(Transitional$({ kind: 'Transitional', ring: state.current, members: union(along, setOf<NodeId>([self])) }))
  state.current = x.wrote(13, ring)
  state.ringVerdict = x.wrote(14, null)
  x.emit(Regular$({ kind: 'Regular', ring, members }))
  x.send(Ready$({ kind: 'Ready', ring }), config.room)
  if (x.asked(15, ring.seq === 1)) {
    x.emit(ChangesOwed$({ kind: 'ChangesOwed', now: true }))
  }
}

function onSynced(x: RoomPortWork, { members }: Synced): void {
  const { config, state } = x
  if (!x.asked(16, state.welcomed)) return x.refuse(16) // the input is for an earlier incarnation
  const votes = size(members)
  state.complete = x.wrote(17, state.complete || votes >= config.all)
  const enough = state.complete && (votes >= config.quorum || members.items.some(n => n === config.tieBreaker))
  announce(
    x,
    QuorumChanged$({
      kind: 'QuorumChanged',
      quorate: enough !== state.isRevoted,
      members,
      total: votes,
      quorum: config.quorum,
      expected: int(int(2 * config.quorum, '370:19') - 1, '370:19'),
    }),
  )
  x.emit(SyncDone$({ kind: 'SyncDone', ring: state.current }))
}

function onRevote(x: RoomPortWork): void {
  const { state } = x
  state.isRevoted = x.wrote(18, !state.isRevoted)
  const it = state.ringVerdict
  if (it !== null) {
    announce(x, alter(it, { quorate: !it.quorate }))
  } else {}
}

function onQueryTopology(x: RoomPortWork, { node }: QueryTopology): void {
  const { config } = x
  if (x.asked(19, config.general)) {
    x.arm(surveys(node), 1000)
  } else {
    x.emit(TopologyResult$({ kind: 'Surveyed', node, topology: config.topology }))
  }
}

function onSurveys(x: RoomPortWork, { node }: Surveys): void {
  const { config } = x
  x.emit(TopologyResult$({ kind: 'Surveyed', node, topology: config.topology }))
}

function onFailCall(x: RoomPortWork, { acts }: FailCall): void {
  const { state } = x
  if (!x.asked(20, size(state.fenceCalls) !== 0)) return x.refuse(20) // no call is in flight
  const node = min(state.fenceCalls, '406:16')
  state.fenceCalls = x.wrote(21, without(state.fenceCalls, setOf<NodeId>([node])))
  x.cancel(tells(node))
  if (x.asked(22, !acts)) {
    x.cancel(switches(node))
  }
  x.emit(FenceAgentResult$({ kind: 'Shot', device: 'switch', node, done: false, inconclusive: false }))
}

function onCallFenceAgent(x: RoomPortWork, { device, node, action }: CallFenceAgent): void {
  const { config, self, state } = x
  if (x.asked(23, device === 'switch' && action !== 'on' && !has(config.unwired, self))) {
    if (x.asked(24, config.general)) {
      state.fenceCalls = x.wrote(25, union(state.fenceCalls, setOf<NodeId>([node])))
    }
    if (x.asked(26, config.lagging)) {
      x.arm(switches(node), 1000)
    } else {
      x.send(Switch$({ kind: 'Switch', node }), config.room)
    }
  } else if (x.asked(27, device === 'switch' && action === 'on' && config.unfences)) {
    x.arm(tells(node), 1000)
  } else {
    x.emit(FenceAgentResult$({
      kind: 'Shot',
      device,
      node,
      done: device === 'foreign' && action !== 'list' || device === 'spare' && has(config.unwired, self),
      inconclusive: false,
    }))
  }
}

function onSwitches(x: RoomPortWork, { node }: Switches): void {
  const { config } = x
  x.send(Switch$({ kind: 'Switch', node }), config.room)
}

function onSwitched(x: RoomPortWork, { node }: Switched): void {
  const { config, state } = x
  if (!x.asked(28, state.welcomed)) return x.refuse(28) // the input is for an earlier incarnation
  if (!x.asked(29, has(state.fenceCalls, node) || !config.general)) return x.refuse(29) // the call has failed
  if (x.asked(30, config.slow)) {
    x.arm(tells(node), 1000)
  } else {
    succeed(x, node)
  }
}

function onTells(x: RoomPortWork, { node }: Tells): void {
  succeed(x, node)
}

function onKillDaemon(x: RoomPortWork): void {
  end(x)
}

function onKill(x: RoomPortWork): void {
  const { self, state } = x
  if (x.asked(31, state.welcomed)) {
    x.emit(ContactLost$({ kind: 'ContactLost', machines: setOf<NodeId>([self]) }))
  }
  end(x)
}

function onReadyToExit(x: RoomPortWork): void {
  end(x)
}

function announce(x: RoomPortWork, now: QuorumChanged): void {
  const { config, state } = x
  if (x.asked(0, config.general)) {
    state.ringVerdict = x.wrote(1, now)
  }
  if (x.asked(2, now.quorate && state.isRevoted)) {
    x.emit(ChangesOwed$({ kind: 'ChangesOwed', now: false }))
  }
  x.emit(VotesCounted$({
    kind: 'VotesCounted',
    tally: Tally$({
      votes: mapOf<NodeId, number>(now.members.items.map(n => [n, 1] as const)),
      total: now.total,
      quorum: now.quorum,
      expected: now.expected,
      tieBreaker: Off$({ kind: 'Off' }),
      listed: config.nodes > 0
        ? config.nodes
        : Math.max(config.all, int(int(2 * config.quorum, '389:76') - 1, '389:76')),
      fewest: config.tieBreaker === null ? config.quorum : int(config.quorum - 1, '390:70'),
    }),
  }))
  x.emit(QuorumChanged$({
    kind: 'QuorumChanged',
    quorate: now.quorate,
    members: now.members,
    total: now.total,
    quorum: now.quorum,
    expected: now.expected,
  }))
}

function succeed(x: RoomPortWork, node: NodeId): void {
  const { state } = x
  state.fenceCalls = x.wrote(3, without(state.fenceCalls, setOf<NodeId>([node])))
  x.emit(FenceAgentResult$({ kind: 'Shot', device: 'switch', node, done: true, inconclusive: false }))
}

function end(x: RoomPortWork): void {
  const { state } = x
  if (!x.asked(4, state.welcomed)) return // the input is for an earlier incarnation
  x.emit(DaemonExited$({ kind: 'Dark' }))
}

const settingsOfRoomPort: Settings<RoomPortConfig> = {
  fields: [
    { name: 'room', shape: { kind: 'node' }, optional: false },
    { name: 'quorum', shape: { kind: 'int' }, optional: false },
    { name: 'all', shape: { kind: 'int' }, optional: true },
    { name: 'nodes', shape: { kind: 'int' }, optional: true },
    { name: 'tieBreaker', shape: { kind: 'option', of: { kind: 'node' } }, optional: true },
    { name: 'joinsAtStart', shape: { kind: 'bool' }, optional: true },
    { name: 'slow', shape: { kind: 'bool' }, optional: true },
    { name: 'lagging', shape: { kind: 'bool' }, optional: true },
    { name: 'unwired', shape: { kind: 'set', of: { kind: 'node' } }, optional: true },
    { name: 'unfences', shape: { kind: 'bool' }, optional: true },
    { name: 'topology', shape: TopologyShape, optional: true },
    { name: 'general', shape: { kind: 'bool' }, optional: true },
  ],
  defaults: {
    all: () => 0,
    nodes: () => 0,
    tieBreaker: () => null,
    joinsAtStart: () => true,
    slow: () => false,
    lagging: () => false,
    unwired: () => emptySet<NodeId>(),
    unfences: () => false,
    topology: () => Topology$({ levels: List.of<Level>(), devices }),
    general: () => false,
  },
  requires: [],
}

const sitesOfRoomPort: readonly Site[] = [
  /* 0 */ { kind: 'if', file, line: 380, column: 8, text: 'config.general' },
  /* 1 */ { kind: 'assign', file, line: 380, column: 25, text: 'ringVerdict := Some(now)', field: 'ringVerdict' },
  /* 2 */ { kind: 'if', file, line: 381, column: 8, text: 'now.quorate and isRevoted' },
  /* 3 */ { kind: 'assign', file, line: 434, column: 5, text: 'fenceCalls := fenceCalls - { node }', field: 'fenceCalls' },
  /* 4 */ { kind: 'when', file, line: 445, column: 10, text: 'welcomed', reason: 'the input is for an earlier incarnation' },
  /* 5 */ { kind: 'if', file, line: 330, column: 8, text: 'config.joinsAtStart' },
  /* 6 */ { kind: 'assign', file, line: 335, column: 5, text: 'welcomed := true', field: 'welcomed' },
  /* 7 */ { kind: 'if', file, line: 339, column: 8, text: 'not config.general' },
  /* 8 */ { kind: 'when', file, line: 342, column: 10, text: 'payload is GroupMcast(_, _, body, _) and config.general', reason: 'it is no message of a controller' },
  /* 9 */ { kind: 'when', file, line: 342, column: 51, text: 'config.general', reason: 'it is no message of a controller' },
  /* 10 */ { kind: 'when', file, line: 346, column: 10, text: 'welcomed', reason: 'the input is for an earlier incarnation' },
  /* 11 */ { kind: 'if', file, line: 347, column: 8, text: 'transitional' },
  /* 12 */ { kind: 'when', file, line: 351, column: 10, text: 'welcomed', reason: 'the input is for an earlier incarnation' },
  /* 13 */ { kind: 'assign', file, line: 353, column: 5, text: 'current := ring', field: 'current' },
  /* 14 */ { kind: 'assign', file, line: 354, column: 5, text: 'ringVerdict := None', field: 'ringVerdict' },
  /* 15 */ { kind: 'if', file, line: 357, column: 8, text: 'ring.seq == 1' },
  /* 16 */ { kind: 'when', file, line: 360, column: 10, text: 'welcomed', reason: 'the input is for an earlier incarnation' },
  /* 17 */ { kind: 'assign', file, line: 362, column: 5, text: 'complete := complete or votes >= config.all', field: 'complete' },
  /* 18 */ { kind: 'assign', file, line: 376, column: 5, text: 'isRevoted := not isRevoted', field: 'isRevoted' },
  /* 19 */ { kind: 'if', file, line: 397, column: 8, text: 'config.general' },
  /* 20 */ { kind: 'when', file, line: 405, column: 10, text: 'fenceCalls != {}', reason: 'no call is in flight' },
  /* 21 */ { kind: 'assign', file, line: 407, column: 5, text: 'fenceCalls := fenceCalls - { node }', field: 'fenceCalls' },
  /* 22 */ { kind: 'if', file, line: 409, column: 8, text: 'not acts' },
  /* 23 */ { kind: 'if', file, line: 413, column: 8, text: 'device == "switch" and action != "on" and self not in config.unwired' },
  /* 24 */ { kind: 'if', file, line: 414, column: 10, text: 'config.general' },
  /* 25 */ { kind: 'assign', file, line: 414, column: 27, text: 'fenceCalls := fenceCalls + { node }', field: 'fenceCalls' },
  /* 26 */ { kind: 'if', file, line: 415, column: 10, text: 'config.lagging' },
  /* 27 */ { kind: 'if', file, line: 416, column: 15, text: 'device == "switch" and action == "on" and config.unfences' },
  /* 28 */ { kind: 'when', file, line: 428, column: 10, text: 'welcomed', reason: 'the input is for an earlier incarnation' },
  /* 29 */ { kind: 'when', file, line: 429, column: 10, text: 'node in fenceCalls or not config.general', reason: 'the call has failed' },
  /* 30 */ { kind: 'if', file, line: 430, column: 8, text: 'config.slow' },
  /* 31 */ { kind: 'if', file, line: 440, column: 8, text: 'welcomed' },
]

const rulesOfRoomPort: Rules<RoomPortConfig, RoomPortState> = {
  state: [
    { name: 'welcomed', shape: { kind: 'bool' }, durable: false },
    { name: 'complete', shape: { kind: 'bool' }, durable: false },
    { name: 'current', shape: RingShape, durable: false },
    { name: 'ringVerdict', shape: { kind: 'option', of: QuorumChangedShape }, durable: false },
    { name: 'isRevoted', shape: { kind: 'bool' }, durable: false },
    { name: 'fenceCalls', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
  ],
  fresh: freshOfRoomPort,
  react: reactOfRoomPort,
  draft: (before, write) => produce<RoomPortState, Open<RoomPortState>>(before, write),
}

/** A node's end of the ring, and its fence devices. */
export const RoomPort: Machine<RoomPortConfig, RoomPortState, {
  hears: JoinRing
    | RenewRing
    | Announce
    | Multicast
    | Revote
    | QueryTopology
    | FailCall
    | CallFenceAgent
    | Kill
    | ReadyToExit,
  emits: ChangesOwed
    | VotesCounted
    | QuorumChanged
    | FenceAgentResult
    | DaemonExited
    | Booted
    | Transitional
    | Announced
    | Regular
    | SyncDone
    | TopologyResult
    | ContactLost,
  messages: Welcome | Ordered | Formed | Synced | Switched | KillDaemon | Here | Renew | Carry | Ready | Switch,
}> = {
  kind: 'machine',
  name: 'RoomPort',
  module: 'cluster/models/abstract-ring',
  hash: $hashes['cluster/models/abstract-ring.RoomPort'],
  config: settingsOfRoomPort.fields,
  phases: [],
  state: rulesOfRoomPort.state,
  timers: [
    { kind: 'record', name: 'surveys', tag: true, fields: [{ name: 'node', shape: { kind: 'node' } }] },
    { kind: 'record', name: 'switches', tag: true, fields: [{ name: 'node', shape: { kind: 'node' } }] },
    { kind: 'record', name: 'tells', tag: true, fields: [{ name: 'node', shape: { kind: 'node' } }] },
  ],
  receives: [WelcomeShape, OrderedShape, FormedShape, SyncedShape, SwitchedShape, KillDaemonShape],
  hears: [
    JoinRingShape,
    RenewRingShape,
    AnnounceShape,
    MulticastShape,
    RevoteShape,
    QueryTopologyShape,
    FailCallShape,
    CallFenceAgentShape,
    KillShape,
    ReadyToExitShape,
  ],
  sends: [HereShape, RenewShape, CarryShape, ReadyShape, SwitchShape],
  emits: [
    ChangesOwedShape,
    VotesCountedShape,
    QuorumChangedShape,
    FenceAgentResultShape,
    DaemonExitedShape,
    BootedShape,
    TransitionalShape,
    AnnouncedShape,
    RegularShape,
    SyncDoneShape,
    TopologyResultShape,
    ContactLostShape,
  ],
  sites: sitesOfRoomPort,
  rules: rulesOfRoomPort,
  configure: (self, given) => configure(settingsOfRoomPort, self, given),
  initial: (context, kept) => firstState(rulesOfRoomPort, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfRoomPort, context, state, input, watch),
  quick: quickStep(rulesOfRoomPort, copyOfRoomPort),
}
