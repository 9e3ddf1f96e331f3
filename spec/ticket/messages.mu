/// The messages that ticket members exchange, and the signals between the machines of one member and its host.
///
/// The field `incarnation` identifies the sender's process (`ticket/members/sessions`). It is 0 in booth's protocol, and before
/// release 0.6.0.

use ticket/bids: Offer

/// The reason for an election: an operator's grant, the expiry of a lease, a former owner's own attempt, or the owner's release.
type Reason = Admin | TicketLost | Reacquire | StepDown
/// The kind of message that an `Ack` acknowledges.
type Request = OfHeartbeat | OfUpdate | OfRevoke
/// `TermStillValid`: a lease is still running. `YouOutdated`: the candidate has missed a revoke.
type Refusal = TermOutdated | TermStillValid | YouOutdated
/// The protocol of a member: boothd's, or the registry's, in which no two sites own a ticket.
type Protocol as "Keeping" = Booth | Registry
/// The answer to an operator. `More`: the request is accepted, and a result follows. `Pending`: the election is won, but another site
/// may still own the ticket or be stopping its resources. `Overgrant`: the ticket is already granted. `Idle`: it is not granted.
/// `Redirect`: the operator must ask the owner. `NoSite`: this member is an arbitrator. `Revoking`: the revoke is stored, and completes
/// when the resources have stopped.
type Result = Success | More | Pending | Overgrant | Idle | Redirect(owner: Node) | NoSite | Revoking
/// A site's report on the resources of the ticket. `AllStopped`: the ticket is revoked in the CIB, and no dependent resource is active.
/// `Unobserved`: it is revoked, and the resources cannot be observed. `NodeShutDown`: the cluster node beside this member was shut
/// down, so no report will come, and the end of the lease stops the resources on other nodes. `LeftRunning`: that node was shut down
/// and left unmanaged resources active.
type SiteStatus = AllStopped | Unobserved | NodeShutDown | LeftRunning
/// Why an operator's request is refused. `NoTaker`: no other site answers and bids. `ModesDiffer`: a member follows another protocol.
/// `StopsTooSlowly`: booth's protocol cannot cover the site's need. `NotFloating`: the grant would outlive this member's machine.
/// `SitesSilent`: these sites may have a manual ticket.
type Obstacle =
  | NoBid
  | NoQuorum
  | HandlerFailed
  | PrerequisiteFailed(name: text)
  | NoTaker
  | ModesDiffer
  | StopsTooSlowly(need: StopNeed)
  | NotFloating
  | SitesSilent(sites: set<Node>)
/// An operator's command that other members have to execute: the owner, or for `ToEndHold` all but the owner.
type Command = ToRevoke | ToRelease | ToEndHold
/// The state of a forwarded command. `Unwanted`: no other site would take the released ticket.
type Progress = Accepted | Completed | NotOwner | Unwanted

/// How long the resources of a site can stay active after the end of its lease. With `holds`, there is no bound.
type StopNeed = { time: duration, holds: bool = false }
fn covers(a: StopNeed, b: StopNeed): bool = a.time >= b.time and (a.holds or not b.holds)
fn greater(a: StopNeed, b: StopNeed): StopNeed = StopNeed(time: max(a.time, b.time), holds: a.holds or b.holds)
/// A promise without an end, which a site has asked for in this term.
type Hold = { site: Node, term: int }
/// What a floating member has promised beyond the times of its file.
type LongPromise = { length: duration, held: Hold? }
fn beyond(usual: duration, length: duration, held: Hold?): LongPromise? =
  if held != None or length > usual then Some(LongPromise(length: length, held: held)) else None

/// Asks a member for its view of the ticket. `round` numbers the question for a manual ticket, and `MyIndex` repeats it.
message AskStatus(round: int = 0)
/// The answer to `AskStatus`. `validFor` is the remainder of the owner's lease, as far as the sender knows. `vacant`: the ticket has
/// lost its owner, and is not revoked. `lastOwned` is the latest term known to have had an owner; it is sent only for a vacant ticket,
/// by a member with the setting `inquires`.
message MyIndex(
  leader: Node?,
  term: int,
  validFor: duration,
  vacant: bool = false,
  lastOwned: int? = None,
  incarnation: int = 0,
  round: int = 0
)
/// `lastOwned` is the latest term known to have had an owner. Only members of a registry send it.
message RequestVote(term: int, reason: Reason, lastOwned: int? = None)
/// A vote for `leader`, with the voter's own offer. With `leader: None`, the owner announces that it has released the ticket.
message VoteFor(leader: Node?, term: int, offer: Offer? = None, incarnation: int = 0)
/// The owner asks for a lease. `round` numbers the heartbeat, and `Ack` repeats it. boothd has no such number, so it is 0 there.
/// In a registry, `validFor` includes the time that the owner needs to stop, and `holds` asks for a hold or ends one.
message Heartbeat(term: int, validFor: duration, round: int, incarnation: int = 0, holds: bool? = None)
/// The owner announces the lease that a majority has acknowledged.
message Update(term: int, validFor: duration)
/// `drained`: the resources of the sender's site have stopped. boothd does not wait for that.
message Revoke(term: int, drained: bool, incarnation: int = 0)
/// `blank`: the sender started without stored state, and may have forgotten a lease that it promised to another site. `holds`: it has
/// stored a hold for the receiver.
message Ack(
  request: Request,
  leader: Node?,
  term: int,
  round: int,
  blank: bool,
  offer: Offer? = None,
  holds: bool = false
)
message Rejected(result: Refusal, leader: Node?, term: int, validFor: duration)
/// An operator's command for the owner of this term. boothd does not know it.
message Forward(command: Command, term: int)
message Forwarded(command: Command, progress: Progress)

