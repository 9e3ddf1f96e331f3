import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import * as fc from 'fast-check'
import { afterAll, expect, test } from 'vitest'
import { seed, usually } from '../testing/random.ts'
import { withoutEscapes } from './ansi.ts'
import { isMembership, recordingKind } from './input/detect.ts'
import { plainLine } from './input/plain-line.ts'

const folder = mkdtempSync(path.join(tmpdir(), 'muster-ansi-'))
afterAll(() => rmSync(folder, { recursive: true }))

const run = { seed, numRuns: usually(200) }
const colours = ['\x1b[0;1;31m', '\x1b[38:5:185m', '\x1b[m\x0f', '#033[0m', '#033(B', '\xc2\x9b1m']
const others = ['\x1b[?25l', '\x1b[2J', '\x1b(B', '\x1b7', '\x1b]0;title\x07', '\x1b]8;;a\x1b\\', '\x1bPq\x1b\\']

test('escape sequences are removed wherever they are', async () => {
  const word = fc.constantFrom('web', '[TOTEM ]', '1;m', ' ', '\n', '#012', Buffer.from('Лm').toString('latin1'))
  const property = fc.property(fc.array(fc.tuple(fc.constantFrom(...colours, ...others), word)), parts => {
    expect(withoutEscapes(parts.flat().join(''))).toBe(parts.map(([, text]) => text).join(''))
  })
  await fc.assert(property, run)
})

test('a sequence that is cut off takes no line end with it', async () => {
  const property = fc.property(fc.string({ unit: fc.constantFrom(...'\x1b[]0;m\x07\\\n') }), text => {
    expect(withoutEscapes(text).split('\n')).toHaveLength(text.split('\n').length)
  })
  await fc.assert(property, run)
})

test('a message of the journal loses its colours, as a string and as bytes', () => {
  const message = '\x1b[31mfailed\x1b[0m'
  for (const MESSAGE of [message, [...Buffer.from(message)]])
    expect(plainLine(JSON.stringify({ MESSAGE, __REALTIME_TIMESTAMP: '1000000' }))).toMatch(/\]: failed$/)
})

test('a coloured log and a coloured status are recognised', () => {
  const [log, status] = [path.join(folder, 'log'), path.join(folder, 'status')]
  writeFileSync(log, '\x1b[32mMar 03 09:00:01\x1b[0m alpha \x1b[1mkernel\x1b[0m: eth0: Link is Down\n')
  writeFileSync(status, '\x1b[1mQuorate:\x1b[0m  \x1b[31mNo\x1b[0m\n')
  expect([recordingKind(log), isMembership(status)]).toEqual(['log', true])
})
