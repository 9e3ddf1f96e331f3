import type { Named, NodeId } from '../../core/machine.ts'
import type { NodeStep } from '../../core/stack.ts'
import { nameOf } from './clock.ts'

/** A set of the timers of all nodes, with one bit for each. The empty set is `undefined`, which is cheaper to test for. */
export type TimerSet = bigint | undefined

export function union(a: TimerSet, b: TimerSet): TimerSet {
  return a === undefined || b === undefined ? (a ?? b) : a | b
}

export function overlap(a: TimerSet, b: TimerSet): boolean {
  return a !== undefined && b !== undefined && (a & b) !== 0n
}

/** Assigns the bits. Liveness needs to know which timers an action arms, because a restart leaves no trace in an untimed state. */
export class TimerSets {
  readonly #bits = new Map<string, bigint>()

  of(node: NodeId, machine: number, timer: Named): TimerSet {
    const name = `${node} ${nameOf({ machine, timer })}`
    if (!this.#bits.has(name)) this.#bits.set(name, 1n << BigInt(this.#bits.size))
    return this.#bits.get(name)
  }

  armedBy(node: NodeId, { effects }: NodeStep): TimerSet {
    let all: TimerSet
    for (const { machine, effect } of effects)
      if (effect.kind === 'arm') all = union(all, this.of(node, machine, effect.timer))
    return all
  }
}
