// Written by `npm run gen` from spec/ticket.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../src/core/machine.ts'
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
} from '../src/core/ops.ts'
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
import { type Offer, OfferShape, outbids, reclaims, wouldTake } from './ticket/bids.ts'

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
 *
 * Elections only choose who asks for a lease, so bids cannot endanger it. A floating member is a resource of its site's cluster. It
 * starts without stored state on whichever node it runs, and renews the lease that it finds in the cluster.
 *
 * `ticket/convergence` states what holds once faults end. `ticket/cib-writer` decides when the resources of a site have stopped.
 */

const file = 'spec/ticket.mu'
const { delay, div, int, mod, unmatched, valueAt } = partialOps(file)

/** Why an election is held. (spec/ticket.mu:21) */
export type Reason = 'Admin' | 'TicketLost' | 'Reacquire' | 'StepDown'

/** What is to be acknowledged. (spec/ticket.mu:23) */
export type Request = 'OfHeartbeat' | 'OfUpdate' | 'OfRevoke'

/** spec/ticket.mu:24 */
export type Refusal = 'TermOutdated' | 'TermStillValid' | 'YouOutdated'

/** Whose promise is kept: what boothd does, or that no two sites own a ticket. (spec/ticket.mu:26) */
export type Keeping = 'Booth' | 'Registry'

/**
 * What an operator is told. `Pending`: won, but a site that did not answer may still own it; `Redirect`: ask the owner;
 * `Revoking`: the revoke is stored, and completes when the resources have stopped. (spec/ticket.mu:29)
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
 * resources cannot be observed. `NodeShutDown`: the cluster node beside this member was shut down, so no report will come, and the end
 * of the lease stops whatever other nodes run. `LeftRunning`: it was shut down and left resources active that nothing will stop.
 * (spec/ticket.mu:33)
 */
export type SiteStatus = 'AllStopped' | 'Unobserved' | 'NodeShutDown' | 'LeftRunning'

/** Why an operator's request is refused. `NoTaker`: no other site answers and bids. (spec/ticket.mu:35) */
export type Obstacle =
  | Rec & { readonly kind: 'NoBid' }
  | Rec & { readonly kind: 'NoQuorum' }
  | Rec & { readonly kind: 'HandlerFailed' }
  | Rec & { readonly kind: 'PrerequisiteFailed'; readonly name: string }
  | Rec & { readonly kind: 'NoTaker' }

/** What only the owner can do. (spec/ticket.mu:37) */
export type Command = 'ToRevoke' | 'ToRelease'

/** spec/ticket.mu:38 */
export type Progress = 'Accepted' | 'Completed' | 'NotOwner' | 'Unwanted'

/** `validFor` is what is left of the owner's lease, as far as the sender knows. (spec/ticket.mu:41) */
export type AskStatus = Rec & { readonly kind: 'AskStatus' }

/** `vacant`: the ticket has lost its owner, and is not revoked. (spec/ticket.mu:43) */
export type MyIndex = Rec & {
  readonly kind: 'MyIndex'
  readonly leader: NodeId | null
  readonly term: number
  readonly validFor: number
  readonly vacant: boolean
}

/** `lastOwned` is the sender's variable of that name. Only members of a registry send it. (spec/ticket.mu:45) */
export type RequestVote = Rec & {
  readonly kind: 'RequestVote'
  readonly term: number
  readonly reason: Reason
  readonly lastOwned: number | null
}

/** For nobody: an owner gives the ticket away. (spec/ticket.mu:47) */
export type VoteFor = Rec & {
  readonly kind: 'VoteFor'
  readonly leader: NodeId | null
  readonly term: number
  readonly offer: Offer | null
}

/** `round` says which heartbeat is acknowledged. boothd has none, and says 0. (spec/ticket.mu:49) */
export type Heartbeat = Rec & {
  readonly kind: 'Heartbeat'
  readonly term: number
  readonly validFor: number
  readonly round: number
}

/** spec/ticket.mu:50 */
export type Update = Rec & { readonly kind: 'Update'; readonly term: number; readonly validFor: number }

/**
 * `drained`: the resources of the sender's site have stopped. boothd does not wait for that.
 * (spec/ticket.mu:52)
 */
export type Revoke = Rec & { readonly kind: 'Revoke'; readonly term: number; readonly drained: boolean }

/**
 * `blank`: the sender started without stored state, and may have forgotten a lease that it promised to another site.
 * (spec/ticket.mu:54)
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

/** spec/ticket.mu:55 */
export type Rejected = Rec & {
  readonly kind: 'Rejected'
  readonly result: Refusal
  readonly leader: NodeId | null
  readonly term: number
  readonly validFor: number
}

/** An operator's command for the owner of this term. boothd does not know it. (spec/ticket.mu:57) */
export type Forward = Rec & { readonly kind: 'Forward'; readonly command: Command; readonly term: number }

/** spec/ticket.mu:58 */
export type Forwarded = Rec & { readonly kind: 'Forwarded'; readonly command: Command; readonly progress: Progress }

/** `immediate`: although a site that does not answer may own it. (spec/ticket.mu:61) */
export type GrantTicket = Rec & { readonly kind: 'GrantTicket'; readonly immediate: boolean }

/** spec/ticket.mu:62 */
export type RevokeTicket = Rec & { readonly kind: 'RevokeTicket' }

/** Stop the resources, and let another site take over. (spec/ticket.mu:64) */
export type ReleaseTicket = Rec & { readonly kind: 'ReleaseTicket' }

/** spec/ticket.mu:65 */
export type Answered = Rec & { readonly kind: 'Answered'; readonly result: Result }

/** spec/ticket.mu:66 */
export type Declined = Rec & { readonly kind: 'Declined'; readonly obstacle: Obstacle }

/** The end of a revoke and of a release, also at a member that forwarded it. (spec/ticket.mu:68) */
export type RevokeCompleted = Rec & { readonly kind: 'RevokeCompleted' }

/** spec/ticket.mu:69 */
export type HandedOver = Rec & { readonly kind: 'HandedOver' }

/** The member is asked to exit, and does so after `MayExit`. (spec/ticket.mu:71) */
export type ShutDown = Rec & { readonly kind: 'ShutDown' }

/** spec/ticket.mu:72 */
export type MayExit = Rec & { readonly kind: 'MayExit' }

/**
 * Into the CIB of this site: whether it may run what depends on the ticket. `awaited`: `SiteReported` is to follow this revocation.
 * (spec/ticket.mu:74)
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
 * (spec/ticket.mu:76)
 */
export type DrainTicket = Rec & { readonly kind: 'DrainTicket'; readonly term: number; readonly validFor: number }

/** The answer to the latest revocation or `DrainTicket`. (spec/ticket.mu:78) */
export type SiteReported = Rec & { readonly kind: 'SiteReported'; readonly status: SiteStatus }

/**
 * Every node of the site has been shut down for as long as a lease lasts, and nothing is active there.
 * (spec/ticket.mu:80)
 */
export type SiteUnavailable = Rec & { readonly kind: 'SiteUnavailable' }

/**
 * At a start, the CIB has the ticket granted: by boothd, or by a member with another state folder.
 * (spec/ticket.mu:82)
 */
export type GrantFound = Rec & { readonly kind: 'GrantFound'; readonly term: number; readonly validFor: number }

/**
 * To a floating member, once: what its predecessor left in the cluster, and at most how long the grant there lasts.
 * `inUse`: the ticket had an owner, or was waiting for one. No other member may remember that.
 * (spec/ticket.mu:85)
 */
export type Resume = Rec & {
  readonly kind: 'Resume'
  readonly term: number
  readonly revoked: boolean
  readonly revoking: boolean
  readonly validFor: number
  readonly inUse: boolean
}

/** spec/ticket.mu:86 */
export type Elected = Rec & { readonly kind: 'Elected'; readonly term: number; readonly voters: SortedSet<NodeId> }

/**
 * From `Candidacy`. Not `willing`: an owner releases the ticket. Not `principal`: another partition may act for this site.
 * `obstacle` is for operators. (spec/ticket.mu:90)
 */
export type Standing = Rec & {
  readonly kind: 'Standing'
  readonly offer: Offer | null
  readonly value: number
  readonly willing: boolean
  readonly principal: boolean
  readonly obstacle: Obstacle | null
}

/** To `Candidacy`, before an election; `byOperator` for a grant. (spec/ticket.mu:92) */
export type Consult = Rec & { readonly kind: 'Consult'; readonly byOperator: boolean }

/**
 * `available`: the cluster of this site answers and could run resources, whatever else stands in the way.
 * (spec/ticket.mu:94)
 */
export type Consulted = Rec & {
  readonly kind: 'Consulted'
  readonly obstacle: Obstacle | null
  readonly available: boolean
}

/** spec/ticket.mu:95 */
export type Renewing = Rec & { readonly kind: 'Renewing' }

/** To `Forwarder`. (spec/ticket.mu:97) */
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
const AskStatus$ = maker<AskStatus>('kind')
const MyIndex$ = maker<MyIndex>('kind', 'leader', 'term', 'validFor', 'vacant')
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
 * Whether a datagram that its key vouches for is recent enough; all in seconds. boothd also takes an old one that is newer than
 * the last it saw, and so believes a captured one after a restart. (spec/ticket.mu:101)
 */
export function recent(sent: number, now: number, maxtimeskew: number): boolean {
  return Math.max(int(sent - now, '101:62'), int(now - sent, '101:74')) <= maxtimeskew
}

/** How often an owner renews its lease: half way, unless that is said. (spec/ticket.mu:104) */
export function renewalOf(said: number, expire: number): number {
  return said > 0 ? said : div(expire, 2, '104:88')
}

/** boothd starts only if all tries to reach a member end before the next renewal. (spec/ticket.mu:107) */
export function triesFit(timeout: number, retries: number, renewal: number): boolean {
  return int(timeout * int(retries + 1, '107:84'), '107:73') < renewal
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
  /** For `Registry`: the least time until a site asks again for a ticket whose lease was about to end. */
  readonly recheck: number
  /** Whether a cluster answers with `SiteReported`. */
  readonly reports: boolean
  /** Whether the stack has `Candidacy` and `Forwarder`. */
  readonly assisted: boolean
  readonly floating: boolean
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
  /** An operator took it back: nobody is to take it over. */
  readonly revoked: boolean
  /**
   * The latest term that is known to have had an owner. With `revoked`, it is the term that the revoke ended. Failed elections raise
   * `term` but not this, so it tells whether a revoke came before or after a grant.
   */
  readonly lastOwned: number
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
  /**
   * `active` comes from before the start. The machine may have rebooted since, and then there is nothing left to protect.
   */
  readonly unverified: boolean
  /** A shutdown waits for the resources to stop. */
  readonly leaving: boolean
  readonly retired: boolean
  /** So does a release. */
  readonly releasing: boolean
  /** As of the last `Standing`. */
  readonly offer: Offer | null
  readonly value: number
  readonly willing: boolean
  readonly principal: boolean
  /** A floating member has heard `Resume`. */
  readonly resumed: boolean
  /** An election waits for `Consulted`. */
  readonly consulting: boolean
  /** The site that lost or released the ticket: an election does not wait for it. */
  readonly former: NodeId | null
  /** How many elections this site has left to a better bidder since the ticket had an owner. */
  readonly deferred: number
  /** For `Registry`: the last term in which this member voted for another site, or won, and for whom. */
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
  /** The sites that would take the ticket, and in which round they last said so. */
  readonly takers: SortedMap<NodeId, number>
  /** The sites that want it back, and since which round. */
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

/** The end of a grant from before the start. */
const inherited: Named = inherited$({ kind: 'inherited' })

/** A site that has released the ticket lets the others go first. */
const abstain: Named = abstain$({ kind: 'abstain' })

const announce: Named = announce$({ kind: 'announce' })

/** A fail-back that brought the ticket back here is not tried again until then. */
const damping: Named = damping$({ kind: 'damping' })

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
    .with('damping', () => ignoring('it only measures the time'))
    .with('announce', () => x => onAnnounce(x))
    .with('SiteReported', () => (x, { body }) => onSiteReported(x, body as SiteReported))
    .with('SiteUnavailable', () => x => onSiteUnavailable(x))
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
      .with('Init', 'Follower', () => ignoring('nothing was asked'))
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
    .with('ReleaseTicket', () => x => onReleaseTicket(x))
    .with('Forward', () => (x, { body, from }) => onForward(x, body as Forward, from))
    .with('ShutDown', () => x => onShutDown(x))
    .otherwise(() => ignoring('not handled here'))
}

