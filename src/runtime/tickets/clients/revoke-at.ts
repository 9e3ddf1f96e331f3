import { connect } from 'node:net'
import type { NodeId } from '../../../core/machine.ts'
import { decodeDatagram, encodeDatagram, noOne, sizes, stampAt } from '../wire.ts'

const timeoutMs = 30_000
const results: Readonly<Record<string, string>> = { '': 'Success', Sccs: 'Success', Tidl: 'Idle' }

/**
 * Revokes a ticket at a boothd, as `booth revoke` does. Never rejects: without a definite answer the result is `Redirect`, so that
 * the operator turns to the owner.
 */
export function revokeAt(
  address: string,
  port: number,
  ticket: string,
  { self, key }: { readonly self: NodeId; readonly key?: Uint8Array | undefined },
): Promise<{ readonly result: string; readonly owner?: string }> {
  const header = { from: self, cmd: 'CRvk', request: '', options: 0, reason: '', result: '' }
  const request = { ...header, ticket, leader: noOne, term: 0, validFor: 0 }
  const size = sizes.header + sizes.ticket + (key ? sizes.mac : 0)
  return new Promise(resolve => {
    const socket = connect({ host: address, port, signal: AbortSignal.timeout(timeoutMs) })
    let bytes: Buffer = Buffer.alloc(0)
    socket.write(encodeDatagram(request, key && { bytes: key, stamp: stampAt(Date.now()) }))
    socket.on('data', (chunk: Buffer) => {
      for (bytes = Buffer.concat([bytes, chunk]); bytes.length >= size; bytes = bytes.subarray(size)) {
        const read = decodeDatagram(bytes.subarray(0, size), key)
        const code = 'refused' in read || read.message.ticket !== ticket ? 'Fail' : read.message.result
        if (code === 'More') continue
        if (Object.hasOwn(results, code)) resolve({ result: results[code] as string })
        return void socket.destroy()
      }
    })
    socket.on('error', () => undefined)
    socket.once('close', () => resolve({ result: 'Redirect', owner: address }))
  })
}
