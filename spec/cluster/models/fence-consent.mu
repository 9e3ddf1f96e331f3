/// The fencers of three members switch the two devices of node 4 off and on, while the ring splits and merges.

use totem/types: Regular
use cluster/fence-levels: Level, Topology
use cluster/fence-scheduler: FenceScheduler, FencingFailed, SwitchOnTimedOut
use cluster/fencer: Fencer, Request, CallFenceAgent, FenceAgentResult, FencingOver, QueryTopology, TopologyResult
use cluster/messages: Announce, Announced, ControllerMessage, FencingOrdered, ProtocolAgreed, Serving
use cluster/models/watchdog: MulticastMessage, DeliverMessage
use cluster/models/room-port: working

/// Environment inputs. `Demand`: the members of this node's ring receive a request. `Bar`: this node may not use these devices.
signal Demand(action: text)
signal Bar(left: bool, right: bool)
/// A device has acted. The daemon that made an `orphaned` call has been killed since.
signal Acted(device: text, action: text, orphaned: bool = false)
/// This node's multicasts queue up from now on. They leave one by one at any later time, on whichever ring the node is then.
signal HoldMulticasts
/// The controller takes the target for fenced. It ignores a result that precedes its sender's report.
signal FencingAccepted

/// Stands in for the controller and the agents.
machine FencerHost {
  config {
    fabric: bool = false
    target: Node = 4
    /// The actions of the device `left` that only the target may call.
    onTarget: set<text> = {}
  }
  state {
    view: set<Node> = {}
    unreported: set<Node> = {}
    unusable: set<text> = {}
    demanded: bool = false
    holding: bool = false
    held: list<ControllerMessage> = []
    /// The number of held messages that are from earlier rings.
    outdated: int = 0
  }
  timer sends = 1s
  timer acts(device: text, action: text) = 1s

  on Bar(left, right) {
    when not demanded else "the bans are fixed"
    unusable := { d for d, barred in { "left": left, "right": right } where barred }
  }
  on Regular(members) {
    view := members
    unreported := members
    outdated := size(held)
    emit ProtocolAgreed
    emit Announce(msg: HasQuorum(now: size(view) > 1))
  }
  on Demand(action) {
    when size(view) > 1 and unreported == {} else "a request needs quorum, and the reports of all members"
    emit Announce(msg: RequestSubmitted(id: 0, order: Fence(node: config.target, action: action), base: 0))
  }
  on HoldMulticasts { holding := true }
  on Announce(msg) {
    if holding {
      held := append(held, msg)
      arm sends
    } else {
      emit MulticastMessage(payload: msg)
    }
  }
  /// The controller recognises the reports and requests of an earlier ring, so they are dropped here.
  on sends {
    let isStale = outdated > 0 and (held[0] is HasQuorum(_) or held[0] is RequestSubmitted(_, _, _))
    if not isStale { emit MulticastMessage(payload: held[0]) }
    held := drop(held, 1)
    outdated := max(0, outdated - 1)
    if held != [] { arm sends }
  }
  on DeliverMessage(payload, from) {
    if payload is Fenced(_, done, _) and done and from not in unreported { emit FencingAccepted }
    match payload {
      HasQuorum(now) => {
        unreported := unreported - { from }
        if unreported == {} { emit Serving(quorate: now) }
      }
      RequestSubmitted(_, order, _) => if order is Fence(node, action) {
        demanded := true
        let request = Request(name: "d", action: action, timeout: 1_000, delay: 0, barred: unusable, succeeded: {})
        emit FencingOrdered(node, request: request, origin: from)
      }
      _ => emit Announced(msg: payload, from: from)
    }
  }

  on QueryTopology(node) {
    let right = working with { name: "right", automatic: config.fabric }
    let level = Level(index: 1, selector: "d", byName: true, devices: ["left", "right"])
    emit TopologyResult(
      node,
      topology: Topology(
        levels: [level],
        devices: [right with { name: "left", onTarget: Some(config.onTarget) }, right]
      )
    )
  }
  on CallFenceAgent(device, action) { arm acts(device, action) }
  on acts(device, action) {
    emit Acted(device, action: action)
    emit FenceAgentResult(device: device, node: config.target, done: true)
  }
}

stack ConsentingFencers = FenceScheduler, Fencer, FencerHost

