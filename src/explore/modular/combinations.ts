import type { ClosedModel } from '../model/closed.ts'
import type { Orbit } from '../orbits/orbit.ts'
import type { ObservedTemplate, PropertyCache } from '../orbits/property-cache.ts'
import { anywhere } from '../orbits/splits.ts'
import type { Templates } from '../orbits/templates.ts'
import { type Counts, compositions, countsUpTo, partitions } from './counts.ts'
import { type CompletedState, Unproved } from './thread-modular-states.ts'

/** Nodes that a property cannot tell apart: those of one component, by one of them, or those that are down. */
type Variant = CompletedState

/** Nodes of one role together. */
interface PlacedNode {
  readonly role: number
  readonly variant: Variant
  /** The component; `anywhere` of who is down. */
  readonly block: number
}

/**
 * All global states that nodes can be put together to when no ring is open: any components of the network, in each of which
 * every node is something that it may be in a ring of just those members.
 */
export class Combinations {
  readonly #templates: Templates
  readonly #completed: readonly CompletedState[]
  readonly #down: readonly number[]
  readonly #budgets: readonly number[]

  constructor(
    templates: Templates,
    completed: Iterable<CompletedState>,
    down: Iterable<number>,
    budgets: readonly number[],
  ) {
    this.#templates = templates
    this.#completed = [...completed]
    this.#down = [...down]
    this.#budgets = budgets
  }

