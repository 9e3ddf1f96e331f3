import type { Random } from '../../../src/core/random.ts'
import type { Setup as RingSetup } from '../../lab/ring.ts'

/** A cluster, its quorum options, and the faults and commands that are applied to it. */
export interface Scenario {
  /** Node ids, ascending from 1. The nodes in `muster` run Muster, and the others corosync. */
  readonly nodes: readonly number[]
  readonly muster: readonly number[]
  readonly setup: Setup
  /** The nodes are compared with the model after each step that has no `nextAfterMs`. */
  readonly steps: readonly Step[]
}

export type Setup = Required<Omit<RingSetup, 'listed'>>

/** With `nextAfterMs`, the next step follows after that delay, without waiting for the rings to settle. */
export type Step = { readonly nextAfterMs?: number } /** Only nodes of one group reach each other. */ & (
  | { readonly kind: 'cut'; readonly groups: readonly (readonly number[])[] }
  | { readonly kind: 'heal' }
  | { readonly kind: 'start'; readonly nodes: readonly number[] }
  | { readonly kind: 'kill' | 'leave'; readonly node: number }
  /** corosync.conf changes, and `at` and the nodes that it reaches reload it. */
  | { readonly kind: 'reload'; readonly at: number; readonly setup: Setup }
  /** corosync-quorumtool -e, and -v for a node. */
  | { readonly kind: 'expect'; readonly at: number; readonly votes: number }
  | { readonly kind: 'revote'; readonly at: number; readonly node: number; readonly votes: number }
  /** Cancels wait_for_all (quorum.cancel_wait_for_all in cmap_keys(7)). */
  | { readonly kind: 'release'; readonly at: number }
)

/** last_man_standing_window of every scenario, in milliseconds. */
export const lmsWindow = 1500

const maxNodes = 7
const maxSteps = 8

/** Generates a scenario from a random stream. If `mixed`, at least one node runs Muster and at least one corosync. */
export function generateScenario(chance: Random, mixed: boolean): Scenario {
  const size = chance.pick([2, 3, 3, 4, 4, 5, 5, 6, maxNodes])
  const nodes = Array.from({ length: size }, (_, i) => i + 1)
  const muster = mixed ? shuffled(chance, nodes).slice(0, chance.between(1, size - 1)) : []
  const setup = randomSetup(chance, nodes)
  const generator = new StepGenerator(chance, nodes, setup)
  const steps: Step[] = generator.boot()
  for (let left = chance.between(2, maxSteps) - steps.length; left > 0; left--) steps.push(generator.step())
  return { nodes, muster: muster.sort((a, b) => a - b), setup, steps: withOverlaps(chance, steps) }
}

/** Makes some faults follow each other before the rings have settled. Operators' commands never overlap with other steps. */
function withOverlaps(chance: Random, steps: readonly Step[]): Step[] {
  const operatorSteps = ['reload', 'expect', 'revote', 'release']
  return steps.map((step, i) => {
    const next = steps[i + 1]
    const mayOverlap = next && !operatorSteps.includes(step.kind) && !operatorSteps.includes(next.kind)
    return mayOverlap && chance.chance(0.25) ? { ...step, nextAfterMs: chance.between(0, 1500) } : step
  })
}

function randomSetup(chance: Random, nodes: readonly number[]): Setup {
  const votes = chance.chance(0.7) ? new Map<number, number>() : randomVotes(chance, nodes)
  const sum = nodes.reduce((all, node) => all + (votes.get(node) ?? 1), 0)
  const quorum: string[] = []
  const option = (probability: number, line: () => string) => {
    if (chance.chance(probability)) quorum.push(line())
  }
  option(nodes.length === 2 ? 0.6 : 0.1, () => 'two_node: 1')
  option(0.55, () => `wait_for_all: ${chance.chance(0.7) ? 1 : 0}`)
  option(0.25, () => `last_man_standing: 1`)
  if (quorum.includes('last_man_standing: 1')) quorum.push(`last_man_standing_window: ${lmsWindow}`)
  option(0.4, () => 'auto_tie_breaker: 1')
  if (quorum.includes('auto_tie_breaker: 1'))
    option(0.7, () => {
      const list = shuffled(chance, nodes).slice(0, chance.between(1, nodes.length))
      return `auto_tie_breaker_node: ${chance.pick(['lowest', 'highest', list.join(' ')])}`
    })
  option(0.12, () => 'allow_downscale: 1')
  option(0.12, () => 'expected_votes_tracking: 1')
  option(0.2, () => `expected_votes: ${chance.between(1, sum + 2)}`)
  return { votes, quorum }
}

/** Gives each node 0 to 3 votes or, rarely, 150, so that the quorum may exceed eight bits. */
function randomVotes(chance: Random, nodes: readonly number[]): ReadonlyMap<number, number> {
  if (chance.chance(0.1)) return new Map(nodes.map(node => [node, 150]))
  const votes = new Map(nodes.map(node => [node, chance.pick([0, 1, 1, 1, 2, 3])]))
  return [...votes.values()].some(one => one > 0) ? votes : new Map()
}

