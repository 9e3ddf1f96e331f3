/// The environment of the controller's models: machines whose resources outlive the daemon, agents, disks and an operator.
/// `cluster/models/abstract-ring` has the ring and the fence devices.

use policy/ocf: exitError, exitNotConfigured, exitNotRunning, exitOk, exitPromoted, statusCancelled, statusDone,
  taskDemote, taskMonitor, taskPromote, taskReloadAgent, taskStart, taskStop
use votequorum/messages: QuorumChanged
use cluster/properties: Role, Activated, Deactivated, ChangesOwed
use policy/values: merged, emptyContext, textValue
use cluster/disruptions: Condition, ConditionChanged, TrueRole
use cluster/outcomes: Job, AgentResult, Instance, failed
use cluster/cleanup: CleanupRequest
use cluster/controller: Controller
use cluster/messages: Cluster, CallDue, RunAgent, AgentExited, SubmitRequest, RequestAnswered, Planned, Reconfigured,
  Synchronized, CompareParameters, ParametersCompared, Inherited
use cluster/executor: Executor
use cluster/fence-scheduler: FenceScheduler
use cluster/fencer: Fencer
use cluster/leases: Leases
use cluster/remote-messages: RequestState
use cluster/replication: Replicator, Stored, CibLoaded, SaveCib
use cluster/replication/commits: CommitStateLoaded, SaveCommitState
use cluster/revisions: CommitState
use cluster/models/contracts/agents: EndCall, TakeEffect, isTruthful
use cluster/models/cibs: cluster, redefined, unmanaged, withOption
use cluster/models/abstract-ring: Booted, Kill, RoomPort
use cluster/models/editor: ChangeCib, Editor, PromptDisk

/// Faults at a node. `LoseDisk`: the daemon is killed, and its disk is blank or has the previous configuration. `Die`: the resource
/// dies, or is stopped by hand. `Recover`: it then runs again by itself, or is started by hand. `Fail`: the next operation fails. `Break`:
/// the operation in flight fails now.
signal LoseDisk(blank: bool)
signal Die
signal Recover
signal Fail
signal Break

/// A request that an operator can make on a node. `Redefine` changes the parameters of `web`, and `Restore` returns to the
/// first ones and ends maintenance. `Lenient` turns `start-failure-is-fatal` off. `FenceFirst` fences node 1.
type OperatorRequest as "Wish" =
  | Replace
  | Redefine
  | RedefineInMaintenance
  | Restore
  | Unmanage
  | Lenient
  | Maintain
  | Resume
  | Standby
  | Shutdown
  | Cleanup
  | CleanupHere
  | Grant
  | Lease
  | Revoke
  | FenceFirst
signal Command(wish: OperatorRequest)

/// Stands in for `CibStore`. It can lose its contents, or its last write. Unlike the contract `AnyDisk`, it saves with each step.
machine FragileDisk {
  durable {
    latest: Stored? = None
    previous: Stored? = None
    latestCommit: CommitState? = None
  }
  on start {
    emit CibLoaded(stored: latest)
    if latestCommit is Some(commit) { emit CommitStateLoaded(commit) }
  }
  on SaveCommitState(commit) { latestCommit := Some(commit) }
  on SaveCib(stored) {
    previous := latest
    latest := Some(stored)
  }
  on LoseDisk(blank) {
    latest := if blank then None else previous
    if not blank { emit ChangesOwed(now: false) }
    emit Kill
  }
}

const web: Role = Role(resource: "web", promoted: false)
const primary: Role = web with { promoted: true }

const probe: Job = Job(
  name: "web",
  number: None,
  class: "ocf",
  provider: "muster",
  type: "Trial",
  task: taskMonitor,
  interval: 0,
  timeout: 20_000,
  expected: exitNotRunning,
  notifies: None
)

