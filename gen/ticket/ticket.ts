// Written by `npm run gen` from spec/ticket/ticket.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../src/core/machine.ts'
import {
  among,
  concat,
  dropKeys,
  emptyMap,
  emptySet,
  get,
  given,
  has,
  intersect,
  keepKeys,
  keepPairs,
  keysOf,
  merge,
  only,
  pairs,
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
  takeStep,
} from '../../src/core/reduce.ts'
import { List, type SortedMap, type SortedSet, maker, mapOf, same, setOf } from '../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../src/core/work.ts'
import { $hashes } from '../hashes.ts'
import { type Offer, OfferShape, outbids, reclaims, wouldTake } from '../ticket/bids.ts'
import {
  type CheckLease,
  CheckLeaseShape,
  type Electorate,
  type ElectorateChanged,
  ElectorateChangedShape,
  ElectorateShape,
  type KnownPeer,
  type LeaseChecked,
  LeaseCheckedShape,
  type LeaseFacts,
  type MembersUnsettled,
  MembersUnsettledShape,
} from '../ticket/members/signals.ts'
import {
  type Ack,
  AckShape,
  type Answered,
  AnsweredShape,
  type AskStatus,
  AskStatusShape,
  type CandidacyChanged,
  CandidacyChangedShape,
  type CheckEligibility,
  CheckEligibilityShape,
  type Command,
  type Declined,
  DeclinedShape,
  type Delegate,
  DelegateShape,
  type DrainTicket,
  DrainTicketShape,
  type Elected,
  ElectedShape,
  type EligibilityChecked,
  EligibilityCheckedShape,
  type Forward,
  ForwardShape,
  type Forwarded,
  ForwardedShape,
  type GrantFound,
  GrantFoundShape,
  type GrantTicket,
  GrantTicketShape,
  type HandGrantFound,
  HandGrantFoundShape,
  type HandedOver,
  HandedOverShape,
  type Heartbeat,
  HeartbeatShape,
  type MayExit,
  MayExitShape,
  type MyIndex,
  MyIndexShape,
  type Obstacle,
  type Progress,
  type Protocol,
  ProtocolShape,
  type Reason,
  ReasonShape,
  type Refusal,
  type Rejected,
  RejectedShape,
  type ReleaseTicket,
  ReleaseTicketShape,
  type Renewing,
  RenewingShape,
  type Request,
  RequestShape,
  type RequestVote,
  RequestVoteShape,
  type Result,
  type Resume,
  ResumeShape,
  type Revoke,
  type RevokeCompleted,
  RevokeCompletedShape,
  RevokeShape,
  type RevokeTicket,
  RevokeTicketShape,
  type ShutDown,
  ShutDownShape,
  type SiteReported,
  SiteReportedShape,
  type SiteStatus,
  type SiteUnavailable,
  SiteUnavailableShape,
  type Update,
  UpdateShape,
  type VoteFor,
  VoteForShape,
  type WriteTicket,
  WriteTicketShape,
} from '../ticket/messages.ts'
import { type ClockStepped, ClockSteppedShape } from '../totem/clock.ts'

/**
 * The ticket protocol. It decides which of several distant clusters may run the resources that depend on a ticket. A member is a site,
 * which can own the ticket, or an arbitrator, which only votes. Each ticket has its own instance of the machine.
 *
 * The machine runs one of two protocols. `Booth` is that of boothd 1.0: a follower that misses an update holds a lease that ends
 * before the owner's, so two sites can own the ticket. `Registry` prevents that. An acknowledged heartbeat is then a promise of a full
 * lease, the owner times its own lease from before the heartbeat, less the clock drift, and the grant in its cluster expires with that
 * lease. Elections only choose the site that asks for a lease, so bids cannot endanger it.
 *
 * Messages (`ticket/messages`). `RequestVote` and `VoteFor` elect an owner. `Heartbeat` and `Update` renew its lease, and `Revoke`
 * ends it; each is answered by `Ack`. `Rejected` refuses a request. `AskStatus` and `MyIndex` exchange status, and `Forward` and
 * `Forwarded` carry an operator's command to the owner.
 *
 * A normal run:
 *
 * 1. An operator grants the ticket at a site (`GrantTicket`). The site becomes `Candidate` and sends `RequestVote`.
 * 2. With the votes of a majority, it becomes `Leader` and sends `Heartbeat`. The other members become `Follower` and acknowledge.
 * 3. A majority of acknowledgements confirms the lease. The owner sends `Update`, and grants the ticket in its CIB (`WriteTicket`).
 * 4. The owner repeats the heartbeat and the update every `renewalFreq`.
 * 5. On a revoke, a release or a registry's shutdown, the owner keeps renewing until its resources have stopped, and then gives the
 * ticket up.
 * 6. If the owner is cut off instead, its lease expires. It has `acquireAfter` to stop its resources or to fence their nodes, and then
 * the other members elect a new owner.
 *
 * Invariants of the registry, with some of the models in ticket/models that check them:
 *
 * - At most one site has the grant: `oneOwner`, in `TicketRegistry` and `TicketRegistryDrift`. `TicketLostUpdate` shows booth's
 * violation.
 * - A majority stays bound to the owner, however late a message is: `majorityIsBound`, in the models derived from `LeaseClauses`.
 * - The service runs at one site at most: `once`, in `SitesKill` and its derived models. `registry-assumptions` drops each assumption.
 * - A term has one winner, and a revoked ticket stays revoked: `oneWinnerPerTerm` and `staysRevoked`, in `RegistryElects` and its
 * derived models.
 * - Liveness: after the faults end, the members agree on an owner and the service runs: `agreed` and `served`, in the models derived
 * from `ConvergenceRules` and `OutageRules`. `ticket/properties/convergence` states the assumptions.
 *
 * This file has the settings, the state, the start and retransmission. The parts are:
 *
 * - `ticket/registry-rules`: the rules in which the registry differs from booth.
 * - `ticket/election`: grants, candidates and votes.
 * - `ticket/lease`: the renewal and expiry of the lease.
 * - `ticket/handover`: revokes, releases and shutdown.
 * - `ticket/site-grant`: the grant in the site's CIB, and the stop of its resources.
 * - `ticket/status-exchange`: how a member learns the current owner.
 * - `ticket/bidding`: offers and fail-back.
 * - `ticket/electorate`: whose votes count, as the machine `RegistryMembers` has agreed with the other members.
 * - `ticket/floating`: a member that runs as a resource of its site's cluster.
 */

const file = 'spec/ticket/ticket.mu'
const { delay, div, int, max, mod, unmatched, valueAt } = partialOps(file)

const expires$ = maker<Named>('kind')
const lost$ = maker<Named>('kind')
const retryTimeout$ = maker<Named>('kind')
const delay$ = maker<Named>('kind')
const renew$ = maker<Named>('kind')
const commit$ = maker<Named>('kind')
const stopping$ = maker<Named>('kind')
const pendingLease$ = maker<Named>('kind')
const hold$ = maker<Named>('kind')
const grace$ = maker<Named>('kind')
const restartWait$ = maker<Named>('kind')
const inherited$ = maker<Named>('kind')
const abstain$ = maker<Named>('kind')
const announce$ = maker<Named>('kind')
const damping$ = maker<Named>('kind')
const inquiry$ = maker<Named>('kind')
const LeaseChecked$ = maker<LeaseChecked>('kind', 'facts')
const AskStatus$ = maker<AskStatus>('kind')
const NoQuorum$ = maker<Obstacle>('kind')
const Declined$ = maker<Declined>('kind', 'obstacle')
const Idle$ = maker<Result>('kind')
const Answered$ = maker<Answered>('kind', 'result')
const Delegate$ = maker<Delegate>('kind', 'command', 'owners', 'term')
const Revoking$ = maker<Result>('kind')
const NoTaker$ = maker<Obstacle>('kind')
const Forwarded$ = maker<Forwarded>('kind', 'command', 'progress')
const MyIndex$ = maker<MyIndex>('kind', 'leader', 'term', 'validFor', 'vacant', 'lastOwned', 'incarnation')
const Renewing$ = maker<Renewing>('kind')
const Pending$ = maker<Result>('kind')
const Success$ = maker<Result>('kind')
const Rejected$ = maker<Rejected>('kind', 'result', 'leader', 'term', 'validFor')
const NoSite$ = maker<Result>('kind')
const MembersUnsettled$ = maker<MembersUnsettled>('kind')
const More$ = maker<Result>('kind')
const Overgrant$ = maker<Result>('kind')
const VoteFor$ = maker<VoteFor>('kind', 'leader', 'term', 'offer', 'incarnation')
const Redirect$ = maker<Result>('kind', 'owner')
const DrainTicket$ = maker<DrainTicket>('kind', 'term', 'validFor')
const HandedOver$ = maker<HandedOver>('kind')
const RevokeCompleted$ = maker<RevokeCompleted>('kind')
const MayExit$ = maker<MayExit>('kind')
const WriteTicket$ = maker<WriteTicket>('kind', 'granted', 'owner', 'term', 'validFor', 'awaited')
const Ack$ = maker<Ack>('kind', 'request', 'leader', 'term', 'round', 'blank', 'offer')
const CheckEligibility$ = maker<CheckEligibility>('kind', 'byOperator')
const RequestVote$ = maker<RequestVote>('kind', 'term', 'reason', 'lastOwned')
const Elected$ = maker<Elected>('kind', 'term', 'voters')
const Heartbeat$ = maker<Heartbeat>('kind', 'term', 'validFor', 'round', 'incarnation')
const Update$ = maker<Update>('kind', 'term', 'validFor')
const Revoke$ = maker<Revoke>('kind', 'term', 'drained', 'incarnation')
const LeaseFacts$ = maker<LeaseFacts>('promisee', 'blank', 'ownedTerm', 'version')

const SiteStatus$AllStopped$LeftRunning = setOf<SiteStatus>(['AllStopped', 'LeftRunning'])

/**
 * Whether an authenticated datagram is recent enough. All values are in seconds. boothd also accepts an old datagram that is newer
 * than the last one it saw, so it accepts a replayed one after a restart.
 */
export function recent(sent: number, now: number, maxtimeskew: number): boolean {
  return Math.max(int(sent - now, '52:62'), int(now - sent, '52:74')) <= maxtimeskew
}

/** The renewal interval: the configured one, or else half of the lease. */
export function renewalOf(configured: number, expire: number): number {
  return configured > 0 ? configured : div(expire, 2, '55:106')
}

/** boothd starts only if all retries to reach a member end before the next renewal. */
export function triesFit(timeout: number, retries: number, renewal: number): boolean {
  return int(timeout * int(retries + 1, '58:84'), '58:73') < renewal
}

export type TicketPhase = 'Init' | 'Follower' | 'Candidate' | 'Leader'

export interface TicketConfig {
  readonly sites: SortedSet<NodeId>
  readonly arbitrators: SortedSet<NodeId>
  readonly expire: number
  readonly renewalFreq: number
  readonly timeout: number
  readonly retries: number
  readonly acquireAfter: number
  /** protocol */ readonly keeps: Protocol
  /** For `Registry`: the rate of each clock is accurate to one part in `drift`. */
  readonly drift: number
  /** For `Registry`: heartbeat numbers wrap around at this value. */
  readonly rounds: number
  /** For `Registry`: the minimum delay before a site asks again for a ticket whose lease was about to end. */
  readonly recheck: number
  /** Whether the site's cluster reports the stop of the ticket's resources (`SiteReported`). */
  readonly reports: boolean
  /** Whether the stack has `Candidacy` and `Forwarder`. */
  readonly assisted: boolean
  /** Whether the member runs as a resource of its site's cluster; see `ticket/floating`. */
  readonly floating: boolean
  /** For `Registry`: a site that knows of no owner keeps asking whether it has missed a grant. */
  readonly inquires: boolean
  /** The position of each site in booth.conf. Without it, the lower id wins a tie. */
  readonly positions: SortedMap<NodeId, number>
  /** For reports about traces. */
  readonly addresses: SortedMap<NodeId, string>
  /** For models: the state folder is lost at each restart. */
  readonly volatile: boolean
}

export interface TicketState {
  readonly phase: TicketPhase
  readonly leader: NodeId | null
  readonly term: number
  /** An operator has revoked the ticket, so no site may take it over. */
  readonly revoked: boolean
  /**
   * The latest term that is known to have had an owner. With `revoked`, it is the term that the revoke ended. Failed elections raise
   * `term` but not this, so it determines whether a revoke came before or after a grant.
   */
  readonly lastOwned: number
  /** Whether the ticket is granted in the CIB of this site. */
  readonly granted: boolean
  /** Resources that depend on the ticket may be active at this site. */
  readonly active: boolean
  /** A revoke is waiting for the resources to stop. */
  readonly revoking: boolean
  /** For `Registry`: the ticket has lost its owner, and an election is due, even after a restart. */
  readonly vacant: boolean
  /**
   * For `Registry`: the stored state covers every lease that this member has promised. A first start looks like a lost state folder.
   */
  readonly complete: boolean
  /**
   * For `Registry`: the longest promise that may be running. A restart assumes it, even if booth.conf now has shorter times.
   */
  readonly promisedFor: number
  /** The latest term that had an owner, or may have had one. The next election uses a later term. */
  readonly committed: number
  readonly votedFor: NodeId | null
  readonly reason: Reason
  /** The outstanding request to all members. `acked` has the members that have acknowledged it. */
  readonly asked: Request | null
  readonly acked: SortedSet<NodeId>
  readonly retry: number
  readonly round: number
  /** The members of `acked` whose acknowledgement is `blank`. */
  readonly blanks: SortedSet<NodeId>
  /** An operator asserts, with `--immediate`, that no other site owns the ticket. */
  readonly forced: boolean
  /**
   * `active` dates from before the start. The computer may have rebooted since, and then no resource is left to protect.
   */
  readonly unverified: boolean
  /** A shutdown waits for the resources to stop. */
  readonly leaving: boolean
  /** The member has emitted `MayExit`. */
  readonly retired: boolean
  /** A release waits for the resources to stop. */
  readonly releasing: boolean
  /** This variable and the next three are copied from the latest `CandidacyChanged`. */
  readonly offer: Offer | null
  readonly value: number
  readonly willing: boolean
  readonly principal: boolean
  /** A floating member has received `Resume`. */
  readonly resumed: boolean
  /** An election waits for `EligibilityChecked`. */
  readonly consulting: boolean
  /** The site that lost or released the ticket: an election does not wait for it. */
  readonly former: NodeId | null
  /** The number of elections that this site has conceded to a higher bidder since the ticket last had an owner. */
  readonly deferred: number
  /**
   * For `Registry`: the last term in which this member voted for another site or won. `votedCandidate` is the site that it chose.
   */
  /** votedTerm */ readonly spent: number
  /** votedCandidate */ readonly spentOn: NodeId | null
  /** The term whose release is still being announced. */
  readonly released: number | null
  /**
   * The latest term for which the current lease was promised: a late message about an earlier one must not end it.
   */
  /** promisedTerm */ readonly pledged: number
  readonly votes: SortedMap<NodeId, NodeId>
  /** A majority acknowledged a heartbeat. */
  readonly confirmed: boolean
  /** The members that acknowledged an earlier heartbeat, before the first lease. */
  readonly ackedBefore: SortedSet<NodeId>
  /** The sites that would take the ticket, each with the round of its latest offer. */
  readonly takers: SortedMap<NodeId, number>
  /** The sites that ask for a fail-back, each with the round in which it began to ask. */
  readonly claims: SortedMap<NodeId, number>
  /**
   * For operators: the sites that have not answered, and that the grant waits for because one of them may still own the ticket.
   */
  readonly unanswered: SortedSet<NodeId>
  /** The members that have named another owner since the last renewal. */
  readonly deserters: SortedSet<NodeId>
  /** The clock has stepped since the last renewal, so the lease may have ended. */
  readonly stepped: boolean
  readonly electorate: Electorate | null
  /** An operator's grant waits until this site knows who the members are. */
  readonly grantWaits: boolean
  /** The version of the member list whose majority has confirmed the lease, or 0. */
  readonly leaseVersion: number
  readonly armed: SortedSet<Named>
}

type TicketGiven = Given<TicketConfig>
type TicketReading = Reading<TicketConfig, TicketState>
type TicketWork = Work<TicketConfig, TicketState>

/** The end of the owner's lease, as far as this member knows. */
const expires: Named = expires$({ kind: 'expires' })

/** For `Booth`: runs after the lease has expired. When it fires, a follower treats the ticket as lost. */
const lost: Named = lost$({ kind: 'lost' })

/** The election timeout, and the interval between retransmissions. */
const retryTimeout: Named = retryTimeout$({ kind: 'again' })

/** A random delay before an election, so that the sites do not all ask for votes at once. */
const delayTimer: Named = delay$({ kind: 'delay' })

const renew: Named = renew$({ kind: 'renew' })

/** Delays a grant while a site that does not answer may still own the ticket. */
const commit: Named = commit$({ kind: 'commit' })

/** Delays a grant while the site at which the ticket was revoked may still be stopping its resources. */
const stopping: Named = stopping$({ kind: 'stopping' })

/** The lease that the owner obtains if a majority acknowledges the current heartbeat. */
const pendingLease: Named = pendingLease$({ kind: 'pledge' })

/**
 * A former owner was part of its own majority, so it supports no other site until this timer fires or its resources have stopped.
 */
const hold: Named = hold$({ kind: 'hold' })

/** When this timer fires, resources that cannot be observed count as stopped. */
const grace: Named = grace$({ kind: 'grace' })

/** When this timer fires, every lease that was promised before the start has ended. */
const restartWait: Named = restartWait$({ kind: 'amnesia' })

/** The end of a grant from before the start. */
const inherited: Named = inherited$({ kind: 'inherited' })

/** While this timer runs, a site that has released the ticket leaves the election to the other sites. */
const abstain: Named = abstain$({ kind: 'abstain' })

/** The interval between announcements of a release. */
const announce: Named = announce$({ kind: 'announce' })

/** While this timer runs, a fail-back after which the ticket returned to this site is not tried again. */
const damping: Named = damping$({ kind: 'damping' })

/** The next `AskStatus` of a site that knows of no owner. */
const inquiry: Named = inquiry$({ kind: 'inquiry' })

