import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { readFencingEntry } from './fencing-entry.ts'

const name = fc.stringMatching(/^n[\w.-]{0,12}$/)
const entry = fc.record({
  action: fc.constantFrom('reboot', 'turning off', 'unfencing'),
  target: name,
  result: fc.constantFrom('failed', 'successful'),
  reason: fc.constantFrom(undefined, 'No fence device', 'Timed out (after 20s)'),
  delegate: fc.oneof(name, fc.constantFrom('a human', undefined)),
  client: fc.constantFrom('stonith_admin', 'pacemaker-controld'),
  origin: name,
  time: fc.constantFrom('2026-01-02 10:00:00Z', '2026-01-02 10:00:00.123456 +01:00'),
})

test('the plain and the detailed form of an entry are read alike', async () => {
  const property = fc.property(entry, fc.constantFrom('', ' last'), (e, last) => {
    const [head, result] = [`${e.action} of ${e.target}`, e.result + (e.reason ? ` (${e.reason})` : '')]
    const by = e.delegate ? ` by ${e.delegate}` : ''
    const fields = `delegate=${e.delegate ?? ''}, client=${e.client}.7, origin=${e.origin}, completed='${e.time}'`
    expect(readFencingEntry(`${head}${by} for ${e.client}.7@${e.origin}${last} ${result} at ${e.time}`)).toMatchObject(
      e,
    )
    expect(readFencingEntry(`${head} ${result}: ${fields}`)).toMatchObject(e)
  })
  await fc.assert(property, { seed: 57 })
})
