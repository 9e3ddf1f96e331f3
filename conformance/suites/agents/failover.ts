import type { Host } from '../../lab/hosts/host.ts'
import type { Configuration } from '../services/cib.ts'
import type { Cluster } from '../services/cluster.ts'
import type { Ending, Scenario } from '../services/scenario.ts'
import { Clients, type Dialect } from './clients.ts'

/** A replicated database as the promotable clone `db-clone`, with a floating address at its primary. */
export interface Database {
  readonly name: string
  readonly configuration: Configuration
  readonly dialect: Dialect
  readonly synchronous: boolean
  /** Before the cluster starts. */
  readonly create: (c: Cluster) => Promise<void>
  /** Repairs a failed primary before it joins again, as an operator would. */
  readonly rebuild?: (host: Host, primary: Host) => Promise<void>
  /** The replicas that could take over; none until both replicate. */
  readonly successors: (c: Cluster, primary: Host) => Promise<readonly Host[]>
  /** Makes the first failover harder, and returns what to check after it. */
  readonly handicap?: (c: Cluster, clients: Clients) => Promise<() => Promise<void>>
  /** Promotes a replica without the cluster's knowledge. */
  readonly promote: (host: Host) => Promise<void>
}

/** The primary loses power, the next one is partitioned, and the third hands over by command, all under writing clients. */
export function failover(database: Database): Scenario {
  return {
    name: database.name,
    nodes: [3],
    async run(c) {
      await c.install(database.configuration)
      await database.create(c)
      const clients = new Clients(c.lab, database.dialect)
      return runFaults(c, database, clients).finally(() => clients.close())
    },
  }
}

async function runFaults(c: Cluster, database: Database, clients: Clients): Promise<Ending> {
  const remarks: string[] = []

  async function successor(primary: Host): Promise<Host> {
    let found: Host | undefined
    await c.until(`two replicas follow ${primary.name}`, async () => {
      await c.idle()
      found = (await database.successors(c, primary))[0]
      return found !== undefined
    })
    await writes(c, clients)
    c.expect(`${primary.name} is still the primary`, clients.primary === primary)
    clients.takeLongestGap()
    return found as Host
  }
  async function takeover(event: string, old?: Host): Promise<Host> {
    await c.until(`there is a new primary after the ${event}`, () => clients.primary !== old, 180)
    const primary = clients.primary as Host
    await writes(c, clients)
    const missing = await clients.missingOn(primary)
    const lost = missing.length
    c.expect(`no acknowledged row is lost, but ${lost} are`, lost === 0 || !database.synchronous)
    c.expect('the first row is replicated', missing[0] !== clients.acknowledged[0])
    c.expect(`one primary at a time, but ${clients.overlaps.join(', ')} were writable`, clients.overlaps.length === 0)
    if (old) remarks.push(`${event} ${clients.takeLongestGap().toFixed(1)} s`)
    return primary
  }
  async function rejoin(host: Host, primary: Host): Promise<Host> {
    await c.until(`${host.name} is off`, () => !host.powered && !c.lab.power.busy)
    c.heal()
    await host.boot()
    await database.rebuild?.(host, primary)
    await c.start(host)
    return successor(primary)
  }

  await c.start(...c.hosts)
  const first = await takeover('start')
  await successor(first)
  const verify = await database.handicap?.(c, clients)
  await c.powerOff(first)
  c.heal()
  const second = await takeover('power loss', first)
  await verify?.()
  await rejoin(first, second)

  c.isolate(second)
  const third = await takeover('partition', second)
  const chosen = await rejoin(second, third)

  const moved = await c.stack.promote(third, 'db-clone', chosen.name)
  c.expect(`the move is acknowledged: ${moved.output}`, moved.ok)
  c.expect(`${chosen.name} takes over`, (await takeover('switchover', third)) === chosen)
  remarks.push(`${(await clients.missingOn(chosen)).length} of ${clients.acknowledged.length} rows lost`)

  // A control: the clients must be able to see two primaries. The cluster is frozen, or it might be quicker.
  await c.idle()
  c.expect('one primary at a time', clients.overlaps.length === 0)
  await Promise.all(c.hosts.map(host => c.signal(host, 'STOP')))
  await database.promote(c.hosts.find(host => host !== chosen && host !== third) as Host)
  await c.until('the clients see a second primary that was promoted by hand', () => clients.overlaps.length > 0, 30)
  return { fenced: c.hosts.filter(host => host === first || host === second), remark: remarks.join(', ') }
}

export function writes(c: Cluster, { acknowledged }: Clients): Promise<void> {
  const before = acknowledged.length
  return c.until('50 more rows are acknowledged', () => acknowledged.length >= before + 50)
}
