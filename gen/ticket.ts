// Written by `npm run gen` from spec/ticket.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../src/core/machine.ts'
import { emptyMap, emptySet, has, keysOf, merge, pairs, size, subset, union, without } from '../src/core/ops.ts'
import { partialOps } from '../src/core/partial.ts'
import { quickStep } from '../src/core/quick.ts'
import {
  type Reaction,
  type Rules,
  type Settings,
  configure,
  firstState,
  ignoring,
  takeStep,
} from '../src/core/reduce.ts'
import type { EnumShape, RecordShape } from '../src/core/shape.ts'
import { type Rec, type SortedMap, type SortedSet, maker, mapOf, same, setOf } from '../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../src/core/work.ts'

/**
 * Tickets between sites: one of several clusters that are far apart may run what depends on a ticket. Members are sites, which can
 * own it, and arbitrators, which only vote. The protocol is booth's as boothd 1.0 speaks it, in booth's words. Each ticket
 * has a machine of its own.
 *
 * An owner renews in two steps: a heartbeat that a majority acknowledges extends its lease, and an update then tells the
 * others. Whoever misses the update has a lease that ends before the owner's, and so two sites come to own one ticket.
 * `Registry` does not let that happen. To acknowledge a heartbeat is then to promise a whole lease, and the owner
 * counts its own from before it asked, shorter by what clocks may differ. The grant in the site's cluster expires with it.
 *
 * A voluntary handover (revoke, shutdown) renews the lease until the site reports that its resources have stopped. After an
 * involuntary loss nobody can be asked: the site has `acquireAfter` to stop them or to fence their nodes.
 */

const file = 'spec/ticket.mu'
const { delay, div, int, mod, unmatched } = partialOps(file)

/** Why an election is held. (spec/ticket.mu:14) */
export type Reason = 'Admin' | 'TicketLost' | 'Reacquire' | 'StepDown'

/** What is to be acknowledged. (spec/ticket.mu:16) */
export type Request = 'OfHeartbeat' | 'OfUpdate' | 'OfRevoke'

/** spec/ticket.mu:17 */
export type Refusal = 'TermOutdated' | 'TermStillValid' | 'YouOutdated'

/** Whose promise is kept: what boothd does, or that no two sites own a ticket. (spec/ticket.mu:19) */
export type Keeping = 'Booth' | 'Registry'

/**
 * What an operator is told. `Pending`: won, but a site that did not answer may still own it; `Redirect`: ask the owner;
 * `Revoking`: the revoke is stored, and completes when the resources have stopped. (spec/ticket.mu:22)
 */
export type Result =
  | Rec & { readonly kind: 'Success' }
  | Rec & { readonly kind: 'More' }
  | Rec & { readonly kind: 'Pending' }
  | Rec & { readonly kind: 'Overgrant' }
  | Rec & { readonly kind: 'Idle' }
  | Rec & { readonly kind: 'Redirect'; readonly owner: NodeId }
  | Rec & { readonly kind: 'NoSite' }
  | Rec & { readonly kind: 'Revoking' }

/**
 * `AllStopped`: the ticket is revoked in the CIB, and nothing that depends on it is active. `Unobserved`: it is revoked, and the
 * resources cannot be observed. `NodeShutDown`: the cluster node beside this member was shut down, so no report will come.
 * (spec/ticket.mu:25)
 */
export type SiteStatus = 'AllStopped' | 'Unobserved' | 'NodeShutDown'

/** `validFor` is what is left of the owner's lease, as far as the sender knows. (spec/ticket.mu:28) */
export type AskStatus = Rec & { readonly kind: 'AskStatus' }

/** spec/ticket.mu:29 */
export type MyIndex = Rec & {
  readonly kind: 'MyIndex'
  readonly leader: NodeId | null
  readonly term: number
  readonly validFor: number
}

/** spec/ticket.mu:30 */
export type RequestVote = Rec & { readonly kind: 'RequestVote'; readonly term: number; readonly reason: Reason }

/** For nobody: an owner gives the ticket away. (spec/ticket.mu:32) */
export type VoteFor = Rec & { readonly kind: 'VoteFor'; readonly leader: NodeId | null; readonly term: number }

/** `round` says which heartbeat is acknowledged. boothd has none, and says 0. (spec/ticket.mu:34) */
export type Heartbeat = Rec & {
  readonly kind: 'Heartbeat'
  readonly term: number
  readonly validFor: number
  readonly round: number
}

/** spec/ticket.mu:35 */
export type Update = Rec & { readonly kind: 'Update'; readonly term: number; readonly validFor: number }

/**
 * `drained`: the resources of the sender's site have stopped. boothd does not wait for that.
 * (spec/ticket.mu:37)
 */
export type Revoke = Rec & { readonly kind: 'Revoke'; readonly term: number; readonly drained: boolean }

/**
 * `blank`: the sender started without stored state, and may have forgotten a lease that it promised to another site.
 * (spec/ticket.mu:39)
 */
export type Ack = Rec & {
  readonly kind: 'Ack'
  readonly request: Request
  readonly leader: NodeId | null
  readonly term: number
  readonly round: number
  readonly blank: boolean
}

/** spec/ticket.mu:40 */
export type Rejected = Rec & {
  readonly kind: 'Rejected'
  readonly result: Refusal
  readonly leader: NodeId | null
  readonly term: number
  readonly validFor: number
}

/** `immediate`: although a site that does not answer may own it. (spec/ticket.mu:43) */
export type GrantTicket = Rec & { readonly kind: 'GrantTicket'; readonly immediate: boolean }

/** spec/ticket.mu:44 */
export type RevokeTicket = Rec & { readonly kind: 'RevokeTicket' }

/** spec/ticket.mu:45 */
export type Answered = Rec & { readonly kind: 'Answered'; readonly result: Result }

/** The member is asked to exit, and does so after `MayExit`. (spec/ticket.mu:47) */
export type ShutDown = Rec & { readonly kind: 'ShutDown' }

/** spec/ticket.mu:48 */
export type MayExit = Rec & { readonly kind: 'MayExit' }

/** Into the CIB of this site: whether it may run what depends on the ticket. (spec/ticket.mu:50) */
export type WriteTicket = Rec & {
  readonly kind: 'WriteTicket'
  readonly granted: boolean
  readonly owner: NodeId | null
  readonly term: number
  readonly validFor: number
}

/**
 * To the site: put the ticket in standby with this lease, and revoke it once the resources have stopped.
 * (spec/ticket.mu:52)
 */
export type DrainTicket = Rec & { readonly kind: 'DrainTicket'; readonly term: number; readonly validFor: number }

/** The answer to the latest revocation or `DrainTicket`. (spec/ticket.mu:54) */
export type SiteReported = Rec & { readonly kind: 'SiteReported'; readonly status: SiteStatus }

/**
 * At a start, the CIB has the ticket granted: by boothd, or by a member with another state folder.
 * (spec/ticket.mu:56)
 */
export type GrantFound = Rec & { readonly kind: 'GrantFound'; readonly term: number; readonly validFor: number }

export const ReasonShape: EnumShape = {
  kind: 'enum',
  name: 'Reason',
  cases: [
    { name: 'Admin', fields: [] },
    { name: 'TicketLost', fields: [] },
    { name: 'Reacquire', fields: [] },
    { name: 'StepDown', fields: [] },
  ],
}

export const RequestShape: EnumShape = {
  kind: 'enum',
  name: 'Request',
  cases: [{ name: 'OfHeartbeat', fields: [] }, { name: 'OfUpdate', fields: [] }, { name: 'OfRevoke', fields: [] }],
}

export const RefusalShape: EnumShape = {
  kind: 'enum',
  name: 'Refusal',
  cases: [
    { name: 'TermOutdated', fields: [] },
    { name: 'TermStillValid', fields: [] },
    { name: 'YouOutdated', fields: [] },
  ],
}

export const KeepingShape: EnumShape = {
  kind: 'enum',
  name: 'Keeping',
  cases: [{ name: 'Booth', fields: [] }, { name: 'Registry', fields: [] }],
}

export const ResultShape: EnumShape = {
  kind: 'enum',
  name: 'Result',
  cases: [
    { name: 'Success', fields: [] },
    { name: 'More', fields: [] },
    { name: 'Pending', fields: [] },
    { name: 'Overgrant', fields: [] },
    { name: 'Idle', fields: [] },
    { name: 'Redirect', fields: [{ name: 'owner', shape: { kind: 'node' } }] },
    { name: 'NoSite', fields: [] },
    { name: 'Revoking', fields: [] },
  ],
}

export const SiteStatusShape: EnumShape = {
  kind: 'enum',
  name: 'SiteStatus',
  cases: [{ name: 'AllStopped', fields: [] }, { name: 'Unobserved', fields: [] }, { name: 'NodeShutDown', fields: [] }],
}

export const AskStatusShape: RecordShape = { kind: 'record', name: 'AskStatus', tag: true, fields: [] }

export const MyIndexShape: RecordShape = {
  kind: 'record',
  name: 'MyIndex',
  tag: true,
  fields: [
    { name: 'leader', shape: { kind: 'option', of: { kind: 'node' } } },
    { name: 'term', shape: { kind: 'int' } },
    { name: 'validFor', shape: { kind: 'duration' } },
  ],
}

export const RequestVoteShape: RecordShape = {
  kind: 'record',
  name: 'RequestVote',
  tag: true,
  fields: [{ name: 'term', shape: { kind: 'int' } }, { name: 'reason', shape: ReasonShape }],
}

export const VoteForShape: RecordShape = {
  kind: 'record',
  name: 'VoteFor',
  tag: true,
  fields: [
    { name: 'leader', shape: { kind: 'option', of: { kind: 'node' } } },
    { name: 'term', shape: { kind: 'int' } },
  ],
}

export const HeartbeatShape: RecordShape = {
  kind: 'record',
  name: 'Heartbeat',
  tag: true,
  fields: [
    { name: 'term', shape: { kind: 'int' } },
    { name: 'validFor', shape: { kind: 'duration' } },
    { name: 'round', shape: { kind: 'int' } },
  ],
}

