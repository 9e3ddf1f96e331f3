import { describe, expect, test } from 'vitest'
import type { ControllerState } from '../../../../gen/cluster/controller.ts'
import type { Job, NodeHistory } from '../../../../gen/cluster/outcomes.ts'
import { emptyHistory, withAgentResult as ended, withPendingOperation } from '../../../../gen/cluster/outcomes.ts'
import { asFenced, asLost, asOnline } from '../../../../gen/cluster/peers.ts'
import type { NodeEntry } from '../../../../gen/policy/cib.ts'
import type { Node, NodeState } from '../../../core/stack.ts'
import { List, mapOf, rec, setOf, type Value } from '../../../core/value.ts'
import { resourcesText } from '../../../report/resources-text.ts'
import { cib, clusterIn, job, meta, trial } from '../testing/cib.ts'
import { resourcesStatus } from './status.ts'

const machines = ['Other', 'Controller', 'FenceScheduler'].map(name => ({ name, receives: [], hears: [], timers: [] }))
const node = { self: 1, stack: { name: 'S', machines } } as unknown as Node
const { cib: read, ...rest } = clusterIn(cib(`${trial('web')}${trial('shop')}`))
const [alpha, beta] = read.nodes.items as [NodeEntry, NodeEntry]

/** The outcome of an operation, with an exit code and a status. */
const ending = (own: NodeHistory, what: Job, code = 0, status = 0) =>
  ended(own, what, rec({ status, code, at: 60 }) as never, true)

function statusOf(nodes: readonly NodeEntry[], more: object = {}, state: object = {}, scheduler?: object) {
  const cluster = rec({ ...rest, cib: rec({ ...read, ...more, nodes: new List(nodes) }) })
  const controller = {
    phase: 'Acting',
    replica: { cluster },
    ring: rec({ rep: 1, seq: 17 }),
    stale: false,
    waits: false,
    unheard: setOf([]),
    steps: mapOf([]),
    members: setOf([1, 2]),
    attributes: mapOf([]),
    reports: mapOf([[1, rec({ rebooting: mapOf([]), since: 0 })]] as const),
    locks: mapOf([]),
    fenced: setOf([]),
    refusals: new List([]),
    dissenter: null,
    vacant: new Map(),
    planFailed: false,
    unableToPlan: setOf([]),
    own: emptyHistory,
    ...state,
  }
  const found = resourcesStatus(node, [{}, controller as unknown as ControllerState, scheduler] as unknown as NodeState)
  if (!found) throw new Error('no status')
  return found
}
const of = (name: string, ...nodes: readonly NodeEntry[]) => statusOf(nodes).resources.find(one => one.name === name)

test('a node without a controller has no resource status', () => {
  expect(resourcesStatus({ ...node, stack: { name: 'S', machines: [] } }, [] as unknown as NodeState)).toBeUndefined()
})

test('the status shows a standby by on-fail, and a block by multiple-active', () => {
  const monitor = '<operations><op id="m" name="monitor" interval="1s" on-fail="standby"/></operations>'
  const { resources } = clusterIn(cib(trial('web', monitor + meta({ 'multiple-active': 'block' })))).cib
  const runs = ending(emptyHistory, job('web', 'start'))
  const failed = ending(runs, job('web', 'monitor', { interval: 1_000 }), 7)
  const text = (a: NodeHistory, b: NodeHistory) =>
    resourcesText(statusOf([asOnline(alpha, a), asOnline(beta, b)], { resources }))
  expect(text(emptyHistory, failed)).toContain('Online: [ alpha ]\n  * Standby after a failure: [ beta ]')
  expect(text(runs, runs)).toMatch(/Online: \[ alpha beta \].*Started \[ alpha beta \] \(blocked\)/s)
})

