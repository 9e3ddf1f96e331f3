import type { CorosyncConf } from '../../formats/corosync-conf.ts'
import { type WatchdogDevice, watchdogDevice } from '../../runtime/resources/watchdog/device.ts'
import { minorityOption } from '../../runtime/resources/watchdog/service.ts'
import type { NodeOptions } from './options.ts'

/** Returns the reason why a node with a watchdog must neither start with this file nor reload it, if there is one. */
export function unsafeForWatchdog(conf: CorosyncConf): string | undefined {
  const option = minorityOption(conf)
  return (
    option &&
    `${conf.file}: --watchdog cannot be used with ${option}: any partition without a majority of the nodes is reset`
  )
}

/** The device of `--watchdog`, if there is one. */
export function watchdogOf(
  { watchdog, cib }: NodeOptions,
  conf: CorosyncConf,
): WatchdogDevice | { readonly wrong: string } | undefined {
  if (watchdog === undefined) return undefined
  if (cib === undefined) return { wrong: '--watchdog requires --cib' }
  const wrong = unsafeForWatchdog(conf)
  if (wrong !== undefined) return { wrong }
  try {
    return watchdogDevice(watchdog)
  } catch (error) {
    return { wrong: `--watchdog ${watchdog}: ${(error as Error).message}` }
  }
}
