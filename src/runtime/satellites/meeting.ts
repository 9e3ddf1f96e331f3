import type { Socket } from 'node:net'
import type { NodeId } from '../../core/machine.ts'
import { nextSlice } from '../host/slices.ts'
import type { Authkey } from '../ring/authkey.ts'
import {
  answer,
  type Ends,
  greeting,
  proofOfParent,
  provesParent,
  provesSatellite,
  readGreeting,
  type Sealed,
  sealedAs,
  sizes,
} from './handshake.ts'

const patience = 10_000

export interface Met extends Ends {
  readonly sealed: Sealed
}

/** Runs the parent's side of the handshake on an outgoing connection. On failure it closes the socket and rejects. */
export function meetSatellite(socket: Socket, key: Authkey, ends: Ends, nonce: Uint8Array): Promise<Met> {
  return inTime(socket, async () => {
    const greeted = greeting(key, ends, nonce)
    socket.write(greeted)
    const answered = await read(socket, sizes.answer)
    await nextSlice()
    if (!provesSatellite(key, greeted, answered)) throw new Error('not authentic')
    socket.write(proofOfParent(key, greeted, answered))
    return { ...ends, sealed: sealedAs('parent', key, ends, greeted, answered) }
  })
}

/** Runs the satellite's side of the handshake. On failure it closes the socket and rejects. */
export function meetParent(socket: Socket, key: Authkey, self: NodeId, nonce: Uint8Array): Promise<Met> {
  return inTime(socket, async () => {
    const greeted = await read(socket, sizes.greeting)
    const ends = readGreeting(key, greeted)
    if (!ends) throw new Error('no greeting')
    if (ends.satellite !== self) throw new Error('for another satellite')
    const answered = answer(key, greeted, nonce)
    socket.write(answered)
    if (!provesParent(key, greeted, answered, await read(socket, sizes.proof))) throw new Error('not authentic')
    return { ...ends, sealed: sealedAs('satellite', key, ends, greeted, answered) }
  })
}

async function inTime(socket: Socket, meet: () => Promise<Met>): Promise<Met> {
  let expired = false
  const late = setTimeout(() => {
    expired = true
    socket.destroy()
  }, patience)
  try {
    return await meet()
  } catch (error) {
    socket.destroy()
    throw expired ? new Error('timed out') : error
  } finally {
    clearTimeout(late)
  }
}

/** Reads exactly `size` bytes, and leaves later ones in the stream. */
function read(socket: Socket, size: number): Promise<Buffer> {
  return new Promise((resolve, reject) => {
    const look = () => {
      const bytes: Buffer | null = socket.read(size)
      if (bytes === null) return
      done()
      // At the end of the stream, `read` may return fewer bytes.
      if (bytes.length === size) resolve(bytes)
      else reject(new Error('hung up'))
    }
    const hungUp = () => {
      done()
      reject(new Error('hung up'))
    }
    const done = () => {
      socket.off('readable', look)
      socket.off('close', hungUp)
      socket.off('end', hungUp)
    }
    socket.on('readable', look)
    socket.on('close', hungUp)
    socket.on('end', hungUp)
    look()
  })
}
