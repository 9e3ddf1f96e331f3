/// The life cycle of nodes, with the real controller. Here a node of the model is only an id: the machine behind it can be renamed or
/// replaced, and can have the state folder of another cluster. The fence device knows machines by name alone.

use policy/ocf: exitNotRunning, exitOk, statusDone, taskMonitor, taskStart, taskStop
use policy/state: unknown
use cluster/properties: SoundPlans
use totem/types: Ring, Regular, SyncDone
use votequorum/messages: QuorumChanged
use cluster/outcomes: AgentResult
use cluster/fencer: FencingWanted, FencingOver
use cluster/controller: Controller, ReadyToExit
use cluster/edits: noEdits
use cluster/executor: Executor
use cluster/fence-scheduler: FenceScheduler
use cluster/identity: KeptNames, NodeName, NodelistFile
use cluster/messages: Cluster, Configuration, Announce, Announced, CallDue, RunAgent, AgentExited, SubmitRequest,
  Synchronized, Planned, FirstCib
use cluster/nodelist: Nodelist, Listing, Relisted
use cluster/provenance: Home
use cluster/replication: Replicator, Stored, CibLoaded, SaveCib
use cluster/replication/introductions: Described, Description, HomeLoaded, KeptNamesLoaded, SaveHome, SaveKeptNames,
  SupplyCib, TurnedAway
use cluster/revisions: Revision
use cluster/models/cibs: trial, trialNode, value, withOption
use cluster/models/nodelist: View, Multicast, Deliver
use policy/cib: Location
use cluster/models/editor: ChangeCib, Editor, PromptDisk

/// What happens to a node before its next start. `Renamed`: its machine is called `z`. `Replaced`: a new machine `z` takes its id, and
/// the old one runs on. `Misnamed`: its file swaps its name with that of node 1. `Rekeyed`: it gets a new key. The other cases are its
/// state folder: that of a cluster with another key, that of one with the very same files, a damaged one, an empty one, or one of
/// release 0.4.2.
type Overhaul =
  | Renamed
  | Replaced
  | ThirdReplaced
  | Misnamed
  | Rekeyed
  | ForeignFolder
  | TwinFolder
  | DamagedFolder
  | EmptyFolder
  | EarlierFolder
signal Prepare(overhaul: Overhaul)

/// An export whose nodes are right, have other ids, include a retired machine, or lack a member. The last sets `maintenance-mode`.
type Export = Current | OtherIds | OldName | Fewer | InMaintenance
signal LoadExport(export: Export)
/// A reload of a newer file, which gives id 3 to `z` or lacks it.
signal ReloadFile(reuses: bool)
/// A reload of a file that calls node 3 as the CIB of release 0.4.2 does.
signal ListStoredName
signal StopNode

/// The ground truth: a machine has booted as the emitting node, has started or stopped the resource, or was switched off as `node`.
signal MachineBooted(name: text, formerly: text)
signal MachineRuns(name: text, active: bool)
signal MachineFenced(name: text, node: Node)

const machines: map<Node, text> = { 1: "a", 2: "b", 3: "c" }
const shopHome: Home = Home(name: "shop", keys: { "key" }, nodes: "", firstCib: "web")
const dynamicList: Listing = Listing(dynamic: true, version: 0, ids: { 1, 2, 3 })

/// A CIB whose resource avoids `a` and `b`. Its text names its cluster.
fn cibWith(source: text, names: list<text>, hosts: map<Node, int>): Cluster {
  var cib = trial(names, true, [])
  for h in indices(names) {
    if names[h] not in { "a", "b" } {
      cib.nodes[h].permanent[0].values["liked"] := value("", None, None) with { score: Some(9) }
    }
  }
  cib.constraints := [
    RscLocation(
      Location(
        name: "",
        resource: 0,
        role: unknown,
        rule: Known(true),
        score: 0,
        attribute: Some("liked"),
        discovery: "always"
      )
    )
  ]
  return Cluster(source: source, cib: cib, hosts: hosts)
}

/// The exports as release 0.4.2 compiled and stored them.
fn exported(export: Export): Cluster = match export {
  Current => cibWith("shop", ["a", "b", "c"], { 1: 0, 2: 1, 3: 2 })
  OtherIds => cibWith("shop", ["a", "c"], { 1: 0, 2: 1, 3: 1 })
  OldName => cibWith("shop", ["a", "b", "y"], { 1: 0, 2: 1, 3: 2 })
  InMaintenance => withOption(exported(Current), "maintenance-mode", true)
  Fewer => cibWith("shop", ["a", "b"], { 1: 0, 2: 1 })
}

