/// The agent and parameters with which a resource is active, and which calls must use them.
///
/// The parameters may be secret, so the runtime holds the records: one in memory, and one on disk for the node's next incarnation, which
/// probes each recorded resource. These functions decide when a record changes. `status` and `code` are as in `policy/ocf`.

use policy/ocf: exitNotRunning, exitOk, showsWorking, statusDone, statusNotInstalled, taskDemote, taskExpect,
  taskMigrateFrom, taskMonitor, taskNotify, taskReloadAgent, taskStart, taskStop
use cluster/outcomes: Job, isAdoptingProbe, isProbe

/// `Remember` makes this call the resource's record.
type RecordChange = Remember | Forget | Keep

fn succeeded(status: int, code: int): bool = status == statusDone and code == exitOk

/// Whether a monitor has found the resource running or promoted, possibly degraded.
fn foundActive(status: int, code: int): bool = status == statusDone and showsWorking(code)

/// Whether a task may leave the resource active with the parameters of its call, even if it fails. After `expect`, a migration may.
fn activates(task: text): bool = task in { taskStart, taskExpect, taskMigrateFrom }

fn isSuccessfulReload(task: text, status: int, code: int): bool = task == taskReloadAgent and succeeded(status, code)

/// The change of the record in memory after a call. A failed probe leaves open whether the resource is active, unless the agent is missing.
fn activeRecordAfter(task: text, interval: int, status: int, code: int, isRecorded: bool): RecordChange {
  let mayBeActive =
    foundActive(status, code) or not isRecorded and status != statusNotInstalled and code != exitNotRunning
  if activates(task)
    or isSuccessfulReload(task, status, code)
    or task == taskMonitor and interval == 0 and mayBeActive {
    return Remember
  }
  return if task == taskStop and succeeded(status, code) then Forget else Keep
}

/// Fence devices do not outlive the daemon, and recurring operations change nothing.
fn affectsInheritance(job: Job): bool = job.class != "stonith" and job.interval <= 0

/// The change of the record on disk before a call, since the daemon may die while the agent runs.
fn inheritedRecordBefore(job: Job): RecordChange =
  if affectsInheritance(job) and activates(job.task) then Remember else Keep

/// The change of the record on disk after a call. `asRecorded`: the call had the record's agent and parameters. A probe with others
/// proves nothing about a resource that a migration may have brought.
fn inheritedRecordAfter(job: Job, status: int, code: int, isRecorded: bool, asRecorded: bool): RecordChange =
  if not affectsInheritance(job) then Keep
  else if isProbe(job) and foundActive(status, code) and (not isRecorded or isAdoptingProbe(job) and not asRecorded)
    or isSuccessfulReload(job.task, status, code)
    then Remember
  else if isProbe(job) and asRecorded and status == statusDone and code == exitNotRunning
    or job.task == taskStop and succeeded(status, code)
    then Forget
  else Keep

/// Whether the result of a probe with the configured parameters is discarded, and the probe repeated with the recorded ones.
fn repeatsAsRecorded(job: Job, status: int, code: int): bool = isAdoptingProbe(job) and not foundActive(status, code)

/// The probe by which the next incarnation looks for the job's resource.
fn inheritedProbe(job: Job): Job = job with { task: taskMonitor, expected: exitNotRunning }

/// Whether a job runs with the agent and parameters of the recorded call. Only those reach the active instance: the CIB may have others
/// by now, or none if the resource is deleted.
fn addressesActiveInstance(job: Job): bool = job.task in { taskStop, taskDemote, taskNotify }

/// Whether a job has the agent of a recorded call. Only then can their parameters be compared.
fn hasAgent(job: Job, class: text, provider: text, type: text): bool =
  job.class == class and job.provider == provider and job.type == type

/// The parameters of such a job: the `recorded` ones, even if the CIB has changed. Of the `configured` ones, only those count that the
/// operation itself sets, and which therefore differ from the resource's.
fn recordedParameters(
  recorded: map<text, text>,
  configured: map<text, text>,
  ofResource: map<text, text>
): map<text, text> = recorded + { name: value for name, value in configured where get(ofResource, name) != Some(value) }
