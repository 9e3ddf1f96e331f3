import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { manualTickets, resources } from '../../conformance/suites/traces/setups.ts'
import { simulateStores } from '../../conformance/suites/viewer/simulated.ts'
import { rec } from '../core/value.ts'
import { tracksOf } from '../report/tracks/of-history.ts'
import { copyCutShort, replayed, sentencesOf } from './testing/stores.ts'

const folder = mkdtempSync(path.join(tmpdir(), 'muster-kinds-'))
afterAll(() => rmSync(folder, { recursive: true }))

async function simulated(name, run) {
  await simulateStores(path.join(folder, name), { nodes: 3, resources: 0, ms: 60_000, ...run })
  return path.join(folder, name)
}
const crash = { at: 30_000, kind: 'crash', node: 2 }

test('the history goes on after a halt, and shows the failover that follows it', async () => {
  const halted = path.join(folder, 'halted')
  copyCutShort(await simulated('crash', { acts: [crash] }), halted, 2, 29_000, { kind: 'stop', error: 'no such slot' })
  const { account, verdicts } = await replayed([halted])
  expect(verdicts.map(one => one.judgement)).toEqual(['rejected'])
  expect(sentencesOf(account)).toEqual([
    expect.stringMatching(
      /node-2 halted \(no such slot\)\. node-\d fenced node-2, and web moved from node-2 to node-\d\. web was down for at most \d\.\d s \([^)]* if it had failed unnoticed\)\.$/,
    ),
  ])
})

test('a promotable clone is down until another instance is promoted, and a plain clone is not', async () => {
  const clone = (id, meta) =>
    `<clone id="${id}-clone">${meta}<primitive id="${id}" class="ocf" provider="muster" type="Trial"/></clone>`
  const promotable = '<meta_attributes id="m"><nvpair id="p" name="promotable" value="true"/></meta_attributes>'
  const more = clone('db', promotable) + clone('cache', '')
  const constraints = [2, 3]
    .map(id => `<rsc_location id="l${id}" rsc="db-clone" role="Promoted" node="node-${id}" score="${400 - 100 * id}"/>`)
    .join('')
  const run = await simulated('clones', { acts: [crash], setup: () => resources(true, { more, constraints }) })
  const [sentence] = sentencesOf((await replayed([run])).account)
  expect(sentence).toMatch(/db moved from node-2 to node-3\. .* db had no promoted instance for at most \d\.\d s/)
  expect(sentence).not.toContain('cache')
})

const manual = { nodes: 2, setup: () => manualTickets, recording: 'ticket.shop' }
const grant = (at, node) => ({ at, kind: 'tell', node, signal: rec({ kind: 'GrantTicket', immediate: true }) })

test('a manual ticket is owned until its revoke, which is no fault', async () => {
  const revoke = { at: 20_000, kind: 'tell', node: 1, signal: rec({ kind: 'RevokeTicket' }) }
  const run = await simulated('revoked', { ...manual, acts: [grant(5000, 1), revoke, grant(30_000, 2)] })
  const { account } = await replayed([run])
  expect(account.incidents).toEqual([])
  const { bars } = tracksOf(account).tracks.find(one => one.name === 'shop')
  expect(bars.map(({ from, label }) => [Math.round(from / 1000), label])).toEqual([
    [5, 'owned by site member 1'],
    [20, 'no owner'],
    [30, 'owned by site member 2'],
  ])
  expect(bars[2].until).toBe(account.history.until)
})

test('a manual ticket does not expire when its owner falls silent', async () => {
  const run = await simulated('forced', { ...manual, acts: [grant(5000, 1), { ...crash, node: 1 }, grant(40_000, 2)] })
  expect(sentencesOf((await replayed([run])).account)).toEqual([
    'Between 00:00:29 and 00:00:40 the ticket member member 1 fell silent. Site member 1 still had the manual ticket shop, and site member 2 took ticket shop over.',
  ])
})
