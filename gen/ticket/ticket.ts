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
import type { EnumShape, RecordShape } from '../../src/core/shape.ts'
import { type Rec, type SortedMap, type SortedSet, maker, mapOf, same, setOf } from '../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../src/core/work.ts'
import { type Offer, OfferShape, outbids, reclaims, wouldTake } from '../ticket/bids.ts'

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

/** The reason for an election. (spec/ticket/ticket.mu:48) */
export type Reason = 'Admin' | 'TicketLost' | 'Reacquire' | 'StepDown'

/** The kind of message that an `Ack` acknowledges. (spec/ticket/ticket.mu:50) */
export type Request = 'OfHeartbeat' | 'OfUpdate' | 'OfRevoke'

/** spec/ticket/ticket.mu:51 */
export type Refusal = 'TermOutdated' | 'TermStillValid' | 'YouOutdated'

/**
 * The protocol of a member: boothd's, or the registry's, in which no two sites own a ticket.
 * (spec/ticket/ticket.mu:53)
 */
export type Keeping = 'Booth' | 'Registry'

/**
 * The answer to an operator. `More`: the request is accepted, and a result follows. `Pending`: the election is won, but another site
 * may still own the ticket or be stopping its resources. `Overgrant`: the ticket is already granted. `Idle`: it is not granted.
 * `Redirect`: the operator must ask the owner. `NoSite`: this member is an arbitrator. `Revoking`: the revoke is stored, and completes
 * when the resources have stopped. (spec/ticket/ticket.mu:58)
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
 * A site's report on the resources of the ticket. `AllStopped`: the ticket is revoked in the CIB, and no dependent resource is active.
 * `Unobserved`: it is revoked, and the resources cannot be observed. `NodeShutDown`: the cluster node beside this member was shut
 * down, so no report will come, and the end of the lease stops the resources on other nodes. `LeftRunning`: that node was shut down
 * and left unmanaged resources active. (spec/ticket/ticket.mu:63)
 */
export type SiteStatus = 'AllStopped' | 'Unobserved' | 'NodeShutDown' | 'LeftRunning'

/** Why an operator's request is refused. `NoTaker`: no other site answers and bids. (spec/ticket/ticket.mu:65) */
export type Obstacle =
  | Rec & { readonly kind: 'NoBid' }
  | Rec & { readonly kind: 'NoQuorum' }
  | Rec & { readonly kind: 'HandlerFailed' }
  | Rec & { readonly kind: 'PrerequisiteFailed'; readonly name: string }
  | Rec & { readonly kind: 'NoTaker' }

/** An operator's command that only the owner can execute. (spec/ticket/ticket.mu:67) */
export type Command = 'ToRevoke' | 'ToRelease'

/**
 * The state of a forwarded command. `Unwanted`: no other site would take the released ticket.
 * (spec/ticket/ticket.mu:69)
 */
export type Progress = 'Accepted' | 'Completed' | 'NotOwner' | 'Unwanted'

/** Asks a member for its view of the ticket. (spec/ticket/ticket.mu:72) */
export type AskStatus = Rec & { readonly kind: 'AskStatus' }

/**
 * The answer to `AskStatus`. `validFor` is the remainder of the owner's lease, as far as the sender knows. `vacant`: the ticket has
 * lost its owner, and is not revoked. `lastOwned` is the sender's variable of that name; a member that `inquires` sends it for such a
 * ticket. (spec/ticket/ticket.mu:76)
 */
export type MyIndex = Rec & {
  readonly kind: 'MyIndex'
  readonly leader: NodeId | null
  readonly term: number
  readonly validFor: number
  readonly vacant: boolean
  readonly lastOwned: number | null
}

/**
 * `lastOwned` is the sender's variable of that name. Only members of a registry send it.
 * (spec/ticket/ticket.mu:78)
 */
export type RequestVote = Rec & {
  readonly kind: 'RequestVote'
  readonly term: number
  readonly reason: Reason
  readonly lastOwned: number | null
}

/**
 * A vote for `leader`, with the voter's own offer. With `leader: None`, the owner announces that it has released the ticket.
 * (spec/ticket/ticket.mu:80)
 */
export type VoteFor = Rec & {
  readonly kind: 'VoteFor'
  readonly leader: NodeId | null
  readonly term: number
  readonly offer: Offer | null
}

/**
 * The owner asks for a lease. `round` numbers the heartbeat, and `Ack` repeats it. boothd has no such number, so it is 0 there.
 * (spec/ticket/ticket.mu:82)
 */
export type Heartbeat = Rec & {
  readonly kind: 'Heartbeat'
  readonly term: number
  readonly validFor: number
  readonly round: number
}

/** The owner announces the lease that a majority has acknowledged. (spec/ticket/ticket.mu:84) */
export type Update = Rec & { readonly kind: 'Update'; readonly term: number; readonly validFor: number }

/**
 * `drained`: the resources of the sender's site have stopped. boothd does not wait for that.
 * (spec/ticket/ticket.mu:86)
 */
export type Revoke = Rec & { readonly kind: 'Revoke'; readonly term: number; readonly drained: boolean }

/**
 * `blank`: the sender started without stored state, and may have forgotten a lease that it promised to another site.
 * (spec/ticket/ticket.mu:88)
 */
export type Ack = Rec & {
  readonly kind: 'Ack'
  readonly request: Request
  readonly leader: NodeId | null
  readonly term: number
  readonly round: number
  readonly blank: boolean
  readonly offer: Offer | null
}

/** spec/ticket/ticket.mu:89 */
export type Rejected = Rec & {
  readonly kind: 'Rejected'
  readonly result: Refusal
  readonly leader: NodeId | null
  readonly term: number
  readonly validFor: number
}

/** An operator's command for the owner of this term. boothd does not know it. (spec/ticket/ticket.mu:91) */
export type Forward = Rec & { readonly kind: 'Forward'; readonly command: Command; readonly term: number }

/** spec/ticket/ticket.mu:92 */
export type Forwarded = Rec & { readonly kind: 'Forwarded'; readonly command: Command; readonly progress: Progress }

/**
 * An operator grants the ticket to this site. `immediate`: do not wait for an unreachable site that may own it.
 * (spec/ticket/ticket.mu:95)
 */
export type GrantTicket = Rec & { readonly kind: 'GrantTicket'; readonly immediate: boolean }

/** spec/ticket/ticket.mu:96 */
export type RevokeTicket = Rec & { readonly kind: 'RevokeTicket' }

/** Stop the resources, and let another site take over. (spec/ticket/ticket.mu:98) */
export type ReleaseTicket = Rec & { readonly kind: 'ReleaseTicket' }

/** spec/ticket/ticket.mu:99 */
export type Answered = Rec & { readonly kind: 'Answered'; readonly result: Result }

/** spec/ticket/ticket.mu:100 */
export type Declined = Rec & { readonly kind: 'Declined'; readonly obstacle: Obstacle }

/**
 * A revoke has completed. This signal and `HandedOver`, which ends a release, are also emitted at a member that forwarded the command.
 * (spec/ticket/ticket.mu:102)
 */
export type RevokeCompleted = Rec & { readonly kind: 'RevokeCompleted' }

/** spec/ticket/ticket.mu:103 */
export type HandedOver = Rec & { readonly kind: 'HandedOver' }

/** The member is asked to exit, and does so after `MayExit`. (spec/ticket/ticket.mu:105) */
export type ShutDown = Rec & { readonly kind: 'ShutDown' }

/** spec/ticket/ticket.mu:106 */
export type MayExit = Rec & { readonly kind: 'MayExit' }

/**
 * Grants or revokes the ticket in the CIB of this site. `awaited`: `SiteReported` must follow this revocation.
 * (spec/ticket/ticket.mu:108)
 */
export type WriteTicket = Rec & {
  readonly kind: 'WriteTicket'
  readonly granted: boolean
  readonly owner: NodeId | null
  readonly term: number
  readonly validFor: number
  readonly awaited: boolean
}

/**
 * To the site: put the ticket in standby with this lease, and revoke it once the resources have stopped.
 * (spec/ticket/ticket.mu:110)
 */
export type DrainTicket = Rec & { readonly kind: 'DrainTicket'; readonly term: number; readonly validFor: number }

/** The answer to the latest revocation or `DrainTicket`. (spec/ticket/ticket.mu:112) */
export type SiteReported = Rec & { readonly kind: 'SiteReported'; readonly status: SiteStatus }

/**
 * Every node of the site has been shut down for the length of a lease, and no resource is active there.
 * (spec/ticket/ticket.mu:114)
 */
export type SiteUnavailable = Rec & { readonly kind: 'SiteUnavailable' }

/**
 * At the member's start, the ticket is already granted in the CIB: by boothd, or by a member with another state folder.
 * (spec/ticket/ticket.mu:116)
 */
export type GrantFound = Rec & { readonly kind: 'GrantFound'; readonly term: number; readonly validFor: number }

/**
 * Sent once to a floating member: the state that its predecessor left in the cluster. `validFor` is an upper bound on the remainder of
 * the grant there. `inUse`: the ticket had an owner, or was waiting for one; the other members may have forgotten that.
 * (spec/ticket/ticket.mu:119)
 */
export type Resume = Rec & {
  readonly kind: 'Resume'
  readonly term: number
  readonly revoked: boolean
  readonly revoking: boolean
  readonly validFor: number
  readonly inUse: boolean
}

/** spec/ticket/ticket.mu:120 */
export type Elected = Rec & { readonly kind: 'Elected'; readonly term: number; readonly voters: SortedSet<NodeId> }

/**
 * From `Candidacy`: the site's offer and the value of its bid. An owner that is not `willing` releases the ticket. If the member is
 * not `principal`, another partition may act for this site. `obstacle` is shown to operators.
 * (spec/ticket/ticket.mu:124)
 */
export type Standing = Rec & {
  readonly kind: 'Standing'
  readonly offer: Offer | null
  readonly value: number
  readonly willing: boolean
  readonly principal: boolean
  readonly obstacle: Obstacle | null
}

/**
 * Asks `Candidacy` whether this site may stand for election. `byOperator` is true for an operator's grant.
 * (spec/ticket/ticket.mu:126)
 */
export type Consult = Rec & { readonly kind: 'Consult'; readonly byOperator: boolean }

/**
 * The answer of `Candidacy`. `available`: the cluster of this site answers and could run resources, regardless of other obstacles.
 * (spec/ticket/ticket.mu:128)
 */
export type Consulted = Rec & {
  readonly kind: 'Consulted'
  readonly obstacle: Obstacle | null
  readonly available: boolean
}

/**
 * The owner is renewing its lease, so `Candidacy` runs the `before-acquire-handler`.
 * (spec/ticket/ticket.mu:130)
 */
export type Renewing = Rec & { readonly kind: 'Renewing' }

/** Asks `Forwarder` to deliver a command to the owner, which is one of `owners`. (spec/ticket/ticket.mu:132) */
export type Delegate = Rec & {
  readonly kind: 'Delegate'
  readonly command: Command
  readonly owners: SortedSet<NodeId>
  readonly term: number
}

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
  cases: [
    { name: 'AllStopped', fields: [] },
    { name: 'Unobserved', fields: [] },
    { name: 'NodeShutDown', fields: [] },
    { name: 'LeftRunning', fields: [] },
  ],
}

export const ObstacleShape: EnumShape = {
  kind: 'enum',
  name: 'Obstacle',
  cases: [
    { name: 'NoBid', fields: [] },
    { name: 'NoQuorum', fields: [] },
    { name: 'HandlerFailed', fields: [] },
    { name: 'PrerequisiteFailed', fields: [{ name: 'name', shape: { kind: 'text' } }] },
    { name: 'NoTaker', fields: [] },
  ],
}

export const CommandShape: EnumShape = {
  kind: 'enum',
  name: 'Command',
  cases: [{ name: 'ToRevoke', fields: [] }, { name: 'ToRelease', fields: [] }],
}

export const ProgressShape: EnumShape = {
  kind: 'enum',
  name: 'Progress',
  cases: [
    { name: 'Accepted', fields: [] },
    { name: 'Completed', fields: [] },
    { name: 'NotOwner', fields: [] },
    { name: 'Unwanted', fields: [] },
  ],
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
    { name: 'vacant', shape: { kind: 'bool' } },
    { name: 'lastOwned', shape: { kind: 'option', of: { kind: 'int' } } },
  ],
}

export const RequestVoteShape: RecordShape = {
  kind: 'record',
  name: 'RequestVote',
  tag: true,
  fields: [
    { name: 'term', shape: { kind: 'int' } },
    { name: 'reason', shape: ReasonShape },
    { name: 'lastOwned', shape: { kind: 'option', of: { kind: 'int' } } },
  ],
}

