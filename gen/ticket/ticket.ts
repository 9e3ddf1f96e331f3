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
 * `ticket/properties/convergence` states what holds once faults end. `ticket/cib-writer` decides when the resources of a site have stopped.
 */

const file = 'spec/ticket/ticket.mu'
const { delay, div, int, mod, unmatched, valueAt } = partialOps(file)

/** Why an election is held. (spec/ticket/ticket.mu:21) */
export type Reason = 'Admin' | 'TicketLost' | 'Reacquire' | 'StepDown'

/** What is to be acknowledged. (spec/ticket/ticket.mu:23) */
export type Request = 'OfHeartbeat' | 'OfUpdate' | 'OfRevoke'

/** spec/ticket/ticket.mu:24 */
export type Refusal = 'TermOutdated' | 'TermStillValid' | 'YouOutdated'

/** Whose promise is kept: what boothd does, or that no two sites own a ticket. (spec/ticket/ticket.mu:26) */
export type Keeping = 'Booth' | 'Registry'

/**
 * What an operator is told. `Pending`: won, but a site that did not answer may still own it; `Redirect`: ask the owner;
 * `Revoking`: the revoke is stored, and completes when the resources have stopped. (spec/ticket/ticket.mu:29)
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
 * (spec/ticket/ticket.mu:33)
 */
export type SiteStatus = 'AllStopped' | 'Unobserved' | 'NodeShutDown' | 'LeftRunning'

/** Why an operator's request is refused. `NoTaker`: no other site answers and bids. (spec/ticket/ticket.mu:35) */
export type Obstacle =
  | Rec & { readonly kind: 'NoBid' }
  | Rec & { readonly kind: 'NoQuorum' }
  | Rec & { readonly kind: 'HandlerFailed' }
  | Rec & { readonly kind: 'PrerequisiteFailed'; readonly name: string }
  | Rec & { readonly kind: 'NoTaker' }

/** What only the owner can do. (spec/ticket/ticket.mu:37) */
export type Command = 'ToRevoke' | 'ToRelease'

/** spec/ticket/ticket.mu:38 */
export type Progress = 'Accepted' | 'Completed' | 'NotOwner' | 'Unwanted'

/** `validFor` is what is left of the owner's lease, as far as the sender knows. (spec/ticket/ticket.mu:41) */
export type AskStatus = Rec & { readonly kind: 'AskStatus' }

/**
 * `vacant`: the ticket has lost its owner, and is not revoked. `lastOwned` is the sender's variable of that name; a member that
 * `inquires` sends it for such a ticket. (spec/ticket/ticket.mu:44)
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
 * (spec/ticket/ticket.mu:46)
 */
export type RequestVote = Rec & {
  readonly kind: 'RequestVote'
  readonly term: number
  readonly reason: Reason
  readonly lastOwned: number | null
}

/** For nobody: an owner gives the ticket away. (spec/ticket/ticket.mu:48) */
export type VoteFor = Rec & {
  readonly kind: 'VoteFor'
  readonly leader: NodeId | null
  readonly term: number
  readonly offer: Offer | null
}

/** `round` says which heartbeat is acknowledged. boothd has none, and says 0. (spec/ticket/ticket.mu:50) */
export type Heartbeat = Rec & {
  readonly kind: 'Heartbeat'
  readonly term: number
  readonly validFor: number
  readonly round: number
}

/** spec/ticket/ticket.mu:51 */
export type Update = Rec & { readonly kind: 'Update'; readonly term: number; readonly validFor: number }

/**
 * `drained`: the resources of the sender's site have stopped. boothd does not wait for that.
 * (spec/ticket/ticket.mu:53)
 */
export type Revoke = Rec & { readonly kind: 'Revoke'; readonly term: number; readonly drained: boolean }

/**
 * `blank`: the sender started without stored state, and may have forgotten a lease that it promised to another site.
 * (spec/ticket/ticket.mu:55)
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

/** spec/ticket/ticket.mu:56 */
export type Rejected = Rec & {
  readonly kind: 'Rejected'
  readonly result: Refusal
  readonly leader: NodeId | null
  readonly term: number
  readonly validFor: number
}

/** An operator's command for the owner of this term. boothd does not know it. (spec/ticket/ticket.mu:58) */
export type Forward = Rec & { readonly kind: 'Forward'; readonly command: Command; readonly term: number }

/** spec/ticket/ticket.mu:59 */
export type Forwarded = Rec & { readonly kind: 'Forwarded'; readonly command: Command; readonly progress: Progress }

/** `immediate`: although a site that does not answer may own it. (spec/ticket/ticket.mu:62) */
export type GrantTicket = Rec & { readonly kind: 'GrantTicket'; readonly immediate: boolean }

/** spec/ticket/ticket.mu:63 */
export type RevokeTicket = Rec & { readonly kind: 'RevokeTicket' }

/** Stop the resources, and let another site take over. (spec/ticket/ticket.mu:65) */
export type ReleaseTicket = Rec & { readonly kind: 'ReleaseTicket' }

/** spec/ticket/ticket.mu:66 */
export type Answered = Rec & { readonly kind: 'Answered'; readonly result: Result }

/** spec/ticket/ticket.mu:67 */
export type Declined = Rec & { readonly kind: 'Declined'; readonly obstacle: Obstacle }

/** The end of a revoke and of a release, also at a member that forwarded it. (spec/ticket/ticket.mu:69) */
export type RevokeCompleted = Rec & { readonly kind: 'RevokeCompleted' }

/** spec/ticket/ticket.mu:70 */
export type HandedOver = Rec & { readonly kind: 'HandedOver' }

/** The member is asked to exit, and does so after `MayExit`. (spec/ticket/ticket.mu:72) */
export type ShutDown = Rec & { readonly kind: 'ShutDown' }

/** spec/ticket/ticket.mu:73 */
export type MayExit = Rec & { readonly kind: 'MayExit' }

/**
 * Into the CIB of this site: whether it may run what depends on the ticket. `awaited`: `SiteReported` is to follow this revocation.
 * (spec/ticket/ticket.mu:75)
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
 * (spec/ticket/ticket.mu:77)
 */
export type DrainTicket = Rec & { readonly kind: 'DrainTicket'; readonly term: number; readonly validFor: number }

/** The answer to the latest revocation or `DrainTicket`. (spec/ticket/ticket.mu:79) */
export type SiteReported = Rec & { readonly kind: 'SiteReported'; readonly status: SiteStatus }

/**
 * Every node of the site has been shut down for as long as a lease lasts, and nothing is active there.
 * (spec/ticket/ticket.mu:81)
 */
export type SiteUnavailable = Rec & { readonly kind: 'SiteUnavailable' }

/**
 * At a start, the CIB has the ticket granted: by boothd, or by a member with another state folder.
 * (spec/ticket/ticket.mu:83)
 */
export type GrantFound = Rec & { readonly kind: 'GrantFound'; readonly term: number; readonly validFor: number }

/**
 * To a floating member, once: what its predecessor left in the cluster, and at most how long the grant there lasts.
 * `inUse`: the ticket had an owner, or was waiting for one. No other member may remember that.
 * (spec/ticket/ticket.mu:86)
 */
export type Resume = Rec & {
  readonly kind: 'Resume'
  readonly term: number
  readonly revoked: boolean
  readonly revoking: boolean
  readonly validFor: number
  readonly inUse: boolean
}

/** spec/ticket/ticket.mu:87 */
export type Elected = Rec & { readonly kind: 'Elected'; readonly term: number; readonly voters: SortedSet<NodeId> }

/**
 * From `Candidacy`. Not `willing`: an owner releases the ticket. Not `principal`: another partition may act for this site.
 * `obstacle` is for operators. (spec/ticket/ticket.mu:91)
 */
export type Standing = Rec & {
  readonly kind: 'Standing'
  readonly offer: Offer | null
  readonly value: number
  readonly willing: boolean
  readonly principal: boolean
  readonly obstacle: Obstacle | null
}

/** To `Candidacy`, before an election; `byOperator` for a grant. (spec/ticket/ticket.mu:93) */
export type Consult = Rec & { readonly kind: 'Consult'; readonly byOperator: boolean }

/**
 * `available`: the cluster of this site answers and could run resources, whatever else stands in the way.
 * (spec/ticket/ticket.mu:95)
 */
export type Consulted = Rec & {
  readonly kind: 'Consulted'
  readonly obstacle: Obstacle | null
  readonly available: boolean
}

/** spec/ticket/ticket.mu:96 */
export type Renewing = Rec & { readonly kind: 'Renewing' }

/** To `Forwarder`. (spec/ticket/ticket.mu:98) */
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
 * Whether a datagram that its key vouches for is recent enough; all in seconds. boothd also takes an old one that is newer than
 * the last it saw, and so believes a captured one after a restart. (spec/ticket/ticket.mu:102)
 */
export function recent(sent: number, now: number, maxtimeskew: number): boolean {
  return Math.max(int(sent - now, '102:62'), int(now - sent, '102:74')) <= maxtimeskew
}

/** How often an owner renews its lease: half way, unless that is said. (spec/ticket/ticket.mu:105) */
export function renewalOf(said: number, expire: number): number {
  return said > 0 ? said : div(expire, 2, '105:88')
}

/** boothd starts only if all tries to reach a member end before the next renewal. (spec/ticket/ticket.mu:108) */
export function triesFit(timeout: number, retries: number, renewal: number): boolean {
  return int(timeout * int(retries + 1, '108:84'), '108:73') < renewal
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
  /**
   * For `Registry`: a site that knows of no owner keeps asking whether it has missed a grant. Daemons always do; models of safety leave it out.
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
    .with('inquiry', () => x => onInquiry(x))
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

/** spec/ticket/ticket.mu:268 */
function onStart(x: TicketWork): void {
  const { config, self, state } = x
  if (x.asked(157, config.volatile || config.floating)) {
    forget(x)
  }
  if (!x.asked(158, !config.floating)) return x.refuse(158) // it waits for what the cluster knows
  if (x.asked(159, state.leader !== null || state.revoked || state.vacant && !isSite(x))) {
    state.committed = x.wrote(160, state.term)
  }
  if (x.asked(161, strict(x) && state.leader === self)) {
    state.vacant = x.wrote(162, true)
  }
  if (x.asked(163, isBlank(x))) {
    x.arm(amnesia, delay(int(config.expire + config.acquireAfter, '243:19'), '273:20'))
  }
  if (x.asked(164, state.granted || isBlank(x) && config.reports)) {
    state.active = x.wrote(165, true)
  }
  state.unverified = x.wrote(166, strict(x) && state.active && config.assisted)
  if (x.asked(167, strict(x) && state.active)) {
    x.arm(hold, delay(int(config.expire + config.acquireAfter, '239:16'), '276:30'))
  }
  if (x.asked(168, state.granted && !strict(x))) {
    x.arm(inherited, config.expire)
  } else if (x.asked(169, state.active)) {
    write(x, false)
  }
  if (x.asked(170, strict(x) && state.revoked)) {
    x.arm(stopping, config.acquireAfter)
  }
  if (x.asked(171, state.leader !== null && state.leader !== self)) {
    x.become(172, 'Follower')
    if (x.asked(173, strict(x))) {
      state.pledged = x.wrote(174, state.term)
    }
    x.arm(expires, delay(strict(x) ? int(config.expire + config.acquireAfter, '284:40') : config.expire, '284:7'))
  } else {
    x.arm(again, config.timeout)
    inquireLater(x)
  }
  x.send(AskStatus$({ kind: 'AskStatus' }), others(x))
}

/** spec/ticket/ticket.mu:304 */
function onAmnesia(x: TicketWork): void {
  const { state } = x
  state.complete = x.wrote(175, true)
}

/** spec/ticket/ticket.mu:308 */
function onResume(
  x: TicketWork,
  { term: last2, revoked: wasRevoked, revoking: wasRevoking, validFor, inUse }: Resume,
): void {
  const { config, state } = x
  if (!x.asked(176, config.floating && !state.resumed)) return x.refuse(176) // it has its own state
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
    x.arm(inherited, delay(Math.min(config.expire, validFor), '327:7'))
    elect(x, 'Reacquire')
  } else {
    write(x, false)
  }
}

