/// Assigns each resource to a node, in priority order. The primary of a colocation is assigned before its dependent. This
/// implements the choice of node by score and placement-strategy ("Utilization and Placement Strategy" in Pacemaker Explained),
/// and the limits clone-max and clone-node-max.

use policy/cib: ResourceVariant
use policy/constraints/colocations: anyNodeAllowed, withThisColocations, addColocation, mandatoryColocation,
  thisWithColocations, addDependentScores
use policy/unpack/failures: reachedThreshold
use policy/unpack/options: lacksFenceDevice
use policy/assign/assignment: assignTo, hasMoreCapacity, unassign
use policy/assign/node-scores: addScore
use policy/assign/promotion: chooseRoles, addPromotionScores
use policy/assign/ranking: sortedInstances, sortedResources
use policy/unpack/remotes: updateAssignedConnection
use policy/unpack/replicas: cloneIn, containers
use policy/unpack/resources: cloneMax, cloneNodeMax
use policy/assign/utilization: banInsufficientCapacity
use policy/scores: infinity
use policy/state: ResolvedColocation, Replica, ScoreSnapshot, SchedulerState, available, activeNodeOf, assignedNodesOf,
  promoted, stopped
use policy/assign/apply-colocation: applyColocation

/// Assigns all resources. Connection resources come first, because they decide which remote and guest nodes are available.
fn assignResources(inout work: SchedulerState) {
  if work.options.placement != ByScore { work.top := sortedResources(work) }
  for r in work.top {
    if work.resources[r].remoteNode != None {
      work := assign(work, r, migrationTarget(work, r), true)
    }
  }
  for r in work.top { work := assign(work, r, None, true) }
}

/// The target of a partial migration, which a connection resource prefers.
fn migrationTarget(work: SchedulerState, r: int): int? = match work.resources[r].migration {
  Some(m) => Some(m.target)
  None => None
}

/// Assigns a resource; an unassigned parent of a primitive is assigned in its place. `preferred` is chosen if no node has a
/// higher score. With `stopIfUnassigned`, a resource that fits on no node is stopped.
fn assign(work: SchedulerState, r: int, preferred: int?, stopIfUnassigned: bool): SchedulerState {
  let resource = work.resources[r]
  if resource.assigned or resource.assigning { return work }
  return match resource.parent {
    Some(p) where resource.variant == Primitive
      and not work.resources[p].assigning
      and not work.resources[p].assigned => assign(work, p, preferred, stopIfUnassigned)
    _ => match resource.variant {
      Primitive => assignPrimitive(work, r, preferred, stopIfUnassigned)
      Group => assignGroup(work, r, preferred, stopIfUnassigned)
      Clone => assignClone(work, r, preferred, stopIfUnassigned)
      Bundle => assignBundle(work, r, preferred, stopIfUnassigned)
    }
  }
}

/// Applies mandatory colocations, then optional ones, and chooses the best node. An unmanaged resource stays where it is.
fn assignPrimitive(inout work: SchedulerState, r: int, preferred: int?, stopIfUnassigned: bool) {
  work.resources[r].assigning := true
  let thisWith = thisWithColocations(work, r)
  let withThis = withThisColocations(work, r)
  for i in thisWith {
    if abs(work.colocations[i].score) >= infinity {
      work := applyThisWith(work, r, work.colocations[i])
    }
  }
  for i in withThis {
    if abs(work.colocations[i].score) >= infinity { work := addDependentScores(work, r, i) }
  }
  for i in thisWith {
    if abs(work.colocations[i].score) < infinity {
      work := applyThisWith(work, r, work.colocations[i])
    }
  }
  for i in withThis {
    if abs(work.colocations[i].score) < infinity { work := addDependentScores(work, r, i) }
  }
  if work.resources[r].nextRole == stopped {
    addScore(work, r, None, -infinity, "target-role")
  } else if work.resources[r].nextRole > work.resources[r].role
    and not work.options.quorate
    and work.options.noQuorumPolicy == Freeze {
    work.resources[r].nextRole := work.resources[r].role
  }
  work := recordScores(work, r, Primitive)
  if lacksFenceDevice(work.options) { work.resources[r].managed := false }
  if not work.resources[r].managed {
    work.resources[r].nextRole := work.resources[r].role
    assignTo(work, r, activeNodeOf(work, r), true, stopIfUnassigned)
  } else if work.options.stopAll {
    assignTo(work, r, None, true, stopIfUnassigned)
  } else {
    let fit = banInsufficientCapacity(work, r)
    work := assignTo(
      fit.work,
      r,
      chooseNode(fit.work, r, if preferred == None then fit.node else preferred),
      false,
      stopIfUnassigned
    )
  }
  work.resources[r].assigning := false
  work := updateAssignedConnection(work, r)
}

