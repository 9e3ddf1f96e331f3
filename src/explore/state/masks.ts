import type { AnyMachine, MachineState } from '../../core/machine.ts'
import type { Locals } from './locals.ts'

/** The initial values of a machine's fields outside the cone of influence. */
type Idle = Readonly<Record<string, unknown>> | undefined

/** Cone-of-influence reduction: knows which fields can affect a property, by role (or node) and machine of its stack. */
export class Masks {
  readonly #names: readonly (readonly ReadonlySet<string>[])[]
  readonly #idle: readonly (readonly Idle[])[]

  /** `roles` holds the first node of each role, or all nodes. */
  constructor(roles: readonly Locals[], idle: (machine: AnyMachine) => ReadonlySet<string>) {
    this.#names = roles.map(({ node }) => node.stack.machines.map(idle))
    this.#idle = roles.map(({ node }, r) =>
      node.stack.machines.map((machine, m) => {
        const fields = machine.state.filter(field => !this.counts(r, m, field.name))
        if (fields.length === 0) return undefined
        const first = machine.initial(node.contexts[m] as never) as unknown as Record<string, unknown>
        return Object.fromEntries(fields.map(({ name }) => [name, first[name]]))
      }),
    )
  }

  counts(role: number, machine: number, field: string): boolean {
    return !this.#names[role]?.[machine]?.has(field)
  }

  /** Resets the fields outside the cone of influence to their initial values. */
  masked(role: number, machine: number, state: MachineState): MachineState {
    const idle = this.#idle[role]?.[machine]
    return idle ? Object.freeze({ ...state, ...idle }) : state
  }
}
