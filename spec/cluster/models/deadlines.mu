/// The deadlines of a node with resources. The cluster simulation and `muster conform` check them; whole nodes have too many states for
/// a search. As in `totem/properties/deadlines`, each speaks of one node's state alone. What one member owes is checked at that member.
///
/// A deadline says when progress has ended, and not how fast it should be. So each limit is the longest time that the configuration
/// permits, with a wide margin. A device or an agent that fails has made progress, and so has a disk that is reported as sick.

use totem/delivery-queue: longestStall
use totem/properties/deadlines: isFlowing, ownRounds
use totem/types: Ring
use policy/cib: Cib
use cluster/agent-order: slotTime
use cluster/fence-levels: Call
use cluster/fencer: Attempt
use cluster/executor: Executor, has
use cluster/models/cibs: cluster
use cluster/outcomes: Job
use cluster/revisions: Revision
use cluster/stacks: CorosyncController

/// The time for work of the runtime that takes seconds, such as reading an agent's metadata or ending a process.
const margin: duration = 30s

/// The node takes the ring's messages as they come. If it falls behind, `totem/delivery-queue` has limits of its own.
fn keepsUp(n: CorosyncController): bool = isFlowing(n) and n.Totempg.undelivered == []

/// The time for so many rounds in which each member has to answer. Another member may lag by twice `longestStall`.
fn rounds(n: CorosyncController, count: int): duration =
  ownRounds(n) + (if size(n.Evs.members) > 1 then count * 2 * longestStall else 0s)

// ---------------------------------------------------------------- the ring

/// A quorum device may hold the synchronisation up at any member.
fn deviceWait(n: CorosyncController): duration = match n.Votequorum.settings.device {
  Some(device) => device.syncTimeout
  None => 0s
}

fn isSynchronising(n: CorosyncController, ring: Ring): bool =
  n.Sync.phase != Idle and n.Sync.ring == ring and n.Sync.held == {} and keepsUp(n)

// ---------------------------------------------------------------- fencing

/// The fencing of a node while it is this member's turn. Each call of a device, and each pause between two rounds, is a stage of its own.
type FencingOf = { target: text, node: Node, isRequested: bool, calls: list<Call>, levelsLeft: int }

/// The wait for a watchdog has its own timer, and that for a call of `on` depends on other nodes.
fn isInOwnHands(n: CorosyncController, node: Node): bool =
  node not in n.postponed + n.proposing and (node not in n.Fencer.selfFencing or node in n.attempts)

fn ownFencings(n: CorosyncController): set<FencingOf> =
  {
    FencingOf(
      target: rotation.request.name,
      node,
      isRequested: node in n.Fencer.wanted,
      calls: if get(n.attempts, node) is Some(one) then one.calls else [],
      levelsLeft: if get(n.attempts, node) is Some(one) then size(one.fallbacks) else 0
    )
    for node, rotation in n.FenceScheduler.rotations
    where rotation.fencers[0] == n.id and isInOwnHands(n, node) and (node in n.attempts or keepsUp(n))
  }

fn longestCallOf(attempt: Attempt): int =
  attempt.request.timeout
    + (if attempt.topology is Some(known) then max([0] + [d.ownTime ?? 0 for d in known.devices]) else 0)

/// A device makes one call at a time, so a call may wait for those of all other nodes, and for the device's monitor.
fn fencingTime(n: CorosyncController, node: Node): duration {
  let request = n.FenceScheduler.rotations[node].request
  let longest = max([request.timeout] + [longestCallOf(one) for _, one in n.attempts])
  let monitors = [job.timeout for job in runningJobs(n) where job.class == "stonith"]
  let devices = size([r for r in n.replica.cluster.cib.resources where r.class == "stonith"])
  let calls = if node in n.attempts then (size(n.FenceScheduler.rotations) + 1) * longest + sum(monitors) else 0
  return (request.delay + calls) * 1ms + n.FenceScheduler.config.pause + max(1, devices) * margin + ownRounds(n)
}

// ---------------------------------------------------------------- the transition

fn runningJobs(n: Executor): list<Job> {
  var all: list<Job> = []
  for _, jobs in n.running { all := all + jobs }
  return all
}

/// The runtime shortens a longer `start-delay` to this.
const longestStartDelay: duration = 300s

fn hasStartDelay(cib: Cib, name: text): bool =
  (exists block in cib.operationDefaults: "start-delay" in block.values)
    or exists r in cib.resources:
      r.name == name
        and exists op in r.operations:
          "start-delay" in op.values or exists block in op.blocks: "start-delay" in block.values

