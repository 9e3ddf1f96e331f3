/// The steps of a cluster whose planner fails. They start nothing, and come from the CIB without the scheduler.
///
/// They stop or demote the managed resources that have lost their ticket or quorum, that were deleted, or whose node shuts down. They
/// fence only for a lost ticket, because another site takes over regardless. They send no notifications, and lock no resource.

use policy/cib: Cib, History, Lowering, NodeEntry, deletionsIn
use policy/ocf: effectiveExitCode, exitFailedPromoted, exitPromoted, statusPending, taskDemote, taskMonitor,
  taskPromote, taskStop
use policy/state: NoQuorumPolicy, Options, promoted
use policy/unpack/history: orphanEntry
use policy/unpack/nodes: attributesOf
use policy/unpack/options: optionsOf
use policy/values: Value, boolValue, durationValue, merged, textValue
use cluster/gate/limits: contextOf, isBannedFrom, isProbedOn, limitsOf, metaAttributes
use cluster/outcomes: Job, isActionEntry, jobFor, lastAction, mayRun, nodeHistoryOf, showsFailure
use cluster/peers: activeIn, isOnline
use cluster/planner: PlanInput, hostsAmong
use cluster/planner/hidden-roles: withHiddenRoles
use cluster/planner/stop-order: closureOf, inStopOrder, lowerings, relate, stopOrderOf
use cluster/recovery: lineage
use cluster/steps: Step, StepCommand, defaultOperationTimeout
use cluster/ticket-loss: dependencies, dependents, mayHave, mayRunWithoutTicket, underDeadman, withoutTicket

/// A CIB with its options, and the index and the meta-attributes of each primitive.
type Outline = { cib: Cib, options: Options, entries: map<text, int>, meta: map<text, map<text, Value>> }

fn outlineOf(cib: Cib): Outline {
  let entries = { cib.resources[e].name: e for e in indices(cib.resources) where cib.resources[e].variant == Primitive }
  let meta = { name: metaAttributes(cib, lineage(cib, e)) for name, e in entries }
  return Outline(cib: cib, options: optionsOf(cib), entries: entries, meta: meta)
}

fn fallbackSteps(input: PlanInput): map<int, Step> {
  let cib = withHiddenRoles(input.cluster.cib, input.cluster.hosts, input.roles ?? {})
  let outline = outlineOf(cib)
  var order = stopOrderOf(cib)
  for deletion in deletionsIn(cib) {
    for one, others in deletion.awaits {
      if one.name in deletion.operations { relate(order.awaits, { one }, others) }
    }
  }
  let forTickets = closureOf(order.entails, lostWithTickets(cib))
  let due = {
    h: if input.startingUp then forTickets else forTickets + dueOn(outline, cib.nodes[h])
    for h in indices(cib.nodes)
    where isOnline(cib.nodes[h])
  }
  var all: set<Lowering> = {}
  for _, some in due { all := all + some }

  var steps: map<int, Step> = {}
  // The pseudo-action that ends each lowering, unless that is `held` until a later transition.
  var ends: map<Lowering, int> = {}
  var held: set<Lowering> = {}
  var occupied: set<int> = {}
  for lowering in inStopOrder(order.awaits, closureOf(order.awaits, all)) {
    let awaited = get(order.awaits, lowering) ?? {}
    let earlier = toSet(values(ends & awaited))
    let firstId = size(steps)
    if awaited meets held { held := held + { lowering } }
    for h in [h for h, some in due where lowering in some] {
      for job in probesDue(outline, cib.nodes[h], lowering) {
        addStep(steps, RunOperation(host: h, job: job), {})
        held := held + { lowering }
        occupied := occupied + { h }
      }
      for history in holders(outline, cib.nodes[h], lowering) {
        occupied := occupied + { h }
        if isBusy(history) or hasFailedStop(history) and lowering not in forTickets {
          held := held + { lowering }
        } else if not awaited meets held and taskFor(history, lowering, due[h]) != "" {
          addStep(
            steps,
            RunOperation(host: h, job: timedJob(outline, history, taskFor(history, lowering, due[h]))),
            earlier
          )
        }
      }
    }
    ends[lowering] := size(steps)
    addStep(steps, PseudoAction, earlier + toSet([firstId .. size(steps) - 1]))
  }
  if occupied == {} { steps := {} }
  for h in keys(due) - occupied {
    if isLeaving(cib.nodes[h]) and not input.urgent { addStep(steps, ShutDownNode(host: h), {}) }
  }
  // As in the scheduler's graphs, one member stays to fence the others.
  let firstFencing = size(steps)
  for h in [h for h in indices(cib.nodes) where mustBeFenced(outline, input, h) by Some(h) == cib.coordinator, h] {
    let others: set<int> = if Some(h) == cib.coordinator then toSet([firstFencing .. size(steps) - 1]) else {}
    addStep(steps, FenceNode(host: h, action: outline.options.fenceAction), others)
  }
  return steps
}

