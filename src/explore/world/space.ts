/*
 * The next-state relation of the reference model checker. `Space` generates deliveries, timers and operator inputs itself. It
 * delegates faults to `faults` and `kills`, scripted actions to `schedule`, time to `ticks`, and membership changes to `components`
 * and `rings`. All of them build the next state in one shared `Successor`.
 */

import { limitsEarlyTimers } from '../../lang/typed.ts'
import type { ClosedModel } from '../model/closed.ts'
import { earlyCosts } from '../state/early-timers.ts'
import type { Inboxes } from '../state/inbox.ts'
import type { Locals, Outcome } from '../state/locals.ts'
import { budgetIndex, Parts } from '../state/parts.ts'
import type { Sites } from '../state/sites.ts'
import type { TimerSet } from '../state/timer-sets.ts'
import { actionKinds, faultKinds, kindOf, type Visit, type Wanted } from './actions.ts'
import { Components } from './components.ts'
import { runFaultFree } from './fault-free.ts'
import { Faults } from './faults.ts'
import { FirstRing } from './first-ring.ts'
import { beforeStart, InitialStates } from './initial.ts'
import { Schedule } from './schedule.ts'
import { Successor } from './successor.ts'
import type { EarlyStep } from './taken.ts'
import { Ticks } from './ticks.ts'

export { type ActionKind, actionKinds, type Visit } from './actions.ts'

/**
 * The state space of a closed model. A global state is a vector of small integers (`Parts`). `expand` visits the enabled actions of a
 * state; during each visit, `next` and `hash` hold the successor.
 */
export class Space {
  readonly model: ClosedModel
  readonly parts: Parts
  /** How often each kind of action was enabled. A fault that the world allows but that was never enabled is reported. */
  readonly fired = new Float64Array(actionKinds.length)
  /** The steps that `begin` took. */
  readonly early: EarlyStep[] = []
  readonly #successor: Successor
  readonly #components: Components
  readonly #faults: Faults
  readonly #schedule: Schedule
  readonly #ticks: Ticks | undefined
  readonly #initial: InitialStates | undefined
  readonly #firstRing: FirstRing | undefined
  #firstRingBranches: boolean | undefined
  readonly #keepsMessages: boolean
  readonly #limitsEarlyTimers: boolean
  readonly #earlyCost: ReturnType<typeof earlyCosts>
  readonly #pausing: boolean
  #from: Int32Array
  #visit: Visit = () => {}
  #reported = 0
  /** The cached initial state of a model with `begins`. */
  #beginning: Int32Array | undefined

  /** A second space for deadlock checks, which a property may request while this one is expanding a state. */
  #probe: Space | undefined

