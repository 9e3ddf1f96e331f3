import { once } from 'node:events'
import { type FileHandle, mkdir, open, readdir, rm, stat, statfs } from 'node:fs/promises'
import path from 'node:path'
import { constants, createGzip, type Gzip } from 'node:zlib'
import { parseSegmentName, segmentName } from '../../trace/segments.ts'
import { countGarbage } from './heap.ts'

/** The files of one recording. All work runs in the thread pool. Calls must not overlap, and each rejects if the disk fails. */
export interface SegmentFiles {
  /** Ends the current segment, and creates the next. */
  readonly begin: (time: number) => Promise<void>
  readonly compress: (text: string) => Promise<void>
  /** Writes what was compressed, and returns the size of the segment. */
  readonly flush: (sync: boolean) => Promise<number>
  readonly end: () => Promise<void>
  /** Closes the segment after a failure. */
  readonly abandon: () => Promise<void>
}

interface Stored {
  readonly file: string
  bytes: number
}

interface Open extends Stored {
  readonly handle: FileHandle
  readonly gzip: Gzip
  readonly output: Buffer[]
}

/** The store leaves a twentieth of its disk free, within these bounds. */
const leftFree = { least: 16 * 2 ** 20, most: 2 ** 30 }
const inodesLeftFree = 64

/** The oldest segments are removed to keep the folder within `limit` bytes. */
export function segmentFiles(folder: string, limit: () => number): SegmentFiles {
  let finished: Stored[] | undefined
  let current: Open | undefined
  let number = 0

  async function list(): Promise<Stored[]> {
    const found: Stored[] = []
    for (const name of (await readdir(folder)).filter(parseSegmentName).sort()) {
      const file = path.join(folder, name)
      found.push({ file, bytes: (await stat(file)).size })
      number = Math.max(number, parseSegmentName(name)?.number ?? 0)
    }
    return found
  }

  async function makeSpace(bytes: number): Promise<void> {
    let total = (finished ?? []).reduce((sum, one) => sum + one.bytes, bytes + (current?.bytes ?? 0))
    while (total > limit()) {
      const oldest = finished?.shift()
      if (!oldest) throw new Error('the limit of the store is too small')
      await rm(oldest.file, { force: true })
      total -= oldest.bytes
    }
    const { bsize, blocks, bavail, files, ffree } = await statfs(folder)
    const wanted = Math.min(leftFree.most, Math.max(leftFree.least, (bsize * blocks) / 20))
    // A file system without a limit reports totals of 0.
    if ((blocks > 0 && bsize * bavail - bytes < wanted) || (files > 0 && ffree < inodesLeftFree))
      throw new Error('the disk is nearly full')
  }

  async function write(segment: Open, sync: boolean): Promise<number> {
    const bytes = Buffer.concat(segment.output.splice(0))
    await makeSpace(bytes.length)
    await segment.handle.appendFile(bytes)
    segment.bytes += bytes.length
    if (sync) await segment.handle.datasync()
    if (sync && (await segment.handle.stat()).nlink === 0) throw new Error('its file was removed')
    return segment.bytes
  }

  async function end(): Promise<void> {
    if (!current) return
    await once(current.gzip.end(), 'end')
    await write(current, true)
    await current.handle.close()
    finished?.push({ file: current.file, bytes: current.bytes })
    current = undefined
  }

  return {
    end,
    begin: async time => {
      await end()
      await mkdir(folder, { recursive: true, mode: 0o700 })
      finished ??= await list()
      await makeSpace(0)
      const file = path.join(folder, segmentName({ number: ++number, time }))
      const handle = await open(file, 'ax', 0o600)
      const output: Buffer[] = []
      current = { file, handle, output, bytes: 0, gzip: createGzip().on('data', chunk => output.push(chunk)) }
    },
    compress: async text => {
      await new Promise<unknown>(resolve => (current as Open).gzip.write(text, resolve))
      countGarbage(2 * text.length)
    },
    flush: async sync => {
      const segment = current as Open
      await new Promise<void>(resolve => segment.gzip.flush(constants.Z_SYNC_FLUSH, resolve))
      return await write(segment, sync)
    },
    abandon: async () => {
      const segment = current
      current = finished = undefined
      segment?.gzip.destroy()
      await segment?.handle.close()
      if (segment?.bytes === 0) await rm(segment.file, { force: true })
    },
  }
}
