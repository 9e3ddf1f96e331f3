/// Sites that edit and replicate the resources of one ticket, while the ticket moves and messages are late, lost or repeated.

use ticket/config-replication: Acknowledged, Admit, Compare, ConfigReplica, Decided, Publish, Recall, Stored, Verdict,
  Version

/// A copy is the set of the edits that led to it. Each is a power of two, so the sum is a digest. `discarded` are those that an
/// operator has discarded by forcing.
type Copy = { edits: set<int>, discarded: set<int> }

message Offer(version: Version, copy: Copy)
message Reply(verdict: Verdict, version: Version, edits: set<int>)

signal Edit
signal Replicate(force: bool)
signal OwnerIs(site: Node)

signal Sending(owner: Node?)
signal Accepting(owner: Node?, accepts: bool)
signal Overwriting(lost: set<int>)

type Step =
  | Ready
  | Publishing
  | Admitting(sender: Node, version: Version, copy: Copy)
  | Comparing(sender: Node, version: Version, copy: Copy)
  | Writing(sender: Node, version: Version, copy: Copy, read: set<int>)
  | Committed(sender: Node)
  | Storing(sender: Node)
  | Acknowledging(edits: set<int>)

/// A site's CIB, and the steps that `src/runtime/tickets/replication` performs around the decisions.
machine ReplicatingSite {
  config {
    sites: set<Node>
    accepts: bool = true
  }
  durable {
    cib: Copy = Copy(edits: {}, discarded: {})
    record: Version = {}
    recorded: int = 0
    made: 0..2 = 0
    written: bool = false
  }
  state {
    owner: Node? = None
    forcing: bool = false
    step: Step = Ready
  }
  timer write = 1s

  on OwnerIs(site) { owner := Some(site) }

  on Edit {
    when made < 2 else "the model has two edits for each site"
    cib.edits := cib.edits + { (if self == 1 then 1 else if self == 2 then 4 else 16) * (made + 1) }
    made := made + 1
  }

  on Replicate(force) {
    when step == Ready else "one step at a time"
    forcing := force
    publish()
  }

  on Offer(version, copy) from sender {
    when step == Ready else "one step at a time"
    step := Admitting(sender, version, copy)
    emit Admit(sender: sender, owner: owner, accepts: config.accepts)
  }

  on Reply(verdict, version, edits) from receiver {
    when step == Ready else "one step at a time"
    step := Acknowledging(edits)
    emit Acknowledged(verdict: verdict, version: version, force: forcing)
  }

  on Decided(verdict, version: own) {
    let last = step
    step := Ready
    match last {
      Publishing where verdict == Proceed => {
        emit Sending(owner: owner)
        send Offer(version: own, copy: cib) to config.sites - { self }
      }
      Admitting(sender, version, copy) where verdict == Proceed => {
        step := Comparing(sender, version, copy)
        emit Recall(version: record, recorded: recorded)
        emit Compare(version: version, offered: sum(toList(copy.edits)), local: sum(toList(cib.edits)))
      }
      Comparing(sender, version, copy) where verdict == Proceed => {
        emit Accepting(owner: owner, accepts: config.accepts)
        step := Writing(sender, version, copy, read: cib.edits)
        arm write
      }
      Comparing(sender, _, _) => send Reply(verdict, version: own, edits: cib.edits) to sender
      Storing(sender) => send Reply(verdict, version: own, edits: cib.edits) to sender
      Acknowledging(edits) where verdict == Proceed => {
        cib.discarded := cib.discarded + edits
        forcing := false
        publish()
      }
      _ => ignore "the exchange is over"
    }
  }

  /// The CIB refuses a patch for an older epoch. The member may crash before it learns of a write.
  on write {
    let last = step
    step := Ready
    match last {
      Writing(sender, version, copy, read) where read == cib.edits => {
        emit Overwriting(lost: cib.edits - copy.edits - copy.discarded)
        cib := copy
        written := true
        record := version
        recorded := sum(toList(copy.edits))
        step := Committed(sender)
        arm write
      }
      Committed(sender) => {
        step := Storing(sender)
        emit Stored(version: record, offered: recorded)
      }
      _ => ignore "it was edited meanwhile"
    }
  }

  routine publish() {
    step := Publishing
    emit Recall(version: record, recorded: recorded)
    emit Publish(owner: owner, commanded: true, local: sum(toList(cib.edits)))
  }
}

stack ReplicatingSites = ConfigReplica, ReplicatingSite

monitor ConfigKept {
  on Sending(owner) at node { assert onlyOwnerSends: owner ?? node == node }
  on Accepting(owner, accepts) at node {
    assert ownerKeepsItsCopy: owner != Some(node)
    assert optedIn: accepts
  }
  on Overwriting(lost) at node { assert noEditLost: lost == {} }
}

/// Both sites edit and send, and a member may restart.
model ConfigTwoSites {
  nodes 2 of ReplicatingSites { ConfigReplica { sites: nodes }, ReplicatingSite { sites: nodes } }
  world {
    links datagram, duplicating <= 1
    operator Edit at any node <= 2
    operator Replicate(force in { false }) at any node <= 2
    reboots <= 1
  }
  monitors ConfigKept
  sometimes bothWays: forall n in nodes: n.written
  expect holds, distinct 2_242
}

/// The second site edits again while the operator forces.
model ConfigForced of ConfigTwoSites {
  world {
    links datagram
    operator Edit at any node <= 3
    operator Replicate(force in { true }) at { 1 } <= 1
    reboots <= 0
  }
  sometimes bothWays: true
  sometimes forced: 2.written and 2.made > 0 and 2.cib.discarded != {}
  expect holds, distinct 99
}

/// The sites may disagree about the owner, and the third has not opted in.
model ConfigDirection {
  nodes open: 2 of ReplicatingSites { ConfigReplica { sites: nodes }, ReplicatingSite { sites: nodes } }
  nodes closed: 1 of ReplicatingSites {
    ConfigReplica { sites: nodes },
    ReplicatingSite { sites: nodes, accepts: false }
  }
  world {
    links datagram
    operator Edit at { 1 } <= 1
    operator Replicate(force in { false }) at { 1 } <= 1
    operator OwnerIs(site in { 1, 2 }) at open <= 2
  }
  monitors ConfigKept
  sometimes follows: 2.written and 2.owner == Some(1)
  expect holds, distinct 196
}

/// A site that has missed an edit sends its older copy to one that has received it.
model ConfigThreeSites {
  nodes 3 of ReplicatingSites { ConfigReplica { sites: nodes }, ReplicatingSite { sites: nodes } }
  world {
    links datagram
    operator Edit at { 1 } <= 2
    operator Replicate(force in { false }) at { 1, 2 } <= 3
  }
  monitors ConfigKept
  sometimes behind: size(3.cib.edits) == 2 and size(2.cib.edits) == 1
  expect holds, distinct 15_331
}
