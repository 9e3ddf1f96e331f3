import { randomBytes } from 'node:crypto'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import type { Model } from '../../src/formats/knet/compression.ts'
import type { Crypto } from '../../src/formats/knet/crypto.ts'
import { confText } from '../../src/formats/print-conf.ts'
import { until } from '../../src/launch/until.ts'
import { sleep } from '../../src/runtime/host/timer.ts'
import { addressOf, type Bridge } from './bridge.ts'
import type { Host } from './hosts/host.ts'
import { Lab } from './hosts/lab.ts'
import {
  type Member,
  MusterMember,
  type MusterOptions,
  memberSections,
  type QuorumView,
  RealMember,
} from './members.ts'
import { recheckStores, storesFlushed } from './recheck.ts'

/** How long nodes may take to agree after a fault, in milliseconds. */
const timeoutMs = 25_000

/** The quorum settings of corosync.conf: the lines of the section `quorum`, and `quorum_votes` by node. */
export interface Setup {
  readonly quorum?: readonly string[]
  readonly votes?: ReadonlyMap<number, number>
  /** The nodes of the nodelist, if it does not have all. */
  readonly listed?: readonly number[]
}
export interface RingOptions extends Setup, Partial<Omit<MusterOptions, 'views'>> {
  /** The token timeout in milliseconds. */
  readonly token?: number
  /** The name of a process group with virtual synchrony (`--views`), in which all Muster nodes take part. */
  readonly views?: string
  /** Turns on corosync's debug log. */
  readonly debug?: boolean
  /** Without it the ring uses udpu. */
  readonly knet?: KnetSetup | undefined
}

export interface KnetSetup extends Crypto {
  readonly links?: number
  readonly mode?: 'passive' | 'active' | 'rr'
  readonly compression?: Model
}

export const plain: Crypto = { cipher: 'none', hash: 'none' }
export const encrypted: Crypto = { cipher: 'aes256', hash: 'sha256' }

export function describeTransport(knet: KnetSetup | undefined): string {
  if (!knet) return 'udpu'
  const { cipher, hash, links = 1, mode, compression } = knet
  return ['knet', hash !== 'none' && `${cipher}/${hash}`, links > 1 && `${links} links`, mode, compression]
    .filter(Boolean)
    .join(' ')
}

/** A ring of corosync and Muster nodes on the hosts of a lab, with fault injection. */
export class Ring {
  readonly members: ReadonlyMap<number, Member>
  /** The numbers of the knet links. Each is a subnet of its own. */
  readonly links: readonly number[]
  readonly #lab: Lab
  readonly #conf: string
  readonly #confOf: (setup: Setup) => string
  readonly #keyfile: string
  #knet: KnetSetup | undefined
  #setup: Setup = {}
  #keepsFolder = process.env.MUSTER_KEEP !== undefined
  #partitions: readonly (readonly number[])[]
  /** The number of times that `settled` has queried a node's quorum status. Suites report it as a statistic. */
  looks = 0

  /** Boots a host for each node, and starts no daemon. `real` lists the ids of the nodes that run corosync, and `muster` the others. */
  static async open(real: readonly number[], muster: readonly number[], options: RingOptions = {}): Promise<Ring> {
    const ring = new Ring(real, muster, options)
    for (const { host } of ring.members.values()) {
      await host.boot()
      for (const link of ring.links.slice(1)) await host.shell(`ip addr add ${addressOf(host.id, link)}/24 dev eth0`)
    }
    return ring
  }

