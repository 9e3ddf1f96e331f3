/// The nodelist and the real controller on three nodes, whose operator edits their files one by one. Node 3 is listed and
/// delisted. Node 4 is in the CIB and node 5 is not; both are listed, and never start.

use cluster/properties: NoFailedPlan
use policy/ocf: statusDone
use totem/types: Ring, Regular, SyncDone
use votequorum/messages: QuorumChanged
use cluster/outcomes: AgentResult
use cluster/fencer: FencingWanted, FencingOver
use cluster/controller: Controller
use cluster/messages: Cluster, ControllerMessage, Announce, Announced, CallDue, RunAgent, AgentExited
use cluster/nodelist: Nodelist, Listing, Relisted, ShareNodelist, AmendNodes, PeersChanged, Deferred
use cluster/executor: Executor
use cluster/replication: CibStore, Replicator
use cluster/fence-scheduler: FenceScheduler
use cluster/models/cibs: trial, trialNode
use cluster/models/editor: PromptDisk

/// The payload of a multicast. Abstract views have no sequence numbers, which controllers need, so the members first agree on one.
type Carried = Highest(seq: int) | Word(msg as "word": ControllerMessage)
signal View(ring: Ring, members: set<Node>)
signal Multicast(payload: Carried)
signal Deliver(payload: Carried, from: Node)

/// The new contents of a reloaded file. `With` and `Without`: it lists node 3, or does not. `Newer`: it lacks node 3 and has a higher
/// version. `Blank`: it has no nodelist. `Broken`: it lacks node 3 and has an error, so the reload fails.
type Edit = With | Without | Newer | Blank | Broken
signal Edited(edit: Edit)

const everybody: set<Node> = { 1, 2, 3, 4, 5 }
const original: Listing = Listing(dynamic: true, version: 0, ids: everybody)
const static: Listing = original with { dynamic: false }

/// Simulates the ring, the agents and the fencer. Agents answer at once, and fencing takes time.
machine Surroundings {
  config {
    file: Listing = original
  }
  durable {
    highest: int = 0
  }
  state {
    view: set<Node> = {}
    silent: set<Node> = {}
    lost: set<Node> = {}
  }
  timer fences = 5s

  on View(members) {
    view := members
    silent := members
    lost := {}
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
    emit AgentExited(job, ending: AgentResult(status: statusDone, code: job.expected, at: 0))
  }
  on FencingWanted(node) {
    lost := lost + { node }
    arm fences
  }
  on fences {
    for node in lost { emit FencingOver(node, action: "reboot", done: true, succeeded: {}) }
    lost := {}
  }
  on Edited(edit) {
    let ids = if edit == With then everybody else if edit == Blank then {} else everybody - { 3 }
    emit Relisted(
      listing: config.file with { ids: ids, version: if edit == Newer then 1 else 0 },
      succeeded: edit != Broken
    )
  }
}

stack ListedNode = Surroundings, Nodelist, CibStore, PromptDisk, Replicator, FenceScheduler, Controller, Executor

/// Checks each amendment against an independent record of files, rings and fencing.
monitor NodelistLaws {
  state {
    files: map<Node, Listing> = {}
    rings: map<Node, set<Node>> = {}
    /// Nodes on which a reload has delisted node 3.
    edges: set<Node> = {}
    unfenced: set<Node> = {}
    /// Nodes that have had a new ring or a changed file since their last snapshot.
    prompted: set<Node> = {}
    removals: bool = false
  }
  fn file(node: Node): Listing = get(files, node) ?? original
  fn deciding(node: Node): set<set<Node>> =
    { file(n).ids for n in rings[node] where no m in rings[node]: file(m).version > file(n).version }

  on Regular(members) at node {
    rings[node] := members
    prompted := prompted + { node }
    if size(members) >= 2 { unfenced := unfenced + members }
  }
  on FencingOver(node: target) at node { unfenced := unfenced - { target } }
  on Relisted(listing, succeeded) at node {
    when succeeded and listing != file(node) else "nothing has changed"
    if 3 in file(node).ids and listing.ids == everybody - { 3 } { edges := edges + { node } }
    files[node] := listing
    prompted := prompted + { node }
  }
  on crash at node {
    files := files - { node }
    edges := edges - { node }
  }
  on ShareNodelist at node {
    // NL6, NL7: a node multicasts a snapshot only after a new ring or a successful reload that changed its file.
    assert onlyOnChange: node in prompted
    prompted := prompted - { node }
  }
  on AmendNodes(added, removed) at node {
    // NL1, NL5: an added node is listed and is a member of the ring, even if it has been in the CIB before.
    assert listedAndSeen:
      forall n in keys(added): n in rings[node] and forall ids in deciding(node): ids == {} or n in ids
    // NL2: a node is removed only after a reload has delisted it, and only if no file of the newest version lists it.
    assert onlyByDelisting:
      removed == {} or removed == { 3 } and edges meets rings[node] and deciding(node) == { everybody - { 3 } }
    // NL3: a removed node is offline and has been fenced.
    assert offlineAndClean: not removed meets rings[node] + unfenced
    // NL9: only a quorate ring changes the CIB.
    assert needsQuorum: size(rings[node]) >= 2
    removals := removals or removed != {}
  }
}

