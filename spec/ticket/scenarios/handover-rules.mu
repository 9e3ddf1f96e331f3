/// The rules of revokes, releases, bids and floating members. The scenarios play the other members, the site and `Candidacy`.

use ticket/bids: Offer
use ticket/messages: LongPromise, AskStatus, MyIndex, RequestVote, VoteFor, Heartbeat, Update, Revoke, Ack, Forward,
  Forwarded, Answered, Declined, WriteTicket, DrainTicket, Delegate, RevokeCompleted, HandedOver, MayExit,
  CheckEligibility, Renewing
use ticket/members/signals: Electorate, ElectorateChanged, KnownPeer
use ticket/models/scripted: ScriptedBidder, ScriptedFloater
use ticket/scenarios/election-rules: ack, beat, grants, vote

fn bidding(value: int, nodes: int): Offer? = Some(Offer(value, failback: true, nodes))

scenario "a revoke waits for the stop, and then for a majority" on ScriptedBidder {
  run GrantTicket(immediate: true) at 1
  expect emitted(CheckEligibility) == [CheckEligibility(byOperator: true)]
  run EligibilityChecked(Some(NoBid)) at 1
  expect emitted(Declined) == [Declined(NoBid)]
  run EligibilityChecked(None) at 1
  settle for 9s
  expect 1.phase == Init and not 1.forced and 1.reason == TicketLost
  run GrantTicket(immediate: true) at 1
  run EligibilityChecked(None) at 1
  forge vote(1, 0) from 2 to 1
  forge ack(OfHeartbeat, 0, 1) from 3 to 1
  run SiteReported(AllStopped) at 1
  run GrantFound(term: 0, validFor: 1s) at 1
  run SiteUnavailable at 1
  run ReleaseTicket at 1
  expect emitted(Declined) == [Declined(NoTaker)] and 1.active and 1.granted
  forge Forward(ToRelease, 0) from 3 to 1
  expect sent(Forwarded) == [Forwarded(ToRelease, Unwanted)]
  forge Forward(ToRelease, -1) from 3 to 1
  expect sent(Forwarded) == [Forwarded(ToRelease, NotOwner)]
  forge Forward(ToRevoke, -1) from 3 to 1
  expect sent(Forwarded) == [Forwarded(ToRevoke, NotOwner)]
  forge Forward(ToRevoke, 0) from 3 to 1
  expect sent(Forwarded) == [Forwarded(ToRevoke, Accepted)] and emitted(DrainTicket) == [DrainTicket(0, 98s)]
  run RevokeTicket at 1
  expect emitted(Answered) == [Answered(Revoking)] and emitted(DrainTicket) == []
  run SiteReported(LeftRunning) at 1
  settle for 51s
  expect emitted(Renewing) == [Renewing]
  forge ack(OfHeartbeat, 0, 2) from 3 to 1
  expect emitted(DrainTicket) == [DrainTicket(0, 97s)] and emitted(WriteTicket) == []
  run SiteReported(Unobserved) at 1
  settle for 10s
  run SiteReported(Unobserved) at 1
  settle for 11s
  expect sent(Revoke) == [Revoke(0, drained: true)]
    and grants(emitted(WriteTicket)) == [false]
    and emitted(Answered) == []
  run GrantTicket(immediate: true) at 1
  expect emitted(Answered) == [Answered(Overgrant)]
  forge ack(OfRevoke, 4, 0) from 3 to 1
  expect emitted(Answered) == [Answered(Success)] and emitted(RevokeCompleted) == [RevokeCompleted]
  forge Forward(ToRevoke, 0) from 3 to 1
  expect sent(Forwarded) == [Forwarded(ToRevoke, Completed)]
  forge RequestVote(2, TicketLost, lastOwned: Some(1)) from 2 to 1
  settle for 6s
  expect sent(Revoke) == []
}

