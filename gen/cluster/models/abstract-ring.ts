// Written by `npm run gen` from spec/cluster/models/abstract-ring.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../../src/core/machine.ts'
import {
  alter,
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

/** A `Claimed` has an effect only with its sender's `RevisionOffer`, so the two travel together. */
export type CarryOffer = Rec & {
  readonly kind: 'CarryOffer'
  readonly claim: ControllerMessage
  readonly offer: ControllerMessage
}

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

export const CarryOfferShape: RecordShape = {
  kind: 'record',
  name: 'CarryOffer',
  tag: true,
  fields: [{ name: 'claim', shape: ControllerMessageShape }, { name: 'offer', shape: ControllerMessageShape }],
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
  'ownTime',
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
const CarryOffer$ = maker<CarryOffer>('kind', 'claim', 'offer')
const Carry$ = maker<Carry>('kind', 'word')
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
  ownTime: null,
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
    msg.kind === 'Claimed' ||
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
    .with('CarryOffer', () => (x, { body, from }) => onCarryOffer(x, body as CarryOffer, from))
    .otherwise(() => ignoring('not handled here'))
}

function onHere(x: RoomWork, peer: NodeId): void {
  const { config, state } = x
  if (x.asked(33, has(state.off, peer))) {
    state.off = x.wrote(34, without(state.off, setOf<NodeId>([peer])))
    state.boots = x.wrote(35, put(state.boots, peer, int((get(state.boots, peer) ?? 0) + 1, '125:22')))
    x.emit(PoweredOn$({ kind: 'PoweredOn', machine: peer }))
  }
  x.send(Welcome$({ kind: 'Welcome', boots: get(state.boots, peer) ?? 0 }), peer)
  if (x.asked(36, has(config.outside, peer))) {
    state.present = x.wrote(37, union(state.present, setOf<NodeId>([peer])))
  } else {
    const other = config.neighbour
    matched: {
      if (other !== null) {
        if (x.asked(38, has(state.rings, other))) {
          form(x, union(peersOf(x, other), setOf<NodeId>([peer])))
          break matched
        }
      }
      {
        if (x.asked(39, state.bootsAlone)) {
          state.bootsAlone = x.wrote(40, false)
          x.emit(ContactLost$({ kind: 'ContactLost', machines: union(keysOf(state.rings), setOf<NodeId>([peer])) }))
          form(x, setOf<NodeId>([peer]))
        } else if (x.asked(41, state.bootsTogether)) {
          state.bootsTogether = x.wrote(42, false)
          state.gathering = x.wrote(43, union(state.gathering, setOf<NodeId>([peer])))
        } else {
          form(x, union(union(keysOf(state.rings), state.gathering), setOf<NodeId>([peer])))
          state.gathering = x.wrote(44, emptySet<NodeId>())
        }
        break matched
      }
    }
  }
}

function onGone(x: RoomWork, { peer }: Gone): void {
  const { state } = x
  state.dying = x.wrote(45, without(state.dying, setOf<NodeId>([peer])))
  state.present = x.wrote(46, without(state.present, setOf<NodeId>([peer])))
  state.gathering = x.wrote(47, without(state.gathering, setOf<NodeId>([peer])))
  if (x.asked(48, has(keysOf(state.switched), peer))) {
    powerOff(x, peer)
  }
  if (x.asked(49, has(keysOf(state.rings), peer))) {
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
    50,
    subset(side, keysOf(state.rings)) &&
      subset(side, peersOf(x, min(side, '154:58'))) &&
      !same(side, peersOf(x, min(side, '154:89'))),
  )) return x.refuse(50)
  x.emit(ContactLost$({ kind: 'ContactLost', machines: peersOf(x, min(side, '156:40')) }))
  form(x, without(peersOf(x, min(side, '157:18')), side))
  form(x, side)
}

function onTear(x: RoomWork, { alone }: Tear): void {
  const { state } = x
  state.torn = x.wrote(51, setOf<NodeId>([alone]))
}

function onStraddle(x: RoomWork, { alone }: Straddle): void {
  const { state } = x
  state.torn = x.wrote(52, setOf<NodeId>([alone]))
  state.straddled = x.wrote(53, true)
}

function onOverhear(x: RoomWork, { alone }: Overhear): void {
  const { state } = x
  state.torn = x.wrote(54, setOf<NodeId>([alone]))
  state.overhears = x.wrote(55, true)
}

