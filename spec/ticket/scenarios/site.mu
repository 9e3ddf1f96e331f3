/// The machines between a ticket and its site. The scenarios play the ticket and the host.

use ticket/bids: Bid, Offer
use ticket/candidacy: Partition, PartitionIs, SurveyCluster, RunHandler, KillHandler
use ticket/cib-writer: Shutdown, ReadCib, WriteCib
use ticket/config-replication: Author, Decided, Version
use ticket/messages: Forward, Forwarded, Answered, Declined, RevokeCompleted, HandedOver, CandidacyChanged,
  EligibilityChecked, SiteReported, SiteUnavailable, GrantFound, Resume
use ticket/site-status: ClusterGrant, ClusterSurvey, StoredSettings, unknownLease
use ticket/models/scripted: ScriptedAssistants, ScriptedPrerequisites

const pair: Partition = Partition(members: { 1, 2 }, configured: { 1, 2 }, quorate: true, fencing: false)
const five: Bid? = Some(Bid(value: 5, failback: true))
const lastToLeave: Shutdown = Shutdown(activeHere: false, activeElsewhere: false, lastNode: true, rebooted: false)

fn offered(value: int, nodes: int): CandidacyChanged =
  CandidacyChanged(Some(Offer(value, failback: true, nodes)), value: 5, willing: true, principal: true)

scenario "a forwarded command is repeated until an owner has completed or refused it" on ScriptedAssistants {
  run Delegate(ToRevoke, { 2, 3 }, term: 4) at 1
  expect sent(Forward) == [Forward(ToRevoke, 4)] and receivers(Forward) == { 2, 3 }
  settle for 1min
  expect size(sent(Forward)) == 2 and emitted(Answered) == [Answered(Redirect(2))] and 1.outstanding == {}
  run Delegate(ToRevoke, { 2, 3 }, term: 4) at 1
  forge Forwarded(ToRevoke, NotOwner) from 2 to 1
  forge Forwarded(ToRevoke, Completed) from 2 to 1
  forge Forwarded(ToRelease, Completed) from 3 to 1
  forge Forwarded(ToRevoke, Accepted) from 3 to 1
  settle for 16s
  expect size(sent(Forward)) == 3 and emitted(Answered) == [Answered(Redirect(3))]
  run Delegate(ToRevoke, { 2 }, term: 4) at 1
  forge Forwarded(ToRevoke, NotOwner) from 2 to 1
  expect emitted(Answered) == [Answered(Redirect(2))] and 1.outstanding == {}
  run Delegate(ToRelease, { 2 }, term: 4) at 1
  forge Forwarded(ToRelease, Unwanted) from 2 to 1
  expect emitted(Declined) == [Declined(NoTaker)] and 1.outstanding == {}
  run Delegate(ToRelease, { 2 }, term: 4) at 1
  run Delegate(ToRevoke, { 2 }, term: 4) at 1
  forge Forwarded(ToRelease, Completed) from 2 to 1
  expect emitted(HandedOver) == [HandedOver]
  forge Forwarded(ToRevoke, Completed) from 2 to 1
  expect emitted(RevokeCompleted) == [RevokeCompleted]
  settle for 1min
  expect sent(Forward) == []
}

scenario "prerequisites apply to elections or to operators, and a bid of 0 to both" on ScriptedPrerequisites {
  run SetBid(five) at 1
  expect emitted(CandidacyChanged) == [offered(0, 1) with { obstacle: Some(PrerequisiteFailed("data")) }]
  run CheckEligibility(byOperator: true) at 1
  expect emitted(EligibilityChecked) == [EligibilityChecked(None)]
  run SetAttribute("data", Some("lost")) at 1
  run CheckEligibility(byOperator: true) at 1
  expect emitted(EligibilityChecked) == [EligibilityChecked(Some(PrerequisiteFailed("data")))]
  run SetAttribute("data", Some("current")) at 1
  expect emitted(CandidacyChanged) == [offered(5, 1)]
  crash 1
  restart 1
  expect emitted(CandidacyChanged) == [offered(5, 1)]
  run SetAttribute("data", None) at 1
  run SetBid(Some(Bid(value: 0, failback: true))) at 1
  expect emitted(CandidacyChanged) == [offered(0, 1) with { value: 0, willing: false, obstacle: Some(NoBid) }]
  expect 1.attributes == {}
}

