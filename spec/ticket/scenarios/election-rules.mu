/// The rules of elections and leases, for one member at a time. The scenarios play the other two.

use ticket/messages: Request, AskStatus, MyIndex, RequestVote, VoteFor, Heartbeat, Update, Revoke, Ack, Rejected,
  Answered, Elected, WriteTicket, Delegate
use ticket/models/scripted: ScriptedRegistry, ScriptedBooth, ScriptedArbitrator, ScriptedAmongFour

fn beat(term: int, round: int): Heartbeat = Heartbeat(term, validFor: 120s, round)
fn ack(request: Request, term: int, round: int): Ack = Ack(request, leader: Some(1), term, round, blank: false)
fn vote(site: Node, term: int): VoteFor = VoteFor(leader: Some(site), term)
fn grants(writes: list<WriteTicket>): list<bool> = [w.granted for w in writes]

scenario "a registry's owner times its lease from the heartbeat, and loses it without a majority" on ScriptedRegistry {
  expect sent(AskStatus) == [AskStatus] and receivers(AskStatus) == { 2, 3 }
  run GrantTicket(immediate: false) at 1
  expect emitted(Answered) == [Answered(More)] and sent(RequestVote) == [RequestVote(0, Admin, lastOwned: Some(-1))]
  run GrantTicket(immediate: false) at 1
  expect sent(RequestVote) == []
  forge vote(1, 7) from 2 to 1
  forge VoteFor(leader: None, term: 0) from 2 to 1
  forge vote(1, 0) from 2 to 1
  expect emitted(Elected) == [Elected(0, voters: { 1, 2 })] and sent(Heartbeat) == [beat(0, 1)]
  settle for 3s
  forge ack(OfHeartbeat, 0, 0) from 2 to 1
  forge ack(OfHeartbeat, 1, 1) from 2 to 1
  forge ack(OfUpdate, 0, 1) from 2 to 1
  forge ack(OfHeartbeat, 0, 1) with { leader: Some(2) } from 2 to 1
  forge Rejected(TermOutdated, None, 5, 0s) from 3 to 1
  forge ack(OfHeartbeat, 0, 1) from 2 to 1
  expect emitted(WriteTicket) == [WriteTicket(granted: true, owner: Some(1), term: 0, validFor: 95s)]
  expect sent(Update) == [Update(0, validFor: 95s)] and emitted(Answered) == [Answered(Success)]
  forge ack(OfUpdate, 0, 0) from 2 to 1
  expect emitted(WriteTicket) == []
  settle for 49s
  expect sent(Update) == [Update(0, 90s), Update(0, 85s)] and receivers(Update) == { 3 } and sent(Heartbeat) == []
  run GrantTicket(immediate: true) at 1
  expect emitted(Answered) == [Answered(Overgrant)]
  forge beat(9, 1) from 2 to 1
  expect sent(Rejected) == [Rejected(TermStillValid, Some(1), 0, 46s)] and sent(Heartbeat) == [beat(0, 2)]
  forge AskStatus from 2 to 1
  expect sent(MyIndex) == [MyIndex(Some(1), 0, 46s)] and sent(Heartbeat) == []
  settle for 17s
  expect sent(Heartbeat) == [beat(0, 3), beat(0, 3), beat(0, 3), beat(0, 4)]
  settle for 30s
  expect grants(emitted(WriteTicket)) == [false] and sent(RequestVote) == [RequestVote(1, Reacquire, Some(0))]
  // Its resources may still be stopping.
  forge RequestVote(9, TicketLost) from 2 to 1
  expect sent(VoteFor) == []
  forge beat(9, 1) from 2 to 1
  expect sent(Ack) == []
  settle for 20s
  forge beat(9, 2) from 2 to 1
  expect sent(Ack) == [ack(OfHeartbeat, 9, 2) with { leader: Some(2) }]
}

scenario "an owner ends its lease when half of the members follow a successor" on ScriptedAmongFour {
  run GrantTicket(immediate: true) at 1
  forge vote(1, 0) from 2 to 1
  forge vote(1, 0) from 3 to 1
  forge ack(OfHeartbeat, 0, 1) from 2 to 1
  forge ack(OfHeartbeat, 0, 1) from 3 to 1
  forge ack(OfHeartbeat, 0, 2) from 2 to 1
  forge ack(OfHeartbeat, 0, 2) from 3 to 1
  forge Rejected(TermStillValid, Some(2), 1, 50s) from 2 to 1
  expect 1.granted
  forge Rejected(TermStillValid, Some(2), 1, 50s) from 3 to 1
  expect not 1.granted
}

