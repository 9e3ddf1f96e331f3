import type { ClosedModel } from '../model/closed.ts'
import type { Phase } from '../results/report.ts'
import type { Explicit } from './explicit.ts'
import { type Instance, predicate } from './formulas.ts'
import type { Run } from './graph.ts'
import { leavingRun } from './violation.ts'

/** The states at which runs leave one bound. */
interface Exit {
  readonly bound: string
  /** The model has `assume within` for it. */
  readonly assumed: boolean
  readonly has: (state: number) => boolean
}

interface Leaving {
  readonly exit: Exit
  readonly run: Run & { readonly instance?: string }
}

/** A state that is outside an assumed bound belongs to the exit of no other. */
export function exitsOf({ bounds, assumedBounds }: ClosedModel, graph: Explicit): Exit[] {
  const all = bounds.map((bound): Exit => {
    let within: ((state: number) => boolean) | undefined
    function has(state: number): boolean {
      if (!graph.open(state)) return false
      within ??= predicate(graph.reader(bound), bound.evaluate)
      return !within(state)
    }
    return { bound: bound.name, assumed: assumedBounds.includes(bound.name), has }
  })
  const isAssumed = (state: number): boolean => all.some(one => one.assumed && one.has(state))
  return all.map(one => (one.assumed ? one : { ...one, has: state => one.has(state) && !isAssumed(state) }))
}

/** For each exit, a run that reaches it while the goal of some instance is due, if there is one. */
export function* leavingRuns(
  graph: Explicit,
  formulas: readonly Instance[],
  exits: readonly Exit[],
  phase: Phase,
): Generator<Phase, Leaving[]> {
  const found: Leaving[] = []
  for (const exit of exits)
    for (const { instance, ...formula } of formulas) {
      yield phase
      const run = leavingRun(graph, formula, exit.has)
      if (!run) continue
      found.push({ exit, run: { ...run, ...(instance && { instance }) } })
      break
    }
  return found
}
