// Written by `npm run gen` from spec/ticket/bids.mu. Do not edit.

import type { RecordShape } from '../../src/core/shape.ts'
import { type Rec, maker } from '../../src/core/value.ts'

/**
 * A bid is the value of a ticket to a site, and is independent of ownership. The highest bid wins an election, then the site with more
 * nodes, then the one that comes first in booth.conf. A site that bids 0 does not get the ticket, and releases one that it owns.
 */

/** `failback`: the site takes the ticket from an owner with a lower bid. */
export type Bid = Rec & { readonly value: number; readonly failback: boolean }

/** The bid that a site sends to the other members. Its value is 0 while the site could not take the ticket. */
export type Offer = Rec & { readonly value: number; readonly failback: boolean; readonly nodes: number }

export const BidShape: RecordShape = {
  kind: 'record',
  name: 'Bid',
  tag: false,
  fields: [{ name: 'value', shape: { kind: 'int' } }, { name: 'failback', shape: { kind: 'bool' } }],
}

export const OfferShape: RecordShape = {
  kind: 'record',
  name: 'Offer',
  tag: false,
  fields: [
    { name: 'value', shape: { kind: 'int' } },
    { name: 'failback', shape: { kind: 'bool' } },
    { name: 'nodes', shape: { kind: 'int' } },
  ],
}

const Offer$ = maker<Offer>('value', 'failback', 'nodes')

/**
 * Whether offer `one` beats `other`. A site without a bid ranks below all positive bids. `precedes`: the first site wins a tie.
 */
export function outbids(one: Offer | null, other: Offer | null, precedes: boolean): boolean {
  const none = Offer$({ value: 0, failback: false, nodes: 0 })
  const a = one ?? none
  const b = other ?? none
  return a.value > b.value ||
    a.value > 0 && a.value === b.value && (a.nodes > b.nodes || a.nodes === b.nodes && precedes)
}

/**
 * Whether the offer asks for a fail-back from an owner that bids `value`. Node counts are ignored, so that a node that joins or leaves
 * moves no service.
 */
export function reclaims(offer: Offer | null, value: number): boolean {
  if (offer !== null) return offer.failback && offer.value > value
  return false
}

export function wouldTake(offer: Offer | null): boolean {
  if (offer !== null) return offer.value > 0
  return true
}
