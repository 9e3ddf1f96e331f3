import type { Element } from '../../formats/cib/xml.ts'
import { limitationsOf } from '../../policy/support/limitations.ts'
import { type CibFinding, finding } from './finding.ts'

const maxNamed = 3

/** The verdict is about the cluster under Pacemaker, so this is a single note. */
export function unsupportedFindings(root: Element): readonly CibFinding[] {
  const unsafe = limitationsOf(root).filter(one => one.unsafe)
  if (unsafe.length === 0) return []
  const messages = [...new Set(unsafe.map(one => one.message))]
  const more = messages.length > maxNamed ? `; and ${messages.length - maxNamed} more` : ''
  const meaning = `Muster nodes would refuse this CIB: ${messages.slice(0, maxNamed).join('; ')}${more}.`
  return [finding('note', 'supported', [...new Set(unsafe.map(one => one.at.line))], meaning)]
}