scenario "a higher bidder gets the ticket back after two rounds, and the former owner abstains" on ScriptedBidder {
  settle for 6s
  run CandidacyChanged(bidding(5, 1), value: 5, willing: true, principal: true) at 1
  settle for 6s
  expect emitted(CheckEligibility) == [CheckEligibility(byOperator: false)]
  run EligibilityChecked(None) at 1
  forge vote(1, 0) with { offer: bidding(5, 1) } from 2 to 1
  forge ack(OfHeartbeat, 0, 1) with { offer: bidding(5, 9) } from 2 to 1
  forge AskStatus from 3 to 1
  forge AskStatus from 2 to 1
  expect sent(Heartbeat) == [beat(0, 2)]
  forge AskStatus from 2 to 1
  forge ack(OfHeartbeat, 0, 2) with { offer: bidding(6, 1) } from 2 to 1
  expect not 1.releasing
  fire renew at 1
  forge ack(OfHeartbeat, 0, 3) with { offer: bidding(6, 1) } from 2 to 1
  forge Forward(ToRelease, 0) from 3 to 1
  expect sent(Forwarded) == [Forwarded(ToRelease, Accepted)] and emitted(DrainTicket) == []
  run SiteReported(AllStopped) at 1
  expect sent(VoteFor) == [VoteFor(None, 0)] and emitted(HandedOver) == [HandedOver] and 1.term == 1
  forge Forward(ToRelease, 0) from 3 to 1
  expect sent(Forwarded) == [Forwarded(ToRelease, Completed)]
  forge RequestVote(1, StepDown) from 2 to 1
  expect sent(VoteFor) == [vote(2, 1)]
  settle for 19s
  expect size(sent(VoteFor)) == 2 and emitted(CheckEligibility) == []
  settle for 2s
  run EligibilityChecked(None) at 1
  forge vote(1, 2) from 2 to 1
  // The fail-back has failed, and is not tried again soon.
  forge ack(OfHeartbeat, 2, 4) with { offer: bidding(6, 1) } from 2 to 1
  settle for 401ms
  fire renew at 1
  forge ack(OfHeartbeat, 2, 5) with { offer: bidding(6, 1) } from 2 to 1
  expect 1.granted and not 1.releasing
  run SiteUnavailable at 1
  expect 1.releasing
}

scenario "a candidate defers to a higher bidder, but not for ever" on ScriptedBidder with {
  Ticket { retries: 1, positions: { 1: 1, 2: 0 } }
} {
  run SiteReported(AllStopped) at 1
  run CandidacyChanged(bidding(5, 1), value: 5, willing: true, principal: true) at 1
  fire retryTimeout at 1
  run EligibilityChecked(Some(NoQuorum)) at 1
  fire retryTimeout at 1
  run EligibilityChecked(None) at 1
  forge vote(1, 0) with { offer: bidding(5, 1) } from 2 to 1
  settle for 14s
  expect emitted(CheckEligibility) == []
  settle for 2s
  run EligibilityChecked(None) at 1
  forge vote(1, 1) with { offer: bidding(5, 2) } from 2 to 1
  fire retryTimeout at 1
  run EligibilityChecked(None) at 1
  forge vote(1, 2) with { offer: bidding(9, 1) } from 2 to 1
  forge ack(OfHeartbeat, 2, 1) with { offer: bidding(0, 1) } from 2 to 1
  expect 1.granted and 1.takers == {} and 1.deferred == 0
  run ShutDown at 1
  expect size(emitted(DrainTicket)) == 1 and emitted(MayExit) == []
  run SiteReported(AllStopped) at 1
  expect emitted(MayExit) == [MayExit] and sent(VoteFor) == [VoteFor(None, 2)]
  forge RequestVote(3, StepDown) from 2 to 1
  settle for 1min
  expect sent(VoteFor) == [] and emitted(CheckEligibility) == []
}

scenario "a follower reports its new bid, and passes commands to the owner" on ScriptedBidder {
  run SiteReported(AllStopped) at 1
  run ReleaseTicket at 1
  expect emitted(Answered) == [Answered(Idle)]
  forge beat(3, 1) from 2 to 1
  run CandidacyChanged(bidding(5, 1), value: 5, willing: true, principal: true) at 1
  expect receivers(AskStatus) == { 2 } and not 1.vacant
  run CandidacyChanged(bidding(5, 1), value: 5, willing: true, principal: true) at 1
  expect sent(AskStatus) == []
  run ReleaseTicket at 1
  expect emitted(Delegate) == [Delegate(ToRelease, { 2 }, 3)]
  fire expires at 1
  forge RequestVote(4, Reacquire) from 2 to 1
  expect sent(VoteFor) == [vote(2, 4) with { offer: bidding(5, 1) }]
  settle for 6s
  expect emitted(CheckEligibility) == []
  // A vacant ticket is revoked too, unless another site wins it first.
  forge Forward(ToRevoke, 3) from 3 to 1
  forge beat(4, 1) from 2 to 1
  expect emitted(Answered) == [Answered(Redirect(2))] and emitted(RevokeCompleted) == []
  fire expires at 1
  run RevokeTicket at 1
  forge Revoke(4, drained: true) from 2 to 1
  expect sent(Revoke) == [Revoke(4, drained: true)]
  run ShutDown at 1
  expect emitted(MayExit) == [MayExit]
}

