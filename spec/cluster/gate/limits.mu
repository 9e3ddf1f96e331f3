/// What the configuration allows a resource, as `cluster/gate` needs it. It is read from the CIB, without the scheduler's state.

use policy/cib: Cib, Location, NodeEntry, ResourceEntry, Ticket
use policy/constraints/unowned: Opposites, oppositesIn, unownedIn
use policy/ocf: taskMonitor, taskStop
use policy/scores: infinity
use policy/state: promoted, started, stopped
use policy/unpack/nodes: attributesOf
use policy/unpack/resources: isGloballyUnique
use policy/values: RuleContext, Value, boolValue, emptyContext, holdsOn, merged, scoreValue, textValue
use cluster/recovery: lineage
use cluster/ticket-loss: dependencies

/// - `numbers`: the instances of a globally unique clone, or else only `None`.
/// - `most`: by role, how many nodes may have one of these started, and how many instances in all may be promoted.
/// - `isCounted`: `most` applies. It does not to a fence device, to a resource that may start before a fencing (`requires`), or to one
///   that is found and stopped through its `container`.
/// - `isCountedOnline`: `most` applies at least to the nodes that are online. `requires` does not lift that.
/// - `recoverable`: the highest role that `no-quorum-policy` lets a partition without quorum recover.
/// - `locations`, `tickets`, `unowned`, `opposites`: the constraints on the resource and on its parents.
type Limits = {
  numbers: set<int?>,
  most: map<int, int>,
  isCounted: bool,
  isCountedOnline: bool,
  fencing: bool,
  needsQuorum: bool,
  recoverable: int,
  probes: bool,
  locations: list<Location>,
  tickets: list<Ticket>,
  unowned: list<Ticket>,
  opposites: list<Opposites>
}

/// The limits of a configured primitive.
fn limitsOf(cib: Cib, name: text): Limits {
  let family = lineage(cib, min([e for e in indices(cib.resources) where cib.resources[e].name == name]))
  let entry = cib.resources[max(family)]
  let top = cib.resources[min(family)]
  let clone = metaAttributes(cib, { min(family) })
  let instances = if top.variant == Clone then max(0, scoreValue(clone, "clone-max", size(cib.nodes))) else 1
  let isUnique = top.variant == Clone and isGloballyUnique(cib, top, clone)
  let isPromotable = top.variant == Clone and boolValue(clone, "promotable", false)
  let meta = clone + metaAttributes(cib, family)
  let requires = textValue(meta, "requires", "")
  let fencing = isFencingEnabled(cib)
  let isCountedOnline = entry.class != "stonith" and "#container" not in meta
  return Limits(
    numbers: if isUnique then { Some(i) for i in [0 .. instances - 1] } else { None },
    most: {
      started: if isUnique then 1 else instances,
      promoted: if isPromotable then max(0, scoreValue(clone, "promoted-max", scoreValue(clone, "master-max", 1)))
      else 0
    },
    isCountedOnline: isCountedOnline,
    isCounted: isCountedOnline and not (fencing and requires in { "quorum", "nothing" }),
    fencing: fencing,
    needsQuorum: requires != "nothing" and quorumPolicyOf(cib) != "ignore",
    recoverable: recoverableRole(cib),
    probes: boolValue(merged(cib.settings, emptyContext), "enable-startup-probes", true),
    locations: locationsOn(cib, family),
    tickets: [t for t in dependencies(cib) where t.resource in family],
    unowned: [t for t in unownedIn(cib) where t.resource in family],
    opposites: [o for o in oppositesIn(cib) where o.waiter.resource in family]
  )
}

fn isFencingEnabled(cib: Cib): bool {
  let options = merged(cib.settings, emptyContext)
  return boolValue(options, "fencing-enabled", boolValue(options, "stonith-enabled", true))
}

fn quorumPolicyOf(cib: Cib): text = textValue(merged(cib.settings, emptyContext), "no-quorum-policy", "stop")
fn recoverableRole(cib: Cib): int = get({ "freeze": promoted, "demote": started }, quorumPolicyOf(cib)) ?? stopped

fn contextOf(entry: ResourceEntry): RuleContext =
  emptyContext with { class: entry.class, provider: entry.provider, type: entry.type }

/// The meta-attributes of the innermost of these nested resources.
fn metaAttributes(cib: Cib, family: set<int>): map<text, Value> {
  let context = contextOf(cib.resources[max(family)])
  var all = merged(cib.resourceDefaults, context)
  for e in family { all := all + merged(cib.resources[e].meta, context) }
  return all
}

/// The values of `on-fail` among the operations of one name. An empty text stands for the default.
fn onFailValues(cib: Cib, entry: ResourceEntry, task: text): set<text> {
  let context = contextOf(entry) with { operation: task }
  let usual = textValue(merged(cib.operationDefaults, context), "on-fail", "")
  let own = {
    textValue(merged(o.blocks, context) + o.values, "on-fail", usual)
    for o in entry.operations
    where o.name == task
  }
  return if own == {} or task == taskMonitor then own + { usual } else own
}

/// Whether an action, as opposed to a recurring monitor, has `on-fail=ignore`, or is a stop that the resource's container completes.
fn isFailureWaived(cib: Cib, name: text, task: text): bool {
  let named = [e for e in indices(cib.resources) where cib.resources[e].name == name]
  if named == [] { return false }
  let entry = cib.resources[named[0]]
  let context = contextOf(entry) with { operation: task, interval: 0 }
  let own =
    first([merged(o.blocks, context) + o.values for o in entry.operations where o.name == task and o.interval == 0])
      ?? {}
  return
    textValue(merged(cib.operationDefaults, context) + own, "on-fail", "") in { "ignore", "nothing" }
      or task == taskStop and "#container" in metaAttributes(cib, lineage(cib, named[0]))
}

fn locationsOn(cib: Cib, family: set<int>): list<Location> {
  var all: list<Location> = []
  for constraint in cib.constraints {
    if constraint is RscLocation(l) and l.resource in family { all := append(all, l) }
  }
  return all
}

/// The score that a location gives a node in every role, if it applies there.
fn scoreOn(l: Location, node: NodeEntry): int? {
  let attributes = attributesOf(node)
  if l.role in { stopped, promoted } or not holdsOn(l.rule, attributes) { return None }
  return match l.attribute {
    None => Some(l.score)
    Some(name) => if name in attributes then attributes[name].score else None
  }
}

/// Whether `resource-discovery=exclusive` confines the resource to other nodes.
fn isConfinedElsewhere(limits: Limits, node: NodeEntry): bool {
  let exclusive = [l for l in limits.locations where l.discovery == "exclusive"]
  return exclusive != [] and forall l in exclusive: scoreOn(l, node) == None
}

fn isBannedFrom(limits: Limits, node: NodeEntry): bool =
  isConfinedElsewhere(limits, node) or exists l in limits.locations: scoreOn(l, node) ?? 0 <= -infinity

fn isProbedOn(limits: Limits, node: NodeEntry): bool =
  limits.probes
    and not isConfinedElsewhere(limits, node)
    and no l in limits.locations: l.discovery == "never" and scoreOn(l, node) != None
