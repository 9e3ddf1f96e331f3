/// Location constraints that the planner adds to the scheduler's input.

use policy/cib: Cib, Location
use policy/scores: infinity
use policy/state: unknown
use policy/values: Rule, emptyContext, merged
use cluster/gate/limits: limitsOf
use cluster/gate/memory: GateMemory
use cluster/remote-grace: outermost

/// Bans a role of the resource with CIB entry `e` from a host. `reason` appears in explanations as the constraint's id.
fn addBan(inout cib: Cib, e: int, role: int, host: int, reason: text) {
  let name = merged(cib.nodes[host].permanent, emptyContext)["#uname"]
  let rule: Rule = Attribute(name: "#uname", test: Equal, than: name, as: Text)
  let ban = Location(
    name: reason,
    resource: e,
    role: role,
    rule: rule,
    score: -infinity,
    attribute: None,
    discovery: "always"
  )
  cib.constraints := [RscLocation(ban)] + cib.constraints
}

/// Keeps the resources of a partition without quorum off its newcomers, unless they run there. The quorate partition may know such a node
/// as down, and would start the resources after it has fenced only the others. `FrozenNewcomer` (cluster/models/gate) checks that.
fn withNewcomersBanned(inout cib: Cib, hosts: map<Node, int>, memory: GateMemory) {
  if memory.newcomers == {} { return }
  var holders: map<int, set<Node>> = {}
  for e in indices(cib.resources) {
    let name = cib.resources[e].name
    if get(memory.held, name) is Some(slots) and limitsOf(cib, name).needsQuorum {
      holders[outermost(cib, e)] := (get(holders, outermost(cib, e)) ?? {}) + { s.node for s in keys(slots) }
    }
  }
  for e, nodes in holders {
    for _, h in hosts & (memory.newcomers - nodes) {
      addBan(cib, e, unknown, h, "joined-without-quorum")
    }
  }
}
