/// Reads the entries of one operation history. `cluster/outcomes` describes and writes them.

use policy/ocf: taskPromote, effectiveExitCode, exitNotInstalled, exitNotRunning, exitOk, exitPromoted, showsHealthy,
  statusCancelled, statusDone, statusNotInstalled, statusPending, statusUnknown, taskAsyncmon, taskCompare, taskDemote,
  taskExpect, taskMonitor, taskNotify, taskReloadAgent, taskStart, taskStop
use policy/cib: OpHistoryEntry

fn isFailure(task: text, interval: int, expected: int, status: int, given: int): bool {
  let code = effectiveExitCode(given)
  let answered =
    task == taskMonitor and interval == 0 and (code == exitOk or code == exitNotRunning or code == exitPromoted)
  return status != statusDone or code != expected and not answered
}

/// Whether an entry shows a failure, as `failed` does for a result.
fn showsFailure(o: OpHistoryEntry): bool =
  o.status not in { statusUnknown, statusPending, statusCancelled }
    and isFailure(o.task, o.interval, o.expected, o.status, o.code)

/// Whether a task is an action in the sense above, if it is not recurring. The others leave the role as it is.
fn isAction(task: text): bool = task not in { taskNotify, taskReloadAgent, taskCompare, taskAsyncmon, taskExpect }

fn isActionEntry(o: OpHistoryEntry): bool = o.interval == 0 and not o.isLastFailure and isAction(o.task)

fn isMonitorEntry(o: OpHistoryEntry): bool = o.interval > 0 and not o.isLastFailure

fn lastAction(entries: list<OpHistoryEntry>): OpHistoryEntry? =
  last([o for o in entries where isActionEntry(o) and o.status != statusPending])

/// Whether a recurring monitor has found the resource running, as after a start by hand.
fn isSeenRunning(entries: list<OpHistoryEntry>): bool =
  exists o in entries: isMonitorEntry(o) and o.status == statusDone and showsHealthy(o.code)

/// Whether the last action has promoted the resource, or has found it promoted.
fn isSeenPromoted(entries: list<OpHistoryEntry>): bool = match lastAction(entries) {
  Some(o) => o.task == taskPromote or o.code == exitPromoted
  None => false
}

/// Whether the resource is running. A pending or failed stop counts as running, and a pending start does not.
fn runs(entries: list<OpHistoryEntry>): bool =
  isSeenRunning(entries)
    or match last(
      [o for o in entries where isActionEntry(o) and (o.status != statusPending or o.task != taskMonitor)]
    ) {
      None => false
      Some(o) =>
        if o.status != statusDone then o.task != taskMonitor and o.task != taskStart
        else if o.task == taskMonitor then showsHealthy(o.code)
        else o.task != taskStop or o.code != exitOk
    }

/// Whether the resource is running, or a failed or pending action may have left it running.
fn mayRun(entries: list<OpHistoryEntry>): bool =
  isSeenRunning(entries)
    or match last([o for o in entries where isActionEntry(o)]) {
      None => entries != []
      Some(o) =>
        o.status != statusNotInstalled
          and not (
            o.status == statusDone
              and (
                o.task == taskStop and o.code == exitOk
                  or o.task == taskMonitor and o.code in { exitNotInstalled, exitNotRunning }
              )
          )
    }

/// Whether the last action is a failed demotion.
fn mayStillBePromoted(entries: list<OpHistoryEntry>): bool = match lastAction(entries) {
  Some(o) => o.task == taskDemote and showsFailure(o)
  None => false
}
