/// The state that parents replicate, and the messages that they multicast in the ring's total order. `satellite/parent` has the
/// protocol.

use totem/types: Ring, GroupPid
use satellite/satellite: Place, Saying, Debt, Steering, earlier

/// The owner of a satellite. It starts without one (`NoParent`), is assigned to a parent (`AssignedTo`), is claimed by that parent
/// (`Claimed`), and is held once it has accepted (`Held`). `epoch` is the sequence number of the claim.
type Whose = Nobodys | Claimed(parent: Node, bond: Place) | Held(parent: Node, bond: Place) | Due(parent: Node)

/// A satellite's entry in the replicated table.
///
/// - `tried`: the parents that have failed to reach it since it last had one.
/// - `incarnation`, `firstEpoch`: its incarnation (see `OutboxState`).
/// - `deliveredUpTo`: the number of its last delivered message in this incarnation.
/// - `processes`: its processes that are in groups.
/// - `gone`: it is unreachable, has shut down or was given up without quorum, and its processes have left their groups.
type Known = { whose: Whose, tried: set<Node>, life: int, told: int, own: set<GroupPid>, gone: bool, born: Place? }

/// The value of `SatelliteEntry.deliveredUpTo` for a satellite that sends no `OutboxReport` and whose count the parents have lost. Its
/// next message is accepted with any number.
const uncounted: int = -1

/// The replicated state, or one part of it during a transfer.
type Knowledge = { known: map<Node, Known>, prefers: map<Node, list<Node>>, drained: set<Node> }

/// A parent's report in the state exchange.
///
/// - `at`: the latest sequence number at which it had the complete state. `intact`: its table has not changed since.
/// - `lastEventAt`: the sequence number of the latest event that it logged or missed.
/// - `openSessions`: the satellites with which it has an open session.
/// - `capacity`, `parents`: its own limit, and the parents that its configuration lists.
/// - `ringOffset`: the offset that it adds to ring sequence numbers.
type Stance = {
  quorate: bool,
  at: Place,
  intact: bool,
  heard: Place,
  keeps: set<Node>,
  capacity: int,
  parents: set<Node>,
  lead: int
}

/// Whether a parent supports adoption by drained parents as a last resort. It shows this by listing its own id in `openSessions`. Earlier
/// releases ignore that id, whereas they could not decode a report with an additional field.
fn knowsLastResort(parent: Node, summary: Stance): bool = parent in summary.keeps

/// A report's `at` without the ring offset, which one side of a partition may have raised on its own.
fn onRing(summary: Stance): Place =
  summary.at with { ring: summary.at.ring with { seq: summary.at.ring.seq - summary.lead } }

/// The report of a parent that uses the earlier protocol.
type Report = { quorate: bool, at: Place, heard: Place, keeps: set<Node>, known: map<Node, Reported> }
/// A satellite's entry in a `LegacyReport`. Both types keep the released names of the fields that `SyncReport` and `SatelliteEntry`
/// describe.
type Reported = { whose: Whose, tried: set<Node>, life: int, told: int, own: set<GroupPid>, gone: bool }

/// The contents of a satellite's `Welcome` and `OutboxReport`. `resumes`: it has received a `GroupSnapshot` in this incarnation.
type Arrival = { life: int, own: set<GroupPid>, resumes: bool, debt: Debt? }

/// The messages between parents.
type Word =
  // A report in the earlier protocol. A parent of that protocol never acts on a ring on which such a report denies quorum.
  | Standing(ring: Ring, report: Report)
  // The sender claims satellites that are assigned to it.
  | Claim(satellites: set<Node>)
  // The sender could not reach the satellite, was refused, or has lost the connection.
  | Unbind(satellite: Node, bond: Place)
  // A satellite's message, forwarded by its parent.
  | Says(satellite: Node, life: int, saying: Saying)
  // The sender's report in the state exchange.
  | Brings(ring: Ring, round: int, stance: Stance)
  // One part of the sender's table. `complete` marks the last part.
  | Knows(ring: Ring, round: int, part: Knowledge, complete: bool)
  // The sender's quorum has changed since its report.
  | HasQuorum(quorate: bool)
  // Restarts the state exchange, because a reload has changed the sender's list of parents or their capacities.
  | Regroup
  // The satellite has accepted the sender's claim.
  | Binds(satellite: Node, bond: Place, arrival: Arrival)
  // The satellite is shutting down.
  | Parts(satellite: Node, bond: Place)
  // These absent satellites are to be tried again: by every parent if `thorough`, otherwise by one.
  | Retry(satellites: set<Node>, thorough: bool)
  // The sender's configuration adds these satellites, or changes their preferred parents.
  | Lists(prefers: map<Node, list<Node>>)
  // A reload on the sender has removed these satellites.
  | Unlists(satellites: set<Node>)
  // An operator's command.
  | Steers(request: int, steering: Steering)
  // The satellite refused the epoch, because it has already seen the sequence number `reached`.
  | Overtakes(satellite: Node, bond: Place, reached: Place)

/// Multicasts a message to all ring members, including this one.
signal Tell(word: Word)
/// Delivers a message, in the ring's total order.
signal Told(word: Word, from: Node)

/// The entry of a satellite that has never been adopted.
fn unknown(): Known = Known(whose: Nobodys, tried: {}, life: 0, told: 0, own: {}, gone: false, born: None)

/// The parent to which a satellite is assigned, or which has claimed or holds it.
fn parentOf(owner: Whose): Node? = match owner {
  Nobodys => None
  Due(parent) => Some(parent)
  Claimed(parent, _) => Some(parent)
  Held(parent, _) => Some(parent)
}

/// The parent with the latest state: by `at`, then by `lastEventAt`. Ties go to the lowest id, so that all choose the same table even if
/// the tied parents have diverged.
fn furthestOf(reports: map<Node, Stance>): Node {
  var best = min(keys(reports))
  for n, theirs in reports {
    let ours = reports[best]
    if earlier(onRing(ours), onRing(theirs)) or ours.at == theirs.at and earlier(ours.heard, theirs.heard) {
      best := n
    }
  }
  return best
}

/// The limit on satellites in one `TablePart` or `AddSatellites`, which must fit into a message of the ring.
const perWord: int = 250

/// Splits a set into parts of at most `satellitesPerMessage`. The empty set gives one empty part.
fn inParts(satellites: set<Node>): list<set<Node>> {
  let all = toList(satellites)
  return [toSet(take(drop(all, i * perWord), perWord)) for i in [0 .. max(0, size(all) - 1) div perWord]]
}
