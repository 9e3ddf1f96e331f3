import type { ClosedModel } from '../model/closed.ts'
import type { Orbit } from '../orbits/successors.ts'
import { anywhere } from '../orbits/splits.ts'
import type { Templates } from '../orbits/templates.ts'
import type { Seen, Verdicts } from '../orbits/property-cache.ts'
import { type Counts, choices, partitions, shares } from './counts.ts'
import { type Ended, Unproved } from './thread-modular-states.ts'

/** Nodes that a property cannot tell apart: those of one component, by one of them, or those that are down. */
type Variant = Ended

/** Nodes of one role together. */
interface Some {
  readonly role: number
  readonly variant: Variant
  /** The component; `anywhere` of who is down. */
  readonly block: number
}

/**
 * All global states that nodes can be put together to when no ring is open: any components of the network, in each of which
 * every node is something that it may be in a ring of just those members.
 */
export class Arrangements {
  readonly #templates: Templates
  readonly #ended: readonly Ended[]
  readonly #down: readonly number[]
  readonly #left: readonly number[]

  constructor(templates: Templates, ended: Iterable<Ended>, down: Iterable<number>, left: readonly number[]) {
    this.#templates = templates
    this.#ended = [...ended]
    this.#down = [...down]
    this.#left = left
  }

  /** As far as this property can tell them apart. Throws `Unproved` when there are too many, or a node says too much of others. */
  *seenBy(verdicts: Verdicts, monitors: readonly number[], { nodes }: ClosedModel): Generator<Orbit> {
    const { roles } = this.#templates
    const { reads } = verdicts.property
    if (reads.links) throw new Unproved('it depends on connectivity')
    const inRings = this.#variants(verdicts, this.#ended)
    const down = this.#variants(
      verdicts,
      this.#down.map(kind => ({ kind, members: this.#templates.at(kind).buckets.map(() => 0) })),
    )
    let count = 0
    for (const up of choices(roles.map(one => one.length)))
      for (const blocks of partitions(up)) {
        const away = up.map((one, role) => (roles[role] as Counts).length - one)
        const groups = [
          ...blocks.map((members, block) => ({ members, block, variants: inRings })),
          { members: away, block: anywhere, variants: down },
        ]
        for (const all of picks(groups)) {
          count += monitors.length
          if (count > mostStates) throw new Unproved('there are too many combinations of node states')
          // Where all who are up are together, it is for those who are down to tell whether the network is whole.
          const isEither = reads.network && blocks.length < 2 && all.some(one => one.block === anywhere)
          for (const monitor of monitors)
            for (const apart of isEither ? [false, true] : [false]) yield this.#orbit(all, monitor, apart)
        }
      }
    if (count === 0 && nodes.length > 0) throw new Unproved('nothing was found')
  }

  /** One of all that a property cannot tell apart, by role and members of the ring. */
  #variants(verdicts: Verdicts, all: readonly Ended[]): ReadonlyMap<string, readonly Variant[]> {
    const found = new Map<string, Map<string, Variant>>()
    for (const one of all) {
      const { role } = this.#templates.at(one.kind)
      const members = this.#membersOf(one)
      const place = `${role}: ${members}`
      const known = found.get(place) ?? new Map<string, Variant>()
      found.set(place, known)
      const name = `${verdicts.see(one.kind).kind} ${this.#saysOf(verdicts.see(one.kind), one)}`
      if (!known.has(name)) known.set(name, one)
    }
    return new Map([...found].map(([place, variants]) => [place, [...variants.values()]]))
  }

  /** By role, the members of the ring of such a node. */
  #membersOf({ kind, members }: Ended): Counts {
    const { role: own, buckets } = this.#templates.at(kind)
    return this.#templates.roles.map((_, role) =>
      members.reduce((sum, count, b) => sum + (this.#roleOf(buckets, b) === role ? count : 0), role === own ? 1 : 0),
    )
  }

  /** What it says of members and of others, by role: one thing of each, so that it does not matter who is who. */
  #saysOf({ marks }: Seen, { kind, members }: Ended): string {
    const { buckets } = this.#templates.at(kind)
    const said = new Map<string, number>()
    for (const [b, all] of buckets.entries()) {
      if (b === 0) continue
      const count = members[b] as number
      for (const [who, some] of [
        ['in', count],
        ['out', all.length - count],
      ] as const) {
        if (some === 0) continue
        const name = `${who} ${this.#roleOf(buckets, b)}`
        const known = said.get(name)
        if (known !== undefined && known !== marks[b])
          throw new Unproved("a node's state distinguishes between its peers")
        said.set(name, marks[b] as number)
      }
    }
    return [...said].sort(([a], [b]) => (a < b ? -1 : 1)).join()
  }

  #roleOf(buckets: readonly Counts[], bucket: number): number {
    return this.#templates.roleOf[buckets[bucket]?.[0] as number] as number
  }

  /** `apart`: somebody who is down is in another component than who is up. */
  #orbit(all: readonly Some[], monitors: number, apart: boolean): Orbit {
    const next = this.#templates.roles.map(() => 0)
    const nodes = all.map(({ role }) => {
      const place = next[role] as number
      next[role] = place + 1
      return (this.#templates.roles[role] as Counts)[place] as number
    })
    const lost = apart ? all.findIndex(one => one.block === anywhere) : -1
    const groups = all.map(({ variant, block }, i) => ({
      ...{ kind: variant.kind, open: 0, who: [nodes[i] as number] },
      block: i === lost ? all.length : block,
    }))
    return { crowd: { groups, of: all.map((_, i) => this.#bucketsOf(all, i)) }, monitors, left: this.#left }
  }

  /** In which bucket of one of them each other is. */
  #bucketsOf(all: readonly Some[], at: number): readonly number[] {
    const { variant, block } = all[at] as Some
    const { buckets } = this.#templates.at(variant.kind)
    const inside = [...variant.members]
    const outside = buckets.map((one, b) => (b === 0 ? 0 : one.length - (inside[b] as number)))
    return all.map((other, i) => {
      if (i === at) return -1
      const left = other.block === block && block !== anywhere ? inside : outside
      const bucket = left.findIndex((count, b) => count > 0 && this.#roleOf(buckets, b) === other.role)
      left[bucket] = (left[bucket] as number) - 1
      return bucket
    })
  }
}

const mostStates = 50_000

interface Place {
  readonly members: Counts
  readonly block: number
  readonly variants: ReadonlyMap<string, readonly Variant[]>
}

/** Every choice of what the nodes of these places are; of nodes of one role in one place it does not matter which is which. */
function* picks([first, ...others]: readonly Place[]): Generator<readonly Some[]> {
  if (!first) {
    yield []
    return
  }
  const { members, block, variants } = first
  const roles = members.flatMap((count, role) => (count > 0 ? [{ role, count }] : []))
  const ofRoles = roles.map(({ role, count }) => {
    // Who is down is in a ring with nobody.
    const ring = block === anywhere ? members.map((_, other) => (other === role ? 1 : 0)) : members
    const all = variants.get(`${role}: ${ring}`) ?? []
    return [...shares(count, all.length)].map(counts =>
      counts.flatMap((many, v) => Array<Some>(many).fill({ role, block, variant: all[v] as Variant })),
    )
  })
  for (const own of combined(ofRoles)) for (const rest of picks(others)) yield [...own, ...rest]
}

function* combined([first, ...others]: readonly (readonly (readonly Some[])[])[]): Generator<readonly Some[]> {
  if (!first) {
    yield []
    return
  }
  for (const one of first) for (const rest of combined(others)) yield [...one, ...rest]
}
