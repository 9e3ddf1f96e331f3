/// Released names of the library that Muster itself does not use. spec/aliases.txt offers them in their former modules.

use policy/ocf: statusPending, taskDemote, taskMonitor, taskNotify, taskStop
use cluster/agent-calls: hasAgent
use cluster/outcomes: Job
use cluster/steps: Step, withoutUnsafeRecoveries
use policy/cib: OpHistoryEntry
use policy/state: SchedulerState

/// From this version on, a recovery waits for a resource with the opposite ticket constraint.
const oppositesProtocol: int = 5
/// From this version on, a partial transition does not repeat its notifications while it waits for fencing.
const notifiesOnceProtocol: int = 6
/// From this version on, a reload that a migration has replaced follows once the resource is stopped on the source.
const reloadFollowsProtocol: int = 6
/// From this version on, a starting cluster fences a member for a lost ticket without waiting for the fencing of absent nodes.
const membersFirstProtocol: int = 6
/// From this version on, a transition follows the fencing of a node that ran a resource with the opposite ticket constraint.
const fencedOppositeProtocol: int = 6
/// From this version on, a failed probe does not lead to a start without quorum under `no-quorum-policy=demote`.
const demotedProbeProtocol: int = 6
/// From this version on, no transition follows the recovery of a failed promotion if another instance has taken the role.
const keepsPromotedProtocol: int = 7
/// From this version on, a promotion that keeps failing is repeated after growing pauses, also without a promotion score.
const backOffProtocol: int = 8
/// From this version on, a failure expires at the end of its `failure-timeout`, rather than at the next tick.
const timelyExpiryProtocol: int = 8

fn withoutDoubtfulStarts(steps: map<int, Step>, work: SchedulerState, demoting: bool = false): map<int, Step> =
  if work.options.noQuorumPolicy == DemoteAll and not demoting then steps else withoutUnsafeRecoveries(steps, work)

/// Whether a stop is pending after a failed probe. No result has then shown that the resource runs there.
fn isPrecaution(outcomes: list<OpHistoryEntry>): bool =
  (exists o in outcomes: o.isLastFailure and o.task == taskMonitor and o.interval == 0)
    and exists o in outcomes: o.task == taskStop and o.status == statusPending

/// Whether a job is a stop, or needs an agent that is no longer configured. `addressesActiveInstance` has replaced it.
fn usesRecordedCall(job: Job, class: text, provider: text, type: text): bool =
  job.task == taskStop
    or (job.task == taskDemote or job.task == taskNotify) and not hasAgent(job, class, provider, type)
