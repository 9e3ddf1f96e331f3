import { readScore } from '../../formats/cib/readings.ts'
import type { Element } from '../../formats/cib/xml.ts'
import { type CibFinding, finding } from './finding.ts'
import { edgesOf } from './linked.ts'
import type { Subject } from './subject.ts'

/** `move` and `ban` write constraints that stay until somebody clears them. */
export function leftoverFindings({ constraints }: Subject): readonly CibFinding[] {
  const lasting = constraints.filter(
    one => isLeftover(one) && !expressionsOf(one).some(each => each.name === 'date_expression'),
  )
  return [...edgesOf(lasting.map(one => [one.attributes.rsc ?? '', one] as const))].map(([rsc, all]) =>
    finding(
      'warning',
      'cleared',
      all.map(one => one.line),
      `Left over from a move or ban: ${rsc} ${all.map(effectOf).join(' and ')}.`,
      `${clearing(rsc)}; if it is meant to stay, give it another id`,
    ),
  )
}

export function isLeftover({ name, attributes: { id = '' } }: Element): boolean {
  return name === 'rsc_location' && /^cli-(ban|prefer|standby)-/.test(id)
}

export function clearing(resource: string): string {
  return `run pcs resource clear ${resource} (or crm resource clear)`
}

function expressionsOf({ children }: Element): readonly Element[] {
  return children.flatMap(rule => rule.children)
}

function effectOf(element: Element): string {
  const { id = '', node, score = '', role = '' } = element.attributes
  const where = node ?? expressionsOf(element).find(one => one.attributes.value)?.attributes.value ?? 'one node'
  if (id.startsWith('cli-prefer') && (readScore(score) ?? 0) >= 0) return `prefers ${where} (${id})`
  return `may not ${/^(master|promoted)$/i.test(role) ? 'be promoted' : 'run'} on ${where} (${id})`
}
