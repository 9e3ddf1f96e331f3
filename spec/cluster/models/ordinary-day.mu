/// Checks the fifth guarantee (`cluster/disruptions`) on an ordinary day: operators' commands, and resources that fail, recover, or are
/// stopped and started by hand. The models derived from `ClusterGuarantees` (cluster/models/combined-faults) check it under faults.

use policy/ocf: taskDemote, taskNotify, taskStart, taskStop
use cluster/controller: Controller
use cluster/disruptions: ConditionChanged, NoNeedlessDisruption
use cluster/dry-runs: DryRunHolds
use cluster/executor: Executor
use cluster/fence-scheduler: FenceScheduler
use cluster/fencer: Fencer
use cluster/leases: Leases
use cluster/messages: Announce, CancelRecurring, Cluster, Execute, Planned, Reconfigured
use cluster/outcomes: failed
use cluster/properties: SoundPlans, ActiveOnce, Activated, Deactivated
use cluster/replication: Replicator
use cluster/models/abstract-ring: Rooms, DaemonExited, Kill, Unplug, Ordered
use cluster/models/cibs: monitored, monitoredByRole, preferringB, promotable, sized, unmanaged, unpromoted, withAddress,
  withAddressAfter, withOneInstance, requiringUnfencing
use cluster/models/combined-faults: ClusterGuarantees
use cluster/models/dry-run: Forecaster, Preview
use cluster/models/world: Command, Console, FragileDisk, OperatorRequest
use cluster/models/editor: Editor, PromptDisk
use cluster/models/agents: Die, Fail, Recover, Trials
use cluster/models/records: Records
use cluster/inheritance: Inheritance
use cluster/models/rules: suspects, isAdmitting, heldOn
use cluster/models/room-port: RoomPort

/// A promotable clone, and an address that starts after its promotion.
fn database(count: int): Cluster = withAddress(promotable(sized(count), false))

/// A cleanup leaves a healthy primary and its address alone.
model CleanupOfClone of ClusterGuarantees {
  nodes members: 2 {
    RoomPort { room: 3, quorum: 1, all: 2 },
    Controller { initial: database(2) },
    Trials { instances: 2 },
    Console { base: database(2) }
  }
  world {
    operator Command(wish in { Cleanup, Standby }) at { 1 } <= 2
  }
  sometimes moves: "address" in 2.services
  expect holds
}

/// Counts the notifications since the last start, stop, promotion or demotion. More than a graph has show that it is being repeated.
monitor NoEndlessNotifying {
  state {
    notifications: int = 0
  }
  on Execute(job) at node {
    notifications := if job.task == taskNotify then notifications + 1 else 0
    assert makesProgress: notifications <= 12
  }
}

/// One change adds an address and unfencing to a running, notifying clone. The graph has a cycle: the unfencing waits for the clone's
/// stop, which waits for the probe of the address, which waits for the unfencing. A node that returns makes the transition partial.
model UnfencingInCycle of ClusterGuarantees {
  nodes members: 2 {
    RoomPort { room: 3, quorum: 1, all: 2, unfences: true },
    Controller { initial: promotable(sized(2), true) },
    Trials { instances: 2 },
    Console { base: requiringUnfencing(withAddressAfter(promotable(sized(2), true), taskStart)) }
  }
  world {
    gone after DaemonExited
    restarts
    operator Command(wish in { Replace }) at { 1 } <= 1
    operator Kill at { 2 } <= 1
  }
  monitors ActiveOnce, NoEndlessNotifying, SoundPlans
  sometimes serves: 1.idle and "address" in 1.services
  expect holds
}

/// An unmanaged resource is stopped and started by hand, and is then managed again.
model StartedByHand of ClusterGuarantees {
  nodes members: 1 {
    RoomPort { room: 2, quorum: 1 },
    Controller { initial: monitored(sized(1)) },
    Console { base: monitored(sized(1)) }
  }
  world {
    operator Command(wish in { Unmanage, Resume }) at members <= 2
    operator Die at members <= 1
    operator Recover at members <= 1
  }
  sometimes keepsRunning: 1.idle and 1.active and 1.own.failures != [] and Resume in 1.acknowledged
  expect holds
}

/// The cluster does not start a resource that was started by hand while it was unmanaged and no action was in flight.
monitor NoSecondStart {
  state {
    leftAlone: bool = false
    startedByHand: bool = false
  }
  on Planned(cluster) at node {
    leftAlone := cluster.cib.resources == unmanaged(monitored(sized(1))).cib.resources
  }
  on Reconfigured at node { leftAlone := false }
  on Activated at node { startedByHand := leftAlone }
  on Deactivated at node { startedByHand := false }
  on Execute(job) at node {
    if job.interval == 0 { leftAlone := false }
    assert noSecondStart: job.task != taskStart or not startedByHand
  }
}