export const UpdateShape: RecordShape = {
  kind: 'record',
  name: 'Update',
  tag: true,
  fields: [{ name: 'term', shape: { kind: 'int' } }, { name: 'validFor', shape: { kind: 'duration' } }],
}

export const RevokeShape: RecordShape = {
  kind: 'record',
  name: 'Revoke',
  tag: true,
  fields: [{ name: 'term', shape: { kind: 'int' } }, { name: 'drained', shape: { kind: 'bool' } }],
}

export const AckShape: RecordShape = {
  kind: 'record',
  name: 'Ack',
  tag: true,
  fields: [
    { name: 'request', shape: RequestShape },
    { name: 'leader', shape: { kind: 'option', of: { kind: 'node' } } },
    { name: 'term', shape: { kind: 'int' } },
    { name: 'round', shape: { kind: 'int' } },
    { name: 'blank', shape: { kind: 'bool' } },
  ],
}

export const RejectedShape: RecordShape = {
  kind: 'record',
  name: 'Rejected',
  tag: true,
  fields: [
    { name: 'result', shape: RefusalShape },
    { name: 'leader', shape: { kind: 'option', of: { kind: 'node' } } },
    { name: 'term', shape: { kind: 'int' } },
    { name: 'validFor', shape: { kind: 'duration' } },
  ],
}

export const GrantTicketShape: RecordShape = {
  kind: 'record',
  name: 'GrantTicket',
  tag: true,
  fields: [{ name: 'immediate', shape: { kind: 'bool' } }],
}

export const RevokeTicketShape: RecordShape = { kind: 'record', name: 'RevokeTicket', tag: true, fields: [] }

export const AnsweredShape: RecordShape = {
  kind: 'record',
  name: 'Answered',
  tag: true,
  fields: [{ name: 'result', shape: ResultShape }],
}

export const ShutDownShape: RecordShape = { kind: 'record', name: 'ShutDown', tag: true, fields: [] }

export const MayExitShape: RecordShape = { kind: 'record', name: 'MayExit', tag: true, fields: [] }

export const WriteTicketShape: RecordShape = {
  kind: 'record',
  name: 'WriteTicket',
  tag: true,
  fields: [
    { name: 'granted', shape: { kind: 'bool' } },
    { name: 'owner', shape: { kind: 'option', of: { kind: 'node' } } },
    { name: 'term', shape: { kind: 'int' } },
    { name: 'validFor', shape: { kind: 'duration' } },
  ],
}

export const DrainTicketShape: RecordShape = {
  kind: 'record',
  name: 'DrainTicket',
  tag: true,
  fields: [{ name: 'term', shape: { kind: 'int' } }, { name: 'validFor', shape: { kind: 'duration' } }],
}

export const SiteReportedShape: RecordShape = {
  kind: 'record',
  name: 'SiteReported',
  tag: true,
  fields: [{ name: 'status', shape: SiteStatusShape }],
}

export const GrantFoundShape: RecordShape = {
  kind: 'record',
  name: 'GrantFound',
  tag: true,
  fields: [{ name: 'term', shape: { kind: 'int' } }, { name: 'validFor', shape: { kind: 'duration' } }],
}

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
const AskStatus$ = maker<AskStatus>('kind')
const MyIndex$ = maker<MyIndex>('kind', 'leader', 'term', 'validFor')
const Pending$ = maker<Result>('kind')
const Answered$ = maker<Answered>('kind', 'result')
const NoSite$ = maker<Result>('kind')
const Overgrant$ = maker<Result>('kind')
const More$ = maker<Result>('kind')
const Idle$ = maker<Result>('kind')
const Redirect$ = maker<Result>('kind', 'owner')
const Revoking$ = maker<Result>('kind')
const WriteTicket$ = maker<WriteTicket>('kind', 'granted', 'owner', 'term', 'validFor')
const RequestVote$ = maker<RequestVote>('kind', 'term', 'reason')
const Rejected$ = maker<Rejected>('kind', 'result', 'leader', 'term', 'validFor')
const VoteFor$ = maker<VoteFor>('kind', 'leader', 'term')
const Heartbeat$ = maker<Heartbeat>('kind', 'term', 'validFor', 'round')
const Update$ = maker<Update>('kind', 'term', 'validFor')
const Revoke$ = maker<Revoke>('kind', 'term', 'drained')
const Success$ = maker<Result>('kind')
const Ack$ = maker<Ack>('kind', 'request', 'leader', 'term', 'round', 'blank')
const DrainTicket$ = maker<DrainTicket>('kind', 'term', 'validFor')
const MayExit$ = maker<MayExit>('kind')

/**
 * Whether a datagram that its key vouches for is recent enough; all in seconds. boothd also takes an old one that is newer than
 * the last it saw, and so believes a captured one after a restart. (spec/ticket.mu:60)
 */
export function recent(sent: number, now: number, maxtimeskew: number): boolean {
  return Math.max(int(sent - now, '60:62'), int(now - sent, '60:74')) <= maxtimeskew
}

/** How often an owner renews its lease: half way, unless that is said. (spec/ticket.mu:63) */
export function renewalOf(said: number, expire: number): number {
  return said > 0 ? said : div(expire, 2, '63:88')
}

/** boothd starts only if all tries to reach a member end before the next renewal. (spec/ticket.mu:66) */
export function triesFit(timeout: number, retries: number, renewal: number): boolean {
  return int(timeout * int(retries + 1, '66:84'), '66:73') < renewal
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
  /** For `Registry`: no clock is off by more than one part in so many. */
  readonly drift: number
  /** For `Registry`: after so many heartbeats their numbers come again. */
  readonly rounds: number
  /** Whether a cluster answers with `SiteReported`. */
  readonly reports: boolean
  /** For reports about traces. */
  readonly addresses: SortedMap<NodeId, string>
  /** For models: the state folder is lost at each restart. */
  readonly volatile: boolean
}

export interface TicketState {
  readonly phase: TicketPhase
  readonly leader: NodeId | null
  readonly term: number
  /** An operator took it back: nobody is to take it over. */
  readonly revoked: boolean
  /** What the CIB says. */
  readonly granted: boolean
  /** Resources that depend on the ticket may be active at this site. */
  readonly active: boolean
  /** A revoke waits for them to stop. */
  readonly revoking: boolean
  /** For `Registry`: the owner lost the ticket, and an election is due, after a restart too. */
  readonly vacant: boolean
  /**
   * For `Registry`: no lease that this member promised is missing here. A first start looks like a lost state folder.
   */
  readonly complete: boolean
  /** The last term in which somebody owned it. */
  readonly committed: number
  readonly votedFor: NodeId | null
  readonly reason: Reason
  /** What was sent to all, and who answered. */
  readonly asked: Request | null
  readonly acked: SortedSet<NodeId>
  readonly retry: number
  readonly round: number
  /** Those of `acked` whose acknowledgement is `blank`. */
  readonly blanks: SortedSet<NodeId>
  /** An operator vouches that no other site owns the ticket. */
  readonly forced: boolean
  /** A shutdown waits for the resources to stop. */
  readonly leaving: boolean
  readonly retired: boolean
  readonly votes: SortedMap<NodeId, NodeId>
  /** A majority acknowledged a heartbeat. */
  readonly confirmed: boolean
  readonly armed: SortedSet<Named>
}

type TicketGiven = Given<TicketConfig>
type TicketReading = Reading<TicketConfig, TicketState>
type TicketWork = Work<TicketConfig, TicketState>

/** The owner's lease, as this member knows it; the owner's own. */
const expires: Named = expires$({ kind: 'expires' })

/** From then on a site takes the ticket for lost. */
const lost: Named = lost$({ kind: 'lost' })

/** The end of an election, the next try to reach somebody. */
const again: Named = again$({ kind: 'again' })

/** So that not all sites ask for votes at once. */
const delayTimer: Named = delay$({ kind: 'delay' })

const renew: Named = renew$({ kind: 'renew' })

/** Until then a site that does not answer may own the ticket. */
const commit: Named = commit$({ kind: 'commit' })

/** Until then a site that gave the ticket back may still be stopping what ran there. */
const stopping: Named = stopping$({ kind: 'stopping' })

/** What the owner's lease comes to if the heartbeat is acknowledged. */
const pledge: Named = pledge$({ kind: 'pledge' })

/**
 * A former owner was part of its own majority: until then it supports no other site, unless its resources have stopped.
 */
const hold: Named = hold$({ kind: 'hold' })

/** By then resources that cannot be observed count as stopped. */
const grace: Named = grace$({ kind: 'grace' })

/** By then every lease that was promised before the start is over. */
const amnesia: Named = amnesia$({ kind: 'amnesia' })

/** For `Booth`: the end of a grant from before the start. */
const inherited: Named = inherited$({ kind: 'inherited' })

/** The state before `start`. */
function fresh(): TicketState {
  return {
    phase: 'Init',
    leader: null,
    term: 0,
    revoked: false,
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
    leaving: false,
    retired: false,
    votes: emptyMap<NodeId, NodeId>(),
    confirmed: false,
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
    leaving: state.leaving,
    retired: state.retired,
    votes: state.votes,
    confirmed: state.confirmed,
    armed: state.armed,
  }
}

