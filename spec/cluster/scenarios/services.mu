/// The small replicated services: versions, the fencing history, attributes and leases. The scenarios play the other members.

use totem/types: Ring
use cluster/authority: unchallenged
use cluster/attributes: AttributeUpdated
use cluster/attribute-values: AttributeSnapshot, AttributeUpdate, AttributeValue, Assignment
use cluster/fence-events: FenceEvent
use cluster/fence-history: DateEvent, FenceAnswer
use cluster/fencer: Request, selfReset
use cluster/leases: LeaseExpired
use cluster/messages: Announce, AttributesChanged, ControllerMessage, Grant, SequenceNumber, TicketsChanged
use cluster/revisions: Revision
use cluster/versions: Incompatible, oldestProtocol
use cluster/models/cibs: sized, value
use cluster/models/scripted: ScriptedServices, ScriptedSocket, TicketOrdered, firstRing, nextRing

fn asking(action: text): Request = Request(name: "b", action, timeout: 60_000, delay: 0, barred: {}, succeeded: {})
fn offer(protocol: int): ControllerMessage = RevisionOffer(firstRing, Revision(firstRing, 0), served: false, protocol)

scenario "a member that is too old is reported once on each ring" on ScriptedServices {
  run Announced(offer(oldestProtocol), from: 1) at 1
  expect 1.foreign == {}
  run Announced(offer(11), from: 2) at 1
  expect emitted(Incompatible) == [Incompatible(2, 11)]
  run Announced(offer(11), from: 2) at 1
  expect emitted(Incompatible) == []
  run Regular(nextRing, { 1, 3 }) at 1
  run Announced(offer(10), from: 3) at 1
  expect emitted(Incompatible) == [Incompatible(3, 10)] and keys(1.foreign) == { 3 }
}

const switchedOff: FenceEvent = FenceEvent(
  number: 1,
  target: 2,
  action: "off",
  executor: 1,
  origin: Some(1),
  means: ByDevice,
  done: true,
  at: 0
)

scenario "an operator learns how a fencing has ended, and the history names its origin" on ScriptedServices {
  run FencingOrdered(2, asking("off"), origin: 1) at 1
  run QueryTopology(2) at 1
  run FencingOver(2, "off", done: false, succeeded: {}) at 1
  run Regular(firstRing, { 1, 3 }) at 1
  run UnfencingOverruled(2) at 1
  run Announced(FencingEnded(switchedOff with { number: 0, action: "on" }), from: 3) at 1
  run FencingOver(2, "off", done: true, succeeded: {}) at 1
  expect switchedOff in 1.events
  settle for 2ms
  expect emitted(FenceAnswer) == [FenceAnswer(2, AsOrdered)] and 1.origins == {} and 1.awaited == {}
  run FencingOrdered(2, asking("off"), origin: 1) at 1
  run FencingOver(2, "off", done: true, succeeded: { selfReset }) at 1
  expect emitted(DateEvent) == [DateEvent(switchedOff with { number: 2, action: "reboot", means: ByWatchdog })]
  settle for 2ms
  expect emitted(FenceAnswer) == [FenceAnswer(2, Rebooted)]
  run FencingOrdered(2, asking("off"), origin: 1) at 1
  run FencingFailed(2, "off", fencers: [1, 3], retry: 1s) at 1
  expect emitted(DateEvent) == [DateEvent(switchedOff with { number: 3, done: false })] and 1.origins == {}
  settle for 2ms
  expect emitted(FenceAnswer) == [FenceAnswer(2, AllFailed)]
  run FencingOrdered(2, asking("off"), origin: 1) at 1
  run FencingOrdered(3, asking("off"), origin: 2) at 1
  run Regular(nextRing, { 1, 2, 3 }) at 1
  expect emitted(FenceAnswer) == [FenceAnswer(2, Interrupted)] and 1.origins == {}
  run FencingFailed(2, "off", fencers: [3, 1], retry: 1s) at 1
  run ApplyRequest(ConfirmFenced(2), from: 3) at 1
  run ApplyRequest(Barrier, from: 1) at 1
  run ApplyRequest(ConfirmFenced(2), from: 1) at 1
  expect emitted(DateEvent) == [DateEvent(switchedOff with { number: 4, means: ByOperator })]
}

