/// One `Votequorum` without a ring, for scenarios that give it each input and expect each output.

use totem/types: Ring, Flag, Payload, Regular, Multicast, Deliver, Leave
use totem/sync: Hold, Release
use votequorum/votequorum: Votequorum
use votequorum/messages: Answer, Answered, Device, ExpectedVotesChanged, Info, NodeListChanged, NodeState, NoInfo,
  QuorumChanged, QuorumReported, RegisterDevice, Request, RingQuorum, Settings, VoteCount, VotesReported

/// The signals of `Votequorum`, in short.
type VoteOutput =
  | Casts(payload: Payload)
  | Answers(request: Request, answer: Answer)
  | Decides(quorate: bool, total: int, quorum: int, expected: int)
  | Shows(ring: int, quorate: bool)
  | Expects(votes: int)
  | ListsNodes(members: set<Node>)
  | Counts(votes: VoteCount, nodes: map<Node, NodeState>, undecided: RingQuorum?)
  | Describes(node: Node, state: NodeState, votes: int, total: int)
  | KnowsNot(node: Node)
  | HoldsSync(service: int)
  | ReleasesSync(service: int)
  | Exits

/// Moves the outputs since the last `Collect` to `outputs`.
signal Collect
/// Delivers the node's own multicasts, including those that their delivery causes.
signal Echo
/// Installs a ring, on which the other members report one vote and these expected votes. A `Collect` follows.
signal FormRing(seq: int, members: set<Node>, expected: int)

machine VoteBench {
  state {
    unsent: list<Payload> = []
    recorded: list<VoteOutput> = []
    outputs: list<VoteOutput> = []
  }
  on Collect {
    outputs := recorded
    recorded := []
  }
  on Echo {
    when first(unsent) is Some(payload) else "all multicasts are delivered"
    unsent := drop(unsent, 1)
    emit Deliver(payload, from: self)
    emit Echo
  }
  on FormRing(seq, members, expected) {
    emit Regular(ring: ringNumber(seq), members: members)
    emit Echo
    for peer in members - { self } {
      emit Deliver(payload: nodeInfo(peer, 1, expected, {}), from: peer)
    }
    emit Collect
  }
  routine note(output: VoteOutput) { recorded := append(recorded, output) }
  on Multicast(payload) {
    unsent := append(unsent, payload)
    note(Casts(payload))
  }
  on Answered(request, answer) { note(Answers(request, answer)) }
  on QuorumChanged(quorate, total, quorum, expected) {
    note(Decides(quorate, total, quorum, expected))
  }
  on QuorumReported(verdict) { note(Shows(verdict.ring.seq, verdict.quorate)) }
  on ExpectedVotesChanged(expected) { note(Expects(expected)) }
  on NodeListChanged(members) { note(ListsNodes(members)) }
  on VotesReported(votes, nodes, undecided) { note(Counts(votes, nodes, undecided)) }
  on Info as info { note(Describes(info.node, info.state, info.votes, info.total)) }
  on NoInfo(node) { note(KnowsNot(node)) }
  on Hold(service) { note(HoldsSync(service)) }
  on Release(service) { note(ReleasesSync(service)) }
  on Leave { note(Exits) }
}

stack VoteBenches = VoteBench, Votequorum

fn ringNumber(seq: int): Ring = Ring(rep: 1, seq: seq)
fn nodeInfo(node: Node, votes: int, expected: int, flags: set<Flag>): Payload =
  NodeInfo(Some(node), votes, expected, flags)
fn deviceInfo(votes: int): Payload = NodeInfo(None, votes, 0, {})
fn deviceWith(votes: int?): Device? = Some(Device(votes: votes, timeout: 2s, syncTimeout: 5s))
fn nodelist(votes: map<Node, int>): Settings = Settings(votes: votes, expectedVotes: None, twoNode: false, device: None)

fn memberships(): set<set<Node>> = { { 1 }, { 1, 2 }, { 1, 2, 3 } }

/// For scenarios, which also change votes and register devices.
model FirstOfThree {
  nodes 1 of VoteBenches { Votequorum { votes: { 1: 1, 2: 1, 3: 1 }, speaking: AtOnce } }
}

/// Node 1 of three is quorate on exactly the rings that have another member.
model OneOfThree of FirstOfThree {
  world {
    operator FormRing(seq in { 1 }, members in memberships(), expected in { 3 }) at any node <= 2
  }
  always byMajority: 1.quorate == (size(1.current) > 1)
  expect holds
}

/// Another member registers the device and renames it, so this node can register it only under the new name.
model DeviceRenamed of OneOfThree {
  world {
    operator FormRing(seq in { 1 }, members in memberships(), expected in { 3 }) at any node <= 0
    schedule {
      run Deliver(payload: DeviceRegistration("q", true), from: 2) at 1
      run Deliver(payload: DeviceRename("q", "r"), from: 2) at 1
      run RegisterDevice(name: "r") at 1
      run Echo at 1
    }
  }
  always takesNewName: no output in 1.recorded: output is Answers(Register, Exists)
  sometimes registers: 1.registered
  expect holds
}
