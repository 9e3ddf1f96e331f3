import type { Element } from './element.ts'

/** The ids of these elements are references, or in the case of nodes have their own namespace. */
const referring = new Set(['obj_ref', 'resource_ref', 'role', 'node'])

/** Pairs each element that repeats an id with the first element that has this id. */
export function repeatedIds(configuration: Element): readonly (readonly [again: Element, first: Element])[] {
  const seen = new Map<string, Element>()
  const found: [Element, Element][] = []
  function visit(element: Element): void {
    const { id } = element.attributes
    if (id !== undefined && !referring.has(element.name)) {
      const first = seen.get(id)
      if (first) found.push([element, first])
      else seen.set(id, element)
    }
    for (const child of element.children) visit(child)
  }
  visit(configuration)
  return found
}
