/// Reads the role of an instance from the result of its agent. Every reader of traces uses this: the monitors of `muster conform`, its
/// check across sites, and the history of an incident. No daemon decides by it.

use policy/ocf: effectiveExitCode, exitNotRunning, exitOk, exitPromoted, statusDone, taskDemote, taskMigrateFrom,
  taskMonitor, taskPromote, taskReloadAgent, taskStart, taskStop

/// The action that agents before OCF 1.1 have in place of `reload-agent`.
const reload: text = "reload"

/// `StillActive`: the instance works in the role that it had before.
type RecordedRole = NotShown | Inactive | StillActive | Unpromoted | Promoted

/// A degraded instance has its role like a healthy one. A failure shows no role.
fn roleAfter(task: text, status: int, given: int): RecordedRole {
  let code = effectiveExitCode(given)
  let isReload = task in { reload, taskReloadAgent }
  let setsRole = task in { taskStart, taskPromote, taskDemote, taskMigrateFrom, taskMonitor }
  if status != statusDone or not (setsRole or isReload or task == taskStop) { return NotShown }
  if code == exitNotRunning or task == taskStop and code == exitOk { return Inactive }
  if task == taskStop or code not in { exitOk, exitPromoted } { return NotShown }
  if code == exitPromoted or task == taskPromote { return Promoted }
  return if isReload then StillActive else Unpromoted
}

fn isActiveRole(role: RecordedRole): bool = role != NotShown and role != Inactive
