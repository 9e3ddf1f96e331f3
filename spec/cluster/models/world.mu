/// The environment of the controller's models: machines whose resources outlive the daemon, agents, disks and an operator.
/// `cluster/models/abstract-ring` has the ring and the fence devices.

use totem/types: Ring, SyncDone, Regular
use votequorum/messages: QuorumChanged
use cluster/properties: Role, Activated, Deactivated, PoweredOff, PoweredOn, QuorumsIntersect
use cluster/outcomes: Job, Ending
use cluster/controller: Cluster, Controller, CibWord, Announce, Announced, Run, Ended, Ask, Answer, Released,
  Reconfigured, CompareParameters, ParametersCompared, Inherited
use cluster/executor: Executor
use cluster/fence-levels: Device, Level, Topology
use cluster/fence-scheduler: FenceScheduler
use cluster/fencer: Fencer, Survey, Surveyed, Shoot, Shot
use cluster/leases: Leases
use cluster/replication: Replicator, Stored, CibLoaded, SaveCib
use cluster/models/cibs: cluster, withOption

type Said = { msg as "word": CibWord, from: Node }

message Carry(ring: Ring, msg as "word": CibWord)
message Ordered(words: list<Said>)
message Formed(ring: Ring, members: set<Node>)
message Here
/// `boots` counts the machine's boots, so a daemon can tell whether the machine was off since the last daemon ran.
message Welcome(boots: int)
message Switch(node: Node)
message Switched(node: Node)
message KillDaemon

signal Gone(peer: Node)
signal Booted(boots: int)
/// The daemon of this node ends.
signal Dark

/// Faults at the ring. `Part`: a node is cut off. `Tear`: it is cut off when its next message has reached only itself. `Mend`: the
/// network heals. `Unplug`: a machine loses its power. `KillAll`: all daemons are killed.
signal Part(alone: Node)
signal Tear(alone: Node)
signal Mend
signal Unplug(node: Node)
signal KillAll
/// The daemon of this node is killed.
signal Kill

/// Faults at a node. `LoseDisk`: the daemon is killed, and its disk is blank or has the previous configuration. `Die`: the resource
/// dies. `Fail`: the next operation fails. `Break`: the operation in flight fails now.
signal LoseDisk(blank: bool)
signal Die
signal Fail
signal Break

/// A request that an operator can make on a node. `Redefine` changes the parameters of `web`, and `Lenient` turns
/// `start-failure-is-fatal` off.
type Wish = Replace | Redefine | Lenient | Maintain | Resume | Standby | Shutdown | Cleanup | Grant | Lease | Revoke
signal Command(wish: Wish)

/// Whether all members send this kind of message in a round. Their order does not matter, so a whole round is delivered in one step.
fn isRound(msg: CibWord): bool =
  msg is Offers(_, _, _) or msg is Brings(_, _) or msg is Applied(_, _) or msg is Misses(_, _, _) or msg is Noted(_)

