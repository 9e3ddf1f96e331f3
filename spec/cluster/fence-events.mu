/// The entries of the fencing history, and which of them are kept.

type Means = ByDevice | ByWatchdog | ByOperator

/// `number` is above that of every event that the executor knew, so a wrong clock cannot reorder the history. `origin`: where an operator
/// asked for it. `at`: the executor's time, in milliseconds since 1970.
type FenceEvent = {
  number: int,
  target: Node,
  action: text,
  executor: Node,
  origin: Node?,
  means: Means,
  done: bool,
  at: int
}

fn inOrder(events: set<FenceEvent>): list<FenceEvent> = [e for e in events by e.number, e.at]

/// The latest successes and failures, `most` of each. A fencing that keeps failing takes one entry. Merges in any order give the same.
fn retained(events: set<FenceEvent>, most: int): set<FenceEvent> {
  let latest = reverse(inOrder(events))
  var failures: list<FenceEvent> = []
  for e in latest {
    if not e.done and no f in failures: f.target == e.target and f.action == e.action {
      failures := append(failures, e)
    }
  }
  return toSet(take([e for e in latest where e.done], most) + take(failures, most))
}
