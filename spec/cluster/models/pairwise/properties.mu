/// What every generated model is checked for: the guarantees of `cluster/properties`, and that the cluster comes to rest, but not too
/// early. The sixth guarantee is left out, because no promotion score is transient here.

use policy/cib: Cib
use policy/ocf: taskDemote, taskMigrateTo, taskNotify, taskPromote, taskReloadAgent, taskStart, taskStop
use policy/state: promoted
use cluster/controller: Controller
use cluster/disruptions: NoNeedlessDisruption
use cluster/fence-levels: Topology
use cluster/messages: Announce
use cluster/outcomes: isProbe, mayRun
use cluster/planner: planTransition
use cluster/properties: ChangesKept, FencedIsOff, SoundPlans
use cluster/steps: taskOf
use cluster/models/abstract-ring: DaemonExited, Gone, Ordered
use cluster/models/pairwise/features: Features, clusterWith, ticketRole
use cluster/models/pairwise/world: AgentBegan, AgentFailed, DirectedNode, DirectedRoom, Director, Disturbed
use cluster/models/rules: ControllerRules, suspects, isAdmitting
use cluster/models/room-port: working

monitor Restraint {
  state {
    /// The notifications since the last event or other action.
    notifications: int = 0
    /// The machines on which `web` has been started or promoted since the last event.
    activated: map<text, set<Node>> = {}
    /// The failed promotions of each machine since the last errand, fault or pause.
    attempts: map<Node, int> = {}
    /// If a migration has begun since the last event: the resources that have been stopped after it.
    stops: set<text>? = None
  }
  on Disturbed at node {
    noteEvent()
    attempts := {}
  }
  on Announce(msg) at node {
    when msg == PauseOver or msg is ClockTick(_) or msg is StatusReport(_, _, _) else "the message is no event"
    noteEvent()
    attempts := {}
  }
  on AgentFailed(machine, job) at node {
    noteEvent()
    if job.task == taskPromote { attempts[machine] := (get(attempts, machine) ?? 0) + 1 }
  }
  routine noteEvent() {
    notifications := 0
    activated := {}
    stops := None
  }

  on AgentBegan(machine, job, healthy) at node {
    notifications := if job.task == taskNotify then notifications + 1 else 0
    assert makesProgress: notifications <= 24
    assert staysLive: job.task != taskStart or job.name not in stops ?? {}
    if stops is Some(names) and job.task == taskStop { stops := Some(names + { job.name }) }
    when job.name == "web" else "it is another resource"
    if job.task == taskMigrateTo { stops := Some({}) }
    if isProbe(job) { noteEvent() }
    if job.task in { taskStart, taskPromote } {
      activated[job.task] := (get(activated, job.task) ?? {}) + { machine }
    }
    let undone = get({ taskStop: taskStart, taskDemote: taskPromote }, job.task) ?? ""
    assert comesToRest: not healthy or machine not in get(activated, undone) ?? {}
    assert backsOff: job.task != taskPromote or get(attempts, machine) ?? 0 < 2
  }
}

/// Whether another plan would run more instances than now, or reload one.
fn hasWorkLeft(n: Controller): bool {
  let tasks = [taskOf(s) for _, s in planTransition(n.planInput with { pausedPromotions: {} }).steps]
  let count = {
    task: size([t for t in tasks where t == task])
    for task in [taskStart, taskStop, taskPromote, taskDemote, taskReloadAgent]
  }
  return count[taskStart] > count[taskStop] or count[taskPromote] > count[taskDemote] or count[taskReloadAgent] > 0
}

/// The return of the other node would hide that a lone member has left work undone.
fn restsTooEarly(n: Controller): bool =
  n.up and size(n.members) == 1 and n.idle and n.own.failures == [] and hasWorkLeft(n)

fn hasExpiredFailure(cib: Cib, d: Director): bool =
  d.config.features.failureTimeout
    and d.config.features.onFail != "block"
    and exists node in cib.nodes: exists f in node.failures: f.last ?? d.now < d.now

/// Whether a member does nothing although a healthy resource on it has to give up its role for the lack of its ticket.
fn delaysYielding(n: Controller, d: Director): bool {
  let f = d.config.features
  let copies = d.machines[n.id]
  let isDue =
    f.ticket not in { "none", "freeze" }
      and n.replica.cluster.cib.tickets == {}
      and d.scarred == {}
      and "web" in copies
      and (ticketRole(f) != promoted or copies["web"].role == promoted)
  return isDue and n.up and n.phase == Acting and not n.underWay and n.fencing == {}
}

/// The true roles are those that `Director` holds.
base model DirectedRules of ControllerRules {
  nodes members: 2 of DirectedNode {
    RoomPort { room: 3, quorum: 2 },
    Controller { initial: clusterWith(Features(failing: "none"), false) },
    DirectedHost { features: Features(failing: "none") }
  }
  nodes room: 1 of DirectedRoom { Director { features: Features(failing: "none") } }
  always covers:
    forall n in members, o in room:
      isAdmitting(n, o, { d.receiver for d in inFlight(Ordered) })
        implies forall m, copies in o.machines: suspects(n, m, { name: copy.role for name, copy in copies })
}

/// Node 2 has quorum alone, and node 1 does not.
model Pairwise of DirectedRules {
  nodes members: 2 of DirectedNode {
    RoomPort {
      room: 3,
      quorum: 2,
      favoured: Some(2),
      joinsAtStart: false,
      lagging: true,
      unfences: true,
      topology: Topology(levels: [], devices: [working])
    },
    Controller { initial: clusterWith(Features(failing: "none"), false), comparesPlans: false },
    DirectedHost { features: Features(failing: "none") },
    Replicator { comparesDigests: false }
  }
  nodes room: 1 of DirectedRoom { Director { features: Features(failing: "none") } }
  world {
    links stream, notice Gone, one order
    gone after DaemonExited
    restarts
  }
  monitors ChangesKept, FencedIsOff, NoNeedlessDisruption, SoundPlans, Restraint
  fair weak deliver, restarts
  fair strong timers
  always once: 3.isActiveOnce
  always oppositesApart: 3.areOppositesApart
  always yieldsAtOnce: no n in members, d in room: delaysYielding(n, d)
  always transitionsEnd: forall n in members: n.replica.place.index <= 400
  always survivorActs: no n in members: n.id == 2 and restsTooEarly(n)
  always eventually recovers:
    3.finished
      and (forall n in members: n.up and n.idle and size(n.Controller.members) == 2)
      and (
        forall n in members: keys(3.machines[n.id]) subset { h.name for h in n.own.histories where mayRun(h.entries) }
      )
      and no n in members, d in room: n.id == 2 and (hasWorkLeft(n) or hasExpiredFailure(n.replica.cluster.cib, d))
  expect holds
}
