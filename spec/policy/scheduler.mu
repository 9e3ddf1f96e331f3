/// The scheduler's entry point: `schedule` computes a transition graph from a CIB, as pacemaker-schedulerd does. Each stage takes
/// the working set (`Work`, in state.mu) and returns an updated one. The stages run in this order, which affects the result:
///  1. `found` unpacks options, nodes and resources (options.mu, hosts.mu, resources.mu, replicas.mu).
///  2. `withHistory` unpacks operation history (history.mu, outcomes.mu, migrations.mu, failures.mu, remedies.mu, remotes.mu).
///  3. `withConstraints` applies node health, constraints, shutdown locks and stickiness (health.mu, locations.mu,
///     colocations.mu, orders.mu, tickets.mu, unowned.mu, locks.mu).
///  4. `withLimits` applies migration-threshold and exclusive resource discovery (this file).
///  5. `withInner` adds implicit constraints (inner.mu, containers.mu, unfencing.mu).
///  6. `withChanges` handles changed resource definitions (changes.mu).
///  7. `assigned` assigns resources to nodes and chooses roles (assign.mu, together.mu, ranking.mu, room.mu, placing.mu,
///     promotion.mu).
///  8. `withProbes` schedules probes (probes.mu); `withoutOldFailures` clears fail counts of removed resources (changes.mu).
///  9. `planned` schedules the actions of each resource (plan.mu, moves.mu, recurring.mu).
/// 10. `withContact` orders actions around Pacemaker Remote connections (contact.mu).
/// 11. `withFencing` schedules fencing and node shutdowns (fencing.mu).
/// 12. `tied` expands orderings into relations between actions (ties.mu); `withoutBlindStarts` adds some for probes (caution.mu).
/// 13. `settled` propagates action flags along the relations to a fixed point (settle.mu, bonds.mu, flags.mu, effects.mu).
/// 14. `withCautions` adds the other probe orderings (caution.mu); `withoutDeadlocks` breaks migration cycles (synapses.mu).
/// 15. `withNotices` schedules clone notifications (notices.mu); `withMaintenance` updates remote nodes' state (contact.mu).
/// 16. `graphOrder` and `synapse` select the actions of the graph and their inputs (synapses.mu).

use policy/actions/actions: latest
use policy/assign/assign: assigned
use policy/graph/probe-orderings: cautions, withCautions, withoutBlindStarts
use policy/actions/changes: withChanges, withoutOldFailures
use policy/cib: Cib
use policy/constraints/colocations: withColocation
use policy/actions/remote-orderings: withContact, withMaintenance
use policy/unpack/failures: isTired
use policy/actions/fencing: withFencing
use policy/constraints/health: withHealth
use policy/unpack/history: withHistory
use policy/unpack/nodes: hostsOf
use policy/constraints/implicit: withInner
use policy/constraints/locations: withLocation, withLocations, withStickiness
use policy/constraints/locks: withLocks
use policy/actions/notifications: withNotices
use policy/unpack/options: optionsOf
use policy/constraints/orders: withOrder, withOrderAmong
use policy/actions/collectives: planned
use policy/assign/node-scores: prefer, replaced
use policy/actions/probes: withProbes
use policy/unpack/resources: withContainers, withResource
use policy/scores: infinity
use policy/graph/propagation: settled
use policy/state: Discovery, Work, nothing, topOf
use policy/graph/synapses: graphOrder, kept, tiesBefore, waits, withoutDeadlocks
use policy/constraints/tickets: withTicket
use policy/graph/relations: tied
use policy/constraints/unowned: withUnowned

/// An action of the graph, with the `inputs` that must complete before it. `missing` are inputs that are not in the graph, so the
/// action can never run.
type Synapse = { action: int, inputs: list<int>, missing: list<int> }
/// The scheduler's result: the final working set and the transition graph.
type Transition = { work: Work, synapses: list<Synapse> }

fn schedule(cib: Cib): Transition {
  var work = found(cib)
  withHistory(work)
  withConstraints(work)
  withLimits(work)
  withInner(work)
  withChanges(work)
  assigned(work)
  withProbes(work)
  withoutOldFailures(work)
  planned(work)
  work := withContact(work)
  withFencing(work)
  work := tied(work)
  work := withoutBlindStarts(work)
  let probeOrderings = cautions(work)
  settled(work)
  withCautions(work, probeOrderings)
  withoutDeadlocks(work)
  withNotices(work)
  work := withMaintenance(work)
  return Transition(work: work, synapses: [synapse(work, a) for a in graphOrder(work)])
}

