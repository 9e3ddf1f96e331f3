import path from 'node:path'
import { expect, test } from 'vitest'
import { readLedger } from '../../evidence/ledger.ts'
import { format } from '../../lang/format.ts'
import { parse } from '../../lang/parse.ts'
import { loadSpecs } from '../../spec-loader/load.ts'
import { folderWith, runCapturingOutput } from '../../spec-loader/testing/folder.ts'
import { run as testProject } from '../test/project.ts'
import { run as check } from './check.ts'
import { checksOf } from './ledger-checks.ts'

const counter = (marker: string, derived: string): string => `signal Go
machine Counter {
  state { n: int = 0 }
  on Go { n := n + 1 }
}
stack Counting = Counter
${marker} model Main {
  nodes 1 of Counting
  world { operator Go at any node <= 2 }
  always small: 1.n <= 1
}
model Derived of Main { ${derived} }
`
const known = 'expect violated small'
const specOf = (text: string): string => path.join(folderWith({ 'spec/count.mu': text }), 'spec')
const tested = (text: string, options = {}) => runCapturingOutput(() => testProject({ spec: specOf(text), ...options }))
const checked = (text: string, ...names: string[]) =>
  runCapturingOutput(() => check(names, { spec: specOf(text), expect: true }))

test.each([tested, checked])('a model is checked although another derives from it', async command => {
  expect(await command(counter('', known))).toEqual({ code: 1, text: expect.stringMatching(/Main.*violated/) })
})

test.each([tested, checked])('a base model is left out and named, but not those that derive from it', async command => {
  expect(await command(counter('base', known))).toEqual({ code: 0, text: expect.stringMatching(/Main.* base model/) })
  expect(await command(counter('base', ''))).toEqual({ code: 1, text: expect.stringMatching(/Derived.*violated/) })
})

test('a base model is checked when it is named', async () => {
  expect((await checked(counter('base', known), 'Main')).code).toBe(1)
})

test('the evidence leaves out a base model, even if it has an `expect` for others to inherit', async () => {
  const spec = specOf(counter('base', '').replace('always small', `${known}  always small`))
  const { program, sources } = await loadSpecs(spec)
  const checks = checksOf(program, sources, readLedger(path.join(spec, 'evidence.json')))
  expect(checks.map(one => one.name)).toEqual(['Derived'])
})

test('formatting keeps the marker of a base model', () => {
  expect(format(parse('/// Rules.\nbase  model A { nodes 1 of S }\n', 'a.mu').tree)).toMatch(/Rules.\nbase model A \{/)
})

test.each([tested, checked])('a model that expects millions of states is checked', async command => {
  const found = await command(counter('base', 'expect holds, distinct 5_000_000'))
  expect(found).toEqual({ code: 1, text: expect.stringMatching(/Derived.*violated/) })
})

test('muster test leaves out the models that the command line names', async () => {
  expect(await tested(counter('', known), { skip: ['Main'] })).toEqual({
    code: 0,
    text: expect.stringMatching(/^skipped model Main.*1 passed, 0 failed, 1 skipped/s),
  })
  expect((await tested(counter('', known), { skip: ['Mian'] })).code).toBe(4)
})

test('muster test takes its limit of states from the command line', async () => {
  const text = counter('base', 'always small: true')
  expect((await tested(text)).code).toBe(0)
  expect(await tested(text, { maxStates: 1 })).toEqual({ code: 1, text: expect.stringContaining('incomplete') })
})

test('a mistake in evidence.json fails the commands that compare its counts', async () => {
  const files = { 'spec/count.mu': counter('base', known), 'spec/evidence.json': '{"states":{"Derived":"2"}}' }
  const spec = path.join(folderWith(files), 'spec')
  expect((await runCapturingOutput(() => testProject({ spec }))).code).toBe(1)
  expect((await runCapturingOutput(() => check(['Derived'], { spec, expect: true }))).code).toBe(4)
})

test.each(['Main', 'Derived'])('a mutant is not caught by a property that %s violates anyway', async model => {
  const mutant = `mutant Same of Counter on ${model} { change \`n + 1\` to \`n + 1 + 0\` caught by small }`
  const { code, text } = await tested(counter('base', known) + mutant)
  expect(text).toContain(`${model} violates small without it too`)
  expect(code).toBe(1)
})
