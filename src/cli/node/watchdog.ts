import type { CorosyncConf } from '../../formats/corosync-conf.ts'
import { type WatchdogDevice, watchdogDevice } from '../../runtime/resources/watchdog/device.ts'
import { minorityOption } from '../../runtime/resources/watchdog/service.ts'
import type { NodeOptions } from './options.ts'

/** The device of `--watchdog`, if there is one. */
export function watchdogOf(
  { watchdog, cib }: NodeOptions,
  conf: CorosyncConf,
): WatchdogDevice | { readonly wrong: string } | undefined {
  if (watchdog === undefined) return undefined
  if (cib === undefined) return { wrong: '--watchdog requires --cib' }
  const option = minorityOption(conf)
  if (option !== undefined)
    return {
      wrong: `${conf.file}: --watchdog cannot be used with ${option}: any partition without a majority of the nodes is reset`,
    }
  try {
    return watchdogDevice(watchdog)
  } catch (error) {
    return { wrong: `--watchdog ${watchdog}: ${(error as Error).message}` }
  }
}
