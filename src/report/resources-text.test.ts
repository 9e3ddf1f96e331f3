import { expect, test } from 'vitest'
import type { ResourcesStatus } from '../runtime/resources/status/status.ts'
import { failedOperationText, resourcesLine, resourcesText } from './resources-text.ts'

const trial = { agent: 'ocf:muster:Trial', on: [], doing: [], failures: [] }
const status: ResourcesStatus = {
  quorate: true,
  settled: true,
  ring: '1.11',
  tickets: {},
  notes: [],
  problems: [],
  waitsFor: [],
  epoch: 3,
  maintenance: false,
  fencing: true,
  nodes: [
    { name: 'alpha', is: 'online', attributes: {} },
    { name: 'beta', is: 'unclean', attributes: {} },
    { name: 'gamma', is: 'online', attributes: {} },
  ],
  resources: [
    { ...trial, name: 'power', agent: 'stonith:fence_muster', on: ['alpha'] },
    { ...trial, name: 'web', on: ['beta', 'gamma'] },
    { ...trial, name: 'shop' },
  ],
}

test('the page has the layout of crm_mon, including spaces', () => {
  expect(resourcesText(status).split('\n')).toEqual([
    'Ring 1.11: partition with quorum',
    '',
    'Node List:',
    '  * Online: [ alpha gamma ]',
    '  * UNCLEAN (to be fenced): [ beta ]',
    '',
    'Full List of Resources:',
    '  * power (stonith:fence_muster): Started alpha',
    '  * web (ocf:muster:Trial):       Started [ beta (UNCLEAN) gamma ]',
    '  * shop (ocf:muster:Trial):      Stopped',
    '',
  ])
})

test('the page lists pending actions, notes, failures and granted tickets', () => {
  const resources = [{ ...trial, name: 'web', on: ['alpha'], doing: ['stop on alpha'], failures: ['stop failed'] }]
  const text = resourcesText({
    ...status,
    quorate: false,
    settled: false,
    resources,
    tickets: { shop: 'granted' },
    notes: ['Why'],
  })
  expect(text).toMatch(/^Ring 1\.11: partition WITHOUT quorum, transition in progress\n/)
  expect(text).toContain('  * web (ocf:muster:Trial): Started alpha (stop on alpha)\n')
  expect(text).toContain('\n\nWhy\n\n')
  expect(text).toMatch(
    /\n\nFailed Resource Actions \(muster resource cleanup RESOURCE clears them\):\n {2}\* web: stop failed\n/,
  )
  expect(text).toMatch(/\n\nTickets:\n {2}\* shop: granted\n$/)
})

test('the one-line form gives the placement of every resource', () => {
  expect(resourcesLine(status)).toBe('quorate: power on alpha, web on beta gamma, shop stopped')
  expect(resourcesLine({ ...status, quorate: false, resources: [] })).toBe('not quorate: no resources')
})

test('clones and groups are nested, with roles and marks; agent output stays on one line', () => {
  const failure = { node: 'beta', operation: 'monitor', interval: 500, count: 2, at: null, result: 'monitor timed out' }
  const member = { ...trial, clone: 'db-clone', group: 'db', promotable: true } as const
  const text = resourcesText({
    ...status,
    nodes: [{ name: 'alpha', is: 'online', attributes: { note: 'a\nb', rack: '1' } }],
    resources: [
      {
        ...member,
        name: 'disk',
        on: ['alpha', 'beta', 'gamma'],
        promoted: ['alpha'],
        failedOn: ['beta'],
        unmanaged: true,
      },
      { ...member, name: 'sql', disabled: true, failedOperations: [{ ...failure, reason: 'no\x1b[2J' }] },
    ],
  })
  expect(text.split('\n').slice(6)).toEqual([
    '  * Clone Set: db-clone (promotable):',
    '    * Resource Group: db:',
    '      * disk (ocf:muster:Trial): Promoted alpha, Unpromoted gamma, FAILED beta (unmanaged)',
    '      * sql (ocf:muster:Trial):  Stopped (disabled)',
    ...['', 'Node Attributes:', '  * alpha: note="a\\nb" rack=1'],
    ...['', 'Failed Resource Actions (muster resource cleanup RESOURCE clears them):'],
    ...['  * sql: monitor timed out on beta (interval 0.5s, fail count 2): no\\x1b[2J', ''],
  ])
})

test('only a monitor without an interval is called a probe', () => {
  const failure = { node: 'alpha', count: 0, result: 'monitor failed with 1', reason: '' }
  expect(failedOperationText({ ...failure, interval: 0 })).toContain('(probe)')
  expect(failedOperationText({ ...failure, interval: 2_000 })).toContain('(interval 2s, fail count 0)')
})
