import { expect, test } from 'vitest'
import { RecordedActivity } from '../../../gen/cluster/models/evidence.ts'
import { mapOf, rec } from '../../../src/core/value.ts'
import { earlierSpecs } from '../../../src/spec-loader/earlier.ts'
import { linkMachines } from '../../../src/spec-loader/load.ts'
import { withEffectiveCode } from './properties.ts'

/** Gives the monitor results such as `1:start=0`, and returns whether it reports two active instances or primaries. */
function isRejected(results: string, promoted: boolean, monitor = RecordedActivity, given = signal => signal): boolean {
  const context = { self: 0, config: {} }
  let state = { ...monitor.initial(context), latest: mapOf([[rec({ resource: 'web', promoted }), 1]]) }
  return results.split(' ').some(one => {
    const [at, task, code] = one.split(/[:=]/)
    const job = rec({ name: 'web', task, interval: 0 })
    const signal = rec({ kind: 'Finished', job, ending: rec({ status: 0, code: Number(code) }) })
    const step = monitor.step(context, state, { kind: 'signal', signal: given(signal), at: Number(at) })
    state = step.state
    return step.effects.some(effect => effect.kind === 'failed')
  })
}

test.each([
  ['1:start=0 2:start=0', true],
  ['1:start=190 2:start=190', true],
  ['1:monitor=190 2:start=0', true],
  ['1:start=190 1:stop=0 2:start=190', false],
  ['1:start=0 1:stop=190 2:start=0', false],
  ['1:start=0 1:stop=1 2:start=0', true],
  ['1:start=0 1:monitor=7 2:start=0', false],
  ['1:compare=0 2:start=0', false],
])('%s runs a resource twice: %s', (results, expected) => {
  expect(isRejected(results, false)).toBe(expected)
})

test.each([
  ['1:promote=190 2:promote=190', true],
  ['1:monitor=191 2:promote=0', true],
  ['1:promote=0 1:reload-agent=0 2:promote=0', true],
  ['1:promote=0 1:compare=0 2:promote=0', true],
  ['1:promote=0 1:demote=190 2:promote=0', false],
  ['1:promote=0 1:monitor=190 2:promote=0', false],
])('%s gives a resource two primaries: %s', (results, expected) => {
  expect(isRejected(results, true)).toBe(expected)
})

test('the monitor of 0.8.0 rejects two degraded starts in the traces of that release', async () => {
  const program = await earlierSpecs('RecordedActivity', [
    { name: 'RecordedActivity', hash: '2fbccf18b57c218fb1b22d100d902def6a8b1595ac3623ecbc58fc5c5371bf7c' },
  ])
  const monitor = (await linkMachines(program))('RecordedActivity')
  expect(isRejected('1:start=190 2:start=190', false, monitor)).toBe(false)
  expect(isRejected('1:start=190 2:start=190', false, monitor, withEffectiveCode)).toBe(true)
})
