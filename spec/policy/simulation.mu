/// Simulates the execution of a transition graph, as `crm_simulate --simulate` does: each action completes as soon as it starts.
/// This is not a stage of `schedule`.

use policy/scores: infinity

/// An action of the graph. `inputs` are the indices of the actions that it waits for, and `fails` injects a failure.
type SimulatedAction as "Cue" = { inputs: list<int>, pseudo: bool, priority: int, fails: bool }

/// The indices of the actions in execution order. The graph is scanned until no further action can run. A failure aborts the
/// transition: after it, only pseudo-actions and actions of infinite priority, such as post notifications, still run.
fn executionOrder(actions: list<SimulatedAction>): list<int> {
  var completed = [false for c in actions]
  var waiting = [i for i in indices(actions)]
  var order: list<int> = []
  var aborted = false
  var before = -1
  while size(order) > before limit 1_000_000 {
    before := size(order)
    for i in waiting {
      let action = actions[i]
      let urgent = action.priority >= infinity
      if (urgent or action.pseudo or not aborted)
        and forall j in action.inputs: completed[j] and (urgent or not actions[j].fails) {
        completed[i] := true
        order := append(order, i)
        aborted := aborted or action.fails
      }
    }
    waiting := [i for i in waiting where not completed[i]]
  }
  return order
}
