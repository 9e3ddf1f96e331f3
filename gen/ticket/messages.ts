// Written by `npm run gen` from spec/ticket/messages.mu. Do not edit.

import type { NodeId } from '../../src/core/machine.ts'
import type { EnumShape, RecordShape } from '../../src/core/shape.ts'
import { type Rec, type SortedSet, maker } from '../../src/core/value.ts'
import { type Offer, OfferShape } from '../ticket/bids.ts'

/**
 * The messages that ticket members exchange, and the signals between the machines of one member and its host.
 *
 * The field `incarnation` identifies the sender's process (`ticket/members/sessions`). It is 0 in booth's protocol, and before
 * release 0.6.0.
 */

/**
 * The reason for an election: an operator's grant, the expiry of a lease, a former owner's own attempt, or the owner's release.
 */
export type Reason = 'Admin' | 'TicketLost' | 'Reacquire' | 'StepDown'

/** The kind of message that an `Ack` acknowledges. */
export type Request = 'OfHeartbeat' | 'OfUpdate' | 'OfRevoke'

/** `TermStillValid`: a lease is still running. `YouOutdated`: the candidate has missed a revoke. */
export type Refusal = 'TermOutdated' | 'TermStillValid' | 'YouOutdated'

/** The protocol of a member: boothd's, or the registry's, in which no two sites own a ticket. */
export type Protocol = 'Booth' | 'Registry'

/**
 * The answer to an operator. `More`: the request is accepted, and a result follows. `Pending`: the election is won, but another site
 * may still own the ticket or be stopping its resources. `Overgrant`: the ticket is already granted. `Idle`: it is not granted.
 * `Redirect`: the operator must ask the owner. `NoSite`: this member is an arbitrator. `Revoking`: the revoke is stored, and completes
 * when the resources have stopped.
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
 * and left unmanaged resources active.
 */
export type SiteStatus = 'AllStopped' | 'Unobserved' | 'NodeShutDown' | 'LeftRunning'

/**
 * Why an operator's request is refused. `NoTaker`: no other site answers and bids. `ModesDiffer`: a member follows another protocol.
 * `StopsTooSlowly`: booth's protocol cannot cover the site's need. `NotFloating`: the grant would outlive this member's machine.
 * `SitesSilent`: these sites may have a manual ticket.
 */
export type Obstacle =
  | Rec & { readonly kind: 'NoBid' }
  | Rec & { readonly kind: 'NoQuorum' }
  | Rec & { readonly kind: 'HandlerFailed' }
  | Rec & { readonly kind: 'PrerequisiteFailed'; readonly name: string }
  | Rec & { readonly kind: 'NoTaker' }
  | Rec & { readonly kind: 'ModesDiffer' }
  | Rec & { readonly kind: 'StopsTooSlowly'; readonly need: StopNeed }
  | Rec & { readonly kind: 'NotFloating' }
  | Rec & { readonly kind: 'SitesSilent'; readonly sites: SortedSet<NodeId> }

/** An operator's command that other members have to execute: the owner, or for `ToEndHold` all but the owner. */
export type Command = 'ToRevoke' | 'ToRelease' | 'ToEndHold'

/** The state of a forwarded command. `Unwanted`: no other site would take the released ticket. */
export type Progress = 'Accepted' | 'Completed' | 'NotOwner' | 'Unwanted'

/** How long the resources of a site can stay active after the end of its lease. With `holds`, there is no bound. */
export type StopNeed = Rec & { readonly time: number; readonly holds: boolean }

/** A promise without an end, which a site has asked for in this term. */
export type Hold = Rec & { readonly site: NodeId; readonly term: number }

/** What a floating member has promised beyond the times of its file. */
export type LongPromise = Rec & { readonly length: number; readonly held: Hold | null }

/**
 * Asks a member for its view of the ticket. `round` numbers the question for a manual ticket, and `MyIndex` repeats it.
 */
export type AskStatus = Rec & { readonly kind: 'AskStatus'; readonly round: number }

/**
 * The answer to `AskStatus`. `validFor` is the remainder of the owner's lease, as far as the sender knows. `vacant`: the ticket has
 * lost its owner, and is not revoked. `lastOwned` is the latest term known to have had an owner; it is sent only for a vacant ticket,
 * by a member with the setting `inquires`.
 */
export type MyIndex = Rec & {
  readonly kind: 'MyIndex'
  readonly leader: NodeId | null
  readonly term: number
  readonly validFor: number
  readonly vacant: boolean
  readonly lastOwned: number | null
  readonly incarnation: number
  readonly round: number
}

