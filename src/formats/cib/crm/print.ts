import { ParseError } from '../text/words.ts'
import { bare, element, printVerbatim } from '../verbatim.ts'
import { childrenOf, type Element } from '../xml.ts'
import { mask, withMasks } from './masks.ts'
import { essenceOf, meaningOf, type Targets, targetsIn } from './meaning.ts'
import { byKey, type CibObject } from './objects.ts'
import { readStatement } from './read.ts'
import { exactStatementsOf } from './statements.ts'
import { linesOf } from './syntax.ts'

export type Secrets = 'masked' | 'shown'

export function printObjects(objects: readonly CibObject[], secrets: Secrets): string {
  return [...statementsFor(objects, secrets).values()].map(lines => `${continued(lines)}\n`).join('')
}

/** The lines of each object's statement, by its key. As in crmsh, an object that the syntax cannot express is printed as XML. */
export function statementsFor(
  given: readonly CibObject[],
  secrets: Secrets,
  targets: Targets = targetsIn(given),
): Map<string, readonly string[]> {
  const objects = byKey(secrets === 'shown' ? given : given.map(one => ({ ...one, element: withMasks(one.element) })))
  const statements = new Map<string, readonly string[]>()
  for (const [key, one] of objects) {
    const lines = linesOf({ ...one, element: essenceOf(one.element, targets) })
    statements.set(key, expresses(lines, one.element, targets) ? lines : xmlLines(one.section, one.element))
  }
  return statements
}

function continued(lines: readonly string[]): string {
  return lines.join(' \\\n  ')
}

/** Whether reading the lines gives the object back. */
function expresses(lines: readonly string[], one: Element, targets: Targets): boolean {
  // Only their ids distinguish masked recipients.
  if (childrenOf(one, 'recipient').filter(to => to.attributes.value?.includes(mask)).length > 1) return false
  if (lines.some(line => /\p{Cc}/u.test(line))) return false
  try {
    const [read] = exactStatementsOf(continued(lines)).flatMap(statement => readStatement(statement))
    return read !== undefined && meaningOf(read.element, targets) === meaningOf(one, targets)
  } catch (error) {
    if (error instanceof ParseError) return false
    throw error
  }
}

/** crmsh would collapse the white space within a value, unless that is escaped. */
function xmlLines(section: string, one: Element): string[] {
  const xml = printVerbatim(bare(section.endsWith('_defaults') ? element(section, {}, [one]) : one))
  const escaped = (value: string): string => value.replace(/(?<= ) |[^\S ]|\p{Cc}/gu, c => `&#${c.charCodeAt(0)};`)
  return `xml ${xml.replace(/"[^"]*"/g, escaped).trimEnd()}`.split(/\n(?: {2})?/)
}
