import type { Named, NodeId } from '../../../src/core/machine.ts'
import { rec } from '../../../src/core/value.ts'
import type { LogTally } from './listen.ts'
import { heardOf, type LogItem, type NodeLogs } from './source.ts'

/** A line of the merged logs. `seq` is the highest ring sequence that its node had logged up to this line. */
export type MergedItem = LogItem & { readonly node: NodeId; readonly seq: number }

/** The signal that the monitor receives where lines are missing. */
export const gap = rec({ kind: 'LogGap' }) as Named

interface Reading {
  readonly node: NodeId
  readonly items: AsyncGenerator<LogItem[]>
  batch: readonly LogItem[]
  next: number
  seq: number
  ended: boolean
}

/**
 * Merges the logs of all nodes, preserving the order of each. Clocks may differ, but ring sequences increase on every node, so
 * the log with the lowest ring sequence is read next. The messages about one ring thus end up together, and only one batch of
 * each log is held in memory.
 */
export async function* merged(all: readonly NodeLogs[], tally: (of: LogTally) => void): AsyncGenerator<MergedItem[]> {
  const readings: Reading[] = all.map(logs => ({
    node: logs.node,
    items: itemsOf(logs, tally),
    batch: [],
    next: 0,
    seq: -1,
    ended: false,
  }))
  for (;;) {
    const [first, second] = readings.filter(one => !one.ended).sort((a, b) => a.seq - b.seq)
    if (!first) return
    if (first.next >= first.batch.length) {
      const { done, value } = await first.items.next()
      first.ended = done === true
      first.batch = value ?? []
      first.next = 0
    }
    const taken: MergedItem[] = []
    while (first.next < first.batch.length && first.seq <= (second?.seq ?? Number.POSITIVE_INFINITY)) {
      const item = first.batch[first.next++] as LogItem
      if ('signal' in item) first.seq = Math.max(first.seq, sequenceIn(item.signal))
      taken.push({ ...item, node: first.node, seq: first.seq })
    }
    yield taken
  }
}

/** Each log begins with a gap, because earlier lines may be missing. */
async function* itemsOf({ texts }: NodeLogs, tally: (of: LogTally) => void): AsyncGenerator<LogItem[]> {
  for (const text of texts) {
    yield [{ signal: gap, line: 1, column: 1, said: 'the log begins', file: text.file }]
    yield* heardOf(text, tally)
  }
}

function sequenceIn(signal: Named): number {
  const { ring, seq } = signal as Named & { ring?: { seq: number }; seq?: number }
  if (signal.kind === 'LogStored') return seq ?? -1
  return signal.kind === 'LogLoaded' || signal.kind === 'LogFormed' ? (ring?.seq ?? -1) : -1
}
