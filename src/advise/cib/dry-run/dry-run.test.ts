import { expect, test } from 'vitest'
import { readCib } from '../../../formats/cib/read-cib.ts'
import { dryRun } from './dry-run.ts'

const now = 1_800_000_000
const pair = (name, value) => `<nvpair id="${name}" name="${name}" value="${value}"/>`

function history(operation, code, { lock = '', status = 0 } = {}) {
  const key = `1:1:${code}:00000000-0000-0000-0000-000000000000`
  const op = `<lrm_rsc_op id="web_last_0" operation_key="web_${operation}_0" operation="${operation}" call-id="${status < 0 ? -1 : 5}"
    rc-code="${code}" op-status="${status}" interval="0" transition-key="${key}" transition-magic="${status}:${code};${key}"/>`
  return `<lrm><lrm_resources><lrm_resource id="web" class="ocf" provider="test" type="Service" ${lock}>${op}</lrm_resource></lrm_resources></lrm>`
}

/** Node b is online and has probed `web`. */
function cib(options, stateOfA) {
  return readCib(
    `<cib have-quorum="1"><configuration>
      <crm_config><cluster_property_set id="o">${pair('stonith-enabled', 'false')}${options}</cluster_property_set></crm_config>
      <nodes><node id="1" uname="a"/><node id="2" uname="b"/></nodes>
      <resources><primitive id="web" class="ocf" provider="test" type="Service"/></resources><constraints/>
    </configuration><status>${stateOfA}<node_state id="2" uname="b" ${online}>${history('monitor', 7)}</node_state></status></cib>`,
    'CIB',
  ).root
}

const online = 'in_ccm="true" crmd="online" join="member" expected="member"'
const offline = 'in_ccm="false" crmd="offline" join="down" expected="down"'
const nodeA = (state, lrm) => `<node_state id="1" uname="a" ${state}>${lrm}</node_state>`
const run = (live, cleanup) => dryRun(live, { cleanup: { resources: ['web'], ...cleanup } }, now, () => true)

test('only the refresh of a resource on its node ends a shutdown lock', () => {
  const locked = cib(
    pair('shutdown-lock', 'true'),
    nodeA(offline, history('stop', 0, { lock: `shutdown-lock="${now - 5}"` })),
  )
  expect(run(locked, { node: 'a', refresh: true }).changes).toEqual([{ what: 'Start', resource: 'web', nodes: ['b'] }])
  expect(run(locked, { refresh: true }).changes).toEqual([])
  expect(run(locked, { node: 'a', refresh: false }).changes).toEqual([])
})

test('a cleanup without failures causes no transition, so what is due waits for the next event', () => {
  const due = cib('', nodeA(online, history('monitor', 7)))
  expect(run(due, { refresh: true }).changes).toMatchObject([{ what: 'Start' }])
  const { changes, warnings } = run(due, { refresh: false })
  expect([changes, warnings]).toEqual([[], ['The next event would also cause this: Start web (a).']])
})

test('a dry run warns while an action is in progress', () => {
  const starting = cib('', nodeA(online, history('start', 0, { status: -1 })))
  expect(run(starting, { refresh: true }).warnings[0]).toMatch(/^Actions are in progress/)
})
