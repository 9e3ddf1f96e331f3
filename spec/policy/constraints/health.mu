/// Turns the #health attributes of each node into a location score for every resource. This implements node-health-strategy and
/// allow-unhealthy-nodes ("Tracking Node Health" in Pacemaker Explained).

use policy/scores: infinity, plus
use policy/state: Spot, Work, unknown
use policy/values: Value, merged, nobody, score, truth, word

fn withHealth(inout work: Work) {
  let settings = merged(work.cib.settings, nobody)
  let strategy = word(settings, "node-health-strategy", "none")
  if strategy == "none" { return }
  let healths = [healthOf(settings, strategy, n.health) for n in work.cib.nodes]
  for r in work.top {
    let allowsUnhealthy = truth(work.resources[r].meta, "allow-unhealthy-nodes", false)
    work.locations := append(
      work.locations,
      Spot(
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
  var sum = if strategy == "progressive" then score(settings, "node-health-base", 0) else 0
  for v in found { sum := plus(sum, worth(settings, strategy, v)) }
  return sum
}

/// The score of one health attribute. The strategy gives the score of a colour; a number is its own score.
fn worth(settings: map<text, Value>, strategy: text, v: Value): int {
  let tunable = strategy == "progressive" or strategy == "custom"
  return match v.text {
    "red" => if tunable then score(settings, "node-health-red", 0) else -infinity
    "yellow" =>
      if tunable then score(settings, "node-health-yellow", 0) else if strategy == "only-green" then -infinity else 0
    "green" => if tunable then score(settings, "node-health-green", 0) else 0
    _ => v.score ?? 0
  }
}
