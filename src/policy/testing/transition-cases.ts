/* One small CIB for each rule of the scheduler. `../testdata/transitions.txt` has their transitions. */

import { dummy, type Parts } from './small-cib.ts'

export interface TransitionCase extends Parts {
  readonly name: string
  /** Why Debian 12's crm_simulate is no reference for this case. */
  readonly incomparable?: string
}

type Pairs = Readonly<Record<string, string | number>>

let sets = 0
function nvpairs(element: string, pairs: Pairs): string {
  const id = `set${++sets}`
  const lines = Object.entries(pairs).map(
    ([name, value], i) => `<nvpair id="${id}-${i}" name="${name}" value="${value}"/>`,
  )
  return `<${element} id="${id}">${lines.join('')}</${element}>`
}
const meta = (pairs: Pairs): string => nvpairs('meta_attributes', pairs)
const attributes = (pairs: Pairs): string => nvpairs('instance_attributes', pairs)
const transient = (pairs: Pairs): string =>
  `<transient_attributes id="t${++sets}">${attributes(pairs)}</transient_attributes>`
const memory = (amount: number): string => nvpairs('utilization', { memory: amount })

/** The last operation of a resource in each state: its name, its exit code and the expected one. */
const lastOperations = {
  started: ['start', 0, 0],
  promoted: ['promote', 0, 0],
  stopped: ['monitor', 7, 7],
  startFailed: ['start', 1, 0],
  stopFailed: ['stop', 1, 0],
} as const
const digestOfNoParameters = 'f2317cad3d54cec5d7d7aa7d0bf35cf8'

/** A node's operation history. */
function history(states: Readonly<Record<string, keyof typeof lastOperations>>): string {
  const entries = Object.entries(states).map(([id, state]) => {
    const [operation, code, expected] = lastOperations[state]
    const type = id === 'far' ? 'remote' : 'Dummy'
    return `<lrm_resource id="${id}" class="ocf" provider="pacemaker" type="${type}"><lrm_rsc_op id="${id}_last_0"
 operation="${operation}" call-id="5" rc-code="${code}" op-status="0" interval="0" op-digest="${digestOfNoParameters}"
 transition-key="1:1:${expected}:00000000-0000-0000-0000-000000000000"/></lrm_resource>`
  })
  return `<lrm><lrm_resources>${entries.join('')}</lrm_resources></lrm>`
}

const web = dummy('web')
const db = dummy('db')
const device = (inside = ''): string => `<primitive id="power" class="stonith" type="fence_dummy">${inside}</primitive>`
const remote = (inside = ''): string =>
  `<primitive id="far" class="ocf" provider="pacemaker" type="remote">${inside}</primitive>`
const clone = (pairs: Pairs): string => `<clone id="dbs">${meta(pairs)}${db}</clone>`
const migratable = (id: string, inside = ''): string => dummy(id, meta({ 'allow-migrate': 'true' }) + inside)
const prefers = (id: string, node: string, score: number | string = 100, more = ''): string =>
  `<rsc_location id="${id}-on-${node}" rsc="${id}" node="${node}" score="${score}"${more}/>`
const dbThenWeb = '<rsc_order id="db-then-web" first="db" then="web"/>'
const webWithDb = '<rsc_colocation id="web-with-db" rsc="web" with-rsc="db" score="INFINITY"/>'
const standby = attributes({ standby: 'true' })
const webOnA = { a: history({ web: 'started' }) }
const bothOnA = { a: history({ db: 'started', web: 'started' }) }
const fencing = { 'stonith-enabled': 'true' }
const probes = { 'enable-startup-probes': 'true' }

