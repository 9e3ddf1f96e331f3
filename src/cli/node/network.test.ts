import { execFileSync, spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { packageRoot } from '../../spec-loader/project.ts'

const cli = path.join(packageRoot(), 'dist/src/cli/main.js')
const canIsolate = spawnSync('unshare', ['--net', 'ip', 'link', 'set', 'lo', 'up']).status === 0
const soon = (check: () => void) => vi.waitFor(check, { timeout: 60_000, interval: 100 })

/** A pair in a network namespace that has only a loopback interface. Each of `links` is an address without its last digit. */
async function pair(transport: string, ...links: string[]) {
  const folder = mkdtempSync(path.join(tmpdir(), 'muster-network-'))
  const holder = spawn('unshare', ['--net', 'sh', '-c', 'ip link set lo up; echo; exec cat'])
  const children = [holder]
  onTestFinished(() => {
    for (const child of children) child.kill('SIGKILL')
    rmSync(folder, { recursive: true, maxRetries: 5 })
  })
  await once(holder.stdout, 'data')
  const inside = ['--net', '--target', String(holder.pid)]
  const nodes = [1, 2].map(
    id => `node {\nname: a${id}\nnodeid: ${id}\n${links.map((link, i) => `ring${i}_addr: ${link}${id}\n`).join('')}}\n`,
  )
  writeFileSync(
    path.join(folder, 'a.conf'),
    `totem {\nversion: 2\ncluster_name: a\ntransport: ${transport}\ncrypto_cipher: none\ncrypto_hash: none\n}
quorum {\nprovider: corosync_votequorum\ntwo_node: 1\n}\nnodelist {\n${nodes.join('')}}\n`,
  )
  const run = (...command: string[]) => execFileSync('nsenter', [...inside, ...command], { encoding: 'utf8' })
  function start(flags = '', env = {}) {
    const state = path.join(folder, `state${children.length}`)
    const command = [
      process.execPath,
      cli,
      'node',
      '--config',
      'a.conf',
      '--state',
      state,
      ...flags.split(' ').filter(Boolean),
    ]
    const child = spawn('nsenter', [...inside, ...command], { cwd: folder, env: { ...process.env, ...env } })
    children.push(child)
    let log = ''
    child.stderr.on('data', more => (log += more))
    return {
      child,
      logs: (pattern: RegExp) => soon(() => expect(log).toMatch(pattern)),
      exits: (code: number) => soon(() => expect(child.exitCode).toBe(code)),
      ask: (line: string) =>
        spawnSync(process.execPath, [cli, ...line.split(' '), '--state', state], { encoding: 'utf8' }).stdout,
    }
  }
  return { folder, run, start, add: (address: string) => run('ip', 'address', 'add', address, 'dev', 'lo') }
}

describe.runIf(canIsolate)('a node', { timeout: 180_000 }, () => {
  test('finds itself and joins over its one link with an address, and uses the others later', async () => {
    const { start, add, run } = await pair('knet', '192.0.2.', '198.51.100.', '2001:db8::')
    add('198.51.100.2')
    const two = start('--metrics 192.0.2.2:9664')
    await two.logs(/link 0 waits for the address 192.0.2.2.*link 2 waits.*formed ring/s)
    for (const address of ['192.0.2.1', '198.51.100.1', '2001:db8::1']) add(address)
    const [one, twin] = [start('--id 1'), start('--id 2')]
    await twin.exits(1)
    await twin.logs(/link 1: bind EADDRINUSE/)
    await one.logs(/formed ring \S+ with 1 2/)
    for (const address of ['192.0.2.2', '2001:db8::2']) add(address)
    for (const link of [0, 2]) await one.logs(new RegExp(`link ${link} .* up`))
    await soon(() => expect(run('ss', '-ltn')).toContain('192.0.2.2:9664'))
    expect(run('ss', '-uan', '--tos').match(/(tos|tclass):0x10.*class_id:0x6/g)).toHaveLength(6)
  })

  test('joins over udpu once it has its address, and can be stopped before', async () => {
    const { start, add, run } = await pair('udpu', '192.0.2.')
    add('192.0.2.1')
    const [one, two, stopped] = [start('--id 1'), start('--id 2'), start('--id 2')]
    for (const node of [two, stopped]) await node.logs(/link 0 waits.*formed ring/s)
    stopped.child.kill()
    await stopped.exits(0)
    add('192.0.2.2')
    await one.logs(/formed ring \S+ with 1 2/)
    expect(run('ss', '-uan', '--tos').match(/tos:0x10.*class_id:0x6/g)).toHaveLength(2)
  })

  test('names a node whose name does not resolve, and exits with 1', async () => {
    const node = (await pair('knet', 'absent')).start('--id 1')
    await node.exits(1)
    await node.logs(/muster node: a.conf: the name absent\d of node \d does not resolve \(\w+\)\n$/)
  })

  test('names the command that gives it quorum alone, and its late peer warns of another time zone', async () => {
    const { start, folder } = await pair('udpu', '127.0.0.')
    writeFileSync(
      path.join(folder, 'cib.xml'),
      `<cib><configuration><crm_config><cluster_property_set><nvpair name="stonith-enabled" value="false"/></cluster_property_set></crm_config>
<nodes/><resources><primitive id="web" class="ocf" provider="muster" type="Trial"/></resources><constraints><rsc_location rsc="web">
<rule score="5"><date_expression operation="date_spec"><date_spec hours="9-16"/></date_expression></rule>
</rsc_location></constraints></configuration></cib>`,
    )
    const one = start('--id 1 --cib cib.xml', { TZ: 'UTC' })
    await one.logs(/warning CB014: <nvpair> has no id.*not quorate/s)
    await soon(() => expect(one.ask('resource status')).toMatch(/wait_for_all.*a2 is off: muster quorum expected 1/s))
    one.ask('quorum expected 1')
    await one.logs(/: quorate: 1 of 1/)
    const two = start('--id 2 --cib cib.xml', { TZ: 'Asia/Kolkata' })
    const warning = /time zone is UTC\+05:30, but date rules use UTC\+00:00/
    await two.logs(warning)
    expect(two.ask('resource status')).toMatch(warning)
    expect(one.ask('resource status')).toMatch(/^(?!.*(time zone|no quorum)).*Online: \[ a1 a2 \]/s)
  })
})
