// Written by `npm run gen` from spec/totem/evs.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../src/core/machine.ts'
import {
  alter,
  append,
  concat,
  drop,
  emptyMap,
  emptySet,
  get,
  has,
  includes,
  indices,
  keepPairs,
  last,
  meets,
  only,
  pairs,
  put,
  size,
  subset,
  take,
  toList,
  toSet,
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
  takeStep,
} from '../../src/core/reduce.ts'
import { List, type SortedMap, type SortedSet, maker, mapOf, same, setOf } from '../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../src/core/work.ts'
import { $hashes } from '../hashes.ts'
import {
  type Cause,
  type CommitToken,
  CommitTokenShape,
  type Entry,
  EntryShape,
  type GatherEntered,
  GatherEnteredShape,
  type HoldCancel,
  HoldCancelShape,
  type Join,
  JoinShape,
  type Mcast,
  McastShape,
  type MergeDetect,
  MergeDetectShape,
  type RetransmitRequest,
  type RingExhausted,
  RingExhaustedShape,
  type SavedToken,
  SavedTokenShape,
  type Sequenced,
  SequencedShape,
  type Token,
  TokenShape,
  ringSuccessor,
} from '../totem/evs/messages.ts'
import { type AwaitSave, AwaitSaveShape, type SaveEnded, SaveEndedShape } from '../totem/saves.ts'
import {
  type AwaitStability,
  AwaitStabilityShape,
  type Body,
  BodyShape,
  type Delivered,
  DeliveredShape,
  type Installed,
  InstalledShape,
  type Leave,
  LeaveShape,
  type MessagesStable,
  MessagesStableShape,
  type RenewRing,
  RenewRingShape,
  type Ring,
  RingShape,
  type Send,
  SendShape,
  type SendTogether,
  SendTogetherShape,
  type SequencedMessage,
  SequencedMessageShape,
  type SyncDone,
  SyncDoneShape,
  type TransitionalInstalled,
  TransitionalInstalledShape,
} from '../totem/types.ts'

/**
 * The Totem single-ring protocol of corosync 3.1. It agrees on a membership (a *ring*) and delivers multicasts in one total order,
 * with extended virtual synchrony (EVS). Where corosync differs from the paper (Amir, Moser, Melliar-Smith, Agarwal, Ciarfella: "The
 * Totem Single-Ring Ordering and Membership Protocol", 1995), this machine follows corosync. The exception is safe delivery (`safe`),
 * whose flag corosync transmits but ignores.
 *
 * Messages (`totem/evs/messages`). `Token` circulates and grants the right to send, and `Mcast` carries a numbered message. `Join`
 * proposes a membership, and `CommitToken` confirms it. `MergeDetect` announces a ring to other partitions. `HoldCancel` asks the
 * representative (the member with the lowest id) to release an idle token. The layer above uses the signals of `totem/types`.
 *
 * A normal run:
 *
 * 1. Gather (`totem/evs/gather`). Each node sends `Join` with its sets `proc` and `failed`, until all candidates send the same sets.
 * 2. Commit (`totem/evs/commit`). The representative sends a `CommitToken` around the candidates. Each stores the new ring sequence
 * number and adds the state of its old ring. The second rotation shows all entries to all members.
 * 3. Recovery (`totem/evs/recovery`). Members of the same old ring retransmit the messages that some of them lack. Each then delivers
 * the old ring's remaining messages, the transitional configuration and the regular configuration.
 * 4. Operational (this file and `totem/evs/delivery`). The token holder retransmits requested messages, requests its own missing
 * ones, and numbers and sends new ones. Every member delivers messages in the order of their numbers.
 * 5. Token loss, a join, a message from another ring or a counter that reaches `renewAt` starts Gather again.
 *
 * Invariants, with their property names and some of the models in totem/models that check them:
 *
 * - A ring id has one membership, and a node's ring sequence numbers rise, even across crashes: `sameMembers` and `rises`, in `Evs2`,
 * `Evs2Crash` and `Evs2Split`.
 * - Members deliver each message at most once and in order. Members that move to the next ring together have delivered the same
 * messages: `once`, `ordered` and `atomic`, in `Order2`, `OrderSplit` and `Formed3Crash`.
 * - A message is released only when every member has received it: `releasedByAll`, in all models derived from `RingRules`.
 * - No counter outgrows its field on the wire: `countersFit`, in `RenewsByHops` and `RenewsByMessages`.
 * - Connected nodes form one ring soon after the last fault: `formsSoon` and `settles`, in the simulations `Steps` and `Storm`.
 *
 * The *aru* ("all received up to") is the highest sequence number up to which a node has every message. A *visit* is one receipt of
 * the token, and the *hop* counts how often the token has been forwarded (corosync's `token_seq`).
 *
 * Not modelled: the pause timer (a host that was suspended drains its socket itself), the interface check, the heartbeat (off by
 * default), the random delay before a join (`send_join`, 0 by default), and the opposite byte order inside stored messages.
 *
 * Deliberate differences from corosync:
 *
 * - Counters never wrap. The members form a new ring before that, on which they begin at 0. To corosync this is an ordinary join.
 * - Commit drops a multicast of the ring being formed, which no member can have sent yet. corosync stores it with the old ring's.
 * - A node gives up a Recovery that waits for a new message of the ring, where corosync waits until it fails to receive.
 * - Unless `answersStaleJoins` is set, two kinds of join get no answer, because the answers can livelock
 * (src/docs/findings.md): a join whose only news is the failed set of another ring, and a join that lists this node as failed
 * but predates its ring. For the same reason, a node whose Recovery is interrupted drops accusations that the sender has dropped.
 */

const file = 'spec/totem/evs.mu'
const { div, int, itemAt, max, maxOf, min, mod, range, round, valueAt, within } = partialOps(file)

const tokenLost$ = maker<Named>('kind')
const resend$ = maker<Named>('kind')
const holdToken$ = maker<Named>('kind')
const joinAgain$ = maker<Named>('kind')
const consensusLost$ = maker<Named>('kind')
const mergeCheck$ = maker<Named>('kind')
const Ring$ = maker<Ring>('rep', 'seq')
const Nothing$ = maker<SavedToken>('kind')
const Ringing$ = maker<SavedToken>('kind', 'token')
const MergeDetect$ = maker<MergeDetect>('kind', 'ring')
const Token$ = maker<Token>('kind', 'ring', 'seq', 'hop', 'aru', 'aruBy', 'missing', 'fcc', 'backlog', 'moreOld')
const Join$ = maker<Join>('kind', 'proc', 'failed', 'ringSeq', 'leaving')
const RingExhausted$ = maker<RingExhausted>('kind', 'ring')
const Mcast$ = maker<Mcast>('kind', 'of')
const RetransmitRequest$ = maker<RetransmitRequest>('ring', 'seq')
const SequencedMessage$ = maker<SequencedMessage>('ring', 'seq', 'ordinal', 'from', 'safe', 'body')
const Sequenced$ = maker<Sequenced>('kind', 'of')
const Delivered$ = maker<Delivered>('kind', 'of')
const MessagesStable$ = maker<MessagesStable>('kind', 'ring')
const HoldCancel$ = maker<HoldCancel>('kind', 'ring')
const GatherEntered$ = maker<GatherEntered>('kind', 'cause')
const CommitToken$ = maker<CommitToken>('kind', 'ring', 'hop', 'moreOld', 'members', 'entries', 'index')
const Entry$ = maker<Entry>('oldRing', 'aru', 'delivered', 'received')
const Forming$ = maker<SavedToken>('kind', 'token', 'next')
const Old$ = maker<Body>('kind', 'of')
const TransitionalInstalled$ = maker<TransitionalInstalled>('kind', 'ring', 'members')
const Installed$ = maker<Installed>('kind', 'ring', 'members')
const AwaitSave$ = maker<AwaitSave>('kind', 'owner', 'number')

export type EvsPhase = 'Gather' | 'Commit' | 'Recovery' | 'Operational'

export interface EvsConfig {
  /** The nodelist, including this node. */
  readonly peers: SortedSet<NodeId>
  readonly token: number
  readonly tokenRetransmit: number
  readonly hold: number
  readonly join: number
  readonly consensus: number
  readonly merge: number
  /** The representative holds an idle token after this many visits (`seqno_unchanged_const`). */
  readonly seqnoUnchanged: number
  /** The most messages per visit (`max_messages`) and per rotation (`window_size`), including retransmissions. */
  readonly maxMessages: number
  readonly window: number
  /** A message is requested once it has been missing for this many visits (`miss_count_const`). */
  readonly missCount: number
  /**
   * A node leaves the ring once it has kept the token's aru from advancing for more visits than this (`fail_recv_const`).
   */
  readonly failToReceive: number
  /** A token with requests on it is not held (`cancel_token_hold_on_retransmit`). */
  readonly cancelHoldOnRetransmit: boolean
  /** Stale joins are answered too, and a stalled Recovery continues, as in corosync. Both can livelock. */
  readonly answersStaleJoins: boolean
  /** Every message is delivered only once every member has it. corosync never does this. */
  readonly safe: boolean
  /**
   * A ring is renewed when its token's `seq` or `hop` reaches this value. Both have 32 bits on the wire, and this is below 2^31.
   */
  readonly renewAt: number
  /**
   * The least count of ring sequence numbers that are reserved ahead (see `totem/evs/reservation`). Each ring takes four.
   */
  readonly reserve: number
}

export interface EvsState {
  readonly phase: EvsPhase
  /**
   * The sequence number of the last ring that this node committed to, or has reserved. It keeps a restarted node from creating a
   * ring id twice.
   */
  readonly stored: number
  /** The ring that this node last committed to, whether or not it was installed. */
  readonly ring: Ring
  /** The last installed ring. It and `members` are kept through any number of interrupted membership changes. */
  readonly oldRing: Ring
  /** Commit has copied `ring` to `oldRing`, and must not do so again before a ring is installed. */
  readonly oldSaved: boolean
  readonly members: SortedSet<NodeId>
  /** The highest ring sequence number that this node has seen. */
  /** highestRingSeq */ readonly heardSeq: number
  /** The nodes considered for the next ring, and those among them that are considered failed. */
  readonly proc: SortedSet<NodeId>
  readonly failed: SortedSet<NodeId>
  /**
   * The installed ring's messages that are not yet released. All up to `aru` were received, and `high` is the highest received.
   */
  readonly store: SortedMap<number, SequencedMessage>
  readonly aru: number
  readonly high: number
  readonly delivered: number
  readonly released: number
  /** Messages that wait for the token: `urgent` holds those of service synchronisation, and `queue` all others. */
  readonly urgent: List<Body>
  readonly queue: List<Body>
  /** The services are still synchronising on this ring, so only `urgent` is sent. */
  /** awaitingSync */ readonly waiting: boolean
  /** How many messages this node has sent, whatever the ring. */
  readonly sentEver: number
  /** The hop and the aru of the last accepted token, and the sequence number of the last received one. */
  readonly myHop: number
  readonly lastAru: number
  readonly lastSeq: number
  /**
   * Counts consecutive visits without a new message, up to just above the threshold. `held`: the token is presumed to be held.
   */
  readonly unchanged: number
  readonly held: boolean
  readonly saved: SavedToken
  /** This node's contributions to the token's `fcc` and `backlog` at its last visit. */
  readonly sentLast: number
  /** backlogLast */ readonly waitedLast: number
  /** Counts consecutive visits in which a member's missing message kept the token's aru from advancing. */
  /** aruStalls */ readonly stuck: number
  /** failedToReceive */ readonly gaveUp: boolean
  /** Counts, for each sequence number, the visits at which the message was missing. */
  readonly missed: SortedMap<number, number>
  /** All members of the installed ring have every message up to this sequence number. */
  readonly safeUpTo: number
  /** The nodes whose join had the same `proc` and `failed` as this node. */
  readonly consensus: SortedSet<NodeId>
  readonly joining: List<NodeId>
  /**
   * The values of `aru` and `high` when this node left the old ring, and whether it has all of that ring's messages.
   */
  readonly oldAru: number
  readonly oldHigh: number
  readonly received: boolean
  readonly entries: List<Entry>
  /** This node, as representative, has sent the new ring's first regular token. */
  readonly originated: boolean
  /**
   * The new ring's messages, which Recovery keeps apart from `store`, and the old ring's messages that are still to be
   * retransmitted.
   */
  /** recoveryStore */ readonly fresh: SortedMap<number, SequencedMessage>
  /** retransQueue */ readonly owed: List<Body>
  /** This node has set the token's `moreOld`. */
  /** hasSetMoreOld */ readonly flagged: boolean
  /**
   * Count the consecutive visits without `moreOld`, the token's `seq` at the second of them, and the later visits at which the
   * token's aru has reached that number.
   */
  /** visitsWithoutOld */ readonly quiet: number
  readonly installSeq: number
  readonly rotations: number
  /** The last message that the pending `AwaitStability` covers. */
  readonly stableAt: number | null
  /** The part of `stored` that is known to be on disk. */
  readonly reserved: number
  readonly armed: SortedSet<Named>
}

type EvsGiven = Given<EvsConfig>
type EvsReading = Reading<EvsConfig, EvsState>
type EvsWork = Work<EvsConfig, EvsState>

const tokenLost: Named = tokenLost$({ kind: 'tokenLost' })

const resend: Named = resend$({ kind: 'resend' })

const holdToken: Named = holdToken$({ kind: 'holdToken' })

const joinAgain: Named = joinAgain$({ kind: 'joinAgain' })

const consensusLost: Named = consensusLost$({ kind: 'consensusLost' })

const mergeCheck: Named = mergeCheck$({ kind: 'mergeCheck' })

