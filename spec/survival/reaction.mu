/// One transition of a cluster: what the policy engine plans, and what comes of it. All succeeds that is not broken.

use cluster/outcomes: Ending, Job, Own, ended, forgiven, forgotten, isProbe, ownOf, runs, sorted, unwatched
use cluster/peers: down, present, updated
use cluster/steps: Deed, Step, stepsIn
use policy/cib: Cib, Promotion
use policy/scheduler: Transition, schedule
use policy/unpack/nodes: isSatellite
use policy/state: Work
use policy/values: merged, nobody, truth
use survival/fencer: Fencer, confirms
use survival/situation: Defect, Situation, flagged, kindOf, recounted
use survival/survey: Survey, surveyOf

/// Depends on the CIB alone, so it can be remembered. A cluster at rest has no steps.
type Plan = { steps: map<int, Step>, survey: Survey }

/// A resource on a node.
type Copy = { name: text, host: int }

/// A fencing of a node; with `on`, an unfencing.
type Request = { host: int, on: bool }

/// `done`: in its order. `unanswered`: what no device could do. `failed`: the defects that were met.
type Round = { at: Situation, done: list<Deed>, unanswered: set<Request>, failed: set<Defect> }

fn planOf(cib: Cib): Plan {
  let transition = schedule(cib)
  let steps = { id: withGuests(transition.work, id, s) for id, s in feasible(transition) }
  let resting = forall _, s in steps: not changes(s.deed)
  return Plan(steps: if resting then {} else steps, survey: surveyOf(transition.work, resting))
}

/// In an invalid transition some steps wait for an action that is not in the graph, or for each other. They are never taken.
fn feasible(transition: Transition): map<int, Step> {
  let all = stepsIn(transition)
  let stuck = { s.action for s in transition.synapses where s.missing != [] }
  var left = all - stuck
  var ready = readyIn(left, stuck)
  while ready != {} limit 100_000 {
    left := left - ready
    ready := readyIn(left, stuck)
  }
  return all - stuck - keys(left)
}

/// The fencing of a guest is only an event of the graph, but all that ran there has ended by then.
fn withGuests(work: Work, id: int, step: Step): Step {
  let action = work.actions[id]
  return if action.task == Fence and action.pseudo then step with { deed: Releases(host: action.host ?? 0) } else step
}

fn changes(deed: Deed): bool = match deed {
  Passes => false
  Runs(_, job) => job.task != "notify"
  _ => true
}

/// A cluster that still finds something to do after so many transitions is taken never to rest. A start may be tried on each node.
fn mostRounds(cib: Cib): int = 12 + 2 * size(cib.nodes)

/// Each step after those that it waits for. A failed operation aborts the transition; a failed fencing holds up what waits for it.
fn carriedOut(given: Situation, plan: Plan, fencer: Fencer): Round {
  var round = Round(at: given, done: [], unanswered: {}, failed: {})
  var left = plan.steps
  var stuck: set<int> = {}
  var ready = readyIn(left, stuck)
  while ready != {} and round.failed == {} limit 100_000 {
    for id in ready {
      match left[id].deed {
        Fences(h, action) where not confirms(fencer, round.at, h) and (action != "on" or round.at.silent != {}) => {
          stuck := stuck + { id }
          round.unanswered := round.unanswered + { Request(host: h, on: action == "on") }
        }
        deed => {
          if changes(deed) { round := did(round, deed, plan.survey) }
        }
      }
    }
    left := left - ready
    ready := readyIn(left, stuck)
  }
  return round
}

fn readyIn(left: map<int, Step>, stuck: set<int>): set<int> {
  let open = keys(left) + stuck
  return { id for id, s in left where no a in s.after: a in open }
}

fn did(given: Round, deed: Deed, survey: Survey): Round {
  var round = given with { done: append(given.done, deed) }
  let at = given.at
  match deed {
    Passes => ignore "there is nothing to do"
    Runs(h, job) => {
      let defect = Defect(name: job.name, host: h, task: taskOf(job))
      let known = recorded(ownAt(at, h), job with { task: defect.task })
      if defect in at.defects {
        round.at := broke(at, h, known, survey)
        round.failed := round.failed + { defect }
      } else if job.task != "migrate_to" {
        round.at := succeeded(at, h, known, survey)
      }
    }
    Ends(h, job) => round.at := knowing(at, h, unwatched(sorted(ownAt(at, h)), recorded(ownAt(at, h), job)))
    Forgives(h, name) => round.at := knowing(at, h, forgiven(ownAt(at, h), name))
    Forgets(h, name) => round.at := knowing(at, h, forgotten(ownAt(at, h), name))
    Fences(h, action) => round.at := if action == "on" then admitted(at, h) else gone(at, h)
    Releases(h) => round.at := gone(at, h)
  }
  return round
}

/// A live migration and a reload leave behind what a start does.
fn taskOf(job: Job): text = if job.task == "migrate_from" or job.task == "reload-agent" then "start" else job.task

