import { spawnSync } from 'node:child_process'
import { createRequire } from 'node:module'
import { gunzipSync } from 'node:zlib'

export type Compression = 'gzip' | 'bzip2' | 'xz' | 'zstd' | 'lz4'

/** zstd and lz4 share this kind of frame: a magic number, a length, and data that is no part of the content. */
const skippable = /^5.2a4d18/

/** The magic numbers, in hexadecimal. */
const magics: readonly (readonly [RegExp, Compression])[] = [
  [/^1f8b/, 'gzip'],
  [/^425a683[1-9]/, 'bzip2'],
  [/^fd377a585a00/, 'xz'],
  [/^28b52ffd/, 'zstd'],
  [skippable, 'zstd'],
  [/^(?:04224d18|02214c18)/, 'lz4'],
]

/** The length of the longest magic number. */
export const magicBytes = 6

function magicOf(head: Uint8Array): string {
  return Buffer.from(head.subarray(0, magicBytes)).toString('hex')
}

export function compressionOf(head: Uint8Array): Compression | undefined {
  const magic = magicOf(head)
  return magics.find(([pattern]) => pattern.test(magic))?.[1]
}

export function isSkippable(head: Uint8Array): boolean {
  return skippable.test(magicOf(head))
}

/** The options of the program with the name of a format. Our libraries for xz, zstd and lz4 neither stream nor take a limit. */
export function decompressorOptions(program: Compression): string[] {
  return program === 'xz' ? ['-dc', '--memlimit-decompress=128MiB'] : ['-dc']
}

export function notInstalled(program: Compression): string {
  return `it is packed with ${program}, which is not installed`
}

/** The maximum compression ratio. The most repetitive CIBs reach about 200. */
export const maxCompressionRatio = 1_000
const alwaysAllowed = 2 ** 20

/** Decompresses data, and returns other bytes unchanged. Throws if the data is corrupt or expands beyond the limit. */
export function unpacked(bytes: Uint8Array, limit: number): Uint8Array {
  const format = compressionOf(bytes)
  if (!format) return bytes
  const most = Math.min(limit, Math.max(alwaysAllowed, bytes.length * maxCompressionRatio))
  try {
    if (format === 'gzip') return gunzipSync(bytes, { maxOutputLength: most })
    return format === 'bzip2' ? bunzip(bytes, most) : throughProgram(format, bytes, most)
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException
    if (code === 'ENOENT') throw new Error(notInstalled(format))
    if (error instanceof RangeError || code === 'ENOBUFS')
      throw new Error(`its ${bytes.length} bytes decompress to more than the limit of ${most}`)
    throw new Error(`its ${format} data are damaged: ${message}`)
  }
}

function throughProgram(program: Compression, input: Uint8Array, maxBuffer: number): Uint8Array {
  const { error, status, stdout, stderr } = spawnSync(program, decompressorOptions(program), { input, maxBuffer })
  // A program that finds damage may exit before it has read all input.
  if (error && (error as NodeJS.ErrnoException).code !== 'EPIPE') throw error
  if (status !== 0) throw new Error(stderr.toString().trim())
  return stdout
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
