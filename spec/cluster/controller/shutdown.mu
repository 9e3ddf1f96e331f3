/// The clean shutdown of a node.
///
/// `RequestShutdown` sets the node's `shutdown` attribute, so the scheduler stops its resources. The transition's `ShutDownNode` step
/// then submits a `Barrier`. When that is answered, all members have recorded the shutdown, and the daemon exits. If the shutdown is
/// blocked, the timer `escalation` makes the daemon exit uncleanly.

use policy/values: durationValue
use cluster/messages: Departing, SubmitRequest, RequestAnswered, ShutdownEscalated, Drain, shutdownBarrierId
use cluster/peers: asShutDown, activeIn

part of Controller {
  state {
    /// Local. The transition has completed this node's shutdown.
    released: bool = false
  }

  /// The shutdown timeout, like Pacemaker's `shutdown-escalation`.
  timer escalation = config.parting

  /// The shutdown has been neither completed nor escalated.
  fn isShuttingDown(): bool = armed(escalation)

  /// The `shutdown-escalation` property. A value that leaves no time for a stop counts as the default.
  fn patience(): duration {
    let given = durationValue(settings(), "shutdown-escalation", 0)
    return if given > 0 then given * 1ms else 1_200s
  }

  on SubmitRequest(order) {
    when order == RequestShutdown else "the request is not a shutdown"
    arm escalation for if activeIn(own) == [] then config.parting else patience()
  }

  /// Sets the node's `shutdown` attribute, so that the scheduler stops its resources. A node that the CIB lacks can exit at once.
  routine beginShutdown(node: Node) {
    match get(replica.cluster.hosts, node) {
      None => if node == self { emit Drain }
      Some(h) => {
        markShutdown(h)
        abortTransition("a node has asked to shut down")
        when node == self else "another node shuts down"
        arm escalation for patience()
      }
    }
  }

  /// The shutdown is escalated only if it is blocked. Actions in flight have their own timeouts.
  on escalation {
    if phase == Acting and underWay() {
      arm escalation
    } else {
      emit ShutdownEscalated
      emit Drain
    }
  }

  /// The `shutdownBarrierId` barrier has been answered, so the node can exit.
  on RequestAnswered(id) {
    when id == shutdownBarrierId else "the answer is for the runtime"
    cancel escalation
    emit Drain
  }

  /// The step `ShutDownNode`. While a migration may still arrive, the node cannot claim to run nothing. It then leaves uncleanly, and
  /// will be fenced.
  routine completeShutdown(h: int) {
    if exposed {
      when Some(h) == place() else "another node leaves"
      emit ShutdownEscalated
      emit Drain
      return
    }
    setHostState(h, asShutDown(replica.cluster.cib.nodes[h]))
    commandSatellite(h, Dismiss)
    when Some(h) == place() else "another node leaves"
    released := true
    emit Departing(vacant: activeIn(own) == [] and inherited == {} and holdersAmong({ self }) == {})
    emit SubmitRequest(id: shutdownBarrierId, order: Barrier)
  }
}
