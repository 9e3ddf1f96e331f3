/// Faults in the choice of an agent's call.

use cluster/controller: Controller
use cluster/models/agent-calls: DeviceMoves, Instances, PromotedDeleted

/// A demotion takes its parameters from the CIB.
mutant DemotesWithoutParameters of Instances on PromotedDeleted {
  change `{ taskStop, taskDemote, taskNotify }` to `{ taskStop }`
  caught by ownResourceOnly
}

/// The planner proposes the live migration of a fence device.
mutant MigratesDevice of Controller on DeviceMoves {
  change `cib := withoutImpossibleMigrations(cib)` to ``
  caught by nothingRefused
}