/// A cleanup finds the unmanaged resource stopped, so that no monitor sees its start by hand.
model StartedByHandAfterCleanup of StartedByHand {
  world {
    operator Command(wish in { Unmanage, Resume }) at members <= 2
    operator Command(wish in { Cleanup }) at members <= 1
    operator Die at members <= 1
    operator Recover at members <= 1
  }
  monitors ActiveOnce, NoNeedlessDisruption, NoSecondStart, SoundPlans
  expect holds
}

/// The parameters change in maintenance mode, and are changed back.
model ChangedBack of ClusterGuarantees {
  nodes members: 1 { RoomPort { room: 2, quorum: 1 }, Controller { initial: sized(1) }, Console { base: sized(1) } }
  world {
    operator Command(wish in { Maintain, RedefineInMaintenance, Restore }) at members <= 3
  }
  sometimes restored: 1.idle and 1.acknowledged == { RedefineInMaintenance, Restore }
  expect holds
}

/// Records whether a recurring monitor has reported a failure, and whether maintenance mode has cancelled one.
monitor FailureFound {
  state {
    ever: bool = false
    cancelled: bool = false
  }
  on CancelRecurring at node { cancelled := true }
  on Announce(msg) at node {
    if msg is OperationResult(job, ending) and job.interval > 0 and failed(job, ending) {
      ever := true
    }
  }
}

/// A resource dies and is recovered. A change of its parameters that is taken back in maintenance mode leaves the fail count.
model FailureChangedBack of ClusterGuarantees {
  nodes members: 1 {
    RoomPort { room: 2, quorum: 1 },
    Controller { initial: monitored(sized(1)) },
    Console { base: monitored(sized(1)) }
  }
  world {
    operator Command(wish in { RedefineInMaintenance, Restore }) at members <= 2
    operator Die at members <= 1
  }
  monitors ActiveOnce, NoNeedlessDisruption, FailureFound, SoundPlans
  always keepsFailure:
    FailureFound.ever and FailureFound.cancelled and first(1.wishes) != Some(Restore) implies 1.own.failures != []
  sometimes restored: 1.idle and 1.own.failures != [] and 1.acknowledged == { RedefineInMaintenance, Restore }
  expect holds
}

/// A stop interrupts the monitor that is about to report a failure.
model FailsBeforeStop of ClusterGuarantees {
  nodes members: 1 {
    RoomPort { room: 2, quorum: 1 },
    Controller { initial: monitored(sized(1)) },
    Trials { prompt: true },
    Console { base: monitored(sized(1)) }
  }
  world {
    operator Command(wish in { Standby, Replace }) at members <= 1
    operator Die at members <= 1
  }
  always countsFailure: 1.idle and 1.foundDead implies 1.own.failures != []
  sometimes fails: 1.foundDead
  expect holds
}

/// `web` is stopped only if it has failed since its start. `NoNeedlessDisruption` accepts the record of any failure that really happened.
monitor RecoveredOnce {
  state {
    hasFailed: bool = false
  }
  on ConditionChanged(condition) at node { hasFailed := hasFailed or condition == None }
  on Execute(job) at node {
    when job.name == "web" else "it is another resource"
    assert recoveredOnce: job.task != taskStop or hasFailed
    if job.task == taskStart { hasFailed := false }
  }
}

/// A primary that was recovered is demoted later, and a transition is computed before its new monitor has answered.
model DemotedAfterRecovery of ClusterGuarantees {
  nodes members: 1 {
    RoomPort { room: 2, quorum: 1 },
    Controller { initial: monitoredByRole(database(1)) },
    Trials { prompt: true },
    Console { base: unpromoted(monitoredByRole(database(1))) }
  }
  world {
    operator Die at members <= 1
    operator Fail at members <= 1
    operator Command(wish in { Resume }) at members <= 2
  }
  monitors ActiveOnce, NoNeedlessDisruption, RecoveredOnce, SoundPlans
  sometimes promotedAgain: 1.promoted and exists f in 1.own.failures: f.task == taskDemote
  expect holds
}

/// The monitor is cancelled for a demotion, which still waits for the address to stop.
model FailsBeforeDemotion of FailsBeforeStop {
  nodes members: 1 {
    RoomPort { room: 2, quorum: 1 },
    Controller { initial: monitoredByRole(database(1)) },
    Trials { prompt: true },
    Console { base: unpromoted(monitoredByRole(database(1))) }
  }
  world { timers early <= 1 }
  expect holds
}

/// `clone-max` is lowered to 1, and the remaining instance moves to the node of the promoted one.
model FewerInstances of ClusterGuarantees {
  nodes members: 2 {
    RoomPort { room: 3, quorum: 1, all: 2 },
    Controller { initial: preferringB(database(2)) },
    Trials { instances: 2 },
    Console { base: withOneInstance(preferringB(database(2))) }
  }
  world {
    operator Command(wish in { Replace }) at { 1 } <= 1
  }
  always hasPrimary: (forall n in members: n.idle) and not 1.active implies 2.Trials.promoted
  sometimes shrinks: 1.idle and not 1.active
  expect holds
}

