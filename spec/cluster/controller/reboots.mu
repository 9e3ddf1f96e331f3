/// Keeps resources off a node that has restarted and rejoined while a device is still rebooting it.
///
/// The device may have caused that restart, or may still cause another. The node is therefore treated as in standby until the call has
/// ended, and until the node has answered afterwards. If it is lost instead, it has run nothing since the reboot, so the call counts as
/// its fencing, and it is not fenced a second time. `FencedOnce` (cluster/models/ordinary-day) checks this as `fencedOnce` and `once`.

use cluster/fencer: RebootBegan, RebootSettled, SwitchedOffLate
use cluster/messages: Announce, nodesBeingRebooted

part of Controller {
  state {
    /// Local. The nodes that this node's fencer may be rebooting, each with the sequence number of the ring on which it called the device.
    rebooting: map<Node, int> = {}
  }

  on RebootBegan(node) { rebooting[node] := ring.seq }
  on SwitchedOffLate(node) {
    when node in rebooting and node in members else "no reboot of a member awaits confirmation"
    emit Announce(msg: RebootReported(ring, node: node))
  }
  on RebootSettled(node) {
    if get(rebooting, node) ?? ring.seq < ring.seq and node in members {
      emit Announce(msg: RebootOver(node))
    }
    rebooting := rebooting - { node }
  }

  routine answerReboot(node: Node, fencer: Node) {
    if node == self { emit Announce(msg: StillRunning(ring, fencer: fencer)) }
  }
  routine endReboot(node: Node, fencer: Node) {
    if node in nodesBeingRebooted(reports) { abortTransition("a member may run resources again") }
    amendRebooting(fencer, node)
  }
}
