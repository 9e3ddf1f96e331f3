import { cpSync } from 'node:fs'
import path from 'node:path'
import { packageRoot } from '../../../src/spec-loader/load.ts'
import { type Configuration, monitor, primitive, web } from '../services/cib.ts'
import type { Scenario } from '../services/scenario.ts'

const plugins = '/usr/lib/stonith/plugins/external'
const mocks = [`${plugins}/ec2`, '/usr/lib/ocf/resource.d/heartbeat/aws-vpc-move-ip']
const address = { ip: '192.0.2.10', routing_table: 'rtb-0', interface: 'eth0', profile: 'cluster' }

/** It has the shape of the reference set-up for two nodes of SUSE on AWS. The device has no host list, so its plugin is asked. */
const configuration: Configuration = {
  devices: [
    primitive('fence', 'stonith:external/ec2', { tag: 'pacemaker', profile: 'cluster', pcmk_delay_max: 5 }, [
      { name: 'start', timeout: 180 },
      { ...monitor, interval: 300, timeout: 60 },
    ]),
  ],
  resources: [...web(2).resources, primitive('overlay', 'ocf:heartbeat:aws-vpc-move-ip', address, [monitor])],
  prefers: { site: 2 },
  constraints: ['<rsc_colocation id="together" rsc="overlay" with-rsc="site" score="2000"/>'],
  options: { 'stonith-action': 'off', 'stonith-timeout': 600 },
  defaults: { 'resource-stickiness': 1000, 'migration-threshold': 5000 },
}

/** A lost node is switched off by a plugin of Linux-HA. Mocks hide the cloud's real agents. */
export const aws: Scenario = {
  name: 'aws',
  nodes: [2],
  async run(c) {
    cpSync(path.join(packageRoot(), 'conformance/suites/agents/cloud-mocks'), c.lab.folder, { recursive: true })
    await c.install(configuration)
    for (const host of c.hosts) {
      await host.shell(`mount --bind /run/lab/plugins ${plugins}`)
      await host.shell(`for file in ${mocks.join(' ')}; do grep -q '^# A mock' $file || exit; done`)
    }
    await c.start(...c.hosts)
    await c.served()
    await c.idle()
    const [from, to] = c.isActive('http', c.last) ? [c.last, c.first] : [c.first, c.last]
    await c.active('overlay', from)

    await c.powerOff(from)
    await c.fenced(from)
    await c.served(to)
    await c.active('overlay', to)
    return { fenced: [from] }
  },
}