/** spec/ticket/ticket.mu:356 */
function onStanding(x: TicketWork, { offer: now, value: bid, willing: wants, principal: acts }: Standing): void {
  const { config, self, state } = x
  const wasSilent = isSilent(x)
  if (x.asked(191, !same(now, state.offer) && state.phase === 'Follower' && has(state.armed, expires))) {
    x.send(AskStatus$({ kind: 'AskStatus' }), state.leader ?? self)
  }
  state.offer = x.wrote(192, now)
  state.value = x.wrote(193, bid)
  state.willing = x.wrote(194, wants)
  state.principal = x.wrote(195, acts)
  if (x.asked(196, isSilent(x) && !wasSilent)) {
    fallSilent(x)
  } else if (x.asked(197, wasSilent && !isSilent(x))) {
    speak(x)
  }
  if (x.asked(198, state.phase === 'Leader' && !state.willing)) {
    release(x)
  }
  // it asks for nothing
  if (!x.asked(199, now !== null && wouldTake(now) && state.leader === null && !state.revoked)) return x.refuse(199)
  state.vacant = x.wrote(200, true)
  if (x.asked(201, state.phase === 'Init' && !has(state.armed, again))) {
    x.arm(again, config.timeout)
  }
  if (x.asked(202, state.phase === 'Follower' && !has(state.armed, again) && !state.consulting)) {
    x.arm(delayTimer, 0, delay(Math.min(1000, config.timeout), '372:68', 0))
  }
}

/** spec/ticket/ticket.mu:393 */
function onAbstain(x: TicketWork): void {
  const { config, state } = x
  if (x.asked(203, state.leader === null && !has(state.armed, again))) {
    x.arm(delayTimer, 0, delay(Math.min(1000, config.timeout), '394:46', 0))
  }
}

/** spec/ticket/ticket.mu:399 */
function onAnnounce(x: TicketWork): void {
  const { config, state } = x
  // the lease will expire for whoever has not heard
  if (!x.asked(204, state.retry < config.retries)) return x.refuse(204)
  state.retry = x.wrote(205, int(state.retry + 1, '401:14'))
  announceRelease(x)
}

/** spec/ticket/ticket.mu:431 */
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

/** spec/ticket/ticket.mu:442 */
function onSiteUnavailable(x: TicketWork): void {
  if (!x.asked(210, strict(x) && mayRelease(x))) return x.refuse(210) // no other site would take it
  release(x)
}

/** spec/ticket/ticket.mu:446 */
function onGrace(x: TicketWork): void {
  const { state } = x
  state.active = x.wrote(211, false)
  handOver(x)
}

/** spec/ticket/ticket.mu:450 */
function onHold(x: TicketWork): void {
  const { state } = x
  if (x.asked(212, state.phase !== 'Leader')) {
    exit(x)
  }
}

/** spec/ticket/ticket.mu:454 */
function onGrantFound(x: TicketWork, { term: theirs, validFor }: GrantFound): void {
  const { config, self, state } = x
  if (x.asked(213, state.phase === 'Init' && state.leader === null && !state.revoked)) {
    state.leader = x.wrote(214, self)
    state.term = x.wrote(215, Math.max(state.term, theirs))
    state.committed = x.wrote(216, state.term)
    state.lastOwned = x.wrote(217, Math.max(state.lastOwned, theirs))
    x.arm(again, config.timeout)
  }
  if (!x.asked(218, state.phase !== 'Leader')) return x.refuse(218) // the next renewal replaces it
  state.active = x.wrote(219, true)
  if (x.asked(220, strict(x) || state.leader !== null && state.leader !== self || state.revoked)) {
    write(x, false)
  } else {
    state.granted = x.wrote(221, true)
    x.arm(inherited, delay(Math.min(config.expire, validFor), '468:7'))
  }
}

/** spec/ticket/ticket.mu:471 */
function onInherited(x: TicketWork): void {
  write(x, false)
}

/** spec/ticket/ticket.mu:475 */
function onAskStatus(x: TicketWork, peer: NodeId): void {
  const { config, state } = x
  if (!x.asked(222, !isSilent(x))) return x.refuse(222) // another partition may act for this site
  x.send(
    MyIndex$({
      kind: 'MyIndex',
      leader: state.leader,
      term: state.term,
      validFor: x.left('spec/ticket/ticket.mu:480:17', expires),
      vacant: state.vacant && state.leader === null && state.committed >= 0,
      lastOwned: config.inquires && state.vacant && state.leader === null && state.lastOwned >= 0
        ? state.lastOwned
        : null,
    }),
    peer,
  )
  if (x.asked(
    223,
    strict(x) &&
      config.assisted &&
      state.phase === 'Leader' &&
      state.asked !== 'OfHeartbeat' &&
      has(config.sites, peer),
  )) {
    beat(x)
  }
}

/** spec/ticket/ticket.mu:491 */
function onMyIndex(
  x: TicketWork,
  { leader: owner, term: theirs, validFor, vacant: free2, lastOwned: theirOwned }: MyIndex,
  peer: NodeId,
): void {
  const { config, self, state } = x
  if (!x.asked(224, !isSilent(x))) return x.refuse(224) // another partition may act for this site
  if (x.asked(225, strict(x) && isSite(x) && isIdle(x) && (theirOwned ?? -1) > state.lastOwned)) {
    learnOfGrant(x, theirOwned ?? -1)
    skipTo(x, theirs)
    x.arm(again, config.timeout)
  }
  if (x.asked(
    226,
    strict(x) && (free2 || owner === self) && state.phase === 'Init' && state.committed < 0 && isSite(x),
  )) {
    state.vacant = x.wrote(227, true)
    skipTo(x, theirs)
    x.arm(again, config.timeout)
  }
  if (!x.asked(228, validFor > 0 && !isOver(x, theirs))) return x.refuse(228) // it knows nothing of an owner
  if (!x.asked(229, !has(state.armed, expires))) return x.refuse(229) // there is a lease here
  matched: {
    if (owner === null) {
      x.ignore('nobody owns it')
      break matched
    }
    if (owner !== null) {
      if (x.asked(230, owner === self)) {
        x.ignore('it is about an earlier life of ours')
        break matched
      }
    }
    if (owner !== null) {
      follow(x, owner, theirs, Math.min(config.expire, validFor), peer)
      break matched
    }
    unmatched('507:5')
  }
}

/**
 * An arbitrator starts no election, and so would never tell a site that was cut off.
 * (spec/ticket/ticket.mu:522)
 */
function onInquiry(x: TicketWork): void {
  const { config } = x
  // it knows that the ticket is in use, or does not act for its site
  if (!x.asked(231, isIdle(x) && !isSilent(x))) return x.refuse(231)
  x.send(AskStatus$({ kind: 'AskStatus' }), others(x))
  x.arm(inquiry, delay(int(config.timeout * int(config.retries + 1, '252:37'), '252:19'), '525:5'))
}

/** spec/ticket/ticket.mu:578 */
function onExpiresInFollower(x: TicketWork): void {
  const { config } = x
  if (x.asked(232, strict(x) || config.acquireAfter === 0)) {
    lose(x, 'TicketLost')
  } else {
    x.arm(lost, config.acquireAfter)
  }
}

/** spec/ticket/ticket.mu:581 */
function onLost(x: TicketWork): void {
  lose(x, 'TicketLost')
}

/** spec/ticket/ticket.mu:582 */
function onExpiresInLeader(x: TicketWork): void {
  const { config, state } = x
  if (x.asked(233, strict(x) && state.active)) {
    x.arm(hold, delay(Math.max(x.left('spec/ticket/ticket.mu:583:47', hold), config.acquireAfter), '583:30'))
  }
  lose(x, 'Reacquire')
}

/** spec/ticket/ticket.mu:603 */
function onDelay(x: TicketWork): void {
  const { state } = x
  elect(x, state.reason)
}

/**
 * A member that has restarted without its cluster could neither run the service nor ever release the ticket. It lets the lease
 * expire, as if it had stayed down. (spec/ticket/ticket.mu:625)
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
      if (x.asked(240, strict(x) && state.phase === 'Init' && state.leader === self)) {
        state.leader = x.wrote(241, null)
      }
      if (x.asked(242, state.vacant || state.phase === 'Follower' && !state.revoked)) {
        x.arm(again, config.timeout)
      }
      break matched
    }
    unmatched('628:5')
  }
}

/** spec/ticket/ticket.mu:666 */
function onRequestVote(
  x: TicketWork,
  { term: theirs, reason: why, lastOwned: theirOwned }: RequestVote,
  peer: NodeId,
): void {
  const { self, state } = x
  if (!x.asked(243, !isSilent(x))) return x.refuse(243) // another partition may act for this site
  const owned = has(state.armed, expires) && state.leader !== peer
  const givenAway = why === 'StepDown' && state.leader !== self && !strict(x)
  if (x.asked(244, state.revoked && (theirOwned ?? -1) > state.lastOwned)) {
    learnOfGrant(x, theirOwned ?? -1)
  }
  const outdated: boolean = (theirOwned !== null
    ? why !== 'Admin'
    : why === 'TicketLost' || strict(x) && why === 'Reacquire' && theirs <= state.committed) as boolean
  if (x.asked(245, state.revoked && outdated)) {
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
  } else if (x.asked(246, owned && !givenAway)) {
    reject(x, 'TermStillValid', peer)
  } else if (x.asked(247, theirs < state.term || strict(x) && has(state.armed, expires) && theirs <= state.pledged)) {
    reject(x, 'TermOutdated', peer)
  } else if (x.asked(248, !has(state.armed, hold))) {
    vote(x, peer, theirs)
  }
}

/** spec/ticket/ticket.mu:727 */
function onVoteForInCandidate(
  x: TicketWork,
  { leader: choice, term: theirs, offer: rival }: VoteFor,
  peer: NodeId,
): void {
  const { config, self, state } = x
  if (!x.asked(249, choice !== null && theirs === state.term)) return x.refuse(249) // it is not about this election
  state.votes = x.wrote(250, merge(mapOf<NodeId, NodeId>([[peer, choice ?? peer]]), state.votes))
  const open = state.reason !== 'Admin' && !state.granted && !state.revoking && !isStopping(x)
  if (x.asked(251, open && outbids(rival, state.offer, precedes(x, peer, self)) && state.deferred <= config.retries)) {
    state.deferred = x.wrote(252, int(state.deferred + 1, '733:19'))
    state.votedFor = x.wrote(253, null)
    state.committed = x.wrote(254, state.term)
    x.become(255, 'Follower')
    x.arm(again, delay(int(3 * config.timeout, '737:21'), '737:7'))
  } else if (x.asked(256, subset(awaited(x), keysOf(state.votes)) && int(2 * mine(x), '738:48') > size(members(x)))) {
    win(x)
  }
}

/** spec/ticket/ticket.mu:746 */
function onVoteForInFollower(x: TicketWork, { leader: choice, term: theirs }: VoteFor, peer: NodeId): void {
  const { state } = x
  // the election is over
  if (!x.asked(
    257,
    choice === null && state.leader === peer && theirs === state.term && theirs >= state.pledged,
  )) return x.refuse(257)
  lose(x, 'StepDown')
}

/** spec/ticket/ticket.mu:754 */
function onAgainInCandidate(x: TicketWork): void {
  const { config, state } = x
  if (x.asked(258, int(2 * mine(x), '755:8') > size(members(x)))) {
    win(x)
  } else {
    if (x.asked(259, int(2 * mine(x), '759:10') === size(state.votes) || strict(x) && mine(x) < size(state.votes))) {
      state.committed = x.wrote(260, state.term)
    }
    x.become(261, 'Follower')
    state.votedFor = x.wrote(262, null)
    x.arm(delayTimer, 0, delay(Math.min(1000, config.timeout), '762:7', 0))
  }
}

