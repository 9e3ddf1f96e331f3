import { expect, test } from 'vitest'
import { drawTrial } from './simulate.ts'
import { shippedSpec } from './spec.ts'
import { pair } from './testing/pair.ts'
import { mutant, play, withCibs } from './testing/play.ts'

/** `address` moves to a2, whose daemon is killed during the slow start, and is back before it is missed. The agent dies with it. */
function killedInStart(spec) {
  const trial = drawTrial({ spec, setup: { ...pair(), agentsDie: true } }, 1)
  const prefers = '<rsc_location id="k" rsc="address" node="a1" score="100"/>'
  return play(
    withCibs(trial, cib => cib.replace('</constraints>', `${prefers}$&`)),
    [
      { at: 10_000, kind: 'agent-slow', action: 'start', subject: 'address', late: true, on: ['a2'], ms: 3000 },
      { at: 10_000, kind: 'standby', on: ['a1'], ms: 2000 },
      { at: 12_500, kind: 'kill', unit: 'node', on: ['a2'], ms: 300 },
      // The run must outlast the service's own start.
      { at: 40_000, kind: 'standby', on: ['a2'], ms: 2000 },
    ],
  )
}

test('a start whose agent has died with its daemon is followed by a stop', async () => {
  const { property, log } = await killedInStart(await shippedSpec())
  expect(property).toBeUndefined()
  expect(log).toMatch(/start of address from before the restart has left no exit status.*a2: stop of address done/s)
})

test('a daemon that believes its probe lets the resource run twice', async () => {
  const believes = await mutant('Executor', 'if hasOrphanFailed(task, exitCode)', 'if false')
  expect((await killedInStart(believes)).property).toBe('once')
})
