import type { Named, NodeId } from '../../../../src/core/machine.ts'
import { initialState, type NodeState, type NodeStep, nodeStep } from '../../../../src/core/stack.ts'
import { crashed } from '../../../../src/explore/world/successor.ts'
import type { TWorld } from '../../../../src/lang/typed.ts'
import { type History, isStart, type Step, signalsOf } from './history.ts'
import { noProgress, progressAfter, unsettled, type ViewProgress } from './views.ts'

/** A trace shows neither when a node crashed, nor whether a stop is a fault or the end of the run. An interpretation decides both. */
export interface Interpretation {
  /** The nodes that are down once their traces end. The others remain in their last state. */
  readonly gone: ReadonlySet<NodeId>
  /** A crash came just before the restart, and not just after the last step. */
  readonly late?: boolean
}

interface NodeSteps {
  readonly steps: readonly Step[]
  readonly world?: TWorld
}

/** The state of a node after one of its steps. It links only to its successor, so that earlier states can be freed. */
export class LocalState {
  readonly step: Step
  /** The index among the steps of its node. */
  readonly at: number
  readonly up: boolean
  readonly state: NodeState
  readonly signals: readonly Named[]
  readonly effects: NodeStep['effects']
  readonly progress: ViewProgress
  readonly #running: boolean
  readonly #source: NodeSteps
  #next: LocalState | undefined

  constructor(source: NodeSteps, before?: LocalState) {
    this.#source = source
    this.at = before ? before.at + 1 : 0
    this.step = source.steps[this.at] as Step
    const { node, action, kept } = this.step
    const fresh = !before || isStart(this.step)
    const from = fresh ? initialState(node, kept) : before.state
    const made =
      typeof action === 'string' ? undefined : nodeStep(node, from, action.input, { machine: action.machine })
    this.state = made?.state ?? initialState(node, from)
    this.signals = made ? signalsOf(made) : crashed
    this.effects = made?.effects ?? []
    const { views, gone, faults } = source.world ?? {}
    this.progress = views
      ? progressAfter(fresh ? noProgress : before.progress, this.step, this.signals, views)
      : noProgress
    this.#running =
      made !== undefined && (fresh || before.#running) && !this.signals.some(one => one.kind === gone?.name)
    // Where nodes boot one by one, a node comes up with its first view.
    this.up = this.#running && !(views && faults?.restarts && !this.progress.view)
  }

  get next(): LocalState | undefined {
    if (this.at + 1 < this.#source.steps.length) this.#next ??= new LocalState(this.#source, this)
    return this.#next
  }
}

/** Returns the nodes whose traces end in an unsettled view. Left in their last state, they would keep every cut from settling. */
export function leftBehind(history: History, world: TWorld): NodeId[] {
  if (!world.views) return []
  const lasts = [...interpret(history, { gone: new Set() }).values()].map(steps => {
    let local = new LocalState({ steps, world })
    while (local.next) local = local.next
    return local
  })
  return unsettled(lasts)
}

/** Returns the history with a crash or a stop exactly where a node goes down under this interpretation. */
export function interpret(history: History, { gone, late }: Interpretation): History {
  const crashAt = (step: Step): Step => ({ ...step, action: 'crash', sentKeys: [] })
  const withEnd = (step: Step, next: Step | undefined): Step[] => {
    const stays = !next && !gone.has(step.node.self)
    if (typeof step.action === 'string') return stays && step.action === 'stop' ? [] : [step]
    if (stays || (next && !isStart(next))) return [step]
    return [step, crashAt(late && next ? next : step)]
  }
  return new Map([...history].map(([node, steps]) => [node, steps.flatMap((step, i) => withEnd(step, steps[i + 1]))]))
}
