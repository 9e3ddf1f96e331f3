/// The types and signals of `Votequorum`, and the functions that derive vote counts from its settings. The multicast payloads are
/// declared in `totem/types`.

use totem/types: Ring, Flag

/// auto_tie_breaker and auto_tie_breaker_node.
type TieBreaker = Off | Lowest | Highest | Listed(list<Node>)

/// The settings of quorum.device. A node counts the device's votes while the device's polls on that node cast them. The device must poll
/// within `timeout`, and within `syncTimeout` after a new ring. If `votes` is absent, each of the N nodes must have one vote, and the
/// device has N - 1.
type Device = { votes: int?, timeout: duration, syncTimeout: duration }

/// The settings that a reload may change. `votes` is by node, and is empty without a nodelist.
type Settings = { votes: map<Node, int>, expectedVotes: int?, twoNode: bool, device: Device? }

/// Selects the behaviour that the manual page votequorum(5) describes, or the actual behaviour of corosync 3.1. corosync truncates the
/// number of votes needed for quorum to eight bits, lets allow_downscale go below the configured expected votes, and never persists
/// expected_votes_tracking. When wait_for_all is cancelled, it also resets the votes that operators have set.
type Promises = Manual | Corosync31

/// A node's record of another node or of itself. Only the votes of members count.
type NodeRecord as "Standing" = { votes: int, expected: int, flags: set<Flag>, member: bool }
/// The state of a node in query results. A `Departing` node has announced that it leaves, but is still in the ring.
type NodeState = Member | Dead | Departing

/// A quorum state, with the ring on which it was decided.
type RingQuorum = { ring: Ring, members: set<Node>, quorate: bool }
type VoteCount = { total: int, quorum: int, expected: int, highestExpected: int }

type Request = SetExpected | SetVotes | ReadConfig | Register | Unregister | Rename | Poll | AllowMasterWins
/// The result of a request. The variants correspond to libvotequorum's cs_error_t.
type Answer = Ok | InvalidParameter | Access | NotExist | NameNotFound | Exists | TryAgain | WrongRing

/// The quorum state. It is emitted after each synchronisation of services, and whenever `quorate` changes outside one.
signal QuorumChanged(quorate: bool, members: set<Node>, total: int, quorum: int, expected: int)
/// The votes of a ring. `total` includes those of a quorum device. Half of the `expected` votes suffice if they include the
/// member that the `tieBreaker` selects. A tally does not name that member, because passing on its id would break the symmetry of nodes.
/// All nodes together have the `listed` votes, and no partition can be quorate unless its nodes have at least the `fewest`.
type Tally = {
  votes: map<Node, int>,
  total: int,
  quorum: int,
  expected: int,
  tieBreaker: TieBreaker,
  listed: int,
  fewest: int
}
/// It precedes each `QuorumChanged`, and also follows each recount between two synchronisations.
signal VotesCounted(tally: Tally)
/// The quorum state for clients. It is emitted at each new ring, with each `QuorumChanged`, and in answer to `GetQuorum`. During a
/// synchronisation it still describes the previous ring.
signal QuorumReported(verdict: RingQuorum)
signal GetQuorum
/// The second answer to `GetQuorum`: the votes on the reported ring, and the state of every known node. `undecided` is the ring that is
/// being synchronised, if any. It is reported as inquorate, because its quorum is not decided yet.
signal VotesReported(votes: VoteCount, nodes: map<Node, NodeState>, undecided: RingQuorum?)
/// Notifies the quorum device of a new ring. Its polls must name that ring.
signal NodeListChanged(ring: Ring, members: set<Node>)
signal ExpectedVotesChanged(expected: int)
signal Answered(request: Request, answer: Answer)
/// votequorum_getinfo(3) for a node, by default this one. `total` in the answer includes the device if that node has its vote.
signal GetInfo(about: Node?)
signal Info(
  node: Node,
  state: NodeState,
  votes: int,
  expected: int,
  highestExpected: int,
  total: int,
  quorum: int,
  quorate: bool,
  twoNode: bool,
  waitForAll: bool,
  lastManStanding: bool,
  autoTieBreaker: bool,
  allowDownscale: bool,
  flags: set<Flag>,
  deviceName: text?,
  deviceVotes: int
)
/// The answer to `GetInfo` for an unknown node.
signal NoInfo(node: Node)