/** spec/ticket/ticket.mu:766 */
function onRejectedInCandidate(
  x: TicketWork,
  { result, leader: owner, term: theirs, validFor }: Rejected,
  peer: NodeId,
): void {
  const { config, self, state } = x
  matched: {
    {
      if (x.asked(263, strict(x) && result === 'TermOutdated' && theirs < state.term)) {
        x.ignore('it answers an earlier request')
        break matched
      }
    }
    if (owner === null) {
      if (x.asked(264, strict(x) && result === 'YouOutdated' && theirs < state.lastOwned)) {
        x.ignore('it was granted again since')
        break matched
      }
    }
    if (owner !== null) {
      if (x.asked(265, owner === self)) {
        // it takes us for the owner, and will see
        if (!x.asked(266, strict(x) && result === 'TermOutdated' && theirs >= state.term)) return x.refuse(266)
        skipTo(x, theirs)
        campaign(x, state.reason)
        break matched
      }
    }
    if (owner !== null) {
      if (x.asked(267, strict(x) && state.reason === 'StepDown' && state.former === owner)) {
        x.ignore('it has not heard of the release yet')
        break matched
      }
    }
    if (owner !== null) {
      if (x.asked(268, state.revoked && isOver(x, theirs) && result === 'TermStillValid')) {
        x.ignore('it has missed the revoke')
        break matched
      }
    }
    if (owner !== null) {
      follow(x, owner, theirs, Math.max(validFor, strict(x) ? config.recheck : config.timeout), peer)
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
        x.arm(delayTimer, 0, delay(Math.min(1000, config.timeout), '793:9', 0))
      }
      break matched
    }
    unmatched('767:5')
  }
}

/**
 * The peer drops the heartbeats of this term, since its own elections or a restart have taken it further. A confirmed owner holds
 * the only lease, so it can continue in a later term without an election. (spec/ticket/ticket.mu:799)
 */
function onRejectedInLeader(x: TicketWork, { result, term: theirs }: Rejected): void {
  const { state } = x
  // it answers an earlier request
  if (!x.asked(
    276,
    strict(x) && state.confirmed && result === 'TermOutdated' && theirs >= state.term,
  )) return x.refuse(276)
  if (!x.asked(277, x.left('spec/ticket/ticket.mu:801:10', expires) > 0)) return x.refuse(277) // the lease is over
  skipTo(x, int(theirs + 1, '802:12'))
  state.lastOwned = x.wrote(278, state.term)
  beat(x)
}

/** spec/ticket/ticket.mu:857 */
function onRenew(x: TicketWork): void {
  const { config } = x
  if (x.asked(279, config.assisted)) {
    x.emit(Renewing$({ kind: 'Renewing' }))
  }
  beat(x)
}

/** spec/ticket/ticket.mu:863 */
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
  // nobody waits for it
  if (!x.asked(
    281,
    state.asked === request &&
      (theirs === state.term || strict(x) && request === 'OfRevoke' && theirs >= state.lastOwned),
  )) return x.refuse(281)
  // it is for another heartbeat
  if (!x.asked(282, request !== 'OfHeartbeat' || owner === self && theirRound === state.round)) return x.refuse(282)
  // the lease is over
  if (!x.asked(
    283,
    request !== 'OfHeartbeat' ||
      !strict(x) ||
      x.left('spec/ticket/ticket.mu:871:52', pledge) > 0 && x.left('spec/ticket/ticket.mu:871:74', expires) > 0,
  )) return x.refuse(283)
  state.acked = x.wrote(284, union(state.acked, setOf<NodeId>([peer])))
  if (x.asked(285, blank && strict(x) && !state.confirmed)) {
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

/** spec/ticket/ticket.mu:930 */
function onCommit(x: TicketWork): void {
  commitTicket(x)
}

/** spec/ticket/ticket.mu:932 */
function onStopping(x: TicketWork): void {
  commitTicket(x)
}

/** spec/ticket/ticket.mu:938 */
function onHeartbeat(x: TicketWork, { term: theirs, validFor, round: theirRound }: Heartbeat, peer: NodeId): void {
  const { state } = x
  if (!x.asked(297, !isSilent(x))) return x.refuse(297) // another partition may act for this site
  const other = state.leader !== null && state.leader !== peer
  if (x.asked(298, isOver(x, theirs))) {
    if (x.asked(299, strict(x))) {
      reject(x, 'TermOutdated', peer)
    }
  } else if (x.asked(300, state.phase === 'Leader' || strict(x) && other && has(state.armed, expires))) {
    reject(x, 'TermStillValid', peer)
  } else if (x.asked(301, other && theirs < state.term)) {
    reject(x, 'TermOutdated', peer)
  } else {
    follow(x, peer, theirs, validFor, peer)
    acknowledge(x, 'OfHeartbeat', theirRound, peer)
  }
}

/** spec/ticket/ticket.mu:953 */
function onUpdate(x: TicketWork, { term: theirs, validFor }: Update, peer: NodeId): void {
  const { config, state } = x
  if (!x.asked(302, !isSilent(x))) return x.refuse(302) // another partition may act for this site
  if (!x.asked(303, !isOver(x, theirs))) return x.refuse(303) // its term is over
  if (x.asked(304, state.leader !== null && state.leader !== peer)) {
    reject(x, 'TermStillValid', peer)
  } else {
    follow(
      x,
      peer,
      theirs,
      isBlank(x)
        ? Math.max(config.expire, int(x.left('spec/ticket/ticket.mu:962:46', amnesia) - config.acquireAfter, '962:46'))
        : validFor,
      peer,
    )
    recover(x)
    write(x, false)
    acknowledge(x, 'OfUpdate', 0, peer)
  }
}

/** spec/ticket/ticket.mu:976 */
function onRevoke(x: TicketWork, { term: theirs, drained }: Revoke, peer: NodeId): void {
  const { config, state } = x
  if (!x.asked(305, !isSilent(x))) return x.refuse(305) // another partition may act for this site
  const unowned = strict(x) && state.leader === null && theirs >= state.lastOwned
  // it is not granted there
  if (!x.asked(306, state.revoked || state.leader === peer || unowned)) return x.refuse(306)
  // it was granted again since
  if (!x.asked(
    307,
    state.revoked || !strict(x) || unowned || theirs >= Math.max(state.term, state.pledged),
  )) return x.refuse(307)
  if (x.asked(308, !state.revoked)) {
    free(x, theirs)
    if (x.asked(309, strict(x) && !drained)) {
      x.arm(stopping, config.acquireAfter)
    }
    if (x.asked(310, state.revoking)) {
      handOver(x)
    }
  }
  if (x.asked(311, strict(x))) {
    skipTo(x, theirs)
    state.lastOwned = x.wrote(312, Math.max(state.lastOwned, theirs))
  }
  acknowledge(x, 'OfRevoke', 0, peer)
}

/** spec/ticket/ticket.mu:1007 */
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

/** spec/ticket/ticket.mu:1020 */
function onAgainInFollower(x: TicketWork): void {
  const { state } = x
  elect(x, state.reason)
}

/** spec/ticket/ticket.mu:1021 */
function onAgainInLeader(x: TicketWork): void {
  repeat(x)
}

/** spec/ticket/ticket.mu:1038 */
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
    state.forced = x.wrote(319, immediate && strict(x))
    if (x.asked(320, immediate)) {
      x.cancel(commit)
      x.cancel(stopping)
    } else {
      x.arm(commit, delay(int(config.expire + config.acquireAfter, '233:18'), '1052:9'))
    }
    if (x.asked(321, state.phase !== 'Candidate')) {
      elect(x, 'Admin')
    }
  }
}

/** spec/ticket/ticket.mu:1058 */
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

/** spec/ticket/ticket.mu:1077 */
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

/** The sender asks again until it is completed. (spec/ticket/ticket.mu:1095) */
function onForward(x: TicketWork, { command, term: theirs }: Forward, peer: NodeId): void {
  const { self, state } = x
  if (!x.asked(329, isSite(x) && !isSilent(x))) return x.refuse(329) // it owns nothing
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
 * (spec/ticket/ticket.mu:1108)
 */
function onShutDown(x: TicketWork): void {
  const { config, self, state } = x
  state.leaving = x.wrote(332, true)
  if (x.asked(333, strict(x) && !config.floating && state.leader === self)) {
    drain(x)
  } else {
    exit(x)
  }
}

/** spec/ticket/ticket.mu:292 */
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
 * (spec/ticket/ticket.mu:335)
 */
function speak(x: TicketWork): void {
  const { config, state } = x
  x.become(9, 'Init')
  state.complete = x.wrote(10, false)
  if (x.asked(11, !state.revoked)) {
    state.committed = x.wrote(12, -1)
  }
  x.arm(amnesia, delay(int(config.expire + int(2 * config.acquireAfter, '339:37'), '339:21'), '339:5'))
  if (x.asked(13, state.active)) {
    x.arm(hold, delay(int(config.expire + config.acquireAfter, '239:16'), '340:17'))
  }
  x.send(AskStatus$({ kind: 'AskStatus' }), others(x))
  x.arm(again, config.timeout)
  inquireLater(x)
}

/** It tells nobody: the principal partition may go on with the same lease. (spec/ticket/ticket.mu:347) */
function fallSilent(x: TicketWork): void {
  x.become(14, 'Init')
  settle(x, null)
  x.cancel(amnesia)
  write(x, false)
}

/** spec/ticket/ticket.mu:375 */
function ownOffer(x: TicketWork): Offer | null {
  const { state } = x
  return has(state.armed, abstain) ? null : state.offer
}

/**
 * A site has to claim the ticket at two renewals, so that a short contact moves nothing.
 * (spec/ticket/ticket.mu:378)
 */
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
  x.arm(damping, delay(int(5 * config.expire, '250:19'), '383:5'))
  release(x)
}

/** spec/ticket/ticket.mu:387 */
function release(x: TicketWork): void {
  const { state } = x
  if (!x.asked(19, !state.releasing)) return // it is under way
  state.releasing = x.wrote(20, true)
  drain(x)
}

/** spec/ticket/ticket.mu:404 */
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

/** spec/ticket/ticket.mu:412 */
function write(x: TicketWork, now: boolean): void {
  const { config, self, state } = x
  if (!x.asked(23, has(config.sites, self))) return // an arbitrator has no CIB
  state.granted = x.wrote(24, now)
  x.emit(WriteTicket$({
    kind: 'WriteTicket',
    granted: now,
    owner: state.leader,
    term: state.term,
    validFor: x.left('spec/ticket/ticket.mu:415:73', expires),
    awaited: state.active && !now,
  }))
  x.cancel(inherited)
  if (x.asked(25, now)) {
    state.active = x.wrote(26, true)
    state.unverified = x.wrote(27, false)
    x.cancel(grace)
    x.cancel(hold)
  } else if (x.asked(28, !config.reports)) {
    allowForStop(x)
  }
}

/** spec/ticket/ticket.mu:427 */
function allowForStop(x: TicketWork): void {
  const { config, state } = x
  if (x.asked(29, !strict(x))) {
    state.active = x.wrote(30, false)
  } else if (x.asked(31, state.active && !has(state.armed, grace))) {
    x.arm(grace, config.acquireAfter)
  }
}

/** spec/ticket/ticket.mu:518 */
function inquireLater(x: TicketWork): void {
  const { config } = x
  if (x.asked(32, config.inquires && strict(x) && isSite(x))) {
    x.arm(inquiry, delay(int(config.timeout * int(config.retries + 1, '252:37'), '252:19'), '519:52'))
  }
}

