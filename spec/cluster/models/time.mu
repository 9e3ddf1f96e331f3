/// Date rules, shutdown locks and `failure-timeout` (`cluster/controller/time`), on nodes whose clocks differ and advance independently.

use policy/cib: Calendar, Location
use policy/dates: DateExpression, Instant, LocalTime, holdsAt
use policy/ocf: taskStop
use policy/state: unknown
use policy/values: Rule
use cluster/calendar: calendarOf, timeOfCompilation
use cluster/controller: Controller
use cluster/executor: Executor
use cluster/fence-scheduler: FenceScheduler
use cluster/fencer: Fencer
use cluster/leases: Leases
use cluster/outcomes: failed
use cluster/messages: Announce, Clock, ClockRead, Cluster, Planned, ReadClock, RunAgent, SubmitRequest
use cluster/cleanup: CleanupRequest
use cluster/properties: SoundPlans, ActiveOnce, FencedIsOff, placesOf
use cluster/disruptions: NoNeedlessDisruption
use cluster/replication: Replicator
use cluster/models/abstract-ring: Rooms, DaemonExited, Kill
use cluster/models/cibs: monitored, preferringB, set, sized, value, withOption, withResourceOption
use cluster/models/combined-faults: ClusterGuarantees
use cluster/models/world: Command, Console, FragileDisk, OperatorRequest
use cluster/models/editor: Editor, PromptDisk
use cluster/models/agents: Die, Fail, Trials, web
use cluster/models/records: Records
use cluster/inheritance: Inheritance
use cluster/models/room-port: RoomPort

/// Ten seconds pass on the clock of one node.
signal Elapse
/// The clock of one node is set a day ahead, or is corrected.
signal StepClock
/// The runtime's periodic tick.
signal Tick
/// An operator refreshes `web` on node 1.
signal RefreshFirst

machine WallClock {
  config {
    /// By how many seconds the clock is set back at each start of the daemon but the first.
    setBack: int = 0
  }
  durable {
    elapsed: int = 0
    started: bool = false
    isAhead: bool = false
  }
  fn shown(): int = 1_000 + elapsed + (if isAhead then 86_400 else 0)
  on start {
    if started { elapsed := elapsed - config.setBack }
    started := true
  }
  on Elapse { elapsed := elapsed + 10 }
  on StepClock { isAhead := not isAhead }
  on Tick { emit Clock(now: shown()) }
  on ReadClock { emit ClockRead(reading: LocalTime(utc: shown(), offset: 0)) }
  on RefreshFirst {
    emit SubmitRequest(id: -1, order: CleanUp(CleanupRequest(resource: Some("web"), node: Some(1), refresh: true)))
  }
}

stack Timed = RoomPort, FragileDisk, PromptDisk, Editor, Replicator, Leases, FenceScheduler, Fencer, Records,
  Inheritance, Controller, Executor, Trials, Console, WallClock

// ---------------------------------------------------------------- date rules

const lifetime: DateExpression = Period(
  since: Some(Instant(seconds: 500, local: false)),
  until: Some(Instant(seconds: 1_005, local: false))
)

/// `web` is banned from the first node during `lifetime`, and runs there otherwise.
fn bannedForAWhile(inout given: Cluster) {
  let onFirst: Rule = Attribute(name: "#uname", test: Equal, than: value("a", None, None), as: Text)
  let preference = Location(
    name: "a",
    resource: 0,
    role: unknown,
    rule: onFirst,
    score: 100,
    attribute: None,
    discovery: "always"
  )
  let during: Rule = All(parts: [onFirst, Dated(expression: lifetime, holds: false)])
  given.cib.constraints := [
    RscLocation(preference),
    RscLocation(preference with { name: "ban", rule: during, score: -1_000_000 }),
    DateRules(Calendar(dates: { lifetime }, parameters: {}, time: timeOfCompilation))
  ]
}

/// Watches the time as of which transitions are computed.
monitor RuleTimes {
  state {
    /// The nodes that have computed a transition after the end of `lifetime`, since their daemon started.
    past: set<Node> = {}
  }
  on Planned(cluster) at node {
    when calendarOf(cluster.cib) is Some(calendar) else "the CIB has no date rules"
    assert clockWasRead: calendar.time != timeOfCompilation
    assert staysExpired: node not in past or not holdsAt(lifetime, calendar.time)
    if not holdsAt(lifetime, calendar.time) { past := past + { node } }
  }
  on crash at node { past := past - { node } }
}

