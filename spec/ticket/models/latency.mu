/// The registry's lease when messages take time.
///
/// Two owners would need two majorities, and these share a voter. The first models therefore have only an owner (1) and that voter (2),
/// which keeps them small enough for all faults at once. The other site (3) is replaced by a rival that follows no rules. The later
/// models have three real members.

use ticket/messages: Heartbeat, Ack, Rejected
use ticket/models/ticket: Granted, Tickets, TicketRegistry

/// Input from the environment: the rival asks the voter for a lease, in a later term and without an election.
signal Usurp

machine Rival {
  on Usurp { send Heartbeat(term: 9, validFor: 0s, round: 0) to 2 }
  ignore Ack, Rejected because "the property reads the voter's choice"
}

stack Rivals = Rival

/// The owner renews its lease for ever. A message takes up to a second, and any may be lost.
model LeaseDelayed {
  nodes owner: 1 of Granted {
    Ticket {
      sites: { 1 },
      arbitrators: { 2 },
      protocol: Registry,
      expire: 4s,
      renewalFreq: 1s,
      timeout: 9s,
      retries: 0,
      acquireAfter: 1s,
      drift: 1_000,
      rounds: 3,
      inquires: false
    }
  }
  nodes voter: 1 of Tickets {
    sites: { 1 },
    arbitrators: { 2 },
    protocol: Registry,
    expire: 4s,
    renewalFreq: 1s,
    timeout: 9s,
    acquireAfter: 1s,
    inquires: false
  }
  nodes rival: 1 of Rivals
  world {
    links datagram, lossy, delay 0s .. 1s
    clocks timed, tick 1s
    operator Usurp at rival <= 1
  }
  begins granted: 1.granted and 1.asked == None
  /// The search ends with the grant. A restarted owner revokes its own.
  within owned: 1.up and 1.granted and 3.up
  sometimes renewed: 1.round == 2 and 1.asked == Some(OfUpdate)
  always oneOwner: not (1.up and 1.granted and 2.leader == Some(3))
  expect holds
}

/// Messages are duplicated too, and either member is killed.
model LeaseKilled of LeaseDelayed {
  world {
    links datagram, lossy, duplicating <= 1, delay 0s .. 1s
    kills <= 1
  }
  expect holds
}

/// In addition, clocks gain or lose up to a quarter, and the members have the deployed settings. The search covers one renewal.
model LeaseDeployed of LeaseKilled {
  nodes owner { Ticket { drift: 4, inquires: true } }
  nodes voter { inquires: true }
  world {
    clocks timed, tick 1s, drift 1 in 4
  }
  /// The number of the second renewal wraps to 0.
  within oneRenewal: 1.round > 0
  expect holds
}
/// Three members, whose owner renews once and is cut off at any time. A message is lost, and one is duplicated.
model TicketDeployed of TicketRegistry {
  nodes first { Ticket { renewalFreq: 1s, timeout: 9s, recheck: 2s, rounds: 9, inquires: true } }
  nodes others { renewalFreq: 1s, timeout: 3s, recheck: 2s, rounds: 9, inquires: true }
  world {
    links datagram, lossy <= 1, duplicating <= 1, delay 0s .. 1s
    partitions <= 0
    schedule {
      split { 1 }, { 2, 3 }
    }
  }
  within early: forall n in nodes: n.term <= 1 and n.round <= 2 and (n.granted implies n.id == 1)
  expect holds
}
