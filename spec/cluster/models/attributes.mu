/// Transient node attributes under the controller: promotion scores across restarts and fencing, dampening, and notifications.

use policy/ocf: taskPromote, taskStart
use cluster/properties: SoundPlans, ActiveOnce, FreshScores, PromotedByScore, ScoreRequested
use policy/cib: Promotion
use cluster/controller: Controller
use cluster/messages: Announced, Cluster, RunAgent
use cluster/attribute-values: AttributeUpdate, AttributeValue
use cluster/attributes: Attributes, AttributeUpdated, UpdateAttribute
use cluster/executor: Executor
use cluster/fence-scheduler: FenceScheduler
use cluster/fencer: Fencer
use cluster/outcomes: nodeHistoryOf, runs, valueOne
use cluster/replication: Replicator
use cluster/models/cibs: bare, frozen, promotable, promotionTicketed, sized
use cluster/models/world: FragileDisk
use cluster/models/abstract-ring: Gone, Rooms, DaemonExited, Kill, LoseToken, Part, Mend, Ordered
use cluster/models/editor: PromptDisk
use cluster/models/agents: Trials
use cluster/models/records: Records
use cluster/inheritance: Inheritance
use cluster/models/rules: ControllerRules, suspects, isAdmitting, heldOn
use cluster/models/room-port: RoomPort

signal SetScore(node: Node)
signal SetPing(private: bool)

fn unscored(given: Cluster): Cluster =
  given with { cib: given.cib with { nodes: [n with { promotions: [] } for n in given.cib.nodes] } }

fn one(): AttributeValue = AttributeValue(exact: "1", parsed: valueOne)

/// Simulates the agents' calls of `crm_master` and `attrd_updater`.
machine AttributeCalls {
  config {
    /// The agent sets its score while it starts.
    atStart: bool = false
  }
  state {
    calls: int = 0
    answers: int = 0
    fencedOnce: set<Node> = {}
    notified: bool = false
  }
  routine update(given: AttributeUpdate) {
    calls := calls + 1
    emit UpdateAttribute(id: calls, update: given)
  }
  routine score(node: Node) {
    emit ScoreRequested(resource: "web", machine: node)
    let value = one() with { promotion: Some(Promotion(name: "web", number: None, score: 1)) }
    update(AttributeUpdate(node: node, name: "master-web", assignment: Assign(value)))
  }
  on AttributeUpdated { answers := answers + 1 }
  on SetScore(node) { score(node) }
  on SetPing(private) {
    update(AttributeUpdate(node: self, name: "pingd", assignment: Assign(one()), private: private, dampen: Some(5s)))
  }
  on RunAgent(job) {
    if job.task == taskPromote { emit PromotedByScore(resource: job.name) }
    if job.task == taskStart and config.atStart { score(self) }
    when job.notifies is Some(key) and key.qualifier == "post" else "the operation is not a post-notification"
    notified := true
  }
  on Announced(msg) {
    when msg is Fenced(node, done, _) and done else "the input does not report a fenced node"
    fencedOnce := fencedOnce + { node }
  }
}

stack Attributed = RoomPort, FragileDisk, PromptDisk, Replicator, Attributes, FenceScheduler, Fencer, Records,
  Inheritance, Controller, Executor, Trials, AttributeCalls

base model AttributeRules of ControllerRules {
  nodes members: 2 of Attributed {
    RoomPort { room: 3, quorum: 2 },
    Controller { initial: unscored(promotable(sized(2), false)), comparesPlans: false },
    Trials { instances: 2 },
    Replicator { comparesDigests: false }
  }
  nodes room: 1 of Rooms
  monitors FreshScores, ActiveOnce, SoundPlans
  begins idle:
    forall a, b in members:
      a.up
        and a.Controller.phase == Acting
        and a.Controller.quorate
        and a.steps == {}
        and not a.aborted
        and a.replica == b.replica
  always agreed:
    forall a, b in members:
      a.Controller.phase == Acting and b.Controller.phase == Acting and a.replica.place == b.replica.place
        implies a.Controller.attributes == b.Controller.attributes
}

/// A node gets its score from itself or its peer, while its daemon restarts.
model ScoreRestart of AttributeRules {
  world {
    gone after DaemonExited
    restarts
    operator SetScore(node in { 1 }) at members <= 1
    operator Kill at members <= 1
  }
  sometimes promotes: exists n in members: n.Trials.promoted
  expect holds
}