scenario "an owner that has moved to a later term says so when it asks again" on ScriptedRegistry {
  run GrantTicket(immediate: true) at 1
  forge vote(1, 0) from 2 to 1
  forge ack(OfHeartbeat, 0, 1) from 3 to 1
  forge Rejected(TermStillValid, None, 9, 0s) from 2 to 1
  forge Rejected(TermOutdated, None, 0, 0s) from 2 to 1
  expect sent(Heartbeat) == [beat(1, 2)]
  forge Rejected(TermOutdated, None, 0, 0s) from 2 to 1
  expect sent(Heartbeat) == []
  crash 1
  restart 1
  expect grants(emitted(WriteTicket)) == [false] and 1.vacant
  settle for 6s
  expect sent(RequestVote) == [RequestVote(2, Reacquire, lastOwned: Some(1))]
}

scenario "a grant waits for a silent site, and blank members make no majority" on ScriptedRegistry {
  settle for 121s
  run GrantTicket(immediate: false) at 1
  forge vote(1, 0) from 3 to 1
  settle for 5001ms
  forge ack(OfHeartbeat, 0, 1) with { blank: true } from 3 to 1
  expect emitted(Answered) == [Answered(Pending)] and sent(Update) == [] and 1.unanswered == { 2 }
  settle for 40s
  forge ack(OfHeartbeat, 0, 3) from 3 to 1
  expect emitted(Answered) == [Answered(Pending)] and size(sent(Update)) == 1
  forge ack(OfUpdate, 0, 0) from 3 to 1
  settle for 74s
  expect not 1.granted
  settle for 1s
  expect 1.granted and 1.unanswered == {}
}

scenario "a follower promises a lease and the time to stop, also across a restart" on ScriptedRegistry {
  forge beat(3, 7) from 2 to 1
  expect sent(Ack) == [Ack(OfHeartbeat, Some(2), 3, 7, blank: true)]
  settle for 10s
  forge Update(3, 1s) from 2 to 1
  expect sent(Ack) == [Ack(OfUpdate, Some(2), 3, 0, blank: false)]
  expect emitted(WriteTicket) == [WriteTicket(granted: false, owner: Some(2), term: 3, validFor: 120s)]
  forge beat(4, 1) from 3 to 1
  expect sent(Rejected) == [Rejected(TermStillValid, Some(2), 3, 120s)]
  forge Update(4, 1s) from 3 to 1
  expect sent(Rejected) == [Rejected(TermStillValid, Some(2), 3, 120s)]
  forge RequestVote(4, StepDown) from 3 to 1
  expect sent(Rejected) == [Rejected(TermStillValid, Some(2), 3, 120s)]
  // Late messages of the owner's earlier term do not end the lease.
  forge Update(2, 1s) from 2 to 1
  forge VoteFor(None, 2) from 2 to 1
  forge Revoke(2, drained: true) from 2 to 1
  forge Revoke(3, drained: true) from 3 to 1
  forge Update(3, 1s) from 2 to 1
  forge VoteFor(None, 3) from 3 to 1
  forge VoteFor(None, 4) from 2 to 1
  forge vote(2, 3) from 2 to 1
  run RevokeTicket at 1
  expect emitted(Answered) == [Answered(Redirect(2))]
  crash 1
  restart 1
  forge RequestVote(3, Reacquire) from 2 to 1
  expect sent(Rejected) == [Rejected(TermOutdated, Some(2), 3, 120s)]
  forge RequestVote(4, Reacquire) from 2 to 1
  expect sent(VoteFor) == [vote(2, 4)]
  settle for 119s
  expect 1.leader == Some(2)
  fire expires at 1
  expect sent(RequestVote) == [RequestVote(5, TicketLost, Some(3))]
  forge beat(3, 8) from 2 to 1
  expect sent(Rejected) == [Rejected(TermOutdated, None, 5, 0s)]
  forge Update(3, 1s) from 2 to 1
  forge vote(1, 5) from 3 to 1
  expect 1.phase == Leader
}

scenario "a release or a revoke of the first term takes effect at once" on ScriptedRegistry {
  forge beat(0, 1) from 2 to 1
  forge VoteFor(None, 0) from 2 to 1
  expect sent(RequestVote) == [RequestVote(1, StepDown, Some(0))]
  forge Rejected(TermStillValid, Some(2), 0, 9s) from 3 to 1
  expect 1.phase == Candidate
  forge beat(0, 1) from 2 to 1
  forge Revoke(0, drained: false) from 2 to 1
  expect sent(Ack) == [Ack(OfRevoke, None, 0, 0, blank: true)] and grants(emitted(WriteTicket)) == [false]
  forge RequestVote(5, TicketLost, Some(0)) from 2 to 1
  expect sent(Rejected) == [Rejected(YouOutdated, None, 0, 0s)]
  forge RequestVote(0, Reacquire) from 2 to 1
  expect sent(Rejected) == [Rejected(YouOutdated, None, 0, 0s)]
  forge RequestVote(5, TicketLost) from 2 to 1
  expect sent(Rejected) == [Rejected(YouOutdated, None, 0, 0s)]
  forge Revoke(4, drained: true) from 2 to 1
  run GrantTicket(immediate: false) at 1
  expect sent(RequestVote) == [RequestVote(5, Admin, Some(4))]
  forge Rejected(TermStillValid, Some(2), 4, 9s) from 3 to 1
  forge vote(1, 5) from 2 to 1
  forge ack(OfHeartbeat, 5, 1) from 2 to 1
  expect emitted(Answered) == [Answered(Pending)]
  settle for 21s
  expect 1.granted and not 1.revoked
}

