import { oppositesIn } from '../../../gen/policy/constraints/unowned.ts'
import { promoted } from '../../../gen/policy/state.ts'
import { readBoolean } from '../../formats/cib/data-types.ts'
import { readTicketName } from '../../formats/cib/ticket-name.ts'
import type { Element } from '../../formats/cib/xml.ts'
import { type CibFinding, finding, some } from './finding.ts'
import type { Subject } from './subject.ts'

export function ticketFindings(subject: Subject): readonly CibFinding[] {
  return [...lossFindings(subject), ...unownedFindings(subject)]
}

function isUnowned({ name, attributes }: Pick<Element, 'name' | 'attributes'>): boolean {
  return name === 'rsc_ticket' && !readTicketName(attributes.ticket ?? '').owned
}

function unownedFindings(subject: Subject): readonly CibFinding[] {
  const unowned = subject.constraints.filter(isUnowned)
  if (unowned.length === 0) return []
  const lines = unowned.map(one => one.line)
  const names = some(unowned.map(one => one.attributes.ticket ?? ''))
  const harsh = unowned.filter(one => /^(fence|freeze)$/i.test(one.attributes['loss-policy'] ?? ''))
  const both = oppositesIn(subject.input.cib).items.filter(
    ({ waiter, other }) => subject.top(waiter.resource) === subject.top(other.resource),
  )
  return [
    finding('note', 'known', lines, `Only Muster understands ticket ${names}; Pacemaker treats it as never granted.`),
    ...harsh.map(({ line, attributes: a }) =>
      finding(
        'warning',
        'effective',
        [line],
        `loss-policy=${a['loss-policy']} of ${a.id} has no effect: a grant stops or demotes its resources.`,
        'remove loss-policy',
      ),
    ),
    ...[...new Map(both.map(one => [subject.top(one.waiter.resource), one]))].map(([top, { waiter, other }]) =>
      finding(
        'error',
        'consistent',
        subject.lines(top),
        `${top} depends both on owning and on not owning ticket ${waiter.ticket}.`,
        `remove the constraint on not.${waiter.ticket}${[waiter.role, other.role].includes(promoted) ? ': without the ticket, instances run unpromoted' : ''}`,
      ),
    ),
  ]
}

/** Finds ticket dependencies whose resources can outlast the ticket. These are only notes, as `acquire-after` is not in the CIB. */
function lossFindings({ constraints, options }: Subject): readonly CibFinding[] {
  const fencing = readBoolean(options.get('stonith-enabled')?.value ?? 'true') !== false
  const exposed = constraints.filter(
    ({ name, attributes }) =>
      name === 'rsc_ticket' &&
      !isUnowned({ name, attributes }) &&
      !(fencing && attributes['loss-policy']?.toLowerCase() === 'fence'),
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
