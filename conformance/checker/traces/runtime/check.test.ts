import { expect, test } from 'vitest'
import { tags } from '../../../../gen/tags.ts'
import { rec, setOf } from '../../../../src/core/value.ts'
import type { Event } from '../../../../src/trace/format.ts'
import type { FileCall, Observation, Spawn } from '../../../../src/trace/observations.ts'
import type { Opened } from '../incarnation.ts'
import { specsOf } from '../testing/runs.ts'
import { runtimeChecker } from './check.ts'
import { type Fault, rules, type Taken } from './rules.ts'

/** An event and its step. `seen` precedes the step. */
interface Step {
  readonly time?: number
  readonly seen?: readonly Observation[]
  readonly input?: { readonly kind: string; readonly [field: string]: unknown }
  readonly effects?: readonly object[]
  readonly signals?: readonly object[]
  readonly isDurable?: true
}

const { machineOf } = await specsOf('machine Executor {\n durable { n: int = 0 }\n on start { n := n + 1 }\n}')
const opened = { header: { observed: true }, node: { stack: { machines: [machineOf('Executor')] } } }
const timer = rec({ kind: 'tick' })

function firstFault(steps: readonly Step[], saves?: string): Fault | undefined {
  const tally = { timers: 0, saves: 0, sends: 0, agents: 0, dropped: 0, pauses: 0, longestPause: 0 }
  const { check } = runtimeChecker({ ...opened, header: { observed: true, saves } } as unknown as Opened, 0, tally)
  let state = { n: 0, armed: setOf([timer]) }
  const faults = steps.map(
    ({ time = 0, seen, input = { kind: 'message' }, effects = [], signals = [], isDurable }, index) => {
      const before = [state]
      if (isDurable) state = { ...state, n: state.n + 1 }
      const step = { state: [state], effects: effects.map(effect => ({ machine: 0, effect })) }
      const taken = { index, outside: { input }, before, step, signals, early: 0 } as unknown as Taken
      return check({ time, seen, input } as Event, input.kind === 'stop' ? undefined : taken)
    },
  )
  return faults.find(Boolean)
}

const arms: Step = { effects: [{ kind: 'arm', timer, least: 4000, most: 5000 }] }
const fires = { kind: 'timer', timer }
const reads = (ms: number): Step => ({ time: 3000, input: { kind: 'message', left: [{ machine: 0, timer, ms }] } })
const pause: Observation = { kind: 'pause', ms: 4000 }

const changes: Step = { isDurable: true }
const sends: Step = { effects: [{ kind: 'send', to: setOf([2]), message: { kind: 'Ping' } }] }
const send = (to: number): Observation => ({ kind: 'send', message: 'Ping', to: [to] })
const calls: readonly FileCall[] = ['write', 'sync', 'rename', 'syncFolder']
const save = { kind: 'save', calls } as const
const savesWithout = (call: FileCall): Step => ({ seen: [{ ...save, calls: calls.filter(one => one !== call) }] })

const job = { name: 'web', number: null, task: 'start', interval: 0, class: 'ocf' }
const runs: Step = { signals: [{ kind: tags.RunAgent, job }] }
const agent: Spawn = {
  kind: 'spawn',
  process: 0,
  resource: 'web',
  task: 'start',
  interval: 0,
  timeout: 1000,
  standard: 'ocf',
  action: 'start',
}
const started: readonly Step[] = [runs, { seen: [agent] }]
const exits = (code: number | null, time = 0): Step => ({ time, seen: [{ kind: 'exit', process: 0, code }] })
const [done, timedOut, error] = [0, 2, 4]
const ends = (status: number, code: number, time = 0): Step => ({
  time,
  input: { kind: 'signal', signal: { kind: tags.AgentExited, job, ending: { status, code } } },
})

