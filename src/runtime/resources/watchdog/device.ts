import { execFileSync } from 'node:child_process'
import { closeSync, constants, existsSync, openSync, readFileSync, realpathSync, writeSync } from 'node:fs'
import path from 'node:path'
import { defectOf, minTimeoutSeconds } from '../../../../gen/cluster/watchdog-setup.ts'
import { rec } from '../../../core/value.ts'

/** Each method throws if its system call fails. */
export interface WatchdogDevice {
  readonly path: string
  /** Milliseconds. */
  readonly timeout: number
  readonly arm: () => void
  readonly feed: () => void
  readonly disarm: () => void
}

/** WDIOF_MAGICCLOSE. */
const magicCloseBit = 0x100

/** A Linux watchdog device, not yet opened, since that starts it. Throws if it is unfit for fencing. */
export function watchdogDevice(file: string, sysfs = '/sys/class/watchdog'): WatchdogDevice {
  const number = /^watchdog(\d*)$/.exec(path.basename(realpathSync(file)))?.[1]
  if (number === undefined) throw new Error('expected a watchdog device such as /dev/watchdog0')
  const attributes = path.join(sysfs, `watchdog${number || 0}`)
  // wdctl opens the device, so all else is checked first.
  checkedTimeout(attributes, true)
  const timeout = checkedTimeout(attributes, hasMagicClose(file, attributes))
  let handle: number | undefined
  return {
    path: file,
    timeout,
    arm: () => {
      if (handle !== undefined) return
      if (checkedTimeout(attributes, true) !== timeout) throw new Error('its timeout has changed: restart this node')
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

/** Older kernels, such as that of Debian 12, report this only to a program that opens the device. */
function hasMagicClose(file: string, attributes: string): boolean {
  const options = path.join(attributes, 'options')
  if (existsSync(options)) return (Number(readFileSync(options, 'utf8')) & magicCloseBit) !== 0
  return execFileSync('wdctl', ['--flags-only', '--output', 'FLAG', file], { encoding: 'utf8' }).includes('MAGICCLOSE')
}

function checkedTimeout(attributes: string, magicClose: boolean): number {
  const read = (name: string): string => readFileSync(path.join(attributes, name), 'utf8').trim()
  if (!existsSync(path.join(attributes, 'timeout')))
    throw new Error(`${attributes}/timeout is missing: the kernel needs CONFIG_WATCHDOG_SYSFS`)
  const seconds = Number(read('timeout'))
  const defect = defectOf(
    rec({
      running: read('state') !== 'inactive',
      nowayout: read('nowayout') !== '0',
      magicClose,
      seconds: Number.isInteger(seconds) ? seconds : null,
    }),
  )
  if (defect === null) return seconds * 1000
  const reasons = {
    AlreadyRunning:
      'it is already running: another program uses it, or a node has died and this machine is about to be reset',
    Unstoppable: 'with nowayout it cannot be stopped for maintenance or a shutdown',
    NoMagicClose: 'it lacks magic close, so it would stop when the daemon dies',
    TimeoutTooShort: `its timeout is ${read('timeout')} s, and must be at least ${minTimeoutSeconds} s`,
  }
  throw new Error(reasons[defect])
}
