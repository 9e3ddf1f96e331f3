import { statSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest'
import { ask, controlPath } from '../../runtime/control/control.ts'
import type { ActionResult } from '../../runtime/resources/agents/operation.ts'
import { type LoneNode, loneNode } from '../../runtime/resources/operator/testing/lone-node.ts'
import { trial } from '../../runtime/resources/testing/cib.ts'
import { muster } from '../../testing/muster.ts'

const cib = `<cib><configuration>
<crm_config><cluster_property_set id="o"><nvpair id="f" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>
<nodes/><resources><!-- ours --><group id="site">${trial('address')}${trial('web')}</group></resources><constraints/>
</configuration></cib>`

let node: LoneNode
beforeEach(async () => {
  node = await loneNode(cib)
})
afterEach(() => node.close())

const typed = (line: string) => muster(...line.split(' '), '--state', node.folder)
const exported = async () => (await typed('cib export --no-status')).stdout
function saved(text: string | Buffer): string {
  writeFileSync(path.join(node.folder, 'file.xml'), text)
  return path.join(node.folder, 'file.xml')
}
const patchOf = (change: string, version = '') => saved(`<diff format="2">${version}\n${change}\n</diff>`)
const creating = (xml: string) => `<change operation="create" path="/cib/configuration/resources">\n${xml}</change>`

/** Expects the command to fail with this message, with and without `--dry-run`, and to leave the CIB unchanged. */
async function refused(line: string, why: string, status = 1): Promise<void> {
  const before = await exported()
  for (const command of [line, `${line} --dry-run`])
    expect(await typed(command)).toEqual({ status, stdout: '', stderr: expect.stringContaining(why) })
  expect(await exported()).toBe(before)
}

describe('a change is refused, and changes nothing', () => {
  test('with a malformed patch', async () => {
    const deleting = (at: string) => `<change operation="delete" path="/cib/configuration${at}"/>`
    for (const [change, why] of [
      [`${creating(trial('new'))}\n<change operation="modify" path="/cib/none"/>`, 'file.xml:4:1: cannot modify'],
      [
        creating('<primitiv id="db"/>'),
        'file.xml:3:1: <primitiv> db cannot be in <resources>; did you mean primitive?',
      ],
      [creating('<primitive id="db" class="ocf"/>'), 'file.xml:3:1: <primitive> db has no type'],
      [creating(trial('web')), 'the id web is used twice'],
      [creating('<group id="empty"/>'), 'file.xml:3:1: <group> empty has no <primitive>'],
      [deleting(''), 'the patch would leave no configuration'],
    ] as const)
      await refused(`cib patch ${patchOf(change)}`, why)
    await refused(`cib patch ${patchOf('<change')}`, 'file.xml:3:2: disallowed character', 4)
    await refused(`cib patch ${saved(cib)}`, 'file.xml:1:1: expected a patchset', 4)
    await refused('cib patch /nowhere', 'cannot be read', 4)
    expect(await typed(`cib patch ${patchOf(deleting('/tags'))} --json`)).toMatchObject({
      stderr: 'warning: the patch changes nothing\n',
      stdout: expect.stringContaining('"epoch":0'),
    })
    expect(node.calls).toEqual([])
  })

  test('with a stale version, unless it is forced', async () => {
    const old = (await typed('cib export')).stdout
    await typed('resource set web port=80')
    const stale = 'stale version: the change is for epoch 0, and the CIB has epoch 1'
    await refused(`cib replace ${saved(old)}`, stale)
    await refused(`cib replace ${saved(cib)}`, 'file.xml has no epoch')
    await refused('cib rollback 0 --if-epoch 0', stale)
    await refused('cib rollback 9', 'there is no epoch 9: the history has 0 to 1')
    const patch = patchOf(creating(trial('db')), '<version><source epoch="0"/></version>')
    await refused(`cib patch ${patch}`, stale)
    expect((await typed(`cib patch ${patch} --force --wait`)).stdout).toBe(
      '+ primitive db ocf:muster:Trial\n  * Start   db  on alpha\ndone\n',
    )
    expect((await typed(`cib replace ${saved(old)} --force`)).status).toBe(0)
    expect(await exported()).not.toMatch(/port|"db"/)
  })

  test('without quorum', async () => {
    const file = saved(await exported())
    node.setQuorum(false)
    const edits = ['resource disable web', 'node standby alpha', 'maintenance on', 'fence reboot alpha']
    for (const line of [...edits, `cib replace ${file}`]) await refused(line, 'this partition has no quorum')
  })

  test('with a mistake on the command line', async () => {
    await refused('resource disable wbe', 'there is no resource wbe; did you mean web?')
    await refused('resource ban web beta', 'there is no node beta')
    await refused('resource move web --promoted', 'web is not promotable')
    await refused('property set stonith-enabeld=true', 'write stonith-enabled instead')
    await refused('resource meta web target-role=Stoped', 'expected Started, Stopped')
    await refused('resource set web port', 'expected NAME=VALUE', 4)
    await refused('resource disable web --node alpha', "unknown option '--node'", 4)
    await refused('maintenance on --node alpha --resource web', 'not both')
    await refused('resource disable web address', 'too many arguments', 4)
    await refused('resource cleanup --node alpha --node beta', '--node is given more than once', 4)
    await refused('cib rollback 0 --if-epoch 0 --if-epoch 1', '--if-epoch is given more than once', 4)
    await refused('resource disable web --timeout 5', '--timeout needs --wait', 4)
    await refused('node attribute alpha standby=maybe', 'write true or false')
    await refused('node attribute alpha maintenance=maybe --transient', 'write true or false')
    await refused('node attribute alpha rack=\x01', 'the value of rack has a control character', 4)
  })

  test('if it adds an agent that is not installed; with --force it warns', async () => {
    for (const [agent, file] of [
      ['class="ocf" provider="heartbeat" type="ngnix"', 'resource.d/heartbeat/ngnix'],
      ['class="lsb" type="ngnix"', 'ngnix'],
      ['class="stonith" type="fence_lba"', 'sbin/fence_lba'],
    ])
      await refused(
        `cib patch ${patchOf(creating(`<primitive id="new" ${agent}/>`))}`,
        `the agent of new is not installed on this node: ${node.folder}/${file}: no such agent`,
      )
    const mistyped = saved((await exported()).replace('"Trial"', '"Trail"'))
    const missing = 'the agent of address is not installed'
    const warned = { status: 0, stderr: expect.stringContaining(`warning: ${missing}`) }
    await refused(`cib replace ${mistyped}`, missing)
    expect(await typed(`cib replace ${mistyped} --force --if-epoch 0 --dry-run`)).toMatchObject(warned)
    expect(await typed(`cib replace --force ${mistyped}`)).toMatchObject(warned)
    expect(await typed(`cib replace ${saved(await exported())}`)).toMatchObject({ status: 0, stderr: '' })
    await typed('cib rollback 0')
    await refused('cib rollback 1', missing)
    expect(await typed('cib rollback 1 --force')).toMatchObject(warned)
  })

  test('with a file that is not UTF-8, unless it declares its encoding', async () => {
    const bytes = (head: string) => saved(Buffer.from(head + cib.replace('ours', 'Müller \x80'), 'latin1'))
    for (const command of ['cib replace --force', 'cib patch'])
      await refused(`${command} ${bytes('')}`, 'line 3, column 26 is not valid UTF-8', 4)
    expect((await typed(`cib replace --force ${bytes('<?xml version="1.0" encoding="windows-1252"?>')}`)).status).toBe(
      0,
    )
    expect(await exported()).toContain('Müller €')
    expect(await exported()).not.toContain('1252')
  })
})

test('only its owner may use the control socket, which checks each request', async () => {
  const socket = controlPath(node.folder)
  expect(statSync(socket).mode & 0o777).toBe(0o600)
  const edit = (fields: object) => ask(socket, { do: 'resources-edit', action: 'set', ...fields } as never)
  await expect(edit({ resource: 'web' })).rejects.toThrow('set needs "values"')
  await expect(edit({ resource: 'web', values: { a: '\0' } })).rejects.toThrow('"values" must be')
})

test('the history names changes without their values, and a rollback is one more', async () => {
  const first = await exported()
  await typed('resource set web password=a<b"c=d port=80 --wait')
  await typed('resource set web port=80')
  expect(await exported()).toContain('name="password" value="a&lt;b&quot;c=d"')
  for (const line of ['cib rollback 0', `cib replace --force ${saved(cib)}`])
    expect(JSON.parse((await typed(`${line} --dry-run --json`)).stdout)).toMatchObject({
      changes: [{ what: 'Restart', resource: 'web', nodes: ['alpha'] }],
    })
  await typed('cib rollback 0 --wait')
  expect(node.calls).toEqual(['stop web', 'start web', 'stop web', 'start web'])
  expect(await exported()).toBe(first.replace(' epoch="0"', ' epoch="2"'))
  expect((await typed('cib history')).stdout).toMatch(
    /2 .* alpha +rollback to epoch 0\n +1 .* alpha +set web password, port\n +0 /,
  )
})

test("a rollback leaves the ban of DRBD's handler as it is, and a replacement warns of its loss", async () => {
  const id = 'drbd-fence-by-handler-r0'
  const ban = `<rsc_location id="${id}" rsc="site" node="alpha" score="-1"/>`
  const first = await exported()
  await typed(
    `cib replace ${saved(first.replace(/<constraints(\/?)>/, (_, empty) => `<constraints>${ban}${empty && '</constraints>'}`))}`,
  )
  expect((await typed('cib rollback 0')).stderr).toContain("DRBD's bans are not rolled back")
  expect(await exported()).toContain(id)
  expect((await typed('resource')).stdout).toContain(`its handler has added ${id}`)
  for (const command of ['cib replace --force --dry-run', 'cib replace --force'])
    expect((await typed(`${command} ${saved(first)}`)).stderr).toContain(`this removes ${id}`)
  await typed('cib rollback 1')
  expect(await exported()).not.toContain(id)
})

test.each(['fence_sbd', 'external/sbd'])('the status names a member that %s cannot fence', async type => {
  const stopped = '<meta_attributes id="m"><nvpair id="r" name="target-role" value="Stopped"/></meta_attributes>'
  const device = `<primitive id="sbd" class="stonith" type="${type}">${stopped}</primitive>`
  expect((await typed('resource')).stdout).not.toContain('runs no sbd')
  await typed(`cib patch ${patchOf(creating(device))} --force --wait`)
  expect((await typed('resource')).stdout).toContain('alpha runs no sbd with a watchdog')
})

test('attributes and maintenance show in the status, without secrets', async () => {
  await typed('node attribute alpha rack=1 password=made-up')
  await typed('node attribute 1 load=low --transient')
  await typed('maintenance on --node 1 --wait')
  const { stdout } = await typed('resource status')
  expect(stdout).toContain('  * alpha: load=low maintenance=true password=*** rack=1\n')
  expect(stdout).toContain('  * Resource Group: site:\n    * address (ocf:muster:Trial): Started alpha (maintenance)\n')
})

test('--wait exits 3 if the change is made and fails, or takes too long', async () => {
  await typed('resource disable web --wait')
  node.results.set('start web', Promise.resolve({ status: 0, code: 1, reason: 'port in use' }))
  const failed = await typed('resource enable web --wait')
  expect(failed).toMatchObject({
    status: 3,
    stderr: expect.stringMatching(/web is stopped.*\n.*INFINITY\): port in use\n/),
  })
  node.results.set('start web', new Promise(() => {}))
  await typed('resource cleanup')
  const waiting = ask(controlPath(node.folder), { do: 'resources-wait', timeout: 1 } as never)
  await expect(waiting).rejects.toThrow('timed out after 0.001 s: waiting for web start on alpha')
})

