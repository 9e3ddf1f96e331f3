import { expect, test } from 'vitest'
import { runSchedule } from './run.ts'
import { namesIn } from './setup.ts'
import { drawTrial } from './simulate.ts'
import { shippedSpec } from './spec.ts'
import { mutant } from './testing/play.ts'

const spec = await shippedSpec()

function firstTrial(fits) {
  let seed = 1
  while (!fits(drawTrial({ spec }, seed).setup)) seed++
  return drawTrial({ spec }, seed)
}

/** Injects these faults into the first drawn setup that fits. The first site gets the ticket. */
async function play(fits, ...faults) {
  const trial = firstTrial(fits)
  const grant = trial.setup.booth ? [{ at: 3000, kind: 'grant', on: ['a1'], subject: 'shop', ms: 0 }] : []
  const lines = []
  const { violation, excused } = await runSchedule(trial, [...grant, ...faults], line => lines.push(line))
  expect([violation, excused]).toEqual([undefined, 0])
  return lines.join('\n')
}

const sites =
  (wanted = {}, nodes = 1) =>
  ({ booth, sites }) =>
    booth?.dependents.get('shop') === 'Started' &&
    booth.lossPolicy === 'stop' &&
    sites[0].conf.nodes.length === nodes &&
    Object.entries({ floating: false, manual: false, replicated: false, ...wanted }).every(([k, v]) => booth[k] === v)
const command = (at, kind, on) => ({ at, kind, on: [on], subject: 'shop', ms: 0 })
const signal = (at, kind, unit, on, ms?) => ({ at, kind, unit, on: [on], ...(ms && { ms }) })
const failsOver = /a1: \[shop is active\].*b\d: \[shop is active\]/s

test('a site that missed a revoke takes over after the next grant', async () => {
  const missed = [signal(10_000, 'kill', 'booth', 'b1', 5000), command(11_000, 'revoke', 'a1')]
  const dies = { at: 70_000, kind: 'power-off', on: ['a1'] }
  const log = await play(sites(), ...missed, command(60_000, 'grant', 'a1'), dies)
  expect(log).toMatch(failsOver)
})

test.each([
  ['was down', signal(20_000, 'kill', 'booth', 'b1', 100_000)],
  ['was cut off', { at: 20_000, kind: 'partition', on: ['b1'], ms: 100_000 }],
])('a site that %s during a grant takes over from an owner that has died meanwhile', async (_, absence) => {
  const dies = { at: 70_000, kind: 'power-off', on: ['a1'] }
  const log = await play(sites(), command(11_000, 'revoke', 'a1'), absence, command(25_000, 'grant', 'a1'), dies)
  expect(log).toMatch(/(a1: \[shop is active\].*){2}b1: \[shop is active\].*end of power-off/s)
})

test.each([[1], [3]])(
  'after a shutdown of one of %i nodes in maintenance mode, the site keeps the ticket without its member',
  async nodes => {
    const maintenance = { at: 10_000, kind: 'maintenance', action: 'cluster', on: ['a1'], ms: 80_000 }
    const stops = [signal(12_000, 'sigterm', 'node', 'a1', 70_000), signal(20_000, 'sigterm', 'booth', 'a1', 70_000)]
    const log = await play(sites({ measures: true }, nodes), maintenance, ...stops)
    expect(log).not.toMatch(failsOver)
    expect(log).toMatch(/10.0.1.1 holds it.*a1: \[booth exits\].*end of maintenance.*the hold has ended/s)
  },
)

test('a site that loses its power in maintenance mode holds the ticket until the operator confirms that it is off', async () => {
  const maintenance = { at: 10_000, kind: 'maintenance', action: 'cluster', on: ['a1'] }
  const log = await play(sites({ measures: true }), maintenance, { at: 20_000, kind: 'power-off', on: ['a1'] })
  expect(log).toMatch(/holds it.*confirm on b1: .*HoldEnded.*b\d: \[shop is active\]/s)
})

test('the floating member of the other site knows of a hold after it has moved', async () => {
  const maintenance = { at: 30_000, kind: 'maintenance', action: 'cluster', on: ['a1'], ms: 300_000 }
  const [away, cut] = [
    signal(20_000, 'kill', 'booth', 'arbitrator', 25_000),
    { at: 40_000, kind: 'partition', on: ['a1'], ms: 280_000 },
  ]
  const log = await play(sites({ floating: true }), away, maintenance, cut, signal(50_000, 'kill', 'booth', 'b1', 500))
  expect(log).toMatch(/end of kill booth on b1.*b\d booth: shop: 10.0.1.1 holds it/s)
  expect(log).not.toMatch(failsOver)
})

