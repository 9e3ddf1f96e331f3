/// A site in which `web` needs the ticket `shop`, and `replica` may run only while the site does not own it.

use policy/state: unknown
use cluster/properties: SoundPlans
use cluster/messages: Cluster
use policy/cib: Ticket
use cluster/models/cibs: sized, ticketed
use cluster/models/world: Command, OperatorRequest, Controlled
use cluster/models/abstract-ring: Rooms, DaemonExited, Kill
use cluster/models/contracts/agents: TakeEffect
use cluster/models/rules: ControllerRules

fn withReplica(given: Cluster): Cluster = withOpposite(given, "replica")
fn withOpposite(given: Cluster, name: text): Cluster {
  var cib = ticketed(given, "stop").cib
  let replica = Ticket(ticket: "shop", resource: size(cib.resources), role: unknown, loss: "")
  cib.resources := append(cib.resources, cib.resources[0] with { name: name })
  cib.constraints := append(cib.constraints, Unowned(replica))
  return given with { cib: cib }
}

/// The ticket is granted and revoked at any time, and the daemon restarts without it.
model NotOwning of ControllerRules {
  nodes members: 1 of Controlled {
    RoomPort { room: 2, quorum: 1 },
    Controller { initial: withReplica(sized(1)), comparesPlans: false },
    Replicator { comparesDigests: false }
  }
  nodes room: 1 of Rooms
  world {
    gone after DaemonExited
    restarts
    operator Command(wish in { Grant, Lease, Revoke }) at { 1 } <= 2
    operator Kill at { 1 } <= 1
    operator TakeEffect at { 1 } <= 2
  }
  monitors SoundPlans
  fair weak deliver, restarts
  fair strong timers
  begins settled: 1.idle
  within inTurn: size(1.pending) <= 1
  always neverBoth: size(1.services) <= 1
  always followsTicket: 1.up and 1.idle implies 1.services == { if 1.grants == {} then "replica" else "web" }
  always eventually rests: 1.idle
  sometimes owns: "web" in 1.services
  assume within inTurn
  expect holds
}