const shoots: Step = {
  signals: [{ kind: tags.CallFenceAgent, device: 'power', node: 2, name: 'beta', action: 'reboot' }],
}
const fences = (action: string, subject: string): Step => ({
  seen: [{ ...agent, resource: 'power', task: 'reboot', standard: 'stonith', action, subject }],
})
const shot: Step = {
  input: { kind: 'signal', signal: { kind: tags.FenceAgentResult, device: 'power', node: 2, done: true } },
}

test.each<[string, Step[]]>([
  ['a timer within its bounds', [arms, reads(2000), { time: 4000, input: fires }]],
  ['a timer that a pause delays', [arms, { time: 9000, seen: [pause], input: fires }]],
  ['a save before a send', [{ ...changes, ...sends }, { seen: [save, send(2)] }]],
  ['a save to the reserve', [changes, { seen: [{ ...save, calls: ['write', 'overwrite', 'sync'] }] }]],
  ['a save of what is on disk', [changes, { seen: [save] }, { seen: [{ ...save, calls: [] }] }]],
  ['the exit code of an agent', [...started, exits(7), ends(done, 7)]],
  ['an agent that is slow to die', [...started, { time: 4000 }, exits(null, 5000), ends(timedOut, 1, 5000)]],
  ['an exit that a pause delays', [...started, { time: 4000, seen: [pause] }, exits(0, 4000), ends(done, 0, 4000)]],
  ['a device that cannot reboot', [shoots, fences('off', 'beta'), exits(0), shot]],
])('%s breaks no rule', (_, steps) => {
  expect(firstFault(steps)).toBeUndefined()
})

const broken: [Fault['rule'], string, Step[]][] = [
  ['notEarly', 'fired early', [arms, { time: 3900, input: fires }]],
  ['notOverdue', 'still due 7000 ms', [arms, { time: 7000 }]],
  ['notOverdue', 'still due 8000 ms', [arms, { time: 8000, input: { kind: 'stop' } }]],
  ['timeLeft', 'has 5000 ms left', [arms, reads(5000)]],
  ['saved', 'was not saved', [changes, {}]],
  ['saved', 'did not replace', [changes, savesWithout('rename')]],
  ['saved', 'another state', [changes, { seen: [{ ...save, state: '0' }] }]],
  ['synced', 'write unsynced', [changes, savesWithout('sync')]],
  ['synced', 'rename unsynced', [changes, savesWithout('syncFolder')]],
  ['savedFirst', 'Ping was sent', [{ ...changes, ...sends }, { seen: [send(2), save] }]],
  ['savedFirst', 'agent of web ran', [{ ...changes, ...runs }, { seen: [agent, save] }]],
  ['sent', 'got nothing', [sends, {}]],
  ['sent', 'got Ping for node 3', [sends, { seen: [send(3)] }]],
  ['sent', 'no step sends', [sends, { seen: [send(2), send(2)] }]],
  ['agentCalled', 'did not call', [{ seen: [agent] }]],
  ['agentCalled', 'told to stop web', [runs, { seen: [{ ...agent, action: 'stop' }] }]],
  ['agentCalled', 'told to start db', [runs, { seen: [{ ...agent, subject: 'db' }] }]],
  ['agentCalled', 'ran again', [...started, { seen: [agent] }]],
  ['agentCalled', 'told to reboot alpha', [shoots, fences('reboot', 'alpha')]],
  ['agentCalled', 'given the action status', [shoots, fences('status', 'beta')]],
  ['agentResult', 'is not in flight', [ends(done, 0)]],
  ['agentResult', 'never ran', [runs, ends(done, 0)]],
  ['agentResult', 'had not exited', [...started, ends(done, 0)]],
  ['agentResult', 'was killed', [...started, exits(null), ends(done, 0)]],
  ['agentResult', 'exited with 1', [...started, exits(1), ends(done, 0)]],
  ['agentResult', 'exited with 0', [...started, exits(0), ends(error, 1)]],
  ['agentResult', 'got no result', [...started, exits(0), { time: 70_000 }]],
  ['agentResult', 'no systemctl start', [runs, { seen: [{ ...agent, standard: 'systemd' }] }, exits(1), ends(done, 0)]],
  ['agentResult', 'no call in flight', [shot]],
  ['agentResult', 'did not exit with 0', [shoots, fences('reboot', 'beta'), exits(1), shot]],
  ['agentTimeout', 'after 500 of 1000 ms', [...started, ends(timedOut, 1, 500)]],
  ['agentTimeout', 'did not time out', [...started, { time: 3000 }, exits(0, 4000), ends(done, 0, 4000)]],
  ['agentTimeout', 'still runs', [...started, { time: 70_000 }]],
  ['planned', 'failed with "out of memory"', [{ seen: [{ kind: 'planError', error: 'out of memory' }] }]],
  ['noError', 'x is not a function', [{ seen: [{ kind: 'error', error: 'x is not a function' }] }]],
]

