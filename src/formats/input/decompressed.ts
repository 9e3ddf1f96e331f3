import { spawn } from 'node:child_process'
import { Readable } from 'node:stream'
import { pipeline } from 'node:stream/promises'
import { createGunzip } from 'node:zlib'
import { type Compression, compressionOf, decompressorOptions, isSkippable, notInstalled } from '../packed.ts'
import type { RatioLimit } from './ratio.ts'

export type Pieces = AsyncIterable<Uint8Array>

/** Chunks are large, since each costs a round trip to another thread. */
export const pieceBytes: number = 2 ** 18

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
  if (skipped && !compressionOf(head)) throw new Error('no compressed data follows its skippable frame')
  return head
}

/**
 * Decompresses gzip, bzip2, xz, zstd and lz4, and passes other data through. On damage or at the limit, it throws after the last good
 * chunk.
 */
export async function* decompressed(pieces: Pieces, limit?: RatioLimit): AsyncGenerator<Uint8Array> {
  const rest = pieces[Symbol.asyncIterator]()
  const head = await firstBytes(rest)
  async function* all(): AsyncGenerator<Uint8Array> {
    yield head
    yield* { [Symbol.asyncIterator]: () => rest }
  }
  const format = compressionOf(head)
  try {
    if (!format) return yield* all()
    const plain = format === 'gzip' ? gunzipped(all()) : through(format, all())
    yield* limit ? limit.charging(plain) : plain
  } finally {
    // A reader that stops within the first chunk must not leave the file open.
    rest.return?.().catch(() => {})
  }
}

function gunzipped(pieces: Pieces): Pieces {
  const gunzip = createGunzip({ chunkSize: pieceBytes })
  // An error reaches the reader through `gunzip`.
  pipeline(Readable.from(pieces, { objectMode: false }), gunzip).catch(() => {})
  return gunzip
}

async function* through(program: Compression, pieces: Pieces): AsyncGenerator<Uint8Array> {
  const child = spawn(program, decompressorOptions(program), { stdio: ['pipe', 'pipe', 'ignore'] })
  const failure = new Promise<string | undefined>(done => {
    child.on('error', () => done(notInstalled(program)))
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
