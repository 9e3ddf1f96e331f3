import type { Socket } from 'node:net'
import type { NodeId } from '../../../core/machine.ts'
import type { Authkey } from '../../ring/authkey.ts'
import { readCounter } from '../../ring/envelope-bytes.ts'
import { frame } from '../../ring/frames.ts'
import { envelopeFor } from './keys.ts'

/** The frames of a TCP connection after its greetings. */
export interface Channel {
  readonly socket: Socket
  readonly write: (bytes: Uint8Array) => void
  /** Returns the message of a frame, `undefined` for a frame of the handshake, or the reason to close the connection. */
  readonly read: (bytes: Buffer) => Uint8Array | string | undefined
}

export function plainChannel(socket: Socket): Channel {
  return { socket, write: bytes => void socket.write(frame(bytes)), read: bytes => bytes }
}

const empty = new Uint8Array()

/**
 * Runs the envelope over one connection, with sessions of its own. Each end sends an empty message once the other has proved its
 * session, and `onOpen` is called when that arrives. The end with the higher id begins.
 */
export function sealedChannel(
  socket: Socket,
  [self, peer]: readonly [NodeId, NodeId],
  keys: readonly Authkey[],
  onOpen: () => void,
): Channel {
  const plain = plainChannel(socket)
  const envelope = envelopeFor(self, [peer], keys, (_, bytes) => plain.write(bytes))
  let hasSent = false
  let lastCounter: number | undefined

  function write(bytes: Uint8Array): void {
    const sealed = envelope.seal(peer, bytes)
    if (sealed) plain.write(sealed)
    hasSent ||= sealed !== undefined
  }

  function read(bytes: Buffer): ReturnType<Channel['read']> {
    const opened = envelope.open(bytes)
    if (opened === 'greeting') return hasSent ? undefined : void write(empty)
    if (typeof opened === 'string') return `its message is refused (${opened})`
    const [before, counter] = [lastCounter, readCounter(bytes)]
    lastCounter = counter
    // The envelope tolerates loss and reordering, but a stream does not.
    if (before === undefined ? opened.bytes.length > 0 : counter !== before + 1) return 'a message is missing'
    return before === undefined ? void onOpen() : opened.bytes
  }

  if (self > peer) write(empty)
  return { socket, write, read }
}
