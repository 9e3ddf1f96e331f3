// Written by `npm run gen` from spec/cluster/inheritance/without-cib.mu. Do not edit.

import type { RecordShape } from '../../../src/core/shape.ts'
import type { List, Rec, SortedSet } from '../../../src/core/value.ts'
import { type Job, JobShape } from '../../cluster/outcomes.ts'
import { type TicketStop, TicketStopShape } from '../../cluster/ticket-stops.ts'

/**
 * Resources outlive a damaged state folder, and another site may take over their ticket. A daemon without a CIB knows of no grant, so it
 * stops the resources of tickets that its records list, with or without quorum. First it waits briefly for members that have both.
 *
 * It probes these resources, and then runs the rounds of `cluster/ticket-stops`. It can fence no node, so it continues after a failure.
 * As soon as the ring has a CIB, the scheduler takes over. The cluster simulation checks this as `once`.
 */

/**
 * From the runtime, at startup: the stops that the previous daemon recorded, and the probes of the resources that may be active.
 */
export type TicketStopsFound = Rec & {
  readonly kind: 'TicketStopsFound'
  readonly stops: List<SortedSet<TicketStop>>
  readonly probes: SortedSet<Job>
}

/** For the log. */
export type StoppingWithoutCib = Rec & { readonly kind: 'StoppingWithoutCib'; readonly names: SortedSet<string> }

export const TicketStopsFoundShape: RecordShape = {
  kind: 'record',
  name: 'TicketStopsFound',
  tag: true,
  fields: [
    { name: 'stops', shape: { kind: 'list', of: { kind: 'set', of: TicketStopShape } } },
    { name: 'probes', shape: { kind: 'set', of: JobShape } },
  ],
}

export const StoppingWithoutCibShape: RecordShape = {
  kind: 'record',
  name: 'StoppingWithoutCib',
  tag: true,
  fields: [{ name: 'names', shape: { kind: 'set', of: { kind: 'text' } } }],
}

/** It allows for links to come up and for rings to merge. */
export const searchForCib: number = 5000
