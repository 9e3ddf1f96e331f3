import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { readTrace } from './read.ts'

const folder = mkdtempSync(path.join(tmpdir(), 'muster-long-'))
afterAll(() => rmSync(folder, { recursive: true }))

test('a message that was refused as too large is read back, and what came after it', () => {
  const file = path.join(folder, 'refused.jsonl')
  const header =
    '{"muster":"trace","version":2,"node":1,"incarnation":0,"stack":"S","machines":[{"name":"M","module":"m","hash":"0"}],"config":{}}'
  const event = (index: number, signal: object) =>
    `{"node":1,"index":${index},"time":0,"input":${JSON.stringify({ kind: 'signal', signal })},"effects":[],"digest":"0123456789abcdef"}`
  // One that a client can hand in: a control character takes six bytes in the line.
  const refused = { kind: 'CpgMcast', client: 1, body: '\0'.repeat(1_100_000), size: 1_100_000 }
  writeFileSync(file, [header, event(0, refused), event(1, { kind: 'CpgLeave', client: 1 }), ''].join('\n'))
  expect([...readTrace(file)].map(line => line.kind)).toEqual(['header', 'event', 'event'])
})

test('a line that is nested past the limit is refused, and brackets in a text do not count', () => {
  const file = path.join(folder, 'deep.jsonl')
  const codesOf = (line: string) => {
    writeFileSync(file, `${line}\n`)
    return [...readTrace(file)].flatMap(one => (one.kind === 'problem' ? one.diagnostic.code : []))
  }
  expect(codesOf(`{"a":${'['.repeat(100_000)}${']'.repeat(100_000)}}`)).toContain('TR002')
  expect(codesOf(`{"a":"\\"${'['.repeat(100_000)}"}`)).not.toContain('TR002')
})
