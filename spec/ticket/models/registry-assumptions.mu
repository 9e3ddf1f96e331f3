/// Each model drops one assumption of the registry, and shows the service at two sites. Three more are beside the models that they
/// derive from: `TicketRegistryLoose` (drift), `SitesSlowStop` (the time to stop) and `SitesOrphaned` (a daemon is left to stop it).

use totem/types: Regular
use ticket/ticket: Ticket
use ticket/messages: Ack
use ticket/candidacy: Candidacy, Partition, PartitionIs
use ticket/models/ticket: TicketRegistry
use ticket/models/sites: SitesKill, SitesCut, SitesArbitratorWiped, Arbitrator

/// The cluster starts to time the lease long after the member did.
model SitesLateWrite of SitesKill {
  nodes here { lag: 3s }
  expect violated once in 14 steps
}

signal Replay

/// An attacker who can replay datagrams, or has booth's shared key, acknowledges in another member's name.
machine Forger {
  on Replay {
    for round in [0, 1] {
      send Ack(request: OfHeartbeat, leader: Some(1), term: 0, round: round, blank: false) to 1
    }
  }
}

stack Forgers = Ticket, Forger
model TicketForged of TicketRegistry {
  nodes first: 1
  nodes others: 2 of Forgers {
    Ticket {
      sites: { 1, 2 },
      arbitrators: { 3 },
      expire: 4s,
      renewalFreq: 2s,
      timeout: 1s,
      retries: 0,
      protocol: Registry,
      rounds: 2,
      acquireAfter: 1s,
      drift: 1_000,
      inquires: false
    }
  }
  world {
    partitions <= 0
    schedule {
      cut 1 to 2
      cut 1 to 3
      run Replay at 3
    }
  }
  expect violated oneOwner in 19 steps
}

/// The arbitrator forgets its promise at a restart, and does not know that it has: it is a boothd, or has an old state folder.
model SitesForgetful of SitesArbitratorWiped {
  nodes arbitrator { protocol: Booth }
  expect violated once in 28 steps
}

/// The arbitrator is being replaced, and only the owner's booth.conf has the new one. Each member counts by its own file.
model SitesOtherMembers of SitesCut {
  nodes first: 1 { Ticket { arbitrators: { 6 } } }
  nodes successor: 1 of Arbitrator {
    sites: { 1, 2 },
    arbitrators: { 6 },
    expire: 4s,
    renewalFreq: 2s,
    timeout: 1s,
    retries: 0,
    protocol: Registry,
    rounds: 2,
    acquireAfter: 2s,
    drift: 1_000_000,
    inquires: false
  }
  world {
    schedule {
      split { 1, 4, 6 }, { 2, 3, 5 }
    }
  }
  expect violated once in 31 steps
}

signal Multicast(payload: int)
signal Deliver(payload: int, from: Node)

/// Every partition is quorate, as with `two_node`, and starts a member.
machine SiteNode {
  config {
    configured: set<Node>
    fencing: bool = false
  }
  state {
    members: set<Node> = {}
  }
  on Regular(members: now) {
    members := now
    emit PartitionIs(
      partition: Some(Partition(members: now, configured: config.configured, quorate: true, fencing: config.fencing))
    )
    if false { emit Multicast(payload: 0) }
  }
  on Deliver { ignore "nothing is sent" }
}

stack SiteNodes = SiteNode, Candidacy

/// Of the partitions of one site without fencing, one at most acts for it.
model SiteSplits {
  nodes 4 of SiteNodes { SiteNode { configured: nodes }, Candidacy { floating: true } }
  world {
    views Regular, Multicast, Deliver
    partitions <= 2
  }
  always onePrincipal: no a, b in alive: a.principal and b.principal and not a.members meets b.members
  sometimes half: exists n in alive: n.principal and size(n.members) == 2
  expect holds
}
/// If fencing reports success without effect, both partitions act for the site.
model SiteSplitsUnfenced of SiteSplits {
  nodes { SiteNode { fencing: true } }
  expect violated onePrincipal in 1 steps
}
