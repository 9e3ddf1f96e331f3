import path from 'node:path'
import type { Host } from '../../../lab/hosts/host.ts'
import { expectOnlyItself, replaceOverSocket } from '../../../lab/hosts/muster.ts'
import { address, cibOf, otherAddress, web, withWitness } from '../cib.ts'
import { Cluster } from '../cluster.ts'
import { placements } from '../history.ts'
import type { Scenario } from '../scenario.ts'

/** CIB changes during faults, and faults of the disk that stores them. */
export const changes: readonly Scenario[] = [
  {
    name: 'all_restart',
    async run(c) {
      await c.up()
      await c.replace(web(c.nodes, otherAddress))
      await flushed(c, c.first, otherAddress)
      await c.powerOff(...c.hosts)
      await c.start(...c.hosts)
      await changeKept(c)
      return { fenced: [] }
    },
  },
  {
    name: 'pair_forgets',
    async run(c) {
      const site = { prefers: { site: 1 } }
      await c.up({ ...web(c.nodes), ...site })
      c.isolate(c.last)
      await c.fenced(c.last)
      await c.idle()
      c.heal()
      await c.replace(withWitness({ ...web(c.nodes, otherAddress), ...site }, 'db', 1))
      await c.active(otherAddress)
      await c.active('db')
      await c.idle()
      await c.start(c.last)
      await changeKept(c)
      c.expect('the new resource never stops', placements(c.lab.samples, 'db').length === 1)
      return { fenced: [c.last] }
    },
  },
  {
    name: 'pair_both_change',
    nodes: [2],
    async run(c) {
      const added = (host: Host): string => `added-on-${host.name}`
      await c.up()
      c.lab.power.unreachableFrom = c.hosts
      c.isolate(c.last)
      for (const host of c.hosts) {
        await c.until(`${host.name} attempts fencing`, () => c.lab.power.requests.some(one => one.from === host.name))
        if (c.stack.kind === 'muster') await expectOnlyItself(host)
        await c.replace(withWitness(web(2), added(host), 1), host)
        await flushed(c, host, added(host))
      }
      await c.powerOff(...c.hosts)
      c.heal()
      c.lab.power.unreachableFrom = []
      await c.start(...c.hosts)
      await c.served()
      await c.idle()
      const losers = c.hosts.filter(host => !c.isActive(added(host)))
      c.expect('exactly one of the changes is in effect', losers.length === 1)
      const loser = losers[0] as Host
      for (const host of c.hosts)
        await c.reports(host, 'the winning CIB', ({ resources }) => !resources.includes(added(loser)))
      c.expect('the losing CIB is kept on disk', await contains(loser, stateFolder(c, loser), added(loser)))
      if (c.stack.kind === 'muster')
        c.expect('the losing CIB is reported', loser.log('muster.log').includes('discarded-cib-'))
      return { fenced: [] }
    },
  },
  {
    name: 'change_at_cut',
    pacemakerMisses: { expectation: /the change is kept/, remark: 'acknowledged, but lost' },
    async run(c) {
      await c.up({ ...web(c.nodes), prefers: { site: 1 } })
      c.isolate(c.last)
      const changed = { ...web(c.nodes, otherAddress), prefers: { site: 1 } }
      const acknowledged = await (c.stack.kind === 'muster'
        ? replaceOverSocket(c.last, cibOf(c.nodes, changed))
        : c.tryReplace(c.last, changed))
      await c.fenced(c.last)
      await c.idle()
      c.heal()
      await c.start(c.last)
      await c.idle()
      await c.served()
      if (acknowledged) await changeKept(c)
      return { fenced: [c.last], remark: acknowledged ? 'acknowledged and kept' : 'not acknowledged' }
    },
  },
  {
    // The half of a pair that is asked for a ban loses the fence race.
    name: 'ban_lost_with_race',
    pacemakerMisses: { expectation: /is not acknowledged/, remark: 'the survivor lacks the acknowledged ban' },
    nodes: [2],
    async run(c) {
      await c.up()
      c.lab.power.latency = 10_000
      c.isolate(c.last)
      await c.until('the fence device is called', () => c.lab.power.busy)
      const ban = '<rsc_location id="ban" rsc="site" node="op1" score="-INFINITY"/>'
      const banned = { ...web(2), constraints: [ban] }
      const acknowledged = await (c.stack.kind === 'muster'
        ? replaceOverSocket(c.last, cibOf(2, banned))
        : c.tryReplace(c.last, banned))
      await c.fenced(c.last)
      await c.served(c.first)
      c.expect('the ban that the survivor lacks is not acknowledged', !acknowledged)
      return { fenced: [c.last] }
    },
  },
  {
    name: 'disk_full',
    async run(c) {
      await c.install(web(c.nodes))
      const folder = stateFolder(c, c.last)
      await c.last.shell('cp -a $1 /run/old; mount -t tmpfs -o size=1m tmpfs $1; cp -a /run/old/. $1', folder)
      // The store on the full disk cannot record the saves to the reserve.
      await new Cluster(c.lab, c.stack.withTraceFile?.() ?? c.stack).start(...c.hosts)
      await c.served(c.last)
      await c.idle()
      const { output } = await c.last.run('cp', '/dev/zero', `${folder}/filler`)
      c.expect('the disk is full', output.includes('No space left'))
      await c.replace(web(c.nodes, otherAddress))
      await changeKept(c)
      await c.stays('the node keeps running', () => c.runsStack(c.last) && c.isActive('nginx', c.last), 80)
      await c.idle()
      await c.served(c.last)
      return { fenced: [] }
    },
  },
  {
    name: 'state_truncated',
    async run(c) {
      await c.up()
      await c.replace(web(c.nodes, otherAddress))
      await c.active(otherAddress)
      await c.idle()
      for (const damage of [`truncate -s 500 ${c.stack.storedCib(c.first)}`, `rm -r ${stateFolder(c, c.first)}/*`]) {
        await c.powerOff(c.first)
        await c.idle()
        await c.first.boot()
        await c.first.shell(damage)
        await c.start(c.first)
        await changeKept(c)
      }
      return { fenced: [c.first] }
    },
  },
  {
    name: 'state_deleted',
    async run(c) {
      // Only op1 keeps the change, and it starts last: op2 loses its disk, and op3 was down.
      const [, wiped, ...stale] = c.hosts as [Host, Host, ...Host[]]
      await c.up()
      for (const host of stale) await c.stop(host)
      await c.idle([c.first, wiped])
      await c.replace(web(c.nodes, otherAddress))
      await c.active(otherAddress)
      await c.idle([c.first, wiped])
      await c.powerOff(...c.hosts)
      await Promise.all(c.hosts.map(host => host.boot()))
      await wiped.shell(`rm -r ${stateFolder(c, wiped)}/*`)
      await c.start(wiped, ...stale)
      await c.stays('the old address stays down', () => !c.isActive(address), 10)
      await c.start(c.first)
      await changeKept(c)
      return { fenced: [] }
    },
  },
]

async function changeKept(c: Cluster): Promise<void> {
  await c.served()
  await c.idle()
  await c.stays('the change is kept', () => c.isActive(otherAddress) && !c.isActive(address), 5)
  await c.served()
}

function stateFolder(c: Cluster, host: Host): string {
  return path.dirname(c.stack.storedCib(host))
}

/** Pacemaker writes its CIB in the background. Muster gets no such grace: what it acknowledges must be on disk. */
async function flushed(c: Cluster, host: Host, text: string): Promise<void> {
  if (c.stack.kind === 'pacemaker')
    await c.until(`${host.name} stores the change`, () => contains(host, c.stack.storedCib(host), text))
}

async function contains(host: Host, place: string, text: string): Promise<boolean> {
  return (await host.run('grep', '-rqF', text, place)).ok
}
