/// Checks the guarantees of `cluster/properties` on recorded traces. A trace does not show the machines' real state, so these monitors
/// infer it from the agents' results.

use policy/ocf: taskDemote, taskMonitor, taskPromote, taskStart
use totem/recording: Unrecorded
use totem/types: Regular
use cluster/properties: Activity, Role, activated, deactivated, placesOf, withinLimit
use policy/unpack/resources: promotedMax
use policy/state: SchedulerState, topOf, stopped
use cluster/controller: ReadyToExit
use cluster/gate/confirmation: ConfirmationDecided
use cluster/messages: Announced, Finished, FirstCib, ApplyRequest, Planned, Replica
use cluster/outcomes: NodeHistory, lastAction
use cluster/recorded-roles: RecordedRole, isActiveRole, roleAfter
use cluster/fence-devices: providedBy
use cluster/fence-levels: Call
use policy/cib: Cib, OpHistoryEntry
use cluster/fencer: CallFenceAgent, FencingOver
use cluster/remote-executor: RemoteStarted

/// How many instances of each role may be active. Resources that do not require fencing are left out, because they may start before it.
fn limitsIn(work: SchedulerState): map<Role, int> {
  var limits: map<Role, int> = {}
  for r in indices(work.resources) {
    let resource = work.resources[r]
    let top = work.resources[topOf(work, r)]
    if resource.variant == Primitive
      and not resource.isFenceDevice
      and (resource.requires == Fencing or not work.options.fencing) {
      if top.variant != Clone { limits[Role(resource: resource.name, promoted: false)] := 1 }
      if top.promotable {
        limits[Role(resource: resource.name, promoted: true)] := promotedMax(work, topOf(work, r))
      }
    }
  }
  return limits
}

/// Whether fencing may leave a node running without its storage. Its resources then stay active, and do not count.
fn mayIsolate(cib: Cib): bool =
  exists r in cib.resources: r.class == "stonith" and providedBy(cib, r) == Some("unfencing")

/// Whether the agent has ended with a code that a working instance may give.
fn isSuccess(o: OpHistoryEntry): bool = isActiveRole(roleAfter(taskMonitor, o.status, o.code)) and not o.isLastFailure

signal ResumedController(own: NodeHistory, replica: Replica)
signal ResumedRemoteExecutor

