/// Shutdown locks: a resource that was active on a node that shut down cleanly stays stopped until the node returns, instead of
/// moving. This implements shutdown-lock and shutdown-lock-limit.

use policy/actions/actions: act, plain
use policy/assign/node-scores: preferOne
use policy/unpack/resources: numberOf
use policy/scores: infinity
use policy/state: Work
use policy/values: word

/// Applies locks to primitives, except clone instances, parts of bundles, fence devices and connection resources.
fn withLocks(inout work: Work) {
  if work.options.shutdownLock is Some(lockLimit) {
    for r in indices(work.resources) {
      let resource = work.resources[r]
      let single = resource.sort == Primitive and resource.number == None and resource.bundle == None
      if single and not resource.device and resource.connects == None {
        work := withLock(work, r, lockLimit)
      }
    }
  }
}

/// Locks a resource to the node of its recorded lock, or to its current node if that is shutting down. A recorded lock is cleared
/// when `lockLimit` seconds have passed or the resource is active again.
fn withLock(work: Work, r: int, lockLimit: int): Work {
  let resource = work.resources[r]
  let since = numberOf(get(resource.meta, "#locked-since")) ?? 0
  let expired = resource.active != [] or lockLimit > 0 and work.cib.now > since + lockLimit
  return match first(
    [
      h
      for h in indices(work.hosts)
      where word(work.hosts[h].attributes, "#uname", "") == word(resource.meta, "#locked-to", "")
    ]
  ) {
    Some(h) => if expired then act(work, r, plain(ClearHistory), Some(h), false).work else locked(work, r, h)
    None => match first(resource.active) {
      Some(h) where size(resource.active) == 1 and work.hosts[h].shutdown and not work.hosts[h].unclean =>
        locked(work, r, h)
      _ => work
    }
  }
}

/// Bans a resource from all nodes except the one it is locked to.
fn locked(inout work: Work, r: int, lockNode: int) {
  work.resources[r].lock := Some(lockNode)
  for h in indices(work.hosts) {
    if h != lockNode { preferOne(work, r, h, -infinity, "shutdown-lock") }
  }
}
