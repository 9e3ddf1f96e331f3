import { expect, test } from 'vitest'
import { loadGenerated } from '../../emit/testing/load.ts'
import { check } from '../../lang/check.ts'
import { close } from '../model/close.ts'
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

test('an endless search of generated code names a variable of a recursive type', () => {
  const text = `
    type Tree = Leaf | Fork(below: list<Tree>)
    signal Grow
    machine Forest { state { tree: Tree = Leaf }  on Grow { tree := Fork([tree]) } }
    stack S = Forest
    model M { nodes 1 of S  world { operator Grow at 1 } }`
  const { program } = check([{ module: 'test', file: 'test.mu', text }])
  const machines = loadGenerated(program)
  const model = close(program.modules.get('test').models[0], program, name => machines.get(name))
  expect(explore(model, { ...noLimits, states: 20 }).growing?.map(one => one.what)).toEqual(['Forest.tree'])
})
