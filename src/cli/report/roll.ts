import { shortLine, type Unreached } from '../../formats/input/muster-report.ts'
import { nodesIn, type Peer } from './peers.ts'
import type { Fetched } from './remote.ts'

export type Answer = Fetched | Unreached

const maxLeftOut = 256

/** Follows which machine has answered for which node, so that none is left out in silence. */
export class Roll {
  /** By machine, the node that it is. */
  readonly #nodes = new Map<string, string>()
  /** The names and addresses that were asked, or that have answered. */
  readonly #known: Set<string>
  /** The nodes in the files of the machines that have answered, each with the first such machine. */
  readonly #listed = new Map<string, { readonly node: Peer; readonly by: string }>()

  constructor(self: string, peers: readonly Peer[]) {
    this.#known = new Set([self, ...peers.flatMap(one => [one.name, one.address])])
  }

  /** Returns the other node that this machine already is, if there is one. */
  claim({ name, address, isNode }: Peer, machine: string): string | undefined {
    this.#known.add(name).add(address)
    if (isNode && !this.#nodes.has(machine)) this.#nodes.set(machine, name)
    return isNode && this.#nodes.get(machine) !== name ? this.#nodes.get(machine) : undefined
  }

  /** If the name of a node has led to the machine of another, its address is tried. */
  async confirm(peer: Peer, first: Answer, fetch: (peer: Peer) => Promise<Answer>): Promise<Answer> {
    if ('why' in first) return first
    const other = this.claim(peer, first.machine)
    if (other === undefined) return this.#noted(first)
    const second = peer.address === peer.name ? first : await fetch({ ...peer, name: peer.address })
    if (!('why' in second) && this.claim(peer, second.machine) === undefined)
      return this.#noted({ ...second, name: peer.name })
    return { name: shortLine(peer.name), why: shortLine(`its name leads to the machine of ${other}`) }
  }

  /** The nodes of other sites, of which only the machine of the ticket member is asked. */
  leftOut(): Unreached[] {
    return [...this.#listed.values()]
      .filter(({ node }) => !this.#known.has(node.name) && !this.#known.has(node.address))
      .slice(0, maxLeftOut)
      .map(({ node, by }) => ({
        name: shortLine(node.name),
        why: shortLine(`only ${by} lists it: name all machines with --node`),
      }))
  }

  #noted(answer: Fetched): Fetched {
    this.#known.add(answer.ownName)
    for (const node of nodesIn(answer.config))
      if (!this.#listed.has(node.name)) this.#listed.set(node.name, { node, by: answer.name })
    return answer
  }
}
