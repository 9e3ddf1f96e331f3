/// The operations of one node: never two of one resource at once, recurring ones again and again, and settling stops.

use cluster: Planned, Execute, CancelRecurring, Finished, Drain, Run, Ended, Settles, Released
use cluster/outcomes: Job, Ending, failed, sameResource
use cluster/recovery: Notice, givenUp, noticesOn

machine Executor {
  state {
    /// Operations that run, and those that wait for one of the same resource to end.
    running: list<Job> = []
    queue: list<Job> = []
    /// Recurring operations, between their runs too.
    recurring: set<Job> = {}
    /// What the stops of this node are told, until they end.
    notices: map<Job, Notice> = {}
    /// Stops that announced a start here, to agents that want to hear if it is given up.
    promised: set<Job> = {}
    /// The node leaves once its agents have ended.
    draining: bool = false
  }
  timer again(job: Job) = 10s

  on Planned(transition, host) {
    notices := noticesOn(transition, host) + notices & toSet(running + queue)
    for job, notice in givenUp(transition, host, promised) { settle(job, notice) }
  }

  /// A resource is not monitored while something is done to it.
  on Execute(job, action) {
    if job.interval > 0 {
      recurring := recurring + { job }
    } else if action >= 0 and job.task not in { "notify", "reload-agent" } {
      rest({ j for j in recurring where sameResource(j, job) })
    }
    run(job)
  }
  on CancelRecurring(job) {
    rest({ j for j in recurring where sameResource(j, job) and j.interval == job.interval })
  }
  on again(job) { run(job) }

  routine rest(those: set<Job>) {
    for job in those { cancel again(job) }
    recurring := recurring - those
    queue := [j for j in queue where j not in those]
  }

  routine run(job: Job) {
    if exists j in running: sameResource(j, job) and not gives(j, job) {
      queue := append(queue, job)
    } else {
      running := append(running, job)
      emit Run(job, notice: get(notices, job))
    }
  }
  /// A monitor that hangs would put off the very stop that it calls for.
  fn gives(way: Job, next: Job): bool = way.interval > 0 and next.task in { "stop", "demote" }

  on Ended(job, ending) {
    when job in toSet(running) else "nobody asked for it"
    running := [j for j in running where j != job]
    concluded(job, ending)
    report(job, ending)
    match first([j for j in queue where sameResource(j, job)]) {
      Some(next) where no j in running: sameResource(j, job) => {
        queue := [j for j in queue where j != next]
        run(next)
      }
      _ => ignore "nothing waits for it, or a stop ended it"
    }
    release()
  }

  routine report(job: Job, ending: Ending) {
    when job.task != "settle" else "even its failure changes nothing"
    when job.interval == 0 or job in recurring else "it was cancelled meanwhile"
    if job.interval > 0 { arm again(job) for job.interval * 1ms }
    emit Finished(job, ending)
  }

  on Drain {
    draining := true
    release()
  }
  routine release() {
    when draining and no j in running: j.interval == 0 else "it stays"
    draining := false
    emit Released
  }

  // ---------------------------------------------------------------- settling stops

  fn promises(job: Job): bool = job in keys(notices) and notices[job].planned == Local

  on Settles(job) {
    when promises(job) else "it was promised nothing"
    promised := { j for j in promised where not sameResource(j, job) } + { job }
  }

  /// A promise is over when the resource has started, or a stop has taken it back.
  routine concluded(job: Job, ending: Ending) {
    if job.task == "start" and not failed(job, ending) or job.task == "stop" and not promises(job) {
      promised := { j for j in promised where not sameResource(j, job) }
    }
    notices := notices - { job }
  }

  routine settle(stop: Job, notice: Notice) {
    let job = stop with { task: "settle" }
    promised := promised - { stop }
    notices[job] := notice
    run(job)
  }
}
