import { rec } from '../../core/value.ts'
import type { Groups } from '../groups/groups.ts'
import type { Quorum } from '../groups/quorum.ts'
import type { Views } from '../groups/views.ts'
import { awaitWithTimeout, type Clock } from '../host/clock.ts'
import type { Host } from '../host/host.ts'
import type { Transport } from '../ring/udp.ts'
import type { Log } from './daemon.ts'
import { answering, type Service } from './service.ts'

/** The counters and links of a transport, and the faults that tests inject into it. */
export function transportService(transport: Transport, log: Log): Service {
  return {
    requests: {
      cut: ({ nodes, direction }) => {
        transport.cut(nodes, direction)
        log('cut', `cut off from ${nodes.join(' ')} (${direction})`)
        return { done: true }
      },
      heal: () => {
        transport.heal()
        log('heal', 'no longer cut off from any node')
        return { done: true }
      },
    },
    status: () => ({ ...(transport.knet && { links: transport.knet.links() }), counters: transport.counters.all() }),
    close: () => transport.flush().then(transport.close),
  }
}

const leaveTimeout = 1_000

/** Announces an orderly stop to the ring, so that the others need not wait for the token timeout. */
export function leaveService(host: Host, clock: Clock): Service {
  let left: (() => void) | undefined
  return {
    // The messages of this step are sent before the shutdown continues.
    handlerFor: kind => (kind === 'Leave' ? () => left && clock.soon(left) : undefined),
    shutdown: () => {
      const leaving = new Promise<void>(resolve => (left = resolve))
      host.sendSignal(rec({ kind: 'ShutDown' }))
      return awaitWithTimeout(clock, leaveTimeout, leaving)
    },
  }
}

export function groupService(groups: Groups): Service {
  return { ...groups, requests: answering(['join', 'leave', 'send'], (request, client) => groups.ask(client, request)) }
}

export function viewService(views: Views): Service {
  const verbs = ['view-join', 'view-leave', 'view-send', 'view-name'] as const
  return { ...views, requests: answering(verbs, (request, client) => views.ask(client, request)) }
}

export function quorumService(quorum: Quorum): Service {
  const votes = ['quorum', 'watch', 'set-expected', 'set-votes', 'cancel-wait-for-all'] as const
  const device = ['device-register', 'device-unregister', 'device-poll', 'device-master-wins'] as const
  return { ...quorum, requests: answering([...votes, ...device], (request, client) => quorum.ask(client, request)) }
}