scenario "a restarted owner reacquires to watch the stop only if its cluster answers" on ScriptedBidder {
  run GrantFound(term: 3, validFor: 9s) at 1
  expect grants(emitted(WriteTicket)) == [false]
  crash 1
  restart 1
  fire retryTimeout at 1
  run EligibilityChecked(Some(NoQuorum), available: false) at 1
  expect sent(RequestVote) == [] and 1.leader == None
  fire retryTimeout at 1
  run CandidacyChanged(bidding(0, 1), value: 0, willing: false, principal: true) at 1
  run EligibilityChecked(Some(NoBid), available: true) at 1
  expect sent(RequestVote) == [RequestVote(4, Reacquire, Some(3))]
  forge vote(1, 4) with { offer: bidding(9, 1) } from 2 to 1
  forge ack(OfHeartbeat, 4, 1) from 2 to 1
  forge ack(OfUpdate, 4, 0) from 2 to 1
  expect 1.releasing and not 1.granted
  run ShutDown at 1
  fire hold at 1
  run SiteReported(NodeShutDown) at 1
  expect emitted(MayExit) == [MayExit] and sent(VoteFor) == []
}

const longerPromise: LongPromise? = Some(LongPromise(length: 300s, held: None))
fn knowingOwner(): Electorate =
  Electorate(
    version: 1,
    voters: { 1, 2, 3 },
    sites: { 1, 2 },
    candidates: { 1, 2 },
    basis: Shared,
    incarnation: 1,
    peers: {
      2: KnownPeer(
        incarnation: 1,
        hasList: true,
        expire: 100s,
        acquireAfter: 20s,
        hasOtherUnit: false,
        ownedTerm: Some(3)
      )
    }
  )

scenario "each move of a floating member leaves the stored promise as long as it was" on ScriptedFloater {
  run Resume(term: 3, revoked: false, revoking: false, validFor: 0s, inUse: true, promise: longerPromise) at 1
  run ElectorateChanged(electorate: knowingOwner()) at 1
  forge Update(3, 90s) from 2 to 1
  expect 1.complete and 1.promisedFor == 300s
}

scenario "a floating member is silent until it has its predecessor's lease, and renews that first" on ScriptedFloater {
  expect sent(AskStatus) == []
  forge beat(3, 1) from 2 to 1
  forge Update(3, 1s) from 2 to 1
  forge MyIndex(Some(2), 3, 1s) from 2 to 1
  forge Revoke(3, drained: true) from 2 to 1
  forge RequestVote(3, Admin) from 2 to 1
  forge AskStatus from 2 to 1
  expect 1.term == 0 and sent(MyIndex) == []
  forge Forward(ToRevoke, 0) from 2 to 1
  expect sent(Forwarded) == []
  run GrantTicket(immediate: true) at 1
  expect emitted(Declined) == [Declined(NoQuorum)]
  run RevokeTicket at 1
  expect emitted(Declined) == [Declined(NoQuorum)]
  run Resume(term: 3, revoked: false, revoking: false, validFor: 30s, inUse: true) at 1
  expect sent(RequestVote) == [RequestVote(4, Reacquire, Some(3))] and emitted(WriteTicket) == []
  run Resume(term: 0, revoked: true, revoking: false, validFor: 0s) at 1
  run RevokeTicket at 1
  expect emitted(DrainTicket) == []
  forge vote(1, 4) from 3 to 1
  forge ack(OfHeartbeat, 4, 1) from 3 to 1
  expect emitted(DrainTicket) == [DrainTicket(4, 98s)]
  run CandidacyChanged(None, value: 0, willing: true, principal: false) at 1
  expect grants(emitted(WriteTicket)) == [false] and 1.phase == Init and 1.leader == None
  run CandidacyChanged(None, value: 0, willing: true, principal: true) at 1
  expect sent(AskStatus) == [AskStatus]
  forge beat(5, 1) from 2 to 1
  expect sent(Ack) == [] and 1.leader == Some(2)
  settle for 139s
  expect not 1.complete
  settle for 2s
  expect 1.complete
}

scenario "a floating member inherits a revoke, or asks until it knows more" on ScriptedFloater {
  run Resume(term: 3, revoked: true, revoking: false, validFor: 30s, inUse: true) at 1
  expect emitted(WriteTicket) == [WriteTicket(granted: false, owner: None, term: 3, validFor: 0s, awaited: true)]
  fire stopping at 1
  settle for 16s
  expect sent(AskStatus) == [AskStatus] and emitted(CheckEligibility) == [] and 1.lastOwned == 3
  crash 1
  restart 1
  run CandidacyChanged(None, value: 0, willing: true, principal: false) at 1
  run Resume(term: 3, revoked: false, revoking: false, validFor: 30s) at 1
  expect sent(AskStatus) == [] and not 1.granted
  run CandidacyChanged(None, value: 0, willing: true, principal: true) at 1
  settle for 56s
  expect size(sent(AskStatus)) == 5
  crash 1
  restart 1
  run Resume(term: 3, revoked: false, revoking: true, validFor: 0s) at 1
  settle for 6s
  expect [r.reason for r in sent(RequestVote)] == [TicketLost]
}
