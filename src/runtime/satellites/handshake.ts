import { createHmac, timingSafeEqual } from 'node:crypto'
import type { NodeId } from '../../core/machine.ts'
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
export const sizes = { greeting: 17 + nonceSize, answer: nonceSize + proofSize, proof: proofSize } as const

/** The ciphers for the two directions of a connection, as seen from one end. */
export interface SessionCiphers {
  readonly out: Direction
  readonly into: Direction
}

export interface Ends {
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
export function deriveCiphers(side: keyof Ends, key: Authkey, ends: Ends, greeted: Buffer, answered: Buffer): SessionCiphers {
  const sessions = {
    parent: greeted.toString('latin1', 17),
    satellite: answered.toString('latin1', 0, nonceSize),
  }
  const between = (from: keyof Ends, to: keyof Ends) =>
    direction('aes256', key, {
      ...{ key: key.id, sender: ends[from], receiver: ends[to] },
      ...{ sending: sessions[from], receiving: sessions[to] },
    })
  const other = side === 'parent' ? 'satellite' : 'parent'
  return { out: between(side, other), into: between(other, side) }
}
