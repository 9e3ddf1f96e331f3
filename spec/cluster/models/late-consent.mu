/// The consent to calls of `on`, with all that can arrive late from an earlier ring, request or daemon.
///
/// Totem neither duplicates nor reorders the multicasts of one sender, and those of a killed daemon are delivered before it leaves the
/// ring or never. But a multicast can wait in its sender's queue through any number of rings, and an agent can outlive its daemon.

use totem/types: Regular, Ring
use cluster/fence-scheduler: ConsentAsked, FenceScheduler
use cluster/fencer: CallFenceAgent, Fencer, NotSwitchingOff, SwitchOnDecided
use cluster/models/fence-consent: Acted, Confinement, Demand, FencerHost, HoldMulticasts, Wiring
use cluster/models/nodelist: Deliver, Multicast, View
use cluster/models/watchdog: DeliverMessage, MulticastMessage

/// Completes a killed daemon's call of `on`, at any time after the restart.
machine SurvivingAgent {
  durable {
    switchingDevice: text? = None
  }
  timer completes(device: text) = 1s

  on CallFenceAgent(device, action) {
    if action == "on" { switchingDevice := Some(device) }
  }
  on Acted(orphaned) {
    if not orphaned { switchingDevice := None }
  }
  on start {
    if switchingDevice is Some(device) { arm completes(device) }
    switchingDevice := None
  }
  on completes(device) { emit Acted(device, action: "on", orphaned: true) }
}

/// Gives the abstract views increasing ring ids, by which the members recognise late messages.
machine NumberedRings {
  durable {
    highest: int = 0
  }
  state {
    forming: set<Node> = {}
    silent: set<Node> = {}
  }
  on View(members) {
    forming := members
    silent := members
    emit Multicast(payload: Highest(seq: highest))
  }
  on MulticastMessage(payload) { emit Multicast(payload: Word(payload)) }
  on Deliver(payload, from) {
    match payload {
      Word(msg) => emit DeliverMessage(payload: msg, from: from)
      Highest(seq) => {
        highest := max(highest, seq + 1)
        silent := silent - { from }
        if silent == {} {
          emit Regular(ring: Ring(rep: min(forming), seq: highest), members: forming)
        }
      }
    }
  }
}

stack KillableFencers = NumberedRings, FenceScheduler, Fencer, FencerHost, SurvivingAgent

/// A call of `on` is allowed only when every member has consented to it on the fencer's present ring.
monitor FreshConsent {
  state {
    views: map<Node, set<Node>> = {}
    /// For each fencer, the members that have yet to consent.
    awaited: map<Node, set<Node>> = {}
  }
  on Regular(members) at node {
    views[node] := members
    if node in awaited { awaited[node] := members }
  }
  on ConsentAsked at node { awaited[node] := views[node] }
  on NotSwitchingOff(proposal) at node {
    if proposal.fencer in awaited {
      awaited[proposal.fencer] := awaited[proposal.fencer] - { node }
    }
  }
  on SwitchOnDecided(allowed) at node {
    assert consented: not allowed or awaited[node] == {}
    awaited := awaited - { node }
  }
}

/// The multicasts of any one member are late, while the target is unfenced and fenced and the ring splits and merges.
model ConsentLateMessages {
  nodes 3 of KillableFencers { FencerHost { fabric: true } }
  world {
    views View, Multicast, Deliver
    partitions <= 1
    operator HoldMulticasts at any node <= 1
    operator Demand(action in { "on", "reboot" }) at { 3 } <= 2
  }
  monitors Wiring, Confinement, FreshConsent
  within timely: not Wiring.overdue
  sometimes late: exists n in nodes: n.outdated > 0 and n.held[0] is SwitchOnConsent(_, _)
  expect holds
}

/// A daemon is killed, and its successor calls `on` for the same target while the earlier call is in flight.
model ConsentKilled of ConsentLateMessages {
  world {
    partitions <= 0
    crashes <= 1
    restarts
    operator HoldMulticasts at any node <= 0
    operator Demand(action in { "on", "reboot" }) at { 3 } <= 3
  }
  sometimes late: Wiring.orphans meets Wiring.calling
  expect holds
}

/// All daemons that have consented to a call may be killed, or be in another partition.
model ConsentWitnessesKilled of ConsentKilled {
  world {
    partitions <= 1
    operator Demand(action in { "on", "reboot" }) at { 3 } <= 2
  }
  expect holds
}

/// Late multicasts together with a kill.
model ConsentLateAndKilled of ConsentKilled {
  world {
    operator HoldMulticasts at any node <= 1
    operator Demand(action in { "on", "reboot" }) at { 3 } <= 2
  }
  expect holds
}

/// A call of `on` takes effect after its timeout, which the guarantees exclude.
model SwitchOnAfterTimeout of ConsentKilled {
  within timely: true
  expect violated staysIsolated
}