/// Whether a lost ticket still needs a probe, a stop, a demotion or a fencing. A resource that is frozen or unmanaged, or whose stop
/// has failed without fencing, needs none.
fn isVacating(input: PlanInput): bool = attempt(actsForTicket(input)) ?? false

fn actsForTicket(input: PlanInput): bool {
  if withoutTicket(input.cluster.cib) == {} { return false }
  let cib = withHiddenRoles(input.cluster.cib, input.cluster.hosts, input.roles ?? {})
  if not mayRunWithoutTicket(cib) { return false }
  let outline = outlineOf(cib)
  let lost = lostWithTickets(cib)
  return
    exists h in indices(cib.nodes):
      mustBeFenced(outline, input, h)
        or isOnline(cib.nodes[h])
          and exists one in lost:
            probesDue(outline, cib.nodes[h], one with { task: taskDemote }) != []
              or exists history in holders(outline, cib.nodes[h], one): not hasFailedStop(history)
}

fn addStep(inout steps: map<int, Step>, command: StepCommand, after: set<int>) {
  steps[size(steps)] := Step(command: command, action: -1, after: after, begun: false)
}

// ---------------------------------------------------------------- the roles that have to end

/// A ticket on standby is still held, and is not handed over without a plan.
fn lostWithTickets(cib: Cib): set<Lowering> {
  var all: set<Lowering> = {}
  for t in [
    t
    for t in dependencies(cib)
    where t.ticket not in keys(cib.tickets) and t.loss != "freeze"
  ] {
    all := all + lowerings(dependents(cib, t), if t.role == promoted and t.loss != "stop" then taskDemote else taskStop)
  }
  return all
}

fn isLeaving(node: NodeEntry): bool = boolValue(attributesOf(node), "shutdown", false)

/// The lowerings on a node for other reasons than a ticket.
fn dueOn(outline: Outline, node: NodeEntry): set<Lowering> {
  let policy = outline.options.noQuorumPolicy
  let withoutQuorum = {
    name
    for name, e in outline.entries
    where not outline.cib.quorate
      and policy not in { Ignore, Freeze }
      and outline.cib.resources[e].class != "stonith"
      and textValue(outline.meta[name], "requires", "") != "nothing"
  }
  let deleted = { h.name for h in activeIn(nodeHistoryOf(node)) } - keys(outline.entries)
  let stopping =
    if isLeaving(node) then keys(outline.entries)
    else { name for name in withoutQuorum where policy != DemoteAll or not isPromotable(outline, name) }
  return lowerings(deleted + stopping, taskStop) + lowerings(deleted + stopping + withoutQuorum, taskDemote)
}

fn isPromotable(outline: Outline, name: text): bool = boolValue(get(outline.meta, name) ?? {}, "promotable", false)

fn isManagedOn(outline: Outline, node: NodeEntry, name: text): bool =
  not outline.options.maintenance
    and not boolValue(attributesOf(node), "maintenance", false)
    and match get(outline.meta, name) {
      Some(meta) => boolValue(meta, "is-managed", true) and not boolValue(meta, "maintenance", false)
      None => outline.options.stopRemoved
    }

/// The managed instances on a node that may still have the role which a lowering ends.
fn holders(outline: Outline, node: NodeEntry, lowering: Lowering): list<History> =
  [
    h
    for h in nodeHistoryOf(node).histories
    where h.name == lowering.name
      and mayRun(h.entries)
      and isManagedOn(outline, node, h.name)
      and (
        lowering.task == taskStop
          or showsPromotion(h)
          or isPromotable(outline, h.name) and (isBusy(h) or failedTask(h) != "")
      )
  ]

