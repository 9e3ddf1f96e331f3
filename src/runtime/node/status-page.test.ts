import { expect, test } from 'vitest'
import { realClock } from '../host/clock.ts'
import { type Observed, overviewOf } from './overview.ts'
import { recentEvents, statusPage } from './status-page.ts'

const ringOnly: Observed = {
  status: { node: 1, incarnation: 0, uptime: 1, counters: {}, ring: '1.5', members: [1], quorate: false },
  nameOf: id => `n${id}`,
  addresses: new Map([1, 2].map(id => [id, `10.0.0.${id}`])),
  resources: undefined,
  fencings: [],
  events: [],
}

test('a node without a CIB shows its ring, and no empty table', () => {
  const { summary, tables } = overviewOf(ringOnly)
  expect(summary).toEqual([{ text: 'No quorum', tone: 'bad' }, 'ring 1.5'])
  expect(tables.map(one => one.rows)).toEqual([
    [
      ['n1', { text: 'member', tone: 'good' }, '10.0.0.1'],
      ['n2', { text: 'absent', tone: 'bad' }, '10.0.0.2'],
    ],
  ])
})

test('the overview is served once the node has started', () => {
  const bodies = [undefined, overviewOf(ringOnly)].map(found => statusPage(() => found)['/overview.json']?.body())
  expect(bodies).toEqual([undefined, expect.stringContaining('"title":"n1"')])
})

test('recent events are bounded, and leave out what agents print', () => {
  let logged = 0
  const { log, events } = recentEvents(() => logged++, realClock)
  for (let i = 0; i < 150; i++) log('resource', `${i} ${'x'.repeat(1000)}`)
  log('agent', 'output')
  log('fencing', 'power could not fence beta: --password=hunter2 was refused')
  expect([logged, events().length, events()[0]?.text.length]).toEqual([152, 100, 500])
  expect(JSON.stringify(events())).not.toMatch(/output|hunter2/)
})

test('the log keeps its severities', () => {
  const lines: unknown[] = []
  recentEvents((...line) => lines.push(line), realClock).log('fencing', 'failed', 'error')
  expect(lines).toEqual([['fencing', 'failed', 'error']])
})