/** The state before `start`. */
function fresh({ config }: TicketGiven): TicketState {
  return {
    phase: 'Init',
    leader: null,
    term: 0,
    revoked: false,
    lastOwned: -1,
    granted: false,
    active: false,
    revoking: false,
    vacant: false,
    complete: false,
    promisedFor: int(config.expire + config.acquireAfter, '119:29'),
    committed: -1,
    votedFor: null,
    reason: 'TicketLost',
    asked: null,
    acked: emptySet<NodeId>(),
    retry: 0,
    round: 0,
    blanks: emptySet<NodeId>(),
    forced: false,
    unverified: false,
    leaving: false,
    retired: false,
    releasing: false,
    offer: null,
    value: 0,
    willing: true,
    principal: true,
    resumed: false,
    consulting: false,
    former: null,
    deferred: 0,
    spent: -1,
    spentOn: null,
    released: null,
    pledged: 0,
    votes: emptyMap<NodeId, NodeId>(),
    confirmed: false,
    ackedBefore: emptySet<NodeId>(),
    takers: emptyMap<NodeId, number>(),
    claims: emptyMap<NodeId, number>(),
    unanswered: emptySet<NodeId>(),
    deserters: emptySet<NodeId>(),
    stepped: false,
    electorate: null,
    grantWaits: false,
    leaseVersion: 0,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: TicketState): Open<TicketState> {
  return {
    phase: state.phase,
    leader: state.leader,
    term: state.term,
    revoked: state.revoked,
    lastOwned: state.lastOwned,
    granted: state.granted,
    active: state.active,
    revoking: state.revoking,
    vacant: state.vacant,
    complete: state.complete,
    promisedFor: state.promisedFor,
    committed: state.committed,
    votedFor: state.votedFor,
    reason: state.reason,
    asked: state.asked,
    acked: state.acked,
    retry: state.retry,
    round: state.round,
    blanks: state.blanks,
    forced: state.forced,
    unverified: state.unverified,
    leaving: state.leaving,
    retired: state.retired,
    releasing: state.releasing,
    offer: state.offer,
    value: state.value,
    willing: state.willing,
    principal: state.principal,
    resumed: state.resumed,
    consulting: state.consulting,
    former: state.former,
    deferred: state.deferred,
    spent: state.spent,
    spentOn: state.spentOn,
    released: state.released,
    pledged: state.pledged,
    votes: state.votes,
    confirmed: state.confirmed,
    ackedBefore: state.ackedBefore,
    takers: state.takers,
    claims: state.claims,
    unanswered: state.unanswered,
    deserters: state.deserters,
    stepped: state.stepped,
    electorate: state.electorate,
    grantWaits: state.grantWaits,
    leaseVersion: state.leaseVersion,
    armed: state.armed,
  }
}

/** Fields that are tied to other phases go back to what they were at first; whether any was not there. */
function settle(state: Open<TicketState>, first: TicketState): boolean {
  const { phase } = state
  let settled = false
  if (phase !== 'Candidate' && !same(state.votes, first.votes)) {
    state.votes = first.votes
    settled = true
  }
  if (phase !== 'Leader' && !same(state.confirmed, first.confirmed)) {
    state.confirmed = first.confirmed
    settled = true
  }
  if (phase !== 'Leader' && !same(state.ackedBefore, first.ackedBefore)) {
    state.ackedBefore = first.ackedBefore
    settled = true
  }
  if (phase !== 'Leader' && !same(state.takers, first.takers)) {
    state.takers = first.takers
    settled = true
  }
  if (phase !== 'Leader' && !same(state.claims, first.claims)) {
    state.claims = first.claims
    settled = true
  }
  if (phase !== 'Leader' && !same(state.unanswered, first.unanswered)) {
    state.unanswered = first.unanswered
    settled = true
  }
  if (phase !== 'Leader' && !same(state.deserters, first.deserters)) {
    state.deserters = first.deserters
    settled = true
  }
  if (phase !== 'Leader' && !same(state.stepped, first.stepped)) {
    state.stepped = first.stepped
    settled = true
  }
  if (phase !== 'Leader' && !same(state.leaseVersion, first.leaseVersion)) {
    state.leaseVersion = first.leaseVersion
    settled = true
  }
  return settled
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string, phase: TicketPhase): Reaction<TicketWork> {
  return match<string, Reaction<TicketWork>>(name)
    .with('ElectorateChanged', () => (x, { body }) => onElectorateChanged(x, body as ElectorateChanged))
    .with('CheckLease', () => x => onCheckLease(x))
    .with('start', () => x => onStart(x))
    .with('amnesia', () => x => onRestartWait(x))
    .with('Resume', () => (x, { body }) => onResume(x, body as Resume))
    .with('Standing', () => (x, { body }) => onCandidacyChanged(x, body as CandidacyChanged))
    .with('abstain', () => match<TicketPhase, Reaction<TicketWork>>(phase)
      .with('Follower', () => x => onAbstain(x))
      .with('Init', 'Candidate', 'Leader', () => ignoring('it is decided'))
      .exhaustive())
    .with('damping', () => ignoring('the timer only measures time'))
    .with('announce', () => x => onAnnounce(x))
    .with('SiteUnavailable', () => x => onSiteUnavailable(x))
    .with('Revoke', () => match<TicketPhase, Reaction<TicketWork>>(phase)
      .with('Init', 'Follower', () => (x, { body, from }) => onRevoke(x, body as Revoke, from))
      .with('Candidate', 'Leader', () => ignoring('this member is a candidate or the owner'))
      .exhaustive())
    .with('RevokeTicket', () => x => onRevokeTicket(x))
    .with('ReleaseTicket', () => x => onReleaseTicket(x))
    .with('Forward', () => (x, { body, from }) => onForward(x, body as Forward, from))
    .with('ShutDown', () => x => onShutDown(x))
    .with('SiteReported', () => (x, { body }) => onSiteReported(x, body as SiteReported))
    .with('grace', () => x => onGrace(x))
    .with('hold', () => x => onHold(x))
    .with('GrantFound', () => (x, { body }) => onGrantFound(x, body as GrantFound))
    .with('HandGrantFound', () => x => onHandGrantFound(x))
    .with('inherited', () => x => onInherited(x))
    .with('AskStatus', () => match<TicketPhase, Reaction<TicketWork>>(phase)
      .with('Init', 'Follower', 'Leader', () => (x, { from }) => onAskStatus(x, from))
      .with('Candidate', () => ignoring('an election is in progress'))
      .exhaustive())
    .with('MyIndex', () => match<TicketPhase, Reaction<TicketWork>>(phase)
      .with('Init', 'Follower', () => (x, { body, from }) => onMyIndex(x, body as MyIndex, from))
      .with('Candidate', 'Leader', () => ignoring('this member is a candidate or the owner'))
      .exhaustive())
    .with('inquiry', () => x => onInquiry(x))
    .with('expires', () => match<TicketPhase, Reaction<TicketWork>>(phase)
      .with('Follower', () => x => onExpiresInFollower(x))
      .with('Leader', () => x => onExpiresInLeader(x))
      .with('Init', 'Candidate', () => ignoring('no lease is running'))
      .exhaustive())
    .with('lost', () => match<TicketPhase, Reaction<TicketWork>>(phase)
      .with('Follower', () => x => onLost(x))
      .with('Init', 'Candidate', () => ignoring('no lease is running'))
      .with('Leader', () => ignoring('this site is the owner'))
      .exhaustive())
    .with('renew', () => match<TicketPhase, Reaction<TicketWork>>(phase)
      .with('Leader', () => x => onRenew(x))
      .with('Init', 'Follower', 'Candidate', () => ignoring('this member is not the owner'))
      .exhaustive())
    .with('ClockStepped', () => match<TicketPhase, Reaction<TicketWork>>(phase)
      .with('Leader', () => x => onClockStepped(x))
      .with('Init', 'Follower', 'Candidate', () => ignoring('a pause only prolongs a promise'))
      .exhaustive())
    .with('Ack', () => match<TicketPhase, Reaction<TicketWork>>(phase)
      .with('Init', 'Leader', () => (x, { body, from }) => onAck(x, body as Ack, from))
      .with('Follower', 'Candidate', () => ignoring('this member is not the owner'))
      .exhaustive())
    .with('commit', () => match<TicketPhase, Reaction<TicketWork>>(phase)
      .with('Leader', () => x => onCommit(x))
      .with('Init', 'Follower', 'Candidate', () => ignoring('this member is not the owner'))
      .exhaustive())
    .with('stopping', () => match<TicketPhase, Reaction<TicketWork>>(phase)
      .with('Leader', () => x => onStopping(x))
      .with('Init', 'Follower', 'Candidate', () => ignoring('this member is not the owner'))
      .exhaustive())
    .with('pledge', () => ignoring('the lease ends by itself'))
    .with('Heartbeat', () => (x, { body, from }) => onHeartbeat(x, body as Heartbeat, from))
    .with('Update', () => (x, { body, from }) => onUpdate(x, body as Update, from))
    .with('delay', () => match<TicketPhase, Reaction<TicketWork>>(phase)
      .with('Follower', () => x => onDelay(x))
      .with('Init', 'Candidate', 'Leader', () => ignoring('it is decided'))
      .exhaustive())
    .with('Consulted', () => (x, { body }) => onEligibilityChecked(x, body as EligibilityChecked))
    .with('RequestVote', () => (x, { body, from }) => onRequestVote(x, body as RequestVote, from))
    .with('VoteFor', () => match<TicketPhase, Reaction<TicketWork>>(phase)
      .with('Candidate', () => (x, { body, from }) => onVoteForInCandidate(x, body as VoteFor, from))
      .with('Follower', () => (x, { body, from }) => onVoteForInFollower(x, body as VoteFor, from))
      .with('Init', 'Leader', () => ignoring('the election is over'))
      .exhaustive())
    .with('Rejected', () => match<TicketPhase, Reaction<TicketWork>>(phase)
      .with('Candidate', () => (x, { body, from }) => onRejectedInCandidate(x, body as Rejected, from))
      .with('Leader', () => (x, { body, from }) => onRejectedInLeader(x, body as Rejected, from))
      .with('Init', 'Follower', () => ignoring('this member has no request outstanding'))
      .exhaustive())
    .with('GrantTicket', () => (x, { body }) => onGrantTicket(x, body as GrantTicket))
    .with('again', () => match<TicketPhase, Reaction<TicketWork>>(phase)
      .with('Candidate', () => x => onRetryTimeoutInCandidate(x))
      .with('Init', () => x => onRetryTimeoutInInit(x))
      .with('Follower', () => x => onRetryTimeoutInFollower(x))
      .with('Leader', () => x => onRetryTimeoutInLeader(x))
      .exhaustive())
    .otherwise(() => ignoring('not handled here'))
}

/** spec/ticket/electorate.mu */
function onElectorateChanged(x: TicketWork, { electorate: now }: ElectorateChanged): void {
  const { config, self, state } = x
  const before2 = state.electorate ?? now
  if (x.asked(184, state.electorate === null)) {
    state.round = x.wrote(185, mod(now.incarnation, config.rounds, 'spec/ticket/electorate.mu:74:38'))
  }
  state.electorate = x.wrote(186, now)
  outwaitLongerLeases(
    x,
    max(
      concat(
        List.of<number>(0),
        new List<number>(
          now.peers.values.map(it => int(it.expire + it.acquireAfter, 'spec/ticket/electorate.mu:76:37')),
        ),
      ),
      'spec/ticket/electorate.mu:76:25',
    ),
  )
  recallPromise(x)
  endBlankWait(x)
  if (x.asked(187, !mayOwn(x, self))) {
    state.grantWaits = x.wrote(188, false)
  }
  if (x.asked(189, state.grantWaits && mayStand(x, 'Admin'))) {
    elect(x, 'Admin')
  }
  if (!x.asked(190, state.phase === 'Leader')) return x.refuse(190) // only the owner counts acknowledgements
  state.takers = x.wrote(191, keepKeys(state.takers, now.candidates))
  if (x.asked(192, now.version !== before2.version || !same(now.voters, before2.voters))) {
    sendHeartbeat(x)
  } else if (x.asked(193, state.asked === 'OfHeartbeat')) {
    sendRequest(
      x,
      'OfHeartbeat',
      only(without(others(x), state.acked), n => !same(get(now.peers, n), get(before2.peers, n))),
    )
  }
}

/** spec/ticket/electorate.mu */
function onCheckLease(x: TicketWork): void {
  const { state } = x
  x.emit(LeaseChecked$({
    kind: 'LeaseChecked',
    facts: leaseFacts(
      x,
      state.phase === 'Leader' && state.confirmed && x.left('spec/ticket/electorate.mu:112:75', expires) > 0,
    ),
  }))
}

function onStart(x: TicketWork): void {
  const { config, self, state } = x
  if (x.asked(194, config.volatile || config.floating)) {
    clearStoredState(x)
  }
  if (!x.asked(195, !config.floating)) return x.refuse(195) // a floating member waits for the state in its cluster
  if (x.asked(196, state.leader !== null || state.revoked || state.vacant && !isSite(x))) {
    state.committed = x.wrote(197, state.term)
  }
  if (x.asked(198, tracksVacancy(x) && state.leader === self)) {
    state.vacant = x.wrote(199, true)
  }
  state.promisedFor = x.wrote(200, Math.max(state.promisedFor, int(config.expire + config.acquireAfter, '239:37')))
  if (x.asked(201, isBlank(x))) {
    x.arm(restartWait, delay(state.promisedFor, '240:20'))
  }
  if (x.asked(202, state.granted || isBlank(x) && config.reports)) {
    state.active = x.wrote(203, true)
  }
  state.unverified = x.wrote(204, waitsForStop(x) && state.active && config.assisted)
  if (x.asked(205, withholdsVoteWhileActive(x) && state.active)) {
    x.arm(hold, delay(state.promisedFor, '243:48'))
  }
  if (x.asked(206, state.granted && !revokesOldGrant(x))) {
    x.arm(inherited, config.expire)
  } else if (x.asked(207, state.active)) {
    writeGrant(x, false)
  }
  if (x.asked(208, waitsAfterRevoke(x) && state.revoked)) {
    x.arm(stopping, config.acquireAfter)
  }
  if (x.asked(209, state.leader !== null && state.leader !== self)) {
    x.become(210, 'Follower')
    if (x.asked(211, guardsPromisedTerm(x))) {
      state.pledged = x.wrote(212, Math.max(state.term, state.lastOwned))
    }
    x.arm(expires, delay(promiseCoversStop(x) ? state.promisedFor : config.expire, '251:7'))
  } else {
    x.arm(retryTimeout, config.timeout)
    inquireLater(x)
  }
  x.send(AskStatus$({ kind: 'AskStatus' }), others(x))
}

function onRestartWait(x: TicketWork): void {
  endBlankWait(x)
}

/** spec/ticket/floating.mu */
function onResume(
  x: TicketWork,
  { term: last2, revoked: wasRevoked, revoking: wasRevoking, validFor, inUse }: Resume,
): void {
  const { config, state } = x
  if (!x.asked(213, config.floating && !state.resumed)) return x.refuse(213) // the member has its own state
  state.resumed = x.wrote(214, true)
  state.revoked = x.wrote(215, wasRevoked)
  state.revoking = x.wrote(216, wasRevoking)
  state.vacant = x.wrote(217, inUse && !state.revoked)
  if (x.asked(218, inUse || state.revoked)) {
    state.lastOwned = x.wrote(219, last2)
  }
  if (x.asked(220, state.revoked)) {
    state.term = x.wrote(221, last2)
    state.committed = x.wrote(222, last2)
    x.arm(stopping, config.acquireAfter)
  }
  state.active = x.wrote(223, true)
  if (x.asked(224, state.principal)) {
    joinProtocol(x)
  }
  if (x.asked(225, state.principal && validFor > 0 && !state.revoked)) {
    markComplete(x)
    state.granted = x.wrote(226, true)
    state.vacant = x.wrote(227, true)
    x.arm(inherited, delay(Math.min(config.expire, validFor), 'spec/ticket/floating.mu:27:7'))
    elect(x, 'Reacquire')
  } else {
    writeGrant(x, false)
  }
}

/** spec/ticket/bidding.mu */
function onCandidacyChanged(
  x: TicketWork,
  { offer: newOffer, value: bid, willing: isWilling, principal: actsForSite }: CandidacyChanged,
): void {
  const { config, self, state } = x
  const wasSilent = isSilent(x)
  if (x.asked(228, !same(newOffer, state.offer) && state.phase === 'Follower' && has(state.armed, expires))) {
    x.send(AskStatus$({ kind: 'AskStatus' }), state.leader ?? self)
  }
  state.offer = x.wrote(229, newOffer)
  state.value = x.wrote(230, bid)
  state.willing = x.wrote(231, isWilling)
  state.principal = x.wrote(232, actsForSite)
  if (x.asked(233, isSilent(x) && !wasSilent)) {
    leaveProtocol(x)
  } else if (x.asked(234, wasSilent && !isSilent(x))) {
    joinProtocol(x)
  }
  if (x.asked(235, state.phase === 'Leader' && !state.willing)) {
    release(x)
  }
  // this site has no reason to start an election
  if (!x.asked(
    236,
    newOffer !== null && wouldTake(newOffer) && state.leader === null && !state.revoked,
  )) return x.refuse(236)
  state.vacant = x.wrote(237, true)
  if (x.asked(238, state.phase === 'Init' && !has(state.armed, retryTimeout))) {
    x.arm(retryTimeout, config.timeout)
  }
  if (x.asked(239, state.phase === 'Follower' && !has(state.armed, retryTimeout) && !state.consulting)) {
    x.arm(delayTimer, 0, delay(Math.min(1000, config.timeout), 'spec/ticket/bidding.mu:28:75', 0))
  }
}

/** spec/ticket/bidding.mu */
function onAbstain(x: TicketWork): void {
  const { config, state } = x
  if (x.asked(240, state.leader === null && !has(state.armed, retryTimeout))) {
    x.arm(delayTimer, 0, delay(Math.min(1000, config.timeout), 'spec/ticket/bidding.mu:45:53', 0))
  }
}

/** spec/ticket/handover.mu */
function onAnnounce(x: TicketWork): void {
  const { config, state } = x
  // the lease will expire at the members that missed the release
  if (!x.asked(241, state.retry < config.retries)) return x.refuse(241)
  state.retry = x.wrote(242, int(state.retry + 1, 'spec/ticket/handover.mu:20:14'))
  announceRelease(x)
}

/** spec/ticket/handover.mu */
function onSiteUnavailable(x: TicketWork): void {
  // the ticket cannot be released to another site
  if (!x.asked(243, handsOverOnShutdown(x) && mayRelease(x))) return x.refuse(243)
  release(x)
}

/** spec/ticket/handover.mu */
function onRevoke(x: TicketWork, { term: theirs, drained, incarnation }: Revoke, peer: NodeId): void {
  const { config, state } = x
  // a successor of the sender may have the lease
  if (!x.asked(244, promisee(x) === null || isLatest(x, peer, incarnation))) return x.refuse(244)
  if (!x.asked(245, !isSilent(x))) return x.refuse(245) // another partition may act for this site
  const unowned = ordersByLastOwned(x) && state.leader === null && theirs >= state.lastOwned
  // the sender is not the owner
  if (!x.asked(246, state.revoked || state.leader === peer || unowned)) return x.refuse(246)
  // the ticket was granted again after that revoke
  if (!x.asked(
    247,
    state.revoked || !guardsPromisedTerm(x) || unowned || theirs >= Math.max(state.term, state.pledged),
  )) return x.refuse(247)
  if (x.asked(248, !state.revoked)) {
    markRevoked(x, theirs)
    if (x.asked(249, waitsAfterRevoke(x) && !drained)) {
      x.arm(stopping, config.acquireAfter)
    }
    if (x.asked(250, state.revoking)) {
      handOver(x)
    }
  }
  if (x.asked(251, ordersByLastOwned(x))) {
    skipTo(x, theirs)
    state.lastOwned = x.wrote(252, Math.max(state.lastOwned, theirs))
  }
  acknowledge(x, 'OfRevoke', 0, peer)
}

/**
 * A `vacant` ticket has lost its owner but is due for an election, so it still has to be revoked. A floating member, which runs as a
 * resource of its site's cluster, is silent before `Resume` and while its partition may not act for the site.
 * (spec/ticket/handover.mu)
 */
function onRevokeTicket(x: TicketWork): void {
  const { self, state } = x
  state.grantWaits = x.wrote(253, false)
  const owner = state.leader
  matched: {
    {
      if (x.asked(254, isSilent(x))) {
        x.emit(Declined$({ kind: 'Declined', obstacle: NoQuorum$({ kind: 'NoQuorum' }) }))
        break matched
      }
    }
    if (owner === null) {
      if (x.asked(255, !state.vacant && !state.revoking && !state.granted)) {
        x.emit(Answered$({ kind: 'Answered', result: Idle$({ kind: 'Idle' }) }))
        break matched
      }
    }
    if (owner === null) {
      if (x.asked(256, !isSite(x))) {
        x.emit(Delegate$({ kind: 'Delegate', command: 'ToRevoke', owners: sites(x), term: state.term }))
        break matched
      }
    }
    if (owner !== null) {
      if (x.asked(257, owner !== self)) {
        forwardToOwner(x, 'ToRevoke', owner)
        break matched
      }
    }
    {
      revoke(x)
      if (x.asked(258, state.revoking)) {
        x.emit(Answered$({ kind: 'Answered', result: Revoking$({ kind: 'Revoking' }) }))
      }
      break matched
    }
  }
}

/** spec/ticket/handover.mu */
function onReleaseTicket(x: TicketWork): void {
  const { self, state } = x
  const owner = state.leader
  matched: {
    if (owner === null) {
      x.emit(Answered$({ kind: 'Answered', result: Idle$({ kind: 'Idle' }) }))
      break matched
    }
    if (owner !== null) {
      if (x.asked(259, owner !== self)) {
        forwardToOwner(x, 'ToRelease', owner)
        break matched
      }
    }
    {
      if (x.asked(260, mayRelease(x))) {
        release(x)
      } else {
        x.emit(Declined$({ kind: 'Declined', obstacle: NoTaker$({ kind: 'NoTaker' }) }))
      }
      break matched
    }
  }
}

/** The sender repeats the command until it has completed. (spec/ticket/handover.mu) */
function onForward(x: TicketWork, { command, term: theirs }: Forward, peer: NodeId): void {
  const { self, state } = x
  if (!x.asked(261, isSite(x) && !isSilent(x))) return x.refuse(261) // this member cannot own the ticket
  const ours = theirs >= state.committed &&
    (state.leader === self || command === 'ToRevoke' && state.leader === null && state.vacant)
  if (x.asked(262, ours && command === 'ToRevoke')) {
    revoke(x)
  } else if (x.asked(263, ours && mayRelease(x))) {
    release(x)
  }
  const progress: Progress = command === 'ToRevoke'
    ? state.revoking ? 'Accepted' : state.revoked ? 'Completed' : 'NotOwner'
    : state.releasing ? 'Accepted' : state.leader !== self ? 'Completed' : ours ? 'Unwanted' : 'NotOwner'
  x.send(Forwarded$({ kind: 'Forwarded', command, progress }), peer)
}

/**
 * A registry that owns the ticket hands it over before it exits. boothd leaves the grant in its site's CIB, and so does a floating
 * member, which its cluster restarts on another node. (spec/ticket/handover.mu)
 */
function onShutDown(x: TicketWork): void {
  const { config, self, state } = x
  state.leaving = x.wrote(264, true)
  if (x.asked(265, handsOverOnShutdown(x) && !config.floating && state.leader === self)) {
    drain(x)
  } else {
    exit(x)
  }
}

/** spec/ticket/site-grant.mu */
function onSiteReported(x: TicketWork, { status }: SiteReported): void {
  const { state } = x
  // the ticket is granted again
  if (!x.asked(266, !state.granted || state.revoking || state.leaving || state.releasing)) return x.refuse(266)
  if (status === 'AllStopped') {
    state.active = x.wrote(267, false)
  } else if (status === 'Unobserved') {
    allowForStop(x)
  } else if (status === 'NodeShutDown') {
    exit(x)
  } else {
    x.ignore('the owner keeps the ticket until a node is back')
  }
  if (x.asked(268, among<SiteStatus>(status, 'AllStopped', 'LeftRunning'))) {
    state.unverified = x.wrote(269, false)
  }
  handOver(x)
}

/** spec/ticket/site-grant.mu */
function onGrace(x: TicketWork): void {
  const { state } = x
  state.active = x.wrote(270, false)
  handOver(x)
}

/** spec/ticket/site-grant.mu */
function onHold(x: TicketWork): void {
  const { state } = x
  if (x.asked(271, state.phase !== 'Leader')) {
    exit(x)
  }
}

/**
 * A member that knows of no owner and no revoke takes the grant as evidence that its site is the owner, and tries to reacquire it.
 * (spec/ticket/site-grant.mu)
 */
function onGrantFound(x: TicketWork, { term: theirs, validFor }: GrantFound): void {
  const { config, self, state } = x
  if (x.asked(272, state.phase === 'Init' && state.leader === null && !state.revoked)) {
    state.leader = x.wrote(273, self)
    state.term = x.wrote(274, Math.max(state.term, theirs))
    state.committed = x.wrote(275, state.term)
    state.lastOwned = x.wrote(276, Math.max(state.lastOwned, theirs))
    x.arm(retryTimeout, config.timeout)
  }
  if (!x.asked(277, state.phase !== 'Leader')) return x.refuse(277) // the next renewal replaces the grant
  state.active = x.wrote(278, true)
  if (x.asked(279, revokesOldGrant(x) || state.leader !== null && state.leader !== self || state.revoked)) {
    writeGrant(x, false)
  } else {
    state.granted = x.wrote(280, true)
    x.arm(inherited, delay(Math.min(config.expire, validFor), 'spec/ticket/site-grant.mu:64:7'))
  }
}

/**
 * The service keeps running if this site obtains a lease within `expire`. Until it has stopped otherwise, the site backs no other.
 * (spec/ticket/site-grant.mu)
 */
function onHandGrantFound(x: TicketWork): void {
  const { config, self, state } = x
  state.active = x.wrote(281, true)
  if (x.asked(
    282,
    keepsHandGrant(x) &&
      (state.leader ?? self) === self &&
      !(state.revoked || state.revoking || state.leaving || isSilent(x)),
  )) {
    state.granted = x.wrote(283, true)
    state.vacant = x.wrote(284, true)
    x.arm(inherited, config.expire)
    x.arm(
      hold,
      delay(
        int(
          int(2 * config.expire, 'spec/ticket/site-grant.mu:75:20') + config.acquireAfter,
          'spec/ticket/site-grant.mu:75:20',
        ),
        'spec/ticket/site-grant.mu:75:7',
      ),
    )
    if (x.asked(285, state.phase === 'Init' || state.phase === 'Follower')) {
      elect(x, 'Reacquire')
    }
  } else {
    writeGrant(x, false)
  }
}

/** spec/ticket/site-grant.mu */
function onInherited(x: TicketWork): void {
  writeGrant(x, false)
}

/** spec/ticket/status-exchange.mu */
function onAskStatus(x: TicketWork, peer: NodeId): void {
  const { config, state } = x
  if (!x.asked(286, !isSilent(x))) return x.refuse(286) // another partition may act for this site
  x.send(
    MyIndex$({
      kind: 'MyIndex',
      leader: state.leader,
      term: state.term,
      validFor: x.left('spec/ticket/status-exchange.mu:11:17', expires),
      vacant: state.vacant && state.leader === null && state.committed >= 0,
      lastOwned: config.inquires && state.vacant && state.leader === null && state.lastOwned >= 0
        ? state.lastOwned
        : null,
      incarnation: ownIncarnation(x),
    }),
    peer,
  )
  if (x.asked(
    287,
    pollsOffers(x) &&
      config.assisted &&
      state.phase === 'Leader' &&
      state.asked !== 'OfHeartbeat' &&
      has(sites(x), peer),
  )) {
    sendHeartbeat(x)
  }
}

/** spec/ticket/status-exchange.mu */
function onMyIndex(
  x: TicketWork,
  { leader: owner, term: theirs, validFor, vacant: isVacant, lastOwned: theirOwned }: MyIndex,
  peer: NodeId,
): void {
  const { config, self, state } = x
  if (!x.asked(288, !isSilent(x))) return x.refuse(288) // another partition may act for this site
  if (x.asked(289, learnsMissedGrants(x) && isSite(x) && isIdle(x) && (theirOwned ?? -1) > state.lastOwned)) {
    learnOfGrant(x, theirOwned ?? -1)
    skipTo(x, theirs)
    x.arm(retryTimeout, config.timeout)
  }
  if (x.asked(
    290,
    tracksVacancy(x) && (isVacant || owner === self) && state.phase === 'Init' && state.committed < 0 && isSite(x),
  )) {
    state.vacant = x.wrote(291, true)
    skipTo(x, theirs)
    x.arm(retryTimeout, config.timeout)
  }
  if (!x.asked(292, validFor > 0 && !isOver(x, theirs))) return x.refuse(292) // the peer knows of no current owner
  if (!x.asked(293, !has(state.armed, expires))) return x.refuse(293) // this member already knows of a lease
  matched: {
    if (owner === null) {
      x.ignore('the ticket has no owner')
      break matched
    }
    if (owner !== null) {
      if (x.asked(294, owner === self)) {
        x.ignore('the lease is that of an earlier incarnation of this member')
        break matched
      }
    }
    if (owner !== null) {
      follow(x, owner, theirs, Math.min(config.expire, validFor), peer)
      if (x.asked(295, state.electorate !== null)) {
        recallPromise(x)
      }
      break matched
    }
    unmatched('spec/ticket/status-exchange.mu:46:5')
  }
}

/**
 * If only an arbitrator knows of a grant whose owner is gone, no election starts. A site that missed the grant must therefore ask.
 * (spec/ticket/status-exchange.mu)
 */
function onInquiry(x: TicketWork): void {
  const { config } = x
  // the ticket is known to be in use, or this member does not act for its site
  if (!x.asked(296, isIdle(x) && !isSilent(x))) return x.refuse(296)
  x.send(AskStatus$({ kind: 'AskStatus' }), others(x))
  x.arm(
    inquiry,
    delay(int(config.timeout * int(config.retries + 1, '213:37'), '213:19'), 'spec/ticket/status-exchange.mu:69:5'),
  )
}

/** spec/ticket/lease.mu */
function onExpiresInFollower(x: TicketWork): void {
  const { config } = x
  if (x.asked(297, promiseCoversStop(x) || config.acquireAfter === 0)) {
    loseOwner(x, 'TicketLost')
  } else {
    x.arm(lost, config.acquireAfter)
  }
}

/** spec/ticket/lease.mu */
function onLost(x: TicketWork): void {
  loseOwner(x, 'TicketLost')
}

/** spec/ticket/lease.mu */
function onExpiresInLeader(x: TicketWork): void {
  endLease(x)
}

/** spec/ticket/lease.mu */
function onRenew(x: TicketWork): void {
  const { config } = x
  if (x.asked(298, config.assisted)) {
    x.emit(Renewing$({ kind: 'Renewing' }))
  }
  sendHeartbeat(x)
}

/** spec/ticket/lease.mu */
function onClockStepped(x: TicketWork): void {
  const { state } = x
  state.stepped = x.wrote(299, true)
  sendHeartbeat(x)
}

/** spec/ticket/lease.mu */
function onAck(
  x: TicketWork,
  { request, leader: owner, term: theirs, round: theirRound, blank, offer: rival }: Ack,
  peer: NodeId,
): void {
  const { self, state } = x
  if (x.asked(
    300,
    state.phase === 'Leader' && request === 'OfHeartbeat' && theirs === state.term && theirRound === state.round,
  )) {
    recordOffer(x, rival, peer)
  }
  // no such acknowledgement is awaited
  if (!x.asked(
    301,
    state.asked === request &&
      (theirs === state.term || ordersByLastOwned(x) && request === 'OfRevoke' && theirs >= state.lastOwned),
  )) return x.refuse(301)
  // the acknowledgement is for another heartbeat
  if (!x.asked(302, request !== 'OfHeartbeat' || owner === self && theirRound === state.round)) return x.refuse(302)
  if (!x.asked(303, request !== 'OfHeartbeat' || mayOwn(x, self))) return x.refuse(303) // this site is being retired
  // the lease is over
  if (!x.asked(
    304,
    request !== 'OfHeartbeat' ||
      !timesLeaseFromHeartbeat(x) ||
      x.left('spec/ticket/lease.mu:109:69', pendingLease) > 0 && x.left('spec/ticket/lease.mu:109:97', expires) > 0,
  )) return x.refuse(304)
  state.acked = x.wrote(305, union(state.acked, setOf<NodeId>([peer])))
  if (x.asked(306, blank && discountsBlankMembers(x) && !state.confirmed)) {
    state.blanks = x.wrote(307, union(state.blanks, setOf<NodeId>([peer])))
  }
  state.unanswered = x.wrote(308, without(state.unanswered, setOf<NodeId>([peer])))
  if (x.asked(309, subset(sites(x), state.acked))) {
    x.cancel(commit)
  }
  if (x.asked(310, request === 'OfHeartbeat' && isMajority(x, state.acked))) {
    state.unanswered = x.wrote(
      311,
      isSoleOwner(x) && !has(state.armed, commit) ? emptySet<NodeId>() : without(sites(x), state.acked),
    )
    if (x.asked(312, !isSoleOwner(x))) {
      if (x.asked(313, has(state.armed, commit))) {
        x.emit(Answered$({ kind: 'Answered', result: Pending$({ kind: 'Pending' }) }))
      }
    } else if (x.asked(314, wereBoundTogether(x))) {
      confirm(x)
    } else {
      state.ackedBefore = x.wrote(315, union(state.ackedBefore, state.acked))
      sendHeartbeat(x)
    }
  } else if (x.asked(316, request === 'OfUpdate' && !state.granted)) {
    commitTicket(x)
  } else if (x.asked(317, request === 'OfRevoke' && isMajority(x, state.acked))) {
    endRevoke(x, Success$({ kind: 'Success' }))
  }
  if (x.asked(318, subset(members(x), state.acked))) {
    state.asked = x.wrote(319, null)
    x.cancel(retryTimeout)
  }
}

/** spec/ticket/lease.mu */
function onCommit(x: TicketWork): void {
  commitTicket(x)
}

/** spec/ticket/lease.mu */
function onStopping(x: TicketWork): void {
  commitTicket(x)
}

/** spec/ticket/lease.mu */
function onHeartbeat(
  x: TicketWork,
  { term: theirs, validFor, round: theirRound, incarnation }: Heartbeat,
  peer: NodeId,
): void {
  const { state } = x
  if (!x.asked(320, !isSilent(x))) return x.refuse(320) // another partition may act for this site
  // the sender may count another majority
  if (!x.asked(321, mayOwn(x, peer) && countsSameVotes(x, peer, incarnation))) return x.refuse(321)
  const other = state.leader !== null && state.leader !== peer
  if (x.asked(322, isOver(x, theirs))) {
    if (x.asked(323, catchesUpOnTerm(x))) {
      reject(x, 'TermOutdated', peer)
    }
  } else if (x.asked(324, state.phase === 'Leader' || honoursRunningLease(x) && other && has(state.armed, expires))) {
    reject(x, 'TermStillValid', peer)
    if (x.asked(
      325,
      state.phase === 'Leader' && yieldsToMajority(x) && theirs > state.term && state.asked !== 'OfHeartbeat',
    )) {
      sendHeartbeat(x)
    }
  } else if (x.asked(326, other && theirs < state.term)) {
    reject(x, 'TermOutdated', peer)
  } else {
    promise(x, peer, theirs, leaseOf(x, peer, validFor))
    acknowledge(x, 'OfHeartbeat', theirRound, peer)
  }
}

/** spec/ticket/lease.mu */
function onUpdate(x: TicketWork, { term: theirs, validFor }: Update, peer: NodeId): void {
  const { state } = x
  if (!x.asked(327, !isSilent(x))) return x.refuse(327) // another partition may act for this site
  if (!x.asked(328, !isOver(x, theirs))) return x.refuse(328) // the term of the update is over
  if (x.asked(329, state.leader !== null && state.leader !== peer)) {
    reject(x, 'TermStillValid', peer)
  } else {
    follow(x, peer, theirs, validFor, peer)
    recallPromise(x)
    writeGrant(x, false)
    acknowledge(x, 'OfUpdate', 0, peer)
  }
}

/** spec/ticket/election.mu */
function onDelay(x: TicketWork): void {
  const { state } = x
  elect(x, state.reason)
}

/**
 * A member that has restarted without its cluster could neither run the service nor ever release the ticket. It therefore lets the
 * lease expire, as if it had stayed down. (spec/ticket/election.mu)
 */
function onEligibilityChecked(x: TicketWork, { obstacle, available }: EligibilityChecked): void {
  const { config, self, state } = x
  if (!x.asked(330, state.consulting)) return x.refuse(330) // it is decided
  state.consulting = x.wrote(331, false)
  matched: {
    if (obstacle === null) {
      campaign(x, state.reason)
      break matched
    }
    if (obstacle !== null) {
      if (x.asked(332, isStopping(x) && (available || !state.unverified))) {
        campaign(x, state.reason)
        break matched
      }
    }
    if (obstacle !== null) {
      if (x.asked(333, state.reason === 'Admin')) {
        x.emit(Declined$({ kind: 'Declined', obstacle }))
        state.forced = x.wrote(334, false)
        x.cancel(commit)
        state.reason = x.wrote(335, 'TicketLost')
      }
      if (x.asked(336, disownsWhenIneligible(x) && state.phase === 'Init' && state.leader === self)) {
        state.leader = x.wrote(337, null)
      }
      if (x.asked(338, state.vacant || state.phase === 'Follower' && !state.revoked)) {
        x.arm(retryTimeout, config.timeout)
      }
      break matched
    }
    unmatched('spec/ticket/election.mu:41:5')
  }
}

/** spec/ticket/election.mu */
function onRequestVote(
  x: TicketWork,
  { term: theirs, reason: why, lastOwned: theirOwned }: RequestVote,
  peer: NodeId,
): void {
  const { self, state } = x
  if (!x.asked(339, !isSilent(x))) return x.refuse(339) // another partition may act for this site
  if (!x.asked(340, mayOwn(x, peer))) return x.refuse(340) // the sender is not a site of the registry
  const owned = has(state.armed, expires) && state.leader !== peer
  const givenAway = why === 'StepDown' && state.leader !== self && !honoursRunningLease(x)
  if (x.asked(341, state.revoked && (theirOwned ?? -1) > state.lastOwned)) {
    learnOfGrant(x, theirOwned ?? -1)
  }
  const outdated: boolean = (theirOwned !== null
    ? why !== 'Admin'
    : why === 'TicketLost' || ordersByLastOwned(x) && why === 'Reacquire' && theirs <= state.committed) as boolean
  if (x.asked(342, state.revoked && outdated)) {
    x.send(
      Rejected$({
        kind: 'Rejected',
        result: 'YouOutdated',
        leader: null,
        term: ordersByLastOwned(x) ? state.lastOwned : state.term,
        validFor: 0,
      }),
      peer,
    )
  } else if (x.asked(343, owned && !givenAway)) {
    reject(x, 'TermStillValid', peer)
  } else if (x.asked(
    344,
    theirs < knownTerm(x) || guardsPromisedTerm(x) && has(state.armed, expires) && theirs <= state.pledged,
  )) {
    reject(x, 'TermOutdated', peer)
  } else if (x.asked(345, !has(state.armed, hold))) {
    vote(x, peer, theirs)
  }
}

/** spec/ticket/election.mu */
function onVoteForInCandidate(
  x: TicketWork,
  { leader: choice, term: theirs, offer: rival, incarnation }: VoteFor,
  peer: NodeId,
): void {
  const { config, self, state } = x
  // the vote is not for this election
  if (!x.asked(346, choice !== null && theirs === state.term)) return x.refuse(346)
  if (!x.asked(347, countsVote(x, peer, incarnation))) return x.refuse(347) // the voter may have another file
  state.votes = x.wrote(348, merge(mapOf<NodeId, NodeId>([[peer, choice ?? peer]]), state.votes))
  const open = state.reason !== 'Admin' && !state.granted && !state.revoking && !isStopping(x) && mayOwn(x, peer)
  if (x.asked(349, open && outbids(rival, state.offer, precedes(x, peer, self)) && state.deferred <= config.retries)) {
    state.deferred = x.wrote(350, int(state.deferred + 1, 'spec/ticket/election.mu:155:19'))
    state.votedFor = x.wrote(351, null)
    state.committed = x.wrote(352, state.term)
    x.become(353, 'Follower')
    x.arm(
      retryTimeout,
      delay(int(3 * config.timeout, 'spec/ticket/election.mu:159:28'), 'spec/ticket/election.mu:159:7'),
    )
  } else if (x.asked(
    354,
    subset(awaited(x), keysOf(state.votes)) && int(2 * mine(x), 'spec/ticket/election.mu:160:48') > size(members(x)),
  )) {
    win(x)
  }
}

/** A vote for no site announces that the owner has released the ticket. (spec/ticket/election.mu) */
function onVoteForInFollower(
  x: TicketWork,
  { leader: choice, term: theirs, incarnation }: VoteFor,
  peer: NodeId,
): void {
  const { state } = x
  // a successor of the sender may have the lease
  if (!x.asked(355, isLatest(x, peer, incarnation))) return x.refuse(355)
  // the election is over
  if (!x.asked(
    356,
    choice === null && state.leader === peer && theirs === state.term && theirs >= state.pledged,
  )) return x.refuse(356)
  loseOwner(x, 'StepDown')
}

/** spec/ticket/election.mu */
function onRejectedInCandidate(
  x: TicketWork,
  { result, leader: owner, term: theirs, validFor }: Rejected,
  peer: NodeId,
): void {
  const { config, self, state } = x
  matched: {
    {
      if (x.asked(357, ignoresStaleRejections(x) && result === 'TermOutdated' && theirs < state.term)) {
        x.ignore('the rejection answers an earlier request')
        break matched
      }
    }
    if (owner === null) {
      if (x.asked(358, ignoresStaleRejections(x) && result === 'YouOutdated' && theirs < state.lastOwned)) {
        x.ignore('the ticket was granted again after that revoke')
        break matched
      }
    }
    if (owner !== null) {
      if (x.asked(359, owner === self)) {
        // the peer names this site as the owner
        if (!x.asked(360, catchesUpOnTerm(x) && result === 'TermOutdated' && theirs >= state.term)) return x.refuse(360)
        skipTo(x, theirs)
        campaign(x, state.reason)
        break matched
      }
    }
    if (owner !== null) {
      if (x.asked(361, ignoresStaleRejections(x) && state.reason === 'StepDown' && state.former === owner)) {
        x.ignore('the peer has not yet received the release')
        break matched
      }
    }
    if (owner !== null) {
      if (x.asked(362, state.revoked && isOver(x, theirs) && result === 'TermStillValid')) {
        x.ignore('the peer has missed the revoke')
        break matched
      }
    }
    if (owner !== null) {
      follow(x, owner, theirs, Math.max(validFor, rechecksSoon(x) ? config.recheck : config.timeout), peer)
      break matched
    }
    if (owner === null) {
      if (x.asked(363, result === 'YouOutdated')) {
        x.become(364, 'Init')
        resetForOwner(x, null)
        state.revoked = x.wrote(365, true)
        inquireLater(x)
        state.lastOwned = x.wrote(366, Math.max(state.lastOwned, theirs))
        skipTo(x, theirs)
        if (x.asked(367, state.granted)) {
          writeGrant(x, false)
        }
        handOver(x)
      } else {
        skipTo(x, theirs)
        x.become(368, 'Follower')
        state.votedFor = x.wrote(369, null)
        x.cancel(retryTimeout)
        x.arm(delayTimer, 0, delay(Math.min(1000, config.timeout), 'spec/ticket/election.mu:216:9', 0))
      }
      break matched
    }
    unmatched('spec/ticket/election.mu:183:5')
  }
}

/**
 * The peer rejects the heartbeats of this term, because its own elections or a restart have raised its term. A confirmed owner holds
 * the only lease, so it can continue in a later term without an election. (spec/ticket/election.mu)
 */
function onRejectedInLeader(
  x: TicketWork,
  { result, leader: owner, term: theirs, validFor }: Rejected,
  peer: NodeId,
): void {
  const { self, state } = x
  if (x.asked(370, yieldsToMajority(x) && state.confirmed && (owner ?? self) !== self && validFor > 0)) {
    if (x.asked(371, theirs > state.term)) {
      noteSuccessor(x, peer)
    }
    return
  }
  // the rejection answers an earlier request
  if (!x.asked(
    372,
    catchesUpOnTerm(x) && state.confirmed && result === 'TermOutdated' && theirs >= state.term,
  )) return x.refuse(372)
  if (!x.asked(373, x.left('spec/ticket/election.mu:230:10', expires) > 0)) return x.refuse(373) // the lease is over
  skipTo(x, int(theirs + 1, 'spec/ticket/election.mu:231:12'))
  state.lastOwned = x.wrote(374, state.term)
  sendHeartbeat(x)
}

/** spec/ticket/election.mu */
function onGrantTicket(x: TicketWork, { immediate }: GrantTicket): void {
  const { config, self, state } = x
  if (x.asked(375, !isSite(x))) {
    x.emit(Answered$({ kind: 'Answered', result: NoSite$({ kind: 'NoSite' }) }))
  } else if (x.asked(376, isSilent(x))) {
    x.emit(Declined$({ kind: 'Declined', obstacle: NoQuorum$({ kind: 'NoQuorum' }) }))
  } else if (x.asked(377, isContradicted(x) && !state.granted && (state.leader ?? self) === self)) {
    x.emit(MembersUnsettled$({ kind: 'MembersUnsettled' }))
  } else if (x.asked(378, immediate && isGrantPending(x))) {
    x.emit(Answered$({ kind: 'Answered', result: More$({ kind: 'More' }) }))
    endWaits(x)
    if (x.asked(379, state.confirmed)) {
      commitTicket(x)
    } else {
      sendHeartbeat(x)
    }
  } else if (x.asked(380, state.leader !== null || state.revoking)) {
    x.emit(Answered$({ kind: 'Answered', result: Overgrant$({ kind: 'Overgrant' }) }))
  } else if (x.asked(381, !mayOwn(x, self))) {
    x.emit(MembersUnsettled$({ kind: 'MembersUnsettled' }))
  } else {
    x.emit(Answered$({ kind: 'Answered', result: More$({ kind: 'More' }) }))
    if (x.asked(382, immediate)) {
      endWaits(x)
    } else {
      state.forced = x.wrote(383, false)
      x.arm(commit, delay(int(config.expire + config.acquireAfter, '193:18'), 'spec/ticket/election.mu:278:9'))
    }
    if (x.asked(384, state.phase !== 'Candidate')) {
      elect(x, 'Admin')
    }
  }
}

function onRetryTimeoutInCandidate(x: TicketWork): void {
  const { config, state } = x
  if (x.asked(385, int(2 * mine(x), '318:8') > size(members(x)))) {
    win(x)
  } else {
    if (x.asked(
      386,
      int(2 * mine(x), '322:10') === size(state.votes) || skipsContestedTerms(x) && mine(x) < size(state.votes),
    )) {
      state.committed = x.wrote(387, state.term)
    }
    x.become(388, 'Follower')
    state.votedFor = x.wrote(389, null)
    x.arm(delayTimer, 0, delay(Math.min(1000, config.timeout), '327:7', 0))
  }
}

function onRetryTimeoutInInit(x: TicketWork): void {
  const { config, self, state } = x
  if (x.asked(390, state.leader === self)) {
    elect(x, 'Reacquire')
  } else if (x.asked(391, state.asked === null && (state.vacant || state.revoking))) {
    elect(x, state.reason === 'Reacquire' && has(state.armed, hold) ? 'Reacquire' : 'TicketLost')
  } else if (x.asked(392, config.floating && state.committed < 0)) {
    x.send(AskStatus$({ kind: 'AskStatus' }), others(x))
    x.arm(retryTimeout, config.renewalFreq)
  } else {
    retransmit(x)
  }
}

function onRetryTimeoutInFollower(x: TicketWork): void {
  const { state } = x
  elect(x, state.reason)
}

function onRetryTimeoutInLeader(x: TicketWork): void {
  retransmit(x)
}

/**
 * Once every lease that it may have promised has ended, a blank member counts like any other.
 * (spec/ticket/electorate.mu)
 */
function endBlankWait(x: TicketWork): void {
  const { state } = x
  // the member still waits, or need not
  if (!x.asked(0, isBlank(x) && !has(state.armed, restartWait) && !lacksAnswers(x) && !isSilent(x))) return
  state.complete = x.wrote(1, true)
}

/**
 * A blank member may have promised the lease of a file with longer times than its own.
 * (spec/ticket/electorate.mu)
 */
function outwaitLongerLeases(x: TicketWork, longest: number): void {
  const { state } = x
  // the wait covers every lease
  if (!x.asked(2, has(state.armed, restartWait) && longest > state.promisedFor)) return
  x.arm(
    restartWait,
    delay(
      int(
        int(x.left('spec/ticket/electorate.mu:101:25', restartWait) + longest, 'spec/ticket/electorate.mu:101:25') -
          state.promisedFor,
        'spec/ticket/electorate.mu:101:25',
      ),
      'spec/ticket/electorate.mu:101:5',
    ),
  )
  state.promisedFor = x.wrote(3, longest)
}

/** spec/ticket/electorate.mu */
function recordLeaseVersion(x: TicketWork): void {
  const { state } = x
  if (!x.asked(4, state.electorate !== null)) return // the lease was renewed by the same members
  const it = state.electorate
  if (it !== null) {
    if (!x.asked(5, state.leaseVersion !== it.version)) return // the lease was renewed by the same members
    state.leaseVersion = x.wrote(6, it.version)
    x.emit(LeaseChecked$({ kind: 'LeaseChecked', facts: leaseFacts(x, true) }))
  } else {}
}

function clearStoredState(x: TicketWork): void {
  const { config, state } = x
  state.leader = x.wrote(7, null)
  state.term = x.wrote(8, 0)
  state.lastOwned = x.wrote(9, -1)
  state.revoked = x.wrote(10, false)
  state.granted = x.wrote(11, false)
  state.active = x.wrote(12, false)
  state.revoking = x.wrote(13, false)
  state.vacant = x.wrote(14, false)
  state.complete = x.wrote(15, false)
  state.promisedFor = x.wrote(16, int(config.expire + config.acquireAfter, '269:20'))
}

/**
 * Joins the protocol as a blank member: one that may have forgotten a lease that it promised. Without fencing, the member of another
 * partition may have promised leases until it noticed the split. A second `acquireAfter` covers that time.
 * (spec/ticket/floating.mu)
 */
function joinProtocol(x: TicketWork): void {
  const { config, state } = x
  x.become(17, 'Init')
  state.complete = x.wrote(18, false)
  if (x.asked(19, !state.revoked)) {
    state.committed = x.wrote(20, -1)
  }
  x.arm(
    restartWait,
    delay(
      int(
        config.expire + int(2 * config.acquireAfter, 'spec/ticket/floating.mu:40:41'),
        'spec/ticket/floating.mu:40:25',
      ),
      'spec/ticket/floating.mu:40:5',
    ),
  )
  if (x.asked(21, state.active)) {
    x.arm(hold, delay(int(config.expire + config.acquireAfter, '199:16'), 'spec/ticket/floating.mu:41:17'))
  }
  x.send(AskStatus$({ kind: 'AskStatus' }), others(x))
  x.arm(retryTimeout, config.timeout)
  inquireLater(x)
}

/**
 * Leaves the protocol without notifying the other members, because the principal partition may continue with the same lease.
 * (spec/ticket/floating.mu)
 */
function leaveProtocol(x: TicketWork): void {
  x.become(22, 'Init')
  resetForOwner(x, null)
  x.cancel(restartWait)
  writeGrant(x, false)
}

/** spec/ticket/bidding.mu */
function ownOffer(x: TicketWork): Offer | null {
  const { state } = x
  return has(state.armed, abstain) ? null : state.offer
}

/**
 * Records the offer of a site, and releases the ticket for a fail-back. The site must ask in two heartbeat rounds, so that a
 * brief contact does not move it. (spec/ticket/bidding.mu)
 */
function recordOffer(x: TicketWork, peerOffer: Offer | null, peer: NodeId): void {
  const { config, state } = x
  // bids are off, or the peer is not a site
  if (!x.asked(23, config.assisted && has(sites(x), peer) && mayOwn(x, peer))) return
  state.takers = x.wrote(
    24,
    wouldTake(peerOffer)
      ? merge(state.takers, mapOf<NodeId, number>([[peer, state.round]]))
      : dropKeys(state.takers, setOf<NodeId>([peer])),
  )
  state.claims = x.wrote(
    25,
    reclaims(peerOffer, state.value)
      ? merge(mapOf<NodeId, number>([[peer, state.round]]), state.claims)
      : dropKeys(state.claims, setOf<NodeId>([peer])),
  )
  // no fail-back is due
  if (!x.asked(
    26,
    (get(state.claims, peer) ?? state.round) !== state.round && !has(state.armed, damping) && !state.releasing,
  )) return
  x.arm(damping, delay(int(5 * config.expire, '211:19'), 'spec/ticket/bidding.mu:40:5'))
  release(x)
}

/** spec/ticket/handover.mu */
function release(x: TicketWork): void {
  const { state } = x
  if (!x.asked(27, !state.releasing)) return // a release is in progress
  state.releasing = x.wrote(28, true)
  drain(x)
}

/** spec/ticket/handover.mu */
function announceRelease(x: TicketWork): void {
  const { config, state } = x
  if (!x.asked(29, state.released !== null)) return // the ticket has an owner again
  const last2 = state.released
  if (last2 !== null) {
    x.send(
      VoteFor$({ kind: 'VoteFor', leader: null, term: last2, offer: null, incarnation: ownIncarnation(x) }),
      others(x),
    )
    if (x.asked(30, !state.leaving)) {
      x.arm(announce, config.timeout)
    }
  } else {}
}

/** spec/ticket/handover.mu */
function markRevoked(x: TicketWork, last2: number): void {
  const { state } = x
  state.committed = x.wrote(31, last2)
  state.lastOwned = x.wrote(32, last2)
  x.become(33, 'Init')
  resetForOwner(x, null)
  state.revoked = x.wrote(34, true)
  inquireLater(x)
  writeGrant(x, false)
}

/** spec/ticket/handover.mu */
function revoke(x: TicketWork): void {
  const { state } = x
  if (!x.asked(35, !state.revoking)) return // a revoke is in progress
  state.revoking = x.wrote(36, true)
  drain(x)
}

/** spec/ticket/handover.mu */
function forwardToOwner(x: TicketWork, command: Command, owner: NodeId): void {
  const { config, state } = x
  if (x.asked(37, config.assisted)) {
    x.emit(Delegate$({ kind: 'Delegate', command, owners: setOf<NodeId>([owner]), term: state.term }))
  } else {
    x.emit(Answered$({ kind: 'Answered', result: Redirect$({ kind: 'Redirect', owner }) }))
  }
}

/**
 * Asks the site to stop the resources of the ticket. The owner keeps renewing the lease meanwhile.
 * (spec/ticket/handover.mu)
 */
function drain(x: TicketWork): void {
  const { config, state } = x
  // the grant in the cluster has to be renewed first
  if (!x.asked(38, !(renewsInheritedGrant(x) && has(state.armed, inherited)))) return
  if (x.asked(39, state.granted && config.reports)) {
    x.emit(DrainTicket$({
      kind: 'DrainTicket',
      term: state.term,
      validFor: x.left('spec/ticket/handover.mu:137:40', expires),
    }))
  } else if (x.asked(40, state.granted)) {
    writeGrant(x, false)
  }
  handOver(x)
}

/** Completes the revoke, release or shutdown that waited for the resources to stop. (spec/ticket/handover.mu) */
function handOver(x: TicketWork): void {
  const { config, self, state } = x
  if (!x.asked(41, !state.active)) return // resources may still be active
  x.cancel(hold)
  x.cancel(grace)
  if (x.asked(42, state.revoking && state.leader === self)) {
    markRevoked(x, state.term)
  } else if (x.asked(43, (state.leaving || state.releasing) && state.leader === self)) {
    loseOwner(x, 'StepDown')
    x.cancel(delayTimer)
    state.released = x.wrote(44, state.term)
    announceRelease(x)
    if (x.asked(45, !state.leaving)) {
      x.arm(
        abstain,
        delay(
          int(int(config.timeout * int(config.retries + 1, '207:37'), '207:19') + config.timeout, '207:19'),
          'spec/ticket/handover.mu:156:24',
        ),
      )
    }
    state.term = x.wrote(46, int(state.term + 1, 'spec/ticket/handover.mu:158:15'))
    x.emit(HandedOver$({ kind: 'HandedOver' }))
  }
  if (x.asked(47, state.revoking && state.revoked && state.asked === null)) {
    beginRequest(x, 'OfRevoke')
    sendRequest(x, 'OfRevoke', others(x))
  }
  if (x.asked(48, state.revoked && !revokesByMajority(x))) {
    endRevoke(x, Success$({ kind: 'Success' }))
  }
  exit(x)
}

/** spec/ticket/handover.mu */
function endRevoke(x: TicketWork, result: Result): void {
  const { state } = x
  if (x.asked(49, state.revoking)) {
    x.emit(Answered$({ kind: 'Answered', result }))
  }
  if (x.asked(50, state.revoking && same(result, Success$({ kind: 'Success' })))) {
    x.emit(RevokeCompleted$({ kind: 'RevokeCompleted' }))
  }
  state.revoking = x.wrote(51, false)
}

/**
 * Allows the process to exit. The process may still wait for the handover of another ticket. Meanwhile this member is `retired`: it
 * votes, but stands in no election. (spec/ticket/handover.mu)
 */
function exit(x: TicketWork): void {
  const { state } = x
  if (!x.asked(52, state.leaving)) return // no shutdown waits
  state.leaving = x.wrote(53, false)
  state.retired = x.wrote(54, true)
  x.emit(MayExit$({ kind: 'MayExit' }))
}

/** Grants or revokes the ticket in the CIB of this site. (spec/ticket/site-grant.mu) */
function writeGrant(x: TicketWork, grant: boolean): void {
  const { config, self, state } = x
  if (!x.asked(55, has(config.sites, self))) return // an arbitrator has no CIB
  state.granted = x.wrote(56, grant)
  x.emit(WriteTicket$({
    kind: 'WriteTicket',
    granted: grant,
    owner: state.leader,
    term: state.term,
    validFor: x.left('spec/ticket/site-grant.mu:11:75', expires),
    awaited: state.active && !grant,
  }))
  x.cancel(inherited)
  if (x.asked(57, grant)) {
    state.active = x.wrote(58, true)
    state.unverified = x.wrote(59, false)
    x.cancel(grace)
    x.cancel(hold)
  } else if (x.asked(60, !config.reports)) {
    allowForStop(x)
  }
}

/**
 * The resources cannot be observed. A registry allows `acquireAfter` for their stop.
 * (spec/ticket/site-grant.mu)
 */
function allowForStop(x: TicketWork): void {
  const { config, state } = x
  if (x.asked(61, !waitsForStop(x))) {
    state.active = x.wrote(62, false)
  } else if (x.asked(63, state.active && !has(state.armed, grace))) {
    x.arm(grace, config.acquireAfter)
  }
}

/** spec/ticket/status-exchange.mu */
function inquireLater(x: TicketWork): void {
  const { config } = x
  if (x.asked(64, config.inquires && learnsMissedGrants(x) && isSite(x))) {
    x.arm(
      inquiry,
      delay(int(config.timeout * int(config.retries + 1, '213:37'), '213:19'), 'spec/ticket/status-exchange.mu:62:64'),
    )
  }
}

/** This member has missed the first grant, or one that followed the revoke. (spec/ticket/status-exchange.mu) */
function learnOfGrant(x: TicketWork, owned: number): void {
  const { state } = x
  state.revoked = x.wrote(65, false)
  state.vacant = x.wrote(66, true)
  state.lastOwned = x.wrote(67, owned)
  if (x.asked(68, state.asked === 'OfRevoke')) {
    state.asked = x.wrote(69, null)
  }
}

/**
 * Accepts `owner` and its lease, as reported by `source`. In a registry the lease is never shortened, and includes the time that the
 * owner needs to stop. The report of another follower already includes that time: if it were added again, two followers would
 * prolong a dead owner's lease for ever. (spec/ticket/lease.mu)
 */
function follow(x: TicketWork, owner: NodeId, theirs: number, validFor: number, source: NodeId): void {
  const { state } = x
  const margin: number = source === owner ? stopTimeOf(x, owner) : 0
  const promised: number = promiseCoversStop(x)
    ? Math.max(
        x.left('spec/ticket/lease.mu:18:52', expires),
        int(plausible(x, validFor, source) + margin, 'spec/ticket/lease.mu:18:67'),
      )
    : validFor
  const latest: number = state.leader === owner ? Math.max(state.pledged, theirs) : theirs
  x.become(70, 'Follower')
  resetForOwner(x, owner)
  if (x.asked(71, guardsPromisedTerm(x))) {
    state.pledged = x.wrote(72, latest)
  }
  if (x.asked(73, source === owner)) {
    x.cancel(damping)
  }
  state.revoked = x.wrote(74, false)
  state.lastOwned = x.wrote(75, Math.max(state.lastOwned, theirs))
  state.term = x.wrote(76, keepsTermsInOrder(x) ? state.lastOwned : theirs)
  x.arm(expires, delay(promised, 'spec/ticket/lease.mu:27:5'))
  if (x.asked(77, state.granted)) {
    writeGrant(x, false)
  }
  state.committed = x.wrote(78, Math.min(state.committed, theirs))
  endRevoke(x, Redirect$({ kind: 'Redirect', owner }))
  exit(x)
}

/** spec/ticket/lease.mu */
function endLease(x: TicketWork): void {
  const { config, state } = x
  if (x.asked(79, withholdsVoteWhileActive(x) && state.active)) {
    x.arm(
      hold,
      delay(Math.max(x.left('spec/ticket/lease.mu:43:65', hold), config.acquireAfter), 'spec/ticket/lease.mu:43:48'),
    )
  }
  loseOwner(x, 'Reacquire')
}

/**
 * The ticket has lost its owner. A site revokes it in its CIB, and prepares an election.
 * (spec/ticket/lease.mu)
 */
function loseOwner(x: TicketWork, why: Reason): void {
  const { config, self, state } = x
  const last2 = state.leader
  state.committed = x.wrote(80, state.term)
  x.become(81, 'Follower')
  resetForOwner(x, null)
  state.vacant = x.wrote(82, tracksVacancy(x))
  if (!x.asked(83, isSite(x))) return // an arbitrator only votes
  writeGrant(x, false)
  state.reason = x.wrote(84, why)
  if (x.asked(85, electsEarly(x) && last2 !== self)) {
    state.former = x.wrote(86, last2)
  }
  if (x.asked(87, state.former !== null && size(sites(x)) === 2)) {
    elect(x, why)
  } else {
    x.arm(delayTimer, 0, delay(Math.min(1000, config.timeout), 'spec/ticket/lease.mu:65:71', 0))
  }
}

/** spec/ticket/lease.mu */
function sendHeartbeat(x: TicketWork): void {
  const { config, state } = x
  if (x.asked(88, timesLeaseFromHeartbeat(x))) {
    state.takers = x.wrote(89, keepPairs(state.takers, (n, last2) => last2 === state.round))
    state.round = x.wrote(
      90,
      mod(int(state.round + 1, 'spec/ticket/lease.mu:71:17'), config.rounds, 'spec/ticket/lease.mu:71:16'),
    )
    x.arm(
      pendingLease,
      delay(
        int(config.expire - div(int(2 * config.expire, '197:52'), config.drift, '197:52'), '197:36'),
        'spec/ticket/lease.mu:72:7',
      ),
    )
  }
  beginRequest(x, 'OfHeartbeat')
  sendRequest(x, 'OfHeartbeat', others(x))
}

/**
 * An owner whose clocks all stood still in a pause learns only from the others that its lease has ended.
 * (spec/ticket/lease.mu)
 */
function noteSuccessor(x: TicketWork, peer: NodeId): void {
  const { state } = x
  state.deserters = x.wrote(91, union(state.deserters, setOf<NodeId>([peer])))
  if (x.asked(92, isMajority(x, state.deserters))) {
    endLease(x)
  }
}

/**
 * Once an owner is confirmed, no forgotten lease matters, so this member is no longer blank.
 * (spec/ticket/lease.mu)
 */
function markComplete(x: TicketWork): void {
  const { state } = x
  state.complete = x.wrote(93, discountsBlankMembers(x))
  x.cancel(restartWait)
}

/**
 * A majority has acknowledged the heartbeat. The owner extends its lease and announces it.
 * (spec/ticket/lease.mu)
 */
function confirm(x: TicketWork): void {
  const { config, state } = x
  x.arm(
    expires,
    delay(
      timesLeaseFromHeartbeat(x) ? x.left('spec/ticket/lease.mu:156:55', pendingLease) : config.expire,
      'spec/ticket/lease.mu:156:5',
    ),
  )
  x.cancel(pendingLease)
  state.confirmed = x.wrote(94, true)
  state.deserters = x.wrote(95, emptySet<NodeId>())
  state.stepped = x.wrote(96, false)
  state.promisedFor = x.wrote(97, int(config.expire + config.acquireAfter, 'spec/ticket/lease.mu:161:20'))
  recordLeaseVersion(x)
  if (x.asked(98, state.forced && state.granted)) {
    x.emit(Answered$({ kind: 'Answered', result: Success$({ kind: 'Success' }) }))
  }
  state.forced = x.wrote(99, false)
  markComplete(x)
  x.arm(renew, config.renewalFreq)
  beginRequest(x, 'OfUpdate')
  sendRequest(x, 'OfUpdate', others(x))
  x.cancel(inherited)
  if (x.asked(100, !state.willing)) {
    state.releasing = x.wrote(101, true)
  }
  if (x.asked(102, state.revoking || state.leaving || state.releasing)) {
    drain(x)
  } else if (x.asked(103, has(state.armed, commit) || has(state.armed, stopping))) {
    x.emit(Answered$({ kind: 'Answered', result: Pending$({ kind: 'Pending' }) }))
  } else {
    commitTicket(x)
  }
}

/** Grants the ticket in the CIB, unless the grant has to wait. (spec/ticket/lease.mu) */
function commitTicket(x: TicketWork): void {
  const { state } = x
  // another site may own the ticket, or may still be stopping
  if (!x.asked(104, state.confirmed && !has(state.armed, commit) && !has(state.armed, stopping))) return
  // the ticket is being handed over
  if (!x.asked(105, !state.revoking && !state.leaving && !state.releasing && !state.retired)) return
  // the lease may be over
  if (!x.asked(
    106,
    !state.stepped && (!timesLeaseFromHeartbeat(x) || x.left('spec/ticket/lease.mu:185:60', expires) > 0),
  )) return
  if (x.asked(107, !state.granted)) {
    x.emit(Answered$({ kind: 'Answered', result: Success$({ kind: 'Success' }) }))
  }
  state.unanswered = x.wrote(108, emptySet<NodeId>())
  writeGrant(x, true)
}

/** Follows the owner for a whole lease, and stores the length of that promise. (spec/ticket/lease.mu) */
function promise(x: TicketWork, owner: NodeId, theirs: number, lease: number): void {
  const { config, state } = x
  if (x.asked(109, promiseCoversStop(x))) {
    const length = int(Math.max(lease, config.expire) + stopTimeOf(x, owner), 'spec/ticket/lease.mu:224:20')
    const coversEarlier = x.left('spec/ticket/lease.mu:225:27', expires) <= length &&
      !has(state.armed, hold) &&
      !isBlank(x)
    if (x.asked(110, length > state.promisedFor || coversEarlier)) {
      state.promisedFor = x.wrote(111, length)
    }
  }
  follow(x, owner, theirs, lease, owner)
}

/**
 * A blank member can have forgotten only a promise to the site that has had a lease since this member started, so it renews that
 * promise. An update alone does not show such a lease: it may have been sent before the ticket moved.
 * (spec/ticket/lease.mu)
 */
function recallPromise(x: TicketWork): void {
  const { config } = x
  if (!x.asked(112, promisee(x) !== null)) return // this member has forgotten nothing, or knows of no owner
  const owner = promisee(x)
  if (owner !== null) {
    if (!x.asked(113, isBlank(x))) return // this member has forgotten nothing, or knows of no owner
    if (!x.asked(114, termOwnedSinceStart(x, owner) !== null)) return // the owner's lease may be an earlier one
    const owned = termOwnedSinceStart(x, owner)
    if (owned !== null) {
      if (!x.asked(115, !isOver(x, owned))) return // the owner's lease may be an earlier one
      promise(
        x,
        owner,
        owned,
        Math.max(
          leaseOf(x, owner, config.expire),
          int(x.left('spec/ticket/lease.mu:249:62', restartWait) - stopTimeOf(x, owner), 'spec/ticket/lease.mu:249:62'),
        ),
      )
      markComplete(x)
    } else {}
  } else {}
}

/** spec/ticket/lease.mu */
function acknowledge(x: TicketWork, request: Request, number2: number, peer: NodeId): void {
  const { state } = x
  if (!x.asked(116, !has(state.armed, hold))) return // resources may still be active here
  x.send(
    Ack$({
      kind: 'Ack',
      request,
      leader: state.leader,
      term: state.term,
      round: number2,
      blank: isBlank(x),
      offer: state.offer,
    }),
    peer,
  )
}

/** Sets the owner, and ends any election, request, lease and release in progress. */
function resetForOwner(x: TicketWork, owner: NodeId | null): void {
  const { state } = x
  state.leader = x.wrote(117, owner)
  state.votedFor = x.wrote(118, null)
  state.asked = x.wrote(119, null)
  state.acked = x.wrote(120, emptySet<NodeId>())
  state.blanks = x.wrote(121, emptySet<NodeId>())
  state.forced = x.wrote(122, false)
  state.vacant = x.wrote(123, false)
  state.retry = x.wrote(124, 0)
  state.releasing = x.wrote(125, false)
  state.consulting = x.wrote(126, false)
  state.grantWaits = x.wrote(127, false)
  state.former = x.wrote(128, null)
  state.deferred = x.wrote(129, 0)
  state.released = x.wrote(130, null)
  state.pledged = x.wrote(131, 0)
  x.cancel(announce)
  x.cancel(abstain)
  x.cancel(expires)
  x.cancel(lost)
  x.cancel(retryTimeout)
  x.cancel(delayTimer)
  x.cancel(renew)
  x.cancel(commit)
  x.cancel(pendingLease)
  x.cancel(inquiry)
}

/**
 * Starts an election, after an eligibility check. A site that has to finish a revoke, or already has the grant, skips the check.
 * (spec/ticket/election.mu)
 */
function elect(x: TicketWork, why: Reason): void {
  const { config, state } = x
  if (!x.asked(132, !state.retired && !isSilent(x) && isSite(x))) return // this member cannot own the ticket
  // the other sites go first
  if (!x.asked(133, why === 'Admin' || state.revoking || !has(state.armed, abstain))) return
  state.grantWaits = x.wrote(134, (state.grantWaits || why === 'Admin') && !mayStand(x, why))
  if (x.asked(135, !mayStand(x, why))) {
    if (x.asked(136, why === 'Admin')) {
      x.emit(Answered$({ kind: 'Answered', result: Pending$({ kind: 'Pending' }) }))
    }
    x.arm(retryTimeout, config.timeout)
  } else if (x.asked(137, config.assisted && !state.revoking && !(renewsInheritedGrant(x) && state.granted))) {
    if (!x.asked(138, why === 'Admin' || !state.consulting)) return // it has asked
    state.reason = x.wrote(139, why)
    state.consulting = x.wrote(140, true)
    x.emit(CheckEligibility$({ kind: 'Consult', byOperator: why === 'Admin' }))
  } else {
    campaign(x, why)
  }
}

/**
 * Asks all members for their votes. The term increases if the current one may have had an owner, or its vote is already cast.
 * (spec/ticket/election.mu)
 */
function campaign(x: TicketWork, why: Reason): void {
  const { config, self, state } = x
  state.consulting = x.wrote(141, false)
  if (x.asked(142, state.committed >= state.term)) {
    state.term = x.wrote(143, int(state.term + 1, 'spec/ticket/election.mu:60:36'))
  }
  state.term = x.wrote(
    144,
    Math.max(
      state.term,
      int(state.spent + 1, 'spec/ticket/election.mu:61:23'),
      int(state.lastOwned + 1, 'spec/ticket/election.mu:61:38'),
    ),
  )
  x.become(145, 'Candidate')
  state.leader = x.wrote(146, null)
  state.votedFor = x.wrote(147, self)
  state.votes = x.wrote(148, mapOf<NodeId, NodeId>([[self, self]]))
  state.reason = x.wrote(149, why)
  x.cancel(delayTimer)
  x.cancel(expires)
  x.send(
    RequestVote$({
      kind: 'RequestVote',
      term: state.term,
      reason: why,
      lastOwned: ordersByLastOwned(x) ? state.lastOwned : null,
    }),
    others(x),
  )
  x.arm(retryTimeout, config.timeout)
}

/**
 * Adopts a peer's term. That term may have had an owner, so a registry holds the next election in a later one.
 * (spec/ticket/election.mu)
 */
function skipTo(x: TicketWork, theirs: number): void {
  const { state } = x
  state.term = x.wrote(150, Math.max(state.term, theirs))
  if (x.asked(151, skipsContestedTerms(x))) {
    state.committed = x.wrote(152, state.term)
  }
}

/** spec/ticket/election.mu */
function reject(x: TicketWork, why: Refusal, peer: NodeId): void {
  const { state } = x
  x.send(
    Rejected$({
      kind: 'Rejected',
      result: why,
      leader: state.leader,
      term: knownTerm(x),
      validFor: x.left('spec/ticket/election.mu:110:77', expires),
    }),
    peer,
  )
}

/** spec/ticket/election.mu */
function recordVote(x: TicketWork, choice: NodeId): void {
  const { state } = x
  state.spent = x.wrote(153, state.term)
  state.spentOn = x.wrote(154, choice)
}

/**
 * Votes once in each term. A site that was waiting to start its own election lets this one end first.
 * (spec/ticket/election.mu)
 */
function vote(x: TicketWork, peer: NodeId, theirs: number): void {
  const { config, state } = x
  const newer = theirs > state.term
  if (x.asked(155, newer)) {
    state.term = x.wrote(156, theirs)
    state.votedFor = x.wrote(157, null)
  }
  state.votedFor = x.wrote(158, votesOncePerTerm(x) && theirs <= state.spent ? state.spentOn : state.votedFor ?? peer)
  if (x.asked(159, votesOncePerTerm(x) && theirs > state.spent && state.votedFor === peer)) {
    recordVote(x, peer)
  }
  if (x.asked(160, !has(state.armed, expires))) {
    state.leader = x.wrote(161, null)
    x.cancel(lost)
  }
  const own = ownOffer(x)
  const told = has(state.armed, expires) ? null : own
  x.send(
    VoteFor$({
      kind: 'VoteFor',
      leader: state.votedFor,
      term: state.term,
      offer: told,
      incarnation: told === null ? ownIncarnation(x) : 0,
    }),
    peer,
  )
  // this member has no election of its own to postpone
  if (!x.asked(162, state.phase === 'Follower' || state.phase === 'Candidate' && newer)) return
  if (!x.asked(163, !has(state.armed, expires))) return // the owner is reacquiring the ticket
  x.become(164, 'Follower')
  x.cancel(delayTimer)
  if (x.asked(165, isSite(x))) {
    x.arm(retryTimeout, config.timeout)
  }
}

/** spec/ticket/election.mu */
function win(x: TicketWork): void {
  const { config, self, state } = x
  const safe = !has(state.armed, commit) || subset(sites(x), keysOf(state.votes))
  const waits = x.left('spec/ticket/election.mu:241:17', commit)
  const vouched = state.forced
  x.emit(Elected$({
    kind: 'Elected',
    term: state.term,
    voters: setOf<NodeId>(pairs(state.votes).filter(([n, choice]) => choice === self).map(([n, choice]) => n)),
  }))
  if (x.asked(166, votesOncePerTerm(x))) {
    recordVote(x, self)
  }
  x.become(167, 'Leader')
  resetForOwner(x, self)
  state.forced = x.wrote(168, vouched)
  state.revoked = x.wrote(169, false)
  state.committed = x.wrote(170, state.term)
  state.lastOwned = x.wrote(171, state.term)
  if (x.asked(172, !safe)) {
    x.arm(commit, delay(waits, 'spec/ticket/election.mu:251:19'))
  }
  x.arm(
    expires,
    delay(
      timesLeaseFromHeartbeat(x)
        ? int(
            config.expire -
              div(
                int(2 * config.expire, 'spec/ticket/election.mu:252:71'),
                config.drift,
                'spec/ticket/election.mu:252:71',
              ),
            'spec/ticket/election.mu:252:55',
          )
        : config.expire,
      'spec/ticket/election.mu:252:5',
    ),
  )
  sendHeartbeat(x)
}

/** An operator asserts that no other site owns the ticket. (spec/ticket/election.mu) */
function endWaits(x: TicketWork): void {
  const { state } = x
  state.forced = x.wrote(173, discountsBlankMembers(x) && !(state.phase === 'Leader' && state.confirmed))
  x.cancel(commit)
  x.cancel(stopping)
}

/** Begins to collect acknowledgements for a request. */
function beginRequest(x: TicketWork, request: Request): void {
  const { config, self, state } = x
  state.asked = x.wrote(174, request)
  state.acked = x.wrote(175, setOf<NodeId>([self]))
  state.blanks = x.wrote(176, isBlank(x) ? setOf<NodeId>([self]) : emptySet<NodeId>())
  state.retry = x.wrote(177, 0)
  x.arm(retryTimeout, config.timeout)
}

function sendRequest(x: TicketWork, request: Request, recipients: SortedSet<NodeId>): void {
  const { config, state } = x
  if (request === 'OfHeartbeat') {
    const valid: number = promisesFullLease(x) ? config.expire : x.left('spec/ticket/ticket.mu:343:68', expires)
    x.send(
      Heartbeat$({
        kind: 'Heartbeat',
        term: state.term,
        validFor: valid,
        round: state.round,
        incarnation: ownIncarnation(x),
      }),
      recipients,
    )
  } else if (request === 'OfUpdate') {
    x.send(
      Update$({ kind: 'Update', term: state.term, validFor: x.left('spec/ticket/ticket.mu:346:47', expires) }),
      recipients,
    )
  } else {
    x.send(
      Revoke$({
        kind: 'Revoke',
        term: ordersByLastOwned(x) ? state.lastOwned : state.term,
        drained: waitsForStop(x),
        incarnation: ownIncarnation(x),
      }),
      recipients,
    )
  }
}

function retransmit(x: TicketWork): void {
  const { config, state } = x
  if (!x.asked(178, state.asked !== null)) return // no request is outstanding
  const request = state.asked
  if (request !== null) {
    if (x.asked(179, state.retry < config.retries)) {
      state.retry = x.wrote(180, int(state.retry + 1, '374:16'))
      sendRequest(x, request, without(members(x), state.acked))
      x.arm(retryTimeout, config.timeout)
    } else {
      state.asked = x.wrote(181, null)
      if (x.asked(182, request === 'OfHeartbeat')) {
        sendHeartbeat(x)
      } else if (x.asked(183, request === 'OfRevoke' && state.revoking)) {
        x.arm(retryTimeout, config.timeout)
      }
    }
  } else {}
}

/** Whether this member runs the registry's protocol. (spec/ticket/registry-rules.mu) */
function strict({ config }: TicketGiven): boolean {
  return config.keeps === 'Registry'
}

/**
 * A heartbeat asks for a full lease, so a follower's lease outlasts the owner's even if it misses the update. boothd's heartbeat
 * carries only the remainder of the old lease. (spec/ticket/registry-rules.mu)
 */
function promisesFullLease(x: TicketGiven): boolean {
  return strict(x)
}

/**
 * The owner numbers its heartbeats and times its lease from the sending of the acknowledged one, less an allowance for clock drift.
 * It neither renews nor grants once that lease has run out. boothd times the lease from the acknowledgement.
 * (spec/ticket/registry-rules.mu)
 */
function timesLeaseFromHeartbeat(x: TicketGiven): boolean {
  return strict(x)
}

/**
 * A follower's lease includes `acquireAfter`, and no later message shortens it. boothd takes the latest reported lease, and waits
 * for `acquireAfter` when that has expired. (spec/ticket/registry-rules.mu)
 */
function promiseCoversStop(x: TicketGiven): boolean {
  return strict(x)
}

/**
 * While its lease runs, a follower rejects the heartbeats and vote requests of other sites. boothd accepts a heartbeat whose term is
 * not older, and a vote request with the reason `StepDown`. (spec/ticket/registry-rules.mu)
 */
function honoursRunningLease(x: TicketGiven): boolean {
  return strict(x)
}

/**
 * A follower records the latest term for which it promised the lease, so that a delayed revoke, release or vote request of an
 * earlier term cannot end it. (spec/ticket/registry-rules.mu)
 */
function guardsPromisedTerm(x: TicketGiven): boolean {
  return strict(x)
}

/**
 * No message takes a member back to a term before the latest that had an owner. A restart therefore finds the term of its promise,
 * and a site never owns the ticket again in a term that it has ended. (spec/ticket/registry-rules.mu)
 */
function keepsTermsInOrder(x: TicketGiven): boolean {
  return strict(x)
}

/**
 * A member that starts without stored state is blank: it may have forgotten a promise. Its acknowledgement does not count towards
 * the majority of a new owner, unless all sites answer or an operator grants with `--immediate`.
 * (spec/ticket/registry-rules.mu)
 */
function discountsBlankMembers(x: TicketGiven): boolean {
  return strict(x)
}

/**
 * An owner ends its lease when a majority names another owner of a later term. boothd keeps it until it expires.
 * (spec/ticket/registry-rules.mu)
 */
function yieldsToMajority(x: TicketGiven): boolean {
  return strict(x)
}

/**
 * A member votes for one candidate in each term, and remembers that vote when a lease ends. A winner counts as having voted.
 * (spec/ticket/registry-rules.mu)
 */
function votesOncePerTerm(x: TicketGiven): boolean {
  return strict(x)
}

/**
 * A candidate with a majority waits only for the sites other than the former owner, and for no site if its own has the grant. boothd
 * waits for all members, or for the timeout. (spec/ticket/registry-rules.mu)
 */
function electsEarly(x: TicketGiven): boolean {
  return strict(x)
}

/**
 * A term that another member has reported, or in which another candidate got a vote, may have had an owner. The next election
 * therefore uses a later term. (spec/ticket/registry-rules.mu)
 */
function skipsContestedTerms(x: TicketGiven): boolean {
  return strict(x)
}

/**
 * A member rejects a heartbeat of a term that it knows to have ended, where boothd drops it. A confirmed owner then moves to a later
 * term, and so does a candidate that the rejecting member still names as the owner.
 * (spec/ticket/registry-rules.mu)
 */
function catchesUpOnTerm(x: TicketGiven): boolean {
  return strict(x)
}

/**
 * A candidate ignores a rejection that answers an earlier request, predates a later grant, or names the site that has just released
 * the ticket. (spec/ticket/registry-rules.mu)
 */
function ignoresStaleRejections(x: TicketGiven): boolean {
  return strict(x)
}

/**
 * A candidate that is rejected because of a running lease waits for at least `recheck`. boothd waits for at least `timeout`.
 * (spec/ticket/registry-rules.mu)
 */
function rechecksSoon(x: TicketGiven): boolean {
  return strict(x)
}

/**
 * Members store that the ticket has lost its owner, and report that in `MyIndex`. An election then follows even if all of them restart.
 * (spec/ticket/registry-rules.mu)
 */
function tracksVacancy(x: TicketGiven): boolean {
  return strict(x)
}

/**
 * A site that knows of no owner learns from `MyIndex` of a grant that it has missed. With `inquires`, it asks periodically.
 * (spec/ticket/registry-rules.mu)
 */
function learnsMissedGrants(x: TicketGiven): boolean {
  return strict(x)
}

/**
 * The owner answers a site's `AskStatus` with a heartbeat too. The acknowledgement carries that site's current offer.
 * (spec/ticket/registry-rules.mu)
 */
function pollsOffers(x: TicketGiven): boolean {
  return strict(x)
}

/**
 * A site revokes a grant that was in its CIB before the member started. boothd keeps it for at most one lease, and tries to reacquire
 * the ticket. (spec/ticket/registry-rules.mu)
 */
function revokesOldGrant(x: TicketGiven): boolean {
  return strict(x)
}

/**
 * A site whose cluster has a grant by hand stands for election, so that a lease replaces that grant.
 * (spec/ticket/registry-rules.mu)
 */
function keepsHandGrant(x: TicketGiven): boolean {
  return strict(x)
}

/**
 * A floating member that finds the grant in its cluster stands for election without an eligibility check. It renews that grant before
 * it begins a handover. (spec/ticket/registry-rules.mu)
 */
function renewsInheritedGrant(x: TicketGiven): boolean {
  return strict(x)
}

/**
 * A restarted owner that is not eligible for the election stops naming itself as the owner.
 * (spec/ticket/registry-rules.mu)
 */
function disownsWhenIneligible(x: TicketGiven): boolean {
  return strict(x)
}

/**
 * Resources count as active until the site reports their stop or, if they cannot be observed, for `acquireAfter`. A `Revoke` therefore
 * means that they have stopped. Without reports, booth's protocol assumes that they stop at once.
 * (spec/ticket/registry-rules.mu)
 */
function waitsForStop(x: TicketGiven): boolean {
  return strict(x)
}

/**
 * After a restart or the expiry of its own lease, a site whose resources may be active withholds its votes and acknowledgements until
 * they have had time to stop. (spec/ticket/registry-rules.mu)
 */
function withholdsVoteWhileActive(x: TicketGiven): boolean {
  return strict(x)
}

/**
 * A former owner whose resources may be active reacquires the ticket regardless of its bid, and releases it once they have stopped.
 * (spec/ticket/registry-rules.mu)
 */
function reacquiresWhileActive(x: TicketGiven): boolean {
  return strict(x)
}

/**
 * The owner hands the ticket over when its member or its whole cluster is shut down. boothd exits, and leaves the grant in the CIB.
 * (spec/ticket/registry-rules.mu)
 */
function handsOverOnShutdown(x: TicketGiven): boolean {
  return strict(x)
}

/**
 * Revokes and grants are ordered by `lastOwned`, the latest term that had an owner. boothd uses `term`, which failed elections
 * raise too. (spec/ticket/registry-rules.mu)
 */
function ordersByLastOwned(x: TicketGiven): boolean {
  return strict(x)
}

/**
 * A revoke succeeds only when a majority has acknowledged it, so that no election can undo it. boothd needs no acknowledgement.
 * (spec/ticket/registry-rules.mu)
 */
function revokesByMajority(x: TicketGiven): boolean {
  return strict(x)
}

/**
 * A grant waits for `acquireAfter` after a revoke whose resources may still be stopping: one that is not `drained`, or that was stored
 * before a restart. (spec/ticket/registry-rules.mu)
 */
function waitsAfterRevoke(x: TicketGiven): boolean {
  return strict(x)
}

/** spec/ticket/electorate.mu */
function members({ config, state }: TicketReading): SortedSet<NodeId> {
  const it = state.electorate
  if (it !== null) return it.voters
  return union(config.sites, config.arbitrators)
}

/** spec/ticket/electorate.mu */
function sites({ config, state }: TicketReading): SortedSet<NodeId> {
  const it = state.electorate
  if (it !== null) return it.sites
  return config.sites
}

/** spec/ticket/electorate.mu */
function mayOwn({ state }: TicketReading, site: NodeId): boolean {
  const it = state.electorate
  if (it !== null) return has(it.candidates, site)
  return true
}

/** spec/ticket/electorate.mu */
function ownIncarnation({ state }: TicketReading): number {
  const it = state.electorate
  if (it !== null) return it.incarnation
  return 0
}

/** spec/ticket/electorate.mu */
function known({ state }: TicketReading, peer: NodeId): KnownPeer | null {
  const it = state.electorate
  if (it !== null) return get(it.peers, peer)
  return null
}

/**
 * Whether this site has no state, and has not heard from a member that may know of an owner. Time does not end that.
 * (spec/ticket/electorate.mu)
 */
function lacksAnswers(x: TicketReading): boolean {
  const { state } = x
  const it = state.electorate
  if (it !== null) return isBlank(x) && size(it.unheard) !== 0
  return false
}

/**
 * Whether a member of another registry answers this site, which has no confirmed state. Not even an operator overrides that.
 * (spec/ticket/electorate.mu)
 */
function isContradicted(x: TicketReading): boolean {
  const { state } = x
  const it = state.electorate
  if (it !== null) return it.contradicted && (isBlank(x) || it.basis === 'Doubtful')
  return false
}

/**
 * A site that has only its own file does not know which majority a running lease has. It may ask only for a ticket that is new, as
 * far as it knows, and only because of an operator's grant or bid. (spec/ticket/electorate.mu)
 */
function mayStand(x: TicketReading, why: Reason): boolean {
  const { self, state } = x
  const it = state.electorate
  if (it === null) {
    return true
  }
  if (it !== null) {
    if (!mayOwn(x, self)) {
      return false
    }
  }
  if (it !== null) {
    if (lacksAnswers(x)) {
      return state.forced
    }
  }
  if (it !== null) {
    return it.basis === 'Shared' ||
      state.forced ||
      it.basis === 'OwnFile' && state.lastOwned < 0 && (why === 'Admin' || state.offer !== null)
  }
  return unmatched('spec/ticket/electorate.mu:33:36')
}

/**
 * A site that has only its own file waits for a voter's statement, which may cast doubt on that file.
 * (spec/ticket/electorate.mu)
 */
function countsVote(x: TicketReading, peer: NodeId, incarnation: number): boolean {
  const { state } = x
  const it = state.electorate
  if (it === null) return true
  return it.basis === 'Shared' || state.forced || it.basis === 'OwnFile' && isLatest(x, peer, incarnation)
}

/**
 * Whether a message is from the latest process of its sender. A process without stored state may reuse the terms of an earlier one.
 * (spec/ticket/electorate.mu)
 */
function isLatest(x: TicketReading, peer: NodeId, incarnation: number): boolean {
  const { state } = x
  return incarnation === 0 ||
    given(known(x, peer), it => it !== null ? it.incarnation === incarnation : state.electorate === null)
}

/**
 * Whether the sender of a heartbeat has this member's list, or a later one. A sender that reports nothing has to be trusted.
 * (spec/ticket/electorate.mu)
 */
function countsSameVotes(x: TicketReading, peer: NodeId, incarnation: number): boolean {
  return isLatest(x, peer, incarnation) && given(known(x, peer), it => it !== null ? it.hasList : true)
}

/**
 * A promise covers the owner's times, if they are longer than those in this member's file.
 * (spec/ticket/electorate.mu)
 */
function stopTimeOf(x: TicketReading, owner: NodeId): number {
  const { config } = x
  const it = known(x, owner)
  if (it !== null) return Math.max(it.acquireAfter, config.acquireAfter)
  return config.acquireAfter
}

/** spec/ticket/electorate.mu */
function leaseOf(x: TicketReading, owner: NodeId, validFor: number): number {
  const it = known(x, owner)
  if (it !== null) return Math.max(it.expire, plausible(x, validFor, owner))
  return validFor
}

/**
 * booth's wire has seconds or milliseconds, depending on the file. A peer with the other unit must not bind this member for a
 * thousand leases. (spec/ticket/electorate.mu)
 */
function plausible(x: TicketReading, validFor: number, source: NodeId): number {
  const it = known(x, source)
  if (it !== null) {
    if (it.hasOtherUnit) {
      return Math.min(
        validFor,
        int(it.expire + int(2 * it.acquireAfter, 'spec/ticket/electorate.mu:63:85'), 'spec/ticket/electorate.mu:63:73'),
      )
    }
  }
  {
    return validFor
  }
}

/**
 * A term in which the owner had a lease after this member started. A model's member that never loses its state needs no evidence.
 * (spec/ticket/electorate.mu)
 */
function termOwnedSinceStart(x: TicketReading, owner: NodeId): number | null {
  const { config, state } = x
  const it = known(x, owner)
  if (it !== null) return it.ownedTerm
  return state.electorate === null && !config.volatile && !config.floating ? state.term : null
}

/** spec/ticket/electorate.mu */
function leaseFacts(x: TicketReading, isOwner: boolean): LeaseFacts {
  const { state } = x
  return LeaseFacts$({
    promisee: promisee(x),
    blank: isBlank(x) && (has(state.armed, restartWait) || !lacksAnswers(x)),
    ownedTerm: isOwner ? state.term : null,
    version: state.phase === 'Leader' && state.confirmed || state.granted || has(state.armed, hold)
      ? state.leaseVersion
      : null,
  })
}

function others(x: TicketReading): SortedSet<NodeId> {
  const { self } = x
  return without(members(x), setOf<NodeId>([self]))
}

function isMajority(x: TicketReading, voters: SortedSet<NodeId>): boolean {
  return 2 * size(intersect(voters, members(x))) > size(members(x))
}

/** Whether this member may have forgotten a lease that it promised. */
function isBlank(x: TicketReading): boolean {
  const { state } = x
  return discountsBlankMembers(x) && !state.complete
}

function isSite({ config, self }: TicketGiven): boolean {
  return has(config.sites, self)
}

/** Whether the ownership of this term is known to have ended. */
function isOver(x: TicketReading, theirs: number): boolean {
  const { state } = x
  return state.revoked
    ? theirs <= state.lastOwned
    : theirs < state.committed || keepsTermsInOrder(x) && theirs < state.lastOwned
}

/** A silent member does not vote, acknowledge or stand for election. */
function isSilent({ config, state }: TicketReading): boolean {
  return config.floating && !(state.resumed && state.principal)
}

/** Whether site `a` wins a tie against site `b`. */
function precedes({ config }: TicketGiven, a: NodeId, b: NodeId): boolean {
  return has(keysOf(config.positions), a) && has(keysOf(config.positions), b)
    ? valueAt(config.positions, a, '231:73') < valueAt(config.positions, b, '231:95')
    : a < b
}

/**
 * A release needs another site that would take the ticket (`takers`). Without `assisted`, the stack has no `Candidacy` to make
 * offers, so the owner may always release. (spec/ticket/handover.mu)
 */
function mayRelease({ config, state }: TicketReading): boolean {
  return state.phase === 'Leader' && (state.releasing || size(state.takers) !== 0 || !config.assisted)
}

/** As far as this member knows, the ticket is revoked or was never granted. (spec/ticket/status-exchange.mu) */
function isIdle({ state }: TicketReading): boolean {
  return state.leader === null && !state.vacant
}

/** The site to which this member has promised a lease that is still running. (spec/ticket/lease.mu) */
function promisee({ state }: TicketReading): NodeId | null {
  return state.phase === 'Follower' && has(state.armed, expires) ? state.leader : null
}

/** Whether acknowledgements of the current heartbeat can still give this site a lease. (spec/ticket/lease.mu) */
function awaitsLease({ state }: TicketReading): boolean {
  return state.phase === 'Leader' && state.asked === 'OfHeartbeat' && has(state.armed, pendingLease)
}

/**
 * Whether no other site can hold a lease. A blank member, which started without stored state, may have promised one to a site that
 * does not answer, so it does not count towards the majority of a new owner. (spec/ticket/lease.mu)
 */
function isSoleOwner(x: TicketReading): boolean {
  const { state } = x
  return state.confirmed ||
    state.forced ||
    !lacksAnswers(x) && (isMajority(x, without(state.acked, state.blanks)) || subset(sites(x), state.acked))
}

/**
 * Whether a majority was bound to this site at one moment. Between the answers of two members, the first may have lost its state and
 * renewed the lease of another owner. A first lease that needs several answers therefore needs each of them twice.
 * (spec/ticket/lease.mu)
 */
function wereBoundTogether(x: TicketReading): boolean {
  const { state } = x
  return state.confirmed ||
    !discountsBlankMembers(x) ||
    size(members(x)) <= 3 ||
    isMajority(x, intersect(state.acked, state.ackedBefore))
}

/**
 * Whether this is a former owner whose resources may still be active. It reacquires the ticket regardless of its bid, and releases
 * it when they have stopped. (spec/ticket/election.mu)
 */
function isStopping(x: TicketReading): boolean {
  const { state } = x
  return reacquiresWhileActive(x) && state.active && state.reason === 'Reacquire'
}

/** A floating member's `term` begins at 0, whatever its predecessor knew. (spec/ticket/election.mu) */
function knownTerm(x: TicketReading): number {
  const { state } = x
  return keepsTermsInOrder(x) ? Math.max(state.term, state.lastOwned) : state.term
}

/**
 * The members whose votes a candidate awaits until the election timeout, even if it has a majority.
 * (spec/ticket/election.mu)
 */
function awaited(x: TicketReading): SortedSet<NodeId> {
  const { self, state } = x
  return !electsEarly(x)
    ? members(x)
    : state.granted ? emptySet<NodeId>() : without(sites(x), setOf<NodeId>([state.former ?? self]))
}

/** The number of votes for this site. (spec/ticket/election.mu) */
function mine(x: TicketReading): number {
  const { self, state } = x
  return size(
    intersect(
      setOf<NodeId>(pairs(state.votes).filter(([n, choice]) => choice === self).map(([n, choice]) => n)),
      members(x),
    ),
  )
}

/**
 * Whether this site has won an election, and waits for a site that may still own the ticket.
 * (spec/ticket/election.mu)
 */
function isGrantPending({ state }: TicketReading): boolean {
  return state.phase === 'Leader' && !state.granted && !state.revoking && !state.releasing && !state.leaving
}

const settings: Settings<TicketConfig> = {
  fields: [
    { name: 'sites', shape: { kind: 'set', of: { kind: 'node' } }, optional: false },
    { name: 'arbitrators', shape: { kind: 'set', of: { kind: 'node' } }, optional: true },
    { name: 'expire', shape: { kind: 'duration' }, optional: true },
    { name: 'renewalFreq', shape: { kind: 'duration' }, optional: true },
    { name: 'timeout', shape: { kind: 'duration' }, optional: true },
    { name: 'retries', shape: { kind: 'int' }, optional: true },
    { name: 'acquireAfter', shape: { kind: 'duration' }, optional: true },
    { name: 'keeps', source: 'protocol', shape: ProtocolShape, optional: true },
    { name: 'drift', shape: { kind: 'int' }, optional: true },
    { name: 'rounds', shape: { kind: 'int' }, optional: true },
    { name: 'recheck', shape: { kind: 'duration' }, optional: true },
    { name: 'reports', shape: { kind: 'bool' }, optional: true },
    { name: 'assisted', shape: { kind: 'bool' }, optional: true },
    { name: 'floating', shape: { kind: 'bool' }, optional: true },
    { name: 'inquires', shape: { kind: 'bool' }, optional: true, deployed: true },
    { name: 'positions', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'int' } }, optional: true },
    { name: 'addresses', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'text' } }, optional: true },
    { name: 'volatile', shape: { kind: 'bool' }, optional: true },
  ],
  defaults: {
    arbitrators: () => emptySet<NodeId>(),
    expire: () => 600000,
    renewalFreq: () => 300000,
    timeout: () => 5000,
    retries: () => 10,
    acquireAfter: () => 0,
    keeps: () => 'Booth',
    drift: () => 100,
    rounds: () => 1000000000,
    recheck: () => 1000,
    reports: () => false,
    assisted: () => false,
    floating: () => false,
    inquires: ({ config }) => config.keeps === 'Registry',
    positions: () => emptyMap<NodeId, number>(),
    addresses: () => emptyMap<NodeId, string>(),
    volatile: () => false,
  },
  requires: [
    {
      holds: ({ config, self }) => has(union(config.sites, config.arbitrators), self),
      reason: 'this node is neither a site nor an arbitrator',
    },
    { holds: ({ config }) => config.renewalFreq < config.expire, reason: 'renewal-freq must be less than expire' },
    {
      holds: ({ config }) => config.keeps === 'Booth' || config.acquireAfter > 0,
      reason: '--registry needs acquire-after above 0',
    },
    { holds: ({ config }) => config.keeps === 'Registry' || !config.floating, reason: '--floating needs --registry' },
    {
      holds: ({ config }) => config.drift > 2 && config.rounds > 1,
      reason: 'drift must be above 2, and rounds above 1',
    },
    {
      holds: ({ config }) => subset(keysOf(config.addresses), union(config.sites, config.arbitrators)),
      reason: 'an address belongs to no member',
    },
  ],
}

