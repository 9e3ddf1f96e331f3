/// Three members whose files have unequal times, with a restart, a lost message and the owner cut off.

use cluster/properties: ActiveOnce, Activated, Deactivated
use ticket/ticket: Ticket
use ticket/forwarder: Forwarder
use ticket/members/registry-members: RegistryMembers
use ticket/members/messages: AskStatement, MemberStatement, Unlisted
use ticket/members/signals: ForceMembers, MembersForced
use ticket/messages: AskConsent, GrantTicket, MayExit, ReleaseTicket, RevokeTicket, ShutDown, SiteMeasured, StopNeed,
  WriteTicket
use ticket/models/late-messages: PromptSite
use ticket/models/sites: FirstGrant
use ticket/models/member-host: EditFile, MemberHost, three, withoutFirst, withoutSecond
use cluster/models/agents: web

/// A site's service, which ends when its grant has ended and it has had the time to stop. A restart is that of the whole machine.
/// `SitesKill` has a service that outlives its member.
machine SlowService {
  config {
    stop: duration = 0s
  }
  durable {
    isRunning: bool = false
  }
  timer stopped = config.stop
  on start { end() }
  on WriteTicket(granted, validFor) {
    if granted {
      isRunning := true
      emit Activated(role: web, most: 1)
      arm stopped for validFor + config.stop
    } else if isRunning and (not armed(stopped) or left(stopped) > config.stop) {
      arm stopped
    }
  }
  on stopped { end() }
  routine end() {
    isRunning := false
    emit Deactivated(role: web)
  }
}

stack ServingMember = Ticket, RegistryMembers, MemberHost, FirstGrant, SlowService

/// The owner has the longest lease and the longest wait, and the other site the shortest. Neither knows the other's times from its file.
base model WideTicketRules {
  nodes owner: 1 of ServingMember {
    Ticket {
      sites: { 1, 2 },
      arbitrators: { 3 },
      protocol: Registry,
      expire: 6s,
      renewalFreq: 3s,
      timeout: 9s,
      retries: 0,
      acquireAfter: 2s,
      recheck: 2s,
      drift: 1_000,
      rounds: 9,
      inquires: true
    },
    MemberHost { first: three, expire: 6s, acquireAfter: 2s },
    SlowService { stop: 2s },
    RegistryMembers { busyInterval: 60s }
  }
  nodes site: 1 of ServingMember {
    Ticket {
      sites: { 1, 2 },
      arbitrators: { 3 },
      protocol: Registry,
      expire: 3s,
      renewalFreq: 1s,
      timeout: 1s,
      retries: 0,
      acquireAfter: 0s,
      recheck: 2s,
      drift: 1_000,
      rounds: 9,
      inquires: true
    },
    MemberHost { first: three, expire: 3s, acquireAfter: 0s },
    FirstGrant { grants: false },
    RegistryMembers { busyInterval: 60s }
  }
  nodes arbitrator: 1 of ServingMember {
    Ticket {
      sites: { 1, 2 },
      arbitrators: { 3 },
      protocol: Registry,
      expire: 4s,
      renewalFreq: 2s,
      timeout: 3s,
      retries: 0,
      acquireAfter: 1s,
      recheck: 2s,
      drift: 1_000,
      rounds: 9,
      inquires: true
    },
    MemberHost { first: three, expire: 4s, acquireAfter: 1s },
    FirstGrant { grants: false },
    RegistryMembers { busyInterval: 60s }
  }
  world {
    links fifo, lossy <= 1, delay 0s .. 0s
    clocks timed, tick 1s
    reboots <= 1
    schedule {
      split { 1 }, { 2, 3 }
    }
  }
  begins granted: 1.granted and 1.asked == None
  within early: 1.round <= 6 and 2.round <= 3 and forall n in nodes: n.term <= 1
  monitors ActiveOnce
  always oneOwner: no a, b in alive: a != b and a.granted and b.granted
  sometimes moves: 2.granted
}
model WideTicket of WideTicketRules {
  expect holds
}

