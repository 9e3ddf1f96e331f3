import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { Cpg } from '../../../../gen/groups/cpg.ts'
import { rec, setOf } from '../../../core/value.ts'
import { configureNode } from '../../control/configure.ts'
import { signalDispatcher } from '../../groups/listeners.ts'
import { createHost } from '../../host/host.ts'
import { connect } from '../testing/client.ts'
import { errors } from '../wire.ts'
import { maxUnfragmented, requests, responses } from './messages.ts'
import { cpgLibrary } from './service.ts'

// biome-ignore lint/suspicious/noExplicitAny: signals of the spec
type Any = any
const seed = Number(process.env.MUSTER_SEED ?? 44)
const turn = () => new Promise(setImmediate)

/** Node 1 of a ring of two. Its multicasts wait for `rotate`. */
function served(underWay = 4_194_304) {
  const queue: Any[] = []
  const { node } = configureNode({ name: 'Cpg', machines: [Cpg] }, 1, { Cpg: { enabled: true, underWay } }) as Any
  const sendSignal = signalDispatcher([
    { handlerFor: kind => library.handlerFor?.(kind) },
    { handlerFor: kind => (kind === 'Multicast' ? (signal: Any) => queue.push(signal.payload) : undefined) },
  ])
  const observe = (step: Any) => void [sendSignal(step), library.observe?.(step)]
  const host = createHost(node, { save: () => undefined, observe } as Any, { onHalt: expect.fail } as Any)
  const library = cpgLibrary({ host, daemon: { system: { clock: { soon: setImmediate } } } } as Any)
  const from = (peer: number, payload: Any) =>
    host.sendSignal(rec({ kind: 'Deliver', payload: rec(payload), from: peer }))
  const rotate = () => queue.splice(0).map(payload => from(1, payload) && payload.kind)
  host.start()
  host.sendSignal(rec({ kind: 'Regular', ring: rec({ rep: 1, seq: 4 }), members: setOf([1, 2]) }))
  host.sendSignal(rec({ kind: 'Activate', service: 2 }))
  host.sendSignal(rec({ kind: 'SyncDone' }))
  function member(pid: number, group = 'crmd\0', flags = 0) {
    const client = connect(library)
    const joined = client.ask(requests.join, 168, { 16: group.length, 24: group, 152: pid, 160: flags })?.u32(16)
    rotate()
    const send = (body: string) => client.ask(requests.mcast, 40 + body.length, { 32: body.length, 40: body })
    const of = (id: number) => client.events.filter(one => one.id === id)
    const bodies = () => of(responses.deliver).map(one => one.latin1(184, one.u32(160)))
    return { ...client, joined, send, raw: client.send, of, bodies }
  }
  return { library, member, rotate, from }
}

const fragment = (client: Any, whole: number, place: number, body: string) =>
  client.ask(requests.partialMcast, 56 + body.length, { 32: whole, 40: body.length, 48: place, 56: body })?.u32(16)

test('names that differ in a last NUL are different groups', () => {
  const { member, rotate } = served()
  const [pacemaker, other] = [member(1), member(2, 'crmd')]
  pacemaker.send('hello')
  rotate()
  expect([pacemaker.bodies(), other.bodies()]).toEqual([['hello'], []])
  expect(pacemaker.of(responses.deliver)[0]?.latin1(32, 5)).toBe('crmd\0')
})

test('a client leaves only the group that it names', () => {
  const { member, rotate } = served()
  const client = member(1, 'g')
  expect([client.ask(requests.leave, 160, { 16: 1, 24: 'h' })?.u32(16), rotate()]).toEqual([errors.NotExist, []])
  client.ask(requests.leave, 160, { 16: 1, 24: 'g' })
  expect(rotate()).toEqual(['ProcLeave'])
})

test('the ring is reported at a join only to a client that asks for it', () => {
  const { member } = served()
  expect([0, 1].map(flags => member(flags + 1, 'g', flags).of(responses.totemConfchg).length)).toEqual([0, 1])
})

