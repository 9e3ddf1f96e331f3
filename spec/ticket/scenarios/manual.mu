/// The rules of a manual ticket. The scenarios play two other sites and the host.

use ticket/manual: SeveralOwners
use ticket/messages: AskStatus, MyIndex, Heartbeat, Update, Revoke, Ack, Rejected, Forward, Forwarded, Answered,
  Declined, WriteTicket, DrainTicket, Delegate, RevokeCompleted, MayExit, CheckEligibility, Renewing
use ticket/models/scripted: ScriptedManual
use ticket/scenarios/election-rules: ack, beat, grants

scenario "a manual grant lasts through a restart, until a revoke has seen the stop" on ScriptedManual {
  expect sent(AskStatus) == [AskStatus(round: 1)] and sent(Heartbeat) == []
  run RevokeTicket at 1
  expect emitted(Answered) == [Answered(Idle)]
  run GrantTicket(immediate: false) at 1
  expect sent(AskStatus) == [AskStatus(round: 2)]
  forge MyIndex(None, 0, 0s, round: 2) from 2 to 1
  forge MyIndex(None, 0, 0s, round: 1) from 3 to 1
  settle for 6s
  expect emitted(Declined) == [Declined(SitesSilent({ 3 }))]
  run GrantTicket(immediate: false) at 1
  forge MyIndex(None, 0, 0s) from 2 to 1
  forge MyIndex(None, 0, 0s) from 3 to 1
  expect emitted(CheckEligibility) == [CheckEligibility(byOperator: true)]
  run EligibilityChecked(Some(HandlerFailed)) at 1
  expect emitted(Declined) == [Declined(HandlerFailed)]
  run EligibilityChecked(None) at 1
  run GrantTicket(immediate: true) at 1
  run EligibilityChecked(None) at 1
  expect emitted(Answered) == [Answered(Success)]
    and emitted(SeveralOwners) == []
    and sent(Heartbeat) == [Heartbeat(0, 0s, 0)]
  expect emitted(WriteTicket) == [WriteTicket(granted: true, owner: Some(1), term: 0, validFor: 0s)]
  forge ack(OfHeartbeat, 0, 0) from 2 to 1
  forge ack(OfRevoke, 0, 0) from 3 to 1
  settle for 59s
  expect size(sent(Heartbeat)) == 2 and receivers(Heartbeat) == { 3 }
  settle for 59s
  expect size(sent(Heartbeat)) == 3 and receivers(Heartbeat) == { 2, 3 } and emitted(Renewing) == [Renewing]
  run GrantTicket(immediate: false) at 1
  expect emitted(Answered) == [Answered(Success)]
  run SiteReported(AllStopped) at 1
  forge Forward(ToRelease, 0) from 2 to 1
  run RevokeTicket at 1
  expect emitted(Answered) == [Answered(Revoking)] and emitted(DrainTicket) == [DrainTicket(0, 0s)]
  forge Forward(ToRevoke, 0) from 2 to 1
  expect sent(Forwarded) == [Forwarded(ToRevoke, Accepted)] and emitted(DrainTicket) == [] and sent(Revoke) == []
  crash 1
  restart 1
  expect size(emitted(DrainTicket)) == 1 and emitted(WriteTicket) == []
  run GrantTicket(immediate: true) at 1
  expect emitted(Answered) == [Answered(Overgrant)]
  run SiteReported(NodeShutDown) at 1
  run SiteReported(Unobserved) at 1
  expect emitted(RevokeCompleted) == [RevokeCompleted] and grants(emitted(WriteTicket)) == [false] and not 1.revoking
  expect sent(Revoke) == [Revoke(0, drained: true)]
  forge Forward(ToRevoke, 0) from 2 to 1
  expect sent(Forwarded) == [Forwarded(ToRevoke, Completed)] and size(sent(Revoke)) == 1
  settle for 2min
  expect sent(Heartbeat) == []
  run ShutDown at 1
  expect emitted(MayExit) == [MayExit]
}

