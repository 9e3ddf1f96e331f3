import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { ask } from '../../../src/runtime/control/control.ts'
import { addressOf } from '../../lab/hosts/bridge.ts'
import { command, type Exit } from '../../lab/hosts/command.ts'
import type { Host } from '../../lab/hosts/host.ts'
import { corosyncConf, Lab } from '../../lab/hosts/lab.ts'
import { muster } from '../../lab/hosts/muster.ts'
import { pacemaker } from '../../lab/hosts/pacemaker.ts'
import { firstCib, type Stack } from '../../lab/hosts/stack.ts'
import { cibOf, monitor, power, witness } from '../services/cib.ts'

/** Of the first site. The second is one node of Muster. */
export interface Layout {
  readonly nodes?: number
  readonly stack?: Stack['kind']
  readonly lossPolicy?: 'stop' | 'fence'
}

export const memberState = '/var/lib/booth'
const [expire, acquireAfter] = [8, 6]
/** Seconds after which the other site has taken over a ticket that is not renewed. */
export const takeover: number = expire + acquireAfter + 3

/** Two sites and an arbitrator on hosts of a lab. `shop` depends on the ticket of that name, and `other` on none. */
export class Sites {
  readonly lab: Lab
  /** The hosts of the first site, of which `a` runs the member. */
  readonly first: readonly Host[]
  readonly a: Host
  readonly b: Host
  readonly arbitrator: Host
  checks = 0
  readonly #layout: Layout
  readonly #muster: Stack
  readonly #cli: readonly string[]

  constructor(folder: string, checkout: string, layout: Layout) {
    const { nodes = 1 } = layout
    this.#layout = layout
    this.#muster = muster('muster', checkout)
    this.#cli = [process.execPath, path.resolve(checkout, 'dist/src/cli/main.js')]
    this.lab = new Lab(folder, nodes + 2)
    this.first = this.lab.hosts.slice(0, nodes)
    ;[this.a, this.b, this.arbitrator] = [0, nodes, nodes + 1].map(i => this.lab.hosts[i]) as [Host, Host, Host]
    const members = [`site = ${addressOf(1)}`, `site = ${addressOf(nodes + 1)}`, `arbitrator = ${addressOf(nodes + 2)}`]
    const times = [
      `expire = ${expire}`,
      'renewal-freq = 3',
      'timeout = 500ms',
      'retries = 3',
      `acquire-after = ${acquireAfter}`,
    ]
    this.lab.write('booth.conf', [...members, 'ticket = "shop"', ...times, ''].join('\n'))
  }

  /** Until `shop` runs at the first site. */
  async setUp(): Promise<void> {
    const nodes = [...this.first, this.b]
    for (const host of this.lab.hosts) await this.boot(host)
    for (const host of nodes) {
      await this.stackOf(host).install(host)
      await this.stackOf(host).start(host)
    }
    await this.until('both clusters run', () => this.lab.active('other').length === 2)
    for (const host of [this.a, this.b, this.arbitrator]) await this.startMember(host)
    await this.ticket(this.a, 'grant')
    await this.runsAt(this.first)
  }

  stackOf(host: Host): Stack {
    return this.#layout.stack === 'pacemaker' && this.first.includes(host) ? pacemaker : this.#muster
  }

  /** Powers a host on, with the configuration of its site. */
  async boot(host: Host): Promise<void> {
    await host.boot()
    const site = this.first.includes(host) ? this.first : [host]
    this.lab.write('cib.xml', '')
    await host.shell(
      `mount --bind "$1" /etc/corosync/corosync.conf; mount --bind "$2" ${firstCib}`,
      this.lab.write(`${host.name}.conf`, corosyncConf(site)),
      this.lab.write(`${host.name}.xml`, siteCib(site, this.#layout)),
    )
  }

  async startMember(host: Host): Promise<void> {
    const cib = this.stackOf(host) === pacemaker ? [] : ['--cib', '/var/lib/muster']
    const options = ['--config', '/run/lab/booth.conf', '--registry', '--state', memberState, ...cib]
    await host.daemon('member', ...this.#cli, 'node', ...options, '--trace', '/var/log/member.jsonl')
    const socket = host.file(`${memberState}/control`)
    await this.until(`the member on ${host.name} answers`, () => ask(socket, { do: 'status' }).catch(() => false))
  }

  async ticket(host: Host, action: 'grant' | 'revoke', ...flags: readonly string[]): Promise<Exit> {
    const exit = await host.run(...this.#cli, 'ticket', action, 'shop', '--state', memberState, ...flags)
    this.lab.log(`${action} on ${host.name}: ${exit.output}`)
    return exit
  }

  /** Clears the failures of `shop` at the first site. */
  cleanUp(): Promise<Exit> {
    return this.stackOf(this.a) === pacemaker
      ? this.a.run('crm_resource', '--cleanup', '--resource', 'shop')
      : this.a.run(...this.#cli, 'resources', '--state', '/var/lib/muster', '--cleanup', 'shop')
  }

  /** Shell code that the agent runs before this action, such as `shop-stop`, at the first site. */
  inject(action: string, code: string): void {
    for (const { name } of this.first) this.lab.write(`faults/${action}-${name}`, code)
  }

  /** Cuts the link between the member of the first site and these. */
  cut(others: readonly Host[] = [this.b, this.arbitrator]): void {
    for (const { id } of others) {
      this.lab.bridge.drop(this.a.id, id)
      this.lab.bridge.drop(id, this.a.id)
    }
  }

  runsAt(hosts: readonly Host[]): Promise<void> {
    const names = hosts.map(one => one.name)
    return this.until(`shop runs on ${names.join(' or ')}`, () =>
      this.lab.active('shop').some(one => names.includes(one)),
    )
  }

  async until(what: string, holds: () => unknown): Promise<void> {
    const end = performance.now() + 120_000
    while (!(await holds())) {
      if (performance.now() > end) throw new Error(`timed out waiting until ${what}`)
      await sleep(200)
    }
    this.expect(what, true)
  }

  expect(what: string, holds: boolean): void {
    this.checks++
    if (!holds) throw new Error(`expected: ${what}`)
    this.lab.log(what)
  }

  /** Checks the traces of the members. */
  conform(): Promise<Exit> {
    return command([
      ...this.#cli,
      'conform',
      ...[this.a, this.b, this.arbitrator].map(one => one.disk('log/member.jsonl')),
    ])
  }
}

function siteCib(site: readonly Host[], { lossPolicy = 'stop' }: Layout): string {
  const operations = [monitor, { name: 'start', timeout: '90s' }, { name: 'stop', timeout: '90s' }]
  return cibOf(0, {
    resources: [witness('shop', operations), witness('other', operations)],
    devices: [power(0, { pcmk_host_list: site.map(one => one.name).join(' ') })],
    options: { 'stonith-enabled': site.length > 1 },
    prefers: { shop: site.at(-1)?.id ?? 1 },
  }).replace('</constraints>', `<rsc_ticket id="t" rsc="shop" ticket="shop" loss-policy="${lossPolicy}"/>$&`)
}
