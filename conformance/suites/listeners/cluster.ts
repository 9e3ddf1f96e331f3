import { randomBytes } from 'node:crypto'
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { confText, section } from '../../../src/formats/print-conf.ts'
import { Daemon, daemonArgs } from '../../../src/launch/daemon.ts'
import { until } from '../../../src/launch/until.ts'
import { ask, controlPath } from '../../../src/runtime/control/control.ts'
import { mainProgram } from '../../../src/runtime/resources/agents/shipped.ts'
import { makeTrialCertificates } from '../../../src/runtime/ring/tls/trial-certificates.ts'
import { inNamespace } from '../../lab/namespaces.ts'
import { filesIn, members, ports, satellite } from './layout.ts'

const resources = 300
const nodes = [1, 2, 3]
/** A daemon that fails this suite must not take the machine's memory. */
const heapLimit = '--max-old-space-size=1024'
/**
 * No burst is aimed at these nodes, but they carry its multicasts. V8 shrinks the young generation of an idle process, and the ring's
 * traffic restores its usual 32 MiB. That would count as growth if the first sample fell in between, so the flag limits the shrinking.
 */
const bystanders = { names: ['node2', 'node3'], flag: '--min-semi-space-size=16' }
const timeoutMs = 90_000

/** The peak usage of each daemon. */
interface Usage {
  /** The growth of resident memory, in MB. It omits libqb's shared memory, which is 3 MiB for each connection, as with corosync. */
  readonly growth: ReadonlyMap<string, number>
  readonly descriptors: ReadonlyMap<string, number>
  readonly stop: () => void
}

/** A ring of three nodes with 300 resources, a satellite, and two booth members, of which the first owns a ticket. */
export class TestCluster {
  readonly #folder: string
  readonly #namespace: string
  readonly #daemons = new Map<string, Daemon>()

  constructor(folder: string, namespace: string) {
    this.#folder = folder
    this.#namespace = namespace
  }

