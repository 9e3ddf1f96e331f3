import type { CfgAnswered, ShutdownMode, ShutdownProposed } from '../../../gen/corosync/cfg.ts'
import type { Named } from '../../core/machine.ts'
import { rec } from '../../core/value.ts'
import type { Json } from '../../trace/values.ts'
import type { Host } from '../host/host.ts'
import type { Assembly } from './daemon.ts'
import type { Service } from './service.ts'

const modes: Readonly<Record<string, ShutdownMode>> = {
  vetoable: 'Vetoable',
  regardless: 'Regardless',
  immediate: 'Immediate',
}
/** Milliseconds for trackers to reply: corosync's default. */
const timeout = 5_000
const refusals: Readonly<Record<string, string>> = {
  Vetoed: 'a client vetoed the shutdown, or did not reply in time',
  AlreadyProposed: 'another shutdown is being decided',
  NothingProposed: 'no shutdown is being decided',
}

/** Offers libcfg's shutdown protocol on the control socket. Its clients and those of libcfg can veto each other's requests. */
export function shutdownRequests(sendSignal: Host['sendSignal'], sendLine: Assembly['sendLine']): Service {
  const clients = new Map<number, { respond?: (answer: Json) => void }>()

  function ask(client: number, kind: string, fields: object): Promise<Json> {
    return new Promise(respond => {
      clients.set(client, { respond })
      if (!sendSignal(rec({ kind, client, ...fields }))) respond({ error: 'this node has no cfg service' })
    })
  }

  const handlers: Readonly<Record<string, (signal: Named) => void>> = {
    CfgAnswered: signal => {
      const { client, result } = signal as CfgAnswered
      clients.get(client)?.respond?.(result === 'CfgOk' ? { done: true } : { error: refusals[result] ?? result })
    },
    ShutdownProposed: signal => {
      const { client, mode } = signal as ShutdownProposed
      if (clients.has(client)) sendLine(client, JSON.stringify({ event: 'shutdown', vetoable: mode === 'Vetoable' }))
    },
  }
  return {
    handlerFor: kind => handlers[kind],
    requests: {
      shutdown: ({ mode = 'vetoable' }, client) => ask(client, 'AskShutdown', { mode: modes[mode], timeout }),
      'shutdown-reply': ({ agrees }, client) => ask(client, 'ReplyToShutdown', { agrees }),
      'shutdown-track': (_, client) => {
        clients.set(client, {})
        return sendSignal(rec({ kind: 'TrackShutdowns', client }))
          ? { done: true }
          : { error: 'this node has no cfg service' }
      },
    },
    gone: client => void (clients.delete(client) && sendSignal(rec({ kind: 'CfgClientGone', client }))),
  }
}
