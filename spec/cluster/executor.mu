/// The local executor, in the role of pacemaker-execd. It serialises the operations of each resource, repeats recurring monitors, and
/// runs settling stops: repeated stops that inform an agent of an abandoned restart (see `cluster/recovery`). It sends no messages.
///
/// The controller emits `Execute`. The executor queues the operation if its resource is busy, and then asks the runtime to run the
/// agent (`RunAgent`). The result (`AgentExited`) goes back to the controller as `Finished`.
///
/// The runtime may delay a call. A start or promotion therefore asks again (`CallDue`), and can be withdrawn until then. A stop or
/// demotion of its instance withdraws it too.
///
/// Operations of one resource do not overlap, except that a stop or demotion interrupts a recurring monitor. `ClusterWatched`
/// (cluster/models/single-faults) checks this as `oneAtATime`, and `RecoverySettles` (cluster/models/recovery) checks the settling stops.

use policy/ocf: roleShownBy, statusDone, taskCompare, taskDemote, taskSettle, taskStart, taskStop
use cluster/controller: ReadyToExit
use cluster/messages: FallbackBegun, Planned, Execute, CancelRecurring, Finished, Drain, RunAgent, AgentExited,
  SettlingRequested, CompareParameters, ParametersCompared, ActivationsWithdrawn, BeginCall, CallDue, DropCall,
  ForgetOrphan, OrphanEnded, WithdrawActivations
use policy/state: promoted, unknown
use cluster/agent-order: codeAfterFailedOrphan, hasOrphanFailed, interruptsMonitors, isWithdrawable
use cluster/outcomes: Job, AgentResult, Instance, cancelsMonitors, comparisons, failed, isProbe, sameResource
use cluster/recovery: RecoveryHint, settlingStopsDue, recoveryHintsOn

/// Supplies the recovery hint for a stop on a satellite, which has no transition to compute it from.
signal HintSupplied as "Noticed"(job: Job, notice: RecoveryHint)
/// For the same reason, a satellite's parent learns which restarts are promised, and orders the settling stops.
signal PromisesChanged(stops: set<Job>)
signal SettlingOrdered(job: Job, notice: RecoveryHint)

fn instanceOfJob(job: Job): Instance = Instance(name: job.name, number: job.number)

/// Operations by resource instance. `jobsOfInstance` returns those of a job's instance, and `withJobs` sets them.
type Jobs = map<Instance, list<Job>>
fn jobsOfInstance(jobs: Jobs, job: Job): list<Job> = get(jobs, instanceOfJob(job)) ?? []
fn withJobs(jobs: Jobs, job: Job, now: list<Job>): Jobs =
  if now == [] then jobs - { instanceOfJob(job) } else jobs + { instanceOfJob(job): now }
fn has(jobs: Jobs, job: Job): bool = exists j in jobsOfInstance(jobs, job): j == job
fn plus(jobs: Jobs, job: Job): Jobs = withJobs(jobs, job, append(jobsOfInstance(jobs, job), job))
fn minus(jobs: Jobs, job: Job): Jobs = withJobs(jobs, job, [j for j in jobsOfInstance(jobs, job) where j != job])