describe('a resource', () => {
  const runs = ending(emptyHistory, job('web', 'start'))
  test('runs where it was started, or found', () => {
    const probed = ending(emptyHistory, job('web', 'monitor', { expected: 7 }), 7)
    expect(of('web', asOnline(alpha, runs), asOnline(beta, probed))).toEqual({
      name: 'web',
      agent: 'ocf:muster:Trial',
      on: ['alpha'],
      doing: [],
      failures: [],
    })
    const found = ending(emptyHistory, job('web', 'monitor', { expected: 7 }), 0)
    expect(of('web', alpha, asOnline(beta, found))?.on).toEqual(['beta'])
    expect(of('shop', asOnline(alpha, runs), beta)?.on).toEqual([])
  })
  test('may still run where its stop is pending', () => {
    const stopping = of('web', asOnline(alpha, withPendingOperation(runs, job('web', 'stop'))), beta)
    expect(stopping).toMatchObject({ on: ['alpha'], doing: ['stop on alpha'] })
    expect(of('web', asOnline(alpha, ending(runs, job('web', 'stop'))), beta)).toMatchObject({ on: [], doing: [] })
  })
  test('is blocked after a failed stop without fencing, but not after a failed monitor', () => {
    const unfenced =
      '<cluster_property_set id="o"><nvpair id="f" name="stonith-enabled" value="false"/></cluster_property_set>'
    const { settings } = clusterIn(cib('').replace('<crm_config/>', `<crm_config>${unfenced}</crm_config>`)).cib
    const blocked = (own: NodeHistory) => statusOf([asOnline(alpha, own), beta], { settings }).resources[0]?.blocked
    expect(blocked(ending(runs, job('web', 'stop'), 1))).toBe(true)
    expect(blocked(ending(runs, job('web', 'monitor', { interval: 1000 }), 1))).toBeUndefined()
  })
  test('that is not configured any more is shown as long as it runs', () => {
    const old = ending(emptyHistory, job('old', 'start'))
    expect(of('old', asOnline(alpha, old), beta)?.on).toEqual(['alpha'])
    expect(of('old', asOnline(alpha, ending(old, job('old', 'stop'))), beta)).toBeUndefined()
  })
  test('reports the failed operation with its node, time and fail count', () => {
    const failures = (own: NodeHistory) => of('web', asOnline(alpha, own), beta)?.failures
    const time = 'at 1970-01-01T00:01:00.000Z'
    expect(failures(ending(emptyHistory, job('web', 'start'), 1, 2))).toEqual([
      `start timed out on alpha ${time}; fail count INFINITY`,
    ])
    const watch = job('web', 'monitor', { interval: 1_000 })
    const once = ending(runs, watch, 7)
    expect(failures(once)).toEqual([`monitor found it stopped on alpha ${time}`])
    expect(failures(ending(once, watch, 7))).toEqual([`monitor found it stopped on alpha ${time}; fail count 2`])
    const probe = job('web', 'monitor', { expected: 7 })
    expect(of('web', asOnline(alpha, once), beta)?.failedOn).toEqual(['alpha'])
    const recovered = ending(ending(once, job('web', 'stop')), job('web', 'start'))
    expect(of('web', asOnline(alpha, recovered), beta)?.failedOn).toBeUndefined()
    expect(of('web', asOnline(alpha, ending(recovered, job('web', 'stop'), 1)), beta)).toMatchObject({
      failedOn: ['alpha'],
      failedOperations: [
        { node: 'alpha', operation: 'monitor', interval: 1_000, count: 1 },
        { node: 'alpha', operation: 'stop', count: 1_000_000, result: 'stop failed with 1' },
      ],
    })
    expect(failures(ending(emptyHistory, probe, 5, 7))).toEqual([
      `monitor failed with 5 (not installed) on alpha ${time}`,
    ])
  })
})

test('nodes are online, leaving, in standby, offline or unclean', () => {
  const own = (name: string) => {
    const value = { text: 'true', truth: true, score: null, ms: null, number: null, thousandths: null }
    const block = rec({ rule: rec({ kind: 'Known', holds: true }), values: mapOf<string, Value>([[name, rec(value)]]) })
    return rec({ ...emptyHistory, transient: new List([block]) }) as NodeHistory
  }
  const is = (entry: NodeEntry) => statusOf([entry, beta]).nodes.find(one => one.name === 'alpha')?.is
  expect(is(asOnline(alpha, emptyHistory))).toBe('online')
  expect(is(asOnline(alpha, own('standby')))).toBe('standby')
  expect(is(asOnline(alpha, own('shutdown')))).toBe('leaving')
  expect(is(asLost(asOnline(alpha, emptyHistory)))).toBe('unclean')
  expect(is(asFenced(alpha))).toBe('offline')
  // An unseen node may be running any resource.
  expect(is(alpha)).toBe('unclean')
})

test('nodes that have not reported their state are listed', () => {
  expect(statusOf([alpha, beta], {}, { phase: 'Waiting' }).waitsFor).toEqual(['beta'])
  expect(statusOf([alpha, beta]).waitsFor).toEqual([])
})

test('a cluster is settled only when no transition is running or due', () => {
  const settled = (state: object) => statusOf([alpha, beta], {}, state).settled
  expect(settled({})).toBe(true)
  for (const one of [{ phase: 'Waiting' }, { stale: true }, { waits: true }, { steps: mapOf([[0, rec({})]]) }])
    expect(settled(one)).toBe(false)
  expect(
    statusOf([alpha, beta], {
      quorate: true,
      tickets: mapOf([
        ['one', false],
        ['two', true],
      ] as const),
    }),
  ).toMatchObject({ quorate: true, ring: '1.11', tickets: { one: 'granted', two: 'standby' } })
})

