/// The properties that a cluster should satisfy under any fault. Each kind of `Violation` is one way to break them.

use policy/ocf: taskStart
use cluster/steps: StepCommand
use policy/unpack/options: optionsOf, lacksFenceDevice
use survival/faults: Event, isRepair
use survival/fencer: Fencer, kills, races
use survival/lacks: NodeObstacle, Goal, Outage
use survival/reaction: ResourceOnNode, FencingRequest, interrupted
use survival/situation: Defect, ClusterState, members, ringNodes
use survival/survey: Service, Survey

/// How the reaction to an event ends. The cluster becomes quiescent, waits for fencing that no device can perform, or loops. In a loop,
/// it repeats the actions `again`, and meets the defects `failed` each time.
type ReactionEnd as "Finish" =
  | BecomesQuiescent as "Rests"
  | AwaitsFencing as "Waits"(unanswered: set<FencingRequest>)
  | Loops(again: list<StepCommand>, failed: set<Defect>)

/// A cluster after it has reacted to an event, with the actions that it executed.
type ReactionResult as "Scene" = {
  cluster as "at": ClusterState,
  survey: Survey,
  finish: ReactionEnd,
  done: list<StepCommand>
}

type Violation =
  // A resource is not running, or not promoted.
  | Stranded(lack: Outage)
  // No device can fence the node, or with `on` unfence it. `silent` lists the unresponsive devices.
  | Unfenceable(host: int, on: bool, silent: set<text>)
  // These three repeat for ever. The resource is stopped or demoted in every loop (`Restless`), a failing operation is retried
  // (`Retried`), or the resource returns after each failure-timeout to a node on which a start fails (`Flaps`).
  | Restless(name: text)
  | Retried(name: text)
  | Flaps(name: text)
  // A healthy resource was moved, or was restarted.
  | Moved(name: text)
  | Restarted(name: text)
  // The resource is active more than once: within one partition (`Doubled`), in two partitions (`SplitBrain`), or in two until one of
  // them has stopped it (`Overlaps`).
  | Doubled(name: text)
  | SplitBrain(name: text)
  | Overlaps(name: text)
  // Two nodes may fence each other at the same time.
  | FenceRace

/// The violations in a single result. `start` is the survey before the first fault, if a fault has occurred. An outage that existed then
/// is not reported again.
fn violationsIn(result: ReactionResult, start: Survey?): list<Violation> = match result.finish {
  AwaitsFencing(unanswered) =>
    [Unfenceable(host: r.host, on: r.on, silent: result.cluster.unresponsive) for r in unanswered]
  Loops(again, failed) =>
    if failed != {}
      then [
        Retried(name: d.name)
        for d in failed
        where no h in result.cluster.lostNodes: result.cluster.cib.nodes[h].name == d.name
      ]
    else [Restless(name: name) for name in { c.name for c in interrupted(again) }]
  BecomesQuiescent =>
    multipleActive(result.survey)
      + [
        Stranded(lack: l)
        for l in result.survey.outages
        where match start {
          None => isUnintended(l)
          Some(s) => isMet(s, l.goal) and isAvoidable(result, l)
        }
      ]
}

fn multipleActive(survey: Survey): list<Violation> =
  [Doubled(name: name) for name, s in survey.services where not s.cloned and size(s.hosts) > 1]

/// Whether the primitive runs, or is promoted, as the goal requires.
fn isMet(survey: Survey, goal: Goal): bool =
  (no l in survey.outages: l.goal.name == goal.name and (goal.needsPromotion or not l.goal.needsPromotion))
    and (if goal.needsPromotion then survey.services[goal.name].promotedHosts else survey.services[goal.name].hosts)
      != {}

/// Whether an outage is unintended: the resource is not disabled, or other resources are down because of it.
fn isUnintended(outage: Outage): bool = outage.cause != Disabled or outage.dependents != []

/// Whether the cluster could have avoided the outage. It is correct to stop a resource without quorum or a ticket, and to leave resources
/// alone during maintenance. `auxiliary` resources are fence devices and connections; a `Blocked` one is active but cannot be recovered.
fn isAvoidable(result: ReactionResult, outage: Outage): bool {
  let service = result.survey.services[outage.goal.name]
  if service.auxiliary or not service.critical or result.cluster.maintenance != {} { return false }
  return match outage.cause {
    Blocked => result.cluster.revoked == {}
    NoEligibleNode(obstacles) =>
      (exists b in obstacles: not isDefective(result, b)) and no b in obstacles: obstacleExpires(result, b)
    _ => false
  }
}

/// Whether the resource, or one that it must be colocated with, really cannot run on the node.
fn isDefective(result: ReactionResult, blocked: NodeObstacle): bool = match blocked.obstacle {
  Threshold(name) => exists d in result.cluster.defects: d.host == blocked.host and d.name == name
  Banned(_) => false
  NotOptedIn => false
  _ => exists d in result.cluster.defects: d.host == blocked.host
}

