/// The rules that every transition must keep. They read only the facts of a CIB and the graph, and share no code with the scheduler.

use policy/models/facts: Fact
use policy/models/plans: Plan, PlannedAction
use policy/models/status: clusterNodes
use policy/ocf: exitOk, taskMigrateFrom, taskPromote, taskStart, taskStop
use policy/scores: infinity
use policy/state: Task, promoted, unknown

/// An active primitive or instance. It `leads` if it is promoted.
type ActiveCopy = { name: text, node: text, leads: bool }

/// An executed graph. `earlier` has the actions that could run, each with all that it has waited for, directly or not.
type Execution = { facts: list<Fact>, earlier: Plan, initial: set<ActiveCopy>, final: set<ActiveCopy> }

fn executed(facts: list<Fact>, plan: Plan): Execution {
  var copies: set<ActiveCopy> = {}
  for fact in facts {
    if fact is Runs(name, node) { copies := copies + { ActiveCopy(name, node, false) } }
    if fact is Migrated(name, task, code) and task == taskMigrateFrom and code == exitOk {
      copies := copies + { ActiveCopy(name, "n2", false) }
    }
    if fact is Leads(name, node) { copies := copies + { ActiveCopy(name, node, true) } }
  }
  var e = Execution(facts: facts, earlier: {}, initial: copies, final: copies)
  var done = -1
  while size(e.earlier) > done limit 1_000 {
    done := size(e.earlier)
    for action, inputs in plan - keys(e.earlier) {
      if forall input in inputs: input in e.earlier {
        var all = inputs
        for input in inputs { all := all + e.earlier[input] }
        e.earlier[action] := all
        e.final := afterAction(e.final, action)
      }
    }
  }
  return e
}

fn afterAction(copies: set<ActiveCopy>, action: PlannedAction): set<ActiveCopy> = match action {
  OnNode(Fence, node) => { c for c in copies where c.node != node }
  Do(task, name, node) where task in { Start, MigrateFrom, Promote, Demote, Stop } =>
    { c for c in copies where c.name != name or c.node != node }
      + (if task == Stop then {} else { ActiveCopy(name, node, task == Promote) })
  _ => copies
}

/// The facts after the transition: the history shows the final copies without failures, and the fenced nodes are off.
fn factsAfter(e: Execution): list<Fact> {
  var all = [
    f
    for f in e.facts
    where not (f is Runs(_, _) or f is Leads(_, _) or f is Exited(_, _, _, _, _) or f is NothingProbed)
  ]
  for c in e.final {
    all := append(all, if c.leads then Leads(c.name, c.node) else Runs(c.name, c.node))
  }
  for node in fencedNodes(e) { all := append(all, NodeOff(node)) }
  return all
}

fn states(e: Execution, fact: Fact): bool = exists f in e.facts: f == fact

/// The primitives of a resource.
fn leaves(e: Execution, name: text): list<text> {
  for fact in e.facts {
    if fact is GroupOf(group, members) and group == name { return members }
    if fact is CloneOf(clone, member) and clone == name { return [member] }
    if fact is PromotableOf(clone, member) and clone == name { return [member] }
  }
  return [name]
}

fn limitOf(e: Execution, clone: text, option: text, otherwise: int): int =
  first([n for n in [0 .. 3] where states(e, Meta(clone, option, Number(n)))]) ?? otherwise

fn nodesOf(copies: set<ActiveCopy>, name: text, role: int): set<text> =
  { c.node for c in copies where c.name == name and (c.leads or role != promoted) }

fn actionsOf(e: Execution, task: Task, name: text): set<PlannedAction> =
  { a for a, _ in e.earlier where if a is Do(t, r, _) then t == task and r == name else false }

fn fencedNodes(e: Execution): set<text> =
  { node for node in clusterNodes(e.facts) where OnNode(Fence, node) in e.earlier }

fn waitsFor(e: Execution, later: set<PlannedAction>, firsts: set<PlannedAction>): bool =
  forall a in later: firsts subset e.earlier[a]

fn activations(e: Execution): set<PlannedAction> =
  { a for a, _ in e.earlier where a is Do(Start, _, _) or a is Do(Promote, _, _) }

// ---------------------------------------------------------------- what each fact demands

/// The limits hold at the end. They also hold on the way, because starts wait for stops, and promotions for demotions.
fn keepsLimits(e: Execution, fact: Fact): bool = match fact {
  Primitives(names) => forall name in names: atMost(e, name, 1)
  GroupOf(_, members) => keepsLimits(e, Primitives(members))
  CloneOf(clone, name) => atMost(e, name, limitOf(e, clone, "clone-max", 3))
  PromotableOf(clone, name) =>
    keepsLimits(e, CloneOf(clone, name))
      and size(nodesOf(e.final, name, promoted)) <= limitOf(e, clone, "promoted-max", 1)
      and waitsFor(e, actionsOf(e, Promote, name), actionsOf(e, Demote, name) + actionsOf(e, Start, name))
  _ => true
}

