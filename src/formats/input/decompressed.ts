import { spawn } from 'node:child_process'
import { Readable } from 'node:stream'
import { pipeline } from 'node:stream/promises'
import { createGunzip } from 'node:zlib'
import { isBzip2, isGzip } from '../packed.ts'
import type { RatioLimit } from './ratio.ts'

export type Pieces = AsyncIterable<Uint8Array>

/** Chunks are large, since each costs a round trip to another thread. */
export const pieceBytes: number = 2 ** 18

/** Returns the command that decompresses data with this magic number. Our libraries for these formats neither stream nor take a limit. */
export function decompressorOf(head: Uint8Array): readonly [string, ...string[]] | undefined {
  const magic = Buffer.from(head.subarray(0, 6)).toString('hex')
  if (magic === 'fd377a585a00') return ['xz', '-dc', '--memlimit-decompress=128MiB']
  if (magic.startsWith('28b52ffd') || isSkippable(head)) return ['zstd', '-dc']
  if (magic.startsWith('04224d18') || magic.startsWith('02214c18')) return ['lz4', '-dc']
  return isBzip2(head) ? ['bzip2', '-dc'] : undefined
}

/** zstd and lz4 share this kind of frame: a magic number, a length, and data that is no part of the content. */
function isSkippable(head: Uint8Array): boolean {
  return (head[0] ?? 0) >> 4 === 5 && head[1] === 0x2a && head[2] === 0x4d && head[3] === 0x18
}

const skippableHeader = 8

/** Reads enough bytes to recognise the format. Skippable frames are dropped: only the next frame tells zstd from lz4. */
async function firstBytes(rest: AsyncIterator<Uint8Array>): Promise<Buffer> {
  let head: Buffer = Buffer.alloc(0)
  let skip = 0
  let skipped = false
  for (;;) {
    const dropped = Math.min(skip, head.length)
    head = head.subarray(dropped)
    skip -= dropped
    if (head.length < skippableHeader) {
      const next = await rest.next()
      if (next.done) break
      head = Buffer.concat([head, next.value])
    } else if (isSkippable(head)) {
      skip = skippableHeader + head.readUInt32LE(4)
      skipped = true
    } else break
  }
  if (skipped && !decompressorOf(head)) throw new Error('no compressed data follows its skippable frame')
  return head
}

/**
 * Decompresses gzip, bzip2, xz, zstd and lz4, and passes other data through. On damage or at the limit, it throws after the last good
 * chunk.
 */
export async function* decompressed(pieces: Pieces, limit: RatioLimit): AsyncGenerator<Uint8Array> {
  const rest = pieces[Symbol.asyncIterator]()
  const head = await firstBytes(rest)
  async function* all(): AsyncGenerator<Uint8Array> {
    yield head
    yield* { [Symbol.asyncIterator]: () => rest }
  }
  const unpacker = decompressorOf(head)
  if (unpacker) yield* limit.charging(through(unpacker, all()))
  else if (isGzip(head)) {
    const gunzip = createGunzip({ chunkSize: pieceBytes })
    // An error reaches the reader through `gunzip`.
    pipeline(Readable.from(all(), { objectMode: false }), gunzip).catch(() => {})
    yield* limit.charging(gunzip)
  } else yield* all()
}

async function* through([program, ...options]: readonly [string, ...string[]], pieces: Pieces) {
  const child = spawn(program, options, { stdio: ['pipe', 'pipe', 'ignore'] })
  const failure = new Promise<string | undefined>(done => {
    child.on('error', () => done(`it is packed with ${program}, which is not installed`))
    child.on('close', code => done(code === 0 ? undefined : `${program} cannot unpack it: it is damaged or cut off`))
  })
  // Truncated input makes the program fail, which is reported below.
  pipeline(Readable.from(pieces), child.stdin).catch(() => {})
  try {
    yield* child.stdout as Pieces
    const why = await failure
    if (why !== undefined) throw new Error(why)
  } finally {
    child.kill()
  }
}