scenario "a request that a new ring has ended is answered, unless that ring fences the target itself" on ScriptedServices {
  run FencingOrdered(2, asking("off"), origin: 1) at 1
  run Regular(firstRing, { 1, 3 }) at 1
  run FencingNeeded({ 2: asking("reboot") }) at 1
  settle for 90s
  expect emitted(FenceAnswer) == []
  run FencingNeeded({}) at 1
  run FencingOrdered(2, asking("off"), origin: 3) at 1
  run FencingNeeded({}) at 1
  settle for 90s
  expect emitted(FenceAnswer) == []
  run Regular(nextRing, { 1 }) at 1
  settle for 59s
  expect emitted(FenceAnswer) == []
  run FencingNeeded({ 2: asking("on") }) at 1
  settle for 2s
  expect emitted(FenceAnswer) == [FenceAnswer(2, Dropped)] and 1.timeouts == {} and 1.unordered == {}
}

scenario "an unfencing is interrupted by any ring, and by a fencing" on ScriptedServices {
  run FencingOrdered(2, asking("on"), origin: 1) at 1
  run FencingOver(2, "on", done: true, succeeded: {}) at 1
  settle for 2ms
  expect emitted(FenceAnswer) == [FenceAnswer(2, AsOrdered)] and 1.events == { switchedOff with { action: "on" } }
  run FencingOrdered(2, asking("on"), origin: 1) at 1
  run FencingFailed(2, "on", fencers: [1], retry: 1s) at 1
  settle for 2ms
  expect emitted(FenceAnswer) == [FenceAnswer(2, AllFailed)] and 1.unfencingOrigins == {}
  run FencingOrdered(2, asking("on"), origin: 1) at 1
  run Announced(FencingEnded(switchedOff), from: 3) at 1
  expect emitted(FenceAnswer) == [FenceAnswer(2, Interrupted)] and switchedOff in 1.events
  run FencingOrdered(2, asking("on"), origin: 1) at 1
  run UnfencingOverruled(2) at 1
  expect emitted(FenceAnswer) == [FenceAnswer(2, Interrupted)] and 1.unfencingOrigins == {}
  run FencingOrdered(2, asking("on"), origin: 1) at 1
  run Regular(nextRing, { 1 }) at 1
  expect emitted(FenceAnswer) == [FenceAnswer(2, Interrupted)] and 1.unfencingOrigins == {}
}

const noAttributes: AttributeSnapshot = AttributeSnapshot(since: 4, attributes: {}, fenced: {})

fn yes(): AttributeValue = AttributeValue(exact: "yes", parsed: value("yes", None, None))
fn setting(node: Node, assignment: Assignment): AttributeUpdate = AttributeUpdate(node, name: "up", assignment)

