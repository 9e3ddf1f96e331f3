/// Creates resources and clone instances from the CIB. This implements the resource meta-attributes, with their inheritance from
/// parents and rsc_defaults, and the clone options of Pacemaker Explained. Names that begin with # are added by the CIB reader:
/// `#pause` is reconnect_interval, `#container` is the container's CIB entry, and `#former` marks a removed remote node.

use policy/cib: Cib, ResourceEntry
use policy/unpack/replicas: linkReplicas
use policy/scores: infinity
use policy/state: Requires, Options, Resource, SchedulerState, noIndices, stopped, unknown, unpromoted
use policy/values: Value, merged, emptyContext, utilizationOf, scoreValue, durationValue, boolValue, textValue

/// Appends the resource for CIB entry `e`, with all its members or instances.
fn unpackResource(given: SchedulerState, e: int, parent: int?, number: int?, removed: bool): SchedulerState =
  addResource(given, resourceOf(given, e, parent, number) with { removed: removed })

fn addResource(inout work: SchedulerState, resource: Resource) {
  let r = size(work.resources)
  work := work with {
    resources: append(work.resources, resource),
    resourceActions: append(work.resourceActions, noIndices),
    thisWith: append(work.thisWith, noIndices),
    withThis: append(work.withThis, noIndices)
  }
  let entry = work.entries[resource.name]
  work.resourcesOfEntry[entry] := append(work.resourcesOfEntry[entry], r)
  match resource.parent {
    Some(p) => work.resources[p].members := append(work.resources[p].members, r)
    None => work.top := append(work.top, r)
  }
  if resource.remoteNode is Some(h) {
    work.nodes[h].connection := Some(r)
    // With startup-fencing, a remote node is unclean until its state has been seen.
    work.nodes[h].unclean := work.options.startupFencing and work.nodes[h].kind == Remote
  }
  let members = work.cib.resources[resource.entry].members
  if resource.variant == Clone {
    let instance = resourceOf(work, members[0], Some(r), Some(0))
    for i in 0 .. max(1, cloneMax(work, r)) - 1 {
      addResource(work, instance with { number: Some(i) })
    }
  } else {
    for m in members { work := unpackResource(work, m, Some(r), resource.number, resource.removed) }
  }
  work := if resource.variant == Bundle then linkReplicas(work, r) else work
}

/// The initial state of a resource: stopped, unassigned, and allowed on all ordinary nodes if the cluster is symmetric.
fn resourceOf(work: SchedulerState, e: int, parent: int?, number: int?): Resource {
  let entry = work.cib.resources[e]
  let options = work.options
  let meta = metaOf(work, entry, parent)
  let isUnique = match parent {
    Some(p) where work.resources[p].variant != Bundle => work.resources[p].unique
    _ => entry.variant != Clone or isGloballyUnique(work.cib, entry, meta)
  }
  let maintenance = options.maintenance or boolValue(meta, "maintenance", false)
  let device = entry.class == "stonith"
  let connects = nodeOf(work, entry)
  let remote = match connects {
    Some(h) => work.nodes[h].kind == Remote
    None => false
  }
  let promotable = boolValue(meta, "promotable", false) and (entry.variant == Clone or number != None)
  return Resource(
    name: entry.name,
    number: number,
    renamed: false,
    alias: None,
    entry: e,
    variant: entry.variant,
    parent: parent,
    members: [],
    class: entry.class,
    meta: meta,
    utilization: if entry.variant == Primitive then utilizationOf(meta) else {},
    operations: entry.operations,
    managed: not maintenance and boolValue(meta, "is-managed", true),
    blocked: false,
    maintenance: maintenance,
    removed: false,
    failed: false,
    stopIfFailed: false,
    startPending: false,
    unique: isUnique,
    notify: boolValue(meta, "notify", false),
    promotable: promotable,
    migratable: boolValue(meta, "allow-migrate", remote),
    critical: boolValue(meta, "critical", true),
    isFenceDevice: device,
    remoteNode: connects,
    reconnectInterval: durationValue(meta, "#pause", 0),
    container: None,
    contents: [],
    bundle: match parent {
      Some(p) => if work.resources[p].variant == Bundle then parent else work.resources[p].bundle
      None => None
    },
    replicas: [],
    inside: None,
    promotionRanked: false,
    requires: requiresOf(options, textValue(meta, "requires", ""), device or connects != None),
    needsUnfencing: options.unfencing
      and options.fencing
      and not device
      and textValue(meta, "requires", if connects == None then "unfencing" else "quorum") == "unfencing",
    lock: None,
    ignoresFailures: false,
    priority: scoreValue(meta, "priority", 0),
    promotionPriority: 0,
    stickiness: scoreValue(meta, "resource-stickiness", if number != None then 1 else 0),
    threshold: thresholdOf(scoreValue(meta, "migration-threshold", infinity)),
    targetRole: targetRoleOf(meta, promotable),
    role: stopped,
    nextRole: targetRoleOf(meta, promotable),
    active: [],
    probed: {},
    pendingAt: None,
    dangling: [],
    migration: None,
    locations: [],
    exclusive: false,
    discovery: {},
    // A guest's connection follows its container, so it is allowed everywhere even in an opt-in cluster.
    scores: [
      if node.isBundleNode or "#former" in node.attributes or not options.symmetric and (connects == None or remote)
        then None
      else Some(node.score)
      for node in work.nodes
    ],
    counts: noIndices,
    assignedNode: None,
    assigned: false,
    assigning: false
  )
}