/// Forms rings, orders their messages, and holds the power switches of all machines.
machine Room {
  config {
    /// Machines that have a power switch, and are in no ring.
    outside: set<Node> = {}
  }
  durable {
    highest: int = 0
  }
  state {
    rings: map<Node, Ring> = {}
    /// For each sender, a message that waits for the rest of its round, and the messages queued behind it.
    rounds: map<Node, list<CibWord>> = {}
    dying: set<Node> = {}
    /// The machines in `config.outside` whose daemon runs.
    present: set<Node> = {}
    torn: set<Node> = {}
    /// Machines that are losing their power, and the fencers that wait for it.
    switched: map<Node, set<Node>> = {}
    off: set<Node> = {}
    boots: map<Node, int> = {}
  }
  fn peersOf(node: Node): set<Node> = { n for n, r in rings where r == rings[node] }

  on Here from peer {
    if peer in off {
      off := off - { peer }
      boots[peer] := (get(boots, peer) ?? 0) + 1
      emit PoweredOn(machine: peer)
    }
    send Welcome(boots: get(boots, peer) ?? 0) to peer
    if peer in config.outside {
      present := present + { peer }
    } else {
      form(keys(rings) + { peer })
    }
  }
  on Gone(peer) {
    dying := dying - { peer }
    present := present - { peer }
    if peer in keys(switched) { darken(peer) }
    if peer in keys(rings) { without(peer) }
  }
  on Part(alone) { part(alone) }
  on Tear(alone) { torn := { alone } }
  on Mend {
    when exists a, b in keys(rings): rings[a] != rings[b] else "the network is not partitioned"
    form(keys(rings))
  }
  on KillAll {
    when forall a, b in keys(rings): rings[a] == rings[b] else "one ring at a time"
    send KillDaemon to keys(rings)
    dying := keys(rings)
    rings := {}
    rounds := {}
  }
  on Switch(node) from peer { switch(node, { peer }) }
  on Unplug(node) { switch(node, {}) }

  routine switch(node: Node, fencers: set<Node>) {
    let pending = node in keys(switched) + dying
    switched[node] := (get(switched, node) ?? {}) + fencers
    if node in keys(rings) {
      send KillDaemon to node
      without(node)
    } else if node in present {
      if not pending { send KillDaemon to node }
    } else if not pending {
      darken(node)
    }
  }
  routine darken(node: Node) {
    off := off + { node }
    emit PoweredOff(machine: node)
    send Switched(node) to switched[node] & keys(rings)
    switched := switched - { node }
  }

  routine part(alone: Node) {
    when alone in keys(rings) and size(peersOf(alone)) > 1 else "the node shares a ring with no other node"
    without(alone)
    form({ alone })
  }
  routine without(node: Node) {
    let others = peersOf(node) - { node }
    rings := rings - { node }
    rounds := rounds - { node }
    if others != {} { form(others) }
  }
  routine form(view: set<Node>) {
    highest := highest + 1
    let ring = Ring(rep: min(view), seq: highest)
    send Formed(ring, members: view) to view
    rings := rings + { n: ring for n in view }
    rounds := rounds - view
  }

  on Carry(ring, msg) from peer {
    when get(rings, peer) == Some(ring) else "too late: the next ring synchronises again"
    let view = peersOf(peer)
    rounds[peer] := append(get(rounds, peer) ?? [], msg)
    var words: list<Said> = []
    while due(view) != {} limit 100 {
      let senders = due(view)
      words := words + [Said(msg: rounds[n][0], from: n) for n in senders]
      rounds := rounds - senders + { n: drop(rounds[n], 1) for n in senders where size(rounds[n]) > 1 }
    }
    when words != [] else "the round is not complete"
    if peer in torn {
      torn := {}
      send Ordered(words) to peer
      part(peer)
    } else {
      send Ordered(words) to view
    }
  }
  fn due(view: set<Node>): set<Node> {
    let free = { n for n, queue in rounds & view where not isRound(queue[0]) }
    return if free == {} and view subset keys(rounds) then view else free
  }
}

