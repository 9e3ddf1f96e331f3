import type { Cluster } from '../../../gen/cluster.ts'
import type { Element } from '../../formats/cib/xml.ts'
import { configurationOf } from './configuration.ts'

/** The resources whose parameters are evidently unchanged: their XML and their parents' is equal, and has no rule or reference. */
export function unchangedResources(before: Cluster, after: Cluster): ReadonlySet<string> {
  const [old = [], now = []] = [before, after].map(one => configurationOf(one)?.resources)
  const byName = new Map(old.map(one => [one.entry.name, one]))
  const unchanged = new Set<string>()
  if (byName.size < old.length || new Set(now.map(one => one.entry.name)).size < now.length) return unchanged
  // Parents precede their members in this list.
  for (const { element, entry } of now) {
    const was = byName.get(entry.name)
    if (was?.entry.sort !== entry.sort) continue
    const parent = now[entry.parent ?? -1]?.entry.name
    if (parent !== old[was.entry.parent ?? -1]?.entry.name || (parent !== undefined && !unchanged.has(parent))) continue
    if (allEqual(holdersOf(was.element), holdersOf(element))) unchanged.add(entry.name)
  }
  return unchanged
}

function holdersOf({ children }: Element): readonly Element[] {
  return children.filter(({ name }) => name === 'instance_attributes' || name === 'operations')
}

function allEqual(ones: readonly Element[], others: readonly Element[]): boolean {
  return ones.length === others.length && ones.every((one, at) => isEqual(one, others[at] as Element))
}

function isEqual({ name, attributes, children }: Element, other: Element): boolean {
  if (name !== other.name || name === 'rule' || 'id-ref' in attributes) return false
  for (const key in attributes) if (attributes[key] !== other.attributes[key]) return false
  for (const key in other.attributes) if (!(key in attributes)) return false
  return allEqual(children, other.children)
}
