import type { NodeId } from '../../core/machine.ts'
import type { Value } from '../../core/value.ts'
import { maySend, type PossibleSends } from '../../lang/may-send.ts'
import type { TModel, TWorld } from '../../lang/typed.ts'
import type { Locals, Outcome } from '../state/locals.ts'
import { budgetIndex, type Parts } from '../state/parts.ts'
import type { PropertyEvaluator } from '../state/property-evaluator.ts'
import { kindOf } from '../world/actions.ts'

/** An enabled action of the current state, with its successor. */
export interface Enabled {
  readonly kind: number
  readonly node: number
  readonly outcome: Outcome | undefined
  readonly failed: boolean
  readonly next: Int32Array
}

/**
 * Partial-order reduction by ample sets (Clarke, Grumberg, Peled: Model Checking, chapter 10). The actions of one node are ample if
 * they are independent and invisible: no other node can ever again send it a message that it handles (by static analysis of each
 * phase), no fault or shared budget remains, and none of them changes what a property reads or emits a signal to a monitor. The search
 * adds the cycle proviso: some successor must not have been expanded yet.
 */
export class Ample {
  readonly #parts: Parts
  readonly #evaluators: readonly PropertyEvaluator[]
  readonly #model: TModel
  /** Why the model allows no reduction in any state, if that is evident. */
  readonly obstacle: string | undefined
  /** By node and local state, a bit mask of the nodes to which it may still send. */
  readonly #mayReach: (number | undefined)[][]
  /** The same by node, machine and phase, since the analysis reads no more of a local state. */
  readonly #byPhase = new Map<string, number>()
  readonly #faultFree: (boolean | undefined)[] = []

  constructor(parts: Parts, model: TModel, evaluators: readonly PropertyEvaluator[]) {
    this.#parts = parts
    this.#model = model
    this.#evaluators = evaluators
    const { world, nodes } = parts.model
    const clause = Object.entries(independentUnder).find(([, allows]) => !allows(world))?.[0]
    if (nodes.length === 1 || nodes.length > 30) this.obstacle = 'it needs 2 to 30 nodes'
    else if (clause)
      this.obstacle = `\`${clauseOf(clause, world)}\` makes the steps of different nodes depend on each other`
    this.#mayReach = parts.locals.map(() => [])
  }

