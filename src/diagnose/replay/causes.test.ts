import { expect, test } from 'vitest'
import { decided, dummy, type Parts } from '../../policy/testing/small-cib.ts'
import { causesOf } from './causes.ts'

const pairs = (set: string, id: string, values: Record<string, string>) =>
  `<${set} id="${id}">${Object.entries(values)
    .map(([name, value], i) => `<nvpair id="${id}-${i}" name="${name}" value="${value}"/>`)
    .join('')}</${set}>`
const meta = (id: string, values: Record<string, string>) => pairs('meta_attributes', `${id}-meta`, values)
const attributes = (values: Record<string, string>) =>
  `<transient_attributes id="t">${pairs('instance_attributes', 'status', values)}</transient_attributes>`
const operation = (id: string, name: string, call: number, code = 0) =>
  `<lrm_rsc_op id="${id}_${code === 0 ? 'last' : 'last_failure'}_0" operation="${name}" call-id="${call}" rc-code="${code}" op-status="0"
 interval="0" transition-key="1:1:0:x" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>`
const history = (all: Record<string, string>) =>
  `<lrm><lrm_resources>${Object.entries(all)
    .map(
      ([id, inside]) =>
        `<lrm_resource id="${id}" class="ocf" provider="pacemaker" type="Dummy">${inside}</lrm_resource>`,
    )
    .join('')}</lrm_resources></lrm>`
const running = (...ids: string[]) => history(Object.fromEntries(ids.map(id => [id, operation(id, 'start', 5)])))
const location = (id: string, rsc: string, node: string, score: string, more = '') =>
  `<rsc_location id="${id}" rsc="${rsc}" node="${node}" score="${score}" ${more}/>`
const rule = (id: string, attribute: string, score: string) =>
  `<rsc_location id="${id}" rsc="web"><rule id="r" score="${score}"><expression id="e" attribute="${attribute}" operation="eq" value="0"/></rule></rsc_location>`

const web = { resources: dummy('web'), states: { a: running('web') } }
const site = {
  resources: `<group id="site">${dummy('vip')}${dummy('web')}</group>`,
  states: { a: running('vip', 'web') },
}
const failed = (task: string, count: string): Parts => ({
  resources: dummy('web', meta('web', { 'migration-threshold': '2' })),
  constraints: location('home', 'web', 'a', '1'),
  states: {
    a:
      attributes({ [`fail-count-web#${task}_0`]: count }) +
      history({ web: operation('web', 'start', 5) + operation('web', task, 6, 1) }),
  },
})
const database = {
  resources: `<clone id="dbs">${meta('dbs', { promotable: 'true' })}${dummy('db')}</clone>`,
  nodes: {
    a: pairs('instance_attributes', 'na', { 'master-db': '10' }),
    b: pairs('instance_attributes', 'nb', { 'master-db': '5' }),
  },
  states: { a: history({ db: operation('db', 'promote', 5) }), b: running('db') },
}
const fencing = { options: { 'stonith-enabled': 'true', 'have-watchdog': 'true', 'stonith-watchdog-timeout': '10' } }

/** Each cause as its kind, its ids and the change, if there is one. */
function causes(parts: Parts): string[] {
  return causesOf(decided(parts), { resource: 'web', node: 'a' }).map(
    ({ kind, ids, change }) => `${kind} ${ids}: ${change?.text ?? 'none'}`,
  )
}

