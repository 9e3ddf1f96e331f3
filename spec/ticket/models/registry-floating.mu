/// The models of `registry` in which the member of site 1 floats: it moves to another node, its site splits, or its site is shut down
/// in maintenance mode.

use ticket/ticket: Ticket
use ticket/messages: GrantTicket
use ticket/bids: Bid
use ticket/candidacy: Candidacy, Partition, PartitionIs
use ticket/cib-writer: TicketWriter
use ticket/forwarder: Forwarder
use ticket/site-status: SiteSurvey, ClusterSurvey, ClusterGrant, StoredSettings, TakeOver
use ticket/models/sites: CibWriter, CibSurvey, CibSurveyed, Maintain
use ticket/models/registry: high, RegistryFailsBack

/// Reads the cluster at the start of a floating member, in a site with fencing.
machine Successor {
  config {
    cluster: Node
    bid: Bid
  }
  durable {
    begun: bool = false
  }
  on start { send CibSurvey to config.cluster }
  on CibSurveyed(granted: has) from cluster {
    let partition = Partition(members: { 1 }, configured: { 1 }, quorate: true, fencing: true)
    emit TakeOver(
      survey: ClusterSurvey(partition, grant: if has then Some(ClusterGrant(remaining: None)) else None),
      settings: StoredSettings(
        Some(config.bid),
        {},
        revoked: None,
        revoking: false,
        inUse: false,
        lastOwned: None,
        granted: false
      )
    )
    if not begun { emit GrantTicket(immediate: true) }
    begun := true
  }
}

stack FloatingBidder = Ticket, Candidacy, Forwarder, TicketWriter, CibWriter, SiteSurvey, Successor

/// The owner's member floats, and moves to another node.
model RegistryMoves of RegistryFailsBack {
  nodes first: 1 of FloatingBidder {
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
      floating: true,
      inquires: false
    },
    Candidacy { floating: true, reportLife: 0s },
    TicketWriter { enabled: true, retry: 1s, nodeRefresh: 2s },
    CibWriter { cluster: 4 },
    Successor { cluster: 4, bid: high }
  }
  nodes second: 1
  world {
    schedule {}
    reboots <= 1
  }
  always ownsWhileStopping: true
  always stays: Ownership.restarted subset { 1 } implies forall n in here: n.running
  leadsTo relinquished: true ~> true
  sometimes moves: exists m in first: m.Ticket.granted and m.Ticket.phase == Candidate
  expect holds
}

const lesser: Partition? = Some(Partition(members: { 2 }, configured: { 1, 2 }, quorate: true, fencing: false))
const whole: Partition? = Some(Partition(members: { 1 }, configured: { 1 }, quorate: true, fencing: true))
/// The floating member is in the smaller partition of its site, and later in the whole site again.
model RegistrySplits of RegistryMoves {
  world {
    reboots <= 0
    schedule {
      run PartitionIs(partition: lesser) at 1
      run PartitionIs(partition: whole) at 1
    }
  }
  always stays: true
  // Only the random delay ends a duel of two candidates, and a search tries every delay.
  within early: (forall m in first: m.Ticket.term <= 3) and forall m in second: m.Ticket.term <= 3
  always onlyPrincipalOwns: forall m in first: m.Candidacy.principal or not m.Ticket.granted
  leadsTo relinquished:
    exists m in first: m.Candidacy.principal
    ~> (exists n in here: n.running) or (exists n in there: n.running) or no m in first: m.Candidacy.principal
  sometimes moves: exists n in there: n.running
  assume within early
  expect holds
}

const alone: Partition? = Some(Partition(members: { 1 }, configured: { 1 }, quorate: true, fencing: false))
const leftBehind: Partition? = Some(
  Partition(members: { 2 }, configured: { 1, 2 }, quorate: false, fencing: false, maintenance: true)
)
/// A site without fencing is shut down in maintenance mode: first the other node, then that of the member. The service keeps running.
model RegistryFloatsInMaintenance of RegistryMoves {
  nodes first { Candidacy { reportLife: 2s } }
  world {
    reboots <= 0
    schedule {
      run Maintain(on: true) at 4
      run PartitionIs(partition: leftBehind) at 1
      run PartitionIs(partition: None) at 1
    }
  }
  sometimes moves: exists m in first: m.Candidacy.partition == None and not m.Candidacy.fencing
  expect holds
}
/// The same in a site of one node, which may itself be in maintenance.
model RegistryFloatsAlone of RegistryFloatsInMaintenance {
  world {
    schedule {
      run Maintain(on: true) at 4
      run PartitionIs(partition: alone) at 1
      run PartitionIs(partition: None) at 1
    }
  }
  expect holds
}

const lowerHalf: Partition? = Some(Partition(members: { 1 }, configured: { 1, 2 }, quorate: true, fencing: false))
/// The node of the member is gone before any survey has seen maintenance mode.
model RegistryFloatsUnwarned of RegistryFloatsInMaintenance {
  nodes first { Candidacy { reportLife: 30s } }
  world {
    schedule {
      run PartitionIs(partition: lowerHalf) at 1
      run Maintain(on: true) at 4
      run PartitionIs(partition: None, leftActive: true) at 1
    }
  }
  within surveyed: forall m in first: m.Candidacy.partition != None or m.Candidacy.unavailable
  expect holds
}
