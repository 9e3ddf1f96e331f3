import { CIPHERS, HASH_LENGTH, HASHES, openFrame, type Sealer, sealer } from '../../../../src/formats/knet/crypto.ts'
import { decodeFrame, type Frame, PING_LENGTH } from '../../../../src/formats/knet/frame.ts'

export interface DecryptedFrame {
  readonly frame: Frame
  /** Cipher and hash, as in `aes256/sha256`; with the number of the key if there are several. */
  readonly crypto: string
}

export const notEncrypted = 'not encrypted'

/** Authenticates and decrypts datagrams. A datagram does not name its cipher, hash or key, so all are tried, the last match first. */
export function decrypter(keys: readonly Uint8Array[]): (datagram: Uint8Array) => DecryptedFrame | undefined {
  const signatures = keys.flatMap((key, i) =>
    HASHES.filter(hash => hash !== 'none').map(hash => ({
      verify: sealer({ cipher: 'none', hash }, key).open,
      trials: CIPHERS.map(cipher => trial(sealer({ cipher, hash }, key), keys.length > 1 ? ` with key ${i + 1}` : '')),
    })),
  )
  let last: ReturnType<typeof trial> | undefined
  return datagram => {
    const again = last?.(datagram)
    if (again) return again
    for (const one of signatures.find(({ verify }) => verify(datagram))?.trials ?? []) {
      const opened = one(datagram)
      if (!opened) continue
      last = one
      return opened
    }
    return undefined
  }
}

/** The frame of a datagram that is not encrypted. The padding is checked too, or one encrypted datagram in 100,000 would pass. */
export function clearFrame(datagram: Uint8Array): Frame | undefined {
  const frame = decodeFrame(datagram)
  return frame.kind === 'malformed' || (datagram[4] as number) > 1 || datagram[5] !== 0 ? undefined : frame
}

/** Whether a signature follows a frame in the clear. Only pings and pongs show it, by their fixed length. */
export function isSigned({ kind }: Frame, { length }: Uint8Array): boolean | undefined {
  if (kind !== 'ping' && kind !== 'pong') return undefined
  return HASHES.some(hash => hash !== 'none' && length === PING_LENGTH + HASH_LENGTH[hash])
}

function trial(one: Sealer, key: string): (datagram: Uint8Array) => DecryptedFrame | undefined {
  const crypto = `${one.cipher}/${one.hash}${key}`
  return datagram => {
    const frame = one.cipher === 'none' && !clearFrame(datagram) ? undefined : openFrame([one], datagram)
    return frame && { frame, crypto }
  }
}
