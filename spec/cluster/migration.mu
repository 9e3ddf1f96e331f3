/// Live migration. `migrate_to` is the only action that activates a resource on a node other than the one that runs the action. After
/// an interruption, the target's history may therefore show a running resource as stopped. The members may not even know of the
/// migration, since the source may be the only node that reached that step.
///
/// A migratable resource is therefore *in doubt* on each new ring, and while a migration is incomplete. Before it is activated
/// anywhere, it is probed again, after every possible source has become idle or been fenced. `Migration` and the models derived from it
/// (cluster/models/migration) check this as `once`.
///
/// The resource arrives with the agent and parameters that it has on the source, even if the CIB changes meanwhile. Only those can find
/// and stop it. A migration therefore begins with the operation `expect` on the target, which records them there (see
/// `cluster/agent-calls`). `MigrationRedefined` checks that.

use policy/ocf: exitNotRunning, exitOk, statusDone, statusPending, taskExpect, taskMigrateFrom, taskMigrateTo,
  taskMonitor, taskStart, taskStop
use cluster/outcomes: AgentResult, Job, NodeHistory, awaitsReload, historyOf, withReloadDue, isActionEntry, isObsolete,
  lastAction, showsFailure, mayRun, outcomesOf, withOutdatedParameters, nodeHistoryOf, sameResource, valueOne,
  withOutcomes
use cluster/recovery: lineage
use cluster/rejoining: mustProbeFirst
use cluster/steps: Step, hostOf, jobOf, probedResource, runScheduler, taskOf, withSuccessors
use cluster/ticket-loss: dependencies, dependentsOfAll
use policy/actions/actions: monitorKey
use cluster/peers: withNodeHistory
use policy/cib: Cib, History, ResourceEntry, OpHistoryEntry
use policy/graph/synapses: waitsTransitively
use policy/scheduler: Transition
use policy/unpack/nodes: isSatellite
use policy/state: SchedulerState, activeNodeOf
use policy/values: NameValueSet, boolValue

fn allows(blocks: list<NameValueSet>): bool = exists b in blocks: boolValue(b.values, "allow-migrate", false)

/// The primitives for which `allow-migrate` may be true, on themselves, on a parent or in the defaults.
fn migratable(cib: Cib): set<text> {
  let all = allows(cib.resourceDefaults)
  if not all and no r in cib.resources: allows(r.meta) { return {} }
  return {
    cib.resources[e].name
    for e in indices(cib.resources)
    where cib.resources[e].variant == Primitive and (all or exists p in lineage(cib, e): allows(cib.resources[p].meta))
  }
}

fn concerns(step: Step, names: set<text>): bool = match step.command {
  RunOperation(_, job) => job.name in names
  _ => false
}

/// Whether a step is a probe added by `withReprobes`, rather than an action of the scheduler's graph.
fn isReprobe(step: Step): bool = step.action < 0

/// Whether there is an unclean node that this transition does not fence. It may still be migrating a resource.
fn hasUnfenced(steps: map<int, Step>, work: SchedulerState): bool =
  work.options.fencing
    and exists h in indices(work.nodes):
      work.nodes[h].unclean and no _, s in steps: s.command == FenceNode(host: h, action: work.options.fenceAction)

/// Adds probes before each activation of a resource that is in doubt. If an unclean node remains unfenced, the activations and their
/// successors are dropped instead.
fn withReprobes(given: map<int, Step>, work: SchedulerState, doubted: set<text>): map<int, Step> {
  if doubted == {} { return given }
  let activations = {
    id
    for id, s in given
    where concerns(s, doubted) and taskOf(s) in { taskStart, taskMigrateTo, taskMigrateFrom }
  }
  let early = given - withSuccessors(given, activations)
  if hasUnfenced(given, work) { return early }
  let fencing = { id for id, s in early where s.command is FenceNode(_, _) and not s.command is FenceNode(_, "on") }
  let probes = {
    jobOf(work, r, taskMonitor, monitorKey(0))
    for r in indices(work.resources)
    where work.resources[r].name in doubted and not work.resources[r].removed
  }
  let byName = stepsByName(given)
  var steps = given
  var id = (last(keys(given)) ?? 0) + 1
  for probe in probes {
    // The added probes follow the resource's stops and first probes. The runtime delays a first probe until any agent process that the
    // previous daemon left running for the resource has ended.
    let own = get(byName, probe.name) ?? {}
    let ahead = { i: s for i, s in early & own where probedResource(s) != None or taskOf(s) == taskStop }
    for h in indices(work.nodes) {
      if seemsInactive(work, h, probe, ahead) and not isArriving(work, h, probe) {
        steps[id] := Step(
          command: RunOperation(host: h, job: probe),
          action: -1,
          after: fencing + keys(ahead),
          begun: false
        )
        for a in own & activations { steps[a].after := steps[a].after + { id } }
        id := id + 1
      }
    }
  }
  return steps
}

