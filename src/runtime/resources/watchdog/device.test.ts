import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { expect, onTestFinished, test, vi } from 'vitest'
import { watchdogDevice } from './device.ts'

/** A plain file in place of the device, beside a folder in place of sysfs. */
function standIn(given: Readonly<Record<string, string>> = {}) {
  const folder = mkdtempSync(path.join(tmpdir(), 'muster-watchdog-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const [file, sysfs] = [path.join(folder, 'watchdog1'), path.join(folder, 'class')]
  const set = (name: string, value: string) => writeFileSync(path.join(sysfs, 'watchdog1', name), `${value}\n`)
  mkdirSync(path.join(sysfs, 'watchdog1'), { recursive: true })
  writeFileSync(file, '')
  const attributes = { timeout: '5', state: 'inactive', nowayout: '0', options: '0x8180', ...given }
  for (const [name, value] of Object.entries(attributes)) set(name, value)
  return { file, sysfs, set, written: () => readFileSync(file, 'utf8') }
}

test('a device is written only while armed, and the magic character comes last', () => {
  const { file, sysfs, written } = standIn()
  const device = watchdogDevice(file, sysfs)
  for (const call of [device.feed, device.disarm, device.arm, device.feed, device.feed, device.disarm, device.feed])
    call()
  expect([device.timeout, written()]).toEqual([5000, '..V'])
})

test.each([
  [{ state: 'active' }, /already running/],
  [{ nowayout: '1' }, /nowayout/],
  [{ options: '0x8080' }, /magic close/],
  [{ timeout: '2' }, /at least 3 s/],
  [{ timeout: 'soon' }, /at least 3 s/],
])('a device with %j is refused', (attributes, reason) => {
  const { file, sysfs } = standIn(attributes)
  expect(() => watchdogDevice(file, sysfs)).toThrow(reason)
})

test('another file, or a device that sysfs does not describe, is refused', () => {
  const { file, sysfs } = standIn()
  expect(() => watchdogDevice(sysfs, sysfs)).toThrow(/expected a watchdog device/)
  expect(() => watchdogDevice(file, path.dirname(file))).toThrow(/CONFIG_WATCHDOG_SYSFS/)
})

test('a timeout that differs from the announced one keeps the device from being armed', () => {
  const { file, sysfs, set } = standIn()
  const device = watchdogDevice(file, sysfs)
  set('timeout', '60')
  expect(device.arm).toThrow(/timeout has changed/)
})

test('wdctl is asked for magic close if sysfs does not report it', () => {
  const { file, sysfs } = standIn()
  rmSync(path.join(sysfs, 'watchdog1', 'options'))
  vi.stubEnv('PATH', sysfs)
  onTestFinished(() => void vi.unstubAllEnvs())
  const list = (flag: string) => writeFileSync(path.join(sysfs, 'wdctl'), `#!/bin/sh\necho ${flag}\n`, { mode: 0o755 })
  list('KEEPALIVEPING')
  expect(() => watchdogDevice(file, sysfs)).toThrow(/lacks magic close/)
  list('MAGICCLOSE')
  expect(watchdogDevice(file, sysfs).timeout).toBe(5000)
})
