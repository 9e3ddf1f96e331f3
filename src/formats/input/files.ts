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
import { constants, createGunzip, gunzipSync } from 'node:zlib'
import { isGzip, unpacked } from '../packed.ts'
import { archiveMembers } from './archive-members.ts'
import { pieceBytes } from './decompressed.ts'
import { RatioLimit, ratioAllowance } from './ratio.ts'

/** A whole file or pipe, or standard input for `-`. Throws where it cannot be read, or has more than `maxBytes` bytes. */
export function bytesOf(file: string, maxBytes: number): Uint8Array {
  const member = archiveMembers.get(file)
  if (member) return unpacked(Buffer.concat(member), maxBytes)
  const open = file === '-' ? 0 : openSync(file, 'r')
  try {
    const stats = fstatSync(open)
    const tooLarge = new Error(`it is larger than ${maxBytes / 2 ** 20} MiB`)
    if (stats.size > maxBytes) throw tooLarge
    // The operating system commits only the pages that are written.
    const bytes = Buffer.allocUnsafe((stats.isFile() && stats.size > 0 ? stats.size : maxBytes) + 1)
    for (let size = 0; size <= maxBytes; ) {
      const read = readSync(open, bytes, size, bytes.length - size, null)
      if (read === 0) return bytes.subarray(0, size)
      size += read
    }
    throw tooLarge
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
  if (!isGzip(packed)) return packed.subarray(0, bytes)
  for (let size = 1_024; ; size *= 2) {
    const plain = gunzipSync(packed.subarray(0, size), { finishFlush: constants.Z_SYNC_FLUSH })
    if (plain.length >= bytes || size >= packed.length) return plain.subarray(0, bytes)
  }
}

/** Like `headOf`, but decompresses a gzipped file. */
export function decompressedHeadOf(file: string, bytes: number): Uint8Array {
  const head = headOf(file, bytes)
  if (!isGzip(head)) return head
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

/** Streams a file, and decompresses gzip. Throws at the limit of the compression ratio, which archive members have already passed. */
export function piecesOf(file: string): AsyncIterable<Uint8Array> {
  const member = archiveMembers.get(file)
  const stream: Readable = member ? Readable.from(member) : streamOf(file)
  if (!isGzip(member?.[0] ?? headOf(file, 2))) return stream
  const unpack = createGunzip({ chunkSize: pieceBytes })
  stream.on('error', error => unpack.destroy(error))
  if (member) return stream.pipe(unpack)
  const limit = new RatioLimit(ratioAllowance)
  limit.credit(statsOf(file)?.size ?? 0)
  return limit.charging(stream.pipe(unpack))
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
