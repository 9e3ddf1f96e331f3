import { withNeededSchema } from '../../formats/cib/schema/versions.ts'
import { assignIds } from '../../formats/cib/text/elements.ts'
import { isElement, printVerbatim } from '../../formats/cib/verbatim.ts'
import { type Element, within } from '../../formats/cib/xml.ts'

/** Gives the new elements of an edited CIB their ids, and the CIB a schema that has them. Returns `before` if nothing has changed. */
export function fitted(edited: Element, before: Element): Element {
  if (printVerbatim(edited) === printVerbatim(before)) return before
  const root = structuredClone(edited)
  assignIds(within(root, 'configuration')?.children.filter(isElement) ?? [])
  return withNeededSchema(root)
}
