import { randomInt } from 'node:crypto'
import { createSocket } from 'node:dgram'
import { once } from 'node:events'
import { createServer } from 'node:net'

/** These lie below the ports that the kernel hands out, so no other program is given one while a node restarts. */
const ports = { from: 20_000, to: 32_768 } as const

/** Addresses on loopback for the nodes from 1 on, whose ports were free for both TCP and UDP a moment ago. */
export async function freeAddresses(nodes: number): Promise<Record<number, string>> {
  const held = []
  const found: string[] = []
  while (found.length < nodes) {
    const port = randomInt(ports.from, ports.to)
    const server = createServer().listen(port, '127.0.0.1')
    if (!(await once(server, 'listening').catch(() => false))) continue
    const socket = createSocket('udp4').bind(port, '127.0.0.1')
    held.push(server, socket)
    if (await once(socket, 'listening').catch(() => false)) found.push(`127.0.0.1:${port}`)
  }
  await Promise.all(held.map(one => once(one.close(), 'close')))
  return Object.fromEntries(found.map((address, i) => [i + 1, address]))
}
