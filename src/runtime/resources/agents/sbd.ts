import { existsSync, readdirSync, readFileSync, readlinkSync } from 'node:fs'
import { readSbd } from '../../../formats/sbd.ts'

const pidFile = '/run/sbd.pid'
const settingsFiles = ['/etc/default/sbd', '/etc/sysconfig/sbd']

export function isSbdDevice(type: string): boolean {
  return type === 'fence_sbd' || type === 'external/sbd'
}

/** The parameters for `fence_sbd`, which also stands in for the Linux-HA plugin `external/sbd`. */
export function sbdParameters(
  type: string,
  given: ReadonlyMap<string, string>,
  configured: () => string = configuredDevices,
): ReadonlyMap<string, string> {
  // As under Pacemaker: the agent's own timeout of 30 s would end it before a longer `msgwait`.
  const parameters = new Map([['disable_timeout', 'true'], ...given])
  if (type !== 'external/sbd') return parameters
  const devices = (given.get('sbd_device') || configured()).split(/[;\s]+/).filter(Boolean)
  for (const name of ['sbd_device', 'crashdump', 'timeout_bypass']) parameters.delete(name)
  return parameters.set('devices', devices.join(','))
}

function configuredDevices(): string {
  const file = settingsFiles.find(existsSync)
  return (file && readSbd(readFileSync(file, 'utf8'), file).settings.get('SBD_DEVICE')?.value) ?? ''
}

/** Whether sbd runs on this machine, holds a watchdog device open, and has a disk in its settings. */
export function sbdRuns(): boolean {
  if (!existsSync(pidFile)) return false
  try {
    const pid = Number(readFileSync(pidFile, 'utf8'))
    if (!readFileSync(`/proc/${pid}/cmdline`, 'utf8').startsWith('sbd: inquisitor')) return false
    const opened = readdirSync(`/proc/${pid}/fd`).map(fd => readlinkSync(`/proc/${pid}/fd/${fd}`))
    return opened.some(file => file.startsWith('/dev/watchdog')) && configuredDevices() !== ''
  } catch {
    return false
  }
}