  async start(): Promise<void> {
    const files = filesIn(this.#folder)
    const [ring, booth] = [files.state('corosync.conf'), files.state('booth.conf')]
    writeFileSync(files.key, randomBytes(32).toString('hex'), { mode: 0o600 })
    writeFileSync(files.cib, cib())
    writeFileSync(ring, corosyncConf(files.key))
    writeFileSync(booth, boothConf(files.key))
    const validity = { from: Date.now() - 60_000, until: Date.now() + 365 * 86_400_000 }
    makeTrialCertificates(
      files.tls,
      members.map(name => ({ name, addresses: [name], ...validity })),
    )
    for (const id of nodes) {
      const listening = id === 1 ? ['--metrics', String(ports.metrics), '--corosync-ipc'] : []
      this.#run(`node${id}`, 'node', ring, id, '--cib', files.cib, ...listening)
    }
    this.#run('satellite', 'satellite', ring, satellite.id)
    await this.#until('the ring forms', async () => {
      const status = await this.#ask<{ nodes: { is: string }[]; settled: boolean }>('node1', { do: 'resources' })
      return status.settled && status.nodes.every(one => one.is === 'online')
    })
    for (const id of [1, 2]) {
      const tls = ['--registry', '--tls', path.join(files.tls, members[id - 1] as string)]
      this.#run(
        `member${id}`,
        'node',
        booth,
        id,
        ...tls,
        ...(id === 1 ? ['--site-state', files.state('node1')] : ['--ticket-command', 'true']),
      )
    }
    await this.#until('the ticket is granted and the satellite has a parent', async () => {
      await this.#ask('member1', { do: 'ticket-grant', ticket: 'shop', immediate: true }).catch(() => undefined)
      const { ticket, parents } = await this.snapshot()
      return ticket.includes('true') && Number(parents) > 0
    })
  }

  /** The state that no client's load may change. */
  async snapshot(): Promise<Readonly<Record<'rings' | 'ticket' | 'parents', string>>> {
    type Status = { ring: string; tickets: { granted: boolean }[]; counters: Record<string, number> }
    const status = (name: string) => this.#ask<Status>(name, { do: 'status' })
    const rings = await Promise.all(nodes.map(async id => (await status(`node${id}`)).ring))
    const [ticket] = (await status('member1')).tickets
    return {
      rings: rings.join(' '),
      ticket: `granted: ${ticket?.granted}`,
      parents: String((await status('satellite')).counters['parents met']),
    }
  }

  /** Samples all daemons until `stop`. */
  watchUsage(): Usage {
    const [first, growth] = [new Map<string, number>(), new Map<string, number>()]
    const descriptors = new Map<string, number>()
    const sample = (): void => {
      for (const [name, daemon] of this.#daemons) {
        const now = privateMb(daemon)
        const open = daemon.up() ? readdirSync(`/proc/${daemon.pid()}/fd`).length : 0
        descriptors.set(name, Math.max(descriptors.get(name) ?? 0, open))
        if (!first.has(name)) first.set(name, now)
        growth.set(name, Math.max(growth.get(name) ?? 0, now - (first.get(name) as number)))
      }
    }
    sample()
    const timer = setInterval(sample, 20).unref()
    return { growth, descriptors, stop: () => clearInterval(timer) }
  }

  async stop(): Promise<void> {
    await Promise.all([...this.#daemons.values()].map(one => one.stop()))
  }

  #run(name: string, verb: 'node' | 'satellite', config: string, id: number, ...more: readonly string[]): void {
    const state = filesIn(this.#folder).state(name)
    const flags = bystanders.names.includes(name) ? [heapLimit, bystanders.flag] : [heapLimit]
    const command = [process.execPath, ...flags, mainProgram, ...daemonArgs(verb, config, id, state), ...more]
    this.#daemons.set(name, new Daemon().run(inNamespace(this.#namespace, ...command), `${state}.log`))
  }

  async #ask<T>(name: string, request: { readonly do: string; readonly [field: string]: unknown }): Promise<T> {
    return (await ask(controlPath(filesIn(this.#folder).state(name)), request, 30_000)) as T
  }

  async #until(what: string, holds: () => Promise<boolean>): Promise<void> {
    if (!(await until(() => holds().catch(() => false), timeoutMs, 200)))
      throw new Error(`timed out waiting until ${what}`)
  }
}

function privateMb(daemon: Daemon): number {
  const status = daemon.up() ? readFileSync(`/proc/${daemon.pid()}/status`, 'utf8') : ''
  const kibibytes = [...status.matchAll(/^Rss(?:Anon|File):\s*(\d+)/gm)].reduce((sum, [, one]) => sum + Number(one), 0)
  return (kibibytes * 1024) / 1e6
}

/** No agent runs: the cost of a request depends on the number of resources, not on their state. */
function cib(): string {
  const options = { 'stonith-enabled': false, 'enable-startup-probes': false, 'stop-all-resources': true }
  const pairs = Object.entries(options).map(([name, value]) => `<nvpair id="${name}" name="${name}" value="${value}"/>`)
  const primitives = Array.from(
    { length: resources },
    (_, i) => `<primitive id="r${i}" class="ocf" provider="muster" type="Trial">
  <instance_attributes id="r${i}-p"><nvpair id="r${i}-delay" name="delay" value="0"/></instance_attributes>
  <operations><op id="r${i}-monitor" name="monitor" interval="10s"/></operations></primitive>`,
  )
  return `<cib><configuration><crm_config><cluster_property_set id="options">${pairs.join('')}</cluster_property_set></crm_config>
<resources>${primitives.join('\n')}</resources></configuration></cib>`
}

function corosyncConf(key: string): string {
  const token = Number(process.env.MUSTER_TOKEN ?? 3000)
  const crypto = { crypto_cipher: 'aes256', crypto_hash: 'sha256', keyfile: key }
  const listed = section('satellite', { nodeid: satellite.id, addr: satellite.address, parents: 1 })
  return confText({
    totem: { transport: 'udpu', token, token_coefficient: 0, ...crypto },
    more: [section('satellites', { port: ports.satellite }, listed)],
    nodes: nodes.map(id => ({ nodeid: id, name: `n${id}`, ring0_addr: `127.0.1.${id}` })),
  })
}

function boothConf(key: string): string {
  return `port = ${ports.booth}\nauthfile = ${key}\nsite = ${members[0]}\nsite = ${members[1]}\narbitrator = ${members[2]}
ticket = shop\nexpire = 10\ntimeout = 1\nretries = 3\nacquire-after = 1\n`
}
