/// The state of each node in the status section, and in particular whether an absent node may still have active resources.
///
/// A node is *clean* if it shut down or was fenced. Members keep this knowledge only in memory, so a starting cluster fences the nodes
/// that it has not seen. On disk they store only the last ring on which each node was seen with a new daemon, or able to start
/// resources (see `cluster/controller/sightings`). That record invalidates any older belief that the node is clean.

use cluster/outcomes: NodeHistory, mayRun, nodeHistoryOf
use policy/cib: History, NodeEntry, NodeStateEntry

/// A member's knowledge of an absent node, as of the ring with sequence number `seq`. `active` holds the resources that may be active
/// there; even a clean shutdown leaves unmanaged resources running.
type Absence = { seq: int, clean: bool, active: list<History> }

/// The histories of the resources that may be active.
fn activeIn(own: NodeHistory): list<History> = [h for h in own.histories where mayRun(h.entries)]

fn isClean(node: NodeEntry): bool = match node.nodeState {
  Some(p) => p.expected == Some("down")
  None => false
}

fn isOnline(node: NodeEntry): bool = match node.nodeState {
  Some(p) => p.online > 0
  None => false
}

fn absenceOf(node: NodeEntry, seq: int): Absence =
  Absence(seq: seq, clean: isClean(node), active: activeIn(nodeHistoryOf(node)))

/// The state of an absent node, from the latest of the members' `absences`. It is clean only if that entry is no older than the last
/// ring on which any member has `seen` it. Without an entry it has no state, and startup fencing applies.
///
/// Among entries of the same ring, a clean one wins. Among clean entries the one with the fewest active resources wins, and among
/// unclean entries the one with the most.
fn fromAbsences(
  node: NodeEntry,
  absences: list<Absence>,
  seen: int
): NodeEntry = match last(
  [a for a in absences by a.seq, a.clean, if a.clean then -size(a.active) else size(a.active)]
) {
  None => node with { transient: [], failures: [], nodeState: None }
  Some(a) => asOffline(node, a.clean and a.seq >= seen, a.active)
}

fn asOffline(node: NodeEntry, clean: bool, active: list<History>): NodeEntry =
  node with {
    transient: [],
    failures: [],
    nodeState: Some(
      NodeStateEntry(
        member: 0,
        online: 0,
        join: "down",
        expected: Some(if clean then "down" else "member"),
        histories: active
      )
    )
  }

/// Marks a node as lost. It keeps its history, and is unclean unless it had shut down.
fn asLost(node: NodeEntry): NodeEntry =
  node with {
    nodeState: match node.nodeState {
      Some(p) => Some(p with { member: 0, online: 0, join: "down" })
      None => None
    }
  }

/// Marks a node as fenced.
fn asFenced(node: NodeEntry): NodeEntry = asOffline(node, true, [])
/// Marks a node as shut down. If it left a resource running, the scheduler fences it once that resource is managed again.
fn asShutDown(node: NodeEntry): NodeEntry = asOffline(node, true, activeIn(nodeHistoryOf(node)))

/// Marks a node as online, with the history that it reported.
fn asOnline(node: NodeEntry, own: NodeHistory): NodeEntry =
  node with {
    transient: own.transient,
    failures: own.failures,
    nodeState: Some(
      NodeStateEntry(member: 1, online: 1, join: "member", expected: Some("member"), histories: own.histories)
    )
  }

/// Replaces the history of an online node. Results that arrive after a node was fenced are ignored.
fn withNodeHistory(node: NodeEntry, own: NodeHistory): NodeEntry = match node.nodeState {
  Some(p) where p.online > 0 =>
    node with { transient: own.transient, failures: own.failures, nodeState: Some(p with { histories: own.histories }) }
  _ => node
}