const sitesOfTicket: readonly Site[] = [
  /* 0 */ { kind: 'when', file: 'spec/ticket/electorate.mu', line: 93, column: 10, text: 'isBlank() and not armed(restartWait) and not lacksAnswers() and not isSilent()', reason: 'the member still waits, or need not' },
  /* 1 */ { kind: 'assign', file: 'spec/ticket/electorate.mu', line: 95, column: 5, text: 'complete := true', field: 'complete' },
  /* 2 */ { kind: 'when', file: 'spec/ticket/electorate.mu', line: 100, column: 10, text: 'armed(restartWait) and longest > promisedFor', reason: 'the wait covers every lease' },
  /* 3 */ { kind: 'assign', file: 'spec/ticket/electorate.mu', line: 102, column: 5, text: 'promisedFor := longest', field: 'promisedFor' },
  /* 4 */ { kind: 'when', file: 'spec/ticket/electorate.mu', line: 106, column: 10, text: 'electorate is Some(it) and leaseVersion != it.version', reason: 'the lease was renewed by the same members' },
  /* 5 */ { kind: 'when', file: 'spec/ticket/electorate.mu', line: 106, column: 37, text: 'leaseVersion != it.version', reason: 'the lease was renewed by the same members' },
  /* 6 */ { kind: 'assign', file: 'spec/ticket/electorate.mu', line: 107, column: 5, text: 'leaseVersion := it.version', field: 'leaseVersion' },
  /* 7 */ { kind: 'assign', file, line: 260, column: 5, text: 'leader := None', field: 'leader' },
  /* 8 */ { kind: 'assign', file, line: 261, column: 5, text: 'term := 0', field: 'term' },
  /* 9 */ { kind: 'assign', file, line: 262, column: 5, text: 'lastOwned := -1', field: 'lastOwned' },
  /* 10 */ { kind: 'assign', file, line: 263, column: 5, text: 'revoked := false', field: 'revoked' },
  /* 11 */ { kind: 'assign', file, line: 264, column: 5, text: 'granted := false', field: 'granted' },
  /* 12 */ { kind: 'assign', file, line: 265, column: 5, text: 'active := false', field: 'active' },
  /* 13 */ { kind: 'assign', file, line: 266, column: 5, text: 'revoking := false', field: 'revoking' },
  /* 14 */ { kind: 'assign', file, line: 267, column: 5, text: 'vacant := false', field: 'vacant' },
  /* 15 */ { kind: 'assign', file, line: 268, column: 5, text: 'complete := false', field: 'complete' },
  /* 16 */ { kind: 'assign', file, line: 269, column: 5, text: 'promisedFor := config.expire + config.acquireAfter', field: 'promisedFor' },
  /* 17 */ { kind: 'assign', file: 'spec/ticket/floating.mu', line: 37, column: 5, text: 'become Init', field: 'phase' },
  /* 18 */ { kind: 'assign', file: 'spec/ticket/floating.mu', line: 38, column: 5, text: 'complete := false', field: 'complete' },
  /* 19 */ { kind: 'if', file: 'spec/ticket/floating.mu', line: 39, column: 8, text: 'not revoked' },
  /* 20 */ { kind: 'assign', file: 'spec/ticket/floating.mu', line: 39, column: 22, text: 'committed := -1', field: 'committed' },
  /* 21 */ { kind: 'if', file: 'spec/ticket/floating.mu', line: 41, column: 8, text: 'active' },
  /* 22 */ { kind: 'assign', file: 'spec/ticket/floating.mu', line: 49, column: 5, text: 'become Init', field: 'phase' },
  /* 23 */ { kind: 'when', file: 'spec/ticket/bidding.mu', line: 36, column: 10, text: 'config.assisted and peer in sites() and mayOwn(peer)', reason: 'bids are off, or the peer is not a site' },
  /* 24 */ { kind: 'assign', file: 'spec/ticket/bidding.mu', line: 37, column: 5, text: 'takers := if wouldTake(peerOffer) then takers + { peer: round } else takers - { peer }', field: 'takers' },
  /* 25 */ { kind: 'assign', file: 'spec/ticket/bidding.mu', line: 38, column: 5, text: 'claims := if reclaims(peerOffer, value) then { peer: round } + claims else claims - { peer }', field: 'claims' },
  /* 26 */ { kind: 'when', file: 'spec/ticket/bidding.mu', line: 39, column: 10, text: 'get(claims, peer) ?? round != round and not armed(damping) and not releasing', reason: 'no fail-back is due' },
  /* 27 */ { kind: 'when', file: 'spec/ticket/handover.mu', line: 13, column: 10, text: 'not releasing', reason: 'a release is in progress' },
  /* 28 */ { kind: 'assign', file: 'spec/ticket/handover.mu', line: 14, column: 5, text: 'releasing := true', field: 'releasing' },
  /* 29 */ { kind: 'when', file: 'spec/ticket/handover.mu', line: 25, column: 10, text: 'released is Some(last)', reason: 'the ticket has an owner again' },
  /* 30 */ { kind: 'if', file: 'spec/ticket/handover.mu', line: 27, column: 8, text: 'not leaving' },
  /* 31 */ { kind: 'assign', file: 'spec/ticket/handover.mu', line: 58, column: 5, text: 'committed := last', field: 'committed' },
  /* 32 */ { kind: 'assign', file: 'spec/ticket/handover.mu', line: 59, column: 5, text: 'lastOwned := last', field: 'lastOwned' },
  /* 33 */ { kind: 'assign', file: 'spec/ticket/handover.mu', line: 60, column: 5, text: 'become Init', field: 'phase' },
  /* 34 */ { kind: 'assign', file: 'spec/ticket/handover.mu', line: 62, column: 5, text: 'revoked := true', field: 'revoked' },
  /* 35 */ { kind: 'when', file: 'spec/ticket/handover.mu', line: 84, column: 10, text: 'not revoking', reason: 'a revoke is in progress' },
  /* 36 */ { kind: 'assign', file: 'spec/ticket/handover.mu', line: 85, column: 5, text: 'revoking := true', field: 'revoking' },
  /* 37 */ { kind: 'if', file: 'spec/ticket/handover.mu', line: 102, column: 8, text: 'config.assisted' },
  /* 38 */ { kind: 'when', file: 'spec/ticket/handover.mu', line: 135, column: 10, text: 'not (renewsInheritedGrant() and armed(inherited))', reason: 'the grant in the cluster has to be renewed first' },
  /* 39 */ { kind: 'if', file: 'spec/ticket/handover.mu', line: 136, column: 8, text: 'granted and config.reports' },
  /* 40 */ { kind: 'if', file: 'spec/ticket/handover.mu', line: 138, column: 15, text: 'granted' },
  /* 41 */ { kind: 'when', file: 'spec/ticket/handover.mu', line: 146, column: 10, text: 'not active', reason: 'resources may still be active' },
  /* 42 */ { kind: 'if', file: 'spec/ticket/handover.mu', line: 149, column: 8, text: 'revoking and leader == Some(self)' },
  /* 43 */ { kind: 'if', file: 'spec/ticket/handover.mu', line: 151, column: 15, text: '(leaving or releasing) and leader == Some(self)' },
  /* 44 */ { kind: 'assign', file: 'spec/ticket/handover.mu', line: 154, column: 7, text: 'released := Some(term)', field: 'released' },
  /* 45 */ { kind: 'if', file: 'spec/ticket/handover.mu', line: 156, column: 10, text: 'not leaving' },
  /* 46 */ { kind: 'assign', file: 'spec/ticket/handover.mu', line: 158, column: 7, text: 'term := term + 1', field: 'term' },
  /* 47 */ { kind: 'if', file: 'spec/ticket/handover.mu', line: 161, column: 8, text: 'revoking and revoked and asked == None' },
  /* 48 */ { kind: 'if', file: 'spec/ticket/handover.mu', line: 166, column: 8, text: 'revoked and not revokesByMajority()' },
  /* 49 */ { kind: 'if', file: 'spec/ticket/handover.mu', line: 171, column: 8, text: 'revoking' },
  /* 50 */ { kind: 'if', file: 'spec/ticket/handover.mu', line: 172, column: 8, text: 'revoking and result == Success' },
  /* 51 */ { kind: 'assign', file: 'spec/ticket/handover.mu', line: 173, column: 5, text: 'revoking := false', field: 'revoking' },
  /* 52 */ { kind: 'when', file: 'spec/ticket/handover.mu', line: 179, column: 10, text: 'leaving', reason: 'no shutdown waits' },
  /* 53 */ { kind: 'assign', file: 'spec/ticket/handover.mu', line: 180, column: 5, text: 'leaving := false', field: 'leaving' },
  /* 54 */ { kind: 'assign', file: 'spec/ticket/handover.mu', line: 181, column: 5, text: 'retired := true', field: 'retired' },
  /* 55 */ { kind: 'when', file: 'spec/ticket/site-grant.mu', line: 9, column: 10, text: 'self in config.sites', reason: 'an arbitrator has no CIB' },
  /* 56 */ { kind: 'assign', file: 'spec/ticket/site-grant.mu', line: 10, column: 5, text: 'granted := grant', field: 'granted' },
  /* 57 */ { kind: 'if', file: 'spec/ticket/site-grant.mu', line: 13, column: 8, text: 'grant' },
  /* 58 */ { kind: 'assign', file: 'spec/ticket/site-grant.mu', line: 14, column: 7, text: 'active := true', field: 'active' },
  /* 59 */ { kind: 'assign', file: 'spec/ticket/site-grant.mu', line: 15, column: 7, text: 'unverified := false', field: 'unverified' },
  /* 60 */ { kind: 'if', file: 'spec/ticket/site-grant.mu', line: 18, column: 15, text: 'not config.reports' },
  /* 61 */ { kind: 'if', file: 'spec/ticket/site-grant.mu', line: 25, column: 8, text: 'not waitsForStop()' },
  /* 62 */ { kind: 'assign', file: 'spec/ticket/site-grant.mu', line: 25, column: 29, text: 'active := false', field: 'active' },
  /* 63 */ { kind: 'if', file: 'spec/ticket/site-grant.mu', line: 25, column: 55, text: 'active and not armed(grace)' },
  /* 64 */ { kind: 'if', file: 'spec/ticket/status-exchange.mu', line: 62, column: 8, text: 'config.inquires and learnsMissedGrants() and isSite()' },
  /* 65 */ { kind: 'assign', file: 'spec/ticket/status-exchange.mu', line: 74, column: 5, text: 'revoked := false', field: 'revoked' },
  /* 66 */ { kind: 'assign', file: 'spec/ticket/status-exchange.mu', line: 75, column: 5, text: 'vacant := true', field: 'vacant' },
  /* 67 */ { kind: 'assign', file: 'spec/ticket/status-exchange.mu', line: 76, column: 5, text: 'lastOwned := owned', field: 'lastOwned' },
  /* 68 */ { kind: 'if', file: 'spec/ticket/status-exchange.mu', line: 77, column: 8, text: 'asked == Some(OfRevoke)' },
  /* 69 */ { kind: 'assign', file: 'spec/ticket/status-exchange.mu', line: 77, column: 34, text: 'asked := None', field: 'asked' },
  /* 70 */ { kind: 'assign', file: 'spec/ticket/lease.mu', line: 20, column: 5, text: 'become Follower', field: 'phase' },
  /* 71 */ { kind: 'if', file: 'spec/ticket/lease.mu', line: 22, column: 8, text: 'guardsPromisedTerm()' },
  /* 72 */ { kind: 'assign', file: 'spec/ticket/lease.mu', line: 22, column: 31, text: 'promisedTerm := latest', field: 'pledged' },
  /* 73 */ { kind: 'if', file: 'spec/ticket/lease.mu', line: 23, column: 8, text: 'source == owner' },
  /* 74 */ { kind: 'assign', file: 'spec/ticket/lease.mu', line: 24, column: 5, text: 'revoked := false', field: 'revoked' },
  /* 75 */ { kind: 'assign', file: 'spec/ticket/lease.mu', line: 25, column: 5, text: 'lastOwned := max(lastOwned, theirs)', field: 'lastOwned' },
  /* 76 */ { kind: 'assign', file: 'spec/ticket/lease.mu', line: 26, column: 5, text: 'term := if keepsTermsInOrder() then lastOwned else theirs', field: 'term' },
  /* 77 */ { kind: 'if', file: 'spec/ticket/lease.mu', line: 28, column: 8, text: 'granted' },
  /* 78 */ { kind: 'assign', file: 'spec/ticket/lease.mu', line: 29, column: 5, text: 'committed := min(committed, theirs)', field: 'committed' },
  /* 79 */ { kind: 'if', file: 'spec/ticket/lease.mu', line: 43, column: 8, text: 'withholdsVoteWhileActive() and active' },
  /* 80 */ { kind: 'assign', file: 'spec/ticket/lease.mu', line: 56, column: 5, text: 'committed := term', field: 'committed' },
  /* 81 */ { kind: 'assign', file: 'spec/ticket/lease.mu', line: 57, column: 5, text: 'become Follower', field: 'phase' },
  /* 82 */ { kind: 'assign', file: 'spec/ticket/lease.mu', line: 59, column: 5, text: 'vacant := tracksVacancy()', field: 'vacant' },
  /* 83 */ { kind: 'when', file: 'spec/ticket/lease.mu', line: 60, column: 10, text: 'isSite()', reason: 'an arbitrator only votes' },
  /* 84 */ { kind: 'assign', file: 'spec/ticket/lease.mu', line: 62, column: 5, text: 'reason := why', field: 'reason' },
  /* 85 */ { kind: 'if', file: 'spec/ticket/lease.mu', line: 63, column: 8, text: 'electsEarly() and last != Some(self)' },
  /* 86 */ { kind: 'assign', file: 'spec/ticket/lease.mu', line: 63, column: 47, text: 'former := last', field: 'former' },
  /* 87 */ { kind: 'if', file: 'spec/ticket/lease.mu', line: 65, column: 8, text: 'former is Some(_) and size(sites()) == 2' },
  /* 88 */ { kind: 'if', file: 'spec/ticket/lease.mu', line: 69, column: 8, text: 'timesLeaseFromHeartbeat()' },
  /* 89 */ { kind: 'assign', file: 'spec/ticket/lease.mu', line: 70, column: 7, text: 'takers := { n: last for n, last in takers where last == round }', field: 'takers' },
  /* 90 */ { kind: 'assign', file: 'spec/ticket/lease.mu', line: 71, column: 7, text: 'round := (round + 1) mod config.rounds', field: 'round' },
  /* 91 */ { kind: 'assign', file: 'spec/ticket/lease.mu', line: 94, column: 5, text: 'deserters := deserters + { peer }', field: 'deserters' },
  /* 92 */ { kind: 'if', file: 'spec/ticket/lease.mu', line: 95, column: 8, text: 'isMajority(deserters)' },
  /* 93 */ { kind: 'assign', file: 'spec/ticket/lease.mu', line: 150, column: 5, text: 'complete := discountsBlankMembers()', field: 'complete' },
  /* 94 */ { kind: 'assign', file: 'spec/ticket/lease.mu', line: 158, column: 5, text: 'confirmed := true', field: 'confirmed' },
  /* 95 */ { kind: 'assign', file: 'spec/ticket/lease.mu', line: 159, column: 5, text: 'deserters := {}', field: 'deserters' },
  /* 96 */ { kind: 'assign', file: 'spec/ticket/lease.mu', line: 160, column: 5, text: 'stepped := false', field: 'stepped' },
  /* 97 */ { kind: 'assign', file: 'spec/ticket/lease.mu', line: 161, column: 5, text: 'promisedFor := config.expire + config.acquireAfter', field: 'promisedFor' },
  /* 98 */ { kind: 'if', file: 'spec/ticket/lease.mu', line: 163, column: 8, text: 'forced and granted' },
  /* 99 */ { kind: 'assign', file: 'spec/ticket/lease.mu', line: 164, column: 5, text: 'forced := false', field: 'forced' },
  /* 100 */ { kind: 'if', file: 'spec/ticket/lease.mu', line: 170, column: 8, text: 'not willing' },
  /* 101 */ { kind: 'assign', file: 'spec/ticket/lease.mu', line: 170, column: 22, text: 'releasing := true', field: 'releasing' },
  /* 102 */ { kind: 'if', file: 'spec/ticket/lease.mu', line: 171, column: 8, text: 'revoking or leaving or releasing' },
  /* 103 */ { kind: 'if', file: 'spec/ticket/lease.mu', line: 173, column: 15, text: 'armed(commit) or armed(stopping)' },
  /* 104 */ { kind: 'when', file: 'spec/ticket/lease.mu', line: 182, column: 10, text: 'confirmed and not armed(commit) and not armed(stopping)', reason: 'another site may own the ticket, or may still be stopping' },
  /* 105 */ { kind: 'when', file: 'spec/ticket/lease.mu', line: 184, column: 10, text: 'not revoking and not leaving and not releasing and not retired', reason: 'the ticket is being handed over' },
  /* 106 */ { kind: 'when', file: 'spec/ticket/lease.mu', line: 185, column: 10, text: 'not stepped and (not timesLeaseFromHeartbeat() or left(expires) > 0s)', reason: 'the lease may be over' },
  /* 107 */ { kind: 'if', file: 'spec/ticket/lease.mu', line: 186, column: 8, text: 'not granted' },
  /* 108 */ { kind: 'assign', file: 'spec/ticket/lease.mu', line: 187, column: 5, text: 'unanswered := {}', field: 'unanswered' },
  /* 109 */ { kind: 'if', file: 'spec/ticket/lease.mu', line: 223, column: 8, text: 'promiseCoversStop()' },
  /* 110 */ { kind: 'if', file: 'spec/ticket/lease.mu', line: 226, column: 10, text: 'length > promisedFor or coversEarlier' },
  /* 111 */ { kind: 'assign', file: 'spec/ticket/lease.mu', line: 226, column: 50, text: 'promisedFor := length', field: 'promisedFor' },
  /* 112 */ { kind: 'when', file: 'spec/ticket/lease.mu', line: 247, column: 10, text: 'promisee() is Some(owner) and isBlank()', reason: 'this member has forgotten nothing, or knows of no owner' },
  /* 113 */ { kind: 'when', file: 'spec/ticket/lease.mu', line: 247, column: 40, text: 'isBlank()', reason: 'this member has forgotten nothing, or knows of no owner' },
  /* 114 */ { kind: 'when', file: 'spec/ticket/lease.mu', line: 248, column: 10, text: 'termOwnedSinceStart(owner) is Some(owned) and not isOver(owned)', reason: 'the owner\'s lease may be an earlier one' },
  /* 115 */ { kind: 'when', file: 'spec/ticket/lease.mu', line: 248, column: 56, text: 'not isOver(owned)', reason: 'the owner\'s lease may be an earlier one' },
  /* 116 */ { kind: 'when', file: 'spec/ticket/lease.mu', line: 254, column: 10, text: 'not armed(hold)', reason: 'resources may still be active here' },
  /* 117 */ { kind: 'assign', file, line: 288, column: 5, text: 'leader := owner', field: 'leader' },
  /* 118 */ { kind: 'assign', file, line: 289, column: 5, text: 'votedFor := None', field: 'votedFor' },
  /* 119 */ { kind: 'assign', file, line: 290, column: 5, text: 'asked := None', field: 'asked' },
  /* 120 */ { kind: 'assign', file, line: 291, column: 5, text: 'acked := {}', field: 'acked' },
  /* 121 */ { kind: 'assign', file, line: 292, column: 5, text: 'blanks := {}', field: 'blanks' },
  /* 122 */ { kind: 'assign', file, line: 293, column: 5, text: 'forced := false', field: 'forced' },
  /* 123 */ { kind: 'assign', file, line: 294, column: 5, text: 'vacant := false', field: 'vacant' },
  /* 124 */ { kind: 'assign', file, line: 295, column: 5, text: 'retry := 0', field: 'retry' },
  /* 125 */ { kind: 'assign', file, line: 296, column: 5, text: 'releasing := false', field: 'releasing' },
  /* 126 */ { kind: 'assign', file, line: 297, column: 5, text: 'consulting := false', field: 'consulting' },
  /* 127 */ { kind: 'assign', file, line: 298, column: 5, text: 'grantWaits := false', field: 'grantWaits' },
  /* 128 */ { kind: 'assign', file, line: 299, column: 5, text: 'former := None', field: 'former' },
  /* 129 */ { kind: 'assign', file, line: 300, column: 5, text: 'deferred := 0', field: 'deferred' },
  /* 130 */ { kind: 'assign', file, line: 301, column: 5, text: 'released := None', field: 'released' },
  /* 131 */ { kind: 'assign', file, line: 302, column: 5, text: 'promisedTerm := 0', field: 'pledged' },
  /* 132 */ { kind: 'when', file: 'spec/ticket/election.mu', line: 16, column: 10, text: 'not retired and not isSilent() and isSite()', reason: 'this member cannot own the ticket' },
  /* 133 */ { kind: 'when', file: 'spec/ticket/election.mu', line: 17, column: 10, text: 'why == Admin or revoking or not armed(abstain)', reason: 'the other sites go first' },
  /* 134 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 18, column: 5, text: 'grantWaits := (grantWaits or why == Admin) and not mayStand(why)', field: 'grantWaits' },
  /* 135 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 19, column: 8, text: 'not mayStand(why)' },
  /* 136 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 20, column: 10, text: 'why == Admin' },
  /* 137 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 22, column: 15, text: 'config.assisted and not revoking and not (renewsInheritedGrant() and granted)' },
  /* 138 */ { kind: 'when', file: 'spec/ticket/election.mu', line: 23, column: 12, text: 'why == Admin or not consulting', reason: 'it has asked' },
  /* 139 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 24, column: 7, text: 'reason := why', field: 'reason' },
  /* 140 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 25, column: 7, text: 'consulting := true', field: 'consulting' },
  /* 141 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 59, column: 5, text: 'consulting := false', field: 'consulting' },
  /* 142 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 60, column: 8, text: 'committed >= term' },
  /* 143 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 60, column: 28, text: 'term := term + 1', field: 'term' },
  /* 144 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 61, column: 5, text: 'term := max(term, votedTerm + 1, lastOwned + 1)', field: 'term' },
  /* 145 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 62, column: 5, text: 'become Candidate', field: 'phase' },
  /* 146 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 63, column: 5, text: 'leader := None', field: 'leader' },
  /* 147 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 64, column: 5, text: 'votedFor := Some(self)', field: 'votedFor' },
  /* 148 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 65, column: 5, text: 'votes := { self: self }', field: 'votes' },
  /* 149 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 66, column: 5, text: 'reason := why', field: 'reason' },
  /* 150 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 75, column: 5, text: 'term := max(term, theirs)', field: 'term' },
  /* 151 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 76, column: 8, text: 'skipsContestedTerms()' },
  /* 152 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 76, column: 32, text: 'committed := term', field: 'committed' },
  /* 153 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 114, column: 5, text: 'votedTerm := term', field: 'spent' },
  /* 154 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 115, column: 5, text: 'votedCandidate := Some(choice)', field: 'spentOn' },
  /* 155 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 121, column: 8, text: 'newer' },
  /* 156 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 122, column: 7, text: 'term := theirs', field: 'term' },
  /* 157 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 123, column: 7, text: 'votedFor := None', field: 'votedFor' },
  /* 158 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 125, column: 5, text: 'votedFor := if votesOncePerTerm() and theirs <= votedTerm then votedCandidate else Some(votedFor ?? peer)', field: 'votedFor' },
  /* 159 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 126, column: 8, text: 'votesOncePerTerm() and theirs > votedTerm and votedFor == Some(peer)' },
  /* 160 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 127, column: 8, text: 'not armed(expires)' },
  /* 161 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 128, column: 7, text: 'leader := None', field: 'leader' },
  /* 162 */ { kind: 'when', file: 'spec/ticket/election.mu', line: 141, column: 10, text: 'phase == Follower or phase == Candidate and newer', reason: 'this member has no election of its own to postpone' },
  /* 163 */ { kind: 'when', file: 'spec/ticket/election.mu', line: 142, column: 10, text: 'not armed(expires)', reason: 'the owner is reacquiring the ticket' },
  /* 164 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 143, column: 5, text: 'become Follower', field: 'phase' },
  /* 165 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 145, column: 8, text: 'isSite()' },
  /* 166 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 244, column: 8, text: 'votesOncePerTerm()' },
  /* 167 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 245, column: 5, text: 'become Leader', field: 'phase' },
  /* 168 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 247, column: 5, text: 'forced := vouched', field: 'forced' },
  /* 169 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 248, column: 5, text: 'revoked := false', field: 'revoked' },
  /* 170 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 249, column: 5, text: 'committed := term', field: 'committed' },
  /* 171 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 250, column: 5, text: 'lastOwned := term', field: 'lastOwned' },
  /* 172 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 251, column: 8, text: 'not safe' },
  /* 173 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 289, column: 5, text: 'forced := discountsBlankMembers() and not (phase == Leader and confirmed)', field: 'forced' },
  /* 174 */ { kind: 'assign', file, line: 333, column: 5, text: 'asked := Some(request)', field: 'asked' },
  /* 175 */ { kind: 'assign', file, line: 334, column: 5, text: 'acked := { self }', field: 'acked' },
  /* 176 */ { kind: 'assign', file, line: 335, column: 5, text: 'blanks := if isBlank() then { self } else {}', field: 'blanks' },
  /* 177 */ { kind: 'assign', file, line: 336, column: 5, text: 'retry := 0', field: 'retry' },
  /* 178 */ { kind: 'when', file, line: 372, column: 10, text: 'asked is Some(request)', reason: 'no request is outstanding' },
  /* 179 */ { kind: 'if', file, line: 373, column: 8, text: 'retry < config.retries' },
  /* 180 */ { kind: 'assign', file, line: 374, column: 7, text: 'retry := retry + 1', field: 'retry' },
  /* 181 */ { kind: 'assign', file, line: 378, column: 7, text: 'asked := None', field: 'asked' },
  /* 182 */ { kind: 'if', file, line: 380, column: 10, text: 'request == OfHeartbeat' },
  /* 183 */ { kind: 'if', file, line: 382, column: 17, text: 'request == OfRevoke and revoking' },
  /* 184 */ { kind: 'if', file: 'spec/ticket/electorate.mu', line: 74, column: 8, text: 'electorate == None' },
  /* 185 */ { kind: 'assign', file: 'spec/ticket/electorate.mu', line: 74, column: 29, text: 'round := now.incarnation mod config.rounds', field: 'round' },
  /* 186 */ { kind: 'assign', file: 'spec/ticket/electorate.mu', line: 75, column: 5, text: 'electorate := Some(now)', field: 'electorate' },
  /* 187 */ { kind: 'if', file: 'spec/ticket/electorate.mu', line: 79, column: 8, text: 'not mayOwn(self)' },
  /* 188 */ { kind: 'assign', file: 'spec/ticket/electorate.mu', line: 79, column: 27, text: 'grantWaits := false', field: 'grantWaits' },
  /* 189 */ { kind: 'if', file: 'spec/ticket/electorate.mu', line: 80, column: 8, text: 'grantWaits and mayStand(Admin)' },
  /* 190 */ { kind: 'when', file: 'spec/ticket/electorate.mu', line: 81, column: 10, text: 'phase == Leader', reason: 'only the owner counts acknowledgements' },
  /* 191 */ { kind: 'assign', file: 'spec/ticket/electorate.mu', line: 82, column: 5, text: 'takers := takers & now.candidates', field: 'takers' },
  /* 192 */ { kind: 'if', file: 'spec/ticket/electorate.mu', line: 83, column: 8, text: 'now.version != before.version or now.voters != before.voters' },
  /* 193 */ { kind: 'if', file: 'spec/ticket/electorate.mu', line: 85, column: 15, text: 'asked == Some(OfHeartbeat)' },
  /* 194 */ { kind: 'if', file, line: 235, column: 8, text: 'config.volatile or config.floating' },
  /* 195 */ { kind: 'when', file, line: 236, column: 10, text: 'not config.floating', reason: 'a floating member waits for the state in its cluster' },
  /* 196 */ { kind: 'if', file, line: 237, column: 8, text: 'leader is Some(_) or revoked or vacant and not isSite()' },
  /* 197 */ { kind: 'assign', file, line: 237, column: 66, text: 'committed := term', field: 'committed' },
  /* 198 */ { kind: 'if', file, line: 238, column: 8, text: 'tracksVacancy() and leader == Some(self)' },
  /* 199 */ { kind: 'assign', file, line: 238, column: 51, text: 'vacant := true', field: 'vacant' },
  /* 200 */ { kind: 'assign', file, line: 239, column: 5, text: 'promisedFor := max(promisedFor, config.expire + config.acquireAfter)', field: 'promisedFor' },
  /* 201 */ { kind: 'if', file, line: 240, column: 8, text: 'isBlank()' },
  /* 202 */ { kind: 'if', file, line: 241, column: 8, text: 'granted or isBlank() and config.reports' },
  /* 203 */ { kind: 'assign', file, line: 241, column: 50, text: 'active := true', field: 'active' },
  /* 204 */ { kind: 'assign', file, line: 242, column: 5, text: 'unverified := waitsForStop() and active and config.assisted', field: 'unverified' },
  /* 205 */ { kind: 'if', file, line: 243, column: 8, text: 'withholdsVoteWhileActive() and active' },
  /* 206 */ { kind: 'if', file, line: 244, column: 8, text: 'granted and not revokesOldGrant()' },
  /* 207 */ { kind: 'if', file, line: 244, column: 68, text: 'active' },
  /* 208 */ { kind: 'if', file, line: 246, column: 8, text: 'waitsAfterRevoke() and revoked' },
  /* 209 */ { kind: 'if', file, line: 247, column: 8, text: 'leader is Some(_) and leader != Some(self)' },
  /* 210 */ { kind: 'assign', file, line: 249, column: 7, text: 'become Follower', field: 'phase' },
  /* 211 */ { kind: 'if', file, line: 250, column: 10, text: 'guardsPromisedTerm()' },
  /* 212 */ { kind: 'assign', file, line: 250, column: 33, text: 'promisedTerm := max(term, lastOwned)', field: 'pledged' },
  /* 213 */ { kind: 'when', file: 'spec/ticket/floating.mu', line: 9, column: 10, text: 'config.floating and not resumed', reason: 'the member has its own state' },
  /* 214 */ { kind: 'assign', file: 'spec/ticket/floating.mu', line: 10, column: 5, text: 'resumed := true', field: 'resumed' },
  /* 215 */ { kind: 'assign', file: 'spec/ticket/floating.mu', line: 11, column: 5, text: 'revoked := wasRevoked', field: 'revoked' },
  /* 216 */ { kind: 'assign', file: 'spec/ticket/floating.mu', line: 12, column: 5, text: 'revoking := wasRevoking', field: 'revoking' },
  /* 217 */ { kind: 'assign', file: 'spec/ticket/floating.mu', line: 13, column: 5, text: 'vacant := inUse and not revoked', field: 'vacant' },
  /* 218 */ { kind: 'if', file: 'spec/ticket/floating.mu', line: 14, column: 8, text: 'inUse or revoked' },
  /* 219 */ { kind: 'assign', file: 'spec/ticket/floating.mu', line: 14, column: 27, text: 'lastOwned := last', field: 'lastOwned' },
  /* 220 */ { kind: 'if', file: 'spec/ticket/floating.mu', line: 15, column: 8, text: 'revoked' },
  /* 221 */ { kind: 'assign', file: 'spec/ticket/floating.mu', line: 16, column: 7, text: 'term := last', field: 'term' },
  /* 222 */ { kind: 'assign', file: 'spec/ticket/floating.mu', line: 17, column: 7, text: 'committed := last', field: 'committed' },
  /* 223 */ { kind: 'assign', file: 'spec/ticket/floating.mu', line: 20, column: 5, text: 'active := true', field: 'active' },
  /* 224 */ { kind: 'if', file: 'spec/ticket/floating.mu', line: 21, column: 8, text: 'principal' },
  /* 225 */ { kind: 'if', file: 'spec/ticket/floating.mu', line: 22, column: 8, text: 'principal and validFor > 0s and not revoked' },
  /* 226 */ { kind: 'assign', file: 'spec/ticket/floating.mu', line: 25, column: 7, text: 'granted := true', field: 'granted' },
  /* 227 */ { kind: 'assign', file: 'spec/ticket/floating.mu', line: 26, column: 7, text: 'vacant := true', field: 'vacant' },
  /* 228 */ { kind: 'if', file: 'spec/ticket/bidding.mu', line: 10, column: 8, text: 'newOffer != offer and phase == Follower and armed(expires)' },
  /* 229 */ { kind: 'assign', file: 'spec/ticket/bidding.mu', line: 14, column: 5, text: 'offer := newOffer', field: 'offer' },
  /* 230 */ { kind: 'assign', file: 'spec/ticket/bidding.mu', line: 15, column: 5, text: 'value := bid', field: 'value' },
  /* 231 */ { kind: 'assign', file: 'spec/ticket/bidding.mu', line: 16, column: 5, text: 'willing := isWilling', field: 'willing' },
  /* 232 */ { kind: 'assign', file: 'spec/ticket/bidding.mu', line: 17, column: 5, text: 'principal := actsForSite', field: 'principal' },
  /* 233 */ { kind: 'if', file: 'spec/ticket/bidding.mu', line: 18, column: 8, text: 'isSilent() and not wasSilent' },
  /* 234 */ { kind: 'if', file: 'spec/ticket/bidding.mu', line: 20, column: 15, text: 'wasSilent and not isSilent()' },
  /* 235 */ { kind: 'if', file: 'spec/ticket/bidding.mu', line: 23, column: 8, text: 'phase == Leader and not willing' },
  /* 236 */ { kind: 'when', file: 'spec/ticket/bidding.mu', line: 24, column: 10, text: 'newOffer is Some(_) and wouldTake(newOffer) and leader == None and not revoked', reason: 'this site has no reason to start an election' },
  /* 237 */ { kind: 'assign', file: 'spec/ticket/bidding.mu', line: 26, column: 5, text: 'vacant := true', field: 'vacant' },
  /* 238 */ { kind: 'if', file: 'spec/ticket/bidding.mu', line: 27, column: 8, text: 'phase == Init and not armed(retryTimeout)' },
  /* 239 */ { kind: 'if', file: 'spec/ticket/bidding.mu', line: 28, column: 8, text: 'phase == Follower and not armed(retryTimeout) and not consulting' },
  /* 240 */ { kind: 'if', file: 'spec/ticket/bidding.mu', line: 45, column: 8, text: 'leader == None and not armed(retryTimeout)' },
  /* 241 */ { kind: 'when', file: 'spec/ticket/handover.mu', line: 19, column: 10, text: 'retry < config.retries', reason: 'the lease will expire at the members that missed the release' },
  /* 242 */ { kind: 'assign', file: 'spec/ticket/handover.mu', line: 20, column: 5, text: 'retry := retry + 1', field: 'retry' },
  /* 243 */ { kind: 'when', file: 'spec/ticket/handover.mu', line: 31, column: 10, text: 'handsOverOnShutdown() and mayRelease()', reason: 'the ticket cannot be released to another site' },
  /* 244 */ { kind: 'when', file: 'spec/ticket/handover.mu', line: 36, column: 10, text: 'promisee() == None or isLatest(peer, incarnation)', reason: 'a successor of the sender may have the lease' },
  /* 245 */ { kind: 'when', file: 'spec/ticket/handover.mu', line: 37, column: 10, text: 'not isSilent()', reason: 'another partition may act for this site' },
  /* 246 */ { kind: 'when', file: 'spec/ticket/handover.mu', line: 40, column: 10, text: 'revoked or leader == Some(peer) or unowned', reason: 'the sender is not the owner' },
  /* 247 */ { kind: 'when', file: 'spec/ticket/handover.mu', line: 41, column: 10, text: 'revoked or not guardsPromisedTerm() or unowned or theirs >= max(term, promisedTerm)', reason: 'the ticket was granted again after that revoke' },
  /* 248 */ { kind: 'if', file: 'spec/ticket/handover.mu', line: 43, column: 8, text: 'not revoked' },
  /* 249 */ { kind: 'if', file: 'spec/ticket/handover.mu', line: 45, column: 10, text: 'waitsAfterRevoke() and not drained' },
  /* 250 */ { kind: 'if', file: 'spec/ticket/handover.mu', line: 46, column: 10, text: 'revoking' },
  /* 251 */ { kind: 'if', file: 'spec/ticket/handover.mu', line: 48, column: 8, text: 'ordersByLastOwned()' },
  /* 252 */ { kind: 'assign', file: 'spec/ticket/handover.mu', line: 50, column: 7, text: 'lastOwned := max(lastOwned, theirs)', field: 'lastOwned' },
  /* 253 */ { kind: 'assign', file: 'spec/ticket/handover.mu', line: 70, column: 5, text: 'grantWaits := false', field: 'grantWaits' },
  /* 254 */ { kind: 'where', file: 'spec/ticket/handover.mu', line: 72, column: 15, text: 'isSilent()' },
  /* 255 */ { kind: 'where', file: 'spec/ticket/handover.mu', line: 73, column: 18, text: 'not vacant and not revoking and not granted' },
  /* 256 */ { kind: 'where', file: 'spec/ticket/handover.mu', line: 74, column: 18, text: 'not isSite()' },
  /* 257 */ { kind: 'where', file: 'spec/ticket/handover.mu', line: 75, column: 25, text: 'owner != self' },
  /* 258 */ { kind: 'if', file: 'spec/ticket/handover.mu', line: 78, column: 12, text: 'revoking' },
  /* 259 */ { kind: 'where', file: 'spec/ticket/handover.mu', line: 92, column: 25, text: 'owner != self' },
  /* 260 */ { kind: 'if', file: 'spec/ticket/handover.mu', line: 93, column: 15, text: 'mayRelease()' },
  /* 261 */ { kind: 'when', file: 'spec/ticket/handover.mu', line: 111, column: 10, text: 'isSite() and not isSilent()', reason: 'this member cannot own the ticket' },
  /* 262 */ { kind: 'if', file: 'spec/ticket/handover.mu', line: 113, column: 8, text: 'ours and command == ToRevoke' },
  /* 263 */ { kind: 'if', file: 'spec/ticket/handover.mu', line: 113, column: 58, text: 'ours and mayRelease()' },
  /* 264 */ { kind: 'assign', file: 'spec/ticket/handover.mu', line: 125, column: 5, text: 'leaving := true', field: 'leaving' },
  /* 265 */ { kind: 'if', file: 'spec/ticket/handover.mu', line: 126, column: 8, text: 'handsOverOnShutdown() and not config.floating and leader == Some(self)' },
  /* 266 */ { kind: 'when', file: 'spec/ticket/site-grant.mu', line: 29, column: 10, text: 'not granted or revoking or leaving or releasing', reason: 'the ticket is granted again' },
  /* 267 */ { kind: 'assign', file: 'spec/ticket/site-grant.mu', line: 31, column: 21, text: 'active := false', field: 'active' },
  /* 268 */ { kind: 'if', file: 'spec/ticket/site-grant.mu', line: 36, column: 8, text: 'status in { AllStopped, LeftRunning }' },
  /* 269 */ { kind: 'assign', file: 'spec/ticket/site-grant.mu', line: 36, column: 48, text: 'unverified := false', field: 'unverified' },
  /* 270 */ { kind: 'assign', file: 'spec/ticket/site-grant.mu', line: 41, column: 5, text: 'active := false', field: 'active' },
  /* 271 */ { kind: 'if', file: 'spec/ticket/site-grant.mu', line: 46, column: 8, text: 'phase != Leader' },
  /* 272 */ { kind: 'if', file: 'spec/ticket/site-grant.mu', line: 51, column: 8, text: 'phase == Init and leader == None and not revoked' },
  /* 273 */ { kind: 'assign', file: 'spec/ticket/site-grant.mu', line: 52, column: 7, text: 'leader := Some(self)', field: 'leader' },
  /* 274 */ { kind: 'assign', file: 'spec/ticket/site-grant.mu', line: 53, column: 7, text: 'term := max(term, theirs)', field: 'term' },
  /* 275 */ { kind: 'assign', file: 'spec/ticket/site-grant.mu', line: 54, column: 7, text: 'committed := term', field: 'committed' },
  /* 276 */ { kind: 'assign', file: 'spec/ticket/site-grant.mu', line: 55, column: 7, text: 'lastOwned := max(lastOwned, theirs)', field: 'lastOwned' },
  /* 277 */ { kind: 'when', file: 'spec/ticket/site-grant.mu', line: 58, column: 10, text: 'phase != Leader', reason: 'the next renewal replaces the grant' },
  /* 278 */ { kind: 'assign', file: 'spec/ticket/site-grant.mu', line: 59, column: 5, text: 'active := true', field: 'active' },
  /* 279 */ { kind: 'if', file: 'spec/ticket/site-grant.mu', line: 60, column: 8, text: 'revokesOldGrant() or leader is Some(_) and leader != Some(self) or revoked' },
  /* 280 */ { kind: 'assign', file: 'spec/ticket/site-grant.mu', line: 63, column: 7, text: 'granted := true', field: 'granted' },
  /* 281 */ { kind: 'assign', file: 'spec/ticket/site-grant.mu', line: 70, column: 5, text: 'active := true', field: 'active' },
  /* 282 */ { kind: 'if', file: 'spec/ticket/site-grant.mu', line: 71, column: 8, text: 'keepsHandGrant() and leader ?? self == self and not (revoked or revoking or leaving or isSilent())' },
  /* 283 */ { kind: 'assign', file: 'spec/ticket/site-grant.mu', line: 72, column: 7, text: 'granted := true', field: 'granted' },
  /* 284 */ { kind: 'assign', file: 'spec/ticket/site-grant.mu', line: 73, column: 7, text: 'vacant := true', field: 'vacant' },
  /* 285 */ { kind: 'if', file: 'spec/ticket/site-grant.mu', line: 76, column: 10, text: 'phase == Init or phase == Follower' },
  /* 286 */ { kind: 'when', file: 'spec/ticket/status-exchange.mu', line: 7, column: 10, text: 'not isSilent()', reason: 'another partition may act for this site' },
  /* 287 */ { kind: 'if', file: 'spec/ticket/status-exchange.mu', line: 17, column: 8, text: 'pollsOffers() and config.assisted and phase == Leader and asked != Some(OfHeartbeat) and peer in sites()' },
  /* 288 */ { kind: 'when', file: 'spec/ticket/status-exchange.mu', line: 31, column: 10, text: 'not isSilent()', reason: 'another partition may act for this site' },
  /* 289 */ { kind: 'if', file: 'spec/ticket/status-exchange.mu', line: 33, column: 8, text: 'learnsMissedGrants() and isSite() and isIdle() and theirOwned ?? -1 > lastOwned' },
  /* 290 */ { kind: 'if', file: 'spec/ticket/status-exchange.mu', line: 39, column: 8, text: 'tracksVacancy() and (isVacant or owner == Some(self)) and phase == Init and committed < 0 and isSite()' },
  /* 291 */ { kind: 'assign', file: 'spec/ticket/status-exchange.mu', line: 40, column: 7, text: 'vacant := true', field: 'vacant' },
  /* 292 */ { kind: 'when', file: 'spec/ticket/status-exchange.mu', line: 44, column: 10, text: 'validFor > 0s and not isOver(theirs)', reason: 'the peer knows of no current owner' },
  /* 293 */ { kind: 'when', file: 'spec/ticket/status-exchange.mu', line: 45, column: 10, text: 'not armed(expires)', reason: 'this member already knows of a lease' },
  /* 294 */ { kind: 'where', file: 'spec/ticket/status-exchange.mu', line: 48, column: 23, text: 'one == self' },
  /* 295 */ { kind: 'if', file: 'spec/ticket/status-exchange.mu', line: 51, column: 12, text: 'electorate is Some(_)' },
  /* 296 */ { kind: 'when', file: 'spec/ticket/status-exchange.mu', line: 67, column: 10, text: 'isIdle() and not isSilent()', reason: 'the ticket is known to be in use, or this member does not act for its site' },
  /* 297 */ { kind: 'if', file: 'spec/ticket/lease.mu', line: 35, column: 8, text: 'promiseCoversStop() or config.acquireAfter == 0s' },
  /* 298 */ { kind: 'if', file: 'spec/ticket/lease.mu', line: 79, column: 8, text: 'config.assisted' },
  /* 299 */ { kind: 'assign', file: 'spec/ticket/lease.mu', line: 86, column: 5, text: 'stepped := true', field: 'stepped' },
  /* 300 */ { kind: 'if', file: 'spec/ticket/lease.mu', line: 100, column: 8, text: 'phase == Leader and request == OfHeartbeat and theirs == term and theirRound == round' },
  /* 301 */ { kind: 'when', file: 'spec/ticket/lease.mu', line: 103, column: 10, text: 'asked == Some(request) and (theirs == term or ordersByLastOwned() and request == OfRevoke and theirs >= lastOwned)', reason: 'no such acknowledgement is awaited' },
  /* 302 */ { kind: 'when', file: 'spec/ticket/lease.mu', line: 106, column: 10, text: 'request != OfHeartbeat or owner == Some(self) and theirRound == round', reason: 'the acknowledgement is for another heartbeat' },
  /* 303 */ { kind: 'when', file: 'spec/ticket/lease.mu', line: 108, column: 10, text: 'request != OfHeartbeat or mayOwn(self)', reason: 'this site is being retired' },
  /* 304 */ { kind: 'when', file: 'spec/ticket/lease.mu', line: 109, column: 10, text: 'request != OfHeartbeat or not timesLeaseFromHeartbeat() or left(pendingLease) > 0s and left(expires) > 0s', reason: 'the lease is over' },
  /* 305 */ { kind: 'assign', file: 'spec/ticket/lease.mu', line: 111, column: 5, text: 'acked := acked + { peer }', field: 'acked' },
  /* 306 */ { kind: 'if', file: 'spec/ticket/lease.mu', line: 112, column: 8, text: 'blank and discountsBlankMembers() and not confirmed' },
  /* 307 */ { kind: 'assign', file: 'spec/ticket/lease.mu', line: 112, column: 62, text: 'blanks := blanks + { peer }', field: 'blanks' },
  /* 308 */ { kind: 'assign', file: 'spec/ticket/lease.mu', line: 113, column: 5, text: 'unanswered := unanswered - { peer }', field: 'unanswered' },
  /* 309 */ { kind: 'if', file: 'spec/ticket/lease.mu', line: 114, column: 8, text: 'sites() subset acked' },
  /* 310 */ { kind: 'if', file: 'spec/ticket/lease.mu', line: 115, column: 8, text: 'request == OfHeartbeat and isMajority(acked)' },
  /* 311 */ { kind: 'assign', file: 'spec/ticket/lease.mu', line: 116, column: 7, text: 'unanswered := if isSoleOwner() and not armed(commit) then {} else sites() - acked', field: 'unanswered' },
  /* 312 */ { kind: 'if', file: 'spec/ticket/lease.mu', line: 117, column: 10, text: 'not isSoleOwner()' },
  /* 313 */ { kind: 'if', file: 'spec/ticket/lease.mu', line: 118, column: 12, text: 'armed(commit)' },
  /* 314 */ { kind: 'if', file: 'spec/ticket/lease.mu', line: 119, column: 17, text: 'wereBoundTogether()' },
  /* 315 */ { kind: 'assign', file: 'spec/ticket/lease.mu', line: 122, column: 9, text: 'ackedBefore := ackedBefore + acked', field: 'ackedBefore' },
  /* 316 */ { kind: 'if', file: 'spec/ticket/lease.mu', line: 125, column: 15, text: 'request == OfUpdate and not granted' },
  /* 317 */ { kind: 'if', file: 'spec/ticket/lease.mu', line: 127, column: 15, text: 'request == OfRevoke and isMajority(acked)' },
  /* 318 */ { kind: 'if', file: 'spec/ticket/lease.mu', line: 130, column: 8, text: 'members() subset acked' },
  /* 319 */ { kind: 'assign', file: 'spec/ticket/lease.mu', line: 131, column: 7, text: 'asked := None', field: 'asked' },
  /* 320 */ { kind: 'when', file: 'spec/ticket/lease.mu', line: 202, column: 10, text: 'not isSilent()', reason: 'another partition may act for this site' },
  /* 321 */ { kind: 'when', file: 'spec/ticket/lease.mu', line: 203, column: 10, text: 'mayOwn(peer) and countsSameVotes(peer, incarnation)', reason: 'the sender may count another majority' },
  /* 322 */ { kind: 'if', file: 'spec/ticket/lease.mu', line: 205, column: 8, text: 'isOver(theirs)' },
  /* 323 */ { kind: 'if', file: 'spec/ticket/lease.mu', line: 206, column: 10, text: 'catchesUpOnTerm()' },
  /* 324 */ { kind: 'if', file: 'spec/ticket/lease.mu', line: 207, column: 15, text: 'phase == Leader or honoursRunningLease() and other and armed(expires)' },
  /* 325 */ { kind: 'if', file: 'spec/ticket/lease.mu', line: 210, column: 10, text: 'phase == Leader and yieldsToMajority() and theirs > term and asked != Some(OfHeartbeat)' },
  /* 326 */ { kind: 'if', file: 'spec/ticket/lease.mu', line: 213, column: 15, text: 'other and theirs < term' },
  /* 327 */ { kind: 'when', file: 'spec/ticket/lease.mu', line: 232, column: 10, text: 'not isSilent()', reason: 'another partition may act for this site' },
  /* 328 */ { kind: 'when', file: 'spec/ticket/lease.mu', line: 233, column: 10, text: 'not isOver(theirs)', reason: 'the term of the update is over' },
  /* 329 */ { kind: 'if', file: 'spec/ticket/lease.mu', line: 234, column: 8, text: 'leader is Some(_) and leader != Some(peer)' },
  /* 330 */ { kind: 'when', file: 'spec/ticket/election.mu', line: 39, column: 10, text: 'consulting', reason: 'it is decided' },
  /* 331 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 40, column: 5, text: 'consulting := false', field: 'consulting' },
  /* 332 */ { kind: 'where', file: 'spec/ticket/election.mu', line: 43, column: 21, text: 'isStopping() and (available or not unverified)' },
  /* 333 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 45, column: 12, text: 'reason == Admin' },
  /* 334 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 47, column: 11, text: 'forced := false', field: 'forced' },
  /* 335 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 49, column: 11, text: 'reason := TicketLost', field: 'reason' },
  /* 336 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 51, column: 12, text: 'disownsWhenIneligible() and phase == Init and leader == Some(self)' },
  /* 337 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 51, column: 81, text: 'leader := None', field: 'leader' },
  /* 338 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 52, column: 12, text: 'vacant or phase == Follower and not revoked' },
  /* 339 */ { kind: 'when', file: 'spec/ticket/election.mu', line: 80, column: 10, text: 'not isSilent()', reason: 'another partition may act for this site' },
  /* 340 */ { kind: 'when', file: 'spec/ticket/election.mu', line: 81, column: 10, text: 'mayOwn(peer)', reason: 'the sender is not a site of the registry' },
  /* 341 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 85, column: 8, text: 'revoked and theirOwned ?? -1 > lastOwned' },
  /* 342 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 90, column: 8, text: 'revoked and outdated' },
  /* 343 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 97, column: 15, text: 'owned and not givenAway' },
  /* 344 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 99, column: 15, text: 'theirs < knownTerm() or guardsPromisedTerm() and armed(expires) and theirs <= promisedTerm' },
  /* 345 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 101, column: 15, text: 'not armed(hold)' },
  /* 346 */ { kind: 'when', file: 'spec/ticket/election.mu', line: 149, column: 10, text: 'choice is Some(_) and theirs == term', reason: 'the vote is not for this election' },
  /* 347 */ { kind: 'when', file: 'spec/ticket/election.mu', line: 150, column: 10, text: 'countsVote(peer, incarnation)', reason: 'the voter may have another file' },
  /* 348 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 151, column: 5, text: 'votes := { peer: choice ?? peer } + votes', field: 'votes' },
  /* 349 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 154, column: 8, text: 'open and outbids(rival, offer, precedes(peer, self)) and deferred <= config.retries' },
  /* 350 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 155, column: 7, text: 'deferred := deferred + 1', field: 'deferred' },
  /* 351 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 156, column: 7, text: 'votedFor := None', field: 'votedFor' },
  /* 352 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 157, column: 7, text: 'committed := term', field: 'committed' },
  /* 353 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 158, column: 7, text: 'become Follower', field: 'phase' },
  /* 354 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 160, column: 15, text: 'awaited() subset keys(votes) and 2 * mine() > size(members())' },
  /* 355 */ { kind: 'when', file: 'spec/ticket/election.mu', line: 171, column: 10, text: 'isLatest(peer, incarnation)', reason: 'a successor of the sender may have the lease' },
  /* 356 */ { kind: 'when', file: 'spec/ticket/election.mu', line: 172, column: 10, text: 'choice == None and leader == Some(peer) and theirs == term and theirs >= promisedTerm', reason: 'the election is over' },
  /* 357 */ { kind: 'where', file: 'spec/ticket/election.mu', line: 184, column: 15, text: 'ignoresStaleRejections() and result == TermOutdated and theirs < term' },
  /* 358 */ { kind: 'where', file: 'spec/ticket/election.mu', line: 187, column: 18, text: 'ignoresStaleRejections() and result == YouOutdated and theirs < lastOwned' },
  /* 359 */ { kind: 'where', file: 'spec/ticket/election.mu', line: 190, column: 23, text: 'one == self' },
  /* 360 */ { kind: 'when', file: 'spec/ticket/election.mu', line: 191, column: 14, text: 'catchesUpOnTerm() and result == TermOutdated and theirs >= term', reason: 'the peer names this site as the owner' },
  /* 361 */ { kind: 'where', file: 'spec/ticket/election.mu', line: 196, column: 23, text: 'ignoresStaleRejections() and reason == StepDown and former == Some(one)' },
  /* 362 */ { kind: 'where', file: 'spec/ticket/election.mu', line: 199, column: 21, text: 'revoked and isOver(theirs) and result == TermStillValid' },
  /* 363 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 202, column: 18, text: 'result == YouOutdated' },
  /* 364 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 203, column: 9, text: 'become Init', field: 'phase' },
  /* 365 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 205, column: 9, text: 'revoked := true', field: 'revoked' },
  /* 366 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 207, column: 9, text: 'lastOwned := max(lastOwned, theirs)', field: 'lastOwned' },
  /* 367 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 209, column: 12, text: 'granted' },
  /* 368 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 213, column: 9, text: 'become Follower', field: 'phase' },
  /* 369 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 214, column: 9, text: 'votedFor := None', field: 'votedFor' },
  /* 370 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 224, column: 8, text: 'yieldsToMajority() and confirmed and owner ?? self != self and validFor > 0s' },
  /* 371 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 225, column: 10, text: 'theirs > term' },
  /* 372 */ { kind: 'when', file: 'spec/ticket/election.mu', line: 228, column: 10, text: 'catchesUpOnTerm() and confirmed and result == TermOutdated and theirs >= term', reason: 'the rejection answers an earlier request' },
  /* 373 */ { kind: 'when', file: 'spec/ticket/election.mu', line: 230, column: 10, text: 'left(expires) > 0s', reason: 'the lease is over' },
  /* 374 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 232, column: 5, text: 'lastOwned := term', field: 'lastOwned' },
  /* 375 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 258, column: 8, text: 'not isSite()' },
  /* 376 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 260, column: 15, text: 'isSilent()' },
  /* 377 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 262, column: 15, text: 'isContradicted() and not granted and leader ?? self == self' },
  /* 378 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 264, column: 15, text: 'immediate and isGrantPending()' },
  /* 379 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 267, column: 10, text: 'confirmed' },
  /* 380 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 268, column: 15, text: 'leader is Some(_) or revoking' },
  /* 381 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 270, column: 15, text: 'not mayOwn(self)' },
  /* 382 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 274, column: 10, text: 'immediate' },
  /* 383 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 277, column: 9, text: 'forced := false', field: 'forced' },
  /* 384 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 280, column: 10, text: 'phase != Candidate' },
  /* 385 */ { kind: 'if', file, line: 318, column: 8, text: '2 * mine() > size(members())' },
  /* 386 */ { kind: 'if', file, line: 322, column: 10, text: '2 * mine() == size(votes) or skipsContestedTerms() and mine() < size(votes)' },
  /* 387 */ { kind: 'assign', file, line: 323, column: 9, text: 'committed := term', field: 'committed' },
  /* 388 */ { kind: 'assign', file, line: 325, column: 7, text: 'become Follower', field: 'phase' },
  /* 389 */ { kind: 'assign', file, line: 326, column: 7, text: 'votedFor := None', field: 'votedFor' },
  /* 390 */ { kind: 'if', file, line: 356, column: 8, text: 'leader == Some(self)' },
  /* 391 */ { kind: 'if', file, line: 358, column: 15, text: 'asked == None and (vacant or revoking)' },
  /* 392 */ { kind: 'if', file, line: 361, column: 15, text: 'config.floating and committed < 0' },
]

