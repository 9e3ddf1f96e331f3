import { writeFileSync } from 'node:fs'
import path from 'node:path'
import { afterEach, expect, onTestFinished, test, vi } from 'vitest'
import { controlPath } from '../../runtime/control/control.ts'
import { call } from '../../runtime/pacemaker-tools/call.ts'
import { type ToolName, toolNames } from '../../runtime/protocol/tool-requests.ts'
import { type LoneNode, loneNode } from '../../runtime/resources/operator/testing/lone-node.ts'
import { trial } from '../../runtime/resources/testing/cib.ts'
import { muster } from '../../testing/muster.ts'
import { loadCib } from '../shared/load-cib.ts'

const cibOf = (constraints = '', options = ''): string => `<cib epoch="9"><configuration>
<crm_config><cluster_property_set id="o"><nvpair id="f" name="stonith-enabled" value="false"/>${options}</cluster_property_set></crm_config>
<nodes/><resources>${trial('web')}</resources>
<constraints>${constraints}</constraints>
</configuration></cib>`
const misspelt = cibOf().replaceAll('resources>', 'resource>')
const badScore = '<rsc_location id="away" rsc="web" node="beta" score="-INFINTY"/>'

afterEach(() => void vi.unstubAllEnvs())

async function start(cib: string, options = {}) {
  const node: LoneNode = await loneNode(cib, options)
  onTestFinished(() => node.close())
  const typed = (line: string) => muster(...line.split(' '), '--state', node.folder)
  return {
    node,
    typed,
    exported: async () => (await typed('cib export --no-status')).stdout,
    tool: (name: ToolName, ...args: string[]) => call(controlPath(node.folder), name, args),
    saved: (text: string): string => {
      writeFileSync(path.join(node.folder, 'file.xml'), text)
      return path.join(node.folder, 'file.xml')
    },
  }
}

test('a misspelt section is refused by every command, and no resource stops', async () => {
  const { node, typed, exported, tool, saved } = await start(cibOf())
  const [before, file] = [await exported(), saved(misspelt)]
  const why = '3:9: <resource> cannot be in <configuration>; did you mean resources?'
  for (const more of ['', ' --dry-run'])
    expect(await typed(`cib replace ${file} --force${more}`)).toMatchObject({
      status: 1,
      stderr: expect.stringContaining(`${file}:${why}`),
    })
  expect(await tool('cibadmin', '-R', '-x', file)).toMatchObject({ code: 78, stderr: expect.stringContaining(why) })
  expect(await loadCib(file, [])).toMatchObject({ cluster: undefined, findings: expect.stringContaining('CB014') })
  expect((await loadCib(file, [], { stored: true })).cluster).toBeDefined()
  expect([await exported(), node.calls]).toEqual([before, []])
})

test('cibadmin exits with 78 for any violation of the schema', async () => {
  const { exported, tool } = await start(cibOf('<rsc_location id="here" rsc="web" node="alpha" score="1"/>'))
  const before = await exported()
  const patch = `<diff format="2"><change operation="create" path="/cib/configuration/constraints">${badScore}</change></diff>`
  for (const args of [
    ['-C', '-o', 'resources', '-X', '<primitiv id="db"/>'],
    ['-C', '-o', 'resources', '-X', trial('here')],
    ['-C', '-o', 'resources', '-X', trial('y:1')],
    ['-C', '-o', 'resources', '-X', trial('a&#10;b')],
    ['-C', '-o', 'constraints', '-X', trial('db')],
    ['-M', '-X', '<rsc_location id="here" score="much"/>'],
    ['-D', '-X', '<primitive id="web"/>'],
    ['-D', '-X', '<constraints/>'],
    ['-P', '-X', patch],
  ])
    expect([args, (await tool('cibadmin', ...args)).code]).toEqual([args, 78])
  expect(await exported()).toBe(before)
})

test('a stored CIB with a mistake can be changed and repaired, and only a rollback brings the mistake back', async () => {
  const { typed, exported, tool, saved } = await start(cibOf(badScore))
  expect((await typed('resource set web port=80')).status).toBe(0)
  expect((await typed(`cib replace ${saved((await exported()).replace('"80"', '"81"'))}`)).status).toBe(0)
  expect((await tool('cibadmin', '-M', '-X', '<rsc_location id="away" score="-INFINITY"/>')).code).toBe(0)
  const named = { stderr: expect.stringContaining('"-INFINTY"') }
  expect(await typed(`cib replace ${saved(cibOf(badScore))} --force`)).toMatchObject({ status: 1, ...named })
  expect(await typed('cib rollback 1')).toMatchObject({ status: 0, ...named })
})

