import { createSocket, type Socket, type SocketOptions } from 'node:dgram'
import { isIPv6 } from 'node:net'
import type { NodeId } from '../../core/machine.ts'
import { libcFunction } from '../../os/libc.ts'
import { witnessSent } from '../host/witness.ts'
import { type Counters, counters } from './counters.ts'
import { batchedDatagrams, type Datagrams, descriptorOf, plainDatagrams } from './datagrams.ts'
import { loadMmsg } from './mmsg.ts'

/** Which traffic with a node is dropped: incoming, outgoing or both. */
export type CutDirection = 'both' | 'in' | 'out'

/** The state that all sockets of a node share. */
export interface Traffic {
  /** Injects a fault for tests: drops the traffic with these nodes, in addition to earlier cuts. */
  readonly cut: (nodes: Iterable<NodeId>, direction: CutDirection) => void
  readonly heal: () => void
  /** Counts of datagrams and messages by outcome: `sent`, `received`, or the reason for dropping them. */
  readonly counters: Counters
  /** Whether the kernel accepted the last outgoing datagram. */
  readonly up: () => boolean
  /** Resolves once everything sent before has been handed to the kernel. Only one call may be waiting at a time. */
  readonly flush: () => Promise<void>
}

/** A bound socket and the addresses of the nodes that it reaches. All nodes use the same port. */
export interface Endpoint {
  /** Absent in a simulation. */
  readonly socket?: Socket | undefined
  readonly datagrams: Datagrams
  readonly addresses: ReadonlyMap<NodeId, string>
  /** The inverse of `addresses`, to identify the sender of a datagram. */
  readonly owners: ReadonlyMap<string, NodeId>
}

/** The sending side that all sockets of a node share. It counts datagrams and applies the injected faults. */
export interface Outlet {
  readonly traffic: Traffic
  /** Sends one datagram, unless the node has no address or the traffic to it is cut. */
  readonly launch: (over: Endpoint, to: NodeId, bytes: Uint8Array) => void
  /** Whether traffic from this node must be dropped. */
  readonly isCut: (from: NodeId) => boolean
}

export function createOutlet(): Outlet {
  const cutIn = new Set<NodeId>()
  const cutOut = new Set<NodeId>()
  const count = counters()
  let pendingSends = 0
  let idle: (() => void) | undefined
  let up = true

  function onSent(error: Error | null): void {
    up = !error
    count.count(error ? 'not sent' : 'sent')
    pendingSends--
    if (pendingSends === 0) idle?.()
  }

  return {
    launch: ({ datagrams, addresses }, to, bytes) => {
      const address = addresses.get(to)
      if (address === undefined) count.count('no such node')
      else if (cutOut.has(to)) count.count('cut')
      else {
        pendingSends++
        datagrams.send(bytes, address, onSent)
        witnessSent(to)
      }
    },
    isCut: from => cutIn.has(from),
    traffic: {
      cut: (nodes, direction) => {
        for (const node of nodes) {
          if (direction !== 'out') cutIn.add(node)
          if (direction !== 'in') cutOut.add(node)
        }
      },
      heal: () => {
        cutIn.clear()
        cutOut.clear()
      },
      counters: count,
      up: () => up,
      flush: () => (pendingSends === 0 ? Promise.resolve() : new Promise(resolve => (idle = resolve))),
    },
  }
}

export function endpoint(
  { socket, datagrams }: Pick<Endpoint, 'socket' | 'datagrams'>,
  addresses: Endpoint['addresses'],
): Endpoint {
  return { socket, datagrams, addresses, owners: new Map([...addresses].map(([node, address]) => [address, node])) }
}

interface Binding {
  readonly port: number
  readonly addresses: Endpoint['addresses']
  /** Whether its datagrams should overtake bulk traffic. */
  readonly urgent?: boolean
}

/** Rejects if the address is not local or the port is in use. `buffers` is the requested socket buffer size, in bytes. */
export async function bindEndpoint(
  self: NodeId,
  { port, addresses, urgent }: Binding,
  buffers: number,
): Promise<Endpoint> {
  const address = addresses.get(self)
  if (address === undefined) throw new Error(`node ${self} has no address`)
  const family = isIPv6(address) ? 6 : 4
  // All addresses are already numeric. Skipping the lookup lets a datagram leave in the same turn of the event loop.
  const lookup: SocketOptions['lookup'] = (host, _, found) => found(null, host, family)
  // Batching with sendmmsg and recvmmsg is not used for an IPv6 address with a zone (`%eth0`), which only Node.js can resolve.
  const mmsg = address.includes('%') ? undefined : await loadMmsg()
  const socket = createSocket({ type: `udp${family}`, lookup })
  await bind(socket, port, address)
  growBuffers(socket, buffers)
  if (urgent) prioritise(socket, family)
  return endpoint(
    { socket, datagrams: mmsg ? batchedDatagrams(socket, port, mmsg) : plainDatagrams(socket, port) },
    addresses,
  )
}

function bind(socket: Socket, port: number, address: string): Promise<void> {
  return new Promise((resolve, reject) => {
    const failed = (error: Error): void => {
      socket.close()
      reject(error)
    }
    socket.once('error', failed)
    socket.bind({ port, address, exclusive: true }, () => {
      socket.off('error', failed)
      resolve()
    })
  })
}

/** The level and the number of each socket option, on Linux. */
const socketOptions = {
  IP_TOS: [0, 1],
  IPV6_TCLASS: [41, 67],
  SO_PRIORITY: [1, 12],
  SO_SNDBUFFORCE: [1, 32],
  SO_RCVBUFFORCE: [1, 33],
} as const

/** Does nothing without koffi, or if the kernel refuses. */
function setOption(socket: Socket, option: keyof typeof socketOptions, value: number): void {
  const [fd, setsockopt] = [descriptorOf(socket), libcFunction('int setsockopt(int, int, int, void *, unsigned int)')]
  if (fd !== undefined) setsockopt?.(fd, ...socketOptions[option], Int32Array.of(value), 4)
}

/** Marks the datagrams as libknet does. The priority comes last, because IP_TOS overwrites it. */
function prioritise(socket: Socket, family: 4 | 6): void {
  const [IPTOS_LOWDELAY, TC_PRIO_INTERACTIVE] = [0x10, 6]
  setOption(socket, family === 4 ? 'IP_TOS' : 'IPV6_TCLASS', IPTOS_LOWDELAY)
  setOption(socket, 'SO_PRIORITY', TC_PRIO_INTERACTIVE)
}

/** Exceeds `net.core.rmem_max` and `wmem_max`, as corosync does. It has no effect without CAP_NET_ADMIN. */
function forceBuffers(socket: Socket, bytes: number): void {
  setOption(socket, 'SO_RCVBUFFORCE', bytes)
  setOption(socket, 'SO_SNDBUFFORCE', bytes)
}

/** Large buffers absorb a burst of join messages. The kernel may grant less than is requested, or refuse. */
function growBuffers(socket: Socket, bytes: number): void {
  try {
    socket.setRecvBufferSize(bytes)
    socket.setSendBufferSize(bytes)
    // Linux reports twice the size that it has granted.
    if (Math.min(socket.getRecvBufferSize(), socket.getSendBufferSize()) < 2 * bytes) forceBuffers(socket, bytes)
  } catch {
    // The node can run with the default size.
  }
}