test('--wait lists a restart for new parameters, and that of the dependents', async () => {
  await typed('resource enable site --wait')
  const { stdout } = await typed('resource set address ip=10.0.0.2 --wait')
  expect(stdout).toMatch(/ip=10.0.0.2\n {2}\* Restart +address +on alpha\n {2}\* Restart +web +on alpha\ndone\n$/)
  expect((await typed('resource meta web priority=1 --wait')).stdout).toMatch(/priority=1\ndone\n$/)
})

test('--wait and check --live report resources that run nowhere', async () => {
  const stranded = { status: 0, stderr: 'warning: web now runs nowhere (muster policy --why web)\n' }
  expect(await typed('resource ban web --wait')).toMatchObject(stranded)
  expect((await typed('check --live')).stdout).toMatch(/^The cluster now.*\n {2}\* Stopped, although enabled: web\n/)
  expect((await typed('node standby alpha --wait')).stderr).toContain('address now runs nowhere')
})

test('--wait reports a fencing that happened meanwhile', async () => {
  const event = (target: string) => ({ target, action: 'reboot', status: 'success', at: '2026-01-01T00:00:00.000Z' })
  const histories = [[event('beta')], [event('beta'), event('gamma')]]
  Object.assign(node.resources.requests ?? {}, { 'fence-history': () => ({ events: histories.shift() }) })
  expect(await typed('resource set web port=80 --wait')).toEqual({
    status: 3,
    stdout: expect.stringMatching(/port=80\n {2}\* Fence {3}gamma\n {2}\* Restart web {2}on alpha\n$/),
    stderr: expect.stringContaining('gamma was fenced meanwhile'),
  })
})

