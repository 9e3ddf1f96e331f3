import type { WatchdogStarved } from '../../../../gen/cluster/watchdog.ts'
import { leaseFor, minorityOptionOf } from '../../../../gen/cluster/watchdog-setup.ts'
import type { Named } from '../../../core/machine.ts'
import { rec, setOf } from '../../../core/value.ts'
import type { CorosyncConf } from '../../../formats/corosync-conf.ts'
import type { MachineConfig } from '../../control/configure.ts'
import type { Log } from '../../daemon/daemon.ts'
import type { Service } from '../../daemon/service.ts'
import type { Host } from '../../host/host.ts'
import type { Severity } from '../../host/log.ts'
import type { WatchdogDevice } from './device.ts'

/** The settings of the machine `Watchdog`. `timeout` is the device's, in milliseconds. */
export function watchdogConfig({ totem }: CorosyncConf, timeout: number): MachineConfig {
  return { device: timeout, lease: leaseFor(totem.token, totem.consensus) }
}

/** Names an option of this file that rules out watchdog fencing. */
export function minorityOption({ quorum, nodes }: CorosyncConf): string | undefined {
  const { twoNode, autoTieBreaker, lastManStanding, allowDownscale, device } = quorum
  const votes = setOf(nodes.map(one => one.votes))
  const options = rec({
    twoNode,
    autoTieBreaker,
    lastManStanding,
    allowDownscale,
    hasDevice: device !== undefined,
    votes,
  })
  return minorityOptionOf(options) ?? undefined
}

/** Applies the signals of the machine `Watchdog` to the device. It has no `close`, so any other exit leaves the device armed. */
export function watchdogService(device: WatchdogDevice, { sendSignal }: Pick<Host, 'sendSignal'>, log: Log): Service {
  let last = ''
  function report(text: string, severity: Severity = 'info'): void {
    if (text !== last) log('watchdog', `watchdog ${device.path} ${text}`, severity)
    last = text
  }
  const trying = (what: string, act: () => void) => (): void => {
    try {
      act()
    } catch (error) {
      report(`cannot be ${what}: ${(error as Error).message}`, 'error')
    }
  }
  const timeout = `${device.timeout / 1000} s`
  const armed = `is armed, with a timeout of ${timeout}`
  const signalHandlers: Readonly<Record<string, (signal: Named) => void>> = {
    ArmWatchdog: trying('armed', () => {
      device.arm()
      report(armed)
      sendSignal(rec({ kind: 'WatchdogArmed' }))
    }),
    FeedWatchdog: trying('fed', () => {
      device.feed()
      if (last !== armed) report('is fed again')
    }),
    DisarmWatchdog: trying('disarmed', () => {
      device.disarm()
      report('is disarmed')
    }),
    WatchdogStarved: signal => {
      const why = (signal as WatchdogStarved).fenced ? 'this node is to be fenced' : 'no majority of the nodes answers'
      report(`resets this machine within ${timeout}: ${why}`, 'error')
    },
  }
  return { handlerFor: kind => signalHandlers[kind] }
}
