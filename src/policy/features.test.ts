import { expect, test } from 'vitest'
import { deadlockedMigrations, scheduleWithoutDeadlock } from '../../gen/cluster/migration.ts'
import { stepsIn } from '../../gen/cluster/steps.ts'
import { schedule } from '../../gen/policy/scheduler.ts'
import { tags } from '../../gen/tags.ts'
import { alter } from '../core/ops.ts'
import { List } from '../core/value.ts'
import { causeText } from './causes.ts'
import { actionsOf, dotText } from './decide.ts'
import { changes, decided, dummy, type Parts, runs } from './testing/small-cib.ts'

const pair = (set: string, name: string, value: string) =>
  `<${set}_attributes><nvpair name="${name}" value="${value}"/></${set}_attributes>`
const stopped = pair('meta', 'target-role', 'Stopped')
const transient = (name: string, value: string) =>
  `<transient_attributes>${pair('instance', name, value)}</transient_attributes>`
const device = (inside = '') => `<primitive id="power" class="stonith" type="fence_scsi">${inside}</primitive>`
const fencing = { 'stonith-enabled': 'true' }
const keys = (parts: Parts) => actionsOf(decided(parts)).map(one => one.key)

test('of a set that does not require all, one member is enough, and none is not', () => {
  const constraints = `<rsc_order id="o"><resource_set id="paths" sequential="false" require-all="false">
<resource_ref id="x"/><resource_ref id="y"/></resource_set><resource_set id="s"><resource_ref id="web"/></resource_set></rsc_order>`
  const started = (y: string) => keys({ resources: dummy('x', stopped) + dummy('y', y) + dummy('web'), constraints })
  expect(started('')).toEqual(expect.arrayContaining(['one-or-more:paths', 'web_start_0']))
  expect(started(stopped)).not.toContain('web_start_0')
})

test('a restart names its cause, and waits for the probes that could make it needless', () => {
  const decision = decided({
    resources: dummy('disk') + dummy('web'),
    constraints: '<rsc_order id="o" first="disk" then="web"/><rsc_location id="l" rsc="web" node="a" score="9"/>',
    states: { a: runs('web') },
  })
  const reasons = decision.work.actions.items.flatMap(({ reason }) => (reason ? [causeText(reason, decision)] : []))
  expect(reasons).toEqual(['required disk start'])
  expect(dotText(decision)).toContain('"disk_monitor_0 b" -> "web_stop_0 a" [ style = bold]')
})

test('a node is unfenced before anything is probed there, unless it was already', () => {
  const resources = device(pair('meta', 'provides', 'unfencing')) + dummy('web')
  const drawn = dotText(decided({ resources, options: fencing, states: { b: transient('#node-unfenced', '17') } }))
  expect(drawn).toContain(`"stonith 'on' a" -> "web_monitor_0 a"`)
  expect(drawn).not.toContain(`stonith 'on' b`)
})

test('the node with the important resources is fenced late', () => {
  const delayOf = (runner: string) =>
    decided({
      resources: device() + dummy('web', pair('meta', 'priority', '5')),
      options: { ...fencing, 'priority-fencing-delay': '15s' },
      states: { [runner]: runs('web') },
      lost: ['b'],
    }).work.actions.items.find(one => one.task === 'Fence')?.delay
  expect([delayOf('b'), delayOf('a')]).toEqual([15, 0])
})

test('with a shutdown lock a resource waits for its node', () => {
  const parts = { resources: dummy('web'), states: { a: runs('web') + transient('shutdown', '17') } }
  expect(changes(parts)).toEqual(['Move web a b'])
  expect(changes({ ...parts, options: { 'shutdown-lock': 'true' } })).toEqual(['Stop web a'])
})

test.each([
  ['versions part by part', 'rsc="web"', 'attribute="has-web" operation="gt" value="1.9" type="version"'],
  ['with a parameter', 'rsc="web"', 'attribute="has-web" operation="eq" value="wants" value-source="param"'],
  ['an attribute that the pattern names', 'rsc-pattern="^(w.*)"', 'attribute="has-%1" operation="eq" value="1.10"'],
])('a rule compares %s', (_, whom, expression) => {
  const resources = dummy('web', pair('instance', 'wants', '1.10'))
  const nodes = { a: pair('instance', 'has-web', '1.2'), b: pair('instance', 'has-web', '1.10') }
  const constraints = `<rsc_location id="l" ${whom}><rule id="r" score="9"><expression ${expression}/></rule></rsc_location>`
  expect(changes({ resources, nodes, constraints })).toEqual(['Start web b'])
})

test('an instance that failed and may not be promoted again starts unpromoted, even without a monitor', () => {
  const failed = `<lrm_rsc_op id="db_last_failure_0" operation="promote" call-id="6" rc-code="1" op-status="0" interval="0"
 transition-key="2:1:0:x" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>`
  const resources = `<master id="dbs">${pair('meta', 'clone-max', '1')}${dummy('db')}</master>`
  expect(keys({ resources, states: { a: runs('db', failed) } })).toEqual(
    expect.arrayContaining(['db_stop_0', 'db_start_0']),
  )
})

