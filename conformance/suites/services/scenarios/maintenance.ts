import { address, type Configuration, clone, monitor, roleMonitors, web, withWitness, witness } from '../cib.ts'
import { placements } from '../history.ts'
import type { Scenario } from '../scenario.ts'

/** Planned work: standby, shutdown, maintenance mode. */
export const maintenance: readonly Scenario[] = [
  {
    name: 'standby_reboot',
    async run(c) {
      await c.up()
      await c.standby(c.last, true)
      await c.served(...c.others)
      await c.stop(c.last)
      await c.powerOff(c.last)
      await c.start(c.last)
      await c.idle()
      const status = await c.stack.status(c.first)
      c.expect('standby outlasts the reboot', status?.standby.includes(c.last.name) === true)
      await c.standby(c.last, false)
      await c.reports(c.last, 'no node in standby', ({ standby }) => standby.length === 0)
      await c.served(...c.others)
      return { fenced: [] }
    },
  },
  {
    name: 'slow_stop',
    async run(c) {
      await c.up(withWitness(web(c.nodes), 'db', 1, [monitor, { name: 'stop', timeout: '300s' }]))
      await c.active('db', c.first)
      c.inject('db-stop', 'sleep 150')
      await c.stop(c.first, 280)
      await c.active('db', ...c.hosts.slice(1))
      await c.idle(c.hosts.slice(1))
      await c.served(c.last)
      return { fenced: [] }
    },
  },
  {
    name: 'rolling_restart',
    async run(c) {
      await c.up()
      for (const host of c.hosts) {
        await c.stop(host)
        await c.served(...c.hosts.filter(one => one !== host))
        await c.powerOff(host)
        await c.start(host)
        await c.idle()
      }
      await c.served(...c.others)
      c.expect('the service moves once', placements(c.lab.samples, address).filter(on => on !== 'none').length === 2)
      return { fenced: [] }
    },
  },
  {
    name: 'maintenance_restart',
    async run(c) {
      await c.up()
      await c.replace(unmanaged(c.nodes))
      await c.idle()
      await c.stop(c.last)
      await c.idle(c.others)
      await c.start(c.last)
      await c.idle()
      await c.replace(web(c.nodes))
      await c.idle()
      await c.served(c.last)
      for (const name of [address, 'nginx'])
        c.expect(`${name} never stops`, placements(c.lab.samples, name).length === 1)
      return { fenced: [] }
    },
  },
  {
    name: 'promoted_restart',
    service: 'db.promoted',
    clones: ['db'],
    async run(c) {
      const resources = [clone('db-clone', witness('db', roleMonitors), { promotable: true })]
      const score = { 'master-db': 10 }
      await c.up({ resources, attributes: { [c.nodes]: score } })
      await c.active('db.promoted', c.last)
      await c.replace({ resources, attributes: { 1: { 'master-db': 5 }, [c.nodes]: { ...score, maintenance: true } } })
      await c.idle()
      await c.stop(c.last)
      await c.idle(c.others)
      // Until this probe ends, nothing in the node's history says that it is promoted.
      c.inject(`db-monitor-${c.last.name}`, 'sleep 6')
      await c.start(c.last)
      await c.idle()
      await c.active('db.promoted')
      return { fenced: [] }
    },
  },
  {
    name: 'unseen_node',
    // One of two nodes has no quorum at its start: two_node implies wait_for_all.
    nodes: [3],
    async run(c) {
      await c.up()
      await c.replace(unmanaged(3))
      await c.idle()
      for (const host of c.hosts.toReversed()) await c.stop(host)
      await c.start(...c.others)
      await c.idle(c.others)
      await c.replace(web(3))
      await c.active('nginx', ...c.others)
      await c.served(...c.others)
      await c.idle(c.others)
      return { fenced: [c.last] }
    },
  },
]

function unmanaged(nodes: number): Configuration {
  return { ...web(nodes), options: { 'maintenance-mode': true } }
}
