// Written by `npm run gen` from spec/ticket/ticket.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../src/core/machine.ts'
import {
  among,
  dropKeys,
  emptyMap,
  emptySet,
  get,
  has,
  keepPairs,
  keysOf,
  merge,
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
import { type SortedMap, type SortedSet, maker, mapOf, same, setOf } from '../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../src/core/work.ts'
import { type Offer, OfferShape, outbids, reclaims, wouldTake } from '../ticket/bids.ts'
import {
  type Ack,
  AckShape,
  type Answered,
  AnsweredShape,
  type AskStatus,
  AskStatusShape,
  type Command,
  type Consult,
  ConsultShape,
  type Consulted,
  ConsultedShape,
  type Declined,
  DeclinedShape,
  type Delegate,
  DelegateShape,
  type DrainTicket,
  DrainTicketShape,
  type Elected,
  ElectedShape,
  type Forward,
  ForwardShape,
  type Forwarded,
  ForwardedShape,
  type GrantFound,
  GrantFoundShape,
  type GrantTicket,
  GrantTicketShape,
  type HandedOver,
  HandedOverShape,
  type Heartbeat,
  HeartbeatShape,
  type Keeping,
  KeepingShape,
  type MayExit,
  MayExitShape,
  type MyIndex,
  MyIndexShape,
  type Obstacle,
  type Progress,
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
  type Standing,
  StandingShape,
  type Update,
  UpdateShape,
  type VoteFor,
  VoteForShape,
  type WriteTicket,
  WriteTicketShape,
} from '../ticket/messages.ts'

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
 * - `ticket/floating`: a member that runs as a resource of its site's cluster.
 */

const file = 'spec/ticket/ticket.mu'
const { delay, div, int, mod, unmatched, valueAt } = partialOps(file)

const expires$ = maker<Named>('kind')
const lost$ = maker<Named>('kind')
const again$ = maker<Named>('kind')
const delay$ = maker<Named>('kind')
const renew$ = maker<Named>('kind')
const commit$ = maker<Named>('kind')
const stopping$ = maker<Named>('kind')
const pledge$ = maker<Named>('kind')
const hold$ = maker<Named>('kind')
const grace$ = maker<Named>('kind')
const amnesia$ = maker<Named>('kind')
const inherited$ = maker<Named>('kind')
const abstain$ = maker<Named>('kind')
const announce$ = maker<Named>('kind')
const damping$ = maker<Named>('kind')
const inquiry$ = maker<Named>('kind')
const AskStatus$ = maker<AskStatus>('kind')
const NoQuorum$ = maker<Obstacle>('kind')
const Declined$ = maker<Declined>('kind', 'obstacle')
const Idle$ = maker<Result>('kind')
const Answered$ = maker<Answered>('kind', 'result')
const Delegate$ = maker<Delegate>('kind', 'command', 'owners', 'term')
const Revoking$ = maker<Result>('kind')
const NoTaker$ = maker<Obstacle>('kind')
const Forwarded$ = maker<Forwarded>('kind', 'command', 'progress')
const MyIndex$ = maker<MyIndex>('kind', 'leader', 'term', 'validFor', 'vacant', 'lastOwned')
const Renewing$ = maker<Renewing>('kind')
const Pending$ = maker<Result>('kind')
const Success$ = maker<Result>('kind')
const Rejected$ = maker<Rejected>('kind', 'result', 'leader', 'term', 'validFor')
const NoSite$ = maker<Result>('kind')
const Overgrant$ = maker<Result>('kind')
const More$ = maker<Result>('kind')
const VoteFor$ = maker<VoteFor>('kind', 'leader', 'term', 'offer')
const Redirect$ = maker<Result>('kind', 'owner')
const DrainTicket$ = maker<DrainTicket>('kind', 'term', 'validFor')
const HandedOver$ = maker<HandedOver>('kind')
const RevokeCompleted$ = maker<RevokeCompleted>('kind')
const MayExit$ = maker<MayExit>('kind')
const WriteTicket$ = maker<WriteTicket>('kind', 'granted', 'owner', 'term', 'validFor', 'awaited')
const Ack$ = maker<Ack>('kind', 'request', 'leader', 'term', 'round', 'blank', 'offer')
const Consult$ = maker<Consult>('kind', 'byOperator')
const RequestVote$ = maker<RequestVote>('kind', 'term', 'reason', 'lastOwned')
const Elected$ = maker<Elected>('kind', 'term', 'voters')
const Heartbeat$ = maker<Heartbeat>('kind', 'term', 'validFor', 'round')
const Update$ = maker<Update>('kind', 'term', 'validFor')
const Revoke$ = maker<Revoke>('kind', 'term', 'drained')

const SiteStatus$AllStopped$LeftRunning = setOf<SiteStatus>(['AllStopped', 'LeftRunning'])

/**
 * Whether an authenticated datagram is recent enough. All values are in seconds. boothd also accepts an old datagram that is newer
 * than the last one it saw, so it accepts a replayed one after a restart. (spec/ticket/ticket.mu:50)
 */
export function recent(sent: number, now: number, maxtimeskew: number): boolean {
  return Math.max(int(sent - now, '50:62'), int(now - sent, '50:74')) <= maxtimeskew
}

/** The renewal interval: the configured one, or else half of the lease. (spec/ticket/ticket.mu:53) */
export function renewalOf(configured: number, expire: number): number {
  return configured > 0 ? configured : div(expire, 2, '53:106')
}

/** boothd starts only if all retries to reach a member end before the next renewal. (spec/ticket/ticket.mu:56) */
export function triesFit(timeout: number, retries: number, renewal: number): boolean {
  return int(timeout * int(retries + 1, '56:84'), '56:73') < renewal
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
  readonly keeps: Keeping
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
  /**
   * For `Registry`: a site that knows of no owner keeps asking whether it has missed a grant. Daemons set this; safety models do
   * not.
   */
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
  readonly spent: number
  readonly spentOn: NodeId | null
  /** The term whose release is still being announced. */
  readonly released: number | null
  /**
   * The latest term for which the current lease was promised: a late message about an earlier one must not end it.
   */
  readonly pledged: number
  readonly votes: SortedMap<NodeId, NodeId>
  /** A majority acknowledged a heartbeat. */
  readonly confirmed: boolean
  /** The sites that would take the ticket, each with the round of its latest offer. */
  readonly takers: SortedMap<NodeId, number>
  /** The sites that ask for a fail-back, each with the round in which it began to ask. */
  readonly claims: SortedMap<NodeId, number>
  /**
   * For operators: the sites that have not answered, and that the grant waits for because one of them may still own the ticket.
   */
  readonly unanswered: SortedSet<NodeId>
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
const again: Named = again$({ kind: 'again' })

/** A random delay before an election, so that the sites do not all ask for votes at once. */
const delayTimer: Named = delay$({ kind: 'delay' })

const renew: Named = renew$({ kind: 'renew' })

/** Delays a grant while a site that does not answer may still own the ticket. */
const commit: Named = commit$({ kind: 'commit' })

/** Delays a grant while the site at which the ticket was revoked may still be stopping its resources. */
const stopping: Named = stopping$({ kind: 'stopping' })

/** The lease that the owner obtains if a majority acknowledges the current heartbeat. */
const pledge: Named = pledge$({ kind: 'pledge' })

/**
 * A former owner was part of its own majority, so it supports no other site until this timer fires or its resources have stopped.
 */
const hold: Named = hold$({ kind: 'hold' })

/** When this timer fires, resources that cannot be observed count as stopped. */
const grace: Named = grace$({ kind: 'grace' })

/** When this timer fires, every lease that was promised before the start has ended. */
const amnesia: Named = amnesia$({ kind: 'amnesia' })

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
function fresh(): TicketState {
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
    takers: emptyMap<NodeId, number>(),
    claims: emptyMap<NodeId, number>(),
    unanswered: emptySet<NodeId>(),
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
    takers: state.takers,
    claims: state.claims,
    unanswered: state.unanswered,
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
  return settled
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string, phase: TicketPhase): Reaction<TicketWork> {
  return match<string, Reaction<TicketWork>>(name)
    .with('start', () => x => onStart(x))
    .with('amnesia', () => x => onAmnesia(x))
    .with('Resume', () => (x, { body }) => onResume(x, body as Resume))
    .with('Standing', () => (x, { body }) => onStanding(x, body as Standing))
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
    .with('Consulted', () => (x, { body }) => onConsulted(x, body as Consulted))
    .with('RequestVote', () => (x, { body, from }) => onRequestVote(x, body as RequestVote, from))
    .with('VoteFor', () => match<TicketPhase, Reaction<TicketWork>>(phase)
      .with('Candidate', () => (x, { body, from }) => onVoteForInCandidate(x, body as VoteFor, from))
      .with('Follower', () => (x, { body, from }) => onVoteForInFollower(x, body as VoteFor, from))
      .with('Init', 'Leader', () => ignoring('the election is over'))
      .exhaustive())
    .with('Rejected', () => match<TicketPhase, Reaction<TicketWork>>(phase)
      .with('Candidate', () => (x, { body, from }) => onRejectedInCandidate(x, body as Rejected, from))
      .with('Leader', () => (x, { body }) => onRejectedInLeader(x, body as Rejected))
      .with('Init', 'Follower', () => ignoring('this member has no request outstanding'))
      .exhaustive())
    .with('GrantTicket', () => (x, { body }) => onGrantTicket(x, body as GrantTicket))
    .with('again', () => match<TicketPhase, Reaction<TicketWork>>(phase)
      .with('Candidate', () => x => onAgainInCandidate(x))
      .with('Init', () => x => onAgainInInit(x))
      .with('Follower', () => x => onAgainInFollower(x))
      .with('Leader', () => x => onAgainInLeader(x))
      .exhaustive())
    .otherwise(() => ignoring('not handled here'))
}

/** spec/ticket/ticket.mu:223 */
function onStart(x: TicketWork): void {
  const { config, self, state } = x
  if (x.asked(157, config.volatile || config.floating)) {
    clearStoredState(x)
  }
  if (!x.asked(158, !config.floating)) return x.refuse(158) // a floating member waits for the state in its cluster
  if (x.asked(159, state.leader !== null || state.revoked || state.vacant && !isSite(x))) {
    state.committed = x.wrote(160, state.term)
  }
  if (x.asked(161, tracksVacancy(x) && state.leader === self)) {
    state.vacant = x.wrote(162, true)
  }
  if (x.asked(163, isBlank(x))) {
    x.arm(amnesia, delay(int(config.expire + config.acquireAfter, '194:36'), '228:20'))
  }
  if (x.asked(164, state.granted || isBlank(x) && config.reports)) {
    state.active = x.wrote(165, true)
  }
  state.unverified = x.wrote(166, waitsForStop(x) && state.active && config.assisted)
  if (x.asked(167, withholdsVoteWhileActive(x) && state.active)) {
    x.arm(hold, delay(int(config.expire + config.acquireAfter, '190:16'), '231:48'))
  }
  if (x.asked(168, state.granted && !revokesOldGrant(x))) {
    x.arm(inherited, config.expire)
  } else if (x.asked(169, state.active)) {
    writeGrant(x, false)
  }
  if (x.asked(170, waitsAfterRevoke(x) && state.revoked)) {
    x.arm(stopping, config.acquireAfter)
  }
  if (x.asked(171, state.leader !== null && state.leader !== self)) {
    x.become(172, 'Follower')
    if (x.asked(173, guardsPromisedTerm(x))) {
      state.pledged = x.wrote(174, state.term)
    }
    x.arm(
      expires,
      delay(promiseCoversStop(x) ? int(config.expire + config.acquireAfter, '239:51') : config.expire, '239:7'),
    )
  } else {
    x.arm(again, config.timeout)
    inquireLater(x)
  }
  x.send(AskStatus$({ kind: 'AskStatus' }), others(x))
}

/** spec/ticket/ticket.mu:259 */
function onAmnesia(x: TicketWork): void {
  const { state } = x
  state.complete = x.wrote(175, true)
}

/** spec/ticket/floating.mu:8 */
function onResume(
  x: TicketWork,
  { term: last2, revoked: wasRevoked, revoking: wasRevoking, validFor, inUse }: Resume,
): void {
  const { config, state } = x
  if (!x.asked(176, config.floating && !state.resumed)) return x.refuse(176) // the member has its own state
  state.resumed = x.wrote(177, true)
  state.revoked = x.wrote(178, wasRevoked)
  state.revoking = x.wrote(179, wasRevoking)
  state.vacant = x.wrote(180, inUse && !state.revoked)
  if (x.asked(181, inUse || state.revoked)) {
    state.lastOwned = x.wrote(182, last2)
  }
  if (x.asked(183, state.revoked)) {
    state.term = x.wrote(184, last2)
    state.committed = x.wrote(185, last2)
    x.arm(stopping, config.acquireAfter)
  }
  state.active = x.wrote(186, true)
  if (x.asked(187, state.principal)) {
    joinProtocol(x)
  }
  if (x.asked(188, state.principal && validFor > 0 && !state.revoked)) {
    markComplete(x)
    state.granted = x.wrote(189, true)
    state.vacant = x.wrote(190, true)
    x.arm(inherited, delay(Math.min(config.expire, validFor), 'spec/ticket/floating.mu:27:7'))
    elect(x, 'Reacquire')
  } else {
    writeGrant(x, false)
  }
}

/** spec/ticket/bidding.mu:8 */
function onStanding(
  x: TicketWork,
  { offer: newOffer, value: bid, willing: isWilling, principal: actsForSite }: Standing,
): void {
  const { config, self, state } = x
  const wasSilent = isSilent(x)
  if (x.asked(191, !same(newOffer, state.offer) && state.phase === 'Follower' && has(state.armed, expires))) {
    x.send(AskStatus$({ kind: 'AskStatus' }), state.leader ?? self)
  }
  state.offer = x.wrote(192, newOffer)
  state.value = x.wrote(193, bid)
  state.willing = x.wrote(194, isWilling)
  state.principal = x.wrote(195, actsForSite)
  if (x.asked(196, isSilent(x) && !wasSilent)) {
    leaveProtocol(x)
  } else if (x.asked(197, wasSilent && !isSilent(x))) {
    joinProtocol(x)
  }
  if (x.asked(198, state.phase === 'Leader' && !state.willing)) {
    release(x)
  }
  // this site has no reason to start an election
  if (!x.asked(
    199,
    newOffer !== null && wouldTake(newOffer) && state.leader === null && !state.revoked,
  )) return x.refuse(199)
  state.vacant = x.wrote(200, true)
  if (x.asked(201, state.phase === 'Init' && !has(state.armed, again))) {
    x.arm(again, config.timeout)
  }
  if (x.asked(202, state.phase === 'Follower' && !has(state.armed, again) && !state.consulting)) {
    x.arm(delayTimer, 0, delay(Math.min(1000, config.timeout), 'spec/ticket/bidding.mu:28:75', 0))
  }
}

/** spec/ticket/bidding.mu:44 */
function onAbstain(x: TicketWork): void {
  const { config, state } = x
  if (x.asked(203, state.leader === null && !has(state.armed, again))) {
    x.arm(delayTimer, 0, delay(Math.min(1000, config.timeout), 'spec/ticket/bidding.mu:45:53', 0))
  }
}

/** spec/ticket/handover.mu:18 */
function onAnnounce(x: TicketWork): void {
  const { config, state } = x
  // the lease will expire at the members that missed the release
  if (!x.asked(204, state.retry < config.retries)) return x.refuse(204)
  state.retry = x.wrote(205, int(state.retry + 1, 'spec/ticket/handover.mu:20:14'))
  announceRelease(x)
}

/** spec/ticket/handover.mu:30 */
function onSiteUnavailable(x: TicketWork): void {
  // the ticket cannot be released to another site
  if (!x.asked(206, handsOverOnShutdown(x) && mayRelease(x))) return x.refuse(206)
  release(x)
}

/** spec/ticket/handover.mu:35 */
function onRevoke(x: TicketWork, { term: theirs, drained }: Revoke, peer: NodeId): void {
  const { config, state } = x
  if (!x.asked(207, !isSilent(x))) return x.refuse(207) // another partition may act for this site
  const unowned = ordersByLastOwned(x) && state.leader === null && theirs >= state.lastOwned
  // the sender is not the owner
  if (!x.asked(208, state.revoked || state.leader === peer || unowned)) return x.refuse(208)
  // the ticket was granted again after that revoke
  if (!x.asked(
    209,
    state.revoked || !guardsPromisedTerm(x) || unowned || theirs >= Math.max(state.term, state.pledged),
  )) return x.refuse(209)
  if (x.asked(210, !state.revoked)) {
    markRevoked(x, theirs)
    if (x.asked(211, waitsAfterRevoke(x) && !drained)) {
      x.arm(stopping, config.acquireAfter)
    }
    if (x.asked(212, state.revoking)) {
      handOver(x)
    }
  }
  if (x.asked(213, ordersByLastOwned(x))) {
    skipTo(x, theirs)
    state.lastOwned = x.wrote(214, Math.max(state.lastOwned, theirs))
  }
  acknowledge(x, 'OfRevoke', 0, peer)
}

/**
 * A `vacant` ticket has lost its owner but is due for an election, so it still has to be revoked. A floating member, which runs as a
 * resource of its site's cluster, is silent before `Resume` and while its partition may not act for the site.
 * (spec/ticket/handover.mu:68)
 */
function onRevokeTicket(x: TicketWork): void {
  const { config, self, state } = x
  const owner = state.leader
  matched: {
    {
      if (x.asked(215, isSilent(x))) {
        x.emit(Declined$({ kind: 'Declined', obstacle: NoQuorum$({ kind: 'NoQuorum' }) }))
        break matched
      }
    }
    if (owner === null) {
      if (x.asked(216, !state.vacant && !state.revoking && !state.granted)) {
        x.emit(Answered$({ kind: 'Answered', result: Idle$({ kind: 'Idle' }) }))
        break matched
      }
    }
    if (owner === null) {
      if (x.asked(217, !isSite(x))) {
        x.emit(Delegate$({ kind: 'Delegate', command: 'ToRevoke', owners: config.sites, term: state.term }))
        break matched
      }
    }
    if (owner !== null) {
      if (x.asked(218, owner !== self)) {
        forwardToOwner(x, 'ToRevoke', owner)
        break matched
      }
    }
    {
      revoke(x)
      if (x.asked(219, state.revoking)) {
        x.emit(Answered$({ kind: 'Answered', result: Revoking$({ kind: 'Revoking' }) }))
      }
      break matched
    }
  }
}

/** spec/ticket/handover.mu:87 */
function onReleaseTicket(x: TicketWork): void {
  const { self, state } = x
  const owner = state.leader
  matched: {
    if (owner === null) {
      x.emit(Answered$({ kind: 'Answered', result: Idle$({ kind: 'Idle' }) }))
      break matched
    }
    if (owner !== null) {
      if (x.asked(220, owner !== self)) {
        forwardToOwner(x, 'ToRelease', owner)
        break matched
      }
    }
    {
      if (x.asked(221, mayRelease(x))) {
        release(x)
      } else {
        x.emit(Declined$({ kind: 'Declined', obstacle: NoTaker$({ kind: 'NoTaker' }) }))
      }
      break matched
    }
  }
}

/** The sender repeats the command until it has completed. (spec/ticket/handover.mu:108) */
function onForward(x: TicketWork, { command, term: theirs }: Forward, peer: NodeId): void {
  const { self, state } = x
  if (!x.asked(222, isSite(x) && !isSilent(x))) return x.refuse(222) // this member cannot own the ticket
  const ours = theirs >= state.committed &&
    (state.leader === self || command === 'ToRevoke' && state.leader === null && state.vacant)
  if (x.asked(223, ours && command === 'ToRevoke')) {
    revoke(x)
  } else if (x.asked(224, ours && mayRelease(x))) {
    release(x)
  }
  const progress: Progress = command === 'ToRevoke'
    ? state.revoking ? 'Accepted' : state.revoked ? 'Completed' : 'NotOwner'
    : state.releasing ? 'Accepted' : state.leader !== self ? 'Completed' : ours ? 'Unwanted' : 'NotOwner'
  x.send(Forwarded$({ kind: 'Forwarded', command, progress }), peer)
}

/**
 * A registry that owns the ticket hands it over before it exits. boothd leaves the grant in its site's CIB, and so does a floating
 * member, which its cluster restarts on another node. (spec/ticket/handover.mu:122)
 */
function onShutDown(x: TicketWork): void {
  const { config, self, state } = x
  state.leaving = x.wrote(225, true)
  if (x.asked(226, handsOverOnShutdown(x) && !config.floating && state.leader === self)) {
    drain(x)
  } else {
    exit(x)
  }
}

/** spec/ticket/site-grant.mu:28 */
function onSiteReported(x: TicketWork, { status }: SiteReported): void {
  const { state } = x
  // the ticket is granted again
  if (!x.asked(227, !state.granted || state.revoking || state.leaving || state.releasing)) return x.refuse(227)
  if (status === 'AllStopped') {
    state.active = x.wrote(228, false)
  } else if (status === 'Unobserved') {
    allowForStop(x)
  } else if (status === 'NodeShutDown') {
    exit(x)
  } else {
    x.ignore('the owner keeps the ticket until a node is back')
  }
  if (x.asked(229, among<SiteStatus>(status, 'AllStopped', 'LeftRunning'))) {
    state.unverified = x.wrote(230, false)
  }
  handOver(x)
}

/** spec/ticket/site-grant.mu:40 */
function onGrace(x: TicketWork): void {
  const { state } = x
  state.active = x.wrote(231, false)
  handOver(x)
}

/** spec/ticket/site-grant.mu:45 */
function onHold(x: TicketWork): void {
  const { state } = x
  if (x.asked(232, state.phase !== 'Leader')) {
    exit(x)
  }
}

/**
 * A member that knows of no owner and no revoke takes the grant as evidence that its site is the owner, and tries to reacquire it.
 * (spec/ticket/site-grant.mu:50)
 */
function onGrantFound(x: TicketWork, { term: theirs, validFor }: GrantFound): void {
  const { config, self, state } = x
  if (x.asked(233, state.phase === 'Init' && state.leader === null && !state.revoked)) {
    state.leader = x.wrote(234, self)
    state.term = x.wrote(235, Math.max(state.term, theirs))
    state.committed = x.wrote(236, state.term)
    state.lastOwned = x.wrote(237, Math.max(state.lastOwned, theirs))
    x.arm(again, config.timeout)
  }
  if (!x.asked(238, state.phase !== 'Leader')) return x.refuse(238) // the next renewal replaces the grant
  state.active = x.wrote(239, true)
  if (x.asked(240, revokesOldGrant(x) || state.leader !== null && state.leader !== self || state.revoked)) {
    writeGrant(x, false)
  } else {
    state.granted = x.wrote(241, true)
    x.arm(inherited, delay(Math.min(config.expire, validFor), 'spec/ticket/site-grant.mu:64:7'))
  }
}

/** spec/ticket/site-grant.mu:68 */
function onInherited(x: TicketWork): void {
  writeGrant(x, false)
}

/** spec/ticket/status-exchange.mu:6 */
function onAskStatus(x: TicketWork, peer: NodeId): void {
  const { config, state } = x
  if (!x.asked(242, !isSilent(x))) return x.refuse(242) // another partition may act for this site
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
    }),
    peer,
  )
  if (x.asked(
    243,
    pollsOffers(x) &&
      config.assisted &&
      state.phase === 'Leader' &&
      state.asked !== 'OfHeartbeat' &&
      has(config.sites, peer),
  )) {
    sendHeartbeat(x)
  }
}

