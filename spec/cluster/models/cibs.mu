/// Small CIBs for the controller's models.

use policy/cib: Cib, Location, NodeEntry, Operation, Order, Promotion, ResourceEntry, Ticket
use policy/ocf: taskMonitor, taskPromote, taskStart
use policy/state: promoted, promotableRoles, unknown
use policy/values: NameValueSet, Rule, Value
use cluster/messages: Cluster

const whenever: Rule = Known(true)
fn value(t: text, truth: bool?, ms: int?): Value =
  Value(text: t, truth: truth, score: None, ms: ms, number: None, thousandths: None)
fn set(values: map<text, Value>): list<NameValueSet> = [NameValueSet(rule: whenever, values: values)]

fn trialNode(name: text): NodeEntry =
  NodeEntry(
    name: name,
    permanent: set({ "#uname": value(name, None, None) }),
    transient: [],
    failures: [],
    promotions: [],
    health: [],
    nodeState: None
  )

/// A CIB with one resource, `web`, that may run on any node. `watched` lists the intervals of its monitors.
fn trial(names: list<text>, fencing: bool, watched: list<int>): Cib =
  Cib(
    now: 0,
    quorate: false,
    panics: false,
    coordinator: None,
    settings: set({ "stonith-enabled": value("", Some(fencing), None), "have-watchdog": value("", Some(true), None) }),
    resourceDefaults: [],
    operationDefaults: [],
    nodes: [trialNode(n) for n in names],
    resources: [
      ResourceEntry(
        name: "web",
        variant: Primitive,
        parent: None,
        members: [],
        class: "ocf",
        provider: "muster",
        type: "Trial",
        meta: [],
        operations: [Operation(name: taskMonitor, interval: i, role: unknown, values: {}, blocks: []) for i in watched]
      )
    ],
    constraints: [],
    tickets: {}
  )

fn cluster(fencing: bool, watched: list<int>): Cluster =
  Cluster(source: "", cib: trial(["a", "b", "c"], fencing, watched), hosts: { 1: 0, 2: 1, 3: 2 })

const fourHosts: map<Node, int> = { 1: 0, 2: 1, 3: 2, 4: 3 }

/// The fenced cluster with one to four nodes.
fn sized(count: int): Cluster =
  Cluster(
    source: "",
    cib: trial(take(["a", "b", "c", "d"], count), true, []),
    hosts: { n: h for n, h in fourHosts where h < count }
  )

fn withOption(given: Cluster, name: text, on: bool): Cluster =
  given with { cib: given.cib with { settings: set({ name: value("", Some(on), None) }) + given.cib.settings } }

/// A cluster without resources, in which only the configuration is left to explore.
fn bare(count: int): Cluster = sized(count) with { cib: sized(count).cib with { resources: [] } }

/// `web` as a promotable clone, which every node may promote.
fn promotable(given: Cluster, notify: bool): Cluster {
  let web = given.cib.resources[0]
  let meta = set({ "promotable": value("", Some(true), None), "notify": value("", Some(notify), None) })
  return given with {
    cib: given.cib with {
      nodes: [n with { promotions: [Promotion(name: "web", number: None, score: 5)] } for n in given.cib.nodes],
      resources: [web with { name: "webs", variant: Clone, members: [1], meta: meta }, web with { parent: Some(0) }]
    }
  }
}

/// `web` depends on the ticket `shop`.
fn ticketed(given: Cluster, loss: text): Cluster =
  given with {
    cib: given.cib with { constraints: [RscTicket(Ticket(ticket: "shop", resource: 0, role: unknown, loss: loss))] }
  }

/// `web` has a recurring monitor.
fn monitored(given: Cluster): Cluster =
  given with { cib: given.cib with { resources: cluster(true, [1_000]).cib.resources } }

/// Sets a meta-attribute of `web`.
fn withResourceOption(inout given: Cluster, name: text, setting: Value) {
  for r in [
    r
    for r in indices(given.cib.resources)
    where given.cib.resources[r].name == "web"
  ] { given.cib.resources[r].meta := set({ name: setting }) + given.cib.resources[r].meta }
}
fn unmanaged(given: Cluster): Cluster = withResourceOption(given, "is-managed", value("false", Some(false), None))
/// `web` has other parameters. The meta-attribute `definition` labels them (see `cluster/disruptions`).
fn redefined(given: Cluster, label: text): Cluster = withResourceOption(given, "definition", value(label, None, None))