test('without quorum and with the policy demote, an instance that moves is not promoted again', () => {
  const promoted = `<lrm_rsc_op id="db_promote_0" operation="promote" call-id="6" rc-code="0" op-status="0" interval="0"
 transition-key="2:1:0:x" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>`
  const parts = {
    resources: `<master id="dbs">${pair('meta', 'clone-max', '1')}${dummy('db')}</master>`,
    constraints: '<rsc_location id="l" rsc="dbs" node="b" role="Promoted" score="9"/>',
    options: { 'no-quorum-policy': 'demote' },
    states: { a: runs('db', promoted) + transient('standby', 'on') },
  }
  expect(keys(parts)).toContain('db_promote_0')
  expect(keys({ ...parts, quorate: false })).not.toContain('db_promote_0')
})

test('without quorum and with the policy demote, an unmanaged primary gets no monitor for the other role', () => {
  const monitors = `<operations><op id="p" name="monitor" interval="10s" role="Promoted"/>
<op id="u" name="monitor" interval="11s" role="Unpromoted"/></operations>`
  const promoted = `<lrm_rsc_op id="db_promote_0" operation="promote" call-id="6" rc-code="0" op-status="0" interval="0"
 transition-key="2:1:0:x" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>`
  const scheduled = keys({
    resources: `<master id="dbs">${pair('meta', 'is-managed', 'false')}${dummy('db', monitors)}</master>`,
    options: { 'no-quorum-policy': 'demote' },
    states: { a: runs('db', promoted) },
    quorate: false,
  })
  expect(scheduled).not.toContain('db_monitor_11000')
})

test('a resource moves by stop and start if its migration would wait for the restart of a clone', () => {
  const outdated = runs('lock').replace(/op-digest="\w+"/, 'op-digest="0"')
  const { cib } = decided({
    resources: `<clone id="locks">${dummy('lock')}</clone>${dummy('vm', pair('meta', 'allow-migrate', 'true'))}`,
    constraints: '<rsc_order id="o" first="locks" then="vm"/><rsc_location id="l" rsc="vm" node="b" score="9"/>',
    states: {
      a: outdated.replace('</lrm_resources></lrm>', runs('vm').replace('<lrm><lrm_resources>', '')),
      b: outdated,
    },
  }).work
  expect([...deadlockedMigrations(schedule(cib))]).toEqual(['vm'])
  const tasks = [...stepsIn(scheduleWithoutDeadlock(cib))].flatMap(([, { deed: command }]) =>
    command.kind === tags.RunOperation && command.job.name === 'vm' ? [command.job.task] : [],
  )
  expect(tasks).toEqual(expect.arrayContaining(['stop', 'start']))
  expect(tasks).not.toContain('migrate_to')
})

test('a month in a duration is a calendar month', () => {
  // The decision is made on the 14th of November 2023, at 22:13; October has 31 days.
  const since = (start: string) =>
    changes({
      resources: dummy('web'),
      constraints: `<rsc_location id="l" rsc="web"><rule id="r" score="-INFINITY">
<date_expression operation="in_range" start="${start}"><duration months="1"/></date_expression></rule></rsc_location>`,
    })
  expect([since('2023-10-15'), since('2023-10-14')]).toEqual([[], ['Start web a']])
})

test('a huge number does not keep resources from moving', () => {
  const resources = dummy('web', pair('meta', 'failure-timeout', '9'.repeat(30)))
  expect(changes({ resources, states: { a: runs('web') + transient('standby', 'on') } })).toEqual(['Move web a b'])
})

test.each([
  [30, '-10', /line 4: with all, colocations form more than/],
  [400, '10', /line 4: with all, the chain of dependent resources is too long/],
])('a set of %i with the score %s is refused as intractable', (length, score, message) => {
  const ids = Array.from({ length }, (_, i) => `r${i}`)
  const set = `<resource_set id="s">${ids.map(id => `<resource_ref id="${id}"/>`).join('')}</resource_set>`
  const constraints = `<rsc_colocation id="all" score="${score}">${set}</rsc_colocation>`
  expect(() => decided({ resources: ids.map(id => dummy(id)).join(''), constraints })).toThrow(message)
})

test('the longest accepted chain of colocations is blocked by its first resource', () => {
  const ids = Array.from({ length: 300 }, (_, i) => `r${i}`)
  const set = `<resource_set id="s">${ids.map(id => `<resource_ref id="${id}"/>`).join('')}</resource_set>`
  const constraints = `<rsc_order id="first" first="c" then="r0"/><rsc_colocation id="all" score="INFINITY">${set}</rsc_colocation>`
  const disabled = '<meta_attributes id="m"><nvpair id="t" name="target-role" value="Stopped"/></meta_attributes>'
  const { work } = decided({ resources: dummy('c', disabled) + ids.map(id => dummy(id)).join(''), constraints })
  const starts = work.actions.items.filter(one => one.task === 'Start' && one.host !== null)
  expect(starts.map(one => one.runnable)).toEqual(ids.map(() => false))
})

test('nodes skip an action whose input is not in the graph, and all that follow it', () => {
  const { input } = decided({ resources: dummy('web', '<operations><op name="monitor" interval="5"/></operations>') })
  const whole = schedule(input.cib)
  const synapses = whole.synapses.items.map(one =>
    whole.work.actions.at(one.action)?.task === 'Start' ? alter(one, { missing: List.of(99) }) : one,
  )
  // Two probes, the start, and the monitor.
  expect([whole, alter(whole, { synapses: new List(synapses) })].map(one => stepsIn(one).size)).toEqual([4, 2])
})
