import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { loadSpecs, modelsOf } from './load.ts'

const { program } = await loadSpecs()
if (!program) throw new Error('the specs have errors: muster check says which')
const models = modelsOf(program)
const mutants = new Map([...program.modules.values()].flatMap(one => one.mutants).map(one => [one.name, one]))

const rows: string[][] = readFileSync(new URL('../docs/run/assumptions.md', import.meta.url), 'utf8')
  .split('\n')
  .filter(line => line.startsWith('|'))
  .slice(2)
  .map(line => line.slice(2, -2).split(' | '))

test.each(rows)('the assumption "%s" names its keeper, and what fails without it', (_, __, keeper, evidence) => {
  expect(keeper).toMatch(/^(Enforced|Detected|Operator)\b/)
  const named = [...evidence.matchAll(/(mutant )?`(\w+)`/g)]
  expect(named).not.toEqual([])
  for (const [, isMutant, name = ''] of named) {
    const failing = isMutant ? mutants.get(name)?.caught : models.get(name)?.expect.violated
    expect(failing ?? [], name).not.toEqual([])
  }
})

test('the table names every model that was written for it', () => {
  const text = readFileSync(new URL('../../spec/cluster/models/assumptions.mu', import.meta.url), 'utf8')
  const names = [...text.matchAll(/^model (\w+)/gm)].map(([, name = '']) => name)
  expect(names.filter(name => !rows.some(row => row[3]?.includes(`\`${name}\``)))).toEqual(['AssumptionsMet'])
})