/// A resource counts as active until its agent reports otherwise or its node is fenced, even after the daemon has exited.
monitor RecordedActivity {
  state {
    active: Activity = {}
    limits: map<Node, map<Role, int>> = {}
    /// The most recent limits of any member. They apply to satellites, which compute no transition.
    latest: map<Role, int> = {}
    fences: bool = true
    /// The nodes that have crashed before any plan showed whether the cluster fences.
    crashed: set<Node> = {}
    /// The nodes whose results are known only as far as a recorded member delivers them.
    unrecorded: set<Node> = {}
    /// What ran on the nodes that an operator has declared to be off. It counts again if such a daemon forms another ring.
    declaredOff: Activity = {}
    /// The part of `active` that a node has itself started or promoted. Only that counts where fencing isolates, since a node that merely
    /// finds a resource active may be isolated.
    begun: Activity = {}
    isolates: bool = false
    /// Whether the CIB has a device that provides unfencing, and whether its fencings are reboots.
    unfences: bool = false
    reboots: bool = true
    /// The daemons that a device may have cut off from their storage, and whether that is certain: with `stonith-action=off`, a power
    /// switch gets the same calls. What they start does not count, and `muster conform` names it.
    cutOff: map<Node, bool> = {}
    startedCutOff: map<text, map<Node, bool>> = {}
    /// What was active when its node's trace ended, and counts as ended only because unrecorded steps may have stopped or fenced it.
    presumedEnded: Activity = {}
    /// The starts that were within their limit only by that presumption, with the nodes concerned. `muster conform` names them.
    unproven: map<text, set<Node>> = {}
  }
  routine clear(node: Node) {
    presumedEnded := deactivated(presumedEnded, keys(presumedEnded), node)
    active := deactivated(active, keys(active), node)
    begun := deactivated(begun, keys(begun), node)
  }
  fn counted(role: Role): Activity =
    if isolates then { role: placesOf(active, role) & placesOf(begun, role) } else active
  routine clearAll(nodes: set<Node>) {
    for node in nodes { clear(node) }
  }
  routine presumeEnded() {
    let before = { r: placesOf(presumedEnded, r) + placesOf(active, r) for r in keys(presumedEnded) + keys(active) }
    clearAll(unrecorded)
    presumedEnded := {
      r: nodes - placesOf(active, r)
      for r, nodes in before
      where not nodes subset placesOf(active, r)
    }
  }
  /// The node may know of stops and fencings that no recorded member has delivered.
  routine recordedAgain(node: Node) {
    presumeEnded()
    unrecorded := unrecorded - { node }
  }

  on Planned(transition) at node {
    limits[node] := limitsIn(transition.work)
    latest := limits[node]
    isolates := isolates or transition.work.options.unfencing
    unfences := transition.work.options.unfencing
    reboots := transition.work.options.fenceAction == "reboot"
    fences := transition.work.options.startupFencing
    if not fences { clearAll(crashed) }
    crashed := {}
  }
  on Finished(job, ending) at node {
    let shown = roleAfter(job.task, ending.status, ending.code)
    when shown not in { NotShown, StillActive } else "the result does not show the resource's role"
    let started = Role(resource: job.name, promoted: false)
    let primary = started with { promoted: true }
    let role = if shown == Promoted then primary else started
    declaredOff := deactivated(declaredOff, { started, primary }, node)
    presumedEnded := deactivated(presumedEnded, { started, primary }, node)
    if shown == Inactive {
      active := deactivated(active, { started, primary }, node)
      begun := deactivated(begun, { started, primary }, node)
    } else {
      active := activated(deactivated(active, { primary }, node), role, node)
      let most = get(limits, node) ?? latest
      when job.task in { taskStart, taskPromote } and role in keys(most)
        else "the resource was only found active, or has no limit"
      if node in cutOff {
        startedCutOff[job.name] := (get(startedCutOff, job.name) ?? {}) + { node: cutOff[node] }
      }
      when node not in cutOff else "the resource cannot reach what it shares"
      begun := activated(begun, role, node)
      assert once: withinLimit(counted(role), role, most[role])
      if size(placesOf(counted(role), role) + placesOf(presumedEnded, role)) > most[role] and role in presumedEnded {
        unproven[job.name] := (get(unproven, job.name) ?? {}) + presumedEnded[role]
      }
    }
  }
  /// An agent's metadata may make a device a fabric device, whatever the CIB says. Such a device is never told to reboot.
  on CallFenceAgent(action) at node {
    if action in { "off", "on" } { isolates := true }
  }
  on FencingOver(node: target, action, done, succeeded) at node {
    when done else "the node is as it was"
    if action == "on" { cutOff := cutOff - { target } } else { fenced(target, node, succeeded) }
  }
  on Announced(msg, from) at node {
    match msg {
      // The fencer's own trace may be missing.
      Fenced(target, done, succeeded) where done => fenced(target, from, succeeded)
      Unfenced(target, done) where done => cutOff := cutOff - { target }
      OperationResult(job, _) where from in unrecorded => forget(from, job.name)
      RelayedReport(satellite, _, _) where satellite in unrecorded => clear(satellite)
      _ where msg is StatusReport(_, _, _) and from in unrecorded => presumeEnded()
      _ => ignore "the message ends no activity"
    }
  }
  /// A reboot through a fabric device is an `off` that no `on` follows.
  routine fenced(target: Node, fencer: Node, calls: set<Call>) {
    clear(target)
    if fencer in unrecorded { isolates := true }
    let actions = { c.action for c in calls }
    if "off" in actions and not actions meets { "on", "reboot" } {
      cutOff[target] := unfences or reboots
    }
  }
  routine forget(node: Node, resource: text) {
    presumedEnded := deactivated(presumedEnded, { r for r in keys(presumedEnded) where r.resource == resource }, node)
    active := deactivated(active, { r for r in keys(active) where r.resource == resource }, node)
  }
  on ApplyRequest(order) at node {
    when order is ConfirmFenced(target) else "the input does not report a fenced node"
    for role in [
      r
      for r, nodes in active
      where target in nodes and target not in unrecorded
    ] { declaredOff := activated(declaredOff, role, target) }
    clear(target)
  }
  on ConfirmationDecided(confirmation, instances) at node {
    let names = { i.name for i in instances }
    let ended = { r for r in keys(active) where r.resource in names and (r.promoted or confirmation.role == stopped) }
    active := deactivated(active, ended, confirmation.node)
  }
  on Regular at node {
    for role in [
      r
      for r, nodes in declaredOff
      where node in nodes and r in keys(latest)
    ] { assert reallyOff: withinLimit(activated(active, role, node), role, latest[role]) }
  }
  routine believeOff(node: Node) {
    declaredOff := deactivated(declaredOff, keys(declaredOff), node)
  }
  /// Without startup fencing, a trace does not show whether the machine went down with its daemon, so the monitor assumes that it did.
  on crash at node {
    if not fences { clear(node) }
    if limits == {} { crashed := crashed + { node } }
  }
  on Unrecorded at node {
    believeOff(node)
    unrecorded := unrecorded + { node }
    limits := limits - { node }
  }
  on FirstCib at node {
    cutOff := cutOff - { node }
    believeOff(node)
    if node in unrecorded { recordedAgain(node) }
  }
  on RemoteStarted at node {
    cutOff := cutOff - { node }
    if node in unrecorded { recordedAgain(node) }
  }
  on ResumedRemoteExecutor at node { recordedAgain(node) }
  on ResumedController(own, replica) at node {
    recordedAgain(node)
    latest := {}
    when replica.cluster.cib.quorate else "the node may have been fenced by isolation"
    for h in own.histories {
      if lastAction(h.entries) is Some(last)
        and last.task in { taskStart, taskPromote, taskDemote, taskMonitor }
        and forall o in h.entries: isSuccess(o) {
        active := activated(
          active,
          Role(resource: h.name, promoted: roleAfter(last.task, last.status, last.code) == Promoted),
          node
        )
      }
    }
  }
}

