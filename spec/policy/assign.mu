/// Assigns each resource to a node, in priority order. The primary of a colocation is assigned before its dependent. This
/// implements the choice of node by score and placement-strategy ("Utilization and Placement Strategy" in Pacemaker Explained),
/// and the limits clone-max and clone-node-max.

use policy/cib: Sort
use policy/colocations: anyLeft, followersOf, pulled, together, wishesOf, withFollower
use policy/failures: isTired
use policy/options: unarmed
use policy/placing: put, roomier, taken
use policy/preferences: prefer
use policy/promotion: withRoles, withWishes
use policy/ranking: byInstance, byNeed
use policy/remotes: connected
use policy/replicas: cloneIn, containers
use policy/resources: instances, perNode
use policy/room: withRoom
use policy/scores: infinity
use policy/state: Pull, Replica, Shown, Work, available, current, placesOf, promoted, stopped
use policy/together: follow

/// Assigns all resources. Connection resources come first, because they decide which remote and guest nodes are available.
fn assigned(given: Work): Work {
  var work = given
  if work.options.placement != ByScore { work.top := byNeed(work) }
  for r in work.top {
    if work.resources[r].connects != None { work := assign(work, r, arriving(work, r), true) }
  }
  for r in work.top { work := assign(work, r, None, true) }
  return work
}

/// The target of a partial migration, which a connection resource prefers.
fn arriving(work: Work, r: int): int? = match work.resources[r].migration {
  Some(m) => Some(m.target)
  None => None
}

/// Assigns a resource; an unassigned parent of a primitive is assigned in its place. `preferred` is chosen if no node has a
/// higher score. With `stopIfUnassigned`, a resource that fits on no node is stopped.
fn assign(work: Work, r: int, host: int?, final: bool): Work {
  let resource = work.resources[r]
  if resource.assigned or resource.busy { return work }
  return match resource.parent {
    Some(p) where resource.sort == Primitive
      and not work.resources[p].busy
      and not work.resources[p].assigned => assign(work, p, host, final)
    _ => match resource.sort {
      Primitive => assignPrimitive(work, r, host, final)
      Group => assignGroup(work, r, host, final)
      Clone => assignClone(work, r, host, final)
      Bundle => assignBundle(work, r, host, final)
    }
  }
}

/// Applies mandatory colocations, then optional ones, and chooses the best node. An unmanaged resource stays where it is.
fn assignPrimitive(given: Work, r: int, host: int?, final: bool): Work {
  var work = given
  work.resources[r].busy := true
  let wishes = wishesOf(work, r)
  let followers = followersOf(work, r)
  for i in wishes {
    if abs(work.colocations[i].score) >= infinity { work := beside(work, r, work.colocations[i]) }
  }
  for i in followers {
    if abs(work.colocations[i].score) >= infinity { work := withFollower(work, r, i) }
  }
  for i in wishes {
    if abs(work.colocations[i].score) < infinity { work := beside(work, r, work.colocations[i]) }
  }
  for i in followers {
    if abs(work.colocations[i].score) < infinity { work := withFollower(work, r, i) }
  }
  if work.resources[r].next == stopped {
    work := prefer(work, r, None, -infinity, "target-role")
  } else if work.resources[r].next > work.resources[r].role
    and not work.options.quorate
    and work.options.policy == Freeze {
    work.resources[r].next := work.resources[r].role
  }
  work := showing(work, r, Primitive)
  if unarmed(work.options) { work.resources[r].managed := false }
  if not work.resources[r].managed {
    work.resources[r].next := work.resources[r].role
    work := put(work, r, current(work, r), true, final)
  } else if work.options.stopAll {
    work := put(work, r, None, true, final)
  } else {
    let room = withRoom(work, r)
    work := put(room.work, r, best(room.work, r, if host == None then room.host else host), false, final)
  }
  work.resources[r].busy := false
  return connected(work, r)
}

/// Records the current scores of a resource and its members for display.
fn showing(given: Work, r: int, sort: Sort): Work {
  if given.resources[r].removed { return given }
  var work = given with {
    shown: append(given.shown, Shown(sort: sort, resource: r, scores: given.resources[r].scores))
  }
  for m in work.resources[r].members { work := showing(work, m, sort) }
  return work
}

/// Assigns the primary of a colocation, and applies the colocation to the dependent `r`. A colocation for the promoted role, or
/// with a finite negative score, is undone if it would leave no allowed node.
fn beside(given: Work, r: int, c: Pull): Work {
  let work = assign(given, c.primary, None, true)
  let before = work.resources[r].scores
  var next = follow(work, r, c.primary, c).work
  let wish = c.dependentRole >= promoted or c.score < 0 and c.score > -infinity
  if wish and not anyLeft(next, next.resources[r].scores) { next.resources[r].scores := before }
  return next
}

