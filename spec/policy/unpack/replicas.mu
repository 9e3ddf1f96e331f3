/// Links the parts of a bundle into replicas ("Bundles" in Pacemaker Explained). A replica is a container with an optional IP
/// address, connection resource and instance of the bundled resource. The containers play the part of a clone's instances.

use policy/scores: infinity
use policy/state: Replica, SchedulerState
use policy/values: Value, scoreValue, textValue

/// Groups the members of a bundle into replicas. The CIB reader creates them, and labels them with `#replica` (a number) and `#part`.
fn linkReplicas(given: SchedulerState, bundle: int): SchedulerState {
  var work = given
  let members = given.resources[bundle].members
  let clone = last([m for m in members where given.resources[m].variant == Clone])
  for m in members {
    if partOf(given.resources[m].meta) == "container" {
      let number = scoreValue(given.resources[m].meta, "#replica", 0)
      let others = [o for o in members where scoreValue(given.resources[o].meta, "#replica", -1) == number]
      let connection = first([o for o in others where given.resources[o].remoteNode != None])
      let instance = match clone {
        Some(c) => Some(given.resources[c].members[number])
        None => None
      }
      let replica = Replica(
        container: m,
        address: first([o for o in others where partOf(given.resources[o].meta) == "address"]),
        connection: connection,
        instance: instance,
        node: match connection {
          Some(c) => given.resources[c].remoteNode
          None => None
        }
      )
      work.resources[bundle].replicas := append(work.resources[bundle].replicas, replica)
      work.resources[m].inside := instance
      restrictToBundleNode(work, instance, replica.node)
    }
  }
  if clone is Some(c) {
    work.resources[c].notify := exists i in given.resources[c].members: given.resources[i].notify
  }
  return work
}

fn partOf(meta: map<text, Value>): text = textValue(meta, "#part", "")

/// Restricts a bundled instance, and its probes, to its own bundle node.
fn restrictToBundleNode(inout work: SchedulerState, instance: int?, node: int?) {
  if instance == None or node == None { return }
  let i = instance ?? 0
  let there = node ?? 0
  work.resources[i].exclusive := true
  work.resources[i].discovery[there] := Exclusive
  work.resources[i].scores := [if h == there then Some(500) else None for h in indices(work.nodes)]
  work.resources[work.resources[i].parent ?? i].scores[there] := Some(-infinity)
}

fn containers(work: SchedulerState, bundle: int): list<int> = [p.container for p in work.resources[bundle].replicas]

/// The containers of a bundle, or the members of any other resource.
fn instancesIn(work: SchedulerState, r: int): list<int> =
  if work.resources[r].variant == Bundle then containers(work, r) else work.resources[r].members

/// The clone of the resource that runs inside a bundle's containers.
fn cloneIn(work: SchedulerState, bundle: int): int? =
  last([m for m in work.resources[bundle].members where work.resources[m].variant == Clone])

/// The resource whose role counts for `r`: the instance inside it if it is a bundle's container, and otherwise `r`.
fn roleHolder(work: SchedulerState, r: int): int = work.resources[r].inside ?? r

/// Maps a bundle node to the node that its container is assigned to. Other nodes map to themselves.
fn containerNode(work: SchedulerState, h: int?): int? = match h {
  Some(there) where work.nodes[there].isBundleNode => match work.nodes[there].connection {
    Some(c) => match work.resources[c].container {
      Some(container) => work.resources[container].assignedNode
      None => h
    }
    None => h
  }
  _ => h
}
