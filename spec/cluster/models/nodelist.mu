/// The nodelist and the real controller on three nodes, whose operator edits their files one by one. Node 3 is listed and
/// delisted. Node 4 is in the CIB and node 5 is not; both are listed, and never start.

use totem/types: Ring, Regular, SyncDone
use votequorum/votequorum: QuorumChanged
use cluster/outcomes: Ending
use cluster/fencer: FencingWanted, FencingOver
use cluster/controller: Cluster, Controller, CibWord, Announce, Announced, Run, Ended
use cluster/nodelist: Nodelist, Listing, Relisted, ShareNodelist, Amend, PeersAre, Deferred
use cluster/executor: Executor
use cluster/replication: CibStore, Replicator
use cluster/fence-scheduler: FenceScheduler
use cluster/models/cibs: trial, trialNode

/// Views have no numbers, and controllers need those of rings: members agree on one first.
type Carried = Highest(seq: int) | Word(word: CibWord)
signal View(ring: Ring, members: set<Node>)
signal Multicast(payload: Carried)
signal Deliver(payload: Carried, from: Node)

/// The file of this node is reloaded: with node 3, without it, without it and with a higher version, without any nodelist; or
/// without node 3 and with a mistake.
type Edit = With | Without | Newer | Blank | Broken
signal Edited(edit: Edit)

const everybody: set<Node> = { 1, 2, 3, 4, 5 }
const original: Listing = Listing(dynamic: true, version: 0, ids: everybody)
const static: Listing = original with { dynamic: false }

/// All that is around the two machines. Agents are quick, and fencing takes its time.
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
  on Announce(word) { emit Multicast(payload: Word(word)) }
  on Deliver(payload, from) {
    match payload {
      Word(word) => emit Announced(word, from: from)
      Highest(seq) => {
        highest := max(highest, seq + 1)
        silent := silent - { from }
        when silent == {} else "not all have said it"
        let ring = Ring(rep: min(view), seq: highest)
        emit Regular(ring, members: view)
        emit QuorumChanged(quorate: size(view) >= 2, members: view, total: size(view), quorum: 2, expected: 3)
        emit SyncDone(ring)
      }
    }
  }
  on Run(job) { emit Ended(job, ending: Ending(status: 0, code: job.expected, at: 0)) }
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

stack ListedNode = Surroundings, Nodelist, CibStore, Replicator, FenceScheduler, Controller, Executor

/// It keeps its own account of files, rings and fencing.
monitor NodelistLaws {
  state {
    files: map<Node, Listing> = {}
    rings: map<Node, set<Node>> = {}
    /// Nodes on which a reload has delisted node 3.
    edges: set<Node> = {}
    unfenced: set<Node> = {}
    /// Nodes that have had a new ring or another file since they last spoke.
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
    // NL6, NL7
    assert onlyOnChange: node in prompted
    prompted := prompted - { node }
  }
  on Amend(added, removed) at node {
    // NL1, and of NL5 that a removed node needs to be listed and to join anew
    assert listedAndSeen:
      forall n in keys(added): n in rings[node] and forall ids in deciding(node): ids == {} or n in ids
    // NL2
    assert onlyByDelisting:
      removed == {} or removed == { 3 } and edges meets rings[node] and deciding(node) == { everybody - { 3 } }
    // NL3
    assert offlineAndClean: not removed meets rings[node] + unfenced
    // NL9
    assert needsQuorum: size(rings[node]) >= 2
    removals := removals or removed != {}
  }
}

/// NL10
monitor Silence {
  on ShareNodelist at node { assert sharesNothing: false }
  on Amend at node { assert amendsNothing: false }
  on PeersAre at node { assert keepsPeers: false }
  on Deferred at node { assert warnsOfNothing: false }
}

fn founders(): Cluster = Cluster(source: "", cib: trial(["a", "b", "d"], true, []), hosts: { 1: 0, 2: 1, 4: 2 })

model NodelistRules {
  nodes old: 2 of ListedNode { Nodelist { listing: original }, Controller { initial: founders() } }
  nodes new: 1 of ListedNode {
    Nodelist { listing: original, entry: Some(trialNode("c")) },
    Controller { initial: founders() }
  }
  world {
    views View, Multicast, Deliver
  }
  monitors NodelistLaws
  /// NL4, and NL1 for a node that is only listed
  always unseenAsTheyWere: forall n in alive: keys(n.replica.cluster.hosts) - { 3 } == { 1, 2, 4 }
  /// NL5
  always purged:
    forall n in alive:
      3 not in keys(n.replica.cluster.hosts)
        implies (no e in n.replica.cluster.cib.nodes: e.name == "c")
          and (not n.Controller.quorate or 3 not in n.delisted)
  /// NL8
  always decideAlike: forall a, b in alive: a.Controller.ring == b.Controller.ring implies a.replica == b.replica
  always seated: forall n in alive: n.replica.cluster.cib.nodes[n.replica.cluster.hosts[4]].name == "d"
}

/// Any two reloads, while node 3 is cut off and found again.
model NodelistEdits of NodelistRules {
  world {
    schedule {
      split { 1, 2 }, { 3 }
      heal
    }
    operator Edited(edit in { With, Without, Newer, Blank, Broken }) at old <= 2
  }
  begins calm: forall n in nodes: n.Controller.phase == Acting and not n.waits and n.steps == {}
  sometimes removed: NodelistLaws.removals
  sometimes addedAgain: NodelistLaws.removals and forall n in nodes: 3 in keys(n.replica.cluster.hosts)
  sometimes mismatch: get(1.obstacles, 3) == Some(Mismatch)
  expect holds, distinct 446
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
  expect holds, distinct 1_154
}

model NodelistOff of NodelistRules {
  nodes 3 of ListedNode {
    Surroundings { file: static },
    Nodelist { listing: static, entry: Some(trialNode("c")) },
    Controller { initial: founders() }
  }
  world {
    schedule {
      split { 1, 2 }, { 3 }
      heal
    }
    operator Edited(edit in { With, Newer }) at { 1 } <= 2
  }
  monitors Silence
  expect holds, distinct 220
}
