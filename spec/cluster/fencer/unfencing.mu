/// Chooses the devices that unfence a node.
///
/// As in Pacemaker, a fabric device counts only if some member may use it, and finds that it knows the target. A disabled device thus
/// blocks nothing. Each member first surveys the devices, and records those that it can use among the calls that have succeeded. While a
/// device is in doubt, the turn passes on. `Unfencing` (cluster/models/fence-consent) checks that exactly these devices are switched on.

use cluster/fence-levels: Call, callsOf, levelsOf, queriesOf, restoringLevelsOf, unfencersOf

part of Fencer {
  /// These entries of `succeeded` mean that a member can use the device, and that all members have surveyed.
  fn usable(device: text): Call = Call(device: device, action: "#usable", required: true)
  fn surveyed(): Call = usable("#all")

  routine survey(node: Node) {
    let known = attempts[node].request.succeeded
    let open = [
      d
      for d in unfencersOf(topologyFor(node))
      where usable(d.name) not in known and not isBarred(node, callsOf([d], "on")[0])
    ]
    attempts[node].request.succeeded := known + { usable(d.name) for d in open where queriesOf([d]) == [] }
    askDevices(node, if surveyed() in known then [] else queriesOf(open))
  }
  routine continueSurvey(node: Node, done: bool) {
    let calls = attempts[node].calls
    if done {
      attempts[node].request.succeeded := attempts[node].request.succeeded + { usable(calls[0].device) }
    }
    askDevices(node, drop(calls, 1))
  }
  routine askDevices(node: Node, queries: list<Call>) {
    attempts[node].surveying := queries != []
    if queries == [] { unfence(node) } else { call(node, queries) }
  }

  routine unfence(node: Node) {
    let request = attempts[node].request
    let all = topologyFor(node)
    let unusable = [d for d in unfencersOf(all) where usable(d.name) not in request.succeeded]
    if exists d in unusable: not request.othersTried ?? (not d.unfences) {
      finish(node, false)
      return
    }
    // This counts as progress, so the members that have passed get another turn.
    if unusable != [] { attempts[node].request.succeeded := request.succeeded + { surveyed() } }
    let rest = all with {
      devices: [
        if d in unfencersOf(all) then d with { check: Some("static-list"), listed: Some(d not in unusable) } else d
        for d in all.devices
      ]
    }
    attempts[node].fallbacks := plan(if request.restoring then restoringLevelsOf(rest) else levelsOf(rest, "on"), "on")
    nextLevel(node)
  }
}
