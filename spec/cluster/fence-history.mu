/// The fencing history, as in `stonith_admin --history`, and the answers to operators' fencing requests.
///
/// The node that executed a fencing multicasts the result (`FencingEnded`). On each new ring, the members multicast and merge their
/// histories (`FenceHistorySync`). As in Pacemaker, the history is not stored, and lasts as long as any node runs. `FenceHistories`
/// (cluster/models/fence-history) checks that the members of a ring have the same history (`sameHistory`), and that its size is limited
/// (`bounded`).

use totem/types: Regular, SyncDone
use cluster/messages: Announce, Announced, FencingNeeded, FencingOrdered, ApplyRequest
use cluster/fence-events: FenceEvent, FenceMethod, retained
use cluster/fence-scheduler: FencingFailed, UnfencingOverruled
use cluster/fencer: FencingOver, QueryTopology, selfReset

/// Asks the runtime to set an event's time. `EventDated` is the answer.
signal DateEvent(event: FenceEvent)
signal EventDated(event: FenceEvent)

/// `Rebooted`: the node was rebooted although the request was for off. `AllFailed`: every member tried and failed. `Interrupted`: a new
/// ring includes the target before the result is known. The request is not repeated there, because that could fence the target twice.
/// An unfencing is interrupted by any new ring, and by a fencing of its target. `Dropped`: a new ring has ended the request, and
/// has not needed that fencing itself, for example because the target has shut down cleanly.
type FenceOutcome = AsOrdered | Rebooted | AllFailed | Interrupted | Dropped
/// To the runtime: the outcome of a request that an operator made on this node.
signal FenceAnswer(node: Node, outcome: FenceOutcome)

machine FenceHistory {
  config {
    /// How many successes, and how many failures, are retained.
    most: int = 100
  }
  state {
    /// The history.
    events: set<FenceEvent> = {}
    /// For each target of an operator's open request, the node on which the request was made.
    origins: map<Node, Node> = {}
    /// The same, as it was when this node's own attempt began. An attempt can outlast the ring.
    attempted: map<Node, Node> = {}
    /// Like `origins`, for requests to unfence.
    unfencingOrigins: map<Node, Node> = {}
    /// For each target, the action for which an operator on this node is waiting.
    awaited: map<Node, text> = {}
    /// The timeouts of those requests.
    timeouts: map<Node, duration> = {}
    /// Their targets, if a new ring has ended the request.
    unordered: set<Node> = {}
  }
  /// Runs while the ring does not fence such a target. An attempt of the earlier ring may still succeed in this time.
  timer lateResult(node: Node) = 60s

  on Regular(members) {
    origins := origins - members
    unfencingOrigins := {}
    for node, action in awaited {
      if node in members or action == "on" { conclude(node, Interrupted) }
    }
    unordered := keys(awaited)
    awaitLateResults({})
  }
  on FencingNeeded(requests) { awaitLateResults({ n for n, r in requests where r.action != "on" }) }
  routine awaitLateResults(needed: set<Node>) {
    for node in unordered {
      if node in needed {
        cancel lateResult(node)
      } else if not armed(lateResult(node)) {
        arm lateResult(node) for timeouts[node]
      }
    }
  }
  on lateResult(node) { conclude(node, Dropped) }
  on UnfencingOverruled(node) {
    unfencingOrigins := unfencingOrigins - { node }
    if get(awaited, node) == Some("on") { conclude(node, Interrupted) }
  }
  on SyncDone {
    if events != {} { emit Announce(msg: FenceHistorySync(events)) }
  }

  on FencingOrdered(node, request, origin) {
    if request.action == "on" { unfencingOrigins[node] := origin } else { origins[node] := origin }
    if origin == self {
      awaited[node] := request.action
      timeouts[node] := request.timeout * 1ms
    }
    if request.action != "on" { forgetLateResult(node) }
  }
  on QueryTopology(node) { attempted := attempted - { node } + origins & { node } }

  on FencingOver(node, action, done, succeeded) {
    when done else "the next member tries"
    if selfReset in succeeded {
      record(node, "reboot", get(attempted, node), ByWatchdog, true)
    } else {
      record(node, action, get(if action == "on" then unfencingOrigins else attempted, node), ByDevice, true)
    }
  }
  on FencingFailed(node, action, fencers) {
    if fencers[0] == self {
      record(node, action, get(if action == "on" then unfencingOrigins else origins, node), ByDevice, false)
    }
    origins := origins - { node }
  }
  on ApplyRequest(order, from) {
    when order is ConfirmFenced(node) and from == self
      else "the request is not a fencing confirmation made on this node"
    record(node, "off", Some(self), ByOperator, true)
  }

  routine record(target: Node, action: text, origin: Node?, means: FenceMethod, done: bool) {
    let number = max([0] + [e.number for e in events]) + 1
    emit DateEvent(
      event: FenceEvent(
        number: number,
        target: target,
        action: action,
        executor: self,
        origin: origin,
        means: means,
        done: done,
        at: 0
      )
    )
  }
  /// The event is added locally at once, because the multicast may be lost in a membership change.
  on EventDated(event) {
    merge({ event })
    emit Announce(msg: FencingEnded(event))
  }

  on Announced(msg) {
    match msg {
      FenceHistorySync(theirs) => merge(theirs)
      FencingEnded(event) => {
        merge({ event })
        unfencingOrigins := unfencingOrigins - { event.target }
        if get(awaited, event.target) == Some("on") {
          conclude(
            event.target,
            if event.action != "on" then Interrupted else if event.done then AsOrdered else AllFailed
          )
        }
        when event.action != "on" else "an unfencing answers no request to fence"
        if event.done { origins := origins - { event.target } }
        let undone = event.action == "reboot" and get(awaited, event.target) == Some("off")
        conclude(event.target, if not event.done then AllFailed else if undone then Rebooted else AsOrdered)
      }
      _ => ignore "the message is for another machine"
    }
  }

  routine merge(more: set<FenceEvent>) {
    when not more subset events else "nothing is new"
    events := retained(events + more, config.most)
  }
  /// Answers the local operator, if one is waiting.
  routine conclude(node: Node, outcome: FenceOutcome) {
    when node in keys(awaited) else "no operator on this node waits for the result"
    awaited := awaited - { node }
    timeouts := timeouts - { node }
    forgetLateResult(node)
    emit FenceAnswer(node, outcome: outcome)
  }
  routine forgetLateResult(node: Node) {
    unordered := unordered - { node }
    cancel lateResult(node)
  }
}
