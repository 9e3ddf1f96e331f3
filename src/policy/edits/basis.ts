// What a change relies on in the CIB that its author has read. A node can make it in any later CIB that has the same basis.

import { createHash } from 'node:crypto'
import { byKey, type CibObject, keyOf, objectsOf } from '../../formats/cib/crm/objects.ts'
import { printVerbatim } from '../../formats/cib/verbatim.ts'
import type { Element } from '../../formats/cib/xml.ts'
import { authorOf } from './authorship.ts'
import { exposedCopies } from './kept-bans.ts'
import { isState, isStatePair } from './running-state.ts'

/** A digest of all statements, without the running state and the values of agents in those that the change leaves alone. */
export function basisOf(before: Element, after: Element): string {
  const now = byKey(objectsOf(after))
  const hash = createHash('sha256')
  for (const one of objectsOf(before)) {
    const [text, next] = [printVerbatim(one.element), now.get(keyOf(one))]
    const isTouched = !next || (next.element !== one.element && printVerbatim(next.element) !== text)
    hash.update(isTouched ? text : withoutValuesOfAgents(one).map(printVerbatim).join(''))
  }
  // An agent may meanwhile have recorded the state of a copy under a name that the change ends.
  return hash.update(String(exposedCopies(before, after).length)).digest('base64url')
}

/** The set or the statement that an agent has created for its value vanishes with that value. */
function withoutValuesOfAgents(object: CibObject): Element[] {
  const { section, element } = object
  if (section === 'crm_config' && isState(object)) return []
  const visit = (set: Element): Element[] => {
    const children = set.children.flatMap(one =>
      one.name === 'nvpair' && (authorOf(one) || isStatePair(section, set, one)) ? [] : visit(one),
    )
    return children.length === 0 &&
      /_attributes$|^utilization$|^cluster_property_set$/.test(set.name) &&
      !set.attributes['id-ref']
      ? []
      : [{ ...set, children }]
  }
  return visit(element)
}
