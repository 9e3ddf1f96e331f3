/// Builds a CIB for two nodes from a choice of features, and the commands that exercise them.

use policy/cib: Location, Operation, Promotion, ResourceEntry, Ticket
use policy/ocf: taskMonitor
use policy/state: promoted, unpromoted, unknown
use policy/values: NameValueSet, Value
use cluster/messages: Cluster, booleanValue
use cluster/models/cibs: preferring, redefined, requiringUnfencing, set, sized, value, withQuorumPolicy

/// - `promotion`: none, or by `score` or by `location`. With it or with `notification`, the resource `web` is cloned.
/// - `group`: `web` is followed by `address`.
/// - `ticket`: none, a loss policy, or `opposite`, which adds the resource `replica` for a site without the ticket.
///   With `opposite role`, only the promoted role needs the ticket, and `Relocate` moves `replica` before the grant.
/// - `change`: none, or a parameter that needs a `restart` or a `reload`.
/// - `failing`: the operation of `web` that fails its first two times, on node 1 or `everywhere`, with `onFail`.
/// - `slowNode`: the node whose agents end last.
type Features = {
  promotion: text = "none",
  migration: bool = false,
  notification: bool = false,
  group: bool = false,
  ticket: text = "none",
  unfencing: bool = false,
  quorumPolicy: text = "stop",
  onFail: text = "default",
  failureTimeout: bool = false,
  change: text = "none",
  failing: text = "none",
  everywhere: bool = false,
  slowNode: int = 1
}

/// `Relocate` is one edit that prefers node 2, and changes the parameter. `Perish`: `web` dies. `PassTime`: all failures so far expire.
type Errand = Refresh | GrantTicket | Perish | PassTime | Relocate | RevokeTicket

fn errandsFor(f: Features): list<Errand> {
  if f.ticket == "opposite role" { return [Relocate, GrantTicket, RevokeTicket] }
  let all: list<Errand> = [Refresh, GrantTicket, Perish, Relocate, PassTime, RevokeTicket]
  return [
    e
    for e in all
    where match e {
      Refresh => f.failing == "probe"
      Perish => f.failing == taskMonitor
      PassTime => f.failureTimeout
      Relocate => true
      _ => f.ticket != "none"
    }
  ]
}

fn isCloned(f: Features): bool = f.promotion != "none" or f.notification
fn hasReplica(f: Features): bool = f.ticket in { "opposite", "opposite role" }
/// The role that depends on the ticket.
fn ticketRole(f: Features): int =
  if f.promotion != "none" and f.ticket in { "demote", "fence", "opposite role" } then promoted else unknown
/// An instance can migrate only if its clone leaves a node free.
fn instancesOf(f: Features): int = if isCloned(f) and not f.migration then 2 else 1

fn numeric(n: int): Value = value("", None, Some(n)) with { score: Some(n), number: Some(n) }

fn operationsOf(f: Features): list<Operation> {
  let values: map<text, Value> = if f.onFail == "default" then {} else { "on-fail": value(f.onFail, None, None) }
  let one = Operation(
    name: if f.failing == "probe" then taskMonitor else f.failing,
    interval: 0,
    role: unknown,
    values: values,
    blocks: []
  )
  if f.failing != taskMonitor { return if values == {} then [] else [one] }
  return [
    one with { interval: 1_000 * (1 + role), role: role }
    for role in if f.promotion == "none" then [unknown] else [unpromoted, promoted]
  ]
}

/// Puts resources into a new group or clone, which comes first.
fn wrapped(inner: list<ResourceEntry>, parent: ResourceEntry): list<ResourceEntry> =
  [parent with { members: [e + 1 for e in indices(inner) where inner[e].parent == None] }]
    + [r with { parent: Some((r.parent ?? -1) + 1), members: [m + 1 for m in r.members] } for r in inner]

fn resourcesWith(f: Features, plain: ResourceEntry): list<ResourceEntry> {
  let meta: list<NameValueSet> =
    set({ "allow-migrate": booleanValue(f.migration) })
      + (if f.failureTimeout then set({ "failure-timeout": numeric(5_000) }) else [])
  var all = [plain with { meta: meta, operations: operationsOf(f) }]
  if f.group {
    all := wrapped(append(all, plain with { name: "address", meta: meta }), plain with { name: "site", variant: Group })
  }
  let options = {
    "promotable": booleanValue(f.promotion != "none"),
    "notify": booleanValue(f.notification),
    "clone-max": numeric(instancesOf(f))
  }
  if isCloned(f) {
    all := wrapped(all, plain with { name: "webs", variant: Clone, meta: set(options) })
  }
  return
    if hasReplica(f)
      then append(all, plain with { name: "replica", meta: if f.ticket == "opposite" then plain.meta else meta })
    else all
}

/// The cluster before and after `Relocate`.
fn clusterWith(f: Features, relocated: bool): Cluster {
  let best = if relocated then 1 else 0
  var cluster = withQuorumPolicy(sized(2), f.quorumPolicy)
  cluster.cib.resources := resourcesWith(f, cluster.cib.resources[0])
  preferring(cluster, 0, cluster.cib.nodes[best].name)
  if cluster.cib.constraints[0] is RscLocation(l) and f.promotion == "location" {
    let forPromotion: Location = l with { role: promoted }
    cluster.cib.constraints := [RscLocation(l), RscLocation(forPromotion)]
  }
  for h in if f.promotion == "score" then [0, 1]
  else [] {
    cluster.cib.nodes[h].promotions := [
      Promotion(name: name, number: None, score: if h == best then 500 else 5)
      for name in ["web", "address"]
    ]
  }
  let ticket = Ticket(
    ticket: "shop",
    resource: 0,
    role: ticketRole(f),
    loss: get({ "opposite": "stop", "opposite role": "demote" }, f.ticket) ?? f.ticket
  )
  if f.ticket != "none" {
    cluster.cib.constraints := append(cluster.cib.constraints, RscTicket(ticket))
  }
  if hasReplica(f) {
    cluster.cib.constraints := append(
      cluster.cib.constraints,
      Unowned(ticket with { resource: size(cluster.cib.resources) - 1, role: unknown })
    )
  }
  if f.ticket == "opposite role" {
    preferring(cluster, size(cluster.cib.resources) - 1, cluster.cib.nodes[best].name)
  }
  if f.unfencing { requiringUnfencing(cluster) }
  return if relocated and f.change != "none" then redefined(cluster, "changed") else cluster
}
