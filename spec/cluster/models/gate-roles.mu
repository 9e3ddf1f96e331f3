/// Checks the gate's role of one instance against its true role, under any sequence of actions, results and commands.
///
/// Agents may fail in any way and at any point, but a success and the role that a monitor reports are true. So is a confirmation.

use policy/ocf: exitError, exitNotInstalled, exitOk, monitorFindings, statusDone, taskDemote, taskMonitor, taskPromote,
  taskStart, taskStop
use policy/state: promoted, started, stopped
use cluster/cleanup: CleanupRequest, afterCleanup
use cluster/gate: GateView, highestRoleAt, isActivation, refusalOf
use cluster/gate/confirmation: applyConfirmation, objectionTo
use cluster/gate/limits: limitsOf
use cluster/gate/memory: Slot, emptyMemory
use cluster/gate/role-reports: RoleReport, rolesOfMember
use cluster/gate/roles: RoleRecord, RoleTable, afterBeginning, afterDelivery, afterHistory, instanceIn, leftActive,
  noRecord, recordOf
use cluster/messages: Cluster, RoleConfirmation
use cluster/outcomes: AgentResult, Job, NodeHistory, emptyHistory, historyOf, outcome, withAgentResult,
  withPendingOperation, withoutHistory
use cluster/peers: asOnline
use cluster/models/cibs: promotable, sized, withOnFail, withOption
use cluster/models/gate-rules: jobFor
use cluster/models/agents: probe

fn blockingClone(count: int): Cluster =
  withOnFail(withOnFail(promotable(sized(count), false), taskStop, 0, "block"), taskMonitor, 1_000, "ignore")

fn monitorCodeOf(role: int): int = min({ code for code, finding in monitorFindings where finding.role == role })

type AgentConduct = Works | FailsEarly | FailsLate | IsMissing
type RoleEvent =
  | Refreshed
  | HistoryDeleted
  | HistoryReported
  | DaemonRestarted
  | FolderLost
  | MachineFenced
  | StoppedByHand
  | DemotedByHand
  | StartedUnseen

/// If the command or the result is `lost`, the ring or the satellite's session ends, and the node reports its history.
signal ActionBegins(task: text, lost: bool)
signal ActionEnds(conduct: AgentConduct, lost: bool)
signal MonitorRuns(works: bool)
signal RoleEventOccurs(event: RoleEvent)
signal OperatorConfirms(role: int)

