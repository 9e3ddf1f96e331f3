import { type Element, within } from '../../formats/cib/xml.ts'
import { satellitesIn } from '../../policy/satellites.ts'
import type { SatellitesReport } from '../../runtime/satellites/report.ts'
import type { Ask } from '../shared/live.ts'

/** The satellites that a change adds to the CIB, and that have a parent. */
export async function attachedAmongAdded(node: Ask, before: Element, after: Element | undefined): Promise<string[]> {
  const known = new Set(satellitesIn(within(before, 'configuration')).map(one => one.id))
  const added = satellitesIn(within(after, 'configuration')).filter(one => !known.has(one.id))
  if (added.length === 0) return []
  const { satellites } = await node<SatellitesReport>({ do: 'satellites' })
  const attached = new Set(satellites.flatMap(one => (one.state === 'attached' ? one.node : [])))
  return added.flatMap(({ id, name }) => (attached.has(id) ? name : []))
}

/** The satellites that corosync.conf lists, with their names if they have any. */
export async function listedSatellites(
  node: Ask,
): Promise<readonly { readonly node: number; readonly name?: string }[]> {
  return (await node<Pick<SatellitesReport, 'satellites'>>({ do: 'nodes' })).satellites
}