/** spec/ticket.mu:266 */
function onStart(x: TicketWork): void {
  const { config, self, state } = x
  if (x.asked(154, config.volatile || config.floating)) {
    forget(x)
  }
  if (!x.asked(155, !config.floating)) return x.refuse(155) // it waits for what the cluster knows
  if (x.asked(156, state.leader !== null || state.revoked || state.vacant && !isSite(x))) {
    state.committed = x.wrote(157, state.term)
  }
  if (x.asked(158, strict(x) && state.leader === self)) {
    state.vacant = x.wrote(159, true)
  }
  if (x.asked(160, isBlank(x))) {
    x.arm(amnesia, delay(int(config.expire + config.acquireAfter, '240:19'), '271:20'))
  }
  if (x.asked(161, state.granted || isBlank(x) && config.reports)) {
    state.active = x.wrote(162, true)
  }
  state.unverified = x.wrote(163, strict(x) && state.active && config.assisted)
  if (x.asked(164, strict(x) && state.active)) {
    x.arm(hold, delay(int(config.expire + config.acquireAfter, '236:16'), '274:30'))
  }
  if (x.asked(165, state.granted && !strict(x))) {
    x.arm(inherited, config.expire)
  } else if (x.asked(166, state.active)) {
    write(x, false)
  }
  if (x.asked(167, strict(x) && state.revoked)) {
    x.arm(stopping, config.acquireAfter)
  }
  if (x.asked(168, state.leader !== null && state.leader !== self)) {
    x.become(169, 'Follower')
    if (x.asked(170, strict(x))) {
      state.pledged = x.wrote(171, state.term)
    }
    x.arm(expires, delay(strict(x) ? int(config.expire + config.acquireAfter, '282:40') : config.expire, '282:7'))
  } else {
    x.arm(again, config.timeout)
  }
  x.send(AskStatus$({ kind: 'AskStatus' }), others(x))
}

/** spec/ticket.mu:301 */
function onAmnesia(x: TicketWork): void {
  const { state } = x
  state.complete = x.wrote(172, true)
}

/** spec/ticket.mu:305 */
function onResume(
  x: TicketWork,
  { term: last2, revoked: wasRevoked, revoking: wasRevoking, validFor, inUse }: Resume,
): void {
  const { config, state } = x
  if (!x.asked(173, config.floating && !state.resumed)) return x.refuse(173) // it has its own state
  state.resumed = x.wrote(174, true)
  state.revoked = x.wrote(175, wasRevoked)
  state.revoking = x.wrote(176, wasRevoking)
  state.vacant = x.wrote(177, inUse && !state.revoked)
  if (x.asked(178, inUse || state.revoked)) {
    state.lastOwned = x.wrote(179, last2)
  }
  if (x.asked(180, state.revoked)) {
    state.term = x.wrote(181, last2)
    state.committed = x.wrote(182, last2)
    x.arm(stopping, config.acquireAfter)
  }
  state.active = x.wrote(183, true)
  if (x.asked(184, state.principal)) {
    speak(x)
  }
  if (x.asked(185, state.principal && validFor > 0 && !state.revoked)) {
    recover(x)
    state.granted = x.wrote(186, true)
    state.vacant = x.wrote(187, true)
    x.arm(inherited, delay(Math.min(config.expire, validFor), '324:7'))
    elect(x, 'Reacquire')
  } else {
    write(x, false)
  }
}

/** spec/ticket.mu:352 */
function onStanding(x: TicketWork, { offer: now, value: bid, willing: wants, principal: acts }: Standing): void {
  const { config, self, state } = x
  const wasSilent = isSilent(x)
  if (x.asked(188, !same(now, state.offer) && state.phase === 'Follower' && has(state.armed, expires))) {
    x.send(AskStatus$({ kind: 'AskStatus' }), state.leader ?? self)
  }
  state.offer = x.wrote(189, now)
  state.value = x.wrote(190, bid)
  state.willing = x.wrote(191, wants)
  state.principal = x.wrote(192, acts)
  if (x.asked(193, isSilent(x) && !wasSilent)) {
    fallSilent(x)
  } else if (x.asked(194, wasSilent && !isSilent(x))) {
    speak(x)
  }
  if (x.asked(195, state.phase === 'Leader' && !state.willing)) {
    release(x)
  }
  // it asks for nothing
  if (!x.asked(196, now !== null && wouldTake(now) && state.leader === null && !state.revoked)) return x.refuse(196)
  state.vacant = x.wrote(197, true)
  if (x.asked(198, state.phase === 'Init' && !has(state.armed, again))) {
    x.arm(again, config.timeout)
  }
  if (x.asked(199, state.phase === 'Follower' && !has(state.armed, again) && !state.consulting)) {
    x.arm(delayTimer, 0, delay(Math.min(1000, config.timeout), '368:68', 0))
  }
}

/** spec/ticket.mu:389 */
function onAbstain(x: TicketWork): void {
  const { config, state } = x
  if (x.asked(200, state.leader === null && !has(state.armed, again))) {
    x.arm(delayTimer, 0, delay(Math.min(1000, config.timeout), '390:46', 0))
  }
}

/** spec/ticket.mu:395 */
function onAnnounce(x: TicketWork): void {
  const { config, state } = x
  // the lease will expire for whoever has not heard
  if (!x.asked(201, state.retry < config.retries)) return x.refuse(201)
  state.retry = x.wrote(202, int(state.retry + 1, '397:14'))
  announceRelease(x)
}

/** spec/ticket.mu:431 */
function onSiteReported(x: TicketWork, { status }: SiteReported): void {
  const { state } = x
  // the ticket is granted again
  if (!x.asked(203, !state.granted || state.revoking || state.leaving || state.releasing)) return x.refuse(203)
  if (status === 'AllStopped') {
    state.active = x.wrote(204, false)
  } else if (status === 'Unobserved') {
    allowForStop(x)
  } else if (status === 'NodeShutDown') {
    exit(x)
  } else {
    x.ignore('the owner keeps the ticket until a node is back')
  }
  if (x.asked(205, among<SiteStatus>(status, 'AllStopped', 'LeftRunning'))) {
    state.unverified = x.wrote(206, false)
  }
  handOver(x)
}

/** spec/ticket.mu:442 */
function onSiteUnavailable(x: TicketWork): void {
  if (!x.asked(207, strict(x) && mayRelease(x))) return x.refuse(207) // no other site would take it
  release(x)
}

/** spec/ticket.mu:446 */
function onGrace(x: TicketWork): void {
  const { state } = x
  state.active = x.wrote(208, false)
  handOver(x)
}

/** spec/ticket.mu:450 */
function onHold(x: TicketWork): void {
  const { state } = x
  if (x.asked(209, state.phase !== 'Leader')) {
    exit(x)
  }
}

/** spec/ticket.mu:454 */
function onGrantFound(x: TicketWork, { term: theirs, validFor }: GrantFound): void {
  const { config, self, state } = x
  if (x.asked(210, state.phase === 'Init' && state.leader === null && !state.revoked)) {
    state.leader = x.wrote(211, self)
    state.term = x.wrote(212, Math.max(state.term, theirs))
    state.committed = x.wrote(213, state.term)
    state.lastOwned = x.wrote(214, Math.max(state.lastOwned, theirs))
    x.arm(again, config.timeout)
  }
  if (!x.asked(215, state.phase !== 'Leader')) return x.refuse(215) // the next renewal replaces it
  state.active = x.wrote(216, true)
  if (x.asked(217, strict(x) || state.leader !== null && state.leader !== self || state.revoked)) {
    write(x, false)
  } else {
    state.granted = x.wrote(218, true)
    x.arm(inherited, delay(Math.min(config.expire, validFor), '468:7'))
  }
}

/** spec/ticket.mu:471 */
function onInherited(x: TicketWork): void {
  write(x, false)
}

/** spec/ticket.mu:475 */
function onAskStatus(x: TicketWork, peer: NodeId): void {
  const { config, state } = x
  if (!x.asked(219, !isSilent(x))) return x.refuse(219) // another partition may act for this site
  x.send(
    MyIndex$({
      kind: 'MyIndex',
      leader: state.leader,
      term: state.term,
      validFor: x.left('spec/ticket.mu:480:17', expires),
      vacant: state.vacant && state.leader === null && state.committed >= 0,
    }),
    peer,
  )
  if (x.asked(
    220,
    strict(x) &&
      config.assisted &&
      state.phase === 'Leader' &&
      state.asked !== 'OfHeartbeat' &&
      has(config.sites, peer),
  )) {
    beat(x)
  }
}

/** spec/ticket.mu:490 */
function onMyIndex(
  x: TicketWork,
  { leader: owner, term: theirs, validFor, vacant: unowned }: MyIndex,
  peer: NodeId,
): void {
  const { config, self, state } = x
  if (!x.asked(221, !isSilent(x))) return x.refuse(221) // another partition may act for this site
  if (x.asked(
    222,
    strict(x) && (unowned || owner === self) && state.phase === 'Init' && state.committed < 0 && isSite(x),
  )) {
    state.vacant = x.wrote(223, true)
    skipTo(x, theirs)
    x.arm(again, config.timeout)
  }
  if (!x.asked(224, validFor > 0 && !isOver(x, theirs))) return x.refuse(224) // it knows nothing of an owner
  if (!x.asked(225, !has(state.armed, expires))) return x.refuse(225) // there is a lease here
  matched: {
    if (owner === null) {
      x.ignore('nobody owns it')
      break matched
    }
    if (owner !== null) {
      if (x.asked(226, owner === self)) {
        x.ignore('it is about an earlier life of ours')
        break matched
      }
    }
    if (owner !== null) {
      follow(x, owner, theirs, Math.min(config.expire, validFor), peer)
      break matched
    }
    unmatched('500:5')
  }
}

/** spec/ticket.mu:557 */
function onExpiresInFollower(x: TicketWork): void {
  const { config } = x
  if (x.asked(227, strict(x) || config.acquireAfter === 0)) {
    lose(x, 'TicketLost')
  } else {
    x.arm(lost, config.acquireAfter)
  }
}

/** spec/ticket.mu:560 */
function onLost(x: TicketWork): void {
  lose(x, 'TicketLost')
}

/** spec/ticket.mu:561 */
function onExpiresInLeader(x: TicketWork): void {
  const { config, state } = x
  if (x.asked(228, strict(x) && state.active)) {
    x.arm(hold, delay(Math.max(x.left('spec/ticket.mu:562:47', hold), config.acquireAfter), '562:30'))
  }
  lose(x, 'Reacquire')
}

/** spec/ticket.mu:582 */
function onDelay(x: TicketWork): void {
  const { state } = x
  elect(x, state.reason)
}

/**
 * A member that has restarted without its cluster could neither run the service nor ever release the ticket. It lets the lease
 * expire, as if it had stayed down. (spec/ticket.mu:604)
 */
function onConsulted(x: TicketWork, { obstacle, available }: Consulted): void {
  const { config, self, state } = x
  if (!x.asked(229, state.consulting)) return x.refuse(229) // it is decided
  state.consulting = x.wrote(230, false)
  matched: {
    if (obstacle === null) {
      campaign(x, state.reason)
      break matched
    }
    if (obstacle !== null) {
      if (x.asked(231, isStopping(x) && (available || !state.unverified))) {
        campaign(x, state.reason)
        break matched
      }
    }
    if (obstacle !== null) {
      if (x.asked(232, state.reason === 'Admin')) {
        x.emit(Declined$({ kind: 'Declined', obstacle }))
        state.forced = x.wrote(233, false)
        x.cancel(commit)
        state.reason = x.wrote(234, 'TicketLost')
      }
      if (x.asked(235, strict(x) && state.phase === 'Init' && state.leader === self)) {
        state.leader = x.wrote(236, null)
      }
      if (x.asked(237, state.vacant || state.phase === 'Follower' && !state.revoked)) {
        x.arm(again, config.timeout)
      }
      break matched
    }
    unmatched('607:5')
  }
}

/** spec/ticket.mu:645 */
function onRequestVote(
  x: TicketWork,
  { term: theirs, reason: why, lastOwned: theirOwned }: RequestVote,
  peer: NodeId,
): void {
  const { self, state } = x
  if (!x.asked(238, !isSilent(x))) return x.refuse(238) // another partition may act for this site
  const owned = has(state.armed, expires) && state.leader !== peer
  const givenAway = why === 'StepDown' && state.leader !== self && !strict(x)
  if (x.asked(239, state.revoked && (theirOwned ?? -1) > state.lastOwned)) {
    learnOfGrant(x, theirOwned ?? -1)
  }
  const outdated: boolean = (theirOwned !== null
    ? why !== 'Admin'
    : why === 'TicketLost' || strict(x) && why === 'Reacquire' && theirs <= state.committed) as boolean
  if (x.asked(240, state.revoked && outdated)) {
    x.send(
      Rejected$({
        kind: 'Rejected',
        result: 'YouOutdated',
        leader: null,
        term: strict(x) ? state.lastOwned : state.term,
        validFor: 0,
      }),
      peer,
    )
  } else if (x.asked(241, owned && !givenAway)) {
    reject(x, 'TermStillValid', peer)
  } else if (x.asked(242, theirs < state.term || strict(x) && has(state.armed, expires) && theirs <= state.pledged)) {
    reject(x, 'TermOutdated', peer)
  } else if (x.asked(243, !has(state.armed, hold))) {
    vote(x, peer, theirs)
  }
}

/** spec/ticket.mu:707 */
function onVoteForInCandidate(
  x: TicketWork,
  { leader: choice, term: theirs, offer: rival }: VoteFor,
  peer: NodeId,
): void {
  const { config, self, state } = x
  if (!x.asked(244, choice !== null && theirs === state.term)) return x.refuse(244) // it is not about this election
  state.votes = x.wrote(245, merge(mapOf<NodeId, NodeId>([[peer, choice ?? peer]]), state.votes))
  const open = state.reason !== 'Admin' && !state.granted && !state.revoking && !isStopping(x)
  if (x.asked(246, open && outbids(rival, state.offer, precedes(x, peer, self)) && state.deferred <= config.retries)) {
    state.deferred = x.wrote(247, int(state.deferred + 1, '713:19'))
    state.votedFor = x.wrote(248, null)
    state.committed = x.wrote(249, state.term)
    x.become(250, 'Follower')
    x.arm(again, delay(int(3 * config.timeout, '717:21'), '717:7'))
  } else if (x.asked(251, subset(awaited(x), keysOf(state.votes)) && int(2 * mine(x), '718:48') > size(members(x)))) {
    win(x)
  }
}