/** `lastOwned` is the latest term known to have had an owner. Only members of a registry send it. */
export type RequestVote = Rec & {
  readonly kind: 'RequestVote'
  readonly term: number
  readonly reason: Reason
  readonly lastOwned: number | null
}

/**
 * A vote for `leader`, with the voter's own offer. With `leader: None`, the owner announces that it has released the ticket.
 */
export type VoteFor = Rec & {
  readonly kind: 'VoteFor'
  readonly leader: NodeId | null
  readonly term: number
  readonly offer: Offer | null
  readonly incarnation: number
}

/**
 * The owner asks for a lease. `round` numbers the heartbeat, and `Ack` repeats it. boothd has no such number, so it is 0 there.
 * In a registry, `validFor` includes the time that the owner needs to stop, and `holds` asks for a hold or ends one.
 */
export type Heartbeat = Rec & {
  readonly kind: 'Heartbeat'
  readonly term: number
  readonly validFor: number
  readonly round: number
  readonly incarnation: number
  readonly holds: boolean | null
}

/** The owner announces the lease that a majority has acknowledged. */
export type Update = Rec & { readonly kind: 'Update'; readonly term: number; readonly validFor: number }

/** `drained`: the resources of the sender's site have stopped. boothd does not wait for that. */
export type Revoke = Rec & {
  readonly kind: 'Revoke'
  readonly term: number
  readonly drained: boolean
  readonly incarnation: number
}

/**
 * `blank`: the sender started without stored state, and may have forgotten a lease that it promised to another site. `holds`: it has
 * stored a hold for the receiver.
 */
export type Ack = Rec & {
  readonly kind: 'Ack'
  readonly request: Request
  readonly leader: NodeId | null
  readonly term: number
  readonly round: number
  readonly blank: boolean
  readonly offer: Offer | null
  readonly holds: boolean
}

export type Rejected = Rec & {
  readonly kind: 'Rejected'
  readonly result: Refusal
  readonly leader: NodeId | null
  readonly term: number
  readonly validFor: number
}

/** An operator's command for the owner of this term. boothd does not know it. */
export type Forward = Rec & { readonly kind: 'Forward'; readonly command: Command; readonly term: number }

export type Forwarded = Rec & { readonly kind: 'Forwarded'; readonly command: Command; readonly progress: Progress }

/** An operator grants the ticket to this site. `immediate`: do not wait for an unreachable site that may own it. */
export type GrantTicket = Rec & { readonly kind: 'GrantTicket'; readonly immediate: boolean }

export type RevokeTicket = Rec & { readonly kind: 'RevokeTicket' }

/** Stop the resources, and let another site take over. */
export type ReleaseTicket = Rec & { readonly kind: 'ReleaseTicket' }

/**
 * An operator asserts that the site which holds the ticket is off. `HoldEnded` follows when all other members know.
 */
export type ConfirmSiteOff = Rec & { readonly kind: 'ConfirmSiteOff' }

export type HoldEnded = Rec & { readonly kind: 'HoldEnded' }

export type Answered = Rec & { readonly kind: 'Answered'; readonly result: Result }

export type Declined = Rec & { readonly kind: 'Declined'; readonly obstacle: Obstacle }

/**
 * A revoke has completed. This signal and `HandedOver`, which ends a release, are also emitted at a member that forwarded the command.
 */
export type RevokeCompleted = Rec & { readonly kind: 'RevokeCompleted' }

export type HandedOver = Rec & { readonly kind: 'HandedOver' }

/** The member is asked to exit, and does so after `MayExit`. */
export type ShutDown = Rec & { readonly kind: 'ShutDown' }

export type MayExit = Rec & { readonly kind: 'MayExit' }

/** Grants or revokes the ticket in the CIB of this site. `awaited`: `SiteReported` must follow this revocation. */
export type WriteTicket = Rec & {
  readonly kind: 'WriteTicket'
  readonly granted: boolean
  readonly owner: NodeId | null
  readonly term: number
  readonly validFor: number
  readonly awaited: boolean
}

/** To the site: put the ticket in standby with this lease, and revoke it once the resources have stopped. */
export type DrainTicket = Rec & { readonly kind: 'DrainTicket'; readonly term: number; readonly validFor: number }

/** The answer to the latest revocation or `DrainTicket`. */
export type SiteReported = Rec & { readonly kind: 'SiteReported'; readonly status: SiteStatus }

/** Every node of the site has been shut down for the length of a lease, and no resource is active there. */
export type SiteUnavailable = Rec & { readonly kind: 'SiteUnavailable' }

/**
 * At the member's start, the ticket is already granted in the CIB: by boothd, or by a member with another state folder.
 */
export type GrantFound = Rec & { readonly kind: 'GrantFound'; readonly term: number; readonly validFor: number }

