import { closeSync, constants, existsSync, openSync, readFileSync, realpathSync, writeSync } from 'node:fs'
import path from 'node:path'

/** Each method throws if its system call fails. */
export interface WatchdogDevice {
  readonly path: string
  /** Milliseconds. */
  readonly timeout: number
  readonly arm: () => void
  readonly feed: () => void
  readonly disarm: () => void
}

/** WDIOF_MAGICCLOSE: without it, the death of the daemon stops the watchdog. */
const magicClose = 0x100
/** The minimum timeout, given that the device is fed once a second. */
const minTimeoutSeconds = 3

/** A Linux watchdog device, not yet opened, since that starts it. Throws if it is unfit for fencing. */
export function watchdogDevice(file: string, sysfs = '/sys/class/watchdog'): WatchdogDevice {
  const number = /^watchdog(\d*)$/.exec(path.basename(realpathSync(file)))?.[1]
  if (number === undefined) throw new Error('expected a watchdog device such as /dev/watchdog0')
  const attributes = path.join(sysfs, `watchdog${number || 0}`)
  const timeout = checkedTimeout(attributes)
  let handle: number | undefined
  return {
    path: file,
    timeout,
    arm: () => {
      if (handle !== undefined) return
      if (checkedTimeout(attributes) !== timeout) throw new Error('its timeout has changed: restart this node')
      handle = openSync(file, constants.O_WRONLY | constants.O_NONBLOCK)
    },
    feed: () => {
      if (handle !== undefined) writeSync(handle, '.')
    },
    disarm: () => {
      if (handle === undefined) return
      writeSync(handle, 'V')
      closeSync(handle)
      handle = undefined
    },
  }
}

function checkedTimeout(attributes: string): number {
  const read = (name: string): string => readFileSync(path.join(attributes, name), 'utf8').trim()
  if (!existsSync(path.join(attributes, 'timeout')))
    throw new Error(`${attributes}/timeout is missing: the kernel needs CONFIG_WATCHDOG_SYSFS`)
  // Opening a running device would feed it, while the other nodes may be relying on the reset.
  if (read('state') !== 'inactive')
    throw new Error(
      'it is already running: another program uses it, or a node has died and this machine is about to be reset',
    )
  if (read('nowayout') !== '0') throw new Error('with nowayout it cannot be stopped for maintenance or a shutdown')
  // Older kernels do not have this attribute.
  if (existsSync(path.join(attributes, 'options')) && (Number(read('options')) & magicClose) === 0)
    throw new Error('it lacks magic close, so it would stop when the daemon dies')
  const seconds = Number(read('timeout'))
  if (!Number.isInteger(seconds) || seconds < minTimeoutSeconds)
    throw new Error(`its timeout is ${read('timeout')} s, and must be at least ${minTimeoutSeconds} s`)
  return seconds * 1000
}
