import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { addNamespace, bringUp, ip, removeNamespace, runIn } from './namespaces.ts'

/**
 * One network namespace per node, connected through a router namespace that can drop packets. No packet leaves them. Needs root.
 */
export class Network {
  /** The link numbers. Each link is a separate IP network through the same router. */
  readonly links: readonly number[]
  readonly #router: string = addNamespace()
  readonly #nodes: readonly number[]

  constructor(nodes: readonly number[], links = 1) {
    this.links = Array.from({ length: links }, (_, link) => link)
    this.#nodes = nodes
    runIn(this.#router, 'sysctl', '-qw', 'net.ipv4.ip_forward=1')
    for (const node of nodes) {
      addNamespace(this.of(node))
      for (const link of this.links) this.#connect(node, link)
    }
    for (const chain of ['CUT', 'LOSS']) {
      this.#tables('-N', chain)
      this.#tables('-A', 'FORWARD', '-j', chain)
    }
  }

  /** The namespace of a node. */
  of(node: number): string {
    return `${this.#router}-${node}`
  }
  address(node: number, link = 0): string {
    return `${net(link)}.${node}.2`
  }

  /** Partitions the network atomically, so that only nodes of the same group reach each other. */
  split(groups: readonly (readonly number[])[]): void {
    const apart = groups.flatMap((one, a) =>
      groups.flatMap((other, b) => (a === b ? [] : one.map(from => [from, other] as const))),
    )
    this.#cut(apart.flatMap(([from, others]) => others.map(to => [from, to] as const)))
  }
  /** Atomically cuts the connection within each pair, and restores all others. */
  part(pairs: readonly (readonly [number, number])[]): void {
    this.#cut(pairs.flatMap(([a, b]) => [[a, b] as const, [b, a] as const]))
  }
  /** No node reaches another over this link. */
  cutLink(link: number): void {
    this.#cut(
      this.#nodes.flatMap(from => this.#nodes.map(to => [from, to] as const)),
      [link],
    )
  }
  /** Removes all cuts. The rules of `loss`, `drop` and `once` remain. */
  heal(): void {
    this.#cut([])
  }
  /** Drops each packet with this probability. */
  loss(probability: number): void {
    this.#tables('-F', 'LOSS')
    if (probability > 0)
      this.#tables(
        ...['-A', 'LOSS', '-m', 'statistic', '--mode', 'random', '--probability', String(probability), '-j', 'DROP'],
      )
  }

  /** Drops the packets from one node to another that match these iptables arguments, until the next call of `loss`. */
  drop(from: number, to: number, ...filter: readonly string[]): void {
    this.#tables('-A', 'LOSS', '-s', this.address(from), '-d', this.address(to), ...filter, '-j', 'DROP')
  }
  /** Like `drop`, but lets the first matching packet through. */
  once(from: number, to: number, ...filter: readonly string[]): void {
    const rule = ['-A', 'LOSS', '-s', this.address(from), '-d', this.address(to), ...filter]
    this.#tables(...rule, '-m', 'recent', '--name', 'once', '--rcheck', '-j', 'DROP')
    this.#tables(...rule, '-m', 'recent', '--name', 'once', '--set')
  }
  /** Returns how many packets a node has sent on link 0. */
  sent(node: number): number {
    const counter = '/sys/class/net/eth0/statistics/tx_packets'
    return Number(runIn(this.of(node), 'cat', counter))
  }
  /** Captures this many packets that match a tcpdump filter at the router's port of a node, on link 0. Returns a pcap file. */
  capture(node: number, filter: string, packets: number, ...options: readonly string[]): Uint8Array {
    return execFileSync('ip', [...this.#tcpdump(node), ...options, '-c', String(packets), '-w', '-', filter], {
      timeout: 5000,
      stdio: ['ignore', 'pipe', 'ignore'],
    })
  }
  /** Resolves once tcpdump listens. `seen` resolves at the first packet that matches the filter, or at the timeout. */
  async watch(node: number, filter: string, timeoutMs: number): Promise<{ readonly seen: Promise<void> }> {
    const child = spawn('ip', [...this.#tcpdump(node), '-c', '1', '-w', '/dev/null', filter], {
      timeout: timeoutMs,
      stdio: ['ignore', 'ignore', 'pipe'],
    })
    const seen = once(child, 'exit').then(() => undefined)
    await once(child.stderr, 'data')
    return { seen }
  }
  #tcpdump(node: number): string[] {
    return ['netns', 'exec', this.#router, 'tcpdump', '-Z', 'root', '-n', '-U', '-i', `p${node}l0`]
  }

  remove(): void {
    for (const name of [this.#router, ...this.#nodes.map(node => this.of(node))]) removeNamespace(name)
  }

  #connect(node: number, link: number): void {
    const [own, card, port, router] = [this.of(node), `eth${link}`, `p${node}l${link}`, this.#router]
    const gateway = `${net(link)}.${node}.1`
    ip('link', 'add', card, 'netns', own, 'type', 'veth', 'peer', 'name', port, 'netns', router)
    bringUp(own, card, this.address(node, link))
    bringUp(router, port, gateway)
    ip('-n', own, 'route', 'add', link === 0 ? 'default' : `${net(link)}.0.0/16`, 'via', gateway)
  }

  /** Replaces all cuts atomically. */
  #cut(pairs: readonly (readonly [number, number])[], links = this.links): void {
    const rules = links.flatMap(link =>
      pairs.map(([from, to]) => `-A CUT -s ${this.address(from, link)} -d ${this.address(to, link)} -j DROP`),
    )
    const input = ['*filter', '-F CUT', ...rules, 'COMMIT', ''].join('\n')
    execFileSync('ip', ['netns', 'exec', this.#router, 'iptables-restore', '-n'], {
      input,
      stdio: ['pipe', 'ignore', 'pipe'],
    })
  }
  #tables(...args: readonly string[]): void {
    runIn(this.#router, 'iptables', ...args)
  }
}

const net = (link: number) => `10.${98 - link}`
