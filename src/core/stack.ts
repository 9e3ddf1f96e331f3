import {
  type AnyMachine,
  Breach,
  type Context,
  type Effect,
  type Input,
  type Left,
  type MachineState,
  type Named,
  type NodeId,
  type Remaining,
  type Watch,
} from './machine.ts'
import { key, same } from './value.ts'

/** The machines of one node, lowest first. */
export interface Stack {
  readonly name: string
  readonly machines: readonly AnyMachine[]
}

/** A stack that is configured for one node. */
export interface Node {
  readonly stack: Stack
  readonly self: NodeId
  readonly contexts: readonly Context<unknown>[]
}

/** The state of each machine of the stack, in the stack's order. */
export type NodeState = readonly MachineState[]

/** The step of one machine within a node step. Traces and coverage are built from these. */
export interface Part {
  readonly machine: number
  readonly input: Input
  readonly effects: readonly Effect[]
  readonly refused?: { readonly site?: number; readonly reason?: string }
}

export interface NodeStep {
  readonly state: NodeState
  /** The effects that leave the node, in order: sends, signals that no machine of the stack handles, arms and cancels. */
  readonly effects: readonly { readonly machine: number; readonly effect: Effect }[]
  readonly parts: readonly Part[]
  /** Every machine involved refused or ignored its input, without an effect or a change of state. */
  readonly idle: boolean
}

/**
 * A longer causal chain of signals is a runtime error: machines are answering each other for ever. The total number of signals has no
 * limit, because the packet that fills a gap may deliver many thousands of messages.
 */
const maxSignalDepth = 10_000

/** Returns the indices of the machines that handle an input, lowest first. */
export function takers(stack: Stack, input: Input): readonly number[] {
  return handlersOf(routesOf(stack), input)
}

/** Whether any machine of the stack handles signals of this name. */
export function hears(stack: Stack, signal: string): boolean {
  return routesOf(stack).signals.has(signal)
}

/** Whether a handler of the stack has an `await`. */
export function awaits({ machines }: Stack): boolean {
  return machines.some(one => one.sites.some(site => site.awaits))
}

/** Whether a step of the stack may have several results. */
export function chooses({ machines }: Stack): boolean {
  return machines.some(one => one.choosesAt !== undefined)
}

/** If an `await` refused the input of a step, explains that. Such a step must be discarded: its message stays in flight. */
export function whyDeferred({ machines }: Stack, { parts }: NodeStep): string | undefined {
  // Only one machine of a stack may handle a message that can wait.
  const part = parts[0]
  const site = part?.refused?.site === undefined ? undefined : machines[part.machine]?.sites[part.refused.site]
  return site?.awaits && `the message must wait, because \`await ${site.text}\` (${site.file}:${site.line}) is false`
}

/** Explains why a stack runs only in the model checker: a trace records no choices. */
export function whyCheckerOnly({ machines }: Stack): string | undefined {
  const at = machines.find(one => one.choosesAt !== undefined)?.choosesAt
  return (
    at &&
    `\`oneOf\` (${at}) works only in the model checker: to run the machine, pass the value in a signal or compute it`
  )
}

function handlersOf({ all, messages, signals, timers }: Routes, input: Input): readonly number[] {
  switch (input.kind) {
    case 'start':
      return all
    case 'message':
      return messages.get(input.message.kind) ?? noMachines
    case 'signal':
      return signals.get(input.signal.kind) ?? noMachines
    case 'timer':
      return timers.get(input.timer.kind) ?? noMachines
  }
}

interface Routes {
  readonly all: readonly number[]
  readonly messages: ReadonlyMap<string, readonly number[]>
  readonly signals: ReadonlyMap<string, readonly number[]>
  readonly timers: ReadonlyMap<string, readonly number[]>
}

const noMachines: readonly number[] = []
// Cached, because every signal of every step needs a look-up.
const routes = new WeakMap<Stack, Routes>()

function routesOf(stack: Stack): Routes {
  const known = routes.get(stack)
  if (known) return known
  const { machines } = stack
  const byName = (shapes: (machine: AnyMachine) => readonly { readonly name: string }[]) => {
    const names = new Set(machines.flatMap(machine => shapes(machine).map(shape => shape.name)))
    const takes = (name: string) =>
      machines.flatMap((machine, i) => (shapes(machine).some(shape => shape.name === name) ? [i] : []))
    return new Map([...names].map(name => [name, takes(name)]))
  }
  const made: Routes = {
    all: machines.map((_, i) => i),
    messages: byName(machine => machine.receives),
    signals: byName(machine => machine.hears),
    timers: byName(machine => machine.timers),
  }
  routes.set(stack, made)
  return made
}

/** Returns a node's state before `start`. After a restart, `kept` supplies the durable fields. */
export function initialState(node: Node, kept?: NodeState): NodeState {
  return node.stack.machines.map((machine, i) => machine.initial(node.contexts[i] as Context<unknown>, kept?.[i]))
}

/**
 * Processes one external input to completion. The machines that handle it step first, lowest first. The signals that they emit are
 * then processed depth first, like nested calls: each signal with all its consequences before the next. This preserves the order of
 * two signals however many machines relay them. A timer needs `options.machine`, because timer names are unique only within a
 * machine.
 */
