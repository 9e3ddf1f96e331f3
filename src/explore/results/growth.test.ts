import { expect, test } from 'vitest'
import { depthFirst } from '../search/depth.ts'
import { explore } from '../search/search.ts'
import { closedOf } from '../testing/closed-of.ts'
import { noLimits } from './report.ts'

test.each([
  ['round := round + 1', 'Beacon.round'],
  ['round := round - 1', 'Beacon.round'],
  ['log := append(log, true)', 'Beacon.log'],
  ['seen[self] := (get(seen, self) ?? 0) + 1', 'Beacon.seen'],
  ['send Beat to self', 'Beat messages in flight'],
  ['send Hop(0) to self  cancel beat', 'message Hop.count'],
  ['emit Beaten', 'Tally.beats'],
])('an endless search with `%s` names %s', (body, what) => {
  const model = closedOf(`
    message Beat
    message Hop(count: int)
    signal Beaten
    machine Beacon {
      state { round: int = 0  large: int = 1000  turn: 0..50 = 0  log: list<bool> = []  seen: map<Node, int> = {} }
      timer beat = 1s
      on start { arm beat }
      on beat { arm beat  turn := (turn + 1) mod 5  large := 2000  ${body} }
      on Hop(count) { send Hop(count + 1) to self }
      ignore Beat
    }
    monitor Tally { state { beats: int = 0 }  on Beaten at node { beats := beats + 1 } }
    stack S = Beacon
    model M { nodes 1 of S  world { links datagram }  monitors Tally }`)
  const last = [...depthFirst(model, { ...noLimits, states: 200 })].at(-1)
  expect(last?.growing?.().map(one => one.what)).toEqual([what])
  expect(explore(model, { ...noLimits, states: 200 }).growing?.map(one => one.what)).toEqual([what])
})
