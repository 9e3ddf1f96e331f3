import type { Named, Remaining } from '../../../../src/core/machine.ts'
import { sourceNameIn } from '../../../../src/core/source-names.ts'
import type { NodeState, Stack } from '../../../../src/core/stack.ts'
import { key } from '../../../../src/core/value.ts'
import { countPause, type Fault, lateSlack, type Moment, type RuleChecker, type Taken, type Tally } from './rules.ts'

interface Armed {
  readonly machine: number
  readonly timer: Named
  readonly index: number
  readonly least: number
  readonly most: number
  /** The earliest time from which its delay may count. */
  readonly from: number
  readonly time: number
  readonly awake: number
  readonly slept: number
}

/** Node.js rounds times to whole milliseconds, on a coarser clock. */
const earlySlack = 5
/** Two readings of the length of a suspension may differ by this much. */
const sleepSlack = 200

/**
 * `notEarly`, `notOverdue` and `timeLeft`. Without observations, any delay may be a pause, so a timer is overdue only when it is overtaken
 * by one that was armed after it was due. Timers that were armed before the trace begins are not checked.
 */
export function timerRules(stack: Stack, observed: boolean, now: Readonly<Moment>, tally: Tally): RuleChecker {
  const armed = new Map<string, Armed>()
  /** No timer is overdue before this time. */
  let nextCheck = Infinity
  /** The timers of the latest step, if it is not observed. They were armed after its save, which may have lasted until the next step. */
  let unsettled: string[] = []
  let latest: NodeState = []
  const nameOf = (machine: number, timer: Named): string => `${machine} ${key(timer)}`
  const shown = ({ machine, timer }: Armed): string => sourceNameIn(stack.machines[machine]?.timers, timer.kind)
  const since = (one: Armed): string => `${Math.round(now.time - one.time)} ms after event ${one.index} armed it for`

  function overdue(state: NodeState, awake: number): Fault | undefined {
    if (awake <= nextCheck) return undefined
    let fault: Fault | undefined
    nextCheck = Infinity
    for (const [name, one] of armed) {
      const due = one.awake + one.most + lateSlack
      if (awake <= due) nextCheck = Math.min(nextCheck, due)
      // Leaving a phase disarms a timer without an effect.
      else if (armed.delete(name) && state[one.machine]?.armed.has(one.timer))
        fault ??= {
          rule: 'notOverdue',
          why: `the timer ${shown(one)} is still due ${since(one)} at most ${one.most} ms, although the process ran`,
        }
    }
    return fault
  }

  function fired(name: string, before: NodeState): Fault | undefined {
    const one = armed.get(name)
    if (!one) return undefined
    armed.delete(name)
    tally.timers++
    // A timer counts a suspension of the machine.
    const slept = (now.slept ?? 0) - one.slept
    if (now.time + (slept > 0 ? slept + sleepSlack : 0) < one.from + one.least - earlySlack)
      return {
        rule: 'notEarly',
        why: `the timer ${shown(one)} fired early, ${since(one)} at least ${one.least} ms`,
      }
    if (observed) return undefined
    countPause(tally, now.time - Math.max(one.time + one.most, now.previous))
    return overdue(before, one.time)
  }

  function read({ machine, timer, ms }: Remaining, { before, step }: Taken): Fault | undefined {
    const one = armed.get(nameOf(machine, timer))
    if (!one || !before[machine]?.armed.has(timer) || !step.state[machine]?.armed.has(timer)) return undefined
    if (ms <= Math.max(0, one.awake + one.most - now.awake) + lateSlack) return undefined
    return { rule: 'timeLeft', why: `the timer ${shown(one)} has ${ms} ms left, ${since(one)} at most ${one.most} ms` }
  }

  function arm({ index, step }: Taken, from: number): void {
    for (const { machine, effect } of step.effects) {
      if (effect.kind === 'cancel') armed.delete(nameOf(machine, effect.timer))
      if (effect.kind !== 'arm') continue
      const { timer, least, most } = effect
      const name = nameOf(machine, timer)
      armed.set(name, {
        machine,
        timer,
        index,
        least,
        most: Math.max(0, most),
        from,
        time: now.time,
        awake: now.awake,
        slept: now.slept ?? 0,
      })
      nextCheck = Math.min(nextCheck, now.awake + most + lateSlack)
      if (!observed) unsettled.push(name)
    }
  }

  function settle(): void {
    for (const name of unsettled) {
      const one = armed.get(name)
      if (one) armed.set(name, { ...one, awake: now.awake })
    }
    unsettled = []
  }

  return {
    stopped: () => (observed ? overdue(latest, now.awake) : undefined),
    took: taken => {
      latest = taken.step.state
      const { input, machine = 0 } = taken.outside
      if (!observed) settle()
      let fault = observed ? overdue(taken.before, now.awake) : undefined
      if (input.kind === 'timer') fault = fired(nameOf(machine, input.timer), taken.before) ?? fault
      const readings = input.kind === 'start' ? undefined : input.left
      if (readings && observed) for (const one of readings) fault ??= read(one, taken)
      // Delays count from a step's first reading of a timer, which precedes the time of an unobserved event.
      arm(taken, readings && !observed ? now.previous : now.time)
      return fault
    },
  }
}
