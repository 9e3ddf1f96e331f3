/// What all searches of the controller share: their world, and the reason why no resource is active twice.

use cluster/controller: Controller
use cluster/gate: highestRoleAt
use cluster/gate/limits: limitsOf
use cluster/gate/memory: Slot
use cluster/peers: isOnline
use cluster/properties: NoFailedPlan
use cluster/models/abstract-ring: Gone, Ordered, Room, Rooms
use cluster/models/agents: Trials, probe
use cluster/models/cibs: sized
use cluster/models/world: Controlled

/// Whether a member's gate may admit an action, on the ring that the member is really in. The members that are `behind` have yet to
/// receive messages on which another may already have acted. One that is isolated or awaits its own unfencing may have been
/// outrun, which only its next fencing makes good (`repeatFencings`).
fn isAdmitting(n: Controller, o: Room, behind: set<Node>): bool =
  n.up
    and n.phase == Acting
    and get(o.rings, n.id) == Some(n.ring)
    and n.id not in behind + o.isolated
    and not awaitsUnfencing(n)

fn awaitsUnfencing(n: Controller): bool =
  if get(n.fencing, n.id) is Some(request) then request.action == "on" else false

/// Whether a member's gate takes each of these roles for possible on `node`. The gate has no say over a resource that the CIB lacks,
/// and where the operator does without fencing, it does not count the nodes that are offline.
fn suspects(n: Controller, node: Node, held: map<text, int>): bool {
  if held == {} { return true }
  let view = n.gateView
  let cib = view.cluster.cib
  for r in cib.resources {
    if r.name in held and r.class != "stonith" {
      if node not in view.cluster.hosts { return false }
      let limits = limitsOf(cib, r.name)
      let counts = limits.isCounted and limits.fencing or isOnline(cib.nodes[view.cluster.hosts[node]])
      let job = probe with { name: r.name }
      if counts and highestRoleAt(view, limits, job, Slot(node: node, number: None)) < held[r.name] {
        return false
      }
    }
  }
  return true
}

/// The roles that a machine really has, and that can do harm. One that was taken by hand counts once a monitor has reported it.
fn heldOn(m: Trials, o: Room): map<text, int> =
  if m.id in o.off + o.isolated or m.boot != get(o.boots, m.id) ?? 0 or m.unconfirmed > 0 then {} else m.held

base model ControllerRules {
  nodes members: 2 of Controlled { RoomPort { room: 3, quorum: 1, all: 2 }, Controller { initial: sized(2) } }
  nodes room: 1 of Rooms
  world {
    links stream, notice Gone
    timers early <= 0
  }
  monitors NoFailedPlan
  /// Where a resource really runs, the gate takes it for possibly active.
  always covers:
    forall n in members, o in room:
      isAdmitting(n, o, { d.receiver for d in inFlight(Ordered) })
        implies forall m in members: suspects(n, m.id, heldOn(m, o))
}
