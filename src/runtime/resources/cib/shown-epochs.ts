import type { Configuration } from '../../../../gen/cluster/messages.ts'
import { key } from '../../../core/value.ts'
import { epochOf } from './export.ts'

/**
 * A new ring may drop an unconfirmed change, or the CIB of another partition. Its epoch is then used again for another CIB, and no longer
 * identifies the one that a client of this node has read.
 */
export interface ShownEpochs {
  /** Notes that a client may see this configuration, and returns it. */
  readonly show: (configuration: Configuration) => Configuration
  readonly isReused: (epoch: number) => boolean
}

/** The number of recent epochs that are remembered. */
const remembered = 1000

export function shownEpochs(): ShownEpochs {
  const shown = new Map<number, { readonly revision: string; readonly isReused: boolean }>()
  return {
    show: configuration => {
      const revision = configuration?.lineage.at(0)
      // The first CIB gets the id of a ring without a change of its content.
      if (!revision || revision.epoch === 0) return configuration
      const epoch = epochOf(configuration)
      const before = shown.get(epoch)
      if (before?.revision !== key(revision))
        shown.set(epoch, { revision: key(revision), isReused: before !== undefined })
      if (shown.size > remembered) shown.delete(shown.keys().next().value as number)
      return configuration
    },
    isReused: epoch => shown.get(epoch)?.isReused === true,
  }
}
