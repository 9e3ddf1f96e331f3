/// Unfencing, fallbacks and the watchdog, for one node at a time. The scenarios play the devices and the other members.

use cluster/authority: unchallenged
use cluster/fence-levels: Device, Topology
use cluster/fence-scheduler: UnfencingOverruled
use cluster/fencer: AwaitReset, CallFenceAgent, FencingOver, FencingWanted, QueryTopology, ResetOver, SelfFencing,
  SwitchOn, selfReset
use cluster/messages: Announce, Cluster
use cluster/watchdog: ArmWatchdog, DisarmWatchdog, FeedWatchdog, WatchdogStarved
use cluster/models/cibs: set, sized, value, withOption, withQuorumPolicy
use cluster/models/scripted: ScriptedFencer, ScriptedFenceScheduler, ScriptedWatchdog, firstRing, nextRing
use cluster/scenarios/services: asking
use cluster/models/room-port: working

fn only(devices: list<Device>): Topology = Topology(levels: [], devices)
fn unlisted(actions: set<text>): Device = working with { listed: None, actions: Some(actions + { "off", "on" }) }
fn actions(calls: list<CallFenceAgent>): list<text> = [c.action for c in calls]

scenario "a device without a host list is asked as its agent allows, and the watchdog comes last" on ScriptedFencer {
  run TopologyResult(2, only([working])) at 1
  run ResetOver(2, done: true) at 1
  run FencingWanted(2, asking("off")) at 1
  run TopologyResult(2, only([unlisted({ "list", "status" })])) at 1
  expect actions(emitted(CallFenceAgent)) == ["list"]
  run FenceAgentResult("switch", 2, done: false, inconclusive: true) at 1
  expect actions(emitted(CallFenceAgent)) == ["status"]
  run FenceAgentResult("switch", 2, done: false) at 1
  expect emitted(FencingOver) == [FencingOver(2, "off", done: false, succeeded: {})]
  run SelfFencing({ 2 }) at 1
  run FencingWanted(2, asking("off")) at 1
  run TopologyResult(2, only([unlisted({ "status" })])) at 1
  expect actions(emitted(CallFenceAgent)) == ["status"]
  run FenceAgentResult("switch", 2, done: false) at 1
  expect emitted(AwaitReset) == [AwaitReset(2)] and emitted(FencingOver) == []
  run ResetOver(2, done: false) at 1
  expect emitted(FencingOver) == [FencingOver(2, "off", done: false, succeeded: {})] and 1.wanted == {}
  run FencingWanted(2, asking("off")) at 1
  run TopologyResult(2, only([unlisted({})])) at 1
  expect actions(emitted(CallFenceAgent)) == ["off"]
  run FenceAgentResult("switch", 2, done: false) at 1
  run ResetOver(2, done: true) at 1
  expect emitted(FencingOver) == [FencingOver(2, "off", done: true, succeeded: { selfReset })]
}

scenario "an unfencing first asks which devices know the node, and repeats an unclear call" on ScriptedFencer {
  run FencingWanted(1, asking("on")) at 1
  run TopologyResult(1, only([unlisted({ "list" }) with { unfences: true }, working with { name: "power" }])) at 1
  expect actions(emitted(CallFenceAgent)) == ["list"]
  run FenceAgentResult("switch", 1, done: true) at 1
  expect actions(emitted(CallFenceAgent)) == ["on"]
  run FenceAgentResult("switch", 1, done: false, inconclusive: true) at 1
  expect actions(emitted(CallFenceAgent)) == ["on"]
  run FenceAgentResult("switch", 1, done: true) at 1
  expect [over.done for over in emitted(FencingOver)] == [true]
  run FencingWanted(1, asking("on")) at 1
  run TopologyResult(1, only([unlisted({ "list" }) with { unfences: true }])) at 1
  run FenceAgentResult("switch", 1, done: false) at 1
  expect [over.done for over in emitted(FencingOver)] == [false]
  run FencingWanted(2, asking("on") with { restoring: true }) at 1
  run TopologyResult(2, only([working])) at 1
  expect actions(emitted(CallFenceAgent)) == ["on"]
}

scenario "a node that is alone repeats a fencing that began before the end of its own unfencing" on ScriptedFencer {
  run Regular(firstRing, { 1 }) at 1
  run FencingWanted(2, asking("off")) at 1
  run TopologyResult(2, only([working with { unfences: true }])) at 1
  run FencingWanted(1, asking("on")) at 1
  run TopologyResult(1, only([working with { unfences: true }])) at 1
  run FenceAgentResult("switch", 1, done: true) at 1
  expect [over.node for over in emitted(FencingOver)] == [1]
  run FenceAgentResult("switch", 2, done: true) at 1
  expect emitted(FencingOver) == [] and emitted(QueryTopology) == [QueryTopology(2)]
}

scenario "a fencing overrules an operator's unfencing, and off replaces a reboot" on ScriptedFenceScheduler {
  run Regular(firstRing, { 1 }) at 1
  run ProtocolAgreed at 1
  run Serving(quorate: true) at 1
  run FencingOrdered(2, asking("on"), origin: 1) at 1
  run Announced(Fenced(2, done: false, succeeded: {}), from: 1) at 1
  run FencingNeeded({ 2: asking("reboot") }) at 1
  expect emitted(UnfencingOverruled) == [UnfencingOverruled(2)] and 1.ordered == {}
  expect [w.request.action for w in emitted(FencingWanted)] == ["reboot"]
  run FencingOrdered(3, asking("reboot"), origin: 1) at 1
  run FencingOrdered(3, asking("off"), origin: 1) at 1
  run FencingOrdered(3, asking("on"), origin: 1) at 1
  expect emitted(UnfencingOverruled) == [UnfencingOverruled(3)] and 1.ordered[3].action == "off"
}

