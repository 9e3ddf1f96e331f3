/// Cleanups, as with `crm_resource --cleanup` and `--refresh`.
///
/// A cleanup clears failures at once, and marks histories as `cleanedUp`. Unlike in Pacemaker, a marked history stays until a new probe
/// replaces it, so the cluster never forgets where a resource runs. The scheduler does not see it, and therefore schedules that probe.
/// `CleanupInFlight` (cluster/models/configuration-changes) and `CleanupOfClone` (cluster/models/ordinary-day) check this.

use policy/cib: Cib, History
use policy/ocf: taskMonitor
use policy/scheduler: unpackConfiguration
use policy/unpack/history: unpackHistory
use cluster/outcomes: Job, NodeHistory, Instance, adoptingProbeFor, jobFor, mayRun, nodeHistoryOf, showsFailure,
  withoutFailures, withoutHistory
use cluster/peers: isOnline, withNodeHistory
use cluster/recovery: lineage
use cluster/steps: defaultOperationTimeout

/// A request for a cleanup. A field that is `None` selects everything. Unless `alone` is set, the request covers the whole group or clone
/// that contains the resource. With `refresh`, resources are probed again even where they have not failed. `task` and `interval` select
/// the failures of one operation.
type CleanupRequest = {
  resource: text? = None,
  node: Node? = None,
  alone: bool = false,
  refresh: bool = false,
  task: text? = None,
  interval: int? = None
}

/// The resources that a cleanup covers, or `None` for all. The named one need not be configured any more.
fn resourcesOf(cleanup: CleanupRequest, cib: Cib): set<text>? {
  let name = cleanup.resource ?? ""
  let named = { e for e in indices(cib.resources) where cib.resources[e].name == name }
  let roots = if cleanup.alone then named else { min(lineage(cib, e)) for e in named }
  let below = { cib.resources[e].name for e in indices(cib.resources) where lineage(cib, e) meets roots }
  return if cleanup.resource == None then None else Some(below + { name })
}

fn selects(cleanup: CleanupRequest, task: text, interval: int): bool =
  cleanup.task ?? task == task and cleanup.interval ?? interval == interval
fn covers(names: set<text>?, name: text): bool = name in names ?? { name }

fn afterCleanup(own: NodeHistory, cleanup: CleanupRequest, names: set<text>?): NodeHistory =
  own with {
    failures: [f for f in own.failures where not (covers(names, f.name) and selects(cleanup, f.task, f.interval))],
    histories: [
      if covers(names, h.name)
        and (cleanup.refresh or exists o in h.entries: showsFailure(o) and selects(cleanup, o.task, o.interval))
        then withoutFailures(h) with { cleanedUp: true }
      else h
      for h in own.histories
    ]
  }

/// The inactive resources that a change of the configuration manages again. No monitor has watched them, and an operator may have started
/// them by hand. The end of maintenance mode does not count, as in Pacemaker: the operator asks for a refresh.
fn inactiveAndManagedAgain(before: Cib, now: Cib): set<text> {
  let unmanaged = { r.name for r in unpackConfiguration(before).resources where not r.managed and not r.maintenance }
  if unmanaged == {} { return {} }
  let resources = unpackHistory(unpackConfiguration(now)).resources
  return unmanaged & { r.name for r in resources where r.managed } - { r.name for r in resources where r.active != [] }
}

/// Marks the histories that show these resources as stopped, so that they are probed again. Their failures stay.
fn withStoppedInDoubt(own: NodeHistory, names: set<text>): NodeHistory =
  own with {
    histories: [
      if h.name in names and not mayRun(h.entries) then h with { cleanedUp: true } else h
      for h in own.histories
    ]
  }

type Agent = { resource: text, class: text, provider: text, type: text }

/// The marked histories of a node whose resource is configured, with the same agent.
fn markedAndConfigured(own: NodeHistory, cib: Cib): set<Instance> {
  let marked = [h for h in own.histories where h.cleanedUp]
  if marked == [] { return {} }
  let agents = agentsIn(cib)
  return { instanceOf(h) for h in marked where agentOf(h) in agents }
}
fn agentsIn(cib: Cib): set<Agent> =
  { Agent(resource: r.name, class: r.class, provider: r.provider, type: r.type) for r in cib.resources }