export const VoteForShape: RecordShape = {
  kind: 'record',
  name: 'VoteFor',
  tag: true,
  fields: [
    { name: 'leader', shape: { kind: 'option', of: { kind: 'node' } } },
    { name: 'term', shape: { kind: 'int' } },
    { name: 'offer', shape: { kind: 'option', of: OfferShape } },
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
    { name: 'offer', shape: { kind: 'option', of: OfferShape } },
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

export const ForwardShape: RecordShape = {
  kind: 'record',
  name: 'Forward',
  tag: true,
  fields: [{ name: 'command', shape: CommandShape }, { name: 'term', shape: { kind: 'int' } }],
}

export const ForwardedShape: RecordShape = {
  kind: 'record',
  name: 'Forwarded',
  tag: true,
  fields: [{ name: 'command', shape: CommandShape }, { name: 'progress', shape: ProgressShape }],
}

export const GrantTicketShape: RecordShape = {
  kind: 'record',
  name: 'GrantTicket',
  tag: true,
  fields: [{ name: 'immediate', shape: { kind: 'bool' } }],
}

export const RevokeTicketShape: RecordShape = { kind: 'record', name: 'RevokeTicket', tag: true, fields: [] }

export const ReleaseTicketShape: RecordShape = { kind: 'record', name: 'ReleaseTicket', tag: true, fields: [] }

export const AnsweredShape: RecordShape = {
  kind: 'record',
  name: 'Answered',
  tag: true,
  fields: [{ name: 'result', shape: ResultShape }],
}

export const DeclinedShape: RecordShape = {
  kind: 'record',
  name: 'Declined',
  tag: true,
  fields: [{ name: 'obstacle', shape: ObstacleShape }],
}

export const RevokeCompletedShape: RecordShape = { kind: 'record', name: 'RevokeCompleted', tag: true, fields: [] }

export const HandedOverShape: RecordShape = { kind: 'record', name: 'HandedOver', tag: true, fields: [] }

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
    { name: 'awaited', shape: { kind: 'bool' } },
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

export const SiteUnavailableShape: RecordShape = { kind: 'record', name: 'SiteUnavailable', tag: true, fields: [] }

export const GrantFoundShape: RecordShape = {
  kind: 'record',
  name: 'GrantFound',
  tag: true,
  fields: [{ name: 'term', shape: { kind: 'int' } }, { name: 'validFor', shape: { kind: 'duration' } }],
}

export const ResumeShape: RecordShape = {
  kind: 'record',
  name: 'Resume',
  tag: true,
  fields: [
    { name: 'term', shape: { kind: 'int' } },
    { name: 'revoked', shape: { kind: 'bool' } },
    { name: 'revoking', shape: { kind: 'bool' } },
    { name: 'validFor', shape: { kind: 'duration' } },
    { name: 'inUse', shape: { kind: 'bool' } },
  ],
}

export const ElectedShape: RecordShape = {
  kind: 'record',
  name: 'Elected',
  tag: true,
  fields: [{ name: 'term', shape: { kind: 'int' } }, { name: 'voters', shape: { kind: 'set', of: { kind: 'node' } } }],
}

export const StandingShape: RecordShape = {
  kind: 'record',
  name: 'Standing',
  tag: true,
  fields: [
    { name: 'offer', shape: { kind: 'option', of: OfferShape } },
    { name: 'value', shape: { kind: 'int' } },
    { name: 'willing', shape: { kind: 'bool' } },
    { name: 'principal', shape: { kind: 'bool' } },
    { name: 'obstacle', shape: { kind: 'option', of: ObstacleShape } },
  ],
}

export const ConsultShape: RecordShape = {
  kind: 'record',
  name: 'Consult',
  tag: true,
  fields: [{ name: 'byOperator', shape: { kind: 'bool' } }],
}

export const ConsultedShape: RecordShape = {
  kind: 'record',
  name: 'Consulted',
  tag: true,
  fields: [
    { name: 'obstacle', shape: { kind: 'option', of: ObstacleShape } },
    { name: 'available', shape: { kind: 'bool' } },
  ],
}

export const RenewingShape: RecordShape = { kind: 'record', name: 'Renewing', tag: true, fields: [] }

export const DelegateShape: RecordShape = {
  kind: 'record',
  name: 'Delegate',
  tag: true,
  fields: [
    { name: 'command', shape: CommandShape },
    { name: 'owners', shape: { kind: 'set', of: { kind: 'node' } } },
    { name: 'term', shape: { kind: 'int' } },
  ],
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
const abstain$ = maker<Named>('kind')
const announce$ = maker<Named>('kind')
const damping$ = maker<Named>('kind')
const inquiry$ = maker<Named>('kind')
const AskStatus$ = maker<AskStatus>('kind')
const MyIndex$ = maker<MyIndex>('kind', 'leader', 'term', 'validFor', 'vacant', 'lastOwned')
const Declined$ = maker<Declined>('kind', 'obstacle')
const Rejected$ = maker<Rejected>('kind', 'result', 'leader', 'term', 'validFor')
const Renewing$ = maker<Renewing>('kind')
const Pending$ = maker<Result>('kind')
const Answered$ = maker<Answered>('kind', 'result')
const Success$ = maker<Result>('kind')
const NoSite$ = maker<Result>('kind')
const NoQuorum$ = maker<Obstacle>('kind')
const Overgrant$ = maker<Result>('kind')
const More$ = maker<Result>('kind')
const Idle$ = maker<Result>('kind')
const Delegate$ = maker<Delegate>('kind', 'command', 'owners', 'term')
const Revoking$ = maker<Result>('kind')
const NoTaker$ = maker<Obstacle>('kind')
const Forwarded$ = maker<Forwarded>('kind', 'command', 'progress')
const VoteFor$ = maker<VoteFor>('kind', 'leader', 'term', 'offer')
const WriteTicket$ = maker<WriteTicket>('kind', 'granted', 'owner', 'term', 'validFor', 'awaited')
const Redirect$ = maker<Result>('kind', 'owner')
const Consult$ = maker<Consult>('kind', 'byOperator')
const RequestVote$ = maker<RequestVote>('kind', 'term', 'reason', 'lastOwned')
const Elected$ = maker<Elected>('kind', 'term', 'voters')
const Heartbeat$ = maker<Heartbeat>('kind', 'term', 'validFor', 'round')
const Update$ = maker<Update>('kind', 'term', 'validFor')
const Revoke$ = maker<Revoke>('kind', 'term', 'drained')
const Ack$ = maker<Ack>('kind', 'request', 'leader', 'term', 'round', 'blank', 'offer')
const DrainTicket$ = maker<DrainTicket>('kind', 'term', 'validFor')
const HandedOver$ = maker<HandedOver>('kind')
const RevokeCompleted$ = maker<RevokeCompleted>('kind')
const MayExit$ = maker<MayExit>('kind')

const SiteStatus$AllStopped$LeftRunning = setOf<SiteStatus>(['AllStopped', 'LeftRunning'])

/**
 * Whether an authenticated datagram is recent enough. All values are in seconds. boothd also accepts an old datagram that is newer
 * than the last one it saw, so it accepts a replayed one after a restart. (spec/ticket/ticket.mu:136)
 */
export function recent(sent: number, now: number, maxtimeskew: number): boolean {
  return Math.max(int(sent - now, '136:62'), int(now - sent, '136:74')) <= maxtimeskew
}

/** The renewal interval: the configured one, or else half of the lease. (spec/ticket/ticket.mu:139) */
export function renewalOf(configured: number, expire: number): number {
  return configured > 0 ? configured : div(expire, 2, '139:106')
}

/**
 * boothd starts only if all retries to reach a member end before the next renewal.
 * (spec/ticket/ticket.mu:142)
 */
export function triesFit(timeout: number, retries: number, renewal: number): boolean {
  return int(timeout * int(retries + 1, '142:84'), '142:73') < renewal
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
  /** Whether a cluster answers with `SiteReported`. */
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
   * `active` dates from before the start. The machine may have rebooted since, and then no resource is left to protect.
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
    .with('SiteReported', () => (x, { body }) => onSiteReported(x, body as SiteReported))
    .with('SiteUnavailable', () => x => onSiteUnavailable(x))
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
    .with('again', () => match<TicketPhase, Reaction<TicketWork>>(phase)
      .with('Candidate', () => x => onAgainInCandidate(x))
      .with('Init', () => x => onAgainInInit(x))
      .with('Follower', () => x => onAgainInFollower(x))
      .with('Leader', () => x => onAgainInLeader(x))
      .exhaustive())
    .with('Rejected', () => match<TicketPhase, Reaction<TicketWork>>(phase)
      .with('Candidate', () => (x, { body, from }) => onRejectedInCandidate(x, body as Rejected, from))
      .with('Leader', () => (x, { body }) => onRejectedInLeader(x, body as Rejected))
      .with('Init', 'Follower', () => ignoring('this member has no request outstanding'))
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
    .with('Revoke', () => match<TicketPhase, Reaction<TicketWork>>(phase)
      .with('Init', 'Follower', () => (x, { body, from }) => onRevoke(x, body as Revoke, from))
      .with('Candidate', 'Leader', () => ignoring('this member is a candidate or the owner'))
      .exhaustive())
    .with('GrantTicket', () => (x, { body }) => onGrantTicket(x, body as GrantTicket))
    .with('RevokeTicket', () => x => onRevokeTicket(x))
    .with('ReleaseTicket', () => x => onReleaseTicket(x))
    .with('Forward', () => (x, { body, from }) => onForward(x, body as Forward, from))
    .with('ShutDown', () => x => onShutDown(x))
    .otherwise(() => ignoring('not handled here'))
}

/** spec/ticket/ticket.mu:309 */
function onStart(x: TicketWork): void {
  const { config, self, state } = x
  if (x.asked(157, config.volatile || config.floating)) {
    forget(x)
  }
  if (!x.asked(158, !config.floating)) return x.refuse(158) // a floating member waits for the state in its cluster
  if (x.asked(159, state.leader !== null || state.revoked || state.vacant && !isSite(x))) {
    state.committed = x.wrote(160, state.term)
  }
  if (x.asked(161, tracksVacancy(x) && state.leader === self)) {
    state.vacant = x.wrote(162, true)
  }
  if (x.asked(163, isBlank(x))) {
    x.arm(amnesia, delay(int(config.expire + config.acquireAfter, '280:19'), '314:20'))
  }
  if (x.asked(164, state.granted || isBlank(x) && config.reports)) {
    state.active = x.wrote(165, true)
  }
  state.unverified = x.wrote(166, waitsForStop(x) && state.active && config.assisted)
  if (x.asked(167, withholdsVoteWhileActive(x) && state.active)) {
    x.arm(hold, delay(int(config.expire + config.acquireAfter, '276:16'), '317:48'))
  }
  if (x.asked(168, state.granted && !revokesOldGrant(x))) {
    x.arm(inherited, config.expire)
  } else if (x.asked(169, state.active)) {
    write(x, false)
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
      delay(promiseCoversStop(x) ? int(config.expire + config.acquireAfter, '325:51') : config.expire, '325:7'),
    )
  } else {
    x.arm(again, config.timeout)
    inquireLater(x)
  }
  x.send(AskStatus$({ kind: 'AskStatus' }), others(x))
}

/** spec/ticket/ticket.mu:345 */
function onAmnesia(x: TicketWork): void {
  const { state } = x
  state.complete = x.wrote(175, true)
}

/** spec/ticket/ticket.mu:347 */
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
    speak(x)
  }
  if (x.asked(188, state.principal && validFor > 0 && !state.revoked)) {
    recover(x)
    state.granted = x.wrote(189, true)
    state.vacant = x.wrote(190, true)
    x.arm(inherited, delay(Math.min(config.expire, validFor), '366:7'))
    elect(x, 'Reacquire')
  } else {
    write(x, false)
  }
}

/** spec/ticket/ticket.mu:394 */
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
    fallSilent(x)
  } else if (x.asked(197, wasSilent && !isSilent(x))) {
    speak(x)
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
    x.arm(delayTimer, 0, delay(Math.min(1000, config.timeout), '410:68', 0))
  }
}

/** spec/ticket/ticket.mu:432 */
function onAbstain(x: TicketWork): void {
  const { config, state } = x
  if (x.asked(203, state.leader === null && !has(state.armed, again))) {
    x.arm(delayTimer, 0, delay(Math.min(1000, config.timeout), '433:46', 0))
  }
}

/** spec/ticket/ticket.mu:438 */
function onAnnounce(x: TicketWork): void {
  const { config, state } = x
  // the lease will expire at the members that missed the release
  if (!x.asked(204, state.retry < config.retries)) return x.refuse(204)
  state.retry = x.wrote(205, int(state.retry + 1, '440:14'))
  announceRelease(x)
}

/** spec/ticket/ticket.mu:470 */
function onSiteReported(x: TicketWork, { status }: SiteReported): void {
  const { state } = x
  // the ticket is granted again
  if (!x.asked(206, !state.granted || state.revoking || state.leaving || state.releasing)) return x.refuse(206)
  if (status === 'AllStopped') {
    state.active = x.wrote(207, false)
  } else if (status === 'Unobserved') {
    allowForStop(x)
  } else if (status === 'NodeShutDown') {
    exit(x)
  } else {
    x.ignore('the owner keeps the ticket until a node is back')
  }
  if (x.asked(208, among<SiteStatus>(status, 'AllStopped', 'LeftRunning'))) {
    state.unverified = x.wrote(209, false)
  }
  handOver(x)
}

/** spec/ticket/ticket.mu:481 */
function onSiteUnavailable(x: TicketWork): void {
  // the ticket cannot be released to another site
  if (!x.asked(210, handsOverOnShutdown(x) && mayRelease(x))) return x.refuse(210)
  release(x)
}

/** spec/ticket/ticket.mu:485 */
function onGrace(x: TicketWork): void {
  const { state } = x
  state.active = x.wrote(211, false)
  handOver(x)
}

/** spec/ticket/ticket.mu:489 */
function onHold(x: TicketWork): void {
  const { state } = x
  if (x.asked(212, state.phase !== 'Leader')) {
    exit(x)
  }
}

/** spec/ticket/ticket.mu:493 */
function onGrantFound(x: TicketWork, { term: theirs, validFor }: GrantFound): void {
  const { config, self, state } = x
  if (x.asked(213, state.phase === 'Init' && state.leader === null && !state.revoked)) {
    state.leader = x.wrote(214, self)
    state.term = x.wrote(215, Math.max(state.term, theirs))
    state.committed = x.wrote(216, state.term)
    state.lastOwned = x.wrote(217, Math.max(state.lastOwned, theirs))
    x.arm(again, config.timeout)
  }
  if (!x.asked(218, state.phase !== 'Leader')) return x.refuse(218) // the next renewal replaces the grant
  state.active = x.wrote(219, true)
  if (x.asked(220, revokesOldGrant(x) || state.leader !== null && state.leader !== self || state.revoked)) {
    write(x, false)
  } else {
    state.granted = x.wrote(221, true)
    x.arm(inherited, delay(Math.min(config.expire, validFor), '507:7'))
  }
}

/** spec/ticket/ticket.mu:510 */
function onInherited(x: TicketWork): void {
  write(x, false)
}

/** spec/ticket/ticket.mu:512 */
function onAskStatus(x: TicketWork, peer: NodeId): void {
  const { config, state } = x
  if (!x.asked(222, !isSilent(x))) return x.refuse(222) // another partition may act for this site
  x.send(
    MyIndex$({
      kind: 'MyIndex',
      leader: state.leader,
      term: state.term,
      validFor: x.left('spec/ticket/ticket.mu:517:17', expires),
      vacant: state.vacant && state.leader === null && state.committed >= 0,
      lastOwned: config.inquires && state.vacant && state.leader === null && state.lastOwned >= 0
        ? state.lastOwned
        : null,
    }),
    peer,
  )
  if (x.asked(
    223,
    pollsOffers(x) &&
      config.assisted &&
      state.phase === 'Leader' &&
      state.asked !== 'OfHeartbeat' &&
      has(config.sites, peer),
  )) {
    beat(x)
  }
}

/** spec/ticket/ticket.mu:528 */
function onMyIndex(
  x: TicketWork,
  { leader: owner, term: theirs, validFor, vacant: isVacant, lastOwned: theirOwned }: MyIndex,
  peer: NodeId,
): void {
  const { config, self, state } = x
  if (!x.asked(224, !isSilent(x))) return x.refuse(224) // another partition may act for this site
  if (x.asked(225, learnsMissedGrants(x) && isSite(x) && isIdle(x) && (theirOwned ?? -1) > state.lastOwned)) {
    learnOfGrant(x, theirOwned ?? -1)
    skipTo(x, theirs)
    x.arm(again, config.timeout)
  }
  if (x.asked(
    226,
    tracksVacancy(x) && (isVacant || owner === self) && state.phase === 'Init' && state.committed < 0 && isSite(x),
  )) {
    state.vacant = x.wrote(227, true)
    skipTo(x, theirs)
    x.arm(again, config.timeout)
  }
  if (!x.asked(228, validFor > 0 && !isOver(x, theirs))) return x.refuse(228) // the peer knows of no current owner
  if (!x.asked(229, !has(state.armed, expires))) return x.refuse(229) // this member already knows of a lease
  matched: {
    if (owner === null) {
      x.ignore('the ticket has no owner')
      break matched
    }
    if (owner !== null) {
      if (x.asked(230, owner === self)) {
        x.ignore('the lease is that of an earlier incarnation of this member')
        break matched
      }
    }
    if (owner !== null) {
      follow(x, owner, theirs, Math.min(config.expire, validFor), peer)
      break matched
    }
    unmatched('544:5')
  }
}

/**
 * An arbitrator starts no election, so a site that was cut off would never learn of a grant from it without asking.
 * (spec/ticket/ticket.mu:559)
 */
