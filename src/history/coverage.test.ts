import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { simulateStores } from '../../conformance/suites/viewer/simulated.ts'
import { pageOf } from '../cli/show-replay.ts'
import { diagnose } from '../diagnose/diagnosis.ts'
import { reportDiagnosis } from '../diagnose/report/text.ts'
import { tracksOf } from '../report/tracks/of-history.ts'
import { statusAt } from '../report/tracks/status.ts'
import { copyCutShort, replayed, sentencesOf } from './testing/stores.ts'

const folder = mkdtempSync(path.join(tmpdir(), 'muster-coverage-'))
afterAll(() => rmSync(folder, { recursive: true }))

/** `web` begins on node-2, and the fence device on node-1. */
const runs = {
  crash: { ms: 60_000, acts: [{ at: 30_000, kind: 'crash', node: 2 }] },
  cut: { ms: 60_000, acts: [{ at: 30_000, kind: 'split', groups: [[2], [1, 3]] }] },
  spare: { ms: 60_000, acts: [{ at: 30_000, kind: 'crash', node: 1 }] },
  alone: { ms: 60_000, fencing: false, acts: [{ at: 30_000, kind: 'split', groups: [[1], [2, 3]] }] },
  idle: { ms: 40_000, acts: [] },
}
const at = name => path.join(folder, name)
beforeAll(async () => {
  for (const [name, run] of Object.entries(runs)) await simulateStores(at(name), { nodes: 3, resources: 0, ...run })
  copyCutShort(at('cut'), at('truncated'), 2, 25_000)
  copyCutShort(at('idle'), at('short'), 2, 25_000)
})

const accountOf = async (stores, options) => (await replayed(stores.map(at), options)).account
const textOf = account => reportDiagnosis(diagnose([], {}, [], account), false)

test.each([
  [
    'before the ring has lost the node',
    35_000,
    /^At \S+ node-2 fell silent\. web had not started again when the traces end, [45]\.\d s after node-2 fell silent\.$/,
  ],
  ['before the start has ended', -20, /fenced node-2\. web had not started again when the traces end, \d\.\d s after/],
  ['before the fencing has ended', -55, /crash\)\. web had not started again when the traces end, \d\.\d s after/],
])('an outage lasts at the end of a window that ends %s', async (_, time, sentence) => {
  const [whole] = (await accountOf(['crash'])).outages
  const account = await accountOf(['crash'], { until: time > 0 ? time : whole.until + time })
  expect(sentencesOf(account)).toEqual([expect.stringMatching(sentence)])
  expect(account.outages[0].phases[0].name).toBe('detection')
})

test('a window that begins inside an incident changes neither its times nor its rings', async () => {
  const [whole, late] = [await accountOf(['crash']), await accountOf(['crash'], { since: 35_000 })]
  expect(sentencesOf(late)).toEqual(sentencesOf(whole))
  const [own, all] = [late, whole].map(one => tracksOf(one))
  expect(own.from).toBe(whole.incidents[0].from)
  expect(statusAt(own.cluster, 35_500)).toEqual(statusAt(all.cluster, 35_500))
})

test('a window that begins after an incident leaves it out', async () => {
  const account = await accountOf(['crash'], { since: 50_000 })
  expect([account.incidents, tracksOf(account).from]).toEqual([[], 50_000])
  expect(diagnose([], {}, [], account).answers).toEqual([])
})

test.each([
  [['cut/1', 'cut/3'], 'there is no trace of node-2'],
  [['truncated'], 'the trace of node-2 ends at 00:00:24'],
])('the outage of a node without a whole trace has an upper bound, in %s', async (stores, lack) => {
  const account = await accountOf(stores)
  expect(sentencesOf(account)[0]).toMatch(/was down for at most \d\.\d s \([^)]* if it had failed unnoticed\)\.$/)
  expect(textOf(account)).not.toMatch(/power loss/)
  expect(textOf(account)).toContain(`Do:    Add the missing traces if they exist: ${lack}.`)
})

test('whole traces name the end of a trace, and give a bound because a resource may outlive its daemon', async () => {
  const text = textOf(await accountOf(['crash']))
  expect(text).toMatch(
    /was down for at most \d\.\d s \(up to 3\d\.\d s if it had failed unnoticed\)\. .*The trace of node-2 ends without a stop/s,
  )
  expect(text).not.toMatch(/at least|missing/)
})

test('a minority does not know what became of the resources of the others', async () => {
  const account = await accountOf(['alone/1'])
  expect(sentencesOf(account)[0]).toMatch(
    /\. web was last seen on node-2, and the traces do not show where it ran afterwards\.$/,
  )
  expect(textOf(account)).toContain('there is no trace of node-2 and node-3')
  expect(textOf(account)).toContain('Over:  The traces do not tell.')
  expect(tracksOf(account).incidents[0].outages[0].slice(1, 3)).toEqual(['node-2 → unknown', 'an unknown time'])
})

test('the first screen names a missing trace, although nothing has failed', async () => {
  const replay = await replayed([at('idle/1'), at('idle/3')])
  expect(textOf(replay.account)).toMatch(/^What: {2}No incident .* in these records, but there is no trace of node-2\./)
  expect(pageOf('', replay)).toMatch(/<p id="verdict">.* But there is no trace of node-2\.<\/p>/)
  expect((await accountOf(['idle'])).lacks).toEqual([])
  expect((await accountOf(['short'])).incidents).toEqual([])
})

test('the move of a fence device is no outage and no recovery', async () => {
  const replay = await replayed([at('spare')])
  expect(tracksOf(replay.account).incidents.map(one => one.severity)).toEqual(['fault'])
  expect(textOf(replay.account)).not.toMatch(/(?<!fence device )power was started|Over:.*power/)
  expect(pageOf('', replay)).toMatch(/What:<\/b>.*No resource was down.*Why:<\/b>.*Over:<\/b>/)
})
