/// The controller's handling of the results of operations and fencing.
///
/// A node multicasts the results of its own operations. Every member records a delivered result in its replica, finishes the matching
/// step, and aborts the transition if the result was not expected.

use groups/view-filter-messages: NodesDown
use policy/ocf: taskMigrateFrom, taskPromote
use cluster/outcomes: Job, AgentResult, isNewFailure, isProbe, lastAction, outcomesOf, mustRecord, sameResource,
  withUnfencedMark, withOutdatedParameters, failed
use cluster/agent-calls: foundActive
use cluster/agent-order: interruptsMonitors
use cluster/fencer: FencingOver
use cluster/gate/limits: isFailureWaived
use cluster/migration: Route, concerns, continuations, isReprobe, repeatsFailedProbe
use cluster/peers: asFenced
use cluster/rejoining: isSurvivor, withoutProbeFirst
use cluster/steps: StepCommand, hostOf, withPredecessors
use cluster/planner/replanning: replansAtDroppedHistory, replansAtResult
use cluster/versions: rolesProtocol
use cluster/messages: Announce, FencedAlive, Finished, Drain

part of Controller {
  /// Records the result of an operation, finishes its step, and aborts the transition if the result is unexpected.
  routine recordResult(from: Node, job: Job, ending: AgentResult) {
    match get(replica.cluster.hosts, from) {
      None => if from in keys(reports) {
        reports[from].own := afterResult(reports[from].own, job, ending)
      }
      Some(h) => {
        let previous = lastAction(outcomesOf(hostHistory(h), job))
        setHostHistory(h, afterResult(hostHistory(h), job, notBackdated(job, ending)))
        updateRole(from, job, ending)
        noteDate(from, job, ending)
        let command: StepCommand = RunOperation(host: h, job: job)
        let mine = get(index.flying, command) ?? {}
        let reprobe = not followsFallback and exists id in mine: isReprobe(steps[id])
        // Where the agent is missing, each such probe fails alike. Another transition would only repeat it. The scheduler also repeats a
        // failed probe with `on-fail=ignore` in every transition.
        let isKnownFailure =
          ringProtocol >= rolesProtocol
            and repeatsFailedProbe(previous, ending)
            and (reprobe or mine != {} and isProbe(job) and isFailureWaived(replica.cluster.cib, job.name, job.task))
        finish(mine)
        if mine != {} and not failed(job, ending) or isKnownFailure {
          followMigration(job, reprobe, get(routes, min(mine)))
        }
        // Such a probe has the parameters of the migration, which the CIB may have changed since.
        if reprobe and foundActive(ending.status, ending.code) {
          setHostHistory(h, withOutdatedParameters(hostHistory(h), { job.name }))
          if from == self { own := withOutdatedParameters(own, { job.name }) }
        }
        if job.task == taskPromote and failed(job, ending) { noteFailedPromotion(from, job.name) }
        when not isKnownFailure else "the plan has allowed for this result"
        arrange(replansAtResult(h, job, ending, mine != {}, hostHistory(h), steps, ringProtocol))
        if mine != {} { arrange(replansAtDroppedHistory(job, hostHistory(h), ringProtocol)) }
      }
    }
  }

  /// After a successful operation: protects the rest of a migration from an abort, and removes a resource from `doubted` once
  /// its migrations or repeated probes are complete.
  routine followMigration(job: Job, reprobe: bool, route: Route?) {
    if route is Some(taken) {
      let nodes = replica.cluster.cib.nodes
      let next = continuations(steps, job, first([h for h in indices(nodes) where nodes[h].name == taken.source]))
      unabortableSteps :=
        unabortableSteps
          + next
          + { id for id, s in steps & withPredecessors(steps, next) where s.command == PseudoAction }
    }
    when reprobe or job.task == taskMigrateFrom else "the result proves nothing about other nodes"
    let names = { job.name }
    when no id, s in steps: concerns(s, names) and (isReprobe(s) or not reprobe and id in keys(routes))
      else "another node or instance is still in doubt"
    if not aborted { doubted := doubted - names }
  }

  /// Records that a node has been fenced: it is down and clean, and runs no resources.
  routine recordFenced(node: Node) {
    fenced := fenced - { node }
    when node in keys(replica.cluster.hosts) else "the node is not in the CIB"
    let h = replica.cluster.hosts[node]
    let alive = node in online()
    reconsiderSatellites(node)
    replica.cluster.cib.nodes[h] := asFenced(replica.cluster.cib.nodes[h])
    if not alive { emit NodesDown(nodes: { node }) }
    roles := roles - { node }
    unlock({ name for name, lock in locks where lock.node == node })
    commandSatellite(h, Dismiss)
    // The fencing step ends, and so do the node's operations in flight, which will have no result.
    let over = { id for id, s in steps where s.begun and hostOf(s) == Some(h) }
    if alive or over == {} {
      abortTransition("a node was fenced unexpectedly or while it was online")
    }
    finish(over)
    requestFencing(fencing - { node })
    // This node still runs, so it was cut off from its storage or the device hit another machine. It stops, as with
    // `fence-reaction=stop`.
    if node == self {
      emit FencedAlive
      emit Drain
    }
  }

  /// Records that a node has been unfenced, and finishes that step.
  routine recordUnfenced(node: Node) {
    when node in keys(fencing) and fencing[node].action == "on" and node in keys(replica.cluster.hosts)
      else "the transition does not wait for this unfencing"
    let h = replica.cluster.hosts[node]
    finish({ id for id, s in steps & index.fences where s.begun and s.command == FenceNode(host: h, action: "on") })
    requestFencing(fencing - { node })
    if tracksSurvivors() and isSurvivor(hostHistory(h)) {
      abortTransition("the graph does not promote an instance again that it restarts for an unfencing")
    }
    setHostHistory(h, withUnfencedMark(withoutProbeFirst(hostHistory(h))))
    commandSatellite(h, MarkUnfenced)
    if node == self { own := withUnfencedMark(withoutProbeFirst(own)) }
  }

  /// Records a local result and multicasts it. The replica changes only when the message is delivered.
  on Finished(job, ending) {
    when job.interval == 0 or mustRecord(own, job, ending) or isNewFailure(own, job, ending) and awaitsStop(job)
      else "the result of the recurring operation is unchanged"
    own := afterResult(own, job, ending)
    emit Announce(msg: OperationResult(job, ending: ending))
  }

  /// Whether the transition stops or demotes the job's resource on this node. It cancels the monitor before a demotion begins.
  fn awaitsStop(job: Job): bool =
    exists _, s in steps:
      match s.command {
        RunOperation(h, other) => Some(h) == place() and sameResource(other, job) and interruptsMonitors(other.task)
        _ => false
      }

  /// Fencing a member ends the ring, so the `Fenced` message may be lost. The result is therefore also saved for the next report.
  on FencingOver(node, action, done) {
    if done and action != "on" { fenced := fenced + { node } }
  }
}
