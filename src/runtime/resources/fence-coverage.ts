import { isFabric, levelsOf } from '../../../gen/cluster/fence-levels.ts'
import type { Cluster } from '../../../gen/cluster/messages.ts'
import type { NodeEntry } from '../../../gen/policy/cib.ts'
import { optionsOf } from '../../../gen/policy/unpack/options.ts'
import { shellWord } from '../../core/shell.ts'
import type { Node, NodeState } from '../../core/stack.ts'
import { List, rec } from '../../core/value.ts'
import { Intractable } from '../../policy/intractable.ts'
import { printable } from './agents/results.ts'
import { nameIn } from './cluster.ts'
import { configuredTopologies } from './fencing/topology.ts'
import { machineState } from './machines.ts'
import { abridgedList } from './remote/dispatch.ts'
import type { ResourceStatus } from './status/status-resources.ts'

/* What the fence devices of a CIB cannot do, as far as is known without calling them. */

/** Clients ask for the status often, and a cluster may have thousands of satellites. */
let last: { readonly key: readonly unknown[]; readonly uncovered: readonly number[] } | undefined

/** The status's note on the nodes for which there is no usable device or level. A watchdog counts as one. */
export function coverageNotes(
  node: Node,
  state: NodeState,
  cluster: Cluster,
  resources: readonly ResourceStatus[],
): string[] {
  const { fencing, devices } = optionsOf(cluster.cib)
  if (!fencing || !devices) return []
  const here = cluster.hosts.get(node.self) ?? -1
  const disabled = resources.flatMap(one => (one.disabled && one.agent.startsWith('stonith:') ? one.name : []))
  const key = [cluster.source, here, cluster.cib.nodes.items.map(one => one.name).join(), disabled.join()]
  if (!last?.key.every((one, at) => one === key[at])) last = { key, uncovered: uncoveredIn(cluster, here, disabled) }
  const selfFencing = machineState(node, state, 'Fencer')?.selfFencing
  const names = last.uncovered.filter(id => !selfFencing?.has(id)).map(id => nameIn(cluster, id))
  if (names.length === 0) return []
  return [
    `No fence device covers ${abridgedList(names)}, so resources are not recovered from there after a loss. ` +
      'Check pcmk_host_list, pcmk_host_map, the fencing levels, and whether a device is disabled',
  ]
}

function uncoveredIn(cluster: Cluster, here: number, disabled: readonly string[]): number[] {
  const topologyFor = configuredTopologies(cluster, here)
  return [...cluster.hosts].flatMap(([id, host]) => {
    try {
      const { levels, devices } = topologyFor(cluster.cib.nodes.at(host) as NodeEntry)
      const usable = new List(devices.items.filter(one => !disabled.includes(one.name)))
      return levelsOf(rec({ levels, devices: usable }), 'off').size === 0 ? id : []
    } catch (error) {
      // The fencer then tries no device either.
      if (error instanceof Intractable) return id
      throw error
    }
  })
}

/** Warns of the new or `changed` devices that provide unfencing, since nodes that have been unfenced once are not unfenced again. */
export function unfencingWarnings(before: Cluster, after: Cluster, changed: (name: string) => boolean): string[] {
  const online = before.cib.nodes.items.filter(one => one.peer?.online)
  const unfencersIn = (cluster: Cluster): string[] =>
    online[0]
      ? configuredTopologies(cluster, 0)(online[0]).devices.items.flatMap(one => (isFabric(one) ? one.name : []))
      : []
  if (!after.cib.resources.items.some(one => one.class === 'stonith' && changed(one.name))) return []
  const devices = unfencersIn(after).filter(changed)
  if (devices.length === 0 || unfencersIn(before).length === 0) return []
  const commands = online.slice(0, 8).map(one => `muster fence on ${shellWord(one.name)}`)
  const more = online.length > commands.length ? ', and the same for the other online nodes' : ''
  return [
    printable(
      `${abridgedList(devices)} will not unfence the nodes that are online. Run: ${commands.join('; ')}${more}`,
    ),
  ]
}
