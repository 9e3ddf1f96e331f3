/// What a ring plans while it has a member of the previous release.

use cluster/peers: asLost, asOnline
use cluster/outcomes: emptyHistory
use cluster/planner: idleInput, planTransition
use cluster/steps: Step, hostOf
use cluster/models/remote-world: withSatellite
use cluster/models/scripted: ScriptedController

/// The plan of host 1, when it has lost the other half of its pair and the satellite, which is host 0.
fn planAlone(hasPreviousRelease: bool): map<int, Step> {
  var cluster = withSatellite(2)
  for h in [0, 2] { cluster.cib.nodes[h] := asLost(cluster.cib.nodes[h]) }
  cluster.cib.nodes[1] := asOnline(cluster.cib.nodes[1], emptyHistory)
  cluster.cib.quorate := true
  return planTransition(idleInput(cluster.cib) with { cluster: cluster, hasPreviousRelease: hasPreviousRelease }).steps
}

fn fencings(steps: map<int, Step>, host: int): set<int> =
  { id for id, s in steps where s.command is FenceNode(_, _) and hostOf(s) == Some(host) }
fn satelliteWaits(steps: map<int, Step>): bool =
  exists id in fencings(steps, 0): steps[id].after meets fencings(steps, 2)

scenario "only beside the previous release does the plan fence the other half before a satellite" on ScriptedController {
  expect satelliteWaits(planAlone(true))
  expect fencings(planAlone(false), 0) != {} and not satelliteWaits(planAlone(false))
}