fn atMost(e: Execution, name: text, most: int): bool =
  size(nodesOf(e.final, name, 0)) <= most and waitsFor(e, actionsOf(e, Start, name), actionsOf(e, Stop, name))

fn keepsLocation(e: Execution, fact: Fact): bool = match fact {
  Prefers(name, node, score) => keepsLocation(e, PrefersAs(name, unknown, node, score))
  PrefersAs(name, role, node, score) => score > -infinity or no r in leaves(e, name): node in nodesOf(e.final, r, role)
  NodeAttribute(node, "standby", Yes) => no c in e.final: c.node == node
  NodeAttribute(node, "#utilization:cpu", Number(capacity)) =>
    sum([limitOf(e, c.name, "#utilization:cpu", 0) for c in e.final where c.node == node]) <= capacity
  Meta(name, "target-role", role) where role == Word("stopped") => no c in e.final: c.name in leaves(e, name)
  _ => true
}

fn keepsColocation(e: Execution, fact: Fact): bool = match fact {
  With(dependent, primary, score) => keepsColocation(e, WithAs(dependent, 0, primary, 0, score, "#uname"))
  WithAs(dependent, role, primary, primaryRole, score, _) =>
    forall d in leaves(e, dependent), p in leaves(e, primary):
      if score >= infinity then nodesOf(e.final, d, role) subset nodesOf(e.final, p, primaryRole)
      else score > -infinity or not nodesOf(e.final, d, role) meets nodesOf(e.final, p, primaryRole)
  GroupOf(_, members) =>
    forall i in drop(indices(members), 1): keepsColocation(e, With(members[i], members[i - 1], infinity))
  _ => true
}

fn keepsOrder(e: Execution, fact: Fact): bool = match fact {
  Before(one, next) => forall f in leaves(e, one), n in leaves(e, next): isOrdered(e, f, 0, n)
  BeforeAs(one, a, next, b, Mandatory, true) where a == taskPromote and b == taskStart =>
    forall f in leaves(e, one), n in leaves(e, next): isOrdered(e, f, promoted, n)
  GroupOf(_, members) => forall i in drop(indices(members), 1): isOrdered(e, members[i - 1], 0, members[i])
  _ => true
}

/// `next` is active only if `one` has its role. It starts after `one` enters that role, and stops before `one` leaves it.
fn isOrdered(e: Execution, one: text, role: int, next: text): bool =
  (nodesOf(e.final, next, 0) == {} or nodesOf(e.final, one, role) != {})
    and waitsFor(e, actionsOf(e, Start, next), actionsOf(e, if role == promoted then Promote else Start, one))
    and (
      actionsOf(e, MigrateTo, next) != {}
        or waitsFor(e, actionsOf(e, if role == promoted then Demote else Stop, one), actionsOf(e, Stop, next))
    )

/// A node that is lost, or on which a stop has failed, is fenced before any start or promotion. Without quorum there is neither.
fn keepsFencing(e: Execution, fact: Fact): bool = match fact {
  NodeLost(node) => node in fencedNodes(e) and waitsFor(e, activations(e), { OnNode(Fence, node) })
  Exited(_, node, task, _, _) where task == taskStop => keepsFencing(e, NodeLost(node))
  WithoutQuorum => activations(e) == {} and e.final == {}
  _ => true
}

fn justifiesFencing(e: Execution, fact: Fact, node: text): bool = match fact {
  NodeLost(n) => n == node
  Exited(_, n, task, _, _) where task == taskStop => n == node
  NeedsTicket(name, role, "fence") => isRevoked(e) and exists r in leaves(e, name): node in nodesOf(e.initial, r, role)
  _ => false
}

fn isRevoked(e: Execution): bool = no f in e.facts: f is TicketGranted(_)

fn keepsTicket(e: Execution, fact: Fact): bool = match fact {
  NeedsTicket(name, role, _) =>
    states(e, TicketGranted(false))
      or forall r in leaves(e, name): actionsOf(e, if role == promoted then Promote else Start, r) == {}
  NeedsNoTicket(name, role, _) => isRevoked(e) or forall r in leaves(e, name): nodesOf(e.final, r, role) == {}
  _ => true
}

fn keepsLossPolicy(e: Execution, fact: Fact): bool = match fact {
  NeedsTicket(name, role, loss) where isRevoked(e) => forall r in leaves(e, name): appliesLoss(e, r, role, loss)
  NeedsTicket(name, role, _) where states(e, TicketGranted(true)) =>
    forall r in leaves(e, name): nodesOf(e.final, r, role) == {}
  _ => true
}

fn appliesLoss(e: Execution, name: text, role: int, loss: text): bool = match loss {
  "freeze" => nodesOf(e.final, name, role) == nodesOf(e.initial, name, role)
  "fence" where not states(e, Property("stonith-enabled", No)) => nodesOf(e.initial, name, role) subset fencedNodes(e)
  _ where role == promoted and loss in { "demote", "" } =>
    nodesOf(e.final, name, role) == {} and actionsOf(e, Stop, name) == {}
  _ => nodesOf(e.final, name, 0) == {}
}