/**
 * With `Registry` a promise is never shortened, and lasts until the owner has had time to stop. What another follower reports
 * includes that time: if it were added again, two followers would prolong a dead owner's lease for ever.
 * (spec/ticket/ticket.mu:530)
 */
function follow(x: TicketWork, owner: NodeId, theirs: number, validFor: number, source: NodeId): void {
  const { config, state } = x
  const margin: number = source === owner ? config.acquireAfter : 0
  const promised: number = strict(x)
    ? Math.max(x.left('spec/ticket/ticket.mu:532:41', expires), int(validFor + margin, '532:56'))
    : validFor
  const latest: number = state.leader === owner ? Math.max(state.pledged, theirs) : theirs
  x.become(33, 'Follower')
  settle(x, owner)
  if (x.asked(34, strict(x))) {
    state.pledged = x.wrote(35, latest)
  }
  if (x.asked(36, source === owner)) {
    x.cancel(damping)
  }
  state.revoked = x.wrote(37, false)
  state.term = x.wrote(38, theirs)
  state.lastOwned = x.wrote(39, Math.max(state.lastOwned, theirs))
  x.arm(expires, delay(promised, '541:5'))
  if (x.asked(40, state.granted)) {
    write(x, false)
  }
  state.committed = x.wrote(41, Math.min(state.committed, theirs))
  endRevoke(x, Redirect$({ kind: 'Redirect', owner }))
  exit(x)
}

/** Whatever was under way here is over. (spec/ticket/ticket.mu:549) */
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

/** spec/ticket/ticket.mu:589 */
function lose(x: TicketWork, why: Reason): void {
  const { config, self, state } = x
  const last2 = state.leader
  state.committed = x.wrote(56, state.term)
  x.become(57, 'Follower')
  settle(x, null)
  state.vacant = x.wrote(58, strict(x))
  if (!x.asked(59, isSite(x))) return // an arbitrator only votes
  write(x, false)
  state.reason = x.wrote(60, why)
  if (x.asked(61, strict(x) && last2 !== self)) {
    state.former = x.wrote(62, last2)
  }
  if (x.asked(63, state.former !== null && size(config.sites) === 2)) {
    elect(x, why)
  } else {
    x.arm(delayTimer, 0, delay(Math.min(1000, config.timeout), '600:76', 0))
  }
}

/**
 * A site that has to finish a revoke, or has the grant already, stands whatever it bids.
 * (spec/ticket/ticket.mu:607)
 */
function elect(x: TicketWork, why: Reason): void {
  const { config, state } = x
  if (!x.asked(64, !state.retired && !isSilent(x) && isSite(x))) return // it cannot own the ticket
  // the other sites go first
  if (!x.asked(65, why === 'Admin' || state.revoking || !has(state.armed, abstain))) return
  if (x.asked(66, config.assisted && !state.revoking && !(strict(x) && state.granted))) {
    if (!x.asked(67, why === 'Admin' || !state.consulting)) return // it has asked
    state.reason = x.wrote(68, why)
    state.consulting = x.wrote(69, true)
    x.emit(Consult$({ kind: 'Consult', byOperator: why === 'Admin' }))
  } else {
    campaign(x, why)
  }
}

/** A term is new when the one before had an owner. (spec/ticket/ticket.mu:645) */
function campaign(x: TicketWork, why: Reason): void {
  const { config, self, state } = x
  state.consulting = x.wrote(70, false)
  if (x.asked(71, state.committed >= state.term)) {
    state.term = x.wrote(72, int(state.term + 1, '647:36'))
  }
  state.term = x.wrote(73, Math.max(state.term, int(state.spent + 1, '648:23'), int(state.lastOwned + 1, '648:34')))
  x.become(74, 'Candidate')
  state.leader = x.wrote(75, null)
  state.votedFor = x.wrote(76, self)
  state.votes = x.wrote(77, mapOf<NodeId, NodeId>([[self, self]]))
  state.reason = x.wrote(78, why)
  x.cancel(delayTimer)
  x.cancel(expires)
  x.send(
    RequestVote$({ kind: 'RequestVote', term: state.term, reason: why, lastOwned: strict(x) ? state.lastOwned : null }),
    others(x),
  )
  x.arm(again, config.timeout)
}

/** That term may have had an owner, so the next election is for a later one. (spec/ticket/ticket.mu:661) */
function skipTo(x: TicketWork, theirs: number): void {
  const { state } = x
  state.term = x.wrote(79, Math.max(state.term, theirs))
  if (x.asked(80, strict(x))) {
    state.committed = x.wrote(81, state.term)
  }
}

/** This member has missed the first grant, or one that followed the revoke. (spec/ticket/ticket.mu:688) */
function learnOfGrant(x: TicketWork, owned: number): void {
  const { state } = x
  state.revoked = x.wrote(82, false)
  state.vacant = x.wrote(83, true)
  state.lastOwned = x.wrote(84, owned)
  if (x.asked(85, state.asked === 'OfRevoke')) {
    state.asked = x.wrote(86, null)
  }
}

/** spec/ticket/ticket.mu:695 */
function reject(x: TicketWork, why: Refusal, peer: NodeId): void {
  const { state } = x
  x.send(
    Rejected$({
      kind: 'Rejected',
      result: why,
      leader: state.leader,
      term: state.term,
      validFor: x.left('spec/ticket/ticket.mu:696:70', expires),
    }),
    peer,
  )
}

/** spec/ticket/ticket.mu:699 */
function spend(x: TicketWork, choice: NodeId): void {
  const { state } = x
  state.spent = x.wrote(87, state.term)
  state.spentOn = x.wrote(88, choice)
}

/**
 * Once in each term. Who waits for an election of its own lets this one end first.
 * (spec/ticket/ticket.mu:705)
 */
function vote(x: TicketWork, peer: NodeId, theirs: number): void {
  const { config, self, state } = x
  const newer = theirs > state.term
  if (x.asked(89, newer)) {
    state.term = x.wrote(90, theirs)
    state.votedFor = x.wrote(91, null)
  }
  state.votedFor = x.wrote(92, strict(x) && theirs <= state.spent ? state.spentOn : state.votedFor ?? peer)
  if (x.asked(93, strict(x) && theirs > state.spent && state.votedFor === peer)) {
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
  // nothing else was under way
  if (!x.asked(96, state.phase === 'Follower' || state.phase === 'Candidate' && newer)) return
  if (!x.asked(97, !has(state.armed, expires))) return // its owner asks for it again
  x.become(98, 'Follower')
  x.cancel(delayTimer)
  if (x.asked(99, has(config.sites, self))) {
    x.arm(again, config.timeout)
  }
}

/** spec/ticket/ticket.mu:810 */
function win(x: TicketWork): void {
  const { config, self, state } = x
  const safe = !has(state.armed, commit) || subset(config.sites, keysOf(state.votes))
  const waits = x.left('spec/ticket/ticket.mu:813:17', commit)
  const vouched = state.forced
  x.emit(Elected$({
    kind: 'Elected',
    term: state.term,
    voters: setOf<NodeId>(pairs(state.votes).filter(([n, choice]) => choice === self).map(([n, choice]) => n)),
  }))
  if (x.asked(100, strict(x))) {
    spend(x, self)
  }
  x.become(101, 'Leader')
  settle(x, self)
  state.forced = x.wrote(102, vouched)
  state.revoked = x.wrote(103, false)
  state.committed = x.wrote(104, state.term)
  state.lastOwned = x.wrote(105, state.term)
  if (x.asked(106, !safe)) {
    x.arm(commit, delay(waits, '823:19'))
  }
  x.arm(
    expires,
    delay(
      strict(x)
        ? int(config.expire - div(int(2 * config.expire, '824:54'), config.drift, '824:54'), '824:38')
        : config.expire,
      '824:5',
    ),
  )
  beat(x)
}

/** spec/ticket/ticket.mu:828 */
function beat(x: TicketWork): void {
  const { config, state } = x
  if (x.asked(107, strict(x))) {
    state.takers = x.wrote(108, keepPairs(state.takers, (n, last2) => last2 === state.round))
    state.round = x.wrote(109, mod(int(state.round + 1, '831:17'), config.rounds, '831:16'))
    x.arm(
      pledge,
      delay(int(config.expire - div(int(2 * config.expire, '237:34'), config.drift, '237:34'), '237:18'), '832:7'),
    )
  }
  ask(x, 'OfHeartbeat')
  say(x, 'OfHeartbeat', others(x))
}

/** spec/ticket/ticket.mu:838 */
function ask(x: TicketWork, what: Request): void {
  const { config, self, state } = x
  state.asked = x.wrote(110, what)
  state.acked = x.wrote(111, setOf<NodeId>([self]))
  state.blanks = x.wrote(112, isBlank(x) ? setOf<NodeId>([self]) : emptySet<NodeId>())
  state.retry = x.wrote(113, 0)
  x.arm(again, config.timeout)
}

/** spec/ticket/ticket.mu:846 */
function say(x: TicketWork, what: Request, whom: SortedSet<NodeId>): void {
  const { config, state } = x
  if (what === 'OfHeartbeat') {
    const valid: number = strict(x) ? config.expire : x.left('spec/ticket/ticket.mu:849:57', expires)
    x.send(Heartbeat$({ kind: 'Heartbeat', term: state.term, validFor: valid, round: state.round }), whom)
  } else if (what === 'OfUpdate') {
    x.send(
      Update$({ kind: 'Update', term: state.term, validFor: x.left('spec/ticket/ticket.mu:852:47', expires) }),
      whom,
    )
  } else {
    x.send(Revoke$({ kind: 'Revoke', term: strict(x) ? state.lastOwned : state.term, drained: strict(x) }), whom)
  }
}

/** With one confirmed owner, no forgotten lease matters. (spec/ticket/ticket.mu:895) */
function recover(x: TicketWork): void {
  const { state } = x
  state.complete = x.wrote(114, strict(x))
  x.cancel(amnesia)
}

/** A majority takes this site for the owner, for another lease. (spec/ticket/ticket.mu:901) */
function confirm(x: TicketWork): void {
  const { config, state } = x
  x.arm(expires, delay(strict(x) ? x.left('spec/ticket/ticket.mu:902:38', pledge) : config.expire, '902:5'))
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

/** spec/ticket/ticket.mu:921 */
function commitTicket(x: TicketWork): void {
  const { state } = x
  // another site may own it, or not have stopped yet
  if (!x.asked(121, state.confirmed && !has(state.armed, commit) && !has(state.armed, stopping))) return
  // it is being handed over
  if (!x.asked(122, !state.revoking && !state.leaving && !state.releasing && !state.retired)) return
  if (!x.asked(123, !strict(x) || x.left('spec/ticket/ticket.mu:924:26', expires) > 0)) return // the lease is over
  if (x.asked(124, !state.granted)) {
    x.emit(Answered$({ kind: 'Answered', result: Success$({ kind: 'Success' }) }))
  }
  state.unanswered = x.wrote(125, emptySet<NodeId>())
  write(x, true)
}

/** spec/ticket/ticket.mu:971 */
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

/** spec/ticket/ticket.mu:995 */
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

/** spec/ticket/ticket.mu:1023 */
function repeat(x: TicketWork): void {
  const { config, state } = x
  if (!x.asked(131, state.asked !== null)) return // everybody has answered
  const what = state.asked
  if (what !== null) {
    if (x.asked(132, state.retry < config.retries)) {
      state.retry = x.wrote(133, int(state.retry + 1, '1026:16'))
      say(x, what, without(members(x), state.acked))
      x.arm(again, config.timeout)
    } else {
      state.asked = x.wrote(134, null)
      if (x.asked(135, what === 'OfHeartbeat')) {
        beat(x)
      } else if (x.asked(136, what === 'OfRevoke' && state.revoking)) {
        x.arm(again, config.timeout)
      }
    }
  } else {}
}

/** spec/ticket/ticket.mu:1071 */
function revoke(x: TicketWork): void {
  const { state } = x
  if (!x.asked(137, !state.revoking)) return // it is under way
  state.revoking = x.wrote(138, true)
  drain(x)
}

/** spec/ticket/ticket.mu:1086 */
function refer(x: TicketWork, command: Command, owner: NodeId): void {
  const { config, state } = x
  if (x.asked(139, config.assisted)) {
    x.emit(Delegate$({ kind: 'Delegate', command, owners: setOf<NodeId>([owner]), term: state.term }))
  } else {
    x.emit(Answered$({ kind: 'Answered', result: Redirect$({ kind: 'Redirect', owner }) }))
  }
}

/** spec/ticket/ticket.mu:1113 */
function drain(x: TicketWork): void {
  const { config, state } = x
  // the grant in the cluster has to be renewed first
  if (!x.asked(140, !(strict(x) && has(state.armed, inherited)))) return
  if (x.asked(141, state.granted && config.reports)) {
    x.emit(DrainTicket$({
      kind: 'DrainTicket',
      term: state.term,
      validFor: x.left('spec/ticket/ticket.mu:1116:40', expires),
    }))
  } else if (x.asked(142, state.granted)) {
    write(x, false)
  }
  handOver(x)
}

/** Completes whatever waited for the resources to stop. (spec/ticket/ticket.mu:1124) */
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
          int(int(config.timeout * int(config.retries + 1, '247:37'), '247:19') + config.timeout, '247:19'),
          '1135:24',
        ),
      )
    }
    state.term = x.wrote(148, int(state.term + 1, '1137:15'))
    x.emit(HandedOver$({ kind: 'HandedOver' }))
  }
  if (x.asked(149, state.revoking && state.revoked && state.asked === null)) {
    ask(x, 'OfRevoke')
    say(x, 'OfRevoke', others(x))
  }
  if (x.asked(150, state.revoked && !strict(x))) {
    endRevoke(x, Success$({ kind: 'Success' }))
  }
  exit(x)
}

