import { appendFileSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { conform } from '../../../conformance/checker/traces/conform.ts'
import { linkRelease } from '../../../conformance/checker/traces/linked-release.ts'
import { report } from '../../../conformance/checker/traces/report.ts'
import type { Named } from '../../core/machine.ts'
import { type List, rec } from '../../core/value.ts'
import { simulate } from '../../simulate/model/simulate.ts'
import { createSim, type Sim } from '../../simulate/sim.ts'
import { createHost } from '../host/host.ts'
import type { App } from './app.ts'
import { activate, type Linked, loadModel, nodeOf } from './model.ts'
import { Incarnation, runNode } from './run-node.ts'
import { example } from './testing/examples.ts'
import { freeAddresses } from './testing/ports.ts'

function folder(): string {
  const made = mkdtempSync(path.join(tmpdir(), 'muster-inbox-'))
  onTestFinished(() => rmSync(made, { recursive: true }))
  return made
}

async function gate(links: string, condition = 'rank <= allowed'): Promise<Linked> {
  const spec = folder()
  const text = `
    message Item(rank: int)
    signal Allow(most: int)
    signal Lost(peer: Node)
    signal Took(rank: int)
    machine Gate {
      state { allowed: int = 1  taken: list<int> = [] }
      timer countdown = 10s
      on start { arm countdown  send Item(rank: 2) to self }
      on countdown { allowed := 1 }
      on Allow(most) { allowed := most }
      on Lost { taken := taken + [0] }
      on Item(rank) await ${condition} { taken := taken + [rank]  emit Took(rank)  send Item(rank) to 2 }
    }
    stack Gates = Gate
    model Gated { nodes 3 of Gates  world { links ${links} } }`
  writeFileSync(path.join(spec, 'gate.mu'), text)
  return activate(await loadModel('Gated', { spec }))
}

const item = (rank: number): Named => rec({ kind: 'Item', rank })
const allow = (most: number): Named => rec({ kind: 'Allow', most })
const takenIn = ([state]: readonly unknown[]): number[] => [...(state as { taken: List<number> }).taken]
const idle = (): void => undefined
const turn = (): Promise<void> => new Promise(resolve => setImmediate(resolve))

function started({ closed }: Linked): Sim {
  const sim = createSim({
    nodes: closed.nodes,
    seed: 1,
    linkRules: closed.world,
    world: { kind: 'carried', send: idle },
  })
  sim.start(1)
  return sim
}

test.each([
  ['datagram', [1, -1], [1, -1, 2, 2]],
  ['soup', [1, -1], [1, -1, 2]],
  ['fifo', [-1], [-1, 2, 2, 1]],
  ['stream', [-1], [-1, 2, 2, 1]],
])('a deferred message blocks only an ordered link of its own sender: %s', async (links, before, after) => {
  const sim = started(await gate(links))
  for (const rank of [2, 2, 1]) sim.deliver(2, 1, item(rank))
  sim.deliver(3, 1, item(-1))
  expect(takenIn(sim.state(1))).toEqual(before)
  sim.signal(1, allow(2))
  expect(takenIn(sim.state(1))).toEqual(after)
})

test('in a simulation, a deferred datagram survives a reboot but not a crash', async () => {
  const sim = started(await gate('datagram'))
  sim.deliver(2, 1, item(2))
  sim.crash(1, 'now')
  sim.start(1)
  sim.deliver(2, 1, item(3))
  sim.reboot(1)
  sim.signal(1, allow(3))
  expect(takenIn(sim.state(1))).toEqual([3])
})

test('a condition on a timer becomes true without a step', async () => {
  const sim = started(await gate('datagram  clocks timed, tick 1s', 'left(countdown) < 5s'))
  sim.deliver(2, 1, item(2))
  sim.run(4900)
  expect(takenIn(sim.state(1))).toEqual([])
  sim.run(200)
  expect(takenIn(sim.state(1))).toEqual([2])
})

test('a full inbox loses messages over lossy links, and otherwise halts the node', async () => {
  const [lossy, reliable] = [started(await gate('fifo, lossy')), started(await gate('fifo'))]
  for (const sim of [lossy, reliable]) for (let i = 0; i < 16_400; i++) sim.deliver(2, 1, item(2))
  expect(reliable.halted()?.why.message).toContain('too many messages from node 2')
  lossy.signal(1, allow(2))
  expect(takenIn(lossy.state(1))).toHaveLength(16_384)
})

test.each([
  ['crashes <= 1', [2, 3, 0], ['signal', 'send', 'signal', 'send']],
  ['cuts <= 1', [0], []],
])('a broken stream treats deferred messages as the world with %s does', async (fault, taken, effects) => {
  const model = await gate(`stream, notice Lost  ${fault}`)
  const seen: string[] = []
  const network = { send: () => void seen.push('send'), close: async () => idle() }
  const incarnation = new Incarnation(model, nodeOf(model, 1), network, { node: 1, state: folder() })
  const node = incarnation.start(undefined)
  node.on('Took', () => void seen.push('signal'))
  for (const rank of [2, 3]) incarnation.deliver(2, item(rank))
  incarnation.lost(2)
  node.signal(allow(3))
  await turn()
  await node.stop()
  expect([takenIn(incarnation.host.state()), seen.slice(1)]).toEqual([taken, effects])
})

test('a trace that handles a message whose await is false is rejected', async () => {
  const model = await gate('datagram')
  const file = path.join(folder(), 'trace.jsonl')
  const record = (line: string): void => appendFileSync(file, `${line}\n`)
  const ports = { now: () => 0, send: idle, after: () => idle, choose: Math.min, save: idle, observe: idle, record }
  // Without `onDeferred`, the host consumes the message.
  const host = createHost(nodeOf(model, 1), ports, { incarnation: 0, changes: true, onHalt: idle })
  host.start()
  host.deliver(1, item(2))
  const judgement = conform([file], await linkRelease(model.closed.program))
  expect(judgement.judgement).toBe('rejected')
  expect(report(judgement)).toContain('the message must wait, because `await rank <= allowed`')
})

test('the echo algorithm finishes in simulated time', async () => {
  const app: App = node => {
    const proceed = (): void => node.signal({ kind: 'Proceed' })
    node.after(1000 * node.id, proceed)
    node.on('Collected', () => {
      proceed()
      proceed()
    })
  }
  const { found, pending } = await simulate(await example('Echo'), { app, seed: 1, runs: 10 })
  expect([found, pending]).toEqual([undefined, {}])
})

test('the echo algorithm builds a tree on three live nodes, and its traces are accepted', async () => {
  const model = activate(await example('Echo'))
  const [state, addresses] = [folder(), await freeAddresses(3)]
  const traces = [1, 2, 3].map(id => path.join(state, `${id}.jsonl`))
  const nodes = await Promise.all(
    traces.map((trace, i) => runNode(model, { node: i + 1, state, addresses, trace, log: idle })),
  )
  const finished = nodes.map(async node => {
    await node.once('Collected')
    node.signal({ kind: 'Proceed' })
    node.signal({ kind: 'Proceed' })
  })
  // Node 3 sleeps until the wave has reached node 2.
  for (const node of nodes.slice(0, 2)) node.signal({ kind: 'Proceed' })
  await expect.poll(() => nodes[1]?.state('Echoer').received, { timeout: 600_000 }).toBe(1)
  expect(nodes[2]?.state('Echoer').received).toBe(0)
  nodes[2]?.signal({ kind: 'Proceed' })
  await Promise.all(finished)
  await Promise.all(nodes.map(node => node.stop()))
  expect(nodes.flatMap(node => [...node.state('Echoer').children]).sort()).toEqual([2, 3])
  expect(conform(traces, await linkRelease(model.closed.program, 'Echo')).judgement).toBe('accepted')
})
