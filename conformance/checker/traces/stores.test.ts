import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { gzipSync } from 'node:zlib'
import { afterAll, expect, test } from 'vitest'
import { rec } from '../../../src/core/value.ts'
import { createSim } from '../../../src/simulate/sim.ts'
import { calmLinks } from '../../../src/simulate/sim-net.ts'
import { segmentName } from '../../../src/trace/segments.ts'
import { conform } from './conform.ts'
import { linkRelease } from './linked-release.ts'
import { report } from './report.ts'
import { judged, specsOf } from './testing/runs.ts'

const { program, machineOf } = await specsOf(`
signal Want
message Ask(n: int)
machine Asker {
  state { asked: int = 0  got: int = 0 }
  on Want { asked := asked + 1  send Ask(n: asked) to 1 }
  on Ask { got := got + 1 }
}
stack Askers = Asker
model Asking {
  nodes 2 of Askers
  world { links datagram  operator Want at any node }
  always few: 1.got < 10
  always caused: 1.got <= 2.asked
}`)
const release = await linkRelease(program)
const folder = mkdtempSync(path.join(tmpdir(), 'muster-stores-'))
afterAll(() => rmSync(folder, { recursive: true }))

/** Node 2 asks once a second. Returns each node's lines, and the segments of node 1, with three events each. */
function run(times) {
  const [lines, segments] = [[[], []], []]
  const store = {
    admits: (time, header) =>
      segments.at(-1)?.lines.length < 4 || segments.push({ time, lines: [[...header({})].join('')] }),
    append: line => segments.at(-1).lines.push(line),
  }
  const stack = { name: 'Askers', machines: [machineOf('Asker')] }
  const sim = createSim({
    nodes: [1, 2].map(self => ({ stack, self, contexts: [{ self, config: {} }] })),
    seed: 1,
    world: { kind: 'links', links: calmLinks },
    record: (node, line) => lines[node - 1].push(line),
    store: node => (node === 1 ? store : undefined),
  })
  for (const node of [1, 2]) sim.start(node)
  for (let i = 0; i < times; i++) {
    sim.signal(2, rec({ kind: 'Want' }))
    sim.run(1000)
  }
  return { lines, segments }
}

function stored(name, segments) {
  mkdirSync(path.join(folder, name))
  return segments.map(({ time, lines, isDamaged }, i) => {
    const [file, bytes] = [
      path.join(folder, name, segmentName({ number: i + 1, time })),
      gzipSync(`${lines.join('\n')}\n`),
    ]
    if (isDamaged) bytes[bytes.length - 6] ^= 1
    writeFileSync(file, bytes)
    return file
  })
}

test("a user's invariant is checked beyond the end of another node's trace, as far as it can be", () => {
  const verdict = ({ lines: [first, second] }, window) =>
    report(judged([first, second.slice(0, 4)], files => conform(files, release, window)))
  for (const window of [{}, { since: 8000 }]) expect(verdict(run(12), window)).toMatch(/rejected.*\n.*few/)
  expect(verdict(run(8))).toMatch(/accepted.*few: held\n.*caused: held up to the first gap only/s)
  expect(verdict(run(8), { since: 6000 })).toMatch(/caused: not checked/)
})

test('overlapping copies of a store count once', () => {
  const files = [...stored('early', run(3).segments), ...stored('late', run(8).segments)]
  expect(conform(files, release)).toMatchObject({ judgement: 'accepted', events: 9 })
})

test('a damaged segment leaves only its own time undetermined', () => {
  const files = stored(
    'damaged',
    run(8).segments.map((one, i) => ({ ...one, isDamaged: i === 1 })),
  )
  expect(conform(files, release)).toMatchObject({
    judgement: 'undetermined',
    events: 6,
    diagnostics: [{ file: files[1] }],
  })
  expect(conform(files, release, { since: 6000 }).judgement).toBe('accepted')
})