/// Adds the resource `address`, which starts after the promotion of the clone.
fn withAddress(given: Cluster): Cluster = withAddressAfter(given, taskPromote)
fn withAddressAfter(inout given: Cluster, task: text) {
  given.cib.resources := append(given.cib.resources, cluster(true, []).cib.resources[0] with { name: "address" })
  let order = Order(
    name: "order",
    first: 0,
    firstTask: task,
    next: size(given.cib.resources) - 1,
    nextTask: taskStart,
    kind: Mandatory,
    symmetrical: None,
    requireAll: true
  )
  given.cib.constraints := [RscOrder(order)]
}

/// Adds an unrelated resource whose start never ends.
fn withStuck(given: Cluster): Cluster =
  given with {
    cib: given.cib with { resources: append(given.cib.resources, given.cib.resources[0] with { name: "stuck" }) }
  }

fn withDisabled(given: Cluster, device: text): Cluster {
  let entry = given.cib.resources[0] with {
    name: device,
    class: "stonith",
    meta: set({ "target-role": value("stopped", None, None) })
  }
  return given with { cib: given.cib with { resources: append(given.cib.resources, entry) } }
}

/// Every resource requires unfencing.
fn requiringUnfencing(inout given: Cluster) {
  given.cib.resourceDefaults := set({ "requires": value("unfencing", None, None) })
}

fn inMaintenance(given: Cluster, host: int): Cluster {
  var changed = given
  changed.cib.nodes[host].permanent :=
    set({ "maintenance": value("true", Some(true), None) }) + given.cib.nodes[host].permanent
  return changed
}

fn frozen(given: Cluster): Cluster = withQuorumPolicy(given, "freeze")
fn withQuorumPolicy(given: Cluster, policy: text): Cluster =
  given with {
    cib: given.cib with { settings: set({ "no-quorum-policy": value(policy, None, None) }) + given.cib.settings }
  }

/// Sets the promotable clone's target role to unpromoted.
fn unpromoted(given: Cluster): Cluster {
  var cib = given.cib
  cib.resources[0].meta := cib.resources[0].meta + set({ "target-role": value("unpromoted", None, None) })
  return given with { cib: cib }
}

/// `web` as a promotable clone whose promoted role depends on the ticket `shop`, with `loss-policy=fence`.
fn promotionTicketed(given: Cluster, notify: bool): Cluster {
  var cluster = promotable(given, notify)
  cluster.cib.constraints := [RscTicket(Ticket(ticket: "shop", resource: 0, role: promoted, loss: "fence"))]
  return cluster
}

/// Lowers `clone-max` of the promotable clone to 1.
fn withOneInstance(inout given: Cluster) {
  given.cib.resources[0].meta :=
    set({ "clone-max": value("1", None, None) with { score: Some(1), number: Some(1) } }) + given.cib.resources[0].meta
}

/// The first resource prefers the node `b`.
fn preferringB(given: Cluster): Cluster = preferring(given, 0, "b")
fn preferring(inout given: Cluster, resource: int, node: text) {
  let rule: Rule = Attribute(name: "#uname", test: Equal, than: value(node, None, None), as: Text)
  let location = Location(
    name: node,
    resource: resource,
    role: unknown,
    rule: rule,
    score: 100,
    attribute: None,
    discovery: "always"
  )
  given.cib.constraints := append(given.cib.constraints, RscLocation(location))
}

/// The promotable `web` has a monitor for each role.
fn monitoredByRole(inout given: Cluster) {
  given.cib.resources[1].operations := [
    Operation(name: taskMonitor, interval: 1_000 * role, role: role, values: {}, blocks: [])
    for role in promotableRoles
  ]
}

/// Adds an operation with this `on-fail` to the last resource.
fn withOnFail(inout cluster: Cluster, task: text, interval: int, policy: text) {
  let e = size(cluster.cib.resources) - 1
  let values = { "on-fail": value(policy, None, None) }
  cluster.cib.resources[e].operations := append(
    cluster.cib.resources[e].operations,
    Operation(name: task, interval: interval, role: unknown, values: values, blocks: [])
  )
}
