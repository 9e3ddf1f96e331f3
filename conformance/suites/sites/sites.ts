import { mkdirSync, symlinkSync } from 'node:fs'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { until } from '../../../src/launch/until.ts'
import { ask } from '../../../src/runtime/control/control.ts'
import type { TicketStatus } from '../../../src/runtime/tickets/status.ts'
import { addressOf } from '../../lab/bridge.ts'
import type { Exit } from '../../lab/command.ts'
import type { Host } from '../../lab/hosts/host.ts'
import { corosyncConf, Lab } from '../../lab/hosts/lab.ts'
import { muster } from '../../lab/hosts/muster.ts'
import { pacemaker } from '../../lab/hosts/pacemaker.ts'
import { firstCib, type Stack } from '../../lab/hosts/stack.ts'
import { builtRelease, firstCommits } from '../installed/releases.ts'
import { briefOperations, cibOf, group, monitor, power, primitive, witness } from '../services/cib.ts'

/** The layout of the first site. The second site is one Muster node. */
export interface Layout {
  readonly nodes?: number
  readonly stack?: Stack['kind']
  readonly lossPolicy?: 'stop' | 'fence'
  /** Its member is a cluster resource, at a floating address. */
  readonly floating?: boolean
  /** The first CIB lacks that resource. */
  readonly memberByHand?: boolean
  readonly fencing?: boolean
  readonly manual?: boolean
  /** The timeout of the start and stop of `shop`, if they are slow on purpose. */
  readonly timeout?: string
  /** The lease outlasts the restart of a daemon on a busy machine. */
  readonly longLease?: boolean
  /** The commit of the release that each host runs until it is upgraded. */
  readonly earlier?: string
  /** The CIB of both sites, in place of the one with `shop`. */
  readonly cib?: string
}

export const memberState = '/var/lib/muster-ticket'
const expire = 8
/** What a site of one node needs with the timeouts of `briefOperations`. */
const stopSeconds = 22
/** The lease of a floating member in seconds, which has to outlast the fencing of the member's node. */
export const floatingExpire = 45
export const floatingAddress: string = addressOf(110)
/** Seconds after which the other site has taken over a ticket that is not renewed. */
export const takeover: number = expire + stopSeconds + 3
/** Seconds that outlast a lease. */
export const overLease: number = 2 * expire

/** Two sites and an arbitrator on hosts of a lab. `shop` depends on the ticket of that name, and `other` on none. */
export class Sites {
  readonly lab: Lab
  /** The hosts of the first site, of which `a` runs the member. */
  readonly first: readonly Host[]
  readonly a: Host
  readonly b: Host
  readonly arbitrator: Host
  readonly cli: readonly string[]
  /** Figures for the report. */
  readonly notes: string[] = []
  checks = 0
  readonly #layout: Layout
  readonly #muster: Stack
  readonly #checkout: string
  /** The hosts that run an earlier release, with its folder. */
  readonly #outdated = new Map<Host, string>()

  constructor(folder: string, checkout: string, layout: Layout) {
    const { nodes = 1 } = layout
    this.#layout = layout
    this.#checkout = checkout
    this.#muster = muster('muster', checkout)
    this.cli = [process.execPath, path.resolve(checkout, 'dist/src/cli/main.js')]
    this.lab = new Lab(folder, nodes + 2)
    this.first = this.lab.hosts.slice(0, nodes)
    ;[this.a, this.b, this.arbitrator] = [0, nodes, nodes + 1].map(i => this.lab.hosts[i]) as [Host, Host, Host]
    const members = [
      `site = ${layout.floating ? floatingAddress : addressOf(1)}`,
      `site = ${addressOf(nodes + 1)}`,
      `arbitrator = ${addressOf(nodes + 2)}`,
    ]
    const times = [
      `expire = ${layout.floating || layout.longLease ? floatingExpire : expire}`,
      'renewal-freq = 3',
      'timeout = 500ms',
      'retries = 3',
      ...(layout.manual ? ['mode = manual'] : []),
      ...(firstCommits.includes(layout.earlier ?? '') ? [`acquire-after = ${stopSeconds}`] : []),
    ]
    this.lab.write(
      'booth.conf',
      ['authfile = /var/lib/booth.key', ...members, 'ticket = "shop"', ...times, ''].join('\n'),
    )
  }

