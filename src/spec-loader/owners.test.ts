import { expect, test } from 'vitest'
import { readSources, shippedFolder } from './load.ts'

const sources = readSources(shippedFolder())
const partsOf = (machine: string): typeof sources =>
  sources.filter(one => new RegExp(`^(?:part of|machine) ${machine} \\{`, 'm').test(one.text))
const variablesOf = (machine: string): { module: string; name: string; doc: string }[] =>
  partsOf(machine).flatMap(({ module, text }) =>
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

test.each([
  ['Controller', 60],
  ['Ticket', 50],
])('a variable of %s is assigned only in the part that declares it', (machine, least) => {
  const [parts, variables] = [partsOf(machine), variablesOf(machine)]
  expect(variables.length).toBeGreaterThan(least)
  const foreign = variables.flatMap(({ module, name }) =>
    parts.filter(one => one.module !== module && assigns(one.text, name)).map(one => `${one.module} assigns ${name}`),
  )
  expect(foreign).toEqual([])
})

test('each variable of the controller is marked as replicated or local, and the models compare the replicated ones', () => {
  const variables = variablesOf('Controller')
  const marked = mark => variables.filter(one => one.doc.startsWith(`    /// ${mark}. `)).map(one => one.name)
  const { text } = sources.find(one => one.module === 'cluster/models/contracts/controller')
  const compared = [...text.matchAll(/a\.Controller\.(\w+) == b\.Controller\.\1/g)].map(one => one[1])
  expect(marked('Replicated').sort()).toEqual(compared.sort())
  expect([...marked('Replicated'), ...marked('Local')].sort()).toEqual(variables.map(one => one.name).sort())
})
