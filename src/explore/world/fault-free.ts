import type { ClosedModel } from '../model/closed.ts'
import type { Parts } from '../state/parts.ts'
import { PropertyEvaluator } from '../state/property-evaluator.ts'
import { kindOf, type Visit } from './actions.ts'
import type { EarlyStep } from './taken.ts'

/** What the fault-free start needs of the state space. */
interface Space {
  readonly model: ClosedModel
  readonly parts: Parts
  readonly next: Int32Array
  readonly early: EarlyStep[]
  expand(state: Int32Array, visit: Visit): void
}

/** The limit on the steps that lead to `begins`. */
const longest = 10_000

/**
 * Runs a deterministic, fault-free schedule from the start of all nodes to the first state in which `begins` holds. Each step delivers
 * the oldest deliverable message or, if there is none, fires the armed timers in rotation, or else lets a tick pass without drift.
 * Returns that state, or the reason why it was not reached.
 */
export function runFaultFree(space: Space): Int32Array | string {
  const { begins } = space.model
  let state: Int32Array = space.next.slice()
  if (!begins) return state
  const evaluator = new PropertyEvaluator(begins, space.parts)
  const since = new Map<string, number>()
  for (let step = 0; step < longest; step++) {
    const value = evaluator.value(state)
    if (value === true) return state
    if (value !== false) return value
    const next = successor(space, state, step, since)
    if (next === undefined) return `${begins.name}: deadlock, no action is enabled and the goal is not reached`
    space.early.push(next)
    if (next.taken?.breach !== undefined) return next.taken.breach
    state = next.next
  }
  // So long a trace would not help, so only the steps up to the first failed assertion are kept.
  space.early.length = space.early.findIndex(one => one.failed.length > 0) + 1
  return `${begins.name}: not reached within ${longest} steps`
}

/** `since` holds the step in which each message in flight first became deliverable. */
function successor(space: Space, state: Int32Array, step: number, since: Map<string, number>): EarlyStep | undefined {
  let chosen: EarlyStep | undefined
  let oldest: string | undefined
  const fired: EarlyStep[] = []
  let tick: EarlyStep | undefined
  let actions = 0
  space.expand(state, (kind, node, arg, outcome) => {
    const action = actions++
    const failed = [...space.parts.monitors.take()]
    const after = (): EarlyStep => {
      const [next, breach] = [space.next.slice(), outcome?.breach]
      return { from: state, next, failed, taken: { action, kind, node, arg, next, ...(breach && { breach }) } }
    }
    if (kind === kindOf.timer) fired.push(after())
    if (kind === kindOf.tick) tick ??= after()
    if (kind !== kindOf.deliver) return
    const letter = `${node} ${arg}`
    const age = since.get(letter) ?? step
    since.set(letter, age)
    if (oldest !== undefined && (since.get(oldest) ?? 0) <= age) return
    oldest = letter
    chosen = after()
  })
  if (oldest !== undefined) since.delete(oldest)
  return chosen ?? fired[step % fired.length] ?? tick
}
