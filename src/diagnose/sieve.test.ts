import { readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { routine } from '../../conformance/bench/log-mix.ts'
import { listener } from '../../conformance/checker/logs/listen.ts'
import { quickTest, requiredWords } from '../formats/required-words.ts'
import { longestLine } from '../formats/text-lines.ts'
import { usually } from '../testing/random.ts'
import { diagnose } from './diagnosis.ts'
import { keepLatest } from './facts/store.ts'
import { linesOf } from './lines.ts'
import { sieved } from './sieve.ts'
import { survey } from './survey.ts'
import { tellersOf } from './tellers.ts'
import { transitionsIn } from './transitions.ts'

const examples = path.join(import.meta.dirname, '../../conformance/examples')
const recorded = readdirSync(examples, { recursive: true, encoding: 'utf8' })
  .filter(name => name.endsWith('.log'))
  .sort()
  .map(name => readFileSync(path.join(examples, name), 'latin1').split('\n'))
const noise = (['syslog', 'pacemaker'] as const).flatMap(mix => [...routine(mix, 'op1', 1)].join('').split('\n'))
const odd = [
  '-- Reboot --',
  '\0\0\0Dec 25 23:21:40 op1 kernel: Linux version 6.1.0',
  'Dec 25 23:21:40 op1 kernel: Linux version 6.1.0',
  'Dec 25 23:21:40 op1 kernel: eth0: Link is Down\r',
  'Dec 25 23:21:40 op1 systemd-journald[3]: Suppressed 12 messages from corosync.service',
  'Dec 25 23:21:40 op1 corosync[9]: \\[TOTEM \\] FAILED TO RECEIVE',
  'Dec 25 23:21:40 op1 corosync[9]: [TOTEM ] A new membership (1.9) was formed.',
  ' Members left: 3',
  'Dec 25 23:21:40 [7] op1       crmd:  warning: Quorum\u00a0lost',
  '2026-12-25T23:21:40+0100 op2 /usr/sbin/sbd[5]: emerg: Rebooting system: reboot',
  '{"MESSAGE":"node lost quorum","_HOSTNAME":"op1","_COMM":"pmxcfs","__REALTIME_TIMESTAMP":"1798240900000000"}',
  '{"MESSAGE":"data verified","_HOSTNAME":"op1","_COMM":"pmxcfs","__REALTIME_TIMESTAMP":"1798240901000000"}',
  `Dec 25 23:21:40 op1 app: ${'x'.repeat(longestLine)}`,
  'and then it rebooted',
  '',
]

async function* cut(text: string, size: number): AsyncGenerator<Uint8Array> {
  const bytes = Buffer.from(text, 'latin1')
  for (let at = 0; at < bytes.length; at += size) yield bytes.subarray(at, at + size)
}

/** The results of all log readers for one log. */
async function readings(pieces: () => AsyncIterable<Uint8Array>): Promise<unknown> {
  const text = { file: 'log', pieces }
  const notes: string[] = []
  const logs = await survey(text, note => notes.push(note))
  const { tellers } = tellersOf(
    logs.map(log => ({ log, told: undefined })),
    () => undefined,
  )
  const { hear, tally } = listener()
  const heard: unknown[] = []
  for await (const lines of linesOf(text)) heard.push(...lines.flatMap(line => hear(line) ?? []))
  const inputs = new Set([0, 1, 2, 3].flatMap(n => [`pe-input-${n}`, `pe-warn-${n}`]))
  return [notes, diagnose(tellers), heard, tally, await transitionsIn(text, inputs)]
}

test('every reader makes the same of a log with and without the sieve', async () => {
  const excerpt = fc
    .tuple(fc.constantFrom(...recorded), fc.nat())
    .map(([all, at]) => all.slice(at % all.length).slice(0, 40))
  const some = (lines: readonly string[]) => fc.array(fc.constantFrom(...lines), { minLength: 1, maxLength: 6 })
  const log = fc.array(fc.oneof(excerpt, some(noise), some(odd)), { minLength: 4, maxLength: 12 })
  const same = fc.property(log, fc.integer({ min: 200, max: 5_000 }), async (parts, size) => {
    const text = parts.flat().join('\n')
    expect(await readings(() => sieved(cut(text, size), 0))).toEqual(await readings(() => cut(text, size)))
  })
  await fc.assert(same, { seed: 46, numRuns: Number(process.env.MUSTER_ROUNDS ?? usually(10)) })
})

test("the events in Muster's own log are kept", async () => {
  const text = '2026-12-26T02:00:00.000Z node 1: start of db done\n'.repeat(3)
  const kept: Uint8Array[] = []
  for await (const piece of sieved(cut(text, 100), 0)) kept.push(piece)
  expect(Buffer.concat(kept).toString()).toBe(text)
})

test('colours change no reading, with or without the sieve', async () => {
  const code = fc.constantFrom('\x1b[0;1;31m', '\x1b[K', '\x1b(B\x1b[m', '#033[0m', '\x1b]8;;file:///a\x07')
  const same = fc.property(fc.constantFrom(...recorded), code, fc.nat(200), async (all, colour, at) => {
    const lines = all.slice(0, 200)
    const coloured = lines.map(line => line && `${line.slice(0, at)}${colour}${line.slice(at)}`).join('\n')
    const wanted = await readings(() => cut(lines.join('\n'), 1_000))
    expect(await readings(() => cut(coloured, 1_000))).toEqual(wanted)
    expect(await readings(() => sieved(cut(coloured, 1_000), 0))).toEqual(wanted)
  })
  await fc.assert(same, { seed: 46, numRuns: 15 })
})

test('little is left of routine lines, and of an endless one', async () => {
  const left = async (text: string) => {
    let bytes = 0
    for await (const piece of sieved(cut(text, 2 ** 16), 0)) bytes += piece.length
    return bytes
  }
  for (const mix of ['syslog', 'pacemaker'] as const)
    expect(await left([...routine(mix, 'op1', 500_000)].join(''))).toBeLessThan(15_000)
  expect(await left('x'.repeat(2 ** 20))).toBe(longestLine + 1)
})

test('the words that a pattern needs', () => {
  expect(requiredWords(/^Node (?<node>\S+) state is now lost/)).toEqual([' state is now lost'])
  expect(requiredWords(/(?:soft lockup|hard LOCKUP) on/)).toEqual(['soft lockup', 'hard LOCKUP'])
  expect(requiredWords(/(?:a long preamble )?(?!never this)colou?r/)).toEqual(['colo'])
  expect(requiredWords(/Result of \w+ operation for /)).toEqual(['Result of '])
  expect(requiredWords(/lost|\d+/)).toContain('')
})

test('the quick test passes whatever its pattern matches', async () => {
  const atom = fc.constantFrom(
    'a',
    'ab',
    'b',
    '\\.',
    '.',
    '[a|(]',
    '\\w',
    '\\x61',
    '(?:a|bb)',
    '(ab|)',
    '(?<=b)a',
    '(?!aa)b',
  )
  const part = fc
    .tuple(atom, fc.constantFrom('', '', '?', '*', '+', '+?', '{0,2}', '{2}', '|'))
    .map(one => one.join(''))
  const pattern = fc.array(part, { maxLength: 5 }).map(parts => new RegExp(parts.join('')))
  const line = fc.string({ unit: fc.constantFrom('a', 'b', '.'), maxLength: 8 })
  await fc.assert(
    fc.property(pattern, line, (one, text) => !one.test(text) || quickTest([one]).test(text)),
    { seed: 46, numRuns: 1_000 },
  )
})

test('of many files the latest events stay, and the others are counted', () => {
  const files = [9, 3].map(day => ({
    dropped: 0,
    newestFirst: false,
    facts: Array.from({ length: 3_000 }, (_, line) => ({
      kind: 'load' as const,
      node: 'a',
      host: 'a',
      program: 'crmd',
      at: Date.UTC(2024, 2, day) + line,
      order: line,
      told: { file: `${day}`, line, at: Date.UTC(2024, 2, day) + line },
    })),
  }))
  keepLatest(files)
  expect(files.map(({ facts, dropped }) => [facts[0]?.kind, facts[0]?.told.line, dropped])).toEqual([
    ['load', 0, 0],
    ['dropped', 1_999, 2_000],
  ])
})

test('a log that cannot be read to its end is reported, also if it has lines of corosync', async () => {
  async function* pieces() {
    yield readFileSync(path.join(examples, 'incidents/power-loss/op1-corosync.log'))
    throw new Error('unexpected end of file')
  }
  const notes = []
  await survey({ file: 'cut.log.gz', pieces }, note => notes.push(note))
  expect(notes).toEqual([expect.stringMatching(/^cut.log.gz: it cannot be read beyond line [1-9]\d*: unexpected end/)])
})
