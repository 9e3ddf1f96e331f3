/// Faults in the wait for a site's resources. Release 0.7.0 had the first and the third.

use ticket/ticket: Ticket
use ticket/models/stop-time: HoldBesideLateMessages, HoldOutlastsRestart, MaintenanceHolds, StopLengthened,
  StopOutlastsFile
use ticket/models/ticket: TicketGuardsUpdates

/// The other sites wait only for `acquire-after`.
mutant WaitsForTheFileOnly of Ticket on StopOutlastsFile {
  change `config.expire + stopTime() else left(expires)` to `config.expire + config.acquireAfter else left(expires)`
  caught by once
}

/// A change takes effect before the other members know of it.
mutant ConsentsAtOnce of Ticket on StopLengthened {
  change `when not active or phase == Leader and isCovered() else` to `when true else`
  caught by once
}

/// The promise to a site in maintenance mode ends like any other.
mutant HoldExpires of Ticket on HoldOutlastsRestart {
  change `on expires in Follower { if held is Some(it)` to `on expires in Follower { if held is Some(it) and false`
  caught by once
}

/// A late heartbeat from before a hold ends it.
mutant LateHeartbeatEndsHold of Ticket on HoldBesideLateMessages {
  change `} else if wanted == Some(false) { endHoldBefore(theirs)` to `} else if wanted == Some(false) { held := None`
  caught by once
}

/// The owner renews its own lease without a hold.
mutant RenewsWithoutHold of Ticket on MaintenanceHolds {
  change `when isHeld() and granted and` to `when granted and`
  caught by once
}

/// In booth's protocol, the owner extends its lease before the update is acknowledged, and the others take no account of that.
mutant TrustsItsUpdate of Ticket on TicketGuardsUpdates {
  change `not strict() and not config.likeBoothd` to `false`
  change `(if config.likeBoothd then 0s else config.renewalFreq)` to `0s`
  caught by oneOwner
}
