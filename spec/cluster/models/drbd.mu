/// DRBD with `fencing resource-and-stonith` and its fence-peer handler, under the controller.
///
/// A primary that loses its replication link suspends its writes, and calls the handler. The handler waits until the peer either answers
/// as a member or has been fenced, and then bans the promoted role from the peer. Writes resume once the cluster has acknowledged that
/// ban. A node that is promoted without a link calls the handler in the same way. The models check that no copy is promoted that lacks an
/// acknowledged write (`current`). A ban waits until the other node of a pair is a member or is down (see `cluster/authority`).
/// So that also holds where Pacemaker has a window: if the handler gives up waiting for the fencing, if the ring breaks during the ban,
/// and if a node is quorate alone after a boot.

use totem/types: Regular
use policy/cib: Location
use policy/scores: infinity
use policy/state: promoted
use policy/values: Rule
use cluster/controller: Controller
use cluster/executor: Executor
use cluster/fence-scheduler: FenceScheduler
use cluster/fencer: Fencer
use cluster/leases: Leases
use cluster/messages: Cluster, Planned, Reconfigured, RequestAnswered, SubmitRequest, Synchronized
use cluster/peers: isClean, isOnline
use cluster/properties: SoundPlans, Activated, ActiveOnce, Deactivated
use cluster/replication: Replicator
use cluster/models/abstract-ring: DaemonExited, Part, Rooms, Unplug
use cluster/models/cibs: promotable, sized, value
use cluster/models/world: Command, Console, FragileDisk, OperatorRequest
use cluster/models/editor: ChangeCib, Editor, PromptDisk
use cluster/models/agents: Trials
use cluster/models/records: Records
use cluster/inheritance: Inheritance
use cluster/models/rules: ControllerRules
use cluster/models/room-port: RoomPort

/// This node notices that its replication link is gone.
signal LinkLost
/// The primary has acknowledged a write that its peer does not have.
signal WroteAlone

/// The constraint that the handler adds: only this node may be promoted.
fn promotedOnlyOn(inout given: Cluster, host: int) {
  let rule: Rule = Attribute(
    name: "#uname",
    test: Unequal,
    than: value(given.cib.nodes[host].name, None, None),
    as: Text
  )
  let ban = Location(
    name: "fence",
    resource: 0,
    role: promoted,
    rule: rule,
    score: -infinity,
    attribute: None,
    discovery: "always"
  )
  given.cib.constraints := [RscLocation(ban)]
  given.source := given.cib.nodes[host].name
}

/// The ids of the handler's requests, which no command of the `Console` has.
const pingId: int = -1
const banId: int = -2

machine FencePeerHandler {
  config {
    impatient: bool = false
  }
  phases Idle, Pinging, Waiting, BanningMember, BanningLostNode, Done
  state {
    primary: bool = false
    connected: bool = true
    /// The CIB, whether the peer is a member, and whether the latest transition showed it as fenced.
    cluster: Cluster? = None
    peerIsMember: bool = false
    peerIsFenced: bool = false
  }
  on Regular(members) {
    peerIsMember := size(members) == 2
    peerIsFenced := false
  }
  on Synchronized(cluster: given) { cluster := Some(given) }
  on Reconfigured(cluster: given) { cluster := Some(given) }
  on Planned(cluster: given) {
    peerIsFenced := exists node in given.cib.nodes: not isOnline(node) and isClean(node)
    banLostNode()
  }
  on Activated(role) {
    primary := primary or role.promoted
    ping()
  }
  on Deactivated { primary := false }
  on LinkLost {
    connected := false
    ping()
  }

  /// `crmadmin -S` succeeds only if the peer really answers.
  routine ping() {
    when phase == Idle and primary and not connected else "the handler is not called"
    become Pinging
    emit SubmitRequest(id: pingId, order: Barrier)
  }
  on RequestAnswered(id, done) {
    if id == pingId and done and peerIsMember {
      become BanningMember
      ban()
    } else if id == banId and done {
      become Done
      if primary { emit WroteAlone }
    } else if id in { pingId, banId } {
      become Waiting
      if id == pingId { banLostNode() }
    }
  }
  routine banLostNode() {
    when phase == Waiting and (peerIsFenced or config.impatient) else "the handler waits"
    become BanningLostNode
    ban()
  }
  routine ban() {
    when cluster is Some(given) else "the node has no CIB yet"
    emit ChangeCib(id: banId, change: Whole(promotedOnlyOn(given, given.hosts[self]), changed: {}))
  }
}

/// The copies do not resynchronise in these models, so after such a write only that node's copy is current.
monitor NoOutdatedPrimary {
  state {
    writers: set<Node> = {}
  }
  on WroteAlone at node {
    assert current: writers subset { node }
    writers := { node }
  }
  on Activated(role) at node { assert current: not role.promoted or writers subset { node } }
}

stack DrbdNode = RoomPort, FragileDisk, PromptDisk, Editor, Replicator, Leases, FenceScheduler, Fencer, Records,
  Inheritance, Controller, Executor, Trials, Console, FencePeerHandler

/// The replication link alone is cut, and the operator may then try a switchover.
model DrbdLinkCut of ControllerRules {
  nodes members: 2 of DrbdNode {
    RoomPort { room: 3, quorum: 1, all: 2 },
    Controller { initial: promotable(sized(2), false), comparesPlans: false },
    Trials { instances: 2 },
    Replicator { comparesDigests: false }
  }
  nodes room: 1 of Rooms
  world {
    operator LinkLost at members <= 2
    operator Command(wish in { Standby }) at 1 <= 1
  }
  monitors ActiveOnce, NoOutdatedPrimary, SoundPlans
  begins runs: 1.Trials.promoted and forall n in members: n.up and n.idle
  sometimes writes: NoOutdatedPrimary.writers != {}
  expect holds
}

/// A node also loses its power, and boots again.
model DrbdPowerLoss of DrbdLinkCut {
  world {
    gone after DaemonExited
    restarts
    operator Command(wish in { Standby }) at 1 <= 0
    operator Unplug(node in { 1, 2 }) at room <= 1
  }
  within rings: forall o in room: o.highest <= 5
  expect holds
}

/// The ring is cut too, at any moment, and both nodes race to fence each other.
model DrbdSplitDuringBan of DrbdLinkCut {
  nodes members { RoomPort { lagging: true } }
  world {
    gone after DaemonExited
    operator Command(wish in { Standby }) at 1 <= 0
    operator Part(alone in { 1 }) at room <= 1
  }
  expect holds
}

model DrbdImpatient of DrbdSplitDuringBan {
  nodes members { FencePeerHandler { impatient: true } }
  expect holds
}

model DrbdWithoutWaitForAll of DrbdPowerLoss {
  nodes members { RoomPort { all: 0, nodes: 2 } }
  world {
    operator Unplug(node in { 1, 2 }) at room <= 0
    schedule {
      run LinkLost at 1
      run Unplug(node: 2) at 3
      run Unplug(node: 1) at 3
    }
    operator LinkLost at members <= 0
  }
  expect holds
}
