// Written by `npm run gen` from spec/totem/properties/logs.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../../src/core/machine.ts'
import {
  alter,
  append,
  emptyMap,
  emptySet,
  get,
  has,
  intersect,
  keepPairs,
  keysOf,
  meets,
  merge,
  pairs,
  put,
  size,
  subset,
  toSet,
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
import { List, type SortedMap, type SortedSet, maker, mapOf, same, setOf } from '../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../src/core/work.ts'
import { $hashes } from '../../hashes.ts'
import {
  type LogCommit,
  LogCommitShape,
  type LogFormed,
  type LogFormedByAddress,
  LogFormedByAddressShape,
  LogFormedShape,
  type LogGap,
  LogGapShape,
  type LogGather,
  LogGatherShape,
  type LogLeaveHeard,
  LogLeaveHeardShape,
  type LogLeaveMissed,
  LogLeaveMissedShape,
  type LogLoaded,
  LogLoadedShape,
  type LogLost,
  LogLostShape,
  type LogMembers,
  LogMembersShape,
  type LogOperational,
  LogOperationalShape,
  type LogOptions,
  LogOptionsShape,
  type LogPosition,
  LogPositionShape,
  type LogPrevious,
  LogPreviousShape,
  type LogPrimary,
  LogPrimaryShape,
  type LogRecovery,
  LogRecoveryShape,
  type LogStart,
  LogStartShape,
  type LogStored,
  LogStoredShape,
  type LogSyncBegins,
  LogSyncBeginsShape,
  type LogSyncCommitted,
  LogSyncCommittedShape,
  type LogSyncJoined,
  LogSyncJoinedShape,
  type LogSyncLeft,
  LogSyncLeftShape,
  type LogSyncMembers,
  LogSyncMembersShape,
  type LogSynced,
  LogSyncedShape,
  type LogTransitional,
  LogTransitionalShape,
  type LogVotesChange,
  LogVotesChangeShape,
} from '../../totem/properties/log-events.ts'
import {
  type LoggedNode,
  LoggedNodeShape,
  type LoggedRing,
  LoggedRingShape,
  ascends,
  differsFrom,
  isPossibleCause,
  mayBe,
  mostNodes,
  unknown_,
} from '../../totem/properties/log-state.ts'
import { type Ring, RingShape } from '../../totem/types.ts'

/**
 * Properties that the logs of every correct run of Totem and votequorum satisfy. They cover the lines that corosync 3.1 writes about
 * ring formation and quorum. `totem/properties/log-events` declares a signal for each kind of line, and `totem/properties/log-state`
 * the records that the monitor keeps. It explains the fields of a node's record, which is `n` below, and of a ring's, which is `m`.
 *
 * A log shows less than a capture. Without `debug` it has the rings, the nodes that joined and left, and the quorum decisions. With
 * `debug` it also has each phase of ring formation. The monitor checks each line against the earlier lines of the same log, and
 * against other nodes' lines about the same ring. No property compares clocks or requires `debug`. The lines of one node arrive in
 * order, and those of different nodes may be interleaved in any way.
 *
 * The monitor assumes that `debug` is not switched off while a ring forms, and that a node which lost its stored ring sequence number
 * does not run again under its old id.
 *
 * The monitor does not check that at most one partition is quorate at a time, because logs do not show which events were
 * simultaneous. It checks that each quorum decision follows from the votes, where these are known.
 */

const file = 'spec/totem/properties/logs.mu'
const { div, int, itemAt, min, sum } = partialOps(file)

const Ring$ = maker<Ring>('rep', 'seq')
const LoggedRing$ = maker<LoggedRing>('members', 'olds', 'from', 'moved', 'verdicts')

export interface LogLawsConfig {}

export interface LogLawsState {
  readonly nodes: SortedMap<NodeId, LoggedNode>
  readonly rings: SortedMap<Ring, LoggedRing>
  readonly votes: SortedMap<NodeId, number>
  readonly expected: number
  /**
   * Whether the options fix a lower bound on the votes of a quorate node, and an upper bound on those of an inquorate one.
   */
  readonly countsLeast: boolean
  readonly countsMost: boolean
  /**
   * `pair` means that two_node is set, and `halves` that auto_tie_breaker is, so that half of the votes may suffice.
   */
  readonly pair: boolean
  readonly halves: boolean
  /** The options allow members of one ring to reach different quorum decisions. */
  readonly mayDiffer: boolean
  readonly armed: SortedSet<Named>
}

type LogLawsGiven = Given<LogLawsConfig>
type LogLawsReading = Reading<LogLawsConfig, LogLawsState>
type LogLawsWork = Work<LogLawsConfig, LogLawsState>

/** The state before `start`. */
function fresh(): LogLawsState {
  return {
    nodes: emptyMap<NodeId, LoggedNode>(),
    rings: emptyMap<Ring, LoggedRing>(),
    votes: emptyMap<NodeId, number>(),
    expected: 0,
    countsLeast: false,
    countsMost: false,
    pair: false,
    halves: false,
    mayDiffer: false,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: LogLawsState): Open<LogLawsState> {
  return {
    nodes: state.nodes,
    rings: state.rings,
    votes: state.votes,
    expected: state.expected,
    countsLeast: state.countsLeast,
    countsMost: state.countsMost,
    pair: state.pair,
    halves: state.halves,
    mayDiffer: state.mayDiffer,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<LogLawsWork> {
  return match<string, Reaction<LogLawsWork>>(name)
    .with('start', () => () => {})
    .with('LogOptions', () => (x, { body, at }) => onLogOptions(x, body as LogOptions, at))
    .with('LogVotesChange', () => (x, { at }) => onLogVotesChange(x, at))
    .with('LogStart', () => (x, { at }) => onLogStart(x, at))
    .with('LogGap', () => (x, { at }) => onLogGap(x, at))
    .with('LogLoaded', () => (x, { body, at }) => onLogLoaded(x, body as LogLoaded, at))
    .with('LogStored', () => (x, { body, at }) => onLogStored(x, body as LogStored, at))
    .with('LogGather', () => (x, { body, at }) => onLogGather(x, body as LogGather, at))
    .with('LogLost', () => (x, { body, at }) => onLogLost(x, body as LogLost, at))
    .with('LogCommit', () => (x, { at }) => onLogCommit(x, at))
    .with('LogRecovery', () => (x, { at }) => onLogRecovery(x, at))
    .with('LogOperational', () => (x, { at }) => onLogOperational(x, at))
    .with('LogTransitional', () => (x, { body, at }) => onLogTransitional(x, body as LogTransitional, at))
    .with('LogPosition', () => (x, { body, at }) => onLogPosition(x, body as LogPosition, at))
    .with('LogPrevious', () => (x, { body, at }) => onLogPrevious(x, body as LogPrevious, at))
    .with('LogSyncBegins', () => (x, { at }) => onLogSyncBegins(x, at))
    .with('LogSyncMembers', () => (x, { body, at }) => onLogSyncMembers(x, body as LogSyncMembers, at))
    .with('LogSyncJoined', () => (x, { body, at }) => onLogSyncJoined(x, body as LogSyncJoined, at))
    .with('LogSyncLeft', () => (x, { body, at }) => onLogSyncLeft(x, body as LogSyncLeft, at))
    .with('LogFormed', () => (x, { body, at }) => onLogFormed(x, body as LogFormed, at))
    .with('LogFormedByAddress', () => (x, { body, at }) => onLogFormedByAddress(x, body as LogFormedByAddress, at))
    .with('LogLeaveHeard', () => (x, { body, at }) => onLogLeaveHeard(x, body as LogLeaveHeard, at))
    .with('LogLeaveMissed', () => (x, { body, at }) => onLogLeaveMissed(x, body as LogLeaveMissed, at))
    .with('LogSyncCommitted', () => (x, { at }) => onLogSyncCommitted(x, at))
    .with('LogSynced', () => (x, { at }) => onLogSynced(x, at))
    .with('LogPrimary', () => (x, { body, at }) => onLogPrimary(x, body as LogPrimary, at))
    .with('LogMembers', () => (x, { body, at }) => onLogMembers(x, body as LogMembers, at))
    .otherwise(() => ignoring('not handled here'))
}

function onLogOptions(x: LogLawsWork, options: LogOptions, node: NodeId): void {
  const { state } = x
  const waits = options.waitForAll ?? options.twoNode
  const shifts = options.lastManStanding ||
    options.allowDownscale ||
    options.expectedVotesTracking ||
    options.device !== null
  const configured = sum(options.votes.values, '47:22')
  state.votes = x.wrote(26, options.votes)
  state.expected = x.wrote(27, options.expectedVotes ?? configured)
  state.pair = x.wrote(28, options.twoNode)
  state.halves = x.wrote(29, options.tieBreaker.kind !== 'Off')
  state.countsLeast = x.wrote(30, !shifts)
  state.countsMost = x.wrote(31, !shifts && !waits && state.expected >= configured)
  state.mayDiffer = x.wrote(32, shifts || state.halves || waits)
}

function onLogVotesChange(x: LogLawsWork, node: NodeId): void {
  const { state } = x
  state.countsLeast = x.wrote(33, false)
  state.countsMost = x.wrote(34, false)
}

function onLogStart(x: LogLawsWork, node: NodeId): void {
  const { state } = x
  const n = logged(x, node)
  state.nodes = x.wrote(
    35,
    put(
      state.nodes,
      node,
      alter(unknown_(n.seq), {
        place: 'Booting',
        base: 'Booting',
        members: emptySet<NodeId>(),
        synced: emptySet<NodeId>(),
        done: true,
        leaves: emptySet<NodeId>(),
        left: emptySet<NodeId>(),
        owed: emptySet<NodeId>(),
        quorate: false,
      }),
    ),
  )
}

/** The ring that was being formed may still be logged as installed after the gap. */
function onLogGap(x: LogLawsWork, node: NodeId): void {
  const { state } = x
  const n = logged(x, node)
  state.nodes = x.wrote(36, put(state.nodes, node, unknown_(n.stored >= 0 ? int(n.stored - 1, '81:50') : n.seq)))
}

function onLogLoaded(x: LogLawsWork, { ring }: LogLoaded, node: NodeId): void {
  const { state } = x
  const n = logged(x, node)
  x.assert(37, 'speaksForItself', ring.rep === node)
  x.assert(38, 'ringSeqRises', ring.seq > n.seq)
  state.nodes = x.wrote(39, put(state.nodes, node, alter(n, { seq: ring.seq, ring })))
}

function onLogStored(x: LogLawsWork, { seq }: LogStored, node: NodeId): void {
  const { state } = x
  const n = logged(x, node)
  x.assert(40, 'ringSeqRises', seq > n.seq)
  state.nodes = x.wrote(41, put(state.nodes, node, alter(n, { seq, stored: seq })))
}

function onLogGather(x: LogLawsWork, { cause }: LogGather, node: NodeId): void {
  const { state } = x
  const n = logged(x, node)
  x.assert(42, 'operationalNamesRing', !n.due)
  if (cause !== null) {
    x.assert(43, 'causeFitsPhase', n.place === 'Unsure' || !n.detailed || isPossibleCause(cause, n))
  } else {}
  x.assert(44, 'missedLeaveIsTold', !differsFrom(n.owed, emptySet<NodeId>()))
  state.nodes = x.wrote(
    45,
    put(
      state.nodes,
      node,
      alter(n, {
        place: 'Gathering',
        base: n.hurried ? n.base : n.detailed ? n.place : 'Unsure',
        cause,
        hurried: false,
        detailed: true,
        stored: -1,
        complete: false,
      }),
    ),
  )
}

function onLogLost(x: LogLawsWork, { place }: LogLost, node: NodeId): void {
  const n = logged(x, node)
  x.assert(46, 'lostInItsPhase', mayBe(n, place))
}

function onLogCommit(x: LogLawsWork, node: NodeId): void {
  const { state } = x
  const n = logged(x, node)
  const again = (n.place === 'Committing' || n.place === 'Recovering') && !n.hurried
  x.assert(47, 'commitAfterGather', mayBe(n, 'Gathering') || again)
  state.nodes = x.wrote(
    48,
    put(
      state.nodes,
      node,
      alter(n, {
        place: 'Committing',
        base: again ? n.place : 'Committing',
        hurried: again,
        detailed: true,
        complete: false,
      }),
    ),
  )
}

function onLogRecovery(x: LogLawsWork, node: NodeId): void {
  const { state } = x
  const n = logged(x, node)
  x.assert(49, 'recoveryAfterCommit', mayBe(n, 'Committing') && !n.hurried)
  state.nodes = x.wrote(
    50,
    put(
      state.nodes,
      node,
      alter(n, {
        place: 'Recovering',
        base: 'Recovering',
        detailed: true,
        complete: true,
        transitional: List.of<NodeId>(),
        positions: List.of<NodeId>(),
        olds: emptyMap<NodeId, Ring>(),
      }),
    ),
  )
}

function onLogOperational(x: LogLawsWork, node: NodeId): void {
  const { state } = x
  const n = logged(x, node)
  x.assert(51, 'operationalAfterRecovery', mayBe(n, 'Recovering'))
  state.nodes = x.wrote(
    52,
    put(state.nodes, node, alter(n, { place: 'Operating', base: 'Operating', detailed: true, due: true })),
  )
}

function onLogTransitional(x: LogLawsWork, { place, member }: LogTransitional, node: NodeId): void {
  const { state } = x
  const n = logged(x, node)
  if (x.asked(53, n.complete)) {
    x.assert(
      54,
      'listedInRecovery',
      n.place === 'Recovering' && place === size(n.transitional) && size(n.positions) === 0,
    )
    x.assert(55, 'roomForNodes', place < mostNodes)
    x.assert(56, 'ascending', ascends(n.transitional, member))
    x.assert(57, 'movedAreMembers', n.members === null || true === isIn(n.members, member))
    state.nodes = x.wrote(58, put(state.nodes, node, alter(n, { transitional: append(n.transitional, member) })))
  }
}

function onLogPosition(x: LogLawsWork, { place, member }: LogPosition, node: NodeId): void {
  const { state } = x
  const n = logged(x, node)
  if (x.asked(59, n.complete)) {
    x.assert(60, 'listedInRecovery', n.place === 'Recovering' && place === size(n.positions) && size(n.olds) === place)
    x.assert(61, 'roomForNodes', place < mostNodes)
    x.assert(62, 'ascending', ascends(n.positions, member))
    state.nodes = x.wrote(63, put(state.nodes, node, alter(n, { positions: append(n.positions, member) })))
  }
}

/** All members receive the same commit token. */
function onLogPrevious(x: LogLawsWork, { ring: old }: LogPrevious, node: NodeId): void {
  const { state } = x
  const n = logged(x, node)
  if (x.asked(64, n.complete && size(n.positions) !== 0)) {
    const member = itemAt(n.positions, size(n.positions) - 1, '183:20')
    x.assert(65, 'listedInRecovery', n.place === 'Recovering' && !has(keysOf(n.olds), member))
    x.assert(66, 'comesFromItsRing', member !== node || n.ring === null || same(n.ring, old))
    state.nodes = x.wrote(
      67,
      put(state.nodes, node, alter(n, { olds: merge(n.olds, mapOf<NodeId, Ring>([[member, old]])) })),
    )
    if (x.asked(68, n.stored >= 0)) {
      x.assert(69, 'ringIsNew', old.seq < n.stored)
      const ring = Ring$({ rep: itemAt(n.positions, 0, '189:30'), seq: n.stored })
      const m = ringRecord(x, ring)
      x.assert(70, 'oneCommitToken', same(get(m.olds, member) ?? old, old))
      x.assert(71, 'comesAsCommitted', has(setOf<Ring>([old, justStarted(member)]), get(m.from, member) ?? old))
      storeRing(x, ring, alter(m, { olds: merge(m.olds, mapOf<NodeId, Ring>([[member, old]])) }))
    }
  }
}

function onLogSyncBegins(x: LogLawsWork, node: NodeId): void {
  const { state } = x
  state.nodes = x.wrote(72, put(state.nodes, node, alter(logged(x, node), { detailedSync: true })))
}

function onLogSyncMembers(x: LogLawsWork, { members }: LogSyncMembers, node: NodeId): void {
  const { state } = x
  const n = logged(x, node)
  x.assert(73, 'ofTheRing', has(members, node))
  x.assert(74, 'syncEndsRecovery', mayBe(n, 'Recovering') || n.place === 'Operating' && !n.due)
  if (x.asked(75, n.complete && n.place === 'Recovering')) {
    x.assert(76, 'asCommitted', same(toSet(n.positions), members) && same(keysOf(n.olds), members))
    x.assert(77, 'transitionalAsCommitted', n.members === null || same(toSet(n.transitional), stayed(n, node)))
  }
  state.nodes = x.wrote(
    78,
    put(
      state.nodes,
      node,
      alter(n, {
        view: members,
        synced: n.done || n.detailedSync ? n.synced : null,
        done: false,
        came: emptySet<NodeId>(),
        went: emptySet<NodeId>(),
      }),
    ),
  )
}

function onLogSyncJoined(x: LogLawsWork, { members }: LogSyncJoined, node: NodeId): void {
  const { state } = x
  const n = logged(x, node)
  x.assert(79, 'joinedAreMembers', n.view === null || subset(members, viewOf(n)))
  if (x.asked(80, isWhole(n))) {
    x.assert(81, 'joinedIsDifference', !knowsSyncViews(n) || same(members, joinedOf(n, toSet(n.transitional))))
  }
  state.nodes = x.wrote(82, put(state.nodes, node, alter(n, { came: members })))
}

function onLogSyncLeft(x: LogLawsWork, { members }: LogSyncLeft, node: NodeId): void {
  const { state } = x
  const n = logged(x, node)
  if (x.asked(83, isWhole(n))) {
    x.assert(84, 'leftIsDifference', !knowsSyncViews(n) || same(members, leftOf(n, toSet(n.transitional))))
  }
  state.nodes = x.wrote(85, put(state.nodes, node, alter(n, { went: members })))
}

function onLogFormed(x: LogLawsWork, { ring, joined, left }: LogFormed, node: NodeId): void {
  const n = logged(x, node)
  if (x.asked(86, n.view !== null)) {
    x.assert(87, 'lowestIsRep', ring.rep === min(viewOf(n), '254:57'))
  }
  install(x, node, ring, joined, left)
}

function onLogFormedByAddress(x: LogLawsWork, { ring, joined, left }: LogFormedByAddress, node: NodeId): void {
  install(x, node, ring, joined, left)
}

function onLogLeaveHeard(x: LogLawsWork, { member }: LogLeaveHeard, node: NodeId): void {
  const { state } = x
  const n = logged(x, node)
  if (x.asked(88, n.leaves !== null && isIn(n.members, member) === true)) {
    state.nodes = x.wrote(
      89,
      put(state.nodes, node, alter(n, { leaves: union(n.leaves ?? emptySet<NodeId>(), setOf<NodeId>([member])) })),
    )
  }
}

function onLogLeaveMissed(x: LogLawsWork, { failed }: LogLeaveMissed, node: NodeId): void {
  const { state } = x
  const n = logged(x, node)
  x.assert(90, 'failedHaveLeft', n.left === null || subset(failed, n.left ?? emptySet<NodeId>()))
  x.assert(91, 'missedLeaveIsTold', !differsFrom(n.owed, failed))
  state.nodes = x.wrote(92, put(state.nodes, node, alter(n, { owed: n.owed === null ? null : emptySet<NodeId>() })))
}

function onLogSyncCommitted(x: LogLawsWork, node: NodeId): void {
  const { state } = x
  const n = logged(x, node)
  state.nodes = x.wrote(93, put(state.nodes, node, alter(n, { synced: n.view, done: true, detailedSync: true })))
}

function onLogSynced(x: LogLawsWork, node: NodeId): void {
  const { state } = x
  const n = logged(x, node)
  x.assert(94, 'operationalNamesRing', !n.due)
  x.assert(95, 'missedLeaveIsTold', !differsFrom(n.owed, emptySet<NodeId>()))
  state.nodes = x.wrote(96, put(state.nodes, node, alter(n, { synced: n.view, done: true })))
}

function onLogPrimary(x: LogLawsWork, { primary }: LogPrimary, node: NodeId): void {
  const { state } = x
  const n = logged(x, node)
  x.assert(97, 'verdictTurns', n.quorate !== primary)
  state.nodes = x.wrote(98, put(state.nodes, node, alter(n, { quorate: primary })))
}

function onLogMembers(x: LogLawsWork, { members }: LogMembers, node: NodeId): void {
  const n = logged(x, node)
  x.assert(99, 'verdictOfTheRing', !differsFrom(n.view, members))
  if (x.asked(100, same(n.members, members) && size(members) !== 0)) {
    const quorate = n.quorate
    if (quorate !== null) {
      checkQuorum(x, node, n, members, quorate)
    } else {}
  }
}

function install(
  x: LogLawsWork,
  node: NodeId,
  ring: Ring,
  joined: SortedSet<NodeId> | null,
  left: SortedSet<NodeId> | null,
): void {
  const { state } = x
  const n = logged(x, node)
  x.assert(0, 'formedAfterRecovery', n.due || n.place === 'Operating' || n.place === 'Unsure' || !n.detailed)
  if (x.asked(1, n.stored >= 0)) {
    x.assert(2, 'ringAsStored', ring.seq === n.stored)
  } else {
    x.assert(3, 'ringSeqRises', ring.seq > n.seq)
  }
  if (joined !== null) {
    x.assert(4, 'joinedAreMembers', n.view === null || subset(joined, viewOf(n)))
    const moved = without(viewOf(n), joined)
    if (left !== null) {
      checkDifference(x, n, joined, left)
    } else {}
    if (x.asked(5, n.view !== null)) {
      x.assert(6, 'movedTogether', !n.due || !hasWholeToken(n) || same(moved, toSet(n.transitional)))
    }
    if (x.asked(7, knowsSyncViews(n))) {
      x.assert(8, 'joinedIsDifference', same(n.came, joinedOf(n, moved)))
      x.assert(9, 'leftIsDifference', same(n.went, leftOf(n, moved)))
    }
  } else {}
  if (x.asked(10, n.view !== null)) {
    const members = viewOf(n)
    const m = ringRecord(x, ring)
    x.assert(11, 'oneMembership', !differsFrom(m.members, members))
    x.assert(
      12,
      'oneRingOfSequence',
      pairs(state.rings).every(
        ([r, o]) => r.seq !== ring.seq || same(r, ring) || !meets(o.members ?? emptySet<NodeId>(), members)
      ),
    )
    recordOrigin(x, node, ring, n, joined)
  }
  const gone = left ?? emptySet<NodeId>()
  state.nodes = x.wrote(
    13,
    put(
      state.nodes,
      node,
      alter(n, {
        place: 'Operating',
        base: 'Operating',
        detailed: n.due,
        seq: Math.max(n.seq, ring.seq),
        stored: -1,
        ring,
        members: n.view,
        due: false,
        complete: false,
        left,
        owed: n.due && n.leaves !== null ? without(gone, n.leaves ?? emptySet<NodeId>()) : null,
        leaves: n.due ? emptySet<NodeId>() : null,
      }),
    ),
  )
}

/** Checks that the new membership is the old one, minus the nodes that left, plus those that joined. */
function checkDifference(x: LogLawsWork, n: LoggedNode, came: SortedSet<NodeId>, went: SortedSet<NodeId>): void {
  const old = n.members
  if (old !== null) {
    x.assert(14, 'leftWereMembers', subset(went, old))
    x.assert(
      15,
      'membersAddUp',
      !meets(without(old, went), came) && (n.view === null || same(viewOf(n), union(without(old, went), came))),
    )
  } else {}
}

/**
 * Records a node's previous ring. Two members must list each other as transitional exactly if they come from the same ring.
 */
function recordOrigin(x: LogLawsWork, node: NodeId, ring: Ring, n: LoggedNode, joined: SortedSet<NodeId> | null): void {
  const m = ringRecord(x, ring)
  if (joined === null) {
    storeRing(x, ring, alter(m, { members: n.view }))
  } else {
    const moved = without(viewOf(n), joined)
    x.assert(16, 'comesAsCommitted', n.ring === null || get(m.olds, node) === null || same(get(m.olds, node), n.ring))
    const old = same(n.members, emptySet<NodeId>()) ? justStarted(node) : n.ring
    if (old === null) {
      storeRing(x, ring, alter(m, { members: n.view }))
    } else {
      x.assert(
        17,
        'movedTogether',
        pairs(m.from).every(
          ([other, theirs]) => other === node ||
            has(moved, other) === same(theirs, old) &&
              has(get(m.moved, other) ?? emptySet<NodeId>(), node) === same(theirs, old)
        ),
      )
      storeRing(
        x,
        ring,
        alter(m, {
          members: n.view,
          from: merge(m.from, mapOf<NodeId, Ring>([[node, old]])),
          moved: merge(m.moved, mapOf<NodeId, SortedSet<NodeId>>([[node, moved]])),
        }),
      )
    }
  }
}

function checkQuorum(x: LogLawsWork, node: NodeId, n: LoggedNode, members: SortedSet<NodeId>, quorate: boolean): void {
  const { state } = x
  const ring = n.ring
  if (ring !== null) {
    const m = ringRecord(x, ring)
    if (x.asked(18, !has(m.verdicts, node))) {
      x.assert(19, 'oneVerdict', state.mayDiffer || m.verdicts.values.every(theirs => theirs === quorate))
      storeRing(x, ring, alter(m, { verdicts: merge(m.verdicts, mapOf<NodeId, boolean>([[node, quorate]])) }))
    }
  } else {}
  const total = sum(pairs(state.votes).filter(([who, v]) => has(members, who)).map(([who, v]) => v), '384:17')
  const needed = Math.max(
    div(int(state.expected + 2, '386:23'), 2, '386:22'),
    div(int(total + 2, '386:45'), 2, '386:44'),
  )
  const most: number = state.pair && size(members) <= 2 ? 1 : needed
  const least2: number = state.halves ? Math.min(most, div(state.expected, 2, '389:42')) : most
  if (x.asked(20, subset(members, keysOf(state.votes)))) {
    x.assert(21, 'quorateHasVotes', !state.countsLeast || !quorate || total >= least2)
    x.assert(22, 'votesMakeQuorate', !state.countsMost || quorate || total < most)
  }
}

/**
 * Stores a ring's record. At most 256 rings are kept, and those with the lowest sequence number are dropped first.
 */
function storeRing(x: LogLawsWork, ring: Ring, m: LoggedRing): void {
  const { state } = x
  if (x.asked(23, !has(state.rings, ring) && size(state.rings) >= 256)) {
    const edge = min(new List<number>(state.rings.keys.map(r => r.seq)), '399:18')
    state.rings = x.wrote(24, keepPairs(state.rings, (r2, one) => r2.seq > edge))
  }
  state.rings = x.wrote(25, put(state.rings, ring, m))
}

function logged({ state }: LogLawsReading, node: NodeId): LoggedNode {
  return get(state.nodes, node) ?? unknown_(-1)
}

function ringRecord({ state }: LogLawsReading, ring: Ring): LoggedRing {
  return get(state.rings, ring) ??
    LoggedRing$({
      members: null,
      olds: emptyMap<NodeId, Ring>(),
      from: emptyMap<NodeId, Ring>(),
      moved: emptyMap<NodeId, SortedSet<NodeId>>(),
      verdicts: emptyMap<NodeId, boolean>(),
    })
}

function isIn(all: SortedSet<NodeId> | null, member: NodeId): boolean | null {
  if (all === null) return null
  return has(all, member)
}

/** Tests whether the node is in Recovery and has logged an old ring for each listed member of the commit token. */
function isWhole(n: LoggedNode): boolean {
  return n.complete && n.place === 'Recovering' && same(toSet(n.positions), keysOf(n.olds))
}

/** Returns the transitional membership according to the commit token. */
function stayed(n: LoggedNode, node: NodeId): SortedSet<NodeId> {
  return setOf<NodeId>(
    pairs(n.olds).filter(([m, old]) => same(old, get(n.olds, node)) && isIn(n.members, m) === true).map(
      ([m, old]) => m
    ),
  )
}

function viewOf(n: LoggedNode): SortedSet<NodeId> {
  const them = n.view
  if (them === null) return emptySet<NodeId>()
  return them
}

function syncedOf(n: LoggedNode): SortedSet<NodeId> {
  const them = n.synced
  if (them === null) return emptySet<NodeId>()
  return them
}

function knowsSyncViews(n: LoggedNode): boolean {
  return n.view !== null && n.synced !== null
}

/**
 * A synchronised member outside the transitional membership counts as having left, even if it is in the new ring.
 */
function leftOf(n: LoggedNode, moved: SortedSet<NodeId>): SortedSet<NodeId> {
  return without(syncedOf(n), moved)
}

function joinedOf(n: LoggedNode, moved: SortedSet<NodeId>): SortedSet<NodeId> {
  return without(viewOf(n), intersect(syncedOf(n), moved))
}

function hasWholeToken(n: LoggedNode): boolean {
  return n.complete && size(n.positions) !== 0 && same(toSet(n.positions), keysOf(n.olds))
}

/** Returns a placeholder for the old ring of a node that has just started. No other node shares that ring. */
function justStarted(node: NodeId): Ring {
  return Ring$({ rep: node, seq: -1 })
}

const settings: Settings<LogLawsConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'assert', file, line: 260, column: 33, text: 'n.awaitsRingId or n.inPhase == Operating or n.inPhase == Unsure or not n.detailed' },
  /* 1 */ { kind: 'if', file, line: 261, column: 8, text: 'n.stored >= 0' },
  /* 2 */ { kind: 'assert', file, line: 262, column: 28, text: 'ring.seq == n.stored' },
  /* 3 */ { kind: 'assert', file, line: 264, column: 28, text: 'ring.seq > n.seq' },
  /* 4 */ { kind: 'assert', file, line: 267, column: 32, text: 'n.view == None or came subset viewOf(n)' },
  /* 5 */ { kind: 'if', file, line: 270, column: 10, text: 'n.view != None' },
  /* 6 */ { kind: 'assert', file, line: 271, column: 31, text: 'n.awaitsRingId implies not hasWholeToken(n) or moved == toSet(n.transitional)' },
  /* 7 */ { kind: 'if', file, line: 273, column: 10, text: 'knowsSyncViews(n)' },
  /* 8 */ { kind: 'assert', file, line: 274, column: 36, text: 'n.came == joinedOf(n, moved)' },
  /* 9 */ { kind: 'assert', file, line: 275, column: 34, text: 'n.went == leftOf(n, moved)' },
  /* 10 */ { kind: 'if', file, line: 278, column: 8, text: 'n.view != None' },
  /* 11 */ { kind: 'assert', file, line: 281, column: 29, text: 'not differsFrom(m.members, members)' },
  /* 12 */ { kind: 'assert', file, line: 284, column: 9, text: 'forall r, o in rings: r.seq != ring.seq or r == ring or not o.members ?? {} meets members' },
  /* 13 */ { kind: 'assign', file, line: 288, column: 5, text: 'nodes[node] := n with { inPhase: Operating, base: Operating, detailed: n.awaitsRingId, seq: max(n.seq, ring.seq), stored: -1, ring: Some(ring), members: n.view, awaitsRingId: false, complete: false, left: left, unreported: if n.awaitsRingId and n.leaves != None then Some(gone - (n.leaves ?? {})) else None, leaves: if n.awaitsRingId then Some({}) else None }', field: 'nodes' },
  /* 14 */ { kind: 'assert', file, line: 309, column: 31, text: 'went subset old' },
  /* 15 */ { kind: 'assert', file, line: 310, column: 28, text: 'not old - went meets came and (n.view == None or viewOf(n) == old - went + came)' },
  /* 16 */ { kind: 'assert', file, line: 322, column: 34, text: 'n.ring == None or get(m.olds, node) == None or get(m.olds, node) == n.ring' },
  /* 17 */ { kind: 'assert', file, line: 327, column: 15, text: 'forall other, theirs in m.from: other == node or (other in moved) == (theirs == old) and (node in get(m.moved, other) ?? {}) == (theirs == old)' },
  /* 18 */ { kind: 'if', file, line: 378, column: 10, text: 'node not in m.verdicts' },
  /* 19 */ { kind: 'assert', file, line: 380, column: 28, text: 'mayDiffer or forall other, theirs in m.verdicts: theirs == quorate' },
  /* 20 */ { kind: 'if', file, line: 390, column: 8, text: 'members subset keys(votes)' },
  /* 21 */ { kind: 'assert', file, line: 391, column: 31, text: 'not countsLeast or not quorate or total >= least' },
  /* 22 */ { kind: 'assert', file, line: 392, column: 32, text: 'not countsMost or quorate or total < most' },
  /* 23 */ { kind: 'if', file, line: 398, column: 8, text: 'ring not in rings and size(rings) >= 256' },
  /* 24 */ { kind: 'assign', file, line: 400, column: 7, text: 'rings := { r: one for r, one in rings where r.seq > edge }', field: 'rings' },
  /* 25 */ { kind: 'assign', file, line: 402, column: 5, text: 'rings[ring] := m', field: 'rings' },
  /* 26 */ { kind: 'assign', file, line: 48, column: 5, text: 'votes := options.votes', field: 'votes' },
  /* 27 */ { kind: 'assign', file, line: 49, column: 5, text: 'expected := options.expectedVotes ?? configured', field: 'expected' },
  /* 28 */ { kind: 'assign', file, line: 50, column: 5, text: 'pair := options.twoNode', field: 'pair' },
  /* 29 */ { kind: 'assign', file, line: 51, column: 5, text: 'halves := not options.tieBreaker is Off', field: 'halves' },
  /* 30 */ { kind: 'assign', file, line: 52, column: 5, text: 'countsLeast := not shifts', field: 'countsLeast' },
  /* 31 */ { kind: 'assign', file, line: 54, column: 5, text: 'countsMost := not shifts and not waits and expected >= configured', field: 'countsMost' },
  /* 32 */ { kind: 'assign', file, line: 55, column: 5, text: 'mayDiffer := shifts or halves or waits', field: 'mayDiffer' },
  /* 33 */ { kind: 'assign', file, line: 58, column: 5, text: 'countsLeast := false', field: 'countsLeast' },
  /* 34 */ { kind: 'assign', file, line: 59, column: 5, text: 'countsMost := false', field: 'countsMost' },
  /* 35 */ { kind: 'assign', file, line: 64, column: 5, text: 'nodes[node] := unknown( n.seq ) with { inPhase: Booting, base: Booting, members: Some({}), synced: Some({}), done: true, leaves: Some({}), left: Some({}), unreported: Some({}), quorate: Some(false) }', field: 'nodes' },
  /* 36 */ { kind: 'assign', file, line: 81, column: 5, text: 'nodes[node] := unknown(if n.stored >= 0 then n.stored - 1 else n.seq)', field: 'nodes' },
  /* 37 */ { kind: 'assert', file, line: 88, column: 29, text: 'ring.rep == node' },
  /* 38 */ { kind: 'assert', file, line: 90, column: 26, text: 'ring.seq > n.seq' },
  /* 39 */ { kind: 'assign', file, line: 91, column: 5, text: 'nodes[node] := n with { seq: ring.seq, ring: Some(ring) }', field: 'nodes' },
  /* 40 */ { kind: 'assert', file, line: 95, column: 26, text: 'seq > n.seq' },
  /* 41 */ { kind: 'assign', file, line: 96, column: 5, text: 'nodes[node] := n with { seq: seq, stored: seq }', field: 'nodes' },
  /* 42 */ { kind: 'assert', file, line: 103, column: 34, text: 'not n.awaitsRingId' },
  /* 43 */ { kind: 'assert', file, line: 105, column: 30, text: 'n.inPhase == Unsure or not n.detailed or isPossibleCause(c, n)' },
  /* 44 */ { kind: 'assert', file, line: 107, column: 31, text: 'not differsFrom(n.unreported, {})' },
  /* 45 */ { kind: 'assign', file, line: 108, column: 5, text: 'nodes[node] := n with { inPhase: Gathering, base: if n.mustGather then n.base else if n.detailed then n.inPhase else Unsure, cause: cause, mustGather: false, detailed: true, stored: -1, complete: false }', field: 'nodes' },
  /* 46 */ { kind: 'assert', file, line: 120, column: 28, text: 'mayBe(n, place)' },
  /* 47 */ { kind: 'assert', file, line: 126, column: 31, text: 'mayBe(n, Gathering) or again' },
  /* 48 */ { kind: 'assign', file, line: 127, column: 5, text: 'nodes[node] := n with { inPhase: Committing, base: if again then n.inPhase else Committing, mustGather: again, detailed: true, complete: false }', field: 'nodes' },
  /* 49 */ { kind: 'assert', file, line: 137, column: 33, text: 'mayBe(n, Committing) and not n.mustGather' },
  /* 50 */ { kind: 'assign', file, line: 138, column: 5, text: 'nodes[node] := n with { inPhase: Recovering, base: Recovering, detailed: true, complete: true, transitional: [], positions: [], olds: {} }', field: 'nodes' },
  /* 51 */ { kind: 'assert', file, line: 150, column: 38, text: 'mayBe(n, Recovering)' },
  /* 52 */ { kind: 'assign', file, line: 151, column: 5, text: 'nodes[node] := n with { inPhase: Operating, base: Operating, detailed: true, awaitsRingId: true }', field: 'nodes' },
  /* 53 */ { kind: 'if', file, line: 158, column: 8, text: 'n.complete' },
  /* 54 */ { kind: 'assert', file, line: 159, column: 32, text: 'n.inPhase == Recovering and place == size(n.transitional) and n.positions == []' },
  /* 55 */ { kind: 'assert', file, line: 160, column: 28, text: 'place < mostNodes' },
  /* 56 */ { kind: 'assert', file, line: 161, column: 25, text: 'ascends(n.transitional, member)' },
  /* 57 */ { kind: 'assert', file, line: 162, column: 31, text: 'n.members == None or Some(true) == isIn(n.members, member)' },
  /* 58 */ { kind: 'assign', file, line: 163, column: 7, text: 'nodes[node] := n with { transitional: append(n.transitional, member) }', field: 'nodes' },
  /* 59 */ { kind: 'if', file, line: 172, column: 8, text: 'n.complete' },
  /* 60 */ { kind: 'assert', file, line: 173, column: 32, text: 'n.inPhase == Recovering and place == size(n.positions) and size(n.olds) == place' },
  /* 61 */ { kind: 'assert', file, line: 174, column: 28, text: 'place < mostNodes' },
  /* 62 */ { kind: 'assert', file, line: 175, column: 25, text: 'ascends(n.positions, member)' },
  /* 63 */ { kind: 'assign', file, line: 176, column: 7, text: 'nodes[node] := n with { positions: append(n.positions, member) }', field: 'nodes' },
  /* 64 */ { kind: 'if', file, line: 182, column: 8, text: 'n.complete and n.positions != []' },
  /* 65 */ { kind: 'assert', file, line: 184, column: 32, text: 'n.inPhase == Recovering and member not in keys(n.olds)' },
  /* 66 */ { kind: 'assert', file, line: 185, column: 32, text: 'member != node or n.ring == None or n.ring == Some(old)' },
  /* 67 */ { kind: 'assign', file, line: 186, column: 7, text: 'nodes[node] := n with { olds: n.olds + { member: old } }', field: 'nodes' },
  /* 68 */ { kind: 'if', file, line: 187, column: 10, text: 'n.stored >= 0' },
  /* 69 */ { kind: 'assert', file, line: 188, column: 27, text: 'old.seq < n.stored' },
  /* 70 */ { kind: 'assert', file, line: 191, column: 32, text: 'get(m.olds, member) ?? old == old' },
  /* 71 */ { kind: 'assert', file, line: 192, column: 34, text: 'get(m.from, member) ?? old in { old, justStarted(member) }' },
  /* 72 */ { kind: 'assign', file, line: 202, column: 30, text: 'nodes[node] := logged(node) with { detailedSync: true }', field: 'nodes' },
  /* 73 */ { kind: 'assert', file, line: 205, column: 23, text: 'node in members' },
  /* 74 */ { kind: 'assert', file, line: 206, column: 30, text: 'mayBe(n, Recovering) or n.inPhase == Operating and not n.awaitsRingId' },
  /* 75 */ { kind: 'if', file, line: 207, column: 8, text: 'n.complete and n.inPhase == Recovering' },
  /* 76 */ { kind: 'assert', file, line: 208, column: 27, text: 'toSet(n.positions) == members and keys(n.olds) == members' },
  /* 77 */ { kind: 'assert', file, line: 209, column: 39, text: 'n.members == None or toSet(n.transitional) == stayed(n, node)' },
  /* 78 */ { kind: 'assign', file, line: 211, column: 5, text: 'nodes[node] := n with { view: Some(members), synced: if n.done or n.detailedSync then n.synced else None, done: false, came: {}, went: {} }', field: 'nodes' },
  /* 79 */ { kind: 'assert', file, line: 226, column: 30, text: 'n.view == None or members subset viewOf(n)' },
  /* 80 */ { kind: 'if', file, line: 227, column: 8, text: 'isWhole(n)' },
  /* 81 */ { kind: 'assert', file, line: 228, column: 34, text: 'not knowsSyncViews(n) or members == joinedOf(n, toSet(n.transitional))' },
  /* 82 */ { kind: 'assign', file, line: 230, column: 5, text: 'nodes[node] := n with { came: members }', field: 'nodes' },
  /* 83 */ { kind: 'if', file, line: 234, column: 8, text: 'isWhole(n)' },
  /* 84 */ { kind: 'assert', file, line: 235, column: 32, text: 'not knowsSyncViews(n) or members == leftOf(n, toSet(n.transitional))' },
  /* 85 */ { kind: 'assign', file, line: 237, column: 5, text: 'nodes[node] := n with { went: members }', field: 'nodes' },
  /* 86 */ { kind: 'if', file, line: 254, column: 8, text: 'n.view != None' },
  /* 87 */ { kind: 'assert', file, line: 254, column: 45, text: 'ring.rep == min(viewOf(n))' },
  /* 88 */ { kind: 'if', file, line: 340, column: 8, text: 'n.leaves != None and isIn(n.members, member) == Some(true)' },
  /* 89 */ { kind: 'assign', file, line: 341, column: 7, text: 'nodes[node] := n with { leaves: Some((n.leaves ?? {}) + { member }) }', field: 'nodes' },
  /* 90 */ { kind: 'assert', file, line: 346, column: 28, text: 'n.left == None or failed subset n.left ?? {}' },
  /* 91 */ { kind: 'assert', file, line: 347, column: 31, text: 'not differsFrom(n.unreported, failed)' },
  /* 92 */ { kind: 'assign', file, line: 348, column: 5, text: 'nodes[node] := n with { unreported: if n.unreported == None then None else Some({}) }', field: 'nodes' },
  /* 93 */ { kind: 'assign', file, line: 355, column: 5, text: 'nodes[node] := n with { synced: n.view, done: true, detailedSync: true }', field: 'nodes' },
  /* 94 */ { kind: 'assert', file, line: 359, column: 34, text: 'not n.awaitsRingId' },
  /* 95 */ { kind: 'assert', file, line: 360, column: 31, text: 'not differsFrom(n.unreported, {})' },
  /* 96 */ { kind: 'assign', file, line: 361, column: 5, text: 'nodes[node] := n with { synced: n.view, done: true }', field: 'nodes' },
  /* 97 */ { kind: 'assert', file, line: 365, column: 26, text: 'n.quorate != Some(primary)' },
  /* 98 */ { kind: 'assign', file, line: 366, column: 5, text: 'nodes[node] := n with { quorate: Some(primary) }', field: 'nodes' },
  /* 99 */ { kind: 'assert', file, line: 370, column: 30, text: 'not differsFrom(n.view, members)' },
  /* 100 */ { kind: 'if', file, line: 371, column: 8, text: 'n.members == Some(members) and members != {}' },
]

const rules: Rules<LogLawsConfig, LogLawsState> = {
  state: [
    { name: 'nodes', shape: { kind: 'map', key: { kind: 'node' }, of: LoggedNodeShape }, durable: false },
    { name: 'rings', shape: { kind: 'map', key: RingShape, of: LoggedRingShape }, durable: false },
    { name: 'votes', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'int' } }, durable: false },
    { name: 'expected', shape: { kind: 'int' }, durable: false },
    { name: 'countsLeast', shape: { kind: 'bool' }, durable: false },
    { name: 'countsMost', shape: { kind: 'bool' }, durable: false },
    { name: 'pair', shape: { kind: 'bool' }, durable: false },
    { name: 'halves', shape: { kind: 'bool' }, durable: false },
    { name: 'mayDiffer', shape: { kind: 'bool' }, durable: false },
  ],
  fresh,
  react,
  draft: (before, write) => produce<LogLawsState, Open<LogLawsState>>(before, write),
}

export const LogLaws: Machine<LogLawsConfig, LogLawsState> = {
  kind: 'monitor',
  name: 'LogLaws',
  module: 'totem/properties/logs',
  hash: $hashes['totem/properties/logs.LogLaws'],
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [],
  receives: [],
  hears: [
    LogOptionsShape,
    LogVotesChangeShape,
    LogStartShape,
    LogGapShape,
    LogLoadedShape,
    LogStoredShape,
    LogGatherShape,
    LogLostShape,
    LogCommitShape,
    LogRecoveryShape,
    LogOperationalShape,
    LogTransitionalShape,
    LogPositionShape,
    LogPreviousShape,
    LogSyncBeginsShape,
    LogSyncMembersShape,
    LogSyncJoinedShape,
    LogSyncLeftShape,
    LogFormedShape,
    LogFormedByAddressShape,
    LogLeaveHeardShape,
    LogLeaveMissedShape,
    LogSyncCommittedShape,
    LogSyncedShape,
    LogPrimaryShape,
    LogMembersShape,
  ],
  sends: [],
  emits: [],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
