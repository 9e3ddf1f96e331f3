import type { ClosedModel } from '../model/closed.ts'
import type { Orbit } from '../orbits/orbit.ts'
import type { ObservedTemplate, PropertyCache } from '../orbits/property-cache.ts'
import { anywhere } from '../orbits/splits.ts'
import type { Templates } from '../orbits/templates.ts'
import { type Counts, compositions, countsUpTo, partitions } from './counts.ts'
import { type CompletedState, Unproved } from './thread-modular-states.ts'

/** One representative of the local states that a property cannot distinguish. */
type Variant = CompletedState

/** One node of a combination. */
interface PlacedNode {
  readonly role: number
  readonly variant: Variant
  /** The node's block (its connected component of the network), or `anywhere` if it is down. */
  readonly block: number
}

/**
 * Combines local states into global states without an open ring. It takes every subset of nodes that are up and every
 * partition of them into blocks, and gives each node any state that it can have after a complete ring with as many
 * members of each role as its block has. The nodes choose independently, so this is a superset of the reachable states
 * in which properties are evaluated.
 *
 * A ring is open from its installation until its last delivery, and then complete. A role is a class of interchangeable
 * nodes. A template is a local state up to a renaming of nodes, and a bucket is a set of peers that it cannot
 * distinguish. A bucket's signature identifies all that the property can observe about these peers in the template.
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

  /**
   * Yields the combinations, up to differences that the property cannot observe, with each of the monitor states.
   * Throws `Unproved` if there are too many, or if the property reads individual links or can distinguish more about
   * peers than their role and membership.
   */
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
          // If all running nodes are in one block, the network may still be partitioned, with a node that is down on the
          // other side. A property that reads the network must be checked in both cases.
          const needsBoth = reads.network && blocks.length < 2 && placed.some(node => node.block === anywhere)
          for (const monitor of monitors)
            for (const apart of needsBoth ? [false, true] : [false]) yield this.#orbit(placed, monitor, apart)
        }
      }
    if (count === 0 && nodes.length > 0) throw new Unproved('nothing was found')
  }

  /**
   * Indexes states by role and by the members of their ring, and keeps one of those that the property cannot
   * distinguish.
   */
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

  /** Counts the members of a node's ring by role, including the node itself. */
  #membersOf({ template, members }: CompletedState): Counts {
    const { role: own, buckets } = this.#templates.at(template)
    return this.#templates.roles.map((_, role) =>
      members.reduce((sum, count, b) => sum + (this.#roleOf(buckets, b) === role ? count : 0), role === own ? 1 : 0),
    )
  }

  /**
   * Describes the signatures that the property sees for the members and the non-members of each role. Each of these
   * sets must have one signature, because `#bucketsOf` assigns peers to buckets arbitrarily. Throws `Unproved`
   * otherwise.
   */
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

  /** Builds a state with one group for each node. With `apart`, one node that is down gets a block of its own. */
  #orbit(placed: readonly PlacedNode[], monitors: number, apart: boolean): Orbit {
    const next = this.#templates.roles.map(() => 0)
    const nodes = placed.map(({ role }) => {
      const index = next[role] as number
      next[role] = index + 1
      return (this.#templates.roles[role] as Counts)[index] as number
    })
    const separated = apart ? placed.findIndex(node => node.block === anywhere) : -1
    const groups = placed.map(({ variant, block }, i) => ({
      template: variant.template,
      status: 0,
      nodes: [nodes[i] as number],
      block: i === separated ? placed.length : block,
    }))
    return {
      counters: { groups, relation: placed.map((_, i) => this.#bucketsOf(placed, i)) },
      monitors,
      budgets: this.#budgets,
    }
  }

  /**
   * Returns the row of `relation` for the node at index `at`, which gives the bucket in which it has each peer. Each
   * peer takes a free place in a bucket of its role: a member's place if it is in the same block, and a non-member's
   * otherwise.
   */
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

/** Yields every assignment of variants to the nodes of these components, as a multiset for each role and component. */
function* assignments([first, ...others]: readonly Component[]): Generator<readonly PlacedNode[]> {
  if (!first) {
    yield []
    return
  }
  const { members, block, variants } = first
  const roles = members.flatMap((count, role) => (count > 0 ? [{ role, count }] : []))
  const ofRoles = roles.map(({ role, count }) => {
    // A node that is down is indexed as if it were alone in a ring.
    const ring = block === anywhere ? members.map((_, other) => (other === role ? 1 : 0)) : members
    const candidates = variants.get(`${role}: ${ring}`) ?? []
    return [...compositions(count, candidates.length)].map(counts =>
      counts.flatMap((many, v) => Array<PlacedNode>(many).fill({ role, block, variant: candidates[v] as Variant })),
    )
  })
  for (const own of product(ofRoles)) for (const rest of assignments(others)) yield [...own, ...rest]
}

function* product([first, ...others]: readonly (readonly (readonly PlacedNode[])[])[]): Generator<
  readonly PlacedNode[]
> {
  if (!first) {
    yield []
    return
  }
  for (const choice of first) for (const rest of product(others)) yield [...choice, ...rest]
}
