import type { Slot } from '../../lang/typed.ts'
import { atom, type Code, dot } from './code.ts'
import type { Module } from './module.ts'

/**
 * An immutable environment that maps the spec's variables to TLA+ expressions. TLA+ forbids shadowing, so a name that is already in
 * scope gets a numeric suffix.
 */
export class Scope {
  readonly module: Module
  /** The current step record, or a record with only `self` and `config` for initial values. Absent in top-level functions. */
  readonly work: Code | undefined
  /** The record from which state fields are read: the state of a machine, or of the monitor that owns the property. */
  readonly state: Code | undefined
  readonly #slots: ReadonlyMap<string, Code>
  readonly #taken: ReadonlySet<string>

  private constructor(
    module: Module,
    work: Code | undefined,
    state: Code | undefined,
    slots: ReadonlyMap<string, Code>,
    taken: ReadonlySet<string>,
  ) {
    this.module = module
    this.work = work
    this.state = state
    this.#slots = slots
    this.#taken = taken
  }

  static of(module: Module): Scope {
    return new Scope(module, undefined, undefined, new Map(), new Set())
  }

  /** Returns a fresh name, and a scope in which it is taken. */
  name(wanted: string): [string, Scope] {
    const base = wanted.replaceAll('_', '') || 'it'
    let name = base
    for (let n = 2; this.#taken.has(name) || this.module.names.has(name); n++) name = `${base}${n}`
    return [name, new Scope(this.module, this.work, this.state, this.#slots, new Set([...this.#taken, name]))]
  }

  /** Binds a local variable to a fresh name. */
  bind(slot: Slot): [string, Scope] {
    const [name, scope] = this.name(slot.name)
    return [name, scope.substitute(slot.slot, atom(name))]
  }

  /** Maps a local variable to an expression. */
  substitute(slot: string, code: Code): Scope {
    return new Scope(this.module, this.work, this.state, new Map([...this.#slots, [slot, code]]), this.#taken)
  }

  /** Makes `work` the current step record. */
  withStep(work: Code): Scope {
    return new Scope(this.module, work, dot(work, 'state'), this.#slots, this.#taken)
  }

  /** Reads state fields from `state`, outside any step. */
  withState(state: Code): Scope {
    return new Scope(this.module, undefined, state, this.#slots, this.#taken)
  }

  local(slot: string): Code {
    const known = this.#slots.get(slot)
    if (!known) throw new TypeError(`no local ${slot}`)
    return known
  }
  has(slot: string): boolean {
    return this.#slots.has(slot)
  }

  /** The current step record. */
  step(): Code {
    if (!this.work) throw new TypeError('no step is in progress here')
    return this.work
  }
}
