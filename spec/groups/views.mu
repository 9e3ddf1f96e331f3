/// The service for a group with views on a corosync node. It connects `ViewFilter` (groups/view-filter) to the ring, to votequorum and
/// to the local process, which is a client of the node. A node has one such group, with one process in it. A process is *clean* if it
/// joins without application state.
///
/// Messages. The filters' messages travel as `FilterMcast` in the ring's total order. On a new ring they are held until the services
/// have synchronised. On the wire each is a multicast to a CPG group that no process joins, so corosync orders it and delivers it to no
/// client. Clients use the `View…` signals below.
///
/// In a normal run, a client requests `ViewJoin`, the filter installs a view, and the client receives it as a `ViewEvent`. Each
/// `ViewSend` then reaches the members as `ViewDeliver`. `ViewLeave` is confirmed by `ViewLeft`.
///
/// `Viewed2` and the models derived from it (groups/models/views) check the invariants of groups/properties. `Viewed2Says` also checks
/// that flow control counts exactly the pending messages (`owed`).

use totem/types: Ring, SyncDone, Multicast, Deliver, Transitional, Regular, GroupMessage, ViewId
use votequorum/messages: QuorumChanged
use groups/view-filter-messages: FilterSend, FilterDeliver, FilterTransitional, RingInstalled, Quorum, ToGroup,
  LeaveGroup, RejoinWithState, Restarted, Gone, Received, Dropped, Published, Event, Position

/// The result of a request. The names are those of cs_error_t.
type ViewResult = Ok | TryAgain | Exist | NotExist | InvalidParam | Access | TooBig | NotSupported

// ------------------------------------------------------------------ between the service and its clients on this node

/// From a client, which the host identifies by a number: join the group, without state or with the state of `view`.
signal ViewJoin(client: int, group: text, view: ViewId?)
signal ViewLeave(client: int)
/// Multicast this in the view that is installed, or in the next; `size` is in bytes.
signal ViewSend(client: int, body: text, size: int)
/// The client has finalised or disconnected.
signal ViewFinalize(client: int)

/// To a client: the result of its last request.
signal ViewAnswer(client: int, result: ViewResult)
/// To the client in the group: a membership event, a message of the view, and the number of its undelivered messages that were dropped.
signal ViewEvent(client: int, position: Position, event: Event)
signal ViewDeliver(client: int, view: ViewId, body: text, node: Node)
signal ViewDropped(client: int, count: int)
/// To a client: its leave is complete.
signal ViewLeft(client: int)

/// The state of the local process. `Going` means that its leave is in flight, and `Outcast` that it was evicted.
type Presence = Present | Going | Outcast
type Process = { client: int, presence: Presence }

/// The size of the largest message. Clients split larger data, because a node retains each message until it is delivered back, and
/// resends it in the next view.
const largest: int = 65_536
/// The size of a message's headers, in bytes.
const overhead: int = 200

