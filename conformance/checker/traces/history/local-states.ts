import type { Named, NodeId } from '../../../../src/core/machine.ts'
import { initialState, type NodeState, type NodeStep, nodeStep } from '../../../../src/core/stack.ts'
import { crashed } from '../../../../src/explore/world/successor.ts'
import type { TWorld } from '../../../../src/lang/typed.ts'
import { type History, isStart, type Step, signalsOf } from './history.ts'
import { noSeat, type Seat, seatAfter, unsettled } from './views.ts'

/** A trace does not say when a node died, nor whether a stop is a fault or the end of the run. A reading decides both. */
export interface Reading {
  /** Down from the end of their traces on. The others stay as they were last seen. */
  readonly gone: ReadonlySet<NodeId>
  /** A crash came just before the restart, and not just after the last step. */
  readonly late?: boolean
}

interface Life {
  readonly steps: readonly Step[]
  readonly world?: TWorld
}

/** A node after one of its steps. It knows the next and not the one before, so that the past is freed. */
export class Moment {
  readonly step: Step
  /** Among the steps of its node. */
  readonly at: number
  readonly up: boolean
  readonly state: NodeState
  readonly signals: readonly Named[]
  readonly effects: NodeStep['effects']
  readonly seat: Seat
  readonly #runs: boolean
  readonly #life: Life
  #next: Moment | undefined

  constructor(life: Life, before?: Moment) {
    this.#life = life
    this.at = before ? before.at + 1 : 0
    this.step = life.steps[this.at] as Step
    const { node, act, kept } = this.step
    const fresh = !before || isStart(this.step)
    const from = fresh ? initialState(node, kept) : before.state
    const made = typeof act === 'string' ? undefined : nodeStep(node, from, act.input, { machine: act.machine })
    this.state = made?.state ?? initialState(node, from)
    this.signals = made ? signalsOf(made) : crashed
    this.effects = made?.effects ?? []
    const { views, gone, faults } = life.world ?? {}
    this.seat = views ? seatAfter(fresh ? noSeat : before.seat, this.step, this.signals, views) : noSeat
    this.#runs = made !== undefined && (fresh || before.#runs) && !this.signals.some(one => one.kind === gone?.name)
    // Where nodes boot one by one, a node comes up with its first view.
    this.up = this.#runs && !(views && faults?.restarts && !this.seat.view)
  }

  get next(): Moment | undefined {
    if (this.at + 1 < this.#life.steps.length) this.#next ??= new Moment(this.#life, this)
    return this.#next
  }
}

/** Nodes whose traces end in a view that the others have left. As last seen, they would keep all from settling. */
export function leftBehind(history: History, world: TWorld): NodeId[] {
  if (!world.views) return []
  const lasts = [...read(history, { gone: new Set() }).values()].map(steps => {
    let moment = new Moment({ steps, world })
    while (moment.next) moment = moment.next
    return moment
  })
  return unsettled(lasts)
}

/** The history with a crash or a stop wherever a node goes down by this reading, and nowhere else. */
export function read(history: History, { gone, late }: Reading): History {
  const crashAt = (step: Step): Step => ({ ...step, act: 'crash', posts: [] })
  const withEnd = (step: Step, next: Step | undefined): Step[] => {
    const stays = !next && !gone.has(step.node.self)
    if (typeof step.act === 'string') return stays && step.act === 'stop' ? [] : [step]
    if (stays || (next && !isStart(next))) return [step]
    return [step, crashAt(late && next ? next : step)]
  }
  return new Map([...history].map(([node, steps]) => [node, steps.flatMap((step, i) => withEnd(step, steps[i + 1]))]))
}