/** spec/ticket.mu:726 */
function onVoteForInFollower(x: TicketWork, { leader: choice, term: theirs }: VoteFor, peer: NodeId): void {
  const { state } = x
  // the election is over
  if (!x.asked(
    252,
    choice === null && state.leader === peer && theirs === state.term && theirs >= state.pledged,
  )) return x.refuse(252)
  lose(x, 'StepDown')
}

/** spec/ticket.mu:734 */
function onAgainInCandidate(x: TicketWork): void {
  const { config, state } = x
  if (x.asked(253, int(2 * mine(x), '735:8') > size(members(x)))) {
    win(x)
  } else {
    if (x.asked(254, int(2 * mine(x), '739:10') === size(state.votes) || strict(x) && mine(x) < size(state.votes))) {
      state.committed = x.wrote(255, state.term)
    }
    x.become(256, 'Follower')
    state.votedFor = x.wrote(257, null)
    x.arm(delayTimer, 0, delay(Math.min(1000, config.timeout), '742:7', 0))
  }
}

/** spec/ticket.mu:746 */
function onRejectedInCandidate(
  x: TicketWork,
  { result, leader: owner, term: theirs, validFor }: Rejected,
  peer: NodeId,
): void {
  const { config, self, state } = x
  matched: {
    {
      if (x.asked(258, strict(x) && result === 'TermOutdated' && theirs < state.term)) {
        x.ignore('it answers an earlier request')
        break matched
      }
    }
    if (owner === null) {
      if (x.asked(259, strict(x) && result === 'YouOutdated' && theirs < state.lastOwned)) {
        x.ignore('it was granted again since')
        break matched
      }
    }
    if (owner !== null) {
      if (x.asked(260, owner === self)) {
        // it takes us for the owner, and will see
        if (!x.asked(261, strict(x) && result === 'TermOutdated' && theirs >= state.term)) return x.refuse(261)
        skipTo(x, theirs)
        campaign(x, state.reason)
        break matched
      }
    }
    if (owner !== null) {
      if (x.asked(262, strict(x) && state.reason === 'StepDown' && state.former === owner)) {
        x.ignore('it has not heard of the release yet')
        break matched
      }
    }
    if (owner !== null) {
      if (x.asked(263, state.revoked && isOver(x, theirs) && result === 'TermStillValid')) {
        x.ignore('it has missed the revoke')
        break matched
      }
    }
    if (owner !== null) {
      follow(x, owner, theirs, Math.max(validFor, strict(x) ? config.recheck : config.timeout), peer)
      break matched
    }
    if (owner === null) {
      if (x.asked(264, result === 'YouOutdated')) {
        x.become(265, 'Init')
        settle(x, null)
        state.revoked = x.wrote(266, true)
        state.lastOwned = x.wrote(267, Math.max(state.lastOwned, theirs))
        skipTo(x, theirs)
        if (x.asked(268, state.granted)) {
          write(x, false)
        }
        handOver(x)
      } else {
        skipTo(x, theirs)
        x.become(269, 'Follower')
        state.votedFor = x.wrote(270, null)
        x.cancel(again)
        x.arm(delayTimer, 0, delay(Math.min(1000, config.timeout), '774:9', 0))
      }
      break matched
    }
    unmatched('747:5')
  }
}

/**
 * The peer drops the heartbeats of this term, since its own elections or a restart have taken it further. A confirmed owner holds
 * the only lease, so it can continue in a later term without an election. (spec/ticket.mu:780)
 */
function onRejectedInLeader(x: TicketWork, { result, term: theirs }: Rejected): void {
  const { state } = x
  // it answers an earlier request
  if (!x.asked(
    271,
    strict(x) && state.confirmed && result === 'TermOutdated' && theirs >= state.term,
  )) return x.refuse(271)
  if (!x.asked(272, x.left('spec/ticket.mu:782:10', expires) > 0)) return x.refuse(272) // the lease is over
  skipTo(x, int(theirs + 1, '783:12'))
  state.lastOwned = x.wrote(273, state.term)
  beat(x)
}

/** spec/ticket.mu:838 */
function onRenew(x: TicketWork): void {
  const { config } = x
  if (x.asked(274, config.assisted)) {
    x.emit(Renewing$({ kind: 'Renewing' }))
  }
  beat(x)
}

/** spec/ticket.mu:844 */
function onAck(
  x: TicketWork,
  { request, leader: owner, term: theirs, round: theirRound, blank, offer: rival }: Ack,
  peer: NodeId,
): void {
  const { config, self, state } = x
  if (x.asked(
    275,
    state.phase === 'Leader' && request === 'OfHeartbeat' && theirs === state.term && theirRound === state.round,
  )) {
    weigh(x, rival, peer)
  }
  // nobody waits for it
  if (!x.asked(
    276,
    state.asked === request &&
      (theirs === state.term || strict(x) && request === 'OfRevoke' && theirs >= state.lastOwned),
  )) return x.refuse(276)
  // it is for another heartbeat
  if (!x.asked(277, request !== 'OfHeartbeat' || owner === self && theirRound === state.round)) return x.refuse(277)
  // the lease is over
  if (!x.asked(
    278,
    request !== 'OfHeartbeat' ||
      !strict(x) ||
      x.left('spec/ticket.mu:852:52', pledge) > 0 && x.left('spec/ticket.mu:852:74', expires) > 0,
  )) return x.refuse(278)
  state.acked = x.wrote(279, union(state.acked, setOf<NodeId>([peer])))
  if (x.asked(280, blank && strict(x) && !state.confirmed)) {
    state.blanks = x.wrote(281, union(state.blanks, setOf<NodeId>([peer])))
  }
  state.unanswered = x.wrote(282, without(state.unanswered, setOf<NodeId>([peer])))
  if (x.asked(283, subset(config.sites, state.acked))) {
    x.cancel(commit)
  }
  if (x.asked(284, request === 'OfHeartbeat' && isMajority(x, state.acked))) {
    state.unanswered = x.wrote(
      285,
      isSoleOwner(x) && !has(state.armed, commit) ? emptySet<NodeId>() : without(config.sites, state.acked),
    )
    if (x.asked(286, isSoleOwner(x))) {
      confirm(x)
    } else if (x.asked(287, has(state.armed, commit))) {
      x.emit(Answered$({ kind: 'Answered', result: Pending$({ kind: 'Pending' }) }))
    }
  } else if (x.asked(288, request === 'OfUpdate' && !state.granted)) {
    commitTicket(x)
  } else if (x.asked(289, request === 'OfRevoke' && isMajority(x, state.acked))) {
    endRevoke(x, Success$({ kind: 'Success' }))
  }
  if (x.asked(290, same(state.acked, members(x)))) {
    state.asked = x.wrote(291, null)
    x.cancel(again)
  }
}

/** spec/ticket.mu:911 */
function onCommit(x: TicketWork): void {
  commitTicket(x)
}

/** spec/ticket.mu:913 */
function onStopping(x: TicketWork): void {
  commitTicket(x)
}

/** spec/ticket.mu:919 */
function onHeartbeat(x: TicketWork, { term: theirs, validFor, round: theirRound }: Heartbeat, peer: NodeId): void {
  const { state } = x
  if (!x.asked(292, !isSilent(x))) return x.refuse(292) // another partition may act for this site
  const other = state.leader !== null && state.leader !== peer
  if (x.asked(293, isOver(x, theirs))) {
    if (x.asked(294, strict(x))) {
      reject(x, 'TermOutdated', peer)
    }
  } else if (x.asked(295, state.phase === 'Leader' || strict(x) && other && has(state.armed, expires))) {
    reject(x, 'TermStillValid', peer)
  } else if (x.asked(296, other && theirs < state.term)) {
    reject(x, 'TermOutdated', peer)
  } else {
    follow(x, peer, theirs, validFor, peer)
    acknowledge(x, 'OfHeartbeat', theirRound, peer)
  }
}

/** spec/ticket.mu:934 */
function onUpdate(x: TicketWork, { term: theirs, validFor }: Update, peer: NodeId): void {
  const { config, state } = x
  if (!x.asked(297, !isSilent(x))) return x.refuse(297) // another partition may act for this site
  if (!x.asked(298, !isOver(x, theirs))) return x.refuse(298) // its term is over
  if (x.asked(299, state.leader !== null && state.leader !== peer)) {
    reject(x, 'TermStillValid', peer)
  } else {
    follow(
      x,
      peer,
      theirs,
      isBlank(x)
        ? Math.max(config.expire, int(x.left('spec/ticket.mu:943:46', amnesia) - config.acquireAfter, '943:46'))
        : validFor,
      peer,
    )
    recover(x)
    write(x, false)
    acknowledge(x, 'OfUpdate', 0, peer)
  }
}

/** spec/ticket.mu:957 */
function onRevoke(x: TicketWork, { term: theirs, drained }: Revoke, peer: NodeId): void {
  const { config, state } = x
  if (!x.asked(300, !isSilent(x))) return x.refuse(300) // another partition may act for this site
  const unowned = strict(x) && state.leader === null && theirs >= state.lastOwned
  // it is not granted there
  if (!x.asked(301, state.revoked || state.leader === peer || unowned)) return x.refuse(301)
  // it was granted again since
  if (!x.asked(
    302,
    state.revoked || !strict(x) || unowned || theirs >= Math.max(state.term, state.pledged),
  )) return x.refuse(302)
  if (x.asked(303, !state.revoked)) {
    free(x, theirs)
    if (x.asked(304, strict(x) && !drained)) {
      x.arm(stopping, config.acquireAfter)
    }
    if (x.asked(305, state.revoking)) {
      handOver(x)
    }
  }
  if (x.asked(306, strict(x))) {
    skipTo(x, theirs)
    state.lastOwned = x.wrote(307, Math.max(state.lastOwned, theirs))
  }
  acknowledge(x, 'OfRevoke', 0, peer)
}

/** spec/ticket.mu:987 */
function onAgainInInit(x: TicketWork): void {
  const { config, self, state } = x
  if (x.asked(308, state.leader === self)) {
    elect(x, 'Reacquire')
  } else if (x.asked(309, state.asked === null && (state.vacant || state.revoking))) {
    elect(x, state.reason === 'Reacquire' && has(state.armed, hold) ? 'Reacquire' : 'TicketLost')
  } else if (x.asked(310, config.floating && state.committed < 0)) {
    x.send(AskStatus$({ kind: 'AskStatus' }), others(x))
    x.arm(again, config.renewalFreq)
  } else {
    repeat(x)
  }
}

/** spec/ticket.mu:1000 */
function onAgainInFollower(x: TicketWork): void {
  const { state } = x
  elect(x, state.reason)
}

/** spec/ticket.mu:1001 */
function onAgainInLeader(x: TicketWork): void {
  repeat(x)
}

/** spec/ticket.mu:1020 */
function onGrantTicket(x: TicketWork, { immediate }: GrantTicket): void {
  const { config, state } = x
  if (x.asked(311, !isSite(x))) {
    x.emit(Answered$({ kind: 'Answered', result: NoSite$({ kind: 'NoSite' }) }))
  } else if (x.asked(312, isSilent(x))) {
    x.emit(Declined$({ kind: 'Declined', obstacle: NoQuorum$({ kind: 'NoQuorum' }) }))
  } else if (x.asked(313, state.leader !== null || state.revoking)) {
    x.emit(Answered$({ kind: 'Answered', result: Overgrant$({ kind: 'Overgrant' }) }))
  } else {
    x.emit(Answered$({ kind: 'Answered', result: More$({ kind: 'More' }) }))
    state.forced = x.wrote(314, immediate && strict(x))
    if (x.asked(315, immediate)) {
      x.cancel(commit)
      x.cancel(stopping)
    } else {
      x.arm(commit, delay(int(config.expire + config.acquireAfter, '230:18'), '1034:9'))
    }
    if (x.asked(316, state.phase !== 'Candidate')) {
      elect(x, 'Admin')
    }
  }
}

/** spec/ticket.mu:1040 */
function onRevokeTicket(x: TicketWork): void {
  const { config, self, state } = x
  const owner = state.leader
  matched: {
    {
      if (x.asked(317, isSilent(x))) {
        x.emit(Declined$({ kind: 'Declined', obstacle: NoQuorum$({ kind: 'NoQuorum' }) }))
        break matched
      }
    }
    if (owner === null) {
      if (x.asked(318, !state.vacant && !state.revoking && !state.granted)) {
        x.emit(Answered$({ kind: 'Answered', result: Idle$({ kind: 'Idle' }) }))
        break matched
      }
    }
    if (owner === null) {
      if (x.asked(319, !isSite(x))) {
        x.emit(Delegate$({ kind: 'Delegate', command: 'ToRevoke', owners: config.sites, term: state.term }))
        break matched
      }
    }
    if (owner !== null) {
      if (x.asked(320, owner !== self)) {
        refer(x, 'ToRevoke', owner)
        break matched
      }
    }
    {
      revoke(x)
      if (x.asked(321, state.revoking)) {
        x.emit(Answered$({ kind: 'Answered', result: Revoking$({ kind: 'Revoking' }) }))
      }
      break matched
    }
  }
}

