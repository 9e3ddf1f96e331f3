/// The controller, the policy engine and an executor, on nodes that die, part and fail. The ring below is a node that promises what
/// extended virtual synchrony does; it has the power switches, too.

use types: Ring, SyncDone, Regular
use votequorum: QuorumChanged
use policy/cib: Cib, NodeEntry, Operation, ResourceEntry
use policy/values: Block, Rule, Value
use cluster/outcomes: Job, Ending
use cluster: Cluster, Controller, Device, CibWord, Announce, Announced, Run, Ended, Ask, earlier
use cluster/fencer: Fencer, Topology, Survey, Surveyed, Shoot, Shot

message Carry(ring: Ring, word: CibWord)
message Ordered(word: CibWord, from: Node)
message Formed(ring: Ring, members: set<Node>)
message Here
message Switch(node: Node)
message Switched(node: Node)
message PowerOff

signal Gone(peer: Node)
/// Choices of the world: a node is apart from the others; the network is whole again; a resource dies.
signal Part(alone: Node)
signal Mend
signal Die
/// The next operation on this node fails; the one that is under way fails now.
signal Fail
signal Break
/// Somebody grants a ticket.
signal Grant
/// Somebody configures that a failed start counts like any other failure.
signal Pardon

/// To whoever watches: the resource runs on this node, or no longer; a node has no power any more.
signal Up
signal Down
signal Dark

machine Room {
  durable {
    highest: int = 0
  }
  state {
    rings: map<Node, Ring> = {}
    switched: map<Node, Node> = {}
  }
  on Here from peer { form(keys(rings) + { peer }) }
  on Gone(peer) {
    if peer in keys(switched) {
      send Switched(node: peer) to switched[peer]
      switched := switched - { peer }
    }
    when peer in keys(rings) else "it was switched off"
    without(peer)
  }
  on Part(alone) {
    when size(keys(rings)) > 1 and alone in keys(rings) else "there is nobody else"
    form(keys(rings) - { alone })
    form({ alone })
  }
  on Mend {
    when exists a, b in keys(rings): rings[a] != rings[b] else "it is whole"
    form(keys(rings))
  }
  on Switch(node) from peer {
    if node in keys(rings) {
      switched[node] := peer
      send PowerOff to node
      without(node)
    } else {
      send Switched(node) to peer
    }
  }

  routine without(node: Node) {
    let others = { n for n, r in rings where r == rings[node] } - { node }
    rings := rings - { node }
    if others != {} { form(others) }
  }
  routine form(view: set<Node>) {
    highest := highest + 1
    let ring = Ring(rep: min(view), seq: highest)
    send Formed(ring, members: view) to view
    rings := rings + { n: ring for n in view }
  }
  on Carry(ring, word) from peer {
    when get(rings, peer) == Some(ring) else "too late: the next ring asks anew"
    send Ordered(word, from: peer) to { n for n, r in rings where r == ring }
  }
}

/// A node's end of it.
machine RoomPort {
  config {
    room: Node
    quorum: int
    /// A fence device that says late what it has done.
    slow: bool = false
  }
  state {
    current: Ring = Ring(rep: self, seq: 0)
  }
  timer tells(node: Node) = 1s

  on start { send Here to config.room }
  on Announce(word) { send Carry(ring: current, word: word) to config.room }
  on Ordered(word, from) { emit Announced(word, from: from) }
  on Formed(ring, members) {
    current := ring
    emit Regular(ring, members: members)
    let votes = size(members)
    emit QuorumChanged(
      quorate: votes >= config.quorum,
      members: members,
      total: votes,
      quorum: config.quorum,
      expected: 2 * config.quorum - 1
    )
    emit SyncDone(ring)
  }
  on Survey(node) { emit Surveyed(node, topology: Topology(levels: [], unfencers: {})) }
  on Shoot(device, node) {
    if device == "broken" {
      emit Shot(device: device, node: node, done: false)
    } else {
      send Switch(node) to config.room
    }
  }
  on Switched(node) {
    if config.slow { arm tells(node) } else { emit Shot(device: "switch", node: node, done: true) }
  }
  on tells(node) { emit Shot(device: "switch", node: node, done: true) }
  on PowerOff { emit Dark }
}

/// Agents that take their time.
machine Trials {
  state {
    active: bool = false
    doing: Job? = None
    fails: bool = false
  }
  timer takes = 1s

  on Run(job) {
    match doing {
      None => ignore "it is idle"
      Some(other) => if other.interval > 0 and job.task == "stop" {
        emit Ended(job: other, ending: Ending(status: 1, code: 1, at: 0))
      } else {
        emit Twice
      }
    }
    doing := Some(job)
    arm takes
  }
  on takes { finish() }
  on Break {
    when doing is Some(_) else "it does nothing"
    fails := true
    finish()
  }
  routine finish() {
    match doing {
      None => ignore "it was stopped"
      Some(job) => {
        doing := None
        let failing = fails and job.task != "monitor"
        if failing { fails := false }
        if job.task == "start" and not active and not failing {
          active := true
          emit Up
        }
        if job.task == "stop" and active and not failing {
          active := false
          emit Down
        }
        let code = if failing then 1 else if job.task != "monitor" or active then 0 else 7
        emit Ended(job: job, ending: Ending(status: 0, code: code, at: 0))
      }
    }
  }
  on Fail { fails := true }
  on Grant { emit Ask(id: 1, order: SetTicket(ticket: "shop", granted: true, standby: false)) }
  on Pardon { emit Ask(id: 1, order: Configure(cluster: lenient(cluster(false, [])), changed: {})) }
  on Die {
    when active else "it does not run"
    active := false
    emit Down
  }
}

