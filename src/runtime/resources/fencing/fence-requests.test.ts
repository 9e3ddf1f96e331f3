import { expect, test, vi } from 'vitest'
import { cib, clusterIn } from '../testing/cib.ts'
import { fenceRequests } from './fence-requests.ts'

const cluster = clusterIn(cib(''))
const settled = () => new Promise(setImmediate)
const error = (part: string) => ({ error: expect.stringContaining(part) })

/** The requests of an operator on alpha, in simulated time. */
function operating() {
  const history = { events: [] as object[], origins: new Set(), awaited: new Set() }
  const node = { self: 1, stack: { machines: [{ name: 'FenceHistory' }] } }
  let now = 1000
  const timers = new Map<() => void, number>()
  const after = (ms: number, fire: () => void) => {
    timers.set(fire, now + ms)
    return () => timers.delete(fire)
  }
  const context = { cluster: () => cluster, system: { clock: { now: () => now, wall: () => now, after } } }
  const order = vi.fn(async (): Promise<object> => ({ done: true }))
  const { requests, handlerFor } = fenceRequests({ node, state: () => [history] } as never, context as never, order)
  return {
    order,
    history,
    fence: (action: string, more = {}) => requests.fence({ node: 'beta', action, ...more }),
    record: (action: string, more = {}) =>
      history.events.push({ done: true, target: 2, origin: 3, number: 1, at: now, action, ...more }),
    answer: async (outcome: string) => {
      await settled()
      handlerFor('FenceAnswer')({ node: 2, outcome })
    },
    pass: async (ms: number) => {
      await settled()
      now += ms
      for (const [fire, due] of [...timers]) if (due <= now && timers.delete(fire)) fire()
    },
  }
}

test('nothing is ordered for an unknown node', async () => {
  const { fence, order } = operating()
  expect(await fence('off', { node: 'gamma' })).toEqual({ ...error('there is no node gamma'), code: 'not-found' })
  expect(order).not.toHaveBeenCalled()
})

test.each([
  ['off', 'AllFailed', 'fencing of beta failed on every member'],
  ['off', 'Rebooted', 'it does not stay off'],
  ['on', 'Interrupted', 'unfencing of beta is not confirmed'],
])('a request for %s with the outcome %s fails', async (action, outcome, reason) => {
  const { fence, answer } = operating()
  const result = fence(action)
  await answer(outcome)
  expect(await result).toEqual(error(reason))
})

test('a request without an outcome times out, and does not block the next', async () => {
  const { fence, pass, answer } = operating()
  const first = fence('off')
  await pass(300_000)
  expect(await first).toEqual({ ...error('has not ended after 300 s; it may still take effect'), code: 'unconfirmed' })
  const second = fence('off')
  await answer('AsOrdered')
  expect(await second).toEqual({ done: true })
})

test('an order that the ring has not acknowledged fails, unless the fencing has begun', async () => {
  const { fence, order, history, answer } = operating()
  order.mockResolvedValue({ error: 'the membership changed' })
  expect(await fence('off')).toEqual(error('the membership changed'))
  history.awaited.add(2)
  const begun = fence('off')
  await answer('AsOrdered')
  expect(await begun).toEqual({ done: true })
})

test.each([
  ['reboot', {}, { done: true }],
  ['off', {}, error('has joined the cluster again')],
  ['off', { action: 'reboot' }, error('is not confirmed')],
  ['reboot', { at: 0 }, error('is not confirmed')],
  ['reboot', { done: false }, error('is not confirmed')],
  ['reboot', { target: 1 }, error('is not confirmed')],
])('only a new, matching success confirms an interrupted %s (%j)', async (action, event, expected) => {
  const { fence, answer, record, pass } = operating()
  const result = fence(action)
  await answer('Interrupted')
  record(action, event)
  await pass(15_000)
  expect(await result).toEqual(expected)
})

test('during a reboot, a second shares its failure, unfencing is refused, and switching off waits', async () => {
  const { fence, answer, order } = operating()
  const results = Promise.all(['reboot', 'reboot', 'on', 'off'].map(action => fence(action)))
  await answer('AllFailed')
  await answer('AsOrdered')
  expect(await results).toEqual([error('failed'), error('failed'), error('is being fenced'), { done: true }])
  expect(order.mock.calls.map(([, { action }]) => action)).toEqual(['reboot', 'off'])
})
