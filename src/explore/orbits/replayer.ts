import type { Named } from '../../core/machine.ts'
import type { Node } from '../../core/stack.ts'
import type { Value } from '../../core/value.ts'
import { initialBudgets } from '../state/budgets.ts'
import type { Locals, Outcome } from '../state/locals.ts'
import type { Parts } from '../state/parts.ts'
import type { OpenRing } from '../state/surroundings.ts'
import { full, type Mode, over, own } from '../state/views/modes.ts'
import {
  defaultOrder,
  halted,
  interruptedText,
  isTurn,
  openText,
  orderText,
  type RingOrder,
  sendersIn,
  turn,
} from '../state/views/order-text.ts'
import { delivered, installed, turnOf, type ViewShapes } from '../state/views/view-inputs.ts'
import { type ActionKind, actionKinds } from '../world/actions.ts'
import { crashed } from '../world/successor.ts'
import type { RingEvent } from './counter-updates.ts'
import type { Action } from './orbit.ts'

/** An action that refers to each node by an index that is fixed for the whole trace. */
export interface ConcreteAction extends Omit<Action, 'blocksOf'> {
  readonly blocks?: readonly number[]
}

/** An open ring: its members, and for each whether it has installed the view (`there`). */
type InstalledRing = Pick<OpenRing, 'members' | 'there'>

/** Executes actions on concrete nodes, without any reduction. */
export class Replayer {
  state: Int32Array
  /** Stays true while every completed ring has left the queues of its members empty. */
  allDelivered = true
  /** The node that is taking a step, or took the last one. */
  node = 0
  readonly #parts: Parts
  /** The tables to which the timer inputs of the actions refer. */
  readonly #inputSource: Parts
  readonly #firstOfRole: (node: number) => number
  #breach: string | undefined
  #blocks: readonly number[]
  /** The undelivered messages of each node, oldest first. */
  #queues: (readonly Value[])[]
  #open: readonly InstalledRing[] = []

  constructor(parts: Parts, firstOfRole: (node: number) => number, inputSource = parts) {
    this.#parts = parts
    this.#inputSource = inputSource
    this.#firstOfRole = firstOfRole
    this.state = new Int32Array(parts.width)
    for (const [i, local] of parts.locals.entries()) this.state[i] = local.down()
    this.#queues = parts.locals.map(() => [])
    this.#blocks = parts.locals.map(() => 0)
    this.#storeSurroundings()
  }

