/// The environment of the generated models. `Director`, beside the ring, holds the true state of both machines and plays the agents, the
/// operator and one fault. Messages arrive at once and in one order, which keeps the models small. Their races are left to the
/// hand-written models.
///
/// Each move ends an agent or, if the cluster is at rest, runs the next errand. Instead, the fault may strike, also in the middle of a
/// transition. The errands then end, and once the cluster is at rest, the network heals and the lost nodes return.

use policy/dates: LocalTime
use policy/ocf: exitError, exitNotRunning, exitOk, exitPromoted, statusDone, taskDemote, taskExpect, taskMigrateFrom,
  taskMigrateTo, taskMonitor, taskNotify, taskPromote, taskReloadAgent, taskStart, taskStop
use policy/state: promoted, started, stopped
use totem/types: Regular
use cluster/cleanup: CleanupRequest
use cluster/controller: Controller
use cluster/disruptions: Condition, ConditionChanged, ContactLost, TrueRole
use cluster/executor: Executor
use cluster/fence-scheduler: FenceScheduler
use cluster/fencer: Fencer
use cluster/leases: Leases
use cluster/messages: AgentExited, ClockRead, CompareParameters, FencingNeeded, Finished, ParametersCompared, Planned,
  ReadClock, Reconfigured, CallDue, RunAgent, SubmitRequest, Synchronized
use cluster/outcomes: AgentResult, Instance, Job, isProbe
use cluster/properties: PoweredOff
use cluster/replication: CibStore, Replicator
use cluster/models/abstract-ring: Gone, JoinRing, KillAll, KillDaemon, Mend, Ordered, OrderedMessage, Part, Room, Unplug
use cluster/models/pairwise/features: Errand, Features, clusterWith, errandsFor, instancesOf, ticketRole
use cluster/models/editor: ChangeCib, Editor, PromptDisk
use cluster/models/agents: labelIn, probe
use cluster/models/records: Records
use cluster/inheritance: Inheritance
use cluster/models/room-port: RoomPort

/// An active resource, and the label of the parameters that it runs with.
type ActiveCopy = { role: int, definition: text }
type AgentRun = { node: Node, job: Job, definition: text }

/// `Haste`: the next errand does not wait for the transition. `LoneRestart`: both daemons die, and that of node 2 returns first.
/// `TicketAndNodeLoss`: node 1 loses its power, and the site its ticket, as when the ticket daemon ran there.
type Mishap = DaemonDeath(node: Node) | PowerLoss(node: Node) | Split | Haste | LoneRestart | TicketAndNodeLoss
const allMishaps: set<Mishap> = { DaemonDeath(1), PowerLoss(2), Split, Haste, LoneRestart, TicketAndNodeLoss }

type DirectorMove = Continue | Strike(Mishap) | Propose(node: Node, job: Job)

message AwaitsBoot
message MayBoot
message FencingBusy(busy: bool)
message AgentCalled(job: Job, definition: text)
message AgentEnded(job: Job, code: int, active: map<text, ActiveCopy>)
message MachineState(active: map<text, ActiveCopy>, now: int)
message RunErrand(errand: Errand)

/// For monitors: an errand, a fault or a repair; the beginning of an agent; and a failure.
signal Disturbed
signal AgentBegan(machine: Node, job: Job, healthy: bool)
signal AgentFailed(machine: Node, job: Job)

fn monitorCode(active: map<text, ActiveCopy>, name: text): int =
  if name not in active then exitNotRunning else if active[name].role == promoted then exitPromoted else exitOk
fn otherThan(node: Node): Node = if node == 1 then 2 else 1

