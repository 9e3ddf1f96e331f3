import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import * as fc from 'fast-check'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import type { AnyMachine } from '../../../src/core/machine.ts'
import { roughLinks } from '../../../src/simulate/sim-net.ts'
import { linkMachines, loadSpecs } from '../../../src/spec-loader/load.ts'
import { usually } from '../../../src/testing/random.ts'
import { conform, type Release } from '../../checker/traces/conform.ts'
import { linkRelease } from '../../checker/traces/linked-release.ts'
import { report } from '../../checker/traces/report.ts'
import { type Forged, linesOf, type Recording, record, recordings } from './recordings.ts'
import { boots, simulateRun, stops } from './simulate-run.ts'

let folder: string
let release: Release
let machineOf: (name: string) => AnyMachine
beforeAll(async () => {
  folder = mkdtempSync(path.join(tmpdir(), 'muster-recordings-'))
  const { program } = await loadSpecs()
  if (!program) throw new Error('the shipped specs have errors')
  release = await linkRelease(program)
  machineOf = await linkMachines(program)
})
afterAll(() => rmSync(folder, { recursive: true }))

const uncheckedFields = [
  'time',
  'changed',
  'model',
  'stack',
  'module',
  'version',
  'incarnation',
  'waitForAll',
  'expectedVotes',
]
let count = 0
function check(lines: readonly string[]) {
  const file = path.join(folder, `judge-${count++}.jsonl`)
  writeFileSync(file, lines.join('\n'))
  return conform([file], release)
}

describe('the recordings', () => {
  it.each(recordings.map(one => [one.name, one] as const))('%s gets the verdict in its name', (_, recording) => {
    expect(check(linesOf(recording, machineOf)).judgement).toBe(recording.judgement)
  })

  it('that are rejected are reported with event, values and the line of the spec', () => {
    const forged = recordings.find(one => one.name === 'quorum-of-one-vote-too-few') as Recording
    // biome-ignore lint/suspicious/noControlCharactersInRegex: colours, when the tests run on a terminal
    const text = report(check(linesOf(forged, machineOf))).replace(/\u001b\[\d+m/g, '')
    expect(text).toMatch(/^rejected at .*\.jsonl:\d+:\d+, event \d+ of node \d, \d+ ms: Mcast from \d\n/)
    expect(text).toContain('\n  expected: 2\n  found:    1\n')
    expect(text).toMatch(/\n {2}assignment spec\/votequorum\/votequorum\.mu:\d+:\d+: quorum := kept\(majority\(/)
    expect(text).toMatch(
      /\n {2}accepted before it: \d+ events of 3 nodes with 3 process starts, 0 crashes\n {2}checked against: /,
    )
  })

  it('are the same bytes each time, and the only traces in their folder', () => {
    const target = path.join(folder, 'traces')
    const names = record(target, machineOf)
    writeFileSync(path.join(target, 'old.accepted.jsonl'), '')
    expect(record(target, machineOf)).toEqual(names)
    expect(readdirSync(target).sort()).toEqual([...names].sort())
    const [first] = recordings as readonly [Recording, ...Recording[]]
    expect(linesOf(first, machineOf)).toEqual(linesOf(first, machineOf))
  })

  it('of rough networks, with losses, duplicates and crashes, are accepted whatever the seed', async () => {
    await fc.assert(
      fc.property(fc.nat(), fc.integer({ min: 100, max: 3000 }), fc.boolean(), (seed, at, within) => {
        const crash = { at, kind: within ? ('crashWithin' as const) : ('crash' as const), node: 2 }
        const acts = [
          ...boots(0, 1, 2, 3),
          crash,
          { at: at + 500, kind: 'split' as const, groups: [[1], [2, 3]] },
          ...boots(at + 1500, 2),
          { at: at + 2500, kind: 'heal' as const },
          ...stops(at + 4000, 1, 2, 3),
        ]
        const judgement = check(
          simulateRun(machineOf, { nodes: 3, seed, links: roughLinks, acts }).map(one => one.line),
        )
        expect(judgement).toMatchObject({ judgement: 'accepted', lives: 4 })
      }),
      { numRuns: usually(2) },
    )
  })

  it('with any one value changed are never accepted, and never crash the checker', async () => {
    const lines = linesOf(recordings[0] as Recording, machineOf)
    await fc.assert(
      fc.property(
        fc.nat(),
        fc.array(fc.nat(20), { minLength: 1, maxLength: 8 }),
        fc.jsonValue(),
        (nth, route, json) => {
          const at = nth % lines.length
          const event = JSON.parse(lines[at] as string) as Forged
          const names: string[] = []
          const broken = replaceAt(event, route, json, names)
          // These fields affect nothing else, or have equivalent values (an option that is off, or absent). A change to any other field
          // must be detected.
          fc.pre(!uncheckedFields.some(name => names.includes(name)))
          fc.pre(JSON.stringify(broken) !== JSON.stringify(event))
          const judgement = check(lines.with(at, JSON.stringify(broken)))
          expect([names, json, judgement.judgement]).not.toEqual([names, json, 'accepted'])
        },
      ),
      { numRuns: usually(60) },
    )
  })

  function replaceAt(json: unknown, route: readonly number[], by: unknown, names: string[]): unknown {
    const [step, ...rest] = route
    if (step === undefined || typeof json !== 'object' || json === null) return by
    const keys = Object.keys(json)
    if (keys.length === 0) return by
    const name = keys[step % keys.length] as string
    names.push(name)
    const copy = Array.isArray(json) ? [...json] : { ...json }
    ;(copy as Record<string, unknown>)[name] = replaceAt((json as Record<string, unknown>)[name], rest, by, names)
    return copy
  }
})
