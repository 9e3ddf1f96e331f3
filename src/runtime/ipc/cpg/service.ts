import type { CpgAnswer, CpgConfchg, CpgDeliver, CpgState, CpgTotemConfchg } from '../../../../gen/groups/cpg.ts'
import type { Named } from '../../../core/machine.ts'
import { List, maker, type Rec, rec } from '../../../core/value.ts'
import type { Connection, IpcContext, Library, Session } from '../library.ts'
import { type CsError, message, type Request } from '../wire.ts'
import { assemblers } from './assembly.ts'
import { listingRequests } from './listing.ts'
import { confchgEvent, createDeliveryWriter, groupAt, maxMembers, requests, responses, ringEvent } from './messages.ts'
import { createOutbox } from './outbox.ts'

interface Member {
  readonly connection: Connection
  /** Suppresses the ring event after the client's own join, unless it has set CPG_MODEL_V1_DELIVER_INITIAL_TOTEM_CONF. */
  skipsRing: boolean
}

/** The groups of Muster's own controllers, parents and views. A client that `uidgid` admits must not join them. */
const reservedPrefix = 'muster-'

const mcast = maker<Rec & Named & Readonly<Record<string, string | number>>>('kind', 'client', 'body', 'size')

/** Serves libcpg by translating to and from the signals of `spec/groups/cpg.mu`. */
export function cpgLibrary({ host, daemon }: IpcContext): Library {
  const machine = host.node.stack.machines.findIndex(one => one.name === 'Cpg')
  const state = () => host.state()[machine] as unknown as CpgState
  const members = new Map<number, Member>()
  /** The flush functions of the outboxes that wait for space in the ring's queue, oldest first. */
  const blocked = new Set<() => void>()
  const [newAssembler, write] = [assemblers(), createDeliveryWriter()]
  let answer: CsError = 'Ok'
  let [lastState, flushScheduled]: [unknown, boolean] = [undefined, false]

  function ask(signal: Named): CsError {
    answer = 'Ok'
    return host.sendSignal(signal) ? answer : 'NotSupported'
  }

  function open(connection: Connection): Session {
    const { client } = connection
    const member: Member = { connection, skipsRing: false }
    const [outbox, assembler] = [createOutbox(ask), newAssembler()]
    members.set(client, member)

    function flush(): void {
      const done = outbox.drain()
      if (done) blocked.delete(flush)
      else blocked.add(flush)
      lastState = state()
      connection.pause(!done)
    }

    /** Queues a request behind the client's earlier multicasts, and resolves with its response. */
    function enqueue(response: number, signal: Named): Promise<Buffer> {
      return new Promise(resolve => outbox.push(signal, result => resolve(message(response, result))))
    }

    function join(request: Request): Buffer {
      const [group, pid, flags] = [groupAt(request, 16), request.u32(152), request.u32(160)]
      if (group.startsWith(reservedPrefix)) return message(responses.join, 'Access')
      if ([...state().processes].filter(one => one.group === group).length >= maxMembers)
        return message(responses.join, 'NoSpace')
      if (!state().clients.has(client)) member.skipsRing = (flags & 1) === 0
      return message(
        responses.join,
        blocked.has(flush) ? 'TryAgain' : ask(rec({ kind: 'CpgJoin', client, group, pid })),
      )
    }

    function leave(request: Request): Buffer | Promise<Buffer> {
      if (state().clients.get(client)?.group !== groupAt(request, 16)) return message(responses.leave, 'NotExist')
      return enqueue(responses.leave, rec({ kind: 'CpgLeave', client }))
    }

    function send(request: Request): undefined {
      const size = request.u32(32)
      outbox.push(mcast({ kind: 'CpgMcast', client, body: request.latin1(40, size), size }), checkMulticast)
    }

    /** As in corosync, a multicast outside of a group is dropped. */
    function checkMulticast(result: CsError): void {
      if (result !== 'Ok' && result !== 'NotExist') connection.disconnect(`its multicast was refused: ${result}`)
    }

    function sendFragment(request: Request): Buffer | Promise<Buffer> {
      const whole = assembler.take(request)
      if (typeof whole !== 'object') return message(responses.partialSend, whole ?? 'Ok')
      const fragments = new List(whole.map(body => rec({ body, size: body.length })))
      return enqueue(responses.partialSend, rec({ kind: 'CpgMcastFragments', client, fragments }))
    }

    return {
      requests: {
        [requests.join]: join,
        [requests.leave]: leave,
        [requests.mcast]: send,
        [requests.partialMcast]: sendFragment,
        [requests.localGet]: () => message(responses.localGet, 'Ok', 32, { 24: host.node.self }),
        [requests.finalize]: () => {
          members.delete(client)
          return message(responses.finalize, 'Ok')
        },
        ...listingRequests(() => state().processes),
      },
      flush,
      closed: () => {
        members.delete(client)
        assembler.discard()
        outbox.push(rec({ kind: 'CpgFinalize', client }))
        flush()
      },
    }
  }

  function delivered(delivery: CpgDeliver): void {
    const { items } = delivery.clients
    // Clients of the control socket have positive ids.
    if ((items[0] as number) > 0) return
    write(delivery, event => {
      for (const client of items) members.get(client)?.connection.event(event)
    })
  }

  function changed(change: CpgConfchg): void {
    const longest = Math.max(change.members.size, change.left.size, change.joined.size)
    for (const client of change.clients) {
      const connection = members.get(client)?.connection
      if (longest > maxMembers) connection?.disconnect(`its group has ${longest} members; libcpg takes ${maxMembers}`)
      else connection?.event(confchgEvent(change))
    }
  }

  function ringChanged({ clients, ring, members: nodes }: CpgTotemConfchg): void {
    for (const client of clients) {
      const member = members.get(client)
      if (!member) continue
      if (nodes.size > maxMembers) member.connection.disconnect(`libcpg takes a ring of ${maxMembers} nodes`)
      else if (!member.skipsRing) member.connection.event(ringEvent(ring, nodes.items))
      member.skipsRing = false
    }
  }

  /** A satellite has missed messages. libcpg has no event for a gap, so the members of groups are disconnected. */
  function missed(): void {
    for (const [client, { connection }] of members)
      if (state().clients.has(client)) connection.disconnect('messages of its group were lost')
  }

  const signalHandlers: Readonly<Record<string, (signal: never) => void>> = {
    CpgAnswer: ({ result }: CpgAnswer) => {
      answer = result
    },
    CpgDeliver: delivered,
    CpgConfchg: changed,
    CpgTotemConfchg: ringChanged,
    Missed: missed,
  }
  return {
    name: 'cpg',
    open,
    handlerFor: kind => signalHandlers[kind] as ((signal: Named) => void) | undefined,
    observe: step => {
      if (blocked.size === 0 || flushScheduled || step.state[machine] === lastState) return
      flushScheduled = true
      daemon.system.clock.soon(() => {
        flushScheduled = false
        for (const flush of [...blocked]) flush()
      })
    },
  }
}
