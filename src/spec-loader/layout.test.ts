import { expect, test } from 'vitest'
import { readSources, shippedFolder } from './load.ts'

test('no shipped spec is longer than 500 lines', () => {
  const long = readSources(shippedFolder()).filter(one => one.text.split('\n').length > 501)
  expect(long.map(one => one.file)).toEqual([])
})

const operator = String.raw`\s*(?:[=!<>:]=|[:<>]|(?:not )?in)\s*(?:[{[](?:\s*\w+,)*\s*)?`
const bareValues: readonly RegExp[] = [
  new RegExp(String.raw`(?:\b\w*[tT]ask|taskOf\([^()]*\))${operator}"\w`),
  new RegExp(String.raw`(?:\b(?:status|code|role)|\b(?:job|o)\.expected)${operator}-?\d`),
  /"(?:start|monitor|promote|migrate_to|migrate_from|reload-agent|asyncmon)"/,
]
const hasBareValue = (line: string): boolean => bareValues.some(one => one.test(line.replace(/\/\/.*/, '')))

test.each(['job.task == "strat"', 'task in { taskStart, "stpo" }', 'o.status != -1', 'f(h, "monitor")', 'role: 4'])(
  '%s has a bare value',
  line => expect(hasBareValue(line)).toBe(true),
)

// A mutant's text can use only the names that the mutated file imports.
test('the specs of resources take tasks, statuses, exit codes and roles by their names', () => {
  const found = readSources(shippedFolder())
    .filter(({ module }) => /^(?:cluster|policy|survival)\/(?!ocf$|mutants\/|.*\/generated\/)/.test(module))
    .flatMap(({ file, text }) =>
      text.split('\n').flatMap((line, at) => (hasBareValue(line) ? `${file}:${at + 1}:${line}` : [])),
    )
  expect(found).toEqual([])
})
