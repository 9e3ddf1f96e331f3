import { expect, test } from 'vitest'
import { printStatus } from '../../../report/status-text.ts'
import { runSchedule } from '../run.ts'
import { drawTrial } from '../simulate.ts'
import { shippedSpec } from '../spec.ts'
import { pair } from '../testing/pair.ts'
import { request } from './system.ts'

const trial = drawTrial({ spec: await shippedSpec(), setup: pair() }, 1)
const during = (kind, on, amount) => ({ at: 20_000, kind, on, amount, ms: 90_000 })
const change = { do: 'cib-attribute', section: 'crm_config', name: 'rack', value: '1' }

/** Returns what happens from 20 s until 110 s. If there is only one fault, a1 is asked for a change at 21 s. */
async function play(...faults) {
  const seen = { log: '' }
  function observe(world) {
    const [first] = world.machines
    const note = answer => Object.assign(seen, { answer, at: world.clock.now() })
    if (faults.length === 1) world.clock.at(21_000, () => request(world, first, 'node', change).then(note, note))
    world.clock.at(100_000, () => (seen.metrics = first.processes.get('node').daemon.metrics()))
    world.clock.at(49_000, async () => (seen.notes = (await request(world, first, 'node', { do: 'resources' })).notes))
    world.clock.at(38_000, async () => {
      seen.status = printStatus(await request(world, first, 'node', { do: 'status' }))
      seen.crmMon = (await request(world, first, 'node', { do: 'tool', tool: 'crm_mon', args: ['-1'] })).stdout
    })
  }
  const { violation } = await runSchedule({ ...trial, observe }, faults, line => {
    if (Number.parseFloat(line) >= 20 && Number.parseFloat(line) < 110) seen.log += `${line}\n`
  })
  expect(violation).toBeUndefined()
  return seen
}

test('slow disks delay the answer to a change, and nothing else', async () => {
  const { log, answer, at, metrics } = await play(during('disk-slow', ['a1', 'a2'], 10))
  expect([answer.done, at > 60_000]).toEqual([true, true])
  expect(log).toMatch(/took 20.0 s: the disk is slow/)
  expect(log).not.toMatch(/formed ring|no longer active/)
  expect(metrics).toMatch(/muster_save_duration_seconds_sum 40\./)
})

test.each(['disk-read-only', 'disk-hangs'])(
  'with %s on both nodes, a change is not confirmed and they go on',
  async kind => {
    const { log, answer, metrics } = await play(during(kind, ['a1', 'a2']))
    expect(answer.message).toMatch(/the disk of a\d is full or failing/)
    expect(log).not.toMatch(/formed ring|no longer active|exits/)
    expect(metrics).toContain('muster_disk_failing 1')
  },
)

test.each([
  ['disk-read-only', 'failing'],
  ['disk-hangs', 'failing'],
  ['disk-slow', 'slow'],
])('with %s on one node of a pair, a change is acknowledged with one copy', async (kind, condition) => {
  const { answer, at, metrics, notes } = await play(during(kind, ['a2'], 10))
  expect([answer.done, at < 24_000]).toEqual([true, true])
  expect(notes).toContain('A change of the CIB is acknowledged with only one copy, on the disk of a1')
  expect(metrics).toContain(`muster_disk_sick{node="a2",condition="${condition}"} 1`)
})

test.each(['disk-read-only', 'disk-hangs', 'disk-full'])(
  '%s is named within 30 s, although nothing is changed',
  async kind => {
    const { notes } = await play(during(kind, ['a2']), during(kind, ['a2']))
    expect(notes[0]).toMatch(/^The disk of a2 /)
  },
)

test('a failover does not wait for a hung disk', async () => {
  const { log } = await play(during('disk-hangs', ['a1']), { ...during('power-off', ['a2']), at: 21_000 })
  expect(log).toMatch(/ (2\d|3[0-4])\.\d+s a1: \[web is active/)
})

test('a slow plan costs no token', async () => {
  const { log, answer, status } = await play(during('plan-slow', ['a1', 'a2'], 10))
  expect(status).toMatch(/controller +LAGGING by \d\.\d s/)
  expect(answer.done).toBe(true)
  expect(log).toMatch(/planning took 10.0 s/)
  expect(log).not.toMatch(/formed ring/)
})

test('a plan that fails shows in the metrics and in crm_mon', async () => {
  const { metrics, crmMon } = await play(during('plan-throws', ['a1', 'a2']))
  expect(metrics).toContain('muster_plan_failing 1')
  expect(crmMon).toMatch(/is FAILING \*+\n {2}The plan has failed on this node/)
})

test('a node whose plan hangs halts after a minute', async () => {
  const { log } = await play(during('plan-hangs', ['a2']))
  expect(log).toMatch(/ 8[01]\.\d+s a2: halted: the controller makes no progress/)
})
