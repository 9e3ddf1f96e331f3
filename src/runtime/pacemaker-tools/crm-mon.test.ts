import { expect, test } from 'vitest'
import { type Element, readXml } from '../../formats/cib/xml.ts'
import type { ToolName } from '../protocol/tool-requests.ts'
import type { FencingEvent } from '../resources/fencing/fence-history.ts'
import { meta, trial, withIds } from '../resources/testing/cib.ts'
import { fileTarget, runTool } from './run-tool.ts'
import type { Output } from './tool.ts'
import { select } from './xpath.ts'

function history(id: string, ...operations: readonly (readonly [task: string, code: number, call: number])[]): string {
  const entries = operations.map(
    ([task, code, call]) =>
      `<lrm_rsc_op id="${id}_${call}" operation_key="${id}_${task}_0" operation="${task}" interval="0" call-id="${call}"
        rc-code="${code}" op-status="${call < 0 ? -1 : 0}" transition-key="1:1:${code === 7 ? 7 : 0}:x"/>`,
  )
  return `<lrm_resource id="${id}" class="ocf" provider="muster" type="Trial">${entries.join('')}</lrm_resource>`
}

const state = (id: number, name: string, histories: string, attributes = {}): string =>
  `<node_state id="${id}" uname="${name}" in_ccm="true" crmd="online" join="member" expected="member">
  <transient_attributes id="t${id}">${meta(attributes, 'instance_attributes')}</transient_attributes>
  <lrm id="l${id}"><lrm_resources>${histories}</lrm_resources></lrm></node_state>`

const text = withIds(`<cib have-quorum="1" dc-uuid="1" cib-last-written="Fri Dec 25 18:22:20 2026" update-origin="beta">
<configuration><crm_config/><nodes><node id="1" uname="alpha"/><node id="2" uname="beta"/></nodes>
<resources><group id="site">${trial('vip')}${trial('web', meta({ 'migration-threshold': '3' }))}</group>
<clone id="all">${trial('each')}</clone>${trial('job')}</resources>
<constraints><rsc_location id="cli-ban-job" rsc="job" node="alpha" score="-INFINITY"/>
<rsc_location id="near" rsc="site" node="alpha" score="5"/><rsc_location id="far" rsc="site" node="beta" score="-5"/>
<rsc_ticket id="needs" rsc="job" ticket="west"/></constraints>
<tags><tag id="second"><obj_ref id="2"/></tag><tag id="some"><obj_ref id="job"/><obj_ref id="vip"/></tag></tags></configuration>
<status>${state(1, 'alpha', ['vip', 'web', 'each'].map(id => history(id, ['start', 0, 1])).join(''), { 'fail-count-web#monitor_5000': '2', rack: 'a' })}
${state(2, 'beta', history('each', ['start', 0, 1], ['stop', 193, -1]) + history('job', ['start', 0, 1], ['stop', 0, 2]) + history('web', ['monitor', 7, 1]))}
<tickets><ticket_state id="east" granted="true" standby="true"/></tickets></status></cib>`)

const fencing = (target: string): FencingEvent => ({
  target,
  action: 'reboot',
  executor: 'alpha',
  origin: null,
  status: 'success',
  at: '2026-12-25T18:22:37.000Z',
})

function run(line: string): Promise<Output> {
  const [tool, ...args] = line.split(' ') as [ToolName, ...string[]]
  return runTool({ tool, args }, { ...fileTarget(text, 1_800_000_000), fencings: () => [fencing('beta')] })
}

async function found(options: string, xpath: string): Promise<readonly Element[]> {
  return select(readXml((await run(`crm_mon -X ${options}`.trim())).stdout, 'crm_mon').root as Element, xpath)
}

test.each([
  ['-1', 'Cluster Summary,Node List,Active Resources'],
  [
    '-1 -D -A -f -c -L',
    'Node List,Active Resources,Node Attributes,Migration Summary,Tickets,Negative Location Constraints',
  ],
  ['-1 --include none,nodes', 'Node List'],
  ['-1 -U all -I operations,failcounts,fencing', 'Operations,Fencing History'],
  ['-1 -I none,tickets -I default -U SUMMARY,resources', 'Node List,Tickets'],
  ['-1 -U nodes,attributes,summary -A', 'Active Resources'],
])('crm_mon %s has the sections %s', async (options, headings) => {
  expect((await run(`crm_mon ${options}`)).stdout.match(/^\S.*(?=:$)/gm)?.join()).toBe(headings)
})

