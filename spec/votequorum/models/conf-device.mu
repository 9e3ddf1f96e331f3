/// The properties that a corosync.conf with a quorum device is checked against, over the abstract membership of votequorum/models/conf.
///
/// The arbiter (corosync-qnetd) is in the network like a node, but is a member of no ring. It votes for the nodes in its own partition,
/// and so for at most one partition. The algorithms ffsplit and lms of corosync-qdevice(8) guarantee this, and it is assumed here, not
/// checked. The models explore every choice of partition, the loss of the arbiter, and the loss of one node's connection to it. All
/// nodes receive the arbiter's answer in one step. In corosync, members may disagree while the answer is in transit, and that is not a
/// finding.

use totem/types: Ring, Payload, Multicast, Deliver, Regular
use votequorum/votequorum: Votequorum
use votequorum/messages: Device, NodeListChanged, RegisterDevice, PollDevice
use votequorum/models/conf: Formed

/// A partition of the network, which may include the arbiter.
signal Met(ring: Ring, members: set<Node>)
signal Say(payload: Payload)
signal Hear(payload: Payload, from: Node)
/// The client signals to itself that votequorum has the device's vote for the next ring.
signal Polled
/// All nodes are in one ring.
signal AllMet
/// An input from the environment: this node loses its connection to the arbiter.
signal LoseArbiter

/// The quorum device's client on a node, between the network and votequorum. The ring is the partition without the arbiter. The client
/// registers before the first ring, and polls before votequorum counts the votes of a new ring, as corosync waits for that poll.
machine DeviceClient {
  config {
    arbiter: Node
    /// Models the algorithm "test", which guarantees nothing: the arbiter votes for every connected node.
    everywhere: bool = false
    /// The number of nodes, for models that need `AllMet`.
    all: int = 0
  }
  state {
    members: set<Node> = {}
    /// Whether the arbiter votes for this ring. The vote reaches this node only while it is `connected`.
    votes: bool = false
    connected: bool = true
    /// A new ring has formed, and votequorum has not been notified yet.
    joining: bool = false
  }

  fn own(): Ring = Ring(rep: self, seq: 0)

  on start { emit RegisterDevice(name: "device") }
  /// Before the first ring, messages are delivered only locally. So are messages about the device, which is the same on all nodes. A
  /// `NodeInfo` just before a new ring is dropped, because it is sent again on that ring.
  on Multicast(payload) {
    let ofDevice = payload is DeviceRegistration(_, _) or payload is NodeInfo(None, _, _, _)
    if ofDevice or members == {} {
      emit Deliver(payload, from: self)
    } else if not joining {
      emit Say(payload)
    }
  }
  on Hear(payload, from) { emit Deliver(payload, from: from) }

  on Met(members: all) {
    // The connection is restored when the arbiter returns.
    if config.arbiter in all and not votes { connected := true }
    votes := config.everywhere or config.arbiter in all
    let ring = all - { config.arbiter }
    let isNew = ring != members
    members := ring
    joining := isNew
    if config.all > 0 and size(ring) == config.all { emit AllMet }
    poll()
    if isNew { emit Polled }
  }
  on Polled {
    joining := false
    emit Regular(ring: own(), members: members)
  }
  on NodeListChanged { poll() }
  on LoseArbiter {
    when connected else "it was lost before"
    connected := false
    poll()
  }

  routine poll() { emit PollDevice(name: "device", castsVote: votes and connected, ring: own()) }
}

/// The arbiter has no behaviour: its presence in a partition is its vote.
machine Arbiter {
  on Met { ignore "the arbiter votes by being in the partition" }
  on Hear { ignore "the arbiter ignores messages between nodes" }
}

stack VotingWithDevice = DeviceClient, Votequorum
stack Arbiters = Arbiter

fn votesOf(n: VotingWithDevice): int = n.known[n.id].votes
fn listedVotes(n: VotingWithDevice): int = sum([v for m, v in n.Votequorum.config.votes])
/// The device casts its votes through this node.
fn casts(n: VotingWithDevice): bool = DeviceCastsVote in n.known[n.id].flags

