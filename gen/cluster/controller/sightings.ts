// Written by `npm run gen` from spec/cluster/controller/sightings.mu. Do not edit.

import type { EnumShape } from '../../../src/core/shape.ts'

/**
 * Records in `seen` the rings on which nodes may start resources, and decides when the controller waits for its save (see `totem/saves`).
 *
 * A ring without quorum is not recorded, unless the policy ignores quorum. Its number says nothing about time: the majority may fence
 * its members afterwards, and dates that by an earlier ring. `CompanionsFenced` (cluster/models/returns) checks that.
 *
 * An absent node may believe that a newcomer is clean, and only `seen` refutes that after a restart (see `cluster/peers`). A ring that
 * lacks a node therefore acts only when its members have saved their latest newcomer. The loss of a node alone needs no save, so a
 * failover does not wait for a disk. Nor does a ring wait for a disk that fails, which `believedAbsences` makes up for.
 */

/**
 * A daemon is `Recognised` once it has been in a quorate ring without unclean nodes. Until then, another partition may not know of it.
 */
export type Standing = 'Unrecognised' | 'WhileQuorate' | 'Recognised'

export const StandingShape: EnumShape = {
  kind: 'enum',
  name: 'Standing',
  cases: [
    { name: 'Unrecognised', fields: [] },
    { name: 'WhileQuorate', fields: [] },
    { name: 'Recognised', fields: [] },
  ],
}
