import { childrenOf, within } from '../../formats/cib/xml.ts'
import { isTrue } from '../blocks.ts'
import type { Document } from '../document.ts'
import { satellitesIn } from '../satellites.ts'
import { descendants, differs, type Limitation, unsafe } from './limitation.ts'

/** The features that are unavailable in a CIB with satellites. */
export function satelliteLimitations({ configuration }: Document): readonly Limitation[] {
  if (satellitesIn(configuration).length === 0) return []
  const tickets = childrenOf(within(configuration, 'constraints'), 'rsc_ticket').map(at =>
    unsafe(
      at,
      `${at.attributes.id}: tickets are not supported in a CIB with satellites, since a site without quorum cannot stop what runs on them`,
      ...[at, ...descendants(at)].flatMap(
        ({ name, attributes: { id, rsc } }) => (name === 'resource_ref' ? id : rsc) ?? [],
      ),
    ),
  )
  const migrations = descendants(configuration)
    .filter(
      ({ name, attributes }) => name === 'nvpair' && attributes.name === 'allow-migrate' && isTrue(attributes.value),
    )
    .map(at => differs(at, 'allow-migrate has no effect in a CIB with satellites: resources move by stop and start'))
  return [...tickets, ...migrations]
}