/** spec/ticket/status-exchange.mu:23 */
function onMyIndex(
  x: TicketWork,
  { leader: owner, term: theirs, validFor, vacant: isVacant, lastOwned: theirOwned }: MyIndex,
  peer: NodeId,
): void {
  const { config, self, state } = x
  if (!x.asked(244, !isSilent(x))) return x.refuse(244) // another partition may act for this site
  if (x.asked(245, learnsMissedGrants(x) && isSite(x) && isIdle(x) && (theirOwned ?? -1) > state.lastOwned)) {
    learnOfGrant(x, theirOwned ?? -1)
    skipTo(x, theirs)
    x.arm(again, config.timeout)
  }
  if (x.asked(
    246,
    tracksVacancy(x) && (isVacant || owner === self) && state.phase === 'Init' && state.committed < 0 && isSite(x),
  )) {
    state.vacant = x.wrote(247, true)
    skipTo(x, theirs)
    x.arm(again, config.timeout)
  }
  if (!x.asked(248, validFor > 0 && !isOver(x, theirs))) return x.refuse(248) // the peer knows of no current owner
  if (!x.asked(249, !has(state.armed, expires))) return x.refuse(249) // this member already knows of a lease
  matched: {
    if (owner === null) {
      x.ignore('the ticket has no owner')
      break matched
    }
    if (owner !== null) {
      if (x.asked(250, owner === self)) {
        x.ignore('the lease is that of an earlier incarnation of this member')
        break matched
      }
    }
    if (owner !== null) {
      follow(x, owner, theirs, Math.min(config.expire, validFor), peer)
      break matched
    }
    unmatched('spec/ticket/status-exchange.mu:45:5')
  }
}

/**
 * If only an arbitrator knows of a grant whose owner is gone, no election starts. A site that missed the grant must therefore ask.
 * (spec/ticket/status-exchange.mu:62)
 */
function onInquiry(x: TicketWork): void {
  const { config } = x
  // the ticket is known to be in use, or this member does not act for its site
  if (!x.asked(251, isIdle(x) && !isSilent(x))) return x.refuse(251)
  x.send(AskStatus$({ kind: 'AskStatus' }), others(x))
  x.arm(
    inquiry,
    delay(int(config.timeout * int(config.retries + 1, '204:37'), '204:19'), 'spec/ticket/status-exchange.mu:65:5'),
  )
}

/** spec/ticket/lease.mu:28 */
function onExpiresInFollower(x: TicketWork): void {
  const { config } = x
  if (x.asked(252, promiseCoversStop(x) || config.acquireAfter === 0)) {
    loseOwner(x, 'TicketLost')
  } else {
    x.arm(lost, config.acquireAfter)
  }
}

/** spec/ticket/lease.mu:32 */
function onLost(x: TicketWork): void {
  loseOwner(x, 'TicketLost')
}

/** spec/ticket/lease.mu:34 */
function onExpiresInLeader(x: TicketWork): void {
  const { config, state } = x
  if (x.asked(253, withholdsVoteWhileActive(x) && state.active)) {
    x.arm(
      hold,
      delay(Math.max(x.left('spec/ticket/lease.mu:35:65', hold), config.acquireAfter), 'spec/ticket/lease.mu:35:48'),
    )
  }
  loseOwner(x, 'Reacquire')
}

/** spec/ticket/lease.mu:70 */
function onRenew(x: TicketWork): void {
  const { config } = x
  if (x.asked(254, config.assisted)) {
    x.emit(Renewing$({ kind: 'Renewing' }))
  }
  sendHeartbeat(x)
}

/** spec/ticket/lease.mu:77 */
function onAck(
  x: TicketWork,
  { request, leader: owner, term: theirs, round: theirRound, blank, offer: rival }: Ack,
  peer: NodeId,
): void {
  const { config, self, state } = x
  if (x.asked(
    255,
    state.phase === 'Leader' && request === 'OfHeartbeat' && theirs === state.term && theirRound === state.round,
  )) {
    recordOffer(x, rival, peer)
  }
  // no such acknowledgement is awaited
  if (!x.asked(
    256,
    state.asked === request &&
      (theirs === state.term || ordersByLastOwned(x) && request === 'OfRevoke' && theirs >= state.lastOwned),
  )) return x.refuse(256)
  // the acknowledgement is for another heartbeat
  if (!x.asked(257, request !== 'OfHeartbeat' || owner === self && theirRound === state.round)) return x.refuse(257)
  // the lease is over
  if (!x.asked(
    258,
    request !== 'OfHeartbeat' ||
      !timesLeaseFromHeartbeat(x) ||
      x.left('spec/ticket/lease.mu:87:69', pledge) > 0 && x.left('spec/ticket/lease.mu:87:97', expires) > 0,
  )) return x.refuse(258)
  state.acked = x.wrote(259, union(state.acked, setOf<NodeId>([peer])))
  if (x.asked(260, blank && discountsBlankMembers(x) && !state.confirmed)) {
    state.blanks = x.wrote(261, union(state.blanks, setOf<NodeId>([peer])))
  }
  state.unanswered = x.wrote(262, without(state.unanswered, setOf<NodeId>([peer])))
  if (x.asked(263, subset(config.sites, state.acked))) {
    x.cancel(commit)
  }
  if (x.asked(264, request === 'OfHeartbeat' && isMajority(x, state.acked))) {
    state.unanswered = x.wrote(
      265,
      isSoleOwner(x) && !has(state.armed, commit) ? emptySet<NodeId>() : without(config.sites, state.acked),
    )
    if (x.asked(266, isSoleOwner(x))) {
      confirm(x)
    } else if (x.asked(267, has(state.armed, commit))) {
      x.emit(Answered$({ kind: 'Answered', result: Pending$({ kind: 'Pending' }) }))
    }
  } else if (x.asked(268, request === 'OfUpdate' && !state.granted)) {
    commitTicket(x)
  } else if (x.asked(269, request === 'OfRevoke' && isMajority(x, state.acked))) {
    endRevoke(x, Success$({ kind: 'Success' }))
  }
  if (x.asked(270, same(state.acked, members(x)))) {
    state.asked = x.wrote(271, null)
    x.cancel(again)
  }
}

/** spec/ticket/lease.mu:151 */
function onCommit(x: TicketWork): void {
  commitTicket(x)
}

/** spec/ticket/lease.mu:155 */
function onStopping(x: TicketWork): void {
  commitTicket(x)
}

/** spec/ticket/lease.mu:161 */
function onHeartbeat(x: TicketWork, { term: theirs, validFor, round: theirRound }: Heartbeat, peer: NodeId): void {
  const { state } = x
  if (!x.asked(272, !isSilent(x))) return x.refuse(272) // another partition may act for this site
  const other = state.leader !== null && state.leader !== peer
  if (x.asked(273, isOver(x, theirs))) {
    if (x.asked(274, catchesUpOnTerm(x))) {
      reject(x, 'TermOutdated', peer)
    }
  } else if (x.asked(275, state.phase === 'Leader' || honoursRunningLease(x) && other && has(state.armed, expires))) {
    reject(x, 'TermStillValid', peer)
  } else if (x.asked(276, other && theirs < state.term)) {
    reject(x, 'TermOutdated', peer)
  } else {
    follow(x, peer, theirs, validFor, peer)
    acknowledge(x, 'OfHeartbeat', theirRound, peer)
  }
}

/** spec/ticket/lease.mu:176 */
function onUpdate(x: TicketWork, { term: theirs, validFor }: Update, peer: NodeId): void {
  const { config, state } = x
  if (!x.asked(277, !isSilent(x))) return x.refuse(277) // another partition may act for this site
  if (!x.asked(278, !isOver(x, theirs))) return x.refuse(278) // the term of the update is over
  if (x.asked(279, state.leader !== null && state.leader !== peer)) {
    reject(x, 'TermStillValid', peer)
  } else {
    follow(
      x,
      peer,
      theirs,
      isBlank(x)
        ? Math.max(
            config.expire,
            int(x.left('spec/ticket/lease.mu:185:46', amnesia) - config.acquireAfter, 'spec/ticket/lease.mu:185:46'),
          )
        : validFor,
      peer,
    )
    markComplete(x)
    writeGrant(x, false)
    acknowledge(x, 'OfUpdate', 0, peer)
  }
}

/** spec/ticket/election.mu:9 */
function onDelay(x: TicketWork): void {
  const { state } = x
  elect(x, state.reason)
}

/**
 * A member that has restarted without its cluster could neither run the service nor ever release the ticket. It therefore lets the
 * lease expire, as if it had stayed down. (spec/ticket/election.mu:33)
 */
