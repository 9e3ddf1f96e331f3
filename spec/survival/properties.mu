/// What a cluster should keep to whatever happens: each way to break that is a violation.

use cluster/steps: Deed
use policy/unpack/options: optionsOf, unarmed
use survival/faults: Event, isRepair
use survival/fencer: Fencer, kills, races
use survival/lacks: Bar, Goal, Lack
use survival/reaction: Copy, Request, interrupted
use survival/situation: Defect, Situation, members, onRing
use survival/survey: Service, Survey

/// How a reaction ends: at rest; waiting for nodes to be fenced; or never, with what is done, and fails, again and again.
type Finish = Rests | Waits(unanswered: set<Request>) | Loops(again: list<Deed>, failed: set<Defect>)

/// A cluster after it has reacted, and all that it did.
type Scene = { at: Situation, survey: Survey, finish: Finish, done: list<Deed> }

type Violation =
  | Stranded(lack: Lack)
  | Unfenceable(host: int, on: bool, silent: set<text>)
  // for ever: it is acted on; its start is tried; it goes back to where it cannot start
  | Restless(name: text)
  | Retried(name: text)
  | Flaps(name: text)
  // although it was healthy
  | Moved(name: text)
  | Restarted(name: text)
  // within one partition; in two; in two until one of them has stopped it
  | Doubled(name: text)
  | SplitBrain(name: text)
  | Overlaps(name: text)
  | FenceRace

/// Of a scene by itself. `start` is the survey before any fault, if there was one: what was missing then is not news.
fn violationsIn(scene: Scene, start: Survey?): list<Violation> = match scene.finish {
  Waits(unanswered) => [Unfenceable(host: r.host, on: r.on, silent: scene.at.silent) for r in unanswered]
  Loops(again, failed) =>
    if failed != {}
      then [Retried(name: d.name) for d in failed where no h in scene.at.away: scene.at.cib.nodes[h].name == d.name]
    else [Restless(name: name) for name in { c.name for c in interrupted(again) }]
  Rests =>
    doubled(scene.survey)
      + [
        Stranded(lack: l)
        for l in scene.survey.lacks
        where match start {
          None => isUnmeant(l)
          Some(s) => isMet(s, l.goal) and isAvoidable(scene, l)
        }
      ]
}

fn doubled(survey: Survey): list<Violation> =
  [Doubled(name: name) for name, s in survey.services where not s.cloned and size(s.hosts) > 1]

fn isMet(survey: Survey, goal: Goal): bool =
  (no l in survey.lacks: l.goal.name == goal.name and (goal.leads or not l.goal.leads))
    and (if goal.leads then survey.services[goal.name].leaders else survey.services[goal.name].hosts) != {}

fn isUnmeant(lack: Lack): bool = lack.cause != Disabled or lack.followers != []

/// Whether a node could run it. To stop without quorum or ticket is right, and so is to leave alone what is in maintenance.
fn isAvoidable(scene: Scene, lack: Lack): bool {
  let service = scene.survey.services[lack.goal.name]
  if service.auxiliary or not service.critical or scene.at.maintenance != {} { return false }
  return match lack.cause {
    Blocked => scene.at.revoked == {}
    Barred(bars) => (exists b in bars: not isDefective(scene, b)) and no b in bars: passes(scene, b)
    _ => false
  }
}

/// The resource, or one that it has to be with, really cannot run there.
fn isDefective(scene: Scene, bar: Bar): bool = match bar.obstacle {
  Threshold(name) => exists d in scene.at.defects: d.host == bar.host and d.name == name
  Banned(_) => false
  Unlisted => false
  _ => exists d in scene.at.defects: d.host == bar.host
}

/// It goes away by itself.
fn passes(scene: Scene, bar: Bar): bool = match bar.obstacle {
  Threshold(name) => scene.survey.services[name].expires and not isDefective(scene, bar)
  _ => false
}

// ------------------------------------------------------------------ healthy resources

/// Resources that an event did not strike, and that were interrupted all the same. Each is reported only if a small change of the
/// CIB avoids it.
fn disturbances(was: Scene, event: Event, now: Scene): list<Violation> {
  if now.finish != Rests
    or not was.at.cib.quorate
    or not now.at.cib.quorate
    or outages(was.survey) != outages(now.survey) {
    return []
  }
  var all: set<Violation> = {}
  for c in interrupted(now.done) {
    if c.name in keys(was.survey.services) and c.host in now.survey.available {
      let old = was.survey.services[c.name]
      let new = now.survey.services[c.name]
      if c.host in old.hosts and not old.auxiliary and new.hosts != {} {
        let stays = c.host in new.hosts and (c.host in old.leaders) == (c.host in new.leaders)
        if stays and event == FailuresExpire and exists d in now.at.defects: d.task == "start" {
          all := all + { Flaps(name: c.name) }
        } else if isBystander(was.survey, event, c, stays) {
          all := all + { if stays then Restarted(name: c.name) else Moved(name: c.name) }
        }
      }
    }
  }
  return toList(all)
}

fn outages(survey: Survey): set<Goal> =
  { l.goal for l in survey.lacks where not survey.services[l.goal.name].auxiliary }

fn isBystander(survey: Survey, event: Event, c: Copy, stays: bool): bool = match event {
  NodeLost(h) => c.host != h
  Standby(h) => c.host != h
  Fails(name, h) => c.host != h or stays and survey.services[name].top != survey.services[c.name].top
  _ => isRepair(event)
}

// ------------------------------------------------------------------ a node that is lost may only be cut off

/// Whether what it does then matters: the others do not kill it, or it may kill them first. `others` have not reacted yet.
fn mayGoOn(fencer: Fencer, others: Situation, h: int): bool =
  h in onRing(others.cib)
    and not unarmed(optionsOf(others.cib))
    and (not isKilled(fencer, others, h) or size(members(others.cib)) == 1)

fn isKilled(fencer: Fencer, side: Situation, h: int): bool {
  let options = optionsOf(side.cib)
  return options.fencing and (options.quorate or options.policy == Ignore) and kills(fencer, side, h)
}

/// Both sides have reacted: `others` without the node `h`, and that node `alone`.
fn violationsApart(fencer: Fencer, was: Scene, h: int, others: Scene, alone: Scene): list<Violation> {
  let shot = isKilled(fencer, others.at, h)
  let shoots = forall n in members(others.at.cib): isKilled(fencer, alone.at, n)
  if shot or shoots {
    return if shot and shoots and races(fencer, others.at, alone.at) then [FenceRace] else []
  }
  var all: list<Violation> = []
  for name, old in was.survey.services {
    let there = sole(others.survey.services[name])
    let both = there + sole(alone.survey.services[name])
    if not old.auxiliary and size(both) > max(size(there), size(sole(old)), 1) {
      all := append(all, SplitBrain(name: name))
    } else if not old.auxiliary and h in sole(old) and there - sole(old) != {} {
      all := append(all, Overlaps(name: name))
    }
  }
  return all
}

/// Where it is in the role that not all nodes may have at once.
fn sole(service: Service): set<int> = if service.cloned then service.leaders else service.hosts

/// Some single events are two mishaps: a split in which both shots land, a failure and then a failed recovery. That these cost
/// a service is told only to whoever asks about two faults.
fn leastFaults(violation: Violation, events: list<Event>): int =
  if violation == FenceRace
    or violation is Stranded(_) and exists e in events: e is CannotStart(_, _) or e is CannotStop(_, _)
    then 2
  else 0
