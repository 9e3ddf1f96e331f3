import { mkdirSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { readXml } from '../../../formats/cib/xml.ts'
import { racesUndelayed } from '../../../policy/edits/fence-race.ts'
import { trial } from '../../../runtime/resources/testing/cib.ts'
import { operated } from './testing/operated.ts'

const cib = `<cib><configuration>
<crm_config><cluster_property_set id="cib-bootstrap-options"><nvpair id="f" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>
<nodes/><resources>${trial('web')}</resources><constraints/></configuration></cib>`

const { node, typed, done, saved, refused } = operated({ beforeEach, afterEach }, cib)

test.each([
  ['resource meta web target-role=Stoped --force', 'target-role cannot be "Stoped"'],
  ['resource meta web is-managed=nope --force', 'expected true or false'],
  ['property set no-quorum-policy=halt --force', 'no-quorum-policy cannot be'],
])('an invalid role or switch is refused: %s', (line, why) => refused(line, why))

test('a unit that systemd starts at boot is refused, except as a clone', async () => {
  node().results.set('validate-all systemd:web.mount', Promise.resolve({ status: 0, code: 6, reason: 'it is enabled' }))
  await refused('resource create files systemd:web.mount', 'files: it is enabled')
  await done(`cib apply ${saved(`${await done('cib show')}primitive files systemd:web.mount\nclone all files\n`)}`)
  await refused('resource unclone all', 'files: it is enabled')
})

test.each([
  [2, '', [], true],
  [3, '', [], false],
  [2, '', ['pcmk_delay_max=0'], false],
  [2, '<nvpair name="pcmk_delay_max" value="5s"/>', ['ip=x'], true],
  [2, '<nvpair name="pcmk_delay_base" value="9s"/>', [], false],
])('with %d nodes and a device with "%s", a new one with %j needs a random delay: %s', (count, pair, given, needs) => {
  const device = `<primitive class="stonith"><instance_attributes>${pair}</instance_attributes></primitive>`
  const xml = `<cib><configuration><nodes>${'<node/>'.repeat(count)}</nodes><resources>${device}</resources></configuration></cib>`
  expect(racesUndelayed(readXml(xml, 'CIB').root, given)).toBe(needs)
})

const metadata = '<resource-agent><parameters><parameter name="port"/></parameters></resource-agent>'
const knowsPort = (): unknown =>
  node().results.set('meta-data ocf:muster:Trial', Promise.resolve({ status: 0, code: 0, output: metadata }))

test('a misspelt parameter is refused by set and by replace, and restarts nothing', async () => {
  knowsPort()
  await refused('resource set web prot=80', 'has no parameter prot; did you mean port?')
  expect(await done('resource set web port=80')).toMatch(/^\+ .*port=80.*\ndone\n$/ms)
  const misspelt = (await done('cib export')).replace('name="port"', 'name="prot"')
  await refused(`cib replace ${saved(misspelt)}`, 'has no parameter prot')
  await done('resource set web prot=80 --force')
  await done('resource set web port=81')
})

test('without a terminal, a rollback deletes nothing unless it is allowed to', async () => {
  await done('resource create db ocf:muster:Trial --wait')
  await refused('cib rollback 0', 'this would delete db')
  expect(await done('cib rollback 0 --dry-run')).toMatch(/^- primitive db.*To be deleted: db/ms)
  expect(await done('cib rollback 0 --allow-delete')).toContain('Deleted: db')
})

test('a rollback ends no maintenance, stop or ban', async () => {
  for (const line of ['resource set web port=1', 'resource ban web alpha', 'resource disable web', 'maintenance on'])
    await done(line)
  const { stdout, stderr } = await typed('cib rollback 0')
  expect(stdout).toMatch(/^- .*port=1/m)
  expect(stderr).toMatch(/the cluster stays in maintenance.*web stays disabled/s)
  expect(await done('cib export --no-status')).toMatch(/"maintenance-mode" value="true".*"Stopped".*cli-ban-web/s)
})

test('without a terminal, a text removes neither all constraints nor the need for a ticket', async () => {
  const bare = await done('cib show')
  const placed = `${bare}location near web 5: alpha\n`
  await done(`cib apply ${saved(`${placed}rsc_ticket owned shop: web\n`)}`)
  await refused(`cib apply ${saved(placed)}`, 'this would let web run without the ticket shop')
  await done(
    `cib apply ${saved(`${placed}group site web\nrsc_ticket renamed shop: site\n`.replace('near web', 'near site'))}`,
  )
  await done(`cib apply ${saved(placed)} --allow-delete`)
  await refused(`cib apply ${saved(bare)}`, 'this would remove all constraints')
})

test('a ticket constraint goes only with consent, and a resource that freezes without its ticket is a problem', async () => {
  await done('resource create shop ocf:muster:Trial --wait')
  const { stderr } = await typed('constraint ticket shop east --id needs --loss-policy freeze --wait')
  expect(stderr).toContain('warning: shop can run at two sites: loss-policy=freeze')
  expect(await typed('resource status')).toMatchObject({
    status: 1,
    stdout: expect.stringContaining('Active without their tickets'),
  })
  await refused('constraint delete needs', 'this would let shop run without the ticket east')
  await done('constraint delete needs --allow-delete --wait')
  await done('resource status')
})

test('XML deletes nothing unless it is allowed to, and --wait fails while a deleted resource is active', async () => {
  await done('resource status --wait')
  const emptied = (await done('cib export --no-status'))
    .replace(/<resources>.*<\/resources>/s, '<resources/>')
    .replace('value="false"', 'value="true"')
  await refused(`cib replace ${saved(emptied)}`, 'this would delete web')
  const { status, stderr } = await typed(`cib replace ${saved(emptied)} --allow-delete --wait`)
  expect([status, stderr]).toEqual([3, expect.stringContaining('web is deleted, but still active on alpha')])
})

test('the parameters of a Linux-HA plugin are checked', async () => {
  const [plugin, folder] = ['stonith:external/ipmi', path.join(node().folder, 'lib/stonith/plugins/external')]
  mkdirSync(folder, { recursive: true })
  writeFileSync(path.join(folder, 'ipmi'), '#!/bin/sh\n', { mode: 0o755 })
  node().results.set('meta-data stonith::external/ipmi', Promise.resolve({ status: 0, code: 0, output: metadata }))
  await refused(`fence create power ${plugin} prot=1 pcmk_host_list=alpha`, 'has no parameter prot; did you mean port?')
})

test('an alert needs a program that can run, unless it is forced', async () => {
  const missing = path.join(node().folder, 'missing')
  await refused(`agent create-alert mail ${missing}`, `mail: ${missing} does not exist on this node`)
  await refused(`agent create-alert mail ${saved('')}`, 'is not an executable file')
  await done(`agent create-alert mail ${missing} --force`)
  await done(`agent create-alert other ${process.execPath}`)
})

test.each([
  ['resource set wbe port=1', 'not-found'],
  ['resource delete wbe', 'not-found'],
  ['constraint delete wbe', 'not-found'],
  ['agent delete-alert mail', 'not-found'],
  ['fence reboot omega', 'not-found'],
  ['resource confirm web omega Stopped', 'not-found'],
  ['resource create web ocf:muster:Trial', 'failed'],
])('with --json, %s has the code %s', async (line, code) => {
  expect(JSON.parse((await typed(`${line} --json`)).stdout)).toMatchObject({ code })
})
