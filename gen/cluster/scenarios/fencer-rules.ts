// Written by `npm run gen` from spec/cluster/scenarios/fencer-rules.mu. Do not edit.

import { alter, concat, union } from '../../../src/core/ops.ts'
import { List, type SortedSet, maker, mapOf, setOf } from '../../../src/core/value.ts'
import type { Device, Level, Topology } from '../../cluster/fence-levels.ts'
import type { Shoot, SwitchOn } from '../../cluster/fencer.ts'
import type { Cluster } from '../../cluster/messages.ts'
import { working } from '../../cluster/models/abstract-ring.ts'
import { set, sized, value } from '../../cluster/models/cibs.ts'
import type { Value } from '../../policy/values.ts'

/**
 * Unfencing, fallbacks and the watchdog, for one node at a time. The scenarios play the devices and the other members.
 */

const SwitchOn$ = maker<SwitchOn>('fencer', 'node', 'timeout', 'unfencing')
const Topology$ = maker<Topology>('levels', 'devices')

export const powerOn: SwitchOn = SwitchOn$({ fencer: 1, node: 2, timeout: 1000, unfencing: false })

/** spec/cluster/scenarios/fencer-rules.mu:14 */
export function only_(devices: List<Device>): Topology {
  return Topology$({ levels: List.of<Level>(), devices })
}

/** spec/cluster/scenarios/fencer-rules.mu:15 */
export function unlisted(actions2: SortedSet<string>): Device {
  return alter(working, { listed: null, actions: union(actions2, setOf<string>(['off', 'on'])) })
}

/** spec/cluster/scenarios/fencer-rules.mu:16 */
export function actions(calls: List<Shoot>): List<string> {
  return new List<string>(calls.items.map(c => c.action))
}

/** The deadline of `ScriptedWatchdog` is 44 s. (spec/cluster/scenarios/fencer-rules.mu:88) */
export function watched(nodes: number, timeout: number): Cluster {
  let cluster: Cluster = sized(nodes)
  cluster = alter(cluster, {
    cib: alter(cluster.cib, {
      settings: concat(
        set(mapOf<string, Value>([['stonith-watchdog-timeout', value('', null, timeout)]])),
        cluster.cib.settings,
      ),
    }),
  })
  return cluster
}