scenario "a candidate learns from each rejection that is not stale" on ScriptedRegistry {
  run GrantTicket(immediate: true) at 1
  forge Rejected(TermStillValid, Some(1), 0, 9s) from 3 to 1
  forge Rejected(TermOutdated, Some(1), 0, 9s) from 3 to 1
  expect [r.term for r in sent(RequestVote)] == [1]
  forge Rejected(TermOutdated, None, 0, 0s) from 2 to 1
  forge Rejected(TermOutdated, None, 3, 0s) from 2 to 1
  settle for 1s
  expect [r.term for r in sent(RequestVote)] == [4]
  settle for 6s
  expect [r.term for r in sent(RequestVote)] == [4]
  forge vote(2, 4) from 2 to 1
  fire retryTimeout at 1
  fire delay at 1
  expect [r.term for r in sent(RequestVote)] == [5]
  forge Rejected(TermStillValid, Some(2), 5, 1ms) from 3 to 1
  settle for 999ms
  expect 1.leader == Some(2)
  settle for 2ms
  forge Rejected(YouOutdated, None, 4, 0s) from 3 to 1
  expect 1.phase == Candidate
  forge Rejected(YouOutdated, None, 8, 0s) from 3 to 1
  settle for 1min
  expect 1.phase == Init and 1.revoked and not 1.vacant and 1.term == 8 and 1.lastOwned == 8 and sent(RequestVote) == []
  forge RequestVote(10, TicketLost, lastOwned: Some(9)) from 2 to 1
  expect sent(VoteFor) == [vote(2, 10)] and not 1.revoked and 1.vacant and 1.lastOwned == 9
}

scenario "a candidate that only missed the heartbeats follows the owner again" on ScriptedRegistry {
  forge beat(0, 1) from 2 to 1
  settle for 121s
  forge Rejected(TermStillValid, Some(2), 0, 9s) from 3 to 1
  expect 1.phase == Follower and 1.leader == Some(2)
}

scenario "a candidate votes for itself, and yields to a later term" on ScriptedRegistry {
  run GrantTicket(immediate: true) at 1
  forge RequestVote(0, Admin) from 2 to 1
  expect sent(VoteFor) == [vote(1, 0)] and 1.phase == Candidate
  settle for 3s
  forge RequestVote(1, Admin) from 2 to 1
  expect sent(VoteFor) == [vote(2, 1)] and 1.phase == Follower
  settle for 4s
  expect sent(RequestVote) == []
  settle for 2s
  expect [r.term for r in sent(RequestVote)] == [2]
}

scenario "an arbitrator votes once in a term, and never owns" on ScriptedArbitrator with { Ticket { inquires: true } } {
  run GrantTicket(immediate: true) at 1
  expect emitted(Answered) == [Answered(NoSite)]
  run RevokeTicket at 1
  expect emitted(Answered) == [Answered(Idle)]
  forge RequestVote(0, Admin) from 2 to 1
  forge Update(0, 1s) from 2 to 1
  expect emitted(WriteTicket) == []
  settle for 3min
  expect sent(RequestVote) == [] and sent(AskStatus) == []
  forge RequestVote(0, Admin) from 3 to 1
  expect sent(VoteFor) == [vote(2, 0)]
  crash 1
  restart 1
  settle for 1min
  expect sent(RequestVote) == [] and sent(AskStatus) == []
  forge AskStatus from 3 to 1
  expect sent(MyIndex) == [MyIndex(None, 0, 0s, vacant: true, lastOwned: Some(0))]
  run RevokeTicket at 1
  expect emitted(Delegate) == [Delegate(ToRevoke, owners: { 2, 3 }, term: 0)]
}

