import { expect, test } from 'vitest'
import { runSchedule } from './run.ts'
import { drawTrial } from './simulate.ts'
import { shippedSpec } from './spec.ts'
import { seedOf } from './testing/seeds.ts'

const spec = await shippedSpec()
const kill = { at: 20_000, kind: 'kill', unit: 'node', on: ['a3'], ms: 7000 }

const seed = seedOf(/^a1 a2 a3 with \w+, fenced by host-list$/)
const { setup } = drawTrial({ spec }, seed)

/** Three nodes whose only device has these parameters. */
async function play(parameters, ...faults) {
  const pairs = Object.entries(parameters).map(
    ([name, value]) => `<nvpair id="${name}" name="${name}" value="${value}"/>`,
  )
  const sites = setup.sites.map(site => ({
    ...site,
    cib: site.cib.replace(/(?=<nvpair id="host-list-)/, pairs.join('')),
  }))
  const lines = []
  const trial = drawTrial({ spec, setup: { ...setup, sites } }, seed)
  const { violation } = await runSchedule(trial, faults, line => lines.push(line))
  expect(violation).toBeUndefined()
  return lines.join('\n')
}

test.each(['kill', 'partition', 'sigstop'])('a node that returns from %s during a delay is spared', async kind => {
  const log = await play({ pcmk_delay_base: '10s' }, { ...kill, kind })
  expect(log).toContain('could not fence a3: it has returned')
  expect(log).not.toContain('a3: [is off]')
})

test('a node that returns between two tries of its device is spared', async () => {
  const failing = { at: 20_000, kind: 'fencing-fails', on: ['a1', 'a2'], ms: 8000 }
  const log = await play({ pcmk_reboot_retries: 20, pcmk_off_retries: 20 }, kill, failing)
  expect(log).toContain('could not fence a3: it has returned')
  expect(log).not.toContain('a3: [is off]')
})

test('a node that returns during a delay, and is lost again, is fenced', async () => {
  const log = await play({ pcmk_delay_base: '10s' }, kill, { ...kill, at: 30_000, ms: 40_000 })
  expect(log).toMatch(/could not fence a3: it has returned.*a3 is fenced/s)
})
