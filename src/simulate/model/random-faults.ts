import { encode } from '../../core/json.ts'
import type { Named, NodeId } from '../../core/machine.ts'
import { type Random, random } from '../../core/random.ts'
import type { RecordShape } from '../../core/shape.ts'
import { hears } from '../../core/stack.ts'
import type { ClosedAct, ClosedModel } from '../../explore/model/closed.ts'
import { afterSpending, budgetIndex, initialBudgets } from '../../explore/state/budgets.ts'
import { mayHave } from '../../lang/typed.ts'
import type { Action, Drift, MessageFault, Transmission } from '../fault.ts'
import type { Sim } from '../sim.ts'
import type { FaultSource, Wait } from './source.ts'
import { driftOf, type Latency, latencyOf } from './timing.ts'

export interface Timescale {
  /** Milliseconds of one run. Faults end after two thirds of it. */
  readonly duration: number
  /** The longest timer: faults and delays last up to twice as long. */
  readonly timer: number
  /** Whether the world's `operator` gives its signals. */
  readonly operator: boolean
}

/** An enabled action, and the budget that it spends. */
interface Choice {
  readonly action: Action
  readonly budget?: number
}

/**
 * Draws the faults that a model's world allows, within its budgets, during the run. Each seed has its own mix and omits
 * some kinds, because faults mask each other's effects (swarm testing).
 */
export class RandomFaults implements FaultSource {
  readonly drifts: readonly Drift[]
  readonly #model: ClosedModel
  readonly #ids: readonly NodeId[]
  readonly #timescale: Timescale
  readonly #r: Random
  readonly #latency: Latency
  readonly #end: number
  readonly #rates: Readonly<Record<MessageFault['kind'], number>>
  /** For each budget, the probability that an action which spends it is considered. */
  readonly #weights: readonly number[]
  /**
   * The probabilities that a wait is counted in steps, that a span is about as long as a timer, and that a repair is
   * considered.
   */
  readonly #bias: { readonly stepwise: number; readonly slow: number; readonly repairing: number }
  /** The inputs of each `operator` clause. */
  readonly #inputs: readonly ClosedModel['operators'][]
  readonly #schedule: Action[]
  /** The actions that repair the current partitions and cuts. */
  readonly #repairs = new Set<Action>()
  #left: readonly number[]
  #groups: readonly (readonly NodeId[])[]
  #nextLoss = 0

