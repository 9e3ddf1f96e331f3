import { expect, test } from 'vitest'
import { diagnose } from '../diagnose/diagnosis.ts'
import { outageText } from './costs.ts'
import { History } from './history.ts'
import { accountOf } from './incidents.ts'
import { summaryOf } from './summary.ts'
import { lacksText, phasesText } from './words.ts'

/** The recording of a ring whose nodes all have traces from 0 to 60 s, unless `untraced` names them. */
function ring(recording, names, entries, { untraced = [], needsTicket = false } = {}) {
  const machines = names.map((name, i) => ({ key: name, id: i + 1, recording, name, kind: 'node' }))
  const traced = names.filter(one => !untraced.includes(one))
  const base = traced.flatMap(by => [
    { kind: 'traced', by, at: 0, until: 60_000, isStart: true, isStopped: false },
    { kind: 'quorum', by, at: 0, quorate: true },
    ...untraced.map(node => ({ kind: 'contact', by, node, at: 0, until: 60_000 })),
  ])
  const resources = [{ name: 'db', recording, isClone: false, isFenceDevice: false, needsTicket }]
  return { machines, resources, notes: [], entries: [...base, ...entries].map((one, index) => ({ ...one, index })) }
}

const role = (node, at, role) => ({
  kind: 'role',
  by: node,
  node,
  at,
  resource: 'db',
  instance: null,
  role,
  cause: 'action',
  checks: Array.from({ length: 120 }, (_, i) => at + 500 * i),
})
const action = (node, at, until, task) => [
  {
    kind: 'action',
    by: node,
    node,
    at,
    until,
    task,
    resource: 'db',
    reasons: [],
    result: 'done',
    text: `${task} of db: done`,
  },
  ...(task === 'stop' && until > at ? [role(node, at, 'stopping')] : []),
  role(node, until, task === 'stop' ? 'stopped' : 'started'),
]
const decision = (by, at) => ({
  kind: 'decision',
  by,
  at,
  verb: 'move',
  subject: 'db',
  why: 'a is in standby',
  text: 'decided to move db from a to b: a is in standby',
})
const stopped = [...action('a', 900, 1000, 'start'), decision('a', 29_900), ...action('a', 30_000, 31_000, 'stop')]

function told(...parts) {
  const account = accountOf(new History(parts))
  return account.outages.map(one => [outageText(account.history, one), lacksText(one.lacks)].filter(Boolean).join('; '))
}

test('a planned move that has not ended is an outage, but the shutdown of the cluster is none', () => {
  expect(told(ring('node', ['a', 'b'], stopped))).toEqual(['db was down for at least 29.0 s, until the traces end'])
  const shutdowns = ['a', 'b'].map(node => ({ kind: 'shutdown', by: node, node, at: 29_000 }))
  expect(told(ring('node', ['a', 'b'], [...stopped, ...shutdowns]))).toEqual([])
})

test('a stop of which only the result is known gives a lower bound', () => {
  const entries = [
    ...action('a', 1000, 1000, 'start'),
    ...action('a', 31_000, 31_000, 'stop'),
    ...action('b', 31_100, 32_000, 'start'),
  ]
  expect(told(ring('node', ['a', 'b'], entries, { untraced: ['a'] }))).toEqual([
    'db was down for at least 0.1 s, and moved from a to b; there is no trace of a',
  ])
})

test('the decision bounds a stop that its node has not recorded, and the command before it is named', () => {
  const entries = [
    ...action('a', 1000, 1000, 'start'),
    { kind: 'command', by: 'b', node: 'b', at: 29_900, text: 'move db to b' },
    decision('b', 29_900),
    { ...action('a', 31_000, 31_000, 'stop')[0], by: 'b', result: 'failed' },
    { ...role('a', 31_000, 'failed'), by: 'b' },
    { ...decision('b', 31_000), verb: 'recover' },
    ...action('b', 39_000, 39_900, 'start'),
  ]
  const account = accountOf(new History([ring('node', ['a', 'b'], entries, { untraced: ['a'] })]))
  expect(summaryOf(account, account.incidents[0]).headline).toMatch(
    /"move db to b".* db was down for at most 10\.0 s\.$/,
  )
})

test('a command that an earlier plan has answered is not blamed', () => {
  const headline = answered => {
    const command = { kind: 'command', by: 'b', node: 'b', at: 20_000, answered, text: 'attribute a rack' }
    const account = accountOf(new History([ring('node', ['a', 'b'], [command, ...stopped])]))
    return summaryOf(account, account.incidents[0]).headline
  }
  expect(headline(29_900)).toContain('attribute a rack')
  expect(headline(20_100)).toMatch(/^At 00:00:29 a was put in standby\./)
})

test('an incident is over when its last outage ends, although a disk stays slow', () => {
  const entries = [
    ...stopped,
    ...action('b', 31_100, 32_000, 'start'),
    { kind: 'slow-save', by: 'b', at: 30_000, until: 45_000 },
  ]
  const [answer] = diagnose([], {}, [], accountOf(new History([ring('node', ['a', 'b'], entries)]))).answers
  expect(answer.over[0].text).toMatch(/^Yes, as of 00:00:32\. db was down for at most 2\.0 s/)
})

test('a failed action does not prove that a resource was down before its stop', () => {
  const failed = code => [
    ...action('a', 900, 1000, 'start'),
    { ...action('a', 20_000, 20_000, 'monitor')[0], result: 'failed', code },
    { ...role('a', 20_000, 'failed'), since: 10_000 },
    ...action('a', 30_000, 31_000, 'stop'),
    ...action('a', 35_000, 36_000, 'start'),
  ]
  expect([1, 7].flatMap(code => told(ring('node', ['a'], failed(code))))).toEqual([
    'db was down for between 4.0 s and 26.0 s, and restarted on a',
    'db was down for between 15.0 s and 26.0 s, and restarted on a',
  ])
})

