import { updating } from './verbatim.ts'
import { childrenOf, type Element, within } from './xml.ts'

/** The set of cluster properties in which a floating ticket member keeps its settings. */
export const propertySet = 'muster-tickets'

/** Carries those settings over to a new CIB. An operator's file lacks them, and a member that is down could not restore them. */
export function keepingTicketSettings(current: Element, given: Element): Element {
  const settingsIn = (root: Element): Element | undefined =>
    childrenOf(within(root, 'configuration', 'crm_config'), 'cluster_property_set').find(
      one => one.attributes.id === propertySet,
    )
  const settings = settingsIn(current)
  if (!settings || settingsIn(given) || !within(given, 'configuration', 'crm_config')) return given
  return updating(given, ['configuration', 'crm_config'], all => ({ ...all, children: [...all.children, settings] }))
}

export function propertiesIn(root: Element | undefined): Record<string, string> {
  const sets = childrenOf(within(root, 'configuration', 'crm_config'), 'cluster_property_set')
  const pairs = childrenOf(
    sets.find(one => one.attributes.id === propertySet),
    'nvpair',
  )
  return Object.fromEntries(pairs.map(({ attributes: { name = '', value = '' } }) => [name, value]))
}

/** The property that remembers the standby of a ticket while it is not granted, as `crm_ticket` does. */
export function standbyProperty(ticket: string): string {
  return `standby-of-${ticket}`
}

/** The tickets that have this property. */
export function ticketsOnStandby(root: Element): readonly string[] {
  return Object.keys(propertiesIn(root)).flatMap(name => /^standby-of-(.+)$/.exec(name)?.[1] ?? [])
}
