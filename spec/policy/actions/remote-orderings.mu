/// Orders the actions on remote and guest nodes after the start of the node's connection resource or before its stop, and fences
/// remote nodes whose connection is unrecoverable. These are the implicit orderings of Pacemaker Remote.

use policy/actions/actions: addOrdering, taskKey, appendAction
use policy/unpack/remotes: containerOf, markUnclean
use policy/state: OrderingFlag, SchedulerState, activeNodeOf, stopped
use policy/values: textValue

/// The state of a connection in this transition: it stays up (`StaysUp`), must be started first (`MustStart`), must be recovered
/// first (`MustRecover`), stops cleanly (`StopsCleanly`), or is unrecoverable (`Unrecoverable`).
type ConnectionState as "Contact" =
  | StaysUp as "Holds"
  | MustStart as "Comes"
  | MustRecover as "Renews"
  | StopsCleanly as "Ends"
  | Unrecoverable as "Breaks"

/// Classifies the connection resource `r` of node `h`.
fn connectionStateOf(work: SchedulerState, r: int, h: int): ConnectionState {
  let resource = work.resources[r]
  let currentNode = activeNodeOf(work, r)
  let onUncleanNode = match currentNode {
    Some(n) => work.nodes[n].unclean
    None => false
  }
  if resource.nextRole == stopped or resource.assignedNode == None {
    if onUncleanNode { return Unrecoverable }
    if not resource.failed { return StopsCleanly }
    // With a reconnect_interval, the state of a fenced node is unknown until the next connection attempt. `MustStart` makes its
    // actions wait for that attempt, where `Unrecoverable` would fence the node again.
    let awaitsReconnect = resource.nextRole == stopped and resource.reconnectInterval > 0 and work.nodes[h].fenced
    // Only a requested shutdown counts: the flag `shutdown` is set for every node whose connection stops.
    let shutsDown = textValue(work.nodes[h].attributes, "shutdown", "0") != "0"
    return if awaitsReconnect and not shutsDown then MustStart else Unrecoverable
  }
  return match currentNode {
    None => MustStart
    Some(n) where onUncleanNode or not work.nodes[n].online => MustRecover
    _ => if size(resource.active) > 1 and resource.migration != None then MustRecover else StaysUp
  }
}

/// Whether `h` is a remote node whose connection is unrecoverable.
fn isUnrecoverable(work: SchedulerState, h: int): bool = match work.nodes[h].connection {
  Some(r) => work.nodes[h].kind == Remote and connectionStateOf(work, r, h) == Unrecoverable
  None => false
}

/// Adds the orderings for all actions. A connection's fail count is cleared before the connection starts.
fn orderRemoteActions(inout work: SchedulerState) {
  if no node in work.nodes: node.connection != None { return }
  for a in reverse(indices(work.actions)) {
    let action = work.actions[a]
    match action.resource {
      Some(r) where action.task == ClearFailures and work.resources[r].remoteNode != None => work := addOrdering(
        work,
        OneAction(a),
        ByKey(r, taskKey(Start)),
        { After }
      )
      Some(r) where not action.pseudo => if action.node is Some(h) {
        if work.nodes[h].connection is Some(c) { work := orderRemoteAction(work, a, r, h, c) }
      }
      _ => ignore "the action uses no remote connection"
    }
  }
}

/// Adds the maintenance_update pseudo-action if the maintenance state of a remote or guest node differs from node_in_maintenance in
/// its `node_state`.
fn scheduleMaintenanceUpdate(inout work: SchedulerState) {
  if no node in work.nodes: node.kind != ClusterMember and node.maintenance != node.recordedMaintenance {
    return
  }
  let a = size(work.actions)
  work := appendAction(work, None, taskKey(MaintenanceUpdate), None, false)
  work.actions[a].pseudo := true
}

