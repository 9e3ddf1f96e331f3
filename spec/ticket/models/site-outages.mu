/// A site whose cluster is down while its member runs: shut down, shut down in maintenance mode, or not started after a reboot. Nodes
/// are numbered as in `sites`, and no site bids.

use cluster/properties: ActiveOnce
use ticket/ticket: Ticket
use ticket/messages: ShutDown
use ticket/candidacy: Candidacy, Partition, SurveyCluster
use ticket/cib-writer: TicketWriter
use ticket/properties/convergence: agreeOnOwner, isServed
use ticket/site-status: SiteSurvey, ClusterSurvey, ClusterSurveyed
use ticket/models/sites: CibWriter, CibSurvey, CibSurveyed, FirstGrant, Site, Arbitrator, ProcessEnds, PowerFails,
  Maintain, StopNode, StartNode

/// The host's part of a survey.
machine Surveyor {
  config {
    cluster: Node
  }
  timer timeout = 1s

  on SurveyCluster {
    send CibSurvey to config.cluster
    arm timeout
  }
  on CibSurveyed(up: answers) from cluster {
    cancel timeout
    let partition = Partition(members: { 1 }, configured: { 1 }, quorate: true, fencing: true)
    emit ClusterSurveyed(survey: if answers then Some(ClusterSurvey(partition, grant: None)) else None)
  }
  on timeout { emit ClusterSurveyed(survey: None) }
}

monitor Crashes {
  state {
    victims: set<Node> = {}
  }
  on crash at node { victims := victims + { node } }
}

stack WatchingMember = Ticket, Candidacy, TicketWriter, SiteSurvey, CibWriter, Surveyor, FirstGrant

base model OutageRules {
  nodes first: 1 of WatchingMember {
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
      reports: true
    },
    Candidacy { watches: true, reportLife: 0s },
    TicketWriter { enabled: true, retry: 2s, nodeRefresh: 2s, patience: 4s },
    CibWriter { cluster: 4 },
    Surveyor { cluster: 4 }
  }
  nodes second: 1 of WatchingMember {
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
      reports: true
    },
    Candidacy { watches: true, reportLife: 0s },
    TicketWriter { enabled: true, retry: 2s, nodeRefresh: 2s },
    CibWriter { cluster: 5 },
    Surveyor { cluster: 5 },
    FirstGrant { grants: false }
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
  }
  monitors ActiveOnce
  begins runs: 4.running and 1.asked == None
  fair weak deliver, timers
  always eventually agreed: not 1.up or agreeOnOwner({ 1.leader, 2.leader, 3.leader })
  within unmoved: not 5.running
  assume within unmoved
  within early: 1.Ticket.term <= 2 and 2.Ticket.term <= 2
}

/// The steps of an upgrade at the owner. The service keeps running, so the member must keep the ticket.
model OutageInMaintenance of OutageRules {
  world {
    gone after ProcessEnds
    schedule {
      run Maintain(on: true) at 4
      run StopNode at 4
      run ShutDown at 1
      run StartNode at 4
      run Maintain(on: false) at 4
    }
  }
  sometimes waits: 1.leaving and 1.absence == Some(LeftActive)
  expect holds
}

/// The owner is cut off in maintenance mode, while the other site's member runs.
model CutInMaintenance of OutageRules {
  world {
    schedule {
      run Maintain(on: true) at 4
      split { 1, 4 }, { 2, 3, 5 }
    }
  }
  expect violated once
}

/// The member is restarted during the upgrade, and takes the ticket again although its cluster does not answer.
model OutageMemberRestarts of OutageRules {
  world {
    schedule {
      run Maintain(on: true) at 4
      run StopNode at 4
    }
    reboots <= 1
  }
  monitors ActiveOnce, Crashes
  within upgrading: Crashes.victims == {} or Crashes.victims == { 1 } and 4.hasLeft
  sometimes again: 1.Ticket.term > 0 and 1.granted
  expect holds
}

/// The site is shut down and its member is not. The other site takes over, unless the cluster is back in time.
model OutageSiteShutDown of OutageRules {
  world {
    schedule {
      run StopNode at 4
      run StartNode at 4
    }
  }
  always eventually served: isServed(
    true,
    { 4, 5 },
    { n.id for n in here where n.running } + { n.id for n in there where n.running }
  )
  sometimes moves: 5.running
  expect holds
}

/// The owner's machine reboots, and only its member starts.
model OutageAfterReboot of OutageRules {
  world {
    gone after ProcessEnds
    schedule {
      crash 1
      run PowerFails at 4
      restart 1
    }
  }
  always eventually served: isServed(
    true,
    { 4, 5 },
    { n.id for n in here where n.up and n.running } + { n.id for n in there where n.running }
  )
  sometimes moves: 5.running and 1.up
  expect holds
}

/// The same while the other site has no cluster either. The ticket has no owner, and all members agree on that.
model OutageEverywhere of OutageAfterReboot {
  world {
    schedule {
      run PowerFails at 5
      crash 1
      run PowerFails at 4
      restart 1
    }
  }
  always eventually served: true
  sometimes moves: 1.up and 1.leader == None and 2.leader == None
  expect holds
}
