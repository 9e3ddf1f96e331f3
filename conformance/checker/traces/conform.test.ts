import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import type { AnyMachine } from '../../../src/core/machine.ts'
import { loadSpecs } from '../../../src/spec-loader/load.ts'
import { usually } from '../../../src/testing/random.ts'
import { boots, simulateRun, stops } from '../../suites/traces/simulate-run.ts'
import { conform, type Release } from './conform.ts'
import { linkRelease } from './linked-release.ts'

type Lines = Map<number, string[]>

let folder: string
let release: Release
let run: Lines
beforeAll(async () => {
  folder = mkdtempSync(path.join(tmpdir(), 'muster-conform-'))
  const { program } = await loadSpecs()
  if (!program) throw new Error('the shipped specs have errors')
  release = await linkRelease(program)
  const hash = (name: string) => [...program.modules.values()].flatMap(m => m.machines).find(m => m.name === name)?.hash
  const machineOf = (name: string) => release.machineOf(name, hash(name) as string) as AnyMachine
  const lines = simulateRun(machineOf, {
    nodes: 3,
    seed: 7,
    acts: [...boots(0, 1, 2, 3), { at: 2000, kind: 'crash', node: 3 }, ...boots(4000, 3), ...stops(8000, 1, 2, 3)],
  })
  run = new Map([1, 2, 3].map(id => [id, lines.filter(one => one.node === id).map(one => one.line)]))
})
afterAll(() => rmSync(folder, { recursive: true }))

let count = 0
/** Checks these traces, with one file for each node. */
function verdictOf(lines: Lines, mixed = false) {
  const place = path.join(folder, String(count++))
  const files = [...lines].map(([node, text]) => {
    const file = `${place}-${node}.jsonl`
    writeFileSync(file, `${text.join('\n')}\n`)
    return file
  })
  return conform(files, { ...release, mixed })
}

// biome-ignore lint/suspicious/noExplicitAny: tests take lines apart
type Loose = any

/** The same run with one line of one node changed; `pick` finds the line. */
function tampered(
  node: number,
  pick: (event: Loose) => boolean,
  edit: (event: Loose) => void,
): { lines: Lines; at: number } {
  const own = [...(run.get(node) as string[])]
  const at = own.findIndex(line => line.includes('"input"') && pick(JSON.parse(line)))
  const event = JSON.parse(own[at] as string)
  edit(event)
  own[at] = JSON.stringify(event)
  return { lines: new Map(run).set(node, own), at: at + 1 }
}

