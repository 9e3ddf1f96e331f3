/// The machine of a node in the controller's models: its resources, which outlive the daemon, and their agents. The agents keep the
/// contract of `cluster/models/contracts/agents`.

use policy/ocf: exitError, exitNotConfigured, exitNotRunning, exitOk, exitPromoted, statusCancelled, statusDone,
  statusTimedOut, taskDemote, taskMonitor, taskPromote, taskReloadAgent, taskSettle, taskStart, taskStop
use policy/state: promoted, started, stopped
use policy/values: merged, emptyContext, textValue
use cluster/agent-order: isWithdrawable
use cluster/disruptions: Condition, ConditionChanged, TrueRole
use cluster/messages: AgentExited, BeginCall, CallDue, Cluster, CompareParameters, DropCall, ParametersCompared,
  Planned, Reconfigured, RunAgent, SettlingRequested, Synchronized
use cluster/outcomes: AgentResult, Instance, Job, failed, isAdoptingProbe
use cluster/properties: Activated, Deactivated, Role
use cluster/remote-messages: RequestState
use cluster/models/abstract-ring: Booted
use cluster/models/contracts/agents: EndCall, TakeEffect, isTruthful

/// Faults of the `main` resource. `Die`: it dies, or is stopped by hand. `Recover`: it then runs again by itself, or is started by hand.
/// `Fail`: its next operation fails. `Break`: its operation in flight fails now. `Ruin`: each start fails from now on.
signal Die
signal Recover
signal Fail
signal Break
signal Ruin

/// The agent of a call writes to the cluster, and waits until another machine of the stack has got the answer, or until the call
/// times out. That says nothing about the resource.
signal AgentWrites(job: Job)
signal WriteAnswered
signal CallTimedOut

/// Two operations of one resource are running at once.
signal OperationsOverlap as "Twice"

/// Within `Trials`, the name `promoted` is that of a function.
const promotedRole: int = promoted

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

/// The label of the parameters of `web` in a CIB. Those of other resources never change.
fn labelIn(given: Cluster): text =
  first([textValue(merged(r.meta, emptyContext), "definition", "") for r in given.cib.resources where r.name == "web"])
    ?? ""

