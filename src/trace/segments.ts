/*
 * The layout of a trace store: `STATE/traces/RECORDING/NUMBER-TIME.jsonl.gz`. A recording belongs to one host: `node`, or a ticket. Each
 * segment is a compact trace that begins with a start or with the whole state, so it can be replayed alone.
 */
import { readdirSync } from 'node:fs'
import path from 'node:path'
import { constants, gunzipSync } from 'node:zlib'
import { longestLine } from './format.ts'

/** A period in milliseconds since 1970. */
export interface Window {
  readonly since?: number | undefined
  readonly until?: number | undefined
}

export interface SegmentName {
  readonly number: number
  /** When it was begun, by the system clock, rounded down to a second. */
  readonly time: number
}

export const storeFolder = (state: string): string => path.join(state, 'traces')

export function segmentName({ number, time }: SegmentName): string {
  return `${String(number).padStart(8, '0')}-${new Date(time).toISOString().replace(/[-:]|\.\d+/g, '')}.jsonl.gz`
}

export function parseSegmentName(file: string): SegmentName | undefined {
  const [, number, ...date] =
    /^(\d{8})-(\d{4})(\d\d)(\d\dT\d\d)(\d\d)(\d\dZ)\.jsonl\.gz$/.exec(path.basename(file)) ?? []
  const time = Date.parse(`${date.slice(0, 3).join('-')}:${date.slice(3).join(':')}`)
  return Number.isNaN(time) ? undefined : { number: Number(number), time }
}

/** The segments of one recording, oldest first. A folder that has been deleted has none. */
export function segmentsIn(folder: string): string[] {
  try {
    return readdirSync(folder)
      .filter(parseSegmentName)
      .sort()
      .map(name => path.join(folder, name))
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return []
    throw error
  }
}

/** Selects, from the sorted segments of one recording, those from the first to the last that may have events of the window. */
export function segmentsOver(segments: readonly string[], { since = 0, until = Infinity }: Window): string[] {
  const times = segments.map(file => parseSegmentName(file)?.time ?? 0)
  const overlaps = (time: number, i: number): boolean => {
    const next = times[i + 1] ?? Infinity
    return time <= until && (next + 1000 > since || next < time)
  }
  return segments.slice(Math.max(0, times.findIndex(overlaps)), times.findLastIndex(overlaps) + 1)
}

/** The limit on the text of a segment: a header, a large start, and the events. */
export const longestSegment: number = 4 * longestLine

/** The bytes with which every flush of the compressor ends. */
const flushMarker = Buffer.from([0, 0, 0xff, 0xff])
/** After a power loss, a block that did not reach the disk reads as zeros. */
const lostBlock = Buffer.alloc(512)

/** Decompresses a segment. One that is still being written, or was cut off, is read up to its last whole flush. Throws if it is damaged. */
export function segmentText(bytes: Buffer): Buffer {
  const options = { maxOutputLength: longestSegment, chunkSize: 1 << 18 }
  try {
    return gunzipSync(bytes, options)
  } catch (error) {
    const hole = bytes.indexOf(lostBlock)
    // A whole file ends with its checksum and its length. Zeros in place of data fail in other ways.
    const { code, message } = error as NodeJS.ErrnoException
    const endsInZeros = hole >= 0 || (bytes.at(-1) === 0 && !bytes.subarray(-4).some(Boolean))
    const isCut =
      code === 'Z_BUF_ERROR' ||
      endsInZeros ||
      (bytes.at(-1) === 0 && code === 'Z_DATA_ERROR' && !message.endsWith('data check'))
    if (!isCut) throw error
    const flushed = bytes.lastIndexOf(flushMarker, hole < 0 ? undefined : hole)
    if (flushed < 0) return Buffer.alloc(0)
    const whole = bytes.subarray(0, flushed + flushMarker.length)
    const text = gunzipSync(whole, { ...options, finishFlush: constants.Z_SYNC_FLUSH })
    return text.subarray(0, text.lastIndexOf(10) + 1)
  }
}