fn synapse(work: Work, a: int): Synapse {
  let all = if work.before[a] == [] then nothing else [t.first for t in tiesBefore(work, a) where waits(work, t)]
  if forall b in all: kept(work, b) { return Synapse(action: a, inputs: all, missing: nothing) }
  return Synapse(
    action: a,
    inputs: [b for b in all where kept(work, b)],
    missing: [b for b in all where not kept(work, b)]
  )
}

/// Builds the initial working set from the options, nodes and resources, before any operation history is read.
fn found(cib: Cib): Work {
  let options = optionsOf(cib)
  var work = Work(
    cib: cib,
    options: options,
    hosts: hostsOf(cib, options),
    resources: [],
    top: [],
    locations: [],
    colocations: [],
    wishes: [],
    followers: [],
    tickets: [],
    orderings: [],
    actions: [],
    acts: [],
    events: {},
    losses: [],
    ties: [],
    before: [],
    after: [],
    broken: [],
    moved: [],
    shown: [],
    chosen: [],
    shifts: [],
    entries: { cib.resources[e].name: e for e in indices(cib.resources) },
    namesakes: [nothing for e in cib.resources]
  )
  for e in indices(cib.resources) {
    if cib.resources[e].parent == None { work := withResource(work, e, None, None, false) }
  }
  work.top := [r for r in work.top by -work.resources[r].priority]
  return withContainers(work)
}

/// Applies node health, unpacks the constraints in CIB order, and then applies shutdown locks, location scores and stickiness.
fn withConstraints(inout work: Work) {
  withHealth(work)
  for c in work.cib.constraints {
    work := match c {
      Places(l) => match named(work, l.resource) {
        Some(r) => withLocation(work, l with { resource: r })
        None => work
      }
      Together(t) => match named(work, t.dependent.resource) {
        Some(r) => match named(work, t.primary.resource) {
          Some(s) =>
            withColocation(
              work,
              t with { dependent: t.dependent with { resource: r }, primary: t.primary with { resource: s } }
            )
          None => work
        }
        None => work
      }
      Ordered(o) => match named(work, o.first) {
        Some(r) => match named(work, o.next) {
          Some(s) => withOrder(work, o with { first: r, next: s })
          None => work
        }
        None => work
      }
      OrderedAmong(a) => match named(work, a.order.first) {
        Some(r) => match named(work, a.order.next) {
          Some(s) => withOrderAmong(work, a with { order: a.order with { first: r, next: s } })
          None => work
        }
        None => work
      }
      Unowned(_) => work
      Needs(t) => match named(work, t.resource) {
        Some(r) => withTicket(work, t with { resource: r })
        None => work
      }
    }
  }
  work := withStickiness(withLocations(withLocks(withUnowned(work))))
}

/// Resolves the CIB entry `e` that a constraint names to a resource. A primitive inside an anonymous clone resolves to the clone,
/// but only if history records an instance under the bare name.
fn named(work: Work, e: int): int? {
  let all = [r for r in work.namesakes[e] where work.resources[r].entry == e]
  return match first([r for r in all where work.resources[r].number == None]) {
    Some(r) => Some(r)
    None => match first([r for r in all where work.resources[r].renamed and work.resources[r].alias == None]) {
      Some(r) => Some(topOf(work, r))
      None => None
    }
  }
}

/// Bans each resource from the nodes where it has reached its migration-threshold. A resource with resource-discovery=exclusive
/// is also banned from every node that is not marked exclusive for it.
fn withLimits(inout work: Work) {
  let failingNodes = [h for h in indices(work.hosts) where work.cib.nodes[h].failures != []]
  // Consecutive instances of a clone have the same discovery modes, so the list of exclusive nodes is reused.
  var discovery: map<int, Discovery>? = None
  var isMarked: list<bool> = []
  for r in indices(work.resources) {
    let resource = work.resources[r]
    for h in failingNodes {
      if resource.members == [] and isTired(work, r, h) and latest(work, r, ClearFailures, Some(h)) == None {
        let banned = if resource.unique then r else topOf(work, r)
        prefer(work, banned, Some(h), -infinity, "it failed there too often")
      }
    }
    if resource.exclusive or work.resources[topOf(work, r)].exclusive {
      if discovery != Some(resource.discovery) {
        discovery := Some(resource.discovery)
        isMarked := [get(resource.discovery, h) == Some(Exclusive) for h in indices(work.hosts)]
      }
      let scores = work.resources[r].scores
      let limited = [if isMarked[h] or scores[h] == None then scores[h] else Some(-infinity) for h in indices(scores)]
      work := replaced(work, r, limited, "resource-discovery is exclusive")
    }
  }
}
