/// The answer to dlm_controld, which blocks the locks of a lost node until its fence agent reports that node as fenced.
///
/// The cluster usually fences the same node at the same time, so the agent waits for that result, and asks for a fencing of its own only
/// if none is coming. A clean shutdown proves nothing: in maintenance mode it leaves the file systems mounted.

/// What a node knows about the lost one. The times are milliseconds since 1970.
///
/// - `lastShared`, `lastFenced`: the sequence numbers of rings, as in `cluster/attributes`.
/// - `failedAt`: when dlm_controld noticed the loss. `fencedAt`: the end of the last successful fencing, by the fencer's clock.
/// - `busy`: a transition or a fencing of the node is in progress or due.
type DlmLoss = { member: bool, lastShared: int?, lastFenced: int?, failedAt: int, fencedAt: int?, busy: bool, now: int }

type DlmAnswer = ReportFenced | KeepWaiting | RequestFencing

/// A target that is a member has either rebooted, which DLM accepts once its dlm_controld runs, or DLM is about to kill it.
const memberGraceMs: int = 120_000

fn dlmAnswer(loss: DlmLoss): DlmAnswer {
  // The cluster may have fenced the node before dlm_controld noticed, so the times alone would fence it twice.
  if not loss.member and loss.lastFenced != None and loss.lastFenced == loss.lastShared {
    return ReportFenced
  }
  if loss.fencedAt is Some(fenced) and fenced >= loss.failedAt { return ReportFenced }
  let mayResolve = loss.member and loss.now < loss.failedAt + memberGraceMs
  return if loss.busy or mayResolve then KeepWaiting else RequestFencing
}
