import { createRequire } from 'node:module'
import { Readable } from 'node:stream'
import { createGzip } from 'node:zlib'
import type { Pieces } from '../../formats/input/decompressed.ts'

export interface Member {
  readonly name: string
  readonly content: Buffer | string
}

/** The part of tar-stream that is used here. It ships no types. */
interface Pack extends Pieces {
  entry(header: object, content: Buffer | string, written: (error?: Error) => void): void
  finalize(): void
  destroy(error: Error): void
}

/** A gzipped tarball of private files. One member is in memory at a time. */
export function tarball(members: AsyncIterable<Member>): Pieces {
  const pack = (createRequire(import.meta.url)('tar-stream') as { pack: () => Pack }).pack()
  const gzip = createGzip()
  async function fill(): Promise<void> {
    for await (const { name, content } of members)
      await new Promise<void>((resolve, reject) =>
        pack.entry({ name, mode: 0o600 }, content, error => (error ? reject(error) : resolve())),
      )
    pack.finalize()
  }
  fill().catch(error => pack.destroy(error))
  return Readable.from(pack, { objectMode: false })
    .on('error', error => gzip.destroy(error))
    .pipe(gzip)
}