  /** As far as this property can tell them apart. Throws `Unproved` when there are too many, or a node says too much of others. */
  *statesFor(cache: PropertyCache, monitors: readonly number[], { nodes }: ClosedModel): Generator<Orbit> {
    const { roles } = this.#templates
    const { reads } = cache.property
    if (reads.links) throw new Unproved('it depends on connectivity')
    const inRings = this.#variants(cache, this.#completed)
    const down = this.#variants(
      cache,
      this.#down.map(template => ({ template, members: this.#templates.at(template).buckets.map(() => 0) })),
    )
    let count = 0
    for (const up of countsUpTo(roles.map(role => role.length)))
      for (const blocks of partitions(up)) {
        const downCounts = up.map((one, role) => (roles[role] as Counts).length - one)
        const components = [
          ...blocks.map((members, block) => ({ members, block, variants: inRings })),
          { members: downCounts, block: anywhere, variants: down },
        ]
        for (const placed of assignments(components)) {
          count += monitors.length
          if (count > maxStates) throw new Unproved('there are too many combinations of node states')
          // Where all who are up are together, it is for those who are down to tell whether the network is whole.
          const needsBoth = reads.network && blocks.length < 2 && placed.some(node => node.block === anywhere)
          for (const monitor of monitors)
            for (const apart of needsBoth ? [false, true] : [false]) yield this.#orbit(placed, monitor, apart)
        }
      }
    if (count === 0 && nodes.length > 0) throw new Unproved('nothing was found')
  }

  /** One of all that a property cannot tell apart, by role and members of the ring. */
  #variants(cache: PropertyCache, states: readonly CompletedState[]): ReadonlyMap<string, readonly Variant[]> {
    const found = new Map<string, Map<string, Variant>>()
    for (const state of states) {
      const { role } = this.#templates.at(state.template)
      const members = this.#membersOf(state)
      const ringKey = `${role}: ${members}`
      const variants = found.get(ringKey) ?? new Map<string, Variant>()
      found.set(ringKey, variants)
      const key = `${cache.observe(state.template).id} ${this.#peerSignatures(cache.observe(state.template), state)}`
      if (!variants.has(key)) variants.set(key, state)
    }
    return new Map([...found].map(([ringKey, variants]) => [ringKey, [...variants.values()]]))
  }

  /** By role, the members of the ring of such a node. */
  #membersOf({ template, members }: CompletedState): Counts {
    const { role: own, buckets } = this.#templates.at(template)
    return this.#templates.roles.map((_, role) =>
      members.reduce((sum, count, b) => sum + (this.#roleOf(buckets, b) === role ? count : 0), role === own ? 1 : 0),
    )
  }

  /** What it says of members and of others, by role: one thing of each, so that it does not matter who is who. */
  #peerSignatures({ signatures }: ObservedTemplate, { template, members }: CompletedState): string {
    const { buckets } = this.#templates.at(template)
    const bySide = new Map<string, number>()
    for (const [b, bucket] of buckets.entries()) {
      if (b === 0) continue
      const count = members[b] as number
      for (const [side, size] of [
        ['in', count],
        ['out', bucket.length - count],
      ] as const) {
        if (size === 0) continue
        const key = `${side} ${this.#roleOf(buckets, b)}`
        const previous = bySide.get(key)
        if (previous !== undefined && previous !== signatures[b])
          throw new Unproved("a node's state distinguishes between its peers")
        bySide.set(key, signatures[b] as number)
      }
    }
    return [...bySide].sort(([a], [b]) => (a < b ? -1 : 1)).join()
  }

  #roleOf(buckets: readonly Counts[], bucket: number): number {
    return this.#templates.roleOf[buckets[bucket]?.[0] as number] as number
  }

  /** `apart`: somebody who is down is in another component than who is up. */
  #orbit(placed: readonly PlacedNode[], monitors: number, apart: boolean): Orbit {
    const next = this.#templates.roles.map(() => 0)
    const nodes = placed.map(({ role }) => {
      const index = next[role] as number
      next[role] = index + 1
      return (this.#templates.roles[role] as Counts)[index] as number
    })
    const separated = apart ? placed.findIndex(node => node.block === anywhere) : -1
    const groups = placed.map(({ variant, block }, i) => ({
      ...{ template: variant.template, status: 0, nodes: [nodes[i] as number] },
      block: i === separated ? placed.length : block,
    }))
    return {
      counters: { groups, relation: placed.map((_, i) => this.#bucketsOf(placed, i)) },
      monitors,
      budgets: this.#budgets,
    }
  }

  /** In which bucket of one of them each other is. */
  #bucketsOf(placed: readonly PlacedNode[], at: number): readonly number[] {
    const { variant, block } = placed[at] as PlacedNode
    const { buckets } = this.#templates.at(variant.template)
    const inside = [...variant.members]
    const outside = buckets.map((one, b) => (b === 0 ? 0 : one.length - (inside[b] as number)))
    return placed.map((other, i) => {
      if (i === at) return -1
      const available = other.block === block && block !== anywhere ? inside : outside
      const bucket = available.findIndex((count, b) => count > 0 && this.#roleOf(buckets, b) === other.role)
      available[bucket] = (available[bucket] as number) - 1
      return bucket
    })
  }
}

const maxStates = 50_000

interface Component {
  readonly members: Counts
  readonly block: number
  readonly variants: ReadonlyMap<string, readonly Variant[]>
}

/** Every choice of what the nodes of these places are; of nodes of one role in one place it does not matter which is which. */
function* assignments([first, ...others]: readonly Component[]): Generator<readonly PlacedNode[]> {
  if (!first) {
    yield []
    return
  }
  const { members, block, variants } = first
  const roles = members.flatMap((count, role) => (count > 0 ? [{ role, count }] : []))
  const ofRoles = roles.map(({ role, count }) => {
    // Who is down is in a ring with nobody.
    const ring = block === anywhere ? members.map((_, other) => (other === role ? 1 : 0)) : members
    const candidates = variants.get(`${role}: ${ring}`) ?? []
    return [...compositions(count, candidates.length)].map(counts =>
      counts.flatMap((many, v) => Array<PlacedNode>(many).fill({ role, block, variant: candidates[v] as Variant })),
    )
  })
  for (const own of product(ofRoles)) for (const rest of assignments(others)) yield [...own, ...rest]
}

function* product(
  [first, ...others]: readonly (readonly (readonly PlacedNode[])[])[],
): Generator<readonly PlacedNode[]> {
  if (!first) {
    yield []
    return
  }
  for (const choice of first) for (const rest of product(others)) yield [...choice, ...rest]
}
