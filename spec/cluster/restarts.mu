/// Restarts that an agent's own attributes do not interrupt.
///
/// An agent that publishes a node attribute deletes it when it stops, and sets it again when it starts. A transition that is computed in
/// between stops or moves the healthy resources that need the attribute. Pacemaker does so if it learns of the deletion before it has
/// dispatched the start. This controller always begins that start, and computes the next transition after it.
///
/// Any other cause of an abort cancels the start, and so does a change of a promotion score, since a failover must not wait for it.
/// `RestartKeepsAttribute` and `CloneRestartKeepsAttributes` (cluster/models/settling) check this.

use policy/ocf: taskStart, taskStop
use cluster/attribute-values: AttributeValue
use cluster/messages: Cluster
use cluster/outcomes: sameResource
use cluster/steps: Step, taskOf, withPredecessors

type Written = map<Node, map<text, AttributeValue>>

fn hostsWithChanges(cluster: Cluster, before: Written, now: Written): set<int> =
  { h for n, h in cluster.hosts where get(before, n) ?? {} != get(now, n) ?? {} }

fn changesPromotionScores(before: Written, now: Written): bool =
  exists n in keys(before) + keys(now): scoresOf(before, n) != scoresOf(now, n)
fn scoresOf(written: Written, node: Node): map<text, AttributeValue> =
  { name: value for name, value in get(written, node) ?? {} where value.promotion != None }

/// The starts that follow a stop in flight on one of these hosts, with the pseudo-actions before them. A start that waits for any other
/// action than a stop in flight is left out.
fn restartsUnderWay(steps: map<int, Step>, hosts: set<int>): set<int> {
  var all: set<int> = {}
  for _, stop in steps {
    if stop.command is RunOperation(h, job) and stop.begun and job.task == taskStop and h in hosts {
      let needed = withPredecessors(
        steps,
        {
          id
          for id, s in steps
          where match s.command {
            RunOperation(host, other) => host == h and other.task == taskStart and sameResource(other, job)
            _ => false
          }
        }
      )
      let waiting = [
        s
        for _, s in steps & needed
        where s.command != PseudoAction and not (s.begun and taskOf(s) == taskStop)
      ]
      if size(waiting) == 1 { all := all + needed }
    }
  }
  return all
}
