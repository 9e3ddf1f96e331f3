import { bodyOf } from '../../core/work.ts'
import type { Locals } from '../state/locals.ts'
import type { SafetyChecker, Violation } from '../walk/safety-checker.ts'
import { actionKinds, kindOf } from '../world/actions.ts'
import type { Space } from '../world/space.ts'

/** An input or a fault that may be enabled. It stands for all actions that differ only in a choice, a drift, a duplicate or a kill. */
export interface Move {
  readonly kind: number
  readonly node: number
  readonly arg: number
}

/** A state with the run that has led to it. Runs share their beginnings. */
export interface Point {
  readonly state: Int32Array
  readonly depth: number
  readonly last?: Step
  /** The messages in flight that the run has held back or already delivered once (see `Swarm`). */
  readonly late: ReadonlySet<number>
  /** What that step has violated. */
  readonly failure: Violation | undefined
}

export interface Step {
  readonly from: Point
  readonly move: Move
  /** The kind of the action, and its index among the move's actions of that kind. */
  readonly kind: number
  readonly variant: number
  /** As in `Outcome`. */
  readonly posts: readonly number[]
}

const withInput: ReadonlySet<number> = new Set([kindOf.deliver, kindOf.lose, kindOf.drop, kindOf.timer])

/** Takes single steps in a space. Unlike `Space.expand`, it runs the reducers only for the move that is taken. */
export class Stepper {
  readonly space: Space
  readonly checker: SafetyChecker
  readonly start: Point

  constructor(space: Space, checker: SafetyChecker) {
    this.space = space
    this.checker = checker
    const failure = checker.begin(space)
    this.start = { state: space.next.slice(), depth: 0, late: new Set(), failure }
  }

  moves({ state }: Point): Move[] {
    const all: Move[] = []
    const note = (kind: number, node: number, arg: number): boolean => {
      all.push({ kind, node, arg })
      return false
    }
    this.space.expand(state, note, note)
    return all
  }

  /** The results of a move's actions of one kind. There are none if a guard refuses it. */
  take(from: Point, move: Move, kind: number = move.kind): Point[] {
    const { space, checker } = this
    const found: Point[] = []
    const isMove = (given: number, node: number, arg: number): boolean =>
      given === move.kind && node === move.node && (arg === move.arg || given === kindOf.tick)
    space.expand(
      from.state,
      (given, node, arg, outcome) => {
        const failed = space.parts.monitors.take()
        if (given !== kind || (kind === move.kind && !isMove(given, node, arg))) return
        const failure = checker.step({ outcome, failed: failed.map(one => one.property) })
        found.push({
          state: space.next.slice(),
          depth: from.depth + 1,
          late: from.late,
          last: { from, move, kind, variant: found.length, posts: outcome?.posts ?? [] },
          failure,
        })
      },
      (given, node, arg) => (given === kindOf.crashWithin ? given === kind : isMove(given, node, arg)),
    )
    return found
  }

  violation({ failure, state }: Point): Violation | undefined {
    return failure ?? this.checker.state(state)
  }

  /** The name of a move's message, timer or signal, or else of its kind. */
  name({ kind, node, arg }: Move): string {
    const { locals, model } = this.space.parts
    if (withInput.has(kind)) return bodyOf((locals[node] as Locals).inputs.at(arg).input).kind
    return (kind === kindOf.operator ? model.operators[arg]?.input.signal.kind : actionKinds[kind]) as string
  }

  /** The id of the node that has sent a move's message, or 0. */
  sender({ kind, node, arg }: Move): number {
    return withInput.has(kind) ? (this.space.parts.locals[node] as Locals).sender(arg) : 0
  }

  /** The run to a point as `--path` takes it. Each step is looked up among all actions of its state. */
  pathTo(end: Point): number[] {
    const { space, checker } = this
    return pointsTo(end).map(({ state, last, failure }) => {
      let [action, found] = [0, -1]
      space.expand(last.from.state, (kind, node, _, outcome) => {
        const failed = space.parts.monitors.take().map(one => one.property)
        const fits = kind === last.kind && node === last.move.node && space.next.every((part, i) => part === state[i])
        if (found < 0 && fits && checker.step({ outcome, failed })?.text === failure?.text) found = action
        action++
      })
      if (found < 0) throw new Error('a step of a walk is not an action of its state')
      return found
    })
  }
}

/** The points of a run after its initial state. */
export function pointsTo(end: Point): Required<Point>[] {
  const all: Required<Point>[] = []
  for (let at = end; at.last; at = at.last.from) all.push(at as Required<Point>)
  return all.reverse()
}