  constructor(model: ClosedModel, timescale: Timescale, seed: number) {
    const r = random(seed).fork(2)
    this.#r = r
    this.#model = model
    this.#timescale = timescale
    this.#ids = model.nodes.map(node => node.self)
    this.#groups = [this.#ids]
    this.#latency = latencyOf(model)
    this.#end = Math.floor((timescale.duration * 2) / 3)
    this.#left = initialBudgets(model.world)
    const rate = () => r.pick([0, 0.005, 0.05, 0.15, 0.4])
    this.#rates = { lose: rate(), duplicate: rate(), delay: 2 * rate() }
    this.#weights = this.#left.map((_, i) => r.pick(i < budgetIndex.operators ? [0, 0.05, 0.3, 1] : [0.1, 1, 1]))
    this.#bias = {
      stepwise: r.pick([0.1, 0.5, 0.9]),
      slow: r.pick([0, 0.2, 0.6]),
      repairing: r.pick([0.03, 0.15, 0.5]),
    }
    const clauses = timescale.operator ? model.world.operators : []
    this.#inputs = clauses.map((_, i) => model.operators.filter(one => one.operator === i))
    this.#schedule = model.schedule.map(act => ({ ...this.#scheduled(act), scheduled: true }))
    // Only the extreme rates are drawn, since they expose any failure that drift can cause.
    this.drifts = this.#ids
      .map(
        node => ({ at: 0, kind: 'drift', node, rate: 1 + r.between(-1, 1) * Math.min(driftOf(model), 0.99) }) as const,
      )
      .filter(drift => drift.rate !== 1)
  }

  *actions(sim: Sim): Iterable<Action | Wait> {
    // Half of the runs start without faults. Otherwise a small budget would be spent before the protocol makes progress.
    const calm = this.#r.chance(0.5) ? 0 : Math.floor(this.#end * (this.#r.between(0, 50) / 100))
    while (sim.clock.now() < this.#end && !this.#exhausted(sim)) {
      yield this.#wait(sim.clock.now())
      const offers = [...(sim.clock.now() < calm ? [] : this.#faults(sim)), ...this.#signals(sim)]
      const choices: Choice[] = offers.filter(({ budget }) => this.#r.chance(this.#weights[budget] ?? 0))
      choices.push(...this.#recoveries(sim).filter(() => this.#r.chance(this.#bias.repairing)))
      if (this.#schedule[0] && this.#r.chance(0.2)) choices.push({ action: this.#schedule[0] })
      const open = choices.filter(({ budget }) => budget === undefined || afterSpending(this.#left, budget))
      if (open.length === 0) continue
      const choice = this.#r.pick(open)
      yield* this.#take(choice)
      if (choice.action.kind === 'crashWithin') yield* this.#untilDown(sim, choice.action.node)
    }
    const settle: Wait = { kind: 'wait', until: this.#end }
    for (const action of this.#schedule.splice(0)) yield* [settle, action]
    for (const choice of this.#recoveries(sim)) yield* [settle, ...this.#take(choice)]
  }

  messageFault(transmission: Transmission): MessageFault | undefined {
    if (transmission.at >= this.#end) return undefined
    const { world } = this.#model
    const { usual, most } = this.#latency
    const happens = (kind: MessageFault['kind']) => this.#r.chance(this.#rates[kind])
    const ms = () => Math.min(most, usual + this.#span())
    if (happens('lose') && transmission.at >= this.#nextLoss && this.#spend(budgetIndex.lossy)) {
      // With running clocks, the budget of losses is spread over the run.
      if (world.running) this.#nextLoss = transmission.at + this.#end / world.lossy
      return { ...transmission, kind: 'lose' }
    }
    if (happens('duplicate') && this.#spend(budgetIndex.duplicating))
      return { ...transmission, kind: 'duplicate', ms: ms() }
    return happens('delay') && most > usual ? { ...transmission, kind: 'delay', ms: ms() } : undefined
  }

  /** Crashes a node between steps if it takes no step soon. Otherwise it might never crash, or crash in the fault-free phase. */
  *#untilDown(sim: Sim, node: NodeId): Iterable<Action | Wait> {
    const until = Math.min(this.#end, sim.clock.now() + this.#timescale.timer)
    do yield { kind: 'wait', until, steps: 1 }
    while (sim.up(node) && sim.clock.now() < until)
    if (sim.up(node)) yield { kind: 'crash', node }
  }

  #exhausted(sim: Sim): boolean {
    const open = (budget: number) => this.#weights[budget] !== 0 && afterSpending(this.#left, budget) !== undefined
    if (this.#schedule.length > 0 || faultBudgets.some(open)) return false
    return !this.#inputs.some((_, i) => open(budgetIndex.operators + i)) && this.#recoveries(sim).length === 0
  }

  /** Many waits end right after a step, when the protocol is in the middle of an exchange. */
  #wait(now: number): Wait {
    const { running } = this.#model.world
    const wait = (ms: number) => ({ kind: 'wait', until: Math.min(this.#end, now + ms) }) as const
    if (running) return wait(Math.max(1, this.#r.between(running.least, running.most)))
    if (this.#r.chance(this.#bias.stepwise)) return { ...wait(this.#span()), steps: this.#r.between(1, 6) }
    return wait(this.#span() - 1)
  }

  /** Draws a span from a millisecond to twice the longest timer, either uniformly or log-uniformly. */
  #span(): number {
    const most = Math.min(2 * this.#timescale.timer, 2 ** 30)
    const halvings = this.#r.chance(this.#bias.slow) ? 0 : this.#r.between(0, 31 - Math.clz32(most))
    return this.#r.between(1, most >> halvings)
  }

  #spend(budget: number): boolean {
    const left = afterSpending(this.#left, budget)
    if (left) this.#left = left
    return left !== undefined
  }

  #take({ action, budget }: Choice): Action[] {
    if (budget !== undefined && !this.#spend(budget)) return []
    this.#repairs.delete(action)
    if (action.scheduled) this.#schedule.shift()
    else if (action.kind === 'cut') this.#repairs.add({ ...action, kind: 'mend' })
    else if (action.kind === 'split') this.#repairs.add(heal)
    if (action.kind === 'split') this.#groups = action.groups
    if (action.kind === 'heal') this.#groups = [this.#ids]
    return [action]
  }

  *#faults(sim: Sim): Iterable<Required<Choice>> {
    const r = this.#r
    const { views, running, kills, faults } = this.#model.world
    const [node, to] = [r.pick(this.#ids), r.pick(this.#ids)]
    if (sim.up(node) && !sim.paused(node)) {
      const other = running?.leaving ? 'leave' : views || running ? 'crash' : 'crashWithin'
      const kind = r.chance(0.6) ? 'crash' : other
      const may = (fault: 'crashes' | 'reboots' | 'pauses'): boolean => mayHave(this.#model.world, fault, node)
      if (may('crashes')) yield { action: { kind, node }, budget: budgetIndex.crashes }
      if (may('reboots')) yield { action: { kind: 'reboot', node }, budget: budgetIndex.reboots }
      // Here only a reboot keeps the datagrams in flight to a node.
      if (kills && faults.restarts === Infinity && may('crashes'))
        yield { action: { kind: 'reboot', node }, budget: budgetIndex.crashes }
      if (may('pauses')) yield { action: { kind: 'pause', node }, budget: budgetIndex.pauses }
    }
    if (node === to || !sim.reach.reaches(node, to)) return
    yield { action: { kind: 'cut', from: node, to }, budget: budgetIndex.cuts }
    // Either one block of the partition is split further, or a new partition replaces it.
    const groups = r.pick([this.#groups, [this.#ids]]).flatMap(group => {
      if (!group.includes(node)) return [group]
      const side = group.filter(id => id === node || (id !== to && r.chance(0.5)))
      return [side, group.filter(id => !side.includes(id))]
    })
    yield { action: { kind: 'split', groups }, budget: budgetIndex.partitions }
  }

  *#signals(sim: Sim): Iterable<Required<Choice>> {
    const { nodes } = this.#model
    for (const [i, inputs] of this.#inputs.entries()) {
      if (inputs.length === 0) continue
      const { at, input } = this.#r.pick(inputs)
      const able = nodes.filter(
        ({ self, stack }) =>
          at.includes(self - 1) && sim.up(self) && !sim.paused(self) && hears(stack, input.signal.kind),
      )
      if (able.length > 0)
        yield { action: this.#signal(this.#r.pick(able).self, input.signal), budget: budgetIndex.operators + i }
    }
  }

  #recoveries(sim: Sim): Choice[] {
    const ofNodes = this.#ids.flatMap((node): Choice[] => {
      if (!sim.up(node)) return [{ action: { kind: 'restart', node }, budget: budgetIndex.restarts }]
      return sim.paused(node) ? [{ action: { kind: 'resume', node } }] : []
    })
    return [...[...this.#repairs].map(action => ({ action })), ...ofNodes]
  }

  #signal(node: NodeId, signal: Named): Action {
    const { operators, schedule } = this.#model.world
    const shapes = [...operators, ...schedule.filter(act => act.kind === 'run')].map(one => one.signal)
    return { kind: 'signal', node, signal: encode(shapes.find(one => one.name === signal.kind) as RecordShape, signal) }
  }

  /** The schedule names nodes by their indices. */
  #scheduled(act: ClosedAct): Action {
    switch (act.kind) {
      case 'heal':
        return act
      case 'split': {
        const groups = [...new Set(act.blocks)].map(block => this.#ids.filter(id => act.blocks[id - 1] === block))
        return { kind: 'split', groups }
      }
      case 'cut':
      case 'mend':
        return { kind: act.kind, from: act.from + 1, to: act.to + 1 }
      case 'run':
        return this.#signal(act.node + 1, act.input.signal)
      default:
        return { kind: act.kind, node: act.node + 1 }
    }
  }
}

const faultBudgets = [
  budgetIndex.crashes,
  budgetIndex.reboots,
  budgetIndex.pauses,
  budgetIndex.cuts,
  budgetIndex.partitions,
]
const heal: Action = { kind: 'heal' }
