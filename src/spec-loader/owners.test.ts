import { expect, test } from 'vitest'
import { readSources, shippedFolder } from './load.ts'

const sources = readSources(shippedFolder())
const parts = sources.filter(one => /^(?:part of|machine) Controller \{/m.test(one.text))
const variables = parts.flatMap(({ module, text }) =>
  [...text.matchAll(/^ {2}(?:state|durable)[^{\n]*\{\n(.*?)^ {2}\}/gms)].flatMap(([, block]) =>
    [...block.matchAll(/((?: {4}\/\/\/.*\n)*) {4}(\w+)(?: as "\w+")?:/g)].map(([, doc, name]) => ({
      module,
      name,
      doc,
    })),
  ),
)
const withInout = sources.flatMap(({ text }) => [...text.matchAll(/fn (\w+)\([^)]*\binout /g)].map(one => one[1]))

function assigns(text, name) {
  const code = text.replace(/\/\/.*/g, '')
  const assignment = String.raw`(?<![\w.])${name}(?:\[.*?\]|\.\w+)* :=`
  const argument = String.raw`(?:^|[{>\n])\s*(?:${withInout.join('|')})\(\s*${name}\b`
  return new RegExp(`${assignment}|${argument}`).test(code)
}

test.each(['own := emptyHistory', '{ own[n].failures := [] }', 'setRecord(\n own, node)'])(
  '%j is an assignment',
  text => expect([assigns(text, 'own'), assigns(text, 'failures')]).toEqual([true, false]),
)

test('a variable of the controller is assigned only in the part that declares it', () => {
  expect(variables.length).toBeGreaterThan(60)
  const foreign = variables.flatMap(({ module, name }) =>
    parts.filter(one => one.module !== module && assigns(one.text, name)).map(one => `${one.module} assigns ${name}`),
  )
  expect(foreign).toEqual([])
})

test('each is marked as replicated or local, and the models compare the replicated ones', () => {
  const marked = mark => variables.filter(one => one.doc.startsWith(`    /// ${mark}. `)).map(one => one.name)
  const { text } = sources.find(one => one.module === 'cluster/models/contracts/controller')
  const compared = [...text.matchAll(/a\.Controller\.(\w+) == b\.Controller\.\1/g)].map(one => one[1])
  expect(marked('Replicated').sort()).toEqual(compared.sort())
  expect([...marked('Replicated'), ...marked('Local')].sort()).toEqual(variables.map(one => one.name).sort())
})