const powerOn: SwitchOn = SwitchOn(fencer: 1, node: 2, timeout: 1_000, unfencing: false)

const lostCall: SwitchOn = powerOn with { fencer: 3, timeout: 60_000 }

scenario "the wait for a lost member's call begins again if a newcomer reports an equal one" on ScriptedFenceScheduler {
  run Regular(firstRing, { 1, 4 }) at 1
  run Announced(SwitchOnsInFlight(firstRing, { lostCall }), from: 4) at 1
  settle for 50s
  run Regular(nextRing, { 1, 4, 5 }) at 1
  run Announced(SwitchOnsInFlight(nextRing, { lostCall }), from: 5) at 1
  settle for 50s
  expect 1.inheritedCalls == { lostCall }
  run Announced(SwitchOnsInFlight(nextRing, { lostCall }), from: 4) at 1
  settle for 50s
  expect 1.inheritedCalls == {}
}

/// The deadline of `ScriptedWatchdog` is 44 s.
fn watched(nodes: int, timeout: int): Cluster {
  var cluster = sized(nodes)
  cluster.cib.settings := set({ "stonith-watchdog-timeout": value("", None, Some(timeout)) }) + cluster.cib.settings
  return cluster
}

scenario "the watchdog is armed only while the configuration can rely on it" on ScriptedWatchdog {
  run Regular(firstRing, { 1 }) at 1
  run Synchronized(sized(1), {}, unchallenged) at 1
  run Serving(quorate: true) at 1
  expect 1.terms.hindrance == Some(NoTimeout) and emitted(Announce) == []
  run Reconfigured(withOption(watched(1, 44_000), "stonith-enabled", false), {}) at 1
  expect 1.terms.hindrance == Some(NoFencing)
  run Reconfigured(withQuorumPolicy(watched(1, 44_000), "ignore"), {}) at 1
  expect 1.terms.hindrance == Some(QuorumIgnored)
  run Reconfigured(watched(1, 43_999), {}) at 1
  run WatchdogArmed at 1
  expect emitted(DisarmWatchdog) == [DisarmWatchdog]
  run AwaitReset(1) at 1
  expect emitted(ResetOver) == [ResetOver(1, done: false)]
  run Reconfigured(watched(1, 44_000), {}) at 1
  run Reconfigured(watched(1, 44_000), {}) at 1
  expect emitted(Announce) == []
  run Announced(HeartbeatAck(nextRing, 1), from: 1) at 1
  settle for 5ms
  expect emitted(ArmWatchdog) == [ArmWatchdog]
  run WatchdogArmed at 1
  expect emitted(Announce) == [Announce(Heartbeat(firstRing, deadline: Some(44s)))]
  run WatchdogArmed at 1
  expect emitted(Announce) == []
  settle for 20s
  expect size(emitted(FeedWatchdog)) == 20 and emitted(SelfFencing) == [SelfFencing({ 1 })]
  run Reconfigured(withOption(watched(1, 44_000), "maintenance-mode", true), {}) at 1
  expect emitted(SelfFencing) == [SelfFencing({})]
  settle for 20s
  expect emitted(DisarmWatchdog) == [DisarmWatchdog] and emitted(WatchdogStarved) == []
}

scenario "a majority waits out the deadline of a lost node, which counts once" on ScriptedWatchdog {
  run Regular(firstRing, { 1, 2, 3 }) at 1
  run Synchronized(watched(3, -1), {}, unchallenged) at 1
  run Announced(Heartbeat(firstRing, deadline: Some(30s)), from: 3) at 1
  run Regular(nextRing, { 1, 2 }) at 1
  run Serving(quorate: true) at 1
  expect emitted(SelfFencing) == [SelfFencing({ 3 })]
  run AwaitReset(3) at 1
  run Announced(ResetWaitDone(nextRing, 3), from: 2) at 1
  // A twelfth is added for a slewed clock.
  settle for 32_500ms
  expect emitted(ResetOver) == []
  settle for 5ms
  expect emitted(ResetOver) == [ResetOver(3, done: true)]
  run Announced(Fenced(3, done: true, succeeded: {}), from: 1) at 1
  expect emitted(SelfFencing) == [SelfFencing({})]
}

scenario "a call of on waits for the ring's status, and is passed on to the next ring" on ScriptedFenceScheduler {
  run Regular(firstRing, { 1, 3 }) at 1
  run ProtocolAgreed at 1
  run SwitchOnWanted(powerOn, deserted: false) at 1
  expect emitted(Announce) == []
  run Serving(quorate: true) at 1
  expect emitted(Announce) == [Announce(SwitchOnProposed(firstRing, powerOn))]
  run Serving(quorate: true) at 1
  expect emitted(Announce) == []
  run Announced(SwitchOnProposed(firstRing, powerOn with { fencer: 3 }), from: 3) at 1
  run Regular(nextRing, { 1 }) at 1
  run ProtocolAgreed at 1
  expect emitted(Announce) == [Announce(SwitchOnsInFlight(nextRing, { powerOn with { fencer: 3 } }))]
  run SwitchOnFinished(2) at 1
  expect emitted(Announce) == [Announce(SwitchOnEnded(2))]
}