/// The node of a connection resource, which has the same name as the resource.
fn nodeOf(work: SchedulerState, entry: ResourceEntry): int? =
  if entry.type != "remote" or entry.provider != "pacemaker" then None
  else first(
    [h for h in indices(work.nodes) where work.nodes[h].name == entry.name and work.nodes[h].kind != ClusterMember]
  )

fn numberOf(value: Value?): int? = match value {
  Some(v) => v.number
  None => None
}

/// Links each primitive to the container that it runs in. The members of groups and clones inherit the setting.
fn linkContainers(given: SchedulerState): SchedulerState {
  var work = given
  for r in indices(given.resources) {
    let containerEntry = numberOf(get(given.resources[r].meta, "#container"))
    if containerEntry != None and given.resources[r].members == [] {
      for c in given.resourcesOfEntry[containerEntry ?? 0] {
        if c != r {
          work.resources[r].container := Some(c)
          work.resources[c].contents := append(work.resources[c].contents, r)
        }
      }
    }
  }
  return work
}

fn thresholdOf(given: int): int = if given < 0 then infinity else given

/// The meta-attributes of a resource. Its own override those of its ancestors, which override rsc_defaults.
fn metaOf(work: SchedulerState, entry: ResourceEntry, parent: int?): map<text, Value> {
  let context = emptyContext with { class: entry.class, provider: entry.provider, type: entry.type }
  let inherited = match parent {
    Some(p) => work.resources[p].meta
    None => {}
  }
  var own = merged(entry.meta, context)
  var ancestor = entry.parent
  while ancestor != None limit 10 {
    let e = work.cib.resources[ancestor ?? 0]
    own := merged(e.meta, context) + own
    ancestor := e.parent
  }
  return inherited + merged(work.cib.resourceDefaults, context) + own
}

/// Whether a clone is globally unique. The default is true if clone-node-max is above 1.
fn isGloballyUnique(cib: Cib, clone: ResourceEntry, meta: map<text, Value>): bool =
  boolValue(meta, "globally-unique", scoreValue(meta, "clone-node-max", 1) > 1) and supportsUniqueClones(cib, clone)

/// Only OCF and fence agents support globally unique clones.
fn supportsUniqueClones(cib: Cib, entry: ResourceEntry): bool =
  if entry.members == [] then entry.class == "ocf" or entry.class == "stonith"
  else forall m in entry.members: supportsUniqueClones(cib, cib.resources[m])

/// The effective `requires`. Fence devices and connections (`device`) default to quorum, because they cannot wait for fencing.
fn requiresOf(options: Options, requires: text, device: bool): Requires {
  if requires == "nothing" { return Nothing }
  if requires == "quorum" { return Quorum }
  if requires == "fencing" { return Fencing }
  if device or requires == "unfencing" and not options.fencing { return Quorum }
  if options.fencing { return Fencing }
  return if options.noQuorumPolicy == Ignore then Nothing else Quorum
}

/// The highest role that target-role allows, or `unknown` if there is no limit.
fn targetRoleOf(meta: map<text, Value>, promotable: bool): int {
  let role = textValue(meta, "target-role", "started")
  if role == "stopped" { return stopped }
  return if promotable and (role == "slave" or role == "unpromoted") then unpromoted else unknown
}

// ---------------------------------------------------------------- clone and group options

/// clone-max, or a bundle's number of replicas. The default is the number of nodes, excluding removed remote nodes and the nodes
/// of bundles that are configured after the clone.
fn cloneMax(work: SchedulerState, clone: int): int {
  let resource = work.resources[clone]
  if resource.variant == Bundle { return size(resource.replicas) }
  if "clone-max" in resource.meta { return max(0, scoreValue(resource.meta, "clone-max", 1)) }
  return max(
    1,
    size(
      [
        h
        for h in work.nodes
        where "#former" not in h.attributes and (not h.isBundleNode or h.connection ?? clone < clone)
      ]
    )
  )
}

/// clone-node-max, which is 1 for an anonymous clone, or a bundle's replicas-per-host.
fn cloneNodeMax(work: SchedulerState, clone: int): int {
  let resource = work.resources[clone]
  if resource.variant == Bundle { return scoreValue(resource.meta, "#replicas-per-host", 1) }
  return if resource.unique then max(0, scoreValue(resource.meta, "clone-node-max", 1)) else 1
}

fn promotedMax(work: SchedulerState, clone: int): int {
  let meta = work.resources[clone].meta
  return max(0, scoreValue(meta, "promoted-max", scoreValue(meta, "master-max", 1)))
}

fn promotedNodeMax(work: SchedulerState, clone: int): int {
  let meta = work.resources[clone].meta
  return max(0, scoreValue(meta, "promoted-node-max", scoreValue(meta, "master-node-max", 1)))
}

/// Whether the members of a group are colocated. They are colocated and ordered unless its deprecated options disable that.
fn colocated(work: SchedulerState, group: int): bool = boolValue(work.resources[group].meta, "collocated", true)
fn ordered(work: SchedulerState, r: int): bool =
  boolValue(work.resources[r].meta, "ordered", work.resources[r].variant == Group)
fn interleaved(work: SchedulerState, clone: int): bool = boolValue(work.resources[clone].meta, "interleave", false)
