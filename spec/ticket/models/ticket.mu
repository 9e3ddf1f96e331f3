/// Two sites and an arbitrator, with clocks. Site 1 owns the ticket when a search begins, and is then cut off. A site with `granted`
/// has the ticket in its CIB, and so runs the service.

use ticket/ticket: Ticket
use ticket/messages: GrantTicket, RevokeTicket
use ticket/properties/captures: GrantsApart
use ticket/stacks: TicketMember

/// An operator grants the ticket to this site as soon as it is up.
machine Operator {
  on start { emit GrantTicket(immediate: true) }
}

stack Tickets = Ticket
stack Granted = Ticket, Operator

/// `muster conform` checks the traces of members against this model.
model TicketRecorded {
  nodes 3 of Tickets { sites: { 1, 2 }, arbitrators: { 3 } }
  world {
    links datagram, delay 0s .. 0s
    clocks timed, tick 5s
  }
  monitors GrantsApart
}

model MemberRecorded of TicketRecorded {
  nodes 3 of TicketMember {
    Ticket { sites: { 1, 2 }, arbitrators: { 3 }, assisted: true },
    RegistryMembers { callsRoll: false }
  }
}

/// For scenarios: the ticket is not granted yet.
model TicketGiven {
  nodes sites: 2 of Tickets {
    sites: { 1, 2 },
    arbitrators: { 3 },
    expire: 6s,
    renewalFreq: 3s,
    timeout: 500ms,
    retries: 3,
    likeBoothd: true
  }
  nodes arbitrator: 1 of Tickets {
    sites: { 1, 2 },
    arbitrators: { 3 },
    expire: 6s,
    renewalFreq: 3s,
    timeout: 500ms,
    retries: 3,
    likeBoothd: true
  }
  world {
    links datagram, delay 0s .. 0s
    clocks timed, tick 500ms
    operator GrantTicket(immediate in { true }) at { 1 } <= 1
    operator RevokeTicket at { 1 } <= 1
  }
  always oneOwner: no a, b in alive: a != b and a.granted and b.granted
}

/// A majority acknowledges a heartbeat, which extends the owner's lease. The network fails before the update announces that lease, so
/// the other site takes the ticket over while the owner still has it.
model TicketLostUpdate {
  nodes first: 1 of Granted {
    Ticket {
      sites: { 1, 2 },
      arbitrators: { 3 },
      expire: 4s,
      renewalFreq: 2s,
      timeout: 1s,
      retries: 0,
      likeBoothd: true
    }
  }
  nodes others: 2 of Tickets {
    sites: { 1, 2 },
    arbitrators: { 3 },
    expire: 4s,
    renewalFreq: 2s,
    timeout: 1s,
    retries: 0,
    likeBoothd: true
  }
  world {
    links datagram, delay 0s .. 0s
    clocks timed, tick 1s
    partitions <= 1
  }
  begins granted: forall n in first: n.granted and n.asked == None
  always oneOwner: no a, b in alive: a != b and a.granted and b.granted
  sometimes moves: exists n in others: n.granted
  within early: forall n in nodes: n.term <= 1
  expect violated oneOwner in 19 steps
}
/// `acquire-after` makes the violation rarer. Here the heartbeat overtakes the preceding update.
model TicketWaits of TicketLostUpdate {
  nodes first { Ticket { acquireAfter: 2s } }
  nodes others { acquireAfter: 2s }
  expect violated oneOwner in 31 steps
}
/// A Muster member takes the precautions that booth's wire allows.
model TicketGuardsUpdates of TicketLostUpdate {
  nodes first { Ticket { likeBoothd: false, drift: 1_000 } }
  nodes others { likeBoothd: false, drift: 1_000 }
  expect holds
}
/// The registry keeps the invariant under the same faults.
model TicketRegistry of TicketLostUpdate {
  nodes first { Ticket { acquireAfter: 1s, protocol: Registry, drift: 1_000, rounds: 2 } }
  nodes others { acquireAfter: 1s, protocol: Registry, drift: 1_000, rounds: 2 }
  expect holds
}
/// A member crashes and restarts at once. Renewals are infrequent, so each one matters.
model TicketRegistryReboot of TicketRegistry {
  nodes first { Ticket { expire: 5s, renewalFreq: 3s } }
  nodes others { expire: 5s, renewalFreq: 3s }
  world {
    partitions <= 0
    reboots <= 1
    schedule {
      split { 1 }, { 2, 3 }
    }
  }
  within early: forall n in nodes: n.term <= 1 and (n.granted implies n.id == 1)
  expect holds
}
/// Clocks that gain or lose up to a quarter. Timers that are as short as a tick may fire at once here, so those of elections are longer.
model TicketRegistryDrift of TicketRegistry {
  nodes first { Ticket { renewalFreq: 1s, timeout: 9s, recheck: 2s, drift: 4, rounds: 9 } }
  nodes others { renewalFreq: 1s, timeout: 2s, recheck: 2s, drift: 4, rounds: 9 }
  world {
    partitions <= 0
    clocks timed, tick 1s, drift 1 in 4
    schedule {
      split { 1 }, { 2, 3 }
    }
  }
  within early: forall n in nodes: n.term <= 1 and n.round <= 2 and (n.granted implies n.id == 1)
  expect holds
}
/// The clocks drift by more than the configured bound.
model TicketRegistryLoose of TicketRegistryDrift {
  nodes first { Ticket { drift: 1_000 } }
  nodes others { drift: 1_000 }
  expect violated oneOwner in 12 steps
}
