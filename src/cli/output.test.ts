// `muster` of the tests holds every output of --json against the schema.

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { afterEach, beforeEach, expect, onTestFinished, test } from 'vitest'
import { cib, trial } from '../runtime/resources/testing/cib.ts'
import { muster } from '../testing/muster.ts'
import { describedCommands, holdAgainstSchema } from '../testing/output-schema.ts'
import { leavesOf } from './commands/noun.ts'
import { commands } from './commands/program.ts'
import { operated } from './resources/configure/testing/operated.ts'

const { typed } = operated({ beforeEach, afterEach }, cib(trial('web') + trial('db')))
const json = async line => JSON.parse((await typed(`${line} --json`)).stdout)

test('each command has --json and a schema, unless it prints a script or speaks a protocol', () => {
  const leaves = Object.values(commands).flat().flatMap(leavesOf)
  const lacking = leaves.filter(([, verb]) => !verb.options.some(one => one.long === '--json'))
  expect(lacking.map(([words]) => words)).toEqual(['lsp', 'completion'])
  expect(new Set(describedCommands)).toEqual(
    new Set(leaves.filter(one => !lacking.includes(one)).map(([words]) => words)),
  )
})

test('the schema rejects a change that does not say whether it has changed anything', () => {
  expect(() => holdAgainstSchema(['resource', 'ban'], 0, '{"done":true}')).toThrow("required property 'changed'")
  expect(() => holdAgainstSchema(['resource', 'ban'], 0, '{"error":"no"}')).toThrow('breaks its schema')
})

test.each([
  'resource disable web',
  'resource ban web alpha',
  'resource move web alpha',
  'resource meta web priority=3',
  'node standby alpha',
  'node attribute alpha rack=2',
  'maintenance on',
  'property set no-quorum-policy=freeze',
])('%s prints its difference, and changes nothing when it is repeated', async line => {
  expect(await json(`${line} --dry-run`)).toMatchObject({ changed: true })
  const first = await json(`${line} --wait`)
  expect(first.changed).toBe(true)
  expect(first.difference).toContainEqual(expect.stringMatching(/^\+/))
  expect(await json(line)).toMatchObject({ changed: false, difference: [] })
})

test('the queries of a cluster fit the schema', async () => {
  const listings = ['resource status', 'fence history', 'fence list', 'constraint list', 'property list']
  for (const line of [...listings, 'cib show', 'cib export', 'cib history'])
    expect(await json(line)).not.toHaveProperty('error')
})

test.each([
  ['resource disable wbe', 'there is no resource wbe; did you mean web?'],
  ['resource disable', "missing required argument 'resource'"],
  ['resource set web port', 'expected NAME=VALUE'],
  ['resource stop web', 'did you mean disable?'],
  ['cib replace db.crm', 'use muster cib apply db.crm'],
])('the refusal of %s is JSON too', async (line, why) => {
  expect((await json(line)).error).toContain(why)
})

test('the commands for files name those that they have written', async () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'muster-json-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const at = name => path.join(folder, name)
  const run = async (...args) => JSON.parse((await muster(...args, '--json')).stdout)
  writeFileSync(at('a.mu'), 'const  one: int = 1\n')
  expect(await run('fmt', at('a.mu'))).toEqual({ changed: true, files: [at('a.mu')] })
  expect(await run('fmt', at('a.mu'))).toEqual({ changed: false, files: [] })
  expect(await run('gen', '--spec', folder, '--out', at('gen'))).toMatchObject({ changed: true })
  expect(await run('gen', '--spec', folder, '--out', at('gen'))).toMatchObject({ changed: false })
  for (const changed of [true, false])
    expect(await run('tools', 'install', '--folder', folder)).toMatchObject({ changed })
  expect(await run('recheck', 'clear', '--state', folder)).toEqual({ changed: false, files: [] })
  expect((await run('reload', '--state', folder)).error).toContain(folder)
  const drawn = await run('show', 'traces/split-and-heal.accepted.jsonl', '--report', `mermaid=${at('run.md')}`)
  expect(drawn.files).toEqual([at('run.md')])
})
