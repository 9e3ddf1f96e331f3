import { activeNodeOf, promoted } from '../../../gen/policy/state.ts'
import { failCountOn } from '../../../gen/policy/unpack/failures.ts'
import { stepsOf } from '../../policy/crm-simulate/transition-summary.ts'
import type { Decision } from '../../policy/decide.ts'
import { allPrimitives, hostAt, hostName, lineage, resourceAt } from '../../policy/lookup.ts'
import { longName } from '../../policy/names.ts'

/** A primitive that a transition takes out of service on a node, temporarily or permanently. */
export interface Disruption {
  readonly id: number
  /** The name without the instance number, which may differ between two replays. */
  readonly name: string
  readonly from: number
  /** The first word of its step. */
  readonly what: string
  readonly step: string
}

const harmless = ['Start', 'Promote', 'Reload']

export function disruptionsOf(decision: Decision): readonly Disruption[] {
  const { work } = decision
  return allPrimitives(work).flatMap(id => {
    const from = activeNodeOf(work, id)
    const step = stepsOf(decision, id).find(({ what }) => !harmless.includes(what))
    if (from === null || !step) return []
    const { what, where, blocked } = step
    const resource = resourceAt(work, id)
    const text = `${what} ${longName(resource)} (${where})${blocked ? ' blocked' : ''}`
    return { id, name: resource.name, from, what, step: text }
  })
}

/** A resource that failed on a node and was stopped by an earlier transition, and does not return there. */
export function notReturning(decision: Decision, name: string, node: string): readonly Disruption[] {
  const { work } = decision
  const from = work.hosts.items.findIndex(one => one.name === node)
  const family = allPrimitives(work).filter(id => lineage(work, id).some(one => resourceAt(work, one).name === name))
  if (from < 0 || family.some(id => resourceAt(work, id).place === from)) return []
  const id = family.find(one => activeNodeOf(work, one) === null && failCountOn(work, one, from).count > 0)
  if (id === undefined) return []
  const resource = resourceAt(work, id)
  const to = hostName(work, resource.place)
  const step = to ? `Start ${longName(resource)} (${to}, not ${node})` : `${longName(resource)} stays stopped`
  return [{ id, name: resource.name, from, what: 'Start', step }]
}

/** Whether `after` leaves the resource on its node and in its role. One that failed and was to leave may restart there. */
export function avoids(before: Decision, after: Decision, { id, name, from }: Disruption): boolean {
  const old = resourceAt(before.work, id)
  const mayRestart = old.place !== from && (old.failed || old.active.size === 0)
  const node = hostAt(before.work, from).name
  return allPrimitives(after.work).some(other => {
    const now = resourceAt(after.work, other)
    if (now.name !== name || hostName(after.work, now.place) !== node) return false
    if (old.role === promoted && now.next !== promoted) return false
    return stepsOf(after, other).every(({ what, blocked }) => !blocked && (mayRestart || harmless.includes(what)))
  })
}

/** Whether the resource keeps its node and role in `after`, although it may restart. */
export function stays(before: Decision, after: Decision, { id, name, from }: Disruption): boolean {
  const wasPromoted = resourceAt(before.work, id).role === promoted
  return allPrimitives(after.work).some(other => {
    const { name: its, place, next } = resourceAt(after.work, other)
    return its === name && place === from && (!wasPromoted || next === promoted)
  })
}
