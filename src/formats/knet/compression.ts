import { createRequire } from 'node:module'
import { deflateSync, inflateSync, zstdDecompressSync } from 'node:zlib'
import { bunzip } from '../packed.ts'
import { type Data, MAX_MESSAGE } from './frame.ts'
import { unlzo } from './lzo.ts'
import { unxz } from './xz.ts'

/** The values of `knet_compression_model`; a frame names one by its index. */
export const MODELS = ['none', 'zlib', 'lz4', 'lz4hc', 'lzo2', 'lzma', 'bzip2', 'zstd'] as const
export type Model = (typeof MODELS)[number]

interface Compression {
  readonly model: Model
  /** Only longer messages are compressed. 0 selects the default of 100 bytes. */
  readonly threshold: number
  readonly level?: number | undefined
}

type Decoder = (bytes: Uint8Array, most: number) => Uint8Array

interface Lz4 {
  readonly decompressBlock: (from: Uint8Array, to: Uint8Array, start: number, length: number, at: number) => number
}

const require = createRequire(import.meta.url)

const decoders: Readonly<Record<Model, Decoder>> = {
  none: bytes => bytes,
  zlib: (bytes, most) => inflateSync(bytes, { maxOutputLength: most }),
  lz4: unlz4,
  lz4hc: unlz4,
  lzo2: unlzo,
  lzma: unxz,
  bzip2: bunzip,
  zstd: (bytes, most) => zstdDecompressSync(bytes, { maxOutputLength: most }),
}

/** Returns `undefined` for an unknown model, detectable corruption, or a result longer than `MAX_MESSAGE`. Never throws. */
export function decompress(compression: number, bytes: Uint8Array): Uint8Array | undefined {
  const model = MODELS[compression]
  try {
    return model && decoders[model](bytes, MAX_MESSAGE)
  } catch {
    return undefined
  }
}

/** Uses zlib for every model, since a frame names its model and receivers accept any. A message that does not shrink is sent as is. */
export function compress(
  { model, threshold, level = 1 }: Compression,
  message: Uint8Array,
): Pick<Data, 'compression' | 'payload'> {
  if (model !== 'none' && message.length > (threshold || 100)) {
    const payload = deflateSync(message, { level: Math.max(1, Math.min(9, level)) })
    if (payload.length < message.length) return { compression: MODELS.indexOf('zlib'), payload }
  }
  return { compression: 0, payload: message }
}

/** The library keeps counting past the end of the output buffer. One input byte expands to at most 255. */
function unlz4(bytes: Uint8Array, most: number): Uint8Array {
  const plain = new Uint8Array(Math.min(most, bytes.length * 255))
  const length = (require('lz4js') as Lz4).decompressBlock(bytes, plain, 0, bytes.length, 0)
  if (length > plain.length) throw new RangeError('too long')
  return Buffer.from(plain.subarray(0, length))
}