/// Whether the last action was a probe that failed with the same result.
fn repeatsFailedProbe(previous: OpHistoryEntry?, ending: AgentResult): bool = match previous {
  Some(o) => o.task == taskMonitor and showsFailure(o) and o.status == ending.status and o.code == ending.code
  None => false
}

/// Adds an `expect` step before each `migrate_to`. It has the action, and therefore the parameters, of the `migrate_from`.
fn withTargetsPrepared(given: map<int, Step>, work: SchedulerState): map<int, Step> {
  var steps = given
  var id = (last(keys(given)) ?? 0) + 1
  let arriving = { work.actions[s.action].resource: s for _, s in given where taskOf(s) == taskMigrateFrom }
  for departure, s in given {
    let arrival = if taskOf(s) == taskMigrateTo then get(arriving, work.actions[s.action].resource) else None
    if arrival is Some(other) {
      if other.command is RunOperation(h, job) {
        steps[id] := other with { command: RunOperation(host: h, job: job with { task: taskExpect }), after: s.after }
        steps[departure].after := { id }
        id := id + 1
      }
    }
  }
  return steps
}

/// Makes the stop on the target of an interrupted migration wait for fencing. The resource could otherwise arrive after that stop, when
/// the target has dropped its record.
fn withTargetsStoppedLast(steps: map<int, Step>, work: SchedulerState, doubted: set<text>): map<int, Step> {
  let fencing = { id for id, s in steps where s.command is FenceNode(_, _) and not s.command is FenceNode(_, "on") }
  if doubted == {} or fencing == {} { return steps }
  return {
    id: match s.command {
      RunOperation(h, job) where job.task == taskStop
        and job.name in doubted
        and not mayRun(outcomesOf(nodeHistoryOf(work.cib.nodes[h]), job)) => s with { after: s.after + fencing }
      _ => s
    }
    for id, s in steps
  }
}

fn stepsByName(steps: map<int, Step>): map<text, set<int>> {
  var all: map<text, set<int>> = {}
  for id, s in steps {
    if s.command is RunOperation(_, job) { all[job.name] := (get(all, job.name) ?? {}) + { id } }
  }
  return all
}

/// Whether a host needs another probe: its history shows the resource as stopped, or it has one of the steps `ahead`. A host with
/// neither a history nor a first probe is excluded from resource discovery.
fn seemsInactive(work: SchedulerState, host: int, probe: Job, ahead: map<int, Step>): bool {
  if not work.nodes[host].online or work.nodes[host].unclean { return false }
  let outcomes = outcomesOf(nodeHistoryOf(work.cib.nodes[host]), probe)
  return outcomes != [] and not mayRun(outcomes) or exists _, s in ahead: hostOf(s) == Some(host)
}

/// Whether a partial migration to this host continues. The scheduler already counts the resource as active there. If a probe found it
/// before `migrate_from`, the scheduler could take an instance of an anonymous clone for an orphan.
fn isArriving(work: SchedulerState, host: int, probe: Job): bool =
  exists r in work.resources:
    r.name == probe.name
      and (not r.unique or r.number == probe.number)
      and r.assignedNode == Some(host)
      and r.migration != None

/// The steps that continue a migration after one of its halves has succeeded: `migrate_from`, and then the stop on the source. They run even
/// after an abort, which must not leave the resource paused. Until that stop, the scheduler would neither migrate nor reload it.
fn continuations(steps: map<int, Step>, job: Job, source: int?): set<int> =
  if job.task == taskMigrateTo then arrivals(steps, job) else { id for id, s in steps where stopsOn(s, job, source) }
fn arrivals(steps: map<int, Step>, job: Job): set<int> =
  { id for id, s in steps where taskOf(s) == taskMigrateFrom and concerns(s, { job.name }) }
