import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { changelogText, copyrightText } from './package-documents.ts'

const root = mkdtempSync(path.join(tmpdir(), 'muster-licences-'))
afterAll(() => rmSync(root, { recursive: true }))

function module(name, license, file) {
  const folder = path.join(root, name)
  mkdirSync(folder)
  writeFileSync(path.join(folder, 'package.json'), JSON.stringify({ name, version: '1.0.0', license, author: 'Ann' }))
  if (file) writeFileSync(path.join(folder, file), 'terms')
  return folder
}

test('the copyright file has the terms of each module that lacks a licence file', () => {
  const text = copyrightText('/home', [module('a', 'MIT', 'LICENSE.md'), module('b', 'ISC')])
  expect(text).toContain('a 1.0.0 (MIT): see LICENSE.md in its folder.\nb 1.0.0 (ISC): copyright Ann;')
  expect(text).toContain('ISC:\n\nPermission to use')
  expect(text).not.toContain('MIT:')
})

test('a module with unknown terms is not packed', () => {
  expect(() => copyrightText('/home', [module('c', 'WTFPL')])).toThrow('c 1.0.0 (WTFPL) has no licence file')
})

test('the changelog is signed as deb-changelog(5) asks', () => {
  expect(changelogText('1.2.3', 'Ann <ann@example.org>', new Date(0))).toMatch(
    /^muster-ha \(1\.2\.3\) .*\n -- Ann <ann@example\.org> {2}Thu, 01 Jan 1970 00:00:00 \+0000\n$/s,
  )
})