/// votequorum_setexpected(3) and votequorum_setvotes(3).
signal SetExpectedVotes(expected: int)
signal SetNodeVotes(node: Node, votes: int)
/// votequorum_setvotes(3) for node 0, the quorum device.
signal SetDeviceVotes(votes: int)
/// quorum.cancel_wait_for_all.
signal CancelWaitForAll
/// This node has read its configuration again. corosync-cfgtool -R causes this on every member.
signal Reload(settings: Settings, succeeded: bool)
/// Requests a clean shutdown. `Leave` follows at once or, with allow_downscale, when the announcement is delivered.
signal ShutDown

/// This signal and the following four are requests from this node's quorum device.
signal RegisterDevice(name: text)
signal UnregisterDevice(name: text)
signal RenameDevice(old: text, new: text)
signal PollDevice(name: text, castsVote: bool, ring: Ring)
signal SetMasterWins(name: text, allowed: bool)

const deviceFlags: set<Flag> = { DeviceRegistered, DeviceAlive, DeviceCastsVote, DeviceMasterWins, DeviceInfoSet }

fn nodelistVotes(votes: map<Node, int>): int = sum([v for n, v in votes])
fn allHaveOne(votes: map<Node, int>): bool = nodelistVotes(votes) == size(votes)

fn membersOf(known: map<Node, NodeRecord>): map<Node, NodeRecord> = { n: s for n, s in known where s.member }
fn votesOf(known: map<Node, NodeRecord>): int = sum([s.votes for n, s in membersOf(known)])

/// The votes of the quorum device: 0 without a device, and `None` if they are not configured and cannot be derived.
fn votesOfDevice(s: Settings): int? = match s.device {
  None => Some(0)
  Some(d) => match d.votes {
    Some(v) => Some(v)
    None => if s.expectedVotes == None and allHaveOne(s.votes) then Some(max(0, nodelistVotes(s.votes) - 1)) else None
  }
}

/// Returns quorum.expected_votes if it is set. Otherwise it sums the nodelist's votes, and those of a device without device.votes.
fn expectedOf(s: Settings): int =
  s.expectedVotes
    ?? nodelistVotes(s.votes)
      + match s.device {
        None => 0
        Some(d) => if d.votes == None then votesOfDevice(s) ?? 0 else 0
      }

/// The votes of all nodes, without those of a device.
fn listedVotes(s: Settings): int = max(nodelistVotes(s.votes), expectedOf(s) - (votesOfDevice(s) ?? 0))

/// The votes that a partition's nodes need if the device or the tie-breaker favours it. Its `quorum` may still be the configured one.
/// `mayShrink`: an option can lower the quorum.
fn fewestVotes(s: Settings, quorum: int, tieBreaker: TieBreaker, mayShrink: bool): int {
  if mayShrink { return 1 }
  let needed = min(quorum, expectedOf(s) div 2 + 1) - (votesOfDevice(s) ?? 0)
  return max(1, if tieBreaker is Off then needed else min(needed, expectedOf(s) div 2))
}

/// Whether the device's votes are known, and leave at least two of quorum.expected_votes to the nodes.
fn deviceFits(s: Settings): bool = match votesOfDevice(s) {
  None => false
  Some(v) =>
    v == 0
      or match s.expectedVotes {
        None => true
        Some(e) => e - v >= 2
      }
}

/// Selects when a member of a new ring multicasts its `NodeInfo`.
///
/// - `AtOnce`: it does so as soon as the ring is installed.
/// - `InTurn`: it waits for `SyncTurn` from a model's abstract membership (`views`), and may receive other members' `NodeInfo` first.
/// - `Synchronised`: it waits until `Sync` (totem/sync) synchronises the votequorum service. `Sync` also signals the end of the exchange.
type Speaking = AtOnce | InTurn | Synchronised

/// From `cluster/replication`, on a node with a CIB: the partition has gained or lost the right to act (see `cluster/authority`). No ring
/// has that right at first.
signal AuthorityChanged(ring: Ring, mayAct: bool)