  get memberAgent(): string {
    return path.resolve(this.#checkout, 'src/install/ocf/TicketMember')
  }

  /** Starts everything, and waits until `shop` runs at the first site. `configure` runs after the clusters start, before the members. */
  async setUp(configure?: () => Promise<void>): Promise<void> {
    mkdirSync(path.join(this.lab.folder, 'ocf/muster'))
    if (this.#layout.stack === 'pacemaker')
      symlinkSync(this.memberAgent, path.join(this.lab.folder, 'ocf/muster/TicketMember'))
    const earlier = this.#layout.earlier && (await builtRelease(this.#layout.earlier))
    for (const host of this.lab.hosts) {
      if (earlier) this.#outdated.set(host, earlier)
      await this.boot(host)
    }
    await this.startClusters()
    await this.until('both clusters run', () => this.lab.active('other').length === 2)
    await configure?.()
    for (const host of [...(this.#layout.floating ? [] : [this.a]), this.b, this.arbitrator])
      await this.startMember(host)
    await this.until('the first site has a member', () => this.status(this.member))
    await this.ticket(this.member, 'grant')
    await this.runsAt(this.first)
  }

  async startClusters(): Promise<void> {
    for (const host of [...this.first, this.b]) {
      await this.stackOf(host).install(host)
      await this.stackOf(host).start(host)
    }
  }

  /** The host with the address of the first site. */
  get member(): Host {
    return this.first.find(one => this.lab.active(floatingAddress).includes(one.name)) ?? this.a
  }

  /** From their next start, the daemons of the host are those of this checkout. */
  upgrade(host: Host): void {
    this.#outdated.delete(host)
  }

  /** The command of the release that the host runs. */
  cliOf(host: Host): readonly string[] {
    const earlier = this.#outdated.get(host)
    return earlier ? [process.execPath, `${earlier}/dist/src/cli/main.js`] : this.cli
  }

  /** Whether the host runs a build of 0.1.0, whose commands and flags have other names. */
  runsFirstRelease(host: Host): boolean {
    return this.#outdated.has(host) && firstCommits.includes(this.#layout.earlier ?? '')
  }

  stackOf(host: Host): Stack {
    const earlier = this.#outdated.get(host)
    if (earlier) return muster('earlier', earlier)
    return this.#layout.stack === 'pacemaker' && this.first.includes(host) ? pacemaker : this.#muster
  }

  /** Powers a host on, with the configuration of its site. */
  async boot(host: Host): Promise<void> {
    await host.boot()
    const site = this.first.includes(host) ? this.first : [host]
    this.lab.write('cib.xml', '')
    await host.shell('umask 077; echo the key of the members >/var/lib/booth.key')
    await host.shell(
      `mount --bind "$1" /etc/corosync/corosync.conf; mount --bind "$2" ${firstCib}`,
      this.lab.write(`${host.name}.conf`, corosyncConf(site)),
      this.lab.write(
        `${host.name}.xml`,
        this.#layout.cib ?? siteCib(site, site === this.first ? this.#layout : { ...this.#layout, floating: false }),
      ),
    )
  }

  async startMember(host: Host): Promise<void> {
    const ofFirst = this.runsFirstRelease(host) ? ['--registry', '--cib', '/var/lib/muster'] : []
    const options = ['--config', '/run/lab/booth.conf', '--state', memberState, ...ofFirst]
    await this.awaitMember(host, ...this.cliOf(host), 'node', ...options)
  }

  async awaitMember(host: Host, ...words: readonly string[]): Promise<void> {
    await host.daemon('member', ...words)
    await this.until(`the member on ${host.name} answers`, () => this.status(host))
  }

  async stop(host: Host, daemon: 'muster' | 'member'): Promise<void> {
    await host.signal(daemon, 'TERM')
    await this.until(`${daemon} on ${host.name} has exited`, () => !host.runs(daemon))
  }

  /** The status of the first ticket, if the member on this host answers. */
  async status(host: Host): Promise<TicketStatus | undefined> {
    const answer =
      host.powered && (await ask(host.file(`${memberState}/control`), { do: 'ticket-list' }).catch(() => false))
    return answer ? (answer as TicketStatus[])[0] : undefined
  }

  async succeeds(host: Host, action: string, ...words: readonly string[]): Promise<void> {
    const { ok, output } = await this.ticket(host, action, ...words)
    this.expect(`${action} ${words.join(' ')} succeeds on ${host.name}: ${output}`, ok)
  }

  /** `shop` stays where it is, or stopped, during `trial` and for so many seconds after it. */
  async stays(seconds: number, trial?: () => Promise<void>): Promise<void> {
    const [from, places] = [this.lab.samples.length, this.lab.active('shop').join()]
    await trial?.()
    await sleep(seconds * 1000)
    this.expect(
      `shop stays on ${places || 'no host'}`,
      this.lab.samples.slice(from).every(({ active }) => (active.shop ?? []).join() === places),
    )
  }

  note(text: string): void {
    this.notes.push(text)
  }

  async ticket(host: Host, action: string, ...flags: readonly string[]): Promise<Exit> {
    const exit = await host.run(...this.cliOf(host), 'ticket', action, 'shop', '--state', memberState, ...flags)
    this.lab.log(`${action} on ${host.name}: ${exit.output}`)
    return exit
  }

  /** Clears the failures of `shop` at the first site. */
  cleanUp(): Promise<Exit> {
    return this.stackOf(this.a) === pacemaker
      ? this.a.run('crm_resource', '--cleanup', '--resource', 'shop')
      : this.a.run(...this.cli, 'resource', 'cleanup', 'shop', '--state', '/var/lib/muster')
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
    if (!(await until(holds, 240_000, 200))) throw new Error(`timed out waiting until ${what}`)
    this.expect(what, true)
  }

  expect(what: string, holds: boolean): void {
    this.checks++
    if (!holds) throw new Error(`expected: ${what}`)
    this.lab.log(what)
  }
}

function siteCib(site: readonly Host[], layout: Layout): string {
  const { lossPolicy = 'stop', fencing = site.length > 1 } = layout
  const floating = layout.floating && !layout.memberByHand
  const operations = [monitor, { name: 'start', timeout: '90s' }, { name: 'stop', timeout: '90s' }]
  const member = group(
    'ticket',
    primitive('address', 'ocf:heartbeat:IPaddr2', { ip: floatingAddress, cidr_netmask: 24 }, [monitor]),
    primitive('member', 'ocf:muster:TicketMember', { config: '/run/lab/booth.conf', node: process.execPath }, [
      monitor,
      ...operations.slice(1),
    ]),
  )
  const places = [
    ['op1', 60],
    ['op2', 50],
  ].slice(0, site.length)
  return cibOf(0, {
    constraints: floating
      ? places.map(([node, score]) => `<rsc_location id="on-${node}" rsc="ticket" node="${node}" score="${score}"/>`)
      : [],
    resources: [
      witness('shop', briefOperations(layout.timeout)),
      witness('other', layout.stack === 'pacemaker' ? briefOperations() : operations),
      ...(floating ? [member] : []),
    ],
    devices: [power(0, { pcmk_host_list: site.map(one => one.name).join(' ') })],
    options: { 'stonith-enabled': fencing, 'stonith-timeout': '20s' },
    prefers: { shop: site.at(-1)?.id ?? 1 },
  }).replace('</constraints>', `<rsc_ticket id="t" rsc="shop" ticket="shop" loss-policy="${lossPolicy}"/>$&`)
}
