/// A manual ticket moves from site 1 to site 2. The operator may revoke it at either site, and may grant it at any time, but not with
/// `--immediate`. Arbitrators have no say in a manual ticket, so the models have none.

use ticket/manual: ManualTicket
use ticket/candidacy: Candidacy, Partition
use ticket/forwarder: Forwarder
use ticket/members/lists: MemberSettings
use ticket/members/signals: MemberStarted
use ticket/messages: GrantTicket, RevokeTicket, SiteReported, SiteStatus
use ticket/models/sites: FirstGrant
use ticket/site-status: ClusterGrant, ClusterSurvey, ClusterSurveyed, SiteSurvey

stack ManualSite = ManualTicket, Candidacy, Forwarder, FirstGrant

/// There is no lease, so the model needs no clocks: timers fire in any order, and once even before a message has arrived.
model ManualMoves {
  nodes sites: 2 of ManualSite {
    ManualTicket { sites: { 1, 2 }, retries: 0, reports: true },
    Forwarder { retries: 0 },
    FirstGrant { at: Some(1) }
  }
  world {
    links datagram, lossy <= 1, duplicating <= 1
    timers early <= 1
    operator RevokeTicket at any node <= 1
    operator SiteReported(status in { AllStopped, LeftRunning }) at { 1 }
    operator GrantTicket(immediate in { false }) at { 2 } <= 1
  }
  begins granted: forall n in nodes: n.owners == { 1 } and 1.acked == { 2 }
  always oneOwner: not (1 in 1.owners and 2 in 2.owners)
  sometimes moves: 2 in 2.owners
  expect holds
}

/// Either site is killed, which may lose any message to or from it.
model ManualMovesKilled of ManualMoves {
  world {
    links datagram, lossy <= 0, duplicating <= 0
    timers early <= 0
    kills <= 1
  }
  expect holds
}

/// After the revoke, operators grant the ticket at both sites at any time, while answers to earlier questions are still on their way.
model ManualGrantedTwice of ManualMoves {
  world {
    links datagram, lossy <= 0, duplicating <= 0
    operator GrantTicket(immediate in { false }) at any node <= 2
  }
  sometimes returns: 1.round > 1 and 1 in 1.owners
  expect holds
}

/// Gives each process of a member its own number, as the daemon does.
machine Incarnations {
  durable {
    starts: int = 0
  }
  on start {
    starts := starts + 1
    emit MemberStarted(MemberSettings(members: {}, expire: 0s, acquireAfter: 0s), incarnation: 10 * starts)
  }
}

stack RestartedSite = ManualTicket, Candidacy, Incarnations

/// A member is killed during a grant, and the operator repeats the grant at its successor, while another grants the ticket elsewhere.
model ManualGrantedAgain {
  nodes sites: 2 of RestartedSite { ManualTicket { sites: { 1, 2 }, retries: 0 } }
  world {
    links datagram
    timers early <= 0
    kills <= 1
    operator GrantTicket(immediate in { false }) at any node <= 3
  }
  always oneOwner: not (1 in 1.owners and 2 in 2.owners)
  sometimes granted: 1.starts == 2 and 1 in 1.owners
  expect holds
}

stack SurveyedSite = ManualTicket, Candidacy, Forwarder, SiteSurvey

const alone: Partition = Partition({ 1 }, { 1 }, quorate: true, fencing: true)
const withoutGrant: ClusterSurvey? = Some(ClusterSurvey(alone, grant: None))
const withGrant: ClusterSurvey? = Some(ClusterSurvey(alone, Some(ClusterGrant(remaining: None))))
const noAnswer: ClusterSurvey? = None

/// All members have lost their state. The cluster of site 3 still has the grant, and may be down for any time.
model ManualForgotten {
  nodes sites: 3 of SurveyedSite {
    ManualTicket { sites: { 1, 2, 3 }, retries: 0, searches: true },
    Forwarder { retries: 0 },
    SiteSurvey { manual: true, searches: true }
  }
  world {
    links datagram
    timers early <= 0
    operator ClusterSurveyed(survey in { withoutGrant }, shutdown in { None }) at { 2 } <= 1
    operator ClusterSurveyed(survey in { noAnswer, withGrant }, shutdown in { None }) at { 3 } <= 2
    operator GrantTicket(immediate in { false }) at { 1 } <= 1
  }
  always oneOwner: 1 not in 1.owners
  sometimes hearsOfSecond: 1.unheard == { 3 }
  sometimes learns: 1.owners == { 3 }
  expect holds
}

/// The owner's member restarts with its stored grant, which ends its search at once. The ticket is then revoked.
model ManualRestartedOwner {
  nodes sites: 2 of SurveyedSite {
    ManualTicket { sites: { 1, 2 }, retries: 0, searches: true },
    Forwarder { retries: 0 },
    SiteSurvey { manual: true, searches: true }
  }
  world {
    links datagram
    timers early <= 0
    kills <= 1
    operator ClusterSurveyed(survey in { withoutGrant }, shutdown in { None }) at { 2 } <= 1
    operator GrantTicket(immediate in { false }) at { 1 } <= 1
    operator RevokeTicket at { 1 } <= 1
  }
  /// A member that doubts gives no answer, and only the end of its search can end that.
  always doubtEnds: forall n in sites: n.up and n.isUnsure implies n.searching
  sometimes searchEnds: 1.up and not 1.searching
  expect holds
}
