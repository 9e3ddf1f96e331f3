import { expect, test } from 'vitest'
import { readCibOrText } from '../../formats/cib/read-cib-or-text.ts'
import { readCorosyncConf } from '../../formats/corosync-conf.ts'
import { documentOf } from '../../policy/document.ts'
import { plain } from '../../report/check-text.ts'
import { nameMismatches } from '../cluster/quorum.ts'
import { survivalOf } from '../corosync/survival.ts'
import { checkCib } from './check.ts'
import { cibText } from './report.ts'
import { Subject } from './subject.ts'
import { cibOf } from './testing/checked.ts'

async function checked(text: string, options = {}) {
  const { root, diagnostics, ...read } = readCibOrText(text, 'cib')
  if (!root) throw new Error('this is no CIB')
  return checkCib('cib', root, diagnostics, { faults: 1, now: 1_700_000_000, ...read, ...options })
}
const report = async (text: string, options = {}) => cibText(await checked(text, options), plain).replace(/\s+/g, ' ')

const pair = 'node 1: a\nnode 2: b\n'
const power = 'primitive power stonith:fence_ipmilan params pcmk_delay_max=5\n'
const web = 'primitive web Dummy op monitor interval=10\nrsc_defaults resource-stickiness=100\n'
const fs = (device: string) => `primitive fs Filesystem params device=${device} directory=/srv/a\n`
const vg = 'primitive vg LVM-activate params vgname=my-vg\n'
const volume = vg + fs('/dev/my-vg/lv')
const drbd = 'primitive disk ocf:linbit:drbd params drbd_resource=r0\nms disks disk\n'
const promotion = `${drbd}${fs('/dev/drbd0')}order o Mandatory: disks:promote fs:start\n`

test.each([
  [volume, /fs needs the storage of vg .*same node or starts/],
  [vg + fs('/dev/mapper/my--vg-lv'), /fs needs/],
  [`${volume}group g fs vg`, /nothing starts it afterwards/],
  [`${volume}colocation c inf: fs vg`, /nothing starts it afterwards/],
  [`${volume}order o Mandatory: vg fs`, /same node\./],
  [drbd + fs('/dev/drbd/by-res/r0/0'), /storage of disk/],
  [`${promotion}colocation c inf: fs disks`, /as the promoted instance/],
  [`${fs('/dev/sdb')}primitive db pgsql params pgdata=/srv/a/data`, /db needs the storage of fs/],
  [`${fs('/dev/sdb')}primitive in Filesystem params device=/dev/sdc directory=/srv/a/b`, /in needs/],
  [`${volume}order o Mandatory: vg fs\ncolocation c 10: fs vg`, /same node\./],
  [`${volume}order o Mandatory: vg fs\ncolocation c inf: fs vg node-attribute=site`, /same node\./],
  [`${volume}group g vg fs meta collocated=false`, /same node\./],
  [`${volume}group g vg fs meta ordered=false`, /nothing starts it afterwards/],
  [`${volume}group g vg fs meta ordered=false\norder o Mandatory: vg fs`, /^$/],
  [`${volume}group g vg fs`, /^$/],
  [`${volume}clone vgs vg\norder o Mandatory: vgs fs`, /^$/],
  [`${volume}${web}colocation c inf: vg web fs\norder o Mandatory: vg web fs`, /^$/],
  [`${promotion}colocation c inf: fs disks:Promoted`, /^$/],
  [vg + fs('/dev/my-vg2/lv'), /^$/],
  [`${fs('/dev/sdb')}primitive db pgsql params pgdata=/srv/ab`, /^$/],
])('storage that parameters name %#', async (text, expected) => {
  const { findings } = await checked(pair + power + text, { faults: 0 })
  expect(findings.flatMap(one => (one.property === 'hasStorage' ? one.meaning : [])).join()).toMatch(expected)
})