/// The true state of the two devices. The models' rings have no network over which the target could report it to `FencedIsOff`.
monitor Wiring {
  state {
    off: set<text> = {}
    /// The fencers whose attempt has not yet seen both devices off.
    missing: set<Node> = {}
    /// The fencers with a call of `on` in flight, and whether one has outlasted its timeout.
    calling: set<Node> = {}
    orphans: set<Node> = {}
    overdue: bool = false
  }
  on CallFenceAgent(device, action) at node {
    if action == "on" {
      calling := calling + { node }
    } else if device == "left" {
      missing := missing + { node }
    }
  }
  on crash at node {
    orphans := orphans + calling & { node }
    calling := calling - { node }
    missing := missing - { node }
  }
  on Acted(device, action, orphaned) at node {
    if orphaned { orphans := orphans - { node } } else { calling := calling - { node } }
    off := if action == "off" then off + { device } else off - { device }
    if size(off) == 2 { missing := {} }
  }
  on SwitchOnTimedOut(call) at node { overdue := overdue or call.fencer in calling + orphans }
  on FencingOver(action, done) at node {
    assert reallyOff: not done or action == "on" or node not in missing
    missing := missing - { node }
  }
}

/// Three reboots through two power supplies. Without consent, a late `on` of the first defeats the third, after the second has restored
/// the other supply.
model FencersOverlapThrice {
  nodes 3 of ConsentingFencers
  world {
    views Regular, MulticastMessage, DeliverMessage
    partitions <= 2
    operator Demand(action in { "reboot" }) at { 3 } <= 3
  }
  monitors Wiring
  within timely: not Wiring.overdue
  sometimes waits: exists n in nodes: n.postponed != {}
  sometimes withholds: exists n in nodes: n.queried != {}
  expect holds
}

/// A fenced node is reconnected only by an unfencing that is requested afterwards.
monitor Confinement {
  state {
    confined: bool = false
  }
  on FencingAccepted at node {
    if node == 3 { confined := true }
  }
  on FencingOrdered(request) at node {
    if request.action == "on" { confined := false }
  }
  on Acted(action) at node { assert staysIsolated: action != "on" or not confined }
}

/// The devices are storage switches, and the target is fenced while it is being unfenced.
model UnfencingOverlaps of FencersOverlapThrice {
  nodes { FencerHost { fabric: true } }
  world {
    operator Demand(action in { "on", "reboot" }) at { 3 } <= 2
  }
  monitors Wiring, Confinement
  expect holds
}

/// The calls and the result of one request.
monitor OneRequest {
  state {
    callers: map<text, Node> = {}
    result: bool? = None
  }
  on Acted(device) at node { callers[device] := node }
  on FencingOver(done) at node {
    if done { result := Some(true) }
  }
  on FencingFailed at node { result := Some(false) }
}

/// Member 3 is unfenced, under any bans of the devices. Only the target may switch on `left`.
model Unfencing {
  nodes 3 of ConsentingFencers { FencerHost { fabric: true, target: 3, onTarget: { "on" } } }
  world {
    views Regular, MulticastMessage, DeliverMessage
    operator Bar(left in { true, false }, right in { true, false }) at any node <= 3
    operator Demand(action in { "on" }) at { 3 } <= 1
  }
  monitors OneRequest
  always onTarget: get(OneRequest.callers, "left") ?? 3 == 3
  always usesAllUsable:
    OneRequest.result == None
      or keys(OneRequest.callers)
        == { "left" } - 3.unusable + { "right" for n in nodes where "right" not in n.unusable }
  always succeeds: OneRequest.result == Some(false) implies OneRequest.callers == {}
  sometimes shared: OneRequest.callers == { "left": 3, "right": 2 }
  expect holds
}

/// A reboot through two power supplies, under any bans of their switches, leaves neither of them off.
model SplitReboot {
  nodes 3 of ConsentingFencers
  world {
    views Regular, MulticastMessage, DeliverMessage
    operator Bar(left in { true, false }, right in { true, false }) at any node <= 3
    operator Demand(action in { "reboot" }) at { 3 } <= 1
  }
  monitors Wiring, OneRequest
  always restored: (OneRequest.result == Some(true) and forall n in nodes: n.attempts == {}) implies Wiring.off == {}
  sometimes shared: Wiring.off == {} and OneRequest.callers == { "left": 1, "right": 2 }
  expect holds
}
