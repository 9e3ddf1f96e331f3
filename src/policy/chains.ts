import type { Cib } from '../../gen/policy/cib.ts'
import type { Document } from './document.ts'
import { Intractable } from './intractable.ts'

/** `depth` counts the scheduler's nested calls: three for each colocation, and one for each member of a group in the chain. */
const limits = { chains: 1_000_000, depth: 900 }

/**
 * Throws `Intractable` if the chains of colocations are too many or too long. Like Pacemaker, the scheduler propagates scores along
 * every chain, and n resources that all avoid each other form 2ⁿ chains.
 */
export function checkChains({ resources, constraints }: Cib, document: Document): void {
  const topOf = (at: number): number => {
    const parent = resources.at(at)?.parent ?? null
    return parent === null ? at : topOf(parent)
  }
  const dependents = new Map<number, { readonly name: string; readonly resource: number }[]>()
  for (const one of constraints) {
    if (one.kind !== 'Together' || one._1.score === 0) continue
    const primary = topOf(one._1.primary.resource)
    if (!dependents.has(primary)) dependents.set(primary, [])
    dependents.get(primary)?.push({ name: one._1.name, resource: topOf(one._1.dependent.resource) })
  }
  const onPath = new Set<number>()
  let chains = 0
  const refuse = (id: string, why: string) =>
    new Intractable(`line ${document.byId(id)?.line ?? 1}: with ${id}, ${why}`)
  const follow = (at: number, by: string, above: number): void => {
    const depth = above + 3 + (resources.at(at)?.members.size ?? 0)
    if (depth > limits.depth) throw refuse(by, 'the chain of dependent resources is too long')
    if (++chains > limits.chains)
      throw refuse(
        by,
        `colocations form more than ${limits.chains} chains; use utilization to keep many resources apart`,
      )
    onPath.add(at)
    for (const { name, resource } of dependents.get(at) ?? []) if (!onPath.has(resource)) follow(resource, name, depth)
    onPath.delete(at)
  }
  for (const [at, { name, sort }] of resources.items.entries())
    if (sort === 'Group' || dependents.has(at)) follow(at, name, 0)
}
