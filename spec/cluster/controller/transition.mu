/// Computes and executes transitions, like the transition engine of pacemaker-controld.
///
/// `afterEvent` runs after each event. If the transition is aborted and its actions have ended, `computeTransition` runs the scheduler.
/// `advance` then fires the steps whose predecessors have finished. Every member tracks every step, and executes only its own.

use policy/cib: Cib
use policy/values: durationValue
use cluster/outcomes: mayRun, Job, NodeHistory, nodeHistoryOf, sameResource, withPendingOperation, withFailuresCleared,
  withoutHistory, withoutMonitor, busy, cancelsMonitors, isMonitorEntry, isProbe, outcomesOf, withTransientValue
use cluster/fence-levels: barredOn
use cluster/fencer: Request
use cluster/migration: Route, endsDanglingMigration, hasUnfenced, withMigrationRoute, routesOf, scheduleWithoutDeadlock,
  withReprobes, withSafeMigrations, withTargetsPrepared, withTargetsStoppedLast, withoutOldRoutes
use cluster/peers: activeIn, asShutDown, isOnline, withNodeHistory
use cluster/progress: indexOf, windowOf, withBegun, withoutStep
use cluster/cleanup: hidesFailure, ownProbesDue, replacedAgents, withoutCleanedUp
use cluster/probes-first: probesFirst
use cluster/reload: comparisonsDue
use cluster/remote-grace: asLastReported, independentOf
use cluster/shutdown-locks: withLocks
use cluster/roster: rosterOf
use cluster/steps: canonicalSteps, clearingsIn, promotingAfterProbes, fencingIn, hostOf, isUnblocked, probedResource,
  readySteps, stopsSurplusInstance, taskOf, unabortable, withoutDoubtfulStarts
use cluster/ticket-loss: afterOpposites, fencingMembersFirst, assumingActive, assumingPromoted, handsOver,
  handsOverByFencing, mayRunWithoutTicket, urgentSteps, isVacated, underDeadman, withoutStartupFencing, withoutTicket,
  withoutWaitingStarts
use cluster/versions: oppositesProtocol, fencedOppositeProtocol, membersFirstProtocol, notifiesOnceProtocol,
  reloadFollowsProtocol, demotedProbeProtocol, timelyExpiryProtocol, identityProtocol, unfencingProtocol
use cluster/rejoining: probingBeforeUnfencing, stoppingSurvivorsFirst, unfencingFirst, unfencingOnlyWithQuorum,
  withoutEarlyUnfencing
use cluster/recheck: nextExpiryIn
use cluster/nodelist: RosterChanged
use cluster/messages: SubmitRequest, ShutdownEscalated, TicketStopped, FencingNeeded, Departing, Planned, Execute,
  ProtocolAgreed, CancelRecurring, Drain, RemotesSettled, booleanValue, nodesBeingRebooted, withTransientAttributes,
  shutdownBarrierId, ringNodesOf

