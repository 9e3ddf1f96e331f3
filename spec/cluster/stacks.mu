/// The stacks that daemons run to manage resources: corosync's machines with the controller on top, with or without satellites.
/// `Resources3` and the models derived from it (cluster/models/whole-nodes) have these stacks.

use totem/types: Multicast, Deliver, Regular
use totem/delivery-queue: PayloadQueued
use totem/evs: Evs
use totem/saves: AwaitSave, SaveEnded
use totem/totempg: Totempg
use totem/sync: Sync
use groups/cpg: Cpg
use votequorum/votequorum: Votequorum
use groups/views: Views
use groups/view-filter: ViewFilter
use corosync/cfg: Cfg
use satellite/satellite: Satellite
use satellite/parent: Parent
use satellite/stacks: ParentWords
use cluster/attributes: Attributes
use cluster/executor: Executor
use cluster/fence-history: FenceHistory
use cluster/fence-scheduler: FenceScheduler
use cluster/fencer: Fencer
use cluster/inheritance: Inheritance
use cluster/leases: Leases
use cluster/remote-executor: RemoteExecutor
use cluster/remote-nodes: RemoteNodes
use cluster/replication: CibStore, Replicator
use cluster/versions: Versions
use cluster/watchdog: WatchdogWitness
use cluster/nodelist: Nodelist
use cluster/controller: Controller
use cluster/messages: ControllerMessage, Announce, Announced, MessageQueued

/// Encodes a controller message. `read` decodes one, and returns an empty list for invalid bytes.
extern fn written(word: ControllerMessage): text
extern fn read(body: text): list<ControllerMessage>
extern fn sizeOf(body: text): int
/// The bytes from offset `from` up to `upTo`, or up to the end if that comes first.
extern fn cut(body: text, from: int, upTo: int): text
extern fn joined(parts: list<text>): text

/// The size in bytes beyond which a message is not reassembled.
const largestControllerMessage: int = 134_217_728

/// The process group of the controllers' messages. No process joins it, so corosync orders its messages but delivers them to no client.
const controllers: text = "muster-resources-4"

/// The process id field of a multicast is 1 for a whole message, and `count * mostParts + index` for a fragment.
const mostParts: int = 10_000

/// The machine whose durable state this message vouches for. Later messages may overtake it.
fn savedBefore(msg: ControllerMessage): text? = match msg {
  StoredAck(_) => Some("Controller")
  SwitchOnConsent(_, _) => Some("FenceScheduler")
  _ => None
}

/// Carries the controllers' messages as CPG multicasts. A large message, such as a CIB, is fragmented, and takes the position of its
/// last fragment in the total order. If the ring ends before that, the message is lost, as any message may be in a membership change.
/// `WordsInParts` (cluster/models/fragmentation) checks that fragments of different messages are never combined (`neverMixed`).
machine ControllerWords {
  config {
    /// The fragment size, in bytes.
    largestPart: int = 262_144
  }
  state {
    /// For each sender, the fragments received so far of its current message.
    begun: map<Node, list<text>> = {}
    /// The messages that wait for a save, by the number of their `AwaitSave`. These are negative, unlike those of the machines above.
    unsaved: map<int, ControllerMessage> = {}
  }
  on Announce(msg) {
    if savedBefore(msg) is Some(owner) {
      let number = min(keys(unsaved) + { 0 }) - 1
      unsaved[number] := msg
      emit AwaitSave(owner, number)
    } else {
      multicastMessage(msg)
    }
  }
  on SaveEnded(number) {
    when number in unsaved else "another machine waits for it"
    multicastMessage(unsaved[number])
    unsaved := unsaved - { number }
  }
  routine multicastMessage(msg: ControllerMessage) {
    let body = written(msg)
    let count = (sizeOf(body) - 1) div config.largestPart + 1
    if count == 1 {
      multicastBody(1, body)
    } else {
      for i in [0 .. count
        - 1] {
        multicastBody(count * mostParts + i, cut(body, i * config.largestPart, (i + 1) * config.largestPart))
      }
    }
  }
  routine multicastBody(pid: int, body: text) {
    emit Multicast(payload: GroupMcast(group: controllers, pid: pid, body: body, size: sizeOf(body)))
  }

  on Regular { begun := {} }
  on Deliver(payload, from: peer) {
    when payload is GroupMcast(group, pid, body, _) and group == controllers
      else "the message is not for the controllers' group"
    if pid < mostParts {
      deliverBody(body, peer)
    } else {
      assemble(body, pid mod mostParts, pid div mostParts, peer)
    }
  }
  on PayloadQueued(payload) {
    when payload is GroupMcast(group, pid, body, _) and group == controllers and pid < mostParts
      else "it is no whole message of a controller"
    for msg in read(body) { emit MessageQueued(msg) }
  }
  /// Adds a fragment, and delivers the message after the last one.
  routine assemble(body: text, index: int, count: int, peer: Node) {
    let before = if index == 0 then [] else get(begun, peer) ?? []
    begun := begun - { peer }
    when size(before) == index and index < count else "the first fragments were sent on another ring"
    when sum(sizeOf(one) for one in before) < largestControllerMessage else "the message exceeds the size limit"
    if index + 1 < count {
      begun[peer] := append(before, body)
    } else {
      deliverBody(joined(append(before, body)), peer)
    }
  }
  routine deliverBody(body: text, peer: Node) {
    for msg in read(body) { emit Announced(msg, from: peer) }
  }
}

/// A ring member that runs resources. A node with a watchdog device also has `Watchdog`, below `WatchdogWitness`. That machine reads
/// the remaining time of its timers, so only timed models can include it.
stack CorosyncController = Evs, Totempg, Sync, Cpg, Votequorum, Views, ViewFilter, Cfg, ControllerWords, Versions,
  WatchdogWitness, Nodelist, CibStore, Replicator, Leases, Attributes, FenceScheduler, Fencer, FenceHistory,
  RemoteNodes, Inheritance, Controller, Executor
/// The same for a member that is also a parent of satellites.
stack CorosyncWhole = Evs, Totempg, Sync, Cpg, Votequorum, Views, ViewFilter, Cfg, ParentWords, Parent, ControllerWords,
  Versions, WatchdogWitness, Nodelist, CibStore, Replicator, Leases, Attributes, FenceScheduler, Fencer, FenceHistory,
  RemoteNodes, Inheritance, Controller, Executor

/// A satellite that runs resources.
stack CorosyncRemote = Satellite, Cpg, Cfg, Inheritance, RemoteExecutor, Executor
