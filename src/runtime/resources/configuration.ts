import { calendarOf } from '../../../gen/cluster/calendar.ts'
import type { Cluster } from '../../../gen/cluster/messages.ts'
import { cibFrom } from '../../formats/cib/read-cib.ts'
import { bare, readVerbatim } from '../../formats/cib/verbatim.ts'
import type { Element } from '../../formats/cib/xml.ts'
import { datesIn } from '../../policy/calendar.ts'
import { type Document, documentOf } from '../../policy/document.ts'
import { type Configured, resourcesOf } from '../../policy/resources.ts'
import type { Limitation } from '../../policy/support/limitation.ts'
import { limitationsOf } from '../../policy/support/limitations.ts'
import { withoutRemotes } from '../../policy/support/on-ring.ts'
import { decrypted } from '../../trace/encrypted.ts'

/** The parsed XML of a running cluster. It has the details that the controller omits: parameters, alerts and line numbers. */
interface Configuration {
  /** As it was written, with comments. */
  readonly tree: Element
  readonly document: Document
  /** In the order of `cib.resources`. */
  readonly resources: readonly Configured[]
  readonly limitations: readonly Limitation[]
  readonly hasDates: boolean
}

const cache = new Map<string, Configuration>()
/** Enough for the CIBs before and after a change, in each of two simulated sites. */
const cached = 4

/** Its rules are evaluated at the same time as those of the compiled CIB. */
export function configurationOf({ source, cib }: Cluster): Configuration | undefined {
  const [found, time] = [parsed(source), calendarOf(cib)?.time]
  return found && time ? { ...found, document: { ...found.document, now: time.utc, utcOffset: time.offset } } : found
}

function parsed(source: string): Configuration | undefined {
  const found = cache.get(source) ?? read(source)
  cache.delete(source)
  if (found) cache.set(source, found)
  for (const oldest of cache.keys()) if (cache.size > cached) cache.delete(oldest)
  return found
}

export const treeOf = (source: string): Element | undefined => parsed(source)?.tree

function read(source: string): Configuration | undefined {
  const text = decrypted(source)
  const { root: tree } = readVerbatim(text, 'CIB')
  const { root } = cibFrom({ root: tree && bare(tree), diagnostics: [] }, text, 'CIB')
  if (!tree || !root) return undefined
  const document = documentOf(withoutRemotes(root).root, 0)
  return {
    tree,
    document,
    resources: resourcesOf(document),
    limitations: limitationsOf(root),
    hasDates: datesIn(document).length > 0,
  }
}