part of Controller {
  on ProtocolAgreed(protocol) { ringProtocol := protocol }

  /// Aborts the transition: only its unabortable steps still begin, and `advance` computes the next one. `reason` documents the cause
  /// at the call, and is not stored.
  routine abortTransition(reason: text) {
    aborted := true
    onlyNotified := false
    restarting := {}
  }

  /// Runs after each event in `Acting`: counts the event, and advances the transition as far as possible.
  routine afterEvent() {
    replica.place.index := replica.place.index + 1
    advance()
    // Only another scheduler run can show what remains after a partial transition, and whether a ticket's resources have stopped.
    if not underWay() and (partial and not awaitsOnlyFencing() or idle() and exists _, done in vacant: not done) {
      abortTransition("another scheduler run is due")
      advance()
    }
    if nextExpiry != None and idle() { requestReading() }
    if remotes != {} and idle() { emit RemotesSettled(nodes: online() - members) }
    var roster = rosterOf(
      replica.cluster.cib,
      replica.cluster.hosts - toSet(values(remotes)),
      members,
      not awaitingNodes
    )
    // A node that has left unmanaged resources active must stay in the CIB, or they would be started a second time.
    if ringProtocol >= identityProtocol { roster.gone := roster.gone - roster.active }
    emit RosterChanged(roster)
  }

  /// Whether a partial transition has only notified, and now waits for fencing. The next one would be the same: it would repeat the
  /// notifications at once, and withdraw an unfencing that breaks a cycle (see `readySteps`). `UnfencingInCycle`
  /// (cluster/models/ordinary-day) checks that.
  fn awaitsOnlyFencing(): bool = onlyNotified and exists _, s in steps & index.fences: s.begun

  /// Whether an operation is in flight, from this transition or, as a pending entry in a history, from an earlier one.
  fn underWay(): bool = index.flying != {} or exists node in replica.cluster.cib.nodes: busy(node)

  /// Replaces an aborted transition once its actions have ended, or at once if a ticket is lost. Then fires all steps that are ready.
  /// Fencing in progress continues across transitions.
  routine advance() {
    when not awaitingNodes or hasLeftoverWithoutTicket() else "the starting cluster still waits for its nodes"
    if aborted { fireUnabortable() }
    when not awaitingSatellites else "satellites have yet to report"
    when not awaitingTime else "the date rules may be outdated"
    if aborted and not underWay() { examineResources() }
    if aborted and underWay() and mayRunWithoutTicket(replica.cluster.cib) { computeTransition() }
    while aborted and not underWay() limit 100 { computeTransition() }
    if aborted {
      due := {}
      backlog := {}
    }
    when not aborted else "actions are in flight"
    for h in keys(backlog) { refill(h) }
    var next = takeReady()
    while next != [] limit 100_000 {
      for id in next { admit(id) }
      next := takeReady()
    }
    var actions = fencingIn(steps & index.fences)
    if size(actions) > 1 and ringProtocol >= unfencingProtocol {
      let absent = replica.cluster.hosts & (ringNodesOf(replica.cluster) - members)
      if size(absent) >= size(members) { actions := unfencingFirst(actions, toSet(values(absent))) }
    }
    requestFencing({ n: requestFor(h, actions[h]) for n, h in replica.cluster.hosts where h in keys(actions) })
  }

  /// Whether a member's previous daemon may have left a resource active whose ticket is not granted. Another site may soon take over.
  fn hasLeftoverWithoutTicket(): bool {
    let names = withoutTicket(replica.cluster.cib)
    return
      (exists _, report in reports: exists job in report.unprobed: job.name in names)
        or exists _, h in replica.cluster.hosts & members:
          exists history in activeIn(hostHistory(h)): history.name in names
  }

  /// The steps that can fire now. The result equals `readySteps(steps)`, which is called only if a cycle may need to be broken.
  routine takeReady(): list<int> {
    let next = [id for id, s in steps & (due + index.releases) where isUnblocked(steps, s)]
    due := {}
    if next != [] or index.flying != {} or exists id in index.fences: steps[id].begun {
      return next
    }
    return readySteps(steps)
  }

  fn isFull(host: int): bool = get(index.load, host) ?? 0 >= config.window

  /// Fires a step, or queues it if it needs a slot in a full window.
  routine admit(id: int) {
    match windowOf(steps[id].command) {
      Some(h) where isFull(h) => backlog[h] := append(get(backlog, h) ?? [], id)
      _ => fire(id)
    }
  }

  /// Fires a host's queued steps while its window has free slots.
  routine refill(host: int) {
    var rest = backlog[host]
    while rest != [] and not isFull(host) limit size(backlog[host]) {
      // A probe that breaks a cycle (see `readySteps`) is queued a second time when the cycle has ended.
      if rest[0] in steps and not steps[rest[0]].begun { fire(rest[0]) }
      rest := drop(rest, 1)
    }
    backlog := if rest == [] then backlog - { host } else backlog + { host: rest }
  }

  /// Removes finished steps, and marks their successors as `due`.
  routine finish(over: set<int>) {
    for id in over {
      if steps[id].command != PseudoAction and taskOf(steps[id]) != "notify" {
        onlyNotified := false
      }
      due := due + (get(index.followers, id) ?? {})
      index := withoutStep(index, id, steps[id])
      steps := steps - { id }
    }
  }

  fn unblockedLasting(): set<int> =
    {
      id
      for id in unabortableSteps + restarting
      where id in steps and not steps[id].begun and no other in steps[id].after: other in steps
    }

  /// Fires the `unabortableSteps` of an aborted transition. `unblockedLasting` returns those that can begin now.
  routine fireUnabortable() {
    while unblockedLasting() != {} limit 10_000 {
      for id in unblockedLasting() { fire(id) }
    }
  }

  /// Deletes the histories of replaced agents, and begins the operations whose results the scheduler needs: comparisons of parameters, and
  /// after them the controller's own probes.
  routine examineResources() {
    for h, names in replacedAgents(replica.cluster.cib) {
      for name in names { deleteHistory(h, name) }
    }
    let cib = replica.cluster.cib
    for h in [h for h in indices(cib.nodes) where isOnline(cib.nodes[h])] {
      let comparisons = comparisonsDue(hostHistory(h))
      for job in if comparisons != [] then comparisons
      else ownProbesDue(h, cib, underDeadman(cib)) { beginOperation(h, job, None) }
    }
  }

  /// Passes the set of required fencing to the fence scheduler if it has changed.
  routine requestFencing(requests: map<Node, Request>) {
    when requests != fencing else "it goes on"
    fencing := requests
    emit FencingNeeded(requests)
  }

  /// The scheduler's input. The nodes in `away` are satellites in their grace period.
  fn schedulerInput(given: Cib, away: set<int>): Cib {
    var cib = withoutOldRoutes(withSafeMigrations(asLastReported(given, away)))
    for _, h in replica.cluster.hosts
      & nodesBeingRebooted(
        reports
      ) {
      cib.nodes[h] := withNodeHistory(
        cib.nodes[h],
        withTransientValue(nodeHistoryOf(cib.nodes[h]), "standby", Some(booleanValue(true)))
      )
    }
    return cib
  }

  /// Runs the scheduler, and installs its graph as the current transition, with the additional orderings and probes that
  /// `cluster/probes-first`, `cluster/ticket-loss`, `cluster/remote-grace` and `cluster/migration` require. If actions are still in flight,
  /// or the cluster still waits for its nodes, a ticket has been lost, and only the urgent steps are taken.
  routine computeTransition() {
    let urgent = underWay() or awaitingNodes
    let cluster = withLocks(withTransientAttributes(replica.cluster, attributes), locks)
    let away = toSet(values(cluster.hosts & inGracePeriod))
    let cib = schedulerInput(if urgent then cluster.cib else withoutCleanedUp(cluster.cib), away)
    let assumed = assumingPromoted(cib)
    let transition = scheduleWithoutDeadlock(if urgent then assumingActive(assumed) else assumed)
    let all = afterOpposites(promotingAfterProbes(canonicalSteps(transition)), cib)
    let clearings = if urgent then {} else clearingsIn(all, replica.cluster.cib)
    for _, s in clearings {
      if s.command is ClearFailCount(h, name) { clearFailCount(h, name) }
    }
    when clearings == {} else "the scheduler has to run again without these fail counts"
    let demoting = ringProtocol >= demotedProbeProtocol
    let next = if urgent then urgentSteps(all, steps, cib) else withoutDoubtfulStarts(all, transition.work, demoting)
    when not urgent or awaitingNodes or exists id, s in next: id >= 0 and s.command != PseudoAction
      else "nothing is urgent, so the aborted transition keeps its notifications"
    aborted := false
    restarting := {}
    steps := if ringProtocol >= oppositesProtocol then withoutWaitingStarts(next, transition.work) else next
    if awaitingNodes and ringProtocol >= membersFirstProtocol {
      steps := fencingMembersFirst(steps, cib)
    }
    if awaitingNodes { steps := withoutStartupFencing(steps, cib) }
    if away != {} { steps := independentOf(steps, transition.work, away) }
    if ringProtocol >= unfencingProtocol {
      steps := stoppingSurvivorsFirst(unfencingOnlyWithQuorum(steps, transition.work), cib)
    }
    let count = size(steps)
    if ringProtocol >= unfencingProtocol {
      steps := probingBeforeUnfencing(steps, cib)
      if urgent { steps := withoutEarlyUnfencing(steps, cib) }
    }
    if not urgent {
      steps := probesFirst(steps, transition.work, probesMayFindActive(), not unfencingFailed)
    }
    partial := urgent or size(steps) < count
    let deferred = { s.action for _, s in all } - { s.action for id, s in steps where id >= 0 }
    if doubted != {} { doubted := doubted & { r.name for r in cib.resources } }
    if not partial { steps := withReprobes(steps, transition.work, doubted) }
    if not urgent { steps := withTargetsStoppedLast(steps, transition.work, doubted) }
    if not urgent { steps := withTargetsPrepared(steps, transition.work) }
    exposed := doubted != {} and hasUnfenced(all, transition.work)
    index := indexOf(steps)
    due := keys(steps)
    backlog := {}
    routes := routesOf(steps, transition.work)
    unabortableSteps := unabortable(steps, transition.work)
    delays := { a.node ?? 0: a.delay for a in transition.work.actions where a.delay > 0 }
    for ticket, done in vacant {
      vacant[ticket] := not urgent and isVacated(transition.work, all, ticket)
      if vacant[ticket] and not done { emit TicketStopped(ticket) }
    }
    if handsOver(transition.work, steps) { partial := true }
    if ringProtocol >= fencedOppositeProtocol and handsOverByFencing(transition.work, steps) {
      partial := true
    }
    if stopsSurplusInstance(transition) { partial := true }
    if ringProtocol >= reloadFollowsProtocol and endsDanglingMigration(steps, transition.work) {
      partial := true
    }
    if hidesFailure(cluster.cib) and exists _, s in steps: probedResource(s) != None {
      partial := true
    }
    planPromotionRetry(cib, transition.work)
    if partial and not urgent and index.fences != {} and ringProtocol >= notifiesOnceProtocol {
      onlyNotified := exists _, s in steps: taskOf(s) == "notify"
    }
    if not urgent { recordLocks(transition.work) }
    if ringProtocol >= timelyExpiryProtocol { nextExpiry := nextExpiryIn(transition.work) }
    match place() {
      None => {
        barred := { r.name for r in cib.resources }
        if remotes != {} {
          emit Planned(transition, host: -1, cluster: cluster, place: replica.place, deferred: deferred)
        }
      }
      Some(h) => {
        barred := barredOn(transition.work, h)
        emit Planned(transition, host: h, cluster: cluster, place: replica.place, deferred: deferred)
      }
    }
  }

  /// Whether a resource that awaits its probe was active before a cleanup, or under a member's previous daemon.
  fn probesMayFindActive(): bool =
    (exists _, report in reports: report.unprobed != {})
      or exists h in indices(replica.cluster.cib.nodes): exists history in hostHistory(h).histories: history.cleanedUp

  fn requestFor(host: int, action: text): Request =
    Request(
      name: replica.cluster.cib.nodes[host].name,
      action: action,
      timeout: durationValue(settings(), "fencing-timeout", durationValue(settings(), "stonith-timeout", 60_000)),
      delay: if action == "on" then 0 else 1_000 * (get(delays, host) ?? 0),
      barred: barred,
      succeeded: {}
    )

  /// A history with an operation recorded as pending. Half of a migration has a `route`.
  fn withPending(before: NodeHistory, job: Job, route: Route?): NodeHistory = match route {
    Some(given) => withMigrationRoute(withPendingOperation(before, job), job, given, replica.cluster.cib)
    None => withPendingOperation(before, job)
  }

  /// Records an operation as pending on every member, and runs it on its host. `id` is its step, if it has one.
  routine beginOperation(h: int, job: Job, id: int?) {
    let route = get(routes, id ?? -1)
    let action = if id == None then -1 else steps[id ?? 0].action
    if job.task == "start" and job.name in locks { locks := locks - { job.name } }
    abandonMonitors(h, job)
    setHostHistory(h, withPending(hostHistory(h), job, route))
    if h in remotes {
      commandSatellite(h, BeginJob(job, action: action, fatal: isStartFailureFatal()))
    }
    if route != None { doubted := doubted + { job.name } }
    for n, report in reports {
      if report.unprobed != {} and get(replica.cluster.hosts, n) == Some(h) {
        reports[n].unprobed := { j for j in report.unprobed where not sameResource(j, job) }
      }
    }
    when Some(h) == place() else "another node runs it"
    own := withPending(own, job, route)
    inherited := inherited - { j for j in keys(inherited) where sameResource(j, job) }
    emit Execute(job, action: action)
  }

  /// Begins a step. Every member records it in the replica, and only the node concerned executes it. Operations and fencing stay in
  /// `steps` until their result is delivered; all other steps finish at once.
  routine fire(id: int) {
    let step = steps[id]
    let unreachable = match step.command {
      RunOperation(h, _) => h in remotes and not isOnline(replica.cluster.cib.nodes[h])
      _ => false
    }
    if hostOf(step) == None or unreachable {
      finish({ id })
      when not unreachable else "an aborted transition notifies a satellite that was lost meanwhile"
    } else {
      steps[id].begun := true
      withBegun(index, id, step.command)
    }
    match step.command {
      RunOperation(h, job) => beginOperation(h, job, Some(id))
      CancelOperation(h, job) => {
        setHostHistory(h, withoutMonitor(hostHistory(h), job))
        commandSatellite(h, CancelJob(job))
        when Some(h) == place() else "another node cancels it"
        own := withoutMonitor(own, job)
        emit CancelRecurring(job)
      }
      ClearFailCount(h, name) => {
        // Another transition must schedule the actions that these failures prevented.
        if withFailuresCleared(hostHistory(h), name) != hostHistory(h) { partial := true }
        clearFailCount(h, name)
      }
      DeleteHistory(h, name) => {
        // The instances of an anonymous clone share one history per node, and each of them schedules its deletion.
        let mayBeActive = exists one in hostHistory(h).histories: one.name == name and mayRun(one.entries)
        when not mayBeActive or no r in replica.cluster.cib.resources: r.name == name
          else "the history shows the agent with which the resource has to be stopped"
        // Another transition must probe the resource, and may start it where its failures had banned it.
        if withoutHistory(hostHistory(h), name) != hostHistory(h) { partial := true }
        deleteHistory(h, name)
      }
      // A migration may still arrive, so the node cannot claim to run nothing. It leaves uncleanly, and will be fenced.
      ShutDownNode(h) where exposed => if Some(h) == place() {
        emit ShutdownEscalated
        emit Drain
      }
      ShutDownNode(h) => {
        replica.cluster.cib.nodes[h] := asShutDown(replica.cluster.cib.nodes[h])
        commandSatellite(h, Dismiss)
        when Some(h) == place() else "another node leaves"
        released := true
        emit Departing(vacant: activeIn(own) == [] and inherited == {})
        emit SubmitRequest(id: shutdownBarrierId, order: Barrier)
      }
      _ => ignore "pseudo-actions and fencing need no work here"
    }
  }

  routine clearFailCount(host: int, name: text) {
    setHostHistory(host, withFailuresCleared(hostHistory(host), name))
    commandSatellite(host, ResetFailCounts(name))
    if Some(host) == place() { own := withFailuresCleared(own, name) }
  }
  routine deleteHistory(host: int, name: text) {
    setHostHistory(host, withoutHistory(hostHistory(host), name))
    commandSatellite(host, DropHistory(name))
    if Some(host) == place() { own := withoutHistory(own, name) }
  }

  /// Finishes the steps of the monitors that `job` cancels, because they will have no result. One graph can have both if the scheduler
  /// has matched two instances of an anonymous clone to the same resource on a node.
  routine abandonMonitors(host: int, job: Job) {
    let monitors = [o for o in outcomesOf(hostHistory(host), job) where isMonitorEntry(o)]
    // A probe that the controller has added may cancel a monitor that the graph takes for running.
    if isProbe(job) and monitors != [] { partial := true }
    when cancelsMonitors(job) and exists o in monitors: o.status == -1 else "no monitor is pending"
    for command, ids in index.flying {
      if command is RunOperation(h, other) and h == host and other.interval > 0 and sameResource(other, job) {
        finish(ids)
        partial := true
      }
    }
  }
}
