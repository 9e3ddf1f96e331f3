import { expect, test } from 'vitest'
import { ticketsOnStandby } from '../../formats/cib/ticket-properties.ts'
import { bare } from '../../formats/cib/verbatim.ts'
import type { Element } from '../../formats/cib/xml.ts'
import { keepingStandby } from '../../policy/edits/standby.ts'
import { withValue } from '../../policy/edits/values.ts'
import type { ToolName } from '../protocol/tool-requests.ts'
import { parsed, rolledBack } from '../resources/cib/changes.ts'
import { runTool } from './run-tool.ts'
import type { Target } from './tool.ts'
import { select } from './xpath.ts'

const primitive = (id: string, inner: string) =>
  `<primitive id="${id}" class="ocf" provider="a" type="D">${inner}</primitive>`
const standby = `<cluster_property_set id="muster-tickets"><nvpair id="s" name="standby-of-T" value="true"/></cluster_property_set>`
const cibOf = (properties = '') =>
  `<cib admin_epoch="0" epoch="7" validate-with="pacemaker-3.7"><configuration><crm_config>${properties}</crm_config>
  <nodes><node id="1" uname="alpha"/><node id="2" uname="retired"/></nodes><resources>
  ${primitive('x', '<instance_attributes id="shared"/><meta_attributes id="odd"/>')}
  ${primitive('y', '<instance_attributes id-ref="shared"/>')}</resources><constraints/></configuration><status/></cib>`
const setOf = (root: Element, name: string) => select(root, `//nvpair[@name='${name}']/..`)[0]?.attributes.id

async function call(text: string, tool: ToolName, ...args: string[]) {
  let root = parsed(text) as Element
  const cluster = {
    nodes: [{ id: 1, name: 'alpha' }],
    author: 'tool',
    within: (_, work) => work,
    edit: async ({ change }) => {
      root = change(root)
      return { code: 0, stdout: '', stderr: '' }
    },
  }
  const target = { verbatim: () => root, configuration: () => bare(root), cluster: () => cluster } as unknown as Target
  const { code } = await runTool({ tool, args }, target)
  return { code, root }
}

test('crm_resource puts a new value into the set with the usual id', async () => {
  const { root } = await call(cibOf(), 'crm_resource', '-r', 'x', '-m', '-p', 'priority', '-v', '4')
  expect(setOf(root, 'priority')).toBe('x-meta_attributes')
})

test('crm_resource sets a parameter on the clone that it names', async () => {
  const text = cibOf().replace('</resources>', `<clone id="all">${primitive('each', '')}</clone></resources>`)
  const { root } = await call(text, 'crm_resource', '-r', 'all', '-p', 'fake', '-v', '2')
  expect(setOf(root, 'fake')).toBe('all-instance_attributes')
})

test("Muster's own commands use the set that is there, unless another resource shares it", () => {
  const root = parsed(cibOf()) as Element
  expect(setOf(withValue(root, 'x', 'meta_attributes', { name: 'n', value: '1' }), 'n')).toBe('odd')
  expect(setOf(withValue(root, 'x', 'instance_attributes', { name: 'n', value: '1' }), 'n')).toBe(
    'x-instance_attributes',
  )
})

test.each([
  [standby, '', ['T']],
  ['', standby, []],
])('a replacement of the configuration leaves the standby of a ticket as it is: %#', async (now, saved, tickets) => {
  const { root } = await call(cibOf(now), 'cibadmin', '-R', '-o', 'configuration', '-X', cibOf(saved))
  expect(ticketsOnStandby(root)).toEqual(tickets)
  expect(ticketsOnStandby(rolledBack(parsed(cibOf(now)) as Element, parsed(cibOf(saved)) as Element))).toEqual(tickets)
  expect(ticketsOnStandby(keepingStandby(parsed(cibOf(now)) as Element, parsed(cibOf(saved)) as Element))).toEqual(
    tickets,
  )
})

test.each([
  [['-D', '-X', '<node id="1"/>'], 107, 2],
  [['-d', '-f', '-A', '//nodes/node'], 107, 2],
  [['-D', '-X', '<node id="2"/>'], 0, 1],
])('cibadmin %j deletes no node of corosync.conf', async (args, code, left) => {
  const done = await call(cibOf(), 'cibadmin', ...args)
  expect([done.code, select(done.root, '//nodes/node').length]).toEqual([code, left])
})
