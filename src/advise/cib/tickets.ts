import { readTruth } from '../../formats/cib/readings.ts'
import { type CibFinding, finding, some } from './finding.ts'
import type { Subject } from './subject.ts'

/** Ticket dependencies whose resources can outlast the loss of the ticket. Only notes: `acquire-after` is not in the CIB. */
export function ticketFindings({ constraints, options }: Subject): readonly CibFinding[] {
  const fencing = readTruth(options.get('stonith-enabled')?.value ?? 'true') !== false
  const exposed = constraints.filter(
    ({ name, attributes }) =>
      name === 'rsc_ticket' && !(fencing && attributes['loss-policy']?.toLowerCase() === 'fence'),
  )
  return [true, false].flatMap(frozen => {
    const found = exposed.filter(one => (one.attributes['loss-policy']?.toLowerCase() === 'freeze') === frozen)
    if (found.length === 0) return []
    const tickets = some(found.map(one => one.attributes.ticket ?? ''))
    const cause = frozen ? 'loss-policy=freeze' : "a stop or demote that fails or outlasts booth's acquire-after"
    return finding(
      'note',
      'oneSite',
      found.map(one => one.line),
      `If this site loses ticket ${tickets} involuntarily, ${cause} leaves resources active at two sites.`,
      `set loss-policy=fence${fencing ? '' : ' and stonith-enabled=true'}, with an acquire-after longer than fencing takes`,
    )
  })
}
