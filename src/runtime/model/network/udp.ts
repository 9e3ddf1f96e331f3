import { createSocket } from 'node:dgram'
import { once } from 'node:events'
import { isIPv6 } from 'node:net'
import type { NodeId } from '../../../core/machine.ts'
import { type Address, addressText, ownersOf } from './addresses.ts'
import { envelopeFor } from './keys.ts'
import type { Transport, TransportOptions } from './transport.ts'

/** Each datagram holds exactly one message. Its source address identifies the sender. */
export async function openUdp({ addresses, listen, receive, warn }: TransportOptions): Promise<Transport> {
  const socket = createSocket(isIPv6(listen.host) ? 'udp6' : 'udp4')
  const close = () => new Promise<void>(resolve => socket.close(resolve))
  try {
    await once(socket.bind({ address: listen.host, port: listen.port, exclusive: true }), 'listening')
  } catch (error) {
    await close()
    throw error
  }
  const owners = ownersOf(addresses)
  const failed = (error: Error | null) => void (error && warn('socket', error.message))
  let sent = Promise.resolve()
  socket.on('error', failed)
  socket.on('message', (bytes, { address, port }) => {
    const source = addressText({ host: address, port })
    const from = owners.get(source)
    if (from === undefined) warn('stranger', `dropped a datagram from ${source}, which is not the address of a node`)
    else receive(from, bytes)
  })
  return {
    send: (to, bytes) => {
      const { host, port } = addresses.get(to) as Address
      sent = new Promise(resolve => socket.send(bytes, port, host, error => resolve(failed(error))))
    },
    close: () => sent.then(close),
  }
}

/** Messages wait this long for the handshake with their receiver, and at most so many for each. */
const handshake = { ms: 1000, messages: 256 }

/** As `openUdp`, with each datagram in the envelope. */
export async function openSealedUdp(options: TransportOptions): Promise<Transport> {
  const { self, addresses, keys = [], receive, warn } = options
  const peers = [...addresses.keys()].filter(id => id !== self)
  const waiting = new Map<NodeId, readonly { readonly since: number; readonly bytes: Uint8Array }[]>()
  const envelope = envelopeFor(self, peers, keys, (to, bytes) => udp.send(to, bytes))

  function send(to: NodeId, bytes: Uint8Array, since: number): void {
    const sealed = envelope.seal(to, bytes)
    if (sealed) udp.send(to, sealed)
    else waiting.set(to, [...(waiting.get(to) ?? []), { since, bytes }].slice(-handshake.messages))
  }

  function open(source: NodeId, datagram: Uint8Array): boolean {
    const opened = envelope.open(datagram)
    if (typeof opened !== 'string') return receive(opened.from, opened.bytes)
    if (opened !== 'greeting') warn(opened, `dropped a datagram from the address of node ${source} (${opened})`)
    const held = waiting.get(source) ?? []
    waiting.delete(source)
    for (const { since, bytes } of held) if (performance.now() - since < handshake.ms) send(source, bytes, since)
    return true
  }

  const udp = await openUdp({ ...options, receive: open })
  // This greets each peer, which may still have a session with an earlier process of this node.
  for (const peer of peers) envelope.seal(peer, new Uint8Array())
  return { send: (to, bytes) => send(to, bytes, performance.now()), close: udp.close }
}
