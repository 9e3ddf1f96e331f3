/// The two sites of `sites`, with the real controller stack on the one node of site 1. Node 6 is its ring.

use cluster/properties: ActiveOnce, NoFailedPlan
use cluster/controller: Controller
use cluster/messages: RequestAnswered, SubmitRequest, ClusterRequest, TicketStopped
use cluster/executor: Executor
use cluster/fence-scheduler: FenceScheduler
use cluster/fencer: Fencer
use cluster/leases: Leases
use cluster/replication: Replicator
use cluster/ticket-requests: ticketOrder, entryAfter, answersStopped
use ticket/messages: ShutDown
use cluster/models/cibs: sized, ticketed
use cluster/models/world: FragileDisk
use cluster/models/abstract-ring: Rooms, Ordered
use ticket/models/sites: SitesKill, CibWrite, CibStopped, ProcessEnds
use cluster/models/editor: PromptDisk
use cluster/models/agents: Trials
use cluster/models/records: Records
use cluster/inheritance: Inheritance
use cluster/models/rules: suspects, isAdmitting, heldOn
use cluster/models/room-port: RoomPort

/// The request `resources-ticket` on a node's control socket.
machine TicketRequests {
  state {
    requests: int = 0
    /// The call that waits for its order, and that order.
    call: int = 0
    order: ClusterRequest? = None
    vacant: bool = false
  }
  on CibWrite(wish, validFor, call: theirs) from member {
    let next = ticketOrder("shop", not wish is Stop, wish is Standby, Some(validFor))
    call := theirs
    order := Some(next)
    requests := requests + 1
    if entryAfter(next) == Some(false) { vacant := false }
    emit SubmitRequest(id: requests, order: next)
  }
  on TicketStopped { vacant := true }
  on RequestAnswered(id, done) {
    when order is Some(it) and done and id == requests else "the member times out"
    send CibStopped(call, stopped: answersStopped(it, Some(vacant)) ?? false) to 1
    order := None
  }
}

stack ControlledSite = RoomPort, FragileDisk, PromptDisk, Replicator, Leases, FenceScheduler, Fencer, Records,
  Inheritance, Controller, Executor, Trials, TicketRequests

/// The owner's member gets SIGTERM, and may be killed before or during the handover.
model SitesController of SitesKill {
  nodes here: 1 of ControlledSite {
    RoomPort { room: 6, quorum: 1 },
    Controller { initial: ticketed(sized(1), "stop") with { hosts: { 4: 0 } }, comparesPlans: false },
    Replicator { comparesDigests: false }
  }
  nodes there: 1
  nodes room: 1 of Rooms
  world {
    operator ShutDown at first <= 1
    gone after ProcessEnds
    schedule {
      crash 1
    }
  }
  monitors ActiveOnce, NoFailedPlan
  begins granted: (forall n in here: n.doing is Some(_)) and forall n in first: n.granted and n.asked == None
  always covers:
    forall n in here, o in room:
      isAdmitting(n, o, { d.receiver for d in inFlight(Ordered) })
        implies forall m in here: suspects(n, m.id, heldOn(m, o))
  sometimes runs: exists n in here: n.active
  within renewals: forall n in here: n.requests <= 7
  expect holds
}