/// Simulates the agent of `web`, whose operations take time, and that of `address`, whose operations end at once. The start of any other
/// resource never ends.
machine Trials {
  config {
    /// The number of nodes on which `web` may be active.
    instances: int = 1
    /// Operations that always fail.
    broken: set<text> = {}
    /// Until the parameters change, a start fails as `not configured`, which bans the resource from every node.
    misconfigured: bool = false
    /// The agent can reload its parameters.
    reloads: bool = false
    /// A monitor exits by itself before the stop or demotion that interrupts it.
    prompt: bool = false
    /// The nodes on which `web` is promoted before the cluster starts.
    primaries: set<Node> = {}
    /// The time that the results of `web` have. A failure at the time 0 never expires.
    endTime: int = 0
    /// The nodes on which that time is a day later.
    ahead: set<Node> = {}
  }
  /// The state of the machine itself. It is durable because it survives a killed daemon.
  durable {
    active: bool = false
    promoted: bool = false
    address: bool = false
    boot: int = -1
    /// The label of the parameters that `web` runs with, and whether its agent has ever failed.
    definition: text = ""
    hasFailed: bool = false
    /// The label of the parameters in the stored CIB.
    configured: text = ""
  }
  state {
    doing: Job? = None
    fails: bool = false
    /// The label of the parameters in the CIB of the latest transition.
    planned: text = ""
    /// The resource has died, and the cluster has not acted on it since.
    died: bool = false
    /// The number of monitors that must succeed after a recovery, before the cluster has had time to learn of it.
    unconfirmed: int = 0
    /// A `prompt` monitor has found that the resource had died.
    foundDead: bool = false
  }
  timer takes = 1s

  on Booted(boots) {
    when boots != boot else "only the daemon has restarted"
    boot := boots
    active := false
    promoted := false
    address := false
    definition := ""
    hasFailed := false
    when boots == 0 and self in config.primaries else "nothing runs after a boot"
    act(taskStart)
    act(taskPromote)
  }
  on start {
    if active { emit Inherited(probes: { probe: outdated() }) }
  }
  on Planned(cluster) { planned := labelIn(cluster) }
  on RunAgent(job) {
    emit CallDue(job)
    if job.name == "address" {
      runAddress(job)
      return
    }
    if job.name != "web" and job.task != taskStart {
      emit AgentExited(job, ending: AgentResult(status: statusDone, code: job.expected, at: 0))
    }
    when job.name == "web" else "it is stuck"
    match doing {
      None => ignore "it is idle"
      Some(other) => if other.interval > 0 and job.task in { taskStop, taskDemote } and config.prompt {
        finish()
      } else if other.interval > 0 and job.task == taskStop {
        emit AgentExited(job: other, ending: AgentResult(status: statusCancelled, code: exitError, at: 0))
      } else {
        emit OperationsOverlap
      }
    }
    doing := Some(job)
    if job.task in { taskStart, taskReloadAgent } { definition := planned }
    if job.task != taskMonitor {
      died := false
      unconfirmed := 0
    }
    arm takes
  }
  routine runAddress(job: Job) {
    if job.task in { taskStart, taskStop } {
      address := job.task == taskStart
      let condition = Condition(role: if address then Running else Inactive, hasFailed: false, definition: "")
      emit ConditionChanged(machine: self, instance: Instance(name: job.name, number: None), condition: Some(condition))
    }
    emit AgentExited(
      job,
      ending: AgentResult(
        status: statusDone,
        code: if address or job.task != taskMonitor then exitOk else exitNotRunning,
        at: 0
      )
    )
  }
  /// Reports the true state of `web` to `NoNeedlessDisruption`.
  routine reportCondition(known: bool) {
    hasFailed := hasFailed or not known
    let role = if promoted then Primary else if active then Running else Inactive
    let condition = if known then Some(Condition(role: role, hasFailed: hasFailed, definition: definition)) else None
    emit ConditionChanged(machine: self, instance: Instance(name: "web", number: None), condition: condition)
  }
  on Synchronized(cluster) { configured := labelIn(cluster) }
  on Reconfigured(cluster) { configured := labelIn(cluster) }
  /// A satellite has no CIB. Its models change the parameters at most once.
  on RequestState(defined) {
    configured := if defined == {} then "" else "a"
    planned := configured
  }
  /// Whether `web` runs with other parameters than the CIB has.
  fn outdated(): bool = definition != configured
  on CompareParameters(job) {
    emit ParametersCompared(
      job,
      change: if not outdated() then Same else if config.reloads then Reloadable else Restarting
    )
  }
  on takes { finish() }
  on Break {
    when doing is Some(_) else "it does nothing"
    fails := true
    finish()
  }
  on TakeEffect {
    when doing is Some(job) and job.task != taskMonitor else "no action is in flight"
    act(job.task)
  }
  on EndCall(ending, acted) {
    when doing is Some(job) and not (acted and job.task == taskMonitor) else "no such call is in flight"
    let isActive = if acted then job.task != taskStop else active
    when isTruthful(job, ending, isActive, if acted then job.task == taskPromote else promoted)
      else "the contract forbids it"
    doing := None
    cancel takes
    if acted { act(job.task) }
    if failed(job, ending) { reportCondition(false) }
    emit AgentExited(job, ending)
  }
  routine finish() {
    when doing is Some(job) else "it was stopped"
    doing := None
    foundDead := foundDead or config.prompt and not active and job.interval > 0
    let refuses = config.misconfigured and definition == "" and job.task == taskStart
    let failing = refuses or fails and job.task != taskMonitor or job.task in config.broken
    if failing {
      fails := false
      reportCondition(false)
    } else {
      act(job.task)
    }
    if job.interval > 0 and unconfirmed > 0 {
      unconfirmed := unconfirmed - 1
      if unconfirmed == 0 { reportCondition(true) }
    }
    let found = if promoted then exitPromoted else if active then exitOk else exitNotRunning
    let code =
      if refuses then exitNotConfigured
      else if failing then exitError
      else if job.task == taskMonitor then found
      else exitOk
    emit AgentExited(
      job: job,
      ending: AgentResult(
        status: statusDone,
        code: code,
        at: config.endTime + (if self in config.ahead then 86_400 else 0)
      )
    )
  }
  routine act(task: text) {
    match task {
      t where t == taskStart => emit Activated(role: web, most: config.instances)
      t where t == taskPromote => emit Activated(role: primary, most: 1)
      t where t == taskDemote => emit Deactivated(role: primary)
      t where t == taskStop => emit Deactivated(role: web)
      _ => return
    }
    active := task != taskStop
    promoted := task == taskPromote
    reportCondition(true)
  }
  on Fail { fails := true }
  on Die {
    when active else "it does not run"
    act(taskStop)
    died := true
    unconfirmed := 0
    reportCondition(false)
  }
  on Recover {
    when died else "it has not died, or the cluster has recovered it"
    died := false
    active := true
    unconfirmed := 2
    emit Activated(role: web, most: config.instances)
  }
}

