import { setTimeout as sleep } from 'node:timers/promises'
import { until } from '../../../src/launch/until.ts'
import type { Host } from '../../lab/hosts/host.ts'
import type { Lab } from '../../lab/hosts/lab.ts'
import type { Stack, Status } from '../../lab/hosts/stack.ts'
import { type Configuration, cibOf, web } from './cib.ts'

type Condition = () => boolean | Promise<boolean>

/** A stack on the hosts of a lab: what an operator can do to it, and expect of it. An unmet expectation throws. */
export class Cluster {
  readonly lab: Lab
  readonly stack: Stack
  readonly hosts: readonly Host[]
  readonly nodes: number
  readonly first: Host
  /** Where the web service starts. */
  readonly last: Host
  /** All but the last. */
  readonly others: readonly Host[]
  /** How many expectations were checked. */
  checks = 0

  constructor(lab: Lab, stack: Stack) {
    this.lab = lab
    this.stack = stack
    this.hosts = lab.hosts
    this.nodes = lab.hosts.length
    this.first = this.host(1)
    this.last = this.host(this.nodes)
    this.others = lab.hosts.slice(0, -1)
  }

  host(id: number): Host {
    return this.hosts[id - 1] as Host
  }

  /** Boots all hosts and prepares their disks. */
  async install(configuration: Configuration): Promise<void> {
    this.lab.write('cib.xml', cibOf(this.nodes, configuration))
    for (const host of this.hosts) {
      this.lab.write(`${host.name}/lib/nginx/nginx.conf`, nginxConf(host))
      this.lab.write(`${host.name}/log/nginx/error.log`, '')
      await host.boot()
      await this.stack.install(host)
    }
  }

  /** Starts a new cluster, and waits until it is idle with the web service, if there is one, where it prefers to be. */
  async up(configuration: Configuration = web(this.nodes)): Promise<void> {
    await this.install(configuration)
    await this.start(...this.hosts)
    const site = configuration.prefers?.site
    if (site !== undefined) await this.served(this.host(site))
    await this.idle()
  }

  /** Starts the stack, on hosts that are booted first if they are off. */
  async start(...hosts: readonly Host[]): Promise<void> {
    await Promise.all(hosts.map(host => host.boot()))
    this.lab.log(`start of ${namesOf(hosts)}`)
    await Promise.all(hosts.map(host => this.stack.start(host)))
  }

  /** Stops the stack as an init system does. */
  async stop(host: Host, seconds?: number): Promise<void> {
    for (const daemon of this.stack.daemons.toReversed()) {
      this.lab.log(`SIGTERM to ${daemon} on ${host.name}`)
      await host.signal(daemon, 'TERM')
      await this.until(`${daemon} exits on ${host.name}`, () => !host.runs(daemon), seconds)
      this.expect(`${host.name} is not fenced while it shuts down`, host.powered)
    }
  }

  /** Signals the daemon of the membership protocol; resources keep running. */
  signal(host: Host, signal: 'KILL' | 'STOP' | 'CONT'): Promise<void> {
    this.lab.log(`SIG${signal} to ${this.stack.daemons[0]} on ${host.name}`)
    return host.signal(this.stack.daemons[0], signal)
  }

  async powerOff(...hosts: readonly Host[]): Promise<void> {
    this.lab.log(`power loss of ${namesOf(hosts)}`)
    await Promise.all(hosts.map(host => host.powerOff()))
    const gone = (): boolean =>
      !Object.values(this.lab.samples.at(-1)?.active ?? {})
        .flat()
        .some(name => hosts.some(host => host.name === name))
    // Otherwise an older sample could satisfy the next expectation.
    await this.until(`nothing is active on ${namesOf(hosts)}`, gone)
  }

  isolate(host: Host): void {
    this.lab.log(`isolation of ${host.name}`)
    this.lab.bridge.isolate(host.id)
  }
  heal(): void {
    this.lab.log('the network heals')
    this.lab.bridge.heal()
  }

