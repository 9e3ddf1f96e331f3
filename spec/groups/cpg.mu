/// Closed process groups, as in corosync's cpg.c (cpg_overview(3)). Processes join named groups, and receive membership changes and the
/// members' multicasts, including their own, in the ring's total order.
///
/// Messages. Nodes multicast `ProcJoin`, `ProcLeave`, `GroupMcast` and fragments, and during a synchronisation `Downlist` and
/// `JoinList`. Clients use the `Cpg…` signals below.
///
/// A normal run:
///
/// 1. A client requests `CpgJoin`, and its node multicasts `ProcJoin`. On delivery, each node sends `CpgConfchg` to its members.
/// 2. `CpgMcast` becomes a `GroupMcast`, which each node passes to its members as `CpgDeliver`.
/// 3. On a new ring, each node multicasts its processes in `JoinList`. `Activate` removes the processes of lost nodes and adds new
///    ones.
///
/// Invariants, checked by `Groups2` and the models derived from it (groups/models/cpg): nodes at the same point of the order know the
/// same processes (`sameProcesses`), each membership change matches its lists (`explained`), and members receive messages once, in one
/// order and without gaps (`once`, `ordered`, `unbroken`).
///
/// Deliberate differences from corosync:
///
/// - Lost nodes are computed since the last completed synchronisation, not since the previous ring. A node that was absent during an
///   interrupted synchronisation is therefore reported as left (mutant ForgetsWhoWasAway).
/// - A process that leaves receives its own leave and nothing after it. It may join again.
/// - The leave of an unknown process is not reported.
/// - The totem configuration is reported at each join, without a request.
/// - Requests during a synchronisation wait for its end, whereas corosync makes the client try again.
/// - The fragments of a large message enter the ring's queue together, so a new ring does not interrupt their sender.

use totem/types: CpgReason, FragmentPosition, GroupPid, Ring, SyncDone, Payload, Multicast, Deliver, Transitional,
  Regular
use totem/sync: Turn, Activate

/// A member of a group, as it is reported to clients.
type Address = { node: Node, pid: int }
/// A process that joined or left, and the reason.
type Change = { node: Node, pid: int, reason: CpgReason }
/// The result of a request. The names are those of cs_error_t.
type CpgResult = Ok | TryAgain | Exist | NotExist | Busy | TooBig | NotSupported

// ------------------------------------------------------------------ between the service and its clients on this node

/// From a client, which the host identifies by a number: join a group as process `pid`. A client is in one group at a time.
signal CpgJoin(client: int, group: text, pid: int)
signal CpgLeave(client: int)
/// Multicast this to the group; `size` is in bytes.
signal CpgMcast(client: int, body: text, size: int)
/// A piece of a message, of at most `largest` bytes.
type Fragment = { body: text, size: int }
/// Multicast one message that is too large for `CpgMcast`.
signal CpgMcastFragments(client: int, fragments: list<Fragment>)
/// The client has finalised or disconnected.
signal CpgFinalize(client: int)

/// To a client: the result of its last request.
signal CpgAnswer(client: int, result: CpgResult)
/// To members: a message, in parts to be put together.
signal CpgDeliver(clients: set<int>, group: text, node: Node, pid: int, parts: list<text>)
/// To members: the new membership of the group, and the processes that left and joined.
signal CpgConfchg(clients: set<int>, group: text, members: set<Address>, left: set<Change>, joined: set<Change>)
/// To members: the ring, once groups are synchronised on it.
signal CpgTotemConfchg(clients: set<int>, ring: Ring, members: set<Node>)

/// A process of a group, by its node and its number there.
type Process = { group: text, node: Node, pid: int }

/// The state of a client's membership. `Closed` means that the client has disconnected and its leave is in flight.
type Membership = Joining | Joined | Leaving | Closed
type Client = { group: text, pid: int, membership: Membership }

/// A message being reassembled: its parts so far, their size, and the clients that were members at its first fragment.
type Fragments = { parts: list<text>, bytes: int, clients: set<int> }

/// The largest message that a client hands in: libcpg's buffer holds 1 MiB, of which 1 KiB is for headers.
const largest: int = 1_047_552
/// No message that comes in fragments is larger; a longer one is dropped.
const largestWhole: int = 16_777_216
/// The size of a message's headers, in bytes.
const overhead: int = 200
/// The number of requests that may wait for the end of a synchronisation. A leave is queued even beyond it.
const mostHeld: int = 1_000

fn inGroup(all: set<Process>, group: text): set<Process> = { p for p in all where p.group == group }