/// At most one partition is quorate, the members of a view agree, and quorum is regained.
model DeviceConf {
  nodes members: 3 of VotingWithDevice {
    DeviceClient { arbiter: 4 },
    Votequorum {
      votes: { n: 1 for n in members },
      device: Some(Device(votes: None, timeout: 10s, syncTimeout: 30s)),
      steadyDevice: true,
      speaking: AtOnce
    }
  }
  nodes arbiter: 1 of Arbiters
  world {
    views Met, Say, Hear
    partitions <= 1
    crashes <= 1
    restarts
    operator LoseArbiter at members <= 1
  }
  monitors Formed
  /// Split brain: two partitions are quorate at once. Only fencing protects the data.
  ///
  /// Set expected_votes to the votes of all nodes and of the device. With device.votes and without expected_votes, corosync
  /// expects only the votes of the nodes until all of them have joined.
  always oneQuorate: no a, b in members: a.up and b.up and a.quorate and b.quorate and not a.current meets b.current
  /// Members of one partition disagree on quorum or on the vote count, although both or neither have the device's votes.
  ///
  /// Set expected_votes to the votes of all nodes and of the device: with device.votes and without expected_votes, a node expects
  /// the device only after it has seen all other nodes. wait_for_all also depends on a node's history.
  always agreed:
    forall a, b in members:
      a.up and b.up and a.current == b.current and casts(a) == casts(b)
        implies a.quorate == b.quorate and a.quorum == b.quorum
  /// Members of one partition disagree on quorum because one of them cannot reach the quorum device: each counts the device's
  /// votes by its own connection.
  ///
  /// Give every node redundant paths to the device, and let fencing or a resource agent handle an inquorate node.
  always warning reachAlike:
    forall a, b in members:
      a.up and b.up and a.current == b.current and casts(a) != casts(b) implies a.quorate == b.quorate
  /// All nodes and the quorum device are up and connected, but no node is quorate.
  ///
  /// Remove expected_votes, so that it is computed from the nodelist and the device.
  always wholeRecovers:
    (healed and (forall n in members: n.up and n.connected) and forall d in arbiter: d.up)
      implies forall n in members: n.quorate
  /// All nodes are up and connected, but without the quorum device no node is quorate.
  ///
  /// Disable wait_for_all, which also waits for the device's votes, and give the device fewer votes than the nodes have: then the
  /// full cluster needs no device.
  always warning wholeWithoutDevice:
    (healed and (forall n in members: n.up) and no d in arbiter: d.up) implies forall n in members: n.quorate
  /// A partition has enough votes again, including those of the device, but stays inquorate.
  ///
  /// wait_for_all waits for every node and the device again after each loss of quorum; without it a majority regains quorum at
  /// once. cancel_wait_for_all unblocks it manually.
  always warning majorityRecovers:
    Formed.once
      and healed
      and (forall n in members: n.connected)
      and 2
        * (
          sum([votesOf(n) for n in members where n.up])
            + sum([max([n.deviceVotes for n in members]) for d in arbiter where d.up])
        )
        > sum([votesOf(n) for n in members]) + max([n.deviceVotes for n in members])
      implies forall n in members: n.up implies n.quorate
  /// No node is ever quorate.
  ///
  /// Remove expected_votes, so that it is computed from the nodelist and the device.
  sometimes acts: exists n in members: n.up and n.quorate
}

/// Records whether all nodes were ever in one ring, which is the condition that wait_for_all should wait for.
monitor Together {
  state {
    once: bool = false
  }
  on AllMet at node { once := true }
}

/// With wait_for_all: nodes wait for all of them.
model DeviceWaitingConf of DeviceConf {
  nodes members { DeviceClient { all: 3 }, Votequorum { waitForAll: Some(true) } }
  monitors Formed, Together
  /// wait_for_all does not wait for all: nodes become quorate before all of them have been members at the same time, because the
  /// votes of the quorum device replace those of a missing node.
  ///
  /// Set expected_votes to the votes of all nodes and of the device: with device.votes and without expected_votes, corosync
  /// expects only the votes of the nodes until all of them have joined.
  always warning waited: (Formed.once and exists n in members: n.up and n.waits) implies Together.once
}

/// The properties of options that need no history: they concern the whole cluster, and the cluster after one or two losses.
model DeviceOptions {
  nodes members: 3 of VotingWithDevice {
    DeviceClient { arbiter: 4 },
    Votequorum {
      votes: { n: 1 for n in members },
      device: Some(Device(votes: None, timeout: 10s, syncTimeout: 30s)),
      steadyDevice: true,
      speaking: AtOnce
    }
  }
  nodes arbiter: 1 of Arbiters
  world {
    views Met, Say, Hear
    crashes <= 2
  }
  monitors Formed
  /// Quorum can never be reached: all nodes and the quorum device together have too few votes.
  ///
  /// expected_votes exceeds the votes of the nodelist and the device; remove it, so that it is computed from them.
  always inReach: ((forall n in members: n.up) and forall d in arbiter: d.up) implies forall n in members: n.quorate
  /// Single point of failure: the loss of one node makes all others inquorate, even with the quorum device.
  ///
  /// Give all nodes equal votes, and remove device.votes or expected_votes.
  always warning oneLoss:
    (
      Formed.once
        and size([n for n in members where not n.up]) == 1
        and (exists n in members: n.up)
        and forall d in arbiter: d.up
    )
      implies exists n in members: n.up and n.quorate
  /// Without the quorum device, the loss of one node makes all others inquorate.
  ///
  /// That is the cost of a device with many votes. With an even number of nodes, four or more, device.votes: 1 (the ffsplit
  /// algorithm) lets the cluster survive the loss of one node without the device.
  always note leansOnDevice:
    (
      Formed.once
        and size([n for n in members where not n.up]) == 1
        and (exists n in members: n.up)
        and no d in arbiter: d.up
    )
      implies exists n in members: n.up and n.quorate
  /// auto_tie_breaker is silently disabled: with an odd number of votes it needs wait_for_all.
  ///
  /// Remove it: the quorum device breaks ties.
  always warning tieBreakerOn: forall n in members: n.tieBreaker is Off implies n.Votequorum.config.tieBreaker is Off
  /// expected_votes is below the votes of all nodes and the quorum device: nodes that have not seen each other compute quorum as
  /// if the others did not exist.
  ///
  /// Remove it, so that it is computed from the nodelist and the device.
  always warning expectedAll:
    forall n in members:
      n.Votequorum.config.expectedVotes ?? listedVotes(n) + n.deviceVotes >= listedVotes(n) + n.deviceVotes
}
