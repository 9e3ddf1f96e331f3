/// Unfencing, the status exchange and operators' requests at one controller. The scenarios play the fencer and the other members.

use policy/ocf: exitOk, taskAsyncmon, taskMonitor, taskStart
use cluster/authority: unchallenged
use cluster/fencer: TargetRuns
use cluster/messages: noKnowledge, Cluster, Drain, Execute, FencedAlive, FencingNeeded, FencingOrdered, MemberStatus,
  Serving
use cluster/outcomes: emptyHistory
use cluster/rejoining: isSurvivor, mustProbeFirst
use cluster/revisions: Revision
use cluster/models/cibs: bare, requiringUnfencing, sized, withOption
use cluster/models/scripted: ScriptedController, firstRing, nextRing
use cluster/scenarios/remote-executor: exitCode, starting
use cluster/models/agents: probe

fn tasks(all: list<Execute>): list<text> = [one.job.task for one in all]
/// The actions of the latest requests to the fencer.
fn requested(all: list<FencingNeeded>): map<Node, text> =
  { n: r.action for n, r in (last(all) ?? FencingNeeded({})).requests }
fn fabric(nodes: int): Cluster = requiringUnfencing(sized(nodes))
fn newcomer(): MemberStatus =
  MemberStatus(
    quorate: true,
    fresh: true,
    departed: false,
    since: 4,
    panics: false,
    now: 0,
    own: emptyHistory,
    rebooting: {},
    unprobed: {},
    absences: {},
    seen: {}
  )

scenario "half of a pair unfences itself before it fences its peer, and only then starts" on ScriptedController {
  run Regular(firstRing, { 1 }) at 1
  run QuorumChanged(true, { 1 }, 1, 1, 2) at 1
  run Synchronized(fabric(2), {}, unchallenged) at 1
  settle for 21s
  expect requested(emitted(FencingNeeded)) == { 1: "on" } and emitted(Execute) == []
  run Announced(Unfenced(2, done: true), from: 1) at 1
  run Announced(Unfenced(1, done: false), from: 1) at 1
  expect emitted(Execute) == []
  run Announced(Unfenced(1, done: true), from: 1) at 1
  settle for 1s
  expect keys(1.fencing) == { 2 } and 1.services == {}
  run Announced(Fenced(9, done: true, succeeded: {}), from: 1) at 1
  run Announced(Fenced(2, done: true, succeeded: {}), from: 1) at 1
  settle for 1s
  expect 1.services == { "web" } and 1.idle
  // The next ring unfences only the node that has returned.
  run Regular(nextRing, { 1, 2 }) at 1
  run Synchronized(fabric(2), {}, unchallenged) at 1
  run Announced(StatusReport(nextRing, newcomer() with { since: 8 }, noKnowledge), from: 2) at 1
  settle for 1s
  expect requested(emitted(FencingNeeded)) == { 2: "on" }
  run Announced(Unfenced(2, done: true), from: 2) at 1
  expect 1.fencing == {} and 1.stops == []
}

scenario "a restarted daemon that may have been cut off stops its resource before it is unfenced" on ScriptedController {
  run RunAgent(starting(), None) at 1
  run Inherited({ probe: false }, sameBoot: true) at 1
  run Regular(firstRing, { 1 }) at 1
  run QuorumChanged(true, { 1 }, 1, 1, 1) at 1
  run Synchronized(fabric(1), {}, unchallenged) at 1
  settle for 1s
  expect 1.stops == ["web"] and 1.services == {} and requested(emitted(FencingNeeded)) == { 1: "on" }
  run Announced(Unfenced(1, done: true), from: 1) at 1
  settle for 1s
  expect 1.services == { "web" } and not isSurvivor(1.own) and not mustProbeFirst(1.own)
}

scenario "a node that cannot prove its reset is unfenced only with quorum" on ScriptedController {
  run ResetUnproven at 1
  run Regular(firstRing, { 1 }) at 1
  run Synchronized(fabric(1), {}, unchallenged) at 1
  settle for 1s
  expect requested(emitted(FencingNeeded)) == {}
  run QuorumChanged(true, { 1 }, 1, 1, 1) at 1
  settle for 1s
  expect emitted(Serving) == [Serving(quorate: true)] and requested(emitted(FencingNeeded)) == { 1: "on" }
}

scenario "what happens during the status exchange is part of the first status" on ScriptedController {
  run Regular(firstRing, { 1, 2 }) at 1
  run Synchronized(sized(3), {}, unchallenged) at 1
  run QuorumChanged(true, { 1, 2 }, 2, 2, 3) at 1
  run Finished(probe, exitCode(exitOk)) at 1
  run FencingOver(3, "reboot", done: true, succeeded: {}) at 1
  settle for 5ms
  run Announced(Fenced(3, done: true, succeeded: {}), from: 1) at 1
  run Announced(StillRunning(firstRing, fencer: 2), from: 2) at 1
  expect emitted(TargetRuns) == [] and 1.fenced == {}
  run Announced(StillRunning(firstRing, fencer: 1), from: 2) at 1
  expect emitted(TargetRuns) == [TargetRuns(2)]
  run Announced(StatusReport(firstRing, newcomer() with { fresh: false }, noKnowledge), from: 2) at 1
  expect emitted(Serving) == [Serving(quorate: true)] and 1.fencing == {} and emitted(Execute) == []
  run StateSetAside(Revision(firstRing, 1), established: true) at 1
  expect 1.seen[2] == 4
}

scenario "an operator reports a failure, and fences the node itself" on ScriptedController {
  run Regular(firstRing, { 1 }) at 1
  run QuorumChanged(true, { 1 }, 1, 1, 1) at 1
  run Synchronized(sized(1), {}, unchallenged) at 1
  settle for 1s
  expect tasks(emitted(Execute)) == [taskMonitor, taskStart]
  run ApplyRequest(FailResource("web", 1), from: 1) at 1
  expect tasks(emitted(Execute)) == [taskAsyncmon]
  settle for 1s
  run Reconfigured(bare(1), {}) at 1
  settle for 1s
  expect 1.services == {} and 1.idle and 1.own.histories == []
  run ApplyRequest(FenceAtOnce(1, "off"), from: 1) at 1
  expect [o.request.undelayed and o.request.delay == 0 for o in emitted(FencingOrdered)] == [true]
  run Announced(Fenced(1, done: true, succeeded: {}), from: 2) at 1
  expect emitted(FencedAlive) == [FencedAlive] and emitted(Drain) == [Drain]
}

scenario "a member that the CIB lacks uses no device, and leaves at once" on ScriptedController {
  run Regular(firstRing, { 1 }) at 1
  run Synchronized(withOption(sized(1), "stonith-enabled", false) with { hosts: { 2: 0 } }, {}, unchallenged) at 1
  settle for 1s
  run Finished(probe, exitCode(exitOk)) at 1
  run Announced(OperationResult(probe, exitCode(exitOk)), from: 3) at 1
  settle for 1s
  expect 1.reports[1].own == 1.own and 1.own != emptyHistory
  run ApplyRequest(Fence(2, "off"), from: 1) at 1
  expect [o.request.barred for o in emitted(FencingOrdered)] == [{ "web" }]
  run ApplyRequest(RequestShutdown, from: 3) at 1
  expect emitted(Drain) == []
  run ApplyRequest(RequestShutdown, from: 1) at 1
  expect emitted(Drain) == [Drain]
}
