import { expect, test } from 'vitest'
import type { Cluster } from '../../../../gen/cluster/messages.ts'
import { type AgentResult, emptyHistory, withAgentResult } from '../../../../gen/cluster/outcomes.ts'
import { asLost, asOnline } from '../../../../gen/cluster/peers.ts'
import type { NodeEntry } from '../../../../gen/policy/cib.ts'
import { List, rec } from '../../../core/value.ts'
import type { Document } from '../../../policy/document.ts'
import type { Program } from '../agents/program.ts'
import { realAgents } from '../agents/system.ts'
import { configurationOf } from '../configuration.ts'
import { cib, clusterIn, job, meta } from '../testing/cib.ts'
import { alertsOf } from './configured.ts'
import { type AlertEvent, changeEvents, fencingEvent, resourceEvents, unreportedEvents } from './events.ts'
import { createAlertSender } from './sender.ts'

const read = (inside: string, path = '/agent') =>
  alertsOf(
    configurationOf(clusterIn(cib('', `<alerts><alert id="a" path="${path}">${inside}</alert></alerts>`)))
      ?.document as Document,
  )
const stopped = rec({ status: 0, code: 7, at: 0 }) as AgentResult
const monitor = job('web', 'monitor', { interval: 1_000 })
const fenced = fencingEvent('beta', 'alpha', 'off', true)

test('a recipient overrides its alert, and may be disabled', () => {
  const recipients = [{}, { timeout: '2s', 'timestamp-format': '%F' }, { enabled: 'false' }].map(
    (one, i) => `<recipient value="${i}">${meta(one)}</recipient>`,
  )
  expect(read(meta({ timeout: '5s' }) + recipients.join(''))).toMatchObject([
    { recipient: '0', timeout: 5_000, timestampFormat: '%H:%M:%S.%06N' },
    { recipient: '1', timeout: 2_000, timestampFormat: '%F' },
  ])
})

test.each([
  ['', [true, false, false]],
  ['<select><select_nodes/><select_attributes/></select>', [false, true, true]],
  [
    '<select><select_fencing/><select_attributes><attribute name="y"/></select_attributes></select>',
    [true, false, true],
  ],
])('an alert with "%s" selects', (select, wanted) => {
  const attributes = ['x', 'y'].map((name): AlertEvent => ({ kind: 'attribute', node: 'beta', attribute_name: name }))
  expect([fenced, ...attributes].map(event => read(select)[0]?.selects(event))).toEqual(wanted)
})

test('a failure is an event, and a probe that finds nothing is none', () => {
  expect(resourceEvents('alpha', monitor, stopped, 5)).toMatchObject([
    { rsc: 'web', rc: 7, target_rc: 0, desc: 'not running' },
  ])
  expect(resourceEvents('alpha', job('web', 'monitor', { expected: 7 }), stopped, 5)).toEqual([])
})

test('changes of fail counts and membership raise events', () => {
  const cluster = clusterIn(cib(''))
  const [alpha, beta] = cluster.cib.nodes.items.map(one => asOnline(one, emptyHistory)) as [NodeEntry, NodeEntry]
  const having = (...nodes: NodeEntry[]) => ({ ...cluster, cib: { ...cluster.cib, nodes: new List(nodes) } }) as Cluster
  expect(
    changeEvents(
      having(alpha, beta),
      having(asOnline(alpha, withAgentResult(emptyHistory, monitor, stopped, true)), asLost(beta)),
    ),
  ).toMatchObject([
    { kind: 'attribute', node: 'alpha', attribute_name: 'fail-count-web#monitor_1000', attribute_value: '1' },
    { kind: 'node', nodeid: 2, desc: 'lost' },
  ])
})

test('an agent gets the variables and its own attributes, and its failures are logged', async () => {
  const [ran, logged]: [Program[], string[]] = [[], []]
  const sender = createAlertSender(
    text => logged.push(text),
    async program => {
      ran.push(program)
      return program.file === 'date'
        ? { kind: 'exited', code: 0, output: 'noon\n', errors: '' }
        : { kind: 'timed out', stuck: false }
    },
    { ...realAgents, alertAccount: () => ({ uid: 90, gid: 91 }) },
  )
  sender.send(
    [...read(`${meta({ sender: 'Me' }, 'instance_attributes')}<recipient value="you"/>`), ...read('', 'agent')],
    fenced,
  )
  await sender.close()
  expect(ran[1]?.account).toEqual({ uid: 90, gid: 91 })
  expect(ran[1]?.env).toMatchObject({
    sender: 'Me',
    CRM_alert_kind: 'fencing',
    CRM_alert_recipient: 'you',
    CRM_alert_timestamp: 'noon',
    CRM_alert_node_sequence: '1',
  })
  expect(logged).toEqual(['a: its path "agent" is not absolute', 'a: /agent took longer than 30000 ms'])
})

test('a failure on a satellite between two sessions raises one alert, and a known result none', () => {
  const [node] = clusterIn(cib('')).cib.nodes.items as [NodeEntry]
  const started = withAgentResult(emptyHistory, job('web', 'start'), rec({ ...stopped, code: 0 }) as AgentResult, true)
  const failed = withAgentResult(started, monitor, rec({ ...stopped, at: 5 }) as AgentResult, true)
  expect(unreportedEvents(asOnline(node, started), failed)).toMatchObject([{ rsc: 'web', task: 'monitor', rc: 7 }])
  expect(unreportedEvents(asOnline(node, failed), failed)).toEqual([])
})
