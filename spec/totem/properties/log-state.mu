/// The records that the monitor in `totem/properties/logs` keeps of each node and ring, and predicates over them.

use totem/types: Ring
use totem/evs/messages: Cause
use totem/properties/log-events: LogPhase

/// The most nodes that corosync supports (PROCESSOR_COUNT_MAX). No list is longer.
const mostNodes: int = 384

/// The state of one node, as reconstructed from its log.
type LoggedNode as "Logged" = {
  inPhase as "place": LogPhase,
  // In Gather this is the previous phase, and otherwise the current one. One join message may log two or three changes of phase,
  // so a Commit that sets `mustGather` leaves `base` at the phase in which the join arrived.
  base: LogPhase,
  // The cause that the node logged when it last entered Gather.
  cause: Cause?,
  // The node entered Commit from Commit or Recovery, so it must enter Gather next.
  mustGather as "hurried": bool,
  // Whether the log includes the phases, and the details of service synchronisation.
  detailed: bool,
  detailedSync: bool,
  // The highest ring sequence number logged, and that of the ring being formed. Each is -1 if unknown.
  seq: int,
  stored: int,
  // The last installed ring, or the node's initial ring before the first installation.
  ring: Ring?,
  members: set<Node>?,
  // The node has entered OPERATIONAL, but has not logged the ring id yet.
  awaitsRingId as "due": bool,
  // The log has included every line since Recovery began, so the next three fields describe the commit token so far.
  complete: bool,
  // The transitional members, all members in the order of the commit token, and the old ring of each member.
  transitional: list<Node>,
  positions: list<Node>,
  olds: map<Node, Ring>,
  // `view` is the membership that the services are synchronising with, and `synced` the last one that they completed. corosync 3.0 does
  // not log `view`, so the members of a ring are unknown in its logs.
  view: set<Node>?,
  synced: set<Node>?,
  // The synchronisation with `view` has completed.
  done: bool,
  // The nodes that the log lists as having joined and left between `synced` and `view`.
  came: set<Node>,
  went: set<Node>,
  // The leave messages logged since the last installation, the nodes that left with the last ring, and those whose failure the log has
  // yet to report. None means unknown.
  leaves: set<Node>?,
  left: set<Node>?,
  unreported as "owed": set<Node>?,
  // The last quorum state logged.
  quorate: bool?
}

/// The facts that the nodes have logged about one ring.
type LoggedRing as "Met" = {
  members: set<Node>?,
  // Each member's old ring, according to the commit token.
  olds: map<Node, Ring>,
  // For each node that installed the ring: its previous ring and its transitional membership.
  from: map<Node, Ring>,
  moved: map<Node, set<Node>>,
  // Whether each node was quorate in its first quorum decision on this ring.
  verdicts: map<Node, bool>
}

/// Returns the state for a log that starts in the middle of a run. `seq` is the highest ring sequence number known, or -1.
fn unknown(seq: int): LoggedNode =
  LoggedNode(
    inPhase: Unsure,
    base: Unsure,
    cause: None,
    mustGather: false,
    detailed: false,
    detailedSync: false,
    seq: seq,
    stored: -1,
    ring: None,
    members: None,
    awaitsRingId: false,
    complete: false,
    transitional: [],
    positions: [],
    olds: {},
    view: None,
    synced: None,
    done: false,
    came: {},
    went: {},
    leaves: None,
    left: None,
    unreported: None,
    quorate: None
  )

/// Tests whether this cause for entering Gather is possible in the node's phase (see `totem/evs/gather`). A join that arrives in
/// Commit or Recovery is processed first, which may log a Gather or Commit of its own, and then interrupts the membership change.
/// After token loss a node first checks its interface, which may also be logged. corosync handles a join in Recovery as a
/// token loss first, so `JoinInRecovery` always follows `TokenLostInRecovery`.
fn isPossibleCause(cause: Cause, n: LoggedNode): bool = match cause {
  InterfaceUp => true
  MergeDuringJoin => not n.mustGather
  ConsensusTimeout => n.inPhase == Gathering
  TokenLostInGather => n.inPhase == Gathering
  ForeignInGather => n.inPhase == Gathering
  MergeInGather => n.inPhase == Gathering
  TokenLostInOperational => n.inPhase == Operating or gathersFor(n, InterfaceUp, Operating)
  ForeignInOperational => isUp(n.inPhase)
  MergeInOperational => isUp(n.inPhase)
  JoinInOperational => isUp(n.inPhase)
  TokenLostInCommit => n.inPhase == Committing and not n.mustGather
  JoinInCommit => n.inPhase == Committing and n.base == Committing or gathersFor(n, MergeDuringJoin, Committing)
  TokenLostInRecovery =>
    n.inPhase == Recovering or n.mustGather and n.base == Recovering or gathersFor(n, MergeDuringJoin, Recovering)
  JoinInRecovery => n.inPhase == Gathering and n.cause == Some(TokenLostInRecovery)
  FailedToReceive => n.inPhase == Operating or n.inPhase == Recovering
}
/// Tests whether the node entered Gather for this cause and from this phase.
fn gathersFor(n: LoggedNode, cause: Cause, from: LogPhase): bool =
  n.inPhase == Gathering and n.cause == Some(cause) and (n.base == from or n.base == Unsure)
/// Before its first ring, a node handles messages as in Operational.
fn isUp(place: LogPhase): bool = place == Operating or place == Booting
/// A node may be in any phase if its log omits the phases or has not shown one yet.
fn mayBe(n: LoggedNode, place: LogPhase): bool = n.inPhase == place or n.inPhase == Unsure or not n.detailed

/// Tests whether `a` is known and differs from `b`.
fn differsFrom(a: set<Node>?, b: set<Node>): bool = a != None and a != Some(b)
/// Tests whether a list of members stays in ascending order when `next` is appended.
fn ascends(ring: list<Node>, next: Node): bool = forall m in ring: m < next
