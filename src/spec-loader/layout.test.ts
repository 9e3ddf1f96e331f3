import { readFileSync } from 'node:fs'
import path from 'node:path'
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

/** The modules and folders that a section of spec/README.md links to. */
function linkedIn(heading: string): (module: string) => boolean {
  const page = readFileSync(path.join(shippedFolder(), 'README.md'), 'utf8')
  const section = page.split('\n## ').find(one => one.startsWith(heading)) ?? ''
  const links = new Set([...section.matchAll(/\]\(([\w/.-]+)\)/g)].map(one => one[1]))
  return module => links.has(`${module}.mu`) || links.has(path.posix.dirname(module))
}

test('the map in spec/README.md has every protocol file of spec/cluster', () => {
  const isLinked = linkedIn('The files of `cluster`')
  const modules = readSources(shippedFolder())
    .map(one => one.module)
    .filter(module => /^cluster\/(?!(?:models|mutants|scenarios)\/)/.test(module))
  expect(modules.length).toBeGreaterThan(50)
  expect(modules.filter(module => !isLinked(module))).toEqual([])
})
