import { describe, expect, test } from 'vitest'
import { tags } from '../../../gen/tags.ts'
import type { Named } from '../../core/machine.ts'
import { initialState, nodeStep } from '../../core/stack.ts'
import { rec, setOf, type Value } from '../../core/value.ts'
import { configureNode } from '../control/configure.ts'
import { shipped } from '../testing/specs.ts'
import { viewStatuses } from './view-status.ts'

const { machineOf } = await shipped()
// biome-ignore lint/suspicious/noExplicitAny: signals of the spec
type Any = Named & Record<string, any>

/** The group "g" on node 1, with the filter above it; what it multicasts comes back when `echo` is called, and is stable at once. */
function service(underWay = 10_000, group: string | null = 'g') {
  const made = configureNode({ name: 'Views', machines: [machineOf('Views'), machineOf('ViewFilter')] }, 1, {
    Views: { group, underWay, opens: true },
    ViewFilter: { enabled: group !== null, awaitsSaves: false, participants: null, present: false, uniqueQuorum: true },
  })
  if ('refused' in made) throw new Error(made.refused.join())
  const { node } = made
  let state = initialState(node)
  const sent: Value[] = []
  function run(input: Parameters<typeof nodeStep>[2]): Any[] {
    const step = nodeStep(node, state, input)
    state = step.state
    const emitted = step.effects.flatMap(({ effect }) => (effect.kind === 'emit' ? [effect.signal as Any] : []))
    sent.push(...emitted.filter(one => one.kind === 'Multicast').map(one => one.payload))
    const stable = emitted.flatMap(one =>
      one.kind === 'AwaitStability'
        ? run({ kind: 'signal', signal: rec({ kind: 'MessagesStable', ring: one.ring }) })
        : [],
    )
    return [
      ...emitted.filter(one => !['Multicast', 'AwaitStability', tags.ExchangeDecided].includes(one.kind)),
      ...stable,
    ]
  }
  const take = (signal: Named) => run({ kind: 'signal', signal })
  const sendSignal = (payload: Value, from: number) => take(rec({ kind: 'Deliver', payload, from }))
  /** Delivers all multicasts so far, and those that they cause. */
  const echo = (): Any[] => {
    const told: Any[] = []
    for (let next = sent.shift(); next !== undefined; next = sent.shift()) told.push(...sendSignal(next, 1))
    return told
  }
  function install(seq: number, quorate = true): void {
    const ring = rec({ rep: 1, seq })
    take(rec({ kind: 'Transitional', ring, members: setOf([1]) }))
    take(rec({ kind: 'Regular', ring, members: setOf([1]) }))
    take(rec({ kind: 'QuorumChanged', quorate, members: setOf([1]), total: 1, quorum: 1, expected: 1 }))
    take(rec({ kind: 'SyncDone', ring }))
  }
  run({ kind: 'start' })
  return {
    take,
    sendSignal,
    echo,
    install,
    sent,
    status: () => viewStatuses(node, state)[0],
    groups: () => viewStatuses(node, state).map(one => one.group),
  }
}

const viewId = (seq: number, generation = 1) =>
  rec({ lineage: rec({ ring: rec({ rep: 1, seq }), round: 0 }), generation })
const join = (client: number, view: Value = null, group = 'g') =>
  rec({ kind: 'ViewJoin', client, group, view, opens: false })
const leave = (client: number) => rec({ kind: 'ViewLeave', client })
const send = (client: number, body = 'x', size = body.length) => rec({ kind: 'ViewSend', client, body, size })
const result = (all: readonly Any[]) => all.find(one => one.kind === 'ViewAnswer')?.result
const events = (all: readonly Any[]) => all.flatMap(one => (one.kind === 'ViewEvent' ? [one.event.kind] : []))
const bodies = (all: readonly Any[]) => all.flatMap(one => (one.kind === 'ViewDeliver' ? [one.body] : []))

