import { setImmediate } from 'node:timers/promises'
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import type { Node } from '../../../core/stack.ts'
import { createSim } from '../../../simulate/sim.ts'
import { calmLinks } from '../../../simulate/sim-net.ts'
import { generatedMachines } from '../../../spec-loader/load.ts'
import { corosyncMachines } from '../../../spec-loader/stacks.ts'
import { seed, usually } from '../../../testing/random.ts'
import { createEventLogger } from '../../control/event-log.ts'
import { signalDispatcher } from '../../groups/listeners.ts'
import { createQuorum } from '../../groups/quorum.ts'
import { type QuorumStatus, quorumStatus } from '../../groups/quorum-info.ts'
import { type Clock, realClock } from '../../host/clock.ts'
import { clusterOf } from '../../testing/cluster.ts'
import { quorumLibrary } from '../quorum/service.ts'
import { connect } from '../testing/client.ts'
import { errors, type Request } from '../wire.ts'
import { votequorumLibrary } from './service.ts'

const stack = { name: 'Corosync', machines: [...(await generatedMachines(corosyncMachines)).values()] }

/** A formed ring, with both libraries and the control socket's requests on node 1. `shown`: its status after each step. */
function ring(ids: readonly number[], fixedVotes?: string) {
  const nodes = clusterOf(stack, ids)
  const node = nodes[0] as Node
  const [shown, watched] = [new Set<string>(), [] as QuorumStatus[]]
  const state = () => sim.state(1)
  const sim = createSim({
    nodes,
    seed: 1,
    world: { kind: 'links', links: calmLinks },
    observe: (id, step) => {
      if (id !== 1) return
      sendSignal(step)
      quorum.observe(step)
      const { members, quorate, totalVotes } = narrated.status(step.state)
      shown.add(`${members} ${quorate} ${totalVotes}`)
    },
  })
  const clock: Clock = { ...realClock, soon: act => void sim.clock.at(sim.clock.now(), act) }
  const quorum = createQuorum({
    node,
    clock,
    fixedVotes,
    sendSignal: signal => sim.signal(1, signal),
    sendLine: (_, line) => watched.push(JSON.parse(line)),
    status: which => quorumStatus(node, state(), which, String),
  })
  const narrated = createEventLogger(node, () => {})
  const libraries = { quorum: quorumLibrary(), votequorum: votequorumLibrary({ node, state }, quorum) }
  const sendSignal = signalDispatcher([
    quorum,
    narrated,
    ...Object.values(libraries).map(one => ({ handlerFor: one.handlerFor as never })),
  ])
  for (const id of ids) sim.start(id)
  sim.run(1000)
  shown.clear()
  const client = (name: keyof typeof libraries) => connect(libraries[name], clock)
  return { sim, quorum, client, shown, watched }
}

function words(event: Request, at: number, count: number): number[] {
  return Array.from({ length: count }, (_, i) => event.u32(at + 4 * i))
}

test('votes that a watchdog relies on cannot be changed', () => {
  const { sim, quorum } = ring([1, 2, 3], 'a watchdog')
  expect(quorum.ask(1, { do: 'set-votes', node: 1, votes: 2 })).toEqual({
    result: 'NotSupported',
    reason: 'a watchdog',
  })
  sim.run(1000)
  expect(quorum.ask(1, { do: 'quorum' })).toMatchObject({ totalVotes: 3 })
})

