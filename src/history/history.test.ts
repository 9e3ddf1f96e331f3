import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { simulateStores } from '../../conformance/suites/viewer/simulated.ts'
import { withRecordings } from '../cli/conform/recordings.ts'
import { replayHistory } from '../cli/replay-history.ts'
import { diagnose } from '../diagnose/diagnosis.ts'
import { withTraces } from '../diagnose/facts/traced.ts'
import { tracksOf } from '../report/tracks/of-history.ts'
import { statusAt } from '../report/tracks/status.ts'
import { summaryOf } from './summary.ts'

const folder = mkdtempSync(path.join(tmpdir(), 'muster-history-'))
afterAll(() => rmSync(folder, { recursive: true }))

/** `web` begins on node-2. The second segment of each store begins at 600 s. */
const runs = {
  crash: { ms: 640_000, acts: [{ at: 620_000, kind: 'crash', node: 2 }] },
  split: { ms: 60_000, fencing: false, acts: [{ at: 30_000, kind: 'split', groups: [[1], [2, 3]] }] },
  twice: {
    ms: 70_000,
    acts: [
      { at: 30_000, kind: 'split', groups: [[1], [2], [3]] },
      { at: 40_000, kind: 'heal' },
      { at: 55_000, kind: 'crash', node: 3 },
    ],
  },
  idle: { ms: 40_000, acts: [] },
}
beforeAll(async () => {
  for (const [name, run] of Object.entries(runs))
    await simulateStores(path.join(folder, name), { nodes: 3, resources: 0, ...run })
})

async function accountOf(stores, options = {}) {
  const given = stores.map(one => path.join(folder, one))
  const { account, verdicts } = await withRecordings(given, String, stored => replayHistory(stored, options))
  expect(verdicts.map(one => one.judgement)).toEqual(['accepted'])
  expect(account.history.notes).toEqual([])
  return account
}

const sentencesOf = account => account.incidents.map(one => summaryOf(account, one).headline)

test('the start of a daemon is dated at the beginning of its trace', async () => {
  const starts = withTraces([], await accountOf(['idle'])).facts.filter(one => one.kind === 'started')
  expect(starts.map(one => one.at < 1000)).toEqual([true, true, true])
})

test('a healthy cluster has no incident', async () => {
  expect(await accountOf(['idle'])).toMatchObject({ incidents: [], outages: [] })
})

test.each([
  ['all traces', ['crash'], {}],
  ['the traces of the survivors', ['crash/1', 'crash/3'], {}],
  ['the trace of one survivor', ['crash/1'], {}],
  ['a window that begins while the resource runs', ['crash'], { since: 610_000 }],
])('an outage begins when its node falls silent, by %s', async (_, stores, options) => {
  const account = await accountOf(stores, options)
  expect(sentencesOf(account)).toEqual([
    expect.stringMatching(
      /^At 00:10:(18|19|20) node-2 fell silent.*\. node-\d fenced node-2, and web moved from node-2 to node-\d\. web was down for at most \d\.\d s \([^)]* if it had failed unnoticed\)\.$/,
    ),
  ])
  const [{ from, until, phases }] = account.outages
  expect(from).toBeGreaterThan(618_500)
  expect(from).toBeLessThanOrEqual(620_000)
  expect(phases.map(one => one.name)).toEqual(['detection', 'fencing', 'start'])
  expect([phases[0].from, phases[2].until]).toEqual([from, until])
})

test('a loss that has ended is not the cause of a later fencing', async () => {
  const sentences = sentencesOf(await accountOf(['twice']))
  expect(sentences.map(one => one.includes('fenced node-3'))).toEqual([false, true])
  expect(sentences[0]).not.toMatch(/(node-\d).* cut off from \1/)
})

test('each partition has a status of its own', async () => {
  const account = await accountOf(['split'])
  expect(sentencesOf(account)[0]).toMatch(/node-1 was cut off from node-2 and node-3\. node-1 lost quorum/)
  const { cluster } = tracksOf(account)
  const states = at => statusAt(cluster, at).map(({ quorate, nodes }) => [quorate, ...nodes.map(([, state]) => state)])
  expect(states(31_000)).toEqual([[true, 'online', 'online', 'online']])
  expect(states(50_000)).toEqual([
    [false, 'online', 'UNCLEAN', 'UNCLEAN'],
    [true, 'UNCLEAN', 'online', 'online'],
  ])
  expect(statusAt(cluster, 50_000).map(one => Object.fromEntries(one.resources).web)).toEqual([
    'started on node-2 (UNCLEAN)',
    'started on node-2',
  ])
})

test('the diagnosis leads with the traces, and prefers them to a log in another time zone', async () => {
  const account = await accountOf(['crash'])
  const [answer] = diagnose([], {}, [], account).answers
  expect(answer).toMatchObject({ kind: 'fencing', severity: 'fault', ended: true })
  expect(answer.over[0].text).toMatch(/web was down for .* \(detection .*, fencing .*, start .*\)/)
  const { facts } = withTraces([], account)
  const fenced = facts.find(one => one.kind === 'fenced')
  const logged = { ...fenced, at: fenced.at + 3_600_200, told: { file: 'muster.log', line: 1 } }
  const merged = withTraces([logged, { ...logged, kind: 'link-down' }], account).facts
  expect(merged.filter(one => one.told.file === 'muster.log').map(one => one.kind)).toEqual(['link-down'])
  expect(merged.find(one => one.kind === 'fenced').at).toBe(fenced.at + 3_600_000)
})