scenario "elections share a recent run of the handler, and one that hangs has failed" on ScriptedAssistants with {
  Candidacy { handler: true }
} {
  expect emitted(RunHandler) == []
  run CheckEligibility(byOperator: false) at 1
  expect emitted(RunHandler) == [RunHandler(1)]
  run Renewing at 1
  run HandlerEnded(0, passed: false) at 1
  run HandlerEnded(1, passed: true) at 1
  expect emitted(EligibilityChecked) == [EligibilityChecked(None)]
  run CheckEligibility(byOperator: false) at 1
  expect emitted(EligibilityChecked) == [EligibilityChecked(None)]
  settle for 6min
  expect emitted(RunHandler) == [] and emitted(KillHandler) == []
  run Renewing at 1
  run HandlerEnded(2, passed: true) at 1
  expect emitted(EligibilityChecked) == []
  run CheckEligibility(byOperator: true) at 1
  settle for 301s
  expect emitted(KillHandler) == [KillHandler]
    and emitted(EligibilityChecked) == [EligibilityChecked(Some(HandlerFailed))]
  run HandlerEnded(3, passed: true) at 1
  run SetBid(five) at 1
  expect emitted(CandidacyChanged) == [offered(0, 1) with { willing: false, obstacle: Some(HandlerFailed) }]
  run HandlerEnded(4, passed: true) at 1
  expect emitted(CandidacyChanged) == [offered(5, 1)]
  settle for 301s
  expect emitted(RunHandler) == [RunHandler(5)]
}

scenario "a site without a cluster wins no election, but takes an operator's grant" on ScriptedAssistants with {
  Candidacy { watches: true }
} {
  run CheckEligibility(byOperator: false) at 1
  expect emitted(SurveyCluster) == [SurveyCluster] and emitted(EligibilityChecked) == []
  run ClusterSurveyed(None) at 1
  expect emitted(EligibilityChecked) == [EligibilityChecked(Some(NoQuorum), available: false)]
  run ClusterSurveyed(None) at 1
  expect emitted(EligibilityChecked) == [] and emitted(CandidacyChanged) == []
  run CheckEligibility(byOperator: true) at 1
  expect emitted(EligibilityChecked) == [EligibilityChecked(None, available: false)]
  run SetBid(five) at 1
  run PartitionIs(Some(pair with { quorate: false, needsQuorum: false })) at 1
  expect emitted(CandidacyChanged) == [offered(5, 2)]
  run CheckEligibility(byOperator: false) at 1
  expect emitted(EligibilityChecked) == [EligibilityChecked(None)]
  settle for 16s
  expect emitted(CandidacyChanged) == [offered(0, 1) with { obstacle: Some(NoQuorum) }]
}

const stored: StoredSettings = StoredSettings(
  five,
  attributes: { "a": "b" },
  revoked: None,
  revoking: false,
  inUse: true,
  lastOwned: Some(4),
  granted: true
)
const withGrant: ClusterSurvey = ClusterSurvey(pair, Some(ClusterGrant(remaining: Some(9s))))

