/// The state that parents replicate, and the messages that they multicast in the ring's total order. `satellite/parent` has the
/// protocol.

use totem/types: Ring, GroupPid
use satellite/satellite: SequenceNumber, NumberedMessage, OutboxState, SatelliteCommand, precedes

/// The owner of a satellite. It starts without one (`NoParent`), is assigned to a parent (`AssignedTo`), is claimed by that parent
/// (`Claimed`), and is held once it has accepted (`Held`). `epoch` is the sequence number of the claim.
type Ownership as "Whose" =
  | NoParent as "Nobodys"
  | Claimed(parent: Node, epoch as "bond": SequenceNumber)
  | Held(parent: Node, epoch as "bond": SequenceNumber)
  | AssignedTo as "Due"(parent: Node)

/// A satellite's entry in the replicated table.
///
/// - `tried`: the parents that have failed to reach it since it last had one.
/// - `incarnation`, `firstEpoch`: its incarnation (see `OutboxState`).
/// - `deliveredUpTo`: the number of its last delivered message in this incarnation.
/// - `processes`: its processes that are in groups.
/// - `gone`: it is unreachable, has shut down or was abandoned without quorum, and its processes have left their groups.
type SatelliteEntry as "Known" = {
  owner as "whose": Ownership,
  tried: set<Node>,
  incarnation as "life": int,
  deliveredUpTo as "told": int,
  processes as "own": set<GroupPid>,
  gone: bool,
  firstEpoch as "born": SequenceNumber?
}

/// The replicated state, or one part of it during a transfer. `prefers`: the preferred parents of each satellite, best first.
/// `drained`: the parents that an operator has taken out of service.
type SatelliteTable as "Knowledge" = {
  known: map<Node, SatelliteEntry>,
  prefers: map<Node, list<Node>>,
  drained: set<Node>
}

/// A parent's report in the state exchange.
///
/// - `at`: the latest sequence number at which it had the complete state. `intact`: its table has not changed since.
/// - `lastEventAt`: the sequence number of the latest event that it logged or missed.
/// - `openSessions`: the satellites with which it has an open session.
/// - `capacity`, `parents`: its own limit, and the parents that its configuration lists.
/// - `ringOffset`: the offset that it adds to ring sequence numbers, so that epochs still increase after ring ids have restarted.
type SyncReport as "Stance" = {
  quorate: bool,
  at: SequenceNumber,
  intact: bool,
  lastEventAt as "heard": SequenceNumber,
  openSessions as "keeps": set<Node>,
  capacity: int,
  parents: set<Node>,
  ringOffset as "lead": int
}

/// A report's `at` without the ring offset, which one side of a partition may have raised on its own.
fn withoutOffset(summary: SyncReport): SequenceNumber =
  summary.at with { ring: summary.at.ring with { seq: summary.at.ring.seq - summary.ringOffset } }

/// The contents of a satellite's `Welcome` and `OutboxReport`. `resumes`: it has received a `GroupSnapshot` in this incarnation.
type Handshake as "Arrival" = {
  incarnation as "life": int,
  processes as "own": set<GroupPid>,
  resumes: bool,
  outbox as "debt": OutboxState
}

