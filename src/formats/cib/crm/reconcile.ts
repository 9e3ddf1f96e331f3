import { ParseError } from '../text/words.ts'
import { isElement } from '../verbatim.ts'
import { childrenOf, type Element } from '../xml.ts'
import { mask, maskedText, maskedValueOf, withMasks } from './masks.ts'
import { meaningOf, references, type Targets } from './meaning.ts'

export interface Ids {
  readonly targets: Targets
  /** The ids that the text gives to elements, which no other element may inherit. */
  readonly claimed: ReadonlySet<string | undefined>
}

/** Gives an element of a text what the text has left out of its predecessor: ids, comments, and the secrets behind its masks. */
export function reconciled(given: Element, old: Element | undefined, ids: Ids): Element {
  const predecessors = predecessorsIn(old, given, ids.targets)
  const children = [
    ...(old?.children.filter(one => !isElement(one)) ?? []),
    ...given.children.map(one => reconciled(one, predecessors.get(one), ids)),
  ]
  const id = old?.attributes.id
  const inherits = id !== undefined && !ids.claimed.has(id) && given.attributes['id-ref'] === undefined
  const secrets = { ...secretFor(given, old), ...descriptionFor(given, old) }
  return { ...given, attributes: { ...(inherits && { id }), ...given.attributes, ...secrets }, children }
}

function descriptionFor(given: Element, old: Element | undefined): Element['attributes'] {
  const description = old?.attributes.description
  return description && maskedText(description) === given.attributes.description ? { description } : {}
}

function secretFor(given: Element, old: Element | undefined): Element['attributes'] {
  const { name = 'this recipient', value } = given.attributes
  if (!value?.includes(mask) || value === old?.attributes.value) return {}
  const isSame = old && old.attributes.name === given.attributes.name && maskedValueOf(old) === value
  if (isSame) return { value: old.attributes.value ?? '' }
  throw new ParseError(given, `${name} is masked, and the cluster has no value that fits here: write it out`)
}

/** Pairs children by ever weaker likeness. A weak one must be unambiguous, or a password could end up in the wrong set. */
function predecessorsIn(old: Element | undefined, given: Element, targets: Targets): Map<Element, Element> {
  const found = new Map<Element, Element>()
  const free = new Set(old?.children.filter(one => !references.includes(one.name)))
  function pairBy(likeness: (one: Element) => unknown, most: number): void {
    if (free.size === 0) return
    const candidates = groupedBy(free, likeness)
    const unpaired = given.children.filter(one => !found.has(one))
    for (const [key, ones] of groupedBy(unpaired, likeness)) {
      const others = candidates.get(key) ?? []
      if (others.length !== ones.length || ones.length > most) continue
      for (const [at, other] of others.entries()) {
        found.set(ones[at] as Element, other)
        free.delete(other)
      }
    }
  }
  const rulesOf = (one: Element): string[] => childrenOf(one, 'rule').map(rule => meaningOf(rule, targets, one))
  pairBy(one => one.attributes.id, 1)
  pairBy(one => meaningOf(withMasks(one), targets, given), Infinity)
  pairBy(one => [one.attributes.name, one.attributes.role, one.children.length > 0, rulesOf(one)], 1)
  pairBy(one => one.attributes.name, 1)
  return found
}

function groupedBy(all: Iterable<Element>, likeness: (one: Element) => unknown): Map<string, Element[]> {
  const groups = new Map<string, Element[]>()
  for (const one of all) {
    const key = `${one.name} ${likeness(one)}`
    if (!groups.get(key)?.push(one)) groups.set(key, [one])
  }
  return groups
}