scenario "a floating member acts for its site while no rival can" on ScriptedAssistants with {
  Candidacy { floating: true }
} {
  expect emitted(CandidacyChanged) == []
  run TakeOver(withGrant, stored) at 1
  expect emitted(Resume) == [Resume(4, revoked: false, revoking: false, validFor: 9s, inUse: true)]
  expect last(emitted(CandidacyChanged)) == Some(offered(5, 2)) and 1.attributes == stored.attributes
  run TakeOver(withGrant with { grant: None }, stored with { lastOwned: None }) at 1
  expect emitted(Resume) == [Resume(-1, revoked: false, revoking: false, validFor: 0s, inUse: true)]
  run PartitionIs(Some(pair with { members: { 1 } })) at 1
  expect 1.principal
  run PartitionIs(Some(pair with { members: { 2 }, maintenance: true })) at 1
  expect 1.principal
  run PartitionIs(Some(pair with { members: { 2 } })) at 1
  expect emitted(CandidacyChanged) == [offered(5, 1) with { principal: false, obstacle: Some(NoQuorum) }]
  run PartitionIs(Some(pair with { members: { 2 }, fencing: true })) at 1
  run PartitionIs(None) at 1
  expect 1.principal
  run PartitionIs(Some(pair)) at 1
  run ClusterSurveyed(None, Some(lastToLeave with { activeHere: true })) at 1
  expect 1.principal
  run PartitionIs(Some(pair)) at 1
  run PartitionIs(None) at 1
  expect not 1.principal
}

scenario "a manual grant is looked for once, in a quorate cluster" on ScriptedAssistants with {
  SiteSurvey { manual: true, searches: true }
} {
  run WriteTicket(granted: false, owner: None, term: 0, validFor: 0s) at 1
  run ClusterSurveyed(Some(withGrant with { partition: pair with { quorate: false } })) at 1
  run ClusterSurveyed(Some(withGrant)) at 1
  expect emitted(GrantFound) == [GrantFound(0, 0s)]
    and emitted(PartitionIs) == [PartitionIs(Some(pair))]
    and not 1.searching
  crash 1
  restart 1
  run WriteTicket(granted: true, owner: None, term: 0, validFor: 0s) at 1
  run ClusterSurveyed(Some(withGrant)) at 1
  expect emitted(GrantFound) == []
  run TakeOver(withGrant, stored) at 1
  expect [r.validFor for r in emitted(Resume)] == [unknownLease]
  run TakeOver(withGrant with { grant: None }, stored) at 1
  expect [r.validFor for r in emitted(Resume)] == [unknownLease]
}

const grant: WriteCib = WriteCib(Granted, Some(1), 4, validFor: 9s, repeated: false, observe: false)

scenario "a grant is written again and again, but never beyond its lease" on ScriptedAssistants with {
  TicketWriter { reads: true }
} {
  expect emitted(ReadCib) == [ReadCib]
  run CibWritten(CommandWrote) at 1
  run WriteTicket(granted: true, owner: Some(1), term: 4, validFor: 9s) at 1
  run CibRead at 1
  expect emitted(WriteCib) == [grant] and not 1.reached
  run CibWritten(WriteFailed) at 1
  settle for 1s
  expect emitted(WriteCib) == [grant with { validFor: 8500ms, repeated: true }]
  run CibWritten(NodeWrote(stopped: true)) at 1
  expect emitted(SiteReported) == [] and 1.committed
  settle for 5s
  expect emitted(WriteCib) == [grant with { validFor: 7s, repeated: true }]
  run CibWritten(PacemakerWrote(None, stopped: false)) at 1
  settle for 6s
  expect emitted(WriteCib) == [grant with { entry: Revoked, validFor: 0s, repeated: true }]
  run CibWritten(CommandWrote) at 1
  run CibRead at 1
  expect emitted(WriteCib) == [] and not 1.committed
}