const cases: readonly TransitionCase[] = [
  { name: 'resources are spread over the nodes', resources: db + web },
  { name: 'a running resource stays', resources: web, states: { b: history({ web: 'started' }) } },
  { name: 'a start waits for the probes', resources: web, options: probes },
  {
    name: 'a monitor follows the start',
    resources: dummy('web', '<operations><op id="watch" name="monitor" interval="10s"/></operations>'),
  },
  { name: 'a node in standby is vacated', resources: web, nodes: { a: standby }, states: webOnA },
  { name: 'a location moves a resource', resources: web, constraints: prefers('web', 'b'), states: webOnA },
  {
    name: 'stickiness outweighs a lower location score',
    resources: dummy('web', meta({ 'resource-stickiness': 200 })),
    constraints: prefers('web', 'b'),
    states: webOnA,
  },
  {
    name: 'exclusive discovery limits placement and probes',
    resources: web,
    constraints: prefers('web', 'b', 0, ' resource-discovery="exclusive"'),
    options: probes,
  },
  { name: 'a colocated resource follows its primary', resources: db + web, constraints: webWithDb },
  { name: 'an ordering delays a start', resources: db + web, constraints: dbThenWeb },
  {
    name: 'a dependent restarts when its prerequisite moves',
    resources: db + web,
    constraints: dbThenWeb + prefers('db', 'b') + prefers('web', 'a'),
    states: bothOnA,
  },
  {
    name: 'one member of a set is enough without require-all',
    resources: db + dummy('spare', meta({ 'target-role': 'Stopped' })) + web,
    constraints: `<rsc_order id="any"><resource_set id="either" sequential="false" require-all="false">
<resource_ref id="db"/><resource_ref id="spare"/></resource_set><resource_set id="then"><resource_ref id="web"/></resource_set></rsc_order>`,
  },
  {
    name: 'a group moves in order',
    resources: `<group id="site">${db}${web}</group>`,
    nodes: { a: standby },
    states: bothOnA,
  },
  {
    name: 'a resource that fits nowhere stays stopped',
    resources: dummy('db', memory(3)) + dummy('web', memory(3)),
    nodes: { a: memory(4), b: memory(2) },
    options: { 'placement-strategy': 'utilization' },
  },
  {
    name: 'a red node is vacated',
    resources: web,
    options: { 'node-health-strategy': 'migrate-on-red' },
    states: { a: webOnA.a + transient({ '#health-disk': 'red' }) },
  },
  {
    name: 'a failed start is stopped, and the resource moves',
    resources: web,
    states: { a: history({ web: 'startFailed' }) + transient({ 'fail-count-web#start_0': 'INFINITY' }) },
  },
  {
    name: 'a failed stop gets its node fenced',
    resources: device() + web,
    options: fencing,
    states: { b: history({ web: 'stopFailed' }) },
  },
  { name: 'a resource that is active twice restarts', resources: web, states: { a: webOnA.a, b: webOnA.a } },
  {
    name: 'a changed parameter causes a restart',
    resources: dummy('web', attributes({ fake: 'new' })),
    states: webOnA,
  },
  {
    name: 'an orphan is stopped, and its fail count cleared',
    resources: '',
    states: { a: webOnA.a + transient({ 'fail-count-web#monitor_10000': 1 }) },
  },
  {
    name: 'a lost node is fenced before recovery',
    resources: device() + web,
    options: fencing,
    states: webOnA,
    lost: ['a'],
  },
  {
    name: 'a node is unfenced before a start',
    resources: device(meta({ provides: 'unfencing' })) + web,
    options: fencing,
  },
  { name: 'resources stop without quorum', resources: web, states: webOnA, quorate: false },
  { name: 'a shutdown waits for the stops', resources: web, states: { a: webOnA.a + transient({ shutdown: 17 }) } },
  {
    name: 'a shutdown lock keeps a resource from moving',
    resources: web,
    options: { 'shutdown-lock': 'true' },
    states: { a: webOnA.a + transient({ shutdown: 17 }) },
  },
  {
    name: 'a resource stops without its ticket',
    resources: web,
    constraints: '<rsc_ticket id="needs" rsc="web" ticket="shop" loss-policy="stop"/>',
    states: webOnA,
  },
  {
    name: 'a resource that needs the absence of a ticket waits for its opposite to stop',
    resources: db + web,
    constraints: '<rsc_ticket id="needs" rsc="web" ticket="shop"/><rsc_ticket id="avoids" rsc="db" ticket="not.shop"/>',
    states: webOnA,
    incomparable: 'Pacemaker lacks this extension',
  },
  { name: 'a resource migrates live', resources: migratable('web'), nodes: { a: standby }, states: webOnA },
  {
    name: 'two resources that trade places on full nodes do not wait for each other',
    resources: migratable('db', memory(2)) + migratable('web', memory(2)),
    constraints: prefers('db', 'a') + prefers('web', 'b'),
    nodes: { a: memory(2), b: memory(2) },
    options: { 'placement-strategy': 'utilization' },
    states: { a: webOnA.a, b: history({ db: 'started' }) },
  },
  {
    name: 'the instances of a clone are notified of a start',
    resources: clone({ notify: 'true' }),
    states: { a: history({ db: 'started' }) },
  },
  {
    name: 'the promoted role follows the higher score',
    resources: clone({ promotable: 'true' }),
    states: {
      a: history({ db: 'promoted' }) + transient({ 'master-db': 1 }),
      b: history({ db: 'started' }) + transient({ 'master-db': 9 }),
    },
  },
  {
    name: 'a restart waits for the probe that could make it needless',
    resources: db + web,
    constraints: dbThenWeb + prefers('web', 'a'),
    options: probes,
    states: { a: history({ web: 'started' }), b: history({ web: 'stopped' }) },
  },
  {
    name: 'a resource on a remote node waits for the connection',
    resources: remote() + web,
    constraints: prefers('web', 'far'),
  },
  {
    name: 'a clone starts no further instance while a joining node cannot be probed',
    resources: device() + clone({}),
    joining: ['c'],
    incomparable: 'Pacemaker 2.1.5 starts it; the scheduler follows the regression tests of version 3',
    states: { a: history({ db: 'started' }) },
    options: { ...probes, ...fencing },
  },
  {
    name: 'a remote node learns that it is in maintenance',
    resources: remote(),
    options: { 'maintenance-mode': 'true' },
    states: { a: history({ far: 'started' }), far: '' },
  },
  {
    name: 'a guest node waits for its virtual machine',
    resources: dummy('vm', meta({ 'remote-node': 'guest' })) + web,
    constraints: prefers('web', 'guest'),
  },
]

/** Probes are off unless a case is about them, which keeps the graphs short. */
export const transitionCases: readonly TransitionCase[] = cases.map(one => ({
  ...one,
  options: { 'enable-startup-probes': 'false', ...one.options },
}))
