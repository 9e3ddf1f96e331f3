import type { KillOrdered, ReloadOrdered, ShutdownAnnounced, ShutdownVetoed } from '../../../gen/corosync/cfg.ts'
import type { ConfigOutdated } from '../../../gen/corosync/config-version.ts'
import type { Named } from '../../core/machine.ts'
import { rec } from '../../core/value.ts'
import type { Listener } from '../groups/listeners.ts'
import type { Host } from '../host/host.ts'
import type { Assembly } from './daemon.ts'

interface CfgParts {
  readonly daemon: Pick<Assembly, 'reload' | 'leave' | 'kill' | 'log' | 'system'>
  readonly sendSignal: Host['sendSignal']
  /** Encrypts with the key or cipher that the last reload read. */
  readonly activateKey: () => void
  readonly runsResources: boolean
}

/** Carries out the orders of the machine `Cfg`, which `corosync-cfgtool` may cause on any member. */
export function cfgService({ daemon, sendSignal, activateKey, runsResources }: CfgParts): Listener {
  const { log } = daemon
  const { soon } = daemon.system.clock
  // Reloads and key changes run in sequence, so that a key is read before it is used.
  let last: Promise<unknown> = Promise.resolve()

  async function reload({ from, client }: ReloadOrdered): Promise<void> {
    log('reload', `node ${from} asks for a reload`)
    const succeeded = (await daemon.reload()) === undefined
    if (client !== null) sendSignal(rec({ kind: 'ReloadEnded', client, succeeded }))
  }

  function kill({ from, reason }: KillOrdered): void {
    log('killed', `killed by node ${from}: ${JSON.stringify(reason)}`, 'error')
    exit()
  }

  function stayOut({ own, newer, at }: ConfigOutdated): void {
    const versions = `its config_version is ${own}, and that of node ${at} is ${newer}`
    log('killed', `corosync.conf is outdated: ${versions}; copy that node's file, and start this node again`, 'error')
    exit()
  }

  function exit(): void {
    if (runsResources)
      log(
        'killed',
        'resources are not stopped: they run until this node is fenced, or is started and probes them',
        'error',
      )
    soon(daemon.kill)
  }

  const handlers: Readonly<Record<string, (signal: Named) => void>> = {
    ReloadOrdered: signal => {
      last = last.then(() => reload(signal as ReloadOrdered))
    },
    KeyChangeOrdered: () => {
      last = last.then(activateKey)
    },
    KillOrdered: signal => kill(signal as KillOrdered),
    ConfigOutdated: signal => stayOut(signal as ConfigOutdated),
    ShutdownOrdered: () => soon(daemon.leave),
    ShutdownAnnounced: signal =>
      log('shutdown', `node ${(signal as ShutdownAnnounced).node} is shut down by an operator`),
    ShutdownVetoed: signal => {
      const { refused, silent } = signal as ShutdownVetoed
      log('shutdown', `shutdown vetoed by clients of libcfg: ${refused} refused, ${silent} did not reply in time`)
    },
  }
  return { handlerFor: kind => handlers[kind] }
}
