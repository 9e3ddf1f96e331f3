/// What a transition has to do, beside the rules that it must not break. Like those, they share no code with the scheduler.

use policy/models/facts: Fact
use policy/models/plans: PlannedAction
use policy/models/rules: Execution, actionsOf, fencedNodes, leaves, nodesOf, states, waitsFor
use policy/models/status: clusterNodes
use policy/ocf: exitError, exitOk, exitUnknown, taskMigrateFrom, taskMigrateTo, taskMonitor, taskStart
use policy/scores: infinity
use policy/state: Task, promoted, stopped

fn has(e: Execution, action: PlannedAction): bool = action in e.earlier
fn isActivated(e: Execution, name: text, node: text): bool =
  exists task in { Start, MigrateFrom, Promote, Demote }: has(e, Do(task, name, node))

/// A copy that takes a role gets the monitor of that role afterwards, and no other.
fn isMonitored(e: Execution, fact: Fact): bool = match fact {
  Monitored(name, interval, role) where role != stopped =>
    forall c in e.final:
      c.name == name and isActivated(e, name, c.node)
        implies has(e, Every(interval, name, c.node)) == (c.leads == (role == promoted))
          and waitsFor(
            e,
            { Every(interval, name, c.node) } & keys(e.earlier),
            { Do(Start, name, c.node) } & keys(e.earlier)
          )
  _ => true
}

/// No resource starts before it has been probed on each node that is up.
fn isProbedFirst(e: Execution, fact: Fact): bool = match fact {
  Unprobed(name, node) where not states(e, NodeLost(node)) =>
    has(e, Do(Monitor, name, node)) and waitsFor(e, actionsOf(e, Start, name), { Do(Monitor, name, node) })
  _ => true
}

/// A copy that has failed, or runs with other parameters, does not stay as it is.
fn isRecovered(e: Execution, fact: Fact): bool = match fact {
  Exited(name, node, task, _, code) where code == exitError and task in { taskStart, taskMonitor } =>
    isEnded(e, name, node)
  Changed(name, 0, Restarting) => forall node in nodesOf(e.initial, name, 0): isEnded(e, name, node)
  Changed(name, 0, Reloadable) =>
    forall node in nodesOf(e.initial, name, 0): isEnded(e, name, node) or has(e, Do(Reload, name, node))
  AgentChanged(name) => forall node in nodesOf(e.initial, name, 0): isEnded(e, name, node)
  Migrated(name, task, code) where task == taskMigrateFrom =>
    isEnded(e, name, "n1") and (code == exitOk or isEnded(e, name, "n2"))
  Migrated(name, _, code) where code == exitError => isEnded(e, name, "n1")
  _ => true
}
fn isEnded(e: Execution, name: text, node: text): bool = has(e, Do(Stop, name, node)) or node in fencedNodes(e)

/// A migration goes from its source to its target, and the source is stopped last.
fn migratesInOrder(e: Execution, name: text): bool =
  waitsFor(e, actionsOf(e, MigrateFrom, name), actionsOf(e, MigrateTo, name))
    and (
      actionsOf(e, MigrateTo, name) == {} or actionsOf(e, MigrateFrom, name) != {} and actionsOf(e, Stop, name) != {}
    )
    and waitsFor(e, actionsOf(e, Stop, name), actionsOf(e, MigrateFrom, name))

/// The copies that stay are notified before and after each action of their clone.
fn isNotified(e: Execution, fact: Fact): bool = match fact {
  Meta(clone, "notify", Yes) =>
    forall name in leaves(e, clone), task in { Start, Stop, Promote, Demote }, c in e.final & e.initial:
      c.name == name and actionsOf(e, task, name) != {} and not has(e, Do(Stop, name, c.node))
        implies has(e, Notice("post", task, name, c.node))
          and waitsFor(e, actionsOf(e, task, name), { Notice("pre", task, name, c.node) })
          and waitsFor(e, { Notice("post", task, name, c.node) }, actionsOf(e, task, name))
  _ => true
}

/// Without a constraint that forbids it, a primitive runs, and a clone has a copy on each usable node, of which one is promoted.
fn isAvailable(e: Execution, fact: Fact): bool {
  let isFree = no f in e.facts: restricts(f)
  let usable = {
    n
    for n in clusterNodes(e.facts)
    where n not in fencedNodes(e) and not states(e, NodeAttribute(n, "standby", Yes))
  }
  return
    not isFree
      or usable == {}
      or match fact {
        Primitives(names) => forall name in names: nodesOf(e.final, name, 0) != {}
        GroupOf(_, members) => forall name in members: nodesOf(e.final, name, 0) != {}
        CloneOf(_, name) => nodesOf(e.final, name, 0) == usable
        PromotableOf(_, name) => nodesOf(e.final, name, 0) == usable and nodesOf(e.final, name, promoted) != {}
        _ => true
      }
}
fn restricts(fact: Fact): bool = match fact {
  Prefers(_, _, score) => score <= -infinity
  PrefersAs(_, _, _, score) => score <= -infinity
  With(_, _, score) => score <= -infinity
  Meta(_, option, _) => option not in { "notify", "ordered", "allow-migrate", "interleave" }
  Migrated(_, task, code) => code == exitUnknown or task == taskMigrateTo and code == exitOk
  _ =>
    fact is WithoutQuorum
      or fact is NeedsTicket(_, _, _)
      or fact is NeedsNoTicket(_, _, _)
      or fact is Property(_, _)
      or fact is ThirdNode
}
