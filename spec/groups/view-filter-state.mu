/// The state that `ViewFilter` has for each group.

use totem/types: Ring, Stamp, ViewId, View, Standing
use groups/view-filter-decision: Exchange, idOf
use groups/view-filter-messages: Reason, Cause

/// `cause` is reported if this node's process is evicted.
type FilterStage =
  | Ringless
  | Reporting
  | Halted(reason: Reason)
  | Storing(coming: View, ready: set<Node>, cause: Cause, superseded: set<Node>)
  | Running(id: ViewId, nodes: set<Node>, superseded: set<Node>)

/// What a decided view waits for before this node stores it (see `groups/view-filter-authority`).
type Postponement = ForAuthority | ForFencing

type WithheldMessage = { from: Node, body: text }

/// A node's state in one group.
type Filter = {
  stage: FilterStage,
  exchange: Exchange,
  standing: Standing,
  incarnation: int = 0,
  view: View? = None,
  // The nodes that were with this node in every ring since its view was installed.
  company: set<Node> = {},
  // Every ring since the view was installed is known to have been quorate.
  steady: bool = false,
  // The process's messages that have not been delivered back to this node yet.
  pending: list<text> = [],
  // The last messages of `view`, which the side that continues may lack. The process gets them only if it continues itself.
  withheld: list<WithheldMessage> = [],
  postponed: Postponement? = None,
  // The members of `view` that have asked to leave.
  resigned: set<Node> = {},
  // The number of membership events published in this round.
  position: int = 0
}

type UnsavedView = { group: text, at: Stamp }

fn newFilter(ring: Ring, standing: Standing): Filter =
  Filter(stage: Ringless, exchange: Exchange(at: Stamp(ring, round: 0)), standing)

/// Whether the process is a member of the view that is installed.
fn isInView(f: Filter): bool = match f.stage {
  Running(id, _, _) => f.standing == Active and idOf(f.view) == Some(id)
  _ => false
}
