import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { resourcesText } from '../../report/resources-text.ts'
import { seed, usually } from '../../testing/random.ts'
import { notJoinedText } from '../resources/status/state-text.ts'
import { type Observed, overviewOf } from './overview.ts'

const names = ['alpha', 'beta', 'gamma']
const some = fc.subarray(names)
const flag = fc.constantFrom(undefined, undefined, true)
const states = fc.constantFrom('online', 'online', 'standby', 'maintenance', 'leaving', 'offline', 'unclean', 'pending')
const resource = fc
  .record({ on: some, above: some, failed: some, promotable: flag, disabled: flag, blocked: flag, unmanaged: flag })
  .map(({ above, failed, ...one }) => ({
    ...one,
    name: 'web',
    agent: 'ocf:muster:Trial',
    promoted: one.promotable && one.on.filter(node => above.includes(node)),
    failedOn: one.on.filter(node => failed.length === 1 && failed.includes(node)),
    doing: [],
    failures: [],
  }))
const stopped = { name: 'web', on: [], doing: [], failures: [] }
const ring = { ring: '1.d', members: [1, 2, 3], quorate: true, totalVotes: 3, expectedVotes: 3, phase: 'Operational' }

function observed(web, nodes: readonly string[], status = {}, notes: readonly string[] = []): Observed {
  return {
    status: { node: 1, incarnation: 0, uptime: 1, counters: {}, ...ring, ...status },
    nameOf: id => names[id - 1],
    addresses: new Map(),
    resources: {
      ...{ quorate: true, settled: true, ring: '1.d', waitsFor: [], epoch: 1, tickets: {}, notes, problems: [] },
      nodes: names.map((name, i) => ({ name, is: nodes[i], attributes: {} })),
      resources: [web],
    },
    fencings: [],
    events: [],
  }
}

function cellsOf(given: Observed, title: string, column: string) {
  const { columns, rows } = overviewOf(given).tables.find(one => one.title === title)
  return rows.map(row => row[columns.indexOf(column)])
}

const nodes = fc.tuple(states, states, states)
const runs = { seed, numRuns: usually(200) }

test('the page shows a resource as `muster resource status` does, and in green only on nodes that are there', async () => {
  await fc.assert(
    fc.property(resource, nodes, (web, nodes) => {
      const given = observed(web, nodes)
      const [[{ text, tone }], [remarks]] = ['State', 'Remarks'].map(one => cellsOf(given, 'Resources', one))
      const [, printed] = /web \(\S+\): +(.*)/.exec(resourcesText(given.resources))
      expect(`${text}${remarks && ` (${remarks})`}`.replaceAll('\n', ', ')).toBe(printed)
      if (/UNCLEAN|OFFLINE|FAILED|Stopped|blocked/.test(printed)) expect(tone).not.toBe('good')
    }),
    runs,
  )
})

test('while a ring is forming, the page shows neither votes nor anything in green', async () => {
  const forming = fc.constantFrom({ phase: 'Gather' }, { synchronising: { ring: '1.e', members: [1] } })
  await fc.assert(
    fc.property(resource, nodes, forming, (web, nodes, status) => {
      expect(JSON.stringify(overviewOf(observed(web, nodes, status)))).not.toMatch(/votes|Quorate|"good"/)
    }),
    runs,
  )
  expect(overviewOf(observed(stopped, [])).summary).toContain('3 of 3 votes')
})

test('a node that has not joined shows the states as unknown', () => {
  const given = observed(stopped, ['unclean', 'unclean', 'unclean'], {}, [notJoinedText])
  const cells = ['Nodes', 'Resources'].flatMap(title => cellsOf(given, title, 'State'))
  expect(cells).toEqual(Array(4).fill({ text: 'unknown', tone: 'quiet' }))
})
