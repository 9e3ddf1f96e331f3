import { expect, test } from 'vitest'
import { program, verbs } from './program.ts'
import { reference } from './testing/reference.ts'

test('the command reference matches the definitions', async () => {
  await expect(reference()).toMatchFileSnapshot('../../docs/reference/commands.md')
})

test('the help lists every verb under its use', () => {
  const headings = program()
    .helpInformation()
    .match(/^\w.*(?=:$)/gm)
  expect(headings).toEqual(['Options', ...Object.keys(verbs)])
})

test('examples call their own verb with options that it has', () => {
  for (const verb of Object.values(verbs).flat())
    for (const example of verb.examples) {
      expect(example).toContain(`muster ${verb.name()}`)
      for (const flag of example.match(/--[\w-]+/g) ?? []) expect(verb.options.map(one => one.long)).toContain(flag)
    }
})
