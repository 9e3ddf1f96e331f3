import { readFileSync } from 'node:fs'
import path from 'node:path'
import { packageRoot } from '../../../src/spec-loader/load.ts'
import type { Host } from '../../lab/hosts/host.ts'
import { address, type Configuration, clone, monitor, primitive, roleMonitors } from '../services/cib.ts'
import type { Cluster } from '../services/cluster.ts'

const page = readFileSync(path.join(packageRoot(), 'src/docs/resources.md'), 'utf8')
const blocks = page.match(/(?<=^```xml\n)[^`]*/gm) ?? []

/** The configuration of PAF in the manual. */
export const documented = { resources: blocks.slice(0, 1), constraints: blocks.slice(1) } satisfies Configuration

/** The same with another agent. */
export function replicated(agent: string, parameters: Readonly<Record<string, string>>): Configuration {
  const actions = ['start', 'stop', 'promote', 'demote', 'notify'].map(name => ({ name, timeout: '60s' }))
  const db = primitive('db', agent, parameters, [...roleMonitors, { ...monitor, interval: 0 }, ...actions])
  return {
    resources: [
      clone('db-clone', db, { promotable: true, notify: true }),
      primitive('vip', 'ocf:heartbeat:IPaddr2', { ip: address, cidr_netmask: 24 }, [monitor]),
    ],
    constraints: documented.constraints,
  }
}

/** Runs a shell command with the stack's own tools, and returns its output. */
export async function withTools(c: Cluster, host: Host, command: string): Promise<string> {
  return (await host.run('bash', '-c', `export HA_SBIN_DIR=${c.stack.tools}; PATH=$HA_SBIN_DIR:$PATH; ${command}`))
    .output
}

/** The other hosts whose promotion score is above 0. */
export async function scored(c: Cluster, primary: Host, lifetime: 'reboot' | 'forever'): Promise<readonly Host[]> {
  const others = c.hosts.filter(host => host !== primary)
  const scores = await Promise.all(
    others.map(({ name }) => withTools(c, primary, `crm_master -r db -l ${lifetime} -N ${name} -G -q`)),
  )
  return others.filter((_, at) => Number(scores[at]) > 0)
}
