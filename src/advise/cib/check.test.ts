import { expect, test } from 'vitest'
import { junit } from '../../report/junit.ts'
import { sarif } from '../../report/sarif.ts'
import { cibJson, cibText } from './report.ts'
import { checkedOf } from './summary.ts'
import { checked, clone, colocation, device, dummy, found, location, order, type Parts } from './testing/checked.ts'

const two = dummy('disk') + dummy('web')
const group = `<group id="g">${two}</group>`
const three = ['a', 'b', 'c']
const unfenced = { options: { 'stonith-enabled': 'false' }, devices: '' }
const level = (index: number, devices: string) =>
  `<fencing-level id="l${index}" target-pattern=".*" index="${index}" devices="${devices}"/>`

test('the report of a cluster that survives shows every placement', async () => {
  const check = await checked({})
  expect(cibText(check)).toMatchInlineSnapshot(`
    "cib.xml  holds  2 nodes, 2 resources; up to 1 fault, 12 states
      assuming: apart from the faults, each agent succeeds wherever it is placed; the fence devices
        work; corosync.conf has two_node
      on b: web (stickiness)
      without a: a is fenced; nothing moves
      without b: b is fenced; web to a
    "
  `)
  expect(check.explored?.remembered).toBeGreaterThan(0)
  expect(cibJson([check])).toMatchObject({
    cibs: [
      { verdict: 'holds', cluster: { losses: [{ node: 'a' }, { fenced: ['b'], resources: { web: { on: ['a'] } } }] } },
    ],
  })
})

test.each<[string, Parts, RegExp]>([
  [
    'a pair without fencing',
    unfenced,
    /^error runsOnce: .*both sides run web \(split brain\): fencing is disabled. \[a is partitioned.*$/,
  ],
  ['three nodes without fencing', { ...unfenced, nodes: three }, /^warning runsOnce: .*may still run web.*$/],
  [
    'a device that only says that it fences',
    { devices: device('power', {}, 'null') },
    /^error runsOnce: .*power is not real fencing/,
  ],
  [
    'a node that no device covers',
    { devices: device('power', { pcmk_host_list: 'a' }) },
    /^error fenced: b cannot be fenced.*\[b is lost\]$/,
  ],
  [
    'a device that the survivor may not use',
    { constraints: location('l', 'power', 'a') },
    /^error fenced: b cannot be fenced.*banned/,
  ],
  [
    'a watchdog',
    { nodes: ['a', 'b', 'c'], devices: '', options: { 'have-watchdog': 'true', 'stonith-watchdog-timeout': '10' } },
    /^$/,
  ],
  [
    'a ban',
    { constraints: location('l', 'web', 'a') },
    /^warning survives: web stays stopped. Not on a: l bans it. \[b is lost\] remove l$/,
  ],
  ['a ticket', { constraints: '<rsc_ticket id="t" rsc="web" ticket="site"/>' }, /^note oneSite: .*acquire-after/],
  ['a ticket that fences', { constraints: '<rsc_ticket id="t" rsc="web" ticket="site" loss-policy="fence"/>' }, /^$/],
  [
    'a remote node',
    {
      resources: dummy('far', {}, 'remote') + dummy('web'),
      constraints: location('l', 'web', 'a') + location('m', 'web', 'b'),
    },
    /^warning survives: web .*\[far is lost\] remove l\n/,
  ],
  [
    'a start that is never given up',
    { options: { 'start-failure-is-fatal': 'false' } },
    /^warning settles: .*cannot start there again\] set migration-threshold=3/,
  ],
  [
    'too little stickiness',
    { constraints: location('l', 'web', 'a', '50') },
    /^note staysPut: .*\[a is lost; a rejoins\] set resource-stickiness=100/,
  ],
  [
    'an order without need',
    { resources: two, constraints: order('o', 'disk', 'web') },
    /undisturbed: web restarts.* set kind=Optional in o/,
  ],
  [
    'a race, and two devices in one level',
    { faults: 2, resources: '', devices: device('p') + device('q'), levels: level(1, 'p,q') },
    /^warning noFenceRace.*\nnote fencedTwoWays: .*\[p stops responding; a is lost\]$/,
  ],
  [
    'a delay, and two levels',
    {
      faults: 2,
      resources: '',
      devices: device('p', { pcmk_delay_base: 'a:5s' }) + device('q', { pcmk_delay_max: '5' }),
      levels: level(1, 'p') + level(2, 'q'),
    },
    /^$/,
  ],
  [
    'a threshold, and a failed stop',
    { ...unfenced, faults: 2, defaults: { 'migration-threshold': '5' } },
    /survives: .*fails 5 times.* set failure-timeout.*\nnote recovers: .*cannot be stopped/,
  ],
])('explored: %s', async (_, parts, expected) => {
  expect(await found(parts)).toMatch(expected)
})

