// A real daemon of root, and a user who is only a member of haclient.

import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { chmodSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest'
import { clusterGroup } from '../os/accounts.ts'
import { byRenaming, installWrappers } from '../runtime/pacemaker-tools/installation.ts'
import { cli, muster } from '../testing/muster.ts'

const [unprivileged, haclient] = [65_534, clusterGroup()]
const canRead = () => spawnSync(process.execPath, [cli, '--version'], { uid: unprivileged, gid: haclient }).status === 0

describe.runIf(process.geteuid?.() === 0 && haclient !== undefined && canRead())('a member of haclient', () => {
  let [root, daemon] = []
  const at = (...names) => path.join(root, ...names)
  const asRoot = line => muster(...line.split(' '), '--state', at('state'))
  function asReader(line, gid = haclient) {
    const [program, ...args] = line.split(' ')
    const command =
      program === 'muster' ? [process.execPath, [cli, ...args, '--state', at('state')]] : [at('sbin', program), args]
    const { status, stdout, stderr } = spawnSync(...command, { uid: unprivileged, gid, cwd: '/', encoding: 'utf8' })
    return { status, text: stdout + stderr }
  }

  beforeAll(async () => {
    root = mkdtempSync(path.join(tmpdir(), 'muster-readers-'))
    chmodSync(root, 0o755)
    mkdirSync(at('state'), { mode: 0o700 })
    mkdirSync(at('sbin'))
    const port = 20_000 + (process.pid % 10_000)
    writeFileSync(
      at('conf'),
      `totem {\nversion: 2\ncluster_name: readers\ninterface {\nmcastport: ${port}\n}\n}\nquorum {\nprovider: corosync_votequorum\n}\nnodelist {\nnode {\nnodeid: 1\nname: alpha\nring0_addr: 127.0.0.1\n}\n}\n`,
    )
    writeFileSync(
      at('cib.xml'),
      `<cib validate-with="pacemaker-3.7"><configuration><crm_config><cluster_property_set id="o"><nvpair id="f" name="stonith-enabled" value="false"/></cluster_property_set></crm_config><nodes/>
      <resources><primitive id="web" class="ocf" provider="muster" type="Trial"><instance_attributes id="p"><nvpair id="v" name="innocent" value="swordfish"/></instance_attributes></primitive></resources><constraints/>
      <alerts><alert id="a" path="/bin/true"><recipient id="r" value="swordfish"/></alert></alerts></configuration></cib>`,
    )
    const files = ['--config', at('conf'), '--cib', at('cib.xml'), '--state', at('state')]
    daemon = spawn(process.execPath, [cli, 'node', 'run', '--id', '1', ...files], { stdio: 'ignore' })
    installWrappers(at('sbin'), at('state/control'), byRenaming)
    await vi.waitFor(async () => expect((await asRoot('resource status')).stdout).toContain('Started'), 60_000)
    for (const pair of ['rack -v 3', 'db_password -v swordfish'])
      expect(spawnSync(at('sbin/crm_attribute'), `-N alpha -l reboot -n ${pair}`.split(' ')).status).toBe(0)
  })
  afterAll(async () => {
    daemon.kill()
    await once(daemon, 'exit')
    rmSync(root, { recursive: true })
  })

  test.each([
    ['muster status', /quorate +yes/],
    ['muster quorum status', /Quorate: +Yes/],
    ['muster resource status', /web.*Started/],
    ['crm_mon -1 -A', /Online: \[ alpha \].*web.*Started alpha.*rack/s],
    ['crm_attribute -n cluster-name -q', /^readers\n$/],
    ['crm_mon -X', /<last_change time=.*<node_history>/s],
    ['crm_node -n', /^alpha\n$/],
    ['crm_attribute -N alpha -l reboot -n rack -q', /^3\n$/],
    ['attrd_updater -Q -n db_password', /value="\*\*\*"/],
    ['crm_resource -r web -g innocent', /^\*+\n$/],
    ['cibadmin -Q', /name="innocent" value="\*+"/],
  ])('gets an answer without secrets to %s', (line, answer) => {
    const { status, text } = asReader(line)
    expect([status, text]).toEqual([0, expect.stringMatching(answer)])
    expect(text).not.toContain('swordfish')
  })

  test.each([
    'muster resource disable web',
    'muster cib export',
    'muster node standby alpha',
    'crm_attribute -N alpha -n standby -v on',
    'attrd_updater -n rack -U 4',
    'crm_resource -r web --force-stop',
    'cibadmin --erase --force',
    'stonith_admin --reboot alpha',
  ])('is refused %s', async line => {
    const before = (await asRoot('cib export --no-status')).stdout
    const { status, text } = asReader(line)
    expect([status > 0, text]).toEqual([true, expect.stringMatching(/permission denied/i)])
    expect((await asRoot('cib export --no-status')).stdout).toBe(before)
  })

  test.each(['muster status', 'crm_node -n'])('is the only other user who may run %s', line => {
    expect(asReader(line, unprivileged).text).toContain('EACCES')
  })
})
