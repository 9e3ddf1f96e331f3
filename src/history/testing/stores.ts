import { cpSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { gunzipSync, gzipSync } from 'node:zlib'
import { withRecordings } from '../../cli/conform/recordings.ts'
import { type HistoryOptions, type Replayed, replayHistory } from '../../cli/replay-history.ts'
import { Excerpt } from '../../report/excerpt.ts'
import type { Account } from '../incidents.ts'
import { summaryOf } from '../summary.ts'

/** Replays the stores in these folders, as `muster show` does. */
export async function replayed(folders: readonly string[], options: HistoryOptions = {}): Promise<Replayed<Excerpt>> {
  const result = await withRecordings(folders, String, stored =>
    replayHistory(stored, options, () => new Excerpt(options)),
  )
  if (typeof result !== 'object') throw new Error(`the stores were not replayed: ${result}`)
  return result
}

export function sentencesOf(account: Account): string[] {
  return account.incidents.map(one => summaryOf(account, one).headline)
}

/** Copies a simulated run, in which the one segment of a node then ends at `until`. `last` may replace the input of its next event. */
export function copyCutShort(run: string, copy: string, node: number, until: number, last?: object): void {
  cpSync(run, copy, { recursive: true })
  const store = path.join(copy, String(node), 'node')
  const file = path.join(store, readdirSync(store)[0] as string)
  const lines = gunzipSync(readFileSync(file)).toString().trim().split('\n')
  const end = lines.findIndex(line => JSON.parse(line).time > until)
  const { index, time } = JSON.parse(lines[end] as string)
  const added = last ? [JSON.stringify({ node, index, time, input: last })] : []
  writeFileSync(file, gzipSync(`${[...lines.slice(0, end), ...added].join('\n')}\n`))
}
