import { expect, test } from 'vitest'
import { readXml } from '../../../formats/cib/xml.ts'
import { fenceInput } from '../agents/fence-input.ts'
import { ocfEnvironment } from '../agents/ocf.ts'
import { fenceDeviations, fenceTimes, ocfDeviations } from './comparison.ts'
import { definitionIn } from './definitions.ts'

const set = (values, more = '') =>
  `<instance_attributes>${more}${Object.entries(values)
    .map(([name, value]) => `<nvpair name="${name}" value="${value}"/>`)
    .join('')}</instance_attributes>`
const read = resources =>
  definitionIn(
    readXml(`<cib><configuration><resources>${resources}</resources></configuration></cib>`, 'cib').root,
    'a',
  )
const action = { task: 'reboot', timeout: 5000, interval: 0 }

const web =
  read(`<group>${set({ ip: 'outer', port: '80' })}<primitive id="a" provider="p" type="T">${set({ ip: 'inner' })}
${set({ zone: 'x' }, '<rule/>')}<operations><op name="start">${set({ depth: '1' })}</op></operations></primitive></group>`)

test.each([
  [{ ip: 'inner', port: '80' }, []],
  [{ ip: 'inner', port: '80', zone: 'y', depth: '2', crm_feature_set: '3' }, []],
  [{ ip: 'outer', port: '80' }, ['ip']],
  [{ ip: 'inner', stale: '1' }, ['port', 'stale']],
])('an agent that gets %j deviates in %j', (given, deviations) => {
  const operation = { ...action, resource: 'a', provider: 'p', type: 'T', parameters: Object.entries(given), meta: [] }
  expect(ocfDeviations({ env: ocfEnvironment(operation, '') }, web, web.open, action).sort()).toEqual(deviations)
})

test.each([
  '<primitive id="a" template="t"/>',
  '<primitive id="a" type="T"><instance_attributes id-ref="b"/></primitive>',
])('%s is not compared', xml => {
  expect(read(xml)).toBe('unknown')
})

const call = { name: 'node1', node: 1 }
const device = values => read(`<primitive id="a" type="fence_x">${set(values)}</primitive>`)
const inputFor = (values, name = 'node1') => fenceInput('reboot', new Map(Object.entries(values)), { name, id: 1 })

test.each([
  {},
  { pcmk_host_map: 'NODE1:1,2;node10=10', ip: 'pdu' },
  { pcmk_host_argument: 'vm', vm: 'dynamic' },
  { pcmk_host_argument: 'nodename', pcmk_host_map: 'node1:first' },
])('a device with %j has to get its own target', values => {
  const deviations = input => fenceDeviations(input, device(values), new Set(), call)
  expect(deviations(inputFor(values))).toEqual([])
  expect(deviations(inputFor(values, 'node10'))).not.toEqual([])
})

test.each([{ pcmk_host_argument: 'none' }, { port: '7' }, { plug: '7' }])(
  'a device with %j needs no plug of its target',
  values => {
    expect(fenceDeviations(inputFor(values), device(values), new Set(), call)).toEqual([])
  },
)

test.each([
  [{}, { delay: [0, 0], timeout: 0 }],
  [
    { pcmk_delay_base: 'node1:5s;node2:0', pcmk_reboot_timeout: '2min' },
    { delay: [5000, 5000], timeout: 120_000 },
  ],
  [
    { pcmk_delay_base: '9', pcmk_delay_max: '4s' },
    { delay: [4000, 4000], timeout: 0 },
  ],
  [{ pcmk_delay_max: 'PT4S', pcmk_reboot_timeout: 'soon' }, {}],
])('a device with %j has the times %j', (values, times) => {
  expect(fenceTimes(inputFor(values), device(values), action, call)).toEqual(times)
})