test.each([
  ['', 'summary nodes resources node_attributes node_history fence_history tickets bans'],
  ['--exclude=all --include=options', 'summary'],
  ['-U summary,options,operations,failcounts -m 0', 'nodes resources node_attributes tickets bans'],
  ['--node alpha -I none,fencing', ''],
])('the XML of crm_mon %s has the elements %s', async (options, names) => {
  expect((await found(options, '/crm_mon/*')).map(one => one.name).join(' ')).toBe(names)
})

test('an unknown section is an error, and the message lists the sections', async () => {
  expect(await run('crm_mon -1 -I node')).toMatchObject({ code: 64, stderr: expect.stringMatching(/node;.* nodes, /) })
})

test.each([
  ['--node BETA', 'beta', 'all each job'],
  ['--node second', 'beta', 'all each job'],
  ['--node absent', '', 'job'],
  ['--resource web', 'alpha beta', 'site web'],
  ['--resource site', 'alpha beta', 'site vip web'],
  ['--resource some', 'alpha beta', 'site vip job'],
  ['--resource absent', 'alpha beta', ''],
])('crm_mon %s shows the nodes "%s" and the resources "%s"', async (options, nodes, resources) => {
  expect((await found(options, '/crm_mon/nodes/node')).map(one => one.attributes.name).join(' ')).toBe(nodes)
  expect((await found(options, '//resources//*[not(@name)]')).map(one => one.attributes.id).join(' ')).toBe(resources)
})

test('the filters apply to the text too', async () => {
  expect((await run('crm_mon -1 -I none,nodes,resources --node alpha --resource each')).stdout).toBe(
    'Node List:\n  * Online: [ alpha ]\n\nActive Resources:\n  * Clone Set: all [each]:\n    * Started: [ alpha ]\n',
  )
})

test('the XML has what an exporter reads', async () => {
  const attributes = async (xpath: string): Promise<unknown> => (await found('', xpath)).map(one => one.attributes)
  expect(await attributes('//last_change')).toMatchObject([{ time: 'Fri Dec 25 18:22:20 2026', origin: 'beta' }])
  expect(await attributes('//node[@name="alpha"]/resource_history[@fail-count]')).toMatchObject([
    { id: 'web', 'fail-count': '2', 'migration-threshold': '3' },
  ])
  expect(await attributes('//ticket')).toEqual([
    { id: 'east', status: 'granted', standby: 'true' },
    { id: 'west', status: 'revoked', standby: 'false' },
  ])
  expect(await attributes('//ban')).toMatchObject([
    { id: 'far', resource: 'site', node: 'beta', weight: '-5' },
    { id: 'cli-ban-job', resource: 'job', node: 'alpha', weight: '-1000000' },
  ])
})

test('bans can be selected by the beginning of their ids', async () => {
  for (const options of ['-I bans:cli-', '--neg-locations=cli-'])
    expect((await found(options, '//ban')).map(one => one.attributes.id)).toEqual(['cli-ban-job'])
})

test('only a call that names the options gets fencing-enabled, which the schemas that pcs applies forbid', async () => {
  const counts = ['', '-I options'].map(async options => (await found(options, '//*[@fencing-enabled="true"]')).length)
  expect(await Promise.all(counts)).toEqual([0, 1])
})

test.each([
  ['-O -N beta', ['each_start_0 complete', 'each_stop_0 pending', 'web_monitor_0 complete']],
  ['-O -r job', []],
  ['-o -r job', ['job_start_0 complete', 'job_stop_0 complete']],
])('crm_resource %s lists %j', async (options, expected) => {
  const lines = (await run(`crm_resource ${options}`)).stdout.matchAll(/(\S+) \(node=.*: (\w+)$/gm)
  expect([...lines].map(([, key, status]) => `${key} ${status}`)).toEqual(expected)
})
