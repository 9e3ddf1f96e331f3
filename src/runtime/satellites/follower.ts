import type { QuorumForwarded } from '../../../gen/satellite/satellite.ts'
import type { Named, NodeId } from '../../core/machine.ts'
import type { Json } from '../../trace/values.ts'
import type { Listener } from '../groups/listeners.ts'
import { satelliteProvider } from '../groups/quorum-info.ts'
import type { Log } from '../host/log.ts'
import { ringName } from '../ring/ring-name.ts'
import { type CloseReason, closeReasons } from './link.ts'

/** The answer to `quorum` and `watch` on a satellite, which knows no votes. */
export type SatelliteQuorum = {
  readonly node: NodeId
  readonly provider: typeof satelliteProvider
  /** The last ring that a parent reported; absent before the first. */
  readonly ring?: string
  readonly quorate: boolean
  readonly members: readonly { readonly node: NodeId }[]
}

/** Follows a satellite's parent and quorum: for the log, for `muster status`, and for clients. */
export interface Follower extends Listener {
  readonly status: () => { readonly [name: string]: Json }
  readonly parent: () => NodeId | undefined
  /** Records why a connection ended. Called before the machine gets the signal `Lost`. */
  readonly connectionLost: (peer: NodeId, why: CloseReason) => void
  /** Records that this satellite is shutting down. */
  readonly markLeaving: () => void
  /** How often the satellite was attached to a parent, and how often it missed messages. */
  readonly counts: () => { readonly attached: number; readonly missed: number }
  readonly quorum: () => SatelliteQuorum
  /** Subscribes the client to changes of `quorum`, and returns the current value. */
  readonly watch: (client: number) => SatelliteQuorum
  /** Registers a client that uses process groups, so that it is notified of missed messages. */
  readonly addClient: (client: number) => void
  readonly gone: (client: number) => void
}

interface Attached {
  readonly parent: NodeId
}

/** The message `Release` carries no reason. */
const released = 'it has released this satellite (a stop, a move, a reload, a new ring or a loss of quorum)'

export function createFollower(self: NodeId, log: Log, notify: (client: number, line: string) => void): Follower {
  const clients = new Set<number>()
  const watchers = new Set<number>()
  const counts = { attached: 0, missed: 0 }
  let parent: NodeId | undefined
  let closeReason: CloseReason | undefined
  let leaving = false
  let quorum: SatelliteQuorum = { node: self, provider: satelliteProvider, quorate: false, members: [] }

  const replaced = (before: NodeId) => (before === parent ? ', on a new connection' : `, in place of node ${before}`)

  const signalHandlers: Readonly<Record<string, (signal: Named) => void>> = {
    Attached: signal => {
      const before = parent
      parent = (signal as unknown as Attached).parent
      closeReason = undefined
      counts.attached++
      log('attached', `node ${parent} is the parent now${before === undefined ? '' : replaced(before)}`)
    },
    Detached: () => {
      const why = leaving ? 'this satellite is shutting down' : closeReason ? closeReasons[closeReason] : released
      log('detached', `node ${parent} is no longer the parent: ${why}`, 'warning')
      parent = undefined
    },
    Missed: () => {
      counts.missed++
      log('missed', 'messages were lost: no parent still had them', 'warning')
      for (const client of clients) notify(client, '{"event":"missed"}')
    },
    QuorumForwarded: signal => {
      const { ring, members, quorate } = (signal as QuorumForwarded).verdict
      const before = JSON.stringify(quorum)
      quorum = {
        node: self,
        provider: satelliteProvider,
        ...(members.size > 0 && { ring: ringName(ring) }),
        quorate,
        members: [...members].map(node => ({ node })),
      }
      const line = JSON.stringify(quorum)
      if (line !== before) for (const client of watchers) notify(client, line)
    },
  }
  return {
    handlerFor: kind => signalHandlers[kind],
    status: () => ({
      satellite: true,
      quorate: quorum.quorate,
      ...(parent !== undefined && { parent }),
      ...(quorum.ring !== undefined && { ring: quorum.ring, members: quorum.members.map(one => one.node) }),
    }),
    parent: () => parent,
    connectionLost: (peer, why) => {
      if (peer === parent) closeReason = why
    },
    markLeaving: () => {
      leaving = true
    },
    counts: () => counts,
    quorum: () => quorum,
    watch: client => {
      watchers.add(client)
      return quorum
    },
    addClient: client => void clients.add(client),
    gone: client => {
      clients.delete(client)
      watchers.delete(client)
    },
  }
}
