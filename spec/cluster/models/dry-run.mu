/// An operator who makes a dry run before each command. The prediction uses the same functions as `--dry-run` (`survival/dry-run`).

use survival/dry-run: cleanedUp, predictTransition
use survival/faults: asRecorded
use survival/fencer: Fencer
use survival/reaction: historyAt, maxTransitions, storeHistory
use survival/situation: ClusterState, withNodeFlag
use cluster/dry-runs: Predicted, RoleChange, changesRole
use cluster/messages: Clock, Cluster, Planned, RequestAnswered
use cluster/outcomes: NodeHistory, awaitsComparison, withOutdatedParameters
use cluster/models/world: Command, OperatorRequest

/// Makes a dry run of a request, and then the request itself.
signal Preview(wish: OperatorRequest)

/// The history after a change of parameters that the agent cannot reload.
fn needingRestart(own: NodeHistory): NodeHistory {
  let changed = withOutdatedParameters(own, { "web" })
  return changed with {
    histories: [
      h with {
        changedSinceStart: if h.changedSinceStart == None then None else Some(Restarting),
        entries: [if awaitsComparison(o) then o with { parameters: Restarting } else o for o in h.entries]
      }
      for h in changed.histories
    ]
  }
}

/// The state in which a request on the first node leaves the cluster, before the cluster reacts.
fn afterRequest(inout state: ClusterState, wish: OperatorRequest) {
  match wish {
    Cleanup => cleanedUp(state, { "web" }, toSet(indices(state.cib.nodes)), true)
    CleanupHere => cleanedUp(state, { "web" }, { 0 }, false)
    Standby => state.cib.nodes[0] := withNodeFlag(state.cib.nodes[0], "standby", true)
    _ => for h in indices(state.cib.nodes) {
      storeHistory(state, h, needingRestart(historyAt(state, h)))
    }
  }
}

fn predict(cluster: Cluster, wish: OperatorRequest): set<RoleChange> {
  let nodes = { h: n for n, h in cluster.hosts }
  var state = afterRequest(asRecorded(cluster.cib), wish)
  var actions: set<RoleChange> = {}
  var continues = true
  while continues limit maxTransitions(cluster.cib) {
    let next = predictTransition(state, Fencer(levels: [], watchdog: false, priorities: false))
    continues := next.continues
    state := next.result.cluster
    for command in next.result.done {
      if command is RunOperation(h, job) and changesRole(job.task) {
        actions := actions + { RoleChange(node: nodes[h], resource: job.name, task: job.task) }
      }
    }
  }
  return actions
}

/// A clock tick at the recheck interval makes the controller compute a transition, which shows its CIB, and whether the cluster is idle.
machine Forecaster {
  state {
    previewed: OperatorRequest? = None
    unanswered: bool = false
  }
  on Preview(wish) {
    when previewed == None and not unanswered else "one command at a time"
    previewed := Some(wish)
    emit Clock(now: 0)
  }
  on Planned(transition, cluster) {
    when previewed is Some(wish) and transition.synapses == [] else "no dry run waits for an idle cluster"
    previewed := None
    unanswered := true
    emit Predicted(actions: predict(cluster, wish))
    emit Command(wish)
  }
  on RequestAnswered { unanswered := false }
}