function onInquiry(x: TicketWork): void {
  const { config } = x
  // the ticket is known to be in use, or this member does not act for its site
  if (!x.asked(231, isIdle(x) && !isSilent(x))) return x.refuse(231)
  x.send(AskStatus$({ kind: 'AskStatus' }), others(x))
  x.arm(inquiry, delay(int(config.timeout * int(config.retries + 1, '290:37'), '290:19'), '562:5'))
}

/** spec/ticket/ticket.mu:614 */
function onExpiresInFollower(x: TicketWork): void {
  const { config } = x
  if (x.asked(232, promiseCoversStop(x) || config.acquireAfter === 0)) {
    lose(x, 'TicketLost')
  } else {
    x.arm(lost, config.acquireAfter)
  }
}

/** spec/ticket/ticket.mu:617 */
function onLost(x: TicketWork): void {
  lose(x, 'TicketLost')
}

/** spec/ticket/ticket.mu:618 */
function onExpiresInLeader(x: TicketWork): void {
  const { config, state } = x
  if (x.asked(233, withholdsVoteWhileActive(x) && state.active)) {
    x.arm(hold, delay(Math.max(x.left('spec/ticket/ticket.mu:619:65', hold), config.acquireAfter), '619:48'))
  }
  lose(x, 'Reacquire')
}

/** spec/ticket/ticket.mu:641 */
function onDelay(x: TicketWork): void {
  const { state } = x
  elect(x, state.reason)
}

/**
 * A member that has restarted without its cluster could neither run the service nor ever release the ticket. It therefore lets the
 * lease expire, as if it had stayed down. (spec/ticket/ticket.mu:664)
 */
function onConsulted(x: TicketWork, { obstacle, available }: Consulted): void {
  const { config, self, state } = x
  if (!x.asked(234, state.consulting)) return x.refuse(234) // it is decided
  state.consulting = x.wrote(235, false)
  matched: {
    if (obstacle === null) {
      campaign(x, state.reason)
      break matched
    }
    if (obstacle !== null) {
      if (x.asked(236, isStopping(x) && (available || !state.unverified))) {
        campaign(x, state.reason)
        break matched
      }
    }
    if (obstacle !== null) {
      if (x.asked(237, state.reason === 'Admin')) {
        x.emit(Declined$({ kind: 'Declined', obstacle }))
        state.forced = x.wrote(238, false)
        x.cancel(commit)
        state.reason = x.wrote(239, 'TicketLost')
      }
      if (x.asked(240, disownsWhenIneligible(x) && state.phase === 'Init' && state.leader === self)) {
        state.leader = x.wrote(241, null)
      }
      if (x.asked(242, state.vacant || state.phase === 'Follower' && !state.revoked)) {
        x.arm(again, config.timeout)
      }
      break matched
    }
    unmatched('667:5')
  }
}

/** spec/ticket/ticket.mu:705 */
function onRequestVote(
  x: TicketWork,
  { term: theirs, reason: why, lastOwned: theirOwned }: RequestVote,
  peer: NodeId,
): void {
  const { self, state } = x
  if (!x.asked(243, !isSilent(x))) return x.refuse(243) // another partition may act for this site
  const owned = has(state.armed, expires) && state.leader !== peer
  const givenAway = why === 'StepDown' && state.leader !== self && !honoursRunningLease(x)
  if (x.asked(244, state.revoked && (theirOwned ?? -1) > state.lastOwned)) {
    learnOfGrant(x, theirOwned ?? -1)
  }
  const outdated: boolean = (theirOwned !== null
    ? why !== 'Admin'
    : why === 'TicketLost' || ordersByLastOwned(x) && why === 'Reacquire' && theirs <= state.committed) as boolean
  if (x.asked(245, state.revoked && outdated)) {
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
  } else if (x.asked(246, owned && !givenAway)) {
    reject(x, 'TermStillValid', peer)
  } else if (x.asked(
    247,
    theirs < state.term || guardsPromisedTerm(x) && has(state.armed, expires) && theirs <= state.pledged,
  )) {
    reject(x, 'TermOutdated', peer)
  } else if (x.asked(248, !has(state.armed, hold))) {
    vote(x, peer, theirs)
  }
}

/** spec/ticket/ticket.mu:766 */
function onVoteForInCandidate(
  x: TicketWork,
  { leader: choice, term: theirs, offer: rival }: VoteFor,
  peer: NodeId,
): void {
  const { config, self, state } = x
  // the vote is not for this election
  if (!x.asked(249, choice !== null && theirs === state.term)) return x.refuse(249)
  state.votes = x.wrote(250, merge(mapOf<NodeId, NodeId>([[peer, choice ?? peer]]), state.votes))
  const open = state.reason !== 'Admin' && !state.granted && !state.revoking && !isStopping(x)
  if (x.asked(251, open && outbids(rival, state.offer, precedes(x, peer, self)) && state.deferred <= config.retries)) {
    state.deferred = x.wrote(252, int(state.deferred + 1, '772:19'))
    state.votedFor = x.wrote(253, null)
    state.committed = x.wrote(254, state.term)
    x.become(255, 'Follower')
    x.arm(again, delay(int(3 * config.timeout, '776:21'), '776:7'))
  } else if (x.asked(256, subset(awaited(x), keysOf(state.votes)) && int(2 * mine(x), '777:48') > size(members(x)))) {
    win(x)
  }
}

/** spec/ticket/ticket.mu:785 */
function onVoteForInFollower(x: TicketWork, { leader: choice, term: theirs }: VoteFor, peer: NodeId): void {
  const { state } = x
  // the election is over
  if (!x.asked(
    257,
    choice === null && state.leader === peer && theirs === state.term && theirs >= state.pledged,
  )) return x.refuse(257)
  lose(x, 'StepDown')
}

/** spec/ticket/ticket.mu:794 */
function onAgainInCandidate(x: TicketWork): void {
  const { config, state } = x
  if (x.asked(258, int(2 * mine(x), '795:8') > size(members(x)))) {
    win(x)
  } else {
    if (x.asked(
      259,
      int(2 * mine(x), '799:10') === size(state.votes) || skipsContestedTerms(x) && mine(x) < size(state.votes),
    )) {
      state.committed = x.wrote(260, state.term)
    }
    x.become(261, 'Follower')
    state.votedFor = x.wrote(262, null)
    x.arm(delayTimer, 0, delay(Math.min(1000, config.timeout), '802:7', 0))
  }
}

/** spec/ticket/ticket.mu:806 */
function onRejectedInCandidate(
  x: TicketWork,
  { result, leader: owner, term: theirs, validFor }: Rejected,
  peer: NodeId,
): void {
  const { config, self, state } = x
  matched: {
    {
      if (x.asked(263, ignoresStaleRejections(x) && result === 'TermOutdated' && theirs < state.term)) {
        x.ignore('the rejection answers an earlier request')
        break matched
      }
    }
    if (owner === null) {
      if (x.asked(264, ignoresStaleRejections(x) && result === 'YouOutdated' && theirs < state.lastOwned)) {
        x.ignore('the ticket was granted again after that revoke')
        break matched
      }
    }
    if (owner !== null) {
      if (x.asked(265, owner === self)) {
        // the peer names this site as the owner
        if (!x.asked(266, catchesUpOnTerm(x) && result === 'TermOutdated' && theirs >= state.term)) return x.refuse(266)
        skipTo(x, theirs)
        campaign(x, state.reason)
        break matched
      }
    }
    if (owner !== null) {
      if (x.asked(267, ignoresStaleRejections(x) && state.reason === 'StepDown' && state.former === owner)) {
        x.ignore('the peer has not yet received the release')
        break matched
      }
    }
    if (owner !== null) {
      if (x.asked(268, state.revoked && isOver(x, theirs) && result === 'TermStillValid')) {
        x.ignore('the peer has missed the revoke')
        break matched
      }
    }
    if (owner !== null) {
      follow(x, owner, theirs, Math.max(validFor, rechecksSoon(x) ? config.recheck : config.timeout), peer)
      break matched
    }
    if (owner === null) {
      if (x.asked(269, result === 'YouOutdated')) {
        x.become(270, 'Init')
        settle(x, null)
        state.revoked = x.wrote(271, true)
        inquireLater(x)
        state.lastOwned = x.wrote(272, Math.max(state.lastOwned, theirs))
        skipTo(x, theirs)
        if (x.asked(273, state.granted)) {
          write(x, false)
        }
        handOver(x)
      } else {
        skipTo(x, theirs)
        x.become(274, 'Follower')
        state.votedFor = x.wrote(275, null)
        x.cancel(again)
        x.arm(delayTimer, 0, delay(Math.min(1000, config.timeout), '833:9', 0))
      }
      break matched
    }
    unmatched('807:5')
  }
}

/**
 * The peer rejects the heartbeats of this term, because its own elections or a restart have raised its term. A confirmed owner holds
 * the only lease, so it can continue in a later term without an election. (spec/ticket/ticket.mu:839)
 */
function onRejectedInLeader(x: TicketWork, { result, term: theirs }: Rejected): void {
  const { state } = x
  // the rejection answers an earlier request
  if (!x.asked(
    276,
    catchesUpOnTerm(x) && state.confirmed && result === 'TermOutdated' && theirs >= state.term,
  )) return x.refuse(276)
  if (!x.asked(277, x.left('spec/ticket/ticket.mu:841:10', expires) > 0)) return x.refuse(277) // the lease is over
  skipTo(x, int(theirs + 1, '842:12'))
  state.lastOwned = x.wrote(278, state.term)
  beat(x)
}

/** spec/ticket/ticket.mu:896 */
function onRenew(x: TicketWork): void {
  const { config } = x
  if (x.asked(279, config.assisted)) {
    x.emit(Renewing$({ kind: 'Renewing' }))
  }
  beat(x)
}

/** spec/ticket/ticket.mu:902 */
function onAck(
  x: TicketWork,
  { request, leader: owner, term: theirs, round: theirRound, blank, offer: rival }: Ack,
  peer: NodeId,
): void {
  const { config, self, state } = x
  if (x.asked(
    280,
    state.phase === 'Leader' && request === 'OfHeartbeat' && theirs === state.term && theirRound === state.round,
  )) {
    weigh(x, rival, peer)
  }
  // no such acknowledgement is awaited
  if (!x.asked(
    281,
    state.asked === request &&
      (theirs === state.term || ordersByLastOwned(x) && request === 'OfRevoke' && theirs >= state.lastOwned),
  )) return x.refuse(281)
  // the acknowledgement is for another heartbeat
  if (!x.asked(282, request !== 'OfHeartbeat' || owner === self && theirRound === state.round)) return x.refuse(282)
  // the lease is over
  if (!x.asked(
    283,
    request !== 'OfHeartbeat' ||
      !timesLeaseFromHeartbeat(x) ||
      x.left('spec/ticket/ticket.mu:910:69', pledge) > 0 && x.left('spec/ticket/ticket.mu:910:91', expires) > 0,
  )) return x.refuse(283)
  state.acked = x.wrote(284, union(state.acked, setOf<NodeId>([peer])))
  if (x.asked(285, blank && discountsBlankMembers(x) && !state.confirmed)) {
    state.blanks = x.wrote(286, union(state.blanks, setOf<NodeId>([peer])))
  }
  state.unanswered = x.wrote(287, without(state.unanswered, setOf<NodeId>([peer])))
  if (x.asked(288, subset(config.sites, state.acked))) {
    x.cancel(commit)
  }
  if (x.asked(289, request === 'OfHeartbeat' && isMajority(x, state.acked))) {
    state.unanswered = x.wrote(
      290,
      isSoleOwner(x) && !has(state.armed, commit) ? emptySet<NodeId>() : without(config.sites, state.acked),
    )
    if (x.asked(291, isSoleOwner(x))) {
      confirm(x)
    } else if (x.asked(292, has(state.armed, commit))) {
      x.emit(Answered$({ kind: 'Answered', result: Pending$({ kind: 'Pending' }) }))
    }
  } else if (x.asked(293, request === 'OfUpdate' && !state.granted)) {
    commitTicket(x)
  } else if (x.asked(294, request === 'OfRevoke' && isMajority(x, state.acked))) {
    endRevoke(x, Success$({ kind: 'Success' }))
  }
  if (x.asked(295, same(state.acked, members(x)))) {
    state.asked = x.wrote(296, null)
    x.cancel(again)
  }
}

/** spec/ticket/ticket.mu:971 */
function onCommit(x: TicketWork): void {
  commitTicket(x)
}

/** spec/ticket/ticket.mu:973 */
function onStopping(x: TicketWork): void {
  commitTicket(x)
}

/** spec/ticket/ticket.mu:977 */
function onHeartbeat(x: TicketWork, { term: theirs, validFor, round: theirRound }: Heartbeat, peer: NodeId): void {
  const { state } = x
  if (!x.asked(297, !isSilent(x))) return x.refuse(297) // another partition may act for this site
  const other = state.leader !== null && state.leader !== peer
  if (x.asked(298, isOver(x, theirs))) {
    if (x.asked(299, catchesUpOnTerm(x))) {
      reject(x, 'TermOutdated', peer)
    }
  } else if (x.asked(300, state.phase === 'Leader' || honoursRunningLease(x) && other && has(state.armed, expires))) {
    reject(x, 'TermStillValid', peer)
  } else if (x.asked(301, other && theirs < state.term)) {
    reject(x, 'TermOutdated', peer)
  } else {
    follow(x, peer, theirs, validFor, peer)
    acknowledge(x, 'OfHeartbeat', theirRound, peer)
  }
}

/** spec/ticket/ticket.mu:992 */
function onUpdate(x: TicketWork, { term: theirs, validFor }: Update, peer: NodeId): void {
  const { config, state } = x
  if (!x.asked(302, !isSilent(x))) return x.refuse(302) // another partition may act for this site
  if (!x.asked(303, !isOver(x, theirs))) return x.refuse(303) // the term of the update is over
  if (x.asked(304, state.leader !== null && state.leader !== peer)) {
    reject(x, 'TermStillValid', peer)
  } else {
    follow(
      x,
      peer,
      theirs,
      isBlank(x)
        ? Math.max(
            config.expire,
            int(x.left('spec/ticket/ticket.mu:1001:46', amnesia) - config.acquireAfter, '1001:46'),
          )
        : validFor,
      peer,
    )
    recover(x)
    write(x, false)
    acknowledge(x, 'OfUpdate', 0, peer)
  }
}

/** spec/ticket/ticket.mu:1015 */
function onRevoke(x: TicketWork, { term: theirs, drained }: Revoke, peer: NodeId): void {
  const { config, state } = x
  if (!x.asked(305, !isSilent(x))) return x.refuse(305) // another partition may act for this site
  const unowned = ordersByLastOwned(x) && state.leader === null && theirs >= state.lastOwned
  // the sender is not the owner
  if (!x.asked(306, state.revoked || state.leader === peer || unowned)) return x.refuse(306)
  // the ticket was granted again after that revoke
  if (!x.asked(
    307,
    state.revoked || !guardsPromisedTerm(x) || unowned || theirs >= Math.max(state.term, state.pledged),
  )) return x.refuse(307)
  if (x.asked(308, !state.revoked)) {
    free(x, theirs)
    if (x.asked(309, waitsAfterRevoke(x) && !drained)) {
      x.arm(stopping, config.acquireAfter)
    }
    if (x.asked(310, state.revoking)) {
      handOver(x)
    }
  }
  if (x.asked(311, ordersByLastOwned(x))) {
    skipTo(x, theirs)
    state.lastOwned = x.wrote(312, Math.max(state.lastOwned, theirs))
  }
  acknowledge(x, 'OfRevoke', 0, peer)
}

