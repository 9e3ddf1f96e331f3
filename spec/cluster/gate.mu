/// The gate that every start, promotion and migration passes before its agent is called.
///
/// It sees the histories, the membership, the tickets and the configuration, and never the transition graph. The first guarantee of
/// `cluster/properties` therefore does not depend on which starts and promotions the scheduler proposes, nor on their order:
///
/// 1. Every member records an admitted action as pending at the same point of the total order, before it begins.
/// 2. From then on its node counts as a holder of the role, until a successful result or its fencing shows otherwise. So does a node
///    of which nothing is known.
/// 3. An action is admitted only while there are fewer other holders than the configuration allows.
///
/// The gate cannot make a stop or a fencing happen. That a site gives up a lost ticket in time still depends on `cluster/planner`.
///
/// `gate/limits` reads the configuration, and `gate/memory` has the few facts that histories lose. cluster/models/gate proposes arbitrary
/// actions, and cluster/mutants/gate leaves out each clause.

use policy/cib: OpHistoryEntry, Ticket
use policy/ocf: exitInvalidParameter, exitNotInstalled, roleShownBy, statusDone, statusNotInstalled, statusPending,
  taskDemote, taskMigrateFrom, taskMigrateTo, taskMonitor, taskPromote, taskStart, taskStop
use policy/state: promoted, started, stopped
use policy/unpack/nodes: isSatellite
use cluster/gate/limits: Limits, isBannedFrom, isProbedOn, limitsOf
use cluster/gate/memory: GateMemory, Slot, holdersOf, isUnaccountedFor, pendingMigrationTarget
use cluster/messages: Cluster
use cluster/migration: migratable
use cluster/outcomes: Job, historyOf, isActionEntry, isConfigured, isMonitorEntry, lastAction, nodeHistoryOf,
  showsFailure
use cluster/peers: isOnline
use cluster/ticket-loss: dependents

/// What the gate knows. A fence device may still reset the members in `rebooting`. The satellites in `excused` are in their grace
/// period, and have stopped everything that the configuration bans from them.
type GateView = { cluster: Cluster, rebooting: set<Node>, excused: set<Node>, memory: GateMemory }

type Refusal =
  | NotConfigured
  | NotMigratable
  | NoMigrationToComplete
  | NodeUnavailable
  | ActionPending
  | WrongRole
  | WithoutQuorum
  | WithoutTicket(ticket: text)
  | TicketIsGranted(ticket: text)
  | OppositeMayBeActive(resource: text)
  | MayBeActiveOn(nodes: set<Node>)

/// Every member emits this when the gate refuses an action of `node`.
signal ActivationRefused(node: Node, job: Job, refusal: Refusal)

fn isActivation(job: Job): bool = job.task in { taskStart, taskPromote, taskMigrateTo, taskMigrateFrom }

/// Why `node` must not run an activation. `target` is where the resource would become active, which is `node` except for `migrate_to`.
fn refusalOf(view: GateView, node: Node, job: Job, target: Node): Refusal? {
  let cib = view.cluster.cib
  let here = Slot(node: node, number: job.number)
  // The second half of a migration activates nothing that the first was not admitted for.
  if job.task == taskMigrateFrom {
    return if isArrivingAt(view, job, node) then None else Some(NoMigrationToComplete)
  }
  if not isConfigured(job, cib) { return Some(NotConfigured) }
  let limits = limitsOf(cib, job.name)
  let role = if job.task == taskPromote then promoted else started
  if job.number not in limits.numbers or limits.most[role] == 0 { return Some(NotConfigured) }
  // Only these resources are in doubt on a new ring. One with a ticket could arrive in a partition that has just lost it.
  if job.task == taskMigrateTo and (job.name not in migratable(cib) or limits.tickets != []) {
    return Some(NotMigratable)
  }
  if not isAvailable(view, limits, target) { return Some(NodeUnavailable) }

  // The action replaces the last one in the history, and must not hide a role.
  if exists o in entriesAt(view, job, here): isActionEntry(o) and o.status == statusPending {
    return Some(ActionPending)
  }
  let present = highestRoleAt(view, limits, job, here)
  if present > role or present == stopped and job.task != taskStart { return Some(WrongRole) }

  for t in limits.tickets {
    if constrains(t, role) and get(cib.tickets, t.ticket) != Some(false) {
      return Some(WithoutTicket(t.ticket))
    }
  }
  for t in limits.unowned {
    if constrains(t, role) and t.ticket in cib.tickets { return Some(TicketIsGranted(t.ticket)) }
  }

  // Without quorum, `freeze` and `demote` allow the recovery of the roles that the partition holds. The other nodes cannot take these
  // before they have fenced it. But they do not fence a newcomer, which they may have seen shut down or have fenced already.
  let numbers = if role == promoted then limits.numbers else { job.number }
  let recovering = limits.needsQuorum and not cib.quorate
  let held = holdersOf(view.memory, job.name, role, numbers)
  if recovering and (role > limits.recoverable or held == {}) { return Some(WithoutQuorum) }
  if recovering and target in view.memory.newcomers and no s in held: s.node == target {
    return Some(WithoutQuorum)
  }

  if not limits.isCounted { return None }
  let nodes = { n for n, h in view.cluster.hosts where isOnline(cib.nodes[h]) or limits.fencing and not recovering }
  if first(activeOpposites(view, limits, job, role, nodes)) is Some(name) {
    return Some(OppositeMayBeActive(name))
  }
  if limits.most[role] >= size(view.cluster.hosts) * size(numbers) { return None }
  let others = possibleHolders(view, limits, job, role, nodes, numbers) - { here, here with { node: target } }
  // The two ends of a migration are one instance.
  let rivals = { s for s in others where no t in others: t.number == s.number and isMigratingTo(view, job, s, t.node) }
  let most = if recovering then min(size(held), limits.most[role]) else limits.most[role]
  return if size(rivals) >= most then Some(MayBeActiveOn({ s.node for s in rivals })) else None
}