fn stopsOn(step: Step, job: Job, host: int?): bool = match step.command {
  RunOperation(h, other) => other.task == taskStop and sameResource(other, job) and Some(h) == host
  _ => false
}

/// Whether a step stops a resource on the source of a migration that an earlier transition has completed. The scheduler neither reloads
/// nor migrates the resource in that graph, so another one has to follow. `MigrationReloadsAborted` checks that.
fn endsDanglingMigration(steps: map<int, Step>, work: SchedulerState): bool =
  exists _, s in steps: taskOf(s) == taskStop and s.action >= 0 and work.actions[s.action].endsDanglingMigration

/// The same if the source is fenced, or if a stop ends a failed migration. The scheduler may count that as two instances of a clone.
fn endsBrokenMigration(steps: map<int, Step>, work: SchedulerState): bool =
  exists _, s in steps:
    match s.command {
      FenceNode(h, action) => action != "on" and exists r in work.resources: h in r.dangling
      RunOperation(h, job) where job.task == taskStop =>
        exists o in outcomesOf(nodeHistoryOf(work.cib.nodes[h]), job):
          isActionEntry(o) and o.target != None and showsFailure(o)
      _ => false
    }

/// Disables migration where a resource must move by stop and start. A resource that depends on a ticket could arrive unnoticed in a
/// partition that has just lost the ticket. A resource with another agent, or changed parameters that it cannot reload, must restart anyway.
/// Satellites do not record migrations, so nothing migrates in a cluster that has any. Nor does anything migrate while a returning node
/// may still be isolated, because the scheduler does not order a migration after the unfencing of its target.
fn withSafeMigrations(cib: Cib): Cib {
  if migratable(cib) == {} { return cib }
  var barred = dependentsOfAll(cib, dependencies(cib))
  if exists node in cib.nodes: isSatellite(node) or mustProbeFirst(nodeHistoryOf(node)) {
    barred := migratable(cib)
  }
  for node in cib.nodes {
    barred :=
      barred + { h.name for h in nodeHistoryOf(node).histories where isObsolete(h, cib) and not awaitsReload(h, cib) }
  }
  return withoutMigrationOf(cib, barred)
}

/// The scheduler would migrate a promoted instance without waiting for its demotion. Pacemaker supports no such migration either.
fn withoutPromotableMigrations(cib: Cib): Cib {
  let names = migratable(cib)
  let barred = {
    cib.resources[e].name
    for e in if names == {} then [] else indices(cib.resources)
    where cib.resources[e].name in names and isPromotableClone(cib, cib.resources[min(lineage(cib, e))])
  }
  return if barred == {} then cib else withoutMigrationOf(cib, barred)
}
fn isPromotableClone(cib: Cib, entry: ResourceEntry): bool =
  entry.variant == Clone and exists b in entry.meta + cib.resourceDefaults: boolValue(b.values, "promotable", false)

/// No fence agent and no systemd unit can migrate. Pacemaker tries it, and then recovers from the failure.
fn withoutImpossibleMigrations(cib: Cib): Cib {
  let barred = migratable(cib) & { r.name for r in cib.resources where r.class in { "stonith", "systemd" } }
  return if barred == {} then cib else withoutMigrationOf(cib, barred)
}

/// A probe that finds a resource stopped makes the scheduler forget `on-fail=standby`, whereas a stop does not. The probes for a resource
/// in doubt therefore count as stops.
fn withReprobesAsStops(inout cib: Cib) {
  let names = migratable(cib)
  for n in if names == {} then [] else indices(cib.nodes) {
    var own = nodeHistoryOf(cib.nodes[n])
    for i in [
      i
      for i in indices(own.histories)
      where own.histories[i].name in names and exists o in own.histories[i].entries: o.isLastFailure
    ] {
      own.histories[i].entries := [
        if isActionEntry(o) and o.task == taskMonitor and o.status == statusDone and o.code == exitNotRunning
          then o with { task: taskStop, code: exitOk, expected: exitOk }
        else o
        for o in own.histories[i].entries
      ]
      cib.nodes[n] := withNodeHistory(cib.nodes[n], own)
    }
  }
}

