import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { afterAll, expect, test } from 'vitest'
import { controlPath, openControl } from '../../runtime/control/control.ts'
import { muster } from '../../testing/muster.ts'

const folder = mkdtempSync(`${tmpdir()}/muster-grammar-`)
const requests = []
/** A node that records each request. It answers the queries that precede a change, and refuses everything else. */
const answers = {
  resources: {
    quorate: true,
    settled: true,
    nodes: [],
    resources: [],
    tickets: {},
    notes: [],
    problems: [],
    waitsFor: [],
  },
  'fence-history': { events: [] },
  'resources-actions': { actions: [] },
  satellites: { satellites: [{ node: 9, name: 's1' }], parents: [{ node: 2, name: 'beta' }] },
}
const node = await openControl(controlPath(folder), {
  answer: request => {
    requests.push(request)
    return answers[request.do] ?? { error: 'recorded' }
  },
  gone: () => {},
})
afterAll(async () => {
  await node.close()
  rmSync(folder, { recursive: true })
})

test.each([
  ['resource', { do: 'resources' }],
  ['resource status --wait --timeout 5', { do: 'resources-wait', timeout: 5000 }],
  [
    'resource move web beta --lifetime PT1M',
    { do: 'resources-edit', action: 'move', resource: 'web', node: 'beta', lifetime: 'PT1M' },
  ],
  ['resource --json ban db --promoted', { do: 'resources-edit', action: 'ban', resource: 'db', promoted: true }],
  ['resource clear web beta', { do: 'resources-edit', action: 'clear', resource: 'web', node: 'beta' }],
  ['resource enable --json status', { do: 'resources-edit', action: 'enable', resource: 'status' }],
  ['resource disable web', { do: 'resources-edit', action: 'disable', resource: 'web' }],
  ['resource restart web beta', { do: 'resources-restart', resource: 'web', node: 'beta', timeout: 600_000 }],
  ['resource set web a=1 b=', { do: 'resources-edit', action: 'set', resource: 'web', values: { a: '1', b: null } }],
  [
    'resource meta web priority=1 --force',
    { do: 'resources-edit', action: 'meta', resource: 'web', values: { priority: '1' } },
  ],
  ['resource cleanup', { do: 'resources-cleanup' }],
  ['resource cleanup --node beta', { do: 'resources-cleanup', node: 'beta' }],
  ['resource cleanup web beta', { do: 'resources-cleanup', resource: 'web', node: 'beta' }],
  ['node standby beta', { do: 'resources-edit', action: 'standby', node: 'beta' }],
  ['node online beta', { do: 'attributes', name: 'standby', node: 'beta' }],
  ['node attribute beta a=1 --transient', { do: 'attribute-set', node: 'beta', name: 'a', value: '1' }],
  ['property set a=1 --force', { do: 'resources-edit', action: 'property', values: { a: '1' } }],
  ['maintenance on --node beta', { do: 'resources-edit', action: 'maintenance-on', node: 'beta' }],
  ['fence reboot beta', { do: 'fence', node: 'beta', action: 'reboot' }],
  ['fence off beta', { do: 'fence', node: 'beta', action: 'off' }],
  ['fence confirm beta', { do: 'resources-confirm-fenced', node: 'beta' }],
  ['fence history', { do: 'fence-history' }],
  ['cib export --no-status', { do: 'cib', status: false }],
  ['cib replace CIB --force', { do: 'cib-replace', cib: expect.stringContaining('<cib'), checkAgents: false }],
  ['cib rollback 0', { do: 'cib-rollback', to: 0, checkAgents: true }],
  ['cib history', { do: 'cib-history' }],
  ['quorum status', { do: 'quorum' }],
  ['quorum expected 1', { do: 'set-expected', votes: 1 }],
  ['quorum votes 2 3', { do: 'set-votes', votes: 2, node: 3 }],
  ['quorum cancel-wait-for-all', { do: 'cancel-wait-for-all' }],
  ['satellite move s1 beta --timeout 3', { do: 'satellites-move', satellite: 9, parent: 2 }],
  ['ticket grant shop --immediate', { do: 'ticket-grant', ticket: 'shop', immediate: true }],
  ['maintenance off --resource web', { do: 'resources-edit', action: 'maintenance-off', resource: 'web' }],
  ['fence on beta', { do: 'fence', node: 'beta', action: 'on' }],
  ['resource confirm db beta Stopped', { do: 'resources-confirm-role', resource: 'db', node: 'beta', role: 'stopped' }],
  ['node attribute beta a=1', { do: 'resources-edit', action: 'attribute', node: 'beta', values: { a: '1' } }],
  ['satellite drain beta', { do: 'satellites-drain', parent: 2, on: true }],
  ['satellite undrain 2', { do: 'satellites-drain', parent: 2, on: false }],
  ['satellite rebalance', { do: 'satellites-rebalance' }],
  ['ticket force-members shop', { do: 'ticket-force-members', ticket: 'shop' }],
])('muster %s sends its request', async (line, request) => {
  await muster(...line.replace('CIB', 'conformance/examples/cib/trial.xml').split(' '), '--state', folder)
  // A change that the guards check begins with its preview.
  expect(requests.splice(0).map(({ dryRun: _, ...rest }) => rest)).toContainEqual(request)
})

