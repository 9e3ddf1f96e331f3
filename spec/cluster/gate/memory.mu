/// The facts that `cluster/gate` needs for one ring, and that the histories do not keep. None is taken from a graph.

use policy/cib: Cib, NodeEntry, OpHistoryEntry
use policy/ocf: roleShownBy, showsWorking, statusDone, statusPending, taskMigrateFrom, taskMigrateTo, taskMonitor,
  taskPromote, taskStop
use policy/state: promoted, started, stopped
use policy/unpack/nodes: isSatellite
use policy/values: boolValue, emptyContext, merged
use cluster/gate/limits: isFencingEnabled, limitsOf, recoverableRole
use cluster/messages: Cluster, satellitesOf
use cluster/outcomes: Job, isActionEntry, isMonitorEntry, isProbe, nodeHistoryOf, outcomesOf
use cluster/peers: isClean, isOnline

/// Where an instance can run. `number` is set for a globally unique clone.
type Slot = { node: Node, number: int? }

/// The maps are by resource.
///
/// - `unverified`: the slots at which a migration may have arrived, although their history does not show it.
/// - `erased`: the nodes whose history showed the resource as stopped, and was deleted in this transition.
/// - `held`: without quorum, the roles that this partition had when the transition began.
/// - `newcomers`: without quorum, the satellites, and the members whose daemon has never had it.
type GateMemory = {
  unverified: map<text, set<Slot>>,
  erased: map<text, set<Node>>,
  held: map<text, map<Slot, int>>,
  newcomers: set<Node>
}
const emptyMemory: GateMemory = GateMemory(unverified: {}, erased: {}, held: {}, newcomers: {})

/// Whether a node is absent and has neither shut down nor been fenced, unless the configuration trusts such a node.
fn isUnaccountedFor(cib: Cib, node: NodeEntry): bool =
  not isOnline(node)
    and not isClean(node)
    and isFencingEnabled(cib)
    and (node.nodeState != None or boolValue(merged(cib.settings, emptyContext), "startup-fencing", true))

fn pendingMigrationTarget(entries: list<OpHistoryEntry>): text? =
  first([o.target ?? "" for o in entries where o.task == taskMigrateTo and o.status == statusPending])

/// On a new ring, the `doubted` resources may have arrived at any member.
fn rememberDoubts(inout memory: GateMemory, cib: Cib, doubted: set<text>, members: set<Node>) {
  for name in [r.name for r in cib.resources where r.name in doubted] {
    for number in limitsOf(
      cib,
      name
    ).numbers {
      memory.unverified[name] :=
        (get(memory.unverified, name) ?? {}) + { Slot(node: n, number: number) for n in members }
    }
  }
}

/// Notes the beginning of an operation that takes effect on `target`. A probe, a stop or the second half of a migration will show the
/// truth there, provided that nothing can arrive any more.
fn rememberOperation(inout memory: GateMemory, cluster: Cluster, job: Job, target: Node) {
  let slot = Slot(node: target, number: job.number)
  let slots = get(memory.unverified, job.name) ?? {}
  if job.task == taskMigrateTo { memory.unverified[job.name] := slots + { slot } }
  if slot in slots
    and (isProbe(job) or job.task in { taskStop, taskMigrateFrom })
    and not mayStillArrive(cluster, job, target) {
    memory.unverified :=
      if size(slots) == 1 then memory.unverified - { job.name } else memory.unverified + { job.name: slots - { slot } }
  }
}

fn mayStillArrive(cluster: Cluster, job: Job, target: Node): bool {
  let name = Some(cluster.cib.nodes[cluster.hosts[target]].name)
  return
    exists source in cluster.cib.nodes:
      if isOnline(source) then pendingMigrationTarget(outcomesOf(nodeHistoryOf(source), job)) == name
      else not isSatellite(source) and isUnaccountedFor(cluster.cib, source)
}

/// Whether a partition lacks quorum, and may still recover resources.
fn recoversWithoutQuorum(cib: Cib): bool = not cib.quorate and recoverableRole(cib) > stopped

/// Notes the beginning of a transition. `neverQuorate` are the members whose daemon has never had quorum.
fn rememberTransition(inout memory: GateMemory, cluster: Cluster, neverQuorate: set<Node>) {
  memory := emptyMemory with { unverified: memory.unverified }
  if not recoversWithoutQuorum(cluster.cib) { return }
  memory.newcomers := neverQuorate + satellitesOf(cluster)
  for n, h in { n: h for n, h in cluster.hosts where isOnline(cluster.cib.nodes[h]) } {
    for history in nodeHistoryOf(cluster.cib.nodes[h]).histories {
      let role = max([stopped] + [provenRole(o) for o in history.entries])
      if role > stopped {
        memory.held[history.name] :=
          (get(memory.held, history.name) ?? {}) + { Slot(node: n, number: history.number): role }
      }
    }
  }
}

/// The role that an entry shows its node to have had, or to have been admitted to. A failed probe shows none.
fn provenRole(o: OpHistoryEntry): int =
  if not isActionEntry(o) and not isMonitorEntry(o) or o.task == taskStop then stopped
  else if o.task != taskMonitor then if o.task == taskPromote then promoted else started
  else if o.status != statusDone then stopped
  else if showsWorking(o.code) then roleShownBy(o.code)
  else stopped

fn holdersOf(memory: GateMemory, name: text, role: int, numbers: set<int?>): set<Slot> =
  { slot for slot, had in get(memory.held, name) ?? {} where had >= role and slot.number in numbers }
