import type { Temporal } from '../../lang/tree.ts'
import type { Obligation, View } from './closed.ts'
import { propertyValueOf } from './property-value.ts'

/** A goal that is due and has not been met. `Place` is how the caller names a point of the run. */
export interface OpenGoal<Place> {
  readonly obligation: Obligation
  readonly since: Place
  /** The time at which it became due, and the milliseconds that it may take. */
  readonly began: number
  readonly within: number
}

/**
 * Follows a liveness property along one run, for the simulations and the trace checker. Their time has to stand still during a pause,
 * as that of a timed model does.
 */
export class OpenGoals<Place> {
  readonly open = new Map<string, OpenGoal<Place>>()
  /** Where a goal was last met. */
  lastMet: Place | undefined
  readonly #temporal: Temporal
  readonly #obligations: (view: View) => readonly Obligation[]
  #hasBegun = false
  /** The open goal whose time ends first. */
  #next: OpenGoal<Place> | undefined

  constructor(temporal: Temporal, obligations: (view: View) => readonly Obligation[]) {
    this.#temporal = temporal
    this.#obligations = obligations
  }

  /** Takes the next state of the run. A state in which nothing has changed that the property reads may be left out. */
  observe(view: View, place: Place, time: number): void {
    // The goal of `eventually` is due once, in the first state.
    const due = this.#temporal === 'eventually' && this.#hasBegun ? [] : this.#obligations(view)
    const fresh = due.filter(one => !this.open.has(one.key))
    this.#hasBegun = true
    for (const [key, { obligation }] of this.open) if (this.#isMet(obligation, view, place)) this.open.delete(key)
    for (const obligation of fresh)
      if (!this.#isMet(obligation, view, place))
        this.open.set(obligation.key, { obligation, since: place, began: time, within: obligation.within(view) })
    this.#next = undefined
    for (const one of this.open.values()) if (endOf(one) < endOf(this.#next)) this.#next = one
  }

  /** The goal whose deadline has passed by this time, if there is one. Ask before `observe` gets a state of that time. */
  overdue(time: number): OpenGoal<Place> | undefined {
    return time > endOf(this.#next) ? this.#next : undefined
  }

  #isMet(obligation: Obligation, view: View, place: Place): boolean {
    // As in a search, a goal with a runtime error is not met.
    if (propertyValueOf(() => obligation.met(view)) !== true) return false
    this.lastMet = place
    return true
  }
}

function endOf(goal: OpenGoal<unknown> | undefined): number {
  return goal ? goal.began + goal.within : Infinity
}

/** Says which goal is overdue. `since` names the point at which it became due. */
export function overdueText({ obligation, within }: OpenGoal<unknown>, since: string): string {
  const instance = obligation.instance()
  return `the goal${instance && ` for ${instance}`} has been due since ${since}, and was not met within ${within} ms`
}
