import { expect, test, vi } from 'vitest'
import { failing } from '../../testing/disk.ts'
import { watchdogService } from './service.ts'

function serving() {
  const device = { path: 'mock', timeout: 5000, arm: vi.fn(), feed: vi.fn(), disarm: vi.fn() }
  const logged: string[] = []
  const sendSignal = vi.fn()
  const service = watchdogService(device, { sendSignal }, (_, text, severity) => logged.push(`${severity}: ${text}`))
  const signal = (kind: string, fields = {}) => service.handlerFor?.(kind)?.({ kind, ...fields })
  return { device, logged, sendSignal, signal }
}

test('a watchdog is announced only once it is armed, and repeated failures are logged once', () => {
  const { device, logged, sendSignal, signal } = serving()
  device.arm.mockImplementation(failing('EBUSY'))
  for (const _ of [1, 2]) signal('ArmWatchdog')
  expect(sendSignal).not.toHaveBeenCalled()
  expect(logged).toEqual(['error: watchdog mock cannot be armed: EBUSY'])
  device.arm.mockReset()
  signal('ArmWatchdog')
  expect(sendSignal.mock.calls).toMatchObject([[{ kind: 'WatchdogArmed' }]])
})

test('failures to feed and to disarm are logged, and do not end the daemon', () => {
  const { device, logged, signal } = serving()
  for (const call of [device.feed, device.disarm]) call.mockImplementationOnce(failing('EIO'))
  for (const kind of ['ArmWatchdog', 'FeedWatchdog', 'FeedWatchdog', 'FeedWatchdog', 'DisarmWatchdog']) signal(kind)
  expect(logged.slice(1)).toEqual([
    'error: watchdog mock cannot be fed: EIO',
    'info: watchdog mock is fed again',
    'error: watchdog mock cannot be disarmed: EIO',
  ])
})

test.each([
  [true, 'this node is to be fenced'],
  [false, 'no majority of the nodes answers'],
])('a starved watchdog stays armed, and the log has the reason (fenced: %s)', (fenced, reason) => {
  const { device, logged, signal } = serving()
  signal('WatchdogStarved', { fenced })
  expect(logged).toEqual([`error: watchdog mock resets this machine within 5 s: ${reason}`])
  expect(device.disarm).not.toHaveBeenCalled()
})
