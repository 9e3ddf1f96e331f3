/// How long a controller waits for a plan. The scenarios play the runtime.

use totem/delivery-queue: LookAhead
use cluster/authority: unchallenged
use cluster/controller/overdue-plans: AbandonPlan
use cluster/leases: GrantInDoubt, WatchGrants
use cluster/messages: Grant, SequenceNumber
use cluster/models/cibs: sized, ticketed
use cluster/models/scripted: ScriptedController, ScriptedServices, firstRing

model SiteController of ScriptedController {
  nodes { Controller { initial: ticketed(sized(1), "stop") } }
}

scenario "the plans for a lost ticket share three seconds" on SiteController {
  run PlanDelayed(0s, vacating: true, afterHalt: false) at 1
  settle for 2s
  run PlanArrived at 1
  run PlanDelayed(0s, vacating: true, afterHalt: false) at 1
  settle for 900ms
  expect emitted(AbandonPlan) == []
  settle for 200ms
  expect emitted(AbandonPlan) == [AbandonPlan]
  settle for 20s
  run PlanDelayed(0s, vacating: true, afterHalt: false) at 1
  expect emitted(AbandonPlan) == [AbandonPlan]
}

scenario "a plan becomes urgent when a lease expires" on SiteController {
  run PlanDelayed(0s, vacating: false, afterHalt: false) at 1
  expect emitted(WatchGrants) == [WatchGrants]
  settle for 20s
  expect emitted(AbandonPlan) == []
  run LeaseExpired("shop") at 1
  settle for 3100ms
  expect emitted(AbandonPlan) == [AbandonPlan]
}

scenario "without tickets, only the successor of a halted daemon abandons a plan" on ScriptedController {
  run PlanDelayed(0s, vacating: false, afterHalt: false) at 1
  settle for 60s
  expect emitted(AbandonPlan) == []
  run PlanDelayed(50s, vacating: false, afterHalt: true) at 1
  settle for 4900ms
  expect emitted(AbandonPlan) == []
  settle for 200ms
  expect emitted(AbandonPlan) == [AbandonPlan]
}

scenario "a grant is in doubt unless this node times its lease, or sees the messages that could end it" on ScriptedServices {
  run Regular(firstRing, { 1, 2 }) at 1
  run ApplyRequest(LeaseTicket("a", 10s, false), from: 2) at 1
  run WatchGrants at 1
  expect emitted(GrantInDoubt) == [] and emitted(LookAhead) == []
  run ApplyRequest(SetTicket("b", true, false), from: 2) at 1
  run WatchGrants at 1
  expect emitted(GrantInDoubt) == [] and emitted(LookAhead) == [LookAhead]
  run MessageQueued(RequestSubmitted(1, SetTicket("c", false, false), 0)) at 1
  expect emitted(GrantInDoubt) == []
  run MessageQueued(RequestSubmitted(2, SetTicket("b", false, false), 0)) at 1
  expect emitted(GrantInDoubt) == [GrantInDoubt]
  run Announced(TicketReport(firstRing, { "d": Grant(SequenceNumber(firstRing, 1), false, true) }, {}), from: 2) at 1
  run WatchGrants at 1
  expect emitted(GrantInDoubt) == [GrantInDoubt]
}

scenario "an abandoned plan is followed by the next as soon as the grant is confirmed" on SiteController {
  run Regular(firstRing, { 1 }) at 1
  run QuorumChanged(true, { 1 }, 1, 1, 1) at 1
  run Synchronized(ticketed(sized(1), "stop"), {}, unchallenged) at 1
  settle for 1s
  run PlanDelayed(0s, vacating: false, afterHalt: false) at 1
  run GrantInDoubt at 1
  settle for 3100ms
  run TicketsChanged({ "shop": false }, timed: false) at 1
  settle for 1s
  expect 1.planFailed and 1.services == {}
  run TicketsChanged({ "shop": false }, timed: true) at 1
  settle for 1s
  expect not 1.planFailed and 1.services == { "web" }
}

scenario "a plan that has hung is tried again only after a pause" on SiteController {
  run Regular(firstRing, { 1 }) at 1
  run QuorumChanged(true, { 1 }, 1, 1, 1) at 1
  run Synchronized(ticketed(sized(1), "stop"), {}, unchallenged) at 1
  settle for 1s
  run PlanDelayed(55s, vacating: false, afterHalt: false) at 1
  settle for 5ms
  run TicketsChanged({ "shop": false }, timed: true) at 1
  settle for 9s
  expect 1.planFailed
  settle for 2s
  expect not 1.planFailed and 1.services == { "web" }
}

scenario "a confirmed grant does not end the pause after a second abandoned plan" on SiteController {
  run Regular(firstRing, { 1 }) at 1
  run QuorumChanged(true, { 1 }, 1, 1, 1) at 1
  run Synchronized(ticketed(sized(1), "stop"), {}, unchallenged) at 1
  settle for 1s
  run PlanDelayed(0s, vacating: false, afterHalt: false) at 1
  run GrantInDoubt at 1
  settle for 3100ms
  run PlanDelayed(3s, vacating: false, afterHalt: false) at 1
  run GrantInDoubt at 1
  expect emitted(AbandonPlan) == [AbandonPlan]
  run TicketsChanged({ "shop": false }, timed: true) at 1
  settle for 9s
  expect 1.planFailed
  settle for 2s
  expect not 1.planFailed and 1.services == { "web" }
}

scenario "a member withdraws a report of a failed plan that arrives after its next success" on ScriptedController {
  run Regular(firstRing, { 1 }) at 1
  run QuorumChanged(true, { 1 }, 1, 1, 1) at 1
  run Synchronized(sized(1), {}, unchallenged) at 1
  settle for 1s
  run Announced(CanPlan(firstRing, able: false), from: 1) at 1
  settle for 1s
  expect 1.unableToPlan == {}
}
