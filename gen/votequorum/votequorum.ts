// Written by `npm run gen` from spec/votequorum/votequorum.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../src/core/machine.ts'
import {
  alter,
  before,
  dropKeys,
  emptyMap,
  emptySet,
  first,
  get,
  given,
  has,
  keysOf,
  mapValues,
  merge,
  pairs,
  put,
  size,
  subset,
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
import { List, type SortedMap, type SortedSet, maker, mapOf, same, setOf } from '../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../src/core/work.ts'
import { $hashes } from '../hashes.ts'
import {
  type Activate,
  ActivateShape,
  type Hold,
  HoldShape,
  type Release,
  ReleaseShape,
  type SyncTurn,
  SyncTurnShape,
  type Turn,
  TurnShape,
} from '../totem/sync.ts'
import {
  type Change,
  type Deliver,
  DeliverShape,
  type Flag,
  type Leave,
  LeaveShape,
  type Multicast,
  MulticastShape,
  type Payload,
  type Regular,
  RegularShape,
  type Ring,
  RingShape,
} from '../totem/types.ts'
import {
  type Answer,
  type Answered,
  AnsweredShape,
  type CancelWaitForAll,
  CancelWaitForAllShape,
  type Device,
  DeviceShape,
  type ExpectedVotesChanged,
  ExpectedVotesChangedShape,
  type GetInfo,
  GetInfoShape,
  type GetQuorum,
  GetQuorumShape,
  type Info,
  InfoShape,
  type NoInfo,
  NoInfoShape,
  type NodeListChanged,
  NodeListChangedShape,
  type NodeRecord,
  NodeRecordShape,
  type NodeState,
  type PollDevice,
  PollDeviceShape,
  type Promises,
  PromisesShape,
  type QuorumChanged,
  QuorumChangedShape,
  type QuorumReported,
  QuorumReportedShape,
  type RegisterDevice,
  RegisterDeviceShape,
  type Reload,
  ReloadShape,
  type RenameDevice,
  RenameDeviceShape,
  type RingQuorum,
  RingQuorumShape,
  type SetDeviceVotes,
  SetDeviceVotesShape,
  type SetExpectedVotes,
  SetExpectedVotesShape,
  type SetMasterWins,
  SetMasterWinsShape,
  type SetNodeVotes,
  SetNodeVotesShape,
  SettingsShape,
  type Settings_,
  type ShutDown,
  ShutDownShape,
  type Speaking,
  SpeakingShape,
  type Tally,
  type TieBreaker,
  TieBreakerShape,
  type UnregisterDevice,
  UnregisterDeviceShape,
  type VoteCount,
  VoteCountShape,
  type VotesCounted,
  VotesCountedShape,
  type VotesReported,
  VotesReportedShape,
  deviceFits,
  deviceFlags,
  expectedOf,
  fewestVotes,
  listedVotes,
  membersOf,
  nodelistVotes,
  votesOf,
  votesOfDevice,
} from '../votequorum/messages.ts'

/**
 * The quorum provider of corosync 3.1 (votequorum(5)). Each node counts the votes of its ring (one corosync membership) and decides
 * whether its partition is quorate.
 *
 * Messages. Members multicast four payloads in the ring's total order: `NodeInfo` (the votes, expected votes and flags of a node, or
 * the votes of the quorum device), `Reconfigure` (a change at run time), `DeviceRegistration` and `DeviceRename`. The result is the
 * signal `QuorumChanged`. The signals are declared in `votequorum/messages`.
 *
 * A normal run:
 *
 * 1. A ring is installed (`Regular`). The node stops counting the members that left, and clients still see the previous ring.
 * 2. Each member multicasts its `NodeInfo`. `receiveNodeInfo` records it, and `recount` computes the votes needed for quorum.
 * 3. `updateQuorum` compares them with the votes present, and applies wait_for_all, auto_tie_breaker and master_wins.
 * 4. When the synchronisation ends, `activate` emits `QuorumChanged`. A live quorum device must first poll or time out.
 *
 * Invariants of a plain majority. `votequorum/models/invariants` has the full list, and `votequorum/models/configurations` has the
 * counterexamples for options that break them.
 *
 * - At most one partition is quorate: `oneQuorate`, in `Majority3` and `Majority5`, and with a quorum device in `Device4`.
 * - The members of a partition agree on quorum: `agreed`, in the same models.
 * - Consecutive quorate memberships share a node: `continuous`, in `Kept` and `Primary3`.
 * - No ring is reported with the quorum of its predecessor: `decidedOnItsRing`, in `Kept` and `Device2`.
 *
 * Parts: `votequorum/reconfiguration` (changes at run time), `votequorum/device` (the quorum device), `votequorum/status` (queries).
 *
 * Where corosync differs from its manual, the setting `promises` selects the behaviour. Both choices differ from corosync in three
 * ways: node ids are ordered as positive numbers, a node without a quorum device sends no `NodeInfo` for one, and a device's extra
 * information is not carried.
 */

const file = 'spec/votequorum/votequorum.mu'
const { delay, div, int, max, maxOf, min, mod, valueAt } = partialOps(file)

const shrink$ = maker<Named>('kind')
const poll$ = maker<Named>('kind')
const Ring$ = maker<Ring>('rep', 'seq')
const RingQuorum$ = maker<RingQuorum>('ring', 'members', 'quorate')
const Answered$ = maker<Answered>('kind', 'request', 'answer')
const ExpectedVotes$ = maker<Change>('kind', 'votes')
const Reconfigure$ = maker<Payload>('kind', 'about', 'change')
const Multicast$ = maker<Multicast>('kind', 'payload')
const NodeVotes$ = maker<Change>('kind', 'votes')
const WaitForAllCancelled$ = maker<Change>('kind')
const Leave$ = maker<Leave>('kind')
const DeviceRegistration$ = maker<Payload>('kind', 'name', 'registers')
const DeviceRename$ = maker<Payload>('kind', 'old', 'new')
const VotesReported$ = maker<VotesReported>('kind', 'votes', 'nodes', 'undecided')
const NoInfo$ = maker<NoInfo>('kind', 'node')
const ExpectedVotesChanged$ = maker<ExpectedVotesChanged>('kind', 'expected')
const VotesCounted$ = maker<VotesCounted>('kind', 'tally')
const QuorumChanged$ = maker<QuorumChanged>('kind', 'quorate', 'members', 'total', 'quorum', 'expected')
const QuorumReported$ = maker<QuorumReported>('kind', 'verdict')
const NodeListChanged$ = maker<NodeListChanged>('kind', 'ring', 'members')
const NodeInfo$ = maker<Payload>('kind', 'about', 'votes', 'expected', 'flags')
const NodeRecord$ = maker<NodeRecord>('votes', 'expected', 'flags', 'member')
const Hold$ = maker<Hold>('kind', 'service')
const Release$ = maker<Release>('kind', 'service')
const Info$ = maker<Info>(
  'kind',
  'node',
  'state',
  'votes',
  'expected',
  'highestExpected',
  'total',
  'quorum',
  'quorate',
  'twoNode',
  'waitForAll',
  'lastManStanding',
  'autoTieBreaker',
  'allowDownscale',
  'flags',
  'deviceName',
  'deviceVotes',
)
const Settings$ = maker<Settings_>('votes', 'expectedVotes', 'twoNode', 'device')
const Off$ = maker<TieBreaker>('kind')
const Tally$ = maker<Tally>('votes', 'total', 'quorum', 'expected', 'tieBreaker', 'listed', 'fewest')
const VoteCount$ = maker<VoteCount>('total', 'quorum', 'expected', 'highestExpected')

const Flag$DeviceAlive$DeviceCastsVote = setOf<Flag>(['DeviceAlive', 'DeviceCastsVote'])
const Flag$First$WaitingForAll = setOf<Flag>(['First', 'WaitingForAll'])
const Flag$First = setOf<Flag>(['First'])

export interface VotequorumConfig {
  /** quorum_votes of each node of the nodelist. */
  readonly votes: SortedMap<NodeId, number>
  /** quorum.votes: the votes of this node if it is not in the nodelist. */
  readonly ownVotes: number
  /** quorum.expected_votes. It defaults to the sum of the nodelist's votes. */
  readonly expectedVotes: number | null
  readonly twoNode: boolean
  /** quorum.wait_for_all. It defaults to the value of two_node. */
  readonly waitForAll: boolean | null
  readonly tieBreaker: TieBreaker
  readonly lastManStanding: boolean
  /** quorum.last_man_standing_window. */
  readonly window: number
  readonly allowDownscale: boolean
  readonly expectedVotesTracking: boolean
  readonly device: Device | null
  readonly promises: Promises
  /**
   * Selects when the node sends its `NodeInfo` on a new ring. With `Synchronised` it waits for the turn of votequorum, service 5.
   */
  readonly speaking: Speaking
  /** For models: assumes that a registered device always polls in time. */
  readonly steadyDevice: boolean
}

export interface VotequorumState {
  /** expected_votes_tracking: the most votes that were ever expected. */
  readonly barrier: number
  readonly settings: Settings_
  readonly ring: Ring
  readonly known: SortedMap<NodeId, NodeRecord>
  /** The last records of nodes that have left. Queries and votequorum_setvotes(3) use them. */
  readonly departed: SortedMap<NodeId, NodeRecord>
  /** The members of the ring, and those of the one before. */
  readonly current: SortedSet<NodeId>
  readonly previous: SortedSet<NodeId>
  readonly quorum: number
  readonly quorate: boolean
  /** wait_for_all withholds quorum until all expected votes are present. */
  readonly waiting: boolean
  /** With a tie-breaker, the lowest and the highest member when the votes last reached quorum. */
  readonly lowest: NodeId | null
  readonly highest: NodeId | null
  /** Whether last_man_standing is in effect. A node with more than one vote disables it. */
  /** lastManActive */ readonly standing: boolean
  /** The expected votes as last configured. allow_downscale does not go below them. */
  readonly floor: number
  /**
   * True between the installation of a ring and its activation. Without `Sync`, `heard` holds the members whose `NodeInfo` has arrived.
   */
  readonly syncing: boolean
  readonly heard: SortedSet<NodeId>
  /**
   * While `syncing`, the final state of the last active ring. `concluded` is only copied and emitted, never passed through a
   * function. That keeps it and `ring` outside the cone of influence, so the model checker can drop both from its states.
   */
  readonly concluded: RingQuorum
  readonly concludedVotes: VoteCount | null
  /**
   * The state of the quorum device. `registering` is the name of a pending registration. A conflicting reload clears `operable`.
   */
  readonly deviceVotes: number
  readonly deviceName: string | null
  readonly registering: string | null
  readonly masterWins: boolean
  readonly operable: boolean
  /** The ring of the device's last poll. `awaited` is true while the current ring waits for a poll. */
  readonly polledOn: Ring | null
  readonly awaited: boolean
  readonly armed: SortedSet<Named>
}

type VotequorumGiven = Given<VotequorumConfig>
type VotequorumReading = Reading<VotequorumConfig, VotequorumState>
type VotequorumWork = Work<VotequorumConfig, VotequorumState>

const shrink: Named = shrink$({ kind: 'shrink' })

const poll: Named = poll$({ kind: 'poll' })

/** The state before `start`. */
function fresh(x: VotequorumGiven): VotequorumState {
  const { config, self } = x
  return {
    barrier: 0,
    settings: givenOfVotequorum(x),
    ring: Ring$({ rep: self, seq: 0 }),
    known: mapOf<NodeId, NodeRecord>([[self, newcomer(x)]]),
    departed: emptyMap<NodeId, NodeRecord>(),
    current: emptySet<NodeId>(),
    previous: emptySet<NodeId>(),
    quorum: 0,
    quorate: false,
    waiting: waitsWith(x, config.twoNode),
    lowest: null,
    highest: null,
    standing: config.lastManStanding,
    floor: expectedOf(givenOfVotequorum(x)),
    syncing: false,
    heard: emptySet<NodeId>(),
    concluded: RingQuorum$({ ring: Ring$({ rep: self, seq: 0 }), members: emptySet<NodeId>(), quorate: false }),
    concludedVotes: null,
    deviceVotes: votesOfDevice(givenOfVotequorum(x)) ?? 0,
    deviceName: null,
    registering: null,
    masterWins: false,
    operable: true,
    polledOn: null,
    awaited: false,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: VotequorumState): Open<VotequorumState> {
  return {
    barrier: state.barrier,
    settings: state.settings,
    ring: state.ring,
    known: state.known,
    departed: state.departed,
    current: state.current,
    previous: state.previous,
    quorum: state.quorum,
    quorate: state.quorate,
    waiting: state.waiting,
    lowest: state.lowest,
    highest: state.highest,
    standing: state.standing,
    floor: state.floor,
    syncing: state.syncing,
    heard: state.heard,
    concluded: state.concluded,
    concludedVotes: state.concludedVotes,
    deviceVotes: state.deviceVotes,
    deviceName: state.deviceName,
    registering: state.registering,
    masterWins: state.masterWins,
    operable: state.operable,
    polledOn: state.polledOn,
    awaited: state.awaited,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<VotequorumWork> {
  return match<string, Reaction<VotequorumWork>>(name)
    .with('start', () => x => onStart(x))
    .with('Regular', () => (x, { body }) => onRegular(x, body as Regular))
    .with('Speak', () => x => onSyncTurn(x))
    .with('Turn', () => (x, { body }) => onTurn(x, body as Turn))
    .with('Activate', () => (x, { body }) => onActivate(x, body as Activate))
    .with('Deliver', () => onlyFor(
      'payload',
      ['NodeInfo', 'Reconfigure', 'DeviceRegistration', 'DeviceRename'],
      'of another service',
      (x, { body }) => onDeliver(x, body as Deliver),
    ))
    .with('SetExpectedVotes', () => (x, { body }) => onSetExpectedVotes(x, body as SetExpectedVotes))
    .with('SetNodeVotes', () => (x, { body }) => onSetNodeVotes(x, body as SetNodeVotes))
    .with('SetDeviceVotes', () => (x, { body }) => onSetDeviceVotes(x, body as SetDeviceVotes))
    .with('CancelWaitForAll', () => x => onCancelWaitForAll(x))
    .with('Reload', () => (x, { body }) => onReload(x, body as Reload))
    .with('ShutDown', () => x => onShutDown(x))
    .with('shrink', () => x => onShrink(x))
    .with('RegisterDevice', () => (x, { body }) => onRegisterDevice(x, body as RegisterDevice))
    .with('UnregisterDevice', () => (x, { body }) => onUnregisterDevice(x, body as UnregisterDevice))
    .with('RenameDevice', () => (x, { body }) => onRenameDevice(x, body as RenameDevice))
    .with('PollDevice', () => (x, { body }) => onPollDevice(x, body as PollDevice))
    .with('SetMasterWins', () => (x, { body }) => onSetMasterWins(x, body as SetMasterWins))
    .with('poll', () => x => onPoll(x))
    .with('GetQuorum', () => x => onGetQuorum(x))
    .with('GetInfo', () => (x, { body }) => onGetInfo(x, body as GetInfo))
    .otherwise(() => ignoring('not handled here'))
}

function onStart(x: VotequorumWork): void {
  const { config, self, state } = x
  if (x.asked(67, config.promises === 'Corosync31')) {
    state.barrier = x.wrote(68, 0)
  }
  state.known = x.wrote(
    69,
    put(
      state.known,
      self,
      alter(valueAt(state.known, self, '304:5'), { expected: trackedExpected(x, givenOfVotequorum(x)) }),
    ),
  )
  state.floor = x.wrote(70, mine(x).expected)
  recount(x, false, false)
}

/** A ring is installed. The nodes that left no longer count, and the members exchange `NodeInfo`. */
function onRegular(x: VotequorumWork, { ring: installed, members: view }: Regular): void {
  const { config, state } = x
  if (x.asked(71, !state.syncing)) {
    saveLastQuorum(x)
  }
  state.syncing = x.wrote(72, true)
  state.heard = x.wrote(73, emptySet<NodeId>())
  const gone = without(state.current, view)
  state.departed = x.wrote(
    74,
    merge(
      state.departed,
      mapOf<NodeId, NodeRecord>(
        pairs(state.known).filter(([n, s]) => has(gone, n) && !has(s.flags, 'Leaving')).map(
          ([n, s]) => [n, alter(s, { member: false })] as const
        ),
      ),
    ),
  )
  state.known = x.wrote(
    75,
    mapOf<NodeId, NodeRecord>(
      pairs(state.known).filter(([n2, s2]) => !has(gone, n2) || has(s2.flags, 'Leaving')).map(
        ([n2, s2]) => [n2, has(gone, n2) ? alter(s2, { member: false }) : s2] as const
      ),
    ),
  )
  if (x.asked(76, size(view) > 1)) {
    setFlag(x, 'First', false)
  }
  const lostMembers = size(view) >= state.quorum && size(gone) !== 0
  const breaksTies = config.tieBreaker.kind !== 'Off' && tieBreaker(x).kind !== 'Off'
  const holdsTieBreaker = breaksTies && size(view) <= state.quorum && isMember(x, state.lowest)
  if (x.asked(77, state.standing && (lostMembers || holdsTieBreaker))) {
    x.arm(shrink, config.window)
  }
  state.previous = x.wrote(78, state.current)
  state.current = x.wrote(79, view)
  state.ring = x.wrote(80, installed)
  state.awaited = x.wrote(81, false)
  report(x)
  if (x.asked(82, registered(x) && has(mine(x).flags, 'DeviceAlive'))) {
    awaitDevice(x)
  }
  if (x.asked(83, config.speaking === 'AtOnce')) {
    sendSyncMessages(x)
  }
}

function onSyncTurn(x: VotequorumWork): void {
  const { config } = x
  if (!x.asked(84, config.speaking === 'InTurn')) return x.refuse(84) // this node does not wait for Speak
  sendSyncMessages(x)
}

function onTurn(x: VotequorumWork, { service }: Turn): void {
  if (!x.asked(85, synchronised(x) && service === 5)) return x.refuse(85) // another service has its turn
  sendSyncMessages(x)
}

function onActivate(x: VotequorumWork, { service }: Activate): void {
  if (!x.asked(86, synchronised(x) && service === 5)) return x.refuse(86) // another service had its turn
  activate(x)
}

function onDeliver(x: VotequorumWork, { payload, from: peer }: Deliver): void {
  const { state } = x
  if (payload.kind === 'NodeInfo') {
    const { about, votes, expected, flags } = payload
    if (about === null) {
      receiveDeviceInfo(x, peer, votes)
    } else {
      if (!x.asked(87, about === peer)) return x.refuse(87) // the message describes another node than its sender
      receiveNodeInfo(x, peer, votes, expected, flags)
      if (x.asked(88, !synchronised(x))) {
        state.heard = x.wrote(89, union(state.heard, setOf<NodeId>([peer])))
      }
      activateWhenComplete(x)
    }
  } else if (payload.kind === 'Reconfigure') {
    const { about: about2, change } = payload
    reconfigure(x, about2, change)
  } else if (payload.kind === 'DeviceRegistration') {
    const { name: name2, registers } = payload
    if (x.asked(90, registers)) {
      receiveRegistration(x, peer, name2)
    } else {
      forgetName(x)
    }
  } else if (payload.kind === 'DeviceRename') {
    const { old, new: new2 } = payload
    if (x.asked(91, state.deviceName === old && new2 !== '')) {
      state.deviceName = x.wrote(92, new2)
    }
  } else {
    x.ignore('of another service')
  }
}

/**
 * The expected votes may not be below the votes present, nor so high that a quorate cluster would lose quorum.
 * (spec/votequorum/reconfiguration.mu)
 */
function onSetExpectedVotes(x: VotequorumWork, { expected }: SetExpectedVotes): void {
  const { self, state } = x
  const fits = expected > 0 && expected >= total(x) && (!state.quorate || majority(x, expected, true) <= total(x))
  x.emit(Answered$({ kind: 'Answered', request: 'SetExpected', answer: fits ? 'Ok' : 'InvalidParameter' }))
  if (!x.asked(93, fits)) return x.refuse(93) // too few, or too many for a quorate cluster
  setExpected(x, expected)
  x.emit(Multicast$({
    kind: 'Multicast',
    payload: Reconfigure$({
      kind: 'Reconfigure',
      about: self,
      change: ExpectedVotes$({ kind: 'ExpectedVotes', votes: expected }),
    }),
  }))
}

/** The request is refused if the new votes would put quorum out of reach. (spec/votequorum/reconfiguration.mu) */
function onSetNodeVotes(x: VotequorumWork, { node, votes }: SetNodeVotes): void {
  const { state } = x
  if (x.asked(94, !isKnown(x, node))) {
    x.emit(Answered$({ kind: 'Answered', request: 'SetVotes', answer: 'NameNotFound' }))
  }
  if (!x.asked(95, isKnown(x, node))) return x.refuse(95) // no such node was ever a member
  const before2 = (get(state.known, node) ??
    valueAt(state.departed, node, 'spec/votequorum/reconfiguration.mu:52:39')).votes
  setVotes(x, node, votes)
  const fits = keepsQuorumInReach(x, votes)
  x.emit(Answered$({ kind: 'Answered', request: 'SetVotes', answer: fits ? 'Ok' : 'InvalidParameter' }))
  if (x.asked(96, !fits)) {
    setVotes(x, node, before2)
  }
  if (!x.asked(97, fits)) return x.refuse(97) // the votes would put quorum out of reach
  x.emit(Multicast$({
    kind: 'Multicast',
    payload: Reconfigure$({ kind: 'Reconfigure', about: node, change: NodeVotes$({ kind: 'NodeVotes', votes }) }),
  }))
}

/** spec/votequorum/reconfiguration.mu */
function onSetDeviceVotes(x: VotequorumWork, { votes }: SetDeviceVotes): void {
  const { state } = x
  const before2 = state.deviceVotes
  state.deviceVotes = x.wrote(98, votes)
  const fits = keepsQuorumInReach(x, votes)
  x.emit(Answered$({ kind: 'Answered', request: 'SetVotes', answer: fits ? 'Ok' : 'InvalidParameter' }))
  if (x.asked(99, !fits)) {
    state.deviceVotes = x.wrote(100, before2)
  }
  if (!x.asked(101, fits)) return x.refuse(101) // the votes would put quorum out of reach
  x.emit(Multicast$({
    kind: 'Multicast',
    payload: Reconfigure$({ kind: 'Reconfigure', about: null, change: NodeVotes$({ kind: 'NodeVotes', votes }) }),
  }))
}

/** spec/votequorum/reconfiguration.mu */
function onCancelWaitForAll(x: VotequorumWork): void {
  const { config, self } = x
  if (x.asked(102, config.promises === 'Corosync31')) {
    applySettings(x)
  }
  x.emit(Multicast$({
    kind: 'Multicast',
    payload: Reconfigure$({
      kind: 'Reconfigure',
      about: self,
      change: WaitForAllCancelled$({ kind: 'WaitForAllCancelled' }),
    }),
  }))
}

/**
 * A reload may change votes, quorum_votes, expected_votes, two_node and the quorum device (votequorum(5)).
 * (spec/votequorum/reconfiguration.mu)
 */
function onReload(x: VotequorumWork, { settings: new2, succeeded }: Reload): void {
  const { config, state } = x
  const usable = succeeded &&
    (new2.expectedVotes !== null || size(new2.votes) !== 0) &&
    (!state.standing || canBreakTies(x, new2.votes, new2.twoNode))
  x.emit(Answered$({ kind: 'Answered', request: 'ReadConfig', answer: usable ? 'Ok' : 'InvalidParameter' }))
  if (x.asked(103, succeeded && !usable)) {
    sendNodeInfo(x)
    sendDeviceInfo(x)
  }
  if (!x.asked(104, usable)) return x.refuse(104) // the previous configuration stays in effect
  const pairs2 = new2.twoNode && !(new2.device !== null && registered(x))
  state.settings = x.wrote(105, alter(new2, { twoNode: pairs2 }))
  state.operable = x.wrote(
    106,
    new2.device === null ||
      !(pairs2 || state.standing || config.allowDownscale) && tieBreaker(x).kind === 'Off' && deviceFits(new2),
  )
  applySettings(x)
}

/**
 * Only allow_downscale distinguishes a node that leaves cleanly from one that is lost.
 * (spec/votequorum/reconfiguration.mu)
 */
function onShutDown(x: VotequorumWork): void {
  const { config } = x
  if (x.asked(107, config.allowDownscale)) {
    setFlag(x, 'Leaving', true)
    sendNodeInfo(x)
  } else {
    x.emit(Leave$({ kind: 'Leave' }))
  }
}

/** last_man_standing_window has expired. The expected votes fall to the number of members. */
function onShrink(x: VotequorumWork): void {
  const { state } = x
  if (!x.asked(108, state.quorate)) return x.refuse(108) // only a quorate partition lowers its expectations
  recount(x, true, true)
}

/** All nodes share one device name: the first that is registered. (spec/votequorum/device.mu) */
function onRegisterDevice(x: VotequorumWork, { name: name2 }: RegisterDevice): void {
  const { state } = x
  const answer: Answer = (!state.operable
    ? 'Access'
    : name2 === ''
        ? 'InvalidParameter'
        : registered(x)
            ? state.deviceName === name2 ? 'Ok' : 'Exists'
            : state.registering !== null ? 'TryAgain' : 'Ok') as Answer
  if (x.asked(109, answer === 'Ok' && !registered(x))) {
    state.registering = x.wrote(110, name2)
    x.emit(Multicast$({
      kind: 'Multicast',
      payload: DeviceRegistration$({ kind: 'DeviceRegistration', name: name2, registers: true }),
    }))
  } else {
    x.emit(Answered$({ kind: 'Answered', request: 'Register', answer }))
  }
}

/** spec/votequorum/device.mu */
function onUnregisterDevice(x: VotequorumWork, { name: name2 }: UnregisterDevice): void {
  const { self, state } = x
  const answer: Answer = (!registered(x)
    ? 'NotExist'
    : state.deviceName !== name2 ? 'InvalidParameter' : 'Ok') as Answer
  x.emit(Answered$({ kind: 'Answered', request: 'Unregister', answer }))
  if (!x.asked(111, answer === 'Ok')) return x.refuse(111) // there is no such device
  x.cancel(poll)
  state.known = x.wrote(
    112,
    put(
      state.known,
      self,
      alter(valueAt(state.known, self, 'spec/votequorum/device.mu:72:5'), {
        flags: without(mine(x).flags, deviceFlags),
      }),
    ),
  )
  sendNodeInfo(x)
  x.emit(Multicast$({
    kind: 'Multicast',
    payload: DeviceRegistration$({ kind: 'DeviceRegistration', name: name2, registers: false }),
  }))
  endDeviceWait(x)
}

/** spec/votequorum/device.mu */
function onRenameDevice(x: VotequorumWork, { old, new: new2 }: RenameDevice): void {
  const { state } = x
  const answer: Answer = (!registered(x)
    ? 'NotExist'
    : state.deviceName !== old || new2 === '' ? 'InvalidParameter' : 'Ok') as Answer
  x.emit(Answered$({ kind: 'Answered', request: 'Rename', answer }))
  if (!x.asked(113, answer === 'Ok')) return x.refuse(113) // there is no such device
  x.emit(Multicast$({ kind: 'Multicast', payload: DeviceRename$({ kind: 'DeviceRename', old, new: new2 }) }))
}

/**
 * A poll counts only if it names the current ring, which shows that the device has seen this membership.
 * (spec/votequorum/device.mu)
 */
function onPollDevice(x: VotequorumWork, { name: name2, castsVote, ring: theirs }: PollDevice): void {
  const { state } = x
  const answer: Answer = (state.operable && registered(x) && !same(theirs, state.ring)
    ? 'WrongRing'
    : refusal(x, name2)) as Answer
  x.emit(Answered$({ kind: 'Answered', request: 'Poll', answer }))
  if (!x.asked(114, answer === 'Ok')) return x.refuse(114) // the poll is refused
  state.polledOn = x.wrote(115, theirs)
  const old = mine(x).flags
  setFlag(x, 'DeviceAlive', true)
  setFlag(x, 'DeviceCastsVote', castsVote)
  if (x.asked(116, !same(mine(x).flags, old))) {
    sendNodeInfo(x)
  }
  expectPoll(x, given(state.settings.device, it => it === null ? 10000 : it.timeout))
  endDeviceWait(x)
}

/** spec/votequorum/device.mu */
function onSetMasterWins(x: VotequorumWork, { name: name2, allowed }: SetMasterWins): void {
  const { state } = x
  const answer = refusal(x, name2)
  x.emit(Answered$({ kind: 'Answered', request: 'AllowMasterWins', answer }))
  if (!x.asked(117, answer === 'Ok')) return x.refuse(117) // there is no such device
  const old = mine(x).flags
  setFlag(x, 'DeviceMasterWins', allowed)
  if (x.asked(118, !same(mine(x).flags, old))) {
    sendNodeInfo(x)
  }
  state.masterWins = x.wrote(119, allowed)
}

/** The device did not poll in time, so its vote no longer counts. (spec/votequorum/device.mu) */
function onPoll(x: VotequorumWork): void {
  const { self, state } = x
  if (!x.asked(120, has(mine(x).flags, 'DeviceAlive'))) return x.refuse(120) // the device is not alive
  state.known = x.wrote(
    121,
    put(
      state.known,
      self,
      alter(valueAt(state.known, self, 'spec/votequorum/device.mu:126:5'), {
        flags: without(mine(x).flags, Flag$DeviceAlive$DeviceCastsVote),
      }),
    ),
  )
  sendNodeInfo(x)
  endDeviceWait(x)
}

/**
 * During a synchronisation, the votes are those of the last activated ring (`concludedVotes`), and `undecided` is the new ring.
 * (spec/votequorum/status.mu)
 */
function onGetQuorum(x: VotequorumWork): void {
  const { state } = x
  report(x)
  x.emit(VotesReported$({
    kind: 'VotesReported',
    votes: state.concludedVotes ?? voteCount(x),
    nodes: mapValues(merge(state.departed, state.known), (s, n) => stateOf(x, n, s)),
    undecided: state.syncing ? RingQuorum$({ ring: state.ring, members: state.current, quorate: false }) : null,
  }))
}

/** spec/votequorum/status.mu */
function onGetInfo(x: VotequorumWork, { about }: GetInfo): void {
  const { self, state } = x
  const node = about ?? self
  if (x.asked(122, isKnown(x, node))) {
    reportInfo(x, node, get(state.known, node) ?? valueAt(state.departed, node, 'spec/votequorum/status.mu:19:44'))
  } else {
    x.emit(NoInfo$({ kind: 'NoInfo', node }))
  }
}

/**
 * Recomputes quorum after a change of votes, members or expected votes. With `byCount`, the expected votes become the number of
 * voters present, as last_man_standing and allow_downscale require.
 */
function recount(x: VotequorumWork, mayShrink: boolean, byCount: boolean): void {
  const { config, self, state } = x
  const all = int(votesOf(state.known) + state.deviceVotes, '217:15')
  if (x.asked(0, all > mine(x).expected)) {
    state.known = x.wrote(1, put(state.known, self, alter(valueAt(state.known, self, '219:7'), { expected: all })))
    x.emit(ExpectedVotesChanged$({ kind: 'ExpectedVotesChanged', expected: all }))
  }
  if (x.asked(2, tracks(x))) {
    state.barrier = x.wrote(3, Math.max(state.barrier, mine(x).expected))
  }
  const count = size(members(x)) + (state.deviceVotes > 0 ? 1 : 0)
  const least2: number = config.allowDownscale ? Math.max(state.floor, count) : count
  state.quorum = x.wrote(4, kept(x, majority(x, byCount && count > 0 ? least2 : highestExpected(x), mayShrink)))
  if (x.asked(5, byCount && count > 0)) {
    setExpected(x, config.promises === 'Corosync31' ? count : least2)
  }
  updateQuorum(x)
}

function setExpected(x: VotequorumWork, votes: number): void {
  const { state } = x
  state.known = x.wrote(6, mapValues(state.known, s => s.member ? alter(s, { expected: votes }) : s))
}

/** Decides whether this node is quorate, and announces a change unless a synchronisation is in progress. */
function updateQuorum(x: VotequorumWork): void {
  const { config, self, state } = x
  if (x.asked(7, waits(x) && state.waiting)) {
    if (!x.asked(8, total(x) === mine(x).expected)) return // waiting for all cluster members
    setWaiting(x, false)
  }
  const enough = state.quorum <= total(x)
  if (x.asked(9, enough && config.tieBreaker.kind !== 'Off')) {
    state.lowest = x.wrote(10, min(union(keysOf(members(x)), setOf<NodeId>([self])), '242:22'))
    state.highest = x.wrote(11, max(union(keysOf(members(x)), setOf<NodeId>([self])), '243:23'))
  }
  const now = enough || tieBroken(x) || masterHere(x)
  const changed = now !== state.quorate
  state.quorate = x.wrote(12, now)
  setFlag(x, 'Quorate', now)
  if (x.asked(13, waits(x))) {
    setWaiting(x, !now)
  }
  if (x.asked(14, changed && !state.syncing)) {
    announce(x)
  } else if (x.asked(15, !state.syncing)) {
    x.emit(VotesCounted$({ kind: 'VotesCounted', tally: tally(x) }))
  }
}

function setWaiting(x: VotequorumWork, still: boolean): void {
  const { state } = x
  state.waiting = x.wrote(16, still)
  setFlag(x, 'WaitingForAll', still)
}

function setFlag(x: VotequorumWork, flag: Flag, on: boolean): void {
  const { self, state } = x
  state.known = x.wrote(
    17,
    put(
      state.known,
      self,
      alter(valueAt(state.known, self, '263:5'), {
        flags: on ? union(mine(x).flags, setOf<Flag>([flag])) : without(mine(x).flags, setOf<Flag>([flag])),
      }),
    ),
  )
}

function announce(x: VotequorumWork): void {
  const { state } = x
  x.emit(VotesCounted$({ kind: 'VotesCounted', tally: tally(x) }))
  x.emit(QuorumChanged$({
    kind: 'QuorumChanged',
    quorate: state.quorate,
    members: state.current,
    total: total(x),
    quorum: state.quorum,
    expected: mine(x).expected,
  }))
  report(x)
}

function report(x: VotequorumWork): void {
  const { state } = x
  const isQuorate = state.quorate && size(state.current) !== 0
  if (x.asked(18, state.syncing)) {
    x.emit(QuorumReported$({ kind: 'QuorumReported', verdict: state.concluded }))
  } else {
    x.emit(QuorumReported$({
      kind: 'QuorumReported',
      verdict: RingQuorum$({ ring: state.ring, members: state.current, quorate: isQuorate }),
    }))
  }
}

function saveLastQuorum(x: VotequorumWork): void {
  const { state } = x
  const isQuorate = state.quorate && size(state.current) !== 0
  state.concluded = x.wrote(19, RingQuorum$({ ring: state.ring, members: state.current, quorate: isQuorate }))
  state.concludedVotes = x.wrote(20, voteCount(x))
}

function sendSyncMessages(x: VotequorumWork): void {
  const { state } = x
  sendNodeInfo(x)
  sendDeviceInfo(x)
  const name2 = state.deviceName
  if (name2 === null) {
    // no device is known by name
  } else {
    x.emit(Multicast$({
      kind: 'Multicast',
      payload: DeviceRegistration$({ kind: 'DeviceRegistration', name: name2, registers: true }),
    }))
  }
  x.emit(NodeListChanged$({ kind: 'NodeListChanged', ring: state.ring, members: state.current }))
}

function sendNodeInfo(x: VotequorumWork): void {
  const { self } = x
  x.emit(Multicast$({
    kind: 'Multicast',
    payload: NodeInfo$({
      kind: 'NodeInfo',
      about: self,
      votes: mine(x).votes,
      expected: mine(x).expected,
      flags: mine(x).flags,
    }),
  }))
}

function sendDeviceInfo(x: VotequorumWork): void {
  const { state } = x
  if (x.asked(21, state.settings.device !== null || state.deviceVotes > 0)) {
    x.emit(Multicast$({
      kind: 'Multicast',
      payload: NodeInfo$({
        kind: 'NodeInfo',
        about: null,
        votes: state.deviceVotes,
        expected: 0,
        flags: emptySet<Flag>(),
      }),
    }))
  }
}

function activate(x: VotequorumWork): void {
  const { self, state } = x
  recount(x, false, false)
  state.syncing = x.wrote(22, false)
  state.concluded = x.wrote(
    23,
    RingQuorum$({ ring: Ring$({ rep: self, seq: 0 }), members: emptySet<NodeId>(), quorate: false }),
  )
  state.concludedVotes = x.wrote(24, null)
  announce(x)
}

/** Without `Sync`, a ring is activated when the `NodeInfo` of every member has been delivered. */
function activateWhenComplete(x: VotequorumWork): void {
  const { state } = x
  if (x.asked(25, state.syncing && !synchronised(x) && !state.awaited && subset(state.current, state.heard))) {
    activate(x)
  }
}

/** Records a member's `NodeInfo`. An inquorate node adopts the expected votes of a quorate one. */
function receiveNodeInfo(
  x: VotequorumWork,
  peer: NodeId,
  votes: number,
  expected: number,
  flags: SortedSet<Flag>,
): void {
  const { self, state } = x
  const old = get(state.known, peer)
  const leaves = has(flags, 'Leaving')
  const adopts = !state.quorate && has(flags, 'Quorate')
  if (x.asked(26, adopts)) {
    state.known = x.wrote(27, put(state.known, self, alter(valueAt(state.known, self, '412:17'), { expected })))
  }
  const theirs: number = has(flags, 'Quorate') || tracks(x) ? expected : mine(x).expected
  state.known = x.wrote(28, put(state.known, peer, NodeRecord$({ votes, expected: theirs, flags, member: !leaves })))
  state.departed = x.wrote(29, dropKeys(state.departed, setOf<NodeId>([peer])))
  if (x.asked(30, votes > 1)) {
    state.standing = x.wrote(31, false)
    x.cancel(shrink)
  }
  if (x.asked(32, peer === self || has(flags, 'First') || !same(old, get(state.known, peer)))) {
    recount(x, adopts || leaves, leaves)
  }
  const peerFlags = valueAt(state.known, peer, '423:21').flags
  if (x.asked(33, waits(x) && has(peerFlags, 'Quorate') && !has(peerFlags, 'WaitingForAll'))) {
    setWaiting(x, false)
  }
  if (x.asked(34, peer === self && leaves)) {
    x.emit(Leave$({ kind: 'Leave' }))
  }
}

/** Records the device's votes. They only rise, unless an inquorate node adopts the value of a quorate one. */
function receiveDeviceInfo(x: VotequorumWork, peer: NodeId, votes: number): void {
  const { state } = x
  if (!x.asked(35, has(keysOf(state.known), peer))) return // the node is unknown
  const adopts = !state.quorate && has(valueAt(state.known, peer, '431:45').flags, 'Quorate')
  const now: number = adopts ? votes : Math.max(state.deviceVotes, votes)
  if (!x.asked(36, now !== state.deviceVotes)) return // nothing new
  state.deviceVotes = x.wrote(37, now)
  recount(x, false, false)
}

/**
 * Applies a delivered `Reconfigure`. Every member does so, including the sender. `about` is the node whose votes change, or `None`
 * for the quorum device. (spec/votequorum/reconfiguration.mu)
 */
function reconfigure(x: VotequorumWork, about: NodeId | null, change: Change): void {
  const { self, state } = x
  if (change.kind === 'ExpectedVotes') {
    const { votes } = change
    if (x.asked(38, votes > 0)) {
      setExpected(x, votes)
    }
    x.emit(ExpectedVotesChanged$({ kind: 'ExpectedVotesChanged', expected: mine(x).expected }))
    state.floor = x.wrote(39, votes)
    if (x.asked(40, tracks(x))) {
      state.known = x.wrote(
        41,
        put(
          state.known,
          self,
          alter(valueAt(state.known, self, 'spec/votequorum/reconfiguration.mu:19:23'), {
            expected: Math.max(mine(x).expected, state.barrier),
          }),
        ),
      )
    }
    recount(x, true, false)
  } else if (change.kind === 'NodeVotes') {
    const { votes: votes2 } = change
    if (about === null) {
      state.deviceVotes = x.wrote(42, votes2)
    } else {
      if (!x.asked(43, isKnown(x, about))) return // the node is unknown
      setVotes(x, about, votes2)
    }
    recount(x, true, false)
  } else {
    setWaiting(x, false)
    recount(x, false, false)
  }
}

/** spec/votequorum/reconfiguration.mu */
function setVotes(x: VotequorumWork, node: NodeId, votes: number): void {
  const { state } = x
  if (x.asked(44, has(keysOf(state.known), node))) {
    state.known = x.wrote(
      45,
      put(state.known, node, alter(valueAt(state.known, node, 'spec/votequorum/reconfiguration.mu:81:30'), { votes })),
    )
  } else {
    state.departed = x.wrote(
      46,
      put(
        state.departed,
        node,
        alter(valueAt(state.departed, node, 'spec/votequorum/reconfiguration.mu:81:66'), { votes }),
      ),
    )
  }
}

/**
 * Applies `settings` and multicasts the result. This overrides the votes and expected votes that operators have set.
 * (spec/votequorum/reconfiguration.mu)
 */
function applySettings(x: VotequorumWork): void {
  const { self, state } = x
  const old = mine(x)
  state.known = x.wrote(
    47,
    put(
      state.known,
      self,
      alter(old, { votes: ownVotes(x, state.settings.votes), expected: trackedExpected(x, state.settings) }),
    ),
  )
  state.floor = x.wrote(48, mine(x).expected)
  state.deviceVotes = x.wrote(49, votesOfDevice(state.settings) ?? state.deviceVotes)
  if (x.asked(50, !waits(x))) {
    setWaiting(x, false)
  }
  sendNodeInfo(x)
  sendDeviceInfo(x)
  if (x.asked(51, mine(x).votes !== old.votes)) {
    x.emit(Multicast$({
      kind: 'Multicast',
      payload: Reconfigure$({
        kind: 'Reconfigure',
        about: self,
        change: NodeVotes$({ kind: 'NodeVotes', votes: mine(x).votes }),
      }),
    }))
  }
  if (x.asked(52, mine(x).expected !== old.expected)) {
    x.emit(Multicast$({
      kind: 'Multicast',
      payload: Reconfigure$({
        kind: 'Reconfigure',
        about: self,
        change: ExpectedVotes$({ kind: 'ExpectedVotes', votes: mine(x).expected }),
      }),
    }))
  }
}

/**
 * Delays the activation of the ring until the device has polled on it or timed out.
 * (spec/votequorum/device.mu)
 */
function awaitDevice(x: VotequorumWork): void {
  const { state } = x
  state.awaited = x.wrote(53, true)
  expectPoll(x, given(state.settings.device, it => it === null ? 30000 : it.syncTimeout))
  if (x.asked(54, synchronised(x))) {
    x.emit(Hold$({ kind: 'Hold', service: 5 }))
  }
}

/** spec/votequorum/device.mu */
function endDeviceWait(x: VotequorumWork): void {
  const { state } = x
  if (!x.asked(55, state.awaited)) return // nothing waits for the device
  state.awaited = x.wrote(56, false)
  if (x.asked(57, synchronised(x))) {
    x.emit(Release$({ kind: 'Release', service: 5 }))
  }
  activateWhenComplete(x)
}

/** spec/votequorum/device.mu */
function receiveRegistration(x: VotequorumWork, peer: NodeId, name2: string): void {
  const { self, state } = x
  if (!x.asked(58, name2 !== '')) return // the device has no name
  // this is the node's own repetition for a new ring
  if (!x.asked(59, peer !== self || state.registering !== null)) return
  state.deviceName = x.wrote(60, state.deviceName ?? name2)
  if (!x.asked(61, peer === self)) return // another node registered the device
  state.registering = x.wrote(62, null)
  if (x.asked(63, state.deviceName === name2)) {
    setFlag(x, 'DeviceRegistered', true)
    sendDeviceInfo(x)
    sendNodeInfo(x)
    x.emit(Answered$({ kind: 'Answered', request: 'Register', answer: 'Ok' }))
  } else {
    x.emit(Answered$({ kind: 'Answered', request: 'Register', answer: 'Exists' }))
  }
}

/** spec/votequorum/device.mu */
function forgetName(x: VotequorumWork): void {
  const { state } = x
  if (x.asked(64, !members(x).values.some(s => has(s.flags, 'DeviceRegistered')))) {
    state.deviceName = x.wrote(65, null)
  }
}

/** spec/votequorum/device.mu */
function expectPoll(x: VotequorumWork, within2: number): void {
  const { config } = x
  if (x.asked(66, !config.steadyDevice)) {
    x.arm(poll, delay(within2, 'spec/votequorum/device.mu:110:34'))
  }
}

/** spec/votequorum/status.mu */
function reportInfo(x: VotequorumWork, node: NodeId, s: NodeRecord): void {
  const { config, state } = x
  x.emit(Info$({
    kind: 'Info',
    node,
    state: stateOf(x, node, s),
    votes: s.votes,
    expected: s.expected,
    highestExpected: highestExpected(x),
    total: int(
      votesOf(state.known) + (has(s.flags, 'DeviceCastsVote') ? state.deviceVotes : 0),
      'spec/votequorum/status.mu:35:14',
    ),
    quorum: state.quorum,
    quorate: state.quorate,
    twoNode: pair(x),
    waitForAll: waits(x),
    lastManStanding: state.standing,
    autoTieBreaker: tieBreaker(x).kind !== 'Off',
    allowDownscale: config.allowDownscale,
    flags: s.flags,
    deviceName: state.deviceName,
    deviceVotes: state.deviceVotes,
  }))
}

function givenOfVotequorum({ config }: VotequorumGiven): Settings_ {
  return Settings$({
    votes: config.votes,
    expectedVotes: config.expectedVotes,
    twoNode: config.twoNode,
    device: config.device,
  })
}

function waitsWith({ config }: VotequorumGiven, twoNode: boolean): boolean {
  return config.waitForAll ?? twoNode
}

function waits(x: VotequorumReading): boolean {
  const { state } = x
  return waitsWith(x, state.settings.twoNode)
}

/** Whether two_node is in effect. A tie-breaker disables it, but not the wait_for_all that it implies. */
function pair({ config, state }: VotequorumReading): boolean {
  return state.settings.twoNode && config.tieBreaker.kind === 'Off'
}

/** With an odd number of votes, a tie-breaker is disabled unless wait_for_all is set. */
function tieBreakerWith(x: VotequorumGiven, votes: SortedMap<NodeId, number>, twoNode: boolean): TieBreaker {
  const { config } = x
  return mod(nodelistVotes(votes), 2, '140:8') === 1 && !waitsWith(x, twoNode)
    ? Off$({ kind: 'Off' })
    : config.tieBreaker
}

function tieBreaker(x: VotequorumReading): TieBreaker {
  const { state } = x
  return tieBreakerWith(x, state.settings.votes, state.settings.twoNode)
}

function canBreakTies(x: VotequorumGiven, votes: SortedMap<NodeId, number>, twoNode: boolean): boolean {
  const { config } = x
  return config.tieBreaker.kind === 'Off' || !config.lastManStanding || tieBreakerWith(x, votes, twoNode).kind !== 'Off'
}

/** allow_downscale implies expected_votes_tracking. */
function tracks({ config }: VotequorumGiven): boolean {
  return config.expectedVotesTracking || config.allowDownscale
}

function ownVotes({ config, self }: VotequorumGiven, votes: SortedMap<NodeId, number>): number {
  return get(votes, self) ?? config.ownVotes
}

function newcomer(x: VotequorumGiven): NodeRecord {
  const { config } = x
  return NodeRecord$({
    votes: ownVotes(x, config.votes),
    expected: expectedOf(givenOfVotequorum(x)),
    flags: waitsWith(x, config.twoNode) ? Flag$First$WaitingForAll : Flag$First,
    member: true,
  })
}

/**
 * The expected votes under expected_votes_tracking. In votequorum(5) the stored value is a lower bound. corosync uses it instead of
 * quorum.expected_votes, even if that is higher, and counts only the nodelist if no value is stored.
 */
function trackedExpected(x: VotequorumReading, s: Settings_): number {
  const { config, state } = x
  return !tracks(x)
    ? expectedOf(s)
    : config.promises === 'Corosync31'
        ? state.barrier === 0 ? expectedOf(alter(s, { expectedVotes: null })) : state.barrier
        : Math.max(expectedOf(s), state.barrier)
}

function mine({ self, state }: VotequorumReading): NodeRecord {
  return valueAt(state.known, self, '167:27')
}

function members({ state }: VotequorumReading): SortedMap<NodeId, NodeRecord> {
  return membersOf(state.known)
}

/** The votes of the members, plus those of the device if it grants them to this node. */
function total(x: VotequorumReading): number {
  const { state } = x
  return int(votesOf(state.known) + (has(mine(x).flags, 'DeviceCastsVote') ? state.deviceVotes : 0), '170:21')
}

/** The value that corosync-quorumtool shows as "Highest expected". */
function highestExpected(x: VotequorumReading): number {
  return maxOf(members(x).values, s => s.expected, [0], '172:31')
}

function registered(x: VotequorumReading): boolean {
  return has(mine(x).flags, 'DeviceRegistered')
}

/**
 * The votes needed for quorum: a strict majority of `most` or of the votes present, whichever is higher. The result is below the
 * current quorum only with `mayShrink`, or with two_node.
 */
function majority(x: VotequorumReading, most: number, mayShrink: boolean): number {
  const { state } = x
  const needed = Math.max(div(int(most + 2, '178:23'), 2, '178:22'), div(int(total(x) + 2, '178:41'), 2, '178:40'))
  const here = size(members(x)) + (has(mine(x).flags, 'DeviceCastsVote') ? 1 : 0)
  if (pair(x) && here <= 2) {
    return 1
  }
  return mayShrink ? needed : Math.max(state.quorum, needed)
}

/** corosync keeps quorum in eight bits. */
function kept({ config }: VotequorumGiven, needed: number): number {
  return config.promises === 'Corosync31' ? mod(needed, 256, '185:69') : needed
}

/**
 * Whether auto_tie_breaker grants quorum: half of the expected votes are present, the nodes that left are too few for quorum, and
 * the tie-breaker selects this partition.
 */
function tieBroken(x: VotequorumReading): boolean {
  const { config, state } = x
  return config.tieBreaker.kind !== 'Off' &&
    total(x) === div(mine(x).expected, 2, '191:22') &&
    size(state.previous) - size(state.current) < state.quorum &&
    tieBreakerHere(x)
}

function tieBreakerHere(x: VotequorumReading): boolean {
  const { state } = x
  const it = tieBreaker(x)
  if (it.kind === 'Off') return false
  if (it.kind === 'Lowest') return isMember(x, state.lowest)
  if (it.kind === 'Highest') return isMember(x, state.highest)
  const { _1: order } = it
  const chosen = first(new List<NodeId>(order.items.filter(n => has(state.current, n))))
  if (chosen === null) return false
  return !before(order, chosen).items.some(n2 => has(state.previous, n2))
}

function isMember(x: VotequorumReading, n: NodeId | null): boolean {
  if (n === null) return false
  return has(members(x), n)
}

/** master_wins: the partition is quorate if a member with master_wins has the device's vote. */
function masterHere(x: VotequorumReading): boolean {
  const { state } = x
  return state.masterWins &&
    members(x).values.some(s => has(s.flags, 'DeviceMasterWins') && has(s.flags, 'DeviceCastsVote'))
}

function tally(x: VotequorumReading): Tally {
  const { config, state } = x
  return Tally$({
    votes: mapValues(members(x), s => s.votes),
    total: total(x),
    quorum: state.quorum,
    expected: highestExpected(x),
    tieBreaker: tieBreaker(x),
    listed: listedVotes(state.settings),
    fewest: fewestVotes(
      state.settings,
      state.quorum,
      tieBreaker(x),
      state.standing || config.allowDownscale || pair(x),
    ),
  })
}

function voteCount(x: VotequorumReading): VoteCount {
  const { state } = x
  return VoteCount$({
    total: total(x),
    quorum: state.quorum,
    expected: mine(x).expected,
    highestExpected: highestExpected(x),
  })
}

function synchronised({ config }: VotequorumGiven): boolean {
  return config.speaking === 'Synchronised'
}

/**
 * Whether the votes present still reach quorum after a change. As in corosync, quorum must also be at least half of those votes,
 * which can fail only with two_node. (spec/votequorum/reconfiguration.mu)
 */
function keepsQuorumInReach(x: VotequorumReading, votes: number): boolean {
  const needed = majority(x, highestExpected(x), true)
  return votes >= 0 && needed >= div(total(x), 2, 'spec/votequorum/reconfiguration.mu:75:37') && needed <= total(x)
}

/** spec/votequorum/reconfiguration.mu */
function isKnown({ state }: VotequorumReading, node: NodeId): boolean {
  return has(keysOf(state.known), node) || has(keysOf(state.departed), node)
}

/** spec/votequorum/device.mu */
function refusal(x: VotequorumReading, name2: string): Answer {
  const { state } = x
  return !state.operable
    ? 'Access'
    : !registered(x) ? 'NotExist' : state.deviceName !== name2 ? 'InvalidParameter' : 'Ok'
}

/** spec/votequorum/status.mu */
function stateOf({ state }: VotequorumReading, node: NodeId, s: NodeRecord): NodeState {
  return s.member ? 'Member' : has(s.flags, 'Leaving') && has(state.current, node) ? 'Departing' : 'Dead'
}

const settings: Settings<VotequorumConfig> = {
  fields: [
    { name: 'votes', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'int' } }, optional: false },
    { name: 'ownVotes', shape: { kind: 'int' }, optional: true },
    { name: 'expectedVotes', shape: { kind: 'option', of: { kind: 'int' } }, optional: true },
    { name: 'twoNode', shape: { kind: 'bool' }, optional: true },
    { name: 'waitForAll', shape: { kind: 'option', of: { kind: 'bool' } }, optional: true },
    { name: 'tieBreaker', shape: TieBreakerShape, optional: true },
    { name: 'lastManStanding', shape: { kind: 'bool' }, optional: true },
    { name: 'window', shape: { kind: 'duration' }, optional: true },
    { name: 'allowDownscale', shape: { kind: 'bool' }, optional: true },
    { name: 'expectedVotesTracking', shape: { kind: 'bool' }, optional: true },
    { name: 'device', shape: { kind: 'option', of: DeviceShape }, optional: true },
    { name: 'promises', shape: PromisesShape, optional: true },
    { name: 'speaking', shape: SpeakingShape, optional: true, deployed: true },
    { name: 'steadyDevice', shape: { kind: 'bool' }, optional: true },
  ],
  defaults: {
    ownVotes: () => 1,
    expectedVotes: () => null,
    twoNode: () => false,
    waitForAll: () => null,
    tieBreaker: () => Off$({ kind: 'Off' }),
    lastManStanding: () => false,
    window: () => 10000,
    allowDownscale: () => false,
    expectedVotesTracking: () => false,
    device: () => null,
    promises: () => 'Manual',
    speaking: () => 'Synchronised',
    steadyDevice: () => false,
  },
  requires: [
    {
      holds: ({ config }) => config.expectedVotes !== null || size(config.votes) !== 0,
      reason: 'nodelist or quorum.expected_votes must be configured',
    },
    {
      holds: x => {
        const { config } = x
        return canBreakTies(x, config.votes, config.twoNode)
      },
      reason: 'auto_tie_breaker with last_man_standing and an odd number of votes needs wait_for_all',
    },
    {
      holds: ({ config }) => config.device === null || !config.twoNode,
      reason: 'two_node and a quorum device exclude each other',
    },
    {
      holds: ({ config }) => config.device === null || !config.lastManStanding,
      reason: 'last_man_standing and a quorum device exclude each other',
    },
    {
      holds: x => {
        const { config } = x
        return config.device === null || tieBreakerWith(x, config.votes, config.twoNode).kind === 'Off'
      },
      reason: 'auto_tie_breaker and a quorum device exclude each other',
    },
    {
      holds: ({ config }) => config.device === null || !config.allowDownscale,
      reason: 'allow_downscale and a quorum device exclude each other',
    },
    {
      holds: x => {
        const { config } = x
        return given(votesOfDevice(givenOfVotequorum(x)), it => it === null ? config.expectedVotes === null : true)
      },
      reason: 'with expected_votes a quorum device needs device.votes',
    },
    {
      holds: x => {
        const { config } = x
        return given(votesOfDevice(givenOfVotequorum(x)), it => it === null ? config.expectedVotes !== null : true)
      },
      reason: 'a quorum device needs device.votes when not every node has one vote',
    },
    {
      holds: x => votesOfDevice(givenOfVotequorum(x)) === null || deviceFits(givenOfVotequorum(x)),
      reason: 'device.votes is too high, or expected_votes too low',
    },
  ],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'if', file, line: 218, column: 8, text: 'all > mine().expected' },
  /* 1 */ { kind: 'assign', file, line: 219, column: 7, text: 'known[self].expected := all', field: 'known' },
  /* 2 */ { kind: 'if', file, line: 222, column: 8, text: 'tracks()' },
  /* 3 */ { kind: 'assign', file, line: 222, column: 19, text: 'barrier := max(barrier, mine().expected)', field: 'barrier' },
  /* 4 */ { kind: 'assign', file, line: 225, column: 5, text: 'quorum := kept(majority(if byCount and count > 0 then least else highestExpected(), mayShrink))', field: 'quorum' },
  /* 5 */ { kind: 'if', file, line: 226, column: 8, text: 'byCount and count > 0' },
  /* 6 */ { kind: 'assign', file, line: 231, column: 5, text: 'known := { n: if s.member then s with { expected: votes } else s for n, s in known }', field: 'known' },
  /* 7 */ { kind: 'if', file, line: 236, column: 8, text: 'waits() and waiting' },
  /* 8 */ { kind: 'when', file, line: 237, column: 12, text: 'total() == mine().expected', reason: 'waiting for all cluster members' },
  /* 9 */ { kind: 'if', file, line: 241, column: 8, text: 'enough and not config.tieBreaker is Off' },
  /* 10 */ { kind: 'assign', file, line: 242, column: 7, text: 'lowest := Some(min(keys(members()) + { self }))', field: 'lowest' },
  /* 11 */ { kind: 'assign', file, line: 243, column: 7, text: 'highest := Some(max(keys(members()) + { self }))', field: 'highest' },
  /* 12 */ { kind: 'assign', file, line: 247, column: 5, text: 'quorate := now', field: 'quorate' },
  /* 13 */ { kind: 'if', file, line: 249, column: 8, text: 'waits()' },
  /* 14 */ { kind: 'if', file, line: 250, column: 8, text: 'changed and not syncing' },
  /* 15 */ { kind: 'if', file, line: 252, column: 15, text: 'not syncing' },
  /* 16 */ { kind: 'assign', file, line: 258, column: 5, text: 'waiting := still', field: 'waiting' },
  /* 17 */ { kind: 'assign', file, line: 263, column: 5, text: 'known[self].flags := if on then mine().flags + { flag } else mine().flags - { flag }', field: 'known' },
  /* 18 */ { kind: 'if', file, line: 285, column: 8, text: 'syncing' },
  /* 19 */ { kind: 'assign', file, line: 293, column: 5, text: 'concluded := RingQuorum(ring: ring, members: current, quorate: isQuorate)', field: 'concluded' },
  /* 20 */ { kind: 'assign', file, line: 294, column: 5, text: 'concludedVotes := Some(voteCount())', field: 'concludedVotes' },
  /* 21 */ { kind: 'if', file, line: 366, column: 8, text: 'settings.device is Some(_) or deviceVotes > 0' },
  /* 22 */ { kind: 'assign', file, line: 373, column: 5, text: 'syncing := false', field: 'syncing' },
  /* 23 */ { kind: 'assign', file, line: 374, column: 5, text: 'concluded := RingQuorum(ring: Ring(rep: self, seq: 0), members: {}, quorate: false)', field: 'concluded' },
  /* 24 */ { kind: 'assign', file, line: 375, column: 5, text: 'concludedVotes := None', field: 'concludedVotes' },
  /* 25 */ { kind: 'if', file, line: 380, column: 8, text: 'syncing and not synchronised() and not awaited and current subset heard' },
  /* 26 */ { kind: 'if', file, line: 412, column: 8, text: 'adopts' },
  /* 27 */ { kind: 'assign', file, line: 412, column: 17, text: 'known[self].expected := expected', field: 'known' },
  /* 28 */ { kind: 'assign', file, line: 414, column: 5, text: 'known[peer] := NodeRecord(votes: votes, expected: theirs, flags: flags, member: not leaves)', field: 'known' },
  /* 29 */ { kind: 'assign', file, line: 415, column: 5, text: 'departed := departed - { peer }', field: 'departed' },
  /* 30 */ { kind: 'if', file, line: 416, column: 8, text: 'votes > 1' },
  /* 31 */ { kind: 'assign', file, line: 417, column: 7, text: 'lastManActive := false', field: 'standing' },
  /* 32 */ { kind: 'if', file, line: 420, column: 8, text: 'peer == self or First in flags or old != get(known, peer)' },
  /* 33 */ { kind: 'if', file, line: 424, column: 8, text: 'waits() and Quorate in peerFlags and WaitingForAll not in peerFlags' },
  /* 34 */ { kind: 'if', file, line: 425, column: 8, text: 'peer == self and leaves' },
  /* 35 */ { kind: 'when', file, line: 430, column: 10, text: 'peer in keys(known)', reason: 'the node is unknown' },
  /* 36 */ { kind: 'when', file, line: 433, column: 10, text: 'now != deviceVotes', reason: 'nothing new' },
  /* 37 */ { kind: 'assign', file, line: 434, column: 5, text: 'deviceVotes := now', field: 'deviceVotes' },
  /* 38 */ { kind: 'if', file: 'spec/votequorum/reconfiguration.mu', line: 15, column: 12, text: 'votes > 0' },
  /* 39 */ { kind: 'assign', file: 'spec/votequorum/reconfiguration.mu', line: 18, column: 9, text: 'floor := votes', field: 'floor' },
  /* 40 */ { kind: 'if', file: 'spec/votequorum/reconfiguration.mu', line: 19, column: 12, text: 'tracks()' },
  /* 41 */ { kind: 'assign', file: 'spec/votequorum/reconfiguration.mu', line: 19, column: 23, text: 'known[self].expected := max(mine().expected, barrier)', field: 'known' },
  /* 42 */ { kind: 'assign', file: 'spec/votequorum/reconfiguration.mu', line: 24, column: 19, text: 'deviceVotes := votes', field: 'deviceVotes' },
  /* 43 */ { kind: 'when', file: 'spec/votequorum/reconfiguration.mu', line: 26, column: 18, text: 'isKnown(node)', reason: 'the node is unknown' },
  /* 44 */ { kind: 'if', file: 'spec/votequorum/reconfiguration.mu', line: 81, column: 8, text: 'node in keys(known)' },
  /* 45 */ { kind: 'assign', file: 'spec/votequorum/reconfiguration.mu', line: 81, column: 30, text: 'known[node].votes := votes', field: 'known' },
  /* 46 */ { kind: 'assign', file: 'spec/votequorum/reconfiguration.mu', line: 81, column: 66, text: 'departed[node].votes := votes', field: 'departed' },
  /* 47 */ { kind: 'assign', file: 'spec/votequorum/reconfiguration.mu', line: 116, column: 5, text: 'known[self] := old with { votes: ownVotes(settings.votes), expected: trackedExpected(settings) }', field: 'known' },
  /* 48 */ { kind: 'assign', file: 'spec/votequorum/reconfiguration.mu', line: 117, column: 5, text: 'floor := mine().expected', field: 'floor' },
  /* 49 */ { kind: 'assign', file: 'spec/votequorum/reconfiguration.mu', line: 118, column: 5, text: 'deviceVotes := votesOfDevice(settings) ?? deviceVotes', field: 'deviceVotes' },
  /* 50 */ { kind: 'if', file: 'spec/votequorum/reconfiguration.mu', line: 120, column: 8, text: 'not waits()' },
  /* 51 */ { kind: 'if', file: 'spec/votequorum/reconfiguration.mu', line: 123, column: 8, text: 'mine().votes != old.votes' },
  /* 52 */ { kind: 'if', file: 'spec/votequorum/reconfiguration.mu', line: 126, column: 8, text: 'mine().expected != old.expected' },
  /* 53 */ { kind: 'assign', file: 'spec/votequorum/device.mu', line: 12, column: 5, text: 'awaited := true', field: 'awaited' },
  /* 54 */ { kind: 'if', file: 'spec/votequorum/device.mu', line: 19, column: 8, text: 'synchronised()' },
  /* 55 */ { kind: 'when', file: 'spec/votequorum/device.mu', line: 23, column: 10, text: 'awaited', reason: 'nothing waits for the device' },
  /* 56 */ { kind: 'assign', file: 'spec/votequorum/device.mu', line: 24, column: 5, text: 'awaited := false', field: 'awaited' },
  /* 57 */ { kind: 'if', file: 'spec/votequorum/device.mu', line: 25, column: 8, text: 'synchronised()' },
  /* 58 */ { kind: 'when', file: 'spec/votequorum/device.mu', line: 52, column: 10, text: 'name != ""', reason: 'the device has no name' },
  /* 59 */ { kind: 'when', file: 'spec/votequorum/device.mu', line: 53, column: 10, text: 'peer != self or registering is Some(_)', reason: 'this is the node\'s own repetition for a new ring' },
  /* 60 */ { kind: 'assign', file: 'spec/votequorum/device.mu', line: 54, column: 5, text: 'deviceName := Some(deviceName ?? name)', field: 'deviceName' },
  /* 61 */ { kind: 'when', file: 'spec/votequorum/device.mu', line: 55, column: 10, text: 'peer == self', reason: 'another node registered the device' },
  /* 62 */ { kind: 'assign', file: 'spec/votequorum/device.mu', line: 56, column: 5, text: 'registering := None', field: 'registering' },
  /* 63 */ { kind: 'if', file: 'spec/votequorum/device.mu', line: 57, column: 8, text: 'deviceName == Some(name)' },
  /* 64 */ { kind: 'if', file: 'spec/votequorum/device.mu', line: 79, column: 8, text: 'no n, s in members(): DeviceRegistered in s.flags' },
  /* 65 */ { kind: 'assign', file: 'spec/votequorum/device.mu', line: 79, column: 60, text: 'deviceName := None', field: 'deviceName' },
  /* 66 */ { kind: 'if', file: 'spec/votequorum/device.mu', line: 110, column: 8, text: 'not config.steadyDevice' },
  /* 67 */ { kind: 'if', file, line: 303, column: 8, text: 'config.promises is Corosync31' },
  /* 68 */ { kind: 'assign', file, line: 303, column: 40, text: 'barrier := 0', field: 'barrier' },
  /* 69 */ { kind: 'assign', file, line: 304, column: 5, text: 'known[self].expected := trackedExpected(given())', field: 'known' },
  /* 70 */ { kind: 'assign', file, line: 305, column: 5, text: 'floor := mine().expected', field: 'floor' },
  /* 71 */ { kind: 'if', file, line: 311, column: 8, text: 'not syncing' },
  /* 72 */ { kind: 'assign', file, line: 312, column: 5, text: 'syncing := true', field: 'syncing' },
  /* 73 */ { kind: 'assign', file, line: 313, column: 5, text: 'heard := {}', field: 'heard' },
  /* 74 */ { kind: 'assign', file, line: 316, column: 5, text: 'departed := departed + { n: s with { member: false } for n, s in known where n in gone and Leaving not in s.flags }', field: 'departed' },
  /* 75 */ { kind: 'assign', file, line: 317, column: 5, text: 'known := { n: if n in gone then s with { member: false } else s for n, s in known where n not in gone or Leaving in s.flags }', field: 'known' },
  /* 76 */ { kind: 'if', file, line: 322, column: 8, text: 'size(view) > 1' },
  /* 77 */ { kind: 'if', file, line: 326, column: 8, text: 'lastManActive and (lostMembers or holdsTieBreaker)' },
  /* 78 */ { kind: 'assign', file, line: 327, column: 5, text: 'previous := current', field: 'previous' },
  /* 79 */ { kind: 'assign', file, line: 328, column: 5, text: 'current := view', field: 'current' },
  /* 80 */ { kind: 'assign', file, line: 329, column: 5, text: 'ring := installed', field: 'ring' },
  /* 81 */ { kind: 'assign', file, line: 330, column: 5, text: 'awaited := false', field: 'awaited' },
  /* 82 */ { kind: 'if', file, line: 332, column: 8, text: 'registered() and DeviceAlive in mine().flags' },
  /* 83 */ { kind: 'if', file, line: 333, column: 8, text: 'config.speaking == AtOnce' },
  /* 84 */ { kind: 'when', file, line: 336, column: 10, text: 'config.speaking == InTurn', reason: 'this node does not wait for Speak' },
  /* 85 */ { kind: 'when', file, line: 340, column: 10, text: 'synchronised() and service == 5', reason: 'another service has its turn' },
  /* 86 */ { kind: 'when', file, line: 344, column: 10, text: 'synchronised() and service == 5', reason: 'another service had its turn' },
  /* 87 */ { kind: 'when', file, line: 390, column: 16, text: 'node == peer', reason: 'the message describes another node than its sender' },
  /* 88 */ { kind: 'if', file, line: 392, column: 14, text: 'not synchronised()' },
  /* 89 */ { kind: 'assign', file, line: 392, column: 35, text: 'heard := heard + { peer }', field: 'heard' },
  /* 90 */ { kind: 'if', file, line: 397, column: 49, text: 'registers' },
  /* 91 */ { kind: 'if', file, line: 402, column: 36, text: 'deviceName == Some(old) and new != ""' },
  /* 92 */ { kind: 'assign', file, line: 402, column: 76, text: 'deviceName := Some(new)', field: 'deviceName' },
  /* 93 */ { kind: 'when', file: 'spec/votequorum/reconfiguration.mu', line: 43, column: 10, text: 'fits', reason: 'too few, or too many for a quorate cluster' },
  /* 94 */ { kind: 'if', file: 'spec/votequorum/reconfiguration.mu', line: 50, column: 8, text: 'not isKnown(node)' },
  /* 95 */ { kind: 'when', file: 'spec/votequorum/reconfiguration.mu', line: 51, column: 10, text: 'isKnown(node)', reason: 'no such node was ever a member' },
  /* 96 */ { kind: 'if', file: 'spec/votequorum/reconfiguration.mu', line: 56, column: 8, text: 'not fits' },
  /* 97 */ { kind: 'when', file: 'spec/votequorum/reconfiguration.mu', line: 57, column: 10, text: 'fits', reason: 'the votes would put quorum out of reach' },
  /* 98 */ { kind: 'assign', file: 'spec/votequorum/reconfiguration.mu', line: 63, column: 5, text: 'deviceVotes := votes', field: 'deviceVotes' },
  /* 99 */ { kind: 'if', file: 'spec/votequorum/reconfiguration.mu', line: 66, column: 8, text: 'not fits' },
  /* 100 */ { kind: 'assign', file: 'spec/votequorum/reconfiguration.mu', line: 66, column: 19, text: 'deviceVotes := before', field: 'deviceVotes' },
  /* 101 */ { kind: 'when', file: 'spec/votequorum/reconfiguration.mu', line: 67, column: 10, text: 'fits', reason: 'the votes would put quorum out of reach' },
  /* 102 */ { kind: 'if', file: 'spec/votequorum/reconfiguration.mu', line: 86, column: 8, text: 'config.promises is Corosync31' },
  /* 103 */ { kind: 'if', file: 'spec/votequorum/reconfiguration.mu', line: 98, column: 8, text: 'succeeded and not usable' },
  /* 104 */ { kind: 'when', file: 'spec/votequorum/reconfiguration.mu', line: 102, column: 10, text: 'usable', reason: 'the previous configuration stays in effect' },
  /* 105 */ { kind: 'assign', file: 'spec/votequorum/reconfiguration.mu', line: 105, column: 5, text: 'settings := new with { twoNode: pairs }', field: 'settings' },
  /* 106 */ { kind: 'assign', file: 'spec/votequorum/reconfiguration.mu', line: 107, column: 5, text: 'operable := new.device == None or not (pairs or lastManActive or config.allowDownscale) and tieBreaker() is Off and deviceFits(new)', field: 'operable' },
  /* 107 */ { kind: 'if', file: 'spec/votequorum/reconfiguration.mu', line: 133, column: 8, text: 'config.allowDownscale' },
  /* 108 */ { kind: 'when', file, line: 442, column: 10, text: 'quorate', reason: 'only a quorate partition lowers its expectations' },
  /* 109 */ { kind: 'if', file: 'spec/votequorum/device.mu', line: 43, column: 8, text: 'answer is Ok and not registered()' },
  /* 110 */ { kind: 'assign', file: 'spec/votequorum/device.mu', line: 44, column: 7, text: 'registering := Some(name)', field: 'registering' },
  /* 111 */ { kind: 'when', file: 'spec/votequorum/device.mu', line: 70, column: 10, text: 'answer is Ok', reason: 'there is no such device' },
  /* 112 */ { kind: 'assign', file: 'spec/votequorum/device.mu', line: 72, column: 5, text: 'known[self].flags := mine().flags - deviceFlags', field: 'known' },
  /* 113 */ { kind: 'when', file: 'spec/votequorum/device.mu', line: 86, column: 10, text: 'answer is Ok', reason: 'there is no such device' },
  /* 114 */ { kind: 'when', file: 'spec/votequorum/device.mu', line: 94, column: 10, text: 'answer is Ok', reason: 'the poll is refused' },
  /* 115 */ { kind: 'assign', file: 'spec/votequorum/device.mu', line: 95, column: 5, text: 'polledOn := Some(theirs)', field: 'polledOn' },
  /* 116 */ { kind: 'if', file: 'spec/votequorum/device.mu', line: 99, column: 8, text: 'mine().flags != old' },
  /* 117 */ { kind: 'when', file: 'spec/votequorum/device.mu', line: 116, column: 10, text: 'answer is Ok', reason: 'there is no such device' },
  /* 118 */ { kind: 'if', file: 'spec/votequorum/device.mu', line: 119, column: 8, text: 'mine().flags != old' },
  /* 119 */ { kind: 'assign', file: 'spec/votequorum/device.mu', line: 120, column: 5, text: 'masterWins := allowed', field: 'masterWins' },
  /* 120 */ { kind: 'when', file: 'spec/votequorum/device.mu', line: 125, column: 10, text: 'DeviceAlive in mine().flags', reason: 'the device is not alive' },
  /* 121 */ { kind: 'assign', file: 'spec/votequorum/device.mu', line: 126, column: 5, text: 'known[self].flags := mine().flags - { DeviceAlive, DeviceCastsVote }', field: 'known' },
  /* 122 */ { kind: 'if', file: 'spec/votequorum/status.mu', line: 18, column: 8, text: 'isKnown(node)' },
]

const rules: Rules<VotequorumConfig, VotequorumState> = {
  state: [
    { name: 'barrier', shape: { kind: 'int' }, durable: true },
    { name: 'settings', shape: SettingsShape, durable: false },
    { name: 'ring', shape: RingShape, durable: false },
    { name: 'known', shape: { kind: 'map', key: { kind: 'node' }, of: NodeRecordShape }, durable: false },
    { name: 'departed', shape: { kind: 'map', key: { kind: 'node' }, of: NodeRecordShape }, durable: false },
    { name: 'current', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'previous', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'quorum', shape: { kind: 'int' }, durable: false },
    { name: 'quorate', shape: { kind: 'bool' }, durable: false },
    { name: 'waiting', shape: { kind: 'bool' }, durable: false },
    { name: 'lowest', shape: { kind: 'option', of: { kind: 'node' } }, durable: false },
    { name: 'highest', shape: { kind: 'option', of: { kind: 'node' } }, durable: false },
    { name: 'standing', source: 'lastManActive', shape: { kind: 'bool' }, durable: false },
    { name: 'floor', shape: { kind: 'int' }, durable: false },
    { name: 'syncing', shape: { kind: 'bool' }, durable: false },
    { name: 'heard', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'concluded', shape: RingQuorumShape, durable: false },
    { name: 'concludedVotes', shape: { kind: 'option', of: VoteCountShape }, durable: false },
    { name: 'deviceVotes', shape: { kind: 'int' }, durable: false },
    { name: 'deviceName', shape: { kind: 'option', of: { kind: 'text' } }, durable: false },
    { name: 'registering', shape: { kind: 'option', of: { kind: 'text' } }, durable: false },
    { name: 'masterWins', shape: { kind: 'bool' }, durable: false },
    { name: 'operable', shape: { kind: 'bool' }, durable: false },
    { name: 'polledOn', shape: { kind: 'option', of: RingShape }, durable: false },
    { name: 'awaited', shape: { kind: 'bool' }, durable: false },
  ],
  fresh,
  react,
  draft: (before, write) => produce<VotequorumState, Open<VotequorumState>>(before, write),
}

export const Votequorum: Machine<VotequorumConfig, VotequorumState, {
  hears: Regular
    | SyncTurn
    | Turn
    | Activate
    | Deliver
    | SetExpectedVotes
    | SetNodeVotes
    | SetDeviceVotes
    | CancelWaitForAll
    | Reload
    | ShutDown
    | RegisterDevice
    | UnregisterDevice
    | RenameDevice
    | PollDevice
    | SetMasterWins
    | GetQuorum
    | GetInfo,
  emits: ExpectedVotesChanged
    | VotesCounted
    | QuorumChanged
    | QuorumReported
    | Multicast
    | NodeListChanged
    | Leave
    | Hold
    | Release
    | Answered
    | Info
    | VotesReported
    | NoInfo,
  messages: never,
}> = {
  kind: 'machine',
  name: 'Votequorum',
  module: 'votequorum/votequorum',
  hash: $hashes['votequorum/votequorum.Votequorum'],
  imports: 'aad1ac1ef15a4a7b',
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [
    { kind: 'record', name: 'shrink', tag: true, fields: [] },
    { kind: 'record', name: 'poll', tag: true, fields: [] },
  ],
  receives: [],
  hears: [
    RegularShape,
    SyncTurnShape,
    TurnShape,
    ActivateShape,
    DeliverShape,
    SetExpectedVotesShape,
    SetNodeVotesShape,
    SetDeviceVotesShape,
    CancelWaitForAllShape,
    ReloadShape,
    ShutDownShape,
    RegisterDeviceShape,
    UnregisterDeviceShape,
    RenameDeviceShape,
    PollDeviceShape,
    SetMasterWinsShape,
    GetQuorumShape,
    GetInfoShape,
  ],
  sends: [],
  emits: [
    ExpectedVotesChangedShape,
    VotesCountedShape,
    QuorumChangedShape,
    QuorumReportedShape,
    MulticastShape,
    NodeListChangedShape,
    LeaveShape,
    HoldShape,
    ReleaseShape,
    AnsweredShape,
    InfoShape,
    VotesReportedShape,
    NoInfoShape,
  ],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
