/// A transition graph carried out by nobody: each action is over as soon as it begins.

use policy/scores: infinity

/// An action of the graph; `inputs` are the places of those that it waits for.
type Cue = { inputs: list<int>, pseudo: bool, priority: int, fails: bool }

/// The places of the actions in the order in which they happen. The graph is gone through until nothing more can be done. A
/// failure aborts the transition: after it only events happen, and what has infinite priority, as notifications of what was done.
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
