import { chmodSync } from 'node:fs'
import path from 'node:path'
import { ask } from '../../../src/runtime/control/control.ts'
import { addressOf } from '../../lab/bridge.ts'
import { setOptions } from '../../lab/hosts/installed.ts'
import { clone, roleMonitors, web, withWitness, witness } from '../services/cib.ts'
import type { Cluster } from '../services/cluster.ts'
import type { Scenario } from '../services/scenario.ts'
import type { Page } from '../viewer/browser.ts'
import { get } from './expectations.ts'

const origin = 'http://localhost:9664/'

export const chromium = process.env.MUSTER_CHROMIUM ?? '/usr/bin/chromium'

const markup = '<img src=x onerror=document.title=1><b>disk full</b>'

/** A browser on the first host watches a failure, a fencing and the end of its own node, without reloading. */
export const statusPage: Scenario = {
  name: 'status_page',
  nodes: [3],
  clones: ['db'],
  async run(c) {
    const satellites = c.lab.write('satellites', `key /etc/corosync/authkey\nsatellite 101 ${addressOf(2)}:5420 1\n`)
    for (const host of c.hosts) setOptions(host, `--metrics 9664 --satellites ${satellites}`)
    const base = withWitness(web(3), 'cache', 2)
    await c.up({
      ...base,
      resources: [...base.resources, clone('db-clone', witness('db', roleMonitors), { promotable: true })],
      attributes: { 1: { rack: '&lt;b>7&lt;/b>', api_password: 'hunter2' }, 2: { 'master-db': 10 } },
    })
    const outside = await c.host(2).run('bash', '-c', `</dev/tcp/${addressOf(1)}/9664`)
    c.expect('other hosts cannot connect', /refused/.test(outside.output))

    const script = `#!/bin/sh\nexec nsenter --net=${c.first.file('/proc/1/ns/net')} '${chromium}' "$@"\n`
    c.lab.write('browser', script)
    chmodSync(path.join(c.lab.folder, 'browser'), 0o755)
    const { openBrowser } = await import('../viewer/browser.ts')
    const browser = await openBrowser(path.join(c.lab.folder, 'browser'), url => url.startsWith(origin))
    try {
      await watch(c, await browser.open(origin, 'light'), satellites)
    } finally {
      await browser.close()
    }
    return { fenced: [c.last] }
  },
}

async function watch(c: Cluster, page: Page, satellites: string): Promise<void> {
  const shows = (table: string, pattern: RegExp): Promise<void> =>
    c.until(`the table ${table} shows ${pattern}`, async () =>
      pattern.test(String(await page.evaluate(`document.querySelector('[aria-label="${table}"]')?.innerText`))),
    )
  await shows('Resources', /web\tStarted op3\tsite/)
  await shows('Resources', /db\tPromoted op2\nUnpromoted \[ op1 op3 \]\tdb-clone/)
  await shows('Nodes', /op1\tonline\t[\s\S]*rack=<b>7<\/b>/)

  await shows('Satellites', /101\tnone/)
  await c
    .host(2)
    .daemon('satellite', 'muster', 'satellite', '--config', satellites, '--id', '101', '--state', '/run/101')
  // The parents take turns in trying an absent satellite, so any of them may find it.
  const parent = (): string | undefined => /node (\d+) is the parent now/.exec(c.host(2).log('satellite.log'))?.[1]
  await c.until('the satellite has a parent', () => parent() !== undefined)
  await shows('Satellites', new RegExp(`101\top${parent()}`))
  const grant = { do: 'resources-ticket', ticket: 'shop', granted: true }
  await ask(c.first.file('/var/lib/muster/control'), grant, 60_000)
  await shows('Tickets', /shop\tgranted/)

  const fault = '/run/lab/faults/cache-monitor-op2'
  c.inject('cache-monitor-op2', `rm ${fault}; echo 'ocf-exit-reason:${markup}' >&2; exit 1`)
  await shows('Resources', new RegExp(`cache\t.*monitor failed.*\nop2: ${markup}`))
  c.expect('markup stays text', (await page.count('main img, main b')) === 0)

  await c.powerOff(c.last)
  await shows('Fencing', /op3\treboot\top1\tsuccess/)
  await shows('Nodes', /op3\toffline/)
  await shows('Resources', /web\tStarted op[12]\tsite/)
  await shows('Recent events', /op3 is fenced/)
  await page.screenshot(path.join(c.lab.folder, 'status.png'))
  c.expect(`the page has no errors: ${page.errors.join('; ')}`, page.errors.length === 0)

  const metrics = await get(c.first, '/metrics')
  for (const line of [
    /^ha_cluster_pacemaker_fail_count{node="op2",resource="cache"} 1$/m,
    /^ha_cluster_pacemaker_nodes{node="op3",type="member",status="online"} 0$/m,
    /^ha_cluster_pacemaker_resources{node="op2",resource="db",role="promoted",.*status="active"} 1$/m,
    /^muster_fencing_last_timestamp_seconds{target="op3",action="reboot",status="success"} 1\d{9}/m,
  ])
    c.expect(`the metrics have ${line}`, line.test(metrics))
  c.expect('no password is shown', !`${metrics}${await page.text('body')}`.includes('hunter2'))

  await c.stop(c.first)
  await c.until('the page says that it is out of date', async () => (await page.count('#stale:visible')) === 1)
  await page.screenshot(path.join(c.lab.folder, 'stale.png'))
  await c.start(c.first)
  await c.until('the page recovers', async () => (await page.count('#stale:visible')) === 0)
}
