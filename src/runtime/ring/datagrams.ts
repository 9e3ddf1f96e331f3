import type { Socket } from 'node:dgram'
import type { Mmsg } from './mmsg.ts'
import { addressIn, sockaddrOf } from './sockaddr.ts'

/** Called when the kernel has accepted a datagram, or with the error. */
type SendCallback = (error: Error | null) => void
type Receiver = (datagram: Uint8Array, address: string) => void

/** Sends and receives datagrams on a bound socket. Datagrams are sent in order, and all to the same port. */
export interface Datagrams {
  readonly send: (datagram: Uint8Array, address: string, onSent: SendCallback) => void
  readonly listen: (onDatagram: Receiver) => void
  readonly close: () => Promise<void>
}

export function plainDatagrams(socket: Socket, port: number): Datagrams {
  return {
    send: (datagram, address, onSent) => socket.send(datagram, port, address, onSent),
    listen: onDatagram => void socket.on('message', (datagram, { address }) => onDatagram(datagram, address)),
    close: () => new Promise(resolve => socket.close(() => resolve())),
  }
}

const slots = 64
/** Any datagram fits in a slot. The size is not a power of two, so that slots do not compete for the same cache lines. */
const slotSize = 65_536 + 1_600
/** Bursts consist of datagrams of at least this size. A smaller one, such as a token or a ping, triggers no read-ahead. */
const burstBytes = 400
/** The limit on datagrams read ahead in one turn of the event loop, so that timers and clients are not starved. */
const maxReadsPerTurn = 128

/** Sends and receives each burst in one system call. Node still polls the socket, and sends the datagrams that a batch could not. */
export function batchedDatagrams(socket: Socket, port: number, mmsg: Mmsg): Datagrams {
  const plain = plainDatagrams(socket, port)
  const fd = descriptorOf(socket)
  if (fd === undefined) return plain
  const [outgoing, incoming] = [mmsg.vector(slots, slotSize), mmsg.vector(slots, slotSize)]
  const sockaddrs = new Map<string, Uint8Array>()
  let waiting: { readonly datagram: Uint8Array; readonly address: string; readonly onSent: SendCallback }[] = []
  let readInTurn = 0
  let open = true

  const flush = (): void => {
    const all = waiting
    waiting = []
    // A batch must not overtake datagrams in Node's send queue.
    const taken = all.length > 0 && socket.getSendQueueCount() === 0 ? mmsg.send(fd, outgoing, all.length) : 0
    all.forEach(({ datagram, address, onSent }, i) => {
      if (i < taken) onSent(null)
      else plain.send(datagram, address, onSent)
    })
  }

  const send: Datagrams['send'] = (datagram, address, onSent) => {
    if (!open || datagram.length > slotSize) return plain.send(datagram, address, onSent)
    if (!sockaddrs.has(address)) sockaddrs.set(address, sockaddrOf(address, port))
    outgoing.put(waiting.length, sockaddrs.get(address) as Uint8Array, datagram)
    waiting.push({ datagram, address, onSent })
    // A token ends a burst, and the ring waits for it.
    if (waiting.length === slots || datagram.length < burstBytes) flush()
    else if (waiting.length === 1) process.nextTick(flush)
  }

  const readAhead = (onDatagram: Receiver): void => {
    while (open && readInTurn < maxReadsPerTurn) {
      const count = mmsg.receive(fd, incoming)
      if (count <= 0) return
      if (readInTurn === 0) setImmediate(() => (readInTurn = 0))
      readInTurn += count
      let address = ''
      for (let slot = 0; slot < count; slot++) {
        if (slot === 0 || !incoming.sameSender(slot, slot - 1)) address = addressIn(incoming.sockaddr(slot))
        onDatagram(incoming.datagram(slot), address)
      }
    }
  }

  return {
    send,
    listen: onDatagram =>
      plain.listen((datagram, address) => {
        onDatagram(datagram, address)
        if (datagram.length >= burstBytes) readAhead(onDatagram)
      }),
    close: () => {
      flush()
      // The descriptor may soon be reused for another file.
      open = false
      return plain.close()
    },
  }
}

/** Node has no public interface for the descriptor. */
export function descriptorOf(socket: Socket): number | undefined {
  return Object.getOwnPropertySymbols(socket)
    .map(symbol => Reflect.get(socket, symbol)?.handle?.fd as unknown)
    .find((fd): fd is number => typeof fd === 'number' && fd >= 0)
}
