import { overlap, type TimerSet, union } from '../state/timer-sets.ts'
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