  /** Executes the start of all nodes and their first ring, unless they start down. Returns a runtime error if one occurs. */
  begin(events: readonly RingEvent[]): string | undefined {
    if (this.#parts.model.world.faults.restarts > 0) return undefined
    for (const node of this.#parts.locals.keys()) this.#take(node, this.#parts.start[node] as number)
    for (const event of events) this.#playSimplest(event)
    return this.#breach
  }

  /** Executes an action. Returns its `arg` as `Taken` defines it, and in `why` the descriptions of its ring events. */
  play({ kind, node, arg, blocks, events }: ConcreteAction): { arg: number; why: readonly string[]; breach?: string } {
    const parts = this.#parts
    const local = parts.locals[node] as Locals
    this.#breach = undefined
    let input = arg
    const interruptions = events.filter(event => event.kind === 'interrupted').map(one => this.#interrupt(one))
    const actionKind = actionKinds[kind] as ActionKind
    switch (actionKind) {
      case 'timer': {
        const source = this.#inputSource.locals[this.#firstOfRole(node)] as Locals
        input = local.input(source.inputs.at(arg))
        this.#enqueue(node, this.#take(node, input))
        break
      }
      case 'operator':
        this.#enqueue(node, this.#take(node, (parts.operated[node] as readonly number[])[arg] as number))
        break
      case 'crash':
      case 'leave':
      case 'reboot':
        this.state[node] = local.crashed(this.state[node] as number)
        this.#queues[node] = []
        this.#notifyMonitors(node, crashed)
        if (actionKind === 'reboot') this.#take(node, parts.start[node] as number)
        break
      case 'restart':
        this.#take(node, parts.start[node] as number)
        break
      case 'complete':
        input = this.#openByLowest().findIndex(one => one.members.includes(node))
        break
      default:
        this.#blocks = blocks ?? []
    }
    const why = events.filter(event => event.kind !== 'interrupted').map(one => this.#playEvent(one))
    this.#storeSurroundings()
    return {
      arg: input,
      why: [...interruptions, ...why].flatMap(one => one ?? []),
      ...(this.#breach !== undefined && { breach: this.#breach }),
    }
  }

  #playEvent(event: RingEvent): string | undefined {
    if (event.kind === 'opened') return this.#playOpened(event)
    const order = this.#playSimplest(event)
    this.allDelivered &&= event.members.every(member => this.#queues[member]?.length === 0)
    this.#open = this.#open.filter(ring => !ring.members.some(member => event.members.includes(member)))
    return orderText(order, node => this.#id(node))
  }

  /**
   * Executes a ring event, and returns the simplest order that reaches the same state. It tries the order of ids, then
   * the given deliveries with all turns first, and falls back to the given order.
   */
  #playSimplest(event: RingEvent): RingOrder {
    const [before, queues] = [this.state.slice(), [...this.#queues]]
    const reset = () => {
      this.state = before.slice()
      this.#queues = [...queues]
    }
    this.#deliverInOrder(event)
    if (this.#breach !== undefined) return event.order
    const [wanted, wantedQueues] = [this.state, this.#queues]
    for (const order of [defaultOrder(event.order), [...event.order.filter(isTurn), ...sendersIn(event.order)]]) {
      reset()
      const isFeasible = this.#deliverInOrder({ ...event, order })
      if (isFeasible && this.#breach === undefined && wanted.every((one, i) => one === this.state[i])) return order
      this.#breach = undefined
    }
    this.state = wanted
    this.#queues = wantedQueues
    return event.order
  }

  /**
   * Installs the view if the ring is new, and executes its turns and deliveries in the event's order. Returns false if
   * the order is infeasible, because it delivers a message that has not been sent yet.
   */
  #deliverInOrder({ kind, members, order }: RingEvent): boolean {
    const { views } = this.#parts.model.world
    if (!views) return true
    if (kind === 'formed') this.#install(views, members, members)
    for (const entry of order) {
      if (this.#breach !== undefined) return true
      if (isTurn(entry)) this.#takeTurn(views, turn(entry))
      else if (!this.#deliver(views, entry, members)) return false
    }
    return true
  }

  #playOpened({ members, absent = [] }: RingEvent): string {
    const { views } = this.#parts.model.world
    const there = members.map(member => !absent.includes(member))
    if (views)
      this.#install(
        views,
        members,
        members.filter((_, i) => there[i]),
      )
    this.#open = [...this.#open, { members, there }]
    return openText(members, absent, node => this.#id(node))
  }

  /** Replays an interrupted ring. Each component receives all messages (`full`), then only its members' (`own`), then none (`over`). */
  #interrupt({ members, order, components = [] }: RingEvent): string {
    const { views } = this.#parts.model.world
    const componentOf = (node: number) => components.findIndex(one => one.includes(node))
    const modes: Mode[] = components.map(() => full)
    for (const entry of order) {
      if (this.#breach !== undefined || !views) break
      if (isTurn(entry)) this.#takeTurn(views, turn(entry))
      else if (halted(entry) >= 0) {
        const component = componentOf(halted(entry))
        modes[component] = Math.min(over, (modes[component] as number) + 1) as Mode
      } else {
        const receives = (to: number) => {
          const mode = modes[componentOf(to)]
          return mode === full || (mode === own && componentOf(to) === componentOf(entry))
        }
        this.#deliver(views, entry, members.filter(receives))
      }
    }
    for (const member of members) if (componentOf(member) < 0) this.#queues[member] = []
    this.#open = this.#open.filter(ring => !ring.members.some(member => members.includes(member)))
    return interruptedText(members, order, node => this.#id(node))
  }

  #install(views: ViewShapes, members: readonly number[], there: readonly number[]): void {
    const ids = members.map(node => this.#id(node))
    for (const node of there) this.#enqueue(node, this.#signal(node, installed(views.installed, ids)))
  }

  #takeTurn(views: ViewShapes, node: number): void {
    const signal = turnOf(views, this.#node(node))
    if (signal) this.#enqueue(node, this.#signal(node, signal))
  }

  /** Delivers the oldest message of `from`. Returns false if its queue is empty. */
  #deliver(views: ViewShapes, from: number, to: readonly number[]): boolean {
    const [payload, ...rest] = this.#queues[from] as readonly Value[]
    if (payload === undefined) return false
    this.#queues[from] = rest
    for (const node of to) this.#enqueue(node, this.#signal(node, delivered(views.deliver, payload, this.#id(from))))
    return true
  }

  #enqueue(node: number, { signals }: Outcome): void {
    const sent = this.#parts.orders?.said(signals) ?? []
    if (sent.length > 0) this.#queues[node] = [...(this.#queues[node] as readonly Value[]), ...sent]
  }

  #signal(node: number, signal: Named): Outcome {
    return this.#take(node, (this.#parts.locals[node] as Locals).input({ input: { kind: 'signal', signal } }))
  }

  #take(node: number, input: number): Outcome {
    this.node = node
    const outcome = (this.#parts.locals[node] as Locals).take(this.state[node] as number, input)
    this.#breach ??= outcome.breach
    this.state[node] = outcome.next
    this.#notifyMonitors(node, outcome.emitted)
    return outcome
  }

  #notifyMonitors(node: number, signals: readonly Named[]): void {
    const { monitors, monitorAt } = this.#parts
    if (monitors.some && signals.length > 0)
      this.state[monitorAt] = monitors.hear(this.state[monitorAt] as number, this.#id(node), signals)
  }

  #openByLowest(): readonly InstalledRing[] {
    return [...this.#open].sort(({ members: [a = 0] }, { members: [b = 0] }) => a - b)
  }

  /** Writes the blocks and the open rings into the state. The replay does not track budgets. */
  #storeSurroundings(): void {
    const { world, surroundingsAt, model } = this.#parts
    const { views } = model.world
    const open = this.#openByLowest().map(({ members, there }) => ({
      members,
      there,
      pending: members.map(member => this.#queues[member] as readonly Value[]),
      mute: members.map((member, i) => there[i] === true && !!views && turnOf(views, this.#node(member)) !== undefined),
    }))
    this.state[surroundingsAt] = world.id({
      blocks: this.#blocks,
      cuts: [],
      left: initialBudgets(model.world),
      paused: [],
      done: 0,
      open,
    })
  }

  #node(node: number): Node {
    return (this.#parts.locals[node] as Locals).node
  }

  #id(node: number): number {
    return this.#parts.model.nodes[node]?.self ?? node + 1
  }
}