/// Removes the route from each failed migration that its nodes have recovered from. The halves of a migration have no times, so the
/// scheduler would otherwise take the resource for active on the other node for ever, and stop a clone's instance there as a second
/// copy. If the guest did arrive there, the probes for a resource in doubt find it.
fn withoutOldRoutes(inout cib: Cib) {
  for n in indices(cib.nodes) {
    let own = nodeHistoryOf(cib.nodes[n])
    if exists h in own.histories: hasOldRoute(h, cib) {
      let histories = [
        if hasOldRoute(h, cib)
          then h with {
            entries: [if o.isLastFailure then o with { source: None, target: None } else o for o in h.entries]
          }
        else h
        for h in own.histories
      ]
      cib.nodes[n] := withNodeHistory(cib.nodes[n], own with { histories: histories })
    }
  }
}
fn hasOldRoute(history: History, cib: Cib): bool =
  exists o in history.entries:
    o.isLastFailure
      and o.target != None
      and not endsInMigration(history)
      and no n in cib.nodes:
        Some(n.name) == o.source
          and exists h in nodeHistoryOf(n).histories: h.name == history.name and endsInMigration(h)
fn endsInMigration(history: History): bool = match lastAction(history.entries) {
  Some(o) => o.task == taskMigrateTo or o.task == taskMigrateFrom and showsFailure(o)
  None => false
}

/// The same for a status that was read from XML, as in a dry run. There, the digest of a start shows that parameters have changed.
fn withSafeMigrationsByDigest(cib: Cib): Cib {
  var barred: set<text> = {}
  for node in cib.nodes {
    for h in nodeHistoryOf(node).histories {
      let changed =
        exists o in h.entries:
          o.interval == 0 and not o.isLastFailure and o.parameters != Same and o.parameters != Reloadable
      if changed and mayRun(h.entries) { barred := barred + { h.name } }
    }
  }
  let safe = withoutMigrationOf(withSafeMigrations(cib), barred)
  return if migratable(cib) == {} then safe else withoutMigrationOf(safe, deadlockedMigrations(runScheduler(safe)))
}

/// The resources whose migration waits for itself. Like Pacemaker's, the scheduler plans that for a resource that is ordered after a
/// restarting clone: the migration waits for the clone's start, and the clone's stop waits for the end of the migration.
fn deadlockedMigrations(transition: Transition): set<text> {
  let work = transition.work
  return {
    work.resources[work.actions[s.action].resource ?? 0].name
    for s in transition.synapses
    where work.actions[s.action].task == MigrateTo and exists a in s.inputs: waitsTransitively(work, a, s.action)
  }
}

/// Runs the scheduler. A resource whose migration could never begin moves by stop and start instead.
fn scheduleWithoutDeadlock(cib: Cib): Transition {
  let transition = runScheduler(cib)
  let barred = deadlockedMigrations(transition)
  return if barred == {} then transition else runScheduler(withoutMigrationOf(cib, barred))
}

fn withoutMigrationOf(cib: Cib, barred: set<text>): Cib {
  let never = NameValueSet(
    rule: Known(true),
    values: { "allow-migrate": valueOne with { text: "false", truth: Some(false) } }
  )
  return cib with {
    resources: [if r.name in barred then r with { meta: [never] + r.meta } else r for r in cib.resources]
  }
}

/// The node names of a migration's source and target, as histories record them.
type Route = { source: text, target: text }

/// The route of each `migrate_to` and `migrate_from` step.
fn routesOf(steps: map<int, Step>, work: SchedulerState): map<int, Route> =
  {
    id: routeOf(work, work.actions[s.action].resource ?? 0)
    for id, s in steps
    where taskOf(s) in { taskMigrateTo, taskMigrateFrom }
  }
fn routeOf(work: SchedulerState, r: int): Route =
  Route(
    source: work.nodes[activeNodeOf(work, r) ?? 0].name,
    target: work.nodes[work.resources[r].assignedNode ?? 0].name
  )

/// Adds the route to a pending operation. If the parameters changed during the migration, the resource arrives with the old ones.
fn withMigrationRoute(own: NodeHistory, job: Job, route: Route, cib: Cib): NodeHistory {
  let source = first([nodeHistoryOf(n) for n in cib.nodes where n.name == route.source]) ?? own
  let old = historyOf(source, job)
  let outcomes = [
    if o.status == statusPending then o with { source: Some(route.source), target: Some(route.target) } else o
    for o in outcomesOf(own, job)
  ]
  let now = withOutcomes(own, job, outcomes)
  if awaitsReload(old, cib) { return withReloadDue(now, job) }
  return if isObsolete(old, cib) then withOutdatedParameters(now, { job.name }) else now
}