const ticket = (by, at, state) => ({ kind: 'ticket', by, at, ticket: 'shop', state })
const first = ring('node', ['a'], [ticket('a', 800, 'granted'), ticket('a', 29_800, 'revoked'), ...stopped], {
  needsTicket: true,
})
const second = ring('node:2', ['b'], [ticket('b', 35_000, 'granted'), ...action('b', 35_100, 36_000, 'start')], {
  needsTicket: true,
})

/** The members A and B, of which some have traces, and these leases. */
function members(traced, leases) {
  const machines = ['A', 'B'].map((name, i) => ({
    key: name,
    id: i + 1,
    recording: 'ticket.shop',
    name,
    kind: 'member',
  }))
  const entries = [
    ...traced.map(by => ({ kind: 'traced', by, at: 0, until: 60_000, isStart: true, isStopped: false })),
    ...leases.map(([by, at, until]) => ({
      kind: 'lease',
      by,
      at,
      renewed: until - 1000,
      until,
      ticket: 'shop',
      ending: 'relinquished',
    })),
  ]
  return { machines, resources: [], notes: [], entries }
}
const [ofFirst, ofSecond] = [
  ['A', 700, 29_700],
  ['B', 34_900, 60_000],
]

test('a resource that has lost its ticket may run at a site without traces', () => {
  const unknown = 'db was stopped on a, and the traces do not show where it ran afterwards'
  expect(told(first)).toEqual([`${unknown}; there is no trace of another site`])
  expect(told(first, members(['A'], [ofFirst]))).toEqual([`${unknown}; there is no trace of the nodes of site B`])
  expect(told(first, members(['A', 'B'], [ofFirst]))).toEqual(['db was down for at least 29.0 s, until the traces end'])
  expect(told(first, second, members(['A', 'B'], [ofFirst, ofSecond]))).toEqual([
    'db was down for between 4.1 s and 6.0 s, and moved from a to b',
  ])
})

test('the site that has taken a ticket over names the one without traces', () => {
  const { lacks } = accountOf(new History([second, members(['B'], [ofSecond])]))
  expect(lacksText(lacks)).toBe('there is no trace of the nodes of site A')
})

test('traces that begin after a node has failed do not date its failure', () => {
  const entries = [
    { kind: 'contact', by: 'b', node: 'a', at: 0, until: 0 },
    { ...role('a', 0, 'started'), by: 'b', cause: 'found' },
    { kind: 'lost', by: 'b', node: 'a', at: 3000, since: 0 },
    { kind: 'fencing', by: 'b', node: 'a', executor: 'b', at: 6000, means: 'device', isDone: true },
    { ...role('a', 6000, 'stopped'), by: 'b', cause: 'fenced' },
    ...action('b', 6100, 7000, 'start'),
  ]
  const part = ring('node', ['b'], entries)
  const machines = [...part.machines, { key: 'a', id: 2, recording: 'node', name: 'a', kind: 'node' }]
  const account = accountOf(new History([{ ...part, machines }]))
  expect(summaryOf(account, account.incidents[0]).headline).toBe(
    'At 00:00:00 a had already fallen silent. b fenced a, and db moved from a to b. db was down for an unknown time.',
  )
})

test('a resource may have failed unnoticed since its last check', () => {
  const entries = [...stopped, ...action('b', 31_100, 32_000, 'start')].map(one =>
    one.role === 'started' ? { ...one, checks: [one.at, one.at + 20_000] } : one,
  )
  expect(told(ring('node', ['a', 'b'], entries))).toEqual([
    'db was down for at most 2.0 s (up to 11.0 s if it had failed unnoticed), and moved from a to b',
  ])
})

/** At 29.9 s, `a` finds itself alone and without quorum. It last heard the others at 10 s. */
const alone = [
  ...['b', 'c'].map(node => ({ kind: 'lost', by: 'a', node, at: 29_900, since: 10_000 })),
  { kind: 'ring', by: 'a', at: 29_900, id: '1.9', members: ['a'], decided: 29_900 },
  { kind: 'quorum', by: 'a', at: 29_900, quorate: false },
]

test('an outage begins with the cut, of which the time until the new ring is detection', () => {
  const part = ring('node', ['a', 'b', 'c'], [...stopped, ...alone, ...action('b', 33_000, 34_000, 'start')])
  const [outage] = accountOf(new History([part])).outages
  expect(told(part)).toEqual(['db was down for at most 24.0 s, and moved from a to b'])
  expect(phasesText(outage)).toBe('detection 19.9 s, stop 1.1 s, start 3.0 s')
})

test('a node whose peers have failed is not cut off, and serves until its stop', () => {
  const part = ring('node', ['a', 'b', 'c'], [...stopped, ...alone, ...action('a', 50_000, 51_000, 'start')])
  const entries = part.entries.map(one => (one.kind === 'traced' && one.by !== 'a' ? { ...one, until: 10_000 } : one))
  expect(told({ ...part, entries })).toEqual([expect.stringContaining('at most 21.0 s, and restarted on a')])
})

test('the outage of a site that has lost contact with the other ticket members begins with that loss', () => {
  const part = members(['A', 'B'], [ofFirst, ofSecond])
  const unheard = { members: ['B'], since: 20_000, asked: 21_000 }
  const entries = part.entries.map(one =>
    one.by === 'A' && one.kind === 'lease' ? { ...one, ending: 'expired', unheard } : one,
  )
  expect(told(first, second, { ...part, entries })).toEqual(['db was down for at most 16.0 s, and moved from a to b'])
})