/// A call takes time, except that those of `address` end at once, and that a start of `stuck` never ends.
machine Trials {
  config {
    /// The resource that the faults and the following settings apply to.
    main: text = "web"
    /// The number of nodes on which it may be active.
    instances: int = 1
    /// Its operations that fail. They always do so on all nodes, unless `brokenTimes` or `healthy` says otherwise.
    broken: set<text> = {}
    brokenTimes: int? = None
    healthy: set<Node> = {}
    /// Its operations during which the agent writes to the cluster.
    writes: set<text> = {}
    /// Until the parameters change, a start fails as `not configured`, which bans the resource from every node.
    misconfigured: bool = false
    /// The agent can reload its parameters.
    reloads: bool = false
    /// Before each refresh, the operator has restarted it by hand with the parameters in the CIB.
    restartedByHand: bool = false
    /// A monitor exits by itself before the stop or demotion that interrupts it.
    prompt: bool = false
    /// The nodes on which it is promoted before the cluster starts.
    primaries: set<Node> = {}
    /// The other resources that may be active on every node.
    clones: set<text> = {}
    /// Further names of a resource.
    aliases: map<text, text> = {}
    /// The resources whose agents ask for settling stops.
    settling: set<text> = {}
    /// All calls end at once.
    atOnce: bool = false
    /// A start or promotion waits for any time before its agent begins.
    delays: bool = false
    /// The time that results have. A failure at the time 0 never expires.
    endTime: int = 0
    /// The nodes on which that time is a day later.
    ahead: set<Node> = {}
  }
  /// The state of the machine itself. It is durable because it survives a killed daemon.
  durable {
    /// The role of each active resource.
    held: map<text, int> = {}
    boot: int = -1
    /// The label of the parameters that `web` runs with, and the resources whose agents have ever failed.
    definition: text = ""
    scarred: set<text> = {}
    /// The label of the parameters in the stored CIB.
    configured: text = ""
  }
  state {
    /// The call in flight of each resource, and the calls that have not begun.
    agentCalls: map<text, Job> = {}
    delayed: set<Job> = {}
    fails: bool = false
    isRuined: bool = false
    timesBroken: int = 0
    /// The label of the parameters in the CIB of the latest transition.
    planned: text = ""
    /// The resource has died, and the cluster has not acted on it since.
    died: bool = false
    /// The number of monitors that must succeed after a recovery, before the cluster has had time to learn of it.
    unconfirmed: int = 0
    /// A `prompt` monitor has found that the resource had died.
    foundDead: bool = false
  }
  timer waits(job: Job) = 1s
  timer takes(name: text) = 1s

  fn services(): set<text> = keys(held)
  fn active(): bool = config.main in held
  fn promoted(): bool = roleOf(config.main) == promotedRole
  fn hasFailed(): bool = config.main in scarred
  fn doing(): Job? = get(agentCalls, config.main)
  /// Whether `web` runs with other parameters than the CIB has.
  fn outdated(): bool = definition != configured

  fn serviceOf(name: text): text = get(config.aliases, name) ?? name
  fn roleOf(name: text): int = get(held, serviceOf(name)) ?? stopped

  on Booted(boots) {
    when boots != boot else "only the daemon has restarted"
    boot := boots
    held := {}
    definition := ""
    scarred := {}
    when boots == 0 and self in config.primaries else "nothing runs after a boot"
    act(config.main, taskStart)
    act(config.main, taskPromote)
  }

  // ---------------------------------------------------------------- parameters

  on Planned(cluster) { planned := labelIn(cluster) }
  on Synchronized(cluster) { configured := labelIn(cluster) }
  on Reconfigured(cluster) { configured := labelIn(cluster) }
  /// A satellite has no CIB. Its models change the parameters at most once.
  on RequestState(defined) {
    configured := if defined == {} then "" else "a"
    planned := configured
  }
  on CompareParameters(job) {
    let isSame = job.name != "web" or not outdated()
    emit ParametersCompared(job, change: if isSame then Same else if config.reloads then Reloadable else Restarting)
  }

  // ---------------------------------------------------------------- calls

  on RunAgent(job) {
    if config.delays and isWithdrawable(job.task) {
      delayed := delayed + { job }
      arm waits(job)
    } else {
      if isWithdrawable(job.task) { emit CallDue(job) }
      begin(job)
    }
  }
  on waits(job) { emit CallDue(job) }
  on BeginCall(job) {
    when job in delayed else "it has begun at once"
    delayed := delayed - { job }
    begin(job)
  }
  on DropCall(job) {
    delayed := delayed - { job }
    cancel waits(job)
  }

  routine begin(job: Job) {
    if get(agentCalls, job.name) is Some(other) {
      if other.interval > 0 and job.task in { taskStop, taskDemote } and config.prompt {
        finish(job.name)
      } else if other.interval > 0 and job.task == taskStop {
        emit AgentExited(job: other, ending: AgentResult(status: statusCancelled, code: exitError, at: 0))
      } else {
        emit OperationsOverlap
      }
    }
    agentCalls[job.name] := job
    if job.name == "web" and job.task in { taskStart, taskReloadAgent } { definition := planned }
    if config.restartedByHand and isAdoptingProbe(job) { definition := configured }
    if job.name == config.main and job.task != taskMonitor {
      died := false
      unconfirmed := 0
    }
    if job.name == config.main and job.task in config.writes {
      emit AgentWrites(job)
    } else if config.atOnce or job.name == "address" or job.name == "stuck" and job.task != taskStart {
      finish(job.name)
    } else if job.name != "stuck" {
      arm takes(job.name)
    }
  }
  on WriteAnswered {
    if config.main in agentCalls { arm takes(config.main) }
  }
  on CallTimedOut {
    when doing() is Some(job) else "no agent waits"
    agentCalls := agentCalls - { job.name }
    emit AgentExited(job, ending: AgentResult(status: statusTimedOut, code: exitError, at: config.endTime))
  }
  on takes(name) { finish(name) }

  routine finish(name: text) {
    when get(agentCalls, name) is Some(job) else "it was stopped"
    agentCalls := agentCalls - { name }
    cancel takes(name)
    let isMain = name == config.main
    foundDead := foundDead or isMain and config.prompt and not active() and job.interval > 0
    let refuses = isMain and config.misconfigured and definition == "" and job.task == taskStart
    // Settling stops always fail, since that must not matter.
    let failing = refuses or job.task == taskSettle or isMain and isFailing(job.task)
    if not failing {
      act(name, job.task)
    } else if job.task != taskSettle {
      fails := false
      if config.brokenTimes != None { timesBroken := timesBroken + 1 }
      reportCondition(name, false)
    }
    if isMain and job.interval > 0 and unconfirmed > 0 {
      unconfirmed := unconfirmed - 1
      if unconfirmed == 0 { reportCondition(name, true) }
    }
    let found = get({ stopped: exitNotRunning, promotedRole: exitPromoted }, roleOf(name)) ?? exitOk
    let code =
      if refuses then exitNotConfigured
      else if failing then exitError
      else if job.task == taskMonitor then found
      else exitOk
    if job.task == taskStop and name in config.settling { emit SettlingRequested(job) }
    let time = config.endTime + (if self in config.ahead then 86_400 else 0)
    emit AgentExited(job, ending: AgentResult(status: statusDone, code: code, at: time))
  }
  fn isFailing(task: text): bool =
    fails and task != taskMonitor
      or isRuined and task == taskStart
      or task in config.broken and self not in config.healthy and config.brokenTimes != Some(timesBroken)

  routine act(name: text, task: text) {
    let service = serviceOf(name)
    let role = Role(resource: service, promoted: task in { taskPromote, taskDemote })
    match task {
      t where t == taskStart => emit Activated(role, most: mostOf(name))
      t where t == taskPromote => emit Activated(role, most: 1)
      t where t in { taskDemote, taskStop } => emit Deactivated(role)
      _ => return
    }
    held :=
      if task == taskStop then held - { service }
      else held + { service: if task == taskPromote then promotedRole else started }
    reportCondition(name, true)
  }
  fn mostOf(name: text): int = if name == config.main or name in config.clones then config.instances else 1

  /// Reports the true state of a resource to `NoNeedlessDisruption`.
  routine reportCondition(name: text, known: bool) {
    if not known { scarred := scarred + { name } }
    let role: TrueRole = get({ stopped: Inactive, promotedRole: Primary }, roleOf(name)) ?? Running
    let condition = Condition(
      role: role,
      hasFailed: name in scarred,
      definition: if name == "web" then definition else ""
    )
    let instance = Instance(name: name, number: None)
    emit ConditionChanged(machine: self, instance: instance, condition: if known then Some(condition) else None)
  }

  // ---------------------------------------------------------------- the contract, and faults

  on TakeEffect {
    let actions = { name: job for name, job in agentCalls where job.task != taskMonitor and name != "stuck" }
    when actions != {} else "no action is in flight"
    for name, job in actions { act(name, job.task) }
  }
  on EndCall(ending, acted) {
    when doing() is Some(job) and not (acted and job.task == taskMonitor) else "no such call is in flight"
    let isActive = if acted then job.task != taskStop else active()
    when isTruthful(job, ending, isActive, if acted then job.task == taskPromote else promoted())
      else "the contract forbids it"
    agentCalls := agentCalls - { job.name }
    cancel takes(job.name)
    if acted { act(job.name, job.task) }
    if failed(job, ending) { reportCondition(job.name, false) }
    emit AgentExited(job, ending)
  }
  on Fail { fails := true }
  on Ruin { isRuined := true }
  on Break {
    when doing() != None else "it does nothing"
    fails := true
    finish(config.main)
  }
  on Die {
    when active() else "it does not run"
    act(config.main, taskStop)
    died := true
    unconfirmed := 0
    reportCondition(config.main, false)
  }
  on Recover {
    when died else "it has not died, or the cluster has recovered it"
    died := false
    held[config.main] := started
    unconfirmed := 2
    emit Activated(role: Role(resource: config.main, promoted: false), most: config.instances)
  }
}

/// Lists the calls of this daemon, for properties.
machine CallLog {
  state {
    /// The resources in the order of their stops, those that were started, and the agents that have probed one.
    stops: list<text> = []
    begun: set<text> = {}
    probedBy: set<text> = {}
    promotions: int = 0
  }
  on RunAgent(job) {
    if job.task == taskStop { stops := append(stops, job.name) }
    if job.task == taskStart { begun := begun + { job.name } }
    if job.task == taskMonitor and job.interval == 0 { probedBy := probedBy + { job.type } }
    if job.task == taskPromote { promotions := promotions + 1 }
  }
}