machine Cpg {
  config {
    /// Whether this node has process groups.
    enabled: bool = false
    /// The number of bytes that this node's clients may have in flight before they get `TryAgain`.
    underWay: int = 4_194_304
  }
  state {
    /// The clients of this node that are in a group, or on their way in or out.
    clients: map<int, Client> = {}
    /// The processes of all groups on all nodes.
    processes: set<Process> = {}
    ring: Ring = Ring(rep: self, seq: 0)
    members: set<Node> = {}
    /// The members at the last completed synchronisation. `along` holds those that were in every ring since.
    settled: set<Node> = {}
    along: set<Node> = {}
    /// The processes that members have listed in this synchronisation.
    listed: set<Process> = {}
    synchronised: bool = false
    /// The messages that wait for the end of the synchronisation.
    held: list<Payload> = []
    /// The bytes, including overhead, that this node's clients have sent and that have not been delivered back yet.
    owed: int = 0
    fragments: map<Process, Fragments> = {}
  }

  // ---------------------------------------------------------------- requests

  on CpgJoin(client, group, pid) {
    let result = admission(client, group, pid)
    emit CpgAnswer(client, result: result)
    when result == Ok else "it may not join now"
    clients[client] := Client(group: group, pid: pid, membership: Joining)
    sendOrHold(ProcJoin(group, pid))
  }

  fn admission(client: int, group: text, pid: int): CpgResult {
    if not config.enabled { return NotSupported }
    if size(held) >= mostHeld { return TryAgain }
    // The same process rejoins before its leave was delivered.
    if exists c in values(clients): c.group == group and c.pid == pid and c.membership in { Leaving, Closed } {
      return TryAgain
    }
    if exists c in values(clients): c.group == group and c.pid == pid { return Exist }
    return match get(clients, client) {
      None => Ok
      Some(mine) => if mine.membership == Leaving then Busy else Exist
    }
  }

  on CpgLeave(client) {
    match get(clients, client) {
      Some(mine) where mine.membership == Joined => {
        clients[client].membership := Leaving
        sendOrHold(ProcLeave(group: mine.group, pid: mine.pid, reason: ByLeave))
        emit CpgAnswer(client, result: Ok)
      }
      Some(mine) => emit CpgAnswer(client, result: if mine.membership == Joining then Busy else NotExist)
      None => emit CpgAnswer(client, result: NotExist)
    }
  }

  on CpgMcast(client, body, size: bytes) {
    match get(clients, client) {
      Some(mine) where mine.membership in { Joining, Joined } => {
        let result = if bytes > largest then TooBig else capacity(bytes)
        emit CpgAnswer(client, result: result)
        when result == Ok else "the message is too large, or the send queue is full"
        owed := owed + bytes + overhead
        sendOrHold(GroupMcast(group: mine.group, pid: mine.pid, body: body, size: bytes))
      }
      _ => emit CpgAnswer(client, result: NotExist)
    }
  }

  on CpgMcastFragments(client, fragments: all) {
    match get(clients, client) {
      Some(mine) where mine.membership in { Joining, Joined } => {
        let whole = sum([one.size for one in all])
        let fits = size(all) > 1 and whole <= largestWhole and forall one in all: one.size <= largest
        let result = if fits then capacity(whole) else TooBig
        emit CpgAnswer(client, result: result)
        when result == Ok else "the message is too large, or the send queue is full"
        owed := owed + whole + size(all) * overhead
        for i in indices(all) {
          let place = if i == 0 then FirstFragment else if i + 1 < size(all) then NextFragment else LastFragment
          sendOrHold(GroupFragmentOf(whole, mine.group, mine.pid, place, all[i].body, all[i].size))
        }
      }
      _ => emit CpgAnswer(client, result: NotExist)
    }
  }

  fn capacity(bytes: int): CpgResult {
    let full = owed > 0 and owed + bytes + overhead > config.underWay
    return if full or size(held) >= mostHeld then TryAgain else Ok
  }

  on CpgFinalize(client) {
    when get(clients, client) is Some(mine) else "it was in no group"
    if mine.membership != Leaving {
      sendOrHold(ProcLeave(group: mine.group, pid: mine.pid, reason: ProcDown))
    }
    clients[client].membership := Closed
  }

  /// Multicasts a message, or holds it until the groups are synchronised on this ring.
  routine sendOrHold(payload: Payload) {
    if synchronised { emit Multicast(payload) } else { held := append(held, payload) }
  }

  // ---------------------------------------------------------------- notifications to clients

  /// The local clients that receive the events of a group.
  fn listeners(group: text): set<int> =
    { c for c, one in clients where one.group == group and one.membership in { Joined, Leaving } }

  /// Whether a client is the lowest of its group on this node. Loops use this to visit each group once.
  fn isFirstOfGroup(client: int): bool =
    client == min({ c for c, one in clients where one.group == clients[client].group })

  /// Reports a membership change to the local members. Local clients in `joined` become members here.
  routine reportChange(group: text, left: set<Change>, joined: set<Change>) {
    let here = { j.pid for j in joined where j.node == self }
    let fresh = { c for c, one in clients where one.group == group and one.membership == Joining and one.pid in here }
    for c in fresh { clients[c].membership := Joined }
    let recipients = listeners(group)
    if recipients != {} {
      let members = { Address(node: p.node, pid: p.pid) for p in inGroup(processes, group) }
      emit CpgConfchg(clients: recipients, group: group, members: members, left: left, joined: joined)
    }
    if fresh != {} { emit CpgTotemConfchg(clients: fresh, ring: ring, members: settled) }
  }

  // ---------------------------------------------------------------- messages, in the ring's order

  on Deliver(payload, from: peer) {
    match payload {
      ProcJoin(group, pid) => enter(Process(group: group, node: peer, pid: pid))
      ProcLeave(group, pid, reason) => exit(Process(group: group, node: peer, pid: pid), reason)
      JoinList(theirs) => {
        when config.enabled else "there are no process groups here"
        listed := listed + { Process(group: p.group, node: peer, pid: p.pid) for p in theirs }
      }
      GroupMcast(group, pid, body, bytes) => {
        if peer == self { owed := max(0, owed - bytes - overhead) }
        deliver(group, peer, pid, [body], listeners(group))
      }
      GroupFragment(group, pid, place, body, bytes) => {
        collect(Process(group: group, node: peer, pid: pid), place, body, bytes)
      }
      GroupFragmentOf(_, group, pid, place, body, bytes) => {
        collect(Process(group: group, node: peer, pid: pid), place, body, bytes)
      }
      _ => ignore "the message is for another service, or is a downlist, which each node computes itself"
    }
  }

  routine enter(who: Process) {
    when config.enabled else "there are no process groups here"
    when who not in processes else "it is there already"
    processes := processes + { who }
    reportChange(who.group, {}, { Change(node: who.node, pid: who.pid, reason: ByJoin) })
  }

  routine exit(who: Process, reason: CpgReason) {
    let gone = {
      c
      for c, one in clients
      where who.node == self and one.group == who.group and one.pid == who.pid and one.membership in { Leaving, Closed }
    }
    remove({ who }, reason)
    clients := clients - gone
  }

  /// Removes processes, and notifies each affected group once.
  routine remove(gone: set<Process>, reason: CpgReason) {
    let known = gone & processes
    processes := processes - known
    fragments := fragments - known
    for c, one in clients {
      if isFirstOfGroup(c) and inGroup(known, one.group) != {} {
        reportChange(
          one.group,
          { Change(node: p.node, pid: p.pid, reason: reason) for p in inGroup(known, one.group) },
          {}
        )
      }
    }
  }

  /// Delivers a message to the local members, provided that the sender's node has a member in the group.
  routine deliver(group: text, node: Node, pid: int, parts: list<text>, members: set<int>) {
    when members != {} else "nobody here is in this group"
    when exists p in processes: p.group == group and p.node == node else "the sender's node has no member in the group"
    emit CpgDeliver(clients: members, group: group, node: node, pid: pid, parts: parts)
  }

  /// Reassembles a message, except for clients that joined after its first fragment. `GroupFragment` is a decoded `GroupFragmentOf`.
  routine collect(who: Process, place: FragmentPosition, body: text, bytes: int) {
    if who.node == self { owed := max(0, owed - bytes - overhead) }
    when who in processes else "the sender is not in the group"
    if place == FirstFragment {
      fragments[who] := Fragments(parts: [body], bytes: bytes, clients: listeners(who.group))
    } else {
      match get(fragments, who) {
        None => ignore "its beginning is missing"
        Some(before) => {
          let now = Fragments(parts: append(before.parts, body), bytes: before.bytes + bytes, clients: before.clients)
          fragments := fragments - { who }
          when now.bytes <= largestWhole else "it is too large"
          if place == LastFragment {
            deliver(who.group, who.node, who.pid, now.parts, now.clients & listeners(who.group))
          } else {
            fragments[who] := now
          }
        }
      }
    }
  }

  // ---------------------------------------------------------------- a new ring

  on Transitional(members: came) {
    when config.enabled else "there are no process groups here"
    along := along & came
  }

  on Regular(ring: installed, members: all) {
    when config.enabled else "there are no process groups here"
    ring := installed
    members := all
    listed := {}
    synchronised := false
  }

  /// Multicasts the nodes that this node lost, for the others' logs, and then its own processes. The service id of CPG is 2.
  on Turn(service) {
    when config.enabled and service == 2 else "another service has its turn"
    emit Multicast(payload: Downlist(before: size(settled), left: settled - along))
    let own = { GroupPid(group: p.group, pid: p.pid) for p in processes where p.node == self }
    if own != {} { emit Multicast(payload: JoinList(own)) }
  }

  /// Removes the processes of lost nodes, adds those that members listed, and removes remote ones that no member listed.
  on Activate(service) {
    when config.enabled and service == 2 else "of another service"
    let lost = settled - along
    settled := members
    along := members
    remove({ p for p in processes where p.node in lost }, NodeDown)
    let added = { p for p in listed where p.node != self } - processes
    processes := processes + added
    for c, one in clients {
      if isFirstOfGroup(c) and inGroup(added, one.group) != {} {
        reportChange(
          one.group,
          {},
          { Change(node: p.node, pid: p.pid, reason: NodeUp) for p in inGroup(added, one.group) }
        )
      }
    }
    remove({ p for p in processes where p.node != self } - listed, ProcDown)
    listed := {}
    let all = { c for c, one in clients where one.membership in { Joined, Leaving } }
    if all != {} { emit CpgTotemConfchg(clients: all, ring: ring, members: members) }
  }

  on SyncDone {
    when config.enabled else "there are no process groups here"
    synchronised := true
    for payload in held { emit Multicast(payload) }
    held := []
  }
}