function onConsulted(x: TicketWork, { obstacle, available }: Consulted): void {
  const { config, self, state } = x
  if (!x.asked(280, state.consulting)) return x.refuse(280) // it is decided
  state.consulting = x.wrote(281, false)
  matched: {
    if (obstacle === null) {
      campaign(x, state.reason)
      break matched
    }
    if (obstacle !== null) {
      if (x.asked(282, isStopping(x) && (available || !state.unverified))) {
        campaign(x, state.reason)
        break matched
      }
    }
    if (obstacle !== null) {
      if (x.asked(283, state.reason === 'Admin')) {
        x.emit(Declined$({ kind: 'Declined', obstacle }))
        state.forced = x.wrote(284, false)
        x.cancel(commit)
        state.reason = x.wrote(285, 'TicketLost')
      }
      if (x.asked(286, disownsWhenIneligible(x) && state.phase === 'Init' && state.leader === self)) {
        state.leader = x.wrote(287, null)
      }
      if (x.asked(288, state.vacant || state.phase === 'Follower' && !state.revoked)) {
        x.arm(again, config.timeout)
      }
      break matched
    }
    unmatched('spec/ticket/election.mu:36:5')
  }
}

/** spec/ticket/election.mu:74 */
function onRequestVote(
  x: TicketWork,
  { term: theirs, reason: why, lastOwned: theirOwned }: RequestVote,
  peer: NodeId,
): void {
  const { self, state } = x
  if (!x.asked(289, !isSilent(x))) return x.refuse(289) // another partition may act for this site
  const owned = has(state.armed, expires) && state.leader !== peer
  const givenAway = why === 'StepDown' && state.leader !== self && !honoursRunningLease(x)
  if (x.asked(290, state.revoked && (theirOwned ?? -1) > state.lastOwned)) {
    learnOfGrant(x, theirOwned ?? -1)
  }
  const outdated: boolean = (theirOwned !== null
    ? why !== 'Admin'
    : why === 'TicketLost' || ordersByLastOwned(x) && why === 'Reacquire' && theirs <= state.committed) as boolean
  if (x.asked(291, state.revoked && outdated)) {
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
  } else if (x.asked(292, owned && !givenAway)) {
    reject(x, 'TermStillValid', peer)
  } else if (x.asked(
    293,
    theirs < state.term || guardsPromisedTerm(x) && has(state.armed, expires) && theirs <= state.pledged,
  )) {
    reject(x, 'TermOutdated', peer)
  } else if (x.asked(294, !has(state.armed, hold))) {
    vote(x, peer, theirs)
  }
}

/** spec/ticket/election.mu:132 */
function onVoteForInCandidate(
  x: TicketWork,
  { leader: choice, term: theirs, offer: rival }: VoteFor,
  peer: NodeId,
): void {
  const { config, self, state } = x
  // the vote is not for this election
  if (!x.asked(295, choice !== null && theirs === state.term)) return x.refuse(295)
  state.votes = x.wrote(296, merge(mapOf<NodeId, NodeId>([[peer, choice ?? peer]]), state.votes))
  const open = state.reason !== 'Admin' && !state.granted && !state.revoking && !isStopping(x)
  if (x.asked(297, open && outbids(rival, state.offer, precedes(x, peer, self)) && state.deferred <= config.retries)) {
    state.deferred = x.wrote(298, int(state.deferred + 1, 'spec/ticket/election.mu:138:19'))
    state.votedFor = x.wrote(299, null)
    state.committed = x.wrote(300, state.term)
    x.become(301, 'Follower')
    x.arm(again, delay(int(3 * config.timeout, 'spec/ticket/election.mu:142:28'), 'spec/ticket/election.mu:142:7'))
  } else if (x.asked(
    302,
    subset(awaited(x), keysOf(state.votes)) && int(2 * mine(x), 'spec/ticket/election.mu:143:48') > size(members(x)),
  )) {
    win(x)
  }
}

/** A vote for no site announces that the owner has released the ticket. (spec/ticket/election.mu:153) */
function onVoteForInFollower(x: TicketWork, { leader: choice, term: theirs }: VoteFor, peer: NodeId): void {
  const { state } = x
  // the election is over
  if (!x.asked(
    303,
    choice === null && state.leader === peer && theirs === state.term && theirs >= state.pledged,
  )) return x.refuse(303)
  loseOwner(x, 'StepDown')
}

/** spec/ticket/election.mu:164 */
function onRejectedInCandidate(
  x: TicketWork,
  { result, leader: owner, term: theirs, validFor }: Rejected,
  peer: NodeId,
): void {
  const { config, self, state } = x
  matched: {
    {
      if (x.asked(304, ignoresStaleRejections(x) && result === 'TermOutdated' && theirs < state.term)) {
        x.ignore('the rejection answers an earlier request')
        break matched
      }
    }
    if (owner === null) {
      if (x.asked(305, ignoresStaleRejections(x) && result === 'YouOutdated' && theirs < state.lastOwned)) {
        x.ignore('the ticket was granted again after that revoke')
        break matched
      }
    }
    if (owner !== null) {
      if (x.asked(306, owner === self)) {
        // the peer names this site as the owner
        if (!x.asked(307, catchesUpOnTerm(x) && result === 'TermOutdated' && theirs >= state.term)) return x.refuse(307)
        skipTo(x, theirs)
        campaign(x, state.reason)
        break matched
      }
    }
    if (owner !== null) {
      if (x.asked(308, ignoresStaleRejections(x) && state.reason === 'StepDown' && state.former === owner)) {
        x.ignore('the peer has not yet received the release')
        break matched
      }
    }
    if (owner !== null) {
      if (x.asked(309, state.revoked && isOver(x, theirs) && result === 'TermStillValid')) {
        x.ignore('the peer has missed the revoke')
        break matched
      }
    }
    if (owner !== null) {
      follow(x, owner, theirs, Math.max(validFor, rechecksSoon(x) ? config.recheck : config.timeout), peer)
      break matched
    }
    if (owner === null) {
      if (x.asked(310, result === 'YouOutdated')) {
        x.become(311, 'Init')
        resetForOwner(x, null)
        state.revoked = x.wrote(312, true)
        inquireLater(x)
        state.lastOwned = x.wrote(313, Math.max(state.lastOwned, theirs))
        skipTo(x, theirs)
        if (x.asked(314, state.granted)) {
          writeGrant(x, false)
        }
        handOver(x)
      } else {
        skipTo(x, theirs)
        x.become(315, 'Follower')
        state.votedFor = x.wrote(316, null)
        x.cancel(again)
        x.arm(delayTimer, 0, delay(Math.min(1000, config.timeout), 'spec/ticket/election.mu:198:9', 0))
      }
      break matched
    }
    unmatched('spec/ticket/election.mu:165:5')
  }
}

/**
 * The peer rejects the heartbeats of this term, because its own elections or a restart have raised its term. A confirmed owner holds
 * the only lease, so it can continue in a later term without an election. (spec/ticket/election.mu:205)
 */
function onRejectedInLeader(x: TicketWork, { result, term: theirs }: Rejected): void {
  const { state } = x
  // the rejection answers an earlier request
  if (!x.asked(
    317,
    catchesUpOnTerm(x) && state.confirmed && result === 'TermOutdated' && theirs >= state.term,
  )) return x.refuse(317)
  if (!x.asked(318, x.left('spec/ticket/election.mu:208:10', expires) > 0)) return x.refuse(318) // the lease is over
  skipTo(x, int(theirs + 1, 'spec/ticket/election.mu:209:12'))
  state.lastOwned = x.wrote(319, state.term)
  sendHeartbeat(x)
}

/** spec/ticket/election.mu:235 */
function onGrantTicket(x: TicketWork, { immediate }: GrantTicket): void {
  const { config, state } = x
  if (x.asked(320, !isSite(x))) {
    x.emit(Answered$({ kind: 'Answered', result: NoSite$({ kind: 'NoSite' }) }))
  } else if (x.asked(321, isSilent(x))) {
    x.emit(Declined$({ kind: 'Declined', obstacle: NoQuorum$({ kind: 'NoQuorum' }) }))
  } else if (x.asked(322, state.leader !== null || state.revoking)) {
    x.emit(Answered$({ kind: 'Answered', result: Overgrant$({ kind: 'Overgrant' }) }))
  } else {
    x.emit(Answered$({ kind: 'Answered', result: More$({ kind: 'More' }) }))
    state.forced = x.wrote(323, immediate && discountsBlankMembers(x))
    if (x.asked(324, immediate)) {
      x.cancel(commit)
      x.cancel(stopping)
    } else {
      x.arm(commit, delay(int(config.expire + config.acquireAfter, '184:18'), 'spec/ticket/election.mu:249:9'))
    }
    if (x.asked(325, state.phase !== 'Candidate')) {
      elect(x, 'Admin')
    }
  }
}

/** spec/ticket/ticket.mu:303 */
function onAgainInCandidate(x: TicketWork): void {
  const { config, state } = x
  if (x.asked(326, int(2 * mine(x), '304:8') > size(members(x)))) {
    win(x)
  } else {
    if (x.asked(
      327,
      int(2 * mine(x), '308:10') === size(state.votes) || skipsContestedTerms(x) && mine(x) < size(state.votes),
    )) {
      state.committed = x.wrote(328, state.term)
    }
    x.become(329, 'Follower')
    state.votedFor = x.wrote(330, null)
    x.arm(delayTimer, 0, delay(Math.min(1000, config.timeout), '313:7', 0))
  }
}

/** spec/ticket/ticket.mu:340 */
function onAgainInInit(x: TicketWork): void {
  const { config, self, state } = x
  if (x.asked(331, state.leader === self)) {
    elect(x, 'Reacquire')
  } else if (x.asked(332, state.asked === null && (state.vacant || state.revoking))) {
    elect(x, state.reason === 'Reacquire' && has(state.armed, hold) ? 'Reacquire' : 'TicketLost')
  } else if (x.asked(333, config.floating && state.committed < 0)) {
    x.send(AskStatus$({ kind: 'AskStatus' }), others(x))
    x.arm(again, config.renewalFreq)
  } else {
    retransmit(x)
  }
}

/** spec/ticket/ticket.mu:353 */
function onAgainInFollower(x: TicketWork): void {
  const { state } = x
  elect(x, state.reason)
}

/** spec/ticket/ticket.mu:354 */
function onAgainInLeader(x: TicketWork): void {
  retransmit(x)
}

/** spec/ticket/ticket.mu:247 */
function clearStoredState(x: TicketWork): void {
  const { state } = x
  state.leader = x.wrote(0, null)
  state.term = x.wrote(1, 0)
  state.lastOwned = x.wrote(2, -1)
  state.revoked = x.wrote(3, false)
  state.granted = x.wrote(4, false)
  state.active = x.wrote(5, false)
  state.revoking = x.wrote(6, false)
  state.vacant = x.wrote(7, false)
  state.complete = x.wrote(8, false)
}

/**
 * Joins the protocol as a blank member: one that may have forgotten a lease that it promised. Without fencing, the member of another
 * partition may have promised leases until it noticed the split. A second `acquireAfter` covers that time.
 * (spec/ticket/floating.mu:36)
 */
function joinProtocol(x: TicketWork): void {
  const { config, state } = x
  x.become(9, 'Init')
  state.complete = x.wrote(10, false)
  if (x.asked(11, !state.revoked)) {
    state.committed = x.wrote(12, -1)
  }
  x.arm(
    amnesia,
    delay(
      int(
        config.expire + int(2 * config.acquireAfter, 'spec/ticket/floating.mu:40:41'),
        'spec/ticket/floating.mu:40:25',
      ),
      'spec/ticket/floating.mu:40:5',
    ),
  )
  if (x.asked(13, state.active)) {
    x.arm(hold, delay(int(config.expire + config.acquireAfter, '190:16'), 'spec/ticket/floating.mu:41:17'))
  }
  x.send(AskStatus$({ kind: 'AskStatus' }), others(x))
  x.arm(again, config.timeout)
  inquireLater(x)
}

/**
 * Leaves the protocol without notifying the other members, because the principal partition may continue with the same lease.
 * (spec/ticket/floating.mu:48)
 */
function leaveProtocol(x: TicketWork): void {
  x.become(14, 'Init')
  resetForOwner(x, null)
  x.cancel(amnesia)
  writeGrant(x, false)
}

/** spec/ticket/bidding.mu:31 */
function ownOffer(x: TicketWork): Offer | null {
  const { state } = x
  return has(state.armed, abstain) ? null : state.offer
}

/**
 * Records the offer of a site, and releases the ticket for a fail-back. The site must ask in two heartbeat rounds, so that a
 * brief contact does not move it. (spec/ticket/bidding.mu:35)
 */
function recordOffer(x: TicketWork, peerOffer: Offer | null, peer: NodeId): void {
  const { config, state } = x
  if (!x.asked(15, config.assisted && has(config.sites, peer))) return // bids are off, or the peer is not a site
  state.takers = x.wrote(
    16,
    wouldTake(peerOffer)
      ? merge(state.takers, mapOf<NodeId, number>([[peer, state.round]]))
      : dropKeys(state.takers, setOf<NodeId>([peer])),
  )
  state.claims = x.wrote(
    17,
    reclaims(peerOffer, state.value)
      ? merge(mapOf<NodeId, number>([[peer, state.round]]), state.claims)
      : dropKeys(state.claims, setOf<NodeId>([peer])),
  )
  // no fail-back is due
  if (!x.asked(
    18,
    (get(state.claims, peer) ?? state.round) !== state.round && !has(state.armed, damping) && !state.releasing,
  )) return
  x.arm(damping, delay(int(5 * config.expire, '202:19'), 'spec/ticket/bidding.mu:40:5'))
  release(x)
}

/** spec/ticket/handover.mu:12 */
function release(x: TicketWork): void {
  const { state } = x
  if (!x.asked(19, !state.releasing)) return // a release is in progress
  state.releasing = x.wrote(20, true)
  drain(x)
}

/** spec/ticket/handover.mu:24 */
function announceRelease(x: TicketWork): void {
  const { config, state } = x
  if (!x.asked(21, state.released !== null)) return // the ticket has an owner again
  const last2 = state.released
  if (last2 !== null) {
    x.send(VoteFor$({ kind: 'VoteFor', leader: null, term: last2, offer: null }), others(x))
    if (x.asked(22, !state.leaving)) {
      x.arm(announce, config.timeout)
    }
  } else {}
}

/** spec/ticket/handover.mu:56 */
function markRevoked(x: TicketWork, last2: number): void {
  const { state } = x
  state.committed = x.wrote(23, last2)
  state.lastOwned = x.wrote(24, last2)
  x.become(25, 'Init')
  resetForOwner(x, null)
  state.revoked = x.wrote(26, true)
  inquireLater(x)
  writeGrant(x, false)
}

/** spec/ticket/handover.mu:81 */
function revoke(x: TicketWork): void {
  const { state } = x
  if (!x.asked(27, !state.revoking)) return // a revoke is in progress
  state.revoking = x.wrote(28, true)
  drain(x)
}

/** spec/ticket/handover.mu:99 */
function forwardToOwner(x: TicketWork, command: Command, owner: NodeId): void {
  const { config, state } = x
  if (x.asked(29, config.assisted)) {
    x.emit(Delegate$({ kind: 'Delegate', command, owners: setOf<NodeId>([owner]), term: state.term }))
  } else {
    x.emit(Answered$({ kind: 'Answered', result: Redirect$({ kind: 'Redirect', owner }) }))
  }
}

/**
 * Asks the site to stop the resources of the ticket. The owner keeps renewing the lease meanwhile.
 * (spec/ticket/handover.mu:132)
 */
function drain(x: TicketWork): void {
  const { config, state } = x
  // the grant in the cluster has to be renewed first
  if (!x.asked(30, !(renewsInheritedGrant(x) && has(state.armed, inherited)))) return
  if (x.asked(31, state.granted && config.reports)) {
    x.emit(DrainTicket$({
      kind: 'DrainTicket',
      term: state.term,
      validFor: x.left('spec/ticket/handover.mu:135:40', expires),
    }))
  } else if (x.asked(32, state.granted)) {
    writeGrant(x, false)
  }
  handOver(x)
}

/**
 * Completes the revoke, release or shutdown that waited for the resources to stop.
 * (spec/ticket/handover.mu:143)
 */
