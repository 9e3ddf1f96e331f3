/// Changed parameters. A change restarts a resource, unless its agent can reload every changed parameter, or the resource already runs
/// with the new parameters, as after a change that was taken back.
///
/// Only the node that runs the resource has the parameters of its start. Before the next transition, the controller therefore runs the
/// operation `compare` there, and records its result in the history. `ChangeInFlight` (cluster/models/configuration-changes) checks that
/// a change takes effect, and `ChangedBack` (cluster/models/ordinary-day) that it causes no needless restart.

use policy/cib: ParameterChange
use policy/ocf: taskCompare
use cluster/outcomes: Job, NodeHistory, awaitsComparison, failureComparisonFor, jobFor

/// The result of a comparison. `differing` names the parameters whose values differ, and `reloadable` those that the agent can reload.
/// `ofStart`: the start operation sets one of them itself, so a reload would not apply it.
fn parameterChange(differing: set<text>, ofStart: bool, reloadable: set<text>): ParameterChange =
  if differing == {} then Same else if differing subset reloadable and not ofStart then Reloadable else Restarting

/// The comparisons that are due on a node, at most one for each resource. The parameters of the last failure are compared too, because
/// the scheduler clears a fail count if they have changed. `FailureChangedBack` (cluster/models/ordinary-day) checks that.
fn comparisonsDue(own: NodeHistory): list<Job> =
  [
    if h.changedSinceStart == Some(Unrecorded) then jobFor(h, taskCompare, 0) else failureComparisonFor(h)
    for h in own.histories
    where h.changedSinceStart == Some(Unrecorded) or exists o in h.entries: awaitsComparison(o)
  ]
