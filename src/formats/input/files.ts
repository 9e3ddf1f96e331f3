import { spawnSync } from 'node:child_process'
import {
  closeSync,
  createReadStream,
  createWriteStream,
  fstatSync,
  mkdtempSync,
  openSync,
  readSync,
  rmSync,
  type Stats,
  statSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { Readable } from 'node:stream'
import { pipeline } from 'node:stream/promises'
import { constants, gunzipSync } from 'node:zlib'
import { compressionOf, decompressorOptions, unpacked } from '../packed.ts'
import { archiveMembers } from './archive-members.ts'
import { decompressed, type Pieces, pieceBytes } from './decompressed.ts'
import { RatioLimit, ratioAllowance } from './ratio.ts'
import { textIn } from './text.ts'

/** No text that people write, such as a spec or a script, is longer. */
const maxTextBytes = 64 * 2 ** 20

/** The text of a file, as `bytesOf` reads it and `textIn` decodes it. The message of an error gives the cause, but may omit the file. */
export function readText(file: string, maxBytes: number = maxTextBytes): string {
  return textIn(bytesOf(file, maxBytes))
}

/** Like `readText`, for a caller that prints the message of an error as it is. */
export function readNamedText(file: string): string {
  try {
    return readText(file)
  } catch (error) {
    const { path: named, message } = error as NodeJS.ErrnoException
    if (named !== undefined) throw error
    throw Object.assign(new Error(`${file} cannot be read: ${message}`), { code: 'MUSTER_UNREADABLE' })
  }
}

/** A whole file or pipe, or standard input for `-`, decompressed. Throws where it cannot be read, or has more than `maxBytes` bytes. */
export function bytesOf(file: string, maxBytes: number): Uint8Array {
  return unpacked(verbatimBytesOf(file, maxBytes), maxBytes)
}

/** Like `bytesOf`, for the file of a program that would not decompress it. */
export function verbatimBytesOf(file: string, maxBytes: number): Uint8Array {
  const member = archiveMembers.get(file)
  if (member) return unpacked(Buffer.concat(member), maxBytes)
  const open = file === '-' ? 0 : openSync(file, 'r')
  try {
    const stats = fstatSync(open)
    const tooLarge = (): Error => new Error(`it is larger than ${maxBytes / 2 ** 20} MiB`)
    if (stats.size > maxBytes) throw tooLarge()
    // The operating system commits only the pages that are written.
    const bytes = Buffer.allocUnsafe((stats.isFile() && stats.size > 0 ? stats.size : maxBytes) + 1)
    for (let size = 0; size <= maxBytes;) {
      const read = readSync(open, bytes, size, bytes.length - size, null)
      if (read === 0) return bytes.subarray(0, size)
      size += read
    }
    throw tooLarge()
  } finally {
    if (file !== '-') closeSync(open)
  }
}

/** Returns the first bytes of a file, or none if it cannot be read. */
export function headOf(file: string, bytes: number): Uint8Array {
  const member = archiveMembers.get(file)
  if (member) return memberHead(member, bytes)
  const head = new Uint8Array(bytes)
  let open: number | undefined
  try {
    open = openSync(file, 'r')
    return head.subarray(0, readSync(open, head))
  } catch {
    return new Uint8Array()
  } finally {
    if (open !== undefined) closeSync(open)
  }
}

/** No more of a gzipped member is unpacked than is needed, since it may grow a thousandfold. */
function memberHead(member: readonly Uint8Array[], bytes: number): Uint8Array {
  const packed = Buffer.concat(member.slice(0, 2 + Math.ceil(bytes / 4_096)))
  if (compressionOf(packed) !== 'gzip') return packed.subarray(0, bytes)
  for (let size = 1_024; ; size *= 2) {
    const plain = gunzipSync(packed.subarray(0, size), { finishFlush: constants.Z_SYNC_FLUSH })
    if (plain.length >= bytes || size >= packed.length) return plain.subarray(0, bytes)
  }
}

/** The largest block of lz4, which exceeds that of zstd. */
const maxBlockBytes = 4 * 2 ** 20

/** Like `headOf`, but decompresses the file. bzip2 is left as it is, since its first bytes cost a whole block of 900 kB. */
export function decompressedHeadOf(file: string, bytes: number): Uint8Array {
  const head = headOf(file, bytes)
  const format = compressionOf(head)
  if (format === undefined || format === 'bzip2') return head
  if (format !== 'gzip') {
    // zstd and lz4 write nothing until they have a whole block. The program is ended once it has written enough.
    const options = { input: headOf(file, bytes + maxBlockBytes), maxBuffer: bytes + 1_024 }
    return spawnSync(format, decompressorOptions(format), options).stdout?.subarray(0, bytes) ?? new Uint8Array()
  }
  try {
    const options = { finishFlush: constants.Z_SYNC_FLUSH, maxOutputLength: 2 ** 24 }
    return gunzipSync(head, options).subarray(0, bytes)
  } catch {
    return new Uint8Array()
  }
}

export function streamOf(file: string): Readable {
  return createReadStream(file, { highWaterMark: pieceBytes })
}

/** Streams a file, decompressed. Throws at the limit of the compression ratio, which a gzipped archive member has already passed. */
export async function* piecesOf(file: string): Pieces {
  const member = archiveMembers.get(file)
  const limit = new RatioLimit(ratioAllowance)
  limit.credit(statsOf(file)?.size ?? 0)
  const hasPassed = member?.[0] !== undefined && compressionOf(member[0]) === 'gzip'
  yield* decompressed(member ? Readable.from(member) : streamOf(file), hasPassed ? undefined : limit)
}

/**
 * Makes all inputs readable more than once: standard input and pipes are copied to a temporary folder until `work` ends. `nameOf` maps a
 * copy to the name that the user gave.
 */
export async function withFiles<T>(
  files: readonly string[],
  work: (files: readonly string[], nameOf: (file: string) => string) => Promise<T>,
): Promise<T> {
  const names = new Map<string, string>()
  let folder: string | undefined
  try {
    const paths: string[] = []
    for (const file of files) {
      if (file !== '-' && !isPipe(file)) {
        paths.push(file)
        continue
      }
      folder ??= mkdtempSync(path.join(tmpdir(), 'muster-'))
      const copy = path.join(folder, `input-${names.size + 1}`)
      await pipeline(file === '-' ? process.stdin : createReadStream(file), createWriteStream(copy))
      names.set(copy, file)
      paths.push(copy)
    }
    return await work(paths, file => names.get(file) ?? file)
  } finally {
    if (folder !== undefined) rmSync(folder, { recursive: true })
  }
}

export function isPipe(file: string): boolean {
  const stats = statsOf(file)
  return stats !== undefined && (stats.isFIFO() || stats.isCharacterDevice())
}

/** Returns undefined if there is no such file, as for a member of an archive. */
export function statsOf(file: string): Stats | undefined {
  try {
    return statSync(file, { throwIfNoEntry: false })
  } catch {
    return undefined
  }
}