/// Records the current scores of a resource and its members for display.
fn recordScores(given: SchedulerState, r: int, variant: ResourceVariant): SchedulerState {
  if given.resources[r].removed { return given }
  var work = given with {
    scoreSnapshots: append(
      given.scoreSnapshots,
      ScoreSnapshot(variant: variant, resource: r, scores: given.resources[r].scores)
    )
  }
  for m in work.resources[r].members { work := recordScores(work, m, variant) }
  return work
}

/// Assigns the primary of a colocation, and applies the colocation to the dependent `r`. A colocation for the promoted role, or
/// with a finite negative score, is undone if it would leave no allowed node.
fn applyThisWith(given: SchedulerState, r: int, c: ResolvedColocation): SchedulerState {
  let work = assign(given, c.primary, None, true)
  let oldScores = work.resources[r].scores
  var next = applyColocation(work, r, c.primary, c).work
  let revocable = c.dependentRole >= promoted or c.score < 0 and c.score > -infinity
  if revocable and not anyNodeAllowed(next, next.resources[r].scores) {
    next.resources[r].scores := oldScores
  }
  return next
}

/// Chooses the node with the highest score; `ranksBefore` breaks ties. An available `preferred` node wins if its score is as high and
/// not negative. Otherwise the current node wins a tie at a positive score, except for instances of unique clones.
fn chooseNode(work: SchedulerState, r: int, preferred: int?): int? {
  let resource = work.resources[r]
  let scores = resource.scores
  let currentNode = activeNodeOf(work, r)
  let nodes = work.nodes
  var bestNode = -1
  var highest = 0
  // Find the highest score first, so that only the nodes that have it need to be compared.
  var topScore = -infinity
  for h in indices(scores) {
    if scores[h] ?? topScore > topScore and available(nodes[h]) {
      topScore := scores[h] ?? topScore
    }
  }
  for h in indices(scores) {
    let nodeScore = scores[h]
    if nodeScore != None and (topScore == -infinity or nodeScore == Some(topScore)) {
      let score = if available(nodes[h]) then nodeScore ?? 0 else -infinity
      if bestNode < 0 or score > highest or score == highest and ranksBefore(work, h, bestNode, currentNode) {
        bestNode := h
        highest := score
      }
    }
  }
  if bestNode < 0 { return None }
  let wanted = preferred ?? bestNode
  let usePreferred =
    preferred != None
      and available(work.nodes[wanted])
      and scores[wanted] ?? -1 >= max(0, scores[bestNode] ?? -infinity)
  if usePreferred { return preferred }
  let inUniqueClone = match resource.parent {
    Some(p) => work.resources[p].variant == Clone and work.resources[p].unique
    None => false
  }
  return match currentNode {
    Some(h) where not inUniqueClone
      and available(work.nodes[bestNode])
      and scores[bestNode] ?? 0 > 0
      and available(work.nodes[h])
      and scores[h] == scores[bestNode] => currentNode
    _ => Some(bestNode)
  }
}

/// Whether node `h` ranks before `than` when their scores are equal: by free capacity (balanced only), then fewer assigned
/// resources, then being the current node, then name. The minimal strategy uses only the name.
fn ranksBefore(work: SchedulerState, h: int, than: int, currentNode: int?): bool {
  let one = work.nodes[h]
  let other = work.nodes[than]
  if work.options.placement == Minimal { return one.name < other.name }
  if work.options.placement == Balanced and (hasMoreCapacity(one, other) or hasMoreCapacity(other, one)) {
    return hasMoreCapacity(one, other)
  }
  if one.assignedCount != other.assignedCount { return one.assignedCount < other.assignedCount }
  return currentNode == Some(h) or currentNode != Some(than) and one.name < other.name
}

