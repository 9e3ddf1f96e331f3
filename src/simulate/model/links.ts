import type { Named, NodeId } from '../../core/machine.ts'
import type { ClosedModel } from '../../explore/model/closed.ts'
import { keepsOrder } from '../../lang/typed.ts'
import { signalOf } from '../../runtime/host/signals.ts'
import { linkOf, type Transmission } from '../fault.ts'
import type { Sim } from '../sim.ts'
import type { InFlight } from '../sim-net.ts'
import type { FaultSource } from './source.ts'
import { latencyOf } from './timing.ts'

/** One direction between two nodes. */
interface Link {
  readonly from: NodeId
  readonly to: NodeId
  /** The messages in flight, oldest first. */
  readonly flying: Set<InFlight>
  /** Datagrams that were in flight when the link went down. */
  readonly held: Named[]
  /** The arrival time of the last message on a connection. */
  last: number
  open: boolean
}

/** The `links` of a model's world, with the same semantics as in a search. All randomness comes from the fault source. */
export class Links {
  readonly #model: ClosedModel
  readonly #sim: Sim
  readonly #messageFault: FaultSource['messageFault']
  readonly #links: readonly (readonly Link[])[]
  readonly #latest = new Map<string, Transmission>()
  /** The messages in flight on all links, oldest first, with the functions that cancel their arrival. */
  readonly #recalls = new Map<InFlight, () => void>()
  readonly #stream: boolean
  readonly #holds: boolean
  readonly #usual: number

  /** With a fixed `latency`, a message that cannot arrive after that time is lost. */
  constructor(model: ClosedModel, sim: Sim, messageFault: FaultSource['messageFault'], latency?: number) {
    this.#model = model
    this.#sim = sim
    this.#messageFault = messageFault
    this.#stream = model.world.transport === 'stream'
    this.#usual = latency ?? latencyOf(model).usual
    this.#holds = latency === undefined && !model.delay && !model.world.running
    this.#links = model.nodes.map(({ self: from }) =>
      model.nodes.map(({ self: to }) => ({ from, to, flying: new Set(), held: [], last: 0, open: true })),
    )
  }

  send(from: NodeId, to: NodeId, message: Named): void {
    const link = this.#links[from - 1]?.[to - 1]
    if (!link?.open) return
    // A node's messages to itself never touch the network.
    const messageFault = from === to ? undefined : this.#messageFault(this.#transmission(link, message.kind))
    if (messageFault?.kind === 'lose') return
    if (messageFault?.kind !== 'delay') this.#launch(link, message, this.#usual)
    if (messageFault) this.#launch(link, message, messageFault.ms)
  }

  get inFlight(): ReadonlyMap<InFlight, unknown> {
    return this.#recalls
  }

  /** Lets a message in flight arrive now. */
  deliver(one: InFlight): void {
    this.lose(one)
    const link = this.#linkOf(one)
    if (link.open) this.#sim.deliver(one.from, one.to, one.message)
    else if (this.#holds) link.held.push(one.message)
  }

  lose(one: InFlight): void {
    this.#recalls.get(one)?.()
    this.#recalls.delete(one)
    this.#linkOf(one).flying.delete(one)
  }

  /** The message that has to arrive before this one, if the links keep the order. */
  aheadOf(one: InFlight): InFlight | undefined {
    const [first] = this.#linkOf(one).flying
    return keepsOrder(this.#model.world.transport) && first !== one ? first : undefined
  }

  #linkOf({ from, to }: InFlight): Link {
    return this.#links[from - 1]?.[to - 1] as Link
  }

  /** A node went down. Datagrams to it survive a reboot; what it had sent still arrives. */
  down(node: NodeId, rebooting: boolean): void {
    for (const link of this.#links.flat()) {
      if (link.to === node && (this.#stream || !rebooting || link.from === node)) this.#empty(link)
      else if (link.from === node && link.open) this.#notify(link)
    }
  }

  /** To be called after the connectivity has changed. */
  reconnected(): void {
    const { reaches } = this.#sim.reach
    for (const link of this.#links.flat()) {
      const was = link.open
      link.open = reaches(link.from, link.to) && (!this.#stream || reaches(link.to, link.from))
      if (link.open) for (const message of link.held.splice(0)) this.#launch(link, message, this.#usual)
      else if (was && this.#stream) {
        this.#empty(link)
        if (this.#sim.up(link.from)) this.#notify(link)
      }
    }
  }

  #transmission({ from, to }: Link, message: string): Transmission {
    const at = this.#sim.clock.now()
    const name = linkOf({ from, to, message })
    const before = this.#latest.get(name)
    const transmission = { at, from, to, message, nth: before?.at === at ? before.nth + 1 : 0 }
    this.#latest.set(name, transmission)
    return transmission
  }

  #launch(link: Link, message: Named, ms: number): void {
    const one = { from: link.from, to: link.to, message }
    this.#recalls.set(
      one,
      this.#sim.clock.at(this.#arrival(link, ms), () => this.deliver(one)),
    )
    link.flying.add(one)
  }

  #notify(link: Link): void {
    const { notice } = this.#model.world
    if (notice && this.#sim.up(link.to))
      this.#sim.at(link.to, this.#arrival(link, this.#usual), () =>
        this.#sim.notify(link.from, link.to, signalOf(notice, [link.from])),
      )
  }

  #arrival(link: Link, ms: number): number {
    link.last = Math.max(keepsOrder(this.#model.world.transport) ? link.last : 0, this.#sim.clock.now() + ms)
    return link.last
  }

  #empty(link: Link): void {
    for (const one of link.flying) this.lose(one)
    link.held.length = 0
    this.#sim.dropDeferred(link.from, link.to)
  }
}
