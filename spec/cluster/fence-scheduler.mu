/// Decides which member fences a target. The members try in turn, because a device may be reachable from some nodes only.
///
/// Every member receives the same requests (`FencingNeeded`, `FencingOrdered`) and builds the same list of fencers. The first of them
/// passes the request to its `Fencer`, and multicasts the result (`Fenced` or `Unfenced`). All members see a failure at the same point
/// of the total order, and the next one takes over. When all have failed, the round restarts after a pause.
///
/// `ClusterOneFencer` (cluster/models/combined-faults) checks that resources recover although a member cannot reach the device
/// (`recovers`), and `ClusterSplitLevel` checks the same for a level of two devices.

use totem/types: Ring, Regular
use cluster/messages: Announce, Announced, FencingNeeded, FencingOrdered
use cluster/fence-levels: Call
use cluster/fencer: Request, FencingWanted, FencingWithdrawn, FencingOver, Rejoined, Reappeared

/// Every member has tried and failed. `retry` is the pause before the next round, or 0 if only an operator requested the fencing.
signal FencingFailed(node: Node, action: text, fencers: list<Node>, retry: duration)

/// The progress of one fencing. `fencers` lists the members still to try, and the first has its turn. `succeeded` holds the device
/// calls that have succeeded in this round. `failed`: a whole round has failed.
type Rotation = { request: Request, fencers: list<Node>, succeeded: set<Call>, failed: bool }

machine FenceScheduler {
  config {
    /// The pause between two rounds.
    pause: duration = 10s
  }
  state {
    /// The current ring.
    formed: Ring? = None
    /// Its members.
    joined: set<Node> = {}
    /// The `since` in each node's last status report, to detect a restart of its daemon.
    incarnations: map<Node, int> = {}
    /// The fencing that the transition waits for, by target.
    needed: map<Node, Request> = {}
    /// The fencing that operators have requested, by target. It takes precedence over `needed`, and gets only one round.
    ordered: map<Node, Request> = {}
    /// The fencing in progress, by target.
    rotations: map<Node, Rotation> = {}
    /// For each target, a member that was already rebooting it when this ring formed.
    rebooters: map<Node, Node> = {}
    /// The targets that this node has fenced on this ring, until that result is delivered.
    undelivered: set<Node> = {}
  }
  timer retry(node: Node) = config.pause

  on Regular(ring, members) {
    formed := Some(ring)
    for node in keys(rotations) { cancel retry(node) }
    needed := {}
    ordered := {}
    rotations := {}
    rebooters := {}
    undelivered := {}
    joined := members
  }

  /// The order in which members try. The target comes last, because it could not report its own success and would be fenced again. A
  /// member unfences itself, as disk reservations require. A member that is already rebooting the target comes first.
  fn fencersOf(node: Node, action: text): list<Node> =
    if action == "on" and node in joined then [node]
    else [n for n in joined by n == node, get(rebooters, node) != Some(n), n]

  on FencingNeeded(requests) {
    needed := requests
    reconcile()
  }
  on FencingOrdered(node, request) {
    ordered[node] := request
    reconcile()
  }
  /// A satellite's return ends an operator's request, as a new ring does for a member. Otherwise a satellite that boots faster than its
  /// device answers would be rebooted for ever.
  on Reappeared(node) {
    if node in keys(ordered) { endOrder(node) }
  }
  routine endOrder(node: Node) {
    ordered := ordered - { node }
    reconcile()
  }

  /// Starts and withdraws rotations so that they match the requests.
  routine reconcile() {
    let requests = needed + ordered
    for node, rotation in rotations {
      if node not in keys(requests) or requests[node].action != rotation.request.action {
        rotations := rotations - { node }
        cancel retry(node)
        emit FencingWithdrawn(node)
      }
    }
    for node, request in requests {
      if node in keys(rotations) {
        rotations[node].request := request
      } else {
        rotations[node] := Rotation(
          request: request,
          fencers: fencersOf(node, request.action),
          succeeded: {},
          failed: false
        )
        takeTurn(node, request.delay)
      }
    }
  }

  routine takeTurn(node: Node, delay: int) {
    let rotation = rotations[node]
    when rotation.fencers[0] == self else "another member has its turn"
    when node not in undelivered else "the target has just been fenced, and that result will end the request"
    emit FencingWanted(node, request: rotation.request with { delay: delay, succeeded: rotation.succeeded })
  }
  on retry(node) { takeTurn(node, 0) }

  on FencingOver(node, action, done, succeeded) {
    if done and action != "on" { undelivered := undelivered + { node } }
    emit Announce(
      msg: if action == "on" then Unfenced(node, done: done) else Fenced(node, done: done, succeeded: succeeded)
    )
  }

  on Announced(msg, from) {
    if msg is Fenced(node, done, _) and done and from == self {
      undelivered := undelivered - { node }
    }
    match msg {
      Fenced(node, done, succeeded) where not done => passOn(node, from, succeeded)
      Fenced(node, _, _) where node in keys(ordered) => {
        needed := needed - { node }
        endOrder(node)
      }
      Unfenced(node, done) where not done => passOn(node, from, {})
      StateReport(ring, report) where Some(ring) == formed => {
        emit Rejoined(node: from, restarted: get(incarnations, from) != Some(report.since))
        incarnations[from] := report.since
        rebooters := rebooters + { target: from for target in keys(report.rebooting) }
      }
      _ => ignore "the message is for another machine"
    }
  }

  /// Gives the turn to the next member after a failure, or ends the round.
  routine passOn(node: Node, from: Node, succeeded: set<Call>) {
    when node in keys(rotations) and rotations[node].fencers[0] == from else "the request was withdrawn"
    let rotation = rotations[node]
    let all = fencersOf(node, rotation.request.action)
    // If this attempt got further in a level, members that failed at an earlier device of it may now be able to complete it.
    let rest =
      if succeeded subset rotation.succeeded then drop(rotation.fencers, 1) else [n for n in all where n != from]
    if rest == [] {
      rotations[node] := rotation with { fencers: all, succeeded: {}, failed: true }
      let pause = if node in keys(needed) then config.pause else 0s
      emit FencingFailed(node, action: rotation.request.action, fencers: all, retry: pause)
      if all[0] == self { arm retry(node) }
      if node in keys(ordered) { endOrder(node) }
    } else {
      rotations[node] := rotation with { fencers: rest, succeeded: rotation.succeeded + succeeded }
      takeTurn(node, 0)
    }
  }
}
