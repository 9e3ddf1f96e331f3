/// Sites whose CIBs need more time to stop than booth.conf says, or leave the service unmanaged. The operator changes the owner's CIB at
/// any time, and the change waits for the member's consent.

use ticket/ticket: Ticket
use ticket/forwarder: Forwarder
use ticket/members/registry-members: RegistryMembers
use ticket/messages: AskConsent, ConfirmSiteOff, ConsentAnswered, DrainTicket, SiteMeasured, SiteReported, StopNeed,
  WriteTicket, covers
use ticket/models/member-host: MemberHost, three
use ticket/models/sites: FirstGrant

/// From an operator: a change of the CIB after which the site has this need.
signal ChangeNeed(need: StopNeed)

const quickStop: StopNeed = StopNeed(time: 2s)
const slowStop: StopNeed = StopNeed(time: 6s)
const unmanagedStop: StopNeed = StopNeed(time: 2s, holds: true)

/// A cluster whose stop takes all the time that its CIB allows. It loses its power with its member, unless the service is unmanaged.
machine TimedCluster {
  config {
    first: StopNeed = quickStop
  }
  durable {
    cib: StopNeed = config.first
    epoch: int = 0
    running: bool = false
  }
  state {
    waiting: StopNeed? = None
  }
  timer grantEnds = 1s
  timer stopEnds = 1s

  on start {
    if not cib.holds { running := false }
    emit SiteMeasured(need: cib, epoch: epoch)
  }
  on WriteTicket(granted, validFor) {
    if granted {
      running := true
      arm grantEnds for validFor
      cancel stopEnds
    } else {
      beginStop()
    }
  }
  on DrainTicket { beginStop() }
  on grantEnds { beginStop() }
  routine beginStop() {
    cancel grantEnds
    if not running { emit SiteReported(status: AllStopped) }
    if running and not cib.holds and not armed(stopEnds) { arm stopEnds for cib.time - 1s }
  }
  on stopEnds {
    running := false
    emit SiteReported(status: AllStopped)
  }

  on ChangeNeed(need) {
    when waiting == None and need != cib else "a change waits, or the CIB has that need"
    waiting := Some(need)
    if covers(cib, need) { applyChange() } else { emit AskConsent(need, epoch) }
  }
  on ConsentAnswered(isGiven) {
    if isGiven { applyChange() } else { waiting := None }
  }
  routine applyChange() {
    cib := waiting ?? cib
    waiting := None
    epoch := epoch + 1
    emit SiteMeasured(need: cib, epoch: epoch)
    if not armed(grantEnds) and running { beginStop() }
  }
}

stack TimedSite = Ticket, Forwarder, TimedCluster, FirstGrant
stack TimedVoter = Ticket, Forwarder

/// booth.conf has no `acquire-after`. The owner is cut off at any time.
base model StopRules {
  nodes owner: 1 of TimedSite {
    Ticket {
      sites: { 1, 2 },
      arbitrators: { 3 },
      protocol: Registry,
      expire: 4s,
      renewalFreq: 2s,
      timeout: 1s,
      retries: 0,
      drift: 1_000,
      rounds: 2,
      reports: true,
      measures: true,
      inquires: false
    }
  }
  nodes standby: 1 of TimedSite {
    Ticket {
      sites: { 1, 2 },
      arbitrators: { 3 },
      protocol: Registry,
      expire: 4s,
      renewalFreq: 2s,
      timeout: 1s,
      retries: 0,
      drift: 1_000,
      rounds: 2,
      reports: true,
      measures: true,
      inquires: false
    },
    FirstGrant { grants: false }
  }
  nodes voter: 1 of TimedVoter {
    Ticket {
      sites: { 1, 2 },
      arbitrators: { 3 },
      protocol: Registry,
      expire: 4s,
      renewalFreq: 2s,
      timeout: 1s,
      retries: 0,
      drift: 1_000,
      rounds: 2,
      inquires: false
    }
  }
  world {
    links stream, delay 0s .. 0s
    clocks timed, tick 1s
    schedule {
      split { 1 }, { 2, 3 }
    }
  }
  begins runs: 1.running and 1.asked == None
  always once: not (1.running and 2.running)
  within fewTerms: 1.Ticket.term <= 3 and 2.Ticket.term <= 3
}

/// The stop takes longer from the start.
model StopOutlastsFile of StopRules {
  nodes owner { TimedCluster { first: slowStop } }
  sometimes moves: 2.running
  expect holds
}

/// The operator lengthens the stop before, during or after the cut.
model StopLengthened of StopRules {
  world {
    operator ChangeNeed(need in { slowStop }) at { 1 } <= 1
  }
  sometimes moves: 2.running and 1.cib == slowStop
  expect holds
}

/// The operator begins maintenance, ends it and begins it again.
model MaintenanceHolds of StopRules {
  world {
    operator ChangeNeed(need in { unmanagedStop, quickStop }) at { 1 } <= 3
  }
  always keepsGrant: 1.cib.holds and 1.running implies 1.granted
  sometimes moves: 2.running and 1.epoch == 2
  expect holds
}

/// Heartbeats overtake one another as maintenance begins.
model HoldBesideLateMessages of StopRules {
  world {
    links datagram, delay 0s .. 0s
    operator ChangeNeed(need in { unmanagedStop }) at { 1 } <= 1
  }
  sometimes holds: 1.cib.holds and 1.running
  expect holds
}

/// Any member restarts during maintenance.
model HoldOutlastsRestart of StopRules {
  nodes owner { TimedCluster { first: unmanagedStop } }
  world { reboots <= 1 }
  sometimes keepsGrant: 1.keepsGrant
  expect holds
}

/// The operator confirms that the site is off, although it is only cut off.
model HoldConfirmedWrongly of HoldOutlastsRestart {
  world {
    reboots <= 0
    operator ConfirmSiteOff at { 2 } <= 1
  }
  sometimes keepsGrant: true
  expect violated once
}

stack ListedSite = Ticket, Forwarder, RegistryMembers, MemberHost, TimedCluster, FirstGrant
stack ListedVoter = Ticket, Forwarder, RegistryMembers, MemberHost

/// For scenarios: the same members with their statements. The arbitrator loses its state folder at each restart.
model ForgetfulVoter {
  nodes owner: 1 of ListedSite {
    Ticket {
      sites: { 1, 2 },
      arbitrators: { 3 },
      protocol: Registry,
      expire: 20s,
      renewalFreq: 8s,
      timeout: 2s,
      retries: 2,
      reports: true,
      measures: true
    },
    MemberHost { first: three, acquireAfter: 0s }
  }
  nodes standby: 1 of ListedSite {
    Ticket {
      sites: { 1, 2 },
      arbitrators: { 3 },
      protocol: Registry,
      expire: 20s,
      renewalFreq: 8s,
      timeout: 2s,
      retries: 2,
      reports: true,
      measures: true
    },
    MemberHost { first: three, acquireAfter: 0s },
    FirstGrant { grants: false }
  }
  nodes voter: 1 of ListedVoter {
    Ticket {
      sites: { 1, 2 },
      arbitrators: { 3 },
      protocol: Registry,
      expire: 20s,
      renewalFreq: 8s,
      timeout: 2s,
      retries: 2,
      volatile: true
    },
    MemberHost { first: three, acquireAfter: 0s, wipes: true }
  }
  world {
    links datagram, delay 0s .. 0s
    clocks timed, tick 2s
  }
  always once: not (1.running and 1.up and 2.running)
}