/// A pair starts during the ban.
model DatedBan of ClusterGuarantees {
  nodes members: 2 of Timed {
    RoomPort { room: 3, quorum: 1, all: 2 },
    Controller { initial: bannedForAWhile(sized(2)), comparesPlans: false },
    Replicator { comparesDigests: false }
  }
  nodes room: 1 of Rooms
  monitors ActiveOnce, FencedIsOff, NoNeedlessDisruption, RuleTimes, SoundPlans
  always agreed:
    forall a, b in members:
      a.up
        and b.up
        and a.Controller.phase == Acting
        and b.Controller.phase == Acting
        and a.replica.place == b.replica.place
        implies a.replica == b.replica and a.time == b.time
}

/// The ban expires on either clock first. The resource follows the senior's clock.
model BanExpires of DatedBan {
  world {
    operator Elapse at members <= 2
  }
  always notEarly: 1 in placesOf(ActiveOnce.active, web) implies 1.elapsed > 0
  always eventually followsClock: not 1.up or 1.elapsed == 0 or 1.Trials.active
  sometimes movesBack: 1.Trials.active
  expect holds
}

/// The senior may fail at any moment. The ban never comes back for the survivor's slower clock.
model BanExpiresUnderFaults of BanExpires {
  world {
    gone after DaemonExited
    operator Elapse at members <= 2
    operator Kill at { 1 } <= 1
  }
  expect holds
}

/// The node with the lowest id returns with a clock that is far behind. The time of the node that stayed still counts.
model WrongClockJoins of DatedBan {
  nodes members { WallClock { setBack: 900 } }
  world {
    gone after DaemonExited
    restarts
    operator Command(wish in { Shutdown }) at { 1 } <= 1
  }
  within rings: forall o in room: o.highest <= 5
  always staysBanned: 1 not in placesOf(ActiveOnce.active, web)
  sometimes rejoins: 1.elapsed < 0 and 1.up and 1.idle and 1.Controller.members == { 1, 2 }
  expect holds
}

// ---------------------------------------------------------------- shutdown locks

fn locking(count: int, limitMs: int): Cluster {
  var cluster = withOption(sized(count), "shutdown-lock", true)
  cluster.cib.settings := set({ "shutdown-lock-limit": value("", None, Some(limitMs)) }) + cluster.cib.settings
  return cluster
}

/// The node that runs `web` shuts down and returns. `web` runs nowhere else meanwhile.
model LockHolds of ClusterGuarantees {
  nodes members: 3 of Timed {
    RoomPort { room: 4, quorum: 2 },
    Controller { initial: locking(3, 0), comparesPlans: false },
    Replicator { comparesDigests: false }
  }
  nodes room: 1 of Rooms
  world {
    gone after DaemonExited
    restarts
    operator Command(wish in { Shutdown }) at { 1 } <= 1
  }
  within rings: forall o in room: o.highest <= 6
  always staysLocked: placesOf(ActiveOnce.active, web) subset { 1 }
  always eventually returns: 1.Trials.active
  sometimes locked: not 1.up and 2.idle and 2.locks != {} and 2.Controller.members == { 2, 3 }
  expect holds
}

/// The node stays down, and the lock expires.
model LockExpires of ClusterGuarantees {
  nodes members: 2 of Timed {
    RoomPort { room: 3, quorum: 1, all: 2 },
    Controller { initial: locking(2, 5_000), comparesPlans: false },
    Replicator { comparesDigests: false }
  }
  nodes room: 1 of Rooms
  world {
    gone after DaemonExited
    operator Command(wish in { Shutdown }) at { 1 } <= 1
    operator Elapse at { 2 } <= 1
  }
  always expires:
    forall _, lock in 2.locks: lock.since == None or (2.time ?? timeOfCompilation).utc <= (lock.since ?? 0) + 5
  always eventually isRead: forall _, lock in 2.locks: 2.shown <= (lock.since ?? 0) + 5
  always eventually runsUnlessLocked: 2.locks != {} or placesOf(ActiveOnce.active, web) != {}
  sometimes takenOver: 2.Trials.active
  expect holds
}