machine Views {
  config {
    /// The name of the group; without one this node has none.
    group: text? = None
    /// The number of bytes that may be in flight or retained for the next view before the process gets `TryAgain`.
    underWay: int = 1_048_576
  }
  state {
    /// The local process, from its join until its leave is complete.
    ours: Process? = None
    /// The last process with state was evicted, and no clean process has joined since.
    evicted: bool = false
    /// The sizes of the process's messages that have not been delivered back to this node yet, including their headers.
    owed: list<int> = []
    ring: Ring? = None
    synchronised: bool = false
    /// The messages that wait for the end of the synchronisation.
    held: list<GroupMessage> = []
  }

  // ---------------------------------------------------------------- requests

  on ViewJoin(client, group, view: known) {
    let result = admission(client, group, known)
    emit ViewAnswer(client, result: result)
    when result == Ok else "it may not join now"
    ours := Some(Process(client: client, presence: Present))
    match known {
      None => {
        evicted := false
        emit Restarted
      }
      Some(view) => emit RejoinWithState(known: view)
    }
  }

  fn admission(client: int, group: text, known: ViewId?): ViewResult {
    if config.group == None { return NotSupported }
    if config.group != Some(group) { return NotExist }
    return match ours {
      Some(one) where one.presence == Going => TryAgain
      Some(one) where one.client != client or one.presence == Present => Exist
      _ => match known {
        None => Ok
        Some(view) => checkRejoin(view)
      }
    }
  }

  /// Checks a join with state. After an eviction only a clean process may join, and the view's lineage cannot have started on a
  /// later ring than the current one.
  fn checkRejoin(view: ViewId): ViewResult = match ring {
    None => TryAgain
    Some(now) => if evicted then Access else if view.lineage.ring.seq > now.seq then InvalidParam else Ok
  }

  on ViewLeave(client) {
    match ours {
      Some(one) where one.client == client and one.presence != Going => {
        emit ViewAnswer(client, result: Ok)
        beginLeave(one)
      }
      _ => emit ViewAnswer(client, result: NotExist)
    }
  }
  on ViewFinalize(client) {
    when ours is Some(one) and one.client == client and one.presence != Going else "its process is not in the group"
    beginLeave(one)
  }

  /// An evicted process leaves without a message, because the other nodes have already excluded it.
  routine beginLeave(one: Process) {
    if one.presence == Outcast {
      ours := None
      emit ViewLeft(client: one.client)
    } else {
      ours := Some(one with { presence: Going })
      emit LeaveGroup
    }
  }

  on ViewSend(client, body, size: bytes) {
    match ours {
      Some(one) where one.client == client and one.presence == Present => {
        let result = capacity(bytes)
        emit ViewAnswer(client, result: result)
        when result == Ok else "the message is too large, or the send queue is full"
        owed := append(owed, bytes + overhead)
        emit ToGroup(body)
      }
      _ => emit ViewAnswer(client, result: NotExist)
    }
  }

  fn capacity(bytes: int): ViewResult =
    if bytes > largest then TooBig
    else if owed != [] and sum(owed) + bytes + overhead > config.underWay then TryAgain
    else Ok

  // ---------------------------------------------------------------- notifications to the process

  on Published(position, event) {
    when ours is Some(one) else "nobody is in the group here"
    match event {
      Evicts(_, _) => {
        evicted := true
        if one.presence == Present { ours := Some(one with { presence: Outcast }) }
      }
      _ => ignore "it stays"
    }
    emit ViewEvent(client: one.client, position: position, event: event)
  }
  on Received(view, body, from) {
    if from == self { owed := drop(owed, 1) }
    when ours is Some(one) else "nobody is in the group here"
    emit ViewDeliver(client: one.client, view: view, body: body, node: from)
  }
  on Dropped(bodies) {
    owed := []
    when ours is Some(one) else "nobody is in the group here"
    emit ViewDropped(client: one.client, count: size(bodies))
  }
  on Gone {
    when ours is Some(one) and one.presence == Going else "no leave is pending"
    ours := None
    emit ViewLeft(client: one.client)
  }

  // ---------------------------------------------------------------- the ring, and quorum

  on FilterSend(message) {
    when config.group is Some(group) else "this node has no group with views"
    if synchronised {
      emit Multicast(payload: FilterMcast(group, message))
    } else {
      held := append(held, message)
    }
  }
  on Deliver(payload, from: peer) {
    when payload is FilterMcast(group, message) and config.group == Some(group) else "of another service"
    emit FilterDeliver(message, from: peer)
  }
  /// This machine forwards configuration changes, so that the filter receives them in order with the messages.
  on Transitional(ring, members) {
    when config.group is Some(_) else "this node has no group with views"
    emit FilterTransitional(ring, members: members)
  }
  on Regular(ring: installed, members) {
    when config.group is Some(_) else "this node has no group with views"
    ring := Some(installed)
    synchronised := false
    emit RingInstalled(ring: installed, members: members)
  }
  on SyncDone(ring: done) {
    when config.group is Some(_) and ring == Some(done) else "views are disabled, or the ring is an earlier one"
    synchronised := true
    for message in held {
      if config.group is Some(group) { emit Multicast(payload: FilterMcast(group, message)) }
    }
    held := []
  }

  on QuorumChanged(quorate) {
    when config.group is Some(_) else "this node has no group with views"
    when ring is Some(now) else "there is no ring yet"
    emit Quorum(ring: now, quorate: quorate)
  }
}