const rules: Rules<TicketConfig, TicketState> = {
  state: [
    { name: 'leader', shape: { kind: 'option', of: { kind: 'node' } }, durable: true },
    { name: 'term', shape: { kind: 'int' }, durable: true },
    { name: 'revoked', shape: { kind: 'bool' }, durable: true },
    { name: 'lastOwned', shape: { kind: 'int' }, durable: true },
    { name: 'granted', shape: { kind: 'bool' }, durable: true },
    { name: 'active', shape: { kind: 'bool' }, durable: true },
    { name: 'revoking', shape: { kind: 'bool' }, durable: true },
    { name: 'vacant', shape: { kind: 'bool' }, durable: true },
    { name: 'complete', shape: { kind: 'bool' }, durable: true },
    { name: 'promisedFor', shape: { kind: 'duration' }, durable: true },
    { name: 'committed', shape: { kind: 'int' }, durable: false },
    { name: 'votedFor', shape: { kind: 'option', of: { kind: 'node' } }, durable: false },
    { name: 'reason', shape: ReasonShape, durable: false },
    { name: 'asked', shape: { kind: 'option', of: RequestShape }, durable: false },
    { name: 'acked', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'retry', shape: { kind: 'int' }, durable: false },
    { name: 'round', shape: { kind: 'int' }, durable: false },
    { name: 'blanks', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'forced', shape: { kind: 'bool' }, durable: false },
    { name: 'unverified', shape: { kind: 'bool' }, durable: false },
    { name: 'leaving', shape: { kind: 'bool' }, durable: false },
    { name: 'retired', shape: { kind: 'bool' }, durable: false },
    { name: 'releasing', shape: { kind: 'bool' }, durable: false },
    { name: 'offer', shape: { kind: 'option', of: OfferShape }, durable: false },
    { name: 'value', shape: { kind: 'int' }, durable: false },
    { name: 'willing', shape: { kind: 'bool' }, durable: false },
    { name: 'principal', shape: { kind: 'bool' }, durable: false },
    { name: 'resumed', shape: { kind: 'bool' }, durable: false },
    { name: 'consulting', shape: { kind: 'bool' }, durable: false },
    { name: 'former', shape: { kind: 'option', of: { kind: 'node' } }, durable: false },
    { name: 'deferred', shape: { kind: 'int' }, durable: false },
    { name: 'spent', source: 'votedTerm', shape: { kind: 'int' }, durable: false },
    { name: 'spentOn', source: 'votedCandidate', shape: { kind: 'option', of: { kind: 'node' } }, durable: false },
    { name: 'released', shape: { kind: 'option', of: { kind: 'int' } }, durable: false },
    { name: 'pledged', source: 'promisedTerm', shape: { kind: 'int' }, durable: false },
    {
      name: 'votes',
      shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'node' } },
      durable: false,
      phases: ['Candidate'],
    },
    { name: 'confirmed', shape: { kind: 'bool' }, durable: false, phases: ['Leader'] },
    { name: 'ackedBefore', shape: { kind: 'set', of: { kind: 'node' } }, durable: false, phases: ['Leader'] },
    {
      name: 'takers',
      shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'int' } },
      durable: false,
      phases: ['Leader'],
    },
    {
      name: 'claims',
      shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'int' } },
      durable: false,
      phases: ['Leader'],
    },
    { name: 'unanswered', shape: { kind: 'set', of: { kind: 'node' } }, durable: false, phases: ['Leader'] },
    { name: 'deserters', shape: { kind: 'set', of: { kind: 'node' } }, durable: false, phases: ['Leader'] },
    { name: 'stepped', shape: { kind: 'bool' }, durable: false, phases: ['Leader'] },
    { name: 'electorate', shape: { kind: 'option', of: ElectorateShape }, durable: false },
    { name: 'grantWaits', shape: { kind: 'bool' }, durable: false },
    { name: 'leaseVersion', shape: { kind: 'int' }, durable: false, phases: ['Leader'] },
  ],
  fresh,
  react,
  draft: (before, write) => produce<TicketState, Open<TicketState>>(before, write),
}

