import { appendFileSync, chmodSync, mkdtempSync, readFileSync, rmSync, statSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { decrypted, encrypted } from '../../trace/encrypted.ts'
import { openTrace } from './trace-file.ts'

const folder = mkdtempSync(path.join(tmpdir(), 'muster-trace-'))
afterAll(() => rmSync(folder, { recursive: true }))

test('a trace continues after earlier incarnations, and terminates a line that a crash truncated', () => {
  const file = path.join(folder, 'deep', 'er', 't.jsonl')
  const first = openTrace(file)
  first.record('{"a":1}')
  first.close()
  appendFileSync(file, '{"torn":')
  const second = openTrace(file)
  second.record('{"b":2}')
  second.close()
  second.record('{"late":3}')
  expect(readFileSync(file, 'utf8')).toBe('{"a":1}\n{"torn":\n{"b":2}\n')
})

test('a line is in the file when record returns', () => {
  const file = path.join(folder, 'now.jsonl')
  const trace = openTrace(file)
  trace.record('{}')
  expect(readFileSync(file, 'utf8')).toBe('{}\n')
  trace.close()
})

test('a trace has no keys, and only its owner can read it, also if others could before', () => {
  const file = path.join(folder, 'private.jsonl')
  openTrace(file).close()
  expect(statSync(file).mode & 0o777).toBe(0o600)
  chmodSync(file, 0o644)
  const trace = openTrace(file)
  trace.record(JSON.stringify({ source: encrypted('hunter2') }))
  trace.close()
  expect(statSync(file).mode & 0o777).toBe(0o600)
  expect(decrypted(JSON.parse(readFileSync(file, 'utf8')).source)).toBe('')
})
