/// Creates resources and clone instances from the CIB. This implements the resource meta-attributes, with their inheritance from
/// parents and rsc_defaults, and the clone options of Pacemaker Explained. Names that begin with # are added by the CIB reader.

use policy/cib: Cib, ResourceEntry
use policy/unpack/replicas: withReplicas
use policy/scores: infinity
use policy/state: Need, Options, Resource, Work, nothing, stopped, unknown, unpromoted
use policy/values: Value, merged, nobody, room, score, time, truth, word

/// Appends the resource for CIB entry `e`, with all its members or instances.
fn withResource(given: Work, e: int, parent: int?, number: int?, removed: bool): Work =
  withMade(given, resourceOf(given, e, parent, number) with { removed: removed })

fn withMade(inout work: Work, resource: Resource) {
  let r = size(work.resources)
  work := work with {
    resources: append(work.resources, resource),
    acts: append(work.acts, nothing),
    wishes: append(work.wishes, nothing),
    followers: append(work.followers, nothing)
  }
  let entry = work.entries[resource.name]
  work.namesakes[entry] := append(work.namesakes[entry], r)
  match resource.parent {
    Some(p) => work.resources[p].members := append(work.resources[p].members, r)
    None => work.top := append(work.top, r)
  }
  if resource.connects is Some(h) {
    work.hosts[h].connection := Some(r)
    // With startup-fencing, a remote node is unclean until its state has been seen.
    work.hosts[h].unclean := work.options.startupFencing and work.hosts[h].reach == Remote
  }
  let members = work.cib.resources[resource.entry].members
  if resource.sort == Clone {
    let instance = resourceOf(work, members[0], Some(r), Some(0))
    for i in 0 .. max(1, instances(work, r)) - 1 {
      withMade(work, instance with { number: Some(i) })
    }
  } else {
    for m in members { work := withResource(work, m, Some(r), resource.number, resource.removed) }
  }
  work := if resource.sort == Bundle then withReplicas(work, r) else work
}

/// The initial state of a resource: stopped, unassigned, and allowed on all ordinary nodes if the cluster is symmetric.
fn resourceOf(work: Work, e: int, parent: int?, number: int?): Resource {
  let entry = work.cib.resources[e]
  let options = work.options
  let meta = metaOf(work, entry, parent)
  let isUnique = match parent {
    Some(p) where work.resources[p].sort != Bundle => work.resources[p].unique
    _ => entry.sort != Clone or unique(work.cib, entry, meta)
  }
  let maintenance = options.maintenance or truth(meta, "maintenance", false)
  let device = entry.class == "stonith"
  let connects = nodeOf(work, entry)
  let remote = match connects {
    Some(h) => work.hosts[h].reach == Remote
    None => false
  }
  let promotable = truth(meta, "promotable", false) and (entry.sort == Clone or number != None)
  return Resource(
    name: entry.name,
    number: number,
    renamed: false,
    alias: None,
    entry: e,
    sort: entry.sort,
    parent: parent,
    members: [],
    class: entry.class,
    meta: meta,
    uses: if entry.sort == Primitive then room(meta) else {},
    operations: entry.operations,
    managed: not maintenance and truth(meta, "is-managed", true),
    blocked: false,
    maintenance: maintenance,
    removed: false,
    failed: false,
    stops: false,
    starting: false,
    unique: isUnique,
    notify: truth(meta, "notify", false),
    promotable: promotable,
    migratable: truth(meta, "allow-migrate", remote),
    critical: truth(meta, "critical", true),
    device: device,
    connects: connects,
    pause: time(meta, "#pause", 0),
    container: None,
    contents: [],
    bundle: match parent {
      Some(p) => if work.resources[p].sort == Bundle then parent else work.resources[p].bundle
      None => None
    },
    replicas: [],
    inside: None,
    cast: false,
    needs: needOf(options, word(meta, "requires", ""), device or connects != None),
    needsUnfencing: options.unfencing
      and options.fencing
      and not device
      and word(meta, "requires", if connects == None then "unfencing" else "quorum") == "unfencing",
    lock: None,
    ignoresFailures: false,
    priority: score(meta, "priority", 0),
    promotion: 0,
    stickiness: score(meta, "resource-stickiness", if number != None then 1 else 0),
    threshold: thresholdOf(score(meta, "migration-threshold", infinity)),
    target: targetOf(meta, promotable),
    role: stopped,
    next: targetOf(meta, promotable),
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
      if node.closed or "#former" in node.attributes or not options.symmetric and (connects == None or remote) then None
      else Some(node.score)
      for node in work.hosts
    ],
    counts: nothing,
    place: None,
    assigned: false,
    busy: false
  )
}

