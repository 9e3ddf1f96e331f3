/*
 * The suite `agents` runs these databases through a power loss, a partition and a switchover. It checks that no two nodes are
 * writable at once, and that no acknowledged row is lost.
 */

import type { Host } from '../../lab/hosts/host.ts'
import { address, type Configuration, clone, monitor, primitive, roleMonitors } from '../services/cib.ts'
import type { Cluster } from '../services/cluster.ts'

const resources = `<clone id="db-clone">
  <meta_attributes id="db-meta">
    <nvpair id="db-promotable" name="promotable" value="true"/>
    <nvpair id="db-notify" name="notify" value="true"/>
  </meta_attributes>
  <primitive id="db" class="ocf" provider="heartbeat" type="pgsqlms">
    <instance_attributes id="db-parameters">
      <nvpair id="db-bindir" name="bindir" value="/usr/lib/postgresql/15/bin"/>
      <nvpair id="db-pgdata" name="pgdata" value="/var/lib/postgresql/data"/>
      <nvpair id="db-pghost" name="pghost" value="/run/postgresql"/>
    </instance_attributes>
    <operations>
      <op id="db-primary" name="monitor" role="Promoted" interval="4s" timeout="60s"/>
      <op id="db-standby" name="monitor" role="Unpromoted" interval="5s" timeout="60s"/>
      <op id="db-start" name="start" interval="0" timeout="60s"/>
      <op id="db-stop" name="stop" interval="0" timeout="60s"/>
      <op id="db-promote" name="promote" interval="0" timeout="60s"/>
      <op id="db-demote" name="demote" interval="0" timeout="120s"/>
      <op id="db-notification" name="notify" interval="0" timeout="60s"/>
    </operations>
  </primitive>
</clone>
<primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
  <instance_attributes id="vip-parameters">
    <nvpair id="vip-ip" name="ip" value="10.77.0.100"/>
  </instance_attributes>
  <operations><op id="vip-monitor" name="monitor" interval="5s" timeout="60s"/></operations>
</primitive>
`
const constraints = `<rsc_colocation id="vip-with-primary" rsc="vip" with-rsc="db-clone" with-rsc-role="Promoted" score="INFINITY"/>
<rsc_order id="up" first="db-clone" first-action="promote" then="vip" then-action="start" symmetrical="false"/>
<rsc_order id="down" first="db-clone" first-action="demote" then="vip" then-action="stop" symmetrical="false"/>
`

/** The configuration of PAF in src/docs/resources.md, as XML and with the floating address of the lab. */
export const documented = { resources: [resources], constraints: [constraints] } satisfies Configuration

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