/** spec/ticket/ticket.mu:1149 */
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
 * The member may still wait for another ticket: it votes meanwhile, but stands in no election.
 * (spec/ticket/ticket.mu:1156)
 */
function exit(x: TicketWork): void {
  const { state } = x
  if (!x.asked(154, state.leaving)) return // no shutdown waits
  state.leaving = x.wrote(155, false)
  state.retired = x.wrote(156, true)
  x.emit(MayExit$({ kind: 'MayExit' }))
}

/** spec/ticket/ticket.mu:254 */
function members({ config }: TicketGiven): SortedSet<NodeId> {
  return union(config.sites, config.arbitrators)
}

/** spec/ticket/ticket.mu:255 */
function others({ config, self }: TicketGiven): SortedSet<NodeId> {
  return without(union(config.sites, config.arbitrators), setOf<NodeId>([self]))
}

/** spec/ticket/ticket.mu:256 */
function isMajority(x: TicketGiven, some: SortedSet<NodeId>): boolean {
  return 2 * size(some) > size(members(x))
}

/** spec/ticket/ticket.mu:257 */
function strict({ config }: TicketGiven): boolean {
  return config.keeps === 'Registry'
}

/** spec/ticket/ticket.mu:258 */
function isBlank(x: TicketReading): boolean {
  const { state } = x
  return strict(x) && !state.complete
}

/** spec/ticket/ticket.mu:259 */
function isSite({ config, self }: TicketGiven): boolean {
  return has(config.sites, self)
}

/** Whether the ownership of this term is known to have ended. (spec/ticket/ticket.mu:261) */
function isOver({ state }: TicketReading, theirs: number): boolean {
  return state.revoked ? theirs <= state.lastOwned : theirs < state.committed
}

/** It neither votes, acknowledges nor stands. (spec/ticket/ticket.mu:263) */
function isSilent({ config, state }: TicketReading): boolean {
  return config.floating && !(state.resumed && state.principal)
}

/** spec/ticket/ticket.mu:264 */
function precedes({ config }: TicketGiven, a: NodeId, b: NodeId): boolean {
  return has(keysOf(config.positions), a) && has(keysOf(config.positions), b)
    ? valueAt(config.positions, a, '265:73') < valueAt(config.positions, b, '265:95')
    : a < b
}

/** As far as this member knows, the ticket is revoked or was never granted. (spec/ticket/ticket.mu:516) */
function isIdle({ state }: TicketReading): boolean {
  return state.leader === null && !state.vacant
}

/**
 * A former owner whose resources may still be active takes the ticket back whatever it bids, to release it when they have stopped.
 * (spec/ticket/ticket.mu:621)
 */
function isStopping(x: TicketReading): boolean {
  const { state } = x
  return strict(x) && state.active && state.reason === 'Reacquire'
}

/** While one of these is silent, the election takes its time. (spec/ticket/ticket.mu:744) */
function awaited(x: TicketReading): SortedSet<NodeId> {
  const { config, self, state } = x
  return !strict(x)
    ? members(x)
    : state.granted ? emptySet<NodeId>() : without(config.sites, setOf<NodeId>([state.former ?? self]))
}

/** spec/ticket/ticket.mu:752 */
function mine({ self, state }: TicketReading): number {
  return size(setOf<NodeId>(pairs(state.votes).filter(([n, choice]) => choice === self).map(([n, choice]) => n)))
}

/**
 * A blank member may have promised a lease to a site that does not answer, so it helps no new owner to a majority.
 * (spec/ticket/ticket.mu:892)
 */
function isSoleOwner(x: TicketReading): boolean {
  const { config, state } = x
  return state.confirmed ||
    state.forced ||
    isMajority(x, without(state.acked, state.blanks)) ||
    subset(config.sites, state.acked)
}