machine Director {
  config {
    features: Features
    mishaps: set<Mishap> = allMishaps
    /// The actions that a faulty scheduler may propose on either node, at any move.
    proposals: set<Job> = {}
  }
  state {
    machines: map<Node, map<text, ActiveCopy>> = { 1: {}, 2: {} }
    agents: set<AgentRun> = {}
    errands: list<Errand> = errandsFor(config.features)
    failuresLeft: int = 2
    /// The machines on which `web` has ever failed, and those on which it has not been recovered since.
    scarred: set<Node> = {}
    ailing: set<Node> = {}
    now: int = 1_000
    /// The daemons that have been let in, that wait for that, and that wait for a fence device.
    admitted: set<Node> = {}
    booting: set<Node> = {}
    fencers: set<Node> = {}
    split: bool = false
    begun: bool = false
    struck: bool = false
    proposed: bool = false
  }
  timer move = 1s

  fn finished(): bool = agents == {} and errands == [] and size(admitted) == 2 and not split
  fn roleOn(node: Node, name: text): int = if name in machines[node] then machines[node][name].role else stopped

  on start { arm move }
  on move {
    arm move
    when size(admitted + booting) == 2 else "a daemon has yet to restart"
    let chosen = oneOf(moves())
    match chosen {
      Continue => proceed()
      Strike(mishap) => strike(mishap)
      Propose(node, job) => {
        proposed := true
        send Ordered([OrderedMessage(msg: Proposal(node, job), from: node)]) to if split then { node } else admitted
      }
    }
  }

  fn moves(): set<DirectorMove> {
    var all: set<DirectorMove> = { Continue }
    if begun and not struck and size(admitted) == 2 {
      all := all + { Strike(m) for m in config.mishaps where isPossible(m) }
    }
    for node in if proposed then {} else admitted {
      all := all + { Propose(node, job) for job in config.proposals }
    }
    return all
  }
  fn isPossible(mishap: Mishap): bool = match mishap {
    Haste => agents != {} and errands != []
    TicketAndNodeLoss => RevokeTicket in errands and GrantTicket not in errands
    _ => true
  }

  routine proceed() {
    if (if config.features.slowNode == 1 then last(agents) else first(agents)) is Some(run) {
      end(run)
      return
    }
    when fencers == {} and not finished() else "the cluster is not at rest, or there is nothing left to do"
    emit Disturbed
    if split {
      split := false
      emit Mend
    } else if booting != {} {
      boot(max(booting))
      if not begun { boot(1) }
    } else {
      runErrand()
    }
  }

  routine strike(mishap: Mishap) {
    struck := true
    emit Disturbed
    match mishap {
      DaemonDeath(node) => {
        emit ContactLost(machines: { node })
        send KillDaemon to node
      }
      PowerLoss(node) => emit Unplug(node)
      Split => {
        split := true
        emit Part(alone: 1)
      }
      Haste => runErrand()
      LoneRestart => emit KillAll
      TicketAndNodeLoss => {
        emit Unplug(node: 1)
        send RunErrand(RevokeTicket) to 2
      }
    }
    errands := []
  }

  routine runErrand() {
    match errands[0] {
      PassTime => now := now + 100
      Perish => for node in [n for n in admitted where isFaulty(n) and "web" in machines[n]] {
        setRole(node, "web", stopped, "")
        fail(node, probe)
      }
      errand => send RunErrand(errand) to 2
    }
    for node in if errands[0] in { PassTime, Perish } then admitted
    else {} { send MachineState(machines[node], now: now) to node }
    errands := drop(errands, 1)
  }

  // ---------------------------------------------------------------- daemons and machines

  on AwaitsBoot from node { booting := booting + { node } }
  on FencingBusy(busy) from node {
    fencers := if busy then fencers + { node } else fencers - { node }
  }
  routine boot(node: Node) {
    booting := booting - { node }
    admitted := admitted + { node }
    // The next daemon ends the agents that its predecessor has left.
    agents := { run for run in agents where run.node != node }
    send MachineState(machines[node], now: now) to node
    send MayBoot to node
  }
  on Gone(peer) {
    admitted := admitted - { peer }
    fencers := fencers - { peer }
  }
  on PoweredOff(machine) {
    machines[machine] := {}
    agents := { run for run in agents where run.node != machine }
    scarred := scarred - { machine }
    ailing := ailing - { machine }
  }

  // ---------------------------------------------------------------- agents

  /// A resource has a role from the beginning of its start or promotion to the end of its stop or demotion.
  on AgentCalled(job, definition) from node {
    begun := true
    agents := agents + { AgentRun(node: node, job: job, definition: definition) }
    // After an ignored failure the scheduler, like Pacemaker's, bans some instances of a clone and not others.
    emit AgentBegan(
      machine: node,
      job: job,
      healthy: node not in ailing and (config.features.onFail != "ignore" or scarred == {})
    )
    let role = roleOn(node, job.name)
    if job.task == taskStart and role == stopped { setRole(node, job.name, started, definition) }
    if job.task == taskPromote and role == started {
      setRole(node, job.name, promoted, machines[node][job.name].definition)
    }
  }

  fn isFaulty(node: Node): bool = node == 1 or config.features.everywhere or config.features.failing == taskMigrateFrom

  routine end(run: AgentRun) {
    agents := agents - { run }
    let node = run.node
    let job = run.job
    let fails =
      job.name == "web"
        and failuresLeft > 0
        and isFaulty(node)
        and config.features.failing == (if isProbe(job) then "probe" else job.task)
    var code = exitError
    // A migration that fails has still moved the resource.
    if not fails or job.task == taskMigrateTo { code := perform(run) }
    if fails {
      failuresLeft := failuresLeft - 1
      code := exitError
    }
    if job.task != taskNotify and (fails or code != exitOk and not isProbe(job)) { fail(node, job) }
    if node in admitted { send AgentEnded(job, code: code, active: machines[node]) to node }
  }

  routine perform(run: AgentRun): int {
    let node = run.node
    let name = run.job.name
    let task = run.job.task
    if task in { taskMonitor, taskNotify } {
      return if task == taskNotify then exitOk else monitorCode(machines[node], name)
    }
    if task != taskStop and name not in machines[node] { return exitNotRunning }
    match task {
      t where t == taskStop => setRole(node, name, stopped, "")
      t where t == taskDemote => setRole(node, name, started, machines[node][name].definition)
      t where t == taskReloadAgent => machines[node][name].definition := run.definition
      t where t == taskMigrateTo => {
        if otherThan(node) not in admitted { return exitError }
        let definition = machines[node][name].definition
        setRole(node, name, stopped, "")
        setRole(otherThan(node), name, started, definition)
        for n in keys(
          machines
        ) {
          emit ConditionChanged(machine: n, instance: Instance(name: name, number: None), condition: None)
        }
        return exitOk
      }
      _ => ignore "the role was taken when the agent began"
    }
    if name == "web" and task in { taskStop, taskStart } { ailing := ailing - { node } }
    if name != "web" or node not in ailing { reportCondition(node, name) }
    return exitOk
  }

  routine fail(node: Node, job: Job) {
    scarred := scarred + { node }
    ailing := ailing + { node }
    emit AgentFailed(machine: node, job: job)
    emit ConditionChanged(machine: node, instance: Instance(name: job.name, number: None), condition: None)
  }

  routine reportCondition(node: Node, name: text) {
    let role: TrueRole =
      if roleOn(node, name) == promoted then Primary else if roleOn(node, name) == started then Running else Inactive
    let definition = if role == Inactive then "" else machines[node][name].definition
    let condition = Condition(role: role, hasFailed: node in scarred, definition: definition)
    emit ConditionChanged(machine: node, instance: Instance(name: name, number: None), condition: Some(condition))
  }

  routine setRole(node: Node, name: text, role: int, definition: text) {
    machines[node] :=
      if role == stopped then machines[node] - { name }
      else machines[node] + { name: ActiveCopy(role: role, definition: definition) }
  }

  /// The first guarantee.
  fn isActiveOnce(): bool =
    forall name in keys(machines[1]) & keys(machines[2]):
      name != "replica" and instancesOf(config.features) == 2 and min(roleOn(1, name), roleOn(2, name)) < promoted
  fn areOppositesApart(): bool =
    no a, b in keys(machines):
      roleOn(a, "web") >= max(started, ticketRole(config.features)) and "replica" in machines[b]
}

