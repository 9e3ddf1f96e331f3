import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { leavesOf } from './noun.ts'
import { commands, program } from './program.ts'

test('the manual lists every command under its use', () => {
  const page = readFileSync(new URL('../../docs/commands.md', import.meta.url), 'utf8')
  const listed = [...page.matchAll(/^- (.*): (.*)$/gm)].map(([, use, names = '']) => [use, names.match(/\w+/g)])
  expect(listed).toEqual(Object.entries(commands).map(([use, group]) => [use, group.map(one => one.name())]))
})

test('the help lists every verb under its use', () => {
  const headings = program()
    .helpInformation()
    .match(/^\w.*(?=:$)/gm)
  expect(headings).toEqual(['Options', ...Object.keys(commands)])
})

const leaves = Object.values(commands).flat().flatMap(leavesOf)

test('every action has an example that calls it with options that it lists', () => {
  for (const [words, verb] of leaves) {
    expect(verb.examples, words).not.toEqual([])
    const listed = verb.options.map(one => one.long)
    for (const example of verb.examples) {
      expect(example).toContain(`muster ${words}`)
      for (const flag of example.match(/--[\w-]+/g) ?? []) expect(listed).toContain(flag)
    }
  }
})
