/// Unpacks the constraints section of the CIB ("Resource Constraints" in Pacemaker Explained). It resolves the resources that each
/// constraint names, and passes the constraint to the module for its kind.

use policy/cib: ColocationConstraint
use policy/state: SchedulerState, unknown, topOf, started
use policy/constraints/colocations: mandatoryColocation, addColocation
use policy/constraints/health: applyNodeHealth
use policy/constraints/locations: unpackLocation, applyLocations, applyStickiness
use policy/constraints/locks: applyShutdownLocks
use policy/constraints/orders: unpackOrder, unpackSetOrder
use policy/constraints/tickets: applyTicket
use policy/constraints/unowned: applyUnownedTickets

/// Adds a configured colocation. Its influence defaults to the dependent's `critical`.
fn unpackColocation(inout work: SchedulerState, c: ColocationConstraint) {
  let colocation = mandatoryColocation(
    c.name,
    c.dependent.resource,
    c.primary.resource
  ) with {
    dependentRole: colocationRole(c.dependent.role),
    primaryRole: colocationRole(c.primary.role),
    score: c.score,
    attribute: c.attribute,
    influence: c.influence ?? work.resources[c.dependent.resource].critical
  }
  addColocation(work, colocation)
}

/// A colocation for the Started role (2) applies to every role.
fn colocationRole(role: int): int = if role == started then unknown else role

/// Applies node health, unpacks the constraints in CIB order, and then applies shutdown locks, location scores and stickiness.
fn applyConstraints(inout work: SchedulerState) {
  applyNodeHealth(work)
  for c in work.cib.constraints {
    work := match c {
      RscLocation(l) => match resolveEntry(work, l.resource) {
        Some(r) => unpackLocation(work, l with { resource: r })
        None => work
      }
      RscColocation(t) => match resolveEntry(work, t.dependent.resource) {
        Some(r) => match resolveEntry(work, t.primary.resource) {
          Some(s) =>
            unpackColocation(
              work,
              t with { dependent: t.dependent with { resource: r }, primary: t.primary with { resource: s } }
            )
          None => work
        }
        None => work
      }
      RscOrder(o) => match resolveEntry(work, o.first) {
        Some(r) => match resolveEntry(work, o.next) {
          Some(s) => unpackOrder(work, o with { first: r, next: s })
          None => work
        }
        None => work
      }
      RscSetOrder(a) => match resolveEntry(work, a.order.first) {
        Some(r) => match resolveEntry(work, a.order.next) {
          Some(s) => unpackSetOrder(work, a with { order: a.order with { first: r, next: s } })
          None => work
        }
        None => work
      }
      Unowned(_) => work
      DateRules(_) => work
      Deleted(_) => work
      RscTicket(t) => match resolveEntry(work, t.resource) {
        Some(r) => applyTicket(work, t with { resource: r })
        None => work
      }
    }
  }
  applyUnownedTickets(work)
  applyShutdownLocks(work)
  applyLocations(work)
  applyStickiness(work)
}

/// Resolves the CIB entry `e` that a constraint names to a resource. A primitive inside an anonymous clone resolves to the clone,
/// but only if history records an instance without an instance number. A constraint that resolves to None is dropped.
fn resolveEntry(work: SchedulerState, e: int): int? {
  let all = [r for r in work.resourcesOfEntry[e] where work.resources[r].entry == e]
  return match first([r for r in all where work.resources[r].number == None]) {
    Some(r) => Some(r)
    None => match first([r for r in all where work.resources[r].renamed and work.resources[r].alias == None]) {
      Some(r) => Some(topOf(work, r))
      None => None
    }
  }
}
