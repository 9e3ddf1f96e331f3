import { childrenOf, type Element, within } from './xml.ts'

/** The set of cluster properties in which a floating ticket member keeps its settings. */
export const propertySet = 'muster-tickets'

export function propertiesIn(root: Element | undefined): Record<string, string> {
  const sets = childrenOf(within(root, 'configuration', 'crm_config'), 'cluster_property_set')
  const pairs = childrenOf(
    sets.find(one => one.attributes.id === propertySet),
    'nvpair',
  )
  return Object.fromEntries(pairs.map(({ attributes: { name = '', value = '' } }) => [name, value]))
}
