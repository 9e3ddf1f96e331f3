/// The fencer of one node, in the role of pacemaker-fenced. It calls fence devices level by level, and decides whether their answers
/// prove that the target is fenced. It sends no messages: `cluster/fence-scheduler` coordinates the members.
///
/// After `FencingWanted` and any delay, the fencer obtains the target's topology (`QueryTopology`), and makes the calls of the lowest
/// level one at a time (`CallFenceAgent`, `FenceAgentResult`). If a level fails, it tries the next, and finally the target's watchdog.
/// It reports the result in `FencingOver`. If the target may have rejoined during an attempt, a success proves nothing, and the attempt
/// is repeated if it is still wanted. A reboot avoids that, by keeping the target free of resources (see `cluster/controller/reboots`).
///
/// `FencerLevels` (cluster/models/fencer) checks that a success is reported only if the target was really fenced (`reallyFenced`), and
/// that levels are tried in order (`lowestFirst`). `FencerAbilities` checks `reallyOff` and `staysIsolated` from `cluster/properties` for
/// every kind of device. The parts `fencer/unfencing` and `fencer/switching-on` choose the calls of `on`, and wait for consent to them.

use totem/types: Regular
use cluster/fence-events: alsoAnswers
use cluster/fence-levels: Call, Device, Topology, callsOf, fallsBackOnStatus, isFabric, levelsOf, needsTarget, queriesOf

/// A request to fence the node called `name`. `action` is reboot, off, or on for unfencing. Times are in milliseconds. This node may
/// not use the `barred` devices. The `succeeded` calls have been made already, possibly by other nodes, so no single node has to reach
/// all devices of a level.
///
/// - `undelayed`: the delays of the devices do not apply.
/// - `restoring`: an operator has requested this unfencing.
/// - `othersTried`: for an unfencing, whether all other members have had their turn; `None` if they get none.
/// - `needsConsent`: each call of `on` waits for `SwitchOnDecided`.
type Request = {
  name: text,
  action: text,
  timeout: int,
  delay: int,
  barred: set<text>,
  succeeded: set<Call>,
  undelayed: bool = false,
  restoring: bool = false,
  othersTried: bool? = None,
  needsConsent: bool = false
}

/// From the fence scheduler: it is this node's turn. The request stands until it is answered or withdrawn, or a new ring is installed.
signal FencingWanted(node: Node, request: Request)
signal FencingWithdrawn(node: Node)
/// The result of this node's attempt.
signal FencingOver(node: Node, action: text, done: bool, succeeded: set<Call>)
/// A node has reported on a new ring. `restarted`: its daemon is a different incarnation from the one last seen.
signal Rejoined(node: Node, restarted: bool)
/// A satellite has reported its state, and may soon run resources.
signal Reappeared(node: Node)
/// The devices have switched off a node that had returned during the attempt. That is no proof of fencing, but the node is probably
/// down.
signal SwitchedOffLate(node: Node)
/// A device has been called to reboot the node. Until `RebootSettled`, the controller starts nothing on a new incarnation of that node.
signal RebootBegan(node: Node)
signal RebootSettled(node: Node)
/// From the controller: the node has answered since the device reported its reboot.
signal TargetRuns(node: Node)
/// An attempt was abandoned after these devices had switched off their power supplies of the node.
signal LeftSwitchedOff(node: Node, devices: set<text>)
/// Asks the runtime for the target's levels and devices, from the CIB's text and the agents' metadata. `TopologyResult` is the answer.
signal QueryTopology as "Survey"(node: Node)
signal TopologyResult as "Surveyed"(node: Node, topology: Topology)
/// Asks the runtime to call a fence agent. `FenceAgentResult` is the result.
signal CallFenceAgent as "Shoot"(
  device: text,
  node: Node,
  name: text,
  action: text,
  timeout: int,
  undelayed: bool = false
)
/// `inconclusive`: `list` has failed and there is no earlier list, or `on` was not started because the consent to it had lapsed.
signal FenceAgentResult as "Shot"(device: text, node: Node, done: bool, inconclusive: bool = false)
/// To the runtime: the target has returned. A call that is waiting for its device's delay, or for its next try, fails instead.
signal CallRevoked(node: Node)
/// From `cluster/watchdog`: the nodes for which watchdog fencing is available as the last level.
signal SelfFencing(nodes: set<Node>)
/// To `cluster/watchdog`: wait, on this ring, until the node's watchdog has reset it. `ResetOver` is the result.
signal AwaitReset(node: Node)
signal ResetOver(node: Node, done: bool)

