/// Sites that edit and replicate the resources of one ticket, while the ticket moves and messages are late, lost or repeated.

use ticket/config-replication: Acknowledged, ConfigReplica, Verdict, Version
use ticket/config-exchange: ConfigExchange, CopyRead, CopyWritten, ExchangeEnded, OfferArrived, PublishWanted, ReadCopy,
  WriteCopy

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

/// What the host holds for the exchange in progress. It needs the first three and the last, and the library keeps the others.
type Step =
  | Ready
  | Publishing
  | Admitting(sender: Node, version: Version, copy: Copy)
  | Comparing(sender: Node, version: Version, copy: Copy)
  | Writing(sender: Node, version: Version, copy: Copy, read: set<int>)
  | Committed(sender: Node)
  | Storing(sender: Node)
  | Acknowledging(edits: set<int>)

/// A site's CIB, and the host that carries its messages.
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
    /// The edits that the CIB had when it was read, or `None` once the write has taken effect.
    read: set<int>? = None
  }
  timer write = 1s

  on OwnerIs(site) { owner := Some(site) }

  on Edit {
    when made < 2 else "the model has two edits for each site"
    cib.edits := cib.edits + { (if self == 1 then 1 else if self == 2 then 4 else 16) * (made + 1) }
    made := made + 1
  }

  on Replicate(force) {
    when step == Ready else "one exchange at a time"
    forcing := force
    publish()
  }
  routine publish() {
    step := Publishing
    emit PublishWanted(commanded: true)
  }

  on Offer(version, copy) from sender {
    when step == Ready else "one exchange at a time"
    step := Admitting(sender, version, copy)
    emit OfferArrived(sender: sender, owner: owner, accepts: config.accepts, version: version)
  }

  on Reply(verdict, version, edits) from receiver {
    when step == Ready else "one exchange at a time"
    step := Acknowledging(edits)
    emit Acknowledged(verdict: verdict, version: version, force: forcing)
  }

  on ReadCopy {
    let offered = if step is Admitting(_, _, copy) then sum(toList(copy.edits)) else 0
    emit CopyRead(owner, record, recorded, local: sum(toList(cib.edits)), offered: offered)
  }

  on WriteCopy {
    emit Accepting(owner: owner, accepts: config.accepts)
    read := Some(cib.edits)
    arm write
  }

  /// The CIB refuses a patch for an older epoch. The member may crash before it learns of a write.
  on write {
    when step is Admitting(_, version, copy) else "no offer is being written"
    let before = read
    read := None
    if before == Some(cib.edits) {
      emit Overwriting(lost: cib.edits - copy.edits - copy.discarded)
      cib := copy
      written := true
      record := version
      recorded := sum(toList(copy.edits))
      arm write
    } else {
      emit CopyWritten(done: before == None, owner: owner)
    }
  }

  on ExchangeEnded(ending, version: own) {
    let last = step
    step := Ready
    match last {
      Publishing where ending == Answer(Proceed) => {
        emit Sending(owner: owner)
        send Offer(version: own, copy: cib) to config.sites - { self }
      }
      Admitting(sender, _, _) where ending != Overtaken => send Reply(
        if ending is Answer(verdict) then verdict else InSync,
        version: own,
        edits: cib.edits
      ) to sender
      Acknowledging(edits) where ending == Answer(Proceed) => {
        cib.discarded := cib.discarded + edits
        forcing := false
        publish()
      }
      _ => ignore "the exchange is over"
    }
  }
}

stack ReplicatingSites = ConfigReplica, ConfigExchange, ReplicatingSite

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
  expect holds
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
  expect holds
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
  expect holds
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
  expect holds
}
