import { expect, test } from 'vitest'
import { random } from '../../core/random.ts'
import { replaceFile } from '../../runtime/host/file-work.ts'
import { createDisk } from './hosts/disk.ts'
import { type Run, runSchedule } from './run.ts'
import {
  circumstanceKinds,
  dailyKinds,
  delayKinds,
  type Fault,
  foundingKinds,
  kinds,
  lifeCycleKinds,
  markKinds,
  memberKinds,
  planKinds,
  registryKinds,
  replicationKinds,
  ringKinds,
  satelliteKinds,
  speedKinds,
  storageKinds,
  textKinds,
  troubleKinds,
} from './schedule.ts'
import type { Setup } from './setup.ts'
import { counterexample, drawTrial } from './simulate.ts'
import { shippedSpec } from './spec.ts'
import { pair } from './testing/pair.ts'

const spec = await shippedSpec()

async function play(setup: Setup, ...faults: Fault[]): Promise<Run & { readonly log: string }> {
  const lines: string[] = []
  const run = await runSchedule(drawTrial({ spec, setup }, 1), faults, line => lines.push(line))
  return { ...run, log: lines.join('\n') }
}

const kill: Fault = { at: 15_000, kind: 'kill', unit: 'node', on: ['a2'] }

test('a killed node is fenced before its resource starts elsewhere, the same way each time', async () => {
  const run = await play(pair(), kill)
  expect(run.violation).toBeUndefined()
  expect(run.log).toMatch(/a2: \[web is active\].*a2: \[is off\].*a1: \[web is active\]/s)
  expect(await play(pair(), kill)).toEqual(run)
})

test.each([
  ['once', { fencing: false }],
  ['reallyOff', { wired: false }],
  ['recovers', { hosts: 'a1' }],
])('%s is violated with %j', async (property, flaw) => {
  expect((await play(pair(flaw), kill)).violation?.property).toBe(property)
})

test('a node with a damaged state file rejoins unaided', async () => {
  const { violation, log } = await play(pair(), { ...kill, kind: 'state-torn', ms: 100 })
  expect(violation).toBeUndefined()
  expect(log).toMatch(/kept_2\.damaged.*a2: formed ring \S+ with 1 2/s)
})

test('an epoch that is lost with its only copy can be edited again', async () => {
  const edit = (at: number): Fault => ({ at, kind: 'conditional-edit', on: ['a1'], ms: 0 })
  const away: Fault = { at: 10_000, kind: 'sigterm', unit: 'node', on: ['a2'], ms: 20_000 }
  const restored: Fault = { at: 25_000, kind: 'state-stale', unit: 'node', on: ['a1'], amount: 10, ms: 500 }
  const { violation, log } = await play(pair(), away, edit(20_000), restored, edit(50_000))
  expect(violation).toBeUndefined()
  expect(log.match(/at epoch 0 on a1: \{"done":true/g)).toHaveLength(2)
})

test('a cleanup during the first run of a monitor does not block the transition', async () => {
  const slow: Fault = { at: 0, kind: 'agent-slow', action: 'monitor', subject: 'address', on: ['a1', 'a2'], ms: 6000 }
  const cleanup: Fault = { at: 6000, kind: 'cleanup', subject: 'address', on: ['a1'], ms: 0 }
  expect((await play(pair(), slow, cleanup)).violation).toBeUndefined()
})

test('satellites are adopted again after all parents have restarted', async () => {
  const setup = { ...pair(), satellites: { count: 3, groupSize: 3, speakEvery: 500, preferring: false } }
  const { violation, log } = await play(setup, { ...kill, at: 5000, on: ['a1', 'a2'], ms: 100 })
  expect(violation).toBeUndefined()
  expect(log).toMatch(/adopted satellite 1001.*schedule: kill.*adopted satellite 1001/s)
})

test('a schedule is shrunk to the fault that matters', async () => {
  const harmless: Fault = { at: 5000, kind: 'clock-step', on: ['a1'], amount: 30, ms: 1000 }
  const trial = { ...drawTrial({ spec, setup: pair({ fencing: false }) }, 1), faults: [harmless, kill] }
  const found = await counterexample(trial, await runSchedule(trial, trial.faults))
  expect(found).toMatchObject({ drawn: 2, faults: [{ kind: 'kill' }], violation: { property: 'once' } })
})

test('seeds draw every size of cluster and every kind of fault', () => {
  const trials = Array.from({ length: 600 }, (_, seed) => drawTrial({ spec }, seed))
  expect(new Set(trials.flatMap(one => one.faults.map(fault => fault.kind)))).toEqual(
    new Set([
      ...kinds,
      ...circumstanceKinds,
      ...dailyKinds,
      ...foundingKinds,
      ...speedKinds,
      ...delayKinds,
      ...markKinds,
      ...memberKinds,
      ...planKinds,
      ...ringKinds,
      ...registryKinds,
      ...replicationKinds,
      ...satelliteKinds,
      ...storageKinds,
      ...textKinds,
      ...troubleKinds,
      ...lifeCycleKinds,
    ]),
  )
  expect(new Set(trials.map(one => one.setup.sites[0]?.conf.nodes.length))).toEqual(new Set([1, 2, 3, 4, 5]))
  expect(new Set(trials.map(one => one.setup.sites.length))).toEqual(new Set([1, 2]))
})

test('a power loss after a failed fsync leaves the old file or the new one', () => {
  const outcomes = Array.from({ length: 30 }, (_, seed) => {
    let failing = false
    const disk = createDisk(random(seed), () => 0, { full: () => false, fsyncFails: () => failing })
    replaceFile(disk, '/state', 'old')
    failing = true
    expect(() => replaceFile(disk, '/state', 'new')).toThrow('EIO')
    disk.losePower()
    return disk.read('/state')
  })
  expect(new Set(outcomes)).toEqual(new Set(['old', 'new']))
})