const promoted = '<rsc_location id="l" rsc="web" node="alpha" score="1" role="Promoted"/>'
test.each([
  ['3.5', cibOf(promoted), '3.7'],
  ['4.0', cibOf('', '<nvpair id="a" name="stonith-action" value="poweroff"/>'), '3.10'],
])('a file with more than its schema %s allows gets another, except from cibadmin', async (given, cib, fitting) => {
  const { typed, exported, tool, saved } = await start(cibOf())
  const file = saved(
    `<!-- <cib validate-with="x"> -->${cib.replace('<cib ', `<cib validate-with="pacemaker-${given}" `)}`,
  )
  const warning = expect.stringContaining(`validate-with becomes pacemaker-${fitting}`)
  expect((await tool('cibadmin', '-R', '-x', file)).code).toBe(78)
  expect(await loadCib(file, [])).toMatchObject({ cluster: expect.anything(), findings: warning })
  expect(await typed(`cib replace ${file} --force`)).toMatchObject({ status: 0, stderr: warning })
  expect(await exported()).toContain(`validate-with="pacemaker-${fitting}"`)
})

test('a CIB that is too costly comes back by a rollback or by force', async () => {
  const checkCost = async ({ resources }) => (resources.size > 0 ? { error: 'too costly' } : { warnings: [] })
  const { typed, exported, saved } = await start(cibOf(), { checkCost })
  const file = saved(await exported())
  for (const line of ['cib rollback 0', `cib replace ${file} --force`]) {
    expect((await typed('resource delete web --no-stop')).status).toBe(0)
    const epoch = /\sepoch="(\d+)"/.exec(await exported())?.[1]
    expect((await typed(`cib replace ${file} --if-epoch ${epoch}`)).status).toBe(1)
    expect(await typed(line)).toMatchObject({ status: 0, stderr: expect.stringContaining('warning: too costly') })
  }
})

test('no command or tool stores a mask', async () => {
  const { typed, exported, tool, saved } = await start(cibOf())
  const before = await exported()
  const why = { stderr: expect.stringContaining('is masked') }
  const file = saved(cibOf('', '<nvpair id="p" name="password" value="*****"/>'))
  for (const line of [
    'resource set web password=******',
    'resource set web options=user=a,password=******',
    'resource meta web note=****** --force',
    'node attribute alpha db_password=***',
    'property set token=****** --force',
    `cib replace ${file} --force`,
  ])
    expect([line, await typed(line)]).toMatchObject([line, { status: 1, ...why }])
  for (const [name, ...args] of [
    ['crm_resource', '-r', 'web', '-p', 'password', '-v', '******'],
    ['crm_attribute', '-n', 'token', '-v', '******'],
    ['crm_attribute', '-N', 'alpha', '-l', 'reboot', '-n', 'token', '-v', '******'],
    ['attrd_updater', '-n', 'url', '-U', 'ftp://me:******@host'],
    ['cibadmin', '-R', '-x', file],
  ])
    expect([name, await tool(name as ToolName, ...args)]).toMatchObject([name, why])
  expect(await exported()).toBe(before)
  expect((await typed('resource set web banner=***hello***')).status).toBe(0)
})

const unless = (attribute: string, subject = 'rsc="web"'): string =>
  `<rsc_location id="l" ${subject}><rule id="r" score="-INFINITY"><expression id="e" attribute="${attribute}" operation="ne" value="yes"/></rule></rsc_location>`

test.each([
  ['before', 'runs_PW1', unless('runs_PW1')],
  ['after', 'runs_PW1', unless('runs_PW1')],
  ['after', 'eb_token', unless('%1_token', 'rsc-pattern="^w(.*)"')],
])('a rule that is added %s the transient attribute %s sees its true value', async (when, name, rule) => {
  const { node, typed, tool } = await start(cibOf(when === 'before' ? rule : ''))
  await tool('attrd_updater', '-n', name, '-U', 'yes')
  if (when === 'after') expect((await tool('cibadmin', '-C', '-o', 'constraints', '-X', rule)).code).toBe(0)
  expect((await typed('resource status --wait')).stdout).toMatch(/web.*Started alpha/)
  expect(node.calls).toEqual(when === 'before' ? ['start web'] : [])
  await tool('attrd_updater', '-n', name, '-U', 'no')
  expect((await typed('resource status --wait')).stdout).toMatch(/web.*Stopped/)
})