/** Fields that are tied to other phases go back to what they were at first; whether any was not there. */
function settleOfTicket(state: Open<TicketState>, first: TicketState): boolean {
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
  return settled
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string, phase: TicketPhase): Reaction<TicketWork> {
  return match<string, Reaction<TicketWork>>(name)
    .with('start', () => x => onStart(x))
    .with('amnesia', () => x => onAmnesia(x))
    .with('SiteReported', () => (x, { body }) => onSiteReported(x, body as SiteReported))
    .with('grace', () => x => onGrace(x))
    .with('hold', () => x => onHold(x))
    .with('GrantFound', () => (x, { body }) => onGrantFound(x, body as GrantFound))
    .with('inherited', () => x => onInherited(x))
    .with('AskStatus', () => match<TicketPhase, Reaction<TicketWork>>(phase)
      .with('Init', 'Follower', 'Leader', () => (x, { from }) => onAskStatus(x, from))
      .with('Candidate', () => ignoring('an election will tell'))
      .exhaustive())
    .with('MyIndex', () => match<TicketPhase, Reaction<TicketWork>>(phase)
      .with('Init', 'Follower', () => (x, { body, from }) => onMyIndex(x, body as MyIndex, from))
      .with('Candidate', 'Leader', () => ignoring('it comes too late'))
      .exhaustive())
    .with('expires', () => match<TicketPhase, Reaction<TicketWork>>(phase)
      .with('Follower', () => x => onExpiresInFollower(x))
      .with('Leader', () => x => onExpiresInLeader(x))
      .with('Init', 'Candidate', () => ignoring('nobody owns it'))
      .exhaustive())
    .with('lost', () => match<TicketPhase, Reaction<TicketWork>>(phase)
      .with('Follower', () => x => onLost(x))
      .with('Init', 'Candidate', () => ignoring('nobody owns it'))
      .with('Leader', () => ignoring('it is ours'))
      .exhaustive())
    .with('delay', () => match<TicketPhase, Reaction<TicketWork>>(phase)
      .with('Follower', () => x => onDelay(x))
      .with('Init', 'Candidate', 'Leader', () => ignoring('it is decided'))
      .exhaustive())
    .with('RequestVote', () => (x, { body, from }) => onRequestVote(x, body as RequestVote, from))
    .with('VoteFor', () => match<TicketPhase, Reaction<TicketWork>>(phase)
      .with('Candidate', () => (x, { body, from }) => onVoteForInCandidate(x, body as VoteFor, from))
      .with('Follower', () => (x, { body, from }) => onVoteForInFollower(x, body as VoteFor, from))
      .with('Init', 'Leader', () => ignoring('the election is over'))
      .exhaustive())
    .with('again', () => match<TicketPhase, Reaction<TicketWork>>(phase)
      .with('Candidate', () => x => onAgainInCandidate(x))
      .with('Init', () => x => onAgainInInit(x))
      .with('Follower', () => x => onAgainInFollower(x))
      .with('Leader', () => x => onAgainInLeader(x))
      .exhaustive())
    .with('Rejected', () => match<TicketPhase, Reaction<TicketWork>>(phase)
      .with('Candidate', () => (x, { body, from }) => onRejected(x, body as Rejected, from))
      .with('Init', 'Follower', 'Leader', () => ignoring('nothing was asked'))
      .exhaustive())
    .with('renew', () => match<TicketPhase, Reaction<TicketWork>>(phase)
      .with('Leader', () => x => onRenew(x))
      .with('Init', 'Follower', 'Candidate', () => ignoring('it is not ours'))
      .exhaustive())
    .with('Ack', () => match<TicketPhase, Reaction<TicketWork>>(phase)
      .with('Init', 'Leader', () => (x, { body, from }) => onAck(x, body as Ack, from))
      .with('Follower', 'Candidate', () => ignoring('it is not ours'))
      .exhaustive())
    .with('commit', () => match<TicketPhase, Reaction<TicketWork>>(phase)
      .with('Leader', () => x => onCommit(x))
      .with('Init', 'Follower', 'Candidate', () => ignoring('it is not ours'))
      .exhaustive())
    .with('stopping', () => match<TicketPhase, Reaction<TicketWork>>(phase)
      .with('Leader', () => x => onStopping(x))
      .with('Init', 'Follower', 'Candidate', () => ignoring('it is not ours'))
      .exhaustive())
    .with('pledge', () => ignoring('the lease ends by itself'))
    .with('Heartbeat', () => (x, { body, from }) => onHeartbeat(x, body as Heartbeat, from))
    .with('Update', () => (x, { body, from }) => onUpdate(x, body as Update, from))
    .with('Revoke', () => match<TicketPhase, Reaction<TicketWork>>(phase)
      .with('Init', 'Follower', () => (x, { body, from }) => onRevoke(x, body as Revoke, from))
      .with('Candidate', 'Leader', () => ignoring('it is not granted there'))
      .exhaustive())
    .with('GrantTicket', () => (x, { body }) => onGrantTicket(x, body as GrantTicket))
    .with('RevokeTicket', () => x => onRevokeTicket(x))
    .with('ShutDown', () => x => onShutDown(x))
    .otherwise(() => ignoring('not handled here'))
}

/** spec/ticket.mu:168 */
function onStart(x: TicketWork): void {
  const { config, self, state } = x
  if (x.asked(93, config.volatile)) {
    forget(x)
  }
  if (x.asked(94, state.leader !== null || state.revoked)) {
    state.committed = x.wrote(95, state.term)
  }
  if (x.asked(96, strict(x) && state.leader === self)) {
    state.vacant = x.wrote(97, true)
  }
  if (x.asked(98, isBlank(x))) {
    x.arm(amnesia, delay(int(config.expire + config.acquireAfter, '158:19'), '172:20'))
  }
  if (x.asked(99, state.granted || isBlank(x) && config.reports)) {
    state.active = x.wrote(100, true)
  }
  if (x.asked(101, strict(x) && state.active)) {
    x.arm(hold, delay(int(config.expire + config.acquireAfter, '154:16'), '174:30'))
  }
  if (x.asked(102, state.granted && !strict(x))) {
    x.arm(inherited, config.expire)
  } else if (x.asked(103, state.active)) {
    write(x, false)
  }
  if (x.asked(104, strict(x) && state.revoked)) {
    x.arm(stopping, config.acquireAfter)
  }
  if (x.asked(105, state.leader !== null && state.leader !== self)) {
    x.become(106, 'Follower')
    x.arm(expires, delay(strict(x) ? int(config.expire + config.acquireAfter, '181:40') : config.expire, '181:7'))
  } else {
    x.arm(again, config.timeout)
  }
  x.send(AskStatus$({ kind: 'AskStatus' }), others(x))
}

/** spec/ticket.mu:199 */
function onAmnesia(x: TicketWork): void {
  const { state } = x
  state.complete = x.wrote(107, true)
}

/** spec/ticket.mu:221 */
function onSiteReported(x: TicketWork, { status }: SiteReported): void {
  const { state } = x
  // the ticket is granted again
  if (!x.asked(108, !state.granted || state.revoking || state.leaving)) return x.refuse(108)
  if (status === 'AllStopped') {
    state.active = x.wrote(109, false)
  } else if (status === 'Unobserved') {
    allowForStop(x)
  } else {
    exit(x)
  }
  handOver(x)
}

/** spec/ticket.mu:230 */
function onGrace(x: TicketWork): void {
  const { state } = x
  state.active = x.wrote(110, false)
  handOver(x)
}

/** spec/ticket.mu:234 */
function onHold(x: TicketWork): void {
  const { state } = x
  if (x.asked(111, state.phase !== 'Leader')) {
    exit(x)
  }
}

/** spec/ticket.mu:238 */
function onGrantFound(x: TicketWork, { term: theirs, validFor }: GrantFound): void {
  const { config, self, state } = x
  if (x.asked(112, state.phase === 'Init' && state.leader === null && !state.revoked)) {
    state.leader = x.wrote(113, self)
    state.term = x.wrote(114, Math.max(state.term, theirs))
    state.committed = x.wrote(115, state.term)
    x.arm(again, config.timeout)
  }
  if (!x.asked(116, state.phase !== 'Leader')) return x.refuse(116) // the next renewal replaces it
  state.active = x.wrote(117, true)
  if (x.asked(118, strict(x) || state.leader !== null && state.leader !== self || state.revoked)) {
    write(x, false)
  } else {
    state.granted = x.wrote(119, true)
    x.arm(inherited, delay(Math.min(config.expire, validFor), '251:7'))
  }
}

/** spec/ticket.mu:254 */
function onInherited(x: TicketWork): void {
  write(x, false)
}

/** spec/ticket.mu:258 */
function onAskStatus(x: TicketWork, peer: NodeId): void {
  const { state } = x
  x.send(
    MyIndex$({
      kind: 'MyIndex',
      leader: state.leader,
      term: state.term,
      validFor: x.left('spec/ticket.mu:259:48', expires),
    }),
    peer,
  )
}

/** spec/ticket.mu:263 */
function onMyIndex(x: TicketWork, { leader: owner, term: theirs, validFor }: MyIndex, peer: NodeId): void {
  const { config, self, state } = x
  if (!x.asked(120, validFor > 0 && theirs >= state.committed)) return x.refuse(120) // it knows nothing of an owner
  if (!x.asked(121, !has(state.armed, expires))) return x.refuse(121) // there is a lease here
  matched: {
    if (owner === null) {
      x.ignore('nobody owns it')
      break matched
    }
    if (owner !== null) {
      if (x.asked(122, owner === self)) {
        x.ignore('it is about an earlier life of ours')
        break matched
      }
    }
    if (owner !== null) {
      follow(x, owner, theirs, Math.min(config.expire, validFor), peer)
      break matched
    }
    unmatched('266:5')
  }
}

/** spec/ticket.mu:311 */
function onExpiresInFollower(x: TicketWork): void {
  const { config } = x
  if (x.asked(123, strict(x) || config.acquireAfter === 0)) {
    lose(x, 'TicketLost')
  } else {
    x.arm(lost, config.acquireAfter)
  }
}

/** spec/ticket.mu:314 */
function onLost(x: TicketWork): void {
  lose(x, 'TicketLost')
}

/** spec/ticket.mu:315 */
function onExpiresInLeader(x: TicketWork): void {
  const { config, state } = x
  if (x.asked(124, strict(x) && state.active)) {
    x.arm(hold, delay(Math.max(x.left('spec/ticket.mu:316:47', hold), config.acquireAfter), '316:30'))
  }
  lose(x, 'Reacquire')
}

