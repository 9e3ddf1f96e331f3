// Written by `npm run gen` from spec/policy/constraints/configured.mu. Do not edit.

import { alter, first, given } from '../../../src/core/ops.ts'
import { partialOps } from '../../../src/core/partial.ts'
import { List } from '../../../src/core/value.ts'
import type { ColocationConstraint } from '../../policy/cib.ts'
import { addColocation, mandatoryColocation } from '../../policy/constraints/colocations.ts'
import { applyNodeHealth } from '../../policy/constraints/health.ts'
import { applyLocations, applyStickiness, unpackLocation } from '../../policy/constraints/locations.ts'
import { applyShutdownLocks } from '../../policy/constraints/locks.ts'
import { unpackOrder, unpackSetOrder } from '../../policy/constraints/orders.ts'
import { applyTicket } from '../../policy/constraints/tickets.ts'
import { applyUnownedTickets } from '../../policy/constraints/unowned.ts'
import { type SchedulerState, started, topOf, unknown_ } from '../../policy/state.ts'

/**
 * Unpacks the constraints section of the CIB ("Resource Constraints" in Pacemaker Explained). It resolves the resources that each
 * constraint names, and passes the constraint to the module for its kind.
 */

const file = 'spec/policy/constraints/configured.mu'
const { itemAt } = partialOps(file)

/** Adds a configured colocation. Its influence defaults to the dependent's `critical`. */
export function unpackColocation(work: SchedulerState, c: ColocationConstraint): SchedulerState {
  let work2: SchedulerState = work
  const colocation = alter(mandatoryColocation(c.name, c.dependent.resource, c.primary.resource), {
    dependentRole: colocationRole(c.dependent.role),
    primaryRole: colocationRole(c.primary.role),
    score: c.score,
    attribute: c.attribute,
    influence: c.influence ?? itemAt(work2.resources, c.dependent.resource, '25:31').critical,
  })
  work2 = addColocation(work2, colocation)
  return work2
}

/** A colocation for the Started role (2) applies to every role. */
export function colocationRole(role: number): number {
  return role === started ? unknown_ : role
}

/**
 * Applies node health, unpacks the constraints in CIB order, and then applies shutdown locks, location scores and stickiness.
 */
export function applyConstraints(work: SchedulerState): SchedulerState {
  let work2: SchedulerState = work
  work2 = applyNodeHealth(work2)
  for (const c of work2.cib.constraints.items) {
    work2 = c.kind === 'Places'
      ? given(
          resolveEntry(work2, c._1.resource),
          it8 => it8 !== null ? unpackLocation(work2, alter(c._1, { resource: it8 })) : work2,
        )
      : c.kind === 'Together'
          ? given(
              resolveEntry(work2, c._1.dependent.resource),
              it6 =>
                it6 !== null
                  ? given(
                      resolveEntry(work2, c._1.primary.resource),
                      it7 =>
                        it7 !== null
                          ? unpackColocation(
                              work2,
                              alter(c._1, {
                                dependent: alter(c._1.dependent, { resource: it6 }),
                                primary: alter(c._1.primary, { resource: it7 }),
                              }),
                            )
                          : work2,
                    )
                  : work2,
            )
          : c.kind === 'Ordered'
              ? given(
                  resolveEntry(work2, c._1.first),
                  it4 =>
                    it4 !== null
                      ? given(
                          resolveEntry(work2, c._1.next),
                          it5 => it5 !== null ? unpackOrder(work2, alter(c._1, { first: it4, next: it5 })) : work2,
                        )
                      : work2,
                )
              : c.kind === 'OrderedAmong'
                  ? given(
                      resolveEntry(work2, c._1.order.first),
                      it2 =>
                        it2 !== null
                          ? given(
                              resolveEntry(work2, c._1.order.next),
                              it3 =>
                                it3 !== null
                                  ? unpackSetOrder(
                                      work2,
                                      alter(c._1, { order: alter(c._1.order, { first: it2, next: it3 }) }),
                                    )
                                  : work2,
                            )
                          : work2,
                    )
                  : c.kind === 'Unowned'
                      ? work2
                      : c.kind === 'DateRules'
                          ? work2
                          : c.kind === 'Deleted'
                              ? work2
                              : given(
                                  resolveEntry(work2, c._1.resource),
                                  it => it !== null ? applyTicket(work2, alter(c._1, { resource: it })) : work2,
                                )
  }
  work2 = applyUnownedTickets(work2)
  work2 = applyShutdownLocks(work2)
  work2 = applyLocations(work2)
  work2 = applyStickiness(work2)
  return work2
}

/**
 * Resolves the CIB entry `e` that a constraint names to a resource. A primitive inside an anonymous clone resolves to the clone,
 * but only if history records an instance without an instance number. A constraint that resolves to None is dropped.
 */
export function resolveEntry(work: SchedulerState, e: number): number | null {
  const all = new List<number>(
    itemAt(work.namesakes, e, '85:25').items.filter(r => itemAt(work.resources, r, '85:56').entry === e),
  )
  const r2 = first(new List<number>(all.items.filter(r3 => itemAt(work.resources, r3, '86:44').number === null)))
  if (r2 !== null) return r2
  const r4 = first(
    new List<number>(
      all.items.filter(
        r5 => itemAt(work.resources, r5, '88:47').renamed && itemAt(work.resources, r5, '88:77').alias === null
      ),
    ),
  )
  if (r4 !== null) return topOf(work, r4)
  return null
}
