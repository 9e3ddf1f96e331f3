/// Node 1 has a watchdog, on which the others rely to fence it. Model time is that of node 1's clock and device, which run as slowly as
/// drift allows. The other nodes' clocks run as fast as it allows.

use totem/types: Ring, Regular, SyncDone
use cluster/authority: unchallenged
use cluster/properties: PoweredOff, ResetInTime
use cluster/messages: noKnowledge, ControllerMessage, Cluster, MemberStatus, Announce, Announced, Departing, Serving,
  Synchronized
use cluster/fencer: AwaitReset, ResetOver, SelfFencing
use cluster/outcomes: emptyHistory
use cluster/watchdog: Watchdog, WatchdogWitness, ArmWatchdog, WatchdogArmed, FeedWatchdog, DisarmWatchdog
use cluster/models/cibs: set, trial, value

signal NewView(ring: Ring, members: set<Node>)
signal MulticastMessage as "CastWord"(payload: ControllerMessage)
signal DeliverMessage as "GotWord"(payload: ControllerMessage, from: Node)

/// Faults. `Deafen`: a node misses all later membership changes, and receives only its own messages. `Stall`: the daemon of node 1
/// stalls before its next write. `Proceed`: it continues. `DaemonDies`: it dies. `ForeignFeed`: another program feeds the device.
signal Deafen
signal Stall
signal Proceed
signal DaemonDies as "Perish"
signal ForeignFeed as "Meddle"
/// A stop has failed on node 1, and no device can fence it.
signal FenceSelf as "Condemn"
signal Depart(vacant: bool)
signal WatchdogFired as "Bitten"

fn withTimeout(all: set<Node>, ms: int): Cluster =
  Cluster(
    source: "",
    cib: trial(
      ["a"],
      true,
      []
    ) with { resources: [], settings: set({ "stonith-watchdog-timeout": value("", None, Some(ms)) }) },
    hosts: { n: 0 for n in all }
  )

/// Stands in for the ring, the controller and the fencer.
machine WatchdogPeers {
  config {
    all: set<Node>
    /// The number of votes that quorum needs.
    quorum: int = 2
    timeout: int = -1
    /// The drift of each clock, as one part in this number.
    drift: int = 12
  }
  state {
    view: set<Node> = {}
    seq: int = 0
    proposals: list<int> = []
    reported: set<Node> = {}
    seen: map<Node, int> = {}
    deaf: bool = false
    believes: bool = false
  }
  on Deafen { deaf := true }

  /// The world does not number its views, so the members agree on a number first.
  on NewView(members) {
    when not deaf else "it stays on its ring"
    view := members
    reported := {}
    emit MulticastMessage(payload: ClockTick(now: seq + 1))
  }
  routine propose(number: int) {
    proposals := append(proposals, number)
    when size(proposals) == size(view) else "not all have proposed one"
    seq := max(proposals)
    proposals := []
    install(Ring(rep: min(view), seq: seq), view)
  }
  routine install(ring: Ring, members: set<Node>) {
    seen := seen + { n: ring.seq for n in members & { 1 } }
    emit Regular(ring, members: members)
    emit SyncDone(ring)
    emit Synchronized(cluster: withTimeout(config.all, config.timeout), changed: {}, verdict: unchallenged)
    let report = MemberStatus(
      quorate: true,
      fresh: false,
      departed: false,
      since: 0,
      panics: false,
      now: 0,
      own: emptyHistory,
      rebooting: {},
      unprobed: {},
      absences: {},
      seen: seen - members
    )
    emit MulticastMessage(payload: StatusReport(ring, report, knowledge: noKnowledge))
  }
  on Announce(msg) { emit MulticastMessage(payload: msg) }
  on DeliverMessage(payload, from) {
    when not deaf or from == self else "the sender is not in this node's ring"
    match payload {
      ClockTick(number) => propose(number)
      ResetWaitRequest(ring, node, time) => emit Announced(
        msg: ResetWaitRequest(ring, node: node, time: time * (config.drift - 1) div (config.drift + 1)),
        from: from
      )
      _ => emit Announced(msg: payload, from: from)
    }
    when payload is StatusReport(_, _, _) else "the message is not a status report"
    reported := reported + { from }
    if reported == view { emit Serving(quorate: size(view) >= config.quorum) }
  }

  on SelfFencing(nodes) {
    if 1 in nodes and self != 1 and self == max(view) { emit AwaitReset(node: 1) }
  }
  on Depart(vacant) { emit Departing(vacant) }
  on FenceSelf { emit AwaitReset(node: 1) }
  on ResetOver(done) { believes := done }
}

