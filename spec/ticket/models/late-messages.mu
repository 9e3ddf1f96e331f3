/// The registry's lease when a message may arrive at any time, however many terms and restarts later.
///
/// The invariants are the clauses of an inductive invariant of the lease. Together they say that a majority stays bound to the owner for
/// as long as it has the grant. Two majorities share a voter, so the searches need only an owner (1) and that voter (2).

use ticket/ticket: Ticket
use ticket/messages: AskStatus, MyIndex, RequestVote, VoteFor, Heartbeat, Update, Revoke, Ack, Rejected, GrantTicket,
  ReleaseTicket, RevokeTicket, ShutDown, WriteTicket, SiteReported
use ticket/models/sites: FirstGrant

/// A cluster whose resources stop at once.
machine PromptSite {
  state {
    longest: duration = 0s
  }
  on WriteTicket(granted, validFor, awaited) {
    if granted { longest := max(longest, validFor) }
    if awaited { emit SiteReported(status: AllStopped) }
  }
}

stack LateMember = Ticket, FirstGrant, PromptSite

base model LeaseClauses {
  nodes 2 of LateMember {
    Ticket {
      sites: { 1 },
      arbitrators: { 2 },
      protocol: Registry,
      expire: 1s,
      renewalFreq: 999ms,
      timeout: 1s,
      retries: 0,
      acquireAfter: 1s,
      drift: 1_000_000,
      inquires: false
    },
    FirstGrant { at: Some(1) }
  }
  world {
    links datagram
    clocks timed, tick 1s
  }
  always ownerLeads: forall n in alive: n.granted implies n.phase == Leader and n.confirmed
  always leaseIsBounded: forall n in alive: n.longest <= n.Ticket.config.expire
  always majorityIsBound:
    forall n in alive:
      n.granted implies 2 * size({ v.id for v in nodes where v == n or isBound(v, v.up, n.id) }) > size(nodes)
  always noAckIsAhead:
    forall n in alive, m in inFlight(Ack):
      m.receiver == n.id and n.awaitsLease and m.message.term == n.term implies m.message.round <= n.round
  always answeredAreBound:
    forall n in alive, v in nodes, m in inFlight(Ack):
      m.receiver == n.id and m.sender == v.id and wouldCount(n, m.message) implies isBound(v, v.up, n.id)
}

/// A voter that is down is bound by what it has stored.
fn isBound(voter: Ticket, up: bool, owner: Node): bool = (if up then voter.promisee else voter.leader) == Some(owner)

fn wouldCount(owner: Ticket, ack: Ack): bool =
  owner.awaitsLease and ack.request == OfHeartbeat and ack.term == owner.term and ack.round == owner.round

/// The owner's lease ends before the voter's promise, although clocks gain or lose up to a quarter. At worst it ends after 8 s, and the
/// promise after 9.6 s. The two must lie in different ticks, since times are rounded outwards. With a lease of 8 s and a drift of a
/// tenth they are 7.1 s and 7.3 s, which a tick of 1 s cannot tell apart.
model BoundUnderDrift of LeaseClauses {
  nodes 2 { Ticket { expire: 12s, renewalFreq: 3s, timeout: 20s, drift: 4 } }
  world {
    links datagram, lossy
    clocks timed, tick 1s, drift 1 in 4
  }
  begins granted: 1.granted
  within oneRenewal: 1.round <= 2 and 1.term <= 1 and 1.granted
  expect holds
}

/// Two terms, and a kill of either member. Up to three messages are in flight at once, each for any time. The first term ends because
/// its lease expires or its owner is killed.
model LateAfterExpiry of LeaseClauses {
  world {
    links datagram, lossy
    kills <= 1
  }
  begins granted: 1.granted
  within twoTerms: 1.term <= 1 and 1.round <= 2
  within fewMessages:
    size(inFlight(AskStatus))
      + size(inFlight(MyIndex))
      + size(inFlight(RequestVote))
      + size(inFlight(VoteFor))
      + size(inFlight(Heartbeat))
      + size(inFlight(Update))
      + size(inFlight(Revoke))
      + size(inFlight(Ack))
      + size(inFlight(Rejected))
      <= 3
  sometimes overtaken: 1.granted and 1.term == 1 and exists m in inFlight(Update): m.message.term == 0
  expect holds
}
/// The owner may also release the ticket, revoke it, or be shut down.
model LateAfterRelease of LateAfterExpiry {
  world {
    schedule {
      run ReleaseTicket at 1
      run GrantTicket(immediate: true) at 1
    }
  }
  expect holds
}
/// A smaller search, in which only the voter restarts, does so at once, and gets no status.
model LateAcrossRestart of LateAfterRelease {
  world { kills <= 0  reboots <= 1 }
  within ownerStays: 1.round > 0
  within unanswered: size(inFlight(MyIndex)) == 0
  expect holds
}
model LateAfterRevoke of LateAfterExpiry {
  world {
    schedule {
      run RevokeTicket at 1
      run GrantTicket(immediate: true) at 1
    }
  }
  expect holds
}
model LateAfterShutdown of LateAfterExpiry {
  world {
    schedule {
      run ShutDown at 1
      crash 1
      restart 1
    }
  }
  expect holds
}

/// For walks: five members, with any delay, all faults and commands, and no bound.
model LateStorm of LeaseClauses {
  nodes 5 { Ticket { sites: { 1, 2 }, arbitrators: { 3, 4, 5 }, expire: 8s, renewalFreq: 3s, timeout: 2s, retries: 1 } }
  world {
    links datagram, duplicating <= 10
    kills <= 4
    operator ReleaseTicket at { 1, 2 } <= 3
    operator RevokeTicket at { 1, 2 } <= 2
    operator GrantTicket(immediate in { false }) at { 1, 2 }
  }
  begins granted: 1.granted
  always oneOwner: no a, b in alive: a != b and a.granted and b.granted
  always countedAreBound:
    forall n in alive, v in nodes: n.awaitsLease and v != n and v.id in n.acked implies isBound(v, v.up, n.id)
}