/** spec/ticket.mu:333 */
function onDelay(x: TicketWork): void {
  const { state } = x
  elect(x, state.reason)
}

/** spec/ticket.mu:351 */
function onRequestVote(x: TicketWork, { term: theirs, reason: why }: RequestVote, peer: NodeId): void {
  const { self, state } = x
  const owned = has(state.armed, expires) && state.leader !== peer
  const givenAway = why === 'StepDown' && state.leader !== self && !strict(x)
  const outdated = why === 'TicketLost' || strict(x) && why === 'Reacquire' && theirs <= state.committed
  if (x.asked(125, state.revoked && outdated)) {
    reject(x, 'YouOutdated', peer)
  } else if (x.asked(126, owned && !givenAway)) {
    reject(x, 'TermStillValid', peer)
  } else if (x.asked(127, theirs < state.term)) {
    reject(x, 'TermOutdated', peer)
  } else if (x.asked(128, !has(state.armed, hold))) {
    vote(x, peer, theirs)
  }
}

/** spec/ticket.mu:393 */
function onVoteForInCandidate(x: TicketWork, { leader: choice, term: theirs }: VoteFor, peer: NodeId): void {
  const { state } = x
  if (!x.asked(129, choice !== null && theirs === state.term)) return x.refuse(129) // it is not about this election
  state.votes = x.wrote(130, merge(mapOf<NodeId, NodeId>([[peer, choice ?? peer]]), state.votes))
  if (x.asked(131, same(keysOf(state.votes), members(x)) && int(2 * mine(x), '397:37') > size(members(x)))) {
    win(x)
  }
}

/** spec/ticket.mu:399 */
function onVoteForInFollower(x: TicketWork, { leader: choice, term: theirs }: VoteFor, peer: NodeId): void {
  const { state } = x
  // the election is over
  if (!x.asked(132, choice === null && state.leader === peer && theirs === state.term)) return x.refuse(132)
  lose(x, 'StepDown')
}

/** spec/ticket.mu:407 */
function onAgainInCandidate(x: TicketWork): void {
  const { config, state } = x
  if (x.asked(133, int(2 * mine(x), '408:8') > size(members(x)))) {
    win(x)
  } else {
    if (x.asked(134, int(2 * mine(x), '412:10') === size(state.votes))) {
      state.committed = x.wrote(135, state.term)
    }
    x.become(136, 'Follower')
    state.votedFor = x.wrote(137, null)
    x.arm(delayTimer, 0, delay(Math.min(1000, config.timeout), '415:7', 0))
  }
}

/** spec/ticket.mu:419 */
function onRejected(x: TicketWork, { result, leader: owner, term: theirs, validFor }: Rejected, peer: NodeId): void {
  const { config, self, state } = x
  if (!x.asked(138, owner !== self)) return x.refuse(138) // it takes us for the owner, and will see
  if (owner !== null) {
    follow(x, owner, theirs, Math.max(validFor, config.timeout), peer)
  } else {
    if (x.asked(139, result === 'YouOutdated')) {
      x.become(140, 'Init')
      settle(x, null)
      state.revoked = x.wrote(141, true)
      state.term = x.wrote(142, Math.max(state.term, theirs))
      if (x.asked(143, state.granted)) {
        write(x, false)
      }
      handOver(x)
    } else {
      state.term = x.wrote(144, Math.max(state.term, theirs))
      x.become(145, 'Follower')
      state.votedFor = x.wrote(146, null)
      x.cancel(again)
      x.arm(delayTimer, 0, delay(Math.min(1000, config.timeout), '436:9', 0))
    }
  }
}

/** spec/ticket.mu:487 */
function onRenew(x: TicketWork): void {
  beat(x)
}

/** spec/ticket.mu:490 */
function onAck(
  x: TicketWork,
  { request, leader: owner, term: theirs, round: theirRound, blank }: Ack,
  peer: NodeId,
): void {
  const { config, self, state } = x
  if (!x.asked(147, state.asked === request && theirs === state.term)) return x.refuse(147) // nobody waits for it
  // it is for another heartbeat
  if (!x.asked(148, request !== 'OfHeartbeat' || owner === self && theirRound === state.round)) return x.refuse(148)
  // the lease is over
  if (!x.asked(
    149,
    request !== 'OfHeartbeat' ||
      !strict(x) ||
      x.left('spec/ticket.mu:493:52', pledge) > 0 && x.left('spec/ticket.mu:493:74', expires) > 0,
  )) return x.refuse(149)
  state.acked = x.wrote(150, union(state.acked, setOf<NodeId>([peer])))
  if (x.asked(151, blank && strict(x) && !state.confirmed)) {
    state.blanks = x.wrote(152, union(state.blanks, setOf<NodeId>([peer])))
  }
  if (x.asked(153, subset(config.sites, state.acked))) {
    x.cancel(commit)
  }
  if (x.asked(154, request === 'OfHeartbeat' && isMajority(x, state.acked))) {
    if (x.asked(155, isSoleOwner(x))) {
      confirm(x)
    } else if (x.asked(156, has(state.armed, commit))) {
      x.emit(Answered$({ kind: 'Answered', result: Pending$({ kind: 'Pending' }) }))
    }
  } else if (x.asked(157, request === 'OfUpdate' && !state.granted)) {
    commitTicket(x)
  }
  if (x.asked(158, same(state.acked, members(x)))) {
    state.asked = x.wrote(159, null)
    x.cancel(again)
  }
}

/** spec/ticket.mu:545 */
function onCommit(x: TicketWork): void {
  commitTicket(x)
}

/** spec/ticket.mu:547 */
function onStopping(x: TicketWork): void {
  commitTicket(x)
}

/** spec/ticket.mu:553 */
function onHeartbeat(x: TicketWork, { term: theirs, validFor, round: theirRound }: Heartbeat, peer: NodeId): void {
  const { state } = x
  const other = state.leader !== null && state.leader !== peer
  // its term is over
  if (!x.asked(160, theirs > state.committed || theirs === state.committed && !state.revoked)) return x.refuse(160)
  if (x.asked(161, state.phase === 'Leader' || strict(x) && other && has(state.armed, expires))) {
    reject(x, 'TermStillValid', peer)
  } else if (x.asked(162, other && theirs < state.term)) {
    reject(x, 'TermOutdated', peer)
  } else {
    follow(x, peer, theirs, validFor, peer)
    acknowledge(x, 'OfHeartbeat', theirRound, peer)
  }
}

/** spec/ticket.mu:566 */
function onUpdate(x: TicketWork, { term: theirs, validFor }: Update, peer: NodeId): void {
  const { config, state } = x
  // its term is over
  if (!x.asked(163, theirs > state.committed || theirs === state.committed && !state.revoked)) return x.refuse(163)
  if (x.asked(164, state.leader !== null && state.leader !== peer)) {
    reject(x, 'TermStillValid', peer)
  } else {
    follow(x, peer, theirs, isBlank(x) ? config.expire : validFor, peer)
    recover(x)
    write(x, false)
    acknowledge(x, 'OfUpdate', 0, peer)
  }
}

/** spec/ticket.mu:583 */
function onRevoke(x: TicketWork, { term: theirs, drained }: Revoke, peer: NodeId): void {
  const { config, state } = x
  if (!x.asked(165, state.revoked || state.leader === peer)) return x.refuse(165) // it is not granted there
  // it was granted again since
  if (!x.asked(166, state.revoked || !strict(x) || theirs >= state.term)) return x.refuse(166)
  if (x.asked(167, !state.revoked)) {
    free(x, theirs)
    if (x.asked(168, strict(x) && !drained)) {
      x.arm(stopping, config.acquireAfter)
    }
  }
  acknowledge(x, 'OfRevoke', 0, peer)
}

/** spec/ticket.mu:604 */
function onAgainInInit(x: TicketWork): void {
  const { self, state } = x
  if (x.asked(169, state.leader === self)) {
    elect(x, 'Reacquire')
  } else if (x.asked(170, state.vacant || state.revoking)) {
    elect(x, 'TicketLost')
  } else {
    repeat(x)
  }
}

/** spec/ticket.mu:613 */
function onAgainInFollower(x: TicketWork): void {
  const { state } = x
  elect(x, state.reason)
}

/** spec/ticket.mu:614 */
function onAgainInLeader(x: TicketWork): void {
  repeat(x)
}

/** spec/ticket.mu:633 */
function onGrantTicket(x: TicketWork, { immediate }: GrantTicket): void {
  const { config, self, state } = x
  if (x.asked(171, !has(config.sites, self))) {
    x.emit(Answered$({ kind: 'Answered', result: NoSite$({ kind: 'NoSite' }) }))
  } else if (x.asked(172, state.leader !== null || state.revoking)) {
    x.emit(Answered$({ kind: 'Answered', result: Overgrant$({ kind: 'Overgrant' }) }))
  } else {
    x.emit(Answered$({ kind: 'Answered', result: More$({ kind: 'More' }) }))
    state.forced = x.wrote(173, immediate && strict(x))
    if (x.asked(174, immediate)) {
      x.cancel(commit)
      x.cancel(stopping)
    } else {
      x.arm(commit, delay(int(config.expire + config.acquireAfter, '148:18'), '645:9'))
    }
    if (x.asked(175, state.phase !== 'Candidate')) {
      elect(x, 'Admin')
    }
  }
}

/** spec/ticket.mu:651 */
function onRevokeTicket(x: TicketWork): void {
  const { self, state } = x
  const owner = state.leader
  matched: {
    if (owner === null) {
      if (x.asked(176, !state.vacant && !state.revoking && !state.granted)) {
        x.emit(Answered$({ kind: 'Answered', result: Idle$({ kind: 'Idle' }) }))
        break matched
      }
    }
    if (owner !== null) {
      if (x.asked(177, owner !== self)) {
        x.emit(Answered$({ kind: 'Answered', result: Redirect$({ kind: 'Redirect', owner }) }))
        break matched
      }
    }
    {
      state.revoking = x.wrote(178, true)
      drain(x)
      if (x.asked(179, state.revoking)) {
        x.emit(Answered$({ kind: 'Answered', result: Revoking$({ kind: 'Revoking' }) }))
      }
      break matched
    }
  }
}