/// The messages between parents.
type ParentMessage as "Word" =
  // The sender claims satellites that are assigned to it.
  | Claim(satellites: set<Node>)
  // The sender could not reach the satellite, was refused, or has lost the connection.
  | Unbind(satellite: Node, epoch as "bond": SequenceNumber)
  // A satellite's message, forwarded by its parent.
  | SatelliteMulticast as "Says"(satellite: Node, incarnation as "life": int, numbered as "saying": NumberedMessage)
  // The sender's report in the state exchange.
  | SyncSummary as "Brings"(ring: Ring, round: int, summary as "stance": SyncReport)
  // One part of the sender's table. `complete` marks the last part.
  | TablePart as "Knows"(ring: Ring, round: int, part: SatelliteTable, complete: bool)
  // The sender's quorum has changed since its report.
  | ParentQuorum as "HasQuorum"(quorate: bool)
  // Restarts the state exchange, because a reload has changed the sender's list of parents or their capacities.
  | RestartSync as "Regroup"
  // The satellite has accepted the sender's claim.
  | Bind as "Binds"(satellite: Node, epoch as "bond": SequenceNumber, handshake as "arrival": Handshake)
  // The satellite is shutting down.
  | SatelliteShutdown as "Parts"(satellite: Node, epoch as "bond": SequenceNumber)
  // These absent satellites are to be tried again: by every parent if `thorough`, otherwise by one.
  | Retry(satellites: set<Node>, thorough: bool)
  // The sender's configuration adds these satellites, or changes their preferred parents.
  | AddSatellites as "Lists"(prefers: map<Node, list<Node>>)
  // A reload on the sender has removed these satellites.
  | RemoveSatellites as "Unlists"(satellites: set<Node>)
  // An operator's command.
  | ParentCommand as "Steers"(request: int, command as "steering": SatelliteCommand)
  // The satellite refused the epoch, because it has already seen the sequence number `reached`.
  | EpochRejected as "Overtakes"(satellite: Node, epoch as "bond": SequenceNumber, reached: SequenceNumber)

/// Multicasts a message to all ring members, including this one.
signal ParentMulticast as "Tell"(content as "word": ParentMessage)
/// Delivers a message, in the ring's total order.
signal ParentDeliver as "Told"(content as "word": ParentMessage, from: Node)

/// The entry of a satellite that has never been adopted.
fn newEntry(): SatelliteEntry =
  SatelliteEntry(
    owner: NoParent,
    tried: {},
    incarnation: 0,
    deliveredUpTo: 0,
    processes: {},
    gone: false,
    firstEpoch: None
  )

/// The parent to which a satellite is assigned, or which has claimed or holds it.
fn parentOf(owner: Ownership): Node? = match owner {
  NoParent => None
  AssignedTo(parent) => Some(parent)
  Claimed(parent, _) => Some(parent)
  Held(parent, _) => Some(parent)
}

/// The parent with the latest state: by `at`, then by `lastEventAt`. Ties go to the lowest id, so that all choose the same table even if
/// the tied parents have diverged.
fn mostRecentParent(reports: map<Node, SyncReport>): Node {
  var best = min(keys(reports))
  for n, theirs in reports {
    let ours = reports[best]
    if precedes(withoutOffset(ours), withoutOffset(theirs))
      or ours.at == theirs.at and precedes(ours.lastEventAt, theirs.lastEventAt) {
      best := n
    }
  }
  return best
}

/// The limit on satellites in one `TablePart` or `AddSatellites`, which must fit into a message of the ring.
const satellitesPerMessage: int = 250

/// Splits a set into parts of at most `satellitesPerMessage`. The empty set gives one empty part.
fn inParts(satellites: set<Node>): list<set<Node>> {
  let all = toList(satellites)
  return [
    toSet(take(drop(all, i * satellitesPerMessage), satellitesPerMessage))
    for i in [0 .. max(0, size(all) - 1) div satellitesPerMessage]
  ]
}

/// A connection to a satellite that this parent has claimed. `incarnation` and `last` come from its `Welcome` (`incarnation` is 0 until
/// then). `outbox` holds its `OutboxReport` until the `Welcome` arrives. `last` is the satellite's position in the total order.
type Session = {
  epoch as "bond": SequenceNumber,
  incarnation as "life": int,
  last: SequenceNumber?,
  outbox as "debt": OutboxState?
}

/// The first index on a new ring, until the parents have exchanged their state. A fragmented message that was begun on the previous ring
/// is completed on the new one, but delivered only by the nodes that came from that ring. Parents report only after such messages, so
/// until all have reported, their counts may differ: indices are negative, and each `SequenceNumber` names its `part`.
const unsynchronised: int = -1_000_000_000

/// A table without satellites.
const emptyTable: SatelliteTable = SatelliteTable(known: {}, prefers: {}, drained: {})
