/// The messages between a parent (`cluster/remote-nodes`) and a satellite that runs resources (`cluster/remote-executor`).

use totem/types: Ring
use cluster/outcomes: Job, AgentResult, NodeHistory
use cluster/cleanup: CleanupRequest
use cluster/recovery: RecoveryHint
use cluster/revisions: Revision

/// Identifies a session with a satellite, over one connection and on one ring. Serial numbers are assigned in the ring's total order,
/// so a later session has a higher one.
type RemoteSession as "Tenure" = { ring: Ring, serial: int }

/// A command from the controller to a satellite.
type Directive =
  // Runs an operation. `action` is as in `Execute`, and `fatal` is `start-failure-is-fatal`.
  | BeginJob(job: Job, action: int, fatal: bool)
  // Cancels a recurring operation.
  | CancelJob(job: Job)
  // Clears a resource's fail counts.
  | ResetFailCounts as "ForgiveFailures"(name: text)
  // Deletes a resource's history.
  | DropHistory as "ForgetHistory"(name: text)
  // Applies a cleanup to these resources, or to all.
  | ApplyCleanup(cleanup: CleanupRequest, names: set<text>?)
  // Records that the satellite has been unfenced.
  | MarkUnfenced
  // Makes the daemon exit, because its shutdown is complete or it was fenced.
  | Dismiss

/// A report from a satellite. The first of each session is `WholeState`; results and a shutdown request may follow.
type RemoteReport as "Account" =
  | WholeState(own: NodeHistory)
  | JobResult(job: Job, ending: AgentResult)
  | ShutdownWanted

/// To a satellite: starts a session, and asks for its state. `defined` gives the revision at which each resource's parameters last
/// changed.
message RequestState as "Enquire"(session as "tenure": RemoteSession, defined: map<text, Revision>)
/// To a satellite: a command. `notice` is the recovery hint for a stop. `call` holds the agent's parameters, which the runtime
/// encrypts so that traces reveal no secrets.
message RemoteCommand as "Direct"(
  session as "tenure": RemoteSession,
  directive: Directive,
  notice: RecoveryHint?,
  call: text
)
/// To the parent: a report.
message SendReport as "Render"(session as "tenure": RemoteSession, report as "account": RemoteReport)
/// To the parent, before a `WholeState` and at each change: the stops that have announced a restart to an agent that asks for settling
/// stops (see `cluster/recovery`). `SettleStop` orders one.
message RestartsPromised(session: RemoteSession, stops: set<Job>)
message SettleStop(session: RemoteSession, job: Job, notice: RecoveryHint)
