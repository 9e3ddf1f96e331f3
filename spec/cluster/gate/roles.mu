/// The highest role that each instance may have on a node, as `cluster/gate` remembers it.
///
/// An action raises the role when it begins, and so does a result that shows or allows a higher one. Only a result that proves a lower
/// role, a fencing or an operator's confirmation lowers it. Cleanups and deleted histories have no effect on it.
///
/// `controller/roles` keeps the records, and `gate/role-reports` carries them across rings. `GateRemembers` (cluster/models/gate-roles)
/// checks that the gate's role is never below the true one.

use policy/cib: Cib, History, OpHistoryEntry
use policy/ocf: exitInvalidParameter, exitNotInstalled, roleShownBy, statusDone, statusNotInstalled, statusPending,
  taskDemote, taskMigrateFrom, taskMonitor, taskPromote, taskStart, taskStop
use policy/state: promoted, started, stopped
use cluster/gate/limits: isFailureWaived
use cluster/outcomes: Instance, Job, isActionEntry, isMonitorEntry, lastAction, showsFailure

type RoleBasis =
  | FromResults
  // A promotion has begun. It is not part of `role` yet, because its command may never reach a satellite.
  | PromotionBegun
  // A migration may arrive, so no result on this node proves anything.
  | ArrivalExpected
  // An operator has confirmed the role after this action.
  | ConfirmedAfter(action: OpHistoryEntry?)

type RoleRecord = { role: int, basis: RoleBasis }
const noRecord: RoleRecord = RoleRecord(role: stopped, basis: FromResults)

/// The records of one node, and those of all nodes. They omit `noRecord`, and nodes without records.
type NodeRoles = map<Instance, RoleRecord>
type RoleTable = map<Node, NodeRoles>

fn roleIn(record: RoleRecord): int = if record.basis == PromotionBegun then promoted else record.role

fn instanceIn(job: Job): Instance = Instance(name: job.name, number: job.number)
/// Whether two numbers may denote one instance. A change of `globally-unique` adds or removes the number.
fn mayBeSameNumber(one: int?, other: int?): bool = one == None or other == None or one == other
fn recordsOn(table: RoleTable, node: Node): NodeRoles = get(table, node) ?? {}
fn recordOf(table: RoleTable, node: Node, instance: Instance): RoleRecord =
  get(recordsOn(table, node), instance) ?? noRecord

fn setRecord(inout table: RoleTable, node: Node, instance: Instance, record: RoleRecord) {
  if record == recordOf(table, node, instance) { return }
  let before = recordsOn(table, node)
  let records = if record == noRecord then before - { instance } else before + { instance: record }
  table := if records == {} then table - { node } else table + { node: records }
}

/// The nodes on which one of these resources may have at least this role.
fn recordedHolders(table: RoleTable, names: set<text>, role: int): set<Node> =
  { n for n, records in table where exists i, record in records: i.name in names and roleIn(record) >= role }

// ---------------------------------------------------------------- actions and results

/// The role that an instance may have from the beginning of an action, whatever its result. If an instance without a record has to be
/// stopped, nothing is known of its role.
fn roleDuring(task: text, before: int): int =
  if task == taskMonitor then before
  else if task in { taskPromote, taskDemote } or task == taskStop and before == stopped then promoted
  else max(before, started)

/// An action begins. `mayArrive`: a migration can still reach the node.
fn afterBeginning(record: RoleRecord, task: text, mayArrive: bool): RoleRecord =
  if task == taskPromote then RoleRecord(role: max(record.role, started), basis: PromotionBegun)
  else RoleRecord(
    role: roleDuring(task, roleIn(record)),
    basis: if record.basis == ArrivalExpected and mayArrive and task != taskMigrateFrom then ArrivalExpected
    else FromResults
  )

/// A migration to the node begins.
fn expectingArrival(record: RoleRecord): RoleRecord =
  RoleRecord(role: max(roleIn(record), started), basis: ArrivalExpected)

