import { expect, test } from 'vitest'
import type { Fact, FactKind } from '../facts/fact.ts'
import { type Claim, check } from './claims.ts'
import { State } from './state.ts'

function stateOf(...kinds: readonly FactKind[]): State {
  const base = { node: 'a', host: 'a', program: 'corosync', name: 'quorum-gained' }
  return new State(
    kinds.map((kind, order) => ({ ...base, kind, order, at: order * 10_000, told: { file: 'log', line: order + 1 } })),
  )
}
const printed = (state: State, claim: Partial<Claim>) =>
  check(state, [{ text: 'x', from: state.facts.slice(0, 1), ...claim }]).length > 0

test('a claim cites its lines, and is dropped without a fact of this state', () => {
  const state = stateOf('quorum-lost')
  expect(check(state, [{ text: 'x', from: state.facts }])).toEqual([{ text: 'x', told: [{ file: 'log', line: 1 }] }])
  expect(printed(state, { from: [] })).toBe(false)
  expect(printed(state, { from: stateOf('quorum-lost').facts })).toBe(false)
})

test('a cured fault cannot be claimed to last', () => {
  const lasts = (state: State) => printed(state, { lasting: state.periods('quorum')[0] })
  expect([lasts(stateOf('quorum-lost')), lasts(stateOf('quorum-lost', 'quorum-gained'))]).toEqual([true, false])
  expect(lasts(stateOf('quorum-lost', 'dropped'))).toBe(false)
})

test('an absence is claimed only after a search of facts that were all retained', () => {
  const lacks = (state: State) => printed(state, { without: ['quorum-gained'] })
  expect([stateOf('boot'), stateOf('boot', 'quorum-gained'), stateOf('boot', 'dropped')].map(lacks)).toEqual([
    true,
    false,
    false,
  ])
})

test('a cause cannot follow its effect, and then the next alternative is used', () => {
  const state = stateOf('quorum-lost', 'card-down')
  const [effect, later] = state.facts as [Fact, Fact]
  const passage = [
    [
      { text: 'because', from: [later], before: effect },
      { text: 'unknown', from: [effect] },
    ],
  ]
  expect(check(state, passage).map(({ text }) => text)).toEqual(['unknown'])
})
