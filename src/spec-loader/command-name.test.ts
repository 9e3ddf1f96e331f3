import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { commandName } from './project.ts'

const top = mkdtempSync(path.join(tmpdir(), 'muster-'))
afterAll(() => rmSync(top, { recursive: true }))

const [installed, debian, dependency] = [
  'lib/node_modules/muster-ha',
  'lib/muster-ha',
  'project/node_modules/muster-ha',
]
for (const name of ['checkout', 'project', 'other', installed, debian, dependency]) {
  mkdirSync(path.join(top, name, 'spec'), { recursive: true })
  writeFileSync(path.join(top, name, 'package.json'), '{}')
}
writeFileSync(path.join(top, 'checkout/tsconfig.json'), '{}')

test.each([
  ['checkout', 'checkout/spec', 'npx muster'],
  [dependency, 'project/spec', 'npx muster'],
  ['checkout', 'other', 'muster'],
  [installed, 'other', 'muster'],
  [installed, 'lib', 'muster'],
  [installed, installed, 'muster'],
  [debian, debian, 'muster'],
])('the copy in %s, started in %s, is called "%s"', (root, from, command) => {
  expect(commandName(path.join(top, from), path.join(top, root))).toBe(command)
})