/// Two operations of one resource at once.
signal Twice

stack Controlled = RoomPort, Fencer, Controller, Trials
stack Rooms = Room

/// What is promised of one resource.
monitor Once {
  state {
    active: set<Node> = {}
    quorate: set<Node> = {}
  }
  on QuorumChanged(quorate: now) at node {
    quorate := if now then quorate + { node } else quorate - { node }
  }
  on Run(job) at node { assert withQuorum: job.task != "start" or node in quorate }
  on Up at node {
    assert once: active == {}
    active := active + { node }
  }
  on Down at node { active := active - { node } }
  on Dark at node { active := active - { node } }
  on crash at node { active := active - { node } }
  on Twice at node { assert oneAtATime: false }
}

// ---------------------------------------------------------------- a small CIB
const whenever: Rule = Known(true)
fn value(
  t: text,
  truth: bool?,
  ms: int?
): Value = Value(text: t, truth: truth, score: None, ms: ms, number: None, thousandths: None)
fn set(values: map<text, Value>): list<Block> = [Block(rule: whenever, values: values)]

fn trialNode(
  name: text
): NodeEntry = NodeEntry(
  name: name,
  permanent: set({ "#uname": value(name, None, None) }),
  transient: [],
  failures: [],
  promotions: [],
  health: [],
  peer: None
)

/// One resource that may run anywhere, and a device that fences everybody.
fn trial(
  names: list<text>,
  fencing: bool,
  watched: list<int>
): Cib = Cib(
  now: 0,
  quorate: false,
  panics: false,
  coordinator: None,
  settings: set({ "stonith-enabled": value("", Some(fencing), None), "have-watchdog": value("", Some(true), None) }),
  resourceDefaults: [],
  operationDefaults: [],
  nodes: [trialNode(n) for n in names],
  resources: [
    ResourceEntry(
      name: "web",
      sort: Primitive,
      parent: None,
      members: [],
      class: "ocf",
      provider: "muster",
      type: "Trial",
      meta: [],
      operations: [Operation(name: "monitor", interval: i, role: 0, values: {}, blocks: []) for i in watched]
    )
  ],
  constraints: [],
  tickets: {}
)

fn cluster(
  fencing: bool,
  watched: list<int>
): Cluster = Cluster(
  source: "",
  cib: trial(["a", "b", "c"], fencing, watched),
  hosts: { 1: 0, 2: 1, 3: 2 },
  devices: [Device(name: "broken", nodes: Some({ "a", "b", "c" })), Device(name: "switch", nodes: None)]
)

/// The same CIB, but a failed start counts like any other failure.
fn lenient(
  given: Cluster
): Cluster = given with {
  cib: given.cib with {
    settings: append(
      given.cib.settings,
      Block(rule: whenever, values: { "start-failure-is-fatal": value("", Some(false), None) })
    )
  }
}

/// Three nodes, a resource that may run on each, and fencing.
model ClusterRules {
  nodes members: 3 of Controlled { RoomPort { room: 4, quorum: 2 }, Controller { initial: cluster(true, []) } }
  nodes room: 1 of Rooms
  world {
    links stream, notice Gone
    timers early <= 0
  }
  monitors Once
  begins runs:
    exists n in members:
      n.Trials.active
        and n.steps == {}
        and forall m in members: m.up and m.Controller.phase == Acting and m.replica == n.replica
  /// All who are at one place have the same CIB.
  always agreed:
    forall a, b in members:
      a.Controller.phase == Acting
        and b.Controller.phase == Acting
        and a.Controller.ring == b.Controller.ring
        and a.replica.place == b.replica.place
        implies a.replica == b.replica
  sometimes moves: exists n in members: n.id != 1 and n.Trials.active
}

/// One of them dies.
model ClusterCrash of ClusterRules {
  world { crashes <= 1 }
  expect holds, distinct 223
}

/// One is cut off: the others fence it.
model ClusterPart of ClusterRules {
  world {
    gone after Dark
    operator Part(alone in { 1, 2, 3 }) at room <= 1
  }
  expect holds, distinct 1_283
}

/// It comes back before the others have fenced it, or while they do.
model ClusterMend of ClusterPart {
  world {
    operator Part(alone in { 1 }) at room <= 1
    operator Mend at room <= 1
  }
  expect holds, distinct 16_705
}

