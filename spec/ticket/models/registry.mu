/// The ticket registry with bids, checked by where the service runs. As in `sites`, nodes 1 to 3 are the members, and 4 and 5 the
/// clusters of sites 1 and 2. Site 1 bids 2, and site 2 bids 1. `registry-floating` has the models with a floating member.

use ticket/ticket: Ticket
use ticket/messages: GrantTicket, RevokeTicket, ReleaseTicket, RevokeCompleted, Elected, WriteTicket, CandidacyChanged
use ticket/bids: Bid
use ticket/candidacy: Candidacy, SetBid, RunHandler, HandlerEnded
use ticket/cib-writer: TicketWriter
use ticket/forwarder: Forwarder
use ticket/models/ticket: TicketRegistry
use cluster/properties: ActiveOnce
use ticket/models/sites: CibWriter, Site, ProcessEnds, FirstGrant

monitor Ownership {
  state {
    winners: map<int, Node> = {}
    /// The term of the last grant.
    latest: int = 0
    unwilling: set<Node> = {}
    restarted: set<Node> = {}
    revoked: bool = false
  }
  on Elected(term, voters) at node {
    assert electedByMajority: size(voters) >= 2
    assert oneWinnerPerTerm: get(winners, term) ?? node == node
    assert arbitratorNeverOwns: node != 3
    winners := { t: n for t, n in winners where t >= term - 1 } + { term: node }
  }
  on CandidacyChanged(willing) at node {
    unwilling := if willing then unwilling - { node } else unwilling + { node }
  }
  on WriteTicket(granted, term) at node {
    when granted else "the ticket is revoked at that site"
    assert termsNeverDecrease: term >= latest
    assert neverToBidZero: node not in unwilling
    assert staysRevoked: not revoked
    latest := term
  }
  on crash at node { restarted := restarted + { node } }
  on RevokeCompleted at node { revoked := true }
  on GrantTicket at node { revoked := false }
}

/// A `before-acquire-handler` that passes until `Break`. It takes no time, or hangs.
signal Break(hangs: bool)

machine Handler {
  state {
    broken: bool = false
    hanging: bool = false
  }
  on Break(hangs) {
    broken := true
    hanging := hangs
  }
  on RunHandler(run) {
    if not hanging { emit HandlerEnded(run, passed: not broken) }
  }
}

/// Records whether a grant is written within 5 s of the operator's request.
machine Stopwatch {
  state {
    early: bool = false
  }
  timer waited = 5s
  on GrantTicket(immediate) {
    if not immediate { arm waited }
  }
  on WriteTicket(granted) { early := early or granted and armed(waited) }
  on waited { ignore "the timer only measures time" }
}

stack Bidder = Ticket, Candidacy, Forwarder, TicketWriter, CibWriter, Handler, FirstGrant, Stopwatch
stack Voter = Ticket, Candidacy, Forwarder

const high: Bid = Bid(value: 2, failback: false)
const low: Bid = Bid(value: 1, failback: false)
const withdrawn: Bid? = Some(Bid(value: 0, failback: false))

/// All members start without state, and no operator grants the ticket.
model RegistryElects {
  nodes first: 1 of Bidder {
    Ticket {
      sites: { 1, 2 },
      arbitrators: { 3 },
      expire: 4s,
      renewalFreq: 2s,
      timeout: 1s,
      retries: 0,
      acquireAfter: 2s,
      protocol: Registry,
      drift: 1_000_000,
      rounds: 2,
      assisted: true,
      reports: true,
      inquires: false
    },
    Candidacy { initial: Some(high), renewalFreq: 2s, fresh: 1s, runs: 2 },
    Forwarder { timeout: 1s, retries: 0, follow: 1s },
    TicketWriter { enabled: true, retry: 1s, nodeRefresh: 2s },
    CibWriter { cluster: 4 },
    FirstGrant { grants: false }
  }
  nodes second: 1 of Bidder {
    Ticket {
      sites: { 1, 2 },
      arbitrators: { 3 },
      expire: 4s,
      renewalFreq: 2s,
      timeout: 1s,
      retries: 0,
      acquireAfter: 2s,
      protocol: Registry,
      drift: 1_000_000,
      rounds: 2,
      assisted: true,
      reports: true,
      inquires: false
    },
    Candidacy { initial: Some(low), renewalFreq: 2s, fresh: 1s, runs: 2 },
    Forwarder { timeout: 1s, retries: 0, follow: 1s },
    TicketWriter { enabled: true, retry: 1s, nodeRefresh: 2s },
    CibWriter { cluster: 5 },
    FirstGrant { grants: false }
  }
  nodes arbitrator: 1 of Voter {
    Ticket {
      sites: { 1, 2 },
      arbitrators: { 3 },
      expire: 4s,
      renewalFreq: 2s,
      timeout: 1s,
      retries: 0,
      acquireAfter: 2s,
      protocol: Registry,
      drift: 1_000_000,
      rounds: 2,
      assisted: true,
      inquires: false
    },
    Forwarder { timeout: 1s, retries: 0, follow: 1s }
  }
  nodes here: 1 of Site { member: 1 }
  nodes there: 1 of Site { member: 2 }
  world {
    links stream, delay 0s .. 0s
    clocks timed, tick 1s
  }
  monitors ActiveOnce, Ownership
  fair weak deliver, timers
  always oneOwner: (no m in first: m.Ticket.granted and m.up) or no m in second: m.Ticket.granted
  always runsAlone:
    ((no n in here: n.running) or no m in second: m.Ticket.granted)
      and ((no n in there: n.running) or no m in first: m.Ticket.granted and m.up)
  always highestWins: no n in there: n.running
  always eventually served: exists n in here: n.running
  expect holds
}
/// Of equal bids, the first site's wins.
model RegistryTie of RegistryElects {
  nodes second { Candidacy { initial: Some(high) } }
  expect holds
}

