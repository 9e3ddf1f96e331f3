/// The signals that corosync's log lines are parsed into. The monitor in `totem/properties/logs` checks them.

use totem/types: Ring
use totem/evs/messages: Cause
use votequorum/messages: TieBreaker, Device

/// The options of the cluster's corosync.conf. If they are known, this signal precedes all log lines.
signal LogOptions(
  votes: map<Node, int>,
  expectedVotes: int?,
  twoNode: bool,
  device: Device?,
  waitForAll: bool?,
  tieBreaker: TieBreaker,
  lastManStanding: bool,
  allowDownscale: bool,
  expectedVotesTracking: bool
)
/// A daemon starts. Only the ring sequence number survives from the node's previous incarnation.
signal LogStart
/// Lines are missing here: the log begins in the middle of a run, or reports that it dropped lines.
signal LogGap
/// Votes, or options, change while the cluster runs.
signal LogVotesChange
/// The node has loaded its stored ring sequence number, and logs it as the id of its initial ring. `LogStored` writes a new number.
signal LogLoaded(ring: Ring)
signal LogStored(seq: int)
/// A phase of ring formation begins. A cause that has no name here is None.
signal LogGather(cause: Cause?)
signal LogCommit
signal LogRecovery
signal LogOperational
/// The token, or consensus, was lost in this phase.
signal LogLost(place: LogPhase)
/// The contents of the commit token. The log lists the transitional members first, and then each member followed by its old ring.
/// `place` is the member's index in its list, from 0.
signal LogTransitional(place: int, member: Node)
signal LogPosition(place: int, member: Node)
signal LogPrevious(ring: Ring)
/// A ring is installed. Lists that the log has cut off are None.
signal LogFormed(ring: Ring, joined: set<Node>?, left: set<Node>?)
/// A ring is installed by corosync 2, which names rings by an address. `rep` is then no node id, but all members log the same value.
signal LogFormedByAddress(ring: Ring, joined: set<Node>?, left: set<Node>?)
/// A member's leave message arrived (`LogLeaveHeard`), or members left the ring without one (`LogLeaveMissed`).
signal LogLeaveHeard(member: Node)
signal LogLeaveMissed(failed: set<Node>)
/// The membership that the services synchronise with, and its difference from the last synchronised one.
signal LogSyncMembers(members: set<Node>)
signal LogSyncJoined(members: set<Node>)
signal LogSyncLeft(members: set<Node>)
/// Synchronisation begins, the quorum service commits, and all services are done. Only detailed logs have the first two.
signal LogSyncBegins
signal LogSyncCommitted
signal LogSynced
/// The node gains or loses quorum (`LogPrimary`), and reports the members that its quorum decision applies to (`LogMembers`).
signal LogPrimary(primary: bool)
signal LogMembers(members: set<Node>)

/// A node's phase, as far as its log shows.
type LogPhase as "LogPlace" = Unsure | Booting | Gathering | Committing | Recovering | Operating