/** spec/ticket.mu:1059 */
function onReleaseTicket(x: TicketWork): void {
  const { self, state } = x
  const owner = state.leader
  matched: {
    if (owner === null) {
      x.emit(Answered$({ kind: 'Answered', result: Idle$({ kind: 'Idle' }) }))
      break matched
    }
    if (owner !== null) {
      if (x.asked(322, owner !== self)) {
        refer(x, 'ToRelease', owner)
        break matched
      }
    }
    {
      if (x.asked(323, mayRelease(x))) {
        release(x)
      } else {
        x.emit(Declined$({ kind: 'Declined', obstacle: NoTaker$({ kind: 'NoTaker' }) }))
      }
      break matched
    }
  }
}

/** The sender asks again until it is completed. (spec/ticket.mu:1077) */
function onForward(x: TicketWork, { command, term: theirs }: Forward, peer: NodeId): void {
  const { self, state } = x
  if (!x.asked(324, isSite(x) && !isSilent(x))) return x.refuse(324) // it owns nothing
  const ours = theirs >= state.committed &&
    (state.leader === self || command === 'ToRevoke' && state.leader === null && state.vacant)
  if (x.asked(325, ours && command === 'ToRevoke')) {
    revoke(x)
  } else if (x.asked(326, ours && mayRelease(x))) {
    release(x)
  }
  const progress: Progress = command === 'ToRevoke'
    ? state.revoking ? 'Accepted' : state.revoked ? 'Completed' : 'NotOwner'
    : state.releasing ? 'Accepted' : state.leader !== self ? 'Completed' : ours ? 'Unwanted' : 'NotOwner'
  x.send(Forwarded$({ kind: 'Forwarded', command, progress }), peer)
}

/**
 * boothd leaves the ticket to its site when it exits, and so does a floating member. Otherwise the owner hands it over.
 * (spec/ticket.mu:1090)
 */
function onShutDown(x: TicketWork): void {
  const { config, self, state } = x
  state.leaving = x.wrote(327, true)
  if (x.asked(328, strict(x) && !config.floating && state.leader === self)) {
    drain(x)
  } else {
    exit(x)
  }
}

/** spec/ticket.mu:289 */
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
 * Without fencing the member of another partition may have made promises until it noticed the split, which `acquireAfter` covers.
 * (spec/ticket.mu:332)
 */
function speak(x: TicketWork): void {
  const { config, state } = x
  x.become(9, 'Init')
  state.complete = x.wrote(10, false)
  if (x.asked(11, !state.revoked)) {
    state.committed = x.wrote(12, -1)
  }
  x.arm(amnesia, delay(int(config.expire + int(2 * config.acquireAfter, '336:37'), '336:21'), '336:5'))
  if (x.asked(13, state.active)) {
    x.arm(hold, delay(int(config.expire + config.acquireAfter, '236:16'), '337:17'))
  }
  x.send(AskStatus$({ kind: 'AskStatus' }), others(x))
  x.arm(again, config.timeout)
}

/** It tells nobody: the principal partition may go on with the same lease. (spec/ticket.mu:343) */
function fallSilent(x: TicketWork): void {
  x.become(14, 'Init')
  settle(x, null)
  x.cancel(amnesia)
  write(x, false)
}

/** spec/ticket.mu:371 */
function ownOffer(x: TicketWork): Offer | null {
  const { state } = x
  return has(state.armed, abstain) ? null : state.offer
}

/** A site has to claim the ticket at two renewals, so that a short contact moves nothing. (spec/ticket.mu:374) */
function weigh(x: TicketWork, theirs: Offer | null, peer: NodeId): void {
  const { config, state } = x
  if (!x.asked(15, config.assisted && has(config.sites, peer))) return // it cannot own the ticket
  state.takers = x.wrote(
    16,
    wouldTake(theirs)
      ? merge(state.takers, mapOf<NodeId, number>([[peer, state.round]]))
      : dropKeys(state.takers, setOf<NodeId>([peer])),
  )
  state.claims = x.wrote(
    17,
    reclaims(theirs, state.value)
      ? merge(mapOf<NodeId, number>([[peer, state.round]]), state.claims)
      : dropKeys(state.claims, setOf<NodeId>([peer])),
  )
  // it stays here
  if (!x.asked(
    18,
    (get(state.claims, peer) ?? state.round) !== state.round && !has(state.armed, damping) && !state.releasing,
  )) return
  x.arm(damping, delay(int(5 * config.expire, '247:19'), '379:5'))
  release(x)
}

/** spec/ticket.mu:383 */
function release(x: TicketWork): void {
  const { state } = x
  if (!x.asked(19, !state.releasing)) return // it is under way
  state.releasing = x.wrote(20, true)
  drain(x)
}

/** spec/ticket.mu:400 */
function announceRelease(x: TicketWork): void {
  const { config, state } = x
  const last2 = state.released
  if (last2 === null) {
    // the ticket has an owner again
  } else {
    x.send(VoteFor$({ kind: 'VoteFor', leader: null, term: last2, offer: null }), others(x))
    if (x.asked(21, !state.leaving)) {
      x.arm(announce, config.timeout)
    }
  }
}

/** spec/ticket.mu:412 */
function write(x: TicketWork, now: boolean): void {
  const { config, self, state } = x
  if (!x.asked(22, has(config.sites, self))) return // an arbitrator has no CIB
  state.granted = x.wrote(23, now)
  x.emit(WriteTicket$({
    kind: 'WriteTicket',
    granted: now,
    owner: state.leader,
    term: state.term,
    validFor: x.left('spec/ticket.mu:415:73', expires),
    awaited: state.active && !now,
  }))
  x.cancel(inherited)
  if (x.asked(24, now)) {
    state.active = x.wrote(25, true)
    state.unverified = x.wrote(26, false)
    x.cancel(grace)
    x.cancel(hold)
  } else if (x.asked(27, !config.reports)) {
    allowForStop(x)
  }
}

/** spec/ticket.mu:427 */
function allowForStop(x: TicketWork): void {
  const { config, state } = x
  if (x.asked(28, !strict(x))) {
    state.active = x.wrote(29, false)
  } else if (x.asked(30, state.active && !has(state.armed, grace))) {
    x.arm(grace, config.acquireAfter)
  }
}

/**
 * With `Registry` a promise is never shortened, and lasts until the owner has had time to stop. What another follower reports
 * includes that time: if it were added again, two followers would prolong a dead owner's lease for ever.
 * (spec/ticket.mu:510)
 */
function follow(x: TicketWork, owner: NodeId, theirs: number, validFor: number, source: NodeId): void {
  const { config, state } = x
  const margin: number = source === owner ? config.acquireAfter : 0
  const promised: number = strict(x)
    ? Math.max(x.left('spec/ticket.mu:512:41', expires), int(validFor + margin, '512:56'))
    : validFor
  const latest: number = state.leader === owner ? Math.max(state.pledged, theirs) : theirs
  x.become(31, 'Follower')
  settle(x, owner)
  if (x.asked(32, strict(x))) {
    state.pledged = x.wrote(33, latest)
  }
  if (x.asked(34, source === owner)) {
    x.cancel(damping)
  }
  state.revoked = x.wrote(35, false)
  state.term = x.wrote(36, theirs)
  state.lastOwned = x.wrote(37, Math.max(state.lastOwned, theirs))
  x.arm(expires, delay(promised, '521:5'))
  if (x.asked(38, state.granted)) {
    write(x, false)
  }
  state.committed = x.wrote(39, Math.min(state.committed, theirs))
  endRevoke(x, Redirect$({ kind: 'Redirect', owner }))
  exit(x)
}

/** Whatever was under way here is over. (spec/ticket.mu:529) */
function settle(x: TicketWork, owner: NodeId | null): void {
  const { state } = x
  state.leader = x.wrote(40, owner)
  state.votedFor = x.wrote(41, null)
  state.asked = x.wrote(42, null)
  state.acked = x.wrote(43, emptySet<NodeId>())
  state.blanks = x.wrote(44, emptySet<NodeId>())
  state.forced = x.wrote(45, false)
  state.vacant = x.wrote(46, false)
  state.retry = x.wrote(47, 0)
  state.releasing = x.wrote(48, false)
  state.consulting = x.wrote(49, false)
  state.former = x.wrote(50, null)
  state.deferred = x.wrote(51, 0)
  state.released = x.wrote(52, null)
  state.pledged = x.wrote(53, 0)
  x.cancel(announce)
  x.cancel(abstain)
  x.cancel(expires)
  x.cancel(lost)
  x.cancel(again)
  x.cancel(delayTimer)
  x.cancel(renew)
  x.cancel(commit)
  x.cancel(pledge)
}

/** spec/ticket.mu:568 */
function lose(x: TicketWork, why: Reason): void {
  const { config, self, state } = x
  const last2 = state.leader
  state.committed = x.wrote(54, state.term)
  x.become(55, 'Follower')
  settle(x, null)
  state.vacant = x.wrote(56, strict(x))
  if (!x.asked(57, isSite(x))) return // an arbitrator only votes
  write(x, false)
  state.reason = x.wrote(58, why)
  if (x.asked(59, strict(x) && last2 !== self)) {
    state.former = x.wrote(60, last2)
  }
  if (x.asked(61, state.former !== null && size(config.sites) === 2)) {
    elect(x, why)
  } else {
    x.arm(delayTimer, 0, delay(Math.min(1000, config.timeout), '579:76', 0))
  }
}

/** A site that has to finish a revoke, or has the grant already, stands whatever it bids. (spec/ticket.mu:586) */
function elect(x: TicketWork, why: Reason): void {
  const { config, state } = x
  if (!x.asked(62, !state.retired && !isSilent(x) && isSite(x))) return // it cannot own the ticket
  // the other sites go first
  if (!x.asked(63, why === 'Admin' || state.revoking || !has(state.armed, abstain))) return
  if (x.asked(64, config.assisted && !state.revoking && !(strict(x) && state.granted))) {
    if (!x.asked(65, why === 'Admin' || !state.consulting)) return // it has asked
    state.reason = x.wrote(66, why)
    state.consulting = x.wrote(67, true)
    x.emit(Consult$({ kind: 'Consult', byOperator: why === 'Admin' }))
  } else {
    campaign(x, why)
  }
}

/** A term is new when the one before had an owner. (spec/ticket.mu:624) */
function campaign(x: TicketWork, why: Reason): void {
  const { config, self, state } = x
  state.consulting = x.wrote(68, false)
  if (x.asked(69, state.committed >= state.term)) {
    state.term = x.wrote(70, int(state.term + 1, '626:36'))
  }
  state.term = x.wrote(71, Math.max(state.term, int(state.spent + 1, '627:23'), int(state.lastOwned + 1, '627:34')))
  x.become(72, 'Candidate')
  state.leader = x.wrote(73, null)
  state.votedFor = x.wrote(74, self)
  state.votes = x.wrote(75, mapOf<NodeId, NodeId>([[self, self]]))
  state.reason = x.wrote(76, why)
  x.cancel(delayTimer)
  x.cancel(expires)
  x.send(
    RequestVote$({ kind: 'RequestVote', term: state.term, reason: why, lastOwned: strict(x) ? state.lastOwned : null }),
    others(x),
  )
  x.arm(again, config.timeout)
}

/** That term may have had an owner, so the next election is for a later one. (spec/ticket.mu:640) */
function skipTo(x: TicketWork, theirs: number): void {
  const { state } = x
  state.term = x.wrote(77, Math.max(state.term, theirs))
  if (x.asked(78, strict(x))) {
    state.committed = x.wrote(79, state.term)
  }
}

/** This member has missed a grant that followed the revoke. (spec/ticket.mu:667) */
function learnOfGrant(x: TicketWork, owned: number): void {
  const { state } = x
  state.revoked = x.wrote(80, false)
  state.vacant = x.wrote(81, true)
  state.lastOwned = x.wrote(82, owned)
  if (x.asked(83, state.asked === 'OfRevoke')) {
    state.asked = x.wrote(84, null)
  }
}

/** spec/ticket.mu:674 */
function reject(x: TicketWork, why: Refusal, peer: NodeId): void {
  const { state } = x
  x.send(
    Rejected$({
      kind: 'Rejected',
      result: why,
      leader: state.leader,
      term: state.term,
      validFor: x.left('spec/ticket.mu:677:72', expires),
    }),
    peer,
  )
}

/** spec/ticket.mu:679 */
function spend(x: TicketWork, choice: NodeId): void {
  const { state } = x
  state.spent = x.wrote(85, state.term)
  state.spentOn = x.wrote(86, choice)
}

