/*
 * Delays the traffic between members on loopback: `delay-relay.js MILLISECONDS ADDRESS:PORT…`. Each member has a port of its own, and
 * sends to that port at the others' addresses, where this program listens. TLS uses the port after it.
 */

import { createSocket, type Socket as UdpSocket } from 'node:dgram'
import { connect, createServer, type Socket } from 'node:net'

const delay = Number(process.argv[2])
const members = process.argv
  .slice(3)
  .map(one => ({ host: one.split(':')[0] as string, port: Number(one.split(':')[1]) }))
const sockets = new Map<string, UdpSocket>()

function pipeLate(from: Socket, to: Socket): void {
  from.on('data', chunk => setTimeout(() => to.write(chunk), delay))
  from.on('close', () => setTimeout(() => to.destroySoon(), delay))
  from.on('error', () => undefined)
}

for (const sender of members)
  for (const receiver of members.filter(one => one !== sender)) {
    // Datagrams also overtake each other.
    const socket = createSocket('udp4', bytes => {
      const send = (): void => sockets.get(`${receiver.host} ${sender.host}`)?.send(bytes, receiver.port, receiver.host)
      setTimeout(send, delay * (0.75 + Math.random() / 2))
    })
    sockets.set(`${sender.host} ${receiver.host}`, socket.bind(sender.port, receiver.host))
    createServer({ noDelay: true }, near => {
      const far = connect({ host: receiver.host, port: receiver.port + 1, localAddress: sender.host, noDelay: true })
      pipeLate(near, far)
      pipeLate(far, near)
    }).listen(sender.port + 1, receiver.host)
  }
