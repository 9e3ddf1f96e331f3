/// Orders actions after probes. A probe may find its resource active, so actions that would then have to wait for its stop, or
/// that would restart another resource needlessly, wait for the probe. Pacemaker adds these orderings implicitly; they have no
/// option.

use policy/actions/actions: Subject, plain, subject, those, tie
use policy/graph/ordering-flags: several
use policy/constraints/orders: inverse, rises
use policy/assign/assignment: compatible
use policy/unpack/resources: interleaved
use policy/state: Bond, Tie, Work, topOf, unknown
use policy/graph/relations: actionsAt
use policy/actions/unfencing: letIn

/// An ordering of `action` after all probes of `resource`.
type Caution = { resource: int, action: int, bonds: set<Bond> }

fn probesOf(work: Work, r: int): list<int> = those(work, r, plain(Monitor), None)

/// Collects the probe orderings. This must precede `propagateActionFlags`, which replaces relations. They are added after it,
/// because most of them concern actions that turn out to be optional.
fn cautions(work: Work): list<Caution> {
  if not work.options.probes { return [] }
  let probed = [probesOf(work, r) != [] for r in indices(work.resources)]
  var all: list<Caution> = []
  if exists r in work.resources: r.active != [] {
    for r in [r for r in indices(probed) where probed[r]] {
      for a in restartsBy(work, r) {
        all := append(all, Caution(resource: r, action: a, bonds: { After }))
      }
    }
  }
  for o in work.orderings {
    let first = subject(work, o.first)
    if first.resource is Some(r) and first.task == Stop and probed[r] and not isOwn(work, r, subject(work, o.next)) {
      let orderFlags: set<Bond> =
        if o.bonds == { SameNodeRequired } or o.bonds == { Room } then o.bonds
        else o.bonds & { Unmigrated, SameNode } + { After }
      for a in actionsAt(work, o.next) {
        all := append(all, Caution(resource: r, action: a, bonds: orderFlags))
      }
    }
  }
  return all
}

/// Whether `next` is an action of `r` itself, or the stop of its container.
fn isOwn(work: Work, r: int, next: Subject): bool =
  next.resource == Some(r) or next.task == Stop and next.resource == work.resources[r].container

/// The stops and demotions of other primitives that a start of `r` could cause through orderings.
fn restartsBy(work: Work, r: int): list<int> {
  var frontier: set<int> = {}
  for p in probesOf(work, r) { frontier := frontier + { work.ties[t].next for t in work.after[p] } }
  var seen = frontier
  while frontier != {} limit size(work.actions) {
    var more: set<int> = {}
    for a in frontier {
      more := more + { work.ties[t].next for t in work.after[a] where drags(work, r, work.ties[t]) }
    }
    frontier := more - seen
    seen := seen + more
  }
  var all: list<int> = []
  for a in seen {
    let task = work.actions[a].task
    if work.actions[a].resource is Some(s) and s != r and work.resources[s].sort == Primitive and rises(task) {
      all := all + [b for b in those(work, s, plain(inverse(task)), None) where not work.actions[b].pseudo]
    }
  }
  return all
}

/// Whether a restart propagates along a relation: through `FirstImpliesThen`, or from a collective resource to a member.
fn drags(work: Work, r: int, relation: Tie): bool {
  if Implies in relation.bonds { return true }
  let collective = work.actions[relation.first].resource ?? -1
  let member = work.actions[relation.next].resource ?? -1
  if member < 0
    or work.resources[member].parent != Some(collective)
    or work.resources[r].parent == Some(collective)
    or several(work, member) {
    return false
  }
  return
    not several(work, collective)
      or not interleaved(work, collective)
      or compatible(work, r, collective, unknown, false) == Some(member)
}

/// Adds the collected orderings for the actions that are required or marked `alwaysInGraph`.
fn withCautions(inout work: Work, all: list<Caution>) {
  for c in all {
    let next = work.actions[c.action]
    if not next.optional or next.shown {
      for p in probesOf(work, c.resource) {
        let onOtherNode = next.host != None and next.host != work.actions[p].host
        let needless = if onOtherNode then next.task == Shutdown or SameNode in c.bonds else next.key == letIn
        if not needless { work := tie(work, p, c.action, c.bonds) }
      }
    }
  }
}

/// If a probe of an active clone is unrunnable, blocks the starts of its inactive instances. Active instances keep running.
fn withoutBlindStarts(inout work: Work) {
  for p in [
    a
    for a in indices(work.actions)
    where not work.actions[a].runnable and work.actions[a].key == plain(Monitor)
  ] {
    let clone = topOf(work, work.actions[p].resource ?? 0)
    if work.resources[clone].sort == Clone and work.resources[clone].active != [] {
      for i in [i for i in work.resources[clone].members where work.resources[i].active == []] {
        for a in those(work, i, plain(Start), None) { work := tie(work, p, a, { After, Blocks }) }
      }
    }
  }
}
