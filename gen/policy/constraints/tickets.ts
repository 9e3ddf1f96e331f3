// Written by `npm run gen` from spec/policy/constraints/tickets.mu. Do not edit.

import { alter, append, get, negate, size } from '../../../src/core/ops.ts'
import { partialOps } from '../../../src/core/partial.ts'
import { List, maker } from '../../../src/core/value.ts'
import type { Cause } from '../../policy/actions/causes.ts'
import { addScore } from '../../policy/assign/node-scores.ts'
import type { Ticket } from '../../policy/cib.ts'
import { unownedForbidsPromotion } from '../../policy/constraints/unowned.ts'
import { infinity } from '../../policy/scores.ts'
import { type SchedulerState, promoted, unknown_ } from '../../policy/state.ts'
import { markUnclean } from '../../policy/unpack/remotes.ts'

/**
 * Applies ticket constraints: a resource may run, or be promoted, only while its ticket is granted to this site. This implements
 * `rsc_ticket` and its loss-policy ("Multi-Site Clusters and Tickets" in Pacemaker Explained).
 */

const file = 'spec/policy/constraints/tickets.mu'
const { itemAt, nested, replaceAt } = partialOps(file)

const TicketLost$ = maker<Cause>('kind')

/**
 * The effective loss-policy. The default is demote for the promoted role, and otherwise stop. Without fencing, fence becomes
 * stop.
 */
export function lossPolicyOf(work: SchedulerState, t: Ticket): string {
  if (t.loss === 'fence') {
    return work.options.fencing ? 'fence' : 'stop'
  }
  if (t.loss === 'freeze' || t.loss === 'demote' || t.loss === 'stop') {
    return t.loss
  }
  return t.role === promoted ? 'demote' : 'stop'
}

export function granted(work: SchedulerState, t: Ticket): boolean {
  return get(work.cib.tickets, t.ticket) !== null
}

/** Whether a ticket is granted and not in standby. */
export function usable(work: SchedulerState, t: Ticket): boolean {
  return get(work.cib.tickets, t.ticket) === false
}

export function applyTicket(given2: SchedulerState, t: Ticket): SchedulerState {
  const work = alter(given2, { tickets: append(given2.tickets, t) })
  return usable(work, t) ? work : applyTicketLoss(work, t.resource, t)
}

/**
 * Applies a ticket that is revoked or in standby. The loss-policy applies only to active resources whose ticket is revoked.
 * Otherwise the resource is banned, unless only its promotion depends on the ticket (see `ticketForbidsPromotion`).
 */
export function applyTicketLoss(work: SchedulerState, r: number, t: Ticket): SchedulerState {
  return nested(
    () => {
      let work2: SchedulerState = work
      const resource = itemAt(work2.resources, r, '31:18')
      if (size(resource.members) !== 0) {
        for (const m of resource.members.items) {
          work2 = applyTicketLoss(work2, m, t)
        }
        return work2
      }
      const loss = lossPolicyOf(work2, t)
      if (granted(work2, t) || size(resource.active) === 0) {
        work2 = t.role !== promoted || loss === 'stop' ? addScore(work2, r, null, negate(infinity), t.ticket) : work2
        return work2
      }
      const concerned = t.role === unknown_ || t.role === resource.role
      if (loss === 'stop') {
        work2 = addScore(work2, r, null, negate(infinity), t.ticket)
      } else if (loss === 'demote') {
        if (t.role !== promoted) {
          work2 = addScore(work2, r, null, negate(infinity), t.ticket)
        }
      } else if (loss === 'fence') {
        if (concerned) {
          work2 = addScore(work2, r, null, negate(infinity), t.ticket)
          for (const h of resource.active.items) {
            work2 = markUnclean(work2, h, TicketLost$({ kind: 'TicketLost' }))
          }
        }
      } else {
        if (concerned) {
          work2 = alter(work2, {
            resources: replaceAt(
              work2.resources,
              r,
              alter(itemAt(work2.resources, r, '55:9'), { managed: false }),
              '55:9',
            ),
          })
          work2 = alter(work2, {
            resources: replaceAt(
              work2.resources,
              r,
              alter(itemAt(work2.resources, r, '56:9'), { blocked: true }),
              '56:9',
            ),
          })
        }
      }
      return work2
    },
    '30:1',
  )
}

/** Whether a ticket forbids the promotion of all instances of a clone. */
export function ticketForbidsPromotion(work: SchedulerState, clone: number): boolean {
  return unownedForbidsPromotion(work, clone) ||
    work.tickets.items.some(t => t.resource === clone && t.role === promoted && !usable(work, t))
}
