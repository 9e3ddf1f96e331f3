import { address, power, primitive, web, withWitness } from '../cib.ts'
import type { Cluster } from '../cluster.ts'
import type { Ending, Scenario } from '../scenario.ts'

/** Nodes and links fail, and so do fence devices. */
export const fencing: readonly Scenario[] = [
  {
    name: 'power_loss',
    async run(c) {
      await c.up()
      await c.powerOff(c.last)
      return failover(c)
    },
  },
  {
    name: 'kill',
    async run(c) {
      await c.up()
      await c.signal(c.last, 'KILL')
      return failover(c)
    },
  },
  {
    name: 'freeze',
    async run(c) {
      await c.up()
      c.lab.power.latency = 8000
      await c.signal(c.last, 'STOP')
      await c.until('fencing is requested', () => c.lab.power.busy)
      await c.signal(c.last, 'CONT')
      await c.fenced(c.last)
      return failover(c)
    },
  },
  {
    name: 'partition',
    async run(c) {
      await c.up()
      c.isolate(c.last)
      return failover(c)
    },
  },
  {
    name: 'one_way',
    async run(c) {
      await c.up()
      c.lab.log(`packets from ${c.last.name} to op1 are lost`)
      c.lab.bridge.drop(c.last.id, 1)
      // Totem may exclude either end of the link, or keep forming rings.
      if (await c.within(40, () => c.lab.power.fenced.size > 0)) await c.idle()
      await c.served(...c.hosts.filter(host => host.powered))
      c.heal()
      await c.idle()
      await c.served()
      return { fenced: [c.first, c.last].filter(host => !host.powered).slice(0, 1) }
    },
  },
  {
    name: 'fence_race',
    nodes: [2],
    async run(c) {
      await c.up({ ...web(2), devices: [power(2, {})] })
      c.lab.power.latency = 1000
      c.isolate(c.last)
      // Without a delay both nodes may lose.
      await c.until('a node is fenced', () => c.lab.power.fenced.size > 0 && !c.lab.power.busy)
      const fenced = c.hosts.filter(host => !host.powered)
      c.heal()
      await c.start(...fenced)
      await c.idle()
      await c.served()
      return { fenced }
    },
  },
  {
    name: 'fence_from_one',
    nodes: [3],
    async run(c) {
      await c.up()
      c.lab.power.unreachableFrom = [c.first]
      await c.powerOff(c.last)
      return failover(c)
    },
  },
  {
    name: 'fence_broken',
    pacemakerMisses: { expectation: /op1( or op2)? serves/, remark: 'gives up fencing' },
    async run(c) {
      await c.up(withWitness(web(c.nodes), 'db', 1))
      c.lab.power.unreachableFrom = c.hosts
      await c.powerOff(c.last)
      await c.until('fencing is attempted', () => c.lab.power.requests.length > 0)
      await c.first.shell('rm /run/witness/db')
      await c.stays('the address is not taken over', () => !c.isActive(address), 40)
      c.lab.log('the power switch is repaired')
      c.lab.power.unreachableFrom = []
      const ending = await failover(c)
      await c.active('db')
      return ending
    },
  },
  {
    name: 'fence_miswired',
    async run(c) {
      // Both would switch off op1, and report success. One lists only op1; the other claims the victim, but is disabled.
      const board = primitive('board', 'stonith:fence_lab', { outlet: 'op1' })
      const claim = { outlet: 'op1', pcmk_host_list: c.last.name }
      const disabled = primitive('disabled', 'stonith:fence_lab', claim, [], { 'target-role': 'Stopped' })
      await c.up({ ...web(c.nodes), devices: [board, disabled, power(c.nodes)] })
      await c.signal(c.last, 'KILL')
      await c.until('a node is fenced', () => c.lab.power.fenced.size > 0)
      c.expect('op1 keeps its power', c.first.powered)
      return failover(c)
    },
  },
  {
    name: 'quorum_lost',
    nodes: [3],
    async run(c) {
      await c.up(withWitness(web(3), 'db', 2))
      await c.powerOff(...c.others)
      await c.until('the node without quorum stops the service', () => !c.isActive(address) && !c.isActive('http'))
      c.expect('a node without quorum does not fence', c.lab.power.requests.length === 0)
      await c.start(c.first)
      await c.served()
      await c.idle()
      await c.active('db')
      return { fenced: [c.host(2)] }
    },
  },
  {
    name: 'no_fencing',
    nodes: [2],
    unsafe: true,
    traces: { verdict: 'rejected', cause: /once does not hold/, because: 'both partitions run the resources' },
    async run(c) {
      await c.up({ ...web(2), options: { 'stonith-enabled': false } })
      c.isolate(c.last)
      await c.active('nginx', c.first)
      await c.idle([c.first])
      return { fenced: [], remark: 'active twice, as it must be' }
    },
  },
]

async function failover(c: Cluster): Promise<Ending> {
  await c.served(...c.others)
  await c.idle(c.others)
  await c.served(...c.others)
  return { fenced: [c.last] }
}
