import { resolveEntry } from '../../../gen/policy/constraints/configured.ts'
import { unpackLocation } from '../../../gen/policy/constraints/locations.ts'
import { promoted, topOf } from '../../../gen/policy/state.ts'
import { alter } from '../../core/ops.ts'
import { readBoolean } from '../../formats/cib/data-types.ts'
import { childrenOf, within } from '../../formats/cib/xml.ts'
import { hostAt, resourceAt } from '../../policy/lookup.ts'
import type { View } from './status-view.ts'

/** A negative score that a location constraint gives a node. */
export interface Ban {
  readonly id: string
  readonly resource: string
  readonly node: string
  readonly score: number
  readonly promotedOnly: boolean
}

export interface TicketState {
  readonly id: string
  readonly status: 'granted' | 'revoked'
  readonly standby: boolean
}

/** Rules are evaluated. As in Pacemaker, the last constraint comes first, and a selection of nodes does not apply. */
export function bansOf({ work, scope, banPrefix }: View): readonly Ban[] {
  return work.cib.constraints.items.toReversed().flatMap(constraint => {
    if (constraint.kind !== 'Places' || !constraint._1.name.startsWith(banPrefix)) return []
    const id = resolveEntry(work, constraint._1.resource)
    if (id === null || ![id, topOf(work, id)].some(one => scope.names(resourceAt(work, one).name))) return []
    const location = unpackLocation(work, alter(constraint._1, { resource: id })).locations.items.at(-1)
    const common = { id: constraint._1.name, resource: resourceAt(work, id).name }
    return (location?.scores.items ?? []).flatMap((score, host) =>
      score !== null && score < 0
        ? { ...common, node: hostAt(work, host).name, score, promotedOnly: location?.role === promoted }
        : [],
    )
  })
}

/** The tickets that have a state, and those that only a constraint names. */
export function ticketsOf({ input: { document } }: View): readonly TicketState[] {
  const named = childrenOf(within(document.configuration, 'constraints'), 'rsc_ticket').map(
    one => one.attributes.ticket,
  )
  const states = childrenOf(within(document.status, 'tickets'), 'ticket_state').map(one => one.attributes)
  return [...new Set([...states.map(one => one.id), ...named])].map((id = '') => {
    const { granted = '', standby = '' } = states.find(one => one.id === id) ?? {}
    return { id, status: readBoolean(granted) ? 'granted' : 'revoked', standby: readBoolean(standby) === true }
  })
}
