// Written by `npm run gen` from spec/cluster/models/ordinary-day.mu. Do not edit.

import type { Cluster } from '../../cluster/messages.ts'
import { promotable, sized, withAddress } from '../../cluster/models/cibs.ts'

/**
 * Checks the fifth guarantee (`cluster/disruptions`) on an ordinary day: operators' commands, and resources that fail, recover, or are
 * stopped and started by hand. The models derived from `ClusterGuarantees` (cluster/models/combined-faults) check it under faults.
 */

/**
 * A promotable clone, and an address that starts after its promotion.
 * (spec/cluster/models/ordinary-day.mu:21)
 */
export function database(count: number): Cluster {
  return withAddress(promotable(sized(count), false))
}
