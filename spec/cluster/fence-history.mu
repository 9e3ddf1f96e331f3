/// The fencing history, and the answer to an operator who fences a node. Executors announce their results, and on each new ring the members
/// merge what they know. As in Pacemaker it is not stored: it lasts while any node runs.

use types: Regular, SyncDone
use cluster: Announce, Announced, FencingOrdered, Obey
use cluster/fence-events: FenceEvent, Means, retained
use cluster/fence-scheduler: FencingFailed
use cluster/fencer: FencingOver, Survey, selfReset

/// To the host: what time is it? And back.
signal DateEvent(event: FenceEvent)
signal EventDated(event: FenceEvent)

/// `Rebooted`: though it was to stay off. `Interrupted`: by a new ring, on which the order is not repeated, lest it fence twice.
type FenceOutcome = AsOrdered | Rebooted | AllFailed | Interrupted
signal FenceAnswer(node: Node, outcome: FenceOutcome)

machine FenceHistory {
  config {
    most: int = 100
  }
  state {
    events: set<FenceEvent> = {}
    /// By target: where its fencing was ordered on this ring; the same for this node's attempt, which outlasts rings.
    origins: map<Node, Node> = {}
    attempted: map<Node, Node> = {}
    /// By target, the action that an operator on this node waits for.
    awaited: map<Node, text> = {}
  }

  on Regular(members) {
    origins := origins - members
    for node in keys(awaited) & members { conclude(node, Interrupted) }
  }
  on SyncDone {
    if events != {} { emit Announce(word: KnowsFencings(events)) }
  }

  on FencingOrdered(node, request, origin) {
    origins[node] := origin
    if origin == self { awaited[node] := request.action }
  }
  on Survey(node) { attempted := attempted - { node } + origins & { node } }

  on FencingOver(node, action, done, succeeded) {
    when done else "the next member tries"
    if selfReset in succeeded {
      record(node, "reboot", get(attempted, node), ByWatchdog, true)
    } else {
      record(node, action, get(attempted, node), ByDevice, true)
    }
  }
  on FencingFailed(node, action, fencers) {
    if fencers[0] == self { record(node, action, get(origins, node), ByDevice, false) }
    origins := origins - { node }
  }
  on Obey(order, from) {
    match order {
      ConfirmFenced(node) where from == self => record(node, "off", Some(self), ByOperator, true)
      _ => ignore "it is no result of this node"
    }
  }

  routine record(target: Node, action: text, origin: Node?, means: Means, done: bool) {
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
  /// It is kept at once, since the announcement may be lost with the ring.
  on EventDated(event) {
    merge({ event })
    emit Announce(word: FencingEnded(event))
  }

  on Announced(word) {
    match word {
      KnowsFencings(theirs) => merge(theirs)
      FencingEnded(event) => {
        merge({ event })
        when event.action != "on" else "nobody orders unfencing"
        if event.done { origins := origins - { event.target } }
        let undone = event.action == "reboot" and get(awaited, event.target) == Some("off")
        conclude(event.target, if not event.done then AllFailed else if undone then Rebooted else AsOrdered)
      }
      _ => ignore "it is for another machine"
    }
  }

  routine merge(more: set<FenceEvent>) {
    when not more subset events else "nothing is new"
    events := retained(events + more, config.most)
  }
  routine conclude(node: Node, outcome: FenceOutcome) {
    when node in keys(awaited) else "nobody waits here"
    awaited := awaited - { node }
    emit FenceAnswer(node, outcome: outcome)
  }
}