/// For the nightly run: there are two restarts.
model WiderTicket of WideTicketRules {
  world { reboots <= 2 }
}

// ---------------------------------------------------------------- walks

/// Remembers that an operator has declared the members outside this file to be stopped.
machine ForceRecord {
  durable {
    isForced: bool = false
  }
  on MembersForced(missing, wasDue) { isForced := isForced or wasDue and missing == {} }
}

stack MeasuredMember = Ticket, Forwarder, RegistryMembers, MemberHost, FirstGrant, PromptSite, ForceRecord

fn needs(): set<StopNeed> = { StopNeed(time: 0s), StopNeed(time: 4s), StopNeed(time: 2s, holds: true) }

/// The same unequal members from their first start, with any number of faults, commands and changes of their need.
model RegistryDeep {
  nodes owner: 1 of MeasuredMember {
    Ticket {
      sites: { 1, 2 },
      arbitrators: { 3 },
      protocol: Registry,
      expire: 12s,
      renewalFreq: 3s,
      timeout: 2s,
      retries: 1,
      acquireAfter: 3s,
      inquires: true,
      measures: true,
      reports: true
    },
    MemberHost { first: three, expire: 12s, acquireAfter: 3s }
  }
  nodes site: 1 of MeasuredMember {
    Ticket {
      sites: { 1, 2 },
      arbitrators: { 3 },
      protocol: Registry,
      expire: 6s,
      renewalFreq: 2s,
      timeout: 1s,
      retries: 1,
      inquires: true,
      reports: true
    },
    MemberHost { first: three, expire: 6s, acquireAfter: 0s },
    FirstGrant { grants: false }
  }
  nodes arbitrator: 1 of MeasuredMember {
    Ticket {
      sites: { 1, 2 },
      arbitrators: { 3 },
      protocol: Registry,
      expire: 8s,
      renewalFreq: 3s,
      timeout: 2s,
      retries: 1,
      acquireAfter: 1s,
      inquires: true
    },
    MemberHost { first: three, expire: 8s, acquireAfter: 1s },
    FirstGrant { grants: false }
  }
  world {
    links datagram, lossy, duplicating <= 100, delay 0s .. 2s
    clocks timed, tick 1s
    partitions
    kills
    gone after MayExit
    restarts
    operator GrantTicket(immediate in { true, false }) at { 1, 2 }
    operator ReleaseTicket at { 1, 2 }
    operator RevokeTicket at { 1, 2 }
    operator ShutDown at { 1, 2 }
    operator SiteMeasured(need in needs(), epoch in { 0, 1 }, isIdle in { true, false }) at { 1 }
    operator AskConsent(need in needs(), epoch in { 0 }) at { 1 }
  }
  always oneOwner: no a, b in alive: a != b and a.granted and b.granted
}

machine NoStatements {
  ignore AskStatement, MemberStatement, Unlisted because "it does not know these messages"
}

stack BoothdMember = Ticket, NoStatements

/// The sites have moved from booth's protocol to a registry, and the arbitrator still runs boothd.
model BoothdDeep of RegistryDeep {
  nodes owner { MemberHost { wasInUse: true } }
  nodes site { MemberHost { sibling: Some(three) } }
  nodes arbitrator: 1 of BoothdMember {
    Ticket { sites: { 1, 2 }, arbitrators: { 3 }, protocol: Booth, expire: 12s, renewalFreq: 3s, acquireAfter: 3s }
  }
}

/// The files are edited too, and an operator forces a list if the members that it lacks are down.
model EditedDeep of RegistryDeep {
  world {
    operator EditFile(members in { three, withoutFirst, withoutSecond }) at any node
    operator ForceMembers at any node
  }
  within forcedTruly: forall n in nodes, m in alive: n.isForced implies m.id in n.agreement.members
}
