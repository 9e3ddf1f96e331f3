import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { type Element, readXml } from '../../formats/cib/xml.ts'
import { type ToolName, toolNames } from '../protocol/tool-requests.ts'
import { cib, meta, trial } from '../resources/testing/cib.ts'
import { ToolError } from './exit.ts'
import { parseOptions } from './options.ts'
import { metaHolders } from './resource-values.ts'
import { fileTarget, runTool } from './run-tool.ts'
import { select } from './xpath.ts'

const table = { query: '-G --query', update: '-v --update=', promotion: '-p --promotion?' }
const text = cib(
  `<clone id="c">${meta({ notify: 'true' })}${trial('r')}</clone>`,
  `<nodes><node id="1" uname="Alpha">${meta({ 'master-r': '5' }, 'instance_attributes')}</node></nodes>`,
)
const root = readXml(text, 'CIB').root as Element

function run(line: string, file = text) {
  const [tool, ...args] = line.split(' ') as [ToolName, ...string[]]
  return runTool({ tool, args, instance: 'r' }, fileTarget(file, 0))
}

test('a meta-attribute of a group is set on the group too if a member has its own', () => {
  const started = `<primitive id="b" class="ocf" provider="a" type="D">${meta({ 'target-role': 'Started' })}</primitive>`
  const group = readXml(cib(`<group id="g">${trial('a')}${started}</group>`), 'CIB').root as Element
  expect(metaHolders(group, 'g', 'target-role')).toEqual(['b', 'g'])
})

test('any text is a value, however the option is spelled', async () => {
  await fc.assert(
    fc.property(fc.string({ minLength: 1, unit: 'binary-ascii' }), value => {
      for (const args of [['-Gv', value], [`-Gv${value}`], ['--update', value, '-G'], ['--query', `--update=${value}`]])
        expect(parseOptions(args, table).flags).toEqual({ query: '', update: value })
    }),
  )
})

test('an optional value does not swallow the next option', () => {
  expect(parseOptions(['-p', '-v', '-INFINITY'], table).flags).toEqual({ promotion: '', update: '-INFINITY' })
  expect(parseOptions(['-p', 'db'], table).flags).toEqual({ promotion: 'db' })
})

test.each(toolNames)('%s refuses unknown options and operands', async tool => {
  const code = tool === 'crm_master' ? 1 : 64
  expect(await run(`${tool} --bogus`)).toEqual({ code, stdout: '', stderr: `${tool}: Unknown option --bogus\n` })
  expect(await run(`${tool} word`)).toMatchObject({ code })
})

test.each([
  ['crm_master -N alpha -Gq', 0, '5\n'],
  ['crm_attribute -p -l forever -N Alpha', 0, 'scope=nodes  name=master-r value=5\n'],
  ['crm_resource -r r:1 --meta -g notify', 0, 'true\n'],
  ['cibadmin -Q -o constraints', 0, '<constraints/>\n'],
  ['crm_attribute -t constructor -n a', 64, ''],
  ['crm_attribute -n a -v 1', 3, ''],
  ['crm_resource -B -r r -N alpha', 3, ''],
  ['crm_resource --restart -r r:1', 2, ''],
  ['crm_resource -B -r r:1 -H alpha', 2, ''],
  ['crm_resource --locate -r c:1', 105, ''],
  ['crm_resource -C --resource=', 105, ''],
  ['crm_resource -R -r :1', 105, ''],
  ['crm_resource -U --expired --resource=', 105, ''],
  ['crm_resource -C --node=', 105, ''],
])('with CIB_file, %s exits with %i', async (line, code, stdout) => {
  expect(await run(line)).toMatchObject({ code, stdout })
})

test('a malformed CIB_file is reported with its position', async () => {
  expect(await run('crm_mon -X', '<cib>\n<a></cib>')).toMatchObject({
    code: 78,
    stderr: expect.stringMatching(/:2:\d/),
  })
})

test('an XPath selects what a naive evaluation does', async () => {
  const below = (element: Element): Element[] => element.children.flatMap(one => [one, ...below(one)])
  const names = fc.constantFrom('*', '*', 'cib', 'clone', 'nvpair')
  const step = fc.tuple(fc.constantFrom('/', '//'), names, fc.constantFrom('', '', '[@id]'))
  await fc.assert(
    fc.property(fc.array(step, { minLength: 1, maxLength: 4 }), steps => {
      let found: Element[] = [{ ...root, children: [root] }]
      for (const [axis, name, predicate] of steps)
        found = found
          .flatMap(one => (axis === '/' ? one.children : below(one)))
          .filter(one => ['*', one.name].includes(name) && (predicate === '' || 'id' in one.attributes))
      expect(select(root, steps.flat().join(''))).toEqual([root, ...below(root)].filter(one => found.includes(one)))
    }),
  )
})

test.each(['', '//a[1]', '//a|//b', '//a/../b', '//a/@id', '//a[@b > 1]', '/a'.repeat(600)])(
  'an XPath beyond the subset is an error: %#',
  xpath => expect(() => select(root, xpath)).toThrow(ToolError),
)