/** The search for a manual grant in the site's cluster has ended. */
export type SearchEnded = Rec & { readonly kind: 'SearchEnded' }

/**
 * The first revocation has found a grant that an operator made by hand, and has left it. A further one ends it without the loss policy.
 */
export type HandGrantFound = Rec & { readonly kind: 'HandGrantFound' }

/**
 * Sent once to a floating member: the state that its predecessor left in the cluster. `validFor` is an upper bound on the remainder of
 * the grant there. `inUse`: the ticket had an owner, or was waiting for one; the other members may have forgotten that.
 */
export type Resume = Rec & {
  readonly kind: 'Resume'
  readonly term: number
  readonly revoked: boolean
  readonly revoking: boolean
  readonly validFor: number
  readonly inUse: boolean
  readonly promise: LongPromise | null
}

/** From the host of a floating member: its successor would find this in the cluster. */
export type PromiseStored = Rec & { readonly kind: 'PromiseStored'; readonly promise: LongPromise | null }

/**
 * From the host: the need of the site's CIB of this epoch. `isIdle`: the cluster has no action in progress. `outlivesMember`: the
 * cluster has other machines, on which the grant would stay for ever if that of this member failed.
 */
export type SiteMeasured = Rec & {
  readonly kind: 'SiteMeasured'
  readonly need: StopNeed
  readonly epoch: number
  readonly isIdle: boolean
  readonly outlivesMember: boolean
}

/**
 * The site's cluster is about to change the CIB of this epoch into one with that need. One answer may serve several requests.
 */
export type AskConsent = Rec & { readonly kind: 'AskConsent'; readonly need: StopNeed; readonly epoch: number }

export type ConsentAnswered = Rec & {
  readonly kind: 'ConsentAnswered'
  readonly need: StopNeed
  readonly isGiven: boolean
}

/** From `RegistryMembers`: whether a member has another protocol or mode. */
export type ModesCompared = Rec & { readonly kind: 'ModesCompared'; readonly differ: boolean }

export type Elected = Rec & { readonly kind: 'Elected'; readonly term: number; readonly voters: SortedSet<NodeId> }

/**
 * From `Candidacy`: the site's offer and the value of its bid. An owner that is not `willing` releases the ticket. If the member is
 * not `principal`, another partition may act for this site. `obstacle` is shown to operators.
 */
export type CandidacyChanged = Rec & {
  readonly kind: 'Standing'
  readonly offer: Offer | null
  readonly value: number
  readonly willing: boolean
  readonly principal: boolean
  readonly obstacle: Obstacle | null
}

/** Asks `Candidacy` whether this site may stand for election. `byOperator` is true for an operator's grant. */
export type CheckEligibility = Rec & { readonly kind: 'Consult'; readonly byOperator: boolean }

/**
 * The answer of `Candidacy`. `available`: the cluster of this site answers and could run resources, regardless of other obstacles.
 */
export type EligibilityChecked = Rec & {
  readonly kind: 'Consulted'
  readonly obstacle: Obstacle | null
  readonly available: boolean
}

/** The owner is renewing its lease, so `Candidacy` runs the `before-acquire-handler`. */
export type Renewing = Rec & { readonly kind: 'Renewing' }

/** Asks `Forwarder` to deliver a command to the owner, which is one of `owners`. */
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

export const ProtocolShape: EnumShape = {
  kind: 'enum',
  name: 'Keeping',
  source: 'Protocol',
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

export const StopNeedShape: RecordShape = {
  kind: 'record',
  name: 'StopNeed',
  tag: false,
  fields: [{ name: 'time', shape: { kind: 'duration' } }, { name: 'holds', shape: { kind: 'bool' } }],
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
    { name: 'ModesDiffer', fields: [] },
    { name: 'StopsTooSlowly', fields: [{ name: 'need', shape: StopNeedShape }] },
    { name: 'NotFloating', fields: [] },
    { name: 'SitesSilent', fields: [{ name: 'sites', shape: { kind: 'set', of: { kind: 'node' } } }] },
  ],
}

