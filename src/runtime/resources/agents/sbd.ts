import { existsSync, readdirSync, readFileSync, readlinkSync } from 'node:fs'
import { readSbd } from '../../../formats/sbd.ts'

/** The `SBD_…` variables. */
export type SbdSettings = Readonly<Record<string, string>>

const pidFile = '/run/sbd.pid'
const settingsFiles = ['/etc/default/sbd', '/etc/sysconfig/sbd']

export function isSbdDevice(type: string): boolean {
  return type === 'fence_sbd' || type === 'external/sbd'
}

/** The parameters for `fence_sbd`, which also stands in for the Linux-HA plugin `external/sbd`. */
export function sbdParameters(
  type: string,
  given: ReadonlyMap<string, string>,
  settings: SbdSettings,
): ReadonlyMap<string, string> {
  // As under Pacemaker: the agent's own timeout of 30 s would end it before a longer `msgwait`.
  const parameters = new Map([['disable_timeout', 'true'], ...given])
  if (type !== 'external/sbd' && given.has('devices')) return parameters
  // Only recent versions of the agent read `SBD_DEVICE` themselves.
  const devices = (given.get('sbd_device') || settings.SBD_DEVICE || '').split(/[;\s]+/).filter(Boolean)
  for (const name of ['sbd_device', 'crashdump', 'timeout_bypass']) parameters.delete(name)
  return parameters.set('devices', devices.join(','))
}

/** Empty if there is no readable file, which must not keep other devices from fencing. */
export function sbdSettings(): SbdSettings {
  const file = settingsFiles.find(existsSync)
  try {
    const settings = file ? [...readSbd(readFileSync(file, 'utf8').replaceAll('\0', ''), file).settings] : []
    return Object.fromEntries(settings.map(([name, { value }]) => [name, value]))
  } catch {
    return {}
  }
}

/** Whether sbd runs on this machine, holds a watchdog device open, and has a disk in its settings. */
export function sbdRuns(): boolean {
  if (!existsSync(pidFile)) return false
  try {
    const pid = Number(readFileSync(pidFile, 'utf8'))
    if (!readFileSync(`/proc/${pid}/cmdline`, 'utf8').startsWith('sbd: inquisitor')) return false
    const opened = readdirSync(`/proc/${pid}/fd`).map(fd => readlinkSync(`/proc/${pid}/fd/${fd}`))
    return opened.some(file => file.startsWith('/dev/watchdog')) && Boolean(sbdSettings().SBD_DEVICE)
  } catch {
    return false
  }
}
