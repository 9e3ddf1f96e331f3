/// The contract of resource agents. Each call gets one result, at any later time. Its action may take effect at any moment before that,
/// or never. The result is any that `isTruthful`. `Trials` (cluster/models/agents) plays all of this on `TakeEffect` and `EndCall`.

use policy/ocf: exitError, exitFailedPromoted, exitNotConfigured, exitNotInstalled, exitNotRunning, exitOk,
  exitPromoted, statusDone, statusNotInstalled, statusTimedOut, taskDemote, taskMonitor, taskPromote, taskStart,
  taskStop
use cluster/outcomes: AgentResult, Job

/// From the environment: the call in flight changes the resource now. `EndCall` gives its result, after that change if it `acted`.
signal TakeEffect
signal EndCall(ending: AgentResult, acted: bool)

/// One result for each way in which the scheduler reads them.
fn endings(): set<AgentResult> =
  {
    AgentResult(status: statusDone, code: code, at: 0)
    for code in [
      exitOk,
      exitError,
      exitNotInstalled,
      exitNotConfigured,
      exitNotRunning,
      exitPromoted,
      exitFailedPromoted
    ]
  }
    + { AgentResult(status: status, code: exitError, at: 0) for status in [statusTimedOut, statusNotInstalled] }

/// Whether an agent may give this result while its resource has this state. An error says nothing about the resource.
fn isTruthful(job: Job, ending: AgentResult, active: bool, promoted: bool): bool {
  let isDone = ending.status == statusDone
  if ending.status == statusNotInstalled or isDone and ending.code in { exitNotRunning, exitNotInstalled } {
    return not active
  }
  if isDone and ending.code in { exitPromoted, exitFailedPromoted } { return promoted }
  if not isDone or ending.code != exitOk { return true }
  return
    if job.task == taskStop then not active
    else if job.task == taskPromote then promoted
    else if job.task in { taskStart, taskDemote, taskMonitor } then active and not promoted
    else true
}
