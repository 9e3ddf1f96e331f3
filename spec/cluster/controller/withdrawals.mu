/// Withdraws the starts and promotions that have passed `cluster/gate`, and have lost their right before their agent begins.
///
/// The gate decides at a point of the total order. A node learns earlier that its quorum or a lease has ended, and a call may wait long
/// in its executor. So each node checks again by itself. A withdrawn action has no result, because any result would count as a success
/// or as a failure. The node removes it from its own history instead, and asks for a new ring, on which the members take that history
/// from its report. The gate then refuses the action too. A satellite withdraws its waiting actions with each new session.
///
/// `WaitingStartLosesLease` and its neighbours (cluster/models/withdrawals) check this.

use totem/types: RenewRing
use policy/ocf: statusPending, taskMonitor, taskPromote
use policy/state: promoted, started
use cluster/agent-order: isWithdrawable
use cluster/cleanup: instanceOf
use cluster/gate: constrains
use cluster/gate/limits: limitsOf
use cluster/leases: LeasesLapsed
use cluster/messages: ActivationsWithdrawn, WithdrawActivations
use cluster/outcomes: Instance, Job, NodeHistory, historyOf, isConfigured, jobFor, outcomesOf, withoutPendingOperation
use cluster/peers: isOnline
use cluster/steps: StepCommand, defaultOperationTimeout

part of Controller {
  state {
    /// Local. The tickets whose lease has ended or is in doubt on this node, until the ring has learnt of that.
    lapsed: set<text> = {}
  }

  on LeasesLapsed(tickets) {
    lapsed := lapsed + tickets
    reviewActivations()
  }
  routine forgetLapses(tickets: set<text>) { lapsed := lapsed - tickets }

  /// Whether a start or promotion has lost its right. While the controller waits, the replica's quorum and tickets mean nothing.
  fn hasLostRight(job: Job): bool {
    let cib = replica.cluster.cib
    if not isConfigured(job, cib) { return true }
    let limits = limitsOf(cib, job.name)
    let role = if job.task == taskPromote then promoted else started
    let acts = phase == Acting
    let needed = { t.ticket for t in limits.tickets where constrains(t, role) }
    return
      limits.needsQuorum and role > limits.recoverable and (not quorate or acts and not cib.quorate)
        or needed meets lapsed + doubtedTickets
        or (acts and exists ticket in needed: get(cib.tickets, ticket) != Some(false))
        or acts and exists t in limits.unowned: constrains(t, role) and t.ticket in cib.tickets
  }

  /// Whether this node holds back an action that the gate has just admitted, on itself or on a satellite.
  routine withholds(h: int, job: Job): bool {
    let knowsMore = not quorate or lapsed != {}
    let isWithheld =
      knowsMore and isWithdrawable(job.task) and (Some(h) == place() or h in remotes) and hasLostRight(job)
    if isWithheld { emit RenewRing }
    return isWithheld
  }

  fn pendingWithoutRight(history: NodeHistory): set<Instance> =
    {
      instanceOf(h)
      for h in history.histories
      where exists o in h.entries:
        o.status == statusPending and isWithdrawable(o.task) and hasLostRight(jobFor(h, o.task, 0))
    }

  /// Runs when a right may have ended.
  routine reviewActivations() {
    let instances = pendingWithoutRight(own)
    if instances != {} { emit WithdrawActivations(instances) }
    when phase == Acting else "the sessions of the satellites have ended"
    if exists h in keys(remotes): isOnline(replica.cluster.cib.nodes[h]) and pendingWithoutRight(hostHistory(h)) != {} {
      emit RenewRing
    }
  }

  /// No member waits for an action that a later transition has overtaken.
  on ActivationsWithdrawn(jobs) {
    for job in jobs {
      let command: StepCommand = RunOperation(host: place() ?? -1, job: job)
      if withoutPendingOperation(own, job) != own or phase == Acting and command in index.flying {
        emit RenewRing
      }
      dropOwnPending(job)
      // Without any result, the gate would go on taking the resource for started.
      if outcomesOf(own, job) == [] {
        execute(jobFor(historyOf(own, job), taskMonitor, defaultOperationTimeout), None, -1)
      }
    }
  }
}