fn storedAs(cluster: Cluster, seq: int): Stored {
  let lineage = [Revision(ring: Ring(rep: 1, seq: seq), epoch: 1)]
  return Stored(
    current: Configuration(
      cluster: cluster,
      lineage: lineage,
      standby: {},
      defined: {},
      imported: None,
      edits: noEdits
    ),
    discarded: []
  )
}

/// A machine with its files, its state folder, its agent and its end of the ring. A crash leaves its resource running.
machine Installation {
  config {
    /// Otherwise the node's own file has dropped it, so the members ignore its `Introduction`.
    listsItself: bool = true
    export: Export = Current
    /// The overhaul before the first start.
    first: Overhaul? = None
    dynamic: bool = false
    /// No configuration fits on the disk.
    full: bool = false
  }
  durable {
    name: text = machines[self]
    listed: map<Node, text> = machines
    version: int = 0
    key: text = "key"
    disk: Stored? = Some(storedAs(exported(config.export), 1))
    diskHome: Home? = Some(shopHome)
    diskNames: KeptNames = {}
    damaged: bool = false
    planned: Overhaul? = config.first
    highest: int = 1
  }
  state {
    view: set<Node> = {}
    silent: set<Node> = {}
    targets: map<Node, text> = {}
    active: bool = false
  }
  timer fences = 5s

  on Prepare(overhaul) { planned := Some(overhaul) }
  on start {
    let formerly = if planned == Some(Replaced) then "z" else name
    if planned is Some(overhaul) { carryOut(overhaul) }
    planned := None
    emit MachineBooted(name, formerly)
    emit CibLoaded(stored: disk)
    if diskHome is Some(home) { emit HomeLoaded(home) }
    if diskNames != {} { emit KeptNamesLoaded(kept: diskNames) }
  }
  routine carryOut(overhaul: Overhaul) {
    if overhaul in { Renamed, Replaced } {
      name := "z"
      listed[self] := name
      version := 1
    }
    if overhaul == ThirdReplaced {
      listed[3] := "z"
      version := 1
    }
    if overhaul == Misnamed { listed := listed + { 1: name, self: "a" } }
    if overhaul == EarlierFolder { diskHome := None }
    if overhaul == Rekeyed { key := "new key" }
    if overhaul in { ForeignFolder, TwinFolder } {
      highest := highest + 2
      disk := Some(storedAs(exported(Current) with { source: "staging" }, highest))
      diskHome := Some(if overhaul == TwinFolder then shopHome else shopHome with { keys: { "other key" } })
    }
    if overhaul in { Replaced, DamagedFolder, EmptyFolder } {
      disk := None
      diskHome := None
      diskNames := {}
      damaged := overhaul == DamagedFolder
    }
  }
  on SaveCib(stored) {
    if not config.full { disk := Some(stored) }
  }
  on SaveHome(home) { diskHome := Some(home) }
  on SaveKeptNames(kept) { diskNames := kept }
  on FirstCib { describe() }
  on Synchronized { describe() }
  routine describe() {
    let names = {
      n: NodeName(name: one, key: one, id: value("", None, None))
      for n, one in listed
      where config.listsItself or n != self
    }
    let file = NodelistFile(version: version, dynamic: config.dynamic, names: names)
    let cluster = if disk is Some(stored) then stored.current.cluster.source else "first"
    emit Described(
      description: Description(
        file: file,
        home: shopHome with { keys: { key }, nodes: if get(listed, 3) == Some("z") then "with z" else shopHome.nodes },
        cluster: cluster,
        named: "",
        damaged: damaged
      )
    )
  }
  on ReloadFile(reuses) {
    listed := if reuses then listed + { 3: "z" } else listed - { 3 }
    version := version + 1
    emit Relisted(listing: Listing(dynamic: config.dynamic, version: version, ids: keys(listed)), succeeded: true)
    describe()
  }
  on ListStoredName {
    listed[3] := "y"
    describe()
  }
  on StopNode { emit SubmitRequest(id: 2, order: RequestShutdown) }
  on LoadExport(export) {
    emit SupplyCib(cluster: exported(export))
    emit ChangeCib(id: 1, change: Whole(exported(export), changed: {}))
  }

  on View(members) {
    view := members
    silent := members
    targets := {}
    cancel fences
    emit Multicast(payload: Highest(seq: highest))
  }
  on Announce(msg) { emit Multicast(payload: Word(msg)) }
  on Deliver(payload, from) {
    match payload {
      Word(msg) => emit Announced(msg, from: from)
      Highest(seq) => {
        highest := max(highest, seq + 1)
        silent := silent - { from }
        when silent == {} else "some members have not proposed a number yet"
        let ring = Ring(rep: min(view), seq: highest)
        emit Regular(ring, members: view)
        emit QuorumChanged(quorate: size(view) >= 2, members: view, total: size(view), quorum: 2, expected: 3)
        emit SyncDone(ring)
      }
    }
  }
  on RunAgent(job) {
    emit CallDue(job)
    if job.task != taskMonitor {
      active := job.task == taskStart
      emit MachineRuns(name, active)
    }
    emit AgentExited(
      job,
      ending: AgentResult(
        status: statusDone,
        code: if active or job.task == taskStop then exitOk else exitNotRunning,
        at: 0
      )
    )
  }
  on FencingWanted(node, request) {
    targets[node] := request.name
    arm fences
  }
  on fences {
    for node, target in targets {
      emit MachineFenced(name: target, node: node)
      emit FencingOver(node, action: "reboot", done: true, succeeded: {})
    }
    targets := {}
  }
}