/** spec/ticket/ticket.mu:1044 */
function onAgainInInit(x: TicketWork): void {
  const { config, self, state } = x
  if (x.asked(313, state.leader === self)) {
    elect(x, 'Reacquire')
  } else if (x.asked(314, state.asked === null && (state.vacant || state.revoking))) {
    elect(x, state.reason === 'Reacquire' && has(state.armed, hold) ? 'Reacquire' : 'TicketLost')
  } else if (x.asked(315, config.floating && state.committed < 0)) {
    x.send(AskStatus$({ kind: 'AskStatus' }), others(x))
    x.arm(again, config.renewalFreq)
  } else {
    repeat(x)
  }
}

/** spec/ticket/ticket.mu:1057 */
function onAgainInFollower(x: TicketWork): void {
  const { state } = x
  elect(x, state.reason)
}

/** spec/ticket/ticket.mu:1058 */
function onAgainInLeader(x: TicketWork): void {
  repeat(x)
}

/** spec/ticket/ticket.mu:1073 */
function onGrantTicket(x: TicketWork, { immediate }: GrantTicket): void {
  const { config, state } = x
  if (x.asked(316, !isSite(x))) {
    x.emit(Answered$({ kind: 'Answered', result: NoSite$({ kind: 'NoSite' }) }))
  } else if (x.asked(317, isSilent(x))) {
    x.emit(Declined$({ kind: 'Declined', obstacle: NoQuorum$({ kind: 'NoQuorum' }) }))
  } else if (x.asked(318, state.leader !== null || state.revoking)) {
    x.emit(Answered$({ kind: 'Answered', result: Overgrant$({ kind: 'Overgrant' }) }))
  } else {
    x.emit(Answered$({ kind: 'Answered', result: More$({ kind: 'More' }) }))
    state.forced = x.wrote(319, immediate && discountsBlankMembers(x))
    if (x.asked(320, immediate)) {
      x.cancel(commit)
      x.cancel(stopping)
    } else {
      x.arm(commit, delay(int(config.expire + config.acquireAfter, '270:18'), '1087:9'))
    }
    if (x.asked(321, state.phase !== 'Candidate')) {
      elect(x, 'Admin')
    }
  }
}

/** spec/ticket/ticket.mu:1093 */
function onRevokeTicket(x: TicketWork): void {
  const { config, self, state } = x
  const owner = state.leader
  matched: {
    {
      if (x.asked(322, isSilent(x))) {
        x.emit(Declined$({ kind: 'Declined', obstacle: NoQuorum$({ kind: 'NoQuorum' }) }))
        break matched
      }
    }
    if (owner === null) {
      if (x.asked(323, !state.vacant && !state.revoking && !state.granted)) {
        x.emit(Answered$({ kind: 'Answered', result: Idle$({ kind: 'Idle' }) }))
        break matched
      }
    }
    if (owner === null) {
      if (x.asked(324, !isSite(x))) {
        x.emit(Delegate$({ kind: 'Delegate', command: 'ToRevoke', owners: config.sites, term: state.term }))
        break matched
      }
    }
    if (owner !== null) {
      if (x.asked(325, owner !== self)) {
        refer(x, 'ToRevoke', owner)
        break matched
      }
    }
    {
      revoke(x)
      if (x.asked(326, state.revoking)) {
        x.emit(Answered$({ kind: 'Answered', result: Revoking$({ kind: 'Revoking' }) }))
      }
      break matched
    }
  }
}

/** spec/ticket/ticket.mu:1112 */
function onReleaseTicket(x: TicketWork): void {
  const { self, state } = x
  const owner = state.leader
  matched: {
    if (owner === null) {
      x.emit(Answered$({ kind: 'Answered', result: Idle$({ kind: 'Idle' }) }))
      break matched
    }
    if (owner !== null) {
      if (x.asked(327, owner !== self)) {
        refer(x, 'ToRelease', owner)
        break matched
      }
    }
    {
      if (x.asked(328, mayRelease(x))) {
        release(x)
      } else {
        x.emit(Declined$({ kind: 'Declined', obstacle: NoTaker$({ kind: 'NoTaker' }) }))
      }
      break matched
    }
  }
}

/** The sender repeats the command until it has completed. (spec/ticket/ticket.mu:1130) */
function onForward(x: TicketWork, { command, term: theirs }: Forward, peer: NodeId): void {
  const { self, state } = x
  if (!x.asked(329, isSite(x) && !isSilent(x))) return x.refuse(329) // this member cannot own the ticket
  const ours = theirs >= state.committed &&
    (state.leader === self || command === 'ToRevoke' && state.leader === null && state.vacant)
  if (x.asked(330, ours && command === 'ToRevoke')) {
    revoke(x)
  } else if (x.asked(331, ours && mayRelease(x))) {
    release(x)
  }
  const progress: Progress = command === 'ToRevoke'
    ? state.revoking ? 'Accepted' : state.revoked ? 'Completed' : 'NotOwner'
    : state.releasing ? 'Accepted' : state.leader !== self ? 'Completed' : ours ? 'Unwanted' : 'NotOwner'
  x.send(Forwarded$({ kind: 'Forwarded', command, progress }), peer)
}

/**
 * boothd leaves the ticket to its site when it exits, and so does a floating member. Otherwise the owner hands it over.
 * (spec/ticket/ticket.mu:1143)
 */
function onShutDown(x: TicketWork): void {
  const { config, self, state } = x
  state.leaving = x.wrote(332, true)
  if (x.asked(333, handsOverOnShutdown(x) && !config.floating && state.leader === self)) {
    drain(x)
  } else {
    exit(x)
  }
}

