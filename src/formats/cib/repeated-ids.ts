import type { Element } from './element.ts'

/** Elements that name another by its id, and nodes, whose ids are of their own. */
const referring = new Set(['obj_ref', 'resource_ref', 'role', 'node'])

/** Each element whose id an earlier one has, with that one. */
export function repeatedIds(configuration: Element): readonly (readonly [again: Element, first: Element])[] {
  const seen = new Map<string, Element>()
  const found: [Element, Element][] = []
  function look(element: Element): void {
    const { id } = element.attributes
    if (id !== undefined && !referring.has(element.name)) {
      const first = seen.get(id)
      if (first) found.push([element, first])
      else seen.set(id, element)
    }
    for (const child of element.children) look(child)
  }
  look(configuration)
  return found
}