/// The lock also ends when it is refreshed, if the stop fails, or if the node fails during its shutdown.
model LockEnds of LockExpires {
  world {
    operator RefreshFirst at { 2 } <= 1
    operator Fail at { 1 } <= 1
    operator Kill at { 1 } <= 1
  }
  expect holds
}

// ---------------------------------------------------------------- failure-timeout

/// A failure expires at its time, without the periodic tick, and also if another operation is then in flight.
model FailureExpires of ClusterGuarantees {
  nodes members: 2 of Timed {
    RoomPort { room: 3, quorum: 1, all: 2 },
    Controller {
      initial: withResourceOption(monitored(sized(2)), "failure-timeout", value("", None, Some(5_000))),
      comparesPlans: false
    },
    Trials { endTime: 1_000 },
    Replicator { comparesDigests: false }
  }
  nodes room: 1 of Rooms
  world {
    operator Die at { 1 } <= 1
    operator Elapse at { 1 } <= 1
  }
  always notEarly: 1.hasFailed and 1.Trials.active and 1.elapsed == 0 implies 1.own.failures != []
  always eventually expires: 1.elapsed == 0 or 1.own.failures == []
  sometimes forgiven: 1.hasFailed and 1.Trials.active and 1.idle and 1.own.failures == []
  expect holds
}

/// The results of node 2 are dated a day ahead. The failure on node 1, the senior, expires on time.
model JuniorClockAhead of FailureExpires {
  nodes members { Trials { ahead: { 2 } } }
  always seniorsTime: 1.replica.cluster.cib.now <= 1.shown
  expect holds
}

/// The senior's clock is a day ahead for a while. Once it is corrected, the failure on node 2 has its own date again.
model SeniorClockAhead of ClusterGuarantees {
  nodes members: 2 of Timed {
    RoomPort { room: 3, quorum: 1, all: 2 },
    Controller {
      initial: withResourceOption(monitored(preferringB(sized(2))), "failure-timeout", value("", None, Some(5_000))),
      comparesPlans: false
    },
    Trials { endTime: 1_000 },
    Replicator { comparesDigests: false }
  }
  nodes room: 1 of Rooms
  world {
    operator StepClock at { 1 } <= 2
    operator Tick at { 1 } <= 1
    operator Die at { 2 } <= 1
  }
  sometimes postdated: 1.postdated != {}
  always eventually ownDate: 1.isAhead or forall f in 1.replica.cluster.cib.nodes[1].failures: f.last == Some(1_000)
  expect holds
}

/// A monitor and a stop may fail. Node 1 then acts again only if a periodic tick has let their failures expire.
monitor RepeatedFailures {
  state {
    allowed: int = 2
  }
  on Clock at node { allowed := allowed + 2 }
  on Announce(msg) at node {
    when msg is OperationResult(job, ending) and failed(job, ending) else "it reports no failure"
    assert actsOnFailure: allowed > 0
    allowed := allowed - 1
  }
  on RunAgent at node { assert awaitsFencing: node != 1 or allowed > 0 }
}

/// A stop always fails, and its failure may be due to expire before the node has been fenced. The results keep their time while the cluster's
/// advances, like those of a node whose clock is behind.
model ExpiryDuringFencing of ClusterGuarantees {
  nodes members: 2 of Timed {
    RoomPort { room: 3, quorum: 1, all: 2 },
    Controller {
      initial: withResourceOption(monitored(sized(2)), "failure-timeout", value("", None, Some(5_000))),
      comparesPlans: false
    },
    Trials { endTime: 1_000, broken: { taskStop } },
    Replicator { comparesDigests: false }
  }
  nodes room: 1 of Rooms
  world {
    gone after DaemonExited
    timers early <= 1
    operator Tick at { 1 } <= 1
    operator Die at { 1 } <= 1
    operator Elapse at { 1 } <= 1
  }
  monitors ActiveOnce, FencedIsOff, NoNeedlessDisruption, RepeatedFailures, SoundPlans
  leadsTo fences: 2.Controller.fencing != {} ~> 2.Trials.active
  sometimes takenOver: 2.Trials.active
  expect holds
}
