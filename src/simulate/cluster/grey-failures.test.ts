import { expect, test } from 'vitest'
import { resourcesStatus } from '../../runtime/resources/status/status.ts'
import { factsOf } from './cib.ts'
import { runSchedule } from './run.ts'
import type { Fault } from './schedule.ts'
import type { Setup } from './setup.ts'
import { shippedSpec } from './spec.ts'
import { keptRun } from './testing/kept-run.ts'
import { pair } from './testing/pair.ts'
import type { World } from './world.ts'

const spec = await shippedSpec()
const both = ['a1', 'a2']

/** Returns the log of a run that violates nothing. It includes the first node's notes after 30 s. */
async function play(setup: Setup, ...faults: Fault[]): Promise<string> {
  const lines: string[] = []
  const observe = ({ clock, machines }: World): void =>
    void clock.at(30_000, () => {
      const host = machines[0]?.processes.get('node')?.host
      lines.push(...((host && resourcesStatus(host.node, host.state())?.notes) ?? []))
    })
  const trial = { spec, setup, facts: setup.sites.map(factsOf), seed: 1, observe }
  const { violation, excused } = await runSchedule(trial, faults, line => lines.push(line))
  expect([violation, excused]).toEqual([undefined, 0])
  return lines.join('\n')
}

const throwing = (on: string[]): Fault => ({ at: 10_000, kind: 'plan-throws', on, ms: 45_000 })
const dies: Fault = { at: 11_000, kind: 'resource-dies', subject: 'address', on: both, ms: 0 }

test.each([
  [both, 'this node', 0],
  [['a2'], 'a2', 1],
])('a plan that throws on %j is reported, and delays a recovery', async (on, where, rings) => {
  const [, during = '', after] = (await play(pair(), throwing(on), dies)).split(/schedule: .*plan-throws/)
  expect(during.match(/a2: the plan has failed: TypeError/g)).toHaveLength(1)
  expect(during).toContain(`The plan has failed on ${where};`)
  expect(during.match(/a1: formed ring/g) ?? []).toHaveLength(rings)
  expect(during).not.toMatch(/plan failed|exits|is active\]|is off\]/)
  expect(after).toMatch(/a plan has succeeded again.*\[address is active\]/s)
})

test('the only node that cannot plan shuts down cleanly, and the other takes over', async () => {
  const log = await play(pair(), throwing(['a2']), {
    at: 11_000,
    kind: 'sigterm',
    unit: 'node',
    on: ['a2'],
    ms: 45_000,
  })
  expect(log).toMatch(/a2: \[web is no longer active\].*a1: \[web is active\].*end of plan-throws/s)
  expect(log).not.toContain('[is off]')
})

test.each(['stop', 'fence'])('a site that cannot plan gives up a ticket with loss-policy=%s', async lossPolicy => {
  const { setup } = keptRun('slow-notification')
  const sites = setup.sites.map(site => ({
    ...site,
    cib: site.cib.replace('policy="stop"', `policy="${lossPolicy}"`),
  }))
  const on = ['a1', 'a2', 'a3']
  const log = await play(
    { ...setup, sites, booth: { ...setup.booth, lossPolicy } },
    { at: 3000, kind: 'grant', on: ['a1'], subject: 'shop', ms: 0 },
    { ...throwing(on), ms: 60_000 },
    { at: 10_000, kind: 'partition', on, ms: 60_000 },
  )
  expect(log).toMatch(/a\d: \[shop is promoted\].*the plan has failed.*b1: \[shop is promoted\].*end of plan-throws/s)
})

test('a node logs the steps of its clock, which dates no failure of another node', async () => {
  const log = await play(
    pair(),
    { at: 5000, kind: 'clock-step', on: ['a2'], amount: 86_400, ms: 5000 },
    { at: 6000, kind: 'standby', on: ['a2'], ms: 2000 },
    dies,
  )
  expect(log.match(/\w+: the clock was .*/g)).toEqual(
    ['+', '-'].map(sign => `a2: the clock was stepped by ${sign}86400 s`),
  )
})
