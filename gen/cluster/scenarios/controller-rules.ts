// Written by `npm run gen` from spec/cluster/scenarios/controller-rules.mu. Do not edit.

import type { NodeId } from '../../../src/core/machine.ts'
import { emptyMap, emptySet, last, mapValues } from '../../../src/core/ops.ts'
import { List, type SortedMap, maker } from '../../../src/core/value.ts'
import type { Request } from '../../cluster/fencer.ts'
import type { Cluster, Execute, FencingNeeded, Report } from '../../cluster/messages.ts'
import { requiringUnfencing, sized } from '../../cluster/models/cibs.ts'
import { type Job, emptyHistory } from '../../cluster/outcomes.ts'
import type { Absence } from '../../cluster/peers.ts'

/**
 * Unfencing, the status exchange and operators' requests at one controller. The scenarios play the fencer and the other members.
 */

const FencingNeeded$ = maker<FencingNeeded>('kind', 'requests')
const Report$ = maker<Report>(
  'quorate',
  'fresh',
  'departed',
  'since',
  'panics',
  'now',
  'own',
  'rebooting',
  'unprobed',
  'absences',
  'seen',
)

/** spec/cluster/scenarios/controller-rules.mu:13 */
export function tasks(all: List<Execute>): List<string> {
  return new List<string>(all.items.map(one => one.job.task))
}

/** The actions of the latest requests to the fencer. (spec/cluster/scenarios/controller-rules.mu:15) */
export function requested(all: List<FencingNeeded>): SortedMap<NodeId, string> {
  return mapValues(
    (last(all) ?? FencingNeeded$({ kind: 'FencingNeeded', requests: emptyMap<NodeId, Request>() })).requests,
    r => r.action,
  )
}

/** spec/cluster/scenarios/controller-rules.mu:17 */
export function fabric(nodes: number): Cluster {
  return requiringUnfencing(sized(nodes))
}

/** spec/cluster/scenarios/controller-rules.mu:18 */
export function newcomer(): Report {
  return Report$({
    quorate: true,
    fresh: true,
    departed: false,
    since: 4,
    panics: false,
    now: 0,
    own: emptyHistory,
    rebooting: emptyMap<NodeId, number>(),
    unprobed: emptySet<Job>(),
    absences: emptyMap<NodeId, Absence>(),
    seen: emptyMap<NodeId, number>(),
  })
}
