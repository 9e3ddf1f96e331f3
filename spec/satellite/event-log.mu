/// The entries of a parent's event log (its replay buffer), and the index of process groups that determines their recipients. A satellite
/// receives only the traffic of groups in which it has a process, so its cost depends on the size of those groups, not of the cluster.

use totem/types: Ring, GroupPid, Payload
use satellite/satellite: SequenceNumber, Processes, precedes

/// The group membership of ring members and satellites: the processes of each node, and the nodes with a process in each group.
type Directory = { byNode: Processes, byGroup: map<text, set<Node>> }

/// An event for satellites.
type LogEvent as "News" =
  // A delivered message and its recipients. `number` and `firstEpoch` form its `MessageId` if a satellite sent it.
  | GroupDelivery as "Said"(
    payload: Payload,
    from: Node,
    number: int,
    firstEpoch as "born": SequenceNumber?,
    audience: set<Node>
  )
  // The parents have completed their state exchange on a ring.
  | Installed(ring: Ring, members: set<Node>, directory: Directory)
  // A satellite joins a group, and needs that group's membership.
  | JoinSnapshot as "Introduced"(satellite: Node, ring: Ring, members: set<Node>, processes: Processes)
/// An event with its sequence number.
type Entry = { sequence as "place": SequenceNumber, event as "news": LogEvent }

fn groupsOf(processes: set<GroupPid>): set<text> = { p.group for p in processes }
fn processesOf(directory: Directory, node: Node): set<GroupPid> = get(directory.byNode, node) ?? {}
fn nodesIn(directory: Directory, group: text): set<Node> = get(directory.byGroup, group) ?? {}

/// Replaces a node's processes.
fn withProcesses(directory: Directory, node: Node, processes: set<GroupPid>): Directory {
  if processes == processesOf(directory, node) { return directory }
  var result = directory
  for group in groupsOf(processesOf(directory, node)) - groupsOf(processes) {
    let rest = nodesIn(directory, group) - { node }
    if rest == {} {
      result.byGroup := result.byGroup - { group }
    } else {
      result.byGroup[group] := rest
    }
  }
  for group in groupsOf(processes) { result.byGroup[group] := nodesIn(directory, group) + { node } }
  if processes == {} {
    result.byNode := result.byNode - { node }
  } else {
    result.byNode[node] := processes
  }
  return result
}

/// The membership of these groups.
fn processesIn(directory: Directory, groups: set<text>): Processes {
  var nodes: set<Node> = {}
  for group in groups { nodes := nodes + nodesIn(directory, group) }
  return { n: within(directory.byNode[n], groups) for n in nodes }
}

/// The processes that are in these groups. Usually that is all of them, and returning `processes` itself lets logged snapshots share the
/// set.
fn within(processes: set<GroupPid>, groups: set<text>): set<GroupPid> =
  if forall p in processes: p.group in groups then processes else { p for p in processes where p.group in groups }

/// Partitions satellites by their sets of groups, so that each distinct `GroupSnapshot` is built and encoded once.
fn byGroups(directory: Directory, satellites: set<Node>): map<set<text>, set<Node>> {
  var partition: map<set<text>, set<Node>> = {}
  for s in satellites {
    let groups = groupsOf(processesOf(directory, s))
    partition[groups] := (get(partition, groups) ?? {}) + { s }
  }
  return partition
}

fn groupOf(payload: Payload): text? = match payload {
  ProcJoin(group, _) => Some(group)
  ProcLeave(group, _, _) => Some(group)
  GroupMcast(group, _, _, _) => Some(group)
  GroupFragment(group, _, _, _, _) => Some(group)
  _ => None
}

/// Whether a payload is relayed to and from satellites. Only CPG messages are, and the `Note`s that models use.
fn isRelayed(payload: Payload): bool = groupOf(payload) is Some(_) or payload is Note(_)

/// The payload size of an event, in bytes. All events but group messages and their fragments count as 0.
fn weightOf(event: LogEvent): int = match event {
  GroupDelivery(GroupMcast(_, _, _, bytes), _, _, _, _) => bytes
  GroupDelivery(GroupFragment(_, _, _, _, bytes), _, _, _, _) => bytes
  _ => 0
}

/// The number of entries up to and including `sequence`, by binary search.
fn countUpTo(entries: list<Entry>, sequence: SequenceNumber): int {
  var low = 0
  var high = size(entries)
  while low < high limit 64 {
    let middle = (low + high) div 2
    if precedes(sequence, entries[middle].sequence) { high := middle } else { low := middle + 1 }
  }
  return low
}

/// Whether the satellite is a recipient of the event.
fn isFor(event: LogEvent, satellite: Node): bool = match event {
  GroupDelivery(_, _, _, _, audience) => satellite in audience
  Installed(_, _, _) => true
  JoinSnapshot(joiner, _, _, _) => joiner == satellite
}

/// Whether the event is a message that the satellite has sent.
fn isSentBy(event: LogEvent, satellite: Node): bool = match event {
  GroupDelivery(_, from, number, _, _) => from == satellite and number > 0
  _ => false
}
