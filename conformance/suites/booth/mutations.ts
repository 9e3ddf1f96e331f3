import { createSocket } from 'node:dgram'
import { once } from 'node:events'
import { connect } from 'node:net'
import { random } from '../../../src/core/random.ts'
import { memberId } from '../../../src/formats/booth/address.ts'
import { encodeDatagram, encodeMessage, stampAt } from '../../../src/runtime/tickets/wire.ts'

interface Mutations {
  /** Addresses of members: the receiver, and the one that the messages claim to be from. */
  readonly to: string
  readonly from: string
  readonly port: number
  /** In hexadecimal. */
  readonly key: string
  readonly seed: number
  readonly connections: number
  readonly datagramsEach: number
}

/** The arguments of a process that calls `sendMutations`; it has to run in the members' namespace. */
export function mutationsCommand(options: Mutations): string[] {
  const code = `(await import(${JSON.stringify(import.meta.url)})).sendMutations(${JSON.stringify(options)})`
  return [process.execPath, '--input-type=module', '-e', code]
}

/** Sends a few datagrams per TCP request. Waiting for the answers paces them, so that the member's socket buffer drops none. */
export async function sendMutations({
  to,
  from,
  port,
  key,
  seed,
  connections,
  datagramsEach,
}: Mutations): Promise<void> {
  const { between } = random(seed)
  const socket = createSocket('udp4').bind(0, from)
  await once(socket, 'listening')

  function mutated(commands: readonly string[]): Buffer {
    const cmd = commands[between(0, commands.length - 1)] as string
    const header = { from: memberId(from), cmd, request: '', options: 0, reason: 'Admn', result: '' }
    const signing = { bytes: Buffer.from(key, 'hex'), stamp: stampAt(Date.now()) }
    const valid = /^A[A-Z]/.test(cmd)
      ? encodeMessage(header, Buffer.from('shop'.padEnd(256, '\0')), signing)
      : encodeDatagram({ ...header, ticket: 'shop', leader: header.from, term: 99, validFor: 8000 }, signing)
    const bytes = Buffer.from(valid)
    for (let i = between(0, 3); i > 0; i--) bytes[between(0, bytes.length - 1)] = between(0, 255)
    // One byte that the MAC covers always differs, or the message could be an authentic revoke.
    const at = between(0, bytes.length - 29)
    bytes[at] = (valid[at] as number) ^ between(1, 255)
    const shape = between(0, 9)
    if (shape === 0) return bytes.subarray(0, between(1, bytes.length))
    return shape === 1 ? Buffer.concat([bytes, Buffer.alloc(between(1, 1200), at)]) : bytes
  }

  let left = connections
  async function run(): Promise<void> {
    while (left-- > 0) {
      for (let i = 0; i < datagramsEach; i++)
        socket.send(mutated(['HrtB', 'UpdE', 'Revk', 'RVot', 'VtFr', 'MIdx', 'RJC!', 'Stat']), port, to)
      const request = mutated(['CLst', 'Peer', 'CGnt', 'CRvk', 'ASet', 'AGet', 'ADel', 'ALst'])
      const client = connect({ host: to, port }).on('error', () => undefined)
      await new Promise(resolve => client.end(request).resume().once('close', resolve))
    }
  }
  await Promise.all(Array.from({ length: 6 }, run))
  socket.close()
}
