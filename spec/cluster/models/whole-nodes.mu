/// Whole nodes with resources. Recorded runs are checked against the properties of these models, which have too many states to explore.

use policy/ocf: taskStop
use cluster/stacks: CorosyncController, CorosyncRemote, CorosyncWhole
use satellite/stacks: CorosyncSatellite
use cluster/controller: Controller
use cluster/messages: Cluster
use cluster/migration: migratable
use cluster/outcomes: NodeHistory, runs
use policy/cib: Cib, OpHistoryEntry
use cluster/models/cibs: cluster
use cluster/properties: ChangesKept
use cluster/models/evidence: RecordedActivity, RecordedFencing, mayIsolate
use votequorum/properties: QuorumOfItsRing
use totem/models/evs: RingIds
use satellite/models/satellite: Bonds, Forwarded

/// The resources that a node's own history shows as running, and that may run only once. The source of a live migration is stopped
/// after the target has taken over, so only `RecordedActivity` checks a resource that can migrate.
fn alone(own: NodeHistory, cib: Cib): set<text> =
  { h.name for h in own.histories where isShownRunning(h.entries) and isSingle(h.name, cib) } - migratable(cib)
/// A pending or failed stop shows nothing: it may be a precaution after a failed probe or an injected failure, on a node where the
/// resource never ran. `RecordedActivity` remembers a resource that did run until its stop succeeds.
fn isShownRunning(entries: list<OpHistoryEntry>): bool = runs([o for o in entries where o.task != taskStop])
fn isSingle(name: text, cib: Cib): bool =
  exists r in cib.resources:
    r.name == name
      and r.class != "stonith"
      and match r.parent {
        None => true
        Some(p) => cib.resources[p].variant == Group and cib.resources[p].parent == None
      }

/// Whether a member regards this node as cleanly down: it was fenced, or has shut down.
fn isGone(cluster: Cluster, node: Node): bool = match get(cluster.hosts, node) {
  None => false
  Some(h) => match cluster.cib.nodes[h].nodeState {
    None => false
    Some(p) => p.online <= 0 and p.expected == Some("down")
  }
}

/// A satellite's report changes the status without a new sequence number. A member whose plan has failed lacks the actions that the others
/// have begun, until a new ring exchanges the status.
fn isComparable(n: Controller): bool =
  n.phase == Acting and not n.awaitingSatellites and not n.planFailed and n.dissenter == None

model Resources3 {
  nodes members: 3 of CorosyncController {
    Evs { peers: members },
    Votequorum { votes: { n: 1 for n in members }, speaking: Synchronised },
    Controller { initial: cluster(true, [1_000, 2_000]) }
  }
  world {
    links datagram
    crashes <= 1
  }
  monitors RingIds, QuorumOfItsRing, RecordedActivity, RecordedFencing, ChangesKept
  /// A single-instance resource runs on two nodes only if one of them regards the other as cleanly down. Where fencing isolates, a
  /// node returns with its resources still active, so only `RecordedActivity` applies.
  always runsOnce:
    no a, b in members:
      a.up
        and b.up
        and a.id != b.id
        and alone(a.own, a.replica.cluster.cib) meets alone(b.own, b.replica.cluster.cib)
        and not isGone(b.replica.cluster, a.id)
        and not isGone(a.replica.cluster, b.id)
        and not mayIsolate(a.replica.cluster.cib)
  /// Members at the same point of the total order have the same replica.
  always agreed:
    forall a, b in members:
      a.up
        and b.up
        and isComparable(a)
        and isComparable(b)
        and a.Controller.ring == b.Controller.ring
        and a.replica.place == b.replica.place
        and a.replica.cluster.cib.quorate
        implies a.replica == b.replica
}

/// Adds satellites that run no resources.
model ResourcesBeyond of Resources3 {
  nodes members: 3 of CorosyncWhole {
    Evs { peers: members },
    Votequorum { votes: { n: 1 for n in members }, speaking: Synchronised },
    Parent { satellites: { 4: [1], 5: [2] } },
    Controller { initial: cluster(true, [1_000, 2_000]) }
  }
  nodes satellites: 2 of CorosyncSatellite { Cpg { enabled: true } }
  monitors RingIds, QuorumOfItsRing, RecordedActivity, RecordedFencing, ChangesKept, Bonds, Forwarded
  /// A satellite without a parent is not quorate.
  always isolated: forall s in satellites: s.id in keys(Forwarded.quorate) implies s.Satellite.phase == Bound
}

/// Adds satellites that run resources.
model ResourcesRemote of ResourcesBeyond {
  nodes members: 3
  nodes satellites: 2 of CorosyncRemote { Cpg { enabled: true } }
}

/// Has one satellite of each kind.
model ResourcesMixed of ResourcesRemote {
  nodes satellites: 1
  nodes others: 1 of CorosyncSatellite { Cpg { enabled: true } }
}