/// A call of `on` for `node`, which takes at most `timeout` milliseconds. If it is not `unfencing`, it completes a reboot.
type SwitchOn = { fencer: Node, node: Node, timeout: int, unfencing: bool }
/// To `fencer/consent`: the next call is `on`. `SwitchOnDecided` is the answer.
signal SwitchOnWanted(proposal: SwitchOn, deserted: bool)
signal SwitchOnDecided(node: Node, allowed: bool)
/// To `fencer/consent`: an attempt that has asked to call `on` has ended.
signal SwitchOnFinished(node: Node)
/// From `fencer/consent`: the targets for which a call of `on` may be in flight.
signal SwitchingOn(nodes: set<Node>)
/// From the fence scheduler: a member has fenced the node with these calls.
signal FencedBy(fencer: Node, node: Node, succeeded: set<Call>)
/// The fencing of the node waits for such a call.
signal FencingPostponed(node: Node)
/// From `fencer/consent`: `NotSwitchingOff` is due as soon as no attempt of this node has yet to switch the target off.
signal QuerySwitchingOff(proposal: SwitchOn)
signal NotSwitchingOff(proposal: SwitchOn)

/// Stands for watchdog fencing in `succeeded`. No resource can have this name.
const selfReset: Call = Call(device: "#watchdog", action: "reboot", required: true)

/// An attempt to fence one target.
///
/// - `calls`: the remaining calls of the current level. The first is in progress.
/// - `fallbacks`: the levels that have not been tried.
/// - `void`: the target may have run resources since the attempt began, so a success proves nothing.
/// - `revivable`: `Rejoined` may clear `void`. This is false once the target has restarted, or if there is a fabric device.
/// - `held`: the call in progress is a reboot, and the target has since shared rings only with nodes that knew of it. Even if the attempt
///   is void, the target has then started nothing since that reboot.
/// - `topology`: the target's levels and devices.
/// - `surveying`: the calls only ask which fabric devices know the target.
/// - `deserted`: the attempt may call `on`, and a member other than the target has left since it began.
type Attempt = {
  request: Request,
  calls: list<Call>,
  fallbacks: list<list<Call>>,
  void: bool,
  revivable: bool,
  held: bool,
  topology: Topology? = None,
  surveying: bool = false,
  deserted: bool = false
}

