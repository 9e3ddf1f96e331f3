import { createCipheriv, createDecipheriv, randomBytes, randomFillSync, timingSafeEqual } from 'node:crypto'
import { decodeFrame, type Frame } from './frame.ts'
import { hmac } from './hmac.ts'

export const CIPHERS = ['none', 'aes128', 'aes192', 'aes256'] as const
export const HASHES = ['none', 'md5', 'sha1', 'sha256', 'sha384', 'sha512'] as const
export type Cipher = (typeof CIPHERS)[number]
type Hash = (typeof HASHES)[number]

/** `crypto_cipher` and `crypto_hash` of corosync.conf. Every `crypto_model` has the same wire format. */
export interface Crypto {
  readonly cipher: Cipher
  readonly hash: Hash
}

/**
 * Encrypts and authenticates frames (`seal`), and verifies and decrypts datagrams (`open`). A datagram is the IV, the padded frame in
 * AES-CBC, and the HMAC of both. Without a cipher, it is the frame and its HMAC.
 */
export interface Sealer extends Crypto {
  readonly seal: (frame: Uint8Array) => Uint8Array
  /** Encrypts and authenticates several frames with one call of the cipher. */
  readonly sealAll: (frames: readonly Uint8Array[]) => readonly Uint8Array[]
  /** Returns `undefined` if the HMAC or the padding is invalid. Never throws. */
  readonly open: (datagram: Uint8Array) => Uint8Array | undefined
}

/** In bytes. corosync refuses a shorter authkey, and ignores the rest of a longer one. */
export const MIN_KEY = 128
export const MAX_KEY = 4096
export const BLOCK = 16
export const HASH_LENGTH = { none: 0, md5: 16, sha1: 20, sha256: 32, sha384: 48, sha512: 64 } as const
const keyBits = { aes128: 128, aes192: 192, aes256: 256 } as const

type Layer = Pick<Sealer, 'sealAll' | 'open'>
const identity: Layer = { sealAll: frames => frames, open: bytes => bytes }

/** `key` is the content of the authkey file. The caller has checked its length, and that a cipher has a hash. */
export function sealer({ cipher, hash }: Crypto, key: Uint8Array): Sealer {
  if (hash === 'none' && cipher !== 'none') throw new TypeError('a cipher needs a hash')
  const inner = cipher === 'none' ? identity : encryption(keyBits[cipher], key)
  const outer = hash === 'none' ? identity : signature(hash, key)
  const sealAll: Sealer['sealAll'] = frames => outer.sealAll(inner.sealAll(frames))
  return {
    cipher,
    hash,
    sealAll,
    seal: frame => sealAll([frame])[0] as Uint8Array,
    open: datagram => {
      const signed = outer.open(datagram)
      return signed && inner.open(signed)
    },
  }
}

/**
 * Returns the frame from the first sealer that opens the datagram. An HMAC does not identify the cipher, so the plaintext must also
 * decode as a frame. A sealer without a hash must come last, because it would take an HMAC for payload.
 */
export function openFrame(sealers: readonly Sealer[], datagram: Uint8Array): Frame | undefined {
  for (const { open } of sealers) {
    const bytes = open(datagram)
    const frame = bytes && decodeFrame(bytes)
    if (frame && frame.kind !== 'malformed') return frame
  }
  return undefined
}

function signature(hash: Exclude<Hash, 'none'>, key: Uint8Array): Layer {
  const sign = hmac(hash, key.subarray(0, MAX_KEY))
  const expected = Buffer.allocUnsafeSlow(HASH_LENGTH[hash])
  return {
    sealAll: all =>
      all.map(bytes => {
        const datagram = Buffer.allocUnsafe(bytes.length + expected.length)
        datagram.set(bytes)
        datagram.write(sign(bytes), bytes.length, 'binary')
        return datagram
      }),
    open: datagram => {
      const end = datagram.length - HASH_LENGTH[hash]
      if (end <= 0) return undefined
      const signed = datagram.subarray(0, end)
      expected.write(sign(signed), 'binary')
      return timingSafeEqual(expected, datagram.subarray(end)) ? signed : undefined
    },
  }
}

/**
 * Setting up a cipher costs more than encrypting a datagram, so one CBC stream serves all. In CBC each block of ciphertext is the IV of
 * the next: a random block in front of the frame encrypts to a random IV, and the receiver drops what the IV decrypts to
 * (RFC 4346, 6.2.3.2).
 */
function encryption(bits: number, key: Uint8Array): Layer {
  const setup = [`aes-${bits}-cbc`, key.subarray(0, bits / 8), randomBytes(BLOCK)] as const
  const encrypt = createCipheriv(...setup).setAutoPadding(false)
  const decrypt = createDecipheriv(...setup).setAutoPadding(false)
  const salt = salts()
  return {
    sealAll: frames => {
      const plain = Buffer.allocUnsafe(frames.reduce((sum, frame) => sum + BLOCK + frame.length + paddingOf(frame), 0))
      let at = 0
      const ends = frames.map(frame => {
        plain.set(salt(), at)
        plain.set(frame, at + BLOCK)
        at += BLOCK + frame.length
        const padding = paddingOf(frame)
        for (let i = 0; i < padding; i++) plain[at++] = padding
        return at
      })
      const encrypted = encrypt.update(plain)
      return ends.map((end, i) => encrypted.subarray(ends[i - 1] ?? 0, end))
    },
    open: bytes =>
      bytes.length < 2 * BLOCK || bytes.length % BLOCK !== 0 ? undefined : unpadded(decrypt.update(bytes)),
  }
}

const paddingOf = (frame: Uint8Array) => BLOCK - (frame.length % BLOCK)

/** Strips the first block and the PKCS #7 padding. The HMAC is verified first, so timing gives no padding oracle. */
function unpadded(plain: Buffer): Buffer | undefined {
  const padding = plain[plain.length - 1] as number
  if (padding < 1 || padding > BLOCK) return undefined
  const end = plain.length - padding
  for (let at = end; at < plain.length; at++) if (plain[at] !== padding) return undefined
  return plain.subarray(BLOCK, end)
}

/** Random blocks, drawn many at a time. Each is valid until the next call. */
function salts(): () => Uint8Array {
  const pool = new Uint8Array(256 * BLOCK)
  let left = 0
  return () => {
    if (left === 0) left = randomFillSync(pool).length
    left -= BLOCK
    return pool.subarray(left, left + BLOCK)
  }
}
