// Written by `npm run gen` from spec/ticket/ticket.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../src/core/machine.ts'
import {
  alter,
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
  type AskConsent,
  AskConsentShape,
  type AskStatus,
  AskStatusShape,
  type CandidacyChanged,
  CandidacyChangedShape,
  type CheckEligibility,
  CheckEligibilityShape,
  type Command,
  type ConfirmSiteOff,
  ConfirmSiteOffShape,
  type ConsentAnswered,
  ConsentAnsweredShape,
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
  type Hold,
  HoldShape,
  type LongPromise,
  LongPromiseShape,
  type MayExit,
  MayExitShape,
  type MyIndex,
  MyIndexShape,
  type Obstacle,
  type Progress,
  type PromiseStored,
  PromiseStoredShape,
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
  type SiteMeasured,
  SiteMeasuredShape,
  type SiteReported,
  SiteReportedShape,
  type SiteStatus,
  type SiteUnavailable,
  SiteUnavailableShape,
  type StopNeed,
  StopNeedShape,
  type Update,
  UpdateShape,
  type VoteFor,
  VoteForShape,
  type WriteTicket,
  WriteTicketShape,
  beyond,
  covers,
  greater,
} from '../ticket/messages.ts'
import { type Consent, ConsentShape, joined } from '../ticket/stop-time.ts'
import { type ClockStepped, ClockSteppedShape } from '../totem/clock.ts'

/**
 * The ticket protocol. It decides which of several distant clusters may run the resources that depend on a ticket. A member is a site,
 * which can own the ticket, or an arbitrator, which only votes. Each ticket has its own instance of the machine.
 *
 * The machine runs one of two protocols. `Booth` is that of boothd 1.0, in which late messages can give the ticket two owners.
 * `Registry`, the default of daemons, prevents that. An acknowledged heartbeat is then a promise of a full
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
 * 6. If the owner is cut off instead, its lease expires. The other members wait until it has had time to stop its resources or
 * to fence their nodes, and then elect a new owner.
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
 * This file has the settings, the owner and the terms, the start and retransmission. Each variable is assigned only in
 * the file that declares it.
 */

const file = 'spec/ticket/ticket.mu'
const { delay, div, int, max, mod, unmatched, valueAt } = partialOps(file)

const retryTimeout$ = maker<Named>('kind')
const restartWait$ = maker<Named>('kind')
const damping$ = maker<Named>('kind')
const announce$ = maker<Named>('kind')
const abstain$ = maker<Named>('kind')
const hold$ = maker<Named>('kind')
const grace$ = maker<Named>('kind')
const inherited$ = maker<Named>('kind')
const inquiry$ = maker<Named>('kind')
const expires$ = maker<Named>('kind')
const lost$ = maker<Named>('kind')
const renew$ = maker<Named>('kind')
const stopping$ = maker<Named>('kind')
const pendingLease$ = maker<Named>('kind')
const consent$ = maker<Named>('kind')
const delay$ = maker<Named>('kind')
const commit$ = maker<Named>('kind')
const AskStatus$ = maker<AskStatus>('kind', 'round')
const NoQuorum$ = maker<Obstacle>('kind')
const Declined$ = maker<Declined>('kind', 'obstacle')
const Idle$ = maker<Result>('kind')
const Answered$ = maker<Answered>('kind', 'result')
const Delegate$ = maker<Delegate>('kind', 'command', 'owners', 'term')
const Revoking$ = maker<Result>('kind')
const NoTaker$ = maker<Obstacle>('kind')
const Forwarded$ = maker<Forwarded>('kind', 'command', 'progress')
const MyIndex$ = maker<MyIndex>('kind', 'leader', 'term', 'validFor', 'vacant', 'lastOwned', 'incarnation', 'round')
const Rejected$ = maker<Rejected>('kind', 'result', 'leader', 'term', 'validFor')
const Renewing$ = maker<Renewing>('kind')
const Pending$ = maker<Result>('kind')
const Success$ = maker<Result>('kind')
const Consent$ = maker<Consent>('need', 'epoch')
const ConsentAnswered$ = maker<ConsentAnswered>('kind', 'need', 'isGiven')
const Forward$ = maker<Forward>('kind', 'command', 'term')
const Overgrant$ = maker<Result>('kind')
const NoSite$ = maker<Result>('kind')
const MembersUnsettled$ = maker<MembersUnsettled>('kind')
const More$ = maker<Result>('kind')
const LeaseChecked$ = maker<LeaseChecked>('kind', 'facts')
const VoteFor$ = maker<VoteFor>('kind', 'leader', 'term', 'offer', 'incarnation')
const Redirect$ = maker<Result>('kind', 'owner')
const DrainTicket$ = maker<DrainTicket>('kind', 'term', 'validFor')
const HandedOver$ = maker<HandedOver>('kind')
const RevokeCompleted$ = maker<RevokeCompleted>('kind')
const MayExit$ = maker<MayExit>('kind')
const WriteTicket$ = maker<WriteTicket>('kind', 'granted', 'owner', 'term', 'validFor', 'awaited')
const Ack$ = maker<Ack>('kind', 'request', 'leader', 'term', 'round', 'blank', 'offer', 'holds')
const Hold$ = maker<Hold>('site', 'term')
const CheckEligibility$ = maker<CheckEligibility>('kind', 'byOperator')
const RequestVote$ = maker<RequestVote>('kind', 'term', 'reason', 'lastOwned')
const Elected$ = maker<Elected>('kind', 'term', 'voters')
const Heartbeat$ = maker<Heartbeat>('kind', 'term', 'validFor', 'round', 'incarnation', 'holds')
const Update$ = maker<Update>('kind', 'term', 'validFor')
const Revoke$ = maker<Revoke>('kind', 'term', 'drained', 'incarnation')
const LeaseFacts$ = maker<LeaseFacts>('promisee', 'blank', 'ownedTerm', 'version', 'stopTime', 'mayLinger')
const StopNeed$ = maker<StopNeed>('time', 'holds')

const SiteStatus$AllStopped$LeftRunning = setOf<SiteStatus>(['AllStopped', 'LeftRunning'])

/**
 * Whether an authenticated datagram is recent enough. All values are in seconds. boothd also accepts an old datagram that is newer
 * than the last one it saw, so it accepts a replayed one after a restart.
 */
export function recent(sent: number, now: number, maxtimeskew: number): boolean {
  return Math.max(int(sent - now, '42:62'), int(now - sent, '42:74')) <= maxtimeskew
}

/** The renewal interval: the configured one, or else half of the lease. */
export function renewalOf(configured: number, expire: number): number {
  return configured > 0 ? configured : div(expire, 2, '45:106')
}

/** boothd starts only if all retries to reach a member end before the next renewal. */
export function triesFit(timeout: number, retries: number, renewal: number): boolean {
  return int(timeout * int(retries + 1, '48:84'), '48:73') < renewal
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
  /** For models of boothd itself, which takes none of the precautions of `guardsUpdates`. */
  readonly likeBoothd: boolean
  /**
   * The rate of each clock is accurate to one part in `drift`. chrony corrects an offset by slewing a clock by up to a twelfth.
   */
  readonly drift: number
  /** For `Registry`: heartbeat numbers wrap around at this value. */
  readonly rounds: number
  /** For `Registry`: the minimum delay before a site asks again for a ticket whose lease was about to end. */
  readonly recheck: number
  /** Whether the site's cluster reports the stop of the ticket's resources (`SiteReported`). */
  readonly reports: boolean
  /** Whether the host reports the site's need (`SiteMeasured`). No election begins before that. */
  readonly measures: boolean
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
  /**
   * The latest term that is known to have had an owner. With `revoked`, it is the term that the revoke ended. Failed elections raise
   * `term` but not this, so it determines whether a revoke came before or after a grant.
   */
  readonly lastOwned: number
  /**
   * For `Registry`: the stored state covers every lease that this member has promised. A first start looks like a lost state folder.
   */
  readonly complete: boolean
  /** An operator has revoked the ticket, so no site may take it over. */
  readonly revoked: boolean
  /** A revoke is waiting for the resources to stop. */
  readonly revoking: boolean
  /** For `Registry`: the ticket has lost its owner, and an election is due, even after a restart. */
  readonly vacant: boolean
  /** Whether the ticket is granted in the CIB of this site. */
  readonly granted: boolean
  /** Resources that depend on the ticket may be active at this site. */
  readonly active: boolean
  /** The state is that of booth's protocol, so the other members may still follow that. */
  readonly spokeBooth: boolean
  /**
   * For `Registry`: the longest promise that may be running. A restart assumes it, even if booth.conf now has shorter times.
   */
  readonly promisedFor: number
  /** The hold that this member has promised. */
  readonly held: Hold | null
  /** This site's own need has no bound. */
  readonly holding: boolean
  /** The latest term that had an owner, or may have had one. The next election uses a later term. */
  readonly committed: number
  /** The outstanding request to all members. `acked` has the members that have acknowledged it. */
  readonly asked: Request | null
  readonly acked: SortedSet<NodeId>
  readonly retry: number
  /** The members of `acked` whose acknowledgement is `blank`. */
  readonly blanks: SortedSet<NodeId>
  /**
   * The latest term for which the current lease was promised: a late message about an earlier one must not end it.
   */
  /** promisedTerm */ readonly pledged: number
  readonly electorate: Electorate | null
  /** The version of the member list whose majority has confirmed the lease, or 0. */
  readonly leaseVersion: number
  /** A floating member has received `Resume`. */
  readonly resumed: boolean
  /** The promise that the cluster is known to have. */
  readonly storedPromise: LongPromise | null
  /** This variable and the next three are copied from the latest `CandidacyChanged`. */
  readonly offer: Offer | null
  readonly value: number
  readonly willing: boolean
  readonly principal: boolean
  /** The sites that would take the ticket, each with the round of its latest offer. */
  readonly takers: SortedMap<NodeId, number>
  /** The sites that ask for a fail-back, each with the round in which it began to ask. */
  readonly claims: SortedMap<NodeId, number>
  /** A release waits for the resources to stop. */
  readonly releasing: boolean
  /** The term whose release is still being announced. */
  readonly released: number | null
  /** A shutdown waits for the resources to stop. */
  readonly leaving: boolean
  /** The member has emitted `MayExit`. */
  readonly retired: boolean
  /**
   * `active` dates from before the start. The computer may have rebooted since, and then no resource is left to protect.
   */
  readonly unverified: boolean
  /** The grant from before the start stays for one lease, in which this site can renew it. */
  readonly keepsGrant: boolean
  readonly round: number
  /** A majority acknowledged a heartbeat. */
  readonly confirmed: boolean
  /** The members that acknowledged an earlier heartbeat, before the first lease. */
  readonly ackedBefore: SortedSet<NodeId>
  /**
   * For operators: the sites that have not answered, and that the grant waits for because one of them may still own the ticket.
   */
  readonly unanswered: SortedSet<NodeId>
  /** The members that have named another owner since the last renewal. */
  readonly deserters: SortedSet<NodeId>
  /** The clock has stepped since the last renewal, so the lease may have ended. */
  readonly stepped: boolean
  readonly measured: StopNeed | null
  readonly requested: Consent | null
  /** A measurement shows the change only once the CIB has a later epoch. */
  readonly allowed: Consent | null
  /** How much longer than `acquireAfter` the promises of a majority outlast the lease. */
  readonly coveredExcess: number
  /** A heartbeat of this term has asked for a hold, and the `holders` have stored it. */
  readonly asksForHold: boolean
  readonly holders: SortedSet<NodeId>
  readonly votedFor: NodeId | null
  readonly reason: Reason
  /** An operator asserts, with `--immediate`, that no other site owns the ticket. */
  readonly forced: boolean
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
  /** An operator's grant waits until this site knows who the members are. */
  readonly grantWaits: boolean
  readonly votes: SortedMap<NodeId, NodeId>
  readonly armed: SortedSet<Named>
}

type TicketGiven = Given<TicketConfig>
type TicketReading = Reading<TicketConfig, TicketState>
type TicketWork = Work<TicketConfig, TicketState>

/** The election timeout, and the interval between retransmissions. */
const retryTimeout: Named = retryTimeout$({ kind: 'again' })

/** When this timer fires, every lease that was promised before the start has ended. */
const restartWait: Named = restartWait$({ kind: 'amnesia' })

/** While this timer runs, a fail-back after which the ticket returned to this site is not tried again. */
const damping: Named = damping$({ kind: 'damping' })

/** The interval between announcements of a release. */
const announce: Named = announce$({ kind: 'announce' })

/** While this timer runs, a site that has released the ticket leaves the election to the other sites. */
const abstain: Named = abstain$({ kind: 'abstain' })

/**
 * A former owner was part of its own majority, so it supports no other site until this timer fires or its resources have stopped.
 */
const hold: Named = hold$({ kind: 'hold' })

/** When this timer fires, resources that cannot be observed count as stopped. */
const grace: Named = grace$({ kind: 'grace' })

/** The end of a grant from before the start. */
const inherited: Named = inherited$({ kind: 'inherited' })

/** The next `AskStatus` of a site that knows of no owner. */
const inquiry: Named = inquiry$({ kind: 'inquiry' })

/** The end of the owner's lease, as far as this member knows. */
const expires: Named = expires$({ kind: 'expires' })

/** For `Booth`: runs after the lease has expired. When it fires, a follower treats the ticket as lost. */
const lost: Named = lost$({ kind: 'lost' })

const renew: Named = renew$({ kind: 'renew' })

/** Delays a grant while the site at which the ticket was revoked may still be stopping its resources. */
const stopping: Named = stopping$({ kind: 'stopping' })

/** The lease that the owner obtains if a majority acknowledges the current heartbeat. */
const pendingLease: Named = pendingLease$({ kind: 'pledge' })

const consent: Named = consent$({ kind: 'consent' })

/** A random delay before an election, so that the sites do not all ask for votes at once. */
const delayTimer: Named = delay$({ kind: 'delay' })

/** Delays a grant while a site that does not answer may still own the ticket. */
const commit: Named = commit$({ kind: 'commit' })

