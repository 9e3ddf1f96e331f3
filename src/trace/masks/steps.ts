import type { Effect, Input, MachineState } from '../../core/machine.ts'
import type { NodeState, NodeStep, Stack } from '../../core/stack.ts'
import type { OutsideInput } from '../events.ts'
import { Fragments } from './packets.ts'
import { type Mask, valueMask } from './values.ts'

/** So many events wait for a lost fragment. Then its message counts as an application's. */
const mostWaiting = 50_000

/** Whether the machines with these names carry the messages of applications. */
export function carriesGroups(machines: readonly { readonly name: string }[]): boolean {
  return machines.some(one => one.name === 'Cpg')
}

/** Masks the steps of one incarnation of a daemon. */
export class StepMask {
  readonly #fragments: Fragments
  readonly #mask: Mask
  /** For each machine: whether its state can have such messages. Those of the controller cannot, and are large. */
  readonly #carries: readonly boolean[]
  readonly #states = new WeakMap<MachineState, MachineState>()
  #waiting: (() => void)[] = []

  constructor({ machines }: Stack) {
    this.#fragments = new Fragments(machines.findIndex(one => one.name === 'Evs'))
    this.#mask = valueMask(this.#fragments.prefixOf)
    this.#carries = machines.map(one => !one.module.startsWith('cluster/'))
  }

  observe(input: Input, step: NodeStep): void {
    this.#fragments.observe(input, step)
  }

  /** Calls `write`, after all earlier ones, as soon as all packets so far can be masked. With `isLast`, that is now. */
  whenDecided(write: () => void, isLast: boolean): void {
    if (this.#waiting.push(write) > mostWaiting || isLast) this.#fragments.abandon()
    if (this.#fragments.isDecided) for (const one of this.#waiting.splice(0)) one()
  }

  input(outside: OutsideInput): OutsideInput {
    return { ...outside, input: this.#carrier(outside.input) }
  }

  state(state: NodeState): NodeState {
    return state.map((one, i) => (this.#carries[i] ? this.#machine(one) : one))
  }

  step(step: NodeStep): NodeStep {
    const effects = step.effects.map(({ machine, effect }) => ({
      machine,
      effect: this.#carries[machine] ? this.#carrier(effect) : effect,
    }))
    return { ...step, effects, state: this.state(step.state) }
  }

  #carrier<T extends Input | Effect>(one: T): T {
    if ('message' in one) return { ...one, message: this.#mask(one.message) }
    return 'signal' in one ? { ...one, signal: this.#mask(one.signal) } : one
  }

  #machine(state: MachineState): MachineState {
    const masked =
      this.#states.get(state) ??
      (Object.fromEntries(Object.entries(state).map(([name, one]) => [name, this.#mask(one)])) as MachineState)
    this.#states.set(state, masked)
    return masked
  }
}
