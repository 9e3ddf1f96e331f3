import { setTimeout as sleep } from 'node:timers/promises'
import type { Host } from '../../lab/hosts/host.ts'
import type { ExpectedVerdict } from '../../lab/recheck.ts'
import { failover, faults, tool } from '../recording/faults.ts'
import type { Cluster } from '../services/cluster.ts'

/** Faults and commands that follow each other without a repair in between. The cluster is that of the suite `failovers`. */
export const plays: Readonly<Record<string, (c: Cluster) => Promise<void>>> = {
  'fencing-then-no-quorum': loseTwo,
  'fencing-then-quorum-returns': async c => {
    await loseTwo(c)
    await restart(c, c.host(2))
    await c.active('db', ...c.others)
  },
  'fencing-then-failed-start': async c => {
    await loseLast(c)
    breakStart(c, ...c.others)
    await crashDatabase(c)
  },
  'fencing-then-standby': async c => {
    await loseLast(c)
    await c.standby(c.host(2), true)
    await c.served(c.first)
  },
  'partition-then-fenced-by-hand': async c => {
    await faults.partition?.(c)
    await restart(c, c.last)
    await pause()
    await tool(c, c.first, 'stonith_admin', '--reboot', 'op3')
    await failover(c)
  },
  'failed-fencing-then-confirmed': async c => {
    await faults['failing-device']?.(c)
    await pause()
    await tool(c, c.first, 'stonith_admin', '--confirm', 'op3')
    await c.served(...c.others)
  },
  'crash-then-futile-cleanup': async c => {
    await c.last.shell('kill -KILL $(cat /run/nginx.pid /proc/$(cat /run/nginx.pid)/task/*/children)')
    await pause()
    breakStart(c, c.last)
    await tool(c, c.first, 'crm_resource', '-r', 'db', '--meta', '-p', 'resource-stickiness', '-v', '0')
    await crashDatabase(c)
    await tool(c, c.first, 'crm_resource', '--cleanup')
    await pause()
  },
  'failed-start-then-power-loss': async c => {
    breakStart(c, ...c.hosts)
    await crashDatabase(c)
    await c.powerOff(c.last)
    await c.served(...c.others)
  },
  'wrong-parameter': async c => {
    await pause()
    await tool(c, c.first, 'crm_resource', '-r', 'web', '-p', 'configfile', '-v', '/etc/nginx/missing.conf')
    await pause()
  },
  'cluster-stop': stopAll,
  'cluster-restart': async c => {
    await stopAll(c)
    await c.powerOff(...c.hosts)
    await pause()
    await c.start(...c.hosts)
    await c.served(...c.hosts)
  },
  'two-shutdowns': async c => {
    await c.stop(c.last)
    await pause()
    await c.stop(c.host(2))
    await pause()
  },
  'shutdown-then-power-loss': async c => {
    await c.stop(c.last)
    // Both others log the link to that node as down within this time.
    await sleep(6_000)
    await c.powerOff(c.host(2))
    await pause()
  },
  'bans-then-power-loss': async c => {
    for (const { name } of c.others) await tool(c, c.first, 'crm_resource', '-r', 'db', '--ban', '-N', name)
    await c.powerOff(c.last)
    await c.served(...c.others)
  },
  'split-brain': split,
  'split-brain-then-healed': async c => {
    await split(c)
    c.heal()
    await pause()
  },
  'standby-by-failure': crashDatabase,
  'blocked-by-failure': crashDatabase,
  'blocked-on-two-nodes': async c => {
    await tool(c, c.first, 'crm_resource', '-r', 'db', '--meta', '-p', 'multiple-active', '-v', 'block')
    await c.first.shell('touch /run/witness/db')
    await tool(c, c.first, 'crm_resource', '--refresh', '-r', 'db')
  },
  'red-health': async c => {
    await tool(c, c.first, 'crm_attribute', '-n', 'node-health-strategy', '-v', 'migrate-on-red')
    await tool(c, c.first, 'attrd_updater', '-n', '#health-disk', '-U', 'red', '-N', 'op3')
    await c.served(...c.others)
  },
}

/** The plays in which the monitor of the database has an `on-fail`. */
export const onFail: Readonly<Record<string, string>> = {
  'standby-by-failure': 'standby',
  'blocked-by-failure': 'block',
}

const unfenced: ExpectedVerdict = {
  verdict: 'rejected',
  cause: /once does not hold/,
  because: 'both partitions run resources without fencing and quorum',
}

/** The plays whose traces must not be accepted. */
export const verdicts: Readonly<Record<string, ExpectedVerdict>> = {
  'split-brain': unfenced,
  'split-brain-then-healed': unfenced,
  'blocked-on-two-nodes': {
    verdict: 'rejected',
    cause: /runsOnce does not hold/,
    because: 'the database is started by hand on a second node',
  },
}

async function split(c: Cluster): Promise<void> {
  await tool(c, c.first, 'crm_attribute', '-n', 'stonith-enabled', '-v', 'false')
  await tool(c, c.first, 'crm_attribute', '-n', 'no-quorum-policy', '-v', 'ignore')
  await c.idle()
  c.isolate(c.last)
  await pause()
}

/** No operator acts at once. */
function pause(): Promise<void> {
  return sleep(20_000)
}

async function loseLast(c: Cluster): Promise<void> {
  await faults['power-loss']?.(c)
  await pause()
}

async function loseTwo(c: Cluster): Promise<void> {
  await loseLast(c)
  await c.powerOff(c.host(2))
  await pause()
}

async function restart(c: Cluster, host: Host): Promise<void> {
  await c.start(host)
  await c.idle()
}

async function stopAll(c: Cluster): Promise<void> {
  await pause()
  await Promise.all(c.hosts.map(host => c.stop(host)))
}

function breakStart(c: Cluster, ...hosts: readonly Host[]): void {
  for (const { name } of hosts)
    c.inject(`db-start-${name}`, "echo 'ocf-exit-reason:data directory is missing' >&2; exit 1")
}

async function crashDatabase(c: Cluster): Promise<void> {
  for (const host of c.hosts) if (host.powered) await host.shell('rm -f /run/witness/db')
  await pause()
}