/// Simulates the watchdog device and its Linux driver.
machine WatchdogChip {
  config {
    takes: duration
    magicClose: bool = true
  }
  phases Writing, Stalling, Stalled, Closed
  timer bite = config.takes
  timer boot = 1s

  on start { arm boot }
  ignore boot because "it lets time pass where no watchdog is armed"

  routine feed() {
    if armed(bite) { arm bite }
  }
  on ArmWatchdog {
    when phase == Writing else "the daemon does not run"
    arm bite
    emit WatchdogArmed
  }
  on FeedWatchdog {
    if phase == Writing { feed() }
    if phase == Stalling { become Stalled }
  }
  on DisarmWatchdog { cancel bite }
  on Stall {
    if phase == Writing { become Stalling }
  }
  on Proceed {
    when phase == Stalled else "no write is waiting"
    become Writing
    feed()
  }
  on DaemonDies {
    become Closed
    if config.magicClose { feed() } else { cancel bite }
  }
  on ForeignFeed { feed() }
  on bite {
    emit PoweredOff(machine: self)
    emit WatchdogFired
  }
}

stack SelfFencer = WatchdogPeers, Watchdog, WatchdogWitness, WatchdogChip
stack ResetWitness = WatchdogPeers, WatchdogWitness

base model WatchdogRules {
  nodes target: 1 of SelfFencer {
    WatchdogPeers { all: nodes },
    Watchdog { device: 2s, lease: 2s },
    WatchdogChip { takes: 2s }
  }
  nodes others: 2 of ResetWitness { WatchdogPeers { all: nodes } }
  world {
    views NewView, MulticastMessage, DeliverMessage
    clocks timed, tick 1s
    partitions <= 1
  }
  monitors ResetInTime
}

/// Any node is cut off, and may return before its lease expires.
model WatchdogSplit of WatchdogRules {
  world {
    gone after WatchdogFired
  }
  sometimes counted: exists n in others: n.believes
  expect holds
}

/// A node that stays with the majority is not reset.
model WatchdogSpares of WatchdogRules {
  world {
    partitions <= 0
    schedule {
      split { 1, 2 }, { 3 }
      heal
      crash 2
    }
  }
  always spared: 1 in ResetInTime.served and 1.Watchdog.phase == Armed
  expect holds
}

/// The latest possible reset: the daemon stalls before its last write, and dies just before the device would act.
model WatchdogLate of WatchdogSplit {
  nodes target { Watchdog { device: 5s }, WatchdogChip { takes: 5s } }
  world {
    partitions <= 0
    schedule {
      split { 1 }, { 2, 3 }
    }
    operator Stall at target <= 1
    operator Proceed at target <= 1
    operator DaemonDies at target <= 1
  }
  expect holds
}

/// Node 2 changes sides, and node 3 does not notice.
model WatchdogDeserted of WatchdogSplit {
  world {
    partitions <= 0
    schedule {
      split { 1 }, { 2, 3 }
      split { 1, 2 }, { 3 }
    }
    operator Deafen at { 1, 3 } <= 1
  }
  within owing: forall t in target: not t.up or forall _, count in t.owed: count <= 3
  expect holds
}

/// Node 1 shuts down, with or without active resources, and node 3 may miss that.
model WatchdogDeparts of WatchdogSplit {
  world {
    partitions <= 0
    schedule {
      split { 1, 2 }, { 3 }
      split { 1 }, { 2, 3 }
    }
    operator Depart(vacant in { true, false }) at target <= 1
  }
  sometimes counted: true
  sometimes disarms: forall t in target: t.up and t.leaving and t.Watchdog.phase == Disarmed
  expect holds
}
model WatchdogDepartsAlone of WatchdogSplit {
  world {
    operator Depart(vacant in { true, false }) at target <= 1
  }
  expect holds
}

model WatchdogCondemned of WatchdogSplit {
  world {
    partitions <= 0
    operator FenceSelf at target <= 1
  }
  fair weak timers
  leadsTo fenced: forall t in target: t.up and t.Watchdog.phase == Doomed ~> exists n in others: n.believes
  expect holds
}

/// Every partition has quorum, as after `muster quorum expected 1`.
model WatchdogForcedQuorum of WatchdogSplit {
  nodes target { WatchdogPeers { quorum: 1 } }
  nodes others { WatchdogPeers { quorum: 1 } }
  expect holds
}

/// With `two_node`, or with too short a `stonith-watchdog-timeout`, no node is reset or counts as fenced by its watchdog.
model WatchdogPair of WatchdogRules {
  nodes target { WatchdogPeers { quorum: 1 } }
  nodes others: 1 { WatchdogPeers { quorum: 1 } }
  always unused: 1.Watchdog.phase == Disarmed and no n in others: n.believes
  expect holds
}
model WatchdogUnfit of WatchdogPair {
  nodes target { WatchdogPeers { timeout: 8_000 } }
  nodes others: 2 { WatchdogPeers { timeout: 8_000 } }
  expect holds
}

// ---------------------------------------------------------------- without one of the assumptions

model WatchdogDrifting of WatchdogLate {
  nodes others { WatchdogPeers { drift: 6 } }
  expect violated wasReset
}
model WatchdogSlowDevice of WatchdogSplit {
  nodes target { WatchdogChip { takes: 10s } }
  expect violated wasReset
}
model WatchdogStopsOnClose of WatchdogLate {
  nodes target { WatchdogChip { magicClose: false } }
  expect violated wasReset
}
/// Another program feeds the device, as a restarted daemon would if it opened the device.
model WatchdogFedByAnother of WatchdogLate {
  world {
    operator ForeignFeed at target <= 1
  }
  expect violated wasReset
}