function handOver(x: TicketWork): void {
  const { config, self, state } = x
  if (!x.asked(33, !state.active)) return // resources may still be active
  x.cancel(hold)
  x.cancel(grace)
  if (x.asked(34, state.revoking && state.leader === self)) {
    markRevoked(x, state.term)
  } else if (x.asked(35, (state.leaving || state.releasing) && state.leader === self)) {
    loseOwner(x, 'StepDown')
    x.cancel(delayTimer)
    state.released = x.wrote(36, state.term)
    announceRelease(x)
    if (x.asked(37, !state.leaving)) {
      x.arm(
        abstain,
        delay(
          int(int(config.timeout * int(config.retries + 1, '198:37'), '198:19') + config.timeout, '198:19'),
          'spec/ticket/handover.mu:154:24',
        ),
      )
    }
    state.term = x.wrote(38, int(state.term + 1, 'spec/ticket/handover.mu:156:15'))
    x.emit(HandedOver$({ kind: 'HandedOver' }))
  }
  if (x.asked(39, state.revoking && state.revoked && state.asked === null)) {
    beginRequest(x, 'OfRevoke')
    sendRequest(x, 'OfRevoke', others(x))
  }
  if (x.asked(40, state.revoked && !revokesByMajority(x))) {
    endRevoke(x, Success$({ kind: 'Success' }))
  }
  exit(x)
}

/** spec/ticket/handover.mu:168 */
function endRevoke(x: TicketWork, result: Result): void {
  const { state } = x
  if (x.asked(41, state.revoking)) {
    x.emit(Answered$({ kind: 'Answered', result }))
  }
  if (x.asked(42, state.revoking && same(result, Success$({ kind: 'Success' })))) {
    x.emit(RevokeCompleted$({ kind: 'RevokeCompleted' }))
  }
  state.revoking = x.wrote(43, false)
}

/**
 * Allows the process to exit. The process may still wait for the handover of another ticket. Meanwhile this member is `retired`: it
 * votes, but stands in no election. (spec/ticket/handover.mu:176)
 */
function exit(x: TicketWork): void {
  const { state } = x
  if (!x.asked(44, state.leaving)) return // no shutdown waits
  state.leaving = x.wrote(45, false)
  state.retired = x.wrote(46, true)
  x.emit(MayExit$({ kind: 'MayExit' }))
}

/** Grants or revokes the ticket in the CIB of this site. (spec/ticket/site-grant.mu:8) */
function writeGrant(x: TicketWork, grant: boolean): void {
  const { config, self, state } = x
  if (!x.asked(47, has(config.sites, self))) return // an arbitrator has no CIB
  state.granted = x.wrote(48, grant)
  x.emit(WriteTicket$({
    kind: 'WriteTicket',
    granted: grant,
    owner: state.leader,
    term: state.term,
    validFor: x.left('spec/ticket/site-grant.mu:11:75', expires),
    awaited: state.active && !grant,
  }))
  x.cancel(inherited)
  if (x.asked(49, grant)) {
    state.active = x.wrote(50, true)
    state.unverified = x.wrote(51, false)
    x.cancel(grace)
    x.cancel(hold)
  } else if (x.asked(52, !config.reports)) {
    allowForStop(x)
  }
}

/**
 * The resources cannot be observed. A registry allows `acquireAfter` for their stop.
 * (spec/ticket/site-grant.mu:24)
 */
function allowForStop(x: TicketWork): void {
  const { config, state } = x
  if (x.asked(53, !waitsForStop(x))) {
    state.active = x.wrote(54, false)
  } else if (x.asked(55, state.active && !has(state.armed, grace))) {
    x.arm(grace, config.acquireAfter)
  }
}

/** spec/ticket/status-exchange.mu:57 */
function inquireLater(x: TicketWork): void {
  const { config } = x
  if (x.asked(56, config.inquires && learnsMissedGrants(x) && isSite(x))) {
    x.arm(
      inquiry,
      delay(int(config.timeout * int(config.retries + 1, '204:37'), '204:19'), 'spec/ticket/status-exchange.mu:58:64'),
    )
  }
}

/**
 * This member has missed the first grant, or one that followed the revoke.
 * (spec/ticket/status-exchange.mu:69)
 */
function learnOfGrant(x: TicketWork, owned: number): void {
  const { state } = x
  state.revoked = x.wrote(57, false)
  state.vacant = x.wrote(58, true)
  state.lastOwned = x.wrote(59, owned)
  if (x.asked(60, state.asked === 'OfRevoke')) {
    state.asked = x.wrote(61, null)
  }
}

/**
 * Accepts `owner` and its lease, as reported by `source`. In a registry the lease is never shortened, and includes the time that the
 * owner needs to stop. The report of another follower already includes that time: if it were added again, two followers would
 * prolong a dead owner's lease for ever. (spec/ticket/lease.mu:10)
 */
function follow(x: TicketWork, owner: NodeId, theirs: number, validFor: number, source: NodeId): void {
  const { config, state } = x
  const margin: number = source === owner ? config.acquireAfter : 0
  const promised: number = promiseCoversStop(x)
    ? Math.max(x.left('spec/ticket/lease.mu:12:52', expires), int(validFor + margin, 'spec/ticket/lease.mu:12:67'))
    : validFor
  const latest: number = state.leader === owner ? Math.max(state.pledged, theirs) : theirs
  x.become(62, 'Follower')
  resetForOwner(x, owner)
  if (x.asked(63, guardsPromisedTerm(x))) {
    state.pledged = x.wrote(64, latest)
  }
  if (x.asked(65, source === owner)) {
    x.cancel(damping)
  }
  state.revoked = x.wrote(66, false)
  state.term = x.wrote(67, theirs)
  state.lastOwned = x.wrote(68, Math.max(state.lastOwned, theirs))
  x.arm(expires, delay(promised, 'spec/ticket/lease.mu:21:5'))
  if (x.asked(69, state.granted)) {
    writeGrant(x, false)
  }
  state.committed = x.wrote(70, Math.min(state.committed, theirs))
  endRevoke(x, Redirect$({ kind: 'Redirect', owner }))
  exit(x)
}

/**
 * The ticket has lost its owner. A site revokes it in its CIB, and prepares an election.
 * (spec/ticket/lease.mu:46)
 */
function loseOwner(x: TicketWork, why: Reason): void {
  const { config, self, state } = x
  const last2 = state.leader
  state.committed = x.wrote(71, state.term)
  x.become(72, 'Follower')
  resetForOwner(x, null)
  state.vacant = x.wrote(73, tracksVacancy(x))
  if (!x.asked(74, isSite(x))) return // an arbitrator only votes
  writeGrant(x, false)
  state.reason = x.wrote(75, why)
  if (x.asked(76, electsEarly(x) && last2 !== self)) {
    state.former = x.wrote(77, last2)
  }
  if (x.asked(78, state.former !== null && size(config.sites) === 2)) {
    elect(x, why)
  } else {
    x.arm(delayTimer, 0, delay(Math.min(1000, config.timeout), 'spec/ticket/lease.mu:57:76', 0))
  }
}

/** spec/ticket/lease.mu:60 */
function sendHeartbeat(x: TicketWork): void {
  const { config, state } = x
  if (x.asked(79, timesLeaseFromHeartbeat(x))) {
    state.takers = x.wrote(80, keepPairs(state.takers, (n, last2) => last2 === state.round))
    state.round = x.wrote(
      81,
      mod(int(state.round + 1, 'spec/ticket/lease.mu:63:17'), config.rounds, 'spec/ticket/lease.mu:63:16'),
    )
    x.arm(
      pledge,
      delay(
        int(config.expire - div(int(2 * config.expire, '188:52'), config.drift, '188:52'), '188:36'),
        'spec/ticket/lease.mu:64:7',
      ),
    )
  }
  beginRequest(x, 'OfHeartbeat')
  sendRequest(x, 'OfHeartbeat', others(x))
}

/**
 * Once an owner is confirmed, no forgotten lease matters, so this member is no longer blank.
 * (spec/ticket/lease.mu:114)
 */
function markComplete(x: TicketWork): void {
  const { state } = x
  state.complete = x.wrote(82, discountsBlankMembers(x))
  x.cancel(amnesia)
}

/**
 * A majority has acknowledged the heartbeat. The owner extends its lease and announces it.
 * (spec/ticket/lease.mu:120)
 */
function confirm(x: TicketWork): void {
  const { config, state } = x
  x.arm(
    expires,
    delay(
      timesLeaseFromHeartbeat(x) ? x.left('spec/ticket/lease.mu:121:55', pledge) : config.expire,
      'spec/ticket/lease.mu:121:5',
    ),
  )
  x.cancel(pledge)
  state.confirmed = x.wrote(83, true)
  state.forced = x.wrote(84, false)
  markComplete(x)
  x.arm(renew, config.renewalFreq)
  beginRequest(x, 'OfUpdate')
  sendRequest(x, 'OfUpdate', others(x))
  x.cancel(inherited)
  if (x.asked(85, !state.willing)) {
    state.releasing = x.wrote(86, true)
  }
  if (x.asked(87, state.revoking || state.leaving || state.releasing)) {
    drain(x)
  } else if (x.asked(88, has(state.armed, commit) || has(state.armed, stopping))) {
    x.emit(Answered$({ kind: 'Answered', result: Pending$({ kind: 'Pending' }) }))
  } else {
    commitTicket(x)
  }
}

/** Grants the ticket in the CIB, unless the grant has to wait. (spec/ticket/lease.mu:141) */
function commitTicket(x: TicketWork): void {
  const { state } = x
  // another site may own the ticket, or may still be stopping
  if (!x.asked(89, state.confirmed && !has(state.armed, commit) && !has(state.armed, stopping))) return
  // the ticket is being handed over
  if (!x.asked(90, !state.revoking && !state.leaving && !state.releasing && !state.retired)) return
  // the lease is over
  if (!x.asked(91, !timesLeaseFromHeartbeat(x) || x.left('spec/ticket/lease.mu:145:43', expires) > 0)) return
  if (x.asked(92, !state.granted)) {
    x.emit(Answered$({ kind: 'Answered', result: Success$({ kind: 'Success' }) }))
  }
  state.unanswered = x.wrote(93, emptySet<NodeId>())
  writeGrant(x, true)
}

