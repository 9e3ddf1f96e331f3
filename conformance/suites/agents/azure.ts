import { cpSync, existsSync, readFileSync, rmSync } from 'node:fs'
import path from 'node:path'
import { packageRoot } from '../../../src/spec-loader/load.ts'
import { type Configuration, clone, group, monitor, primitive, web, witness } from '../services/cib.ts'
import type { Scenario } from '../services/scenario.ts'
import { withTools } from './replicated.ts'

const mocks = ['ocf/resource.d/heartbeat/azure-events-az', 'ocf/resource.d/heartbeat/azure-lb']
  .map(file => `/usr/lib/${file}`)
  .concat('/usr/sbin/fence_azure_arm')

const fencing = {
  msi: true,
  subscriptionId: 'none',
  resourceGroup: 'lab',
  pcmk_host_map: 'op1:vm-op1;op2:vm-op2',
  power_timeout: 240,
  pcmk_reboot_timeout: 900,
  pcmk_monitor_timeout: 120,
  pcmk_monitor_retries: 4,
  pcmk_action_limit: 3,
  pcmk_delay_max: 5,
}
const events = primitive(
  'health-azure-events',
  'ocf:heartbeat:azure-events-az',
  {},
  [
    { name: 'start', 'start-delay': '1s' },
    { ...monitor, interval: '3s' },
  ],
  { 'failure-timeout': '120s' },
)

/** It has the shape of Microsoft's reference set-up for two nodes, with shorter delays and intervals. */
const configuration: Configuration = {
  devices: [primitive('fence', 'stonith:fence_azure_arm', fencing, [{ ...monitor, interval: 3600, timeout: 120 }])],
  resources: [
    ...web(2).resources,
    group('front', witness('data'), primitive('probe', 'ocf:heartbeat:azure-lb', { port: 62500 }, [monitor])),
    clone('health-azure-events-clone', events, { 'allow-unhealthy-nodes': true }),
  ],
  prefers: { site: 2 },
  constraints: [
    '<rsc_colocation id="together" rsc="front" with-rsc="site" score="INFINITY"/>',
    `<rsc_location id="healthy" rsc-pattern="!health-.*"><rule id="by-health" score-attribute="#health-azure">
      <expression id="anywhere" attribute="#uname" operation="defined"/></rule></rsc_location>`,
  ],
  options: {
    'node-health-strategy': 'custom',
    'stonith-timeout': 900,
    'concurrent-fencing': true,
    'priority-fencing-delay': 30,
  },
  defaults: { 'resource-stickiness': 1000, 'migration-threshold': 5000 },
}

/** A scheduled maintenance empties a node before it begins, and a lost node is fenced. Mocks hide the cloud's real agents. */
export const azure: Scenario = {
  name: 'azure',
  nodes: [2],
  pacemakerMisses: { expectation: /is fenced/, remark: 'it finds no fence device on the node that was unhealthy' },
  async run(c) {
    cpSync(path.join(packageRoot(), 'conformance/suites/agents/cloud-mocks'), c.lab.folder, { recursive: true })
    await c.install(configuration)
    for (const host of c.hosts)
      await host.shell(`for file in ${mocks.join(' ')}; do grep -q '^# A mock' $file || exit; done`)
    await c.start(...c.hosts)
    await c.idle()
    for (const { name } of c.hosts)
      await withTools(c, c.first, `crm_attribute --node ${name} --name '#health-azure' --update 0`)
    await c.served()
    await c.idle()
    const [from, to] = c.isActive('http', c.last) ? [c.last, c.first] : [c.first, c.last]
    await c.active('probe', from)

    for (const resource of ['probe', 'data']) c.inject(`${resource}-stop`, 'sleep 8')
    const event = path.join(c.lab.folder, 'events', from.name)
    c.lab.write(`events/${from.name}`, '')
    await c.until('the maintenance begins', () => existsSync(`${event}.begun`))
    c.expect('no resource was left on the node', readFileSync(`${event}.begun`, 'utf8') === '')
    await c.served(to)
    await c.active('probe', to)
    rmSync(event)
    const health = `crm_attribute --node ${from.name} --name '#health-azure' --quiet`
    await c.until('the node is healthy again', async () => (await withTools(c, to, health)) === '0')
    await c.idle()
    await c.reports(to, 'no failure', ({ failed }) => failed.length === 0)

    await c.powerOff(to)
    await c.fenced(to)
    await c.served(from)
    await c.active('probe', from)
    return { fenced: [to] }
  },
}
