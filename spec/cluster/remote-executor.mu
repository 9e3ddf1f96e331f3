/// The satellite's side of resource management, comparable to pacemaker-remoted. It has no CIB and makes no decisions: it passes its
/// parent's commands to a local `Executor`, and keeps its own resource history as a member does. Without a parent, its resources and
/// their monitors keep running.
///
/// The parent is the ring member to which the satellite is attached. It begins each session with `RequestState`, which the satellite
/// answers with its whole history. The satellite then executes the `RemoteCommand`s of that session only, and replies in `SendReport`.
/// `cluster/remote-nodes` describes the whole protocol. `RemoteRules` (cluster/models/remote) checks that a running resource is not
/// started again (`startedOnce`), and that operations do not overlap (`oneAtATime`).

use satellite/satellite: Attached, Detached
use cluster/messages: Execute, CancelRecurring, Finished, Drain, Inherited, ShutdownEscalated, FencedAlive,
  booleanValue, ActivationsWithdrawn, WithdrawActivations
use policy/ocf: statusPending
use cluster/agent-order: isWithdrawable
use cluster/executor: HintSupplied, PromisesChanged, SettlingOrdered
use cluster/outcomes: Job, NodeHistory, emptyHistory, withPendingOperation, withAgentResult, withFailuresCleared,
  withoutHistory, mustRecord, withTransientValue, withOutdatedParameters, withUnfencedMark, withoutMonitor,
  withoutPendingOperation
use cluster/cleanup: afterCleanup, instanceOf
use cluster/peers: activeIn
use cluster/remote-messages: RemoteSession, RemoteReport, RequestState, RemoteCommand, SendReport, RestartsPromised,
  SettleStop
use cluster/revisions: Revision

/// From the runtime: shut down, once the cluster has moved the resources away.
signal ShutDownSatellite as "Resign"
/// To the runtime, at startup. It answers with `Inherited`.
signal RemoteStarted
/// To the runtime, before `Execute`: the agent's parameters for an operation.
signal ParametersSupplied as "Supplied"(job: Job, call: text)

/// To itself, so that the report follows the withdrawals.
signal StateDue

fn isLater(one: RemoteSession, other: RemoteSession?): bool = match other {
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
  }
  state {
    /// The current parent.
    currentParent as "master": Node? = None
    /// The latest session with that parent.
    session as "tenure": RemoteSession? = None
    /// That session is still valid.
    sessionValid as "holds": bool = false
    /// This satellite's resource history.
    own: NodeHistory = emptyHistory
    /// `start-failure-is-fatal`, as of the last `BeginJob`.
    fatal: bool = true
    /// The `promised` of its `Executor`.
    promisedStops: set<Job> = {}
    /// The satellite has asked to shut down.
    shuttingDown as "resigning": bool = false
  }
  timer parting = config.parting
  timer escalation = config.escalation

  on start { emit RemoteStarted }
  /// Probes every resource that the previous daemon may have left active. The scheduler would probe only configured resources, with
  /// their current parameters. Those that are found have their parameters compared.
  on Inherited(probes) {
    for job in keys(probes) {
      own := withOutdatedParameters(withPendingOperation(own, job), { job.name })
      emit Execute(job, action: -1)
    }
  }

  on Attached(parent) {
    currentParent := Some(parent)
    // The satellite protocol already excludes earlier parents. The old session must be forgotten, because ring ids restart if a ring
    // loses its state.
    session := None
    sessionValid := false
    endCommands()
  }
  on Detached {
    currentParent := None
    sessionValid := false
    endCommands()
  }

  on RequestState(session: next, defined) from peer in Working {
    when currentParent == Some(peer) else "the peer is not the current parent"
    when isLater(next, session) else "the request is from an earlier session"
    session := Some(next)
    sessionValid := true
    let changed = { name for name, at in defined where get(definitions, name) != Some(at) }
    own := withOutdatedParameters(own, changed)
    definitions := defined
    if promisedStops != {} { send RestartsPromised(session: next, stops: promisedStops) to peer }
    endCommands()
    emit StateDue
  }
  on StateDue { sendReport(WholeState(own)) }

  /// A start or promotion may begin only in the session that has ordered it, since the satellite knows of neither quorum nor tickets.
  routine endCommands() {
    let instances = {
      instanceOf(h)
      for h in own.histories
      where exists o in h.entries: o.status == statusPending and isWithdrawable(o.task)
    }
    if instances != {} { emit WithdrawActivations(instances) }
  }
  on ActivationsWithdrawn(jobs) {
    for job in jobs { own := withoutPendingOperation(own, job) }
  }

  /// Sends a report to the parent, if there is a valid session.
  routine sendReport(report: RemoteReport) {
    when session is Some(t) and sessionValid else "the next session begins with a full report"
    send SendReport(session: t, report: report) to currentParent ?? self
  }

  fn isCurrent(theirs: RemoteSession, peer: Node): bool =
    sessionValid and currentParent == Some(peer) and session == Some(theirs)

  on RemoteCommand(session: theirs, directive, notice, call) from peer in Working {
    when isCurrent(theirs, peer) else "the command is not from the current session"
    match directive {
      BeginJob(job, action, now) => {
        fatal := now
        own := withPendingOperation(own, job)
        emit ParametersSupplied(job, call: call)
        match notice {
          Some(given) => emit HintSupplied(job, notice: given)
          None => ignore "the operation is not a stop"
        }
        emit Execute(job, action: action)
      }
      CancelJob(job) => {
        own := withoutMonitor(own, job)
        emit CancelRecurring(job)
      }
      ResetFailCounts(name) => own := withFailuresCleared(own, name)
      DropHistory(name) => own := withoutHistory(own, name)
      ApplyCleanup(cleanup, names) => own := afterCleanup(own, cleanup, names)
      MarkUnfenced => own := withUnfencedMark(own)
      Dismiss => {
        if not shuttingDown { emit FencedAlive }
        leave()
      }
    }
  }

  on PromisesChanged(stops) {
    promisedStops := stops
    when session is Some(t) and sessionValid else "the next session begins with a full report"
    send RestartsPromised(session: t, stops) to currentParent ?? self
  }
  on SettleStop(session: theirs, job, notice) from peer in Working {
    when isCurrent(theirs, peer) else "the command is not from the current session"
    emit SettlingOrdered(job, notice)
  }
  ignore RequestState, RemoteCommand, SettleStop in Dismissed because "the daemon only waits for its agents to end"

  on Finished(job, ending) {
    when job.interval == 0 or mustRecord(own, job, ending) else "the result of the recurring operation is unchanged"
    own := withAgentResult(own, job, ending, fatal)
    sendReport(JobResult(job, ending: ending))
  }

  // ---------------------------------------------------------------- shutdown

  on ShutDownSatellite in Working {
    shuttingDown := true
    own := withTransientValue(own, "shutdown", Some(booleanValue(true)))
    sendReport(ShutdownWanted)
    arm parting
    arm escalation
  }
  on parting in Working {
    if sessionValid or activeIn(own) != [] { arm parting } else { escalate() }
  }
  on escalation in Working { escalate() }
  ignore ShutDownSatellite, parting, escalation in Dismissed because "the daemon is already exiting"

  /// Exits without a clean shutdown.
  routine escalate() {
    emit ShutdownEscalated
    leave()
  }
  routine leave() {
    become Dismissed
    sessionValid := false
    cancel parting
    cancel escalation
    emit Drain
  }
}