/** Generates steps. It tracks the running nodes and the partitions, so that it picks only applicable steps. */
class StepGenerator {
  readonly #chance: Random
  readonly #nodes: readonly number[]
  readonly #up = new Set<number>()
  #groups: readonly (readonly number[])[]
  #setup: Setup

  constructor(chance: Random, nodes: readonly number[], setup: Setup) {
    this.#chance = chance
    this.#nodes = nodes
    this.#groups = [nodes]
    this.#setup = setup
  }

  /** Starts all nodes, possibly in a partitioned network, or only some of them. */
  boot(): Step[] {
    const chance = this.#chance
    if (chance.chance(0.2)) return [this.#cut(), this.#start(this.#nodes)]
    const late = chance.chance(0.3) ? chance.between(1, this.#nodes.length - 1) : 0
    return [this.#start(shuffled(chance, this.#nodes).slice(late))]
  }

  step(): Step {
    const chance = this.#chance
    const up = [...this.#up]
    const down = this.#nodes.filter(node => !this.#up.has(node))
    const kinds = [
      ...['cut', 'cut', 'cut'],
      ...(this.#groups.length > 1 ? ['heal', 'heal'] : []),
      ...(down.length > 0 ? ['start', 'start', 'start'] : []),
      ...(up.length > 1 ? ['kill', 'kill', 'leave'] : []),
      ...(up.length > 0 ? ['reload', 'expect', 'revote'] : []),
      ...(up.length > 0 && this.#waits() ? ['release', 'release'] : []),
    ]
    switch (chance.pick(kinds)) {
      case 'heal':
        this.#groups = [this.#nodes]
        return { kind: 'heal' }
      case 'start':
        return this.#start(shuffled(chance, down).slice(0, chance.between(1, down.length)))
      case 'kill':
      case 'leave': {
        const node = chance.pick(up)
        this.#up.delete(node)
        return { kind: chance.chance(0.5) ? 'kill' : 'leave', node }
      }
      case 'reload':
        this.#setup = this.#changed()
        return { kind: 'reload', at: chance.pick(up), setup: this.#setup }
      case 'expect':
        return { kind: 'expect', at: chance.pick(up), votes: chance.between(1, this.#nodes.length + 2) }
      case 'revote': {
        const node = chance.pick(this.#nodes)
        return { kind: 'revote', at: chance.pick(up), node, votes: chance.pick([0, 1, 2, 3]) }
      }
      case 'release':
        return { kind: 'release', at: chance.pick(up) }
      default:
        return this.#cut()
    }
  }

  #waits(): boolean {
    return this.#setup.quorum.some(line => line === 'wait_for_all: 1' || line === 'two_node: 1')
  }

  #start(nodes: readonly number[]): Step {
    for (const node of nodes) this.#up.add(node)
    return { kind: 'start', nodes: [...nodes].sort((a, b) => a - b) }
  }

  #cut(): Step {
    const chance = this.#chance
    const parts = this.#nodes.length > 3 && chance.chance(0.25) ? 3 : 2
    const mixed = shuffled(chance, this.#nodes)
    // One of each part first, so that none is empty.
    const groups = mixed.slice(0, Math.min(parts, mixed.length)).map(node => [node])
    for (const node of mixed.slice(groups.length)) chance.pick(groups).push(node)
    this.#groups = groups.map(group => group.sort((a, b) => a - b)).sort((a, b) => (a[0] ?? 0) - (b[0] ?? 0))
    return { kind: 'cut', groups: this.#groups }
  }

  /** Changes a node's votes, expected_votes or two_node: the settings that votequorum(5) lets a reload change. */
  #changed(): Setup {
    const chance = this.#chance
    const { votes, quorum } = this.#setup
    if (chance.chance(this.#nodes.length === 2 ? 0.5 : 0.2)) return { votes, quorum: toggled(quorum) }
    if (chance.chance(0.5)) {
      const node = chance.pick(this.#nodes)
      return { quorum, votes: new Map([...votes, [node, chance.pick([0, 1, 2, 3])]]) }
    }
    const others = quorum.filter(line => !line.startsWith('expected_votes:'))
    const expected = chance.chance(0.7) ? [`expected_votes: ${chance.between(1, this.#nodes.length + 2)}`] : []
    return { votes, quorum: [...others, ...expected] }
  }
}

/** Adds or removes two_node. */
function toggled(quorum: readonly string[]): string[] {
  const others = quorum.filter(line => !line.startsWith('two_node:'))
  if (others.length === quorum.length) return [...quorum, 'two_node: 1']
  return others
}

function shuffled<T>(chance: Random, items: readonly T[]): T[] {
  const left = [...items]
  return items.map(() => left.splice(chance.between(0, left.length - 1), 1)[0] as T)
}
