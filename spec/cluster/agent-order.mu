/// When a node's agents run. The actions of one resource run one at a time, in the order of their arrival, and behind any action that an
/// earlier incarnation has left running. These functions decide the exceptions, and how many actions of different resources begin at once.

use policy/ocf: exitError, exitFailedPromoted, exitOk, taskMigrateFrom, taskMigrateTo, taskDemote, taskMonitor,
  taskNotify, taskPromote, taskStart, taskStop

/// Whether a task cancels the recurring monitors of its resource instead of waiting for them. Otherwise a hanging monitor would delay
/// the stop that recovers from it.
fn interruptsMonitors(task: text): bool = task == taskStop or task == taskDemote

/// The time that an interrupted monitor has left to exit by itself. A monitor that finds a failure often writes a node attribute first,
/// and that write can cause the stop. Killing the monitor at once would lose the failure.
fn interruptionDelay(): duration = 500ms

/// Stops and demotions may have a deadline, and they wait for notifications.
fn isUrgent(task: text): bool = interruptsMonitors(task) or task == taskNotify

/// Whether a call that has not begun is withdrawn if its right ends (see `cluster/controller/withdrawals`).
fn isWithdrawable(task: text): bool = task == taskStart or task == taskPromote

/// A node that starts a hundred agents at once loses its token. But a slow agent mostly sleeps, and must not delay others. So each lane
/// has a few slots, and an action releases its slot when it ends or after `slotTime`.
type Lane = Starts | Probes | Stops | Monitors

fn laneOf(task: text, interval: int): Lane =
  if task == taskMonitor then if interval > 0 then Monitors else Probes else if isUrgent(task) then Stops else Starts

fn slotsPerLane(cores: int): int = 2 * cores

fn slotTime(lane: Lane): duration = match lane {
  Starts => 2s
  Probes => 500ms
  Stops => 100ms
  Monitors => 50ms
}

/// The treatment of an agent that an earlier incarnation has started.
type OrphanTreatment = Ended | Await | Kill

/// An orphan may run until its timeout, since an interrupted start can still bring up a daemon. `timeLeft` is in milliseconds.
fn orphanTreatment(isRunning: bool, timeLeft: int): OrphanTreatment =
  if not isRunning then Ended else if timeLeft > 0 then Await else Kill

/// Whether a call leaves its exit status for the next incarnation.
fn changesRole(task: text): bool =
  task in { taskStart, taskStop, taskPromote, taskDemote, taskMigrateTo, taskMigrateFrom }

/// The service may complete such an action after its agent has died, so a probe proves nothing unless the agent has succeeded.
fn hasOrphanFailed(task: text, exitCode: int?): bool = changesRole(task) and exitCode != Some(exitOk)

/// The result of the probe that follows a failed orphan. The scheduler then stops the instance, and adds nothing to its fail count.
fn codeAfterFailedOrphan(task: text, promoted: bool): int =
  if promoted or task in { taskPromote, taskDemote } then exitFailedPromoted else exitError