/// Whether the obstacle disappears when the failure-timeout expires.
fn obstacleExpires(result: ReactionResult, blocked: NodeObstacle): bool = match blocked.obstacle {
  Threshold(name) => result.survey.services[name].expires and not isDefective(result, blocked)
  _ => false
}

// ------------------------------------------------------------------ disturbances of healthy resources

/// The resources that were interrupted although the event did not affect them. `Moved` and `Restarted` are reported only if
/// `muster check` finds a change of the configuration that avoids them.
fn disturbances(was: ReactionResult, event: Event, now: ReactionResult): list<Violation> {
  if now.finish != BecomesQuiescent
    or not was.cluster.cib.quorate
    or not now.cluster.cib.quorate
    or unmetGoals(was.survey) != unmetGoals(now.survey) {
    return []
  }
  var all: set<Violation> = {}
  for c in interrupted(now.done) {
    if c.name in keys(was.survey.services) and c.host in now.survey.available {
      let old = was.survey.services[c.name]
      let new = now.survey.services[c.name]
      if c.host in old.hosts and not old.auxiliary and new.hosts != {} {
        let stays = c.host in new.hosts and (c.host in old.promotedHosts) == (c.host in new.promotedHosts)
        if stays and event == FailuresExpire and exists d in now.cluster.defects: d.task == taskStart {
          all := all + { Flaps(name: c.name) }
        } else if isBystander(was.survey, event, c, stays) {
          all := all + { if stays then Restarted(name: c.name) else Moved(name: c.name) }
        }
      }
    }
  }
  return toList(all)
}

fn unmetGoals(survey: Survey): set<Goal> =
  { l.goal for l in survey.outages where not survey.services[l.goal.name].auxiliary }

/// Whether the event did not affect this instance directly. `stays`: it ends on the same node, in the same role.
fn isBystander(survey: Survey, event: Event, c: ResourceOnNode, stays: bool): bool = match event {
  NodeLost(h) => c.host != h
  Standby(h) => c.host != h
  Fails(name, h) => c.host != h or stays and survey.services[name].top != survey.services[c.name].top
  _ => isRepair(event)
}

// ------------------------------------------------------------------ network splits: a lost node may still be running

/// Whether the reaction of the isolated node `h` matters: the others do not kill it, or it may kill them first. `others` is their state
/// before they react.
fn mayKeepRunning(fencer: Fencer, others: ClusterState, h: int): bool =
  h in ringNodes(others.cib)
    and not lacksFenceDevice(optionsOf(others.cib))
    and (not isKilled(fencer, others, h) or size(members(others.cib)) == 1)

/// Whether the partition `side` is allowed to fence the node, and its devices really stop it.
fn isKilled(fencer: Fencer, side: ClusterState, h: int): bool {
  let options = optionsOf(side.cib)
  return options.fencing and (options.quorate or options.noQuorumPolicy == Ignore) and kills(fencer, side, h)
}

/// The violations after both sides of a split have reacted: `others` without the node `h`, and that node `alone`.
fn splitViolations(
  fencer: Fencer,
  was: ReactionResult,
  h: int,
  others: ReactionResult,
  alone: ReactionResult
): list<Violation> {
  let isFenced = isKilled(fencer, others.cluster, h)
  let fencesOthers = forall n in members(others.cluster.cib): isKilled(fencer, alone.cluster, n)
  if isFenced or fencesOthers {
    return if isFenced and fencesOthers and races(fencer, others.cluster, alone.cluster) then [FenceRace] else []
  }
  var all: list<Violation> = []
  for name, old in was.survey.services {
    let withOthers = exclusiveHosts(others.survey.services[name])
    let both = withOthers + exclusiveHosts(alone.survey.services[name])
    if not old.auxiliary and size(both) > max(size(withOthers), size(exclusiveHosts(old)), 1) {
      all := append(all, SplitBrain(name: name))
    } else if not old.auxiliary and h in exclusiveHosts(old) and withOthers - exclusiveHosts(old) != {} {
      all := append(all, Overlaps(name: name))
    }
  }
  return all
}

/// The nodes on which the resource has its exclusive role: Promoted for a clone, and otherwise Started.
fn exclusiveHosts(service: Service): set<int> = if service.cloned then service.promotedHosts else service.hosts

/// The fault budget below which a violation is not reported. Some single events amount to two faults: a split in which both nodes are
/// fenced, and a failure followed by a failed recovery.
fn minimumFaults(violation: Violation, events: list<Event>): int =
  if violation == FenceRace
    or violation is Stranded(_) and exists e in events: e is CannotStart(_, _) or e is CannotStop(_, _)
    then 2
  else 0
