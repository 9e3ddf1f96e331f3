/// The satellite's side of resource management, comparable to pacemaker-remoted. It has no CIB and makes no decisions: it passes its
/// parent's commands to a local `Executor`, and keeps its own resource history as a member does. Without a parent, its resources and
/// their monitors keep running.
///
/// Each session begins with a `RequestState` from the parent, which the satellite answers with its whole history. It then executes each
/// `RemoteCommand` of that session, and sends the results in `SendReport`. Commands of any other session are dropped.
/// `cluster/remote-nodes` describes the whole protocol. `RemoteRules` (cluster/models/remote) checks that a running resource is not
/// started again (`startedOnce`), and that operations do not overlap (`oneAtATime`).

use satellite/satellite: Attached, Detached
use cluster/controller: Execute, CancelRecurring, Finished, Drain, Inherited, ShutdownEscalated, FencedAlive, flag
use cluster/executor: Noticed
use cluster/outcomes: Job, Own, untouched, begun, ended, erased, forgiven, forgotten, isNews, marked, outdated,
  unfenced, unwatched
use cluster/peers: activeIn
use cluster/remote-messages: Tenure, Account, Enquire, Direct, Render
use cluster/revisions: Revision

/// From the runtime: shut down, once the cluster has moved the resources away.
signal Resign
/// To the runtime, at startup. It answers with `Inherited`.
signal RemoteStarted
/// To the runtime, before `Execute`: the agent's parameters for an operation.
signal Supplied(job: Job, call: text)

fn isLater(one: Tenure, other: Tenure?): bool = match other {
  Some(o) => if one.ring == o.ring then one.serial > o.serial else one.ring.seq > o.ring.seq
  None => true
}

machine RemoteExecutor {
  config {
    /// How long a satellite without active resources waits for a session in which to request its shutdown.
    parting: duration = 15s
    /// How long any satellite waits for `Dismiss` after it has begun to shut down.
    escalation: duration = 20min
  }
  /// `Dismissed`: the daemon exits once its agents have ended.
  phases Working, Dismissed
  durable {
    /// For each resource, the revision at which its parameters last changed, as of the last `RequestState`.
    definitions: map<text, Revision> = {}
    /// Resources whose parameters have changed since their last start here.
    redefined: set<text> = {}
  }
  state {
    /// The current parent.
    master: Node? = None
    /// The latest session with that parent.
    session as "tenure": Tenure? = None
    /// That session is still valid.
    holds: bool = false
    /// This satellite's resource history.
    own: Own = untouched
    /// `start-failure-is-fatal`, as of the last `BeginJob`.
    fatal: bool = true
    /// The satellite has asked to shut down.
    resigning: bool = false
  }
  timer parting = config.parting
  timer escalation = config.escalation

  on start { emit RemoteStarted }
  /// Probes every resource that the previous daemon may have left active. The scheduler would probe only configured resources, with
  /// their current parameters.
  on Inherited(probes) {
    for job in keys(probes) {
      own := outdated(begun(own, job), { job.name } & redefined)
      emit Execute(job, action: -1)
    }
  }

  on Attached(parent) {
    master := Some(parent)
    // The satellite protocol already excludes earlier parents. The old session must be forgotten, because ring ids restart if a ring
    // loses its state.
    session := None
    holds := false
  }
  on Detached {
    master := None
    holds := false
  }

  on Enquire(session: next, defined) from peer in Working {
    when master == Some(peer) else "the peer is not the current parent"
    when isLater(next, session) else "the request is from an earlier session"
    session := Some(next)
    holds := true
    let changed = { name for name, at in defined where get(definitions, name) != Some(at) }
    own := outdated(own, changed)
    definitions := defined
    redefined := (redefined + changed) & keys(defined)
    render(WholeState(own))
  }

  /// Sends a report to the parent, if there is a valid session.
  routine render(report: Account) {
    when session is Some(t) and holds else "the next session begins with a full report"
    send Render(session: t, report: report) to master ?? self
  }

  on Direct(session: theirs, directive, notice, call) from peer in Working {
    when holds and master == Some(peer) and session == Some(theirs) else "the command is not from the current session"
    match directive {
      BeginJob(job, action, now) => {
        fatal := now
        own := begun(own, job)
        if job.task == "start" { redefined := redefined - { job.name } }
        emit Supplied(job, call: call)
        match notice {
          Some(given) => emit Noticed(job, notice: given)
          None => ignore "the operation is not a stop"
        }
        emit Execute(job, action: action)
      }
      CancelJob(job) => {
        own := unwatched(own, job)
        emit CancelRecurring(job)
      }
      ForgiveFailures(name) => own := forgiven(own, name)
      ForgetHistory(name) => own := forgotten(own, name)
      EraseHistories(names, kept) => own := erased(own, names, kept)
      MarkUnfenced => own := unfenced(own)
      Dismiss => {
        if not resigning { emit FencedAlive }
        leave()
      }
    }
  }
  ignore Enquire, Direct in Dismissed because "the daemon only waits for its agents to end"

  on Finished(job, ending) {
    when job.interval == 0 or isNews(own, job, ending) else "the result of the recurring operation is unchanged"
    own := ended(own, job, ending, fatal)
    render(JobResult(job, ending: ending))
  }

  // ---------------------------------------------------------------- shutdown

  on Resign in Working {
    resigning := true
    own := marked(own, "shutdown", Some(flag(true)))
    render(ShutdownWanted)
    arm parting
    arm escalation
  }
  on parting in Working {
    if holds or activeIn(own) != [] { arm parting } else { escalate() }
  }
  on escalation in Working { escalate() }
  ignore Resign, parting, escalation in Dismissed because "the daemon is already exiting"

  /// Exits without a clean shutdown.
  routine escalate() {
    emit ShutdownEscalated
    leave()
  }
  routine leave() {
    become Dismissed
    holds := false
    cancel parting
    cancel escalation
    emit Drain
  }
}
