import { bodyOf } from '../../core/work.ts'
import type { FairKind } from '../../lang/typed.ts'
import type { Locals } from '../state/locals.ts'
import type { Parts } from '../state/parts.ts'
import { PairTable } from '../tables/pairs.ts'
import { type ActionKind, actionKinds, kindOf } from '../world/actions.ts'

/** The fairness class of each kind of action. Fairness to timers includes the passing of time, and fairness to operators the schedule. */
const classes: Readonly<Partial<Record<ActionKind, FairKind>>> = {
  deliver: 'deliver',
  timer: 'timers',
  operator: 'operators',
  restart: 'restarts',
  heal: 'heal',
  mend: 'heal',
  resume: 'heal',
  scheduled: 'operators',
  tick: 'timers',
}

/** An action to which a model is fair, as `Space` names it. */
export interface FairAction {
  readonly kind: ActionKind
  readonly node: number
  readonly arg: number
  readonly strong: boolean
}

/** Numbers the actions to which a model is fair, in order of discovery. */
export class FairLabels {
  /** By label. */
  readonly actions: FairAction[] = []
  readonly #parts: Parts
  /** Holds each label + 1, so 0 for an action without fairness. */
  readonly #known = new PairTable()

  constructor(parts: Parts) {
    this.#parts = parts
  }

  /** The label of an action, or -1 if the model is not fair to it. */
  of(kind: number, node: number, arg: number): number {
    // A delivery that the network will repeat, or that a node misses while it is down, counts as a delivery.
    if (kind === kindOf.deliverAndKeep || kind === kindOf.drop) return this.of(kindOf.deliver, node, arg)
    // All ticks are one action, whatever the drift of the clocks, and the choice of an initial state is none.
    const which = kind === kindOf.tick || kind === kindOf.initial ? 0 : arg
    const actor = node * actionKinds.length + kind
    const known = this.#known.get(actor, which)
    if (known >= 0) return known - 1
    const label = this.#newLabel(actionKinds[kind] as ActionKind, node, which)
    this.#known.set(actor, which, label + 1)
    return label
  }

  #newLabel(kind: ActionKind, node: number, arg: number): number {
    const stated = this.#parts.model.fair.filter(
      ({ what, only }) =>
        what === classes[kind] && (only === undefined || kind === 'tick' || only === this.#nameOf(kind, node, arg)),
    )
    if (stated.length === 0) return -1
    return this.actions.push({ kind, node, arg, strong: stated.some(one => one.strength === 'strong') }) - 1
  }

  /** The name of the message, signal or timer that causes an action. */
  #nameOf(kind: ActionKind, node: number, arg: number): string | undefined {
    const { model, locals } = this.#parts
    if (kind === 'operator') return model.operators[arg]?.input.signal.kind
    if (kind !== 'scheduled') return bodyOf((locals[node] as Locals).inputs.at(arg).input).kind
    const act = model.schedule[arg]
    return act?.kind === 'run' ? act.input.signal.kind : undefined
  }
}
