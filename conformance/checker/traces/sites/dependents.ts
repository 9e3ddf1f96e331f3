import type { Cib } from '../../../../gen/policy/cib.ts'
import { promoted as promotedRole, unpromoted } from '../../../../gen/policy/state.ts'
import { tags } from '../../../../gen/tags.ts'

/** A role of a primitive that a site must end when it loses one of these tickets. */
export interface Dependent {
  readonly resource: string
  readonly promoted: boolean
  readonly tickets: readonly string[]
}

type Dependents = ReadonlyMap<string, readonly Dependent[]>

const known = new WeakMap<object, Dependents>()
const maxDepth = 8

/** By the name of the primitive. With `loss-policy=freeze` a resource may stay, and with `demote` it may stay unpromoted. */
export function dependentsIn(cib: Cib): Dependents {
  const found = known.get(cib.constraints) ?? read(cib)
  known.set(cib.constraints, found)
  return found
}

function read({ constraints, resources }: Cib): Dependents {
  const needs = constraints.items
    .flatMap(one => (one.kind === tags.RscTicket ? [one._1] : []))
    .filter(one => one.loss !== 'freeze' && one.role !== unpromoted)
  const dependents = new Map<string, Dependent[]>()
  for (const [index, { name, sort }] of needs.length > 0 ? resources.items.entries() : []) {
    if (sort !== 'Primitive') continue
    const lineage: number[] = []
    for (let at: number | null = index; at !== null && lineage.push(at) < maxDepth;)
      at = resources.at(at)?.parent ?? null
    const own = needs.filter(one => lineage.includes(one.resource))
    for (const promoted of [false, true]) {
      const tickets = own.filter(one => (one.role === promotedRole || one.loss === 'demote') === promoted)
      const dependent = { resource: name, promoted, tickets: tickets.map(one => one.ticket) }
      if (tickets.length > 0) dependents.set(name, [...(dependents.get(name) ?? []), dependent])
    }
  }
  return dependents
}