/** The state before `start`. */
function fresh({ config }: TicketGiven): TicketState {
  return {
    phase: 'Init',
    leader: null,
    term: 0,
    lastOwned: -1,
    complete: false,
    revoked: false,
    revoking: false,
    vacant: false,
    granted: false,
    active: false,
    spokeBooth: false,
    promisedFor: int(config.expire + config.acquireAfter, 'spec/ticket/lease.mu:10:29'),
    held: null,
    holding: false,
    committed: -1,
    asked: null,
    acked: emptySet<NodeId>(),
    retry: 0,
    blanks: emptySet<NodeId>(),
    pledged: 0,
    electorate: null,
    leaseVersion: 0,
    resumed: false,
    storedPromise: null,
    offer: null,
    value: 0,
    willing: true,
    principal: true,
    takers: emptyMap<NodeId, number>(),
    claims: emptyMap<NodeId, number>(),
    releasing: false,
    released: null,
    leaving: false,
    retired: false,
    unverified: false,
    keepsGrant: false,
    round: 0,
    confirmed: false,
    ackedBefore: emptySet<NodeId>(),
    unanswered: emptySet<NodeId>(),
    deserters: emptySet<NodeId>(),
    stepped: false,
    measured: null,
    requested: null,
    allowed: null,
    coveredExcess: 0,
    asksForHold: false,
    holders: emptySet<NodeId>(),
    votedFor: null,
    reason: 'TicketLost',
    forced: false,
    consulting: false,
    former: null,
    deferred: 0,
    spent: -1,
    spentOn: null,
    grantWaits: false,
    votes: emptyMap<NodeId, NodeId>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: TicketState): Open<TicketState> {
  return {
    phase: state.phase,
    leader: state.leader,
    term: state.term,
    lastOwned: state.lastOwned,
    complete: state.complete,
    revoked: state.revoked,
    revoking: state.revoking,
    vacant: state.vacant,
    granted: state.granted,
    active: state.active,
    spokeBooth: state.spokeBooth,
    promisedFor: state.promisedFor,
    held: state.held,
    holding: state.holding,
    committed: state.committed,
    asked: state.asked,
    acked: state.acked,
    retry: state.retry,
    blanks: state.blanks,
    pledged: state.pledged,
    electorate: state.electorate,
    leaseVersion: state.leaseVersion,
    resumed: state.resumed,
    storedPromise: state.storedPromise,
    offer: state.offer,
    value: state.value,
    willing: state.willing,
    principal: state.principal,
    takers: state.takers,
    claims: state.claims,
    releasing: state.releasing,
    released: state.released,
    leaving: state.leaving,
    retired: state.retired,
    unverified: state.unverified,
    keepsGrant: state.keepsGrant,
    round: state.round,
    confirmed: state.confirmed,
    ackedBefore: state.ackedBefore,
    unanswered: state.unanswered,
    deserters: state.deserters,
    stepped: state.stepped,
    measured: state.measured,
    requested: state.requested,
    allowed: state.allowed,
    coveredExcess: state.coveredExcess,
    asksForHold: state.asksForHold,
    holders: state.holders,
    votedFor: state.votedFor,
    reason: state.reason,
    forced: state.forced,
    consulting: state.consulting,
    former: state.former,
    deferred: state.deferred,
    spent: state.spent,
    spentOn: state.spentOn,
    grantWaits: state.grantWaits,
    votes: state.votes,
    armed: state.armed,
  }
}

/** Fields that are tied to other phases go back to what they were at first; whether any was not there. */
function settle(state: Open<TicketState>, first: TicketState): boolean {
  const { phase } = state
  let settled = false
  if (phase !== 'Leader' && !same(state.leaseVersion, first.leaseVersion)) {
    state.leaseVersion = first.leaseVersion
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
  if (phase !== 'Leader' && !same(state.confirmed, first.confirmed)) {
    state.confirmed = first.confirmed
    settled = true
  }
  if (phase !== 'Leader' && !same(state.ackedBefore, first.ackedBefore)) {
    state.ackedBefore = first.ackedBefore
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
  if (phase !== 'Leader' && !same(state.coveredExcess, first.coveredExcess)) {
    state.coveredExcess = first.coveredExcess
    settled = true
  }
  if (phase !== 'Leader' && !same(state.asksForHold, first.asksForHold)) {
    state.asksForHold = first.asksForHold
    settled = true
  }
  if (phase !== 'Leader' && !same(state.holders, first.holders)) {
    state.holders = first.holders
    settled = true
  }
  if (phase !== 'Candidate' && !same(state.votes, first.votes)) {
    state.votes = first.votes
    settled = true
  }
  return settled
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string, phase: TicketPhase): Reaction<TicketWork> {
  return match<string, Reaction<TicketWork>>(name)
    .with('ElectorateChanged', () => (x, { body }) => onElectorateChanged(x, body as ElectorateChanged))
    .with('amnesia', () => x => onRestartWait(x))
    .with('CheckLease', () => x => onCheckLease(x))
    .with('PromiseStored', () => (x, { body }) => onPromiseStored(x, body as PromiseStored))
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
    .with('Rejected', () => match<TicketPhase, Reaction<TicketWork>>(phase)
      .with('Leader', () => (x, { body, from }) => onRejectedInLeader(x, body as Rejected, from))
      .with('Init', 'Follower', () => (x, { body, from }) => onRejectedInInitOrFollower(x, body as Rejected, from))
      .with('Candidate', () => (x, { body, from }) => onRejectedInCandidate(x, body as Rejected, from))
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
    .with('SiteMeasured', () => (x, { body }) => onSiteMeasured(x, body as SiteMeasured))
    .with('AskConsent', () => (x, { body }) => onAskConsent(x, body as AskConsent))
    .with('consent', () => x => onConsent(x))
    .with('ConfirmSiteOff', () => x => onConfirmSiteOff(x))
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
    .with('again', () => match<TicketPhase, Reaction<TicketWork>>(phase)
      .with('Candidate', () => x => onRetryTimeoutInCandidate(x))
      .with('Init', () => x => onRetryTimeoutInInit(x))
      .with('Follower', () => x => onRetryTimeoutInFollower(x))
      .with('Leader', () => x => onRetryTimeoutInLeader(x))
      .exhaustive())
    .with('GrantTicket', () => (x, { body }) => onGrantTicket(x, body as GrantTicket))
    .with('start', () => x => onStart(x))
    .otherwise(() => ignoring('not handled here'))
}

/** spec/ticket/electorate.mu */
function onElectorateChanged(x: TicketWork, { electorate: now }: ElectorateChanged): void {
  const { self, state } = x
  const before2 = state.electorate ?? now
  if (x.asked(233, state.electorate === null)) {
    setRound(x, now.incarnation)
  }
  state.electorate = x.wrote(234, now)
  outwaitLongerLeases(
    x,
    max(
      concat(
        List.of<number>(0),
        new List<number>(
          now.peers.values.map(it => int(it.expire + it.acquireAfter, 'spec/ticket/electorate.mu:87:37')),
        ),
      ),
      'spec/ticket/electorate.mu:87:25',
    ),
  )
  recallPromise(x)
  endBlankWait(x)
  if (x.asked(235, !mayOwn(x, self))) {
    dropWaitingGrant(x)
  }
  if (x.asked(236, state.grantWaits && mayStand(x, 'Admin'))) {
    elect(x, 'Admin')
  }
  if (!x.asked(237, state.phase === 'Leader')) return x.refuse(237) // only the owner counts acknowledgements
  keepTakers(x, now.candidates)
  if (x.asked(238, now.version !== before2.version || !same(now.voters, before2.voters))) {
    sendHeartbeat(x)
  } else if (x.asked(239, state.asked === 'OfHeartbeat')) {
    sendRequest(
      x,
      'OfHeartbeat',
      only(without(others(x), state.acked), n => !same(get(now.peers, n), get(before2.peers, n))),
    )
  }
}

/** spec/ticket/electorate.mu */
function onRestartWait(x: TicketWork): void {
  endBlankWait(x)
}

/** spec/ticket/electorate.mu */
function onCheckLease(x: TicketWork): void {
  reportLease(x)
}

/** spec/ticket/floating.mu */
function onPromiseStored(x: TicketWork, { promise: stored }: PromiseStored): void {
  const { state } = x
  if (x.asked(240, same(stored, longPromise(x)))) {
    state.storedPromise = x.wrote(241, stored)
  }
}

/** spec/ticket/floating.mu */
function onResume(
  x: TicketWork,
  { term: last2, revoked: wasRevoked, revoking: wasRevoking, validFor, inUse, promise: stored }: Resume,
): void {
  const { config, state } = x
  if (!x.asked(242, config.floating && !state.resumed)) return x.refuse(242) // the member has its own state
  state.resumed = x.wrote(243, true)
  restoreHandover(x, wasRevoked, wasRevoking, inUse)
  if (x.asked(244, inUse || state.revoked)) {
    resumeTerm(x, last2)
  }
  if (x.asked(245, state.revoked)) {
    x.arm(stopping, config.acquireAfter)
  }
  if (stored !== null) {
    setPromisedFor(x, Math.max(state.promisedFor, stored.length))
    if (x.asked(246, validFor === 0)) {
      setHold(x, stored.held)
    }
  } else {}
  state.storedPromise = x.wrote(247, stored)
  assumeActive(x)
  if (x.asked(248, state.principal)) {
    joinProtocol(x)
  }
  if (x.asked(249, state.principal && validFor > 0 && !state.revoked)) {
    markComplete(x)
    inheritGrant(x, validFor)
    markVacant(x)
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
  if (x.asked(250, !same(newOffer, state.offer) && state.phase === 'Follower' && has(state.armed, expires))) {
    x.send(AskStatus$({ kind: 'AskStatus', round: 0 }), state.leader ?? self)
  }
  state.offer = x.wrote(251, newOffer)
  state.value = x.wrote(252, bid)
  state.willing = x.wrote(253, isWilling)
  state.principal = x.wrote(254, actsForSite)
  if (x.asked(255, isSilent(x) && !wasSilent)) {
    leaveProtocol(x)
  } else if (x.asked(256, wasSilent && !isSilent(x))) {
    joinProtocol(x)
  }
  if (x.asked(257, state.phase === 'Leader' && !state.willing)) {
    release(x)
  }
  // this site has no reason to start an election
  if (!x.asked(
    258,
    newOffer !== null && wouldTake(newOffer) && state.leader === null && !state.revoked,
  )) return x.refuse(258)
  markVacant(x)
  if (x.asked(259, state.phase === 'Init' && !has(state.armed, retryTimeout))) {
    x.arm(retryTimeout, config.timeout)
  }
  if (x.asked(260, state.phase === 'Follower' && !has(state.armed, retryTimeout) && !state.consulting)) {
    x.arm(delayTimer, 0, delay(Math.min(1000, config.timeout), 'spec/ticket/bidding.mu:44:75', 0))
  }
}

/** spec/ticket/bidding.mu */
function onAbstain(x: TicketWork): void {
  const { config, state } = x
  if (x.asked(261, state.leader === null && !has(state.armed, retryTimeout))) {
    x.arm(delayTimer, 0, delay(Math.min(1000, config.timeout), 'spec/ticket/bidding.mu:63:53', 0))
  }
}

/** spec/ticket/handover.mu */
function onAnnounce(x: TicketWork): void {
  const { config, state } = x
  // the lease will expire at the members that missed the release
  if (!x.asked(262, state.retry < config.retries)) return x.refuse(262)
  countRetry(x)
  announceRelease(x)
}

/** spec/ticket/handover.mu */
function onSiteUnavailable(x: TicketWork): void {
  // the ticket cannot be released to another site
  if (!x.asked(263, handsOverOnShutdown(x) && mayRelease(x))) return x.refuse(263)
  release(x)
}

/** spec/ticket/handover.mu */
function onRevoke(x: TicketWork, { term: theirs, drained, incarnation }: Revoke, peer: NodeId): void {
  const { config, state } = x
  // a successor of the sender may have the lease
  if (!x.asked(264, promisee(x) === null || isLatest(x, peer, incarnation))) return x.refuse(264)
  if (!x.asked(265, !isSilent(x))) return x.refuse(265) // another partition may act for this site
  const unowned = ordersByLastOwned(x) && state.leader === null && theirs >= state.lastOwned
  // the sender is not the owner
  if (!x.asked(266, state.revoked || state.leader === peer || unowned)) return x.refuse(266)
  // the ticket was granted again after that revoke
  if (!x.asked(
    267,
    state.revoked || !guardsPromisedTerm(x) || unowned || theirs >= Math.max(state.term, state.pledged),
  )) return x.refuse(267)
  if (x.asked(268, !state.revoked)) {
    markRevoked(x, theirs)
    if (x.asked(269, waitsAfterRevoke(x) && !drained)) {
      x.arm(stopping, config.acquireAfter)
    }
    if (x.asked(270, state.revoking)) {
      handOver(x)
    }
  }
  if (x.asked(271, ordersByLastOwned(x))) {
    skipTo(x, theirs)
    noteOwned(x, theirs)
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
  dropWaitingGrant(x)
  const owner = state.leader
  matched: {
    {
      if (x.asked(272, isSilent(x))) {
        x.emit(Declined$({ kind: 'Declined', obstacle: NoQuorum$({ kind: 'NoQuorum' }) }))
        break matched
      }
    }
    if (owner === null) {
      if (x.asked(273, !state.vacant && !state.revoking && !state.granted)) {
        x.emit(Answered$({ kind: 'Answered', result: Idle$({ kind: 'Idle' }) }))
        break matched
      }
    }
    if (owner === null) {
      if (x.asked(274, !isSite(x))) {
        x.emit(Delegate$({ kind: 'Delegate', command: 'ToRevoke', owners: sites(x), term: state.term }))
        break matched
      }
    }
    if (owner !== null) {
      if (x.asked(275, owner !== self)) {
        forwardToOwner(x, 'ToRevoke', owner)
        break matched
      }
    }
    {
      revoke(x)
      if (x.asked(276, state.revoking)) {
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
      if (x.asked(277, owner !== self)) {
        forwardToOwner(x, 'ToRelease', owner)
        break matched
      }
    }
    {
      if (x.asked(278, mayRelease(x))) {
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
  if (x.asked(279, command === 'ToEndHold' && !isSilent(x))) {
    answerSiteOff(x, theirs, peer)
    return
  }
  if (!x.asked(280, isSite(x) && !isSilent(x))) return x.refuse(280) // this member cannot own the ticket
  const ours = theirs >= state.committed &&
    (state.leader === self || command === 'ToRevoke' && state.leader === null && state.vacant)
  if (x.asked(281, ours && command === 'ToRevoke')) {
    revoke(x)
  } else if (x.asked(282, ours && mayRelease(x))) {
    release(x)
  }
  const progress: Progress = command === 'ToRevoke'
    ? state.revoking ? 'Accepted' : state.revoked ? 'Completed' : 'NotOwner'
    : state.releasing ? 'Accepted' : state.leader !== self ? 'Completed' : ours ? 'Unwanted' : 'NotOwner'
  x.send(Forwarded$({ kind: 'Forwarded', command, progress }), peer)
}

/**
 * A registry that owns the ticket hands it over before it exits. boothd leaves the grant in its site's CIB, and so does a floating
 * member, which its cluster restarts on another node, and an owner with a hold. (spec/ticket/handover.mu)
 */
function onShutDown(x: TicketWork): void {
  const { config, self, state } = x
  state.leaving = x.wrote(283, true)
  if (x.asked(
    284,
    handsOverOnShutdown(x) && !config.floating && state.leader === self && !(isHeld(x) && state.granted),
  )) {
    drain(x)
  } else {
    exit(x)
  }
}

/** spec/ticket/site-grant.mu */
function onSiteReported(x: TicketWork, { status }: SiteReported): void {
  const { state } = x
  // the ticket is granted again
  if (!x.asked(285, !state.granted || state.revoking || state.leaving || state.releasing)) return x.refuse(285)
  if (status === 'AllStopped') {
    state.active = x.wrote(286, false)
  } else if (status === 'Unobserved') {
    allowForStop(x)
  } else if (status === 'NodeShutDown') {
    exit(x)
  } else {
    x.ignore('the owner keeps the ticket until a node is back')
  }
  if (x.asked(287, among<SiteStatus>(status, 'AllStopped', 'LeftRunning'))) {
    state.unverified = x.wrote(288, false)
  }
  handOver(x)
}

/** spec/ticket/site-grant.mu */
function onGrace(x: TicketWork): void {
  const { state } = x
  state.active = x.wrote(289, false)
  handOver(x)
}

/** spec/ticket/site-grant.mu */
function onHold(x: TicketWork): void {
  const { config, state } = x
  if (x.asked(290, mayLinger(x))) {
    x.arm(hold, config.timeout)
  } else if (x.asked(291, state.phase !== 'Leader')) {
    exit(x)
  }
}

/**
 * A member that knows of no owner and no revoke takes the grant as evidence that its site is the owner, and tries to reacquire it.
 * (spec/ticket/site-grant.mu)
 */
function onGrantFound(x: TicketWork, { term: theirs, validFor }: GrantFound): void {
  const { config, self, state } = x
  if (x.asked(292, state.phase === 'Init' && state.leader === null && !state.revoked)) {
    setOwner(x, self)
    raiseTerm(x, theirs)
    closeTerm(x)
    noteOwned(x, theirs)
    x.arm(retryTimeout, config.timeout)
  }
  if (!x.asked(293, state.phase !== 'Leader')) return x.refuse(293) // the next renewal replaces the grant
  state.active = x.wrote(294, true)
  if (x.asked(295, revokesOldGrant(x) || state.leader !== null && state.leader !== self || state.revoked)) {
    writeGrant(x, false)
  } else {
    inheritGrant(x, validFor)
  }
}

/**
 * The service keeps running if this site obtains a lease within `expire`. Until it has stopped otherwise, the site backs no other.
 * (spec/ticket/site-grant.mu)
 */
function onHandGrantFound(x: TicketWork): void {
  const { config, self, state } = x
  state.active = x.wrote(296, true)
  if (x.asked(
    297,
    keepsHandGrant(x) &&
      (state.leader ?? self) === self &&
      !(state.revoked || state.revoking || state.leaving || isSilent(x)),
  )) {
    inheritGrant(x, config.expire)
    markVacant(x)
    x.arm(
      hold,
      delay(
        int(
          int(2 * config.expire, 'spec/ticket/site-grant.mu:135:20') + stopTime(x),
          'spec/ticket/site-grant.mu:135:20',
        ),
        'spec/ticket/site-grant.mu:135:7',
      ),
    )
    if (x.asked(298, state.phase === 'Init' || state.phase === 'Follower')) {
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
  if (!x.asked(299, !isSilent(x))) return x.refuse(299) // another partition may act for this site
  x.send(
    MyIndex$({
      kind: 'MyIndex',
      leader: state.leader,
      term: state.term,
      validFor: x.left('spec/ticket/status-exchange.mu:14:17', expires),
      vacant: state.vacant && state.leader === null && state.committed >= 0,
      lastOwned: config.inquires && state.vacant && state.leader === null && state.lastOwned >= 0
        ? state.lastOwned
        : null,
      incarnation: ownIncarnation(x),
      round: 0,
    }),
    peer,
  )
  if (x.asked(
    300,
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
  if (!x.asked(301, !isSilent(x))) return x.refuse(301) // another partition may act for this site
  if (x.asked(302, learnsMissedGrants(x) && isSite(x) && isIdle(x) && (theirOwned ?? -1) > state.lastOwned)) {
    learnOfGrant(x, theirOwned ?? -1)
    skipTo(x, theirs)
    x.arm(retryTimeout, config.timeout)
  }
  if (x.asked(
    303,
    tracksVacancy(x) && (isVacant || owner === self) && state.phase === 'Init' && state.committed < 0 && isSite(x),
  )) {
    markVacant(x)
    skipTo(x, theirs)
    x.arm(retryTimeout, config.timeout)
  }
  if (!x.asked(304, validFor > 0 && !isOver(x, theirs))) return x.refuse(304) // the peer knows of no current owner
  if (!x.asked(305, !has(state.armed, expires))) return x.refuse(305) // this member already knows of a lease
  matched: {
    if (owner === null) {
      x.ignore('the ticket has no owner')
      break matched
    }
    if (owner !== null) {
      if (x.asked(306, owner === self)) {
        x.ignore('the lease is that of an earlier incarnation of this member')
        break matched
      }
    }
    if (owner !== null) {
      follow(x, owner, theirs, Math.min(config.expire, inOwnUnit(x, validFor, peer)), peer)
      if (x.asked(307, state.electorate !== null)) {
        recallPromise(x)
      }
      break matched
    }
    unmatched('spec/ticket/status-exchange.mu:49:5')
  }
}

/**
 * If only an arbitrator knows of a grant whose owner is gone, no election starts. A site that missed the grant must therefore ask.
 * (spec/ticket/status-exchange.mu)
 */
function onInquiry(x: TicketWork): void {
  const { config } = x
  // the ticket is known to be in use, or this member does not act for its site
  if (!x.asked(308, isIdle(x) && !isSilent(x))) return x.refuse(308)
  x.send(AskStatus$({ kind: 'AskStatus', round: 0 }), others(x))
  x.arm(
    inquiry,
    delay(
      int(
        config.timeout * int(config.retries + 1, 'spec/ticket/status-exchange.mu:7:37'),
        'spec/ticket/status-exchange.mu:7:19',
      ),
      'spec/ticket/status-exchange.mu:72:5',
    ),
  )
}

/** spec/ticket/lease.mu */
function onExpiresInFollower(x: TicketWork): void {
  const { config, state } = x
  const it = state.held
  if (it !== null) {
    x.arm(expires, config.timeout)
    x.send(
      Rejected$({ kind: 'Rejected', result: 'TermStillValid', leader: it.site, term: it.term, validFor: 0 }),
      it.site,
    )
  } else {
    if (x.asked(309, promiseCoversStop(x) || config.likeBoothd && config.acquireAfter === 0)) {
      loseOwner(x, 'TicketLost')
    } else {
      x.arm(
        lost,
        delay(
          int(config.acquireAfter + (config.likeBoothd ? 0 : config.renewalFreq), 'spec/ticket/lease.mu:30:16'),
          'spec/ticket/lease.mu:66:7',
        ),
      )
    }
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
  if (x.asked(310, config.assisted)) {
    x.emit(Renewing$({ kind: 'Renewing' }))
  }
  sendHeartbeat(x)
}

/** spec/ticket/lease.mu */
function onClockStepped(x: TicketWork): void {
  const { state } = x
  state.stepped = x.wrote(311, true)
  sendHeartbeat(x)
}

/**
 * The peer rejects the heartbeats of this term, because its own elections or a restart have raised its term. A confirmed owner holds
 * the only lease, so it can continue in a later term without an election. (spec/ticket/lease.mu)
 */
function onRejectedInLeader(
  x: TicketWork,
  { result, leader: owner, term: theirs, validFor }: Rejected,
  peer: NodeId,
): void {
  const { self, state } = x
  if (x.asked(312, yieldsToMajority(x) && state.confirmed && (owner ?? self) !== self && validFor > 0)) {
    if (x.asked(313, theirs > state.term)) {
      noteSuccessor(x, peer)
    }
    return
  }
  // the rejection answers an earlier request
  if (!x.asked(
    314,
    catchesUpOnTerm(x) && state.confirmed && result === 'TermOutdated' && theirs >= state.term,
  )) return x.refuse(314)
  if (!x.asked(315, x.left('spec/ticket/lease.mu:122:10', expires) > 0)) return x.refuse(315) // the lease is over
  skipTo(x, int(theirs + 1, 'spec/ticket/lease.mu:123:12'))
  setOwnedTerm(x, state.term)
  sendHeartbeat(x)
}

/** spec/ticket/lease.mu */
function onAck(
  x: TicketWork,
  { request, leader: owner, term: theirs, round: echoed, blank, offer: rival, holds }: Ack,
  peer: NodeId,
): void {
  const { self, state } = x
  if (x.asked(
    316,
    state.phase === 'Leader' && request === 'OfHeartbeat' && theirs === state.term && echoed === state.round,
  )) {
    if (x.asked(317, holds && state.asksForHold)) {
      noteHolder(x, peer)
    }
    recordOffer(x, rival, peer)
  }
  // no such acknowledgement is awaited
  if (!x.asked(
    318,
    state.asked === request &&
      (theirs === state.term || ordersByLastOwned(x) && request === 'OfRevoke' && theirs >= state.lastOwned),
  )) return x.refuse(318)
  // the acknowledgement is for another heartbeat
  if (!x.asked(319, request !== 'OfHeartbeat' || owner === self && echoed === state.round)) return x.refuse(319)
  if (!x.asked(320, request !== 'OfHeartbeat' || mayOwn(x, self))) return x.refuse(320) // this site is being retired
  // the lease is over
  if (!x.asked(
    321,
    request !== 'OfHeartbeat' ||
      !timesLeaseFromHeartbeat(x) ||
      x.left('spec/ticket/lease.mu:146:69', pendingLease) > 0 && x.left('spec/ticket/lease.mu:146:97', expires) > 0,
  )) return x.refuse(321)
  noteAck(x, peer, blank && discountsBlankMembers(x) && !state.confirmed)
  state.unanswered = x.wrote(322, without(state.unanswered, setOf<NodeId>([peer])))
  if (x.asked(323, subset(sites(x), state.acked))) {
    x.cancel(commit)
  }
  if (x.asked(324, request === 'OfHeartbeat' && isMajority(x, state.acked))) {
    state.unanswered = x.wrote(
      325,
      isSoleOwner(x) && !has(state.armed, commit) ? emptySet<NodeId>() : without(sites(x), state.acked),
    )
    if (x.asked(326, !isSoleOwner(x))) {
      if (x.asked(327, has(state.armed, commit))) {
        x.emit(Answered$({ kind: 'Answered', result: Pending$({ kind: 'Pending' }) }))
      }
    } else if (x.asked(328, wereBoundTogether(x))) {
      confirm(x)
    } else {
      state.ackedBefore = x.wrote(329, union(state.ackedBefore, state.acked))
      sendHeartbeat(x)
    }
  } else if (x.asked(330, request === 'OfUpdate' && guardsUpdates(x))) {
    if (x.asked(331, isMajority(x, state.acked) && has(state.armed, pendingLease))) {
      extendLease(x)
    }
  } else if (x.asked(332, request === 'OfUpdate' && !state.granted)) {
    commitTicket(x)
  } else if (x.asked(333, request === 'OfRevoke' && isMajority(x, state.acked))) {
    endRevoke(x, Success$({ kind: 'Success' }))
  }
  if (x.asked(334, subset(members(x), state.acked))) {
    endRequest(x)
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
  { term: theirs, validFor, round: theirRound, incarnation, holds }: Heartbeat,
  peer: NodeId,
): void {
  const { state } = x
  if (!x.asked(335, !isSilent(x))) return x.refuse(335) // another partition may act for this site
  // the sender may count another majority
  if (!x.asked(336, mayOwn(x, peer) && countsSameVotes(x, peer, incarnation))) return x.refuse(336)
  const other = state.leader !== null && state.leader !== peer
  if (x.asked(337, isOver(x, theirs))) {
    if (x.asked(338, catchesUpOnTerm(x))) {
      reject(x, 'TermOutdated', peer)
    }
  } else if (x.asked(339, state.phase === 'Leader' || honoursRunningLease(x) && other && has(state.armed, expires))) {
    reject(x, 'TermStillValid', peer)
    if (x.asked(
      340,
      state.phase === 'Leader' && yieldsToMajority(x) && theirs > state.term && state.asked !== 'OfHeartbeat',
    )) {
      sendHeartbeat(x)
    }
  } else if (x.asked(341, other && theirs < state.term)) {
    reject(x, 'TermOutdated', peer)
  } else {
    promise(x, peer, theirs, leaseOf(x, peer, validFor))
    noteHold(x, peer, theirs, holds)
    acknowledge(x, 'OfHeartbeat', theirRound, peer)
  }
}

/** spec/ticket/lease.mu */
function onUpdate(x: TicketWork, { term: theirs, validFor }: Update, peer: NodeId): void {
  const { state } = x
  if (!x.asked(342, !isSilent(x))) return x.refuse(342) // another partition may act for this site
  if (!x.asked(343, !isOver(x, theirs))) return x.refuse(343) // the term of the update is over
  if (x.asked(344, state.leader !== null && state.leader !== peer)) {
    endHoldBefore(x, theirs)
    reject(x, 'TermStillValid', peer)
  } else {
    follow(x, peer, theirs, inOwnUnit(x, validFor, peer), peer)
    recallPromise(x)
    writeGrant(x, false)
    acknowledge(x, 'OfUpdate', 0, peer)
  }
}

/**
 * A resource that a change has deleted may still be stopping, so only an idle cluster needs less time than before.
 * (spec/ticket/stop-time.mu)
 */
function onSiteMeasured(x: TicketWork, { need: now, epoch, isIdle: isIdle2 }: SiteMeasured): void {
  const { state } = x
  const before2 = need(x)
  const isFirst = state.measured === null
  state.measured = x.wrote(345, isIdle2 ? now : alter(now, { time: Math.max(now.time, (state.measured ?? now).time) }))
  const it = state.allowed
  matched: {
    if (it !== null) {
      if (x.asked(346, epoch > it.epoch)) {
        state.allowed = x.wrote(347, null)
        break matched
      }
    }
    {
      break matched
    }
  }
  if (!x.asked(348, isFirst || !same(need(x), before2))) return x.refuse(348) // nothing has changed
  announceNeed(x, before2)
  if (!x.asked(349, isFirst)) return x.refuse(349) // no election has waited for this
  if (x.asked(350, state.grantWaits)) {
    elect(x, 'Admin')
  } else if (x.asked(351, state.granted && state.phase !== 'Leader' && state.phase !== 'Candidate')) {
    elect(x, 'Reacquire')
  }
}

/** spec/ticket/stop-time.mu */
function onAskConsent(x: TicketWork, { need: next, epoch }: AskConsent): void {
  const { config, state } = x
  const before2 = need(x)
  state.requested = x.wrote(352, joined(state.requested, Consent$({ need: next, epoch })))
  x.arm(
    consent,
    delay(
      promiseCoversStop(x)
        ? Math.min(
            20000,
            int(
              config.timeout * int(config.retries + 1, 'spec/ticket/stop-time.mu:62:76'),
              'spec/ticket/stop-time.mu:62:58',
            ),
          )
        : 0,
      'spec/ticket/stop-time.mu:62:5',
    ),
  )
  announceNeed(x, before2)
  giveConsent(x)
}

/** spec/ticket/stop-time.mu */
function onConsent(x: TicketWork): void {
  const { state } = x
  if (!x.asked(353, state.requested !== null)) return x.refuse(353) // no change waits
  const it = state.requested
  if (it !== null) {
    const before2 = need(x)
    state.requested = x.wrote(354, null)
    x.emit(ConsentAnswered$({ kind: 'ConsentAnswered', need: it.need, isGiven: false }))
    announceNeed(x, before2)
  } else {}
}

/**
 * A member that gets no heartbeats reminds the site of its hold. That site may have stopped its resources without owning the ticket again.
 * (spec/ticket/hold.mu)
 */
function onRejectedInInitOrFollower(
  x: TicketWork,
  { leader: owner, term: theirs, validFor }: Rejected,
  peer: NodeId,
): void {
  const { self, state } = x
  // this member has no request outstanding
  if (!x.asked(355, owner === self && validFor === 0 && state.measured !== null)) return x.refuse(355)
  if (!x.asked(356, !state.active && !isSilent(x))) return x.refuse(356) // the hold is still needed
  noteOwned(x, theirs)
  x.send(Forward$({ kind: 'Forward', command: 'ToEndHold', term: theirs }), peer)
}

/** spec/ticket/hold.mu */
function onConfirmSiteOff(x: TicketWork): void {
  const { self, state } = x
  if (x.asked(357, state.leader === self)) {
    x.emit(Answered$({ kind: 'Answered', result: Overgrant$({ kind: 'Overgrant' }) }))
  } else {
    endHoldBefore(x, int(knownTerm(x) + 1, 'spec/ticket/hold.mu:75:21'))
    x.emit(Delegate$({
      kind: 'Delegate',
      command: 'ToEndHold',
      owners: without(others(x), setOf<NodeId>([state.leader ?? self])),
      term: knownTerm(x),
    }))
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
  const { config, state } = x
  if (!x.asked(358, state.consulting)) return x.refuse(358) // it is decided
  state.consulting = x.wrote(359, false)
  matched: {
    if (obstacle === null) {
      campaign(x, state.reason)
      break matched
    }
    if (obstacle !== null) {
      if (x.asked(360, isStopping(x) && (available || !state.unverified))) {
        campaign(x, state.reason)
        break matched
      }
    }
    if (obstacle !== null) {
      if (x.asked(361, state.reason === 'Admin')) {
        x.emit(Declined$({ kind: 'Declined', obstacle }))
        state.forced = x.wrote(362, false)
        x.cancel(commit)
        state.reason = x.wrote(363, 'TicketLost')
      }
      disown(x)
      if (x.asked(364, state.vacant || state.phase === 'Follower' && !state.revoked)) {
        x.arm(retryTimeout, config.timeout)
      }
      break matched
    }
    unmatched('spec/ticket/election.mu:87:5')
  }
}

/** spec/ticket/election.mu */
function onRequestVote(
  x: TicketWork,
  { term: theirs, reason: why, lastOwned: theirOwned }: RequestVote,
  peer: NodeId,
): void {
  const { self, state } = x
  if (!x.asked(365, !isSilent(x))) return x.refuse(365) // another partition may act for this site
  if (!x.asked(366, mayOwn(x, peer))) return x.refuse(366) // the sender is not a site of the registry
  const owned = has(state.armed, expires) && state.leader !== peer
  const givenAway = why === 'StepDown' && state.leader !== self && !honoursRunningLease(x)
  if (x.asked(367, state.revoked && (theirOwned ?? -1) > state.lastOwned)) {
    learnOfGrant(x, theirOwned ?? -1)
  }
  const outdated: boolean = (theirOwned !== null
    ? why !== 'Admin'
    : why === 'TicketLost' || ordersByLastOwned(x) && why === 'Reacquire' && theirs <= state.committed) as boolean
  if (x.asked(368, state.revoked && outdated)) {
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
  } else if (x.asked(369, owned && !givenAway)) {
    reject(x, 'TermStillValid', peer)
  } else if (x.asked(
    370,
    theirs < knownTerm(x) || guardsPromisedTerm(x) && has(state.armed, expires) && theirs <= state.pledged,
  )) {
    reject(x, 'TermOutdated', peer)
  } else if (x.asked(371, !has(state.armed, hold))) {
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
  if (!x.asked(372, choice !== null && theirs === state.term)) return x.refuse(372)
  if (!x.asked(373, countsVote(x, peer, incarnation))) return x.refuse(373) // the voter may have another file
  state.votes = x.wrote(374, merge(mapOf<NodeId, NodeId>([[peer, choice ?? peer]]), state.votes))
  const open = state.reason !== 'Admin' && !state.granted && !state.revoking && !isStopping(x) && mayOwn(x, peer)
  if (x.asked(375, open && outbids(rival, state.offer, precedes(x, peer, self)) && state.deferred <= config.retries)) {
    state.deferred = x.wrote(376, int(state.deferred + 1, 'spec/ticket/election.mu:197:19'))
    state.votedFor = x.wrote(377, null)
    closeTerm(x)
    x.become(378, 'Follower')
    x.arm(
      retryTimeout,
      delay(int(3 * config.timeout, 'spec/ticket/election.mu:201:28'), 'spec/ticket/election.mu:201:7'),
    )
  } else if (x.asked(
    379,
    subset(awaited(x), keysOf(state.votes)) && int(2 * mine(x), 'spec/ticket/election.mu:202:48') > size(members(x)),
  )) {
    win(x)
  }
}

/** spec/ticket/election.mu */
function onRetryTimeoutInCandidate(x: TicketWork): void {
  const { config, state } = x
  if (x.asked(380, int(2 * mine(x), 'spec/ticket/election.mu:208:8') > size(members(x)))) {
    win(x)
  } else {
    if (x.asked(
      381,
      int(2 * mine(x), 'spec/ticket/election.mu:212:10') === size(state.votes) ||
        skipsContestedTerms(x) && mine(x) < size(state.votes),
    )) {
      closeTerm(x)
    }
    x.become(382, 'Follower')
    state.votedFor = x.wrote(383, null)
    x.arm(delayTimer, 0, delay(Math.min(1000, config.timeout), 'spec/ticket/election.mu:215:7', 0))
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
  if (!x.asked(384, isLatest(x, peer, incarnation))) return x.refuse(384)
  // the election is over
  if (!x.asked(
    385,
    choice === null && state.leader === peer && theirs === state.term && theirs >= state.pledged,
  )) return x.refuse(385)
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
      if (x.asked(386, ignoresStaleRejections(x) && result === 'TermOutdated' && theirs < state.term)) {
        x.ignore('the rejection answers an earlier request')
        break matched
      }
    }
    if (owner === null) {
      if (x.asked(387, ignoresStaleRejections(x) && result === 'YouOutdated' && theirs < state.lastOwned)) {
        x.ignore('the ticket was granted again after that revoke')
        break matched
      }
    }
    if (owner !== null) {
      if (x.asked(388, owner === self)) {
        // the peer names this site as the owner
        if (!x.asked(389, catchesUpOnTerm(x) && result === 'TermOutdated' && theirs >= state.term)) return x.refuse(389)
        skipTo(x, theirs)
        campaign(x, state.reason)
        break matched
      }
    }
    if (owner !== null) {
      if (x.asked(390, ignoresStaleRejections(x) && state.reason === 'StepDown' && state.former === owner)) {
        x.ignore('the peer has not yet received the release')
        break matched
      }
    }
    if (owner !== null) {
      if (x.asked(391, state.revoked && isOver(x, theirs) && result === 'TermStillValid')) {
        x.ignore('the peer has missed the revoke')
        break matched
      }
    }
    if (owner !== null) {
      follow(
        x,
        owner,
        theirs,
        Math.max(inOwnUnit(x, validFor, peer), rechecksSoon(x) ? config.recheck : config.timeout),
        peer,
      )
      break matched
    }
    if (owner === null) {
      if (x.asked(392, result === 'YouOutdated')) {
        becomeRevoked(x)
        noteOwned(x, theirs)
        skipTo(x, theirs)
        if (x.asked(393, state.granted)) {
          writeGrant(x, false)
        }
        handOver(x)
      } else {
        skipTo(x, theirs)
        x.become(394, 'Follower')
        state.votedFor = x.wrote(395, null)
        x.cancel(retryTimeout)
        x.arm(delayTimer, 0, delay(Math.min(1000, config.timeout), 'spec/ticket/election.mu:272:9', 0))
      }
      break matched
    }
    unmatched('spec/ticket/election.mu:237:5')
  }
}

/** spec/ticket/election.mu */
function onGrantTicket(x: TicketWork, { immediate }: GrantTicket): void {
  const { config, self, state } = x
  if (x.asked(396, !isSite(x))) {
    x.emit(Answered$({ kind: 'Answered', result: NoSite$({ kind: 'NoSite' }) }))
  } else if (x.asked(397, isSilent(x))) {
    x.emit(Declined$({ kind: 'Declined', obstacle: NoQuorum$({ kind: 'NoQuorum' }) }))
  } else if (x.asked(398, isContradicted(x) && !state.granted && (state.leader ?? self) === self)) {
    x.emit(MembersUnsettled$({ kind: 'MembersUnsettled' }))
  } else if (x.asked(399, immediate && isGrantPending(x))) {
    x.emit(Answered$({ kind: 'Answered', result: More$({ kind: 'More' }) }))
    endWaits(x)
    if (x.asked(400, state.confirmed)) {
      commitTicket(x)
    } else {
      sendHeartbeat(x)
    }
  } else if (x.asked(401, state.leader !== null || state.revoking)) {
    x.emit(Answered$({ kind: 'Answered', result: Overgrant$({ kind: 'Overgrant' }) }))
  } else if (x.asked(402, !mayOwn(x, self))) {
    x.emit(MembersUnsettled$({ kind: 'MembersUnsettled' }))
  } else {
    x.emit(Answered$({ kind: 'Answered', result: More$({ kind: 'More' }) }))
    if (x.asked(403, immediate)) {
      endWaits(x)
    } else {
      state.forced = x.wrote(404, false)
      x.arm(
        commit,
        delay(
          int(config.expire + config.acquireAfter, 'spec/ticket/election.mu:33:18'),
          'spec/ticket/election.mu:316:9',
        ),
      )
    }
    if (x.asked(405, state.phase !== 'Candidate')) {
      elect(x, 'Admin')
    }
  }
}

function onStart(x: TicketWork): void {
  const { config, self, state } = x
  if (x.asked(406, config.volatile || config.floating)) {
    clearStoredState(x)
  }
  if (!x.asked(407, !config.floating)) return x.refuse(407) // a floating member waits for the state in its cluster
  if (x.asked(408, state.leader !== null || state.revoked || state.vacant && !isSite(x))) {
    state.committed = x.wrote(409, state.term)
  }
  if (x.asked(410, tracksVacancy(x) && state.leader === self)) {
    markVacant(x)
  }
  setPromisedFor(x, Math.max(state.promisedFor, int(config.expire + config.acquireAfter, '148:37')))
  if (x.asked(411, isBlank(x))) {
    x.arm(restartWait, delay(state.promisedFor, '149:20'))
  }
  reviewStoredGrant(x)
  if (x.asked(412, waitsAfterRevoke(x) && state.revoked)) {
    x.arm(stopping, config.acquireAfter)
  }
  const it = state.held
  if (it !== null) {
    state.leader = x.wrote(413, it.site)
  } else {}
  if (x.asked(414, state.leader !== null && state.leader !== self)) {
    x.become(415, 'Follower')
    if (x.asked(416, guardsPromisedTerm(x))) {
      state.pledged = x.wrote(417, Math.max(state.term, state.lastOwned))
    }
    x.arm(expires, delay(promiseCoversStop(x) ? state.promisedFor : config.expire, '158:7'))
  } else {
    x.arm(retryTimeout, config.timeout)
    inquireLater(x)
  }
  x.send(AskStatus$({ kind: 'AskStatus', round: 0 }), others(x))
}

function onRetryTimeoutInInit(x: TicketWork): void {
  const { config, self, state } = x
  if (x.asked(418, state.leader === self)) {
    elect(x, 'Reacquire')
  } else if (x.asked(419, state.asked === null && (state.vacant || state.revoking))) {
    elect(x, state.reason === 'Reacquire' && has(state.armed, hold) ? 'Reacquire' : 'TicketLost')
  } else if (x.asked(420, config.floating && state.committed < 0)) {
    x.send(AskStatus$({ kind: 'AskStatus', round: 0 }), others(x))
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
 * Once an owner is confirmed, no forgotten lease matters, so this member is no longer blank.
 * (spec/ticket/electorate.mu)
 */
function markComplete(x: TicketWork): void {
  const { state } = x
  state.complete = x.wrote(2, discountsBlankMembers(x))
  x.cancel(restartWait)
}

/** spec/ticket/electorate.mu */
function markBlank(x: TicketWork): void {
  const { state } = x
  state.complete = x.wrote(3, false)
}

/**
 * A blank member may have promised the lease of a file with longer times than its own.
 * (spec/ticket/electorate.mu)
 */
function outwaitLongerLeases(x: TicketWork, longest: number): void {
  const { state } = x
  if (!x.asked(4, isBlank(x) && longest > state.promisedFor)) return // the wait covers every lease
  x.arm(
    restartWait,
    delay(
      int(
        int(x.left('spec/ticket/electorate.mu:122:25', restartWait) + longest, 'spec/ticket/electorate.mu:122:25') -
          state.promisedFor,
        'spec/ticket/electorate.mu:122:25',
      ),
      'spec/ticket/electorate.mu:122:5',
    ),
  )
  setPromisedFor(x, longest)
}

/** spec/ticket/electorate.mu */
function recordLeaseVersion(x: TicketWork): void {
  const { state } = x
  if (!x.asked(5, state.electorate !== null)) return // the lease was renewed by the same members
  const it = state.electorate
  if (it !== null) {
    if (!x.asked(6, state.leaseVersion !== it.version)) return // the lease was renewed by the same members
    state.leaseVersion = x.wrote(7, it.version)
    x.emit(LeaseChecked$({ kind: 'LeaseChecked', facts: leaseFacts(x, true) }))
  } else {}
}

/** spec/ticket/electorate.mu */
function reportLease(x: TicketWork): void {
  const { state } = x
  x.emit(LeaseChecked$({
    kind: 'LeaseChecked',
    facts: leaseFacts(
      x,
      state.phase === 'Leader' && state.confirmed && x.left('spec/ticket/electorate.mu:135:75', expires) > 0,
    ),
  }))
}

/** spec/ticket/floating.mu */
function forgetStoredPromise(x: TicketWork): void {
  const { state } = x
  state.storedPromise = x.wrote(8, null)
}

/**
 * Joins the protocol as a blank member: one that may have forgotten a lease that it promised. Without fencing, the member of another
 * partition may have promised leases until it noticed the split. A second time to stop covers that.
 * (spec/ticket/floating.mu)
 */
function joinProtocol(x: TicketWork): void {
  const { config, self, state } = x
  x.become(9, 'Init')
  markBlank(x)
  if (x.asked(10, !state.revoked)) {
    reopenTerms(x)
  }
  x.arm(
    restartWait,
    delay(
      int(int(2 * state.promisedFor, 'spec/ticket/floating.mu:54:25') - config.expire, 'spec/ticket/floating.mu:54:25'),
      'spec/ticket/floating.mu:54:5',
    ),
  )
  if (x.asked(11, state.active)) {
    x.arm(
      hold,
      delay(
        Math.max(state.promisedFor, int(config.expire + stopTime(x), 'spec/ticket/floating.mu:55:47')),
        'spec/ticket/floating.mu:55:17',
      ),
    )
  }
  x.send(AskStatus$({ kind: 'AskStatus', round: 0 }), others(x))
  x.arm(retryTimeout, config.timeout)
  inquireLater(x)
  const it = state.held
  if (it !== null) {
    follow(x, it.site, it.term, state.promisedFor, self)
  } else {}
}

/**
 * Leaves the protocol without notifying the other members, because the principal partition may continue with the same lease.
 * (spec/ticket/floating.mu)
 */
function leaveProtocol(x: TicketWork): void {
  x.become(12, 'Init')
  resetForOwner(x, null)
  x.cancel(restartWait)
  writeGrant(x, false)
}

/** spec/ticket/bidding.mu */
function ownOffer(x: TicketWork): Offer | null {
  const { state } = x
  return has(state.armed, abstain) ? null : state.offer
}

/** spec/ticket/bidding.mu */
function keepTakers(x: TicketWork, kept: SortedSet<NodeId>): void {
  const { state } = x
  state.takers = x.wrote(13, keepKeys(state.takers, kept))
}

/**
 * Records the offer of a site, and releases the ticket for a fail-back. The site must ask in two heartbeat rounds, so that a
 * brief contact does not move it. (spec/ticket/bidding.mu)
 */
function recordOffer(x: TicketWork, peerOffer: Offer | null, peer: NodeId): void {
  const { config, state } = x
  // bids are off, or the peer is not a site
  if (!x.asked(14, config.assisted && has(sites(x), peer) && mayOwn(x, peer))) return
  state.takers = x.wrote(
    15,
    wouldTake(peerOffer)
      ? merge(state.takers, mapOf<NodeId, number>([[peer, state.round]]))
      : dropKeys(state.takers, setOf<NodeId>([peer])),
  )
  state.claims = x.wrote(
    16,
    reclaims(peerOffer, state.value)
      ? merge(mapOf<NodeId, number>([[peer, state.round]]), state.claims)
      : dropKeys(state.claims, setOf<NodeId>([peer])),
  )
  // no fail-back is due
  if (!x.asked(
    17,
    (get(state.claims, peer) ?? state.round) !== state.round && !has(state.armed, damping) && !state.releasing,
  )) return
  x.arm(damping, delay(int(5 * config.expire, 'spec/ticket/bidding.mu:22:19'), 'spec/ticket/bidding.mu:58:5'))
  release(x)
}

/** spec/ticket/handover.mu */
function release(x: TicketWork): void {
  const { state } = x
  if (!x.asked(18, !state.releasing)) return // a release is in progress
  state.releasing = x.wrote(19, true)
  drain(x)
}

/** spec/ticket/handover.mu */
function announceRelease(x: TicketWork): void {
  const { config, state } = x
  if (!x.asked(20, state.released !== null)) return // the ticket has an owner again
  const last2 = state.released
  if (last2 !== null) {
    x.send(
      VoteFor$({ kind: 'VoteFor', leader: null, term: last2, offer: null, incarnation: ownIncarnation(x) }),
      others(x),
    )
    if (x.asked(21, !state.leaving)) {
      x.arm(announce, config.timeout)
    }
  } else {}
}

/** spec/ticket/handover.mu */
function markRevoked(x: TicketWork, last2: number): void {
  setOwnedTerm(x, last2)
  becomeRevoked(x)
  setHold(x, null)
  writeGrant(x, false)
}

/** spec/ticket/handover.mu */
function becomeRevoked(x: TicketWork): void {
  const { state } = x
  x.become(22, 'Init')
  resetForOwner(x, null)
  state.revoked = x.wrote(23, true)
  inquireLater(x)
}

/** This member has missed the first grant, or one that followed the revoke. (spec/ticket/handover.mu) */
function learnOfGrant(x: TicketWork, owned: number): void {
  const { state } = x
  state.revoked = x.wrote(24, false)
  state.vacant = x.wrote(25, true)
  noteOwned(x, owned)
  if (x.asked(26, state.asked === 'OfRevoke')) {
    endRequest(x)
  }
}

/** spec/ticket/handover.mu */
function revoke(x: TicketWork): void {
  const { state } = x
  if (!x.asked(27, !state.revoking)) return // a revoke is in progress
  state.revoking = x.wrote(28, true)
  drain(x)
}

/** spec/ticket/handover.mu */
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
 * (spec/ticket/handover.mu)
 */
function drain(x: TicketWork): void {
  const { config, state } = x
  // the grant in the cluster has to be renewed first
  if (!x.asked(30, !(renewsInheritedGrant(x) && has(state.armed, inherited)))) return
  if (x.asked(31, state.granted && config.reports)) {
    x.emit(DrainTicket$({
      kind: 'DrainTicket',
      term: state.term,
      validFor: x.left('spec/ticket/handover.mu:176:40', expires),
    }))
  } else if (x.asked(32, state.granted)) {
    writeGrant(x, false)
  }
  handOver(x)
}

/** Completes the revoke, release or shutdown that waited for the resources to stop. (spec/ticket/handover.mu) */
function handOver(x: TicketWork): void {
  const { config, self, state } = x
  if (!x.asked(33, !state.active)) return // resources may still be active
  x.cancel(hold)
  x.cancel(grace)
  giveConsent(x)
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
          int(
            int(
              config.timeout * int(config.retries + 1, 'spec/ticket/handover.mu:33:37'),
              'spec/ticket/handover.mu:33:19',
            ) +
              config.timeout,
            'spec/ticket/handover.mu:33:19',
          ),
          'spec/ticket/handover.mu:196:24',
        ),
      )
    }
    raiseTerm(x, int(state.term + 1, 'spec/ticket/handover.mu:198:17'))
    x.emit(HandedOver$({ kind: 'HandedOver' }))
  }
  if (x.asked(38, state.revoking && state.revoked && state.asked === null)) {
    beginRequest(x, 'OfRevoke')
    sendRequest(x, 'OfRevoke', others(x))
  }
  if (x.asked(39, state.revoked && !revokesByMajority(x))) {
    endRevoke(x, Success$({ kind: 'Success' }))
  }
  exit(x)
}

/** spec/ticket/handover.mu */
function endRevoke(x: TicketWork, result: Result): void {
  const { state } = x
  if (x.asked(40, state.revoking)) {
    x.emit(Answered$({ kind: 'Answered', result }))
  }
  if (x.asked(41, state.revoking && same(result, Success$({ kind: 'Success' })))) {
    x.emit(RevokeCompleted$({ kind: 'RevokeCompleted' }))
  }
  state.revoking = x.wrote(42, false)
}

/**
 * Allows the process to exit. The process may still wait for the handover of another ticket. Meanwhile this member is `retired`: it
 * votes, but stands in no election. (spec/ticket/handover.mu)
 */
function exit(x: TicketWork): void {
  const { state } = x
  if (!x.asked(43, state.leaving)) return // no shutdown waits
  state.leaving = x.wrote(44, false)
  state.retired = x.wrote(45, true)
  x.emit(MayExit$({ kind: 'MayExit' }))
}

/** spec/ticket/handover.mu */
function markVacant(x: TicketWork): void {
  const { state } = x
  state.vacant = x.wrote(46, true)
}

/** spec/ticket/handover.mu */
function markReleasing(x: TicketWork): void {
  const { state } = x
  state.releasing = x.wrote(47, true)
}

/**
 * Ends a release and a vacancy when `leader` changes. A ticket with an owner is not revoked.
 * (spec/ticket/handover.mu)
 */
function resetHandover(x: TicketWork): void {
  const { state } = x
  if (x.asked(48, state.leader !== null)) {
    state.revoked = x.wrote(49, false)
  }
  state.vacant = x.wrote(50, false)
  state.releasing = x.wrote(51, false)
  state.released = x.wrote(52, null)
  x.cancel(announce)
  x.cancel(abstain)
}

/** spec/ticket/handover.mu */
function restoreHandover(x: TicketWork, wasRevoked: boolean, wasRevoking: boolean, inUse: boolean): void {
  const { state } = x
  state.revoked = x.wrote(53, wasRevoked)
  state.revoking = x.wrote(54, wasRevoking)
  state.vacant = x.wrote(55, inUse && !state.revoked)
}

/** spec/ticket/site-grant.mu */
function reviewStoredGrant(x: TicketWork): void {
  const { config, state } = x
  if (x.asked(56, state.granted || isBlank(x) && config.reports)) {
    state.active = x.wrote(57, true)
  }
  state.unverified = x.wrote(58, waitsForStop(x) && state.active && config.assisted)
  if (x.asked(59, withholdsVoteWhileActive(x) && state.active)) {
    x.arm(hold, delay(state.promisedFor, 'spec/ticket/site-grant.mu:31:48'))
  }
  state.keepsGrant = x.wrote(60, strict(x) && state.granted && (state.holding || state.spokeBooth))
  state.spokeBooth = x.wrote(61, !strict(x))
  if (x.asked(62, state.granted && !revokesOldGrant(x))) {
    x.arm(inherited, config.expire)
  } else if (x.asked(63, state.active)) {
    writeGrant(x, false)
  }
}

/** spec/ticket/site-grant.mu */
function clearStoredGrant(x: TicketWork): void {
  const { state } = x
  state.granted = x.wrote(64, false)
  state.active = x.wrote(65, false)
  state.spokeBooth = x.wrote(66, false)
}

/** spec/ticket/site-grant.mu */
function assumeActive(x: TicketWork): void {
  const { state } = x
  state.active = x.wrote(67, true)
}

/**
 * Keeps a grant that the cluster already has until it expires, or until a lease replaces it.
 * (spec/ticket/site-grant.mu)
 */
function inheritGrant(x: TicketWork, validFor: number): void {
  const { config, state } = x
  state.granted = x.wrote(68, true)
  x.arm(inherited, delay(Math.min(config.expire, validFor), 'spec/ticket/site-grant.mu:48:5'))
}

/** Grants or revokes the ticket in the CIB of this site. (spec/ticket/site-grant.mu) */
function writeGrant(x: TicketWork, grant: boolean): void {
  const { config, self, state } = x
  if (!x.asked(69, has(config.sites, self))) return // an arbitrator has no CIB
  state.granted = x.wrote(70, grant)
  x.emit(WriteTicket$({
    kind: 'WriteTicket',
    granted: grant,
    owner: state.leader,
    term: state.term,
    validFor: x.left('spec/ticket/site-grant.mu:55:75', expires),
    awaited: state.active && !grant,
  }))
  x.cancel(inherited)
  if (x.asked(71, grant)) {
    state.active = x.wrote(72, true)
    state.unverified = x.wrote(73, false)
    x.cancel(grace)
    x.cancel(hold)
  } else if (x.asked(74, !config.reports)) {
    allowForStop(x)
  }
}

/** Passes a renewed lease on to the cluster. (spec/ticket/site-grant.mu) */
function useLease(x: TicketWork): void {
  const { state } = x
  x.cancel(inherited)
  state.keepsGrant = x.wrote(75, false)
  if (x.asked(76, !state.willing)) {
    markReleasing(x)
  }
  if (x.asked(77, state.revoking || state.leaving || state.releasing)) {
    drain(x)
  } else if (x.asked(78, has(state.armed, commit) || has(state.armed, stopping))) {
    x.emit(Answered$({ kind: 'Answered', result: Pending$({ kind: 'Pending' }) }))
  } else {
    commitTicket(x)
  }
}

/**
 * The resources cannot be observed. A registry allows `acquireAfter` for their stop.
 * (spec/ticket/site-grant.mu)
 */
function allowForStop(x: TicketWork): void {
  const { state } = x
  if (x.asked(79, !waitsForStop(x))) {
    state.active = x.wrote(80, false)
  } else if (x.asked(81, state.active && !has(state.armed, grace))) {
    x.arm(grace, delay(stopTime(x), 'spec/ticket/site-grant.mu:86:7'))
  }
}

/** spec/ticket/status-exchange.mu */
function inquireLater(x: TicketWork): void {
  const { config } = x
  if (x.asked(82, config.inquires && learnsMissedGrants(x) && isSite(x))) {
    x.arm(
      inquiry,
      delay(
        int(
          config.timeout * int(config.retries + 1, 'spec/ticket/status-exchange.mu:7:37'),
          'spec/ticket/status-exchange.mu:7:19',
        ),
        'spec/ticket/status-exchange.mu:65:64',
      ),
    )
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
    ? Math.max(x.left('spec/ticket/lease.mu:48:39', expires), int(validFor + margin, 'spec/ticket/lease.mu:48:54'))
    : guardsUpdates(x) && state.leader === owner
        ? Math.max(x.left('spec/ticket/lease.mu:49:66', expires), validFor)
        : validFor
  acceptOwner(x, owner, theirs)
  if (x.asked(83, source === owner)) {
    x.cancel(damping)
  }
  x.arm(expires, delay(promised, 'spec/ticket/lease.mu:53:5'))
  if (x.asked(84, state.granted)) {
    writeGrant(x, false)
  }
  endRevoke(x, Redirect$({ kind: 'Redirect', owner }))
  exit(x)
}

/** spec/ticket/lease.mu */
function endLease(x: TicketWork): void {
  const { state } = x
  if (x.asked(85, withholdsVoteWhileActive(x) && state.active)) {
    x.arm(hold, delay(Math.max(x.left('spec/ticket/lease.mu:75:65', hold), stopTime(x)), 'spec/ticket/lease.mu:75:48'))
  }
  loseOwner(x, 'Reacquire')
}

/** spec/ticket/lease.mu */
function setRound(x: TicketWork, number2: number): void {
  const { config, state } = x
  state.round = x.wrote(86, mod(number2, config.rounds, 'spec/ticket/lease.mu:83:44'))
}

/** spec/ticket/lease.mu */
function setPromisedFor(x: TicketWork, length: number): void {
  const { state } = x
  state.promisedFor = x.wrote(87, length)
}

/** spec/ticket/lease.mu */
function sendHeartbeat(x: TicketWork): void {
  const { config, state } = x
  if (x.asked(88, timesLeaseFromHeartbeat(x))) {
    keepTakers(
      x,
      setOf<NodeId>(pairs(state.takers).filter(([n, last2]) => last2 === state.round).map(([n, last2]) => n)),
    )
    setRound(x, int(state.round + 1, 'spec/ticket/lease.mu:89:16'))
    x.arm(
      pendingLease,
      delay(
        int(
          config.expire -
            div(int(2 * config.expire, 'spec/ticket/lease.mu:35:52'), config.drift, 'spec/ticket/lease.mu:35:52'),
          'spec/ticket/lease.mu:35:36',
        ),
        'spec/ticket/lease.mu:90:7',
      ),
    )
  }
  settleHold(x)
  beginRequest(x, 'OfHeartbeat')
  sendRequest(x, 'OfHeartbeat', others(x))
  // only a majority can renew the lease
  if (!x.asked(89, isHeld(x) && state.granted && x.left('spec/ticket/lease.mu:95:35', expires) > 0)) return
  x.arm(expires, delay(x.left('spec/ticket/lease.mu:96:21', pendingLease), 'spec/ticket/lease.mu:96:5'))
  state.stepped = x.wrote(90, false)
  useLease(x)
}

/**
 * An owner whose clocks all stood still in a pause learns only from the others that its lease has ended.
 * (spec/ticket/lease.mu)
 */
function noteSuccessor(x: TicketWork, peer: NodeId): void {
  const { state } = x
  state.deserters = x.wrote(91, union(state.deserters, setOf<NodeId>([peer])))
  if (x.asked(92, !isMajority(x, without(members(x), state.deserters)))) {
    endLease(x)
  }
}

/**
 * A majority has acknowledged the heartbeat. The owner extends its lease and announces it.
 * (spec/ticket/lease.mu)
 */
function confirm(x: TicketWork): void {
  const { config, state } = x
  if (x.asked(93, guardsUpdates(x))) {
    x.arm(
      pendingLease,
      delay(
        int(
          config.expire -
            div(int(2 * config.expire, 'spec/ticket/lease.mu:35:52'), config.drift, 'spec/ticket/lease.mu:35:52'),
          'spec/ticket/lease.mu:35:36',
        ),
        'spec/ticket/lease.mu:189:7',
      ),
    )
  } else {
    x.arm(
      expires,
      delay(
        timesLeaseFromHeartbeat(x) ? x.left('spec/ticket/lease.mu:191:57', pendingLease) : config.expire,
        'spec/ticket/lease.mu:191:7',
      ),
    )
    x.cancel(pendingLease)
  }
  state.confirmed = x.wrote(94, true)
  state.deserters = x.wrote(95, emptySet<NodeId>())
  state.stepped = x.wrote(96, false)
  noteCovered(x)
  state.promisedFor = x.wrote(97, int(config.expire + stopTime(x), 'spec/ticket/lease.mu:198:20'))
  recordLeaseVersion(x)
  if (x.asked(98, state.forced && state.granted)) {
    x.emit(Answered$({ kind: 'Answered', result: Success$({ kind: 'Success' }) }))
  }
  endForcedGrant(x)
  markComplete(x)
  x.arm(renew, config.renewalFreq)
  beginRequest(x, 'OfUpdate')
  sendRequest(x, 'OfUpdate', others(x))
  giveConsent(x)
  if (x.asked(99, !guardsUpdates(x))) {
    useLease(x)
  }
}

/** spec/ticket/lease.mu */
function extendLease(x: TicketWork): void {
  x.arm(expires, delay(x.left('spec/ticket/lease.mu:211:21', pendingLease), 'spec/ticket/lease.mu:211:5'))
  x.cancel(pendingLease)
  useLease(x)
}

/** Grants the ticket in the CIB, unless the grant has to wait. (spec/ticket/lease.mu) */
function commitTicket(x: TicketWork): void {
  const { config, state } = x
  // another site may own the ticket, or may still be stopping
  if (!x.asked(100, state.confirmed && !has(state.armed, commit) && !has(state.armed, stopping))) return
  // the ticket is being handed over
  if (!x.asked(101, !state.revoking && !state.leaving && !state.releasing && !state.retired)) return
  // the lease may be over
  if (!x.asked(
    102,
    !state.stepped && (!timesLeaseFromHeartbeat(x) || x.left('spec/ticket/lease.mu:221:60', expires) > 0),
  )) return
  // the promises do not cover the stop yet
  if (!x.asked(
    103,
    state.granted || stopTime(x) <= int(config.acquireAfter + state.coveredExcess, 'spec/ticket/lease.mu:222:35'),
  )) return
  if (x.asked(104, !state.granted)) {
    x.emit(Answered$({ kind: 'Answered', result: Success$({ kind: 'Success' }) }))
  }
  state.unanswered = x.wrote(105, emptySet<NodeId>())
  writeGrant(x, true)
}

/** Follows the owner for a whole lease, and stores the length of that promise. (spec/ticket/lease.mu) */
function promise(x: TicketWork, owner: NodeId, theirs: number, lease: number): void {
  const { config, state } = x
  if (x.asked(106, promiseCoversStop(x))) {
    const length = int(Math.max(lease, config.expire) + stopTimeOf(x, owner), 'spec/ticket/lease.mu:260:20')
    const coversEarlier = x.left('spec/ticket/lease.mu:261:27', expires) <= length &&
      !has(state.armed, hold) &&
      !isBlank(x)
    if (x.asked(107, length > state.promisedFor || coversEarlier)) {
      state.promisedFor = x.wrote(108, length)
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
  const { config, state } = x
  if (!x.asked(109, promisee(x) !== null)) return // this member has forgotten nothing, or knows of no owner
  const owner = promisee(x)
  if (owner !== null) {
    if (!x.asked(110, isBlank(x))) return // this member has forgotten nothing, or knows of no owner
    if (!x.asked(111, termOwnedSinceStart(x, owner) !== null)) return // the owner's lease may be an earlier one
    const owned = termOwnedSinceStart(x, owner)
    if (owned !== null) {
      if (!x.asked(112, !isOver(x, owned))) return // the owner's lease may be an earlier one
      if (!x.asked(113, state.held !== null || isSteady(x, owner))) return // the owner may rely on a hold
      promise(x, owner, owned, leaseOf(x, owner, config.expire))
      x.arm(
        expires,
        delay(
          Math.max(x.left('spec/ticket/lease.mu:290:25', expires), x.left('spec/ticket/lease.mu:290:40', restartWait)),
          'spec/ticket/lease.mu:290:5',
        ),
      )
      markComplete(x)
    } else {}
  } else {}
}

/** spec/ticket/lease.mu */
function acknowledge(x: TicketWork, request: Request, number2: number, peer: NodeId): void {
  const { state } = x
  if (!x.asked(114, !has(state.armed, hold))) return // resources may still be active here
  if (x.asked(115, !same(state.storedPromise, longPromise(x)))) {
    forgetStoredPromise(x)
  }
  // the successor of a floating member would not know of the promise
  if (!x.asked(116, same(state.storedPromise, longPromise(x)))) return
  x.send(
    Ack$({
      kind: 'Ack',
      request,
      leader: state.leader,
      term: state.term,
      round: number2,
      blank: isBlank(x),
      offer: state.offer,
      holds: state.held !== null,
    }),
    peer,
  )
}

/** spec/ticket/stop-time.mu */
function noteCovered(x: TicketWork): void {
  const { config, state } = x
  state.coveredExcess = x.wrote(117, int(stopTime(x) - config.acquireAfter, 'spec/ticket/stop-time.mu:41:44'))
}

/**
 * A site without active resources needs no promise yet, because its next grant waits for one.
 * (spec/ticket/stop-time.mu)
 */
function giveConsent(x: TicketWork): void {
  const { state } = x
  if (!x.asked(118, state.requested !== null)) return // no change waits
  const it = state.requested
  if (it !== null) {
    // another site could take over too early
    if (!x.asked(119, !state.active || state.phase === 'Leader' && isCovered(x))) return
    state.allowed = x.wrote(120, joined(state.allowed, it))
    state.requested = x.wrote(121, null)
    x.cancel(consent)
    x.emit(ConsentAnswered$({ kind: 'ConsentAnswered', need: it.need, isGiven: true }))
  } else {}
}

/**
 * The new round keeps acknowledgements of an earlier need from counting for this one.
 * (spec/ticket/stop-time.mu)
 */
function announceNeed(x: TicketWork, before2: StopNeed): void {
  const { config, state } = x
  if (!x.asked(122, promiseCoversStop(x))) return // the wire has no place for it
  setHolding(x, need(x).holds)
  if (x.asked(123, has(state.armed, hold) && need(x).time > before2.time)) {
    x.arm(
      hold,
      delay(
        int(
          int(x.left('spec/ticket/stop-time.mu:90:20', hold) + need(x).time, 'spec/ticket/stop-time.mu:90:20') -
            before2.time,
          'spec/ticket/stop-time.mu:90:20',
        ),
        'spec/ticket/stop-time.mu:90:7',
      ),
    )
  }
  if (x.asked(124, state.phase === 'Leader' && !same(need(x), before2))) {
    state.coveredExcess = x.wrote(
      125,
      Math.min(state.coveredExcess, int(stopTime(x) - config.acquireAfter, 'spec/ticket/stop-time.mu:93:43')),
    )
    sendHeartbeat(x)
  }
  if (x.asked(126, state.electorate !== null)) {
    reportLease(x)
  }
}

/**
 * Called before each heartbeat. Only a confirmed owner may move to a later term without an election.
 * (spec/ticket/hold.mu)
 */
function settleHold(x: TicketWork): void {
  const { state } = x
  if (x.asked(127, state.asksForHold && !need(x).holds && state.confirmed)) {
    skipTo(x, int(state.term + 1, 'spec/ticket/hold.mu:30:14'))
    setOwnedTerm(x, state.term)
    state.asksForHold = x.wrote(128, false)
    state.holders = x.wrote(129, emptySet<NodeId>())
  }
  if (x.asked(130, promiseCoversStop(x) && need(x).holds)) {
    state.asksForHold = x.wrote(131, true)
  }
}

/** spec/ticket/hold.mu */
function setHold(x: TicketWork, promised: Hold | null): void {
  const { state } = x
  state.held = x.wrote(132, promised)
}

/** spec/ticket/hold.mu */
function setHolding(x: TicketWork, needed: boolean): void {
  const { state } = x
  state.holding = x.wrote(133, needed)
}

/** spec/ticket/hold.mu */
function noteHold(x: TicketWork, owner: NodeId, theirs: number, wanted: boolean | null): void {
  const { state } = x
  if (x.asked(134, wanted === true && promiseCoversStop(x))) {
    state.held = x.wrote(135, Hold$({ site: owner, term: theirs }))
  } else if (x.asked(136, wanted === false)) {
    endHoldBefore(x, theirs)
  }
}

/** spec/ticket/hold.mu */
function noteHolder(x: TicketWork, peer: NodeId): void {
  const { state } = x
  state.holders = x.wrote(137, union(state.holders, setOf<NodeId>([peer])))
  giveConsent(x)
}

/** The ordinary promise then runs out. (spec/ticket/hold.mu) */
function endHoldBefore(x: TicketWork, later: number): void {
  const { state } = x
  const it = state.held
  matched: {
    if (it !== null) {
      if (x.asked(138, it.term < later)) {
        state.held = x.wrote(139, null)
        break matched
      }
    }
    {
      break matched
    }
  }
}

/** The sender learns of a later term from the rejection of its next request for votes. (spec/ticket/hold.mu) */
function answerSiteOff(x: TicketWork, theirs: number, peer: NodeId): void {
  const { state } = x
  endHoldBefore(x, int(theirs + 1, 'spec/ticket/hold.mu:82:19'))
  if (x.asked(140, state.held === null)) {
    x.send(Forwarded$({ kind: 'Forwarded', command: 'ToEndHold', progress: 'Completed' }), peer)
  }
}

/**
 * The ticket has lost its owner. A site revokes it in its CIB, and prepares an election.
 * (spec/ticket/election.mu)
 */
function loseOwner(x: TicketWork, why: Reason): void {
  const { config, self, state } = x
  const last2 = state.leader
  closeTerm(x)
  x.become(141, 'Follower')
  resetForOwner(x, null)
  setHold(x, null)
  if (x.asked(142, tracksVacancy(x))) {
    markVacant(x)
  }
  if (!x.asked(143, isSite(x))) return // an arbitrator only votes
  writeGrant(x, false)
  state.reason = x.wrote(144, why)
  if (x.asked(145, electsEarly(x) && last2 !== self)) {
    state.former = x.wrote(146, last2)
  }
  if (x.asked(147, state.former !== null && size(sites(x)) === 2)) {
    elect(x, why)
  } else {
    x.arm(delayTimer, 0, delay(Math.min(1000, config.timeout), 'spec/ticket/election.mu:48:71', 0))
  }
}

/**
 * Starts an election, after an eligibility check. A site that has to finish a revoke, or already has the grant, skips the check.
 * (spec/ticket/election.mu)
 */
function elect(x: TicketWork, why: Reason): void {
  const { config, state } = x
  if (!x.asked(148, !state.retired && !isSilent(x) && isSite(x))) return // this member cannot own the ticket
  // the other sites go first
  if (!x.asked(149, why === 'Admin' || state.revoking || !has(state.armed, abstain))) return
  const waits = !mayStand(x, why) || !isMeasured(x) && !state.revoking
  state.grantWaits = x.wrote(150, (state.grantWaits || why === 'Admin') && waits)
  if (x.asked(151, waits)) {
    if (x.asked(152, why === 'Admin' && isMeasured(x))) {
      x.emit(Answered$({ kind: 'Answered', result: Pending$({ kind: 'Pending' }) }))
    }
    if (x.asked(153, why === 'Reacquire' && !isMeasured(x))) {
      state.reason = x.wrote(154, why)
      disown(x)
    }
    x.arm(retryTimeout, config.timeout)
  } else if (x.asked(155, config.assisted && !state.revoking && !(renewsInheritedGrant(x) && state.granted))) {
    if (!x.asked(156, why === 'Admin' || !state.consulting)) return // it has asked
    state.reason = x.wrote(157, why)
    state.consulting = x.wrote(158, true)
    x.emit(CheckEligibility$({ kind: 'Consult', byOperator: why === 'Admin' }))
  } else {
    campaign(x, why)
  }
}

/** spec/ticket/election.mu */
function disown(x: TicketWork): void {
  const { self, state } = x
  if (x.asked(159, disownsWhenIneligible(x) && state.phase === 'Init' && state.leader === self)) {
    setOwner(x, null)
  }
}

/**
 * Asks all members for their votes. The term increases if the current one may have had an owner, or its vote is already cast.
 * (spec/ticket/election.mu)
 */
function campaign(x: TicketWork, why: Reason): void {
  const { config, self, state } = x
  state.consulting = x.wrote(160, false)
  if (x.asked(161, state.committed >= state.term)) {
    raiseTerm(x, int(state.term + 1, 'spec/ticket/election.mu:110:38'))
  }
  raiseTerm(x, int(Math.max(state.spent, state.lastOwned) + 1, 'spec/ticket/election.mu:111:15'))
  x.become(162, 'Candidate')
  setOwner(x, null)
  state.votedFor = x.wrote(163, self)
  state.votes = x.wrote(164, mapOf<NodeId, NodeId>([[self, self]]))
  state.reason = x.wrote(165, why)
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

/** spec/ticket/election.mu */
function reject(x: TicketWork, why: Refusal, peer: NodeId): void {
  const { state } = x
  x.send(
    Rejected$({
      kind: 'Rejected',
      result: why,
      leader: state.leader,
      term: knownTerm(x),
      validFor: x.left('spec/ticket/election.mu:154:77', expires),
    }),
    peer,
  )
}

/** spec/ticket/election.mu */
function recordVote(x: TicketWork, choice: NodeId): void {
  const { state } = x
  state.spent = x.wrote(166, state.term)
  state.spentOn = x.wrote(167, choice)
}

/**
 * Votes once in each term. A site that was waiting to start its own election lets this one end first.
 * (spec/ticket/election.mu)
 */
function vote(x: TicketWork, peer: NodeId, theirs: number): void {
  const { config, state } = x
  const newer = theirs > state.term
  raiseTerm(x, theirs)
  if (x.asked(168, newer)) {
    state.votedFor = x.wrote(169, null)
  }
  state.votedFor = x.wrote(170, votesOncePerTerm(x) && theirs <= state.spent ? state.spentOn : state.votedFor ?? peer)
  if (x.asked(171, votesOncePerTerm(x) && theirs > state.spent && state.votedFor === peer)) {
    recordVote(x, peer)
  }
  if (x.asked(172, !has(state.armed, expires))) {
    setOwner(x, null)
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
  if (!x.asked(173, state.phase === 'Follower' || state.phase === 'Candidate' && newer)) return
  if (!x.asked(174, !has(state.armed, expires))) return // the owner is reacquiring the ticket
  x.become(175, 'Follower')
  x.cancel(delayTimer)
  if (x.asked(176, isSite(x))) {
    x.arm(retryTimeout, config.timeout)
  }
}

/** spec/ticket/election.mu */
function win(x: TicketWork): void {
  const { config, self, state } = x
  const safe = !has(state.armed, commit) || subset(sites(x), keysOf(state.votes))
  const waits = x.left('spec/ticket/election.mu:280:17', commit)
  const vouched = state.forced
  x.emit(Elected$({
    kind: 'Elected',
    term: state.term,
    voters: setOf<NodeId>(pairs(state.votes).filter(([n, choice]) => choice === self).map(([n, choice]) => n)),
  }))
  if (x.asked(177, votesOncePerTerm(x))) {
    recordVote(x, self)
  }
  x.become(178, 'Leader')
  resetForOwner(x, self)
  state.forced = x.wrote(179, vouched)
  setOwnedTerm(x, state.term)
  if (x.asked(180, !safe)) {
    x.arm(commit, delay(waits, 'spec/ticket/election.mu:288:19'))
  }
  x.arm(
    expires,
    delay(
      timesLeaseFromHeartbeat(x) || guardsUpdates(x)
        ? int(
            config.expire -
              div(
                int(2 * config.expire, 'spec/ticket/election.mu:290:28'),
                config.drift,
                'spec/ticket/election.mu:290:28',
              ),
            'spec/ticket/election.mu:290:12',
          )
        : config.expire,
      'spec/ticket/election.mu:289:5',
    ),
  )
  sendHeartbeat(x)
}

/** An operator asserts that no other site owns the ticket. (spec/ticket/election.mu) */
function endWaits(x: TicketWork): void {
  const { state } = x
  state.forced = x.wrote(181, discountsBlankMembers(x) && !(state.phase === 'Leader' && state.confirmed))
  x.cancel(commit)
  x.cancel(stopping)
}

/** spec/ticket/election.mu */
function dropWaitingGrant(x: TicketWork): void {
  const { state } = x
  state.grantWaits = x.wrote(182, false)
}

/** spec/ticket/election.mu */
function endForcedGrant(x: TicketWork): void {
  const { state } = x
  state.forced = x.wrote(183, false)
}

/** spec/ticket/election.mu */
function resetElection(x: TicketWork): void {
  const { state } = x
  state.votedFor = x.wrote(184, null)
  state.forced = x.wrote(185, false)
  state.consulting = x.wrote(186, false)
  state.grantWaits = x.wrote(187, false)
  state.former = x.wrote(188, null)
  state.deferred = x.wrote(189, 0)
}

function clearStoredState(x: TicketWork): void {
  const { config, state } = x
  state.leader = x.wrote(190, null)
  state.term = x.wrote(191, 0)
  state.lastOwned = x.wrote(192, -1)
  restoreHandover(x, false, false, false)
  clearStoredGrant(x)
  markBlank(x)
  setHold(x, null)
  setHolding(x, false)
  setPromisedFor(x, int(config.expire + config.acquireAfter, '175:20'))
}

/** Sets the owner, and ends any election, request, lease and release in progress. */
function resetForOwner(x: TicketWork, owner: NodeId | null): void {
  const { state } = x
  state.leader = x.wrote(193, owner)
  state.asked = x.wrote(194, null)
  state.acked = x.wrote(195, emptySet<NodeId>())
  state.blanks = x.wrote(196, emptySet<NodeId>())
  state.retry = x.wrote(197, 0)
  state.pledged = x.wrote(198, 0)
  resetElection(x)
  resetHandover(x)
  x.cancel(expires)
  x.cancel(lost)
  x.cancel(retryTimeout)
  x.cancel(delayTimer)
  x.cancel(renew)
  x.cancel(commit)
  x.cancel(pendingLease)
  x.cancel(inquiry)
}

function acceptOwner(x: TicketWork, owner: NodeId, theirs: number): void {
  const { state } = x
  const latest: number = state.leader === owner ? Math.max(state.pledged, theirs) : theirs
  x.become(199, 'Follower')
  resetForOwner(x, owner)
  if (x.asked(200, guardsPromisedTerm(x))) {
    state.pledged = x.wrote(201, latest)
  }
  noteOwned(x, theirs)
  state.term = x.wrote(202, keepsTermsInOrder(x) ? state.lastOwned : theirs)
  state.committed = x.wrote(203, Math.min(state.committed, theirs))
}

function setOwner(x: TicketWork, owner: NodeId | null): void {
  const { state } = x
  state.leader = x.wrote(204, owner)
}

function raiseTerm(x: TicketWork, later: number): void {
  const { state } = x
  state.term = x.wrote(205, Math.max(state.term, later))
}

function noteOwned(x: TicketWork, owned: number): void {
  const { state } = x
  state.lastOwned = x.wrote(206, Math.max(state.lastOwned, owned))
}

/** The current term may have had an owner, so the next election uses a later one. */
function closeTerm(x: TicketWork): void {
  const { state } = x
  state.committed = x.wrote(207, state.term)
}

function reopenTerms(x: TicketWork): void {
  const { state } = x
  state.committed = x.wrote(208, -1)
}

/** Unlike `noteOwned`, this overrides what the member has known before. */
function setOwnedTerm(x: TicketWork, owned: number): void {
  const { state } = x
  state.committed = x.wrote(209, owned)
  state.lastOwned = x.wrote(210, owned)
}

/** Adopts a peer's term. That term may have had an owner, so a registry holds the next election in a later one. */
function skipTo(x: TicketWork, theirs: number): void {
  const { state } = x
  state.term = x.wrote(211, Math.max(state.term, theirs))
  if (x.asked(212, skipsContestedTerms(x))) {
    state.committed = x.wrote(213, state.term)
  }
}

/** For a floating member, which finds the last term of its predecessor in the cluster. */
function resumeTerm(x: TicketWork, last2: number): void {
  const { state } = x
  state.lastOwned = x.wrote(214, last2)
  if (!x.asked(215, state.revoked)) return // the next election determines the term
  state.term = x.wrote(216, last2)
  state.committed = x.wrote(217, last2)
}

/** Begins to collect acknowledgements for a request. */
function beginRequest(x: TicketWork, request: Request): void {
  const { config, self, state } = x
  state.asked = x.wrote(218, request)
  state.acked = x.wrote(219, setOf<NodeId>([self]))
  state.blanks = x.wrote(220, isBlank(x) ? setOf<NodeId>([self]) : emptySet<NodeId>())
  state.retry = x.wrote(221, 0)
  x.arm(retryTimeout, config.timeout)
}

function noteAck(x: TicketWork, peer: NodeId, blank: boolean): void {
  const { state } = x
  state.acked = x.wrote(222, union(state.acked, setOf<NodeId>([peer])))
  if (x.asked(223, blank)) {
    state.blanks = x.wrote(224, union(state.blanks, setOf<NodeId>([peer])))
  }
}

function endRequest(x: TicketWork): void {
  const { state } = x
  state.asked = x.wrote(225, null)
}

function countRetry(x: TicketWork): void {
  const { state } = x
  state.retry = x.wrote(226, int(state.retry + 1, '250:35'))
}

function sendRequest(x: TicketWork, request: Request, recipients: SortedSet<NodeId>): void {
  const { config, state } = x
  if (request === 'OfHeartbeat') {
    const valid: number = promisesFullLease(x)
      ? int(config.expire + stopTime(x), '255:49')
      : x.left('spec/ticket/ticket.mu:255:81', expires)
    x.send(
      Heartbeat$({
        kind: 'Heartbeat',
        term: state.term,
        validFor: valid,
        round: state.round,
        incarnation: ownIncarnation(x),
        holds: wantedHold(x),
      }),
      recipients,
    )
  } else if (request === 'OfUpdate') {
    x.send(
      Update$({
        kind: 'Update',
        term: state.term,
        validFor: guardsUpdates(x) ? config.expire : x.left('spec/ticket/ticket.mu:264:90', expires),
      }),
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
  if (!x.asked(227, state.asked !== null)) return // no request is outstanding
  const request = state.asked
  if (request !== null) {
    if (x.asked(228, state.retry < config.retries)) {
      state.retry = x.wrote(229, int(state.retry + 1, '292:16'))
      sendRequest(x, request, without(members(x), state.acked))
      x.arm(retryTimeout, config.timeout)
    } else {
      state.asked = x.wrote(230, null)
      if (x.asked(
        231,
        request === 'OfHeartbeat' || guardsUpdates(x) && has(state.armed, pendingLease) && state.phase === 'Leader',
      )) {
        sendHeartbeat(x)
      } else if (x.asked(232, request === 'OfRevoke' && state.revoking)) {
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
 * What booth's wire allows against a lost update. The owner extends its lease only when a majority has acknowledged the update, a
 * follower never shortens a lease, and it waits for a further `renewalFreq`, by which the lease of a boothd may be longer.
 * (spec/ticket/registry-rules.mu)
 */
function guardsUpdates(x: TicketGiven): boolean {
  const { config } = x
  return !strict(x) && !config.likeBoothd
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
 * A follower's lease includes the owner's time to stop, and no later message shortens it. boothd takes the latest reported lease, and waits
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
function revokesOldGrant(x: TicketReading): boolean {
  const { state } = x
  return strict(x) && !state.keepsGrant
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
 * Whether this member has no state, and has not heard from a member that may know of an owner. Time does not end that.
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
  return unmatched('spec/ticket/electorate.mu:37:36')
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

/** The lease that a heartbeat asks for, without that time. (spec/ticket/electorate.mu) */
function leaseOf(x: TicketReading, owner: NodeId, validFor: number): number {
  const { config } = x
  return !promiseCoversStop(x)
    ? validFor
    : Math.max(
        given(known(x, owner), it => it !== null ? it.expire : config.expire),
        int(inOwnUnit(x, validFor, owner) - stopTimeOf(x, owner), 'spec/ticket/electorate.mu:67:7'),
      )
}

/** booth's wire has seconds or milliseconds, depending on the file. (spec/ticket/electorate.mu) */
function inOwnUnit(x: TicketReading, validFor: number, source: NodeId): number {
  const it = known(x, source)
  if (it !== null) {
    if (it.hasOtherUnit) {
      return it.hasFractions
        ? div(validFor, 1000, 'spec/ticket/electorate.mu:71:63')
        : int(validFor * 1000, 'spec/ticket/electorate.mu:71:87')
    }
  }
  {
    return validFor
  }
}

/** spec/ticket/electorate.mu */
function isSteady(x: TicketReading, owner: NodeId): boolean {
  const it = known(x, owner)
  if (it !== null) return it.steady
  return true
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
    blank: isBlank(x),
    ownedTerm: isOwner ? state.term : null,
    version: state.phase === 'Leader' && state.confirmed || state.granted || has(state.armed, hold)
      ? state.leaseVersion
      : null,
    stopTime: state.measured === null ? null : stopTime(x),
    mayLinger: mayLinger(x),
  })
}

/** spec/ticket/floating.mu */
function longPromise({ config, state }: TicketReading): LongPromise | null {
  return config.floating
    ? beyond(int(config.expire + config.acquireAfter, 'spec/ticket/floating.mu:16:36'), state.promisedFor, state.held)
    : null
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

/** spec/ticket/stop-time.mu */
function isMeasured({ config, state }: TicketReading): boolean {
  return !config.measures || state.measured !== null
}

/** spec/ticket/stop-time.mu */
function need({ config, state }: TicketReading): StopNeed {
  let all: StopNeed = greater(
    StopNeed$({ time: config.acquireAfter, holds: false }),
    state.measured ?? StopNeed$({ time: 0, holds: false }),
  )
  const it = state.requested
  if (it !== null) {
    all = greater(all, it.need)
  } else {}
  const it2 = state.allowed
  if (it2 !== null) {
    all = greater(all, it2.need)
  } else {}
  return all
}

/**
 * What a promise adds to the lease. booth's protocol cannot ask for more than the file says.
 * (spec/ticket/stop-time.mu)
 */
function stopTime(x: TicketReading): number {
  const { config } = x
  return promiseCoversStop(x) ? need(x).time : config.acquireAfter
}

/** spec/ticket/stop-time.mu */
function isCovered(x: TicketReading): boolean {
  const { config, state } = x
  return covers(
    StopNeed$({
      time: int(config.acquireAfter + state.coveredExcess, 'spec/ticket/stop-time.mu:40:48'),
      holds: isHeld(x),
    }),
    need(x),
  )
}

/** spec/ticket/hold.mu */
function isHeld(x: TicketReading): boolean {
  const { self, state } = x
  return state.phase === 'Leader' && need(x).holds && isMajority(x, union(state.holders, setOf<NodeId>([self])))
}

/**
 * Whether the resources of this site may stay active for any time. A site that has not heard from its cluster has to assume that.
 * (spec/ticket/hold.mu)
 */
function mayLinger(x: TicketReading): boolean {
  const { state } = x
  return withholdsVoteWhileActive(x) && state.active && (need(x).holds || !isMeasured(x))
}

/**
 * What a heartbeat says about the hold. A site that does not know its need leaves the hold as it is.
 * (spec/ticket/hold.mu)
 */
function wantedHold(x: TicketReading): boolean | null {
  const { state } = x
  return state.asksForHold ? true : promiseCoversStop(x) && state.measured !== null ? false : null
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
    ? valueAt(config.positions, a, '140:73') < valueAt(config.positions, b, '140:95')
    : a < b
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
    { name: 'likeBoothd', shape: { kind: 'bool' }, optional: true },
    { name: 'drift', shape: { kind: 'int' }, optional: true },
    { name: 'rounds', shape: { kind: 'int' }, optional: true },
    { name: 'recheck', shape: { kind: 'duration' }, optional: true },
    { name: 'reports', shape: { kind: 'bool' }, optional: true },
    { name: 'measures', shape: { kind: 'bool' }, optional: true },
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
    likeBoothd: () => false,
    drift: () => 12,
    rounds: () => 1000000000,
    recheck: () => 1000,
    reports: () => false,
    measures: () => false,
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
    {
      holds: ({ config }) => config.drift > 2 && config.rounds > 1,
      reason: 'drift must be above 2, and rounds above 1',
    },
    {
      holds: ({ config }) =>
        config.renewalFreq <
          int(config.expire - div(int(2 * config.expire, '88:48'), Math.max(3, config.drift), '88:48'), '88:32'),
      reason: 'renewal-freq must be less than five sixths of expire',
    },
    {
      holds: ({ config }) => config.keeps === 'Registry' || !config.floating,
      reason: '--floating does not work with --booth-protocol',
    },
    {
      holds: ({ config }) => subset(keysOf(config.addresses), union(config.sites, config.arbitrators)),
      reason: 'an address belongs to no member',
    },
  ],
}

const sitesOfTicket: readonly Site[] = [
  /* 0 */ { kind: 'when', file: 'spec/ticket/electorate.mu', line: 106, column: 10, text: 'isBlank() and not armed(restartWait) and not lacksAnswers() and not isSilent()', reason: 'the member still waits, or need not' },
  /* 1 */ { kind: 'assign', file: 'spec/ticket/electorate.mu', line: 108, column: 5, text: 'complete := true', field: 'complete' },
  /* 2 */ { kind: 'assign', file: 'spec/ticket/electorate.mu', line: 113, column: 5, text: 'complete := discountsBlankMembers()', field: 'complete' },
  /* 3 */ { kind: 'assign', file: 'spec/ticket/electorate.mu', line: 117, column: 25, text: 'complete := false', field: 'complete' },
  /* 4 */ { kind: 'when', file: 'spec/ticket/electorate.mu', line: 121, column: 10, text: 'isBlank() and longest > promisedFor', reason: 'the wait covers every lease' },
  /* 5 */ { kind: 'when', file: 'spec/ticket/electorate.mu', line: 127, column: 10, text: 'electorate is Some(it) and leaseVersion != it.version', reason: 'the lease was renewed by the same members' },
  /* 6 */ { kind: 'when', file: 'spec/ticket/electorate.mu', line: 127, column: 37, text: 'leaseVersion != it.version', reason: 'the lease was renewed by the same members' },
  /* 7 */ { kind: 'assign', file: 'spec/ticket/electorate.mu', line: 128, column: 5, text: 'leaseVersion := it.version', field: 'leaseVersion' },
  /* 8 */ { kind: 'assign', file: 'spec/ticket/floating.mu', line: 18, column: 35, text: 'storedPromise := None', field: 'storedPromise' },
  /* 9 */ { kind: 'assign', file: 'spec/ticket/floating.mu', line: 51, column: 5, text: 'become Init', field: 'phase' },
  /* 10 */ { kind: 'if', file: 'spec/ticket/floating.mu', line: 53, column: 8, text: 'not revoked' },
  /* 11 */ { kind: 'if', file: 'spec/ticket/floating.mu', line: 55, column: 8, text: 'active' },
  /* 12 */ { kind: 'assign', file: 'spec/ticket/floating.mu', line: 64, column: 5, text: 'become Init', field: 'phase' },
  /* 13 */ { kind: 'assign', file: 'spec/ticket/bidding.mu', line: 49, column: 41, text: 'takers := takers & kept', field: 'takers' },
  /* 14 */ { kind: 'when', file: 'spec/ticket/bidding.mu', line: 54, column: 10, text: 'config.assisted and peer in sites() and mayOwn(peer)', reason: 'bids are off, or the peer is not a site' },
  /* 15 */ { kind: 'assign', file: 'spec/ticket/bidding.mu', line: 55, column: 5, text: 'takers := if wouldTake(peerOffer) then takers + { peer: round } else takers - { peer }', field: 'takers' },
  /* 16 */ { kind: 'assign', file: 'spec/ticket/bidding.mu', line: 56, column: 5, text: 'claims := if reclaims(peerOffer, value) then { peer: round } + claims else claims - { peer }', field: 'claims' },
  /* 17 */ { kind: 'when', file: 'spec/ticket/bidding.mu', line: 57, column: 10, text: 'get(claims, peer) ?? round != round and not armed(damping) and not releasing', reason: 'no fail-back is due' },
  /* 18 */ { kind: 'when', file: 'spec/ticket/handover.mu', line: 36, column: 10, text: 'not releasing', reason: 'a release is in progress' },
  /* 19 */ { kind: 'assign', file: 'spec/ticket/handover.mu', line: 37, column: 5, text: 'releasing := true', field: 'releasing' },
  /* 20 */ { kind: 'when', file: 'spec/ticket/handover.mu', line: 48, column: 10, text: 'released is Some(last)', reason: 'the ticket has an owner again' },
  /* 21 */ { kind: 'if', file: 'spec/ticket/handover.mu', line: 50, column: 8, text: 'not leaving' },
  /* 22 */ { kind: 'assign', file: 'spec/ticket/handover.mu', line: 88, column: 5, text: 'become Init', field: 'phase' },
  /* 23 */ { kind: 'assign', file: 'spec/ticket/handover.mu', line: 90, column: 5, text: 'revoked := true', field: 'revoked' },
  /* 24 */ { kind: 'assign', file: 'spec/ticket/handover.mu', line: 96, column: 5, text: 'revoked := false', field: 'revoked' },
  /* 25 */ { kind: 'assign', file: 'spec/ticket/handover.mu', line: 97, column: 5, text: 'vacant := true', field: 'vacant' },
  /* 26 */ { kind: 'if', file: 'spec/ticket/handover.mu', line: 99, column: 8, text: 'asked == Some(OfRevoke)' },
  /* 27 */ { kind: 'when', file: 'spec/ticket/handover.mu', line: 119, column: 10, text: 'not revoking', reason: 'a revoke is in progress' },
  /* 28 */ { kind: 'assign', file: 'spec/ticket/handover.mu', line: 120, column: 5, text: 'revoking := true', field: 'revoking' },
  /* 29 */ { kind: 'if', file: 'spec/ticket/handover.mu', line: 137, column: 8, text: 'config.assisted' },
  /* 30 */ { kind: 'when', file: 'spec/ticket/handover.mu', line: 174, column: 10, text: 'not (renewsInheritedGrant() and armed(inherited))', reason: 'the grant in the cluster has to be renewed first' },
  /* 31 */ { kind: 'if', file: 'spec/ticket/handover.mu', line: 175, column: 8, text: 'granted and config.reports' },
  /* 32 */ { kind: 'if', file: 'spec/ticket/handover.mu', line: 177, column: 15, text: 'granted' },
  /* 33 */ { kind: 'when', file: 'spec/ticket/handover.mu', line: 185, column: 10, text: 'not active', reason: 'resources may still be active' },
  /* 34 */ { kind: 'if', file: 'spec/ticket/handover.mu', line: 189, column: 8, text: 'revoking and leader == Some(self)' },
  /* 35 */ { kind: 'if', file: 'spec/ticket/handover.mu', line: 191, column: 15, text: '(leaving or releasing) and leader == Some(self)' },
  /* 36 */ { kind: 'assign', file: 'spec/ticket/handover.mu', line: 194, column: 7, text: 'released := Some(term)', field: 'released' },
  /* 37 */ { kind: 'if', file: 'spec/ticket/handover.mu', line: 196, column: 10, text: 'not leaving' },
  /* 38 */ { kind: 'if', file: 'spec/ticket/handover.mu', line: 201, column: 8, text: 'revoking and revoked and asked == None' },
  /* 39 */ { kind: 'if', file: 'spec/ticket/handover.mu', line: 206, column: 8, text: 'revoked and not revokesByMajority()' },
  /* 40 */ { kind: 'if', file: 'spec/ticket/handover.mu', line: 211, column: 8, text: 'revoking' },
  /* 41 */ { kind: 'if', file: 'spec/ticket/handover.mu', line: 212, column: 8, text: 'revoking and result == Success' },
  /* 42 */ { kind: 'assign', file: 'spec/ticket/handover.mu', line: 213, column: 5, text: 'revoking := false', field: 'revoking' },
  /* 43 */ { kind: 'when', file: 'spec/ticket/handover.mu', line: 219, column: 10, text: 'leaving', reason: 'no shutdown waits' },
  /* 44 */ { kind: 'assign', file: 'spec/ticket/handover.mu', line: 220, column: 5, text: 'leaving := false', field: 'leaving' },
  /* 45 */ { kind: 'assign', file: 'spec/ticket/handover.mu', line: 221, column: 5, text: 'retired := true', field: 'retired' },
  /* 46 */ { kind: 'assign', file: 'spec/ticket/handover.mu', line: 225, column: 26, text: 'vacant := true', field: 'vacant' },
  /* 47 */ { kind: 'assign', file: 'spec/ticket/handover.mu', line: 226, column: 29, text: 'releasing := true', field: 'releasing' },
  /* 48 */ { kind: 'if', file: 'spec/ticket/handover.mu', line: 230, column: 8, text: 'leader != None' },
  /* 49 */ { kind: 'assign', file: 'spec/ticket/handover.mu', line: 230, column: 25, text: 'revoked := false', field: 'revoked' },
  /* 50 */ { kind: 'assign', file: 'spec/ticket/handover.mu', line: 231, column: 5, text: 'vacant := false', field: 'vacant' },
  /* 51 */ { kind: 'assign', file: 'spec/ticket/handover.mu', line: 232, column: 5, text: 'releasing := false', field: 'releasing' },
  /* 52 */ { kind: 'assign', file: 'spec/ticket/handover.mu', line: 233, column: 5, text: 'released := None', field: 'released' },
  /* 53 */ { kind: 'assign', file: 'spec/ticket/handover.mu', line: 239, column: 5, text: 'revoked := wasRevoked', field: 'revoked' },
  /* 54 */ { kind: 'assign', file: 'spec/ticket/handover.mu', line: 240, column: 5, text: 'revoking := wasRevoking', field: 'revoking' },
  /* 55 */ { kind: 'assign', file: 'spec/ticket/handover.mu', line: 241, column: 5, text: 'vacant := inUse and not revoked', field: 'vacant' },
  /* 56 */ { kind: 'if', file: 'spec/ticket/site-grant.mu', line: 29, column: 8, text: 'granted or isBlank() and config.reports' },
  /* 57 */ { kind: 'assign', file: 'spec/ticket/site-grant.mu', line: 29, column: 50, text: 'active := true', field: 'active' },
  /* 58 */ { kind: 'assign', file: 'spec/ticket/site-grant.mu', line: 30, column: 5, text: 'unverified := waitsForStop() and active and config.assisted', field: 'unverified' },
  /* 59 */ { kind: 'if', file: 'spec/ticket/site-grant.mu', line: 31, column: 8, text: 'withholdsVoteWhileActive() and active' },
  /* 60 */ { kind: 'assign', file: 'spec/ticket/site-grant.mu', line: 32, column: 5, text: 'keepsGrant := strict() and granted and (holding or spokeBooth)', field: 'keepsGrant' },
  /* 61 */ { kind: 'assign', file: 'spec/ticket/site-grant.mu', line: 33, column: 5, text: 'spokeBooth := not strict()', field: 'spokeBooth' },
  /* 62 */ { kind: 'if', file: 'spec/ticket/site-grant.mu', line: 34, column: 8, text: 'granted and not revokesOldGrant()' },
  /* 63 */ { kind: 'if', file: 'spec/ticket/site-grant.mu', line: 34, column: 68, text: 'active' },
  /* 64 */ { kind: 'assign', file: 'spec/ticket/site-grant.mu', line: 38, column: 5, text: 'granted := false', field: 'granted' },
  /* 65 */ { kind: 'assign', file: 'spec/ticket/site-grant.mu', line: 39, column: 5, text: 'active := false', field: 'active' },
  /* 66 */ { kind: 'assign', file: 'spec/ticket/site-grant.mu', line: 40, column: 5, text: 'spokeBooth := false', field: 'spokeBooth' },
  /* 67 */ { kind: 'assign', file: 'spec/ticket/site-grant.mu', line: 43, column: 28, text: 'active := true', field: 'active' },
  /* 68 */ { kind: 'assign', file: 'spec/ticket/site-grant.mu', line: 47, column: 5, text: 'granted := true', field: 'granted' },
  /* 69 */ { kind: 'when', file: 'spec/ticket/site-grant.mu', line: 53, column: 10, text: 'self in config.sites', reason: 'an arbitrator has no CIB' },
  /* 70 */ { kind: 'assign', file: 'spec/ticket/site-grant.mu', line: 54, column: 5, text: 'granted := grant', field: 'granted' },
  /* 71 */ { kind: 'if', file: 'spec/ticket/site-grant.mu', line: 57, column: 8, text: 'grant' },
  /* 72 */ { kind: 'assign', file: 'spec/ticket/site-grant.mu', line: 58, column: 7, text: 'active := true', field: 'active' },
  /* 73 */ { kind: 'assign', file: 'spec/ticket/site-grant.mu', line: 59, column: 7, text: 'unverified := false', field: 'unverified' },
  /* 74 */ { kind: 'if', file: 'spec/ticket/site-grant.mu', line: 62, column: 15, text: 'not config.reports' },
  /* 75 */ { kind: 'assign', file: 'spec/ticket/site-grant.mu', line: 70, column: 5, text: 'keepsGrant := false', field: 'keepsGrant' },
  /* 76 */ { kind: 'if', file: 'spec/ticket/site-grant.mu', line: 71, column: 8, text: 'not willing' },
  /* 77 */ { kind: 'if', file: 'spec/ticket/site-grant.mu', line: 72, column: 8, text: 'revoking or leaving or releasing' },
  /* 78 */ { kind: 'if', file: 'spec/ticket/site-grant.mu', line: 74, column: 15, text: 'armed(commit) or armed(stopping)' },
  /* 79 */ { kind: 'if', file: 'spec/ticket/site-grant.mu', line: 83, column: 8, text: 'not waitsForStop()' },
  /* 80 */ { kind: 'assign', file: 'spec/ticket/site-grant.mu', line: 84, column: 7, text: 'active := false', field: 'active' },
  /* 81 */ { kind: 'if', file: 'spec/ticket/site-grant.mu', line: 85, column: 15, text: 'active and not armed(grace)' },
  /* 82 */ { kind: 'if', file: 'spec/ticket/status-exchange.mu', line: 65, column: 8, text: 'config.inquires and learnsMissedGrants() and isSite()' },
  /* 83 */ { kind: 'if', file: 'spec/ticket/lease.mu', line: 52, column: 8, text: 'source == owner' },
  /* 84 */ { kind: 'if', file: 'spec/ticket/lease.mu', line: 54, column: 8, text: 'granted' },
  /* 85 */ { kind: 'if', file: 'spec/ticket/lease.mu', line: 75, column: 8, text: 'withholdsVoteWhileActive() and active' },
  /* 86 */ { kind: 'assign', file: 'spec/ticket/lease.mu', line: 83, column: 35, text: 'round := number mod config.rounds', field: 'round' },
  /* 87 */ { kind: 'assign', file: 'spec/ticket/lease.mu', line: 84, column: 46, text: 'promisedFor := length', field: 'promisedFor' },
  /* 88 */ { kind: 'if', file: 'spec/ticket/lease.mu', line: 87, column: 8, text: 'timesLeaseFromHeartbeat()' },
  /* 89 */ { kind: 'when', file: 'spec/ticket/lease.mu', line: 95, column: 10, text: 'isHeld() and granted and left(expires) > 0s', reason: 'only a majority can renew the lease' },
  /* 90 */ { kind: 'assign', file: 'spec/ticket/lease.mu', line: 97, column: 5, text: 'stepped := false', field: 'stepped' },
  /* 91 */ { kind: 'assign', file: 'spec/ticket/lease.mu', line: 130, column: 5, text: 'deserters := deserters + { peer }', field: 'deserters' },
  /* 92 */ { kind: 'if', file: 'spec/ticket/lease.mu', line: 131, column: 8, text: 'not isMajority(members() - deserters)' },
  /* 93 */ { kind: 'if', file: 'spec/ticket/lease.mu', line: 188, column: 8, text: 'guardsUpdates()' },
  /* 94 */ { kind: 'assign', file: 'spec/ticket/lease.mu', line: 194, column: 5, text: 'confirmed := true', field: 'confirmed' },
  /* 95 */ { kind: 'assign', file: 'spec/ticket/lease.mu', line: 195, column: 5, text: 'deserters := {}', field: 'deserters' },
  /* 96 */ { kind: 'assign', file: 'spec/ticket/lease.mu', line: 196, column: 5, text: 'stepped := false', field: 'stepped' },
  /* 97 */ { kind: 'assign', file: 'spec/ticket/lease.mu', line: 198, column: 5, text: 'promisedFor := config.expire + stopTime()', field: 'promisedFor' },
  /* 98 */ { kind: 'if', file: 'spec/ticket/lease.mu', line: 200, column: 8, text: 'forced and granted' },
  /* 99 */ { kind: 'if', file: 'spec/ticket/lease.mu', line: 207, column: 8, text: 'not guardsUpdates()' },
  /* 100 */ { kind: 'when', file: 'spec/ticket/lease.mu', line: 218, column: 10, text: 'confirmed and not armed(commit) and not armed(stopping)', reason: 'another site may own the ticket, or may still be stopping' },
  /* 101 */ { kind: 'when', file: 'spec/ticket/lease.mu', line: 220, column: 10, text: 'not revoking and not leaving and not releasing and not retired', reason: 'the ticket is being handed over' },
  /* 102 */ { kind: 'when', file: 'spec/ticket/lease.mu', line: 221, column: 10, text: 'not stepped and (not timesLeaseFromHeartbeat() or left(expires) > 0s)', reason: 'the lease may be over' },
  /* 103 */ { kind: 'when', file: 'spec/ticket/lease.mu', line: 222, column: 10, text: 'granted or stopTime() <= config.acquireAfter + coveredExcess', reason: 'the promises do not cover the stop yet' },
  /* 104 */ { kind: 'if', file: 'spec/ticket/lease.mu', line: 223, column: 8, text: 'not granted' },
  /* 105 */ { kind: 'assign', file: 'spec/ticket/lease.mu', line: 224, column: 5, text: 'unanswered := {}', field: 'unanswered' },
  /* 106 */ { kind: 'if', file: 'spec/ticket/lease.mu', line: 259, column: 8, text: 'promiseCoversStop()' },
  /* 107 */ { kind: 'if', file: 'spec/ticket/lease.mu', line: 262, column: 10, text: 'length > promisedFor or coversEarlier' },
  /* 108 */ { kind: 'assign', file: 'spec/ticket/lease.mu', line: 262, column: 50, text: 'promisedFor := length', field: 'promisedFor' },
  /* 109 */ { kind: 'when', file: 'spec/ticket/lease.mu', line: 285, column: 10, text: 'promisee() is Some(owner) and isBlank()', reason: 'this member has forgotten nothing, or knows of no owner' },
  /* 110 */ { kind: 'when', file: 'spec/ticket/lease.mu', line: 285, column: 40, text: 'isBlank()', reason: 'this member has forgotten nothing, or knows of no owner' },
  /* 111 */ { kind: 'when', file: 'spec/ticket/lease.mu', line: 286, column: 10, text: 'termOwnedSinceStart(owner) is Some(owned) and not isOver(owned)', reason: 'the owner\'s lease may be an earlier one' },
  /* 112 */ { kind: 'when', file: 'spec/ticket/lease.mu', line: 286, column: 56, text: 'not isOver(owned)', reason: 'the owner\'s lease may be an earlier one' },
  /* 113 */ { kind: 'when', file: 'spec/ticket/lease.mu', line: 287, column: 10, text: 'held != None or isSteady(owner)', reason: 'the owner may rely on a hold' },
  /* 114 */ { kind: 'when', file: 'spec/ticket/lease.mu', line: 295, column: 10, text: 'not armed(hold)', reason: 'resources may still be active here' },
  /* 115 */ { kind: 'if', file: 'spec/ticket/lease.mu', line: 296, column: 8, text: 'storedPromise != longPromise()' },
  /* 116 */ { kind: 'when', file: 'spec/ticket/lease.mu', line: 297, column: 10, text: 'storedPromise == longPromise()', reason: 'the successor of a floating member would not know of the promise' },
  /* 117 */ { kind: 'assign', file: 'spec/ticket/stop-time.mu', line: 41, column: 27, text: 'coveredExcess := stopTime() - config.acquireAfter', field: 'coveredExcess' },
  /* 118 */ { kind: 'when', file: 'spec/ticket/stop-time.mu', line: 69, column: 10, text: 'requested is Some(it)', reason: 'no change waits' },
  /* 119 */ { kind: 'when', file: 'spec/ticket/stop-time.mu', line: 70, column: 10, text: 'not active or phase == Leader and isCovered()', reason: 'another site could take over too early' },
  /* 120 */ { kind: 'assign', file: 'spec/ticket/stop-time.mu', line: 71, column: 5, text: 'allowed := Some(joined(allowed, it))', field: 'allowed' },
  /* 121 */ { kind: 'assign', file: 'spec/ticket/stop-time.mu', line: 72, column: 5, text: 'requested := None', field: 'requested' },
  /* 122 */ { kind: 'when', file: 'spec/ticket/stop-time.mu', line: 87, column: 10, text: 'promiseCoversStop()', reason: 'the wire has no place for it' },
  /* 123 */ { kind: 'if', file: 'spec/ticket/stop-time.mu', line: 89, column: 8, text: 'armed(hold) and need().time > before.time' },
  /* 124 */ { kind: 'if', file: 'spec/ticket/stop-time.mu', line: 92, column: 8, text: 'phase == Leader and need() != before' },
  /* 125 */ { kind: 'assign', file: 'spec/ticket/stop-time.mu', line: 93, column: 7, text: 'coveredExcess := min(coveredExcess, stopTime() - config.acquireAfter)', field: 'coveredExcess' },
  /* 126 */ { kind: 'if', file: 'spec/ticket/stop-time.mu', line: 96, column: 8, text: 'electorate != None' },
  /* 127 */ { kind: 'if', file: 'spec/ticket/hold.mu', line: 29, column: 8, text: 'asksForHold and not need().holds and confirmed' },
  /* 128 */ { kind: 'assign', file: 'spec/ticket/hold.mu', line: 32, column: 7, text: 'asksForHold := false', field: 'asksForHold' },
  /* 129 */ { kind: 'assign', file: 'spec/ticket/hold.mu', line: 33, column: 7, text: 'holders := {}', field: 'holders' },
  /* 130 */ { kind: 'if', file: 'spec/ticket/hold.mu', line: 35, column: 8, text: 'promiseCoversStop() and need().holds' },
  /* 131 */ { kind: 'assign', file: 'spec/ticket/hold.mu', line: 35, column: 47, text: 'asksForHold := true', field: 'asksForHold' },
  /* 132 */ { kind: 'assign', file: 'spec/ticket/hold.mu', line: 42, column: 38, text: 'held := promised', field: 'held' },
  /* 133 */ { kind: 'assign', file: 'spec/ticket/hold.mu', line: 43, column: 38, text: 'holding := needed', field: 'holding' },
  /* 134 */ { kind: 'if', file: 'spec/ticket/hold.mu', line: 46, column: 8, text: 'wanted == Some(true) and promiseCoversStop()' },
  /* 135 */ { kind: 'assign', file: 'spec/ticket/hold.mu', line: 47, column: 7, text: 'held := Some(Hold(site: owner, term: theirs))', field: 'held' },
  /* 136 */ { kind: 'if', file: 'spec/ticket/hold.mu', line: 48, column: 15, text: 'wanted == Some(false)' },
  /* 137 */ { kind: 'assign', file: 'spec/ticket/hold.mu', line: 54, column: 5, text: 'holders := holders + { peer }', field: 'holders' },
  /* 138 */ { kind: 'where', file: 'spec/ticket/hold.mu', line: 60, column: 29, text: 'it.term < later' },
  /* 139 */ { kind: 'assign', file: 'spec/ticket/hold.mu', line: 60, column: 47, text: 'held := None', field: 'held' },
  /* 140 */ { kind: 'if', file: 'spec/ticket/hold.mu', line: 83, column: 8, text: 'held == None' },
  /* 141 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 39, column: 5, text: 'become Follower', field: 'phase' },
  /* 142 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 42, column: 8, text: 'tracksVacancy()' },
  /* 143 */ { kind: 'when', file: 'spec/ticket/election.mu', line: 43, column: 10, text: 'isSite()', reason: 'an arbitrator only votes' },
  /* 144 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 45, column: 5, text: 'reason := why', field: 'reason' },
  /* 145 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 46, column: 8, text: 'electsEarly() and last != Some(self)' },
  /* 146 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 46, column: 47, text: 'former := last', field: 'former' },
  /* 147 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 48, column: 8, text: 'former is Some(_) and size(sites()) == 2' },
  /* 148 */ { kind: 'when', file: 'spec/ticket/election.mu', line: 57, column: 10, text: 'not retired and not isSilent() and isSite()', reason: 'this member cannot own the ticket' },
  /* 149 */ { kind: 'when', file: 'spec/ticket/election.mu', line: 58, column: 10, text: 'why == Admin or revoking or not armed(abstain)', reason: 'the other sites go first' },
  /* 150 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 60, column: 5, text: 'grantWaits := (grantWaits or why == Admin) and waits', field: 'grantWaits' },
  /* 151 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 61, column: 8, text: 'waits' },
  /* 152 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 62, column: 10, text: 'why == Admin and isMeasured()' },
  /* 153 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 63, column: 10, text: 'why == Reacquire and not isMeasured()' },
  /* 154 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 64, column: 9, text: 'reason := why', field: 'reason' },
  /* 155 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 68, column: 15, text: 'config.assisted and not revoking and not (renewsInheritedGrant() and granted)' },
  /* 156 */ { kind: 'when', file: 'spec/ticket/election.mu', line: 69, column: 12, text: 'why == Admin or not consulting', reason: 'it has asked' },
  /* 157 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 70, column: 7, text: 'reason := why', field: 'reason' },
  /* 158 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 71, column: 7, text: 'consulting := true', field: 'consulting' },
  /* 159 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 104, column: 8, text: 'disownsWhenIneligible() and phase == Init and leader == Some(self)' },
  /* 160 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 109, column: 5, text: 'consulting := false', field: 'consulting' },
  /* 161 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 110, column: 8, text: 'committed >= term' },
  /* 162 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 112, column: 5, text: 'become Candidate', field: 'phase' },
  /* 163 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 114, column: 5, text: 'votedFor := Some(self)', field: 'votedFor' },
  /* 164 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 115, column: 5, text: 'votes := { self: self }', field: 'votes' },
  /* 165 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 116, column: 5, text: 'reason := why', field: 'reason' },
  /* 166 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 158, column: 5, text: 'votedTerm := term', field: 'spent' },
  /* 167 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 159, column: 5, text: 'votedCandidate := Some(choice)', field: 'spentOn' },
  /* 168 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 166, column: 8, text: 'newer' },
  /* 169 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 166, column: 16, text: 'votedFor := None', field: 'votedFor' },
  /* 170 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 167, column: 5, text: 'votedFor := if votesOncePerTerm() and theirs <= votedTerm then votedCandidate else Some(votedFor ?? peer)', field: 'votedFor' },
  /* 171 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 168, column: 8, text: 'votesOncePerTerm() and theirs > votedTerm and votedFor == Some(peer)' },
  /* 172 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 169, column: 8, text: 'not armed(expires)' },
  /* 173 */ { kind: 'when', file: 'spec/ticket/election.mu', line: 183, column: 10, text: 'phase == Follower or phase == Candidate and newer', reason: 'this member has no election of its own to postpone' },
  /* 174 */ { kind: 'when', file: 'spec/ticket/election.mu', line: 184, column: 10, text: 'not armed(expires)', reason: 'the owner is reacquiring the ticket' },
  /* 175 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 185, column: 5, text: 'become Follower', field: 'phase' },
  /* 176 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 187, column: 8, text: 'isSite()' },
  /* 177 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 283, column: 8, text: 'votesOncePerTerm()' },
  /* 178 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 284, column: 5, text: 'become Leader', field: 'phase' },
  /* 179 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 286, column: 5, text: 'forced := vouched', field: 'forced' },
  /* 180 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 288, column: 8, text: 'not safe' },
  /* 181 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 327, column: 5, text: 'forced := discountsBlankMembers() and not (phase == Leader and confirmed)', field: 'forced' },
  /* 182 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 332, column: 32, text: 'grantWaits := false', field: 'grantWaits' },
  /* 183 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 333, column: 30, text: 'forced := false', field: 'forced' },
  /* 184 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 336, column: 5, text: 'votedFor := None', field: 'votedFor' },
  /* 185 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 337, column: 5, text: 'forced := false', field: 'forced' },
  /* 186 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 338, column: 5, text: 'consulting := false', field: 'consulting' },
  /* 187 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 339, column: 5, text: 'grantWaits := false', field: 'grantWaits' },
  /* 188 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 340, column: 5, text: 'former := None', field: 'former' },
  /* 189 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 341, column: 5, text: 'deferred := 0', field: 'deferred' },
  /* 190 */ { kind: 'assign', file, line: 167, column: 5, text: 'leader := None', field: 'leader' },
  /* 191 */ { kind: 'assign', file, line: 168, column: 5, text: 'term := 0', field: 'term' },
  /* 192 */ { kind: 'assign', file, line: 169, column: 5, text: 'lastOwned := -1', field: 'lastOwned' },
  /* 193 */ { kind: 'assign', file, line: 180, column: 5, text: 'leader := owner', field: 'leader' },
  /* 194 */ { kind: 'assign', file, line: 181, column: 5, text: 'asked := None', field: 'asked' },
  /* 195 */ { kind: 'assign', file, line: 182, column: 5, text: 'acked := {}', field: 'acked' },
  /* 196 */ { kind: 'assign', file, line: 183, column: 5, text: 'blanks := {}', field: 'blanks' },
  /* 197 */ { kind: 'assign', file, line: 184, column: 5, text: 'retry := 0', field: 'retry' },
  /* 198 */ { kind: 'assign', file, line: 185, column: 5, text: 'promisedTerm := 0', field: 'pledged' },
  /* 199 */ { kind: 'assign', file, line: 200, column: 5, text: 'become Follower', field: 'phase' },
  /* 200 */ { kind: 'if', file, line: 202, column: 8, text: 'guardsPromisedTerm()' },
  /* 201 */ { kind: 'assign', file, line: 202, column: 31, text: 'promisedTerm := latest', field: 'pledged' },
  /* 202 */ { kind: 'assign', file, line: 204, column: 5, text: 'term := if keepsTermsInOrder() then lastOwned else theirs', field: 'term' },
  /* 203 */ { kind: 'assign', file, line: 205, column: 5, text: 'committed := min(committed, theirs)', field: 'committed' },
  /* 204 */ { kind: 'assign', file, line: 208, column: 36, text: 'leader := owner', field: 'leader' },
  /* 205 */ { kind: 'assign', file, line: 209, column: 35, text: 'term := max(term, later)', field: 'term' },
  /* 206 */ { kind: 'assign', file, line: 210, column: 35, text: 'lastOwned := max(lastOwned, owned)', field: 'lastOwned' },
  /* 207 */ { kind: 'assign', file, line: 212, column: 25, text: 'committed := term', field: 'committed' },
  /* 208 */ { kind: 'assign', file, line: 213, column: 27, text: 'committed := -1', field: 'committed' },
  /* 209 */ { kind: 'assign', file, line: 217, column: 5, text: 'committed := owned', field: 'committed' },
  /* 210 */ { kind: 'assign', file, line: 218, column: 5, text: 'lastOwned := owned', field: 'lastOwned' },
  /* 211 */ { kind: 'assign', file, line: 223, column: 5, text: 'term := max(term, theirs)', field: 'term' },
  /* 212 */ { kind: 'if', file, line: 224, column: 8, text: 'skipsContestedTerms()' },
  /* 213 */ { kind: 'assign', file, line: 224, column: 32, text: 'committed := term', field: 'committed' },
  /* 214 */ { kind: 'assign', file, line: 229, column: 5, text: 'lastOwned := last', field: 'lastOwned' },
  /* 215 */ { kind: 'when', file, line: 230, column: 10, text: 'revoked', reason: 'the next election determines the term' },
  /* 216 */ { kind: 'assign', file, line: 231, column: 5, text: 'term := last', field: 'term' },
  /* 217 */ { kind: 'assign', file, line: 232, column: 5, text: 'committed := last', field: 'committed' },
  /* 218 */ { kind: 'assign', file, line: 237, column: 5, text: 'asked := Some(request)', field: 'asked' },
  /* 219 */ { kind: 'assign', file, line: 238, column: 5, text: 'acked := { self }', field: 'acked' },
  /* 220 */ { kind: 'assign', file, line: 239, column: 5, text: 'blanks := if isBlank() then { self } else {}', field: 'blanks' },
  /* 221 */ { kind: 'assign', file, line: 240, column: 5, text: 'retry := 0', field: 'retry' },
  /* 222 */ { kind: 'assign', file, line: 245, column: 5, text: 'acked := acked + { peer }', field: 'acked' },
  /* 223 */ { kind: 'if', file, line: 246, column: 8, text: 'blank' },
  /* 224 */ { kind: 'assign', file, line: 246, column: 16, text: 'blanks := blanks + { peer }', field: 'blanks' },
  /* 225 */ { kind: 'assign', file, line: 249, column: 26, text: 'asked := None', field: 'asked' },
  /* 226 */ { kind: 'assign', file, line: 250, column: 26, text: 'retry := retry + 1', field: 'retry' },
  /* 227 */ { kind: 'when', file, line: 290, column: 10, text: 'asked is Some(request)', reason: 'no request is outstanding' },
  /* 228 */ { kind: 'if', file, line: 291, column: 8, text: 'retry < config.retries' },
  /* 229 */ { kind: 'assign', file, line: 292, column: 7, text: 'retry := retry + 1', field: 'retry' },
  /* 230 */ { kind: 'assign', file, line: 296, column: 7, text: 'asked := None', field: 'asked' },
  /* 231 */ { kind: 'if', file, line: 298, column: 10, text: 'request == OfHeartbeat or guardsUpdates() and armed(pendingLease) and phase == Leader' },
  /* 232 */ { kind: 'if', file, line: 300, column: 17, text: 'request == OfRevoke and revoking' },
  /* 233 */ { kind: 'if', file: 'spec/ticket/electorate.mu', line: 85, column: 8, text: 'electorate == None' },
  /* 234 */ { kind: 'assign', file: 'spec/ticket/electorate.mu', line: 86, column: 5, text: 'electorate := Some(now)', field: 'electorate' },
  /* 235 */ { kind: 'if', file: 'spec/ticket/electorate.mu', line: 90, column: 8, text: 'not mayOwn(self)' },
  /* 236 */ { kind: 'if', file: 'spec/ticket/electorate.mu', line: 91, column: 8, text: 'grantWaits and mayStand(Admin)' },
  /* 237 */ { kind: 'when', file: 'spec/ticket/electorate.mu', line: 92, column: 10, text: 'phase == Leader', reason: 'only the owner counts acknowledgements' },
  /* 238 */ { kind: 'if', file: 'spec/ticket/electorate.mu', line: 94, column: 8, text: 'now.version != before.version or now.voters != before.voters' },
  /* 239 */ { kind: 'if', file: 'spec/ticket/electorate.mu', line: 96, column: 15, text: 'asked == Some(OfHeartbeat)' },
  /* 240 */ { kind: 'if', file: 'spec/ticket/floating.mu', line: 21, column: 8, text: 'stored == longPromise()' },
  /* 241 */ { kind: 'assign', file: 'spec/ticket/floating.mu', line: 21, column: 34, text: 'storedPromise := stored', field: 'storedPromise' },
  /* 242 */ { kind: 'when', file: 'spec/ticket/floating.mu', line: 25, column: 10, text: 'config.floating and not resumed', reason: 'the member has its own state' },
  /* 243 */ { kind: 'assign', file: 'spec/ticket/floating.mu', line: 26, column: 5, text: 'resumed := true', field: 'resumed' },
  /* 244 */ { kind: 'if', file: 'spec/ticket/floating.mu', line: 28, column: 8, text: 'inUse or revoked' },
  /* 245 */ { kind: 'if', file: 'spec/ticket/floating.mu', line: 29, column: 8, text: 'revoked' },
  /* 246 */ { kind: 'if', file: 'spec/ticket/floating.mu', line: 32, column: 10, text: 'validFor == 0s' },
  /* 247 */ { kind: 'assign', file: 'spec/ticket/floating.mu', line: 34, column: 5, text: 'storedPromise := stored', field: 'storedPromise' },
  /* 248 */ { kind: 'if', file: 'spec/ticket/floating.mu', line: 36, column: 8, text: 'principal' },
  /* 249 */ { kind: 'if', file: 'spec/ticket/floating.mu', line: 37, column: 8, text: 'principal and validFor > 0s and not revoked' },
  /* 250 */ { kind: 'if', file: 'spec/ticket/bidding.mu', line: 26, column: 8, text: 'newOffer != offer and phase == Follower and armed(expires)' },
  /* 251 */ { kind: 'assign', file: 'spec/ticket/bidding.mu', line: 30, column: 5, text: 'offer := newOffer', field: 'offer' },
  /* 252 */ { kind: 'assign', file: 'spec/ticket/bidding.mu', line: 31, column: 5, text: 'value := bid', field: 'value' },
  /* 253 */ { kind: 'assign', file: 'spec/ticket/bidding.mu', line: 32, column: 5, text: 'willing := isWilling', field: 'willing' },
  /* 254 */ { kind: 'assign', file: 'spec/ticket/bidding.mu', line: 33, column: 5, text: 'principal := actsForSite', field: 'principal' },
  /* 255 */ { kind: 'if', file: 'spec/ticket/bidding.mu', line: 34, column: 8, text: 'isSilent() and not wasSilent' },
  /* 256 */ { kind: 'if', file: 'spec/ticket/bidding.mu', line: 36, column: 15, text: 'wasSilent and not isSilent()' },
  /* 257 */ { kind: 'if', file: 'spec/ticket/bidding.mu', line: 39, column: 8, text: 'phase == Leader and not willing' },
  /* 258 */ { kind: 'when', file: 'spec/ticket/bidding.mu', line: 40, column: 10, text: 'newOffer is Some(_) and wouldTake(newOffer) and leader == None and not revoked', reason: 'this site has no reason to start an election' },
  /* 259 */ { kind: 'if', file: 'spec/ticket/bidding.mu', line: 43, column: 8, text: 'phase == Init and not armed(retryTimeout)' },
  /* 260 */ { kind: 'if', file: 'spec/ticket/bidding.mu', line: 44, column: 8, text: 'phase == Follower and not armed(retryTimeout) and not consulting' },
  /* 261 */ { kind: 'if', file: 'spec/ticket/bidding.mu', line: 63, column: 8, text: 'leader == None and not armed(retryTimeout)' },
  /* 262 */ { kind: 'when', file: 'spec/ticket/handover.mu', line: 42, column: 10, text: 'retry < config.retries', reason: 'the lease will expire at the members that missed the release' },
  /* 263 */ { kind: 'when', file: 'spec/ticket/handover.mu', line: 54, column: 10, text: 'handsOverOnShutdown() and mayRelease()', reason: 'the ticket cannot be released to another site' },
  /* 264 */ { kind: 'when', file: 'spec/ticket/handover.mu', line: 59, column: 10, text: 'promisee() == None or isLatest(peer, incarnation)', reason: 'a successor of the sender may have the lease' },
  /* 265 */ { kind: 'when', file: 'spec/ticket/handover.mu', line: 60, column: 10, text: 'not isSilent()', reason: 'another partition may act for this site' },
  /* 266 */ { kind: 'when', file: 'spec/ticket/handover.mu', line: 63, column: 10, text: 'revoked or leader == Some(peer) or unowned', reason: 'the sender is not the owner' },
  /* 267 */ { kind: 'when', file: 'spec/ticket/handover.mu', line: 64, column: 10, text: 'revoked or not guardsPromisedTerm() or unowned or theirs >= max(term, promisedTerm)', reason: 'the ticket was granted again after that revoke' },
  /* 268 */ { kind: 'if', file: 'spec/ticket/handover.mu', line: 66, column: 8, text: 'not revoked' },
  /* 269 */ { kind: 'if', file: 'spec/ticket/handover.mu', line: 68, column: 10, text: 'waitsAfterRevoke() and not drained' },
  /* 270 */ { kind: 'if', file: 'spec/ticket/handover.mu', line: 69, column: 10, text: 'revoking' },
  /* 271 */ { kind: 'if', file: 'spec/ticket/handover.mu', line: 71, column: 8, text: 'ordersByLastOwned()' },
  /* 272 */ { kind: 'where', file: 'spec/ticket/handover.mu', line: 107, column: 15, text: 'isSilent()' },
  /* 273 */ { kind: 'where', file: 'spec/ticket/handover.mu', line: 108, column: 18, text: 'not vacant and not revoking and not granted' },
  /* 274 */ { kind: 'where', file: 'spec/ticket/handover.mu', line: 109, column: 18, text: 'not isSite()' },
  /* 275 */ { kind: 'where', file: 'spec/ticket/handover.mu', line: 110, column: 25, text: 'owner != self' },
  /* 276 */ { kind: 'if', file: 'spec/ticket/handover.mu', line: 113, column: 12, text: 'revoking' },
  /* 277 */ { kind: 'where', file: 'spec/ticket/handover.mu', line: 127, column: 25, text: 'owner != self' },
  /* 278 */ { kind: 'if', file: 'spec/ticket/handover.mu', line: 128, column: 15, text: 'mayRelease()' },
  /* 279 */ { kind: 'if', file: 'spec/ticket/handover.mu', line: 146, column: 8, text: 'command == ToEndHold and not isSilent()' },
  /* 280 */ { kind: 'when', file: 'spec/ticket/handover.mu', line: 150, column: 10, text: 'isSite() and not isSilent()', reason: 'this member cannot own the ticket' },
  /* 281 */ { kind: 'if', file: 'spec/ticket/handover.mu', line: 152, column: 8, text: 'ours and command == ToRevoke' },
  /* 282 */ { kind: 'if', file: 'spec/ticket/handover.mu', line: 152, column: 58, text: 'ours and mayRelease()' },
  /* 283 */ { kind: 'assign', file: 'spec/ticket/handover.mu', line: 164, column: 5, text: 'leaving := true', field: 'leaving' },
  /* 284 */ { kind: 'if', file: 'spec/ticket/handover.mu', line: 165, column: 8, text: 'handsOverOnShutdown() and not config.floating and leader == Some(self) and not (isHeld() and granted)' },
  /* 285 */ { kind: 'when', file: 'spec/ticket/site-grant.mu', line: 91, column: 10, text: 'not granted or revoking or leaving or releasing', reason: 'the ticket is granted again' },
  /* 286 */ { kind: 'assign', file: 'spec/ticket/site-grant.mu', line: 93, column: 21, text: 'active := false', field: 'active' },
  /* 287 */ { kind: 'if', file: 'spec/ticket/site-grant.mu', line: 98, column: 8, text: 'status in { AllStopped, LeftRunning }' },
  /* 288 */ { kind: 'assign', file: 'spec/ticket/site-grant.mu', line: 98, column: 48, text: 'unverified := false', field: 'unverified' },
  /* 289 */ { kind: 'assign', file: 'spec/ticket/site-grant.mu', line: 103, column: 5, text: 'active := false', field: 'active' },
  /* 290 */ { kind: 'if', file: 'spec/ticket/site-grant.mu', line: 108, column: 8, text: 'mayLinger()' },
  /* 291 */ { kind: 'if', file: 'spec/ticket/site-grant.mu', line: 108, column: 60, text: 'phase != Leader' },
  /* 292 */ { kind: 'if', file: 'spec/ticket/site-grant.mu', line: 113, column: 8, text: 'phase == Init and leader == None and not revoked' },
  /* 293 */ { kind: 'when', file: 'spec/ticket/site-grant.mu', line: 120, column: 10, text: 'phase != Leader', reason: 'the next renewal replaces the grant' },
  /* 294 */ { kind: 'assign', file: 'spec/ticket/site-grant.mu', line: 121, column: 5, text: 'active := true', field: 'active' },
  /* 295 */ { kind: 'if', file: 'spec/ticket/site-grant.mu', line: 122, column: 8, text: 'revokesOldGrant() or leader is Some(_) and leader != Some(self) or revoked' },
  /* 296 */ { kind: 'assign', file: 'spec/ticket/site-grant.mu', line: 131, column: 5, text: 'active := true', field: 'active' },
  /* 297 */ { kind: 'if', file: 'spec/ticket/site-grant.mu', line: 132, column: 8, text: 'keepsHandGrant() and leader ?? self == self and not (revoked or revoking or leaving or isSilent())' },
  /* 298 */ { kind: 'if', file: 'spec/ticket/site-grant.mu', line: 136, column: 10, text: 'phase == Init or phase == Follower' },
  /* 299 */ { kind: 'when', file: 'spec/ticket/status-exchange.mu', line: 10, column: 10, text: 'not isSilent()', reason: 'another partition may act for this site' },
  /* 300 */ { kind: 'if', file: 'spec/ticket/status-exchange.mu', line: 20, column: 8, text: 'pollsOffers() and config.assisted and phase == Leader and asked != Some(OfHeartbeat) and peer in sites()' },
  /* 301 */ { kind: 'when', file: 'spec/ticket/status-exchange.mu', line: 34, column: 10, text: 'not isSilent()', reason: 'another partition may act for this site' },
  /* 302 */ { kind: 'if', file: 'spec/ticket/status-exchange.mu', line: 36, column: 8, text: 'learnsMissedGrants() and isSite() and isIdle() and theirOwned ?? -1 > lastOwned' },
  /* 303 */ { kind: 'if', file: 'spec/ticket/status-exchange.mu', line: 42, column: 8, text: 'tracksVacancy() and (isVacant or owner == Some(self)) and phase == Init and committed < 0 and isSite()' },
  /* 304 */ { kind: 'when', file: 'spec/ticket/status-exchange.mu', line: 47, column: 10, text: 'validFor > 0s and not isOver(theirs)', reason: 'the peer knows of no current owner' },
  /* 305 */ { kind: 'when', file: 'spec/ticket/status-exchange.mu', line: 48, column: 10, text: 'not armed(expires)', reason: 'this member already knows of a lease' },
  /* 306 */ { kind: 'where', file: 'spec/ticket/status-exchange.mu', line: 51, column: 23, text: 'one == self' },
  /* 307 */ { kind: 'if', file: 'spec/ticket/status-exchange.mu', line: 54, column: 12, text: 'electorate is Some(_)' },
  /* 308 */ { kind: 'when', file: 'spec/ticket/status-exchange.mu', line: 70, column: 10, text: 'isIdle() and not isSilent()', reason: 'the ticket is known to be in use, or this member does not act for its site' },
  /* 309 */ { kind: 'if', file: 'spec/ticket/lease.mu', line: 63, column: 15, text: 'promiseCoversStop() or config.likeBoothd and config.acquireAfter == 0s' },
  /* 310 */ { kind: 'if', file: 'spec/ticket/lease.mu', line: 102, column: 8, text: 'config.assisted' },
  /* 311 */ { kind: 'assign', file: 'spec/ticket/lease.mu', line: 107, column: 5, text: 'stepped := true', field: 'stepped' },
  /* 312 */ { kind: 'if', file: 'spec/ticket/lease.mu', line: 116, column: 8, text: 'yieldsToMajority() and confirmed and owner ?? self != self and validFor > 0s' },
  /* 313 */ { kind: 'if', file: 'spec/ticket/lease.mu', line: 117, column: 10, text: 'theirs > term' },
  /* 314 */ { kind: 'when', file: 'spec/ticket/lease.mu', line: 120, column: 10, text: 'catchesUpOnTerm() and confirmed and result == TermOutdated and theirs >= term', reason: 'the rejection answers an earlier request' },
  /* 315 */ { kind: 'when', file: 'spec/ticket/lease.mu', line: 122, column: 10, text: 'left(expires) > 0s', reason: 'the lease is over' },
  /* 316 */ { kind: 'if', file: 'spec/ticket/lease.mu', line: 136, column: 8, text: 'phase == Leader and request == OfHeartbeat and theirs == term and echoed == round' },
  /* 317 */ { kind: 'if', file: 'spec/ticket/lease.mu', line: 137, column: 10, text: 'holds and asksForHold' },
  /* 318 */ { kind: 'when', file: 'spec/ticket/lease.mu', line: 140, column: 10, text: 'asked == Some(request) and (theirs == term or ordersByLastOwned() and request == OfRevoke and theirs >= lastOwned)', reason: 'no such acknowledgement is awaited' },
  /* 319 */ { kind: 'when', file: 'spec/ticket/lease.mu', line: 143, column: 10, text: 'request != OfHeartbeat or owner == Some(self) and echoed == round', reason: 'the acknowledgement is for another heartbeat' },
  /* 320 */ { kind: 'when', file: 'spec/ticket/lease.mu', line: 145, column: 10, text: 'request != OfHeartbeat or mayOwn(self)', reason: 'this site is being retired' },
  /* 321 */ { kind: 'when', file: 'spec/ticket/lease.mu', line: 146, column: 10, text: 'request != OfHeartbeat or not timesLeaseFromHeartbeat() or left(pendingLease) > 0s and left(expires) > 0s', reason: 'the lease is over' },
  /* 322 */ { kind: 'assign', file: 'spec/ticket/lease.mu', line: 149, column: 5, text: 'unanswered := unanswered - { peer }', field: 'unanswered' },
  /* 323 */ { kind: 'if', file: 'spec/ticket/lease.mu', line: 150, column: 8, text: 'sites() subset acked' },
  /* 324 */ { kind: 'if', file: 'spec/ticket/lease.mu', line: 151, column: 8, text: 'request == OfHeartbeat and isMajority(acked)' },
  /* 325 */ { kind: 'assign', file: 'spec/ticket/lease.mu', line: 152, column: 7, text: 'unanswered := if isSoleOwner() and not armed(commit) then {} else sites() - acked', field: 'unanswered' },
  /* 326 */ { kind: 'if', file: 'spec/ticket/lease.mu', line: 153, column: 10, text: 'not isSoleOwner()' },
  /* 327 */ { kind: 'if', file: 'spec/ticket/lease.mu', line: 154, column: 12, text: 'armed(commit)' },
  /* 328 */ { kind: 'if', file: 'spec/ticket/lease.mu', line: 155, column: 17, text: 'wereBoundTogether()' },
  /* 329 */ { kind: 'assign', file: 'spec/ticket/lease.mu', line: 158, column: 9, text: 'ackedBefore := ackedBefore + acked', field: 'ackedBefore' },
  /* 330 */ { kind: 'if', file: 'spec/ticket/lease.mu', line: 161, column: 15, text: 'request == OfUpdate and guardsUpdates()' },
  /* 331 */ { kind: 'if', file: 'spec/ticket/lease.mu', line: 162, column: 10, text: 'isMajority(acked) and armed(pendingLease)' },
  /* 332 */ { kind: 'if', file: 'spec/ticket/lease.mu', line: 163, column: 15, text: 'request == OfUpdate and not granted' },
  /* 333 */ { kind: 'if', file: 'spec/ticket/lease.mu', line: 165, column: 15, text: 'request == OfRevoke and isMajority(acked)' },
  /* 334 */ { kind: 'if', file: 'spec/ticket/lease.mu', line: 168, column: 8, text: 'members() subset acked' },
  /* 335 */ { kind: 'when', file: 'spec/ticket/lease.mu', line: 237, column: 10, text: 'not isSilent()', reason: 'another partition may act for this site' },
  /* 336 */ { kind: 'when', file: 'spec/ticket/lease.mu', line: 238, column: 10, text: 'mayOwn(peer) and countsSameVotes(peer, incarnation)', reason: 'the sender may count another majority' },
  /* 337 */ { kind: 'if', file: 'spec/ticket/lease.mu', line: 240, column: 8, text: 'isOver(theirs)' },
  /* 338 */ { kind: 'if', file: 'spec/ticket/lease.mu', line: 241, column: 10, text: 'catchesUpOnTerm()' },
  /* 339 */ { kind: 'if', file: 'spec/ticket/lease.mu', line: 242, column: 15, text: 'phase == Leader or honoursRunningLease() and other and armed(expires)' },
  /* 340 */ { kind: 'if', file: 'spec/ticket/lease.mu', line: 245, column: 10, text: 'phase == Leader and yieldsToMajority() and theirs > term and asked != Some(OfHeartbeat)' },
  /* 341 */ { kind: 'if', file: 'spec/ticket/lease.mu', line: 248, column: 15, text: 'other and theirs < term' },
  /* 342 */ { kind: 'when', file: 'spec/ticket/lease.mu', line: 268, column: 10, text: 'not isSilent()', reason: 'another partition may act for this site' },
  /* 343 */ { kind: 'when', file: 'spec/ticket/lease.mu', line: 269, column: 10, text: 'not isOver(theirs)', reason: 'the term of the update is over' },
  /* 344 */ { kind: 'if', file: 'spec/ticket/lease.mu', line: 270, column: 8, text: 'leader is Some(_) and leader != Some(peer)' },
  /* 345 */ { kind: 'assign', file: 'spec/ticket/stop-time.mu', line: 47, column: 5, text: 'measured := Some(if isIdle then now else now with { time: max(now.time, (measured ?? now).time) })', field: 'measured' },
  /* 346 */ { kind: 'where', file: 'spec/ticket/stop-time.mu', line: 48, column: 32, text: 'epoch > it.epoch' },
  /* 347 */ { kind: 'assign', file: 'spec/ticket/stop-time.mu', line: 48, column: 51, text: 'allowed := None', field: 'allowed' },
  /* 348 */ { kind: 'when', file: 'spec/ticket/stop-time.mu', line: 49, column: 10, text: 'isFirst or need() != before', reason: 'nothing has changed' },
  /* 349 */ { kind: 'when', file: 'spec/ticket/stop-time.mu', line: 51, column: 10, text: 'isFirst', reason: 'no election has waited for this' },
  /* 350 */ { kind: 'if', file: 'spec/ticket/stop-time.mu', line: 52, column: 8, text: 'grantWaits' },
  /* 351 */ { kind: 'if', file: 'spec/ticket/stop-time.mu', line: 54, column: 15, text: 'granted and phase != Leader and phase != Candidate' },
  /* 352 */ { kind: 'assign', file: 'spec/ticket/stop-time.mu', line: 61, column: 5, text: 'requested := Some(joined(requested, Consent(need: next, epoch: epoch)))', field: 'requested' },
  /* 353 */ { kind: 'when', file: 'spec/ticket/stop-time.mu', line: 78, column: 10, text: 'requested is Some(it)', reason: 'no change waits' },
  /* 354 */ { kind: 'assign', file: 'spec/ticket/stop-time.mu', line: 80, column: 5, text: 'requested := None', field: 'requested' },
  /* 355 */ { kind: 'when', file: 'spec/ticket/hold.mu', line: 65, column: 10, text: 'owner == Some(self) and validFor == 0s and measured != None', reason: 'this member has no request outstanding' },
  /* 356 */ { kind: 'when', file: 'spec/ticket/hold.mu', line: 66, column: 10, text: 'not active and not isSilent()', reason: 'the hold is still needed' },
  /* 357 */ { kind: 'if', file: 'spec/ticket/hold.mu', line: 72, column: 8, text: 'leader == Some(self)' },
  /* 358 */ { kind: 'when', file: 'spec/ticket/election.mu', line: 85, column: 10, text: 'consulting', reason: 'it is decided' },
  /* 359 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 86, column: 5, text: 'consulting := false', field: 'consulting' },
  /* 360 */ { kind: 'where', file: 'spec/ticket/election.mu', line: 89, column: 21, text: 'isStopping() and (available or not unverified)' },
  /* 361 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 91, column: 12, text: 'reason == Admin' },
  /* 362 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 93, column: 11, text: 'forced := false', field: 'forced' },
  /* 363 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 95, column: 11, text: 'reason := TicketLost', field: 'reason' },
  /* 364 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 98, column: 12, text: 'vacant or phase == Follower and not revoked' },
  /* 365 */ { kind: 'when', file: 'spec/ticket/election.mu', line: 124, column: 10, text: 'not isSilent()', reason: 'another partition may act for this site' },
  /* 366 */ { kind: 'when', file: 'spec/ticket/election.mu', line: 125, column: 10, text: 'mayOwn(peer)', reason: 'the sender is not a site of the registry' },
  /* 367 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 129, column: 8, text: 'revoked and theirOwned ?? -1 > lastOwned' },
  /* 368 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 134, column: 8, text: 'revoked and outdated' },
  /* 369 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 141, column: 15, text: 'owned and not givenAway' },
  /* 370 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 143, column: 15, text: 'theirs < knownTerm() or guardsPromisedTerm() and armed(expires) and theirs <= promisedTerm' },
  /* 371 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 145, column: 15, text: 'not armed(hold)' },
  /* 372 */ { kind: 'when', file: 'spec/ticket/election.mu', line: 191, column: 10, text: 'choice is Some(_) and theirs == term', reason: 'the vote is not for this election' },
  /* 373 */ { kind: 'when', file: 'spec/ticket/election.mu', line: 192, column: 10, text: 'countsVote(peer, incarnation)', reason: 'the voter may have another file' },
  /* 374 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 193, column: 5, text: 'votes := { peer: choice ?? peer } + votes', field: 'votes' },
  /* 375 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 196, column: 8, text: 'open and outbids(rival, offer, precedes(peer, self)) and deferred <= config.retries' },
  /* 376 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 197, column: 7, text: 'deferred := deferred + 1', field: 'deferred' },
  /* 377 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 198, column: 7, text: 'votedFor := None', field: 'votedFor' },
  /* 378 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 200, column: 7, text: 'become Follower', field: 'phase' },
  /* 379 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 202, column: 15, text: 'awaited() subset keys(votes) and 2 * mine() > size(members())' },
  /* 380 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 208, column: 8, text: '2 * mine() > size(members())' },
  /* 381 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 212, column: 10, text: '2 * mine() == size(votes) or skipsContestedTerms() and mine() < size(votes)' },
  /* 382 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 213, column: 7, text: 'become Follower', field: 'phase' },
  /* 383 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 214, column: 7, text: 'votedFor := None', field: 'votedFor' },
  /* 384 */ { kind: 'when', file: 'spec/ticket/election.mu', line: 225, column: 10, text: 'isLatest(peer, incarnation)', reason: 'a successor of the sender may have the lease' },
  /* 385 */ { kind: 'when', file: 'spec/ticket/election.mu', line: 226, column: 10, text: 'choice == None and leader == Some(peer) and theirs == term and theirs >= promisedTerm', reason: 'the election is over' },
  /* 386 */ { kind: 'where', file: 'spec/ticket/election.mu', line: 238, column: 15, text: 'ignoresStaleRejections() and result == TermOutdated and theirs < term' },
  /* 387 */ { kind: 'where', file: 'spec/ticket/election.mu', line: 241, column: 18, text: 'ignoresStaleRejections() and result == YouOutdated and theirs < lastOwned' },
  /* 388 */ { kind: 'where', file: 'spec/ticket/election.mu', line: 244, column: 23, text: 'one == self' },
  /* 389 */ { kind: 'when', file: 'spec/ticket/election.mu', line: 245, column: 14, text: 'catchesUpOnTerm() and result == TermOutdated and theirs >= term', reason: 'the peer names this site as the owner' },
  /* 390 */ { kind: 'where', file: 'spec/ticket/election.mu', line: 250, column: 23, text: 'ignoresStaleRejections() and reason == StepDown and former == Some(one)' },
  /* 391 */ { kind: 'where', file: 'spec/ticket/election.mu', line: 253, column: 21, text: 'revoked and isOver(theirs) and result == TermStillValid' },
  /* 392 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 261, column: 18, text: 'result == YouOutdated' },
  /* 393 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 265, column: 12, text: 'granted' },
  /* 394 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 269, column: 9, text: 'become Follower', field: 'phase' },
  /* 395 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 270, column: 9, text: 'votedFor := None', field: 'votedFor' },
  /* 396 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 296, column: 8, text: 'not isSite()' },
  /* 397 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 298, column: 15, text: 'isSilent()' },
  /* 398 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 300, column: 15, text: 'isContradicted() and not granted and leader ?? self == self' },
  /* 399 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 302, column: 15, text: 'immediate and isGrantPending()' },
  /* 400 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 305, column: 10, text: 'confirmed' },
  /* 401 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 306, column: 15, text: 'leader is Some(_) or revoking' },
  /* 402 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 308, column: 15, text: 'not mayOwn(self)' },
  /* 403 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 312, column: 10, text: 'immediate' },
  /* 404 */ { kind: 'assign', file: 'spec/ticket/election.mu', line: 315, column: 9, text: 'forced := false', field: 'forced' },
  /* 405 */ { kind: 'if', file: 'spec/ticket/election.mu', line: 318, column: 10, text: 'phase != Candidate' },
  /* 406 */ { kind: 'if', file, line: 144, column: 8, text: 'config.volatile or config.floating' },
  /* 407 */ { kind: 'when', file, line: 145, column: 10, text: 'not config.floating', reason: 'a floating member waits for the state in its cluster' },
  /* 408 */ { kind: 'if', file, line: 146, column: 8, text: 'leader is Some(_) or revoked or vacant and not isSite()' },
  /* 409 */ { kind: 'assign', file, line: 146, column: 66, text: 'committed := term', field: 'committed' },
  /* 410 */ { kind: 'if', file, line: 147, column: 8, text: 'tracksVacancy() and leader == Some(self)' },
  /* 411 */ { kind: 'if', file, line: 149, column: 8, text: 'isBlank()' },
  /* 412 */ { kind: 'if', file, line: 152, column: 8, text: 'waitsAfterRevoke() and revoked' },
  /* 413 */ { kind: 'assign', file, line: 153, column: 27, text: 'leader := Some(it.site)', field: 'leader' },
  /* 414 */ { kind: 'if', file, line: 154, column: 8, text: 'leader is Some(_) and leader != Some(self)' },
  /* 415 */ { kind: 'assign', file, line: 156, column: 7, text: 'become Follower', field: 'phase' },
  /* 416 */ { kind: 'if', file, line: 157, column: 10, text: 'guardsPromisedTerm()' },
  /* 417 */ { kind: 'assign', file, line: 157, column: 33, text: 'promisedTerm := max(term, lastOwned)', field: 'pledged' },
  /* 418 */ { kind: 'if', file, line: 274, column: 8, text: 'leader == Some(self)' },
  /* 419 */ { kind: 'if', file, line: 276, column: 15, text: 'asked == None and (vacant or revoking)' },
  /* 420 */ { kind: 'if', file, line: 279, column: 15, text: 'config.floating and committed < 0' },
]

const rules: Rules<TicketConfig, TicketState> = {
  state: [
    { name: 'leader', shape: { kind: 'option', of: { kind: 'node' } }, durable: true },
    { name: 'term', shape: { kind: 'int' }, durable: true },
    { name: 'lastOwned', shape: { kind: 'int' }, durable: true },
    { name: 'complete', shape: { kind: 'bool' }, durable: true },
    { name: 'revoked', shape: { kind: 'bool' }, durable: true },
    { name: 'revoking', shape: { kind: 'bool' }, durable: true },
    { name: 'vacant', shape: { kind: 'bool' }, durable: true },
    { name: 'granted', shape: { kind: 'bool' }, durable: true },
    { name: 'active', shape: { kind: 'bool' }, durable: true },
    { name: 'spokeBooth', shape: { kind: 'bool' }, durable: true },
    { name: 'promisedFor', shape: { kind: 'duration' }, durable: true },
    { name: 'held', shape: { kind: 'option', of: HoldShape }, durable: true },
    { name: 'holding', shape: { kind: 'bool' }, durable: true },
    { name: 'committed', shape: { kind: 'int' }, durable: false },
    { name: 'asked', shape: { kind: 'option', of: RequestShape }, durable: false },
    { name: 'acked', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'retry', shape: { kind: 'int' }, durable: false },
    { name: 'blanks', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'pledged', source: 'promisedTerm', shape: { kind: 'int' }, durable: false },
    { name: 'electorate', shape: { kind: 'option', of: ElectorateShape }, durable: false },
    { name: 'leaseVersion', shape: { kind: 'int' }, durable: false, phases: ['Leader'] },
    { name: 'resumed', shape: { kind: 'bool' }, durable: false },
    { name: 'storedPromise', shape: { kind: 'option', of: LongPromiseShape }, durable: false },
    { name: 'offer', shape: { kind: 'option', of: OfferShape }, durable: false },
    { name: 'value', shape: { kind: 'int' }, durable: false },
    { name: 'willing', shape: { kind: 'bool' }, durable: false },
    { name: 'principal', shape: { kind: 'bool' }, durable: false },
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
    { name: 'releasing', shape: { kind: 'bool' }, durable: false },
    { name: 'released', shape: { kind: 'option', of: { kind: 'int' } }, durable: false },
    { name: 'leaving', shape: { kind: 'bool' }, durable: false },
    { name: 'retired', shape: { kind: 'bool' }, durable: false },
    { name: 'unverified', shape: { kind: 'bool' }, durable: false },
    { name: 'keepsGrant', shape: { kind: 'bool' }, durable: false },
    { name: 'round', shape: { kind: 'int' }, durable: false },
    { name: 'confirmed', shape: { kind: 'bool' }, durable: false, phases: ['Leader'] },
    { name: 'ackedBefore', shape: { kind: 'set', of: { kind: 'node' } }, durable: false, phases: ['Leader'] },
    { name: 'unanswered', shape: { kind: 'set', of: { kind: 'node' } }, durable: false, phases: ['Leader'] },
    { name: 'deserters', shape: { kind: 'set', of: { kind: 'node' } }, durable: false, phases: ['Leader'] },
    { name: 'stepped', shape: { kind: 'bool' }, durable: false, phases: ['Leader'] },
    { name: 'measured', shape: { kind: 'option', of: StopNeedShape }, durable: false },
    { name: 'requested', shape: { kind: 'option', of: ConsentShape }, durable: false },
    { name: 'allowed', shape: { kind: 'option', of: ConsentShape }, durable: false },
    { name: 'coveredExcess', shape: { kind: 'duration' }, durable: false, phases: ['Leader'] },
    { name: 'asksForHold', shape: { kind: 'bool' }, durable: false, phases: ['Leader'] },
    { name: 'holders', shape: { kind: 'set', of: { kind: 'node' } }, durable: false, phases: ['Leader'] },
    { name: 'votedFor', shape: { kind: 'option', of: { kind: 'node' } }, durable: false },
    { name: 'reason', shape: ReasonShape, durable: false },
    { name: 'forced', shape: { kind: 'bool' }, durable: false },
    { name: 'consulting', shape: { kind: 'bool' }, durable: false },
    { name: 'former', shape: { kind: 'option', of: { kind: 'node' } }, durable: false },
    { name: 'deferred', shape: { kind: 'int' }, durable: false },
    { name: 'spent', source: 'votedTerm', shape: { kind: 'int' }, durable: false },
    { name: 'spentOn', source: 'votedCandidate', shape: { kind: 'option', of: { kind: 'node' } }, durable: false },
    { name: 'grantWaits', shape: { kind: 'bool' }, durable: false },
    {
      name: 'votes',
      shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'node' } },
      durable: false,
      phases: ['Candidate'],
    },
  ],
  fresh,
  react,
  draft: (before, write) => produce<TicketState, Open<TicketState>>(before, write),
}

export const Ticket: Machine<TicketConfig, TicketState, {
  hears: ElectorateChanged
    | CheckLease
    | PromiseStored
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
    | SiteMeasured
    | AskConsent
    | ConfirmSiteOff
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
    | ConsentAnswered
    | CheckEligibility
    | Elected
    | Declined
    | Renewing
    | MembersUnsettled,
  messages: Revoke
    | Forward
    | AskStatus
    | MyIndex
    | Rejected
    | Ack
    | Heartbeat
    | Update
    | RequestVote
    | VoteFor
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
    { kind: 'record', name: 'again', source: 'retryTimeout', tag: true, fields: [] },
    { kind: 'record', name: 'amnesia', source: 'restartWait', tag: true, fields: [] },
    { kind: 'record', name: 'damping', tag: true, fields: [] },
    { kind: 'record', name: 'announce', tag: true, fields: [] },
    { kind: 'record', name: 'abstain', tag: true, fields: [] },
    { kind: 'record', name: 'hold', tag: true, fields: [] },
    { kind: 'record', name: 'grace', tag: true, fields: [] },
    { kind: 'record', name: 'inherited', tag: true, fields: [] },
    { kind: 'record', name: 'inquiry', tag: true, fields: [] },
    { kind: 'record', name: 'expires', tag: true, fields: [] },
    { kind: 'record', name: 'lost', tag: true, fields: [] },
    { kind: 'record', name: 'renew', tag: true, fields: [] },
    { kind: 'record', name: 'stopping', tag: true, fields: [] },
    { kind: 'record', name: 'pledge', source: 'pendingLease', tag: true, fields: [] },
    { kind: 'record', name: 'consent', tag: true, fields: [] },
    { kind: 'record', name: 'delay', tag: true, fields: [] },
    { kind: 'record', name: 'commit', tag: true, fields: [] },
  ],
  receives: [
    RevokeShape,
    ForwardShape,
    AskStatusShape,
    MyIndexShape,
    RejectedShape,
    AckShape,
    HeartbeatShape,
    UpdateShape,
    RequestVoteShape,
    VoteForShape,
  ],
  hears: [
    ElectorateChangedShape,
    CheckLeaseShape,
    PromiseStoredShape,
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
    SiteMeasuredShape,
    AskConsentShape,
    ConfirmSiteOffShape,
    EligibilityCheckedShape,
    GrantTicketShape,
  ],
  sends: [
    AskStatusShape,
    VoteForShape,
    AckShape,
    ForwardedShape,
    RequestVoteShape,
    RejectedShape,
    HeartbeatShape,
    UpdateShape,
    RevokeShape,
    MyIndexShape,
    ForwardShape,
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
    ConsentAnsweredShape,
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