fn showsPromotion(history: History): bool =
  exists o in history.entries:
    not o.isLastFailure and (o.task == taskPromote or effectiveExitCode(o.code) in { exitPromoted, exitFailedPromoted })

/// The task of the last action if that has failed, or else an empty text.
fn failedTask(history: History): text =
  if lastAction(history.entries) is Some(o) and showsFailure(o) then o.task else ""
fn hasFailedStop(history: History): bool = failedTask(history) == taskStop

/// Whether an operation is in flight whose result decides the next step. A stop can be queued behind any other.
fn isBusy(history: History): bool = isPending(history, { taskMonitor, taskDemote, taskStop })
fn isPending(history: History, tasks: set<text>): bool =
  exists o in history.entries: isActionEntry(o) and o.status == statusPending and o.task in tasks

// ---------------------------------------------------------------- operations

/// The operation for a holder, or an empty text. Only a stop ends an unknown role, and a failed stop is not repeated.
fn taskFor(history: History, lowering: Lowering, due: set<Lowering>): text =
  if hasFailedStop(history) then ""
  else if lowering.task == taskStop or showsPromotion(history) and failedTask(history) != taskDemote then lowering.task
  else if lowering with { task: taskStop } in due then ""
  else taskStop

/// A restarted daemon has no histories. The probes belong to the demotion, which every stop entails and awaits.
fn probesDue(outline: Outline, node: NodeEntry, lowering: Lowering): list<Job> {
  let known = { h.number for h in nodeHistoryOf(node).histories where h.name == lowering.name }
  if lowering.task != taskDemote or None in known or lowering.name not in outline.entries {
    return []
  }
  let limits = limitsOf(outline.cib, lowering.name)
  let r = outline.cib.resources[outline.entries[lowering.name]]
  let blank = History(name: r.name, number: None, class: r.class, provider: r.provider, type: r.type, entries: [])
  return [
    timedJob(outline, blank with { number: number }, taskMonitor)
    for number in limits.numbers - known
    where r.class != "stonith" and isProbedOn(limits, node)
  ]
}

fn timedJob(outline: Outline, history: History, task: text): Job {
  let entry = match get(outline.entries, history.name) {
    Some(e) => outline.cib.resources[e]
    None => orphanEntry(outline.cib, history)
  }
  let context = contextOf(entry) with { operation: task, interval: 0 }
  let own = first([merged(o.blocks, context) + o.values for o in entry.operations where o.name == task by o.interval])
  let timeout = durationValue(merged(outline.cib.operationDefaults, context) + (own ?? {}), "timeout", 0)
  return jobFor(history, task, if timeout > 0 then timeout else defaultOperationTimeout)
}

// ---------------------------------------------------------------- fencing

/// Whether a node may have a role whose ticket is lost, and is lost itself, has failed to stop it, or falls under `loss-policy=fence`.
fn mustBeFenced(outline: Outline, input: PlanInput, host: int): bool {
  let options = outline.options
  let node = outline.cib.nodes[host]
  let lost = { one for one in lostWithTickets(outline.cib) where isManagedOn(outline, node, one.name) }
  if lost == {} or not options.fencing or not options.hasFenceDevice { return false }
  if isOnline(node) {
    let deadMan = underDeadman(outline.cib)
    return
      exists one in lost:
        exists h in holders(outline, node, one): hasFailedStop(h) or h.name in deadMan and showsRole(h, one)
  }
  return
    (options.quorate or options.noQuorumPolicy == Ignore)
      and not input.startingUp
      and host not in hostsAmong(input.cluster, input.inGracePeriod)
      and (node.nodeState != None or options.startupFencing)
      and mayHave(node, { one.name for one in lost })
}

/// A pending probe, or trouble with an unpromoted instance, is no reason for a fencing.
fn showsRole(history: History, lowering: Lowering): bool =
  if lowering.task == taskStop then not isPending(history, { taskMonitor })
  else showsPromotion(history) or failedTask(history) == taskDemote

/// The fence devices that are disabled, or banned from a host.
fn barredWithoutPlan(cib: Cib, host: int): set<text> =
  {
    cib.resources[e].name
    for e in indices(cib.resources)
    where cib.resources[e].class == "stonith"
      and (
        textValue(metaAttributes(cib, lineage(cib, e)), "target-role", "") == "stopped"
          or isBannedFrom(limitsOf(cib, cib.resources[e].name), cib.nodes[host])
      )
  }
