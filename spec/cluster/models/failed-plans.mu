/// A planner that fails, on all members or on one (`cluster/controller/failed-plans`).

use policy/cib: Location, Ticket
use policy/ocf: taskDemote, taskStop
use policy/state: promoted, unknown
use cluster/controller: Controller
use cluster/controller/overdue-plans: AbandonPlan, PlanDelayed
use cluster/executor: Executor
use cluster/fence-scheduler: FenceScheduler
use cluster/fencer: Fencer
use cluster/leases: Leases
use cluster/messages: Announce, Cluster, Reconfigured, Synchronized
use cluster/properties: ActiveOnce, ChangesKept, FencedIsOff
use cluster/disruptions: NoNeedlessDisruption
use cluster/replication: Replicator
use cluster/models/abstract-ring: DaemonExited, Kill, LoseToken, Part, Rooms
use cluster/models/cibs: monitored, promotable, promotionTicketed, sized, ticketed, withAddress
use cluster/models/combined-faults: ClusterGuarantees
use cluster/models/world: Command, Console, FragileDisk, OperatorRequest
use cluster/models/editor: ChangeCib, Editor, PromptDisk
use cluster/models/agents: Die, Trials
use cluster/models/records: Records
use cluster/inheritance: Inheritance
use cluster/models/room-port: RoomPort

/// A location for a resource that does not exist is a runtime error in the scheduler.
fn unplannable(inout given: Cluster) {
  let location = Location(
    name: "l",
    resource: 99,
    role: unknown,
    rule: Known(true),
    score: 1,
    attribute: None,
    discovery: "always"
  )
  given.cib.constraints := append(given.cib.constraints, RscLocation(location))
}

/// An operator makes the CIB `unplannable`, or undoes that.
signal ToggleCib
/// This member's copy alone becomes `unplannable`, until the next change of the CIB.
signal SpoilCopy

machine Spoiler {
  state {
    original: list<Cluster> = []
    toggles: int = 0
    isSpoilt: bool = false
  }
  on Synchronized(cluster) {
    if original == [] { original := [cluster] }
    if isSpoilt { emit Reconfigured(cluster: unplannable(cluster), changed: {}) }
  }
  on ToggleCib {
    when original != [] else "the daemon has no CIB yet"
    toggles := toggles + 1
    let next = if toggles == 1 and not isSpoilt then unplannable(original[0]) else original[0]
    isSpoilt := false
    emit ChangeCib(id: -10 - toggles, change: Whole(next, changed: {}))
  }
  on SpoilCopy {
    when toggles == 0 else "the operator has acted already"
    isSpoilt := true
    emit Reconfigured(cluster: unplannable(original[0]), changed: {})
  }
}

stack Spoilt = RoomPort, FragileDisk, PromptDisk, Editor, Replicator, Leases, FenceScheduler, Fencer, Records,
  Inheritance, Controller, Executor, Trials, Console, Spoiler

/// The operator makes a change for which every plan fails. Nothing is disturbed.
model PlanFails of ClusterGuarantees {
  nodes members: 2 of Spoilt {
    RoomPort { room: 3, quorum: 1, all: 2 },
    Controller { initial: sized(2), comparesPlans: false },
    Replicator { comparesDigests: false }
  }
  nodes room: 1 of Rooms
  world {
    operator ToggleCib at { 2 } <= 1
  }
  monitors ActiveOnce, ChangesKept, FencedIsOff, NoNeedlessDisruption
  sometimes fails: 2.planFailed and 1.Trials.active
  expect holds
}

/// The monitor still finds a failure, which is recovered once the change is undone.
model FailedPlanUndone of PlanFails {
  nodes members { Controller { initial: monitored(sized(2)) } }
  world {
    operator ToggleCib at { 2 } <= 2
    operator Die at { 1 } <= 1
  }
  sometimes monitored: 1.planFailed and 1.own.failures != []
  always eventually recovers: 2.toggles == 1 or 1.idle and 2.idle and size(ActiveOnce.active) == 1
  expect holds
}

/// One new ring settles that a single member cannot plan.
model PlanFailsOnOne of PlanFails {
  nodes members { Controller { comparesPlans: true } }
  world {
    operator SpoilCopy at { 2 } <= 1
  }
  always undisturbed: 1.Trials.active
  always agreedToWait: 1.unableToPlan != {} and 2.isSpoilt implies 1.dissenter == None
  always ringStays: forall o in room: o.highest <= 5
  sometimes waits: 1.unableToPlan == { 2 } and not 1.planFailed
  always eventually resumes: 2.planFailed or 1.idle and 2.idle
  expect holds
}

/// One member abandons a plan, and may have to act before it tries another. Nothing is disturbed, and all members plan again.
model PlanAbandonedOnOne of ClusterGuarantees {
  nodes members: 2 of Spoilt {
    RoomPort { room: 3, quorum: 1, all: 2 },
    Controller { initial: sized(2), comparesPlans: true },
    Replicator { comparesDigests: false }
  }
  nodes room: 1 of Rooms
  world {
    operator PlanDelayed(waited in { 0s }, vacating in { true }, afterHalt in { false }) at { 2 } <= 1
    operator LoseToken(node in { 1 }) at room <= 1
  }
  monitors ActiveOnce, FencedIsOff, NoNeedlessDisruption
  always undisturbed: 1.Trials.active
  always admitsPause: 2.abandonedFor != None and 2.delayedPlan == NoDelayedPlan implies 2.planFailed
  sometimes waits: 1.unableToPlan == { 2 }
  always eventually resumes: 1.idle and 2.idle
  expect holds
}

