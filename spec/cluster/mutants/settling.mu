/// Faults that keep the controller from coming to rest, or let it act before it knows a resource's state.

use cluster/controller: Controller
use cluster/models/settling: NewAgentProbed, RevokeBesideRestart

/// A revocation waits for a graph without any stop, and each further transition restarts a healthy resource.
mutant RevocationWaitsForRestarts of Controller on RevokeBesideRestart {
  change `not urgent and isVacated(transition.work, all, ticket)` to `not urgent and no _, s in all:
    s.command is RunOperation(_, _)`
  caught by comesToRest
}

/// The history of a replaced agent is deleted in the transition that starts the resource.
mutant OldAgentsHistoryTrusted of Controller on NewAgentProbed {
  change `for name in names { deleteHistory(h, name) }` to ``
  caught by probedFirst
}
