// Written by `npm run gen` from spec/policy/constraints/unowned.mu. Do not edit.

import { append, concat, has, includes, keysOf, negate, size } from '../../../src/core/ops.ts'
import { partialOps } from '../../../src/core/partial.ts'
import type { RecordShape } from '../../../src/core/shape.ts'
import { List, type Rec, maker } from '../../../src/core/value.ts'
import { addScore } from '../../policy/assign/node-scores.ts'
import { type Cib, type Ticket, TicketShape } from '../../policy/cib.ts'
import { infinity } from '../../policy/scores.ts'
import { type Resource, type SchedulerState, promoted, topOf } from '../../policy/state.ts'

/**
 * Constraints on not owning a ticket, written `ticket="not.NAME"`: an extension of Pacemaker's `rsc_ticket`. A resource that
 * needs a ticket and one that needs its absence are opposites: neither starts until the other has stopped. A site therefore
 * counts as not owning the ticket only once its resources that need the ticket have stopped.
 */

const file = 'spec/policy/constraints/unowned.mu'
const { itemAt, nested } = partialOps(file)

/** `waiter` may become active only while `other` is not. */
export type Opposites = Rec & { readonly waiter: Ticket; readonly other: Ticket }

export const OppositesShape: RecordShape = {
  kind: 'record',
  name: 'Opposites',
  tag: false,
  fields: [{ name: 'waiter', shape: TicketShape }, { name: 'other', shape: TicketShape }],
}

const Opposites$ = maker<Opposites>('waiter', 'other')

export function unownedIn(cib: Cib): List<Ticket> {
  let all: List<Ticket> = List.of<Ticket>()
  for (const constraint of cib.constraints.items) {
    if (constraint.kind === 'Unowned') {
      const { _1: t } = constraint
      all = append(all, t)
    } else {}
  }
  return all
}

export function oppositesIn(cib: Cib): List<Opposites> {
  let all: List<Opposites> = List.of<Opposites>()
  for (const u of unownedIn(cib).items) {
    for (const constraint of cib.constraints.items) {
      matched: {
        if (constraint.kind === 'Needs') {
          const { _1: t } = constraint
          if (t.ticket === u.ticket) {
            all = concat(
              all,
              List.of<Opposites>(Opposites$({ waiter: t, other: u }), Opposites$({ waiter: u, other: t })),
            )
            break matched
          }
        }
        {
          break matched
        }
      }
    }
  }
  return all
}

/** The resources that a ticket constraint names. */
export function subjectsOf(work: SchedulerState, t: Ticket): List<number> {
  return new List<number>(
    itemAt(work.namesakes, t.resource, '35:15').items.filter(
      r => itemAt(work.resources, r, '35:55').entry === t.resource
    ),
  )
}

export function leavesOf(work: SchedulerState, resources: List<number>): List<number> {
  return nested(
    () => {
      let all: List<number> = List.of<number>()
      for (const r of resources.items) {
        all = concat(
          all,
          size(itemAt(work.resources, r, '40:22').members) === 0
            ? List.of<number>(r)
            : leavesOf(work, itemAt(work.resources, r, '40:83').members),
        )
      }
      return all
    },
    '37:1',
  )
}

/** Whether a constrained resource may be active in the constraint's role. A failed resource may have any role. */
export function mayBeActive(work: SchedulerState, t: Ticket): boolean {
  return leavesOf(work, subjectsOf(work, t)).items.map(i => itemAt(work.resources, i, '47:16')).some(
    r => size(r.active) !== 0 && (t.role !== promoted || r.role === promoted || r.failed)
  )
}

/** The `not.` constraints whose ticket is granted. A ticket in standby is still owned. */
export function excludedIn(cib: Cib): List<Ticket> {
  return new List<Ticket>(unownedIn(cib).items.filter(t => has(keysOf(cib.tickets), t.ticket)))
}

/** The constraints whose opposite may still be active. */
export function waitingIn(work: SchedulerState): List<Ticket> {
  return new List<Ticket>(oppositesIn(work.cib).items.filter(o => mayBeActive(work, o.other)).map(o => o.waiter))
}

/**
 * Bans the resources that a granted ticket excludes, and the inactive ones that wait for their opposite. A grant never causes
 * fencing or a freeze: a constraint on the promoted role demotes unless its loss-policy is stop, and any other constraint stops.
 */
export function applyUnownedTickets(work: SchedulerState): SchedulerState {
  let work2: SchedulerState = work
  for (const t of excludedIn(work2.cib).items.filter(u => u.role !== promoted || u.loss === 'stop')) {
    for (const r of leavesOf(work2, subjectsOf(work2, t)).items) {
      work2 = addScore(work2, r, null, negate(infinity), 'it depends on not owning a ticket that is granted')
    }
  }
  for (const t2 of waitingIn(work2).items.filter(w => w.role !== promoted)) {
    for (const r2 of leavesOf(work2, subjectsOf(work2, t2)).items.filter(
      i => size(itemAt(work2.resources, i, '70:13').active) === 0
    )) {
      work2 = addScore(work2, r2, null, negate(infinity), 'a resource with the opposite ticket constraint is active')
    }
  }
  return work2
}

/**
 * Whether these constraints forbid the promotion of a clone. Waiting for an opposite never demotes a promoted instance.
 */
export function unownedForbidsPromotion(work: SchedulerState, clone: number): boolean {
  const anyPromoted = leavesOf(work, List.of<number>(clone)).items.some(
    r => itemAt(work.resources, r, '79:58').role === promoted
  )
  return concat(excludedIn(work.cib), anyPromoted ? List.of<Ticket>() : waitingIn(work)).items.some(
    t => t.role === promoted &&
      includes(new List<number>(subjectsOf(work, t).items.map(r2 => topOf(work, r2))), topOf(work, clone))
  )
}