export const Ticket: Machine<TicketConfig, TicketState, {
  hears: ElectorateChanged
    | CheckLease
    | Resume
    | CandidacyChanged
    | SiteUnavailable
    | RevokeTicket
    | ReleaseTicket
    | ShutDown
    | SiteReported
    | GrantFound
    | HandGrantFound
    | ClockStepped
    | EligibilityChecked
    | GrantTicket,
  emits: LeaseChecked
    | Delegate
    | Answered
    | DrainTicket
    | HandedOver
    | RevokeCompleted
    | MayExit
    | WriteTicket
    | CheckEligibility
    | Elected
    | Declined
    | Renewing
    | MembersUnsettled,
  messages: Revoke
    | Forward
    | AskStatus
    | MyIndex
    | Ack
    | Heartbeat
    | Update
    | RequestVote
    | VoteFor
    | Rejected
    | Forwarded,
}> = {
  kind: 'machine',
  name: 'Ticket',
  module: 'ticket/ticket',
  hash: $hashes['ticket/ticket.Ticket'],
  config: settings.fields,
  phases: ['Init', 'Follower', 'Candidate', 'Leader'],
  state: rules.state,
  timers: [
    { kind: 'record', name: 'expires', tag: true, fields: [] },
    { kind: 'record', name: 'lost', tag: true, fields: [] },
    { kind: 'record', name: 'again', source: 'retryTimeout', tag: true, fields: [] },
    { kind: 'record', name: 'delay', tag: true, fields: [] },
    { kind: 'record', name: 'renew', tag: true, fields: [] },
    { kind: 'record', name: 'commit', tag: true, fields: [] },
    { kind: 'record', name: 'stopping', tag: true, fields: [] },
    { kind: 'record', name: 'pledge', source: 'pendingLease', tag: true, fields: [] },
    { kind: 'record', name: 'hold', tag: true, fields: [] },
    { kind: 'record', name: 'grace', tag: true, fields: [] },
    { kind: 'record', name: 'amnesia', source: 'restartWait', tag: true, fields: [] },
    { kind: 'record', name: 'inherited', tag: true, fields: [] },
    { kind: 'record', name: 'abstain', tag: true, fields: [] },
    { kind: 'record', name: 'announce', tag: true, fields: [] },
    { kind: 'record', name: 'damping', tag: true, fields: [] },
    { kind: 'record', name: 'inquiry', tag: true, fields: [] },
  ],
  receives: [
    RevokeShape,
    ForwardShape,
    AskStatusShape,
    MyIndexShape,
    AckShape,
    HeartbeatShape,
    UpdateShape,
    RequestVoteShape,
    VoteForShape,
    RejectedShape,
  ],
  hears: [
    ElectorateChangedShape,
    CheckLeaseShape,
    ResumeShape,
    CandidacyChangedShape,
    SiteUnavailableShape,
    RevokeTicketShape,
    ReleaseTicketShape,
    ShutDownShape,
    SiteReportedShape,
    GrantFoundShape,
    HandGrantFoundShape,
    ClockSteppedShape,
    EligibilityCheckedShape,
    GrantTicketShape,
  ],
  sends: [
    AskStatusShape,
    VoteForShape,
    AckShape,
    RequestVoteShape,
    RejectedShape,
    HeartbeatShape,
    UpdateShape,
    RevokeShape,
    ForwardedShape,
    MyIndexShape,
  ],
  emits: [
    LeaseCheckedShape,
    DelegateShape,
    AnsweredShape,
    DrainTicketShape,
    HandedOverShape,
    RevokeCompletedShape,
    MayExitShape,
    WriteTicketShape,
    CheckEligibilityShape,
    ElectedShape,
    DeclinedShape,
    RenewingShape,
    MembersUnsettledShape,
  ],
  sites: sitesOfTicket,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch, left) => takeStep(rules, context, state, input, watch, left),
  quick: quickStep(rules, copy, settle),
}
