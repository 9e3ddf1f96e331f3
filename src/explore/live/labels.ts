import { bodyOf } from '../../core/work.ts'
import type { FairKind, TFairName } from '../../lang/typed.ts'
import type { Locals } from '../state/locals.ts'
import type { Parts } from '../state/parts.ts'
import { overlap, type TimerSet } from '../state/timer-sets.ts'
import { PairTable } from '../tables/pairs.ts'
import { type ActionKind, actionKinds, kindOf } from '../world/actions.ts'
import { optional, progressing } from './graph.ts'

/** The fairness class of each kind of action. Fairness to timers includes the passing of time. A fault has no class. */
const classes: Readonly<Partial<Record<ActionKind | 'run', FairKind>>> = {
  deliver: 'deliver',
  timer: 'timers',
  operator: 'operators',
  run: 'operators',
  restart: 'restarts',
  heal: 'heal',
  mend: 'heal',
  resume: 'heal',
  tick: 'timers',
}

/** These only complete what has begun, so no behaviour ends before them. */
const internal: readonly ActionKind[] = ['initial', 'complete', 'leave']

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
  /** Holds each label less `progressing`, which is the lowest. */
  readonly #known = new PairTable()

  constructor(parts: Parts) {
    this.#parts = parts
  }

  /** The label of an action: its number if the model is fair to it, and otherwise `optional` or `progressing`. */
  of(given: number, node: number, arg: number): number {
    const kind = countedAs(given)
    const which = instanceOf(kind, arg)
    const actor = node * actionKinds.length + kind
    const known = this.#known.get(actor, which)
    if (known >= 0) return known + progressing
    const label = this.#newLabel(actionKinds[kind] as ActionKind, node, which)
    this.#known.set(actor, which, label - progressing)
    return label
  }

  /** The labels of the actions that fire these timers. */
  firing(timers: TimerSet): number[] {
    return this.actions.flatMap(({ kind, node, arg }, label) =>
      overlap(timers, timerOf(this.#parts, kindOf[kind], node, arg)) ? [label] : [],
    )
  }

  #newLabel(kind: ActionKind, node: number, arg: number): number {
    const { fair } = this.#parts.model
    const own = classOf(this.#parts, kind, arg)
    if (own === undefined) return internal.includes(kind) ? progressing : optional
    if (fair.length === 0) return progressing
    // Fairness to operators includes the repairs of a schedule.
    const stated = fair
      .filter(({ what }) => what === own || (kind === 'scheduled' && what === 'operators'))
      .filter(one => one.only === undefined || kind === 'tick' || isCause(this.#parts, one, kind, node, arg))
    if (stated.length === 0) return optional
    return this.actions.push({ kind, node, arg, strong: stated.some(one => one.strength === 'strong') }) - 1
  }
}

/** The timer that an action fires, if any. */
export function timerOf({ locals, timers }: Parts, kind: number, node: number, arg: number): TimerSet {
  if (kind !== kindOf.timer) return undefined
  const local = locals[node] as Locals
  const { input, machine = 0 } = local.inputs.at(arg)
  return timers?.of(local.node.self, machine, bodyOf(input))
}

/** The narrowest word by which a `fair` clause can name an action, and a key that is equal for all its occurrences. */
export function fairWordOf(
  parts: Parts,
  given: number,
  node: number,
  arg: number,
): { readonly word: string; readonly key: string } | undefined {
  const kind = actionKinds[countedAs(given)] as ActionKind
  const own = classOf(parts, kind, arg)
  if (own === undefined) return undefined
  const named = parts.model.fairNames.find(one => one.what === own && isCause(parts, one, kind, node, arg))
  return { word: named?.word ?? own, key: `${kind} ${node} ${instanceOf(given, arg)}` }
}

/** A delivery that the network will repeat, or that a node misses while it is down, counts as a delivery. */
function countedAs(kind: number): number {
  return kind === kindOf.deliverAndKeep || kind === kindOf.drop ? kindOf.deliver : kind
}

/** All ticks are one action, whatever the drift of the clocks, and so are all choices of an initial state. */
function instanceOf(kind: number, arg: number): number {
  return kind === kindOf.tick || kind === kindOf.initial ? 0 : arg
}

function classOf({ model }: Parts, kind: ActionKind, arg: number): FairKind | undefined {
  return classes[(kind === 'scheduled' && model.schedule[arg]?.kind) || kind]
}

/** Whether this message, signal or timer causes an action. */
function isCause(
  { model, locals }: Parts,
  { only, machine }: Partial<TFairName>,
  kind: ActionKind,
  node: number,
  arg: number,
): boolean {
  if (kind === 'operator') return model.operators[arg]?.input.signal.kind === only
  if (kind === 'deliver' || kind === 'timer') {
    const given = (locals[node] as Locals).inputs.at(arg)
    const owner = model.nodes[node]?.stack.machines[given.machine ?? 0]?.name
    return bodyOf(given.input).kind === only && (machine === undefined || machine === owner)
  }
  const act = kind === 'scheduled' ? model.schedule[arg] : undefined
  return act?.kind === 'run' && act.input.signal.kind === only
}
