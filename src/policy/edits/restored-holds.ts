// A rollback ends no stop, maintenance, move or ban, just as an older file does not.

import { childrenOf, type Element, within } from '../../formats/cib/xml.ts'
import { isOverridden, plainValue, wholeCluster, withOverride } from './authorship.ts'
import { clusterHolds } from './hold-values.ts'
import { keepingHolds, type Restructuring } from './holds.ts'
import { isManual } from './placement.ts'
import { idOf, membersOf, withSection } from './tree.ts'
import { withPair } from './values.ts'

/** Gives a restored CIB the holds of the `current` one. */
export function withHoldsOf(current: Element, restored: Element, how: Pick<Restructuring, 'note' | 'refuse'>): Element {
  const resources = new Map(membersOf(within(restored, 'configuration', 'resources')).map(one => [idOf(one), one]))
  const manual = childrenOf(within(current, 'configuration', 'constraints'), 'rsc_location').filter(
    one => isManual(one) && resources.has(one.attributes.rsc ?? ''),
  )
  const placed = withSection(restored, 'constraints', all => [
    ...all.flatMap(one => (isManual(one) ? (manual.find(other => idOf(other) === idOf(one)) ?? []) : one)),
    ...manual.filter(one => !all.some(other => idOf(other) === idOf(one))),
  ])
  const stated = (id: string, name: string): string | undefined => plainValue(resources.get(id), name)
  return keepingHolds(current, withClusterHoldsOf(current, placed, how), { ...how, origin: 'file', stated })
}

export function withClusterHoldsOf(
  current: Element,
  restored: Element,
  { note }: Pick<Restructuring, 'note'>,
): Element {
  const [now, old] = [current, restored].map(root => within(root, 'configuration', 'crm_config'))
  let root = restored
  for (const [name, { strengthOf, state, release }] of clusterHolds) {
    const [held, former] = [plainValue(now, name), plainValue(old, name)]
    if (strengthOf(former) >= strengthOf(held)) continue
    root = withPair(root, { section: 'crm_config', name, value: held ?? null })
    if (isOverridden(now, wholeCluster, name)) root = withOverride(root, undefined, name)
    note?.(`the cluster stays ${state}. To end that: ${release('')}`)
  }
  return root
}