describe('validating a recorded run', () => {
  it('accepts what was recorded, a crash and a restart included', () => {
    const judgement = verdictOf(run)
    expect(judgement).toMatchObject({ judgement: 'accepted', nodes: [1, 2, 3], lives: 4, crashes: 1, unverified: 0 })
    const events = [...run.values()].flat().filter(line => line.includes('"input"')).length
    expect(judgement.events).toBe(events)
    expect(judgement.properties).toEqual([
      ...['QuorumOfItsRing', 'RingIds'],
      ...[
        'recoveredFirst',
        'storesOneRing',
        'takesTurns',
        'inLine',
        'releasedByAll',
        'safeAtAll',
        'neverGoesBack',
        'agreed',
        'oneMembership',
      ],
      'oneQuorate',
    ])
  })

  it('accepts the same events in one file, and in a file for each incarnation', () => {
    const timed = [...run.values()].flatMap(lines =>
      lines.map((line, i) => ({
        line,
        time: (JSON.parse(lines[line.includes('"muster"') ? i + 1 : i] as string) as Loose).time,
      })),
    )
    const one = path.join(folder, 'one.jsonl')
    writeFileSync(
      one,
      timed
        .sort((a, b) => a.time - b.time)
        .map(({ line }) => line)
        .join('\n'),
    )
    expect(conform([one], release)).toMatchObject({ judgement: 'accepted', lives: 4 })

    const own = run.get(3) as string[]
    const second = own.findLastIndex(line => line.includes('"muster"'))
    const lives = [own.slice(second), own.slice(0, second), run.get(2) as string[], run.get(1) as string[]]
    const files = lives.map((lines, i) => path.join(folder, `life-${i}-${lines.length}.jsonl`))
    for (const [i, file] of files.entries()) writeFileSync(file, (lives[i] as string[]).join('\n'))
    expect(conform(files, release)).toMatchObject({ judgement: 'accepted', lives: 4 })
    const twice = conform([...files, files[2] as string], release)
    expect(twice).toMatchObject({ judgement: 'undetermined', reasons: ['incarnation 0 of node 2 appears twice'] })
  })

  it.each([
    ['lost', (_: string[]) => 0],
    ['stale', (own: string[]) => own.findLastIndex(line => line.includes('"muster"'))],
  ])('accepts a later start with a %s disk and reports it, but not a copy of an incarnation', (_, from) => {
    const own = run.get(3) as string[]
    const again = own.slice(from(own))
    const later = again.map(line => line.replace(/"time":([\d.]+)/, (_, time) => `"time":${Number(time) + 10_000}`))
    const judgement = verdictOf(new Map([[3, [...own, ...later]]]))
    expect(judgement.judgement).toBe('accepted')
    expect(judgement.notes.filter(note => note.startsWith('node 3 restarts with lost or stale'))).toHaveLength(1)
    expect(verdictOf(new Map([[3, [...own, ...again]]]))).toMatchObject({
      judgement: 'undetermined',
      reasons: [expect.stringContaining('appears twice')],
    })
  })

  it('accepts a replaced node, whose trace is another file', () => {
    const own = run.get(3) as string[]
    const later = own.map(line => line.replace(/"time":([\d.]+)/, (_, time) => `"time":${Number(time) + 10_000}`))
    expect(
      verdictOf(
        new Map([
          [4, later],
          [3, own],
        ]),
      ),
    ).toMatchObject({
      judgement: 'accepted',
      notes: expect.arrayContaining([expect.stringContaining('lost or stale')]),
    })
  })

  it('accepts a trace that has lost its tail in a power loss, with a save in it', () => {
    const own = run.get(3) as string[]
    const cut = own.toSpliced(3, own.findLastIndex(line => line.includes('"muster"')) - 3)
    for (const others of [run, []])
      expect(verdictOf(new Map(others).set(3, cut))).toMatchObject({
        judgement: 'accepted',
        gaps: expect.arrayContaining([expect.objectContaining({ why: 'it went down, and its last steps are lost' })]),
      })
  })

  it('accepts an incarnation that a crash cut off in the middle of a line', () => {
    const torn = [...(run.get(3) as string[])]
    const second = torn.findLastIndex(line => line.includes('"muster"'))
    const last = torn.splice(second).slice(0, 1)
    torn.push((torn.pop() as string).slice(0, 50), ...last)
    // What the cut-off event sent has reached the others, so only this node's trace is checked.
    expect(verdictOf(new Map([[3, torn]]))).toMatchObject({ judgement: 'accepted', crashes: 1, lives: 1 })
  })

  it('accepts messages from untraced nodes unverified', () => {
    const judgement = verdictOf(new Map([...run].filter(([node]) => node !== 2)))
    expect(judgement.judgement).toBe('accepted')
    expect(judgement.unverified).toBeGreaterThan(10)
  })

  it('rejects a changed effect at its event, with what was expected', () => {
    const { lines, at } = tampered(
      2,
      e => e.index > 50 && e.effects[0]?.kind === 'send',
      e => {
        e.effects[0].to = [2]
      },
    )
    const judgement = verdictOf(lines)
    expect(judgement).toMatchObject({ judgement: 'rejected', rejection: { node: 2, line: at } })
    expect(judgement.judgement === 'rejected' && judgement.rejection.why).toMatch(
      /differs from the spec in to\.0|the spec expects/,
    )
  })

  it('rejects an effect that a guard stops, and names the guard', () => {
    // A token from a non-member: the spec drops it and changes little; the trace says it was passed on.
    const token = tampered(
      2,
      e =>
        e.input.kind === 'message' &&
        e.input.message.kind === 'Token' &&
        e.effects.some((x: Loose) => x.kind === 'send'),
      e => {
        e.input.from = 3
        e.input.message.ring.seq += 4
      },
    )
    const judgement = verdictOf(new Map([[2, token.lines.get(2) as string[]]]))
    expect(judgement).toMatchObject({
      judgement: 'rejected',
      rejection: {
        node: 2,
        line: token.at,
        site: {
          kind: 'when',
          file: 'spec/totem/evs.mu',
          text: 'token.ring == ring',
          reason: 'a token of another ring',
        },
      },
    })
  })

  it('rejects another value of a field, and names the assignment', () => {
    const { lines, at } = tampered(
      1,
      e => e.changed?.['Votequorum.quorate'] === true,
      e => {
        e.changed['Votequorum.quorum'] = 1
        e.digest = '0000000000000000'
      },
    )
    const judgement = verdictOf(lines)
    expect(judgement).toMatchObject({
      judgement: 'rejected',
      rejection: { line: at, site: { kind: 'assign', file: 'spec/votequorum/votequorum.mu', field: 'quorum' } },
    })
  })

  it('rejects a state that differs when the trace has no fields', () => {
    const { lines, at } = tampered(
      1,
      e => e.index === 30,
      e => {
        delete e.changed
        e.digest = '0000000000000000'
      },
    )
    expect(verdictOf(lines)).toMatchObject({ judgement: 'rejected', rejection: { line: at, index: 30 } })
  })

  it('rejects a message that nobody sent, and one with another content', () => {
    const isJoin = (e: Loose) => e.input.kind === 'message' && e.input.message.kind === 'Join' && e.input.from === 2
    const forged = tampered(3, isJoin, e => {
      e.input.message.ringSeq += 100
    })
    expect(verdictOf(forged.lines)).toMatchObject({
      judgement: 'rejected',
      rejection: { node: 3, line: forged.at, why: 'node 2 has sent no such message to node 3' },
    })
    expect(verdictOf(forged.lines, true)).toMatchObject({ judgement: 'rejected', rejection: { line: forged.at } })
  })

  it('takes messages of a node from before and after its trace, and names the gap', () => {
    const own = run.get(3) as string[]
    const second = own.findLastIndex(line => !line.includes('"input"'))
    for (const part of [own.slice(0, second), own.slice(second)]) {
      const lines = new Map(run).set(3, part)
      expect(verdictOf(lines)).toMatchObject({ judgement: 'accepted', gaps: [{ node: 3 }], runtime: { duplicated: 0 } })
      expect(verdictOf(lines).unverified).toBeGreaterThan(0)
    }
  })

  it.each<[string, (line: Loose) => void, string]>([
    ['a missing event', e => Object.assign(e, { index: e.index + 1 }), 'event 20 is missing'],
    ['an event twice', e => Object.assign(e, { index: e.index - 1 }), 'event 19 is a duplicate'],
    ['a time that falls', e => Object.assign(e, { time: 0 }), 'its timestamp precedes that of the previous event'],
    [
      'a second start',
      e => {
        e.input = { kind: 'start' }
      },
      'the node had already started',
    ],
    [
      'a timer that does not run',
      e => {
        e.input = { kind: 'timer', machine: 'Votequorum', timer: { kind: 'shrink' } }
      },
      'the timer shrink is not armed',
    ],
    [
      'a message of no known kind',
      e => {
        e.input = { kind: 'message', from: 9, message: { kind: 'Bogus' } }
      },
      'Corosync receives no "Bogus"',
    ],
    [
      'a value out of its type',
      e => {
        e.input = { kind: 'message', from: 9, message: { kind: 'MergeDetect', ring: { rep: 0, seq: 1 } } }
      },
      'expected a node id',
    ],
  ])('rejects %s', (_, edit, why) => {
    const { lines, at } = tampered(1, e => e.index === 20, edit)
    const judgement = verdictOf(lines)
    expect(judgement).toMatchObject({ judgement: 'rejected', rejection: { line: at } })
    expect(judgement.judgement === 'rejected' && judgement.rejection.why).toContain(why)
  })

  it('rejects a node that restarts without its persistent state', () => {
    const { lines, at } = tampered(
      3,
      e => e.input.kept !== undefined,
      e => {
        e.input.kept.Evs.stored -= 4
      },
    )
    expect(verdictOf(lines)).toMatchObject({
      judgement: 'rejected',
      rejection: { node: 3, line: at, index: 0, incarnation: 1 },
    })
    const forgot = tampered(
      3,
      e => e.input.kept !== undefined,
      e => {
        delete e.input.kept
      },
    )
    expect(verdictOf(forgot.lines)).toMatchObject({ judgement: 'rejected', rejection: { node: 3, line: forgot.at } })
  })

  it('is undetermined about another version of a machine, and about a file that is not a trace', () => {
    const own = (run.get(1) as string[]).map(line => line.replace(/"hash":"[0-9a-f]+"/, '"hash":"1234"'))
    const other = verdictOf(new Map([[1, own]]))
    expect(other).toMatchObject({
      judgement: 'undetermined',
      reasons: [expect.stringContaining('another text of Evs')],
    })
    expect(verdictOf(new Map([[1, ['hello']]]))).toMatchObject({
      judgement: 'undetermined',
      diagnostics: [{ code: 'TR001' }],
    })
    expect(
      verdictOf(new Map([[1, [...(run.get(1) as string[]).slice(0, 9), '{}', ...(run.get(1) as string[]).slice(9)]]])),
    ).toMatchObject({
      judgement: 'undetermined',
      diagnostics: [{ code: 'TR003', span: { line: 10 } }],
    })
  })

  it('is undetermined about a configuration that the spec refuses', () => {
    const own = (run.get(1) as string[]).map(line => line.replace('"peers":[1,2,3]', '"peers":[2,3]'))
    expect(verdictOf(new Map([[1, own]]))).toMatchObject({
      judgement: 'undetermined',
      reasons: [expect.stringContaining('not in the nodelist')],
    })
  })

  it('gives the same verdict whether lines are as the recorder writes them or not, forged ones included', () => {
    // A trailing space forces a full parse and validation of the line, without moving its columns.
    const spaced = (lines: Lines) => new Map([...lines].map(([node, own]) => [node, own.map(line => `${line} `)]))
    const both = (lines: Lines) => {
      const [whole, other] = [verdictOf(lines), verdictOf(spaced(lines))]
      const unnamed = (one: object) => JSON.stringify(one).replaceAll(/[^"]*\/\d+-(\d\.jsonl)/g, '$1')
      expect(unnamed(whole)).toBe(unnamed(other))
      return whole.judgement
    }
    const early = (line: string) =>
      (JSON.parse(line) as Loose).time < 400 || /^."muster".*"incarnation":0,"stack"/.test(line)
    const short = new Map([...run].map(([node, own]) => [node, own.filter(early)]))
    expect(both(short)).toBe('accepted')
    const seen = { accepted: 0, rejected: 0, undetermined: 0 }
    for (let i = 0; i < usually(15); i++) {
      const node = 1 + (i % 3)
      const own = [...(short.get(node) as string[])]
      const at = 1 + ((i * 37) % (own.length - 1))
      const line = own[at] as string
      const tokens = [...line.matchAll(/\d+|true|false|null|"[A-Za-z]+"/g)]
      const { 0: token, index } = tokens[(i * 17) % tokens.length] as RegExpExecArray
      const forged = token === 'true' ? 'false' : /^\d/.test(token) ? `${Number(token) + 1}` : '"Other"'
      own[at] = `${line.slice(0, index)}${forged}${line.slice(index + token.length)}`
      seen[both(new Map(short).set(node, own))]++
    }
    for (const count of Object.values(seen)) expect(count).toBeGreaterThan(0)
  })

  it('checks the properties of the model over all nodes', () => {
    const model = { ...release, checkerOf: () => onlyOnce }
    let installed = 0
    const onlyOnce = {
      properties: () => ['twice'],
      notes: () => [],
      after: (_: number, __: unknown, signals: readonly { kind: string }[]) => {
        installed += signals.filter(signal => signal.kind === 'Regular').length
        return installed > 1 ? { property: 'twice', why: 'a second ring' } : undefined
      },
      down: () => undefined,
    }
    const files = [...run.keys()].map(node => path.join(folder, `0-${node}.jsonl`))
    expect(conform(files, model as Release)).toMatchObject({
      judgement: 'rejected',
      rejection: { why: 'twice does not hold after this event: a second ring' },
    })
  })
})