/// One node is in standby, and the other reboots. Its instance is promoted although its score counts only after its probe.
model PromotedAfterProbe of ClusterGuarantees {
  nodes members: 2 {
    RoomPort { room: 3, quorum: 1, all: 2 },
    Controller { initial: withOneInstance(promotable(sized(2), false)) }
  }
  world {
    gone after DaemonExited
    restarts
    operator Command(wish in { Standby }) at { 1 } <= 1
    operator Unplug(node in { 2 }) at room <= 1
  }
  within rings: 3.highest <= 4
  always hasPrimary:
    (forall n in members: n.up and n.idle) and 2.Trials.active implies 1.Trials.promoted or 2.Trials.promoted
  sometimes returns: 2.up and 2.Trials.promoted and 2.Trials.boot == 1
  expect holds
}

/// A daemon is restarted, and rejoins while the device is still fencing its node.
model FencedOnce of ClusterGuarantees {
  nodes members { RoomPort { slow: true, lagging: true } }
  world {
    gone after DaemonExited
    restarts
    operator Kill at { 1 } <= 1
  }
  within rings: forall o in room: o.highest <= 7
  expect holds
}

/// The device answers late. Meanwhile the rebooted node rejoins, and loses its daemon again.
model PairFencedOnce of ClusterGuarantees {
  nodes members: 2 {
    RoomPort { room: 3, quorum: 1, all: 2, slow: true },
    Controller { initial: sized(2) },
    Console { base: sized(2) }
  }
  world {
    gone after DaemonExited
    restarts
    operator Kill at { 1 } <= 2
  }
  within rings: forall o in room: o.highest <= 5
  expect holds
}

stack Previewing = RoomPort, FragileDisk, PromptDisk, Editor, Replicator, Leases, FenceScheduler, Fencer, Records,
  Inheritance, Controller, Executor, Trials, Console, Forecaster

/// Each command does what its dry run said, also after an operation has failed.
model DryRuns of ClusterGuarantees {
  nodes members: 2 of Previewing {
    RoomPort { room: 3, quorum: 1, all: 2 },
    Controller { initial: database(2), comparesPlans: false },
    Trials { instances: 2 },
    Console { base: database(2) },
    Replicator { comparesDigests: false }
  }
  nodes room: 1 of Rooms
  world {
    operator Preview(wish in { Cleanup, Standby, Redefine }) at { 1 } <= 2
    operator Fail at { 2 } <= 1
    gone after DaemonExited
  }
  monitors ActiveOnce, NoNeedlessDisruption, DryRunHolds, SoundPlans
  always allAsPredicted:
    (forall n in members: n.up and n.idle) and not 1.unanswered implies DryRunHolds.outstanding == {}
  sometimes predicts: DryRunHolds.outstanding != {}
  expect holds
}

/// A promotable clone with one instance, whose first node has the highest promotion score.
fn singlePrimary(): Cluster {
  var cluster = withOneInstance(promotable(sized(2), false))
  cluster.cib.nodes[0].promotions[0].score := 1_000
  return cluster
}

/// The start has failed on that node, and the operator cleans up there. Its score counts only after the probe, so the
/// healthy primary stays until the next event, as the dry run says.
model DryRunOfCleanup {
  nodes favoured: 1 of Previewing {
    RoomPort { room: 3, quorum: 1, all: 2 },
    Controller { initial: singlePrimary(), comparesPlans: false },
    Trials { broken: { taskStart } },
    Replicator { comparesDigests: false }
  }
  nodes other: 1 of Previewing {
    RoomPort { room: 3, quorum: 1, all: 2 },
    Controller { initial: singlePrimary(), comparesPlans: false },
    Replicator { comparesDigests: false }
  }
  nodes room: 1 of Rooms
  world {
    links stream
    timers early <= 0
    operator Preview(wish in { CleanupHere }) at { 1 } <= 1
  }
  monitors ActiveOnce, DryRunHolds, SoundPlans
  always covers:
    forall n in favoured + other, o in room:
      isAdmitting(n, o, { d.receiver for d in inFlight(Ordered) })
        implies forall m in favoured + other: suspects(n, m.id, heldOn(m, o))
  begins failedOver: 2.Trials.promoted and 1.own.failures != [] and 1.idle and 2.idle
  always allAsPredicted: 1.idle and 2.idle and not 1.unanswered implies DryRunHolds.outstanding == {}
  always staysPromoted: 2.Trials.promoted
  sometimes cleaned: DryRunHolds.predicted != None and 1.idle and 1.own.failures == []
  expect holds
}
