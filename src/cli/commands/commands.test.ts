import { expect, test } from 'vitest'
import { leavesOf } from './noun.ts'
import { commands, program } from './program.ts'
import { reference } from './testing/reference.ts'

test('the command reference matches the definitions', async () => {
  await expect(reference()).toMatchFileSnapshot('../../docs/reference/commands.md')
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
