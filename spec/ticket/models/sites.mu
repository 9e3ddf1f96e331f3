/// Two sites and an arbitrator, checked by where the service runs. Nodes 1 to 3 are the members; 4 and 5 are the clusters of sites 1
/// and 2, and fail separately from them. A search begins with the service running at site 1, and ends when site 2 has started it.

use ticket/ticket: Ticket
use ticket/messages: RevokeTicket, ShutDown, MayExit, GrantTicket
use ticket/cib-writer: TicketWriter, WriteCib, CibWritten, WriteOutcome, Shutdown
use cluster/properties: ActiveOnce, Activated, Deactivated, PoweredOff
use cluster/models/agents: web

/// The state of the ticket in a cluster: granted, in standby or revoked.
type Wish = Run | Standby | Stop
/// A call to the cluster's node, and its answer. `call` changes after each timeout, and so distinguishes a late answer from the current
/// one.
message CibWrite(wish: Wish, validFor: duration, call: int)
message CibStopped(call: int, stopped: bool = true)
/// The node has shut down, and has recorded whether it left the service running.
message CibClosed(call: int, running: bool)
message CibSurvey
message CibSurveyed(granted: bool, up: bool = true)
signal PowerFails
signal ProcessEnds
/// At a cluster: maintenance mode begins or ends; its node is shut down; it is started again.
signal Maintain(on: bool)
signal StopNode
signal StartNode

/// The control socket between `TicketWriter` and the cluster.
machine CibWriter {
  config {
    cluster: Node
    timeout: duration = 1s
  }
  durable {
    begun: bool = false
  }
  state {
    call: int = 0
    /// The ticket is revoked and nothing is active. Further revocations change nothing, and are answered here to save states.
    vacant: bool = false
    revoking: bool = false
  }
  timer unanswered = config.timeout

  /// Nothing runs when the sites are first set up.
  on start {
    vacant := not begun
    begun := true
  }
  on WriteCib(entry, validFor) {
    revoking := entry is Revoked
    vacant := vacant and revoking
    if vacant {
      emit CibWritten(outcome: NodeWrote(true))
    } else {
      let wish: Wish = if revoking then Stop else if entry is Granted then Run else Standby
      send CibWrite(wish, validFor: if revoking then 0s else validFor, call: call) to config.cluster
      arm unanswered
    }
  }
  on CibStopped(call: theirs, stopped) from cluster {
    when theirs == call and armed(unanswered) else "the call has timed out"
    vacant := revoking and stopped
    answer(NodeWrote(stopped))
  }
  on CibClosed(call: theirs, running) from cluster {
    when theirs == call and armed(unanswered) else "the call has timed out"
    answer(NoSocket(Some(Shutdown(activeHere: running, activeElsewhere: false, lastNode: true, rebooted: false))))
  }
  on unanswered {
    call := (call + 1) mod 2
    answer(WriteFailed)
  }
  routine answer(outcome: WriteOutcome) {
    cancel unanswered
    revoking := false
    emit CibWritten(outcome)
  }
  on MayExit { emit ProcessEnds }
}

/// A cluster with one service. A crash is that of its daemon: the service keeps running.
machine SiteCluster {
  config {
    member: Node
    /// The longest stop. A stop that fails is one that outlasts the search.
    stop: duration = 1s
    /// Whether the constraint has `loss-policy=fence`.
    fences: bool = false
    /// The delay of a write, of which neither the member nor the cluster is aware.
    lag: duration = 0s
  }
  durable {
    running: bool = false
    maintenance: bool = false
  }
  state {
    wish: Wish = Stop
    /// The node is shutting down, or has. It stays in the model to play its missing socket.
    leaving: bool = false
  }
  timer lease = 1s
  timer stopped = 0s .. config.stop
  timer fenced = 1s

  fn hasLeft(): bool = leaving and (maintenance or not running)

  on start { act() }
  on CibWrite(wish: next, validFor, call) from member {
    if hasLeft() {
      send CibClosed(call, running: running) to config.member
    } else {
      wish := if validFor > 0s then next else Stop
      if wish == Stop { cancel lease } else { arm lease for validFor + config.lag }
      act()
      send CibStopped(call, stopped: wish != Run and not running) to member
    }
  }
  on CibSurvey from member { send CibSurveyed(granted: wish != Stop, up: not hasLeft()) to member }
  on lease {
    wish := Stop
    act()
  }
  routine act() {
    when not maintenance else "the service is unmanaged"
    if wish == Run and not leaving {
      if not running { emit Activated(role: web, most: 1) }
      running := true
    } else if running {
      if not armed(stopped) { arm stopped }
      if wish == Stop and config.fences and not armed(fenced) { arm fenced }
    }
  }
  on stopped {
    running := false
    cancel fenced
    emit Deactivated(role: web)
    act()
  }
  on Maintain(on: enabled) {
    when not hasLeft() else "no node takes the command"
    maintenance := enabled
    act()
  }
  on StopNode {
    leaving := true
    act()
  }
  on StartNode {
    when hasLeft() else "it is still shutting down"
    leaving := false
    wish := Stop
    cancel lease
    act()
  }
  on fenced { powerOff() }
  on PowerFails { powerOff() }
  routine powerOff() {
    running := false
    emit PoweredOff(machine: self)
    emit ProcessEnds
  }
}

/// Grants the ticket once, when the sites are first set up.
machine FirstGrant {
  config {
    grants: bool = true
    /// The one site that grants, where several have this machine.
    at: Node? = None
  }
  durable {
    done: bool = false
  }
  on start {
    if config.grants and config.at ?? self == self and not done {
      emit GrantTicket(immediate: true)
    }
    done := true
  }
}