/**
 * boothd leaves the ticket to its site when it exits. With `Registry` the owner hands it over.
 * (spec/ticket.mu:664)
 */
function onShutDown(x: TicketWork): void {
  const { self, state } = x
  state.leaving = x.wrote(180, true)
  if (x.asked(181, strict(x) && state.leader === self)) {
    drain(x)
  } else {
    exit(x)
  }
}

/** spec/ticket.mu:188 */
function forget(x: TicketWork): void {
  const { state } = x
  state.leader = x.wrote(0, null)
  state.term = x.wrote(1, 0)
  state.revoked = x.wrote(2, false)
  state.granted = x.wrote(3, false)
  state.active = x.wrote(4, false)
  state.revoking = x.wrote(5, false)
  state.vacant = x.wrote(6, false)
  state.complete = x.wrote(7, false)
}

/** spec/ticket.mu:203 */
function write(x: TicketWork, now: boolean): void {
  const { config, self, state } = x
  if (!x.asked(8, has(config.sites, self))) return // an arbitrator has no CIB
  state.granted = x.wrote(9, now)
  x.emit(WriteTicket$({
    kind: 'WriteTicket',
    granted: now,
    owner: state.leader,
    term: state.term,
    validFor: x.left('spec/ticket.mu:206:73', expires),
  }))
  x.cancel(inherited)
  if (x.asked(10, now)) {
    state.active = x.wrote(11, true)
    x.cancel(grace)
    x.cancel(hold)
  } else if (x.asked(12, !config.reports)) {
    allowForStop(x)
  }
}

/** spec/ticket.mu:217 */
function allowForStop(x: TicketWork): void {
  const { config, state } = x
  if (x.asked(13, !strict(x))) {
    state.active = x.wrote(14, false)
  } else if (x.asked(15, state.active && !has(state.armed, grace))) {
    x.arm(grace, config.acquireAfter)
  }
}

/**
 * With `Registry` a promise is never shortened, and lasts until the owner has had time to stop. What another follower reports
 * includes that time: if it were added again, two followers would prolong a dead owner's lease for ever.
 * (spec/ticket.mu:276)
 */
function follow(x: TicketWork, owner: NodeId, theirs: number, validFor: number, source: NodeId): void {
  const { config, state } = x
  const margin: number = source === owner ? config.acquireAfter : 0
  const promised: number = strict(x)
    ? Math.max(x.left('spec/ticket.mu:278:41', expires), int(validFor + margin, '278:56'))
    : validFor
  x.become(16, 'Follower')
  settle(x, owner)
  state.revoked = x.wrote(17, false)
  state.term = x.wrote(18, theirs)
  x.arm(expires, delay(promised, '283:5'))
  if (x.asked(19, state.granted)) {
    write(x, false)
  }
  if (x.asked(20, strict(x))) {
    state.committed = x.wrote(21, Math.min(state.committed, theirs))
  }
  endRevoke(x, Redirect$({ kind: 'Redirect', owner }))
  exit(x)
}

/** Whatever was under way here is over. (spec/ticket.mu:291) */
function settle(x: TicketWork, owner: NodeId | null): void {
  const { state } = x
  state.leader = x.wrote(22, owner)
  state.votedFor = x.wrote(23, null)
  state.asked = x.wrote(24, null)
  state.acked = x.wrote(25, emptySet<NodeId>())
  state.blanks = x.wrote(26, emptySet<NodeId>())
  state.forced = x.wrote(27, false)
  state.vacant = x.wrote(28, false)
  state.retry = x.wrote(29, 0)
  x.cancel(expires)
  x.cancel(lost)
  x.cancel(again)
  x.cancel(delayTimer)
  x.cancel(renew)
  x.cancel(commit)
  x.cancel(pledge)
}

/** spec/ticket.mu:322 */
function lose(x: TicketWork, why: Reason): void {
  const { config, self, state } = x
  state.committed = x.wrote(30, state.term)
  x.become(31, 'Follower')
  settle(x, null)
  if (!x.asked(32, has(config.sites, self))) return // an arbitrator only votes
  write(x, false)
  state.vacant = x.wrote(33, strict(x))
  state.reason = x.wrote(34, why)
  x.arm(delayTimer, 0, delay(Math.min(1000, config.timeout), '330:5', 0))
}

/** A term is new when the one before had an owner. (spec/ticket.mu:337) */
function elect(x: TicketWork, why: Reason): void {
  const { config, self, state } = x
  if (!x.asked(35, !state.retired)) return // the member is about to exit
  if (x.asked(36, state.committed >= state.term)) {
    state.term = x.wrote(37, int(state.term + 1, '339:36'))
  }
  x.become(38, 'Candidate')
  state.leader = x.wrote(39, null)
  state.votedFor = x.wrote(40, self)
  state.votes = x.wrote(41, mapOf<NodeId, NodeId>([[self, self]]))
  state.reason = x.wrote(42, why)
  x.cancel(delayTimer)
  x.cancel(expires)
  x.send(RequestVote$({ kind: 'RequestVote', term: state.term, reason: why }), others(x))
  x.arm(again, config.timeout)
}

/** spec/ticket.mu:368 */
function reject(x: TicketWork, why: Refusal, peer: NodeId): void {
  const { state } = x
  x.send(
    Rejected$({
      kind: 'Rejected',
      result: why,
      leader: state.leader,
      term: state.term,
      validFor: x.left('spec/ticket.mu:371:72', expires),
    }),
    peer,
  )
}

/** Once in each term. Who waits for an election of its own lets this one end first. (spec/ticket.mu:374) */
function vote(x: TicketWork, peer: NodeId, theirs: number): void {
  const { config, self, state } = x
  const newer = theirs > state.term
  if (x.asked(43, newer)) {
    state.term = x.wrote(44, theirs)
    state.votedFor = x.wrote(45, null)
  }
  state.votedFor = x.wrote(46, state.votedFor ?? peer)
  if (x.asked(47, !has(state.armed, expires))) {
    state.leader = x.wrote(48, null)
    x.cancel(lost)
  }
  x.send(VoteFor$({ kind: 'VoteFor', leader: state.votedFor, term: state.term }), peer)
  // nothing else was under way
  if (!x.asked(49, state.phase === 'Follower' || state.phase === 'Candidate' && newer)) return
  if (!x.asked(50, !has(state.armed, expires))) return // its owner asks for it again
  x.become(51, 'Follower')
  x.cancel(delayTimer)
  if (x.asked(52, has(config.sites, self))) {
    x.arm(again, config.timeout)
  }
}

/** spec/ticket.mu:444 */
function win(x: TicketWork): void {
  const { config, self, state } = x
  const safe = !has(state.armed, commit) || subset(config.sites, keysOf(state.votes))
  const waits = x.left('spec/ticket.mu:447:17', commit)
  const vouched = state.forced
  x.become(53, 'Leader')
  settle(x, self)
  state.forced = x.wrote(54, vouched)
  state.revoked = x.wrote(55, false)
  state.committed = x.wrote(56, state.term)
  if (x.asked(57, !safe)) {
    x.arm(commit, delay(waits, '454:19'))
  }
  x.arm(
    expires,
    delay(
      strict(x)
        ? int(config.expire - div(int(2 * config.expire, '455:54'), config.drift, '455:54'), '455:38')
        : config.expire,
      '455:5',
    ),
  )
  beat(x)
}

/** spec/ticket.mu:459 */
function beat(x: TicketWork): void {
  const { config, state } = x
  if (x.asked(58, strict(x))) {
    state.round = x.wrote(59, mod(int(state.round + 1, '461:17'), config.rounds, '461:16'))
    x.arm(
      pledge,
      delay(int(config.expire - div(int(2 * config.expire, '152:34'), config.drift, '152:34'), '152:18'), '462:7'),
    )
  }
  ask(x, 'OfHeartbeat')
  say(x, 'OfHeartbeat', others(x))
}

/** spec/ticket.mu:468 */
function ask(x: TicketWork, what: Request): void {
  const { config, self, state } = x
  state.asked = x.wrote(60, what)
  state.acked = x.wrote(61, setOf<NodeId>([self]))
  state.blanks = x.wrote(62, isBlank(x) ? setOf<NodeId>([self]) : emptySet<NodeId>())
  state.retry = x.wrote(63, 0)
  x.arm(again, config.timeout)
}

/** spec/ticket.mu:476 */
function say(x: TicketWork, what: Request, whom: SortedSet<NodeId>): void {
  const { config, state } = x
  if (what === 'OfHeartbeat') {
    const valid: number = strict(x) ? config.expire : x.left('spec/ticket.mu:479:57', expires)
    x.send(Heartbeat$({ kind: 'Heartbeat', term: state.term, validFor: valid, round: state.round }), whom)
  } else if (what === 'OfUpdate') {
    x.send(Update$({ kind: 'Update', term: state.term, validFor: x.left('spec/ticket.mu:482:47', expires) }), whom)
  } else {
    x.send(Revoke$({ kind: 'Revoke', term: state.term, drained: strict(x) }), whom)
  }
}

/** With one confirmed owner, no forgotten lease matters. (spec/ticket.mu:513) */
function recover(x: TicketWork): void {
  const { state } = x
  state.complete = x.wrote(64, strict(x))
  x.cancel(amnesia)
}

/** A majority takes this site for the owner, for another lease. (spec/ticket.mu:519) */
function confirm(x: TicketWork): void {
  const { config, state } = x
  x.arm(expires, delay(strict(x) ? x.left('spec/ticket.mu:520:38', pledge) : config.expire, '520:5'))
  x.cancel(pledge)
  state.confirmed = x.wrote(65, true)
  state.forced = x.wrote(66, false)
  recover(x)
  x.arm(renew, config.renewalFreq)
  ask(x, 'OfUpdate')
  say(x, 'OfUpdate', others(x))
  if (x.asked(67, state.revoking || state.leaving)) {
    drain(x)
  } else if (x.asked(68, has(state.armed, commit) || has(state.armed, stopping))) {
    x.emit(Answered$({ kind: 'Answered', result: Pending$({ kind: 'Pending' }) }))
  } else {
    commitTicket(x)
  }
}

