/// The service for groups with views on a corosync node. It connects `ViewFilter` (groups/view-filter) to the ring, to votequorum and
/// to the local processes, which are clients of the node. A node has one process in each group, and a client is in one group. A process
/// is *clean* if it joins without application state. A group is either configured on all nodes, or opened by an application on any node.
///
/// Messages. The filters' messages travel as `FilterMcast` in the ring's total order, or as `OpenedMcast` for an opened group. On a new
/// ring they are held until the services have synchronised. On the wire each is a multicast to a CPG group that no process joins, so
/// corosync orders it and delivers it to no client. Clients use the `View…` signals below.
///
/// An application's message reaches the filter only when every member of the ring has received it, and later messages wait behind it.
/// This needs no flag from the sender, so it also holds beside earlier releases. If the ring ends first, the filter withholds the message
/// unless its process continues. `Viewed2Loses` (groups/models/unstable-messages) checks that.
///
/// In a normal run, a client requests `ViewJoin`, the filter installs a view, and the client receives it as a `ViewEvent`. Each
/// `ViewSend` then reaches the members as `ViewDeliver`. `ViewLeave` is confirmed by `ViewLeft`.
///
/// `Viewed2` and the models derived from it (groups/models/views) check the invariants of groups/properties. `Viewed2Says` also checks
/// that flow control counts exactly the pending messages (`owed`).

use totem/types: Ring, SyncDone, Multicast, Deliver, Transitional, Regular, Payload, ViewId, GroupMessage,
  AwaitStability, MessagesStable
use votequorum/messages: QuorumChanged
use groups/view-filter-messages: FilterSend, FilterDeliver, FilterTransitional, RingInstalled, Quorum, ToGroup,
  LeaveGroup, RejoinWithState, Restarted, Gone, Received, Dropped, Published, Departure, Event, Position, mostViewGroups

/// The result of a request. The names are those of cs_error_t.
type ViewResult = Ok | TryAgain | Exist | NotExist | InvalidParam | Access | TooBig | NotSupported

// ------------------------------------------------------------------ between the service and its clients on this node

/// From a client, which the host identifies by a number: join the group, without state or with the state of `view`. With `opens`, the
/// group need not be configured.
signal ViewJoin(client: int, group: text, view: ViewId?, opens: bool = false)
signal ViewLeave(client: int)
/// Multicast this in the view that is installed, or in the next; `size` is in bytes.
signal ViewSend(client: int, body: text, size: int)
/// The client has finalised or disconnected.
signal ViewFinalize(client: int)

/// To a client: the result of its last request.
signal ViewAnswer(client: int, result: ViewResult)
/// To the client in the group: a membership event, a message of the view, and the number of its undelivered messages that were dropped.
signal ViewEvent(
  client: int,
  position: Position,
  event: Event,
  departures: map<Node, Departure> = {},
  down: set<Node> = {}
)
signal ViewDeliver(client: int, view: ViewId, body: text, node: Node)
signal ViewDropped(client: int, count: int, doubtful: int = 0)
/// To a client: its leave is complete.
signal ViewLeft(client: int)

/// The state of the local process. `Going` means that its leave is in flight, and `Outcast` that it was evicted.
type Presence = Present | Going | Outcast
type Process = { client: int, presence: Presence }

type Arrival = { group: text, from: Node, message: GroupMessage }

/// The size of the largest message. Clients split larger data, because a node retains each message until it is delivered back, and
/// resends it in the next view.
const largest: int = 65_536
/// The size of a message's headers, in bytes.
const overhead: int = 200