test.each([
  ['order wrong Mandatory: fs vg', 'replace wrong, which starts fs first, with order start vg then start fs'],
  ['order a Mandatory: fs web\norder b Mandatory: web vg', 'replace b, which starts fs first'],
])('the remedy for storage adds no cycle to %j', async (orders, remedy) => {
  expect(await report(`${pair}${power}${web}${volume}colocation c inf: fs vg\n${orders}`)).toContain(
    `Remedy: ${remedy}`,
  )
})

const gate = 'primitive gate stonith:fence_heuristics_ping\n'
test.each([
  [gate, /violated.*only reported as fenced.*gate cannot fence/],
  [gate + power, /violated.*gate cannot fence/],
  [`${gate}${power}fencing_topology a: gate,power b: gate power`, /for b there is none/],
  [`${gate}${power}fencing_topology gate,power`, /holds/],
  ['primitive dump stonith:fence_kdump', /violated.*dump cannot fence alone/],
  ['primitive dog stonith:fence_watchdog', /violated.*dog cannot fence alone/],
  ['node 3: c\nprimitive dog stonith:fence_watchdog\nproperty stonith-watchdog-timeout=10', /holds/],
])('devices that cannot fence alone %#', async (text, expected) => {
  expect(await report(pair + web + text)).toMatch(expected)
})

const hana = `${power}primitive db ocf:suse:SAPHana params SID=TST op monitor interval=60 role=Promoted\nms dbs db\n`
const sites = (a: string, b: string) =>
  `node 1: a attributes hana_tst_site=N\nnode 2: b attributes hana_tst_site=S\nproperty SAPHanaSR: hana_tst_site_srHook_N=${a} hana_tst_site_srHook_S=${b}`
test.each([
  [sites('PRIM', 'SOK'), /holds.*a is fenced; db promoted on b/],
  [sites('SOK', 'PRIM'), /holds.*b is fenced; db promoted on a/],
  [sites('SFAIL', 'unknown'), /violated.*b is fenced; db not promoted/],
  [sites('PRIM', 'SFAIL'), /violated.*a is fenced; db not promoted/],
  ['node 1: a attributes lpa_tst_lpt=30\nnode 2: b attributes lpa_tst_lpt=1700000000', /primary on b/],
  [pair, /^(?!.*next:).*one possible placement.*if promoted here.*in that case nothing moves/],
])('the promoted instance of HANA %#', async (text, expected) => {
  expect(await report(hana + text)).toMatch(expected)
})

test('a CIB without a status has the primary of its properties too', async () => {
  const resources =
    '<master id="dbs"><primitive id="db" class="ocf" provider="suse" type="SAPHanaController"><instance_attributes id="p"><nvpair id="s" name="SID" value="TST"/></instance_attributes></primitive></master>'
  for (const [site, node] of ['Na', 'Sb']) {
    const options = { hana_tst_site_mns_N: 'a', hana_tst_site_mns_S: 'b', hana_tst_glob_prim: `${site}` }
    expect(await report(cibOf({ resources, options }))).toContain(`on ${node}: db (promoted)`)
  }
})

function confOf(votes: readonly number[], quorum: string) {
  const nodes = votes.map((n, i) => `node {\nnodeid: ${i + 1}\nring0_addr: 192.0.2.${i + 1}\nquorum_votes: ${n}\n}\n`)
  const { conf } = readCorosyncConf(
    `totem {\nversion: 2\n}\nnodelist {\n${nodes.join('')}}\nquorum {\nprovider: corosync_votequorum\n${quorum}\n}\n`,
    'conf',
  )
  if (!conf) throw new Error('this is no corosync.conf')
  return conf
}
const device = 'device {\nmodel: net\nvotes: 1\n}'

