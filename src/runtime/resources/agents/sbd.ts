import { existsSync, readdirSync, readFileSync, readlinkSync } from 'node:fs'
import type { SbdDaemon } from '../../../../gen/cluster/sbd-fencing.ts'
import { rec, setOf } from '../../../core/value.ts'
import { disksIn, ioTimeoutIn, readSbd } from '../../../formats/sbd.ts'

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
  const devices = disksIn(given.get('sbd_device') || settings.SBD_DEVICE)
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

export function sbdDaemonOf(count: number, uuids: Iterable<string>, ioTimeout: number): SbdDaemon {
  return rec({ disks: rec({ count, uuids: setOf([...uuids]) }), ioTimeout })
}

/** The sbd of this machine, if it runs, holds a watchdog device open, and has a disk in its settings. */
export function runningSbd(): SbdDaemon | undefined {
  if (!existsSync(pidFile)) return undefined
  try {
    const pid = Number(readFileSync(pidFile, 'utf8'))
    if (!titleOf(pid).startsWith('sbd: inquisitor')) return undefined
    const opened = readdirSync(`/proc/${pid}/fd`).map(fd => readlinkSync(`/proc/${pid}/fd/${fd}`))
    const { SBD_DEVICE, SBD_OPTS } = sbdSettings()
    const count = disksIn(SBD_DEVICE).length
    if (count === 0 || !opened.some(file => file.startsWith('/dev/watchdog'))) return undefined
    // Each disk has a watcher, whose title names what it really reads.
    const watchers = readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8').match(/\d+/g) ?? []
    const uuids = watchers.flatMap(one => / - uuid: ([\da-f-]{36})/.exec(titleOf(Number(one)))?.[1] ?? [])
    return sbdDaemonOf(count, uuids, ioTimeoutIn(SBD_OPTS))
  } catch {
    return undefined
  }
}

/** Empty once the process has ended. */
function titleOf(pid: number): string {
  try {
    return readFileSync(`/proc/${pid}/cmdline`, 'utf8')
  } catch {
    return ''
  }
}
