import { hash } from 'node:crypto'

/**
 * HMAC (RFC 2104) as two one-shot hashes. The result is a latin1 string. `createHmac` takes twice as long for a token, and half
 * as long again for a full datagram, mostly to allocate and collect its objects.
 */
export function hmac(
  name: 'md5' | 'sha1' | 'sha256' | 'sha384' | 'sha512',
  key: Uint8Array,
): (bytes: Uint8Array) => string {
  const block = name === 'sha384' || name === 'sha512' ? 128 : 64
  const hashed = hash(name, key, 'buffer')
  const secret = key.length > block ? hashed : key
  const padded = (pad: number, extra: number) => {
    const bytes = Buffer.alloc(block + extra)
    for (let i = 0; i < block; i++) bytes[i] = (secret[i] ?? 0) ^ pad
    return bytes
  }
  const outer = padded(0x5c, hashed.length)
  let inner = padded(0x36, 0)
  return bytes => {
    if (inner.length < block + bytes.length) inner = padded(0x36, 2 * bytes.length)
    inner.set(bytes, block)
    outer.write(hash(name, inner.subarray(0, block + bytes.length), 'binary'), block, 'binary')
    return hash(name, outer, 'binary')
  }
}
