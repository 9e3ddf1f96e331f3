/// The fencer of one node: it calls the devices level by level, and decides when their answers mean that a node is fenced.

use types: Regular
use cluster/fence-levels: Call, Topology, callsOf, levelsOf, queriesOf

/// `action` is reboot, off, or on, which unfences. Times are milliseconds. This node may not call the `barred` devices. Other nodes have
/// made the `succeeded` calls already: no single node need reach all devices of a level.
type Request = { name: text, action: text, timeout: int, delay: int, barred: set<text>, succeeded: set<Call> }

/// From the fence scheduler; a new ring withdraws it, too. And back.
signal FencingWanted(node: Node, request: Request)
signal FencingWithdrawn(node: Node)
signal FencingOver(node: Node, action: text, done: bool, succeeded: set<Call>)
/// A member of a new ring, and whether its daemon is another than when it was last seen.
signal Rejoined(node: Node, restarted: bool)
/// A satellite has reported its state, and may soon run something.
signal Reappeared(node: Node)
/// The devices have switched off a node that had come back meanwhile. That proves nothing, but the node is probably down.
signal SwitchedOffLate(node: Node)
/// To the host: read what the CIB's text and the agents' metadata say about this target. And back.
signal Survey(node: Node)
signal Surveyed(node: Node, topology: Topology)
/// To the host: call this device. And back.
signal Shoot(device: text, node: Node, name: text, action: text, timeout: int)
signal Shot(device: text, node: Node, done: bool)
/// From the watchdogs: nodes that reset themselves, which is the last level. Wait for that, on this ring. And back.
signal SelfFencing(nodes: set<Node>)
signal AwaitReset(node: Node)
signal ResetOver(node: Node, done: bool)

/// No resource can have this name.
const selfReset: Call = Call(device: "#watchdog", action: "reboot", required: true)

/// The first of `calls` is under way. `void`: the node may have run something since this began, so its result proves nothing.
/// `revivable`: unless it turns out not to have lost its power yet.
type Attempt = { request: Request, calls: list<Call>, fallbacks: list<list<Call>>, void: bool, revivable: bool }

machine Fencer {
  state {
    heard: set<Node> = {}
    wanted: map<Node, Request> = {}
    /// They outlast rings, since fencing a member makes a new one.
    attempts: map<Node, Attempt> = {}
    selfFencing: set<Node> = {}
  }
  timer delay(node: Node) = 0s

  on Regular(members) {
    for node in keys(wanted) { cancel delay(node) }
    wanted := {}
    for node in keys(attempts) {
      // It is here, or may have been with those who join.
      if node in members or not members subset heard { attempts[node].void := true }
    }
    heard := members
  }

  /// The daemon that was to be fenced still runs, so a reboot that succeeds comes after all that it has done.
  on Rejoined(node, restarted) {
    when node in keys(attempts) else "nobody fences it"
    attempts[node].revivable := attempts[node].revivable and not restarted
    if attempts[node].revivable and attempts[node].calls[0].action == "reboot" {
      attempts[node].void := false
    }
  }

  on Reappeared(node) {
    when node in keys(attempts) else "nobody fences it"
    attempts[node].void := true
  }

  on FencingWanted(node, request) {
    wanted[node] := request
    begin(node)
  }
  on FencingWithdrawn(node) {
    cancel delay(node)
    wanted := wanted - { node }
  }

  routine begin(node: Node) {
    when node in keys(wanted) else "nobody wants it any more"
    when node not in keys(attempts) else "one attempt at a time"
    if wanted[node].delay > 0 {
      arm delay(node) for wanted[node].delay * 1ms
    } else {
      emit Survey(node)
    }
  }
  on delay(node) { emit Survey(node) }

  on Surveyed(node, topology) {
    when node in keys(wanted) and node not in keys(attempts) else "a new ring came in between"
    let request = wanted[node]
    let levels = [queriesOf(l) + callsOf(l, request.action) for l in levelsOf(topology, request.action)]
    attempts[node] := Attempt(
      request: request,
      calls: [],
      fallbacks: levels,
      void: false,
      revivable: no d in topology.devices: d.unfences
    )
    nextLevel(node)
  }

  routine nextLevel(node: Node) {
    let attempt = attempts[node]
    match first(attempt.fallbacks) {
      Some(level) where isWanted(node) and not attempt.void => {
        attempts[node].fallbacks := drop(attempt.fallbacks, 1)
        call(node, [c for c in level where c not in attempt.request.succeeded])
      }
      None where isWanted(node) and not attempt.void and attempt.request.action != "on" and node in selfFencing => {
        attempts := attempts - { node }
        emit AwaitReset(node)
      }
      _ => finish(node, false)
    }
  }
  /// A node that the operator switches off is lost before the device answers. It must not be rebooted for that.
  fn isWanted(node: Node): bool {
    let action = attempts[node].request.action
    return
      node in keys(wanted) and (wanted[node].action == action or action == "off" and wanted[node].action == "reboot")
  }

  on SelfFencing(nodes) { selfFencing := nodes }
  on ResetOver(node, done) {
    when node in keys(wanted) and wanted[node].action != "on" else "it was withdrawn"
    emit FencingOver(node, action: wanted[node].action, done: done, succeeded: if done then { selfReset } else {})
    wanted := wanted - { node }
  }

  routine call(node: Node, calls: list<Call>) {
    attempts[node].calls := calls
    let request = attempts[node].request
    match first(calls) {
      None => finish(node, true)
      Some(c) where c.device in request.barred => emit Shot(device: c.device, node: node, done: false)
      Some(c) => emit Shoot(
        device: c.device,
        node: node,
        name: request.name,
        action: c.action,
        timeout: request.timeout
      )
    }
  }

  on Shot(device, node, done) {
    when node in keys(attempts) and attempts[node].calls[0].device == device else "nobody called it"
    let attempt = attempts[node]
    if done { attempts[node].request.succeeded := attempt.request.succeeded + { attempt.calls[0] } }
    let last = attempt.calls[0].required and no c in drop(attempt.calls, 1): c.required
    if done and last and attempt.void and attempt.request.action != "on" {
      emit SwitchedOffLate(node)
    }
    if done or not attempt.calls[0].required {
      // A void attempt only switches on again.
      call(node, [c for c in drop(attempt.calls, 1) where not (attempt.void and c.required)])
    } else {
      nextLevel(node)
    }
  }

  routine finish(node: Node, done: bool) {
    let attempt = attempts[node]
    let answers = isWanted(node) and not attempt.void
    if answers or done and not attempt.void {
      emit FencingOver(node, action: attempt.request.action, done: done, succeeded: attempt.request.succeeded)
    }
    attempts := attempts - { node }
    if answers { wanted := wanted - { node } } else { begin(node) }
  }
}