machine Executor {
  config {
    /// Whether the runtime sends `CallDue`, as every daemon does. The agents of most models send it at once.
    callsWait: bool deployed true
  }
  state {
    /// The operations that are running.
    running: Jobs = {}
    /// The starts and promotions among them whose agents have not begun.
    unbegun: set<Job> = {}
    /// The operations that wait for another operation of the same resource to end.
    queue: Jobs = {}
    /// The active recurring operations, whether running or between runs.
    recurring: Jobs = {}
    /// The recovery hint for each stop on this node, until the stop ends.
    notices: map<Job, RecoveryHint> = {}
    /// Stops that announced a local restart to an agent that asked for a settling stop if the restart is abandoned.
    promised: set<Job> = {}
    /// The instances whose last action failed under an earlier daemon, with its task until a probe has reported that.
    failedOrphans: map<Instance, text?> = {}
    /// The daemon exits once its non-recurring operations have ended.
    draining: bool = false
  }
  /// The interval of a recurring operation.
  timer nextRun as "again"(job: Job) = 10s

  on Planned(transition, host) {
    notices := recoveryHintsOn(transition, host) + { j: n for j, n in notices where has(running, j) or has(queue, j) }
    for job, notice in settlingStopsDue(transition, host, promised) { settle(job, notice) }
  }

  /// No stop may announce the restart that an earlier plan had.
  on FallbackBegun { notices := {} }

  on HintSupplied(job, notice) { notices[job] := notice }

  /// A comparison of parameters calls no agent, so it does not wait for other operations.
  on Execute(job) {
    if job.task == taskCompare {
      emit CompareParameters(job)
      return
    }
    if job.interval > 0 {
      recurring := withJobs(recurring, job, toList(toSet(jobsOfInstance(recurring, job)) + { job }))
    } else if cancelsMonitors(job) {
      cancelRecurring(jobsOfInstance(recurring, job))
      if interruptsMonitors(job.task) { withdraw({ instanceOfJob(job) }) }
    }
    run(job)
  }
  on ParametersCompared(job, change) {
    emit Finished(job, ending: AgentResult(status: statusDone, code: size(before(comparisons, change)), at: 0))
  }
  on CancelRecurring(job) {
    cancelRecurring([j for j in jobsOfInstance(recurring, job) where j.interval == job.interval])
  }
  on nextRun(job) { run(job) }

  /// Cancels recurring operations.
  routine cancelRecurring(jobs: list<Job>) {
    for job in jobs {
      cancel nextRun(job)
      recurring := minus(recurring, job)
      queue := minus(queue, job)
    }
  }

  routine run(job: Job) {
    if exists j in jobsOfInstance(running, job): not yieldsTo(j, job) {
      queue := plus(queue, job)
    } else {
      running := plus(running, job)
      if config.callsWait and isWithdrawable(job.task) { unbegun := unbegun + { job } }
      emit RunAgent(job, notice: get(notices, job))
    }
  }
  /// Whether the running operation `current` yields to `next`. Otherwise a hanging monitor would delay the stop that recovers from it.
  fn yieldsTo(current: Job, next: Job): bool = current.interval > 0 and next.task in { taskStop, taskDemote }

  on AgentExited(job, ending) {
    when has(running, job) else "the operation is not running"
    updateAnnouncedRestarts(job, ending)
    let result = afterOrphan(job, ending)
    report(job, result)
    endCall(job)
  }

  on OrphanEnded(instance, task, exitCode) {
    if hasOrphanFailed(task, exitCode) {
      failedOrphans[instance] := Some(task)
    } else if instance not in failedOrphans {
      emit ForgetOrphan(instance)
    }
  }

  /// Lets the first probe after a failed orphan fail. The record stays until the next action, or until the probe of a cleanup.
  routine afterOrphan(job: Job, ending: AgentResult): AgentResult {
    let instance = instanceOfJob(job)
    if instance not in failedOrphans or not cancelsMonitors(job) { return ending }
    if failedOrphans[instance] is Some(task) and isProbe(job) and job.class != "stonith" {
      failedOrphans[instance] := None
      let role = roleShownBy(ending.code)
      if ending.status != statusDone or role == unknown { return ending }
      return ending with {
        code: codeAfterFailedOrphan(task, role == promoted),
        reason: "an action from before the restart of the daemon has not succeeded"
      }
    }
    failedOrphans := failedOrphans - { instance }
    emit ForgetOrphan(instance)
    return ending
  }

  on CallDue(job) {
    when has(running, job) else "the call has been withdrawn"
    unbegun := unbegun - { job }
    emit BeginCall(job)
  }

  on WithdrawActivations(instances) { withdraw(instances) }
  routine withdraw(instances: set<Instance>) {
    let dropped = { job for job in unbegun where instanceOfJob(job) in instances }
    var queued: set<Job> = {}
    for _, jobs in queue & instances {
      queued := queued + { job for job in jobs where isWithdrawable(job.task) }
    }
    for job in queued { queue := minus(queue, job) }
    if queued + dropped != {} { emit ActivationsWithdrawn(jobs: queued + dropped) }
    for job in dropped {
      emit DropCall(job)
      endCall(job)
    }
  }

  routine endCall(job: Job) {
    running := minus(running, job)
    unbegun := unbegun - { job }
    if first(jobsOfInstance(queue, job)) is Some(next) and jobsOfInstance(running, job) == [] {
      queue := minus(queue, next)
      run(next)
    }
    release()
  }

  /// Passes a result to the controller, and schedules the next run of a recurring operation.
  routine report(job: Job, ending: AgentResult) {
    when job.task != taskSettle else "the result of a settling stop is not recorded"
    when job.interval == 0 or has(recurring, job) or ending.status == statusDone and failed(job, ending)
      else "it was cancelled meanwhile, and has found no failure"
    if has(recurring, job) { arm nextRun(job) for job.interval * 1ms }
    emit Finished(job, ending)
  }

  on Drain {
    draining := true
    release()
  }
  routine release() {
    when draining and no _, all in running: exists j in all: j.interval == 0 else "it stays"
    draining := false
    emit ReadyToExit
  }

  // ---------------------------------------------------------------- settling stops

  /// Whether the hint for this stop announces a restart on this node.
  fn announcesRestart(job: Job): bool = job in keys(notices) and notices[job].planned == Local

  on SettlingRequested(job) {
    when announcesRestart(job) else "the stop announced no local restart"
    promise({ j for j in promised where not sameResource(j, job) } + { job })
  }
  routine promise(stops: set<Job>) {
    if stops != promised { emit PromisesChanged(stops) }
    promised := stops
  }
  on SettlingOrdered(job, notice) {
    when job in promised else "the resource has been started or settled meanwhile"
    settle(job, notice)
  }

  /// An announced restart is no longer outstanding once the resource has started, or a later stop has announced none.
  routine updateAnnouncedRestarts(job: Job, ending: AgentResult) {
    if job.task == taskStart and not failed(job, ending) or job.task == taskStop and not announcesRestart(job) {
      promise({ j for j in promised where not sameResource(j, job) })
    }
    notices := notices - { job }
  }

  /// Runs a settling stop, which informs the agent that the announced restart will not happen.
  routine settle(stop: Job, notice: RecoveryHint) {
    let job = stop with { task: taskSettle }
    promise(promised - { stop })
    notices[job] := notice
    run(job)
  }
}