fn assignGroup(inout work: SchedulerState, r: int, preferred: int?, stopIfUnassigned: bool) {
  work.resources[r].assigning := true
  let firstMember = work.resources[r].members[0]
  work.resources[r].role := work.resources[firstMember].role
  work := recordScores(work, r, Group)
  for m in work.resources[r].members { work := assign(work, m, preferred, stopIfUnassigned) }
  work.resources[r].nextRole := work.resources[firstMember].nextRole
  work.resources[r].assigning := false
  work.resources[r].assigned := true
}

/// Assigns the primaries of a clone's colocations, adds its dependents' preferences, assigns its instances and chooses their
/// roles.
fn assignClone(inout work: SchedulerState, r: int, preferred: int?, stopIfUnassigned: bool) {
  work.resources[r].assigning := true
  if work.resources[r].promotable { addPromotionScores(work, r) }
  for i in thisWithColocations(
    work,
    r
  ) { work := assign(work, work.colocations[i].primary, preferred, stopIfUnassigned) }
  for i in withThisColocations(work, r) { work := addDependentScores(work, r, i) }
  work := recordScores(work, r, Clone)
  work.resources[r].members := sortedInstances(work, work.resources[r].members)
  assignInstances(work, r, work.resources[r].members)
  if work.resources[r].promotable { chooseRoles(work, r) }
  work.resources[r].assigning := false
  work.resources[r].assigned := true
}

/// Assigns the containers, then the other parts of each replica, and finally the inner clone, which chooses the roles.
fn assignBundle(inout work: SchedulerState, r: int, preferred: int?, stopIfUnassigned: bool) {
  work.resources[r].assigning := true
  work := recordScores(work, r, Bundle)
  assignInstances(work, r, sortedInstances(work, containers(work, r)))
  for p in work.resources[r].replicas { assignReplica(work, p, preferred, stopIfUnassigned) }
  if cloneIn(work, r) is Some(c) {
    let nodes = { p.node for p in work.resources[r].replicas }
    let scores = work.resources[c].scores
    work.resources[c].scores := [
      if scores[h] == None then None else if Some(h) in nodes then Some(0) else Some(-infinity)
      for h in indices(scores)
    ]
    work := assign(work, c, preferred, stopIfUnassigned)
  }
  work.resources[r].assigning := false
  work.resources[r].assigned := true
}

fn assignReplica(inout work: SchedulerState, replica: Replica, preferred: int?, stopIfUnassigned: bool) {
  if replica.address is Some(a) { work := assign(work, a, preferred, stopIfUnassigned) }
  if replica.connection is Some(c) {
    work := assign(colocateNestedConnection(work, c, replica.container), c, preferred, stopIfUnassigned)
  }
  work := match replica.instance {
    Some(i) => assignBundledInstance(work, i, replica.node ?? 0, stopIfUnassigned)
    None => work
  }
}

/// If a container is assigned to a remote node, colocates the container's connection with that node's connection.
fn colocateNestedConnection(
  work: SchedulerState,
  connection: int,
  container: int
): SchedulerState = match work.resources[container].assignedNode {
  Some(h) => match work.nodes[h].connection {
    Some(other) => addColocation(work, mandatoryColocation("it runs on a remote node", connection, other))
    None => work
  }
  None => work
}

/// Assigns a bundled instance to its own bundle node, with a score of INFINITY unless it has reached its migration-threshold
/// there.
fn assignBundledInstance(inout work: SchedulerState, i: int, bundleNode: int, stopIfUnassigned: bool) {
  let scores = work.resources[i].scores
  let atThreshold = reachedThreshold(work, i, bundleNode)
  work.resources[i].scores := [
    if scores[h] == None then None
    else if h != bundleNode then Some(-infinity)
    else if atThreshold then scores[h]
    else Some(infinity)
    for h in indices(scores)
  ]
  let clone = work.resources[i].parent ?? i
  work.resources[clone].assigning := true
  work := assign(work, i, Some(bundleNode), stopIfUnassigned)
  work.resources[clone].assigning := false
}

