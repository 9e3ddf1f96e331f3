import type { Space } from '../world/space.ts'
import { fairWordOf } from './labels.ts'

/**
 * The `fair` clauses each of which rules out a counterexample: those of the actions that its end enables and never takes. That end is
 * the cycle from step `loop` on, or else the last state. No clause obliges a fault.
 */
export function missingFairness(space: Space, path: readonly number[], loop: number | undefined): string[] {
  const [from, to] = loop === undefined ? [path.length, path.length + 1] : [loop, path.length]
  const actions = new Map<string, { readonly word: string; readonly enabledAt: Set<number>; taken: boolean }>()
  space.begin()
  let state = space.next.slice()
  for (let step = 0; step < to; step++) {
    let index = 0
    space.expand(state, (kind, node, arg) => {
      const taken = index++ === path[step]
      if (taken) state = space.next.slice()
      const named = step >= from && fairWordOf(space.parts, kind, node, arg)
      if (!named) return
      const action = actions.get(named.key) ?? { word: named.word, enabledAt: new Set(), taken }
      action.enabledAt.add(step)
      action.taken ||= taken
      actions.set(named.key, action)
    })
  }
  const starved = [...actions.values()].filter(one => !one.taken)
  const weak = new Set(starved.filter(one => one.enabledAt.size === to - from).map(one => one.word))
  return [...new Set(starved.map(({ word }) => `fair ${weak.has(word) ? 'weak' : 'strong'} ${word}`))]
}