/** spec/ticket/lease.mu:194 */
function acknowledge(x: TicketWork, request: Request, number2: number, peer: NodeId): void {
  const { state } = x
  if (!x.asked(94, !has(state.armed, hold))) return // resources may still be active here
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

/** Sets the owner, and ends any election, request, lease and release in progress. (spec/ticket/ticket.mu:274) */
function resetForOwner(x: TicketWork, owner: NodeId | null): void {
  const { state } = x
  state.leader = x.wrote(95, owner)
  state.votedFor = x.wrote(96, null)
  state.asked = x.wrote(97, null)
  state.acked = x.wrote(98, emptySet<NodeId>())
  state.blanks = x.wrote(99, emptySet<NodeId>())
  state.forced = x.wrote(100, false)
  state.vacant = x.wrote(101, false)
  state.retry = x.wrote(102, 0)
  state.releasing = x.wrote(103, false)
  state.consulting = x.wrote(104, false)
  state.former = x.wrote(105, null)
  state.deferred = x.wrote(106, 0)
  state.released = x.wrote(107, null)
  state.pledged = x.wrote(108, 0)
  x.cancel(announce)
  x.cancel(abstain)
  x.cancel(expires)
  x.cancel(lost)
  x.cancel(again)
  x.cancel(delayTimer)
  x.cancel(renew)
  x.cancel(commit)
  x.cancel(pledge)
  x.cancel(inquiry)
}

/**
 * Starts an election, after an eligibility check. A site that has to finish a revoke, or already has the grant, skips the check.
 * (spec/ticket/election.mu:14)
 */
function elect(x: TicketWork, why: Reason): void {
  const { config, state } = x
  if (!x.asked(109, !state.retired && !isSilent(x) && isSite(x))) return // this member cannot own the ticket
  // the other sites go first
  if (!x.asked(110, why === 'Admin' || state.revoking || !has(state.armed, abstain))) return
  if (x.asked(111, config.assisted && !state.revoking && !(renewsInheritedGrant(x) && state.granted))) {
    if (!x.asked(112, why === 'Admin' || !state.consulting)) return // it has asked
    state.reason = x.wrote(113, why)
    state.consulting = x.wrote(114, true)
    x.emit(Consult$({ kind: 'Consult', byOperator: why === 'Admin' }))
  } else {
    campaign(x, why)
  }
}

/**
 * Asks all members for their votes. The term increases if the current one may have had an owner, or its vote is already cast.
 * (spec/ticket/election.mu:53)
 */
function campaign(x: TicketWork, why: Reason): void {
  const { config, self, state } = x
  state.consulting = x.wrote(115, false)
  if (x.asked(116, state.committed >= state.term)) {
    state.term = x.wrote(117, int(state.term + 1, 'spec/ticket/election.mu:55:36'))
  }
  state.term = x.wrote(
    118,
    Math.max(
      state.term,
      int(state.spent + 1, 'spec/ticket/election.mu:56:23'),
      int(state.lastOwned + 1, 'spec/ticket/election.mu:56:38'),
    ),
  )
  x.become(119, 'Candidate')
  state.leader = x.wrote(120, null)
  state.votedFor = x.wrote(121, self)
  state.votes = x.wrote(122, mapOf<NodeId, NodeId>([[self, self]]))
  state.reason = x.wrote(123, why)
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
  x.arm(again, config.timeout)
}

/**
 * Adopts a peer's term. That term may have had an owner, so a registry holds the next election in a later one.
 * (spec/ticket/election.mu:69)
 */
function skipTo(x: TicketWork, theirs: number): void {
  const { state } = x
  state.term = x.wrote(124, Math.max(state.term, theirs))
  if (x.asked(125, skipsContestedTerms(x))) {
    state.committed = x.wrote(126, state.term)
  }
}

/** spec/ticket/election.mu:100 */
function reject(x: TicketWork, why: Refusal, peer: NodeId): void {
  const { state } = x
  x.send(
    Rejected$({
      kind: 'Rejected',
      result: why,
      leader: state.leader,
      term: state.term,
      validFor: x.left('spec/ticket/election.mu:101:70', expires),
    }),
    peer,
  )
}

/** spec/ticket/election.mu:104 */
function recordVote(x: TicketWork, choice: NodeId): void {
  const { state } = x
  state.spent = x.wrote(127, state.term)
  state.spentOn = x.wrote(128, choice)
}

/**
 * Votes once in each term. A site that was waiting to start its own election lets this one end first.
 * (spec/ticket/election.mu:110)
 */
function vote(x: TicketWork, peer: NodeId, theirs: number): void {
  const { config, self, state } = x
  const newer = theirs > state.term
  if (x.asked(129, newer)) {
    state.term = x.wrote(130, theirs)
    state.votedFor = x.wrote(131, null)
  }
  state.votedFor = x.wrote(132, votesOncePerTerm(x) && theirs <= state.spent ? state.spentOn : state.votedFor ?? peer)
  if (x.asked(133, votesOncePerTerm(x) && theirs > state.spent && state.votedFor === peer)) {
    recordVote(x, peer)
  }
  if (x.asked(134, !has(state.armed, expires))) {
    state.leader = x.wrote(135, null)
    x.cancel(lost)
  }
  const own = ownOffer(x)
  x.send(
    VoteFor$({
      kind: 'VoteFor',
      leader: state.votedFor,
      term: state.term,
      offer: has(state.armed, expires) ? null : own,
    }),
    peer,
  )
  // this member has no election of its own to postpone
  if (!x.asked(136, state.phase === 'Follower' || state.phase === 'Candidate' && newer)) return
  if (!x.asked(137, !has(state.armed, expires))) return // the owner is reacquiring the ticket
  x.become(138, 'Follower')
  x.cancel(delayTimer)
  if (x.asked(139, has(config.sites, self))) {
    x.arm(again, config.timeout)
  }
}

/** spec/ticket/election.mu:216 */
function win(x: TicketWork): void {
  const { config, self, state } = x
  const safe = !has(state.armed, commit) || subset(config.sites, keysOf(state.votes))
  const waits = x.left('spec/ticket/election.mu:219:17', commit)
  const vouched = state.forced
  x.emit(Elected$({
    kind: 'Elected',
    term: state.term,
    voters: setOf<NodeId>(pairs(state.votes).filter(([n, choice]) => choice === self).map(([n, choice]) => n)),
  }))
  if (x.asked(140, votesOncePerTerm(x))) {
    recordVote(x, self)
  }
  x.become(141, 'Leader')
  resetForOwner(x, self)
  state.forced = x.wrote(142, vouched)
  state.revoked = x.wrote(143, false)
  state.committed = x.wrote(144, state.term)
  state.lastOwned = x.wrote(145, state.term)
  if (x.asked(146, !safe)) {
    x.arm(commit, delay(waits, 'spec/ticket/election.mu:229:19'))
  }
  x.arm(
    expires,
    delay(
      timesLeaseFromHeartbeat(x)
        ? int(
            config.expire -
              div(
                int(2 * config.expire, 'spec/ticket/election.mu:230:71'),
                config.drift,
                'spec/ticket/election.mu:230:71',
              ),
            'spec/ticket/election.mu:230:55',
          )
        : config.expire,
      'spec/ticket/election.mu:230:5',
    ),
  )
  sendHeartbeat(x)
}

/** Begins to collect acknowledgements for a request. (spec/ticket/ticket.mu:318) */
function beginRequest(x: TicketWork, request: Request): void {
  const { config, self, state } = x
  state.asked = x.wrote(147, request)
  state.acked = x.wrote(148, setOf<NodeId>([self]))
  state.blanks = x.wrote(149, isBlank(x) ? setOf<NodeId>([self]) : emptySet<NodeId>())
  state.retry = x.wrote(150, 0)
  x.arm(again, config.timeout)
}

/** spec/ticket/ticket.mu:326 */
function sendRequest(x: TicketWork, request: Request, recipients: SortedSet<NodeId>): void {
  const { config, state } = x
  if (request === 'OfHeartbeat') {
    const valid: number = promisesFullLease(x) ? config.expire : x.left('spec/ticket/ticket.mu:329:68', expires)
    x.send(Heartbeat$({ kind: 'Heartbeat', term: state.term, validFor: valid, round: state.round }), recipients)
  } else if (request === 'OfUpdate') {
    x.send(
      Update$({ kind: 'Update', term: state.term, validFor: x.left('spec/ticket/ticket.mu:332:47', expires) }),
      recipients,
    )
  } else {
    x.send(
      Revoke$({ kind: 'Revoke', term: ordersByLastOwned(x) ? state.lastOwned : state.term, drained: waitsForStop(x) }),
      recipients,
    )
  }
}

/** spec/ticket/ticket.mu:356 */
function retransmit(x: TicketWork): void {
  const { config, state } = x
  if (!x.asked(151, state.asked !== null)) return // no request is outstanding
  const request = state.asked
  if (request !== null) {
    if (x.asked(152, state.retry < config.retries)) {
      state.retry = x.wrote(153, int(state.retry + 1, '359:16'))
      sendRequest(x, request, without(members(x), state.acked))
      x.arm(again, config.timeout)
    } else {
      state.asked = x.wrote(154, null)
      if (x.asked(155, request === 'OfHeartbeat')) {
        sendHeartbeat(x)
      } else if (x.asked(156, request === 'OfRevoke' && state.revoking)) {
        x.arm(again, config.timeout)
      }
    }
  } else {}
}

/** Whether this member runs the registry's protocol. (spec/ticket/registry-rules.mu:6) */
function strict({ config }: TicketGiven): boolean {
  return config.keeps === 'Registry'
}

/**
 * A heartbeat asks for a full lease, so a follower's lease outlasts the owner's even if it misses the update. boothd's heartbeat
 * carries only the remainder of the old lease. (spec/ticket/registry-rules.mu:12)
 */
function promisesFullLease(x: TicketGiven): boolean {
  return strict(x)
}

/**
 * The owner numbers its heartbeats and times its lease from the sending of the acknowledged one, less an allowance for clock drift.
 * It neither renews nor grants once that lease has run out. boothd times the lease from the acknowledgement.
 * (spec/ticket/registry-rules.mu:16)
 */
function timesLeaseFromHeartbeat(x: TicketGiven): boolean {
  return strict(x)
}

/**
 * A follower's lease includes `acquireAfter`, and no later message shortens it. boothd takes the latest reported lease, and waits
 * for `acquireAfter` when that has expired. (spec/ticket/registry-rules.mu:20)
 */
function promiseCoversStop(x: TicketGiven): boolean {
  return strict(x)
}

/**
 * While its lease runs, a follower rejects the heartbeats and vote requests of other sites. boothd accepts a heartbeat whose term is
 * not older, and a vote request with the reason `StepDown`. (spec/ticket/registry-rules.mu:24)
 */
function honoursRunningLease(x: TicketGiven): boolean {
  return strict(x)
}

/**
 * A follower records the latest term for which it promised the lease, so that a delayed revoke, release or vote request of an
 * earlier term cannot end it. (spec/ticket/registry-rules.mu:28)
 */
function guardsPromisedTerm(x: TicketGiven): boolean {
  return strict(x)
}

/**
 * A member that starts without stored state is blank: it may have forgotten a promise. Its acknowledgement does not count towards
 * the majority of a new owner, unless all sites answer or an operator grants with `--immediate`.
 * (spec/ticket/registry-rules.mu:32)
 */
function discountsBlankMembers(x: TicketGiven): boolean {
  return strict(x)
}

/**
 * A member votes for one candidate in each term, and remembers that vote when a lease ends. A winner counts as having voted.
 * (spec/ticket/registry-rules.mu:37)
 */
function votesOncePerTerm(x: TicketGiven): boolean {
  return strict(x)
}

/**
 * A candidate with a majority waits only for the sites other than the former owner, and for no site if its own has the grant. boothd
 * waits for all members, or for the timeout. (spec/ticket/registry-rules.mu:41)
 */
function electsEarly(x: TicketGiven): boolean {
  return strict(x)
}

/**
 * A term that another member has reported, or in which another candidate got a vote, may have had an owner. The next election
 * therefore uses a later term. (spec/ticket/registry-rules.mu:45)
 */
function skipsContestedTerms(x: TicketGiven): boolean {
  return strict(x)
}

/**
 * A member rejects a heartbeat of a term that it knows to have ended, where boothd drops it. A confirmed owner then moves to a later
 * term, and so does a candidate that the rejecting member still names as the owner.
 * (spec/ticket/registry-rules.mu:49)
 */
function catchesUpOnTerm(x: TicketGiven): boolean {
  return strict(x)
}

/**
 * A candidate ignores a rejection that answers an earlier request, predates a later grant, or names the site that has just released
 * the ticket. (spec/ticket/registry-rules.mu:53)
 */
function ignoresStaleRejections(x: TicketGiven): boolean {
  return strict(x)
}

/**
 * A candidate that is rejected because of a running lease waits for at least `recheck`. boothd waits for at least `timeout`.
 * (spec/ticket/registry-rules.mu:56)
 */
function rechecksSoon(x: TicketGiven): boolean {
  return strict(x)
}

/**
 * Members store that the ticket has lost its owner, and report that in `MyIndex`. An election then follows even if all of them restart.
 * (spec/ticket/registry-rules.mu:59)
 */
function tracksVacancy(x: TicketGiven): boolean {
  return strict(x)
}

/**
 * A site that knows of no owner learns from `MyIndex` of a grant that it has missed. With `inquires`, it asks periodically.
 * (spec/ticket/registry-rules.mu:62)
 */
function learnsMissedGrants(x: TicketGiven): boolean {
  return strict(x)
}

/**
 * The owner answers a site's `AskStatus` with a heartbeat too. The acknowledgement carries that site's current offer.
 * (spec/ticket/registry-rules.mu:65)
 */
function pollsOffers(x: TicketGiven): boolean {
  return strict(x)
}

/**
 * A site revokes a grant that was in its CIB before the member started. boothd keeps it for at most one lease, and tries to reacquire
 * the ticket. (spec/ticket/registry-rules.mu:71)
 */
function revokesOldGrant(x: TicketGiven): boolean {
  return strict(x)
}

/**
 * A floating member that finds the grant in its cluster stands for election without an eligibility check. It renews that grant before
 * it begins a handover. (spec/ticket/registry-rules.mu:75)
 */
function renewsInheritedGrant(x: TicketGiven): boolean {
  return strict(x)
}

/**
 * A restarted owner that is not eligible for the election stops naming itself as the owner.
 * (spec/ticket/registry-rules.mu:78)
 */
function disownsWhenIneligible(x: TicketGiven): boolean {
  return strict(x)
}

/**
 * Resources count as active until the site reports their stop or, if they cannot be observed, for `acquireAfter`. A `Revoke` therefore
 * means that they have stopped. Without reports, booth's protocol assumes that they stop at once.
 * (spec/ticket/registry-rules.mu:84)
 */
function waitsForStop(x: TicketGiven): boolean {
  return strict(x)
}

/**
 * After a restart or the expiry of its own lease, a site whose resources may be active withholds its votes and acknowledgements until
 * they have had time to stop. (spec/ticket/registry-rules.mu:88)
 */
function withholdsVoteWhileActive(x: TicketGiven): boolean {
  return strict(x)
}

/**
 * A former owner whose resources may be active reacquires the ticket regardless of its bid, and releases it once they have stopped.
 * (spec/ticket/registry-rules.mu:91)
 */
function reacquiresWhileActive(x: TicketGiven): boolean {
  return strict(x)
}

/**
 * The owner hands the ticket over when its member or its whole cluster is shut down. boothd exits, and leaves the grant in the CIB.
 * (spec/ticket/registry-rules.mu:94)
 */
function handsOverOnShutdown(x: TicketGiven): boolean {
  return strict(x)
}

/**
 * Revokes and grants are ordered by `lastOwned`, the latest term that had an owner. boothd uses `term`, which failed elections
 * raise too. (spec/ticket/registry-rules.mu:100)
 */
function ordersByLastOwned(x: TicketGiven): boolean {
  return strict(x)
}

/**
 * A revoke succeeds only when a majority has acknowledged it, so that no election can undo it. boothd needs no acknowledgement.
 * (spec/ticket/registry-rules.mu:103)
 */
function revokesByMajority(x: TicketGiven): boolean {
  return strict(x)
}

/**
 * A grant waits for `acquireAfter` after a revoke whose resources may still be stopping: one that is not `drained`, or that was stored
 * before a restart. (spec/ticket/registry-rules.mu:107)
 */
function waitsAfterRevoke(x: TicketGiven): boolean {
  return strict(x)
}

/** spec/ticket/ticket.mu:208 */
function members({ config }: TicketGiven): SortedSet<NodeId> {
  return union(config.sites, config.arbitrators)
}

/** spec/ticket/ticket.mu:209 */
function others({ config, self }: TicketGiven): SortedSet<NodeId> {
  return without(union(config.sites, config.arbitrators), setOf<NodeId>([self]))
}

/** spec/ticket/ticket.mu:210 */
function isMajority(x: TicketGiven, voters: SortedSet<NodeId>): boolean {
  return 2 * size(voters) > size(members(x))
}

/** Whether this member may have forgotten a lease that it promised. (spec/ticket/ticket.mu:212) */
function isBlank(x: TicketReading): boolean {
  const { state } = x
  return discountsBlankMembers(x) && !state.complete
}

/** spec/ticket/ticket.mu:213 */
function isSite({ config, self }: TicketGiven): boolean {
  return has(config.sites, self)
}

/** Whether the ownership of this term is known to have ended. (spec/ticket/ticket.mu:215) */
function isOver({ state }: TicketReading, theirs: number): boolean {
  return state.revoked ? theirs <= state.lastOwned : theirs < state.committed
}

/** A silent member does not vote, acknowledge or stand for election. (spec/ticket/ticket.mu:217) */
function isSilent({ config, state }: TicketReading): boolean {
  return config.floating && !(state.resumed && state.principal)
}

/** Whether site `a` wins a tie against site `b`. (spec/ticket/ticket.mu:219) */
function precedes({ config }: TicketGiven, a: NodeId, b: NodeId): boolean {
  return has(keysOf(config.positions), a) && has(keysOf(config.positions), b)
    ? valueAt(config.positions, a, '220:73') < valueAt(config.positions, b, '220:95')
    : a < b
}

/**
 * A release needs another site that would take the ticket (`takers`). Without `assisted`, the stack has no `Candidacy` to make
 * offers, so the owner may always release. (spec/ticket/handover.mu:97)
 */
function mayRelease({ config, state }: TicketReading): boolean {
  return state.phase === 'Leader' && (state.releasing || size(state.takers) !== 0 || !config.assisted)
}

/**
 * As far as this member knows, the ticket is revoked or was never granted.
 * (spec/ticket/status-exchange.mu:55)
 */
function isIdle({ state }: TicketReading): boolean {
  return state.leader === null && !state.vacant
}

/**
 * Whether no other site can hold a lease. A blank member, which started without stored state, may have promised one to a site that
 * does not answer, so it does not count towards the majority of a new owner. (spec/ticket/lease.mu:111)
 */
function isSoleOwner(x: TicketReading): boolean {
  const { config, state } = x
  return state.confirmed ||
    state.forced ||
    isMajority(x, without(state.acked, state.blanks)) ||
    subset(config.sites, state.acked)
}

/**
 * Whether this is a former owner whose resources may still be active. It reacquires the ticket regardless of its bid, and releases
 * it when they have stopped. (spec/ticket/election.mu:29)
 */
function isStopping(x: TicketReading): boolean {
  const { state } = x
  return reacquiresWhileActive(x) && state.active && state.reason === 'Reacquire'
}

/**
 * The members whose votes a candidate awaits until the election timeout, even if it has a majority.
 * (spec/ticket/election.mu:149)
 */
function awaited(x: TicketReading): SortedSet<NodeId> {
  const { config, self, state } = x
  return !electsEarly(x)
    ? members(x)
    : state.granted ? emptySet<NodeId>() : without(config.sites, setOf<NodeId>([state.former ?? self]))
}

/** The number of votes for this site. (spec/ticket/election.mu:162) */
function mine({ self, state }: TicketReading): number {
  return size(setOf<NodeId>(pairs(state.votes).filter(([n, choice]) => choice === self).map(([n, choice]) => n)))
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
    { name: 'keeps', shape: KeepingShape, optional: true },
    { name: 'drift', shape: { kind: 'int' }, optional: true },
    { name: 'rounds', shape: { kind: 'int' }, optional: true },
    { name: 'recheck', shape: { kind: 'duration' }, optional: true },
    { name: 'reports', shape: { kind: 'bool' }, optional: true },
    { name: 'assisted', shape: { kind: 'bool' }, optional: true },
    { name: 'floating', shape: { kind: 'bool' }, optional: true },
    { name: 'inquires', shape: { kind: 'bool' }, optional: true },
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
    inquires: () => false,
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

const sites: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 248, column: 5, text: 'leader := None', field: 'leader' },
  /* 1 */ { kind: 'assign', file, line: 249, column: 5, text: 'term := 0', field: 'term' },
  /* 2 */ { kind: 'assign', file, line: 250, column: 5, text: 'lastOwned := -1', field: 'lastOwned' },
  /* 3 */ { kind: 'assign', file, line: 251, column: 5, text: 'revoked := false', field: 'revoked' },
  /* 4 */ { kind: 'assign', file, line: 252, column: 5, text: 'granted := false', field: 'granted' },
  /* 5 */ { kind: 'assign', file, line: 253, column: 5, text: 'active := false', field: 'active' },
  /* 6 */ { kind: 'assign', file, line: 254, column: 5, text: 'revoking := false', field: 'revoking' },
  /* 7 */ { kind: 'assign', file, line: 255, column: 5, text: 'vacant := false', field: 'vacant' },
  /* 8 */ { kind: 'assign', file, line: 256, column: 5, text: 'complete := false', field: 'complete' },
  /* 9 */ { kind: 'assign', file: 'spec/ticket/floating.mu', line: 37, column: 5, text: 'become Init', field: 'phase' },
  /* 10 */ { kind: 'assign', file: 'spec/ticket/floating.mu', line: 38, column: 5, text: 'complete := false', field: 'complete' },
  /* 11 */ { kind: 'if', file: 'spec/ticket/floating.mu', line: 39, column: 8, text: 'not revoked' },
  /* 12 */ { kind: 'assign', file: 'spec/ticket/floating.mu', line: 39, column: 22, text: 'committed := -1', field: 'committed' },
  /* 13 */ { kind: 'if', file: 'spec/ticket/floating.mu', line: 41, column: 8, text: 'active' },
  /* 14 */ { kind: 'assign', file: 'spec/ticket/floating.mu', line: 49, column: 5, text: 'become Init', field: 'phase' },
  /* 15 */ { kind: 'when', file: 'spec/ticket/bidding.mu', line: 36, column: 10, text: 'config.assisted and peer in config.sites', reason: 'bids are off, or the peer is not a site' },
  /* 16 */ { kind: 'assign', file: 'spec/ticket/bidding.mu', line: 37, column: 5, text: 'takers := if wouldTake(peerOffer) then takers + { peer: round } else takers - { peer }', field: 'takers' },
  /* 17 */ { kind: 'assign', file: 'spec/ticket/bidding.mu', line: 38, column: 5, text: 'claims := if reclaims(peerOffer, value) then { peer: round } + claims else claims - { peer }', field: 'claims' },
  /* 18 */ { kind: 'when', file: 'spec/ticket/bidding.mu', line: 39, column: 10, text: 'get(claims, peer) ?? round != round and not armed(damping) and not releasing', reason: 'no fail-back is due' },
  /* 19 */ { kind: 'when', file: 'spec/ticket/handover.mu', line: 13, column: 10, text: 'not releasing', reason: 'a release is in progress' },
  /* 20 */ { kind: 'assign', file: 'spec/ticket/handover.mu', line: 14, column: 5, text: 'releasing := true', field: 'releasing' },
  /* 21 */ { kind: 'when', file: 'spec/ticket/handover.mu', line: 25, column: 10, text: 'released is Some(last)', reason: 'the ticket has an owner again' },
  /* 22 */ { kind: 'if', file: 'spec/ticket/handover.mu', line: 27, column: 8, text: 'not leaving' },
  /* 23 */ { kind: 'assign', file: 'spec/ticket/handover.mu', line: 57, column: 5, text: 'committed := last', field: 'committed' },
  /* 24 */ { kind: 'assign', file: 'spec/ticket/handover.mu', line: 58, column: 5, text: 'lastOwned := last', field: 'lastOwned' },
  /* 25 */ { kind: 'assign', file: 'spec/ticket/handover.mu', line: 59, column: 5, text: 'become Init', field: 'phase' },
  /* 26 */ { kind: 'assign', file: 'spec/ticket/handover.mu', line: 61, column: 5, text: 'revoked := true', field: 'revoked' },
  /* 27 */ { kind: 'when', file: 'spec/ticket/handover.mu', line: 82, column: 10, text: 'not revoking', reason: 'a revoke is in progress' },
  /* 28 */ { kind: 'assign', file: 'spec/ticket/handover.mu', line: 83, column: 5, text: 'revoking := true', field: 'revoking' },
  /* 29 */ { kind: 'if', file: 'spec/ticket/handover.mu', line: 100, column: 8, text: 'config.assisted' },
  /* 30 */ { kind: 'when', file: 'spec/ticket/handover.mu', line: 133, column: 10, text: 'not (renewsInheritedGrant() and armed(inherited))', reason: 'the grant in the cluster has to be renewed first' },
  /* 31 */ { kind: 'if', file: 'spec/ticket/handover.mu', line: 134, column: 8, text: 'granted and config.reports' },
  /* 32 */ { kind: 'if', file: 'spec/ticket/handover.mu', line: 136, column: 15, text: 'granted' },
  /* 33 */ { kind: 'when', file: 'spec/ticket/handover.mu', line: 144, column: 10, text: 'not active', reason: 'resources may still be active' },
  /* 34 */ { kind: 'if', file: 'spec/ticket/handover.mu', line: 147, column: 8, text: 'revoking and leader == Some(self)' },
  /* 35 */ { kind: 'if', file: 'spec/ticket/handover.mu', line: 149, column: 15, text: '(leaving or releasing) and leader == Some(self)' },
  /* 36 */ { kind: 'assign', file: 'spec/ticket/handover.mu', line: 152, column: 7, text: 'released := Some(term)', field: 'released' },
  /* 37 */ { kind: 'if', file: 'spec/ticket/handover.mu', line: 154, column: 10, text: 'not leaving' },
  /* 38 */ { kind: 'assign', file: 'spec/ticket/handover.mu', line: 156, column: 7, text: 'term := term + 1', field: 'term' },
  /* 39 */ { kind: 'if', file: 'spec/ticket/handover.mu', line: 159, column: 8, text: 'revoking and revoked and asked == None' },
  /* 40 */ { kind: 'if', file: 'spec/ticket/handover.mu', line: 164, column: 8, text: 'revoked and not revokesByMajority()' },
  /* 41 */ { kind: 'if', file: 'spec/ticket/handover.mu', line: 169, column: 8, text: 'revoking' },
  /* 42 */ { kind: 'if', file: 'spec/ticket/handover.mu', line: 170, column: 8, text: 'revoking and result == Success' },
  /* 43 */ { kind: 'assign', file: 'spec/ticket/handover.mu', line: 171, column: 5, text: 'revoking := false', field: 'revoking' },
  /* 44 */ { kind: 'when', file: 'spec/ticket/handover.mu', line: 177, column: 10, text: 'leaving', reason: 'no shutdown waits' },
  /* 45 */ { kind: 'assign', file: 'spec/ticket/handover.mu', line: 178, column: 5, text: 'leaving := false', field: 'leaving' },
  /* 46 */ { kind: 'assign', file: 'spec/ticket/handover.mu', line: 179, column: 5, text: 'retired := true', field: 'retired' },
  /* 47 */ { kind: 'when', file: 'spec/ticket/site-grant.mu', line: 9, column: 10, text: 'self in config.sites', reason: 'an arbitrator has no CIB' },
  /* 48 */ { kind: 'assign', file: 'spec/ticket/site-grant.mu', line: 10, column: 5, text: 'granted := grant', field: 'granted' },
  /* 49 */ { kind: 'if', file: 'spec/ticket/site-grant.mu', line: 13, column: 8, text: 'grant' },
  /* 50 */ { kind: 'assign', file: 'spec/ticket/site-grant.mu', line: 14, column: 7, text: 'active := true', field: 'active' },
  /* 51 */ { kind: 'assign', file: 'spec/ticket/site-grant.mu', line: 15, column: 7, text: 'unverified := false', field: 'unverified' },
  /* 52 */ { kind: 'if', file: 'spec/ticket/site-grant.mu', line: 18, column: 15, text: 'not config.reports' },
  /* 53 */ { kind: 'if', file: 'spec/ticket/site-grant.mu', line: 25, column: 8, text: 'not waitsForStop()' },
  /* 54 */ { kind: 'assign', file: 'spec/ticket/site-grant.mu', line: 25, column: 29, text: 'active := false', field: 'active' },
  /* 55 */ { kind: 'if', file: 'spec/ticket/site-grant.mu', line: 25, column: 55, text: 'active and not armed(grace)' },
  /* 56 */ { kind: 'if', file: 'spec/ticket/status-exchange.mu', line: 58, column: 8, text: 'config.inquires and learnsMissedGrants() and isSite()' },
  /* 57 */ { kind: 'assign', file: 'spec/ticket/status-exchange.mu', line: 70, column: 5, text: 'revoked := false', field: 'revoked' },
  /* 58 */ { kind: 'assign', file: 'spec/ticket/status-exchange.mu', line: 71, column: 5, text: 'vacant := true', field: 'vacant' },
  /* 59 */ { kind: 'assign', file: 'spec/ticket/status-exchange.mu', line: 72, column: 5, text: 'lastOwned := owned', field: 'lastOwned' },
  /* 60 */ { kind: 'if', file: 'spec/ticket/status-exchange.mu', line: 73, column: 8, text: 'asked == Some(OfRevoke)' },
  /* 61 */ { kind: 'assign', file: 'spec/ticket/status-exchange.mu', line: 73, column: 34, text: 'asked := None', field: 'asked' },
  /* 62 */ { kind: 'assign', file: 'spec/ticket/lease.mu', line: 14, column: 5, text: 'become Follower', field: 'phase' },
  /* 63 */ { kind: 'if', file: 'spec/ticket/lease.mu', line: 16, column: 8, text: 'guardsPromisedTerm()' },
  /* 64 */ { kind: 'assign', file: 'spec/ticket/lease.mu', line: 16, column: 31, text: 'promisedTerm := latest', field: 'pledged' },
  /* 65 */ { kind: 'if', file: 'spec/ticket/lease.mu', line: 17, column: 8, text: 'source == owner' },
  /* 66 */ { kind: 'assign', file: 'spec/ticket/lease.mu', line: 18, column: 5, text: 'revoked := false', field: 'revoked' },
  /* 67 */ { kind: 'assign', file: 'spec/ticket/lease.mu', line: 19, column: 5, text: 'term := theirs', field: 'term' },
  /* 68 */ { kind: 'assign', file: 'spec/ticket/lease.mu', line: 20, column: 5, text: 'lastOwned := max(lastOwned, theirs)', field: 'lastOwned' },
  /* 69 */ { kind: 'if', file: 'spec/ticket/lease.mu', line: 22, column: 8, text: 'granted' },
  /* 70 */ { kind: 'assign', file: 'spec/ticket/lease.mu', line: 23, column: 5, text: 'committed := min(committed, theirs)', field: 'committed' },
  /* 71 */ { kind: 'assign', file: 'spec/ticket/lease.mu', line: 48, column: 5, text: 'committed := term', field: 'committed' },
  /* 72 */ { kind: 'assign', file: 'spec/ticket/lease.mu', line: 49, column: 5, text: 'become Follower', field: 'phase' },
  /* 73 */ { kind: 'assign', file: 'spec/ticket/lease.mu', line: 51, column: 5, text: 'vacant := tracksVacancy()', field: 'vacant' },
  /* 74 */ { kind: 'when', file: 'spec/ticket/lease.mu', line: 52, column: 10, text: 'isSite()', reason: 'an arbitrator only votes' },
  /* 75 */ { kind: 'assign', file: 'spec/ticket/lease.mu', line: 54, column: 5, text: 'reason := why', field: 'reason' },
  /* 76 */ { kind: 'if', file: 'spec/ticket/lease.mu', line: 55, column: 8, text: 'electsEarly() and last != Some(self)' },
  /* 77 */ { kind: 'assign', file: 'spec/ticket/lease.mu', line: 55, column: 47, text: 'former := last', field: 'former' },
  /* 78 */ { kind: 'if', file: 'spec/ticket/lease.mu', line: 57, column: 8, text: 'former is Some(_) and size(config.sites) == 2' },
  /* 79 */ { kind: 'if', file: 'spec/ticket/lease.mu', line: 61, column: 8, text: 'timesLeaseFromHeartbeat()' },
  /* 80 */ { kind: 'assign', file: 'spec/ticket/lease.mu', line: 62, column: 7, text: 'takers := { n: last for n, last in takers where last == round }', field: 'takers' },
  /* 81 */ { kind: 'assign', file: 'spec/ticket/lease.mu', line: 63, column: 7, text: 'round := (round + 1) mod config.rounds', field: 'round' },
  /* 82 */ { kind: 'assign', file: 'spec/ticket/lease.mu', line: 115, column: 5, text: 'complete := discountsBlankMembers()', field: 'complete' },
  /* 83 */ { kind: 'assign', file: 'spec/ticket/lease.mu', line: 123, column: 5, text: 'confirmed := true', field: 'confirmed' },
  /* 84 */ { kind: 'assign', file: 'spec/ticket/lease.mu', line: 124, column: 5, text: 'forced := false', field: 'forced' },
  /* 85 */ { kind: 'if', file: 'spec/ticket/lease.mu', line: 130, column: 8, text: 'not willing' },
  /* 86 */ { kind: 'assign', file: 'spec/ticket/lease.mu', line: 130, column: 22, text: 'releasing := true', field: 'releasing' },
  /* 87 */ { kind: 'if', file: 'spec/ticket/lease.mu', line: 131, column: 8, text: 'revoking or leaving or releasing' },
  /* 88 */ { kind: 'if', file: 'spec/ticket/lease.mu', line: 133, column: 15, text: 'armed(commit) or armed(stopping)' },
  /* 89 */ { kind: 'when', file: 'spec/ticket/lease.mu', line: 142, column: 10, text: 'confirmed and not armed(commit) and not armed(stopping)', reason: 'another site may own the ticket, or may still be stopping' },
  /* 90 */ { kind: 'when', file: 'spec/ticket/lease.mu', line: 144, column: 10, text: 'not revoking and not leaving and not releasing and not retired', reason: 'the ticket is being handed over' },
  /* 91 */ { kind: 'when', file: 'spec/ticket/lease.mu', line: 145, column: 10, text: 'not timesLeaseFromHeartbeat() or left(expires) > 0s', reason: 'the lease is over' },
  /* 92 */ { kind: 'if', file: 'spec/ticket/lease.mu', line: 146, column: 8, text: 'not granted' },
  /* 93 */ { kind: 'assign', file: 'spec/ticket/lease.mu', line: 147, column: 5, text: 'unanswered := {}', field: 'unanswered' },
  /* 94 */ { kind: 'when', file: 'spec/ticket/lease.mu', line: 195, column: 10, text: 'not armed(hold)', reason: 'resources may still be active here' },
  /* 95 */ { kind: 'assign', file, line: 275, column: 5, text: 'leader := owner', field: 'leader' },
  /* 96 */ { kind: 'assign', file, line: 276, column: 5, text: 'votedFor := None', field: 'votedFor' },
  /* 97 */ { kind: 'assign', file, line: 277, column: 5, text: 'asked := None', field: 'asked' },
  /* 98 */ { kind: 'assign', file, line: 278, column: 5, text: 'acked := {}', field: 'acked' },
  /* 99 */ { kind: 'assign', file, line: 279, column: 5, text: 'blanks := {}', field: 'blanks' },
  /* 100 */ { kind: 'assign', file, line: 280, column: 5, text: 'forced := false', field: 'forced' },
  /* 101 */ { kind: 'assign', file, line: 281, column: 5, text: 'vacant := false', field: 'vacant' },
  /* 102 */ { kind: 'assign', file, line: 282, column: 5, text: 'retry := 0', field: 'retry' },
  /* 103 */ { kind: 'assign', file, line: 283, column: 5, text: 'releasing := false', field: 'releasing' },
  /* 104 */ { kind: 'assign', file, line: 284, column: 5, text: 'consulting := false', field: 'consulting' },
  /* 105 */ { kind: 'assign', file, line: 285, column: 5, text: 'former := None', field: 'former' },
  /* 106 */ { kind: 'assign', file, line: 286, column: 5, text: 'deferred := 0', field: 'deferred' },
  /* 107 */ { kind: 'assign', file, line: 287, column: 5, text: 'released := None', field: 'released' },
  /* 108 */ { kind: 'assign', file, line: 288, column: 5, text: 'promisedTerm := 0', field: 'pledged' },
  /* 109 */ { kind: 'when', file: 'spec/ticket/election.mu', line: 15, column: 10, text: 'not retired and not isSilent() and isSite()', reason: 'this member cannot own the ticket' },
  /* 110 */ { kind: 'when', file: 'spec/ticket/election.mu', line: 16, column: 10, text: 'why == Admin or revoking or not armed(abstain)', reason: 'the other sites go first' },
  /* 111 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 17, column: 8, text: 'config.assisted and not revoking and not (renewsInheritedGrant() and granted)' },
  /* 112 */ { kind: 'when', file: 'spec/ticket/election.mu', line: 18, column: 12, text: 'why == Admin or not consulting', reason: 'it has asked' },
  /* 113 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 19, column: 7, text: 'reason := why', field: 'reason' },
  /* 114 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 20, column: 7, text: 'consulting := true', field: 'consulting' },
  /* 115 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 54, column: 5, text: 'consulting := false', field: 'consulting' },
  /* 116 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 55, column: 8, text: 'committed >= term' },
  /* 117 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 55, column: 28, text: 'term := term + 1', field: 'term' },
  /* 118 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 56, column: 5, text: 'term := max(term, votedTerm + 1, lastOwned + 1)', field: 'term' },
  /* 119 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 57, column: 5, text: 'become Candidate', field: 'phase' },
  /* 120 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 58, column: 5, text: 'leader := None', field: 'leader' },
  /* 121 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 59, column: 5, text: 'votedFor := Some(self)', field: 'votedFor' },
  /* 122 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 60, column: 5, text: 'votes := { self: self }', field: 'votes' },
  /* 123 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 61, column: 5, text: 'reason := why', field: 'reason' },
  /* 124 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 70, column: 5, text: 'term := max(term, theirs)', field: 'term' },
  /* 125 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 71, column: 8, text: 'skipsContestedTerms()' },
  /* 126 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 71, column: 32, text: 'committed := term', field: 'committed' },
  /* 127 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 105, column: 5, text: 'votedTerm := term', field: 'spent' },
  /* 128 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 106, column: 5, text: 'votedCandidate := Some(choice)', field: 'spentOn' },
  /* 129 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 112, column: 8, text: 'newer' },
  /* 130 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 113, column: 7, text: 'term := theirs', field: 'term' },
  /* 131 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 114, column: 7, text: 'votedFor := None', field: 'votedFor' },
  /* 132 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 116, column: 5, text: 'votedFor := if votesOncePerTerm() and theirs <= votedTerm then votedCandidate else Some(votedFor ?? peer)', field: 'votedFor' },
  /* 133 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 117, column: 8, text: 'votesOncePerTerm() and theirs > votedTerm and votedFor == Some(peer)' },
  /* 134 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 118, column: 8, text: 'not armed(expires)' },
  /* 135 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 119, column: 7, text: 'leader := None', field: 'leader' },
  /* 136 */ { kind: 'when', file: 'spec/ticket/election.mu', line: 125, column: 10, text: 'phase == Follower or phase == Candidate and newer', reason: 'this member has no election of its own to postpone' },
  /* 137 */ { kind: 'when', file: 'spec/ticket/election.mu', line: 126, column: 10, text: 'not armed(expires)', reason: 'the owner is reacquiring the ticket' },
  /* 138 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 127, column: 5, text: 'become Follower', field: 'phase' },
  /* 139 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 129, column: 8, text: 'self in config.sites' },
  /* 140 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 222, column: 8, text: 'votesOncePerTerm()' },
  /* 141 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 223, column: 5, text: 'become Leader', field: 'phase' },
  /* 142 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 225, column: 5, text: 'forced := vouched', field: 'forced' },
  /* 143 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 226, column: 5, text: 'revoked := false', field: 'revoked' },
  /* 144 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 227, column: 5, text: 'committed := term', field: 'committed' },
  /* 145 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 228, column: 5, text: 'lastOwned := term', field: 'lastOwned' },
  /* 146 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 229, column: 8, text: 'not safe' },
  /* 147 */ { kind: 'assign', file, line: 319, column: 5, text: 'asked := Some(request)', field: 'asked' },
  /* 148 */ { kind: 'assign', file, line: 320, column: 5, text: 'acked := { self }', field: 'acked' },
  /* 149 */ { kind: 'assign', file, line: 321, column: 5, text: 'blanks := if isBlank() then { self } else {}', field: 'blanks' },
  /* 150 */ { kind: 'assign', file, line: 322, column: 5, text: 'retry := 0', field: 'retry' },
  /* 151 */ { kind: 'when', file, line: 357, column: 10, text: 'asked is Some(request)', reason: 'no request is outstanding' },
  /* 152 */ { kind: 'if', file, line: 358, column: 8, text: 'retry < config.retries' },
  /* 153 */ { kind: 'assign', file, line: 359, column: 7, text: 'retry := retry + 1', field: 'retry' },
  /* 154 */ { kind: 'assign', file, line: 363, column: 7, text: 'asked := None', field: 'asked' },
  /* 155 */ { kind: 'if', file, line: 365, column: 10, text: 'request == OfHeartbeat' },
  /* 156 */ { kind: 'if', file, line: 367, column: 17, text: 'request == OfRevoke and revoking' },
  /* 157 */ { kind: 'if', file, line: 224, column: 8, text: 'config.volatile or config.floating' },
  /* 158 */ { kind: 'when', file, line: 225, column: 10, text: 'not config.floating', reason: 'a floating member waits for the state in its cluster' },
  /* 159 */ { kind: 'if', file, line: 226, column: 8, text: 'leader is Some(_) or revoked or vacant and not isSite()' },
  /* 160 */ { kind: 'assign', file, line: 226, column: 66, text: 'committed := term', field: 'committed' },
  /* 161 */ { kind: 'if', file, line: 227, column: 8, text: 'tracksVacancy() and leader == Some(self)' },
  /* 162 */ { kind: 'assign', file, line: 227, column: 51, text: 'vacant := true', field: 'vacant' },
  /* 163 */ { kind: 'if', file, line: 228, column: 8, text: 'isBlank()' },
  /* 164 */ { kind: 'if', file, line: 229, column: 8, text: 'granted or isBlank() and config.reports' },
  /* 165 */ { kind: 'assign', file, line: 229, column: 50, text: 'active := true', field: 'active' },
  /* 166 */ { kind: 'assign', file, line: 230, column: 5, text: 'unverified := waitsForStop() and active and config.assisted', field: 'unverified' },
  /* 167 */ { kind: 'if', file, line: 231, column: 8, text: 'withholdsVoteWhileActive() and active' },
  /* 168 */ { kind: 'if', file, line: 232, column: 8, text: 'granted and not revokesOldGrant()' },
  /* 169 */ { kind: 'if', file, line: 232, column: 68, text: 'active' },
  /* 170 */ { kind: 'if', file, line: 234, column: 8, text: 'waitsAfterRevoke() and revoked' },
  /* 171 */ { kind: 'if', file, line: 235, column: 8, text: 'leader is Some(_) and leader != Some(self)' },
  /* 172 */ { kind: 'assign', file, line: 237, column: 7, text: 'become Follower', field: 'phase' },
  /* 173 */ { kind: 'if', file, line: 238, column: 10, text: 'guardsPromisedTerm()' },
  /* 174 */ { kind: 'assign', file, line: 238, column: 33, text: 'promisedTerm := term', field: 'pledged' },
  /* 175 */ { kind: 'assign', file, line: 259, column: 20, text: 'complete := true', field: 'complete' },
  /* 176 */ { kind: 'when', file: 'spec/ticket/floating.mu', line: 9, column: 10, text: 'config.floating and not resumed', reason: 'the member has its own state' },
  /* 177 */ { kind: 'assign', file: 'spec/ticket/floating.mu', line: 10, column: 5, text: 'resumed := true', field: 'resumed' },
  /* 178 */ { kind: 'assign', file: 'spec/ticket/floating.mu', line: 11, column: 5, text: 'revoked := wasRevoked', field: 'revoked' },
  /* 179 */ { kind: 'assign', file: 'spec/ticket/floating.mu', line: 12, column: 5, text: 'revoking := wasRevoking', field: 'revoking' },
  /* 180 */ { kind: 'assign', file: 'spec/ticket/floating.mu', line: 13, column: 5, text: 'vacant := inUse and not revoked', field: 'vacant' },
  /* 181 */ { kind: 'if', file: 'spec/ticket/floating.mu', line: 14, column: 8, text: 'inUse or revoked' },
  /* 182 */ { kind: 'assign', file: 'spec/ticket/floating.mu', line: 14, column: 27, text: 'lastOwned := last', field: 'lastOwned' },
  /* 183 */ { kind: 'if', file: 'spec/ticket/floating.mu', line: 15, column: 8, text: 'revoked' },
  /* 184 */ { kind: 'assign', file: 'spec/ticket/floating.mu', line: 16, column: 7, text: 'term := last', field: 'term' },
  /* 185 */ { kind: 'assign', file: 'spec/ticket/floating.mu', line: 17, column: 7, text: 'committed := last', field: 'committed' },
  /* 186 */ { kind: 'assign', file: 'spec/ticket/floating.mu', line: 20, column: 5, text: 'active := true', field: 'active' },
  /* 187 */ { kind: 'if', file: 'spec/ticket/floating.mu', line: 21, column: 8, text: 'principal' },
  /* 188 */ { kind: 'if', file: 'spec/ticket/floating.mu', line: 22, column: 8, text: 'principal and validFor > 0s and not revoked' },
  /* 189 */ { kind: 'assign', file: 'spec/ticket/floating.mu', line: 25, column: 7, text: 'granted := true', field: 'granted' },
  /* 190 */ { kind: 'assign', file: 'spec/ticket/floating.mu', line: 26, column: 7, text: 'vacant := true', field: 'vacant' },
  /* 191 */ { kind: 'if', file: 'spec/ticket/bidding.mu', line: 10, column: 8, text: 'newOffer != offer and phase == Follower and armed(expires)' },
  /* 192 */ { kind: 'assign', file: 'spec/ticket/bidding.mu', line: 14, column: 5, text: 'offer := newOffer', field: 'offer' },
  /* 193 */ { kind: 'assign', file: 'spec/ticket/bidding.mu', line: 15, column: 5, text: 'value := bid', field: 'value' },
  /* 194 */ { kind: 'assign', file: 'spec/ticket/bidding.mu', line: 16, column: 5, text: 'willing := isWilling', field: 'willing' },
  /* 195 */ { kind: 'assign', file: 'spec/ticket/bidding.mu', line: 17, column: 5, text: 'principal := actsForSite', field: 'principal' },
  /* 196 */ { kind: 'if', file: 'spec/ticket/bidding.mu', line: 18, column: 8, text: 'isSilent() and not wasSilent' },
  /* 197 */ { kind: 'if', file: 'spec/ticket/bidding.mu', line: 20, column: 15, text: 'wasSilent and not isSilent()' },
  /* 198 */ { kind: 'if', file: 'spec/ticket/bidding.mu', line: 23, column: 8, text: 'phase == Leader and not willing' },
  /* 199 */ { kind: 'when', file: 'spec/ticket/bidding.mu', line: 24, column: 10, text: 'newOffer is Some(_) and wouldTake(newOffer) and leader == None and not revoked', reason: 'this site has no reason to start an election' },
  /* 200 */ { kind: 'assign', file: 'spec/ticket/bidding.mu', line: 26, column: 5, text: 'vacant := true', field: 'vacant' },
  /* 201 */ { kind: 'if', file: 'spec/ticket/bidding.mu', line: 27, column: 8, text: 'phase == Init and not armed(retryTimeout)' },
  /* 202 */ { kind: 'if', file: 'spec/ticket/bidding.mu', line: 28, column: 8, text: 'phase == Follower and not armed(retryTimeout) and not consulting' },
  /* 203 */ { kind: 'if', file: 'spec/ticket/bidding.mu', line: 45, column: 8, text: 'leader == None and not armed(retryTimeout)' },
  /* 204 */ { kind: 'when', file: 'spec/ticket/handover.mu', line: 19, column: 10, text: 'retry < config.retries', reason: 'the lease will expire at the members that missed the release' },
  /* 205 */ { kind: 'assign', file: 'spec/ticket/handover.mu', line: 20, column: 5, text: 'retry := retry + 1', field: 'retry' },
  /* 206 */ { kind: 'when', file: 'spec/ticket/handover.mu', line: 31, column: 10, text: 'handsOverOnShutdown() and mayRelease()', reason: 'the ticket cannot be released to another site' },
  /* 207 */ { kind: 'when', file: 'spec/ticket/handover.mu', line: 36, column: 10, text: 'not isSilent()', reason: 'another partition may act for this site' },
  /* 208 */ { kind: 'when', file: 'spec/ticket/handover.mu', line: 39, column: 10, text: 'revoked or leader == Some(peer) or unowned', reason: 'the sender is not the owner' },
  /* 209 */ { kind: 'when', file: 'spec/ticket/handover.mu', line: 40, column: 10, text: 'revoked or not guardsPromisedTerm() or unowned or theirs >= max(term, promisedTerm)', reason: 'the ticket was granted again after that revoke' },
  /* 210 */ { kind: 'if', file: 'spec/ticket/handover.mu', line: 42, column: 8, text: 'not revoked' },
  /* 211 */ { kind: 'if', file: 'spec/ticket/handover.mu', line: 44, column: 10, text: 'waitsAfterRevoke() and not drained' },
  /* 212 */ { kind: 'if', file: 'spec/ticket/handover.mu', line: 45, column: 10, text: 'revoking' },
  /* 213 */ { kind: 'if', file: 'spec/ticket/handover.mu', line: 47, column: 8, text: 'ordersByLastOwned()' },
  /* 214 */ { kind: 'assign', file: 'spec/ticket/handover.mu', line: 49, column: 7, text: 'lastOwned := max(lastOwned, theirs)', field: 'lastOwned' },
  /* 215 */ { kind: 'where', file: 'spec/ticket/handover.mu', line: 70, column: 15, text: 'isSilent()' },
  /* 216 */ { kind: 'where', file: 'spec/ticket/handover.mu', line: 71, column: 18, text: 'not vacant and not revoking and not granted' },
  /* 217 */ { kind: 'where', file: 'spec/ticket/handover.mu', line: 72, column: 18, text: 'not isSite()' },
  /* 218 */ { kind: 'where', file: 'spec/ticket/handover.mu', line: 73, column: 25, text: 'owner != self' },
  /* 219 */ { kind: 'if', file: 'spec/ticket/handover.mu', line: 76, column: 12, text: 'revoking' },
  /* 220 */ { kind: 'where', file: 'spec/ticket/handover.mu', line: 90, column: 25, text: 'owner != self' },
  /* 221 */ { kind: 'if', file: 'spec/ticket/handover.mu', line: 91, column: 15, text: 'mayRelease()' },
  /* 222 */ { kind: 'when', file: 'spec/ticket/handover.mu', line: 109, column: 10, text: 'isSite() and not isSilent()', reason: 'this member cannot own the ticket' },
  /* 223 */ { kind: 'if', file: 'spec/ticket/handover.mu', line: 111, column: 8, text: 'ours and command == ToRevoke' },
  /* 224 */ { kind: 'if', file: 'spec/ticket/handover.mu', line: 111, column: 58, text: 'ours and mayRelease()' },
  /* 225 */ { kind: 'assign', file: 'spec/ticket/handover.mu', line: 123, column: 5, text: 'leaving := true', field: 'leaving' },
  /* 226 */ { kind: 'if', file: 'spec/ticket/handover.mu', line: 124, column: 8, text: 'handsOverOnShutdown() and not config.floating and leader == Some(self)' },
  /* 227 */ { kind: 'when', file: 'spec/ticket/site-grant.mu', line: 29, column: 10, text: 'not granted or revoking or leaving or releasing', reason: 'the ticket is granted again' },
  /* 228 */ { kind: 'assign', file: 'spec/ticket/site-grant.mu', line: 31, column: 21, text: 'active := false', field: 'active' },
  /* 229 */ { kind: 'if', file: 'spec/ticket/site-grant.mu', line: 36, column: 8, text: 'status in { AllStopped, LeftRunning }' },
  /* 230 */ { kind: 'assign', file: 'spec/ticket/site-grant.mu', line: 36, column: 48, text: 'unverified := false', field: 'unverified' },
  /* 231 */ { kind: 'assign', file: 'spec/ticket/site-grant.mu', line: 41, column: 5, text: 'active := false', field: 'active' },
  /* 232 */ { kind: 'if', file: 'spec/ticket/site-grant.mu', line: 46, column: 8, text: 'phase != Leader' },
  /* 233 */ { kind: 'if', file: 'spec/ticket/site-grant.mu', line: 51, column: 8, text: 'phase == Init and leader == None and not revoked' },
  /* 234 */ { kind: 'assign', file: 'spec/ticket/site-grant.mu', line: 52, column: 7, text: 'leader := Some(self)', field: 'leader' },
  /* 235 */ { kind: 'assign', file: 'spec/ticket/site-grant.mu', line: 53, column: 7, text: 'term := max(term, theirs)', field: 'term' },
  /* 236 */ { kind: 'assign', file: 'spec/ticket/site-grant.mu', line: 54, column: 7, text: 'committed := term', field: 'committed' },
  /* 237 */ { kind: 'assign', file: 'spec/ticket/site-grant.mu', line: 55, column: 7, text: 'lastOwned := max(lastOwned, theirs)', field: 'lastOwned' },
  /* 238 */ { kind: 'when', file: 'spec/ticket/site-grant.mu', line: 58, column: 10, text: 'phase != Leader', reason: 'the next renewal replaces the grant' },
  /* 239 */ { kind: 'assign', file: 'spec/ticket/site-grant.mu', line: 59, column: 5, text: 'active := true', field: 'active' },
  /* 240 */ { kind: 'if', file: 'spec/ticket/site-grant.mu', line: 60, column: 8, text: 'revokesOldGrant() or leader is Some(_) and leader != Some(self) or revoked' },
  /* 241 */ { kind: 'assign', file: 'spec/ticket/site-grant.mu', line: 63, column: 7, text: 'granted := true', field: 'granted' },
  /* 242 */ { kind: 'when', file: 'spec/ticket/status-exchange.mu', line: 7, column: 10, text: 'not isSilent()', reason: 'another partition may act for this site' },
  /* 243 */ { kind: 'if', file: 'spec/ticket/status-exchange.mu', line: 16, column: 8, text: 'pollsOffers() and config.assisted and phase == Leader and asked != Some(OfHeartbeat) and peer in config.sites' },
  /* 244 */ { kind: 'when', file: 'spec/ticket/status-exchange.mu', line: 30, column: 10, text: 'not isSilent()', reason: 'another partition may act for this site' },
  /* 245 */ { kind: 'if', file: 'spec/ticket/status-exchange.mu', line: 32, column: 8, text: 'learnsMissedGrants() and isSite() and isIdle() and theirOwned ?? -1 > lastOwned' },
  /* 246 */ { kind: 'if', file: 'spec/ticket/status-exchange.mu', line: 38, column: 8, text: 'tracksVacancy() and (isVacant or owner == Some(self)) and phase == Init and committed < 0 and isSite()' },
  /* 247 */ { kind: 'assign', file: 'spec/ticket/status-exchange.mu', line: 39, column: 7, text: 'vacant := true', field: 'vacant' },
  /* 248 */ { kind: 'when', file: 'spec/ticket/status-exchange.mu', line: 43, column: 10, text: 'validFor > 0s and not isOver(theirs)', reason: 'the peer knows of no current owner' },
  /* 249 */ { kind: 'when', file: 'spec/ticket/status-exchange.mu', line: 44, column: 10, text: 'not armed(expires)', reason: 'this member already knows of a lease' },
  /* 250 */ { kind: 'where', file: 'spec/ticket/status-exchange.mu', line: 47, column: 23, text: 'one == self' },
  /* 251 */ { kind: 'when', file: 'spec/ticket/status-exchange.mu', line: 63, column: 10, text: 'isIdle() and not isSilent()', reason: 'the ticket is known to be in use, or this member does not act for its site' },
  /* 252 */ { kind: 'if', file: 'spec/ticket/lease.mu', line: 29, column: 8, text: 'promiseCoversStop() or config.acquireAfter == 0s' },
  /* 253 */ { kind: 'if', file: 'spec/ticket/lease.mu', line: 35, column: 8, text: 'withholdsVoteWhileActive() and active' },
  /* 254 */ { kind: 'if', file: 'spec/ticket/lease.mu', line: 71, column: 8, text: 'config.assisted' },
  /* 255 */ { kind: 'if', file: 'spec/ticket/lease.mu', line: 79, column: 8, text: 'phase == Leader and request == OfHeartbeat and theirs == term and theirRound == round' },
  /* 256 */ { kind: 'when', file: 'spec/ticket/lease.mu', line: 82, column: 10, text: 'asked == Some(request) and (theirs == term or ordersByLastOwned() and request == OfRevoke and theirs >= lastOwned)', reason: 'no such acknowledgement is awaited' },
  /* 257 */ { kind: 'when', file: 'spec/ticket/lease.mu', line: 85, column: 10, text: 'request != OfHeartbeat or owner == Some(self) and theirRound == round', reason: 'the acknowledgement is for another heartbeat' },
  /* 258 */ { kind: 'when', file: 'spec/ticket/lease.mu', line: 87, column: 10, text: 'request != OfHeartbeat or not timesLeaseFromHeartbeat() or left(pendingLease) > 0s and left(expires) > 0s', reason: 'the lease is over' },
  /* 259 */ { kind: 'assign', file: 'spec/ticket/lease.mu', line: 89, column: 5, text: 'acked := acked + { peer }', field: 'acked' },
  /* 260 */ { kind: 'if', file: 'spec/ticket/lease.mu', line: 90, column: 8, text: 'blank and discountsBlankMembers() and not confirmed' },
  /* 261 */ { kind: 'assign', file: 'spec/ticket/lease.mu', line: 90, column: 62, text: 'blanks := blanks + { peer }', field: 'blanks' },
  /* 262 */ { kind: 'assign', file: 'spec/ticket/lease.mu', line: 91, column: 5, text: 'unanswered := unanswered - { peer }', field: 'unanswered' },
  /* 263 */ { kind: 'if', file: 'spec/ticket/lease.mu', line: 92, column: 8, text: 'config.sites subset acked' },
  /* 264 */ { kind: 'if', file: 'spec/ticket/lease.mu', line: 93, column: 8, text: 'request == OfHeartbeat and isMajority(acked)' },
  /* 265 */ { kind: 'assign', file: 'spec/ticket/lease.mu', line: 94, column: 7, text: 'unanswered := if isSoleOwner() and not armed(commit) then {} else config.sites - acked', field: 'unanswered' },
  /* 266 */ { kind: 'if', file: 'spec/ticket/lease.mu', line: 95, column: 10, text: 'isSoleOwner()' },
  /* 267 */ { kind: 'if', file: 'spec/ticket/lease.mu', line: 95, column: 46, text: 'armed(commit)' },
  /* 268 */ { kind: 'if', file: 'spec/ticket/lease.mu', line: 96, column: 15, text: 'request == OfUpdate and not granted' },
  /* 269 */ { kind: 'if', file: 'spec/ticket/lease.mu', line: 98, column: 15, text: 'request == OfRevoke and isMajority(acked)' },
  /* 270 */ { kind: 'if', file: 'spec/ticket/lease.mu', line: 101, column: 8, text: 'acked == members()' },
  /* 271 */ { kind: 'assign', file: 'spec/ticket/lease.mu', line: 102, column: 7, text: 'asked := None', field: 'asked' },
  /* 272 */ { kind: 'when', file: 'spec/ticket/lease.mu', line: 162, column: 10, text: 'not isSilent()', reason: 'another partition may act for this site' },
  /* 273 */ { kind: 'if', file: 'spec/ticket/lease.mu', line: 164, column: 8, text: 'isOver(theirs)' },
  /* 274 */ { kind: 'if', file: 'spec/ticket/lease.mu', line: 165, column: 10, text: 'catchesUpOnTerm()' },
  /* 275 */ { kind: 'if', file: 'spec/ticket/lease.mu', line: 166, column: 15, text: 'phase == Leader or honoursRunningLease() and other and armed(expires)' },
  /* 276 */ { kind: 'if', file: 'spec/ticket/lease.mu', line: 168, column: 15, text: 'other and theirs < term' },
  /* 277 */ { kind: 'when', file: 'spec/ticket/lease.mu', line: 177, column: 10, text: 'not isSilent()', reason: 'another partition may act for this site' },
  /* 278 */ { kind: 'when', file: 'spec/ticket/lease.mu', line: 178, column: 10, text: 'not isOver(theirs)', reason: 'the term of the update is over' },
  /* 279 */ { kind: 'if', file: 'spec/ticket/lease.mu', line: 179, column: 8, text: 'leader is Some(_) and leader != Some(peer)' },
  /* 280 */ { kind: 'when', file: 'spec/ticket/election.mu', line: 34, column: 10, text: 'consulting', reason: 'it is decided' },
  /* 281 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 35, column: 5, text: 'consulting := false', field: 'consulting' },
  /* 282 */ { kind: 'where', file: 'spec/ticket/election.mu', line: 38, column: 21, text: 'isStopping() and (available or not unverified)' },
  /* 283 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 40, column: 12, text: 'reason == Admin' },
  /* 284 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 42, column: 11, text: 'forced := false', field: 'forced' },
  /* 285 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 44, column: 11, text: 'reason := TicketLost', field: 'reason' },
  /* 286 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 46, column: 12, text: 'disownsWhenIneligible() and phase == Init and leader == Some(self)' },
  /* 287 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 46, column: 81, text: 'leader := None', field: 'leader' },
  /* 288 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 47, column: 12, text: 'vacant or phase == Follower and not revoked' },
  /* 289 */ { kind: 'when', file: 'spec/ticket/election.mu', line: 75, column: 10, text: 'not isSilent()', reason: 'another partition may act for this site' },
  /* 290 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 79, column: 8, text: 'revoked and theirOwned ?? -1 > lastOwned' },
  /* 291 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 84, column: 8, text: 'revoked and outdated' },
  /* 292 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 91, column: 15, text: 'owned and not givenAway' },
  /* 293 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 93, column: 15, text: 'theirs < term or guardsPromisedTerm() and armed(expires) and theirs <= promisedTerm' },
  /* 294 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 95, column: 15, text: 'not armed(hold)' },
  /* 295 */ { kind: 'when', file: 'spec/ticket/election.mu', line: 133, column: 10, text: 'choice is Some(_) and theirs == term', reason: 'the vote is not for this election' },
  /* 296 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 134, column: 5, text: 'votes := { peer: choice ?? peer } + votes', field: 'votes' },
  /* 297 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 137, column: 8, text: 'open and outbids(rival, offer, precedes(peer, self)) and deferred <= config.retries' },
  /* 298 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 138, column: 7, text: 'deferred := deferred + 1', field: 'deferred' },
  /* 299 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 139, column: 7, text: 'votedFor := None', field: 'votedFor' },
  /* 300 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 140, column: 7, text: 'committed := term', field: 'committed' },
  /* 301 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 141, column: 7, text: 'become Follower', field: 'phase' },
  /* 302 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 143, column: 15, text: 'awaited() subset keys(votes) and 2 * mine() > size(members())' },
  /* 303 */ { kind: 'when', file: 'spec/ticket/election.mu', line: 154, column: 10, text: 'choice == None and leader == Some(peer) and theirs == term and theirs >= promisedTerm', reason: 'the election is over' },
  /* 304 */ { kind: 'where', file: 'spec/ticket/election.mu', line: 166, column: 15, text: 'ignoresStaleRejections() and result == TermOutdated and theirs < term' },
  /* 305 */ { kind: 'where', file: 'spec/ticket/election.mu', line: 169, column: 18, text: 'ignoresStaleRejections() and result == YouOutdated and theirs < lastOwned' },
  /* 306 */ { kind: 'where', file: 'spec/ticket/election.mu', line: 172, column: 23, text: 'one == self' },
  /* 307 */ { kind: 'when', file: 'spec/ticket/election.mu', line: 173, column: 14, text: 'catchesUpOnTerm() and result == TermOutdated and theirs >= term', reason: 'the peer names this site as the owner' },
  /* 308 */ { kind: 'where', file: 'spec/ticket/election.mu', line: 178, column: 23, text: 'ignoresStaleRejections() and reason == StepDown and former == Some(one)' },
  /* 309 */ { kind: 'where', file: 'spec/ticket/election.mu', line: 181, column: 21, text: 'revoked and isOver(theirs) and result == TermStillValid' },
  /* 310 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 184, column: 18, text: 'result == YouOutdated' },
  /* 311 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 185, column: 9, text: 'become Init', field: 'phase' },
  /* 312 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 187, column: 9, text: 'revoked := true', field: 'revoked' },
  /* 313 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 189, column: 9, text: 'lastOwned := max(lastOwned, theirs)', field: 'lastOwned' },
  /* 314 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 191, column: 12, text: 'granted' },
  /* 315 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 195, column: 9, text: 'become Follower', field: 'phase' },
  /* 316 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 196, column: 9, text: 'votedFor := None', field: 'votedFor' },
  /* 317 */ { kind: 'when', file: 'spec/ticket/election.mu', line: 206, column: 10, text: 'catchesUpOnTerm() and confirmed and result == TermOutdated and theirs >= term', reason: 'the rejection answers an earlier request' },
  /* 318 */ { kind: 'when', file: 'spec/ticket/election.mu', line: 208, column: 10, text: 'left(expires) > 0s', reason: 'the lease is over' },
  /* 319 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 210, column: 5, text: 'lastOwned := term', field: 'lastOwned' },
  /* 320 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 236, column: 8, text: 'not isSite()' },
  /* 321 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 238, column: 15, text: 'isSilent()' },
  /* 322 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 240, column: 15, text: 'leader is Some(_) or revoking' },
  /* 323 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 244, column: 7, text: 'forced := immediate and discountsBlankMembers()', field: 'forced' },
  /* 324 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 245, column: 10, text: 'immediate' },
  /* 325 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 251, column: 10, text: 'phase != Candidate' },
  /* 326 */ { kind: 'if', file, line: 304, column: 8, text: '2 * mine() > size(members())' },
  /* 327 */ { kind: 'if', file, line: 308, column: 10, text: '2 * mine() == size(votes) or skipsContestedTerms() and mine() < size(votes)' },
  /* 328 */ { kind: 'assign', file, line: 309, column: 9, text: 'committed := term', field: 'committed' },
  /* 329 */ { kind: 'assign', file, line: 311, column: 7, text: 'become Follower', field: 'phase' },
  /* 330 */ { kind: 'assign', file, line: 312, column: 7, text: 'votedFor := None', field: 'votedFor' },
  /* 331 */ { kind: 'if', file, line: 341, column: 8, text: 'leader == Some(self)' },
  /* 332 */ { kind: 'if', file, line: 343, column: 15, text: 'asked == None and (vacant or revoking)' },
  /* 333 */ { kind: 'if', file, line: 346, column: 15, text: 'config.floating and committed < 0' },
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
    { name: 'spent', shape: { kind: 'int' }, durable: false },
    { name: 'spentOn', shape: { kind: 'option', of: { kind: 'node' } }, durable: false },
    { name: 'released', shape: { kind: 'option', of: { kind: 'int' } }, durable: false },
    { name: 'pledged', shape: { kind: 'int' }, durable: false },
    {
      name: 'votes',
      shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'node' } },
      durable: false,
      phases: ['Candidate'],
    },
    { name: 'confirmed', shape: { kind: 'bool' }, durable: false, phases: ['Leader'] },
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
  ],
  fresh,
  react,
  draft: (before, write) => produce<TicketState, Open<TicketState>>(before, write),
}

