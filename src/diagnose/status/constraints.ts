import { some } from '../../advise/cib/finding.ts'
import { clearAdvice } from '../../advise/cib/leftovers.ts'
import { readCibOrText } from '../../formats/cib/read-cib-or-text.ts'
import { type Element, within } from '../../formats/cib/xml.ts'
import { isManual, manualEffect } from '../../policy/edits/placement.ts'
import { ofKind, type StatusText, type Trouble, trouble } from './trouble.ts'

const mayHaveLeftover = /cli-(?:ban|prefer|standby)-|drbd-fence-by-handler/
/** A report has a copy of the CIB from each node. */
const mostRead = 8

/** Finds the constraints that a move, a ban or DRBD's fence handler has left in configurations. Never throws. */
export function constraintTroubles(texts: readonly StatusText[]): readonly Trouble[] {
  const candidates = texts.filter(({ text }) => mayHaveLeftover.test(text)).slice(0, mostRead)
  return candidates.flatMap(({ file, text }) => {
    const { root } = readCibOrText(text, file)
    const constraints = (root && within(root, 'configuration', 'constraints'))?.children ?? []
    return constraints.flatMap(one => troubleOf(one, file) ?? [])
  })
}

function troubleOf(constraint: Element, file: string): Trouble | undefined {
  const { id = '', rsc = '' } = constraint.attributes
  const at = { file, line: constraint.line, text: '' }
  const expressions = constraint.children.flatMap(rule => rule.children)
  if (isManual(constraint) && !expressions.some(({ name }) => name === 'date_expression'))
    return trouble(
      'open',
      at,
      `${rsc} ${manualEffect(constraint)}. A move or ban has left that constraint, and it stays until it is cleared.`,
      `unless it is meant to stay, ${clearAdvice(rsc)}`,
    )
  const allowed = expressions.flatMap(({ attributes: { operation, value } }) => (operation === 'ne' && value) || [])
  if (!id.startsWith('drbd-fence-by-handler') || allowed.length === 0) return undefined
  return ofKind(
    'drbd-constraint',
    trouble(
      'open',
      at,
      `${rsc} may be promoted only on ${some(allowed)} (${id}). DRBD's fence handler set that constraint when it lost a peer, and its unfence handler should remove it after the resync.`,
      'drbdadm status; remove the constraint only if all disks are UpToDate, and read the log for why the unfence handler did not',
    ),
  )
}
