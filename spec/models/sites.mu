/// Two sites and an arbitrator, checked by where the service runs. Nodes 1 to 3 are the members; 4 and 5 are the clusters of sites 1
/// and 2, and fail separately from them. A search begins with the service running at site 1, and ends when site 2 has started it.

use ticket: Ticket, RevokeTicket, ShutDown, MayExit, WriteTicket, DrainTicket, SiteReported, GrantTicket
use promises: ActiveOnce, Activated, Deactivated, PoweredOff
use models/cluster-world: web

type Wish = Run | Standby | Stop
/// `grants` counts the grants that have ended, and so tells the answer to this request from that to an earlier one.
message CibWrite(wish: Wish, validFor: duration, grants: int)
message CibStopped(grants: int)
message CibSurvey
message CibSurveyed(granted: bool)
signal PowerFails
signal ProcessEnds

/// What src/runtime/tickets/cib.ts does: it repeats the latest write, a revocation until the resources have stopped.
machine CibWriter {
  config {
    cluster: Node
    period: duration = 2s
  }
  state {
    wish: Wish = Stop
    stopped: bool = false
    grants: int = 0
  }
  timer lease = 1s
  timer repeat = config.period

  on WriteTicket(granted, validFor) {
    when granted or not stopped else "the cluster knows"
    begin(if granted then Run else Stop, validFor)
  }
  on DrainTicket(validFor) { begin(Standby, validFor) }
  routine begin(next: Wish, validFor: duration) {
    if wish == Run and next != Run { grants := grants + 1 }
    wish := next
    stopped := false
    if next == Stop { cancel lease } else { arm lease for validFor }
    write()
  }
  routine write() {
    send CibWrite(wish, validFor: left(lease), grants: grants) to config.cluster
    arm repeat
  }
  on repeat { write() }
  on lease { ignore "it only measures the time" }
  on CibStopped(grants: theirs) from cluster {
    when wish != Run and theirs == grants else "it answers an earlier request"
    stopped := true
    cancel repeat
    cancel lease
    emit SiteReported(status: AllStopped)
  }
  on MayExit { emit ProcessEnds }
}

/// A cluster with one service. A crash is that of its daemon: the service keeps running.
machine SiteCluster {
  config {
    member: Node
    /// The longest stop. A stop that fails is one that outlasts the search.
    stop: duration = 1s
    /// `loss-policy=fence`
    fences: bool = false
    /// How long a write takes to arrive, without anybody knowing.
    lag: duration = 0s
  }
  durable {
    running: bool = false
  }
  state {
    wish: Wish = Stop
    grants: int = 0
  }
  timer lease = 1s
  timer stopped = 0s .. config.stop
  timer fenced = 1s

  on start { act() }
  on CibWrite(wish: next, validFor, grants: theirs) from member {
    grants := theirs
    wish := if validFor > 0s then next else Stop
    if wish == Stop { cancel lease } else { arm lease for validFor + config.lag }
    act()
  }
  on CibSurvey from member { send CibSurveyed(granted: wish != Stop) to member }
  on lease {
    wish := Stop
    act()
  }
  routine act() {
    if wish == Run {
      if not running { emit Activated(role: web, most: 1) }
      running := true
    } else if running {
      if not armed(stopped) { arm stopped }
      if wish == Stop and config.fences and not armed(fenced) { arm fenced }
    } else {
      send CibStopped(grants) to config.member
    }
  }
  on stopped {
    running := false
    cancel fenced
    emit Deactivated(role: web)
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
  }
  durable {
    done: bool = false
  }
  on start {
    if config.grants and not done { emit GrantTicket(immediate: true) }
    done := true
  }
}

stack FirstMember = Ticket, CibWriter, FirstGrant
stack SecondMember = Ticket, CibWriter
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
      keeps: Registry,
      drift: 1_000_000,
      rounds: 2,
      reports: true
    },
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
      keeps: Registry,
      drift: 1_000_000,
      rounds: 2,
      reports: true
    },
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
    keeps: Registry,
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
  expect holds, distinct 14_513
}
/// It is paused for any time.
model SitesPause of SitesKill {
  world {
    schedule {
      pause 1
      resume 1
    }
  }
  within early: (forall n in first: n.term == 0) and forall n in second: n.term <= 1
  expect holds, distinct 488_384
}
/// It gets SIGTERM, and the stop may outlast `expire` and `acquire-after` together.
model SitesShutdown of SitesKill {
  nodes here: 1 { stop: 8s }
  world {
    gone after ProcessEnds
    schedule {
      run ShutDown at 1
    }
  }
  expect holds, distinct 3_080
}
/// The ticket is revoked, and granted to the other site with `--immediate`.
model SitesRevoke of SitesKill {
  nodes here: 1 { stop: 8s }
  world {
    schedule {
      run RevokeTicket at 1
      run GrantTicket(immediate: true) at 2
    }
  }
  always revokedIsStopped: no m in first, n in here: m.revoked and n.running
  expect holds, distinct 47_600
}
/// The same while CIB writes fail: the cluster's daemon is dead for any time, and its service runs on.
model SitesWriteFails of SitesRevoke {
  nodes here: 1 { stop: 1s }
  world {
    schedule {
      crash 4
      run RevokeTicket at 1
      restart 4
      run GrantTicket(immediate: true) at 2
    }
  }
  expect holds, distinct 23_890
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
  expect holds, distinct 546
}
/// The site is cut off.
model SitesCut of SitesKill {
  world {
    schedule {
      split { 1, 4 }, { 2, 3, 5 }
    }
  }
  expect holds, distinct 2_244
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
  expect holds, distinct 10_086
}
/// The same, and the owner's member loses its state folder.
model SitesOwnerWiped of SitesKill {
  nodes first: 1 { Ticket { volatile: true } }
  world {
    schedule {
      cut 1 to 2
      crash 3
      crash 1
      mend 1 to 2
      restart 1
    }
  }
  expect holds, distinct 6_468
}
/// The arbitrator loses its state folder while the sites do not reach each other.
model SitesArbitratorWiped of SitesKill {
  nodes arbitrator: 1 { volatile: true }
  world {
    schedule {
      cut 1 to 2
      crash 3
      restart 3
    }
  }
  within early: (forall n in first: n.term <= 1) and forall n in second: n.term <= 2
  expect holds, distinct 160_124
}
/// The other site's member loses its state folder, and nobody else knows the lease.
model SitesFollowerWiped of SitesKill {
  nodes second: 1 { Ticket { volatile: true } }
  world {
    schedule {
      cut 1 to 3
      crash 2
      cut 1 to 2
      restart 2
      run GrantTicket(immediate: false) at 2
    }
  }
  expect holds, distinct 104_214
}
/// A stop may outlast `acquire-after`: a site that is cut off cannot ask for more time.
model SitesSlowStop of SitesCut {
  nodes here: 1 { stop: 8s }
  expect violated once in 21 steps
}
/// `loss-policy=fence` covers that.
model SitesSlowStopFenced of SitesCut {
  nodes here: 1 { stop: 8s, fences: true }
  world {
    gone after ProcessEnds
    schedule {
      split { 1, 4 }, { 2, 3, 5 }
    }
  }
  expect holds, distinct 3_284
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
  nodes arbitrator: 1 { volatile: true }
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
  expect holds, distinct 1_200_872
}
