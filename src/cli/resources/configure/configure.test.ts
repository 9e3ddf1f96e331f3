import { readFileSync, rmSync } from 'node:fs'
import path from 'node:path'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { trial } from '../../../runtime/resources/testing/cib.ts'
import { operated } from './testing/operated.ts'

const login =
  '<instance_attributes id="own"><!-- ours --><nvpair id="pw" name="password" value="hunter2"/><nvpair id="port" name="port" value="80"/></instance_attributes>'
const cib = `<cib validate-with="pacemaker-3.0"><configuration>
<crm_config><cluster_property_set id="cib-bootstrap-options"><nvpair id="f" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>
<nodes/><resources><group id="site">${trial('address')}${trial('web', login)}</group></resources><constraints/></configuration></cib>`
const metadata = `<resource-agent><parameters><parameter name="port" required="1"/><parameter name="password"/></parameters>
<actions><action name="start" timeout="45s"/><action name="monitor" timeout="25s" interval="15s"/></actions></resource-agent>`

const { node, typed, done, exported, saved, refused } = operated({ beforeEach, afterEach }, cib)
beforeEach(() => {
  node().results.set('meta-data ocf:muster:Trial', Promise.resolve({ status: 0, code: 0, output: metadata }))
})
afterEach(() => void vi.unstubAllEnvs())

test('a masked text changes only what was edited, and only once', async () => {
  const [text, before] = [await done('cib show'), await exported()]
  expect(text).toContain('params password=****** port=80')
  const file = saved(Buffer.from(`\ufeff${text.replace('port=80', 'port=81').replaceAll('\n', '\r\n')}`, 'utf16le'))
  expect(await typed(`cib diff ${file}`)).toMatchObject({
    status: 1,
    stdout: expect.stringContaining('+   params password=****** port=81'),
  })
  expect(await done(`cib apply ${file} --dry-run`)).toMatch(
    /port=81\nThe cluster would:\n.*Restart +web.*single fault/s,
  )
  expect(JSON.parse(await done(`cib apply ${file} --json`))).toMatchObject({ changed: true, epoch: 1 })
  expect(await exported()).toBe(before.replace('"80"', '"81"').replace(' epoch="0"', ' epoch="1"'))
  expect(JSON.parse(await done(`cib apply ${file} --json`))).toMatchObject({ changed: false, epoch: 1 })
  expect(await done(`cib diff ${file}`)).toContain('No change')
})

test('a new password is a difference, but is not printed', async () => {
  const text = await done('cib show')
  const printed = await done(`cib apply ${saved(text.replace('******', 'swordfish'))}`)
  expect(printed).toMatch(/^\+ +params password=\*{6} /m)
  expect(await done('cib show --show-secrets')).toContain('password=swordfish')
  await refused(`cib apply ${saved(text.replaceAll('web', 'www'))}`, 'a.crm:4:10: password is masked', 4)
})

test('an old file keeps what operators and agents have set since', async () => {
  await done('node attribute alpha db-data-status=LATEST rack=1')
  const text = await done('cib show')
  for (const line of ['node standby alpha', 'resource ban site alpha', 'resource disable web', 'maintenance on'])
    await done(line)
  await done('node attribute alpha db-data-status=DISCONNECT role=copy')
  await done('constraint location site alpha --score -INFINITY --id drbd-fence-by-handler-r0-site')
  const before = await exported()
  expect(await typed(`cib apply ${saved(text)}`)).toMatchObject({
    stdout: expect.stringContaining('No change'),
    stderr: expect.stringContaining('web keeps its target-role'),
  })
  await done(`cib apply ${saved(text.replace('rack=1', 'rack=2 standby=off').replace('port=80', 'port=81'))}`)
  const linesOf = (xml: string): string[] => xml.split('\n').slice(1).sort()
  expect(linesOf(await exported())).toEqual(linesOf(before.replace('value="1"', 'value="2"').replace('"80"', '"81"')))
  await refused(`cib apply ${saved(text.replace('site', 'shop'))}`, 'a.crm:3:1: address must stay in site', 4)
})

test('a constraint that the node refuses is named with its line in the file', async () => {
  const ids = Array.from({ length: 400 }, (_, i) => `r${i}`)
  const lines = [`colocation all 10: ${ids.join(' ')}`, ...ids.map(id => `primitive ${id} ocf:muster:Trial port=1`)]
  await refused(`cib apply ${saved(`\n${lines.join('\n')}\n${await done('cib show')}`)}`, 'a.crm:2:1: with all, ')
})

test.each([
  ['order o Mandatory: web adress', 'a.crm:1:1: <rsc_order> o'],
  ['location l web 5: alpah', 'a.crm:1:1: there is no node alpah; did you mean alpha?'],
  ['primitive b ocf:muster:Trial prot=1', 'a.crm:1:30: b: ocf:muster:Trial has no parameter prot; did you mean port?'],
  ['primitive b ocf:muster:Trial port=1 op stop timout=5', 'did you mean timeout?'],
  ['primitive b ocf:muster:Trail', 'did you mean ocf:muster:Trial?'],
  ['property no-quorum-polcy=stop', 'write no-quorum-policy'],
])('a file with "%s" is refused', async (line, why) => {
  await refused(`cib apply ${saved(`${line}\n${await done('cib show')}`)}`, why)
})

