import { encode } from '../../core/json.ts'
import type { Named, NodeId } from '../../core/machine.ts'
import { type Random, random } from '../../core/random.ts'
import type { RecordShape } from '../../core/shape.ts'
import { hears } from '../../core/stack.ts'
import type { ClosedAct, ClosedModel } from '../../explore/model/closed.ts'
import { afterSpending, budgetIndex, initialBudgets } from '../../explore/state/budgets.ts'
import type { Deed, Drift, Mishap, Sending } from '../fault.ts'
import type { Sim } from '../sim.ts'
import type { FaultSource, Wait } from './source.ts'
import { driftOf, type Latency, latencyOf } from './timing.ts'

export interface Pace {
  /** Milliseconds of one run. Faults end after two thirds of it. */
  readonly duration: number
  /** The longest timer: faults and delays last up to twice as long. */
  readonly timer: number
  /** Whether the world's `operator` gives its signals. */
  readonly operator: boolean
}

/** Something that could be done now, and the budget that it draws on. */
interface Choice {
  readonly deed: Deed
  readonly budget?: number
}

/**
 * The faults that a model's world allows, within its budgets, drawn while a run goes on. Each seed has its own mix, and
 * leaves some kinds out: faults hide each other's effects (swarm testing).
 */
export class RandomFaults implements FaultSource {
  readonly drifts: readonly Drift[]
  readonly #model: ClosedModel
  readonly #ids: readonly NodeId[]
  readonly #pace: Pace
  readonly #r: Random
  readonly #latency: Latency
  readonly #end: number
  readonly #rates: Readonly<Record<Mishap['kind'], number>>
  /** By budget, how readily it is drawn on. */
  readonly #appetites: readonly number[]
  /** The chances that a wait is for a few steps, that a span is about as long as a timer, and that a fault may end. */
  readonly #temper: { readonly hasty: number; readonly slow: number; readonly mending: number }
  /** By `operator` clause. */
  readonly #inputs: readonly ClosedModel['operators'][]
  readonly #schedule: Deed[]
  /** What ends the splits and cuts that last. */
  readonly #repairs = new Set<Deed>()
  #left: readonly number[]
  #groups: readonly (readonly NodeId[])[]
  #nextLoss = 0

  constructor(model: ClosedModel, pace: Pace, seed: number) {
    const r = random(seed).fork(2)
    this.#r = r
    this.#model = model
    this.#pace = pace
    this.#ids = model.nodes.map(node => node.self)
    this.#groups = [this.#ids]
    this.#latency = latencyOf(model)
    this.#end = Math.floor((pace.duration * 2) / 3)
    this.#left = initialBudgets(model.world)
    const rate = () => r.pick([0, 0.005, 0.05, 0.15, 0.4])
    this.#rates = { lose: rate(), duplicate: rate(), delay: 2 * rate() }
    this.#appetites = this.#left.map((_, i) => r.pick(i < budgetIndex.operators ? [0, 0.05, 0.3, 1] : [0.1, 1, 1]))
    this.#temper = { hasty: r.pick([0.1, 0.5, 0.9]), slow: r.pick([0, 0.2, 0.6]), mending: r.pick([0.03, 0.15, 0.5]) }
    const clauses = pace.operator ? model.world.operators : []
    this.#inputs = clauses.map((_, i) => model.operators.filter(one => one.operator === i))
    this.#schedule = model.schedule.map(act => ({ ...this.#scheduled(act), scheduled: true }))
    // Whatever drift breaks, it breaks at the extremes.
    this.drifts = this.#ids
      .map(
        node => ({ at: 0, kind: 'drift', node, rate: 1 + r.between(-1, 1) * Math.min(driftOf(model), 0.99) }) as const,
      )
      .filter(drift => drift.rate !== 1)
  }

