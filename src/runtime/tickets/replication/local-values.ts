import { escapeAttribute } from '../../../formats/cib/escape.ts'
import { childrenOf, type Element, within } from '../../../formats/cib/xml.ts'
import { idOf, membersOf } from '../../../policy/edits/tree.ts'
import type { LocalValue } from './settings.ts'

/** In an offer, this attribute of an `nvpair` replaces a value that belongs to the sender's site. */
const marker = 'site-local'

type Parameter = Pick<LocalValue, 'resource' | 'name'>

/** Removes this site's local values from the copy that is sent. */
export function withoutLocalValues(copy: Element, values: readonly LocalValue[]): Element {
  checkDeclared(copy, values)
  return mapPairs(copy, (resource, pair) => (declared(values, resource, pair) ? marked(pair, 'true') : pair))
}

function marked(pair: Element, mark: string): Element {
  const { value: _, ...attributes } = pair.attributes
  return { ...pair, attributes: { ...attributes, [marker]: mark } }
}

/** Selects the declarations whose parameter is in the copy. */
export function presentIn(copy: Element, values: readonly LocalValue[]): LocalValue[] {
  const pairs = pairsByResource(copy)
  return values.filter(({ resource, name }) => pairs.get(resource)?.some(one => one.attributes.name === name))
}

/** The parameters whose values the receiver of an offer has to supply. */
export function markedIn(offer: Element): Parameter[] {
  return [...pairsByResource(offer)].flatMap(([resource, pairs]) =>
    pairs.filter(one => marker in one.attributes).map(one => ({ resource, name: one.attributes.name ?? '' })),
  )
}

/** Removes the values of these parameters from both copies, for a reply. The second copy marks the values that differ. */
export function redacted(before: Element, after: Element, hidden: readonly Parameter[]): [Element, Element] {
  const names = new Set(hidden.map(({ resource, name }) => `${resource} ${name}`))
  const isHidden = (resource: string, pair: Element): boolean => names.has(`${resource} ${pair.attributes.name}`)
  const values = new Map<string, string | undefined>()
  const first = mapPairs(before, (resource, pair) => {
    if (!isHidden(resource, pair)) return pair
    values.set(idOf(pair), pair.attributes.value)
    return marked(pair, 'true')
  })
  const second = mapPairs(after, (resource, pair) => {
    const changed = values.has(idOf(pair)) && values.get(idOf(pair)) !== pair.attributes.value
    return isHidden(resource, pair) ? marked(pair, changed ? 'changed' : 'true') : pair
  })
  return [first, second]
}

/** Masks the values that the copies have for these parameters in an error message of the cluster. */
export function redactedText(text: string, copies: readonly Element[], hidden: readonly Parameter[]): string {
  const values = copies.flatMap(copy => {
    const pairs = pairsByResource(copy)
    return hidden.flatMap(one => valuesOf(one, pairs))
  })
  const spellings = new Set(values.flatMap(one => [one, escapeAttribute(one), JSON.stringify(one).slice(1, -1)]))
  spellings.delete('')
  return [...spellings].sort((a, b) => b.length - a.length).reduce((rest, one) => rest.replaceAll(one, '***'), text)
}

/** A warning for each declaration that the CIB contradicts. A resource that is missing may still be replicated. */
export function mismatchesIn(cib: Element, values: readonly LocalValue[]): string[] {
  const pairs = pairsByResource(within(cib, 'configuration'))
  return values.flatMap(one => {
    if (!pairs.has(one.resource)) return []
    const actual = valuesOf(one, pairs)
    const subject = `${one.at}: local ${one.resource} ${one.name}`
    if (actual.length === 0) return [`${subject} is not set in this site's CIB`]
    return actual.every(value => value === one.value)
      ? []
      : [`${subject} differs from this site's CIB, whose value is used until another site replicates to this one`]
  })
}

function valuesOf({ resource, name }: Parameter, pairs: ReadonlyMap<string, readonly Element[]>): string[] {
  return (pairs.get(resource) ?? []).flatMap(one => (one.attributes.name === name ? (one.attributes.value ?? []) : []))
}

function pairsByResource(configuration: Element | undefined): Map<string, Element[]> {
  return new Map(membersOf(within(configuration, 'resources')).map(one => [idOf(one), pairsOf(one)]))
}

/** Fills this site's local values into an offer. A parameter that only the sender declares keeps its value from `own`. */
export function withLocalValues(offer: Element, values: readonly LocalValue[], own: Element): Element {
  checkDeclared(offer, values)
  const current = pairsByResource(own)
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
