// Written by `npm run gen` from spec/ticket/stop-time.mu. Do not edit.

import type { RecordShape } from '../../src/core/shape.ts'
import { type Rec, maker } from '../../src/core/value.ts'
import { type StopNeed, StopNeedShape, greater } from '../ticket/messages.ts'

/**
 * How long the owner's site needs to stop its resources, and how the promises of the other members come to cover that.
 *
 * The host measures the need from the site's CIB. Each heartbeat asks for a promise of a lease and that time, so a majority of
 * acknowledgements covers it. The site's cluster asks for consent before a change that needs more, and gets it once that is covered.
 * A need without a bound is the subject of `ticket/hold`. The models in `ticket/models/stop-time` check both.
 */

/** The need of a change that the cluster may make to the CIB of this epoch. */
export type Consent = Rec & { readonly need: StopNeed; readonly epoch: number }

export const ConsentShape: RecordShape = {
  kind: 'record',
  name: 'Consent',
  tag: false,
  fields: [{ name: 'need', shape: StopNeedShape }, { name: 'epoch', shape: { kind: 'int' } }],
}

const Consent$ = maker<Consent>('need', 'epoch')

export function joined(earlier: Consent | null, later: Consent): Consent {
  if (earlier !== null) return Consent$({
    need: greater(earlier.need, later.need),
    epoch: Math.max(earlier.epoch, later.epoch),
  })
  return later
}