/// The role that a result proves, if any. `waived`: the operation has `on-fail=ignore`. For a stop or a demotion, that is the operator's
/// standing confirmation, provided that the agent is installed.
fn roleProvenBy(o: OpHistoryEntry, waived: bool): int? {
  let succeeded = o.status == statusDone and not showsFailure(o)
  if o.task == taskMonitor { return if succeeded then Some(roleShownBy(o.code)) else None }
  let counts = succeeded or waived and o.status != statusNotInstalled
  return if counts then get({ taskStop: stopped, taskDemote: started }, o.task) else None
}

/// Whether the scheduler takes no notice of this failed probe.
fn isMasked(o: OpHistoryEntry, waived: bool): bool =
  waived or o.code in { exitInvalidParameter, exitNotInstalled } or o.status == statusNotInstalled

/// The role that a result allows if it proves none. A failed probe allows any. As in Pacemaker, a missing agent and rejected parameters
/// are no sign of an active instance, but they do not lower the role of one that is known.
fn roleAllowedBy(o: OpHistoryEntry, waived: bool, before: int): int {
  if o.task == taskMonitor and o.interval == 0 and showsFailure(o) and not isMasked(o, waived) {
    return promoted
  }
  let shown = if o.task == taskMonitor and o.status == statusDone then roleShownBy(o.code) else stopped
  return max(roleDuring(o.task, before), shown)
}

/// An action or a recurring monitor has ended. `isLatest`: nothing has begun or been seen since.
fn afterEntry(record: RoleRecord, o: OpHistoryEntry, waived: bool, isLatest: bool): RoleRecord {
  let proven = roleProvenBy(o, waived)
  let raised = max(record.role, proven ?? roleAllowedBy(o, waived, record.role))
  if not isLatest or record.basis == ArrivalExpected { return record with { role: raised } }
  if isMonitorEntry(o) and record.basis != PromotionBegun {
    return record with { role: proven ?? raised }
  }
  // The gate admits no start beside a promotion. If a start is still the last action, the promotion has never run.
  let isUnresolved = record.basis == PromotionBegun and o.task != taskStart
  return RoleRecord(role: proven ?? (if isUnresolved then promoted else raised), basis: FromResults)
}

fn hasPendingAction(entries: list<OpHistoryEntry>): bool =
  exists o in entries: isActionEntry(o) and o.status == statusPending
fn isRoleResult(o: OpHistoryEntry): bool = (isActionEntry(o) or isMonitorEntry(o)) and o.status != statusPending
fn isWaived(cib: Cib, history: History, o: OpHistoryEntry): bool =
  isActionEntry(o) and showsFailure(o) and isFailureWaived(cib, history.name, o.task)

/// A result is delivered. `history` has recorded it.
fn afterDelivery(record: RoleRecord, o: OpHistoryEntry, history: History, cib: Cib): RoleRecord =
  if isRoleResult(o) then afterEntry(record, o, isWaived(cib, history, o), not hasPendingAction(history.entries))
  else record

/// Applies a reported history, which may have results that were never delivered. It lowers the role only if it `isCurrent`.
fn afterHistory(inout record: RoleRecord, history: History, cib: Cib, isCurrent: bool) {
  let isOverruled = record.basis == ConfirmedAfter(lastAction(history.entries))
  let results = [o for o in history.entries where isRoleResult(o) and not (isOverruled and isActionEntry(o))]
  let isSettled = isCurrent and not hasPendingAction(history.entries)
  for i in indices(
    results
  ) {
    record := afterEntry(record, results[i], isWaived(cib, history, results[i]), isSettled and i == size(results) - 1)
  }
  for o in history.entries {
    if isActionEntry(o) and o.status == statusPending {
      record := afterBeginning(record, o.task, true)
    }
  }
}

/// The instances that a node has to store, for the `ActiveSinceBoot` of its next daemon.
fn activeInstances(records: NodeRoles): set<Instance> = { i for i, record in records where roleIn(record) > stopped }

/// An instance that an earlier daemon has left on a machine that has not been reset since.
const leftActive: RoleRecord = RoleRecord(role: promoted, basis: FromResults)

/// At startup: the instances that earlier daemons may have left active since the machine has booted.
signal ActiveSinceBoot(instances: set<Instance>)
