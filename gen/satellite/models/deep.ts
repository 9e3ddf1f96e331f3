// Written by `npm run gen` from spec/satellite/models/deep.mu. Do not edit.

import { type SortedSet, maker, setOf } from '../../../src/core/value.ts'
import type { SatelliteCommand } from '../../satellite/satellite.ts'

/** A model for steered walks, with more faults and commands than a search can cover. */

const MoveSatellite$ = maker<SatelliteCommand>('kind', 'satellite', 'parent')
const DrainParent$ = maker<SatelliteCommand>('kind', 'parent')
const Rebalance$ = maker<SatelliteCommand>('kind')

export function commands(): SortedSet<SatelliteCommand> {
  return setOf<SatelliteCommand>(
    [
      MoveSatellite$({ kind: 'MoveSatellite', satellite: 4, parent: 3 }),
      DrainParent$({ kind: 'DrainParent', parent: 1 }),
      Rebalance$({ kind: 'Rebalance' }),
    ],
  )
}
