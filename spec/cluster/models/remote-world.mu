/// The controller's environment with one satellite. Adoption is reduced to the guarantees of `satellite/satellite`: the first member of
/// a quorate ring connects, and the satellite refuses a parent from an earlier ring than that of its last parent.

use policy/ocf: taskStart, taskStop
use policy/state: unknown
use totem/types: Ring, Regular
use votequorum/messages: QuorumChanged, AuthorityChanged
use satellite/satellite: Attached, Detached, Linked, Unlinked, SequenceNumber
use cluster/controller: Controller, ReadyToExit
use cluster/messages: Cluster, RunAgent
use cluster/executor: Executor
use cluster/fence-scheduler: FenceScheduler
use cluster/fencer: Fencer, CallFenceAgent
use cluster/remote-executor: RemoteExecutor
use cluster/remote-nodes: RemoteNodes, Prepare, Prepared
use cluster/replication: Replicator
use cluster/leases: Leases
use policy/cib: Location
use policy/scores: infinity
use policy/values: Rule
use cluster/properties: Activated, Deactivated, PoweredOff
use cluster/models/cibs: set, trial, value
use cluster/models/world: FragileDisk, Console
use cluster/models/abstract-ring: Here, Welcome, KillDaemon, Kill, Booted, DaemonExited, Gone, Ordered, Rooms
use cluster/models/editor: Editor, PromptDisk
use cluster/models/agents: Trials, OperationsOverlap
use cluster/models/records: Records
use cluster/inheritance: Inheritance
use cluster/models/rules: ControllerRules, suspects, isAdmitting, heldOn
use cluster/models/room-port: RoomPort

const outpost: Node = 1
const seats: map<Node, int> = { 1: 0, 3: 1, 4: 2, 5: 3 }

/// The satellite is `a`, and so the first choice for `web`.
fn withSatellite(members: int): Cluster {
  var cib = trial(take(["a", "b", "c", "d"], members + 1), true, [])
  cib.nodes[0].permanent := cib.nodes[0].permanent + set({ "#satellite": value("true", None, None) })
  return Cluster(source: "", cib: cib, hosts: { n: h for n, h in seats where h <= members })
}

/// `web` is banned from the satellite.
fn besideSatellite(members: int): Cluster {
  var cluster = withSatellite(members)
  let there: Rule = Attribute(name: "#satellite", test: Defined, than: value("", None, None), as: Text)
  let ban = Location(
    name: "",
    resource: 0,
    role: unknown,
    rule: there,
    score: -infinity,
    attribute: None,
    discovery: ""
  )
  cluster.cib.constraints := [RscLocation(ban)]
  return cluster
}

message Knock(ring: Ring)
message Opened(ring: Ring)
/// The satellite has started, or has seen its connection break.
message Listening
message Closed
/// The satellite has accepted another parent.
message Replaced

/// Faults at the satellite. `Snap`: its connection breaks. `Isolate`: it also stays unreachable. `Reconnect`: it is reachable again.
signal Snap
signal Isolate
signal Reconnect

/// Adopts the satellite only with authority, as `Parent` does.
machine Adopter {
  state {
    lacksAuthority: bool = false
    formed: Ring = Ring(rep: self, seq: 0)
    chosen: bool = false
    open: bool = false
  }
  on Regular(ring) {
    formed := ring
    lacksAuthority := true
  }
  on AuthorityChanged(mayAct) {
    lacksAuthority := not mayAct
    knock()
  }
  routine knock() {
    if chosen and not open and not lacksAuthority { send Knock(ring: formed) to outpost }
  }
  on QuorumChanged(quorate, members) {
    chosen := quorate and self == min(members)
    knock()
    when open and not chosen else "the connection need not be closed"
    send Closed to outpost
    close()
  }
  on Opened {
    close()
    open := chosen
    if chosen { emit Linked(satellite: outpost) } else { send Closed to outpost }
  }
  on Listening {
    close()
    knock()
  }
  on Replaced { close() }
  on Gone(peer) {
    if peer == outpost { close() }
  }
  routine close() {
    if open { emit Unlinked(satellite: outpost) }
    open := false
  }
  on Prepare(satellite, session, directive, notice) {
    emit Prepared(satellite, session: session, directive: directive, notice: notice, call: "")
  }
}

machine Outpost {
  config {
    room: Node
    members: set<Node>
    /// Two partitions may have quorum, so a parent needs to be told that it has lost the satellite.
    contested: bool = false
  }
  durable {
    latest: int = 0
  }
  state {
    welcomed: bool = false
    isolated: bool = false
    parent: Node? = None
  }
  on start { send Here to config.room }
  on Welcome(boots) {
    welcomed := true
    emit Booted(boots)
    send Listening to config.members
  }
  on Knock(ring) from peer {
    when welcomed and not isolated and ring.seq >= latest
      else "the satellite is unreachable, or has had a parent from a later ring"
    latest := ring.seq
    if parent is Some(former) and former != peer and config.contested { send Replaced to former }
    parent := Some(peer)
    send Opened(ring) to peer
    emit Attached(parent: peer, epoch: SequenceNumber(ring: ring, index: 0, part: None))
  }
  on Closed from peer { detach(peer) }
  on Gone(peer) { detach(peer) }
  routine detach(peer: Node) {
    when parent == Some(peer) else "the peer is not the current parent"
    parent := None
    emit Detached
  }
  on Snap { snap() }
  on Isolate {
    isolated := true
    snap()
  }
  routine snap() {
    when parent != None else "it has no connection"
    send Listening to parent ?? self
    detach(parent ?? self)
  }
  on Reconnect {
    when isolated else "it is in reach"
    isolated := false
    send Listening to config.members
  }
  on KillDaemon { end() }
  on Kill { end() }
  on ReadyToExit { end() }
  routine end() {
    when welcomed else "the input is for an earlier incarnation"
    emit DaemonExited
  }
}

stack Adopting = RoomPort, Adopter, FragileDisk, PromptDisk, Editor, Replicator, Leases, FenceScheduler, Fencer,
  RemoteNodes, Records, Inheritance, Controller, Executor, Trials, Console
stack Outposts = Outpost, Records, Inheritance, RemoteExecutor, Executor, Trials

base model OutpostRules of ControllerRules {
  nodes satellite: 1 of Outposts { Outpost { room: 2, members: members } }
  nodes room: 1 of Rooms { outside: satellite }
  nodes members: 1 of Adopting { RoomPort { room: 2, quorum: 1 }, Controller { initial: withSatellite(1) } }
  always coversSatellite:
    forall n in members, o in room:
      isAdmitting(n, o, { d.receiver for d in inFlight(Ordered) })
        implies forall m in satellite: suspects(n, m.id, heldOn(m, o))
}

/// Records the starts and stops of the satellite's resource, and whether a fence device was called for the satellite.
monitor OnSatellite {
  state {
    running: bool = false
    starts: 0..2 = 0
    stopped: bool = false
    shot: bool = false
  }
  on RunAgent(job) at node {
    when node == outpost else "it is a member"
    assert startedOnce: job.task != taskStart or not running
    if job.task == taskStop { stopped := true }
  }
  on Activated at node {
    when node == outpost else "it is a member"
    running := true
    starts := if starts == 0 then 1 else 2
  }
  on Deactivated at node {
    if node == outpost { running := false }
  }
  on PoweredOff(machine) at node {
    if machine == outpost { running := false }
  }
  on CallFenceAgent(node: target) at node {
    if target == outpost { shot := true }
  }
  on OperationsOverlap at node { assert oneAtATime: false }
}
