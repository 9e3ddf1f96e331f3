import { mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { differenceOf, shiftedSegment } from '../../conformance/suites/explanations/shifted.ts'
import { simulateStores } from '../../conformance/suites/viewer/simulated.ts'
import { replayHistory } from '../cli/replay-history.ts'
import { clocksText } from './words.ts'

const folder = mkdtempSync(path.join(tmpdir(), 'muster-clocks-'))
afterAll(() => rmSync(folder, { recursive: true }))

let files: string[]
beforeAll(async () => {
  await simulateStores(folder, { nodes: 3, resources: 0, ms: 60_000, acts: [{ at: 30_000, kind: 'crash', node: 2 }] })
  const names = readdirSync(folder, { recursive: true }).filter(one => one.endsWith('.gz'))
  files = names.map(one => path.join(folder, one))
})

async function accountOf(node, ms) {
  const own = files.map(file => (file.startsWith(path.join(folder, node)) ? shiftedSegment(file, ms) : file))
  return (await replayHistory({ recordings: [{ name: 'node', files: own }] }, {})).account
}

test.each([
  ['1', 30_000, 'The clock of node-1 was 30.0 s ahead'],
  ['2', 3_600_000, 'The clock of node-2 was'],
  ['3', 2000, 'The clock of node-3 was 2.0 s ahead'],
])(
  'the clock of node %s, which is wrong by %i ms, is named and changes no duration or order',
  async (node, ms, text) => {
    const [right, wrong] = [await accountOf(node, 0), await accountOf(node, ms)]
    expect(right.outages).toHaveLength(1)
    expect(differenceOf(right, wrong)).toBeUndefined()
    expect([clocksText(right.history), clocksText(wrong.history)]).toEqual(['', expect.stringContaining(text)])
  },
)
