import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { packageRoot } from '../../../src/spec-loader/load.ts'
import type { Host } from '../../lab/hosts/host.ts'
import { pacemaker } from '../../lab/hosts/pacemaker.ts'
import { nginxPid, prints, undisturbed } from '../installed/expectations.ts'
import { blocksOf, follow } from '../installed/page.ts'
import { web, withWitness } from '../services/cib.ts'
import { Cluster } from '../services/cluster.ts'
import { activeTwice, downtime } from '../services/history.ts'
import { Coordinators } from './coordinators.ts'
import type { Open, Scenario } from './scenario.ts'

const page = 'install.md'

/** Follows "Replace only corosync" in src/docs/install.md on real Pacemaker. */
export const replacements: readonly Scenario[] = [
  {
    name: 'replace_whole',
    nightly: true,
    run: open =>
      onPacemaker(open, async (c, dcs) => {
        const remark = await toMuster(c)
        await vetoed(c)
        await fencedAfter(c, serving(c), host => c.powerOff(host))
        await rejoined(c)
        await dcs.duringCut(async () => fencedAfter(c, await coordinator(c, dcs), host => c.isolate(host)))
        await rejoined(c)
        await dcs.duringCut(() => partitionAndMerge(c, dcs))
        await fencedAfter(c, serving(c), host => c.signal(host, 'KILL'))
        await rejoined(c)
        await dailyWork(c)
        await unnoticed(c, 'Back to corosync', c.hosts)
        for (const host of c.hosts) await runs(c, host, 'corosync')
        return remark
      }),
  },
  {
    name: 'replace_mixed',
    nightly: true,
    run: open =>
      onPacemaker(open, async (c, dcs) => {
        await toMuster(c, [c.last])
        await runs(c, c.first, 'corosync')
        // First the Muster node, then the corosync node that took over.
        for (let i = 0; i < 2; i++) {
          await dcs.duringCut(() => fencedAfter(c, serving(c), host => c.isolate(host)))
          await rejoined(c)
        }
        return 'both kinds were fenced'
      }),
  },
  {
    name: 'replace',
    run: open =>
      onPacemaker(open, async c => {
        const remark = await toMuster(c)
        await vetoed(c)
        await fencedAfter(c, serving(c), host => c.powerOff(host))
        return remark
      }),
  },
]

/** Starts Debian's corosync and Pacemaker from their units, plays the steps, and checks what must hold all along. */
async function onPacemaker(open: Open, steps: (c: Cluster, dcs: Coordinators) => Promise<string>): Promise<string> {
  const ring = await open({ hosts: ['nothing', 'nothing', 'nothing'] })
  const { lab } = ring
  mkdirSync(path.join(lab.folder, 'node_modules'))
  symlinkSync(packageRoot(), path.join(lab.folder, 'node_modules/muster-ha'))
  for (const host of lab.hosts)
    writeFileSync(host.disk('usr/local/sbin/npm'), '#!/bin/sh\necho /run/lab/node_modules\n', { mode: 0o755 })
  const c = new Cluster(lab, { ...pacemaker, start: host => host.shell('systemctl start pacemaker') })
  const dcs = new Coordinators(lab)
  try {
    // The first election otherwise waits for 20 s.
    await c.up(withWitness({ ...web(3), options: { 'dc-deadtime': '5s' } }, 'cache', 1))
    const remark = await steps(c, dcs)
    const twice = activeTwice(lab.samples, [])
    c.expect(`nothing is active twice: ${twice}`, twice.length === 0)
    c.expect(`never two DCs with quorum: ${dcs.overlaps}`, dcs.overlaps.length === 0)
    await coordinator(c, dcs)
    for (const host of c.hosts) {
      const alone = host.log('pacemaker/pacemaker.log').match(/Quorum (retained|acquired) .*members=1$/m)
      c.expect(`${host.name} never has quorum alone: ${alone?.[0]}`, !alone)
    }
    return dcs.longest > 0 ? `${remark}; two DCs for ${Math.round(dcs.longest)} ms at a cut` : remark
  } finally {
    dcs.close()
    ring.checks += c.checks
  }
}

