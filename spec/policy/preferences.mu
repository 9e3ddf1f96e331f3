/// Who would like a resource on which node, and how much.

use policy/scores: infinity, plus
use policy/state: Reason, Work

/// Adds to the scores of a resource and its members, on one node or on all. Who may be nowhere is nowhere.
fn prefer(given: Work, r: int, host: int?, amount: int, because: text): Work {
  var work = preferAll(given, r, host, amount, because)
  if host == None and amount <= -infinity { work.resources[r].place := None }
  return work
}

fn preferAll(given: Work, r: int, host: int?, amount: int, because: text): Work {
  var work = given
  for m in work.resources[r].members { work := preferAll(work, m, host, amount, because) }
  for h in if host == None then indices(work.hosts) else [host ?? 0] {
    work := preferOne(work, r, h, amount, because)
  }
  return work
}

/// Of a node that nobody has spoken of, nothing is known but whether it is there.
fn preferOne(given: Work, r: int, h: int, amount: int, because: text): Work {
  var work = given
  let before = work.resources[r].scores[h]
  let host = work.hosts[h]
  let usual =
    if host.closed then -infinity
    else if host.reach != Member or host.online and not host.shutdown then 0
    else -infinity
  let after = plus(before ?? usual, amount)
  if before != Some(after) { work.resources[r].scores[h] := Some(after) }
  if amount != 0 {
    work.shifts := append(work.shifts, OnOne(Reason(resource: r, host: h, score: amount, because: because)))
  }
  return work
}

/// Nowhere at all, whatever was said of it before.
fn forbid(work: Work, r: int, because: text): Work = replaced(work, r, [Some(-infinity) for h in work.hosts], because)

/// New scores on all nodes.
fn replaced(given: Work, r: int, scores: list<int?>, because: text): Work {
  let old = given.resources[r].scores
  if old == scores { return given }
  var work = given with { shifts: append(given.shifts, OnAll(r, old, scores, because)) }
  work.resources[r].scores := scores
  return work
}

/// All that was said for and against a resource, node by node.
fn reasonsOf(work: Work, r: int): list<Reason> {
  var all: list<Reason> = []
  for shift in work.shifts {
    match shift {
      OnOne(reason) where reason.resource == r => all := append(all, reason)
      OnAll(whose, old, scores, because) where whose
        == r => all :=
        all
          + [
            Reason(resource: r, host: h, score: gain(old[h] ?? 0, scores[h] ?? 0), because: because)
            for h in indices(old)
            where old[h] != scores[h]
          ]
      _ => ignore "it is about another one"
    }
  }
  return all
}

fn gain(old: int, score: int): int = if abs(score) >= infinity then score else score - old