machine RoleWitness {
  config {
    cluster: Cluster = blockingClone(1)
    /// Whether the operator may confirm a role that the instance exceeds.
    errs: bool = false
  }
  state {
    truth: int = stopped
    history: NodeHistory = emptyHistory
    record: RoleRecord = noRecord
    /// The executor's queue. A stop may wait behind another action.
    queue: list<text> = []
    /// The instance was started outside the cluster, and has not been probed since.
    isUnseen: bool = false
  }

  fn table(): RoleTable = { self: { instanceIn(probe): record } }
  fn view(): GateView {
    var cluster = config.cluster
    cluster.cib.quorate := true
    cluster.cib.nodes[0] := asOnline(cluster.cib.nodes[0], history)
    return GateView(cluster: cluster, rebooting: {}, excused: {}, memory: emptyMemory, roles: table())
  }
  fn gateRole(): int =
    highestRoleAt(view(), limitsOf(config.cluster.cib, probe.name), probe, Slot(node: self, number: None))

  routine reconcile() { afterHistory(record, historyOf(history, probe), config.cluster.cib, true) }

  on ActionBegins(task, lost) {
    when not isUnseen else "the probe comes first"
    when queue == [] or task == taskStop and queue[size(queue) - 1] != taskStop else "only a stop overtakes"
    when not isActivation(jobFor(task)) or refusalOf(view(), self, jobFor(task), self) == None
      else "the gate refuses it"
    record := afterBeginning(record, task, false)
    if lost {
      reconcile()
    } else {
      history := withPendingOperation(history, jobFor(task))
      queue := append(queue, task)
      takeRole(task)
    }
  }
  routine takeRole(task: text) {
    truth := max(truth, get({ taskStart: started, taskPromote: promoted }, task) ?? stopped)
  }

  on ActionEnds(conduct, lost) {
    when first(queue) is Some(task) else "no action is in flight"
    when not (isUnseen and conduct == IsMissing)
      else "an agent is assumed to be installed where its resource was started by hand"
    queue := drop(queue, 1)
    isUnseen := false
    if conduct in { Works, FailsLate } {
      takeRole(task)
      truth := min(truth, get({ taskStop: stopped, taskDemote: started }, task) ?? promoted)
    }
    let success = if task == taskMonitor then monitorCodeOf(truth) else exitOk
    end(
      jobFor(task),
      if conduct == Works then success else if conduct == IsMissing then exitNotInstalled else exitError,
      lost
    )
  }

  /// The result of a monitor for the unpromoted role.
  on MonitorRuns(works) {
    when queue == [] and historyOf(history, probe).entries != [] else "no monitor runs"
    let job = probe with { interval: 1_000, expected: exitOk }
    history := withPendingOperation(history, job)
    end(job, if works then monitorCodeOf(truth) else exitError, false)
  }

  routine end(job: Job, code: int, lost: bool) {
    history := withAgentResult(history, job, AgentResult(status: statusDone, code: code, at: 0), true)
    // The gate reads neither the last failure nor the fail counts.
    history.failures := []
    history.histories := [
      h with { entries: [o for o in h.entries where not o.isLastFailure] }
      for h in history.histories
    ]
    if lost {
      reconcile()
    } else {
      record := afterDelivery(
        record,
        outcome(job, statusDone, code, 0, false),
        historyOf(history, probe),
        config.cluster.cib
      )
    }
  }

  on RoleEventOccurs(event) {
    when not isUnseen else "the probe comes first"
    match event {
      Refreshed => history := afterCleanup(history, CleanupRequest(refresh: true), None)
      HistoryDeleted => if queue == [] { history := withoutHistory(history, probe.name) }
      HistoryReported => reconcile()
      DaemonRestarted => restart(if truth > stopped then leftActive else noRecord)
      FolderLost => {
        let reports: map<Node, RoleReport> = {
          self: RoleReport(roles: {}, mayHaveForgotten: true),
          2: RoleReport(roles: table(), mayHaveForgotten: false)
        }
        restart(get(rolesOfMember(reports, self, {}), instanceIn(probe)) ?? noRecord)
      }
      MachineFenced => {
        truth := stopped
        restart(noRecord)
      }
      StoppedByHand => truth := stopped
      DemotedByHand => truth := min(truth, started)
      StartedUnseen => if queue == [] {
        truth := promoted
        isUnseen := true
        history := withPendingOperation(history, probe)
        record := afterBeginning(record, taskMonitor, false)
        queue := [taskMonitor]
      }
    }
  }
  routine restart(known: RoleRecord) {
    record := known
    history := emptyHistory
    queue := []
  }

  on OperatorConfirms(role) {
    let confirmation = RoleConfirmation(resource: probe.name, number: None, node: self, role: role)
    when truth <= role or config.errs else "the operator has checked"
    when objectionTo(confirmation, table(), view().cluster) == None else "the cluster objects"
    record := recordOf(applyConfirmation(table(), confirmation, view().cluster), self, instanceIn(probe))
  }
}

stack RoleWitnesses = RoleWitness

model GateRemembers {
  nodes witness: 1 of RoleWitnesses
  world {
    operator ActionBegins(task in {
      taskMonitor,
      taskStart,
      taskPromote,
      taskDemote,
      taskStop
    }, lost in { false, true }) at any node
    operator ActionEnds(conduct in { Works, FailsEarly, FailsLate, IsMissing }, lost in { false, true }) at any node
    operator MonitorRuns(works in { false, true }) at any node
    operator RoleEventOccurs(event in {
      Refreshed,
      HistoryDeleted,
      HistoryReported,
      DaemonRestarted,
      FolderLost,
      MachineFenced,
      StoppedByHand,
      DemotedByHand,
      StartedUnseen
    }) at any node
    operator OperatorConfirms(role in { stopped, started }) at any node
  }
  always neverBelow: 1.gateRole >= 1.truth
  expect holds
}

/// With `enable-startup-probes=false`, a node without a history is not in doubt.
model GateRemembersUnprobed of GateRemembers {
  nodes witness { RoleWitness { cluster: withOption(blockingClone(1), "enable-startup-probes", false) } }
  expect holds
}

/// A failed stop with `on-fail=ignore` counts as a success.
model GateIgnoredStop of GateRemembers {
  nodes witness { RoleWitness { cluster: withOnFail(promotable(sized(1), false), taskStop, 0, "ignore") } }
  expect violated neverBelow
}

/// The gate believes a wrong confirmation.
model GateMisinformed of GateRemembers {
  nodes witness { RoleWitness { errs: true } }
  expect violated neverBelow
}
