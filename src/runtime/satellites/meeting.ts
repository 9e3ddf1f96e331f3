import type { Socket } from 'node:net'
import type { NodeId } from '../../core/machine.ts'
import { nextSlice } from '../host/slices.ts'
import type { Authkey } from '../ring/authkey.ts'
import {
  answer,
  deriveCiphers,
  type Ends,
  greeting,
  proofOfParent,
  readGreeting,
  type SessionCiphers,
  sizes,
  verifyParent,
  verifySatellite,
} from './handshake.ts'

const handshakeTimeoutMs = 10_000

export interface Authenticated extends Ends {
  readonly ciphers: SessionCiphers
}

/** Runs the parent's side of the handshake on an outgoing connection. On failure it closes the socket and rejects. */
export function authenticateSatellite(socket: Socket, key: Authkey, ends: Ends, nonce: Uint8Array): Promise<Authenticated> {
  return withTimeout(socket, async () => {
    const greeted = greeting(key, ends, nonce)
    socket.write(greeted)
    const answered = await read(socket, sizes.answer)
    await nextSlice()
    if (!verifySatellite(key, greeted, answered)) throw new Error('not authentic')
    socket.write(proofOfParent(key, greeted, answered))
    return { ...ends, ciphers: deriveCiphers('parent', key, ends, greeted, answered) }
  })
}

/** Runs the satellite's side of the handshake. On failure it closes the socket and rejects. */
export function authenticateParent(socket: Socket, key: Authkey, self: NodeId, nonce: Uint8Array): Promise<Authenticated> {
  return withTimeout(socket, async () => {
    const greeted = await read(socket, sizes.greeting)
    const ends = readGreeting(key, greeted)
    if (!ends) throw new Error('no greeting')
    if (ends.satellite !== self) throw new Error('for another satellite')
    const answered = answer(key, greeted, nonce)
    socket.write(answered)
    if (!verifyParent(key, greeted, answered, await read(socket, sizes.proof))) throw new Error('not authentic')
    return { ...ends, ciphers: deriveCiphers('satellite', key, ends, greeted, answered) }
  })
}

async function withTimeout(socket: Socket, handshake: () => Promise<Authenticated>): Promise<Authenticated> {
  let expired = false
  const timer = setTimeout(() => {
    expired = true
    socket.destroy()
  }, handshakeTimeoutMs)
  try {
    return await handshake()
  } catch (error) {
    socket.destroy()
    throw expired ? new Error('timed out') : error
  } finally {
    clearTimeout(timer)
  }
}

/** Reads exactly `size` bytes, and leaves later ones in the stream. */
function read(socket: Socket, size: number): Promise<Buffer> {
  return new Promise((resolve, reject) => {
    const tryRead = () => {
      const bytes: Buffer | null = socket.read(size)
      if (bytes === null) return
      done()
      // At the end of the stream, `read` may return fewer bytes.
      if (bytes.length === size) resolve(bytes)
      else reject(new Error('hung up'))
    }
    const onClose = () => {
      done()
      reject(new Error('hung up'))
    }
    const done = () => {
      socket.off('readable', tryRead)
      socket.off('close', onClose)
      socket.off('end', onClose)
    }
    socket.on('readable', tryRead)
    socket.on('close', onClose)
    socket.on('end', onClose)
    tryRead()
  })
}