test('the notes explain why the cluster does nothing', () => {
  const here = (entry: NodeEntry) => asOnline(entry, emptyHistory)
  const notes = (text: string, first = here) => {
    const { cib: read } = clusterIn(text)
    const nodes = read.nodes.items.map((one, i) => (i === 0 ? first : here)(one))
    return statusOf(nodes, { ...read, quorate: true }).notes
  }
  const device = '<primitive id="power" class="stonith" type="fence_test"/>'
  const option = (name: string, value: string) =>
    cib(device).replace(
      '<crm_config/>',
      `<crm_config><cluster_property_set id="o"><nvpair id="p" name="${name}" value="${value}"/></cluster_property_set></crm_config>`,
    )
  const lost = (entry: NodeEntry) => asLost(here(entry))
  expect(notes(cib(device))).toEqual([])
  const young = statusOf([asOnline(alpha, emptyHistory), beta], {}, { waits: true, fresh: true })
  expect(young.notes[0]).toBe('Nothing starts yet: the cluster waits 20 seconds for beta')
  expect(notes(cib(trial('web')))).toEqual([expect.stringMatching(/^Nothing starts: .* no fence device/)])
  expect(notes(cib(device), lost)).toEqual([expect.stringMatching(/^Resources are recovered after alpha/)])
  expect(notes(cib(device), unseen => unseen)).toEqual([expect.stringMatching(/^Resources are recovered after alpha/)])
  const both = statusOf(clusterIn(cib(device)).cib.nodes.items.map(lost), {
    ...clusterIn(cib(device)).cib,
    quorate: true,
  }).notes
  expect(both).toContainEqual(expect.stringMatching(/^Resources are recovered after alpha, .* have been fenced/))
  expect(notes(cib(device), asFenced)).toEqual([])
  expect(notes(option('stonith-enabled', 'false'), lost)).toEqual([])
  expect(notes(option('maintenance-mode', 'true'))).toEqual([expect.stringContaining('maintenance-mode is on')])
  expect(notes(option('stop-all-resources', 'true'))).toEqual([expect.stringContaining('stop-all-resources is on')])
})

test('the node list marks a node whose health is red, if there is a health strategy', () => {
  const pair = (name: string, value: string) => `<nvpair id="${value}" name="${name}" value="${value}"/>`
  const node = `<node id="2" uname="beta"><instance_attributes id="a">${pair('#health-disk', 'red')}</instance_attributes></node>`
  const textWith = (strategy: string): string => {
    const options = `<crm_config><cluster_property_set id="o">${pair('node-health-strategy', strategy)}</cluster_property_set></crm_config>`
    const { cib: read } = clusterIn(cib('', `<nodes>${node}</nodes>`).replace('<crm_config/>', options))
    return resourcesText(
      statusOf(
        read.nodes.items.map(one => asOnline(one, emptyHistory)),
        read,
      ),
    )
  }
  expect(textWith('migrate-on-red')).toContain('  * Health is RED: [ beta ]\n')
  expect(textWith('none')).not.toContain('Health is')
})

test('a member that this node has fenced is offline before the next ring', () => {
  const scheduler = {
    rotations: mapOf([[2, rec({ failed: false, request: rec({ name: 'beta', action: 'reboot' }) })]] as const),
  }
  const online = [alpha, beta].map(one => asOnline(one, emptyHistory))
  const stateWith = (...fenced: number[]) => statusOf(online, {}, { fenced: setOf(fenced) }, scheduler).nodes[1]?.is
  expect([stateWith(), stateWith(2)]).toEqual(['unclean', 'offline'])
  // A node that rejoins ends the request, but its device may still act.
  const late = statusOf(online, {}, { fenced: setOf([2]) })
  expect([late.nodes[1]?.is, late.notes]).toEqual([
    'offline',
    expect.arrayContaining([expect.stringMatching(/^beta has been fenced/)]),
  ])
})

test('a note names a member that has rejoined during its fencing', () => {
  const reports = mapOf([
    [1, rec({ rebooting: mapOf([[2, 9]]), since: 5 })],
    [2, rec({ rebooting: mapOf([]), since: 13 })],
  ] as const)
  const { notes } = statusOf([asOnline(alpha, emptyHistory), asOnline(beta, emptyHistory)], {}, { reports })
  expect(notes.join()).toContain('beta has rejoined while it is being fenced. It counts as in standby')
  // A node that was only frozen has not restarted, and keeps its resources.
  const thawed = mapOf([...reports].map(([id, one]) => [id, rec({ ...one, since: 5 })] as const))
  const status = statusOf([asOnline(alpha, emptyHistory), asOnline(beta, emptyHistory)], {}, { reports: thawed })
  expect(status.notes.join()).toContain(
    'beta has rejoined while it is being fenced. The fence device may still reset it',
  )
})

test('without quorum, the status promises no fencing', () => {
  const { cib: fencing } = clusterIn(cib('<primitive id="power" class="stonith" type="fence_test"/>'))
  const notes = (quorate: boolean) => statusOf([asOnline(alpha, emptyHistory), beta], { ...fencing, quorate }).notes
  expect([notes(true), notes(false)]).toEqual([['Resources are recovered after beta has been fenced'], []])
})

test('with no-quorum-policy=ignore, the status promises the fencing all the same', () => {
  const options =
    '<cluster_property_set id="o"><nvpair id="p" name="no-quorum-policy" value="ignore"/></cluster_property_set>'
  const text = cib('<primitive id="power" class="stonith" type="fence_test"/>').replace(
    '<crm_config/>',
    `<crm_config>${options}</crm_config>`,
  )
  const { notes } = statusOf([asOnline(alpha, emptyHistory), beta], { ...clusterIn(text).cib, quorate: false })
  expect(notes).toEqual(['Resources are recovered after beta has been fenced'])
})
