/// Turns the #health attributes of each node into a location score for every resource. This implements node-health-strategy and
/// allow-unhealthy-nodes ("Tracking Node Health" in Pacemaker Explained).

use policy/scores: infinity, plus
use policy/state: LocationScores, SchedulerState, unknown
use policy/values: Value, merged, emptyContext, scoreValue, boolValue, textValue

fn applyNodeHealth(inout work: SchedulerState) {
  let settings = merged(work.cib.settings, emptyContext)
  let strategy = textValue(settings, "node-health-strategy", "none")
  if strategy == "none" { return }
  let healths = [healthOf(settings, strategy, n.health) for n in work.cib.nodes]
  for r in work.top {
    let allowsUnhealthy = boolValue(work.resources[r].meta, "allow-unhealthy-nodes", false)
    work.locations := append(
      work.locations,
      LocationScores(
        name: "node health",
        resource: r,
        role: unknown,
        scores: [if h == 0 or allowsUnhealthy and h < 0 then None else Some(h) for h in healths],
        discovery: Always
      )
    )
  }
}

/// The sum of a node's health attributes, plus node-health-base under the progressive strategy.
fn healthOf(settings: map<text, Value>, strategy: text, found: list<Value>): int {
  var sum = if strategy == "progressive" then scoreValue(settings, "node-health-base", 0) else 0
  for v in found { sum := plus(sum, healthScore(settings, strategy, v)) }
  return sum
}

/// The score of one health attribute. The strategy gives the score of a colour; a number is its own score.
fn healthScore(settings: map<text, Value>, strategy: text, v: Value): int {
  let tunable = strategy == "progressive" or strategy == "custom"
  return match v.text {
    "red" => if tunable then scoreValue(settings, "node-health-red", 0) else -infinity
    "yellow" =>
      if tunable then scoreValue(settings, "node-health-yellow", 0)
      else if strategy == "only-green" then -infinity
      else 0
    "green" => if tunable then scoreValue(settings, "node-health-green", 0) else 0
    _ => v.score ?? 0
  }
}