/** spec/ticket.mu:537 */
function commitTicket(x: TicketWork): void {
  const { state } = x
  // another site may own it, or not have stopped yet
  if (!x.asked(69, state.confirmed && !has(state.armed, commit) && !has(state.armed, stopping))) return
  if (!x.asked(70, !state.revoking && !state.leaving && !state.retired)) return // it is being handed over
  if (!x.asked(71, !strict(x) || x.left('spec/ticket.mu:540:26', expires) > 0)) return // the lease is over
  if (x.asked(72, !state.granted)) {
    x.emit(Answered$({ kind: 'Answered', result: Success$({ kind: 'Success' }) }))
  }
  write(x, true)
}

/** spec/ticket.mu:578 */
function acknowledge(x: TicketWork, request: Request, number2: number, peer: NodeId): void {
  const { state } = x
  if (!x.asked(73, !has(state.armed, hold))) return // resources may still be active here
  x.send(
    Ack$({ kind: 'Ack', request, leader: state.leader, term: state.term, round: number2, blank: isBlank(x) }),
    peer,
  )
}

/** spec/ticket.mu:594 */
function free(x: TicketWork, last2: number): void {
  const { state } = x
  state.committed = x.wrote(74, last2)
  x.become(75, 'Init')
  settle(x, null)
  state.revoked = x.wrote(76, true)
  write(x, false)
}

/** spec/ticket.mu:616 */
function repeat(x: TicketWork): void {
  const { config, state } = x
  const what = state.asked
  if (what === null) {
    // everybody has answered
  } else {
    if (x.asked(77, state.retry < config.retries)) {
      state.retry = x.wrote(78, int(state.retry + 1, '620:18'))
      say(x, what, without(members(x), state.acked))
      x.arm(again, config.timeout)
    } else {
      state.asked = x.wrote(79, null)
      if (x.asked(80, what === 'OfHeartbeat')) {
        beat(x)
      }
    }
  }
}

/** spec/ticket.mu:669 */
function drain(x: TicketWork): void {
  const { config, state } = x
  if (x.asked(81, state.granted && config.reports)) {
    x.emit(DrainTicket$({ kind: 'DrainTicket', term: state.term, validFor: x.left('spec/ticket.mu:671:40', expires) }))
  } else if (x.asked(82, state.granted)) {
    write(x, false)
  }
  handOver(x)
}

/** Completes whatever waited for the resources to stop. (spec/ticket.mu:679) */
function handOver(x: TicketWork): void {
  const { self, state } = x
  if (!x.asked(83, !state.active)) return // resources may still be active
  x.cancel(hold)
  x.cancel(grace)
  if (x.asked(84, state.revoking && state.leader === self)) {
    free(x, state.term)
    ask(x, 'OfRevoke')
    say(x, 'OfRevoke', others(x))
  } else if (x.asked(85, state.leaving && state.leader === self)) {
    lose(x, 'StepDown')
    x.cancel(delayTimer)
    x.send(VoteFor$({ kind: 'VoteFor', leader: null, term: state.term }), others(x))
    state.term = x.wrote(86, int(state.term + 1, '692:15'))
  }
  if (x.asked(87, state.revoked)) {
    endRevoke(x, Success$({ kind: 'Success' }))
  }
  exit(x)
}

/** spec/ticket.mu:698 */
function endRevoke(x: TicketWork, result: Result): void {
  const { state } = x
  if (x.asked(88, state.revoking)) {
    x.emit(Answered$({ kind: 'Answered', result }))
  }
  state.revoking = x.wrote(89, false)
}

/**
 * The member may still wait for another ticket: it votes meanwhile, but stands in no election.
 * (spec/ticket.mu:704)
 */
function exit(x: TicketWork): void {
  const { state } = x
  if (!x.asked(90, state.leaving)) return // no shutdown waits
  state.leaving = x.wrote(91, false)
  state.retired = x.wrote(92, true)
  x.emit(MayExit$({ kind: 'MayExit' }))
}

/** spec/ticket.mu:162 */
function members({ config }: TicketGiven): SortedSet<NodeId> {
  return union(config.sites, config.arbitrators)
}

/** spec/ticket.mu:163 */
function others({ config, self }: TicketGiven): SortedSet<NodeId> {
  return without(union(config.sites, config.arbitrators), setOf<NodeId>([self]))
}

/** spec/ticket.mu:164 */
function isMajority(x: TicketGiven, some: SortedSet<NodeId>): boolean {
  return 2 * size(some) > size(members(x))
}

/** spec/ticket.mu:165 */
function strict({ config }: TicketGiven): boolean {
  return config.keeps === 'Registry'
}

/** spec/ticket.mu:166 */
function isBlank(x: TicketReading): boolean {
  const { state } = x
  return strict(x) && !state.complete
}

/** spec/ticket.mu:405 */
function mine({ self, state }: TicketReading): number {
  return size(setOf<NodeId>(pairs(state.votes).filter(([n, choice]) => choice === self).map(([n, choice]) => n)))
}

/**
 * A blank member may have promised a lease to a site that does not answer, so it helps no new owner to a majority.
 * (spec/ticket.mu:510)
 */
