import path from 'node:path'
import type { Named, NodeId } from '../../core/machine.ts'
import type { Node, NodeStep } from '../../core/stack.ts'
import { rec } from '../../core/value.ts'
import type { Json } from '../../trace/values.ts'
import { type Assembly, type Daemon, type DaemonOptions, startDaemon } from '../daemon/daemon.ts'
import { transportService } from '../daemon/ring-services.ts'
import type { Host } from '../host/host.ts'
import type { Cib } from './cib.ts'
import { type OfTicket, ofTicket, type TicketCodecOptions, ticketCodec } from './codec.ts'

export interface MemberOptions extends DaemonOptions, Omit<TicketCodecOptions, 'now' | 'tickets'> {
  readonly self: NodeId
  readonly addresses: ReadonlyMap<NodeId, string>
  readonly port: number
  /** By ticket, its machine as a node of its own. */
  readonly nodes: ReadonlyMap<string, Node>
  /** Absent at an arbitrator, and where there is none. */
  readonly cib?: Cib
  /** How long an operator waits for the end of an election. */
  readonly patience: number
}

type State = {
  readonly leader: NodeId | null
  readonly term: number
  readonly granted: boolean
  readonly phase: string
}
/** The signals of `spec/ticket.mu` that come out of a host. */
interface Said {
  readonly kind: string
  readonly result: string | Named
  readonly granted: boolean
  readonly owner: NodeId | null
  readonly term: number
  readonly validFor: number
}

/** A site or an arbitrator: a host for each ticket, over one socket. */
export function startMember(options: MemberOptions): Promise<Daemon> {
  const unanswered = (): string => 'this node is a member of booth, and has tickets alone'
  return startDaemon(options, unanswered, daemon => assemble(options, daemon))
}

async function assemble(options: MemberOptions, daemon: Assembly): Promise<void> {
  const { self, nodes, addresses, port, log, cib } = options
  const { clock } = daemon.system
  const hosts = new Map<string, Host>()
  const waiting = new Map<string, Set<(result: Named) => void>>()
  const codec = ticketCodec({ ...options, tickets: new Set(nodes.keys()), now: clock.wall })
  const transport = await daemon.system.openUdp({
    ...{ self, port, addresses, blockUnlisted: true, codec },
    deliver: (from, message) => void hosts.get((message as OfTicket).ticket)?.deliver(from, (message as OfTicket).of),
  })
  daemon.serve([
    transportService(transport, log),
    {
      requests: {
        'ticket-list': list,
        'ticket-grant': ({ ticket, immediate = false }) => operate(ticket, rec({ kind: 'GrantTicket', immediate })),
        'ticket-revoke': ({ ticket }) => operate(ticket, rec({ kind: 'RevokeTicket' })),
      },
      status: () => ({ node: self, tickets: list() }),
      close: () => cib?.idle(),
    },
  ])
  for (const [ticket, node] of nodes) {
    const file = encodeURIComponent(ticket)
    const host = daemon.host(node, {
      name: ticket,
      folder: path.join(options.folder, file),
      ...(options.trace && nodes.size > 1 && { trace: `${options.trace}.${file}` }),
      send: (to, message) => transport.send(to, ofTicket(ticket, message)),
    })
    host.serve([{ observe: step => observe(ticket, step), shutdown: () => void host.hear(rec({ kind: 'ShutDown' })) }])
    hosts.set(ticket, host)
  }
  log('started', `${nodes.size} ticket${nodes.size === 1 ? '' : 's'}, on ${addresses.get(self)}:${port}`)

  function observe(ticket: string, { effects }: NodeStep): void {
    for (const { effect } of effects) {
      if (effect.kind !== 'emit') continue
      const said = effect.signal as unknown as Said
      if (said.kind === 'Answered') for (const hear of waiting.get(ticket) ?? []) hear(resultOf(said.result))
      if (said.kind !== 'WriteTicket') continue
      const { granted, owner, term, validFor } = said
      log(
        'ticket',
        `${ticket}: ${granted ? 'granted here' : `not granted here; owner: ${nameOf(owner)}`}, term ${term}`,
      )
      cib?.write(ticket, { granted, owner, term, expires: Math.floor((clock.wall() + validFor) / 1000) })
    }
  }

  function nameOf(id: NodeId | null): string {
    return id === null ? 'none' : (options.addresses.get(id) ?? String(id))
  }

  function list(): Json {
    return [...hosts].map(([ticket, host]) => {
      const { leader, term, granted, phase } = host.state()[0] as unknown as State
      return { ticket, leader: leader === null ? null : nameOf(leader), term, granted, state: phase }
    })
  }

  /** `More` is no end: an election goes on. Without another word in time it is all that can be said. */
  function operate(ticket: string, signal: Named): Json | Promise<Json> {
    const host = hosts.get(ticket)
    if (!host) return { error: `there is no ticket ${ticket}; there are ${[...hosts.keys()].join(', ')}` }
    return new Promise(resolve => {
      const ears = waiting.get(ticket) ?? new Set()
      waiting.set(ticket, ears)
      let last: Json = { result: 'More' }
      const done = () => {
        ears.delete(hear)
        giveUp()
        resolve(last)
      }
      const giveUp = clock.after(options.patience, done)
      const hear = (result: Named) => {
        const { owner } = result as unknown as { readonly owner?: NodeId }
        last = { result: result.kind, ...(owner !== undefined && { owner: nameOf(owner) }) }
        if (result.kind !== 'More') done()
      }
      ears.add(hear)
      host.hear(signal)
    })
  }
}

/** A case without a payload is a name. */
function resultOf(result: string | Named): Named {
  return typeof result === 'string' ? rec({ kind: result }) : result
}
