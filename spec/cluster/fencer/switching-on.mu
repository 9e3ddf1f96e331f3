/// The fencer's side of `fencer/consent`. It waits for consent before each call of `on`, withholds its own consent while it switches the
/// target off, and begins no attempt that another node's `on` could defeat.

use cluster/fence-levels: Topology, isFabric, levelsOf
use cluster/fencer: NotSwitchingOff, QuerySwitchingOff, QueryTopology, SwitchingOn, SwitchOn, SwitchOnDecided,
  SwitchOnWanted, LeftSwitchedOff

part of Fencer {
  state {
    /// The targets of the attempts that have asked for consent.
    proposing: set<Node> = {}
    /// The nodes from the last `SwitchingOn`, and those of them whose fencing waits.
    switchingOn: set<Node> = {}
    postponed: set<Node> = {}
    /// The queries for which `NotSwitchingOff` is due.
    queried: set<SwitchOn> = {}
  }

  fn maySwitchOn(node: Node): bool {
    let attempt = attempts[node]
    return
      attempt.request.needsConsent
        and exists level in [attempt.calls] + attempt.fallbacks: exists c in level: c.action == "on"
  }

  fn isClosingPorts(node: Node): bool =
    exists c in toSet(attempts[node].calls) + attempts[node].request.succeeded:
      c.action == "off" and exists d in topologyFor(node).devices: d.name == c.device and isFabric(d)

  routine askConsent(node: Node) {
    let attempt = attempts[node]
    proposing := proposing + { node }
    let timeout = deviceOf(node, attempt.calls[0].device).onTimeout ?? attempt.request.timeout
    let proposal = SwitchOn(fencer: self, node: node, timeout: timeout, unfencing: attempt.request.action == "on")
    emit SwitchOnWanted(proposal, deserted: attempt.deserted)
  }
  /// An unfencing ends with its request, because the target may have been fenced since.
  on SwitchOnDecided(node, allowed) {
    let attempt = attempts[node]
    let unfencing = attempt.request.action == "on"
    if allowed and (not unfencing or isWanted(node) and not attempt.void) {
      callAgent(node)
    } else if unfencing {
      finish(node, false)
    } else {
      emit LeftSwitchedOff(node, devices: { c.device for c in attempt.calls })
      finish(node, true)
    }
  }

  on QuerySwitchingOff(proposal) {
    queried := queried + { proposal }
    answerQuery(proposal.node)
  }
  routine answerQuery(node: Node) {
    for proposal in { p for p in queried where p.node == node and not isSwitchingOff(node, p.unfencing) } {
      queried := queried - { proposal }
      emit NotSwitchingOff(proposal)
    }
  }
  /// An unfencing also waits while the power is restored, because only the result of the attempt withdraws it.
  fn isSwitchingOff(node: Node, unfencing: bool): bool =
    node in attempts
      and attempts[node].request.action != "on"
      and (unfencing or exists c in attempts[node].calls: c.required)

  /// A single power switch resets the target, whatever other calls are in flight.
  fn mustPostpone(node: Node, topology: Topology): bool =
    node in switchingOn
      and wanted[node].action != "on"
      and exists l in levelsOf(topology, "off"): size(l) > 1 or isFabric(l[0])

  on SwitchingOn(nodes) {
    switchingOn := nodes
    for node, request in wanted & nodes {
      if request.action != "on" { wanted[node].succeeded := {} }
    }
    for node in postponed - nodes {
      if node in wanted { emit QueryTopology(node) }
    }
    postponed := postponed & nodes
  }
}
