/// Whether a client's edit still applies, and fairness among the nodes that edit the configuration.
///
/// An edit is a compare-and-swap, so one that takes long to prepare would lose to the writes of agents again and again. Every member
/// sees in the ring's order which edits were stale. It lists their nodes, and prepares no edit while another node is ahead of it.
/// That only delays edits, so no guarantee depends on it. The cluster simulation checks it beside agents that write steadily.

/// To the runtime of every member, for each delivered edit.
signal EditDecided(origin: Node, isStale: bool)

/// A node that does not repeat its edit sends an empty one. If it fails to, the others wait for no longer than this.
const longestTurn: duration = 8s

fn turnsAfter(waiting: list<Node>, origin: Node, isStale: bool): list<Node> =
  if not isStale then [n for n in waiting where n != origin]
  else if origin in waiting then waiting
  else append(waiting, origin)

fn hasTurn(waiting: list<Node>, node: Node): bool = first(waiting) ?? node == node

/// The list when `node` has waited for too long.
fn withoutThoseAhead(waiting: list<Node>, node: Node): list<Node> = drop(waiting, size(before(waiting, node)))

/// To the runtime: this node has dropped its configurations of these epochs. A client may have read one, and the numbers are used again.
signal EpochsDropped(after: int, through: int)

/// `Outdated`: the client or this node is behind, which an empty edit finds out. `Ambiguous`: the client may have read a dropped
/// configuration, so the CIB gets a new epoch, by which it can tell the two apart.
type Fit = Applies | Outdated | Ambiguous

/// Checks an edit that a client has made for the epoch `read`. With `hasSameBasis`, only values of agents have changed since then, and
/// none that the edit touches.
fn fitOf(read: int, present: int, dropped: list<EpochsDropped>, hasSameBasis: bool): Fit =
  if hasSameBasis then Applies
  else if read != present then Outdated
  else if exists one in dropped: one.after < read and read <= one.through then Ambiguous
  else Applies