export function nodeStep(
  node: Node,
  state: NodeState,
  input: Input,
  options: {
    readonly machine?: number | undefined
    readonly watch?: ((machine: number, site: number, held?: boolean, value?: unknown) => void) | undefined
    /** Returns the remaining milliseconds of a timer that was armed before the step, for `left(t)` in a spec. */
    readonly left?: ((machine: number, timer: Named) => number) | undefined
    /** `look` is called with the step so far, before each signal of this kind is handled. */
    readonly before?:
      | { readonly signal: string; readonly look: (step: Pick<NodeStep, 'state' | 'effects'>) => void }
      | undefined
  } = {},
): NodeStep {
  const recorded = options.left || input.kind === 'start' ? undefined : input.left
  const runner = new NodeStepRunner(node, state, recorded ? { ...options, left: recordedTimeLeft(recorded) } : options)
  return runner.take(input, options.machine)
}

type Options = Parameters<typeof nodeStep>[3]

/** Looks up remaining times in those that a trace recorded. */
function recordedTimeLeft(recorded: readonly Remaining[]): (machine: number, timer: Named) => number {
  return (machine, timer) => recorded.find(one => one.machine === machine && same(one.timer, timer))?.ms ?? 0
}

/** An input, and the machines that have yet to handle it. */
interface PendingInput {
  readonly machines: readonly number[]
  readonly input: Input
  /** The length of the chain of signals that caused it. */
  readonly depth: number
}

/** The mutable state of a node step in progress. */
class NodeStepRunner {
  readonly #node: Node
  readonly #before: NodeState
  readonly #options: NonNullable<Options>
  readonly #routes: Routes
  readonly #states: MachineState[]
  readonly #effects: { machine: number; effect: Effect }[] = []
  readonly #parts: Part[] = []
  /** A stack: the last item is handled next. */
  readonly #pending: PendingInput[] = []
  /** Whether any machine accepted its input or had an effect. */
  #acted = false
  /** The machine that is stepping. The two callbacks read it, so that one pair serves all machines. */
  #machine = 0
  readonly #watch: Watch | undefined
  readonly #left: Left | undefined

  constructor(node: Node, state: NodeState, options: NonNullable<Options>) {
    this.#node = node
    this.#before = state
    this.#options = options
    this.#routes = routesOf(node.stack)
    this.#states = state.slice()
    this.#watch = options.watch && this.#watchOf(options.watch)
    this.#left = options.left && this.#leftOf(options.left)
  }

  // V8 would allocate a function among the old objects if the constructor assigned it to a field directly.
  #watchOf(watch: NonNullable<NonNullable<Options>['watch']>): Watch {
    return (site, held, value) => watch(this.#machine, site, held, value)
  }

  #leftOf(left: NonNullable<NonNullable<Options>['left']>): Left {
    return timer => armedDuration(this.#effects, this.#machine, timer) ?? left(this.#machine, timer)
  }

  take(input: Input, machine: number | undefined): NodeStep {
    const pending = this.#pending
    const checkpoint = this.#options.before
    pending.push({ machines: machine === undefined ? handlersOf(this.#routes, input) : [machine], input, depth: 0 })
    for (let item = pending.pop(); item; item = pending.pop()) {
      const from = pending.length
      if (checkpoint && item.input.kind === 'signal' && item.input.signal.kind === checkpoint.signal)
        checkpoint.look({ state: this.#states, effects: this.#effects })
      for (const one of item.machines) this.#stepMachine(one, item)
      // The signal that was emitted first must be popped first.
      if (pending.length - from > 1) reverseFrom(pending, from)
    }
    const [states, before] = [this.#states, this.#before]
    const idle = !this.#acted && allSame(states, before)
    return { state: states, effects: this.#effects, parts: this.#parts, idle }
  }

  #stepMachine(machine: number, { input, depth }: PendingInput): void {
    const { stack, contexts } = this.#node
    if (depth > maxSignalDepth) throw new Breach(stack.name, `more than ${maxSignalDepth} signals in one step`)
    const one = stack.machines[machine] as AnyMachine
    this.#machine = machine
    const { state, effects, refused } = (one.quick ?? one.step)(
      contexts[machine] as Context<unknown>,
      this.#states[machine],
      input,
      this.#watch,
      this.#left,
    )
    this.#states[machine] = state
    this.#parts.push(refused ? { machine, input, effects, refused } : { machine, input, effects })
    if (!refused || effects.length > 0) this.#acted = true
    for (let i = 0; i < effects.length; i++) this.#routeEffect(machine, effects[i] as Effect, depth + 1)
  }

  #routeEffect(machine: number, effect: Effect, depth: number): void {
    const machines = effect.kind === 'emit' ? this.#routes.signals.get(effect.signal.kind) : undefined
    if (machines === undefined) this.#effects.push({ machine, effect })
    else this.#pending.push({ machines, input: { kind: 'signal', signal: (effect as Emit).signal }, depth })
  }
}

function allSame(states: readonly MachineState[], before: NodeState): boolean {
  for (let i = 0; i < states.length; i++) if (!same(states[i], before[i])) return false
  return true
}

type Emit = Extract<Effect, { kind: 'emit' }>

function reverseFrom(items: PendingInput[], from: number): void {
  for (let i = from, j = items.length - 1; i < j; i++, j--) {
    const one = items[i] as PendingInput
    items[i] = items[j] as PendingInput
    items[j] = one
  }
}

/** Returns the full duration of a timer that was armed earlier in this node step, since no time passes within a step. */
function armedDuration(effects: NodeStep['effects'], machine: number, timer: Named): number | undefined {
  const armedBy = effects.findLast(
    one => one.machine === machine && one.effect.kind === 'arm' && key(one.effect.timer) === key(timer),
  )
  return armedBy?.effect.kind === 'arm' ? armedBy.effect.least : undefined
}

/** Lists the armed timers of a node, each with the index of its machine. */
export function armed(state: NodeState): { machine: number; timer: Named }[] {
  return state.flatMap((one, machine) => [...one.armed].map(timer => ({ machine, timer })))
}
