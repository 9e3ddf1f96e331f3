import { expect, test } from 'vitest'
import { selfReset } from '../../../gen/cluster/fencer.ts'
import { emptyHistory, type Job, withAgentResult } from '../../../gen/cluster/outcomes.ts'
import { asOnline } from '../../../gen/cluster/peers.ts'
import type { Cib, NodeEntry } from '../../../gen/policy/cib.ts'
import { schedule } from '../../../gen/policy/scheduler.ts'
import { tags } from '../../../gen/tags.ts'
import type { Named } from '../../core/machine.ts'
import { List, rec, setOf } from '../../core/value.ts'
import { factIn } from '../../diagnose/facts/match.ts'
import { muster } from '../../diagnose/facts/wordings/muster.ts'
import { programLine } from '../../formats/program-line.ts'
import type { Listener } from '../groups/listeners.ts'
import type { ResourceContext } from '../resources/context.ts'
import { fencing } from '../resources/fencing/fencing.ts'
import { resultText } from '../resources/log/log-texts.ts'
import { cib, clusterIn, job, meta, trial } from '../resources/testing/cib.ts'
import { decisionLog, memberLog } from './logs.ts'

const device = '<primitive id="power" class="stonith" type="fence_test"/>'
const cluster = clusterIn(cib(device + trial('web', meta({ 'migration-threshold': '1' }))))

function linesOf(listener: (log: (event: string, text: string) => void) => Listener, ...signals: object[]): string[] {
  const lines: string[] = []
  const { handlerFor } = listener((_, text) => void lines.push(text))
  for (const signal of signals as Named[]) handlerFor(signal.kind)?.(signal)
  return lines
}

/** The signal on alpha, when these jobs have ended on beta with these codes. */
const planned = (...results: Results): object => plannedAfter([], results)

type Results = readonly (readonly [Job, number])[]
function plannedAfter(onAlpha: Results, onBeta: Results, configured = cluster.cib): object {
  const [alpha, beta] = cluster.cib.nodes.items as [NodeEntry, NodeEntry]
  const historyOf = (results: Results) =>
    results.reduce(
      (before, [one, code]) => withAgentResult(before, one, rec({ status: 0, code, at: 0, reason: 'no reply' }), true),
      emptyHistory,
    )
  const nodes = List.of(asOnline(alpha, historyOf(onAlpha)), asOnline(beta, historyOf(onBeta)))
  const transition = schedule(rec({ ...configured, quorate: true, nodes }) as Cib)
  return { kind: 'Planned', transition, host: 0, cluster, deferred: setOf([]) }
}

const started = [job('web', 'start'), 0] as const
const failed = [job('web', 'monitor', { interval: 1_000 }), 1] as const
/** Every transition here starts the fence device, so only one test looks at its lines. */
const deviceStart = 'decided to start power on alpha'
const isRead = (text: string): boolean =>
  !text.startsWith('power is') && text !== deviceStart && factIn({ program: 'muster', said: text }) !== undefined

test('the decision to start a resource is logged and read', () => {
  expect(linesOf(decisionLog, planned(started))).toContain(deviceStart)
  expect(factIn({ program: 'muster', said: deviceStart })).toMatchObject({
    action: 'start',
    resource: 'power',
    node: 'alpha',
  })
})

test('a fence device is named as such once, since its name need not show that', () => {
  const named = linesOf(decisionLog, planned(started), planned(started, failed)).filter(one =>
    one.startsWith('power is'),
  )
  expect(named.map(said => factIn({ program: 'muster', said }))).toMatchObject([{ resource: 'power', name: 'stonith' }])
})

test('a failure that recurs is logged again with its recovery, though no other transition came in between', () => {
  const tolerant = clusterIn(cib(device + trial('web'))).cib
  const [once, twice] = [[failed], [failed, started, failed]].map(rest =>
    plannedAfter([], [started, ...rest], tolerant),
  )
  const failure = [
    'on beta, monitor of web failed with 1 (error): no reply',
    'decided to recover web on beta: it has failed',
  ]
  expect(linesOf(decisionLog, once, once, twice, twice).filter(isRead).slice(1)).toEqual([...failure, ...failure])
})

test('a transition is logged once, with the failure on another node and the reason for the move', () => {
  const lines = linesOf(decisionLog, planned(started, failed), planned(started, failed))
  expect(lines.filter(isRead)).toEqual([
    'nothing is in maintenance or standby',
    'on beta, monitor of web failed with 1 (error): no reply',
    'web has reached its migration threshold of 1 on beta',
    expect.stringMatching(/^decided to recover web from beta to alpha: it failed there too often/),
  ])
})

test('a resource that is active twice is logged as the reason for its restart', () => {
  const lines = linesOf(decisionLog, plannedAfter([started], [started]))
  expect(lines).toContainEqual(expect.stringMatching(/^decided to \w+ web .*: it is active on alpha and beta$/))
})