/** The state before `start`. */
function fresh({ self }: EvsGiven): EvsState {
  return {
    phase: 'Gather',
    stored: 0,
    ring: Ring$({ rep: self, seq: 0 }),
    oldRing: Ring$({ rep: self, seq: 0 }),
    oldSaved: false,
    members: emptySet<NodeId>(),
    heardSeq: 0,
    proc: emptySet<NodeId>(),
    failed: emptySet<NodeId>(),
    store: emptyMap<number, SequencedMessage>(),
    aru: 0,
    high: 0,
    delivered: 0,
    released: 0,
    urgent: List.of<Body>(),
    queue: List.of<Body>(),
    waiting: true,
    sentEver: 0,
    myHop: -1,
    lastAru: 0,
    lastSeq: 0,
    unchanged: 0,
    held: false,
    saved: Nothing$({ kind: 'Nothing' }),
    sentLast: 0,
    waitedLast: 0,
    stuck: 0,
    gaveUp: false,
    missed: emptyMap<number, number>(),
    safeUpTo: 0,
    consensus: emptySet<NodeId>(),
    joining: List.of<NodeId>(),
    oldAru: 0,
    oldHigh: 0,
    received: true,
    entries: List.of<Entry>(),
    originated: false,
    fresh: emptyMap<number, SequencedMessage>(),
    owed: List.of<Body>(),
    flagged: false,
    quiet: 0,
    installSeq: 0,
    rotations: 0,
    stableAt: null,
    reserved: 0,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: EvsState): Open<EvsState> {
  return {
    phase: state.phase,
    stored: state.stored,
    ring: state.ring,
    oldRing: state.oldRing,
    oldSaved: state.oldSaved,
    members: state.members,
    heardSeq: state.heardSeq,
    proc: state.proc,
    failed: state.failed,
    store: state.store,
    aru: state.aru,
    high: state.high,
    delivered: state.delivered,
    released: state.released,
    urgent: state.urgent,
    queue: state.queue,
    waiting: state.waiting,
    sentEver: state.sentEver,
    myHop: state.myHop,
    lastAru: state.lastAru,
    lastSeq: state.lastSeq,
    unchanged: state.unchanged,
    held: state.held,
    saved: state.saved,
    sentLast: state.sentLast,
    waitedLast: state.waitedLast,
    stuck: state.stuck,
    gaveUp: state.gaveUp,
    missed: state.missed,
    safeUpTo: state.safeUpTo,
    consensus: state.consensus,
    joining: state.joining,
    oldAru: state.oldAru,
    oldHigh: state.oldHigh,
    received: state.received,
    entries: state.entries,
    originated: state.originated,
    fresh: state.fresh,
    owed: state.owed,
    flagged: state.flagged,
    quiet: state.quiet,
    installSeq: state.installSeq,
    rotations: state.rotations,
    stableAt: state.stableAt,
    reserved: state.reserved,
    armed: state.armed,
  }
}

/** Fields that are tied to other phases go back to what they were at first; whether any was not there. */
function settle(state: Open<EvsState>, first: EvsState): boolean {
  const { phase } = state
  let settled = false
  if (phase !== 'Gather' && !same(state.consensus, first.consensus)) {
    state.consensus = first.consensus
    settled = true
  }
  if (phase !== 'Commit' && phase !== 'Recovery' && phase !== 'Operational' && !same(state.joining, first.joining)) {
    state.joining = first.joining
    settled = true
  }
  if (phase !== 'Commit' && phase !== 'Recovery' && !same(state.oldAru, first.oldAru)) {
    state.oldAru = first.oldAru
    settled = true
  }
  if (phase !== 'Commit' && phase !== 'Recovery' && !same(state.oldHigh, first.oldHigh)) {
    state.oldHigh = first.oldHigh
    settled = true
  }
  if (phase !== 'Commit' && phase !== 'Recovery' && !same(state.received, first.received)) {
    state.received = first.received
    settled = true
  }
  if (phase !== 'Recovery' && !same(state.entries, first.entries)) {
    state.entries = first.entries
    settled = true
  }
  if (phase !== 'Recovery' && !same(state.originated, first.originated)) {
    state.originated = first.originated
    settled = true
  }
  if (phase !== 'Recovery' && !same(state.fresh, first.fresh)) {
    state.fresh = first.fresh
    settled = true
  }
  if (phase !== 'Recovery' && !same(state.owed, first.owed)) {
    state.owed = first.owed
    settled = true
  }
  if (phase !== 'Recovery' && !same(state.flagged, first.flagged)) {
    state.flagged = first.flagged
    settled = true
  }
  if (phase !== 'Recovery' && !same(state.quiet, first.quiet)) {
    state.quiet = first.quiet
    settled = true
  }
  if (phase !== 'Recovery' && !same(state.installSeq, first.installSeq)) {
    state.installSeq = first.installSeq
    settled = true
  }
  if (phase !== 'Recovery' && !same(state.rotations, first.rotations)) {
    state.rotations = first.rotations
    settled = true
  }
  if (phase !== 'Operational' && !same(state.stableAt, first.stableAt)) {
    state.stableAt = first.stableAt
    settled = true
  }
  return settled
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string, phase: EvsPhase): Reaction<EvsWork> {
  return match<string, Reaction<EvsWork>>(name)
    .with('start', () => x => onStart(x))
    .with('Token', () => match<EvsPhase, Reaction<EvsWork>>(phase)
      .with('Recovery', 'Operational', () => (x, { body }) => onToken(x, body as Token))
      .with('Gather', 'Commit', () => ignoring('tokens are discarded until recovery begins'))
      .exhaustive())
    .with('RenewRing', () => x => onRenewRing(x))
    .with('holdToken', () => match<EvsPhase, Reaction<EvsWork>>(phase)
      .with('Recovery', 'Operational', () => x => onHoldToken(x))
      .with('Gather', 'Commit', () => ignoring('the held token belongs to an abandoned ring'))
      .exhaustive())
    .with('resend', () => match<EvsPhase, Reaction<EvsWork>>(phase)
      .with('Commit', 'Recovery', 'Operational', () => x => onResend(x))
      .with('Gather', () => ignoring('it is cancelled on the way into Gather'))
      .exhaustive())
    .with('HoldCancel', () => match<EvsPhase, Reaction<EvsWork>>(phase)
      .with('Commit', 'Recovery', 'Operational', () => (x, { body }) => onHoldCancel(x, body as HoldCancel))
      .with('Gather', () => (x, { body }) => onHoldCancelInGather(x, body as HoldCancel))
      .exhaustive())
    .with('Mcast', () => match<EvsPhase, Reaction<EvsWork>>(phase)
      .with('Operational', () => (x, { body }) => onMcastInOperational(x, body as Mcast))
      .with('Gather', () => (x, { body }) => onMcastInGather(x, body as Mcast))
      .with('Recovery', () => (x, { body }) => onMcastInRecovery(x, body as Mcast))
      .with('Commit', () => ignoring('neither ring takes messages now'))
      .exhaustive())
    .with('AwaitStability', () => (x, { body }) => onAwaitStability(x, body as AwaitStability))
    .with('Send', () => (x, { body }) => onSend(x, body as Send))
    .with('SendTogether', () => (x, { body }) => onSendTogether(x, body as SendTogether))
    .with('SyncDone', () => (x, { body }) => onSyncDone(x, body as SyncDone))
    .with('tokenLost', () => match<EvsPhase, Reaction<EvsWork>>(phase)
      .with('Operational', () => x => onTokenLostInOperational(x))
      .with('Gather', () => x => onTokenLostInGather(x))
      .with('Commit', () => x => onTokenLostInCommit(x))
      .with('Recovery', () => x => onTokenLostInRecovery(x))
      .exhaustive())
    .with('mergeCheck', () => match<EvsPhase, Reaction<EvsWork>>(phase)
      .with('Operational', () => x => onMergeCheck(x))
      .with('Gather', 'Commit', 'Recovery', () => ignoring('only an installed ring looks for others'))
      .exhaustive())
    .with('MergeDetect', () => match<EvsPhase, Reaction<EvsWork>>(phase)
      .with('Operational', () => (x, { body, from }) => onMergeDetectInOperational(x, body as MergeDetect, from))
      .with('Gather', () => (x, { body, from }) => onMergeDetectInGather(x, body as MergeDetect, from))
      .with('Commit', 'Recovery', () => ignoring('the ring being formed comes first'))
      .exhaustive())
    .with('joinAgain', () => match<EvsPhase, Reaction<EvsWork>>(phase)
      .with('Gather', () => x => onJoinAgain(x))
      .with('Commit', 'Recovery', 'Operational', () => ignoring('it is cancelled on the way out of Gather'))
      .exhaustive())
    .with('consensusLost', () => match<EvsPhase, Reaction<EvsWork>>(phase)
      .with('Gather', () => x => onConsensusLost(x))
      .with('Commit', 'Recovery', 'Operational', () => ignoring('it is cancelled on the way out of Gather'))
      .exhaustive())
    .with('Join', () => match<EvsPhase, Reaction<EvsWork>>(phase)
      .with('Operational', () => (x, { body, from }) => onJoinInOperational(x, body as Join, from))
      .with('Gather', () => (x, { body, from }) => onJoinInGather(x, body as Join, from))
      .with('Commit', () => (x, { body, from }) => onJoinInCommit(x, body as Join, from))
      .with('Recovery', () => (x, { body, from }) => onJoinInRecovery(x, body as Join, from))
      .exhaustive())
    .with('CommitToken', () => match<EvsPhase, Reaction<EvsWork>>(phase)
      .with('Gather', () => (x, { body }) => onCommitTokenInGather(x, body as CommitToken))
      .with('Commit', () => (x, { body }) => onCommitTokenInCommit(x, body as CommitToken))
      .with('Recovery', () => x => onCommitTokenInRecovery(x))
      .with('Operational', () => ignoring('this ring is installed'))
      .exhaustive())
    .with('SaveEnded', () => (x, { body }) => onSaveEnded(x, body as SaveEnded))
    .with('Leave', () => x => onLeave(x))
    .otherwise(() => ignoring('not handled here'))
}

/**
 * The ring sequence number continues above the stored one, so that a restarted node never mistakes its old ring for its current
 * one.
 */
function onStart(x: EvsWork): void {
  const { self, state } = x
  state.ring = x.wrote(132, Ring$({ rep: self, seq: int(state.stored + 1, '185:34') }))
  state.heardSeq = x.wrote(133, int(state.stored + 1, '186:23'))
  reserveAtStart(x)
  enterGather(x, 'InterfaceUp')
}

function onToken(x: EvsWork, token: Token): void {
  const { config, self, state } = x
  detectIdle(x, token.seq)
  if (!x.asked(134, same(token.ring, state.ring))) return x.refuse(134) // a token of another ring
  if (!x.asked(135, token.hop > state.myHop)) return x.refuse(135) // a token seen before
  // the token's sequence number is too far ahead
  if (!x.asked(136, int(token.seq - state.aru, '198:10') < 16384)) return x.refuse(136)
  const exhausted = state.phase === 'Operational' && Math.max(token.seq, token.hop) >= config.renewAt
  if (x.asked(137, exhausted)) {
    renew(x)
  }
  if (!x.asked(138, !exhausted)) return x.refuse(138) // the ring is being renewed
  const before2 = state.lastAru
  state.lastAru = x.wrote(139, token.aru)
  if (x.asked(140, state.phase === 'Operational')) {
    state.safeUpTo = x.wrote(141, Math.max(state.safeUpTo, Math.min(before2, token.aru)))
    release(x, Math.min(token.aru, before2))
    reportStability(x)
  }
  const queued: number = state.phase === 'Recovery'
    ? size(state.owed)
    : state.waiting ? size(state.urgent) : size(state.queue)
  let t: Token = token
  let allowed: number = sendAllowance(x, token, queued)
  const requested = new List<number>(
    token.missing.items.filter(m => same(m.ring, state.ring) && hasMessage(x, m.seq)).map(m => m.seq),
  )
  const resent = take(requested, allowed)
  for (const seq of resent.items) {
    retransmit(x, seq)
  }
  allowed = int(allowed - size(resent), '218:16')
  const others = new List<RetransmitRequest>(
    t.missing.items.filter(m2 => !(same(m2.ring, state.ring) && has(toSet(resent), m2.seq))),
  )
  const asked = requestMissing(x, others, t.seq)
  t = alter(t, { missing: asked })
  if (x.asked(142, config.cancelHoldOnRetransmit && (size(t.missing) > 0 || size(resent) > 0))) {
    state.held = x.wrote(143, false)
  }
  if (x.asked(
    144,
    int(int(int(state.released + 16384, '224:8') - allowed, '224:8') - config.window, '224:8') < t.seq,
  )) {
    allowed = 0
  }
  const sent = sendNew(x, t.seq, allowed)
  const total = int(size(resent) + sent, '226:17')
  t = alter(t, {
    seq: int(t.seq + sent, '228:12'),
    fcc: Math.max(int(int(t.fcc + total, '229:16') - state.sentLast, '229:16'), 0),
    backlog: Math.max(int(int(t.backlog + queued, '230:20') - state.waitedLast, '230:20'), 0),
  })
  state.sentLast = x.wrote(145, total)
  state.waitedLast = x.wrote(146, queued)
  if (x.asked(147, state.aru < t.aru || t.aruBy === self || t.aruBy === null)) {
    t = alter(t, { aru: state.aru, aruBy: state.aru === t.seq ? null : self })
  }
  state.stuck = x.wrote(148, t.aru === before2 && t.aruBy !== null ? int(state.stuck + 1, '237:62') : 0)
  if (x.asked(149, state.stuck > config.failToReceive && t.aruBy === self)) {
    state.gaveUp = x.wrote(150, true)
    state.failed = x.wrote(151, union(state.failed, setOf<NodeId>([self])))
    if (x.asked(152, state.phase === 'Recovery')) {
      restoreOldRing(x)
    }
    enterGather(x, 'FailedToReceive')
  } else {
    state.myHop = x.wrote(153, token.hop)
    t = alter(t, { hop: int(t.hop + 1, '246:26') })
    if (x.asked(154, state.phase === 'Recovery')) {
      t = countRotation(x, t)
    }
    state.saved = x.wrote(155, Ringing$({ kind: 'Ringing', token: t }))
    const holds = isRep(x) && state.held
    if (x.asked(156, !holds)) {
      sendSaved(x)
    }
    if (x.asked(157, state.phase === 'Operational')) {
      deliver(x)
    }
    x.arm(tokenLost, config.token)
    x.arm(resend, config.tokenRetransmit)
    if (x.asked(158, holds)) {
      x.arm(holdToken, config.hold)
    }
  }
}

function onRenewRing(x: EvsWork): void {
  const { state } = x
  if (!x.asked(159, state.phase === 'Operational')) return x.refuse(159) // a new ring is forming already
  enterGather(x, 'JoinInOperational')
}

function onHoldToken(x: EvsWork): void {
  sendSaved(x)
}

function onResend(x: EvsWork): void {
  const { config } = x
  sendSaved(x)
  x.arm(resend, config.tokenRetransmit)
}

function onHoldCancel(x: EvsWork, { ring: theirs }: HoldCancel): void {
  const { state } = x
  if (!x.asked(160, same(theirs, state.ring))) return x.refuse(160) // it belongs to another ring
  state.unchanged = x.wrote(161, 0)
  if (x.asked(162, isRep(x))) {
    x.cancel(holdToken)
    sendSaved(x)
  }
}

function onHoldCancelInGather(x: EvsWork, { ring: theirs }: HoldCancel): void {
  const { state } = x
  if (!x.asked(163, same(theirs, state.ring))) return x.refuse(163) // it belongs to another ring
  state.unchanged = x.wrote(164, 0)
}

/** spec/totem/evs/delivery.mu */
function onMcastInOperational(x: EvsWork, { of: of2 }: Mcast): void {
  const { state } = x
  if (x.asked(165, !same(of2.ring, state.ring))) {
    state.proc = x.wrote(166, union(state.proc, setOf<NodeId>([of2.from])))
    enterGather(x, 'ForeignInOperational')
  } else {
    storeMessage(x, of2)
    deliver(x)
  }
}

/** spec/totem/evs/delivery.mu */
function onMcastInGather(x: EvsWork, { of: of2 }: Mcast): void {
  const { state } = x
  if (x.asked(167, !same(of2.ring, state.ring))) {
    if (!x.asked(168, !has(state.proc, of2.from))) return x.refuse(168) // the sender is already a candidate
    state.proc = x.wrote(169, union(state.proc, setOf<NodeId>([of2.from])))
    enterGather(x, 'ForeignInGather')
  } else {
    // its ring was abandoned, and the store belongs to the old ring
    if (!x.asked(170, !state.oldSaved)) return x.refuse(170)
    storeMessage(x, of2)
  }
}

/**
 * In Recovery, messages of the old ring arrive encapsulated in messages of the new ring.
 * (spec/totem/evs/delivery.mu)
 */
function onMcastInRecovery(x: EvsWork, { of: of2 }: Mcast): void {
  const { config, state } = x
  if (!x.asked(171, same(of2.ring, state.ring))) return x.refuse(171) // it belongs to another ring
  if (x.asked(172, of2.body.kind !== 'Old' && of2.seq <= state.installSeq && !config.answersStaleJoins)) {
    restoreOldRing(x)
    enterGather(x, 'JoinInRecovery')
  }
  // only messages of old rings are sent during recovery
  if (!x.asked(173, of2.body.kind === 'Old')) return x.refuse(173)
  if (x.asked(174, of2.seq <= 16384 && !has(state.fresh, of2.seq))) {
    const key = of2.seq
    state.fresh = x.wrote(175, put(state.fresh, key, of2))
    state.high = x.wrote(176, Math.max(state.high, of2.seq))
  }
  updateAru(x)
}

/** spec/totem/evs/delivery.mu */
function onAwaitStability(x: EvsWork, { ring: asked }: AwaitStability): void {
  const { state } = x
  // that ring has ended
  if (!x.asked(177, state.phase === 'Operational' && same(asked, state.ring))) return x.refuse(177)
  state.stableAt = x.wrote(178, state.delivered)
  reportStability(x)
}

/** spec/totem/evs/delivery.mu */
function onSend(x: EvsWork, { body: body2, urgent: first2 }: Send): void {
  const { state } = x
  if (x.asked(179, first2)) {
    state.urgent = x.wrote(180, append(state.urgent, body2))
  } else {
    state.queue = x.wrote(181, append(state.queue, body2))
  }
  cancelHold(x)
}

/** spec/totem/evs/delivery.mu */
function onSendTogether(x: EvsWork, { before: before2, alone, both, urgent: first2 }: SendTogether): void {
  const { state } = x
  const pending = first2 ? state.urgent : state.queue
  const next = same(last(pending), before2) ? append(take(pending, size(pending) - 1), both) : append(pending, alone)
  if (x.asked(182, first2)) {
    state.urgent = x.wrote(183, next)
  } else {
    state.queue = x.wrote(184, next)
  }
  cancelHold(x)
}

/**
 * The services have synchronised on this ring, so the ordinary queue is sent again. It takes over the messages that were queued
 * after this node's last barrier, which would otherwise wait for the next ring. (spec/totem/evs/delivery.mu)
 */
function onSyncDone(x: EvsWork, { ring: done2 }: SyncDone): void {
  const { state } = x
  if (!x.asked(185, same(done2, state.ring))) return x.refuse(185) // the synchronisation belongs to an earlier ring
  state.waiting = x.wrote(186, false)
  state.queue = x.wrote(187, concat(state.queue, state.urgent))
  state.urgent = x.wrote(188, List.of<Body>())
  if (x.asked(189, size(state.queue) !== 0)) {
    cancelHold(x)
  }
}

/** spec/totem/evs/gather.mu */
function onTokenLostInOperational(x: EvsWork): void {
  enterGather(x, 'TokenLostInOperational')
}

/** spec/totem/evs/gather.mu */
function onTokenLostInGather(x: EvsWork): void {
  consensusExpired(x)
  enterGather(x, 'TokenLostInGather')
}

/** spec/totem/evs/gather.mu */
function onTokenLostInCommit(x: EvsWork): void {
  enterGather(x, 'TokenLostInCommit')
}

/** spec/totem/evs/gather.mu */
function onTokenLostInRecovery(x: EvsWork): void {
  restoreOldRing(x)
  enterGather(x, 'TokenLostInRecovery')
}

/** spec/totem/evs/gather.mu */
function onMergeCheck(x: EvsWork): void {
  const { config, state } = x
  if (!x.asked(190, isRep(x))) return x.refuse(190) // only the representative announces the ring
  x.send(MergeDetect$({ kind: 'MergeDetect', ring: state.ring }), config.peers)
}

/** spec/totem/evs/gather.mu */
function onMergeDetectInOperational(x: EvsWork, { ring: theirs }: MergeDetect, peer: NodeId): void {
  const { state } = x
  if (!x.asked(191, !same(theirs, state.ring))) return x.refuse(191) // it announces this node's own ring
  state.proc = x.wrote(192, union(state.proc, setOf<NodeId>([peer])))
  enterGather(x, 'MergeInOperational')
}

/** spec/totem/evs/gather.mu */
function onMergeDetectInGather(x: EvsWork, { ring: theirs }: MergeDetect, peer: NodeId): void {
  const { state } = x
  if (!x.asked(193, !same(theirs, state.ring))) return x.refuse(193) // it announces this node's own ring
  if (!x.asked(194, !has(state.proc, peer))) return x.refuse(194) // the sender is already a candidate
  state.proc = x.wrote(195, union(state.proc, setOf<NodeId>([peer])))
  enterGather(x, 'MergeInGather')
}

/** spec/totem/evs/gather.mu */
function onJoinAgain(x: EvsWork): void {
  const { config } = x
  sendJoin(x)
  x.arm(joinAgain, config.join)
}

/** spec/totem/evs/gather.mu */
function onConsensusLost(x: EvsWork): void {
  consensusExpired(x)
}

/** spec/totem/evs/gather.mu */
function onJoinInOperational(
  x: EvsWork,
  { proc: theirs, failed: accused, ringSeq, leaving }: Join,
  peer: NodeId,
): void {
  const { self, state } = x
  state.heardSeq = x.wrote(196, Math.max(state.heardSeq, ringSeq))
  if (!x.asked(197, !has(accused, self))) return x.refuse(197) // the join lists this node as failed
  // the join is older than this node's ring
  if (!x.asked(198, !has(state.members, peer) || ringSeq >= state.ring.seq)) return x.refuse(198)
  processJoin(x, peer, theirs, accused, ringSeq, leaving)
  if (x.asked(199, state.phase === 'Operational')) {
    enterGather(x, 'JoinInOperational')
  }
}

/** spec/totem/evs/gather.mu */
function onJoinInGather(x: EvsWork, { proc: theirs, failed: accused, ringSeq, leaving }: Join, peer: NodeId): void {
  const { state } = x
  state.heardSeq = x.wrote(200, Math.max(state.heardSeq, ringSeq))
  processJoin(x, peer, theirs, accused, ringSeq, leaving)
}

/** spec/totem/evs/gather.mu */
function onJoinInCommit(x: EvsWork, { proc: theirs, failed: accused, ringSeq, leaving }: Join, peer: NodeId): void {
  const { state } = x
  state.heardSeq = x.wrote(201, Math.max(state.heardSeq, ringSeq))
  // the join is stale or its sender is not in the ring being formed
  if (!x.asked(202, includes(state.joining, peer) && ringSeq >= state.ring.seq)) return x.refuse(202)
  processJoin(x, peer, theirs, accused, ringSeq, leaving)
  enterGather(x, 'JoinInCommit')
}

/** spec/totem/evs/gather.mu */
function onJoinInRecovery(x: EvsWork, { proc: theirs, failed: accused, ringSeq, leaving }: Join, peer: NodeId): void {
  const { config, state } = x
  state.heardSeq = x.wrote(203, Math.max(state.heardSeq, ringSeq))
  // the join is stale or its sender is not in the ring being formed
  if (!x.asked(204, includes(state.joining, peer) && ringSeq >= state.ring.seq)) return x.refuse(204)
  restoreOldRing(x)
  if (x.asked(205, meets(without(theirs, accused), state.failed) && !config.answersStaleJoins)) {
    state.proc = x.wrote(206, toSet(state.joining))
    state.failed = x.wrote(207, emptySet<NodeId>())
  }
  processJoin(x, peer, theirs, accused, ringSeq, leaving)
  enterGather(x, 'JoinInRecovery')
}

/** spec/totem/evs/commit.mu */
function onCommitTokenInGather(x: EvsWork, c: CommitToken): void {
  const { state } = x
  // its members differ from the agreed candidates
  if (!x.asked(208, same(toSet(c.members), candidates(x)))) return x.refuse(208)
  if (!x.asked(209, c.ring.seq > state.ring.seq)) return x.refuse(209) // an old commit token
  // the commit token is not on its first rotation
  if (!x.asked(210, c.index === size(c.entries) && c.index < size(c.members))) return x.refuse(210)
  enterCommit(x, c)
}

/**
 * The second rotation, when all entries are present. Like corosync, the handler compares only the ring sequence number. Two
 * representatives may choose the same number, but a node commits only to a number above its ring's, and a token has all its entries
 * only after all its members have committed to it. Such a token with this number therefore belongs to this ring.
 * (spec/totem/evs/commit.mu)
 */
function onCommitTokenInCommit(x: EvsWork, c: CommitToken): void {
  const { state } = x
  if (!x.asked(211, c.ring.seq === state.ring.seq)) return x.refuse(211) // it belongs to another ring
  // the commit token lacks entries
  if (!x.asked(212, c.index === size(c.members) && size(c.entries) === size(c.members))) return x.refuse(212)
  enterRecovery(x, c)
}

/**
 * After the second rotation the representative sends the first regular token, once. Like corosync, it does not check the ring id.
 * (spec/totem/evs/commit.mu)
 */
function onCommitTokenInRecovery(x: EvsWork): void {
  const { config, self, state } = x
  // only the representative starts the ring token, and once
  if (!x.asked(213, isRep(x) && !state.originated)) return x.refuse(213)
  state.originated = x.wrote(214, true)
  state.flagged = x.wrote(215, size(state.owed) !== 0)
  state.saved = x.wrote(
    216,
    Ringing$({
      kind: 'Ringing',
      token: Token$({
        kind: 'Token',
        ring: state.ring,
        seq: 0,
        hop: 0,
        aru: -1,
        aruBy: self,
        missing: List.of<RetransmitRequest>(),
        fcc: 0,
        backlog: 0,
        moreOld: size(state.owed) !== 0,
      }),
    }),
  )
  x.arm(tokenLost, config.token)
  x.arm(resend, config.tokenRetransmit)
  sendSaved(x)
}

/** spec/totem/evs/reservation.mu */
function onSaveEnded(x: EvsWork, { owner, number: number2 }: SaveEnded): void {
  const { state } = x
  if (!x.asked(217, owner === 'Evs')) return x.refuse(217) // another machine waits for it
  state.reserved = x.wrote(218, Math.min(number2, state.stored))
}

/** A node that shuts down lists itself as failed, so that the others need not wait for a timeout. */
function onLeave(x: EvsWork): void {
  const { config, self, state } = x
  releaseReservation(x)
  x.send(
    Join$({
      kind: 'Join',
      proc: without(state.proc, setOf<NodeId>([self])),
      failed: union(state.failed, setOf<NodeId>([self])),
      ringSeq: state.ring.seq,
      leaving: true,
    }),
    without(config.peers, setOf<NodeId>([self])),
  )
}

/**
 * Drops the token and proposes the same members. Recovery completes the delivery of the old ring's messages. The causes of Gather are
 * those of corosync, so this node reports the one that the others will.
 */
function renew(x: EvsWork): void {
  const { state } = x
  x.emit(RingExhausted$({ kind: 'RingExhausted', ring: state.ring }))
  enterGather(x, 'JoinInOperational')
}

/**
 * Detects an idle ring. As in corosync, it runs before the token is checked, so foreign and duplicate tokens count too.
 */
function detectIdle(x: EvsWork, seq: number): void {
  const { config, state } = x
  if (x.asked(0, seq === state.lastSeq)) {
    state.unchanged = x.wrote(1, Math.min(int(state.unchanged + 1, '274:24'), int(config.seqnoUnchanged + 1, '274:39')))
    if (x.asked(2, !has(state.armed, mergeCheck))) {
      x.arm(mergeCheck, config.merge)
    }
  } else {
    state.unchanged = x.wrote(3, 0)
    x.cancel(mergeCheck)
    x.cancel(holdToken)
  }
  state.lastSeq = x.wrote(4, seq)
  state.held = x.wrote(5, isRep(x) ? state.unchanged > config.seqnoUnchanged : state.unchanged >= config.seqnoUnchanged)
}

/**
 * Frees the delivered messages that the token's aru has covered on two consecutive visits. No member can request them any more.
 */
function release(x: EvsWork, upTo: number): void {
  const { state } = x
  const edge = Math.min(upTo, state.delivered)
  if (!x.asked(6, edge > state.released)) return // no further message has reached all members
  state.store = x.wrote(7, keepPairs(state.store, (seq, m) => seq > edge))
  state.released = x.wrote(8, edge)
}

function retransmit(x: EvsWork, seq: number): void {
  const { config, state } = x
  const m = state.phase === 'Recovery' ? valueAt(state.fresh, seq, '303:39') : valueAt(state.store, seq, '303:63')
  x.send(Mcast$({ kind: 'Mcast', of: m }), config.peers)
}

/**
 * Appends this node's retransmission requests to the token's, up to 30 in all. It waits `missCount` visits, as a message may be late.
 */
function requestMissing(x: EvsWork, missing: List<RetransmitRequest>, last2: number): List<RetransmitRequest> {
  const { config, state } = x
  let asked: List<RetransmitRequest> = missing
  for (const seq of range(int(state.aru + 1, '310:28'), last2, '310:28').items.filter(s => !hasMessage(x, s))) {
    if (x.asked(9, size(asked) < 30)) {
      state.missed = x.wrote(10, put(state.missed, seq, int((get(state.missed, seq) ?? 0) + 1, '312:24')))
      if (x.asked(
        11,
        valueAt(state.missed, seq, '313:12') >= config.missCount &&
          !includes(asked, RetransmitRequest$({ ring: state.ring, seq })),
      )) {
        asked = append(asked, RetransmitRequest$({ ring: state.ring, seq }))
      }
    }
  }
  return asked
}

/** Numbers and sends up to `allowed` queued messages, and returns their count. */
function sendNew(x: EvsWork, last2: number, allowed: number): number {
  const { config, self, state } = x
  const bodies = take(state.phase === 'Recovery' ? state.owed : state.waiting ? state.urgent : state.queue, allowed)
  const count = size(bodies)
  let seq: number = last2
  for (const body2 of bodies.items) {
    seq = int(seq + 1, '327:14')
    const m = SequencedMessage$({
      ring: state.ring,
      seq,
      ordinal: state.sentEver,
      from: self,
      safe: config.safe,
      body: body2,
    })
    state.sentEver = x.wrote(12, int(state.sentEver + 1, '329:19'))
    if (x.asked(13, state.phase === 'Recovery')) {
      state.fresh = x.wrote(14, put(state.fresh, seq, m))
    } else {
      state.store = x.wrote(15, put(state.store, seq, m))
    }
    x.emit(Sequenced$({ kind: 'Sequenced', of: m }))
    x.send(Mcast$({ kind: 'Mcast', of: m }), config.peers)
  }
  if (x.asked(16, state.phase === 'Recovery')) {
    state.owed = x.wrote(17, drop(state.owed, count))
  } else if (x.asked(18, state.waiting)) {
    state.urgent = x.wrote(19, drop(state.urgent, count))
  } else {
    state.queue = x.wrote(20, drop(state.queue, count))
  }
  if (x.asked(21, count > 0)) {
    state.high = x.wrote(22, seq)
  }
  updateAru(x)
  return count
}

function updateAru(x: EvsWork): void {
  const { state } = x
  let at2: number = state.aru
  for (let turn = 0; x.asked(23, at2 < state.high && hasMessage(x, int(at2 + 1, '349:36'))); turn++) {
    round(turn, 20000, '349:5')
    at2 = int(at2 + 1, '349:65')
  }
  state.aru = x.wrote(24, at2)
  state.missed = x.wrote(25, keepPairs(state.missed, (seq, n) => seq > at2))
}

/**
 * Updates `moreOld`, and installs the ring once enough rotations have shown every member that recovery is complete.
 */
function countRotation(x: EvsWork, token: Token): Token {
  const { state } = x
  let t: Token = token
  if (x.asked(26, size(state.owed) !== 0)) {
    if (x.asked(27, !t.moreOld)) {
      t = alter(t, { moreOld: true })
      state.flagged = x.wrote(28, true)
    }
  } else if (x.asked(29, t.moreOld && state.flagged)) {
    t = alter(t, { moreOld: false })
    state.flagged = x.wrote(30, false)
  }
  const times: number = t.moreOld ? 0 : Math.min(state.quiet + 1, 3)
  if (x.asked(31, times === 2)) {
    state.installSeq = x.wrote(32, t.seq)
  }
  state.quiet = x.wrote(33, within(times, 0, 3, '369:5'))
  if (x.asked(34, state.quiet >= 2 && state.installSeq <= state.aru)) {
    state.received = x.wrote(35, true)
  }
  state.rotations = x.wrote(
    36,
    within(state.quiet === 3 && state.installSeq <= t.aru ? state.rotations + 1 : 0, 0, 2, '371:5'),
  )
  if (x.asked(37, state.rotations === 2)) {
    enterOperational(x)
  }
  return t
}

function sendSaved(x: EvsWork): void {
  const { self, state } = x
  const saved = state.saved
  if (saved.kind === 'Nothing') {
    // there is no token to send
  } else if (saved.kind === 'Ringing') {
    const { token: t } = saved
    x.send(t, ringSuccessor(state.joining, self))
  } else {
    const { token: c, next } = saved
    x.send(c, next)
  }
}

/** spec/totem/evs/delivery.mu */
function storeMessage(x: EvsWork, m: SequencedMessage): void {
  const { state } = x
  if (x.asked(
    38,
    m.seq > state.released &&
      m.seq <= int(state.released + 16384, 'spec/totem/evs/delivery.mu:52:38') &&
      !has(state.store, m.seq),
  )) {
    const key = m.seq
    state.store = x.wrote(39, put(state.store, key, m))
    state.high = x.wrote(40, Math.max(state.high, m.seq))
  }
  updateAru(x)
}

/**
 * Delivers messages in order, up to the first gap or the first safe message that some member may still lack.
 * (spec/totem/evs/delivery.mu)
 */
function deliver(x: EvsWork): void {
  const { state } = x
  for (let turn = 0; x.asked(
    41,
    has(state.store, int(state.delivered + 1, 'spec/totem/evs/delivery.mu:61:11')) &&
      (!valueAt(
        state.store,
        int(state.delivered + 1, 'spec/totem/evs/delivery.mu:61:49'),
        'spec/totem/evs/delivery.mu:61:43',
      ).safe ||
        int(state.delivered + 1, 'spec/totem/evs/delivery.mu:61:72') <= state.safeUpTo),
  ); turn++) {
    round(turn, 20000, 'spec/totem/evs/delivery.mu:61:5')
    state.delivered = x.wrote(42, int(state.delivered + 1, 'spec/totem/evs/delivery.mu:62:20'))
    deliverMessage(x, valueAt(state.store, state.delivered, 'spec/totem/evs/delivery.mu:63:22'))
  }
}

/** spec/totem/evs/delivery.mu */
function deliverMessage(x: EvsWork, m: SequencedMessage): void {
  if (!x.asked(43, m.body.kind !== 'Old')) return // an encapsulated message of an old ring is not delivered
  x.emit(Delivered$({ kind: 'Delivered', of: m }))
}

/** spec/totem/evs/delivery.mu */
function reportStability(x: EvsWork): void {
  const { state } = x
  if (!x.asked(44, state.stableAt !== null)) return // no request can be answered
  const seq = state.stableAt
  if (seq !== null) {
    if (!x.asked(45, seq <= state.safeUpTo)) return // no request can be answered
    state.stableAt = x.wrote(46, null)
    x.emit(MessagesStable$({ kind: 'MessagesStable', ring: state.ring }))
  } else {}
}

/**
 * Asks the representative to release a held token, because this node has a message to send. As in corosync, it runs in any phase.
 * (spec/totem/evs/delivery.mu)
 */
function cancelHold(x: EvsWork): void {
  const { config, state } = x
  if (!x.asked(47, state.held)) return // the token is not held
  state.held = x.wrote(48, false)
  x.send(HoldCancel$({ kind: 'HoldCancel', ring: state.ring }), config.peers)
}

/**
 * Restores the old ring's counters after an interrupted recovery. The node keeps the new ring id.
 * (spec/totem/evs/gather.mu)
 */
function restoreOldRing(x: EvsWork): void {
  const { state } = x
  state.aru = x.wrote(49, state.oldAru)
  state.high = x.wrote(50, state.oldHigh)
  state.missed = x.wrote(51, emptyMap<number, number>())
}

/**
 * Every transition to Gather calls this routine. It keeps `proc` and `failed`, which are reset when a ring is installed.
 * (spec/totem/evs/gather.mu)
 */
function enterGather(x: EvsWork, cause: Cause): void {
  const { config, self, state } = x
  x.become(52, 'Gather')
  state.proc = x.wrote(53, union(state.proc, setOf<NodeId>([self])))
  state.consensus = x.wrote(54, setOf<NodeId>([self]))
  x.cancel(tokenLost)
  x.cancel(resend)
  x.cancel(holdToken)
  x.cancel(mergeCheck)
  x.arm(joinAgain, config.join)
  x.arm(consensusLost, config.consensus)
  sendJoin(x)
  x.emit(GatherEntered$({ kind: 'GatherEntered', cause }))
}

/**
 * Sends the join to the whole nodelist, including this node: a lone node reaches consensus by receiving its own join.
 * (spec/totem/evs/gather.mu)
 */
function sendJoin(x: EvsWork): void {
  const { config, state } = x
  x.send(
    Join$({ kind: 'Join', proc: state.proc, failed: state.failed, ringSeq: state.ring.seq, leaving: false }),
    config.peers,
  )
}

/**
 * Marks the nodes that did not agree in time as failed. If all agreed, the representative's commit token has not arrived.
 * (spec/totem/evs/gather.mu)
 */
function consensusExpired(x: EvsWork): void {
  const { config, self, state } = x
  if (x.asked(55, subset(candidates(x), state.consensus))) {
    state.consensus = x.wrote(56, setOf<NodeId>([self]))
    x.arm(tokenLost, config.token)
  } else {
    state.failed = x.wrote(57, union(state.failed, without(state.proc, state.consensus)))
    enterGather(x, 'ConsensusTimeout')
  }
}

/**
 * Records that the sender agrees, or merges its sets into this node's, or ignores the join. The routine may enter Commit, but a
 * caller in Commit or Recovery enters Gather afterwards regardless. (spec/totem/evs/gather.mu)
 */
function processJoin(
  x: EvsWork,
  peer: NodeId,
  theirs: SortedSet<NodeId>,
  accused: SortedSet<NodeId>,
  ringSeq: number,
  leaving: boolean,
): void {
  const { config, self, state } = x
  if (x.asked(58, same(theirs, state.proc) && same(accused, state.failed))) {
    if (x.asked(59, !leaving)) {
      state.consensus = x.wrote(60, union(state.consensus, setOf<NodeId>([peer])))
    }
    if (!x.asked(61, subset(candidates(x), state.consensus))) return // others have yet to agree
    if (x.asked(62, state.gaveUp)) {
      state.proc = x.wrote(63, setOf<NodeId>([self]))
      state.failed = x.wrote(64, emptySet<NodeId>())
      startCommit(x)
    } else {
      if (!x.asked(65, size(candidates(x)) !== 0)) return // no candidate is left
      // the lowest candidate starts the ring
      if (!x.asked(66, self === min(candidates(x), 'spec/totem/evs/gather.mu:139:22'))) return
      startCommit(x)
    }
  } else {
    // the join adds nothing to this node's sets
    if (!x.asked(67, !(subset(theirs, state.proc) && subset(accused, state.failed)))) return
    if (!x.asked(68, !has(state.failed, peer))) return // it has failed
    const isCurrent = !has(accused, self) || ringSeq >= state.ring.seq
    // the join lists this node as failed but predates its ring
    if (!x.asked(69, isCurrent || config.answersStaleJoins)) return
    const more = has(accused, self) ? setOf<NodeId>([peer]) : has(state.members, peer) ? accused : emptySet<NodeId>()
    const tells = !(subset(theirs, state.proc) && subset(more, state.failed))
    // whom it accuses is no news, as it was not of our ring
    if (!x.asked(70, tells || config.answersStaleJoins)) return
    state.proc = x.wrote(71, union(state.proc, theirs))
    state.failed = x.wrote(72, union(state.failed, more))
    enterGather(x, 'MergeDuringJoin')
  }
}

/**
 * The representative creates the commit token. As in corosync, the ring sequence number rises by four.
 * (spec/totem/evs/commit.mu)
 */
function startCommit(x: EvsWork): void {
  const { self, state } = x
  const next = Ring$({ rep: self, seq: int(state.heardSeq + 4, 'spec/totem/evs/commit.mu:13:37') })
  if (x.asked(73, !mayCreate(x, next.seq))) {
    reserve(x, next.seq)
  }
  if (!x.asked(74, mayCreate(x, next.seq))) return // the number is being reserved, and the next join tries again
  enterCommit(
    x,
    CommitToken$({
      kind: 'CommitToken',
      ring: next,
      hop: 0,
      moreOld: false,
      members: toList(candidates(x)),
      entries: List.of<Entry>(),
      index: 0,
    }),
  )
}

/**
 * Saves the old ring's id if it is not saved yet, adds this node's entry, adopts the new ring id, writes its sequence number to
 * disk (`stored`), and forwards the token. An entry's `received` means that the member lacks no message of its old ring.
 * (spec/totem/evs/commit.mu)
 */
function enterCommit(x: EvsWork, c: CommitToken): void {
  const { config, state } = x
  if (x.asked(75, !state.oldSaved)) {
    state.oldRing = x.wrote(76, state.ring)
    state.oldSaved = x.wrote(77, true)
  }
  x.become(78, 'Commit')
  state.oldAru = x.wrote(79, state.aru)
  state.oldHigh = x.wrote(80, state.high)
  const mine = Entry$({
    oldRing: state.oldRing,
    aru: state.aru,
    delivered: state.delivered,
    received: state.aru === state.high,
  })
  const entries = withEntry(c.entries, mine)
  state.received = x.wrote(81, itemAt(entries, c.index, 'spec/totem/evs/commit.mu:31:17').received)
  state.ring = x.wrote(82, c.ring)
  if (x.asked(83, config.reserve === 0)) {
    state.stored = x.wrote(84, c.ring.seq)
  } else {
    reserve(x, c.ring.seq)
  }
  state.heardSeq = x.wrote(85, Math.max(state.heardSeq, c.ring.seq))
  state.joining = x.wrote(86, c.members)
  state.sentLast = x.wrote(87, 0)
  state.waitedLast = x.wrote(88, 0)
  const token = alter(c, {
    hop: int(c.hop + 1, 'spec/totem/evs/commit.mu:38:31'),
    entries,
    index: int(c.index + 1, 'spec/totem/evs/commit.mu:38:67'),
  })
  state.saved = x.wrote(
    89,
    Forming$({
      kind: 'Forming',
      token,
      next: itemAt(
        token.members,
        mod(token.index, size(token.members), 'spec/totem/evs/commit.mu:39:43'),
        'spec/totem/evs/commit.mu:39:29',
      ),
    }),
  )
  x.cancel(joinAgain)
  x.cancel(consensusLost)
  x.arm(tokenLost, config.token)
  x.arm(resend, config.tokenRetransmit)
  sendSaved(x)
}

/**
 * If a member of the transitional configuration lacks messages, queues all old messages above the lowest aru for retransmission.
 * (spec/totem/evs/recovery.mu)
 */
function enterRecovery(x: EvsWork, c: CommitToken): void {
  const { config, self, state } = x
  x.become(90, 'Recovery')
  state.joining = x.wrote(91, c.members)
  state.entries = x.wrote(92, c.entries)
  const ours = keepPairs(
    mapOf<NodeId, Entry>(
      indices(state.entries).items.map(
        i => [
          itemAt(state.joining, i, 'spec/totem/evs/recovery.mu:17:37'),
          itemAt(state.entries, i, 'spec/totem/evs/recovery.mu:17:49'),
        ] as const
      ),
    ),
    (n, e) => has(moved(x), n),
  )
  if (x.asked(93, ours.values.some(e2 => !e2.received))) {
    const low = min(
      concat(new List<number>(ours.values.map(e3 => e3.aru)), List.of<number>(state.oldHigh)),
      'spec/totem/evs/recovery.mu:19:17',
    )
    state.owed = x.wrote(
      94,
      new List<Body>(
        pairs(state.store).filter(([s, m]) => s > low && s <= state.oldHigh).map(
          ([s, m]) => Old$({ kind: 'Old', of: m })
        ),
      ),
    )
  }
  state.fresh = x.wrote(95, emptyMap<number, SequencedMessage>())
  state.aru = x.wrote(96, 0)
  state.high = x.wrote(97, 0)
  state.missed = x.wrote(98, emptyMap<number, number>())
  state.stuck = x.wrote(99, 0)
  state.myHop = x.wrote(100, -1)
  state.unchanged = x.wrote(101, 0)
  state.saved = x.wrote(
    102,
    Forming$({
      kind: 'Forming',
      token: alter(c, { hop: int(c.hop + 1, 'spec/totem/evs/recovery.mu:29:36') }),
      next: ringSuccessor(state.joining, self),
    }),
  )
  x.arm(tokenLost, config.token)
  x.arm(resend, config.tokenRetransmit)
  sendSaved(x)
}

/**
 * Installs the ring. Extended virtual synchrony prescribes this order of delivery: the remaining messages of the old regular
 * configuration, the transitional configuration, the messages that only its members can deliver, the new regular configuration.
 * (spec/totem/evs/recovery.mu)
 */
function enterOperational(x: EvsWork): void {
  const { state } = x
  const transitional = moved(x)
  const list = state.joining
  const upTo = state.aru
  const top = state.high
  const next = state.fresh
  let old: SortedMap<number, SequencedMessage> = state.store
  for (const [s, m] of pairs(next)) {
    const it = m.body
    matched: {
      if (it.kind === 'Old') {
        const { of: inner } = it
        if (x.asked(
          103,
          same(inner.ring, state.oldRing) && inner.seq > state.released && s <= upTo && !has(old, inner.seq),
        )) {
          const key = inner.seq
          old = put(old, key, inner)
          break matched
        }
      }
      {
        break matched
      }
    }
  }
  state.store = x.wrote(104, old)
  state.safeUpTo = x.wrote(
    105,
    max(
      concat(
        List.of<number>(state.safeUpTo),
        new List<number>(
          indices(state.entries).items.filter(
            i => has(transitional, itemAt(state.joining, i, 'spec/totem/evs/recovery.mu:54:88'))
          ).map(i => itemAt(state.entries, i, 'spec/totem/evs/recovery.mu:54:35').delivered),
        ),
      ),
      'spec/totem/evs/recovery.mu:54:17',
    ),
  )
  deliver(x)
  x.emit(TransitionalInstalled$({ kind: 'Moved', ring: state.ring, members: transitional }))
  state.waiting = x.wrote(106, true)
  let gap: boolean = false as boolean
  for (const [s3, m3] of pairs(keepPairs(old, (s2, m2) => s2 > state.delivered))) {
    gap = gap || s3 > int(state.delivered + 1, 'spec/totem/evs/recovery.mu:62:25')
    state.delivered = x.wrote(107, s3)
    if (x.asked(108, has(transitional, m3.from) || !gap)) {
      deliverMessage(x, m3)
    }
  }
  x.become(109, 'Operational')
  state.joining = x.wrote(110, list)
  state.members = x.wrote(111, toSet(list))
  state.proc = x.wrote(112, state.members)
  state.failed = x.wrote(113, emptySet<NodeId>())
  state.oldRing = x.wrote(114, state.ring)
  state.oldSaved = x.wrote(115, false)
  state.gaveUp = x.wrote(116, false)
  x.emit(Installed$({ kind: 'Installed', ring: state.ring, members: state.members }))
  state.store = x.wrote(117, keepPairs(next, (s4, m4) => s4 > top))
  state.aru = x.wrote(118, upTo)
  state.high = x.wrote(119, top)
  state.delivered = x.wrote(
    120,
    max(concat(new List<number>(next.keys), List.of<number>(0)), 'spec/totem/evs/recovery.mu:79:18'),
  )
  state.released = x.wrote(121, state.delivered)
  state.safeUpTo = x.wrote(122, 0)
  state.lastAru = x.wrote(123, 0)
}

/** The runtime saves the first step before it performs any effect. (spec/totem/evs/reservation.mu) */
function reserveAtStart(x: EvsWork): void {
  const { config, state } = x
  if (!x.asked(124, config.reserve > 0)) return // each ring is saved before it is used
  state.stored = x.wrote(125, reservationFor(x, state.ring.seq))
  state.reserved = x.wrote(126, state.stored)
}

/** spec/totem/evs/reservation.mu */
function reserve(x: EvsWork, seq: number): void {
  const { state } = x
  if (!x.asked(127, reservationFor(x, seq) > state.stored)) return // these numbers are reserved
  state.stored = x.wrote(128, reservationFor(x, seq))
  x.emit(AwaitSave$({ kind: 'AwaitSave', owner: 'Evs', number: state.stored }))
}

/** After an orderly stop, the ring numbers continue without a jump. (spec/totem/evs/reservation.mu) */
function releaseReservation(x: EvsWork): void {
  const { config, state } = x
  if (!x.asked(129, config.reserve > 0)) return // nothing is reserved
  state.stored = x.wrote(130, state.ring.seq)
  state.reserved = x.wrote(131, Math.min(state.reserved, state.stored))
}

/** Returns the members that the next ring would have. */
function candidates({ state }: EvsReading): SortedSet<NodeId> {
  return without(state.proc, state.failed)
}

function isRep({ self, state }: EvsReading): boolean {
  return state.ring.rep === self
}

function hasMessage({ state }: EvsReading, seq: number): boolean {
  return state.phase === 'Recovery' ? has(state.fresh, seq) : has(state.store, seq)
}

/**
 * Flow control: returns how many messages this visit may send, given the free window and this node's share of the total backlog.
 */
function sendAllowance({ config, state }: EvsReading, token: Token, queued: number): number {
  const most = Math.max(Math.min(config.maxMessages, int(config.window - token.fcc, '287:44')), 0)
  const all = int(int(token.backlog + queued, '288:15') - state.waitedLast, '288:15')
  if (all <= 0) {
    return most
  }
  const share = div(int(config.window * state.waitedLast, '290:17'), all, '290:17')
  return share > 0 ? Math.min(most, share) : most
}

/**
 * Appends an entry. Among members of the same old ring, it clears `received` for each whose aru is below the highest.
 * (spec/totem/evs/commit.mu)
 */
function withEntry(entries: List<Entry>, mine: Entry): List<Entry> {
  const all = append(entries, mine)
  const most = maxOf(
    all.items.filter(e => same(e.oldRing, mine.oldRing)),
    e => e.aru,
    [],
    'spec/totem/evs/commit.mu:50:16',
  )
  return new List<Entry>(
    all.items.map(e2 => same(e2.oldRing, mine.oldRing) && e2.aru < most ? alter(e2, { received: false }) : e2),
  )
}

/**
 * Returns the transitional membership: the members of the new ring that come directly from this node's old ring.
 * (spec/totem/evs/recovery.mu)
 */
function moved({ state }: EvsReading): SortedSet<NodeId> {
  return setOf<NodeId>(
    pairs(
      mapOf<NodeId, Entry>(
        indices(state.entries).items.map(
          i => [
            itemAt(state.joining, i, 'spec/totem/evs/recovery.mu:10:23'),
            itemAt(state.entries, i, 'spec/totem/evs/recovery.mu:10:35'),
          ] as const
        ),
      ),
    ).filter(([n, e]) => has(state.members, n) && same(e.oldRing, state.oldRing)).map(([n, e]) => n),
  )
}

/** spec/totem/evs/reservation.mu */
function reservationFor({ config, self }: EvsGiven, seq: number): number {
  return int(
    seq + int(config.reserve * size(only(config.peers, n => n >= self)), 'spec/totem/evs/reservation.mu:20:44'),
    'spec/totem/evs/reservation.mu:20:38',
  )
}

/** spec/totem/evs/reservation.mu */
function mayCreate({ config, state }: EvsReading, seq: number): boolean {
  return config.reserve === 0 || seq <= state.reserved
}

const settings: Settings<EvsConfig> = {
  fields: [
    { name: 'peers', shape: { kind: 'set', of: { kind: 'node' } }, optional: false },
    { name: 'token', shape: { kind: 'duration' }, optional: true },
    { name: 'tokenRetransmit', shape: { kind: 'duration' }, optional: true },
    { name: 'hold', shape: { kind: 'duration' }, optional: true },
    { name: 'join', shape: { kind: 'duration' }, optional: true },
    { name: 'consensus', shape: { kind: 'duration' }, optional: true },
    { name: 'merge', shape: { kind: 'duration' }, optional: true },
    { name: 'seqnoUnchanged', shape: { kind: 'int' }, optional: true },
    { name: 'maxMessages', shape: { kind: 'int' }, optional: true },
    { name: 'window', shape: { kind: 'int' }, optional: true },
    { name: 'missCount', shape: { kind: 'int' }, optional: true },
    { name: 'failToReceive', shape: { kind: 'int' }, optional: true },
    { name: 'cancelHoldOnRetransmit', shape: { kind: 'bool' }, optional: true },
    { name: 'answersStaleJoins', shape: { kind: 'bool' }, optional: true },
    { name: 'safe', shape: { kind: 'bool' }, optional: true },
    { name: 'renewAt', shape: { kind: 'int' }, optional: true },
    { name: 'reserve', shape: { kind: 'int' }, optional: true, deployed: true },
  ],
  defaults: {
    token: () => 3000,
    tokenRetransmit: () => 714,
    hold: () => 561,
    join: () => 50,
    consensus: () => 3600,
    merge: () => 200,
    seqnoUnchanged: () => 30,
    maxMessages: () => 17,
    window: () => 50,
    missCount: () => 5,
    failToReceive: () => 2500,
    cancelHoldOnRetransmit: () => false,
    answersStaleJoins: () => false,
    safe: () => false,
    renewAt: () => 2000000000,
    reserve: () => 64,
  },
  requires: [
    { holds: ({ config, self }) => has(config.peers, self), reason: 'this node is not in the nodelist' },
    { holds: ({ config }) => config.consensus >= config.join, reason: 'consensus must not be shorter than join' },
  ],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'if', file, line: 273, column: 8, text: 'seq == lastSeq' },
  /* 1 */ { kind: 'assign', file, line: 274, column: 7, text: 'unchanged := min(unchanged + 1, config.seqnoUnchanged + 1)', field: 'unchanged' },
  /* 2 */ { kind: 'if', file, line: 275, column: 10, text: 'not armed(mergeCheck)' },
  /* 3 */ { kind: 'assign', file, line: 277, column: 7, text: 'unchanged := 0', field: 'unchanged' },
  /* 4 */ { kind: 'assign', file, line: 281, column: 5, text: 'lastSeq := seq', field: 'lastSeq' },
  /* 5 */ { kind: 'assign', file, line: 282, column: 5, text: 'held := if isRep() then unchanged > config.seqnoUnchanged else unchanged >= config.seqnoUnchanged', field: 'held' },
  /* 6 */ { kind: 'when', file, line: 297, column: 10, text: 'edge > released', reason: 'no further message has reached all members' },
  /* 7 */ { kind: 'assign', file, line: 298, column: 5, text: 'store := { seq: m for seq, m in store where seq > edge }', field: 'store' },
  /* 8 */ { kind: 'assign', file, line: 299, column: 5, text: 'released := edge', field: 'released' },
  /* 9 */ { kind: 'if', file, line: 311, column: 10, text: 'size(asked) < 30' },
  /* 10 */ { kind: 'assign', file, line: 312, column: 9, text: 'missed[seq] := (get(missed, seq) ?? 0) + 1', field: 'missed' },
  /* 11 */ { kind: 'if', file, line: 313, column: 12, text: 'missed[seq] >= config.missCount and RetransmitRequest(ring: ring, seq: seq) not in asked' },
  /* 12 */ { kind: 'assign', file, line: 329, column: 7, text: 'sentEver := sentEver + 1', field: 'sentEver' },
  /* 13 */ { kind: 'if', file, line: 330, column: 10, text: 'phase == Recovery' },
  /* 14 */ { kind: 'assign', file, line: 330, column: 30, text: 'recoveryStore[seq] := m', field: 'fresh' },
  /* 15 */ { kind: 'assign', file, line: 330, column: 63, text: 'store[seq] := m', field: 'store' },
  /* 16 */ { kind: 'if', file, line: 334, column: 8, text: 'phase == Recovery' },
  /* 17 */ { kind: 'assign', file, line: 335, column: 7, text: 'retransQueue := drop(retransQueue, count)', field: 'owed' },
  /* 18 */ { kind: 'if', file, line: 336, column: 15, text: 'awaitingSync' },
  /* 19 */ { kind: 'assign', file, line: 337, column: 7, text: 'urgent := drop(urgent, count)', field: 'urgent' },
  /* 20 */ { kind: 'assign', file, line: 339, column: 7, text: 'queue := drop(queue, count)', field: 'queue' },
  /* 21 */ { kind: 'if', file, line: 342, column: 8, text: 'count > 0' },
  /* 22 */ { kind: 'assign', file, line: 342, column: 20, text: 'high := seq', field: 'high' },
  /* 23 */ { kind: 'while', file, line: 349, column: 11, text: 'at < high and hasMessage(at + 1)' },
  /* 24 */ { kind: 'assign', file, line: 350, column: 5, text: 'aru := at', field: 'aru' },
  /* 25 */ { kind: 'assign', file, line: 351, column: 5, text: 'missed := { seq: n for seq, n in missed where seq > at }', field: 'missed' },
  /* 26 */ { kind: 'if', file, line: 357, column: 8, text: 'retransQueue != []' },
  /* 27 */ { kind: 'if', file, line: 358, column: 10, text: 'not t.moreOld' },
  /* 28 */ { kind: 'assign', file, line: 360, column: 9, text: 'hasSetMoreOld := true', field: 'flagged' },
  /* 29 */ { kind: 'if', file, line: 362, column: 15, text: 't.moreOld and hasSetMoreOld' },
  /* 30 */ { kind: 'assign', file, line: 364, column: 7, text: 'hasSetMoreOld := false', field: 'flagged' },
  /* 31 */ { kind: 'if', file, line: 368, column: 8, text: 'times == 2' },
  /* 32 */ { kind: 'assign', file, line: 368, column: 21, text: 'installSeq := t.seq', field: 'installSeq' },
  /* 33 */ { kind: 'assign', file, line: 369, column: 5, text: 'visitsWithoutOld := times', field: 'quiet' },
  /* 34 */ { kind: 'if', file, line: 370, column: 8, text: 'visitsWithoutOld >= 2 and installSeq <= aru' },
  /* 35 */ { kind: 'assign', file, line: 370, column: 54, text: 'received := true', field: 'received' },
  /* 36 */ { kind: 'assign', file, line: 371, column: 5, text: 'rotations := if visitsWithoutOld == 3 and installSeq <= t.aru then rotations + 1 else 0', field: 'rotations' },
  /* 37 */ { kind: 'if', file, line: 372, column: 8, text: 'rotations == 2' },
  /* 38 */ { kind: 'if', file: 'spec/totem/evs/delivery.mu', line: 52, column: 8, text: 'm.seq > released and m.seq <= released + 16_384 and m.seq not in store' },
  /* 39 */ { kind: 'assign', file: 'spec/totem/evs/delivery.mu', line: 53, column: 7, text: 'store[m.seq] := m', field: 'store' },
  /* 40 */ { kind: 'assign', file: 'spec/totem/evs/delivery.mu', line: 54, column: 7, text: 'high := max(high, m.seq)', field: 'high' },
  /* 41 */ { kind: 'while', file: 'spec/totem/evs/delivery.mu', line: 61, column: 11, text: 'delivered + 1 in store and (not store[delivered + 1].safe or delivered + 1 <= safeUpTo)' },
  /* 42 */ { kind: 'assign', file: 'spec/totem/evs/delivery.mu', line: 62, column: 7, text: 'delivered := delivered + 1', field: 'delivered' },
  /* 43 */ { kind: 'when', file: 'spec/totem/evs/delivery.mu', line: 68, column: 10, text: 'not m.body is Old(_)', reason: 'an encapsulated message of an old ring is not delivered' },
  /* 44 */ { kind: 'when', file: 'spec/totem/evs/delivery.mu', line: 78, column: 10, text: 'stableAt is Some(seq) and seq <= safeUpTo', reason: 'no request can be answered' },
  /* 45 */ { kind: 'when', file: 'spec/totem/evs/delivery.mu', line: 78, column: 36, text: 'seq <= safeUpTo', reason: 'no request can be answered' },
  /* 46 */ { kind: 'assign', file: 'spec/totem/evs/delivery.mu', line: 79, column: 5, text: 'stableAt := None', field: 'stableAt' },
  /* 47 */ { kind: 'when', file: 'spec/totem/evs/delivery.mu', line: 108, column: 10, text: 'held', reason: 'the token is not held' },
  /* 48 */ { kind: 'assign', file: 'spec/totem/evs/delivery.mu', line: 109, column: 5, text: 'held := false', field: 'held' },
  /* 49 */ { kind: 'assign', file: 'spec/totem/evs/gather.mu', line: 23, column: 5, text: 'aru := oldAru', field: 'aru' },
  /* 50 */ { kind: 'assign', file: 'spec/totem/evs/gather.mu', line: 24, column: 5, text: 'high := oldHigh', field: 'high' },
  /* 51 */ { kind: 'assign', file: 'spec/totem/evs/gather.mu', line: 25, column: 5, text: 'missed := {}', field: 'missed' },
  /* 52 */ { kind: 'assign', file: 'spec/totem/evs/gather.mu', line: 52, column: 5, text: 'become Gather', field: 'phase' },
  /* 53 */ { kind: 'assign', file: 'spec/totem/evs/gather.mu', line: 53, column: 5, text: 'proc := proc + { self }', field: 'proc' },
  /* 54 */ { kind: 'assign', file: 'spec/totem/evs/gather.mu', line: 54, column: 5, text: 'consensus := { self }', field: 'consensus' },
  /* 55 */ { kind: 'if', file: 'spec/totem/evs/gather.mu', line: 83, column: 8, text: 'candidates() subset consensus' },
  /* 56 */ { kind: 'assign', file: 'spec/totem/evs/gather.mu', line: 84, column: 7, text: 'consensus := { self }', field: 'consensus' },
  /* 57 */ { kind: 'assign', file: 'spec/totem/evs/gather.mu', line: 87, column: 7, text: 'failed := failed + (proc - consensus)', field: 'failed' },
  /* 58 */ { kind: 'if', file: 'spec/totem/evs/gather.mu', line: 129, column: 8, text: 'theirs == proc and accused == failed' },
  /* 59 */ { kind: 'if', file: 'spec/totem/evs/gather.mu', line: 130, column: 10, text: 'not leaving' },
  /* 60 */ { kind: 'assign', file: 'spec/totem/evs/gather.mu', line: 130, column: 24, text: 'consensus := consensus + { peer }', field: 'consensus' },
  /* 61 */ { kind: 'when', file: 'spec/totem/evs/gather.mu', line: 131, column: 12, text: 'candidates() subset consensus', reason: 'others have yet to agree' },
  /* 62 */ { kind: 'if', file: 'spec/totem/evs/gather.mu', line: 132, column: 10, text: 'failedToReceive' },
  /* 63 */ { kind: 'assign', file: 'spec/totem/evs/gather.mu', line: 134, column: 9, text: 'proc := { self }', field: 'proc' },
  /* 64 */ { kind: 'assign', file: 'spec/totem/evs/gather.mu', line: 135, column: 9, text: 'failed := {}', field: 'failed' },
  /* 65 */ { kind: 'when', file: 'spec/totem/evs/gather.mu', line: 138, column: 14, text: 'candidates() != {}', reason: 'no candidate is left' },
  /* 66 */ { kind: 'when', file: 'spec/totem/evs/gather.mu', line: 139, column: 14, text: 'self == min(candidates())', reason: 'the lowest candidate starts the ring' },
  /* 67 */ { kind: 'when', file: 'spec/totem/evs/gather.mu', line: 143, column: 12, text: 'not (theirs subset proc and accused subset failed)', reason: 'the join adds nothing to this node\'s sets' },
  /* 68 */ { kind: 'when', file: 'spec/totem/evs/gather.mu', line: 144, column: 12, text: 'peer not in failed', reason: 'it has failed' },
  /* 69 */ { kind: 'when', file: 'spec/totem/evs/gather.mu', line: 147, column: 12, text: 'isCurrent or config.answersStaleJoins', reason: 'the join lists this node as failed but predates its ring' },
  /* 70 */ { kind: 'when', file: 'spec/totem/evs/gather.mu', line: 151, column: 12, text: 'tells or config.answersStaleJoins', reason: 'whom it accuses is no news, as it was not of our ring' },
  /* 71 */ { kind: 'assign', file: 'spec/totem/evs/gather.mu', line: 152, column: 7, text: 'proc := proc + theirs', field: 'proc' },
  /* 72 */ { kind: 'assign', file: 'spec/totem/evs/gather.mu', line: 153, column: 7, text: 'failed := failed + more', field: 'failed' },
  /* 73 */ { kind: 'if', file: 'spec/totem/evs/commit.mu', line: 14, column: 8, text: 'not mayCreate(next.seq)' },
  /* 74 */ { kind: 'when', file: 'spec/totem/evs/commit.mu', line: 15, column: 10, text: 'mayCreate(next.seq)', reason: 'the number is being reserved, and the next join tries again' },
  /* 75 */ { kind: 'if', file: 'spec/totem/evs/commit.mu', line: 22, column: 8, text: 'not oldSaved' },
  /* 76 */ { kind: 'assign', file: 'spec/totem/evs/commit.mu', line: 23, column: 7, text: 'oldRing := ring', field: 'oldRing' },
  /* 77 */ { kind: 'assign', file: 'spec/totem/evs/commit.mu', line: 24, column: 7, text: 'oldSaved := true', field: 'oldSaved' },
  /* 78 */ { kind: 'assign', file: 'spec/totem/evs/commit.mu', line: 26, column: 5, text: 'become Commit', field: 'phase' },
  /* 79 */ { kind: 'assign', file: 'spec/totem/evs/commit.mu', line: 27, column: 5, text: 'oldAru := aru', field: 'oldAru' },
  /* 80 */ { kind: 'assign', file: 'spec/totem/evs/commit.mu', line: 28, column: 5, text: 'oldHigh := high', field: 'oldHigh' },
  /* 81 */ { kind: 'assign', file: 'spec/totem/evs/commit.mu', line: 31, column: 5, text: 'received := entries[c.index].received', field: 'received' },
  /* 82 */ { kind: 'assign', file: 'spec/totem/evs/commit.mu', line: 32, column: 5, text: 'ring := c.ring', field: 'ring' },
  /* 83 */ { kind: 'if', file: 'spec/totem/evs/commit.mu', line: 33, column: 8, text: 'config.reserve == 0' },
  /* 84 */ { kind: 'assign', file: 'spec/totem/evs/commit.mu', line: 33, column: 30, text: 'stored := c.ring.seq', field: 'stored' },
  /* 85 */ { kind: 'assign', file: 'spec/totem/evs/commit.mu', line: 34, column: 5, text: 'highestRingSeq := max(highestRingSeq, c.ring.seq)', field: 'heardSeq' },
  /* 86 */ { kind: 'assign', file: 'spec/totem/evs/commit.mu', line: 35, column: 5, text: 'joining := c.members', field: 'joining' },
  /* 87 */ { kind: 'assign', file: 'spec/totem/evs/commit.mu', line: 36, column: 5, text: 'sentLast := 0', field: 'sentLast' },
  /* 88 */ { kind: 'assign', file: 'spec/totem/evs/commit.mu', line: 37, column: 5, text: 'backlogLast := 0', field: 'waitedLast' },
  /* 89 */ { kind: 'assign', file: 'spec/totem/evs/commit.mu', line: 39, column: 5, text: 'saved := Forming(token, token.members[token.index mod size(token.members)])', field: 'saved' },
  /* 90 */ { kind: 'assign', file: 'spec/totem/evs/recovery.mu', line: 14, column: 5, text: 'become Recovery', field: 'phase' },
  /* 91 */ { kind: 'assign', file: 'spec/totem/evs/recovery.mu', line: 15, column: 5, text: 'joining := c.members', field: 'joining' },
  /* 92 */ { kind: 'assign', file: 'spec/totem/evs/recovery.mu', line: 16, column: 5, text: 'entries := c.entries', field: 'entries' },
  /* 93 */ { kind: 'if', file: 'spec/totem/evs/recovery.mu', line: 18, column: 8, text: 'exists n, e in ours: not e.received' },
  /* 94 */ { kind: 'assign', file: 'spec/totem/evs/recovery.mu', line: 20, column: 7, text: 'retransQueue := [Old(m) for s, m in store where s > low and s <= oldHigh]', field: 'owed' },
  /* 95 */ { kind: 'assign', file: 'spec/totem/evs/recovery.mu', line: 22, column: 5, text: 'recoveryStore := {}', field: 'fresh' },
  /* 96 */ { kind: 'assign', file: 'spec/totem/evs/recovery.mu', line: 23, column: 5, text: 'aru := 0', field: 'aru' },
  /* 97 */ { kind: 'assign', file: 'spec/totem/evs/recovery.mu', line: 24, column: 5, text: 'high := 0', field: 'high' },
  /* 98 */ { kind: 'assign', file: 'spec/totem/evs/recovery.mu', line: 25, column: 5, text: 'missed := {}', field: 'missed' },
  /* 99 */ { kind: 'assign', file: 'spec/totem/evs/recovery.mu', line: 26, column: 5, text: 'aruStalls := 0', field: 'stuck' },
  /* 100 */ { kind: 'assign', file: 'spec/totem/evs/recovery.mu', line: 27, column: 5, text: 'myHop := -1', field: 'myHop' },
  /* 101 */ { kind: 'assign', file: 'spec/totem/evs/recovery.mu', line: 28, column: 5, text: 'unchanged := 0', field: 'unchanged' },
  /* 102 */ { kind: 'assign', file: 'spec/totem/evs/recovery.mu', line: 29, column: 5, text: 'saved := Forming(c with { hop: c.hop + 1 }, ringSuccessor(joining, self))', field: 'saved' },
  /* 103 */ { kind: 'where', file: 'spec/totem/evs/recovery.mu', line: 46, column: 26, text: 'inner.ring == oldRing and inner.seq > released and s <= upTo and inner.seq not in old' },
  /* 104 */ { kind: 'assign', file: 'spec/totem/evs/recovery.mu', line: 52, column: 5, text: 'store := old', field: 'store' },
  /* 105 */ { kind: 'assign', file: 'spec/totem/evs/recovery.mu', line: 54, column: 5, text: 'safeUpTo := max([safeUpTo] + [entries[i].delivered for i in indices(entries) where joining[i] in transitional])', field: 'safeUpTo' },
  /* 106 */ { kind: 'assign', file: 'spec/totem/evs/recovery.mu', line: 57, column: 5, text: 'awaitingSync := true', field: 'waiting' },
  /* 107 */ { kind: 'assign', file: 'spec/totem/evs/recovery.mu', line: 63, column: 7, text: 'delivered := s', field: 'delivered' },
  /* 108 */ { kind: 'if', file: 'spec/totem/evs/recovery.mu', line: 64, column: 10, text: 'm.from in transitional or not gap' },
  /* 109 */ { kind: 'assign', file: 'spec/totem/evs/recovery.mu', line: 66, column: 5, text: 'become Operational', field: 'phase' },
  /* 110 */ { kind: 'assign', file: 'spec/totem/evs/recovery.mu', line: 67, column: 5, text: 'joining := list', field: 'joining' },
  /* 111 */ { kind: 'assign', file: 'spec/totem/evs/recovery.mu', line: 68, column: 5, text: 'members := { n for n in list }', field: 'members' },
  /* 112 */ { kind: 'assign', file: 'spec/totem/evs/recovery.mu', line: 69, column: 5, text: 'proc := members', field: 'proc' },
  /* 113 */ { kind: 'assign', file: 'spec/totem/evs/recovery.mu', line: 70, column: 5, text: 'failed := {}', field: 'failed' },
  /* 114 */ { kind: 'assign', file: 'spec/totem/evs/recovery.mu', line: 71, column: 5, text: 'oldRing := ring', field: 'oldRing' },
  /* 115 */ { kind: 'assign', file: 'spec/totem/evs/recovery.mu', line: 72, column: 5, text: 'oldSaved := false', field: 'oldSaved' },
  /* 116 */ { kind: 'assign', file: 'spec/totem/evs/recovery.mu', line: 73, column: 5, text: 'failedToReceive := false', field: 'gaveUp' },
  /* 117 */ { kind: 'assign', file: 'spec/totem/evs/recovery.mu', line: 76, column: 5, text: 'store := { s: m for s, m in next where s > top }', field: 'store' },
  /* 118 */ { kind: 'assign', file: 'spec/totem/evs/recovery.mu', line: 77, column: 5, text: 'aru := upTo', field: 'aru' },
  /* 119 */ { kind: 'assign', file: 'spec/totem/evs/recovery.mu', line: 78, column: 5, text: 'high := top', field: 'high' },
  /* 120 */ { kind: 'assign', file: 'spec/totem/evs/recovery.mu', line: 79, column: 5, text: 'delivered := max([s for s, m in next] + [0])', field: 'delivered' },
  /* 121 */ { kind: 'assign', file: 'spec/totem/evs/recovery.mu', line: 80, column: 5, text: 'released := delivered', field: 'released' },
  /* 122 */ { kind: 'assign', file: 'spec/totem/evs/recovery.mu', line: 81, column: 5, text: 'safeUpTo := 0', field: 'safeUpTo' },
  /* 123 */ { kind: 'assign', file: 'spec/totem/evs/recovery.mu', line: 82, column: 5, text: 'lastAru := 0', field: 'lastAru' },
  /* 124 */ { kind: 'when', file: 'spec/totem/evs/reservation.mu', line: 25, column: 10, text: 'config.reserve > 0', reason: 'each ring is saved before it is used' },
  /* 125 */ { kind: 'assign', file: 'spec/totem/evs/reservation.mu', line: 26, column: 5, text: 'stored := reservationFor(ring.seq)', field: 'stored' },
  /* 126 */ { kind: 'assign', file: 'spec/totem/evs/reservation.mu', line: 27, column: 5, text: 'reserved := stored', field: 'reserved' },
  /* 127 */ { kind: 'when', file: 'spec/totem/evs/reservation.mu', line: 31, column: 10, text: 'reservationFor(seq) > stored', reason: 'these numbers are reserved' },
  /* 128 */ { kind: 'assign', file: 'spec/totem/evs/reservation.mu', line: 32, column: 5, text: 'stored := reservationFor(seq)', field: 'stored' },
  /* 129 */ { kind: 'when', file: 'spec/totem/evs/reservation.mu', line: 42, column: 10, text: 'config.reserve > 0', reason: 'nothing is reserved' },
  /* 130 */ { kind: 'assign', file: 'spec/totem/evs/reservation.mu', line: 43, column: 5, text: 'stored := ring.seq', field: 'stored' },
  /* 131 */ { kind: 'assign', file: 'spec/totem/evs/reservation.mu', line: 44, column: 5, text: 'reserved := min(reserved, stored)', field: 'reserved' },
  /* 132 */ { kind: 'assign', file, line: 185, column: 5, text: 'ring := Ring(rep: self, seq: stored + 1)', field: 'ring' },
  /* 133 */ { kind: 'assign', file, line: 186, column: 5, text: 'highestRingSeq := stored + 1', field: 'heardSeq' },
  /* 134 */ { kind: 'when', file, line: 195, column: 10, text: 'token.ring == ring', reason: 'a token of another ring' },
  /* 135 */ { kind: 'when', file, line: 196, column: 10, text: 'token.hop > myHop', reason: 'a token seen before' },
  /* 136 */ { kind: 'when', file, line: 198, column: 10, text: 'token.seq - aru < 16_384', reason: 'the token\'s sequence number is too far ahead' },
  /* 137 */ { kind: 'if', file, line: 200, column: 8, text: 'exhausted' },
  /* 138 */ { kind: 'when', file, line: 201, column: 10, text: 'not exhausted', reason: 'the ring is being renewed' },
  /* 139 */ { kind: 'assign', file, line: 203, column: 5, text: 'lastAru := token.aru', field: 'lastAru' },
  /* 140 */ { kind: 'if', file, line: 206, column: 8, text: 'phase == Operational' },
  /* 141 */ { kind: 'assign', file, line: 207, column: 7, text: 'safeUpTo := max(safeUpTo, min(before, token.aru))', field: 'safeUpTo' },
  /* 142 */ { kind: 'if', file, line: 222, column: 8, text: 'config.cancelHoldOnRetransmit and (size(t.missing) > 0 or size(resent) > 0)' },
  /* 143 */ { kind: 'assign', file, line: 222, column: 86, text: 'held := false', field: 'held' },
  /* 144 */ { kind: 'if', file, line: 224, column: 8, text: 'released + 16_384 - allowed - config.window < t.seq' },
  /* 145 */ { kind: 'assign', file, line: 232, column: 5, text: 'sentLast := total', field: 'sentLast' },
  /* 146 */ { kind: 'assign', file, line: 233, column: 5, text: 'backlogLast := queued', field: 'waitedLast' },
  /* 147 */ { kind: 'if', file, line: 234, column: 8, text: 'aru < t.aru or t.aruBy == Some(self) or t.aruBy == None' },
  /* 148 */ { kind: 'assign', file, line: 237, column: 5, text: 'aruStalls := if t.aru == before and t.aruBy != None then aruStalls + 1 else 0', field: 'stuck' },
  /* 149 */ { kind: 'if', file, line: 238, column: 8, text: 'aruStalls > config.failToReceive and t.aruBy == Some(self)' },
  /* 150 */ { kind: 'assign', file, line: 239, column: 7, text: 'failedToReceive := true', field: 'gaveUp' },
  /* 151 */ { kind: 'assign', file, line: 240, column: 7, text: 'failed := failed + { self }', field: 'failed' },
  /* 152 */ { kind: 'if', file, line: 242, column: 10, text: 'phase == Recovery' },
  /* 153 */ { kind: 'assign', file, line: 245, column: 7, text: 'myHop := token.hop', field: 'myHop' },
  /* 154 */ { kind: 'if', file, line: 247, column: 10, text: 'phase == Recovery' },
  /* 155 */ { kind: 'assign', file, line: 248, column: 7, text: 'saved := Ringing(t)', field: 'saved' },
  /* 156 */ { kind: 'if', file, line: 250, column: 10, text: 'not holds' },
  /* 157 */ { kind: 'if', file, line: 251, column: 10, text: 'phase == Operational' },
  /* 158 */ { kind: 'if', file, line: 254, column: 10, text: 'holds' },
  /* 159 */ { kind: 'when', file, line: 267, column: 10, text: 'phase == Operational', reason: 'a new ring is forming already' },
  /* 160 */ { kind: 'when', file, line: 394, column: 10, text: 'theirs == ring', reason: 'it belongs to another ring' },
  /* 161 */ { kind: 'assign', file, line: 395, column: 5, text: 'unchanged := 0', field: 'unchanged' },
  /* 162 */ { kind: 'if', file, line: 396, column: 8, text: 'isRep()' },
  /* 163 */ { kind: 'when', file, line: 402, column: 10, text: 'theirs == ring', reason: 'it belongs to another ring' },
  /* 164 */ { kind: 'assign', file, line: 403, column: 5, text: 'unchanged := 0', field: 'unchanged' },
  /* 165 */ { kind: 'if', file: 'spec/totem/evs/delivery.mu', line: 13, column: 8, text: 'of.ring != ring' },
  /* 166 */ { kind: 'assign', file: 'spec/totem/evs/delivery.mu', line: 14, column: 7, text: 'proc := proc + { of.from }', field: 'proc' },
  /* 167 */ { kind: 'if', file: 'spec/totem/evs/delivery.mu', line: 23, column: 8, text: 'of.ring != ring' },
  /* 168 */ { kind: 'when', file: 'spec/totem/evs/delivery.mu', line: 24, column: 12, text: 'of.from not in proc', reason: 'the sender is already a candidate' },
  /* 169 */ { kind: 'assign', file: 'spec/totem/evs/delivery.mu', line: 25, column: 7, text: 'proc := proc + { of.from }', field: 'proc' },
  /* 170 */ { kind: 'when', file: 'spec/totem/evs/delivery.mu', line: 28, column: 12, text: 'not oldSaved', reason: 'its ring was abandoned, and the store belongs to the old ring' },
  /* 171 */ { kind: 'when', file: 'spec/totem/evs/delivery.mu', line: 35, column: 10, text: 'of.ring == ring', reason: 'it belongs to another ring' },
  /* 172 */ { kind: 'if', file: 'spec/totem/evs/delivery.mu', line: 37, column: 8, text: 'not of.body is Old(_) and of.seq <= installSeq and not config.answersStaleJoins' },
  /* 173 */ { kind: 'when', file: 'spec/totem/evs/delivery.mu', line: 41, column: 10, text: 'of.body is Old(_)', reason: 'only messages of old rings are sent during recovery' },
  /* 174 */ { kind: 'if', file: 'spec/totem/evs/delivery.mu', line: 42, column: 8, text: 'of.seq <= 16_384 and of.seq not in recoveryStore' },
  /* 175 */ { kind: 'assign', file: 'spec/totem/evs/delivery.mu', line: 43, column: 7, text: 'recoveryStore[of.seq] := of', field: 'fresh' },
  /* 176 */ { kind: 'assign', file: 'spec/totem/evs/delivery.mu', line: 44, column: 7, text: 'high := max(high, of.seq)', field: 'high' },
  /* 177 */ { kind: 'when', file: 'spec/totem/evs/delivery.mu', line: 73, column: 10, text: 'phase == Operational and asked == ring', reason: 'that ring has ended' },
  /* 178 */ { kind: 'assign', file: 'spec/totem/evs/delivery.mu', line: 74, column: 5, text: 'stableAt := Some(delivered)', field: 'stableAt' },
  /* 179 */ { kind: 'if', file: 'spec/totem/evs/delivery.mu', line: 84, column: 8, text: 'first' },
  /* 180 */ { kind: 'assign', file: 'spec/totem/evs/delivery.mu', line: 84, column: 16, text: 'urgent := append(urgent, body)', field: 'urgent' },
  /* 181 */ { kind: 'assign', file: 'spec/totem/evs/delivery.mu', line: 84, column: 56, text: 'queue := append(queue, body)', field: 'queue' },
  /* 182 */ { kind: 'if', file: 'spec/totem/evs/delivery.mu', line: 92, column: 8, text: 'first' },
  /* 183 */ { kind: 'assign', file: 'spec/totem/evs/delivery.mu', line: 92, column: 16, text: 'urgent := next', field: 'urgent' },
  /* 184 */ { kind: 'assign', file: 'spec/totem/evs/delivery.mu', line: 92, column: 40, text: 'queue := next', field: 'queue' },
  /* 185 */ { kind: 'when', file: 'spec/totem/evs/delivery.mu', line: 99, column: 10, text: 'done == ring', reason: 'the synchronisation belongs to an earlier ring' },
  /* 186 */ { kind: 'assign', file: 'spec/totem/evs/delivery.mu', line: 100, column: 5, text: 'awaitingSync := false', field: 'waiting' },
  /* 187 */ { kind: 'assign', file: 'spec/totem/evs/delivery.mu', line: 101, column: 5, text: 'queue := queue + urgent', field: 'queue' },
  /* 188 */ { kind: 'assign', file: 'spec/totem/evs/delivery.mu', line: 102, column: 5, text: 'urgent := []', field: 'urgent' },
  /* 189 */ { kind: 'if', file: 'spec/totem/evs/delivery.mu', line: 103, column: 8, text: 'queue != []' },
  /* 190 */ { kind: 'when', file: 'spec/totem/evs/gather.mu', line: 29, column: 10, text: 'isRep()', reason: 'only the representative announces the ring' },
  /* 191 */ { kind: 'when', file: 'spec/totem/evs/gather.mu', line: 36, column: 10, text: 'theirs != ring', reason: 'it announces this node\'s own ring' },
  /* 192 */ { kind: 'assign', file: 'spec/totem/evs/gather.mu', line: 37, column: 5, text: 'proc := proc + { peer }', field: 'proc' },
  /* 193 */ { kind: 'when', file: 'spec/totem/evs/gather.mu', line: 42, column: 10, text: 'theirs != ring', reason: 'it announces this node\'s own ring' },
  /* 194 */ { kind: 'when', file: 'spec/totem/evs/gather.mu', line: 43, column: 10, text: 'peer not in proc', reason: 'the sender is already a candidate' },
  /* 195 */ { kind: 'assign', file: 'spec/totem/evs/gather.mu', line: 44, column: 5, text: 'proc := proc + { peer }', field: 'proc' },
  /* 196 */ { kind: 'assign', file: 'spec/totem/evs/gather.mu', line: 93, column: 5, text: 'highestRingSeq := max(highestRingSeq, ringSeq)', field: 'heardSeq' },
  /* 197 */ { kind: 'when', file: 'spec/totem/evs/gather.mu', line: 94, column: 10, text: 'self not in accused', reason: 'the join lists this node as failed' },
  /* 198 */ { kind: 'when', file: 'spec/totem/evs/gather.mu', line: 95, column: 10, text: 'peer not in members or ringSeq >= ring.seq', reason: 'the join is older than this node\'s ring' },
  /* 199 */ { kind: 'if', file: 'spec/totem/evs/gather.mu', line: 97, column: 8, text: 'phase == Operational' },
  /* 200 */ { kind: 'assign', file: 'spec/totem/evs/gather.mu', line: 101, column: 5, text: 'highestRingSeq := max(highestRingSeq, ringSeq)', field: 'heardSeq' },
  /* 201 */ { kind: 'assign', file: 'spec/totem/evs/gather.mu', line: 106, column: 5, text: 'highestRingSeq := max(highestRingSeq, ringSeq)', field: 'heardSeq' },
  /* 202 */ { kind: 'when', file: 'spec/totem/evs/gather.mu', line: 107, column: 10, text: 'peer in joining and ringSeq >= ring.seq', reason: 'the join is stale or its sender is not in the ring being formed' },
  /* 203 */ { kind: 'assign', file: 'spec/totem/evs/gather.mu', line: 113, column: 5, text: 'highestRingSeq := max(highestRingSeq, ringSeq)', field: 'heardSeq' },
  /* 204 */ { kind: 'when', file: 'spec/totem/evs/gather.mu', line: 114, column: 10, text: 'peer in joining and ringSeq >= ring.seq', reason: 'the join is stale or its sender is not in the ring being formed' },
  /* 205 */ { kind: 'if', file: 'spec/totem/evs/gather.mu', line: 118, column: 8, text: 'theirs - accused meets failed and not config.answersStaleJoins' },
  /* 206 */ { kind: 'assign', file: 'spec/totem/evs/gather.mu', line: 119, column: 7, text: 'proc := toSet(joining)', field: 'proc' },
  /* 207 */ { kind: 'assign', file: 'spec/totem/evs/gather.mu', line: 120, column: 7, text: 'failed := {}', field: 'failed' },
  /* 208 */ { kind: 'when', file: 'spec/totem/evs/commit.mu', line: 55, column: 10, text: '{ n for n in c.members } == candidates()', reason: 'its members differ from the agreed candidates' },
  /* 209 */ { kind: 'when', file: 'spec/totem/evs/commit.mu', line: 56, column: 10, text: 'c.ring.seq > ring.seq', reason: 'an old commit token' },
  /* 210 */ { kind: 'when', file: 'spec/totem/evs/commit.mu', line: 57, column: 10, text: 'c.index == size(c.entries) and c.index < size(c.members)', reason: 'the commit token is not on its first rotation' },
  /* 211 */ { kind: 'when', file: 'spec/totem/evs/commit.mu', line: 65, column: 10, text: 'c.ring.seq == ring.seq', reason: 'it belongs to another ring' },
  /* 212 */ { kind: 'when', file: 'spec/totem/evs/commit.mu', line: 66, column: 10, text: 'c.index == size(c.members) and size(c.entries) == size(c.members)', reason: 'the commit token lacks entries' },
  /* 213 */ { kind: 'when', file: 'spec/totem/evs/commit.mu', line: 72, column: 10, text: 'isRep() and not originated', reason: 'only the representative starts the ring token, and once' },
  /* 214 */ { kind: 'assign', file: 'spec/totem/evs/commit.mu', line: 73, column: 5, text: 'originated := true', field: 'originated' },
  /* 215 */ { kind: 'assign', file: 'spec/totem/evs/commit.mu', line: 74, column: 5, text: 'hasSetMoreOld := retransQueue != []', field: 'flagged' },
  /* 216 */ { kind: 'assign', file: 'spec/totem/evs/commit.mu', line: 75, column: 5, text: 'saved := Ringing( Token( ring: ring, seq: 0, hop: 0, aru: -1, aruBy: Some(self), missing: [], fcc: 0, backlog: 0, moreOld: retransQueue != [] ) )', field: 'saved' },
  /* 217 */ { kind: 'when', file: 'spec/totem/evs/reservation.mu', line: 36, column: 10, text: 'owner == "Evs"', reason: 'another machine waits for it' },
  /* 218 */ { kind: 'assign', file: 'spec/totem/evs/reservation.mu', line: 37, column: 5, text: 'reserved := min(number, stored)', field: 'reserved' },
]