const device = (id: string, hosts: string, meta = ''): string =>
  `<primitive id="${id}" class="stonith" type="fence_muster"><instance_attributes id="${id}-i"><nvpair id="${id}-h" name="pcmk_host_list" value="${hosts}"/></instance_attributes>${meta}</primitive>`
const fenced = (devices: string): string =>
  cibOf().replace('value="false"', 'value="true"').replace('<resources>', `<resources>${devices}`)

test('the status names a node that no fence device covers', async () => {
  const { typed } = await start(fenced(device('power', 'alpha.example.com')))
  const isNamed = async () => (await typed('resource status')).stdout.includes('No fence device covers alpha')
  expect(await isNamed()).toBe(true)
  await typed('resource set power pcmk_host_list=ALPHA')
  expect(await isNamed()).toBe(false)
  await typed('resource disable power')
  expect(await isNamed()).toBe(true)
})

test('a further device that provides unfencing comes with the command that unfences', async () => {
  const provides = (id: string): string =>
    device(
      id,
      'alpha',
      `<meta_attributes id="${id}-m"><nvpair id="${id}-p" name="provides" value="unfencing"/></meta_attributes>`,
    )
  const { tool } = await start(cibOf().replace('<resources>', `<resources>${provides('left')}`))
  const added = (xml: string) => tool('cibadmin', '-C', '-o', 'resources', '-X', xml)
  expect((await added(provides('right'))).stderr).toMatch(/right will not unfence.*muster fence on alpha/)
  expect((await added(device('power', 'alpha'))).stderr).not.toContain('unfence')
})

test('with enable-acl, no tool or command serves another CIB_user than root or hacluster', async () => {
  const { node, typed, tool, saved, exported } = await start(
    cibOf('', '<nvpair id="a" name="enable-acl" value="yes"/>'),
  )
  const file = saved(await exported())
  vi.stubEnv('CIB_user', 'nobody')
  const denied = { stdout: '', stderr: expect.stringContaining('Permission denied') }
  for (const name of toolNames) expect(await tool(name)).toMatchObject({ code: 4, ...denied })
  expect(await tool('crm_resource', '-r', 'web', '-m', '-p', 'target-role', '-v', 'Stopped')).toMatchObject({ code: 4 })
  for (const line of ['cib export', 'resource status', 'resource set web port=1'])
    expect(await typed(line)).toMatchObject(denied)
  vi.stubEnv('CIB_file', file)
  expect(await tool('cibadmin', '-Q')).toMatchObject({ code: 4, ...denied })
  vi.stubEnv('CIB_file', '')
  vi.stubEnv('CIB_user', 'hacluster')
  expect([(await tool('cibadmin', '-Q')).code, (await typed('cib export')).status, node.calls]).toEqual([0, 0, []])
})

test('without enable-acl, CIB_user has no effect', async () => {
  const { typed, tool } = await start(cibOf())
  vi.stubEnv('CIB_user', 'nobody')
  expect([(await tool('cibadmin', '-Q')).code, (await typed('cib export')).status]).toEqual([0, 0])
})

test('crm_node -q exits with 106 without quorum', async () => {
  const { node, tool } = await start(cibOf())
  expect(await tool('crm_node', '-q')).toMatchObject({ code: 0, stdout: '1\n' })
  node.setQuorum(false)
  expect(await tool('crm_node', '-q')).toMatchObject({ code: 106, stdout: '0\n' })
})

test('a file gets its missing ids, with a warning, unless they have a meaning', async () => {
  const { typed, exported, saved } = await start(cibOf())
  const pairs = '<!-- <nvpair 😀 --><nvpair\r\nname="a b" value="1"/><nvpair id="o-a_b" name="c" value="2"/>'
  const file = saved(cibOf('<rsc_location rsc="web" node="alpha" score="1"/>'.repeat(2), pairs))
  const { cluster, findings } = await loadCib(file, [])
  expect(cluster?.source).toContain('<!-- <nvpair 😀 --><nvpair id="o-a_b-2"')
  expect(findings).toContain('warning CB014: <nvpair> has no id, and is given o-a_b-2')
  expect(await typed(`cib replace ${file} --force`)).toMatchObject({ status: 0 })
  expect(await exported()).toMatch(/id="constraints-rsc_location".*id="constraints-rsc_location-2"/s)
  expect((await loadCib(saved(cibOf().replace('id="web"', '')), [])).cluster).toBeUndefined()
})
