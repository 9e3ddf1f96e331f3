import { readFileSync } from 'node:fs'
import path from 'node:path'
import { describe, expect, test } from 'vitest'
import { close } from '../../explore/model/close.ts'
import { noLimits } from '../../explore/results/report.ts'
import { defaultSearchOptions, explore } from '../../explore/search/search.ts'
import { unmetOf } from '../../explore-runner/explore-models.ts'
import { check } from '../../lang/check.ts'
import { builtins } from '../../lang/elaborate/builtins.ts'
import { format } from '../../lang/format.ts'
import { reserved } from '../../lang/lexer.ts'
import { mutated } from '../../lang/mutate.ts'
import { parse } from '../../lang/parse.ts'
import { formsMissingIn } from '../../lang/testing/forms.ts'
import type { TModel, TProgram } from '../../lang/typed.ts'
import { linkMachines, modelsOf, packageRoot } from '../../spec-loader/load.ts'
import { playScenarios } from './play-scenarios.ts'

/** The examples of the language reference and the guide to model checking are tested, so that they stay correct. */
const page = readFileSync(path.join(packageRoot(), 'src/docs/language.md'), 'utf8')
const guide = readFileSync(path.join(packageRoot(), 'src/docs/models.md'), 'utf8')
// The examples that name their file form one project, which src/lang/modules.test.ts checks.
const examples = [...(page + guide).matchAll(/```mu\n(?!\/\/ spec\/)([\s\S]*?)```/g)].map((found, i) => ({
  number: i + 1,
  text: found[1] ?? '',
}))

const pieces = [...page.matchAll(/```\w*\n([\s\S]*?)```|`([^`]+)`/g)].map(found => found[1] ?? found[2] ?? '')

async function searched(program: TProgram, name: string, wanted: readonly string[]) {
  const closed = close(modelsOf(program).get(name) as TModel, program, await linkMachines(program))
  return explore(closed, noLimits, () => {}, wanted, { ...defaultSearchOptions, expand: 'reference' })
}

describe('src/docs/language.md', () => {
  test('has examples', () => {
    expect(examples.length).toBeGreaterThan(5)
  })

  test('shows every form of the grammar', () => {
    expect(formsMissingIn(new Set(pieces))).toEqual([])
    expect(formsMissingIn(['signal A'])).toContain('act -> expect expr')
  })

  test('names every reserved word and built-in function', () => {
    expect(pieces.map(one => one.split(/\s+/))).toContainEqual([...reserved])
    expect(builtins.filter(name => !pieces.some(one => one.split('(')[0] === name))).toEqual([])
  })

  test.each(examples)('example $number has the verdicts, scenarios and mutants that it declares', async ({ text }) => {
    const files = [{ module: 'example', file: 'example.mu', text }]
    const checked = check(files)
    expect(checked.diagnostics.map(one => `${one.span.line}: ${one.message}`)).toEqual([])
    const program = checked.program as TProgram
    const { models = [], scenarios = [], mutants = [] } = program.modules.get('example') ?? {}
    for (const model of models) {
      const report = await searched(
        program,
        model.name,
        model.expect.violated.map(one => one.property),
      )
      expect([model.name, report.verdict, ...unmetOf(model, report)]).toEqual([model.name, model.expect.verdict])
    }
    expect(playScenarios(scenarios, program, await linkMachines(program)).filter(one => !one.ok)).toEqual([])
    for (const mutant of mutants)
      for (const { name } of mutant.models) {
        const { findings } = await searched(mutated(files, mutant).program as TProgram, name, mutant.caught)
        expect(findings.map(one => one.property)).toEqual(mutant.caught)
      }
  })

  test.each(examples)('example $number is formatted', ({ text }) => {
    const { tree } = parse(text, 'example.mu')
    expect(tree && format(tree)).toBe(text)
  })
})