function onLoseToken(x: RoomWork, { node }: LoseToken): void {
  const { state } = x
  if (x.asked(56, has(keysOf(state.rings), node))) {
    form(x, peersOf(x, node))
  }
}

function onRenew(x: RoomWork, peer: NodeId): void {
  x.emit(LoseToken$({ kind: 'LoseToken', node: peer }))
}

function onBootAlone(x: RoomWork): void {
  const { state } = x
  state.bootsAlone = x.wrote(57, true)
}

function onBootTogether(x: RoomWork): void {
  const { state } = x
  state.bootsTogether = x.wrote(58, true)
}

function onMend(x: RoomWork): void {
  const { state } = x
  // the network is not partitioned
  if (!x.asked(
    59,
    keysOf(state.rings).items.some(
      a => keysOf(state.rings).items.some(
        b => !same(valueAt(state.rings, a, '176:38'), valueAt(state.rings, b, '176:50'))
      )
    ),
  )) return x.refuse(59)
  form(x, keysOf(state.rings))
}

function onKillAll(x: RoomWork): void {
  const { state } = x
  // one ring at a time
  if (!x.asked(
    60,
    keysOf(state.rings).items.every(
      a => keysOf(state.rings).items.every(
        b => same(valueAt(state.rings, a, '180:38'), valueAt(state.rings, b, '180:50'))
      )
    ),
  )) return x.refuse(60)
  x.emit(ContactLost$({ kind: 'ContactLost', machines: keysOf(state.rings) }))
  x.send(KillDaemon$({ kind: 'KillDaemon' }), keysOf(state.rings))
  state.dying = x.wrote(61, keysOf(state.rings))
  state.rings = x.wrote(62, emptyMap<NodeId, Ring>())
  state.rounds = x.wrote(63, emptyMap<NodeId, List<ControllerMessage>>())
  state.unready = x.wrote(64, emptySet<NodeId>())
  state.carried = x.wrote(65, emptyMap<NodeId, List<ControllerMessage>>())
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
  if (!x.asked(66, same(get(state.rings, peer), ring))) return x.refuse(66)
  state.unready = x.wrote(67, without(state.unready, setOf<NodeId>([peer])))
  const view = peersOf(x, peer)
  if (!x.asked(68, !meets(state.unready, view))) return x.refuse(68) // other members are not ready
  x.send(Synced$({ kind: 'Synced', members: view }), view)
  let words: List<OrderedMessage> = List.of<OrderedMessage>()
  for (const [n, queue] of pairs(keepKeys(state.carried, view))) {
    words = concat(words, new List<OrderedMessage>(queue.items.map(msg => OrderedMessage$({ word: msg, from: n }))))
  }
  if (x.asked(69, size(words) !== 0)) {
    x.send(Ordered$({ kind: 'Ordered', words, transitional: false }), view)
  }
  state.carried = x.wrote(70, dropKeys(state.carried, view))
}

function onCarry(x: RoomWork, { word: msg }: Carry, peer: NodeId): void {
  carry(x, List.of<ControllerMessage>(msg), peer)
}