const interleaved = { interleave: 'true' }

test.each<[string, Parts, RegExp]>([
  ['no device', { devices: '' }, /^error fenced: Nothing starts.*$/],
  [
    'two leftovers',
    { constraints: location('cli-ban-a', 'web', 'a') + location('cli-ban-b', 'web', 'b') },
    /^error allRun: .* run pcs resource clear web.*\nwarning cleared/,
  ],
  ['a disabled resource', { resources: dummy('web', { 'target-role': 'Stopped' }) }, /^note managed: web is disabled/],
  [
    'a disabled member',
    { resources: `<group id="g">${dummy('ip', { 'target-role': 'Stopped' })}${two}</group>` },
    /ip is disabled, and that also stops disk and web/,
  ],
  [
    'endless restarts',
    {
      resources: clone('disk', interleaved) + clone('mount', interleaved) + dummy('web'),
      constraints: order('o', 'disks', 'mounts') + order('p', 'mounts', 'web') + location('l', 'disks', 'a'),
    },
    /^error settles: .*web is restarted.* colocate mounts with disks/,
  ],
  [
    'a role that is never had',
    { resources: two, constraints: '<rsc_colocation id="c" rsc="web" rsc-role="Promoted" with-rsc="disk" score="5"/>' },
    /effective: c .*Promoted role/,
  ],
  ['a node that is none', { constraints: location('l', 'web', 'z') }, /effective: l .*no node z/],
  ['a device that is none', { levels: level(1, 'powr') }, /effective: l1 .*no device powr/],
  [
    'wanted and banned',
    { constraints: location('l', 'web', 'a', '5') + location('m', 'web', 'a') },
    /consistent: .*the ban takes precedence/,
  ],
  [
    'together and apart',
    { resources: two, constraints: colocation('c', 'web', 'disk') + colocation('d', 'disk', 'web', '-INFINITY') },
    /consistent: d .*by c/,
  ],
  [
    'an order against a group',
    { resources: group, constraints: order('o', 'web', 'disk') },
    /consistent: .*cycle through o/,
  ],
  [
    'a colocation turned round',
    { resources: two, constraints: order('o', 'disk', 'web') + colocation('c', 'disk', 'web') },
    /directed: c/,
  ],
  [
    'an order that a group has',
    { resources: group, constraints: order('o', 'disk', 'web') },
    /^note effective: o .*group g/,
  ],
  ['a name of nothing', { constraints: order('o', 'wbe', 'web') }, /^error valid: .*o names wbe.*$/],
  ['one id twice', { constraints: location('web', 'web', 'a') }, /^error valid: .*id web is already used on line 4/],
  ['a misspelt option', { defaults: { migration_treshold: '1' } }, /known: .*migration_treshold/],
  ['a misplaced option', { options: { 'resource-stickiness': '1' } }, /known: .*resource-stickiness in the cluster/],
  ['values that are none', { defaults: { 'is-managed': 'flase', priority: 'high' } }, /known: .*"flase".*\n.*"high"/],
])('before any fault: %s', async (_, parts, expected) => {
  expect(await found({ ...parts, faults: 0 })).toMatch(expected)
})

test('a search that stops early reports how far it got', async () => {
  expect(await checked({ over: async () => 'time' })).toMatchObject({
    verdict: 'incomplete',
    explored: { searched: 0 },
  })
})

test('accepted findings do not count, and outdated entries are reported', async () => {
  const reasons = new Map(['runsOnce', 'cleared'].map((name, i) => [name, { reason: 'a lab', line: i + 1 }]))
  const check = await checked({ ...unfenced, faults: 0, accepted: { file: 'x', reasons } })
  expect(check).toMatchObject({ verdict: 'holds', outdated: ['x:2: cleared no longer occurs'] })
})

test('reports have each finding of a property, on its own line', async () => {
  const check = checkedOf(await checked({ faults: 0, options: { 'batch-limt': '1' }, defaults: { priorty: '1' } }), 0)
  const at = (startLine: number) => ({
    ruleId: 'cib/known',
    level: 'warning',
    locations: [{ physicalLocation: { region: { startLine } } }],
  })
  expect(sarif([check], '0', [])).toMatchObject({ runs: [{ results: [at(2), at(7)] }] })
  expect(junit([check])).toContain('failures="2" errors="0" skipped="0"')
})