test.each(broken)('the rule %s reports "%s"', (rule, why, steps) => {
  expect(firstFault(steps)).toEqual({ rule, why: expect.stringContaining(why) })
})

test('no save has to begin while the probe of the disk has failed', () => {
  const told = failing => ({ input: { kind: 'signal', signal: { kind: 'DiskChanged', failing } } })
  expect([true, false].map(one => firstFault([told(one), changes, {}], 'beforeSends')?.rule)).toEqual([
    undefined,
    'saved',
  ])
})

test('every rule has a failing case, except that for two nodes and those of translations.test.ts, readings.test.ts and deadlines.test.ts', () => {
  expect(Object.keys(rules).filter(rule => !broken.some(([one]) => one === rule))).toEqual([
    'received',
    'agentInput',
    'agentDelay',
    'ticketWritten',
    'delivered',
    'asConfigured',
    'asRead',
    'changeTold',
    'inTime',
  ])
})

test('a plan may fail if it does so in the replay too', () => {
  expect(
    firstFault([{ seen: [{ kind: 'planError', error: '' }], signals: [{ kind: 'PlanFailed' }] }, {}]),
  ).toBeUndefined()
})

const begins: Step = { seen: [{ kind: 'saveBegan' }] }
const question = (number: number) => ({ kind: 'AwaitSave', owner: 'Executor', number })
const asks: Step = { ...changes, signals: [question(1)] }
const asksTwice: Step = { ...changes, signals: [question(1), question(2)] }
const told = (stored: boolean, number = 1): Step => ({
  input: { kind: 'signal', signal: { kind: 'SaveEnded', owner: 'Executor', number, stored } },
})

test.each([
  ['awaited', undefined, [asks, { ...begins, ...sends }, { seen: [send(2), save] }, told(true)]],
  ['awaited', undefined, [asks, begins, { seen: [{ kind: 'saveFailed' }] }, told(false)]],
  ['awaited', 'savedFirst', [asks, begins, told(true)]],
  ['awaited', 'savedFirst', [changes, { ...begins, ...asks }, { seen: [save, { kind: 'saveBegan' }] }, told(true)]],
  ['awaited', undefined, [asksTwice, begins, { seen: [save] }, told(true, 1), told(true, 2)]],
  ['awaited', 'savedFirst', [asksTwice, begins, { seen: [save] }, told(true, 2)]],
  ['awaited', 'savedFirst', [asks, begins, { seen: [save] }, told(true), told(true)]],
  ['awaited', 'saved', [changes, {}]],
  ['beforeSends', undefined, [changes, { ...begins, ...sends }, {}, { seen: [save, send(2)] }]],
  ['beforeSends', undefined, [{ seen: [{ kind: 'unsaved' }] }, { seen: [save, send(2)] }, {}]],
  ['beforeSends', 'savedFirst', [changes, { ...begins, ...sends }, { seen: [send(2)] }]],
  ['beforeSends', 'sent', [changes, { ...begins, ...sends }, { seen: [save] }]],
])('saves in the background, %s: case %# breaks the rule %s', (saves, rule, steps) => {
  expect(firstFault(steps, saves)?.rule).toBe(rule)
})
