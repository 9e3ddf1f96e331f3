import type { Inboxes } from '../state/inbox.ts'
import type { Locals, TickResult } from '../state/locals.ts'
import type { Parts } from '../state/parts.ts'
import { kindOf } from './actions.ts'
import type { Successor } from './successor.ts'

/** Generates the actions that advance time by one tick, in which each node's clock may drift. */
export class Ticks {
  /** Set by `expand` if a tick could pass, but would change nothing. */
  idles = false
  readonly #parts: Parts
  readonly #successor: Successor
  readonly #report: (kind: number, node: number, arg: number) => void
  readonly #choices: (readonly TickResult[])[] = []
  readonly #inboxes: Int32Array

  constructor(parts: Parts, successor: Successor, report: (kind: number, node: number, arg: number) => void) {
    this.#parts = parts
    this.#successor = successor
    this.#report = report
    this.#inboxes = new Int32Array(parts.inboxes.length)
  }

  /**
   * The ticks that may pass in this state: none while a timer is due or a message has to arrive, and none that changes
   * nothing. Each combination of the clocks is one action.
   */
  expand(state: Int32Array): void {
    if (this.#successor.skips(kindOf.tick, 0, 0)) return
    const { n, inboxAt, inboxes } = this.#parts
    let changes = false
    for (let node = 0; node < n; node++) {
      const choices = ticksOf(this.#parts, state, node)
      if (!choices) return
      this.#choices[node] = choices
      if (choices.length > 1 || choices[0]?.next !== state[node]) changes = true
    }
    for (let node = 0; node < inboxes.length; node++) {
      const before = state[inboxAt + node] as number
      const after = this.#age(state, node)
      if (after < 0) return
      this.#inboxes[node] = after
      if (before !== after) changes = true
    }
    this.idles = !changes
    if (!changes) return
    const count = this.#choices.reduce((product, one) => product * one.length, 1)
    for (let combination = 0; combination < count; combination++) this.#pass(combination)
  }

  #pass(combination: number): void {
    this.#successor.reset()
    for (let node = 0, rest = combination; node < this.#choices.length; node++) {
      const choices = this.#choices[node] as readonly TickResult[]
      this.#successor.set(node, (choices[rest % choices.length] as TickResult).next)
      rest = Math.floor(rest / choices.length)
    }
    for (let node = 0; node < this.#inboxes.length; node++)
      this.#successor.set(this.#parts.inboxAt + node, this.#inboxes[node] as number)
    this.#report(kindOf.tick, 0, combination)
  }

  #age(state: Int32Array, node: number): number {
    const { inboxes, inboxAt, locals, world, surroundingsAt } = this.#parts
    const now = state[surroundingsAt] as number
    const local = locals[node] as Locals
    const lost = (input: number) =>
      local.inputs.at(input).input.kind === 'message' && !world.reaches(now, local.sender(input) - 1, node)
    const inbox = inboxes[node] as Inboxes
    return inbox.age(state[inboxAt + node] as number, world.shapes[now] as number, world.isPaused(now, node), lost)
  }
}

/** A node's possible states after a tick, or `undefined` while one of its timers must fire. A paused node's clock keeps running. */
function ticksOf(parts: Parts, state: Int32Array, node: number): readonly TickResult[] | undefined {
  const local = parts.locals[node] as Locals
  const now = state[node] as number
  if (local.states.at(now).due && !parts.world.isPaused(state[parts.surroundingsAt] as number, node)) return undefined
  return local.passed(now)
}

/** By node, the units by which its clock advanced in this combination of a tick, or 0 for a node without timers. */
export function advancesOf(parts: Parts, state: Int32Array, combination: number): number[] {
  let rest = combination
  return parts.locals.map((_, node) => {
    const choices = ticksOf(parts, state, node) ?? []
    const one = choices[rest % choices.length]
    rest = Math.floor(rest / choices.length)
    return one && one.next !== state[node] ? one.advance : 0
  })
}
