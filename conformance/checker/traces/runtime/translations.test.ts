import { expect, test } from 'vitest'
import { tags } from '../../../../gen/tags.ts'
import { Votequorum } from '../../../../gen/votequorum/votequorum.ts'
import { List, rec, setOf } from '../../../../src/core/value.ts'
import { readCorosyncConf } from '../../../../src/formats/corosync-conf.ts'
import { machineConfigs, settingsOf } from '../../../../src/runtime/control/configure.ts'
import { witnessedClients } from '../../../../src/runtime/daemon/client-witness.ts'
import { Witness } from '../../../../src/runtime/host/witness.ts'
import { recordedLines } from '../../../../src/trace/conf-lines.ts'
import { configuredCallRules } from './configured-calls.ts'
import { deliveryRules } from './deliveries.ts'
import { noOmissions } from './rules.ts'
import { settingRules } from './settings.ts'
import { ticketRules } from './tickets.ts'

/** In each step, `seen` precedes the input. Returns the first fault as text. */
function faultOf(rulesAt, steps) {
  const now = { time: 0, previous: 0, awake: 0 }
  const rules = rulesAt(now)
  const faults = steps.flatMap(({ time = now.time, seen = [], signal, signals = [] }, index) => {
    now.time = now.awake = time
    const input = signal ? { kind: 'signal', signal } : { kind: 'message' }
    return [...seen.map(one => rules.saw(one)), rules.took({ index, outside: { input }, signals })]
  })
  const fault = faults.find(Boolean)
  return fault ? `${fault.rule}: ${fault.why}` : 'none'
}

const job = { name: 'web', number: null, task: 'start', interval: 0, timeout: 3000 }
const runs = { signals: [{ kind: tags.RunAgent, job }] }
const agent = {
  kind: 'spawn',
  process: 0,
  resource: 'web',
  task: 'start',
  interval: 0,
  timeout: 3000,
  standard: 'ocf',
  time: 10,
}
const starts = (configured, more = {}) => ({
  seen: [{ ...agent, configured: { deviations: [], ...configured }, ...more }],
})
const shoot = { kind: tags.CallFenceAgent, device: 'power', node: 2, name: 'beta', action: 'reboot', timeout: 60_000 }
const shoots = { signals: [{ kind: 'Planned', cluster: { source: '' } }, shoot] }
const fences = (time, limit, timeout = 0) => ({
  time,
  ...starts(
    { delay: [2000, 5000], timeout },
    { resource: 'power', task: 'reboot', standard: 'stonith', subject: 'beta', time, limit },
  ),
})

test.each([
  ['none', [runs, starts({})]],
  ['agentInput: for the start of web, the agent did not get ip', [runs, starts({ deviations: ['ip'] })]],
  ['agentTimeout: the start of web got a timeout of 20000 ms', [runs, starts({}, { timeout: 20_000 })]],
  ['agentDelay: the start of web began after 10 of 500 ms', [runs, starts({ delay: [500] })]],
  [
    'agentTimeout: after the timeout of the start of web, 2',
    [runs, starts({}), { seen: [{ kind: 'survivors', process: 0, count: 2 }] }],
  ],
  ['none', [shoots, fences(3000, 60_000)]],
  ['none', [shoots, fences(3000, 9000, 9000)]],
  ['agentDelay: the reboot of beta by power began after 100 of 2000 ms', [shoots, fences(100, 60_000)]],
  ['agentDelay: the reboot of beta by power began after 9000 ms', [shoots, fences(9000, 60_000)]],
  [
    'agentTimeout: the reboot of beta by power got a timeout of 60000 ms, but 9000',
    [shoots, fences(3000, 60_000, 9000)],
  ],
  ['agentTimeout: the reboot of beta by power got a timeout of 20000 ms', [shoots, fences(3000, 20_000)]],
])('a call of an agent, case %#: %s', (fault, steps) => {
  expect(faultOf(now => configuredCallRules(now, noOmissions()), steps)).toContain(fault)
})

test('calls that were not compared with the CIB, or that failed without a process, are named', () => {
  const omissions = noOmissions()
  const fails = name => ({ signal: { kind: tags.AgentExited, job: { ...job, name }, ending: { status: 4 } } })
  const other = { signals: [{ kind: tags.RunAgent, job: { ...job, name: 'db' } }] }
  const shot = { signal: { kind: tags.FenceAgentResult, device: 'power', node: 2, done: false } }
  faultOf(
    now => configuredCallRules(now, omissions),
    [runs, { seen: [agent] }, fails('web'), other, fails('db'), shoots, shot],
  )
  expect(omissions).toEqual({ uncompared: new Set(['web']), unstarted: new Set(['db', 'power']) })
})