stack InstalledNode = Installation, Nodelist, PromptDisk, Editor, Replicator, FenceScheduler, Controller, Executor

monitor Machines {
  state {
    /// The machine that last booted as each node, and the one that last took part in a quorate transition as that node.
    booted: map<Node, text> = machines
    serving: map<Node, text> = {}
    running: set<text> = {}
    turnedAway: bool = false
  }
  on MachineBooted(name, formerly) at node {
    booted[node] := name
    running := running - { formerly }
  }
  on MachineRuns(name, active) at node {
    running := if active then running + { name } else running - { name }
    assert once: size(running) <= 1
  }
  on MachineFenced(name, node: target) at node {
    assert fencesThatMachine: if target in serving then name == serving[target] else name in { machines[target], "z" }
    running := running - { name }
  }
  on Planned(host, cluster) at node {
    when cluster.cib.quorate else "nothing starts without quorum"
    serving[node] := booted[node]
    assert oneNodeEach: cluster.cib.nodes[host].name == booted[node] and size(cluster.cib.nodes) == size(cluster.hosts)
  }
  on TurnedAway at node { turnedAway := true }
}

monitor Folders {
  on Planned(cluster) at node {
    when cluster.cib.quorate else "nothing starts without quorum"
    assert ownCibOnly: cluster.source != "staging"
    assert neverFirstAgain: cluster.source != "first"
  }
}

fn firstCib(): Cluster = exported(Current) with { source: "first" }

/// Any export is loaded, before or after node 3 is lost.
model OldExports {
  nodes old: 2 of InstalledNode {
    Controller { initial: firstCib(), comparesPlans: false },
    Replicator { comparesDigests: false }
  }
  nodes third: 1 of InstalledNode {
    Controller { initial: firstCib(), comparesPlans: false },
    Replicator { comparesDigests: false }
  }
  world {
    views View, Multicast, Deliver
    schedule {
      crash 3
    }
    operator LoadExport(export in { OtherIds, OldName, Fewer }) at { 1 } <= 2
  }
  monitors Machines, Folders, SoundPlans
  sometimes recovered: Machines.running == { "a" } and not 3.up
  expect holds
}

/// The stored CIB disagrees with the nodelist, and the nodes start one by one.
model StoredOtherIds of OldExports {
  nodes old { Installation { export: OtherIds } }
  nodes third { Installation { export: OtherIds } }
  world {
    restarts
    operator LoadExport(export in { Current }) at { 1 } <= 0
  }
  expect holds
}
model StoredOldName of StoredOtherIds {
  nodes old { Installation { export: OldName } }
  nodes third { Installation { export: OldName } }
  expect holds
}

/// Node 3 is lost, and returns as another machine or under another name, before or after its fencing.
model Overhauls of OldExports {
  world {
    restarts
    gone after ReadyToExit
    operator LoadExport(export in { Current }) at { 1 } <= 0
    operator Prepare(overhaul in { Renamed, Replaced, Misnamed }) at third <= 1
    operator ReloadFile(reuses in { true }) at { 1 } <= 1
  }
  within fewRings: 1.highest <= 7
  within afterStart:
    3 in Machines.serving or 3.planned == None and 1.version == 0 and (1.up or not 2.up) and (2.up or not 3.up)
  sometimes refused: Machines.turnedAway
  sometimes admitted: Machines.running == { "z" }
  expect holds
}

/// All daemons end while node 3 has the resource, and its id is given to a new machine before they start again.
model ReplacedWhileDown of OldExports {
  world {
    restarts
    gone after ReadyToExit
    operator LoadExport(export in { Current }) at { 1 } <= 0
    schedule {
      run Prepare(overhaul: ThirdReplaced) at 1
      run Prepare(overhaul: ThirdReplaced) at 2
      run Prepare(overhaul: Replaced) at 3
      crash 3
      crash 1
      crash 2
    }
  }
  within fewRings: forall n in alive: n.highest <= 8
  sometimes refused: Machines.turnedAway and 1.version == 1 and 2.version == 1
  expect holds
}

