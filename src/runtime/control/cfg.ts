import type { Delivered } from '../../../gen/types.ts'
import type { NodeId } from '../../core/machine.ts'
import type { Listener } from '../groups/listeners.ts'

/** What `corosync-cfgtool -R` on any member asks of all. */
export interface CfgRequests {
  readonly reload: (from: NodeId) => void
  /** Members seal with the new key or cipher from now on. */
  readonly activateKey: () => void
}

/** One group, whose name has one byte: that of corosync's services. A header of 16 bytes follows, the id first. */
const services = '\x01\0\x01\0a'
const [idAt, bodyAt] = [services.length, services.length + 16]
/** Functions 3 and 4 of service 1, and the first phase of the latter; little endian. */
const [reloadConfig, reconfigureCrypto, activate] = ['\x03\0\x01\0', '\x04\0\x01\0', '\x01\0\0\0']
/** Of the longer message. */
const size = bodyAt + 16

/** Hears the messages of corosync's cfg service. They are for the host, which owns files and keys, and reach no machine. */
export function cfgListener(requests: CfgRequests): Listener {
  /** By sender: the beginning of a message that goes on in its next packet, if that is short enough. */
  const begun = new Map<NodeId, { readonly piece: string; readonly next: number }>()

  function take(message: string, from: NodeId): void {
    if (!message.startsWith(services)) return
    if (message.startsWith(reloadConfig, idAt)) requests.reload(from)
    if (message.startsWith(reconfigureCrypto, idAt) && message.startsWith(activate, bodyAt)) requests.activateKey()
  }

  function delivered({ of: { from, body } }: Delivered): void {
    if (body.kind !== 'Packet') return
    const pieces = body.pieces.items as readonly unknown[] as readonly string[]
    const before = begun.get(from)
    begun.delete(from)
    pieces.forEach((piece, i) => {
      if (piece.length > size) return
      const goesOn = i === pieces.length - 1 && body.goesOn !== 0
      if (i === 0 && body.continues !== 0) {
        if (before?.next === body.continues && !goesOn) take(before.piece + piece, from)
      } else if (goesOn) begun.set(from, { piece, next: body.goesOn })
      else take(piece, from)
    })
  }

  return { hears: kind => (kind === 'Delivered' ? signal => delivered(signal as Delivered) : undefined) }
}
