import { expect, test } from 'vitest'
import { random } from '../../core/random.ts'
import { replay } from '../results/path.ts'
import { noLimits } from '../results/report.ts'
import { simulating } from '../search/simulate.ts'
import { closedOf } from '../testing/closed-of.ts'
import { SafetyChecker } from '../walk/safety-checker.ts'
import { kindOf } from '../world/actions.ts'
import { Space } from '../world/space.ts'
import { Stepper } from './stepper.ts'

function walked(model, more) {
  const walks = simulating(model, { seed: 1, runs: 300, depth: 500, steer: true, ...more }, noLimits)
  for (;;) {
    const { done, value } = walks.next()
    if (done) return value
  }
}

const code = [3, 1, 4, 1, 5, 9, 2, 6]
const safe = (more = '') =>
  closedOf(`
    signal Press(digit: int)
    machine Safe {
      state { right: int = 0 }
      on Press(digit) {
        ${code.map((one, i) => `if right == ${i} and digit == ${one} { right := ${i + 1} } else`).join(' ')} { right := 0 }
      }
    }
    stack Safes = Safe
    model Locked { nodes 1 of Safes  world { operator Press(digit in 0 .. 9) at 1 }  always shut: forall n in nodes: n.right < 8  ${more} }`)

test('steered walks find a chain of rare steps that plain walks miss, and shrink it to a run that replays', () => {
  const model = safe()
  expect(walked(model, { steer: false, runs: 100 }).found).toBeUndefined()
  const result = walked(model, {})
  expect(result.steps).toBeLessThan(100 * 500)
  expect(result.found.finding).toMatchObject({ property: 'shut', length: 8, witness: 'n = 1' })
  expect(replay(new Space(model, () => {}), result.found.finding.path).steps.at(-1).changes).toEqual([
    'node 1 right: 7 → 8',
  ])
  expect(walked(model, {})).toEqual(result)
})

test('they stay within the bounds and the depth', () => {
  expect(walked(safe('within few: 1.right < 7'), {}).found).toBeUndefined()
  expect(walked(safe(), { depth: 7 }).found).toBeUndefined()
})

test.each([
  'links datagram, lossy, duplicating <= 9  kills  partitions  cuts  pauses',
  'links stream  crashes  restarts  reboots  schedule { cut 1 to 2  run Ask at 1  heal }',
  'links fifo, lossy, delay 0s .. 2s  clocks timed, tick 1s, drift 1 in 4',
])('the moves of a state give exactly its successors, with %s', world => {
  const space = new Space(
    closedOf(`
    message Ping(n: int)
    signal Ask
    signal Seen
    machine Pinger {
      durable { count: int = 0 }
      timer again = 2s
      on start { arm again }
      on Ask { count := oneOf([0, 1]) }
      on again { send Ping(count) to { 1, 2 } - { self }  arm again }
      on Ping(n) { count := (count + n + 1) mod 3  emit Seen }
    }
    stack Pingers = Pinger
    model Pings { nodes 2 of Pingers  world { ${world}  operator Ask at any node } }`),
    () => {},
  )
  const stepper = new Stepper(space, new SafetyChecker(space))
  const chance = random(1)
  let at = stepper.start
  for (let step = 0; step < 150; step++) {
    const all = new Set()
    space.expand(at.state, () => all.add(String(space.next)))
    const taken = stepper
      .moves(at)
      .flatMap(move =>
        [move.kind, kindOf.deliverAndKeep, kindOf.crashWithin].flatMap(kind => stepper.take(at, move, kind)),
      )
    expect(new Set(taken.map(one => String(one.state)))).toEqual(all)
    at = chance.pick(taken)
  }
  expect(replay(space, stepper.pathTo(at)).steps).toHaveLength(150)
})