/// Chooses the node with the highest score; `rather` breaks ties. An available `preferred` node wins if its score is as high and
/// not negative. Otherwise the current node wins a tie at a positive score, except for instances of unique clones.
fn best(work: Work, r: int, host: int?): int? {
  let resource = work.resources[r]
  let scores = resource.scores
  let now = current(work, r)
  let hosts = work.hosts
  var top = -1
  var highest = 0
  // Find the highest score first, so that only the nodes that have it need to be compared.
  var least = -infinity
  for h in indices(scores) {
    if scores[h] ?? least > least and available(hosts[h]) { least := scores[h] ?? least }
  }
  for h in indices(scores) {
    let said = scores[h]
    if said != None and (least == -infinity or said == Some(least)) {
      let score = if available(hosts[h]) then said ?? 0 else -infinity
      if top < 0 or score > highest or score == highest and rather(work, h, top, now) {
        top := h
        highest := score
      }
    }
  }
  if top < 0 { return None }
  let wanted = host ?? top
  let asked =
    host != None and available(work.hosts[wanted]) and scores[wanted] ?? -1 >= max(0, scores[top] ?? -infinity)
  if asked { return host }
  let many = match resource.parent {
    Some(p) => work.resources[p].sort == Clone and work.resources[p].unique
    None => false
  }
  return match now {
    Some(h) where not many
      and available(work.hosts[top])
      and scores[top] ?? 0 > 0
      and available(work.hosts[h])
      and scores[h] == scores[top] => now
    _ => Some(top)
  }
}

/// Whether node `h` ranks before `than` when their scores are equal: by free capacity (balanced only), then fewer assigned
/// resources, then being the current node, then name. The minimal strategy uses only the name.
fn rather(work: Work, h: int, than: int, now: int?): bool {
  let one = work.hosts[h]
  let other = work.hosts[than]
  if work.options.placement == Minimal { return one.name < other.name }
  if work.options.placement == Balanced and (roomier(one, other) or roomier(other, one)) {
    return roomier(one, other)
  }
  if one.load != other.load { return one.load < other.load }
  return now == Some(h) or now != Some(than) and one.name < other.name
}

fn assignGroup(given: Work, r: int, host: int?, final: bool): Work {
  var work = given
  work.resources[r].busy := true
  let leader = work.resources[r].members[0]
  work.resources[r].role := work.resources[leader].role
  work := showing(work, r, Group)
  for m in work.resources[r].members { work := assign(work, m, host, final) }
  work.resources[r].next := work.resources[leader].next
  work.resources[r].busy := false
  work.resources[r].assigned := true
  return work
}

/// Assigns the primaries of a clone's colocations, adds its dependents' preferences, assigns its instances and chooses their
/// roles.
fn assignClone(given: Work, r: int, host: int?, final: bool): Work {
  var work = given
  work.resources[r].busy := true
  if work.resources[r].promotable { work := withWishes(work, r) }
  for i in wishesOf(work, r) { work := assign(work, work.colocations[i].primary, host, final) }
  for i in followersOf(work, r) { work := withFollower(work, r, i) }
  work := showing(work, r, Clone)
  work.resources[r].members := byInstance(work, work.resources[r].members)
  work := assignInstances(work, r, work.resources[r].members)
  if work.resources[r].promotable { work := withRoles(work, r) }
  work.resources[r].busy := false
  work.resources[r].assigned := true
  return work
}

/// Assigns the containers, then the other parts of each replica, and finally the inner clone, which chooses the roles.
fn assignBundle(given: Work, r: int, host: int?, final: bool): Work {
  var work = given
  work.resources[r].busy := true
  work := showing(work, r, Bundle)
  work := assignInstances(work, r, byInstance(work, containers(work, r)))
  for p in work.resources[r].replicas { work := assignReplica(work, p, host, final) }
  match cloneIn(work, r) {
    Some(c) => {
      let nodes = { p.host for p in work.resources[r].replicas }
      let scores = work.resources[c].scores
      work.resources[c].scores := [
        if scores[h] == None then None else if Some(h) in nodes then Some(0) else Some(-infinity)
        for h in indices(scores)
      ]
      work := assign(work, c, host, final)
    }
    None => ignore "nothing that the cluster knows of runs inside"
  }
  work.resources[r].busy := false
  work.resources[r].assigned := true
  return work
}

fn assignReplica(given: Work, p: Replica, host: int?, final: bool): Work {
  var work = given
  match p.address {
    Some(a) => work := assign(work, a, host, final)
    None => ignore "it has none of its own"
  }
  match p.connection {
    Some(c) => work := assign(nested(work, c, p.container), c, host, final)
    None => ignore "nothing runs inside"
  }
  return match p.instance {
    Some(i) => assignInside(work, i, p.host ?? 0, final)
    None => work
  }
}

