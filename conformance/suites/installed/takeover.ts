import { packageRoot } from '../../../src/spec-loader/load.ts'
import type { Host } from '../../lab/hosts/host.ts'
import { installPackage } from '../../lab/hosts/installed.ts'
import { pacemaker } from '../../lab/hosts/pacemaker.ts'
import { Clients } from '../agents/clients.ts'
import { type Database, writes } from '../agents/failover.ts'
import { paf } from '../agents/postgresql.ts'
import { redis } from '../agents/redis.ts'
import { type Configuration, clone, primitive, roleMonitors, web, withWitness } from '../services/cib.ts'
import { Cluster } from '../services/cluster.ts'
import type { Scenario } from '../services/scenario.ts'
import { nginxPid, prints, undisturbed } from './expectations.ts'
import { blocksOf, follow } from './page.ts'

/** Stateful sets its own promotion scores, which no stack stores. It records its calls in `envfile`. */
const stateful = primitive(
  'db',
  'ocf:pacemaker:Stateful',
  { state: '/run/stateful', envfile: '/var/log/stateful-calls' },
  roleMonitors,
)
const services: Configuration = withWitness(
  { ...web(3), resources: [...web(3).resources, clone('db-clone', stateful, { promotable: true })] },
  'cache',
  1,
)

/** Runs the commands of install.md on a real Pacemaker cluster, and calls `unchanged` after the takeover and after the return. */
async function thereAndBack(c: Cluster, before: Cluster, unchanged: () => Promise<void>): Promise<void> {
  for (const host of c.hosts) installPackage(host, packageRoot())
  // Two resource managers on one machine would each start everything.
  await prints(c, c.first, 'timeout 60 muster node run; echo $?', /EADDRINUSE.*\n1$/)
  const printed = await follow(c, blocksOf('install.md', 'From Pacemaker to Muster'))
  const actions = new Set(printed.match(/\* (Start|Stop|Move|Restart|Recover|Promote|Demote|Fence) +\w+/g))
  c.expect(`only the fence device is started: ${[...actions]}`, /^\* Start +power$/.test([...actions].join()))
  await c.idle()
  await unchanged()
  await c.first.shell('muster resource meta power priority=7 --wait')

  const back = blocksOf('install.md', 'Back to Pacemaker')
  await follow(c, back.slice(0, -1))
  await before.idle()
  await follow(c, back.slice(-1))
  await before.idle()
  await unchanged()
  await prints(c, c.last, 'crm_resource -r power --meta -g priority', /^7$/)
}

const takeover: Scenario = {
  name: 'takeover',
  nodes: [3],
  async run(c) {
    const before = new Cluster(c.lab, pacemaker)
    await before.up(services)
    await c.active('cache', c.first)
    await c.active('stateful.promoted')
    // Away from where a scheduler puts it by itself.
    const other = c.isActive('stateful.promoted', c.last) ? c.host(2) : c.last
    await c.first.shell(`crm_resource --move --promoted -r db-clone -N ${other.name}`)
    await c.active('stateful.promoted', other)
    await c.first.shell('crm_resource --clear -r db-clone')
    await before.idle()

    const statefulCalls = (): string =>
      c.hosts.map(host => host.log('stateful-calls').match(/^### (start|stop|promote|demote)/gm)).join('; ')
    const [check, pid, calls] = [undisturbed(c), await nginxPid(c.last), statefulCalls()]
    await thereAndBack(c, before, async () => {
      check()
      c.expect('nginx is the same process', pid === (await nginxPid(c.last)))
      c.expect(`Stateful had only these calls: ${calls}`, calls.includes('promote') && statefulCalls() === calls)
    })
    await c.first.shell('rm /run/witness/cache')
    await before.reports(c.first, 'that it monitors again', ({ failed }) => failed.includes('cache'))
    return { fenced: [] }
  },
}

/** Under a client that writes all the time. */
function takeoverOf(database: Database, server: string): Scenario {
  return {
    name: `takeover_${database.name}`,
    nodes: [3],
    async run(c) {
      const before = new Cluster(c.lab, pacemaker)
      await before.install(database.configuration)
      await database.create(before)
      const clients = new Clients(c.lab, database.dialect)
      const servers = async (): Promise<string> =>
        (await Promise.all(c.hosts.map(host => host.run('pgrep', '-o', '-x', server)))).map(one => one.output).join()
      try {
        await before.start(...c.hosts)
        await c.until('there is a primary', () => clients.primary !== undefined, 240)
        const primary = clients.primary as Host
        await c.until('two replicas follow', async () => (await database.successors(before, primary)).length > 0)
        await before.idle()
        const [check, pids] = [undisturbed(c), await servers()]
        await thereAndBack(c, before, async () => {
          await writes(c, clients)
          check()
          c.expect(`the servers are still ${pids}`, /^\d+,\d+,\d+$/.test(pids) && (await servers()) === pids)
          c.expect(`${primary.name} is the only primary`, clients.primary === primary && clients.overlaps.length === 0)
        })
        c.expect('no acknowledged row is lost', (await clients.missingOn(primary)).length === 0)
        return { fenced: [], remark: `${clients.acknowledged.length} rows` }
      } finally {
        await clients.close()
      }
    },
  }
}

export const takeovers: readonly Scenario[] = [takeover, takeoverOf(paf, 'postgres'), takeoverOf(redis, 'redis-server')]
