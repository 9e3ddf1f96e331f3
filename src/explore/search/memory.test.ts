import { expect, test } from 'vitest'
import { noLimits } from '../results/report.ts'
import { closedOf } from '../testing/closed-of.ts'
import { defaultSearchOptions, explore } from './search.ts'

const model = closedOf(`
  signal Turn
  machine Dial { state { at: int = 0 }  on Turn { at := (at + 1) mod 14 } }
  stack Dials = Dial
  model Turned { nodes 5 of Dials  world { operator Turn at any node }  always low: forall n in nodes: n.at < 14 }`)

test.each([0, 50_000])(
  'a search that is refused memory within a round, after %i states, resumes to the same result',
  least => {
    let latest = { distinct: 0 }
    const full = more => more > 0 && latest.distinct > least
    const stopped = explore(model, { ...noLimits, full }, now => {
      latest = now
    })
    expect(stopped).toMatchObject({ verdict: 'incomplete', limit: 'memory' })
    const resumed = explore(model, noLimits, () => {}, [], { ...defaultSearchOptions, resume: latest.save() })
    expect(resumed).toMatchObject({ verdict: 'holds', distinct: 14 ** 5, generated: 5 * 14 ** 5 + 1, depth: 66 })
  },
)
