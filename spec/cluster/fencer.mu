/// The fencer of one node: which devices it calls, in which order, and when their answers mean that a node is fenced.

use types: Regular

/// `action` is reboot, off, or on, which unfences. `devices` are those that can reach the node. Times are milliseconds.
type Request = { name: text, action: text, timeout: int, delay: int, devices: list<text> }

/// The levels of `fencing-topology` for one node, the lowest first, and the devices with `provides=unfencing`.
type Topology = { levels: list<list<text>>, unfencers: set<text> }

/// From the controller; a new ring withdraws it. And back.
signal FencingWanted(node: Node, request: Request)
signal FencingOver(node: Node, action: text, done: bool)
/// To the host: look up the topology of this node in the CIB's text. And back.
signal Survey(node: Node)
signal Surveyed(node: Node, topology: Topology)
/// To the host: call this device. And back.
signal Shoot(device: text, node: Node, name: text, action: text, timeout: int)
signal Shot(device: text, node: Node, done: bool)

/// A level fails with the first of its `required` calls that does.
type Call = { device: text, action: text, required: bool }

/// The first of `calls` is under way. `void`: the node may have run something since this began, so its result proves nothing.
type Attempt = { request: Request, calls: list<Call>, fallbacks: list<list<Call>>, void: bool }

/// Without a topology each device is a level. A node is unfenced by all devices that provide it.
fn levelsOf(request: Request, topology: Topology): list<list<Call>> {
  let unfencers = [d for d in request.devices where d in topology.unfencers]
  let levels =
    if request.action == "on" and unfencers != [] then [unfencers]
    else if topology.levels == [] then [[d] for d in request.devices]
    else [l for l in topology.levels where l != [] and toSet(l) subset toSet(request.devices)]
  return [callsOf(l, request.action, topology.unfencers) for l in levels]
}

/// A node with two power supplies survives if they are rebooted in turn: all go off, then on. It is fenced even if it stays off.
fn callsOf(level: list<text>, action: text, unfencers: set<text>): list<Call> {
  if action != "reboot" or size(level) == 1 {
    return [Call(device: d, action: action, required: true) for d in level]
  }
  let off = [Call(device: d, action: "off", required: true) for d in level]
  return off + [Call(device: d, action: "on", required: false) for d in level where d not in unfencers]
}

machine Fencer {
  state {
    heard: set<Node> = {}
    wanted: map<Node, Request> = {}
    /// They outlast rings, since fencing a member makes a new one.
    attempts: map<Node, Attempt> = {}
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

  on FencingWanted(node, request) {
    wanted[node] := request
    begin(node)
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
    attempts[node] := Attempt(
      request: wanted[node],
      calls: [],
      fallbacks: levelsOf(wanted[node], topology),
      void: false
    )
    nextLevel(node)
  }

  routine nextLevel(node: Node) {
    let attempt = attempts[node]
    match first(attempt.fallbacks) {
      Some(level) where node in keys(wanted) and not attempt.void => {
        attempts[node].fallbacks := drop(attempt.fallbacks, 1)
        call(node, level)
      }
      _ => finish(node, false)
    }
  }

  routine call(node: Node, calls: list<Call>) {
    attempts[node].calls := calls
    let request = attempts[node].request
    match first(calls) {
      None => finish(node, true)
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
    if done or not attempt.calls[0].required {
      // A void attempt only switches on again.
      call(node, [c for c in drop(attempt.calls, 1) where not (attempt.void and c.required)])
    } else {
      nextLevel(node)
    }
  }

  routine finish(node: Node, done: bool) {
    let attempt = attempts[node]
    attempts := attempts - { node }
    if attempt.void {
      begin(node)
    } else {
      if done or node in keys(wanted) {
        emit FencingOver(node, action: attempt.request.action, done: done)
      }
      wanted := wanted - { node }
    }
  }
}