test('an owner that boots without its node lets the other site take over', async () => {
  const reboot = { at: 10_000, kind: 'power-off', on: ['a1'], ms: 1000 }
  const log = await play(sites(), reboot, signal(10_001, 'kill', 'node', 'a1'))
  expect(log).toMatch(/the cluster does not answer.*b\d: \[shop is active\].*end of kill node/s)
})

test('an owner whose cluster stays shut down releases the ticket, and keeps it through a short restart', async () => {
  expect(await play(sites(), signal(10_000, 'sigterm', 'node', 'a1'))).toMatch(failsOver)
  expect(await play(sites(), signal(10_000, 'sigterm', 'node', 'a1', 3000))).not.toMatch(failsOver)
})

test('a failover during a restart starts the replicated resource', async () => {
  const slow = { at: 10_000, kind: 'agent-slow', action: 'stop', on: ['a1'], ms: 20_000 }
  const dies = { at: 19_000, kind: 'power-off', on: ['a1'] }
  const log = await play(sites({ replicated: true }), slow, command(15_000, 'restart', 'a1'), dies)
  expect(log).toMatch(failsOver)
})

test('a replacement of the CIB keeps the manual grant of a floating member that is down', async () => {
  const maintenance = { at: 10_000, kind: 'maintenance', action: 'cluster', on: ['a1'], ms: 20_000 }
  const restarts = ['booth', 'node'].map(unit => signal(12_000, 'sigterm', unit, 'a1', 5000))
  const log = await play(sites({ floating: true, manual: true }), maintenance, ...restarts)
  expect(log).toMatch(/end of maintenance.*a1 booth: shop: granted here/s)
})

test('drained parents adopt the satellites when the last other parent dies', async () => {
  const fits = ({ satellites, sites }) => satellites?.remotes > 0 && sites[0].conf.nodes.length === 3
  const drains = ['a1', 'a2'].map(name => ({ at: 10_000, kind: 'move-satellites', action: 'drain', on: [name] }))
  const log = await play(fits, ...drains, signal(15_000, 'kill', 'node', 'a3'))
  expect(log).toMatch(/schedule: kill.*adopted satellite 1001/s)
  expect(log).not.toMatch(/s\d: \[is off\]/)
})

test('a bid waits for a site whose floating member was deleted, if the arbitrator has lost its state', async () => {
  const deleted = { at: 15_000, kind: 'replace', action: 'delete', subject: 'member', on: ['a1'], ms: 0 }
  const bid = { ...command(8000, 'bid', 'b1'), amount: 2 }
  const cut = { at: 12_000, kind: 'partition', on: ['b1'], ms: 20_000 }
  const wiped = signal(20_000, 'state-lost', 'booth', 'arbitrator', 500)
  const log = await play(sites({ floating: true, bids: true }), bid, cut, deleted, wiped)
  expect(log).toMatch(/arbitrator booth: shop: this member has no state, so it waits for an answer from 10.0.1.1,/)
  expect(log).not.toMatch(failsOver)
})

test('a resource that outlives the lease is reported, even where an overlap would be excused', async () => {
  const fits = ({ booth, sites }) => booth?.measures === false && !booth.manual && sites[0].cib.includes('id="mail"')
  const trial = firstTrial(
    setup => fits(setup) && /operations-meta_attributes-timeout"[^>]*60s/.test(setup.sites[0].cib),
  )
  const on = namesIn(trial.setup.sites[0])
  const faults = [
    command(3000, 'grant', 'a1'),
    { at: 9000, kind: 'agent-hangs', action: 'start', subject: 'mail', on, ms: 5000 },
    { at: 10_000, kind: 'restart', subject: 'mail', on: ['a1'], ms: 0 },
    { at: 12_000, kind: 'partition', on, ms: 80_000 },
  ]
  const waiting = await mutant('Controller', 'underWay() and mayRunWithoutTicket(replica.cluster.cib)', 'false')
  expect((await runSchedule(trial, faults)).violation).toBeUndefined()
  expect((await runSchedule({ ...trial, spec: waiting }, faults)).violation?.property).toBe('stopsWithoutTicket')
})

test('a manual ticket moves after a restart of the member that owns it', async () => {
  const moves = [command(20_000, 'revoke', 'a1'), command(40_000, 'grant', 'b1')]
  const log = await play(sites({ manual: true }), signal(10_000, 'sigterm', 'booth', 'a1', 1000), ...moves)
  expect(log).toMatch(failsOver)
})