/// The longest timeout of the resource's operations, or of the defaults. An action of an earlier daemon may still take so long.
fn longestTimeout(cib: Cib, name: text): int {
  var given = [block.values for block in cib.operationDefaults]
  for r in [r for r in cib.resources where r.name == name] {
    for op in r.operations { given := given + [op.values] + [block.values for block in op.blocks] }
  }
  return max([0] + [one["timeout"].ms ?? 0 for one in given where "timeout" in one])
}

/// A call may wait for a slot, and for an earlier process of its resource. A probe may be made twice. The timeout of a fence device
/// is a parameter, which the machines do not know, so its start and its monitors have no deadline here.
fn actionTime(n: CorosyncController, job: Job): duration {
  let cib = n.replica.cluster.cib
  let delay = if job.interval > 0 or hasStartDelay(cib, job.name) then longestStartDelay else 0s
  return (3 * job.timeout + longestTimeout(cib, job.name)) * 1ms + size(n.running) * slotTime(Starts) + delay + margin
}

/// This node's operations that the transition waits for, although its executor has none of them.
fn unreported(n: CorosyncController): set<Job> {
  var jobs: set<Job> = {}
  for command in keys(n.index.flying) {
    if command is RunOperation(h, job) and Some(h) == get(n.replica.cluster.hosts, n.id) {
      if not has(n.running, job) and not has(n.Executor.queue, job) { jobs := jobs + { job } }
    }
  }
  return if jobs != {} and keepsUp(n) then jobs else {}
}

// ---------------------------------------------------------------- requests

/// A ring may wait for absent nodes without limit, and a sick disk may keep a request from a quorum of disks.
fn owesAnswer(n: CorosyncController, id: int, ring: Ring): bool =
  id in n.Replicator.pending
    and n.Replicator.phase == Accepting
    and n.Replicator.synced == ring
    and not n.Replicator.pending[id].held
    and n.Replicator.ringVerdict.absentHeirs == {}
    and n.sickDisks == {}
    and n.diskCondition == Healthy
    and keepsUp(n)

/// The runtime reports a disk as slow long before the deadline.
fn awaitsHealthyDisk(n: CorosyncController, revision: Revision): bool =
  revision in n.unsavedRevisions and n.Replicator.phase == Accepting and n.diskCondition == Healthy

/// The controller has released the node, or no longer tries to, and no action is left.
fn mayExit(n: CorosyncController): bool = n.isLeaving and not n.isShuttingDown and not n.draining

model NodeDeadlines {
  nodes 1 of CorosyncController {
    Evs { peers: nodes },
    Votequorum { votes: { n: 1 for n in nodes } },
    Controller { initial: cluster(true, [1_000, 2_000]) }
  }
  world {
    links datagram
  }
  /// The services of a new ring are synchronised. The list of services and each of three turns take one round.
  leadsTo ringSynchronises for n in alive, ring in { n.Sync.ring }:
    isSynchronising(n, ring)
    ~> not isSynchronising(n, ring)
    within rounds(n, 4) + deviceWait(n)
  /// The member whose turn it is to fence a node gets on with that.
  leadsTo fencingProceeds for n in alive, stage in ownFencings(n):
    true
    ~> stage not in ownFencings(n)
    within fencingTime(n, stage.node)
  /// Each operation of a resource gets a result.
  leadsTo actionEnds for n in alive, job in runningJobs(n):
    job.class != "stonith"
    ~> not has(n.running, job)
    within actionTime(n, job)
  /// The transition learns the result of each operation.
  leadsTo resultDelivered for n in alive, job in unreported(n):
    true
    ~> job not in unreported(n)
    within ownRounds(n) + margin
  /// A request is answered. It is sent, stored and committed in three rounds.
  leadsTo changeAnswered for n in alive, request in keys(n.Replicator.pending), ring in { n.Replicator.synced }:
    owesAnswer(n, request, ring)
    ~> not owesAnswer(n, request, ring)
    within rounds(n, 3) + margin
  /// Each member stores a change, or reports that its disk is sick.
  leadsTo changeStored for n in alive, revision in n.unsavedRevisions:
    awaitsHealthyDisk(n, revision)
    ~> not awaitsHealthyDisk(n, revision)
    within margin
  /// The daemon ends once it may.
  leadsTo shutdownEnds for n in alive: mayExit(n) ~> not mayExit(n) within margin
}