test.each([
  [[1, 1], ''],
  [[1, 1], 'two_node: 1'],
  [[1, 1], 'auto_tie_breaker: 1'],
  [[1, 1], 'auto_tie_breaker: 1\ntwo_node: 1'],
  [[1, 1], device],
  [[2, 1], ''],
  [[1, 1, 1], 'last_man_standing: 1'],
  [[1, 1, 1], 'expected_votes: 4'],
  [[3, 1, 1], 'two_node: 1'],
  [[1, 1, 1], 'device {\nmodel: net\n}'],
])('the search keeps quorum as votequorum does, with the votes %j and %j', async (votes, quorum) => {
  const conf = confOf(votes, quorum)
  const { explored } = await checked(votes.map((_, i) => `node ${i + 1}: n${i}\n`).join('') + power, { conf })
  const kept = explored?.overview.losses.map(one => one.quorate) ?? []
  const { without = -1, stopsWithout } = (await survivalOf(conf)) ?? {}
  expect([kept.every(Boolean), kept.some(Boolean)]).toEqual([without > 0, stopsWithout !== 1])
})

test('the nodes that only one of two files has are named', () => {
  const { root } = readCibOrText(pair + power, 'cib')
  const cib = root && { file: 'cib', subject: new Subject(documentOf(root, 0)), listsNodes: true }
  expect(cib && nameMismatches(confOf([1, 1, 1], ''), cib)[0]?.meaning).toContain('Only in conf: 192.0.2.3 (id 3).')
})

test('the survivor of a pair takes over only with quorum', async () => {
  const text = `${pair}${power}${web}location l web 5: a`
  expect(await report(text, { conf: confOf([1, 1], '') })).toContain('without a: quorum is lost; web stopped')
  const conf = confOf([1, 1], 'auto_tie_breaker: 1\nauto_tie_breaker_node: highest')
  expect(await report(text, { conf })).toMatch(
    /without a: a is fenced; web to b without b: quorum is lost; web stopped/,
  )
})

const add = 'pcs quorum device add model net host=q algorithm=lms\n'
test.each([
  ['', { conf: confOf([1, 1], device) }, false],
  [add, {}, false],
  ['crm cluster init qdevice --qnetd-hostname q -y', {}, false],
  ['pcs quorum update auto_tie_breaker=1', {}, false],
  ['Quorum:\n  Options:\n  Device:\n    votes: 1\n    Model: net\n      algorithm: ffsplit', {}, false],
  [`${add}pcs quorum device remove`, {}, true],
  ['pcs quorum device status', {}, true],
])('both sides of a pair keep running only without a third vote %#', async (text, options, both) => {
  const said = await report(`${pair}${web}property stonith-enabled=false\n${text}`, options)
  expect([said.includes('both sides run'), said.includes('not parsed')]).toEqual([both, false])
})

test('the defaults that pcs 0.12 lists with their ids apply', async () => {
  const listed = 'Resources Defaults:\n  Meta Attrs: set\n    priority=1 (id: set-p)\n    is-managed=false (id: set-m)'
  expect(await report(pair + power + listed)).toMatch(/^(?!.*not parsed).*is-managed is false/)
})

test('an outweighed colocation is no reason, and an order of storage is never made optional', async () => {
  const apart = `${pair}${power}${volume}order o Mandatory: vg fs\nlocation l fs 1000: a\nlocation m vg 5000: b\n`
  expect(await report(`${apart}colocation c 10: fs vg`)).toContain('on a: fs (l)')
  expect(await report(apart)).not.toContain('Optional')
})

test("a tie breaker in the text does not survive its own node's loss", async () => {
  const said = await report(`${pair}${power}${web}pcs quorum update auto_tie_breaker=1`)
  expect(said).toMatch(/violated.*warning survives.*one node \(a\)/)
})

test('an attribute that a rule tests and no node shows is an assumption', async () => {
  const rule = `${power}${web}location l web rule -inf: not_defined site or #uname eq c`
  expect(await report(pair + rule)).toContain('no node has a value of site,')
  expect(await report(`node 1: a attributes site=x\nnode 2: b\n${rule}`)).not.toContain('no node has a value')
})