test.each<[string, Parts, string]>([
  [
    'a preference',
    { ...web, constraints: location('home', 'web', 'b', '50') },
    'location home: set resource-stickiness=100 for web',
  ],
  [
    'a tie',
    { resources: dummy('db') + dummy('web'), states: { a: running('db', 'web') } },
    'stickiness web: set resource-stickiness=1 for web',
  ],
  [
    'a ban of a later member',
    { ...site, constraints: location('cli-ban-web-on-a', 'web', 'a', '-INFINITY') },
    'move-or-ban cli-ban-web-on-a: run pcs resource clear web (or crm resource clear)',
  ],
  [
    'a pair of bans',
    { ...web, constraints: location('x', 'web', 'a', '-INFINITY') + location('y', 'web', 'a', '-INFINITY') },
    'location x,y: remove x, if web may run on a, and remove y, if web may run on a',
  ],
  [
    'standby',
    { ...site, nodes: { a: pairs('instance_attributes', 'n', { standby: 'on' }) } },
    'standby a: keep a out of standby; to work on a node while its resources run, put it in maintenance',
  ],
  ['a second failure', failed('monitor', '2'), 'migration-threshold web: set migration-threshold=3 for web'],
  [
    'a disabled primary',
    {
      resources: dummy('db', meta('db', { 'target-role': 'Stopped' })) + dummy('web'),
      constraints: '<rsc_colocation id="with" rsc="web" with-rsc="db" score="INFINITY"/>',
      states: { a: running('db', 'web') },
    },
    'target-role db: set target-role=Started for db',
  ],
  [
    'an order between clones',
    {
      resources: `<clone id="dbs">${dummy('db')}</clone><clone id="webs">${dummy('web')}</clone>`,
      constraints: '<rsc_order id="first" first="dbs" then="webs"/>',
      states: { a: running('db', 'web') },
    },
    'order first: set interleave=true for webs',
  ],
])('%s is named, with the change that avoids it', (_, parts, expected) => {
  expect(causes(parts)).toEqual([expected])
})

test.each<[string, Parts, string]>([
  ['lost quorum', { ...web, quorate: false }, 'no-quorum-policy '],
  ['a lost node', { ...web, ...fencing, lost: ['a'] }, 'node-lost a'],
  ['a failed stop', { ...failed('stop', 'INFINITY'), ...fencing }, 'on-fail web,a'],
  ['a failed start', failed('start', 'INFINITY'), 'migration-threshold web'],
  ['a first failure', failed('monitor', '1'), 'failure web'],
  [
    'lost connectivity',
    { ...web, constraints: rule('ping', 'pingd', '-100'), states: { a: attributes({ pingd: '0' }) + running('web') } },
    'location ping',
  ],
  [
    'an unknown attribute',
    { ...web, constraints: rule('disk', 'san', '-INFINITY'), states: { a: attributes({ san: '0' }) + running('web') } },
    'location disk',
  ],
  [
    'bad health',
    {
      ...web,
      options: { 'node-health-strategy': 'migrate-on-red' },
      states: { a: attributes({ '#health-disk': 'red' }) + running('web') },
    },
    'node-health a',
  ],
  [
    'a lost ticket',
    { ...web, constraints: '<rsc_ticket id="t" rsc="web" ticket="site" loss-policy="stop"/>' },
    'ticket site',
  ],
  [
    "DRBD's fence",
    { ...database, constraints: location('drbd-fence-by-handler-r0-dbs', 'dbs', 'a', '-INFINITY', 'role="Promoted"') },
    'location drbd-fence-by-handler-r0-dbs',
  ],
  ['a promotion score', { ...database, nodes: { a: database.nodes.b, b: database.nodes.a } }, 'promotion-score dbs'],
])('%s is named, and its guard is not advised away', (_, parts, expected) => {
  expect(causes(parts)).toEqual([`${expected}: none`])
})

test('a change that keeps another resource from running is not given', () => {
  const parts = {
    resources: dummy('web') + dummy('db'),
    constraints: `${location('away', 'web', 'b', 'INFINITY')}${location('only', 'db', 'b', '-INFINITY')}
<rsc_colocation id="apart" rsc="db" with-rsc="web" score="-INFINITY"/>`,
    states: { a: running('web') },
  }
  expect(causes(parts).join()).toMatch(/^\S+ \S+: none$/)
})

test('a resource that an earlier transition stopped is traced to its fail count', () => {
  const stopped = history({ web: operation('web', 'stop', 7) })
  const parts = {
    ...failed('monitor', '2'),
    states: { a: attributes({ 'fail-count-web#monitor_0': '2' }) + stopped },
  }
  expect(causes(parts)).toEqual(['migration-threshold web: set migration-threshold=3 for web'])
})