/// A node's end of the ring, and its fence devices.
machine RoomPort {
  config {
    room: Node
    quorum: int
    /// The number of members that must have been in one ring before there is quorum, as with `wait_for_all`.
    all: int = 0
    /// The fence device reports its success after a delay.
    slow: bool = false
    /// Nodes from which `spare` works, and `switch` does not.
    unwired: set<Node> = {}
    topology: Topology = Topology(levels: [], devices: devices)
  }
  state {
    welcomed: bool = false
    complete: bool = false
    current: Ring = Ring(rep: self, seq: 0)
  }
  timer tells(node: Node) = 1s

  on start { send Here to config.room }
  on Welcome(boots) {
    welcomed := true
    emit Booted(boots)
  }
  on Announce(msg) { send Carry(ring: current, msg: msg) to config.room }
  on Ordered(words) {
    when welcomed else "the input is for an earlier incarnation"
    for said in words { emit Announced(msg: said.msg, from: said.from) }
  }
  on Formed(ring, members) {
    when welcomed else "the input is for an earlier incarnation"
    current := ring
    emit Regular(ring, members: members)
    let votes = size(members)
    complete := complete or votes >= config.all
    if ring.seq == 1 { emit QuorumsIntersect(always: config.quorum > 1) }
    emit QuorumChanged(
      quorate: complete and votes >= config.quorum,
      members: members,
      total: votes,
      quorum: config.quorum,
      expected: 2 * config.quorum - 1
    )
    emit SyncDone(ring)
  }

  on Survey(node) { emit Surveyed(node, topology: config.topology) }
  on Shoot(device, node, action) {
    if device == "switch" and action != "on" and self not in config.unwired {
      send Switch(node) to config.room
    } else {
      emit Shot(
        device: device,
        node: node,
        done: device == "foreign" and action != "list" or device == "spare" and self in config.unwired
      )
    }
  }
  on Switched(node) {
    when welcomed else "the input is for an earlier incarnation"
    if config.slow { arm tells(node) } else { emit Shot(device: "switch", node: node, done: true) }
  }
  on tells(node) { emit Shot(device: "switch", node: node, done: true) }

  on KillDaemon { end() }
  on Kill { end() }
  on Released { end() }
  routine end() {
    when welcomed else "the input is for an earlier incarnation"
    emit Dark
  }
}

/// The device `switch` works. `broken` always fails. `foreign` has no host list and is wired to another machine, which it reboots with
/// success.
const working: Device = Device(
  name: "switch",
  check: None,
  listed: Some(true),
  actions: None,
  elsewhere: false,
  unfences: false
)
const devices: list<Device> = [
  working with { name: "broken" },
  working with { name: "foreign", listed: None, actions: Some({ "list" }) },
  working
]

const twoSupplies: Topology = Topology(
  levels: [Level(index: 1, selector: "", byName: true, devices: ["spare", "switch"])],
  devices: [working with { name: "spare" }, working]
)
const outdatedList: Topology = Topology(levels: [], devices: [working with { name: "foreign" }, working])

/// Stands in for `CibStore`. It can lose its contents, or its last write.
machine FragileDisk {
  durable {
    latest: Stored? = None
    previous: Stored? = None
  }
  on start { emit CibLoaded(stored: latest) }
  on SaveCib(stored) {
    previous := latest
    latest := Some(stored)
  }
  on LoseDisk(blank) {
    latest := if blank then None else previous
    emit QuorumsIntersect(always: false)
    emit Kill
  }
}

const web: Role = Role(resource: "web", promoted: false)
const primary: Role = web with { promoted: true }

const probe: Job = Job(
  name: "web",
  number: None,
  class: "ocf",
  provider: "muster",
  type: "Trial",
  task: "monitor",
  interval: 0,
  timeout: 20_000,
  expected: 7,
  notifies: None
)