/// If a container is assigned to a remote node, colocates the container's connection with that node's connection.
fn nested(work: Work, connection: int, container: int): Work = match work.resources[container].place {
  Some(h) => match work.hosts[h].connection {
    Some(other) => pulled(work, together("it runs on a remote node", connection, other))
    None => work
  }
  None => work
}

/// Assigns a bundled instance to its own bundle node, with a score of INFINITY unless it has reached its migration-threshold
/// there.
fn assignInside(given: Work, i: int, there: int, final: bool): Work {
  var work = given
  let scores = work.resources[i].scores
  let tired = isTired(work, i, there)
  work.resources[i].scores := [
    if scores[h] == None then None
    else if h != there then Some(-infinity)
    else if tired then scores[h]
    else Some(infinity)
    for h in indices(scores)
  ]
  let clone = work.resources[i].parent ?? i
  work.resources[clone].busy := true
  work := assign(work, i, Some(there), final)
  work.resources[clone].busy := false
  return work
}

// ---------------------------------------------------------------- instances

/// Assigns the instances of a clone or bundle. Active instances first keep their nodes, up to an even share per node. The others
/// are then assigned until clone-max is reached.
fn assignInstances(given: Work, r: int, all: list<int>): Work {
  var work = given
  work.resources[r].counts := [0 for h in work.hosts]
  let most = instances(work, r)
  let each = perNode(work, r)
  let nodes = size(
    [h for h in indices(work.hosts) where available(work.hosts[h]) and work.resources[r].scores[h] != None]
  )
  let fair = if nodes > 0 then max(1, most div nodes) else 1
  var done = 0
  for i in all {
    match home(work, r, i, fair) {
      Some(h) where done < most and not work.resources[i].assigned => {
        work := assignHome(work, r, i, h, each, most - done)
        if work.resources[i].assigned { done := done + 1 }
      }
      _ => ignore "it runs nowhere, or may not stay"
    }
  }
  for i in all {
    if not work.resources[i].assigned {
      if done >= most {
        work := prefer(work, i, None, -infinity, "there are enough instances")
      } else {
        work := assignInstance(work, r, i, None, each)
        if placesOf(work, i) != [] { done := done + 1 }
      }
    }
  }
  return work
}

/// The current node of an instance, if the instance has not failed and the node is available and below its even share.
fn home(work: Work, r: int, i: int, fair: int): int? = match current(work, i) {
  Some(h) where not work.resources[i].failed
    and available(work.hosts[h])
    and work.resources[r].counts[h] < fair => Some(h)
  _ => None
}

/// Assigns one instance, after banning it from nodes that are unavailable, full, or not allowed for its parent.
fn assignInstance(given: Work, r: int, i: int, host: int?, each: int): Work {
  var work = given
  let whole = work.resources[r]
  let instance = work.resources[i]
  let hosts = work.hosts
  for m in [i] + instance.members {
    let scores = work.resources[m].scores
    work.resources[m].scores := [
      if scores[h] != None
        and instance.scores[h] != None
        and (instance.removed or whole.counts[h] >= each or whole.scores[h] ?? -1 < 0 or not available(hosts[h]))
        then Some(-infinity)
      else scores[h]
      for h in indices(scores)
    ]
  }
  work := assign(work, i, host, host == None)
  return match first(placesOf(work, i)) {
    Some(h) => counted(work, r, h)
    None => work
  }
}

fn counted(given: Work, r: int, h: int): Work {
  var work = given
  work.resources[r].counts[h] := work.resources[r].counts[h] + 1
  return work
}

/// Tries to keep an instance on its current node `h`. If it is assigned elsewhere, that assignment is undone, the better node is
/// reserved for one of the `remaining` instances, and the attempt is repeated.
fn assignHome(given: Work, r: int, i: int, h: int, each: int, free: int): Work {
  if given.resources[i].scores[h] ?? -1 < 0 { return given }
  var work = given
  let own = [i] + work.resources[i].members
  let scores = [work.resources[m].scores for m in own]
  let counts = work.resources[r].counts
  var kept = 0
  var home = false
  while kept < free and not home limit 10_000 {
    work := assignInstance(work, r, i, Some(h), each)
    let places = placesOf(work, i)
    home := places != [] and places[0] == h
    if not home {
      work := taken(work, i)
      for m in indices(own) { work.resources[own[m]].scores := scores[m] }
      kept := if places == [] then free else kept + 1
    }
  }
  work.resources[r].counts := counts
  return if home then counted(work, r, h) else work
}
