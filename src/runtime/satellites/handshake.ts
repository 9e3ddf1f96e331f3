import { createHmac, timingSafeEqual } from 'node:crypto'
import type { Socket } from 'node:net'
import type { NodeId } from '../../core/machine.ts'
import { nextSlice } from '../host/slices.ts'
import type { Authkey } from '../ring/authkey.ts'
import { type Direction, direction } from '../ring/sealing.ts'

/*
 * Before anything else both sides prove that they have the cluster's key:
 *
 *     parent     "MSAT" 4, version 1, key 4, parent 4, satellite 4, nonce 32
 *     satellite  nonce 32, proof 32
 *     parent     proof 32
 *
 * All sizes are fixed, so an unauthenticated peer cannot cause allocations. Numbers are little endian. A proof is an HMAC-SHA-256 over
 * the prover's role and all earlier bytes of the handshake.
 */
const magic = Buffer.from('MSAT\x01', 'latin1')
const nonceSize = 32
const proofSize = 32
const handshakeTimeoutMs = 10_000
export const sizes = { greeting: 17 + nonceSize, answer: nonceSize + proofSize, proof: proofSize } as const

/** The ciphers for the two directions of a connection, as seen from one end. */
export interface SessionCiphers {
  readonly out: Direction
  readonly into: Direction
}

interface Ends {
  readonly parent: NodeId
  readonly satellite: NodeId
}

export function greeting(key: Authkey, { parent, satellite }: Ends, nonce: Uint8Array): Buffer {
  const made = Buffer.alloc(sizes.greeting)
  magic.copy(made)
  made.writeUInt32LE(key.id, 5)
  made.writeUInt32LE(parent, 9)
  made.writeUInt32LE(satellite, 13)
  made.set(nonce, 17)
  return made
}

/** Returns the ids in a greeting, or `undefined` if the magic number or the key id is wrong. */
export function readGreeting(key: Authkey, bytes: Buffer): Ends | undefined {
  if (!bytes.subarray(0, magic.length).equals(magic) || bytes.readUInt32LE(5) !== key.id) return undefined
  return { parent: bytes.readUInt32LE(9), satellite: bytes.readUInt32LE(13) }
}

export function answer(key: Authkey, greeted: Buffer, nonce: Uint8Array): Buffer {
  return Buffer.concat([nonce, proof(key, 'satellite', greeted, nonce)])
}

export function proofOfParent(key: Authkey, greeted: Buffer, answered: Buffer): Buffer {
  return proof(key, 'parent', greeted, answered)
}

export function verifySatellite(key: Authkey, greeted: Buffer, answered: Buffer): boolean {
  const nonce = answered.subarray(0, nonceSize)
  return timingSafeEqual(answered.subarray(nonceSize), proof(key, 'satellite', greeted, nonce))
}

export function verifyParent(key: Authkey, greeted: Buffer, answered: Buffer, proved: Buffer): boolean {
  return timingSafeEqual(proved, proof(key, 'parent', greeted, answered))
}

function proof(key: Authkey, who: string, ...parts: readonly Uint8Array[]): Buffer {
  const hmac = createHmac('sha256', key.secret).update(`muster satellites 1 ${who}`)
  for (const part of parts) hmac.update(part)
  return hmac.digest()
}

/** Derives the session keys of this connection, one for each direction. */
export function deriveCiphers(
  side: keyof Ends,
  key: Authkey,
  ends: Ends,
  greeted: Buffer,
  answered: Buffer,
): SessionCiphers {
  const sessions = {
    parent: greeted.toString('latin1', 17),
    satellite: answered.toString('latin1', 0, nonceSize),
  }
  const between = (from: keyof Ends, to: keyof Ends) =>
    direction('aes256', key, {
      key: key.id,
      sender: ends[from],
      receiver: ends[to],
      sending: sessions[from],
      receiving: sessions[to],
    })
  const other = side === 'parent' ? 'satellite' : 'parent'
  return { out: between(side, other), into: between(other, side) }
}

interface Authenticated extends Ends {
  readonly ciphers: SessionCiphers
}

/** Runs the parent's side of the handshake on an outgoing connection. On failure it closes the socket and rejects. */
export function authenticateSatellite(
  socket: Socket,
  key: Authkey,
  ends: Ends,
  nonce: Uint8Array,
): Promise<Authenticated> {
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
export function authenticateParent(
  socket: Socket,
  key: Authkey,
  self: NodeId,
  nonce: Uint8Array,
): Promise<Authenticated> {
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