/** Once in each term. Who waits for an election of its own lets this one end first. (spec/ticket.mu:685) */
function vote(x: TicketWork, peer: NodeId, theirs: number): void {
  const { config, self, state } = x
  const newer = theirs > state.term
  if (x.asked(87, newer)) {
    state.term = x.wrote(88, theirs)
    state.votedFor = x.wrote(89, null)
  }
  state.votedFor = x.wrote(90, strict(x) && theirs <= state.spent ? state.spentOn : state.votedFor ?? peer)
  if (x.asked(91, strict(x) && theirs > state.spent && state.votedFor === peer)) {
    spend(x, peer)
  }
  if (x.asked(92, !has(state.armed, expires))) {
    state.leader = x.wrote(93, null)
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
  // nothing else was under way
  if (!x.asked(94, state.phase === 'Follower' || state.phase === 'Candidate' && newer)) return
  if (!x.asked(95, !has(state.armed, expires))) return // its owner asks for it again
  x.become(96, 'Follower')
  x.cancel(delayTimer)
  if (x.asked(97, has(config.sites, self))) {
    x.arm(again, config.timeout)
  }
}

/** spec/ticket.mu:791 */
function win(x: TicketWork): void {
  const { config, self, state } = x
  const safe = !has(state.armed, commit) || subset(config.sites, keysOf(state.votes))
  const waits = x.left('spec/ticket.mu:794:17', commit)
  const vouched = state.forced
  x.emit(Elected$({
    kind: 'Elected',
    term: state.term,
    voters: setOf<NodeId>(pairs(state.votes).filter(([n, choice]) => choice === self).map(([n, choice]) => n)),
  }))
  if (x.asked(98, strict(x))) {
    spend(x, self)
  }
  x.become(99, 'Leader')
  settle(x, self)
  state.forced = x.wrote(100, vouched)
  state.revoked = x.wrote(101, false)
  state.committed = x.wrote(102, state.term)
  state.lastOwned = x.wrote(103, state.term)
  if (x.asked(104, !safe)) {
    x.arm(commit, delay(waits, '804:19'))
  }
  x.arm(
    expires,
    delay(
      strict(x)
        ? int(config.expire - div(int(2 * config.expire, '805:54'), config.drift, '805:54'), '805:38')
        : config.expire,
      '805:5',
    ),
  )
  beat(x)
}

/** spec/ticket.mu:809 */
function beat(x: TicketWork): void {
  const { config, state } = x
  if (x.asked(105, strict(x))) {
    state.takers = x.wrote(106, keepPairs(state.takers, (n, last2) => last2 === state.round))
    state.round = x.wrote(107, mod(int(state.round + 1, '812:17'), config.rounds, '812:16'))
    x.arm(
      pledge,
      delay(int(config.expire - div(int(2 * config.expire, '234:34'), config.drift, '234:34'), '234:18'), '813:7'),
    )
  }
  ask(x, 'OfHeartbeat')
  say(x, 'OfHeartbeat', others(x))
}

/** spec/ticket.mu:819 */
function ask(x: TicketWork, what: Request): void {
  const { config, self, state } = x
  state.asked = x.wrote(108, what)
  state.acked = x.wrote(109, setOf<NodeId>([self]))
  state.blanks = x.wrote(110, isBlank(x) ? setOf<NodeId>([self]) : emptySet<NodeId>())
  state.retry = x.wrote(111, 0)
  x.arm(again, config.timeout)
}

/** spec/ticket.mu:827 */
function say(x: TicketWork, what: Request, whom: SortedSet<NodeId>): void {
  const { config, state } = x
  if (what === 'OfHeartbeat') {
    const valid: number = strict(x) ? config.expire : x.left('spec/ticket.mu:830:57', expires)
    x.send(Heartbeat$({ kind: 'Heartbeat', term: state.term, validFor: valid, round: state.round }), whom)
  } else if (what === 'OfUpdate') {
    x.send(Update$({ kind: 'Update', term: state.term, validFor: x.left('spec/ticket.mu:833:47', expires) }), whom)
  } else {
    x.send(Revoke$({ kind: 'Revoke', term: strict(x) ? state.lastOwned : state.term, drained: strict(x) }), whom)
  }
}

/** With one confirmed owner, no forgotten lease matters. (spec/ticket.mu:876) */
function recover(x: TicketWork): void {
  const { state } = x
  state.complete = x.wrote(112, strict(x))
  x.cancel(amnesia)
}

/** A majority takes this site for the owner, for another lease. (spec/ticket.mu:882) */
function confirm(x: TicketWork): void {
  const { config, state } = x
  x.arm(expires, delay(strict(x) ? x.left('spec/ticket.mu:883:38', pledge) : config.expire, '883:5'))
  x.cancel(pledge)
  state.confirmed = x.wrote(113, true)
  state.forced = x.wrote(114, false)
  recover(x)
  x.arm(renew, config.renewalFreq)
  ask(x, 'OfUpdate')
  say(x, 'OfUpdate', others(x))
  x.cancel(inherited)
  if (x.asked(115, !state.willing)) {
    state.releasing = x.wrote(116, true)
  }
  if (x.asked(117, state.revoking || state.leaving || state.releasing)) {
    drain(x)
  } else if (x.asked(118, has(state.armed, commit) || has(state.armed, stopping))) {
    x.emit(Answered$({ kind: 'Answered', result: Pending$({ kind: 'Pending' }) }))
  } else {
    commitTicket(x)
  }
}

/** spec/ticket.mu:902 */
function commitTicket(x: TicketWork): void {
  const { state } = x
  // another site may own it, or not have stopped yet
  if (!x.asked(119, state.confirmed && !has(state.armed, commit) && !has(state.armed, stopping))) return
  // it is being handed over
  if (!x.asked(120, !state.revoking && !state.leaving && !state.releasing && !state.retired)) return
  if (!x.asked(121, !strict(x) || x.left('spec/ticket.mu:905:26', expires) > 0)) return // the lease is over
  if (x.asked(122, !state.granted)) {
    x.emit(Answered$({ kind: 'Answered', result: Success$({ kind: 'Success' }) }))
  }
  state.unanswered = x.wrote(123, emptySet<NodeId>())
  write(x, true)
}

/** spec/ticket.mu:952 */
function acknowledge(x: TicketWork, request: Request, number2: number, peer: NodeId): void {
  const { state } = x
  if (!x.asked(124, !has(state.armed, hold))) return // resources may still be active here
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

/** spec/ticket.mu:976 */
function free(x: TicketWork, last2: number): void {
  const { state } = x
  state.committed = x.wrote(125, last2)
  state.lastOwned = x.wrote(126, last2)
  x.become(127, 'Init')
  settle(x, null)
  state.revoked = x.wrote(128, true)
  write(x, false)
}

/** spec/ticket.mu:1003 */
function repeat(x: TicketWork): void {
  const { config, state } = x
  const what = state.asked
  if (what === null) {
    // everybody has answered
  } else {
    if (x.asked(129, state.retry < config.retries)) {
      state.retry = x.wrote(130, int(state.retry + 1, '1007:18'))
      say(x, what, without(members(x), state.acked))
      x.arm(again, config.timeout)
    } else {
      state.asked = x.wrote(131, null)
      if (x.asked(132, what === 'OfHeartbeat')) {
        beat(x)
      } else if (x.asked(133, what === 'OfRevoke' && state.revoking)) {
        x.arm(again, config.timeout)
      }
    }
  }
}

/** spec/ticket.mu:1053 */
function revoke(x: TicketWork): void {
  const { state } = x
  if (!x.asked(134, !state.revoking)) return // it is under way
  state.revoking = x.wrote(135, true)
  drain(x)
}

/** spec/ticket.mu:1068 */
function refer(x: TicketWork, command: Command, owner: NodeId): void {
  const { config, state } = x
  if (x.asked(136, config.assisted)) {
    x.emit(Delegate$({ kind: 'Delegate', command, owners: setOf<NodeId>([owner]), term: state.term }))
  } else {
    x.emit(Answered$({ kind: 'Answered', result: Redirect$({ kind: 'Redirect', owner }) }))
  }
}

/** spec/ticket.mu:1095 */
function drain(x: TicketWork): void {
  const { config, state } = x
  // the grant in the cluster has to be renewed first
  if (!x.asked(137, !(strict(x) && has(state.armed, inherited)))) return
  if (x.asked(138, state.granted && config.reports)) {
    x.emit(DrainTicket$({ kind: 'DrainTicket', term: state.term, validFor: x.left('spec/ticket.mu:1098:40', expires) }))
  } else if (x.asked(139, state.granted)) {
    write(x, false)
  }
  handOver(x)
}

/** Completes whatever waited for the resources to stop. (spec/ticket.mu:1106) */
function handOver(x: TicketWork): void {
  const { config, self, state } = x
  if (!x.asked(140, !state.active)) return // resources may still be active
  x.cancel(hold)
  x.cancel(grace)
  if (x.asked(141, state.revoking && state.leader === self)) {
    free(x, state.term)
  } else if (x.asked(142, (state.leaving || state.releasing) && state.leader === self)) {
    lose(x, 'StepDown')
    x.cancel(delayTimer)
    state.released = x.wrote(143, state.term)
    announceRelease(x)
    if (x.asked(144, !state.leaving)) {
      x.arm(
        abstain,
        delay(
          int(int(config.timeout * int(config.retries + 1, '244:37'), '244:19') + config.timeout, '244:19'),
          '1117:24',
        ),
      )
    }
    state.term = x.wrote(145, int(state.term + 1, '1119:15'))
    x.emit(HandedOver$({ kind: 'HandedOver' }))
  }
  if (x.asked(146, state.revoking && state.revoked && state.asked === null)) {
    ask(x, 'OfRevoke')
    say(x, 'OfRevoke', others(x))
  }
  if (x.asked(147, state.revoked && !strict(x))) {
    endRevoke(x, Success$({ kind: 'Success' }))
  }
  exit(x)
}

/** spec/ticket.mu:1131 */
function endRevoke(x: TicketWork, result: Result): void {
  const { state } = x
  if (x.asked(148, state.revoking)) {
    x.emit(Answered$({ kind: 'Answered', result }))
  }
  if (x.asked(149, state.revoking && same(result, Success$({ kind: 'Success' })))) {
    x.emit(RevokeCompleted$({ kind: 'RevokeCompleted' }))
  }
  state.revoking = x.wrote(150, false)
}

/**
 * The member may still wait for another ticket: it votes meanwhile, but stands in no election.
 * (spec/ticket.mu:1138)
 */
function exit(x: TicketWork): void {
  const { state } = x
  if (!x.asked(151, state.leaving)) return // no shutdown waits
  state.leaving = x.wrote(152, false)
  state.retired = x.wrote(153, true)
  x.emit(MayExit$({ kind: 'MayExit' }))
}

/** spec/ticket.mu:249 */
function members({ config }: TicketGiven): SortedSet<NodeId> {
  return union(config.sites, config.arbitrators)
}

/** spec/ticket.mu:250 */
function others({ config, self }: TicketGiven): SortedSet<NodeId> {
  return without(union(config.sites, config.arbitrators), setOf<NodeId>([self]))
}

/** spec/ticket.mu:251 */
function isMajority(x: TicketGiven, some: SortedSet<NodeId>): boolean {
  return 2 * size(some) > size(members(x))
}

/** spec/ticket.mu:252 */
function strict({ config }: TicketGiven): boolean {
  return config.keeps === 'Registry'
}

/** spec/ticket.mu:253 */
function isBlank(x: TicketReading): boolean {
  const { state } = x
  return strict(x) && !state.complete
}

/** spec/ticket.mu:254 */
function isSite({ config, self }: TicketGiven): boolean {
  return has(config.sites, self)
}

/** Whether the ownership of this term is known to have ended. (spec/ticket.mu:256) */
function isOver({ state }: TicketReading, theirs: number): boolean {
  return state.revoked ? theirs <= state.lastOwned : theirs < state.committed
}

/** It neither votes, acknowledges nor stands. (spec/ticket.mu:258) */
function isSilent({ config, state }: TicketReading): boolean {
  return config.floating && !(state.resumed && state.principal)
}

/** spec/ticket.mu:259 */
function precedes({ config }: TicketGiven, a: NodeId, b: NodeId): boolean {
  return has(keysOf(config.positions), a) && has(keysOf(config.positions), b)
    ? valueAt(config.positions, a, '263:73') < valueAt(config.positions, b, '263:95')
    : a < b
}

/**
 * A former owner whose resources may still be active takes the ticket back whatever it bids, to release it when they have stopped.
 * (spec/ticket.mu:600)
 */
function isStopping(x: TicketReading): boolean {
  const { state } = x
  return strict(x) && state.active && state.reason === 'Reacquire'
}

/** While one of these is silent, the election takes its time. (spec/ticket.mu:724) */
function awaited(x: TicketReading): SortedSet<NodeId> {
  const { config, self, state } = x
  return !strict(x)
    ? members(x)
    : state.granted ? emptySet<NodeId>() : without(config.sites, setOf<NodeId>([state.former ?? self]))
}

/** spec/ticket.mu:732 */
function mine({ self, state }: TicketReading): number {
  return size(setOf<NodeId>(pairs(state.votes).filter(([n, choice]) => choice === self).map(([n, choice]) => n)))
}

/**
 * A blank member may have promised a lease to a site that does not answer, so it helps no new owner to a majority.
 * (spec/ticket.mu:873)
 */
function isSoleOwner(x: TicketReading): boolean {
  const { config, state } = x
  return state.confirmed ||
    state.forced ||
    isMajority(x, without(state.acked, state.blanks)) ||
    subset(config.sites, state.acked)
}

/** spec/ticket.mu:1066 */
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
  /* 0 */ { kind: 'assign', file, line: 290, column: 5, text: 'leader := None', field: 'leader' },
  /* 1 */ { kind: 'assign', file, line: 291, column: 5, text: 'term := 0', field: 'term' },
  /* 2 */ { kind: 'assign', file, line: 292, column: 5, text: 'lastOwned := -1', field: 'lastOwned' },
  /* 3 */ { kind: 'assign', file, line: 293, column: 5, text: 'revoked := false', field: 'revoked' },
  /* 4 */ { kind: 'assign', file, line: 294, column: 5, text: 'granted := false', field: 'granted' },
  /* 5 */ { kind: 'assign', file, line: 295, column: 5, text: 'active := false', field: 'active' },
  /* 6 */ { kind: 'assign', file, line: 296, column: 5, text: 'revoking := false', field: 'revoking' },
  /* 7 */ { kind: 'assign', file, line: 297, column: 5, text: 'vacant := false', field: 'vacant' },
  /* 8 */ { kind: 'assign', file, line: 298, column: 5, text: 'complete := false', field: 'complete' },
  /* 9 */ { kind: 'assign', file, line: 333, column: 5, text: 'become Init', field: 'phase' },
  /* 10 */ { kind: 'assign', file, line: 334, column: 5, text: 'complete := false', field: 'complete' },
  /* 11 */ { kind: 'if', file, line: 335, column: 8, text: 'not revoked' },
  /* 12 */ { kind: 'assign', file, line: 335, column: 22, text: 'committed := -1', field: 'committed' },
  /* 13 */ { kind: 'if', file, line: 337, column: 8, text: 'active' },
  /* 14 */ { kind: 'assign', file, line: 344, column: 5, text: 'become Init', field: 'phase' },
  /* 15 */ { kind: 'when', file, line: 375, column: 10, text: 'config.assisted and peer in config.sites', reason: 'it cannot own the ticket' },
  /* 16 */ { kind: 'assign', file, line: 376, column: 5, text: 'takers := if wouldTake(theirs) then takers + { peer: round } else takers - { peer }', field: 'takers' },
  /* 17 */ { kind: 'assign', file, line: 377, column: 5, text: 'claims := if reclaims(theirs, value) then { peer: round } + claims else claims - { peer }', field: 'claims' },
  /* 18 */ { kind: 'when', file, line: 378, column: 10, text: 'get(claims, peer) ?? round != round and not armed(damping) and not releasing', reason: 'it stays here' },
  /* 19 */ { kind: 'when', file, line: 384, column: 10, text: 'not releasing', reason: 'it is under way' },
  /* 20 */ { kind: 'assign', file, line: 385, column: 5, text: 'releasing := true', field: 'releasing' },
  /* 21 */ { kind: 'if', file, line: 405, column: 12, text: 'not leaving' },
  /* 22 */ { kind: 'when', file, line: 413, column: 10, text: 'self in config.sites', reason: 'an arbitrator has no CIB' },
  /* 23 */ { kind: 'assign', file, line: 414, column: 5, text: 'granted := now', field: 'granted' },
  /* 24 */ { kind: 'if', file, line: 417, column: 8, text: 'now' },
  /* 25 */ { kind: 'assign', file, line: 418, column: 7, text: 'active := true', field: 'active' },
  /* 26 */ { kind: 'assign', file, line: 419, column: 7, text: 'unverified := false', field: 'unverified' },
  /* 27 */ { kind: 'if', file, line: 422, column: 15, text: 'not config.reports' },
  /* 28 */ { kind: 'if', file, line: 428, column: 8, text: 'not strict()' },
  /* 29 */ { kind: 'assign', file, line: 428, column: 23, text: 'active := false', field: 'active' },
  /* 30 */ { kind: 'if', file, line: 428, column: 49, text: 'active and not armed(grace)' },
  /* 31 */ { kind: 'assign', file, line: 514, column: 5, text: 'become Follower', field: 'phase' },
  /* 32 */ { kind: 'if', file, line: 516, column: 8, text: 'strict()' },
  /* 33 */ { kind: 'assign', file, line: 516, column: 19, text: 'pledged := latest', field: 'pledged' },
  /* 34 */ { kind: 'if', file, line: 517, column: 8, text: 'source == owner' },
  /* 35 */ { kind: 'assign', file, line: 518, column: 5, text: 'revoked := false', field: 'revoked' },
  /* 36 */ { kind: 'assign', file, line: 519, column: 5, text: 'term := theirs', field: 'term' },
  /* 37 */ { kind: 'assign', file, line: 520, column: 5, text: 'lastOwned := max(lastOwned, theirs)', field: 'lastOwned' },
  /* 38 */ { kind: 'if', file, line: 522, column: 8, text: 'granted' },
  /* 39 */ { kind: 'assign', file, line: 523, column: 5, text: 'committed := min(committed, theirs)', field: 'committed' },
  /* 40 */ { kind: 'assign', file, line: 530, column: 5, text: 'leader := owner', field: 'leader' },
  /* 41 */ { kind: 'assign', file, line: 531, column: 5, text: 'votedFor := None', field: 'votedFor' },
  /* 42 */ { kind: 'assign', file, line: 532, column: 5, text: 'asked := None', field: 'asked' },
  /* 43 */ { kind: 'assign', file, line: 533, column: 5, text: 'acked := {}', field: 'acked' },
  /* 44 */ { kind: 'assign', file, line: 534, column: 5, text: 'blanks := {}', field: 'blanks' },
  /* 45 */ { kind: 'assign', file, line: 535, column: 5, text: 'forced := false', field: 'forced' },
  /* 46 */ { kind: 'assign', file, line: 536, column: 5, text: 'vacant := false', field: 'vacant' },
  /* 47 */ { kind: 'assign', file, line: 537, column: 5, text: 'retry := 0', field: 'retry' },
  /* 48 */ { kind: 'assign', file, line: 538, column: 5, text: 'releasing := false', field: 'releasing' },
  /* 49 */ { kind: 'assign', file, line: 539, column: 5, text: 'consulting := false', field: 'consulting' },
  /* 50 */ { kind: 'assign', file, line: 540, column: 5, text: 'former := None', field: 'former' },
  /* 51 */ { kind: 'assign', file, line: 541, column: 5, text: 'deferred := 0', field: 'deferred' },
  /* 52 */ { kind: 'assign', file, line: 542, column: 5, text: 'released := None', field: 'released' },
  /* 53 */ { kind: 'assign', file, line: 543, column: 5, text: 'pledged := 0', field: 'pledged' },
  /* 54 */ { kind: 'assign', file, line: 570, column: 5, text: 'committed := term', field: 'committed' },
  /* 55 */ { kind: 'assign', file, line: 571, column: 5, text: 'become Follower', field: 'phase' },
  /* 56 */ { kind: 'assign', file, line: 573, column: 5, text: 'vacant := strict()', field: 'vacant' },
  /* 57 */ { kind: 'when', file, line: 574, column: 10, text: 'isSite()', reason: 'an arbitrator only votes' },
  /* 58 */ { kind: 'assign', file, line: 576, column: 5, text: 'reason := why', field: 'reason' },
  /* 59 */ { kind: 'if', file, line: 577, column: 8, text: 'strict() and last != Some(self)' },
  /* 60 */ { kind: 'assign', file, line: 577, column: 42, text: 'former := last', field: 'former' },
  /* 61 */ { kind: 'if', file, line: 579, column: 8, text: 'former is Some(_) and size(config.sites) == 2' },
  /* 62 */ { kind: 'when', file, line: 587, column: 10, text: 'not retired and not isSilent() and isSite()', reason: 'it cannot own the ticket' },
  /* 63 */ { kind: 'when', file, line: 588, column: 10, text: 'why == Admin or revoking or not armed(abstain)', reason: 'the other sites go first' },
  /* 64 */ { kind: 'if', file, line: 589, column: 8, text: 'config.assisted and not revoking and not (strict() and granted)' },
  /* 65 */ { kind: 'when', file, line: 590, column: 12, text: 'why == Admin or not consulting', reason: 'it has asked' },
  /* 66 */ { kind: 'assign', file, line: 591, column: 7, text: 'reason := why', field: 'reason' },
  /* 67 */ { kind: 'assign', file, line: 592, column: 7, text: 'consulting := true', field: 'consulting' },
  /* 68 */ { kind: 'assign', file, line: 625, column: 5, text: 'consulting := false', field: 'consulting' },
  /* 69 */ { kind: 'if', file, line: 626, column: 8, text: 'committed >= term' },
  /* 70 */ { kind: 'assign', file, line: 626, column: 28, text: 'term := term + 1', field: 'term' },
  /* 71 */ { kind: 'assign', file, line: 627, column: 5, text: 'term := max(term, spent + 1, lastOwned + 1)', field: 'term' },
  /* 72 */ { kind: 'assign', file, line: 628, column: 5, text: 'become Candidate', field: 'phase' },
  /* 73 */ { kind: 'assign', file, line: 629, column: 5, text: 'leader := None', field: 'leader' },
  /* 74 */ { kind: 'assign', file, line: 630, column: 5, text: 'votedFor := Some(self)', field: 'votedFor' },
  /* 75 */ { kind: 'assign', file, line: 631, column: 5, text: 'votes := { self: self }', field: 'votes' },
  /* 76 */ { kind: 'assign', file, line: 632, column: 5, text: 'reason := why', field: 'reason' },
  /* 77 */ { kind: 'assign', file, line: 641, column: 5, text: 'term := max(term, theirs)', field: 'term' },
  /* 78 */ { kind: 'if', file, line: 642, column: 8, text: 'strict()' },
  /* 79 */ { kind: 'assign', file, line: 642, column: 19, text: 'committed := term', field: 'committed' },
  /* 80 */ { kind: 'assign', file, line: 668, column: 5, text: 'revoked := false', field: 'revoked' },
  /* 81 */ { kind: 'assign', file, line: 669, column: 5, text: 'vacant := true', field: 'vacant' },
  /* 82 */ { kind: 'assign', file, line: 670, column: 5, text: 'lastOwned := owned', field: 'lastOwned' },
  /* 83 */ { kind: 'if', file, line: 671, column: 8, text: 'asked == Some(OfRevoke)' },
  /* 84 */ { kind: 'assign', file, line: 671, column: 34, text: 'asked := None', field: 'asked' },
  /* 85 */ { kind: 'assign', file, line: 680, column: 5, text: 'spent := term', field: 'spent' },
  /* 86 */ { kind: 'assign', file, line: 681, column: 5, text: 'spentOn := Some(choice)', field: 'spentOn' },
  /* 87 */ { kind: 'if', file, line: 687, column: 8, text: 'newer' },
  /* 88 */ { kind: 'assign', file, line: 688, column: 7, text: 'term := theirs', field: 'term' },
  /* 89 */ { kind: 'assign', file, line: 689, column: 7, text: 'votedFor := None', field: 'votedFor' },
  /* 90 */ { kind: 'assign', file, line: 691, column: 5, text: 'votedFor := if strict() and theirs <= spent then spentOn else Some(votedFor ?? peer)', field: 'votedFor' },
  /* 91 */ { kind: 'if', file, line: 692, column: 8, text: 'strict() and theirs > spent and votedFor == Some(peer)' },
  /* 92 */ { kind: 'if', file, line: 693, column: 8, text: 'not armed(expires)' },
  /* 93 */ { kind: 'assign', file, line: 694, column: 7, text: 'leader := None', field: 'leader' },
  /* 94 */ { kind: 'when', file, line: 700, column: 10, text: 'phase == Follower or phase == Candidate and newer', reason: 'nothing else was under way' },
  /* 95 */ { kind: 'when', file, line: 701, column: 10, text: 'not armed(expires)', reason: 'its owner asks for it again' },
  /* 96 */ { kind: 'assign', file, line: 702, column: 5, text: 'become Follower', field: 'phase' },
  /* 97 */ { kind: 'if', file, line: 704, column: 8, text: 'self in config.sites' },
  /* 98 */ { kind: 'if', file, line: 797, column: 8, text: 'strict()' },
  /* 99 */ { kind: 'assign', file, line: 798, column: 5, text: 'become Leader', field: 'phase' },
  /* 100 */ { kind: 'assign', file, line: 800, column: 5, text: 'forced := vouched', field: 'forced' },
  /* 101 */ { kind: 'assign', file, line: 801, column: 5, text: 'revoked := false', field: 'revoked' },
  /* 102 */ { kind: 'assign', file, line: 802, column: 5, text: 'committed := term', field: 'committed' },
  /* 103 */ { kind: 'assign', file, line: 803, column: 5, text: 'lastOwned := term', field: 'lastOwned' },
  /* 104 */ { kind: 'if', file, line: 804, column: 8, text: 'not safe' },
  /* 105 */ { kind: 'if', file, line: 810, column: 8, text: 'strict()' },
  /* 106 */ { kind: 'assign', file, line: 811, column: 7, text: 'takers := { n: last for n, last in takers where last == round }', field: 'takers' },
  /* 107 */ { kind: 'assign', file, line: 812, column: 7, text: 'round := (round + 1) mod config.rounds', field: 'round' },
  /* 108 */ { kind: 'assign', file, line: 820, column: 5, text: 'asked := Some(what)', field: 'asked' },
  /* 109 */ { kind: 'assign', file, line: 821, column: 5, text: 'acked := { self }', field: 'acked' },
  /* 110 */ { kind: 'assign', file, line: 822, column: 5, text: 'blanks := if isBlank() then { self } else {}', field: 'blanks' },
  /* 111 */ { kind: 'assign', file, line: 823, column: 5, text: 'retry := 0', field: 'retry' },
  /* 112 */ { kind: 'assign', file, line: 877, column: 5, text: 'complete := strict()', field: 'complete' },
  /* 113 */ { kind: 'assign', file, line: 885, column: 5, text: 'confirmed := true', field: 'confirmed' },
  /* 114 */ { kind: 'assign', file, line: 886, column: 5, text: 'forced := false', field: 'forced' },
  /* 115 */ { kind: 'if', file, line: 892, column: 8, text: 'not willing' },
  /* 116 */ { kind: 'assign', file, line: 892, column: 22, text: 'releasing := true', field: 'releasing' },
  /* 117 */ { kind: 'if', file, line: 893, column: 8, text: 'revoking or leaving or releasing' },
  /* 118 */ { kind: 'if', file, line: 895, column: 15, text: 'armed(commit) or armed(stopping)' },
  /* 119 */ { kind: 'when', file, line: 903, column: 10, text: 'confirmed and not armed(commit) and not armed(stopping)', reason: 'another site may own it, or not have stopped yet' },
  /* 120 */ { kind: 'when', file, line: 904, column: 10, text: 'not revoking and not leaving and not releasing and not retired', reason: 'it is being handed over' },
  /* 121 */ { kind: 'when', file, line: 905, column: 10, text: 'not strict() or left(expires) > 0s', reason: 'the lease is over' },
  /* 122 */ { kind: 'if', file, line: 906, column: 8, text: 'not granted' },
  /* 123 */ { kind: 'assign', file, line: 907, column: 5, text: 'unanswered := {}', field: 'unanswered' },
  /* 124 */ { kind: 'when', file, line: 953, column: 10, text: 'not armed(hold)', reason: 'resources may still be active here' },
  /* 125 */ { kind: 'assign', file, line: 977, column: 5, text: 'committed := last', field: 'committed' },
  /* 126 */ { kind: 'assign', file, line: 978, column: 5, text: 'lastOwned := last', field: 'lastOwned' },
  /* 127 */ { kind: 'assign', file, line: 979, column: 5, text: 'become Init', field: 'phase' },
  /* 128 */ { kind: 'assign', file, line: 981, column: 5, text: 'revoked := true', field: 'revoked' },
  /* 129 */ { kind: 'if', file, line: 1006, column: 24, text: 'retry < config.retries' },
  /* 130 */ { kind: 'assign', file, line: 1007, column: 9, text: 'retry := retry + 1', field: 'retry' },
  /* 131 */ { kind: 'assign', file, line: 1011, column: 9, text: 'asked := None', field: 'asked' },
  /* 132 */ { kind: 'if', file, line: 1013, column: 12, text: 'what == OfHeartbeat' },
  /* 133 */ { kind: 'if', file, line: 1013, column: 51, text: 'what == OfRevoke and revoking' },
  /* 134 */ { kind: 'when', file, line: 1054, column: 10, text: 'not revoking', reason: 'it is under way' },
  /* 135 */ { kind: 'assign', file, line: 1055, column: 5, text: 'revoking := true', field: 'revoking' },
  /* 136 */ { kind: 'if', file, line: 1069, column: 8, text: 'config.assisted' },
  /* 137 */ { kind: 'when', file, line: 1096, column: 10, text: 'not (strict() and armed(inherited))', reason: 'the grant in the cluster has to be renewed first' },
  /* 138 */ { kind: 'if', file, line: 1097, column: 8, text: 'granted and config.reports' },
  /* 139 */ { kind: 'if', file, line: 1099, column: 15, text: 'granted' },
  /* 140 */ { kind: 'when', file, line: 1107, column: 10, text: 'not active', reason: 'resources may still be active' },
  /* 141 */ { kind: 'if', file, line: 1110, column: 8, text: 'revoking and leader == Some(self)' },
  /* 142 */ { kind: 'if', file, line: 1112, column: 15, text: '(leaving or releasing) and leader == Some(self)' },
  /* 143 */ { kind: 'assign', file, line: 1115, column: 7, text: 'released := Some(term)', field: 'released' },
  /* 144 */ { kind: 'if', file, line: 1117, column: 10, text: 'not leaving' },
  /* 145 */ { kind: 'assign', file, line: 1119, column: 7, text: 'term := term + 1', field: 'term' },
  /* 146 */ { kind: 'if', file, line: 1122, column: 8, text: 'revoking and revoked and asked == None' },
  /* 147 */ { kind: 'if', file, line: 1127, column: 8, text: 'revoked and not strict()' },
  /* 148 */ { kind: 'if', file, line: 1132, column: 8, text: 'revoking' },
  /* 149 */ { kind: 'if', file, line: 1133, column: 8, text: 'revoking and result == Success' },
  /* 150 */ { kind: 'assign', file, line: 1134, column: 5, text: 'revoking := false', field: 'revoking' },
  /* 151 */ { kind: 'when', file, line: 1139, column: 10, text: 'leaving', reason: 'no shutdown waits' },
  /* 152 */ { kind: 'assign', file, line: 1140, column: 5, text: 'leaving := false', field: 'leaving' },
  /* 153 */ { kind: 'assign', file, line: 1141, column: 5, text: 'retired := true', field: 'retired' },
  /* 154 */ { kind: 'if', file, line: 267, column: 8, text: 'config.volatile or config.floating' },
  /* 155 */ { kind: 'when', file, line: 268, column: 10, text: 'not config.floating', reason: 'it waits for what the cluster knows' },
  /* 156 */ { kind: 'if', file, line: 269, column: 8, text: 'leader is Some(_) or revoked or vacant and not isSite()' },
  /* 157 */ { kind: 'assign', file, line: 269, column: 66, text: 'committed := term', field: 'committed' },
  /* 158 */ { kind: 'if', file, line: 270, column: 8, text: 'strict() and leader == Some(self)' },
  /* 159 */ { kind: 'assign', file, line: 270, column: 44, text: 'vacant := true', field: 'vacant' },
  /* 160 */ { kind: 'if', file, line: 271, column: 8, text: 'isBlank()' },
  /* 161 */ { kind: 'if', file, line: 272, column: 8, text: 'granted or isBlank() and config.reports' },
  /* 162 */ { kind: 'assign', file, line: 272, column: 50, text: 'active := true', field: 'active' },
  /* 163 */ { kind: 'assign', file, line: 273, column: 5, text: 'unverified := strict() and active and config.assisted', field: 'unverified' },
  /* 164 */ { kind: 'if', file, line: 274, column: 8, text: 'strict() and active' },
  /* 165 */ { kind: 'if', file, line: 275, column: 8, text: 'granted and not strict()' },
  /* 166 */ { kind: 'if', file, line: 275, column: 59, text: 'active' },
  /* 167 */ { kind: 'if', file, line: 277, column: 8, text: 'strict() and revoked' },
  /* 168 */ { kind: 'if', file, line: 278, column: 8, text: 'leader is Some(_) and leader != Some(self)' },
  /* 169 */ { kind: 'assign', file, line: 280, column: 7, text: 'become Follower', field: 'phase' },
  /* 170 */ { kind: 'if', file, line: 281, column: 10, text: 'strict()' },
  /* 171 */ { kind: 'assign', file, line: 281, column: 21, text: 'pledged := term', field: 'pledged' },
  /* 172 */ { kind: 'assign', file, line: 301, column: 16, text: 'complete := true', field: 'complete' },
  /* 173 */ { kind: 'when', file, line: 306, column: 10, text: 'config.floating and not resumed', reason: 'it has its own state' },
  /* 174 */ { kind: 'assign', file, line: 307, column: 5, text: 'resumed := true', field: 'resumed' },
  /* 175 */ { kind: 'assign', file, line: 308, column: 5, text: 'revoked := wasRevoked', field: 'revoked' },
  /* 176 */ { kind: 'assign', file, line: 309, column: 5, text: 'revoking := wasRevoking', field: 'revoking' },
  /* 177 */ { kind: 'assign', file, line: 310, column: 5, text: 'vacant := inUse and not revoked', field: 'vacant' },
  /* 178 */ { kind: 'if', file, line: 311, column: 8, text: 'inUse or revoked' },
  /* 179 */ { kind: 'assign', file, line: 311, column: 27, text: 'lastOwned := last', field: 'lastOwned' },
  /* 180 */ { kind: 'if', file, line: 312, column: 8, text: 'revoked' },
  /* 181 */ { kind: 'assign', file, line: 313, column: 7, text: 'term := last', field: 'term' },
  /* 182 */ { kind: 'assign', file, line: 314, column: 7, text: 'committed := last', field: 'committed' },
  /* 183 */ { kind: 'assign', file, line: 317, column: 5, text: 'active := true', field: 'active' },
  /* 184 */ { kind: 'if', file, line: 318, column: 8, text: 'principal' },
  /* 185 */ { kind: 'if', file, line: 319, column: 8, text: 'principal and validFor > 0s and not revoked' },
  /* 186 */ { kind: 'assign', file, line: 322, column: 7, text: 'granted := true', field: 'granted' },
  /* 187 */ { kind: 'assign', file, line: 323, column: 7, text: 'vacant := true', field: 'vacant' },
  /* 188 */ { kind: 'if', file, line: 354, column: 8, text: 'now != offer and phase == Follower and armed(expires)' },
  /* 189 */ { kind: 'assign', file, line: 355, column: 5, text: 'offer := now', field: 'offer' },
  /* 190 */ { kind: 'assign', file, line: 356, column: 5, text: 'value := bid', field: 'value' },
  /* 191 */ { kind: 'assign', file, line: 357, column: 5, text: 'willing := wants', field: 'willing' },
  /* 192 */ { kind: 'assign', file, line: 358, column: 5, text: 'principal := acts', field: 'principal' },
  /* 193 */ { kind: 'if', file, line: 359, column: 8, text: 'isSilent() and not wasSilent' },
  /* 194 */ { kind: 'if', file, line: 361, column: 15, text: 'wasSilent and not isSilent()' },
  /* 195 */ { kind: 'if', file, line: 364, column: 8, text: 'phase == Leader and not willing' },
  /* 196 */ { kind: 'when', file, line: 365, column: 10, text: 'now is Some(_) and wouldTake(now) and leader == None and not revoked', reason: 'it asks for nothing' },
  /* 197 */ { kind: 'assign', file, line: 366, column: 5, text: 'vacant := true', field: 'vacant' },
  /* 198 */ { kind: 'if', file, line: 367, column: 8, text: 'phase == Init and not armed(again)' },
  /* 199 */ { kind: 'if', file, line: 368, column: 8, text: 'phase == Follower and not armed(again) and not consulting' },
  /* 200 */ { kind: 'if', file, line: 390, column: 8, text: 'leader == None and not armed(again)' },
  /* 201 */ { kind: 'when', file, line: 396, column: 10, text: 'retry < config.retries', reason: 'the lease will expire for whoever has not heard' },
  /* 202 */ { kind: 'assign', file, line: 397, column: 5, text: 'retry := retry + 1', field: 'retry' },
  /* 203 */ { kind: 'when', file, line: 432, column: 10, text: 'not granted or revoking or leaving or releasing', reason: 'the ticket is granted again' },
  /* 204 */ { kind: 'assign', file, line: 434, column: 21, text: 'active := false', field: 'active' },
  /* 205 */ { kind: 'if', file, line: 439, column: 8, text: 'status in { AllStopped, LeftRunning }' },
  /* 206 */ { kind: 'assign', file, line: 439, column: 48, text: 'unverified := false', field: 'unverified' },
  /* 207 */ { kind: 'when', file, line: 443, column: 10, text: 'strict() and mayRelease()', reason: 'no other site would take it' },
  /* 208 */ { kind: 'assign', file, line: 447, column: 5, text: 'active := false', field: 'active' },
  /* 209 */ { kind: 'if', file, line: 451, column: 8, text: 'phase != Leader' },
  /* 210 */ { kind: 'if', file, line: 455, column: 8, text: 'phase == Init and leader == None and not revoked' },
  /* 211 */ { kind: 'assign', file, line: 456, column: 7, text: 'leader := Some(self)', field: 'leader' },
  /* 212 */ { kind: 'assign', file, line: 457, column: 7, text: 'term := max(term, theirs)', field: 'term' },
  /* 213 */ { kind: 'assign', file, line: 458, column: 7, text: 'committed := term', field: 'committed' },
  /* 214 */ { kind: 'assign', file, line: 459, column: 7, text: 'lastOwned := max(lastOwned, theirs)', field: 'lastOwned' },
  /* 215 */ { kind: 'when', file, line: 462, column: 10, text: 'phase != Leader', reason: 'the next renewal replaces it' },
  /* 216 */ { kind: 'assign', file, line: 463, column: 5, text: 'active := true', field: 'active' },
  /* 217 */ { kind: 'if', file, line: 464, column: 8, text: 'strict() or leader is Some(_) and leader != Some(self) or revoked' },
  /* 218 */ { kind: 'assign', file, line: 467, column: 7, text: 'granted := true', field: 'granted' },
  /* 219 */ { kind: 'when', file, line: 476, column: 10, text: 'not isSilent()', reason: 'another partition may act for this site' },
  /* 220 */ { kind: 'if', file, line: 484, column: 8, text: 'strict() and config.assisted and phase == Leader and asked != Some(OfHeartbeat) and peer in config.sites' },
  /* 221 */ { kind: 'when', file, line: 491, column: 10, text: 'not isSilent()', reason: 'another partition may act for this site' },
  /* 222 */ { kind: 'if', file, line: 493, column: 8, text: 'strict() and (unowned or owner == Some(self)) and phase == Init and committed < 0 and isSite()' },
  /* 223 */ { kind: 'assign', file, line: 494, column: 7, text: 'vacant := true', field: 'vacant' },
  /* 224 */ { kind: 'when', file, line: 498, column: 10, text: 'validFor > 0s and not isOver(theirs)', reason: 'it knows nothing of an owner' },
  /* 225 */ { kind: 'when', file, line: 499, column: 10, text: 'not armed(expires)', reason: 'there is a lease here' },
  /* 226 */ { kind: 'where', file, line: 502, column: 23, text: 'one == self' },
  /* 227 */ { kind: 'if', file, line: 558, column: 8, text: 'strict() or config.acquireAfter == 0s' },
  /* 228 */ { kind: 'if', file, line: 562, column: 8, text: 'strict() and active' },
  /* 229 */ { kind: 'when', file, line: 605, column: 10, text: 'consulting', reason: 'it is decided' },
  /* 230 */ { kind: 'assign', file, line: 606, column: 5, text: 'consulting := false', field: 'consulting' },
  /* 231 */ { kind: 'where', file, line: 609, column: 21, text: 'isStopping() and (available or not unverified)' },
  /* 232 */ { kind: 'if', file, line: 611, column: 12, text: 'reason == Admin' },
  /* 233 */ { kind: 'assign', file, line: 613, column: 11, text: 'forced := false', field: 'forced' },
  /* 234 */ { kind: 'assign', file, line: 615, column: 11, text: 'reason := TicketLost', field: 'reason' },
  /* 235 */ { kind: 'if', file, line: 617, column: 12, text: 'strict() and phase == Init and leader == Some(self)' },
  /* 236 */ { kind: 'assign', file, line: 617, column: 66, text: 'leader := None', field: 'leader' },
  /* 237 */ { kind: 'if', file, line: 618, column: 12, text: 'vacant or phase == Follower and not revoked' },
  /* 238 */ { kind: 'when', file, line: 646, column: 10, text: 'not isSilent()', reason: 'another partition may act for this site' },
  /* 239 */ { kind: 'if', file, line: 650, column: 8, text: 'revoked and theirOwned ?? -1 > lastOwned' },
  /* 240 */ { kind: 'if', file, line: 655, column: 8, text: 'revoked and outdated' },
  /* 241 */ { kind: 'if', file, line: 657, column: 15, text: 'owned and not givenAway' },
  /* 242 */ { kind: 'if', file, line: 659, column: 15, text: 'theirs < term or strict() and armed(expires) and theirs <= pledged' },
  /* 243 */ { kind: 'if', file, line: 661, column: 15, text: 'not armed(hold)' },
  /* 244 */ { kind: 'when', file, line: 708, column: 10, text: 'choice is Some(_) and theirs == term', reason: 'it is not about this election' },
  /* 245 */ { kind: 'assign', file, line: 709, column: 5, text: 'votes := { peer: choice ?? peer } + votes', field: 'votes' },
  /* 246 */ { kind: 'if', file, line: 712, column: 8, text: 'open and outbids(rival, offer, precedes(peer, self)) and deferred <= config.retries' },
  /* 247 */ { kind: 'assign', file, line: 713, column: 7, text: 'deferred := deferred + 1', field: 'deferred' },
  /* 248 */ { kind: 'assign', file, line: 714, column: 7, text: 'votedFor := None', field: 'votedFor' },
  /* 249 */ { kind: 'assign', file, line: 715, column: 7, text: 'committed := term', field: 'committed' },
  /* 250 */ { kind: 'assign', file, line: 716, column: 7, text: 'become Follower', field: 'phase' },
  /* 251 */ { kind: 'if', file, line: 718, column: 15, text: 'awaited() subset keys(votes) and 2 * mine() > size(members())' },
  /* 252 */ { kind: 'when', file, line: 727, column: 10, text: 'choice == None and leader == Some(peer) and theirs == term and theirs >= pledged', reason: 'the election is over' },
  /* 253 */ { kind: 'if', file, line: 735, column: 8, text: '2 * mine() > size(members())' },
  /* 254 */ { kind: 'if', file, line: 739, column: 10, text: '2 * mine() == size(votes) or strict() and mine() < size(votes)' },
  /* 255 */ { kind: 'assign', file, line: 739, column: 75, text: 'committed := term', field: 'committed' },
  /* 256 */ { kind: 'assign', file, line: 740, column: 7, text: 'become Follower', field: 'phase' },
  /* 257 */ { kind: 'assign', file, line: 741, column: 7, text: 'votedFor := None', field: 'votedFor' },
  /* 258 */ { kind: 'where', file, line: 748, column: 15, text: 'strict() and result == TermOutdated and theirs < term' },
  /* 259 */ { kind: 'where', file, line: 749, column: 18, text: 'strict() and result == YouOutdated and theirs < lastOwned' },
  /* 260 */ { kind: 'where', file, line: 750, column: 23, text: 'one == self' },
  /* 261 */ { kind: 'when', file, line: 751, column: 14, text: 'strict() and result == TermOutdated and theirs >= term', reason: 'it takes us for the owner, and will see' },
  /* 262 */ { kind: 'where', file, line: 755, column: 23, text: 'strict() and reason == StepDown and former == Some(one)' },
  /* 263 */ { kind: 'where', file, line: 758, column: 21, text: 'revoked and isOver(theirs) and result == TermStillValid' },
  /* 264 */ { kind: 'if', file, line: 761, column: 18, text: 'result == YouOutdated' },
  /* 265 */ { kind: 'assign', file, line: 762, column: 9, text: 'become Init', field: 'phase' },
  /* 266 */ { kind: 'assign', file, line: 764, column: 9, text: 'revoked := true', field: 'revoked' },
  /* 267 */ { kind: 'assign', file, line: 765, column: 9, text: 'lastOwned := max(lastOwned, theirs)', field: 'lastOwned' },
  /* 268 */ { kind: 'if', file, line: 767, column: 12, text: 'granted' },
  /* 269 */ { kind: 'assign', file, line: 771, column: 9, text: 'become Follower', field: 'phase' },
  /* 270 */ { kind: 'assign', file, line: 772, column: 9, text: 'votedFor := None', field: 'votedFor' },
  /* 271 */ { kind: 'when', file, line: 781, column: 10, text: 'strict() and confirmed and result == TermOutdated and theirs >= term', reason: 'it answers an earlier request' },
  /* 272 */ { kind: 'when', file, line: 782, column: 10, text: 'left(expires) > 0s', reason: 'the lease is over' },
  /* 273 */ { kind: 'assign', file, line: 784, column: 5, text: 'lastOwned := term', field: 'lastOwned' },
  /* 274 */ { kind: 'if', file, line: 839, column: 8, text: 'config.assisted' },
  /* 275 */ { kind: 'if', file, line: 846, column: 8, text: 'phase == Leader and request == OfHeartbeat and theirs == term and theirRound == round' },
  /* 276 */ { kind: 'when', file, line: 849, column: 10, text: 'asked == Some(request) and (theirs == term or strict() and request == OfRevoke and theirs >= lastOwned)', reason: 'nobody waits for it' },
  /* 277 */ { kind: 'when', file, line: 851, column: 10, text: 'request != OfHeartbeat or owner == Some(self) and theirRound == round', reason: 'it is for another heartbeat' },
  /* 278 */ { kind: 'when', file, line: 852, column: 10, text: 'request != OfHeartbeat or not strict() or left(pledge) > 0s and left(expires) > 0s', reason: 'the lease is over' },
  /* 279 */ { kind: 'assign', file, line: 853, column: 5, text: 'acked := acked + { peer }', field: 'acked' },
  /* 280 */ { kind: 'if', file, line: 854, column: 8, text: 'blank and strict() and not confirmed' },
  /* 281 */ { kind: 'assign', file, line: 854, column: 47, text: 'blanks := blanks + { peer }', field: 'blanks' },
  /* 282 */ { kind: 'assign', file, line: 855, column: 5, text: 'unanswered := unanswered - { peer }', field: 'unanswered' },
  /* 283 */ { kind: 'if', file, line: 856, column: 8, text: 'config.sites subset acked' },
  /* 284 */ { kind: 'if', file, line: 857, column: 8, text: 'request == OfHeartbeat and isMajority(acked)' },
  /* 285 */ { kind: 'assign', file, line: 858, column: 7, text: 'unanswered := if isSoleOwner() and not armed(commit) then {} else config.sites - acked', field: 'unanswered' },
  /* 286 */ { kind: 'if', file, line: 859, column: 10, text: 'isSoleOwner()' },
  /* 287 */ { kind: 'if', file, line: 859, column: 46, text: 'armed(commit)' },
  /* 288 */ { kind: 'if', file, line: 860, column: 15, text: 'request == OfUpdate and not granted' },
  /* 289 */ { kind: 'if', file, line: 862, column: 15, text: 'request == OfRevoke and isMajority(acked)' },
  /* 290 */ { kind: 'if', file, line: 865, column: 8, text: 'acked == members()' },
  /* 291 */ { kind: 'assign', file, line: 866, column: 7, text: 'asked := None', field: 'asked' },
  /* 292 */ { kind: 'when', file, line: 920, column: 10, text: 'not isSilent()', reason: 'another partition may act for this site' },
  /* 293 */ { kind: 'if', file, line: 922, column: 8, text: 'isOver(theirs)' },
  /* 294 */ { kind: 'if', file, line: 923, column: 10, text: 'strict()' },
  /* 295 */ { kind: 'if', file, line: 924, column: 15, text: 'phase == Leader or strict() and other and armed(expires)' },
  /* 296 */ { kind: 'if', file, line: 926, column: 15, text: 'other and theirs < term' },
  /* 297 */ { kind: 'when', file, line: 935, column: 10, text: 'not isSilent()', reason: 'another partition may act for this site' },
  /* 298 */ { kind: 'when', file, line: 936, column: 10, text: 'not isOver(theirs)', reason: 'its term is over' },
  /* 299 */ { kind: 'if', file, line: 937, column: 8, text: 'leader is Some(_) and leader != Some(peer)' },
  /* 300 */ { kind: 'when', file, line: 958, column: 10, text: 'not isSilent()', reason: 'another partition may act for this site' },
  /* 301 */ { kind: 'when', file, line: 961, column: 10, text: 'revoked or leader == Some(peer) or unowned', reason: 'it is not granted there' },
  /* 302 */ { kind: 'when', file, line: 962, column: 10, text: 'revoked or not strict() or unowned or theirs >= max(term, pledged)', reason: 'it was granted again since' },
  /* 303 */ { kind: 'if', file, line: 963, column: 8, text: 'not revoked' },
  /* 304 */ { kind: 'if', file, line: 965, column: 10, text: 'strict() and not drained' },
  /* 305 */ { kind: 'if', file, line: 966, column: 10, text: 'revoking' },
  /* 306 */ { kind: 'if', file, line: 968, column: 8, text: 'strict()' },
  /* 307 */ { kind: 'assign', file, line: 970, column: 7, text: 'lastOwned := max(lastOwned, theirs)', field: 'lastOwned' },
  /* 308 */ { kind: 'if', file, line: 988, column: 8, text: 'leader == Some(self)' },
  /* 309 */ { kind: 'if', file, line: 990, column: 15, text: 'asked == None and (vacant or revoking)' },
  /* 310 */ { kind: 'if', file, line: 993, column: 15, text: 'config.floating and committed < 0' },
  /* 311 */ { kind: 'if', file, line: 1021, column: 8, text: 'not isSite()' },
  /* 312 */ { kind: 'if', file, line: 1023, column: 15, text: 'isSilent()' },
  /* 313 */ { kind: 'if', file, line: 1025, column: 15, text: 'leader is Some(_) or revoking' },
  /* 314 */ { kind: 'assign', file, line: 1029, column: 7, text: 'forced := immediate and strict()', field: 'forced' },
  /* 315 */ { kind: 'if', file, line: 1030, column: 10, text: 'immediate' },
  /* 316 */ { kind: 'if', file, line: 1036, column: 10, text: 'phase != Candidate' },
  /* 317 */ { kind: 'where', file, line: 1042, column: 15, text: 'isSilent()' },
  /* 318 */ { kind: 'where', file, line: 1043, column: 18, text: 'not vacant and not revoking and not granted' },
  /* 319 */ { kind: 'where', file, line: 1044, column: 18, text: 'not isSite()' },
  /* 320 */ { kind: 'where', file, line: 1045, column: 25, text: 'owner != self' },
  /* 321 */ { kind: 'if', file, line: 1048, column: 12, text: 'revoking' },
  /* 322 */ { kind: 'where', file, line: 1062, column: 25, text: 'owner != self' },
  /* 323 */ { kind: 'if', file, line: 1063, column: 15, text: 'mayRelease()' },
  /* 324 */ { kind: 'when', file, line: 1078, column: 10, text: 'isSite() and not isSilent()', reason: 'it owns nothing' },
  /* 325 */ { kind: 'if', file, line: 1080, column: 8, text: 'ours and command == ToRevoke' },
  /* 326 */ { kind: 'if', file, line: 1080, column: 58, text: 'ours and mayRelease()' },
  /* 327 */ { kind: 'assign', file, line: 1091, column: 5, text: 'leaving := true', field: 'leaving' },
  /* 328 */ { kind: 'if', file, line: 1092, column: 8, text: 'strict() and not config.floating and leader == Some(self)' },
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

/** spec/ticket.mu:109 */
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
  module: 'ticket',
  hash: 'f9328313d986528ab6d40e1a2d695667d3808a218a41924a740df1fd29362529',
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
