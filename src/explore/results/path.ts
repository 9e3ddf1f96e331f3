import type { Outcome } from '../state/locals.ts'
import type { Parts } from '../state/parts.ts'
import type { Space } from '../world/space.ts'
import type { Taken } from '../world/taken.ts'
import { mappedChanges } from './mapped.ts'
import { changesOf, textOf } from './step-text.ts'

export interface StepReport {
  /** The action's index among those of its state. */
  readonly action: number
  /** A description of the action. */
  readonly text: string
  /** The changes that it made, such as `node 2 quorate: false → true`. */
  readonly changes: readonly string[]
}

/** The visited states by index, each with the state from which it was first reached (-1 for the initial state). */
export interface Visited {
  readonly parent: (index: number) => number
  readonly tuple: (index: number) => Int32Array
  /** Whether a stored state represents another under a reduction. By default it represents only itself. */
  readonly stands?: (stored: Int32Array, state: Int32Array) => boolean
}

/** The last action of a counterexample that does not end in a stored state, identified by its index or by how it fails. */
export type LastAction =
  | { readonly action: number }
  | { readonly stopped: 'breach' | 'unhandled'; readonly text: string | undefined }
  | { readonly failed: string }

/** Reconstructs the path from the initial state to a visited state, and optionally one more action, by expanding along it. */
export function pathTo(
  space: Space,
  visited: Visited,
  index: number,
  last?: LastAction,
): { path: number[]; steps: StepReport[] } {
  const states: Int32Array[] = []
  for (let at = index; at >= 0; at = visited.parent(at)) states.push(visited.tuple(at))
  states.reverse()
  const same = (after: Int32Array, next: Int32Array) => visited.stands?.(after, next) ?? equal(next, after)
  const steps: StepReport[] = []
  space.begin()
  let state: Int32Array = space.next.slice()
  for (let i = 0; i < states.length; i++) {
    const after = states[i + 1]
    if (!after && last === undefined) break
    const { taken } = find(space, state, one =>
      after ? same(after, one.next) : last !== undefined && is(last, one, visited.stands !== undefined),
    )
    if (!taken) throw new Error('a stored state is not a successor of its parent')
    steps.push(stepReport(space.parts, state, taken))
    state = taken.next
  }
  return { path: steps.map(step => step.action), steps }
}

/** With `renamed`, nodes may have been permuted, so runtime errors are compared by source location and not by text. */
function is(last: LastAction, one: EnabledAction, renamed: boolean): boolean {
  if ('action' in last) return last.action === one.action
  if ('failed' in last) return one.failed.includes(last.failed)
  if (last.stopped === 'unhandled') return one.outcome?.unhandled === true
  if (!renamed) return one.outcome?.breach === last.text
  return one.outcome?.breach !== undefined && locationOf(one.outcome.breach) === locationOf(last.text)
}

/** Replays a path of action indices from the initial state. `stuck` gives the position of an action that does not exist. */
export function replay(
  space: Space,
  path: readonly number[],
): { steps: StepReport[]; stuck?: { at: number; choices: number } } {
  space.begin()
  let state: Int32Array = space.next.slice()
  const steps: StepReport[] = []
  for (const [at, wanted] of path.entries()) {
    const { taken, choices } = find(space, state, ({ action }) => action === wanted)
    if (!taken) return { steps, stuck: { at, choices } }
    steps.push(stepReport(space.parts, state, taken))
    // A step with a runtime error has no successor.
    if (taken.breach !== undefined && at + 1 < path.length) return { steps, stuck: { at: at + 1, choices: 0 } }
    state = taken.next
  }
  return { steps }
}

interface EnabledAction {
  readonly action: number
  readonly next: Int32Array
  readonly outcome: Outcome | undefined
  readonly failed: readonly string[]
}

/** Returns the first action of a state that satisfies `wanted`, and the number of enabled actions. */
function find(
  space: Space,
  state: Int32Array,
  wanted: (one: EnabledAction) => boolean,
): { taken: Taken | undefined; choices: number } {
  let choices = 0
  let taken: Taken | undefined
  space.expand(state, (kind, node, arg, outcome) => {
    const action = choices++
    const failed = space.parts.monitors.take().map(one => one.property)
    if (taken || !wanted({ action, next: space.next, outcome, failed })) return
    const { chosen, why, breach } = outcome ?? {}
    taken = {
      action,
      kind,
      node,
      arg,
      next: space.next.slice(),
      ...(chosen !== undefined && { chosen }),
      ...(why !== undefined && { why }),
      ...(breach !== undefined && { breach }),
    }
  })
  return { taken, choices }
}

/** The `file:line:column` of a runtime error. */
function locationOf(text: string | undefined): string | undefined {
  return text?.split(': ', 1)[0]
}

export function stepReport(parts: Parts, before: Int32Array, taken: Taken): StepReport {
  const { action, next, why, breach } = taken
  const text = `${textOf(parts, before, taken)}${why === undefined ? '' : ` (${why})`}`
  if (breach !== undefined) return { action, text: `${text}: ${breach}`, changes: [] }
  return { action, text, changes: [...changesOf(parts, before, next), ...mappedChanges(parts, before, next)] }
}

function equal(a: Int32Array, b: Int32Array): boolean {
  return a.every((value, i) => value === b[i])
}

/** A violation whose path has not been built yet. */
export interface Found {
  readonly property: string
  readonly text: string
  /** The violating state or, with `last`, the source state of the violating action. */
  readonly index: number
  readonly last?: LastAction
}
