/// Constraints on not owning a ticket, written `ticket="not.NAME"`: an extension of Pacemaker's `rsc_ticket`. A resource that
/// needs a ticket and one that needs its absence are opposites: neither starts until the other has stopped. A site therefore
/// counts as not owning the ticket only once its resources that need the ticket have stopped.

use policy/cib: Cib, Ticket
use policy/assign/node-scores: addScore
use policy/scores: infinity
use policy/state: SchedulerState, promoted, topOf

/// `waiter` may become active only while `other` is not.
type Opposites = { waiter: Ticket, other: Ticket }

fn unownedIn(cib: Cib): list<Ticket> {
  var all: list<Ticket> = []
  for constraint in cib.constraints {
    if constraint is Unowned(t) { all := append(all, t) }
  }
  return all
}

fn oppositesIn(cib: Cib): list<Opposites> {
  var all: list<Opposites> = []
  for u in unownedIn(cib) {
    for constraint in cib.constraints {
      if constraint is RscTicket(t) and t.ticket == u.ticket {
        all := all + [Opposites(waiter: t, other: u), Opposites(waiter: u, other: t)]
      }
    }
  }
  return all
}

/// The resources that a ticket constraint names.
fn subjectsOf(work: SchedulerState, t: Ticket): list<int> =
  [r for r in work.resourcesOfEntry[t.resource] where work.resources[r].entry == t.resource]

fn leavesOf(work: SchedulerState, resources: list<int>): list<int> {
  var all: list<int> = []
  for r in resources {
    all := all + (if work.resources[r].members == [] then [r] else leavesOf(work, work.resources[r].members))
  }
  return all
}

/// Whether a constrained resource may be active in the constraint's role. A failed resource may have any role.
fn mayBeActive(work: SchedulerState, t: Ticket): bool =
  exists r in [work.resources[i] for i in leavesOf(work, subjectsOf(work, t))]:
    r.active != [] and (t.role != promoted or r.role == promoted or r.failed)

/// The `not.` constraints whose ticket is granted. A ticket in standby is still owned.
fn excludedIn(cib: Cib): list<Ticket> = [t for t in unownedIn(cib) where t.ticket in keys(cib.tickets)]

/// The constraints whose opposite may still be active.
fn waitingIn(work: SchedulerState): list<Ticket> =
  [o.waiter for o in oppositesIn(work.cib) where mayBeActive(work, o.other)]

/// Bans the resources that a granted ticket excludes, and the inactive ones that wait for their opposite. A grant never causes
/// fencing or a freeze: a constraint on the promoted role demotes unless its loss-policy is stop, and any other constraint stops.
fn applyUnownedTickets(inout work: SchedulerState) {
  for t in [u for u in excludedIn(work.cib) where u.role != promoted or u.loss == "stop"] {
    for r in leavesOf(
      work,
      subjectsOf(work, t)
    ) { addScore(work, r, None, -infinity, "it depends on not owning a ticket that is granted") }
  }
  for t in [w for w in waitingIn(work) where w.role != promoted] {
    for r in [
      i
      for i in leavesOf(work, subjectsOf(work, t))
      where work.resources[i].active == []
    ] {
      addScore(work, r, None, -infinity, "a resource with the opposite ticket constraint is active")
    }
  }
}

/// Whether these constraints forbid the promotion of a clone. Waiting for an opposite never demotes a promoted instance.
fn unownedForbidsPromotion(work: SchedulerState, clone: int): bool {
  let anyPromoted = exists r in leavesOf(work, [clone]): work.resources[r].role == promoted
  return
    exists t in excludedIn(work.cib) + (if anyPromoted then [] else waitingIn(work)):
      t.role == promoted and topOf(work, clone) in [topOf(work, r) for r in subjectsOf(work, t)]
}
