import { childrenOf, type Element, within } from '../formats/cib/xml.ts'
import { grouped } from './lookup.ts'

/** The first half of a restart adds this set to a resource, or this ban for one instance of a clone. */
export function isRestartSet({ name, attributes: { id = '' } }: Element): boolean {
  return name === 'meta_attributes' && id.startsWith('cli-restart-')
}

export function isRestartBan({ attributes: { id = '' } }: Element): boolean {
  return id.startsWith('cli-ban-for-restart-')
}

/** For each clone, the nodes on which an instance is between the two halves of a restart. */
export function restartBansIn(configuration: Element | undefined): ReadonlyMap<string, readonly string[]> {
  const bans = childrenOf(within(configuration, 'constraints'), 'rsc_location').filter(isRestartBan)
  return grouped(bans.map(({ attributes: { rsc = '', node = '' } }) => [rsc, node] as const))
}
