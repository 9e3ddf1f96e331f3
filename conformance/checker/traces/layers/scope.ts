import type { Named, NodeId } from '../../../../src/core/machine.ts'
import type { Node } from '../../../../src/core/stack.ts'
import type { Layers, Needs } from './layers.ts'
import { excuses, givenUpBy, peersWith, type Situation, uses } from './promises.ts'

/** Follows which properties the configurations promise, and which of those the recorded nodes could violate. */
export class Scope {
  readonly #needs: Layers['needs']
  readonly #nodes = new Map<NodeId, Node>()
  readonly #met = new Set<Needs>()
  readonly #notes = new Set<string>()
  readonly #excused = new Set<string>()
  /** The evidence that no step has given yet. */
  #unseen: readonly Needs['evidence'][]
  #isReal = false

  constructor({ needs }: Layers) {
    this.#needs = needs
    this.#unseen = [...new Set(needs.flatMap(([, one]) => one.evidence ?? []))]
  }

  /** Returns the invariants that this node gives up. A simulation is there to show what an option risks, so it gives up none. */
  runs(node: Node, isReal: boolean): string[] {
    this.#nodes.set(node.self, node)
    this.#isReal ||= isReal
    this.#meet([...this.#nodes.keys()], false)
    return Object.entries(isReal ? givenUpBy : {}).flatMap(([name, optionOf]) => {
      const option = optionOf(node)
      if (option !== undefined) this.#notes.add(`${name}, which is not promised with ${option}`)
      return option === undefined ? [] : [name]
    })
  }

  heard(signals: readonly Named[]): void {
    for (const signal of signals) {
      const given = this.#unseen.find(one => one?.signal === signal.kind && (one.counts?.(signal as never) ?? true))
      if (given) this.#unseen = this.#unseen.filter(one => one !== given)
    }
  }

  together(alive: readonly NodeId[]): void {
    this.#meet(alive, true)
  }

  /** Whether an invariant that has just failed is not promised in this situation. It then no longer counts as checked. */
  excuses(name: string, situation: Situation): boolean {
    const why = this.#isReal && Object.hasOwn(excuses, name) ? excuses[name]?.(situation) : undefined
    if (why === undefined) return false
    this.#notes.add(`${name}, while ${why}`)
    this.#excused.add(name)
    return true
  }

  checked(evaluated: readonly string[]): string[] {
    const isMet = (name: string): boolean =>
      this.#needs.some(([its, needs]) => its === name && this.#met.has(needs) && !this.#unseen.includes(needs.evidence))
    return evaluated.filter(name => isMet(name) && !this.#excused.has(name))
  }

  notes(evaluated: readonly string[]): string[] {
    const byLack = new Map<string, Set<string>>()
    for (const [name, needs] of this.#needs) {
      const lack = evaluated.includes(name) ? this.#lackOf(needs) : undefined
      const isAmbiguous = this.#needs.some(([its, other]) => its === name && other !== needs)
      const label = isAmbiguous ? `${name} of ${needs.machines.join(' and ')}` : name
      if (lack !== undefined) byLack.set(lack, (byLack.get(lack) ?? new Set<string>()).add(label))
    }
    return [...this.#notes, ...[...byLack].map(([lack, names]) => `${[...names].join(', ')}: ${lack}`)]
  }

  #meet(ids: readonly NodeId[], atOnce: boolean): void {
    for (const [, needs] of this.#needs) {
      if (this.#met.has(needs) || (needs.atOnce && !atOnce)) continue
      const taking = ids.filter(id => needs.machines.every(one => uses(this.#nodes.get(id) as Node, one)))
      if (taking.length >= needs.nodes) this.#met.add(needs)
    }
  }

  /** Returns `undefined` if nothing is lacking, or if no node has the subject of the property, such as a group with views. */
  #lackOf(needs: Needs): string | undefined {
    const {
      machines: [machine = ''],
      evidence,
    } = needs
    if (this.#met.has(needs)) return this.#unseen.includes(evidence) ? evidence?.lack : undefined
    const nodes = [...this.#nodes.values()]
    if (machine === 'ViewFilter' && !nodes.some(one => uses(one, machine))) return undefined
    const listed = [...new Set(nodes.flatMap(one => peersWith(one, machine)))].sort((a, b) => a - b)
    const missing = listed.filter(id => !this.#nodes.has(id)).map(id => `node ${id}`)
    const more = missing.length > maxNamed ? ` and ${missing.length - maxNamed} more` : ''
    if (missing.length > 0) return `there is no trace of ${missing.slice(0, maxNamed).join(', ')}${more}`
    return listed.length > 1 ? 'no two of their nodes were recorded at the same time' : 'there is no other node'
  }
}

const maxNamed = 8
