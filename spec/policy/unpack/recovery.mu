/// Carries out the recovery that on-fail prescribes for a failure found in history (see unpack/failures.mu), and marks for
/// fencing the offline nodes on which resources are still active.

use policy/actions/actions: ensureAction, taskKey
use policy/assign/node-scores: addScore
use policy/unpack/remotes: markUnclean
use policy/scores: infinity
use policy/state: SchedulerState, stopped

/// Applies an on-fail value to resource `r` on node `h`. `isActive` means that history shows it as active there. The internal
/// values are reset (for a failed remote connection), container (restart-container) and ban (migrate).
fn applyOnFail(inout work: SchedulerState, r: int, h: int, onFail: text, isActive: bool) {
  match onFail {
    "demote" => {
      work.resources[r].failed := true
      work := ensureAction(work, r, taskKey(Demote), Some(h), false).work
    }
    "fence" => work := markUnclean(work, h, FailedThere(r))
    "reset" => recoverConnection(work, r, h, isActive)
    "container" => recoverContainer(work, r, h, isActive)
    "standby" => work.nodes[h] := work.nodes[h] with { standby: true, failStandby: true }
    "block" => {
      work.resources[r].managed := false
      work.resources[r].blocked := true
    }
    "ban" => addScore(work, r, Some(h), -infinity, "it failed there")
    "stop" => work.resources[r].nextRole := stopped
    "restart" => {
      if isActive {
        work.resources[r].failed := true
        work.resources[r].stopIfFailed := true
        work := ensureAction(work, r, taskKey(Stop), Some(h), false).work
      }
    }
    _ => ignore "all is well"
  }
}

/// Recovers a failed remote connection: the node is fenced and the connection is restarted, or left stopped if it has a
/// reconnect_interval.
fn recoverConnection(inout work: SchedulerState, r: int, h: int, isActive: bool) {
  work.resources[r].failed := true
  work.resources[r].stopIfFailed := true
  if work.resources[r].remoteNode is Some(n)
    and work.options.fencing
    and work.nodes[n].kind == Remote
    and not work.nodes[n].fenced {
    work := markUnclean(work, n, ConnectionFailed)
  }
  if isActive { work := ensureAction(work, r, taskKey(Stop), Some(h), false).work }
  if work.resources[r].reconnectInterval > 0 { work.resources[r].nextRole := stopped }
}

/// Recovers a resource by restarting its container.
fn recoverContainer(inout work: SchedulerState, r: int, h: int, isActive: bool) {
  work.resources[r].failed := true
  work.resources[r].stopIfFailed := true
  work := match work.resources[r].container {
    Some(c) =>
      if work.resources[r].bundle != None then work with { containersToStop: append(work.containersToStop, c) }
      else ensureAction(work, c, taskKey(Stop), Some(h), false).work
    None => if isActive then ensureAction(work, r, taskKey(Stop), Some(h), false).work else work
  }
}

/// Handles a resource that is active on an offline node. A guest is recovered through its container, and any other node is fenced
/// if fencing is enabled.
fn recoverFromOfflineNode(inout work: SchedulerState, r: int, h: int) {
  match work.nodes[h].kind {
    Guest => {
      work.resources[r].failed := true
      work.resources[r].stopIfFailed := true
      work := markUnclean(work, h, ActiveThere(r, false))
    }
    _ => {
      if work.options.fencing {
        let fails = match work.nodes[h].connection {
          Some(c) => work.resources[c].failed
          None => true
        }
        // If the connection has not failed, it may be recovered on another node, which makes the fencing unnecessary.
        if not fails { work.nodes[h].seen := false }
        work := markUnclean(work, h, ActiveThere(r, not fails))
      }
    }
  }
}
