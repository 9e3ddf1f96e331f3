/// Nodes that run resources: nodes of corosync with a controller over the ring, and satellites if there are any.

use types: Multicast, Deliver
use evs: Evs
use totempg: Totempg
use sync: Sync
use cpg: Cpg
use votequorum: Votequorum
use views: Views
use view-filter: ViewFilter
use satellite: Parent
use satellite-nodes: ParentWords
use cluster/attributes: Attributes
use cluster/executor: Executor
use cluster/fence-history: FenceHistory
use cluster/fence-scheduler: FenceScheduler
use cluster/fencer: Fencer
use cluster/leases: Leases
use cluster/replication: CibStore, Replicator
use cluster/versions: Versions
use cluster/watchdog: WatchdogWitness
use nodelist: Nodelist
use cluster: Controller, CibWord, Announce, Announced

/// A word as the body of a message, and back; nothing, where the bytes are none.
extern fn written(word: CibWord): text
extern fn read(body: text): list<CibWord>
extern fn sizeOf(body: text): int

/// Nobody is in this group: corosync carries what is said to it in the ring's order, and hands it to none of its clients.
const controllers: text = "muster-resources-3"

/// What controllers say to each other rides on the ring as what process groups say does.
machine ControllerWords {
  on Announce(word) {
    let body = written(word)
    emit Multicast(payload: GroupMcast(group: controllers, pid: 1, body: body, size: sizeOf(body)))
  }
  on Deliver(payload, from: peer) {
    match payload {
      GroupMcast(group, _, body, _) where group
        == controllers => for word in read(body) { emit Announced(word, from: peer) }
      _ => ignore "it is not for controllers"
    }
  }
}

/// A node with a watchdog device also has `Watchdog`, below `WatchdogWitness`. It reads its timers, so only timed models can have it.
stack CorosyncController = Evs,
  Totempg,
  Sync,
  Cpg,
  Votequorum,
  Views,
  ViewFilter,
  ControllerWords,
  Versions,
  WatchdogWitness,
  Nodelist,
  CibStore,
  Replicator,
  Leases,
  Attributes,
  FenceScheduler,
  Fencer,
  FenceHistory,
  Controller,
  Executor
stack CorosyncWhole = Evs,
  Totempg,
  Sync,
  Cpg,
  Votequorum,
  Views,
  ViewFilter,
  ParentWords,
  Parent,
  ControllerWords,
  Versions,
  WatchdogWitness,
  Nodelist,
  CibStore,
  Replicator,
  Leases,
  Attributes,
  FenceScheduler,
  Fencer,
  FenceHistory,
  Controller,
  Executor
