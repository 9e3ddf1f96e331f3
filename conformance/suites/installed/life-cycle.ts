import { addressOf } from '../../lab/bridge.ts'
import type { Host } from '../../lab/hosts/host.ts'
import type { Cluster } from '../services/cluster.ts'
import type { Scenario } from '../services/scenario.ts'
import { logs, prints, undisturbed } from './expectations.ts'
import { emptyHosts, nodeOf, setUp } from './setup.ts'

const backUp = 'muster cib export --no-status > /run/lab/backup.xml'
const restore = 'muster cib replace /run/lab/backup.xml --force'

/** Checks the procedures to restore, rename and replace nodes in src/docs/nodes.md. */
export const lifeCycles: readonly Scenario[] = [
  {
    name: 'restore',
    nodes: [3],
    service: 'db',
    async run(c) {
      const [first, second, third] = c.hosts as [Host, Host, Host]
      await createPair(c, third)
      await first.shell(backUp)
      for (const host of [third, first]) await host.shell('systemctl stop muster; rm /var/log/trace.jsonl')
      // The rebuilt cluster has the same name and other ids, and the first node still has its old folder.
      await third.shell('rm -r /var/lib/muster/*')
      await setUp(c, first, `create --force --name shop ${c.hosts.map(nodeOf).join(' ')}`, 'muster agent list')
      await logs(c, first, /belongs to another cluster/)
      c.expect('the old folder starts nothing', !c.isActive('db'))
      await prints(c, second, `${restore} --dry-run`, /op3 is node 3 in the nodelist, not node 2[\s\S]*Start +db/)
      await second.shell(`${restore} --wait`)
      return { fenced: [await failsOver(c, third)] }
    },
  },
  {
    name: 'rename_node',
    nodes: [2],
    service: 'db',
    async run(c) {
      await emptyHosts(c)
      await setUp(c, c.first, `create ${nodeOf(c.first)} old=${addressOf(c.last.id)}`, 'muster resource status')
      await prints(c, c.first, 'muster resource status', /Online: \[ old op1 \]/)
      await c.first.shell(
        `${backUp}; cd /run/lab; sed -i -e '/<resources\\/>/{r resources.xml' -e 'd}' backup.xml; ${restore}`,
      )
      await c.first.shell('muster node attribute old rack=2')
      for (const host of c.hosts)
        await host.shell(
          "sed -i 's/name: old/name: op2/; s/config_version: 1/config_version: 2/' /etc/corosync/corosync.conf",
        )
      await prints(c, c.first, 'muster reload', /node 2 cannot become op2 while old may run resources/)
      await c.last.shell('systemctl stop muster')
      await prints(c, c.first, 'muster reload && muster resource status', /OFFLINE: \[ op2 \][\s\S]*op2: rack=2/)
      await c.first.shell("muster resource set power 'pcmk_host_list=op1 op2'")
      await c.start(c.last)
      await c.idle()
      await prints(c, c.last, '/var/lib/muster/tools/crm_node -n', /^op2$/)
      return { fenced: [await failsOver(c, c.last)] }
    },
  },
  {
    name: 'replace_node',
    nodes: [3],
    service: 'db',
    async run(c) {
      const [first, second, third] = c.hosts as [Host, Host, Host]
      await createPair(c, second)
      await first.shell(backUp)
      await setUp(c, first, `remove ${second.name}`)
      // Traces cannot span two machines with one id.
      for (const host of [first, second]) await host.shell('systemctl stop muster; rm /var/log/trace.jsonl')
      await c.start(first)
      await c.idle([first])
      await setUp(c, first, `add ${nodeOf(third)}`)
      await c.idle([first, third])
      await prints(c, first, restore, /node 2 is op3 in the nodelist, not op2/)
      return { fenced: [await failsOver(c, third)] }
    },
  },
  {
    name: 'damaged_state',
    nodes: [2],
    service: 'db',
    async run(c) {
      await createPair(c, c.last)
      for (const host of c.hosts)
        await host.shell(`systemctl stop muster; rm /var/log/trace.jsonl; echo >> /var/lib/muster/kept_${host.id}`)
      await c.until('db has stopped', () => !c.isActive('db'))
      const unchanged = undisturbed(c)
      await c.start(...c.hosts)
      await prints(c, c.first, 'muster resource status', /op2 has lost its stored CIB.*muster cib replace/)
      unchanged()
      await c.first.shell('muster cib replace /var/lib/muster/recovered-cib-1.xml --force')
      await c.active('db')
      return { fenced: [] }
    },
  },
]

async function createPair(c: Cluster, peer: Host): Promise<void> {
  await emptyHosts(c)
  await setUp(c, c.first, `create --name shop ${nodeOf(c.first)} ${nodeOf(peer)}`, 'muster fence reboot')
  await c.active('db')
  await c.idle([c.first, peer])
}

/** Kills the daemon of a node that runs the resource, which only the fencing of that very machine stops. */
async function failsOver(c: Cluster, host: Host): Promise<Host> {
  await c.first.shell(`muster resource move db ${host.name} --wait; muster resource clear db`)
  await c.active('db', host)
  await c.signal(host, 'KILL')
  await c.fenced(host)
  await c.active('db', ...c.hosts.filter(one => one !== host))
  return host
}
