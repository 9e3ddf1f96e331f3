import { spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { packageRoot } from '../spec-loader/project.ts'

const folder = mkdtempSync(path.join(tmpdir(), 'muster-encodings-'))
afterAll(() => rmSync(folder, { recursive: true }))

function muster(...args: string[]): { status: number | null; stdout: string; stderr: string } {
  const main = path.join(packageRoot(), 'dist/src/cli/main.js')
  return spawnSync(process.execPath, [main, ...args], { cwd: folder, encoding: 'utf8' })
}

function example(name: string): string {
  return readFileSync(path.join(packageRoot(), 'conformance/examples', name), 'utf8')
}

test('policy refuses a CIB in Latin-1 that does not declare it', () => {
  writeFileSync(path.join(folder, 'cib.xml'), `<!-- Müller -->\n${example('cib/one-shop.xml')}`, 'latin1')
  expect(muster('policy', 'cib.xml')).toMatchObject({
    status: 4,
    stderr: expect.stringContaining('line 1, column 7 is not valid UTF-8'),
  })
})

test('a folder of specs may be in UTF-16, and a spec in Latin-1 is refused with its name', () => {
  mkdirSync(path.join(folder, 'spec'))
  writeFileSync(path.join(folder, 'spec/bit.mu'), `\ufeff${example('algorithms/alternating-bit.mu')}`, 'utf16le')
  expect(muster('check', '--spec', 'spec', '--expect').status).toBe(0)
  writeFileSync(path.join(folder, 'spec/other.mu'), '// Müller\n', 'latin1')
  expect(muster('check', '--spec', 'spec')).toMatchObject({
    status: 4,
    stderr: expect.stringContaining('other.mu cannot be read: line 1, column 5'),
  })
})