/// A runtime that repeats a step after an abandoned plan, and finds that this step has ended the pause and wants a plan again.
machine Repeater {
  state {
    abandonments: int = 0
    hasResumed: bool = false
  }
  on AbandonPlan {
    abandonments := abandonments + 1
    if abandonments == 1 { emit PlanDelayed(waited: 0s, vacating: true, afterHalt: false) }
  }
  on Announce(msg) {
    if msg is CanPlan { hasResumed := true }
  }
}

stack Repeating = RoomPort, FragileDisk, PromptDisk, Editor, Replicator, Leases, FenceScheduler, Fencer, Records,
  Inheritance, Controller, Executor, Trials, Console, Repeater

/// No step can end the second pause. Otherwise the runtime would repeat that step for ever.
model PlanAbandonedTwice of ClusterGuarantees {
  nodes members: 1 of Repeating {
    RoomPort { room: 2, quorum: 1 },
    Controller { initial: sized(1), comparesPlans: false },
    Replicator { comparesDigests: false }
  }
  nodes room: 1 of Rooms
  world {
    operator PlanDelayed(waited in { 0s }, vacating in { true }, afterHalt in { false }) at { 1 } <= 1
  }
  monitors ActiveOnce
  sometimes repeats: 1.abandonments == 2 and not 1.hasResumed
  always pauseHolds: 1.abandonments == 2 and not 1.hasResumed implies 1.abandonedFor == Some(HungPlan)
  always eventually resumes: 1.idle and not 1.planFailed
  expect holds
}

/// A node stops its resource, and leaves cleanly.
model ShutdownWithoutPlan of PlanFails {
  world {
    gone after DaemonExited
    operator Command(wish in { Shutdown }) at { 1 } <= 1
  }
  always stopsFirst: not 1.up implies not 1.Trials.active
  always releasedWhenStopped: 1.released implies not 1.Trials.active
  always notFenced: 2.Controller.fencing == {}
  leadsTo leaves: 1.up and 1.wishes != [] ~> not 1.up
  expect holds
}

/// Neither half of the pair has quorum.
model QuorumLostWithoutPlan of PlanFails {
  nodes members { RoomPort { quorum: 2 } }
  world {
    operator Part(alone in { 1 }) at room <= 1
  }
  leadsTo stops: not 1.Controller.quorate ~> ActiveOnce.active == {}
  expect holds
}

/// A lease expires on a single node.
model LeaseWithoutPlan of ClusterGuarantees {
  nodes members: 1 of Spoilt {
    RoomPort { room: 2, quorum: 1 },
    Controller { initial: ticketed(sized(1), "stop"), comparesPlans: false },
    Replicator { comparesDigests: false }
  }
  nodes room: 1 of Rooms
  world {
    operator ToggleCib at { 1 } <= 1
    operator Command(wish in { Lease }) at { 1 } <= 1
  }
  monitors ActiveOnce, FencedIsOff, NoNeedlessDisruption
  sometimes fails: 1.planFailed and ActiveOnce.active != {}
  expect holds
}

/// The daemon may restart, and then has to find the resource.
model LeaseEndsWithoutPlan of LeaseWithoutPlan {
  world {
    gone after DaemonExited
    restarts
    operator Kill at { 1 } <= 1
  }
  leadsTo stops: ActiveOnce.active != {} ~> ActiveOnce.active == {}
  expect holds
}

/// The stop fails, so the node is fenced.
model StopFailsWithoutPlan of LeaseWithoutPlan {
  nodes members { Trials { broken: { taskStop } } }
  world {
    gone after DaemonExited
  }
  leadsTo stops: ActiveOnce.active != {} ~> ActiveOnce.active == {}
  expect holds
}

fn demotingAtLoss(inout given: Cluster) {
  given.cib.constraints := append(
    given.cib.constraints,
    RscTicket(Ticket(ticket: "shop", resource: 0, role: promoted, loss: "demote"))
  )
}

/// The address, which is ordered after the promotion, stops before the demotion.
model DemotesWithoutPlan of LeaseWithoutPlan {
  nodes members { Controller { initial: demotingAtLoss(withAddress(promotable(sized(1), false))) } }
  always ordered: "address" in 1.services implies 1.Trials.promoted
  leadsTo demotes: 1.Trials.promoted ~> not 1.Trials.promoted
  sometimes served: 1.planFailed and "address" in 1.services
  expect holds
}

/// The demotion fails, so the instance is stopped.
model DemotionFailsWithoutPlan of DemotesWithoutPlan {
  nodes members { Trials { broken: { taskDemote } } }
  expect holds
}

/// A site without the ticket stops an unpromoted instance. `loss-policy=fence` does not apply to that.
model PassiveSiteWithoutPlan of ClusterGuarantees {
  nodes members: 1 of Spoilt {
    RoomPort { room: 2, quorum: 1 },
    Controller { initial: promotionTicketed(sized(1), false), comparesPlans: false },
    Replicator { comparesDigests: false }
  }
  nodes room: 1 of Rooms
  world {
    gone after DaemonExited
    operator ToggleCib at { 1 } <= 1
    operator Command(wish in { Shutdown }) at { 1 } <= 1
  }
  monitors ActiveOnce
  always notFenced: 1.Controller.fencing == {}
  expect holds
}
