import { bodyOf } from '../../core/work.ts'
import { showIn } from '../model/difference.ts'
import type { Locals } from '../state/locals.ts'
import { overlap, type TimerSet, union } from '../state/timer-sets.ts'
import { kindOf } from '../world/actions.ts'
import type { Space } from '../world/space.ts'
import { fairWordOf, timerOf } from './labels.ts'

/**
 * The `fair` clauses each of which rules out a counterexample: those of the actions that its end enables and never takes. That end is
 * the cycle from step `loop` on, or else the last state. No clause obliges a fault, or a timer that the cycle restarts.
 */
export function missingFairness(space: Space, path: readonly number[], loop: number | undefined): string[] {
  const [from, to] = loop === undefined ? [path.length, path.length + 1] : [loop, path.length]
  const actions = new Map<
    string,
    { readonly word: string; readonly timer: TimerSet; readonly enabledAt: Set<number>; taken: boolean }
  >()
  let restarted: TimerSet
  space.begin()
  let state = space.next.slice()
  for (let step = 0; step < to; step++) {
    let index = 0
    space.expand(state, (kind, node, arg) => {
      const taken = index++ === path[step]
      if (taken) state = space.next.slice()
      if (taken && step >= from) restarted = union(restarted, space.arms)
      const named = step >= from && fairWordOf(space.parts, kind, node, arg)
      if (!named) return
      const action = actions.get(named.key) ?? {
        word: named.word,
        timer: timerOf(space.parts, kind, node, arg),
        enabledAt: new Set(),
        taken,
      }
      action.enabledAt.add(step)
      action.taken ||= taken
      actions.set(named.key, action)
    })
  }
  const starved = [...actions.values()].filter(one => !one.taken && !overlap(restarted, one.timer))
  const weak = new Set(starved.filter(one => one.enabledAt.size === to - from).map(one => one.word))
  return [...new Set(starved.map(({ word }) => `fair ${weak.has(word) ? 'weak' : 'strong'} ${word}`))]
}

/** The timers that stay armed throughout a cycle, which neither fires nor restarts them. */
export function starvedTimers(space: Space, path: readonly number[], loop: number): string[] {
  const { parts } = space
  let starved: { readonly node: number; readonly input: number }[] | undefined
  space.begin()
  let state = space.next.slice()
  for (const [step, action] of path.entries()) {
    const from = state
    const armedAt = (node: number) => parts.locals[node]?.states.at(from[node] as number).timers ?? []
    if (step === loop) starved = parts.locals.flatMap((_, node) => armedAt(node).map(input => ({ node, input })))
    let index = 0
    space.expand(from, (kind, actor, arg) => {
      if (index++ !== action) return
      state = space.next.slice()
      const served = union(space.arms, timerOf(parts, kind, actor, arg))
      starved = starved?.filter(
        ({ node, input }) =>
          armedAt(node).includes(input) && !overlap(served, timerOf(parts, kindOf.timer, node, input)),
      )
    })
  }
  return (starved ?? []).map(({ node, input }) => {
    const local = parts.locals[node] as Locals
    return `${showIn(local.node.stack.machines, bodyOf(local.inputs.at(input).input))} at node ${local.node.self}`
  })
}
