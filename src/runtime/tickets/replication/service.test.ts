import { setImmediate } from 'node:timers/promises'
import { expect, test } from 'vitest'
import { readVerbatim } from '../../../formats/cib/verbatim.ts'
import type { Element } from '../../../formats/cib/xml.ts'
import type { Assembly } from '../../daemon/daemon.ts'
import { mismatchesIn } from './local-values.ts'
import { type ReplicationOptions, replicationService } from './service.ts'
import { readSettings, type Settings } from './settings.ts'

const parameters = '<instance_attributes id="s"><nvpair id="p" name="ip" value="old"/></instance_attributes>'
const text = `<cib><configuration><resources><primitive id="a">${parameters}</primitive></resources></configuration></cib>`
const root = readVerbatim(text, '').root as Element

const settingsOf = (line: string): Settings => readSettings(`ticket = shop\n${line}`, 'f', new Set(['shop']))

test.each([
  ['local a ip = old', []],
  ['local later ip = new', []],
  ['local a ip = new', [expect.stringContaining("f:2: local a ip differs from this site's CIB")]],
  ['local a ipp = new', ["f:2: local a ipp is not set in this site's CIB"]],
])('"%s" is compared with the CIB', (line, warnings) => {
  expect(mismatchesIn(root, settingsOf(line).get('shop')?.values ?? [])).toEqual(warnings)
})

test('a mismatch is logged once the cluster answers, and again at a reload', async () => {
  const logged: string[] = []
  let now = 0
  let tick = (): void => undefined
  let answers = false
  const after = (_: number, fire: () => void): (() => void) => {
    tick = fire
    return () => undefined
  }
  const daemon = { system: { clock: { now: () => now, after } }, log: (_: string, line: string) => logged.push(line) }
  const options = {
    self: 1,
    sites: () => new Map(),
    owners: () => new Map(),
    channel: { listen: () => undefined },
    cib: { read: () => (answers ? Promise.resolve(root) : Promise.reject(new Error('no node is running'))) },
    readSettings: () => settingsOf('local a ip = new'),
  }
  const service = replicationService(daemon as unknown as Assembly, options as unknown as ReplicationOptions)
  const warningsAfterAMinute = async (): Promise<number> => {
    now += 60_000
    tick()
    await setImmediate()
    return logged.length
  }
  expect(await warningsAfterAMinute()).toBe(0)
  answers = true
  expect(await warningsAfterAMinute()).toBe(1)
  expect(await warningsAfterAMinute()).toBe(1)
  await service.reload?.()
  expect(await warningsAfterAMinute()).toBe(2)
  expect(logged[0]).toMatch(/^warning: f:2: local a ip differs/)
})
