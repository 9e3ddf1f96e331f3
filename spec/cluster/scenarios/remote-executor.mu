/// A satellite that runs resources. The scenarios play its parents and its agents.

use policy/ocf: exitDegraded, exitDegradedPromoted, exitError, exitOk, statusDone, taskStart
use satellite/satellite: SequenceNumber
use cluster/cleanup: CleanupRequest
use cluster/messages: CancelRecurring, Drain, Execute, FencedAlive, ShutdownEscalated
use cluster/outcomes: AgentResult, Job, emptyHistory
use cluster/remote-executor: ParametersSupplied, RemoteStarted
use cluster/remote-messages: Directive, RemoteCommand, RemoteSession, RequestState, SendReport
use cluster/models/scripted: ScriptedRemote, firstRing, nextRing
use cluster/models/agents: probe

fn session(): RemoteSession = RemoteSession(nextRing, serial: 2)
fn command(directive: Directive): RemoteCommand = RemoteCommand(session(), directive, notice: None, call: "sealed")
fn exitCode(code: int): AgentResult = AgentResult(status: statusDone, code, at: 0)
fn starting(): Job = probe with { task: taskStart, expected: exitOk }
fn watching(): Job = probe with { interval: 1_000, expected: exitOk }

scenario "a satellite obeys only its latest session, and reports only news" on ScriptedRemote {
  expect emitted(RemoteStarted) == [RemoteStarted]
  run Attached(parent: 2, epoch: SequenceNumber(nextRing, 0, None)) at 1
  forge RequestState(session(), {}) from 3 to 1
  forge RequestState(session(), {}) from 2 to 1
  expect sent(SendReport) == [SendReport(session(), WholeState(emptyHistory))] and receivers(SendReport) == { 2 }
  forge RequestState(session(), {}) from 2 to 1
  expect sent(SendReport) == []
  forge RequestState(RemoteSession(firstRing, serial: 9), {}) from 2 to 1
  forge command(Dismiss) from 3 to 1
  forge command(Dismiss) with { session: RemoteSession(nextRing, serial: 1) } from 2 to 1
  forge command(BeginJob(starting(), action: 5, fatal: false)) from 2 to 1
  expect emitted(Execute) == [Execute(starting(), 5)]
    and emitted(ParametersSupplied) == [ParametersSupplied(starting(), "sealed")]
  run Finished(starting(), exitCode(exitError)) at 1
  expect sent(SendReport) == [SendReport(session(), JobResult(starting(), exitCode(exitError)))]
    and [f.count for f in 1.own.failures] == [1]
  forge command(ResetFailCounts("web")) from 2 to 1
  expect 1.own.failures == []
  forge command(DropHistory("web")) from 2 to 1
  expect 1.own == emptyHistory
  forge command(BeginJob(watching(), action: 6, fatal: true)) from 2 to 1
  run Finished(watching(), exitCode(exitDegraded)) at 1
  run Finished(watching(), exitCode(exitDegraded)) at 1
  expect sent(SendReport) == [] and 1.own.failures == []
  run Finished(watching(), exitCode(exitDegradedPromoted)) at 1
  expect size(sent(SendReport)) == 1 and 1.own.failures != []
  forge command(ApplyCleanup(CleanupRequest(resource: None), names: None)) from 2 to 1
  forge command(CancelJob(watching())) from 2 to 1
  expect emitted(CancelRecurring) == [CancelRecurring(watching())] and 1.own.failures == []
  forge command(MarkUnfenced) from 2 to 1
  expect 1.own.transient != []
  forge command(Dismiss) from 2 to 1
  expect emitted(FencedAlive) == [FencedAlive] and emitted(Drain) == [Drain] and 1.phase == Dismissed
}

scenario "a satellite without a parent exits soon, unless a resource is active" on ScriptedRemote {
  run ShutDownSatellite at 1
  settle for 16s
  expect emitted(ShutdownEscalated) == [ShutdownEscalated] and emitted(Drain) == [Drain]
  crash 1
  restart 1
  run Inherited({ probe: false }) at 1
  expect emitted(Execute) == [Execute(probe, -1)]
  run Finished(probe, exitCode(exitOk)) at 1
  run ShutDownSatellite at 1
  settle for 19min
  expect emitted(Drain) == []
  settle for 2min
  expect emitted(Drain) == [Drain]
}
