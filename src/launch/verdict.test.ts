import { describe, expect, test } from 'vitest'
import type { Cluster } from '../../gen/cluster/messages.ts'
import type { Status } from '../runtime/control/event-log.ts'
import type { JournalEntry } from '../runtime/resources/agents/trial-journal.ts'
import { clusterOf } from '../runtime/resources/cluster.ts'
import type { ResourceStatus, ResourcesStatus } from '../runtime/resources/status/status.ts'
import { checkJournal } from './journal.ts'
import { checkRecovery, type RemainingFaults } from './recovery.ts'
import { verdictText } from './verdict.ts'

const pair = (name: string, value: string): string => `<nvpair id="${name}" name="${name}" value="${value}"/>`
const meta = (name: string, value: string): string =>
  `<meta_attributes id="meta">${pair(name, value)}</meta_attributes>`
const web = (inner = ''): string =>
  `<primitive id="web" class="ocf" provider="muster" type="Trial">${inner}</primitive>`
const clone = (inner = ''): string => `<clone id="webs">${inner}${web()}</clone>`

function configured(resource: string, property = ''): Cluster {
  const text = `<cib admin_epoch="0" epoch="1" num_updates="0" validate-with="pacemaker-3.0"><configuration>
    <crm_config><cluster_property_set id="options">${property}</cluster_property_set></crm_config><nodes/>
    <resources><primitive id="power" class="stonith" type="fence_muster"/>${resource}</resources><constraints/>
    </configuration></cib>`
  const members = ['a', 'b', 'c'].map((name, i) => ({ id: i + 1, name }))
  return clusterOf(text, 'cib.xml', members).cluster as Cluster
}

function on(node: string, more: Partial<JournalEntry> = {}): JournalEntry {
  return {
    time: 'noon',
    node,
    instance: 'web',
    action: 'start',
    process: node,
    exited: [],
    sharesState: false,
    ...more,
  }
}

describe("the agents' journal", () => {
  const twice = [on('a'), on('b')]
  const unique = clone(meta('globally-unique', 'true'))
  const ignored = '<operations><op id="stop" name="stop" interval="0" on-fail="ignore"/></operations>'
  test.each([
    ['two starts', web(), twice, 'violated'],
    ['a move', web(), [on('a'), on('a', { action: 'stop' }), on('b')], 'holds'],
    ['a killed node', web(), [on('a'), on('b', { exited: ['a'] })], 'holds'],
    ['a node that is killed too late', web(), [...twice, on('b', { action: 'stop', exited: ['a'] })], 'violated'],
    ['a clone', clone(), [...twice, on('c')], 'holds'],
    ['a clone above its limit', clone(meta('clone-max', '2')), [...twice, on('c')], 'violated'],
    ['unique instances', unique, [on('a', { instance: 'web:0' }), on('a', { instance: 'web:1' })], 'holds'],
    ['a unique instance twice', unique, twice.map(one => ({ ...one, instance: 'web:0' })), 'violated'],
    ['a resource that needs no fencing', web(meta('requires', 'quorum')), twice, 'unchecked'],
    ['an ignored stop failure', web(ignored), twice, 'unchecked'],
    ['another agent', web().replace('Trial', 'Other'), [], 'unchecked'],
  ])('with %s', (_, resource, entries, verdict) => {
    expect(checkJournal(entries, configured(resource).cib).verdict).toBe(verdict)
  })

  test('reports an overlap without fencing, but does not fail', () => {
    expect(checkJournal(twice, configured(web(), pair('stonith-enabled', 'false')).cib)).toMatchObject({
      verdict: 'unchecked',
      unchecked: ['web was active on a and b at noon, which can happen because fencing is disabled'],
    })
  })
})

describe('the recovery', () => {
  function recovery(
    rings: number[][],
    faults: Partial<RemainingFaults>,
    resource?: string,
    active: string[] = [],
    status: Partial<ResourceStatus> = {},
  ): string {
    const statuses = rings.flatMap(members =>
      members.map(node => ({ node, members, phase: 'Operational', ring: `${members}`, quorate: members.length > 1 })),
    ) as unknown as Status[]
    const resources = [{ name: 'web', agent: 'ocf:muster:Trial', on: active, doing: [], failures: [], ...status }]
    const view = { settled: true, notes: [], resources } as unknown as ResourcesStatus
    const result = checkRecovery(
      { running: rings.flat(), groups: [], oneway: [], ...faults },
      { statuses, resources: new Map(rings.flat().map(id => [id, view])) },
      resource === undefined ? undefined : { cluster: configured(resource), active: active.map(node => on(node)) },
    )
    return verdictText('recovery', result.recovery)
  }

  test('needs one ring for each partition', () => {
    const rings = [[1, 2], [3]]
    expect(recovery(rings, {})).toContain('violated\n  the ring of 1 2 3 has not formed')
    expect(recovery(rings, { groups: [[3]] })).toContain('holds')
    expect(recovery(rings, { oneway: [{ from: 1, to: 3 }] })).toContain('unchecked')
  })

  test.each([
    ['holds', web(), ['a'], {}],
    ['holds', web(meta('target-role', 'Stopped')), [], {}],
    ['holds', clone(), ['a', 'b'], {}],
    ['violated\n  web has 0 of 1', web(), [], {}],
    ['violated\n  web has 1 of 2', clone(), ['a'], {}],
    ['violated\n  web is active on no node, but the status has it on a', web(), [], { on: ['a'] }],
    ['unchecked', web(), [], { failures: ['start failed'] }],
    ['unchecked', web(), [], { doing: ['start on a'] }],
  ])('of resources on two of three nodes gives %j', (expected, resource, active, status) => {
    expect(recovery([[1, 2]], {}, resource, active, status)).toContain(expected)
  })

  test('expects no resources without quorum', () => {
    expect(recovery([[1]], {}, web())).toContain('not checked: no partition has quorum')
  })
})