machine Views {
  config {
    /// The name of the filter's first group.
    group: text? = None
    /// The names of the other configured groups.
    further: set<text> = {}
    /// Whether applications may open groups.
    opens: bool = false deployed true
    /// The list of participants that the filter has, or the empty set. An opened group needs the same list on all its nodes.
    listed: set<Node> = {}
    /// For each group, the number of bytes that may be in flight or retained for the next view before the process gets `TryAgain`.
    underWay: int = 1_048_576
  }
  state {
    /// The local process of each group, from its join until its leave is complete. All these variables use the filter's keys.
    attendees: map<text, Process> = {}
    /// The groups whose last process with state was evicted, and which no clean process has joined since.
    evictedFrom: set<text> = {}
    /// The sizes of each process's messages that have not been delivered back to this node yet, including their headers.
    owing: map<text, list<int>> = {}
    ring: Ring? = None
    synchronised: bool = false
    /// The messages that wait for the end of the synchronisation.
    held: list<Payload> = []
    /// The delivered messages that some member may still lack. The pending `AwaitStability` covers the first `awaitedArrivals`.
    arrivals: list<Arrival> = []
    awaitedArrivals: int = 0
  }

  fn keyOf(group: text): text = if config.group == Some(group) then "" else group
  fn isConfigured(group: text): bool = config.group == Some(group) or group in config.further
  fn serves(): bool = config.group != None or config.opens
  fn groupOf(client: int): text? = first([key for key, one in attendees where one.client == client])

  /// The first group, as properties read it.
  fn ours(): Process? = get(attendees, "")
  fn evicted(): bool = "" in evictedFrom
  fn owed(): list<int> = get(owing, "") ?? []

  // ---------------------------------------------------------------- requests

  on ViewJoin(client, group: name, view: known, opens) {
    let result = admission(client, name, known, opens)
    emit ViewAnswer(client, result: result)
    when result == Ok else "it may not join now"
    let group = keyOf(name)
    attendees[group] := Process(client: client, presence: Present)
    match known {
      None => {
        evictedFrom := evictedFrom - { group }
        emit Restarted(group)
      }
      Some(view) => emit RejoinWithState(known: view, group)
    }
  }

  fn admission(client: int, name: text, known: ViewId?, opens: bool): ViewResult {
    if not isConfigured(name) and not (opens and config.opens and name != "") {
      return if config.group == None then NotSupported else NotExist
    }
    let group = keyOf(name)
    if groupOf(client) is Some(other) and other != group {
      return if attendees[other].presence == Going then TryAgain else Exist
    }
    return match get(attendees, group) {
      Some(one) where one.presence == Going => TryAgain
      Some(one) where one.client != client or one.presence == Present => Exist
      None where size(attendees) >= mostViewGroups => TooBig
      _ => match known {
        None => Ok
        Some(view) => checkRejoin(group, view)
      }
    }
  }

  /// Checks a join with state. After an eviction only a clean process may join, and the view's lineage cannot have started on a
  /// later ring than the current one.
  fn checkRejoin(group: text, view: ViewId): ViewResult = match ring {
    None => TryAgain
    Some(now) => if group in evictedFrom then Access else if view.lineage.ring.seq > now.seq then InvalidParam else Ok
  }

  on ViewLeave(client) {
    if groupOf(client) is Some(group) and attendees[group].presence != Going {
      emit ViewAnswer(client, result: Ok)
      beginLeave(group, true)
    } else {
      emit ViewAnswer(client, result: NotExist)
    }
  }
  on ViewFinalize(client) {
    when groupOf(client) is Some(group) and attendees[group].presence != Going else "its process is in no group"
    beginLeave(group, false)
  }

  /// An evicted process leaves without a message, because the other nodes have already excluded it.
  routine beginLeave(group: text, asked: bool) {
    if attendees[group].presence == Outcast {
      dismiss(group)
    } else {
      attendees[group].presence := Going
      emit LeaveGroup(group, asked)
    }
  }
  routine dismiss(group: text) {
    emit ViewLeft(client: attendees[group].client)
    attendees := attendees - { group }
  }

  on ViewSend(client, body, size: bytes) {
    if groupOf(client) is Some(group) and attendees[group].presence == Present {
      let sizes = get(owing, group) ?? []
      let result = capacity(sizes, bytes)
      emit ViewAnswer(client, result: result)
      when result == Ok else "the message is too large, or the send queue is full"
      owing[group] := append(sizes, bytes + overhead)
      emit ToGroup(body, group)
    } else {
      emit ViewAnswer(client, result: NotExist)
    }
  }

  fn capacity(sizes: list<int>, bytes: int): ViewResult =
    if bytes > largest then TooBig
    else if sizes != [] and sum(sizes) + bytes + overhead > config.underWay then TryAgain
    else Ok

  // ---------------------------------------------------------------- notifications to the process

  on Published(position, event, group, departures, down) {
    when get(attendees, group) is Some(one) else "no process is in the group here"
    if event is Evicts(_, _) {
      evictedFrom := evictedFrom + { group }
      if one.presence == Present { attendees[group].presence := Outcast }
    }
    emit ViewEvent(client: one.client, position: position, event: event, departures: departures, down: down)
  }
  on Received(view, body, from, group) {
    if from == self and group in owing {
      if size(owing[group]) > 1 {
        owing[group] := drop(owing[group], 1)
      } else {
        owing := owing - { group }
      }
    }
    when get(attendees, group) is Some(one) else "no process is in the group here"
    emit ViewDeliver(client: one.client, view: view, body: body, node: from)
  }
  on Dropped(bodies, group, doubtful) {
    owing := owing - { group }
    when get(attendees, group) is Some(one) else "no process is in the group here"
    emit ViewDropped(client: one.client, count: size(bodies), doubtful)
  }
  on Gone(group) {
    when get(attendees, group) is Some(one) and one.presence == Going else "no leave is pending"
    dismiss(group)
  }

  // ---------------------------------------------------------------- the ring, and quorum

  on FilterSend(message, group) {
    when (if group == "" then config.group else Some(group)) is Some(name) else "this node has no first group"
    let payload = if isConfigured(name) then FilterMcast(name, message) else OpenedMcast(name, config.listed, message)
    if synchronised { emit Multicast(payload) } else { held := append(held, payload) }
  }
  /// Nodes that disagree on the participants, or on whether the group is configured, do not hear each other. Their exchange never ends.
  on Deliver(payload, from: peer) {
    match payload {
      FilterMcast(name, message) where isConfigured(name) => arrive(keyOf(name), peer, message)
      OpenedMcast(name, listed, message) where config.opens
        and listed == config.listed
        and name != ""
        and not isConfigured(name) => arrive(name, peer, message)
      _ => ignore "of another service"
    }
  }
  routine arrive(group: text, peer: Node, message: GroupMessage) {
    if arrivals == [] and not message is App(_, _) {
      emit FilterDeliver(message, from: peer, group)
    } else {
      arrivals := append(arrivals, Arrival(group, from: peer, message))
      awaitArrivals()
    }
  }
  routine awaitArrivals() {
    when ring is Some(now) and arrivals != [] and awaitedArrivals == 0 else "no further request is due"
    awaitedArrivals := size(arrivals)
    emit AwaitStability(ring: now)
  }
  on MessagesStable(ring: its) {
    when ring == Some(its) else "the ring is an earlier one"
    passArrivals(awaitedArrivals, true)
    awaitArrivals()
  }
  routine passArrivals(count: int, stable: bool) {
    for one in take(arrivals, count) {
      emit FilterDeliver(one.message, from: one.from, group: one.group, stable)
    }
    arrivals := drop(arrivals, count)
    awaitedArrivals := 0
  }

  /// This machine forwards configuration changes, so that the filter receives them in order with the messages.
  on Transitional(ring, members) {
    when serves() else "this node has no group with views"
    passArrivals(size(arrivals), false)
    emit FilterTransitional(ring, members: members)
  }
  on Regular(ring: installed, members) {
    when serves() else "this node has no group with views"
    passArrivals(size(arrivals), false)
    ring := Some(installed)
    synchronised := false
    emit RingInstalled(ring: installed, members: members)
  }
  on SyncDone(ring: done) {
    when serves() and ring == Some(done) else "views are disabled, or the ring is an earlier one"
    synchronised := true
    for payload in held { emit Multicast(payload) }
    held := []
  }

  on QuorumChanged(quorate) {
    when serves() else "this node has no group with views"
    when ring is Some(now) else "there is no ring yet"
    emit Quorum(ring: now, quorate: quorate)
  }
}