  /** Has a Witness run shell code before an action, given as RESOURCE-ACTION or RESOURCE-ACTION-HOST. */
  inject(action: string, code: string): void {
    this.lab.log(`fault in ${action}: ${code}`)
    this.lab.write(`faults/${action}`, code)
  }

  /** Whether the change was acknowledged. */
  async tryReplace(host: Host, configuration: Configuration): Promise<boolean> {
    const file = this.lab.write(`${host.name}/next.xml`, cibOf(this.nodes, configuration))
    const { ok, output } = await this.stack.replace(host, file)
    this.lab.log(`CIB change on ${host.name}: ${ok ? 'acknowledged' : output}`)
    return ok
  }
  async replace(configuration: Configuration, host: Host = this.first): Promise<void> {
    this.expect(`${host.name} acknowledges the CIB change`, await this.tryReplace(host, configuration))
  }
  async standby(host: Host, on: boolean): Promise<void> {
    const { ok, output } = await this.stack.standby(this.first, host.name, on)
    this.lab.log(`standby ${on ? 'on' : 'off'} for ${host.name}: ${output}`)
    this.expect('the change of standby is acknowledged', ok)
  }

  runsStack(host: Host): boolean {
    return this.stack.daemons.every(daemon => host.runs(daemon))
  }
  /** On one of these hosts, or on any. */
  isActive(resource: string, ...hosts: readonly Host[]): boolean {
    return this.lab.active(resource).some(name => hosts.length === 0 || hosts.some(host => host.name === name))
  }

  active(resource: string, ...hosts: readonly Host[]): Promise<void> {
    return this.until(`${resource} is active on ${namesOf(hosts, ' or ') || 'a node'}`, () =>
      this.isActive(resource, ...hosts),
    )
  }
  served(...hosts: readonly Host[]): Promise<void> {
    return this.until(`${namesOf(hosts, ' or ') || 'a node'} serves the client`, () => this.isActive('http', ...hosts))
  }
  fenced(host: Host): Promise<void> {
    return this.until(`${host.name} is fenced`, () => this.lab.power.fenced.has(host.name) && !this.lab.power.busy)
  }
  reports(host: Host, what: string, holds: (status: Status) => boolean): Promise<void> {
    return this.until(`${host.name} reports ${what}`, async () => {
      await sleep(1000)
      const status = await this.stack.status(host)
      return status !== undefined && holds(status)
    })
  }
  /** Each of these hosts reports exactly these as members, and nothing left to do. */
  async idle(hosts: readonly Host[] = this.hosts.filter(host => host.powered)): Promise<void> {
    const names = namesOf(hosts)
    for (const host of hosts)
      await this.reports(
        host,
        `an idle cluster of ${names}`,
        ({ idle, members }) => idle && members.toSorted().join(', ') === names,
      )
  }

  expect(what: string, holds: boolean): void {
    this.checks++
    if (!holds) throw new Error(`expected: ${what}`)
  }
  /** The limit is generous: it only ends a run that has failed. */
  async until(what: string, holds: Condition, seconds = 120): Promise<void> {
    this.expect(`${what} within ${seconds} s`, await this.within(seconds, holds))
    this.lab.log(`ok: ${what}`)
  }
  /** Expects a condition to hold for a fixed time. Used where no event marks the end of the risk. */
  async stays(what: string, holds: Condition, seconds: number): Promise<void> {
    this.expect(`${what} for ${seconds} s`, !(await this.within(seconds, async () => !(await holds()))))
    this.lab.log(`ok: ${what}`)
  }
  async within(seconds: number, holds: Condition): Promise<boolean> {
    return Boolean(await until(holds, seconds * 1000, 200))
  }
}

export function namesOf(hosts: readonly Host[], separator = ', '): string {
  return hosts.map(host => host.name).join(separator)
}

function nginxConf({ name }: Host): string {
  return `pid /run/nginx.pid;
error_log /var/log/nginx/error.log;
events {}
http { access_log off; server { listen 80; return 200 ${name}; } }
`
}
