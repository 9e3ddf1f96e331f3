import type { Topology } from '../../gen/cluster/fencer.ts'
import type { Cib, NodeEntry } from '../../gen/policy/cib.ts'
import { merged, nobody } from '../../gen/policy/values.ts'
import { List, rec, setOf } from '../core/value.ts'
import { childrenOf, type Element, within } from '../formats/cib/xml.ts'
import { fitting } from './patterns.ts'

/** What a CIB says about fencing one node. Throws `Intractable`. */
export function topologyOf(configuration: Element | undefined, cib: Cib, node: NodeEntry | undefined): Topology {
  const all = childrenOf(within(configuration, 'fencing-topology'), 'fencing-level').map(one => one.attributes)
  const levels = (node ? levelsFor(all, node) : [])
    .sort((a, b) => Number(a.index) - Number(b.index))
    .map(({ devices = '' }) => new List(devices.split(/[\s,]+/).filter(name => name !== '')))
  const unfencers = cib.resources.items.filter(one => merged(one.meta, nobody).get('provides')?.text === 'unfencing')
  return rec({ levels: new List(levels), unfencers: setOf(unfencers.map(one => one.name)) }) as Topology
}

type Level = Element['attributes']

/** Levels of different targets do not mix: those with the node's name count, else those of the first target that fits. */
function levelsFor(levels: readonly Level[], node: NodeEntry): Level[] {
  const first =
    levels.find(one => one.target?.toLowerCase() === node.name.toLowerCase()) ?? levels.find(one => fits(one, node))
  const targets = ['target', 'target-pattern', 'target-attribute', 'target-value']
  return first ? levels.filter(one => targets.every(name => one[name] === first[name])) : []
}

function fits(level: Level, { name, permanent }: NodeEntry): boolean {
  const { 'target-pattern': pattern, 'target-attribute': attribute, 'target-value': value = '' } = level
  if (pattern !== undefined) return fitting(pattern, [name])[0] === true
  return attribute !== undefined && merged(permanent, nobody).get(attribute)?.text === value.toLowerCase()
}
