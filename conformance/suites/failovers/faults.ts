import type { Host } from '../../lab/hosts/host.ts'
import { type Configuration, monitor, primitive, web } from '../services/cib.ts'
import type { Cluster } from '../services/cluster.ts'

/** Faults for three nodes, of which op3 runs the group `site` (vip, web) and the Witness `db`. Each resolves after its effects. */
export const faults: Readonly<Record<string, (c: Cluster) => Promise<void>>> = {
  'power-loss': async c => {
    await c.powerOff(c.last)
    await failover(c)
  },
  partition: async c => {
    c.isolate(c.last)
    await failover(c)
  },
  killed: async c => {
    await c.signal(c.last, 'KILL')
    await failover(c)
  },
  frozen: async c => {
    c.lab.power.latency = 8000
    await c.signal(c.last, 'STOP')
    await c.until('fencing is requested', () => c.lab.power.busy)
    await c.signal(c.last, 'CONT')
    await failover(c)
  },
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

/** After these, every tool that makes support archives is run. */
export const withAllReports: readonly string[] = ['hanging-stop', 'standby']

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