scenario "a handover revokes only after the stop, and reports only a current answer" on ScriptedAssistants {
  run DrainTicket(4, 9s) at 1
  expect emitted(WriteCib) == [grant with { entry: Standby, observe: true }]
  run CibWritten(PacemakerWrote(Some("S_TRANSITION_ENGINE"), stopped: true)) at 1
  fire repeat at 1
  run CibWritten(PacemakerWrote(Some("S_IDLE"), stopped: true)) at 1
  expect [w.entry for w in emitted(WriteCib)] == [Revoked] and emitted(SiteReported) == []
  run CibWritten(NodeWrote(stopped: true)) at 1
  expect emitted(SiteReported) == [SiteReported(AllStopped)]
  run WriteTicket(granted: false, owner: Some(2), term: 4, validFor: 9s, awaited: true) at 1
  expect emitted(WriteCib) == [grant with { entry: Revoked, owner: Some(2), observe: true }]
  run WriteTicket(granted: true, owner: Some(1), term: 4, validFor: 9s) at 1
  run CibWritten(CommandWrote) at 1
  expect emitted(SiteReported) == [] and emitted(WriteCib) == [grant]
  run DrainTicket(4, 9s) at 1
  run CibWritten(WriteFailed) at 1
  run CibWritten(NoSocket(None)) at 1
  expect emitted(SiteReported) == []
}

scenario "the record of a node that has shut down says what may still run" on ScriptedAssistants {
  run DrainTicket(4, 1h) at 1
  run CibWritten(NoSocket(None)) at 1
  expect emitted(SiteReported) == [SiteReported(NodeShutDown)]
  fire repeat at 1
  run CibWritten(NoSocket(Some(lastToLeave with { activeHere: true, rebooted: true }))) at 1
  expect emitted(SiteReported) == [SiteReported(AllStopped)]
  settle for 5min
  run CibWritten(NoSocket(Some(lastToLeave))) at 1
  settle for 301s
  expect emitted(SiteUnavailable) == [SiteUnavailable]
  run CibWritten(NoSocket(Some(lastToLeave))) at 1
  fire repeat at 1
  run CibWritten(NoSocket(Some(lastToLeave with { activeElsewhere: true }))) at 1
  expect emitted(SiteReported) == [SiteReported(LeftRunning)]
  settle for 11min
  expect emitted(SiteUnavailable) == []
  run CibWritten(NoSocket(Some(lastToLeave with { lastNode: false }))) at 1
  expect emitted(SiteReported) == [SiteReported(NodeShutDown)]
}

fn edits(ours: int, theirs: int): Version = { Author(site: 1, folder: "-"): ours, Author(site: 2, folder: "-"): theirs }

scenario "a copy replaces only one whose edits it includes" on ScriptedAssistants {
  run Publish(Some(1), commanded: false, local: 0) at 1
  expect emitted(Decided) == [Decided(NothingDepends, {})]
  run Publish(None, commanded: false, local: 7) at 1
  expect emitted(Decided) == [Decided(NotOwner, { Author(site: 1, folder: "-"): 1 })]
  run Recall(edits(1, 1), recorded: 8) at 1
  run Recall(edits(1, 0), recorded: 7) at 1
  run Publish(None, commanded: true, local: 8) at 1
  expect emitted(Decided) == [Decided(Proceed, edits(1, 1))]
  run Admit(sender: 2, owner: Some(2), accepts: false) at 1
  expect emitted(Decided) == [Decided(NotAccepted, edits(1, 1))]
  run Admit(sender: 3, owner: None, accepts: true) at 1
  expect emitted(Decided) == [Decided(NotOwner, edits(1, 1))]
  run Compare(edits(1, 2), offered: 8, local: 8) at 1
  expect emitted(Decided) == [Decided(InSync, edits(1, 2))]
  run Compare(edits(1, 3), offered: 8, local: 9) at 1
  expect emitted(Decided) == [Decided(Conflict, edits(2, 2))]
  run Acknowledged(Conflict, edits(1, 3), force: false) at 1
  expect emitted(Decided) == [Decided(Conflict, edits(2, 2))]
  run Acknowledged(Conflict, edits(1, 3), force: true) at 1
  expect emitted(Decided) == [Decided(Proceed, edits(3, 3))]
  run Acknowledged(InSync, edits(3, 4), force: true) at 1
  expect emitted(Decided) == [Decided(InSync, edits(3, 4))]
  run Stored(edits(3, 5), offered: 10) at 1
  expect emitted(Decided) == [Decided(InSync, edits(3, 5))] and 1.digest == 10
}