describe('a process', () => {
  test('is in a view after one exchange, and receives its own messages in it', () => {
    const { take, echo, install } = service()
    install(4)
    echo()
    expect(result(take(join(7)))).toBe('Ok')
    expect(events(echo())).toEqual(['Installs'])
    expect(result(take(send(7, 'hello')))).toBe('Ok')
    expect(bodies(echo())).toEqual(['hello'])
  })
  test('may join only this group, only with a view that existed, and only once', () => {
    const { take, echo, install } = service()
    expect(result(take(join(7, viewId(4))))).toBe('TryAgain')
    install(4)
    echo()
    expect(result(take(join(7, null, 'h')))).toBe('NotExist')
    expect(result(take(join(7, viewId(5))))).toBe('InvalidParam')
    expect(result(take(join(7, viewId(4))))).toBe('Ok')
    // It is the only process with state, so it continues.
    expect(echo().find(one => one.kind === 'ViewEvent')?.event.view.id).toEqual(viewId(4, 2))
    expect(result(take(join(8)))).toBe('Exist')
    expect(result(take(join(7)))).toBe('Exist')
    expect(result(take(send(8)))).toBe('NotExist')
    expect(result(take(leave(8)))).toBe('NotExist')
  })
  test('that leaves blocks the next process until its leave is delivered', () => {
    const { take, echo, install } = service()
    install(4)
    take(join(7))
    echo()
    expect(result(take(leave(7)))).toBe('Ok')
    expect(result(take(leave(7)))).toBe('NotExist')
    expect(result(take(join(8)))).toBe('TryAgain')
    expect(echo().map(one => one.kind)).toContain('ViewLeft')
    expect(result(take(join(8)))).toBe('Ok')
    // The process disconnects without leaving.
    take(rec({ kind: 'ViewFinalize', client: 8 }))
    echo()
    expect(result(take(join(9)))).toBe('Ok')
  })
  test('on a node without groups with views gets an error', () => {
    const { take, install, sent, status } = service(10_000, null)
    install(4)
    expect(result(take(join(7)))).toBe('NotSupported')
    expect(sent).toEqual([])
    expect(status()).toBeUndefined()
  })
})

describe('messages', () => {
  test('wait for the end of a synchronisation, and for the next view', () => {
    const { take, echo, install, sent, status } = service()
    install(4)
    take(join(7))
    echo()
    take(rec({ kind: 'Regular', ring: rec({ rep: 1, seq: 8 }), members: setOf([1]) }))
    expect(result(take(send(7, 'late')))).toBe('Ok')
    take(rec({ kind: 'QuorumChanged', quorate: true, members: setOf([1]), total: 1, quorum: 1, expected: 1 }))
    expect(sent).toEqual([])
    expect(status()).toMatchObject({ phase: 'exchanging', waitsFor: [1] })
    take(rec({ kind: 'SyncDone', ring: rec({ rep: 1, seq: 8 }) }))
    expect(bodies(echo())).toEqual(['late'])
    expect(status()).toMatchObject({ phase: 'stable', view: { lineage: '1.4/1', generation: 2, members: [1] } })
  })
  test('are refused while too much is in flight or buffered, and accepted again after delivery', () => {
    const { take, echo, install } = service(1_000)
    install(4)
    take(join(7))
    echo()
    expect(result(take(send(7, 'a', 700)))).toBe('Ok')
    expect(result(take(send(7)))).toBe('TryAgain')
    expect(bodies(echo())).toEqual(['a'])
    expect(result(take(send(7)))).toBe('Ok')
    expect(result(take(send(7, 'a', 65_537)))).toBe('TooBig')
    // While the group is blocked, buffered messages count.
    echo()
    install(8, false)
    expect(events(echo())).toEqual(['Blocks'])
    expect(result(take(send(7, 'a', 700)))).toBe('Ok')
    expect(result(take(send(7)))).toBe('TryAgain')
    take(leave(7))
    expect(echo().find(one => one.kind === 'ViewDropped')).toMatchObject({ client: 7, count: 1 })
  })
  test('of another group, or of nodes that do not participate, are ignored', () => {
    const { sendSignal, take, echo, install, status } = service()
    install(4)
    const enters = (group: string) => rec({ kind: 'FilterMcast', group, message: rec({ kind: 'Enters' }) })
    take(join(7))
    echo()
    sendSignal(enters('h'), 2)
    expect(status()?.phase).toBe('stable')
    sendSignal(enters('g'), 2)
    expect(status()?.phase).toBe('exchanging')
  })
})

describe('an opened group', () => {
  const open = (client: number, group: string) => rec({ ...join(client, null, group), opens: true })
  const enters = (participants: readonly number[], group = 'mount') =>
    rec({ kind: 'OpenedMcast', group, participants: setOf(participants), message: rec({ kind: 'Enters' }) })

  test('has a view of its own, and is dropped at the next ring once its process has left', () => {
    const { take, echo, install, groups } = service()
    install(4)
    expect([join(7), join(8, null, 'mount'), open(8, 'mount'), open(7, 'other')].map(one => result(take(one)))).toEqual(
      ['Ok', 'NotExist', 'Ok', 'Exist'],
    )
    echo()
    take(send(8, 'to the mount'))
    expect(echo()).toMatchObject([{ kind: 'ViewDeliver', client: 8, body: 'to the mount' }])
    take(leave(8))
    echo()
    expect(groups()).toEqual(['g', 'mount'])
    install(8)
    expect(groups()).toEqual(['g'])
  })
  test('is ignored if its sender has other participants, or if it is configured here', () => {
    const { sendSignal, install, groups, echo, status } = service()
    install(4)
    echo()
    sendSignal(enters([1, 2]), 2)
    sendSignal(enters([], 'g'), 2)
    expect([groups(), status()?.phase]).toEqual([['g'], 'blocked'])
    sendSignal(enters([]), 2)
    expect(groups()).toEqual(['g', 'mount'])
  })
})