// ---------------------------------------------------------------- instances

/// Assigns the instances of a clone or bundle. Active instances first keep their nodes, up to an even share per node. The others
/// are then assigned until clone-max is reached.
fn assignInstances(inout work: SchedulerState, r: int, all: list<int>) {
  work.resources[r].counts := [0 for h in work.nodes]
  let maxTotal = cloneMax(work, r)
  let maxPerNode = cloneNodeMax(work, r)
  let nodes = size(
    [h for h in indices(work.nodes) where available(work.nodes[h]) and work.resources[r].scores[h] != None]
  )
  let evenShare = if nodes > 0 then max(1, maxTotal div nodes) else 1
  var assignedCount = 0
  for i in all {
    if preferredCurrentNode(work, r, i, evenShare) is Some(h)
      and assignedCount < maxTotal
      and not work.resources[i].assigned {
      assignToCurrentNode(work, r, i, h, maxPerNode, maxTotal - assignedCount)
      if work.resources[i].assigned { assignedCount := assignedCount + 1 }
    }
  }
  for i in all {
    if not work.resources[i].assigned {
      if assignedCount >= maxTotal {
        addScore(work, i, None, -infinity, "there are enough instances")
      } else {
        assignInstance(work, r, i, None, maxPerNode)
        if assignedNodesOf(work, i) != [] { assignedCount := assignedCount + 1 }
      }
    }
  }
}

/// The current node of an instance, if the instance has not failed and the node is available and below its even share.
fn preferredCurrentNode(work: SchedulerState, r: int, i: int, evenShare: int): int? = match activeNodeOf(work, i) {
  Some(h) where not work.resources[i].failed and available(work.nodes[h]) and work.resources[r].counts[h] < evenShare =>
    Some(h)
  _ => None
}

/// Assigns one instance, after banning it from nodes that are unavailable, full, or not allowed for its parent.
fn assignInstance(inout work: SchedulerState, r: int, i: int, preferred: int?, maxPerNode: int) {
  let parent = work.resources[r]
  let instance = work.resources[i]
  let nodes = work.nodes
  for m in [i] + instance.members {
    let scores = work.resources[m].scores
    work.resources[m].scores := [
      if scores[h] != None
        and instance.scores[h] != None
        and (
          instance.removed or parent.counts[h] >= maxPerNode or parent.scores[h] ?? -1 < 0 or not available(nodes[h])
        )
        then Some(-infinity)
      else scores[h]
      for h in indices(scores)
    ]
  }
  work := assign(work, i, preferred, preferred == None)
  work := match first(assignedNodesOf(work, i)) {
    Some(h) => countInstance(work, r, h)
    None => work
  }
}

fn countInstance(inout work: SchedulerState, r: int, h: int) {
  work.resources[r].counts[h] := work.resources[r].counts[h] + 1
}

/// Tries to keep an instance on its current node `h`. If it is assigned elsewhere, that assignment is undone, the better node is
/// reserved for one of the `remaining` instances (it stays in `counts` until the loop ends), and the attempt is repeated.
fn assignToCurrentNode(inout work: SchedulerState, r: int, i: int, h: int, maxPerNode: int, remaining: int) {
  if work.resources[i].scores[h] ?? -1 < 0 { return }
  let own = [i] + work.resources[i].members
  let scores = [work.resources[m].scores for m in own]
  let counts = work.resources[r].counts
  var reserved = 0
  var stayed = false
  while reserved < remaining and not stayed limit 10_000 {
    assignInstance(work, r, i, Some(h), maxPerNode)
    let places = assignedNodesOf(work, i)
    stayed := places != [] and places[0] == h
    if not stayed {
      unassign(work, i)
      for m in indices(own) { work.resources[own[m]].scores := scores[m] }
      reserved := if places == [] then remaining else reserved + 1
    }
  }
  work.resources[r].counts := counts
  work := if stayed then countInstance(work, r, h) else work
}
