/// Carries out the recovery that on-fail prescribes for a failure found in history (see unpack/failures.mu), and marks for
/// fencing the offline nodes on which resources are still active.

use policy/actions/actions: act, plain
use policy/assign/node-scores: prefer
use policy/unpack/remotes: lost
use policy/scores: infinity
use policy/state: Work, stopped

/// Applies an on-fail value to resource `r` on node `h`. `isActive` means that history shows it as active there.
fn remedied(inout work: Work, r: int, h: int, onFail: text, isActive: bool) {
  match onFail {
    "demote" => {
      work.resources[r].failed := true
      work := act(work, r, plain(Demote), Some(h), false).work
    }
    "fence" => work := lost(work, h, FailedThere(r))
    "reset" => disconnected(work, r, h, isActive)
    "container" => contained(work, r, h, isActive)
    "standby" => work.hosts[h] := work.hosts[h] with { standby: true, failStandby: true }
    "block" => {
      work.resources[r].managed := false
      work.resources[r].blocked := true
    }
    "ban" => prefer(work, r, Some(h), -infinity, "it failed there")
    "stop" => work.resources[r].next := stopped
    "restart" => {
      if isActive {
        work.resources[r].failed := true
        work.resources[r].stops := true
        work := act(work, r, plain(Stop), Some(h), false).work
      }
    }
    _ => ignore "all is well"
  }
}

/// Recovers a failed remote connection: the node is fenced and the connection is restarted, or left stopped if it has a
/// reconnect_interval.
fn disconnected(inout work: Work, r: int, h: int, isActive: bool) {
  work.resources[r].failed := true
  work.resources[r].stops := true
  if work.resources[r].connects is Some(n)
    and work.options.fencing
    and work.hosts[n].reach == Remote
    and not work.hosts[n].fenced {
    work := lost(work, n, ConnectionFailed)
  }
  if isActive { work := act(work, r, plain(Stop), Some(h), false).work }
  if work.resources[r].pause > 0 { work.resources[r].next := stopped }
}

/// Recovers a resource by restarting its container.
fn contained(inout work: Work, r: int, h: int, isActive: bool) {
  work.resources[r].failed := true
  work.resources[r].stops := true
  work := match work.resources[r].container {
    Some(c) =>
      if work.resources[r].bundle != None then work with { broken: append(work.broken, c) }
      else act(work, c, plain(Stop), Some(h), false).work
    None => if isActive then act(work, r, plain(Stop), Some(h), false).work else work
  }
}

/// Handles a resource that is active on an offline node. A guest is recovered through its container, and any other node is fenced
/// if fencing is enabled.
fn withLoss(inout work: Work, r: int, h: int) {
  match work.hosts[h].reach {
    Guest => {
      work.resources[r].failed := true
      work.resources[r].stops := true
      work := lost(work, h, ActiveThere(r, false))
    }
    _ => {
      if work.options.fencing {
        let fails = match work.hosts[h].connection {
          Some(c) => work.resources[c].failed
          None => true
        }
        // If the connection has not failed, it may be recovered on another node, which makes the fencing unnecessary.
        if not fails { work.hosts[h].heard := false }
        work := lost(work, h, ActiveThere(r, not fails))
      }
    }
  }
}