/// The ring forms again while the agents start and set their scores. No agent waits for it, and no transition misses a score.
model ScoreDuringReform of AttributeRules {
  nodes members { AttributeCalls { atStart: true } }
  world {
    operator LoseToken(node in { 1 }) at room <= 1
    operator SetPing(private in { true }) at { 1 } <= 1
    timers early <= 1
  }
  begins idle: forall n in members: n.Controller.members == { 1, 2 }
  always answeredAtOnce: forall n in members: n.answers == n.calls
  always scoreBeforeResult:
    forall n in members:
      n.Controller.phase == Acting
        implies forall m, h in n.replica.cluster.hosts:
          m in keys(n.Controller.attributes)
            or no r in nodeHistoryOf(n.replica.cluster.cib.nodes[h]).histories: runs(r.entries)
  sometimes whileReforming: exists n in members: n.Attributes.phase == Suspended and n.updates != {}
  expect holds
}

/// Fabric fencing leaves the daemon alive, with its attributes, and the node returns. Only the other node has quorum alone.
model ScoreFenced {
  nodes weak: 1 of Attributed {
    RoomPort { room: 3, quorum: 2 },
    Controller { initial: frozen(unscored(promotable(sized(2), false))), comparesPlans: false },
    AttributeCalls { atStart: true },
    Replicator { comparesDigests: false }
  }
  nodes strong: 1 of Attributed {
    RoomPort { room: 3, quorum: 1, all: 2, isolates: true },
    Controller { initial: frozen(unscored(promotable(sized(2), false))), comparesPlans: false },
    Replicator { comparesDigests: false }
  }
  nodes room: 1 of Rooms
  world {
    links stream, notice Gone
    timers early <= 0
    operator Part(alone in { 1 }) at room <= 1
    operator Mend at room <= 1
  }
  monitors SoundPlans
  always covers:
    forall n in weak + strong, o in room:
      isAdmitting(n, o, { d.receiver for d in inFlight(Ordered) })
        implies forall m in weak + strong: suspects(n, m.id, heldOn(m, o))
  begins idle: forall a in weak, b in strong: a.Trials.promoted and a.steps == {} and a.replica == b.replica
  sometimes returns:
    forall n in strong: 1 in n.fencedOnce and n.Controller.phase == Acting and 1 in n.Controller.members
  always voided:
    forall n in strong:
      1 in n.fencedOnce and n.Controller.phase == Acting implies 1 not in keys(n.Controller.attributes)
  expect holds
}

/// A dampened value reaches the scheduler even if the ring changes meanwhile, and a private one never does.
model AttributeDampened of AttributeRules {
  nodes members: 2 of Attributed {
    RoomPort { room: 3, quorum: 2 },
    Controller { initial: bare(2), comparesPlans: false },
    Replicator { comparesDigests: false }
  }
  nodes room: 1 of Rooms
  world {
    timers early <= 1
    operator SetPing(private in { false, true }) at members <= 1
    operator Part(alone in { 1 }) at room <= 1
  }
  always private: forall n in members: forall _, a in n.table[n.id]: not a.private or a.written == None
  always notForgotten:
    forall n in members: n.Attributes.phase == Sharing implies n.table[n.id] != {} or n.calls == size(n.updates)
  fair weak deliver, timers
  leadsTo written:
    exists n in members: exists _, a in n.table[n.id]: not a.private
    ~> exists n in members: n.Controller.attributes != {}
  sometimes delayed: exists n in members: exists _, a in n.table[n.id]: not a.private and a.written == None
  expect holds
}

/// The score that a start sets aborts the transition. The instance must still be notified of its start.
model ScoreNotified of ControllerRules {
  nodes members: 1 of Attributed {
    RoomPort { room: 2, quorum: 1 },
    Controller { initial: unscored(promotable(sized(1), true)), comparesPlans: false },
    AttributeCalls { atStart: true },
    Replicator { comparesDigests: false }
  }
  nodes room: 1 of Rooms
  monitors SoundPlans
  always toldOfStart: forall n in members: n.Trials.promoted implies n.notified
  sometimes promotes: exists n in members: n.Trials.promoted
  expect holds
}

/// The same at a site without the ticket for the promoted role, where the controller looks for urgent steps after every abort.
model ScoreNotifiedWithoutTicket of ScoreNotified {
  nodes members { Controller { initial: unscored(promotionTicketed(sized(1), true)) } }
  always toldOfStart: forall n in members: n.idle and n.Trials.active implies n.notified
  sometimes promotes: exists n in members: n.idle and n.Trials.active
  expect holds
}
