/// The types and signals of `ViewFilter`. The messages that filters exchange are declared in `totem/types`.
/// `groups/view-filter` describes the *exchange* of reports, and defines *dirty* (having state), *part* and *lineage*.
/// A signal without a `group` concerns the filter's *first* group, whose key is the empty text.

use totem/types: Ring, Stamp, ViewId, View, GroupMessage

/// Why no view is installed.
type Reason =
  | NoQuorum
  // Several parts have state, and not exactly one of them was quorate throughout.
  | SeveralDirty
  // A member remembers a later view than that of the dirty processes.
  | Behind
  // An absent member of the latest view has not been confirmed as fenced.
  | Unfenced
  // No process is in the group.
  | Nobody
  // The group continues in a lineage that does not descend from this process's state.
  | Superseded

type Outcome = Waits(reason: Reason) | Goes(view: View)

/// Why a dirty process is evicted.
type Cause =
  // A member remembers a later view, so the group continued without this process.
  | WasBehind
  // Another part was quorate throughout, and this one was not.
  | WasNotSteady
  // Another part was named.
  | WasNotNamed

/// Why a process is no longer a member. Only after `NodeLost` may it still act without knowing that.
type Departure =
  | AskedToLeave
  // Its connection has closed, or its daemon has restarted.
  | ProcessEnded
  | WasEvicted
  | NodeLost

/// `FilterSend` multicasts a message on the ring, and `FilterDeliver` delivers it. It is not `stable` if the ring has ended before
/// every member was known to have it.
signal FilterSend as "Cast"(message: GroupMessage, group: text = "")
signal FilterDeliver as "Heard"(message: GroupMessage, from: Node, group: text = "", stable: bool = true)
/// From the ring, in order with deliveries: the transitional configuration, and then the regular one.
signal FilterTransitional as "CameAlong"(ring: Ring, members: set<Node>)
signal RingInstalled(ring: Ring, members: set<Node>)
/// From votequorum: whether a ring is quorate. It may arrive before or after the other events of that ring.
signal Quorum(ring: Ring, quorate: bool)

/// From the process: send this to the group.
signal ToGroup(body: text, group: text = "")
/// From the process: `LeaveGroup` leaves, `RejoinWithState` joins with the state of a view, and `Restarted` joins without state.
signal LeaveGroup(group: text = "", asked: bool = false)
signal RejoinWithState as "Returns"(known: ViewId, group: text = "")
signal Restarted(group: text = "")
/// To the service that represents the process: the process has left the group.
signal Gone(group: text = "")
/// From the administrator: the part that contains this node continues.
signal NameWinner as "Name"(winner: Node, group: text = "")
/// From the controller: these absent nodes were fenced or have shut down, since they were last in a ring with this node.
signal NodesDown(nodes: set<Node>)
/// From the controller, once it has the status of a ring and after each change of the CIB: these absent nodes have yet to be fenced.
signal FencingDue(ring: Ring, nodes: set<Node>)

/// To the process: a message of the view that is installed.
signal Received(view: ViewId, body: text, from: Node, group: text = "")
/// To the process: these messages will not be delivered to it. Other processes may have received the first `doubtful` of them.
signal Dropped(bodies: list<text>, group: text = "", doubtful: int = 0)

/// A membership event for the process.
type Event =
  | Nodes(members: set<Node>)
  | QuorumIs(quorate: bool)
  | Installs(view: View)
  | Blocks(reason: Reason)
  | Evicts(view: View, cause: Cause)
type Position = { at: Stamp, position: int }
/// To the process: a membership event, numbered in one order across all sources: from 1 within each exchange. `departures` explains
/// the `left` of an installed view. `down` holds the absent nodes that are known to be fenced or shut down, and `QuorumIs` is repeated
/// when there are more.
signal Published(
  position: Position,
  event: Event,
  group: text = "",
  departures: map<Node, Departure> = {},
  down: set<Node> = {}
)
/// For logs: an exchange was decided. `foreign` holds the dirty nodes outside this node's part.
signal ExchangeDecided as "Judged"(at: Stamp, foreign: set<Node>, group: text = "")

/// The limit on the groups in which a node takes part at one time.
const mostViewGroups: int = 1_000

/// Whether view `a` is later than `b`. Lineages start in quorate rings, which are totally ordered.
fn later(a: ViewId, b: ViewId): bool =
  if a.lineage.ring.seq != b.lineage.ring.seq then a.lineage.ring.seq > b.lineage.ring.seq
  else if a.lineage.round != b.lineage.round then a.lineage.round > b.lineage.round
  else a.generation > b.generation

/// A quorum result that is held until its ring is installed.
type EarlyQuorum as "Early" = { ring: Ring, quorate: bool }
