import { expect, test } from 'vitest'
import { type BoothConf, readBoothConf } from '../../formats/booth/booth-conf.ts'
import { readCibOrText } from '../../formats/cib/read-cib-or-text.ts'
import type { Element } from '../../formats/cib/xml.ts'
import { inputOf } from '../../policy/input.ts'
import { checkMargins } from './acquire-after.ts'

const cluster = `node 1: n1
node 2: n2
primitive ipmi stonith:fence_ipmilan params pcmk_host_list="n1 n2"
primitive fs ocf:heartbeat:Dummy op stop timeout=30s
primitive db ocf:pacemaker:Stateful op stop timeout=40s op demote timeout=15s op start timeout=50s
`

function check(more: string, acquireAfter = 1000): ReturnType<typeof checkMargins> {
  const { conf } = readBoothConf(`ticket = t\nacquire-after = ${acquireAfter}\n`, 'booth.conf')
  return checkMargins(conf as BoothConf, 'cib', inputOf(readCibOrText(`${cluster}${more}\n`, 'cib').root as Element, 0))
}

test.each([
  ['a group stops in turn', 'group g fs db\nrsc_ticket k t: g', [40, 30, 60]],
  [
    'a disabled resource may still be stopping',
    'group g fs db meta target-role=Stopped\nrsc_ticket k t: g',
    [40, 30, 60],
  ],
  ['a ban may end', 'group g fs db\nlocation l g rule -inf: not_defined up\nrsc_ticket k t: g', [40, 30, 60]],
  ['an order adds a resource without the ticket', 'order o Mandatory: fs db\nrsc_ticket k t: fs', [40, 30, 60]],
  ['the instances of an ordered clone stop in turn', 'clone c db meta ordered=true\nrsc_ticket k t: c', [80, 60]],
  ['independent resources stop two at a time', 'rsc_ticket k t: fs\nrsc_ticket l t: db', [40, 15, 60]],
  ['unless they are throttled', 'rsc_ticket k t: fs\nrsc_ticket l t: db\nproperty batch-limit=1', [40, 30, 60]],
  ['a failed demote is followed by a stop', 'ms m db\nrsc_ticket k t: m:Master loss-policy=demote', [15, 40, 60]],
  ['fencing replaces the stop', 'rsc_ticket k t: db loss-policy=fence\nproperty stonith-timeout=25s', [25]],
  [
    'levels and delays add up',
    `primitive pdu stonith:fence_apc params pcmk_host_list="n1 n2" pcmk_delay_max=7s pcmk_reboot_timeout=11s
fencing_topology n1: ipmi n2: ipmi pdu\nrsc_ticket k t: db loss-policy=fence\nproperty priority-fencing-delay=3s`,
    [3, 60, 7, 11],
  ],
])('%s', (_, more, seconds) => {
  const { margins, findings } = check(more)
  expect(margins[0]?.terms.slice(0, -1).map(one => one.ms / 1000)).toEqual([7, 50, ...seconds])
  expect(findings).toEqual([])
})

test('a CIB without nodes approves nothing', () => {
  const { conf } = readBoothConf('ticket = t\n', 'booth.conf')
  const { root } = readCibOrText('<cib><configuration><nodes/><resources/><constraints/></configuration></cib>', 'cib')
  const { margins, findings } = checkMargins(conf as BoothConf, 'cib', inputOf(root as Element, 0))
  expect([margins, findings.map(one => one.severity)]).toEqual([[], ['error']])
})

test('Pacemaker also awaits the action of an unrelated resource, and acquire-after may be left out', () => {
  const { margins, findings } = check('rsc_ticket k t: fs', 0)
  expect([margins[0]?.smallest, margins[0]?.withPacemaker, findings]).toEqual([151_000, 174_000, []])
})

test.each([
  ['rsc_ticket k t: fs loss-policy=freeze', 'does not stop fs'],
  ['rsc_ticket k t: fs\nproperty maintenance-mode=true', 'does not stop fs'],
  ['rsc_ticket k t: fs loss-policy=fence\nproperty stonith-enabled=false', 'a failed stop of fs'],
  ['group g fs db meta is-managed=false\nrsc_ticket k t: g', 'would hold t'],
  ['node 3: n3 attributes maintenance=on\nrsc_ticket k t: fs', 'would hold t'],
  ['rsc_ticket k other: fs', 'nothing depends on ticket t'],
])('%s is reported', (more, message) => {
  expect(check(more).findings[0]?.message).toContain(message)
})

test('notifications count after the action in progress, around a failed demote and after a failed stop', () => {
  const { margins } = check(
    'ms m db meta notify=true\nop_defaults timeout=7s\nrsc_ticket k t: m:Master loss-policy=demote',
  )
  expect(margins[0]?.terms.map(one => one.ms / 1000)).toEqual([7, 50, 7, 7, 15, 7, 7, 40, 7, 60, 37.637])
})

const deadMan = 'clone c fs\nrsc_ticket k t: c loss-policy=fence'

test.each([
  ['a device that one node may not use', `${deadMan}\nlocation l ipmi -inf: n1`, ['n1']],
  ['a node without a device', `node 3: n3\nrsc_ticket k t: fs loss-policy=fence`, ['n3']],
  ['a device that all nodes may use', deadMan, []],
])('loss-policy=fence with %s', (_, more, unfenceable) => {
  const { margins, findings } = check(more)
  expect(margins[0]?.unfenceable).toEqual(unfenceable)
  expect(findings.map(one => one.severity)).toEqual(unfenceable.map(() => 'error'))
  expect(margins[0]?.terms.some(one => one.what === 'stop fs, since the fencing fails')).toBe(unfenceable.length > 0)
})

test.each([
  [150, ['error']],
  [151, []],
])('an acquire-after of %i s is held against the stop time, since boothd relies on it', (seconds, severities) => {
  expect(check('rsc_ticket k t: fs', seconds).findings.map(one => one.severity)).toEqual(severities)
})