test("the groups of Muster's own services are refused", () => {
  expect(served().member(1, 'muster-resources-3').joined).toBe(errors.Access)
})

test('multicasts are queued in order while the ring is full, and precede the leave of a dead client', async () => {
  const { member, rotate } = served(300)
  const [sender, listener] = [member(1), member(2)]
  for (const body of 'abc') sender.send(body)
  expect(sender.state.paused).toBe(true)
  sender.close()
  const order = []
  for (const _ of 'abcd') {
    order.push(...rotate())
    await turn()
  }
  expect(order).toEqual(['GroupMcast', 'GroupMcast', 'GroupMcast', 'ProcLeave'])
  expect(listener.bodies()).toEqual(['a', 'b', 'c'])
})

test('a large message arrives in fragments that libcpg can assemble, and its buffer is freed', async () => {
  const { member, rotate } = served(300)
  const client = member(1)
  const whole = maxUnfragmented + 5
  expect(fragment(client, whole, 1, 'abcdef')).toBe(errors.Ok)
  fragment(client, whole, 3, 'x'.repeat(whole - 6))
  expect(rotate()).toEqual(['GroupFragmentOf', 'GroupFragmentOf'])
  const heads = client.of(responses.partialDeliver).map(one => [160, 168, 192].map(at => one.u32(at)))
  expect(heads).toEqual([
    [whole, maxUnfragmented, 1],
    [whole, 5, 3],
  ])
  client.send('a')
  expect(client.state.paused).toBe(false)
  await turn()
  expect(client.responses.at(-1)?.u32(16)).toBe(errors.Ok)
})

test('unfinished messages are bounded for each client and for all', () => {
  const { member } = served()
  const first = (pid: number, whole: number) => fragment(member(pid), whole, 1, 'x')
  expect(first(1, 2 ** 24 + 1)).toBe(errors.TooBig)
  expect([2, 3, 4, 5, 6].map(pid => first(pid, 2 ** 24))).toEqual([...Array(4).fill(errors.Ok), errors.NoMemory])
})

test('a group that outgrows the arrays of libcpg disconnects its clients, and refuses more', () => {
  const { member, from } = served()
  const client = member(1, 'g')
  for (let pid = 1; pid <= 128; pid++) from(2, { kind: 'ProcJoin', group: 'g', pid })
  expect(Math.max(...client.of(responses.confchg).map(one => one.u32(160)))).toBe(128)
  expect(client.log).toEqual([expect.stringContaining('129 members')])
  expect(member(2, 'g').joined).toBe(errors.NoSpace)
})

test('a client that does not read is disconnected, and the others miss nothing', () => {
  const { member, from } = served()
  const [deaf, listener] = [member(1, 'g'), member(2, 'g')]
  deaf.state.reads = false
  const body = 'x'.repeat(1_000_000)
  for (let i = 0; i < 42; i++) from(1, { kind: 'GroupMcast', group: 'g', pid: 2, body, size: body.length })
  expect([deaf.log, listener.of(responses.deliver).length]).toEqual([
    [expect.stringContaining('has not read 40 MiB')],
    42,
  ])
})

test(`any bytes get a response, are a multicast, or end the connection as malformed (seed ${seed})`, async () => {
  const small = fc.array(fc.oneof(fc.nat(3), fc.nat(200), fc.nat(2 ** 32 - 1)), { maxLength: 50, size: 'max' })
  const property = fc.property(fc.nat(14), small, async (id, words) => {
    const client = served().member(1)
    client.raw(Buffer.from(Uint32Array.of(id, ...words).buffer))
    await turn()
    if (client.log.length > 0) expect(client.log).toEqual([expect.stringContaining('malformed request')])
    else expect(client.responses.length).toBe(id === requests.mcast ? 1 : 2)
  })
  await fc.assert(property, { seed, numRuns: 300 })
})