async function toMuster(c: Cluster, hosts: readonly Host[] = c.hosts): Promise<string> {
  const remark = await unnoticed(c, 'From corosync to Muster', hosts)
  for (const host of hosts) await runs(c, host, 'node')
  const units = ['corosync', 'pacemaker', 'corosync-qdevice'].map(name => `${name}.service`)
  const verified = await c.last.run('systemd-analyze', 'verify', '--man=no', ...units)
  c.expect(`systemd-analyze accepts the drop-in without a word: ${verified.output}`, verified.ok && !verified.output)
  return remark
}

/** Follows a section of the page, which no resource may notice. */
async function unnoticed(c: Cluster, heading: string, hosts: readonly Host[]): Promise<string> {
  const server = serving(c)
  const [check, pid, from, started] = [undisturbed(c), await nginxPid(server), c.lab.samples.length - 1, Date.now()]
  await follow(c, blocksOf(page, heading), hosts)
  await c.idle()
  check()
  c.expect('nginx is the same process', pid === (await nginxPid(server)))
  c.expect('no node is fenced', c.lab.power.fenced.size === 0)
  await c.served(server)
  const unserved = downtime(c.lab.samples.slice(from), 'http', Date.now())
  return `replaced in ${Math.round((Date.now() - started) / 1000)} s, the client unserved for ${unserved} s`
}

async function runs(c: Cluster, host: Host, program: 'corosync' | 'node'): Promise<void> {
  const { output } = await host.run('sh', '-c', 'readlink /proc/$(cat /run/corosync.pid)/exe')
  const expected = program === 'node' ? process.execPath : '/usr/sbin/corosync'
  c.expect(`corosync.service on ${host.name} runs ${expected}, not ${output}`, output === expected)
}

async function vetoed(c: Cluster): Promise<void> {
  await prints(c, c.first, 'corosync-cfgtool -H', /error = 10/)
  await prints(c, c.last, 'corosync-quorumtool -s', /Total votes: +3/)
  c.expect('Muster and Pacemaker still run', c.runsStack(c.first))
}

async function fencedAfter(c: Cluster, host: Host, fault: (host: Host) => unknown): Promise<void> {
  await fault(host)
  await c.fenced(host)
  const others = c.hosts.filter(one => one !== host)
  await c.served(...others)
  await c.active('cache', ...others)
  await c.idle()
  c.expect(`only ${host.name} is fenced`, c.lab.power.fenced.size === 1)
}

/** Boots the fenced host. Its disk says what corosync.service runs. */
async function rejoined(c: Cluster): Promise<void> {
  c.heal()
  c.lab.power.fenced.clear()
  await c.start(...c.hosts.filter(host => !host.powered))
  await c.idle()
}

/** Without fencing, or there would be nothing to merge. So the DC must run nothing: the others would not wait for its stop. */
async function partitionAndMerge(c: Cluster, dcs: Coordinators): Promise<void> {
  const dc = await coordinator(c, dcs)
  const others = c.hosts.filter(host => host !== dc)
  await dc.shell('crm_attribute --name stonith-enabled --update false')
  await c.standby(dc, true)
  await c.served(...others)
  await c.active('cache', ...others)
  await c.idle()
  const check = undisturbed(c)
  c.isolate(dc)
  await prints(c, dc, 'crm_mon -1', /partition WITHOUT quorum/)
  await c.idle(others)
  c.heal()
  await c.idle()
  await coordinator(c, dcs)
  check()
  await c.standby(dc, false)
  await dc.shell('crm_attribute --name stonith-enabled --update true; crm_resource --wait')
}

async function dailyWork(c: Cluster): Promise<void> {
  const host = serving(c)
  // pcs calls it by this path.
  await host.shell('mount --bind /usr/local/sbin/systemctl /bin/systemctl')
  const before = await host.run('cat', '/run/corosync.pid')
  await follow(c, blocksOf(page, 'Daily work'), [host])
  await runs(c, host, 'node')
  c.expect('pcs has restarted Muster', before.output !== (await host.run('cat', '/run/corosync.pid')).output)
  await c.served(...c.hosts.filter(one => one !== host))
  await c.idle()
}

async function coordinator(c: Cluster, dcs: Coordinators): Promise<Host> {
  await c.until('there is one DC', () => dcs.now.length === 1)
  return dcs.now[0] as Host
}

function serving(c: Cluster): Host {
  const host = c.hosts.find(one => c.isActive('nginx', one))
  c.expect('nginx runs', host !== undefined)
  return host as Host
}