function onCarryOffer(x: RoomWork, { claim, offer }: CarryOffer, peer: NodeId): void {
  carry(x, List.of<ControllerMessage>(claim, offer), peer)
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
  x.send(Switched$({ kind: 'Switched', node }), intersect(valueAt(state.switched, node, '210:28'), keysOf(state.rings)))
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
  state.highest = x.wrote(13, int(state.highest + 1, '229:16'))
  const ring = Ring$({ rep: min(view, '230:26'), seq: state.highest })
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

function carry(x: RoomWork, msgs: List<ControllerMessage>, peer: NodeId): void {
  const { state } = x
  if (!x.asked(19, has(keysOf(state.rings), peer))) return // its daemon is being killed
  if (x.asked(20, has(state.unready, peer))) {
    state.carried = x.wrote(
      21,
      put(state.carried, peer, concat(get(state.carried, peer) ?? List.of<ControllerMessage>(), msgs)),
    )
    return
  }
  const view = peersOf(x, peer)
  state.rounds = x.wrote(
    22,
    put(state.rounds, peer, concat(get(state.rounds, peer) ?? List.of<ControllerMessage>(), msgs)),
  )
  let words: List<OrderedMessage> = List.of<OrderedMessage>()
  for (let turn = 0; x.asked(23, size(due(x, view)) !== 0); turn++) {
    round(turn, 100, '268:5')
    const senders = due(x, view)
    words = concat(
      words,
      new List<OrderedMessage>(
        senders.items.map(
          n => OrderedMessage$({ word: itemAt(valueAt(state.rounds, n, '270:45'), 0, '270:45'), from: n })
        ),
      ),
    )
    state.rounds = x.wrote(
      24,
      merge(
        dropKeys(state.rounds, senders),
        mapOf<NodeId, List<ControllerMessage>>(
          senders.items.filter(n2 => size(valueAt(state.rounds, n2, '271:88')) > 1).map(
            n2 => [n2, drop(valueAt(state.rounds, n2, '271:46'), 1)] as const
          ),
        ),
      ),
    )
  }
  if (!x.asked(25, size(words) !== 0)) return // the round is not complete
  if (x.asked(26, state.overhears && subset(state.torn, without(view, setOf<NodeId>([peer]))))) {
    x.send(Ordered$({ kind: 'Ordered', words, transitional: false }), state.torn)
    x.send(Ordered$({ kind: 'Ordered', words, transitional: true }), without(view, state.torn))
    part(x, min(state.torn, '277:12'))
    state.torn = x.wrote(27, emptySet<NodeId>())
    state.overhears = x.wrote(28, false)
  } else if (x.asked(29, has(state.torn, peer) && !state.overhears)) {
    x.send(Ordered$({ kind: 'Ordered', words, transitional: false }), peer)
    if (x.asked(30, state.straddled)) {
      x.send(Ordered$({ kind: 'Ordered', words, transitional: true }), without(view, setOf<NodeId>([peer])))
    }
    state.torn = x.wrote(31, emptySet<NodeId>())
    state.straddled = x.wrote(32, false)
    part(x, peer)
  } else {
    x.send(Ordered$({ kind: 'Ordered', words, transitional: false }), view)
  }
}

function peersOf({ state }: RoomReading, node: NodeId): SortedSet<NodeId> {
  return setOf<NodeId>(
    pairs(state.rings).filter(([n, r]) => same(r, valueAt(state.rings, node, '120:72'))).map(([n, r]) => n),
  )
}

function due({ config, state }: RoomReading, view: SortedSet<NodeId>): SortedSet<NodeId> {
  const free = setOf<NodeId>(
    pairs(keepKeys(state.rounds, view)).filter(
      ([n, queue]) => config.splitsRounds || !isRound(itemAt(queue, 0, '291:91'))
    ).map(([n, queue]) => n),
  )
  const claiming = setOf<NodeId>(
    pairs(keepKeys(state.rounds, view)).filter(([n2, queue2]) => itemAt(queue2, 0, '292:60').kind === 'Claimed').map(
      ([n2, queue2]) => n2
    ),
  )
  return size(free) !== 0 || !subset(view, keysOf(state.rounds)) ? free : size(claiming) !== 0 ? claiming : view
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
  /* 0 */ { kind: 'assign', file, line: 197, column: 5, text: 'switched[node] := (get(switched, node) ?? {}) + fencers', field: 'switched' },
  /* 1 */ { kind: 'if', file, line: 198, column: 8, text: 'node in keys(rings)' },
  /* 2 */ { kind: 'if', file, line: 201, column: 15, text: 'node in present' },
  /* 3 */ { kind: 'if', file, line: 202, column: 10, text: 'not pending' },
  /* 4 */ { kind: 'if', file, line: 203, column: 15, text: 'not pending' },
  /* 5 */ { kind: 'assign', file, line: 208, column: 5, text: 'off := off + { node }', field: 'off' },
  /* 6 */ { kind: 'assign', file, line: 211, column: 5, text: 'switched := switched - { node }', field: 'switched' },
  /* 7 */ { kind: 'when', file, line: 215, column: 10, text: 'alone in keys(rings) and size(peersOf(alone)) > 1', reason: 'the node shares a ring with no other node' },
  /* 8 */ { kind: 'assign', file, line: 222, column: 5, text: 'rings := rings - { node }', field: 'rings' },
  /* 9 */ { kind: 'assign', file, line: 223, column: 5, text: 'rounds := rounds - { node }', field: 'rounds' },
  /* 10 */ { kind: 'assign', file, line: 224, column: 5, text: 'unready := unready - { node }', field: 'unready' },
  /* 11 */ { kind: 'assign', file, line: 225, column: 5, text: 'carried := carried - { node }', field: 'carried' },
  /* 12 */ { kind: 'if', file, line: 226, column: 8, text: 'others != {}' },
  /* 13 */ { kind: 'assign', file, line: 229, column: 5, text: 'highest := highest + 1', field: 'highest' },
  /* 14 */ { kind: 'if', file, line: 231, column: 8, text: 'config.tellsCompanions' },
  /* 15 */ { kind: 'assign', file, line: 238, column: 5, text: 'rings := rings + { n: ring for n in view }', field: 'rings' },
  /* 16 */ { kind: 'assign', file, line: 239, column: 5, text: 'unready := unready + view', field: 'unready' },
  /* 17 */ { kind: 'assign', file, line: 240, column: 37, text: 'carried[n] := (get(carried, n) ?? []) + queue', field: 'carried' },
  /* 18 */ { kind: 'assign', file, line: 241, column: 5, text: 'rounds := rounds - view', field: 'rounds' },
  /* 19 */ { kind: 'when', file, line: 260, column: 10, text: 'peer in keys(rings)', reason: 'its daemon is being killed' },
  /* 20 */ { kind: 'if', file, line: 261, column: 8, text: 'peer in unready' },
  /* 21 */ { kind: 'assign', file, line: 262, column: 7, text: 'carried[peer] := (get(carried, peer) ?? []) + msgs', field: 'carried' },
  /* 22 */ { kind: 'assign', file, line: 266, column: 5, text: 'rounds[peer] := (get(rounds, peer) ?? []) + msgs', field: 'rounds' },
  /* 23 */ { kind: 'while', file, line: 268, column: 11, text: 'due(view) != {}' },
  /* 24 */ { kind: 'assign', file, line: 271, column: 7, text: 'rounds := rounds - senders + { n: drop(rounds[n], 1) for n in senders where size(rounds[n]) > 1 }', field: 'rounds' },
  /* 25 */ { kind: 'when', file, line: 273, column: 10, text: 'words != []', reason: 'the round is not complete' },
  /* 26 */ { kind: 'if', file, line: 274, column: 8, text: 'overhears and torn subset view - { peer }' },
  /* 27 */ { kind: 'assign', file, line: 278, column: 7, text: 'torn := {}', field: 'torn' },
  /* 28 */ { kind: 'assign', file, line: 279, column: 7, text: 'overhears := false', field: 'overhears' },
  /* 29 */ { kind: 'if', file, line: 280, column: 15, text: 'peer in torn and not overhears' },
  /* 30 */ { kind: 'if', file, line: 282, column: 10, text: 'straddled' },
  /* 31 */ { kind: 'assign', file, line: 283, column: 7, text: 'torn := {}', field: 'torn' },
  /* 32 */ { kind: 'assign', file, line: 284, column: 7, text: 'straddled := false', field: 'straddled' },
  /* 33 */ { kind: 'if', file, line: 123, column: 8, text: 'peer in off' },
  /* 34 */ { kind: 'assign', file, line: 124, column: 7, text: 'off := off - { peer }', field: 'off' },
  /* 35 */ { kind: 'assign', file, line: 125, column: 7, text: 'boots[peer] := (get(boots, peer) ?? 0) + 1', field: 'boots' },
  /* 36 */ { kind: 'if', file, line: 129, column: 8, text: 'peer in config.outside' },
  /* 37 */ { kind: 'assign', file, line: 130, column: 7, text: 'present := present + { peer }', field: 'present' },
  /* 38 */ { kind: 'where', file, line: 131, column: 51, text: 'other in rings' },
  /* 39 */ { kind: 'if', file, line: 133, column: 15, text: 'bootsAlone' },
  /* 40 */ { kind: 'assign', file, line: 134, column: 7, text: 'bootsAlone := false', field: 'bootsAlone' },
  /* 41 */ { kind: 'if', file, line: 137, column: 15, text: 'bootsTogether' },
  /* 42 */ { kind: 'assign', file, line: 138, column: 7, text: 'bootsTogether := false', field: 'bootsTogether' },
  /* 43 */ { kind: 'assign', file, line: 139, column: 7, text: 'gathering := gathering + { peer }', field: 'gathering' },
  /* 44 */ { kind: 'assign', file, line: 142, column: 7, text: 'gathering := {}', field: 'gathering' },
  /* 45 */ { kind: 'assign', file, line: 146, column: 5, text: 'dying := dying - { peer }', field: 'dying' },
  /* 46 */ { kind: 'assign', file, line: 147, column: 5, text: 'present := present - { peer }', field: 'present' },
  /* 47 */ { kind: 'assign', file, line: 148, column: 5, text: 'gathering := gathering - { peer }', field: 'gathering' },
  /* 48 */ { kind: 'if', file, line: 149, column: 8, text: 'peer in keys(switched)' },
  /* 49 */ { kind: 'if', file, line: 150, column: 8, text: 'peer in keys(rings)' },
  /* 50 */ { kind: 'when', file, line: 154, column: 10, text: 'side subset keys(rings) and side subset peersOf(min(side)) and side != peersOf(min(side))', reason: 'these nodes share no ring with others' },
  /* 51 */ { kind: 'assign', file, line: 160, column: 20, text: 'torn := { alone }', field: 'torn' },
  /* 52 */ { kind: 'assign', file, line: 162, column: 5, text: 'torn := { alone }', field: 'torn' },
  /* 53 */ { kind: 'assign', file, line: 163, column: 5, text: 'straddled := true', field: 'straddled' },
  /* 54 */ { kind: 'assign', file, line: 166, column: 5, text: 'torn := { alone }', field: 'torn' },
  /* 55 */ { kind: 'assign', file, line: 167, column: 5, text: 'overhears := true', field: 'overhears' },
  /* 56 */ { kind: 'if', file, line: 170, column: 8, text: 'node in keys(rings)' },
  /* 57 */ { kind: 'assign', file, line: 173, column: 18, text: 'bootsAlone := true', field: 'bootsAlone' },
  /* 58 */ { kind: 'assign', file, line: 174, column: 21, text: 'bootsTogether := true', field: 'bootsTogether' },
  /* 59 */ { kind: 'when', file, line: 176, column: 10, text: 'exists a, b in keys(rings): rings[a] != rings[b]', reason: 'the network is not partitioned' },
  /* 60 */ { kind: 'when', file, line: 180, column: 10, text: 'forall a, b in keys(rings): rings[a] == rings[b]', reason: 'one ring at a time' },
  /* 61 */ { kind: 'assign', file, line: 183, column: 5, text: 'dying := keys(rings)', field: 'dying' },
  /* 62 */ { kind: 'assign', file, line: 184, column: 5, text: 'rings := {}', field: 'rings' },
  /* 63 */ { kind: 'assign', file, line: 185, column: 5, text: 'rounds := {}', field: 'rounds' },
  /* 64 */ { kind: 'assign', file, line: 186, column: 5, text: 'unready := {}', field: 'unready' },
  /* 65 */ { kind: 'assign', file, line: 187, column: 5, text: 'carried := {}', field: 'carried' },
  /* 66 */ { kind: 'when', file, line: 244, column: 10, text: 'get(rings, peer) == Some(ring)', reason: 'the next ring has interrupted the synchronisation' },
  /* 67 */ { kind: 'assign', file, line: 245, column: 5, text: 'unready := unready - { peer }', field: 'unready' },
  /* 68 */ { kind: 'when', file, line: 247, column: 10, text: 'not unready meets view', reason: 'other members are not ready' },
  /* 69 */ { kind: 'if', file, line: 253, column: 8, text: 'words != []' },
  /* 70 */ { kind: 'assign', file, line: 254, column: 5, text: 'carried := carried - view', field: 'carried' },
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
  messages: Here
    | Renew
    | Switch
    | Ready
    | Carry
    | CarryOffer
    | KillDaemon
    | Switched
    | Formed
    | Ordered
    | Welcome
    | Synced,
}> = {
  kind: 'machine',
  name: 'Room',
  module: 'cluster/models/abstract-ring',
  hash: $hashes['cluster/models/abstract-ring.Room'],
  imports: '6f922ecdbb0a10cf',
  config: settingsOfRoom.fields,
  phases: [],
  state: rulesOfRoom.state,
  timers: [],
  receives: [HereShape, RenewShape, SwitchShape, ReadyShape, CarryShape, CarryOfferShape],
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
  sends: [KillDaemonShape, SwitchedShape, FormedShape, OrderedShape, WelcomeShape, SyncedShape],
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
  /** It is false in a model that breaks an assumption of the second guarantee. */
  readonly owesChanges: boolean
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
  /** Within a step: a `Claimed` whose offer follows. */
  readonly heldClaim: ControllerMessage | null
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
    heldClaim: null,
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
    heldClaim: state.heldClaim,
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
  if (x.asked(7, config.joinsAtStart)) {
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
  state.welcomed = x.wrote(8, true)
  x.emit(Booted$({ kind: 'Booted', boots }))
}

function onAnnounce(x: RoomPortWork, { word: msg }: Announce): void {
  const { config } = x
  if (x.asked(9, !config.general)) {
    carryOfRoomPort(x, msg)
  }
}

function onMulticast(x: RoomPortWork, { payload }: Multicast): void {
  const { config } = x
  if (!x.asked(10, payload.kind === 'GroupMcast')) return x.refuse(10) // it is no message of a controller
  if (payload.kind === 'GroupMcast') {
    const { body: body2 } = payload
    if (!x.asked(11, config.general)) return x.refuse(11) // it is no message of a controller
    for (const msg of read(body2).items) {
      carryOfRoomPort(x, msg)
    }
  } else {}
}

function onOrdered(x: RoomPortWork, { words, transitional }: Ordered): void {
  const { self, state } = x
  if (!x.asked(12, state.welcomed)) return x.refuse(12) // the input is for an earlier incarnation
  if (x.asked(13, transitional)) {
    x.emit(Transitional$({ kind: 'Transitional', ring: state.current, members: setOf<NodeId>([self]) }))
  }
  for (const said of words.items) {
    x.emit(Announced$({ kind: 'Announced', word: said.word, from: said.from }))
  }
}

function onFormed(x: RoomPortWork, { ring, members, along }: Formed): void {
  const { config, self, state } = x
  if (!x.asked(14, state.welcomed)) return x.refuse(14) // the input is for an earlier incarnation
  x.emit(Transitional$({ kind: 'Transitional', ring: state.current, members: union(along, setOf<NodeId>([self])) }))
  state.current = x.wrote(15, ring)
  state.ringVerdict = x.wrote(16, null)
  x.emit(Regular$({ kind: 'Regular', ring, members }))
  x.send(Ready$({ kind: 'Ready', ring }), config.room)
  if (x.asked(17, ring.seq === 1)) {
    x.emit(ChangesOwed$({ kind: 'ChangesOwed', now: config.owesChanges }))
  }
}

function onSynced(x: RoomPortWork, { members }: Synced): void {
  const { config, state } = x
  if (!x.asked(18, state.welcomed)) return x.refuse(18) // the input is for an earlier incarnation
  const votes = size(members)
  state.complete = x.wrote(19, state.complete || votes >= config.all)
  const enough = state.complete && (votes >= config.quorum || members.items.some(n => n === config.tieBreaker))
  announce(
    x,
    QuorumChanged$({
      kind: 'QuorumChanged',
      quorate: enough !== state.isRevoted,
      members,
      total: votes,
      quorum: config.quorum,
      expected: int(int(2 * config.quorum, '388:19') - 1, '388:19'),
    }),
  )
  x.emit(SyncDone$({ kind: 'SyncDone', ring: state.current }))
}

function onRevote(x: RoomPortWork): void {
  const { state } = x
  state.isRevoted = x.wrote(20, !state.isRevoted)
  const it = state.ringVerdict
  if (it !== null) {
    announce(x, alter(it, { quorate: !it.quorate }))
  } else {}
}

function onQueryTopology(x: RoomPortWork, { node }: QueryTopology): void {
  const { config } = x
  if (x.asked(21, config.general)) {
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
  if (!x.asked(22, size(state.fenceCalls) !== 0)) return x.refuse(22) // no call is in flight
  const node = min(state.fenceCalls, '424:16')
  state.fenceCalls = x.wrote(23, without(state.fenceCalls, setOf<NodeId>([node])))
  x.cancel(tells(node))
  if (x.asked(24, !acts)) {
    x.cancel(switches(node))
  }
  x.emit(FenceAgentResult$({ kind: 'Shot', device: 'switch', node, done: false, inconclusive: false }))
}

function onCallFenceAgent(x: RoomPortWork, { device, node, action }: CallFenceAgent): void {
  const { config, self, state } = x
  if (x.asked(25, device === 'switch' && action !== 'on' && !has(config.unwired, self))) {
    if (x.asked(26, config.general)) {
      state.fenceCalls = x.wrote(27, union(state.fenceCalls, setOf<NodeId>([node])))
    }
    if (x.asked(28, config.lagging)) {
      x.arm(switches(node), 1000)
    } else {
      x.send(Switch$({ kind: 'Switch', node }), config.room)
    }
  } else if (x.asked(29, device === 'switch' && action === 'on' && config.unfences)) {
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
  if (!x.asked(30, state.welcomed)) return x.refuse(30) // the input is for an earlier incarnation
  if (!x.asked(31, has(state.fenceCalls, node) || !config.general)) return x.refuse(31) // the call has failed
  if (x.asked(32, config.slow)) {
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
  if (x.asked(33, state.welcomed)) {
    x.emit(ContactLost$({ kind: 'ContactLost', machines: setOf<NodeId>([self]) }))
  }
  end(x)
}

function onReadyToExit(x: RoomPortWork): void {
  end(x)
}

function carryOfRoomPort(x: RoomPortWork, msg: ControllerMessage): void {
  const { config, state } = x
  const claim = state.heldClaim
  if (claim !== null) {
    x.send(CarryOffer$({ kind: 'CarryOffer', claim, offer: msg }), config.room)
  } else {
    if (x.asked(0, msg.kind !== 'Claimed')) {
      x.send(Carry$({ kind: 'Carry', word: msg }), config.room)
    }
  }
  state.heldClaim = x.wrote(1, msg.kind === 'Claimed' ? msg : null)
}

function announce(x: RoomPortWork, now: QuorumChanged): void {
  const { config, state } = x
  if (x.asked(2, config.general)) {
    state.ringVerdict = x.wrote(3, now)
  }
  if (x.asked(4, now.quorate && state.isRevoted)) {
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
        : Math.max(config.all, int(int(2 * config.quorum, '407:76') - 1, '407:76')),
      fewest: config.tieBreaker === null ? config.quorum : 1,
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
  state.fenceCalls = x.wrote(5, without(state.fenceCalls, setOf<NodeId>([node])))
  x.emit(FenceAgentResult$({ kind: 'Shot', device: 'switch', node, done: true, inconclusive: false }))
}

function end(x: RoomPortWork): void {
  const { state } = x
  if (!x.asked(6, state.welcomed)) return // the input is for an earlier incarnation
  x.emit(DaemonExited$({ kind: 'Dark' }))
}

const settingsOfRoomPort: Settings<RoomPortConfig> = {
  fields: [
    { name: 'room', shape: { kind: 'node' }, optional: false },
    { name: 'quorum', shape: { kind: 'int' }, optional: false },
    { name: 'all', shape: { kind: 'int' }, optional: true },
    { name: 'nodes', shape: { kind: 'int' }, optional: true },
    { name: 'owesChanges', shape: { kind: 'bool' }, optional: true },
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
    owesChanges: () => true,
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
  /* 0 */ { kind: 'if', file, line: 358, column: 15, text: 'not msg is Claimed(_, _)' },
  /* 1 */ { kind: 'assign', file, line: 361, column: 5, text: 'heldClaim := if msg is Claimed(_, _) then Some(msg) else None', field: 'heldClaim' },
  /* 2 */ { kind: 'if', file, line: 398, column: 8, text: 'config.general' },
  /* 3 */ { kind: 'assign', file, line: 398, column: 25, text: 'ringVerdict := Some(now)', field: 'ringVerdict' },
  /* 4 */ { kind: 'if', file, line: 399, column: 8, text: 'now.quorate and isRevoted' },
  /* 5 */ { kind: 'assign', file, line: 452, column: 5, text: 'fenceCalls := fenceCalls - { node }', field: 'fenceCalls' },
  /* 6 */ { kind: 'when', file, line: 463, column: 10, text: 'welcomed', reason: 'the input is for an earlier incarnation' },
  /* 7 */ { kind: 'if', file, line: 340, column: 8, text: 'config.joinsAtStart' },
  /* 8 */ { kind: 'assign', file, line: 345, column: 5, text: 'welcomed := true', field: 'welcomed' },
  /* 9 */ { kind: 'if', file, line: 349, column: 8, text: 'not config.general' },
  /* 10 */ { kind: 'when', file, line: 352, column: 10, text: 'payload is GroupMcast(_, _, body, _) and config.general', reason: 'it is no message of a controller' },
  /* 11 */ { kind: 'when', file, line: 352, column: 51, text: 'config.general', reason: 'it is no message of a controller' },
  /* 12 */ { kind: 'when', file, line: 364, column: 10, text: 'welcomed', reason: 'the input is for an earlier incarnation' },
  /* 13 */ { kind: 'if', file, line: 365, column: 8, text: 'transitional' },
  /* 14 */ { kind: 'when', file, line: 369, column: 10, text: 'welcomed', reason: 'the input is for an earlier incarnation' },
  /* 15 */ { kind: 'assign', file, line: 371, column: 5, text: 'current := ring', field: 'current' },
  /* 16 */ { kind: 'assign', file, line: 372, column: 5, text: 'ringVerdict := None', field: 'ringVerdict' },
  /* 17 */ { kind: 'if', file, line: 375, column: 8, text: 'ring.seq == 1' },
  /* 18 */ { kind: 'when', file, line: 378, column: 10, text: 'welcomed', reason: 'the input is for an earlier incarnation' },
  /* 19 */ { kind: 'assign', file, line: 380, column: 5, text: 'complete := complete or votes >= config.all', field: 'complete' },
  /* 20 */ { kind: 'assign', file, line: 394, column: 5, text: 'isRevoted := not isRevoted', field: 'isRevoted' },
  /* 21 */ { kind: 'if', file, line: 415, column: 8, text: 'config.general' },
  /* 22 */ { kind: 'when', file, line: 423, column: 10, text: 'fenceCalls != {}', reason: 'no call is in flight' },
  /* 23 */ { kind: 'assign', file, line: 425, column: 5, text: 'fenceCalls := fenceCalls - { node }', field: 'fenceCalls' },
  /* 24 */ { kind: 'if', file, line: 427, column: 8, text: 'not acts' },
  /* 25 */ { kind: 'if', file, line: 431, column: 8, text: 'device == "switch" and action != "on" and self not in config.unwired' },
  /* 26 */ { kind: 'if', file, line: 432, column: 10, text: 'config.general' },
  /* 27 */ { kind: 'assign', file, line: 432, column: 27, text: 'fenceCalls := fenceCalls + { node }', field: 'fenceCalls' },
  /* 28 */ { kind: 'if', file, line: 433, column: 10, text: 'config.lagging' },
  /* 29 */ { kind: 'if', file, line: 434, column: 15, text: 'device == "switch" and action == "on" and config.unfences' },
  /* 30 */ { kind: 'when', file, line: 446, column: 10, text: 'welcomed', reason: 'the input is for an earlier incarnation' },
  /* 31 */ { kind: 'when', file, line: 447, column: 10, text: 'node in fenceCalls or not config.general', reason: 'the call has failed' },
  /* 32 */ { kind: 'if', file, line: 448, column: 8, text: 'config.slow' },
  /* 33 */ { kind: 'if', file, line: 458, column: 8, text: 'welcomed' },
]

const rulesOfRoomPort: Rules<RoomPortConfig, RoomPortState> = {
  state: [
    { name: 'welcomed', shape: { kind: 'bool' }, durable: false },
    { name: 'complete', shape: { kind: 'bool' }, durable: false },
    { name: 'current', shape: RingShape, durable: false },
    { name: 'ringVerdict', shape: { kind: 'option', of: QuorumChangedShape }, durable: false },
    { name: 'isRevoted', shape: { kind: 'bool' }, durable: false },
    { name: 'fenceCalls', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'heldClaim', shape: { kind: 'option', of: ControllerMessageShape }, durable: false },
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
  messages: Welcome
    | Ordered
    | Formed
    | Synced
    | Switched
    | KillDaemon
    | CarryOffer
    | Carry
    | Here
    | Renew
    | Ready
    | Switch,
}> = {
  kind: 'machine',
  name: 'RoomPort',
  module: 'cluster/models/abstract-ring',
  hash: $hashes['cluster/models/abstract-ring.RoomPort'],
  imports: '6f922ecdbb0a10cf',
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
  sends: [CarryOfferShape, CarryShape, HereShape, RenewShape, ReadyShape, SwitchShape],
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