/// With a dynamic nodelist, node 3 is removed, and its id is given to a new machine.
model ReusedId of Overhauls {
  nodes old { Installation { dynamic: true }, Nodelist { listing: dynamicList } }
  nodes third { Installation { dynamic: true }, Nodelist { listing: dynamicList, entry: Some(trialNode("z")) } }
  world {
    operator Prepare(overhaul in { Replaced }) at third <= 1
    operator ReloadFile(reuses in { true, false }) at { 1 } <= 2
  }
  sometimes removed: 3 not in 1.replica.cluster.hosts
  expect holds
}

/// Node 3 stops in maintenance mode, and is removed while its resource still runs.
model RemovedInMaintenance {
  nodes 3 of InstalledNode {
    Installation { dynamic: true },
    Nodelist { listing: dynamicList },
    Controller { initial: firstCib(), comparesPlans: false },
    Replicator { comparesDigests: false }
  }
  world {
    views View, Multicast, Deliver
    gone after ReadyToExit
    operator LoadExport(export in { InMaintenance, Fewer }) at { 1 } <= 2
    operator StopNode at { 3 } <= 1
    operator ReloadFile(reuses in { false }) at { 1 } <= 1
  }
  monitors Machines, SoundPlans
  sometimes removed: 3 not in 1.replica.cluster.hosts and Machines.running == { "a" }
  expect holds
}

/// The nodes start in any order, and node 3 has the folder of another cluster, with a later ring.
model ForeignJoiner of OldExports {
  nodes third { Installation { first: Some(ForeignFolder) } }
  world {
    restarts
    operator LoadExport(export in { Current }) at { 1 } <= 0
  }
  sometimes setAside: size(3.discarded) == 1 and Machines.running == { "c" }
  expect holds
}
model TwinJoiner of ForeignJoiner {
  nodes third { Installation { first: Some(TwinFolder) } }
  sometimes undecided: 1.wantsCib
  expect holds
}
/// A folder that has moved does not win either if other members cannot introduce themselves.
model ForeignJoinerUnlisted of ForeignJoiner {
  nodes old { Installation { listsItself: false } }
  expect holds
}

/// The other two nodes have damaged folders. Nothing runs until the operator supplies a CIB.
model DamagedFolders of ForeignJoiner {
  nodes old { Installation { first: Some(DamagedFolder) } }
  world {
    operator LoadExport(export in { Current }) at { 1 } <= 1
  }
  expect holds
}

monitor Supplied {
  on SaveCib(stored) at node {
    assert keepsListed: stored.current.lineage[0].epoch != 1 or 3 in stored.current.cluster.hosts
  }
}

/// The CIB that the operator supplies lacks a listed node, which may still run resources.
model SuppliedWithoutNode of ForeignJoiner {
  nodes old { Installation { first: Some(DamagedFolder) } }
  world {
    operator LoadExport(export in { Fewer }) at { 1 } <= 1
  }
  monitors Machines, Folders, Supplied, SoundPlans
  sometimes setAside: size(3.discarded) == 1
  expect holds
}

/// All nodes have got a new key during a shutdown, and keep their CIB.
model RekeyedCluster of ForeignJoiner {
  nodes old { Installation { first: Some(Rekeyed) } }
  nodes third { Installation { first: Some(Rekeyed) } }
  sometimes setAside: true
  always adopted: forall n in alive: n.discarded == [] and (size(alive) == 1 or not n.wantsCib)
  expect holds
}

/// Node 3 hangs with the resource. The others are installed again, with a dynamic nodelist and a first CIB that lacks node 3.
model RebuiltCluster {
  nodes 3 of InstalledNode {
    Installation { dynamic: true },
    Nodelist { listing: dynamicList },
    Controller { initial: exported(Fewer) with { source: "first" }, comparesPlans: false },
    Replicator { comparesDigests: false }
  }
  world {
    views View, Multicast, Deliver
    restarts
    schedule {
      run Prepare(overhaul: EmptyFolder) at 1
      run Prepare(overhaul: EmptyFolder) at 2
      crash 3
      crash 1
      crash 2
    }
  }
  monitors Machines, SoundPlans
  within fewRings: forall n in nodes: n.highest <= 8
  sometimes rebuilt: Machines.running == { "a" } and 1.replica.cluster.source == "first"
  expect holds
}