machine Fencer {
  state {
    /// The members of the current ring.
    currentMembers as "heard": set<Node> = {}
    /// The open requests, by target.
    wanted: map<Node, Request> = {}
    /// The attempts in progress, by target. They outlast rings, because fencing a member causes a new ring.
    attempts: map<Node, Attempt> = {}
    /// Held members whose reboot a device has reported, with the calls that succeeded. Each will either answer or be lost.
    rebooted: map<Node, set<Call>> = {}
    /// The nodes from the last `SelfFencing`.
    selfFencing: set<Node> = {}
  }
  /// The request's delay, from `priority-fencing-delay`.
  timer delay(node: Node) = 0s

  include cluster/fencer/unfencing
  include cluster/fencer/switching-on
  include cluster/fencer/split-levels

  on Regular(members) {
    for node in keys(wanted) { cancel delay(node) }
    wanted := {}
    queried := {}
    postponed := {}
    for node in keys(attempts) {
      // The target is a member, or may have been in a partition with the nodes that have joined.
      if node in members or not members subset currentMembers { attempts[node].void := true }
      if not members - { node } subset currentMembers { release(node) }
      if node in members - currentMembers { revoke(node) }
      if not currentMembers - { node } subset members and maySwitchOn(node) {
        attempts[node].deserted := true
      }
      // The nodes that have left may unfence the target between the calls of this level.
      if not currentMembers - { node } subset members and isClosingPorts(node) {
        attempts[node].void := true
      }
    }
    for node, calls in rebooted {
      if node not in members and members subset currentMembers {
        emit FencingOver(node, action: "reboot", done: true, succeeded: calls)
      }
      emit RebootSettled(node)
    }
    rebooted := {}
    currentMembers := members
  }

  /// Spares a target that has returned, unless it has lost a power supply already. `FencerDelayed` (cluster/models/fencer) checks that.
  routine revoke(node: Node) {
    let request = attempts[node].request
    when request.action != "on" and no c in request.succeeded: c.action == "off" else "the call has to complete"
    emit CallRevoked(node)
  }

  routine release(node: Node) {
    if attempts[node].held { emit RebootSettled(node) }
    attempts[node].held := false
  }
  on TargetRuns(node) {
    when node in rebooted else "no reboot awaits confirmation"
    rebooted := rebooted - { node }
    emit RebootSettled(node)
  }

  /// If the same daemon is still running, the reboot in progress has not happened yet. Its success will then come after everything that
  /// this daemon has done, so the attempt is valid again.
  on Rejoined(node, restarted) {
    when node in keys(attempts) else "this node is not fencing the target"
    attempts[node].revivable := attempts[node].revivable and not restarted
    if attempts[node].revivable and attempts[node].calls[0].action == "reboot" {
      attempts[node].void := false
    }
  }

  on Reappeared(node) {
    when node in keys(attempts) else "this node is not fencing the target"
    attempts[node].void := true
    release(node)
    revoke(node)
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
    when node in keys(wanted) else "the request is no longer open"
    when node not in keys(attempts) else "one attempt at a time"
    if wanted[node].delay > 0 {
      arm delay(node) for wanted[node].delay * 1ms
    } else {
      emit QueryTopology(node)
    }
  }
  on delay(node) { emit QueryTopology(node) }

  on TopologyResult(node, topology) {
    when node in keys(wanted) and node not in keys(attempts) else "a new ring was installed meanwhile"
    let request = wanted[node]
    if mustPostpone(node, topology) {
      postponed := postponed + { node }
      emit FencingPostponed(node)
      return
    }
    attempts[node] := Attempt(
      request: request,
      calls: [],
      fallbacks: plan(levelsOf(topology, request.action), request.action),
      void: false,
      revivable: no d in topology.devices: isFabric(d),
      held: false,
      topology: Some(topology)
    )
    if node in rebooted { emit RebootSettled(node) }
    rebooted := rebooted - { node }
    if request.action == "on" { survey(node) } else { nextLevel(node) }
  }

  fn plan(levels: list<list<Device>>, action: text): list<list<Call>> =
    [queriesOf(l) + callsOf(l, action) for l in levels]
  fn topologyFor(node: Node): Topology = attempts[node].topology ?? Topology(levels: [], devices: [])
  fn deviceOf(node: Node, name: text): Device = [d for d in topologyFor(node).devices where d.name == name][0]

  fn isBarred(node: Node, c: Call): bool {
    let request = attempts[node].request
    return c.device in request.barred or node != self and needsTarget(deviceOf(node, c.device), c.action)
  }

  /// Starts the next level, falls back on the watchdog after the last, or fails the attempt.
  routine nextLevel(node: Node) {
    let attempt = attempts[node]
    match first(attempt.fallbacks) {
      Some(level) where isWanted(node) and not attempt.void => {
        attempts[node].fallbacks := drop(attempt.fallbacks, 1)
        call(node, [c for c in level where c not in attempt.request.succeeded])
      }
      None where isWanted(node) and not attempt.void and attempt.request.action != "on" and node in selfFencing => {
        attempts := attempts - { node }
        answerQuery(node)
        emit AwaitReset(node)
      }
      _ => finish(node, false)
    }
  }
  /// Whether the attempt still answers an open request. An off also answers a request to reboot: a node that an operator switches off
  /// is lost before the device answers, and must not be rebooted because of that.
  fn isWanted(node: Node): bool =
    node in keys(wanted) and alsoAnswers(attempts[node].request.action, wanted[node].action)

  on SelfFencing(nodes) { selfFencing := nodes }
  on ResetOver(node, done) {
    when node in keys(wanted) and wanted[node].action != "on" else "the request was withdrawn"
    emit FencingOver(node, action: wanted[node].action, done: done, succeeded: if done then { selfReset } else {})
    wanted := wanted - { node }
  }

  /// Makes the next call of a level, or succeeds if none is left. A call of a barred device fails at once.
  routine call(node: Node, calls: list<Call>) {
    attempts[node].calls := calls
    match first(calls) {
      None => finish(node, true)
      Some(c) where isBarred(node, c) => emit FenceAgentResult(device: c.device, node: node, done: false)
      Some(c) where c.action == "on" and attempts[node].request.needsConsent => askConsent(node)
      Some(_) => callAgent(node)
    }
    answerQuery(node)
  }
  routine callAgent(node: Node) {
    let request = attempts[node].request
    let c = attempts[node].calls[0]
    attempts[node].held := c.action == "reboot" and attempts[node].revivable and not attempts[node].void
    if attempts[node].held { emit RebootBegan(node) }
    emit CallFenceAgent(
      device: c.device,
      node: node,
      name: request.name,
      action: c.action,
      timeout: request.timeout,
      undelayed: request.undelayed
    )
  }

  on FenceAgentResult(device, node, done, inconclusive) {
    when node in keys(attempts) and attempts[node].calls[0].device == device
      else "no call of this device is in progress"
    let calls = attempts[node].calls
    if done { attempts[node].request.succeeded := attempts[node].request.succeeded + { calls[0] } }
    if inconclusive and calls[0].action == "on" {
      call(node, calls)
    } else if inconclusive and calls[0].action == "list" and fallsBackOnStatus(deviceOf(node, device)) {
      call(node, [calls[0] with { action: "status" }] + drop(calls, 1))
    } else if attempts[node].surveying {
      continueSurvey(node, done)
    } else {
      continueLevel(node, done)
    }
  }
  routine continueLevel(node: Node, done: bool) {
    noteSupply(node, done)
    settleReboot(node, done)
    let attempt = attempts[node]
    let last = attempt.calls[0].required and no c in drop(attempt.calls, 1): c.required
    if done and last and attempt.void and attempt.request.action != "on" {
      emit SwitchedOffLate(node)
    }
    if done or not attempt.calls[0].required {
      let rest = drop(attempt.calls, 1)
      if attempt.void and exists c in rest: c.required { abandon(node) } else { call(node, rest) }
    } else {
      nextLevel(node)
    }
  }

  /// After the result of a call. The reboot of a held target counts as its fencing, at once if the target has left again. A target that
  /// is still a member stays held, because it may have been rebooted before or after it rejoined.
  routine settleReboot(node: Node, done: bool) {
    let late = done and attempts[node].held and attempts[node].void
    if late and node in currentMembers {
      rebooted[node] := attempts[node].request.succeeded
      attempts[node].held := false
    } else if late {
      attempts[node].void := false
    }
    release(node)
  }

  /// Ends a void attempt in the middle of a level. Power supplies that it has switched off stay off, as after a failed level: another
  /// node may be fencing the same target, and an `on` between its `off` calls would keep the target running.
  routine abandon(node: Node) {
    let devices = { c.device for c in attempts[node].request.succeeded where c.action == "off" }
    if devices != {} { emit LeftSwitchedOff(node, devices) }
    finish(node, false)
  }

  /// Ends an attempt. A valid success is reported even if the request was withdrawn. If an open request remains unanswered, a new
  /// attempt begins.
  routine finish(node: Node, done: bool) {
    let attempt = attempts[node]
    let answers = isWanted(node) and not attempt.void
    if answers or done and not attempt.void {
      emit FencingOver(node, action: attempt.request.action, done: done, succeeded: attempt.request.succeeded)
    }
    if node in proposing { emit SwitchOnFinished(node) }
    proposing := proposing - { node }
    attempts := attempts - { node }
    // A target that was switched off before this node's own unfencing may unfence itself afterwards (see `repeatFencings`).
    if attempt.request.action == "on" and currentMembers == { node } {
      for target in keys(attempts) { attempts[target].void := true }
    }
    answerQuery(node)
    if answers { wanted := wanted - { node } } else { begin(node) }
  }
}
