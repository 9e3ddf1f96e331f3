import { addNamespace, bringUp, ip, removeNamespace, runIn } from './namespaces.ts'

/**
 * One Ethernet segment with no route out. A floating address needs that: it cannot cross the router of `Network`. Clients
 * run in the bridge's own namespace, so they reach both sides of a partition.
 */
export class Bridge {
  readonly namespace: string = addNamespace()
  readonly #plugged = new Set<number>()

  constructor() {
    ip('-n', this.namespace, 'link', 'add', 'br0', 'address', macOf(254), 'type', 'bridge')
    bringUp(this.namespace, 'br0', addressOf(254))
    this.#nft('add table bridge lab', 'add chain bridge lab cuts { type filter hook forward priority 0; }')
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
  heal(): void {
    this.#nft('flush chain bridge lab cuts')
  }

  remove(): void {
    for (const id of this.#plugged) removeNamespace(`${this.namespace}-${id}`)
    this.#plugged.clear()
    removeNamespace(this.namespace)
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