/// A reboot in progress will count as the node's fencing, and a satellite in its grace period is trusted to run nothing that is banned.
fn isAvailable(view: GateView, limits: Limits, node: Node): bool {
  let entry = view.cluster.cib.nodes[view.cluster.hosts[node]]
  return isOnline(entry) and node not in view.rebooting and not (isSatellite(entry) and isBannedFrom(limits, entry))
}

fn constrains(t: Ticket, role: int): bool = t.role != promoted or role == promoted

/// The resources that may be active, and that need the absence of one of this resource's tickets, or the reverse.
fn activeOpposites(view: GateView, limits: Limits, job: Job, role: int, nodes: set<Node>): set<text> {
  var names: set<text> = {}
  for o in [one for one in limits.opposites where constrains(one.waiter, role)] {
    for name in dependents(view.cluster.cib, o.other) {
      let theirs = limitsOf(view.cluster.cib, name)
      let least = if o.other.role == promoted then promoted else started
      if possibleHolders(view, theirs, job with { name: name }, least, nodes, theirs.numbers) != {} {
        names := names + { name }
      }
    }
  }
  return names
}

// ---------------------------------------------------------------- who may hold a role

fn possibleHolders(
  view: GateView,
  limits: Limits,
  job: Job,
  role: int,
  nodes: set<Node>,
  numbers: set<int?>
): set<Slot> {
  var all: set<Slot> = {}
  for number in numbers {
    let slots = { Slot(node: n, number: number) for n in nodes }
    all := all + { s for s in slots where highestRoleAt(view, limits, job, s) >= role }
  }
  return all
}

/// The highest role that the job's resource may have in a slot.
fn highestRoleAt(view: GateView, limits: Limits, job: Job, slot: Slot): int {
  let node = view.cluster.cib.nodes[view.cluster.hosts[slot.node]]
  let anyRole = if limits.most[promoted] > 0 then promoted else started
  if isUnaccountedFor(view.cluster.cib, node) and not (slot.node in view.excused and isBannedFrom(limits, node)) {
    return anyRole
  }
  let history = historyOf(nodeHistoryOf(node), job with { number: slot.number })
  let isUnknown = history.cleanedUp or history.entries == []
  if isUnknown and isOnline(node) {
    if isProbedOn(limits, node) and slot.node not in get(view.memory.erased, job.name) ?? {} {
      return anyRole
    }
    if no o in history.entries: o.status == statusPending { return stopped }
  }
  let mayHaveArrived = isOnline(node) and slot in get(view.memory.unverified, job.name) ?? {}
  // Where a failed stop is not followed by fencing, the role before it matters. Only the fail counts still show that.
  let wasDemoted = not limits.fencesAfterStop and no f in node.failures: f.name == job.name and f.task == taskDemote
  let roles = [highestRoleAfter(o, o.task in limits.ignoredFailures, wasDemoted) for o in history.entries]
  return min(anyRole, max(append(roles, if mayHaveArrived then started else stopped)))
}

/// The highest role that an entry of a history allows. With `on-fail=ignore`, a failure is `ignored`, and counts as a success.
fn highestRoleAfter(o: OpHistoryEntry, ignored: bool, wasDemoted: bool): int {
  let seen = max(stopped, roleShownBy(o.code))
  if isMonitorEntry(o) and o.status == statusDone and not ignored { return seen }
  if not isActionEntry(o) { return stopped }
  let succeeded = o.status != statusPending and (ignored or not showsFailure(o))
  return match o.task {
    t where t == taskPromote => promoted
    t where t == taskDemote => if succeeded then started else promoted
    t where t == taskStop =>
      if succeeded then stopped else if o.status != statusPending and wasDemoted then started else promoted
    // As in Pacemaker, a resource cannot run where its agent is missing or rejects its parameters.
    t where t == taskMonitor =>
      if succeeded or o.code in { exitInvalidParameter, exitNotInstalled } or o.status == statusNotInstalled then seen
      else promoted
    _ => started
  }
}

fn entriesAt(view: GateView, job: Job, slot: Slot): list<OpHistoryEntry> =
  historyOf(
    nodeHistoryOf(view.cluster.cib.nodes[view.cluster.hosts[slot.node]]),
    job with { number: slot.number }
  ).entries

/// Whether `migrate_to` is in flight or has succeeded in a slot.
fn isMigratingTo(view: GateView, job: Job, source: Slot, target: Node): bool {
  let entries = entriesAt(view, job, source)
  let name = Some(view.cluster.cib.nodes[view.cluster.hosts[target]].name)
  return
    pendingMigrationTarget(entries) == name
      or match lastAction(entries) {
        Some(o) => o.task == taskMigrateTo and o.target == name and not showsFailure(o)
        None => false
      }
}
fn isArrivingAt(view: GateView, job: Job, target: Node): bool =
  exists n in keys(view.cluster.hosts): isMigratingTo(view, job, Slot(node: n, number: job.number), target)