const rules: Rules<EvsConfig, EvsState> = {
  state: [
    { name: 'stored', shape: { kind: 'int' }, durable: true },
    { name: 'ring', shape: RingShape, durable: false },
    { name: 'oldRing', shape: RingShape, durable: false },
    { name: 'oldSaved', shape: { kind: 'bool' }, durable: false },
    { name: 'members', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'heardSeq', source: 'highestRingSeq', shape: { kind: 'int' }, durable: false },
    { name: 'proc', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'failed', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'store', shape: { kind: 'map', key: { kind: 'int' }, of: SequencedMessageShape }, durable: false },
    { name: 'aru', shape: { kind: 'int' }, durable: false },
    { name: 'high', shape: { kind: 'int' }, durable: false },
    { name: 'delivered', shape: { kind: 'int' }, durable: false },
    { name: 'released', shape: { kind: 'int' }, durable: false },
    { name: 'urgent', shape: { kind: 'list', of: BodyShape }, durable: false },
    { name: 'queue', shape: { kind: 'list', of: BodyShape }, durable: false },
    { name: 'waiting', source: 'awaitingSync', shape: { kind: 'bool' }, durable: false },
    { name: 'sentEver', shape: { kind: 'int' }, durable: false },
    { name: 'myHop', shape: { kind: 'int' }, durable: false },
    { name: 'lastAru', shape: { kind: 'int' }, durable: false },
    { name: 'lastSeq', shape: { kind: 'int' }, durable: false },
    { name: 'unchanged', shape: { kind: 'int' }, durable: false },
    { name: 'held', shape: { kind: 'bool' }, durable: false },
    { name: 'saved', shape: SavedTokenShape, durable: false },
    { name: 'sentLast', shape: { kind: 'int' }, durable: false },
    { name: 'waitedLast', source: 'backlogLast', shape: { kind: 'int' }, durable: false },
    { name: 'stuck', source: 'aruStalls', shape: { kind: 'int' }, durable: false },
    { name: 'gaveUp', source: 'failedToReceive', shape: { kind: 'bool' }, durable: false },
    { name: 'missed', shape: { kind: 'map', key: { kind: 'int' }, of: { kind: 'int' } }, durable: false },
    { name: 'safeUpTo', shape: { kind: 'int' }, durable: false },
    { name: 'consensus', shape: { kind: 'set', of: { kind: 'node' } }, durable: false, phases: ['Gather'] },
    {
      name: 'joining',
      shape: { kind: 'list', of: { kind: 'node' } },
      durable: false,
      phases: ['Commit', 'Recovery', 'Operational'],
    },
    { name: 'oldAru', shape: { kind: 'int' }, durable: false, phases: ['Commit', 'Recovery'] },
    { name: 'oldHigh', shape: { kind: 'int' }, durable: false, phases: ['Commit', 'Recovery'] },
    { name: 'received', shape: { kind: 'bool' }, durable: false, phases: ['Commit', 'Recovery'] },
    { name: 'entries', shape: { kind: 'list', of: EntryShape }, durable: false, phases: ['Recovery'] },
    { name: 'originated', shape: { kind: 'bool' }, durable: false, phases: ['Recovery'] },
    {
      name: 'fresh',
      source: 'recoveryStore',
      shape: { kind: 'map', key: { kind: 'int' }, of: SequencedMessageShape },
      durable: false,
      phases: ['Recovery'],
    },
    {
      name: 'owed',
      source: 'retransQueue',
      shape: { kind: 'list', of: BodyShape },
      durable: false,
      phases: ['Recovery'],
    },
    { name: 'flagged', source: 'hasSetMoreOld', shape: { kind: 'bool' }, durable: false, phases: ['Recovery'] },
    {
      name: 'quiet',
      source: 'visitsWithoutOld',
      shape: { kind: 'int', min: 0, max: 3 },
      durable: false,
      phases: ['Recovery'],
    },
    { name: 'installSeq', shape: { kind: 'int' }, durable: false, phases: ['Recovery'] },
    { name: 'rotations', shape: { kind: 'int', min: 0, max: 2 }, durable: false, phases: ['Recovery'] },
    { name: 'stableAt', shape: { kind: 'option', of: { kind: 'int' } }, durable: false, phases: ['Operational'] },
    { name: 'reserved', shape: { kind: 'int' }, durable: false },
  ],
  fresh,
  react,
  draft: (before, write) => produce<EvsState, Open<EvsState>>(before, write),
}