scenario "a site believes each owner about itself, and asks one that falls silent" on ScriptedManual {
  forge MyIndex(Some(2), 4, 0s) from 3 to 1
  forge MyIndex(Some(2), 4, 0s) from 2 to 1
  expect emitted(WriteTicket) == [WriteTicket(granted: false, owner: Some(2), term: 4, validFor: 0s)]
  settle for 1min
  forge beat(4, 0) from 2 to 1
  expect sent(Ack) == [Ack(OfHeartbeat, Some(2), 4, 0, blank: false)] and emitted(WriteTicket) == []
  run GrantTicket(immediate: false) at 1
  expect emitted(Answered) == [Answered(Overgrant)]
  run RevokeTicket at 1
  expect emitted(Delegate) == [Delegate(ToRevoke, { 2 }, 4)]
  settle for 119s
  expect sent(AskStatus) == []
  forge Update(5, 0s) from 3 to 1
  expect emitted(SeveralOwners) == [SeveralOwners({ 2, 3 })] and receivers(AskStatus) == { 2 }
  expect sent(Ack) == [Ack(OfUpdate, Some(3), 5, 0, blank: false)]
  settle for 122s
  expect size(sent(AskStatus)) == 2
  forge MyIndex(None, 4, 0s) from 2 to 1
  crash 1
  restart 1
  settle for 121s
  expect receivers(AskStatus) == { 3 }
  forge AskStatus from 2 to 1
  expect sent(MyIndex) == [MyIndex(Some(3), 5, 0s)]
  forge Revoke(5, drained: true) from 3 to 1
  expect sent(Ack) == [Ack(OfRevoke, None, 5, 0, blank: false)] and size(emitted(WriteTicket)) == 1
  forge Revoke(5, drained: true) from 3 to 1
  expect emitted(WriteTicket) == []
}

scenario "two owners report each other" on ScriptedManual with { ManualTicket { reports: false } } {
  run GrantFound(term: 4, validFor: 0s) at 1
  run GrantFound(term: 9, validFor: 0s) at 1
  forge Rejected(TermStillValid, Some(2), 4, 0s) from 3 to 1
  forge Rejected(TermStillValid, Some(2), 4, 0s) from 2 to 1
  expect emitted(SeveralOwners) == [SeveralOwners({ 1, 2 })]
  settle for 6s
  expect receivers(Heartbeat) == { 3 }
  forge beat(0, 0) from 2 to 1
  expect sent(Rejected) == [Rejected(TermStillValid, Some(1), 4, 0s)]
  forge Revoke(0, drained: true) from 2 to 1
  expect receivers(Heartbeat) == { 2, 3 }
  forge Forward(ToRevoke, 0) from 2 to 1
  expect 1.owners == {}
}

scenario "only the principal partition of a site has a manual grant" on ScriptedManual with {
  ManualTicket { floating: true }
} {
  run Resume(term: 0, revoked: false, revoking: false, validFor: 0s) at 1
  run CandidacyChanged(None, value: 0, willing: false, principal: false) at 1
  run GrantTicket(immediate: true) at 1
  expect emitted(Declined) == [Declined(NoQuorum)]
  run Resume(term: 0, revoked: false, revoking: false, validFor: 1h) at 1
  expect grants(emitted(WriteTicket)) == [false]
  run CandidacyChanged(None, value: 0, willing: true, principal: true) at 1
  expect grants(emitted(WriteTicket)) == [true]
  run CandidacyChanged(None, value: 0, willing: true, principal: true) at 1
  expect emitted(WriteTicket) == []
  run CandidacyChanged(None, value: 0, willing: false, principal: true) at 1
  expect 1.revoking
  crash 1
  restart 1
  expect 1.owners == {} and not 1.revoking
  run Resume(term: 0, revoked: false, revoking: true, validFor: 1h) at 1
  expect size(emitted(DrainTicket)) == 1
}

scenario "an arbitrator takes no manual grant" on ScriptedManual with {
  ManualTicket { sites: { 2, 3 }, arbitrators: { 1 } }
} {
  run GrantTicket(immediate: true) at 1
  expect emitted(Answered) == [Answered(NoSite)]
  forge beat(0, 0) from 2 to 1
  expect emitted(WriteTicket) == []
}