function isSoleOwner(x: TicketReading): boolean {
  const { config, state } = x
  return state.confirmed ||
    state.forced ||
    isMajority(x, without(state.acked, state.blanks)) ||
    subset(config.sites, state.acked)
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
    { name: 'reports', shape: { kind: 'bool' }, optional: true },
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
    reports: () => false,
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
  /* 0 */ { kind: 'assign', file, line: 189, column: 5, text: 'leader := None', field: 'leader' },
  /* 1 */ { kind: 'assign', file, line: 190, column: 5, text: 'term := 0', field: 'term' },
  /* 2 */ { kind: 'assign', file, line: 191, column: 5, text: 'revoked := false', field: 'revoked' },
  /* 3 */ { kind: 'assign', file, line: 192, column: 5, text: 'granted := false', field: 'granted' },
  /* 4 */ { kind: 'assign', file, line: 193, column: 5, text: 'active := false', field: 'active' },
  /* 5 */ { kind: 'assign', file, line: 194, column: 5, text: 'revoking := false', field: 'revoking' },
  /* 6 */ { kind: 'assign', file, line: 195, column: 5, text: 'vacant := false', field: 'vacant' },
  /* 7 */ { kind: 'assign', file, line: 196, column: 5, text: 'complete := false', field: 'complete' },
  /* 8 */ { kind: 'when', file, line: 204, column: 10, text: 'self in config.sites', reason: 'an arbitrator has no CIB' },
  /* 9 */ { kind: 'assign', file, line: 205, column: 5, text: 'granted := now', field: 'granted' },
  /* 10 */ { kind: 'if', file, line: 208, column: 8, text: 'now' },
  /* 11 */ { kind: 'assign', file, line: 209, column: 7, text: 'active := true', field: 'active' },
  /* 12 */ { kind: 'if', file, line: 212, column: 15, text: 'not config.reports' },
  /* 13 */ { kind: 'if', file, line: 218, column: 8, text: 'not strict()' },
  /* 14 */ { kind: 'assign', file, line: 218, column: 23, text: 'active := false', field: 'active' },
  /* 15 */ { kind: 'if', file, line: 218, column: 49, text: 'active and not armed(grace)' },
  /* 16 */ { kind: 'assign', file, line: 279, column: 5, text: 'become Follower', field: 'phase' },
  /* 17 */ { kind: 'assign', file, line: 281, column: 5, text: 'revoked := false', field: 'revoked' },
  /* 18 */ { kind: 'assign', file, line: 282, column: 5, text: 'term := theirs', field: 'term' },
  /* 19 */ { kind: 'if', file, line: 284, column: 8, text: 'granted' },
  /* 20 */ { kind: 'if', file, line: 285, column: 8, text: 'strict()' },
  /* 21 */ { kind: 'assign', file, line: 285, column: 19, text: 'committed := min(committed, theirs)', field: 'committed' },
  /* 22 */ { kind: 'assign', file, line: 292, column: 5, text: 'leader := owner', field: 'leader' },
  /* 23 */ { kind: 'assign', file, line: 293, column: 5, text: 'votedFor := None', field: 'votedFor' },
  /* 24 */ { kind: 'assign', file, line: 294, column: 5, text: 'asked := None', field: 'asked' },
  /* 25 */ { kind: 'assign', file, line: 295, column: 5, text: 'acked := {}', field: 'acked' },
  /* 26 */ { kind: 'assign', file, line: 296, column: 5, text: 'blanks := {}', field: 'blanks' },
  /* 27 */ { kind: 'assign', file, line: 297, column: 5, text: 'forced := false', field: 'forced' },
  /* 28 */ { kind: 'assign', file, line: 298, column: 5, text: 'vacant := false', field: 'vacant' },
  /* 29 */ { kind: 'assign', file, line: 299, column: 5, text: 'retry := 0', field: 'retry' },
  /* 30 */ { kind: 'assign', file, line: 323, column: 5, text: 'committed := term', field: 'committed' },
  /* 31 */ { kind: 'assign', file, line: 324, column: 5, text: 'become Follower', field: 'phase' },
  /* 32 */ { kind: 'when', file, line: 326, column: 10, text: 'self in config.sites', reason: 'an arbitrator only votes' },
  /* 33 */ { kind: 'assign', file, line: 328, column: 5, text: 'vacant := strict()', field: 'vacant' },
  /* 34 */ { kind: 'assign', file, line: 329, column: 5, text: 'reason := why', field: 'reason' },
  /* 35 */ { kind: 'when', file, line: 338, column: 10, text: 'not retired', reason: 'the member is about to exit' },
  /* 36 */ { kind: 'if', file, line: 339, column: 8, text: 'committed >= term' },
  /* 37 */ { kind: 'assign', file, line: 339, column: 28, text: 'term := term + 1', field: 'term' },
  /* 38 */ { kind: 'assign', file, line: 340, column: 5, text: 'become Candidate', field: 'phase' },
  /* 39 */ { kind: 'assign', file, line: 341, column: 5, text: 'leader := None', field: 'leader' },
  /* 40 */ { kind: 'assign', file, line: 342, column: 5, text: 'votedFor := Some(self)', field: 'votedFor' },
  /* 41 */ { kind: 'assign', file, line: 343, column: 5, text: 'votes := { self: self }', field: 'votes' },
  /* 42 */ { kind: 'assign', file, line: 344, column: 5, text: 'reason := why', field: 'reason' },
  /* 43 */ { kind: 'if', file, line: 376, column: 8, text: 'newer' },
  /* 44 */ { kind: 'assign', file, line: 377, column: 7, text: 'term := theirs', field: 'term' },
  /* 45 */ { kind: 'assign', file, line: 378, column: 7, text: 'votedFor := None', field: 'votedFor' },
  /* 46 */ { kind: 'assign', file, line: 380, column: 5, text: 'votedFor := Some(votedFor ?? peer)', field: 'votedFor' },
  /* 47 */ { kind: 'if', file, line: 381, column: 8, text: 'not armed(expires)' },
  /* 48 */ { kind: 'assign', file, line: 382, column: 7, text: 'leader := None', field: 'leader' },
  /* 49 */ { kind: 'when', file, line: 386, column: 10, text: 'phase == Follower or phase == Candidate and newer', reason: 'nothing else was under way' },
  /* 50 */ { kind: 'when', file, line: 387, column: 10, text: 'not armed(expires)', reason: 'its owner asks for it again' },
  /* 51 */ { kind: 'assign', file, line: 388, column: 5, text: 'become Follower', field: 'phase' },
  /* 52 */ { kind: 'if', file, line: 390, column: 8, text: 'self in config.sites' },
  /* 53 */ { kind: 'assign', file, line: 449, column: 5, text: 'become Leader', field: 'phase' },
  /* 54 */ { kind: 'assign', file, line: 451, column: 5, text: 'forced := vouched', field: 'forced' },
  /* 55 */ { kind: 'assign', file, line: 452, column: 5, text: 'revoked := false', field: 'revoked' },
  /* 56 */ { kind: 'assign', file, line: 453, column: 5, text: 'committed := term', field: 'committed' },
  /* 57 */ { kind: 'if', file, line: 454, column: 8, text: 'not safe' },
  /* 58 */ { kind: 'if', file, line: 460, column: 8, text: 'strict()' },
  /* 59 */ { kind: 'assign', file, line: 461, column: 7, text: 'round := (round + 1) mod config.rounds', field: 'round' },
  /* 60 */ { kind: 'assign', file, line: 469, column: 5, text: 'asked := Some(what)', field: 'asked' },
  /* 61 */ { kind: 'assign', file, line: 470, column: 5, text: 'acked := { self }', field: 'acked' },
  /* 62 */ { kind: 'assign', file, line: 471, column: 5, text: 'blanks := if isBlank() then { self } else {}', field: 'blanks' },
  /* 63 */ { kind: 'assign', file, line: 472, column: 5, text: 'retry := 0', field: 'retry' },
  /* 64 */ { kind: 'assign', file, line: 514, column: 5, text: 'complete := strict()', field: 'complete' },
  /* 65 */ { kind: 'assign', file, line: 522, column: 5, text: 'confirmed := true', field: 'confirmed' },
  /* 66 */ { kind: 'assign', file, line: 523, column: 5, text: 'forced := false', field: 'forced' },
  /* 67 */ { kind: 'if', file, line: 528, column: 8, text: 'revoking or leaving' },
  /* 68 */ { kind: 'if', file, line: 530, column: 15, text: 'armed(commit) or armed(stopping)' },
  /* 69 */ { kind: 'when', file, line: 538, column: 10, text: 'confirmed and not armed(commit) and not armed(stopping)', reason: 'another site may own it, or not have stopped yet' },
  /* 70 */ { kind: 'when', file, line: 539, column: 10, text: 'not revoking and not leaving and not retired', reason: 'it is being handed over' },
  /* 71 */ { kind: 'when', file, line: 540, column: 10, text: 'not strict() or left(expires) > 0s', reason: 'the lease is over' },
  /* 72 */ { kind: 'if', file, line: 541, column: 8, text: 'not granted' },
  /* 73 */ { kind: 'when', file, line: 579, column: 10, text: 'not armed(hold)', reason: 'resources may still be active here' },
  /* 74 */ { kind: 'assign', file, line: 595, column: 5, text: 'committed := last', field: 'committed' },
  /* 75 */ { kind: 'assign', file, line: 596, column: 5, text: 'become Init', field: 'phase' },
  /* 76 */ { kind: 'assign', file, line: 598, column: 5, text: 'revoked := true', field: 'revoked' },
  /* 77 */ { kind: 'if', file, line: 619, column: 24, text: 'retry < config.retries' },
  /* 78 */ { kind: 'assign', file, line: 620, column: 9, text: 'retry := retry + 1', field: 'retry' },
  /* 79 */ { kind: 'assign', file, line: 624, column: 9, text: 'asked := None', field: 'asked' },
  /* 80 */ { kind: 'if', file, line: 626, column: 12, text: 'what == OfHeartbeat' },
  /* 81 */ { kind: 'if', file, line: 670, column: 8, text: 'granted and config.reports' },
  /* 82 */ { kind: 'if', file, line: 672, column: 15, text: 'granted' },
  /* 83 */ { kind: 'when', file, line: 680, column: 10, text: 'not active', reason: 'resources may still be active' },
  /* 84 */ { kind: 'if', file, line: 683, column: 8, text: 'revoking and leader == Some(self)' },
  /* 85 */ { kind: 'if', file, line: 687, column: 15, text: 'leaving and leader == Some(self)' },
  /* 86 */ { kind: 'assign', file, line: 692, column: 7, text: 'term := term + 1', field: 'term' },
  /* 87 */ { kind: 'if', file, line: 694, column: 8, text: 'revoked' },
  /* 88 */ { kind: 'if', file, line: 699, column: 8, text: 'revoking' },
  /* 89 */ { kind: 'assign', file, line: 700, column: 5, text: 'revoking := false', field: 'revoking' },
  /* 90 */ { kind: 'when', file, line: 705, column: 10, text: 'leaving', reason: 'no shutdown waits' },
  /* 91 */ { kind: 'assign', file, line: 706, column: 5, text: 'leaving := false', field: 'leaving' },
  /* 92 */ { kind: 'assign', file, line: 707, column: 5, text: 'retired := true', field: 'retired' },
  /* 93 */ { kind: 'if', file, line: 169, column: 8, text: 'config.volatile' },
  /* 94 */ { kind: 'if', file, line: 170, column: 8, text: 'leader is Some(_) or revoked' },
  /* 95 */ { kind: 'assign', file, line: 170, column: 39, text: 'committed := term', field: 'committed' },
  /* 96 */ { kind: 'if', file, line: 171, column: 8, text: 'strict() and leader == Some(self)' },
  /* 97 */ { kind: 'assign', file, line: 171, column: 44, text: 'vacant := true', field: 'vacant' },
  /* 98 */ { kind: 'if', file, line: 172, column: 8, text: 'isBlank()' },
  /* 99 */ { kind: 'if', file, line: 173, column: 8, text: 'granted or isBlank() and config.reports' },
  /* 100 */ { kind: 'assign', file, line: 173, column: 50, text: 'active := true', field: 'active' },
  /* 101 */ { kind: 'if', file, line: 174, column: 8, text: 'strict() and active' },
  /* 102 */ { kind: 'if', file, line: 175, column: 8, text: 'granted and not strict()' },
  /* 103 */ { kind: 'if', file, line: 175, column: 59, text: 'active' },
  /* 104 */ { kind: 'if', file, line: 177, column: 8, text: 'strict() and revoked' },
  /* 105 */ { kind: 'if', file, line: 178, column: 8, text: 'leader is Some(_) and leader != Some(self)' },
  /* 106 */ { kind: 'assign', file, line: 180, column: 7, text: 'become Follower', field: 'phase' },
  /* 107 */ { kind: 'assign', file, line: 199, column: 16, text: 'complete := true', field: 'complete' },
  /* 108 */ { kind: 'when', file, line: 222, column: 10, text: 'not granted or revoking or leaving', reason: 'the ticket is granted again' },
  /* 109 */ { kind: 'assign', file, line: 224, column: 21, text: 'active := false', field: 'active' },
  /* 110 */ { kind: 'assign', file, line: 231, column: 5, text: 'active := false', field: 'active' },
  /* 111 */ { kind: 'if', file, line: 235, column: 8, text: 'phase != Leader' },
  /* 112 */ { kind: 'if', file, line: 239, column: 8, text: 'phase == Init and leader == None and not revoked' },
  /* 113 */ { kind: 'assign', file, line: 240, column: 7, text: 'leader := Some(self)', field: 'leader' },
  /* 114 */ { kind: 'assign', file, line: 241, column: 7, text: 'term := max(term, theirs)', field: 'term' },
  /* 115 */ { kind: 'assign', file, line: 242, column: 7, text: 'committed := term', field: 'committed' },
  /* 116 */ { kind: 'when', file, line: 245, column: 10, text: 'phase != Leader', reason: 'the next renewal replaces it' },
  /* 117 */ { kind: 'assign', file, line: 246, column: 5, text: 'active := true', field: 'active' },
  /* 118 */ { kind: 'if', file, line: 247, column: 8, text: 'strict() or leader is Some(_) and leader != Some(self) or revoked' },
  /* 119 */ { kind: 'assign', file, line: 250, column: 7, text: 'granted := true', field: 'granted' },
  /* 120 */ { kind: 'when', file, line: 264, column: 10, text: 'validFor > 0s and theirs >= committed', reason: 'it knows nothing of an owner' },
  /* 121 */ { kind: 'when', file, line: 265, column: 10, text: 'not armed(expires)', reason: 'there is a lease here' },
  /* 122 */ { kind: 'where', file, line: 268, column: 23, text: 'one == self' },
  /* 123 */ { kind: 'if', file, line: 312, column: 8, text: 'strict() or config.acquireAfter == 0s' },
  /* 124 */ { kind: 'if', file, line: 316, column: 8, text: 'strict() and active' },
  /* 125 */ { kind: 'if', file, line: 357, column: 8, text: 'revoked and outdated' },
  /* 126 */ { kind: 'if', file, line: 359, column: 15, text: 'owned and not givenAway' },
  /* 127 */ { kind: 'if', file, line: 361, column: 15, text: 'theirs < term' },
  /* 128 */ { kind: 'if', file, line: 363, column: 15, text: 'not armed(hold)' },
  /* 129 */ { kind: 'when', file, line: 394, column: 10, text: 'choice is Some(_) and theirs == term', reason: 'it is not about this election' },
  /* 130 */ { kind: 'assign', file, line: 395, column: 5, text: 'votes := { peer: choice ?? peer } + votes', field: 'votes' },
  /* 131 */ { kind: 'if', file, line: 397, column: 8, text: 'keys(votes) == members() and 2 * mine() > size(members())' },
  /* 132 */ { kind: 'when', file, line: 400, column: 10, text: 'choice == None and leader == Some(peer) and theirs == term', reason: 'the election is over' },
  /* 133 */ { kind: 'if', file, line: 408, column: 8, text: '2 * mine() > size(members())' },
  /* 134 */ { kind: 'if', file, line: 412, column: 10, text: '2 * mine() == size(votes)' },
  /* 135 */ { kind: 'assign', file, line: 412, column: 38, text: 'committed := term', field: 'committed' },
  /* 136 */ { kind: 'assign', file, line: 413, column: 7, text: 'become Follower', field: 'phase' },
  /* 137 */ { kind: 'assign', file, line: 414, column: 7, text: 'votedFor := None', field: 'votedFor' },
  /* 138 */ { kind: 'when', file, line: 420, column: 10, text: 'owner != Some(self)', reason: 'it takes us for the owner, and will see' },
  /* 139 */ { kind: 'if', file, line: 424, column: 18, text: 'result == YouOutdated' },
  /* 140 */ { kind: 'assign', file, line: 425, column: 9, text: 'become Init', field: 'phase' },
  /* 141 */ { kind: 'assign', file, line: 427, column: 9, text: 'revoked := true', field: 'revoked' },
  /* 142 */ { kind: 'assign', file, line: 428, column: 9, text: 'term := max(term, theirs)', field: 'term' },
  /* 143 */ { kind: 'if', file, line: 429, column: 12, text: 'granted' },
  /* 144 */ { kind: 'assign', file, line: 432, column: 9, text: 'term := max(term, theirs)', field: 'term' },
  /* 145 */ { kind: 'assign', file, line: 433, column: 9, text: 'become Follower', field: 'phase' },
  /* 146 */ { kind: 'assign', file, line: 434, column: 9, text: 'votedFor := None', field: 'votedFor' },
  /* 147 */ { kind: 'when', file, line: 491, column: 10, text: 'asked == Some(request) and theirs == term', reason: 'nobody waits for it' },
  /* 148 */ { kind: 'when', file, line: 492, column: 10, text: 'request != OfHeartbeat or owner == Some(self) and theirRound == round', reason: 'it is for another heartbeat' },
  /* 149 */ { kind: 'when', file, line: 493, column: 10, text: 'request != OfHeartbeat or not strict() or left(pledge) > 0s and left(expires) > 0s', reason: 'the lease is over' },
  /* 150 */ { kind: 'assign', file, line: 494, column: 5, text: 'acked := acked + { peer }', field: 'acked' },
  /* 151 */ { kind: 'if', file, line: 495, column: 8, text: 'blank and strict() and not confirmed' },
  /* 152 */ { kind: 'assign', file, line: 495, column: 47, text: 'blanks := blanks + { peer }', field: 'blanks' },
  /* 153 */ { kind: 'if', file, line: 496, column: 8, text: 'config.sites subset acked' },
  /* 154 */ { kind: 'if', file, line: 497, column: 8, text: 'request == OfHeartbeat and isMajority(acked)' },
  /* 155 */ { kind: 'if', file, line: 498, column: 10, text: 'isSoleOwner()' },
  /* 156 */ { kind: 'if', file, line: 498, column: 46, text: 'armed(commit)' },
  /* 157 */ { kind: 'if', file, line: 499, column: 15, text: 'request == OfUpdate and not granted' },
  /* 158 */ { kind: 'if', file, line: 502, column: 8, text: 'acked == members()' },
  /* 159 */ { kind: 'assign', file, line: 503, column: 7, text: 'asked := None', field: 'asked' },
  /* 160 */ { kind: 'when', file, line: 555, column: 10, text: 'theirs > committed or theirs == committed and not revoked', reason: 'its term is over' },
  /* 161 */ { kind: 'if', file, line: 556, column: 8, text: 'phase == Leader or strict() and other and armed(expires)' },
  /* 162 */ { kind: 'if', file, line: 558, column: 15, text: 'other and theirs < term' },
  /* 163 */ { kind: 'when', file, line: 567, column: 10, text: 'theirs > committed or theirs == committed and not revoked', reason: 'its term is over' },
  /* 164 */ { kind: 'if', file, line: 568, column: 8, text: 'leader is Some(_) and leader != Some(peer)' },
  /* 165 */ { kind: 'when', file, line: 584, column: 10, text: 'revoked or leader == Some(peer)', reason: 'it is not granted there' },
  /* 166 */ { kind: 'when', file, line: 585, column: 10, text: 'revoked or not strict() or theirs >= term', reason: 'it was granted again since' },
  /* 167 */ { kind: 'if', file, line: 586, column: 8, text: 'not revoked' },
  /* 168 */ { kind: 'if', file, line: 588, column: 10, text: 'strict() and not drained' },
  /* 169 */ { kind: 'if', file, line: 605, column: 8, text: 'leader == Some(self)' },
  /* 170 */ { kind: 'if', file, line: 607, column: 15, text: 'vacant or revoking' },
  /* 171 */ { kind: 'if', file, line: 634, column: 8, text: 'not self in config.sites' },
  /* 172 */ { kind: 'if', file, line: 636, column: 15, text: 'leader is Some(_) or revoking' },
  /* 173 */ { kind: 'assign', file, line: 640, column: 7, text: 'forced := immediate and strict()', field: 'forced' },
  /* 174 */ { kind: 'if', file, line: 641, column: 10, text: 'immediate' },
  /* 175 */ { kind: 'if', file, line: 647, column: 10, text: 'phase != Candidate' },
  /* 176 */ { kind: 'where', file, line: 653, column: 18, text: 'not vacant and not revoking and not granted' },
  /* 177 */ { kind: 'where', file, line: 654, column: 25, text: 'owner != self' },
  /* 178 */ { kind: 'assign', file, line: 656, column: 9, text: 'revoking := true', field: 'revoking' },
  /* 179 */ { kind: 'if', file, line: 658, column: 12, text: 'revoking' },
  /* 180 */ { kind: 'assign', file, line: 665, column: 5, text: 'leaving := true', field: 'leaving' },
  /* 181 */ { kind: 'if', file, line: 666, column: 8, text: 'strict() and leader == Some(self)' },
]

