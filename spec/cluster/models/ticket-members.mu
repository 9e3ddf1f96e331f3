/// What a site knows of its ticket member, and tickets that an operator handles without one.

use cluster/properties: NoFailedPlan
use cluster/controller: Controller
use cluster/executor: Executor
use cluster/leases: Leases
use cluster/messages: ApplyRequest, SubmitRequest
use cluster/replication: CibStore, Replicator
use cluster/ticket-members: MemberIntroduced
use cluster/models/abstract-ring: Rooms, Gone, Part, Mend
use cluster/models/cibs: sized
use cluster/models/editor: PromptDisk
use cluster/models/records: Records
use cluster/inheritance: Inheritance
use cluster/models/room-port: RoomPort

/// An operator's commands.
signal GiveTicket
signal TakeTicket
signal ActivateTicket

machine TicketOperator {
  state {
    /// The grant has been revoked since it was given.
    taken: bool = false
  }
  on GiveTicket { emit SubmitRequest(id: 1, order: SetTicket("shop", true, false)) }
  on TakeTicket { emit SubmitRequest(id: 2, order: SetTicket("shop", false, false)) }
  on ActivateTicket { emit SubmitRequest(id: 3, order: SetTicketStandby("shop", false)) }
  on ApplyRequest(order, from) {
    if order is SetTicket(_, granted, _) and (not granted or from == 1) { taken := not granted }
  }
}

stack SiteNode = RoomPort, CibStore, PromptDisk, Replicator, Leases, Records, Inheritance, Controller, Executor,
  TicketOperator

/// A member appears beside one node, also while that node is cut off, and may fall silent again.
model TicketMemberKnown {
  nodes members: 2 of SiteNode {
    RoomPort { room: 3, quorum: 2 },
    Controller { initial: sized(2), comparesPlans: false },
    Replicator { comparesDigests: false }
  }
  nodes room: 1 of Rooms
  world {
    links stream, notice Gone
    timers early <= 0
    operator MemberIntroduced(tickets in { { "shop" } }) at { 1 } <= 1
    schedule {
      run Part(alone: 1) at 3
      run Mend at 3
    }
  }
  monitors NoFailedPlan
  begins acts: forall n in members: n.Controller.phase == Acting and size(n.Controller.members) == 2
  fair weak deliver
  always eventually knownToAll: 3.rings[1] == 3.rings[2] implies 1.managedTickets == 2.managedTickets
  expect holds
}

/// One operator ends a standby while another revokes the ticket.
model TicketsByHand {
  nodes members: 2 of SiteNode {
    RoomPort { room: 3, quorum: 2 },
    Controller { initial: sized(2), comparesPlans: false },
    Replicator { comparesDigests: false }
  }
  nodes room: 1 of Rooms
  world {
    links stream, notice Gone
    timers early <= 0
    operator GiveTicket at { 1 } <= 1
    operator TakeTicket at { 1 } <= 1
    operator ActivateTicket at { 2 } <= 1
  }
  monitors NoFailedPlan
  begins acts: forall n in members: n.Controller.phase == Acting and size(n.Controller.members) == 2
  always staysRevoked: forall n in members: n.taken implies n.grants == {}
  sometimes granted: 2.grants != {}
  expect holds
}
