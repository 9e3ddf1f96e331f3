import { addressOf } from '../../lab/bridge.ts'
import type { Host } from '../../lab/hosts/host.ts'
import { clone, monitor, primitive, roleMonitors, web } from '../services/cib.ts'
import type { Scenario } from '../services/scenario.ts'

/** A web service leaves the node that cannot ping the gateway. */
export const ping: Scenario = {
  name: 'ping',
  nodes: [3],
  async run(c) {
    const parameters = { host_list: addressOf(254), dampen: '2s', attempts: 1 }
    const connected = `<rsc_location id="connected" rsc="site"><rule id="unconnected" score="-INFINITY" boolean-op="or">
      <expression id="unknown" attribute="pingd" operation="not_defined"/>
      <expression id="none" attribute="pingd" operation="lt" value="1"/></rule></rsc_location>`
    const agent = clone('ping-clone', primitive('ping', 'ocf:pacemaker:ping', parameters, [monitor]))
    await c.up({ resources: [...web(c.nodes).resources, agent], constraints: [connected] })
    await c.served()
    const server = c.hosts.find(host => c.isActive('http', host)) as Host
    const others = c.hosts.filter(host => host !== server)
    await dropIcmp(server)
    await c.served(...others)
    await Promise.all(others.map(dropIcmp))
    await c.until('the service stops', () => !c.isActive('nginx'))
    await server.shell('nft delete table ip deaf')
    await c.served(server)
    return { fenced: [] }
  },
}

function dropIcmp(host: Host): Promise<void> {
  const chain = 'add chain ip deaf input { type filter hook input priority 0; }'
  return host.shell('nft "$1"', `add table ip deaf; ${chain}; add rule ip deaf input ip protocol icmp drop`)
}

/** Promotion by the scores that the agent sets. */
export const stateful: Scenario = {
  name: 'stateful',
  nodes: [3],
  service: 'stateful.promoted',
  async run(c) {
    const agent = primitive('db', 'ocf:pacemaker:Stateful', { state: '/run/stateful' }, roleMonitors)
    async function promoted(old?: Host): Promise<Host> {
      await c.active('stateful.promoted', ...c.hosts.filter(host => host !== old))
      if (old) await c.fenced(old)
      c.heal()
      if (old) await c.start(old)
      await c.idle()
      return c.hosts.find(host => c.isActive('stateful.promoted', host)) as Host
    }
    await c.up({ resources: [clone('db-clone', agent, { promotable: true })] })
    const first = await promoted()
    await c.powerOff(first)
    const second = await promoted(first)
    c.expect('the node that returns is not promoted on its old score', second !== first)
    c.isolate(second)
    const third = await promoted(second)
    c.expect('the move is acknowledged', (await c.stack.promote(third, 'db-clone', second.name)).ok)
    await c.active('stateful.promoted', second)
    return { fenced: c.hosts.filter(host => host === first || host === second) }
  },
}
