import { key, same } from '../../../../src/core/value.ts'
import { showField } from '../../../../src/explore/model/difference.ts'
import { siteOf } from '../properties.ts'
import { type History, locationOf, type Step } from './history.ts'
import type { LocalState } from './local-states.ts'
import { type Cut, type Failure, fieldOf, type Observer } from './observer.ts'
import type { Order } from './order.ts'

/** The result for an invariant or a monitor over the interleavings that the traces allow. */
export interface SearchResult {
  /** A violation that occurs in some interleaving. */
  readonly violation: (Failure & { readonly step: Step }) | undefined
  /** Some interleaving has no violation. */
  readonly avoidable: boolean
  /** No interleaving was skipped. */
  readonly complete: boolean
  /** The claim was evaluated in a cut in which a node was up. */
  readonly evaluated: boolean
}

/** The budget of the search. Once it is spent, only one interleaving is followed. */
const cutBudget = { inAll: 200_000, perStep: 8 }

/** The lattice of consistent cuts of a run, reduced by the steps that are invisible to the claim. */
export class Lattice {
  readonly #observer: Observer
  readonly #history: History
  readonly #order: Order
  #evaluated = false
  readonly #positions = new Map<Step, readonly [nodeIndex: number, at: number]>()

  constructor(observer: Observer, history: History, order: Order) {
    this.#observer = observer
    this.#history = history
    this.#order = order
    for (const [nodeIndex, steps] of [...history.values()].entries())
      for (const [at, step] of steps.entries()) if (step.sentKeys.length > 0) this.#positions.set(step, [nodeIndex, at])
  }

  /** The cuts of one order, each with the step that led to it. */
  *path(): Generator<{ readonly cut: Cut; readonly step: Step }> {
    let cut = this.#observer.first(this.#history)
    let nodeIndex: number | undefined = cut.locals.length - 1
    for (;;) {
      yield { cut, step: (cut.locals[nodeIndex] as LocalState).step }
      cut = this.#skipInvisible(cut)
      nodeIndex = this.#enabled(cut)[0]
      if (nodeIndex === undefined) return
      cut = this.#observer.after(cut, nodeIndex)
    }
  }

  /** Searches level by level, as Cooper and Marzullo detect "possibly" and "definitely". A violating cut is not expanded. */
  search(): SearchResult {
    const { local } = this.#observer.claim
    let violation: SearchResult['violation']
    let [complete, left] = [true, cutBudget.inAll]
    const passed = (cut: Cut, nodeIndex: number): Cut[] => {
      if (this.#passes(cut)) return [this.#skipInvisible(cut)]
      violation ??= { ...this.#failure(cut), step: (cut.locals[nodeIndex] as LocalState).step }
      return []
    }
    let level = passed(this.#observer.first(this.#history), this.#history.size - 1)
    while (level.length > 0) {
      const moves = level.flatMap(cut => this.#enabled(cut).map(nodeIndex => ({ cut, nodeIndex })))
      if (moves.length === 0) return { violation, avoidable: true, complete, evaluated: this.#evaluated }
      if (!local && complete)
        left += cutBudget.perStep - moves.length * (moves.length > 1 ? weightOf(level[0] as Cut) : 1)
      complete &&= left > 0
      const tried = local || !complete ? moves.slice(0, 1) : moves
      level = distinct(tried.flatMap(({ cut, nodeIndex }) => passed(this.#observer.after(cut, nodeIndex), nodeIndex)))
    }
    return { violation, avoidable: false, complete, evaluated: this.#evaluated }
  }

  /** The indexes of the nodes whose next step is enabled. */
  #enabled({ locals }: Cut): number[] {
    const { stamp, causes } = this.#order
    let least = Infinity
    for (const { next } of locals) if (next) least = Math.min(least, stamp(next.step))
    const enabled: number[] = []
    for (const [nodeIndex, { next }] of locals.entries()) {
      if (!next || stamp(next.step) > least) continue
      const cause = causes.get(next.step)
      const sent = cause && this.#positions.get(cause)
      if (!sent || (locals[sent[0]] as LocalState).at >= sent[1]) enabled.push(nodeIndex)
    }
    return enabled
  }

  /** Takes all enabled steps that are invisible to the claim. That is sound because no step disables another. */
  #skipInvisible(from: Cut): Cut {
    for (let cut = from; ;) {
      const nodeIndex = this.#enabled(cut).find(one => !this.#isVisible(cut.locals[one] as LocalState))
      if (nodeIndex === undefined) return cut
      cut = this.#observer.after(cut, nodeIndex)
    }
  }

  #isVisible(now: LocalState): boolean {
    const next = now.next as LocalState
    if (now.up !== next.up || now.step.node !== next.step.node || this.#observer.isMonitored(next)) return true
    const { fields, property } = this.#observer.claim
    if (property && !same(now.progress, next.progress)) return true
    return fields.some(({ machine, name }) => !same(fieldOf(now, machine, name), fieldOf(next, machine, name)))
  }

  #passes(cut: Cut): boolean {
    const { property } = this.#observer.claim
    this.#observer.select(cut)
    if (property && !this.#observer.settled(cut)) return true
    this.#evaluated ||= cut.locals.some(one => one.up)
    return property ? this.#observer.holds(property.condition, property.file) : !cut.failed
  }

  #failure(cut: Cut): Failure {
    const { property, fields } = this.#observer.claim
    if (!property) return cut.failed as Failure
    const nodes = cut.locals.flatMap(local => {
      const values = fields.flatMap(({ machine, name }) => {
        const value = fieldOf(local, machine, name)
        const owner = local.step.node.stack.machines.find(one => one.name === machine)
        return owner && value !== undefined ? [showField(owner, name, value).join(' = ')] : []
      })
      const text = [...(local.up ? [] : ['down']), ...new Set(values)].join(', ')
      return text ? [`node ${local.step.node.self}: ${text} (${locationOf(local.step)})`] : []
    })
    const seen = [...nodes, ...this.#observer.monitorTexts(cut)].join('; ')
    return { property: property.name, why: property.text, site: siteOf(property), seen }
  }
}

/** A cut of many nodes, or with large states of monitors, counts as several. */
function weightOf({ locals, monitors }: Cut): number {
  return 1 + (locals.length >> 3) ** 2 + (monitors.map(key).join().length >> 8)
}

function distinct(cuts: Cut[]): Cut[] {
  if (cuts.length < 2) return cuts
  const name = ({ locals, monitors }: Cut) => `${locals.map(one => one.at).join()} ${monitors.map(key).join()}`
  return [...new Map(cuts.map(cut => [name(cut), cut])).values()]
}