/// A node's end of `Director`. Recurring monitors, comparisons and the clock answer at once.
machine DirectedHost {
  config {
    features: Features
  }
  state {
    active: map<text, ActiveCopy> = {}
    now: int = 0
    /// The labels of the parameters of `web` in the CIB, and in that of the latest transition.
    configured: text = ""
    planned: text = ""
    awaitsDevice: bool = false
    lastMonitor: Job? = None
  }

  on start { send AwaitsBoot to 3 }
  /// The next monitor and the next reading of the clock come at once, since each delay would multiply the states.
  on MachineState(active: copies, now: time) {
    active := copies
    now := time
    if lastMonitor is Some(job) {
      emit Finished(job, ending: AgentResult(status: statusDone, code: monitorCode(active, job.name), at: now))
    }
    emit ReadClock
  }
  on MayBoot { emit JoinRing }
  on RunErrand(errand) {
    let changed: set<text> = if config.features.change == "none" then {} else { "web" }
    match errand {
      Refresh => emit SubmitRequest(id: 1, order: CleanUp(CleanupRequest(resource: Some("web"), refresh: true)))
      Relocate => emit ChangeCib(id: 2, change: Whole(clusterWith(config.features, true), changed: changed))
      _ => emit SubmitRequest(id: 3, order: SetTicket(ticket: "shop", granted: errand == GrantTicket, standby: false))
    }
  }

  on Synchronized(cluster) { configured := labelIn(cluster) }
  on Reconfigured(cluster) { configured := labelIn(cluster) }
  on Planned(cluster) { planned := labelIn(cluster) }
  on CompareParameters(job) {
    let same = job.name in active and active[job.name].definition == configured
    emit ParametersCompared(
      job,
      change: if same then Same else if config.features.change == "reload" then Reloadable else Restarting
    )
  }
  on ReadClock { emit ClockRead(reading: LocalTime(utc: now, offset: 0)) }

  on RunAgent(job) {
    emit CallDue(job)
    if job.name == "web" and job.task != taskNotify {
      lastMonitor := if job.interval > 0 then Some(job) else None
    }
    if job.interval > 0 or job.task == taskExpect {
      emit AgentExited(
        job,
        ending: AgentResult(
          status: statusDone,
          code: if job.interval > 0 then monitorCode(active, job.name) else exitOk,
          at: now
        )
      )
    } else {
      send AgentCalled(job, definition: if job.name == "web" then planned else "") to 3
    }
  }
  on AgentEnded(job, code, active: copies) {
    active := copies
    emit AgentExited(job, ending: AgentResult(status: statusDone, code: code, at: now))
  }

  on FencingNeeded(requests) { reportFencing(requests != {}) }
  on Regular { reportFencing(false) }
  routine reportFencing(busy: bool) {
    if busy != awaitsDevice { send FencingBusy(busy) to 3 }
    awaitsDevice := busy
  }
}

stack DirectedNode = RoomPort, CibStore, PromptDisk, Editor, Replicator, Leases, FenceScheduler, Fencer, Records,
  Inheritance, Controller, Executor, DirectedHost
stack DirectedRoom = Room, Director
