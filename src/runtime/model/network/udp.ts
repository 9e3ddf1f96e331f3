import { createSocket } from 'node:dgram'
import { once } from 'node:events'
import { isIPv6 } from 'node:net'
import { witnessSent } from '../../host/witness.ts'
import { type Address, addressText, ownersOf } from './addresses.ts'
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
      witnessSent(to)
    },
    close: () => sent.then(close),
  }
}