/// An operator grants the ticket to this site. `immediate`: do not wait for an unreachable site that may own it.
signal GrantTicket(immediate: bool)
signal RevokeTicket
/// Stop the resources, and let another site take over.
signal ReleaseTicket
/// An operator asserts that the site which holds the ticket is off. `HoldEnded` follows when all other members know.
signal ConfirmSiteOff
signal HoldEnded
signal Answered(result: Result)
signal Declined(obstacle: Obstacle)
/// A revoke has completed. This signal and `HandedOver`, which ends a release, are also emitted at a member that forwarded the command.
signal RevokeCompleted
signal HandedOver
/// The member is asked to exit, and does so after `MayExit`.
signal ShutDown
signal MayExit
/// Grants or revokes the ticket in the CIB of this site. `awaited`: `SiteReported` must follow this revocation.
signal WriteTicket(granted: bool, owner: Node?, term: int, validFor: duration, awaited: bool = false)
/// To the site: put the ticket in standby with this lease, and revoke it once the resources have stopped.
signal DrainTicket(term: int, validFor: duration)
/// The answer to the latest revocation or `DrainTicket`.
signal SiteReported(status: SiteStatus)
/// Every node of the site has been shut down for the length of a lease, and no resource is active there.
signal SiteUnavailable
/// At the member's start, the ticket is already granted in the CIB: by boothd, or by a member with another state folder.
signal GrantFound(term: int, validFor: duration)
/// The search for a manual grant in the site's cluster has ended.
signal SearchEnded
/// The first revocation has found a grant that an operator made by hand, and has left it. A further one ends it without the loss policy.
signal HandGrantFound
/// Sent once to a floating member: the state that its predecessor left in the cluster. `validFor` is an upper bound on the remainder of
/// the grant there. `inUse`: the ticket had an owner, or was waiting for one; the other members may have forgotten that.
signal Resume(
  term: int,
  revoked: bool,
  revoking: bool,
  validFor: duration,
  inUse: bool = false,
  promise: LongPromise? = None
)
/// From the host of a floating member: its successor would find this in the cluster.
signal PromiseStored(promise: LongPromise?)
/// From the host: the need of the site's CIB of this epoch. `isIdle`: the cluster has no action in progress. `outlivesMember`: the
/// cluster has other machines, on which the grant would stay for ever if that of this member failed.
signal SiteMeasured(need: StopNeed, epoch: int = 0, isIdle: bool = true, outlivesMember: bool = false)
/// The site's cluster is about to change the CIB of this epoch into one with that need. One answer may serve several requests.
signal AskConsent(need: StopNeed, epoch: int)
signal ConsentAnswered(need: StopNeed, isGiven: bool)
/// From `RegistryMembers`: whether a member has another protocol or mode.
signal ModesCompared(differ: bool)
signal Elected(term: int, voters: set<Node>)

/// From `Candidacy`: the site's offer and the value of its bid. An owner that is not `willing` releases the ticket. If the member is
/// not `principal`, another partition may act for this site. `obstacle` is shown to operators.
signal CandidacyChanged as "Standing"(
  offer: Offer?,
  value: int,
  willing: bool,
  principal: bool,
  obstacle: Obstacle? = None
)
/// Asks `Candidacy` whether this site may stand for election. `byOperator` is true for an operator's grant.
signal CheckEligibility as "Consult"(byOperator: bool)
/// The answer of `Candidacy`. `available`: the cluster of this site answers and could run resources, regardless of other obstacles.
signal EligibilityChecked as "Consulted"(obstacle: Obstacle?, available: bool = true)
/// The owner is renewing its lease, so `Candidacy` runs the `before-acquire-handler`.
signal Renewing
/// Asks `Forwarder` to deliver a command to the owner, which is one of `owners`.
signal Delegate(command: Command, owners: set<Node>, term: int)
