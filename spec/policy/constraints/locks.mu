/// Shutdown locks: a resource that was active on a node that shut down cleanly stays stopped until the node returns, instead of
/// moving. This implements shutdown-lock and shutdown-lock-limit. The CIB reader copies a lock from history into `#locked-*`.

use policy/actions/actions: ensureAction, taskKey
use policy/assign/node-scores: addNodeScore
use policy/unpack/resources: numberOf
use policy/scores: infinity
use policy/state: SchedulerState
use policy/values: textValue

/// Applies locks to primitives, except clone instances, parts of bundles, fence devices and connection resources.
fn applyShutdownLocks(inout work: SchedulerState) {
  if work.options.shutdownLock is Some(lockLimit) {
    for r in indices(work.resources) {
      let resource = work.resources[r]
      let single = resource.variant == Primitive and resource.number == None and resource.bundle == None
      if single and not resource.isFenceDevice and resource.remoteNode == None {
        work := applyShutdownLock(work, r, lockLimit)
      }
    }
  }
}

/// Locks a resource to the node of its recorded lock, or to its current node if that is shutting down. A recorded lock is cleared
/// when `lockLimit` seconds have passed or the resource is active again.
fn applyShutdownLock(work: SchedulerState, r: int, lockLimit: int): SchedulerState {
  let resource = work.resources[r]
  let since = numberOf(get(resource.meta, "#locked-since")) ?? 0
  let expired = resource.active != [] or lockLimit > 0 and work.cib.now > since + lockLimit
  return match first(
    [
      h
      for h in indices(work.nodes)
      where textValue(work.nodes[h].attributes, "#uname", "") == textValue(resource.meta, "#locked-to", "")
    ]
  ) {
    Some(h) =>
      if expired then ensureAction(work, r, taskKey(ClearHistory), Some(h), false).work else lockToNode(work, r, h)
    None => match first(resource.active) {
      Some(h) where size(resource.active) == 1 and work.nodes[h].shutdown and not work.nodes[h].unclean =>
        lockToNode(work, r, h)
      _ => work
    }
  }
}

/// Bans a resource from all nodes except the one it is locked to.
fn lockToNode(inout work: SchedulerState, r: int, lockNode: int) {
  work.resources[r].lock := Some(lockNode)
  for h in indices(work.nodes) {
    if h != lockNode { addNodeScore(work, r, h, -infinity, "shutdown-lock") }
  }
}
