/// The loss of a ticket has a deadline, since another site takes over. A transition normally waits for all actions of the last one;
/// the stops and fencing that a lost ticket calls for wait only for actions of the resources concerned.

use cluster/outcomes: mayRun, ownOf
use cluster/peers: updated
use cluster/recovery: lineage
use cluster/steps: Step, inFlight, taskOf
use policy/cib: Cib, Outcome, Ticket
use policy/state: Work, promoted, started

fn dependencies(cib: Cib): list<Ticket> {
  var all: list<Ticket> = []
  for constraint in cib.constraints {
    match constraint {
      Needs(t) => all := append(all, t)
      _ => ignore "it is about no ticket"
    }
  }
  return all
}

fn dependents(
  cib: Cib,
  t: Ticket
): set<text> = { cib.resources[e].name for e in indices(cib.resources) where t.resource in lineage(cib, e) }

/// Whether a resource may be active whose ticket is not granted.
fn overdue(cib: Cib): bool {
  var names: set<text> = {}
  for t in dependencies(cib) {
    if t.ticket not in keys(cib.tickets) { names := names + dependents(cib, t) }
  }
  return
    names != {}
      and exists node in cib.nodes: exists h in ownOf(node).histories: h.name in names and mayRun(atWorst(h.outcomes))
}

/// Each pending action counts as leaving its resource in the higher of its two roles, so that the graph orders stops behind it.
fn assumingActive(
  cib: Cib
): Cib = cib with {
  nodes: [
    updated(n, ownOf(n) with { histories: [h with { outcomes: atWorst(h.outcomes) } for h in ownOf(n).histories] })
    for n in cib.nodes
  ]
}

fn atWorst(
  outcomes: list<Outcome>
): list<Outcome> = [
  if o.status != -1 then o
  else o with { task: if o.task in { "promote", "demote" } then "promote" else "start", status: 0, code: 0 }
  for o in outcomes
  where o.status != -1 or o.task != "monitor"
]

/// Of a graph, the stops, demotions and fencings that need not wait for the actions in flight, with what precedes them. Notifications
/// of the `earlier` graph stay, under negative numbers: no history shows that they are in flight.
fn urgentSteps(steps: map<int, Step>, earlier: map<int, Step>, cib: Cib): map<int, Step> {
  var held = { id for id, s in steps where mustWait(s, cib) }
  var more = held
  while more != {} limit size(steps) {
    more := { id for id, s in steps - held where s.after meets more }
    held := held + more
  }
  var wanted: set<int> = {}
  more := { id for id, s in steps - held where s.deed is Fences(_, _) or taskOf(s) in { "stop", "demote" } }
  while more != {} limit size(steps) {
    wanted := wanted + more
    more := { id for id in keys(steps) - wanted where exists m in more: id in steps[m].after }
  }
  let flying = [s for s in inFlight(earlier) where taskOf(s) == "notify"]
  return steps & wanted + { -1 - i: flying[i] for i in indices(flying) }
}

fn mustWait(step: Step, cib: Cib): bool = match step.deed {
  Runs(host, job) =>
    job.task not in { "stop", "demote", "notify" }
      or exists h in ownOf(cib.nodes[host]).histories:
        h.name == job.name and exists o in h.outcomes: o.status == -1 and o.task in { "stop", "demote" }
  Releases(_) => true
  _ => false
}

/// Whether another site may take over: nothing that needs the ticket is active, unprobed or on a node that is not yet fenced, and
/// what stops along with it has stopped.
fn vacated(
  work: Work,
  steps: map<int, Step>,
  ticket: text
): bool =
  work.cib.quorate
    and (no host in work.hosts: host.unclean)
    and (no _, s in steps: taskOf(s) in { "stop", "demote" })
    and forall t in dependencies(work.cib): t.ticket != ticket or isIdle(work, steps, t)

fn isIdle(work: Work, steps: map<int, Step>, t: Ticket): bool {
  let names = dependents(work.cib, t)
  let least = if t.role == promoted then promoted else started
  return
    (no r in work.resources: r.name in names and r.active != [] and (r.role >= least or r.failed))
      and no _, s in steps:
        match s.deed {
          Runs(_, job) => job.name in names and job.task == "monitor" and job.interval == 0
          _ => false
        }
}
