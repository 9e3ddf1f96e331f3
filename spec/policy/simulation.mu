/// Simulates the execution of a transition graph, as `crm_simulate --simulate` does: each action completes as soon as it starts.
/// This is not a stage of `schedule`.

use policy/scores: infinity

/// An action of the graph. `inputs` are the indices of the actions that it waits for, and `fails` injects a failure.
type Cue = { inputs: list<int>, pseudo: bool, priority: int, fails: bool }

/// The indices of the actions in execution order. The graph is scanned until no further action can run. A failure aborts the
/// transition: after it, only pseudo-actions and actions of infinite priority, such as post notifications, still run.
fn rehearsed(cues: list<Cue>): list<int> {
  var over = [false for c in cues]
  var waiting = [i for i in indices(cues)]
  var order: list<int> = []
  var aborted = false
  var before = -1
  while size(order) > before limit 1_000_000 {
    before := size(order)
    for i in waiting {
      let cue = cues[i]
      let urgent = cue.priority >= infinity
      if (urgent or cue.pseudo or not aborted) and forall j in cue.inputs: over[j] and (urgent or not cues[j].fails) {
        over[i] := true
        order := append(order, i)
        aborted := aborted or cue.fails
      }
    }
    waiting := [i for i in waiting where not over[i]]
  }
  return order
}