fn agentOf(h: History): Agent = Agent(resource: h.name, class: h.class, provider: h.provider, type: h.type)

/// For each online host, the inactive resources that the CIB now defines with another agent. Their histories and fail counts are deleted
/// before the scheduler runs. It would delete them too, but in a graph that already places the resources by those fail counts, and
/// starts them without a probe by the new agent. `NewAgentProbed` (cluster/models/settling) checks that.
fn replacedAgents(cib: Cib): map<int, set<text>> {
  let agents = agentsIn(cib)
  let names = { r.name for r in cib.resources }
  var replaced: map<int, set<text>> = {}
  for n in indices(cib.nodes) {
    let others = [h for h in nodeHistoryOf(cib.nodes[n]).histories where h.name in names and agentOf(h) not in agents]
    let inactive = { h.name for h in others } - { h.name for h in others where mayRun(h.entries) }
    if inactive != {} and isOnline(cib.nodes[n]) { replaced[n] := inactive }
  }
  return replaced
}
fn withoutReplacedAgents(inout cib: Cib) {
  for n, names in replacedAgents(cib) {
    for name in names {
      cib.nodes[n] := withNodeHistory(cib.nodes[n], withoutHistory(nodeHistoryOf(cib.nodes[n]), name))
    }
  }
}
fn instanceOf(h: History): Instance = Instance(name: h.name, number: h.number)

/// The probes that the controller runs itself, with the agent and parameters of the start. The scheduler's probe would not find a
/// resource whose definition has changed. Nor may the scheduler lose sight of the `pinned` resources, even for a moment.
///
/// An operator may have restarted an unmanaged resource by hand to apply new parameters. Its probe therefore tries those first, and the
/// resource counts as running with them if they find it, as in Pacemaker. `RefreshedAfterRestartByHand` (cluster/models/settling) checks that.
fn ownProbesDue(host: int, cib: Cib, pinned: set<text>): list<Job> {
  let own = nodeHistoryOf(cib.nodes[host])
  let configured = markedAndConfigured(own, cib)
  let due = [
    h
    for h in own.histories
    where h.cleanedUp
      and mayRun(h.entries)
      and (h.changedSinceStart != None or instanceOf(h) not in configured or h.name in pinned)
  ]
  let changed = { h.name for h in due where h.changedSinceStart != None and instanceOf(h) in configured }
  let byHand = if changed == {} then {} else changed & (attempt(unmanagedOn(host, cib)) ?? {})
  return [
    if h.name in byHand then adoptingProbeFor(h, defaultOperationTimeout)
    else jobFor(h, taskMonitor, defaultOperationTimeout)
    for h in due
  ]
}
fn unmanagedOn(host: int, cib: Cib): set<text> {
  let work = unpackConfiguration(cib)
  return { r.name for r in work.resources where not r.managed or work.nodes[host].maintenance }
}

fn inMaintenanceOn(host: int, cib: Cib): set<text> {
  let work = unpackConfiguration(cib)
  return { r.name for r in work.resources where r.maintenance or work.nodes[host].maintenance }
}

/// The CIB without the marked histories that the scheduler has to probe.
fn withoutCleanedUp(inout cib: Cib) {
  for n in indices(cib.nodes) {
    let own = nodeHistoryOf(cib.nodes[n])
    let hidden = markedAndConfigured(own, cib)
    if hidden != {} {
      cib.nodes[n] := withNodeHistory(
        cib.nodes[n],
        own with { histories: [h for h in own.histories where instanceOf(h) not in hidden] }
      )
    }
  }
}

/// Whether a history that awaits its probe still has a failure. The scheduler sees that only after the probe, and may then clear it.
fn hidesFailure(cib: Cib): bool =
  exists node in cib.nodes:
    exists h in nodeHistoryOf(node).histories: h.cleanedUp and exists o in h.entries: o.isLastFailure