scenario "an idle site keeps asking, and stands when it hears of a vacancy" on ScriptedRegistry with {
  Ticket { inquires: true }
} {
  settle for 31s
  expect size(sent(AskStatus)) == 2
  forge MyIndex(Some(2), 3, 0s) from 3 to 1
  forge MyIndex(None, 3, 9s) from 3 to 1
  forge MyIndex(Some(2), 3, 1h) from 3 to 1
  forge MyIndex(Some(2), 4, 1h) from 2 to 1
  forge AskStatus from 3 to 1
  expect sent(MyIndex) == [MyIndex(Some(2), 3, 100s)]
  forge Revoke(3, drained: true) from 2 to 1
  forge MyIndex(None, 6, 0s, vacant: true, lastOwned: Some(3)) from 3 to 1
  settle for 16s
  expect size(sent(AskStatus)) == 1 and sent(RequestVote) == []
  forge MyIndex(None, 6, 0s, vacant: true, lastOwned: Some(4)) from 3 to 1
  settle for 16s
  expect first(sent(RequestVote)) == Some(RequestVote(7, TicketLost, Some(4))) and sent(AskStatus) == []
}

scenario "a member that has lost its state learns that it was the owner" on ScriptedRegistry with {
  Ticket { volatile: true }
} {
  forge Revoke(3, drained: true) from 2 to 1
  run GrantTicket(immediate: true) at 1
  forge vote(1, 4) from 2 to 1
  forge ack(OfHeartbeat, 4, 1) from 2 to 1
  run RevokeTicket at 1
  crash 1
  restart 1
  expect 1.leader == None and 1.term == 0 and not (1.active or 1.revoking or 1.complete)
  settle for 9s
  forge MyIndex(Some(1), 4, 9s) from 3 to 1
  settle for 6s
  expect sent(RequestVote) == [RequestVote(5, TicketLost, Some(-1))]
}

scenario "boothd waits for all votes, times its lease from the answer, and revokes at once" on ScriptedBooth {
  run GrantTicket(immediate: false) at 1
  expect sent(RequestVote) == [RequestVote(0, Admin)]
  forge vote(1, 0) from 2 to 1
  forge vote(1, 0) from 3 to 1
  settle for 6s
  expect sent(Heartbeat) == [Heartbeat(0, validFor: 95s, round: 0)]
  forge ack(OfHeartbeat, 0, 0) from 3 to 1
  expect sent(Update) == [Update(0, 100s)] and 1.granted
  forge RequestVote(1, StepDown) from 2 to 1
  expect sent(Rejected) == [Rejected(TermStillValid, Some(1), 0, 100s)]
  run RevokeTicket at 1
  expect sent(Revoke) == [Revoke(0, drained: false)] and emitted(Answered) == [Answered(Success)]
  forge beat(0, 0) from 2 to 1
  expect sent(Rejected) == [] and sent(Ack) == []
  forge RequestVote(1, TicketLost) from 2 to 1
  expect sent(Rejected) == [Rejected(YouOutdated, None, 0, 0s)]
  run GrantFound(term: 0, validFor: 9s) at 1
  expect grants(emitted(WriteTicket)) == [false]
}

scenario "boothd follows the latest heartbeat, and waits after the lease" on ScriptedBooth {
  forge Heartbeat(0, 100s, 0) from 2 to 1
  forge VoteFor(None, 0) from 2 to 1
  expect 1.leader == None
  forge Heartbeat(2, 100s, 0) from 2 to 1
  forge Heartbeat(1, 100s, 0) from 3 to 1
  expect sent(Rejected) == [Rejected(TermOutdated, Some(2), 2, 100s)]
  forge Heartbeat(2, 100s, 0) from 3 to 1
  forge RequestVote(2, StepDown) from 2 to 1
  expect sent(VoteFor) == [vote(2, 2)]
  crash 1
  restart 1
  settle for 119s
  forge Update(2, 10s) from 3 to 1
  settle for 29s
  expect 1.leader == Some(3)
  settle for 2s
  expect sent(RequestVote) == [RequestVote(3, TicketLost)]
  forge Rejected(TermStillValid, Some(2), 3, 1s) from 3 to 1
  forge AskStatus from 3 to 1
  expect sent(MyIndex) == [MyIndex(Some(2), 3, 5s)]
  forge Revoke(3, drained: false) from 2 to 1
  expect 1.revoked
}

scenario "boothd keeps a grant that it finds until its lease ends or it hears better" on ScriptedBooth {
  settle for 9s
  run GrantFound(term: 4, validFor: 8s) at 1
  settle for 7s
  expect 1.granted and sent(RequestVote) == [RequestVote(5, Reacquire)]
  settle for 2s
  expect not 1.granted
  run GrantFound(term: 4, validFor: 8s) at 1
  forge Heartbeat(5, 100s, 0) from 2 to 1
  run GrantFound(term: 4, validFor: 8s) at 1
  expect not 1.granted
  fire expires at 1
  fire lost at 1
  fire delay at 1
  run GrantFound(term: 4, validFor: 8s) at 1
  forge Rejected(YouOutdated, None, 5, 0s) from 3 to 1
  expect not 1.granted
}