/** spec/ticket/ticket.mu:333 */
function forget(x: TicketWork): void {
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
 * Joins the protocol as a blank member. Without fencing, the member of another partition may have promised leases until it noticed
 * the split. A second `acquireAfter` covers that time. (spec/ticket/ticket.mu:375)
 */
function speak(x: TicketWork): void {
  const { config, state } = x
  x.become(9, 'Init')
  state.complete = x.wrote(10, false)
  if (x.asked(11, !state.revoked)) {
    state.committed = x.wrote(12, -1)
  }
  x.arm(amnesia, delay(int(config.expire + int(2 * config.acquireAfter, '379:37'), '379:21'), '379:5'))
  if (x.asked(13, state.active)) {
    x.arm(hold, delay(int(config.expire + config.acquireAfter, '276:16'), '380:17'))
  }
  x.send(AskStatus$({ kind: 'AskStatus' }), others(x))
  x.arm(again, config.timeout)
  inquireLater(x)
}

/**
 * Leaves the protocol without notifying the other members, because the principal partition may continue with the same lease.
 * (spec/ticket/ticket.mu:387)
 */
function fallSilent(x: TicketWork): void {
  x.become(14, 'Init')
  settle(x, null)
  x.cancel(amnesia)
  write(x, false)
}

/** spec/ticket/ticket.mu:413 */
function ownOffer(x: TicketWork): Offer | null {
  const { state } = x
  return has(state.armed, abstain) ? null : state.offer
}

/**
 * Records the offer of a site, and releases the ticket for a fail-back. The site must claim the ticket in two rounds, so that a
 * brief contact does not move it. (spec/ticket/ticket.mu:417)
 */
function weigh(x: TicketWork, peerOffer: Offer | null, peer: NodeId): void {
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
  x.arm(damping, delay(int(5 * config.expire, '288:19'), '422:5'))
  release(x)
}

/** spec/ticket/ticket.mu:426 */
function release(x: TicketWork): void {
  const { state } = x
  if (!x.asked(19, !state.releasing)) return // a release is in progress
  state.releasing = x.wrote(20, true)
  drain(x)
}

/** spec/ticket/ticket.mu:443 */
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

/** Grants or revokes the ticket in the CIB of this site. (spec/ticket/ticket.mu:450) */
function write(x: TicketWork, grant: boolean): void {
  const { config, self, state } = x
  if (!x.asked(23, has(config.sites, self))) return // an arbitrator has no CIB
  state.granted = x.wrote(24, grant)
  x.emit(WriteTicket$({
    kind: 'WriteTicket',
    granted: grant,
    owner: state.leader,
    term: state.term,
    validFor: x.left('spec/ticket/ticket.mu:453:75', expires),
    awaited: state.active && !grant,
  }))
  x.cancel(inherited)
  if (x.asked(25, grant)) {
    state.active = x.wrote(26, true)
    state.unverified = x.wrote(27, false)
    x.cancel(grace)
    x.cancel(hold)
  } else if (x.asked(28, !config.reports)) {
    allowForStop(x)
  }
}

/**
 * The resources cannot be observed. A registry allows `acquireAfter` for their stop.
 * (spec/ticket/ticket.mu:466)
 */
function allowForStop(x: TicketWork): void {
  const { config, state } = x
  if (x.asked(29, !waitsForStop(x))) {
    state.active = x.wrote(30, false)
  } else if (x.asked(31, state.active && !has(state.armed, grace))) {
    x.arm(grace, config.acquireAfter)
  }
}

/** spec/ticket/ticket.mu:555 */
function inquireLater(x: TicketWork): void {
  const { config } = x
  if (x.asked(32, config.inquires && learnsMissedGrants(x) && isSite(x))) {
    x.arm(inquiry, delay(int(config.timeout * int(config.retries + 1, '290:37'), '290:19'), '556:64'))
  }
}

/**
 * Accepts `owner` and its lease, as reported by `source`. In a registry the lease is never shortened, and includes the time that the
 * owner needs to stop. The report of another follower already includes that time: if it were added again, two followers would
 * prolong a dead owner's lease for ever. (spec/ticket/ticket.mu:568)
 */
function follow(x: TicketWork, owner: NodeId, theirs: number, validFor: number, source: NodeId): void {
  const { config, state } = x
  const margin: number = source === owner ? config.acquireAfter : 0
  const promised: number = promiseCoversStop(x)
    ? Math.max(x.left('spec/ticket/ticket.mu:570:52', expires), int(validFor + margin, '570:67'))
    : validFor
  const latest: number = state.leader === owner ? Math.max(state.pledged, theirs) : theirs
  x.become(33, 'Follower')
  settle(x, owner)
  if (x.asked(34, guardsPromisedTerm(x))) {
    state.pledged = x.wrote(35, latest)
  }
  if (x.asked(36, source === owner)) {
    x.cancel(damping)
  }
  state.revoked = x.wrote(37, false)
  state.term = x.wrote(38, theirs)
  state.lastOwned = x.wrote(39, Math.max(state.lastOwned, theirs))
  x.arm(expires, delay(promised, '579:5'))
  if (x.asked(40, state.granted)) {
    write(x, false)
  }
  state.committed = x.wrote(41, Math.min(state.committed, theirs))
  endRevoke(x, Redirect$({ kind: 'Redirect', owner }))
  exit(x)
}

/** Sets the owner, and ends any election, request, lease and release in progress. (spec/ticket/ticket.mu:587) */
function settle(x: TicketWork, owner: NodeId | null): void {
  const { state } = x
  state.leader = x.wrote(42, owner)
  state.votedFor = x.wrote(43, null)
  state.asked = x.wrote(44, null)
  state.acked = x.wrote(45, emptySet<NodeId>())
  state.blanks = x.wrote(46, emptySet<NodeId>())
  state.forced = x.wrote(47, false)
  state.vacant = x.wrote(48, false)
  state.retry = x.wrote(49, 0)
  state.releasing = x.wrote(50, false)
  state.consulting = x.wrote(51, false)
  state.former = x.wrote(52, null)
  state.deferred = x.wrote(53, 0)
  state.released = x.wrote(54, null)
  state.pledged = x.wrote(55, 0)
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
 * The ticket has lost its owner. A site revokes it in its CIB, and prepares an election.
 * (spec/ticket/ticket.mu:627)
 */
function lose(x: TicketWork, why: Reason): void {
  const { config, self, state } = x
  const last2 = state.leader
  state.committed = x.wrote(56, state.term)
  x.become(57, 'Follower')
  settle(x, null)
  state.vacant = x.wrote(58, tracksVacancy(x))
  if (!x.asked(59, isSite(x))) return // an arbitrator only votes
  write(x, false)
  state.reason = x.wrote(60, why)
  if (x.asked(61, electsEarly(x) && last2 !== self)) {
    state.former = x.wrote(62, last2)
  }
  if (x.asked(63, state.former !== null && size(config.sites) === 2)) {
    elect(x, why)
  } else {
    x.arm(delayTimer, 0, delay(Math.min(1000, config.timeout), '638:76', 0))
  }
}

/**
 * Starts an election, after an eligibility check. A site that has to finish a revoke, or already has the grant, skips the check.
 * (spec/ticket/ticket.mu:645)
 */
function elect(x: TicketWork, why: Reason): void {
  const { config, state } = x
  if (!x.asked(64, !state.retired && !isSilent(x) && isSite(x))) return // this member cannot own the ticket
  // the other sites go first
  if (!x.asked(65, why === 'Admin' || state.revoking || !has(state.armed, abstain))) return
  if (x.asked(66, config.assisted && !state.revoking && !(renewsInheritedGrant(x) && state.granted))) {
    if (!x.asked(67, why === 'Admin' || !state.consulting)) return // it has asked
    state.reason = x.wrote(68, why)
    state.consulting = x.wrote(69, true)
    x.emit(Consult$({ kind: 'Consult', byOperator: why === 'Admin' }))
  } else {
    campaign(x, why)
  }
}

/**
 * Asks all members for their votes. The term increases if the current one may have had an owner, or its vote is already cast.
 * (spec/ticket/ticket.mu:684)
 */
function campaign(x: TicketWork, why: Reason): void {
  const { config, self, state } = x
  state.consulting = x.wrote(70, false)
  if (x.asked(71, state.committed >= state.term)) {
    state.term = x.wrote(72, int(state.term + 1, '686:36'))
  }
  state.term = x.wrote(73, Math.max(state.term, int(state.spent + 1, '687:23'), int(state.lastOwned + 1, '687:34')))
  x.become(74, 'Candidate')
  state.leader = x.wrote(75, null)
  state.votedFor = x.wrote(76, self)
  state.votes = x.wrote(77, mapOf<NodeId, NodeId>([[self, self]]))
  state.reason = x.wrote(78, why)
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
 * (spec/ticket/ticket.mu:700)
 */
function skipTo(x: TicketWork, theirs: number): void {
  const { state } = x
  state.term = x.wrote(79, Math.max(state.term, theirs))
  if (x.asked(80, skipsContestedTerms(x))) {
    state.committed = x.wrote(81, state.term)
  }
}

/** This member has missed the first grant, or one that followed the revoke. (spec/ticket/ticket.mu:727) */
function learnOfGrant(x: TicketWork, owned: number): void {
  const { state } = x
  state.revoked = x.wrote(82, false)
  state.vacant = x.wrote(83, true)
  state.lastOwned = x.wrote(84, owned)
  if (x.asked(85, state.asked === 'OfRevoke')) {
    state.asked = x.wrote(86, null)
  }
}

/** spec/ticket/ticket.mu:734 */
function reject(x: TicketWork, why: Refusal, peer: NodeId): void {
  const { state } = x
  x.send(
    Rejected$({
      kind: 'Rejected',
      result: why,
      leader: state.leader,
      term: state.term,
      validFor: x.left('spec/ticket/ticket.mu:735:70', expires),
    }),
    peer,
  )
}

/** spec/ticket/ticket.mu:738 */
function spend(x: TicketWork, choice: NodeId): void {
  const { state } = x
  state.spent = x.wrote(87, state.term)
  state.spentOn = x.wrote(88, choice)
}

/**
 * Votes once in each term. A site that was waiting to start its own election lets this one end first.
 * (spec/ticket/ticket.mu:744)
 */
function vote(x: TicketWork, peer: NodeId, theirs: number): void {
  const { config, self, state } = x
  const newer = theirs > state.term
  if (x.asked(89, newer)) {
    state.term = x.wrote(90, theirs)
    state.votedFor = x.wrote(91, null)
  }
  state.votedFor = x.wrote(92, votesOncePerTerm(x) && theirs <= state.spent ? state.spentOn : state.votedFor ?? peer)
  if (x.asked(93, votesOncePerTerm(x) && theirs > state.spent && state.votedFor === peer)) {
    spend(x, peer)
  }
  if (x.asked(94, !has(state.armed, expires))) {
    state.leader = x.wrote(95, null)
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
  if (!x.asked(96, state.phase === 'Follower' || state.phase === 'Candidate' && newer)) return
  if (!x.asked(97, !has(state.armed, expires))) return // the owner is reacquiring the ticket
  x.become(98, 'Follower')
  x.cancel(delayTimer)
  if (x.asked(99, has(config.sites, self))) {
    x.arm(again, config.timeout)
  }
}

/** spec/ticket/ticket.mu:848 */
function win(x: TicketWork): void {
  const { config, self, state } = x
  const safe = !has(state.armed, commit) || subset(config.sites, keysOf(state.votes))
  const waits = x.left('spec/ticket/ticket.mu:851:17', commit)
  const vouched = state.forced
  x.emit(Elected$({
    kind: 'Elected',
    term: state.term,
    voters: setOf<NodeId>(pairs(state.votes).filter(([n, choice]) => choice === self).map(([n, choice]) => n)),
  }))
  if (x.asked(100, votesOncePerTerm(x))) {
    spend(x, self)
  }
  x.become(101, 'Leader')
  settle(x, self)
  state.forced = x.wrote(102, vouched)
  state.revoked = x.wrote(103, false)
  state.committed = x.wrote(104, state.term)
  state.lastOwned = x.wrote(105, state.term)
  if (x.asked(106, !safe)) {
    x.arm(commit, delay(waits, '861:19'))
  }
  x.arm(
    expires,
    delay(
      timesLeaseFromHeartbeat(x)
        ? int(config.expire - div(int(2 * config.expire, '862:71'), config.drift, '862:71'), '862:55')
        : config.expire,
      '862:5',
    ),
  )
  beat(x)
}

/** spec/ticket/ticket.mu:866 */
function beat(x: TicketWork): void {
  const { config, state } = x
  if (x.asked(107, timesLeaseFromHeartbeat(x))) {
    state.takers = x.wrote(108, keepPairs(state.takers, (n, last2) => last2 === state.round))
    state.round = x.wrote(109, mod(int(state.round + 1, '869:17'), config.rounds, '869:16'))
    x.arm(
      pledge,
      delay(int(config.expire - div(int(2 * config.expire, '274:34'), config.drift, '274:34'), '274:18'), '870:7'),
    )
  }
  ask(x, 'OfHeartbeat')
  say(x, 'OfHeartbeat', others(x))
}

/** Begins to collect acknowledgements for a request. (spec/ticket/ticket.mu:877) */
function ask(x: TicketWork, request: Request): void {
  const { config, self, state } = x
  state.asked = x.wrote(110, request)
  state.acked = x.wrote(111, setOf<NodeId>([self]))
  state.blanks = x.wrote(112, isBlank(x) ? setOf<NodeId>([self]) : emptySet<NodeId>())
  state.retry = x.wrote(113, 0)
  x.arm(again, config.timeout)
}

/** spec/ticket/ticket.mu:885 */
function say(x: TicketWork, request: Request, recipients: SortedSet<NodeId>): void {
  const { config, state } = x
  if (request === 'OfHeartbeat') {
    const valid: number = promisesFullLease(x) ? config.expire : x.left('spec/ticket/ticket.mu:888:68', expires)
    x.send(Heartbeat$({ kind: 'Heartbeat', term: state.term, validFor: valid, round: state.round }), recipients)
  } else if (request === 'OfUpdate') {
    x.send(
      Update$({ kind: 'Update', term: state.term, validFor: x.left('spec/ticket/ticket.mu:891:47', expires) }),
      recipients,
    )
  } else {
    x.send(
      Revoke$({ kind: 'Revoke', term: ordersByLastOwned(x) ? state.lastOwned : state.term, drained: waitsForStop(x) }),
      recipients,
    )
  }
}

/**
 * Once an owner is confirmed, no forgotten lease matters, so this member is no longer blank.
 * (spec/ticket/ticket.mu:935)
 */
function recover(x: TicketWork): void {
  const { state } = x
  state.complete = x.wrote(114, discountsBlankMembers(x))
  x.cancel(amnesia)
}

/**
 * A majority has acknowledged the heartbeat. The owner extends its lease and announces it.
 * (spec/ticket/ticket.mu:941)
 */
function confirm(x: TicketWork): void {
  const { config, state } = x
  x.arm(
    expires,
    delay(timesLeaseFromHeartbeat(x) ? x.left('spec/ticket/ticket.mu:942:55', pledge) : config.expire, '942:5'),
  )
  x.cancel(pledge)
  state.confirmed = x.wrote(115, true)
  state.forced = x.wrote(116, false)
  recover(x)
  x.arm(renew, config.renewalFreq)
  ask(x, 'OfUpdate')
  say(x, 'OfUpdate', others(x))
  x.cancel(inherited)
  if (x.asked(117, !state.willing)) {
    state.releasing = x.wrote(118, true)
  }
  if (x.asked(119, state.revoking || state.leaving || state.releasing)) {
    drain(x)
  } else if (x.asked(120, has(state.armed, commit) || has(state.armed, stopping))) {
    x.emit(Answered$({ kind: 'Answered', result: Pending$({ kind: 'Pending' }) }))
  } else {
    commitTicket(x)
  }
}

/** Grants the ticket in the CIB, unless the grant has to wait. (spec/ticket/ticket.mu:962) */
function commitTicket(x: TicketWork): void {
  const { state } = x
  // another site may own the ticket, or may still be stopping
  if (!x.asked(121, state.confirmed && !has(state.armed, commit) && !has(state.armed, stopping))) return
  // the ticket is being handed over
  if (!x.asked(122, !state.revoking && !state.leaving && !state.releasing && !state.retired)) return
  // the lease is over
  if (!x.asked(123, !timesLeaseFromHeartbeat(x) || x.left('spec/ticket/ticket.mu:965:43', expires) > 0)) return
  if (x.asked(124, !state.granted)) {
    x.emit(Answered$({ kind: 'Answered', result: Success$({ kind: 'Success' }) }))
  }
  state.unanswered = x.wrote(125, emptySet<NodeId>())
  write(x, true)
}

/** spec/ticket/ticket.mu:1010 */
function acknowledge(x: TicketWork, request: Request, number2: number, peer: NodeId): void {
  const { state } = x
  if (!x.asked(126, !has(state.armed, hold))) return // resources may still be active here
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

/** spec/ticket/ticket.mu:1034 */
function free(x: TicketWork, last2: number): void {
  const { state } = x
  state.committed = x.wrote(127, last2)
  state.lastOwned = x.wrote(128, last2)
  x.become(129, 'Init')
  settle(x, null)
  state.revoked = x.wrote(130, true)
  inquireLater(x)
  write(x, false)
}

/** spec/ticket/ticket.mu:1060 */
function repeat(x: TicketWork): void {
  const { config, state } = x
  if (!x.asked(131, state.asked !== null)) return // no request is outstanding
  const request = state.asked
  if (request !== null) {
    if (x.asked(132, state.retry < config.retries)) {
      state.retry = x.wrote(133, int(state.retry + 1, '1063:16'))
      say(x, request, without(members(x), state.acked))
      x.arm(again, config.timeout)
    } else {
      state.asked = x.wrote(134, null)
      if (x.asked(135, request === 'OfHeartbeat')) {
        beat(x)
      } else if (x.asked(136, request === 'OfRevoke' && state.revoking)) {
        x.arm(again, config.timeout)
      }
    }
  } else {}
}

/** spec/ticket/ticket.mu:1106 */
function revoke(x: TicketWork): void {
  const { state } = x
  if (!x.asked(137, !state.revoking)) return // a revoke is in progress
  state.revoking = x.wrote(138, true)
  drain(x)
}

/** spec/ticket/ticket.mu:1121 */
function refer(x: TicketWork, command: Command, owner: NodeId): void {
  const { config, state } = x
  if (x.asked(139, config.assisted)) {
    x.emit(Delegate$({ kind: 'Delegate', command, owners: setOf<NodeId>([owner]), term: state.term }))
  } else {
    x.emit(Answered$({ kind: 'Answered', result: Redirect$({ kind: 'Redirect', owner }) }))
  }
}

/**
 * Asks the site to stop the resources of the ticket. The owner keeps renewing the lease meanwhile.
 * (spec/ticket/ticket.mu:1149)
 */
function drain(x: TicketWork): void {
  const { config, state } = x
  // the grant in the cluster has to be renewed first
  if (!x.asked(140, !(renewsInheritedGrant(x) && has(state.armed, inherited)))) return
  if (x.asked(141, state.granted && config.reports)) {
    x.emit(DrainTicket$({
      kind: 'DrainTicket',
      term: state.term,
      validFor: x.left('spec/ticket/ticket.mu:1152:40', expires),
    }))
  } else if (x.asked(142, state.granted)) {
    write(x, false)
  }
  handOver(x)
}

/**
 * Completes the revoke, release or shutdown that waited for the resources to stop.
 * (spec/ticket/ticket.mu:1160)
 */
function handOver(x: TicketWork): void {
  const { config, self, state } = x
  if (!x.asked(143, !state.active)) return // resources may still be active
  x.cancel(hold)
  x.cancel(grace)
  if (x.asked(144, state.revoking && state.leader === self)) {
    free(x, state.term)
  } else if (x.asked(145, (state.leaving || state.releasing) && state.leader === self)) {
    lose(x, 'StepDown')
    x.cancel(delayTimer)
    state.released = x.wrote(146, state.term)
    announceRelease(x)
    if (x.asked(147, !state.leaving)) {
      x.arm(
        abstain,
        delay(
          int(int(config.timeout * int(config.retries + 1, '284:37'), '284:19') + config.timeout, '284:19'),
          '1171:24',
        ),
      )
    }
    state.term = x.wrote(148, int(state.term + 1, '1173:15'))
    x.emit(HandedOver$({ kind: 'HandedOver' }))
  }
  if (x.asked(149, state.revoking && state.revoked && state.asked === null)) {
    ask(x, 'OfRevoke')
    say(x, 'OfRevoke', others(x))
  }
  if (x.asked(150, state.revoked && !revokesByMajority(x))) {
    endRevoke(x, Success$({ kind: 'Success' }))
  }
  exit(x)
}

/** spec/ticket/ticket.mu:1185 */
function endRevoke(x: TicketWork, result: Result): void {
  const { state } = x
  if (x.asked(151, state.revoking)) {
    x.emit(Answered$({ kind: 'Answered', result }))
  }
  if (x.asked(152, state.revoking && same(result, Success$({ kind: 'Success' })))) {
    x.emit(RevokeCompleted$({ kind: 'RevokeCompleted' }))
  }
  state.revoking = x.wrote(153, false)
}

/**
 * Allows the process to exit. It may still wait for another ticket: meanwhile this member votes, but stands in no election.
 * (spec/ticket/ticket.mu:1192)
 */
function exit(x: TicketWork): void {
  const { state } = x
  if (!x.asked(154, state.leaving)) return // no shutdown waits
  state.leaving = x.wrote(155, false)
  state.retired = x.wrote(156, true)
  x.emit(MayExit$({ kind: 'MayExit' }))
}

/** Whether this member runs the registry's protocol. (spec/ticket/registry-rules.mu:6) */
function strict({ config }: TicketGiven): boolean {
  return config.keeps === 'Registry'
}

/**
 * A heartbeat asks for a full lease, so a follower that misses the update still outlasts the owner. boothd's heartbeat carries only
 * the remainder of the old lease. (spec/ticket/registry-rules.mu:12)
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

/** spec/ticket/ticket.mu:294 */
function members({ config }: TicketGiven): SortedSet<NodeId> {
  return union(config.sites, config.arbitrators)
}

/** spec/ticket/ticket.mu:295 */
function others({ config, self }: TicketGiven): SortedSet<NodeId> {
  return without(union(config.sites, config.arbitrators), setOf<NodeId>([self]))
}

/** spec/ticket/ticket.mu:296 */
function isMajority(x: TicketGiven, voters: SortedSet<NodeId>): boolean {
  return 2 * size(voters) > size(members(x))
}

/** Whether this member may have forgotten a lease that it promised. (spec/ticket/ticket.mu:298) */
function isBlank(x: TicketReading): boolean {
  const { state } = x
  return discountsBlankMembers(x) && !state.complete
}

/** spec/ticket/ticket.mu:299 */
function isSite({ config, self }: TicketGiven): boolean {
  return has(config.sites, self)
}

/** Whether the ownership of this term is known to have ended. (spec/ticket/ticket.mu:301) */
function isOver({ state }: TicketReading, theirs: number): boolean {
  return state.revoked ? theirs <= state.lastOwned : theirs < state.committed
}

/** A silent member does not vote, acknowledge or stand for election. (spec/ticket/ticket.mu:303) */
function isSilent({ config, state }: TicketReading): boolean {
  return config.floating && !(state.resumed && state.principal)
}

/** Whether site `a` wins a tie against site `b`. (spec/ticket/ticket.mu:305) */
function precedes({ config }: TicketGiven, a: NodeId, b: NodeId): boolean {
  return has(keysOf(config.positions), a) && has(keysOf(config.positions), b)
    ? valueAt(config.positions, a, '306:73') < valueAt(config.positions, b, '306:95')
    : a < b
}

/** As far as this member knows, the ticket is revoked or was never granted. (spec/ticket/ticket.mu:553) */
function isIdle({ state }: TicketReading): boolean {
  return state.leader === null && !state.vacant
}

/**
 * Whether this is a former owner whose resources may still be active. It reacquires the ticket regardless of its bid, and releases
 * it when they have stopped. (spec/ticket/ticket.mu:660)
 */
function isStopping(x: TicketReading): boolean {
  const { state } = x
  return reacquiresWhileActive(x) && state.active && state.reason === 'Reacquire'
}

/**
 * The members whose votes a candidate awaits until the election timeout, even if it has a majority.
 * (spec/ticket/ticket.mu:783)
 */
function awaited(x: TicketReading): SortedSet<NodeId> {
  const { config, self, state } = x
  return !electsEarly(x)
    ? members(x)
    : state.granted ? emptySet<NodeId>() : without(config.sites, setOf<NodeId>([state.former ?? self]))
}

/** The number of votes for this site. (spec/ticket/ticket.mu:792) */
function mine({ self, state }: TicketReading): number {
  return size(setOf<NodeId>(pairs(state.votes).filter(([n, choice]) => choice === self).map(([n, choice]) => n)))
}

/**
 * Whether no other site can hold a lease. A blank member may have promised one to a site that does not answer, so it does not count
 * towards the majority of a new owner. (spec/ticket/ticket.mu:932)
 */
function isSoleOwner(x: TicketReading): boolean {
  const { config, state } = x
  return state.confirmed ||
    state.forced ||
    isMajority(x, without(state.acked, state.blanks)) ||
    subset(config.sites, state.acked)
}

/** spec/ticket/ticket.mu:1119 */
function mayRelease({ config, state }: TicketReading): boolean {
  return state.phase === 'Leader' && (state.releasing || size(state.takers) !== 0 || !config.assisted)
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
  /* 0 */ { kind: 'assign', file, line: 334, column: 5, text: 'leader := None', field: 'leader' },
  /* 1 */ { kind: 'assign', file, line: 335, column: 5, text: 'term := 0', field: 'term' },
  /* 2 */ { kind: 'assign', file, line: 336, column: 5, text: 'lastOwned := -1', field: 'lastOwned' },
  /* 3 */ { kind: 'assign', file, line: 337, column: 5, text: 'revoked := false', field: 'revoked' },
  /* 4 */ { kind: 'assign', file, line: 338, column: 5, text: 'granted := false', field: 'granted' },
  /* 5 */ { kind: 'assign', file, line: 339, column: 5, text: 'active := false', field: 'active' },
  /* 6 */ { kind: 'assign', file, line: 340, column: 5, text: 'revoking := false', field: 'revoking' },
  /* 7 */ { kind: 'assign', file, line: 341, column: 5, text: 'vacant := false', field: 'vacant' },
  /* 8 */ { kind: 'assign', file, line: 342, column: 5, text: 'complete := false', field: 'complete' },
  /* 9 */ { kind: 'assign', file, line: 376, column: 5, text: 'become Init', field: 'phase' },
  /* 10 */ { kind: 'assign', file, line: 377, column: 5, text: 'complete := false', field: 'complete' },
  /* 11 */ { kind: 'if', file, line: 378, column: 8, text: 'not revoked' },
  /* 12 */ { kind: 'assign', file, line: 378, column: 22, text: 'committed := -1', field: 'committed' },
  /* 13 */ { kind: 'if', file, line: 380, column: 8, text: 'active' },
  /* 14 */ { kind: 'assign', file, line: 388, column: 5, text: 'become Init', field: 'phase' },
  /* 15 */ { kind: 'when', file, line: 418, column: 10, text: 'config.assisted and peer in config.sites', reason: 'bids are off, or the peer is not a site' },
  /* 16 */ { kind: 'assign', file, line: 419, column: 5, text: 'takers := if wouldTake(peerOffer) then takers + { peer: round } else takers - { peer }', field: 'takers' },
  /* 17 */ { kind: 'assign', file, line: 420, column: 5, text: 'claims := if reclaims(peerOffer, value) then { peer: round } + claims else claims - { peer }', field: 'claims' },
  /* 18 */ { kind: 'when', file, line: 421, column: 10, text: 'get(claims, peer) ?? round != round and not armed(damping) and not releasing', reason: 'no fail-back is due' },
  /* 19 */ { kind: 'when', file, line: 427, column: 10, text: 'not releasing', reason: 'a release is in progress' },
  /* 20 */ { kind: 'assign', file, line: 428, column: 5, text: 'releasing := true', field: 'releasing' },
  /* 21 */ { kind: 'when', file, line: 444, column: 10, text: 'released is Some(last)', reason: 'the ticket has an owner again' },
  /* 22 */ { kind: 'if', file, line: 446, column: 8, text: 'not leaving' },
  /* 23 */ { kind: 'when', file, line: 451, column: 10, text: 'self in config.sites', reason: 'an arbitrator has no CIB' },
  /* 24 */ { kind: 'assign', file, line: 452, column: 5, text: 'granted := grant', field: 'granted' },
  /* 25 */ { kind: 'if', file, line: 455, column: 8, text: 'grant' },
  /* 26 */ { kind: 'assign', file, line: 456, column: 7, text: 'active := true', field: 'active' },
  /* 27 */ { kind: 'assign', file, line: 457, column: 7, text: 'unverified := false', field: 'unverified' },
  /* 28 */ { kind: 'if', file, line: 460, column: 15, text: 'not config.reports' },
  /* 29 */ { kind: 'if', file, line: 467, column: 8, text: 'not waitsForStop()' },
  /* 30 */ { kind: 'assign', file, line: 467, column: 29, text: 'active := false', field: 'active' },
  /* 31 */ { kind: 'if', file, line: 467, column: 55, text: 'active and not armed(grace)' },
  /* 32 */ { kind: 'if', file, line: 556, column: 8, text: 'config.inquires and learnsMissedGrants() and isSite()' },
  /* 33 */ { kind: 'assign', file, line: 572, column: 5, text: 'become Follower', field: 'phase' },
  /* 34 */ { kind: 'if', file, line: 574, column: 8, text: 'guardsPromisedTerm()' },
  /* 35 */ { kind: 'assign', file, line: 574, column: 31, text: 'pledged := latest', field: 'pledged' },
  /* 36 */ { kind: 'if', file, line: 575, column: 8, text: 'source == owner' },
  /* 37 */ { kind: 'assign', file, line: 576, column: 5, text: 'revoked := false', field: 'revoked' },
  /* 38 */ { kind: 'assign', file, line: 577, column: 5, text: 'term := theirs', field: 'term' },
  /* 39 */ { kind: 'assign', file, line: 578, column: 5, text: 'lastOwned := max(lastOwned, theirs)', field: 'lastOwned' },
  /* 40 */ { kind: 'if', file, line: 580, column: 8, text: 'granted' },
  /* 41 */ { kind: 'assign', file, line: 581, column: 5, text: 'committed := min(committed, theirs)', field: 'committed' },
  /* 42 */ { kind: 'assign', file, line: 588, column: 5, text: 'leader := owner', field: 'leader' },
  /* 43 */ { kind: 'assign', file, line: 589, column: 5, text: 'votedFor := None', field: 'votedFor' },
  /* 44 */ { kind: 'assign', file, line: 590, column: 5, text: 'asked := None', field: 'asked' },
  /* 45 */ { kind: 'assign', file, line: 591, column: 5, text: 'acked := {}', field: 'acked' },
  /* 46 */ { kind: 'assign', file, line: 592, column: 5, text: 'blanks := {}', field: 'blanks' },
  /* 47 */ { kind: 'assign', file, line: 593, column: 5, text: 'forced := false', field: 'forced' },
  /* 48 */ { kind: 'assign', file, line: 594, column: 5, text: 'vacant := false', field: 'vacant' },
  /* 49 */ { kind: 'assign', file, line: 595, column: 5, text: 'retry := 0', field: 'retry' },
  /* 50 */ { kind: 'assign', file, line: 596, column: 5, text: 'releasing := false', field: 'releasing' },
  /* 51 */ { kind: 'assign', file, line: 597, column: 5, text: 'consulting := false', field: 'consulting' },
  /* 52 */ { kind: 'assign', file, line: 598, column: 5, text: 'former := None', field: 'former' },
  /* 53 */ { kind: 'assign', file, line: 599, column: 5, text: 'deferred := 0', field: 'deferred' },
  /* 54 */ { kind: 'assign', file, line: 600, column: 5, text: 'released := None', field: 'released' },
  /* 55 */ { kind: 'assign', file, line: 601, column: 5, text: 'pledged := 0', field: 'pledged' },
  /* 56 */ { kind: 'assign', file, line: 629, column: 5, text: 'committed := term', field: 'committed' },
  /* 57 */ { kind: 'assign', file, line: 630, column: 5, text: 'become Follower', field: 'phase' },
  /* 58 */ { kind: 'assign', file, line: 632, column: 5, text: 'vacant := tracksVacancy()', field: 'vacant' },
  /* 59 */ { kind: 'when', file, line: 633, column: 10, text: 'isSite()', reason: 'an arbitrator only votes' },
  /* 60 */ { kind: 'assign', file, line: 635, column: 5, text: 'reason := why', field: 'reason' },
  /* 61 */ { kind: 'if', file, line: 636, column: 8, text: 'electsEarly() and last != Some(self)' },
  /* 62 */ { kind: 'assign', file, line: 636, column: 47, text: 'former := last', field: 'former' },
  /* 63 */ { kind: 'if', file, line: 638, column: 8, text: 'former is Some(_) and size(config.sites) == 2' },
  /* 64 */ { kind: 'when', file, line: 646, column: 10, text: 'not retired and not isSilent() and isSite()', reason: 'this member cannot own the ticket' },
  /* 65 */ { kind: 'when', file, line: 647, column: 10, text: 'why == Admin or revoking or not armed(abstain)', reason: 'the other sites go first' },
  /* 66 */ { kind: 'if', file, line: 648, column: 8, text: 'config.assisted and not revoking and not (renewsInheritedGrant() and granted)' },
  /* 67 */ { kind: 'when', file, line: 649, column: 12, text: 'why == Admin or not consulting', reason: 'it has asked' },
  /* 68 */ { kind: 'assign', file, line: 650, column: 7, text: 'reason := why', field: 'reason' },
  /* 69 */ { kind: 'assign', file, line: 651, column: 7, text: 'consulting := true', field: 'consulting' },
  /* 70 */ { kind: 'assign', file, line: 685, column: 5, text: 'consulting := false', field: 'consulting' },
  /* 71 */ { kind: 'if', file, line: 686, column: 8, text: 'committed >= term' },
  /* 72 */ { kind: 'assign', file, line: 686, column: 28, text: 'term := term + 1', field: 'term' },
  /* 73 */ { kind: 'assign', file, line: 687, column: 5, text: 'term := max(term, spent + 1, lastOwned + 1)', field: 'term' },
  /* 74 */ { kind: 'assign', file, line: 688, column: 5, text: 'become Candidate', field: 'phase' },
  /* 75 */ { kind: 'assign', file, line: 689, column: 5, text: 'leader := None', field: 'leader' },
  /* 76 */ { kind: 'assign', file, line: 690, column: 5, text: 'votedFor := Some(self)', field: 'votedFor' },
  /* 77 */ { kind: 'assign', file, line: 691, column: 5, text: 'votes := { self: self }', field: 'votes' },
  /* 78 */ { kind: 'assign', file, line: 692, column: 5, text: 'reason := why', field: 'reason' },
  /* 79 */ { kind: 'assign', file, line: 701, column: 5, text: 'term := max(term, theirs)', field: 'term' },
  /* 80 */ { kind: 'if', file, line: 702, column: 8, text: 'skipsContestedTerms()' },
  /* 81 */ { kind: 'assign', file, line: 702, column: 32, text: 'committed := term', field: 'committed' },
  /* 82 */ { kind: 'assign', file, line: 728, column: 5, text: 'revoked := false', field: 'revoked' },
  /* 83 */ { kind: 'assign', file, line: 729, column: 5, text: 'vacant := true', field: 'vacant' },
  /* 84 */ { kind: 'assign', file, line: 730, column: 5, text: 'lastOwned := owned', field: 'lastOwned' },
  /* 85 */ { kind: 'if', file, line: 731, column: 8, text: 'asked == Some(OfRevoke)' },
  /* 86 */ { kind: 'assign', file, line: 731, column: 34, text: 'asked := None', field: 'asked' },
  /* 87 */ { kind: 'assign', file, line: 739, column: 5, text: 'spent := term', field: 'spent' },
  /* 88 */ { kind: 'assign', file, line: 740, column: 5, text: 'spentOn := Some(choice)', field: 'spentOn' },
  /* 89 */ { kind: 'if', file, line: 746, column: 8, text: 'newer' },
  /* 90 */ { kind: 'assign', file, line: 747, column: 7, text: 'term := theirs', field: 'term' },
  /* 91 */ { kind: 'assign', file, line: 748, column: 7, text: 'votedFor := None', field: 'votedFor' },
  /* 92 */ { kind: 'assign', file, line: 750, column: 5, text: 'votedFor := if votesOncePerTerm() and theirs <= spent then spentOn else Some(votedFor ?? peer)', field: 'votedFor' },
  /* 93 */ { kind: 'if', file, line: 751, column: 8, text: 'votesOncePerTerm() and theirs > spent and votedFor == Some(peer)' },
  /* 94 */ { kind: 'if', file, line: 752, column: 8, text: 'not armed(expires)' },
  /* 95 */ { kind: 'assign', file, line: 753, column: 7, text: 'leader := None', field: 'leader' },
  /* 96 */ { kind: 'when', file, line: 759, column: 10, text: 'phase == Follower or phase == Candidate and newer', reason: 'this member has no election of its own to postpone' },
  /* 97 */ { kind: 'when', file, line: 760, column: 10, text: 'not armed(expires)', reason: 'the owner is reacquiring the ticket' },
  /* 98 */ { kind: 'assign', file, line: 761, column: 5, text: 'become Follower', field: 'phase' },
  /* 99 */ { kind: 'if', file, line: 763, column: 8, text: 'self in config.sites' },
  /* 100 */ { kind: 'if', file, line: 854, column: 8, text: 'votesOncePerTerm()' },
  /* 101 */ { kind: 'assign', file, line: 855, column: 5, text: 'become Leader', field: 'phase' },
  /* 102 */ { kind: 'assign', file, line: 857, column: 5, text: 'forced := vouched', field: 'forced' },
  /* 103 */ { kind: 'assign', file, line: 858, column: 5, text: 'revoked := false', field: 'revoked' },
  /* 104 */ { kind: 'assign', file, line: 859, column: 5, text: 'committed := term', field: 'committed' },
  /* 105 */ { kind: 'assign', file, line: 860, column: 5, text: 'lastOwned := term', field: 'lastOwned' },
  /* 106 */ { kind: 'if', file, line: 861, column: 8, text: 'not safe' },
  /* 107 */ { kind: 'if', file, line: 867, column: 8, text: 'timesLeaseFromHeartbeat()' },
  /* 108 */ { kind: 'assign', file, line: 868, column: 7, text: 'takers := { n: last for n, last in takers where last == round }', field: 'takers' },
  /* 109 */ { kind: 'assign', file, line: 869, column: 7, text: 'round := (round + 1) mod config.rounds', field: 'round' },
  /* 110 */ { kind: 'assign', file, line: 878, column: 5, text: 'asked := Some(request)', field: 'asked' },
  /* 111 */ { kind: 'assign', file, line: 879, column: 5, text: 'acked := { self }', field: 'acked' },
  /* 112 */ { kind: 'assign', file, line: 880, column: 5, text: 'blanks := if isBlank() then { self } else {}', field: 'blanks' },
  /* 113 */ { kind: 'assign', file, line: 881, column: 5, text: 'retry := 0', field: 'retry' },
  /* 114 */ { kind: 'assign', file, line: 936, column: 5, text: 'complete := discountsBlankMembers()', field: 'complete' },
  /* 115 */ { kind: 'assign', file, line: 944, column: 5, text: 'confirmed := true', field: 'confirmed' },
  /* 116 */ { kind: 'assign', file, line: 945, column: 5, text: 'forced := false', field: 'forced' },
  /* 117 */ { kind: 'if', file, line: 951, column: 8, text: 'not willing' },
  /* 118 */ { kind: 'assign', file, line: 951, column: 22, text: 'releasing := true', field: 'releasing' },
  /* 119 */ { kind: 'if', file, line: 952, column: 8, text: 'revoking or leaving or releasing' },
  /* 120 */ { kind: 'if', file, line: 954, column: 15, text: 'armed(commit) or armed(stopping)' },
  /* 121 */ { kind: 'when', file, line: 963, column: 10, text: 'confirmed and not armed(commit) and not armed(stopping)', reason: 'another site may own the ticket, or may still be stopping' },
  /* 122 */ { kind: 'when', file, line: 964, column: 10, text: 'not revoking and not leaving and not releasing and not retired', reason: 'the ticket is being handed over' },
  /* 123 */ { kind: 'when', file, line: 965, column: 10, text: 'not timesLeaseFromHeartbeat() or left(expires) > 0s', reason: 'the lease is over' },
  /* 124 */ { kind: 'if', file, line: 966, column: 8, text: 'not granted' },
  /* 125 */ { kind: 'assign', file, line: 967, column: 5, text: 'unanswered := {}', field: 'unanswered' },
  /* 126 */ { kind: 'when', file, line: 1011, column: 10, text: 'not armed(hold)', reason: 'resources may still be active here' },
  /* 127 */ { kind: 'assign', file, line: 1035, column: 5, text: 'committed := last', field: 'committed' },
  /* 128 */ { kind: 'assign', file, line: 1036, column: 5, text: 'lastOwned := last', field: 'lastOwned' },
  /* 129 */ { kind: 'assign', file, line: 1037, column: 5, text: 'become Init', field: 'phase' },
  /* 130 */ { kind: 'assign', file, line: 1039, column: 5, text: 'revoked := true', field: 'revoked' },
  /* 131 */ { kind: 'when', file, line: 1061, column: 10, text: 'asked is Some(request)', reason: 'no request is outstanding' },
  /* 132 */ { kind: 'if', file, line: 1062, column: 8, text: 'retry < config.retries' },
  /* 133 */ { kind: 'assign', file, line: 1063, column: 7, text: 'retry := retry + 1', field: 'retry' },
  /* 134 */ { kind: 'assign', file, line: 1067, column: 7, text: 'asked := None', field: 'asked' },
  /* 135 */ { kind: 'if', file, line: 1069, column: 10, text: 'request == OfHeartbeat' },
  /* 136 */ { kind: 'if', file, line: 1069, column: 52, text: 'request == OfRevoke and revoking' },
  /* 137 */ { kind: 'when', file, line: 1107, column: 10, text: 'not revoking', reason: 'a revoke is in progress' },
  /* 138 */ { kind: 'assign', file, line: 1108, column: 5, text: 'revoking := true', field: 'revoking' },
  /* 139 */ { kind: 'if', file, line: 1122, column: 8, text: 'config.assisted' },
  /* 140 */ { kind: 'when', file, line: 1150, column: 10, text: 'not (renewsInheritedGrant() and armed(inherited))', reason: 'the grant in the cluster has to be renewed first' },
  /* 141 */ { kind: 'if', file, line: 1151, column: 8, text: 'granted and config.reports' },
  /* 142 */ { kind: 'if', file, line: 1153, column: 15, text: 'granted' },
  /* 143 */ { kind: 'when', file, line: 1161, column: 10, text: 'not active', reason: 'resources may still be active' },
  /* 144 */ { kind: 'if', file, line: 1164, column: 8, text: 'revoking and leader == Some(self)' },
  /* 145 */ { kind: 'if', file, line: 1166, column: 15, text: '(leaving or releasing) and leader == Some(self)' },
  /* 146 */ { kind: 'assign', file, line: 1169, column: 7, text: 'released := Some(term)', field: 'released' },
  /* 147 */ { kind: 'if', file, line: 1171, column: 10, text: 'not leaving' },
  /* 148 */ { kind: 'assign', file, line: 1173, column: 7, text: 'term := term + 1', field: 'term' },
  /* 149 */ { kind: 'if', file, line: 1176, column: 8, text: 'revoking and revoked and asked == None' },
  /* 150 */ { kind: 'if', file, line: 1181, column: 8, text: 'revoked and not revokesByMajority()' },
  /* 151 */ { kind: 'if', file, line: 1186, column: 8, text: 'revoking' },
  /* 152 */ { kind: 'if', file, line: 1187, column: 8, text: 'revoking and result == Success' },
  /* 153 */ { kind: 'assign', file, line: 1188, column: 5, text: 'revoking := false', field: 'revoking' },
  /* 154 */ { kind: 'when', file, line: 1193, column: 10, text: 'leaving', reason: 'no shutdown waits' },
  /* 155 */ { kind: 'assign', file, line: 1194, column: 5, text: 'leaving := false', field: 'leaving' },
  /* 156 */ { kind: 'assign', file, line: 1195, column: 5, text: 'retired := true', field: 'retired' },
  /* 157 */ { kind: 'if', file, line: 310, column: 8, text: 'config.volatile or config.floating' },
  /* 158 */ { kind: 'when', file, line: 311, column: 10, text: 'not config.floating', reason: 'a floating member waits for the state in its cluster' },
  /* 159 */ { kind: 'if', file, line: 312, column: 8, text: 'leader is Some(_) or revoked or vacant and not isSite()' },
  /* 160 */ { kind: 'assign', file, line: 312, column: 66, text: 'committed := term', field: 'committed' },
  /* 161 */ { kind: 'if', file, line: 313, column: 8, text: 'tracksVacancy() and leader == Some(self)' },
  /* 162 */ { kind: 'assign', file, line: 313, column: 51, text: 'vacant := true', field: 'vacant' },
  /* 163 */ { kind: 'if', file, line: 314, column: 8, text: 'isBlank()' },
  /* 164 */ { kind: 'if', file, line: 315, column: 8, text: 'granted or isBlank() and config.reports' },
  /* 165 */ { kind: 'assign', file, line: 315, column: 50, text: 'active := true', field: 'active' },
  /* 166 */ { kind: 'assign', file, line: 316, column: 5, text: 'unverified := waitsForStop() and active and config.assisted', field: 'unverified' },
  /* 167 */ { kind: 'if', file, line: 317, column: 8, text: 'withholdsVoteWhileActive() and active' },
  /* 168 */ { kind: 'if', file, line: 318, column: 8, text: 'granted and not revokesOldGrant()' },
  /* 169 */ { kind: 'if', file, line: 318, column: 68, text: 'active' },
  /* 170 */ { kind: 'if', file, line: 320, column: 8, text: 'waitsAfterRevoke() and revoked' },
  /* 171 */ { kind: 'if', file, line: 321, column: 8, text: 'leader is Some(_) and leader != Some(self)' },
  /* 172 */ { kind: 'assign', file, line: 323, column: 7, text: 'become Follower', field: 'phase' },
  /* 173 */ { kind: 'if', file, line: 324, column: 10, text: 'guardsPromisedTerm()' },
  /* 174 */ { kind: 'assign', file, line: 324, column: 33, text: 'pledged := term', field: 'pledged' },
  /* 175 */ { kind: 'assign', file, line: 345, column: 16, text: 'complete := true', field: 'complete' },
  /* 176 */ { kind: 'when', file, line: 348, column: 10, text: 'config.floating and not resumed', reason: 'the member has its own state' },
  /* 177 */ { kind: 'assign', file, line: 349, column: 5, text: 'resumed := true', field: 'resumed' },
  /* 178 */ { kind: 'assign', file, line: 350, column: 5, text: 'revoked := wasRevoked', field: 'revoked' },
  /* 179 */ { kind: 'assign', file, line: 351, column: 5, text: 'revoking := wasRevoking', field: 'revoking' },
  /* 180 */ { kind: 'assign', file, line: 352, column: 5, text: 'vacant := inUse and not revoked', field: 'vacant' },
  /* 181 */ { kind: 'if', file, line: 353, column: 8, text: 'inUse or revoked' },
  /* 182 */ { kind: 'assign', file, line: 353, column: 27, text: 'lastOwned := last', field: 'lastOwned' },
  /* 183 */ { kind: 'if', file, line: 354, column: 8, text: 'revoked' },
  /* 184 */ { kind: 'assign', file, line: 355, column: 7, text: 'term := last', field: 'term' },
  /* 185 */ { kind: 'assign', file, line: 356, column: 7, text: 'committed := last', field: 'committed' },
  /* 186 */ { kind: 'assign', file, line: 359, column: 5, text: 'active := true', field: 'active' },
  /* 187 */ { kind: 'if', file, line: 360, column: 8, text: 'principal' },
  /* 188 */ { kind: 'if', file, line: 361, column: 8, text: 'principal and validFor > 0s and not revoked' },
  /* 189 */ { kind: 'assign', file, line: 364, column: 7, text: 'granted := true', field: 'granted' },
  /* 190 */ { kind: 'assign', file, line: 365, column: 7, text: 'vacant := true', field: 'vacant' },
  /* 191 */ { kind: 'if', file, line: 396, column: 8, text: 'newOffer != offer and phase == Follower and armed(expires)' },
  /* 192 */ { kind: 'assign', file, line: 397, column: 5, text: 'offer := newOffer', field: 'offer' },
  /* 193 */ { kind: 'assign', file, line: 398, column: 5, text: 'value := bid', field: 'value' },
  /* 194 */ { kind: 'assign', file, line: 399, column: 5, text: 'willing := isWilling', field: 'willing' },
  /* 195 */ { kind: 'assign', file, line: 400, column: 5, text: 'principal := actsForSite', field: 'principal' },
  /* 196 */ { kind: 'if', file, line: 401, column: 8, text: 'isSilent() and not wasSilent' },
  /* 197 */ { kind: 'if', file, line: 403, column: 15, text: 'wasSilent and not isSilent()' },
  /* 198 */ { kind: 'if', file, line: 406, column: 8, text: 'phase == Leader and not willing' },
  /* 199 */ { kind: 'when', file, line: 407, column: 10, text: 'newOffer is Some(_) and wouldTake(newOffer) and leader == None and not revoked', reason: 'this site has no reason to start an election' },
  /* 200 */ { kind: 'assign', file, line: 408, column: 5, text: 'vacant := true', field: 'vacant' },
  /* 201 */ { kind: 'if', file, line: 409, column: 8, text: 'phase == Init and not armed(again)' },
  /* 202 */ { kind: 'if', file, line: 410, column: 8, text: 'phase == Follower and not armed(again) and not consulting' },
  /* 203 */ { kind: 'if', file, line: 433, column: 8, text: 'leader == None and not armed(again)' },
  /* 204 */ { kind: 'when', file, line: 439, column: 10, text: 'retry < config.retries', reason: 'the lease will expire at the members that missed the release' },
  /* 205 */ { kind: 'assign', file, line: 440, column: 5, text: 'retry := retry + 1', field: 'retry' },
  /* 206 */ { kind: 'when', file, line: 471, column: 10, text: 'not granted or revoking or leaving or releasing', reason: 'the ticket is granted again' },
  /* 207 */ { kind: 'assign', file, line: 473, column: 21, text: 'active := false', field: 'active' },
  /* 208 */ { kind: 'if', file, line: 478, column: 8, text: 'status in { AllStopped, LeftRunning }' },
  /* 209 */ { kind: 'assign', file, line: 478, column: 48, text: 'unverified := false', field: 'unverified' },
  /* 210 */ { kind: 'when', file, line: 482, column: 10, text: 'handsOverOnShutdown() and mayRelease()', reason: 'the ticket cannot be released to another site' },
  /* 211 */ { kind: 'assign', file, line: 486, column: 5, text: 'active := false', field: 'active' },
  /* 212 */ { kind: 'if', file, line: 490, column: 8, text: 'phase != Leader' },
  /* 213 */ { kind: 'if', file, line: 494, column: 8, text: 'phase == Init and leader == None and not revoked' },
  /* 214 */ { kind: 'assign', file, line: 495, column: 7, text: 'leader := Some(self)', field: 'leader' },
  /* 215 */ { kind: 'assign', file, line: 496, column: 7, text: 'term := max(term, theirs)', field: 'term' },
  /* 216 */ { kind: 'assign', file, line: 497, column: 7, text: 'committed := term', field: 'committed' },
  /* 217 */ { kind: 'assign', file, line: 498, column: 7, text: 'lastOwned := max(lastOwned, theirs)', field: 'lastOwned' },
  /* 218 */ { kind: 'when', file, line: 501, column: 10, text: 'phase != Leader', reason: 'the next renewal replaces the grant' },
  /* 219 */ { kind: 'assign', file, line: 502, column: 5, text: 'active := true', field: 'active' },
  /* 220 */ { kind: 'if', file, line: 503, column: 8, text: 'revokesOldGrant() or leader is Some(_) and leader != Some(self) or revoked' },
  /* 221 */ { kind: 'assign', file, line: 506, column: 7, text: 'granted := true', field: 'granted' },
  /* 222 */ { kind: 'when', file, line: 513, column: 10, text: 'not isSilent()', reason: 'another partition may act for this site' },
  /* 223 */ { kind: 'if', file, line: 522, column: 8, text: 'pollsOffers() and config.assisted and phase == Leader and asked != Some(OfHeartbeat) and peer in config.sites' },
  /* 224 */ { kind: 'when', file, line: 529, column: 10, text: 'not isSilent()', reason: 'another partition may act for this site' },
  /* 225 */ { kind: 'if', file, line: 531, column: 8, text: 'learnsMissedGrants() and isSite() and isIdle() and theirOwned ?? -1 > lastOwned' },
  /* 226 */ { kind: 'if', file, line: 537, column: 8, text: 'tracksVacancy() and (isVacant or owner == Some(self)) and phase == Init and committed < 0 and isSite()' },
  /* 227 */ { kind: 'assign', file, line: 538, column: 7, text: 'vacant := true', field: 'vacant' },
  /* 228 */ { kind: 'when', file, line: 542, column: 10, text: 'validFor > 0s and not isOver(theirs)', reason: 'the peer knows of no current owner' },
  /* 229 */ { kind: 'when', file, line: 543, column: 10, text: 'not armed(expires)', reason: 'this member already knows of a lease' },
  /* 230 */ { kind: 'where', file, line: 546, column: 23, text: 'one == self' },
  /* 231 */ { kind: 'when', file, line: 560, column: 10, text: 'isIdle() and not isSilent()', reason: 'the ticket is known to be in use, or this member does not act for its site' },
  /* 232 */ { kind: 'if', file, line: 615, column: 8, text: 'promiseCoversStop() or config.acquireAfter == 0s' },
  /* 233 */ { kind: 'if', file, line: 619, column: 8, text: 'withholdsVoteWhileActive() and active' },
  /* 234 */ { kind: 'when', file, line: 665, column: 10, text: 'consulting', reason: 'it is decided' },
  /* 235 */ { kind: 'assign', file, line: 666, column: 5, text: 'consulting := false', field: 'consulting' },
  /* 236 */ { kind: 'where', file, line: 669, column: 21, text: 'isStopping() and (available or not unverified)' },
  /* 237 */ { kind: 'if', file, line: 671, column: 12, text: 'reason == Admin' },
  /* 238 */ { kind: 'assign', file, line: 673, column: 11, text: 'forced := false', field: 'forced' },
  /* 239 */ { kind: 'assign', file, line: 675, column: 11, text: 'reason := TicketLost', field: 'reason' },
  /* 240 */ { kind: 'if', file, line: 677, column: 12, text: 'disownsWhenIneligible() and phase == Init and leader == Some(self)' },
  /* 241 */ { kind: 'assign', file, line: 677, column: 81, text: 'leader := None', field: 'leader' },
  /* 242 */ { kind: 'if', file, line: 678, column: 12, text: 'vacant or phase == Follower and not revoked' },
  /* 243 */ { kind: 'when', file, line: 706, column: 10, text: 'not isSilent()', reason: 'another partition may act for this site' },
  /* 244 */ { kind: 'if', file, line: 710, column: 8, text: 'revoked and theirOwned ?? -1 > lastOwned' },
  /* 245 */ { kind: 'if', file, line: 715, column: 8, text: 'revoked and outdated' },
  /* 246 */ { kind: 'if', file, line: 717, column: 15, text: 'owned and not givenAway' },
  /* 247 */ { kind: 'if', file, line: 719, column: 15, text: 'theirs < term or guardsPromisedTerm() and armed(expires) and theirs <= pledged' },
  /* 248 */ { kind: 'if', file, line: 721, column: 15, text: 'not armed(hold)' },
  /* 249 */ { kind: 'when', file, line: 767, column: 10, text: 'choice is Some(_) and theirs == term', reason: 'the vote is not for this election' },
  /* 250 */ { kind: 'assign', file, line: 768, column: 5, text: 'votes := { peer: choice ?? peer } + votes', field: 'votes' },
  /* 251 */ { kind: 'if', file, line: 771, column: 8, text: 'open and outbids(rival, offer, precedes(peer, self)) and deferred <= config.retries' },
  /* 252 */ { kind: 'assign', file, line: 772, column: 7, text: 'deferred := deferred + 1', field: 'deferred' },
  /* 253 */ { kind: 'assign', file, line: 773, column: 7, text: 'votedFor := None', field: 'votedFor' },
  /* 254 */ { kind: 'assign', file, line: 774, column: 7, text: 'committed := term', field: 'committed' },
  /* 255 */ { kind: 'assign', file, line: 775, column: 7, text: 'become Follower', field: 'phase' },
  /* 256 */ { kind: 'if', file, line: 777, column: 15, text: 'awaited() subset keys(votes) and 2 * mine() > size(members())' },
  /* 257 */ { kind: 'when', file, line: 786, column: 10, text: 'choice == None and leader == Some(peer) and theirs == term and theirs >= pledged', reason: 'the election is over' },
  /* 258 */ { kind: 'if', file, line: 795, column: 8, text: '2 * mine() > size(members())' },
  /* 259 */ { kind: 'if', file, line: 799, column: 10, text: '2 * mine() == size(votes) or skipsContestedTerms() and mine() < size(votes)' },
  /* 260 */ { kind: 'assign', file, line: 799, column: 88, text: 'committed := term', field: 'committed' },
  /* 261 */ { kind: 'assign', file, line: 800, column: 7, text: 'become Follower', field: 'phase' },
  /* 262 */ { kind: 'assign', file, line: 801, column: 7, text: 'votedFor := None', field: 'votedFor' },
  /* 263 */ { kind: 'where', file, line: 808, column: 15, text: 'ignoresStaleRejections() and result == TermOutdated and theirs < term' },
  /* 264 */ { kind: 'where', file, line: 809, column: 18, text: 'ignoresStaleRejections() and result == YouOutdated and theirs < lastOwned' },
  /* 265 */ { kind: 'where', file, line: 810, column: 23, text: 'one == self' },
  /* 266 */ { kind: 'when', file, line: 811, column: 14, text: 'catchesUpOnTerm() and result == TermOutdated and theirs >= term', reason: 'the peer names this site as the owner' },
  /* 267 */ { kind: 'where', file, line: 815, column: 23, text: 'ignoresStaleRejections() and reason == StepDown and former == Some(one)' },
  /* 268 */ { kind: 'where', file, line: 816, column: 21, text: 'revoked and isOver(theirs) and result == TermStillValid' },
  /* 269 */ { kind: 'if', file, line: 819, column: 18, text: 'result == YouOutdated' },
  /* 270 */ { kind: 'assign', file, line: 820, column: 9, text: 'become Init', field: 'phase' },
  /* 271 */ { kind: 'assign', file, line: 822, column: 9, text: 'revoked := true', field: 'revoked' },
  /* 272 */ { kind: 'assign', file, line: 824, column: 9, text: 'lastOwned := max(lastOwned, theirs)', field: 'lastOwned' },
  /* 273 */ { kind: 'if', file, line: 826, column: 12, text: 'granted' },
  /* 274 */ { kind: 'assign', file, line: 830, column: 9, text: 'become Follower', field: 'phase' },
  /* 275 */ { kind: 'assign', file, line: 831, column: 9, text: 'votedFor := None', field: 'votedFor' },
  /* 276 */ { kind: 'when', file, line: 840, column: 10, text: 'catchesUpOnTerm() and confirmed and result == TermOutdated and theirs >= term', reason: 'the rejection answers an earlier request' },
  /* 277 */ { kind: 'when', file, line: 841, column: 10, text: 'left(expires) > 0s', reason: 'the lease is over' },
  /* 278 */ { kind: 'assign', file, line: 843, column: 5, text: 'lastOwned := term', field: 'lastOwned' },
  /* 279 */ { kind: 'if', file, line: 897, column: 8, text: 'config.assisted' },
  /* 280 */ { kind: 'if', file, line: 904, column: 8, text: 'phase == Leader and request == OfHeartbeat and theirs == term and theirRound == round' },
  /* 281 */ { kind: 'when', file, line: 907, column: 10, text: 'asked == Some(request) and (theirs == term or ordersByLastOwned() and request == OfRevoke and theirs >= lastOwned)', reason: 'no such acknowledgement is awaited' },
  /* 282 */ { kind: 'when', file, line: 909, column: 10, text: 'request != OfHeartbeat or owner == Some(self) and theirRound == round', reason: 'the acknowledgement is for another heartbeat' },
  /* 283 */ { kind: 'when', file, line: 910, column: 10, text: 'request != OfHeartbeat or not timesLeaseFromHeartbeat() or left(pledge) > 0s and left(expires) > 0s', reason: 'the lease is over' },
  /* 284 */ { kind: 'assign', file, line: 911, column: 5, text: 'acked := acked + { peer }', field: 'acked' },
  /* 285 */ { kind: 'if', file, line: 912, column: 8, text: 'blank and discountsBlankMembers() and not confirmed' },
  /* 286 */ { kind: 'assign', file, line: 912, column: 62, text: 'blanks := blanks + { peer }', field: 'blanks' },
  /* 287 */ { kind: 'assign', file, line: 913, column: 5, text: 'unanswered := unanswered - { peer }', field: 'unanswered' },
  /* 288 */ { kind: 'if', file, line: 914, column: 8, text: 'config.sites subset acked' },
  /* 289 */ { kind: 'if', file, line: 915, column: 8, text: 'request == OfHeartbeat and isMajority(acked)' },
  /* 290 */ { kind: 'assign', file, line: 916, column: 7, text: 'unanswered := if isSoleOwner() and not armed(commit) then {} else config.sites - acked', field: 'unanswered' },
  /* 291 */ { kind: 'if', file, line: 917, column: 10, text: 'isSoleOwner()' },
  /* 292 */ { kind: 'if', file, line: 917, column: 46, text: 'armed(commit)' },
  /* 293 */ { kind: 'if', file, line: 918, column: 15, text: 'request == OfUpdate and not granted' },
  /* 294 */ { kind: 'if', file, line: 920, column: 15, text: 'request == OfRevoke and isMajority(acked)' },
  /* 295 */ { kind: 'if', file, line: 923, column: 8, text: 'acked == members()' },
  /* 296 */ { kind: 'assign', file, line: 924, column: 7, text: 'asked := None', field: 'asked' },
  /* 297 */ { kind: 'when', file, line: 978, column: 10, text: 'not isSilent()', reason: 'another partition may act for this site' },
  /* 298 */ { kind: 'if', file, line: 980, column: 8, text: 'isOver(theirs)' },
  /* 299 */ { kind: 'if', file, line: 981, column: 10, text: 'catchesUpOnTerm()' },
  /* 300 */ { kind: 'if', file, line: 982, column: 15, text: 'phase == Leader or honoursRunningLease() and other and armed(expires)' },
  /* 301 */ { kind: 'if', file, line: 984, column: 15, text: 'other and theirs < term' },
  /* 302 */ { kind: 'when', file, line: 993, column: 10, text: 'not isSilent()', reason: 'another partition may act for this site' },
  /* 303 */ { kind: 'when', file, line: 994, column: 10, text: 'not isOver(theirs)', reason: 'the term of the update is over' },
  /* 304 */ { kind: 'if', file, line: 995, column: 8, text: 'leader is Some(_) and leader != Some(peer)' },
  /* 305 */ { kind: 'when', file, line: 1016, column: 10, text: 'not isSilent()', reason: 'another partition may act for this site' },
  /* 306 */ { kind: 'when', file, line: 1019, column: 10, text: 'revoked or leader == Some(peer) or unowned', reason: 'the sender is not the owner' },
  /* 307 */ { kind: 'when', file, line: 1020, column: 10, text: 'revoked or not guardsPromisedTerm() or unowned or theirs >= max(term, pledged)', reason: 'the ticket was granted again after that revoke' },
  /* 308 */ { kind: 'if', file, line: 1021, column: 8, text: 'not revoked' },
  /* 309 */ { kind: 'if', file, line: 1023, column: 10, text: 'waitsAfterRevoke() and not drained' },
  /* 310 */ { kind: 'if', file, line: 1024, column: 10, text: 'revoking' },
  /* 311 */ { kind: 'if', file, line: 1026, column: 8, text: 'ordersByLastOwned()' },
  /* 312 */ { kind: 'assign', file, line: 1028, column: 7, text: 'lastOwned := max(lastOwned, theirs)', field: 'lastOwned' },
  /* 313 */ { kind: 'if', file, line: 1045, column: 8, text: 'leader == Some(self)' },
  /* 314 */ { kind: 'if', file, line: 1047, column: 15, text: 'asked == None and (vacant or revoking)' },
  /* 315 */ { kind: 'if', file, line: 1050, column: 15, text: 'config.floating and committed < 0' },
  /* 316 */ { kind: 'if', file, line: 1074, column: 8, text: 'not isSite()' },
  /* 317 */ { kind: 'if', file, line: 1076, column: 15, text: 'isSilent()' },
  /* 318 */ { kind: 'if', file, line: 1078, column: 15, text: 'leader is Some(_) or revoking' },
  /* 319 */ { kind: 'assign', file, line: 1082, column: 7, text: 'forced := immediate and discountsBlankMembers()', field: 'forced' },
  /* 320 */ { kind: 'if', file, line: 1083, column: 10, text: 'immediate' },
  /* 321 */ { kind: 'if', file, line: 1089, column: 10, text: 'phase != Candidate' },
  /* 322 */ { kind: 'where', file, line: 1095, column: 15, text: 'isSilent()' },
  /* 323 */ { kind: 'where', file, line: 1096, column: 18, text: 'not vacant and not revoking and not granted' },
  /* 324 */ { kind: 'where', file, line: 1097, column: 18, text: 'not isSite()' },
  /* 325 */ { kind: 'where', file, line: 1098, column: 25, text: 'owner != self' },
  /* 326 */ { kind: 'if', file, line: 1101, column: 12, text: 'revoking' },
  /* 327 */ { kind: 'where', file, line: 1115, column: 25, text: 'owner != self' },
  /* 328 */ { kind: 'if', file, line: 1116, column: 15, text: 'mayRelease()' },
  /* 329 */ { kind: 'when', file, line: 1131, column: 10, text: 'isSite() and not isSilent()', reason: 'this member cannot own the ticket' },
  /* 330 */ { kind: 'if', file, line: 1133, column: 8, text: 'ours and command == ToRevoke' },
  /* 331 */ { kind: 'if', file, line: 1133, column: 58, text: 'ours and mayRelease()' },
  /* 332 */ { kind: 'assign', file, line: 1144, column: 5, text: 'leaving := true', field: 'leaving' },
  /* 333 */ { kind: 'if', file, line: 1145, column: 8, text: 'handsOverOnShutdown() and not config.floating and leader == Some(self)' },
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

/** spec/ticket/ticket.mu:144 */
export const Ticket: Machine<TicketConfig, TicketState, {
  hears: Resume
    | Standing
    | SiteReported
    | SiteUnavailable
    | GrantFound
    | Consulted
    | GrantTicket
    | RevokeTicket
    | ReleaseTicket
    | ShutDown,
  emits: WriteTicket
    | Consult
    | Elected
    | Answered
    | Delegate
    | DrainTicket
    | HandedOver
    | RevokeCompleted
    | MayExit
    | Declined
    | Renewing,
  messages: AskStatus
    | MyIndex
    | RequestVote
    | VoteFor
    | Rejected
    | Ack
    | Heartbeat
    | Update
    | Revoke
    | Forward
    | Forwarded,
}> = {
  kind: 'machine',
  name: 'Ticket',
  module: 'ticket/ticket',
  hash: '545527e30900ca780a9f2641e19090afe14975c3649e0d658dc97d567ba91807',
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
    AskStatusShape,
    MyIndexShape,
    RequestVoteShape,
    VoteForShape,
    RejectedShape,
    AckShape,
    HeartbeatShape,
    UpdateShape,
    RevokeShape,
    ForwardShape,
  ],
  hears: [
    ResumeShape,
    StandingShape,
    SiteReportedShape,
    SiteUnavailableShape,
    GrantFoundShape,
    ConsultedShape,
    GrantTicketShape,
    RevokeTicketShape,
    ReleaseTicketShape,
    ShutDownShape,
  ],
  sends: [
    AskStatusShape,
    VoteForShape,
    RequestVoteShape,
    RejectedShape,
    HeartbeatShape,
    UpdateShape,
    RevokeShape,
    AckShape,
    MyIndexShape,
    ForwardedShape,
  ],
  emits: [
    WriteTicketShape,
    ConsultShape,
    ElectedShape,
    AnsweredShape,
    DelegateShape,
    DrainTicketShape,
    HandedOverShape,
    RevokeCompletedShape,
    MayExitShape,
    DeclinedShape,
    RenewingShape,
  ],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch, left) => takeStep(rules, context, state, input, watch, left),
  quick: quickStep(rules, copy, settleOfTicket),
}
