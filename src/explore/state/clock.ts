import type { Named } from '../../core/machine.ts'
import { armed, type NodeState, type NodeStep } from '../../core/stack.ts'
import { key } from '../../core/value.ts'
import type { TWorld } from '../../lang/typed.ts'

/**
 * The discrete clock of a node. Time is counted in units of 1/`per` tick. In each tick of the world the clock advances by `per` units,
 * give or take at most `drift`. The remaining time of a timer is two numbers of units: a lower and an upper bound. The rate is chosen
 * again in each tick, so the error over any interval is at most drift/per of it, and a node without timers needs no clock in its
 * state.
 */
export class Clock {
  /** Milliseconds. */
  readonly tick: number
  /** The numbers of units by which the clock may advance in a tick, the exact one first. */
  readonly advances: readonly number[]
  readonly #per: number
  /** A timer with fewer units left than this may expire before the next tick ends. */
  readonly #reach: number

  constructor({ tick, drift, per }: NonNullable<TWorld['clocks']>) {
    this.tick = tick
    this.#per = drift > 0 ? per : 1
    this.#reach = drift > 0 ? per + drift : 1
    const off = [...Array(drift).keys()].flatMap(i => [-1 - i, 1 + i])
    this.advances = [0, ...off].map(by => this.#per + by)
  }

  /**
   * For each armed timer, whether it may fire: it has expired or, with drift, may expire within the next tick (events lie between
   * ticks, so a time is rounded either way). The timers of one node fire in the order of its clock.
   */
  fires(left: readonly number[]): boolean[] {
    let soonest = Number.POSITIVE_INFINITY
    for (let i = 1; i < left.length; i += 2) soonest = Math.min(soonest, left[i] as number)
    return left.flatMap((least, i) => (i % 2 === 0 ? [least < this.#reach && least <= soonest] : []))
  }

  /** Whether some timer must fire before time advances. */
  due(left: readonly number[]): boolean {
    return left.some((most, i) => i % 2 === 1 && most === 0)
  }

  /** The remaining times after the clock has advanced by this much. An expired timer stays at 0. */
  after(left: readonly number[], advance: number): number[] {
    return left.map(one => Math.max(0, one - advance))
  }

  /** The remaining times after a step, in the order of `armed`. `fired` is the timer that caused the step. */
  step(before: NodeState, left: readonly number[], fired: string | undefined, step: NodeStep): number[] {
    const now = new Map(armed(before).map((one, i) => [nameOf(one), left.slice(2 * i, 2 * i + 2)]))
    if (fired !== undefined) now.delete(fired)
    for (const { machine, effect } of step.effects)
      if (effect.kind === 'arm')
        now.set(nameOf({ machine, timer: effect.timer }), [
          Math.floor(this.#units(effect.least)),
          Math.ceil(this.#units(effect.most)),
        ])
    return armed(step.state).flatMap(one => now.get(nameOf(one)) ?? [0, 0])
  }

  /** The remaining milliseconds of a timer, rounded down, or 0 if it is not armed. */
  left(state: NodeState, left: readonly number[], machine: number, timer: Named): number {
    const name = nameOf({ machine, timer })
    const at = armed(state).findIndex(one => nameOf(one) === name)
    return at < 0 ? 0 : Math.floor(this.span(left[2 * at] as number))
  }

  /** Units in milliseconds. */
  span(units: number): number {
    return (units * this.tick) / this.#per
  }

  /** The milliseconds that the clock gains in a tick in which it advances by this much. */
  gain(advance: number): number {
    return this.span(advance - this.#per)
  }

  #units(ms: number): number {
    return (ms * this.#per) / this.tick
  }
}

/** A key for a timer. It includes the machine of the stack to which the timer belongs. */
export function nameOf({ machine, timer }: { readonly machine: number; readonly timer: Named }): string {
  return `${machine} ${key(timer)}`
}
