/// The types and signals that the machines of a corosync node share: ring ids, configurations and the payloads of multicasts.

/// A ring's identity: its representative, and a sequence number that only rises.
type Ring = { rep: Node, seq: int }

/// Flags of a votequorum nodeinfo message. The device flags describe the sender's own connection to the quorum device.
/// `First` means that the sender has not shared a ring with another node since it started.
type Flag =
  | Quorate
  | Leaving
  | WaitingForAll
  | First
  | DeviceRegistered
  | DeviceAlive
  | DeviceCastsVote
  | DeviceMasterWins
  | DeviceInfoSet

/// A cluster-wide change to votequorum: the expected votes, the votes of one node, or the cancellation of `wait_for_all`.
type Change = ExpectedVotes(votes: int) | NodeVotes(votes: int) | WaitForAllCancelled

/// Why a process joined or left a group (cpg_join(3)): it asked to, its node went down or came up, or it ended.
type CpgReason = ByJoin | ByLeave | NodeDown | NodeUp | ProcDown
/// A process of the sender's node. Names of groups and bodies of messages are bytes, one character below U+0100 for each.
type GroupPid = { group: text, pid: int }
type FragmentPosition as "FragmentPlace" = FirstFragment | NextFragment | LastFragment

// ------------------------------------------------------------------ virtual synchrony

/// A position in the total order of membership events: the ring, and the state exchange within it. A process may join or leave without
/// a new ring.
type Stamp = { ring: Ring, round: int }
/// Identifies a view uniquely. `lineage` is the stamp of the first view with this state, and `generation` counts the views from there.
type ViewId = { lineage: Stamp, generation: int }
/// A view lists its members with their incarnations. A node that left and returned between two views is in both `joined` and `left`.
type View = { id: ViewId, members: map<Node, int>, joined: set<Node>, left: set<Node> }

/// The status of a node's process. `Clean`: it has no state yet. `Active`: it has state. `Evicted`: it is excluded until it restarts.
/// `Left`: it left voluntarily or never joined.
type Standing = Clean | Active | Evicted | Left

/// The latest view that a node was asked to store, and whether that view included the node.
type Memory = { view: ViewId, members: set<Node>, included: bool }

/// A node's report in a state exchange. The outcome of the exchange depends on these reports alone. `company` holds the nodes that were
/// with it in every ring since its view was installed, and `steady` means that all those rings were quorate.
type Report = {
  at: Stamp,
  incarnation: int,
  standing: Standing,
  view: View?,
  company: set<Node>,
  memory: Memory?,
  quorate: bool,
  steady: bool
}

/// The messages that view filters exchange in the ring's order. The body of an application's message is bytes, one character below
/// U+0100 for each. `Ready` confirms that the next view is stored, `Named` chooses the part that continues, and `Enters` adds a process.
/// `Down` names absent nodes that were fenced or have shut down. It is `witnessed` if the sender's daemon has run since the last view.
type GroupMessage =
  | State(report: Report)
  | Ready(at: Stamp)
  | Named(at: Stamp, winner: Node)
  | Enters
  | Leaves(incarnation: int)
  | App(view: ViewId, body: text)
  | Down(at: Stamp, nodes: set<Node>, witnessed: bool)
  // Precedes the `Leaves` of a process that has asked to leave. Releases before 0.7.0 drop it.
  | Resigns(incarnation: int)

