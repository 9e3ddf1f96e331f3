/// When a message on sbd's disk counts as fencing.
///
/// `fence_sbd` succeeds `msgwait` after it has written the message, whether or not a daemon was there to read it. So each node announces
/// a running sbd in a transient attribute, and the others remember the last announcement beyond that node's loss and their own restarts.
///
/// This assumes that `msgwait` is long enough (see `cluster/models/sbd`), and that no operator ends sbd cleanly on a node that is
/// cut off, or in the last seconds before. An sbd that hangs or dies lets the watchdog expire.

/// The nodes that ran sbd when they were last seen. `announced` has an entry for each member.
fn sbdNodesAfter(known: set<Node>, announced: map<Node, bool>): set<Node> =
  known - keys(announced) + { n for n, runs in announced where runs }

/// Whether a call of an sbd device can prove what it reports. Queries and unfencing claim no reset.
fn mayCallSbd(action: text, target: Node, sbdNodes: set<Node>): bool =
  action in { "list", "status", "on" } or target in sbdNodes
