/// The stops by which a node gives up the resources of all tickets, as its next daemon needs them if that has no CIB
/// (see `cluster/inheritance/without-cib`). They follow the rules of `cluster/planner/fallback`.

use policy/cib: Cib, History, Lowering
use policy/ocf: taskStop
use cluster/planner/fallback: Outline, isManagedOn, isPromotable, lostWithTickets, outlineOf, timedJob
use cluster/planner/stop-order: closureOf, inStopOrder, stopOrderOf
use cluster/ticket-loss: dependencies

/// A stop or demotion of all instances of a resource. `timeout` is in milliseconds.
type TicketStop = { name: text, task: text, timeout: int }

/// The stops on a host, in rounds. Each round waits for the one before.
fn ticketStopsOn(cib: Cib, host: int): list<set<TicketStop>> {
  if dependencies(cib) == [] or host not in indices(cib.nodes) { return [] }
  let outline = outlineOf(cib)
  let order = stopOrderOf(cib)
  let due = closureOf(order.entails, lostWithTickets(cib with { tickets: {} }))
  var levels: map<Lowering, int> = {}
  var rounds: map<int, set<TicketStop>> = {}
  for one in inStopOrder(order.awaits, closureOf(order.awaits, due)) {
    let level = max([0] + [earlier + 1 for _, earlier in levels & (get(order.awaits, one) ?? {})])
    levels[one] := level
    if one in due
      and isManagedOn(outline, cib.nodes[host], one.name)
      and (one.task == taskStop or isPromotable(outline, one.name)) {
      rounds[level] := (get(rounds, level) ?? {}) + { timedStop(outline, one) }
    }
  }
  return [round for _, round in rounds]
}

fn timedStop(outline: Outline, one: Lowering): TicketStop {
  let blank = History(name: one.name, number: None, class: "", provider: "", type: "", entries: [])
  return TicketStop(name: one.name, task: one.task, timeout: timedJob(outline, blank, one.task).timeout)
}