/// The message of a service to all members:
///
/// - votequorum: `NodeInfo` and `Reconfigure`, about a node or (None) the sender's quorum device; `DeviceRegistration`,
///   `DeviceRename`.
/// - Service synchronisation after a new ring: `ServiceBuild` and `Barrier`.
/// - Process groups: `ProcJoin`, `ProcLeave`, `GroupMcast` and its fragments, whose `size` counts bytes. During synchronisation,
///   `Downlist` names the nodes that the sender lost, and `JoinList` its processes.
/// - View filters: `FilterMcast`, and `OpenedMcast` for a group that an application has opened. It has the sender's list of
///   participants, which is empty if all nodes take part.
/// - cfg: `ReloadConfig`, `ActivateCrypto` (switch to the reloaded key), `KillNode` (that node must exit) and `ShutdownNode` (the
///   sender shuts down).
/// - cmap: `ConfigVersion`, the sender's `totem.config_version`, during synchronisation or after it has `reloaded` its file.
/// - Models: `Note`, a numbered test message.
///
/// A fragment is sent as `GroupFragmentOf`, with the size of its message, and decoded without it. The protocol of satellites
/// (nodes outside the ring) numbers these cases, so new ones go last.
type Payload =
  | NodeInfo(about: Node?, votes: int, expected: int, flags: set<Flag>)
  | Reconfigure(about: Node?, change: Change)
  | DeviceRegistration(name: text, registers: bool)
  | DeviceRename(old: text, new: text)
  | ServiceBuild(ring: Ring, services: set<int>)
  | Barrier(ring: Ring)
  | ProcJoin(group: text, pid: int)
  | ProcLeave(group: text, pid: int, reason: CpgReason)
  | Downlist(before: int, left: set<Node>)
  | JoinList(processes: set<GroupPid>)
  | GroupMcast(group: text, pid: int, body: text, size: int)
  | GroupFragment(group: text, pid: int, place: FragmentPosition, body: text, size: int)
  | FilterMcast(group: text, message: GroupMessage)
  | ReloadConfig
  | ActivateCrypto
  | Note(id: int)
  | GroupFragmentOf(whole: int, group: text, pid: int, place: FragmentPosition, body: text, size: int)
  | KillNode(node: Node, reason: text)
  | ShutdownNode
  | OpenedMcast(group: text, participants: set<Node>, message: GroupMessage)
  | ConfigVersion(version: int, reloaded: bool)

/// Bytes, one character below U+0100 for each.
opaque Bytes

/// The body of a multicast: a service's payload, a packet of encoded messages, or an old ring's message encapsulated for recovery.
///
/// A packet's first and last pieces may be fragments. `goesOn` (corosync's `fragmented`) is non-zero if the last piece continues in
/// the sender's next packet, whose `continues` (corosync's `continuation`) then has the same value.
type Body =
  | Plain(payload: Payload)
  | Packet(pieces: list<Bytes>, goesOn: int, continues: int)
  | Old(of: SequencedMessage)

/// A message with its ring and sequence number. `ordinal` counts the sender's messages, and only helps in reading captures.
type SequencedMessage as "Mcasted" = { ring: Ring, seq: int, ordinal: int, from: Node, safe: bool, body: Body }

// ------------------------------------------------------------------ between the ring and the packing layer (totempg)

/// Down: multicast this body to all members, including this node. `urgent` marks a message of service synchronisation, and all other
/// messages wait for `SyncDone`. The caller sets it, because the ring layer may already be on a later ring.
signal Send(body: Body, urgent: bool)
/// Down: if `before` is still the last queued body, replace it with `both`. Otherwise queue `alone`.
signal SendTogether(before: Body, alone: Body, both: Body, urgent: bool)
/// Up: a member's message, in the ring's order.
signal Delivered(of: SequencedMessage)
/// Up: the transitional configuration, and the regular one.
signal TransitionalInstalled as "Moved"(ring: Ring, members: set<Node>)
signal Installed(ring: Ring, members: set<Node>)
/// Down: every member has synchronised its services. The signal names the ring, because a later one may be installed by now.
signal SyncDone(ring: Ring)
/// Down: the node is about to stop; its peers need not wait for a timeout.
signal Leave
/// Down: form a new ring with the same members, so that the services synchronise again.
signal RenewRing
/// Down: answer with `MessagesStable` once every member of this ring has received all messages that this node has delivered so far. If
/// the ring ends before that is known, there is no answer.
signal AwaitStability(ring: Ring)
signal MessagesStable(ring: Ring)

// ------------------------------------------------------------------ between the packing layer and the services

/// Down: multicast this payload to all members, including this node, in total order.
signal Multicast(payload: Payload)
/// Up: a member's payload, in the ring's order.
signal Deliver(payload: Payload, from: Node)
/// Up: brackets the deliveries from packets that continue a message begun on an earlier ring. Members that lack the beginning of that
/// message discard those packets.
signal Straggling(now: bool)
/// Up: the transitional configuration, which holds the members that come from this node's old ring. It precedes each `Regular`.
signal Transitional(ring: Ring, members: set<Node>)
/// Up: a ring is installed; these are its members.
signal Regular(ring: Ring, members: set<Node>)
