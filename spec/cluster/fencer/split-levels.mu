/// Completes a reboot whose power supplies were switched off by different members.
///
/// The member that completes the level may not reach them all. It names the others in its result, and each is switched on by the member
/// that switched it off. `SplitReboot` (cluster/models/fence-consent) checks that.

use cluster/fence-levels: Call
use cluster/fencer: Attempt, FencedBy

part of Fencer {
  state {
    /// For each target, an attempt with the calls that would undo this node's calls of `off`. It is void, because it proves nothing.
    undoing: map<Node, Attempt> = {}
  }

  /// This entry of `succeeded` means that the device is still to be switched on.
  fn leftOff(device: text): Call = Call(device: device, action: "#left-off", required: false)

  /// Called with the result of the current call.
  routine noteSupply(node: Node, done: bool) {
    let attempt = attempts[node]
    let restore = Call(device: attempt.calls[0].device, action: "on", required: false)
    when attempt.request.needsConsent and restore in attempt.calls else "the level does not switch the device on again"
    if done and attempt.calls[0].action == "off" {
      let earlier = if node in undoing and undoing[node].topology == attempt.topology then undoing[node].calls else []
      undoing[node] := attempt with {
        calls: [c for c in attempt.calls where c in earlier or c == restore]
          + [c for c in earlier where c not in attempt.calls],
        fallbacks: [],
        void: true,
        deserted: true
      }
    } else if not done and attempt.calls[0] == restore {
      attempts[node].request.succeeded := attempt.request.succeeded + { leftOff(restore.device) }
    }
  }

  on FencedBy(fencer, node, succeeded) {
    when get(undoing, node) is Some(attempt) else "this node has switched off no supply"
    undoing := undoing - { node }
    let calls = [c for c in attempt.calls where leftOff(c.device) in succeeded]
    when calls != [] and fencer != self and node not in attempts else "nothing is left for this node to do"
    attempts[node] := attempt
    call(node, calls)
  }
}
