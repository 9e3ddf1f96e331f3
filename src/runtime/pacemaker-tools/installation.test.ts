import { execFileSync } from 'node:child_process'
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { byRenaming, installWrappers, removeWrappers } from './installation.ts'
import { isQuery } from './queries.ts'

let folder = ''
const cibadmin = (): string => path.join(folder, 'cibadmin')
const program = (version: number): string => `#!/bin/sh\necho ${version} "$@"\n`
const install = (): void => installWrappers(folder, '/absent', byRenaming)

beforeEach(() => {
  folder = mkdtempSync(path.join(tmpdir(), "muster it's-"))
  writeFileSync(cibadmin(), program(1), { mode: 0o755 })
})
afterEach(() => rmSync(folder, { recursive: true }))

test('removing the wrappers restores the folder, even after repeated installs and removals', () => {
  install()
  install()
  removeWrappers(folder, byRenaming)
  removeWrappers(folder, byRenaming)
  expect([readdirSync(folder), readFileSync(cibadmin(), 'utf8')]).toEqual([['cibadmin'], program(1)])
})

test('a call with CIB_file goes to the original', () => {
  install()
  expect(execFileSync(cibadmin(), ['-Q', 'a b'], { env: { CIB_file: 'x' }, encoding: 'utf8' })).toBe('1 -Q a b\n')
})

test.each([[true], [false]])('a program that a package wrote over its wrapper is kept; installed again: %s', again => {
  install()
  writeFileSync(cibadmin(), program(2))
  if (again) install()
  removeWrappers(folder, byRenaming)
  expect(readFileSync(cibadmin(), 'utf8')).toBe(program(2))
})

test('calls that would only pretend to act on a file are no queries', () => {
  expect(isQuery('crm_resource', ['--show-metadata=ocf:heartbeat:Dummy'])).toBe(true)
  expect(isQuery('crm_resource', ['--fail', '-r', 'web'])).toBe(false)
  expect(isQuery('crm_ticket', ['--grant', '-t', 'shop'])).toBe(false)
})
