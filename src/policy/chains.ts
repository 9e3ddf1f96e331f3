import type { Cib } from '../../gen/policy/cib.ts'
import { tags } from '../../gen/tags.ts'
import type { Document } from './document.ts'
import { Intractable } from './intractable.ts'

/** `depth` counts the scheduler's nested calls: three for each colocation, and one for each member of a group in the chain. */
const limits = { chains: 1_000_000, depth: 900 }

export interface Chains {
  /** The number of primitives at the ends of all chains. */
  readonly links: number
  /** The colocation that ends the most chains. */
  readonly busiest: string | undefined
  /** The colocation or group at which the count was abandoned. */
  readonly excess?: { readonly id: string; readonly why: string } | undefined
}

/**
 * Counts the chains of colocations. Like Pacemaker, the scheduler propagates scores along every chain, and n resources that all avoid
 * each other form 2ⁿ chains. None can be skipped for its small weight, since a contribution is rounded away from zero.
 */
export function chainsOf({ resources, constraints }: Cib): Chains {
  const topOf = (at: number): number => {
    const parent = resources.at(at)?.parent ?? null
    return parent === null ? at : topOf(parent)
  }
  const dependents = new Map<number, { readonly name: string; readonly resource: number; ends: number }[]>()
  for (const one of constraints) {
    if (one.kind !== tags.RscColocation || one._1.score === 0) continue
    const primary = topOf(one._1.primary.resource)
    if (!dependents.has(primary)) dependents.set(primary, [])
    dependents.get(primary)?.push({ name: one._1.name, resource: topOf(one._1.dependent.resource), ends: 0 })
  }
  const onPath = new Set<number>()
  let [chains, links] = [0, 0]
  let excess: Chains['excess']
  const follow = (at: number, id: string, above: number): void => {
    const members = resources.at(at)?.members.size ?? 0
    const depth = above + 3 + members
    links += Math.max(1, members)
    if (depth > limits.depth)
      excess ??= {
        id,
        why: 'the chain of dependent resources is too long; colocate them with one resource instead of each other',
      }
    if (++chains > limits.chains)
      excess ??= {
        id,
        why: `colocations form more than ${limits.chains} chains; use utilization to keep many resources apart`,
      }
    onPath.add(at)
    for (const one of dependents.get(at) ?? []) {
      if (excess || onPath.has(one.resource)) continue
      one.ends++
      follow(one.resource, one.name, depth)
    }
    onPath.delete(at)
  }
  for (const [at, { name, sort }] of resources.items.entries())
    if (sort === 'Group' || dependents.has(at)) follow(at, name, 0)
  return { links, excess, busiest: [...dependents.values()].flat().sort((a, b) => b.ends - a.ends)[0]?.name }
}

/** Throws `Intractable` if the chains are too many or too long for any use of the scheduler. */
export function checkChains(cib: Cib, document: Document): void {
  const { excess } = chainsOf(cib)
  if (excess) throw new Intractable(`line ${document.byId(excess.id)?.line ?? 1}: with ${excess.id}, ${excess.why}`)
}