scenario "an attribute is written after its dampening, and goes with its fenced node" on ScriptedServices {
  run Regular(firstRing, { 1, 2 }) at 1
  run Synchronized(sized(2), {}, unchallenged) at 1
  run Announced(AttributesOf(firstRing, noAttributes), from: 2) at 1
  settle for 2ms
  run UpdateAttribute(1, setting(3, Unset)) at 1
  expect emitted(AttributeUpdated) == [AttributeUpdated(1, NotMember)] and emitted(Announce) == []
  run UpdateAttribute(2, setting(1, Unset)) at 1
  run UpdateAttribute(3, setting(2, Assign(yes())) with { dampen: Some(3s) }) at 1
  expect 1.visible[1] == {} and 1.visible[2]["up"].current == Some(yes()) and 1.visible[2]["up"].written == None
  settle for 2s
  run UpdateAttribute(4, setting(2, KeepValue)) at 1
  run Announced(AttributeSet(firstRing, 1, setting(3, Assign(yes())), since: 0), from: 3) at 1
  settle for 1100ms
  expect emitted(AttributesChanged) == [AttributesChanged({ 2: { "up": yes() } })] and 1.updates == {}
  run ApplyRequest(ConfirmFenced(2), from: 1) at 1
  expect emitted(AttributesChanged) == []
  run Announced(Fenced(2, done: true, succeeded: {}), from: 1) at 1
  expect emitted(AttributesChanged) == [AttributesChanged({})]
  run Regular(nextRing, { 1 }) at 1
  run ApplyRequest(ConfirmFenced(2), from: 1) at 1
  run ApplyRequest(ConfirmFenced(3), from: 1) at 1
  expect 1.lastFenced == { 2: 4 }
  // The node returns without a restart, and its earlier update counts no longer.
  run Regular(nextRing, { 1, 2 }) at 1
  run Synchronized(sized(2), {}, unchallenged) at 1
  run Announced(AttributesOf(nextRing, noAttributes), from: 2) at 1
  run Announced(AttributeSet(nextRing, 1, setting(2, Assign(yes())), since: 4), from: 2) at 1
  settle for 2ms
  expect 1.table[2] == {} and 1.lastFenced == {} and 1.incarnations == { 1: 4, 2: 8 }
}

scenario "an attribute of an offline node is kept from the scheduler, and ends when the node joins" on ScriptedServices {
  run Regular(firstRing, { 1 }) at 1
  run Synchronized(sized(2), {}, unchallenged) at 1
  settle for 2ms
  run UpdateOfflineAttribute(1, setting(2, Assign(yes()))) at 1
  settle for 2ms
  expect 1.ofOffline[2]["up"].current == Some(yes()) and 1.table == { 1: {} } and 1.updates == {}
  run Regular(nextRing, { 1, 2 }) at 1
  expect 1.ofOffline == {}
}

scenario "a lease that ends on its way expires at once, and the later of two reports wins" on ScriptedServices {
  run Regular(firstRing, { 1 }) at 1
  run SubmitRequest(1, LeaseTicket("shop", 1s, standby: false)) at 1
  settle for 2s
  run ApplyRequest(LeaseTicket("shop", 1s, standby: false), from: 1) at 1
  expect emitted(LeaseExpired) == [LeaseExpired("shop")]
  settle for 2ms
  expect emitted(TicketsChanged) == [TicketsChanged({})]
  run Announced(
    TicketReport(
      firstRing,
      { "shop": Grant(SequenceNumber(Ring(rep: 2, seq: 4), 0), standby: true, leased: false) },
      {}
    ),
    from: 2
  ) at 1
  expect emitted(TicketsChanged) == [TicketsChanged({ "shop": true })]
  run ApplyRequest(SetTicket("other", granted: false, standby: false), from: 1) at 1
  run StateSetAside(Revision(firstRing, 1), established: true) at 1
  expect keys(1.revoked) == { "other" }
  run StateSetAside(Revision(firstRing, 1), established: false) at 1
  expect 1.revoked == {}
}

scenario "a grant whose lease is over is a revoke, and only a plain grant reports no stop" on ScriptedSocket {
  run TicketWritten(granted: true, standby: false, validFor: Some(1s)) at 1
  expect emitted(TicketOrdered) == [TicketOrdered(LeaseTicket("shop", 1s, standby: false), stopped: None)]
  run TicketWritten(granted: true, standby: false, validFor: Some(0s)) at 1
  expect emitted(TicketOrdered)
    == [TicketOrdered(SetTicket("shop", granted: false, standby: false), stopped: Some(true))]
  run TicketWritten(granted: true, standby: true, validFor: None) at 1
  expect emitted(TicketOrdered) == [TicketOrdered(SetTicket("shop", granted: true, standby: true), stopped: Some(true))]
}