const rules: Rules<TicketConfig, TicketState> = {
  state: [
    { name: 'leader', shape: { kind: 'option', of: { kind: 'node' } }, durable: true },
    { name: 'term', shape: { kind: 'int' }, durable: true },
    { name: 'revoked', shape: { kind: 'bool' }, durable: true },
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
    { name: 'leaving', shape: { kind: 'bool' }, durable: false },
    { name: 'retired', shape: { kind: 'bool' }, durable: false },
    {
      name: 'votes',
      shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'node' } },
      durable: false,
      phases: ['Candidate'],
    },
    { name: 'confirmed', shape: { kind: 'bool' }, durable: false, phases: ['Leader'] },
  ],
  fresh,
  react,
  draft: (before, write) => produce<TicketState, Open<TicketState>>(before, write),
}

/** spec/ticket.mu:68 */
export const Ticket: Machine<TicketConfig, TicketState, {
  hears: SiteReported | GrantFound | GrantTicket | RevokeTicket | ShutDown,
  emits: WriteTicket | Answered | DrainTicket | MayExit,
  messages: AskStatus | MyIndex | RequestVote | VoteFor | Rejected | Ack | Heartbeat | Update | Revoke,
}> = {
  kind: 'machine',
  name: 'Ticket',
  module: 'ticket',
  hash: '1d47052f9d89313bc142f689236f59b2cccfb5c0f0fe5a59d7c7f27ac6558f5c',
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
  ],
  receives: [
    AskStatusShape,
    MyIndexShape,
    RequestVoteShape,
    VoteForShape,
    RejectedShape,
    AckShape,
    HeartbeatShape,
    UpdateShape,
    RevokeShape,
  ],
  hears: [SiteReportedShape, GrantFoundShape, GrantTicketShape, RevokeTicketShape, ShutDownShape],
  sends: [
    RequestVoteShape,
    RejectedShape,
    VoteForShape,
    HeartbeatShape,
    UpdateShape,
    RevokeShape,
    AckShape,
    AskStatusShape,
    MyIndexShape,
  ],
  emits: [WriteTicketShape, AnsweredShape, DrainTicketShape, MayExitShape],
  sites,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch, left) => takeStep(rules, context, state, input, watch, left),
  quick: quickStep(rules, copy, settleOfTicket),
}