test('an edit can delete a value that a command has set, and a refused one is kept', async () => {
  await done('resource disable web')
  vi.stubEnv('VISUAL', "sed -i 's/target-role=Stopped//'")
  await done('cib edit')
  expect(await exported()).not.toContain('target-role')
  vi.stubEnv('VISUAL', 'echo nonsense >>')
  const [, file = ''] = /kept in (.*)/.exec((await typed('cib edit')).stderr) ?? []
  expect(readFileSync(file, 'utf8')).toContain('nonsense')
  rmSync(path.dirname(file), { recursive: true })
})

test('a new resource is checked against its agent, and gets its timeouts', async () => {
  await refused('resource create db Trial', 'needs the parameter port')
  await refused('resource create web Trial port=1', 'web exists already')
  expect(
    await done('resource create db Trial port=1 op monitor interval=5s on-fail=demote --group site --wait'),
  ).toMatch(
    /\+ group site address web db.*interval=5s timeout=25s.*op start timeout=45s.*schema becomes pacemaker-3.4.*Start +db/s,
  )
  expect(await typed('resource set db prot=2 --force')).toMatchObject({
    status: 0,
    stderr: expect.stringContaining('did you mean port?'),
  })
})

test('constraints follow a resource into its clone, and are deleted with it', async () => {
  await done('resource create db Trial port=1 --disabled')
  await done('constraint order db site')
  await done('resource clone db --promotable notify=true')
  await done('constraint colocation site db-clone:Promoted --score 5')
  expect(await done('constraint list')).toBe(
    'order site-after-db Mandatory: db-clone site\ncolocation site-with-db-clone 5: site db-clone:Promoted\n',
  )
  await done('constraint delete site-with-db-clone')
  expect(await done('resource delete db')).toContain('Deleted: db-clone, db')
  expect(await done('constraint list')).toBe('')
})

test('a group or clone can be taken apart', async () => {
  for (const line of ['clone site', 'unclone site', 'ungroup site', 'group shop web address'])
    await done(`resource ${line}`)
  expect(await done('names resource')).toBe('shop\nweb\naddress\n')
  await refused('resource group other web', 'web is already in shop')
})

test('a clone is not taken apart while DRBD bans an outdated copy', async () => {
  await done('resource clone site --promotable')
  await done('constraint location site-clone alpha --score -INFINITY --id drbd-fence-by-handler-r0-site-clone')
  await refused('resource unclone site', 'bans an outdated copy')
})

test('a level goes with any of its devices', async () => {
  for (const line of [
    'create a fence_muster',
    'create b fence_muster',
    'create-level alpha 1 a',
    'create-level alpha 2 a b',
  ])
    await done(`fence ${line}`)
  await refused('fence create-level alpha 3 web', 'there is no fence device web')
  await done('fence delete b')
  expect(JSON.parse(await done('fence list --json'))).toMatchObject({
    devices: [{ id: 'a' }],
    levels: [{ devices: 'a' }],
  })
  await done('fence delete-level alpha 1')
  expect(await done('fence list')).not.toContain('fencing_topology')
  expect((await typed('fence delete a')).stderr).toContain('leaves no fence device')
})

const described = (version: string, parameters: string, action = 'reload'): void =>
  void node().results.set(
    'meta-data ocf:muster:Trial',
    Promise.resolve({
      status: 0,
      code: 0,
      output: `<resource-agent><version>${version}</version><parameters>${parameters}</parameters><actions><action name="${action}"/></actions></resource-agent>`,
    }),
  )

test.each([
  ['1.0', 'port', ['reload web']],
  ['1.0', 'trace_ra', ['reload web']],
  ['1.0', 'password', ['stop web', 'start web']],
  ['1.1', 'port', ['stop web', 'start web']],
])('with the action reload of OCF %s, a change of %s causes %j', async (version, name, calls) => {
  described(version, '<parameter name="port"/><parameter name="password" unique="1"/>')
  expect(await done(`resource set web ${name}=1 --dry-run`)).toMatch(calls.length > 1 ? /Restart +web/ : /Reload +web/)
  await done(`resource set web ${name}=1 --wait`)
  expect(node().calls).toEqual(calls)
})

test.each([
  ['unique="1"', '', 'port=80', 'web, www have the same port,'],
  ['unique="1"', '', 'port=81', ''],
  ['unique-group="a"', 'unique-group="a"', 'port=80 password=hunter2', 'web, www have the same port and password,'],
  ['unique-group="a"', 'unique-group="a"', 'port=80 password=other', ''],
])('a port with %s and a password with "%s" warn of %s: "%s"', async (port, password, values, warning) => {
  described('1.1', `<parameter name="port" ${port}/><parameter name="password" ${password}/>`)
  const { status, stderr } = await typed(`resource create www ocf:muster:Trial ${values}`)
  expect([status, /(?<=warning: ).*?same.*?,/.exec(stderr)?.[0] ?? '']).toEqual([0, warning])
  expect(stderr).not.toContain('hunter2')
})

test.each(['systemd:tunnel@', 'systemd:tunnel@.socket', 'service:tunnel@'])('the template %s is refused', agent =>
  refused(`resource create vpn ${agent} --disabled`, 'is a template, which needs an instance'),
)

test('a text gets the installed agent for a short name, and an interval for its monitor', async () => {
  const file = saved(`${await done('cib show')}primitive db Trial port=1 op monitor timeout=20s\n`)
  expect(await done(`cib apply ${file}`)).toMatch(/db ocf:muster:Trial.*op monitor interval=60s timeout=20s/s)
  expect(await done(`cib apply ${file}`)).toContain('No change')
})
