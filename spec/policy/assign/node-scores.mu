/// Changes the node scores of resources, and logs each change with a reason so that a placement can be explained. Scores add up
/// as "Scores" in Pacemaker Explained describes; -INFINITY is a ban.

use policy/scores: infinity, plus
use policy/state: ScoreReason, SchedulerState

/// Adds to the score of a resource and its members on one node, or on all with None. A ban from all nodes also clears its
/// assigned node.
fn addScore(inout work: SchedulerState, r: int, node: int?, amount: int, because: text) {
  addScoreRecursively(work, r, node, amount, because)
  if node == None and amount <= -infinity { work.resources[r].assignedNode := None }
}

fn addScoreRecursively(inout work: SchedulerState, r: int, node: int?, amount: int, because: text) {
  for m in work.resources[r].members { addScoreRecursively(work, m, node, amount, because) }
  for h in if node == None then indices(work.nodes) else [node ?? 0] {
    addNodeScore(work, r, h, amount, because)
  }
}

/// The score of a node by itself: 0, or -INFINITY if it is a bundle node or a cluster node that is offline or shutting down.
fn ownScoreOf(work: SchedulerState, h: int): int {
  let node = work.nodes[h]
  return
    if node.isBundleNode then -infinity
    else if node.kind != ClusterMember or node.online and not node.shutdown then 0
    else -infinity
}

/// Adds to one resource's score on one node. A node that was not yet allowed starts at its own score.
fn addNodeScore(inout work: SchedulerState, r: int, h: int, amount: int, because: text) {
  let before = work.resources[r].scores[h]
  let after = plus(before ?? ownScoreOf(work, h), amount)
  if before != Some(after) { work.resources[r].scores[h] := Some(after) }
  if amount != 0 {
    work.scoreChanges := append(
      work.scoreChanges,
      OnOne(ScoreReason(resource: r, node: h, score: amount, because: because))
    )
  }
}

/// Sets a resource's score to -INFINITY on all nodes.
fn banEverywhere(work: SchedulerState, r: int, because: text): SchedulerState =
  replaceScores(work, r, [Some(-infinity) for h in work.nodes], because)

/// Replaces all scores of a resource.
fn replaceScores(given: SchedulerState, r: int, scores: list<int?>, because: text): SchedulerState {
  let old = given.resources[r].scores
  if old == scores { return given }
  var work = given with { scoreChanges: append(given.scoreChanges, OnAll(r, old, scores, because)) }
  work.resources[r].scores := scores
  return work
}

/// All logged contributions to a resource's scores, in order.
fn reasonsOf(work: SchedulerState, r: int): list<ScoreReason> {
  var all: list<ScoreReason> = []
  for change in work.scoreChanges {
    match change {
      OnOne(reason) where reason.resource == r => all := append(all, reason)
      OnAll(owner, old, scores, because) where owner == r => all :=
        all
          + [
            ScoreReason(resource: r, node: h, score: scoreDelta(old[h] ?? 0, scores[h] ?? 0), because: because)
            for h in indices(old)
            where old[h] != scores[h]
          ]
      _ => ignore "the change concerns another resource"
    }
  }
  return all
}

/// The contribution that changed a score from `old` to `score`.
fn scoreDelta(old: int, score: int): int = if abs(score) >= infinity then score else score - old
