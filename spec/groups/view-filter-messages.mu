/// The types and signals of `ViewFilter`. The messages that filters exchange are declared in `totem/types`.
/// `groups/view-filter` describes the *exchange* of reports, and defines *dirty* (having state), *part* and *lineage*.

use totem/types: Ring, Stamp, ViewId, View, GroupMessage

/// Why no view is installed.
type Reason =
  | NoQuorum
  // Several parts have state, and not exactly one of them was quorate throughout.
  | SeveralDirty
  // A member remembers a later view than that of the dirty processes.
  | Behind
  // Quorum is not unique, and a missing node has not been confirmed as fenced.
  | Unfenced
  // No process is in the group.
  | Nobody

type Outcome = Waits(reason: Reason) | Goes(view: View)

/// Why a dirty process is evicted.
type Cause =
  // A member remembers a later view, so the group continued without this process.
  | WasBehind
  // Another part was quorate throughout, and this one was not.
  | WasNotSteady
  // Another part was named.
  | WasNotNamed

/// `FilterSend` multicasts a message on the ring, and `FilterDeliver` delivers it.
signal FilterSend as "Cast"(message: GroupMessage)
signal FilterDeliver as "Heard"(message: GroupMessage, from: Node)
/// From the ring, in order with deliveries: the transitional configuration, and then the regular one.
signal FilterTransitional as "CameAlong"(ring: Ring, members: set<Node>)
signal RingInstalled(ring: Ring, members: set<Node>)
/// From votequorum: whether a ring is quorate. It may arrive before or after the other events of that ring.
signal Quorum(ring: Ring, quorate: bool)

/// From the process: send this to the group.
signal ToGroup(body: text)
/// From the process: `LeaveGroup` leaves, `RejoinWithState` joins with the state of a view, and `Restarted` joins without state.
signal LeaveGroup
signal RejoinWithState as "Returns"(known: ViewId)
signal Restarted
/// To the service that represents the process: the process has left the group.
signal Gone
/// From the administrator or from fencing: the part that contains this node continues.
signal NameWinner as "Name"(winner: Node)

/// To the process: a message of the view that is installed.
signal Received(view: ViewId, body: text, from: Node)
/// To the process: these messages were not sent and will not be.
signal Dropped(bodies: list<text>)

/// A membership event for the process.
type Event =
  | Nodes(members: set<Node>)
  | QuorumIs(quorate: bool)
  | Installs(view: View)
  | Blocks(reason: Reason)
  | Evicts(view: View, cause: Cause)
type Position = { at: Stamp, position: int }
/// To the process: a membership event, numbered in one order across all sources: from 1 within each exchange.
signal Published(position: Position, event: Event)
/// For logs: an exchange was decided. `foreign` holds the dirty nodes outside this node's part.
signal ExchangeDecided as "Judged"(at: Stamp, foreign: set<Node>)

/// Whether view `a` is later than `b`. Lineages start in quorate rings, which are totally ordered.
fn later(a: ViewId, b: ViewId): bool =
  if a.lineage.ring.seq != b.lineage.ring.seq then a.lineage.ring.seq > b.lineage.ring.seq
  else if a.lineage.round != b.lineage.round then a.lineage.round > b.lineage.round
  else a.generation > b.generation

/// A quorum result that is held until its ring is installed.
type EarlyQuorum as "Early" = { ring: Ring, quorate: bool }
