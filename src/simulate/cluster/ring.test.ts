import { expect, test } from 'vitest'
import { runSchedule } from './run.ts'
import type { Fault } from './schedule.ts'
import type { SiteSetup } from './setup.ts'
import { drawTrial } from './simulate.ts'
import { shippedSpec } from './spec.ts'

const spec = await shippedSpec()

/** Injects these faults into the first drawn pair of nodes that fits, and returns the log. */
async function play(fits: (site: SiteSetup) => unknown, ...faults: Fault[]): Promise<string> {
  for (let seed = 1; ; seed++) {
    const trial = drawTrial({ spec }, seed)
    const [site, ...others] = trial.setup.sites
    if (site?.conf.nodes.length !== 2 || others.length > 0 || trial.setup.satellites || !fits(site)) continue
    const lines: string[] = []
    const { violation } = await runSchedule(trial, faults, line => lines.push(line))
    expect(violation, `seed ${seed}`).toBeUndefined()
    return lines.join('\n')
  }
}

const both = ['a1', 'a2']
const after = (log: string, fault: string): string => log.slice(log.indexOf(`schedule: ${fault}`))

test('an encrypted ring survives the failure of a link, the same way each time', async () => {
  const down: Fault = { at: 20_000, kind: 'link-down', amount: 0, on: ['a2'], ms: 20_000 }
  const run = (): Promise<string> => play(({ conf }) => conf.knet && conf.totem.encrypted, down)
  const log = await run()
  expect(after(log, 'link-down')).toMatch(/a1: link 0 to node 2 is down.*a1: link 0 to node 2 is up/s)
  expect(after(log, 'link-down')).not.toContain('formed ring')
  expect(await run()).toBe(log)
})

test('a reload that prefers the other link forms no new ring', async () => {
  const log = await play(site => site.conf.knet && site.otherConf, { at: 20_000, kind: 'reload', on: both, ms: 0 })
  expect(after(log, 'reload').match(/the configuration was reloaded/g)).toHaveLength(2)
  expect(after(log, 'reload')).not.toContain('formed ring')
})

test('a quorum device lets one half of a split pair continue', async () => {
  const split: Fault = { at: 20_000, kind: 'partition', on: ['a2'], ms: 50_000 }
  const log = await play(({ conf }) => conf.quorum.device, split)
  const during = after(log, 'partition').split('end of partition')[0] ?? ''
  expect(new Set(during.match(/a\d is fenced/g)).size).toBe(1)
})

test('without the quorum device, a survivor fences nobody', async () => {
  const away: Fault = { at: 10_000, kind: 'device-unreachable', on: both, ms: 60_000 }
  const loss: Fault = { at: 20_000, kind: 'power-off', on: ['a2'], ms: 50_000 }
  const log = await play(({ conf, cib }) => conf.quorum.device && !cib.includes('suicide'), away, loss)
  const during = after(log, 'power-off').split('end of')[0]
  expect(during).toContain('a1: not quorate')
  expect(during).not.toContain('a2 is fenced')
})