/** spec/ticket/ticket.mu:1084 */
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
  /* 0 */ { kind: 'assign', file, line: 293, column: 5, text: 'leader := None', field: 'leader' },
  /* 1 */ { kind: 'assign', file, line: 294, column: 5, text: 'term := 0', field: 'term' },
  /* 2 */ { kind: 'assign', file, line: 295, column: 5, text: 'lastOwned := -1', field: 'lastOwned' },
  /* 3 */ { kind: 'assign', file, line: 296, column: 5, text: 'revoked := false', field: 'revoked' },
  /* 4 */ { kind: 'assign', file, line: 297, column: 5, text: 'granted := false', field: 'granted' },
  /* 5 */ { kind: 'assign', file, line: 298, column: 5, text: 'active := false', field: 'active' },
  /* 6 */ { kind: 'assign', file, line: 299, column: 5, text: 'revoking := false', field: 'revoking' },
  /* 7 */ { kind: 'assign', file, line: 300, column: 5, text: 'vacant := false', field: 'vacant' },
  /* 8 */ { kind: 'assign', file, line: 301, column: 5, text: 'complete := false', field: 'complete' },
  /* 9 */ { kind: 'assign', file, line: 336, column: 5, text: 'become Init', field: 'phase' },
  /* 10 */ { kind: 'assign', file, line: 337, column: 5, text: 'complete := false', field: 'complete' },
  /* 11 */ { kind: 'if', file, line: 338, column: 8, text: 'not revoked' },
  /* 12 */ { kind: 'assign', file, line: 338, column: 22, text: 'committed := -1', field: 'committed' },
  /* 13 */ { kind: 'if', file, line: 340, column: 8, text: 'active' },
  /* 14 */ { kind: 'assign', file, line: 348, column: 5, text: 'become Init', field: 'phase' },
  /* 15 */ { kind: 'when', file, line: 379, column: 10, text: 'config.assisted and peer in config.sites', reason: 'it cannot own the ticket' },
  /* 16 */ { kind: 'assign', file, line: 380, column: 5, text: 'takers := if wouldTake(theirs) then takers + { peer: round } else takers - { peer }', field: 'takers' },
  /* 17 */ { kind: 'assign', file, line: 381, column: 5, text: 'claims := if reclaims(theirs, value) then { peer: round } + claims else claims - { peer }', field: 'claims' },
  /* 18 */ { kind: 'when', file, line: 382, column: 10, text: 'get(claims, peer) ?? round != round and not armed(damping) and not releasing', reason: 'it stays here' },
  /* 19 */ { kind: 'when', file, line: 388, column: 10, text: 'not releasing', reason: 'it is under way' },
  /* 20 */ { kind: 'assign', file, line: 389, column: 5, text: 'releasing := true', field: 'releasing' },
  /* 21 */ { kind: 'when', file, line: 405, column: 10, text: 'released is Some(last)', reason: 'the ticket has an owner again' },
  /* 22 */ { kind: 'if', file, line: 407, column: 8, text: 'not leaving' },
  /* 23 */ { kind: 'when', file, line: 413, column: 10, text: 'self in config.sites', reason: 'an arbitrator has no CIB' },
  /* 24 */ { kind: 'assign', file, line: 414, column: 5, text: 'granted := now', field: 'granted' },
  /* 25 */ { kind: 'if', file, line: 417, column: 8, text: 'now' },
  /* 26 */ { kind: 'assign', file, line: 418, column: 7, text: 'active := true', field: 'active' },
  /* 27 */ { kind: 'assign', file, line: 419, column: 7, text: 'unverified := false', field: 'unverified' },
  /* 28 */ { kind: 'if', file, line: 422, column: 15, text: 'not config.reports' },
  /* 29 */ { kind: 'if', file, line: 428, column: 8, text: 'not strict()' },
  /* 30 */ { kind: 'assign', file, line: 428, column: 23, text: 'active := false', field: 'active' },
  /* 31 */ { kind: 'if', file, line: 428, column: 49, text: 'active and not armed(grace)' },
  /* 32 */ { kind: 'if', file, line: 519, column: 8, text: 'config.inquires and strict() and isSite()' },
  /* 33 */ { kind: 'assign', file, line: 534, column: 5, text: 'become Follower', field: 'phase' },
  /* 34 */ { kind: 'if', file, line: 536, column: 8, text: 'strict()' },
  /* 35 */ { kind: 'assign', file, line: 536, column: 19, text: 'pledged := latest', field: 'pledged' },
  /* 36 */ { kind: 'if', file, line: 537, column: 8, text: 'source == owner' },
  /* 37 */ { kind: 'assign', file, line: 538, column: 5, text: 'revoked := false', field: 'revoked' },
  /* 38 */ { kind: 'assign', file, line: 539, column: 5, text: 'term := theirs', field: 'term' },
  /* 39 */ { kind: 'assign', file, line: 540, column: 5, text: 'lastOwned := max(lastOwned, theirs)', field: 'lastOwned' },
  /* 40 */ { kind: 'if', file, line: 542, column: 8, text: 'granted' },
  /* 41 */ { kind: 'assign', file, line: 543, column: 5, text: 'committed := min(committed, theirs)', field: 'committed' },
  /* 42 */ { kind: 'assign', file, line: 550, column: 5, text: 'leader := owner', field: 'leader' },
  /* 43 */ { kind: 'assign', file, line: 551, column: 5, text: 'votedFor := None', field: 'votedFor' },
  /* 44 */ { kind: 'assign', file, line: 552, column: 5, text: 'asked := None', field: 'asked' },
  /* 45 */ { kind: 'assign', file, line: 553, column: 5, text: 'acked := {}', field: 'acked' },
  /* 46 */ { kind: 'assign', file, line: 554, column: 5, text: 'blanks := {}', field: 'blanks' },
  /* 47 */ { kind: 'assign', file, line: 555, column: 5, text: 'forced := false', field: 'forced' },
  /* 48 */ { kind: 'assign', file, line: 556, column: 5, text: 'vacant := false', field: 'vacant' },
  /* 49 */ { kind: 'assign', file, line: 557, column: 5, text: 'retry := 0', field: 'retry' },
  /* 50 */ { kind: 'assign', file, line: 558, column: 5, text: 'releasing := false', field: 'releasing' },
  /* 51 */ { kind: 'assign', file, line: 559, column: 5, text: 'consulting := false', field: 'consulting' },
  /* 52 */ { kind: 'assign', file, line: 560, column: 5, text: 'former := None', field: 'former' },
  /* 53 */ { kind: 'assign', file, line: 561, column: 5, text: 'deferred := 0', field: 'deferred' },
  /* 54 */ { kind: 'assign', file, line: 562, column: 5, text: 'released := None', field: 'released' },
  /* 55 */ { kind: 'assign', file, line: 563, column: 5, text: 'pledged := 0', field: 'pledged' },
  /* 56 */ { kind: 'assign', file, line: 591, column: 5, text: 'committed := term', field: 'committed' },
  /* 57 */ { kind: 'assign', file, line: 592, column: 5, text: 'become Follower', field: 'phase' },
  /* 58 */ { kind: 'assign', file, line: 594, column: 5, text: 'vacant := strict()', field: 'vacant' },
  /* 59 */ { kind: 'when', file, line: 595, column: 10, text: 'isSite()', reason: 'an arbitrator only votes' },
  /* 60 */ { kind: 'assign', file, line: 597, column: 5, text: 'reason := why', field: 'reason' },
  /* 61 */ { kind: 'if', file, line: 598, column: 8, text: 'strict() and last != Some(self)' },
  /* 62 */ { kind: 'assign', file, line: 598, column: 42, text: 'former := last', field: 'former' },
  /* 63 */ { kind: 'if', file, line: 600, column: 8, text: 'former is Some(_) and size(config.sites) == 2' },
  /* 64 */ { kind: 'when', file, line: 608, column: 10, text: 'not retired and not isSilent() and isSite()', reason: 'it cannot own the ticket' },
  /* 65 */ { kind: 'when', file, line: 609, column: 10, text: 'why == Admin or revoking or not armed(abstain)', reason: 'the other sites go first' },
  /* 66 */ { kind: 'if', file, line: 610, column: 8, text: 'config.assisted and not revoking and not (strict() and granted)' },
  /* 67 */ { kind: 'when', file, line: 611, column: 12, text: 'why == Admin or not consulting', reason: 'it has asked' },
  /* 68 */ { kind: 'assign', file, line: 612, column: 7, text: 'reason := why', field: 'reason' },
  /* 69 */ { kind: 'assign', file, line: 613, column: 7, text: 'consulting := true', field: 'consulting' },
  /* 70 */ { kind: 'assign', file, line: 646, column: 5, text: 'consulting := false', field: 'consulting' },
  /* 71 */ { kind: 'if', file, line: 647, column: 8, text: 'committed >= term' },
  /* 72 */ { kind: 'assign', file, line: 647, column: 28, text: 'term := term + 1', field: 'term' },
  /* 73 */ { kind: 'assign', file, line: 648, column: 5, text: 'term := max(term, spent + 1, lastOwned + 1)', field: 'term' },
  /* 74 */ { kind: 'assign', file, line: 649, column: 5, text: 'become Candidate', field: 'phase' },
  /* 75 */ { kind: 'assign', file, line: 650, column: 5, text: 'leader := None', field: 'leader' },
  /* 76 */ { kind: 'assign', file, line: 651, column: 5, text: 'votedFor := Some(self)', field: 'votedFor' },
  /* 77 */ { kind: 'assign', file, line: 652, column: 5, text: 'votes := { self: self }', field: 'votes' },
  /* 78 */ { kind: 'assign', file, line: 653, column: 5, text: 'reason := why', field: 'reason' },
  /* 79 */ { kind: 'assign', file, line: 662, column: 5, text: 'term := max(term, theirs)', field: 'term' },
  /* 80 */ { kind: 'if', file, line: 663, column: 8, text: 'strict()' },
  /* 81 */ { kind: 'assign', file, line: 663, column: 19, text: 'committed := term', field: 'committed' },
  /* 82 */ { kind: 'assign', file, line: 689, column: 5, text: 'revoked := false', field: 'revoked' },
  /* 83 */ { kind: 'assign', file, line: 690, column: 5, text: 'vacant := true', field: 'vacant' },
  /* 84 */ { kind: 'assign', file, line: 691, column: 5, text: 'lastOwned := owned', field: 'lastOwned' },
  /* 85 */ { kind: 'if', file, line: 692, column: 8, text: 'asked == Some(OfRevoke)' },
  /* 86 */ { kind: 'assign', file, line: 692, column: 34, text: 'asked := None', field: 'asked' },
  /* 87 */ { kind: 'assign', file, line: 700, column: 5, text: 'spent := term', field: 'spent' },
  /* 88 */ { kind: 'assign', file, line: 701, column: 5, text: 'spentOn := Some(choice)', field: 'spentOn' },
  /* 89 */ { kind: 'if', file, line: 707, column: 8, text: 'newer' },
  /* 90 */ { kind: 'assign', file, line: 708, column: 7, text: 'term := theirs', field: 'term' },
  /* 91 */ { kind: 'assign', file, line: 709, column: 7, text: 'votedFor := None', field: 'votedFor' },
  /* 92 */ { kind: 'assign', file, line: 711, column: 5, text: 'votedFor := if strict() and theirs <= spent then spentOn else Some(votedFor ?? peer)', field: 'votedFor' },
  /* 93 */ { kind: 'if', file, line: 712, column: 8, text: 'strict() and theirs > spent and votedFor == Some(peer)' },
  /* 94 */ { kind: 'if', file, line: 713, column: 8, text: 'not armed(expires)' },
  /* 95 */ { kind: 'assign', file, line: 714, column: 7, text: 'leader := None', field: 'leader' },
  /* 96 */ { kind: 'when', file, line: 720, column: 10, text: 'phase == Follower or phase == Candidate and newer', reason: 'nothing else was under way' },
  /* 97 */ { kind: 'when', file, line: 721, column: 10, text: 'not armed(expires)', reason: 'its owner asks for it again' },
  /* 98 */ { kind: 'assign', file, line: 722, column: 5, text: 'become Follower', field: 'phase' },
  /* 99 */ { kind: 'if', file, line: 724, column: 8, text: 'self in config.sites' },
  /* 100 */ { kind: 'if', file, line: 816, column: 8, text: 'strict()' },
  /* 101 */ { kind: 'assign', file, line: 817, column: 5, text: 'become Leader', field: 'phase' },
  /* 102 */ { kind: 'assign', file, line: 819, column: 5, text: 'forced := vouched', field: 'forced' },
  /* 103 */ { kind: 'assign', file, line: 820, column: 5, text: 'revoked := false', field: 'revoked' },
  /* 104 */ { kind: 'assign', file, line: 821, column: 5, text: 'committed := term', field: 'committed' },
  /* 105 */ { kind: 'assign', file, line: 822, column: 5, text: 'lastOwned := term', field: 'lastOwned' },
  /* 106 */ { kind: 'if', file, line: 823, column: 8, text: 'not safe' },
  /* 107 */ { kind: 'if', file, line: 829, column: 8, text: 'strict()' },
  /* 108 */ { kind: 'assign', file, line: 830, column: 7, text: 'takers := { n: last for n, last in takers where last == round }', field: 'takers' },
  /* 109 */ { kind: 'assign', file, line: 831, column: 7, text: 'round := (round + 1) mod config.rounds', field: 'round' },
  /* 110 */ { kind: 'assign', file, line: 839, column: 5, text: 'asked := Some(what)', field: 'asked' },
  /* 111 */ { kind: 'assign', file, line: 840, column: 5, text: 'acked := { self }', field: 'acked' },
  /* 112 */ { kind: 'assign', file, line: 841, column: 5, text: 'blanks := if isBlank() then { self } else {}', field: 'blanks' },
  /* 113 */ { kind: 'assign', file, line: 842, column: 5, text: 'retry := 0', field: 'retry' },
  /* 114 */ { kind: 'assign', file, line: 896, column: 5, text: 'complete := strict()', field: 'complete' },
  /* 115 */ { kind: 'assign', file, line: 904, column: 5, text: 'confirmed := true', field: 'confirmed' },
  /* 116 */ { kind: 'assign', file, line: 905, column: 5, text: 'forced := false', field: 'forced' },
  /* 117 */ { kind: 'if', file, line: 911, column: 8, text: 'not willing' },
  /* 118 */ { kind: 'assign', file, line: 911, column: 22, text: 'releasing := true', field: 'releasing' },
  /* 119 */ { kind: 'if', file, line: 912, column: 8, text: 'revoking or leaving or releasing' },
  /* 120 */ { kind: 'if', file, line: 914, column: 15, text: 'armed(commit) or armed(stopping)' },
  /* 121 */ { kind: 'when', file, line: 922, column: 10, text: 'confirmed and not armed(commit) and not armed(stopping)', reason: 'another site may own it, or not have stopped yet' },
  /* 122 */ { kind: 'when', file, line: 923, column: 10, text: 'not revoking and not leaving and not releasing and not retired', reason: 'it is being handed over' },
  /* 123 */ { kind: 'when', file, line: 924, column: 10, text: 'not strict() or left(expires) > 0s', reason: 'the lease is over' },
  /* 124 */ { kind: 'if', file, line: 925, column: 8, text: 'not granted' },
  /* 125 */ { kind: 'assign', file, line: 926, column: 5, text: 'unanswered := {}', field: 'unanswered' },
  /* 126 */ { kind: 'when', file, line: 972, column: 10, text: 'not armed(hold)', reason: 'resources may still be active here' },
  /* 127 */ { kind: 'assign', file, line: 996, column: 5, text: 'committed := last', field: 'committed' },
  /* 128 */ { kind: 'assign', file, line: 997, column: 5, text: 'lastOwned := last', field: 'lastOwned' },
  /* 129 */ { kind: 'assign', file, line: 998, column: 5, text: 'become Init', field: 'phase' },
  /* 130 */ { kind: 'assign', file, line: 1000, column: 5, text: 'revoked := true', field: 'revoked' },
  /* 131 */ { kind: 'when', file, line: 1024, column: 10, text: 'asked is Some(what)', reason: 'everybody has answered' },
  /* 132 */ { kind: 'if', file, line: 1025, column: 8, text: 'retry < config.retries' },
  /* 133 */ { kind: 'assign', file, line: 1026, column: 7, text: 'retry := retry + 1', field: 'retry' },
  /* 134 */ { kind: 'assign', file, line: 1030, column: 7, text: 'asked := None', field: 'asked' },
  /* 135 */ { kind: 'if', file, line: 1032, column: 10, text: 'what == OfHeartbeat' },
  /* 136 */ { kind: 'if', file, line: 1032, column: 49, text: 'what == OfRevoke and revoking' },
  /* 137 */ { kind: 'when', file, line: 1072, column: 10, text: 'not revoking', reason: 'it is under way' },
  /* 138 */ { kind: 'assign', file, line: 1073, column: 5, text: 'revoking := true', field: 'revoking' },
  /* 139 */ { kind: 'if', file, line: 1087, column: 8, text: 'config.assisted' },
  /* 140 */ { kind: 'when', file, line: 1114, column: 10, text: 'not (strict() and armed(inherited))', reason: 'the grant in the cluster has to be renewed first' },
  /* 141 */ { kind: 'if', file, line: 1115, column: 8, text: 'granted and config.reports' },
  /* 142 */ { kind: 'if', file, line: 1117, column: 15, text: 'granted' },
  /* 143 */ { kind: 'when', file, line: 1125, column: 10, text: 'not active', reason: 'resources may still be active' },
  /* 144 */ { kind: 'if', file, line: 1128, column: 8, text: 'revoking and leader == Some(self)' },
  /* 145 */ { kind: 'if', file, line: 1130, column: 15, text: '(leaving or releasing) and leader == Some(self)' },
  /* 146 */ { kind: 'assign', file, line: 1133, column: 7, text: 'released := Some(term)', field: 'released' },
  /* 147 */ { kind: 'if', file, line: 1135, column: 10, text: 'not leaving' },
  /* 148 */ { kind: 'assign', file, line: 1137, column: 7, text: 'term := term + 1', field: 'term' },
  /* 149 */ { kind: 'if', file, line: 1140, column: 8, text: 'revoking and revoked and asked == None' },
  /* 150 */ { kind: 'if', file, line: 1145, column: 8, text: 'revoked and not strict()' },
  /* 151 */ { kind: 'if', file, line: 1150, column: 8, text: 'revoking' },
  /* 152 */ { kind: 'if', file, line: 1151, column: 8, text: 'revoking and result == Success' },
  /* 153 */ { kind: 'assign', file, line: 1152, column: 5, text: 'revoking := false', field: 'revoking' },
  /* 154 */ { kind: 'when', file, line: 1157, column: 10, text: 'leaving', reason: 'no shutdown waits' },
  /* 155 */ { kind: 'assign', file, line: 1158, column: 5, text: 'leaving := false', field: 'leaving' },
  /* 156 */ { kind: 'assign', file, line: 1159, column: 5, text: 'retired := true', field: 'retired' },
  /* 157 */ { kind: 'if', file, line: 269, column: 8, text: 'config.volatile or config.floating' },
  /* 158 */ { kind: 'when', file, line: 270, column: 10, text: 'not config.floating', reason: 'it waits for what the cluster knows' },
  /* 159 */ { kind: 'if', file, line: 271, column: 8, text: 'leader is Some(_) or revoked or vacant and not isSite()' },
  /* 160 */ { kind: 'assign', file, line: 271, column: 66, text: 'committed := term', field: 'committed' },
  /* 161 */ { kind: 'if', file, line: 272, column: 8, text: 'strict() and leader == Some(self)' },
  /* 162 */ { kind: 'assign', file, line: 272, column: 44, text: 'vacant := true', field: 'vacant' },
  /* 163 */ { kind: 'if', file, line: 273, column: 8, text: 'isBlank()' },
  /* 164 */ { kind: 'if', file, line: 274, column: 8, text: 'granted or isBlank() and config.reports' },
  /* 165 */ { kind: 'assign', file, line: 274, column: 50, text: 'active := true', field: 'active' },
  /* 166 */ { kind: 'assign', file, line: 275, column: 5, text: 'unverified := strict() and active and config.assisted', field: 'unverified' },
  /* 167 */ { kind: 'if', file, line: 276, column: 8, text: 'strict() and active' },
  /* 168 */ { kind: 'if', file, line: 277, column: 8, text: 'granted and not strict()' },
  /* 169 */ { kind: 'if', file, line: 277, column: 59, text: 'active' },
  /* 170 */ { kind: 'if', file, line: 279, column: 8, text: 'strict() and revoked' },
  /* 171 */ { kind: 'if', file, line: 280, column: 8, text: 'leader is Some(_) and leader != Some(self)' },
  /* 172 */ { kind: 'assign', file, line: 282, column: 7, text: 'become Follower', field: 'phase' },
  /* 173 */ { kind: 'if', file, line: 283, column: 10, text: 'strict()' },
  /* 174 */ { kind: 'assign', file, line: 283, column: 21, text: 'pledged := term', field: 'pledged' },
  /* 175 */ { kind: 'assign', file, line: 304, column: 16, text: 'complete := true', field: 'complete' },
  /* 176 */ { kind: 'when', file, line: 309, column: 10, text: 'config.floating and not resumed', reason: 'it has its own state' },
  /* 177 */ { kind: 'assign', file, line: 310, column: 5, text: 'resumed := true', field: 'resumed' },
  /* 178 */ { kind: 'assign', file, line: 311, column: 5, text: 'revoked := wasRevoked', field: 'revoked' },
  /* 179 */ { kind: 'assign', file, line: 312, column: 5, text: 'revoking := wasRevoking', field: 'revoking' },
  /* 180 */ { kind: 'assign', file, line: 313, column: 5, text: 'vacant := inUse and not revoked', field: 'vacant' },
  /* 181 */ { kind: 'if', file, line: 314, column: 8, text: 'inUse or revoked' },
  /* 182 */ { kind: 'assign', file, line: 314, column: 27, text: 'lastOwned := last', field: 'lastOwned' },
  /* 183 */ { kind: 'if', file, line: 315, column: 8, text: 'revoked' },
  /* 184 */ { kind: 'assign', file, line: 316, column: 7, text: 'term := last', field: 'term' },
  /* 185 */ { kind: 'assign', file, line: 317, column: 7, text: 'committed := last', field: 'committed' },
  /* 186 */ { kind: 'assign', file, line: 320, column: 5, text: 'active := true', field: 'active' },
  /* 187 */ { kind: 'if', file, line: 321, column: 8, text: 'principal' },
  /* 188 */ { kind: 'if', file, line: 322, column: 8, text: 'principal and validFor > 0s and not revoked' },
  /* 189 */ { kind: 'assign', file, line: 325, column: 7, text: 'granted := true', field: 'granted' },
  /* 190 */ { kind: 'assign', file, line: 326, column: 7, text: 'vacant := true', field: 'vacant' },
  /* 191 */ { kind: 'if', file, line: 358, column: 8, text: 'now != offer and phase == Follower and armed(expires)' },
  /* 192 */ { kind: 'assign', file, line: 359, column: 5, text: 'offer := now', field: 'offer' },
  /* 193 */ { kind: 'assign', file, line: 360, column: 5, text: 'value := bid', field: 'value' },
  /* 194 */ { kind: 'assign', file, line: 361, column: 5, text: 'willing := wants', field: 'willing' },
  /* 195 */ { kind: 'assign', file, line: 362, column: 5, text: 'principal := acts', field: 'principal' },
  /* 196 */ { kind: 'if', file, line: 363, column: 8, text: 'isSilent() and not wasSilent' },
  /* 197 */ { kind: 'if', file, line: 365, column: 15, text: 'wasSilent and not isSilent()' },
  /* 198 */ { kind: 'if', file, line: 368, column: 8, text: 'phase == Leader and not willing' },
  /* 199 */ { kind: 'when', file, line: 369, column: 10, text: 'now is Some(_) and wouldTake(now) and leader == None and not revoked', reason: 'it asks for nothing' },
  /* 200 */ { kind: 'assign', file, line: 370, column: 5, text: 'vacant := true', field: 'vacant' },
  /* 201 */ { kind: 'if', file, line: 371, column: 8, text: 'phase == Init and not armed(again)' },
  /* 202 */ { kind: 'if', file, line: 372, column: 8, text: 'phase == Follower and not armed(again) and not consulting' },
  /* 203 */ { kind: 'if', file, line: 394, column: 8, text: 'leader == None and not armed(again)' },
  /* 204 */ { kind: 'when', file, line: 400, column: 10, text: 'retry < config.retries', reason: 'the lease will expire for whoever has not heard' },
  /* 205 */ { kind: 'assign', file, line: 401, column: 5, text: 'retry := retry + 1', field: 'retry' },
  /* 206 */ { kind: 'when', file, line: 432, column: 10, text: 'not granted or revoking or leaving or releasing', reason: 'the ticket is granted again' },
  /* 207 */ { kind: 'assign', file, line: 434, column: 21, text: 'active := false', field: 'active' },
  /* 208 */ { kind: 'if', file, line: 439, column: 8, text: 'status in { AllStopped, LeftRunning }' },
  /* 209 */ { kind: 'assign', file, line: 439, column: 48, text: 'unverified := false', field: 'unverified' },
  /* 210 */ { kind: 'when', file, line: 443, column: 10, text: 'strict() and mayRelease()', reason: 'no other site would take it' },
  /* 211 */ { kind: 'assign', file, line: 447, column: 5, text: 'active := false', field: 'active' },
  /* 212 */ { kind: 'if', file, line: 451, column: 8, text: 'phase != Leader' },
  /* 213 */ { kind: 'if', file, line: 455, column: 8, text: 'phase == Init and leader == None and not revoked' },
  /* 214 */ { kind: 'assign', file, line: 456, column: 7, text: 'leader := Some(self)', field: 'leader' },
  /* 215 */ { kind: 'assign', file, line: 457, column: 7, text: 'term := max(term, theirs)', field: 'term' },
  /* 216 */ { kind: 'assign', file, line: 458, column: 7, text: 'committed := term', field: 'committed' },
  /* 217 */ { kind: 'assign', file, line: 459, column: 7, text: 'lastOwned := max(lastOwned, theirs)', field: 'lastOwned' },
  /* 218 */ { kind: 'when', file, line: 462, column: 10, text: 'phase != Leader', reason: 'the next renewal replaces it' },
  /* 219 */ { kind: 'assign', file, line: 463, column: 5, text: 'active := true', field: 'active' },
  /* 220 */ { kind: 'if', file, line: 464, column: 8, text: 'strict() or leader is Some(_) and leader != Some(self) or revoked' },
  /* 221 */ { kind: 'assign', file, line: 467, column: 7, text: 'granted := true', field: 'granted' },
  /* 222 */ { kind: 'when', file, line: 476, column: 10, text: 'not isSilent()', reason: 'another partition may act for this site' },
  /* 223 */ { kind: 'if', file, line: 485, column: 8, text: 'strict() and config.assisted and phase == Leader and asked != Some(OfHeartbeat) and peer in config.sites' },
  /* 224 */ { kind: 'when', file, line: 492, column: 10, text: 'not isSilent()', reason: 'another partition may act for this site' },
  /* 225 */ { kind: 'if', file, line: 494, column: 8, text: 'strict() and isSite() and isIdle() and theirOwned ?? -1 > lastOwned' },
  /* 226 */ { kind: 'if', file, line: 500, column: 8, text: 'strict() and (free or owner == Some(self)) and phase == Init and committed < 0 and isSite()' },
  /* 227 */ { kind: 'assign', file, line: 501, column: 7, text: 'vacant := true', field: 'vacant' },
  /* 228 */ { kind: 'when', file, line: 505, column: 10, text: 'validFor > 0s and not isOver(theirs)', reason: 'it knows nothing of an owner' },
  /* 229 */ { kind: 'when', file, line: 506, column: 10, text: 'not armed(expires)', reason: 'there is a lease here' },
  /* 230 */ { kind: 'where', file, line: 509, column: 23, text: 'one == self' },
  /* 231 */ { kind: 'when', file, line: 523, column: 10, text: 'isIdle() and not isSilent()', reason: 'it knows that the ticket is in use, or does not act for its site' },
  /* 232 */ { kind: 'if', file, line: 579, column: 8, text: 'strict() or config.acquireAfter == 0s' },
  /* 233 */ { kind: 'if', file, line: 583, column: 8, text: 'strict() and active' },
  /* 234 */ { kind: 'when', file, line: 626, column: 10, text: 'consulting', reason: 'it is decided' },
  /* 235 */ { kind: 'assign', file, line: 627, column: 5, text: 'consulting := false', field: 'consulting' },
  /* 236 */ { kind: 'where', file, line: 630, column: 21, text: 'isStopping() and (available or not unverified)' },
  /* 237 */ { kind: 'if', file, line: 632, column: 12, text: 'reason == Admin' },
  /* 238 */ { kind: 'assign', file, line: 634, column: 11, text: 'forced := false', field: 'forced' },
  /* 239 */ { kind: 'assign', file, line: 636, column: 11, text: 'reason := TicketLost', field: 'reason' },
  /* 240 */ { kind: 'if', file, line: 638, column: 12, text: 'strict() and phase == Init and leader == Some(self)' },
  /* 241 */ { kind: 'assign', file, line: 638, column: 66, text: 'leader := None', field: 'leader' },
  /* 242 */ { kind: 'if', file, line: 639, column: 12, text: 'vacant or phase == Follower and not revoked' },
  /* 243 */ { kind: 'when', file, line: 667, column: 10, text: 'not isSilent()', reason: 'another partition may act for this site' },
  /* 244 */ { kind: 'if', file, line: 671, column: 8, text: 'revoked and theirOwned ?? -1 > lastOwned' },
  /* 245 */ { kind: 'if', file, line: 676, column: 8, text: 'revoked and outdated' },
  /* 246 */ { kind: 'if', file, line: 678, column: 15, text: 'owned and not givenAway' },
  /* 247 */ { kind: 'if', file, line: 680, column: 15, text: 'theirs < term or strict() and armed(expires) and theirs <= pledged' },
  /* 248 */ { kind: 'if', file, line: 682, column: 15, text: 'not armed(hold)' },
  /* 249 */ { kind: 'when', file, line: 728, column: 10, text: 'choice is Some(_) and theirs == term', reason: 'it is not about this election' },
  /* 250 */ { kind: 'assign', file, line: 729, column: 5, text: 'votes := { peer: choice ?? peer } + votes', field: 'votes' },
  /* 251 */ { kind: 'if', file, line: 732, column: 8, text: 'open and outbids(rival, offer, precedes(peer, self)) and deferred <= config.retries' },
  /* 252 */ { kind: 'assign', file, line: 733, column: 7, text: 'deferred := deferred + 1', field: 'deferred' },
  /* 253 */ { kind: 'assign', file, line: 734, column: 7, text: 'votedFor := None', field: 'votedFor' },
  /* 254 */ { kind: 'assign', file, line: 735, column: 7, text: 'committed := term', field: 'committed' },
  /* 255 */ { kind: 'assign', file, line: 736, column: 7, text: 'become Follower', field: 'phase' },
  /* 256 */ { kind: 'if', file, line: 738, column: 15, text: 'awaited() subset keys(votes) and 2 * mine() > size(members())' },
  /* 257 */ { kind: 'when', file, line: 747, column: 10, text: 'choice == None and leader == Some(peer) and theirs == term and theirs >= pledged', reason: 'the election is over' },
  /* 258 */ { kind: 'if', file, line: 755, column: 8, text: '2 * mine() > size(members())' },
  /* 259 */ { kind: 'if', file, line: 759, column: 10, text: '2 * mine() == size(votes) or strict() and mine() < size(votes)' },
  /* 260 */ { kind: 'assign', file, line: 759, column: 75, text: 'committed := term', field: 'committed' },
  /* 261 */ { kind: 'assign', file, line: 760, column: 7, text: 'become Follower', field: 'phase' },
  /* 262 */ { kind: 'assign', file, line: 761, column: 7, text: 'votedFor := None', field: 'votedFor' },
  /* 263 */ { kind: 'where', file, line: 768, column: 15, text: 'strict() and result == TermOutdated and theirs < term' },
  /* 264 */ { kind: 'where', file, line: 769, column: 18, text: 'strict() and result == YouOutdated and theirs < lastOwned' },
  /* 265 */ { kind: 'where', file, line: 770, column: 23, text: 'one == self' },
  /* 266 */ { kind: 'when', file, line: 771, column: 14, text: 'strict() and result == TermOutdated and theirs >= term', reason: 'it takes us for the owner, and will see' },
  /* 267 */ { kind: 'where', file, line: 775, column: 23, text: 'strict() and reason == StepDown and former == Some(one)' },
  /* 268 */ { kind: 'where', file, line: 776, column: 21, text: 'revoked and isOver(theirs) and result == TermStillValid' },
  /* 269 */ { kind: 'if', file, line: 779, column: 18, text: 'result == YouOutdated' },
  /* 270 */ { kind: 'assign', file, line: 780, column: 9, text: 'become Init', field: 'phase' },
  /* 271 */ { kind: 'assign', file, line: 782, column: 9, text: 'revoked := true', field: 'revoked' },
  /* 272 */ { kind: 'assign', file, line: 784, column: 9, text: 'lastOwned := max(lastOwned, theirs)', field: 'lastOwned' },
  /* 273 */ { kind: 'if', file, line: 786, column: 12, text: 'granted' },
  /* 274 */ { kind: 'assign', file, line: 790, column: 9, text: 'become Follower', field: 'phase' },
  /* 275 */ { kind: 'assign', file, line: 791, column: 9, text: 'votedFor := None', field: 'votedFor' },
  /* 276 */ { kind: 'when', file, line: 800, column: 10, text: 'strict() and confirmed and result == TermOutdated and theirs >= term', reason: 'it answers an earlier request' },
  /* 277 */ { kind: 'when', file, line: 801, column: 10, text: 'left(expires) > 0s', reason: 'the lease is over' },
  /* 278 */ { kind: 'assign', file, line: 803, column: 5, text: 'lastOwned := term', field: 'lastOwned' },
  /* 279 */ { kind: 'if', file, line: 858, column: 8, text: 'config.assisted' },
  /* 280 */ { kind: 'if', file, line: 865, column: 8, text: 'phase == Leader and request == OfHeartbeat and theirs == term and theirRound == round' },
  /* 281 */ { kind: 'when', file, line: 868, column: 10, text: 'asked == Some(request) and (theirs == term or strict() and request == OfRevoke and theirs >= lastOwned)', reason: 'nobody waits for it' },
  /* 282 */ { kind: 'when', file, line: 870, column: 10, text: 'request != OfHeartbeat or owner == Some(self) and theirRound == round', reason: 'it is for another heartbeat' },
  /* 283 */ { kind: 'when', file, line: 871, column: 10, text: 'request != OfHeartbeat or not strict() or left(pledge) > 0s and left(expires) > 0s', reason: 'the lease is over' },
  /* 284 */ { kind: 'assign', file, line: 872, column: 5, text: 'acked := acked + { peer }', field: 'acked' },
  /* 285 */ { kind: 'if', file, line: 873, column: 8, text: 'blank and strict() and not confirmed' },
  /* 286 */ { kind: 'assign', file, line: 873, column: 47, text: 'blanks := blanks + { peer }', field: 'blanks' },
  /* 287 */ { kind: 'assign', file, line: 874, column: 5, text: 'unanswered := unanswered - { peer }', field: 'unanswered' },
  /* 288 */ { kind: 'if', file, line: 875, column: 8, text: 'config.sites subset acked' },
  /* 289 */ { kind: 'if', file, line: 876, column: 8, text: 'request == OfHeartbeat and isMajority(acked)' },
  /* 290 */ { kind: 'assign', file, line: 877, column: 7, text: 'unanswered := if isSoleOwner() and not armed(commit) then {} else config.sites - acked', field: 'unanswered' },
  /* 291 */ { kind: 'if', file, line: 878, column: 10, text: 'isSoleOwner()' },
  /* 292 */ { kind: 'if', file, line: 878, column: 46, text: 'armed(commit)' },
  /* 293 */ { kind: 'if', file, line: 879, column: 15, text: 'request == OfUpdate and not granted' },
  /* 294 */ { kind: 'if', file, line: 881, column: 15, text: 'request == OfRevoke and isMajority(acked)' },
  /* 295 */ { kind: 'if', file, line: 884, column: 8, text: 'acked == members()' },
  /* 296 */ { kind: 'assign', file, line: 885, column: 7, text: 'asked := None', field: 'asked' },
  /* 297 */ { kind: 'when', file, line: 939, column: 10, text: 'not isSilent()', reason: 'another partition may act for this site' },
  /* 298 */ { kind: 'if', file, line: 941, column: 8, text: 'isOver(theirs)' },
  /* 299 */ { kind: 'if', file, line: 942, column: 10, text: 'strict()' },
  /* 300 */ { kind: 'if', file, line: 943, column: 15, text: 'phase == Leader or strict() and other and armed(expires)' },
  /* 301 */ { kind: 'if', file, line: 945, column: 15, text: 'other and theirs < term' },
  /* 302 */ { kind: 'when', file, line: 954, column: 10, text: 'not isSilent()', reason: 'another partition may act for this site' },
  /* 303 */ { kind: 'when', file, line: 955, column: 10, text: 'not isOver(theirs)', reason: 'its term is over' },
  /* 304 */ { kind: 'if', file, line: 956, column: 8, text: 'leader is Some(_) and leader != Some(peer)' },
  /* 305 */ { kind: 'when', file, line: 977, column: 10, text: 'not isSilent()', reason: 'another partition may act for this site' },
  /* 306 */ { kind: 'when', file, line: 980, column: 10, text: 'revoked or leader == Some(peer) or unowned', reason: 'it is not granted there' },
  /* 307 */ { kind: 'when', file, line: 981, column: 10, text: 'revoked or not strict() or unowned or theirs >= max(term, pledged)', reason: 'it was granted again since' },
  /* 308 */ { kind: 'if', file, line: 982, column: 8, text: 'not revoked' },
  /* 309 */ { kind: 'if', file, line: 984, column: 10, text: 'strict() and not drained' },
  /* 310 */ { kind: 'if', file, line: 985, column: 10, text: 'revoking' },
  /* 311 */ { kind: 'if', file, line: 987, column: 8, text: 'strict()' },
  /* 312 */ { kind: 'assign', file, line: 989, column: 7, text: 'lastOwned := max(lastOwned, theirs)', field: 'lastOwned' },
  /* 313 */ { kind: 'if', file, line: 1008, column: 8, text: 'leader == Some(self)' },
  /* 314 */ { kind: 'if', file, line: 1010, column: 15, text: 'asked == None and (vacant or revoking)' },
  /* 315 */ { kind: 'if', file, line: 1013, column: 15, text: 'config.floating and committed < 0' },
  /* 316 */ { kind: 'if', file, line: 1039, column: 8, text: 'not isSite()' },
  /* 317 */ { kind: 'if', file, line: 1041, column: 15, text: 'isSilent()' },
  /* 318 */ { kind: 'if', file, line: 1043, column: 15, text: 'leader is Some(_) or revoking' },
  /* 319 */ { kind: 'assign', file, line: 1047, column: 7, text: 'forced := immediate and strict()', field: 'forced' },
  /* 320 */ { kind: 'if', file, line: 1048, column: 10, text: 'immediate' },
  /* 321 */ { kind: 'if', file, line: 1054, column: 10, text: 'phase != Candidate' },
  /* 322 */ { kind: 'where', file, line: 1060, column: 15, text: 'isSilent()' },
  /* 323 */ { kind: 'where', file, line: 1061, column: 18, text: 'not vacant and not revoking and not granted' },
  /* 324 */ { kind: 'where', file, line: 1062, column: 18, text: 'not isSite()' },
  /* 325 */ { kind: 'where', file, line: 1063, column: 25, text: 'owner != self' },
  /* 326 */ { kind: 'if', file, line: 1066, column: 12, text: 'revoking' },
  /* 327 */ { kind: 'where', file, line: 1080, column: 25, text: 'owner != self' },
  /* 328 */ { kind: 'if', file, line: 1081, column: 15, text: 'mayRelease()' },
  /* 329 */ { kind: 'when', file, line: 1096, column: 10, text: 'isSite() and not isSilent()', reason: 'it owns nothing' },
  /* 330 */ { kind: 'if', file, line: 1098, column: 8, text: 'ours and command == ToRevoke' },
  /* 331 */ { kind: 'if', file, line: 1098, column: 58, text: 'ours and mayRelease()' },
  /* 332 */ { kind: 'assign', file, line: 1109, column: 5, text: 'leaving := true', field: 'leaving' },
  /* 333 */ { kind: 'if', file, line: 1110, column: 8, text: 'strict() and not config.floating and leader == Some(self)' },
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

/** spec/ticket/ticket.mu:110 */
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
  hash: '5d0410bd468d8bad4fd5384d29d3ecd55c8b1b1208eb802263c25f18d45fd32c',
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