describe('a restart', () => {
  const configuration = async () => (await exported()).replace(/ epoch="\d+"/, '')
  const restart = (timeout: number) =>
    ask(controlPath(node.folder), { do: 'resources-restart', resource: 'web', timeout } as never)
  function slowStop(): void {
    node.results.set('stop web', new Promise<ActionResult>(() => {}))
  }

  test('leaves the configuration as it was, and a disabled member stopped', async () => {
    await typed('resource disable web --wait')
    const before = await configuration()
    expect((await typed('resource restart site --dry-run')).stdout).toContain(
      'would:\n  * Restart address  on alpha\nNo',
    )
    expect(await typed('resource restart site')).toMatchObject({
      status: 0,
      stdout: '  * Restart address  on alpha\ndone\n',
    })
    expect([node.calls, await configuration()]).toEqual([['stop web', 'stop address', 'start address'], before])
    await refused('resource restart web', 'web is not active')
  })

  test('says so if the resource does not come back', async () => {
    node.results.set('start web', Promise.resolve({ status: 0, code: 1 }))
    await expect(restart(60_000)).rejects.toThrow(
      'web has stopped and is enabled again, but did not start: web: start failed',
    )
  })

  test.each([
    ['fails', () => node.results.set('start web', Promise.resolve({ status: 0, code: 1 })), '60s'],
    ['times out', slowStop, '1s'],
  ])("that %s ends crm_resource with 124, as Pacemaker's does", async (_, arrange, timeout) => {
    arrange()
    const args = ['-r', 'web', '--restart', '--timeout', timeout]
    expect(await node.resources.requests.tool({ do: 'tool', tool: 'crm_resource', args }, 0)).toMatchObject({
      code: 124,
    })
  })

  test('enables the resource again when it times out', async () => {
    const before = await configuration()
    slowStop()
    await expect(restart(1)).rejects.toThrow('timed out, waiting for web stop on alpha. It is enabled again')
    expect(await configuration()).toBe(before)
  })

  test('enables the resource again before its node shuts down', async () => {
    const before = await configuration()
    slowStop()
    const second = expect(restart(60_000)).rejects.toThrow('this node is shutting down. It is enabled again')
    await vi.waitFor(async () => expect(await exported()).toContain('cli-restart-web'), 30_000)
    void node.resources.shutdown?.(new Promise(() => {}))
    await second
    expect(await configuration()).toBe(before)
  })
})
