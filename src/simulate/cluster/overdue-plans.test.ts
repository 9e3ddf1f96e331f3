import { expect, test } from 'vitest'
import { factsOf } from './cib.ts'
import { request } from './hosts/system.ts'
import { runSchedule } from './run.ts'
import type { Fault } from './schedule.ts'
import type { Setup } from './setup.ts'
import { shippedSpec } from './spec.ts'
import { keptRun } from './testing/kept-run.ts'
import type { Machine, World } from './world.ts'

const spec = await shippedSpec()
const kept = keptRun('hung-plan')
const grant: Fault = { at: 750, kind: 'grant', on: ['a1'], subject: 'shop', ms: 0 }
const cutOff: Fault = { at: 20_000, kind: 'partition', on: ['a1', 'a2'], ms: 60_000 }
/** It causes a plan, and moves nothing. */
const event: Fault = { at: 16_000, kind: 'cleanup', on: ['a1'], subject: 'shop', ms: 0 }
const hang = (...on: string[]): Fault => ({ at: 15_000, kind: 'plan-hangs', on, ms: 70_000 })

/** Returns the log, and the simulated second in which a text first appears in it after 15 s. */
async function play(
  faults: readonly Fault[],
  setup: Setup = kept.setup,
  observe: (world: World) => void = () => undefined,
): Promise<{ readonly log: string; readonly timeOf: (text: RegExp) => number }> {
  const lines: string[] = []
  const trial = { spec, setup, facts: setup.sites.map(factsOf), seed: kept.seed, observe }
  const { violation, excused } = await runSchedule(trial, faults, line => lines.push(line))
  expect([violation, excused]).toEqual([undefined, 0])
  const timeOf = (text: RegExp): number =>
    Number.parseFloat(lines.find(line => Number.parseFloat(line) >= 15 && text.test(line)) ?? '')
  return { log: lines.join('\n'), timeOf }
}

const stopped = /a\d: \[shop is no longer active/

test('a site whose plan hangs has stopped before the other one takes over', async () => {
  expect((await play(kept.shrunk)).log).toMatch(/b1: \[shop is active/)
})

test.each([
  ['the plan for the loss hangs on the node with the resource', [hang('a1')]],
  ['it hangs on the other node', [hang('a2')]],
  ['it hangs on both', [hang('a1', 'a2')]],
  ['an earlier plan hangs', [hang('a1', 'a2'), event]],
  ['each plan takes ten seconds', [{ ...hang('a1', 'a2'), kind: 'plan-slow', amount: 10 } as const, event]],
])('a lost lease takes effect within five seconds if %s', async (_, faults) => {
  const { timeOf } = await play([grant, ...faults, cutOff])
  expect(timeOf(stopped) - timeOf(/a1 booth: shop: not granted here/)).toBeLessThan(5)
})

test('so does the revocation of a grant without a lease, although it waits behind an earlier plan', async () => {
  const booth = kept.setup.booth as NonNullable<Setup['booth']>
  const tickets = booth.conf.tickets.map(one => ({ ...one, manual: true }))
  const setup = { ...kept.setup, booth: { ...booth, manual: true, bids: false, conf: { ...booth.conf, tickets } } }
  // boothd revokes like this, without waiting for the resources. The member itself must not repeat its grant.
  const revoke = (world: World): void => {
    const order = { do: 'resources-ticket', ticket: 'shop', granted: false } as const
    world.clock.at(
      30_000,
      () => void request(world, world.machines[0] as Machine, 'node', order).catch(() => undefined),
    )
  }
  const silent: Fault = { at: 14_000, kind: 'sigstop', unit: 'booth', on: ['a1'], ms: 60_000 }
  const { timeOf } = await play([grant, silent, hang('a1', 'a2'), event], setup, revoke)
  expect(timeOf(/the plan has failed/)).toBeGreaterThan(30)
  expect(timeOf(stopped)).toBeLessThan(35)
})

test('a slow plan is awaited while the lease lasts', async () => {
  const { log } = await play([grant, { ...hang('a1', 'a2'), kind: 'plan-slow', amount: 4 }, event])
  expect(log).toContain('planning took 4.0 s')
  expect(log).not.toContain('the plan has failed')
})

test('a site does not halt for a hung plan, since no daemon would be left to stop its resources', async () => {
  const booth = kept.setup.booth as NonNullable<Setup['booth']>
  const tickets = booth.conf.tickets.map(one => ({ ...one, expire: 100_000 }))
  const setup = { ...kept.setup, booth: { ...booth, conf: { ...booth.conf, tickets } } }
  const { log, timeOf } = await play([grant, hang('a1', 'a2'), event], setup)
  expect(timeOf(/the plan has failed: it has not ended in time/)).toBeGreaterThan(65)
  expect(log).not.toMatch(/halted|shop is no longer active/)
  expect(log).toContain('a plan has succeeded again')
})

test("the fallback's probe on one node leaves a resource that can migrate in doubt on the other", async () => {
  const migrates = '<meta_attributes id="d"><nvpair id="d-m" name="allow-migrate" value="true"/></meta_attributes>'
  const sites = kept.setup.sites.map(site => ({
    ...site,
    cib: site.cib.replace(/<primitive id="shop".*?>/, `$&${migrates}`),
  }))
  const restart: Fault = { at: 16_000, kind: 'sigterm', unit: 'node', on: ['a2'], ms: 5000 }
  const failing: Fault = { at: 20_000, kind: 'plan-throws', on: ['a1', 'a2'], ms: 10_000 }
  const { log } = await play([restart, failing, { ...grant, at: 100_000 }], { ...kept.setup, sites })
  expect(log).toMatch(/a\d: \[shop is active/)
})
