import path from 'node:path'
import type { Host } from '../../lab/hosts/host.ts'
import { Lab } from '../../lab/hosts/lab.ts'
import type { Stack } from '../../lab/hosts/stack.ts'
import { type Configuration, monitor, primitive, web } from '../services/cib.ts'
import { Cluster } from '../services/cluster.ts'
import { nodeFaults } from './node-faults.ts'
import { logAsInstalled, withSyslog } from './syslog.ts'

/** Faults for three nodes, of which op3 runs the group `site` (vip, web) and the Witness `db`. Each resolves after its effects. */
export const faults: Readonly<Record<string, (c: Cluster) => Promise<void>>> = {
  'power-loss': async c => {
    await c.powerOff(c.last)
    await failover(c)
  },
  partition: c => nodeFaults.partition({ ...c, host: c.last }).then(() => failover(c)),
  killed: c => nodeFaults.killed({ ...c, host: c.last }).then(() => failover(c)),
  frozen: c => nodeFaults.frozen({ ...c, host: c.last }, 8000).then(() => failover(c)),
  'service-crash': async c => {
    await c.last.shell('kill -KILL $(cat /run/nginx.pid /proc/$(cat /run/nginx.pid)/task/*/children)')
    await c.until('nginx is gone', () => !c.isActive('nginx'))
    await c.active('nginx', c.last)
  },
  'failing-monitor': async c => {
    c.inject('db-monitor-op3', `[ ! -e "$state" ] || { echo 'ocf-exit-reason:no reply on port 5432' >&2; exit 1; }`)
    await c.active('db', ...c.others)
  },
  'failing-start': async c => {
    c.inject('db-start-op3', "echo 'ocf-exit-reason:data directory is missing' >&2; exit 1")
    await c.last.shell('rm /run/witness/db')
    await c.active('db', ...c.others)
  },
  'hanging-stop': async c => {
    c.inject('db-stop-op3', 'sleep 600')
    await c.last.shell('rm /run/witness/db')
    await failover(c)
  },
  standby: async c => {
    await c.standby(c.last, true)
    await moved(c)
  },
  move: async c => {
    await tool(c, c.first, 'crm_resource', '--move', '--resource', 'site', '--node', 'op2')
    await c.served(c.host(2))
  },
  shutdown: async c => {
    await c.stop(c.last)
    await moved(c)
  },
  'operator-fences': async c => {
    await tool(c, c.first, 'stonith_admin', '--reboot', 'op3')
    await failover(c)
  },
  'failing-device': async c => {
    c.lab.power.unreachableFrom = c.hosts
    await c.powerOff(c.last)
    await c.until('fencing is attempted again', () => c.lab.power.requests.length > 4)
  },
  'quorum-loss': async c => {
    await c.powerOff(...c.others)
    await c.until('op3 stops all', () => Object.keys(c.lab.samples.at(-1)?.active ?? {}).length === 0)
  },
}

/** Three nodes in FOLDER/lab that log as installed ones do. */
export function loggingCluster(stack: Stack, folder: string): Cluster {
  const lab = new Lab(path.join(folder, 'lab'), 3)
  logAsInstalled(lab)
  return new Cluster(lab, withSyslog(stack))
}

export async function setUp(c: Cluster, chosen: Configuration = configuration()): Promise<void> {
  await c.up(chosen)
  await c.active('db', c.last)
}

export function configuration(onFail?: string): Configuration {
  const { resources, prefers } = web(3)
  const operations = [
    { ...monitor, interval: '2s', ...(onFail && { 'on-fail': onFail }) },
    { name: 'stop', timeout: '8s' },
  ]
  return {
    resources: [...resources, primitive('db', 'ocf:lab:Witness', {}, operations, { 'migration-threshold': 2 })],
    prefers: { ...prefers, db: 3 },
    options: { 'dc-deadtime': '5s' },
  }
}

export async function failover(c: Cluster): Promise<void> {
  await c.fenced(c.last)
  await moved(c)
}

async function moved(c: Cluster): Promise<void> {
  await c.served(...c.others)
  await c.active('db', ...c.others)
}

export async function tool(c: Cluster, host: Host, name: string, ...args: readonly string[]): Promise<void> {
  const { ok, output } = await host.run(`${c.stack.tools}/${name}`, ...args)
  c.lab.log(`${name} ${args.join(' ')} on ${host.name}: ${output}`)
  c.expect(`${name} succeeds: ${output}`, ok)
}
