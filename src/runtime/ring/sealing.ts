import { createCipheriv, createDecipheriv, hkdfSync } from 'node:crypto'
import type { Sealed } from '../../../gen/totem/envelope.ts'
import type { Fields } from '../../core/ops.ts'
import type { Authkey } from './authkey.ts'
import { head, overhead, size, writeHead } from './envelope-bytes.ts'

const ciphers = { aes128: 16, aes192: 24, aes256: 32 } as const
export type Cipher = keyof typeof ciphers

/** Identifies one direction between two sessions, under one shared key. */
export type SessionPair = Omit<Fields<Sealed>, 'counter'>

/** AES-GCM for one direction. Its key is derived by HKDF-SHA-256 from the shared key, the sessions and the node ids. */
export interface Direction {
  readonly ends: SessionPair
  /** Builds an encrypted datagram. A counter must never be reused. */
  readonly seal: (counter: number, bytes: Uint8Array) => Uint8Array
  /** Decrypts a data datagram. Returns `undefined` if it was modified, or encrypted for another direction. */
  readonly open: (datagram: Buffer) => Uint8Array | undefined
}

export function direction(cipher: Cipher, key: Authkey, ends: SessionPair): Direction {
  const { sender, receiver, sending, receiving } = ends
  const salt = Buffer.from(sending + receiving, 'latin1')
  const info = `muster data 1 ${cipher} ${sender} ${receiver}`
  const secret = new Uint8Array(hkdfSync('sha256', key.secret, salt, info, ciphers[cipher]))
  const algorithm = `aes-${ciphers[cipher] * 8}-gcm` as 'aes-256-gcm'
  const header = Buffer.alloc(size.data)
  writeHead(header, { kind: head.data, key: key.id, sender })
  // The counter is the nonce's last 8 bytes.
  const nonce = Buffer.alloc(12)
  return {
    ends,
    seal: (counter, bytes) => {
      header.writeUInt32BE(Math.floor(counter / 2 ** 32), 12)
      header.writeUInt32BE(counter % 2 ** 32, 16)
      header.copy(nonce, 4, 12)
      const sealer = createCipheriv(algorithm, secret, nonce)
      sealer.setAAD(header)
      const sealed = sealer.update(bytes)
      sealer.final()
      const output = Buffer.allocUnsafe(overhead + bytes.length)
      output.set(header, 0)
      output.set(sealed, size.data)
      output.set(sealer.getAuthTag(), size.data + bytes.length)
      return output
    },
    open: datagram => {
      datagram.copy(nonce, 4, 12, size.data)
      const opener = createDecipheriv(algorithm, secret, nonce)
      opener.setAAD(datagram.subarray(0, size.data))
      opener.setAuthTag(datagram.subarray(-size.tag))
      const opened = opener.update(datagram.subarray(size.data, -size.tag))
      try {
        opener.final()
      } catch {
        return undefined
      }
      return opened
    },
  }
}