/// The label of the parameters of `web` in a CIB.
fn labelIn(given: Cluster): text =
  first([textValue(merged(r.meta, emptyContext), "definition", "") for r in given.cib.resources where r.name == "web"])
    ?? ""

/// Two operations of one resource are running at once.
signal OperationsOverlap as "Twice"

/// Submits the operator's requests, and records which of them were acknowledged.
machine Console {
  config {
    base: Cluster = cluster(false, [])
  }
  durable {
    acknowledged: set<OperatorRequest> = {}
  }
  state {
    wishes: list<OperatorRequest> = []
  }
  on Command(wish) {
    wishes := append(wishes, wish)
    let id = size(wishes)
    match wish {
      Replace => replace(config.base with { source: if self == 1 then "first" else "second" })
      Redefine => emit ChangeCib(id, change: Whole(relabelled(), changed: { "web" }))
      RedefineInMaintenance => emit ChangeCib(
        id,
        change: Whole(withOption(relabelled(), "maintenance-mode", true), changed: { "web" })
      )
      Restore => emit ChangeCib(id, change: Whole(config.base, changed: { "web" }))
      Unmanage => replace(unmanaged(config.base))
      Lenient => replace(withOption(config.base, "start-failure-is-fatal", false))
      Maintain => replace(withOption(config.base, "maintenance-mode", true))
      Resume => replace(config.base)
      Standby => emit ChangeCib(id, change: InStandby(self))
      Shutdown => emit SubmitRequest(id, order: RequestShutdown)
      Cleanup => emit SubmitRequest(id, order: CleanUp(CleanupRequest(resource: Some("web"), refresh: true)))
      CleanupHere => emit SubmitRequest(id, order: CleanUp(CleanupRequest(resource: Some("web"), node: Some(self))))
      Grant => emit SubmitRequest(id, order: SetTicket(ticket: "shop", granted: true, standby: false))
      Lease => emit SubmitRequest(id, order: LeaseTicket(ticket: "shop", validFor: 10s, standby: false))
      FenceFirst => emit SubmitRequest(id, order: Fence(node: 1, action: "reboot"))
      Revoke => emit SubmitRequest(id, order: SetTicket(ticket: "shop", granted: false, standby: false))
    }
  }
  /// Each change of parameters has its own label.
  fn relabelled(): Cluster = redefined(config.base, ["a", "b", "c", "d"][size(wishes) - 1])
  routine replace(given: Cluster) {
    emit ChangeCib(id: size(wishes), change: Whole(given, changed: {}))
  }
  on RequestAnswered(id, done) {
    if done and id > 0 { acknowledged := acknowledged + { wishes[id - 1] } }
  }
}

stack Controlled = RoomPort, FragileDisk, PromptDisk, Editor, Replicator, Leases, FenceScheduler, Fencer, Controller,
  Executor, Trials, Console

monitor ExecutorRules {
  state {
    quorate: set<Node> = {}
  }
  on QuorumChanged(quorate: now) at node {
    quorate := if now then quorate + { node } else quorate - { node }
  }
  on RunAgent(job) at node { assert withQuorum: job.task != taskStart or node in quorate }
  on OperationsOverlap at node { assert oneAtATime: false }
}