/// A daemon that outlives its fencing shows that the power was not cut. Fencing that only isolates is not checked.
monitor RecordedFencing {
  state {
    targets: set<Node> = {}
    /// The targets of `off`. Only a later `on` shows that their power was cut, and not their storage.
    switchedOff: set<Node> = {}
    /// The nodes that count as fenced although their daemon has not restarted, each with its fencer.
    survivors: map<Node, Node> = {}
    isolates: bool = false
  }
  on Planned(transition) at node {
    isolates := transition.work.options.unfencing or transition.work.options.fenceAction != "reboot"
  }
  on CallFenceAgent(node: target, action) at node {
    if action == "off" { switchedOff := switchedOff + { target } }
    if action == "reboot" or action == "on" and target in switchedOff {
      targets := targets + { target }
    }
  }
  on FencingOver(node: target, done) at node {
    if done and target in targets and not isolates { survivors[target] := node }
    targets := targets - { target }
    switchedOff := switchedOff - { target }
  }
  on FirstCib at node { started(node) }
  on RemoteStarted at node { started(node) }
  /// It may have restarted. Only the next plan shows how the cluster fences.
  on Unrecorded at node {
    started(node)
    isolates := true
  }
  routine started(node: Node) {
    targets := targets - { node }
    switchedOff := switchedOff - { node }
    survivors := survivors - { node }
  }
  on Regular(members) at node {
    assert staysAway: node not in keys(survivors) or survivors[node] not in members
  }
  on Finished(job, ending) at node {
    assert runsNothing:
      node not in keys(survivors)
        or job.interval == 0
        or not isActiveRole(roleAfter(job.task, ending.status, ending.code))
  }
  on ReadyToExit at node { assert neverExits: node not in keys(survivors) }
}
