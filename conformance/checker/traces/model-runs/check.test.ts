import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { rec } from '../../../../src/core/value.ts'
import { close } from '../../../../src/explore/model/close.ts'
import type { TModel } from '../../../../src/lang/typed.ts'
import { createSim } from '../../../../src/simulate/sim.ts'
import { calmLinks } from '../../../../src/simulate/sim-net.ts'
import { modelsOf } from '../../../../src/spec-loader/load.ts'
import { conform } from '../conform.ts'
import type { Judgement } from '../judgement.ts'
import { linkRelease } from '../linked-release.ts'
import { byNode, judged, line, specsOf } from '../testing/runs.ts'

const lamps = (properties: string, more = '') =>
  specsOf(`
message Hello
signal Toggle
signal Greet(peer: Node)
signal Toggled(count: int)
machine Lamp {
  config { most: int = 2 }
  durable { count: int = 0 }
  state { lit: bool = false }
  timer check = 1s
  on Toggle {
    lit := not lit
    count := count + 1
    arm check
    emit Toggled(count)
  }
  on check { ignore "it only shows that the node lives" }
  on Greet(peer) { send Hello to peer }
  on Hello { ignore "it only orders steps" }
}
stack Lamps = Lamp
monitor Firsts {
  state { seen: int = 0 }
  on Toggled(count) at node {
    if count == 1 { seen := seen + 1 }
    assert once: seen <= 1
  }
}
model Room {
  nodes 2 of Lamps
  world { links datagram crashes <= 1 restarts operator Toggle at any node }
  ${properties}
}
${more}`)

const exclusive = 'always one: no a, b in nodes: a != b and a.lit and b.lit'
const one = await lamps(exclusive)
const both = (event: string) => [1, 2].map(node => line(node, event))
const toggle = (node: number) => line(node, 'signal', 'Toggle')
const greet = (from: number) => [
  line(from, 'signal', 'Greet', { fields: { peer: 3 - from } }),
  line(from, 'send', 'Hello', { to: 3 - from }),
]
const hello = (node: number) => line(node, 'receive', 'Hello', { from: 3 - node })
const outcomes = ({ outcomes = [] }: Judgement) =>
  Object.fromEntries(outcomes.map(it => [it.name, `${it.outcome} ${it.detail}`.trim()]))

describe('an invariant', () => {
  /** Whether both lamps are lit at once, in each interleaving that has no message arrive before it is sent. */
  function* clashes(rest: string[], lit: boolean[], mail: number[], clash: boolean): Generator<boolean> {
    if (rest.every(acts => acts === '')) yield clash
    for (const [i, acts] of rest.entries()) {
      const [action] = acts
      if (!action || (action === 'r' && mail[i] === 0)) continue
      const now = action === 't' ? lit.with(i, !lit[i]) : lit
      const left = mail.map((count, j) => count + Number(action === 's' && j !== i) - Number(action === 'r' && j === i))
      yield* clashes(rest.with(i, acts.slice(1)), now, left, clash || now.every(Boolean))
    }
  }

  test('without clocks gets the verdict of a brute force over all interleavings', async () => {
    const seen = new Set<string>()
    const scripts = fc.array(fc.tuple(fc.constantFrom(1, 2), fc.boolean()), { minLength: 4, maxLength: 7 })
    const property = fc.property(scripts, script => {
      const lines = script.flatMap(([node, talks]) => (talks ? [...greet(node), hello(3 - node)] : [toggle(node)]))
      // A last exchange shows that both lived to the end.
      const files = byNode([...both('start'), ...lines, ...greet(1), ...greet(2), hello(1), hello(2)])
      const letters: Record<string, string> = { 'signal Toggle': 't', 'send Hello': 's', 'receive Hello': 'r' }
      const acts = files.map(file => file.map(it => letters[`${it.event} ${it.name}`] ?? '').join(''))
      const found = new Set(clashes(acts, [false, false], [0, 0], false))
      const expected = found.size === 2 ? 'undetermined' : found.has(true) ? 'rejected' : 'accepted'
      seen.add(expected)
      expect(judged(files, one).judgement).toBe(expected)
    })
    await fc.assert(property, { numRuns: 100 })
    expect(seen.size).toBe(3)
  })

  test('is settled by one file or by times, but not by equal or impossible ones', () => {
    const run = (...nodes: number[]) => [...both('start'), ...greet(1), hello(2), ...nodes.map(toggle)]
    const timed = (lines: { node: number }[], time: (i: number, node: number) => number) =>
      judged(byNode(lines.map((it, i) => ({ ...it, time: time(i, it.node) }))), one).judgement
    for (const [lines, verdict] of [
      [run(1, 1, 2, 2), 'accepted'],
      [run(1, 2, 1, 2), 'rejected'],
    ] as const) {
      expect(judged([lines], one).judgement).toBe(verdict)
      expect(timed(lines, i => i)).toBe(verdict)
      expect(timed(lines, () => 5)).toBe('undetermined')
      expect(timed(lines, (i, node) => i - 100 * node)).toBe('undetermined')
    }
  })

  test('stays violated after a stop where the model has no crashes', async () => {
    const calm = { ...(await lamps(exclusive, 'model Calm of Room { world { crashes <= 0 } }')), model: 'Calm' }
    const lines = [...both('start'), toggle(1), line(1, 'stop'), toggle(2), line(2, 'stop')]
    expect(judged([lines], calm)).toMatchObject({ reasons: [expect.stringContaining('Calm has no crashes')] })
    expect(judged(byNode(lines), calm).judgement).toBe('rejected')
  })

  test('is not held against a node that was down, or may have been', () => {
    const verdict = (between: object[], after: object[] = [], pace = 1) => {
      const lines = [...both('start'), toggle(1), ...between, toggle(2), ...after]
      return judged([lines.map((it, i) => ({ ...it, time: i * pace }))], one).judgement
    }
    expect(verdict([line(1, 'crash')])).toBe('accepted')
    expect(verdict([line(1, 'stop')])).toBe('accepted')
    expect(verdict([], [line(1, 'start')])).toBe('accepted')
    expect(verdict([], [], 5_000)).toBe('accepted')
    expect(verdict([])).toBe('undetermined')
    expect(verdict([], both('stop'))).toBe('rejected')
  })
})