test('the end of a fail count and a change of maintenance-mode are logged once, though they cause no action', () => {
  const cleaned = linesOf(decisionLog, planned(started, failed), planned(started), planned(started))
  expect(cleaned.filter(isRead).slice(4)).toEqual(['the fail count of web on beta was cleared'])
  const setting = '<nvpair id="m" name="maintenance-mode" value="true"/>'
  const config = `<crm_config><cluster_property_set id="o">${setting}</cluster_property_set></crm_config>`
  const unmanaged = plannedAfter(
    [],
    [started],
    clusterIn(cib(device + trial('web')).replace('<crm_config/>', config)).cib,
  )
  const lines = linesOf(decisionLog, planned(started), unmanaged, unmanaged, planned(started))
  expect(lines.filter(isRead).slice(1)).toEqual(['maintenance-mode is now on', 'maintenance-mode is now off'])
  expect(linesOf(decisionLog, unmanaged).filter(isRead)).toEqual([
    'maintenance-mode is on',
    'nothing else is in maintenance or standby',
  ])
})

test.each([
  ['ignore', 'the failure of web is ignored'],
  ['block', 'web is blocked on beta until a cleanup'],
])('a failure with on-fail=%s is logged once on the other nodes too', (value, line) => {
  const monitor = `<operations><op id="m" name="monitor" interval="1s" on-fail="${value}"/></operations>`
  const signal = plannedAfter([], [started, failed], clusterIn(cib(device + trial('web', monitor))).cib)
  const lines = linesOf(decisionLog, signal, signal).filter(isRead)
  expect(lines.slice(1)).toEqual(['on beta, monitor of web failed with 1 (error): no reply', line])
})

test('the maintenance of a group is logged without that of its members', () => {
  const group = `<group id="site">${meta({ maintenance: 'true' })}${trial('web')}</group>`
  const lines = linesOf(decisionLog, planned(started), plannedAfter([], [started], clusterIn(cib(device + group)).cib))
  expect(lines.filter(isRead).slice(1)).toEqual(['maintenance of resource site is now on'])
})

test('a failed stop is logged as the reason for the fencing', () => {
  const lines = linesOf(decisionLog, planned(started, [job('web', 'stop'), 1]))
  expect(lines.filter(isRead)).toContain('decided to fence beta: web failed there')
})

test('muster conform reads the lines on operations, members and fencing as what they are', () => {
  const around = { cluster: () => cluster, here: () => 0 } as ResourceContext
  const lines = [
    resultText(job('web', 'stop'), { status: 0, code: 0 }),
    resultText(job('web', 'start'), { status: 0, code: 5 }),
    resultText(failed[0], { status: 0, code: 7 }),
    ...linesOf(
      log => memberLog(() => 'beta', log),
      { kind: 'Regular', members: setOf([2]) },
      { kind: 'Regular', members: setOf([]) },
    ),
    ...linesOf(
      log => fencing({ ...around, log }, () => setOf([])),
      { kind: 'FencingWanted', request: { name: 'beta', delay: 15_000, barred: setOf([]) } },
      { kind: 'Announced', from: 1, word: { kind: tags.ResetWaitRequest, node: 2, time: 20_000 } },
      { kind: tags.ApplyRequest, from: 1, order: { kind: 'Fence', node: 2, action: 'off' } },
      { kind: tags.ApplyRequest, from: 1, order: { kind: 'ConfirmFenced', node: 2 } },
      { kind: 'FencingFailed', node: 2, action: 'reboot', fencers: List.of(1), retry: 10_000 },
      { kind: 'FencingOver', node: 2, action: 'reboot', done: true, succeeded: setOf([]) },
      { kind: 'FencingOver', node: 2, action: 'reboot', done: true, succeeded: setOf([selfReset]) },
      { kind: 'FencingOver', node: 2, action: 'on', done: true, succeeded: setOf([]) },
    ),
  ]
  const kindOf = (text?: string) => {
    const said = programLine(`Jan 02 11:00:00 alpha muster[7]: 2026-01-02T10:00:00.000Z node 1: ${text}`)?.said ?? ''
    return muster.lines.find(([, pattern]) => pattern.test(said))?.[0]
  }
  expect(lines.map(kindOf)).toEqual([
    ...['operation-done', 'operation-failed', 'operation-failed', 'node-joined', 'node-lost'],
    ...['fence-delayed', 'fence-awaited', 'fence-requested', 'fenced', 'fence-failed', 'fenced', 'fenced', 'unfenced'],
  ])
})

test('a resource that is stopped for lack of a node is logged with the reason against the others', () => {
  const ban = '<constraints><rsc_location id="never" rsc="web" node="alpha" score="-INFINITY"/></constraints>'
  const banned = clusterIn(
    cib(device + trial('web', meta({ 'migration-threshold': '1' }))).replace('<constraints/>', ban),
  )
  const lines = linesOf(decisionLog, plannedAfter([], [started, failed], banned.cib))
  expect(lines.filter(isRead).at(-1)).toBe('no other node can run web: on alpha, location never bans it')
})
