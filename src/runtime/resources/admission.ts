import type { Diagnostic } from '../../core/diagnostic.ts'
import { findingsIn } from '../../formats/cib/read-cib.ts'
import { schemaErrors } from '../../formats/cib/schema/validate.ts'
import { readVerbatim } from '../../formats/cib/verbatim.ts'
import { type Element, within } from '../../formats/cib/xml.ts'
import { type Admission, clusterOf, type Member } from './cluster.ts'

export interface Validation extends Admission {
  /** The CIB that this one replaces. A client passes `unknown`, which leaves schema validation to the node. */
  readonly previous?: Element | 'unknown' | undefined
}

/** Validates and compiles a CIB. Every CIB enters a cluster through this function: the first one, and the result of each change. */
export function admit(
  text: string,
  file: string,
  members: readonly Member[],
  validation: Validation = {},
): ReturnType<typeof clusterOf> {
  const { root, diagnostics } = validation.tree ? { root: validation.tree, diagnostics: [] } : readVerbatim(text, file)
  if (!root) return { cluster: undefined, diagnostics }
  const found = root.name === 'cib' && within(root, 'configuration') ? schemaFindings(root, text, file, validation) : []
  if (found.some(one => one.severity === 'error')) return { cluster: undefined, diagnostics: found }
  const made = clusterOf(text, file, members, { ...validation, tree: root })
  return { ...made, diagnostics: [...found, ...made.diagnostics] }
}

function schemaFindings(root: Element, text: string, file: string, { previous, stored }: Validation): Diagnostic[] {
  const finding = findingsIn(text, file)
  const before = previous === 'unknown' ? undefined : previous
  const errors = previous === 'unknown' ? [] : schemaErrors(root, before)
  return errors.map(({ at, message }) => finding(at, stored ? 'warning' : 'error', 'CB014', message))
}
