import { closeSync, constants, existsSync, openSync, readFileSync, realpathSync, writeSync } from 'node:fs'
import path from 'node:path'
import { defectOf, minTimeoutSeconds } from '../../../../gen/cluster/watchdog-setup.ts'
import { rec } from '../../../core/value.ts'

/** Each method throws if its system call fails. */
export interface WatchdogDevice {
  readonly path: string
  /** Milliseconds. */
  readonly timeout: number
  /** The requirement that the kernel does not show, if there is one. */
  readonly unchecked?: string
  readonly arm: () => void
  readonly feed: () => void
  readonly disarm: () => void
}

/** WDIOF_MAGICCLOSE. */
const magicClose = 0x100
const magicCloseUnknown = 'is assumed to have magic close, which this kernel does not report: check it with wdctl'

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
    ...(!existsSync(path.join(attributes, 'options')) && { unchecked: magicCloseUnknown }),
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
  const seconds = Number(read('timeout'))
  const defect = defectOf(
    rec({
      running: read('state') !== 'inactive',
      nowayout: read('nowayout') !== '0',
      magicClose: existsSync(path.join(attributes, 'options')) ? (Number(read('options')) & magicClose) !== 0 : null,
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
