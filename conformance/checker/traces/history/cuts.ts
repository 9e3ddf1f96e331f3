import { key, same } from '../../../../src/core/value.ts'
import { show } from '../../../../src/explore/model/difference.ts'
import { siteOf } from '../properties.ts'
import { type History, placeOf, type Step } from './history.ts'
import type { Moment } from './local-states.ts'
import { type Cut, type Failure, fieldOf, type Observer, sayMonitor } from './observer.ts'
import type { Order } from './order.ts'

/** What became of an invariant or a monitor in the orders that a run may have had. */
export interface Searched {
  /** In some order. */
  readonly violation: (Failure & { readonly step: Step }) | undefined
  /** Some order has none. */
  readonly avoidable: boolean
  /** No order was left out. */
  readonly complete: boolean
  /** In some cut a node was up, and all views had settled. */
  readonly asked: boolean
}

/** So many cuts are tried beyond a few for each step; then one order is followed. */
const spare = { inAll: 200_000, perStep: 8 }

/** The consistent cuts of a run, but for those that a claim cannot tell apart. */
export class Lattice {
  readonly #observer: Observer
  readonly #history: History
  readonly #order: Order
  #asked = false
  readonly #positions = new Map<Step, readonly [place: number, at: number]>()

  constructor(observer: Observer, history: History, order: Order) {
    this.#observer = observer
    this.#history = history
    this.#order = order
    for (const [place, steps] of [...history.values()].entries())
      for (const [at, step] of steps.entries()) if (step.posts.length > 0) this.#positions.set(step, [place, at])
  }

  /** The cuts of one order, each with the step that led to it. */
  *path(): Generator<{ readonly cut: Cut; readonly step: Step }> {
    let cut = this.#observer.first(this.#history)
    let place: number | undefined = cut.moments.length - 1
    for (;;) {
      yield { cut, step: (cut.moments[place] as Moment).step }
      cut = this.#pastInvisible(cut)
      place = this.#enabled(cut)[0]
      if (place === undefined) return
      cut = this.#observer.after(cut, place)
    }
  }

  /** Level by level, as Cooper and Marzullo detect "possibly" and "definitely": no order goes on behind a violation. */
  search(): Searched {
    const { local } = this.#observer.claim
    let violation: Searched['violation']
    let [complete, left] = [true, spare.inAll]
    const passed = (cut: Cut, place: number): Cut[] => {
      if (this.#passes(cut)) return [this.#pastInvisible(cut)]
      violation ??= { ...this.#failure(cut), step: (cut.moments[place] as Moment).step }
      return []
    }
    let level = passed(this.#observer.first(this.#history), this.#history.size - 1)
    while (level.length > 0) {
      const moves = level.flatMap(cut => this.#enabled(cut).map(place => ({ cut, place })))
      if (moves.length === 0) return { violation, avoidable: true, complete, asked: this.#asked }
      if (!local && complete) left += spare.perStep - moves.length * (moves.length > 1 ? weightOf(level[0] as Cut) : 1)
      complete &&= left > 0
      const tried = local || !complete ? moves.slice(0, 1) : moves
      level = distinct(tried.flatMap(({ cut, place }) => passed(this.#observer.after(cut, place), place)))
    }
    return { violation, avoidable: false, complete, asked: this.#asked }
  }

  /** The places of the nodes whose next step may come now. */
  #enabled({ moments }: Cut): number[] {
    const { stamp, causes } = this.#order
    let least = Infinity
    for (const { next } of moments) if (next) least = Math.min(least, stamp(next.step))
    const places: number[] = []
    for (const [place, { next }] of moments.entries()) {
      if (!next || stamp(next.step) > least) continue
      const cause = causes.get(next.step)
      const sent = cause && this.#positions.get(cause)
      if (!sent || (moments[sent[0]] as Moment).at >= sent[1]) places.push(place)
    }
    return places
  }

  /** Steps that the claim does not see are taken at once: they disable nothing. */
  #pastInvisible(from: Cut): Cut {
    for (let cut = from; ; ) {
      const place = this.#enabled(cut).find(one => !this.#sees(cut.moments[one] as Moment))
      if (place === undefined) return cut
      cut = this.#observer.after(cut, place)
    }
  }

  #sees(now: Moment): boolean {
    const next = now.next as Moment
    if (now.up !== next.up || now.step.node !== next.step.node || this.#observer.hears(next)) return true
    const { fields, property } = this.#observer.claim
    if (property && !same(now.seat, next.seat)) return true
    return fields.some(({ machine, name }) => !same(fieldOf(now, machine, name), fieldOf(next, machine, name)))
  }

  #passes(cut: Cut): boolean {
    const { property } = this.#observer.claim
    this.#observer.look(cut)
    if (property && !this.#observer.settled(cut)) return true
    this.#asked ||= cut.moments.some(one => one.up)
    return property ? this.#observer.holds(property.condition, property.file) : !cut.failed
  }

  #failure(cut: Cut): Failure {
    const { property, fields, monitors } = this.#observer.claim
    if (!property) return cut.failed as Failure
    const nodes = cut.moments.flatMap(moment => {
      const values = fields.flatMap(({ machine, name }) => {
        const value = fieldOf(moment, machine, name)
        return value === undefined ? [] : [`${name} = ${show(value)}`]
      })
      const told = [...(moment.up ? [] : ['down']), ...new Set(values)].join(', ')
      return told ? [`node ${moment.step.node.self}: ${told} (${placeOf(moment.step)})`] : []
    })
    const seen = [...nodes, ...cut.monitors.map((state, i) => sayMonitor(monitors[i] ?? '', state))].join('; ')
    return { property: property.name, why: property.text, site: siteOf(property), seen }
  }
}

/** A cut of many nodes, or with large states of monitors, counts as several. */
function weightOf({ moments, monitors }: Cut): number {
  return 1 + (moments.length >> 3) ** 2 + (monitors.map(key).join().length >> 8)
}

function distinct(cuts: Cut[]): Cut[] {
  if (cuts.length < 2) return cuts
  const name = ({ moments, monitors }: Cut) => `${moments.map(one => one.at).join()} ${monitors.map(key).join()}`
  return [...new Map(cuts.map(cut => [name(cut), cut])).values()]
}
