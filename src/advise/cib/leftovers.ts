import { shellWord } from '../../core/shell.ts'
import type { Element } from '../../formats/cib/xml.ts'
import { isManual, manualEffect } from '../../policy/edits/placement.ts'
import { type CibFinding, finding } from './finding.ts'
import { edgesOf } from './graph.ts'
import type { Subject } from './subject.ts'

/** Finds constraints left by `move` and `ban`, which persist until an operator clears them. */
export function leftoverFindings({ constraints }: Subject): readonly CibFinding[] {
  const lasting = constraints.filter(
    one => isManual(one) && !expressionsOf(one).some(each => each.name === 'date_expression'),
  )
  return [...edgesOf(lasting.map(one => [one.attributes.rsc ?? '', one] as const))].map(([rsc, all]) =>
    finding(
      'warning',
      'cleared',
      all.map(one => one.line),
      `Left over from a move or ban: ${rsc} ${all.map(manualEffect).join(' and ')}.`,
      `${clearAdvice(rsc)}; if it is meant to stay, give it another id`,
    ),
  )
}

export function clearAdvice(resource: string): string {
  return `run pcs resource clear ${shellWord(resource)} (or crm resource clear)`
}

function expressionsOf({ children }: Element): readonly Element[] {
  return children.flatMap(rule => rule.children)
}
