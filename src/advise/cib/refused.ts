import { repeatedIds } from '../../formats/cib/repeated-ids.ts'
import type { Document } from '../../policy/document.ts'
import { type CibFinding, finding } from './finding.ts'

/** Finds duplicate ids, for which Pacemaker rejects a configuration. */
export function refusedFindings({ configuration }: Document): readonly CibFinding[] {
  return (configuration ? repeatedIds(configuration) : []).map(([{ attributes, line }, first]) => {
    const meaning = `Pacemaker rejects this CIB: id ${attributes.id} is already used on line ${first.line}.`
    return finding('error', 'valid', [line, first.line], meaning, 'rename one of them')
  })
}
