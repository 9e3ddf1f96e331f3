/*
 * The state vector of the reference model checker. As in SPIN's collapse compression, each part of a global state is interned, and the
 * state is a vector of the ids: one local state per node (`locals`), one inbox per node if the world has links (`inbox`), the monitors
 * (`monitors`), and the network with the fault budgets (`surroundings`). Operations on parts are cached by id.
 *
 * A node is an index from 0; its id is the index plus 1. A `Breach` is a runtime error in the spec.
 */

import type { NodeId } from '../../core/machine.ts'
import { Memo } from '../../core/memo.ts'
import { isLive } from '../../lang/temporal.ts'
import type { ClosedModel } from '../model/closed.ts'
import { firstTimerBudget } from './budgets.ts'
import { Clock } from './clock.ts'
import { Inboxes, type Transport } from './inbox.ts'
import { Locals } from './locals.ts'
import { Monitors } from './monitors.ts'
import type { Sites } from './sites.ts'
import { World } from './surroundings.ts'
import { TimerSets } from './timer-sets.ts'
import { RingOrders } from './views/ring-orders.ts'
import { ViewInputs } from './views/view-inputs.ts'
import { ViewRounds } from './views/view-rounds.ts'

export { type Budget, budgetIndex, budgets } from './budgets.ts'

/** The interning tables for the parts of a state, and the offset of each part in the state vector. */
export class Parts {
  readonly model: ClosedModel
  readonly n: number
  readonly locals: readonly Locals[]
  /** Empty in worlds without links. */
  readonly inboxes: readonly Inboxes[]
  readonly world: World
  readonly monitors: Monitors
  /** Set in a world of `views`, which abstracts the membership protocol. */
  readonly rounds: ViewRounds | undefined
  /** Set if multicasts may be delivered in any order, or membership changes may be interrupted. */
  readonly orders: RingOrders | undefined
  /** Whether there can be several initial states: with `initially`, or if the first ring is delivered in any order. */
  readonly mayHaveRoot: boolean
  readonly inboxAt: number
  readonly monitorAt: number
  readonly surroundingsAt: number
  readonly width: number
  /** By node, the input id of `start`. */
  readonly start: readonly number[]
  /** Timed clocks only. */
  readonly clock: Clock | undefined
  /** Set in a model with liveness. */
  readonly timers: TimerSets | undefined
  /** By action of the schedule, its input id at its node, or -1 if it is not an input. */
  readonly scheduled: readonly number[]
  readonly operated: readonly (readonly number[])[]
  /** The names of messages that were sent in a world without links. */
  readonly unheard = new Set<string>()
  /** Called periodically while a state is expanded. It may throw to end the search. `reached` names a limit of the expansion itself. */
  pulse: (reached?: string) => void = () => {}
  /** Whether only faults are enabled in a state. The `Space` that owns these parts sets it. */
  stuck: (state: Int32Array) => boolean = () => false
  readonly #memo = new Memo(256)

  constructor(model: ClosedModel, sites: Sites) {
    this.model = model
    this.n = model.nodes.length
    const { transport, clocks, gone } = model.world
    this.clock = clocks && new Clock(clocks)
    this.timers = model.properties.some(isLive) ? new TimerSets() : undefined
    this.locals = model.nodes.map(node => {
      const watch = (machine: number, site: number, held?: boolean, value?: unknown) =>
        sites(node.stack.machines[machine]?.name ?? '', site, held, value)
      return new Locals(
        node,
        watch,
        (to, message) => this.#post(to, message),
        this.#memo,
        this.clock,
        gone?.name,
        this.timers,
      )
    })
    const links = transport !== 'views' && transport !== 'none'
    this.inboxes = links ? this.locals.map(local => new Inboxes(transport as Transport, local, model.delay)) : []
    this.world = new World(this.n, transport === 'stream', firstTimerBudget(model.world))
    this.monitors = new Monitors(model, sites)
    const { views } = model.world
    const inputs = transport === 'views' && views ? new ViewInputs(views, this.locals) : undefined
    this.rounds = inputs && new ViewRounds(inputs, this.locals, this.monitors)
    const ordered = !views?.anyOrder && model.world.faults.abandoned === 0
    this.orders =
      inputs && !ordered
        ? new RingOrders(inputs, this.locals, model.monitors.length > 0, reached => this.pulse(reached))
        : undefined
    // `begins` follows one schedule, and with `restarts` all nodes are down at first.
    const firstRing = this.orders !== undefined && model.world.faults.restarts === 0 && !model.begins
    this.mayHaveRoot = model.initial !== undefined || firstRing
    this.inboxAt = this.n
    this.monitorAt = this.n + this.inboxes.length
    this.surroundingsAt = this.monitorAt + 1
    this.width = this.surroundingsAt + 1
    this.start = this.locals.map(local => local.input({ input: { kind: 'start' } }))
    this.scheduled = model.schedule.map(act =>
      act.kind === 'run' ? (this.locals[act.node] as Locals).input({ input: act.input }) : -1,
    )
    this.operated = this.locals.map(local => model.operators.map(one => local.input({ input: one.input })))
  }

  /** Where there can be several initial states, they are the successors of a root, which is not a state of the model. */
  isRoot(state: Int32Array): boolean {
    return this.mayHaveRoot && this.world.at(state[this.surroundingsAt] as number).done < 0
  }

  /** The number of distinct values of each part, largest first. It shows which part grows when a search does not end. */
  sizes(): { what: string; size: number }[] {
    const id = (i: number) => this.model.nodes[i]?.self
    return [
      ...this.locals.map((local, i) => ({ what: `states of node ${id(i)}`, size: local.states.size })),
      ...this.inboxes.map((inbox, i) => ({ what: `sets of messages in flight to node ${id(i)}`, size: inbox.size })),
      { what: 'combinations of network state and remaining fault budget', size: this.world.size },
      { what: 'states of the monitors', size: this.monitors.size },
    ].sort((a, b) => b.size - a.size)
  }

  /** Whether an input of the operator has ever had an effect on a node. */
  ran(node: number, operator: number): boolean {
    const local = this.locals[node]
    const input = this.operated[node]?.[operator]
    return local !== undefined && input !== undefined && local.acted(input)
  }

  /** An estimate, since most of the memory is in objects. */
  get bytes(): number {
    const all = [...this.locals, ...this.inboxes]
    return all.reduce((sum, one) => sum + one.bytes, this.monitors.bytes + this.#memo.bytes)
  }

  /** Interns a message at its destination. Returns `undefined` if the model has no such node. */
  #post(to: NodeId, message: Parameters<Locals['message']>[0]): { node: number; input: number } | undefined {
    const node = this.model.nodes.findIndex(one => one.self === to)
    const local = this.locals[node]
    if (local && this.inboxes.length === 0) this.unheard.add(message.message.kind)
    return local && { node, input: local.message(message) }
  }
}
