import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { readTrace } from './read.ts'

const folder = mkdtempSync(path.join(tmpdir(), 'muster-torn-'))
afterAll(() => rmSync(folder, { recursive: true }))

const header = (incarnation: number) =>
  `{"muster":"trace","version":2,"node":1,"incarnation":${incarnation},"stack":"S","machines":[],"config":{}}`
const said = '{"node":1,"index":0,"time":0,"input":{"kind":"signal","signal":{"kind":"Say","body":"ä'
/** Up to the middle of its last character. */
const torn = Buffer.from(said).subarray(0, -1)

function kinds(...parts: readonly (string | Uint8Array)[]) {
  const file = path.join(folder, 't.jsonl')
  writeFileSync(file, Buffer.concat(parts.map(part => Buffer.from(part))))
  return [...readTrace(file)].map(line => (line.kind === 'problem' ? line.diagnostic.message : line.kind))
}

test('a line that was torn within a character is torn like any other, and what follows is read', () => {
  expect(kinds(header(0), '\n', torn)).toEqual(['header', 'torn'])
  expect(kinds(header(0), '\n', torn, '\n', header(1), '\n')).toEqual(['header', 'torn', 'header'])
  expect(kinds(header(0), '\n', torn, '\n', `${said}"}},"effects":[],"digest":"0123456789abcdef"}\n`)).toEqual([
    'header',
    'the line is not UTF-8',
  ])
})
