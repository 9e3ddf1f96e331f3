/// The situations in which a node tries the planner before it accepts a configuration. A node whose plan takes too long
/// halts (see `totem/delivery-queue`), and all members compute the same plans.

use totem/delivery-queue: longestStall
use policy/cib: Cib, History, Promotion
use policy/ocf: exitNotRunning, exitOk, statusDone, taskMonitor, taskPromote, taskStart
use policy/state: Resource, SchedulerState, promoted
use policy/values: NameValueSet
use cluster/outcomes: Instance, emptyHistory, jobFor, outcome, withUnfencedMark
use cluster/peers: asLost, asOnline
use cluster/ticket-loss: dependencies

/// The steps that a slow machine takes in a millisecond. `npm run bench -- plans` measures what they cost.
const stepsPerMillisecond: int = 2_000

/// The heartbeats that renew a watchdog's lease wait behind a plan. A plan that fits into the token timeout is always accepted.
fn longestPlan(token: duration, consensus: duration, hasWatchdog: bool): duration =
  max(token, if hasWatchdog then min(token + consensus, longestStall) else longestStall)

fn withoutRestraints(sets: list<NameValueSet>): list<NameValueSet> {
  let restraints = { "target-role", "is-managed", "maintenance", "standby", "maintenance-mode", "stop-all-resources" }
  return [s with { values: s.values - restraints } for s in sets where not keys(s.values) subset restraints]
}

/// All nodes have joined, all tickets are granted, nothing is disabled, and nothing has been probed.
fn coldStart(cib: Cib): Cib {
  let scores = [
    Promotion(name: r.name, number: None, score: 1)
    for r in cib.resources
    where r.variant == Primitive and isCloned(cib, r.parent)
  ]
  return cib with {
    quorate: true,
    settings: withoutRestraints(cib.settings),
    resourceDefaults: withoutRestraints(cib.resourceDefaults),
    resources: [r with { meta: withoutRestraints(r.meta) } for r in cib.resources],
    nodes: [
      asOnline(n with { permanent: withoutRestraints(n.permanent), promotions: scores }, emptyHistory)
      for n in cib.nodes
    ],
    tickets: { t.ticket: false for t in dependencies(cib) }
  }
}
fn isCloned(cib: Cib, parent: int?): bool = match parent {
  Some(p) => cib.resources[p].variant == Clone or cib.resources[p].parent != None
  None => false
}

/// Everything runs where the scheduler has put it in `work`, and the node with the most resources is lost.
fn failover(work: SchedulerState): Cib {
  var cib = work.cib
  let primitives = [r for r in work.resources where r.variant == Primitive]
  let absent = { instanceKey(r): historyAfter(cib, r, taskMonitor, exitNotRunning) for r in primitives }
  for h in indices(cib.nodes) {
    let here = {
      instanceKey(r): historyAfter(cib, r, if r.nextRole == promoted then taskPromote else taskStart, exitOk)
      for r in primitives
      where r.assignedNode == Some(h)
    }
    cib.nodes[h] := asOnline(
      cib.nodes[h],
      withUnfencedMark(emptyHistory with { histories: [get(here, i) ?? probed for i, probed in absent] })
    )
  }
  if last([h for h in indices(cib.nodes) by work.nodes[h].assignedCount]) is Some(h) {
    cib.nodes[h] := asLost(cib.nodes[h])
  }
  return cib
}

fn instanceKey(r: Resource): Instance = Instance(name: r.name, number: if r.unique then r.number else None)

fn historyAfter(cib: Cib, r: Resource, task: text, code: int): History {
  let entry = cib.resources[r.entry]
  let blank = History(
    name: r.name,
    number: instanceKey(r).number,
    class: entry.class,
    provider: entry.provider,
    type: entry.type,
    entries: []
  )
  return blank with { entries: [outcome(jobFor(blank, task, 0), statusDone, code, cib.now, false)] }
}