  /** A quick test that fails in most states without a candidate. */
  mayReduce(state: Int32Array): boolean {
    if (this.obstacle !== undefined || !this.#isFaultFree(state)) return false
    for (let node = 0; node < this.#parts.n; node++) if (!this.#isReached(state, node)) return true
    return false
  }

  /** The nodes whose actions satisfy all conditions but the cycle proviso, those with the fewest actions first. */
  candidates(state: Int32Array, enabled: readonly Enabled[]): number[] {
    if (!this.mayReduce(state)) return []
    const { n } = this.#parts
    const found: { node: number; count: number }[] = []
    for (let node = 0; node < n; node++) {
      const own = enabled.filter(one => one.node === node && ofNode.has(one.kind))
      if (own.length === 0 || own.length === enabled.length) continue
      if (this.#isReached(state, node) || this.#shares(state, node)) continue
      if (own.every(one => this.#invisible(state, one))) found.push({ node, count: own.length })
    }
    return found.sort((a, b) => a.count - b.count || a.node - b.node).map(one => one.node)
  }

  /** Whether an action is one of this node's. */
  isOf(node: number, one: Enabled): boolean {
    return one.node === node && ofNode.has(one.kind)
  }

  /** Whether all nodes are up and connected, and no fault remains. */
  #isFaultFree(state: Int32Array): boolean {
    const { locals, surroundingsAt } = this.#parts
    for (let i = 0; i < locals.length; i++) if (!(locals[i] as Locals).states.at(state[i] as number).up) return false
    const s = state[surroundingsAt] as number
    this.#faultFree[s] ??= this.#isFaultFreeIn(s)
    return this.#faultFree[s] as boolean
  }

  #isFaultFreeIn(s: number): boolean {
    const { world } = this.#parts
    const { left, paused } = world.at(s)
    const spent = (['partitions', 'crashes', 'reboots', 'cuts', 'pauses'] as const).every(
      name => left[budgetIndex[name]] === 0,
    )
    const free = (['lossy', 'duplicating'] as const).every(name => (left[budgetIndex[name]] as number) <= 0)
    return spent && free && world.isHealed(s) && paused.length === 0
  }

  /** Whether another node may ever send this one a message that it handles. */
  #isReached(state: Int32Array, node: number): boolean {
    const { locals } = this.#parts
    for (let i = 0; i < locals.length; i++) {
      if (i === node) continue
      const id = state[i] as number
      const known = this.#mayReach[i]?.[id] ?? this.#reaches(i, locals[i] as Locals, id)
      if (((known >>> node) & 1) === 1) return true
    }
    return false
  }

  #reaches(i: number, locals: Locals, id: number): number {
    const group = this.#model.groups.find(one => i + 1 >= one.first && i + 1 < one.first + one.count)
    const { state } = locals.states.at(id)
    let bits = 0
    for (const [m, machine] of (group?.stack.machines ?? []).entries()) {
      const config = locals.node.contexts[m]?.config as Record<string, Value>
      const phase = state[m]?.phase
      const name = `${i} ${m} ${phase}`
      if (!this.#byPhase.has(name)) this.#byPhase.set(name, this.#receivers(maySend(machine, config, phase)))
      bits |= this.#byPhase.get(name) as number
    }
    ;(this.#mayReach[i] as number[])[id] = bits
    return bits
  }

  #receivers(sending: PossibleSends): number {
    let bits = 0
    for (const [i, node] of this.#parts.model.nodes.entries()) {
      const takes = (kind: string) =>
        kind === '*' || node.stack.machines.some(one => one.receives.some(shape => shape.name === kind))
      const to = (nodes: ReadonlySet<NodeId> | 'any') => nodes === 'any' || nodes.has(node.self)
      if ([...sending].some(([kind, nodes]) => takes(kind) && to(nodes))) bits |= 1 << i
    }
    return bits
  }

  /** Whether an operator input for this node draws on a budget that other nodes share. */
  #shares(state: Int32Array, node: number): boolean {
    const { model, world, surroundingsAt } = this.#parts
    const { left } = world.at(state[surroundingsAt] as number)
    return model.operators.some(({ operator, at }) => {
      const own = left[budgetIndex.operators + operator] as number
      if (!at.includes(node) || own === 0) return false
      if ((left[budgetIndex.faults] as number) > 0) return true
      if (own < 0) return false
      return model.operators.some(other => other.operator === operator && other.at.some(one => one !== node))
    })
  }

  #invisible(state: Int32Array, { outcome, failed, next }: Enabled): boolean {
    if (failed || outcome?.breach !== undefined || outcome?.unhandled) return false
    if (this.#parts.monitors.some && outcome && outcome.emitted.length > 0) return false
    return !this.#evaluators.some(one => one.differs(state, next))
  }
}

/**
 * For each clause of a world, whether the steps of different nodes commute under it once no fault is left. Budgets are
 * examined state by state. The table is exhaustive, so a new clause does not compile until it is classified.
 */
const independentUnder: Readonly<Record<keyof TWorld, (world: TWorld) => boolean>> = {
  // A soup merges equal messages, so sending one and consuming one depend on each other.
  transport: ({ transport, duplicating }) =>
    ['none', 'datagram', 'fifo', 'stream'].includes(transport) ||
    (transport === 'soup' && duplicating === Number.POSITIVE_INFINITY),
  timersEarly: world => world.timersEarly === Number.POSITIVE_INFINITY,
  timerBudgets: ({ timerBudgets = [] }) => timerBudgets.every(one => one.most === Number.POSITIVE_INFINITY),
  faultsAt: () => true,
  schedule: world => world.schedule.length === 0,
  clocks: world => !world.clocks,
  running: world => !world.running,
  delay: world => !world.delay,
  oneOrder: world => !world.oneOrder,
  gone: world => !world.gone,
  views: world => world.transport !== 'views',
  lossy: () => true,
  duplicating: () => true,
  faults: () => true,
  kills: () => true,
  operators: () => true,
  notice: () => true,
  initially: () => true,
}

/** The keywords of a clause, by its name in `TWorld`. */
function clauseOf(name: string, { transport }: TWorld): string {
  if (name === 'timerBudgets') return 'timer … early'
  if (name === 'transport') return transport === 'views' ? transport : `links ${transport}`
  return name.replace(/[A-Z]/, letter => ` ${letter.toLowerCase()}`)
}

/** The kinds of action that are a node's own; with no faults left there are no others. */
const ofNode: ReadonlySet<number> = new Set([
  kindOf.deliver,
  kindOf.deliverAndKeep,
  kindOf.lose,
  kindOf.timer,
  kindOf.operator,
])
