/// When a message on sbd's disk counts as fencing.
///
/// `fence_sbd` succeeds `msgwait` after it has written the message, whether or not a daemon was there to read it. So each node announces
/// a running sbd in a transient attribute, and the others remember the last announcement beyond that node's loss and their own restarts.
/// A node that was away has missed announcements, so the members also share what they remember, and all of them have to agree.
///
/// `cluster/models/sbd` checks that. It assumes that `msgwait` is long enough, that a majority of the nodes hears of it whenever an
/// operator ends sbd cleanly, and that no state folder is replaced by an older one. An sbd that hangs or dies lets the watchdog expire.

/// Whether a node announces its sbd. One that exits and leaves resources active, as in maintenance mode, withdraws the announcement: it
/// could not report it if the operator stopped sbd next.
fn announcesSbd(runs: bool, leavesResources: bool): bool = runs and not leavesResources

/// The nodes that ran sbd when they were last seen. `announced` has an entry for each member.
fn sbdNodesAfter(known: set<Node>, announced: map<Node, bool>): set<Node> =
  known - keys(announced) + { n for n, runs in announced where runs }

/// A member's attributes.
type SbdAnnouncement = { runs: bool, known: set<Node> }

/// The nodes of `known` that are members, or that every member has last seen with sbd.
fn agreedSbdNodes(known: set<Node>, members: map<Node, SbdAnnouncement>): set<Node> =
  { n for n in known where n in keys(members) or forall _, member in members: n in member.known }

/// Whether a call of an sbd device can prove what it reports. Queries and unfencing claim no reset.
fn mayCallSbd(action: text, target: Node, sbdNodes: set<Node>): bool =
  action in { "list", "status", "on" } or target in sbdNodes
