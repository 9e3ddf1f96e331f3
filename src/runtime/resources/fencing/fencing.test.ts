import vm from 'node:vm'
import { expect, test, vi } from 'vitest'
import { tags } from '../../../../gen/tags.ts'
import { setOf } from '../../../core/value.ts'
import { failing, replaceCalls } from '../../testing/disk.ts'
import { statuses } from '../agents/operation.ts'
import { cib, clusterIn, meta } from '../testing/cib.ts'
import { fencing, readingMetadata } from './fencing.ts'

const device = (type: string, content = '') =>
  `<primitive id="power" class="stonith" type="${type}">${content}</primitive>`
const metadata = { status: statuses.done, code: 0, output: '<action name="off"/>' }

/** The fencer of alpha, whose signals are about beta. No agent runs. */
function fencer(text = cib(device('fence_test'))) {
  const cluster = clusterIn(text)
  const [logged, sent]: [string[], object[]] = [[], []]
  const executor = { run: async () => metadata, fence: vi.fn() }
  const context = {
    cluster: () => cluster,
    here: () => 0,
    executor,
    sendSignal: one => sent.push(one),
    log: (_, line) => logged.push(line),
  }
  const { handlerFor } = fencing(context as never, () => setOf([]))
  const signal = (kind: string, fields = {}) => {
    handlerFor(kind)({ kind, node: 2, name: 'beta', device: 'power', ...fields })
    return new Promise(setImmediate)
  }
  return { executor, logged, sent, signal }
}

test('no device is tried if the levels cannot be matched in time', async () => {
  const level = '<fencing-level id="one" target-pattern="^b" index="1" devices="power"/>'
  const { signal, sent, logged } = fencer(
    cib(device('fence_test'), `<nodes/><fencing-topology>${level}</fencing-topology>`),
  )
  replaceCalls(vm, { runInNewContext: failing('ERR_SCRIPT_EXECUTION_TIMEOUT') })
  await signal('Survey')
  expect(sent).toMatchObject([{ kind: tags.TopologyResult, topology: { levels: { size: 0 }, devices: { size: 0 } } }])
  expect(logged[0]).toContain('the target-pattern "^b" takes too long')
})

test('the lack of a device is logged, unless the target has a watchdog', async () => {
  const { signal, logged } = fencer(cib(''))
  await signal('Survey')
  await signal('SelfFencing', { nodes: setOf([2]) })
  await signal('Survey')
  expect(logged).toEqual(['no fence device or level is configured for beta'])
})

test('a device that should unfence but lacks the action is named', async () => {
  const { signal, logged } = fencer(cib(device('fence_test', meta({ provides: 'unfencing' }))))
  await signal('Survey')
  expect(logged).toEqual(['power cannot unfence, because the metadata of its agent lacks the action on'])
})

test.each([
  ['off', false, 'could not fence'],
  ['on', false, 'could not unfence'],
  ['list', false, 'is not eligible to fence'],
  ['list', true, 'has no list in which to find'],
])('a failed call of %s (inconclusive: %s) is reported with its reason', async (action, inconclusive, text) => {
  const { executor, signal, sent, logged } = fencer()
  executor.fence.mockResolvedValue({ status: statuses.done, code: 1, reason: 'no route', inconclusive })
  await signal('Shoot', { action })
  expect(sent).toMatchObject([{ kind: tags.FenceAgentResult, done: false, inconclusive }])
  expect(logged.at(-1)).toBe(`power ${text} beta: no route`)
})

test.each([
  ['LeftSwitchedOff', { devices: setOf(['power']) }, /beta was abandoned.*power stays switched off/],
  ['FencingPostponed', {}, /beta waits for a call that switches it on/],
  ['FencingFailed', { action: 'on', fencers: setOf([1]), retry: 0 }, /^Unfencing of beta failed on alpha$/],
])('the log explains %s', async (kind, fields, text) => {
  const { signal, logged } = fencer()
  await signal(kind, fields)
  expect(logged).toEqual([expect.stringMatching(text)])
})

test('metadata that could not be read is requested again', async () => {
  const run = vi.fn().mockResolvedValueOnce({ status: 2, code: 1 }).mockResolvedValueOnce(metadata)
  const abilitiesOf = readingMetadata({ run } as never)
  expect(await abilitiesOf('fence_test')).toBeUndefined()
  for (const _ of [1, 2]) expect((await abilitiesOf('fence_test'))?.actions.items).toEqual(['off'])
})
