/// Faults in the reaction to a lost ticket whose nodes cannot be fenced.

use cluster/controller: Controller
use cluster/models/leases: DeadManStopFails, DeadManUnfenceable

/// The node waits for its fencing.
mutant DeadManOnlyFences of Controller on DeadManUnfenceable {
  change `not deadManFailed
      and node in fencing` to `false`
  caught by stops
}

/// The stops replace the fencing.
mutant DeadManOnlyStops of Controller on DeadManStopFails {
  change `withFencingOf(stops, regular.steps)` to `stops`
  caught by keepsFencing
}
