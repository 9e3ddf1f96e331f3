// Written by `npm run gen` from spec/cluster/controller/overdue-plans.mu. Do not edit.

import { partialOps } from '../../../src/core/partial.ts'
import type { EnumShape, RecordShape } from '../../../src/core/shape.ts'
import type { Rec } from '../../../src/core/value.ts'
import { longestStall } from '../../totem/delivery-queue.ts'

/**
 * Abandons a plan for which a lost ticket cannot wait, because another site takes over after the site's stop time.
 *
 * While a thread computes a plan, the ring's messages wait (see `totem/delivery-queue`), and the loss of a ticket may be among them. A
 * plan is *urgent* if it is to vacate a lost ticket, or if `cluster/leases` finds that a grant may have ended meanwhile. From its first
 * urgent plan on, a member waits for `longestTicketWait` in all. An urgent plan then counts as failed, and
 * `cluster/controller/failed-plans` applies until the ticket is vacated or the grant is confirmed.
 *
 * Any other plan that hangs makes the node halt, which stops no resource. A cluster that depends on tickets abandons it shortly before
 * that, and so does a daemon whose predecessor has halted without being fenced.
 */

const file = 'spec/cluster/controller/overdue-plans.mu'
const { int } = partialOps(file)

/**
 * From the runtime: a thread has begun a plan, and the oldest message has `waited` so long. `vacating` is `isVacating` of the plan's input,
 * which may show a loss that the controller's state does not show yet.
 */
export type PlanDelayed = Rec & {
  readonly kind: 'PlanDelayed'
  readonly waited: number
  readonly vacating: boolean
  readonly afterHalt: boolean
}

/** From the runtime: that thread has ended. */
export type PlanArrived = Rec & { readonly kind: 'PlanArrived' }

/** To the runtime: end that thread, and take the deliveries again. */
export type AbandonPlan = Rec & { readonly kind: 'AbandonPlan' }

/** The first two can go away. A plan that has hung gives no sign that the next one will not. */
export type AbandonReason = 'DoubtfulGrant' | 'LostTicket' | 'HungPlan'

export type DelayedPlan = 'NoDelayedPlan' | 'PatientPlan' | 'UrgentPlan'

export const PlanDelayedShape: RecordShape = {
  kind: 'record',
  name: 'PlanDelayed',
  tag: true,
  fields: [
    { name: 'waited', shape: { kind: 'duration' } },
    { name: 'vacating', shape: { kind: 'bool' } },
    { name: 'afterHalt', shape: { kind: 'bool' } },
  ],
}

export const PlanArrivedShape: RecordShape = { kind: 'record', name: 'PlanArrived', tag: true, fields: [] }

export const AbandonPlanShape: RecordShape = { kind: 'record', name: 'AbandonPlan', tag: true, fields: [] }

export const AbandonReasonShape: EnumShape = {
  kind: 'enum',
  name: 'AbandonReason',
  cases: [{ name: 'DoubtfulGrant', fields: [] }, { name: 'LostTicket', fields: [] }, { name: 'HungPlan', fields: [] }],
}

export const DelayedPlanShape: EnumShape = {
  kind: 'enum',
  name: 'DelayedPlan',
  cases: [
    { name: 'NoDelayedPlan', fields: [] },
    { name: 'PatientPlan', fields: [] },
    { name: 'UrgentPlan', fields: [] },
  ],
}

/** How long one member lets plans delay the stops for a lost ticket. The members may be slow in turn. */
export const longestTicketWait: number = 3000

export const longestPlanWait: number = int(longestStall - 5000, '27:35')