/// The higher bid is withdrawn at any moment, during its election too.
model RegistryWithdrawsEarly of RegistryElects {
  world {
    schedule {
      run SetBid(bid: withdrawn) at 1
    }
  }
  always highestWins: true
  always eventually served: true
  within unserved: (no n in here: n.running) and no n in there: n.running
  expect holds
}
/// No site bids, and an operator grants the ticket while the other site is down.
model RegistryGrantWaits of RegistryElects {
  nodes first { Candidacy { initial: None } }
  nodes second { Candidacy { initial: None } }
  world {
    schedule {
      crash 2
      run GrantTicket(immediate: false) at 1
    }
  }
  always waits: no m in first: m.early
  always eventually served: true
  sometimes runs: exists n in here: n.running
  expect holds
}

/// The service runs at site 1, whose value becomes 0. Its stop may outlast `expire` and `acquire-after` together.
model RegistryWithdraws of RegistryElects {
  nodes first { FirstGrant { grants: true } }
  nodes here { stop: 7s }
  world {
    schedule {
      run SetBid(bid: withdrawn) at 1
    }
  }
  begins runs: (forall n in here: n.running) and forall n in first: n.asked == None
  always highestWins: true
  always ownsWhileStopping: (no n in here: n.running) or forall m in first: m.Ticket.phase == Leader
  always eventually served: true
  leadsTo relinquished: exists m in first: m.Candidacy.bid == withdrawn ~> exists n in there: n.running
  sometimes moves: exists n in there: n.running
  expect holds
}
/// Its lease may end meanwhile, since the site is cut off.
model RegistryWithdrawsCut of RegistryWithdraws {
  nodes here { fences: true }
  world {
    gone after ProcessEnds
    schedule {
      run SetBid(bid: withdrawn) at 1
      split { 1, 4 }, { 2, 3, 5 }
    }
  }
  always ownsWhileStopping: true
  within unmoved: no n in there: n.running
  leadsTo relinquished: exists m in first: m.Candidacy.bid == withdrawn ~> exists n in there: n.running
  expect holds
}
/// Its member restarts meanwhile, and the stop outlasts the search.
model RegistryWithdrawsRestarts of RegistryWithdraws {
  nodes here { stop: 9s }
  world { reboots <= 1 }
  always ownsWhileStopping: true
  leadsTo relinquished: true ~> true
  within owner:
    Ownership.restarted subset { 1 } and (Ownership.restarted == {} or exists m in first: m.Candidacy.bid == withdrawn)
  within stopping: exists n in here: n.running
  sometimes moves: Ownership.restarted == { 1 } and exists m in first: m.Ticket.phase == Leader
  expect holds
}
/// Both sites bid 0, so neither gets the ticket.
model RegistryNoBids of RegistryWithdraws {
  nodes second { Candidacy { initial: withdrawn } }
  always unwanted: no n in there: n.running
  leadsTo relinquished: exists m in first: m.Candidacy.bid == withdrawn ~> no m in first: m.Ticket.granted
  sometimes moves: no m in first: m.Ticket.granted
  expect holds
}

