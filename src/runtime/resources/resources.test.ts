import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest'
import type { Cluster } from '../../../gen/cluster/messages.ts'
import { tags } from '../../../gen/tags.ts'
import type { Named } from '../../core/machine.ts'
import type { Node, NodeState } from '../../core/stack.ts'
import { List, mapOf, rec, setOf, type Value } from '../../core/value.ts'
import type { ActionResult, Fencing, Operation } from './agents/operation.ts'
import { patienceOf } from './patience.ts'
import { createResources, type Resources } from './resources.ts'
import { cib, clusterIn, job, members, trial } from './testing/cib.ts'

/** The resource service of node 1, with a scripted executor. The test emits the signals of the machines. */
function stage(text = cib(`<primitive id="power" class="stonith" type="fence_test"/>${trial('web')}`)) {
  const inputs: Named[] = []
  const logged: string[] = []
  const asked: (Operation | Fencing)[] = []
  const answers: { run: ActionResult; fence: ActionResult } = {
    run: { status: 0, code: 0 },
    fence: { status: 0, code: 0 },
  }
  let cluster: Cluster = clusterIn(text)
  const totem = { token: 8_000, consensus: 9_600 }
  const machines = ['Controller', 'Evs'].map(name => ({ name, receives: [], hears: [], timers: [] }))
  const node = { self: 1, stack: { name: 'S', machines }, contexts: [{}, { config: totem }] } as unknown as Node
  const controller = {
    phase: 'Acting',
    steps: mapOf([]),
    unheard: setOf([]),
    unableToPlan: setOf([]),
    stale: false,
    waits: false,
    ring: rec({ rep: 1, seq: 1 }),
    members: setOf([1]),
    vacant: mapOf([]),
    doubtedTickets: setOf([]),
    reports: mapOf([]),
    locks: mapOf([]),
    fenced: setOf([]),
    refusals: new List([]),
    dissenter: null,
    own: { histories: new List([]) },
    attributes: mapOf([]),
    quorate: false,
  }
  const resources: Resources = createResources({
    node,
    members: () => members,
    patience: () => patienceOf(node),
    state: () => [{ ...controller, replica: { cluster } }] as unknown as NodeState,
    folder: 'unused',
    stop: () => logged.push('stopped'),
    sendSignal: signal => inputs.push(signal),
    executor: {
      run: async operation => {
        asked.push(operation)
        return answers.run
      },
      fence: async fencing => {
        asked.push(fencing)
        return answers.fence
      },
      close: async () => void logged.push('closed'),
    },
    log: (_, text) => logged.push(text),
  })
  const emit = (kind: string, fields: Readonly<Record<string, Value>>) =>
    resources.handlerFor(kind)?.(rec({ kind, ...fields }) as unknown as Named)
  const replace = (other: string) => {
    cluster = clusterIn(other)
  }
  return { resources, inputs, logged, asked, answers, replace, emit, controller }
}

beforeEach(() => void vi.useFakeTimers({ now: 1_000_000 }))
afterEach(() => void vi.useRealTimers())
const rest = () => vi.advanceTimersByTimeAsync(0)

describe('the resource service', () => {
  test('runs a job, and reports its result and time to the controller', async () => {
    const { emit, asked, inputs, logged } = stage()
    const start = job('web', 'start')
    emit('Run', { job: start, notice: null })
    await rest()
    expect(asked).toMatchObject([{ resource: 'web', task: 'start', timeout: 5_000 }])
    expect(inputs).toEqual([
      rec({ kind: tags.AgentExited, job: start, ending: rec({ status: 0, code: 0, at: 1_000, reason: '' }) }),
    ])
    expect(logged).toEqual(['start of web done'])
  })
  test('stops a resource with the parameters of its start, even if the CIB has changed', async () => {
    const named = (ip: string) =>
      cib(trial('web', `<instance_attributes id="a"><nvpair id="b" name="ip" value="${ip}"/></instance_attributes>`))
    const { emit, asked, replace, answers } = stage(named('1'))
    const ips = () => asked.map(one => ('parameters' in one ? one.parameters.get('ip') : undefined))
    const run = async (task: string) => {
      emit('Run', { job: job('web', task) })
      await rest()
    }
    await run('start')
    replace(cib(''))
    await run('stop')
    replace(named('2'))
    answers.run = { status: 0, code: 7 }
    await run('monitor')
    await run('stop')
    answers.run = { status: 0, code: 0 }
    await run('monitor')
    replace(named('3'))
    await run('stop')
    expect(ips()).toEqual(['1', '1', '2', '1', '2', '2'])
  })
  test('fences a node, and logs the reason', async () => {
    const { emit, asked, inputs, logged, answers } = stage()
    const shot = { device: 'power', node: 2, name: 'beta', action: 'reboot', timeout: 9_000 }
    emit('Shoot', shot)
    await rest()
    answers.fence = { status: 0, code: 1, reason: 'no route' }
    emit('Shoot', shot)
    await rest()
    const target = { name: 'beta', id: 2 }
    expect(asked[0]).toMatchObject({ device: { resource: 'power', type: 'fence_test' }, target, timeout: 9_000 })
    expect(inputs).toMatchObject([
      { kind: tags.FenceAgentResult, done: true },
      { kind: tags.FenceAgentResult, node: 2, done: false },
    ])
    expect(logged).toEqual([
      'reboot of beta by power, since it is unseen (startup fencing)',
      'reboot of beta by power, since it is unseen (startup fencing)',
      'power could not fence beta: no route',
    ])
  })
  test('logs a fencing that has failed on every member', () => {
    const { emit, logged } = stage()
    emit('FencingFailed', { node: 2, action: 'reboot', fencers: List.of(1), retry: 10_000 })
    expect(logged).toEqual(['Fencing of beta failed on alpha. Next attempt in 10 s'])
  })
})

