import type { TModel } from '../../../../src/lang/typed.ts'
import { permittedBy } from '../permitted.ts'
import { isRealTime } from '../runtime/report.ts'
import { lateSlack } from '../runtime/rules.ts'
import type { Step } from './history.ts'
import type { Order } from './order.ts'

/** A time in which some node was paused, with the length of all earlier ones. */
interface Pause {
  readonly from: number
  until: number
  readonly earlier: number
}

/** The time of a run that counts for deadlines. It stands still during the recorded pauses of any node. */
export class RunClock {
  /** By how much a goal may be late, since the timers of a real node may be. Simulated times are only rounded. */
  readonly slack: number
  readonly end: number
  readonly #steps: readonly Step[]
  readonly #pauses: Pause[] = []

  /** Returns `undefined` unless all steps have times, and those agree with their order. */
  static of({ by, steps }: Order): RunClock | undefined {
    const rises = ({ time = Number.NaN }: Step, i: number): boolean => time >= (steps[i - 1]?.time ?? -Infinity)
    return by !== 'messages' && steps.every(rises) ? new RunClock(steps) : undefined
  }

  private constructor(steps: readonly Step[]) {
    this.#steps = steps
    const all = steps.flatMap(({ time = 0, paused }) => (paused ? { from: time - paused, until: time } : []))
    for (const { from, until } of all.sort((a, b) => a.from - b.from)) {
      const last = this.#pauses.at(-1)
      if (last && from <= last.until) last.until = Math.max(last.until, until)
      else this.#pauses.push({ from, until, earlier: last ? last.earlier + last.until - last.from : 0 })
    }
    this.slack = isRealTime(steps[0]?.time ?? 0) ? lateSlack : 1
    this.end = this.at(steps.at(-1)?.time)
  }

  at(time: number = 0): number {
    const pause = this.#pauses.findLast(one => one.from < time)
    return pause ? time - pause.earlier - (Math.min(time, pause.until) - pause.from) : time
  }

  firstAfter(time: number): Step {
    return this.#steps.find(step => this.at(step.time) > time) as Step
  }

  /** Why a missed deadline may be due to something that the model permits, and that these traces do not show. */
  doubtIn({ name, world }: TModel): string | undefined {
    if (this.#steps.every(step => step.paused !== undefined)) return undefined
    if (permittedBy(world).stopsTime) return `${name} permits pauses, which these traces do not record`
    return world.clocks?.drift
      ? `${name} permits clocks that drift, and each line has the time of its own node`
      : undefined
  }
}