const reclaiming: Bid? = Some(Bid(value: 3, failback: true))
/// Site 2 outbids the owner, with automatic fail-back.
model RegistryFailsBack of RegistryWithdraws {
  nodes here { stop: 1s }
  world {
    schedule {
      run SetBid(bid: reclaiming) at 2
    }
  }
  leadsTo relinquished: exists m in second: m.Candidacy.bid == reclaiming ~> exists n in there: n.running
  expect holds
}
/// Without fail-back, the ticket stays at its owner.
model RegistryStays of RegistryFailsBack {
  world {
    schedule {
      run SetBid(bid: Some(Bid(value: 3, failback: false))) at 2
    }
  }
  always stays: forall n in here: n.running
  leadsTo relinquished: true ~> true
  sometimes moves: exists m in second: m.Candidacy.bidValue == 3
  expect holds
}
/// An operator at the arbitrator moves the ticket to the lower bidder.
model RegistryReleases of RegistryFailsBack {
  world {
    schedule {
      run ReleaseTicket at 3
    }
  }
  leadsTo relinquished: exists m in first: m.releasing ~> exists n in there: n.running
  expect holds
}
/// The owner's handler fails or hangs.
model RegistryHandlerFails of RegistryFailsBack {
  nodes first { Candidacy { handler: true } }
  world {
    schedule {}
    operator Break(hangs in { true, false }) at first <= 1
  }
  leadsTo relinquished: exists m in first: m.broken ~> exists n in there: n.running
  expect holds
}

/// An operator revokes the ticket at the other site, which continues to bid.
model RegistryRevokes of RegistryFailsBack {
  world {
    schedule {
      run RevokeTicket at 2
    }
  }
  leadsTo relinquished: exists m in second: m.outstanding != {} ~> Ownership.revoked
  always revokedIsStopped: Ownership.revoked implies no n in here: n.running
  sometimes moves: Ownership.revoked
  expect holds
}
/// The owner is cut off at any moment of its revoke.
model RegistryRevokesCut of RegistryRevokes {
  world {
    schedule {
      run RevokeTicket at 1
      split { 1, 4 }, { 2, 3, 5 }
    }
  }
  always ownsWhileStopping: true
  leadsTo relinquished: true ~> true
  expect holds
}

/// The owner is cut off.
model RegistryIsolated of RegistryFailsBack {
  world {
    schedule {
      split { 1, 4 }, { 2, 3, 5 }
    }
  }
  always ownsWhileStopping: true
  always leaseIsPromised:
    forall m in first:
      m.Ticket.granted
        implies (exists n in second: n.Ticket.leader == Some(1)) or exists n in arbitrator: n.Ticket.leader == Some(1)
  leadsTo relinquished: not healed ~> (no m in first: m.Ticket.granted) and exists n in there: n.running
  expect holds
}
/// The owner is cut off, while clocks gain or lose up to a quarter. Timers as short as a tick may fire at once here, so those
/// of elections are longer.
model RegistryDrift of RegistryFailsBack {
  nodes first {
    Ticket { renewalFreq: 1s, timeout: 9s, acquireAfter: 4s, drift: 4, rounds: 9 },
    TicketWriter { retry: 30s, nodeRefresh: 30s },
    CibWriter { timeout: 30s }
  }
  nodes second {
    Ticket { renewalFreq: 1s, timeout: 9s, acquireAfter: 4s, drift: 4 },
    TicketWriter { retry: 30s, nodeRefresh: 30s },
    CibWriter { timeout: 30s }
  }
  nodes arbitrator { Ticket { renewalFreq: 1s, timeout: 9s, acquireAfter: 4s, drift: 4 } }
  world {
    clocks timed, tick 1s, drift 1 in 4
    schedule {
      split { 1, 4 }, { 2, 3, 5 }
    }
  }
  always ownsWhileStopping: true
  leadsTo relinquished: true ~> true
  within renewedOnce: forall m in first: m.round <= 2
  within unmoved: no n in there: n.running
  within early:
    (forall m in first: m.Ticket.term <= 1 and (m.Ticket.phase != Leader or m.Ticket.term == 0))
      and forall m in second: m.Ticket.term <= 1
  expect holds
}

/// The owner's messages arrive, but it receives none. booth never fails over in that case.
model RegistryDeafOwner of TicketRegistry {
  world {
    partitions <= 0
    schedule {
      cut 2 to 1
      cut 3 to 1
    }
  }
  fair weak deliver, timers
  within early: true
  within unmoved: no n in others: n.granted
  leadsTo failsOver: not connected(1, 2) and not connected(1, 3) ~> exists n in others: n.granted
  expect holds
}