  *deeds(sim: Sim): Iterable<Deed | Wait> {
    // A small budget would always be spent before the protocol has got anywhere.
    const calm = this.#r.chance(0.5) ? 0 : Math.floor(this.#end * (this.#r.between(0, 50) / 100))
    while (sim.clock.now() < this.#end && !this.#exhausted(sim)) {
      yield this.#wait(sim.clock.now())
      const offers = [...(sim.clock.now() < calm ? [] : this.#faults(sim)), ...this.#signals(sim)]
      const choices: Choice[] = offers.filter(({ budget }) => this.#r.chance(this.#appetites[budget] ?? 0))
      choices.push(...this.#recoveries(sim).filter(() => this.#r.chance(this.#temper.mending)))
      if (this.#schedule[0] && this.#r.chance(0.2)) choices.push({ deed: this.#schedule[0] })
      const open = choices.filter(({ budget }) => budget === undefined || afterSpending(this.#left, budget))
      if (open.length === 0) continue
      const choice = this.#r.pick(open)
      yield* this.#take(choice)
      if (choice.deed.kind === 'crashWithin') yield* this.#untilDown(sim, choice.deed.node)
    }
    const settle: Wait = { kind: 'wait', until: this.#end }
    for (const deed of this.#schedule.splice(0)) yield* [settle, deed]
    for (const choice of this.#recoveries(sim)) yield* [settle, ...this.#take(choice)]
  }

  mishap(sending: Sending): Mishap | undefined {
    if (sending.at >= this.#end) return undefined
    const { world } = this.#model
    const { usual, most } = this.#latency
    const happens = (kind: Mishap['kind']) => this.#r.chance(this.#rates[kind])
    const ms = () => Math.min(most, usual + this.#span())
    if (happens('lose') && sending.at >= this.#nextLoss && this.#spend(budgetIndex.lossy)) {
      // With running clocks a budget of losses means so many, spread over the run.
      if (world.running) this.#nextLoss = sending.at + this.#end / world.lossy
      return { ...sending, kind: 'lose' }
    }
    if (happens('duplicate') && this.#spend(budgetIndex.duplicating)) return { ...sending, kind: 'duplicate', ms: ms() }
    return happens('delay') && most > usual ? { ...sending, kind: 'delay', ms: ms() } : undefined
  }

  /** A node that takes no step soon crashes between steps: otherwise it might never, or when all should be calm. */
  *#untilDown(sim: Sim, node: NodeId): Iterable<Deed | Wait> {
    const until = Math.min(this.#end, sim.clock.now() + this.#pace.timer)
    do yield { kind: 'wait', until, steps: 1 }
    while (sim.up(node) && sim.clock.now() < until)
    if (sim.up(node)) yield { kind: 'crash', node }
  }

  #exhausted(sim: Sim): boolean {
    const open = (budget: number) => this.#appetites[budget] !== 0 && afterSpending(this.#left, budget) !== undefined
    if (this.#schedule.length > 0 || faultBudgets.some(open)) return false
    return !this.#inputs.some((_, i) => open(budgetIndex.operators + i)) && this.#recoveries(sim).length === 0
  }

  /** Many deeds come right after a step: that is where a protocol is in the middle of something. */
  #wait(now: number): Wait {
    const { running } = this.#model.world
    const wait = (ms: number) => ({ kind: 'wait', until: Math.min(this.#end, now + ms) }) as const
    if (running) return wait(Math.max(1, this.#r.between(running.least, running.most)))
    if (this.#r.chance(this.#temper.hasty)) return { ...wait(this.#span()), steps: this.#r.between(1, 6) }
    return wait(this.#span() - 1)
  }

  /** From a millisecond to twice the longest timer: evenly, or with each order of magnitude as likely as any other. */
  #span(): number {
    const most = Math.min(2 * this.#pace.timer, 2 ** 30)
    const halvings = this.#r.chance(this.#temper.slow) ? 0 : this.#r.between(0, 31 - Math.clz32(most))
    return this.#r.between(1, most >> halvings)
  }

  #spend(budget: number): boolean {
    const left = afterSpending(this.#left, budget)
    if (left) this.#left = left
    return left !== undefined
  }

  #take({ deed, budget }: Choice): Deed[] {
    if (budget !== undefined && !this.#spend(budget)) return []
    this.#repairs.delete(deed)
    if (deed.scheduled) this.#schedule.shift()
    else if (deed.kind === 'cut') this.#repairs.add({ ...deed, kind: 'mend' })
    else if (deed.kind === 'split') this.#repairs.add(heal)
    if (deed.kind === 'split') this.#groups = deed.groups
    if (deed.kind === 'heal') this.#groups = [this.#ids]
    return [deed]
  }

  *#faults(sim: Sim): Iterable<Required<Choice>> {
    const r = this.#r
    const { views, running, kills, faults } = this.#model.world
    const [node, to] = [r.pick(this.#ids), r.pick(this.#ids)]
    if (sim.up(node) && !sim.paused(node)) {
      const other = running?.leaving ? 'leave' : views || running ? 'crash' : 'crashWithin'
      yield { deed: { kind: r.chance(0.6) ? 'crash' : other, node }, budget: budgetIndex.crashes }
      yield { deed: { kind: 'reboot', node }, budget: budgetIndex.reboots }
      // Here only a reboot keeps the datagrams in flight to a node.
      if (kills && faults.restarts === Infinity) yield { deed: { kind: 'reboot', node }, budget: budgetIndex.crashes }
      yield { deed: { kind: 'pause', node }, budget: budgetIndex.pauses }
    }
    if (node === to || !sim.reach.reaches(node, to)) return
    yield { deed: { kind: 'cut', from: node, to }, budget: budgetIndex.cuts }
    // A part is split once more, or the whole anew.
    const groups = r.pick([this.#groups, [this.#ids]]).flatMap(group => {
      if (!group.includes(node)) return [group]
      const side = group.filter(id => id === node || (id !== to && r.chance(0.5)))
      return [side, group.filter(id => !side.includes(id))]
    })
    yield { deed: { kind: 'split', groups }, budget: budgetIndex.partitions }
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
        yield { deed: this.#signal(this.#r.pick(able).self, input.signal), budget: budgetIndex.operators + i }
    }
  }

  #recoveries(sim: Sim): Choice[] {
    const ofNodes = this.#ids.flatMap((node): Choice[] => {
      if (!sim.up(node)) return [{ deed: { kind: 'restart', node }, budget: budgetIndex.restarts }]
      return sim.paused(node) ? [{ deed: { kind: 'resume', node } }] : []
    })
    return [...[...this.#repairs].map(deed => ({ deed })), ...ofNodes]
  }

  #signal(node: NodeId, signal: Named): Deed {
    const { operators, schedule } = this.#model.world
    const shapes = [...operators, ...schedule.filter(act => act.kind === 'run')].map(one => one.signal)
    return { kind: 'signal', node, signal: encode(shapes.find(one => one.name === signal.kind) as RecordShape, signal) }
  }

  /** The schedule names nodes by their indices. */
  #scheduled(act: ClosedAct): Deed {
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
const heal: Deed = { kind: 'heal' }
