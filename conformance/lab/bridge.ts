import { addNamespace, bringUp, ip, removeNamespace, runIn } from './namespaces.ts'

/** One Ethernet segment with no route out. Clients run in the bridge's own namespace, so they reach both sides of a partition. */
export class Bridge {
  readonly namespace: string = addNamespace()
  readonly #plugged = new Set<number>()

  constructor() {
    ip('-n', this.namespace, 'link', 'add', 'br0', 'address', macOf(254), 'type', 'bridge')
    bringUp(this.namespace, 'br0', addressOf(254))
    const chains = ['cuts', 'losses'].map(
      name => `add chain bridge lab ${name} { type filter hook forward priority 0; }`,
    )
    this.#nft('add table bridge lab', ...chains)
  }

  /** Connects a new network namespace for a host, and returns its name. */
  plug(id: number): string {
    const own = addNamespace(`${this.namespace}-${id}`)
    this.#plugged.add(id)
    const peer = ['peer', 'name', 'eth0', 'address', macOf(id), 'netns', own]
    ip('-n', this.namespace, 'link', 'add', `p${id}`, 'up', 'master', 'br0', 'type', 'veth', ...peer)
    bringUp(own, 'eth0', addressOf(id))
    return own
  }

  unplug(id: number): void {
    if (!this.#plugged.delete(id)) return
    ip('-n', this.namespace, 'link', 'del', `p${id}`)
    removeNamespace(`${this.namespace}-${id}`)
  }

  /** Drops frames in one direction. */
  drop(from: number, to: number): void {
    this.#nft(`add rule bridge lab cuts iifname p${from} oifname p${to} drop`)
  }
  /** Drops frames between this host and all others. */
  isolate(id: number): void {
    this.#nft(...['iifname', 'oifname'].map(side => `add rule bridge lab cuts ${side} p${id} drop`))
  }
  /** Drops the frames from other hosts to this one that match an nftables expression. */
  dropTo(id: number, match: string): void {
    this.#nft(`add rule bridge lab cuts oifname p${id} ${match} drop`)
  }
  /** Removes all cuts. The losses remain. */
  heal(): void {
    this.#replaceCuts([])
  }

  /** Replaces all cuts at once, so that only hosts of the same group reach each other. */
  split(groups: readonly (readonly number[])[]): void {
    this.part(
      groups.flatMap((one, i) =>
        one.flatMap(a =>
          groups
            .slice(i + 1)
            .flat()
            .map(b => [a, b] as const),
        ),
      ),
    )
  }
  /** Replaces all cuts at once by one within each pair. ARP still passes, so that a later repair takes effect immediately. */
  part(pairs: readonly (readonly [number, number])[]): void {
    const directions = pairs.flatMap(([a, b]) => [`iifname p${a} oifname p${b}`, `iifname p${b} oifname p${a}`])
    this.#replaceCuts(directions.map(one => `${one} ether type ip`))
  }
  /** Replaces all cuts by that of one link between all hosts. */
  cutLink(link: number): void {
    this.#replaceCuts([`ip saddr ${addressOf(0, link)}/24`])
  }

  /** Replaces all losses by that of any IP packet with this probability. */
  loseRandomly(probability: number): void {
    const random = `add rule bridge lab losses ether type ip numgen random mod 10000 lt ${Math.round(probability * 10_000)} drop`
    this.#nft('flush chain bridge lab losses', ...(probability > 0 ? [random] : []))
  }
  /** Loses the packets from one host to another that match an nftables expression. */
  lose(from: number, to: number, match: string): void {
    this.#nft(`add rule bridge lab losses iifname p${from} oifname p${to} ${match} drop`)
  }
  /** Like `lose`, but lets the first such packet through. */
  loseRepeated(from: number, to: number, match: string): void {
    this.lose(from, to, `${match} numgen inc mod 1000000 != 0`)
  }

  remove(): void {
    for (const id of this.#plugged) removeNamespace(`${this.namespace}-${id}`)
    this.#plugged.clear()
    removeNamespace(this.namespace)
  }

  #replaceCuts(matches: readonly string[]): void {
    this.#nft('flush chain bridge lab cuts', ...matches.map(match => `add rule bridge lab cuts ${match} drop`))
  }

  /** Applies the commands atomically. */
  #nft(...commands: readonly string[]): void {
    runIn(this.namespace, 'nft', commands.join('; '))
  }
}

/** Hosts have their node id as the last byte; 100 to 199 are for floating addresses. Link 1 is a second subnet. */
export function addressOf(id: number, link = 0): string {
  return `10.77.${link}.${id}`
}

/** The same after a reboot, so that the ARP caches of peers stay valid. */
function macOf(id: number): string {
  return `02:77:00:00:00:${id.toString(16).padStart(2, '0')}`
}
