/// Builds the nodes of a CIB, with their attributes and operation history, from a list of facts.

use policy/cib: FailCountEntry, History, NodeEntry, NodeStateEntry, OpHistoryEntry, Promotion, ResourceEntry
use policy/models/facts: Fact, Setting, settingValue
use policy/ocf: exitError, exitNotRunning, exitOk, exitPromoted, statusDone, statusPending, taskMigrateTo, taskMonitor,
  taskPromote, taskStart
use policy/state: promoted, stopped
use policy/values: NameValueSet

fn valueSet(name: text, value: Setting): NameValueSet =
  NameValueSet(rule: Known(true), values: { name: settingValue(value) })

fn clusterNodes(facts: list<Fact>): list<text> =
  if exists f in facts: f is ThirdNode then ["n1", "n2", "n3"] else ["n1", "n2"]

fn nodeEntries(resources: list<ResourceEntry>, facts: list<Fact>): list<NodeEntry> =
  [nodeEntry(resources, facts, node, "cluster") for node in clusterNodes(facts)]
    + [
      nodeEntry(resources, facts, r.name, if exists f in facts: f == RemoteNode(r.name) then "remote" else "container")
      for r in resources
      where r.type == "remote"
      by r.name
    ]

fn nodeEntry(resources: list<ResourceEntry>, facts: list<Fact>, node: text, kind: text): NodeEntry {
  var entry = NodeEntry(
    name: node,
    permanent: [valueSet("#uname", Word(node)), valueSet("#kind", Word(kind))],
    transient: [],
    failures: [],
    promotions: [],
    health: [],
    nodeState: None
  )
  var status = NodeStateEntry(
    member: 1,
    online: 1,
    join: "member",
    expected: Some("member"),
    histories: historiesOn(resources, facts, node, kind)
  )
  for fact in facts {
    match fact {
      NodeAttribute(n, "#health", value) where n == node => entry.health := append(entry.health, settingValue(value))
      NodeAttribute(n, name, value) where n == node => entry.permanent := append(entry.permanent, valueSet(name, value))
      FailCount(name, n, count) where n == node => entry.failures := append(
        entry.failures,
        FailCountEntry(name: name, number: None, count: count, last: Some(900))
      )
      PromotionScore(name, n, score) where n == node => entry.promotions := append(
        entry.promotions,
        Promotion(name: name, number: None, score: score)
      )
      NodeLost(n) where n == node => status := status with { member: 0, online: 0, join: "down" }
      NodeOff(n) where n == node => status := NodeStateEntry(
        member: 0,
        online: 0,
        join: "down",
        expected: Some("down"),
        histories: []
      )
      NodeStatus(n, member, online, join, expected) where n == node => status := status with {
        member: member,
        online: online,
        join: join,
        expected: Some(expected)
      }
      _ => ignore "it does not describe this node"
    }
  }
  return if exists f in facts: f == NoNodeStatus(node) then entry else entry with { nodeState: Some(status) }
}

/// The operations of each resource on one node.
type Operations = map<text, list<OpHistoryEntry>>

fn historiesOn(resources: list<ResourceEntry>, facts: list<Fact>, node: text, kind: text): list<History> {
  var all: Operations = {}
  for at in indices(facts) {
    match facts[at] {
      Runs(name, n) where n == node => record(all, name, at, activation(resources, name, false))
      Leads(name, n) where n == node => record(all, name, at, activation(resources, name, true))
      Exited(name, n, task, interval, code) where n == node => {
        let leads = interval > 0 and exists f in facts: f == Leads(name, n)
        let idle = exists f in facts: f == Monitored(name, interval, stopped)
        record(
          all,
          name,
          at,
          [
            outcome(
              task,
              interval,
              code,
              if leads then exitPromoted else if idle then exitNotRunning else usualCode(task, interval)
            )
          ]
        )
      }
      Ended(name, n, task, interval, status) where n == node => record(
        all,
        name,
        at,
        [outcome(task, interval, exitError, usualCode(task, interval)) with { status: status }]
      )
      Migrated(name, task, code) where node == (if task == taskMigrateTo then "n1" else "n2") => record(
        all,
        name,
        at,
        [outcome(task, 0, abs(code), exitOk) with { status: min(0, code), source: Some("n1"), target: Some("n2") }]
      )
      _ => ignore "it is no operation on this node"
    }
  }
  for r in resources {
    let fits = kind == "cluster" or r.type != "remote" and node not in { "x-0", "x-1" }
    let bundled = if r.parent is Some(p) then resources[p].name in { "x-clone", "x-master" } else false
    let probed = no f in facts: f is NothingProbed or f is Unprobed(_, _) and f == Unprobed(r.name, node)
    if r.members == [] and r.name not in all and fits and probed and not bundled {
      record(all, r.name, -1, [outcome(taskMonitor, 0, exitNotRunning, exitNotRunning)])
    }
  }
  return [historyOf(resources, facts, name, node, entries) for name, entries in all]
}

fn usualCode(task: text, interval: int): int = if task == taskMonitor and interval == 0 then exitNotRunning else exitOk

fn outcome(task: text, interval: int, code: int, expected: int): OpHistoryEntry =
  OpHistoryEntry(
    task: task,
    interval: 1_000 * interval,
    status: statusDone,
    code: code,
    expected: expected,
    call: 0,
    changed: None,
    isLastFailure: code != expected,
    source: None,
    target: None,
    parameters: Same
  )

/// A start, perhaps a promotion, and the first result of each recurring monitor for the resulting role.
fn activation(resources: list<ResourceEntry>, name: text, leads: bool): list<OpHistoryEntry> {
  var all = [outcome(task, 0, exitOk, exitOk) for task in [taskStart, taskPromote] where leads or task == taskStart]
  let code = if leads then exitPromoted else exitOk
  for r in [one for one in resources where one.name == name] {
    let monitors = [
      o
      for o in r.operations
      where o.interval > 0 and o.role != stopped and leads == (o.role == promoted)
    ]
    all := all + [outcome(taskMonitor, o.interval div 1_000, code, code) for o in monitors]
  }
  return all
}

/// Appends the operations of the fact with the index `at`, and gives them their call IDs and times.
fn record(inout all: Operations, name: text, at: int, entries: list<OpHistoryEntry>) {
  for entry in entries {
    let earlier = get(all, name) ?? []
    let numbered =
      if entry.status == statusPending then entry with { call: -1, isLastFailure: false }
      else entry with { call: size(earlier) + 1 }
    all[name] := append(earlier, numbered with { changed: Some(880 + at) })
  }
}

fn historyOf(
  resources: list<ResourceEntry>,
  facts: list<Fact>,
  name: text,
  node: text,
  entries: list<OpHistoryEntry>
): History {
  var history = History(
    name: name,
    number: None,
    class: first([r.class for r in resources where r.name == name]) ?? "ocf",
    provider: "pacemaker",
    type: first([r.type for r in resources where r.name == name]) ?? "Dummy",
    entries: entries
  )
  for fact in facts {
    match fact {
      RecordedAs(r, n, instance) where r == name and n == node => history.number := Some(instance)
      ChangedSinceStart(r, change) where r == name => history.changedSinceStart := Some(change)
      AgentChanged(r) where r == name => history.type := "Stateful"
      Changed(r, interval, change) where r == name => history.entries := [
        if o.interval == 1_000 * interval and o.code != exitNotRunning then o with { parameters: change } else o
        for o in history.entries
      ]
      _ => ignore "it does not describe this history"
    }
  }
  return history
}
