import { createRequire } from 'node:module'
import { gunzipSync } from 'node:zlib'

export function isGzip(head: Uint8Array): boolean {
  return head[0] === 0x1f && head[1] === 0x8b
}

export function isBzip2(head: Uint8Array): boolean {
  return /^BZh[1-9]/.test(Buffer.from(head.subarray(0, 4)).toString('latin1'))
}

/** The maximum compression ratio. The most repetitive CIBs reach about 200. */
export const maxCompressionRatio = 1_000
const alwaysAllowed = 2 ** 20

/** Decompresses gzip or bzip2 data, and returns other bytes unchanged. Throws if the data is corrupt or expands beyond the limit. */
export function unpacked(bytes: Uint8Array, limit: number): Uint8Array {
  if (!isGzip(bytes) && !isBzip2(bytes)) return bytes
  const most = Math.min(limit, Math.max(alwaysAllowed, bytes.length * maxCompressionRatio))
  try {
    return isGzip(bytes) ? gunzipSync(bytes, { maxOutputLength: most }) : bunzip(bytes, most)
  } catch (error) {
    if (error instanceof RangeError)
      throw new Error(`its ${bytes.length} bytes decompress to more than the limit of ${most}`)
    throw new Error(`its ${isGzip(bytes) ? 'gzip' : 'bzip2'} data are damaged: ${(error as Error).message}`)
  }
}

/** The API of seek-bzip, which ships no types. */
interface Bunzip {
  readonly Stream: new () => object
  readonly decode: (input: object, output: { writeByte: (byte: number) => void }, multistream: boolean) => void
}

export function bunzip(bytes: Uint8Array, most: number): Uint8Array {
  const { decode, Stream } = createRequire(import.meta.url)('seek-bzip') as Bunzip
  // The operating system commits only the pages that are written.
  const plain = Buffer.allocUnsafe(most)
  let read = 0
  let written = 0
  // By default the library reads zeros past the end of the input.
  const readByte = () => {
    if (read >= bytes.length) throw new Error('unexpected end of file')
    return bytes[read++]
  }
  const writeByte = (byte: number) => {
    if (written === most) throw new RangeError()
    plain[written++] = byte
  }
  decode(Object.assign(new Stream(), { readByte, eof: () => read >= bytes.length }), { writeByte }, true)
  return plain.subarray(0, written)
}