/// It starts anew after it was fenced.
model ClusterReturn of ClusterPart {
  world {
    restarts
    operator Part(alone in { 1 }) at room <= 1
  }
  within ring: forall o in room: o.highest <= 7
  sometimes back:
    exists n in members:
      n.id == 1 and n.Controller.phase == Acting and n.Controller.members == { 1, 2, 3 } and n.Controller.ring.seq > 5
  expect holds, distinct 9_019
}

/// It is back before the device has said that it was fenced.
model ClusterReturnsFirst of ClusterReturn {
  nodes members: 3 of Controlled {
    RoomPort { room: 4, quorum: 2, slow: true },
    Controller { initial: cluster(true, []) }
  }
  nodes room: 1 of Rooms
  expect holds, distinct 10_213
}

/// The resource dies by itself, and is found out.
model ClusterFails of ClusterRules {
  nodes members: 3 of Controlled {
    RoomPort { room: 4, quorum: 2 },
    Controller { initial: cluster(true, [1_000, 2_000]) }
  }
  nodes room: 1 of Rooms
  world {
    operator Die at members <= 1
  }
  sometimes moves: exists n in members: n.Trials.active and n.own.failures != []
  expect holds, distinct 136
}

/// One is cut off while its resource is watched, in two ways: a stop does not wait for what may hang.
model ClusterWatched of ClusterPart {
  nodes members: 3 of Controlled {
    RoomPort { room: 4, quorum: 2 },
    Controller { initial: cluster(true, [1_000, 2_000]) }
  }
  nodes room: 1 of Rooms
  world {
    operator Part(alone in { 1 }) at room <= 1
  }
  expect holds, distinct 1_641
}

/// A stop fails, or a start: its node is fenced, or another one runs it.
model ClusterFailing of ClusterRules {
  world {
    gone after Dark
    operator Part(alone in { 1 }) at room <= 1
    operator Fail at members <= 1
  }
  expect holds, distinct 1_770
}

/// Who is furthest knows all that anybody knows, also where nobody is fenced.
model ClusterOrders {
  nodes members: 3 of Controlled { RoomPort { room: 4, quorum: 2 }, Controller { initial: cluster(false, []) } }
  nodes room: 1 of Rooms
  world {
    links stream, notice Gone
    timers early <= 0
    operator Part(alone in { 1 }) at room <= 1
    operator Mend at room <= 1
    operator Grant at { 1, 3 } <= 1
  }
  begins runs:
    exists n in members:
      n.Trials.active
        and n.steps == {}
        and forall m in members: m.up and m.Controller.phase == Acting and m.replica == n.replica
  always kept:
    forall a, b in members:
      "shop" in keys(a.replica.cluster.cib.tickets) and not earlier(b.replica.place, a.replica.place)
        implies "shop" in keys(b.replica.cluster.cib.tickets)
  sometimes grants: forall n in members: "shop" in keys(n.replica.cluster.cib.tickets)
  expect holds, distinct 186_031
}

/// Who was away when the CIB changed hears of a failed start before it has that CIB.
model ClusterCatchesUp {
  nodes members: 3 of Controlled { RoomPort { room: 4, quorum: 2 }, Controller { initial: cluster(false, []) } }
  nodes room: 1 of Rooms
  world {
    links stream, notice Gone
    timers early <= 0
    operator Part(alone in { 1 }) at room <= 1
    operator Mend at room <= 1
    operator Pardon at { 2 } <= 1
    operator Break at { 2 } <= 1
  }
  begins runs:
    exists n in members:
      n.Trials.active
        and n.steps == {}
        and forall m in members: m.up and m.Controller.phase == Acting and m.replica == n.replica
  /// The CIB changes while they are apart, and nothing matters any more once all have it.
  within apart:
    no n in members:
      n.replica.place.ring.seq == 6 and n.replica.place.index > 0
        or n.id == 2
          and n.Controller.ring.seq != 4
          and (n.Controller.ring.seq == 6) == (n.replica.cluster.cib.settings == cluster(false, []).cib.settings)
  always agreed:
    forall a, b in members:
      a.Controller.phase == Acting
        and b.Controller.phase == Acting
        and a.Controller.ring == b.Controller.ring
        and a.replica.place == b.replica.place
        implies a.replica == b.replica
  expect holds, distinct 118_408
}

/// Whatever happened, in the end the resource runs.
model ClusterRegains of ClusterReturn {
  fair weak deliver, timers, restarts
  always eventually serves: exists n in members: n.up and n.Trials.active
  expect holds, distinct 9_019
}

/// Without fencing a node that is cut off still runs what another one starts.
model ClusterUnfenced of ClusterPart {
  nodes members: 3 of Controlled { RoomPort { room: 4, quorum: 2 }, Controller { initial: cluster(false, []) } }
  nodes room: 1 of Rooms
  world {
    gone after Dark
  }
  expect violated once in 18 steps
}