/// Simulates the agent of `web`, whose operations take time. The start of any other resource never ends.
machine Trials {
  config {
    /// The number of nodes on which `web` may be active.
    instances: int = 1
    /// Operations that always fail.
    broken: set<text> = {}
    /// Until the parameters change, a start fails as `not configured`, which bans the resource from every node.
    misconfigured: bool = false
    /// The nodes on which `web` is promoted before the cluster starts.
    primaries: set<Node> = {}
  }
  /// The state of the machine itself. It is durable because it survives a killed daemon.
  durable {
    active: bool = false
    promoted: bool = false
    boot: int = -1
  }
  state {
    doing: Job? = None
    fails: bool = false
    /// The parameters have changed since the last start was called.
    redefined: bool = false
    misconfigured: bool = config.misconfigured
  }
  timer takes = 1s

  on Booted(boots) {
    when boots != boot else "only the daemon has restarted"
    boot := boots
    active := false
    promoted := false
    when boots == 0 and self in config.primaries else "nothing runs after a boot"
    act("start")
    act("promote")
  }
  on start {
    if active { emit Inherited(probes: { probe: false }) }
  }
  on Run(job) {
    if job.name != "web" and job.task != "start" {
      emit Ended(job, ending: Ending(status: 0, code: job.expected, at: 0))
    }
    when job.name == "web" else "it is stuck"
    match doing {
      None => ignore "it is idle"
      Some(other) => if other.interval > 0 and job.task == "stop" {
        emit Ended(job: other, ending: Ending(status: 1, code: 1, at: 0))
      } else {
        emit Twice
      }
    }
    doing := Some(job)
    if job.task == "start" and redefined { misconfigured := false }
    if job.task in { "start", "reload-agent" } { redefined := false }
    arm takes
  }
  on Reconfigured(changed) {
    if "web" in changed { redefined := true }
  }
  on CompareParameters(place, instances) { emit ParametersCompared(place, reloadable: instances) }
  on takes { finish() }
  on Break {
    when doing is Some(_) else "it does nothing"
    fails := true
    finish()
  }
  routine finish() {
    when doing is Some(job) else "it was stopped"
    doing := None
    let refuses = misconfigured and job.task == "start"
    let failing = refuses or fails and job.task != "monitor" or job.task in config.broken
    if failing { fails := false } else { act(job.task) }
    let found = if promoted then 8 else if active then 0 else 7
    let code = if refuses then 6 else if failing then 1 else if job.task == "monitor" then found else 0
    emit Ended(job: job, ending: Ending(status: 0, code: code, at: 0))
  }
  routine act(task: text) {
    match task {
      "start" => emit Activated(role: web, most: config.instances)
      "promote" => emit Activated(role: primary, most: 1)
      "demote" => emit Deactivated(role: primary)
      "stop" => emit Deactivated(role: web)
      _ => return
    }
    active := task != "stop"
    promoted := task == "promote"
  }
  on Fail { fails := true }
  on Die {
    when active else "it does not run"
    act("stop")
  }
}

/// Two operations of one resource are running at once.
signal Twice

/// Submits the operator's requests, and records which of them were acknowledged.
machine Console {
  config {
    base: Cluster = cluster(false, [])
  }
  durable {
    acknowledged: set<Wish> = {}
  }
  state {
    wishes: list<Wish> = []
  }
  on Command(wish) {
    wishes := append(wishes, wish)
    let id = size(wishes)
    match wish {
      Replace => replace(config.base with { source: if self == 1 then "first" else "second" })
      Redefine => emit Ask(id, order: Configure(cluster: config.base, changed: { "web" }))
      Lenient => replace(withOption(config.base, "start-failure-is-fatal", false))
      Maintain => replace(withOption(config.base, "maintenance-mode", true))
      Resume => replace(config.base)
      Standby => emit Ask(id, order: SetStandby(node: self, on: true))
      Shutdown => emit Ask(id, order: Retire)
      Cleanup => emit Ask(id, order: CleanUp(resource: "web"))
      Grant => emit Ask(id, order: SetTicket(ticket: "shop", granted: true, standby: false))
      Lease => emit Ask(id, order: LeaseTicket(ticket: "shop", validFor: 10s, standby: false))
      Revoke => emit Ask(id, order: SetTicket(ticket: "shop", granted: false, standby: false))
    }
  }
  routine replace(given: Cluster) {
    emit Ask(id: size(wishes), order: Configure(cluster: given, changed: {}))
  }
  on Answer(id, done) {
    if done and id > 0 { acknowledged := acknowledged + { wishes[id - 1] } }
  }
}

stack Controlled = RoomPort, FragileDisk, Replicator, Leases, FenceScheduler, Fencer, Controller, Executor, Trials,
  Console
stack Rooms = Room

monitor ExecutorRules {
  state {
    quorate: set<Node> = {}
  }
  on QuorumChanged(quorate: now) at node {
    quorate := if now then quorate + { node } else quorate - { node }
  }
  on Run(job) at node { assert withQuorum: job.task != "start" or node in quorate }
  on Twice at node { assert oneAtATime: false }
}
