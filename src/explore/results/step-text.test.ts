import { expect, test } from 'vitest'
import { explore } from '../search/search.ts'
import { closedOf } from '../testing/closed-of.ts'

test('a counterexample has the names of the spec, and no serialised ones', () => {
  const model = closedOf(`
    type Mode = Slow | Urgent as "Hasty"
    type Call as "Deed" = { device as "tool": text, modes: set<Mode> }
    signal Request as "Wish"(mode as "how": Mode)
    machine Caller {
      state { calls as "deeds": map<Mode, Call> = {}  label: text = "" }
      timer retryDelay as "again"(mode as "how": Mode) = 1s
      on Request(mode) { label := "Hasty"  arm retryDelay(mode) }
      on retryDelay(mode) { calls[mode] := Call(device: "a", modes: { mode }) }
    }
    stack S = Caller
    model M {
      nodes 1 of S
      world { operator Request(mode in { Urgent }) <= 1 }
      always idle: no mode, _ in 1.calls: mode != Slow
    }`)
  const [finding] = explore(model).findings
  expect(finding?.witness).toBe('mode = Urgent')
  expect(finding?.steps.map(({ text, changes }) => [text, ...changes])).toEqual([
    ['node 1: Request(mode: Urgent)', 'node 1 label: "" → Hasty', 'node 1 armed: {} → { retryDelay(mode: Urgent) }'],
    [
      'node 1: retry delay(mode: Urgent)',
      'node 1 calls[Urgent]: now (device: "a", modes: { Urgent })',
      'node 1 armed: { retryDelay(mode: Urgent) } → {}',
    ],
  ])
})