/// The node of a connection resource, which has the same name as the resource.
fn nodeOf(work: Work, entry: ResourceEntry): int? =
  if entry.type != "remote" or entry.provider != "pacemaker" then None
  else first([h for h in indices(work.hosts) where work.hosts[h].name == entry.name and work.hosts[h].reach != Member])

fn numberOf(value: Value?): int? = match value {
  Some(v) => v.number
  None => None
}

/// Links each primitive to the container that it runs in. The members of groups and clones inherit the setting.
fn withContainers(given: Work): Work {
  var work = given
  for r in indices(given.resources) {
    let containerEntry = numberOf(get(given.resources[r].meta, "#container"))
    if containerEntry != None and given.resources[r].members == [] {
      for c in given.namesakes[containerEntry ?? 0] {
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
fn metaOf(work: Work, entry: ResourceEntry, parent: int?): map<text, Value> {
  let context = nobody with { class: entry.class, provider: entry.provider, type: entry.type }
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
fn unique(cib: Cib, clone: ResourceEntry, meta: map<text, Value>): bool =
  truth(meta, "globally-unique", score(meta, "clone-node-max", 1) > 1) and mayDiffer(cib, clone)

/// Only OCF and fence agents support globally unique clones.
fn mayDiffer(cib: Cib, entry: ResourceEntry): bool =
  if entry.members == [] then entry.class == "ocf" or entry.class == "stonith"
  else forall m in entry.members: mayDiffer(cib, cib.resources[m])

/// The effective `requires`. Fence devices and connections (`device`) default to quorum, because they cannot wait for fencing.
fn needOf(options: Options, requires: text, device: bool): Need {
  if requires == "nothing" { return Nothing }
  if requires == "quorum" { return Quorum }
  if requires == "fencing" { return Fencing }
  if device or requires == "unfencing" and not options.fencing { return Quorum }
  if options.fencing { return Fencing }
  return if options.policy == Ignore then Nothing else Quorum
}

/// The highest role that target-role allows, or `unknown` if there is no limit.
fn targetOf(meta: map<text, Value>, promotable: bool): int {
  let role = word(meta, "target-role", "started")
  if role == "stopped" { return stopped }
  return if promotable and (role == "slave" or role == "unpromoted") then unpromoted else unknown
}

// ---------------------------------------------------------------- clone and group options

/// clone-max, or a bundle's number of replicas. The default is the number of nodes, excluding removed remote nodes and the nodes
/// of bundles that are configured after the clone.
fn instances(work: Work, clone: int): int {
  let resource = work.resources[clone]
  if resource.sort == Bundle { return size(resource.replicas) }
  if "clone-max" in resource.meta { return max(0, score(resource.meta, "clone-max", 1)) }
  return max(
    1,
    size(
      [h for h in work.hosts where "#former" not in h.attributes and (not h.closed or h.connection ?? clone < clone)]
    )
  )
}

/// clone-node-max, which is 1 for an anonymous clone, or a bundle's replicas-per-host.
fn perNode(work: Work, clone: int): int {
  let resource = work.resources[clone]
  if resource.sort == Bundle { return score(resource.meta, "#replicas-per-host", 1) }
  return if resource.unique then max(0, score(resource.meta, "clone-node-max", 1)) else 1
}

fn promotions(work: Work, clone: int): int {
  let meta = work.resources[clone].meta
  return max(0, score(meta, "promoted-max", score(meta, "master-max", 1)))
}

fn promotionsPerNode(work: Work, clone: int): int {
  let meta = work.resources[clone].meta
  return max(0, score(meta, "promoted-node-max", score(meta, "master-node-max", 1)))
}

/// Whether the members of a group are colocated. They are colocated and ordered unless its deprecated options disable that.
fn colocated(work: Work, group: int): bool = truth(work.resources[group].meta, "collocated", true)
fn ordered(work: Work, r: int): bool = truth(work.resources[r].meta, "ordered", work.resources[r].sort == Group)
fn interleaved(work: Work, clone: int): bool = truth(work.resources[clone].meta, "interleave", false)
