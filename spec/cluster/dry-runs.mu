/// The second half of the fifth guarantee (see `cluster/disruptions`): **without faults, a change does what its dry run said.**
///
/// It assumes that the dry run is made when the cluster is idle, that nothing else changes meanwhile, and that agents set no new promotion
/// scores or attributes. It does not cover a change back to the parameters that a resource still runs with, nor one that configures a
/// deleted resource again while it is active. Only its node knows those parameters, so the dry run may predict a restart that is not needed.

use policy/ocf: taskDemote, taskMigrateTo, taskPromote, taskReloadAgent, taskStart, taskStop
use cluster/disruptions: ConditionChanged, ContactLost
use cluster/messages: Execute, ParametersCompared

/// An action that changes the role or the parameters of a resource on a node.
type RoleChange = { node: Node, resource: text, task: text }
fn changesRole(task: text): bool =
  task in { taskStart, taskStop, taskPromote, taskDemote, taskMigrateTo, taskReloadAgent }

/// A dry run has predicted these actions, and the change is about to be made.
signal Predicted(actions: set<RoleChange>)
/// Another event than the change has happened: a fault, another command, or a new promotion score.
signal Interfered
/// The cluster is idle again after the change.
signal ChangeCompleted

monitor DryRunHolds {
  state {
    /// The actions of the latest dry run, while its change is in progress, and those of them that have not begun.
    predicted: set<RoleChange>? = None
    outstanding: set<RoleChange> = {}
  }
  on Predicted(actions) at node {
    predicted := Some(actions)
    outstanding := actions
  }
  /// A fault ends the comparison.
  on ContactLost at node { forget() }
  on Interfered at node { forget() }
  on ConditionChanged(condition) at node {
    if condition == None { forget() }
  }
  on ParametersCompared(change) at node {
    if change == Same { forget() }
  }
  on Execute(job) at node {
    when predicted is Some(actions) and changesRole(job.task) else "no dry run covers the action"
    let action = RoleChange(node: node, resource: job.name, task: job.task)
    // The stop of a deleted clone begins with a demotion on every node, also of unpromoted instances.
    let precedesStop = job.task == taskDemote and action with { task: taskStop } in actions
    assert onlyAsPredicted: action in actions or precedesStop
    outstanding := outstanding - { action }
  }
  on ChangeCompleted at node {
    assert allAsPredicted: outstanding == {}
    forget()
  }
  routine forget() {
    predicted := None
    outstanding := {}
  }
}
