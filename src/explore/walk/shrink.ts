import type { StepReport } from '../results/path.ts'
import type { Space } from '../world/space.ts'
import { type ActionKey, type EnabledAction, visit } from './enabled-actions.ts'
import type { SafetyChecker, Violation } from './safety-checker.ts'

/** A run that ends in a violation. */
export interface Run {
  readonly keys: readonly ActionKey[]
  readonly path: readonly number[]
  readonly steps: readonly StepReport[]
  readonly violation: Violation
}

/**
 * Shrinks a counterexample by delta debugging (Zeller and Hildebrandt, "Simplifying and isolating failure-inducing input") until no
 * single step can be removed. Each candidate is replayed, skipping steps that are no longer enabled, and must violate the same
 * property. `tick` is called between attempts, and stops the shrinking by returning false.
 */
export function shrink(space: Space, checker: SafetyChecker, run: Run, tick: () => boolean = () => true): Run {
  let best = run
  for (let parts = 2; best.keys.length > 1 && tick();) {
    const size = Math.ceil(best.keys.length / parts)
    const smaller = without(space, checker, best, size, tick)
    if (smaller) {
      best = smaller
      parts = Math.max(2, parts - 1)
    } else if (size === 1) break
    else parts = Math.min(best.keys.length, parts * 2)
  }
  return best
}

/** Removes a chunk of this size such that the run still fails. It tries the last chunk first, as the fewest steps depend on it. */
function without(space: Space, checker: SafetyChecker, run: Run, size: number, tick: () => boolean): Run | undefined {
  for (let end = run.keys.length; end > 0 && tick(); end -= size) {
    const found = play(space, checker, run.keys.toSpliced(Math.max(0, end - size), Math.min(size, end)), run.violation)
    if (found && found.keys.length < run.keys.length) return found
  }
  return undefined
}

/** Replays those of the actions that are enabled. Returns the run up to a violation of the wanted property, if there is one. */
export function play(
  space: Space,
  checker: SafetyChecker,
  keys: readonly ActionKey[],
  wanted: Violation,
): Run | undefined {
  if (space.begin() !== undefined) return undefined
  let state: Int32Array = space.next.slice()
  const done: ActionKey[] = []
  const path: number[] = []
  for (const key of keys) {
    if (!checker.within(state)) return undefined
    let taken:
      | { readonly action: number; readonly violation: Violation | undefined; readonly next: Int32Array }
      | undefined
    visit(space, state, (one: EnabledAction) => {
      if (taken || one.key() !== key) return
      taken = { action: one.action, violation: checker.step(one), next: one.next.slice() }
    })
    if (!taken) continue
    done.push(key)
    path.push(taken.action)
    const violation = taken.violation ?? checker.state(taken.next)
    if (violation?.property === wanted.property) return { keys: done, path, steps: [], violation }
    if (taken.violation?.property === 'breach' || taken.violation?.property === 'unhandled') return undefined
    state = taken.next
  }
  return undefined
}
