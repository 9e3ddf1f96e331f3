/// Faults with which a service runs at two sites, although one member at most owns its ticket at first.

use ticket/ticket: Ticket
use cluster/controller: Controller
use ticket/models/sites-controller: SitesController
use ticket/models/sites: SiteCluster, SitesKill, SitesShutdown, SitesRevoke, SitesWriteFails, SitesReboot, SitesRegroup,
  SitesOwnerWiped, SitesArbitratorWiped

/// At a shutdown the other site may start while this one still stops.
mutant StepsDownAtOnce of Ticket on SitesShutdown {
  change `when not active else "resources may still be active"` to `when leaving or not active else "it is a revoke"`
  caught by once
}

/// The member exits while its site stops, so the lease runs out during a long stop.
mutant ExitsWhileDraining of Ticket on SitesShutdown {
  change `{ drain() } else { exit() }` to `{ drain() } exit()`
  caught by once
}

/// A revoke allows `acquire-after` for the stop, however long that takes.
mutant RevokesByTheClock of Ticket on SitesRevoke {
  change `revoking := true` to `revoking := true arm grace`
  caught by revokedIsStopped
}

/// A revoke succeeds although the CIB write has failed.
mutant RevokesUnconfirmed of Ticket on SitesWriteFails {
  change `revoking := true` to `revoking := true active := false`
  caught by revokedIsStopped
}

/// An owner whose lease has just expired helps the other site to a majority.
mutant VotesWhileStopping of Ticket on SitesRegroup {
  change `if withholdsVoteWhileActive() and active { arm hold for max(left(hold), stopTime()) }` to ``
  caught by once
}

/// A member without stored state assumes that its site runs nothing.
mutant BlankMeansStopped of Ticket on SitesOwnerWiped {
  change `if granted or isBlank() and config.reports` to `if granted`
  caught by once
}

/// A member without stored state counts as one that has promised nothing.
mutant CountsBlankAcks of Ticket on SitesArbitratorWiped {
  change `isMajority(acked - blanks)` to `isMajority(acked)`
  caught by once
}

/// The grant stays in the cluster until the member revokes it.
mutant GrantOutlivesMember of SiteCluster on SitesKill {
  change `on lease { wish := Stop` to `on lease {`
  caught by once
}

/// A cluster that boots has the grant that it stored.
mutant GrantSurvivesReboot of SiteCluster on SitesReboot {
  change `} state { wish: Wish = Stop` to `wish: Wish = Stop } state {`
  caught by once
}

/// The cluster reports the stop when it has scheduled it.
mutant ReportsStopEarly of Controller on SitesController {
  change `isVacated(work, plan.graph, ticket)` to `true`
  change `return holders == {}` to `return true`
  caught by once
}