describe('every property', async () => {
  const specs = await lamps(
    `monitors Firsts
    always all: size(alive) == 2
    always few: forall n in nodes: n.count <= n.config.most
    always linked: healed
    sometimes first: 1.lit
    sometimes second: 2.lit
    eventually some: exists n in nodes: n.lit
    eventually each for n in nodes: n.lit
    always eventually dark: not 1.lit
    leadsTo out for n in nodes: n.lit ~> not n.lit
    leadsTo never: 2.lit ~> 1.lit`,
    'model Calm of Room { world { crashes <= 0 } always still: 1.count == 0 }',
  )

  test('gets an outcome, and late starts or final stops violate none', () => {
    const judgement = judged([[line(1, 'start'), toggle(1), line(2, 'start'), ...both('stop')]], specs)
    expect(judgement.judgement).toBe('accepted')
    expect(outcomes(judgement)).toEqual({
      Firsts: 'held',
      all: 'held',
      few: 'held',
      linked: expect.stringMatching(/^not judged .*network/),
      first: 'seen at a:2',
      second: 'not seen in this run',
      some: 'met at a:2',
      never: 'not triggered in this run',
      each: 'open at the end, for n = 2 since a:3',
      out: 'open at the end, for n = 1 since a:2',
      dark: 'open at the end, since a:2',
      still: 'not judged still fails at a:2, but the world of Calm allows less than that of Room',
    })
  })

  test('that needs a missing node is named, while the others can reject', () => {
    expect(outcomes(judged([[line(1, 'start'), hello(1), ...[1, 1, 1].map(toggle)]], specs))).toMatchObject({
      all: expect.stringMatching(/^not judged .*no trace of node 2/),
      few: 'violated at a:5',
    })
  })

  test('of another model with the same world rejects', async () => {
    const two = await lamps('', `model Strict of Room { ${exclusive} }`)
    const run = [[...both('start'), toggle(1), toggle(2), ...both('stop')]]
    expect(judged(run, two)).toMatchObject({
      rejection: { found: 'node 1: lit = true (a:3); node 2: lit = true (a:4)' },
    })
    expect(judged(run, { ...two, model: 'Room' }).judgement).toBe('accepted')
  })

  test('is checked in the traces of generated nodes, alone or beside a program', async () => {
    const { nodes } = close(modelsOf(specs.program).get('Room') as TModel, specs.program, specs.machineOf)
    const files: [string[], string[]] = [[], []]
    const sim = createSim({
      nodes,
      seed: 1,
      world: { kind: 'links', links: calmLinks },
      record: (node, text) => files[node - 1]?.push(text),
    })
    for (const { self } of nodes) {
      sim.start(self)
      sim.signal(self, rec({ kind: 'Toggle' }))
      sim.run(10 * self)
    }
    const release = await linkRelease(specs.program)
    const generated = judged(files, names => conform(names, release))
    expect(outcomes(generated)).toMatchObject({ all: 'held', Firsts: 'violated at b:3', each: 'met at b:3' })
    expect(judged([files[0], [line(2, 'start')]], specs).judgement).toBe('accepted')
    expect(judged([files[0], [line(2, 'start'), toggle(2)]], specs).judgement).toBe('rejected')
  })
})

test('with views, an invariant is checked once all members have delivered every message', async () => {
  const specs = await specsOf(`
type Ring = { rep: Node, seq: int }
signal Regular(ring: Ring, members: set<Node>)
signal Multicast(payload: int)
signal Deliver(payload: int, from: Node)
machine Voter {
  state { votes: int = 0 }
  on Regular { votes := 0 emit Multicast(payload: 1) }
  on Deliver(payload) { votes := votes + payload }
}
stack Voters = Voter
model Votes {
  nodes 2 of Voters
  world { views Regular, Multicast, Deliver }
  always both: forall n in alive: n.votes == 2
}`)
  const ring = (seq: number, ...members: number[]) => [
    ...members.map(node => line(node, 'signal', 'Regular', { fields: { ring: { rep: members[0], seq }, members } })),
    ...members.flatMap(node => members.map(from => line(node, 'signal', 'Deliver', { fields: { payload: 1, from } }))),
  ]
  const outcome = (...lines: object[]) => outcomes(judged([[...both('start'), ...lines]], specs)).both
  expect(outcome(...ring(1, 1, 2), ...ring(2, 1, 2))).toBe('held')
  expect(outcome(...ring(1, 1, 2), ...ring(2, 1))).toBe('violated at a:10')
  expect(outcome(...ring(1, 1, 2).slice(0, -1))).toMatch(/^not judged/)
})

test('signals of the last step before a crash are not known to have reached the application', async () => {
  const specs = await lamps('monitors Firsts')
  const notesOf = (...end: object[]) => judged([[...both('start'), toggle(1), ...end, line(1, 'start')]], specs).notes
  expect(notesOf()).toContain(
    'whether the application of node 1 received Toggled(count: 1) of a:3, the last step before a crash',
  )
  expect(notesOf(line(1, 'stop')).join()).not.toContain('application')
})