stack FirstMember = Ticket, TicketWriter, CibWriter, FirstGrant
stack SecondMember = Ticket, TicketWriter, CibWriter
stack Arbitrator = Ticket
stack Site = SiteCluster

/// The owner's member is killed, and may restart.
model SitesKill {
  nodes first: 1 of FirstMember {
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
      reports: true
    },
    TicketWriter { enabled: true, retry: 1s, nodeRefresh: 2s },
    CibWriter { cluster: 4 }
  }
  nodes second: 1 of SecondMember {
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
      reports: true
    },
    TicketWriter { enabled: true, retry: 1s, nodeRefresh: 2s },
    CibWriter { cluster: 5 }
  }
  nodes arbitrator: 1 of Arbitrator {
    sites: { 1, 2 },
    arbitrators: { 3 },
    expire: 4s,
    renewalFreq: 2s,
    timeout: 1s,
    retries: 0,
    acquireAfter: 2s,
    protocol: Registry,
    drift: 1_000_000,
    rounds: 2
  }
  nodes here: 1 of Site { member: 1 }
  nodes there: 1 of Site { member: 2 }
  world {
    links stream, delay 0s .. 0s
    clocks timed, tick 1s
    schedule {
      crash 1
      restart 1
    }
  }
  monitors ActiveOnce
  begins runs: (forall n in here: n.running) and forall n in first: n.asked == None
  sometimes moves: exists n in there: n.running
  within unmoved: no n in there: n.running
  within early: (forall n in first: n.term <= 1) and forall n in second: n.term <= 1
  expect holds
}
/// The owner's member is paused for any length of time.
model SitesPause of SitesKill {
  nodes first { TicketWriter { retry: 2s, nodeRefresh: 3s }, CibWriter { timeout: 30s } }
  world {
    schedule {
      pause 1
      resume 1
    }
  }
  within early: (forall n in first: n.term == 0) and forall n in second: n.term <= 1
  expect holds
}
/// The owner's member gets SIGTERM, and the stop may outlast `expire` and `acquire-after` together.
model SitesShutdown of SitesKill {
  nodes here { stop: 8s }
  world {
    gone after ProcessEnds
    schedule {
      run ShutDown at 1
    }
  }
  expect holds
}
/// The ticket is revoked, and granted to the other site with `--immediate`.
model SitesRevoke of SitesKill {
  nodes here { stop: 8s }
  world {
    schedule {
      run RevokeTicket at 1
      run GrantTicket(immediate: true) at 2
    }
  }
  always revokedIsStopped: no m in first, n in here: m.revoked and n.running
  expect holds
}
/// The same while CIB writes fail: the cluster's daemon is dead for any time, and its service runs on.
model SitesWriteFails of SitesRevoke {
  nodes here { stop: 1s }
  world {
    schedule {
      crash 4
      run RevokeTicket at 1
      restart 4
      run GrantTicket(immediate: true) at 2
    }
  }
  expect holds
}
/// The site loses power, and its cluster boots without the member.
model SitesReboot of SitesKill {
  world {
    gone after ProcessEnds
    schedule {
      run PowerFails at 4
      crash 1
      restart 4
    }
  }
  expect holds
}
/// The site is cut off.
model SitesCut of SitesKill {
  world {
    schedule {
      split { 1, 4 }, { 2, 3, 5 }
    }
  }
  expect holds
}
/// The other site misses renewals; then the owner loses the arbitrator, and reaches the other site again.
model SitesRegroup of SitesKill {
  world {
    schedule {
      cut 1 to 2
      crash 3
      mend 1 to 2
    }
  }
  expect holds
}
/// The same, and the owner's member loses its state folder.
model SitesOwnerWiped of SitesKill {
  nodes first { Ticket { volatile: true } }
  world {
    schedule {
      cut 1 to 2
      crash 3
      crash 1
      mend 1 to 2
      restart 1
    }
  }
  expect holds
}
/// The arbitrator loses its state folder while the sites do not reach each other.
model SitesArbitratorWiped of SitesKill {
  nodes arbitrator { volatile: true }
  world {
    schedule {
      cut 1 to 2
      crash 3
      restart 3
    }
  }
  within early: (forall n in first: n.term <= 1) and forall n in second: n.term <= 2
  expect holds
}
/// The other site's member loses its state folder, and no other follower knows the lease.
model SitesFollowerWiped of SitesKill {
  nodes second { Ticket { volatile: true } }
  world {
    schedule {
      cut 1 to 3
      crash 2
      cut 1 to 2
      restart 2
      run GrantTicket(immediate: false) at 2
    }
  }
  expect holds
}
/// A stop may outlast `acquire-after`: a site that is cut off cannot ask for more time.
model SitesSlowStop of SitesCut {
  nodes here { stop: 8s }
  expect violated once in 27 steps
}
/// `loss-policy=fence` makes such a slow stop safe.
model SitesSlowStopFenced of SitesCut {
  nodes here { stop: 8s, fences: true }
  world {
    gone after ProcessEnds
    schedule {
      split { 1, 4 }, { 2, 3, 5 }
    }
  }
  expect holds
}
/// The member and the only cluster daemon of a site die, and the machine stays up: nothing is left to stop the service.
model SitesOrphaned of SitesKill {
  world {
    schedule {
      crash 4
      crash 1
    }
  }
  expect violated once in 15 steps
}
/// Any two faults, in any order.
model SitesTwoFaults of SitesKill {
  nodes arbitrator { volatile: true }
  world {
    schedule {}
    cuts <= 1
    reboots <= 1
    operator ShutDown at first <= 1
    operator RevokeTicket at first <= 1
    operator PowerFails at here <= 1
    gone after ProcessEnds
    faults <= 2
  }
  expect holds
}
