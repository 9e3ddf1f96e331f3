import { childrenOf, type Element, within } from '../../../formats/cib/xml.ts'
import { idOf, membersOf } from '../../../policy/edits/tree.ts'
import type { LocalValue } from './settings.ts'

/** In an offer, this attribute of an `nvpair` replaces a value that belongs to the sender's site. */
const marker = 'site-local'

/** The copy as it is sent: without this site's own values. */
export function withheld(copy: Element, values: readonly LocalValue[]): Element {
  checkDeclared(copy, values)
  return mapPairs(copy, (resource, pair) => {
    if (!declared(values, resource, pair)) return pair
    const { value: _, ...attributes } = pair.attributes
    return { ...pair, attributes: { ...attributes, [marker]: 'true' } }
  })
}

/** An offer with this site's values. One that only the sender declares stays as it is in `own`. */
export function localised(offer: Element, values: readonly LocalValue[], own: Element): Element {
  checkDeclared(offer, values)
  const current = new Map(membersOf(within(own, 'resources')).map(one => [idOf(one), pairsOf(one)]))
  return mapPairs(offer, (resource, pair) => {
    const { [marker]: missing, ...attributes } = pair.attributes
    const mine = declared(values, resource, pair)
    if (!mine && missing === undefined) return pair
    const kept = current.get(resource)?.filter(one => one.attributes.name === attributes.name) ?? []
    const value = mine?.value ?? (kept.find(one => idOf(one) === idOf(pair)) ?? kept[0])?.attributes.value
    if (value === undefined)
      throw new Error(`the receiver needs "local ${resource} ${attributes.name} = VALUE" in its --replication file`)
    return { ...pair, attributes: { ...attributes, value } }
  })
}

/** A misspelt name would give one site the other's address. */
function checkDeclared(copy: Element, values: readonly LocalValue[]): void {
  const resources = new Map(membersOf(within(copy, 'resources')).map(one => [idOf(one), one]))
  for (const { resource, name, at } of values) {
    const found = resources.get(resource)
    if (!found) throw new Error(`${at}: ${resource} is not among the replicated resources`)
    if (!pairsOf(found).some(one => one.attributes.name === name))
      throw new Error(`${at}: ${resource} has no parameter ${name}`)
  }
}

function declared(values: readonly LocalValue[], resource: string, pair: Element): LocalValue | undefined {
  return values.find(one => one.resource === resource && one.name === pair.attributes.name)
}

function pairsOf(resource: Element): Element[] {
  return childrenOf(resource, 'instance_attributes').flatMap(set => childrenOf(set, 'nvpair'))
}

function mapPairs(parent: Element, change: (resource: string, pair: Element) => Element): Element {
  const children = parent.children.map(one =>
    one.name === 'instance_attributes'
      ? { ...one, children: one.children.map(pair => (pair.name === 'nvpair' ? change(idOf(parent), pair) : pair)) }
      : mapPairs(one, change),
  )
  return { ...parent, children }
}
