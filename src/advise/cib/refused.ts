import type { Element } from '../../formats/cib/xml.ts'
import type { Document } from '../../policy/document.ts'
import { type CibFinding, finding } from './finding.ts'

/** Elements that name another by its id, and nodes, whose ids are of their own. */
const others = new Set(['obj_ref', 'resource_ref', 'role', 'node'])

/** Ids are unique in a configuration: with the same one twice Pacemaker does not take it. */
export function refusedFindings({ configuration }: Document): readonly CibFinding[] {
  const seen = new Map<string, number>()
  const found: CibFinding[] = []
  const look = ({ name, attributes: { id }, line, children }: Element) => {
    if (id !== undefined && !others.has(name)) {
      const before = seen.get(id)
      const meaning = `Pacemaker rejects this CIB: id ${id} is already used on line ${before}.`
      if (before === undefined) seen.set(id, line)
      else found.push(finding('error', 'valid', [line, before], meaning, 'rename one of them'))
    }
    for (const child of children) look(child)
  }
  if (configuration) look(configuration)
  return found
}
