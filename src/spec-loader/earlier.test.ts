import { readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { gunzipSync } from 'node:zlib'
import { expect, test } from 'vitest'
import { machines } from '../../gen/index.ts'
import { elaborated } from '../lang/check-parsed.ts'
import { isForModels } from '../lang/library.ts'
import type { TProgram } from '../lang/typed.ts'
import { movedModules } from './earlier-modules.ts'
import { loadSources, machinesOf, parsedSource, readSources, shippedFolder } from './load.ts'

const archive = path.join(shippedFolder(), 'earlier')
const minutes = 180_000

test.each(readdirSync(archive))('the specs of %s compile to their machines', { timeout: minutes }, async file => {
  const { hashes, sources } = JSON.parse(gunzipSync(readFileSync(path.join(archive, file))).toString())
  const { program, diagnostics } = await loadSources(sources)
  expect(diagnostics.filter(one => one.severity === 'error')).toEqual([])
  const compiled = [...machinesOf(program as TProgram).values()]
  expect(Object.fromEntries(compiled.map(one => [one.name, one.hash]))).toEqual(hashes)
  // The trace checker takes a machine of an unknown module for a user's own.
  const modules = new Set(readSources(shippedFolder()).map(one => one.module))
  const ofDaemons = compiled.filter(one => one.kind === 'machine' && one.name in machines && !isForModels(one.module))
  expect(ofDaemons.map(one => movedModules.get(one.module) ?? one.module).filter(one => !modules.has(one))).toEqual([])
})

test('the shipped specs refer to no declaration by its serialised name', { timeout: minutes }, async () => {
  const parsed = await Promise.all(readSources(shippedFolder()).map(parsedSource))
  expect(elaborated(parsed).references.map(one => `${one.file}:${one.span.line}: write ${one.source}`)).toEqual([])
})