test('a node that is cut off never shows its new ring as quorate, to any client', () => {
  const { sim, quorum, client, shown, watched } = ring([1, 2, 3])
  const [tracker, votes] = [client('quorum'), client('votequorum')]
  tracker.ask(4, 24, { 16: 1 })
  tracker.ask(1, 24, { 16: 4 })
  quorum.ask(1, { do: 'watch' })
  sim.reach.split([[1]])
  sim.run(3000)

  expect([...shown]).toEqual(['1,2,3 true 3', '1 false 1'])
  expect(watched.map(one => [one.members.length, one.quorate])).toEqual([[1, false]])
  const [nodeList, verdict] = tracker.events as [Request, Request]
  expect(tracker.events.map(one => one.id)).toEqual([7, 6])
  expect([nodeList.u32(40), nodeList.u32(48), nodeList.u32(56), ...words(nodeList, 60, 3)]).toEqual([1, 0, 2, 1, 2, 3])
  expect([verdict.u32(24), verdict.u64(40), ...words(verdict, 48, 2)]).toEqual([0, nodeList.u64(32), 1, 1])
  // Node, state, votes and expected votes of a dead node.
  expect(words(votes.ask(0, 24, { 16: 3 }) as Request, 24, 4)).toEqual([3, 2, 1, 3])
})

test('a device is sent the node list, and the verdict waits for its poll', () => {
  const { sim, quorum, client } = ring([1, 2])
  const device = client('votequorum')
  const poll = (list: Request) => device.ask(8, 296, { 16: 'q', 272: 1, 280: list.u32(32), 288: list.u64(40) })?.u32(16)
  device.ask(5, 272, { 16: 'q' })
  sim.run(500)
  device.ask(3, 32, { 16: 7n, 24: 2 })
  const before = device.events.splice(0)[0] as Request
  expect(poll(before)).toBe(errors.Ok)
  sim.crash(2, 'now')
  sim.run(4000)

  expect(device.events.map(one => one.id)).toEqual([5])
  expect(quorum.ask(1, { do: 'quorum' })).toMatchObject({ quorate: true, members: [{ node: 1 }, { node: 2 }] })
  // A client that begins to track now has the new node list, so it must not receive the old quorum.
  const late = client('votequorum')
  late.ask(3, 32, { 24: 1 })
  expect(late.events[1]?.u32(24)).toBe(0)
  // A device on the control socket has no other source for the ring.
  quorum.ask(1, { do: 'device-register', name: 'q' })
  expect(quorum.ask(1, { do: 'quorum' })).toMatchObject({ quorate: false, undecided: true, members: [{ node: 1 }] })

  expect([poll(before), poll(device.events[0] as Request)]).toEqual([errors.MessageError, errors.Ok])
  sim.run(500)
  expect(device.events.map(one => one.id)).toEqual([5, 3])
  expect(words(device.events[1] as Request, 48, 6)).toEqual([1, 1, 2, 2, 0, 0])
})

test(`any bytes get a response, or end the connection as malformed, and the node continues (seed ${seed})`, async () => {
  const word = fc.oneof(fc.nat(4), fc.constantFrom(0x71, 2 ** 31 - 1, 2 ** 31, 2 ** 32 - 1), fc.nat(2 ** 32 - 1))
  const request = fc.record({
    library: fc.constantFrom('quorum', 'votequorum', 'votequorum'),
    id: fc.nat(10),
    filler: fc.constantFrom(0, 0, 0x71, 0xff),
    fields: fc.dictionary(fc.constantFrom('16', '20', '24', '272', '280', '288', '292'), word),
    size: fc.oneof(fc.constant(528), fc.integer({ min: 16, max: 528 })),
  })
  const property = fc.property(fc.array(request, { maxLength: 25, size: 'max' }), async requests => {
    const { sim, client } = ring([1])
    for (const { library, id, filler, fields, size } of requests) {
      const bytes = Buffer.alloc(528, filler)
      for (const [at, value] of Object.entries({ ...fields, 0: id })) bytes.writeUInt32LE(value, Number(at))
      const one = client(library)
      if (!one.send(bytes.subarray(0, size))) {
        sim.run(300)
        await setImmediate()
      }
      const answers = [...one.responses, ...one.events]
      expect(one.log).toEqual(one.responses.length === 1 ? [] : [expect.stringContaining('malformed request')])
      expect(answers.map(answer => answer.u32(8))).toEqual(answers.map(answer => answer.bytes.length))
    }
    sim.run(300)
    expect(sim.halted()).toBeUndefined()
  })
  await fc.assert(property, { seed, numRuns: usually(12) })
})
