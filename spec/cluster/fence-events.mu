/// The entries of the fencing history, and the rule for retaining them.

type FenceMethod as "Means" = ByDevice | ByWatchdog | ByOperator

/// `number` is higher than that of every event known to the `executor`, so a wrong clock cannot reorder the history. `origin` is the
/// node on which an operator requested the fencing, if any. `at` is the executor's time, in milliseconds since 1970.
type FenceEvent = {
  number: int,
  target: Node,
  action: text,
  executor: Node,
  origin: Node?,
  means: FenceMethod,
  done: bool,
  at: int
}

/// Whether the result of `action` answers a request for `requested`.
fn alsoAnswers(action: text, requested: text): bool = action == requested or action == "off" and requested == "reboot"

fn inOrder(events: set<FenceEvent>): list<FenceEvent> = [e for e in events by e.number, e.at]

/// The latest `most` successes and the latest `most` failures. Repeated failures of the same action on the same target take one entry.
/// The result does not depend on the order in which histories are merged.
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
