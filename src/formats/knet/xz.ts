import { createRequire } from 'node:module'

interface Lzma {
  readonly lzma2: { readonly decompressSync: (chunks: Uint8Array) => Uint8Array }
}

const require = createRequire(import.meta.url)
const magic = 'fd377a585a00'
const streamHeader = 12

/**
 * Decompresses the single block of an xz stream as libknet writes it. The library does not limit its output or dictionary, so it gets
 * only the block's LZMA2 chunks, after their sizes are checked. Throws if the stream is corrupt or exceeds `most` bytes.
 */
export function unxz(packed: Uint8Array, most: number): Uint8Array {
  const bytes = Buffer.from(packed.buffer, packed.byteOffset, packed.length)
  if (bytes.toString('hex', 0, 6) !== magic) throw new Error('not xz')
  const first = streamHeader + (bytes.readUInt8(streamHeader) + 1) * 4
  let at = first
  let size = 0
  for (let control = bytes.readUInt8(at); control !== 0; control = bytes.readUInt8(at)) {
    const stored = control < 0x80
    const plain = (stored ? 0 : (control & 0x1f) << 16) + bytes.readUInt16BE(at + 1) + 1
    const properties = control >= 0xc0 ? 1 : 0
    at += stored ? 3 + plain : 5 + properties + bytes.readUInt16BE(at + 3) + 1
    size += plain
    if (size > most) throw new RangeError('too long')
  }
  return (require('@napi-rs/lzma') as Lzma).lzma2.decompressSync(bytes.subarray(first, at + 1))
}