/// What was stopped or demoted; a live migration interrupts nothing.
fn interrupted(done: list<Deed>): set<Copy> {
  var ceased: set<Copy> = {}
  var migrated: set<Copy> = {}
  for deed in done {
    match deed {
      Runs(h, job) where job.task == "stop" or job.task == "demote" => ceased :=
        ceased + { Copy(name: job.name, host: h) }
      Runs(h, job) where job.task == "migrate_to" => migrated := migrated + { Copy(name: job.name, host: h) }
      _ => ignore "nobody notices"
    }
  }
  return ceased - migrated
}

// ------------------------------------------------------------------ what nodes record

fn ownAt(at: Situation, h: int): Own = ownOf(at.cib.nodes[h])

fn knowing(inout at: Situation, h: int, own: Own) {
  let node = at.cib.nodes[h]
  at.cib.nodes[h] := if kindOf(node) == "cluster" or isSatellite(node) then updated(node, own) else present(node, own)
}

/// Older clusters recorded the instances of a clone under numbers, though all are alike.
fn recorded(own: Own, job: Job): Job {
  if job.number != None { return job }
  let mine = [h for h in own.histories where h.name == job.name]
  return match first([h for h in mine where runs(h.outcomes)] + mine) {
    Some(h) => job with { number: h.number }
    None => job
  }
}

/// A reboot mends what was broken on a node. Only ring nodes and satellites wait for somebody to bring them back.
fn gone(given: Situation, h: int): Situation {
  var at = given with { defects: { d for d in given.defects where d.host != h } }
  let node = flagged(down(at.cib.nodes[h]), "#node-unfenced", false) with { promotions: [] }
  if kindOf(node) == "cluster" or isSatellite(node) {
    at.cib.nodes[h] := node
    return recounted(at with { away: at.away + { h } })
  }
  at.cib.nodes[h] := flagged(node, "#fenced", kindOf(node) == "remote")
  return at
}

fn admitted(inout at: Situation, h: int) {
  at.cib.nodes[h] := flagged(flagged(at.cib.nodes[h], "#node-unfenced", true), "#device-changed", false)
}

fn succeeded(given: Situation, h: int, job: Job, survey: Survey): Situation {
  let own = ownAt(given, h)
  let found =
    isProbe(job)
      and exists one in own.histories: one.name == job.name and one.number == job.number and runs(one.outcomes)
  let ending = Ending(status: 0, code: if found then 0 else job.expected, at: given.cib.now)
  let at = knowing(given, h, ended(sorted(own), job, ending, true))
  if job.task == "stop" { return withdrawn(at, h, job) }
  if job.task != "start" { return at }
  if job.type == "remote" { return connected(at, job.name) }
  return match get(survey.services, job.name) {
    Some(s) where s.promotable => wishing(at, h, job)
    _ => at
  }
}

fn connected(inout at: Situation, name: text) {
  for h in indices(at.cib.nodes) {
    let node = at.cib.nodes[h]
    if node.name == name {
      at.cib.nodes[h] := flagged(present(node, ownOf(node)), "#fenced", false)
    }
  }
}

/// An instance that stops no longer asks to be promoted. A refusal stays.
fn withdrawn(inout at: Situation, h: int, job: Job) {
  at.cib.nodes[h].promotions := [
    p
    for p in at.cib.nodes[h].promotions
    where p.name != job.name or p.number != job.number or p.score < 0
  ]
}

const usualWish: int = 5

/// An instance that starts asks to be promoted, but no more than any other does. In a container it may do so in its host's name.
fn wishing(inout at: Situation, h: int, job: Job) {
  var score = usualWish
  for node in at.cib.nodes {
    score := min([score] + [p.score for p in node.promotions where p.name == job.name and p.score > 0])
  }
  for n in if kindOf(at.cib.nodes[h]) == "container" then indices(at.cib.nodes) else [h] {
    if no p in at.cib.nodes[n].promotions: p.name == job.name and (job.number == None or p.number == job.number) {
      at.cib.nodes[n].promotions := append(
        at.cib.nodes[n].promotions,
        Promotion(name: job.name, number: job.number, score: score)
      )
    }
  }
}

/// A start that is not fatal is tried again until the threshold is reached: these attempts are taken at once. Without a
/// threshold they are not counted, so that the situation repeats.
fn broke(at: Situation, h: int, job: Job, survey: Survey): Situation {
  let fatal = job.task == "stop" or truth(merged(at.cib.settings, nobody), "start-failure-is-fatal", true)
  let own = ended(sorted(ownAt(at, h)), job, Ending(status: 0, code: 1, at: at.cib.now), fatal)
  return knowing(at, h, if fatal then own else withCount(own, job.name, max(1, survey.services[job.name].threshold)))
}

fn withCount(own: Own, name: text, count: int): Own =
  own with { failures: [if f.name == name then f with { count: count } else f for f in own.failures] }