/** spec/ticket/ticket.mu:58 */
export const Ticket: Machine<TicketConfig, TicketState, {
  hears: Resume
    | Standing
    | SiteUnavailable
    | RevokeTicket
    | ReleaseTicket
    | ShutDown
    | SiteReported
    | GrantFound
    | Consulted
    | GrantTicket,
  emits: Delegate
    | Answered
    | DrainTicket
    | HandedOver
    | RevokeCompleted
    | MayExit
    | WriteTicket
    | Consult
    | Elected
    | Declined
    | Renewing,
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
  hash: '347d70e45d83d25da36f925a5b16da4bdf1780642f0334ce14b9ae9073afb6d9',
  config: settings.fields,
  phases: ['Init', 'Follower', 'Candidate', 'Leader'],
  state: rules.state,
  timers: [
    { kind: 'record', name: 'expires', tag: true, fields: [] },
    { kind: 'record', name: 'lost', tag: true, fields: [] },
    { kind: 'record', name: 'again', tag: true, fields: [] },
    { kind: 'record', name: 'delay', tag: true, fields: [] },
    { kind: 'record', name: 'renew', tag: true, fields: [] },
    { kind: 'record', name: 'commit', tag: true, fields: [] },
    { kind: 'record', name: 'stopping', tag: true, fields: [] },
    { kind: 'record', name: 'pledge', tag: true, fields: [] },
    { kind: 'record', name: 'hold', tag: true, fields: [] },
    { kind: 'record', name: 'grace', tag: true, fields: [] },
    { kind: 'record', name: 'amnesia', tag: true, fields: [] },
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
    ResumeShape,
    StandingShape,
    SiteUnavailableShape,
    RevokeTicketShape,
    ReleaseTicketShape,
    ShutDownShape,
    SiteReportedShape,
    GrantFoundShape,
    ConsultedShape,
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
    DelegateShape,
    AnsweredShape,
    DrainTicketShape,
    HandedOverShape,
    RevokeCompletedShape,
    MayExitShape,
    WriteTicketShape,
    ConsultShape,
    ElectedShape,
    DeclinedShape,
    RenewingShape,
  ],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch, left) => takeStep(rules, context, state, input, watch, left),
  quick: quickStep(rules, copy, settle),
}
