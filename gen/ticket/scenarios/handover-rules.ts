// Written by `npm run gen` from spec/ticket/scenarios/handover-rules.mu. Do not edit.

import { maker } from '../../../src/core/value.ts'
import type { Offer } from '../../ticket/bids.ts'

/**
 * The rules of revokes, releases, bids and floating members. The scenarios play the other members, the site and `Candidacy`.
 */

const Offer$ = maker<Offer>('value', 'failback', 'nodes')

/** spec/ticket/scenarios/handover-rules.mu:10 */
export function bidding(value: number, nodes: number): Offer | null {
  return Offer$({ value, failback: true, nodes })
}