export const CommandShape: EnumShape = {
  kind: 'enum',
  name: 'Command',
  cases: [{ name: 'ToRevoke', fields: [] }, { name: 'ToRelease', fields: [] }, { name: 'ToEndHold', fields: [] }],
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

export const HoldShape: RecordShape = {
  kind: 'record',
  name: 'Hold',
  tag: false,
  fields: [{ name: 'site', shape: { kind: 'node' } }, { name: 'term', shape: { kind: 'int' } }],
}

export const LongPromiseShape: RecordShape = {
  kind: 'record',
  name: 'LongPromise',
  tag: false,
  fields: [{ name: 'length', shape: { kind: 'duration' } }, { name: 'held', shape: { kind: 'option', of: HoldShape } }],
}

export const AskStatusShape: RecordShape = {
  kind: 'record',
  name: 'AskStatus',
  tag: true,
  fields: [{ name: 'round', shape: { kind: 'int' } }],
}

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
    { name: 'incarnation', shape: { kind: 'int' } },
    { name: 'round', shape: { kind: 'int' } },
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
    { name: 'incarnation', shape: { kind: 'int' } },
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
    { name: 'incarnation', shape: { kind: 'int' } },
    { name: 'holds', shape: { kind: 'option', of: { kind: 'bool' } } },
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
  fields: [
    { name: 'term', shape: { kind: 'int' } },
    { name: 'drained', shape: { kind: 'bool' } },
    { name: 'incarnation', shape: { kind: 'int' } },
  ],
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
    { name: 'holds', shape: { kind: 'bool' } },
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

export const ConfirmSiteOffShape: RecordShape = { kind: 'record', name: 'ConfirmSiteOff', tag: true, fields: [] }

export const HoldEndedShape: RecordShape = { kind: 'record', name: 'HoldEnded', tag: true, fields: [] }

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

export const SearchEndedShape: RecordShape = { kind: 'record', name: 'SearchEnded', tag: true, fields: [] }

export const HandGrantFoundShape: RecordShape = { kind: 'record', name: 'HandGrantFound', tag: true, fields: [] }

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
    { name: 'promise', shape: { kind: 'option', of: LongPromiseShape } },
  ],
}

export const PromiseStoredShape: RecordShape = {
  kind: 'record',
  name: 'PromiseStored',
  tag: true,
  fields: [{ name: 'promise', shape: { kind: 'option', of: LongPromiseShape } }],
}

export const SiteMeasuredShape: RecordShape = {
  kind: 'record',
  name: 'SiteMeasured',
  tag: true,
  fields: [
    { name: 'need', shape: StopNeedShape },
    { name: 'epoch', shape: { kind: 'int' } },
    { name: 'isIdle', shape: { kind: 'bool' } },
    { name: 'outlivesMember', shape: { kind: 'bool' } },
  ],
}

export const AskConsentShape: RecordShape = {
  kind: 'record',
  name: 'AskConsent',
  tag: true,
  fields: [{ name: 'need', shape: StopNeedShape }, { name: 'epoch', shape: { kind: 'int' } }],
}

export const ConsentAnsweredShape: RecordShape = {
  kind: 'record',
  name: 'ConsentAnswered',
  tag: true,
  fields: [{ name: 'need', shape: StopNeedShape }, { name: 'isGiven', shape: { kind: 'bool' } }],
}

export const ModesComparedShape: RecordShape = {
  kind: 'record',
  name: 'ModesCompared',
  tag: true,
  fields: [{ name: 'differ', shape: { kind: 'bool' } }],
}

export const ElectedShape: RecordShape = {
  kind: 'record',
  name: 'Elected',
  tag: true,
  fields: [{ name: 'term', shape: { kind: 'int' } }, { name: 'voters', shape: { kind: 'set', of: { kind: 'node' } } }],
}

export const CandidacyChangedShape: RecordShape = {
  kind: 'record',
  name: 'Standing',
  source: 'CandidacyChanged',
  tag: true,
  fields: [
    { name: 'offer', shape: { kind: 'option', of: OfferShape } },
    { name: 'value', shape: { kind: 'int' } },
    { name: 'willing', shape: { kind: 'bool' } },
    { name: 'principal', shape: { kind: 'bool' } },
    { name: 'obstacle', shape: { kind: 'option', of: ObstacleShape } },
  ],
}

export const CheckEligibilityShape: RecordShape = {
  kind: 'record',
  name: 'Consult',
  source: 'CheckEligibility',
  tag: true,
  fields: [{ name: 'byOperator', shape: { kind: 'bool' } }],
}

export const EligibilityCheckedShape: RecordShape = {
  kind: 'record',
  name: 'Consulted',
  source: 'EligibilityChecked',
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

const StopNeed$ = maker<StopNeed>('time', 'holds')
const LongPromise$ = maker<LongPromise>('length', 'held')

export function covers(a: StopNeed, b: StopNeed): boolean {
  return a.time >= b.time && (a.holds || !b.holds)
}

export function greater(a: StopNeed, b: StopNeed): StopNeed {
  return StopNeed$({ time: Math.max(a.time, b.time), holds: a.holds || b.holds })
}

export function beyond(usual: number, length: number, held: Hold | null): LongPromise | null {
  return held !== null || length > usual ? LongPromise$({ length, held }) : null
}