test.each([
  ['setup create a=192.0.2.1 --dry-run --root ROOT', 'setup a=192.0.2.1 --dry-run --root ROOT'],
  ['tools list --folder ROOT', 'tools --folder ROOT'],
  ['node run --config ROOT/none', 'node --config ROOT/none'],
  ['simulate walks NoSuchModel', 'simulate NoSuchModel'],
])('muster %s may be written without its action, as muster %s', async (long, short) => {
  const run = line => muster(...line.replaceAll('ROOT', folder).split(' '))
  expect(await run(long)).toEqual(await run(short))
})

test.each([
  ['node --config conformance/examples/three-nodes.conf --site-state ROOT', 'need --config with a booth.conf'],
  ['node --config ROOT/booth.conf --cib ROOT', 'a ticket member takes --site-state or --ticket-command'],
  ['node --config ROOT/booth.conf --metrics nowhere', '--metrics: expected [ADDRESS:]PORT'],
])('muster %s is misuse', async (line, why) => {
  writeFileSync(`${folder}/booth.conf`, 'site = 127.0.0.1\nsite = 127.0.0.2\narbitrator = 127.0.0.3\nticket = shop\n')
  const { status, stderr } = await muster(...line.replaceAll('ROOT', folder).split(' '), '--state', `${folder}/state`)
  expect([status, stderr]).toEqual([4, expect.stringContaining(why)])
})

test('a mistyped action is misuse, and the message lists the actions', async () => {
  const { status, stderr } = await muster('resource', 'mov', 'web')
  expect([status, stderr]).toEqual([4, expect.stringContaining('unknown action mov; expected status, move, ban')])
})

test('help takes an action too', async () => {
  const help = await muster('help', 'resource', 'move')
  expect(help.stdout).toContain('Usage: muster resource move')
  expect(help).toEqual(await muster('resource', 'move', '--help'))
})

test('the misuse of a command points to the help of that command', async () => {
  const { status, stderr } = await muster('cluster', 'status')
  expect([status, stderr]).toEqual([4, expect.stringContaining('(muster cluster --help shows its use)')])
})

test('a noun alone lists its actions if the usual one needs an argument', async () => {
  const { status, stderr } = await muster('simulate')
  expect([status, stderr]).toEqual([4, expect.stringMatching(/Actions:\s+cluster/)])
})

test.each(['node', 'satellite'])('muster %s alone lists its actions, and starts no daemon', async noun => {
  const { status, stderr } = await muster(noun)
  expect([status, stderr]).toEqual([4, expect.stringMatching(/Actions:\s+run/)])
})
