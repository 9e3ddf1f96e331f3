import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { readCibOrText } from '../../formats/cib/read-cib-or-text.ts'
import { looksLikeStatusPart } from '../../formats/cib/recognise.ts'
import { fenceHistoryText, resourcesText } from '../../report/resources-text.ts'
import { printStatus } from '../../report/status-text.ts'
import { failureText } from '../../runtime/resources/log/log-texts.ts'
import { troublesIn } from './status.ts'

function printed({ b = {}, db = {}, ...rest }) {
  return resourcesText({
    ...{ ring: '1.d', quorate: true, settled: true, waitsFor: [], notes: [], problems: [], tickets: {}, ...rest },
    nodes: [
      { name: 'a', is: 'online', attributes: {} },
      { name: 'b', is: 'online', attributes: {}, ...b },
    ],
    resources: [
      { name: 'pdu', agent: 'stonith:fence_apc', on: ['a'], failures: [], doing: [] },
      { name: 'db', agent: 'ocf:heartbeat:pgsql', on: ['a'], failures: [], doing: [], ...db },
    ],
  })
}
const found = text =>
  troublesIn([{ file: 'status', text }])
    .map(one => `${one.severity}: ${one.meaning} ${one.next}`)
    .join('\n')
const cloned = { clone: 'dbs', promotable: true, on: ['a', 'b'] }

test.each([
  [{}, /^$/],
  [{ db: { ...cloned, promoted: ['b'] }, b: { attributes: { 'master-db': '10' } } }, /^$/],
  [{ db: cloned }, /dbs.*promoted/],
  [{ quorate: false, b: { is: 'offline' } }, /^error: The partition of a has no quorum.*muster quorum/],
  [{ b: { is: 'unclean' }, db: { on: ['b'] } }, /^error: b is unclean/],
  [{ b: { is: 'offline' }, db: { on: ['b'] } }, /b is offline, but is still shown with db/],
  [{ b: { health: 'red' } }, /^(?:error|open): .*\bb\b.* red/i],
  [{ db: { on: ['a', 'b'], blocked: true } }, /multiple-active=block/],
  [{ b: { standbyOnFail: true } }, /^(?:error|open): b is in standby because an action failed/],
  [{ b: { is: 'standby' } }, /^note: b is in standby/],
  [{ db: { on: [], doing: ['start on b'] } }, /^open: db is still starting on b.*$/],
  [{ db: { on: [], disabled: true } }, /^note: Disabled/],
  [{ db: { failedOn: ['a'], blocked: true } }, /^error: db is blocked on a/],
  [{ db: { on: ['a', 'b'] } }, /^open: db is no clone/],
  [{ notes: ['Nothing is started or stopped: maintenance-mode is on'] }, /management is disabled/],
])("Muster's own status with %j", (parts, expected) => {
  expect(found(printed(parts))).toMatch(expected)
  expect(readCibOrText(printed(parts), 'status').diagnostics.filter(({ code }) => code === 'CB008')).toEqual([])
})

test('every failed operation that Muster prints is reported', async () => {
  const outcome = fc.record({
    task: fc.constantFrom('start', 'stop', 'monitor', 'promote'),
    status: fc.nat(4),
    code: fc.nat(9),
  })
  const details = fc.record({
    interval: fc.constantFrom(0, 900, 10_000),
    count: fc.constantFrom(0, 1, 1_000_000),
    at: fc.constantFrom(undefined, '2026-01-02T10:00:00.000Z'),
    reason: fc.constantFrom('', 'no disk (sdb)'),
  })
  const property = fc.property(outcome, details, (one, more) => {
    const text = found(printed({ db: { failedOperations: [{ node: 'b', result: failureText(one), ...more }] } }))
    expect(text).toMatch(/of db on b (?:failed|timed out)/)
    expect(text).toContain(more.reason)
  })
  await fc.assert(property, { seed: 57 })
})

const link = (link, up) => ({ node: 2, link, up, mtu: 1500, address: '10.0.0.2' })

test.each([
  [{}, /^note: Quorate: 2 of 2 .*\nnote: Node 2 is connected on every link.*$/],
  [{ links: [link(0, true), link(1, false)] }, /^error: Link 1 to node 2 is down; another .* muster status on node 2/],
  [{ quorate: false, totalVotes: 1, quorum: 2 }, /^error: No quorum.* muster quorum expected 1/],
  [{ quorate: false, totalVotes: 1 }, /^error: No quorum.*wait_for_all(?!.*quorum expected)/],
  [{ phase: 'Gather' }, /^open: The node is forming a ring/],
  [{ quorate: undefined, expectedVotes: undefined }, /^open: The node is forming a ring/],
  [{ satellites: { 101: 1, 102: null } }, /^open: These satellites have no parent: 102\./],
])('muster status with %j', (parts, expected) => {
  const text = printStatus({
    ...{ node: 1, uptime: 900, incarnation: 0, phase: 'Operational', ring: '1.d', members: [1, 2], counters: {} },
    ...{ quorate: true, expectedVotes: 2, totalVotes: 2, quorum: 1, links: [link(0, true)], ...parts },
  })
  expect(looksLikeStatusPart(text)).toBe(true)
  expect(found(text)).toMatch(expected)
})

test('every fencing in the history that Muster prints is reported with its result', async () => {
  const event = fc.record({
    target: fc.constantFrom('b', 'db-2.example.org'),
    action: fc.constantFrom('reboot', 'off'),
    origin: fc.constantFrom(null, 'c'),
    status: fc.constantFrom('success', 'failed', 'pending'),
    via: fc.constantFrom('device', 'watchdog', 'confirmation'),
  })
  const property = fc.property(event, one => {
    const at = one.status === 'pending' ? null : '2026-01-02T10:00:00.000Z'
    const text = fenceHistoryText([{ ...one, executor: 'a', at }])
    const success = `was fenced by ${one.via === 'watchdog' ? 'its watchdog' : 'a'} at ${at}, ${one.origin ? 'because' : 'as'}`
    const result = { success, failed: 'failed.', pending: 'is pending' }[one.status]
    expect(looksLikeStatusPart(text)).toBe(true)
    expect(found(text)).toContain(`${one.target} ${one.via === 'confirmation' ? 'was down' : result}`)
    expect(found(text)).not.toContain('stonith_admin')
  })
  await fc.assert(property, { seed: 57 })
  expect(found(fenceHistoryText([]))).toMatch(/^note: No node has been fenced/)
})
