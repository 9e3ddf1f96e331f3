import { expect, test } from 'vitest'
import { factsOf } from './cib.ts'
import { runSchedule } from './run.ts'
import type { Fault } from './schedule.ts'
import { shippedSpec } from './spec.ts'
import { keptRun } from './testing/kept-run.ts'

const spec = await shippedSpec()
const all = ['a1', 'a2', 'a3']

/** The first site has a clone with notifications on its three nodes. It is cut off, and its fence device fails. */
async function play(role: 'Started' | 'Promoted', more: readonly Fault[]): Promise<string> {
  const { setup: kept, seed } = keptRun('slow-notification')
  const sites = kept.sites.map(site => ({
    ...site,
    cib: site.cib
      .replace('loss-policy="stop"', 'loss-policy="fence"')
      .replace('rsc-role="Promoted"', `rsc-role="${role}"`)
      .replace('name="clone-max" value="1"', 'name="clone-max" value="3"'),
  }))
  const booth = { ...kept.booth, dependents: new Map([['shop', role]]), lossPolicy: 'fence' }
  const faults: Fault[] = [
    { at: 3000, kind: 'grant', on: ['a1'], subject: 'shop', ms: 0 },
    { at: 10_000, kind: 'fencing-fails', on: all, ms: 60_000 },
    { at: 10_000, kind: 'partition', on: all, ms: 60_000 },
    ...more,
  ]
  const lines: string[] = []
  const trial = { spec, setup: { ...kept, sites, booth }, facts: sites.map(factsOf), seed }
  const { violation, excused } = await runSchedule(trial, faults, line => lines.push(line))
  expect(lines.some(line => line.includes('b1: [shop is promoted]'))).toBe(true)
  return violation?.text ?? (excused > 0 ? 'two sites' : 'one site')
}

const failedStop: Fault[] = [
  { at: 11_000, kind: 'agent-fails', action: 'stop', subject: 'worker', on: all, ms: 59_000 },
  { at: 11_000, kind: 'agent-fails', action: 'monitor', subject: 'worker', on: all, ms: 12_000 },
]

test.each([
  ['Started', 'nothing else', []],
  ['Promoted', 'nothing else', []],
  ['Started', 'a lost node', [{ at: 12_000, kind: 'power-off', on: ['a3'], ms: 58_000 }]],
  ['Started', 'the failed stop of another resource', failedStop],
  ['Promoted', 'a failed demotion', [{ at: 12_000, kind: 'agent-fails', action: 'demote', on: all, ms: 58_000 }]],
] as const)('nodes that cannot be fenced give up the role %s in time, beside %s', async (role, _, more) => {
  expect(await play(role, more)).toBe('one site')
})

test.each(['stop', 'fence'])(
  'loss-policy=%s reaches an instance that a probe without an agent has hidden',
  async lossPolicy => {
    const { setup: kept, seed } = keptRun('slow-notification')
    const sites = kept.sites.map(site => ({
      ...site,
      cib: site.cib.replace('loss-policy="stop"', `loss-policy="${lossPolicy}"`),
    }))
    const faults: Fault[] = [
      { at: 3000, kind: 'grant', on: ['a1'], subject: 'shop', ms: 0 },
      { at: 10_000, kind: 'agent-missing', action: 'probe', subject: 'shop', on: all, ms: 70_000 },
      { at: 11_000, kind: 'cleanup', subject: 'shop', on: ['a1'], ms: 0 },
      { at: 15_000, kind: 'partition', on: all, ms: 60_000 },
      { at: 85_000, kind: 'cleanup', subject: 'shop', on: ['a1'], ms: 0 },
    ]
    const lines: string[] = []
    const trial = {
      spec,
      setup: { ...kept, sites, booth: { ...kept.booth, lossPolicy } },
      facts: sites.map(factsOf),
      seed,
    }
    const { violation, excused } = await runSchedule(trial, faults, line => lines.push(line))
    expect([violation, excused]).toEqual([undefined, 0])
    expect(lines.join('\n')).toMatch(/not installed.*b1: \[shop is promoted\]/is)
  },
)
