/// Members that miss a grant or a revoke, checked against `ticket/properties/convergence`. Nodes 1 and 2 are sites, and 3 is the
/// arbitrator. Site 1 owns the ticket when a search begins. Each event of a schedule happens at any time.

use ticket/ticket: Ticket
use ticket/messages: GrantTicket, RevokeTicket, Renewing, Update
use ticket/properties/convergence: TicketUse, agreeOnOwner, isServed
use ticket/manual: ManualTicket
use ticket/candidacy: Candidacy
use ticket/forwarder: Forwarder
use ticket/models/sites: FirstGrant

stack GrantedOnce = Ticket, FirstGrant

base model ConvergenceRules {
  nodes members: 3 of GrantedOnce {
    Ticket {
      sites: { 1, 2 },
      arbitrators: { 3 },
      expire: 3s,
      renewalFreq: 2s,
      timeout: 1s,
      retries: 0,
      acquireAfter: 1s,
      protocol: Registry,
      drift: 1_000_000,
      rounds: 2
    },
    FirstGrant { at: Some(1) }
  }
  world {
    links stream, delay 0s .. 0s
    clocks timed, tick 1s
  }
  monitors TicketUse
  begins granted: 1.granted and 1.asked == None
  fair weak deliver, timers
  always oneOwner: no a, b in alive: a != b and a.granted and b.granted
  always eventually agreed: not healed or size(alive) < 2 or agreeOnOwner({ n.leader for n in alive })
  always eventually served:
    not healed
      or size(alive) < 2
      or isServed(TicketUse.inUse, { n.id for n in alive where n.id != 3 }, { n.id for n in alive where n.granted })
  // Only the random delay ends a duel of two candidates, and a search tries every delay.
  within early: forall n in nodes: n.term <= 3
}

/// Sites that know of no owner keep asking, as daemons do.
base model InquiryRules of ConvergenceRules {
  nodes members { Ticket { inquires: true } }
}

/// The other site is down during a revoke, and the ticket is granted again after its return.
model ConvergesAfterMissedRevoke of InquiryRules {
  world {
    schedule {
      crash 2
      run RevokeTicket at 1
      restart 2
      run GrantTicket(immediate: true) at 1
    }
  }
  expect holds
}

/// The arbitrator is down during a grant, and returns only when the owner has died.
model ConvergesAfterMissedGrant of InquiryRules {
  world {
    schedule {
      run RevokeTicket at 1
      crash 3
      run GrantTicket(immediate: true) at 1
      crash 1
      restart 3
    }
  }
  expect holds
}

/// The other site is down during the grant that follows a revoke, and returns only when the owner has died.
model ConvergesAfterSiteMissedGrant of InquiryRules {
  world {
    schedule {
      run RevokeTicket at 1
      crash 2
      run GrantTicket(immediate: true) at 1
      crash 1
      restart 2
    }
  }
  expect holds
}

/// The same site does not restart: it is cut off from the grant until the owner has died.
model ConvergesAfterSiteCutOff of InquiryRules {
  world {
    schedule {
      run RevokeTicket at 1
      cut 1 to 2
      cut 3 to 2
      run GrantTicket(immediate: true) at 1
      crash 1
      mend 1 to 2
      mend 3 to 2
    }
  }
  expect holds
}

/// The arbitrator restarts during the election that follows a revoke.
model ConvergesAfterRestart of InquiryRules {
  world {
    schedule {
      run RevokeTicket at 1
      run GrantTicket(immediate: true) at 2
      crash 3
      restart 3
    }
  }
  expect holds
}

/// An owner that is a boothd also sends an update at each renewal.
machine BoothdUpdates {
  on Renewing { send Update(term: 0, validFor: 0s) to { 1, 2, 3 } - { self } }
}

stack ManualOnce = ManualTicket, Candidacy, Forwarder, FirstGrant, BoothdUpdates

/// A manual ticket is revoked while the other site is cut off.
model ConvergesManual {
  nodes members: 3 of ManualOnce {
    ManualTicket { sites: { 1, 2 }, arbitrators: { 3 }, renewalFreq: 2s, timeout: 1s, retries: 0 },
    FirstGrant { at: Some(1) }
  }
  world {
    links stream, delay 0s .. 0s
    clocks timed, tick 1s
    schedule {
      cut 1 to 2
      run RevokeTicket at 1
      mend 1 to 2
    }
  }
  begins granted: forall n in nodes: n.owners == { 1 }
  fair weak deliver, timers
  always eventually agreed: not healed or agreeOnOwner({ n.leader for n in alive })
  expect holds
}

/// A member is killed and restarts, at any point of a revoke and of the next grant at either site. Every owner comes back, so
/// inquiries are left out: they would only quadruple the states.
model ConvergesAfterKill of ConvergenceRules {
  world {
    kills <= 1
    operator RevokeTicket at { 1 } <= 1
    operator GrantTicket(immediate in { true }) at { 1, 2 } <= 1
  }
  // A kill can hide a stored revoke from the monitor.
  always eventually served:
    size(alive) < 2
      or (1.revoked or 1.revoking) and 1.lastOwned == max(1.lastOwned, 2.lastOwned, 3.lastOwned)
      or isServed(TicketUse.inUse, { n.id for n in alive where n.id != 3 }, { n.id for n in alive where n.granted })
  fair weak deliver, timers, restarts
  assume within early
  expect holds
}

/// The same with a partition.
model ConvergesAfterPartition of ConvergenceRules {
  world {
    partitions <= 1
    operator RevokeTicket at { 1 } <= 1
    operator GrantTicket(immediate in { true }) at { 1, 2 } <= 1
  }
  assume within early
  expect holds
}