describe('an order', () => {
  const confirm = { do: 'resources-confirm-fenced', node: 'beta' } as const
  test('is done when the ring has delivered it', async () => {
    const { resources, inputs, emit } = stage()
    const answer = resources.ask(confirm)
    expect(inputs).toEqual([rec({ kind: tags.SubmitRequest, id: 1, order: rec({ kind: 'ConfirmFenced', node: 2 }) })])
    emit('Answer', { id: 7, done: false })
    emit('Answer', { id: 1, done: true })
    expect(await answer).toEqual({ done: true })
  })
  test('is refused without quorum', async () => {
    const { resources, emit } = stage()
    const answer = resources.ask({ do: 'resources-ticket', ticket: 'shop', granted: true })
    emit('Answer', { id: 1, done: false })
    expect(await answer).toEqual({
      error: expect.stringMatching(/^this partition has no quorum\. .*muster quorum expected 1$/),
    })
  })
  test('waits through two membership changes, and is then withdrawn with an unknown outcome', async () => {
    const { resources, inputs, controller } = stage()
    controller.quorate = true
    const answer = resources.ask(confirm)
    controller.phase = 'Waiting'
    await vi.advanceTimersByTimeAsync(2 * 17_600 + 14_999)
    expect(inputs.map(one => one.kind)).toEqual(['Ask'])
    await vi.advanceTimersByTimeAsync(1)
    expect(await answer).toEqual({ error: expect.stringContaining('may still take effect'), code: 'unconfirmed' })
    expect(inputs.map(one => one.kind)).toEqual(['Ask', 'Withdraw'])
  })
  test('for an expired lease revokes the ticket, and is not repeated on the same ring', async () => {
    const { resources, inputs, emit } = stage()
    const request = { do: 'resources-ticket', ticket: 'shop', granted: true, until: -1 } as const
    const answer = resources.ask(request)
    emit('Answer', { id: 1, done: true })
    expect(await answer).toEqual({ done: true, stopped: false })
    await resources.ask(request)
    expect(inputs).toMatchObject([{ order: { kind: 'SetTicket', granted: false } }])
  })
  test.each([
    [{ ...confirm, node: 'delta' }, 'there is no node delta'],
    [
      { do: 'resources-confirm-fenced', node: 'alpha' },
      'alpha is still a member of the ring: try again when it has left',
    ],
    [{ do: 'resources-cleanup', resource: 'wbe' }, 'there is no resource wbe; there are power, web'],
    [{ do: 'resources-configure', cib: '<cib>\n<configuration>' }, '2:16: unclosed tag: configuration'],
  ] as const)('that is invalid is not sent: %j', async (request, error) => {
    const { resources, inputs } = stage()
    expect(await resources.ask(request)).toMatchObject({ error })
    expect(inputs).toEqual([])
  })
})

describe('a node that leaves', () => {
  test('waits until it is released', async () => {
    const { resources, emit } = stage()
    let gone = false
    const retired = resources.shutdown?.(new Promise(() => {}))?.then(() => {
      gone = true
    })
    emit('Answer', { id: 1, done: true })
    await vi.advanceTimersByTimeAsync(3_600_000)
    expect(gone).toBe(false)
    emit('Released', {})
    await retired
  })
  test('exits when it is released without a shutdown request', async () => {
    const { emit, logged } = stage()
    emit('Released', {})
    await rest()
    expect(logged).toEqual(['stopped'])
  })
})

test('the controller receives the time until the service is closed', async () => {
  const { resources, inputs, logged } = stage()
  await vi.advanceTimersByTimeAsync(60_000)
  expect(inputs).toEqual([rec({ kind: 'Clock', now: 1_060 })])
  await resources.close()
  await vi.advanceTimersByTimeAsync(600_000)
  expect([inputs.length, logged]).toEqual([1, ['closed']])
})
