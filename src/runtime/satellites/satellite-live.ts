import type { AnyMachine } from '../../core/machine.ts'
import type { Node } from '../../core/stack.ts'
import { rec } from '../../core/value.ts'
import { type Daemon, type DaemonOptions, type ServedHost, startDaemon } from '../daemon/daemon.ts'
import { answering } from '../daemon/service.ts'
import { createGroups } from '../groups/groups.ts'
import { readAuthkeys } from '../ring/authkey.ts'
import { counters } from '../ring/counters.ts'
import { codecOf } from './codec.ts'
import { createFollower } from './follower.ts'
import { openSatelliteServer } from './satellite-server.ts'
import type { SatelliteConf } from './satellites-file.ts'

export interface SatelliteOptions extends DaemonOptions {
  /** Of the stack `CorosyncSatellite`. */
  readonly node: Node
  /** The machine at the other end. */
  readonly parent: AnyMachine
  readonly conf: SatelliteConf
  /** The file of the cluster's key. */
  readonly key: string
  /** Whether to serve corosync's client libraries. */
  readonly corosyncIpc?: boolean
}

export type SatelliteLive = Daemon

const unanswered = (): string =>
  'a satellite serves only process groups and the state of quorum: send this request to a ring node'

/** Rejects, with everything closed again, when the key, the address, the state folder or the control socket is unavailable. */
export async function startSatellite(options: SatelliteOptions): Promise<SatelliteLive> {
  const { node, conf, log } = options
  const own = node.stack.machines.find(machine => machine.name === 'Satellite')
  const [key] = readAuthkeys([options.key])
  if (!own || !key) throw new TypeError(`${node.stack.name} is not a satellite`)
  return startDaemon(options, unanswered, async daemon => {
    const count = counters()
    let host: ServedHost | undefined
    const server = await openSatelliteServer({
      ...{ self: node.self, address: conf.address, port: conf.port, counters: count, key },
      codecs: { out: codecOf(options.parent), into: codecOf(own) },
      deliver: (from, message) => void host?.deliver(from, message),
      lost: peer => void host?.hear(rec({ kind: 'Lost', peer })),
    })
    daemon.serve([{ close: server.close }])
    host = daemon.host(node, { send: server.send })
    const { hear, incarnation } = host
    const groups = createGroups({ hear, tell: daemon.tell, deliver: daemon.deliver })
    const follower = createFollower(node.self, log, daemon.tell)
    const requests = answering(['join', 'leave', 'send'], (request, client) => {
      if (request.do !== 'leave') follower.has(client)
      return groups.ask(client, request)
    })
    host.serve([
      { status: () => ({ node: node.self, incarnation, counters: count.all() }) },
      { ...groups, requests },
      { ...follower, requests: { quorum: follower.quorum, watch: (_, client) => follower.watch(client) } },
    ])
    if (options.corosyncIpc) await (await import('../ipc/service.ts')).serveCorosyncIpc({ daemon, host })
    log('started', `process start ${incarnation + 1} on ${conf.address}:${conf.port}; waiting for a parent`)
  })
}

/** What process groups of a satellite are configured with: less may be under way than on a node of the ring. */
export const satelliteConfig = { Cpg: { enabled: true, underWay: 2 ** 18 } }