  private constructor(real: readonly number[], muster: readonly number[], options: RingOptions) {
    const { token = 600, debug = false, likeCorosync = false, recorded = false, corosyncIpc = false, ...rest } = options
    const { views: group, knet, ...setup } = rest
    const all = [...real, ...muster].sort((a, b) => a - b)
    const folder = mkdtempSync(path.join(os.tmpdir(), 'muster-live-'))
    this.#lab = new Lab(folder, Math.max(...all), { observed: false, release: 12 })
    this.#partitions = [all]
    this.links = Array.from({ length: knet?.links ?? 1 }, (_, link) => link)
    this.#conf = path.join(folder, 'corosync.conf')
    this.#keyfile = path.join(folder, 'authkey')
    this.#knet = knet
    if (knet) this.#newKey()
    this.#confOf = one =>
      confOf(one.listed ?? all, this.links, this.#keyfile, { token, debug, ...one, knet: this.#knet })
    this.configure(setup)
    const hostOf = (node: number): Host => this.#lab.hosts[node - 1] as Host
    const ours = {
      likeCorosync,
      recorded,
      corosyncIpc,
      ...(group !== undefined && { views: { group, nodes: muster } }),
    }
    const members = [
      ...real.map(node => new RealMember(hostOf(node), this.#conf)),
      ...muster.map(node => new MusterMember(hostOf(node), this.#conf, ours)),
    ]
    this.members = new Map(members.map(one => [one.node, one]))
  }

  /** Rewrites corosync.conf for later starts and reloads, and returns its text. */
  configure(setup: Setup): string {
    this.#setup = setup
    const text = this.#confOf(setup)
    writeFileSync(this.#conf, text)
    return text
  }

  /** Writes a new key, cipher and hash for the next reload, and returns the key. */
  rekey(crypto: Crypto): Uint8Array {
    this.#knet = { ...this.#knet, ...crypto }
    this.configure(this.#setup)
    return this.#newKey()
  }

  #newKey(): Uint8Array {
    const key = randomBytes(256)
    writeFileSync(this.#keyfile, key, { mode: 0o600 })
    return key
  }

  of(node: number): Member {
    return this.members.get(node) as Member
  }
  split(...groups: readonly (readonly number[])[]): void {
    this.#partitions = groups
    this.bridge.split(groups)
  }
  heal(): void {
    this.#partitions = [[...this.members.keys()]]
    this.bridge.heal()
    this.loss(0)
  }
  loss(probability: number): void {
    this.bridge.loseRandomly(probability)
  }
  get bridge(): Bridge {
    return this.#lab.bridge
  }

  /**
   * Waits until the membership of each running node is its partition, and returns the views. Votes are not compared. After the timeout,
   * nodes with another membership are omitted.
   */
  parted(): Promise<ReadonlyMap<number, QuorumView>> {
    const observe = async (): Promise<ReadonlyMap<number, QuorumView>> => {
      const seen = new Map<number, QuorumView>()
      for (const group of this.#partitions)
        for (const node of group) {
          const one = await this.of(node).see()
          const side = group.filter(other => this.of(other).up()).sort((a, b) => a - b)
          if (one?.members.join() === side.join()) seen.set(node, one)
        }
      return seen
    }
    return until(observe, timeoutMs, 100, seen => seen.size === this.#running())
  }

  /** Like `parted`, but also waits until no new ring has formed for `quietMs`. Returns `undefined` after the timeout. */
  stable(quietMs: number): Promise<ReadonlyMap<number, QuorumView> | undefined> {
    const observe = async (): Promise<ReadonlyMap<number, QuorumView> | undefined> => {
      const before = await this.parted()
      await sleep(quietMs)
      const after = await this.parted()
      const same = [...after].every(([node, { ring }]) => before.get(node)?.ring === ring)
      return same && after.size === this.#running() ? after : undefined
    }
    return until(observe, timeoutMs, 0)
  }

  /**
   * Waits until the membership of each running node is its partition, and all nodes of a partition show the same ring and votes. Returns
   * an empty list then, or the differences and the end of each node's log after the timeout. The `paused` nodes count as not running.
   */
  async settled(paused: ReadonlySet<number> = new Set()): Promise<string[]> {
    const found = await until(
      () => this.#differences(paused),
      timeoutMs,
      150,
      all => all.length === 0,
    )
    return found.length === 0 ? found : [...found, ...this.#logTails()]
  }

  #running(): number {
    return [...this.members.values()].filter(one => one.up()).length
  }

  #logTails(): string[] {
    const last = (log: string) => log.trimEnd().split('\n').slice(-3)
    return [...this.members.values()].flatMap(one => last(one.log()).map(line => `node ${one.node} logged: ${line}`))
  }

  async #differences(paused: ReadonlySet<number>): Promise<string[]> {
    const found: string[] = []
    for (const group of this.#partitions) {
      const here = group.filter(node => this.of(node).up() && !paused.has(node)).sort((a, b) => a - b)
      const seen: (QuorumView | undefined)[] = []
      for (const node of here) seen.push(await this.of(node).see())
      this.looks += here.length
      const first = seen[0]
      for (const [i, one] of seen.entries()) {
        const name = `${this.of(here[i] as number).real ? 'corosync' : 'muster'} ${here[i]}`
        if (!one) found.push(`${name} does not answer`)
        else if (one.members.join() !== here.join()) found.push(`${name} sees ${one.members}, up are ${here}`)
        else if (first && text(one) !== text(first))
          found.push(`${name} shows ${text(one)}, node ${here[0]} ${text(first)}`)
      }
    }
    return found
  }

  /** Lists the `expected` nodes that are not running, and the errors in all logs. */
  complaints(expected: ReadonlySet<number>): string[] {
    return [...this.members.values()].flatMap(one => [
      ...(expected.has(one.node) && !one.up() ? [`node ${one.node} died`] : []),
      ...one.complaints().map(line => `node ${one.node}: ${line}`),
    ])
  }

  async close(): Promise<void> {
    await this.#killAll()
    await this.#lab.close()
    if (!this.#keepsFolder) rmSync(this.#lab.folder, { recursive: true, force: true })
    else process.stderr.write(`kept ${this.#lab.folder}\n`)
  }

  /** Ends the daemons, checks the traces of those of Muster, and returns the failures. After a failure, `close` keeps the folder. */
  async recheck(): Promise<string[]> {
    if ([...this.members.values()].every(one => one.real || one.log() === '')) return []
    await storesFlushed()
    await this.#killAll()
    const failures = await recheckStores([this.#lab.folder])
    this.#keepsFolder ||= failures.length > 0
    return failures
  }

  async #killAll(): Promise<void> {
    await Promise.all([...this.members.values()].map(one => one.stop()))
  }
}

function text({ ring, quorate, expected, total, quorum }: QuorumView): string {
  return `ring ${ring}, ${quorate ? 'quorate' : 'not quorate'}, ${total} of ${expected} votes, quorum ${quorum}`
}

function confOf(
  ids: readonly number[],
  links: readonly number[],
  keyfile: string,
  { knet, token, debug, quorum = [], votes }: RingOptions,
): string {
  const { cipher, hash } = knet ?? plain
  const totem = {
    cluster_name: 'muster',
    transport: knet ? 'knet' : 'udpu',
    crypto_cipher: cipher,
    crypto_hash: hash,
    keyfile: knet && keyfile,
    link_mode: knet?.mode,
    knet_compression_model: knet?.compression,
    token,
    token_coefficient: 0,
  }
  const nodes = ids.map(id => ({
    ...Object.fromEntries(links.map(link => [`ring${link}_addr`, addressOf(id, link)])),
    name: `op${id}`,
    nodeid: id,
    quorum_votes: votes?.get(id),
  }))
  return confText({
    totem,
    nodes,
    inQuorum: quorum,
    more: memberSections({ debug: debug ? 'on' : 'off', timestamp: 'hires' }),
  })
}