  /** `shared`: the parts of another space of the same model. */
  constructor(model: ClosedModel, sites: Sites, shared?: Parts) {
    this.model = model
    this.parts = shared ?? new Parts(model, sites)
    if (!shared)
      this.parts.stuck = state => {
        this.#probe ??= new Space(model, sites, this.parts)
        return this.#probe.#isStuck(state)
      }
    this.#successor = new Successor(this.parts)
    this.#initial = model.initial && new InitialStates(this.parts, this.#successor, model.initial)
    const { orders, mayHaveRoot } = this.parts
    this.#firstRing = orders && mayHaveRoot ? new FirstRing(this.parts, this.#successor, orders) : undefined
    this.#components = new Components(this.parts, this.#successor)
    const report = (kind: number, node: number, arg: number, outcome?: Outcome) =>
      this.#report(kind, node, arg, outcome)
    this.#faults = new Faults(this.parts, this.#successor, this.#components, report)
    this.#ticks = this.parts.clock && new Ticks(this.parts, this.#successor, report)
    this.#schedule = new Schedule(this.parts, this.#faults, (kind, node, arg, input, surroundings) =>
      this.#take(kind, node, arg, input, surroundings, true),
    )
    this.#keepsMessages = model.world.duplicating === Number.POSITIVE_INFINITY
    this.#limitsEarlyTimers = limitsEarlyTimers(model.world)
    this.#earlyCost = earlyCosts(this.parts)
    this.#pausing = model.world.faults.pauses > 0 || model.schedule.some(act => act.kind === 'pause')
    this.#from = this.#successor.next
  }

  /** Whether `begin` gives a root. For a first ring, this is known only after `begin`. */
  get hasRoot(): boolean {
    return this.#initial !== undefined || this.#firstRingBranches === true
  }

  get next(): Int32Array {
    return this.#successor.next
  }
  get arms(): TimerSet {
    return this.#successor.arms
  }
  get hash(): number {
    return this.#successor.hash
  }

  /**
   * Puts the initial state in `next`: all nodes have started, in ascending order, and their messages are in flight. In a world of
   * views with restarts all nodes are down instead. With `initially`, or if the first ring has several results, it is the root
   * (`Parts.isRoot`), and with `begins` the state that satisfies it. Returns any runtime error. Failed assertions are available from
   * `monitors.take` until a state is expanded.
   */
  begin(): string | undefined {
    this.parts.monitors.take()
    const breach = this.#reach()
    this.parts.monitors.recall(this.early.flatMap(step => step.failed))
    return breach
  }

  #reach(): string | undefined {
    if (this.#beginning) {
      this.#successor.load(this.#beginning)
      return undefined
    }
    this.early.length = 0
    const breach = this.#start()
    if (breach !== undefined || !this.model.begins) return breach
    const seen = this.fired.slice()
    const found = runFaultFree(this)
    this.fired.set(seen)
    if (typeof found === 'string') return found
    this.#beginning = found
    this.#successor.load(found)
    return undefined
  }

  #start(): string | undefined {
    const { locals, rounds, world, start, surroundingsAt } = this.parts
    const state = beforeStart(this.parts)
    if (this.#firstRing && this.#firstRingBranches !== false) {
      const root = state.with(surroundingsAt, world.id({ ...world.at(state[surroundingsAt] as number), done: -1 }))
      this.#successor.load(root)
      this.#firstRingBranches ??= this.#firstRing.dependsOnOrder()
      this.#successor.reset()
      if (this.#firstRingBranches) return undefined
    }
    if (this.#initial || (rounds && this.model.world.faults.restarts > 0)) {
      this.#successor.load(state)
      return undefined
    }
    const from = state.slice()
    const outcomes = locals.map((local, i) => local.take(state[i] as number, start[i] as number))
    for (const [i, outcome] of outcomes.entries()) {
      if (outcome.breach !== undefined) return outcome.breach
      state[i] = outcome.next
    }
    this.#successor.load(state)
    for (const [i, outcome] of outcomes.entries()) this.#successor.apply(i, outcome)
    const breach = rounds && this.#components.install([...locals.keys()])
    this.early.push({ from, next: this.next.slice(), failed: [...this.parts.monitors.take()] })
    return breach
  }

  /** Visits every enabled action of a state, in the fixed order. With `wanted`, it may skip the others. */
  expand(state: Int32Array, visit: Visit, wanted?: Wanted): void {
    this.#successor.wanted = wanted
    this.#from = state
    this.#visit = visit
    this.parts.monitors.take()
    this.#successor.load(state)
    if (this.parts.isRoot(state)) {
      const initial = this.#initial ?? this.#firstRing
      initial?.expand((index, outcome) => this.#report(kindOf.initial, 0, index, outcome))
      return
    }
    if (this.model.world.gone && this.#faults.expandLeavers(state)) return
    if (this.model.world.oneOrder && this.#expandFirstDelivery()) return
    if (this.parts.inboxes.length > 0) this.#expandLinks()
    this.#faults.kills?.expandDrops(state)
    this.#expandTimers()
    if (this.model.operators.length > 0) this.#expandOperators()
    this.#faults.expandNodes(state)
    this.#faults.expandNetwork(state)
    if (this.model.world.faults.pauses > 0) this.#faults.expandPauses(state)
    if (this.model.schedule.length > 0) this.#schedule.expand(state)
    this.#ticks?.expand(state)
    if (this.parts.orders) this.#expandOpen()
    if (this.model.losesWithin) this.#faults.expandQueuedLosses(state)
  }

  /** Whether any time can pass in a state without changing it. */
  idles(state: Int32Array): boolean {
    if (!this.#ticks) return false
    this.#ticks.idles = false
    this.expand(state, () => {})
    return this.#ticks.idles
  }

  /** Neither a fault nor a tick that changes nothing gets a model out of a deadlock. */
  #isStuck(state: Int32Array): boolean {
    const { monitors, pulse, locals } = this.parts
    const failed = [...monitors.take()]
    // A limit must not end the search between storing a state and checking it.
    this.parts.pulse = () => {}
    // The state may lie outside the bounds, where no step is taken.
    for (const one of locals) one.probing = true
    let stuck = true
    this.expand(state, kind => {
      if (faultKinds.has(kind)) return
      if (kind !== kindOf.tick || this.next.some((part, i) => part !== state[i])) stuck = false
    })
    for (const one of locals) one.probing = false
    this.parts.pulse = pulse
    monitors.recall(failed)
    return stuck
  }

  /** Visits the actions that complete an open ring. */
  #expandOpen(): void {
    const { open } = this.parts.world.at(this.#from[this.parts.surroundingsAt] as number)
    this.#components.complete(open, (i, outcome) => {
      this.#report(kindOf.complete, open[i]?.members[0] ?? 0, i, outcome)
    })
  }

  // ---------------------------------------------------------------- inputs

  #expandLinks(): void {
    const { inboxes, inboxAt } = this.parts
    for (let node = 0; node < inboxes.length; node++) {
      const inbox = inboxes[node] as Inboxes
      const choices = inbox.choices(this.#from[inboxAt + node] as number)
      const up = choices.length > 0 && this.#isUp(node)
      for (let i = 0; i < choices.length; i++) {
        const letter = choices[i] as number
        const input = inbox.input(letter)
        if (up && inbox.arrived(letter) && this.#arrives(node, input)) this.#expandDelivery(node, letter, input)
        this.#expandLoss(node, letter, input)
      }
    }
  }

  /** Delivers to the first node that can receive, from its first sender. Returns whether there was such a message. */
  #expandFirstDelivery(): boolean {
    const { inboxes, inboxAt, locals } = this.parts
    for (const [node, inbox] of inboxes.entries()) {
      const senderOf = (letter: number): number => (locals[node] as Locals).sender(inbox.input(letter))
      const [first] = [...inbox.choices(this.#from[inboxAt + node] as number)]
        .filter(
          one => this.#isUp(node) && this.#arrives(node, inbox.input(one)) && !this.#waits(node, inbox.input(one)),
        )
        .sort((a, b) => senderOf(a) - senderOf(b))
      if (first === undefined) continue
      this.#expandDelivery(node, first, inbox.input(first))
      return true
    }
    return false
  }

  #expandDelivery(node: number, letter: number, input: number): void {
    if (this.#successor.skips(kindOf.deliver, node, input)) return
    const local = this.parts.locals[node] as Locals
    const first = local.index(this.#from[node] as number, input)
    const { waits, branches = 1 } = local.outcomes[first] as Outcome
    if (!waits) for (let index = first; index < first + branches; index++) this.#deliver(node, letter, input, index)
  }

  #deliver(node: number, letter: number, input: number, index: number): void {
    const { locals, inboxAt, inboxes, world, surroundingsAt } = this.parts
    const outcome = (locals[node] as Locals).outcomes[index] as Outcome
    const at = inboxAt + node
    const without = this.#keepsMessages ? -1 : (inboxes[node] as Inboxes).remove(this.#from[at] as number, letter)
    if (without >= 0 || !outcome.idle) {
      this.#successor.reset()
      if (without >= 0) this.#successor.set(at, without)
      this.#act(kindOf.deliver, node, input, index)
      this.#faults.kills?.within(node, input, outcome, this.#from[surroundingsAt] as number, without)
    }
    if (without >= 0 && !outcome.idle) {
      const spent = world.spend(this.#from[surroundingsAt] as number, budgetIndex.duplicating)
      if (spent >= 0) {
        this.#successor.reset()
        this.#successor.surroundings = spent
        this.#act(kindOf.deliverAndKeep, node, input, index)
        this.#faults.kills?.within(node, input, outcome, spent)
      }
    }
    this.#faults.crashWithin(this.#from, node, input, outcome)
  }

  #expandLoss(node: number, letter: number, input: number): void {
    if (this.model.world.lossy === 0) return
    const { inboxAt, inboxes, world, surroundingsAt } = this.parts
    const spent = world.spend(this.#from[surroundingsAt] as number, budgetIndex.lossy)
    if (spent < 0 || this.#successor.skips(kindOf.lose, node, input)) return
    const at = inboxAt + node
    this.#successor.reset()
    this.#successor.set(at, (inboxes[node] as Inboxes).remove(this.#from[at] as number, letter))
    this.#successor.surroundings = spent
    this.#report(kindOf.lose, node, input)
  }

  /** Whether an input can reach its node now. The notice of a broken connection does not need the link. */
  #arrives(node: number, input: number): boolean {
    const { locals, world, surroundingsAt } = this.parts
    const local = locals[node] as Locals
    const now = this.#from[surroundingsAt] as number
    if (this.#isPaused(node)) return false
    return world.reaches(now, local.sender(input) - 1, node) || local.inputs.at(input).input.kind !== 'message'
  }

  #isUp(node: number): boolean {
    return this.parts.locals[node]?.states.at(this.#from[node] as number).up === true
  }

  /** A paused node takes no steps: its messages wait, and its timers fire late. */
  #isPaused(node: number): boolean {
    return this.#pausing && this.parts.world.isPaused(this.#from[this.parts.surroundingsAt] as number, node)
  }

  #expandTimers(): void {
    const { locals, world, surroundingsAt } = this.parts
    const surroundings = this.#from[surroundingsAt] as number
    const isEarly = this.#limitsEarlyTimers && this.#busy()
    if (isEarly && !this.model.world.timerBudgets && world.spend(surroundings, budgetIndex.early) < 0) return
    for (let node = 0; node < locals.length; node++) {
      if (this.#isPaused(node)) continue
      for (const timer of (locals[node] as Locals).states.at(this.#from[node] as number).timers) {
        const cost = isEarly ? this.#earlyCost(node, timer) : undefined
        const isFree = !cost || (cost.unlessDown !== undefined && !this.#isUp(cost.unlessDown - 1))
        const spent = isFree ? surroundings : world.spend(surroundings, cost.budget)
        if (spent >= 0) this.#take(kindOf.timer, node, timer, timer, spent)
      }
    }
  }

  /** Whether some message could be delivered now or, under `kills`, be lost at a node that is down. */
  #busy(): boolean {
    const { inboxes, inboxAt } = this.parts
    return inboxes.some((one, node) =>
      one
        .choices(this.#from[inboxAt + node] as number)
        .some(letter => this.#arrives(node, one.input(letter)) && !this.#waits(node, one.input(letter))),
    )
  }

  #waits(node: number, input: number): boolean {
    const local = this.parts.locals[node] as Locals
    return (
      this.model.awaits === true && this.#isUp(node) && local.take(this.#from[node] as number, input).waits === true
    )
  }

  #expandOperators(): void {
    const { operators } = this.model
    const { locals, operated, world, surroundingsAt } = this.parts
    for (let i = 0; i < operators.length; i++) {
      const { operator, at } = operators[i] as ClosedModel['operators'][number]
      const spent = world.spend(this.#from[surroundingsAt] as number, budgetIndex.operators + operator)
      if (spent < 0) continue
      for (let k = 0; k < at.length; k++) {
        const node = at[k] as number
        if (!(locals[node] as Locals).states.at(this.#from[node] as number).up || this.#isPaused(node)) continue
        this.#take(kindOf.operator, node, i, (operated[node] as readonly number[])[i] as number, spent)
      }
    }
  }

  /** Visits a step for an input other than a message. An idle step is not enabled, unless it is `due`. */
  #take(kind: number, node: number, arg: number, input: number, surroundings: number, due = false): void {
    if (this.#successor.skips(kind, node, arg)) return
    const local = this.parts.locals[node] as Locals
    const first = local.index(this.#from[node] as number, input)
    const { branches = 1 } = local.outcomes[first] as Outcome
    for (let index = first; index < first + branches; index++) {
      const outcome = local.outcomes[index] as Outcome
      if (outcome.idle && !due) continue
      this.#successor.reset()
      this.#successor.surroundings = surroundings
      this.#act(kind, node, arg, index)
      this.#faults.kills?.within(node, input, outcome, surroundings)
      this.#faults.crashWithin(this.#from, node, input, outcome)
    }
  }

  /** Applies one step of a node. In a world of views, the same action delivers its multicasts. */
  #act(kind: number, node: number, arg: number, index: number): void {
    const outcome = (this.parts.locals[node] as Locals).outcomes[index] as Outcome
    if (outcome.breach === undefined && !outcome.unhandled && this.parts.rounds) {
      this.#components.applyStep(node, index, result => this.#report(kind, node, arg, result))
      return
    }
    if (outcome.breach === undefined && !outcome.unhandled) this.#successor.applyCached(node, index)
    this.#report(kind, node, arg, outcome)
  }

  #report(kind: number, node: number, arg: number, outcome?: Outcome): void {
    if (++this.#reported % 256 === 0) this.parts.pulse()
    this.fired[kind] = (this.fired[kind] as number) + 1
    this.#visit(kind, node, arg, outcome)
  }
}
