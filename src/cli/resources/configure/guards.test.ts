import { afterEach, beforeEach, expect, test } from 'vitest'
import { readXml } from '../../../formats/cib/xml.ts'
import { racesUndelayed } from '../../../policy/edits/fence-race.ts'
import { trial } from '../../../runtime/resources/testing/cib.ts'
import { operated } from './testing/operated.ts'

const cib = `<cib><configuration>
<crm_config><cluster_property_set id="cib-bootstrap-options"><nvpair id="f" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>
<nodes/><resources>${trial('web')}</resources><constraints/></configuration></cib>`

const { node, done, saved, refused } = operated({ beforeEach, afterEach }, cib)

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
