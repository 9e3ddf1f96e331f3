import { rmSync } from 'node:fs'
import type { Random } from '../../../src/core/random.ts'
import { ask } from '../../../src/runtime/control/control.ts'
import type { ResourcesStatus } from '../../../src/runtime/resources/status/status.ts'
import type { Host } from '../../lab/hosts/host.ts'
import type { Lab } from '../../lab/hosts/lab.ts'
import { toolOverSocket } from '../../lab/hosts/muster.ts'
import type { Stack } from '../../lab/hosts/stack.ts'
import { Cluster } from '../services/cluster.ts'

/** A cluster with what its driver has brought about, and therefore expects. */
export class DrivenCluster extends Cluster {
  readonly random: Random
  /** The hosts whose daemon should run. */
  readonly running = new Set<Host>()
  readonly inStandby = new Set<Host>()
  /** The partitions, while the network is split. */
  sides: readonly (readonly Host[])[] | undefined
  /** The nodes that may be fenced and the resources that may fail, until the end of the scenario. */
  readonly mayBeFenced = new Set<Host>()
  readonly mayFail = new Set<string>()
  /** The nodes that were not seen to leave since the whole cluster last started. Startup fencing may hit them while they are down. */
  readonly unseen = new Set<Host>(this.hosts)
  /** Further resources, each with the node to which it is bound. */
  readonly guests = new Map<string, Host>()
  /** The value of the last acknowledged change of the property `serial`. */
  serial = 0

  constructor(lab: Lab, stack: Stack, random: Random) {
    super(lab, stack)
    this.random = random
  }

  hasQuorum(side: Iterable<Host>): boolean {
    return 2 * [...side].length > this.nodes
  }

  /** Starts those of the hosts whose daemon does not run. */
  async join(...hosts: readonly Host[]): Promise<void> {
    const joining = hosts.filter(host => !this.running.has(host))
    for (const host of this.unseen) if (!this.running.has(host) && !joining.includes(host)) this.mayBeFenced.add(host)
    await this.start(...joining)
    for (const host of joining) this.running.add(host)
  }

  /** Shuts down those of the hosts whose daemon runs, all at once. */
  async leave(...hosts: readonly Host[]): Promise<void> {
    const leaving = hosts.filter(host => this.running.has(host))
    await Promise.all(leaving.map(host => this.stop(host)))
    for (const host of leaving) this.running.delete(host)
    if (this.running.size === 0) for (const host of this.hosts) this.unseen.add(host)
  }

  /** Waits until a node that has to be fenced has lost its power. */
  async lose(host: Host): Promise<void> {
    await this.until(`${host.name} is fenced`, () => !host.powered && !this.lab.power.busy)
    this.running.delete(host)
  }

  /** Deletes the CIB that a stopped node has stored. */
  eraseCib(host: Host): void {
    this.lab.log(`${host.name} loses its CIB`)
    for (const file of [`kept_${host.id}`, 'current-cib.xml']) rmSync(host.disk(`lib/muster/${file}`), { force: true })
  }

  /** Runs one of Pacemaker's tools, which has to succeed. */
  async tool(host: Host, name: string, ...args: readonly string[]): Promise<void> {
    const { ok, output } = await host.run(`${this.stack.tools}/${name}`, ...args)
    this.lab.log(`${name} ${args.join(' ')} on ${host.name}: ${output}`)
    this.expect(`${name} ${args.join(' ')} succeeds on ${host.name}: ${output}`, ok)
  }

  /** The output of a tool that only reads. */
  async query(host: Host, ...words: readonly string[]): Promise<string> {
    return (await toolOverSocket(host, words)).output
  }

  async statusOf(host: Host): Promise<ResourcesStatus> {
    return (await ask(host.file('/var/lib/muster/control'), { do: 'resources' })) as unknown as ResourcesStatus
  }

  /** The calls of agents that change a resource, as `HOST RESOURCE ACTION`, host by host. */
  actions(): string[] {
    const callsOn = (host: Host): string[] =>
      [...host.log('agent-calls').matchAll(/^(\S+)\t(?!monitor)(\S+)/gm)].map(
        ([, id, action]) => `${host.name} ${id} ${action}`,
      )
    return this.hosts.flatMap(callsOn)
  }

  /** Returns a function that lists the actions from now on. */
  watchActions(): () => string[] {
    const before = this.actions()
    const countOn = ({ name }: Host): number => before.filter(one => one.startsWith(`${name} `)).length
    return () => {
      const all = this.actions()
      return this.hosts.flatMap(host => all.filter(one => one.startsWith(`${host.name} `)).slice(countOn(host)))
    }
  }
}