/// NL10: without `dynamic: 1`, the machine has no effect.
monitor Silence {
  on ShareNodelist at node { assert sharesNothing: false }
  on AmendNodes at node { assert amendsNothing: false }
  on PeersChanged at node { assert keepsPeers: false }
  on Deferred at node { assert warnsOfNothing: false }
}

fn founders(): Cluster = Cluster(source: "", cib: trial(["a", "b", "d"], true, []), hosts: { 1: 0, 2: 1, 4: 2 })

base model NodelistRules {
  nodes old: 2 of ListedNode {
    Nodelist { listing: original },
    Controller { initial: founders(), comparesPlans: false },
    Replicator { comparesDigests: false }
  }
  nodes new: 1 of ListedNode {
    Nodelist { listing: original, entry: Some(trialNode("c")) },
    Controller { initial: founders(), comparesPlans: false },
    Replicator { comparesDigests: false }
  }
  world {
    views View, Multicast, Deliver
  }
  monitors NodelistLaws, NoFailedPlan
  /// NL1, NL4: a node that never starts is neither added nor removed.
  always unseenAsTheyWere: forall n in alive: keys(n.replica.cluster.hosts) - { 3 } == { 1, 2, 4 }
  /// NL5: a removed node leaves no entry in the CIB and no delisting.
  always purged:
    forall n in alive:
      3 not in keys(n.replica.cluster.hosts)
        implies (no e in n.replica.cluster.cib.nodes: e.name == "c")
          and (not n.Controller.quorate or 3 not in n.delisted)
  /// NL8: all members of a ring make the same decision.
  always decideAlike: forall a, b in alive: a.Controller.ring == b.Controller.ring implies a.replica == b.replica
  always seated: forall n in alive: n.replica.cluster.cib.nodes[n.replica.cluster.hosts[4]].name == "d"
}

/// Any two reloads occur while node 3 is cut off and rejoins.
model NodelistEdits of NodelistRules {
  world {
    schedule {
      split { 1, 2 }, { 3 }
      heal
    }
    operator Edited(edit in { With, Without, Newer, Blank, Broken }) at old <= 2
  }
  begins calm: forall n in nodes: n.Controller.phase == Acting and not n.awaitingNodes and n.steps == {}
  sometimes removed: NodelistLaws.removals
  sometimes addedAgain: NodelistLaws.removals and forall n in nodes: 3 in keys(n.replica.cluster.hosts)
  sometimes mismatch: get(1.obstacles, 3) == Some(Mismatch)
  expect holds
}

/// Nodes start one by one; node 3 dies, and comes back with the file that it had at first.
model NodelistRestarts of NodelistRules {
  world {
    schedule {
      crash 3
    }
    restarts
    operator Edited(edit in { Newer }) at { 1 } <= 1
  }
  sometimes keptOut: NodelistLaws.removals and get(1.obstacles, 3) == Some(Unlisted)
  expect holds
}

model NodelistOff of NodelistRules {
  nodes 3 of ListedNode {
    Surroundings { file: static },
    Nodelist { listing: static, entry: Some(trialNode("c")) },
    Controller { initial: founders(), comparesPlans: false },
    Replicator { comparesDigests: false }
  }
  world {
    schedule {
      split { 1, 2 }, { 3 }
      heal
    }
    operator Edited(edit in { With, Newer }) at { 1 } <= 2
  }
  monitors Silence, NoFailedPlan
  expect holds
}