/// Orders action `a` of resource `r` on the remote or guest node `h`.
fn orderRemoteAction(given: SchedulerState, a: int, r: int, h: int, connection: int): SchedulerState {
  var work = given
  if given.actions[a].task == Start {
    // A resource that moves to this node is not stopped elsewhere until the connection has started.
    for b in given.resourceActions[r] {
      if given.actions[b].task == Stop and given.actions[b].node != Some(h) {
        work := addOrdering(work, ByKey(connection, taskKey(Start)), OneAction(b), { After })
      }
    }
  }
  return match containerOf(work, h) {
    Some(c) => orderOnGuestNode(work, a, connection, c)
    None => orderOnRemoteNode(work, a, h, connection)
  }
}

/// Orders an action after the start of a connection or container. An unrunnable start blocks it.
fn orderAfterStart(work: SchedulerState, connection: int, a: int, orderFlags: set<OrderingFlag>): SchedulerState =
  addOrdering(
    work,
    ByKey(connection, taskKey(Start)),
    OneAction(a),
    { GuestAllowed, UnrunnableFirstBlocks } + orderFlags
  )

/// Orders an action before the stop of a connection.
fn orderBeforeStop(work: SchedulerState, a: int, connection: int, orderFlags: set<OrderingFlag>): SchedulerState =
  addOrdering(work, OneAction(a), ByKey(connection, taskKey(Stop)), { GuestAllowed } + orderFlags)

/// Orders an action on a remote node. A stop or migration that needs an unrecoverable connection causes fencing.
fn orderOnRemoteNode(given: SchedulerState, a: int, h: int, connection: int): SchedulerState {
  let action = given.actions[a]
  let state = connectionStateOf(given, connection, h)
  let stops = given.resources[connection].nextRole == stopped
  if action.key.interval > 0 { return orderAfterStart(given, connection, a, { FirstImpliesThen }) }
  return match action.task {
    Start => orderAfterStart(given, connection, a, if state == Unrecoverable then { FirstImpliesThen } else {})
    Promote => orderAfterStart(given, connection, a, if state == Unrecoverable then { FirstImpliesThen } else {})
    Demote => if state == MustRecover or state == MustStart then orderAfterStart(given, connection, a, {}) else given
    _ =>
      if action.task == Stop or action.task == MigrateTo or action.task == MigrateFrom
        then if state == Unrecoverable then markUnclean(given, h, UnrecoverableWhileActive)
        else if state == StaysUp or stops then orderBeforeStop(given, a, connection, { ThenImpliesFirst })
        else orderAfterStart(given, connection, a, {})
      else orderOtherAction(given, a, h, connection, state)
  }
}

/// Orders probes, notifications and other actions. If a probe needs an unrecoverable connection, the resource's state cannot be
/// determined, so the node is fenced.
fn orderOtherAction(given: SchedulerState, a: int, h: int, connection: int, state: ConnectionState): SchedulerState {
  let work =
    if state == Unrecoverable and given.actions[a].task == Monitor
      then markUnclean(given, h, UnrecoverableWhileUnprobed)
    else given
  return
    if activeNodeOf(work, connection) != None and state == StopsCleanly
      then orderBeforeStop(work, a, connection, { UnrunnableFirstBlocks })
    else orderAfterStart(work, connection, a, {})
}

/// Orders an action on a guest node relative to its connection and container.
fn orderOnGuestNode(given: SchedulerState, a: int, connection: int, container: int): SchedulerState {
  let task = given.actions[a].task
  if given.actions[a].key.interval > 0 {
    return if task == Monitor then orderAfterStart(given, connection, a, { FirstImpliesThen }) else given
  }
  if task == Start or task == Promote {
    return orderAfterStart(orderAfterStart(given, container, a, { FirstImpliesThen }), connection, a, {})
  }
  if task == Stop or task == Demote or task == MigrateTo or task == MigrateFrom {
    // Stopping a failed container implies the stop of the resources inside it.
    return if given.resources[container].failed then given else orderBeforeStop(given, a, connection, {})
  }
  return orderAfterStart(given, connection, a, {})
}
