/// When a message on sbd's disk counts as fencing.
///
/// `fence_sbd` succeeds `msgwait` after it has written the message, whether or not a daemon was there to read it. So each node announces
/// a running sbd in a transient attribute, and the others remember the last announcement beyond that node's loss and their own restarts.
/// A node that was away has missed announcements, so the members also share what they remember. The message has to reach the daemon in
/// time by the memory of each.
///
/// `cluster/models/sbd` checks that. It assumes that a majority of the nodes hears of it whenever an operator ends sbd cleanly, and that
/// no state folder is replaced by an older one. An sbd that hangs or dies lets the watchdog expire.

/// The disks that an sbd reads, or that a device writes. `uuids` lacks those that are lost, or whose header has none.
type SbdDisks = { count: int, uuids: set<text> }
/// A running sbd. Times are in seconds here, as in sbd's settings.
type SbdDaemon = { disks: SbdDisks, ioTimeout: int }

/// Whether a node announces its running sbd. One that exits and leaves resources active, as in maintenance mode, withdraws the announcement: it
/// could not report it if the operator stopped sbd next.
fn announcesSbd(leavesResources: bool): bool = not leavesResources

/// The daemons that the nodes ran when they were last seen. `announced` has those of the members.
fn sbdNodesAfter(
  known: map<Node, SbdDaemon>,
  members: set<Node>,
  announced: map<Node, SbdDaemon>
): map<Node, SbdDaemon> = known - members + announced

/// The daemons with which this node and the members have last seen the target. It is empty if one of them has seen it without sbd.
fn lastSeen(target: Node, known: map<Node, SbdDaemon>, members: map<Node, map<Node, SbdDaemon>>): set<SbdDaemon> {
  let memories = if target in members then [known] else append(values(members), known)
  return if forall one in memories: target in one then { one[target] for one in memories } else {}
}

/// Whether a call of an sbd device may succeed. Queries and unfencing claim no reset.
fn mayCallSbd(action: text, seen: set<SbdDaemon>): bool = action in { "list", "status", "on" } or seen != {}

/// Whether a majority of these disks and one of those have a disk in common. The device writes to a majority or fails, and a daemon reads a
/// majority or resets its machine.
fn shareMajority(these: SbdDisks, those: SbdDisks): bool =
  these.uuids == {}
    or those.uuids == {}
    or these.count == those.count and size(these.uuids + those.uuids) <= these.count

/// A daemon that has lost its disks feeds the watchdog until a read has timed out, and for one more round of its loop.
fn shortestMsgwait(watchdog: int, loop: int, ioTimeout: int): int = watchdog + loop + ioTimeout + 1