const writes = entry => ({ signals: [{ kind: 'WriteCib', entry, validFor: 5000, repeated: false }] })
const told = (state, lease) => ({ seen: [{ kind: 'ticket', ticket: 'shop', state, lease }] })
const ends = kind => ({ signal: { kind: 'CibWritten', outcome: { kind } } })

test.each([
  ['none', [told('granted'), ends('NodeWrote')]],
  ['none', [writes('Granted'), told('granted', 4990), ends('NodeWrote')]],
  ['none', [writes('Granted'), ends('PacemakerWrote')]],
  ['but the spec writes revoked', [writes('Revoked'), told('granted')]],
  ['but the spec writes standby', [writes('Standby'), told('granted')]],
  ['for 6000 ms, but its lease has 5000 ms', [writes('Granted'), told('granted', 6000)]],
  ['without an end', [writes('Granted'), told('granted', null)]],
  ['the CIB was told nothing', [writes('Revoked'), ends('CommandWrote')]],
  ['the spec writes nothing', [ends('NodeWrote'), told('granted')]],
])('a write of a ticket, case %#: %s', (fault, steps) => {
  expect(faultOf(() => ticketRules(false), steps)).toContain(fault)
})

const message = (body, clients = [1, 2]) => ({
  kind: 'CpgDeliver',
  clients: setOf(clients),
  node: 3,
  pid: 4,
  parts: new List([body]),
})
const inView = { kind: 'ViewDeliver', client: 5, node: 3, body: 'hello' }

function given(signals) {
  const witness = new Witness()
  const { deliver, sendLine } = witnessedClients({ deliver: () => {}, sendLine: () => {} }, new Set([witness]))
  for (const one of signals)
    if (one.parts) deliver(one.clients, one, () => '')
    else sendLine(one.client, JSON.stringify({ event: 'message', view: '1.2/3', node: one.node, body: btoa(one.body) }))
  witness.close()
  return { seen: witness.take() }
}

test.each([
  ['none', [message('a'), message('bb'), inView]],
  ['were given 4', [message('a'), message('bb')]],
  ['another order', [message('bb'), message('a'), inView]],
  ['others', [message('a', [1, 7]), message('bb'), inView]],
])('deliveries, case %#: %s', (fault, signals) => {
  expect(faultOf(deliveryRules, [{ signals: [message('a'), message('bb'), inView] }, given(signals)])).toContain(fault)
})

const file = (quorum, votes = 1) => `totem {\nversion: 2\nkey: ${'hidden'.repeat(30)}\n}\n# two_node: 0\nnodelist {
node {\nnodeid: 1\nring0_addr: 127.0.0.1\nquorum_votes: ${votes}\n}\nnode {\nnodeid: 2\nring0_addr: 127.0.0.2\n}\n}
quorum {\nprovider: corosync_votequorum\n${quorum}\n}\n`
const confOf = text => readCorosyncConf(text, 'corosync.conf', 'Muster').conf
const configOf = text => Votequorum.configure(1, machineConfigs(confOf(text)).Votequorum).config
const startFault = (recorded, run) =>
  faultOf(() => settingRules({ file: recordedLines(recorded) }, configOf(run)), [{}])

test.each([
  'two_node: 1',
  'wait_for_all: 0',
  'expected_votes: 5',
  'auto_tie_breaker: 1',
  'auto_tie_breaker: 1\nauto_tie_breaker_node: 2 1',
  'last_man_standing: 1\nlast_man_standing_window: 500',
  'allow_downscale: 1',
  'expected_votes_tracking: 1',
  'device {\nmodel: net\nvotes: 1\ntimeout: 500\nnet {\nhost: qnetd\n}\n}',
])('a node has to run with %j exactly if its file has it', option => {
  expect(startFault(file(option), file(option))).toBe('none')
  expect(startFault(file(option), file(''))).toContain('asConfigured')
  expect(startFault(file(''), file(option))).toContain('asConfigured')
})

test('a reload has to take the votes of the file that it has read', () => {
  const reload = votes => [
    {
      seen: [{ kind: 'file', text: recordedLines(file('', 2)) }],
      signal: { kind: 'Reload', succeeded: true, settings: rec(settingsOf(confOf(file('', votes)))) },
    },
  ]
  const rules = () => settingRules({}, configOf(file('')))
  expect(faultOf(rules, reload(2))).toBe('none')
  expect(faultOf(rules, reload(1))).toContain('runs with quorum_votes 1 for node 1')
})

test('the recorded lines have neither a key nor a command', () => {
  const text = file('device {\nheuristics {\nexec_ping: curl -u me:hidden\n# name: hidden\n}\n}')
  expect(recordedLines(text)).not.toContain('hidden')
})
