import { deflateRawSync, inflateRawSync } from 'node:zlib'
import { logLine } from '../formats/corosync-log.ts'
import type { LoggedLine } from './lines.ts'

/** The limits on the number of non-empty lines, and on their compressed size. */
const most = { lines: 5_000_000, bytes: 2 ** 30 }
/** The approximate number of characters that are compressed at a time. */
const blockSize = 2 ** 16

type Row = readonly [text: string, number: number, times: number, flags: number]

/** Yields the lines in reverse order. They are buffered in compressed form, since objects take some fifty times the memory. */
export async function* reversed(batches: AsyncIterable<readonly LoggedLine[]>): AsyncGenerator<LoggedLine[]> {
  const blocks: Uint8Array[] = []
  let open: LoggedLine[] = []
  let [size, lines, bytes] = [0, 0, 0]
  for await (const batch of batches)
    for (const line of batch) {
      open.push(line)
      size += line.text.length + 20
      if (line.text !== '') lines++
      if (lines > most.lines || bytes > most.bytes)
        throw new RangeError('it has the newest line first, and is too long to reverse: omit -r, or use tac')
      if (size < blockSize) continue
      // A copy, since zlib returns a view of a larger buffer.
      const block = new Uint8Array(deflateRawSync(JSON.stringify(open.map(rowOf)), { level: 1 }))
      blocks.push(block)
      bytes += block.length
      open = []
      size = 0
    }
  yield open.reverse()
  for (let block = blocks.pop(); block; block = blocks.pop())
    yield (JSON.parse(inflateRawSync(block).toString()) as Row[]).map(lineOf).reverse()
}

function rowOf({ text, number, times = 1, cut, open, gap, short, found }: LoggedLine): Row {
  return [text, number, times, (cut ? 1 : 0) | (open ? 2 : 0) | (gap ? 4 : 0) | (short ? 8 : 0) | (found ? 16 : 0)]
}

function lineOf([text, number, times, flags]: Row): LoggedLine {
  const has = (flag: number) => (flags & flag) !== 0
  const found = has(16) ? logLine(text) : undefined
  return { text, number, cut: has(1), open: has(2), times, found, gap: has(4), short: has(8) }
}