export const Evs: Machine<EvsConfig, EvsState, {
  hears: RenewRing | AwaitStability | Send | SendTogether | SyncDone | SaveEnded | Leave,
  emits: RingExhausted
    | Sequenced
    | Delivered
    | MessagesStable
    | GatherEntered
    | TransitionalInstalled
    | Installed
    | AwaitSave,
  messages: Token | HoldCancel | Mcast | MergeDetect | Join | CommitToken,
}> = {
  kind: 'machine',
  name: 'Evs',
  module: 'totem/evs',
  hash: $hashes['totem/evs.Evs'],
  config: settings.fields,
  phases: ['Gather', 'Commit', 'Recovery', 'Operational'],
  state: rules.state,
  timers: [
    { kind: 'record', name: 'tokenLost', tag: true, fields: [] },
    { kind: 'record', name: 'resend', tag: true, fields: [] },
    { kind: 'record', name: 'holdToken', tag: true, fields: [] },
    { kind: 'record', name: 'joinAgain', tag: true, fields: [] },
    { kind: 'record', name: 'consensusLost', tag: true, fields: [] },
    { kind: 'record', name: 'mergeCheck', tag: true, fields: [] },
  ],
  receives: [TokenShape, HoldCancelShape, McastShape, MergeDetectShape, JoinShape, CommitTokenShape],
  hears: [RenewRingShape, AwaitStabilityShape, SendShape, SendTogetherShape, SyncDoneShape, SaveEndedShape, LeaveShape],
  sends: [McastShape, TokenShape, CommitTokenShape, HoldCancelShape, JoinShape, MergeDetectShape],
  emits: [
    RingExhaustedShape,
    SequencedShape,
    DeliveredShape,
    MessagesStableShape,
    GatherEnteredShape,
    TransitionalInstalledShape,
    InstalledShape,
    AwaitSaveShape,
  ],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy, settle),
}
