import { packageRoot } from '../../../src/spec-loader/load.ts'
import { addressOf } from '../../lab/bridge.ts'
import type { Host } from '../../lab/hosts/host.ts'
import { corosyncConf, Lab } from '../../lab/hosts/lab.ts'
import { muster } from '../../lab/hosts/muster.ts'
import { firstCib, type Stack } from '../../lab/hosts/stack.ts'
import { briefOperations, cibOf, monitor, witness } from '../services/cib.ts'
import { Cluster } from '../services/cluster.ts'

export const nodeState = '/var/lib/muster'
export const memberState = '/var/lib/muster-ticket'
export const resources: readonly string[] = Array.from({ length: 100 }, (_, i) => `r${i + 1}`)

/** A CIB cannot have both a ticket and satellites. With `ticket`, the satellites are therefore connected, but run no resources. */
export const variants = ['ticket', 'satellite-resources'] as const
export type Variant = (typeof variants)[number]

const [ringNodes, satelliteCount] = [3, 2]
const cli = [process.execPath, `${packageRoot()}/dist/src/cli/main.js`]

/** A main site of three nodes and two satellites. With a ticket, on which `shop` depends, there are also a backup site and an arbitrator. */
export class Estate extends Cluster {
  readonly hasTicket: boolean
  readonly ring: readonly Host[] = this.hosts.slice(0, ringNodes)
  readonly satellites: readonly Host[] = this.hosts.slice(ringNodes, ringNodes + satelliteCount)
  readonly backup: Host = this.host(ringNodes + satelliteCount + 1)
  readonly arbitrator: Host = this.last
  /** The nodes of the main site's CIB. */
  readonly workers: readonly Host[]
  /** The hosts that run a member of the ticket's booth.conf. */
  readonly members: readonly Host[]

  constructor(folder: string, variant: Variant) {
    const hasTicket = variant === 'ticket'
    super(new Lab(folder, ringNodes + satelliteCount + 2), stackOf(hasTicket ? [] : ['--resources']))
    this.hasTicket = hasTicket
    this.workers = hasTicket ? this.ring : [...this.ring, ...this.satellites]
    this.members = hasTicket ? [this.first, this.backup, this.arbitrator] : []
  }

  async setUp(): Promise<void> {
    this.#writeMainSite()
    for (const host of new Set([...this.ring, ...this.satellites, ...this.members])) {
      await host.boot()
      await this.stack.install(host)
    }
    await this.start(...this.ring, ...this.satellites)
    await this.until('the main site runs its resources', () => this.#runsAll())
    for (let i = 0; i < keptVersions; i++)
      await this.command(this.first, `resource set ${resources[0]} label=early${i}`)
    if (this.hasTicket) await this.#setUpTicket()
    await this.recovered()
  }

  /** Runs a command of Muster, which has to succeed. */
  async command(host: Host, line: string): Promise<void> {
    const state = line.startsWith('ticket') ? memberState : nodeState
    const { ok, output } = await host.run(...cli, ...line.split(' '), '--state', state)
    this.lab.log(`muster ${line} on ${host.name}`)
    this.expect(`muster ${line} succeeds on ${host.name}: ${output}`, ok)
  }

  /** Waits until every node of the main site is a member, nothing is left to do, and the observer sees all resources. */
  async recovered(): Promise<void> {
    await this.reports(this.first, 'an idle main site', one => one.idle && one.members.length === this.workers.length)
    await this.until('all resources are active', () => this.#runsAll() && (!this.hasTicket || this.isActive('shop')))
  }

  #runsAll(): boolean {
    return resources.every(name => this.isActive(name))
  }

  #writeMainSite(): void {
    const { lab, ring, satellites, workers, hasTicket } = this
    const listed = satellites.map(
      ({ id, name }) => `satellite {\nnodeid: ${id}\nname: ${name}\naddr: ${addressOf(id)}\nparents: 1 2 3\n}\n`,
    )
    lab.write('etc/corosync.conf', `${corosyncConf(ring)}satellites {\n${listed.join('')}}\n`)
    const cib = cibOf(workers.length, {
      resources: resources.map(monitored).concat(hasTicket ? witness('shop', briefOperations()) : []),
      prefers: Object.fromEntries(resources.map((name, i) => [name, 1 + (i % workers.length)])),
      defaults: { 'resource-stickiness': 1 },
      satellites: satellites.map(one => one.id),
      options: { 'satellite-grace': '10s' },
      constraints: hasTicket ? [ticketConstraint] : [],
    })
    lab.write('cib.xml', cib)
  }

  async #setUpTicket(): Promise<void> {
    const { lab, first, backup, arbitrator } = this
    const options = { 'stonith-enabled': false }
    const cib = cibOf(0, {
      resources: [witness('shop', briefOperations())],
      devices: [],
      options,
      constraints: [ticketConstraint],
    })
    await backup.shell(
      `mount --bind "$1" /etc/corosync/corosync.conf; mount --bind "$2" ${firstCib}`,
      lab.write('backup.conf', corosyncConf([backup])),
      lab.write('backup.xml', cib),
    )
    await this.start(backup)
    await this.idle([backup])
    const sites = [first, backup].map(one => `site = ${addressOf(one.id)}\n`).join('')
    const ticket = 'ticket = "shop"\nexpire = 24\nrenewal-freq = 6\ntimeout = 1\nretries = 3\nacquire-after = 10\n'
    const conf = lab.write('booth.conf', `${sites}arbitrator = ${addressOf(arbitrator.id)}\n${ticket}`)
    const member = [...cli, 'node', '--config', conf, '--plaintext', '--state', memberState]
    for (const host of this.members) await host.daemon('member', ...member)
    const grant = [...cli, 'ticket', 'grant', 'shop', '--state', memberState]
    await this.until('the ticket is granted', async () => (await first.run(...grant)).ok)
  }
}

/** The length of the CIB's history, which is filled before anything is measured. */
const keptVersions = 100

const ticketConstraint = '<rsc_ticket id="t" rsc="shop" ticket="shop" loss-policy="stop"/>'

function monitored(name: string): string {
  return witness(name, [{ ...monitor, interval: '15s' }])
}

/** Muster, whose satellites have these further options. */
function stackOf(options: readonly string[]): Stack {
  const ring = muster('muster', packageRoot())
  const satellite = [...cli, 'satellite', ...options, '--config', '/etc/corosync/corosync.conf', '--state', nodeState]
  const isSatellite = ({ id }: Host): boolean => id > ringNodes && id <= ringNodes + satelliteCount
  return { ...ring, start: host => (isSatellite(host) ? host.daemon('muster', ...satellite) : ring.start(host)) }
}
